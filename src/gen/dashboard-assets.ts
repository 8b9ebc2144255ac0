/**
 * The dashboard's files as browsers get them, by name. scripts/dashboard.ts generates this module
 * from src/dashboard.
 */

export const dashboardAssets: Readonly<Record<string, string>> = {
  "dashboard.css": `.uplot,.uplot *,.uplot *:before,.uplot *:after{box-sizing:border-box}.uplot{\
font-family:system-ui,-apple-system,Segoe UI,Roboto,Helvetica Neue,Arial,Not\
o Sans,sans-serif,"Apple Color Emoji","Segoe UI Emoji",Segoe UI Symbol,"Noto\
 Color Emoji";line-height:1.5;width:min-content}.u-title{text-align:center;f\
ont-size:18px;font-weight:700}.u-wrap{position:relative;user-select:none}.u-\
over,.u-under{position:absolute}.u-under{overflow:hidden}.uplot canvas{displ\
ay:block;position:relative;width:100%;height:100%}.u-axis{position:absolute}\
.u-legend{font-size:14px;margin:auto;text-align:center}.u-inline{display:blo\
ck}.u-inline *{display:inline-block}.u-inline tr{margin-right:16px}.u-legend\
 th{font-weight:600}.u-legend th>*{vertical-align:middle;display:inline-bloc\
k}.u-legend .u-marker{width:1em;height:1em;margin-right:4px;background-clip:\
padding-box!important}.u-inline.u-live th:after{content:":";vertical-align:m\
iddle}.u-inline:not(.u-live) .u-value{display:none}.u-series>*{padding:4px}.\
u-series th{cursor:pointer}.u-legend .u-off>*{opacity:.3}.u-select{backgroun\
d:#00000012;position:absolute;pointer-events:none}.u-cursor-x,.u-cursor-y{po\
sition:absolute;left:0;top:0;pointer-events:none;will-change:transform}.u-hz\
 .u-cursor-x,.u-vt .u-cursor-y{height:100%;border-right:1px dashed #607D8B}.\
u-hz .u-cursor-y,.u-vt .u-cursor-x{width:100%;border-bottom:1px dashed #607D\
8B}.u-cursor-pt{position:absolute;top:0;left:0;border-radius:50%;border:0 so\
lid;pointer-events:none;will-change:transform;background-clip:padding-box!im\
portant}.u-axis.u-off,.u-select.u-off,.u-cursor-x.u-off,.u-cursor-y.u-off,.u\
-cursor-pt.u-off{display:none}:root{--sans: Inter, system-ui, -apple-system,\
 "Segoe UI", Roboto, sans-serif;--mono: ui-monospace, "SF Mono", Menlo, Cons\
olas, "DejaVu Sans Mono", monospace;--page: #f5f6f9;--card: #ffffff;--soft: \
#f7f8fa;--line: #e3e6ec;--edge: #c9cfd9;--text: #161c28;--muted: #5a6476;--b\
lue: #1f5fd0;--green: #12733f;--amber: #935a00;--red: #c02626;--blue-ground:\
 #e9f0fd;--green-ground: #e3f6ea;--amber-ground: #fdf2d9;--red-ground: #fdea\
ea;--plain-ground: #eceef3;--on-colour: #ffffff;--side: #111827;--side-chose\
n: #253049;--side-text: #b6bfd0}@media(prefers-color-scheme:dark){:root{--pa\
ge: #0e1219;--card: #171c26;--soft: #1c222e;--line: #283040;--edge: #3d475b;\
--text: #e6eaf2;--muted: #9ba6b9;--blue: #7aabff;--green: #5fd394;--amber: #\
f0b849;--red: #ff8a85;--blue-ground: #1a2a48;--green-ground: #143124;--amber\
-ground: #372b10;--red-ground: #3d1c1e;--plain-ground: #262e3d;--on-colour: \
#0e1219;--side: #090c12;--side-chosen: #1c2436}}*{box-sizing:border-box}body\
{margin:0;background:var(--page);color:var(--text);font:14px/1.45 var(--sans\
);overflow-wrap:anywhere}h1,h2,h3,p,dl,dd,ul,pre{margin:0}h1{font-size:24px;\
font-weight:650;letter-spacing:-.015em}h2{font-size:15px;font-weight:600}h3{\
font-size:13px;font-weight:600}a{color:var(--blue);text-decoration:none}a[hr\
ef]:hover,p a{text-decoration:underline}code,pre,textarea{font:12.5px/1.5 va\
r(--mono)}code,pre{direction:ltr;unicode-bidi:isolate}:focus-visible,input:f\
ocus-within{outline:2px solid var(--blue);outline-offset:2px}[tabindex="-1"]\
:focus-visible{outline:none}.hidden,.skip:not(:focus){position:absolute;widt\
h:1px;height:1px;min-height:0;padding:0;overflow:hidden;clip-path:inset(50%)\
}.skip:focus{position:fixed;z-index:3;top:8px;left:8px}.note,.sub,dt,time{co\
lor:var(--muted);font-weight:400}.note,.sub{font-size:12.5px}.sub{display:bl\
ock}.good{--tone: var(--green);--ground: var(--green-ground)}.warn{--tone: v\
ar(--amber);--ground: var(--amber-ground)}.bad{--tone: var(--red);--ground: \
var(--red-ground)}.leader{--tone: var(--blue);--ground: var(--blue-ground)}d\
d.warn,dd.bad,b.warn{color:var(--tone)}.fault{color:var(--red)}.row{display:\
flex;flex-wrap:wrap;align-items:center;gap:8px;min-width:0}.end{justify-cont\
ent:flex-end}.frame{display:grid;grid-template:1fr auto / 208px minmax(0,1fr\
);min-height:100vh;background:linear-gradient(90deg,var(--side) 208px,transp\
arent 0)}header{position:sticky;top:0;grid-row:span 2;display:flex;flex-dire\
ction:column;gap:20px;height:100vh;padding:20px 12px;background:var(--side);\
color:var(--side-text)}header :focus-visible{outline-color:#9cc0ff}header a{\
display:flex;align-items:center;gap:10px;padding:8px 10px;border-radius:8px;\
color:inherit;font-weight:500}header a[href]:hover{color:#fff;text-decoratio\
n:none}header .brand{padding-block:0;color:#fff;font-size:18px;font-weight:6\
50}header nav{display:grid;gap:2px}header [aria-current]{background:var(--si\
de-chosen);color:#fff}header svg{width:18px;fill:none;stroke:currentColor;st\
roke-width:1.8;stroke-linecap:round;stroke-linejoin:round}.server{display:gr\
id;justify-items:start;gap:8px;margin-top:auto;padding:0 10px}#server{color:\
#fff;font-weight:600}header button{border-color:#3d475b;background:var(--sid\
e);color:var(--side-text)}header button:hover{background:var(--side-chosen)}\
main{display:flex;flex-direction:column;gap:16px;width:100%;max-width:1500px\
;margin:0 auto;padding:24px 28px 8px}footer{display:flex;flex-wrap:wrap;just\
ify-content:center;gap:16px;padding:16px;font-size:12.5px}footer a{color:var\
(--muted)}.stale :is(.tiles,.card){filter:grayscale(1)}.heading{display:flex\
;flex-wrap:wrap;align-items:end;justify-content:space-between;gap:12px}.head\
ing .row{column-gap:12px}.crumbs a{color:var(--muted);font-size:13px}.crumbs\
 a:after{content:"/" / "";display:inline-block;margin:0 6px}.sign-in{max-wid\
th:420px;padding:14vh 16px 0}button,.button,input,select,textarea{min-height\
:34px;padding:6px 12px;border:1px solid var(--edge);border-radius:7px;backgr\
ound:var(--card);color:var(--text)}button,.button,input,select{font:inherit}\
input,select,textarea{min-width:0;max-width:100%}textarea{padding-block:7px;\
resize:vertical}::placeholder{color:var(--muted);opacity:.8}button,.button{d\
isplay:inline-block;font-weight:500;cursor:pointer}a.button[href]:hover{text\
-decoration:none}:where(button,.button):hover{background:var(--plain-ground)\
}.danger{color:var(--red)}.primary{border-color:transparent;background:var(-\
-blue);color:var(--on-colour)}.primary.danger{background:var(--red)}.primary\
:hover{filter:brightness(1.1)}[aria-disabled=true],.primary[aria-disabled=tr\
ue]{filter:none;border-color:var(--line);background:var(--soft);color:var(--\
muted);font-weight:400;cursor:not-allowed}[aria-invalid=true]{border-color:v\
ar(--red)}label{display:grid;align-content:start;gap:4px;font-size:13px;font\
-weight:500}label>*{font-weight:400}.fields{display:grid;grid-template-colum\
ns:120px 1fr 1fr;gap:12px}.settings{display:grid;grid-template-columns:repea\
t(auto-fill,minmax(170px,1fr));gap:12px}.settings>div{display:grid;grid-temp\
late-columns:minmax(0,1fr);align-content:start;gap:4px}.settings :is(input,s\
elect){height:34px;font-size:13px}.criteria{display:grid;grid-template-colum\
ns:repeat(auto-fit,minmax(215px,1fr));gap:12px}.criteria input{height:34px}.\
exact{white-space:pre-wrap}progress{width:100%;accent-color:var(--blue)}.qua\
ntity{display:flex;gap:4px}.quantity input{flex:1;width:0}.quantity select{p\
adding-inline:6px}.whole{grid-column:1 / -1}.tabs{display:flex;flex-wrap:wra\
p;gap:0 24px;border-bottom:1px solid var(--line)}.tabs a{margin-bottom:-1px;\
padding:8px 0;border-bottom:2px solid transparent;color:var(--muted);font-we\
ight:500}.tabs a[href]:hover{color:var(--text);text-decoration:none}.tabs [a\
ria-current]{border-color:var(--blue);color:var(--text)}.count{padding:1px 7\
px;border-radius:9px;background:var(--plain-ground);font-size:12px}.switch{d\
isplay:flex;justify-self:start;padding:3px;border-radius:8px;background:var(\
--plain-ground)}.switch a{padding:3px 12px;border-radius:6px;color:var(--mut\
ed);font-size:13px;font-weight:500}.switch [aria-current]{background:var(--c\
ard);color:var(--text)}.card,.tiles>div,dialog{min-width:0;border:1px solid \
var(--line);border-radius:10px;background:var(--card);box-shadow:0 1px 2px #\
1018280a}.card-head,.card-foot,.toolbar{display:flex;flex-wrap:wrap;align-it\
ems:center;justify-content:space-between;gap:8px;padding:12px 16px}.card-foo\
t{justify-content:flex-end;border-top:1px solid var(--line)}.card-foot .note\
{margin-right:auto}.card-head{min-height:48px}.card-head input{width:min(220\
px,44vw)}.toolbar{padding-top:0}.toolbar [type=text]{width:130px}.toolbar na\
v{gap:4px}.toolbar .button{padding-inline:9px}.card-body{display:grid;grid-t\
emplate-columns:minmax(0,1fr);gap:12px;padding:0 16px 16px;list-style:none}.\
card.card-body{padding:28px}.card>.notice{margin:0 16px 12px}.empty{padding:\
36px 16px;border-top:1px solid var(--line);color:var(--muted);text-align:cen\
ter}.tiles{display:grid;grid-template-columns:repeat(6,minmax(0,1fr));gap:12\
px}.tiles>div{display:grid;align-content:center;gap:2px;padding:12px 16px}.t\
iles dt{font-size:13px}.tiles dd{font-size:22px;font-weight:600;letter-spaci\
ng:-.015em}.summary,.pair,.split{display:grid;grid-template-columns:minmax(0\
,1fr);gap:12px}.list>div{display:grid;grid-template-columns:min(140px,32%) m\
inmax(0,1fr);gap:12px;padding:6px 0;border-top:1px solid var(--line)}.list t\
ime{color:inherit}.chips{display:inline-flex;flex-wrap:wrap;gap:4px}.chip{di\
splay:inline-block;padding:2px 9px;border-radius:11px;background:var(--groun\
d, var(--plain-ground));color:var(--tone, var(--muted));font-size:12px;font-\
weight:550;overflow-wrap:normal}.notice{padding:10px 14px;border-radius:8px;\
background:var(--ground, var(--plain-ground))}.notice strong{color:var(--ton\
e);font-weight:600}.banner,#result p{display:flex;align-items:center;justify\
-content:space-between;gap:16px}.notice button{flex:none}#result{position:fi\
xed;z-index:2;right:16px;bottom:16px;max-width:min(520px,100vw - 32px)}#resu\
lt p{border:1px solid var(--tone);box-shadow:0 8px 24px #00000030}dialog{wid\
th:min(460px,100vw - 32px);padding:22px;color:inherit;box-shadow:0 20px 50px\
 #00000050}dialog::backdrop{background:#0b0f1799}dialog form{display:grid;gr\
id-template-columns:minmax(0,1fr);gap:14px}dialog label code{font-weight:700\
}dialog h2{font-size:17px}dd,time,.number,.tight,.key{font-variant-numeric:t\
abular-nums}table{width:100%;border-collapse:collapse}th,td{padding:9px 16px\
;border-top:1px solid var(--line);text-align:left}thead th{padding-block:7px\
;background:var(--soft);color:var(--muted);font-size:12.5px;font-weight:500;\
white-space:nowrap}thead a{color:inherit}thead [aria-sort]{color:var(--text)\
}[aria-sort] a:after{content:" \\2193" / ""}[aria-sort=ascending] a:after{co\
ntent:" \\2191" / ""}tbody th{font-weight:550}tbody tr:hover{background:var(\
--soft)}tbody tr.chosen{background:var(--blue-ground)}time{font-size:13px}.n\
umber,.actions{text-align:right;white-space:nowrap}.tight,.actions{width:1%;\
white-space:nowrap}td button{min-height:28px;padding:3px 10px;font-size:13px\
}td button+button{margin-left:6px}.preview{display:-webkit-box;word-break:br\
eak-all;overflow:hidden;-webkit-box-orient:vertical;-webkit-line-clamp:2}.er\
ror{display:block;margin-top:4px;padding:4px 8px;border-radius:6px;backgroun\
d:var(--red-ground);color:var(--red);white-space:pre-wrap}pre{max-height:50v\
h;min-height:44px;padding:12px;overflow:auto;border:1px solid var(--line);bo\
rder-radius:8px;background:var(--soft);white-space:pre-wrap}pre.dump{font-si\
ze:12px;white-space:pre}pre .name{color:var(--blue)}pre .string{color:var(--\
green)}pre .literal{color:var(--amber)}.plot{position:relative;height:150px;\
overflow:hidden}.plot p{position:absolute;inset:28px 0 auto;text-align:cente\
r}.key{margin-left:4px;color:var(--muted);font-size:12.5px}.key b{color:var(\
--text);font-weight:600}.key:before{content:"";display:inline-block;width:8p\
x;height:8px;margin-right:5px;border-radius:50%;background:var(--blue)}.key.\
green:before{background:var(--green)}.key.amber:before{background:var(--ambe\
r)}.key.red:before{background:var(--red)}.below{padding:4px 16px 0}summary{w\
idth:fit-content;margin:2px 16px 10px;color:var(--muted);font-size:12.5px;cu\
rsor:pointer}@media(prefers-reduced-motion:no-preference){button,.button{tra\
nsition:background-color .12s}}@media(min-width:1100px){.summary,.pair{grid-\
template-columns:repeat(2,minmax(0,1fr))}.summary .tiles{grid-template-colum\
ns:repeat(3,minmax(0,1fr))}.split.open{grid-template-columns:minmax(0,1fr) m\
in(42%,540px);align-items:start}.beside{position:sticky;top:16px;order:1;max\
-height:calc(100vh - 32px);overflow-y:auto}.open .preview{-webkit-line-clamp\
:1}.open tr>:nth-child(2){display:none}tbody th:not(.tight),td:not(.wide,.nu\
mber,.tight,.actions){min-width:130px}}@media(max-width:1099px){.frame{displ\
ay:flex;flex-direction:column;background:none}header{position:static;flex-fl\
ow:row wrap;align-items:center;gap:10px 16px;height:auto;padding:10px 6px}he\
ader nav{display:flex}.server{display:flex;flex-wrap:wrap;align-items:center\
;margin:0 0 0 auto}main{flex:1;padding:16px 12px 0}.tiles{grid-template-colu\
mns:repeat(3,minmax(0,1fr))}}@media(max-width:860px){table,thead,tbody{displ\
ay:block}tr{display:grid;grid-auto-flow:dense;grid-template-columns:repeat(3\
,minmax(0,1fr));gap:8px 12px;padding:12px 16px;border-top:1px solid var(--li\
ne)}.card tr>*{width:auto;padding:0;border:0;text-align:left;white-space:nor\
mal}thead tr{display:flex;flex-wrap:wrap;background:var(--soft)}thead th:not\
(.sorts),thead:not(:has(.sorts)){display:none}tbody th,td.wide,td.long,td.ac\
tions{grid-column:1 / -1}th.tight{grid-column:auto;align-self:center}td.tigh\
t,td:not([class]):has(code){grid-column:span 2}td:not(.wide,.actions):before\
{content:attr(data-title);display:block;color:var(--muted);font-size:11.5px}\
td button{min-height:34px}}@media(max-width:600px){header nav{order:1;width:\
100%}header nav a{flex:1 1 auto;justify-content:center;gap:6px;padding-inlin\
e:4px;white-space:nowrap}header nav svg{display:none}.tiles{gap:8px}.tiles>d\
iv{align-content:space-between;padding:8px 10px}.tiles dt{font-size:12px}.ti\
les dd{font-size:17px}.tabs{column-gap:14px}.fields{grid-template-columns:mi\
nmax(0,1fr)}.toolbar form{width:100%}.toolbar form input{flex:1;width:100px}\
}
`,
  "icon.svg": `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24">
<rect width="24" height="24" rx="6" fill="#1f5fd0" />
<path d="M6 7.5h12M6 12h12M6 16.5h7" stroke="#fff" stroke-width="2" stroke-l\
inecap="round" />
<circle cx="17" cy="16.5" r="2" fill="#7ee2b8" />
</svg>
`,
  "index.html": `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<title>proglog</title>
<link rel="icon" href="dashboard/icon.svg" />
<link rel="stylesheet" href="dashboard/dashboard.css" />
<script type="module" src="dashboard/main.js"></script>
</head>
<body>
<noscript>
<p class="notice bad">
This page needs JavaScript. You can see the same data at <a href="logs">/log\
s</a>,
<a href="cluster">/cluster</a>, <a href="metrics">/metrics</a> and <a href="\
Data">/Data</a>.
</p>
</noscript>
<div id="app"></div>
</body>
</html>
`,
  "main.js": `/*! Contains Preact and uPlot. Licences: dist/THIRD-PARTY-LICENSES.txt of pr\
oglog. */
var be,oa,uf,An,di,Zr,ra,Ur,sa,mi,fi,cf,pr=Symbol.for("pv"),Xr={},es=[],df=/\
^m(i|n|o|s|text|space)$/,ia=Array.isArray,la=es.slice,Zn=Object.assign;funct\
ion Yn(e){e&&e.parentNode&&e.remove()}function Jr(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:pr,_\
_v:r||++oa,__i:-1,__u:0};return!r&&be.vnode&&be.vnode(i),i}function L(e){ret\
urn e.children}function Kr(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion Xn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&Xn(e.__,e.__i+1)}function ta(e){(8&e.__g||(e.__g|=8,An.push(e),Zr++))&&d\
i==be.debounceRendering||((di=be.debounceRendering)||queueMicrotask)(aa)}fun\
ction aa(){try{for(var e,t,n,o,r,i,l,a=1;An.length;)if(be.__k&&be.__k(),An.l\
ength>a&&An.sort(ra),e=An.shift(),a=An.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],l=[],(n=Zn({constructor:pr},t)).__v=t.__v+1,be.vnode&&be.vnod\
e(n),pi(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||Xn(t),32&t.__u,l),\
n.__v=t.__v,n.__.__k[n.__i]=n,fa(i,n,l),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(Zr=An.length)&&(di||queueMicrotask)(aa)}}function ua(e,t,\
n,o,r,i,l,a,u,f,m){var h,b,y,v,P,M,D,x=o.__k||es;for(ia(t)||(t=[t]),u=ff(n,t\
,x,u,M=t.length),h=0;h<M;h++)(y=n.__k[h])!=null&&(b=~y.__i&&x[y.__i]||Xr,y._\
_i=h,D=pi(e,y,b,r,i,l,a,u,f,m),v=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&gi(b\
.ref,null,y,b),y.ref&&m.push(y.ref,y.__c||v,y)),P=P||v,!(4&y.__u)||y.__v&&u&\
&u==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&D!==void 0?u\
=D:v&&(u=v.nextSibling):u=ca(y,u,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=P,u}function ff(e,t,n,o,r){var i,l,a,u,f,m,h,b,y,v=n.length,\
P=v,M=0,D=0,x=e.__k=Array(r);for(i=0;i<r;i++)(l=t[i])!=null&&typeof l!="bool\
ean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=x[i\
]=Jr(null,l):ia(l)?l=x[i]=Jr(L,{children:l}):l.constructor===pr&&l.__b?l=x[i\
]=Jr(l.type,l.props,l.key,l.ref,l.__v):x[i]=l,u=i+M,l.__=e,l.__b=e.__b+1,a=n\
ull,~(f=l.__i=mf(l,n,u,P))&&(P--,(a=n[f])&&(a.__u|=2)),a&&a.__v?(l.__u|=16,f\
==u-1?M--:f==u+1?M++:f!=u&&(f>u?M--:M++,D=1)):(~f||(r>v?M--:r<v&&M++),typeof\
 l.type!="function"&&(l.__u|=4))):x[i]=null;if(D){for(m=[],h=[],i=0;i<r;i++)\
if((l=x[i])&&16&l.__u){for(M=0,b=m.length;M<b;)m[y=M+b>>1]<l.__i?M=y+1:b=y;m\
[M]=l.__i,h[i]=M+1}for(M=m.length;i--;)h[i]&&(h[i]==M?M--:x[i].__u|=4)}if(P)\
for(i=0;i<v;i++)!(a=n[i])||2&a.__u||(a.__e==o&&(o=Xn(a)),hi(a,a));return o}f\
unction ca(e,t,n,o){var r,i,l,a,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=e,t=ca(l,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=Xn(e))&&!t.parentNode&&(t=null),a=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(a!=u&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function mf(e,t,n,o){var\
 r,i=e.key,l=e.type,a=t[n],u=a&&!(2&a.__u);if(a===null&&i==null||u&&i==a.key\
&&l==a.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&i==a.key&&l==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&i==a.key&&l==a.type)return r}return-1}function na(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Qr(e,t,n,o,r){var i,l;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||na(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||na(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(l=fi[\
t]||(fi[t]=pf(t)),(e.__a||(e.__a={}))[t]=mi,i=t!=(t=t.replace(sa,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,l,i):e.removeE\
ventListener(t,l,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function pf(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[Ur]==null)t[Ur]=mi++;else if(t[Ur]<thi\
s.__a[e])return;return n(be.event?be.event(t):t)}}}function pi(e,t,n,o,r,i,l\
,a,u,f){var m,h,b,y,v,P,M,D,x,A,C,U,j,ee,B,se,G,N,Q=t.type;if(t.constructor!\
==pr)return null;128&n.__u&&(u=32&n.__u,m=n.__c.__z)&&(t.__u|=u,h=i=[],m.nod\
eType==8?a=Yr(m,i):i.push(m),a=i[0]||a),(m=be.__b)&&m(t);e:if(typeof Q=="fun\
ction"){b=l.length;try{if(D=t.props,x=(m=Q.prototype)&&m.render,A=(m=Q.conte\
xtType)&&o[m.__c],C=m?A?A.props.value:m.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y.\
__g|=1)):(x?t.__c=y=new Q(D,C):(t.__c=y=new Kr(D,C),y.constructor=Q,y.render\
=hf),A&&A.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),x\
&&(y.__s||(y.__s=y.state),Q.getDerivedStateFromProps&&(y.__s==y.state&&(y.__\
s=Zn({},y.__s)),Zn(y.__s,Q.getDerivedStateFromProps(D,y.__s)))),v=y.props,P=\
y.state,y.__v=t,n.__c){if(D!==v&&x&&!Q.getDerivedStateFromProps&&y.component\
WillReceiveProps&&y.componentWillReceiveProps(D,C),t.__v==n.__v&&!(8&y.__g)|\
|!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(D,y.__s,C)===!\
1){t.__v!=n.__v&&(y.props=D,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k\
,t.__k.some(function(V){V&&(V.__=t)}),es.push.apply(y.__h,y.__k),y.__k=[],y.\
__h.length&&l.push(y),a=Xn(n);break e}y.componentWillUpdate&&y.componentWill\
Update(D,y.__s,C),x&&y.componentDidUpdate&&y.__h.push(function(){y.component\
DidUpdate(v,P,M)})}else x&&!Q.getDerivedStateFromProps&&y.componentWillMount\
&&y.componentWillMount(),x&&y.componentDidMount&&y.__h.push(y.componentDidMo\
unt);y.context=C,y.props=D,y.__P=e,y.__g&=-5,U=be.__r,j=x?1:25;do y.__g&=-9,\
U&&U(t),m=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--j);x&&(\
es.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=Zn(\
{},o,y.getChildContext())),x&&n.__c&&y.getSnapshotBeforeUpdate&&(M=y.getSnap\
shotBeforeUpdate(v,P)),ee=m&&m.type===L&&m.key==null?m.props.children:m,D.__\
P&&(m=a,r=(e=D.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__k.so\
me(function(V){V&&hi(V,V)}),n.__k=null),a=n.__k&&Xn(n,0)),a=ua(e,ee,t,n,o,r,\
i,l,a,u,f),D.__P&&(t.__e=null,a=m),t.__u&=-161,h&&h.some(Yn),y.__h.length&&l\
.push(y),1&y.__g&&(y.__g&=-4)}catch(V){if(l.length=b,t.__v=null,u||i)if(V&&V\
.then){if(t.__u|=128|u,i){for(~(G=i.indexOf(a||void 0))||(G=i.length);(N=i[G\
-1])&&N.nodeType==8;)G--;for(;G<i.length;G++)if(N=i[G])if(i[G]=null,B){if(N=\
=se)break}else{if(N.nodeType!=8)break;N.data.startsWith("$s")&&(se=Yr(B=N))}\
}if(!B){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;B=a}(m=Yr(B=t.\
__c.__z||(t.__c.__z=B)))?(t.__e=B,a=m):t.__e=a,a=a&&a.nextSibling}else i&&i.\
some(Yn);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(K){K&\
&(K.__=t)}),V&&V.then||da(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),be.__e(V\
,t,n)}}else a=t.__e=gf(n.__e,t,n,o,r,i,l,u,f,e);return(m=be.diffed)&&m(t),a}\
function Yr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=\
e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.d\
ata.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function da(e){e&&(e.__c&\
&(e.__c.__g|=4),e.__k&&e.__k.some(da))}function fa(e,t,n){for(var o=0;o<n.le\
ngth;)gi(n[o++],n[o++],n[o++]);be.__c&&be.__c(t,e),e.some(function(r){try{e=\
r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){be.__e(i,r.__v)}})}fu\
nction gf(e,t,n,o,r,i,l,a,u,f){var m,h,b,y,v,P,M,D,x=n.props||Xr,A=t.props,C\
=t.type;if(C=="svg"?r="http://www.w3.org/2000/svg":C=="math"?r="http://www.w\
3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(m=0;m<i\
.length;m++)if((v=i[m])&&(C?v.localName==C:v.nodeType==3)){e=v,i[m]=null;bre\
ak}}if(!e){if(D=f.ownerDocument||document,!C)return D.createTextNode(A);e=D.\
createElementNS(r,C,A.is?A:f),a&&(be.__m&&be.__m(t,i),a=!1),i=null}if(C){if(\
f=C=="template"&&e.content||e,i=C=="textarea"&&A.defaultValue!=null?null:i&&\
la.call(f.childNodes),!a&&i)for(x={},m=0;m<e.attributes.length;m++)x[(v=e.at\
tributes[m]).name]=v.value;for(m in x)v=x[m],m=="dangerouslySetInnerHTML"?b=\
v:m=="children"||m in A||m=="value"&&"defaultValue"in A||m=="checked"&&"defa\
ultChecked"in A||Qr(e,m,null,v,r);for(m in A)v=A[m],m=="children"?y=v:m=="da\
ngerouslySetInnerHTML"?h=v:m=="value"?P=v:m=="checked"?M=v:a&&typeof v!="fun\
ction"||x[m]===v||Qr(e,m,v,x[m],r);h?(a||b&&(h.__html==b.__html||h.__html==e\
.innerHTML)||(e.innerHTML=h.__html),t.__k=[]):(b&&(e.textContent=""),(C=="fo\
reignObject"||r=="http://www.w3.org/1998/Math/MathML"&&df.test(C))&&(r="http\
://www.w3.org/1999/xhtml"),ua(f,y,t,n,o,r,i,l,i?i[0]:n.__k&&Xn(n,0),a,u),i&&\
i.some(Yn)),a&&C!="textarea"||(m="value",C=="progress"&&P==null?e.removeAttr\
ibute(m):P==null||P===e[m]&&(C!="progress"||P)||Qr(e,m,P,x[m],r),m="checked"\
,M!=null&&M!=e[m]&&Qr(e,m,M,x[m],r))}else x===A||a&&e.data==A||(e.data=A);re\
turn e}function gi(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o\
.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.cur\
rent=t}catch(r){be.__e(r,n)}}function hi(e,t,n){var o,r,i,l;if(be.unmount&&b\
e.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||gi(o,null,t,e),o=e.__c\
){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){be.__e(a,t\
)}o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&hi(o[l],t,typeof \
e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=Yr(o,i=[])\
)&&(o==e.__e&&i.some(Yn),Yn(r),Yn(o)),Yn(e.__e)),e.__e=e.__c=e.__=null}funct\
ion hf(e,t,n){return this.constructor(e,n)}function ma(e,t){var n,o,r,i;be._\
_&&be.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.\
__k,t.__k=Jr(L,{children:[e]}),r=[],i=[],pi(t,t.__k,o||Xr,Xr,t.namespaceURI,\
o?null:t.firstChild?la.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i),f\
a(r,t.__k,i),t.__k.props.children=null}be={__e:function(e,t,n,o){for(var r,i\
,l;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.cons\
tructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromError\
(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),l=1),l&&8&r.__g)retu\
rn void(r.__g|=2)}catch(a){e=a}}throw Zr=0,e}},oa=0,uf=function(e){return e!\
=null&&e.constructor===pr},Kr.prototype.setState=function(e,t){var n=this.__\
s;n&&n!=this.state||(n=this.__s=Zn({},this.state)),typeof e=="function"&&(e=\
e(Zn({},n),this.props)),e&&(Zn(n,e),this.__v&&(t&&this.__k.push(t),ta(this))\
)},Kr.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.p\
ush(e),ta(this))},Kr.prototype.render=L,An=[],Zr=0,ra=function(e,t){return e\
.__v.__b-t.__v.__b},Ur=Symbol(),sa=/(PointerCapture)$|Capture$/i,mi=0,fi={},\
cf=0;var va,Rt,pa,yi=Object.is,ts=0,xa=[],ns=[],ut=be,ga=ut.__r,ha=ut.diffed\
,ya=ut.__c,ba=ut.unmount;function hr(e){var t=va++;ut.__h&&ut.__h(Rt,t,ts||e\
),ts=0;var n=Rt.__H||(Rt.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}fu\
nction X(e){return ts=1,yf(Sa,e)}function yf(e,t,n){var o,r=hr(2);return r.t\
=e,r.__c||(r.__=[n?n(t):Sa(void 0,t),function(i){var l=(r.__N||r.__)[0],a=r.\
t(l,i);yi(l,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=Rt,Rt.__f||(R\
t.__f=!0,Rt.shouldComponentUpdate=(o=Rt.shouldComponentUpdate,function(i,l,a\
){var u=this.__H;if(!u)return!0;var f=!1,m=this.props!=i;if(u.__.some(functi\
on(b){b.__N&&(f=!0,yi(b.__[0],b.__N[0])||(m=!0))}),o){var h=o.call(this,i,l,\
a);return f?h||m:h}return!f||m}))),r.__}function ct(e,t){var n=hr(3);!ut.__s\
&&_i(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Rt.__H.__h.push(n))}function bn(e,t){v\
ar n=hr(4);!ut.__s&&_i(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Rt.__h.push(n))}func\
tion Ke(e){return ts=5,kn(function(){return{current:e}},[])}function kn(e,t)\
{var n=hr(7);return _i(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function os(){for(v\
ar e=hr(11),t=Rt.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0])\
;o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function ka(e){for(var t,n=[],\
o=function(){try{gr(t)}catch(r){e?ut.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=fun\
ction(){throw r},n.push(t))}};t=ns.shift();)o();ns=n}function bf(){var e;do \
for(ka(1);e=xa.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(gr),t.__h.so\
me(bi),t.__h=[]}catch(n){t.__h=[],ut.__e(n,e.__v)}}while(ns.length)}ut.__k=k\
a,ut.__r=function(e){ga&&ga(e);var t=e.__c,n=t.__H;n&&(Rt==t?t.__h=[]:(n.__h\
.some(gr),n.__h.some(bi)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N)\
,o.u=o.__N=void 0})),Rt=t,va=0},ut.diffed=function(e){ha&&ha(e);var t=e.__c;\
t&&t.__H&&(t.__H.__h.length&&wa(xa.push(t)),t.__H.__.some(function(n){n.u&&(\
n.__H=n.u)})),Rt=null},ut.__c=function(e,t){t.some(function(n){try{n.__h.som\
e(gr),n.__h=n.__h.filter(function(o){return!o.__||bi(o)})}catch(o){n.__h=[fu\
nction(){throw o}]}}),ya&&ya(e,t)},ut.unmount=function(e){ba&&ba(e);var t,n,\
o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===voi\
d 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,wa(ns.pus\
h(r))}else gr(r)}catch(i){t=i}}),o.__H=void 0,t&&ut.__e(t,o.__v))};var _a=ty\
peof requestAnimationFrame=="function";function _f(e){var t=function(){clear\
Timeout(n),_a&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=_\
a&&requestAnimationFrame(t)}function wa(e){e!=1&&pa==ut.requestAnimationFram\
e||((pa=ut.requestAnimationFrame)||_f)(bf)}function gr(e){var t=e.__c;typeof\
 t=="function"&&(e.__c=void 0,t())}function bi(e){e.__c=e.__()}function _i(e\
,t){return!e||e.length!=t.length||t.some(function(n,o){return!yi(n,e[o])})}f\
unction Sa(e,t){return typeof t=="function"?t(e):t}function Ca(e,t){return t\
===0?e:\`\${e}~\${String(t)}\`}function Ye(e){return e.includes("~")?e.repla\
ce(/~[1-9]\\d{0,3}$/,""):e}function Ze(e){return Number(e.slice(Ye(e).length\
+1))}var wf=["compact","compactAfterMs","tombstoneMs"],kh=[...wf,"localBytes\
","localMs"];var Qt=class{#t;#e=new Set;constructor(t){this.#t=t}get value()\
{return this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return t\
his.#e.add(t),()=>this.#e.delete(t)}};function eo(e){let[,t]=X({});return bn\
(()=>e.listen(()=>t({})),[e]),e.value}var le=new Qt(wi());addEventListener("\
hashchange",()=>le.set(wi()));function wi(){let[,e="",t=""]=/^#?([^?]*)\\??(\
.*)$/s.exec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").ma\
p(vf),query:Object.fromEntries(new URLSearchParams(t))}}function vf(e){try{r\
eturn decodeURIComponent(e)}catch{return e}}function ne(e,t={}){let n=Object\
.entries(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encod\
eURIComponent(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.lengt\
h?\`?\${n.join("&")}\`:"")}function Y(e,t={}){return\`#/\${ne(e,t)}\`}functi\
on ce(e){let{path:t,query:n}=le.value;return Y(t,{...n,...e})}function Ut(e,\
t="push"){history[\`\${t}State\`](null,"",e),le.set(wi())}var xf=new Intl.Nu\
mberFormat("en",{maximumFractionDigits:0});function S(e){return xf.format(e)\
.replaceAll(",","\\u202F")}function xe(e,t){return\`\${S(e)} \${t}\${e===1?"\
":"s"}\`}function rs(e,t){return\`\${t&&e>0?"\\u2264\\xA0":""}\${S(e)}\`}fun\
ction Ao(e){return e?"Records, at most":"Records"}function rn(e){return e>=1\
e6?\`\${Sn(e/1e6)}M\`:e>=1e4?\`\${Sn(e/1e3)}k\`:Sn(e)}function Sn(e){return \
e>=100?S(e):String(Number(e.toFixed(1)))}function Ge(e){let t=["B","KiB","Mi\
B","GiB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\
\`\${Sn(e/1024**n)} \${t[n]??""}\`}function dt(e){if(e>0&&e<1)return\`\${Sn(\
e*1e3)} \\xB5s\`;if(e<1e3)return\`\${Sn(e)} ms\`;let t=e/1e3;return t<120?\`\
\${Sn(t)} s\`:t<7200?\`\${S(t/60)} min\`:t<172800?\`\${Sn(t/3600)} h\`:\`\${\
Sn(t/86400)} days\`}function _e(e,t){return e==null?"\\u2013":t(e)}var Pa=e=\
>String(e).padStart(2,"0");function $n(e){let t=new Date(e);return[t.getHour\
s(),t.getMinutes(),t.getSeconds()].map(Pa).join(":")}function $o(e){let t=ne\
w Date(e);return Number.isNaN(t.getTime())?\`\${e} ms since 1970\`:\`\${[t.g\
etFullYear(),t.getMonth()+1,t.getDate()].map(Pa).join("-")} \${$n(e)}.\${Str\
ing(t.getMilliseconds()).padStart(3,"0")}\`}function to(e){let t=e.replace(/\
\\s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t))?Number(t):\
void 0}var Be={now:()=>typeof performance>"u"?Date.now():performance.now(),w\
allNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);return{cancel:()=>\
{clearTimeout(n)}}},defer(e){setTimeout(e,0)}},Ma={next:()=>Math.random(),uu\
id(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...e].map(a=>a.toSt\
ring(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,i]=[t.slice(0,8),\
t.slice(8,12),t.slice(13,16)],l=n.toString(16)+t.slice(18,20);return\`\${o}-\
\${r}-4\${i}-\${l}-\${t.slice(20)}\`}};function Jt({compact:e,compactedOffse\
t:t,purgeCount:n,erasing:o}){return(e??t??n??o)!==void 0}function ss(e){retu\
rn e.some(Jt)?"at most ":""}async function Ta(e,{start:t,end:n},o){let[r,i,l\
]=[e,n,e],a=1/0;for(;r>0&&i>t;){let u=Math.max(t,i-l),f=await o({start:u,end\
:i},r);f===void 0&&i-u>1?a=u:[r,i]=[r-(f??1),u],l=i>a?Math.ceil((i-a)/2):l*8\
}return i}var kf="proglog-erased",Vo={compactAfterMs:0,tombstoneMs:864e5};fu\
nction yr({isNull:e,producedAtMs:t,headerList:n,headers:o}){return e!==!0||t\
!==void 0||n!==void 0?!1:o?.[kf]==="true"&&Object.keys(o).length===1}var Sf=\
/\\\\.[^"\\\\]*"\\s*:/,Ra=/\\s*:/y;function Xe(e){let t=JSON.parse(e);if(!e.\
includes("\\\\")||!Sf.test(e))return t;let{numbered:n,names:o}=Cf(e);return \
Pf(JSON.parse(n),o)}function Cf(e){let t=[],[n,o]=["",0];for(let r=e.indexOf\
('"');r>=0;){let i=r+1;for(;e[i]!=='"';)i+=e[i]==="\\\\"?2:1;i+=1,Ra.lastInd\
ex=i,Ra.test(e)&&(n+=\`\${e.slice(o,r)}"\${t.length}"\`,t.push(JSON.parse(e.\
slice(r,i))),o=i),r=e.indexOf('"',i)}return{numbered:n+e.slice(o),names:t}}f\
unction Pf(e,t){let n={root:e},o=[n];for(let r=o.pop();r!==void 0;r=o.pop())\
for(let[i,l]of Object.entries(r)){if(typeof l!="object"||l===null)continue;l\
et a=Array.isArray(l)?l:Mf(l,t);r[i]=a,o.push(a)}return n.root}function Mf(e\
,t){let n=Object.entries(e);return Object.fromEntries(n.map(([o,r])=>[t[Numb\
er(o)]??"",r]))}var vi=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\\\
]:,"]+/g;function La(e){return Oa(Xe(e),Na(e,1)[0])}function Eo(e){let{messa\
ges:t,jobs:n,...o}=Xe(e),r=Na(e,3);return{...o,records:(t??n??[]).map((i,l)=\
>Oa(i,r[l]))}}function Oa(e,t=""){let{message:n,isNull:o,encoding:r}=e;retur\
n o===!0?{...e,message:"",form:"null"}:typeof n!="string"||e.json?{...e,mess\
age:t,form:"JSON"}:{...e,message:n,form:r==="base64"?"bytes":"text"}}functio\
n Na(e,t){let n=[],[o,r,i]=[0,-1,""];for(let{0:l,index:a}of e.matchAll(vi))o\
===t&&l===":"&&i==='"message"'&&(r=a+1),o===t&&r>=0&&(l===","||l==="}")&&(n.\
push(e.slice(r,a)),r=-1),o+=is(l),i=l;return n}function Da(e){let t=[],[n,o]\
=[0,0];for(let{0:r,index:i}of e.matchAll(vi))n===2&&r==="{"&&(o=i),n+=is(r),\
n===2&&r==="}"&&t.push(e.slice(o,i+1));return t.map(r=>r.replace(/[\\r\\n]/g\
," "))}function is(e){return e==="{"||e==="["?1:e==="}"||e==="]"?-1:0}functi\
on Aa(e,t=1/0){try{Xe(e)}catch{return}let n=[];for(let{0:r,index:i}of e.matc\
hAll(vi)){if(i>=t)break;n.push(r.slice(0,t-i))}let o=0;return n.map((r,i)=>{\
let l=is(r);o+=l;let a=is(n[i+l]??"")===-l,u=l!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return l<0?{kind:"plain",text:u+r}:l>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction $a(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${Va(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function Va(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Ea(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return Va(o)+(n.length>t?" \\u2026":"")}var Tf=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function R(e,t=1/0){return e.slice(0,t\
).replace(Tf,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var ls="prog\
log-token",Cn=new Qt({token:as(e=>e.getItem(ls))??"",state:"open"}),Fo=new Q\
t(""),Lt=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function sn(e){return e instanceof Lt?e:n\
ew Lt({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function as(e){try{return e(sessionStorage)}catch{return}}function Fa(e){Cn\
.set({token:e,state:"open"})}function ja(){Cn.set({token:"",state:"open"}),a\
s(e=>e.removeItem(ls)),location.reload()}async function Vt(e,t={}){return(aw\
ait Ia(e,t)).body}async function Ia(e,t){let{token:n,state:o}=Cn.value;if(o!\
=="open")throw new Lt;let{timeoutMs:r=15e3,...i}=t,l=new Headers(i.headers);\
i.body!==void 0&&l.set("Content-Type","application/json"),n!==""&&l.set("Aut\
horization",\`Bearer \${encodeURI(n)}\`);let a=new AbortController,u=()=>a.a\
bort(),f=Be.setTimer(r,u);i.signal?.addEventListener("abort",u);try{let m={c\
ache:"no-store",redirect:"error",signal:a.signal},h=await fetch(e,{...i,...m\
,headers:l});if(n===Cn.value.token&&Rf(h,n),h.ok)return{status:h.status,body\
:await h.blob()};throw new Lt(await h.json())}catch(m){throw m instanceof Lt\
?m:new Lt}finally{f.cancel(),i.signal?.removeEventListener("abort",u)}}async\
 function ft(e,t){return Vt(await qa(e),t)}async function us(e,t,n){let o=JS\
ON.stringify({...t,ifNew:!0}),{status:r}=await Ia(await qa(e),{method:"PUT",\
body:o});if(r!==201)throw new Lt({code:"exists",detail:\`\${n} already exist\
s.\`,outcome:"not_applied"})}function xi(e){let{code:t,message:n}=sn(e);thro\
w new Lt({code:t,detail:n,outcome:"not_applied"})}async function qa(e){try{l\
et{ticket:t}=Xe(await(await Vt("ticket")).text());return\`\${e}\${e.includes\
("?")?"&":"?"}ticket=\${encodeURIComponent(t)}\`}catch(t){let{code:n}=sn(t);\
return n==="unsafe-change"||n==="not-found"?e:xi(t)}}function Rf({status:e,o\
k:t,headers:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==Fo.value&&Fo.s\
et(r),t&&o!==""&&as(i=>i.setItem(ls,o)),!(e!==401||Cn.value.state!=="open")&\
&(as(i=>i.removeItem(ls)),Cn.set({token:"",state:o===""?"asking":"refused"})\
)}function cs(e){Cn.value.token===""||e.ctrlKey||e.metaKey||e.shiftKey||(e.p\
reventDefault(),Vt(e.currentTarget.href).catch(t=>new Blob([sn(t).message],{\
type:"text/plain"})).then(t=>location.assign(URL.createObjectURL(t))))}funct\
ion no(e=[],t){let{atMs:n,values:o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-\
1,values:o.map(()=>null)}]:[];return[...e.filter(l=>l.atMs>=n-3e5),...i,t]}f\
unction br(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function Ha(e){let t=\
[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function za(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((m,h)=>m-(e.counts[h]??0)),r=o.at(-1)??0;if(r<=0||o.some(m=>m<0))return nu\
ll;let i=r*n,l=o.findIndex(m=>m>=i),a=t.bounds[l-1]??0,u=t.bounds[l]??1/0;if\
(u===1/0)return a;let f=o[l-1]??0;return a+(u-a)*(i-f)/((o[l]??0)-f)}functio\
n Wa(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Ga(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let l=r.flatMap(({values:a})=>a[i]??[]);return l.length===0?null:oe(l,a=\
>a)/l.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((l,a)=>o(i,a))})).reverse()}function oe(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Ba=50,_r=100;function Io(e,t){let n=Be.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:u})=>[a,u])),i=e.map\
(a=>{let u=br(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:u}}),l=br(0,o\
)===null?null:oe(i,({rate:a})=>a??0);return{logs:i,points:no(t?.points,{atMs\
:n,values:[l]})}}function vr({name:e,id:t},n){return ne(["logs",e,"data"],{i\
d:t,...n,consistency:"local"})}async function jo(e,t,n){return Eo(await e.te\
xt(vr(t,n)))}function ki(e,t){return async({start:n,end:o},r)=>jo(e,t,{from:\
n,to:o,limit:r})}async function wr(e,t){let n=await e.read(t),{length:o}=n.r\
ecords,r=Ja(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return wr(e,Math.min(o,Math.\
floor(t/2)));if(e.further===void 0)return n;let l=n.records.filter(({offset:\
b})=>b<r),a={start:n.startOffset??0,end:l[0]?.offset??r},{found:u,isAll:f}=a\
wait Qa(a,t-l.length,e.further),m=[...u,...l],h=f?m[0]?.offset??r:a.start;re\
turn{...n,records:m,startOffset:h,next:Math.min(n.next??r,r)}}async function\
 Qa(e,t,n){let o=[],r=e.end;return await Ta(t,e,async(i,l)=>{let{records:a,n\
ext:u}=await n(i,l+1);if(!(a.length>l))return(u??0)<i.end?o.length>0?l:void \
0:(o.unshift(...a),r=i.start,a.length)}),{found:o,isAll:r<=e.start}}function\
 Ua(e,t){return async n=>{let o=await jo(n,e,{from:t+1,limit:1}),r={start:o.\
startOffset??0,end:t},[i]=(await Qa(r,1,ki(n,e))).found;return[i?.offset??-1\
,o.records[0]?.offset??o.next??t+1]}}function Lf(e){let t=e.filter(yr),n=(o,\
{offset:r,key:i,keyBytes:l})=>r<o.offset&&i===o.key&&l===o.keyBytes;return e\
.filter(o=>!t.some(r=>n(r,o)))}var Ja=({endOffset:e=0},t=1/0)=>Math.min(t,e)\
;function Ka(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return asyn\
c r=>{if(Number.isNaN(o))return jo(r,e,{from:t,key:n,limit:Ba});let i=async \
u=>jo(r,e,{from:Math.max(0,o-u),key:n,limit:u}),l=n===""?ki(r,e):void 0,a=Ma\
th.max(1,Math.min(Ba,o-e.startOffset));return wr({read:i,further:l,end:o},a)\
}}function Ya(e,t){return async(n,o)=>{let i={read:async f=>jo(n,e,t===""?{f\
rom:-f}:{key:t,last:f}),further:t===""?ki(n,e):void 0};if(o?.next==null)retu\
rn wr(i,_r);let l={from:o.next,key:t,limit:_r},a=await jo(n,e,l).catch(f=>{i\
f(!(f instanceof Lt&&f.code==="offset-trimmed"))throw f});if(a===void 0)retu\
rn wr(i,_r);if((a.next??0)<Ja(a))return wr(i,a.records.length||_r);let u=Lf(\
[...o.records,...a.records]);return{...a,records:u.slice(-_r)}}}var Of=60,Nf\
=1e4,Df=2e4,Za=new Qt(void 0);document.addEventListener("visibilitychange",(\
)=>{document.hidden||oo()});function oo(){Za.set(void 0)}var Si=class{bytes=\
0;#t;constructor(t){this.#t=t}async blob(t,n={}){let o=await Vt(t,{...n,sign\
al:this.#t});return this.bytes+=o.size,o}async text(t,n){return(await this.b\
lob(t,n)).text()}async json(t,n){return Xe(await this.text(t,n))}async list(\
t,n={}){let o=[],r;do{let i=await this.json(ne(t,{...n,after:r}));o.push(...\
i[t.at(-1)??""]??[]),r=i.next??void 0}while(r!==void 0);return o}};function \
re(e,t,n={}){let[,o]=X({}),r=Ke({key:e,polled:{}});r.current.key!==e&&(r.cur\
rent={key:e,polled:{}});let i=r.current;return ct(()=>{if(n.isPaused!==!0)re\
turn Af(t,n,i.polled,l=>{i.polled=l,o({})})},[i,n.isPaused]),i.polled}functi\
on Af(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},i,l){let a\
,u,[f,m]=[0,0],h=()=>{a?.cancel(),u?.abort()},b=async()=>{h();let{signal:v}=\
u=new AbortController,P=new Si(v),M=await e(P,i.value).then(U=>({value:U,atM\
s:Be.wallNow()}),U=>({...i,problem:sn(U)}));if(v.aborted)return;l(i=M),f=M.p\
roblem===void 0?0:f+1,m+=1;let D=Math.min(n,o*P.bytes/Of),x=r&&m===1?0:D,A=f\
>0?Math.min(Nf,500*2**f):t,C=Math.max(A,x,document.hidden?Df:0);C<1/0&&(a=Be\
.setTimer(C,()=>{b()}))};b();let y=Za.listen(()=>{b()});return()=>{y(),h()}}\
function ds(e){let{leader:t,members:n,node:o,quorum:r,readOnly:i}=e,l=n.filt\
er(({alive:m})=>!m);if(t===null)return{tone:"bad",title:r?"No leader":"No le\
ader, no quorum",text:"Writes are refused until a leader is elected. Reads f\
rom this node still work."};if(!r)return{tone:"bad",title:"No quorum",text:"\
Too few voters can be reached. Writes are refused, and reads still work."};i\
f(i)return{tone:"bad",title:"Read-only",text:\`\${t.name} leads, but refuses\
 writes because its disk is almost full.\`};if(e.source==="local"&&t.id!==o.\
id)return{tone:"warn",title:"The leader doesn't answer",text:\`\${o.name} ge\
ts no answer from \${t.name}, and shows only its own view.\`};let a=\`\${t.n\
ame} leads\`;if(l.length>0){let m=l.map(({name:b})=>b).join(", "),h=\`\${a}.\
 The others form a quorum, but these can't be reached: \${m}.\`;return{tone:\
"warn",title:\`\${l.length} of \${n.length} unreachable\`,text:h}}let u=\`, \
and all \${n.length} members are reachable\`;return{tone:"good",title:"Healt\
hy",text:\`\${a}\${n.length===1?" and is the only member":u}.\`}}function Xa\
(e,t){return/^(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/\
.test(e)?\`\${t.protocol}//\${e}/#/cluster\`:void 0}var $f=Symbol.for("pv"),\
Vf=0;function s(e,t,n,o,r,i){t||(t={});var l,a,u=t;if("ref"in u&&typeof e!="\
function")for(a in u={},t)a=="ref"?l=t[a]:u[a]=t[a];var f={type:e,props:u,ke\
y:n,ref:l,__k:null,__:null,__b:0,__e:null,__c:null,constructor:$f,__v:--Vf,_\
_i:-1,__u:0};return(r||i)&&(f.__source=r,f.__self=i),be.vnode&&be.vnode(f),f\
}function et(e){return s("div",{class:"heading",children:[s("div",{children:\
[e.above&&s("nav",{class:"crumbs","aria-label":"Breadcrumb",children:e.above\
.map(([t,n])=>s("a",{href:n,children:R(t)}))}),s("div",{class:"row",children\
:[s("h1",{children:R(e.title)}),e.beside]})]}),s("div",{class:"row",children\
:e.children})]})}function ue(e){let t=os();return s("section",{class:"card",\
id:e.id,"aria-labelledby":t,children:[s("div",{class:"card-head",children:[s\
("h2",{id:t,children:e.title}),e.tools&&s("div",{class:"row",children:e.tool\
s})]}),e.children]})}function Re(e){return s("dl",{class:e.as,children:e.fac\
ts.map(([t,n,o])=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||v\
oid 0,children:n})]}))})}function De({tone:e="plain",children:t}){return s("\
span",{class:\`chip \${e}\`,children:t})}function Kt({of:e}){let t=e.length>\
0?e:[{tone:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(\
({tone:n,text:o})=>s(De,{tone:n,children:o}))})}function qo(e){let{lag:t,del\
eted:n=0}=e;return s(L,{children:[_e(t,S),n>0&&s("small",{children:[s("br",{\
}),"+ ",S(n)," deleted"]})]})}function Vn(e){let{path:t,query:n}=le.value;re\
turn s("nav",{class:"tabs","aria-label":"Parts of this page",children:e.tabs\
.map(([o,r,i],l)=>s("a",{href:Y(t,{tab:l===0?"":o,append:n.append}),"aria-cu\
rrent":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("span",{cla\
ss:"count",children:i})]}))})}function ze({to:e,children:t}){return e===!1?s\
("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",children:\
t}):s("a",{class:"button",href:e,children:t})}function me(e){let{problem:t,v\
alue:n}=e.of;return t===void 0||t.code==="no-answer"&&n!==void 0?null:s("p",\
{class:"notice warn",role:"status",children:[s("strong",{children:["Can't ",\
n===void 0?"show":"update"," ",e.what,"."]})," ",R(t.message,500)]})}functio\
n bt({at:e}){return s("time",{dateTime:e,title:e,children:$o(Date.parse(e))}\
)}function Ho(e){let[t,n]=X(""),o=Ke(-1/0);return ct(()=>{let r=Math.max(0,o\
.current+e.everyMs-Be.now()),i=Be.setTimer(r,()=>{e.text!==""&&(o.current=Be\
.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"hidden","a\
ria-live":"polite",children:t})}function Ae(e,t){let n=new FormData(e).get(t\
);return typeof n=="string"?n:""}var zo=1440*60*1e3,Ci={activeMax:0,startsMa\
x:0,startsPerMs:1e3,only:"all"},eu={attempts:5,backoffMs:1e3,backoffMsMax:6e\
5,leaseMs:1e4,deadMs:14*zo,order:"key",paused:!1},tu={attempts:{minimum:1,ma\
ximum:1e3},backoffMs:{minimum:0,maximum:zo},backoffMsMax:{minimum:0,maximum:\
zo},leaseMs:{minimum:100,maximum:36e5},deadMs:{minimum:1,maximum:36500*zo},a\
ctiveMax:{minimum:0,maximum:1e6},startsMax:{minimum:0,maximum:1e9},startsPer\
Ms:{minimum:1,maximum:zo},delayMs:{minimum:0,maximum:366*zo},max:{minimum:0,\
maximum:1e3},concurrency:{minimum:1,maximum:1e3},waitMs:{minimum:0,maximum:6\
e4},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var fs=Obje\
ct.entries({days:864e5,h:36e5,min:6e4,s:1e3,ms:1}),Ef=Object.entries({GiB:2*\
*30,MiB:2**20,KiB:2**10,B:1}),nu=[[!1,"off"],[!0,"on"]],ou={range:{minimum:0\
,maximum:31536e7},units:fs},ru={range:{minimum:1e3,maximum:31536e7},units:fs\
},su={range:{minimum:2**20,maximum:2**50},units:Ef},Mi=[{name:"retentionMs",\
title:"Retention by age",...ru,hasNoLimit:!0},{name:"retentionBytes",title:"\
Retention by size",...su,hasNoLimit:!0},{name:"keys",title:"Index by key",ch\
oices:nu},{name:"compact",title:"Compaction",choices:nu},{name:"compactAfter\
Ms",title:"Compact after",...ou},{name:"tombstoneMs",title:"Tombstones stay"\
,...ou},{name:"localMs",title:"Local limit by age",...ru,hasNoLimit:!0},{nam\
e:"localBytes",title:"Local limit by size",...su,hasNoLimit:!0}];function En\
(e,t){let n=e.includes("Ms"),o=tu[e];return{name:e,title:t,range:o,hasNoLimi\
t:!n&&o.minimum===0,...n&&{units:fs}}}var Ti=[En("attempts","Attempts"),En("\
leaseMs","Lease"),En("backoffMs","First backoff"),En("backoffMsMax","Longest\
 backoff"),En("deadMs","Dead jobs stay"),En("activeMax","Most active jobs"),\
En("startsMax","Most starts"),En("startsPerMs","Period of the starts"),{name\
:"order",title:"Order",choices:[["key","by key"],["none","none"]]},{name:"on\
ly",title:"Jobs of a key",choices:[["all","all"],["newest","only the newest"\
]]}];function Ri(e,t=[]){return t.find(([,n])=>e%n===0)??["",1]}function ln(\
e){return Pi(e,fs)}function Pi(e,t){let[n,o]=Ri(e,e===0?[]:t);return\`\${S(e\
/o)} \${e===o?n.replace("days","day"):n}\`.trim()}function iu(e,t,n){let o={\
};for(let r of e){let{name:i}=r,l=n(i).trim(),a="choices"in r?r.choices.find\
(([f])=>String(f)===l)?.[0]:Number(l)*Number(n(\`\${i}-unit\`)||1);if(l===""\
||a===void 0||a===t[i])continue;let u="range"in r?Ff(r,Number(a)):void 0;if(\
u!==void 0)return u;o[i]=typeof a=="number"?Math.round(a):a}return o}functio\
n Ff(e,t){let{title:n,range:o,units:r,hasNoLimit:i=!1}=e;if((r!==void 0||Num\
ber.isInteger(t))&&t>=o.minimum&&t<=o.maximum||t===0&&i)return;let a=\`from \
\${Pi(o.minimum,r)} to \${Pi(o.maximum,r)}\`;return\`\${n} must be \${i&&o.m\
inimum>0?"0, or ":""}\${a}.\`}var jf={error:"bad",warning:"warn",info:"plain\
"};function xr(e=!1){let t="cluster/explain";return re(t,async o=>o.json(t),\
{everyMs:1e4,isPaused:e}).value}function lu({codes:e}){let t=xr()?.findings?\
?[];return s(kr,{findings:t.filter(({code:n})=>e.includes(n))})}function kr(\
{findings:e}){return e.length===0?null:s(ue,{id:"findings",title:"Findings",\
children:s("ul",{class:"card-body",children:e.map(({code:t,severity:n,detail\
:o,action:r})=>s("li",{children:[s(De,{tone:jf[n],children:t})," ",R(o),s("s\
pan",{class:"sub",children:R(r)})]}))})})}function au(e){return e?.findings.\
filter(({code:t})=>/^(bucket|backup|local)-/.test(t))??[]}function uu(){let[\
e,t]=X(!1),n=xr(e),o=au(n),r=n!==void 0&&!n.bucket&&o.length===0;return ct((\
)=>t(r),[r]),s(kr,{findings:o})}function cu({of:e}){if(e?.bucket===void 0)re\
turn null;let{address:t,backupLagMs:n,pendingBytes:o,verifiedAt:r}=e.bucket,\
i=au(e).find(({severity:f})=>f!=="info"),l=e.findings.some(({code:f})=>f==="\
backup-behind"),a=n===0?"up to date":\`\${dt(n??0)} behind\`,u=i?s(De,{tone:\
i.severity==="error"?"bad":"warn",children:i.code}):e.source==="leader"&&s(D\
e,{tone:"good",children:"OK"});return s(ue,{id:"bucket",title:"Bucket",tools\
:u,children:s("div",{class:"card-body",children:s(Re,{as:"list",facts:[["Add\
ress",s("code",{children:R(t)})],["Backup",n===null?"the leader reports none\
":a,l&&"warn"],["Segments to upload",_e(o,Ge)],["Last found whole",r?new Dat\
e(r).toLocaleString():"not yet"]]})})})}function du(e,t){if(t.every(({localO\
ffset:a})=>a===void 0))return[];let{localMs:n=0,localBytes:o=0,localOffset:r\
}=e,i=Ge(oe(t,a=>a.localBytesUsed??a.bytes)),l=t.length===1?\`, from offset \
\${_e(r,S)}\`:"";return[["Local limit by age",n===0?"no limit":ln(n)],["Loca\
l limit by size",o===0?"no limit":Ge(o)],["On the disks",\`\${i} of \${Ge(oe\
(t,({bytes:a})=>a))}\${l}\`]]}var If="uplot",qf="u-hz",Hf="u-vt",zf="u-title\
",Wf="u-wrap",Gf="u-under",Bf="u-over",Qf="u-axis",io="u-off",Uf="u-select",\
Jf="u-cursor-x",Kf="u-cursor-y",Yf="u-cursor-pt",Zf="u-legend",Xf="u-live",e\
m="u-inline",tm="u-series",nm="u-marker",fu="u-label",om="u-value",Cr="width\
",Pr="height";var mu="bottom",Wo="left",Li="right",Qi="#000",pu=Qi+"0",Oi="m\
ousemove",gu="mousedown",Ni="mouseup",hu="mouseenter",yu="mouseleave",bu="db\
lclick",rm="resize",sm="scroll",_u="change",ys="dppxchange",Ui="--",Yo=typeo\
f window<"u",Ei=Yo?document:null,Bo=Yo?window:null,im=Yo?navigator:null,we,m\
s;function Fi(){let e=devicePixelRatio;we!=e&&(we=e,ms&&Ii(_u,ms,Fi),ms=matc\
hMedia(\`(min-resolution: \${we-.001}dppx) and (max-resolution: \${we+.001}d\
ppx)\`),lo(_u,ms,Fi),Bo.dispatchEvent(new CustomEvent(ys)))}function Et(e,t)\
{if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function ji(e,t){le\
t n=e.classList;n.contains(t)&&n.remove(t)}function $e(e,t,n){e.style[t]=n+"\
px"}function an(e,t,n,o){let r=Ei.createElement(e);return t!=null&&Et(r,t),n\
?.insertBefore(r,o),r}function Yt(e,t){return an("div",e,t)}var wu=new WeakM\
ap;function _n(e,t,n,o,r){let i="translate("+t+"px,"+n+"px)",l=wu.get(e);i!=\
l&&(e.style.transform=i,wu.set(e,i),t<0||n<0||t>o||n>r?Et(e,io):ji(e,io))}va\
r vu=new WeakMap;function xu(e,t,n){let o=t+n,r=vu.get(e);o!=r&&(vu.set(e,o)\
,e.style.background=t,e.style.borderColor=n)}var ku=new WeakMap;function Su(\
e,t,n,o){let r=t+""+n,i=ku.get(e);r!=i&&(ku.set(e,r),e.style.height=n+"px",e\
.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/\
2+"px":0)}var Ji={passive:!0},lm={...Ji,capture:!0};function lo(e,t,n,o){t.a\
ddEventListener(e,n,o?lm:Ji)}function Ii(e,t,n,o){t.removeEventListener(e,n,\
Ji)}Yo&&Fi();function un(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=o<=2147\
483647;for(;o-n>1;)r=i?n+o>>1:Ft((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]\
-e?n:o}function Zu(e){return(n,o,r)=>{let i=-1,l=-1;for(let a=o;a<=r;a++)if(\
e(n[a])){i=a;break}for(let a=r;a>=o;a--)if(e(n[a])){l=a;break}return[i,l]}}v\
ar Xu=e=>e!=null,ec=e=>e!=null&&e>0,ws=Zu(Xu),am=Zu(ec);function um(e,t,n,o=\
0,r=!1){let i=r?am:ws,l=r?ec:Xu;[t,n]=i(e,t,n);let a=e[t],u=e[t];if(t>-1)if(\
o==1)a=e[t],u=e[n];else if(o==-1)a=e[n],u=e[t];else for(let f=t;f<=n;f++){le\
t m=e[f];l(m)&&(m<a?a=m:m>u&&(u=m))}return[a??Pe,u??-Pe]}function vs(e,t,n,o\
){let r=Mu(e),i=Mu(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?Pn:t\
c,a=r==1?Ft:Zt,u=i==1?Zt:Ft,f=a(l(nt(e))),m=u(l(nt(t))),h=Qo(n,f),b=Qo(n,m);\
return n==10&&(f<0&&(h=Me(h,-f)),m<0&&(b=Me(b,-m))),o||n==2?(e=h*r,t=b*i):(e\
=sc(e,h),t=xs(t,b)),[e,t]}function Ki(e,t,n,o){let r=vs(e,t,n,o);return e==0\
&&(r[0]=0),t==0&&(r[1]=0),r}var Yi=.1,Cu={mode:3,pad:Yi},Tr={pad:0,soft:null\
,mode:0},cm={min:Tr,max:Tr};function bs(e,t,n,o){return ks(n)?Pu(e,t,n):(Tr.\
pad=n,Tr.soft=o?0:null,Tr.mode=o?3:0,Pu(e,t,cm))}function he(e,t){return e??\
t}function dm(e,t,n){for(t=he(t,0),n=he(n,e.length-1);t<=n;){if(e[t]!=null)r\
eturn!0;t++}return!1}function Pu(e,t,n){let o=n.min,r=n.max,i=he(o.pad,0),l=\
he(r.pad,0),a=he(o.hard,-Pe),u=he(r.hard,Pe),f=he(o.soft,Pe),m=he(r.soft,-Pe\
),h=he(o.mode,0),b=he(r.mode,0),y=t-e,v=Pn(y),P=St(nt(e),nt(t)),M=Pn(P),D=nt\
(M-v);(y<1e-24||D>10)&&(y=0,(e==0||t==0)&&(y=1e-24,h==2&&f!=Pe&&(i=0),b==2&&\
m!=-Pe&&(l=0)));let x=y||P||1e3,A=Pn(x),C=Qo(10,Ft(A)),U=x*(y==0?e==0?.1:1:i\
),j=Me(sc(e-U,C/10),24),ee=e>=f&&(h==1||h==3&&j<=f||h==2&&j>=f)?f:Pe,B=St(a,\
j<ee&&e>=ee?ee:cn(ee,j)),se=x*(y==0?t==0?.1:1:l),G=Me(xs(t+se,C/10),24),N=t<\
=m&&(b==1||b==3&&G>=m||b==2&&G<=m)?m:-Pe,Q=cn(u,G>N&&t<=N?N:St(N,G));return \
B==Q&&B==0&&(Q=100),[B,Q]}var fm=new Intl.NumberFormat(Yo?im.language:"en-US\
"),Zi=e=>fm.format(e),jt=Math,hs=jt.PI,nt=jt.abs,Ft=jt.floor,tt=jt.round,Zt=\
jt.ceil,cn=jt.min,St=jt.max,Qo=jt.pow,Mu=jt.sign,Pn=jt.log10,tc=jt.log2,mm=(\
e,t=1)=>jt.sinh(e)*t,Di=(e,t=1)=>jt.asinh(e/t),Pe=1/0;function Tu(e){return(\
Pn((e^e>>31)-(e>>31))|0)+1}function qi(e,t,n){return cn(St(e,t),n)}function \
nc(e){return typeof e=="function"}function de(e){return nc(e)?e:()=>e}var pm\
=()=>{},oc=e=>e,rc=(e,t)=>t,gm=e=>null,Ru=e=>!0,Lu=(e,t)=>e==t,hm=/\\.\\d*?(\
?=9{6,}|0{6,})/gm,ao=e=>{if(lc(e)||jn.has(e))return e;let t=\`\${e}\`,n=t.ma\
tch(hm);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[\
r,i]=t.split("e");return+\`\${ao(r)}e\${i}\`}return Me(e,o)};function ro(e,t\
){return ao(Me(ao(e/t))*t)}function xs(e,t){return ao(Zt(ao(e/t))*t)}functio\
n sc(e,t){return ao(Ft(ao(e/t))*t)}function Me(e,t=0){if(lc(e))return e;let \
n=10**t,o=e*n*(1+Number.EPSILON);return tt(o)/n}var jn=new Map;function ic(e\
){return((""+e).split(".")[1]||"").length}function Lr(e,t,n,o){let r=[],i=o.\
map(ic);for(let l=t;l<n;l++){let a=nt(l),u=Me(Qo(e,l),a);for(let f=0;f<o.len\
gth;f++){let m=e==10?+\`\${o[f]}e\${l}\`:o[f]*u,h=(l>=0?0:a)+(l>=i[f]?0:i[f]\
),b=e==10?m:Me(m,h);r.push(b),jn.set(b,h)}}return r}var Rr={},Xi=[],Uo=[null\
,null],Fn=Array.isArray,lc=Number.isInteger,ym=e=>e===void 0;function Ou(e){\
return typeof e=="string"}function ks(e){let t=!1;if(e!=null){let n=e.constr\
uctor;t=n==null||n==Object}return t}function bm(e){return e!=null&&typeof e=\
="object"}var _m=Object.getPrototypeOf(Uint8Array),ac="__proto__";function J\
o(e,t=ks){let n;if(Fn(e)){let o=e.find(r=>r!=null);if(Fn(o)||t(o)){n=Array(e\
.length);for(let r=0;r<e.length;r++)n[r]=Jo(e[r],t)}else n=e.slice()}else if\
(e instanceof _m)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ac&&(n[o]=\
Jo(e[o],t))}else n=e;return n}function Qe(e){let t=arguments;for(let n=1;n<t\
.length;n++){let o=t[n];for(let r in o)r!=ac&&(ks(e[r])?Qe(e[r],Jo(o[r])):e[\
r]=Jo(o[r]))}return e}var wm=0,vm=1,xm=2;function km(e,t,n){for(let o=0,r,i=\
-1;o<t.length;o++){let l=t[o];if(l>i){for(r=l-1;r>=0&&e[r]==null;)e[r--]=nul\
l;for(r=l+1;r<n&&e[r]==null;)e[i=r++]=null}}}function Sm(e,t){if(Mm(e)){let \
l=e[0].slice();for(let a=1;a<e.length;a++)l.push(...e[a].slice(1));return Tm\
(l[0])||(l=Pm(l)),l}let n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],\
f=u.length;for(let m=0;m<f;m++)n.add(u[m])}let o=[Array.from(n).sort((l,a)=>\
l-a)],r=o[0].length,i=new Map;for(let l=0;l<r;l++)i.set(o[0][l],l);for(let l\
=0;l<e.length;l++){let a=e[l],u=a[0];for(let f=1;f<a.length;f++){let m=a[f],\
h=Array(r).fill(void 0),b=t?t[l][f]:vm,y=[];for(let v=0;v<m.length;v++){let \
P=m[v],M=i.get(u[v]);P===null?b!=wm&&(h[M]=P,b==xm&&y.push(M)):h[M]=P}km(h,y\
,r),o.push(h)}}return o}var Cm=typeof queueMicrotask>"u"?e=>Promise.resolve(\
).then(e):queueMicrotask;function Pm(e){let t=e[0],n=t.length,o=Array(n);for\
(let i=0;i<o.length;i++)o[i]=i;o.sort((i,l)=>t[i]-t[l]);let r=[];for(let i=0\
;i<e.length;i++){let l=e[i],a=Array(n);for(let u=0;u<n;u++)a[u]=l[o[u]];r.pu\
sh(a)}return r}function Mm(e){let t=e[0][0],n=t.length;for(let o=1;o<e.lengt\
h;o++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)if\
(r[i]!=t[i])return!1}}return!0}function Tm(e,t=100){let n=e.length;if(n<=1)r\
eturn!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;\
if(r<=o)return!0;let i=St(1,Ft((r-o+1)/t));for(let l=e[o],a=o+i;a<=r;a+=i){l\
et u=e[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var uc=["January","Febr\
uary","March","April","May","June","July","August","September","October","No\
vember","December"],cc=["Sunday","Monday","Tuesday","Wednesday","Thursday","\
Friday","Saturday"];function dc(e){return e.slice(0,3)}var Rm=cc.map(dc),Lm=\
uc.map(dc),Om={MMMM:uc,MMM:Lm,WWWW:cc,WWW:Rm};function Sr(e){return(e<10?"0"\
:"")+e}function Nm(e){return(e<10?"00":e<100?"0":"")+e}var Dm={YYYY:e=>e.get\
FullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth\
()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Sr(e.getMonth()+1),M:e=>e.getMonth(\
)+1,DD:e=>Sr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WW\
W:(e,t)=>t.WWW[e.getDay()],HH:e=>Sr(e.getHours()),H:e=>e.getHours(),h:e=>{le\
t t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM\
",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Sr(e.\
getMinutes()),m:e=>e.getMinutes(),ss:e=>Sr(e.getSeconds()),s:e=>e.getSeconds\
(),fff:e=>Nm(e.getMilliseconds())};function el(e,t){t=t||Om;let n=[],o=/\\{(\
[a-z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?Dm[r[1]]:r[0]);r\
eturn i=>{let l="";for(let a=0;a<n.length;a++)l+=typeof n[a]=="string"?n[a]:\
n[a](i,t);return l}}var Am=new Intl.DateTimeFormat().resolvedOptions().timeZ\
one;function $m(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.get\
TimezoneOffset()*6e4):t==Am?n=e:(n=new Date(e.toLocaleString("en-US",{timeZo\
ne:t})),n.setMilliseconds(e.getMilliseconds())),n}var fc=e=>e%1==0,_s=[1,2,2\
.5,5],Vm=Lr(10,-32,0,_s),mc=Lr(10,0,32,_s),Em=mc.filter(fc),so=Vm.concat(mc)\
,tl=\`
\`,pc="{YYYY}",Nu=tl+pc,gc="{M}/{D}",Mr=tl+gc,ps=Mr+"/{YY}",hc="{aa}",Fm="{h\
}:{mm}",Go=Fm+hc,Du=tl+Go,Au=":{ss}",ke=null;function yc(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,l=r*365,u=(e==1?Lr(10,0,3,_s).filter(fc):Lr(10,-3,0,\
_s)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,l,l*2,l*\
5,l*10,l*25,l*50,l*100]),f=[[l,pc,ke,ke,ke,ke,ke,ke,1],[r*28,"{MMM}",Nu,ke,k\
e,ke,ke,ke,1],[r,gc,Nu,ke,ke,ke,ke,ke,1],[o,"{h}"+hc,ps,ke,Mr,ke,ke,ke,1],[n\
,Go,ps,ke,Mr,ke,ke,ke,1],[t,Au,ps+" "+Go,ke,Mr+" "+Go,ke,Du,ke,1],[e,Au+".{f\
ff}",ps+" "+Go,ke,Mr+" "+Go,ke,Du,ke,1]];function m(h){return(b,y,v,P,M,D)=>\
{let x=[],A=M>=l,C=M>=i&&M<l,U=h(v),j=Me(U*e,3),ee=Ai(U.getFullYear(),A?0:U.\
getMonth(),C||A?1:U.getDate()),B=Me(ee*e,3);if(C||A){let se=C?M/i:0,G=A?M/l:\
0,N=j==B?j:Me(Ai(ee.getFullYear()+G,ee.getMonth()+se,1)*e,3),Q=new Date(tt(N\
/e)),V=Q.getFullYear(),K=Q.getMonth();for(let W=0;N<=P;W++){let fe=Ai(V+G*W,\
K+se*W,1),z=fe-h(Me(fe*e,3));N=Me((+fe+z)*e,3),N<=P&&x.push(N)}}else{let se=\
M>=r?r:M,G=Ft(v)-Ft(j),N=B+G+xs(j-B,se);x.push(N);let Q=h(N),V=Q.getHours()+\
Q.getMinutes()/n+Q.getSeconds()/o,K=M/o,W=b.axes[y]._space,fe=D/W;for(;N=Me(\
N+M,e==1?0:3),!(N>P);)if(K>1){let z=Ft(Me(V+K,6))%24,pe=h(N).getHours()-z;pe\
>1&&(pe=-1),N-=pe*o,V=(V+K)%24;let Se=x[x.length-1];Me((N-Se)/M,3)*fe>=.7&&x\
.push(N)}else x.push(N)}return x}}return[u,f,m]}var[jm,Im,qm]=yc(1),[Hm,zm,W\
m]=yc(.001);Lr(2,-53,53,[1]);function $u(e,t){return e.map(n=>n.map((o,r)=>r\
==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function Vu(e,t){return(n,o\
,r,i,l)=>{let a=t.find(v=>l>=v[0])||t[t.length-1],u,f,m,h,b,y;return o.map(v\
=>{let P=e(v),M=P.getFullYear(),D=P.getMonth(),x=P.getDate(),A=P.getHours(),\
C=P.getMinutes(),U=P.getSeconds(),j=M!=u&&a[2]||D!=f&&a[3]||x!=m&&a[4]||A!=h\
&&a[5]||C!=b&&a[6]||U!=y&&a[7]||a[1];return u=M,f=D,m=x,h=A,b=C,y=U,j(P)})}}\
function Gm(e,t){let n=el(t);return(o,r,i,l,a)=>r.map(u=>n(e(u)))}function A\
i(e,t,n){return new Date(e,t,n)}function Eu(e,t){return t(e)}var Bm="{YYYY}-\
{MM}-{DD} {h}:{mm}{aa}";function Fu(e,t){return(n,o,r,i)=>i==null?Ui:t(e(o))\
}function Qm(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.wi\
dth?n.points.stroke(e,t):null}function Um(e,t){return e.series[t].fill(e,t)}\
var Jm={show:!0,live:!0,isolate:!1,mount:pm,markers:{show:!0,width:2,stroke:\
Qm,fill:Um,dash:"solid"},idx:null,idxs:null,values:[]};function Km(e,t){let \
n=e.cursor.points,o=Yt(),r=n.size(e,t);$e(o,Cr,r),$e(o,Pr,r);let i=r/-2;$e(o\
,"marginLeft",i),$e(o,"marginTop",i);let l=n.width(e,t,r);return l&&$e(o,"bo\
rderWidth",l),o}function Ym(e,t){let n=e.series[t].points;return n._fill||n.\
_stroke}function Zm(e,t){let n=e.series[t].points;return n._stroke||n._fill}\
function Xm(e,t){return e.series[t].points.size}var $i=[0,0];function ep(e,t\
,n){return $i[0]=t,$i[1]=n,$i}function gs(e,t,n,o=!0){return r=>{r.button==0\
&&(!o||r.target==t)&&n(r)}}function Vi(e,t,n,o=!0){return r=>{(!o||r.target=\
=t)&&n(r)}}var tp={show:!0,x:!0,y:!0,lock:!1,move:ep,points:{one:!1,show:Km,\
size:Xm,width:0,stroke:Zm,fill:Ym},bind:{mousedown:gs,mouseup:gs,click:gs,db\
lclick:gs,mousemove:Vi,mouseleave:Vi,mouseenter:Vi},drag:{setScale:!0,x:!0,y\
:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropaga\
tion()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{ski\
p:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:nul\
l,event:null},bc={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},nl=Qe({},bc,{fi\
lter:rc}),_c=Qe({},nl,{size:10}),wc=Qe({},bc,{show:!1}),ol='12px system-ui, \
-apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", san\
s-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Col\
or Emoji"',vc="bold "+ol,xc=1.5,ju={show:!0,scale:"x",stroke:Qi,space:50,gap\
:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:vc,side:2,grid:nl,tic\
ks:_c,border:wc,font:ol,lineGap:xc,rotate:0},np="Value",op="Time",Iu={show:!\
0,scale:"x",auto:!1,sorted:1,min:Pe,max:-Pe,idxs:[]};function rp(e,t,n,o,r){\
return t.map(i=>i==null?"":Zi(i))}function sp(e,t,n,o,r,i,l){let a=[],u=jn.g\
et(r)||0;n=l?n:Me(xs(n,r),u);for(let f=n;f<=o;f=Me(f+r,u))a.push(Object.is(f\
,-0)?0:f);return a}function Hi(e,t,n,o,r,i,l){let a=[],u=e.scales[e.axes[t].\
scale].log,f=u==10?Pn:tc,m=Ft(f(n));r=Qo(u,m),u==10&&(r=so[un(r,so)]);let h=\
n,b=r*u;u==10&&(b=so[un(b,so)]);do a.push(h),h=h+r,u==10&&!jn.has(h)&&(h=Me(\
h,jn.get(r))),h>=b&&(r=h,b=r*u,u==10&&(b=so[un(b,so)]));while(h<=o);return a\
}function ip(e,t,n,o,r,i,l){let u=e.scales[e.axes[t].scale].asinh,f=o>u?Hi(e\
,t,St(u,n),o,r):[u],m=o>=0&&n<=0?[0]:[];return(n<-u?Hi(e,t,St(u,-o),-n,r):[u\
]).reverse().map(b=>-b).concat(m,f)}var kc=/./,lp=/[12357]/,ap=/[125]/,qu=/1\
/,zi=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponential()[r<\
0?1:0])?r:null);function up(e,t,n,o,r){let i=e.axes[n],l=i.scale,a=e.scales[\
l],u=e.valToPos,f=i._space,m=u(10,l),h=u(9,l)-m>=f?kc:u(7,l)-m>=f?lp:u(5,l)-\
m>=f?ap:qu;if(h==qu){let b=nt(u(1,l)-m);if(b<f)return zi(t.slice().reverse()\
,a.distr,h,Zt(f/b)).reverse()}return zi(t,a.distr,h,1)}function cp(e,t,n,o,r\
){let i=e.axes[n],l=i.scale,a=i._space,u=e.valToPos,f=nt(u(1,l)-u(2,l));retu\
rn f<a?zi(t.slice().reverse(),3,kc,Zt(a/f)).reverse():t}function dp(e,t,n,o)\
{return o==null?Ui:t==null?"":Zi(t)}var Hu={show:!0,scale:"y",stroke:Qi,spac\
e:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:vc,side:3,gri\
d:nl,ticks:_c,border:wc,font:ol,lineGap:xc,rotate:0};function fp(e,t){let n=\
3+(e||1)*2;return Me(n*t,3)}function mp(e,t){let{scale:n,idxs:o}=e.series[0]\
,r=e._data[0],i=e.valToPos(r[o[0]],n,!0),l=e.valToPos(r[o[1]],n,!0),a=nt(l-i\
),u=e.series[t],f=a/(u.points.space*we);return o[1]-o[0]<=f}var zu={scale:nu\
ll,auto:!0,sorted:0,min:Pe,max:-Pe},Sc=(e,t,n,o,r)=>r,Wu={show:!0,auto:!0,so\
rted:0,gaps:Sc,alpha:1,facets:[Qe({},zu,{scale:"x"}),Qe({},zu,{scale:"y"})]}\
,Gu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Sc,alpha:1,points:{\
show:mp,filter:null},values:null,min:Pe,max:-Pe,idxs:[],path:null,clip:null}\
;function pp(e,t,n,o,r){return n/10}var Cc={time:!0,auto:!0,distr:1,log:10,a\
sinh:1,min:null,max:null,dir:1,ori:0},gp=Qe({},Cc,{time:!1,ori:1}),Bu={};fun\
ction Pc(e,t){let n=Bu[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o\
)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,l,a,u,f){for(let m=0;\
m<n.plots.length;m++)n.plots[m]!=r&&n.plots[m].pub(o,r,i,l,a,u,f)}},e!=null&\
&(Bu[e]=n)),n}var Ko=1,Wi=2;function uo(e,t,n){let o=e.mode,r=e.series[t],i=\
o==2?e._data[t]:e._data,l=e.scales,a=e.bbox,u=i[0],f=o==2?i[1]:i[t],m=o==2?l\
[r.facets[0].scale]:l[e.series[0].scale],h=o==2?l[r.facets[1].scale]:l[r.sca\
le],b=a.left,y=a.top,v=a.width,P=a.height,M=e.valToPosH,D=e.valToPosV;return\
 m.ori==0?n(r,u,f,m,h,M,D,b,y,v,P,Cs,Zo,Ms,Tc,Lc):n(r,u,f,m,h,D,M,y,b,P,v,Ps\
,Xo,il,Rc,Oc)}function rl(e,t){let n=0,o=0,r=he(e.bands,Xi);for(let i=0;i<r.\
length;i++){let l=r[i];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?o|=1\
:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function hp(e,t,n,o,r){let i=e.mode\
,l=e.series[t],a=i==2?l.facets[1].scale:l.scale,u=e.scales[a];return r==-1?u\
.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Mn(e,t,n,o,r,i){r\
eturn uo(e,t,(l,a,u,f,m,h,b,y,v,P,M)=>{let D=l.pxRound,x=f.dir*(f.ori==0?1:-\
1),A=f.ori==0?Zo:Xo,C,U;x==1?(C=n,U=o):(C=o,U=n);let j=D(h(a[C],f,P,y)),ee=D\
(b(u[C],m,M,v)),B=D(h(a[U],f,P,y)),se=D(b(i==1?m.max:m.min,m,M,v)),G=new Pat\
h2D(r);return A(G,B,se),A(G,j,se),A(G,j,ee),G})}function Ss(e,t,n,o,r,i){let\
 l=null;if(e.length>0){l=new Path2D;let a=t==0?Ms:il,u=n;for(let h=0;h<e.len\
gth;h++){let b=e[h];if(b[1]>b[0]){let y=b[0]-u;y>0&&a(l,u,o,y,o+i),u=b[1]}}l\
et f=n+r-u,m=10;f>0&&a(l,u,o-m/2,f,o+i+m)}return l}function yp(e,t,n){let o=\
e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function sl(e,t,n,o,r,i,l){let\
 a=[],u=e.length;for(let f=r==1?n:o;f>=n&&f<=o;f+=r)if(t[f]===null){let h=f,\
b=f;if(r==1)for(;++f<=o&&t[f]===null;)b=f;else for(;--f>=n&&t[f]===null;)b=f\
;let y=i(e[h]),v=b==h?y:i(e[b]),P=h-r;y=l<=0&&P>=0&&P<u?i(e[P]):y;let D=b+r;\
v=l>=0&&D>=0&&D<u?i(e[D]):v,v>=y&&a.push([y,v])}return a}function Qu(e){retu\
rn e==0?oc:e==1?tt:t=>ro(t,e)}function Mc(e){let t=e==0?Cs:Ps,n=e==0?(r,i,l,\
a,u,f)=>{r.arcTo(i,l,a,u,f)}:(r,i,l,a,u,f)=>{r.arcTo(l,i,u,a,f)},o=e==0?(r,i\
,l,a,u)=>{r.rect(i,l,a,u)}:(r,i,l,a,u)=>{r.rect(l,i,u,a)};return(r,i,l,a,u,f\
=0,m=0)=>{f==0&&m==0?o(r,i,l,a,u):(f=cn(f,a/2,u/2),m=cn(m,a/2,u/2),t(r,i+f,l\
),n(r,i+a,l,i+a,l+u,f),n(r,i+a,l+u,i,l+u,m),n(r,i,l+u,i,l,m),n(r,i,l,i+a,l,f\
),r.closePath())}}var Cs=(e,t,n)=>{e.moveTo(t,n)},Ps=(e,t,n)=>{e.moveTo(n,t)\
},Zo=(e,t,n)=>{e.lineTo(t,n)},Xo=(e,t,n)=>{e.lineTo(n,t)},Ms=Mc(0),il=Mc(1),\
Tc=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},Rc=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,i)},Lc\
=(e,t,n,o,r,i,l)=>{e.bezierCurveTo(t,n,o,r,i,l)},Oc=(e,t,n,o,r,i,l)=>{e.bezi\
erCurveTo(n,t,r,o,l,i)};function Nc(e){return(t,n,o,r,i)=>uo(t,n,(l,a,u,f,m,\
h,b,y,v,P,M)=>{let{pxRound:D,points:x}=l,A,C;f.ori==0?(A=Cs,C=Tc):(A=Ps,C=Rc\
);let U=Me(x.width*we,3),j=(x.size-x.width)/2*we,ee=Me(j*2,3),B=new Path2D,s\
e=new Path2D,{left:G,top:N,width:Q,height:V}=t.bbox;Ms(se,G-ee,N-ee,Q+ee*2,V\
+ee*2);let K=W=>{if(u[W]!=null){let fe=D(h(a[W],f,P,y)),z=D(b(u[W],m,M,v));A\
(B,fe+j,z),C(B,fe,z,j,0,hs*2)}};if(i)i.forEach(K);else for(let W=o;W<=r;W++)\
K(W);return{stroke:U>0?B:null,fill:B,clip:se,flags:Ko|Wi}})}function Dc(e){r\
eturn(t,n,o,r,i,l)=>{o!=r&&(i!=o&&l!=o&&e(t,n,o),i!=r&&l!=r&&e(t,n,r),e(t,n,\
l))}}var bp=Dc(Zo),_p=Dc(Xo);function Ac(e){let t=he(e?.alignGaps,0);return(\
n,o,r,i)=>uo(n,o,(l,a,u,f,m,h,b,y,v,P,M)=>{[r,i]=ws(u,r,i);let D=l.pxRound,x\
=V=>D(h(V,f,P,y)),A=V=>D(b(V,m,M,v)),C,U;f.ori==0?(C=Zo,U=bp):(C=Xo,U=_p);le\
t j=f.dir*(f.ori==0?1:-1),ee={stroke:new Path2D,fill:null,clip:null,band:nul\
l,gaps:null,flags:Ko},B=ee.stroke,se=!1;if(i-r>=P*4){let V=q=>n.posToVal(q,f\
.key,!0),K=null,W=null,fe,z,Pt,Ve=x(a[j==1?r:i]),pe=x(a[r]),Se=x(a[i]),ie=V(\
j==1?pe+1:Se-1);for(let q=j==1?r:i;q>=r&&q<=i;q+=j){let Ue=a[q],Ee=(j==1?Ue<\
ie:Ue>ie)?Ve:x(Ue),ve=u[q];Ee==Ve?ve!=null?(z=ve,K==null?(C(B,Ee,A(z)),fe=K=\
W=z):z<K?K=z:z>W&&(W=z)):ve===null&&(se=!0):(K!=null&&U(B,Ve,A(K),A(W),A(fe)\
,A(z)),ve!=null?(z=ve,C(B,Ee,A(z)),K=W=fe=z):(K=W=null,ve===null&&(se=!0)),V\
e=Ee,ie=V(Ve+j))}K!=null&&K!=W&&Pt!=Ve&&U(B,Ve,A(K),A(W),A(fe),A(z))}else fo\
r(let V=j==1?r:i;V>=r&&V<=i;V+=j){let K=u[V];K===null?se=!0:K!=null&&C(B,x(a\
[V]),A(K))}let[N,Q]=rl(n,o);if(l.fill!=null||N!=0){let V=ee.fill=new Path2D(\
B),K=l.fillTo(n,o,l.min,l.max,N),W=A(K),fe=x(a[r]),z=x(a[i]);j==-1&&([z,fe]=\
[fe,z]),C(V,z,W),C(V,fe,W)}if(!l.spanGaps){let V=[];se&&V.push(...sl(a,u,r,i\
,j,x,t)),ee.gaps=V=l.gaps(n,o,r,i,V),ee.clip=Ss(V,f.ori,y,v,P,M)}return Q!=0\
&&(ee.band=Q==2?[Mn(n,o,r,i,B,-1),Mn(n,o,r,i,B,1)]:Mn(n,o,r,i,B,Q)),ee})}fun\
ction wp(e){let t=he(e.align,1),n=he(e.ascDesc,!1),o=he(e.alignGaps,0),r=he(\
e.extend,!1);return(i,l,a,u)=>uo(i,l,(f,m,h,b,y,v,P,M,D,x,A)=>{[a,u]=ws(h,a,\
u);let C=f.pxRound,{left:U,width:j}=i.bbox,ee=pe=>C(v(pe,b,x,M)),B=pe=>C(P(p\
e,y,A,D)),se=b.ori==0?Zo:Xo,G={stroke:new Path2D,fill:null,clip:null,band:nu\
ll,gaps:null,flags:Ko},N=G.stroke,Q=b.dir*(b.ori==0?1:-1),V=B(h[Q==1?a:u]),K\
=ee(m[Q==1?a:u]),W=K,fe=K;r&&t==-1&&(fe=U,se(N,fe,V)),se(N,K,V);for(let pe=Q\
==1?a:u;pe>=a&&pe<=u;pe+=Q){let Se=h[pe];if(Se==null)continue;let ie=ee(m[pe\
]),q=B(Se);t==1?se(N,ie,V):se(N,W,q),se(N,ie,q),V=q,W=ie}let z=W;r&&t==1&&(z\
=U+j,se(N,z,V));let[Pt,Ve]=rl(i,l);if(f.fill!=null||Pt!=0){let pe=G.fill=new\
 Path2D(N),Se=f.fillTo(i,l,f.min,f.max,Pt),ie=B(Se);se(pe,z,ie),se(pe,fe,ie)\
}if(!f.spanGaps){let pe=[];pe.push(...sl(m,h,a,u,Q,ee,o));let Se=f.width*we/\
2,ie=n||t==1?Se:-Se,q=n||t==-1?-Se:Se;pe.forEach(Ue=>{Ue[0]+=ie,Ue[1]+=q}),G\
.gaps=pe=f.gaps(i,l,a,u,pe),G.clip=Ss(pe,b.ori,M,D,x,A)}return Ve!=0&&(G.ban\
d=Ve==2?[Mn(i,l,a,u,N,-1),Mn(i,l,a,u,N,1)]:Mn(i,l,a,u,N,Ve)),G})}function Uu\
(e,t,n,o,r,i,l=Pe){if(e.length>1){let a=null;for(let u=0,f=1/0;u<e.length;u+\
+)if(t[u]!==void 0){if(a!=null){let m=nt(e[u]-e[a]);m<f&&(f=m,l=nt(n(e[u],o,\
r,i)-n(e[a],o,r,i)))}a=u}}return l}function vp(e){e=e||Rr;let t=he(e.size,[.\
6,Pe,1]),n=e.align||0,o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="numbe\
r"?[r,0]:r;let i=de(r),l=1-t[0],a=he(t[1],Pe),u=he(t[2],1),f=he(e.disp,Rr),m\
=he(e.each,y=>{}),{fill:h,stroke:b}=f;return(y,v,P,M)=>uo(y,v,(D,x,A,C,U,j,e\
e,B,se,G,N)=>{let Q=D.pxRound,V=n,K=o*we,W=a*we,fe=u*we,z,Pt;C.ori==0?[z,Pt]\
=i(y,v):[Pt,z]=i(y,v);let Ve=C.dir*(C.ori==0?1:-1),pe=C.ori==0?Ms:il,Se=C.or\
i==0?m:(F,Te,Je,bo,zn,fn,Wn)=>{m(F,Te,Je,zn,bo,Wn,fn)},ie=he(y.bands,Xi).fin\
d(F=>F.series[0]==v),q=ie!=null?ie.dir:0,Ue=D.fillTo(y,v,D.min,D.max,q),_t=Q\
(ee(Ue,U,N,se)),Ee,ve,Xt,Ot=G,je=Q(D.width*we),dn=!1,wn=null,qt=null,Tn=null\
,go=null;h!=null&&(je==0||b!=null)&&(dn=!0,wn=h.values(y,v,P,M),qt=new Map,n\
ew Set(wn).forEach(F=>{F!=null&&qt.set(F,new Path2D)}),je>0&&(Tn=b.values(y,\
v,P,M),go=new Map,new Set(Tn).forEach(F=>{F!=null&&go.set(F,new Path2D)})));\
let{x0:ho,size:ir}=f;if(ho!=null&&ir!=null){V=1,x=ho.values(y,v,P,M),ho.unit\
==2&&(x=x.map(Je=>y.posToVal(B+Je*G,C.key,!0)));let F=ir.values(y,v,P,M);ir.\
unit==2?ve=F[0]*G:ve=j(F[0],C,G,B)-j(0,C,G,B),Ot=Uu(x,A,j,C,G,B,Ot),Xt=Ot-ve\
+K}else Ot=Uu(x,A,j,C,G,B,Ot),Xt=Ot*l+K,ve=Ot-Xt;Xt<1&&(Xt=0),je>=ve/2&&(je=\
0),Xt<5&&(Q=oc);let Er=Xt>0,qn=Ot-Xt-(Er?je:0);ve=Q(qi(qn,fe,W)),Ee=(V==0?ve\
/2:V==Ve?0:ve)-V*Ve*((V==0?K/2:0)+(Er?je/2:0));let wt={stroke:null,fill:null\
,clip:null,band:null,gaps:null,flags:0},yo=dn?null:new Path2D,vn=null;if(ie!\
=null)vn=y.data[ie.series[1]];else{let{y0:F,y1:Te}=f;F!=null&&Te!=null&&(A=T\
e.values(y,v,P,M),vn=F.values(y,v,P,M))}let Hn=z*ve,te=Pt*ve;for(let F=Ve==1\
?P:M;F>=P&&F<=M;F+=Ve){let Te=A[F];if(Te==null)continue;if(vn!=null){let Mt=\
vn[F]??0;if(Te-Mt==0)continue;_t=ee(Mt,U,N,se)}let Je=C.distr!=2||f!=null?x[\
F]:F,bo=j(Je,C,G,B),zn=ee(he(Te,Ue),U,N,se),fn=Q(bo-Ee),Wn=Q(St(zn,_t)),Nt=Q\
(cn(zn,_t)),Ht=Wn-Nt;if(Te!=null){let Mt=Te<0?te:Hn,en=Te<0?Hn:te;dn?(je>0&&\
Tn[F]!=null&&pe(go.get(Tn[F]),fn,Nt+Ft(je/2),ve,St(0,Ht-je),Mt,en),wn[F]!=nu\
ll&&pe(qt.get(wn[F]),fn,Nt+Ft(je/2),ve,St(0,Ht-je),Mt,en)):pe(yo,fn,Nt+Ft(je\
/2),ve,St(0,Ht-je),Mt,en),Se(y,v,F,fn-je/2,Nt,ve+je,Ht)}}return je>0?wt.stro\
ke=dn?go:yo:dn||(wt._fill=D.width==0?D._fill:D._stroke??D._fill,wt.width=0),\
wt.fill=dn?qt:yo,wt})}function xp(e,t){let n=he(t?.alignGaps,0);return(o,r,i\
,l)=>uo(o,r,(a,u,f,m,h,b,y,v,P,M,D)=>{[i,l]=ws(f,i,l);let x=a.pxRound,A=z=>x\
(b(z,m,M,v)),C=z=>x(y(z,h,D,P)),U,j,ee;m.ori==0?(U=Cs,ee=Zo,j=Lc):(U=Ps,ee=X\
o,j=Oc);let B=m.dir*(m.ori==0?1:-1),se=A(u[B==1?i:l]),G=se,N=[],Q=[];for(let\
 z=B==1?i:l;z>=i&&z<=l;z+=B)if(f[z]!=null){let Ve=u[z],pe=A(Ve);N.push(G=pe)\
,Q.push(C(f[z]))}let V={stroke:e(N,Q,U,ee,j,x),fill:null,clip:null,band:null\
,gaps:null,flags:Ko},K=V.stroke,[W,fe]=rl(o,r);if(a.fill!=null||W!=0){let z=\
V.fill=new Path2D(K),Pt=a.fillTo(o,r,a.min,a.max,W),Ve=C(Pt);ee(z,G,Ve),ee(z\
,se,Ve)}if(!a.spanGaps){let z=[];z.push(...sl(u,f,i,l,B,A,n)),V.gaps=z=a.gap\
s(o,r,i,l,z),V.clip=Ss(z,m.ori,v,P,M,D)}return fe!=0&&(V.band=fe==2?[Mn(o,r,\
i,l,K,-1),Mn(o,r,i,l,K,1)]:Mn(o,r,i,l,K,fe)),V})}function kp(e){return xp(Sp\
,e)}function Sp(e,t,n,o,r,i){let l=e.length;if(l<2)return null;let a=new Pat\
h2D;if(n(a,e[0],t[0]),l==2)o(a,e[1],t[1]);else{let u=Array(l),f=Array(l-1),m\
=Array(l-1),h=Array(l-1);for(let b=0;b<l-1;b++)m[b]=t[b+1]-t[b],h[b]=e[b+1]-\
e[b],f[b]=m[b]/h[b];u[0]=f[0];for(let b=1;b<l-1;b++)f[b]===0||f[b-1]===0||f[\
b-1]>0!=f[b]>0?u[b]=0:(u[b]=3*(h[b-1]+h[b])/((2*h[b]+h[b-1])/f[b-1]+(h[b]+2*\
h[b-1])/f[b]),isFinite(u[b])||(u[b]=0));u[l-1]=f[l-2];for(let b=0;b<l-1;b++)\
r(a,e[b]+h[b]/3,t[b]+u[b]*h[b]/3,e[b+1]-h[b]/3,t[b+1]-u[b+1]*h[b]/3,e[b+1],t\
[b+1])}return a}var Gi=new Set;function Ju(){for(let e of Gi)e.syncRect(!0)}\
Yo&&(lo(rm,Bo,Ju),lo(sm,Bo,Ju,!0),lo(ys,Bo,()=>{gt.pxRatio=we}));var Cp=Ac()\
,Pp=Nc();function Ku(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]]\
.concat(e.slice(1))).map((i,l)=>Bi(i,l,t,n))}function Mp(e,t){return e.map((\
n,o)=>o==0?{}:Qe({},t,n))}function Bi(e,t,n,o){return Qe({},t==0?n:o,e)}func\
tion $c(e,t,n){return t==null?Uo:[t,n]}var Tp=$c;function Rp(e,t,n){return t\
==null?Uo:bs(t,n,Yi,!0)}function Vc(e,t,n,o){return t==null?Uo:vs(t,n,e.scal\
es[o].log,!1)}var Lp=Vc;function Ec(e,t,n,o){return t==null?Uo:Ki(t,n,e.scal\
es[o].log,!1)}var Op=Ec;function Np(e,t,n,o,r){let i=St(Tu(e),Tu(t)),l=t-e,a\
=un(r/o*l,n);do{let u=n[a],f=o*u/l;if(f>=r&&i+(u<5?jn.get(u):0)<=17)return[u\
,f]}while(++a<n.length);return[0,0]}function Yu(e){let t,n;return e=e.replac\
e(/(\\d+)px/,(o,r)=>(t=tt((n=+r)*we))+"px"),[e,t,n]}function Dp(e){e.show&&[\
e.font,e.labelFont].forEach(t=>{let n=Me(t[2]*we,1);t[0]=t[0].replace(/[0-9.\
]+px/,n+"px"),t[1]=n})}function gt(e,t,n){let o={mode:he(e.mode,1)},r=o.mode\
;function i(c,d,p,g){let _=d.valToPct(c);return g+p*(d.dir==-1?1-_:_)}functi\
on l(c,d,p,g){let _=d.valToPct(c);return g+p*(d.dir==-1?_:1-_)}function a(c,\
d,p,g){return d.ori==0?i(c,d,p,g):l(c,d,p,g)}o.valToPosH=i,o.valToPosV=l;let\
 u=!1;o.status=0;let f=o.root=Yt(If);if(e.id!=null&&(f.id=e.id),Et(f,e.class\
),e.title){let c=Yt(zf,f);c.textContent=e.title}let m=an("canvas"),h=o.ctx=m\
.getContext("2d"),b=Yt(Wf,f);lo("click",b,c=>{c.target===v&&(Le!=Ro||Fe!=Lo)\
&&pt.click(o,c)},!0);let y=o.under=Yt(Gf,b);b.appendChild(m);let v=o.over=Yt\
(Bf,b);e=Jo(e);let P=+he(e.pxAlign,1),M=Qu(P);(e.plugins||[]).forEach(c=>{c.\
opts&&(e=c.opts(o,e)||e)});let D=e.ms||.001,x=o.series=r==1?Ku(e.series||[],\
Iu,Gu,!1):Mp(e.series||[null],Wu),A=o.axes=Ku(e.axes||[],ju,Hu,!0),C=o.scale\
s={},U=o.bands=e.bands||[];U.forEach(c=>{c.fill=de(c.fill||null),c.dir=he(c.\
dir,-1)});let j=r==2?x[1].facets[0].scale:x[0].scale,ee={axes:Qd,series:Hd},\
B=(e.drawOrder||["axes","series"]).map(c=>ee[c]);function se(c){let d=c.dist\
r==3?p=>Pn(p>0?p:c.clamp(o,p,c.min,c.max,c.key)):c.distr==4?p=>Di(p,c.asinh)\
:c.distr==100?p=>c.fwd(p):p=>p;return p=>{let g=d(p),{_min:_,_max:w}=c,k=w-_\
;return(g-_)/k}}function G(c){let d=C[c];if(d==null){let p=(e.scales||Rr)[c]\
||Rr;if(p.from!=null){G(p.from);let g=Qe({},C[p.from],p,{key:c});g.valToPct=\
se(g),C[c]=g}else{d=C[c]=Qe({},c==j?Cc:gp,p),d.key=c;let g=d.time,_=d.range,\
w=Fn(_);if((c!=j||r==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==nul\
l?Cu:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?Cu:{mode:1,hard:_[1],soft:_\
[1]}},w=!1),!w&&ks(_))){let k=_;_=(T,O,$)=>O==null?Uo:bs(O,$,k)}d.range=de(_\
||(g?Tp:c==j?d.distr==3?Lp:d.distr==4?Op:$c:d.distr==3?Vc:d.distr==4?Ec:Rp))\
,d.auto=de(w?!1:d.auto),d.clamp=de(d.clamp||pp),d._min=d._max=null,d.valToPc\
t=se(d)}}}G("x"),G("y"),r==1&&x.forEach(c=>{G(c.scale)}),A.forEach(c=>{G(c.s\
cale)});for(let c in e.scales)G(c);let N=C[j],Q=N.distr,V,K;N.ori==0?(Et(f,q\
f),V=i,K=l):(Et(f,Hf),V=l,K=i);let W={};for(let c in C){let d=C[c];(d.min!=n\
ull||d.max!=null)&&(W[c]={min:d.min,max:d.max},d.min=d.max=null)}let fe=e.tz\
Date||(c=>new Date(tt(c/D))),z=e.fmtDate||el,Pt=D==1?qm(fe):Wm(fe),Ve=Vu(fe,\
$u(D==1?Im:zm,z)),pe=Fu(fe,Eu(Bm,z)),Se=[],ie=o.legend=Qe({},Jm,e.legend),q=\
o.cursor=Qe({},tp,{drag:{y:r==2}},e.cursor),Ue=ie.show,_t=q.show,Ee=ie.marke\
rs;ie.idxs=Se,Ee.width=de(Ee.width),Ee.dash=de(Ee.dash),Ee.stroke=de(Ee.stro\
ke),Ee.fill=de(Ee.fill);let ve,Xt,Ot,je=[],dn=[],wn,qt=!1,Tn={};if(ie.live){\
let c=x[1]?x[1].values:null;qt=c!=null,wn=qt?c(o,1,0):{_:0};for(let d in wn)\
Tn[d]=Ui}if(Ue)if(ve=an("table",Zf,f),Ot=an("tbody",null,ve),ie.mount(o,ve),\
qt){Xt=an("thead",null,ve,Ot);let c=an("tr",null,Xt);an("th",null,c);for(var\
 go in wn)an("th",fu,c).textContent=go}else Et(ve,em),ie.live&&Et(ve,Xf);let\
 ho={show:!0},ir={show:!1};function Er(c,d){if(d==0&&(qt||!ie.live||r==2))re\
turn Uo;let p=[],g=an("tr",tm,Ot,Ot.childNodes[d]);Et(g,c.class),c.show||Et(\
g,io);let _=an("th",null,g);if(Ee.show){let T=Yt(nm,_);if(d>0){let O=Ee.widt\
h(o,d);O&&(T.style.border=O+"px "+Ee.dash(o,d)+" "+Ee.stroke(o,d)),T.style.b\
ackground=Ee.fill(o,d)}}let w=Yt(fu,_);c.label instanceof HTMLElement?w.appe\
ndChild(c.label):w.textContent=c.label,d>0&&(Ee.show||(w.style.color=c.width\
>0?Ee.stroke(o,d):Ee.fill(o,d)),wt("click",_,T=>{if(q._lock)return;Bn(T);let\
 O=x.indexOf(c);if((T.ctrlKey||T.metaKey)!=ie.isolate){let $=x.some((E,I)=>I\
>0&&I!=O&&E.show);x.forEach((E,I)=>{I>0&&pn(I,$?I==O?ho:ir:ho,!0,We.setSerie\
s)})}else pn(O,{show:!c.show},!0,We.setSeries)},!1),wo&&wt(hu,_,T=>{q._lock|\
|(Bn(T),pn(x.indexOf(c),No,!0,We.setSeries))},!1));for(var k in wn){let T=an\
("td",om,g);T.textContent="--",p.push(T)}return[g,p]}let qn=new Map;function\
 wt(c,d,p,g=!0){let _=qn.get(d)||{},w=q.bind[c](o,d,p,g);w&&(lo(c,d,_[c]=w),\
qn.set(d,_))}function yo(c,d,p){let g=qn.get(d)||{};for(let _ in g)(c==null|\
|_==c)&&(Ii(_,d,g[_]),delete g[_]);c==null&&qn.delete(d)}let vn=0,Hn=0,te=0,\
F=0,Te=0,Je=0,bo=Te,zn=Je,fn=te,Wn=F,Nt=0,Ht=0,Mt=0,en=0;o.bbox={};let Hs=!1\
,Fr=!1,_o=!1,Gn=!1,jr=!1,zt=!1;function zs(c,d,p){(p||c!=o.width||d!=o.heigh\
t)&&Cl(c,d),Co(!1),_o=!0,Fr=!0,Po()}function Cl(c,d){o.width=vn=te=c,o.heigh\
t=Hn=F=d,Te=Je=0,$d(),Vd();let p=o.bbox;Nt=p.left=ro(Te*we,.5),Ht=p.top=ro(J\
e*we,.5),Mt=p.width=ro(te*we,.5),en=p.height=ro(F*we,.5)}let Nd=3;function D\
d(){let c=!1,d=0;for(;!c;){d++;let p=Gd(d),g=Bd(d);c=d==Nd||p&&g,c||(Cl(o.wi\
dth,o.height),Fr=!0)}}function Ad({width:c,height:d}){zs(c,d)}o.setSize=Ad;f\
unction $d(){let c=!1,d=!1,p=!1,g=!1;A.forEach((_,w)=>{if(_.show&&_._show){l\
et{side:k,_size:T}=_,O=k%2,$=_.label!=null?_.labelSize:0,E=T+$;E>0&&(O?(te-=\
E,k==3?(Te+=E,g=!0):p=!0):(F-=E,k==0?(Je+=E,c=!0):d=!0))}}),Qn[0]=c,Qn[1]=p,\
Qn[2]=d,Qn[3]=g,te-=Rn[1]+Rn[3],Te+=Rn[3],F-=Rn[2]+Rn[0],Je+=Rn[0]}function \
Vd(){let c=Te+te,d=Je+F,p=Te,g=Je;function _(w,k){switch(w){case 1:return c+\
=k,c-k;case 2:return d+=k,d-k;case 3:return p-=k,p+k;case 0:return g-=k,g+k}\
}A.forEach((w,k)=>{if(w.show&&w._show){let T=w.side;w._pos=_(T,w._size),w.la\
bel!=null&&(w._lpos=_(T,w.labelSize))}})}if(q.dataIdx==null){let c=q.hover,d\
=c.skip=new Set(c.skip??[]);d.add(void 0);let p=c.prox=de(c.prox),g=c.bias??\
=0;q.dataIdx=(_,w,k,T)=>{if(w==0)return k;let O=k,$=p(_,w,k,T)??Pe,E=$>=0&&$\
<Pe,I=N.ori==0?te:F,Z=q.left,ye=t[0],ge=t[w];if(d.has(ge[k])){O=null;let ae=\
null,J=null,H;if(g==0||g==-1)for(H=k;ae==null&&H-- >0;)d.has(ge[H])||(ae=H);\
if(g==0||g==1)for(H=k;J==null&&H++<ge.length;)d.has(ge[H])||(J=H);if(ae!=nul\
l||J!=null)if(E){let Ne=ae==null?-1/0:V(ye[ae],N,I,0),qe=J==null?1/0:V(ye[J]\
,N,I,0),at=Z-Ne,Ce=qe-Z;at<=Ce?at<=$&&(O=ae):Ce<=$&&(O=J)}else O=J==null?ae:\
ae==null?J:k-ae<=J-k?ae:J}else E&&nt(Z-V(ye[k],N,I,0))>$&&(O=null);return O}\
}let Bn=c=>{q.event=c};q.idxs=Se,q._lock=!1;let yt=q.points;yt.show=de(yt.sh\
ow),yt.size=de(yt.size),yt.stroke=de(yt.stroke),yt.width=de(yt.width),yt.fil\
l=de(yt.fill);let mn=o.focus=Qe({},e.focus||{alpha:.3},q.focus),wo=mn.prox>=\
0,vo=wo&&yt.one,Wt=[],xo=[],ko=[];function Pl(c,d){let p=yt.show(o,d);if(p i\
nstanceof HTMLElement)return Et(p,Yf),Et(p,c.class),_n(p,-10,-10,te,F),v.ins\
ertBefore(p,Wt[d]),p}function Ml(c,d){if(r==1||d>0){let p=r==1&&C[c.scale].t\
ime,g=c.value;c.value=p?Ou(g)?Fu(fe,Eu(g,z)):g||pe:g||dp,c.label=c.label||(p\
?op:np)}if(vo||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||Cp||gm,\
c.fillTo=de(c.fillTo||hp),c.pxAlign=+he(c.pxAlign,P),c.pxRound=Qu(c.pxAlign)\
,c.stroke=de(c.stroke||null),c.fill=de(c.fill||null),c._stroke=c._fill=c._pa\
ths=c._focus=null;let p=fp(St(1,c.width),1),g=c.points=Qe({},{size:p,width:S\
t(1,p*.2),stroke:c.stroke,space:p*2,paths:Pp,_stroke:null,_fill:null},c.poin\
ts);g.show=de(g.show),g.filter=de(g.filter),g.fill=de(g.fill),g.stroke=de(g.\
stroke),g.paths=de(g.paths),g.pxAlign=c.pxAlign}if(Ue){let p=Er(c,d);je.spli\
ce(d,0,p[0]),dn.splice(d,0,p[1]),ie.values.push(null)}if(_t){Se.splice(d,0,n\
ull);let p=null;vo?d==0&&(p=Pl(c,d)):d>0&&(p=Pl(c,d)),Wt.splice(d,0,p),xo.sp\
lice(d,0,0),ko.splice(d,0,0)}lt("addSeries",d)}function Ed(c,d){d=d??x.lengt\
h,c=r==1?Bi(c,d,Iu,Gu):Bi(c,d,{},Wu),x.splice(d,0,c),Ml(x[d],d)}o.addSeries=\
Ed;function Fd(c){if(x.splice(c,1),Ue){ie.values.splice(c,1),dn.splice(c,1);\
let d=je.splice(c,1)[0];yo(null,d.firstChild),d.remove()}_t&&(Se.splice(c,1)\
,Wt.splice(c,1)[0].remove(),xo.splice(c,1),ko.splice(c,1)),lt("delSeries",c)\
}o.delSeries=Fd;let Qn=[!1,!1,!1,!1];function jd(c,d){if(c._show=c.show,c.sh\
ow){let p=c.side%2,g=C[c.scale];g==null&&(c.scale=p?x[1].scale:j,g=C[c.scale\
]);let _=g.time;c.size=de(c.size),c.space=de(c.space),c.rotate=de(c.rotate),\
Fn(c.incrs)&&c.incrs.forEach(k=>{!jn.has(k)&&jn.set(k,ic(k))}),c.incrs=de(c.\
incrs||(g.distr==2?Em:_?D==1?jm:Hm:so)),c.splits=de(c.splits||(_&&g.distr==1\
?Pt:g.distr==3?Hi:g.distr==4?ip:sp)),c.stroke=de(c.stroke),c.grid.stroke=de(\
c.grid.stroke),c.ticks.stroke=de(c.ticks.stroke),c.border.stroke=de(c.border\
.stroke);let w=c.values;c.values=Fn(w)&&!Fn(w[0])?de(w):_?Fn(w)?Vu(fe,$u(w,z\
)):Ou(w)?Gm(fe,w):w||Ve:w||rp,c.filter=de(c.filter||(g.distr>=3&&g.log==10?u\
p:g.distr==3&&g.log==2?cp:rc)),c.font=Yu(c.font),c.labelFont=Yu(c.labelFont)\
,c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c\
._values=null,c._size>0&&(Qn[d]=!0,c._el=Yt(Qf,b))}}function lr(c,d,p,g){let\
[_,w,k,T]=p,O=d%2,$=0;return O==0&&(T||w)&&($=d==0&&!_||d==2&&!k?tt(ju.size/\
3):0),O==1&&(_||k)&&($=d==1&&!w||d==3&&!T?tt(Hu.size/2):0),$}let Tl=o.paddin\
g=(e.padding||[lr,lr,lr,lr]).map(c=>de(he(c,lr))),Rn=o._padding=Tl.map((c,d)\
=>c(o,d,Qn,0)),mt,ot=null,rt=null,Ir=r==1?x[0].idxs:null,tn=null,ar=!1;funct\
ion Rl(c,d){if(t=c??[],o.data=o._data=t,r==2){mt=0;for(let p=1;p<x.length;p+\
+)mt+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),tn=t[0],mt=tn\
.length;let p=t;if(Q==2){p=t.slice();let g=p[0]=Array(mt);for(let _=0;_<mt;_\
++)g[_]=_}o._data=t=p}if(Co(!0),lt("setData"),Q==2&&(_o=!0),d!==!1){let p=N;\
p.auto(o,ar)?Ws():On(j,p.min,p.max),Gn=Gn||q.left>=0,zt=!0,Po()}}o.setData=R\
l;function Ws(){ar=!0;let c,d;r==1&&(mt>0?(ot=Ir[0]=0,rt=Ir[1]=mt-1,c=t[0][o\
t],d=t[0][rt],Q==2?(c=ot,d=rt):c==d&&(Q==3?[c,d]=vs(c,c,N.log,!1):Q==4?[c,d]\
=Ki(c,c,N.log,!1):N.time?d=c+tt(86400/D):[c,d]=bs(c,d,Yi,!0))):(ot=Ir[0]=c=n\
ull,rt=Ir[1]=d=null)),On(j,c,d)}let qr,So,Gs,Bs,Qs,Us,Js,Ks,Ys,Tt;function L\
l(c,d,p,g,_,w){c??=pu,p??=Xi,g??="butt",_??=pu,w??="round",c!=qr&&(h.strokeS\
tyle=qr=c),_!=So&&(h.fillStyle=So=_),d!=Gs&&(h.lineWidth=Gs=d),w!=Qs&&(h.lin\
eJoin=Qs=w),g!=Us&&(h.lineCap=Us=g),p!=Bs&&h.setLineDash(Bs=p)}function Ol(c\
,d,p,g){d!=So&&(h.fillStyle=So=d),c!=Js&&(h.font=Js=c),p!=Ks&&(h.textAlign=K\
s=p),g!=Ys&&(h.textBaseline=Ys=g)}function Zs(c,d,p,g,_=0){if(g.length>0&&c.\
auto(o,ar)&&(d==null||d.min==null)){let w=he(ot,0),k=he(rt,g.length-1),T=p.m\
in==null?um(g,w,k,_,c.distr==3):[p.min,p.max];c.min=cn(c.min,p.min=T[0]),c.m\
ax=St(c.max,p.max=T[1])}}let Nl={min:null,max:null};function Id(){for(let g \
in C){let _=C[g];W[g]==null&&(_.min==null||W[j]!=null&&_.auto(o,ar))&&(W[g]=\
Nl)}for(let g in C){let _=C[g];W[g]==null&&_.from!=null&&W[_.from]!=null&&(W\
[g]=Nl)}W[j]!=null&&Co(!0);let c={};for(let g in W){let _=W[g];if(_!=null){l\
et w=c[g]=Jo(C[g],bm);if(_.min!=null)Qe(w,_);else if(g!=j||r==2)if(mt==0&&w.\
from==null){let k=w.range(o,null,null,g);w.min=k[0],w.max=k[1]}else w.min=Pe\
,w.max=-Pe}}if(mt>0){x.forEach((g,_)=>{if(r==1){let w=g.scale,k=W[w];if(k==n\
ull)return;let T=c[w];if(_==0){let O=T.range(o,T.min,T.max,w);T.min=O[0],T.m\
ax=O[1],ot=un(T.min,t[0]),rt=un(T.max,t[0]),rt-ot>1&&(t[0][ot]<T.min&&ot++,t\
[0][rt]>T.max&&rt--),g.min=tn[ot],g.max=tn[rt]}else g.show&&g.auto&&Zs(T,k,g\
,t[_],g.sorted);g.idxs[0]=ot,g.idxs[1]=rt}else if(_>0&&g.show&&g.auto){let[w\
,k]=g.facets,T=w.scale,O=k.scale,[$,E]=t[_],I=c[T],Z=c[O];I!=null&&Zs(I,W[T]\
,w,$,w.sorted),Z!=null&&Zs(Z,W[O],k,E,k.sorted),g.min=k.min,g.max=k.max}});f\
or(let g in c){let _=c[g],w=W[g];if(_.from==null&&(w==null||w.min==null)){le\
t k=_.range(o,_.min==Pe?null:_.min,_.max==-Pe?null:_.max,g);_.min=k[0],_.max\
=k[1]}}}for(let g in c){let _=c[g];if(_.from!=null){let w=c[_.from];if(w.min\
==null)_.min=_.max=null;else{let k=_.range(o,w.min,w.max,g);_.min=k[0],_.max\
=k[1]}}}let d={},p=!1;for(let g in c){let _=c[g],w=C[g];if(w.min!=_.min||w.m\
ax!=_.max){w.min=_.min,w.max=_.max;let k=w.distr;w._min=k==3?Pn(w.min):k==4?\
Di(w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?Pn(w.max):k==4?Di(w.\
max,w.asinh):k==100?w.fwd(w.max):w.max,d[g]=p=!0}}if(p){x.forEach((g,_)=>{r=\
=2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)_o\
=!0,lt("setScale",g);_t&&q.left>=0&&(Gn=zt=!0)}for(let g in W)W[g]=null}func\
tion qd(c){let d=qi(ot-1,0,mt-1),p=qi(rt+1,0,mt-1);for(;c[d]==null&&d>0;)d--\
;for(;c[p]==null&&p<mt-1;)p++;return[d,p]}function Hd(){if(mt>0){let c=x.som\
e(d=>d._focus)&&Tt!=mn.alpha;c&&(h.globalAlpha=Tt=mn.alpha),x.forEach((d,p)=\
>{if(p>0&&d.show&&(Dl(p,!1),Dl(p,!0),d._paths==null)){let g=Tt;Tt!=d.alpha&&\
(h.globalAlpha=Tt=d.alpha);let _=r==2?[0,t[p][0].length-1]:qd(t[p]);d._paths\
=d.paths(o,p,_[0],_[1]),Tt!=g&&(h.globalAlpha=Tt=g)}}),x.forEach((d,p)=>{if(\
p>0&&d.show){let g=Tt;Tt!=d.alpha&&(h.globalAlpha=Tt=d.alpha),d._paths!=null\
&&Al(p,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.show(o,p,ot,r\
t,_),k=d.points.filter(o,p,w,_);(w||k)&&(d.points._paths=d.points.paths(o,p,\
ot,rt,k),Al(p,!0))}Tt!=g&&(h.globalAlpha=Tt=g),lt("drawSeries",p)}}),c&&(h.g\
lobalAlpha=Tt=1)}}function Dl(c,d){let p=d?x[c].points:x[c];p._stroke=p.stro\
ke(o,c),p._fill=p.fill(o,c)}function Al(c,d){let p=d?x[c].points:x[c],{strok\
e:g,fill:_,clip:w,flags:k,_stroke:T=p._stroke,_fill:O=p._fill,_width:$=p.wid\
th}=p._paths;$=Me($*we,3);let E=null,I=$%2/2;d&&O==null&&(O=$>0?"#fff":T);le\
t Z=p.pxAlign==1&&I>0;if(Z&&h.translate(I,I),!d){let ye=Nt-$/2,ge=Ht-$/2,ae=\
Mt+$,J=en+$;E=new Path2D,E.rect(ye,ge,ae,J)}d?Xs(T,$,p.dash,p.cap,O,g,_,k,w)\
:zd(c,T,$,p.dash,p.cap,O,g,_,k,E,w),Z&&h.translate(-I,-I)}function zd(c,d,p,\
g,_,w,k,T,O,$,E){let I=!1;O!=0&&U.forEach((Z,ye)=>{if(Z.series[0]==c){let ge\
=x[Z.series[1]],ae=t[Z.series[1]],J=(ge._paths||Rr).band;Fn(J)&&(J=Z.dir==1?\
J[0]:J[1]);let H,Ne=null;ge.show&&J&&dm(ae,ot,rt)?(Ne=Z.fill(o,ye)||w,H=ge._\
paths.clip):J=null,Xs(d,p,g,_,Ne,k,T,O,$,E,H,J),I=!0}}),I||Xs(d,p,g,_,w,k,T,\
O,$,E)}let $l=Ko|Wi;function Xs(c,d,p,g,_,w,k,T,O,$,E,I){Ll(c,d,p,g,_),(O||$\
||I)&&(h.save(),O&&h.clip(O),$&&h.clip($)),I?(T&$l)==$l?(h.clip(I),E&&h.clip\
(E),zr(_,k),Hr(c,w,d)):T&Wi?(zr(_,k),h.clip(I),Hr(c,w,d)):T&Ko&&(h.save(),h.\
clip(I),E&&h.clip(E),zr(_,k),h.restore(),Hr(c,w,d)):(zr(_,k),Hr(c,w,d)),(O||\
$||I)&&h.restore()}function Hr(c,d,p){p>0&&(d instanceof Map?d.forEach((g,_)\
=>{h.strokeStyle=qr=_,h.stroke(g)}):d!=null&&c&&h.stroke(d))}function zr(c,d\
){d instanceof Map?d.forEach((p,g)=>{h.fillStyle=So=g,h.fill(p)}):d!=null&&c\
&&h.fill(d)}function Wd(c,d,p,g){let _=A[c],w;if(g<=0)w=[0,0];else{let k=_._\
space=_.space(o,c,d,p,g),T=_._incrs=_.incrs(o,c,d,p,g,k);w=Np(d,p,T,g,k)}ret\
urn _._found=w}function ei(c,d,p,g,_,w,k,T,O,$){let E=k%2/2;P==1&&h.translat\
e(E,E),Ll(T,k,O,$,T),h.beginPath();let I,Z,ye,ge,ae=_+(g==0||g==3?-w:w);p==0\
?(Z=_,ge=ae):(I=_,ye=ae);for(let J=0;J<c.length;J++)d[J]!=null&&(p==0?I=ye=c\
[J]:Z=ge=c[J],h.moveTo(I,Z),h.lineTo(ye,ge));h.stroke(),P==1&&h.translate(-E\
,-E)}function Gd(c){let d=!0;return A.forEach((p,g)=>{if(!p.show)return;let \
_=C[p.scale];if(_.min==null){p._show&&(d=!1,p._show=!1,Co(!1));return}else p\
._show||(d=!1,p._show=!0,Co(!1));let w=p.side,k=w%2,{min:T,max:O}=_,[$,E]=Wd\
(g,T,O,k==0?te:F);if(E==0)return;let I=_.distr==2,Z=p._splits=p.splits(o,g,T\
,O,$,E,I),ye=_.distr==2?Z.map(H=>tn[H]):Z,ge=_.distr==2?tn[Z[1]]-tn[Z[0]]:$,\
ae=p._values=p.values(o,p.filter(o,ye,g,E,ge),g,E,ge);p._rotate=w==2?p.rotat\
e(o,ae,g,E):0;let J=p._size;p._size=Zt(p.size(o,ae,g,c)),J!=null&&p._size!=J\
&&(d=!1)}),d}function Bd(c){let d=!0;return Tl.forEach((p,g)=>{let _=p(o,g,Q\
n,c);_!=Rn[g]&&(d=!1),Rn[g]=_}),d}function Qd(){for(let c=0;c<A.length;c++){\
let d=A[c];if(!d.show||!d._show)continue;let p=d.side,g=p%2,_,w,k=d.stroke(o\
,c),T=p==0||p==3?-1:1,[O,$]=d._found;if(d.label!=null){let xt=d.labelGap*T,$\
t=tt((d._lpos+xt)*we);Ol(d.labelFont[0],k,"center",p==2?"top":mu),h.save(),g\
==1?(_=w=0,h.translate($t,tt(Ht+en/2)),h.rotate((p==3?-hs:hs)/2)):(_=tt(Nt+M\
t/2),w=$t);let Kn=nc(d.label)?d.label(o,c,O,$):d.label;h.fillText(Kn,_,w),h.\
restore()}if($==0)continue;let E=C[d.scale],I=g==0?Mt:en,Z=g==0?Nt:Ht,ye=d._\
splits,ge=E.distr==2?ye.map(xt=>tn[xt]):ye,ae=E.distr==2?tn[ye[1]]-tn[ye[0]]\
:O,J=d.ticks,H=d.border,Ne=J.show?J.size:0,qe=tt(Ne*we),at=tt((d.alignTo==2?\
d._size-Ne-d.gap:d.gap)*we),Ce=d._rotate*-hs/180,He=M(d._pos*we),Dt=(qe+at)*\
T,vt=He+Dt;w=g==0?vt:0,_=g==1?vt:0;let Gt=d.font[0],nn=d.align==1?Wo:d.align\
==2?Li:Ce>0?Wo:Ce<0?Li:g==0?"center":p==3?Li:Wo,hn=Ce||g==1?"middle":p==2?"t\
op":mu;Ol(Gt,k,nn,hn);let At=d.font[1]*d.lineGap,Bt=ye.map(xt=>M(a(xt,E,I,Z)\
)),on=d._values;for(let xt=0;xt<on.length;xt++){let $t=on[xt];if($t!=null){g\
==0?_=Bt[xt]:w=Bt[xt],$t=""+$t;let Kn=$t.indexOf(\`
\`)==-1?[$t]:$t.split(/\\n/gm);for(let kt=0;kt<Kn.length;kt++){let ea=Kn[kt]\
;Ce?(h.save(),h.translate(_,w+kt*At),h.rotate(Ce),h.fillText(ea,0,0),h.resto\
re()):h.fillText(ea,_,w+kt*At)}}}J.show&&ei(Bt,J.filter(o,ge,c,$,ae),g,p,He,\
qe,Me(J.width*we,3),J.stroke(o,c),J.dash,J.cap);let yn=d.grid;yn.show&&ei(Bt\
,yn.filter(o,ge,c,$,ae),g,g==0?2:1,g==0?Ht:Nt,g==0?en:Mt,Me(yn.width*we,3),y\
n.stroke(o,c),yn.dash,yn.cap),H.show&&ei([He],[1],g==0?1:0,g==0?1:2,g==1?Ht:\
Nt,g==1?en:Mt,Me(H.width*we,3),H.stroke(o,c),H.dash,H.cap)}lt("drawAxes")}fu\
nction Co(c){x.forEach((d,p)=>{p>0&&(d._paths=null,c&&(r==1?(d.min=null,d.ma\
x=null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let Wr=!1,ti=!1,ur=\
[];function Ud(){ti=!1;for(let c=0;c<ur.length;c++)lt(...ur[c]);ur.length=0}\
function Po(){Wr||(Cm(Vl),Wr=!0)}function Jd(c,d=!1){Wr=!0,ti=d,c(o),Vl(),d&\
&ur.length>0&&queueMicrotask(Ud)}o.batch=Jd;function Vl(){if(Hs&&(Id(),Hs=!1\
),_o&&(Dd(),_o=!1),Fr){if($e(y,Wo,Te),$e(y,"top",Je),$e(y,Cr,te),$e(y,Pr,F),\
$e(v,Wo,Te),$e(v,"top",Je),$e(v,Cr,te),$e(v,Pr,F),$e(b,Cr,vn),$e(b,Pr,Hn),m.\
width=tt(vn*we),m.height=tt(Hn*we),A.forEach(({_el:c,_show:d,_size:p,_pos:g,\
side:_})=>{if(c!=null)if(d){let w=_===3||_===0?p:0,k=_%2==1;$e(c,k?"left":"t\
op",g-w),$e(c,k?"width":"height",p),$e(c,k?"top":"left",k?Je:Te),$e(c,k?"hei\
ght":"width",k?F:te),ji(c,io)}else Et(c,io)}),qr=So=Gs=Qs=Us=Js=Ks=Ys=Bs=nul\
l,Tt=1,fr(!0),Te!=bo||Je!=zn||te!=fn||F!=Wn){Co(!1);let c=te/fn,d=F/Wn;if(_t\
&&!Gn&&q.left>=0){q.left*=c,q.top*=d,Mo&&_n(Mo,tt(q.left),0,te,F),To&&_n(To,\
0,tt(q.top),te,F);for(let p=0;p<Wt.length;p++){let g=Wt[p];g!=null&&(xo[p]*=\
c,ko[p]*=d,_n(g,Zt(xo[p]),Zt(ko[p]),te,F))}}if(Oe.show&&!jr&&Oe.left>=0&&Oe.\
width>0){Oe.left*=c,Oe.width*=c,Oe.top*=d,Oe.height*=d;for(let p in li)$e(Oo\
,p,Oe[p])}bo=Te,zn=Je,fn=te,Wn=F}lt("setSize"),Fr=!1}vn>0&&Hn>0&&(h.clearRec\
t(0,0,m.width,m.height),lt("drawClear"),B.forEach(c=>c()),lt("draw")),Oe.sho\
w&&jr&&(Gr(Oe),jr=!1),_t&&Gn&&(Jn(null,!0,!1),Gn=!1),ie.show&&ie.live&&zt&&(\
si(),zt=!1),u||(u=!0,o.status=1,lt("ready")),ar=!1,Wr=!1}o.redraw=(c,d)=>{_o\
=d||!1,c!==!1?On(j,N.min,N.max):Po()};function ni(c,d){let p=C[c];if(p.from=\
=null){if(mt==0){let g=p.range(o,d.min,d.max,c);d.min=g[0],d.max=g[1]}if(d.m\
in>d.max){let g=d.min;d.min=d.max,d.max=g}if(mt>1&&d.min!=null&&d.max!=null&\
&d.max-d.min<1e-16)return;c==j&&p.distr==2&&mt>0&&(d.min=un(d.min,t[0]),d.ma\
x=un(d.max,t[0]),d.min==d.max&&d.max++),W[c]=d,Hs=!0,Po()}}o.setScale=ni;let\
 oi,ri,Mo,To,El,Fl,Ro,Lo,jl,Il,Le,Fe,Ln=!1,pt=q.drag,st=pt.x,it=pt.y;_t&&(q.\
x&&(oi=Yt(Jf,v)),q.y&&(ri=Yt(Kf,v)),N.ori==0?(Mo=oi,To=ri):(Mo=ri,To=oi),Le=\
q.left,Fe=q.top);let Oe=o.select=Qe({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),Oo=Oe.show?Yt(Uf,Oe.over?v:y):null;function Gr(c,d){if(Oe.\
show){for(let p in c)Oe[p]=c[p],p in li&&$e(Oo,p,c[p]);d!==!1&&lt("setSelect\
")}}o.setSelect=Gr;function Kd(c){if(x[c].show)Ue&&ji(je[c],io);else if(Ue&&\
Et(je[c],io),_t){let p=vo?Wt[0]:Wt[c];p!=null&&_n(p,-10,-10,te,F)}}function \
On(c,d,p){ni(c,{min:d,max:p})}function pn(c,d,p,g){d.focus!=null&&tf(c),d.sh\
ow!=null&&x.forEach((_,w)=>{w>0&&(c==w||c==null)&&(_.show=d.show,Kd(w),r==2?\
(On(_.facets[0].scale,null,null),On(_.facets[1].scale,null,null)):On(_.scale\
,null,null),Po())}),p!==!1&&lt("setSeries",c,d),g&&mr("setSeries",o,c,d)}o.s\
etSeries=pn;function Yd(c,d){Qe(U[c],d)}function Zd(c,d){c.fill=de(c.fill||n\
ull),c.dir=he(c.dir,-1),d=d??U.length,U.splice(d,0,c)}function Xd(c){c==null\
?U.length=0:U.splice(c,1)}o.addBand=Zd,o.setBand=Yd,o.delBand=Xd;function ef\
(c,d){x[c].alpha=d,_t&&Wt[c]!=null&&(Wt[c].style.opacity=d),Ue&&je[c]&&(je[c\
].style.opacity=d)}let xn,Nn,Un,No={focus:!0};function tf(c){if(c!=Un){let d\
=c==null,p=mn.alpha!=1;x.forEach((g,_)=>{if(r==1||_>0){let w=d||_==0||_==c;g\
._focus=d?null:w,p&&ef(_,w?1:mn.alpha)}}),Un=c,p&&Po()}}Ue&&wo&&wt(yu,ve,c=>\
{q._lock||(Bn(c),Un!=null&&pn(null,No,!0,We.setSeries))});function gn(c,d,p)\
{let g=C[d];p&&(c=c/we-(g.ori==1?Je:Te));let _=te;g.ori==1&&(_=F,c=_-c),g.di\
r==-1&&(c=_-c);let w=g._min,k=g._max,T=c/_,O=w+(k-w)*T,$=g.distr;return $==3\
?Qo(10,O):$==4?mm(O,g.asinh):$==100?g.bwd(O):O}function nf(c,d){let p=gn(c,j\
,d);return un(p,t[0],ot,rt)}o.valToIdx=c=>un(c,t[0]),o.posToIdx=nf,o.posToVa\
l=gn,o.valToPos=(c,d,p)=>C[d].ori==0?i(c,C[d],p?Mt:te,p?Nt:0):l(c,C[d],p?en:\
F,p?Ht:0),o.setCursor=(c,d,p)=>{Le=c.left,Fe=c.top,Jn(null,d,p)};function ql\
(c,d){$e(Oo,Wo,Oe.left=c),$e(Oo,Cr,Oe.width=d)}function Hl(c,d){$e(Oo,"top",\
Oe.top=c),$e(Oo,Pr,Oe.height=d)}let cr=N.ori==0?ql:Hl,dr=N.ori==1?ql:Hl;func\
tion of(){if(Ue&&ie.live)for(let c=r==2?1:0;c<x.length;c++){if(c==0&&qt)cont\
inue;let d=ie.values[c],p=0;for(let g in d)dn[c][p++].firstChild.nodeValue=d\
[g]}}function si(c,d){if(c!=null&&(c.idxs?c.idxs.forEach((p,g)=>{Se[g]=p}):y\
m(c.idx)||Se.fill(c.idx),ie.idx=Se[0]),Ue&&ie.live){for(let p=0;p<x.length;p\
++)(p>0||r==1&&!qt)&&rf(p,Se[p]);of()}zt=!1,d!==!1&&lt("setLegend")}o.setLeg\
end=si;function rf(c,d){let p=x[c],g=c==0&&Q==2?tn:t[c],_;qt?_=p.values(o,c,\
d)??Tn:(_=p.value(o,d==null?null:g[d],c,d),_=_==null?Tn:{_}),ie.values[c]=_}\
function Jn(c,d,p){jl=Le,Il=Fe,[Le,Fe]=q.move(o,Le,Fe),q.left=Le,q.top=Fe,_t\
&&(Mo&&_n(Mo,tt(Le),0,te,F),To&&_n(To,0,tt(Fe),te,F));let g,_=ot>rt;xn=Pe,Nn\
=null;let w=N.ori==0?te:F,k=N.ori==1?te:F;if(Le<0||mt==0||_){g=q.idx=null;fo\
r(let T=0;T<x.length;T++){let O=Wt[T];O!=null&&_n(O,-10,-10,te,F)}wo&&pn(nul\
l,No,!0,c==null&&We.setSeries),ie.live&&(Se.fill(g),zt=!0)}else{let T,O,$;r=\
=1&&(T=N.ori==0?Le:Fe,O=gn(T,j),g=q.idx=un(O,t[0],ot,rt),$=V(t[0][g],N,w,0))\
;let E=-10,I=-10,Z=0,ye=0,ge=!0,ae="",J="";for(let H=r==2?1:0;H<x.length;H++\
){let Ne=x[H],qe=Se[H],at=qe==null?null:r==1?t[H][qe]:t[H][1][qe],Ce=q.dataI\
dx(o,H,g,O),He=Ce==null?null:r==1?t[H][Ce]:t[H][1][Ce];if(zt=zt||He!=at||Ce!\
=qe,Se[H]=Ce,H>0&&Ne.show){let Dt=Ce==null?-10:Ce==g?$:V(r==1?t[0][Ce]:t[H][\
0][Ce],N,w,0),vt=He==null?-10:K(He,r==1?C[Ne.scale]:C[Ne.facets[1].scale],k,\
0);if(wo&&He!=null){let Gt=N.ori==1?Le:Fe,nn=nt(mn.dist(o,H,Ce,vt,Gt));if(nn\
<xn){let hn=mn.bias;if(hn!=0){let At=gn(Gt,Ne.scale),Bt=He>=0?1:-1,on=At>=0?\
1:-1;on==Bt&&(on==1?hn==1?He>=At:He<=At:hn==1?He<=At:He>=At)&&(xn=nn,Nn=H)}e\
lse xn=nn,Nn=H}}if(zt||vo){let Gt,nn;N.ori==0?(Gt=Dt,nn=vt):(Gt=vt,nn=Dt);le\
t hn,At,Bt,on,yn,xt,$t=!0,Kn=yt.bbox;if(Kn!=null){$t=!1;let kt=Kn(o,H);Bt=kt\
.left,on=kt.top,hn=kt.width,At=kt.height}else Bt=Gt,on=nn,hn=At=yt.size(o,H)\
;if(xt=yt.fill(o,H),yn=yt.stroke(o,H),vo)H==Nn&&xn<=mn.prox&&(E=Bt,I=on,Z=hn\
,ye=At,ge=$t,ae=xt,J=yn);else{let kt=Wt[H];kt!=null&&(xo[H]=Bt,ko[H]=on,Su(k\
t,hn,At,$t),xu(kt,xt,yn),_n(kt,Zt(Bt),Zt(on),te,F))}}}}if(vo){let H=mn.prox,\
Ne=Un==null?xn<=H:xn>H||Nn!=Un;if(zt||Ne){let qe=Wt[0];qe!=null&&(xo[0]=E,ko\
[0]=I,Su(qe,Z,ye,ge),xu(qe,ae,J),_n(qe,Zt(E),Zt(I),te,F))}}}if(Oe.show&&Ln)i\
f(c!=null){let[T,O]=We.scales,[$,E]=We.match,[I,Z]=c.cursor.sync.scales,ye=c\
.cursor.drag;if(st=ye._x,it=ye._y,st||it){let{left:ge,top:ae,width:J,height:\
H}=c.select,Ne=c.scales[I].ori,qe=c.posToVal,at,Ce,He,Dt,vt,Gt=T!=null&&$(T,\
I),nn=O!=null&&E(O,Z);Gt&&st?(Ne==0?(at=ge,Ce=J):(at=ae,Ce=H),He=C[T],Dt=V(q\
e(at,I),He,w,0),vt=V(qe(at+Ce,I),He,w,0),cr(cn(Dt,vt),nt(vt-Dt))):cr(0,w),nn\
&&it?(Ne==1?(at=ge,Ce=J):(at=ae,Ce=H),He=C[O],Dt=K(qe(at,Z),He,k,0),vt=K(qe(\
at+Ce,Z),He,k,0),dr(cn(Dt,vt),nt(vt-Dt))):dr(0,k)}else ai()}else{let T=nt(jl\
-El),O=nt(Il-Fl);if(N.ori==1){let Z=T;T=O,O=Z}st=pt.x&&T>=pt.dist,it=pt.y&&O\
>=pt.dist;let $=pt.uni;$!=null?st&&it&&(st=T>=$,it=O>=$,!st&&!it&&(O>T?it=!0\
:st=!0)):pt.x&&pt.y&&(st||it)&&(st=it=!0);let E,I;st&&(N.ori==0?(E=Ro,I=Le):\
(E=Lo,I=Fe),cr(cn(E,I),nt(I-E)),it||dr(0,k)),it&&(N.ori==1?(E=Ro,I=Le):(E=Lo\
,I=Fe),dr(cn(E,I),nt(I-E)),st||cr(0,w)),!st&&!it&&(cr(0,0),dr(0,0))}if(pt._x\
=st,pt._y=it,c==null){if(p){if(Xl!=null){let[T,O]=We.scales;We.values[0]=T!=\
null?gn(N.ori==0?Le:Fe,T):null,We.values[1]=O!=null?gn(N.ori==1?Le:Fe,O):nul\
l}mr(Oi,o,Le,Fe,te,F,g)}if(wo){let T=p&&We.setSeries,O=mn.prox;Un==null?xn<=\
O&&pn(Nn,No,!0,T):xn>O?pn(null,No,!0,T):Nn!=Un&&pn(Nn,No,!0,T)}}zt&&(ie.idx=\
g,si()),d!==!1&&lt("setCursor")}let Dn=null;Object.defineProperty(o,"rect",{\
get(){return Dn==null&&fr(!1),Dn}});function fr(c=!1){c?Dn=null:(Dn=v.getBou\
ndingClientRect(),lt("syncRect",Dn))}function zl(c,d,p,g,_,w,k){q._lock||Ln&\
&c!=null&&c.movementX==0&&c.movementY==0||(ii(c,d,p,g,_,w,k,!1,c!=null),c!=n\
ull?Jn(null,!0,!0):Jn(d,!0,!1))}function ii(c,d,p,g,_,w,k,T,O){if(Dn==null&&\
fr(!1),Bn(c),c!=null)p=c.clientX-Dn.left,g=c.clientY-Dn.top;else{if(p<0||g<0\
){Le=-10,Fe=-10;return}let[$,E]=We.scales,I=d.cursor.sync,[Z,ye]=I.values,[g\
e,ae]=I.scales,[J,H]=We.match,Ne=d.axes[0].side%2==1,qe=N.ori==0?te:F,at=N.o\
ri==1?te:F,Ce=Ne?w:_,He=Ne?_:w,Dt=Ne?g:p,vt=Ne?p:g;if(ge!=null?p=J($,ge)?a(Z\
,C[$],qe,0):-10:p=qe*(Dt/Ce),ae!=null?g=H(E,ae)?a(ye,C[E],at,0):-10:g=at*(vt\
/He),N.ori==1){let Gt=p;p=g,g=Gt}}O&&(d==null||d.cursor.event.type==Oi)&&((p\
<=1||p>=te-1)&&(p=ro(p,te)),(g<=1||g>=F-1)&&(g=ro(g,F))),T?(El=p,Fl=g,[Ro,Lo\
]=q.move(o,p,g)):(Le=p,Fe=g)}let li={width:0,height:0,left:0,top:0};function\
 ai(){Gr(li,!1)}let Wl,Gl,Bl,Ql;function Ul(c,d,p,g,_,w,k){Ln=!0,st=it=pt._x\
=pt._y=!1,ii(c,d,p,g,_,w,k,!0,!1),c!=null&&(wt(Ni,Ei,Jl,!1),mr(gu,o,Ro,Lo,te\
,F,null));let{left:T,top:O,width:$,height:E}=Oe;Wl=T,Gl=O,Bl=$,Ql=E}function\
 Jl(c,d,p,g,_,w,k){Ln=pt._x=pt._y=!1,ii(c,d,p,g,_,w,k,!1,!0);let{left:T,top:\
O,width:$,height:E}=Oe,I=$>0||E>0,Z=Wl!=T||Gl!=O||Bl!=$||Ql!=E;if(I&&Z&&Gr(O\
e),pt.setScale&&I&&Z){let ye=T,ge=$,ae=O,J=E;if(N.ori==1&&(ye=O,ge=E,ae=T,J=\
$),st&&On(j,gn(ye,j),gn(ye+ge,j)),it)for(let H in C){let Ne=C[H];H!=j&&Ne.fr\
om==null&&Ne.min!=Pe&&On(H,gn(ae+J,H),gn(ae,H))}ai()}else q.lock&&(q._lock=!\
q._lock,Jn(d,!0,c!=null));c!=null&&(yo(Ni,Ei),mr(Ni,o,Le,Fe,te,F,null))}func\
tion sf(c,d,p,g,_,w,k){if(q._lock)return;Bn(c);let T=Ln;if(Ln){let O=!0,$=!0\
,E=10,I,Z;N.ori==0?(I=st,Z=it):(I=it,Z=st),I&&Z&&(O=Le<=E||Le>=te-E,$=Fe<=E|\
|Fe>=F-E),I&&O&&(Le=Le<Ro?0:te),Z&&$&&(Fe=Fe<Lo?0:F),Jn(null,!0,!0),Ln=!1}Le\
=-10,Fe=-10,Se.fill(null),Jn(null,!0,!0),T&&(Ln=T)}function Kl(c,d,p,g,_,w,k\
){q._lock||(Bn(c),Ws(),ai(),c!=null&&mr(bu,o,Le,Fe,te,F,null))}function Yl()\
{A.forEach(Dp),zs(o.width,o.height,!0)}lo(ys,Bo,Yl);let Do={};Do.mousedown=U\
l,Do.mousemove=zl,Do.mouseup=Jl,Do.dblclick=Kl,Do.setSeries=(c,d,p,g)=>{let \
_=We.match[2];p=_(o,d,p),p!=-1&&pn(p,g,!0,!1)},_t&&(wt(gu,v,Ul),wt(Oi,v,zl),\
wt(hu,v,c=>{Bn(c),fr(!1)}),wt(yu,v,sf),wt(bu,v,Kl),Gi.add(o),o.syncRect=fr);\
let Br=o.hooks=e.hooks||{};function lt(c,d,p){ti?ur.push([c,d,p]):c in Br&&B\
r[c].forEach(g=>{g.call(null,o,d,p)})}(e.plugins||[]).forEach(c=>{for(let d \
in c.hooks)Br[d]=(Br[d]||[]).concat(c.hooks[d])});let Zl=(c,d,p)=>p,We=Qe({k\
ey:null,setSeries:!1,filters:{pub:Ru,sub:Ru},scales:[j,x[1]?x[1].scale:null]\
,match:[Lu,Lu,Zl],values:[null,null]},q.sync);We.match.length==2&&We.match.p\
ush(Zl),q.sync=We;let Xl=We.key,ui=Pc(Xl);function mr(c,d,p,g,_,w,k){We.filt\
ers.pub(c,d,p,g,_,w,k)&&ui.pub(c,d,p,g,_,w,k)}ui.sub(o);function lf(c,d,p,g,\
_,w,k){We.filters.sub(c,d,p,g,_,w,k)&&Do[c](null,d,p,g,_,w,k)}o.pub=lf;funct\
ion af(){ui.unsub(o),Gi.delete(o),qn.clear(),Ii(ys,Bo,Yl),f.remove(),ve?.rem\
ove(),lt("destroy")}o.destroy=af;function ci(){lt("init",e,t),Rl(t||e.data,!\
1),W[j]?ni(j,W[j]):Ws(),jr=Oe.show&&(Oe.width>0||Oe.height>0),Gn=zt=!0,zs(e.\
width,e.height)}return x.forEach(Ml),A.forEach(jd),n?n instanceof HTMLElemen\
t?(n.appendChild(f),ci()):n(o,ci):ci(),o}gt.assign=Qe;gt.fmtNum=Zi;gt.rangeN\
um=bs;gt.rangeLog=vs;gt.rangeAsinh=Ki;gt.orient=uo;gt.pxRatio=we;gt.join=Sm;\
gt.fmtDate=el,gt.tzDate=$m;gt.sync=Pc;{gt.addGap=yp,gt.clipGaps=Ss;let e=gt.\
paths={points:Nc};e.linear=Ac,e.stepped=wp,e.bars=vp,e.spline=kp}var ll=50,A\
p=new Intl.Collator("en",{numeric:!0});function ht(e){let{title:t,columns:n,\
rows:o,idOf:r,head:i=Fc}=e;return o===void 0&&e.hasFailed===!0?null:o?.lengt\
h?s("table",{"aria-label":t,children:[s("thead",{children:s("tr",{children:n\
.map(i)})}),s("tbody",{children:o.map(l=>s("tr",{class:r(l)===e.chosenId?"ch\
osen":void 0,children:n.map(({title:a,cell:u,kind:f},m)=>m===0?s("th",{scope\
:"row",class:f,children:u(l)}):s("td",{class:f,"data-title":a,children:u(l)}\
))},r(l)))})]}):s("p",{class:"empty",children:o===void 0?"Loading\\u2026":e.\
empty})}function Fc({title:e,kind:t}){return s("th",{scope:"col",class:t,chi\
ldren:e})}function Ct(e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:i=\
"",sort:l=e.order}=le.value.query,a=kn(()=>{let m=i.trim().toLowerCase(),h=o\
?.filter(b=>r(b).toLowerCase().includes(m));return h&&$p(h,n,l)},[o,i,l]),u=\
a&&al(a),f=s(L,{children:[s("input",{type:"search",placeholder:"Filter","ari\
a-label":\`Filter \${t.toLowerCase()}\`,value:i,onInput:m=>Ut(ce({search:m.c\
urrentTarget.value,page:""}),"replace")}),e.tools]});return s(ue,{title:t,to\
ols:f,children:[s(ht,{...e,rows:u?.rows,empty:o?.length===0?e.empty:"Nothing\
 matches the filter.",head:m=>Vp(m,l)}),u?.foot]})}function al(e){let t=Math\
.ceil(e.length/ll),n=Math.max(1,Math.min(to(le.value.query.page??"")??1,t)),\
o=t>1&&s("div",{class:"card-foot",children:[s("span",{class:"note",children:\
["Page ",S(n)," of ",S(t)]}),s(ze,{to:n>1&&ce({page:n-1}),children:"Previous\
"}),s(ze,{to:n<t&&ce({page:n+1}),children:"Next"})]});return{rows:e.slice((n\
-1)*ll,n*ll),foot:o}}function $p(e,t,n){let{rank:o=()=>0}=t.find(({title:l})\
=>l===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=(l,a)=>typeof l=="s\
tring"?Ap.compare(l,String(a)):Number(a)-l;return e.map(l=>({row:l,place:o(l\
)})).sort((l,a)=>r*i(l.place,a.place)).map(({row:l})=>l)}function Vp(e,t){le\
t{title:n,kind:o,rank:r}=e;if(r===void 0)return Fc(e);let l=t===n==(n==="Nam\
e")?"ascending":"descending",a=t===n||t===\`-\${n}\`;return s("th",{scope:"c\
ol",class:\`sorts \${o??""}\`,"aria-sort":a?l:void 0,children:s("a",{href:ce\
({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}var Ic=150,Ep=3e4,jc=matc\
hMedia("(prefers-color-scheme: dark)");function co(e){let{title:t,lines:n,po\
ints:o=[],format:r}=e,i=Ke(null),l=Ke(void 0),[a,u]=X(void 0);ct(()=>{if(i.c\
urrent===null)return;let y=l.current=new gt(jp(e,u),[[]],i.current),v=new Re\
sizeObserver(([M])=>{y.setSize({width:M?.contentRect.width??0,height:Ic})});\
v.observe(i.current);let P=()=>y.redraw();return jc.addEventListener("change\
",P),()=>{jc.removeEventListener("change",P),v.disconnect(),y.destroy()}},[]\
),ct(()=>{let y=n.map((v,P)=>o.map(M=>M.values[P]??null));l.current?.setData\
([o.map(({atMs:v})=>v),...y])},[o]);let f=o[a??o.length-1],m=n.map(([y,v],P)\
=>s("span",{class:\`key \${v}\`,children:[y," ",s("b",{children:_e(f?.values\
[P],r)})]})),h=a!==void 0&&f&&s("span",{class:"note",children:$n(f.atMs)}),b\
=o.every(({values:y})=>y.every(v=>v===null));return s(ue,{title:t,tools:[h,.\
..m],children:[s("div",{class:"plot",role:"img","aria-label":\`\${t} in the \
last five minutes\`,children:[s("div",{ref:i}),b&&s("p",{class:"note",childr\
en:"Nothing measured yet"})]}),e.children&&s("p",{class:"note below",childre\
n:e.children}),s(Fp,{...e})]})}function Fp({title:e,lines:t,points:n=[],form\
at:o}){let[r,i]=X(!1),l=[{title:"Time",cell:({atMs:a})=>$n(a)},...t.map(([a]\
,u)=>({title:a,kind:"number",cell:({values:f})=>_e(f[u],o)}))];return s("det\
ails",{"aria-label":\`\${e} as a table\`,onToggle:a=>i(a.currentTarget.open)\
,children:[s("summary",{children:"Show as a table"}),r&&s(ht,{title:\`\${e}:\
 the means of ten seconds, newest first\`,columns:l,rows:Ga(n,1e4),idOf:({at\
Ms:a})=>a,empty:"Nothing measured yet"})]})}function jp({lines:e,format:t},n\
){let o=i=>getComputedStyle(document.body).getPropertyValue(\`--\${i}\`),r={\
stroke:()=>o("muted"),font:\`11px \${o("sans")}\`,ticks:{show:!1}};return{wi\
dth:300,height:Ic,ms:1,padding:[10,28,0,0],legend:{show:!1},cursor:{y:!1,dra\
g:{x:!1,y:!1}},hooks:{setCursor:[({cursor:i})=>n(i.idx??void 0)]},scales:{x:\
{range:({data:[i]})=>{let l=i[i.length-1]??0;return[Math.min(i[0]??0,l-Ep),l\
]}},y:{range:(i,l,a)=>[0,Wa(Math.max(2,a))]}},axes:[{...r,size:26,space:90,g\
rid:{show:!1},values:(i,l)=>l.map($n)},{...r,size:62,grid:{stroke:()=>o("lin\
e"),width:1},splits:(i,l,a,u)=>[0,u/2,u],values:(i,l)=>l.map(t)}],series:[{}\
,...e.map(([,i])=>({stroke:()=>o(i),width:2,points:{show:!1},...e.length===1\
&&{fill:()=>\`\${o(i)}22\`}}))]}}var qc={records:100,seconds:5},Ip=6e4;funct\
ion ul(e){return e.skipped-(e.erased??0)}function Hc(e){let{active:t,activeM\
ax:n=0,startsMax:o=0,hasStartsLeft:r=!1}=e;return n>0&&t>=n||o>0&&!r}functio\
n zc(e){let t=e.filter(({paused:r})=>!r),n=({waiting:r,workers:i})=>r>0&&i.l\
ength===0,o=t.filter(r=>!n(r)&&r.oldestMs>=Ip);return{dead:e.filter(({dead:r\
})=>r>0),skipped:e.filter(r=>ul(r)>0),paused:e.filter(({paused:r})=>r),unser\
ved:t.filter(n),limited:o.filter(Hc),slow:o.filter(r=>!Hc(r))}}function Wc({\
lag:e,deleted:t=0},n){return t>0?"deleted":e>=Math.max(qc.records,qc.seconds\
*n)?"behind":void 0}function Ts(e,t){let n=new Set(e.map(({log:o,name:r})=>\`\
\${o}/\${r}\`));return e.filter(({log:o,name:r})=>{for(let i=t(o)-1;i>0;i-=1\
)if(!n.has(\`\${Ca(o,i)}/\${r}\`))return!0;return!1})}function Nr(...e){let{\
paused:t,unserved:n,slow:o,limited:r,...i}=zc(e),l=oe(i.dead,f=>f.dead),a=oe\
(i.skipped,ul),u=[];if(l>0&&u.push({tone:"bad",text:xe(l,"dead job")}),a>0&&\
u.push({tone:"bad",text:xe(a,"skipped job")}),t.length>0&&u.push({tone:"warn\
",text:"Paused"}),n.length>0&&u.push({tone:"warn",text:"No workers"}),o.leng\
th>0){let f=Math.max(...o.map(m=>m.oldestMs));u.push({tone:"warn",text:\`Job\
s wait \${dt(f)}\`})}if(r.length>0){let f=Math.max(...r.map(m=>m.oldestMs));\
u.push({tone:"plain",text:\`Limited: jobs wait \${dt(f)}\`})}return u}functi\
on Rs(e,t){let n=Wc(e,t??0);return n==="deleted"?[{tone:"bad",text:"Unread r\
ecords deleted"}]:n==="behind"?[{tone:"warn",text:"Reader behind"}]:[]}funct\
ion er(e){return e.some(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}functi\
on Ls(e){let t=Or(e,({name:n})=>Ye(n));return new Map([...t].map(([n,o])=>[n\
,oe(o,r=>r.rate??0)]))}function Dr(e,t){return Rs(e,oe(e.topics,({topic:n})=\
>t.get(n)??0))}var cl={tone:"warn",text:"Queue misses partitions"};function \
Gc(e,t,n){let o=Or(t??[],({log:l})=>Ye(l)),r=Or(n??[],({log:l})=>Ye(l)),i=t!\
==void 0&&n!==void 0;return Array.from(Or(e,l=>Ye(l.name)),([l,a])=>{let[u]=\
a,f=u.rate===null?null:oe(a,y=>y.rate??0),m=qp(o.get(l)??[]),h=r.get(l)??[],\
b=Ts(h,y=>y===l?a.length:1);return{name:l,id:u.id,rate:f,slowest:m,isChecked\
:i,partitions:a.length,records:oe(a,y=>y.endOffset-y.startOffset),hasHoles:a\
.some(Jt),bytes:oe(a,y=>y.bytes),concerns:[...Nr(...h),...b.length>0?[cl]:[]\
,...m===void 0?[]:Rs(m,f)]}})}function qp(e){return Array.from(Or(e,({name:n\
})=>n).values(),n=>({...n[0],lag:oe(n,({lag:o})=>o),deleted:oe(n,({deleted:o\
=0})=>o)})).sort((n,o)=>o.deleted-n.deleted||o.lag-n.lag)[0]}function Or(e,t\
){let n=new Map;for(let o of e){let r=t(o),i=n.get(r);i===void 0?n.set(r,[o]\
):i.push(o)}return n}function tr(e){return re(e,async(t,n)=>{let o=await t.j\
son(ne(["logs",e])),i=(await t.list(["logs"],{prefix:\`\${e}~\`})).filter(({\
name:l})=>Ye(l)===e);return i.sort((l,a)=>Ze(l.name)-Ze(a.name)),Io([o,...i]\
,n)})}function dl(e,...t){return ne(["groups","-",...t],{name:e})}var nr=new\
 Qt(void 0),fo=new Qt(void 0);le.listen(()=>{nr.set(void 0),fo.set(void 0)})\
;var Bc="The node hasn't said yet what you may do.",Hp={not_applied:"Nothing\
 was changed.",unknown:"The change may have been made."};function It(e,t="wr\
ite"){let n=ne(e===void 0?["dashboard","rights"]:["logs",e,"rights"]),{value\
:o}=re(n,async r=>r.json(n),{everyMs:3e4});return o===void 0?Bc:o[t==="write\
"?"reason":"adminReason"]??void 0}function Os({reason:e}){return e===void 0|\
|e===Bc?null:s("p",{class:"notice plain",children:[s("strong",{children:"You\
 can't change anything here."})," ",e]})}function fl({detail:e}){return e>1}\
function Ie(e){let{refusal:t}=e,[n,o]=X(!1),r=async()=>{t!==void 0&&fo.set({\
tone:"bad",text:t}),!(t!==void 0||n)&&(fo.set(void 0),"form"in e?nr.set(e.fo\
rm):e.question?nr.set({...e.question,change:e.change}):(o(!0),fo.set(await Q\
c(e.change)),o(!1)))};return s("button",{type:"button",class:e.isDangerous?"\
danger":e.isPrimary?"primary":void 0,"aria-label":e.label,"aria-disabled":t!\
==void 0||n,title:t,onClick:i=>fl(i)||void r(),onKeyDown:i=>i.repeat&&i.key=\
=="Enter"&&i.preventDefault(),children:e.children})}async function Qc(e){try\
{return{tone:"good",text:await e()}}catch(t){let{message:n,outcome:o}=sn(t);\
return{tone:"bad",text:\`\${n} \${Hp[o??""]??""}\`}}finally{oo()}}function U\
c(){let e=eo(nr),t=eo(fo);return s(L,{children:[e&&s(zp,{shown:e}),s("div",{\
id:"result",role:"status",children:t&&s("p",{class:\`notice \${t.tone}\`,chi\
ldren:[s("span",{children:R(t.text,500)}),s("button",{type:"button",onClick:\
()=>fo.set(void 0),children:"Dismiss"})]})})]})}function zp({shown:e}){let t\
=Ke(null),[n,o]=X(""),[r,i]=X(void 0);bn(()=>t.current?.showModal(),[]);let \
l="change"in e?e.name:void 0,a=r!=="busy"&&(l===void 0||n.trim()===l),u=()=>\
{t.current?.close(),nr.value===e&&nr.set(void 0)},f=async m=>{i("busy"),"cha\
nge"in e&&u();let h=await Qc("change"in e?e.change:async()=>e.submit(m));if(\
h.tone==="bad"&&t.current?.open===!0){i(h);return}u(),fo.set(h)};return s("d\
ialog",{ref:t,"aria-labelledby":"question",onClose:u,children:s("form",{auto\
complete:"off",onSubmit:m=>{m.preventDefault(),a&&f(m.currentTarget)},childr\
en:[s("h2",{id:"question",children:e.title}),e.body,l!==void 0&&s(Wp,{name:l\
,onType:o}),typeof r=="object"&&s("p",{class:"notice bad",role:"alert",child\
ren:R(r.text,500)}),s("div",{class:"row end",children:[s("button",{type:"but\
ton",onClick:u,children:"Cancel"}),s("button",{type:"submit",class:"change"i\
n e?"primary danger":"primary","aria-disabled":!a,children:e.verb})]})]})})}\
function Wp(e){return s("label",{children:[s("span",{children:["Type ",s("co\
de",{children:R(e.name)})," to confirm"]}),s("input",{type:"text",spellcheck\
:!1,autocapitalize:"off",onInput:t=>e.onType(t.currentTarget.value)})]})}fun\
ction or({fields:e,values:t}){return s("div",{class:"settings",children:e.ma\
p(n=>s(Gp,{field:n,value:t[n.name]}))})}function Gp(e){let{field:t,value:n}=\
e,o=os();return s("div",{children:[s("label",{for:o,children:t.title}),"choi\
ces"in t?s("select",{id:o,name:t.name,children:t.choices.map(([r,i])=>s("opt\
ion",{value:String(r),selected:r===n,children:i}))}):s(Bp,{id:o,field:t,valu\
e:typeof n=="number"?n:void 0})]})}function Bp(e){let{id:t,field:n,value:o}=\
e,{name:r,title:i,units:l,hasNoLimit:a=!1}=n,[,u]=Ri(o??0,l);return s(L,{chi\
ldren:[s("div",{class:"quantity",children:[s("input",{id:t,name:r,type:"numb\
er",min:0,step:l?"any":1,required:o!==void 0,placeholder:o===void 0?"default\
":"",defaultValue:o===void 0?"":String(o/u),"aria-describedby":a?\`\${t}-not\
e\`:void 0}),l&&s("select",{name:\`\${r}-unit\`,"aria-label":\`\${i}: unit\`\
,children:l.map(([f,m])=>s("option",{value:m,selected:m===u,children:f}))})]\
}),a&&s("span",{class:"note",id:\`\${t}-note\`,children:"0 is no limit"})]})\
}function Jc(e){return new Lt({code:"invalid-request",detail:e,outcome:null}\
)}function rr(e,{fields:t,values:n}){let o=iu(t,n,r=>Ae(e,r));if(typeof o=="\
string")throw Jc(o);return o}function Ns(e){return s("label",{children:[e.ti\
tle,s("input",{name:e.name,type:"text",required:!0,spellcheck:!1,autocapital\
ize:"off"})]})}function Ar(e,t){let n=Ae(e,t).trim();if(/^\\.{0,2}$/.test(n)\
)throw Jc("A name can't be empty, or one or two dots.");return n}function ml\
(e){let{compactAfterMs:t,tombstoneMs:n}={...Vo,...e};return[["Compaction",e.\
compact===!0?"on":"off"],["Compact after",t===0?"no delay":ln(t)],["Tombston\
es stay",ln(n)]]}function Kc({log:e,partitions:t,refusal:n}){let[o,r]=X({cou\
nt:0}),i=async()=>{let f=[];for(let h of t){let b=await Vt(...Yc(h,{waitMs:0\
}));f.push({...Xe(await b.text()),log:h})}return r({count:o.count+1,passes:f\
}),\`Started to compact \${t.length===1?"":\`all \${S(t.length)} partitions \
of \`}\${e.name}.\`},l=e.compact===!0,a=s(Ie,{change:i,refusal:n??(l?void 0:\
"Turn compaction on first."),children:"Compact now"}),u=[...ml(e),...l?Qp(t)\
:[]];return s(ue,{id:"compaction",title:"Compaction",tools:a,children:s("div\
",{class:"card-body",children:[s("p",{class:"note",children:["Compaction kee\
ps only the newest record of each key. Offsets don't change."," ",s("a",{hre\
f:ce({tab:"settings"}),children:"Go to the settings"})]}),s(Re,{as:"list",fa\
cts:u}),o.passes&&s(Up,{first:o.passes},o.count)]})})}function Qp(e){let t=(\
{startOffset:r,compactedOffset:i=0})=>Math.max(r,i),n=oe(e,r=>r.endOffset-t(\
r)),o=["Compacted up to",\`offset \${S(oe(e,t))}\`];return[...e.length===1?[\
o]:[],["Not compacted yet",xe(n,"record")]]}function Yc({name:e,id:t},n){let\
 o=JSON.stringify({...n,logId:t});return[ne(["logs",e,"compaction"]),{method\
:"POST",body:o}]}function Up({first:e}){let[t,n]=X(!1),o=re("passes",async(u\
,f=e)=>{let m=[...f];for(let[h,{log:b,offset:y,isDone:v}]of f.entries()){if(\
v)continue;let P=await u.json(...Yc(b,{offset:y,waitMs:1e3}));if(m[h]={...P,\
log:b},!P.isDone)break}return m},{everyMs:200,isPaused:t}),r=o.value??e;!t&&\
r.every(u=>u.isDone)&&n(!0);let i=oe(r,({progress:u})=>u)/r.length,l=Ge(oe(r\
,({log:u})=>u.bytes)),a=Ge(oe(r,({bytes:u})=>u));return s(L,{children:[s("p"\
,{id:"pass",role:"status",children:t?\`The pass has ended. The size went fro\
m \${l} to \${a}.\`:"Compacting\\u2026"}),!t&&s("progress",{"aria-label":"Co\
mpacted",value:i,max:1}),s(me,{of:o,what:"the progress"})]})}function Zc(){l\
et e={fields:Mi,values:{keys:!1,compact:!1}},t=async o=>{let r=Ar(o,"name");\
return await us(ne(["logs",r]),rr(o,e),\`The log \${r}\`),Ut(Y(["logs",r])),\
\`Created the log \${r}.\`},n=s(L,{children:[s(Ns,{title:"Name",name:"name"}\
),s(or,{...e})]});return s(Ie,{form:{title:"Create a log",body:n,verb:"Creat\
e",submit:t},refusal:It(void 0,"admin"),isPrimary:!0,children:"Create a log"\
})}function Ds({topic:e}){let t=tr(e),n=It(e,"admin"),o=t.value?.logs??[],[r\
]=o;if(r===void 0)return s(me,{of:t,what:"the settings"});let{id:i,retention\
Ms:l,retentionBytes:a,keys:u}=r;return s(ue,{id:"settings",title:"Settings",\
tools:s(L,{children:[s(Kp,{log:r,partitions:o,refusal:n}),s(Yp,{log:r,partit\
ions:o,refusal:n})]}),children:s("div",{class:"card-body",children:[s(Xc,{lo\
g:r,partitions:o}),s(Re,{as:"list",facts:[["Retention by age",l===0?"no limi\
t":ln(l)],["Retention by size",a===0?"no limit":Ge(a)],["Index by key",u===!\
0?Jp(o):"off"],...ml(r),...du(r,o),["Id",i]]})]})})}function Jp(e){let t=oe(\
e,n=>n.endOffset-(n.indexedOffset??n.endOffset));return t>0?\`on; this node \
still has to index \${xe(t,"record")}\`:"on"}function Xc({log:e,partitions:t\
}){return t.length===1?null:s("p",{children:["These settings apply to each o\
f the ",S(t.length)," partitions of the topic"," ",R(e.name),"."]})}function\
 Kp({log:e,partitions:t,refusal:n}){let{name:o,id:r,retentionMs:i,retentionB\
ytes:l,keys:a=!1,compact:u=!1}=e,{compactAfterMs:f,tombstoneMs:m}={...Vo,...\
e},h={retentionMs:i,retentionBytes:l,keys:a,compact:u,compactAfterMs:f,tombs\
toneMs:m},{localMs:b=0,localBytes:y=0}=e,v={fields:Mi,values:{...h,localMs:b\
,localBytes:y}},P=async D=>{let x=JSON.stringify(rr(D,v));return x==="{}"?"N\
othing was changed.":(await Vt(ne(["logs",o,"cursors"],{logId:r})).catch(xi)\
,await ft(ne(["logs",o]),{method:"PUT",body:x}),\`Changed the settings of \$\
{t.length===1?"":\`all \${S(t.length)} partitions of \`}\${o}.\`)},M=s(L,{ch\
ildren:[s(Xc,{log:e,partitions:t}),s(or,{...v}),s("p",{class:"note",children\
:"A lower retention deletes the older records permanently. So does compactio\
n, with all but the newest record of each key. Records beyond a local limit \
stay only in the bucket, if there is one."})]});return s(Ie,{form:{title:\`C\
hange the settings of \${R(o)}\`,body:M,verb:"Save",submit:P},refusal:n,labe\
l:"Change the settings",children:"Change"})}function Yp({log:{name:e,id:t},p\
artitions:n,refusal:o}){let r=n.length===1?"log":"topic",i=n.length===1?"":\`\
all \${S(n.length)} partitions with \`,l=oe(n,f=>f.endOffset-f.startOffset),\
a=async()=>(await ft(ne(["logs",e],{id:t}),{method:"DELETE"}),Ut(Y([]),"repl\
ace"),\`Deleted the \${r} \${e}.\`),u=s("p",{children:["This deletes ",i,ss(\
n),xe(l,"record"),", and the ",r,"'s cursors, queues and schedules. You can'\
t undo it."]});return s(Ie,{change:a,refusal:o??(t===0?"The default log can'\
t be deleted.":void 0),question:{title:\`Delete the \${r} \${R(e)}?\`,body:u\
,verb:"Delete",name:e},isDangerous:!0,children:["Delete the ",r]})}var Zp=20\
,ed={...eu,...Ci};function As(e){let t={fields:Ti,values:ed},n=async r=>{let\
[i,l]=[e.log?.name??Ar(r,"log"),Ar(r,"name")],a=Ae(r,"from"),u=a==="offset"?\
Number(Ae(r,"offset")):a,f=["logs",i,"queues",l],m={...rr(r,t),from:u,logId:\
e.log?.id};return await us(ne(f),m,\`The queue \${l}\`),Ut(Y(f)),\`Created t\
he queue \${l}.\`},o=s(L,{children:[s(Xp,{...e}),s(Ns,{title:"Name",name:"na\
me"}),s(eg,{}),s(or,{...t})]});return s(Ie,{form:{title:"Create a queue",bod\
y:o,verb:"Create",submit:n},refusal:It(e.log?.name),isPrimary:e.log===void 0\
,children:"Create a queue"})}function Xp({log:e,logs:t}){let[n,o]=X(""),r=e?\
?t.find(({name:l})=>l===n.trim()),i=t.filter(({name:l})=>l.includes(n)).slic\
e(0,Zp);return s(L,{children:[e===void 0&&s("label",{children:["Log",s("inpu\
t",{name:"log",list:"log-names",required:!0,spellcheck:!1,autocapitalize:"of\
f",onInput:l=>o(l.currentTarget.value)})]}),s("datalist",{id:"log-names",chi\
ldren:i.map(({name:l})=>s("option",{value:l}))}),r?.partitions!==void 0&&s("\
p",{class:"notice warn",role:"status",children:["The queue gets only the rec\
ords of partition ",Ze(r.name),". The topic"," ",R(Ye(r.name))," has ",S(r.p\
artitions)," partitions, and each needs its own queue."]})]})}function eg(){\
let[e,t]=X(!1);return s("div",{class:"settings",children:[s("label",{childre\
n:["First job",s("select",{name:"from",onChange:n=>t(n.currentTarget.value==\
="offset"),children:[s("option",{value:"earliest",children:"the oldest recor\
d"}),s("option",{value:"latest",children:"the next new record"}),s("option",\
{value:"offset",children:"at an offset"})]})]}),e&&s("label",{children:["Off\
set",s("input",{name:"offset",type:"number",min:0,required:!0})]})]})}functi\
on td(e){let{queue:t}=e,{only:n,activeMax:o,startsMax:r,startsPerMs:i}={...C\
i,...t},l=\`\${S(r)} in \${dt(i)}\`,a=s(L,{children:[s(tg,{...e}),s(ng,{...e\
})]});return s(ue,{id:"settings",title:"Settings",tools:a,children:s("div",{\
class:"card-body",children:s(Re,{as:"list",facts:[["Attempts",S(t.attempts)]\
,["First backoff",dt(t.backoffMs)],["Longest backoff",dt(t.backoffMsMax)],["\
Lease",dt(t.leaseMs)],["Dead jobs stay",dt(t.deadMs)],["Order",t.order==="ke\
y"?"by key":"none"],["Jobs of a key",n==="newest"?"only the newest":"all"],[\
"Most active jobs",o===0?"no limit":S(o)],["Most starts",r===0?"no limit":l]\
,["Id",t.id]]})})})}function tg({queue:e,refusal:t}){let{log:n,name:o,id:r,w\
orkers:i,...l}=e,a={fields:Ti,values:{...ed,...l}},u=async m=>{let h=rr(m,a)\
;if(Object.keys(h).length===0)return"Nothing was changed.";let b=JSON.string\
ify({...h,id:r});return await ft(ne(["logs",n,"queues",o]),{method:"PUT",bod\
y:b}),\`Changed the settings of \${o}.\`},f=s(or,{...a});return s(Ie,{form:{\
title:\`Change the settings of \${R(o)}\`,body:f,verb:"Save",submit:u},refus\
al:t,label:"Change the settings",children:"Change"})}function ng({queue:e,re\
fusal:t}){let{log:n,name:o,id:r,waiting:i,active:l,delayed:a,dead:u}=e,f=asy\
nc()=>(await ft(ne(["logs",n,"queues",o],{id:r}),{method:"DELETE"}),Ut(Y(["l\
ogs",n],{tab:"queues"}),"replace"),\`Deleted the queue \${o}.\`),m=s("p",{ch\
ildren:["The queue has ",xe(i+l+a+u,"unfinished job"),". The records stay in\
 the log ",R(n),". A worker that starts later may create the queue again, an\
d then gets jobs that were already done."]});return s(Ie,{change:f,refusal:t\
,question:{title:\`Delete the queue \${R(o)}?\`,body:m,verb:"Delete",name:o}\
,isDangerous:!0,children:"Delete the queue"})}var og={tone:"plain",text:"Sti\
ll counting"},nd=[["Waiting",({waiting:e})=>e],["Active",({active:e})=>e],["\
Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",({done:e})=>e],["W\
orkers",({workers:e})=>e.length]];function rg(e){let t=n=>Nr(n).concat(e.has\
(n)?cl:[]);return[{title:"Name",cell:({log:n,name:o})=>s(L,{children:[s("a",\
{href:Y(["logs",n,"queues",o]),children:R(o)}),s("span",{class:"sub",childre\
n:R(n)})]}),rank:({name:n})=>n},{title:"Status",kind:"wide",cell:n=>s(Kt,{of\
:t(n).concat(n.counting?og:[])}),rank:n=>er(t(n))},...nd.map(([n,o])=>({titl\
e:n,kind:"number",cell:r=>S(o(r)),rank:o}))]}function $r(e){let t=e===void 0\
?["queues"]:["logs",e,"queues"];return re(t.join("/"),async n=>n.list(t))}fu\
nction pl(e){return nd.map(([t,n])=>{let o=e&&oe(e,n);return[t,_e(o,S),t==="\
Dead"&&!!o&&"bad"]})}function od({logs:e}){let t=$r();return s(L,{children:[\
s(et,{title:"Queues",children:s(As,{logs:e})}),s(Re,{as:"tiles",facts:pl(t.v\
alue)}),s(gl,{queues:t,logs:e})]})}function gl(e){let{queues:t,logs:n=[],too\
ls:o}=e,r=new Map(n.map(({name:l,partitions:a})=>[Ye(l),a])),i=Ts(t.value??[\
],l=>r.get(l)??1);return s(L,{children:[s(me,{of:t,what:"the queues"}),s(Ct,\
{title:"All queues",columns:rg(new Set(i)),tools:o,rows:t.value,hasFailed:t.\
problem!==void 0,idOf:({id:l})=>l,textOf:({log:l,name:a})=>\`\${l}/\${a}\`,o\
rder:"Status",empty:"There are no queues. Create one, or start a worker."})]\
})}var sd=({records:e})=>e,rd=({slowest:e})=>e?.lag??-1,sg=[{title:"Name",ce\
ll:({name:e,partitions:t})=>s(L,{children:[s("a",{href:Y([t>1?"topics":"logs\
",e]),children:R(e)}),t>1&&s("span",{class:"sub",children:xe(t,"partition")}\
)]}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({concerns:e,isChe\
cked:t})=>t||e.length>0?s(Kt,{of:e}):"\\u2013",rank:e=>er(e.concerns)*1e15+(\
e.concerns.length>0?rd(e):0)},{title:"Records/s",kind:"number",cell:({rate:e\
})=>_e(e,rn),rank:({rate:e})=>e??0},{title:"Records",kind:"number",cell:e=>r\
s(e.records,e.hasHoles),rank:sd},{title:"Size",kind:"number",cell:({bytes:e}\
)=>Ge(e),rank:({bytes:e})=>e},{title:"Slowest reader",kind:"long",cell:({slo\
west:e})=>e?s(ig,{cursor:e}):"\\u2013"},{title:"Lag",kind:"number",cell:({sl\
owest:e})=>_e(e?.lag,S),rank:rd}];function ig({cursor:e}){let{log:t,name:n,g\
roup:o}=e,r=o===void 0?Y(["logs",t],{tab:"cursors"}):Y(["groups",o]);return \
s("a",{href:r,children:R(o??n)})}function id({logs:e}){let t=re("cursors",as\
ync u=>u.list(["cursors"]),{isPaused:e.value===void 0}),n=$r(),o=kn(()=>e.va\
lue&&Gc(e.value.logs,t.value,n.value),[e.value,t.value,n.value]),r=t.value&&\
o?.filter(({concerns:u})=>u.length>0).length,i=t.value&&oe(t.value,u=>u.lag)\
,l=o?.some(u=>u.hasHoles)===!0,a=n.value&&oe(n.value,u=>u.dead);return s(L,{\
children:[s(et,{title:"Logs",children:s(Zc,{})}),s(me,{of:e,what:"the logs"}\
),s(me,{of:t,what:"the cursors"}),s(me,{of:n,what:"the queues"}),s("div",{cl\
ass:"summary",children:[s(Re,{as:"tiles",facts:[["Logs",_e(o?.length,S)],[Ao\
(l),_e(o&&oe(o,sd),S)],["Size",_e(o&&oe(o,({bytes:u})=>u),Ge)],["Need attent\
ion",_e(r,S),!!r&&"warn"],["Total lag",_e(i,S)],["Dead jobs",_e(a,S),!!a&&"b\
ad"]]}),s(hl,{title:"Appends to all logs",of:e.value})]}),s(uu,{}),s(Ct,{tit\
le:"All logs",columns:sg,rows:o,hasFailed:e.problem!==void 0,idOf:({id:u})=>\
u,textOf:({name:u,slowest:f})=>\`\${u} \${f?.group??f?.name??""}\`,order:"St\
atus",empty:"There are no logs that you may read."})]})}function hl(e){let t\
=[["Records/s","blue"]];return s(co,{title:e.title,lines:t,points:e.of?.poin\
ts,format:rn})}var lg=1e3,ag=5e3;function ld(e){let{status:t}=e,n=xr(t===voi\
d 0);if(t===void 0)return s(et,{title:"Cluster"});let{tone:o,title:r,text:i}\
=ds(t),l=t.readOnly||t.leader===null;return s(L,{children:[s(et,{title:"Clus\
ter",children:s("span",{class:"note",children:["Id ",s("code",{children:t.cl\
usterId??"none yet"})]})}),s("p",{id:"verdict",class:\`notice \${o}\`,childr\
en:[s("strong",{children:[r,"."]})," ",R(i)]}),s(Re,{as:"tiles",facts:[["Lea\
der",R(t.leader?.name??"none")],["Writes",l?"refused":"accepted",l&&"bad"],[\
"Term",S(t.term)],["Commit index",S(t.commitIndex)],["Applied index",S(t.app\
liedIndex)],["End of default",S(t.endOffset)]]}),s(cg,{status:t}),s("div",{c\
lass:"pair",children:[s(hl,{title:"Appends to all logs",of:e.logs.value}),s(\
fg,{status:t})]}),s(cu,{of:n}),s(kr,{findings:n?.findings??[]})]})}var $s=({\
node:e},t)=>t===e.id&&e.name===Fo.value;function ad(e){let t=Xa(e.httpAddr,l\
ocation);return t===void 0?s(L,{children:R(e.name)}):s("a",{href:t,children:\
R(e.name)})}function yl(e){return e!==null?s(L,{children:S(e)}):s("span",{cl\
ass:"note",children:"unknown"})}var ug=[{title:"Role",cell:({role:e,voter:t}\
)=>s(L,{children:[s("span",{class:\`chip \${e}\`,children:e}),s("span",{clas\
s:"sub",children:t?"voter":"no vote"})]})},{title:"Health",cell:({alive:e,la\
stContactMs:t})=>s(L,{children:[s(De,{tone:e?"good":"bad",children:e?"reacha\
ble":"unreachable"}),s("span",{class:"sub",children:t===null?"":t===0?"now":\
\`\${dt(t)} ago\`})]})},{title:"Lag in entries",kind:"number",cell:({lag:e})\
=>(e??0)<lg?yl(e):s("b",{class:"warn",children:yl(e)})},{title:"Match index"\
,kind:"number",cell:({matchIndex:e})=>yl(e)},{title:"gRPC address",cell:({rp\
cAddr:e})=>s("code",{children:R(e)})}];function cg({status:e}){let{members:t\
,node:n,leader:o,source:r}=e,i=\`As only \${R(n.name)} sees them, because it\
 has no contact with a leader\`,l=r==="leader"?"As the leader sees them":i,a\
=$s(e,o?.id)?"As this node, the leader, sees them":l;return s(ue,{id:"member\
s",title:"Members",tools:s("span",{class:"note",children:a}),children:s(ht,{\
title:"Members",columns:[{title:"Member",cell:f=>{let m=Object.entries(f.tag\
s??{}).map(h=>h.join("="));return s(L,{children:[$s(e,f.id)?R(f.name):s(ad,{\
...f}),$s(e,f.id)&&s("span",{class:"note",children:" this node"}),s("code",{\
class:"sub",children:R([f.httpAddr,...m].join(" "))})]})}},...ug],rows:t.toS\
orted((f,m)=>f.name.localeCompare(m.name,"en",{numeric:!0})),idOf:({id:f})=>\
f,empty:"This node doesn't belong to a cluster yet."})})}function dg(e,t){le\
t n={atMs:Be.wallNow(),histogram:Ha(e)},{samples:o=[],points:r}=t??{},i=o.fi\
lter(u=>u.atMs>=n.atMs-ag),l=i[0]??o.at(-1),a=[.5,.99].map(u=>za(l?.histogra\
m,n.histogram,u)).map(u=>u&&u*1e3);return{samples:[...i,n],points:no(r,{atMs\
:n.atMs,values:a})}}function fg({status:e}){let{leader:t}=e,n=$s(e,t?.id),{v\
alue:o,problem:r}=re("metrics",async(l,a)=>dg(await l.text("metrics"),a),{ha\
sRates:!0,weight:4,isPaused:!n});return s(co,{title:"Append latency",lines:[\
["p50","blue"],["p99","amber"]],points:o?.points,format:dt,children:[n?r?.me\
ssage??"Appends that this node answered, estimated from buckets.":"Only the \
leader measures appends.",!n&&t&&s(L,{children:[" See ",s(ad,{...t}),"."]})]\
})}var ud=5,mg={stable:"good",rebalancing:"warn",empty:"plain"};function bl(\
e=""){return re(e,async t=>t.list(["groups"],{topic:e}))}function _l({state:\
e}){return s(De,{tone:mg[e],children:e})}function cd({logs:e}){return s(L,{c\
hildren:[s(et,{title:"Groups"}),s(wl,{groups:bl(),logs:e})]})}function wl(e)\
{let{groups:t}=e,n=Ls(e.logs);return s(L,{children:[s(me,{of:t,what:"the gro\
ups"}),s(Ct,{title:"All groups",columns:[{title:"Name",cell:({name:r})=>s("a\
",{href:Y(["groups",r]),children:R(r)}),rank:({name:r})=>r},{title:"Status",\
kind:"wide",cell:r=>s(Kt,{of:Dr(r,n)}),rank:r=>er(Dr(r,n))},{title:"State",c\
ell:({state:r})=>s(_l,{state:r})},{title:"Members",kind:"number",cell:({memb\
erCount:r})=>S(r),rank:({memberCount:r})=>r},{title:"Lag",kind:"number",cell\
:r=>s(qo,{...r}),rank:({lag:r})=>r},{title:"Topics",kind:"long",cell:({topic\
s:r})=>s(pg,{topics:r})}],rows:t.value,hasFailed:t.problem!==void 0,idOf:({n\
ame:r})=>r,textOf:({name:r,topics:i})=>[r,...i.map(({topic:l})=>l)].join(" "\
),order:"Status",empty:"There are no groups. A group appears when a Kafka co\
nsumer joins it."})]})}function pg({topics:e}){let t=e.length-ud;return s("s\
pan",{class:"row",children:[e.slice(0,ud).map(({topic:n})=>s("a",{href:Y(["t\
opics",n]),children:R(n)})),t>0&&s("span",{class:"note",children:["and ",S(t\
)," more"]}),e.length===0&&"\\u2013"]})}function dd(e){let t=dl(e.name),n=re\
(t,async i=>i.json(t)),o=n.problem?.code==="unknown-cursor",r=o?void 0:n.val\
ue;return s(L,{children:[s(et,{title:e.name,above:[["Groups",Y(["groups"])]]\
,beside:r&&s(Kt,{of:Dr(r,Ls(e.logs))})}),s(me,{of:o?{problem:n.problem}:n,wh\
at:"this group"}),r&&s(gg,{group:r})]})}function gg({group:e}){let{state:t,m\
emberCount:n,topics:o,partitions:r,lag:i,deleted:l=0}=e,a=le.value.query.tab\
==="members"?"members":"lag";return s(L,{children:[s(Re,{as:"tiles",facts:[[\
"State",s(_l,{state:t})],["Members",S(n)],["Topics",S(o.length)],["Partition\
s",S(r.length)],["Lag",S(i)],["Deleted unread",S(l),l>0&&"bad"]]}),s(Vn,{cur\
rent:a,tabs:[["lag","Lag"],["members","Members",S(n)]]}),a==="lag"&&s(hg,{gr\
oup:e}),a==="lag"&&s(yg,{group:e}),a==="members"&&s(bg,{group:e})]})}functio\
n hg({group:e}){let t=It();return s(ue,{id:"topics",title:"Topics",children:\
s(ht,{title:"Topics",columns:[{title:"Topic",cell:({topic:o})=>s("a",{href:Y\
(["topics",o]),children:R(o)})},{title:"Lag",kind:"number",cell:({lag:o})=>S\
(o)},{title:"Actions",kind:"actions",cell:({topic:o})=>s(wg,{group:e,topic:o\
,refusal:t})}],rows:e.topics,idOf:({topic:o})=>o,empty:"The group hasn't rea\
d a topic yet."})})}function yg({group:e}){let t=new Map(e.members.map(o=>[o\
.id,o]));return s(Ct,{title:"Partitions",columns:[{title:"Name",cell:({topic\
:o,partition:r,log:i,offset:l})=>s(L,{children:[s("a",{href:Y(["logs",i],{fr\
om:l??""}),children:["Partition ",r]}),s("span",{class:"sub",children:R(o)})\
]}),rank:({topic:o,partition:r})=>\`\${o} \${r}\`},{title:"Offset",kind:"num\
ber",cell:({offset:o})=>_e(o,S)},{title:"End offset",kind:"number",cell:({en\
dOffset:o})=>S(o)},{title:"Lag",kind:"number",cell:o=>s(qo,{...o}),rank:({la\
g:o})=>o??-1},{title:"Member",kind:"long",cell:({member:o})=>R(t.get(o??"")?\
.clientId||(o??"\\u2013"),200)},{title:"Last moved",kind:"tight",cell:({move\
dAt:o})=>o===null?"\\u2013":s(bt,{at:o})}],rows:e.partitions,idOf:({log:o})=\
>o,textOf:({log:o,member:r})=>\`\${o} \${r??""}\`,order:"Name",empty:"The gr\
oup has no partitions."})}function bg({group:e}){let t=new Map;for(let{membe\
r:i,lag:l}of e.partitions)t.set(i,(t.get(i)??0)+(l??0));let n=({id:i})=>t.ge\
t(i)??0;return s(Ct,{title:"Members",columns:[{title:"Name",cell:({clientId:\
i,instanceId:l,id:a})=>s(L,{children:[R(l??i,200)," ",s("span",{class:"sub",\
children:R(a,300)})]}),rank:({clientId:i,instanceId:l})=>l??i},{title:"Host"\
,kind:"tight",cell:({host:i})=>s("code",{children:R(i,100)})},{title:"Lag",k\
ind:"number",cell:i=>S(n(i)),rank:n},{title:"Partitions",kind:"long",cell:i=\
>s(_g,{...i})}],rows:e.members,idOf:({id:i})=>i,textOf:({id:i,clientId:l,ins\
tanceId:a,host:u})=>[i,l,a,u].join(" "),order:"Name",empty:e.memberCount>0?"\
You may not read all topics of the members, so they aren't shown.":"The grou\
p has no members."})}function _g({assigned:e}){return s(L,{children:[e.map((\
{topic:t,partitions:n})=>s("div",{children:[R(t,249),": ",n.join(", ")]})),e\
.length===0&&"none"]})}function wg(e){let{group:t,topic:n,refusal:o}=e,r=asy\
nc a=>{let u=Ae(a,"to"),f=u==="time"?Math.max(0,new Date(Ae(a,"time")).getTi\
me()):u,m=JSON.stringify({topic:n,to:f}),h=await ft(dl(t.name,"reset"),{meth\
od:"POST",body:m}),{partitions:b}=Xe(await h.text()),y=S(oe(b,v=>v.lag));ret\
urn\`Reset \${xe(b.length,"partition")} of \${n}. The lag is \${y} now.\`},i\
="The group has members. Stop them first.",l=\`Reset the group \${R(t.name)}\
?\`;return s(Ie,{form:{title:l,body:s(vg,{topic:n}),verb:"Reset",submit:r},r\
efusal:o??(t.memberCount>0?i:void 0),label:\`Reset in \${R(n)}\`,children:"R\
eset"})}function vg({topic:e}){let[t,n]=X(!1);return s(L,{children:[s("p",{c\
hildren:["This moves the group in all partitions of the topic ",R(e),". If y\
ou move it back, it gets records again. If you move it forward, it skips rec\
ords."]}),s("label",{children:["Move to",s("select",{name:"to",onChange:o=>n\
(o.currentTarget.value==="time"),children:[s("option",{value:"earliest",chil\
dren:"the oldest record"}),s("option",{value:"latest",children:"the end"}),s\
("option",{value:"time",children:"the first record from a time on"})]})]}),t\
&&s("label",{children:["Time",s("input",{name:"time",type:"datetime-local",s\
tep:1,max:"9999-12-31T23:59",required:!0})]})]})}function sr(e){let{name:t,p\
artitions:n}=e.log,o=Ye(t);return n===void 0&&o===t?null:s("p",{class:"notic\
e plain partition",children:[s("strong",{children:["Partition ",Ze(t)," ",n!\
==void 0&&\`of \${S(n)}\`]})," ","of the topic ",s("a",{href:Y(["topics",o])\
,children:R(o)}),". ",e.children]})}var xg={not_applied:"Nothing was appende\
d.",unknown:"It may have been appended. It's safe to press Append again: not\
hing is appended twice.",applied:"It was appended."},kg="The log was deleted\
 and created again. To append to it, open this form again.";function fd(e){l\
et[t]=X(e.log),n=e.refusal??(t.id===e.log.id?void 0:kg),o=Ke(null),r=Ke(void\
 0),[i,l]=X(void 0),a=f=>o.current?.querySelector(\`[name=\${f}]\`)?.focus()\
;bn(()=>a("message"),[]);let u=async()=>{if(o.current===null||n!==void 0||i=\
=="busy")return;let f=Pg(o.current);if(typeof f!="string"){a(f.field),l(s("p\
",{class:"fault",children:R(f.fault)}));return}l("busy"),r.current?.body!==f\
&&(r.current={body:f,key:\`dashboard-\${Ma.uuid()}\`});let{said:m,isAppended\
:h}=await Mg(t,r.current);h&&(r.current=void 0),l(m),oo()};return s(ue,{id:"\
append",title:"Append a record",tools:s(ze,{to:ce({append:""}),children:"Clo\
se"}),children:s("form",{ref:o,class:"card-body",autocomplete:"off",onKeyDow\
n:f=>Sg(f,u),onSubmit:f=>{f.preventDefault(),u()},children:[s(Cg,{}),s("div"\
,{class:"row",children:[s("button",{type:"submit",class:"primary","aria-disa\
bled":n!==void 0||i==="busy",title:n,onClick:f=>fl(f)&&f.preventDefault(),ch\
ildren:"Append"}),s("span",{class:"note",children:n??"or press Ctrl+Enter"})\
]}),s("div",{role:"status",children:i==="busy"?"Appending\\u2026":i})]})})}f\
unction Sg(e,t){if(e.key!=="Enter"||e.isComposing)return;let n=e.ctrlKey||e.\
metaKey;!n&&e.target instanceof HTMLTextAreaElement||((n||e.repeat)&&e.preve\
ntDefault(),n&&!e.repeat&&t())}function Cg(){return s("div",{class:"fields",\
children:[s("label",{class:"whole",children:["Value",s("textarea",{name:"mes\
sage",rows:4,spellcheck:!1})]}),s("label",{children:["Store as",s("select",{\
name:"form",children:[s("option",{children:"Text"}),s("option",{children:"JS\
ON"})]})]}),s("label",{children:["Key (optional)",s("input",{name:"key",type\
:"text",spellcheck:!1})]}),s("label",{children:["Headers (optional)",s("text\
area",{name:"headers",rows:1,spellcheck:!1,placeholder:"name: value"})]})]})\
}function Pg(e){let t=Ae(e,"message"),n=Ae(e,"form")==="JSON";try{n&&Xe(t)}c\
atch(i){return{field:"message",fault:\`This isn't JSON: \${i.message}\`}}let\
 o=new Map;for(let i of Ae(e,"headers").match(/\\S.*/g)??[]){let[,l,a=""]=/^\
([^:]+):\\s*(.*)$/.exec(i)??[];if(l===void 0)return{field:"headers",fault:"W\
rite each header as name: value."};if(o.has(l.trim()))return{field:"headers"\
,fault:"Name each header only once."};o.set(l.trim(),a)}let r=JSON.stringify\
({json:n,key:Ae(e,"key")||void 0,headers:o.size>0?Object.fromEntries(o):void\
 0});return\`{"message":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}async fun\
ction Mg({name:e,id:t},n){let o=t===0?"dashboard/append":ne(["logs",e,"data"\
],{id:t}),{body:r,key:i}=n,l=Be.now();try{let u=await(await Vt(o,{method:"PO\
ST",headers:{"Idempotency-Key":i},body:r})).text(),{offset:f,duplicate:m}=Xe\
(u),h=\` in \${dt(Be.now()-l)}, on the disks of a majority\`;return{said:s("\
p",{class:"notice good",children:[m?"Already appended":"Appended"," at offse\
t"," ",s("a",{href:ce({tab:"",record:f}),children:S(f)}),m?"":h,"."]}),isApp\
ended:!0}}catch(a){let{message:u,outcome:f}=sn(a);n.isInDoubt||=f==="unknown\
";let m=n.isInDoubt&&f!=="applied"?"unknown":f;return{said:s("p",{class:"not\
ice bad",children:\`\${R(u)} \${xg[m??""]??""}\`}),isAppended:!1}}}function \
md(e){let{log:t,cursors:n}=e;return s(L,{children:[s(me,{of:n,what:"the curs\
ors"}),s(Ct,{title:"Cursors",columns:[{title:"Name",cell:r=>s(Tg,{...r}),ran\
k:({name:r,group:i})=>i??r},{title:"Status",kind:"wide",cell:r=>s(Kt,{of:Rs(\
r,t.rate)})},{title:"Offset",kind:"number",cell:({offset:r})=>s("a",{href:Y(\
["logs",t.name],{from:r}),children:S(r)}),rank:({offset:r})=>r},{title:"Lag"\
,kind:"number",cell:r=>s(qo,{...r}),rank:({lag:r})=>r},{title:"Holder",cell:\
({holder:r})=>R(r??"\\u2013")},{title:"Last moved",kind:"tight",cell:({moved\
At:r})=>s(bt,{at:r})},{title:"Actions",kind:"actions",cell:r=>s(Rg,{...e,cur\
sor:r})}],rows:n.value,hasFailed:n.problem!==void 0,idOf:({id:r})=>r,textOf:\
({name:r,group:i,holder:l})=>\`\${i??r} \${l??""}\`,order:"Lag",empty:"This \
log has no cursors. A cursor appears when a reader first saves its place."})\
]})}function Tg({name:e,group:t}){return t===void 0?s(L,{children:R(e)}):s(L\
,{children:[s("a",{href:Y(["groups",t]),children:R(t)})," ",s("span",{class:\
"sub",children:"Kafka group"})]})}function Rg({log:e,refusal:t,cursor:n}){le\
t o=R(n.group??n.name),r=async a=>{let u=Number(Ae(a,"offset")),f=JSON.strin\
gify({offset:u,reset:!0,id:n.id,logId:e.id});return await ft(ne(["logs",e.na\
me,"cursors",n.name]),{method:"PUT",body:f}),\`The cursor \${o} is at offset\
 \${S(u)} now.\`},i=n.holder===null?void 0:"A reader holds this cursor. Stop\
 it first.",l=s(Lg,{log:e,cursor:n});return s(Ie,{refusal:t??i,label:\`Reset\
 \${o}\`,form:{title:\`Reset the cursor \${o}?\`,body:l,verb:"Reset",submit:\
r},children:"Reset"})}function Lg(e){let{startOffset:t}=e.log,{offset:n,lag:\
o,deleted:r=0}=e.cursor,i=Math.max(e.log.endOffset,n+r+o),[l,a]=X(String(n))\
;return s(L,{children:[s("p",{children:["It is at offset ",S(n),". If you mo\
ve it back, its reader gets records again. If you move it forward, its reade\
r skips records."]}),s("p",{children:"Stop its readers first. A running Kafk\
a consumer would overwrite the new offset."}),s(sr,{log:e.log,children:"The \
other partitions stay as they are."}),s("label",{children:["New offset",s("i\
nput",{name:"offset",type:"number",required:!0,min:t,max:i,value:l,onInput:u\
=>a(u.currentTarget.value)})]}),s("div",{class:"row",children:[s("button",{t\
ype:"button",onClick:()=>a(String(t)),children:["Start: ",S(t)]}),s("button"\
,{type:"button",onClick:()=>a(String(i)),children:["End: ",S(i)]})]})]})}var\
 mo={row:300,card:2e4},Vs=4096,pd=200;function po({record:e,max:t=80}){let{k\
ey:n,keyBytes:o}=e;return o!==void 0?s(xl,{base64:o,max:t/4}):n===void 0||n=\
==""?s("span",{class:"note",children:n===""?"empty":"\\u2013"}):s("code",{ch\
ildren:vl(n,t)})}function vl(e,t){return R(e,t)+(e.length>t?"\\u2026":"")}fu\
nction xl({base64:e,max:t}){return s(L,{children:[s(De,{children:"bytes"}),"\
 ",s("code",{children:Ea(e,t)})]})}function In({record:e}){let{message:t,for\
m:n}=e;if(e.isRemoved)return s(De,{tone:"warn",children:"removed"});if(yr(e)\
)return s(De,{tone:"warn",children:"key erased"});if(n==="null")return s(De,\
{children:"no value"});if(n==="bytes")return s(xl,{base64:t,max:16});if(t===\
"")return s("span",{class:"note",children:"empty"});let o=t.length-mo.row;re\
turn s(L,{children:[s("code",{class:"preview",children:R(t,mo.row)}),o>0&&s(\
"span",{class:"note",children:xe(o,"more character")})]})}function Es(e){let\
{log:t,offset:n}=e,o=vr(t,{offset:n}),r=re(o,async m=>La(await m.text(o)),{e\
veryMs:1/0}),i=re(o,Ua(t,n),{everyMs:1/0,isPaused:!Jt(t)}),[l,a]=i.value??[n\
-1,n+1],u=Ke(null);ct(()=>{let m=document.activeElement;return()=>{m instanc\
eof HTMLElement&&m.focus({preventScroll:!0})}},[]),ct(()=>{u.current?.contai\
ns(document.activeElement)||u.current?.focus()},[n]);let f=s(ze,{to:ce({reco\
rd:"",as:""}),children:"Close"});return s("div",{class:"beside",ref:u,tabInd\
ex:-1,children:s(ue,{id:"record",title:\`Record \${S(n)}\`,tools:f,children:\
[s(me,{of:r,what:"this record"}),r.value&&s(Og,{record:r.value,path:o}),s("d\
iv",{class:"card-foot",children:[s(ze,{to:l>=t.startOffset&&ce({record:l}),c\
hildren:"Previous"}),s(ze,{to:a<t.endOffset&&ce({record:a}),children:"Next"}\
),s(ze,{to:t.endOffset>0&&ce({record:t.endOffset-1}),children:"Newest"})]})]\
})})}function Og({record:e,path:t}){if(e.isRemoved)return s("div",{class:"ca\
rd-body",children:s("p",{children:[s(In,{record:e})," Compaction or an erasu\
re has removed this record. No other record ever gets its offset."]})});let{\
timestamp:n,producedAtMs:o,form:r,message:i,headers:l={}}=e,a=Object.entries\
(l).map(([h,b])=>({name:h,value:b})),u=e.headerList??a,f=[["Time",s(bt,{at:n\
})]];o!==void 0&&f.push(["Producer's time",$o(o)]),f.push(["Key",s(po,{recor\
d:e,max:mo.card})]);let m=r==="bytes"?Ge(atob(i).length):xe(i.length,"charac\
ter");return f.push(["Value",r==="null"?s(In,{record:e}):\`\${r}, \${m}\`]),\
s("div",{class:"card-body",children:[s(Re,{as:"list",facts:f}),yr(e)&&s("p",\
{class:"note",children:"This is the tombstone of an erasure, which removes t\
he key's earlier records. Later, it is removed too."}),u.length>0&&s("h3",{c\
hildren:"Headers"}),u.length>0&&s(Re,{as:"list",facts:u.slice(0,pd).map(Ng)}\
),r!=="null"&&s(Dg,{record:e,path:t}),s("p",{class:"note",children:[i.length\
>mo.card||u.length>pd?"This is only a part. ":"",s("a",{href:t,onClick:cs,ch\
ildren:"Show all as JSON"})]})]})}function Ng({name:e,value:t,encoding:n}){l\
et o=vl(e,1e3);return t===null?[o,s(De,{children:"no value"})]:n==="base64"?\
[o,s(xl,{base64:t,max:Vs})]:[o,s("code",{children:vl(t,mo.card)})]}function \
Dg({record:e,path:t}){let{message:n,form:o}=e,r=kn(()=>o==="bytes"?void 0:Aa\
(n,mo.card),[e]),i=[...r?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],l=i\
.find(f=>f===le.value.query.as)??i[0],a={Accept:"application/octet-stream"},\
u=re(t,async f=>{let m=await f.blob(t,{headers:a}),h=$a(new Uint8Array(await\
 m.slice(0,Vs).arrayBuffer()));return m.size>Vs?\`\${h}
\${xe(m.size-Vs,"more byte")}\`:h},{everyMs:1/0,isPaused:l!=="Bytes"});retur\
n s(L,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(f=>s("a",{href:ce({as:f}),"aria-current":f===l?"true":void 0,ch\
ildren:f}))}),s(me,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:l==="Bytes"?"dump":"",children:[l==="JSON"&&r?.m\
ap(({kind:f,text:m})=>s("span",{class:f,children:R(m)})),l==="Text"&&R(n,mo.\
card),l==="Bytes"&&u.value]})]})}var Ag=[{title:"Offset",kind:"tight",cell:(\
{offset:e})=>s("a",{href:ce({record:e}),"aria-label":\`Read offset \${e}\`,c\
hildren:S(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>s(bt,{at:e}\
)},{title:"Key",cell:e=>s(po,{record:e})},{title:"Value",kind:"wide",cell:e=\
>s(In,{record:e})}];function gd({log:e}){let{from:t="",key:n="",record:o=""}\
=le.value.query,r=t==="",i=\`\${t} \${n}\`,[l,a]=X(void 0);bn(()=>a(void 0),\
[i]);let u=l===i,f=re(i,r?Ya(e,n):Ka(e,t,n),r?{everyMs:500,everyMsMax:3e3,is\
Paused:u}:{everyMs:1/0}),{value:m,problem:h}=f,b=u?"Paused":m&&!h?"Live":"Co\
nnecting",y=to(o),v=r&&s(L,{children:[s(De,{tone:b==="Live"?"good":"plain",c\
hildren:b}),s("button",{type:"button",onClick:()=>a(u?void 0:i),children:u?"\
Resume":"Pause"})]}),P=r?m?.records.at(-1)?.offset:void 0;return s("div",{cl\
ass:y===void 0?"split":"split open",children:[y!==void 0&&s(Es,{log:e,offset\
:y}),s(ue,{id:"records",title:r?"Newest records":"Records",tools:v,children:\
[s("div",{class:"toolbar",children:[s(Fg,{}),s(Vg,{log:e,page:m})]}),s(me,{o\
f:f,what:"the records"}),h?.code==="keys-not-kept"&&s("p",{class:"card-body"\
,children:s("a",{href:Y(["logs",e.name],{tab:"search",key:n}),children:"Sear\
ch without an index"})}),s(ht,{title:r?"Records, newest first":"Records, old\
est first",columns:Ag,rows:r?m?.records.toReversed():m?.records,idOf:({offse\
t:M})=>M,chosenId:y,empty:r?$g(e,n):"There are no records on this page.",has\
Failed:h!==void 0})]}),s(Ho,{text:P===void 0?"":\`Newest offset: \${P}.\`,ev\
eryMs:2e4})]})}function $g(e,t){let{startOffset:n,endOffset:o}=e;return t===\
""||n===o?"There are no records yet.":\`None of \${ss([e])}\${xe(o-n,"record\
")} has this key.\`}function Vg(e){let{from:t="",key:n=""}=le.value.query,{l\
og:o,page:r}=e,i=r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),l=\`\
before:\${i}\`,a=r?.next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r?.\
startOffset??0);return s("nav",{class:"row","aria-label":"Pages of records",\
children:[n!==""&&s(ze,{to:ce({key:"",from:""}),children:["Clear key ",R(n,3\
0)]}),s(ze,{to:t!=="earliest"&&ce({from:"earliest"}),children:"Oldest"}),s(z\
e,{to:n===""&&u&&ce({from:l}),children:"Older"}),s(ze,{to:t!==""&&a<o.endOff\
set&&ce({from:a}),children:"Newer"}),s(ze,{to:t!==""&&ce({from:""}),children\
:"Follow"})]})}function Eg(e,t){if(e==="Key")return ce({key:t,from:"",record\
:""});if(e==="Offset"){let o=to(t);return o===void 0?void 0:ce({key:"",from:\
o,record:o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))return ce({from\
:\`timestamp:\${n.toISOString()}\`,record:""})}function Fg(){let[e,t]=X(le.v\
alue.query.key?"Key":"Offset"),[n,o]=X(!1),r=l=>{let a=Eg(e,Ae(l,"place"));o\
(a===void 0),a!==void 0&&Ut(a)},i={name:"place","aria-label":e,"aria-invalid\
":n};return s("form",{class:"row",autocomplete:"off",onSubmit:l=>{l.preventD\
efault(),r(l.currentTarget)},children:[s("select",{"aria-label":"Jump to",va\
lue:e,onChange:l=>{t(l.currentTarget.value),o(!1)},children:["Offset","Time"\
,"Key"].map(l=>s("option",{value:l,children:l}))}),e==="Time"?s("input",{...\
i,type:"datetime-local",step:1},e):s("input",{...i,type:"text",placeholder:e\
==="Key"?"order-7":"0"},e),s("button",{type:"submit",children:"Go"}),n&&s("p\
",{class:"fault",role:"alert",children:e==="Time"?"Enter a day and a time.":\
"An offset is a whole number from 0."})]})}var hd={pending:["warn","Some mem\
ber still has the records"],"values-removed":["plain","Only the tombstone st\
ill has the key"],done:["good","No member has the key or its records"]},jg=[\
{title:"Offset",kind:"tight",cell:({offset:e})=>S(e),rank:e=>e.offset},{titl\
e:"Started",kind:"tight",cell:({startedAt:e})=>s(bt,{at:e})},{title:"State",\
kind:"long",cell:({state:e})=>s(L,{children:[s(De,{tone:hd[e][0],children:e}\
),s("span",{class:"sub",children:hd[e][1]})]})},{title:"Waits for",kind:"lon\
g",cell:({waitsFor:e,unseenBy:t})=>s(L,{children:[R(e.join("; "),1e3)||"\\u2\
013",t&&s("span",{class:"sub",children:["Not yet seen by ",R(t.join(", "),1e\
3)]})]})}];function yd(e){let{log:t,refusal:n}=e,o=re(t.name,async i=>Ig(i,t\
),{isPaused:n!==void 0}),r=\`\${xe(t.erasing??0,"erasure")} under way.\`;ret\
urn s(L,{children:[s(qg,{...e}),s(me,{of:o,what:"the erasures"}),s(Ct,{title\
:"Erasures",columns:jg,rows:n===void 0?o.value:[],hasFailed:o.problem!==void\
 0,idOf:({offset:i})=>i,textOf:({offset:i,state:l})=>\`\${i} \${l}\`,order:"\
Offset",empty:n===void 0?"No key has been erased.":\`\${r} \${n}\`})]})}asyn\
c function Ig(e,{name:t,id:n}){let o=[];for(let r=0;r!==null;){let i=ne(["lo\
gs",t,"erasures"],{logId:n,from:r,isPassive:"true"}),l=await e.json(i);o.pus\
h(...l.erasures),r=l.next}return o}function qg({log:e,partitions:t,refusal:n\
}){let{name:o,id:r,keys:i=!1,tombstoneMs:l=Vo.tombstoneMs}=e,[a,u]=X(""),[f,\
m]=X(""),h=async()=>{let M=JSON.stringify({key:a,logId:r,...f!==""&&{encodin\
g:f}}),D=await ft(ne(["logs",o,"erasures"]),{method:"POST",body:M});return u\
(""),\`Started the erasure \${S(Xe(await D.text()).offset)}.\`},b=t.length==\
=1?"":\`all \${S(t.length)} partitions of \`,y=\`"\${R(a,500)}"\`,v=s(L,{chi\
ldren:[s("p",{children:["This removes all records of the key ",s("code",{cla\
ss:"exact",children:y})," from"," ",b+R(o),", on every member. You can't und\
o it."]}),s("p",{class:"note",children:["A tombstone with the key stays for \
",ln(l),". Backups aren't changed."]})]}),P=i?void 0:"Turn on the index by k\
ey in the settings first.";return s(ue,{id:"erase",title:"Erase a key",child\
ren:s("div",{class:"card-body",children:[s("p",{class:"note",children:["An e\
rasure permanently removes all records that a key has so far. ",P]}),s("div"\
,{class:"row",children:[s("input",{type:"text","aria-label":"Key to erase",p\
laceholder:"Key",spellcheck:!1,autocapitalize:"off",autocomplete:"off",value\
:a,onInput:M=>u(M.currentTarget.value)}),s("select",{"aria-label":"Form of t\
he key",onChange:M=>m(M.currentTarget.value),children:[s("option",{value:"",\
children:"text"}),s("option",{value:"base64",children:"bytes in base64"})]})\
,s(Ie,{change:h,refusal:n??P??(a===""?"Type a key first.":void 0),question:{\
title:\`Erase a key in \${R(o)}?\`,body:v,verb:"Erase",name:o},isDangerous:!\
0,children:"Erase the key"})]})]})})}function Fs({name:e}){let t=tr(e),n=It(\
e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void 0)return s(me,{of:t,what:"c\
ompaction and erasures"});let i=o.some(({compact:l,erasing:a})=>(l??a)!==voi\
d 0);return s(L,{children:[i&&s(lu,{codes:["compaction-behind","compaction-w\
ith-retention","erasure-stuck"]}),s(Kc,{log:r,partitions:o,refusal:n}),s(yd,\
{log:r,partitions:o,refusal:n})]})}var Hg=50,bd=30;function js(e){let{log:t}\
=e,{from:n}=le.value.query,o={logId:t.id,after:n,limit:Hg},r=ne(["logs",t.na\
me,"schedules"],o),i=re(r,async u=>u.json(r)),l=[{title:"Name",cell:u=>s(zg,\
{...u})},{title:"Rule",kind:"wide",cell:u=>s(Wg,{...u})},{title:"Next run",k\
ind:"tight",cell:({nextMs:u})=>_d(u)},{title:"Last run",kind:"tight",cell:({\
lastMs:u})=>_d(u)},{title:"Last record",kind:"number",cell:({lastOffset:u})=\
>u===null?"\\u2013":s("a",{href:Y(["logs",t.name],{from:u,record:u}),childre\
n:S(u)})},{title:"Actions",kind:"actions",cell:({name:u})=>s(Gg,{...e,name:u\
})}],a=i.value?.next??void 0;return s(ue,{id:"schedules",title:"Schedules",c\
hildren:[s(me,{of:i,what:"the schedules"}),s(ht,{title:"Schedules",columns:l\
,rows:i.value?.schedules,hasFailed:i.problem!==void 0,idOf:({name:u})=>u,emp\
ty:\`This log has no \${n===void 0?"":"more "}schedules.\`}),(n!==void 0||a!\
==void 0)&&s("div",{class:"card-foot",children:[s(ze,{to:n!==void 0&&ce({fro\
m:""}),children:"First"}),s(ze,{to:a!==void 0&&ce({from:a}),children:"Next"}\
)]})]})}function _d(e){return e===null?"\\u2013":s(bt,{at:new Date(e).toISOS\
tring()})}function zg({name:e,key:t}){let n=R(t,bd)+(t.length>bd?"\\u2026":"\
");return s(L,{children:[R(e)," ",t!==e&&s("span",{class:"sub",children:["ke\
y ",n]})]})}function Wg({cron:e,timeZone:t="UTC",everyMs:n=0}){return e===vo\
id 0?s(L,{children:["every ",ln(n)]}):s(L,{children:[s("code",{children:R(e,\
200)})," ",s("span",{class:"sub",children:R(t)})]})}function Gg({log:e,refus\
al:t,name:n}){let o=R(n),r=async()=>{let l=ne(["logs",e.name,"schedules",n],\
{logId:e.id});return await ft(l,{method:"DELETE"}),\`Deleted the schedule \$\
{o}.\`},i=s("p",{children:"Its records stay in the log. A program that decla\
res it at its start will create it again."});return s(Ie,{change:r,refusal:t\
,label:\`Delete \${o}\`,question:{title:\`Delete the schedule \${o}?\`,body:\
i,verb:"Delete"},isDangerous:!0,children:"Delete"})}var wd={records:1e4,char\
acters:32*2**20},Is=class{logCount;hasHoles;searched=0;matchCount=0;matches=\
[];#t=0;#e;#n;#o;constructor(t,n,o){let{contains:r,key:i,since:l,until:a}=n,\
u=l===""?"earliest":\`timestamp:\${l}\`,f=a===""?"":\`timestamp:\${a}\`;this\
.logCount=t.length,this.hasHoles=t.some(Jt),this.#e=t.map(m=>({log:m,from:u,\
to:f})),this.#n={contains:r,key:i,scan:"true"},this.#o=o}get isDone(){return\
 this.#e.length===0}get isFull(){return this.matches.length>=wd.records||thi\
s.#t>=wd.characters}get total(){let t=({log:n,from:o,to:r})=>(typeof r=="num\
ber"?r:n.endOffset)-(typeof o=="number"?o:n.startOffset);return this.searche\
d+oe(this.#e,n=>Math.max(0,t(n)))}dropMatches(){this.matches=[],this.#t=0}as\
ync run(t,n){for(let[o]=this.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=\
await this.#r(o,t);if(t.aborted)return;this.#s(o,r),n()}}async#r({log:t,from\
:n,to:o},r){try{return await this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){\
if(i.code!=="offset-trimmed")throw i;return this.#o(t,{...this.#n,from:"earl\
iest",to:o},r)}}#s({log:t,to:n},o){let{records:r,next:i,from:l,to:a}=Eo(o);i\
f(i===null||l===void 0||a===void 0)throw new Error("it doesn't say how far t\
he search has come");let u=Da(o),f=r.map((m,h)=>({log:t,record:m,text:u[h]??\
""}));f.length>0&&(this.matches=[...this.matches,...f].sort(Bg)),this.matchC\
ount+=f.length,this.#t+=oe(u,({length:m})=>m),this.searched+=Math.min(i,a)-l\
,this.#e.shift(),i<a&&this.#e.push({log:t,from:i,to:t.compact===!0?n:a})}lin\
es(){return this.matches.map(({log:t,text:n})=>\`{\${this.logCount>1?\`"part\
ition":\${Ze(t.name)},\`:""}\${n.slice(1)}
\`)}};function Bg(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||Ze(e.log.name\
)-Ze(t.log.name)}function qs({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=le.value.query,l={contains:t,key:n,since:o,until:r},a=\
JSON.stringify(l),[u,f]=X(0);return s(L,{children:[s(ue,{id:"search",title:"\
Search",children:s(Ug,{criteria:l,onStart:h=>{let b=Qg(h),y=Object.values(b)\
.join("")==="";Ut(Y(le.value.path,{tab:"search",...b,all:y?1:""})),f(u+1)}})\
}),t+n+o+r+i!==""&&s(Kg,{logs:e,criteria:l},\`\${u} \${a}\`)]})}function Qg(\
e){let t=r=>Ae(e,r)&&new Date(Ae(e,r)).toISOString(),[n,o]=[Ae(e,"contains")\
,Ae(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fun\
ction Ug(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text",\
spellcheck:!1,autocapitalize:"off"},l={type:"datetime-local",step:1,max:"999\
9-12-31T23:59"},a=u=>u&&$o(Date.parse(u)).replace(" ","T").slice(0,19);retur\
n s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefau\
lt(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",childre\
n:[s("label",{children:["Text in the value",s("input",{name:"contains",...i,\
defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i,\
defaultValue:n},n)]}),s("label",{children:["Appended from",s("input",{name:"\
since",...l,defaultValue:a(o)},o)]}),s("label",{children:["Appended before",\
s("input",{name:"until",...l,defaultValue:a(r)},r)]})]}),s("div",{class:"row\
",children:[s("button",{type:"submit",class:"primary",children:"Search"}),s(\
"span",{class:"note",children:"Every field is optional. Upper and lower case\
 differ."})]})]})}function Jg({logs:e,criteria:t}){let n=kn(()=>new Is(e,t,a\
sync(f,m,h)=>(await Vt(vr(f,m),{signal:h})).text()),[]),[o,r]=X(!0),[i,l]=X(\
void 0),[,a]=X({});ct(()=>{if(!o)return;let f=new AbortController,m=h=>{f.si\
gnal.aborted||(l(h),r(!1))};return l(void 0),n.run(f.signal,()=>a({})).then(\
()=>m(),h=>m(sn(h))),()=>f.abort()},[o]);let u=()=>{!o&&n.isFull&&n.dropMatc\
hes(),r(!o)};return{search:n,isRunning:o&&!n.isDone,problem:i,toggle:u}}func\
tion Kg(e){let{logs:t}=e,{search:n,isRunning:o,problem:r,toggle:i}=Jg(e),{re\
cord:l="",partition:a=""}=le.value.query,u=to(l),f=t.find(({name:P})=>Ze(P)=\
==Number(a))??t[0],{rows:m,foot:h}=al(n.matches),b=Yg(n,o,t[0]),y=n.isFull?"\
Drop these and continue":"Continue",v=s(L,{children:[!n.isDone&&s("button",{\
type:"button",onClick:i,children:o?"Stop":y}),m.length>0&&s("button",{type:"\
button",onClick:()=>Xg(n,t[0]?.name??""),children:["Download ",xe(n.matches.\
length,"record")]})]});return s("div",{class:u===void 0?"split":"split open"\
,children:[u!==void 0&&f&&s(Es,{log:f,offset:u}),s(ue,{id:"matches",title:"M\
atches",tools:v,children:[s("div",{class:"card-body",children:[s("p",{id:"pr\
ogress",children:b}),!n.isDone&&s("progress",{"aria-label":"Searched records\
",value:n.searched,max:n.total}),r&&s("p",{class:"notice warn",role:"alert",\
children:[s("strong",{children:"The search has failed."})," ",R(r.message,50\
0)]})]}),m.length>0&&s(ht,{title:"Matches, oldest first",columns:Zg(n.logCou\
nt>1),rows:m,idOf:P=>\`\${P.log.name} \${P.record.offset}\`,chosenId:\`\${f?\
.name??""} \${l}\`,empty:""}),h]}),s(Ho,{text:b,everyMs:5e3})]})}function Yg\
(e,t,n){let{searched:o,total:r,matchCount:i,matches:l,logCount:a}=e,u=n?.par\
titions===void 0?"":\` in partition \${Ze(n.name)}\`,f=a>1?\` in all \${S(a)\
} partitions\`:u,m=\`\${xe(r,e.hasHoles?"offset":"record")}\${f}\`,h=i>1?"ma\
tch":"matches",b=i-l.length,y=b>0?\` The page has dropped \${S(b)} of the ma\
tches.\`:"";if(e.isDone&&r===0)return\`There are no records to search\${f}.\`\
;if(e.isDone)return\`\${i===0?"None":S(i)} of \${m} \${h}.\${y}\`;let v=t?"S\
earched":"Stopped after",P=e.isFull?" The page can't hold more.":"",M=\`\${S\
(i)} found so far.\`;return\`\${v} \${S(o)} of \${m}. \${M}\${y}\${P}\`}func\
tion Zg(e){return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o\
}})=>{let r=e?Ze(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;retu\
rn s("a",{href:ce({record:o,partition:r}),"aria-label":\`Read offset \${o}\$\
{i}\`,children:S(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(bt,{\
at:n.timestamp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>Ze(\
n.name)}]:[],{title:"Key",cell:({record:n})=>s(po,{record:n})},{title:"Value\
",kind:"wide",cell:({record:n})=>s(In,{record:n})}]}function Xg(e,t){let n=d\
ocument.createElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{ty\
pe:"application/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click\
(),Be.setTimer(6e4,()=>URL.revokeObjectURL(n.href))}function vd({name:e}){le\
t t=ne(["logs",e]),n=re(t,async(u,f)=>Io([await u.json(t)],f)),o=It(e),r=n.p\
roblem?.code==="unknown-log",i=n.value?.logs[0],l=r?void 0:i,a=le.value.quer\
y.append!==void 0;return s(L,{children:[s(et,{title:e,above:[["Logs",Y([])]]\
,children:l&&s("a",{class:"button primary",href:ce({append:a?"":1}),"aria-ex\
panded":a,children:"Append a record"})}),s(me,{of:r?{problem:n.problem}:n,wh\
at:"this log"}),l&&s(sr,{log:l,children:eh(e)}),l&&s(th,{log:l}),s(Os,{reaso\
n:o}),a&&i&&s(fd,{log:i,refusal:o}),l&&s(nh,{log:l,refusal:o},l.id)]})}funct\
ion eh(e){let{tab:t}=le.value.query;return t==="settings"?"The settings belo\
ng to the whole topic.":t==="removal"&&Ye(e)===e?"This tab covers the whole \
topic.":"This page covers only this partition."}function th({log:e}){let{ind\
exedOffset:t,endOffset:n}=e;return t===void 0?null:s("p",{id:"indexing",clas\
s:"notice plain",children:[s("strong",{children:"This node is still building\
 the index by key."})," It has reached offset"," ",S(t)," of ",S(n),"."]})}f\
unction nh(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=re(n,async\
 m=>m.list(["logs",n,"cursors"])),l=$r(n),a=le.value.query.tab,u=["search","\
cursors","queues","schedules","removal","settings"].find(m=>m===a)??"records\
",f=i.value?.length?Math.max(...i.value.map(m=>m.lag)):void 0;return s(L,{ch\
ildren:[s(Re,{as:"tiles",facts:[["Records/s",_e(t.rate,rn)],[Ao(Jt(t)),S(r-o\
)],["Size",Ge(t.bytes)],["Start offset",S(o)],["End offset",S(r)],["Largest \
lag",_e(f,S)]]}),s(Vn,{current:u,tabs:[["records","Records"],["search","Sear\
ch"],["cursors","Cursors",_e(i.value?.length,S)],["queues","Queues",_e(l.val\
ue?.length,S)],["schedules","Schedules"],["removal","Compact and erase"],["s\
ettings","Settings"]]}),u==="records"&&s(gd,{log:t}),u==="search"&&s(qs,{log\
s:[t]}),u==="cursors"&&s(md,{...e,cursors:i}),u==="queues"&&s(gl,{queues:l,t\
ools:s(As,{log:t,logs:[]})}),u==="schedules"&&s(js,{...e}),u==="removal"&&s(\
Fs,{name:n}),u==="settings"&&s(Ds,{topic:Ye(n)})]})}var xd=\`
--
\`;function kd(e){let t=e?.lastIndexOf(xd)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+xd.length)}}function Sd({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],l=o.findLast(u=>u.startsWit\
h("caused by ")),a=n.includes(i)?n:\`\${n} \${r}\`;return l===void 0||l.ends\
With(n)?a:\`\${a}, \${l}\`}var oh=25,Sl=["dead","delayed","waiting","active"\
],kl={state:"delayed",run:["Run","run"]},Cd={dead:{state:"dead",title:"Dead \
jobs",run:["Retry","retry"]},waiting:{state:"waiting",title:"Waiting jobs"},\
active:{state:"active",title:"Active jobs"},delayed:{...kl,title:"Delayed jo\
bs"},retries:{...kl,title:"Retries",part:{hasFailed:"true",others:"Jobs that\
 are planned for later stay as they are."}},planned:{...kl,title:"Planned jo\
bs",part:{hasFailed:"false",others:"Retries stay as they are."}}},rh={title:\
"Worker",cell:({worker:e="\\u2013"})=>R(e)};function Pd(e){let[t,n]=X(!1);re\
turn t?s(Vr,{...e,list:"delayed"},"all"):s(L,{children:[s(Vr,{...e,list:"ret\
ries",onOlder:()=>n(!0)}),s(Vr,{...e,list:"planned"})]})}function Vr(e){let{\
queue:t,list:n}=e,{state:o,title:r,part:i}=Cd[n],[l,a]=n==="retries"?[n,"ret\
riesFrom"]:["jobs","from"],u=le.value.query[a],f={id:t.id,from:u,hasFailed:i\
?.hasFailed,limit:oh},m=ne(["logs",t.log,"queues",t.name,o],f),h=re(m,async \
v=>Eo(await v.text(m)));ct(()=>{h.problem?.code==="unsafe-change"&&e.onOlder\
?.()});let b=h.value?.next??void 0,y=i?u!==void 0||h.value?.records[0]:t[o]>\
0;return s(ue,{id:l,title:r,tools:y&&s(Md,{...e}),children:[s(me,{of:h,what:\
"the jobs"}),s(ht,{title:r,columns:sh(e),rows:h.value?.records,hasFailed:h.p\
roblem!==void 0,idOf:({offset:v})=>v,empty:\`There are no \${u===void 0?"":"\
more "}\${r.toLowerCase()}.\`}),(u!==void 0||b!==void 0)&&s("div",{class:"ca\
rd-foot",children:[s(ze,{to:u!==void 0&&ce({[a]:""}),children:"First"}),s(ze\
,{to:b!==void 0&&ce({[a]:b}),children:"Next"})]})]})}function sh(e){let{queu\
e:t,list:n}=e,o=n==="dead"?"Died":"Due";return[{title:"Offset",kind:"tight",\
cell:({offset:r})=>s("a",{href:Y(["logs",t.log],{from:r,record:r}),children:\
S(r)})},{title:"Key",cell:r=>s(po,{record:r})},{title:n==="planned"?"Value":\
"Value and last error",kind:"wide",cell:r=>s(L,{children:[s(In,{record:r}),r\
.error!=null&&s(ih,{text:r.error})]})},...n==="active"?[rh]:[],{title:"Attem\
pts",kind:"number",cell:({attempt:r=0})=>S(r)},{title:o,kind:"tight",cell:({\
diedAt:r,dueAt:i=""})=>s(bt,{at:r??i})},{title:"Actions",kind:"actions",cell\
:({offset:r})=>s(Md,{...e,offset:r})}]}function Md(e){let{queue:t,refusal:n,\
offset:o}=e,{state:r,title:i,part:l,run:[a,u]=[]}=Cd[e.list],f=o===void 0,m=\
f?\`all \${i.toLowerCase()}\`:\`job \${o}\`,h={id:t.id,offsets:o,hasFailed:l\
?.hasFailed},b=["logs",t.log,"queues",t.name,r],y=async(A,C)=>{let U=await f\
t(ne(C,h),{method:A});return xe(Xe(await U.text()).count,"job")},v=l?.others\
??\`The queue has \${xe(t[r],\`\${r} job\`)}.\`,P=f?\`\${v} \`:"",M=s("p",{c\
hildren:[P,"Workers get them as soon as they are free."]}),x=s("p",{children\
:[P,r==="active"&&"The worker is told to stop, but may have done the work. "\
,"A dropped job never runs again. Its record stays in the log."]});return s(\
L,{children:[a&&u&&s(Ie,{change:async()=>\`\${await y("POST",[...b,u])} will\
 run now.\`,refusal:n,label:\`\${a} \${m}\`,...f&&{question:{title:\`\${a} \$\
{m}?\`,body:M,verb:a}},children:f?\`\${a} all\`:a}),s(Ie,{change:async()=>\`\
Dropped \${await y("DELETE",b)}.\`,refusal:n,label:\`Drop \${m}\`,question:{\
title:\`Drop \${m}?\`,body:x,verb:"Drop"},isDangerous:!0,children:f?"Drop al\
l":"Drop"})]})}function ih({text:e}){let t=Sd(kd(e));return s(L,{children:[s\
("code",{class:"error",children:R(t)}),t!==e&&s("details",{children:[s("summ\
ary",{children:"Show the whole error"}),s("code",{class:"error",children:R(e\
)})]})]})}var lh=[["Waiting","blue"],["Active","green"],["Delayed","amber"],\
["Dead","red"]];function ah(e,t){let n=t?.queue.id===e.id?t:void 0,o=Be.wall\
Now(),{waiting:r,active:i,delayed:l,dead:a,done:u}=e,f=br(u-(n?.queue.done??\
0),o-(n?.rates.at(-1)?.atMs??o));return{queue:e,jobs:no(n?.jobs,{atMs:o,valu\
es:[r,i,l,a]}),rates:no(n?.rates,{atMs:o,values:[f]})}}function Td({log:e,na\
me:t}){let n=ne(["logs",e,"queues",t]),o=re(n,async(b,y)=>ah(await b.json(n)\
,y)),r=ne(["logs",e]),i=re(r,async b=>b.json(r),{everyMs:1e4}).value,l=It(e)\
,a=o.problem?.code.startsWith("unknown-")===!0,u=a?void 0:o.value,f=u?.queue\
,m=async()=>{let b=JSON.stringify({id:f?.id,paused:!f?.paused});return await\
 ft(n,{method:"PUT",body:b}),f?.paused?"The queue runs again.":"The queue is\
 paused. Active jobs finish."},h=[["Queues",Y(["queues"])],[e,Y(["logs",e],{\
tab:"queues"})]];return s(L,{children:[s(et,{title:t,above:h,beside:f&&s(Kt,\
{of:Nr(f)}),children:f&&s(Ie,{change:m,refusal:l,children:f.paused?"Resume":\
"Pause"})}),s(me,{of:a?{problem:o.problem}:o,what:"this queue"}),f&&i&&s(sr,\
{log:i,children:"This queue gets no records of the others."}),f?.counting&&s\
("p",{id:"counting",class:"notice plain",children:[s("strong",{children:"The\
 leader is still counting."})," Until it has finished, some delayed jobs cou\
nt as waiting."]}),s(Os,{reason:l}),u&&s(uh,{...u,log:i,refusal:l},f?.id)]})\
}function uh(e){let{queue:t,log:n,refusal:o}=e,r=le.value.query.tab,i=[...Sl\
,"workers","schedules","settings"].find(u=>u===r)??"dead",l=Sl.find(u=>u===i\
),a=t.waiting===0?"\\u2013":dt(t.oldestMs);return s(L,{children:[s(Re,{as:"t\
iles",facts:[...pl([t]).slice(0,-1),["Oldest waiting",a]]}),s("div",{class:"\
pair",children:[s(co,{title:"Jobs",lines:lh,points:e.jobs,format:rn}),s(co,{\
title:"Done",lines:[["Jobs/s","green"]],points:e.rates,format:rn})]}),s(Vn,{\
current:i,tabs:[["dead","Dead",S(t.dead)],["delayed","Delayed",S(t.delayed)]\
,["waiting","Waiting",S(t.waiting)],["active","Active",S(t.active)],["worker\
s","Workers",S(t.workers.length)],["schedules","Schedules"],["settings","Set\
tings"]]}),l==="delayed"&&s(Pd,{queue:t,refusal:o}),l&&l!=="delayed"&&s(Vr,{\
queue:t,list:l,refusal:o}),i==="workers"&&s(ue,{title:"Workers",children:s(h\
t,{title:"Workers",columns:[{title:"Name",cell:({name:u})=>R(u)},{title:"Act\
ive jobs",kind:"number",cell:({active:u})=>S(u)}],rows:t.workers.map((u,f)=>\
({...u,at:f})),idOf:({at:u})=>u,empty:"No worker is connected."})}),i==="sch\
edules"&&n&&s(js,{log:n,refusal:o}),i==="settings"&&s(td,{queue:t,refusal:o}\
)]})}var Rd=({startOffset:e,endOffset:t})=>t-e,ch=[["Records/s",({rate:e})=>\
e??0,rn],["Records",Rd,rs],["Size",({bytes:e})=>e,Ge],["Start offset",({star\
tOffset:e})=>e,S],["End offset",({endOffset:e})=>e,S]],dh=[{title:"Name",cel\
l:({name:e})=>s(L,{children:[s("a",{href:Y(["logs",e]),children:["Partition \
",Ze(e)]}),s("span",{class:"sub",children:R(e)})]}),rank:({name:e})=>e},...c\
h.map(([e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o),Jt(o)),rank:t}))];fu\
nction Ld({name:e}){let t=tr(e),n=t.problem?.code==="unknown-log",o=n?void 0\
:t.value?.logs;return s(L,{children:[s(et,{title:e,above:[["Logs",Y([])]],be\
side:o&&s(De,{children:["Topic with ",xe(o.length,"partition")]})}),s(me,{of\
:n?{problem:t.problem}:t,what:"this topic"}),o&&s(fh,{name:e,logs:o},o[0]?.i\
d)]})}function fh({name:e,logs:t}){let n=bl(e),o=le.value.query.tab,r=["sear\
ch","groups","removal","settings"].find(u=>u===o)??"partitions",i=t[0]?.rate\
===null?null:oe(t,u=>u.rate??0),l=n.value?.flatMap(({topics:u})=>u.filter(({\
topic:f})=>f===e)),a=l?.length?Math.max(...l.map(u=>u.lag)):void 0;return s(\
L,{children:[s(Re,{as:"tiles",facts:[["Records/s",_e(i,rn)],[Ao(t.some(Jt)),\
S(oe(t,Rd))],["Size",Ge(oe(t,({bytes:u})=>u))],["Partitions",S(t.length)],["\
Groups",_e(n.value?.length,S)],["Largest lag",_e(a,S)]]}),s(Vn,{current:r,ta\
bs:[["partitions","Partitions",S(t.length)],["search","Search"],["groups","G\
roups",_e(n.value?.length,S)],["removal","Compact and erase"],["settings","S\
ettings"]]}),r==="partitions"&&s(Ct,{title:"Partitions",columns:dh,rows:t,id\
Of:({id:u})=>u,textOf:u=>\`partition \${Ze(u.name)} \${u.name}\`,order:"Name\
",empty:""}),r==="search"&&s(qs,{logs:t}),r==="groups"&&s(wl,{groups:n,logs:\
t}),r==="removal"&&s(Fs,{name:e}),r==="settings"&&s(Ds,{topic:e}),r==="setti\
ngs"&&s(mh,{name:e})]})}function mh({name:e}){let t=ne(["topics",e]),{value:\
n}=re(t,async r=>r.json(t),{everyMs:1e4}),o=Object.entries(n?.config??{});re\
turn o.length===0?null:s(ue,{title:"Settings from Kafka's clients",children:\
s("div",{class:"card-body",children:s(Re,{as:"list",facts:o.map(([r,i])=>[R(\
r),R(i)])})})})}function Od(e){let t=Ke(null);return bn(()=>{document.title=\
\`\${e.server}: Token needed \\xB7 proglog\`,t.current?.focus()},[e.server])\
,s("main",{class:"sign-in",children:s("form",{class:"card card-body",autocom\
plete:"off",onSubmit:n=>{n.preventDefault(),Fa(Ae(n.currentTarget,"token").t\
rim())},children:[s("img",{src:"dashboard/icon.svg",alt:"",width:"40",height\
:"40"}),s("h1",{children:[e.server," needs a token"]}),s("p",{class:"note",i\
d:"token-note",children:"A token is a secret from the cluster's access file.\
 This page keeps it until you close the tab."}),s("label",{children:["Token"\
,s("input",{ref:t,name:"token",type:"password",autocomplete:"off",required:!\
0,"aria-invalid":e.isRefused,"aria-describedby":"token-fault token-note"})]}\
),e.isRefused&&s("p",{id:"token-fault",class:"fault",children:"The node does\
n't accept this token."}),s("button",{type:"submit",class:"primary",children\
:"Continue"})]})})}var ph=[["Logs",[],"M4 6h16M4 12h16M4 18h10"],["Queues",[\
"queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 17l9 4 9-4"],["Groups",["group\
s"],"M9 5a3 3 0 100 6 3 3 0 000-6M3 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 \
20a6 6 0 00-3-5.2"],["Cluster",["cluster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h\
.1M8 17.5h.1"]];function gh(){let{state:e,token:t}=eo(Cn),n=eo(Fo);return e!\
=="open"?s(Od,{server:n,isRefused:e==="refused"}):s(hh,{server:n,hasToken:t!\
==""})}function hh(e){let{path:t}=eo(le),n=re("cluster",async u=>u.json("clu\
ster",{timeoutMs:5e3})),o=n.value&&ds(n.value),r=n.problem!==void 0,i=Ke(nul\
l),l=t.join("/"),a=Ke(l);return ct(()=>{let u=r?"No answer":\`\${e.server}: \
\${o?.title??"Connecting"}\`;document.title=R([u,...t.slice(-1),"proglog"].j\
oin(" \\xB7 ")),a.current!==l&&(a.current=l,i.current?.focus(),scrollTo(0,0)\
)}),s("div",{class:r?"frame stale":"frame",children:[s("button",{type:"butto\
n",class:"skip",onClick:()=>i.current?.focus(),children:"Skip to the content\
"}),s(bh,{...e,cluster:n,verdict:o}),s("main",{ref:i,tabIndex:-1,children:[r\
&&s(_h,{cluster:n}),!r&&o&&o.tone!=="good"&&l!=="cluster"&&s("p",{class:\`no\
tice \${o.tone}\`,children:[s("strong",{children:[o.title,"."]})," ",R(o.tex\
t)]}),s(yh,{status:n.value})]}),s("footer",{children:["cluster","metrics","r\
eadyz?verbose","openapi.json"].map(u=>s("a",{href:u,onClick:cs,children:["/"\
,u.replace("?verbose","")]}))}),s(Uc,{}),s(Ho,{text:o&&!r?\`\${o.title}. \${\
o.text}\`:"",everyMs:4e3})]})}function yh({status:e}){let{path:t}=le.value,[\
n,o,r,i]=t,l=re("logs",async(f,m)=>Io(await f.list(["logs"]),m),{hasRates:!0\
,isPaused:o!==void 0&&n!=="groups"}),a=l.value?.logs??[],u=t.join("/");if(o=\
==void 0){if(n===void 0||n==="logs"||n==="topics")return s(id,{logs:l});if(n\
==="queues")return s(od,{logs:a});if(n==="groups")return s(cd,{logs:a});if(n\
==="cluster")return s(ld,{status:e,logs:l})}else if(r===void 0){if(n==="logs\
")return s(vd,{name:o},u);if(n==="topics")return s(Ld,{name:Ye(o)},u);if(n==\
="groups")return s(dd,{name:o,logs:a},u)}else if(n==="logs"&&r==="queues"&&i\
)return s(Td,{log:o,name:i},u);return s(et,{title:"There is no such page",ab\
ove:[["Logs",Y([])]]})}function bh(e){let{path:t}=le.value,{problem:n,atMs:o\
}=e.cluster,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]),i=o===void \
0?"No answer":\`As of \${$n(o)}\`;return s("header",{children:[s("a",{class:\
"brand",href:Y([]),children:[s("img",{src:"dashboard/icon.svg",alt:"",width:\
"28",height:"28"})," proglog"]}),s("nav",{"aria-label":"Sections",children:p\
h.map(([l,a,u])=>s("a",{href:Y(a),"aria-current":a[0]===r?"page":void 0,chil\
dren:[s("svg",{viewBox:"0 0 24 24","aria-hidden":"true",children:s("path",{d\
:u})}),l]}))}),s("div",{class:"server",children:[s("span",{id:"server",child\
ren:e.server}),s("span",{id:"health",children:n===void 0?s(De,{tone:e.verdic\
t?.tone??"plain",children:e.verdict?\`Cluster: \${e.verdict.title}\`:"Connec\
ting"}):s(De,{tone:"bad",children:i})}),e.hasToken&&s("button",{type:"button\
",onClick:ja,children:"Forget the token"})]})]})}function _h({cluster:{atMs:\
e,problem:t}}){return s("div",{class:"notice bad banner",role:"alert",childr\
en:[s("p",{children:[s("strong",{children:e===void 0?"No answer.":"Connectio\
n lost."})," ",R(t?.message??"",500)," The page keeps asking."," ",e!==void \
0&&\`It shows data from \${$n(e)}.\`]}),s("button",{type:"button",onClick:oo\
,children:"Retry now"})]})}ma(s(gh,{}),document.getElementById("app")??docum\
ent.body);
`,
};
