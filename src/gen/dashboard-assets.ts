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
var be,ia,hf,$n,pi,Xr,la,Jr,aa,hi,gi,yf,gr=Symbol.for("pv"),es={},ts=[],bf=/\
^m(i|n|o|s|text|space)$/,ua=Array.isArray,ca=ts.slice,Xn=Object.assign;funct\
ion Zn(e){e&&e.parentNode&&e.remove()}function Kr(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:gr,_\
_v:r||++ia,__i:-1,__u:0};return!r&&be.vnode&&be.vnode(i),i}function R(e){ret\
urn e.children}function Yr(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion eo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&eo(e.__,e.__i+1)}function ra(e){(8&e.__g||(e.__g|=8,$n.push(e),Xr++))&&p\
i==be.debounceRendering||((pi=be.debounceRendering)||queueMicrotask)(da)}fun\
ction da(){try{for(var e,t,n,o,r,i,l,a=1;$n.length;)if(be.__k&&be.__k(),$n.l\
ength>a&&$n.sort(la),e=$n.shift(),a=$n.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],l=[],(n=Xn({constructor:gr},t)).__v=t.__v+1,be.vnode&&be.vnod\
e(n),yi(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||eo(t),32&t.__u,l),\
n.__v=t.__v,n.__.__k[n.__i]=n,ga(i,n,l),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(Xr=$n.length)&&(pi||queueMicrotask)(da)}}function fa(e,t,\
n,o,r,i,l,a,u,f,m){var h,b,y,v,P,T,D,x=o.__k||ts;for(ua(t)||(t=[t]),u=_f(n,t\
,x,u,T=t.length),h=0;h<T;h++)(y=n.__k[h])!=null&&(b=~y.__i&&x[y.__i]||es,y._\
_i=h,D=yi(e,y,b,r,i,l,a,u,f,m),v=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&bi(b\
.ref,null,y,b),y.ref&&m.push(y.ref,y.__c||v,y)),P=P||v,!(4&y.__u)||y.__v&&u&\
&u==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&D!==void 0?u\
=D:v&&(u=v.nextSibling):u=ma(y,u,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=P,u}function _f(e,t,n,o,r){var i,l,a,u,f,m,h,b,y,v=n.length,\
P=v,T=0,D=0,x=e.__k=Array(r);for(i=0;i<r;i++)(l=t[i])!=null&&typeof l!="bool\
ean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=x[i\
]=Kr(null,l):ua(l)?l=x[i]=Kr(R,{children:l}):l.constructor===gr&&l.__b?l=x[i\
]=Kr(l.type,l.props,l.key,l.ref,l.__v):x[i]=l,u=i+T,l.__=e,l.__b=e.__b+1,a=n\
ull,~(f=l.__i=wf(l,n,u,P))&&(P--,(a=n[f])&&(a.__u|=2)),a&&a.__v?(l.__u|=16,f\
==u-1?T--:f==u+1?T++:f!=u&&(f>u?T--:T++,D=1)):(~f||(r>v?T--:r<v&&T++),typeof\
 l.type!="function"&&(l.__u|=4))):x[i]=null;if(D){for(m=[],h=[],i=0;i<r;i++)\
if((l=x[i])&&16&l.__u){for(T=0,b=m.length;T<b;)m[y=T+b>>1]<l.__i?T=y+1:b=y;m\
[T]=l.__i,h[i]=T+1}for(T=m.length;i--;)h[i]&&(h[i]==T?T--:x[i].__u|=4)}if(P)\
for(i=0;i<v;i++)!(a=n[i])||2&a.__u||(a.__e==o&&(o=eo(a)),_i(a,a));return o}f\
unction ma(e,t,n,o){var r,i,l,a,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=e,t=ma(l,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=eo(e))&&!t.parentNode&&(t=null),a=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(a!=u&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function wf(e,t,n,o){var\
 r,i=e.key,l=e.type,a=t[n],u=a&&!(2&a.__u);if(a===null&&i==null||u&&i==a.key\
&&l==a.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&i==a.key&&l==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&i==a.key&&l==a.type)return r}return-1}function sa(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Ur(e,t,n,o,r){var i,l;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||sa(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||sa(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(l=gi[\
t]||(gi[t]=vf(t)),(e.__a||(e.__a={}))[t]=hi,i=t!=(t=t.replace(aa,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,l,i):e.removeE\
ventListener(t,l,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function vf(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[Jr]==null)t[Jr]=hi++;else if(t[Jr]<thi\
s.__a[e])return;return n(be.event?be.event(t):t)}}}function yi(e,t,n,o,r,i,l\
,a,u,f){var m,h,b,y,v,P,T,D,x,A,C,U,j,ee,B,se,G,O,Q=t.type;if(t.constructor!\
==gr)return null;128&n.__u&&(u=32&n.__u,m=n.__c.__z)&&(t.__u|=u,h=i=[],m.nod\
eType==8?a=Zr(m,i):i.push(m),a=i[0]||a),(m=be.__b)&&m(t);e:if(typeof Q=="fun\
ction"){b=l.length;try{if(D=t.props,x=(m=Q.prototype)&&m.render,A=(m=Q.conte\
xtType)&&o[m.__c],C=m?A?A.props.value:m.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y.\
__g|=1)):(x?t.__c=y=new Q(D,C):(t.__c=y=new Yr(D,C),y.constructor=Q,y.render\
=kf),A&&A.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),x\
&&(y.__s||(y.__s=y.state),Q.getDerivedStateFromProps&&(y.__s==y.state&&(y.__\
s=Xn({},y.__s)),Xn(y.__s,Q.getDerivedStateFromProps(D,y.__s)))),v=y.props,P=\
y.state,y.__v=t,n.__c){if(D!==v&&x&&!Q.getDerivedStateFromProps&&y.component\
WillReceiveProps&&y.componentWillReceiveProps(D,C),t.__v==n.__v&&!(8&y.__g)|\
|!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(D,y.__s,C)===!\
1){t.__v!=n.__v&&(y.props=D,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k\
,t.__k.some(function(E){E&&(E.__=t)}),ts.push.apply(y.__h,y.__k),y.__k=[],y.\
__h.length&&l.push(y),a=eo(n);break e}y.componentWillUpdate&&y.componentWill\
Update(D,y.__s,C),x&&y.componentDidUpdate&&y.__h.push(function(){y.component\
DidUpdate(v,P,T)})}else x&&!Q.getDerivedStateFromProps&&y.componentWillMount\
&&y.componentWillMount(),x&&y.componentDidMount&&y.__h.push(y.componentDidMo\
unt);y.context=C,y.props=D,y.__P=e,y.__g&=-5,U=be.__r,j=x?1:25;do y.__g&=-9,\
U&&U(t),m=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--j);x&&(\
ts.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=Xn(\
{},o,y.getChildContext())),x&&n.__c&&y.getSnapshotBeforeUpdate&&(T=y.getSnap\
shotBeforeUpdate(v,P)),ee=m&&m.type===R&&m.key==null?m.props.children:m,D.__\
P&&(m=a,r=(e=D.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__k.so\
me(function(E){E&&_i(E,E)}),n.__k=null),a=n.__k&&eo(n,0)),a=fa(e,ee,t,n,o,r,\
i,l,a,u,f),D.__P&&(t.__e=null,a=m),t.__u&=-161,h&&h.some(Zn),y.__h.length&&l\
.push(y),1&y.__g&&(y.__g&=-4)}catch(E){if(l.length=b,t.__v=null,u||i)if(E&&E\
.then){if(t.__u|=128|u,i){for(~(G=i.indexOf(a||void 0))||(G=i.length);(O=i[G\
-1])&&O.nodeType==8;)G--;for(;G<i.length;G++)if(O=i[G])if(i[G]=null,B){if(O=\
=se)break}else{if(O.nodeType!=8)break;O.data.startsWith("$s")&&(se=Zr(B=O))}\
}if(!B){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;B=a}(m=Zr(B=t.\
__c.__z||(t.__c.__z=B)))?(t.__e=B,a=m):t.__e=a,a=a&&a.nextSibling}else i&&i.\
some(Zn);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(K){K&\
&(K.__=t)}),E&&E.then||pa(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),be.__e(E\
,t,n)}}else a=t.__e=xf(n.__e,t,n,o,r,i,l,u,f,e);return(m=be.diffed)&&m(t),a}\
function Zr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=\
e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.d\
ata.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function pa(e){e&&(e.__c&\
&(e.__c.__g|=4),e.__k&&e.__k.some(pa))}function ga(e,t,n){for(var o=0;o<n.le\
ngth;)bi(n[o++],n[o++],n[o++]);be.__c&&be.__c(t,e),e.some(function(r){try{e=\
r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){be.__e(i,r.__v)}})}fu\
nction xf(e,t,n,o,r,i,l,a,u,f){var m,h,b,y,v,P,T,D,x=n.props||es,A=t.props,C\
=t.type;if(C=="svg"?r="http://www.w3.org/2000/svg":C=="math"?r="http://www.w\
3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(m=0;m<i\
.length;m++)if((v=i[m])&&(C?v.localName==C:v.nodeType==3)){e=v,i[m]=null;bre\
ak}}if(!e){if(D=f.ownerDocument||document,!C)return D.createTextNode(A);e=D.\
createElementNS(r,C,A.is?A:f),a&&(be.__m&&be.__m(t,i),a=!1),i=null}if(C){if(\
f=C=="template"&&e.content||e,i=C=="textarea"&&A.defaultValue!=null?null:i&&\
ca.call(f.childNodes),!a&&i)for(x={},m=0;m<e.attributes.length;m++)x[(v=e.at\
tributes[m]).name]=v.value;for(m in x)v=x[m],m=="dangerouslySetInnerHTML"?b=\
v:m=="children"||m in A||m=="value"&&"defaultValue"in A||m=="checked"&&"defa\
ultChecked"in A||Ur(e,m,null,v,r);for(m in A)v=A[m],m=="children"?y=v:m=="da\
ngerouslySetInnerHTML"?h=v:m=="value"?P=v:m=="checked"?T=v:a&&typeof v!="fun\
ction"||x[m]===v||Ur(e,m,v,x[m],r);h?(a||b&&(h.__html==b.__html||h.__html==e\
.innerHTML)||(e.innerHTML=h.__html),t.__k=[]):(b&&(e.textContent=""),(C=="fo\
reignObject"||r=="http://www.w3.org/1998/Math/MathML"&&bf.test(C))&&(r="http\
://www.w3.org/1999/xhtml"),fa(f,y,t,n,o,r,i,l,i?i[0]:n.__k&&eo(n,0),a,u),i&&\
i.some(Zn)),a&&C!="textarea"||(m="value",C=="progress"&&P==null?e.removeAttr\
ibute(m):P==null||P===e[m]&&(C!="progress"||P)||Ur(e,m,P,x[m],r),m="checked"\
,T!=null&&T!=e[m]&&Ur(e,m,T,x[m],r))}else x===A||a&&e.data==A||(e.data=A);re\
turn e}function bi(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o\
.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.cur\
rent=t}catch(r){be.__e(r,n)}}function _i(e,t,n){var o,r,i,l;if(be.unmount&&b\
e.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||bi(o,null,t,e),o=e.__c\
){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){be.__e(a,t\
)}o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&_i(o[l],t,typeof \
e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=Zr(o,i=[])\
)&&(o==e.__e&&i.some(Zn),Zn(r),Zn(o)),Zn(e.__e)),e.__e=e.__c=e.__=null}funct\
ion kf(e,t,n){return this.constructor(e,n)}function ha(e,t){var n,o,r,i;be._\
_&&be.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.\
__k,t.__k=Kr(R,{children:[e]}),r=[],i=[],yi(t,t.__k,o||es,es,t.namespaceURI,\
o?null:t.firstChild?ca.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i),g\
a(r,t.__k,i),t.__k.props.children=null}be={__e:function(e,t,n,o){for(var r,i\
,l;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.cons\
tructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromError\
(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),l=1),l&&8&r.__g)retu\
rn void(r.__g|=2)}catch(a){e=a}}throw Xr=0,e}},ia=0,hf=function(e){return e!\
=null&&e.constructor===gr},Yr.prototype.setState=function(e,t){var n=this.__\
s;n&&n!=this.state||(n=this.__s=Xn({},this.state)),typeof e=="function"&&(e=\
e(Xn({},n),this.props)),e&&(Xn(n,e),this.__v&&(t&&this.__k.push(t),ra(this))\
)},Yr.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.p\
ush(e),ra(this))},Yr.prototype.render=R,$n=[],Xr=0,la=function(e,t){return e\
.__v.__b-t.__v.__b},Jr=Symbol(),aa=/(PointerCapture)$|Capture$/i,hi=0,gi={},\
yf=0;var Sa,Lt,ya,wi=Object.is,ns=0,Ca=[],os=[],ut=be,ba=ut.__r,_a=ut.diffed\
,wa=ut.__c,va=ut.unmount;function yr(e){var t=Sa++;ut.__h&&ut.__h(Lt,t,ns||e\
),ns=0;var n=Lt.__H||(Lt.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}fu\
nction X(e){return ns=1,Sf(Ma,e)}function Sf(e,t,n){var o,r=yr(2);return r.t\
=e,r.__c||(r.__=[n?n(t):Ma(void 0,t),function(i){var l=(r.__N||r.__)[0],a=r.\
t(l,i);wi(l,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=Lt,Lt.__f||(L\
t.__f=!0,Lt.shouldComponentUpdate=(o=Lt.shouldComponentUpdate,function(i,l,a\
){var u=this.__H;if(!u)return!0;var f=!1,m=this.props!=i;if(u.__.some(functi\
on(b){b.__N&&(f=!0,wi(b.__[0],b.__N[0])||(m=!0))}),o){var h=o.call(this,i,l,\
a);return f?h||m:h}return!f||m}))),r.__}function ct(e,t){var n=yr(3);!ut.__s\
&&xi(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Lt.__H.__h.push(n))}function bn(e,t){v\
ar n=yr(4);!ut.__s&&xi(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Lt.__h.push(n))}func\
tion Ke(e){return ns=5,Sn(function(){return{current:e}},[])}function Sn(e,t)\
{var n=yr(7);return xi(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function rs(){for(v\
ar e=yr(11),t=Lt.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0])\
;o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Pa(e){for(var t,n=[],\
o=function(){try{hr(t)}catch(r){e?ut.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=fun\
ction(){throw r},n.push(t))}};t=os.shift();)o();os=n}function Cf(){var e;do \
for(Pa(1);e=Ca.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(hr),t.__h.so\
me(vi),t.__h=[]}catch(n){t.__h=[],ut.__e(n,e.__v)}}while(os.length)}ut.__k=P\
a,ut.__r=function(e){ba&&ba(e);var t=e.__c,n=t.__H;n&&(Lt==t?t.__h=[]:(n.__h\
.some(hr),n.__h.some(vi)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N)\
,o.u=o.__N=void 0})),Lt=t,Sa=0},ut.diffed=function(e){_a&&_a(e);var t=e.__c;\
t&&t.__H&&(t.__H.__h.length&&ka(Ca.push(t)),t.__H.__.some(function(n){n.u&&(\
n.__H=n.u)})),Lt=null},ut.__c=function(e,t){t.some(function(n){try{n.__h.som\
e(hr),n.__h=n.__h.filter(function(o){return!o.__||vi(o)})}catch(o){n.__h=[fu\
nction(){throw o}]}}),wa&&wa(e,t)},ut.unmount=function(e){va&&va(e);var t,n,\
o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===voi\
d 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,ka(os.pus\
h(r))}else hr(r)}catch(i){t=i}}),o.__H=void 0,t&&ut.__e(t,o.__v))};var xa=ty\
peof requestAnimationFrame=="function";function Pf(e){var t=function(){clear\
Timeout(n),xa&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=x\
a&&requestAnimationFrame(t)}function ka(e){e!=1&&ya==ut.requestAnimationFram\
e||((ya=ut.requestAnimationFrame)||Pf)(Cf)}function hr(e){var t=e.__c;typeof\
 t=="function"&&(e.__c=void 0,t())}function vi(e){e.__c=e.__()}function xi(e\
,t){return!e||e.length!=t.length||t.some(function(n,o){return!wi(n,e[o])})}f\
unction Ma(e,t){return typeof t=="function"?t(e):t}function Ta(e,t){return t\
===0?e:\`\${e}~\${String(t)}\`}function Ye(e){return e.includes("~")?e.repla\
ce(/~[1-9]\\d{0,3}$/,""):e}function Ze(e){return Number(e.slice(Ye(e).length\
+1))}var Qt=class{#t;#e=new Set;constructor(t){this.#t=t}get value(){return \
this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return this.#e.a\
dd(t),()=>this.#e.delete(t)}};function to(e){let[,t]=X({});return bn(()=>e.l\
isten(()=>t({})),[e]),e.value}var le=new Qt(ki());addEventListener("hashchan\
ge",()=>le.set(ki()));function ki(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)$/s.e\
xec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map(Mf),qu\
ery:Object.fromEntries(new URLSearchParams(t))}}function Mf(e){try{return de\
codeURIComponent(e)}catch{return e}}function ne(e,t={}){let n=Object.entries\
(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeURIComp\
onent(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\`?\${\
n.join("&")}\`:"")}function Y(e,t={}){return\`#/\${ne(e,t)}\`}function ce(e)\
{let{path:t,query:n}=le.value;return Y(t,{...n,...e})}function Ut(e,t="push"\
){history[\`\${t}State\`](null,"",e),le.set(ki())}var Tf=new Intl.NumberForm\
at("en",{maximumFractionDigits:0});function S(e){return Tf.format(e).replace\
All(",","\\u202F")}function xe(e,t){return\`\${S(e)} \${t}\${e===1?"":"s"}\`\
}function ss(e,t){return\`\${t&&e>0?"\\u2264\\xA0":""}\${S(e)}\`}function $o\
(e){return e?"Records, at most":"Records"}function rn(e){return e>=1e6?\`\${\
Cn(e/1e6)}M\`:e>=1e4?\`\${Cn(e/1e3)}k\`:Cn(e)}function Cn(e){return e>=100?S\
(e):String(Number(e.toFixed(1)))}function Ge(e){let t=["B","KiB","MiB","GiB"\
,"TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\${Cn(\
e/1024**n)} \${t[n]??""}\`}function dt(e){if(e>0&&e<1)return\`\${Cn(e*1e3)} \
\\xB5s\`;if(e<1e3)return\`\${Cn(e)} ms\`;let t=e/1e3;return t<120?\`\${Cn(t)\
} s\`:t<7200?\`\${S(t/60)} min\`:t<172800?\`\${Cn(t/3600)} h\`:\`\${Cn(t/864\
00)} days\`}function _e(e,t){return e==null?"\\u2013":t(e)}var La=e=>String(\
e).padStart(2,"0");function En(e){let t=new Date(e);return[t.getHours(),t.ge\
tMinutes(),t.getSeconds()].map(La).join(":")}function Eo(e){let t=new Date(e\
);return Number.isNaN(t.getTime())?\`\${e} ms since 1970\`:\`\${[t.getFullYe\
ar(),t.getMonth()+1,t.getDate()].map(La).join("-")} \${En(e)}.\${String(t.ge\
tMilliseconds()).padStart(3,"0")}\`}function no(e){let t=e.replace(/\\s/g,""\
);return/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t))?Number(t):void 0}v\
ar Be={now:()=>typeof performance>"u"?Date.now():performance.now(),wallNow:(\
)=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);return{cancel:()=>{clearTi\
meout(n)}}},defer(e){setTimeout(e,0)}},Ra={next:()=>Math.random(),uuid(){let\
 e=crypto.getRandomValues(new Uint8Array(16)),t=[...e].map(a=>a.toString(16)\
.padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,i]=[t.slice(0,8),t.slice(\
8,12),t.slice(13,16)],l=n.toString(16)+t.slice(18,20);return\`\${o}-\${r}-4\$\
{i}-\${l}-\${t.slice(20)}\`}};function Jt({compact:e,compactedOffset:t,purge\
Count:n,erasing:o}){return(e??t??n??o)!==void 0}function is(e){return e.some\
(Jt)?"at most ":""}async function Na(e,{start:t,end:n},o){let[r,i,l]=[e,n,e]\
,a=1/0;for(;r>0&&i>t;){let u=Math.max(t,i-l),f=await o({start:u,end:i},r);f=\
==void 0&&i-u>1?a=u:[r,i]=[r-(f??1),u],l=i>a?Math.ceil((i-a)/2):l*8}return i\
}var Lf="proglog-erased",Vo={compactAfterMs:0,tombstoneMs:864e5};function br\
({isNull:e,producedAtMs:t,headerList:n,headers:o}){return e!==!0||t!==void 0\
||n!==void 0?!1:o?.[Lf]==="true"&&Object.keys(o).length===1}var Rf=/\\\\.[^"\
\\\\]*"\\s*:/,Oa=/\\s*:/y;function Xe(e){let t=JSON.parse(e);if(!e.includes(\
"\\\\")||!Rf.test(e))return t;let{numbered:n,names:o}=Nf(e);return Of(JSON.p\
arse(n),o)}function Nf(e){let t=[],[n,o]=["",0];for(let r=e.indexOf('"');r>=\
0;){let i=r+1;for(;e[i]!=='"';)i+=e[i]==="\\\\"?2:1;i+=1,Oa.lastIndex=i,Oa.t\
est(e)&&(n+=\`\${e.slice(o,r)}"\${t.length}"\`,t.push(JSON.parse(e.slice(r,i\
))),o=i),r=e.indexOf('"',i)}return{numbered:n+e.slice(o),names:t}}function O\
f(e,t){let n={root:e},o=[n];for(let r=o.pop();r!==void 0;r=o.pop())for(let[i\
,l]of Object.entries(r)){if(typeof l!="object"||l===null)continue;let a=Arra\
y.isArray(l)?l:Df(l,t);r[i]=a,o.push(a)}return n.root}function Df(e,t){let n\
=Object.entries(e);return Object.fromEntries(n.map(([o,r])=>[t[Number(o)]??"\
",r]))}var Si=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\\]:,"]+/g;\
function Da(e){return Aa(Xe(e),$a(e,1)[0])}function Fo(e){let{messages:t,job\
s:n,...o}=Xe(e),r=$a(e,3);return{...o,records:(t??n??[]).map((i,l)=>Aa(i,r[l\
]))}}function Aa(e,t=""){let{message:n,isNull:o,encoding:r}=e;return o===!0?\
{...e,message:"",form:"null"}:typeof n!="string"||e.json?{...e,message:t,for\
m:"JSON"}:{...e,message:n,form:r==="base64"?"bytes":"text"}}function $a(e,t)\
{let n=[],[o,r,i]=[0,-1,""];for(let{0:l,index:a}of e.matchAll(Si))o===t&&l==\
=":"&&i==='"message"'&&(r=a+1),o===t&&r>=0&&(l===","||l==="}")&&(n.push(e.sl\
ice(r,a)),r=-1),o+=ls(l),i=l;return n}function Ea(e){let t=[],[n,o]=[0,0];fo\
r(let{0:r,index:i}of e.matchAll(Si))n===2&&r==="{"&&(o=i),n+=ls(r),n===2&&r=\
=="}"&&t.push(e.slice(o,i+1));return t.map(r=>r.replace(/[\\r\\n]/g," "))}fu\
nction ls(e){return e==="{"||e==="["?1:e==="}"||e==="]"?-1:0}function Va(e,t\
=1/0){try{Xe(e)}catch{return}let n=[];for(let{0:r,index:i}of e.matchAll(Si))\
{if(i>=t)break;n.push(r.slice(0,t-i))}let o=0;return n.map((r,i)=>{let l=ls(\
r);o+=l;let a=ls(n[i+l]??"")===-l,u=l!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return l<0?{kind:"plain",text:u+r}:l>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction Fa(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${ja(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function ja(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Ia(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return ja(o)+(n.length>t?" \\u2026":"")}var Af=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function L(e,t=1/0){return e.slice(0,t\
).replace(Af,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var as="prog\
log-token",Pn=new Qt({token:us(e=>e.getItem(as))??"",state:"open"}),jo=new Q\
t(""),Rt=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function sn(e){return e instanceof Rt?e:n\
ew Rt({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function us(e){try{return e(sessionStorage)}catch{return}}function qa(e){Pn\
.set({token:e,state:"open"})}function Ha(){Pn.set({token:"",state:"open"}),u\
s(e=>e.removeItem(as)),location.reload()}async function Et(e,t={}){return(aw\
ait za(e,t)).body}async function za(e,t){let{token:n,state:o}=Pn.value;if(o!\
=="open")throw new Rt;let{timeoutMs:r=15e3,...i}=t,l=new Headers(i.headers);\
i.body!==void 0&&l.set("Content-Type","application/json"),n!==""&&l.set("Aut\
horization",\`Bearer \${encodeURI(n)}\`);let a=new AbortController,u=()=>a.a\
bort(),f=Be.setTimer(r,u);i.signal?.addEventListener("abort",u);try{let m={c\
ache:"no-store",redirect:"error",signal:a.signal},h=await fetch(e,{...i,...m\
,headers:l});if(n===Pn.value.token&&$f(h,n),h.ok)return{status:h.status,body\
:await h.blob()};throw new Rt(await h.json())}catch(m){throw m instanceof Rt\
?m:new Rt}finally{f.cancel(),i.signal?.removeEventListener("abort",u)}}async\
 function ft(e,t){return Et(await Wa(e),t)}async function cs(e,t,n){let o=JS\
ON.stringify({...t,ifNew:!0}),{status:r}=await za(await Wa(e),{method:"PUT",\
body:o});if(r!==201)throw new Rt({code:"exists",detail:\`\${n} already exist\
s.\`,outcome:"not_applied"})}function Ci(e){let{code:t,message:n}=sn(e);thro\
w new Rt({code:t,detail:n,outcome:"not_applied"})}async function Wa(e){try{l\
et{ticket:t}=Xe(await(await Et("ticket")).text());return\`\${e}\${e.includes\
("?")?"&":"?"}ticket=\${encodeURIComponent(t)}\`}catch(t){let{code:n}=sn(t);\
return n==="unsafe-change"||n==="not-found"?e:Ci(t)}}function $f({status:e,o\
k:t,headers:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==jo.value&&jo.s\
et(r),t&&o!==""&&us(i=>i.setItem(as,o)),!(e!==401||Pn.value.state!=="open")&\
&(us(i=>i.removeItem(as)),Pn.set({token:"",state:o===""?"asking":"refused"})\
)}function ds(e){Pn.value.token===""||e.ctrlKey||e.metaKey||e.shiftKey||(e.p\
reventDefault(),Et(e.currentTarget.href).catch(t=>new Blob([sn(t).message],{\
type:"text/plain"})).then(t=>location.assign(URL.createObjectURL(t))))}funct\
ion oo(e=[],t){let{atMs:n,values:o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-\
1,values:o.map(()=>null)}]:[];return[...e.filter(l=>l.atMs>=n-3e5),...i,t]}f\
unction _r(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function Ga(e){let t=\
[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Ba(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((m,h)=>m-(e.counts[h]??0)),r=o.at(-1)??0;if(r<=0||o.some(m=>m<0))return nu\
ll;let i=r*n,l=o.findIndex(m=>m>=i),a=t.bounds[l-1]??0,u=t.bounds[l]??1/0;if\
(u===1/0)return a;let f=o[l-1]??0;return a+(u-a)*(i-f)/((o[l]??0)-f)}functio\
n Qa(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Ua(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let l=r.flatMap(({values:a})=>a[i]??[]);return l.length===0?null:oe(l,a=\
>a)/l.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((l,a)=>o(i,a))})).reverse()}function oe(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Ja=50,wr=100;function qo(e,t){let n=Be.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:u})=>[a,u])),i=e.map\
(a=>{let u=_r(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:u}}),l=_r(0,o\
)===null?null:oe(i,({rate:a})=>a??0);return{logs:i,points:oo(t?.points,{atMs\
:n,values:[l]})}}function xr({name:e,id:t},n){return ne(["logs",e,"data"],{i\
d:t,...n,consistency:"local"})}async function Io(e,t,n){return Fo(await e.te\
xt(xr(t,n)))}function Pi(e,t){return async({start:n,end:o},r)=>Io(e,t,{from:\
n,to:o,limit:r})}async function vr(e,t){let n=await e.read(t),{length:o}=n.r\
ecords,r=Za(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return vr(e,Math.min(o,Math.\
floor(t/2)));if(e.further===void 0)return n;let l=n.records.filter(({offset:\
b})=>b<r),a={start:n.startOffset??0,end:l[0]?.offset??r},{found:u,isAll:f}=a\
wait Ka(a,t-l.length,e.further),m=[...u,...l],h=f?m[0]?.offset??r:a.start;re\
turn{...n,records:m,startOffset:h,next:Math.min(n.next??r,r)}}async function\
 Ka(e,t,n){let o=[],r=e.end;return await Na(t,e,async(i,l)=>{let{records:a,n\
ext:u}=await n(i,l+1);if(!(a.length>l))return(u??0)<i.end?o.length>0?l:void \
0:(o.unshift(...a),r=i.start,a.length)}),{found:o,isAll:r<=e.start}}function\
 Ya(e,t){return async n=>{let o=await Io(n,e,{from:t+1,limit:1}),r={start:o.\
startOffset??0,end:t},[i]=(await Ka(r,1,Pi(n,e))).found;return[i?.offset??-1\
,o.records[0]?.offset??o.next??t+1]}}function Ef(e){let t=e.filter(br),n=(o,\
{offset:r,key:i,keyBytes:l})=>r<o.offset&&i===o.key&&l===o.keyBytes;return e\
.filter(o=>!t.some(r=>n(r,o)))}var Za=({endOffset:e=0},t=1/0)=>Math.min(t,e)\
;function Xa(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return asyn\
c r=>{if(Number.isNaN(o))return Io(r,e,{from:t,key:n,limit:Ja});let i=async \
u=>Io(r,e,{from:Math.max(0,o-u),key:n,limit:u}),l=n===""?Pi(r,e):void 0,a=Ma\
th.max(1,Math.min(Ja,o-e.startOffset));return vr({read:i,further:l,end:o},a)\
}}function eu(e,t){return async(n,o)=>{let i={read:async f=>Io(n,e,t===""?{f\
rom:-f}:{key:t,last:f}),further:t===""?Pi(n,e):void 0};if(o?.next==null)retu\
rn vr(i,wr);let l={from:o.next,key:t,limit:wr},a=await Io(n,e,l).catch(f=>{i\
f(!(f instanceof Rt&&f.code==="offset-trimmed"))throw f});if(a===void 0)retu\
rn vr(i,wr);if((a.next??0)<Za(a))return vr(i,a.records.length||wr);let u=Ef(\
[...o.records,...a.records]);return{...a,records:u.slice(-wr)}}}var Vf=60,Ff\
=1e4,jf=2e4,tu=new Qt(void 0);document.addEventListener("visibilitychange",(\
)=>{document.hidden||ro()});function ro(){tu.set(void 0)}var Mi=class{bytes=\
0;#t;constructor(t){this.#t=t}async blob(t,n={}){let o=await Et(t,{...n,sign\
al:this.#t});return this.bytes+=o.size,o}async text(t,n){return(await this.b\
lob(t,n)).text()}async json(t,n){return Xe(await this.text(t,n))}async list(\
t,n={}){let o=[],r;do{let i=await this.json(ne(t,{...n,after:r}));o.push(...\
i[t.at(-1)??""]??[]),r=i.next??void 0}while(r!==void 0);return o}};function \
re(e,t,n={}){let[,o]=X({}),r=Ke({key:e,polled:{}});r.current.key!==e&&(r.cur\
rent={key:e,polled:{}});let i=r.current;return ct(()=>{if(n.isPaused!==!0)re\
turn If(t,n,i.polled,l=>{i.polled=l,o({})})},[i,n.isPaused]),i.polled}functi\
on If(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},i,l){let a\
,u,[f,m]=[0,0],h=()=>{a?.cancel(),u?.abort()},b=async()=>{h();let{signal:v}=\
u=new AbortController,P=new Mi(v),T=await e(P,i.value).then(U=>({value:U,atM\
s:Be.wallNow()}),U=>({...i,problem:sn(U)}));if(v.aborted)return;l(i=T),f=T.p\
roblem===void 0?0:f+1,m+=1;let D=Math.min(n,o*P.bytes/Vf),x=r&&m===1?0:D,A=f\
>0?Math.min(Ff,500*2**f):t,C=Math.max(A,x,document.hidden?jf:0);C<1/0&&(a=Be\
.setTimer(C,()=>{b()}))};b();let y=tu.listen(()=>{b()});return()=>{y(),h()}}\
function fs(e){let{leader:t,members:n,node:o,quorum:r,readOnly:i}=e,l=n.filt\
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
hy",text:\`\${a}\${n.length===1?" and is the only member":u}.\`}}function nu\
(e,t){return/^(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/\
.test(e)?\`\${t.protocol}//\${e}/#/cluster\`:void 0}var qf=Symbol.for("pv"),\
Hf=0;function s(e,t,n,o,r,i){t||(t={});var l,a,u=t;if("ref"in u&&typeof e!="\
function")for(a in u={},t)a=="ref"?l=t[a]:u[a]=t[a];var f={type:e,props:u,ke\
y:n,ref:l,__k:null,__:null,__b:0,__e:null,__c:null,constructor:qf,__v:--Hf,_\
_i:-1,__u:0};return(r||i)&&(f.__source=r,f.__self=i),be.vnode&&be.vnode(f),f\
}function et(e){return s("div",{class:"heading",children:[s("div",{children:\
[e.above&&s("nav",{class:"crumbs","aria-label":"Breadcrumb",children:e.above\
.map(([t,n])=>s("a",{href:n,children:L(t)}))}),s("div",{class:"row",children\
:[s("h1",{children:L(e.title)}),e.beside]})]}),s("div",{class:"row",children\
:e.children})]})}function ue(e){let t=rs();return s("section",{class:"card",\
id:e.id,"aria-labelledby":t,children:[s("div",{class:"card-head",children:[s\
("h2",{id:t,children:e.title}),e.tools&&s("div",{class:"row",children:e.tool\
s})]}),e.children]})}function Le(e){return s("dl",{class:e.as,children:e.fac\
ts.map(([t,n,o])=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||v\
oid 0,children:n})]}))})}function De({tone:e="plain",children:t}){return s("\
span",{class:\`chip \${e}\`,children:t})}function Kt({of:e}){let t=e.length>\
0?e:[{tone:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(\
({tone:n,text:o})=>s(De,{tone:n,children:o}))})}function Ho(e){let{lag:t,del\
eted:n=0}=e;return s(R,{children:[_e(t,S),n>0&&s("small",{children:[s("br",{\
}),"+ ",S(n)," deleted"]})]})}function Vn(e){let{path:t,query:n}=le.value;re\
turn s("nav",{class:"tabs","aria-label":"Parts of this page",children:e.tabs\
.map(([o,r,i],l)=>s("a",{href:Y(t,{tab:l===0?"":o,append:n.append}),"aria-cu\
rrent":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("span",{cla\
ss:"count",children:i})]}))})}function ze({to:e,children:t}){return e===!1?s\
("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",children:\
t}):s("a",{class:"button",href:e,children:t})}function me(e){let{problem:t,v\
alue:n}=e.of;return t===void 0||t.code==="no-answer"&&n!==void 0?null:s("p",\
{class:"notice warn",role:"status",children:[s("strong",{children:["Can't ",\
n===void 0?"show":"update"," ",e.what,"."]})," ",L(t.message,500)]})}functio\
n bt({at:e}){return s("time",{dateTime:e,title:e,children:Eo(Date.parse(e))}\
)}function zo(e){let[t,n]=X(""),o=Ke(-1/0);return ct(()=>{let r=Math.max(0,o\
.current+e.everyMs-Be.now()),i=Be.setTimer(r,()=>{e.text!==""&&(o.current=Be\
.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"hidden","a\
ria-live":"polite",children:t})}function Ae(e,t){let n=new FormData(e).get(t\
);return typeof n=="string"?n:""}var Wo=1440*60*1e3,Ti={activeMax:0,startsMa\
x:0,startsPerMs:1e3,only:"all"},ou={attempts:5,backoffMs:1e3,backoffMsMax:6e\
5,leaseMs:1e4,deadMs:14*Wo,order:"key",paused:!1},ru={attempts:{minimum:1,ma\
ximum:1e3},backoffMs:{minimum:0,maximum:Wo},backoffMsMax:{minimum:0,maximum:\
Wo},leaseMs:{minimum:100,maximum:36e5},deadMs:{minimum:1,maximum:36500*Wo},a\
ctiveMax:{minimum:0,maximum:1e6},startsMax:{minimum:0,maximum:1e9},startsPer\
Ms:{minimum:1,maximum:Wo},delayMs:{minimum:0,maximum:366*Wo},max:{minimum:0,\
maximum:1e3},concurrency:{minimum:1,maximum:1e3},waitMs:{minimum:0,maximum:6\
e4},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var ms=Obje\
ct.entries({days:864e5,h:36e5,min:6e4,s:1e3,ms:1}),zf=Object.entries({GiB:2*\
*30,MiB:2**20,KiB:2**10,B:1}),su=[[!1,"off"],[!0,"on"]],iu={range:{minimum:0\
,maximum:31536e7},units:ms},lu={range:{minimum:1e3,maximum:31536e7},units:ms\
},au={range:{minimum:2**20,maximum:2**50},units:zf},Ri=[{name:"retentionMs",\
title:"Retention by age",...lu,hasNoLimit:!0},{name:"retentionBytes",title:"\
Retention by size",...au,hasNoLimit:!0},{name:"keys",title:"Index by key",ch\
oices:su},{name:"compact",title:"Compaction",choices:su},{name:"compactAfter\
Ms",title:"Compact after",...iu},{name:"tombstoneMs",title:"Tombstones stay"\
,...iu},{name:"localMs",title:"Local limit by age",...lu,hasNoLimit:!0},{nam\
e:"localBytes",title:"Local limit by size",...au,hasNoLimit:!0}];function Fn\
(e,t){let n=e.includes("Ms"),o=ru[e];return{name:e,title:t,range:o,hasNoLimi\
t:!n&&o.minimum===0,...n&&{units:ms}}}var Ni=[Fn("attempts","Attempts"),Fn("\
leaseMs","Lease"),Fn("backoffMs","First backoff"),Fn("backoffMsMax","Longest\
 backoff"),Fn("deadMs","Dead jobs stay"),Fn("activeMax","Most active jobs"),\
Fn("startsMax","Most starts"),Fn("startsPerMs","Period of the starts"),{name\
:"order",title:"Order",choices:[["key","by key"],["none","none"]]},{name:"on\
ly",title:"Jobs of a key",choices:[["all","all"],["newest","only the newest"\
]]}];function Oi(e,t=[]){return t.find(([,n])=>e%n===0)??["",1]}function ln(\
e){return Li(e,ms)}function Li(e,t){let[n,o]=Oi(e,e===0?[]:t);return\`\${S(e\
/o)} \${e===o?n.replace("days","day"):n}\`.trim()}function uu(e,t,n){let o={\
};for(let r of e){let{name:i}=r,l=n(i).trim(),a="choices"in r?r.choices.find\
(([f])=>String(f)===l)?.[0]:Number(l)*Number(n(\`\${i}-unit\`)||1);if(l===""\
||a===void 0||a===t[i])continue;let u="range"in r?Wf(r,Number(a)):void 0;if(\
u!==void 0)return u;o[i]=typeof a=="number"?Math.round(a):a}return o}functio\
n Wf(e,t){let{title:n,range:o,units:r,hasNoLimit:i=!1}=e;if((r!==void 0||Num\
ber.isInteger(t))&&t>=o.minimum&&t<=o.maximum||t===0&&i)return;let a=\`from \
\${Li(o.minimum,r)} to \${Li(o.maximum,r)}\`;return\`\${n} must be \${i&&o.m\
inimum>0?"0, or ":""}\${a}.\`}var Gf={error:"bad",warning:"warn",info:"plain\
"};function kr(e=!1){let t="cluster/explain";return re(t,async o=>o.json(t),\
{everyMs:1e4,isPaused:e}).value}function cu({codes:e}){let t=kr()?.findings?\
?[];return s(Sr,{findings:t.filter(({code:n})=>e.includes(n))})}function Sr(\
{findings:e}){return e.length===0?null:s(ue,{id:"findings",title:"Findings",\
children:s("ul",{class:"card-body",children:e.map(({code:t,severity:n,detail\
:o,action:r})=>s("li",{children:[s(De,{tone:Gf[n],children:t})," ",L(o),s("s\
pan",{class:"sub",children:L(r)})]}))})})}function du(e){return e?.findings.\
filter(({code:t})=>/^(bucket|backup|local)-/.test(t))??[]}function fu(){let[\
e,t]=X(!1),n=kr(e),o=du(n),r=n!==void 0&&!n.bucket&&o.length===0;return ct((\
)=>t(r),[r]),s(Sr,{findings:o})}function mu({of:e}){if(e?.bucket===void 0)re\
turn null;let{address:t,backupLagMs:n,pendingBytes:o,verifiedAt:r}=e.bucket,\
i=du(e).find(({severity:f})=>f!=="info"),l=e.findings.some(({code:f})=>f==="\
backup-behind"),a=n===0?"up to date":\`\${dt(n??0)} behind\`,u=i?s(De,{tone:\
i.severity==="error"?"bad":"warn",children:i.code}):e.source==="leader"&&s(D\
e,{tone:"good",children:"OK"});return s(ue,{id:"bucket",title:"Bucket",tools\
:u,children:s("div",{class:"card-body",children:s(Le,{as:"list",facts:[["Add\
ress",s("code",{children:L(t)})],["Backup",n===null?"the leader reports none\
":a,l&&"warn"],["Segments to upload",_e(o,Ge)],["Last found whole",r?new Dat\
e(r).toLocaleString():"not yet"]]})})})}function pu(e,t){if(t.every(({localO\
ffset:a})=>a===void 0))return[];let{localMs:n=0,localBytes:o=0,localOffset:r\
}=e,i=Ge(oe(t,a=>a.localBytesUsed??a.bytes)),l=t.length===1?\`, from offset \
\${_e(r,S)}\`:"";return[["Local limit by age",n===0?"no limit":ln(n)],["Loca\
l limit by size",o===0?"no limit":Ge(o)],["On the disks",\`\${i} of \${Ge(oe\
(t,({bytes:a})=>a))}\${l}\`]]}var Bf="uplot",Qf="u-hz",Uf="u-vt",Jf="u-title\
",Kf="u-wrap",Yf="u-under",Zf="u-over",Xf="u-axis",lo="u-off",em="u-select",\
tm="u-cursor-x",nm="u-cursor-y",om="u-cursor-pt",rm="u-legend",sm="u-live",i\
m="u-inline",lm="u-series",am="u-marker",gu="u-label",um="u-value",Pr="width\
",Mr="height";var hu="bottom",Go="left",Di="right",Ki="#000",yu=Ki+"0",Ai="m\
ousemove",bu="mousedown",$i="mouseup",_u="mouseenter",wu="mouseleave",vu="db\
lclick",cm="resize",dm="scroll",xu="change",bs="dppxchange",Yi="--",Zo=typeo\
f window<"u",Ii=Zo?document:null,Qo=Zo?window:null,fm=Zo?navigator:null,we,p\
s;function qi(){let e=devicePixelRatio;we!=e&&(we=e,ps&&zi(xu,ps,qi),ps=matc\
hMedia(\`(min-resolution: \${we-.001}dppx) and (max-resolution: \${we+.001}d\
ppx)\`),ao(xu,ps,qi),Qo.dispatchEvent(new CustomEvent(bs)))}function Vt(e,t)\
{if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Hi(e,t){le\
t n=e.classList;n.contains(t)&&n.remove(t)}function $e(e,t,n){e.style[t]=n+"\
px"}function an(e,t,n,o){let r=Ii.createElement(e);return t!=null&&Vt(r,t),n\
?.insertBefore(r,o),r}function Yt(e,t){return an("div",e,t)}var ku=new WeakM\
ap;function _n(e,t,n,o,r){let i="translate("+t+"px,"+n+"px)",l=ku.get(e);i!=\
l&&(e.style.transform=i,ku.set(e,i),t<0||n<0||t>o||n>r?Vt(e,lo):Hi(e,lo))}va\
r Su=new WeakMap;function Cu(e,t,n){let o=t+n,r=Su.get(e);o!=r&&(Su.set(e,o)\
,e.style.background=t,e.style.borderColor=n)}var Pu=new WeakMap;function Mu(\
e,t,n,o){let r=t+""+n,i=Pu.get(e);r!=i&&(Pu.set(e,r),e.style.height=n+"px",e\
.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/\
2+"px":0)}var Zi={passive:!0},mm={...Zi,capture:!0};function ao(e,t,n,o){t.a\
ddEventListener(e,n,o?mm:Zi)}function zi(e,t,n,o){t.removeEventListener(e,n,\
Zi)}Zo&&qi();function un(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=o<=2147\
483647;for(;o-n>1;)r=i?n+o>>1:Ft((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]\
-e?n:o}function tc(e){return(n,o,r)=>{let i=-1,l=-1;for(let a=o;a<=r;a++)if(\
e(n[a])){i=a;break}for(let a=r;a>=o;a--)if(e(n[a])){l=a;break}return[i,l]}}v\
ar nc=e=>e!=null,oc=e=>e!=null&&e>0,vs=tc(nc),pm=tc(oc);function gm(e,t,n,o=\
0,r=!1){let i=r?pm:vs,l=r?oc:nc;[t,n]=i(e,t,n);let a=e[t],u=e[t];if(t>-1)if(\
o==1)a=e[t],u=e[n];else if(o==-1)a=e[n],u=e[t];else for(let f=t;f<=n;f++){le\
t m=e[f];l(m)&&(m<a?a=m:m>u&&(u=m))}return[a??Pe,u??-Pe]}function xs(e,t,n,o\
){let r=Ru(e),i=Ru(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?Mn:r\
c,a=r==1?Ft:Zt,u=i==1?Zt:Ft,f=a(l(nt(e))),m=u(l(nt(t))),h=Uo(n,f),b=Uo(n,m);\
return n==10&&(f<0&&(h=Me(h,-f)),m<0&&(b=Me(b,-m))),o||n==2?(e=h*r,t=b*i):(e\
=ac(e,h),t=ks(t,b)),[e,t]}function Xi(e,t,n,o){let r=xs(e,t,n,o);return e==0\
&&(r[0]=0),t==0&&(r[1]=0),r}var el=.1,Tu={mode:3,pad:el},Lr={pad:0,soft:null\
,mode:0},hm={min:Lr,max:Lr};function _s(e,t,n,o){return Ss(n)?Lu(e,t,n):(Lr.\
pad=n,Lr.soft=o?0:null,Lr.mode=o?3:0,Lu(e,t,hm))}function he(e,t){return e??\
t}function ym(e,t,n){for(t=he(t,0),n=he(n,e.length-1);t<=n;){if(e[t]!=null)r\
eturn!0;t++}return!1}function Lu(e,t,n){let o=n.min,r=n.max,i=he(o.pad,0),l=\
he(r.pad,0),a=he(o.hard,-Pe),u=he(r.hard,Pe),f=he(o.soft,Pe),m=he(r.soft,-Pe\
),h=he(o.mode,0),b=he(r.mode,0),y=t-e,v=Mn(y),P=St(nt(e),nt(t)),T=Mn(P),D=nt\
(T-v);(y<1e-24||D>10)&&(y=0,(e==0||t==0)&&(y=1e-24,h==2&&f!=Pe&&(i=0),b==2&&\
m!=-Pe&&(l=0)));let x=y||P||1e3,A=Mn(x),C=Uo(10,Ft(A)),U=x*(y==0?e==0?.1:1:i\
),j=Me(ac(e-U,C/10),24),ee=e>=f&&(h==1||h==3&&j<=f||h==2&&j>=f)?f:Pe,B=St(a,\
j<ee&&e>=ee?ee:cn(ee,j)),se=x*(y==0?t==0?.1:1:l),G=Me(ks(t+se,C/10),24),O=t<\
=m&&(b==1||b==3&&G>=m||b==2&&G<=m)?m:-Pe,Q=cn(u,G>O&&t<=O?O:St(O,G));return \
B==Q&&B==0&&(Q=100),[B,Q]}var bm=new Intl.NumberFormat(Zo?fm.language:"en-US\
"),tl=e=>bm.format(e),jt=Math,ys=jt.PI,nt=jt.abs,Ft=jt.floor,tt=jt.round,Zt=\
jt.ceil,cn=jt.min,St=jt.max,Uo=jt.pow,Ru=jt.sign,Mn=jt.log10,rc=jt.log2,_m=(\
e,t=1)=>jt.sinh(e)*t,Ei=(e,t=1)=>jt.asinh(e/t),Pe=1/0;function Nu(e){return(\
Mn((e^e>>31)-(e>>31))|0)+1}function Wi(e,t,n){return cn(St(e,t),n)}function \
sc(e){return typeof e=="function"}function de(e){return sc(e)?e:()=>e}var wm\
=()=>{},ic=e=>e,lc=(e,t)=>t,vm=e=>null,Ou=e=>!0,Du=(e,t)=>e==t,xm=/\\.\\d*?(\
?=9{6,}|0{6,})/gm,uo=e=>{if(cc(e)||In.has(e))return e;let t=\`\${e}\`,n=t.ma\
tch(xm);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[\
r,i]=t.split("e");return+\`\${uo(r)}e\${i}\`}return Me(e,o)};function so(e,t\
){return uo(Me(uo(e/t))*t)}function ks(e,t){return uo(Zt(uo(e/t))*t)}functio\
n ac(e,t){return uo(Ft(uo(e/t))*t)}function Me(e,t=0){if(cc(e))return e;let \
n=10**t,o=e*n*(1+Number.EPSILON);return tt(o)/n}var In=new Map;function uc(e\
){return((""+e).split(".")[1]||"").length}function Nr(e,t,n,o){let r=[],i=o.\
map(uc);for(let l=t;l<n;l++){let a=nt(l),u=Me(Uo(e,l),a);for(let f=0;f<o.len\
gth;f++){let m=e==10?+\`\${o[f]}e\${l}\`:o[f]*u,h=(l>=0?0:a)+(l>=i[f]?0:i[f]\
),b=e==10?m:Me(m,h);r.push(b),In.set(b,h)}}return r}var Rr={},nl=[],Jo=[null\
,null],jn=Array.isArray,cc=Number.isInteger,km=e=>e===void 0;function Au(e){\
return typeof e=="string"}function Ss(e){let t=!1;if(e!=null){let n=e.constr\
uctor;t=n==null||n==Object}return t}function Sm(e){return e!=null&&typeof e=\
="object"}var Cm=Object.getPrototypeOf(Uint8Array),dc="__proto__";function K\
o(e,t=Ss){let n;if(jn(e)){let o=e.find(r=>r!=null);if(jn(o)||t(o)){n=Array(e\
.length);for(let r=0;r<e.length;r++)n[r]=Ko(e[r],t)}else n=e.slice()}else if\
(e instanceof Cm)n=e.slice();else if(t(e)){n={};for(let o in e)o!=dc&&(n[o]=\
Ko(e[o],t))}else n=e;return n}function Qe(e){let t=arguments;for(let n=1;n<t\
.length;n++){let o=t[n];for(let r in o)r!=dc&&(Ss(e[r])?Qe(e[r],Ko(o[r])):e[\
r]=Ko(o[r]))}return e}var Pm=0,Mm=1,Tm=2;function Lm(e,t,n){for(let o=0,r,i=\
-1;o<t.length;o++){let l=t[o];if(l>i){for(r=l-1;r>=0&&e[r]==null;)e[r--]=nul\
l;for(r=l+1;r<n&&e[r]==null;)e[i=r++]=null}}}function Rm(e,t){if(Dm(e)){let \
l=e[0].slice();for(let a=1;a<e.length;a++)l.push(...e[a].slice(1));return Am\
(l[0])||(l=Om(l)),l}let n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],\
f=u.length;for(let m=0;m<f;m++)n.add(u[m])}let o=[Array.from(n).sort((l,a)=>\
l-a)],r=o[0].length,i=new Map;for(let l=0;l<r;l++)i.set(o[0][l],l);for(let l\
=0;l<e.length;l++){let a=e[l],u=a[0];for(let f=1;f<a.length;f++){let m=a[f],\
h=Array(r).fill(void 0),b=t?t[l][f]:Mm,y=[];for(let v=0;v<m.length;v++){let \
P=m[v],T=i.get(u[v]);P===null?b!=Pm&&(h[T]=P,b==Tm&&y.push(T)):h[T]=P}Lm(h,y\
,r),o.push(h)}}return o}var Nm=typeof queueMicrotask>"u"?e=>Promise.resolve(\
).then(e):queueMicrotask;function Om(e){let t=e[0],n=t.length,o=Array(n);for\
(let i=0;i<o.length;i++)o[i]=i;o.sort((i,l)=>t[i]-t[l]);let r=[];for(let i=0\
;i<e.length;i++){let l=e[i],a=Array(n);for(let u=0;u<n;u++)a[u]=l[o[u]];r.pu\
sh(a)}return r}function Dm(e){let t=e[0][0],n=t.length;for(let o=1;o<e.lengt\
h;o++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)if\
(r[i]!=t[i])return!1}}return!0}function Am(e,t=100){let n=e.length;if(n<=1)r\
eturn!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;\
if(r<=o)return!0;let i=St(1,Ft((r-o+1)/t));for(let l=e[o],a=o+i;a<=r;a+=i){l\
et u=e[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var fc=["January","Febr\
uary","March","April","May","June","July","August","September","October","No\
vember","December"],mc=["Sunday","Monday","Tuesday","Wednesday","Thursday","\
Friday","Saturday"];function pc(e){return e.slice(0,3)}var $m=mc.map(pc),Em=\
fc.map(pc),Vm={MMMM:fc,MMM:Em,WWWW:mc,WWW:$m};function Cr(e){return(e<10?"0"\
:"")+e}function Fm(e){return(e<10?"00":e<100?"0":"")+e}var jm={YYYY:e=>e.get\
FullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth\
()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Cr(e.getMonth()+1),M:e=>e.getMonth(\
)+1,DD:e=>Cr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WW\
W:(e,t)=>t.WWW[e.getDay()],HH:e=>Cr(e.getHours()),H:e=>e.getHours(),h:e=>{le\
t t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM\
",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Cr(e.\
getMinutes()),m:e=>e.getMinutes(),ss:e=>Cr(e.getSeconds()),s:e=>e.getSeconds\
(),fff:e=>Fm(e.getMilliseconds())};function ol(e,t){t=t||Vm;let n=[],o=/\\{(\
[a-z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?jm[r[1]]:r[0]);r\
eturn i=>{let l="";for(let a=0;a<n.length;a++)l+=typeof n[a]=="string"?n[a]:\
n[a](i,t);return l}}var Im=new Intl.DateTimeFormat().resolvedOptions().timeZ\
one;function qm(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.get\
TimezoneOffset()*6e4):t==Im?n=e:(n=new Date(e.toLocaleString("en-US",{timeZo\
ne:t})),n.setMilliseconds(e.getMilliseconds())),n}var gc=e=>e%1==0,ws=[1,2,2\
.5,5],Hm=Nr(10,-32,0,ws),hc=Nr(10,0,32,ws),zm=hc.filter(gc),io=Hm.concat(hc)\
,rl=\`
\`,yc="{YYYY}",$u=rl+yc,bc="{M}/{D}",Tr=rl+bc,gs=Tr+"/{YY}",_c="{aa}",Wm="{h\
}:{mm}",Bo=Wm+_c,Eu=rl+Bo,Vu=":{ss}",ke=null;function wc(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,l=r*365,u=(e==1?Nr(10,0,3,ws).filter(gc):Nr(10,-3,0,\
ws)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,l,l*2,l*\
5,l*10,l*25,l*50,l*100]),f=[[l,yc,ke,ke,ke,ke,ke,ke,1],[r*28,"{MMM}",$u,ke,k\
e,ke,ke,ke,1],[r,bc,$u,ke,ke,ke,ke,ke,1],[o,"{h}"+_c,gs,ke,Tr,ke,ke,ke,1],[n\
,Bo,gs,ke,Tr,ke,ke,ke,1],[t,Vu,gs+" "+Bo,ke,Tr+" "+Bo,ke,Eu,ke,1],[e,Vu+".{f\
ff}",gs+" "+Bo,ke,Tr+" "+Bo,ke,Eu,ke,1]];function m(h){return(b,y,v,P,T,D)=>\
{let x=[],A=T>=l,C=T>=i&&T<l,U=h(v),j=Me(U*e,3),ee=Vi(U.getFullYear(),A?0:U.\
getMonth(),C||A?1:U.getDate()),B=Me(ee*e,3);if(C||A){let se=C?T/i:0,G=A?T/l:\
0,O=j==B?j:Me(Vi(ee.getFullYear()+G,ee.getMonth()+se,1)*e,3),Q=new Date(tt(O\
/e)),E=Q.getFullYear(),K=Q.getMonth();for(let W=0;O<=P;W++){let fe=Vi(E+G*W,\
K+se*W,1),z=fe-h(Me(fe*e,3));O=Me((+fe+z)*e,3),O<=P&&x.push(O)}}else{let se=\
T>=r?r:T,G=Ft(v)-Ft(j),O=B+G+ks(j-B,se);x.push(O);let Q=h(O),E=Q.getHours()+\
Q.getMinutes()/n+Q.getSeconds()/o,K=T/o,W=b.axes[y]._space,fe=D/W;for(;O=Me(\
O+T,e==1?0:3),!(O>P);)if(K>1){let z=Ft(Me(E+K,6))%24,pe=h(O).getHours()-z;pe\
>1&&(pe=-1),O-=pe*o,E=(E+K)%24;let Se=x[x.length-1];Me((O-Se)/T,3)*fe>=.7&&x\
.push(O)}else x.push(O)}return x}}return[u,f,m]}var[Gm,Bm,Qm]=wc(1),[Um,Jm,K\
m]=wc(.001);Nr(2,-53,53,[1]);function Fu(e,t){return e.map(n=>n.map((o,r)=>r\
==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function ju(e,t){return(n,o\
,r,i,l)=>{let a=t.find(v=>l>=v[0])||t[t.length-1],u,f,m,h,b,y;return o.map(v\
=>{let P=e(v),T=P.getFullYear(),D=P.getMonth(),x=P.getDate(),A=P.getHours(),\
C=P.getMinutes(),U=P.getSeconds(),j=T!=u&&a[2]||D!=f&&a[3]||x!=m&&a[4]||A!=h\
&&a[5]||C!=b&&a[6]||U!=y&&a[7]||a[1];return u=T,f=D,m=x,h=A,b=C,y=U,j(P)})}}\
function Ym(e,t){let n=ol(t);return(o,r,i,l,a)=>r.map(u=>n(e(u)))}function V\
i(e,t,n){return new Date(e,t,n)}function Iu(e,t){return t(e)}var Zm="{YYYY}-\
{MM}-{DD} {h}:{mm}{aa}";function qu(e,t){return(n,o,r,i)=>i==null?Yi:t(e(o))\
}function Xm(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.wi\
dth?n.points.stroke(e,t):null}function ep(e,t){return e.series[t].fill(e,t)}\
var tp={show:!0,live:!0,isolate:!1,mount:wm,markers:{show:!0,width:2,stroke:\
Xm,fill:ep,dash:"solid"},idx:null,idxs:null,values:[]};function np(e,t){let \
n=e.cursor.points,o=Yt(),r=n.size(e,t);$e(o,Pr,r),$e(o,Mr,r);let i=r/-2;$e(o\
,"marginLeft",i),$e(o,"marginTop",i);let l=n.width(e,t,r);return l&&$e(o,"bo\
rderWidth",l),o}function op(e,t){let n=e.series[t].points;return n._fill||n.\
_stroke}function rp(e,t){let n=e.series[t].points;return n._stroke||n._fill}\
function sp(e,t){return e.series[t].points.size}var Fi=[0,0];function ip(e,t\
,n){return Fi[0]=t,Fi[1]=n,Fi}function hs(e,t,n,o=!0){return r=>{r.button==0\
&&(!o||r.target==t)&&n(r)}}function ji(e,t,n,o=!0){return r=>{(!o||r.target=\
=t)&&n(r)}}var lp={show:!0,x:!0,y:!0,lock:!1,move:ip,points:{one:!1,show:np,\
size:sp,width:0,stroke:rp,fill:op},bind:{mousedown:hs,mouseup:hs,click:hs,db\
lclick:hs,mousemove:ji,mouseleave:ji,mouseenter:ji},drag:{setScale:!0,x:!0,y\
:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropaga\
tion()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{ski\
p:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:nul\
l,event:null},vc={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},sl=Qe({},vc,{fi\
lter:lc}),xc=Qe({},sl,{size:10}),kc=Qe({},vc,{show:!1}),il='12px system-ui, \
-apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", san\
s-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Col\
or Emoji"',Sc="bold "+il,Cc=1.5,Hu={show:!0,scale:"x",stroke:Ki,space:50,gap\
:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Sc,side:2,grid:sl,tic\
ks:xc,border:kc,font:il,lineGap:Cc,rotate:0},ap="Value",up="Time",zu={show:!\
0,scale:"x",auto:!1,sorted:1,min:Pe,max:-Pe,idxs:[]};function cp(e,t,n,o,r){\
return t.map(i=>i==null?"":tl(i))}function dp(e,t,n,o,r,i,l){let a=[],u=In.g\
et(r)||0;n=l?n:Me(ks(n,r),u);for(let f=n;f<=o;f=Me(f+r,u))a.push(Object.is(f\
,-0)?0:f);return a}function Gi(e,t,n,o,r,i,l){let a=[],u=e.scales[e.axes[t].\
scale].log,f=u==10?Mn:rc,m=Ft(f(n));r=Uo(u,m),u==10&&(r=io[un(r,io)]);let h=\
n,b=r*u;u==10&&(b=io[un(b,io)]);do a.push(h),h=h+r,u==10&&!In.has(h)&&(h=Me(\
h,In.get(r))),h>=b&&(r=h,b=r*u,u==10&&(b=io[un(b,io)]));while(h<=o);return a\
}function fp(e,t,n,o,r,i,l){let u=e.scales[e.axes[t].scale].asinh,f=o>u?Gi(e\
,t,St(u,n),o,r):[u],m=o>=0&&n<=0?[0]:[];return(n<-u?Gi(e,t,St(u,-o),-n,r):[u\
]).reverse().map(b=>-b).concat(m,f)}var Pc=/./,mp=/[12357]/,pp=/[125]/,Wu=/1\
/,Bi=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponential()[r<\
0?1:0])?r:null);function gp(e,t,n,o,r){let i=e.axes[n],l=i.scale,a=e.scales[\
l],u=e.valToPos,f=i._space,m=u(10,l),h=u(9,l)-m>=f?Pc:u(7,l)-m>=f?mp:u(5,l)-\
m>=f?pp:Wu;if(h==Wu){let b=nt(u(1,l)-m);if(b<f)return Bi(t.slice().reverse()\
,a.distr,h,Zt(f/b)).reverse()}return Bi(t,a.distr,h,1)}function hp(e,t,n,o,r\
){let i=e.axes[n],l=i.scale,a=i._space,u=e.valToPos,f=nt(u(1,l)-u(2,l));retu\
rn f<a?Bi(t.slice().reverse(),3,Pc,Zt(a/f)).reverse():t}function yp(e,t,n,o)\
{return o==null?Yi:t==null?"":tl(t)}var Gu={show:!0,scale:"y",stroke:Ki,spac\
e:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Sc,side:3,gri\
d:sl,ticks:xc,border:kc,font:il,lineGap:Cc,rotate:0};function bp(e,t){let n=\
3+(e||1)*2;return Me(n*t,3)}function _p(e,t){let{scale:n,idxs:o}=e.series[0]\
,r=e._data[0],i=e.valToPos(r[o[0]],n,!0),l=e.valToPos(r[o[1]],n,!0),a=nt(l-i\
),u=e.series[t],f=a/(u.points.space*we);return o[1]-o[0]<=f}var Bu={scale:nu\
ll,auto:!0,sorted:0,min:Pe,max:-Pe},Mc=(e,t,n,o,r)=>r,Qu={show:!0,auto:!0,so\
rted:0,gaps:Mc,alpha:1,facets:[Qe({},Bu,{scale:"x"}),Qe({},Bu,{scale:"y"})]}\
,Uu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Mc,alpha:1,points:{\
show:_p,filter:null},values:null,min:Pe,max:-Pe,idxs:[],path:null,clip:null}\
;function wp(e,t,n,o,r){return n/10}var Tc={time:!0,auto:!0,distr:1,log:10,a\
sinh:1,min:null,max:null,dir:1,ori:0},vp=Qe({},Tc,{time:!1,ori:1}),Ju={};fun\
ction Lc(e,t){let n=Ju[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o\
)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,l,a,u,f){for(let m=0;\
m<n.plots.length;m++)n.plots[m]!=r&&n.plots[m].pub(o,r,i,l,a,u,f)}},e!=null&\
&(Ju[e]=n)),n}var Yo=1,Qi=2;function co(e,t,n){let o=e.mode,r=e.series[t],i=\
o==2?e._data[t]:e._data,l=e.scales,a=e.bbox,u=i[0],f=o==2?i[1]:i[t],m=o==2?l\
[r.facets[0].scale]:l[e.series[0].scale],h=o==2?l[r.facets[1].scale]:l[r.sca\
le],b=a.left,y=a.top,v=a.width,P=a.height,T=e.valToPosH,D=e.valToPosV;return\
 m.ori==0?n(r,u,f,m,h,T,D,b,y,v,P,Ps,Xo,Ts,Nc,Dc):n(r,u,f,m,h,D,T,y,b,P,v,Ms\
,er,ul,Oc,Ac)}function ll(e,t){let n=0,o=0,r=he(e.bands,nl);for(let i=0;i<r.\
length;i++){let l=r[i];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?o|=1\
:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function xp(e,t,n,o,r){let i=e.mode\
,l=e.series[t],a=i==2?l.facets[1].scale:l.scale,u=e.scales[a];return r==-1?u\
.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Tn(e,t,n,o,r,i){r\
eturn co(e,t,(l,a,u,f,m,h,b,y,v,P,T)=>{let D=l.pxRound,x=f.dir*(f.ori==0?1:-\
1),A=f.ori==0?Xo:er,C,U;x==1?(C=n,U=o):(C=o,U=n);let j=D(h(a[C],f,P,y)),ee=D\
(b(u[C],m,T,v)),B=D(h(a[U],f,P,y)),se=D(b(i==1?m.max:m.min,m,T,v)),G=new Pat\
h2D(r);return A(G,B,se),A(G,j,se),A(G,j,ee),G})}function Cs(e,t,n,o,r,i){let\
 l=null;if(e.length>0){l=new Path2D;let a=t==0?Ts:ul,u=n;for(let h=0;h<e.len\
gth;h++){let b=e[h];if(b[1]>b[0]){let y=b[0]-u;y>0&&a(l,u,o,y,o+i),u=b[1]}}l\
et f=n+r-u,m=10;f>0&&a(l,u,o-m/2,f,o+i+m)}return l}function kp(e,t,n){let o=\
e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function al(e,t,n,o,r,i,l){let\
 a=[],u=e.length;for(let f=r==1?n:o;f>=n&&f<=o;f+=r)if(t[f]===null){let h=f,\
b=f;if(r==1)for(;++f<=o&&t[f]===null;)b=f;else for(;--f>=n&&t[f]===null;)b=f\
;let y=i(e[h]),v=b==h?y:i(e[b]),P=h-r;y=l<=0&&P>=0&&P<u?i(e[P]):y;let D=b+r;\
v=l>=0&&D>=0&&D<u?i(e[D]):v,v>=y&&a.push([y,v])}return a}function Ku(e){retu\
rn e==0?ic:e==1?tt:t=>so(t,e)}function Rc(e){let t=e==0?Ps:Ms,n=e==0?(r,i,l,\
a,u,f)=>{r.arcTo(i,l,a,u,f)}:(r,i,l,a,u,f)=>{r.arcTo(l,i,u,a,f)},o=e==0?(r,i\
,l,a,u)=>{r.rect(i,l,a,u)}:(r,i,l,a,u)=>{r.rect(l,i,u,a)};return(r,i,l,a,u,f\
=0,m=0)=>{f==0&&m==0?o(r,i,l,a,u):(f=cn(f,a/2,u/2),m=cn(m,a/2,u/2),t(r,i+f,l\
),n(r,i+a,l,i+a,l+u,f),n(r,i+a,l+u,i,l+u,m),n(r,i,l+u,i,l,m),n(r,i,l,i+a,l,f\
),r.closePath())}}var Ps=(e,t,n)=>{e.moveTo(t,n)},Ms=(e,t,n)=>{e.moveTo(n,t)\
},Xo=(e,t,n)=>{e.lineTo(t,n)},er=(e,t,n)=>{e.lineTo(n,t)},Ts=Rc(0),ul=Rc(1),\
Nc=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},Oc=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,i)},Dc\
=(e,t,n,o,r,i,l)=>{e.bezierCurveTo(t,n,o,r,i,l)},Ac=(e,t,n,o,r,i,l)=>{e.bezi\
erCurveTo(n,t,r,o,l,i)};function $c(e){return(t,n,o,r,i)=>co(t,n,(l,a,u,f,m,\
h,b,y,v,P,T)=>{let{pxRound:D,points:x}=l,A,C;f.ori==0?(A=Ps,C=Nc):(A=Ms,C=Oc\
);let U=Me(x.width*we,3),j=(x.size-x.width)/2*we,ee=Me(j*2,3),B=new Path2D,s\
e=new Path2D,{left:G,top:O,width:Q,height:E}=t.bbox;Ts(se,G-ee,O-ee,Q+ee*2,E\
+ee*2);let K=W=>{if(u[W]!=null){let fe=D(h(a[W],f,P,y)),z=D(b(u[W],m,T,v));A\
(B,fe+j,z),C(B,fe,z,j,0,ys*2)}};if(i)i.forEach(K);else for(let W=o;W<=r;W++)\
K(W);return{stroke:U>0?B:null,fill:B,clip:se,flags:Yo|Qi}})}function Ec(e){r\
eturn(t,n,o,r,i,l)=>{o!=r&&(i!=o&&l!=o&&e(t,n,o),i!=r&&l!=r&&e(t,n,r),e(t,n,\
l))}}var Sp=Ec(Xo),Cp=Ec(er);function Vc(e){let t=he(e?.alignGaps,0);return(\
n,o,r,i)=>co(n,o,(l,a,u,f,m,h,b,y,v,P,T)=>{[r,i]=vs(u,r,i);let D=l.pxRound,x\
=E=>D(h(E,f,P,y)),A=E=>D(b(E,m,T,v)),C,U;f.ori==0?(C=Xo,U=Sp):(C=er,U=Cp);le\
t j=f.dir*(f.ori==0?1:-1),ee={stroke:new Path2D,fill:null,clip:null,band:nul\
l,gaps:null,flags:Yo},B=ee.stroke,se=!1;if(i-r>=P*4){let E=q=>n.posToVal(q,f\
.key,!0),K=null,W=null,fe,z,Pt,Ee=x(a[j==1?r:i]),pe=x(a[r]),Se=x(a[i]),ie=E(\
j==1?pe+1:Se-1);for(let q=j==1?r:i;q>=r&&q<=i;q+=j){let Ue=a[q],Ve=(j==1?Ue<\
ie:Ue>ie)?Ee:x(Ue),ve=u[q];Ve==Ee?ve!=null?(z=ve,K==null?(C(B,Ve,A(z)),fe=K=\
W=z):z<K?K=z:z>W&&(W=z)):ve===null&&(se=!0):(K!=null&&U(B,Ee,A(K),A(W),A(fe)\
,A(z)),ve!=null?(z=ve,C(B,Ve,A(z)),K=W=fe=z):(K=W=null,ve===null&&(se=!0)),E\
e=Ve,ie=E(Ee+j))}K!=null&&K!=W&&Pt!=Ee&&U(B,Ee,A(K),A(W),A(fe),A(z))}else fo\
r(let E=j==1?r:i;E>=r&&E<=i;E+=j){let K=u[E];K===null?se=!0:K!=null&&C(B,x(a\
[E]),A(K))}let[O,Q]=ll(n,o);if(l.fill!=null||O!=0){let E=ee.fill=new Path2D(\
B),K=l.fillTo(n,o,l.min,l.max,O),W=A(K),fe=x(a[r]),z=x(a[i]);j==-1&&([z,fe]=\
[fe,z]),C(E,z,W),C(E,fe,W)}if(!l.spanGaps){let E=[];se&&E.push(...al(a,u,r,i\
,j,x,t)),ee.gaps=E=l.gaps(n,o,r,i,E),ee.clip=Cs(E,f.ori,y,v,P,T)}return Q!=0\
&&(ee.band=Q==2?[Tn(n,o,r,i,B,-1),Tn(n,o,r,i,B,1)]:Tn(n,o,r,i,B,Q)),ee})}fun\
ction Pp(e){let t=he(e.align,1),n=he(e.ascDesc,!1),o=he(e.alignGaps,0),r=he(\
e.extend,!1);return(i,l,a,u)=>co(i,l,(f,m,h,b,y,v,P,T,D,x,A)=>{[a,u]=vs(h,a,\
u);let C=f.pxRound,{left:U,width:j}=i.bbox,ee=pe=>C(v(pe,b,x,T)),B=pe=>C(P(p\
e,y,A,D)),se=b.ori==0?Xo:er,G={stroke:new Path2D,fill:null,clip:null,band:nu\
ll,gaps:null,flags:Yo},O=G.stroke,Q=b.dir*(b.ori==0?1:-1),E=B(h[Q==1?a:u]),K\
=ee(m[Q==1?a:u]),W=K,fe=K;r&&t==-1&&(fe=U,se(O,fe,E)),se(O,K,E);for(let pe=Q\
==1?a:u;pe>=a&&pe<=u;pe+=Q){let Se=h[pe];if(Se==null)continue;let ie=ee(m[pe\
]),q=B(Se);t==1?se(O,ie,E):se(O,W,q),se(O,ie,q),E=q,W=ie}let z=W;r&&t==1&&(z\
=U+j,se(O,z,E));let[Pt,Ee]=ll(i,l);if(f.fill!=null||Pt!=0){let pe=G.fill=new\
 Path2D(O),Se=f.fillTo(i,l,f.min,f.max,Pt),ie=B(Se);se(pe,z,ie),se(pe,fe,ie)\
}if(!f.spanGaps){let pe=[];pe.push(...al(m,h,a,u,Q,ee,o));let Se=f.width*we/\
2,ie=n||t==1?Se:-Se,q=n||t==-1?-Se:Se;pe.forEach(Ue=>{Ue[0]+=ie,Ue[1]+=q}),G\
.gaps=pe=f.gaps(i,l,a,u,pe),G.clip=Cs(pe,b.ori,T,D,x,A)}return Ee!=0&&(G.ban\
d=Ee==2?[Tn(i,l,a,u,O,-1),Tn(i,l,a,u,O,1)]:Tn(i,l,a,u,O,Ee)),G})}function Yu\
(e,t,n,o,r,i,l=Pe){if(e.length>1){let a=null;for(let u=0,f=1/0;u<e.length;u+\
+)if(t[u]!==void 0){if(a!=null){let m=nt(e[u]-e[a]);m<f&&(f=m,l=nt(n(e[u],o,\
r,i)-n(e[a],o,r,i)))}a=u}}return l}function Mp(e){e=e||Rr;let t=he(e.size,[.\
6,Pe,1]),n=e.align||0,o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="numbe\
r"?[r,0]:r;let i=de(r),l=1-t[0],a=he(t[1],Pe),u=he(t[2],1),f=he(e.disp,Rr),m\
=he(e.each,y=>{}),{fill:h,stroke:b}=f;return(y,v,P,T)=>co(y,v,(D,x,A,C,U,j,e\
e,B,se,G,O)=>{let Q=D.pxRound,E=n,K=o*we,W=a*we,fe=u*we,z,Pt;C.ori==0?[z,Pt]\
=i(y,v):[Pt,z]=i(y,v);let Ee=C.dir*(C.ori==0?1:-1),pe=C.ori==0?Ts:ul,Se=C.or\
i==0?m:(F,Te,Je,_o,Wn,fn,Gn)=>{m(F,Te,Je,Wn,_o,Gn,fn)},ie=he(y.bands,nl).fin\
d(F=>F.series[0]==v),q=ie!=null?ie.dir:0,Ue=D.fillTo(y,v,D.min,D.max,q),_t=Q\
(ee(Ue,U,O,se)),Ve,ve,Xt,Nt=G,je=Q(D.width*we),dn=!1,vn=null,qt=null,Ln=null\
,ho=null;h!=null&&(je==0||b!=null)&&(dn=!0,vn=h.values(y,v,P,T),qt=new Map,n\
ew Set(vn).forEach(F=>{F!=null&&qt.set(F,new Path2D)}),je>0&&(Ln=b.values(y,\
v,P,T),ho=new Map,new Set(Ln).forEach(F=>{F!=null&&ho.set(F,new Path2D)})));\
let{x0:yo,size:lr}=f;if(yo!=null&&lr!=null){E=1,x=yo.values(y,v,P,T),yo.unit\
==2&&(x=x.map(Je=>y.posToVal(B+Je*G,C.key,!0)));let F=lr.values(y,v,P,T);lr.\
unit==2?ve=F[0]*G:ve=j(F[0],C,G,B)-j(0,C,G,B),Nt=Yu(x,A,j,C,G,B,Nt),Xt=Nt-ve\
+K}else Nt=Yu(x,A,j,C,G,B,Nt),Xt=Nt*l+K,ve=Nt-Xt;Xt<1&&(Xt=0),je>=ve/2&&(je=\
0),Xt<5&&(Q=ic);let Fr=Xt>0,Hn=Nt-Xt-(Fr?je:0);ve=Q(Wi(Hn,fe,W)),Ve=(E==0?ve\
/2:E==Ee?0:ve)-E*Ee*((E==0?K/2:0)+(Fr?je/2:0));let wt={stroke:null,fill:null\
,clip:null,band:null,gaps:null,flags:0},bo=dn?null:new Path2D,xn=null;if(ie!\
=null)xn=y.data[ie.series[1]];else{let{y0:F,y1:Te}=f;F!=null&&Te!=null&&(A=T\
e.values(y,v,P,T),xn=F.values(y,v,P,T))}let zn=z*ve,te=Pt*ve;for(let F=Ee==1\
?P:T;F>=P&&F<=T;F+=Ee){let Te=A[F];if(Te==null)continue;if(xn!=null){let Mt=\
xn[F]??0;if(Te-Mt==0)continue;_t=ee(Mt,U,O,se)}let Je=C.distr!=2||f!=null?x[\
F]:F,_o=j(Je,C,G,B),Wn=ee(he(Te,Ue),U,O,se),fn=Q(_o-Ve),Gn=Q(St(Wn,_t)),Ot=Q\
(cn(Wn,_t)),Ht=Gn-Ot;if(Te!=null){let Mt=Te<0?te:zn,en=Te<0?zn:te;dn?(je>0&&\
Ln[F]!=null&&pe(ho.get(Ln[F]),fn,Ot+Ft(je/2),ve,St(0,Ht-je),Mt,en),vn[F]!=nu\
ll&&pe(qt.get(vn[F]),fn,Ot+Ft(je/2),ve,St(0,Ht-je),Mt,en)):pe(bo,fn,Ot+Ft(je\
/2),ve,St(0,Ht-je),Mt,en),Se(y,v,F,fn-je/2,Ot,ve+je,Ht)}}return je>0?wt.stro\
ke=dn?ho:bo:dn||(wt._fill=D.width==0?D._fill:D._stroke??D._fill,wt.width=0),\
wt.fill=dn?qt:bo,wt})}function Tp(e,t){let n=he(t?.alignGaps,0);return(o,r,i\
,l)=>co(o,r,(a,u,f,m,h,b,y,v,P,T,D)=>{[i,l]=vs(f,i,l);let x=a.pxRound,A=z=>x\
(b(z,m,T,v)),C=z=>x(y(z,h,D,P)),U,j,ee;m.ori==0?(U=Ps,ee=Xo,j=Dc):(U=Ms,ee=e\
r,j=Ac);let B=m.dir*(m.ori==0?1:-1),se=A(u[B==1?i:l]),G=se,O=[],Q=[];for(let\
 z=B==1?i:l;z>=i&&z<=l;z+=B)if(f[z]!=null){let Ee=u[z],pe=A(Ee);O.push(G=pe)\
,Q.push(C(f[z]))}let E={stroke:e(O,Q,U,ee,j,x),fill:null,clip:null,band:null\
,gaps:null,flags:Yo},K=E.stroke,[W,fe]=ll(o,r);if(a.fill!=null||W!=0){let z=\
E.fill=new Path2D(K),Pt=a.fillTo(o,r,a.min,a.max,W),Ee=C(Pt);ee(z,G,Ee),ee(z\
,se,Ee)}if(!a.spanGaps){let z=[];z.push(...al(u,f,i,l,B,A,n)),E.gaps=z=a.gap\
s(o,r,i,l,z),E.clip=Cs(z,m.ori,v,P,T,D)}return fe!=0&&(E.band=fe==2?[Tn(o,r,\
i,l,K,-1),Tn(o,r,i,l,K,1)]:Tn(o,r,i,l,K,fe)),E})}function Lp(e){return Tp(Rp\
,e)}function Rp(e,t,n,o,r,i){let l=e.length;if(l<2)return null;let a=new Pat\
h2D;if(n(a,e[0],t[0]),l==2)o(a,e[1],t[1]);else{let u=Array(l),f=Array(l-1),m\
=Array(l-1),h=Array(l-1);for(let b=0;b<l-1;b++)m[b]=t[b+1]-t[b],h[b]=e[b+1]-\
e[b],f[b]=m[b]/h[b];u[0]=f[0];for(let b=1;b<l-1;b++)f[b]===0||f[b-1]===0||f[\
b-1]>0!=f[b]>0?u[b]=0:(u[b]=3*(h[b-1]+h[b])/((2*h[b]+h[b-1])/f[b-1]+(h[b]+2*\
h[b-1])/f[b]),isFinite(u[b])||(u[b]=0));u[l-1]=f[l-2];for(let b=0;b<l-1;b++)\
r(a,e[b]+h[b]/3,t[b]+u[b]*h[b]/3,e[b+1]-h[b]/3,t[b+1]-u[b+1]*h[b]/3,e[b+1],t\
[b+1])}return a}var Ui=new Set;function Zu(){for(let e of Ui)e.syncRect(!0)}\
Zo&&(ao(cm,Qo,Zu),ao(dm,Qo,Zu,!0),ao(bs,Qo,()=>{gt.pxRatio=we}));var Np=Vc()\
,Op=$c();function Xu(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]]\
.concat(e.slice(1))).map((i,l)=>Ji(i,l,t,n))}function Dp(e,t){return e.map((\
n,o)=>o==0?{}:Qe({},t,n))}function Ji(e,t,n,o){return Qe({},t==0?n:o,e)}func\
tion Fc(e,t,n){return t==null?Jo:[t,n]}var Ap=Fc;function $p(e,t,n){return t\
==null?Jo:_s(t,n,el,!0)}function jc(e,t,n,o){return t==null?Jo:xs(t,n,e.scal\
es[o].log,!1)}var Ep=jc;function Ic(e,t,n,o){return t==null?Jo:Xi(t,n,e.scal\
es[o].log,!1)}var Vp=Ic;function Fp(e,t,n,o,r){let i=St(Nu(e),Nu(t)),l=t-e,a\
=un(r/o*l,n);do{let u=n[a],f=o*u/l;if(f>=r&&i+(u<5?In.get(u):0)<=17)return[u\
,f]}while(++a<n.length);return[0,0]}function ec(e){let t,n;return e=e.replac\
e(/(\\d+)px/,(o,r)=>(t=tt((n=+r)*we))+"px"),[e,t,n]}function jp(e){e.show&&[\
e.font,e.labelFont].forEach(t=>{let n=Me(t[2]*we,1);t[0]=t[0].replace(/[0-9.\
]+px/,n+"px"),t[1]=n})}function gt(e,t,n){let o={mode:he(e.mode,1)},r=o.mode\
;function i(c,d,p,g){let _=d.valToPct(c);return g+p*(d.dir==-1?1-_:_)}functi\
on l(c,d,p,g){let _=d.valToPct(c);return g+p*(d.dir==-1?_:1-_)}function a(c,\
d,p,g){return d.ori==0?i(c,d,p,g):l(c,d,p,g)}o.valToPosH=i,o.valToPosV=l;let\
 u=!1;o.status=0;let f=o.root=Yt(Bf);if(e.id!=null&&(f.id=e.id),Vt(f,e.class\
),e.title){let c=Yt(Jf,f);c.textContent=e.title}let m=an("canvas"),h=o.ctx=m\
.getContext("2d"),b=Yt(Kf,f);ao("click",b,c=>{c.target===v&&(Re!=Ro||Fe!=No)\
&&pt.click(o,c)},!0);let y=o.under=Yt(Yf,b);b.appendChild(m);let v=o.over=Yt\
(Zf,b);e=Ko(e);let P=+he(e.pxAlign,1),T=Ku(P);(e.plugins||[]).forEach(c=>{c.\
opts&&(e=c.opts(o,e)||e)});let D=e.ms||.001,x=o.series=r==1?Xu(e.series||[],\
zu,Uu,!1):Dp(e.series||[null],Qu),A=o.axes=Xu(e.axes||[],Hu,Gu,!0),C=o.scale\
s={},U=o.bands=e.bands||[];U.forEach(c=>{c.fill=de(c.fill||null),c.dir=he(c.\
dir,-1)});let j=r==2?x[1].facets[0].scale:x[0].scale,ee={axes:ef,series:Jd},\
B=(e.drawOrder||["axes","series"]).map(c=>ee[c]);function se(c){let d=c.dist\
r==3?p=>Mn(p>0?p:c.clamp(o,p,c.min,c.max,c.key)):c.distr==4?p=>Ei(p,c.asinh)\
:c.distr==100?p=>c.fwd(p):p=>p;return p=>{let g=d(p),{_min:_,_max:w}=c,k=w-_\
;return(g-_)/k}}function G(c){let d=C[c];if(d==null){let p=(e.scales||Rr)[c]\
||Rr;if(p.from!=null){G(p.from);let g=Qe({},C[p.from],p,{key:c});g.valToPct=\
se(g),C[c]=g}else{d=C[c]=Qe({},c==j?Tc:vp,p),d.key=c;let g=d.time,_=d.range,\
w=jn(_);if((c!=j||r==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==nul\
l?Tu:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?Tu:{mode:1,hard:_[1],soft:_\
[1]}},w=!1),!w&&Ss(_))){let k=_;_=(M,N,$)=>N==null?Jo:_s(N,$,k)}d.range=de(_\
||(g?Ap:c==j?d.distr==3?Ep:d.distr==4?Vp:Fc:d.distr==3?jc:d.distr==4?Ic:$p))\
,d.auto=de(w?!1:d.auto),d.clamp=de(d.clamp||wp),d._min=d._max=null,d.valToPc\
t=se(d)}}}G("x"),G("y"),r==1&&x.forEach(c=>{G(c.scale)}),A.forEach(c=>{G(c.s\
cale)});for(let c in e.scales)G(c);let O=C[j],Q=O.distr,E,K;O.ori==0?(Vt(f,Q\
f),E=i,K=l):(Vt(f,Uf),E=l,K=i);let W={};for(let c in C){let d=C[c];(d.min!=n\
ull||d.max!=null)&&(W[c]={min:d.min,max:d.max},d.min=d.max=null)}let fe=e.tz\
Date||(c=>new Date(tt(c/D))),z=e.fmtDate||ol,Pt=D==1?Qm(fe):Km(fe),Ee=ju(fe,\
Fu(D==1?Bm:Jm,z)),pe=qu(fe,Iu(Zm,z)),Se=[],ie=o.legend=Qe({},tp,e.legend),q=\
o.cursor=Qe({},lp,{drag:{y:r==2}},e.cursor),Ue=ie.show,_t=q.show,Ve=ie.marke\
rs;ie.idxs=Se,Ve.width=de(Ve.width),Ve.dash=de(Ve.dash),Ve.stroke=de(Ve.stro\
ke),Ve.fill=de(Ve.fill);let ve,Xt,Nt,je=[],dn=[],vn,qt=!1,Ln={};if(ie.live){\
let c=x[1]?x[1].values:null;qt=c!=null,vn=qt?c(o,1,0):{_:0};for(let d in vn)\
Ln[d]=Yi}if(Ue)if(ve=an("table",rm,f),Nt=an("tbody",null,ve),ie.mount(o,ve),\
qt){Xt=an("thead",null,ve,Nt);let c=an("tr",null,Xt);an("th",null,c);for(var\
 ho in vn)an("th",gu,c).textContent=ho}else Vt(ve,im),ie.live&&Vt(ve,sm);let\
 yo={show:!0},lr={show:!1};function Fr(c,d){if(d==0&&(qt||!ie.live||r==2))re\
turn Jo;let p=[],g=an("tr",lm,Nt,Nt.childNodes[d]);Vt(g,c.class),c.show||Vt(\
g,lo);let _=an("th",null,g);if(Ve.show){let M=Yt(am,_);if(d>0){let N=Ve.widt\
h(o,d);N&&(M.style.border=N+"px "+Ve.dash(o,d)+" "+Ve.stroke(o,d)),M.style.b\
ackground=Ve.fill(o,d)}}let w=Yt(gu,_);c.label instanceof HTMLElement?w.appe\
ndChild(c.label):w.textContent=c.label,d>0&&(Ve.show||(w.style.color=c.width\
>0?Ve.stroke(o,d):Ve.fill(o,d)),wt("click",_,M=>{if(q._lock)return;Qn(M);let\
 N=x.indexOf(c);if((M.ctrlKey||M.metaKey)!=ie.isolate){let $=x.some((V,I)=>I\
>0&&I!=N&&V.show);x.forEach((V,I)=>{I>0&&pn(I,$?I==N?yo:lr:yo,!0,We.setSerie\
s)})}else pn(N,{show:!c.show},!0,We.setSeries)},!1),vo&&wt(_u,_,M=>{q._lock|\
|(Qn(M),pn(x.indexOf(c),Do,!0,We.setSeries))},!1));for(var k in vn){let M=an\
("td",um,g);M.textContent="--",p.push(M)}return[g,p]}let Hn=new Map;function\
 wt(c,d,p,g=!0){let _=Hn.get(d)||{},w=q.bind[c](o,d,p,g);w&&(ao(c,d,_[c]=w),\
Hn.set(d,_))}function bo(c,d,p){let g=Hn.get(d)||{};for(let _ in g)(c==null|\
|_==c)&&(zi(_,d,g[_]),delete g[_]);c==null&&Hn.delete(d)}let xn=0,zn=0,te=0,\
F=0,Te=0,Je=0,_o=Te,Wn=Je,fn=te,Gn=F,Ot=0,Ht=0,Mt=0,en=0;o.bbox={};let Gs=!1\
,jr=!1,wo=!1,Bn=!1,Ir=!1,zt=!1;function Bs(c,d,p){(p||c!=o.width||d!=o.heigh\
t)&&Tl(c,d),Po(!1),wo=!0,jr=!0,Mo()}function Tl(c,d){o.width=xn=te=c,o.heigh\
t=zn=F=d,Te=Je=0,Hd(),zd();let p=o.bbox;Ot=p.left=so(Te*we,.5),Ht=p.top=so(J\
e*we,.5),Mt=p.width=so(te*we,.5),en=p.height=so(F*we,.5)}let jd=3;function I\
d(){let c=!1,d=0;for(;!c;){d++;let p=Zd(d),g=Xd(d);c=d==jd||p&&g,c||(Tl(o.wi\
dth,o.height),jr=!0)}}function qd({width:c,height:d}){Bs(c,d)}o.setSize=qd;f\
unction Hd(){let c=!1,d=!1,p=!1,g=!1;A.forEach((_,w)=>{if(_.show&&_._show){l\
et{side:k,_size:M}=_,N=k%2,$=_.label!=null?_.labelSize:0,V=M+$;V>0&&(N?(te-=\
V,k==3?(Te+=V,g=!0):p=!0):(F-=V,k==0?(Je+=V,c=!0):d=!0))}}),Un[0]=c,Un[1]=p,\
Un[2]=d,Un[3]=g,te-=Rn[1]+Rn[3],Te+=Rn[3],F-=Rn[2]+Rn[0],Je+=Rn[0]}function \
zd(){let c=Te+te,d=Je+F,p=Te,g=Je;function _(w,k){switch(w){case 1:return c+\
=k,c-k;case 2:return d+=k,d-k;case 3:return p-=k,p+k;case 0:return g-=k,g+k}\
}A.forEach((w,k)=>{if(w.show&&w._show){let M=w.side;w._pos=_(M,w._size),w.la\
bel!=null&&(w._lpos=_(M,w.labelSize))}})}if(q.dataIdx==null){let c=q.hover,d\
=c.skip=new Set(c.skip??[]);d.add(void 0);let p=c.prox=de(c.prox),g=c.bias??\
=0;q.dataIdx=(_,w,k,M)=>{if(w==0)return k;let N=k,$=p(_,w,k,M)??Pe,V=$>=0&&$\
<Pe,I=O.ori==0?te:F,Z=q.left,ye=t[0],ge=t[w];if(d.has(ge[k])){N=null;let ae=\
null,J=null,H;if(g==0||g==-1)for(H=k;ae==null&&H-- >0;)d.has(ge[H])||(ae=H);\
if(g==0||g==1)for(H=k;J==null&&H++<ge.length;)d.has(ge[H])||(J=H);if(ae!=nul\
l||J!=null)if(V){let Oe=ae==null?-1/0:E(ye[ae],O,I,0),qe=J==null?1/0:E(ye[J]\
,O,I,0),at=Z-Oe,Ce=qe-Z;at<=Ce?at<=$&&(N=ae):Ce<=$&&(N=J)}else N=J==null?ae:\
ae==null?J:k-ae<=J-k?ae:J}else V&&nt(Z-E(ye[k],O,I,0))>$&&(N=null);return N}\
}let Qn=c=>{q.event=c};q.idxs=Se,q._lock=!1;let yt=q.points;yt.show=de(yt.sh\
ow),yt.size=de(yt.size),yt.stroke=de(yt.stroke),yt.width=de(yt.width),yt.fil\
l=de(yt.fill);let mn=o.focus=Qe({},e.focus||{alpha:.3},q.focus),vo=mn.prox>=\
0,xo=vo&&yt.one,Wt=[],ko=[],So=[];function Ll(c,d){let p=yt.show(o,d);if(p i\
nstanceof HTMLElement)return Vt(p,om),Vt(p,c.class),_n(p,-10,-10,te,F),v.ins\
ertBefore(p,Wt[d]),p}function Rl(c,d){if(r==1||d>0){let p=r==1&&C[c.scale].t\
ime,g=c.value;c.value=p?Au(g)?qu(fe,Iu(g,z)):g||pe:g||yp,c.label=c.label||(p\
?up:ap)}if(xo||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||Np||vm,\
c.fillTo=de(c.fillTo||xp),c.pxAlign=+he(c.pxAlign,P),c.pxRound=Ku(c.pxAlign)\
,c.stroke=de(c.stroke||null),c.fill=de(c.fill||null),c._stroke=c._fill=c._pa\
ths=c._focus=null;let p=bp(St(1,c.width),1),g=c.points=Qe({},{size:p,width:S\
t(1,p*.2),stroke:c.stroke,space:p*2,paths:Op,_stroke:null,_fill:null},c.poin\
ts);g.show=de(g.show),g.filter=de(g.filter),g.fill=de(g.fill),g.stroke=de(g.\
stroke),g.paths=de(g.paths),g.pxAlign=c.pxAlign}if(Ue){let p=Fr(c,d);je.spli\
ce(d,0,p[0]),dn.splice(d,0,p[1]),ie.values.push(null)}if(_t){Se.splice(d,0,n\
ull);let p=null;xo?d==0&&(p=Ll(c,d)):d>0&&(p=Ll(c,d)),Wt.splice(d,0,p),ko.sp\
lice(d,0,0),So.splice(d,0,0)}lt("addSeries",d)}function Wd(c,d){d=d??x.lengt\
h,c=r==1?Ji(c,d,zu,Uu):Ji(c,d,{},Qu),x.splice(d,0,c),Rl(x[d],d)}o.addSeries=\
Wd;function Gd(c){if(x.splice(c,1),Ue){ie.values.splice(c,1),dn.splice(c,1);\
let d=je.splice(c,1)[0];bo(null,d.firstChild),d.remove()}_t&&(Se.splice(c,1)\
,Wt.splice(c,1)[0].remove(),ko.splice(c,1),So.splice(c,1)),lt("delSeries",c)\
}o.delSeries=Gd;let Un=[!1,!1,!1,!1];function Bd(c,d){if(c._show=c.show,c.sh\
ow){let p=c.side%2,g=C[c.scale];g==null&&(c.scale=p?x[1].scale:j,g=C[c.scale\
]);let _=g.time;c.size=de(c.size),c.space=de(c.space),c.rotate=de(c.rotate),\
jn(c.incrs)&&c.incrs.forEach(k=>{!In.has(k)&&In.set(k,uc(k))}),c.incrs=de(c.\
incrs||(g.distr==2?zm:_?D==1?Gm:Um:io)),c.splits=de(c.splits||(_&&g.distr==1\
?Pt:g.distr==3?Gi:g.distr==4?fp:dp)),c.stroke=de(c.stroke),c.grid.stroke=de(\
c.grid.stroke),c.ticks.stroke=de(c.ticks.stroke),c.border.stroke=de(c.border\
.stroke);let w=c.values;c.values=jn(w)&&!jn(w[0])?de(w):_?jn(w)?ju(fe,Fu(w,z\
)):Au(w)?Ym(fe,w):w||Ee:w||cp,c.filter=de(c.filter||(g.distr>=3&&g.log==10?g\
p:g.distr==3&&g.log==2?hp:lc)),c.font=ec(c.font),c.labelFont=ec(c.labelFont)\
,c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c\
._values=null,c._size>0&&(Un[d]=!0,c._el=Yt(Xf,b))}}function ar(c,d,p,g){let\
[_,w,k,M]=p,N=d%2,$=0;return N==0&&(M||w)&&($=d==0&&!_||d==2&&!k?tt(Hu.size/\
3):0),N==1&&(_||k)&&($=d==1&&!w||d==3&&!M?tt(Gu.size/2):0),$}let Nl=o.paddin\
g=(e.padding||[ar,ar,ar,ar]).map(c=>de(he(c,ar))),Rn=o._padding=Nl.map((c,d)\
=>c(o,d,Un,0)),mt,ot=null,rt=null,qr=r==1?x[0].idxs:null,tn=null,ur=!1;funct\
ion Ol(c,d){if(t=c??[],o.data=o._data=t,r==2){mt=0;for(let p=1;p<x.length;p+\
+)mt+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),tn=t[0],mt=tn\
.length;let p=t;if(Q==2){p=t.slice();let g=p[0]=Array(mt);for(let _=0;_<mt;_\
++)g[_]=_}o._data=t=p}if(Po(!0),lt("setData"),Q==2&&(wo=!0),d!==!1){let p=O;\
p.auto(o,ur)?Qs():On(j,p.min,p.max),Bn=Bn||q.left>=0,zt=!0,Mo()}}o.setData=O\
l;function Qs(){ur=!0;let c,d;r==1&&(mt>0?(ot=qr[0]=0,rt=qr[1]=mt-1,c=t[0][o\
t],d=t[0][rt],Q==2?(c=ot,d=rt):c==d&&(Q==3?[c,d]=xs(c,c,O.log,!1):Q==4?[c,d]\
=Xi(c,c,O.log,!1):O.time?d=c+tt(86400/D):[c,d]=_s(c,d,el,!0))):(ot=qr[0]=c=n\
ull,rt=qr[1]=d=null)),On(j,c,d)}let Hr,Co,Us,Js,Ks,Ys,Zs,Xs,ei,Tt;function D\
l(c,d,p,g,_,w){c??=yu,p??=nl,g??="butt",_??=yu,w??="round",c!=Hr&&(h.strokeS\
tyle=Hr=c),_!=Co&&(h.fillStyle=Co=_),d!=Us&&(h.lineWidth=Us=d),w!=Ks&&(h.lin\
eJoin=Ks=w),g!=Ys&&(h.lineCap=Ys=g),p!=Js&&h.setLineDash(Js=p)}function Al(c\
,d,p,g){d!=Co&&(h.fillStyle=Co=d),c!=Zs&&(h.font=Zs=c),p!=Xs&&(h.textAlign=X\
s=p),g!=ei&&(h.textBaseline=ei=g)}function ti(c,d,p,g,_=0){if(g.length>0&&c.\
auto(o,ur)&&(d==null||d.min==null)){let w=he(ot,0),k=he(rt,g.length-1),M=p.m\
in==null?gm(g,w,k,_,c.distr==3):[p.min,p.max];c.min=cn(c.min,p.min=M[0]),c.m\
ax=St(c.max,p.max=M[1])}}let $l={min:null,max:null};function Qd(){for(let g \
in C){let _=C[g];W[g]==null&&(_.min==null||W[j]!=null&&_.auto(o,ur))&&(W[g]=\
$l)}for(let g in C){let _=C[g];W[g]==null&&_.from!=null&&W[_.from]!=null&&(W\
[g]=$l)}W[j]!=null&&Po(!0);let c={};for(let g in W){let _=W[g];if(_!=null){l\
et w=c[g]=Ko(C[g],Sm);if(_.min!=null)Qe(w,_);else if(g!=j||r==2)if(mt==0&&w.\
from==null){let k=w.range(o,null,null,g);w.min=k[0],w.max=k[1]}else w.min=Pe\
,w.max=-Pe}}if(mt>0){x.forEach((g,_)=>{if(r==1){let w=g.scale,k=W[w];if(k==n\
ull)return;let M=c[w];if(_==0){let N=M.range(o,M.min,M.max,w);M.min=N[0],M.m\
ax=N[1],ot=un(M.min,t[0]),rt=un(M.max,t[0]),rt-ot>1&&(t[0][ot]<M.min&&ot++,t\
[0][rt]>M.max&&rt--),g.min=tn[ot],g.max=tn[rt]}else g.show&&g.auto&&ti(M,k,g\
,t[_],g.sorted);g.idxs[0]=ot,g.idxs[1]=rt}else if(_>0&&g.show&&g.auto){let[w\
,k]=g.facets,M=w.scale,N=k.scale,[$,V]=t[_],I=c[M],Z=c[N];I!=null&&ti(I,W[M]\
,w,$,w.sorted),Z!=null&&ti(Z,W[N],k,V,k.sorted),g.min=k.min,g.max=k.max}});f\
or(let g in c){let _=c[g],w=W[g];if(_.from==null&&(w==null||w.min==null)){le\
t k=_.range(o,_.min==Pe?null:_.min,_.max==-Pe?null:_.max,g);_.min=k[0],_.max\
=k[1]}}}for(let g in c){let _=c[g];if(_.from!=null){let w=c[_.from];if(w.min\
==null)_.min=_.max=null;else{let k=_.range(o,w.min,w.max,g);_.min=k[0],_.max\
=k[1]}}}let d={},p=!1;for(let g in c){let _=c[g],w=C[g];if(w.min!=_.min||w.m\
ax!=_.max){w.min=_.min,w.max=_.max;let k=w.distr;w._min=k==3?Mn(w.min):k==4?\
Ei(w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?Mn(w.max):k==4?Ei(w.\
max,w.asinh):k==100?w.fwd(w.max):w.max,d[g]=p=!0}}if(p){x.forEach((g,_)=>{r=\
=2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)wo\
=!0,lt("setScale",g);_t&&q.left>=0&&(Bn=zt=!0)}for(let g in W)W[g]=null}func\
tion Ud(c){let d=Wi(ot-1,0,mt-1),p=Wi(rt+1,0,mt-1);for(;c[d]==null&&d>0;)d--\
;for(;c[p]==null&&p<mt-1;)p++;return[d,p]}function Jd(){if(mt>0){let c=x.som\
e(d=>d._focus)&&Tt!=mn.alpha;c&&(h.globalAlpha=Tt=mn.alpha),x.forEach((d,p)=\
>{if(p>0&&d.show&&(El(p,!1),El(p,!0),d._paths==null)){let g=Tt;Tt!=d.alpha&&\
(h.globalAlpha=Tt=d.alpha);let _=r==2?[0,t[p][0].length-1]:Ud(t[p]);d._paths\
=d.paths(o,p,_[0],_[1]),Tt!=g&&(h.globalAlpha=Tt=g)}}),x.forEach((d,p)=>{if(\
p>0&&d.show){let g=Tt;Tt!=d.alpha&&(h.globalAlpha=Tt=d.alpha),d._paths!=null\
&&Vl(p,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.show(o,p,ot,r\
t,_),k=d.points.filter(o,p,w,_);(w||k)&&(d.points._paths=d.points.paths(o,p,\
ot,rt,k),Vl(p,!0))}Tt!=g&&(h.globalAlpha=Tt=g),lt("drawSeries",p)}}),c&&(h.g\
lobalAlpha=Tt=1)}}function El(c,d){let p=d?x[c].points:x[c];p._stroke=p.stro\
ke(o,c),p._fill=p.fill(o,c)}function Vl(c,d){let p=d?x[c].points:x[c],{strok\
e:g,fill:_,clip:w,flags:k,_stroke:M=p._stroke,_fill:N=p._fill,_width:$=p.wid\
th}=p._paths;$=Me($*we,3);let V=null,I=$%2/2;d&&N==null&&(N=$>0?"#fff":M);le\
t Z=p.pxAlign==1&&I>0;if(Z&&h.translate(I,I),!d){let ye=Ot-$/2,ge=Ht-$/2,ae=\
Mt+$,J=en+$;V=new Path2D,V.rect(ye,ge,ae,J)}d?ni(M,$,p.dash,p.cap,N,g,_,k,w)\
:Kd(c,M,$,p.dash,p.cap,N,g,_,k,V,w),Z&&h.translate(-I,-I)}function Kd(c,d,p,\
g,_,w,k,M,N,$,V){let I=!1;N!=0&&U.forEach((Z,ye)=>{if(Z.series[0]==c){let ge\
=x[Z.series[1]],ae=t[Z.series[1]],J=(ge._paths||Rr).band;jn(J)&&(J=Z.dir==1?\
J[0]:J[1]);let H,Oe=null;ge.show&&J&&ym(ae,ot,rt)?(Oe=Z.fill(o,ye)||w,H=ge._\
paths.clip):J=null,ni(d,p,g,_,Oe,k,M,N,$,V,H,J),I=!0}}),I||ni(d,p,g,_,w,k,M,\
N,$,V)}let Fl=Yo|Qi;function ni(c,d,p,g,_,w,k,M,N,$,V,I){Dl(c,d,p,g,_),(N||$\
||I)&&(h.save(),N&&h.clip(N),$&&h.clip($)),I?(M&Fl)==Fl?(h.clip(I),V&&h.clip\
(V),Wr(_,k),zr(c,w,d)):M&Qi?(Wr(_,k),h.clip(I),zr(c,w,d)):M&Yo&&(h.save(),h.\
clip(I),V&&h.clip(V),Wr(_,k),h.restore(),zr(c,w,d)):(Wr(_,k),zr(c,w,d)),(N||\
$||I)&&h.restore()}function zr(c,d,p){p>0&&(d instanceof Map?d.forEach((g,_)\
=>{h.strokeStyle=Hr=_,h.stroke(g)}):d!=null&&c&&h.stroke(d))}function Wr(c,d\
){d instanceof Map?d.forEach((p,g)=>{h.fillStyle=Co=g,h.fill(p)}):d!=null&&c\
&&h.fill(d)}function Yd(c,d,p,g){let _=A[c],w;if(g<=0)w=[0,0];else{let k=_._\
space=_.space(o,c,d,p,g),M=_._incrs=_.incrs(o,c,d,p,g,k);w=Fp(d,p,M,g,k)}ret\
urn _._found=w}function oi(c,d,p,g,_,w,k,M,N,$){let V=k%2/2;P==1&&h.translat\
e(V,V),Dl(M,k,N,$,M),h.beginPath();let I,Z,ye,ge,ae=_+(g==0||g==3?-w:w);p==0\
?(Z=_,ge=ae):(I=_,ye=ae);for(let J=0;J<c.length;J++)d[J]!=null&&(p==0?I=ye=c\
[J]:Z=ge=c[J],h.moveTo(I,Z),h.lineTo(ye,ge));h.stroke(),P==1&&h.translate(-V\
,-V)}function Zd(c){let d=!0;return A.forEach((p,g)=>{if(!p.show)return;let \
_=C[p.scale];if(_.min==null){p._show&&(d=!1,p._show=!1,Po(!1));return}else p\
._show||(d=!1,p._show=!0,Po(!1));let w=p.side,k=w%2,{min:M,max:N}=_,[$,V]=Yd\
(g,M,N,k==0?te:F);if(V==0)return;let I=_.distr==2,Z=p._splits=p.splits(o,g,M\
,N,$,V,I),ye=_.distr==2?Z.map(H=>tn[H]):Z,ge=_.distr==2?tn[Z[1]]-tn[Z[0]]:$,\
ae=p._values=p.values(o,p.filter(o,ye,g,V,ge),g,V,ge);p._rotate=w==2?p.rotat\
e(o,ae,g,V):0;let J=p._size;p._size=Zt(p.size(o,ae,g,c)),J!=null&&p._size!=J\
&&(d=!1)}),d}function Xd(c){let d=!0;return Nl.forEach((p,g)=>{let _=p(o,g,U\
n,c);_!=Rn[g]&&(d=!1),Rn[g]=_}),d}function ef(){for(let c=0;c<A.length;c++){\
let d=A[c];if(!d.show||!d._show)continue;let p=d.side,g=p%2,_,w,k=d.stroke(o\
,c),M=p==0||p==3?-1:1,[N,$]=d._found;if(d.label!=null){let xt=d.labelGap*M,$\
t=tt((d._lpos+xt)*we);Al(d.labelFont[0],k,"center",p==2?"top":hu),h.save(),g\
==1?(_=w=0,h.translate($t,tt(Ht+en/2)),h.rotate((p==3?-ys:ys)/2)):(_=tt(Ot+M\
t/2),w=$t);let Yn=sc(d.label)?d.label(o,c,N,$):d.label;h.fillText(Yn,_,w),h.\
restore()}if($==0)continue;let V=C[d.scale],I=g==0?Mt:en,Z=g==0?Ot:Ht,ye=d._\
splits,ge=V.distr==2?ye.map(xt=>tn[xt]):ye,ae=V.distr==2?tn[ye[1]]-tn[ye[0]]\
:N,J=d.ticks,H=d.border,Oe=J.show?J.size:0,qe=tt(Oe*we),at=tt((d.alignTo==2?\
d._size-Oe-d.gap:d.gap)*we),Ce=d._rotate*-ys/180,He=T(d._pos*we),Dt=(qe+at)*\
M,vt=He+Dt;w=g==0?vt:0,_=g==1?vt:0;let Gt=d.font[0],nn=d.align==1?Go:d.align\
==2?Di:Ce>0?Go:Ce<0?Di:g==0?"center":p==3?Di:Go,hn=Ce||g==1?"middle":p==2?"t\
op":hu;Al(Gt,k,nn,hn);let At=d.font[1]*d.lineGap,Bt=ye.map(xt=>T(a(xt,V,I,Z)\
)),on=d._values;for(let xt=0;xt<on.length;xt++){let $t=on[xt];if($t!=null){g\
==0?_=Bt[xt]:w=Bt[xt],$t=""+$t;let Yn=$t.indexOf(\`
\`)==-1?[$t]:$t.split(/\\n/gm);for(let kt=0;kt<Yn.length;kt++){let oa=Yn[kt]\
;Ce?(h.save(),h.translate(_,w+kt*At),h.rotate(Ce),h.fillText(oa,0,0),h.resto\
re()):h.fillText(oa,_,w+kt*At)}}}J.show&&oi(Bt,J.filter(o,ge,c,$,ae),g,p,He,\
qe,Me(J.width*we,3),J.stroke(o,c),J.dash,J.cap);let yn=d.grid;yn.show&&oi(Bt\
,yn.filter(o,ge,c,$,ae),g,g==0?2:1,g==0?Ht:Ot,g==0?en:Mt,Me(yn.width*we,3),y\
n.stroke(o,c),yn.dash,yn.cap),H.show&&oi([He],[1],g==0?1:0,g==0?1:2,g==1?Ht:\
Ot,g==1?en:Mt,Me(H.width*we,3),H.stroke(o,c),H.dash,H.cap)}lt("drawAxes")}fu\
nction Po(c){x.forEach((d,p)=>{p>0&&(d._paths=null,c&&(r==1?(d.min=null,d.ma\
x=null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let Gr=!1,ri=!1,cr=\
[];function tf(){ri=!1;for(let c=0;c<cr.length;c++)lt(...cr[c]);cr.length=0}\
function Mo(){Gr||(Nm(jl),Gr=!0)}function nf(c,d=!1){Gr=!0,ri=d,c(o),jl(),d&\
&cr.length>0&&queueMicrotask(tf)}o.batch=nf;function jl(){if(Gs&&(Qd(),Gs=!1\
),wo&&(Id(),wo=!1),jr){if($e(y,Go,Te),$e(y,"top",Je),$e(y,Pr,te),$e(y,Mr,F),\
$e(v,Go,Te),$e(v,"top",Je),$e(v,Pr,te),$e(v,Mr,F),$e(b,Pr,xn),$e(b,Mr,zn),m.\
width=tt(xn*we),m.height=tt(zn*we),A.forEach(({_el:c,_show:d,_size:p,_pos:g,\
side:_})=>{if(c!=null)if(d){let w=_===3||_===0?p:0,k=_%2==1;$e(c,k?"left":"t\
op",g-w),$e(c,k?"width":"height",p),$e(c,k?"top":"left",k?Je:Te),$e(c,k?"hei\
ght":"width",k?F:te),Hi(c,lo)}else Vt(c,lo)}),Hr=Co=Us=Ks=Ys=Zs=Xs=ei=Js=nul\
l,Tt=1,mr(!0),Te!=_o||Je!=Wn||te!=fn||F!=Gn){Po(!1);let c=te/fn,d=F/Gn;if(_t\
&&!Bn&&q.left>=0){q.left*=c,q.top*=d,To&&_n(To,tt(q.left),0,te,F),Lo&&_n(Lo,\
0,tt(q.top),te,F);for(let p=0;p<Wt.length;p++){let g=Wt[p];g!=null&&(ko[p]*=\
c,So[p]*=d,_n(g,Zt(ko[p]),Zt(So[p]),te,F))}}if(Ne.show&&!Ir&&Ne.left>=0&&Ne.\
width>0){Ne.left*=c,Ne.width*=c,Ne.top*=d,Ne.height*=d;for(let p in ci)$e(Oo\
,p,Ne[p])}_o=Te,Wn=Je,fn=te,Gn=F}lt("setSize"),jr=!1}xn>0&&zn>0&&(h.clearRec\
t(0,0,m.width,m.height),lt("drawClear"),B.forEach(c=>c()),lt("draw")),Ne.sho\
w&&Ir&&(Br(Ne),Ir=!1),_t&&Bn&&(Kn(null,!0,!1),Bn=!1),ie.show&&ie.live&&zt&&(\
ai(),zt=!1),u||(u=!0,o.status=1,lt("ready")),ur=!1,Gr=!1}o.redraw=(c,d)=>{wo\
=d||!1,c!==!1?On(j,O.min,O.max):Mo()};function si(c,d){let p=C[c];if(p.from=\
=null){if(mt==0){let g=p.range(o,d.min,d.max,c);d.min=g[0],d.max=g[1]}if(d.m\
in>d.max){let g=d.min;d.min=d.max,d.max=g}if(mt>1&&d.min!=null&&d.max!=null&\
&d.max-d.min<1e-16)return;c==j&&p.distr==2&&mt>0&&(d.min=un(d.min,t[0]),d.ma\
x=un(d.max,t[0]),d.min==d.max&&d.max++),W[c]=d,Gs=!0,Mo()}}o.setScale=si;let\
 ii,li,To,Lo,Il,ql,Ro,No,Hl,zl,Re,Fe,Nn=!1,pt=q.drag,st=pt.x,it=pt.y;_t&&(q.\
x&&(ii=Yt(tm,v)),q.y&&(li=Yt(nm,v)),O.ori==0?(To=ii,Lo=li):(To=li,Lo=ii),Re=\
q.left,Fe=q.top);let Ne=o.select=Qe({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),Oo=Ne.show?Yt(em,Ne.over?v:y):null;function Br(c,d){if(Ne.\
show){for(let p in c)Ne[p]=c[p],p in ci&&$e(Oo,p,c[p]);d!==!1&&lt("setSelect\
")}}o.setSelect=Br;function of(c){if(x[c].show)Ue&&Hi(je[c],lo);else if(Ue&&\
Vt(je[c],lo),_t){let p=xo?Wt[0]:Wt[c];p!=null&&_n(p,-10,-10,te,F)}}function \
On(c,d,p){si(c,{min:d,max:p})}function pn(c,d,p,g){d.focus!=null&&uf(c),d.sh\
ow!=null&&x.forEach((_,w)=>{w>0&&(c==w||c==null)&&(_.show=d.show,of(w),r==2?\
(On(_.facets[0].scale,null,null),On(_.facets[1].scale,null,null)):On(_.scale\
,null,null),Mo())}),p!==!1&&lt("setSeries",c,d),g&&pr("setSeries",o,c,d)}o.s\
etSeries=pn;function rf(c,d){Qe(U[c],d)}function sf(c,d){c.fill=de(c.fill||n\
ull),c.dir=he(c.dir,-1),d=d??U.length,U.splice(d,0,c)}function lf(c){c==null\
?U.length=0:U.splice(c,1)}o.addBand=sf,o.setBand=rf,o.delBand=lf;function af\
(c,d){x[c].alpha=d,_t&&Wt[c]!=null&&(Wt[c].style.opacity=d),Ue&&je[c]&&(je[c\
].style.opacity=d)}let kn,Dn,Jn,Do={focus:!0};function uf(c){if(c!=Jn){let d\
=c==null,p=mn.alpha!=1;x.forEach((g,_)=>{if(r==1||_>0){let w=d||_==0||_==c;g\
._focus=d?null:w,p&&af(_,w?1:mn.alpha)}}),Jn=c,p&&Mo()}}Ue&&vo&&wt(wu,ve,c=>\
{q._lock||(Qn(c),Jn!=null&&pn(null,Do,!0,We.setSeries))});function gn(c,d,p)\
{let g=C[d];p&&(c=c/we-(g.ori==1?Je:Te));let _=te;g.ori==1&&(_=F,c=_-c),g.di\
r==-1&&(c=_-c);let w=g._min,k=g._max,M=c/_,N=w+(k-w)*M,$=g.distr;return $==3\
?Uo(10,N):$==4?_m(N,g.asinh):$==100?g.bwd(N):N}function cf(c,d){let p=gn(c,j\
,d);return un(p,t[0],ot,rt)}o.valToIdx=c=>un(c,t[0]),o.posToIdx=cf,o.posToVa\
l=gn,o.valToPos=(c,d,p)=>C[d].ori==0?i(c,C[d],p?Mt:te,p?Ot:0):l(c,C[d],p?en:\
F,p?Ht:0),o.setCursor=(c,d,p)=>{Re=c.left,Fe=c.top,Kn(null,d,p)};function Wl\
(c,d){$e(Oo,Go,Ne.left=c),$e(Oo,Pr,Ne.width=d)}function Gl(c,d){$e(Oo,"top",\
Ne.top=c),$e(Oo,Mr,Ne.height=d)}let dr=O.ori==0?Wl:Gl,fr=O.ori==1?Wl:Gl;func\
tion df(){if(Ue&&ie.live)for(let c=r==2?1:0;c<x.length;c++){if(c==0&&qt)cont\
inue;let d=ie.values[c],p=0;for(let g in d)dn[c][p++].firstChild.nodeValue=d\
[g]}}function ai(c,d){if(c!=null&&(c.idxs?c.idxs.forEach((p,g)=>{Se[g]=p}):k\
m(c.idx)||Se.fill(c.idx),ie.idx=Se[0]),Ue&&ie.live){for(let p=0;p<x.length;p\
++)(p>0||r==1&&!qt)&&ff(p,Se[p]);df()}zt=!1,d!==!1&&lt("setLegend")}o.setLeg\
end=ai;function ff(c,d){let p=x[c],g=c==0&&Q==2?tn:t[c],_;qt?_=p.values(o,c,\
d)??Ln:(_=p.value(o,d==null?null:g[d],c,d),_=_==null?Ln:{_}),ie.values[c]=_}\
function Kn(c,d,p){Hl=Re,zl=Fe,[Re,Fe]=q.move(o,Re,Fe),q.left=Re,q.top=Fe,_t\
&&(To&&_n(To,tt(Re),0,te,F),Lo&&_n(Lo,0,tt(Fe),te,F));let g,_=ot>rt;kn=Pe,Dn\
=null;let w=O.ori==0?te:F,k=O.ori==1?te:F;if(Re<0||mt==0||_){g=q.idx=null;fo\
r(let M=0;M<x.length;M++){let N=Wt[M];N!=null&&_n(N,-10,-10,te,F)}vo&&pn(nul\
l,Do,!0,c==null&&We.setSeries),ie.live&&(Se.fill(g),zt=!0)}else{let M,N,$;r=\
=1&&(M=O.ori==0?Re:Fe,N=gn(M,j),g=q.idx=un(N,t[0],ot,rt),$=E(t[0][g],O,w,0))\
;let V=-10,I=-10,Z=0,ye=0,ge=!0,ae="",J="";for(let H=r==2?1:0;H<x.length;H++\
){let Oe=x[H],qe=Se[H],at=qe==null?null:r==1?t[H][qe]:t[H][1][qe],Ce=q.dataI\
dx(o,H,g,N),He=Ce==null?null:r==1?t[H][Ce]:t[H][1][Ce];if(zt=zt||He!=at||Ce!\
=qe,Se[H]=Ce,H>0&&Oe.show){let Dt=Ce==null?-10:Ce==g?$:E(r==1?t[0][Ce]:t[H][\
0][Ce],O,w,0),vt=He==null?-10:K(He,r==1?C[Oe.scale]:C[Oe.facets[1].scale],k,\
0);if(vo&&He!=null){let Gt=O.ori==1?Re:Fe,nn=nt(mn.dist(o,H,Ce,vt,Gt));if(nn\
<kn){let hn=mn.bias;if(hn!=0){let At=gn(Gt,Oe.scale),Bt=He>=0?1:-1,on=At>=0?\
1:-1;on==Bt&&(on==1?hn==1?He>=At:He<=At:hn==1?He<=At:He>=At)&&(kn=nn,Dn=H)}e\
lse kn=nn,Dn=H}}if(zt||xo){let Gt,nn;O.ori==0?(Gt=Dt,nn=vt):(Gt=vt,nn=Dt);le\
t hn,At,Bt,on,yn,xt,$t=!0,Yn=yt.bbox;if(Yn!=null){$t=!1;let kt=Yn(o,H);Bt=kt\
.left,on=kt.top,hn=kt.width,At=kt.height}else Bt=Gt,on=nn,hn=At=yt.size(o,H)\
;if(xt=yt.fill(o,H),yn=yt.stroke(o,H),xo)H==Dn&&kn<=mn.prox&&(V=Bt,I=on,Z=hn\
,ye=At,ge=$t,ae=xt,J=yn);else{let kt=Wt[H];kt!=null&&(ko[H]=Bt,So[H]=on,Mu(k\
t,hn,At,$t),Cu(kt,xt,yn),_n(kt,Zt(Bt),Zt(on),te,F))}}}}if(xo){let H=mn.prox,\
Oe=Jn==null?kn<=H:kn>H||Dn!=Jn;if(zt||Oe){let qe=Wt[0];qe!=null&&(ko[0]=V,So\
[0]=I,Mu(qe,Z,ye,ge),Cu(qe,ae,J),_n(qe,Zt(V),Zt(I),te,F))}}}if(Ne.show&&Nn)i\
f(c!=null){let[M,N]=We.scales,[$,V]=We.match,[I,Z]=c.cursor.sync.scales,ye=c\
.cursor.drag;if(st=ye._x,it=ye._y,st||it){let{left:ge,top:ae,width:J,height:\
H}=c.select,Oe=c.scales[I].ori,qe=c.posToVal,at,Ce,He,Dt,vt,Gt=M!=null&&$(M,\
I),nn=N!=null&&V(N,Z);Gt&&st?(Oe==0?(at=ge,Ce=J):(at=ae,Ce=H),He=C[M],Dt=E(q\
e(at,I),He,w,0),vt=E(qe(at+Ce,I),He,w,0),dr(cn(Dt,vt),nt(vt-Dt))):dr(0,w),nn\
&&it?(Oe==1?(at=ge,Ce=J):(at=ae,Ce=H),He=C[N],Dt=K(qe(at,Z),He,k,0),vt=K(qe(\
at+Ce,Z),He,k,0),fr(cn(Dt,vt),nt(vt-Dt))):fr(0,k)}else di()}else{let M=nt(Hl\
-Il),N=nt(zl-ql);if(O.ori==1){let Z=M;M=N,N=Z}st=pt.x&&M>=pt.dist,it=pt.y&&N\
>=pt.dist;let $=pt.uni;$!=null?st&&it&&(st=M>=$,it=N>=$,!st&&!it&&(N>M?it=!0\
:st=!0)):pt.x&&pt.y&&(st||it)&&(st=it=!0);let V,I;st&&(O.ori==0?(V=Ro,I=Re):\
(V=No,I=Fe),dr(cn(V,I),nt(I-V)),it||fr(0,k)),it&&(O.ori==1?(V=Ro,I=Re):(V=No\
,I=Fe),fr(cn(V,I),nt(I-V)),st||dr(0,w)),!st&&!it&&(dr(0,0),fr(0,0))}if(pt._x\
=st,pt._y=it,c==null){if(p){if(na!=null){let[M,N]=We.scales;We.values[0]=M!=\
null?gn(O.ori==0?Re:Fe,M):null,We.values[1]=N!=null?gn(O.ori==1?Re:Fe,N):nul\
l}pr(Ai,o,Re,Fe,te,F,g)}if(vo){let M=p&&We.setSeries,N=mn.prox;Jn==null?kn<=\
N&&pn(Dn,Do,!0,M):kn>N?pn(null,Do,!0,M):Dn!=Jn&&pn(Dn,Do,!0,M)}}zt&&(ie.idx=\
g,ai()),d!==!1&&lt("setCursor")}let An=null;Object.defineProperty(o,"rect",{\
get(){return An==null&&mr(!1),An}});function mr(c=!1){c?An=null:(An=v.getBou\
ndingClientRect(),lt("syncRect",An))}function Bl(c,d,p,g,_,w,k){q._lock||Nn&\
&c!=null&&c.movementX==0&&c.movementY==0||(ui(c,d,p,g,_,w,k,!1,c!=null),c!=n\
ull?Kn(null,!0,!0):Kn(d,!0,!1))}function ui(c,d,p,g,_,w,k,M,N){if(An==null&&\
mr(!1),Qn(c),c!=null)p=c.clientX-An.left,g=c.clientY-An.top;else{if(p<0||g<0\
){Re=-10,Fe=-10;return}let[$,V]=We.scales,I=d.cursor.sync,[Z,ye]=I.values,[g\
e,ae]=I.scales,[J,H]=We.match,Oe=d.axes[0].side%2==1,qe=O.ori==0?te:F,at=O.o\
ri==1?te:F,Ce=Oe?w:_,He=Oe?_:w,Dt=Oe?g:p,vt=Oe?p:g;if(ge!=null?p=J($,ge)?a(Z\
,C[$],qe,0):-10:p=qe*(Dt/Ce),ae!=null?g=H(V,ae)?a(ye,C[V],at,0):-10:g=at*(vt\
/He),O.ori==1){let Gt=p;p=g,g=Gt}}N&&(d==null||d.cursor.event.type==Ai)&&((p\
<=1||p>=te-1)&&(p=so(p,te)),(g<=1||g>=F-1)&&(g=so(g,F))),M?(Il=p,ql=g,[Ro,No\
]=q.move(o,p,g)):(Re=p,Fe=g)}let ci={width:0,height:0,left:0,top:0};function\
 di(){Br(ci,!1)}let Ql,Ul,Jl,Kl;function Yl(c,d,p,g,_,w,k){Nn=!0,st=it=pt._x\
=pt._y=!1,ui(c,d,p,g,_,w,k,!0,!1),c!=null&&(wt($i,Ii,Zl,!1),pr(bu,o,Ro,No,te\
,F,null));let{left:M,top:N,width:$,height:V}=Ne;Ql=M,Ul=N,Jl=$,Kl=V}function\
 Zl(c,d,p,g,_,w,k){Nn=pt._x=pt._y=!1,ui(c,d,p,g,_,w,k,!1,!0);let{left:M,top:\
N,width:$,height:V}=Ne,I=$>0||V>0,Z=Ql!=M||Ul!=N||Jl!=$||Kl!=V;if(I&&Z&&Br(N\
e),pt.setScale&&I&&Z){let ye=M,ge=$,ae=N,J=V;if(O.ori==1&&(ye=N,ge=V,ae=M,J=\
$),st&&On(j,gn(ye,j),gn(ye+ge,j)),it)for(let H in C){let Oe=C[H];H!=j&&Oe.fr\
om==null&&Oe.min!=Pe&&On(H,gn(ae+J,H),gn(ae,H))}di()}else q.lock&&(q._lock=!\
q._lock,Kn(d,!0,c!=null));c!=null&&(bo($i,Ii),pr($i,o,Re,Fe,te,F,null))}func\
tion mf(c,d,p,g,_,w,k){if(q._lock)return;Qn(c);let M=Nn;if(Nn){let N=!0,$=!0\
,V=10,I,Z;O.ori==0?(I=st,Z=it):(I=it,Z=st),I&&Z&&(N=Re<=V||Re>=te-V,$=Fe<=V|\
|Fe>=F-V),I&&N&&(Re=Re<Ro?0:te),Z&&$&&(Fe=Fe<No?0:F),Kn(null,!0,!0),Nn=!1}Re\
=-10,Fe=-10,Se.fill(null),Kn(null,!0,!0),M&&(Nn=M)}function Xl(c,d,p,g,_,w,k\
){q._lock||(Qn(c),Qs(),di(),c!=null&&pr(vu,o,Re,Fe,te,F,null))}function ea()\
{A.forEach(jp),Bs(o.width,o.height,!0)}ao(bs,Qo,ea);let Ao={};Ao.mousedown=Y\
l,Ao.mousemove=Bl,Ao.mouseup=Zl,Ao.dblclick=Xl,Ao.setSeries=(c,d,p,g)=>{let \
_=We.match[2];p=_(o,d,p),p!=-1&&pn(p,g,!0,!1)},_t&&(wt(bu,v,Yl),wt(Ai,v,Bl),\
wt(_u,v,c=>{Qn(c),mr(!1)}),wt(wu,v,mf),wt(vu,v,Xl),Ui.add(o),o.syncRect=mr);\
let Qr=o.hooks=e.hooks||{};function lt(c,d,p){ri?cr.push([c,d,p]):c in Qr&&Q\
r[c].forEach(g=>{g.call(null,o,d,p)})}(e.plugins||[]).forEach(c=>{for(let d \
in c.hooks)Qr[d]=(Qr[d]||[]).concat(c.hooks[d])});let ta=(c,d,p)=>p,We=Qe({k\
ey:null,setSeries:!1,filters:{pub:Ou,sub:Ou},scales:[j,x[1]?x[1].scale:null]\
,match:[Du,Du,ta],values:[null,null]},q.sync);We.match.length==2&&We.match.p\
ush(ta),q.sync=We;let na=We.key,fi=Lc(na);function pr(c,d,p,g,_,w,k){We.filt\
ers.pub(c,d,p,g,_,w,k)&&fi.pub(c,d,p,g,_,w,k)}fi.sub(o);function pf(c,d,p,g,\
_,w,k){We.filters.sub(c,d,p,g,_,w,k)&&Ao[c](null,d,p,g,_,w,k)}o.pub=pf;funct\
ion gf(){fi.unsub(o),Ui.delete(o),Hn.clear(),zi(bs,Qo,ea),f.remove(),ve?.rem\
ove(),lt("destroy")}o.destroy=gf;function mi(){lt("init",e,t),Ol(t||e.data,!\
1),W[j]?si(j,W[j]):Qs(),Ir=Ne.show&&(Ne.width>0||Ne.height>0),Bn=zt=!0,Bs(e.\
width,e.height)}return x.forEach(Rl),A.forEach(Bd),n?n instanceof HTMLElemen\
t?(n.appendChild(f),mi()):n(o,mi):mi(),o}gt.assign=Qe;gt.fmtNum=tl;gt.rangeN\
um=_s;gt.rangeLog=xs;gt.rangeAsinh=Xi;gt.orient=co;gt.pxRatio=we;gt.join=Rm;\
gt.fmtDate=ol,gt.tzDate=qm;gt.sync=Lc;{gt.addGap=kp,gt.clipGaps=Cs;let e=gt.\
paths={points:$c};e.linear=Vc,e.stepped=Pp,e.bars=Mp,e.spline=Lp}var cl=50,I\
p=new Intl.Collator("en",{numeric:!0});function ht(e){let{title:t,columns:n,\
rows:o,idOf:r,head:i=qc}=e;return o===void 0&&e.hasFailed===!0?null:o?.lengt\
h?s("table",{"aria-label":t,children:[s("thead",{children:s("tr",{children:n\
.map(i)})}),s("tbody",{children:o.map(l=>s("tr",{class:r(l)===e.chosenId?"ch\
osen":void 0,children:n.map(({title:a,cell:u,kind:f},m)=>m===0?s("th",{scope\
:"row",class:f,children:u(l)}):s("td",{class:f,"data-title":a,children:u(l)}\
))},r(l)))})]}):s("p",{class:"empty",children:o===void 0?"Loading\\u2026":e.\
empty})}function qc({title:e,kind:t}){return s("th",{scope:"col",class:t,chi\
ldren:e})}function Ct(e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:i=\
"",sort:l=e.order}=le.value.query,a=Sn(()=>{let m=i.trim().toLowerCase(),h=o\
?.filter(b=>r(b).toLowerCase().includes(m));return h&&qp(h,n,l)},[o,i,l]),u=\
a&&dl(a),f=s(R,{children:[s("input",{type:"search",placeholder:"Filter","ari\
a-label":\`Filter \${t.toLowerCase()}\`,value:i,onInput:m=>Ut(ce({search:m.c\
urrentTarget.value,page:""}),"replace")}),e.tools]});return s(ue,{title:t,to\
ols:f,children:[s(ht,{...e,rows:u?.rows,empty:o?.length===0?e.empty:"Nothing\
 matches the filter.",head:m=>Hp(m,l)}),u?.foot]})}function dl(e){let t=Math\
.ceil(e.length/cl),n=Math.max(1,Math.min(no(le.value.query.page??"")??1,t)),\
o=t>1&&s("div",{class:"card-foot",children:[s("span",{class:"note",children:\
["Page ",S(n)," of ",S(t)]}),s(ze,{to:n>1&&ce({page:n-1}),children:"Previous\
"}),s(ze,{to:n<t&&ce({page:n+1}),children:"Next"})]});return{rows:e.slice((n\
-1)*cl,n*cl),foot:o}}function qp(e,t,n){let{rank:o=()=>0}=t.find(({title:l})\
=>l===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=(l,a)=>typeof l=="s\
tring"?Ip.compare(l,String(a)):Number(a)-l;return e.map(l=>({row:l,place:o(l\
)})).sort((l,a)=>r*i(l.place,a.place)).map(({row:l})=>l)}function Hp(e,t){le\
t{title:n,kind:o,rank:r}=e;if(r===void 0)return qc(e);let l=t===n==(n==="Nam\
e")?"ascending":"descending",a=t===n||t===\`-\${n}\`;return s("th",{scope:"c\
ol",class:\`sorts \${o??""}\`,"aria-sort":a?l:void 0,children:s("a",{href:ce\
({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}var zc=150,zp=3e4,Hc=matc\
hMedia("(prefers-color-scheme: dark)");function fo(e){let{title:t,lines:n,po\
ints:o=[],format:r}=e,i=Ke(null),l=Ke(void 0),[a,u]=X(void 0);ct(()=>{if(i.c\
urrent===null)return;let y=l.current=new gt(Gp(e,u),[[]],i.current),v=new Re\
sizeObserver(([T])=>{y.setSize({width:T?.contentRect.width??0,height:zc})});\
v.observe(i.current);let P=()=>y.redraw();return Hc.addEventListener("change\
",P),()=>{Hc.removeEventListener("change",P),v.disconnect(),y.destroy()}},[]\
),ct(()=>{let y=n.map((v,P)=>o.map(T=>T.values[P]??null));l.current?.setData\
([o.map(({atMs:v})=>v),...y])},[o]);let f=o[a??o.length-1],m=n.map(([y,v],P)\
=>s("span",{class:\`key \${v}\`,children:[y," ",s("b",{children:_e(f?.values\
[P],r)})]})),h=a!==void 0&&f&&s("span",{class:"note",children:En(f.atMs)}),b\
=o.every(({values:y})=>y.every(v=>v===null));return s(ue,{title:t,tools:[h,.\
..m],children:[s("div",{class:"plot",role:"img","aria-label":\`\${t} in the \
last five minutes\`,children:[s("div",{ref:i}),b&&s("p",{class:"note",childr\
en:"Nothing measured yet"})]}),e.children&&s("p",{class:"note below",childre\
n:e.children}),s(Wp,{...e})]})}function Wp({title:e,lines:t,points:n=[],form\
at:o}){let[r,i]=X(!1),l=[{title:"Time",cell:({atMs:a})=>En(a)},...t.map(([a]\
,u)=>({title:a,kind:"number",cell:({values:f})=>_e(f[u],o)}))];return s("det\
ails",{"aria-label":\`\${e} as a table\`,onToggle:a=>i(a.currentTarget.open)\
,children:[s("summary",{children:"Show as a table"}),r&&s(ht,{title:\`\${e}:\
 the means of ten seconds, newest first\`,columns:l,rows:Ua(n,1e4),idOf:({at\
Ms:a})=>a,empty:"Nothing measured yet"})]})}function Gp({lines:e,format:t},n\
){let o=i=>getComputedStyle(document.body).getPropertyValue(\`--\${i}\`),r={\
stroke:()=>o("muted"),font:\`11px \${o("sans")}\`,ticks:{show:!1}};return{wi\
dth:300,height:zc,ms:1,padding:[10,28,0,0],legend:{show:!1},cursor:{y:!1,dra\
g:{x:!1,y:!1}},hooks:{setCursor:[({cursor:i})=>n(i.idx??void 0)]},scales:{x:\
{range:({data:[i]})=>{let l=i[i.length-1]??0;return[Math.min(i[0]??0,l-zp),l\
]}},y:{range:(i,l,a)=>[0,Qa(Math.max(2,a))]}},axes:[{...r,size:26,space:90,g\
rid:{show:!1},values:(i,l)=>l.map(En)},{...r,size:62,grid:{stroke:()=>o("lin\
e"),width:1},splits:(i,l,a,u)=>[0,u/2,u],values:(i,l)=>l.map(t)}],series:[{}\
,...e.map(([,i])=>({stroke:()=>o(i),width:2,points:{show:!1},...e.length===1\
&&{fill:()=>\`\${o(i)}22\`}}))]}}var Wc={records:100,seconds:5},Bp=6e4;funct\
ion fl(e){return e.skipped-(e.erased??0)}function Gc(e){let{active:t,activeM\
ax:n=0,startsMax:o=0,hasStartsLeft:r=!1}=e;return n>0&&t>=n||o>0&&!r}functio\
n Bc(e){let t=e.filter(({paused:r})=>!r),n=({waiting:r,workers:i})=>r>0&&i.l\
ength===0,o=t.filter(r=>!n(r)&&r.oldestMs>=Bp);return{dead:e.filter(({dead:r\
})=>r>0),skipped:e.filter(r=>fl(r)>0),paused:e.filter(({paused:r})=>r),unser\
ved:t.filter(n),limited:o.filter(Gc),slow:o.filter(r=>!Gc(r))}}function Qc({\
lag:e,deleted:t=0},n){return t>0?"deleted":e>=Math.max(Wc.records,Wc.seconds\
*n)?"behind":void 0}function Ls(e,t){let n=new Set(e.map(({log:o,name:r})=>\`\
\${o}/\${r}\`));return e.filter(({log:o,name:r})=>{for(let i=t(o)-1;i>0;i-=1\
)if(!n.has(\`\${Ta(o,i)}/\${r}\`))return!0;return!1})}function Dr(...e){let{\
paused:t,unserved:n,slow:o,limited:r,...i}=Bc(e),l=oe(i.dead,f=>f.dead),a=oe\
(i.skipped,fl),u=[];if(l>0&&u.push({tone:"bad",text:xe(l,"dead job")}),a>0&&\
u.push({tone:"bad",text:xe(a,"skipped job")}),t.length>0&&u.push({tone:"warn\
",text:"Paused"}),n.length>0&&u.push({tone:"warn",text:"No workers"}),o.leng\
th>0){let f=Math.max(...o.map(m=>m.oldestMs));u.push({tone:"warn",text:\`Job\
s wait \${dt(f)}\`})}if(r.length>0){let f=Math.max(...r.map(m=>m.oldestMs));\
u.push({tone:"plain",text:\`Limited: jobs wait \${dt(f)}\`})}return u}functi\
on Rs(e,t){let n=Qc(e,t??0);return n==="deleted"?[{tone:"bad",text:"Unread r\
ecords deleted"}]:n==="behind"?[{tone:"warn",text:"Reader behind"}]:[]}funct\
ion tr(e){return e.some(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}functi\
on Ns(e){let t=Or(e,({name:n})=>Ye(n));return new Map([...t].map(([n,o])=>[n\
,oe(o,r=>r.rate??0)]))}function Ar(e,t){return Rs(e,oe(e.topics,({topic:n})=\
>t.get(n)??0))}var ml={tone:"warn",text:"Queue misses partitions"};function \
Uc(e,t,n){let o=Or(t??[],({log:l})=>Ye(l)),r=Or(n??[],({log:l})=>Ye(l)),i=t!\
==void 0&&n!==void 0;return Array.from(Or(e,l=>Ye(l.name)),([l,a])=>{let[u]=\
a,f=u.rate===null?null:oe(a,y=>y.rate??0),m=Qp(o.get(l)??[]),h=r.get(l)??[],\
b=Ls(h,y=>y===l?a.length:1);return{name:l,id:u.id,rate:f,slowest:m,isChecked\
:i,partitions:a.length,records:oe(a,y=>y.endOffset-y.startOffset),hasHoles:a\
.some(Jt),bytes:oe(a,y=>y.bytes),concerns:[...Dr(...h),...b.length>0?[ml]:[]\
,...m===void 0?[]:Rs(m,f)]}})}function Qp(e){return Array.from(Or(e,({name:n\
})=>n).values(),n=>({...n[0],lag:oe(n,({lag:o})=>o),deleted:oe(n,({deleted:o\
=0})=>o)})).sort((n,o)=>o.deleted-n.deleted||o.lag-n.lag)[0]}function Or(e,t\
){let n=new Map;for(let o of e){let r=t(o),i=n.get(r);i===void 0?n.set(r,[o]\
):i.push(o)}return n}var wn={logs:2,cursors:2,queues:3,topics:3,details:3,fl\
oors:3,formatEntries:3,cursorTerms:3,separateProducers:3,describedBackups:3,\
groups:4,schedules:4,holes:4,wipes:4,bucket:4,compression:4,newerQueues:4,pr\
oducerDigests:4,statedFormat:4,uniqueSchedules:5,jobOutcomes:5,provisionalQu\
eues:5,notedJobs:5,bucketNotes:5,losses:5,atomicAppends:5};var Os={retention\
Bytes:{kind:"sizeLimit",format:wn.logs},retentionMs:{kind:"ageLimit",format:\
wn.logs},keys:{kind:"switch",format:wn.logs},compact:{kind:"switch",format:w\
n.holes},compactAfterMs:{kind:"duration",format:wn.holes},tombstoneMs:{kind:\
"duration",format:wn.holes},localBytes:{kind:"sizeLimit",format:wn.bucket},l\
ocalMs:{kind:"ageLimit",format:wn.bucket}},Ds=Object.keys(Os),Jc=Ds.filter(e\
=>Os[e].kind==="switch"),Kc=Ds.filter(e=>Os[e].kind!=="switch"),cb=Ds.filter\
(e=>Os[e].format>wn.logs);function Yc(e,t=Ds){let n=t.filter(o=>e[o]!==void \
0);return Object.fromEntries(n.map(o=>[o,e[o]]))}function nr(e){return re(e,\
async(t,n)=>{let o=await t.json(ne(["logs",e])),i=(await t.list(["logs"],{pr\
efix:\`\${e}~\`})).filter(({name:l})=>Ye(l)===e);return i.sort((l,a)=>Ze(l.n\
ame)-Ze(a.name)),qo([o,...i],n)})}function pl(e,...t){return ne(["groups","-\
",...t],{name:e})}var or=new Qt(void 0),mo=new Qt(void 0);le.listen(()=>{or.\
set(void 0),mo.set(void 0)});var Zc="The node hasn't said yet what you may d\
o.",Up={not_applied:"Nothing was changed.",unknown:"The change may have been\
 made."};function It(e,t="write"){let n=ne(e===void 0?["dashboard","rights"]\
:["logs",e,"rights"]),{value:o}=re(n,async r=>r.json(n),{everyMs:3e4});retur\
n o===void 0?Zc:o[t==="write"?"reason":"adminReason"]??void 0}function As({r\
eason:e}){return e===void 0||e===Zc?null:s("p",{class:"notice plain",childre\
n:[s("strong",{children:"You can't change anything here."})," ",e]})}functio\
n gl({detail:e}){return e>1}function Ie(e){let{refusal:t}=e,[n,o]=X(!1),r=as\
ync()=>{t!==void 0&&mo.set({tone:"bad",text:t}),!(t!==void 0||n)&&(mo.set(vo\
id 0),"form"in e?or.set(e.form):e.question?or.set({...e.question,change:e.ch\
ange}):(o(!0),mo.set(await Xc(e.change)),o(!1)))};return s("button",{type:"b\
utton",class:e.isDangerous?"danger":e.isPrimary?"primary":void 0,"aria-label\
":e.label,"aria-disabled":t!==void 0||n,title:t,onClick:i=>gl(i)||void r(),o\
nKeyDown:i=>i.repeat&&i.key==="Enter"&&i.preventDefault(),children:e.childre\
n})}async function Xc(e){try{return{tone:"good",text:await e()}}catch(t){let\
{message:n,outcome:o}=sn(t);return{tone:"bad",text:\`\${n} \${Up[o??""]??""}\
\`}}finally{ro()}}function ed(){let e=to(or),t=to(mo);return s(R,{children:[\
e&&s(Jp,{shown:e}),s("div",{id:"result",role:"status",children:t&&s("p",{cla\
ss:\`notice \${t.tone}\`,children:[s("span",{children:L(t.text,500)}),s("but\
ton",{type:"button",onClick:()=>mo.set(void 0),children:"Dismiss"})]})})]})}\
function Jp({shown:e}){let t=Ke(null),[n,o]=X(""),[r,i]=X(void 0);bn(()=>t.c\
urrent?.showModal(),[]);let l="change"in e?e.name:void 0,a=r!=="busy"&&(l===\
void 0||n.trim()===l),u=()=>{t.current?.close(),or.value===e&&or.set(void 0)\
},f=async m=>{i("busy"),"change"in e&&u();let h=await Xc("change"in e?e.chan\
ge:async()=>e.submit(m));if(h.tone==="bad"&&t.current?.open===!0){i(h);retur\
n}u(),mo.set(h)};return s("dialog",{ref:t,"aria-labelledby":"question",onClo\
se:u,children:s("form",{autocomplete:"off",onSubmit:m=>{m.preventDefault(),a\
&&f(m.currentTarget)},children:[s("h2",{id:"question",children:e.title}),e.b\
ody,l!==void 0&&s(Kp,{name:l,onType:o}),typeof r=="object"&&s("p",{class:"no\
tice bad",role:"alert",children:L(r.text,500)}),s("div",{class:"row end",chi\
ldren:[s("button",{type:"button",onClick:u,children:"Cancel"}),s("button",{t\
ype:"submit",class:"change"in e?"primary danger":"primary","aria-disabled":!\
a,children:e.verb})]})]})})}function Kp(e){return s("label",{children:[s("sp\
an",{children:["Type ",s("code",{children:L(e.name)})," to confirm"]}),s("in\
put",{type:"text",spellcheck:!1,autocapitalize:"off",onInput:t=>e.onType(t.c\
urrentTarget.value)})]})}function rr({fields:e,values:t}){return s("div",{cl\
ass:"settings",children:e.map(n=>s(Yp,{field:n,value:t[n.name]}))})}function\
 Yp(e){let{field:t,value:n}=e,o=rs();return s("div",{children:[s("label",{fo\
r:o,children:t.title}),"choices"in t?s("select",{id:o,name:t.name,children:t\
.choices.map(([r,i])=>s("option",{value:String(r),selected:r===n,children:i}\
))}):s(Zp,{id:o,field:t,value:typeof n=="number"?n:void 0})]})}function Zp(e\
){let{id:t,field:n,value:o}=e,{name:r,title:i,units:l,hasNoLimit:a=!1}=n,[,u\
]=Oi(o??0,l);return s(R,{children:[s("div",{class:"quantity",children:[s("in\
put",{id:t,name:r,type:"number",min:0,step:l?"any":1,required:o!==void 0,pla\
ceholder:o===void 0?"default":"",defaultValue:o===void 0?"":String(o/u),"ari\
a-describedby":a?\`\${t}-note\`:void 0}),l&&s("select",{name:\`\${r}-unit\`,\
"aria-label":\`\${i}: unit\`,children:l.map(([f,m])=>s("option",{value:m,sel\
ected:m===u,children:f}))})]}),a&&s("span",{class:"note",id:\`\${t}-note\`,c\
hildren:"0 is no limit"})]})}function td(e){return new Rt({code:"invalid-req\
uest",detail:e,outcome:null})}function sr(e,{fields:t,values:n}){let o=uu(t,\
n,r=>Ae(e,r));if(typeof o=="string")throw td(o);return o}function $s(e){retu\
rn s("label",{children:[e.title,s("input",{name:e.name,type:"text",required:\
!0,spellcheck:!1,autocapitalize:"off"})]})}function $r(e,t){let n=Ae(e,t).tr\
im();if(/^\\.{0,2}$/.test(n))throw td("A name can't be empty, or one or two \
dots.");return n}function hl(e){let{compactAfterMs:t,tombstoneMs:n}={...Vo,.\
..e};return[["Compaction",e.compact===!0?"on":"off"],["Compact after",t===0?\
"no delay":ln(t)],["Tombstones stay",ln(n)]]}function nd({log:e,partitions:t\
,refusal:n}){let[o,r]=X({count:0}),i=async()=>{let f=[];for(let h of t){let \
b=await Et(...od(h,{waitMs:0}));f.push({...Xe(await b.text()),log:h})}return\
 r({count:o.count+1,passes:f}),\`Started to compact \${t.length===1?"":\`all\
 \${S(t.length)} partitions of \`}\${e.name}.\`},l=e.compact===!0,a=s(Ie,{ch\
ange:i,refusal:n??(l?void 0:"Turn compaction on first."),children:"Compact n\
ow"}),u=[...hl(e),...l?Xp(t):[]];return s(ue,{id:"compaction",title:"Compact\
ion",tools:a,children:s("div",{class:"card-body",children:[s("p",{class:"not\
e",children:["Compaction keeps only the newest record of each key. Offsets d\
on't change."," ",s("a",{href:ce({tab:"settings"}),children:"Go to the setti\
ngs"})]}),s(Le,{as:"list",facts:u}),o.passes&&s(eg,{first:o.passes},o.count)\
]})})}function Xp(e){let t=({startOffset:r,compactedOffset:i=0})=>Math.max(r\
,i),n=oe(e,r=>r.endOffset-t(r)),o=["Compacted up to",\`offset \${S(oe(e,t))}\
\`];return[...e.length===1?[o]:[],["Not compacted yet",xe(n,"record")]]}func\
tion od({name:e,id:t},n){let o=JSON.stringify({...n,logId:t});return[ne(["lo\
gs",e,"compaction"]),{method:"POST",body:o}]}function eg({first:e}){let[t,n]\
=X(!1),o=re("passes",async(u,f=e)=>{let m=[...f];for(let[h,{log:b,offset:y,i\
sDone:v}]of f.entries()){if(v)continue;let P=await u.json(...od(b,{offset:y,\
waitMs:1e3}));if(m[h]={...P,log:b},!P.isDone)break}return m},{everyMs:200,is\
Paused:t}),r=o.value??e;!t&&r.every(u=>u.isDone)&&n(!0);let i=oe(r,({progres\
s:u})=>u)/r.length,l=Ge(oe(r,({log:u})=>u.bytes)),a=Ge(oe(r,({bytes:u})=>u))\
;return s(R,{children:[s("p",{id:"pass",role:"status",children:t?\`The pass \
has ended. The size went from \${l} to \${a}.\`:"Compacting\\u2026"}),!t&&s(\
"progress",{"aria-label":"Compacted",value:i,max:1}),s(me,{of:o,what:"the pr\
ogress"})]})}var rd=Object.fromEntries(Jc.map(e=>[e,!1])),tg=Object.fromEntr\
ies(Kc.map(e=>[e,0]));function sd(){let e={fields:Ri,values:rd},t=async o=>{\
let r=$r(o,"name");return await cs(ne(["logs",r]),sr(o,e),\`The log \${r}\`)\
,Ut(Y(["logs",r])),\`Created the log \${r}.\`},n=s(R,{children:[s($s,{title:\
"Name",name:"name"}),s(rr,{...e})]});return s(Ie,{form:{title:"Create a log"\
,body:n,verb:"Create",submit:t},refusal:It(void 0,"admin"),isPrimary:!0,chil\
dren:"Create a log"})}function Es({topic:e}){let t=nr(e),n=It(e,"admin"),o=t\
.value?.logs??[],[r]=o;if(r===void 0)return s(me,{of:t,what:"the settings"})\
;let{id:i,retentionMs:l,retentionBytes:a,keys:u}=r;return s(ue,{id:"settings\
",title:"Settings",tools:s(R,{children:[s(og,{log:r,partitions:o,refusal:n})\
,s(rg,{log:r,partitions:o,refusal:n})]}),children:s("div",{class:"card-body"\
,children:[s(id,{log:r,partitions:o}),s(Le,{as:"list",facts:[["Retention by \
age",l===0?"no limit":ln(l)],["Retention by size",a===0?"no limit":Ge(a)],["\
Index by key",u===!0?ng(o):"off"],...hl(r),...pu(r,o),["Id",i]]})]})})}funct\
ion ng(e){let t=oe(e,n=>n.endOffset-(n.indexedOffset??n.endOffset));return t\
>0?\`on; this node still has to index \${xe(t,"record")}\`:"on"}function id(\
{log:e,partitions:t}){return t.length===1?null:s("p",{children:["These setti\
ngs apply to each of the ",S(t.length)," partitions of the topic"," ",L(e.na\
me),"."]})}function og({log:e,partitions:t,refusal:n}){let{name:o,id:r}=e,i=\
{...rd,...tg,...Vo,...Yc(e)},l={fields:Ri,values:i},a=async f=>{let m=JSON.s\
tringify(sr(f,l));return m==="{}"?"Nothing was changed.":(await Et(ne(["logs\
",o,"cursors"],{logId:r})).catch(Ci),await ft(ne(["logs",o]),{method:"PUT",b\
ody:m}),\`Changed the settings of \${t.length===1?"":\`all \${S(t.length)} p\
artitions of \`}\${o}.\`)},u=s(R,{children:[s(id,{log:e,partitions:t}),s(rr,\
{...l}),s("p",{class:"note",children:"A lower retention deletes the older re\
cords permanently. So does compaction, with all but the newest record of eac\
h key. Records beyond a local limit stay only in the bucket, if there is one\
."})]});return s(Ie,{form:{title:\`Change the settings of \${L(o)}\`,body:u,\
verb:"Save",submit:a},refusal:n,label:"Change the settings",children:"Change\
"})}function rg({log:{name:e,id:t},partitions:n,refusal:o}){let r=n.length==\
=1?"log":"topic",i=n.length===1?"":\`all \${S(n.length)} partitions with \`,\
l=oe(n,f=>f.endOffset-f.startOffset),a=async()=>(await ft(ne(["logs",e],{id:\
t}),{method:"DELETE"}),Ut(Y([]),"replace"),\`Deleted the \${r} \${e}.\`),u=s\
("p",{children:["This deletes ",i,is(n),xe(l,"record"),", and the ",r,"'s cu\
rsors, queues and schedules. You can't undo it."]});return s(Ie,{change:a,re\
fusal:o??(t===0?"The default log can't be deleted.":void 0),question:{title:\
\`Delete the \${r} \${L(e)}?\`,body:u,verb:"Delete",name:e},isDangerous:!0,c\
hildren:["Delete the ",r]})}var sg=20,ld={...ou,...Ti};function Vs(e){let t=\
{fields:Ni,values:ld},n=async r=>{let[i,l]=[e.log?.name??$r(r,"log"),$r(r,"n\
ame")],a=Ae(r,"from"),u=a==="offset"?Number(Ae(r,"offset")):a,f=["logs",i,"q\
ueues",l],m={...sr(r,t),from:u,logId:e.log?.id};return await cs(ne(f),m,\`Th\
e queue \${l}\`),Ut(Y(f)),\`Created the queue \${l}.\`},o=s(R,{children:[s(i\
g,{...e}),s($s,{title:"Name",name:"name"}),s(lg,{}),s(rr,{...t})]});return s\
(Ie,{form:{title:"Create a queue",body:o,verb:"Create",submit:n},refusal:It(\
e.log?.name),isPrimary:e.log===void 0,children:"Create a queue"})}function i\
g({log:e,logs:t}){let[n,o]=X(""),r=e??t.find(({name:l})=>l===n.trim()),i=t.f\
ilter(({name:l})=>l.includes(n)).slice(0,sg);return s(R,{children:[e===void \
0&&s("label",{children:["Log",s("input",{name:"log",list:"log-names",require\
d:!0,spellcheck:!1,autocapitalize:"off",onInput:l=>o(l.currentTarget.value)}\
)]}),s("datalist",{id:"log-names",children:i.map(({name:l})=>s("option",{val\
ue:l}))}),r?.partitions!==void 0&&s("p",{class:"notice warn",role:"status",c\
hildren:["The queue gets only the records of partition ",Ze(r.name),". The t\
opic"," ",L(Ye(r.name))," has ",S(r.partitions)," partitions, and each needs\
 its own queue."]})]})}function lg(){let[e,t]=X(!1);return s("div",{class:"s\
ettings",children:[s("label",{children:["First job",s("select",{name:"from",\
onChange:n=>t(n.currentTarget.value==="offset"),children:[s("option",{value:\
"earliest",children:"the oldest record"}),s("option",{value:"latest",childre\
n:"the next new record"}),s("option",{value:"offset",children:"at an offset"\
})]})]}),e&&s("label",{children:["Offset",s("input",{name:"offset",type:"num\
ber",min:0,required:!0})]})]})}function ad(e){let{queue:t}=e,{only:n,activeM\
ax:o,startsMax:r,startsPerMs:i}={...Ti,...t},l=\`\${S(r)} in \${dt(i)}\`,a=s\
(R,{children:[s(ag,{...e}),s(ug,{...e})]});return s(ue,{id:"settings",title:\
"Settings",tools:a,children:s("div",{class:"card-body",children:s(Le,{as:"li\
st",facts:[["Attempts",S(t.attempts)],["First backoff",dt(t.backoffMs)],["Lo\
ngest backoff",dt(t.backoffMsMax)],["Lease",dt(t.leaseMs)],["Dead jobs stay"\
,dt(t.deadMs)],["Order",t.order==="key"?"by key":"none"],["Jobs of a key",n=\
=="newest"?"only the newest":"all"],["Most active jobs",o===0?"no limit":S(o\
)],["Most starts",r===0?"no limit":l],["Id",t.id]]})})})}function ag({queue:\
e,refusal:t}){let{log:n,name:o,id:r,workers:i,...l}=e,a={fields:Ni,values:{.\
..ld,...l}},u=async m=>{let h=sr(m,a);if(Object.keys(h).length===0)return"No\
thing was changed.";let b=JSON.stringify({...h,id:r});return await ft(ne(["l\
ogs",n,"queues",o]),{method:"PUT",body:b}),\`Changed the settings of \${o}.\`\
},f=s(rr,{...a});return s(Ie,{form:{title:\`Change the settings of \${L(o)}\`\
,body:f,verb:"Save",submit:u},refusal:t,label:"Change the settings",children\
:"Change"})}function ug({queue:e,refusal:t}){let{log:n,name:o,id:r,waiting:i\
,active:l,delayed:a,dead:u}=e,f=async()=>(await ft(ne(["logs",n,"queues",o],\
{id:r}),{method:"DELETE"}),Ut(Y(["logs",n],{tab:"queues"}),"replace"),\`Dele\
ted the queue \${o}.\`),m=s("p",{children:["The queue has ",xe(i+l+a+u,"unfi\
nished job"),". The records stay in the log ",L(n),". A worker that starts l\
ater may create the queue again, and then gets jobs that were already done."\
]});return s(Ie,{change:f,refusal:t,question:{title:\`Delete the queue \${L(\
o)}?\`,body:m,verb:"Delete",name:o},isDangerous:!0,children:"Delete the queu\
e"})}var cg={tone:"plain",text:"Still counting"},ud=[["Waiting",({waiting:e}\
)=>e],["Active",({active:e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead\
:e})=>e],["Done",({done:e})=>e],["Workers",({workers:e})=>e.length]];functio\
n dg(e){let t=n=>Dr(n).concat(e.has(n)?ml:[]);return[{title:"Name",cell:({lo\
g:n,name:o})=>s(R,{children:[s("a",{href:Y(["logs",n,"queues",o]),children:L\
(o)}),s("span",{class:"sub",children:L(n)})]}),rank:({name:n})=>n},{title:"S\
tatus",kind:"wide",cell:n=>s(Kt,{of:t(n).concat(n.counting?cg:[])}),rank:n=>\
tr(t(n))},...ud.map(([n,o])=>({title:n,kind:"number",cell:r=>S(o(r)),rank:o}\
))]}function Er(e){let t=e===void 0?["queues"]:["logs",e,"queues"];return re\
(t.join("/"),async n=>n.list(t))}function yl(e){return ud.map(([t,n])=>{let \
o=e&&oe(e,n);return[t,_e(o,S),t==="Dead"&&!!o&&"bad"]})}function cd({logs:e}\
){let t=Er();return s(R,{children:[s(et,{title:"Queues",children:s(Vs,{logs:\
e})}),s(Le,{as:"tiles",facts:yl(t.value)}),s(bl,{queues:t,logs:e})]})}functi\
on bl(e){let{queues:t,logs:n=[],tools:o}=e,r=new Map(n.map(({name:l,partitio\
ns:a})=>[Ye(l),a])),i=Ls(t.value??[],l=>r.get(l)??1);return s(R,{children:[s\
(me,{of:t,what:"the queues"}),s(Ct,{title:"All queues",columns:dg(new Set(i)\
),tools:o,rows:t.value,hasFailed:t.problem!==void 0,idOf:({id:l})=>l,textOf:\
({log:l,name:a})=>\`\${l}/\${a}\`,order:"Status",empty:"There are no queues.\
 Create one, or start a worker."})]})}var fd=({records:e})=>e,dd=({slowest:e\
})=>e?.lag??-1,fg=[{title:"Name",cell:({name:e,partitions:t})=>s(R,{children\
:[s("a",{href:Y([t>1?"topics":"logs",e]),children:L(e)}),t>1&&s("span",{clas\
s:"sub",children:xe(t,"partition")})]}),rank:({name:e})=>e},{title:"Status",\
kind:"wide",cell:({concerns:e,isChecked:t})=>t||e.length>0?s(Kt,{of:e}):"\\u\
2013",rank:e=>tr(e.concerns)*1e15+(e.concerns.length>0?dd(e):0)},{title:"Rec\
ords/s",kind:"number",cell:({rate:e})=>_e(e,rn),rank:({rate:e})=>e??0},{titl\
e:"Records",kind:"number",cell:e=>ss(e.records,e.hasHoles),rank:fd},{title:"\
Size",kind:"number",cell:({bytes:e})=>Ge(e),rank:({bytes:e})=>e},{title:"Slo\
west reader",kind:"long",cell:({slowest:e})=>e?s(mg,{cursor:e}):"\\u2013"},{\
title:"Lag",kind:"number",cell:({slowest:e})=>_e(e?.lag,S),rank:dd}];functio\
n mg({cursor:e}){let{log:t,name:n,group:o}=e,r=o===void 0?Y(["logs",t],{tab:\
"cursors"}):Y(["groups",o]);return s("a",{href:r,children:L(o??n)})}function\
 md({logs:e}){let t=re("cursors",async u=>u.list(["cursors"]),{isPaused:e.va\
lue===void 0}),n=Er(),o=Sn(()=>e.value&&Uc(e.value.logs,t.value,n.value),[e.\
value,t.value,n.value]),r=t.value&&o?.filter(({concerns:u})=>u.length>0).len\
gth,i=t.value&&oe(t.value,u=>u.lag),l=o?.some(u=>u.hasHoles)===!0,a=n.value&\
&oe(n.value,u=>u.dead);return s(R,{children:[s(et,{title:"Logs",children:s(s\
d,{})}),s(me,{of:e,what:"the logs"}),s(me,{of:t,what:"the cursors"}),s(me,{o\
f:n,what:"the queues"}),s("div",{class:"summary",children:[s(Le,{as:"tiles",\
facts:[["Logs",_e(o?.length,S)],[$o(l),_e(o&&oe(o,fd),S)],["Size",_e(o&&oe(o\
,({bytes:u})=>u),Ge)],["Need attention",_e(r,S),!!r&&"warn"],["Total lag",_e\
(i,S)],["Dead jobs",_e(a,S),!!a&&"bad"]]}),s(_l,{title:"Appends to all logs"\
,of:e.value})]}),s(fu,{}),s(Ct,{title:"All logs",columns:fg,rows:o,hasFailed\
:e.problem!==void 0,idOf:({id:u})=>u,textOf:({name:u,slowest:f})=>\`\${u} \$\
{f?.group??f?.name??""}\`,order:"Status",empty:"There are no logs that you m\
ay read."})]})}function _l(e){let t=[["Records/s","blue"]];return s(fo,{titl\
e:e.title,lines:t,points:e.of?.points,format:rn})}var pg=1e3,gg=5e3;function\
 pd(e){let{status:t}=e,n=kr(t===void 0);if(t===void 0)return s(et,{title:"Cl\
uster"});let{tone:o,title:r,text:i}=fs(t),l=t.readOnly||t.leader===null;retu\
rn s(R,{children:[s(et,{title:"Cluster",children:s("span",{class:"note",chil\
dren:["Id ",s("code",{children:t.clusterId??"none yet"})]})}),s("p",{id:"ver\
dict",class:\`notice \${o}\`,children:[s("strong",{children:[r,"."]})," ",L(\
i)]}),s(Le,{as:"tiles",facts:[["Leader",L(t.leader?.name??"none")],["Writes"\
,l?"refused":"accepted",l&&"bad"],["Term",S(t.term)],["Commit index",S(t.com\
mitIndex)],["Applied index",S(t.appliedIndex)],["End of default",S(t.endOffs\
et)]]}),s(yg,{status:t}),s("div",{class:"pair",children:[s(_l,{title:"Append\
s to all logs",of:e.logs.value}),s(_g,{status:t})]}),s(mu,{of:n}),s(Sr,{find\
ings:n?.findings??[]})]})}var Fs=({node:e},t)=>t===e.id&&e.name===jo.value;f\
unction gd(e){let t=nu(e.httpAddr,location);return t===void 0?s(R,{children:\
L(e.name)}):s("a",{href:t,children:L(e.name)})}function wl(e){return e!==nul\
l?s(R,{children:S(e)}):s("span",{class:"note",children:"unknown"})}var hg=[{\
title:"Role",cell:({role:e,voter:t})=>s(R,{children:[s("span",{class:\`chip \
\${e}\`,children:e}),s("span",{class:"sub",children:t?"voter":"no vote"})]})\
},{title:"Health",cell:({alive:e,lastContactMs:t})=>s(R,{children:[s(De,{ton\
e:e?"good":"bad",children:e?"reachable":"unreachable"}),s("span",{class:"sub\
",children:t===null?"":t===0?"now":\`\${dt(t)} ago\`})]})},{title:"Lag in en\
tries",kind:"number",cell:({lag:e})=>(e??0)<pg?wl(e):s("b",{class:"warn",chi\
ldren:wl(e)})},{title:"Match index",kind:"number",cell:({matchIndex:e})=>wl(\
e)},{title:"gRPC address",cell:({rpcAddr:e})=>s("code",{children:L(e)})}];fu\
nction yg({status:e}){let{members:t,node:n,leader:o,source:r}=e,i=\`As only \
\${L(n.name)} sees them, because it has no contact with a leader\`,l=r==="le\
ader"?"As the leader sees them":i,a=Fs(e,o?.id)?"As this node, the leader, s\
ees them":l;return s(ue,{id:"members",title:"Members",tools:s("span",{class:\
"note",children:a}),children:s(ht,{title:"Members",columns:[{title:"Member",\
cell:f=>{let m=Object.entries(f.tags??{}).map(h=>h.join("="));return s(R,{ch\
ildren:[Fs(e,f.id)?L(f.name):s(gd,{...f}),Fs(e,f.id)&&s("span",{class:"note"\
,children:" this node"}),s("code",{class:"sub",children:L([f.httpAddr,...m].\
join(" "))})]})}},...hg],rows:t.toSorted((f,m)=>f.name.localeCompare(m.name,\
"en",{numeric:!0})),idOf:({id:f})=>f,empty:"This node doesn't belong to a cl\
uster yet."})})}function bg(e,t){let n={atMs:Be.wallNow(),histogram:Ga(e)},{\
samples:o=[],points:r}=t??{},i=o.filter(u=>u.atMs>=n.atMs-gg),l=i[0]??o.at(-\
1),a=[.5,.99].map(u=>Ba(l?.histogram,n.histogram,u)).map(u=>u&&u*1e3);return\
{samples:[...i,n],points:oo(r,{atMs:n.atMs,values:a})}}function _g({status:e\
}){let{leader:t}=e,n=Fs(e,t?.id),{value:o,problem:r}=re("metrics",async(l,a)\
=>bg(await l.text("metrics"),a),{hasRates:!0,weight:4,isPaused:!n});return s\
(fo,{title:"Append latency",lines:[["p50","blue"],["p99","amber"]],points:o?\
.points,format:dt,children:[n?r?.message??"Appends that this node answered, \
estimated from buckets.":"Only the leader measures appends.",!n&&t&&s(R,{chi\
ldren:[" See ",s(gd,{...t}),"."]})]})}var hd=5,wg={stable:"good",rebalancing\
:"warn",empty:"plain"};function vl(e=""){return re(e,async t=>t.list(["group\
s"],{topic:e}))}function xl({state:e}){return s(De,{tone:wg[e],children:e})}\
function yd({logs:e}){return s(R,{children:[s(et,{title:"Groups"}),s(kl,{gro\
ups:vl(),logs:e})]})}function kl(e){let{groups:t}=e,n=Ns(e.logs);return s(R,\
{children:[s(me,{of:t,what:"the groups"}),s(Ct,{title:"All groups",columns:[\
{title:"Name",cell:({name:r})=>s("a",{href:Y(["groups",r]),children:L(r)}),r\
ank:({name:r})=>r},{title:"Status",kind:"wide",cell:r=>s(Kt,{of:Ar(r,n)}),ra\
nk:r=>tr(Ar(r,n))},{title:"State",cell:({state:r})=>s(xl,{state:r})},{title:\
"Members",kind:"number",cell:({memberCount:r})=>S(r),rank:({memberCount:r})=\
>r},{title:"Lag",kind:"number",cell:r=>s(Ho,{...r}),rank:({lag:r})=>r},{titl\
e:"Topics",kind:"long",cell:({topics:r})=>s(vg,{topics:r})}],rows:t.value,ha\
sFailed:t.problem!==void 0,idOf:({name:r})=>r,textOf:({name:r,topics:i})=>[r\
,...i.map(({topic:l})=>l)].join(" "),order:"Status",empty:"There are no grou\
ps. A group appears when a Kafka consumer joins it."})]})}function vg({topic\
s:e}){let t=e.length-hd;return s("span",{class:"row",children:[e.slice(0,hd)\
.map(({topic:n})=>s("a",{href:Y(["topics",n]),children:L(n)})),t>0&&s("span"\
,{class:"note",children:["and ",S(t)," more"]}),e.length===0&&"\\u2013"]})}f\
unction bd(e){let t=pl(e.name),n=re(t,async i=>i.json(t)),o=n.problem?.code=\
=="unknown-cursor",r=o?void 0:n.value;return s(R,{children:[s(et,{title:e.na\
me,above:[["Groups",Y(["groups"])]],beside:r&&s(Kt,{of:Ar(r,Ns(e.logs))})}),\
s(me,{of:o?{problem:n.problem}:n,what:"this group"}),r&&s(xg,{group:r})]})}f\
unction xg({group:e}){let{state:t,memberCount:n,topics:o,partitions:r,lag:i,\
deleted:l=0}=e,a=le.value.query.tab==="members"?"members":"lag";return s(R,{\
children:[s(Le,{as:"tiles",facts:[["State",s(xl,{state:t})],["Members",S(n)]\
,["Topics",S(o.length)],["Partitions",S(r.length)],["Lag",S(i)],["Deleted un\
read",S(l),l>0&&"bad"]]}),s(Vn,{current:a,tabs:[["lag","Lag"],["members","Me\
mbers",S(n)]]}),a==="lag"&&s(kg,{group:e}),a==="lag"&&s(Sg,{group:e}),a==="m\
embers"&&s(Cg,{group:e})]})}function kg({group:e}){let t=It();return s(ue,{i\
d:"topics",title:"Topics",children:s(ht,{title:"Topics",columns:[{title:"Top\
ic",cell:({topic:o})=>s("a",{href:Y(["topics",o]),children:L(o)})},{title:"L\
ag",kind:"number",cell:({lag:o})=>S(o)},{title:"Actions",kind:"actions",cell\
:({topic:o})=>s(Mg,{group:e,topic:o,refusal:t})}],rows:e.topics,idOf:({topic\
:o})=>o,empty:"The group hasn't read a topic yet."})})}function Sg({group:e}\
){let t=new Map(e.members.map(o=>[o.id,o]));return s(Ct,{title:"Partitions",\
columns:[{title:"Name",cell:({topic:o,partition:r,log:i,offset:l})=>s(R,{chi\
ldren:[s("a",{href:Y(["logs",i],{from:l??""}),children:["Partition ",r]}),s(\
"span",{class:"sub",children:L(o)})]}),rank:({topic:o,partition:r})=>\`\${o}\
 \${r}\`},{title:"Offset",kind:"number",cell:({offset:o})=>_e(o,S)},{title:"\
End offset",kind:"number",cell:({endOffset:o})=>S(o)},{title:"Lag",kind:"num\
ber",cell:o=>s(Ho,{...o}),rank:({lag:o})=>o??-1},{title:"Member",kind:"long"\
,cell:({member:o})=>L(t.get(o??"")?.clientId||(o??"\\u2013"),200)},{title:"L\
ast moved",kind:"tight",cell:({movedAt:o})=>o===null?"\\u2013":s(bt,{at:o})}\
],rows:e.partitions,idOf:({log:o})=>o,textOf:({log:o,member:r})=>\`\${o} \${\
r??""}\`,order:"Name",empty:"The group has no partitions."})}function Cg({gr\
oup:e}){let t=new Map;for(let{member:i,lag:l}of e.partitions)t.set(i,(t.get(\
i)??0)+(l??0));let n=({id:i})=>t.get(i)??0;return s(Ct,{title:"Members",colu\
mns:[{title:"Name",cell:({clientId:i,instanceId:l,id:a})=>s(R,{children:[L(l\
??i,200)," ",s("span",{class:"sub",children:L(a,300)})]}),rank:({clientId:i,\
instanceId:l})=>l??i},{title:"Host",kind:"tight",cell:({host:i})=>s("code",{\
children:L(i,100)})},{title:"Lag",kind:"number",cell:i=>S(n(i)),rank:n},{tit\
le:"Partitions",kind:"long",cell:i=>s(Pg,{...i})}],rows:e.members,idOf:({id:\
i})=>i,textOf:({id:i,clientId:l,instanceId:a,host:u})=>[i,l,a,u].join(" "),o\
rder:"Name",empty:e.memberCount>0?"You may not read all topics of the member\
s, so they aren't shown.":"The group has no members."})}function Pg({assigne\
d:e}){return s(R,{children:[e.map(({topic:t,partitions:n})=>s("div",{childre\
n:[L(t,249),": ",n.join(", ")]})),e.length===0&&"none"]})}function Mg(e){let\
{group:t,topic:n,refusal:o}=e,r=async a=>{let u=Ae(a,"to"),f=u==="time"?Math\
.max(0,new Date(Ae(a,"time")).getTime()):u,m=JSON.stringify({topic:n,to:f}),\
h=await ft(pl(t.name,"reset"),{method:"POST",body:m}),{partitions:b}=Xe(awai\
t h.text()),y=S(oe(b,v=>v.lag));return\`Reset \${xe(b.length,"partition")} o\
f \${n}. The lag is \${y} now.\`},i="The group has members. Stop them first.\
",l=\`Reset the group \${L(t.name)}?\`;return s(Ie,{form:{title:l,body:s(Tg,\
{topic:n}),verb:"Reset",submit:r},refusal:o??(t.memberCount>0?i:void 0),labe\
l:\`Reset in \${L(n)}\`,children:"Reset"})}function Tg({topic:e}){let[t,n]=X\
(!1);return s(R,{children:[s("p",{children:["This moves the group in all par\
titions of the topic ",L(e),". If you move it back, it gets records again. I\
f you move it forward, it skips records."]}),s("label",{children:["Move to",\
s("select",{name:"to",onChange:o=>n(o.currentTarget.value==="time"),children\
:[s("option",{value:"earliest",children:"the oldest record"}),s("option",{va\
lue:"latest",children:"the end"}),s("option",{value:"time",children:"the fir\
st record from a time on"})]})]}),t&&s("label",{children:["Time",s("input",{\
name:"time",type:"datetime-local",step:1,max:"9999-12-31T23:59",required:!0}\
)]})]})}function ir(e){let{name:t,partitions:n}=e.log,o=Ye(t);return n===voi\
d 0&&o===t?null:s("p",{class:"notice plain partition",children:[s("strong",{\
children:["Partition ",Ze(t)," ",n!==void 0&&\`of \${S(n)}\`]})," ","of the \
topic ",s("a",{href:Y(["topics",o]),children:L(o)}),". ",e.children]})}var L\
g={not_applied:"Nothing was appended.",unknown:"It may have been appended. I\
t's safe to press Append again: nothing is appended twice.",applied:"It was \
appended."},Rg="The log was deleted and created again. To append to it, open\
 this form again.";function _d(e){let[t]=X(e.log),n=e.refusal??(t.id===e.log\
.id?void 0:Rg),o=Ke(null),r=Ke(void 0),[i,l]=X(void 0),a=f=>o.current?.query\
Selector(\`[name=\${f}]\`)?.focus();bn(()=>a("message"),[]);let u=async()=>{\
if(o.current===null||n!==void 0||i==="busy")return;let f=Dg(o.current);if(ty\
peof f!="string"){a(f.field),l(s("p",{class:"fault",children:L(f.fault)}));r\
eturn}l("busy"),r.current?.body!==f&&(r.current={body:f,key:\`dashboard-\${R\
a.uuid()}\`});let{said:m,isAppended:h}=await Ag(t,r.current);h&&(r.current=v\
oid 0),l(m),ro()};return s(ue,{id:"append",title:"Append a record",tools:s(z\
e,{to:ce({append:""}),children:"Close"}),children:s("form",{ref:o,class:"car\
d-body",autocomplete:"off",onKeyDown:f=>Ng(f,u),onSubmit:f=>{f.preventDefaul\
t(),u()},children:[s(Og,{}),s("div",{class:"row",children:[s("button",{type:\
"submit",class:"primary","aria-disabled":n!==void 0||i==="busy",title:n,onCl\
ick:f=>gl(f)&&f.preventDefault(),children:"Append"}),s("span",{class:"note",\
children:n??"or press Ctrl+Enter"})]}),s("div",{role:"status",children:i==="\
busy"?"Appending\\u2026":i})]})})}function Ng(e,t){if(e.key!=="Enter"||e.isC\
omposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.target instanceof HTMLTextA\
reaElement||((n||e.repeat)&&e.preventDefault(),n&&!e.repeat&&t())}function O\
g(){return s("div",{class:"fields",children:[s("label",{class:"whole",childr\
en:["Value",s("textarea",{name:"message",rows:4,spellcheck:!1})]}),s("label"\
,{children:["Store as",s("select",{name:"form",children:[s("option",{childre\
n:"Text"}),s("option",{children:"JSON"})]})]}),s("label",{children:["Key (op\
tional)",s("input",{name:"key",type:"text",spellcheck:!1})]}),s("label",{chi\
ldren:["Headers (optional)",s("textarea",{name:"headers",rows:1,spellcheck:!\
1,placeholder:"name: value"})]})]})}function Dg(e){let t=Ae(e,"message"),n=A\
e(e,"form")==="JSON";try{n&&Xe(t)}catch(i){return{field:"message",fault:\`Th\
is isn't JSON: \${i.message}\`}}let o=new Map;for(let i of Ae(e,"headers").m\
atch(/\\S.*/g)??[]){let[,l,a=""]=/^([^:]+):\\s*(.*)$/.exec(i)??[];if(l===voi\
d 0)return{field:"headers",fault:"Write each header as name: value."};if(o.h\
as(l.trim()))return{field:"headers",fault:"Name each header only once."};o.s\
et(l.trim(),a)}let r=JSON.stringify({json:n,key:Ae(e,"key")||void 0,headers:\
o.size>0?Object.fromEntries(o):void 0});return\`{"message":\${n?t:JSON.strin\
gify(t)},\${r.slice(1)}\`}async function Ag({name:e,id:t},n){let o=t===0?"da\
shboard/append":ne(["logs",e,"data"],{id:t}),{body:r,key:i}=n,l=Be.now();try\
{let u=await(await Et(o,{method:"POST",headers:{"Idempotency-Key":i},body:r}\
)).text(),{offset:f,duplicate:m}=Xe(u),h=\` in \${dt(Be.now()-l)}, on the di\
sks of a majority\`;return{said:s("p",{class:"notice good",children:[m?"Alre\
ady appended":"Appended"," at offset"," ",s("a",{href:ce({tab:"",record:f}),\
children:S(f)}),m?"":h,"."]}),isAppended:!0}}catch(a){let{message:u,outcome:\
f}=sn(a);n.isInDoubt||=f==="unknown";let m=n.isInDoubt&&f!=="applied"?"unkno\
wn":f;return{said:s("p",{class:"notice bad",children:\`\${L(u)} \${Lg[m??""]\
??""}\`}),isAppended:!1}}}function wd(e){let{log:t,cursors:n}=e;return s(R,{\
children:[s(me,{of:n,what:"the cursors"}),s(Ct,{title:"Cursors",columns:[{ti\
tle:"Name",cell:r=>s($g,{...r}),rank:({name:r,group:i})=>i??r},{title:"Statu\
s",kind:"wide",cell:r=>s(Kt,{of:Rs(r,t.rate)})},{title:"Offset",kind:"number\
",cell:({offset:r})=>s("a",{href:Y(["logs",t.name],{from:r}),children:S(r)})\
,rank:({offset:r})=>r},{title:"Lag",kind:"number",cell:r=>s(Ho,{...r}),rank:\
({lag:r})=>r},{title:"Holder",cell:({holder:r})=>L(r??"\\u2013")},{title:"La\
st moved",kind:"tight",cell:({movedAt:r})=>s(bt,{at:r})},{title:"Actions",ki\
nd:"actions",cell:r=>s(Eg,{...e,cursor:r})}],rows:n.value,hasFailed:n.proble\
m!==void 0,idOf:({id:r})=>r,textOf:({name:r,group:i,holder:l})=>\`\${i??r} \$\
{l??""}\`,order:"Lag",empty:"This log has no cursors. A cursor appears when \
a reader first saves its place."})]})}function $g({name:e,group:t}){return t\
===void 0?s(R,{children:L(e)}):s(R,{children:[s("a",{href:Y(["groups",t]),ch\
ildren:L(t)})," ",s("span",{class:"sub",children:"Kafka group"})]})}function\
 Eg({log:e,refusal:t,cursor:n}){let o=L(n.group??n.name),r=async a=>{let u=N\
umber(Ae(a,"offset")),f=JSON.stringify({offset:u,reset:!0,id:n.id,logId:e.id\
});return await ft(ne(["logs",e.name,"cursors",n.name]),{method:"PUT",body:f\
}),\`The cursor \${o} is at offset \${S(u)} now.\`},i=n.holder===null?void 0\
:"A reader holds this cursor. Stop it first.",l=s(Vg,{log:e,cursor:n});retur\
n s(Ie,{refusal:t??i,label:\`Reset \${o}\`,form:{title:\`Reset the cursor \$\
{o}?\`,body:l,verb:"Reset",submit:r},children:"Reset"})}function Vg(e){let{s\
tartOffset:t}=e.log,{offset:n,lag:o,deleted:r=0}=e.cursor,i=Math.max(e.log.e\
ndOffset,n+r+o),[l,a]=X(String(n));return s(R,{children:[s("p",{children:["I\
t is at offset ",S(n),". If you move it back, its reader gets records again.\
 If you move it forward, its reader skips records."]}),s("p",{children:"Stop\
 its readers first. A running Kafka consumer would overwrite the new offset.\
"}),s(ir,{log:e.log,children:"The other partitions stay as they are."}),s("l\
abel",{children:["New offset",s("input",{name:"offset",type:"number",require\
d:!0,min:t,max:i,value:l,onInput:u=>a(u.currentTarget.value)})]}),s("div",{c\
lass:"row",children:[s("button",{type:"button",onClick:()=>a(String(t)),chil\
dren:["Start: ",S(t)]}),s("button",{type:"button",onClick:()=>a(String(i)),c\
hildren:["End: ",S(i)]})]})]})}var po={row:300,card:2e4},js=4096,vd=200;func\
tion go({record:e,max:t=80}){let{key:n,keyBytes:o}=e;return o!==void 0?s(Cl,\
{base64:o,max:t/4}):n===void 0||n===""?s("span",{class:"note",children:n==="\
"?"empty":"\\u2013"}):s("code",{children:Sl(n,t)})}function Sl(e,t){return L\
(e,t)+(e.length>t?"\\u2026":"")}function Cl({base64:e,max:t}){return s(R,{ch\
ildren:[s(De,{children:"bytes"})," ",s("code",{children:Ia(e,t)})]})}functio\
n qn({record:e}){let{message:t,form:n}=e;if(e.isRemoved)return s(De,{tone:"w\
arn",children:"removed"});if(br(e))return s(De,{tone:"warn",children:"key er\
ased"});if(n==="null")return s(De,{children:"no value"});if(n==="bytes")retu\
rn s(Cl,{base64:t,max:16});if(t==="")return s("span",{class:"note",children:\
"empty"});let o=t.length-po.row;return s(R,{children:[s("code",{class:"previ\
ew",children:L(t,po.row)}),o>0&&s("span",{class:"note",children:xe(o,"more c\
haracter")})]})}function Is(e){let{log:t,offset:n}=e,o=xr(t,{offset:n}),r=re\
(o,async m=>Da(await m.text(o)),{everyMs:1/0}),i=re(o,Ya(t,n),{everyMs:1/0,i\
sPaused:!Jt(t)}),[l,a]=i.value??[n-1,n+1],u=Ke(null);ct(()=>{let m=document.\
activeElement;return()=>{m instanceof HTMLElement&&m.focus({preventScroll:!0\
})}},[]),ct(()=>{u.current?.contains(document.activeElement)||u.current?.foc\
us()},[n]);let f=s(ze,{to:ce({record:"",as:""}),children:"Close"});return s(\
"div",{class:"beside",ref:u,tabIndex:-1,children:s(ue,{id:"record",title:\`R\
ecord \${S(n)}\`,tools:f,children:[s(me,{of:r,what:"this record"}),r.value&&\
s(Fg,{record:r.value,path:o}),s("div",{class:"card-foot",children:[s(ze,{to:\
l>=t.startOffset&&ce({record:l}),children:"Previous"}),s(ze,{to:a<t.endOffse\
t&&ce({record:a}),children:"Next"}),s(ze,{to:t.endOffset>0&&ce({record:t.end\
Offset-1}),children:"Newest"})]})]})})}function Fg({record:e,path:t}){if(e.i\
sRemoved)return s("div",{class:"card-body",children:s("p",{children:[s(qn,{r\
ecord:e})," Compaction or an erasure has removed this record. No other recor\
d ever gets its offset."]})});let{timestamp:n,producedAtMs:o,form:r,message:\
i,headers:l={}}=e,a=Object.entries(l).map(([h,b])=>({name:h,value:b})),u=e.h\
eaderList??a,f=[["Time",s(bt,{at:n})]];o!==void 0&&f.push(["Producer's time"\
,Eo(o)]),f.push(["Key",s(go,{record:e,max:po.card})]);let m=r==="bytes"?Ge(a\
tob(i).length):xe(i.length,"character");return f.push(["Value",r==="null"?s(\
qn,{record:e}):\`\${r}, \${m}\`]),s("div",{class:"card-body",children:[s(Le,\
{as:"list",facts:f}),br(e)&&s("p",{class:"note",children:"This is the tombst\
one of an erasure, which removes the key's earlier records. Later, it is rem\
oved too."}),u.length>0&&s("h3",{children:"Headers"}),u.length>0&&s(Le,{as:"\
list",facts:u.slice(0,vd).map(jg)}),r!=="null"&&s(Ig,{record:e,path:t}),s("p\
",{class:"note",children:[i.length>po.card||u.length>vd?"This is only a part\
. ":"",s("a",{href:t,onClick:ds,children:"Show all as JSON"})]})]})}function\
 jg({name:e,value:t,encoding:n}){let o=Sl(e,1e3);return t===null?[o,s(De,{ch\
ildren:"no value"})]:n==="base64"?[o,s(Cl,{base64:t,max:js})]:[o,s("code",{c\
hildren:Sl(t,po.card)})]}function Ig({record:e,path:t}){let{message:n,form:o\
}=e,r=Sn(()=>o==="bytes"?void 0:Va(n,po.card),[e]),i=[...r?["JSON"]:[],...o=\
=="bytes"?[]:["Text"],"Bytes"],l=i.find(f=>f===le.value.query.as)??i[0],a={A\
ccept:"application/octet-stream"},u=re(t,async f=>{let m=await f.blob(t,{hea\
ders:a}),h=Fa(new Uint8Array(await m.slice(0,js).arrayBuffer()));return m.si\
ze>js?\`\${h}
\${xe(m.size-js,"more byte")}\`:h},{everyMs:1/0,isPaused:l!=="Bytes"});retur\
n s(R,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(f=>s("a",{href:ce({as:f}),"aria-current":f===l?"true":void 0,ch\
ildren:f}))}),s(me,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:l==="Bytes"?"dump":"",children:[l==="JSON"&&r?.m\
ap(({kind:f,text:m})=>s("span",{class:f,children:L(m)})),l==="Text"&&L(n,po.\
card),l==="Bytes"&&u.value]})]})}var qg=[{title:"Offset",kind:"tight",cell:(\
{offset:e})=>s("a",{href:ce({record:e}),"aria-label":\`Read offset \${e}\`,c\
hildren:S(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>s(bt,{at:e}\
)},{title:"Key",cell:e=>s(go,{record:e})},{title:"Value",kind:"wide",cell:e=\
>s(qn,{record:e})}];function xd({log:e}){let{from:t="",key:n="",record:o=""}\
=le.value.query,r=t==="",i=\`\${t} \${n}\`,[l,a]=X(void 0);bn(()=>a(void 0),\
[i]);let u=l===i,f=re(i,r?eu(e,n):Xa(e,t,n),r?{everyMs:500,everyMsMax:3e3,is\
Paused:u}:{everyMs:1/0}),{value:m,problem:h}=f,b=u?"Paused":m&&!h?"Live":"Co\
nnecting",y=no(o),v=r&&s(R,{children:[s(De,{tone:b==="Live"?"good":"plain",c\
hildren:b}),s("button",{type:"button",onClick:()=>a(u?void 0:i),children:u?"\
Resume":"Pause"})]}),P=r?m?.records.at(-1)?.offset:void 0;return s("div",{cl\
ass:y===void 0?"split":"split open",children:[y!==void 0&&s(Is,{log:e,offset\
:y}),s(ue,{id:"records",title:r?"Newest records":"Records",tools:v,children:\
[s("div",{class:"toolbar",children:[s(Gg,{}),s(zg,{log:e,page:m})]}),s(me,{o\
f:f,what:"the records"}),h?.code==="keys-not-kept"&&s("p",{class:"card-body"\
,children:s("a",{href:Y(["logs",e.name],{tab:"search",key:n}),children:"Sear\
ch without an index"})}),s(ht,{title:r?"Records, newest first":"Records, old\
est first",columns:qg,rows:r?m?.records.toReversed():m?.records,idOf:({offse\
t:T})=>T,chosenId:y,empty:r?Hg(e,n):"There are no records on this page.",has\
Failed:h!==void 0})]}),s(zo,{text:P===void 0?"":\`Newest offset: \${P}.\`,ev\
eryMs:2e4})]})}function Hg(e,t){let{startOffset:n,endOffset:o}=e;return t===\
""||n===o?"There are no records yet.":\`None of \${is([e])}\${xe(o-n,"record\
")} has this key.\`}function zg(e){let{from:t="",key:n=""}=le.value.query,{l\
og:o,page:r}=e,i=r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),l=\`\
before:\${i}\`,a=r?.next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r?.\
startOffset??0);return s("nav",{class:"row","aria-label":"Pages of records",\
children:[n!==""&&s(ze,{to:ce({key:"",from:""}),children:["Clear key ",L(n,3\
0)]}),s(ze,{to:t!=="earliest"&&ce({from:"earliest"}),children:"Oldest"}),s(z\
e,{to:n===""&&u&&ce({from:l}),children:"Older"}),s(ze,{to:t!==""&&a<o.endOff\
set&&ce({from:a}),children:"Newer"}),s(ze,{to:t!==""&&ce({from:""}),children\
:"Follow"})]})}function Wg(e,t){if(e==="Key")return ce({key:t,from:"",record\
:""});if(e==="Offset"){let o=no(t);return o===void 0?void 0:ce({key:"",from:\
o,record:o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))return ce({from\
:\`timestamp:\${n.toISOString()}\`,record:""})}function Gg(){let[e,t]=X(le.v\
alue.query.key?"Key":"Offset"),[n,o]=X(!1),r=l=>{let a=Wg(e,Ae(l,"place"));o\
(a===void 0),a!==void 0&&Ut(a)},i={name:"place","aria-label":e,"aria-invalid\
":n};return s("form",{class:"row",autocomplete:"off",onSubmit:l=>{l.preventD\
efault(),r(l.currentTarget)},children:[s("select",{"aria-label":"Jump to",va\
lue:e,onChange:l=>{t(l.currentTarget.value),o(!1)},children:["Offset","Time"\
,"Key"].map(l=>s("option",{value:l,children:l}))}),e==="Time"?s("input",{...\
i,type:"datetime-local",step:1},e):s("input",{...i,type:"text",placeholder:e\
==="Key"?"order-7":"0"},e),s("button",{type:"submit",children:"Go"}),n&&s("p\
",{class:"fault",role:"alert",children:e==="Time"?"Enter a day and a time.":\
"An offset is a whole number from 0."})]})}var kd={pending:["warn","Some mem\
ber still has the records"],"values-removed":["plain","Only the tombstone st\
ill has the key"],done:["good","No member has the key or its records"]},Bg=[\
{title:"Offset",kind:"tight",cell:({offset:e})=>S(e),rank:e=>e.offset},{titl\
e:"Started",kind:"tight",cell:({startedAt:e})=>s(bt,{at:e})},{title:"State",\
kind:"long",cell:({state:e})=>s(R,{children:[s(De,{tone:kd[e][0],children:e}\
),s("span",{class:"sub",children:kd[e][1]})]})},{title:"Waits for",kind:"lon\
g",cell:({waitsFor:e,unseenBy:t})=>s(R,{children:[L(e.join("; "),1e3)||"\\u2\
013",t&&s("span",{class:"sub",children:["Not yet seen by ",L(t.join(", "),1e\
3)]})]})}];function Sd(e){let{log:t,refusal:n}=e,o=re(t.name,async i=>Qg(i,t\
),{isPaused:n!==void 0}),r=\`\${xe(t.erasing??0,"erasure")} under way.\`;ret\
urn s(R,{children:[s(Ug,{...e}),s(me,{of:o,what:"the erasures"}),s(Ct,{title\
:"Erasures",columns:Bg,rows:n===void 0?o.value:[],hasFailed:o.problem!==void\
 0,idOf:({offset:i})=>i,textOf:({offset:i,state:l})=>\`\${i} \${l}\`,order:"\
Offset",empty:n===void 0?"No key has been erased.":\`\${r} \${n}\`})]})}asyn\
c function Qg(e,{name:t,id:n}){let o=[];for(let r=0;r!==null;){let i=ne(["lo\
gs",t,"erasures"],{logId:n,from:r,isPassive:"true"}),l=await e.json(i);o.pus\
h(...l.erasures),r=l.next}return o}function Ug({log:e,partitions:t,refusal:n\
}){let{name:o,id:r,keys:i=!1,tombstoneMs:l=Vo.tombstoneMs}=e,[a,u]=X(""),[f,\
m]=X(""),h=async()=>{let T=JSON.stringify({key:a,logId:r,...f!==""&&{encodin\
g:f}}),D=await ft(ne(["logs",o,"erasures"]),{method:"POST",body:T});return u\
(""),\`Started the erasure \${S(Xe(await D.text()).offset)}.\`},b=t.length==\
=1?"":\`all \${S(t.length)} partitions of \`,y=\`"\${L(a,500)}"\`,v=s(R,{chi\
ldren:[s("p",{children:["This removes all records of the key ",s("code",{cla\
ss:"exact",children:y})," from"," ",b+L(o),", on every member. You can't und\
o it."]}),s("p",{class:"note",children:["A tombstone with the key stays for \
",ln(l),". Backups aren't changed."]})]}),P=i?void 0:"Turn on the index by k\
ey in the settings first.";return s(ue,{id:"erase",title:"Erase a key",child\
ren:s("div",{class:"card-body",children:[s("p",{class:"note",children:["An e\
rasure permanently removes all records that a key has so far. ",P]}),s("div"\
,{class:"row",children:[s("input",{type:"text","aria-label":"Key to erase",p\
laceholder:"Key",spellcheck:!1,autocapitalize:"off",autocomplete:"off",value\
:a,onInput:T=>u(T.currentTarget.value)}),s("select",{"aria-label":"Form of t\
he key",onChange:T=>m(T.currentTarget.value),children:[s("option",{value:"",\
children:"text"}),s("option",{value:"base64",children:"bytes in base64"})]})\
,s(Ie,{change:h,refusal:n??P??(a===""?"Type a key first.":void 0),question:{\
title:\`Erase a key in \${L(o)}?\`,body:v,verb:"Erase",name:o},isDangerous:!\
0,children:"Erase the key"})]})]})})}function qs({name:e}){let t=nr(e),n=It(\
e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void 0)return s(me,{of:t,what:"c\
ompaction and erasures"});let i=o.some(({compact:l,erasing:a})=>(l??a)!==voi\
d 0);return s(R,{children:[i&&s(cu,{codes:["compaction-behind","compaction-w\
ith-retention","erasure-stuck"]}),s(nd,{log:r,partitions:o,refusal:n}),s(Sd,\
{log:r,partitions:o,refusal:n})]})}var Jg=50,Cd=30;function Hs(e){let{log:t}\
=e,{from:n}=le.value.query,o={logId:t.id,after:n,limit:Jg},r=ne(["logs",t.na\
me,"schedules"],o),i=re(r,async u=>u.json(r)),l=[{title:"Name",cell:u=>s(Kg,\
{...u})},{title:"Rule",kind:"wide",cell:u=>s(Yg,{...u})},{title:"Next run",k\
ind:"tight",cell:({nextMs:u})=>Pd(u)},{title:"Last run",kind:"tight",cell:({\
lastMs:u})=>Pd(u)},{title:"Last record",kind:"number",cell:({lastOffset:u})=\
>u===null?"\\u2013":s("a",{href:Y(["logs",t.name],{from:u,record:u}),childre\
n:S(u)})},{title:"Actions",kind:"actions",cell:({name:u})=>s(Zg,{...e,name:u\
})}],a=i.value?.next??void 0;return s(ue,{id:"schedules",title:"Schedules",c\
hildren:[s(me,{of:i,what:"the schedules"}),s(ht,{title:"Schedules",columns:l\
,rows:i.value?.schedules,hasFailed:i.problem!==void 0,idOf:({name:u})=>u,emp\
ty:\`This log has no \${n===void 0?"":"more "}schedules.\`}),(n!==void 0||a!\
==void 0)&&s("div",{class:"card-foot",children:[s(ze,{to:n!==void 0&&ce({fro\
m:""}),children:"First"}),s(ze,{to:a!==void 0&&ce({from:a}),children:"Next"}\
)]})]})}function Pd(e){return e===null?"\\u2013":s(bt,{at:new Date(e).toISOS\
tring()})}function Kg({name:e,key:t}){let n=L(t,Cd)+(t.length>Cd?"\\u2026":"\
");return s(R,{children:[L(e)," ",t!==e&&s("span",{class:"sub",children:["ke\
y ",n]})]})}function Yg({cron:e,timeZone:t="UTC",everyMs:n=0}){return e===vo\
id 0?s(R,{children:["every ",ln(n)]}):s(R,{children:[s("code",{children:L(e,\
200)})," ",s("span",{class:"sub",children:L(t)})]})}function Zg({log:e,refus\
al:t,name:n}){let o=L(n),r=async()=>{let l=ne(["logs",e.name,"schedules",n],\
{logId:e.id});return await ft(l,{method:"DELETE"}),\`Deleted the schedule \$\
{o}.\`},i=s("p",{children:"Its records stay in the log. A program that decla\
res it at its start will create it again."});return s(Ie,{change:r,refusal:t\
,label:\`Delete \${o}\`,question:{title:\`Delete the schedule \${o}?\`,body:\
i,verb:"Delete"},isDangerous:!0,children:"Delete"})}var Md={records:1e4,char\
acters:32*2**20},zs=class{logCount;hasHoles;searched=0;matchCount=0;matches=\
[];#t=0;#e;#n;#o;constructor(t,n,o){let{contains:r,key:i,since:l,until:a}=n,\
u=l===""?"earliest":\`timestamp:\${l}\`,f=a===""?"":\`timestamp:\${a}\`;this\
.logCount=t.length,this.hasHoles=t.some(Jt),this.#e=t.map(m=>({log:m,from:u,\
to:f})),this.#n={contains:r,key:i,scan:"true"},this.#o=o}get isDone(){return\
 this.#e.length===0}get isFull(){return this.matches.length>=Md.records||thi\
s.#t>=Md.characters}get total(){let t=({log:n,from:o,to:r})=>(typeof r=="num\
ber"?r:n.endOffset)-(typeof o=="number"?o:n.startOffset);return this.searche\
d+oe(this.#e,n=>Math.max(0,t(n)))}dropMatches(){this.matches=[],this.#t=0}as\
ync run(t,n){for(let[o]=this.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=\
await this.#r(o,t);if(t.aborted)return;this.#s(o,r),n()}}async#r({log:t,from\
:n,to:o},r){try{return await this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){\
if(i.code!=="offset-trimmed")throw i;return this.#o(t,{...this.#n,from:"earl\
iest",to:o},r)}}#s({log:t,to:n},o){let{records:r,next:i,from:l,to:a}=Fo(o);i\
f(i===null||l===void 0||a===void 0)throw new Error("it doesn't say how far t\
he search has come");let u=Ea(o),f=r.map((m,h)=>({log:t,record:m,text:u[h]??\
""}));f.length>0&&(this.matches=[...this.matches,...f].sort(Xg)),this.matchC\
ount+=f.length,this.#t+=oe(u,({length:m})=>m),this.searched+=Math.min(i,a)-l\
,this.#e.shift(),i<a&&this.#e.push({log:t,from:i,to:t.compact===!0?n:a})}lin\
es(){return this.matches.map(({log:t,text:n})=>\`{\${this.logCount>1?\`"part\
ition":\${Ze(t.name)},\`:""}\${n.slice(1)}
\`)}};function Xg(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||Ze(e.log.name\
)-Ze(t.log.name)}function Ws({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=le.value.query,l={contains:t,key:n,since:o,until:r},a=\
JSON.stringify(l),[u,f]=X(0);return s(R,{children:[s(ue,{id:"search",title:"\
Search",children:s(th,{criteria:l,onStart:h=>{let b=eh(h),y=Object.values(b)\
.join("")==="";Ut(Y(le.value.path,{tab:"search",...b,all:y?1:""})),f(u+1)}})\
}),t+n+o+r+i!==""&&s(oh,{logs:e,criteria:l},\`\${u} \${a}\`)]})}function eh(\
e){let t=r=>Ae(e,r)&&new Date(Ae(e,r)).toISOString(),[n,o]=[Ae(e,"contains")\
,Ae(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fun\
ction th(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text",\
spellcheck:!1,autocapitalize:"off"},l={type:"datetime-local",step:1,max:"999\
9-12-31T23:59"},a=u=>u&&Eo(Date.parse(u)).replace(" ","T").slice(0,19);retur\
n s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefau\
lt(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",childre\
n:[s("label",{children:["Text in the value",s("input",{name:"contains",...i,\
defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i,\
defaultValue:n},n)]}),s("label",{children:["Appended from",s("input",{name:"\
since",...l,defaultValue:a(o)},o)]}),s("label",{children:["Appended before",\
s("input",{name:"until",...l,defaultValue:a(r)},r)]})]}),s("div",{class:"row\
",children:[s("button",{type:"submit",class:"primary",children:"Search"}),s(\
"span",{class:"note",children:"Every field is optional. Upper and lower case\
 differ."})]})]})}function nh({logs:e,criteria:t}){let n=Sn(()=>new zs(e,t,a\
sync(f,m,h)=>(await Et(xr(f,m),{signal:h})).text()),[]),[o,r]=X(!0),[i,l]=X(\
void 0),[,a]=X({});ct(()=>{if(!o)return;let f=new AbortController,m=h=>{f.si\
gnal.aborted||(l(h),r(!1))};return l(void 0),n.run(f.signal,()=>a({})).then(\
()=>m(),h=>m(sn(h))),()=>f.abort()},[o]);let u=()=>{!o&&n.isFull&&n.dropMatc\
hes(),r(!o)};return{search:n,isRunning:o&&!n.isDone,problem:i,toggle:u}}func\
tion oh(e){let{logs:t}=e,{search:n,isRunning:o,problem:r,toggle:i}=nh(e),{re\
cord:l="",partition:a=""}=le.value.query,u=no(l),f=t.find(({name:P})=>Ze(P)=\
==Number(a))??t[0],{rows:m,foot:h}=dl(n.matches),b=rh(n,o,t[0]),y=n.isFull?"\
Drop these and continue":"Continue",v=s(R,{children:[!n.isDone&&s("button",{\
type:"button",onClick:i,children:o?"Stop":y}),m.length>0&&s("button",{type:"\
button",onClick:()=>ih(n,t[0]?.name??""),children:["Download ",xe(n.matches.\
length,"record")]})]});return s("div",{class:u===void 0?"split":"split open"\
,children:[u!==void 0&&f&&s(Is,{log:f,offset:u}),s(ue,{id:"matches",title:"M\
atches",tools:v,children:[s("div",{class:"card-body",children:[s("p",{id:"pr\
ogress",children:b}),!n.isDone&&s("progress",{"aria-label":"Searched records\
",value:n.searched,max:n.total}),r&&s("p",{class:"notice warn",role:"alert",\
children:[s("strong",{children:"The search has failed."})," ",L(r.message,50\
0)]})]}),m.length>0&&s(ht,{title:"Matches, oldest first",columns:sh(n.logCou\
nt>1),rows:m,idOf:P=>\`\${P.log.name} \${P.record.offset}\`,chosenId:\`\${f?\
.name??""} \${l}\`,empty:""}),h]}),s(zo,{text:b,everyMs:5e3})]})}function rh\
(e,t,n){let{searched:o,total:r,matchCount:i,matches:l,logCount:a}=e,u=n?.par\
titions===void 0?"":\` in partition \${Ze(n.name)}\`,f=a>1?\` in all \${S(a)\
} partitions\`:u,m=\`\${xe(r,e.hasHoles?"offset":"record")}\${f}\`,h=i>1?"ma\
tch":"matches",b=i-l.length,y=b>0?\` The page has dropped \${S(b)} of the ma\
tches.\`:"";if(e.isDone&&r===0)return\`There are no records to search\${f}.\`\
;if(e.isDone)return\`\${i===0?"None":S(i)} of \${m} \${h}.\${y}\`;let v=t?"S\
earched":"Stopped after",P=e.isFull?" The page can't hold more.":"",T=\`\${S\
(i)} found so far.\`;return\`\${v} \${S(o)} of \${m}. \${T}\${y}\${P}\`}func\
tion sh(e){return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o\
}})=>{let r=e?Ze(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;retu\
rn s("a",{href:ce({record:o,partition:r}),"aria-label":\`Read offset \${o}\$\
{i}\`,children:S(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(bt,{\
at:n.timestamp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>Ze(\
n.name)}]:[],{title:"Key",cell:({record:n})=>s(go,{record:n})},{title:"Value\
",kind:"wide",cell:({record:n})=>s(qn,{record:n})}]}function ih(e,t){let n=d\
ocument.createElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{ty\
pe:"application/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click\
(),Be.setTimer(6e4,()=>URL.revokeObjectURL(n.href))}function Td({name:e}){le\
t t=ne(["logs",e]),n=re(t,async(u,f)=>qo([await u.json(t)],f)),o=It(e),r=n.p\
roblem?.code==="unknown-log",i=n.value?.logs[0],l=r?void 0:i,a=le.value.quer\
y.append!==void 0;return s(R,{children:[s(et,{title:e,above:[["Logs",Y([])]]\
,children:l&&s("a",{class:"button primary",href:ce({append:a?"":1}),"aria-ex\
panded":a,children:"Append a record"})}),s(me,{of:r?{problem:n.problem}:n,wh\
at:"this log"}),l&&s(ir,{log:l,children:lh(e)}),l&&s(ah,{log:l}),s(As,{reaso\
n:o}),a&&i&&s(_d,{log:i,refusal:o}),l&&s(uh,{log:l,refusal:o},l.id)]})}funct\
ion lh(e){let{tab:t}=le.value.query;return t==="settings"?"The settings belo\
ng to the whole topic.":t==="removal"&&Ye(e)===e?"This tab covers the whole \
topic.":"This page covers only this partition."}function ah({log:e}){let{ind\
exedOffset:t,endOffset:n}=e;return t===void 0?null:s("p",{id:"indexing",clas\
s:"notice plain",children:[s("strong",{children:"This node is still building\
 the index by key."})," It has reached offset"," ",S(t)," of ",S(n),"."]})}f\
unction uh(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=re(n,async\
 m=>m.list(["logs",n,"cursors"])),l=Er(n),a=le.value.query.tab,u=["search","\
cursors","queues","schedules","removal","settings"].find(m=>m===a)??"records\
",f=i.value?.length?Math.max(...i.value.map(m=>m.lag)):void 0;return s(R,{ch\
ildren:[s(Le,{as:"tiles",facts:[["Records/s",_e(t.rate,rn)],[$o(Jt(t)),S(r-o\
)],["Size",Ge(t.bytes)],["Start offset",S(o)],["End offset",S(r)],["Largest \
lag",_e(f,S)]]}),s(Vn,{current:u,tabs:[["records","Records"],["search","Sear\
ch"],["cursors","Cursors",_e(i.value?.length,S)],["queues","Queues",_e(l.val\
ue?.length,S)],["schedules","Schedules"],["removal","Compact and erase"],["s\
ettings","Settings"]]}),u==="records"&&s(xd,{log:t}),u==="search"&&s(Ws,{log\
s:[t]}),u==="cursors"&&s(wd,{...e,cursors:i}),u==="queues"&&s(bl,{queues:l,t\
ools:s(Vs,{log:t,logs:[]})}),u==="schedules"&&s(Hs,{...e}),u==="removal"&&s(\
qs,{name:n}),u==="settings"&&s(Es,{topic:Ye(n)})]})}var Ld=\`
--
\`;function Rd(e){let t=e?.lastIndexOf(Ld)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+Ld.length)}}function Nd({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],l=o.findLast(u=>u.startsWit\
h("caused by ")),a=n.includes(i)?n:\`\${n} \${r}\`;return l===void 0||l.ends\
With(n)?a:\`\${a}, \${l}\`}var ch=25,Ml=["dead","delayed","waiting","active"\
],Pl={state:"delayed",run:["Run","run"]},Od={dead:{state:"dead",title:"Dead \
jobs",run:["Retry","retry"]},waiting:{state:"waiting",title:"Waiting jobs"},\
active:{state:"active",title:"Active jobs"},delayed:{...Pl,title:"Delayed jo\
bs"},retries:{...Pl,title:"Retries",part:{hasFailed:"true",others:"Jobs that\
 are planned for later stay as they are."}},planned:{...Pl,title:"Planned jo\
bs",part:{hasFailed:"false",others:"Retries stay as they are."}}},dh={title:\
"Worker",cell:({worker:e="\\u2013"})=>L(e)};function Dd(e){let[t,n]=X(!1);re\
turn t?s(Vr,{...e,list:"delayed"},"all"):s(R,{children:[s(Vr,{...e,list:"ret\
ries",onOlder:()=>n(!0)}),s(Vr,{...e,list:"planned"})]})}function Vr(e){let{\
queue:t,list:n}=e,{state:o,title:r,part:i}=Od[n],[l,a]=n==="retries"?[n,"ret\
riesFrom"]:["jobs","from"],u=le.value.query[a],f={id:t.id,from:u,hasFailed:i\
?.hasFailed,limit:ch},m=ne(["logs",t.log,"queues",t.name,o],f),h=re(m,async \
v=>Fo(await v.text(m)));ct(()=>{h.problem?.code==="unsafe-change"&&e.onOlder\
?.()});let b=h.value?.next??void 0,y=i?u!==void 0||h.value?.records[0]:t[o]>\
0;return s(ue,{id:l,title:r,tools:y&&s(Ad,{...e}),children:[s(me,{of:h,what:\
"the jobs"}),s(ht,{title:r,columns:fh(e),rows:h.value?.records,hasFailed:h.p\
roblem!==void 0,idOf:({offset:v})=>v,empty:\`There are no \${u===void 0?"":"\
more "}\${r.toLowerCase()}.\`}),(u!==void 0||b!==void 0)&&s("div",{class:"ca\
rd-foot",children:[s(ze,{to:u!==void 0&&ce({[a]:""}),children:"First"}),s(ze\
,{to:b!==void 0&&ce({[a]:b}),children:"Next"})]})]})}function fh(e){let{queu\
e:t,list:n}=e,o=n==="dead"?"Died":"Due";return[{title:"Offset",kind:"tight",\
cell:({offset:r})=>s("a",{href:Y(["logs",t.log],{from:r,record:r}),children:\
S(r)})},{title:"Key",cell:r=>s(go,{record:r})},{title:n==="planned"?"Value":\
"Value and last error",kind:"wide",cell:r=>s(R,{children:[s(qn,{record:r}),r\
.error!=null&&s(mh,{text:r.error})]})},...n==="active"?[dh]:[],{title:"Attem\
pts",kind:"number",cell:({attempt:r=0})=>S(r)},{title:o,kind:"tight",cell:({\
diedAt:r,dueAt:i=""})=>s(bt,{at:r??i})},{title:"Actions",kind:"actions",cell\
:({offset:r})=>s(Ad,{...e,offset:r})}]}function Ad(e){let{queue:t,refusal:n,\
offset:o}=e,{state:r,title:i,part:l,run:[a,u]=[]}=Od[e.list],f=o===void 0,m=\
f?\`all \${i.toLowerCase()}\`:\`job \${o}\`,h={id:t.id,offsets:o,hasFailed:l\
?.hasFailed},b=["logs",t.log,"queues",t.name,r],y=async(A,C)=>{let U=await f\
t(ne(C,h),{method:A});return xe(Xe(await U.text()).count,"job")},v=l?.others\
??\`The queue has \${xe(t[r],\`\${r} job\`)}.\`,P=f?\`\${v} \`:"",T=s("p",{c\
hildren:[P,"Workers get them as soon as they are free."]}),x=s("p",{children\
:[P,r==="active"&&"The worker is told to stop, but may have done the work. "\
,"A dropped job never runs again. Its record stays in the log."]});return s(\
R,{children:[a&&u&&s(Ie,{change:async()=>\`\${await y("POST",[...b,u])} will\
 run now.\`,refusal:n,label:\`\${a} \${m}\`,...f&&{question:{title:\`\${a} \$\
{m}?\`,body:T,verb:a}},children:f?\`\${a} all\`:a}),s(Ie,{change:async()=>\`\
Dropped \${await y("DELETE",b)}.\`,refusal:n,label:\`Drop \${m}\`,question:{\
title:\`Drop \${m}?\`,body:x,verb:"Drop"},isDangerous:!0,children:f?"Drop al\
l":"Drop"})]})}function mh({text:e}){let t=Nd(Rd(e));return s(R,{children:[s\
("code",{class:"error",children:L(t)}),t!==e&&s("details",{children:[s("summ\
ary",{children:"Show the whole error"}),s("code",{class:"error",children:L(e\
)})]})]})}var ph=[["Waiting","blue"],["Active","green"],["Delayed","amber"],\
["Dead","red"]];function gh(e,t){let n=t?.queue.id===e.id?t:void 0,o=Be.wall\
Now(),{waiting:r,active:i,delayed:l,dead:a,done:u}=e,f=_r(u-(n?.queue.done??\
0),o-(n?.rates.at(-1)?.atMs??o));return{queue:e,jobs:oo(n?.jobs,{atMs:o,valu\
es:[r,i,l,a]}),rates:oo(n?.rates,{atMs:o,values:[f]})}}function $d({log:e,na\
me:t}){let n=ne(["logs",e,"queues",t]),o=re(n,async(b,y)=>gh(await b.json(n)\
,y)),r=ne(["logs",e]),i=re(r,async b=>b.json(r),{everyMs:1e4}).value,l=It(e)\
,a=o.problem?.code.startsWith("unknown-")===!0,u=a?void 0:o.value,f=u?.queue\
,m=async()=>{let b=JSON.stringify({id:f?.id,paused:!f?.paused});return await\
 ft(n,{method:"PUT",body:b}),f?.paused?"The queue runs again.":"The queue is\
 paused. Active jobs finish."},h=[["Queues",Y(["queues"])],[e,Y(["logs",e],{\
tab:"queues"})]];return s(R,{children:[s(et,{title:t,above:h,beside:f&&s(Kt,\
{of:Dr(f)}),children:f&&s(Ie,{change:m,refusal:l,children:f.paused?"Resume":\
"Pause"})}),s(me,{of:a?{problem:o.problem}:o,what:"this queue"}),f&&i&&s(ir,\
{log:i,children:"This queue gets no records of the others."}),f?.counting&&s\
("p",{id:"counting",class:"notice plain",children:[s("strong",{children:"The\
 leader is still counting."})," Until it has finished, some delayed jobs cou\
nt as waiting."]}),s(As,{reason:l}),u&&s(hh,{...u,log:i,refusal:l},f?.id)]})\
}function hh(e){let{queue:t,log:n,refusal:o}=e,r=le.value.query.tab,i=[...Ml\
,"workers","schedules","settings"].find(u=>u===r)??"dead",l=Ml.find(u=>u===i\
),a=t.waiting===0?"\\u2013":dt(t.oldestMs);return s(R,{children:[s(Le,{as:"t\
iles",facts:[...yl([t]).slice(0,-1),["Oldest waiting",a]]}),s("div",{class:"\
pair",children:[s(fo,{title:"Jobs",lines:ph,points:e.jobs,format:rn}),s(fo,{\
title:"Done",lines:[["Jobs/s","green"]],points:e.rates,format:rn})]}),s(Vn,{\
current:i,tabs:[["dead","Dead",S(t.dead)],["delayed","Delayed",S(t.delayed)]\
,["waiting","Waiting",S(t.waiting)],["active","Active",S(t.active)],["worker\
s","Workers",S(t.workers.length)],["schedules","Schedules"],["settings","Set\
tings"]]}),l==="delayed"&&s(Dd,{queue:t,refusal:o}),l&&l!=="delayed"&&s(Vr,{\
queue:t,list:l,refusal:o}),i==="workers"&&s(ue,{title:"Workers",children:s(h\
t,{title:"Workers",columns:[{title:"Name",cell:({name:u})=>L(u)},{title:"Act\
ive jobs",kind:"number",cell:({active:u})=>S(u)}],rows:t.workers.map((u,f)=>\
({...u,at:f})),idOf:({at:u})=>u,empty:"No worker is connected."})}),i==="sch\
edules"&&n&&s(Hs,{log:n,refusal:o}),i==="settings"&&s(ad,{queue:t,refusal:o}\
)]})}var Ed=({startOffset:e,endOffset:t})=>t-e,yh=[["Records/s",({rate:e})=>\
e??0,rn],["Records",Ed,ss],["Size",({bytes:e})=>e,Ge],["Start offset",({star\
tOffset:e})=>e,S],["End offset",({endOffset:e})=>e,S]],bh=[{title:"Name",cel\
l:({name:e})=>s(R,{children:[s("a",{href:Y(["logs",e]),children:["Partition \
",Ze(e)]}),s("span",{class:"sub",children:L(e)})]}),rank:({name:e})=>e},...y\
h.map(([e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o),Jt(o)),rank:t}))];fu\
nction Vd({name:e}){let t=nr(e),n=t.problem?.code==="unknown-log",o=n?void 0\
:t.value?.logs;return s(R,{children:[s(et,{title:e,above:[["Logs",Y([])]],be\
side:o&&s(De,{children:["Topic with ",xe(o.length,"partition")]})}),s(me,{of\
:n?{problem:t.problem}:t,what:"this topic"}),o&&s(_h,{name:e,logs:o},o[0]?.i\
d)]})}function _h({name:e,logs:t}){let n=vl(e),o=le.value.query.tab,r=["sear\
ch","groups","removal","settings"].find(u=>u===o)??"partitions",i=t[0]?.rate\
===null?null:oe(t,u=>u.rate??0),l=n.value?.flatMap(({topics:u})=>u.filter(({\
topic:f})=>f===e)),a=l?.length?Math.max(...l.map(u=>u.lag)):void 0;return s(\
R,{children:[s(Le,{as:"tiles",facts:[["Records/s",_e(i,rn)],[$o(t.some(Jt)),\
S(oe(t,Ed))],["Size",Ge(oe(t,({bytes:u})=>u))],["Partitions",S(t.length)],["\
Groups",_e(n.value?.length,S)],["Largest lag",_e(a,S)]]}),s(Vn,{current:r,ta\
bs:[["partitions","Partitions",S(t.length)],["search","Search"],["groups","G\
roups",_e(n.value?.length,S)],["removal","Compact and erase"],["settings","S\
ettings"]]}),r==="partitions"&&s(Ct,{title:"Partitions",columns:bh,rows:t,id\
Of:({id:u})=>u,textOf:u=>\`partition \${Ze(u.name)} \${u.name}\`,order:"Name\
",empty:""}),r==="search"&&s(Ws,{logs:t}),r==="groups"&&s(kl,{groups:n,logs:\
t}),r==="removal"&&s(qs,{name:e}),r==="settings"&&s(Es,{topic:e}),r==="setti\
ngs"&&s(wh,{name:e})]})}function wh({name:e}){let t=ne(["topics",e]),{value:\
n}=re(t,async r=>r.json(t),{everyMs:1e4}),o=Object.entries(n?.config??{});re\
turn o.length===0?null:s(ue,{title:"Settings from Kafka's clients",children:\
s("div",{class:"card-body",children:s(Le,{as:"list",facts:o.map(([r,i])=>[L(\
r),L(i)])})})})}function Fd(e){let t=Ke(null);return bn(()=>{document.title=\
\`\${e.server}: Token needed \\xB7 proglog\`,t.current?.focus()},[e.server])\
,s("main",{class:"sign-in",children:s("form",{class:"card card-body",autocom\
plete:"off",onSubmit:n=>{n.preventDefault(),qa(Ae(n.currentTarget,"token").t\
rim())},children:[s("img",{src:"dashboard/icon.svg",alt:"",width:"40",height\
:"40"}),s("h1",{children:[e.server," needs a token"]}),s("p",{class:"note",i\
d:"token-note",children:"A token is a secret from the cluster's access file.\
 This page keeps it until you close the tab."}),s("label",{children:["Token"\
,s("input",{ref:t,name:"token",type:"password",autocomplete:"off",required:!\
0,"aria-invalid":e.isRefused,"aria-describedby":"token-fault token-note"})]}\
),e.isRefused&&s("p",{id:"token-fault",class:"fault",children:"The node does\
n't accept this token."}),s("button",{type:"submit",class:"primary",children\
:"Continue"})]})})}var vh=[["Logs",[],"M4 6h16M4 12h16M4 18h10"],["Queues",[\
"queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 17l9 4 9-4"],["Groups",["group\
s"],"M9 5a3 3 0 100 6 3 3 0 000-6M3 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 \
20a6 6 0 00-3-5.2"],["Cluster",["cluster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h\
.1M8 17.5h.1"]];function xh(){let{state:e,token:t}=to(Pn),n=to(jo);return e!\
=="open"?s(Fd,{server:n,isRefused:e==="refused"}):s(kh,{server:n,hasToken:t!\
==""})}function kh(e){let{path:t}=to(le),n=re("cluster",async u=>u.json("clu\
ster",{timeoutMs:5e3})),o=n.value&&fs(n.value),r=n.problem!==void 0,i=Ke(nul\
l),l=t.join("/"),a=Ke(l);return ct(()=>{let u=r?"No answer":\`\${e.server}: \
\${o?.title??"Connecting"}\`;document.title=L([u,...t.slice(-1),"proglog"].j\
oin(" \\xB7 ")),a.current!==l&&(a.current=l,i.current?.focus(),scrollTo(0,0)\
)}),s("div",{class:r?"frame stale":"frame",children:[s("button",{type:"butto\
n",class:"skip",onClick:()=>i.current?.focus(),children:"Skip to the content\
"}),s(Ch,{...e,cluster:n,verdict:o}),s("main",{ref:i,tabIndex:-1,children:[r\
&&s(Ph,{cluster:n}),!r&&o&&o.tone!=="good"&&l!=="cluster"&&s("p",{class:\`no\
tice \${o.tone}\`,children:[s("strong",{children:[o.title,"."]})," ",L(o.tex\
t)]}),s(Sh,{status:n.value})]}),s("footer",{children:["cluster","metrics","r\
eadyz?verbose","openapi.json"].map(u=>s("a",{href:u,onClick:ds,children:["/"\
,u.replace("?verbose","")]}))}),s(ed,{}),s(zo,{text:o&&!r?\`\${o.title}. \${\
o.text}\`:"",everyMs:4e3})]})}function Sh({status:e}){let{path:t}=le.value,[\
n,o,r,i]=t,l=re("logs",async(f,m)=>qo(await f.list(["logs"]),m),{hasRates:!0\
,isPaused:o!==void 0&&n!=="groups"}),a=l.value?.logs??[],u=t.join("/");if(o=\
==void 0){if(n===void 0||n==="logs"||n==="topics")return s(md,{logs:l});if(n\
==="queues")return s(cd,{logs:a});if(n==="groups")return s(yd,{logs:a});if(n\
==="cluster")return s(pd,{status:e,logs:l})}else if(r===void 0){if(n==="logs\
")return s(Td,{name:o},u);if(n==="topics")return s(Vd,{name:Ye(o)},u);if(n==\
="groups")return s(bd,{name:o,logs:a},u)}else if(n==="logs"&&r==="queues"&&i\
)return s($d,{log:o,name:i},u);return s(et,{title:"There is no such page",ab\
ove:[["Logs",Y([])]]})}function Ch(e){let{path:t}=le.value,{problem:n,atMs:o\
}=e.cluster,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]),i=o===void \
0?"No answer":\`As of \${En(o)}\`;return s("header",{children:[s("a",{class:\
"brand",href:Y([]),children:[s("img",{src:"dashboard/icon.svg",alt:"",width:\
"28",height:"28"})," proglog"]}),s("nav",{"aria-label":"Sections",children:v\
h.map(([l,a,u])=>s("a",{href:Y(a),"aria-current":a[0]===r?"page":void 0,chil\
dren:[s("svg",{viewBox:"0 0 24 24","aria-hidden":"true",children:s("path",{d\
:u})}),l]}))}),s("div",{class:"server",children:[s("span",{id:"server",child\
ren:e.server}),s("span",{id:"health",children:n===void 0?s(De,{tone:e.verdic\
t?.tone??"plain",children:e.verdict?\`Cluster: \${e.verdict.title}\`:"Connec\
ting"}):s(De,{tone:"bad",children:i})}),e.hasToken&&s("button",{type:"button\
",onClick:Ha,children:"Forget the token"})]})]})}function Ph({cluster:{atMs:\
e,problem:t}}){return s("div",{class:"notice bad banner",role:"alert",childr\
en:[s("p",{children:[s("strong",{children:e===void 0?"No answer.":"Connectio\
n lost."})," ",L(t?.message??"",500)," The page keeps asking."," ",e!==void \
0&&\`It shows data from \${En(e)}.\`]}),s("button",{type:"button",onClick:ro\
,children:"Retry now"})]})}ha(s(xh,{}),document.getElementById("app")??docum\
ent.body);
`,
};
