/**
 * The dashboard's files as browsers get them, by name. scripts/dashboard.ts generates this module
 * from src/http/dashboard.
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
var be,ea,Zd,Dn,ai,Br,ta,zr,na,ci,ui,Xd,mr=Symbol.for("pv"),Jr={},Kr=[],ef=/\
^m(i|n|o|s|text|space)$/,oa=Array.isArray,ra=Kr.slice,Zn=Object.assign;funct\
ion Yn(e){e&&e.parentNode&&e.remove()}function Gr(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:mr,_\
_v:r||++ea,__i:-1,__u:0};return!r&&be.vnode&&be.vnode(i),i}function O(e){ret\
urn e.children}function Qr(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion Xn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&Xn(e.__,e.__i+1)}function Zl(e){(8&e.__g||(e.__g|=8,Dn.push(e),Br++))&&a\
i==be.debounceRendering||((ai=be.debounceRendering)||queueMicrotask)(sa)}fun\
ction sa(){try{for(var e,t,n,o,r,i,l,a=1;Dn.length;)if(be.__k&&be.__k(),Dn.l\
ength>a&&Dn.sort(ta),e=Dn.shift(),a=Dn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],l=[],(n=Zn({constructor:mr},t)).__v=t.__v+1,be.vnode&&be.vnod\
e(n),di(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||Xn(t),32&t.__u,l),\
n.__v=t.__v,n.__.__k[n.__i]=n,ua(i,n,l),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(Br=Dn.length)&&(ai||queueMicrotask)(sa)}}function ia(e,t,\
n,o,r,i,l,a,u,f,m){var h,b,y,v,C,T,A,x=o.__k||Kr;for(oa(t)||(t=[t]),u=tf(n,t\
,x,u,T=t.length),h=0;h<T;h++)(y=n.__k[h])!=null&&(b=~y.__i&&x[y.__i]||Jr,y._\
_i=h,A=di(e,y,b,r,i,l,a,u,f,m),v=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&fi(b\
.ref,null,y,b),y.ref&&m.push(y.ref,y.__c||v,y)),C=C||v,!(4&y.__u)||y.__v&&u&\
&u==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&A!==void 0?u\
=A:v&&(u=v.nextSibling):u=la(y,u,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=C,u}function tf(e,t,n,o,r){var i,l,a,u,f,m,h,b,y,v=n.length,\
C=v,T=0,A=0,x=e.__k=Array(r);for(i=0;i<r;i++)(l=t[i])!=null&&typeof l!="bool\
ean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=x[i\
]=Gr(null,l):oa(l)?l=x[i]=Gr(O,{children:l}):l.constructor===mr&&l.__b?l=x[i\
]=Gr(l.type,l.props,l.key,l.ref,l.__v):x[i]=l,u=i+T,l.__=e,l.__b=e.__b+1,a=n\
ull,~(f=l.__i=nf(l,n,u,C))&&(C--,(a=n[f])&&(a.__u|=2)),a&&a.__v?(l.__u|=16,f\
==u-1?T--:f==u+1?T++:f!=u&&(f>u?T--:T++,A=1)):(~f||(r>v?T--:r<v&&T++),typeof\
 l.type!="function"&&(l.__u|=4))):x[i]=null;if(A){for(m=[],h=[],i=0;i<r;i++)\
if((l=x[i])&&16&l.__u){for(T=0,b=m.length;T<b;)m[y=T+b>>1]<l.__i?T=y+1:b=y;m\
[T]=l.__i,h[i]=T+1}for(T=m.length;i--;)h[i]&&(h[i]==T?T--:x[i].__u|=4)}if(C)\
for(i=0;i<v;i++)!(a=n[i])||2&a.__u||(a.__e==o&&(o=Xn(a)),mi(a,a));return o}f\
unction la(e,t,n,o){var r,i,l,a,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=e,t=la(l,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=Xn(e))&&!t.parentNode&&(t=null),a=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(a!=u&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function nf(e,t,n,o){var\
 r,i=e.key,l=e.type,a=t[n],u=a&&!(2&a.__u);if(a===null&&i==null||u&&i==a.key\
&&l==a.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&i==a.key&&l==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&i==a.key&&l==a.type)return r}return-1}function Xl(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Wr(e,t,n,o,r){var i,l;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||Xl(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||Xl(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(l=ui[\
t]||(ui[t]=of(t)),(e.__a||(e.__a={}))[t]=ci,i=t!=(t=t.replace(na,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,l,i):e.removeE\
ventListener(t,l,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function of(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[zr]==null)t[zr]=ci++;else if(t[zr]<thi\
s.__a[e])return;return n(be.event?be.event(t):t)}}}function di(e,t,n,o,r,i,l\
,a,u,f){var m,h,b,y,v,C,T,A,x,D,P,B,j,X,Q,re,G,N,U=t.type;if(t.constructor!=\
=mr)return null;128&n.__u&&(u=32&n.__u,m=n.__c.__z)&&(t.__u|=u,h=i=[],m.node\
Type==8?a=Ur(m,i):i.push(m),a=i[0]||a),(m=be.__b)&&m(t);e:if(typeof U=="func\
tion"){b=l.length;try{if(A=t.props,x=(m=U.prototype)&&m.render,D=(m=U.contex\
tType)&&o[m.__c],P=m?D?D.props.value:m.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y._\
_g|=1)):(x?t.__c=y=new U(A,P):(t.__c=y=new Qr(A,P),y.constructor=U,y.render=\
sf),D&&D.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),x&\
&(y.__s||(y.__s=y.state),U.getDerivedStateFromProps&&(y.__s==y.state&&(y.__s\
=Zn({},y.__s)),Zn(y.__s,U.getDerivedStateFromProps(A,y.__s)))),v=y.props,C=y\
.state,y.__v=t,n.__c){if(A!==v&&x&&!U.getDerivedStateFromProps&&y.componentW\
illReceiveProps&&y.componentWillReceiveProps(A,P),t.__v==n.__v&&!(8&y.__g)||\
!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(A,y.__s,P)===!1\
){t.__v!=n.__v&&(y.props=A,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k,\
t.__k.some(function(V){V&&(V.__=t)}),Kr.push.apply(y.__h,y.__k),y.__k=[],y._\
_h.length&&l.push(y),a=Xn(n);break e}y.componentWillUpdate&&y.componentWillU\
pdate(A,y.__s,P),x&&y.componentDidUpdate&&y.__h.push(function(){y.componentD\
idUpdate(v,C,T)})}else x&&!U.getDerivedStateFromProps&&y.componentWillMount&\
&y.componentWillMount(),x&&y.componentDidMount&&y.__h.push(y.componentDidMou\
nt);y.context=P,y.props=A,y.__P=e,y.__g&=-5,B=be.__r,j=x?1:25;do y.__g&=-9,B\
&&B(t),m=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--j);x&&(K\
r.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=Zn({\
},o,y.getChildContext())),x&&n.__c&&y.getSnapshotBeforeUpdate&&(T=y.getSnaps\
hotBeforeUpdate(v,C)),X=m&&m.type===O&&m.key==null?m.props.children:m,A.__P&\
&(m=a,r=(e=A.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__k.some\
(function(V){V&&mi(V,V)}),n.__k=null),a=n.__k&&Xn(n,0)),a=ia(e,X,t,n,o,r,i,l\
,a,u,f),A.__P&&(t.__e=null,a=m),t.__u&=-161,h&&h.some(Yn),y.__h.length&&l.pu\
sh(y),1&y.__g&&(y.__g&=-4)}catch(V){if(l.length=b,t.__v=null,u||i)if(V&&V.th\
en){if(t.__u|=128|u,i){for(~(G=i.indexOf(a||void 0))||(G=i.length);(N=i[G-1]\
)&&N.nodeType==8;)G--;for(;G<i.length;G++)if(N=i[G])if(i[G]=null,Q){if(N==re\
)break}else{if(N.nodeType!=8)break;N.data.startsWith("$s")&&(re=Ur(Q=N))}}if\
(!Q){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;Q=a}(m=Ur(Q=t.__c\
.__z||(t.__c.__z=Q)))?(t.__e=Q,a=m):t.__e=a,a=a&&a.nextSibling}else i&&i.som\
e(Yn);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(K){K&&(K\
.__=t)}),V&&V.then||aa(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),be.__e(V,t,\
n)}}else a=t.__e=rf(n.__e,t,n,o,r,i,l,u,f,e);return(m=be.diffed)&&m(t),a}fun\
ction Ur(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.n\
extSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.data\
.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function aa(e){e&&(e.__c&&(e\
.__c.__g|=4),e.__k&&e.__k.some(aa))}function ua(e,t,n){for(var o=0;o<n.lengt\
h;)fi(n[o++],n[o++],n[o++]);be.__c&&be.__c(t,e),e.some(function(r){try{e=r._\
_h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){be.__e(i,r.__v)}})}funct\
ion rf(e,t,n,o,r,i,l,a,u,f){var m,h,b,y,v,C,T,A,x=n.props||Jr,D=t.props,P=t.\
type;if(P=="svg"?r="http://www.w3.org/2000/svg":P=="math"?r="http://www.w3.o\
rg/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(m=0;m<i.le\
ngth;m++)if((v=i[m])&&(P?v.localName==P:v.nodeType==3)){e=v,i[m]=null;break}\
}if(!e){if(A=f.ownerDocument||document,!P)return A.createTextNode(D);e=A.cre\
ateElementNS(r,P,D.is?D:f),a&&(be.__m&&be.__m(t,i),a=!1),i=null}if(P){if(f=P\
=="template"&&e.content||e,i=P=="textarea"&&D.defaultValue!=null?null:i&&ra.\
call(f.childNodes),!a&&i)for(x={},m=0;m<e.attributes.length;m++)x[(v=e.attri\
butes[m]).name]=v.value;for(m in x)v=x[m],m=="dangerouslySetInnerHTML"?b=v:m\
=="children"||m in D||m=="value"&&"defaultValue"in D||m=="checked"&&"default\
Checked"in D||Wr(e,m,null,v,r);for(m in D)v=D[m],m=="children"?y=v:m=="dange\
rouslySetInnerHTML"?h=v:m=="value"?C=v:m=="checked"?T=v:a&&typeof v!="functi\
on"||x[m]===v||Wr(e,m,v,x[m],r);h?(a||b&&(h.__html==b.__html||h.__html==e.in\
nerHTML)||(e.innerHTML=h.__html),t.__k=[]):(b&&(e.textContent=""),(P=="forei\
gnObject"||r=="http://www.w3.org/1998/Math/MathML"&&ef.test(P))&&(r="http://\
www.w3.org/1999/xhtml"),ia(f,y,t,n,o,r,i,l,i?i[0]:n.__k&&Xn(n,0),a,u),i&&i.s\
ome(Yn)),a&&P!="textarea"||(m="value",P=="progress"&&C==null?e.removeAttribu\
te(m):C==null||C===e[m]&&(P!="progress"||C)||Wr(e,m,C,x[m],r),m="checked",T!\
=null&&T!=e[m]&&Wr(e,m,T,x[m],r))}else x===D||a&&e.data==D||(e.data=D);retur\
n e}function fi(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o.__\
c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.curren\
t=t}catch(r){be.__e(r,n)}}function mi(e,t,n){var o,r,i,l;if(be.unmount&&be.u\
nmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||fi(o,null,t,e),o=e.__c){i\
f(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){be.__e(a,t)}o\
.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&mi(o[l],t,typeof e.t\
ype!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=Ur(o,i=[]))&&\
(o==e.__e&&i.some(Yn),Yn(r),Yn(o)),Yn(e.__e)),e.__e=e.__c=e.__=null}function\
 sf(e,t,n){return this.constructor(e,n)}function ca(e,t){var n,o,r,i;be.__&&\
be.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k\
,t.__k=Gr(O,{children:[e]}),r=[],i=[],di(t,t.__k,o||Jr,Jr,t.namespaceURI,o?n\
ull:t.firstChild?ra.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i),ua(r\
,t.__k,i),t.__k.props.children=null}be={__e:function(e,t,n,o){for(var r,i,l;\
t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.constru\
ctor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromError(e)\
),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),l=1),l&&8&r.__g)return \
void(r.__g|=2)}catch(a){e=a}}throw Br=0,e}},ea=0,Zd=function(e){return e!=nu\
ll&&e.constructor===mr},Qr.prototype.setState=function(e,t){var n=this.__s;n\
&&n!=this.state||(n=this.__s=Zn({},this.state)),typeof e=="function"&&(e=e(Z\
n({},n),this.props)),e&&(Zn(n,e),this.__v&&(t&&this.__k.push(t),Zl(this)))},\
Qr.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push\
(e),Zl(this))},Qr.prototype.render=O,Dn=[],Br=0,ta=function(e,t){return e.__\
v.__b-t.__v.__b},zr=Symbol(),na=/(PointerCapture)$|Capture$/i,ci=0,ui={},Xd=\
0;var ba,Tt,da,pi=Object.is,Yr=0,_a=[],Zr=[],lt=be,fa=lt.__r,ma=lt.diffed,pa\
=lt.__c,ga=lt.unmount;function gr(e){var t=ba++;lt.__h&&lt.__h(Tt,t,Yr||e),Y\
r=0;var n=Tt.__H||(Tt.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}funct\
ion oe(e){return Yr=1,lf(va,e)}function lf(e,t,n){var o,r=gr(2);return r.t=e\
,r.__c||(r.__=[n?n(t):va(void 0,t),function(i){var l=(r.__N||r.__)[0],a=r.t(\
l,i);pi(l,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=Tt,Tt.__f||(Tt.\
__f=!0,Tt.shouldComponentUpdate=(o=Tt.shouldComponentUpdate,function(i,l,a){\
var u=this.__H;if(!u)return!0;var f=!1,m=this.props!=i;if(u.__.some(function\
(b){b.__N&&(f=!0,pi(b.__[0],b.__N[0])||(m=!0))}),o){var h=o.call(this,i,l,a)\
;return f?h||m:h}return!f||m}))),r.__}function pt(e,t){var n=gr(3);!lt.__s&&\
hi(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Tt.__H.__h.push(n))}function hn(e,t){var\
 n=gr(4);!lt.__s&&hi(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Tt.__h.push(n))}functi\
on Je(e){return Yr=5,vn(function(){return{current:e}},[])}function vn(e,t){v\
ar n=gr(7);return hi(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Xr(){for(var\
 e=gr(11),t=Tt.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o\
&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function wa(e){for(var t,n=[],o=\
function(){try{pr(t)}catch(r){e?lt.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=funct\
ion(){throw r},n.push(t))}};t=Zr.shift();)o();Zr=n}function af(){var e;do fo\
r(wa(1);e=_a.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(pr),t.__h.some\
(gi),t.__h=[]}catch(n){t.__h=[],lt.__e(n,e.__v)}}while(Zr.length)}lt.__k=wa,\
lt.__r=function(e){fa&&fa(e);var t=e.__c,n=t.__H;n&&(Tt==t?t.__h=[]:(n.__h.s\
ome(pr),n.__h.some(gi)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o\
.u=o.__N=void 0})),Tt=t,ba=0},lt.diffed=function(e){ma&&ma(e);var t=e.__c;t&\
&t.__H&&(t.__H.__h.length&&ya(_a.push(t)),t.__H.__.some(function(n){n.u&&(n.\
__H=n.u)})),Tt=null},lt.__c=function(e,t){t.some(function(n){try{n.__h.some(\
pr),n.__h=n.__h.filter(function(o){return!o.__||gi(o)})}catch(o){n.__h=[func\
tion(){throw o}]}}),pa&&pa(e,t)},lt.unmount=function(e){ga&&ga(e);var t,n,o=\
e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void \
0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,ya(Zr.push(\
r))}else pr(r)}catch(i){t=i}}),o.__H=void 0,t&&lt.__e(t,o.__v))};var ha=type\
of requestAnimationFrame=="function";function uf(e){var t=function(){clearTi\
meout(n),ha&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=ha&\
&requestAnimationFrame(t)}function ya(e){e!=1&&da==lt.requestAnimationFrame|\
|((da=lt.requestAnimationFrame)||uf)(af)}function pr(e){var t=e.__c;typeof t\
=="function"&&(e.__c=void 0,t())}function gi(e){e.__c=e.__()}function hi(e,t\
){return!e||e.length!=t.length||t.some(function(n,o){return!pi(n,e[o])})}fun\
ction va(e,t){return typeof t=="function"?t(e):t}function xa(e,t){return t==\
=0?e:\`\${e}~\${String(t)}\`}function Ke(e){return e.includes("~")?e.replace\
(/~[1-9]\\d{0,3}$/,""):e}function Ye(e){return Number(e.slice(Ke(e).length+1\
))}var Qt=class{#t;#e=new Set;constructor(t){this.#t=t}get value(){return th\
is.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return this.#e.add\
(t),()=>this.#e.delete(t)}};function eo(e){let[,t]=oe({});return hn(()=>e.li\
sten(()=>t({})),[e]),e.value}var ie=new Qt(yi());addEventListener("hashchang\
e",()=>ie.set(yi()));function yi(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)$/s.ex\
ec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map(cf),que\
ry:Object.fromEntries(new URLSearchParams(t))}}function cf(e){try{return dec\
odeURIComponent(e)}catch{return e}}function te(e,t={}){let n=Object.entries(\
t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeURICompo\
nent(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\`?\${n\
.join("&")}\`:"")}function Y(e,t={}){return\`#/\${te(e,t)}\`}function ue(e){\
let{path:t,query:n}=ie.value;return Y(t,{...n,...e})}function Ut(e,t="push")\
{history[\`\${t}State\`](null,"",e),ie.set(yi())}var df=new Intl.NumberForma\
t("en",{maximumFractionDigits:0});function S(e){return df.format(e).replaceA\
ll(",","\\u202F")}function ve(e,t){return\`\${S(e)} \${t}\${e===1?"":"s"}\`}\
function An(e,t){return\`\${t&&e>0?"\\u2264\\xA0":""}\${S(e)}\`}function on(\
e){return e>=1e6?\`\${xn(e/1e6)}M\`:e>=1e4?\`\${xn(e/1e3)}k\`:xn(e)}function\
 xn(e){return e>=100?S(e):String(Number(e.toFixed(1)))}function xt(e){let t=\
["B","KiB","MiB","GiB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e\
))/10));return\`\${xn(e/1024**n)} \${t[n]??""}\`}function gt(e){if(e>0&&e<1)\
return\`\${xn(e*1e3)} \\xB5s\`;if(e<1e3)return\`\${xn(e)} ms\`;let t=e/1e3;r\
eturn t<120?\`\${xn(t)} s\`:t<7200?\`\${S(t/60)} min\`:t<172800?\`\${xn(t/36\
00)} h\`:\`\${xn(t/86400)} days\`}function Ce(e,t){return e==null?"\\u2013":\
t(e)}var ka=e=>String(e).padStart(2,"0");function $n(e){let t=new Date(e);re\
turn[t.getHours(),t.getMinutes(),t.getSeconds()].map(ka).join(":")}function \
Ao(e){let t=new Date(e);return Number.isNaN(t.getTime())?\`\${e} ms since 19\
70\`:\`\${[t.getFullYear(),t.getMonth()+1,t.getDate()].map(ka).join("-")} \$\
{$n(e)}.\${String(t.getMilliseconds()).padStart(3,"0")}\`}function to(e){let\
 t=e.replace(/\\s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Number(\
t))?Number(t):void 0}var Ge={now:()=>typeof performance>"u"?Date.now():perfo\
rmance.now(),wallNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);retu\
rn{cancel:()=>{clearTimeout(n)}}},defer(e){setTimeout(e,0)}},Sa={next:()=>Ma\
th.random(),uuid(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...e]\
.map(a=>a.toString(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,i]=\
[t.slice(0,8),t.slice(8,12),t.slice(13,16)],l=n.toString(16)+t.slice(18,20);\
return\`\${o}-\${r}-4\${i}-\${l}-\${t.slice(20)}\`}};function Bt({compact:e,\
compactedOffset:t,purgeCount:n,erasing:o}){return(e??t??n??o)!==void 0}funct\
ion es(e){return e.some(Bt)?"at most ":""}async function Ca(e,{start:t,end:n\
},o){let[r,i,l]=[e,n,e],a=1/0;for(;r>0&&i>t;){let u=Math.max(t,i-l),f=await \
o({start:u,end:i},r);f===void 0&&i-u>1?a=u:[r,i]=[r-(f??1),u],l=i>a?Math.cei\
l((i-a)/2):l*8}return i}var Pa="proglog-erased";var $o={compactAfterMs:0,tom\
bstoneMs:864e5};var bi=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\\\
]:,"]+/g;function Ma(e){return Ta(JSON.parse(e),Ra(e,1)[0])}function Vo(e){l\
et{messages:t,jobs:n,...o}=JSON.parse(e),r=Ra(e,3);return{...o,records:(t??n\
??[]).map((i,l)=>Ta(i,r[l]))}}function Ta(e,t=""){let{message:n,isNull:o,enc\
oding:r}=e;return o===!0?{...e,message:"",form:"null"}:typeof n!="string"||e\
.json?{...e,message:t,form:"JSON"}:{...e,message:n,form:r==="base64"?"bytes"\
:"text"}}function Ra(e,t){let n=[],[o,r,i]=[0,-1,""];for(let{0:l,index:a}of \
e.matchAll(bi))o===t&&l===":"&&i==='"message"'&&(r=a+1),o===t&&r>=0&&(l===",\
"||l==="}")&&(n.push(e.slice(r,a)),r=-1),o+=ts(l),i=l;return n}function La(e\
){let t=[],[n,o]=[0,0];for(let{0:r,index:i}of e.matchAll(bi))n===2&&r==="{"&\
&(o=i),n+=ts(r),n===2&&r==="}"&&t.push(e.slice(o,i+1));return t.map(r=>r.rep\
lace(/[\\r\\n]/g," "))}function ts(e){return e==="{"||e==="["?1:e==="}"||e==\
="]"?-1:0}function Oa(e,t=1/0){try{JSON.parse(e)}catch{return}let n=[];for(l\
et{0:r,index:i}of e.matchAll(bi)){if(i>=t)break;n.push(r.slice(0,t-i))}let o\
=0;return n.map((r,i)=>{let l=ts(r);o+=l;let a=ts(n[i+l]??"")===-l,u=l!==0&&\
a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return l<0?{kind:"plain",text:u+r}:l>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction Na(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${Da(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function Da(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Aa(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return Da(o)+(n.length>t?" \\u2026":"")}var ff=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function R(e,t=1/0){return e.slice(0,t\
).replace(ff,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var ns="prog\
log-token",kn=new Qt({token:os(e=>e.getItem(ns))??"",state:"open"}),Eo=new Q\
t(""),Rt=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function rn(e){return e instanceof Rt?e:n\
ew Rt({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function os(e){try{return e(sessionStorage)}catch{return}}function $a(e){kn\
.set({token:e,state:"open"})}function Va(){kn.set({token:"",state:"open"}),o\
s(e=>e.removeItem(ns)),location.reload()}async function $t(e,t={}){return(aw\
ait Ea(e,t)).body}async function Ea(e,t){let{token:n,state:o}=kn.value;if(o!\
=="open")throw new Rt;let{timeoutMs:r=15e3,...i}=t,l=new Headers(i.headers);\
i.body!==void 0&&l.set("Content-Type","application/json"),n!==""&&l.set("Aut\
horization",\`Bearer \${encodeURI(n)}\`);let a=new AbortController,u=()=>a.a\
bort(),f=Ge.setTimer(r,u);i.signal?.addEventListener("abort",u);try{let m={c\
ache:"no-store",redirect:"error",signal:a.signal},h=await fetch(e,{...i,...m\
,headers:l});if(n===kn.value.token&&mf(h,n),h.ok)return{status:h.status,body\
:await h.blob()};throw new Rt(await h.json())}catch(m){throw m instanceof Rt\
?m:new Rt}finally{f.cancel(),i.signal?.removeEventListener("abort",u)}}async\
 function at(e,t){return $t(await Fa(e),t)}async function rs(e,t,n){let o=JS\
ON.stringify({...t,ifNew:!0}),{status:r}=await Ea(await Fa(e),{method:"PUT",\
body:o});if(r!==201)throw new Rt({code:"exists",detail:\`\${n} already exist\
s.\`,outcome:"not_applied"})}function _i(e){let{code:t,message:n}=rn(e);thro\
w new Rt({code:t,detail:n,outcome:"not_applied"})}async function Fa(e){try{l\
et{ticket:t}=JSON.parse(await(await $t("ticket")).text());return\`\${e}\${e.\
includes("?")?"&":"?"}ticket=\${encodeURIComponent(t)}\`}catch(t){let{code:n\
}=rn(t);return n==="unsafe-change"||n==="not-found"?e:_i(t)}}function mf({st\
atus:e,ok:t,headers:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==Eo.val\
ue&&Eo.set(r),t&&o!==""&&os(i=>i.setItem(ns,o)),!(e!==401||kn.value.state!==\
"open")&&(os(i=>i.removeItem(ns)),kn.set({token:"",state:o===""?"asking":"re\
fused"}))}function ss(e){kn.value.token===""||e.ctrlKey||e.metaKey||e.shiftK\
ey||(e.preventDefault(),$t(e.currentTarget.href).catch(t=>new Blob([rn(t).me\
ssage],{type:"text/plain"})).then(t=>location.assign(URL.createObjectURL(t))\
))}function no(e=[],t){let{atMs:n,values:o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[\
{atMs:n-1,values:o.map(()=>null)}]:[];return[...e.filter(l=>l.atMs>=n-3e5),.\
..i,t]}function hr(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function ja(e\
){let t=[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Ia(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((m,h)=>m-(e.counts[h]??0)),r=o.at(-1)??0;if(r<=0||o.some(m=>m<0))return nu\
ll;let i=r*n,l=o.findIndex(m=>m>=i),a=t.bounds[l-1]??0,u=t.bounds[l]??1/0;if\
(u===1/0)return a;let f=o[l-1]??0;return a+(u-a)*(i-f)/((o[l]??0)-f)}functio\
n qa(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Ha(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let l=r.flatMap(({values:a})=>a[i]??[]);return l.length===0?null:le(l,a=\
>a)/l.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((l,a)=>o(i,a))})).reverse()}function le(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Wa=50,yr=100;function jo(e,t){let n=Ge.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:u})=>[a,u])),i=e.map\
(a=>{let u=hr(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:u}}),l=hr(0,o\
)===null?null:le(i,({rate:a})=>a??0);return{logs:i,points:no(t?.points,{atMs\
:n,values:[l]})}}function _r({name:e,id:t},n){return te(["logs",e,"data"],{i\
d:t,...n,consistency:"local"})}async function Fo(e,t,n){return Vo(await e.te\
xt(_r(t,n)))}function wi(e,t){return async({start:n,end:o},r)=>Fo(e,t,{from:\
n,to:o,limit:r})}async function br(e,t){let n=await e.read(t),{length:o}=n.r\
ecords,r=Qa(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return br(e,Math.min(o,Math.\
floor(t/2)));if(e.further===void 0)return n;let l=n.records.filter(({offset:\
b})=>b<r),a={start:n.startOffset??0,end:l[0]?.offset??r},{found:u,isAll:f}=a\
wait za(a,t-l.length,e.further),m=[...u,...l],h=f?m[0]?.offset??r:a.start;re\
turn{...n,records:m,startOffset:h,next:Math.min(n.next??r,r)}}async function\
 za(e,t,n){let o=[],r=e.end;return await Ca(t,e,async(i,l)=>{let{records:a,n\
ext:u}=await n(i,l+1);if(!(a.length>l))return(u??0)<i.end?o.length>0?l:void \
0:(o.unshift(...a),r=i.start,a.length)}),{found:o,isAll:r<=e.start}}function\
 Ga(e,t){return async n=>{let o=await Fo(n,e,{from:t+1,limit:1}),r={start:o.\
startOffset??0,end:t},[i]=(await za(r,1,wi(n,e))).found;return[i?.offset??-1\
,o.records[0]?.offset??o.next??t+1]}}function is({message:e,headers:t}){retu\
rn e===""&&t?.[Pa]!==void 0}function pf(e){let t=e.filter(is),n=(o,{offset:r\
,key:i,keyBytes:l})=>r<o.offset&&i===o.key&&l===o.keyBytes;return e.filter(o\
=>!t.some(r=>n(r,o)))}var Qa=({endOffset:e=0},t=1/0)=>Math.min(t,e);function\
 Ua(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return async r=>{if(\
Number.isNaN(o))return Fo(r,e,{from:t,key:n,limit:Wa});let i=async u=>Fo(r,e\
,{from:Math.max(0,o-u),key:n,limit:u}),l=n===""?wi(r,e):void 0,a=Math.max(1,\
Math.min(Wa,o-e.startOffset));return br({read:i,further:l,end:o},a)}}functio\
n Ba(e,t){return async(n,o)=>{let i={read:async f=>Fo(n,e,t===""?{from:-f}:{\
key:t,last:f}),further:t===""?wi(n,e):void 0};if(o?.next==null)return br(i,y\
r);let l={from:o.next,key:t,limit:yr},a=await Fo(n,e,l).catch(f=>{if(!(f ins\
tanceof Rt&&f.code==="offset-trimmed"))throw f});if(a===void 0)return br(i,y\
r);if((a.next??0)<Qa(a))return br(i,a.records.length||yr);let u=pf([...o.rec\
ords,...a.records]);return{...a,records:u.slice(-yr)}}}var gf=60,hf=1e4,yf=2\
e4,Ja=new Qt(void 0);document.addEventListener("visibilitychange",()=>{docum\
ent.hidden||oo()});function oo(){Ja.set(void 0)}var vi=class{bytes=0;#t;cons\
tructor(t){this.#t=t}async blob(t,n={}){let o=await $t(t,{...n,signal:this.#\
t});return this.bytes+=o.size,o}async text(t,n){return(await this.blob(t,n))\
.text()}async json(t,n){return JSON.parse(await this.text(t,n))}async list(t\
,n={}){let o=[],r;do{let i=await this.json(te(t,{...n,after:r}));o.push(...i\
[t.at(-1)??""]??[]),r=i.next??void 0}while(r!==void 0);return o}};function n\
e(e,t,n={}){let[,o]=oe({}),r=Je({key:e,polled:{}});r.current.key!==e&&(r.cur\
rent={key:e,polled:{}});let i=r.current;return pt(()=>{if(n.isPaused!==!0)re\
turn bf(t,n,i.polled,l=>{i.polled=l,o({})})},[i,n.isPaused]),i.polled}functi\
on bf(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},i,l){let a\
,u,[f,m]=[0,0],h=()=>{a?.cancel(),u?.abort()},b=async()=>{h();let{signal:v}=\
u=new AbortController,C=new vi(v),T=await e(C,i.value).then(B=>({value:B,atM\
s:Ge.wallNow()}),B=>({...i,problem:rn(B)}));if(v.aborted)return;l(i=T),f=T.p\
roblem===void 0?0:f+1,m+=1;let A=Math.min(n,o*C.bytes/gf),x=r&&m===1?0:A,D=f\
>0?Math.min(hf,500*2**f):t,P=Math.max(D,x,document.hidden?yf:0);P<1/0&&(a=Ge\
.setTimer(P,()=>{b()}))};b();let y=Ja.listen(()=>{b()});return()=>{y(),h()}}\
function ls(e){let{leader:t,members:n,node:o,quorum:r,readOnly:i}=e,l=n.filt\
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
hy",text:\`\${a}\${n.length===1?" and is the only member":u}.\`}}function Ka\
(e,t){return/^(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/\
.test(e)?\`\${t.protocol}//\${e}/#/cluster\`:void 0}var _f=Symbol.for("pv"),\
wf=0;function s(e,t,n,o,r,i){t||(t={});var l,a,u=t;if("ref"in u&&typeof e!="\
function")for(a in u={},t)a=="ref"?l=t[a]:u[a]=t[a];var f={type:e,props:u,ke\
y:n,ref:l,__k:null,__:null,__b:0,__e:null,__c:null,constructor:_f,__v:--wf,_\
_i:-1,__u:0};return(r||i)&&(f.__source=r,f.__self=i),be.vnode&&be.vnode(f),f\
}function Ze(e){return s("div",{class:"heading",children:[s("div",{children:\
[e.above&&s("nav",{class:"crumbs","aria-label":"Breadcrumb",children:e.above\
.map(([t,n])=>s("a",{href:n,children:R(t)}))}),s("div",{class:"row",children\
:[s("h1",{children:R(e.title)}),e.beside]})]}),s("div",{class:"row",children\
:e.children})]})}function fe(e){let t=Xr();return s("section",{class:"card",\
id:e.id,"aria-labelledby":t,children:[s("div",{class:"card-head",children:[s\
("h2",{id:t,children:e.title}),e.tools&&s("div",{class:"row",children:e.tool\
s})]}),e.children]})}function Ee(e){return s("dl",{class:e.as,children:e.fac\
ts.map(([t,n,o])=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||v\
oid 0,children:n})]}))})}function He({tone:e="plain",children:t}){return s("\
span",{class:\`chip \${e}\`,children:t})}function Jt({of:e}){let t=e.length>\
0?e:[{tone:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(\
({tone:n,text:o})=>s(He,{tone:n,children:o}))})}function Io(e){let{lag:t,del\
eted:n=0}=e;return s(O,{children:[Ce(t,S),n>0&&s("small",{children:[s("br",{\
}),"+ ",S(n)," deleted"]})]})}function Vn(e){let{path:t,query:n}=ie.value;re\
turn s("nav",{class:"tabs","aria-label":"Parts of this page",children:e.tabs\
.map(([o,r,i],l)=>s("a",{href:Y(t,{tab:l===0?"":o,append:n.append}),"aria-cu\
rrent":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("span",{cla\
ss:"count",children:i})]}))})}function We({to:e,children:t}){return e===!1?s\
("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",children:\
t}):s("a",{class:"button",href:e,children:t})}function me(e){let{problem:t,v\
alue:n}=e.of;return t===void 0||t.code==="no-answer"&&n!==void 0?null:s("p",\
{class:"notice warn",role:"status",children:[s("strong",{children:["Can't ",\
n===void 0?"show":"update"," ",e.what,"."]})," ",R(t.message,500)]})}functio\
n ht({at:e}){return s("time",{dateTime:e,title:e,children:Ao(Date.parse(e))}\
)}function qo(e){let[t,n]=oe(""),o=Je(-1/0);return pt(()=>{let r=Math.max(0,\
o.current+e.everyMs-Ge.now()),i=Ge.setTimer(r,()=>{e.text!==""&&(o.current=G\
e.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"hidden","\
aria-live":"polite",children:t})}function Ne(e,t){let n=new FormData(e).get(\
t);return typeof n=="string"?n:""}var vf={error:"bad",warning:"warn",info:"p\
lain"};function as({codes:e}){let t="cluster/explain",{value:n}=ne(t,async r\
=>r.json(t),{everyMs:1e4}),o=n?.findings.filter(({code:r})=>e?.includes(r)!=\
=!1)??[];return o.length===0?null:s(fe,{id:"findings",title:"Findings",child\
ren:s("ul",{class:"card-body",children:o.map(({code:r,severity:i,detail:l,ac\
tion:a})=>s("li",{children:[s(He,{tone:vf[i],children:r})," ",R(l),s("span",\
{class:"sub",children:R(a)})]}))})})}var xf="uplot",kf="u-hz",Sf="u-vt",Cf="\
u-title",Pf="u-wrap",Mf="u-under",Tf="u-over",Rf="u-axis",io="u-off",Lf="u-s\
elect",Of="u-cursor-x",Nf="u-cursor-y",Df="u-cursor-pt",Af="u-legend",$f="u-\
live",Vf="u-inline",Ef="u-series",Ff="u-marker",Ya="u-label",jf="u-value",vr\
="width",xr="height";var Za="bottom",Ho="left",xi="right",ji="#000",Xa=ji+"0\
",ki="mousemove",eu="mousedown",Si="mouseup",tu="mouseenter",nu="mouseleave"\
,ou="dblclick",If="resize",qf="scroll",ru="change",ms="dppxchange",Ii="--",J\
o=typeof window<"u",Ri=Jo?document:null,zo=Jo?window:null,Hf=Jo?navigator:nu\
ll,_e,us;function Li(){let e=devicePixelRatio;_e!=e&&(_e=e,us&&Ni(ru,us,Li),\
us=matchMedia(\`(min-resolution: \${_e-.001}dppx) and (max-resolution: \${_e\
+.001}dppx)\`),lo(ru,us,Li),zo.dispatchEvent(new CustomEvent(ms)))}function \
Vt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Oi(\
e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function De(e,t,n){e.style\
[t]=n+"px"}function sn(e,t,n,o){let r=Ri.createElement(e);return t!=null&&Vt\
(r,t),n?.insertBefore(r,o),r}function Kt(e,t){return sn("div",e,t)}var su=ne\
w WeakMap;function yn(e,t,n,o,r){let i="translate("+t+"px,"+n+"px)",l=su.get\
(e);i!=l&&(e.style.transform=i,su.set(e,i),t<0||n<0||t>o||n>r?Vt(e,io):Oi(e,\
io))}var iu=new WeakMap;function lu(e,t,n){let o=t+n,r=iu.get(e);o!=r&&(iu.s\
et(e,o),e.style.background=t,e.style.borderColor=n)}var au=new WeakMap;funct\
ion uu(e,t,n,o){let r=t+""+n,i=au.get(e);r!=i&&(au.set(e,r),e.style.height=n\
+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTo\
p=o?-n/2+"px":0)}var qi={passive:!0},Wf={...qi,capture:!0};function lo(e,t,n\
,o){t.addEventListener(e,n,o?Wf:qi)}function Ni(e,t,n,o){t.removeEventListen\
er(e,n,qi)}Jo&&Li();function ln(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=\
o<=2147483647;for(;o-n>1;)r=i?n+o>>1:Et((n+o)/2),t[r]<e?n=r:o=r;return e-t[n\
]<=t[o]-e?n:o}function Eu(e){return(n,o,r)=>{let i=-1,l=-1;for(let a=o;a<=r;\
a++)if(e(n[a])){i=a;break}for(let a=r;a>=o;a--)if(e(n[a])){l=a;break}return[\
i,l]}}var Fu=e=>e!=null,ju=e=>e!=null&&e>0,hs=Eu(Fu),zf=Eu(ju);function Gf(e\
,t,n,o=0,r=!1){let i=r?zf:hs,l=r?ju:Fu;[t,n]=i(e,t,n);let a=e[t],u=e[t];if(t\
>-1)if(o==1)a=e[t],u=e[n];else if(o==-1)a=e[n],u=e[t];else for(let f=t;f<=n;\
f++){let m=e[f];l(m)&&(m<a?a=m:m>u&&(u=m))}return[a??Pe,u??-Pe]}function ys(\
e,t,n,o){let r=fu(e),i=fu(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==\
10?Sn:Iu,a=r==1?Et:Yt,u=i==1?Yt:Et,f=a(l(et(e))),m=u(l(et(t))),h=Go(n,f),b=G\
o(n,m);return n==10&&(f<0&&(h=Me(h,-f)),m<0&&(b=Me(b,-m))),o||n==2?(e=h*r,t=\
b*i):(e=zu(e,h),t=bs(t,b)),[e,t]}function Hi(e,t,n,o){let r=ys(e,t,n,o);retu\
rn e==0&&(r[0]=0),t==0&&(r[1]=0),r}var Wi=.1,cu={mode:3,pad:Wi},Sr={pad:0,so\
ft:null,mode:0},Qf={min:Sr,max:Sr};function ps(e,t,n,o){return _s(n)?du(e,t,\
n):(Sr.pad=n,Sr.soft=o?0:null,Sr.mode=o?3:0,du(e,t,Qf))}function he(e,t){ret\
urn e??t}function Uf(e,t,n){for(t=he(t,0),n=he(n,e.length-1);t<=n;){if(e[t]!\
=null)return!0;t++}return!1}function du(e,t,n){let o=n.min,r=n.max,i=he(o.pa\
d,0),l=he(r.pad,0),a=he(o.hard,-Pe),u=he(r.hard,Pe),f=he(o.soft,Pe),m=he(r.s\
oft,-Pe),h=he(o.mode,0),b=he(r.mode,0),y=t-e,v=Sn(y),C=kt(et(e),et(t)),T=Sn(\
C),A=et(T-v);(y<1e-24||A>10)&&(y=0,(e==0||t==0)&&(y=1e-24,h==2&&f!=Pe&&(i=0)\
,b==2&&m!=-Pe&&(l=0)));let x=y||C||1e3,D=Sn(x),P=Go(10,Et(D)),B=x*(y==0?e==0\
?.1:1:i),j=Me(zu(e-B,P/10),24),X=e>=f&&(h==1||h==3&&j<=f||h==2&&j>=f)?f:Pe,Q\
=kt(a,j<X&&e>=X?X:an(X,j)),re=x*(y==0?t==0?.1:1:l),G=Me(bs(t+re,P/10),24),N=\
t<=m&&(b==1||b==3&&G>=m||b==2&&G<=m)?m:-Pe,U=an(u,G>N&&t<=N?N:kt(N,G));retur\
n Q==U&&Q==0&&(U=100),[Q,U]}var Bf=new Intl.NumberFormat(Jo?Hf.language:"en-\
US"),zi=e=>Bf.format(e),Ft=Math,fs=Ft.PI,et=Ft.abs,Et=Ft.floor,Xe=Ft.round,Y\
t=Ft.ceil,an=Ft.min,kt=Ft.max,Go=Ft.pow,fu=Ft.sign,Sn=Ft.log10,Iu=Ft.log2,Jf\
=(e,t=1)=>Ft.sinh(e)*t,Ci=(e,t=1)=>Ft.asinh(e/t),Pe=1/0;function mu(e){retur\
n(Sn((e^e>>31)-(e>>31))|0)+1}function Di(e,t,n){return an(kt(e,t),n)}functio\
n qu(e){return typeof e=="function"}function ce(e){return qu(e)?e:()=>e}var \
Kf=()=>{},Hu=e=>e,Wu=(e,t)=>t,Yf=e=>null,pu=e=>!0,gu=(e,t)=>e==t,Zf=/\\.\\d*\
?(?=9{6,}|0{6,})/gm,ao=e=>{if(Qu(e)||Fn.has(e))return e;let t=\`\${e}\`,n=t.\
match(Zf);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){le\
t[r,i]=t.split("e");return+\`\${ao(r)}e\${i}\`}return Me(e,o)};function ro(e\
,t){return ao(Me(ao(e/t))*t)}function bs(e,t){return ao(Yt(ao(e/t))*t)}funct\
ion zu(e,t){return ao(Et(ao(e/t))*t)}function Me(e,t=0){if(Qu(e))return e;le\
t n=10**t,o=e*n*(1+Number.EPSILON);return Xe(o)/n}var Fn=new Map;function Gu\
(e){return((""+e).split(".")[1]||"").length}function Pr(e,t,n,o){let r=[],i=\
o.map(Gu);for(let l=t;l<n;l++){let a=et(l),u=Me(Go(e,l),a);for(let f=0;f<o.l\
ength;f++){let m=e==10?+\`\${o[f]}e\${l}\`:o[f]*u,h=(l>=0?0:a)+(l>=i[f]?0:i[\
f]),b=e==10?m:Me(m,h);r.push(b),Fn.set(b,h)}}return r}var Cr={},Gi=[],Qo=[nu\
ll,null],En=Array.isArray,Qu=Number.isInteger,Xf=e=>e===void 0;function hu(e\
){return typeof e=="string"}function _s(e){let t=!1;if(e!=null){let n=e.cons\
tructor;t=n==null||n==Object}return t}function em(e){return e!=null&&typeof \
e=="object"}var tm=Object.getPrototypeOf(Uint8Array),Uu="__proto__";function\
 Uo(e,t=_s){let n;if(En(e)){let o=e.find(r=>r!=null);if(En(o)||t(o)){n=Array\
(e.length);for(let r=0;r<e.length;r++)n[r]=Uo(e[r],t)}else n=e.slice()}else \
if(e instanceof tm)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Uu&&(n[o\
]=Uo(e[o],t))}else n=e;return n}function Qe(e){let t=arguments;for(let n=1;n\
<t.length;n++){let o=t[n];for(let r in o)r!=Uu&&(_s(e[r])?Qe(e[r],Uo(o[r])):\
e[r]=Uo(o[r]))}return e}var nm=0,om=1,rm=2;function sm(e,t,n){for(let o=0,r,\
i=-1;o<t.length;o++){let l=t[o];if(l>i){for(r=l-1;r>=0&&e[r]==null;)e[r--]=n\
ull;for(r=l+1;r<n&&e[r]==null;)e[i=r++]=null}}}function im(e,t){if(um(e)){le\
t l=e[0].slice();for(let a=1;a<e.length;a++)l.push(...e[a].slice(1));return \
cm(l[0])||(l=am(l)),l}let n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0\
],f=u.length;for(let m=0;m<f;m++)n.add(u[m])}let o=[Array.from(n).sort((l,a)\
=>l-a)],r=o[0].length,i=new Map;for(let l=0;l<r;l++)i.set(o[0][l],l);for(let\
 l=0;l<e.length;l++){let a=e[l],u=a[0];for(let f=1;f<a.length;f++){let m=a[f\
],h=Array(r).fill(void 0),b=t?t[l][f]:om,y=[];for(let v=0;v<m.length;v++){le\
t C=m[v],T=i.get(u[v]);C===null?b!=nm&&(h[T]=C,b==rm&&y.push(T)):h[T]=C}sm(h\
,y,r),o.push(h)}}return o}var lm=typeof queueMicrotask>"u"?e=>Promise.resolv\
e().then(e):queueMicrotask;function am(e){let t=e[0],n=t.length,o=Array(n);f\
or(let i=0;i<o.length;i++)o[i]=i;o.sort((i,l)=>t[i]-t[l]);let r=[];for(let i\
=0;i<e.length;i++){let l=e[i],a=Array(n);for(let u=0;u<n;u++)a[u]=l[o[u]];r.\
push(a)}return r}function um(e){let t=e[0][0],n=t.length;for(let o=1;o<e.len\
gth;o++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)\
if(r[i]!=t[i])return!1}}return!0}function cm(e,t=100){let n=e.length;if(n<=1\
)return!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r-\
-;if(r<=o)return!0;let i=kt(1,Et((r-o+1)/t));for(let l=e[o],a=o+i;a<=r;a+=i)\
{let u=e[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var Bu=["January","Fe\
bruary","March","April","May","June","July","August","September","October","\
November","December"],Ju=["Sunday","Monday","Tuesday","Wednesday","Thursday"\
,"Friday","Saturday"];function Ku(e){return e.slice(0,3)}var dm=Ju.map(Ku),f\
m=Bu.map(Ku),mm={MMMM:Bu,MMM:fm,WWWW:Ju,WWW:dm};function wr(e){return(e<10?"\
0":"")+e}function pm(e){return(e<10?"00":e<100?"0":"")+e}var gm={YYYY:e=>e.g\
etFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMon\
th()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>wr(e.getMonth()+1),M:e=>e.getMont\
h()+1,DD:e=>wr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],\
WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>wr(e.getHours()),H:e=>e.getHours(),h:e=>{\
let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"\
AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>wr(\
e.getMinutes()),m:e=>e.getMinutes(),ss:e=>wr(e.getSeconds()),s:e=>e.getSecon\
ds(),fff:e=>pm(e.getMilliseconds())};function Qi(e,t){t=t||mm;let n=[],o=/\\\
{([a-z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?gm[r[1]]:r[0])\
;return i=>{let l="";for(let a=0;a<n.length;a++)l+=typeof n[a]=="string"?n[a\
]:n[a](i,t);return l}}var hm=new Intl.DateTimeFormat().resolvedOptions().tim\
eZone;function ym(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.g\
etTimezoneOffset()*6e4):t==hm?n=e:(n=new Date(e.toLocaleString("en-US",{time\
Zone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Yu=e=>e%1==0,gs=[1,2\
,2.5,5],bm=Pr(10,-32,0,gs),Zu=Pr(10,0,32,gs),_m=Zu.filter(Yu),so=bm.concat(Z\
u),Ui=\`
\`,Xu="{YYYY}",yu=Ui+Xu,ec="{M}/{D}",kr=Ui+ec,cs=kr+"/{YY}",tc="{aa}",wm="{h\
}:{mm}",Wo=wm+tc,bu=Ui+Wo,_u=":{ss}",xe=null;function nc(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,l=r*365,u=(e==1?Pr(10,0,3,gs).filter(Yu):Pr(10,-3,0,\
gs)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,l,l*2,l*\
5,l*10,l*25,l*50,l*100]),f=[[l,Xu,xe,xe,xe,xe,xe,xe,1],[r*28,"{MMM}",yu,xe,x\
e,xe,xe,xe,1],[r,ec,yu,xe,xe,xe,xe,xe,1],[o,"{h}"+tc,cs,xe,kr,xe,xe,xe,1],[n\
,Wo,cs,xe,kr,xe,xe,xe,1],[t,_u,cs+" "+Wo,xe,kr+" "+Wo,xe,bu,xe,1],[e,_u+".{f\
ff}",cs+" "+Wo,xe,kr+" "+Wo,xe,bu,xe,1]];function m(h){return(b,y,v,C,T,A)=>\
{let x=[],D=T>=l,P=T>=i&&T<l,B=h(v),j=Me(B*e,3),X=Pi(B.getFullYear(),D?0:B.g\
etMonth(),P||D?1:B.getDate()),Q=Me(X*e,3);if(P||D){let re=P?T/i:0,G=D?T/l:0,\
N=j==Q?j:Me(Pi(X.getFullYear()+G,X.getMonth()+re,1)*e,3),U=new Date(Xe(N/e))\
,V=U.getFullYear(),K=U.getMonth();for(let z=0;N<=C;z++){let de=Pi(V+G*z,K+re\
*z,1),W=de-h(Me(de*e,3));N=Me((+de+W)*e,3),N<=C&&x.push(N)}}else{let re=T>=r\
?r:T,G=Et(v)-Et(j),N=Q+G+bs(j-Q,re);x.push(N);let U=h(N),V=U.getHours()+U.ge\
tMinutes()/n+U.getSeconds()/o,K=T/o,z=b.axes[y]._space,de=A/z;for(;N=Me(N+T,\
e==1?0:3),!(N>C);)if(K>1){let W=Et(Me(V+K,6))%24,pe=h(N).getHours()-W;pe>1&&\
(pe=-1),N-=pe*o,V=(V+K)%24;let ke=x[x.length-1];Me((N-ke)/T,3)*de>=.7&&x.pus\
h(N)}else x.push(N)}return x}}return[u,f,m]}var[vm,xm,km]=nc(1),[Sm,Cm,Pm]=n\
c(.001);Pr(2,-53,53,[1]);function wu(e,t){return e.map(n=>n.map((o,r)=>r==0|\
|r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function vu(e,t){return(n,o,r,i\
,l)=>{let a=t.find(v=>l>=v[0])||t[t.length-1],u,f,m,h,b,y;return o.map(v=>{l\
et C=e(v),T=C.getFullYear(),A=C.getMonth(),x=C.getDate(),D=C.getHours(),P=C.\
getMinutes(),B=C.getSeconds(),j=T!=u&&a[2]||A!=f&&a[3]||x!=m&&a[4]||D!=h&&a[\
5]||P!=b&&a[6]||B!=y&&a[7]||a[1];return u=T,f=A,m=x,h=D,b=P,y=B,j(C)})}}func\
tion Mm(e,t){let n=Qi(t);return(o,r,i,l,a)=>r.map(u=>n(e(u)))}function Pi(e,\
t,n){return new Date(e,t,n)}function xu(e,t){return t(e)}var Tm="{YYYY}-{MM}\
-{DD} {h}:{mm}{aa}";function ku(e,t){return(n,o,r,i)=>i==null?Ii:t(e(o))}fun\
ction Rm(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?\
n.points.stroke(e,t):null}function Lm(e,t){return e.series[t].fill(e,t)}var \
Om={show:!0,live:!0,isolate:!1,mount:Kf,markers:{show:!0,width:2,stroke:Rm,f\
ill:Lm,dash:"solid"},idx:null,idxs:null,values:[]};function Nm(e,t){let n=e.\
cursor.points,o=Kt(),r=n.size(e,t);De(o,vr,r),De(o,xr,r);let i=r/-2;De(o,"ma\
rginLeft",i),De(o,"marginTop",i);let l=n.width(e,t,r);return l&&De(o,"border\
Width",l),o}function Dm(e,t){let n=e.series[t].points;return n._fill||n._str\
oke}function Am(e,t){let n=e.series[t].points;return n._stroke||n._fill}func\
tion $m(e,t){return e.series[t].points.size}var Mi=[0,0];function Vm(e,t,n){\
return Mi[0]=t,Mi[1]=n,Mi}function ds(e,t,n,o=!0){return r=>{r.button==0&&(!\
o||r.target==t)&&n(r)}}function Ti(e,t,n,o=!0){return r=>{(!o||r.target==t)&\
&n(r)}}var Em={show:!0,x:!0,y:!0,lock:!1,move:Vm,points:{one:!1,show:Nm,size\
:$m,width:0,stroke:Am,fill:Dm},bind:{mousedown:ds,mouseup:ds,click:ds,dblcli\
ck:ds,mousemove:Ti,mouseleave:Ti,mouseenter:Ti},drag:{setScale:!0,x:!0,y:!1,\
dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation\
()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{skip:[v\
oid 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,ev\
ent:null},oc={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Bi=Qe({},oc,{filter\
:Wu}),rc=Qe({},Bi,{size:10}),sc=Qe({},oc,{show:!1}),Ji='12px system-ui, -app\
le-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-se\
rif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color E\
moji"',ic="bold "+Ji,lc=1.5,Su={show:!0,scale:"x",stroke:ji,space:50,gap:5,a\
lignTo:1,size:50,labelGap:0,labelSize:30,labelFont:ic,side:2,grid:Bi,ticks:r\
c,border:sc,font:Ji,lineGap:lc,rotate:0},Fm="Value",jm="Time",Cu={show:!0,sc\
ale:"x",auto:!1,sorted:1,min:Pe,max:-Pe,idxs:[]};function Im(e,t,n,o,r){retu\
rn t.map(i=>i==null?"":zi(i))}function qm(e,t,n,o,r,i,l){let a=[],u=Fn.get(r\
)||0;n=l?n:Me(bs(n,r),u);for(let f=n;f<=o;f=Me(f+r,u))a.push(Object.is(f,-0)\
?0:f);return a}function Ai(e,t,n,o,r,i,l){let a=[],u=e.scales[e.axes[t].scal\
e].log,f=u==10?Sn:Iu,m=Et(f(n));r=Go(u,m),u==10&&(r=so[ln(r,so)]);let h=n,b=\
r*u;u==10&&(b=so[ln(b,so)]);do a.push(h),h=h+r,u==10&&!Fn.has(h)&&(h=Me(h,Fn\
.get(r))),h>=b&&(r=h,b=r*u,u==10&&(b=so[ln(b,so)]));while(h<=o);return a}fun\
ction Hm(e,t,n,o,r,i,l){let u=e.scales[e.axes[t].scale].asinh,f=o>u?Ai(e,t,k\
t(u,n),o,r):[u],m=o>=0&&n<=0?[0]:[];return(n<-u?Ai(e,t,kt(u,-o),-n,r):[u]).r\
everse().map(b=>-b).concat(m,f)}var ac=/./,Wm=/[12357]/,zm=/[125]/,Pu=/1/,$i\
=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponential()[r<0?1:\
0])?r:null);function Gm(e,t,n,o,r){let i=e.axes[n],l=i.scale,a=e.scales[l],u\
=e.valToPos,f=i._space,m=u(10,l),h=u(9,l)-m>=f?ac:u(7,l)-m>=f?Wm:u(5,l)-m>=f\
?zm:Pu;if(h==Pu){let b=et(u(1,l)-m);if(b<f)return $i(t.slice().reverse(),a.d\
istr,h,Yt(f/b)).reverse()}return $i(t,a.distr,h,1)}function Qm(e,t,n,o,r){le\
t i=e.axes[n],l=i.scale,a=i._space,u=e.valToPos,f=et(u(1,l)-u(2,l));return f\
<a?$i(t.slice().reverse(),3,ac,Yt(a/f)).reverse():t}function Um(e,t,n,o){ret\
urn o==null?Ii:t==null?"":zi(t)}var Mu={show:!0,scale:"y",stroke:ji,space:30\
,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:ic,side:3,grid:Bi\
,ticks:rc,border:sc,font:Ji,lineGap:lc,rotate:0};function Bm(e,t){let n=3+(e\
||1)*2;return Me(n*t,3)}function Jm(e,t){let{scale:n,idxs:o}=e.series[0],r=e\
._data[0],i=e.valToPos(r[o[0]],n,!0),l=e.valToPos(r[o[1]],n,!0),a=et(l-i),u=\
e.series[t],f=a/(u.points.space*_e);return o[1]-o[0]<=f}var Tu={scale:null,a\
uto:!0,sorted:0,min:Pe,max:-Pe},uc=(e,t,n,o,r)=>r,Ru={show:!0,auto:!0,sorted\
:0,gaps:uc,alpha:1,facets:[Qe({},Tu,{scale:"x"}),Qe({},Tu,{scale:"y"})]},Lu=\
{scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:uc,alpha:1,points:{show\
:Jm,filter:null},values:null,min:Pe,max:-Pe,idxs:[],path:null,clip:null};fun\
ction Km(e,t,n,o,r){return n/10}var cc={time:!0,auto:!0,distr:1,log:10,asinh\
:1,min:null,max:null,dir:1,ori:0},Ym=Qe({},cc,{time:!1,ori:1}),Ou={};functio\
n dc(e,t){let n=Ou[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},u\
nsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,l,a,u,f){for(let m=0;m<n.\
plots.length;m++)n.plots[m]!=r&&n.plots[m].pub(o,r,i,l,a,u,f)}},e!=null&&(Ou\
[e]=n)),n}var Bo=1,Vi=2;function uo(e,t,n){let o=e.mode,r=e.series[t],i=o==2\
?e._data[t]:e._data,l=e.scales,a=e.bbox,u=i[0],f=o==2?i[1]:i[t],m=o==2?l[r.f\
acets[0].scale]:l[e.series[0].scale],h=o==2?l[r.facets[1].scale]:l[r.scale],\
b=a.left,y=a.top,v=a.width,C=a.height,T=e.valToPosH,A=e.valToPosV;return m.o\
ri==0?n(r,u,f,m,h,T,A,b,y,v,C,vs,Ko,ks,mc,gc):n(r,u,f,m,h,A,T,y,b,C,v,xs,Yo,\
Zi,pc,hc)}function Ki(e,t){let n=0,o=0,r=he(e.bands,Gi);for(let i=0;i<r.leng\
th;i++){let l=r[i];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?o|=1:o|=\
2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Zm(e,t,n,o,r){let i=e.mode,l=e\
.series[t],a=i==2?l.facets[1].scale:l.scale,u=e.scales[a];return r==-1?u.min\
:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Cn(e,t,n,o,r,i){retur\
n uo(e,t,(l,a,u,f,m,h,b,y,v,C,T)=>{let A=l.pxRound,x=f.dir*(f.ori==0?1:-1),D\
=f.ori==0?Ko:Yo,P,B;x==1?(P=n,B=o):(P=o,B=n);let j=A(h(a[P],f,C,y)),X=A(b(u[\
P],m,T,v)),Q=A(h(a[B],f,C,y)),re=A(b(i==1?m.max:m.min,m,T,v)),G=new Path2D(r\
);return D(G,Q,re),D(G,j,re),D(G,j,X),G})}function ws(e,t,n,o,r,i){let l=nul\
l;if(e.length>0){l=new Path2D;let a=t==0?ks:Zi,u=n;for(let h=0;h<e.length;h+\
+){let b=e[h];if(b[1]>b[0]){let y=b[0]-u;y>0&&a(l,u,o,y,o+i),u=b[1]}}let f=n\
+r-u,m=10;f>0&&a(l,u,o-m/2,f,o+i+m)}return l}function Xm(e,t,n){let o=e[e.le\
ngth-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function Yi(e,t,n,o,r,i,l){let a=[],\
u=e.length;for(let f=r==1?n:o;f>=n&&f<=o;f+=r)if(t[f]===null){let h=f,b=f;if\
(r==1)for(;++f<=o&&t[f]===null;)b=f;else for(;--f>=n&&t[f]===null;)b=f;let y\
=i(e[h]),v=b==h?y:i(e[b]),C=h-r;y=l<=0&&C>=0&&C<u?i(e[C]):y;let A=b+r;v=l>=0\
&&A>=0&&A<u?i(e[A]):v,v>=y&&a.push([y,v])}return a}function Nu(e){return e==\
0?Hu:e==1?Xe:t=>ro(t,e)}function fc(e){let t=e==0?vs:xs,n=e==0?(r,i,l,a,u,f)\
=>{r.arcTo(i,l,a,u,f)}:(r,i,l,a,u,f)=>{r.arcTo(l,i,u,a,f)},o=e==0?(r,i,l,a,u\
)=>{r.rect(i,l,a,u)}:(r,i,l,a,u)=>{r.rect(l,i,u,a)};return(r,i,l,a,u,f=0,m=0\
)=>{f==0&&m==0?o(r,i,l,a,u):(f=an(f,a/2,u/2),m=an(m,a/2,u/2),t(r,i+f,l),n(r,\
i+a,l,i+a,l+u,f),n(r,i+a,l+u,i,l+u,m),n(r,i,l+u,i,l,m),n(r,i,l,i+a,l,f),r.cl\
osePath())}}var vs=(e,t,n)=>{e.moveTo(t,n)},xs=(e,t,n)=>{e.moveTo(n,t)},Ko=(\
e,t,n)=>{e.lineTo(t,n)},Yo=(e,t,n)=>{e.lineTo(n,t)},ks=fc(0),Zi=fc(1),mc=(e,\
t,n,o,r,i)=>{e.arc(t,n,o,r,i)},pc=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,i)},gc=(e,t,\
n,o,r,i,l)=>{e.bezierCurveTo(t,n,o,r,i,l)},hc=(e,t,n,o,r,i,l)=>{e.bezierCurv\
eTo(n,t,r,o,l,i)};function yc(e){return(t,n,o,r,i)=>uo(t,n,(l,a,u,f,m,h,b,y,\
v,C,T)=>{let{pxRound:A,points:x}=l,D,P;f.ori==0?(D=vs,P=mc):(D=xs,P=pc);let \
B=Me(x.width*_e,3),j=(x.size-x.width)/2*_e,X=Me(j*2,3),Q=new Path2D,re=new P\
ath2D,{left:G,top:N,width:U,height:V}=t.bbox;ks(re,G-X,N-X,U+X*2,V+X*2);let \
K=z=>{if(u[z]!=null){let de=A(h(a[z],f,C,y)),W=A(b(u[z],m,T,v));D(Q,de+j,W),\
P(Q,de,W,j,0,fs*2)}};if(i)i.forEach(K);else for(let z=o;z<=r;z++)K(z);return\
{stroke:B>0?Q:null,fill:Q,clip:re,flags:Bo|Vi}})}function bc(e){return(t,n,o\
,r,i,l)=>{o!=r&&(i!=o&&l!=o&&e(t,n,o),i!=r&&l!=r&&e(t,n,r),e(t,n,l))}}var ep\
=bc(Ko),tp=bc(Yo);function _c(e){let t=he(e?.alignGaps,0);return(n,o,r,i)=>u\
o(n,o,(l,a,u,f,m,h,b,y,v,C,T)=>{[r,i]=hs(u,r,i);let A=l.pxRound,x=V=>A(h(V,f\
,C,y)),D=V=>A(b(V,m,T,v)),P,B;f.ori==0?(P=Ko,B=ep):(P=Yo,B=tp);let j=f.dir*(\
f.ori==0?1:-1),X={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,\
flags:Bo},Q=X.stroke,re=!1;if(i-r>=C*4){let V=q=>n.posToVal(q,f.key,!0),K=nu\
ll,z=null,de,W,Ct,Ae=x(a[j==1?r:i]),pe=x(a[r]),ke=x(a[i]),se=V(j==1?pe+1:ke-\
1);for(let q=j==1?r:i;q>=r&&q<=i;q+=j){let Ue=a[q],$e=(j==1?Ue<se:Ue>se)?Ae:\
x(Ue),we=u[q];$e==Ae?we!=null?(W=we,K==null?(P(Q,$e,D(W)),de=K=z=W):W<K?K=W:\
W>z&&(z=W)):we===null&&(re=!0):(K!=null&&B(Q,Ae,D(K),D(z),D(de),D(W)),we!=nu\
ll?(W=we,P(Q,$e,D(W)),K=z=de=W):(K=z=null,we===null&&(re=!0)),Ae=$e,se=V(Ae+\
j))}K!=null&&K!=z&&Ct!=Ae&&B(Q,Ae,D(K),D(z),D(de),D(W))}else for(let V=j==1?\
r:i;V>=r&&V<=i;V+=j){let K=u[V];K===null?re=!0:K!=null&&P(Q,x(a[V]),D(K))}le\
t[N,U]=Ki(n,o);if(l.fill!=null||N!=0){let V=X.fill=new Path2D(Q),K=l.fillTo(\
n,o,l.min,l.max,N),z=D(K),de=x(a[r]),W=x(a[i]);j==-1&&([W,de]=[de,W]),P(V,W,\
z),P(V,de,z)}if(!l.spanGaps){let V=[];re&&V.push(...Yi(a,u,r,i,j,x,t)),X.gap\
s=V=l.gaps(n,o,r,i,V),X.clip=ws(V,f.ori,y,v,C,T)}return U!=0&&(X.band=U==2?[\
Cn(n,o,r,i,Q,-1),Cn(n,o,r,i,Q,1)]:Cn(n,o,r,i,Q,U)),X})}function np(e){let t=\
he(e.align,1),n=he(e.ascDesc,!1),o=he(e.alignGaps,0),r=he(e.extend,!1);retur\
n(i,l,a,u)=>uo(i,l,(f,m,h,b,y,v,C,T,A,x,D)=>{[a,u]=hs(h,a,u);let P=f.pxRound\
,{left:B,width:j}=i.bbox,X=pe=>P(v(pe,b,x,T)),Q=pe=>P(C(pe,y,D,A)),re=b.ori=\
=0?Ko:Yo,G={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:\
Bo},N=G.stroke,U=b.dir*(b.ori==0?1:-1),V=Q(h[U==1?a:u]),K=X(m[U==1?a:u]),z=K\
,de=K;r&&t==-1&&(de=B,re(N,de,V)),re(N,K,V);for(let pe=U==1?a:u;pe>=a&&pe<=u\
;pe+=U){let ke=h[pe];if(ke==null)continue;let se=X(m[pe]),q=Q(ke);t==1?re(N,\
se,V):re(N,z,q),re(N,se,q),V=q,z=se}let W=z;r&&t==1&&(W=B+j,re(N,W,V));let[C\
t,Ae]=Ki(i,l);if(f.fill!=null||Ct!=0){let pe=G.fill=new Path2D(N),ke=f.fillT\
o(i,l,f.min,f.max,Ct),se=Q(ke);re(pe,W,se),re(pe,de,se)}if(!f.spanGaps){let \
pe=[];pe.push(...Yi(m,h,a,u,U,X,o));let ke=f.width*_e/2,se=n||t==1?ke:-ke,q=\
n||t==-1?-ke:ke;pe.forEach(Ue=>{Ue[0]+=se,Ue[1]+=q}),G.gaps=pe=f.gaps(i,l,a,\
u,pe),G.clip=ws(pe,b.ori,T,A,x,D)}return Ae!=0&&(G.band=Ae==2?[Cn(i,l,a,u,N,\
-1),Cn(i,l,a,u,N,1)]:Cn(i,l,a,u,N,Ae)),G})}function Du(e,t,n,o,r,i,l=Pe){if(\
e.length>1){let a=null;for(let u=0,f=1/0;u<e.length;u++)if(t[u]!==void 0){if\
(a!=null){let m=et(e[u]-e[a]);m<f&&(f=m,l=et(n(e[u],o,r,i)-n(e[a],o,r,i)))}a\
=u}}return l}function op(e){e=e||Cr;let t=he(e.size,[.6,Pe,1]),n=e.align||0,\
o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="number"?[r,0]:r;let i=ce(r)\
,l=1-t[0],a=he(t[1],Pe),u=he(t[2],1),f=he(e.disp,Cr),m=he(e.each,y=>{}),{fil\
l:h,stroke:b}=f;return(y,v,C,T)=>uo(y,v,(A,x,D,P,B,j,X,Q,re,G,N)=>{let U=A.p\
xRound,V=n,K=o*_e,z=a*_e,de=u*_e,W,Ct;P.ori==0?[W,Ct]=i(y,v):[Ct,W]=i(y,v);l\
et Ae=P.dir*(P.ori==0?1:-1),pe=P.ori==0?ks:Zi,ke=P.ori==0?m:(F,Te,Be,bo,Wn,c\
n,zn)=>{m(F,Te,Be,Wn,bo,zn,cn)},se=he(y.bands,Gi).find(F=>F.series[0]==v),q=\
se!=null?se.dir:0,Ue=A.fillTo(y,v,A.min,A.max,q),yt=U(X(Ue,B,N,re)),$e,we,Zt\
,Lt=G,Fe=U(A.width*_e),un=!1,bn=null,It=null,Mn=null,go=null;h!=null&&(Fe==0\
||b!=null)&&(un=!0,bn=h.values(y,v,C,T),It=new Map,new Set(bn).forEach(F=>{F\
!=null&&It.set(F,new Path2D)}),Fe>0&&(Mn=b.values(y,v,C,T),go=new Map,new Se\
t(Mn).forEach(F=>{F!=null&&go.set(F,new Path2D)})));let{x0:ho,size:sr}=f;if(\
ho!=null&&sr!=null){V=1,x=ho.values(y,v,C,T),ho.unit==2&&(x=x.map(Be=>y.posT\
oVal(Q+Be*G,P.key,!0)));let F=sr.values(y,v,C,T);sr.unit==2?we=F[0]*G:we=j(F\
[0],P,G,Q)-j(0,P,G,Q),Lt=Du(x,D,j,P,G,Q,Lt),Zt=Lt-we+K}else Lt=Du(x,D,j,P,G,\
Q,Lt),Zt=Lt*l+K,we=Lt-Zt;Zt<1&&(Zt=0),Fe>=we/2&&(Fe=0),Zt<5&&(U=Hu);let Dr=Z\
t>0,qn=Lt-Zt-(Dr?Fe:0);we=U(Di(qn,de,z)),$e=(V==0?we/2:V==Ae?0:we)-V*Ae*((V=\
=0?K/2:0)+(Dr?Fe/2:0));let bt={stroke:null,fill:null,clip:null,band:null,gap\
s:null,flags:0},yo=un?null:new Path2D,_n=null;if(se!=null)_n=y.data[se.serie\
s[1]];else{let{y0:F,y1:Te}=f;F!=null&&Te!=null&&(D=Te.values(y,v,C,T),_n=F.v\
alues(y,v,C,T))}let Hn=W*we,ee=Ct*we;for(let F=Ae==1?C:T;F>=C&&F<=T;F+=Ae){l\
et Te=D[F];if(Te==null)continue;if(_n!=null){let Pt=_n[F]??0;if(Te-Pt==0)con\
tinue;yt=X(Pt,B,N,re)}let Be=P.distr!=2||f!=null?x[F]:F,bo=j(Be,P,G,Q),Wn=X(\
he(Te,Ue),B,N,re),cn=U(bo-$e),zn=U(kt(Wn,yt)),Ot=U(an(Wn,yt)),qt=zn-Ot;if(Te\
!=null){let Pt=Te<0?ee:Hn,Xt=Te<0?Hn:ee;un?(Fe>0&&Mn[F]!=null&&pe(go.get(Mn[\
F]),cn,Ot+Et(Fe/2),we,kt(0,qt-Fe),Pt,Xt),bn[F]!=null&&pe(It.get(bn[F]),cn,Ot\
+Et(Fe/2),we,kt(0,qt-Fe),Pt,Xt)):pe(yo,cn,Ot+Et(Fe/2),we,kt(0,qt-Fe),Pt,Xt),\
ke(y,v,F,cn-Fe/2,Ot,we+Fe,qt)}}return Fe>0?bt.stroke=un?go:yo:un||(bt._fill=\
A.width==0?A._fill:A._stroke??A._fill,bt.width=0),bt.fill=un?It:yo,bt})}func\
tion rp(e,t){let n=he(t?.alignGaps,0);return(o,r,i,l)=>uo(o,r,(a,u,f,m,h,b,y\
,v,C,T,A)=>{[i,l]=hs(f,i,l);let x=a.pxRound,D=W=>x(b(W,m,T,v)),P=W=>x(y(W,h,\
A,C)),B,j,X;m.ori==0?(B=vs,X=Ko,j=gc):(B=xs,X=Yo,j=hc);let Q=m.dir*(m.ori==0\
?1:-1),re=D(u[Q==1?i:l]),G=re,N=[],U=[];for(let W=Q==1?i:l;W>=i&&W<=l;W+=Q)i\
f(f[W]!=null){let Ae=u[W],pe=D(Ae);N.push(G=pe),U.push(P(f[W]))}let V={strok\
e:e(N,U,B,X,j,x),fill:null,clip:null,band:null,gaps:null,flags:Bo},K=V.strok\
e,[z,de]=Ki(o,r);if(a.fill!=null||z!=0){let W=V.fill=new Path2D(K),Ct=a.fill\
To(o,r,a.min,a.max,z),Ae=P(Ct);X(W,G,Ae),X(W,re,Ae)}if(!a.spanGaps){let W=[]\
;W.push(...Yi(u,f,i,l,Q,D,n)),V.gaps=W=a.gaps(o,r,i,l,W),V.clip=ws(W,m.ori,v\
,C,T,A)}return de!=0&&(V.band=de==2?[Cn(o,r,i,l,K,-1),Cn(o,r,i,l,K,1)]:Cn(o,\
r,i,l,K,de)),V})}function sp(e){return rp(ip,e)}function ip(e,t,n,o,r,i){let\
 l=e.length;if(l<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),l==2)o(a,e\
[1],t[1]);else{let u=Array(l),f=Array(l-1),m=Array(l-1),h=Array(l-1);for(let\
 b=0;b<l-1;b++)m[b]=t[b+1]-t[b],h[b]=e[b+1]-e[b],f[b]=m[b]/h[b];u[0]=f[0];fo\
r(let b=1;b<l-1;b++)f[b]===0||f[b-1]===0||f[b-1]>0!=f[b]>0?u[b]=0:(u[b]=3*(h\
[b-1]+h[b])/((2*h[b]+h[b-1])/f[b-1]+(h[b]+2*h[b-1])/f[b]),isFinite(u[b])||(u\
[b]=0));u[l-1]=f[l-2];for(let b=0;b<l-1;b++)r(a,e[b]+h[b]/3,t[b]+u[b]*h[b]/3\
,e[b+1]-h[b]/3,t[b+1]-u[b+1]*h[b]/3,e[b+1],t[b+1])}return a}var Ei=new Set;f\
unction Au(){for(let e of Ei)e.syncRect(!0)}Jo&&(lo(If,zo,Au),lo(qf,zo,Au,!0\
),lo(ms,zo,()=>{dt.pxRatio=_e}));var lp=_c(),ap=yc();function $u(e,t,n,o){re\
turn(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((i,l)=>\
Fi(i,l,t,n))}function up(e,t){return e.map((n,o)=>o==0?{}:Qe({},t,n))}functi\
on Fi(e,t,n,o){return Qe({},t==0?n:o,e)}function wc(e,t,n){return t==null?Qo\
:[t,n]}var cp=wc;function dp(e,t,n){return t==null?Qo:ps(t,n,Wi,!0)}function\
 vc(e,t,n,o){return t==null?Qo:ys(t,n,e.scales[o].log,!1)}var fp=vc;function\
 xc(e,t,n,o){return t==null?Qo:Hi(t,n,e.scales[o].log,!1)}var mp=xc;function\
 pp(e,t,n,o,r){let i=kt(mu(e),mu(t)),l=t-e,a=ln(r/o*l,n);do{let u=n[a],f=o*u\
/l;if(f>=r&&i+(u<5?Fn.get(u):0)<=17)return[u,f]}while(++a<n.length);return[0\
,0]}function Vu(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=Xe((n=+r)\
*_e))+"px"),[e,t,n]}function gp(e){e.show&&[e.font,e.labelFont].forEach(t=>{\
let n=Me(t[2]*_e,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function \
dt(e,t,n){let o={mode:he(e.mode,1)},r=o.mode;function i(c,d,p,g){let _=d.val\
ToPct(c);return g+p*(d.dir==-1?1-_:_)}function l(c,d,p,g){let _=d.valToPct(c\
);return g+p*(d.dir==-1?_:1-_)}function a(c,d,p,g){return d.ori==0?i(c,d,p,g\
):l(c,d,p,g)}o.valToPosH=i,o.valToPosV=l;let u=!1;o.status=0;let f=o.root=Kt\
(xf);if(e.id!=null&&(f.id=e.id),Vt(f,e.class),e.title){let c=Kt(Cf,f);c.text\
Content=e.title}let m=sn("canvas"),h=o.ctx=m.getContext("2d"),b=Kt(Pf,f);lo(\
"click",b,c=>{c.target===v&&(Re!=Ro||Ve!=Lo)&&ct.click(o,c)},!0);let y=o.und\
er=Kt(Mf,b);b.appendChild(m);let v=o.over=Kt(Tf,b);e=Uo(e);let C=+he(e.pxAli\
gn,1),T=Nu(C);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let A\
=e.ms||.001,x=o.series=r==1?$u(e.series||[],Cu,Lu,!1):up(e.series||[null],Ru\
),D=o.axes=$u(e.axes||[],Su,Mu,!0),P=o.scales={},B=o.bands=e.bands||[];B.for\
Each(c=>{c.fill=ce(c.fill||null),c.dir=he(c.dir,-1)});let j=r==2?x[1].facets\
[0].scale:x[0].scale,X={axes:Ed,series:Nd},Q=(e.drawOrder||["axes","series"]\
).map(c=>X[c]);function re(c){let d=c.distr==3?p=>Sn(p>0?p:c.clamp(o,p,c.min\
,c.max,c.key)):c.distr==4?p=>Ci(p,c.asinh):c.distr==100?p=>c.fwd(p):p=>p;ret\
urn p=>{let g=d(p),{_min:_,_max:w}=c,k=w-_;return(g-_)/k}}function G(c){let \
d=P[c];if(d==null){let p=(e.scales||Cr)[c]||Cr;if(p.from!=null){G(p.from);le\
t g=Qe({},P[p.from],p,{key:c});g.valToPct=re(g),P[c]=g}else{d=P[c]=Qe({},c==\
j?cc:Ym,p),d.key=c;let g=d.time,_=d.range,w=En(_);if((c!=j||r==2&&!g)&&(w&&(\
_[0]==null||_[1]==null)&&(_={min:_[0]==null?cu:{mode:1,hard:_[0],soft:_[0]},\
max:_[1]==null?cu:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&_s(_))){let k=_;_=\
(M,L,$)=>L==null?Qo:ps(L,$,k)}d.range=ce(_||(g?cp:c==j?d.distr==3?fp:d.distr\
==4?mp:wc:d.distr==3?vc:d.distr==4?xc:dp)),d.auto=ce(w?!1:d.auto),d.clamp=ce\
(d.clamp||Km),d._min=d._max=null,d.valToPct=re(d)}}}G("x"),G("y"),r==1&&x.fo\
rEach(c=>{G(c.scale)}),D.forEach(c=>{G(c.scale)});for(let c in e.scales)G(c)\
;let N=P[j],U=N.distr,V,K;N.ori==0?(Vt(f,kf),V=i,K=l):(Vt(f,Sf),V=l,K=i);let\
 z={};for(let c in P){let d=P[c];(d.min!=null||d.max!=null)&&(z[c]={min:d.mi\
n,max:d.max},d.min=d.max=null)}let de=e.tzDate||(c=>new Date(Xe(c/A))),W=e.f\
mtDate||Qi,Ct=A==1?km(de):Pm(de),Ae=vu(de,wu(A==1?xm:Cm,W)),pe=ku(de,xu(Tm,W\
)),ke=[],se=o.legend=Qe({},Om,e.legend),q=o.cursor=Qe({},Em,{drag:{y:r==2}},\
e.cursor),Ue=se.show,yt=q.show,$e=se.markers;se.idxs=ke,$e.width=ce($e.width\
),$e.dash=ce($e.dash),$e.stroke=ce($e.stroke),$e.fill=ce($e.fill);let we,Zt,\
Lt,Fe=[],un=[],bn,It=!1,Mn={};if(se.live){let c=x[1]?x[1].values:null;It=c!=\
null,bn=It?c(o,1,0):{_:0};for(let d in bn)Mn[d]=Ii}if(Ue)if(we=sn("table",Af\
,f),Lt=sn("tbody",null,we),se.mount(o,we),It){Zt=sn("thead",null,we,Lt);let \
c=sn("tr",null,Zt);sn("th",null,c);for(var go in bn)sn("th",Ya,c).textConten\
t=go}else Vt(we,Vf),se.live&&Vt(we,$f);let ho={show:!0},sr={show:!1};functio\
n Dr(c,d){if(d==0&&(It||!se.live||r==2))return Qo;let p=[],g=sn("tr",Ef,Lt,L\
t.childNodes[d]);Vt(g,c.class),c.show||Vt(g,io);let _=sn("th",null,g);if($e.\
show){let M=Kt(Ff,_);if(d>0){let L=$e.width(o,d);L&&(M.style.border=L+"px "+\
$e.dash(o,d)+" "+$e.stroke(o,d)),M.style.background=$e.fill(o,d)}}let w=Kt(Y\
a,_);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.l\
abel,d>0&&($e.show||(w.style.color=c.width>0?$e.stroke(o,d):$e.fill(o,d)),bt\
("click",_,M=>{if(q._lock)return;Qn(M);let L=x.indexOf(c);if((M.ctrlKey||M.m\
etaKey)!=se.isolate){let $=x.some((E,I)=>I>0&&I!=L&&E.show);x.forEach((E,I)=\
>{I>0&&fn(I,$?I==L?ho:sr:ho,!0,ze.setSeries)})}else fn(L,{show:!c.show},!0,z\
e.setSeries)},!1),wo&&bt(tu,_,M=>{q._lock||(Qn(M),fn(x.indexOf(c),No,!0,ze.s\
etSeries))},!1));for(var k in bn){let M=sn("td",jf,g);M.textContent="--",p.p\
ush(M)}return[g,p]}let qn=new Map;function bt(c,d,p,g=!0){let _=qn.get(d)||{\
},w=q.bind[c](o,d,p,g);w&&(lo(c,d,_[c]=w),qn.set(d,_))}function yo(c,d,p){le\
t g=qn.get(d)||{};for(let _ in g)(c==null||_==c)&&(Ni(_,d,g[_]),delete g[_])\
;c==null&&qn.delete(d)}let _n=0,Hn=0,ee=0,F=0,Te=0,Be=0,bo=Te,Wn=Be,cn=ee,zn\
=F,Ot=0,qt=0,Pt=0,Xt=0;o.bbox={};let js=!1,Ar=!1,_o=!1,Gn=!1,$r=!1,Ht=!1;fun\
ction Is(c,d,p){(p||c!=o.width||d!=o.height)&&xl(c,d),Co(!1),_o=!0,Ar=!0,Po(\
)}function xl(c,d){o.width=_n=ee=c,o.height=Hn=F=d,Te=Be=0,Cd(),Pd();let p=o\
.bbox;Ot=p.left=ro(Te*_e,.5),qt=p.top=ro(Be*_e,.5),Pt=p.width=ro(ee*_e,.5),X\
t=p.height=ro(F*_e,.5)}let xd=3;function kd(){let c=!1,d=0;for(;!c;){d++;let\
 p=$d(d),g=Vd(d);c=d==xd||p&&g,c||(xl(o.width,o.height),Ar=!0)}}function Sd(\
{width:c,height:d}){Is(c,d)}o.setSize=Sd;function Cd(){let c=!1,d=!1,p=!1,g=\
!1;D.forEach((_,w)=>{if(_.show&&_._show){let{side:k,_size:M}=_,L=k%2,$=_.lab\
el!=null?_.labelSize:0,E=M+$;E>0&&(L?(ee-=E,k==3?(Te+=E,g=!0):p=!0):(F-=E,k=\
=0?(Be+=E,c=!0):d=!0))}}),Un[0]=c,Un[1]=p,Un[2]=d,Un[3]=g,ee-=Tn[1]+Tn[3],Te\
+=Tn[3],F-=Tn[2]+Tn[0],Be+=Tn[0]}function Pd(){let c=Te+ee,d=Be+F,p=Te,g=Be;\
function _(w,k){switch(w){case 1:return c+=k,c-k;case 2:return d+=k,d-k;case\
 3:return p-=k,p+k;case 0:return g-=k,g+k}}D.forEach((w,k)=>{if(w.show&&w._s\
how){let M=w.side;w._pos=_(M,w._size),w.label!=null&&(w._lpos=_(M,w.labelSiz\
e))}})}if(q.dataIdx==null){let c=q.hover,d=c.skip=new Set(c.skip??[]);d.add(\
void 0);let p=c.prox=ce(c.prox),g=c.bias??=0;q.dataIdx=(_,w,k,M)=>{if(w==0)r\
eturn k;let L=k,$=p(_,w,k,M)??Pe,E=$>=0&&$<Pe,I=N.ori==0?ee:F,Z=q.left,ye=t[\
0],ge=t[w];if(d.has(ge[k])){L=null;let ae=null,J=null,H;if(g==0||g==-1)for(H\
=k;ae==null&&H-- >0;)d.has(ge[H])||(ae=H);if(g==0||g==1)for(H=k;J==null&&H++\
<ge.length;)d.has(ge[H])||(J=H);if(ae!=null||J!=null)if(E){let Oe=ae==null?-\
1/0:V(ye[ae],N,I,0),Ie=J==null?1/0:V(ye[J],N,I,0),it=Z-Oe,Se=Ie-Z;it<=Se?it<\
=$&&(L=ae):Se<=$&&(L=J)}else L=J==null?ae:ae==null?J:k-ae<=J-k?ae:J}else E&&\
et(Z-V(ye[k],N,I,0))>$&&(L=null);return L}}let Qn=c=>{q.event=c};q.idxs=ke,q\
._lock=!1;let mt=q.points;mt.show=ce(mt.show),mt.size=ce(mt.size),mt.stroke=\
ce(mt.stroke),mt.width=ce(mt.width),mt.fill=ce(mt.fill);let dn=o.focus=Qe({}\
,e.focus||{alpha:.3},q.focus),wo=dn.prox>=0,vo=wo&&mt.one,Wt=[],xo=[],ko=[];\
function kl(c,d){let p=mt.show(o,d);if(p instanceof HTMLElement)return Vt(p,\
Df),Vt(p,c.class),yn(p,-10,-10,ee,F),v.insertBefore(p,Wt[d]),p}function Sl(c\
,d){if(r==1||d>0){let p=r==1&&P[c.scale].time,g=c.value;c.value=p?hu(g)?ku(d\
e,xu(g,W)):g||pe:g||Um,c.label=c.label||(p?jm:Fm)}if(vo||d>0){c.width=c.widt\
h==null?1:c.width,c.paths=c.paths||lp||Yf,c.fillTo=ce(c.fillTo||Zm),c.pxAlig\
n=+he(c.pxAlign,C),c.pxRound=Nu(c.pxAlign),c.stroke=ce(c.stroke||null),c.fil\
l=ce(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let p=Bm(kt(1,c.\
width),1),g=c.points=Qe({},{size:p,width:kt(1,p*.2),stroke:c.stroke,space:p*\
2,paths:ap,_stroke:null,_fill:null},c.points);g.show=ce(g.show),g.filter=ce(\
g.filter),g.fill=ce(g.fill),g.stroke=ce(g.stroke),g.paths=ce(g.paths),g.pxAl\
ign=c.pxAlign}if(Ue){let p=Dr(c,d);Fe.splice(d,0,p[0]),un.splice(d,0,p[1]),s\
e.values.push(null)}if(yt){ke.splice(d,0,null);let p=null;vo?d==0&&(p=kl(c,d\
)):d>0&&(p=kl(c,d)),Wt.splice(d,0,p),xo.splice(d,0,0),ko.splice(d,0,0)}st("a\
ddSeries",d)}function Md(c,d){d=d??x.length,c=r==1?Fi(c,d,Cu,Lu):Fi(c,d,{},R\
u),x.splice(d,0,c),Sl(x[d],d)}o.addSeries=Md;function Td(c){if(x.splice(c,1)\
,Ue){se.values.splice(c,1),un.splice(c,1);let d=Fe.splice(c,1)[0];yo(null,d.\
firstChild),d.remove()}yt&&(ke.splice(c,1),Wt.splice(c,1)[0].remove(),xo.spl\
ice(c,1),ko.splice(c,1)),st("delSeries",c)}o.delSeries=Td;let Un=[!1,!1,!1,!\
1];function Rd(c,d){if(c._show=c.show,c.show){let p=c.side%2,g=P[c.scale];g=\
=null&&(c.scale=p?x[1].scale:j,g=P[c.scale]);let _=g.time;c.size=ce(c.size),\
c.space=ce(c.space),c.rotate=ce(c.rotate),En(c.incrs)&&c.incrs.forEach(k=>{!\
Fn.has(k)&&Fn.set(k,Gu(k))}),c.incrs=ce(c.incrs||(g.distr==2?_m:_?A==1?vm:Sm\
:so)),c.splits=ce(c.splits||(_&&g.distr==1?Ct:g.distr==3?Ai:g.distr==4?Hm:qm\
)),c.stroke=ce(c.stroke),c.grid.stroke=ce(c.grid.stroke),c.ticks.stroke=ce(c\
.ticks.stroke),c.border.stroke=ce(c.border.stroke);let w=c.values;c.values=E\
n(w)&&!En(w[0])?ce(w):_?En(w)?vu(de,wu(w,W)):hu(w)?Mm(de,w):w||Ae:w||Im,c.fi\
lter=ce(c.filter||(g.distr>=3&&g.log==10?Gm:g.distr==3&&g.log==2?Qm:Wu)),c.f\
ont=Vu(c.font),c.labelFont=Vu(c.labelFont),c._size=c.size(o,null,d,0),c._spa\
ce=c._rotate=c._incrs=c._found=c._splits=c._values=null,c._size>0&&(Un[d]=!0\
,c._el=Kt(Rf,b))}}function ir(c,d,p,g){let[_,w,k,M]=p,L=d%2,$=0;return L==0&\
&(M||w)&&($=d==0&&!_||d==2&&!k?Xe(Su.size/3):0),L==1&&(_||k)&&($=d==1&&!w||d\
==3&&!M?Xe(Mu.size/2):0),$}let Cl=o.padding=(e.padding||[ir,ir,ir,ir]).map(c\
=>ce(he(c,ir))),Tn=o._padding=Cl.map((c,d)=>c(o,d,Un,0)),ut,tt=null,nt=null,\
Vr=r==1?x[0].idxs:null,en=null,lr=!1;function Pl(c,d){if(t=c??[],o.data=o._d\
ata=t,r==2){ut=0;for(let p=1;p<x.length;p++)ut+=t[p][0].length}else{t.length\
==0&&(o.data=o._data=t=[[]]),en=t[0],ut=en.length;let p=t;if(U==2){p=t.slice\
();let g=p[0]=Array(ut);for(let _=0;_<ut;_++)g[_]=_}o._data=t=p}if(Co(!0),st\
("setData"),U==2&&(_o=!0),d!==!1){let p=N;p.auto(o,lr)?qs():Ln(j,p.min,p.max\
),Gn=Gn||q.left>=0,Ht=!0,Po()}}o.setData=Pl;function qs(){lr=!0;let c,d;r==1\
&&(ut>0?(tt=Vr[0]=0,nt=Vr[1]=ut-1,c=t[0][tt],d=t[0][nt],U==2?(c=tt,d=nt):c==\
d&&(U==3?[c,d]=ys(c,c,N.log,!1):U==4?[c,d]=Hi(c,c,N.log,!1):N.time?d=c+Xe(86\
400/A):[c,d]=ps(c,d,Wi,!0))):(tt=Vr[0]=c=null,nt=Vr[1]=d=null)),Ln(j,c,d)}le\
t Er,So,Hs,Ws,zs,Gs,Qs,Us,Bs,Mt;function Ml(c,d,p,g,_,w){c??=Xa,p??=Gi,g??="\
butt",_??=Xa,w??="round",c!=Er&&(h.strokeStyle=Er=c),_!=So&&(h.fillStyle=So=\
_),d!=Hs&&(h.lineWidth=Hs=d),w!=zs&&(h.lineJoin=zs=w),g!=Gs&&(h.lineCap=Gs=g\
),p!=Ws&&h.setLineDash(Ws=p)}function Tl(c,d,p,g){d!=So&&(h.fillStyle=So=d),\
c!=Qs&&(h.font=Qs=c),p!=Us&&(h.textAlign=Us=p),g!=Bs&&(h.textBaseline=Bs=g)}\
function Js(c,d,p,g,_=0){if(g.length>0&&c.auto(o,lr)&&(d==null||d.min==null)\
){let w=he(tt,0),k=he(nt,g.length-1),M=p.min==null?Gf(g,w,k,_,c.distr==3):[p\
.min,p.max];c.min=an(c.min,p.min=M[0]),c.max=kt(c.max,p.max=M[1])}}let Rl={m\
in:null,max:null};function Ld(){for(let g in P){let _=P[g];z[g]==null&&(_.mi\
n==null||z[j]!=null&&_.auto(o,lr))&&(z[g]=Rl)}for(let g in P){let _=P[g];z[g\
]==null&&_.from!=null&&z[_.from]!=null&&(z[g]=Rl)}z[j]!=null&&Co(!0);let c={\
};for(let g in z){let _=z[g];if(_!=null){let w=c[g]=Uo(P[g],em);if(_.min!=nu\
ll)Qe(w,_);else if(g!=j||r==2)if(ut==0&&w.from==null){let k=w.range(o,null,n\
ull,g);w.min=k[0],w.max=k[1]}else w.min=Pe,w.max=-Pe}}if(ut>0){x.forEach((g,\
_)=>{if(r==1){let w=g.scale,k=z[w];if(k==null)return;let M=c[w];if(_==0){let\
 L=M.range(o,M.min,M.max,w);M.min=L[0],M.max=L[1],tt=ln(M.min,t[0]),nt=ln(M.\
max,t[0]),nt-tt>1&&(t[0][tt]<M.min&&tt++,t[0][nt]>M.max&&nt--),g.min=en[tt],\
g.max=en[nt]}else g.show&&g.auto&&Js(M,k,g,t[_],g.sorted);g.idxs[0]=tt,g.idx\
s[1]=nt}else if(_>0&&g.show&&g.auto){let[w,k]=g.facets,M=w.scale,L=k.scale,[\
$,E]=t[_],I=c[M],Z=c[L];I!=null&&Js(I,z[M],w,$,w.sorted),Z!=null&&Js(Z,z[L],\
k,E,k.sorted),g.min=k.min,g.max=k.max}});for(let g in c){let _=c[g],w=z[g];i\
f(_.from==null&&(w==null||w.min==null)){let k=_.range(o,_.min==Pe?null:_.min\
,_.max==-Pe?null:_.max,g);_.min=k[0],_.max=k[1]}}}for(let g in c){let _=c[g]\
;if(_.from!=null){let w=c[_.from];if(w.min==null)_.min=_.max=null;else{let k\
=_.range(o,w.min,w.max,g);_.min=k[0],_.max=k[1]}}}let d={},p=!1;for(let g in\
 c){let _=c[g],w=P[g];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max\
;let k=w.distr;w._min=k==3?Sn(w.min):k==4?Ci(w.min,w.asinh):k==100?w.fwd(w.m\
in):w.min,w._max=k==3?Sn(w.max):k==4?Ci(w.max,w.asinh):k==100?w.fwd(w.max):w\
.max,d[g]=p=!0}}if(p){x.forEach((g,_)=>{r==2?_>0&&d.y&&(g._paths=null):d[g.s\
cale]&&(g._paths=null)});for(let g in d)_o=!0,st("setScale",g);yt&&q.left>=0\
&&(Gn=Ht=!0)}for(let g in z)z[g]=null}function Od(c){let d=Di(tt-1,0,ut-1),p\
=Di(nt+1,0,ut-1);for(;c[d]==null&&d>0;)d--;for(;c[p]==null&&p<ut-1;)p++;retu\
rn[d,p]}function Nd(){if(ut>0){let c=x.some(d=>d._focus)&&Mt!=dn.alpha;c&&(h\
.globalAlpha=Mt=dn.alpha),x.forEach((d,p)=>{if(p>0&&d.show&&(Ll(p,!1),Ll(p,!\
0),d._paths==null)){let g=Mt;Mt!=d.alpha&&(h.globalAlpha=Mt=d.alpha);let _=r\
==2?[0,t[p][0].length-1]:Od(t[p]);d._paths=d.paths(o,p,_[0],_[1]),Mt!=g&&(h.\
globalAlpha=Mt=g)}}),x.forEach((d,p)=>{if(p>0&&d.show){let g=Mt;Mt!=d.alpha&\
&(h.globalAlpha=Mt=d.alpha),d._paths!=null&&Ol(p,!1);{let _=d._paths!=null?d\
._paths.gaps:null,w=d.points.show(o,p,tt,nt,_),k=d.points.filter(o,p,w,_);(w\
||k)&&(d.points._paths=d.points.paths(o,p,tt,nt,k),Ol(p,!0))}Mt!=g&&(h.globa\
lAlpha=Mt=g),st("drawSeries",p)}}),c&&(h.globalAlpha=Mt=1)}}function Ll(c,d)\
{let p=d?x[c].points:x[c];p._stroke=p.stroke(o,c),p._fill=p.fill(o,c)}functi\
on Ol(c,d){let p=d?x[c].points:x[c],{stroke:g,fill:_,clip:w,flags:k,_stroke:\
M=p._stroke,_fill:L=p._fill,_width:$=p.width}=p._paths;$=Me($*_e,3);let E=nu\
ll,I=$%2/2;d&&L==null&&(L=$>0?"#fff":M);let Z=p.pxAlign==1&&I>0;if(Z&&h.tran\
slate(I,I),!d){let ye=Ot-$/2,ge=qt-$/2,ae=Pt+$,J=Xt+$;E=new Path2D,E.rect(ye\
,ge,ae,J)}d?Ks(M,$,p.dash,p.cap,L,g,_,k,w):Dd(c,M,$,p.dash,p.cap,L,g,_,k,E,w\
),Z&&h.translate(-I,-I)}function Dd(c,d,p,g,_,w,k,M,L,$,E){let I=!1;L!=0&&B.\
forEach((Z,ye)=>{if(Z.series[0]==c){let ge=x[Z.series[1]],ae=t[Z.series[1]],\
J=(ge._paths||Cr).band;En(J)&&(J=Z.dir==1?J[0]:J[1]);let H,Oe=null;ge.show&&\
J&&Uf(ae,tt,nt)?(Oe=Z.fill(o,ye)||w,H=ge._paths.clip):J=null,Ks(d,p,g,_,Oe,k\
,M,L,$,E,H,J),I=!0}}),I||Ks(d,p,g,_,w,k,M,L,$,E)}let Nl=Bo|Vi;function Ks(c,\
d,p,g,_,w,k,M,L,$,E,I){Ml(c,d,p,g,_),(L||$||I)&&(h.save(),L&&h.clip(L),$&&h.\
clip($)),I?(M&Nl)==Nl?(h.clip(I),E&&h.clip(E),jr(_,k),Fr(c,w,d)):M&Vi?(jr(_,\
k),h.clip(I),Fr(c,w,d)):M&Bo&&(h.save(),h.clip(I),E&&h.clip(E),jr(_,k),h.res\
tore(),Fr(c,w,d)):(jr(_,k),Fr(c,w,d)),(L||$||I)&&h.restore()}function Fr(c,d\
,p){p>0&&(d instanceof Map?d.forEach((g,_)=>{h.strokeStyle=Er=_,h.stroke(g)}\
):d!=null&&c&&h.stroke(d))}function jr(c,d){d instanceof Map?d.forEach((p,g)\
=>{h.fillStyle=So=g,h.fill(p)}):d!=null&&c&&h.fill(d)}function Ad(c,d,p,g){l\
et _=D[c],w;if(g<=0)w=[0,0];else{let k=_._space=_.space(o,c,d,p,g),M=_._incr\
s=_.incrs(o,c,d,p,g,k);w=pp(d,p,M,g,k)}return _._found=w}function Ys(c,d,p,g\
,_,w,k,M,L,$){let E=k%2/2;C==1&&h.translate(E,E),Ml(M,k,L,$,M),h.beginPath()\
;let I,Z,ye,ge,ae=_+(g==0||g==3?-w:w);p==0?(Z=_,ge=ae):(I=_,ye=ae);for(let J\
=0;J<c.length;J++)d[J]!=null&&(p==0?I=ye=c[J]:Z=ge=c[J],h.moveTo(I,Z),h.line\
To(ye,ge));h.stroke(),C==1&&h.translate(-E,-E)}function $d(c){let d=!0;retur\
n D.forEach((p,g)=>{if(!p.show)return;let _=P[p.scale];if(_.min==null){p._sh\
ow&&(d=!1,p._show=!1,Co(!1));return}else p._show||(d=!1,p._show=!0,Co(!1));l\
et w=p.side,k=w%2,{min:M,max:L}=_,[$,E]=Ad(g,M,L,k==0?ee:F);if(E==0)return;l\
et I=_.distr==2,Z=p._splits=p.splits(o,g,M,L,$,E,I),ye=_.distr==2?Z.map(H=>e\
n[H]):Z,ge=_.distr==2?en[Z[1]]-en[Z[0]]:$,ae=p._values=p.values(o,p.filter(o\
,ye,g,E,ge),g,E,ge);p._rotate=w==2?p.rotate(o,ae,g,E):0;let J=p._size;p._siz\
e=Yt(p.size(o,ae,g,c)),J!=null&&p._size!=J&&(d=!1)}),d}function Vd(c){let d=\
!0;return Cl.forEach((p,g)=>{let _=p(o,g,Un,c);_!=Tn[g]&&(d=!1),Tn[g]=_}),d}\
function Ed(){for(let c=0;c<D.length;c++){let d=D[c];if(!d.show||!d._show)co\
ntinue;let p=d.side,g=p%2,_,w,k=d.stroke(o,c),M=p==0||p==3?-1:1,[L,$]=d._fou\
nd;if(d.label!=null){let wt=d.labelGap*M,At=Xe((d._lpos+wt)*_e);Tl(d.labelFo\
nt[0],k,"center",p==2?"top":Za),h.save(),g==1?(_=w=0,h.translate(At,Xe(qt+Xt\
/2)),h.rotate((p==3?-fs:fs)/2)):(_=Xe(Ot+Pt/2),w=At);let Kn=qu(d.label)?d.la\
bel(o,c,L,$):d.label;h.fillText(Kn,_,w),h.restore()}if($==0)continue;let E=P\
[d.scale],I=g==0?Pt:Xt,Z=g==0?Ot:qt,ye=d._splits,ge=E.distr==2?ye.map(wt=>en\
[wt]):ye,ae=E.distr==2?en[ye[1]]-en[ye[0]]:L,J=d.ticks,H=d.border,Oe=J.show?\
J.size:0,Ie=Xe(Oe*_e),it=Xe((d.alignTo==2?d._size-Oe-d.gap:d.gap)*_e),Se=d._\
rotate*-fs/180,qe=T(d._pos*_e),Nt=(Ie+it)*M,_t=qe+Nt;w=g==0?_t:0,_=g==1?_t:0\
;let zt=d.font[0],tn=d.align==1?Ho:d.align==2?xi:Se>0?Ho:Se<0?xi:g==0?"cente\
r":p==3?xi:Ho,pn=Se||g==1?"middle":p==2?"top":Za;Tl(zt,k,tn,pn);let Dt=d.fon\
t[1]*d.lineGap,Gt=ye.map(wt=>T(a(wt,E,I,Z))),nn=d._values;for(let wt=0;wt<nn\
.length;wt++){let At=nn[wt];if(At!=null){g==0?_=Gt[wt]:w=Gt[wt],At=""+At;let\
 Kn=At.indexOf(\`
\`)==-1?[At]:At.split(/\\n/gm);for(let vt=0;vt<Kn.length;vt++){let Yl=Kn[vt]\
;Se?(h.save(),h.translate(_,w+vt*Dt),h.rotate(Se),h.fillText(Yl,0,0),h.resto\
re()):h.fillText(Yl,_,w+vt*Dt)}}}J.show&&Ys(Gt,J.filter(o,ge,c,$,ae),g,p,qe,\
Ie,Me(J.width*_e,3),J.stroke(o,c),J.dash,J.cap);let gn=d.grid;gn.show&&Ys(Gt\
,gn.filter(o,ge,c,$,ae),g,g==0?2:1,g==0?qt:Ot,g==0?Xt:Pt,Me(gn.width*_e,3),g\
n.stroke(o,c),gn.dash,gn.cap),H.show&&Ys([qe],[1],g==0?1:0,g==0?1:2,g==1?qt:\
Ot,g==1?Xt:Pt,Me(H.width*_e,3),H.stroke(o,c),H.dash,H.cap)}st("drawAxes")}fu\
nction Co(c){x.forEach((d,p)=>{p>0&&(d._paths=null,c&&(r==1?(d.min=null,d.ma\
x=null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let Ir=!1,Zs=!1,ar=\
[];function Fd(){Zs=!1;for(let c=0;c<ar.length;c++)st(...ar[c]);ar.length=0}\
function Po(){Ir||(lm(Dl),Ir=!0)}function jd(c,d=!1){Ir=!0,Zs=d,c(o),Dl(),d&\
&ar.length>0&&queueMicrotask(Fd)}o.batch=jd;function Dl(){if(js&&(Ld(),js=!1\
),_o&&(kd(),_o=!1),Ar){if(De(y,Ho,Te),De(y,"top",Be),De(y,vr,ee),De(y,xr,F),\
De(v,Ho,Te),De(v,"top",Be),De(v,vr,ee),De(v,xr,F),De(b,vr,_n),De(b,xr,Hn),m.\
width=Xe(_n*_e),m.height=Xe(Hn*_e),D.forEach(({_el:c,_show:d,_size:p,_pos:g,\
side:_})=>{if(c!=null)if(d){let w=_===3||_===0?p:0,k=_%2==1;De(c,k?"left":"t\
op",g-w),De(c,k?"width":"height",p),De(c,k?"top":"left",k?Be:Te),De(c,k?"hei\
ght":"width",k?F:ee),Oi(c,io)}else Vt(c,io)}),Er=So=Hs=zs=Gs=Qs=Us=Bs=Ws=nul\
l,Mt=1,dr(!0),Te!=bo||Be!=Wn||ee!=cn||F!=zn){Co(!1);let c=ee/cn,d=F/zn;if(yt\
&&!Gn&&q.left>=0){q.left*=c,q.top*=d,Mo&&yn(Mo,Xe(q.left),0,ee,F),To&&yn(To,\
0,Xe(q.top),ee,F);for(let p=0;p<Wt.length;p++){let g=Wt[p];g!=null&&(xo[p]*=\
c,ko[p]*=d,yn(g,Yt(xo[p]),Yt(ko[p]),ee,F))}}if(Le.show&&!$r&&Le.left>=0&&Le.\
width>0){Le.left*=c,Le.width*=c,Le.top*=d,Le.height*=d;for(let p in ri)De(Oo\
,p,Le[p])}bo=Te,Wn=Be,cn=ee,zn=F}st("setSize"),Ar=!1}_n>0&&Hn>0&&(h.clearRec\
t(0,0,m.width,m.height),st("drawClear"),Q.forEach(c=>c()),st("draw")),Le.sho\
w&&$r&&(qr(Le),$r=!1),yt&&Gn&&(Jn(null,!0,!1),Gn=!1),se.show&&se.live&&Ht&&(\
ni(),Ht=!1),u||(u=!0,o.status=1,st("ready")),lr=!1,Ir=!1}o.redraw=(c,d)=>{_o\
=d||!1,c!==!1?Ln(j,N.min,N.max):Po()};function Xs(c,d){let p=P[c];if(p.from=\
=null){if(ut==0){let g=p.range(o,d.min,d.max,c);d.min=g[0],d.max=g[1]}if(d.m\
in>d.max){let g=d.min;d.min=d.max,d.max=g}if(ut>1&&d.min!=null&&d.max!=null&\
&d.max-d.min<1e-16)return;c==j&&p.distr==2&&ut>0&&(d.min=ln(d.min,t[0]),d.ma\
x=ln(d.max,t[0]),d.min==d.max&&d.max++),z[c]=d,js=!0,Po()}}o.setScale=Xs;let\
 ei,ti,Mo,To,Al,$l,Ro,Lo,Vl,El,Re,Ve,Rn=!1,ct=q.drag,ot=ct.x,rt=ct.y;yt&&(q.\
x&&(ei=Kt(Of,v)),q.y&&(ti=Kt(Nf,v)),N.ori==0?(Mo=ei,To=ti):(Mo=ti,To=ei),Re=\
q.left,Ve=q.top);let Le=o.select=Qe({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),Oo=Le.show?Kt(Lf,Le.over?v:y):null;function qr(c,d){if(Le.\
show){for(let p in c)Le[p]=c[p],p in ri&&De(Oo,p,c[p]);d!==!1&&st("setSelect\
")}}o.setSelect=qr;function Id(c){if(x[c].show)Ue&&Oi(Fe[c],io);else if(Ue&&\
Vt(Fe[c],io),yt){let p=vo?Wt[0]:Wt[c];p!=null&&yn(p,-10,-10,ee,F)}}function \
Ln(c,d,p){Xs(c,{min:d,max:p})}function fn(c,d,p,g){d.focus!=null&&Gd(c),d.sh\
ow!=null&&x.forEach((_,w)=>{w>0&&(c==w||c==null)&&(_.show=d.show,Id(w),r==2?\
(Ln(_.facets[0].scale,null,null),Ln(_.facets[1].scale,null,null)):Ln(_.scale\
,null,null),Po())}),p!==!1&&st("setSeries",c,d),g&&fr("setSeries",o,c,d)}o.s\
etSeries=fn;function qd(c,d){Qe(B[c],d)}function Hd(c,d){c.fill=ce(c.fill||n\
ull),c.dir=he(c.dir,-1),d=d??B.length,B.splice(d,0,c)}function Wd(c){c==null\
?B.length=0:B.splice(c,1)}o.addBand=Hd,o.setBand=qd,o.delBand=Wd;function zd\
(c,d){x[c].alpha=d,yt&&Wt[c]!=null&&(Wt[c].style.opacity=d),Ue&&Fe[c]&&(Fe[c\
].style.opacity=d)}let wn,On,Bn,No={focus:!0};function Gd(c){if(c!=Bn){let d\
=c==null,p=dn.alpha!=1;x.forEach((g,_)=>{if(r==1||_>0){let w=d||_==0||_==c;g\
._focus=d?null:w,p&&zd(_,w?1:dn.alpha)}}),Bn=c,p&&Po()}}Ue&&wo&&bt(nu,we,c=>\
{q._lock||(Qn(c),Bn!=null&&fn(null,No,!0,ze.setSeries))});function mn(c,d,p)\
{let g=P[d];p&&(c=c/_e-(g.ori==1?Be:Te));let _=ee;g.ori==1&&(_=F,c=_-c),g.di\
r==-1&&(c=_-c);let w=g._min,k=g._max,M=c/_,L=w+(k-w)*M,$=g.distr;return $==3\
?Go(10,L):$==4?Jf(L,g.asinh):$==100?g.bwd(L):L}function Qd(c,d){let p=mn(c,j\
,d);return ln(p,t[0],tt,nt)}o.valToIdx=c=>ln(c,t[0]),o.posToIdx=Qd,o.posToVa\
l=mn,o.valToPos=(c,d,p)=>P[d].ori==0?i(c,P[d],p?Pt:ee,p?Ot:0):l(c,P[d],p?Xt:\
F,p?qt:0),o.setCursor=(c,d,p)=>{Re=c.left,Ve=c.top,Jn(null,d,p)};function Fl\
(c,d){De(Oo,Ho,Le.left=c),De(Oo,vr,Le.width=d)}function jl(c,d){De(Oo,"top",\
Le.top=c),De(Oo,xr,Le.height=d)}let ur=N.ori==0?Fl:jl,cr=N.ori==1?Fl:jl;func\
tion Ud(){if(Ue&&se.live)for(let c=r==2?1:0;c<x.length;c++){if(c==0&&It)cont\
inue;let d=se.values[c],p=0;for(let g in d)un[c][p++].firstChild.nodeValue=d\
[g]}}function ni(c,d){if(c!=null&&(c.idxs?c.idxs.forEach((p,g)=>{ke[g]=p}):X\
f(c.idx)||ke.fill(c.idx),se.idx=ke[0]),Ue&&se.live){for(let p=0;p<x.length;p\
++)(p>0||r==1&&!It)&&Bd(p,ke[p]);Ud()}Ht=!1,d!==!1&&st("setLegend")}o.setLeg\
end=ni;function Bd(c,d){let p=x[c],g=c==0&&U==2?en:t[c],_;It?_=p.values(o,c,\
d)??Mn:(_=p.value(o,d==null?null:g[d],c,d),_=_==null?Mn:{_}),se.values[c]=_}\
function Jn(c,d,p){Vl=Re,El=Ve,[Re,Ve]=q.move(o,Re,Ve),q.left=Re,q.top=Ve,yt\
&&(Mo&&yn(Mo,Xe(Re),0,ee,F),To&&yn(To,0,Xe(Ve),ee,F));let g,_=tt>nt;wn=Pe,On\
=null;let w=N.ori==0?ee:F,k=N.ori==1?ee:F;if(Re<0||ut==0||_){g=q.idx=null;fo\
r(let M=0;M<x.length;M++){let L=Wt[M];L!=null&&yn(L,-10,-10,ee,F)}wo&&fn(nul\
l,No,!0,c==null&&ze.setSeries),se.live&&(ke.fill(g),Ht=!0)}else{let M,L,$;r=\
=1&&(M=N.ori==0?Re:Ve,L=mn(M,j),g=q.idx=ln(L,t[0],tt,nt),$=V(t[0][g],N,w,0))\
;let E=-10,I=-10,Z=0,ye=0,ge=!0,ae="",J="";for(let H=r==2?1:0;H<x.length;H++\
){let Oe=x[H],Ie=ke[H],it=Ie==null?null:r==1?t[H][Ie]:t[H][1][Ie],Se=q.dataI\
dx(o,H,g,L),qe=Se==null?null:r==1?t[H][Se]:t[H][1][Se];if(Ht=Ht||qe!=it||Se!\
=Ie,ke[H]=Se,H>0&&Oe.show){let Nt=Se==null?-10:Se==g?$:V(r==1?t[0][Se]:t[H][\
0][Se],N,w,0),_t=qe==null?-10:K(qe,r==1?P[Oe.scale]:P[Oe.facets[1].scale],k,\
0);if(wo&&qe!=null){let zt=N.ori==1?Re:Ve,tn=et(dn.dist(o,H,Se,_t,zt));if(tn\
<wn){let pn=dn.bias;if(pn!=0){let Dt=mn(zt,Oe.scale),Gt=qe>=0?1:-1,nn=Dt>=0?\
1:-1;nn==Gt&&(nn==1?pn==1?qe>=Dt:qe<=Dt:pn==1?qe<=Dt:qe>=Dt)&&(wn=tn,On=H)}e\
lse wn=tn,On=H}}if(Ht||vo){let zt,tn;N.ori==0?(zt=Nt,tn=_t):(zt=_t,tn=Nt);le\
t pn,Dt,Gt,nn,gn,wt,At=!0,Kn=mt.bbox;if(Kn!=null){At=!1;let vt=Kn(o,H);Gt=vt\
.left,nn=vt.top,pn=vt.width,Dt=vt.height}else Gt=zt,nn=tn,pn=Dt=mt.size(o,H)\
;if(wt=mt.fill(o,H),gn=mt.stroke(o,H),vo)H==On&&wn<=dn.prox&&(E=Gt,I=nn,Z=pn\
,ye=Dt,ge=At,ae=wt,J=gn);else{let vt=Wt[H];vt!=null&&(xo[H]=Gt,ko[H]=nn,uu(v\
t,pn,Dt,At),lu(vt,wt,gn),yn(vt,Yt(Gt),Yt(nn),ee,F))}}}}if(vo){let H=dn.prox,\
Oe=Bn==null?wn<=H:wn>H||On!=Bn;if(Ht||Oe){let Ie=Wt[0];Ie!=null&&(xo[0]=E,ko\
[0]=I,uu(Ie,Z,ye,ge),lu(Ie,ae,J),yn(Ie,Yt(E),Yt(I),ee,F))}}}if(Le.show&&Rn)i\
f(c!=null){let[M,L]=ze.scales,[$,E]=ze.match,[I,Z]=c.cursor.sync.scales,ye=c\
.cursor.drag;if(ot=ye._x,rt=ye._y,ot||rt){let{left:ge,top:ae,width:J,height:\
H}=c.select,Oe=c.scales[I].ori,Ie=c.posToVal,it,Se,qe,Nt,_t,zt=M!=null&&$(M,\
I),tn=L!=null&&E(L,Z);zt&&ot?(Oe==0?(it=ge,Se=J):(it=ae,Se=H),qe=P[M],Nt=V(I\
e(it,I),qe,w,0),_t=V(Ie(it+Se,I),qe,w,0),ur(an(Nt,_t),et(_t-Nt))):ur(0,w),tn\
&&rt?(Oe==1?(it=ge,Se=J):(it=ae,Se=H),qe=P[L],Nt=K(Ie(it,Z),qe,k,0),_t=K(Ie(\
it+Se,Z),qe,k,0),cr(an(Nt,_t),et(_t-Nt))):cr(0,k)}else si()}else{let M=et(Vl\
-Al),L=et(El-$l);if(N.ori==1){let Z=M;M=L,L=Z}ot=ct.x&&M>=ct.dist,rt=ct.y&&L\
>=ct.dist;let $=ct.uni;$!=null?ot&&rt&&(ot=M>=$,rt=L>=$,!ot&&!rt&&(L>M?rt=!0\
:ot=!0)):ct.x&&ct.y&&(ot||rt)&&(ot=rt=!0);let E,I;ot&&(N.ori==0?(E=Ro,I=Re):\
(E=Lo,I=Ve),ur(an(E,I),et(I-E)),rt||cr(0,k)),rt&&(N.ori==1?(E=Ro,I=Re):(E=Lo\
,I=Ve),cr(an(E,I),et(I-E)),ot||ur(0,w)),!ot&&!rt&&(ur(0,0),cr(0,0))}if(ct._x\
=ot,ct._y=rt,c==null){if(p){if(Kl!=null){let[M,L]=ze.scales;ze.values[0]=M!=\
null?mn(N.ori==0?Re:Ve,M):null,ze.values[1]=L!=null?mn(N.ori==1?Re:Ve,L):nul\
l}fr(ki,o,Re,Ve,ee,F,g)}if(wo){let M=p&&ze.setSeries,L=dn.prox;Bn==null?wn<=\
L&&fn(On,No,!0,M):wn>L?fn(null,No,!0,M):On!=Bn&&fn(On,No,!0,M)}}Ht&&(se.idx=\
g,ni()),d!==!1&&st("setCursor")}let Nn=null;Object.defineProperty(o,"rect",{\
get(){return Nn==null&&dr(!1),Nn}});function dr(c=!1){c?Nn=null:(Nn=v.getBou\
ndingClientRect(),st("syncRect",Nn))}function Il(c,d,p,g,_,w,k){q._lock||Rn&\
&c!=null&&c.movementX==0&&c.movementY==0||(oi(c,d,p,g,_,w,k,!1,c!=null),c!=n\
ull?Jn(null,!0,!0):Jn(d,!0,!1))}function oi(c,d,p,g,_,w,k,M,L){if(Nn==null&&\
dr(!1),Qn(c),c!=null)p=c.clientX-Nn.left,g=c.clientY-Nn.top;else{if(p<0||g<0\
){Re=-10,Ve=-10;return}let[$,E]=ze.scales,I=d.cursor.sync,[Z,ye]=I.values,[g\
e,ae]=I.scales,[J,H]=ze.match,Oe=d.axes[0].side%2==1,Ie=N.ori==0?ee:F,it=N.o\
ri==1?ee:F,Se=Oe?w:_,qe=Oe?_:w,Nt=Oe?g:p,_t=Oe?p:g;if(ge!=null?p=J($,ge)?a(Z\
,P[$],Ie,0):-10:p=Ie*(Nt/Se),ae!=null?g=H(E,ae)?a(ye,P[E],it,0):-10:g=it*(_t\
/qe),N.ori==1){let zt=p;p=g,g=zt}}L&&(d==null||d.cursor.event.type==ki)&&((p\
<=1||p>=ee-1)&&(p=ro(p,ee)),(g<=1||g>=F-1)&&(g=ro(g,F))),M?(Al=p,$l=g,[Ro,Lo\
]=q.move(o,p,g)):(Re=p,Ve=g)}let ri={width:0,height:0,left:0,top:0};function\
 si(){qr(ri,!1)}let ql,Hl,Wl,zl;function Gl(c,d,p,g,_,w,k){Rn=!0,ot=rt=ct._x\
=ct._y=!1,oi(c,d,p,g,_,w,k,!0,!1),c!=null&&(bt(Si,Ri,Ql,!1),fr(eu,o,Ro,Lo,ee\
,F,null));let{left:M,top:L,width:$,height:E}=Le;ql=M,Hl=L,Wl=$,zl=E}function\
 Ql(c,d,p,g,_,w,k){Rn=ct._x=ct._y=!1,oi(c,d,p,g,_,w,k,!1,!0);let{left:M,top:\
L,width:$,height:E}=Le,I=$>0||E>0,Z=ql!=M||Hl!=L||Wl!=$||zl!=E;if(I&&Z&&qr(L\
e),ct.setScale&&I&&Z){let ye=M,ge=$,ae=L,J=E;if(N.ori==1&&(ye=L,ge=E,ae=M,J=\
$),ot&&Ln(j,mn(ye,j),mn(ye+ge,j)),rt)for(let H in P){let Oe=P[H];H!=j&&Oe.fr\
om==null&&Oe.min!=Pe&&Ln(H,mn(ae+J,H),mn(ae,H))}si()}else q.lock&&(q._lock=!\
q._lock,Jn(d,!0,c!=null));c!=null&&(yo(Si,Ri),fr(Si,o,Re,Ve,ee,F,null))}func\
tion Jd(c,d,p,g,_,w,k){if(q._lock)return;Qn(c);let M=Rn;if(Rn){let L=!0,$=!0\
,E=10,I,Z;N.ori==0?(I=ot,Z=rt):(I=rt,Z=ot),I&&Z&&(L=Re<=E||Re>=ee-E,$=Ve<=E|\
|Ve>=F-E),I&&L&&(Re=Re<Ro?0:ee),Z&&$&&(Ve=Ve<Lo?0:F),Jn(null,!0,!0),Rn=!1}Re\
=-10,Ve=-10,ke.fill(null),Jn(null,!0,!0),M&&(Rn=M)}function Ul(c,d,p,g,_,w,k\
){q._lock||(Qn(c),qs(),si(),c!=null&&fr(ou,o,Re,Ve,ee,F,null))}function Bl()\
{D.forEach(gp),Is(o.width,o.height,!0)}lo(ms,zo,Bl);let Do={};Do.mousedown=G\
l,Do.mousemove=Il,Do.mouseup=Ql,Do.dblclick=Ul,Do.setSeries=(c,d,p,g)=>{let \
_=ze.match[2];p=_(o,d,p),p!=-1&&fn(p,g,!0,!1)},yt&&(bt(eu,v,Gl),bt(ki,v,Il),\
bt(tu,v,c=>{Qn(c),dr(!1)}),bt(nu,v,Jd),bt(ou,v,Ul),Ei.add(o),o.syncRect=dr);\
let Hr=o.hooks=e.hooks||{};function st(c,d,p){Zs?ar.push([c,d,p]):c in Hr&&H\
r[c].forEach(g=>{g.call(null,o,d,p)})}(e.plugins||[]).forEach(c=>{for(let d \
in c.hooks)Hr[d]=(Hr[d]||[]).concat(c.hooks[d])});let Jl=(c,d,p)=>p,ze=Qe({k\
ey:null,setSeries:!1,filters:{pub:pu,sub:pu},scales:[j,x[1]?x[1].scale:null]\
,match:[gu,gu,Jl],values:[null,null]},q.sync);ze.match.length==2&&ze.match.p\
ush(Jl),q.sync=ze;let Kl=ze.key,ii=dc(Kl);function fr(c,d,p,g,_,w,k){ze.filt\
ers.pub(c,d,p,g,_,w,k)&&ii.pub(c,d,p,g,_,w,k)}ii.sub(o);function Kd(c,d,p,g,\
_,w,k){ze.filters.sub(c,d,p,g,_,w,k)&&Do[c](null,d,p,g,_,w,k)}o.pub=Kd;funct\
ion Yd(){ii.unsub(o),Ei.delete(o),qn.clear(),Ni(ms,zo,Bl),f.remove(),we?.rem\
ove(),st("destroy")}o.destroy=Yd;function li(){st("init",e,t),Pl(t||e.data,!\
1),z[j]?Xs(j,z[j]):qs(),$r=Le.show&&(Le.width>0||Le.height>0),Gn=Ht=!0,Is(e.\
width,e.height)}return x.forEach(Sl),D.forEach(Rd),n?n instanceof HTMLElemen\
t?(n.appendChild(f),li()):n(o,li):li(),o}dt.assign=Qe;dt.fmtNum=zi;dt.rangeN\
um=ps;dt.rangeLog=ys;dt.rangeAsinh=Hi;dt.orient=uo;dt.pxRatio=_e;dt.join=im;\
dt.fmtDate=Qi,dt.tzDate=ym;dt.sync=dc;{dt.addGap=Xm,dt.clipGaps=ws;let e=dt.\
paths={points:yc};e.linear=_c,e.stepped=np,e.bars=op,e.spline=sp}var Xi=50,h\
p=new Intl.Collator("en",{numeric:!0});function ft(e){let{title:t,columns:n,\
rows:o,idOf:r,head:i=kc}=e;return o===void 0&&e.hasFailed===!0?null:o?.lengt\
h?s("table",{"aria-label":t,children:[s("thead",{children:s("tr",{children:n\
.map(i)})}),s("tbody",{children:o.map(l=>s("tr",{class:r(l)===e.chosenId?"ch\
osen":void 0,children:n.map(({title:a,cell:u,kind:f},m)=>m===0?s("th",{scope\
:"row",class:f,children:u(l)}):s("td",{class:f,"data-title":a,children:u(l)}\
))},r(l)))})]}):s("p",{class:"empty",children:o===void 0?"Loading\\u2026":e.\
empty})}function kc({title:e,kind:t}){return s("th",{scope:"col",class:t,chi\
ldren:e})}function St(e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:i=\
"",sort:l=e.order}=ie.value.query,a=vn(()=>{let m=i.trim().toLowerCase(),h=o\
?.filter(b=>r(b).toLowerCase().includes(m));return h&&yp(h,n,l)},[o,i,l]),u=\
a&&el(a),f=s(O,{children:[s("input",{type:"search",placeholder:"Filter","ari\
a-label":\`Filter \${t.toLowerCase()}\`,value:i,onInput:m=>Ut(ue({search:m.c\
urrentTarget.value,page:""}),"replace")}),e.tools]});return s(fe,{title:t,to\
ols:f,children:[s(ft,{...e,rows:u?.rows,empty:o?.length===0?e.empty:"Nothing\
 matches the filter.",head:m=>bp(m,l)}),u?.foot]})}function el(e){let t=Math\
.ceil(e.length/Xi),n=Math.max(1,Math.min(to(ie.value.query.page??"")??1,t)),\
o=t>1&&s("div",{class:"card-foot",children:[s("span",{class:"note",children:\
["Page ",S(n)," of ",S(t)]}),s(We,{to:n>1&&ue({page:n-1}),children:"Previous\
"}),s(We,{to:n<t&&ue({page:n+1}),children:"Next"})]});return{rows:e.slice((n\
-1)*Xi,n*Xi),foot:o}}function yp(e,t,n){let{rank:o=()=>0}=t.find(({title:l})\
=>l===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=(l,a)=>typeof l=="s\
tring"?hp.compare(l,String(a)):Number(a)-l;return e.map(l=>({row:l,place:o(l\
)})).sort((l,a)=>r*i(l.place,a.place)).map(({row:l})=>l)}function bp(e,t){le\
t{title:n,kind:o,rank:r}=e;if(r===void 0)return kc(e);let l=t===n==(n==="Nam\
e")?"ascending":"descending",a=t===n||t===\`-\${n}\`;return s("th",{scope:"c\
ol",class:\`sorts \${o??""}\`,"aria-sort":a?l:void 0,children:s("a",{href:ue\
({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}var Cc=150,_p=3e4,Sc=matc\
hMedia("(prefers-color-scheme: dark)");function co(e){let{title:t,lines:n,po\
ints:o=[],format:r}=e,i=Je(null),l=Je(void 0),[a,u]=oe(void 0);pt(()=>{if(i.\
current===null)return;let y=l.current=new dt(vp(e,u),[[]],i.current),v=new R\
esizeObserver(([T])=>{y.setSize({width:T?.contentRect.width??0,height:Cc})})\
;v.observe(i.current);let C=()=>y.redraw();return Sc.addEventListener("chang\
e",C),()=>{Sc.removeEventListener("change",C),v.disconnect(),y.destroy()}},[\
]),pt(()=>{let y=n.map((v,C)=>o.map(T=>T.values[C]??null));l.current?.setDat\
a([o.map(({atMs:v})=>v),...y])},[o]);let f=o[a??o.length-1],m=n.map(([y,v],C\
)=>s("span",{class:\`key \${v}\`,children:[y," ",s("b",{children:Ce(f?.value\
s[C],r)})]})),h=a!==void 0&&f&&s("span",{class:"note",children:$n(f.atMs)}),\
b=o.every(({values:y})=>y.every(v=>v===null));return s(fe,{title:t,tools:[h,\
...m],children:[s("div",{class:"plot",role:"img","aria-label":\`\${t} in the\
 last five minutes\`,children:[s("div",{ref:i}),b&&s("p",{class:"note",child\
ren:"Nothing measured yet"})]}),e.children&&s("p",{class:"note below",childr\
en:e.children}),s(wp,{...e})]})}function wp({title:e,lines:t,points:n=[],for\
mat:o}){let[r,i]=oe(!1),l=[{title:"Time",cell:({atMs:a})=>$n(a)},...t.map(([\
a],u)=>({title:a,kind:"number",cell:({values:f})=>Ce(f[u],o)}))];return s("d\
etails",{"aria-label":\`\${e} as a table\`,onToggle:a=>i(a.currentTarget.ope\
n),children:[s("summary",{children:"Show as a table"}),r&&s(ft,{title:\`\${e\
}: the means of ten seconds, newest first\`,columns:l,rows:Ha(n,1e4),idOf:({\
atMs:a})=>a,empty:"Nothing measured yet"})]})}function vp({lines:e,format:t}\
,n){let o=i=>getComputedStyle(document.body).getPropertyValue(\`--\${i}\`),r\
={stroke:()=>o("muted"),font:\`11px \${o("sans")}\`,ticks:{show:!1}};return{\
width:300,height:Cc,ms:1,padding:[10,28,0,0],legend:{show:!1},cursor:{y:!1,d\
rag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:i})=>n(i.idx??void 0)]},scales:{\
x:{range:({data:[i]})=>{let l=i[i.length-1]??0;return[Math.min(i[0]??0,l-_p)\
,l]}},y:{range:(i,l,a)=>[0,qa(Math.max(2,a))]}},axes:[{...r,size:26,space:90\
,grid:{show:!1},values:(i,l)=>l.map($n)},{...r,size:62,grid:{stroke:()=>o("l\
ine"),width:1},splits:(i,l,a,u)=>[0,u/2,u],values:(i,l)=>l.map(t)}],series:[\
{},...e.map(([,i])=>({stroke:()=>o(i),width:2,points:{show:!1},...e.length==\
=1&&{fill:()=>\`\${o(i)}22\`}}))]}}var Pc={records:100,seconds:5},xp=6e4;fun\
ction tl(e){return e.skipped-(e.erased??0)}function Mc(e){let{active:t,activ\
eMax:n=0,startsMax:o=0,hasStartsLeft:r=!1}=e;return n>0&&t>=n||o>0&&!r}funct\
ion Tc(e){let t=e.filter(({paused:r})=>!r),n=({waiting:r,workers:i})=>r>0&&i\
.length===0,o=t.filter(r=>!n(r)&&r.oldestMs>=xp);return{dead:e.filter(({dead\
:r})=>r>0),skipped:e.filter(r=>tl(r)>0),paused:e.filter(({paused:r})=>r),uns\
erved:t.filter(n),limited:o.filter(Mc),slow:o.filter(r=>!Mc(r))}}function Rc\
({lag:e,deleted:t=0},n){return t>0?"deleted":e>=Math.max(Pc.records,Pc.secon\
ds*n)?"behind":void 0}function Ss(e,t){let n=new Set(e.map(({log:o,name:r})=\
>\`\${o}/\${r}\`));return e.filter(({log:o,name:r})=>{for(let i=t(o)-1;i>0;i\
-=1)if(!n.has(\`\${xa(o,i)}/\${r}\`))return!0;return!1})}function Tr(...e){l\
et{paused:t,unserved:n,slow:o,limited:r,...i}=Tc(e),l=le(i.dead,f=>f.dead),a\
=le(i.skipped,tl),u=[];if(l>0&&u.push({tone:"bad",text:ve(l,"dead job")}),a>\
0&&u.push({tone:"bad",text:ve(a,"skipped job")}),t.length>0&&u.push({tone:"w\
arn",text:"Paused"}),n.length>0&&u.push({tone:"warn",text:"No workers"}),o.l\
ength>0){let f=Math.max(...o.map(m=>m.oldestMs));u.push({tone:"warn",text:\`\
Jobs wait \${gt(f)}\`})}if(r.length>0){let f=Math.max(...r.map(m=>m.oldestMs\
));u.push({tone:"plain",text:\`Limited: jobs wait \${gt(f)}\`})}return u}fun\
ction Cs(e,t){let n=Rc(e,t??0);return n==="deleted"?[{tone:"bad",text:"Unrea\
d records deleted"}]:n==="behind"?[{tone:"warn",text:"Reader behind"}]:[]}fu\
nction Zo(e){return e.some(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}fun\
ction Ps(e){let t=Mr(e,({name:n})=>Ke(n));return new Map([...t].map(([n,o])=\
>[n,le(o,r=>r.rate??0)]))}function Rr(e,t){return Cs(e,le(e.topics,({topic:n\
})=>t.get(n)??0))}var nl={tone:"warn",text:"Queue misses partitions"};functi\
on Lc(e,t,n){let o=Mr(t??[],({log:l})=>Ke(l)),r=Mr(n??[],({log:l})=>Ke(l)),i\
=t!==void 0&&n!==void 0;return Array.from(Mr(e,l=>Ke(l.name)),([l,a])=>{let[\
u]=a,f=u.rate===null?null:le(a,y=>y.rate??0),m=kp(o.get(l)??[]),h=r.get(l)??\
[],b=Ss(h,y=>y===l?a.length:1);return{name:l,id:u.id,rate:f,slowest:m,isChec\
ked:i,partitions:a.length,records:le(a,y=>y.endOffset-y.startOffset),hasHole\
s:a.some(Bt),bytes:le(a,y=>y.bytes),concerns:[...Tr(...h),...b.length>0?[nl]\
:[],...m===void 0?[]:Cs(m,f)]}})}function kp(e){return Array.from(Mr(e,({nam\
e:n})=>n).values(),n=>({...n[0],lag:le(n,({lag:o})=>o),deleted:le(n,({delete\
d:o=0})=>o)})).sort((n,o)=>o.deleted-n.deleted||o.lag-n.lag)[0]}function Mr(\
e,t){let n=new Map;for(let o of e){let r=t(o),i=n.get(r);i===void 0?n.set(r,\
[o]):i.push(o)}return n}var Xo=1440*60*1e3,ol={activeMax:0,startsMax:0,start\
sPerMs:1e3,only:"all"},Oc={attempts:5,backoffMs:1e3,backoffMsMax:6e5,leaseMs\
:1e4,deadMs:14*Xo,order:"key",paused:!1},Nc={attempts:{minimum:1,maximum:1e3\
},backoffMs:{minimum:0,maximum:Xo},backoffMsMax:{minimum:0,maximum:Xo},lease\
Ms:{minimum:100,maximum:36e5},deadMs:{minimum:1,maximum:36500*Xo},activeMax:\
{minimum:0,maximum:1e6},startsMax:{minimum:0,maximum:1e9},startsPerMs:{minim\
um:1,maximum:Xo},delayMs:{minimum:0,maximum:366*Xo},max:{minimum:0,maximum:1\
e3},concurrency:{minimum:1,maximum:1e3},waitMs:{minimum:0,maximum:6e4},limit\
:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var Ms=Object.entrie\
s({days:864e5,h:36e5,min:6e4,s:1e3,ms:1}),Sp=Object.entries({GiB:2**30,MiB:2\
**20,KiB:2**10,B:1}),Dc=[[!1,"off"],[!0,"on"]],Ac={range:{minimum:0,maximum:\
31536e7},units:Ms},sl=[{name:"retentionMs",title:"Retention by age",range:{m\
inimum:1e3,maximum:31536e7},units:Ms,hasNoLimit:!0},{name:"retentionBytes",t\
itle:"Retention by size",range:{minimum:2**20,maximum:2**50},units:Sp,hasNoL\
imit:!0},{name:"keys",title:"Index by key",choices:Dc},{name:"compact",title\
:"Compaction",choices:Dc},{name:"compactAfterMs",title:"Compact after",...Ac\
},{name:"tombstoneMs",title:"Tombstones stay",...Ac}];function jn(e,t){let n\
=e.includes("Ms"),o=Nc[e];return{name:e,title:t,range:o,hasNoLimit:!n&&o.min\
imum===0,...n&&{units:Ms}}}var il=[jn("attempts","Attempts"),jn("leaseMs","L\
ease"),jn("backoffMs","First backoff"),jn("backoffMsMax","Longest backoff"),\
jn("deadMs","Dead jobs stay"),jn("activeMax","Most active jobs"),jn("startsM\
ax","Most starts"),jn("startsPerMs","Period of the starts"),{name:"order",ti\
tle:"Order",choices:[["key","by key"],["none","none"]]},{name:"only",title:"\
Jobs of a key",choices:[["all","all"],["newest","only the newest"]]}];functi\
on ll(e,t=[]){return t.find(([,n])=>e%n===0)??["",1]}function Pn(e){return r\
l(e,Ms)}function rl(e,t){let[n,o]=ll(e,e===0?[]:t);return\`\${S(e/o)} \${e==\
=o?n.replace("days","day"):n}\`.trim()}function $c(e,t,n){let o={};for(let r\
 of e){let{name:i}=r,l=n(i).trim(),a="choices"in r?r.choices.find(([f])=>Str\
ing(f)===l)?.[0]:Number(l)*Number(n(\`\${i}-unit\`)||1);if(l===""||a===void \
0||a===t[i])continue;let u="range"in r?Cp(r,Number(a)):void 0;if(u!==void 0)\
return u;o[i]=typeof a=="number"?Math.round(a):a}return o}function Cp(e,t){l\
et{title:n,range:o,units:r,hasNoLimit:i=!1}=e;if((r!==void 0||Number.isInteg\
er(t))&&t>=o.minimum&&t<=o.maximum||t===0&&i)return;let a=\`from \${rl(o.min\
imum,r)} to \${rl(o.maximum,r)}\`;return\`\${n} must be \${i&&o.minimum>0?"0\
, or ":""}\${a}.\`}function er(e){return ne(e,async(t,n)=>{let o=await t.jso\
n(te(["logs",e])),i=(await t.list(["logs"],{prefix:\`\${e}~\`})).filter(({na\
me:l})=>Ke(l)===e);return i.sort((l,a)=>Ye(l.name)-Ye(a.name)),jo([o,...i],n\
)})}function al(e,...t){return te(["groups","-",...t],{name:e})}var tr=new Q\
t(void 0),fo=new Qt(void 0);ie.listen(()=>{tr.set(void 0),fo.set(void 0)});v\
ar Vc="The node hasn't said yet what you may do.",Pp={not_applied:"Nothing w\
as changed.",unknown:"The change may have been made."};function jt(e,t="writ\
e"){let n=te(e===void 0?["dashboard","rights"]:["logs",e,"rights"]),{value:o\
}=ne(n,async r=>r.json(n),{everyMs:3e4});return o===void 0?Vc:o[t==="write"?\
"reason":"adminReason"]??void 0}function Ts({reason:e}){return e===void 0||e\
===Vc?null:s("p",{class:"notice plain",children:[s("strong",{children:"You c\
an't change anything here."})," ",e]})}function ul({detail:e}){return e>1}fu\
nction je(e){let{refusal:t}=e,[n,o]=oe(!1),r=async()=>{t!==void 0&&fo.set({t\
one:"bad",text:t}),!(t!==void 0||n)&&(fo.set(void 0),"form"in e?tr.set(e.for\
m):e.question?tr.set({...e.question,change:e.change}):(o(!0),fo.set(await Ec\
(e.change)),o(!1)))};return s("button",{type:"button",class:e.isDangerous?"d\
anger":e.isPrimary?"primary":void 0,"aria-label":e.label,"aria-disabled":t!=\
=void 0||n,title:t,onClick:i=>ul(i)||void r(),onKeyDown:i=>i.repeat&&i.key==\
="Enter"&&i.preventDefault(),children:e.children})}async function Ec(e){try{\
return{tone:"good",text:await e()}}catch(t){let{message:n,outcome:o}=rn(t);r\
eturn{tone:"bad",text:\`\${n} \${Pp[o??""]??""}\`}}finally{oo()}}function Fc\
(){let e=eo(tr),t=eo(fo);return s(O,{children:[e&&s(Mp,{shown:e}),s("div",{i\
d:"result",role:"status",children:t&&s("p",{class:\`notice \${t.tone}\`,chil\
dren:[s("span",{children:R(t.text,500)}),s("button",{type:"button",onClick:(\
)=>fo.set(void 0),children:"Dismiss"})]})})]})}function Mp({shown:e}){let t=\
Je(null),[n,o]=oe(""),[r,i]=oe(void 0);hn(()=>t.current?.showModal(),[]);let\
 l="change"in e?e.name:void 0,a=r!=="busy"&&(l===void 0||n.trim()===l),u=()=\
>{t.current?.close(),tr.value===e&&tr.set(void 0)},f=async m=>{i("busy"),"ch\
ange"in e&&u();let h=await Ec("change"in e?e.change:async()=>e.submit(m));if\
(h.tone==="bad"&&t.current?.open===!0){i(h);return}u(),fo.set(h)};return s("\
dialog",{ref:t,"aria-labelledby":"question",onClose:u,children:s("form",{aut\
ocomplete:"off",onSubmit:m=>{m.preventDefault(),a&&f(m.currentTarget)},child\
ren:[s("h2",{id:"question",children:e.title}),e.body,l!==void 0&&s(Tp,{name:\
l,onType:o}),typeof r=="object"&&s("p",{class:"notice bad",role:"alert",chil\
dren:R(r.text,500)}),s("div",{class:"row end",children:[s("button",{type:"bu\
tton",onClick:u,children:"Cancel"}),s("button",{type:"submit",class:"change"\
in e?"primary danger":"primary","aria-disabled":!a,children:e.verb})]})]})})\
}function Tp(e){return s("label",{children:[s("span",{children:["Type ",s("c\
ode",{children:R(e.name)})," to confirm"]}),s("input",{type:"text",spellchec\
k:!1,autocapitalize:"off",onInput:t=>e.onType(t.currentTarget.value)})]})}fu\
nction nr({fields:e,values:t}){return s("div",{class:"settings",children:e.m\
ap(n=>s(Rp,{field:n,value:t[n.name]}))})}function Rp(e){let{field:t,value:n}\
=e,o=Xr();return s("div",{children:[s("label",{for:o,children:t.title}),"cho\
ices"in t?s("select",{id:o,name:t.name,children:t.choices.map(([r,i])=>s("op\
tion",{value:String(r),selected:r===n,children:i}))}):s(Lp,{id:o,field:t,val\
ue:typeof n=="number"?n:void 0})]})}function Lp(e){let{id:t,field:n,value:o}\
=e,{name:r,title:i,units:l,hasNoLimit:a=!1}=n,[,u]=ll(o??0,l);return s(O,{ch\
ildren:[s("div",{class:"quantity",children:[s("input",{id:t,name:r,type:"num\
ber",min:0,step:l?"any":1,required:o!==void 0,placeholder:o===void 0?"defaul\
t":"",defaultValue:o===void 0?"":String(o/u),"aria-describedby":a?\`\${t}-no\
te\`:void 0}),l&&s("select",{name:\`\${r}-unit\`,"aria-label":\`\${i}: unit\`\
,children:l.map(([f,m])=>s("option",{value:m,selected:m===u,children:f}))})]\
}),a&&s("span",{class:"note",id:\`\${t}-note\`,children:"0 is no limit"})]})\
}function jc(e){return new Rt({code:"invalid-request",detail:e,outcome:null}\
)}function or(e,{fields:t,values:n}){let o=$c(t,n,r=>Ne(e,r));if(typeof o=="\
string")throw jc(o);return o}function Rs(e){return s("label",{children:[e.ti\
tle,s("input",{name:e.name,type:"text",required:!0,spellcheck:!1,autocapital\
ize:"off"})]})}function Lr(e,t){let n=Ne(e,t).trim();if(/^\\.{0,2}$/.test(n)\
)throw jc("A name can't be empty, or one or two dots.");return n}function cl\
(e){let{compactAfterMs:t,tombstoneMs:n}={...$o,...e};return[["Compaction",e.\
compact===!0?"on":"off"],["Compact after",Pn(t)],["Tombstones stay",Pn(n)]]}\
function Ic({log:e,partitions:t,refusal:n}){let[o,r]=oe({count:0}),i=async()\
=>{let f=[];for(let h of t){let b=await $t(...qc(h,{waitMs:0}));f.push({...J\
SON.parse(await b.text()),log:h})}return r({count:o.count+1,passes:f}),\`Sta\
rted to compact \${t.length===1?"":\`all \${S(t.length)} partitions of \`}\$\
{e.name}.\`},l=e.compact===!0,a=s(je,{change:i,refusal:n??(l?void 0:"Turn co\
mpaction on first."),children:"Compact now"}),u=[...cl(e),...l?Op(t):[]];ret\
urn s(fe,{id:"compaction",title:"Compaction",tools:a,children:s("div",{class\
:"card-body",children:[s("p",{class:"note",children:["Compaction keeps only \
the newest record of each key. Offsets don't change."," ",s("a",{href:ue({ta\
b:"settings"}),children:"Go to the settings"})]}),s(Ee,{as:"list",facts:u}),\
o.passes&&s(Np,{first:o.passes},o.count)]})})}function Op(e){let t=({startOf\
fset:r,compactedOffset:i=0})=>Math.max(r,i),n=le(e,r=>r.endOffset-t(r)),o=["\
Compacted up to",\`offset \${S(le(e,t))}\`];return[...e.length===1?[o]:[],["\
Not compacted yet",ve(n,"record")]]}function qc({name:e,id:t},n){let o=JSON.\
stringify({...n,logId:t});return[te(["logs",e,"compaction"]),{method:"POST",\
body:o}]}function Np({first:e}){let[t,n]=oe(!1),o=ne("passes",async(u,f=e)=>\
{let m=[...f];for(let[h,{log:b,offset:y,isDone:v}]of f.entries()){if(v)conti\
nue;let C=await u.json(...qc(b,{offset:y,waitMs:1e3}));if(m[h]={...C,log:b},\
!C.isDone)break}return m},{everyMs:200,isPaused:t}),r=o.value??e;!t&&r.every\
(u=>u.isDone)&&n(!0);let i=le(r,({progress:u})=>u)/r.length,l=xt(le(r,({log:\
u})=>u.bytes)),a=xt(le(r,({bytes:u})=>u));return s(O,{children:[s("p",{id:"p\
ass",role:"status",children:t?\`The pass has ended. The size went from \${l}\
 to \${a}.\`:"Compacting\\u2026"}),!t&&s("progress",{"aria-label":"Compacted\
",value:i,max:1}),s(me,{of:o,what:"the progress"})]})}function Hc(){let e={f\
ields:sl,values:{keys:!1,compact:!1}},t=async o=>{let r=Lr(o,"name");return \
await rs(te(["logs",r]),or(o,e),\`The log \${r}\`),Ut(Y(["logs",r])),\`Creat\
ed the log \${r}.\`},n=s(O,{children:[s(Rs,{title:"Name",name:"name"}),s(nr,\
{...e})]});return s(je,{form:{title:"Create a log",body:n,verb:"Create",subm\
it:t},refusal:jt(void 0,"admin"),isPrimary:!0,children:"Create a log"})}func\
tion Ls({topic:e}){let t=er(e),n=jt(e,"admin"),o=t.value?.logs??[],[r]=o;if(\
r===void 0)return s(me,{of:t,what:"the settings"});let{id:i,retentionMs:l,re\
tentionBytes:a,keys:u}=r;return s(fe,{id:"settings",title:"Settings",tools:s\
(O,{children:[s(Ap,{log:r,partitions:o,refusal:n}),s($p,{log:r,partitions:o,\
refusal:n})]}),children:s("div",{class:"card-body",children:[s(Wc,{log:r,par\
titions:o}),s(Ee,{as:"list",facts:[["Retention by age",l===0?"no limit":Pn(l\
)],["Retention by size",a===0?"no limit":xt(a)],["Index by key",u===!0?Dp(o)\
:"off"],...cl(r),["Id",i]]})]})})}function Dp(e){let t=le(e,n=>n.endOffset-(\
n.indexedOffset??n.endOffset));return t>0?\`on; this node still has to index\
 \${ve(t,"record")}\`:"on"}function Wc({log:e,partitions:t}){return t.length\
===1?null:s("p",{children:["These settings apply to each of the ",S(t.length\
)," partitions of the topic"," ",R(e.name),"."]})}function Ap({log:e,partiti\
ons:t,refusal:n}){let{name:o,id:r,retentionMs:i,retentionBytes:l,keys:a=!1,c\
ompact:u=!1}=e,{compactAfterMs:f,tombstoneMs:m}={...$o,...e},b={fields:sl,va\
lues:{retentionMs:i,retentionBytes:l,keys:a,compact:u,compactAfterMs:f,tombs\
toneMs:m}},y=async C=>{let T=JSON.stringify(or(C,b));return T==="{}"?"Nothin\
g was changed.":(await $t(te(["logs",o,"cursors"],{logId:r})).catch(_i),awai\
t at(te(["logs",o]),{method:"PUT",body:T}),\`Changed the settings of \${t.le\
ngth===1?"":\`all \${S(t.length)} partitions of \`}\${o}.\`)},v=s(O,{childre\
n:[s(Wc,{log:e,partitions:t}),s(nr,{...b}),s("p",{class:"note",children:"A l\
ower retention deletes the older records permanently. So does compaction, wi\
th all but the newest record of each key."})]});return s(je,{form:{title:\`C\
hange the settings of \${R(o)}\`,body:v,verb:"Save",submit:y},refusal:n,labe\
l:"Change the settings",children:"Change"})}function $p({log:{name:e,id:t},p\
artitions:n,refusal:o}){let r=n.length===1?"log":"topic",i=n.length===1?"":\`\
all \${S(n.length)} partitions with \`,l=le(n,f=>f.endOffset-f.startOffset),\
a=async()=>(await at(te(["logs",e],{id:t}),{method:"DELETE"}),Ut(Y([]),"repl\
ace"),\`Deleted the \${r} \${e}.\`),u=s("p",{children:["This deletes ",i,es(\
n),ve(l,"record"),", and the ",r,"'s cursors, queues and schedules. You can'\
t undo it."]});return s(je,{change:a,refusal:o??(t===0?"The default log can'\
t be deleted.":void 0),question:{title:\`Delete the \${r} \${R(e)}?\`,body:u\
,verb:"Delete",name:e},isDangerous:!0,children:["Delete the ",r]})}var Vp=20\
,zc={...Oc,...ol};function Os(e){let t={fields:il,values:zc},n=async r=>{let\
[i,l]=[e.log?.name??Lr(r,"log"),Lr(r,"name")],a=Ne(r,"from"),u=a==="offset"?\
Number(Ne(r,"offset")):a,f=["logs",i,"queues",l],m={...or(r,t),from:u,logId:\
e.log?.id};return await rs(te(f),m,\`The queue \${l}\`),Ut(Y(f)),\`Created t\
he queue \${l}.\`},o=s(O,{children:[s(Ep,{...e}),s(Rs,{title:"Name",name:"na\
me"}),s(Fp,{}),s(nr,{...t})]});return s(je,{form:{title:"Create a queue",bod\
y:o,verb:"Create",submit:n},refusal:jt(e.log?.name),isPrimary:e.log===void 0\
,children:"Create a queue"})}function Ep({log:e,logs:t}){let[n,o]=oe(""),r=e\
??t.find(({name:l})=>l===n.trim()),i=t.filter(({name:l})=>l.includes(n)).sli\
ce(0,Vp);return s(O,{children:[e===void 0&&s("label",{children:["Log",s("inp\
ut",{name:"log",list:"log-names",required:!0,spellcheck:!1,autocapitalize:"o\
ff",onInput:l=>o(l.currentTarget.value)})]}),s("datalist",{id:"log-names",ch\
ildren:i.map(({name:l})=>s("option",{value:l}))}),r?.partitions!==void 0&&s(\
"p",{class:"notice warn",role:"status",children:["The queue gets only the re\
cords of partition ",Ye(r.name),". The topic"," ",R(Ke(r.name))," has ",S(r.\
partitions)," partitions, and each needs its own queue."]})]})}function Fp()\
{let[e,t]=oe(!1);return s("div",{class:"settings",children:[s("label",{child\
ren:["First job",s("select",{name:"from",onChange:n=>t(n.currentTarget.value\
==="offset"),children:[s("option",{value:"earliest",children:"the oldest rec\
ord"}),s("option",{value:"latest",children:"the next new record"}),s("option\
",{value:"offset",children:"at an offset"})]})]}),e&&s("label",{children:["O\
ffset",s("input",{name:"offset",type:"number",min:0,required:!0})]})]})}func\
tion Gc(e){let{queue:t}=e,{only:n,activeMax:o,startsMax:r,startsPerMs:i}={..\
.ol,...t},l=\`\${S(r)} in \${gt(i)}\`,a=s(O,{children:[s(jp,{...e}),s(Ip,{..\
.e})]});return s(fe,{id:"settings",title:"Settings",tools:a,children:s("div"\
,{class:"card-body",children:s(Ee,{as:"list",facts:[["Attempts",S(t.attempts\
)],["First backoff",gt(t.backoffMs)],["Longest backoff",gt(t.backoffMsMax)],\
["Lease",gt(t.leaseMs)],["Dead jobs stay",gt(t.deadMs)],["Order",t.order==="\
key"?"by key":"none"],["Jobs of a key",n==="newest"?"only the newest":"all"]\
,["Most active jobs",o===0?"no limit":S(o)],["Most starts",r===0?"no limit":\
l],["Id",t.id]]})})})}function jp({queue:e,refusal:t}){let{log:n,name:o,id:r\
,workers:i,...l}=e,a={fields:il,values:{...zc,...l}},u=async m=>{let h=or(m,\
a);if(Object.keys(h).length===0)return"Nothing was changed.";let b=JSON.stri\
ngify({...h,id:r});return await at(te(["logs",n,"queues",o]),{method:"PUT",b\
ody:b}),\`Changed the settings of \${o}.\`},f=s(nr,{...a});return s(je,{form\
:{title:\`Change the settings of \${R(o)}\`,body:f,verb:"Save",submit:u},ref\
usal:t,label:"Change the settings",children:"Change"})}function Ip({queue:e,\
refusal:t}){let{log:n,name:o,id:r,waiting:i,active:l,delayed:a,dead:u}=e,f=a\
sync()=>(await at(te(["logs",n,"queues",o],{id:r}),{method:"DELETE"}),Ut(Y([\
"logs",n],{tab:"queues"}),"replace"),\`Deleted the queue \${o}.\`),m=s("p",{\
children:["The queue has ",ve(i+l+a+u,"unfinished job"),". The records stay \
in the log ",R(n),". A worker that starts later may create the queue again, \
and then gets jobs that were already done."]});return s(je,{change:f,refusal\
:t,question:{title:\`Delete the queue \${R(o)}?\`,body:m,verb:"Delete",name:\
o},isDangerous:!0,children:"Delete the queue"})}var qp={tone:"plain",text:"S\
till counting"},Qc=[["Waiting",({waiting:e})=>e],["Active",({active:e})=>e],\
["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",({done:e})=>e],[\
"Workers",({workers:e})=>e.length]];function Hp(e){let t=n=>Tr(n).concat(e.h\
as(n)?nl:[]);return[{title:"Name",cell:({log:n,name:o})=>s(O,{children:[s("a\
",{href:Y(["logs",n,"queues",o]),children:R(o)}),s("span",{class:"sub",child\
ren:R(n)})]}),rank:({name:n})=>n},{title:"Status",kind:"wide",cell:n=>s(Jt,{\
of:t(n).concat(n.counting?qp:[])}),rank:n=>Zo(t(n))},...Qc.map(([n,o])=>({ti\
tle:n,kind:"number",cell:r=>S(o(r)),rank:o}))]}function Or(e){let t=e===void\
 0?["queues"]:["logs",e,"queues"];return ne(t.join("/"),async n=>n.list(t))}\
function dl(e){return Qc.map(([t,n])=>{let o=e&&le(e,n);return[t,Ce(o,S),t==\
="Dead"&&!!o&&"bad"]})}function Uc({logs:e}){let t=Or();return s(O,{children\
:[s(Ze,{title:"Queues",children:s(Os,{logs:e})}),s(Ee,{as:"tiles",facts:dl(t\
.value)}),s(fl,{queues:t,logs:e})]})}function fl(e){let{queues:t,logs:n=[],t\
ools:o}=e,r=new Map(n.map(({name:l,partitions:a})=>[Ke(l),a])),i=Ss(t.value?\
?[],l=>r.get(l)??1);return s(O,{children:[s(me,{of:t,what:"the queues"}),s(S\
t,{title:"All queues",columns:Hp(new Set(i)),tools:o,rows:t.value,hasFailed:\
t.problem!==void 0,idOf:({id:l})=>l,textOf:({log:l,name:a})=>\`\${l}/\${a}\`\
,order:"Status",empty:"There are no queues. Create one, or start a worker."}\
)]})}var Jc=({records:e})=>e,Bc=({slowest:e})=>e?.lag??-1,Wp=[{title:"Name",\
cell:({name:e,partitions:t})=>s(O,{children:[s("a",{href:Y([t>1?"topics":"lo\
gs",e]),children:R(e)}),t>1&&s("span",{class:"sub",children:ve(t,"partition"\
)})]}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({concerns:e,isC\
hecked:t})=>t||e.length>0?s(Jt,{of:e}):"\\u2013",rank:e=>Zo(e.concerns)*1e15\
+(e.concerns.length>0?Bc(e):0)},{title:"Records/s",kind:"number",cell:({rate\
:e})=>Ce(e,on),rank:({rate:e})=>e??0},{title:"Records",kind:"number",cell:e=\
>An(e.records,e.hasHoles),rank:Jc},{title:"Size",kind:"number",cell:({bytes:\
e})=>xt(e),rank:({bytes:e})=>e},{title:"Slowest reader",kind:"long",cell:({s\
lowest:e})=>e?s(zp,{cursor:e}):"\\u2013"},{title:"Lag",kind:"number",cell:({\
slowest:e})=>Ce(e?.lag,S),rank:Bc}];function zp({cursor:e}){let{log:t,name:n\
,group:o}=e,r=o===void 0?Y(["logs",t],{tab:"cursors"}):Y(["groups",o]);retur\
n s("a",{href:r,children:R(o??n)})}function Kc({logs:e}){let t=ne("cursors",\
async u=>u.list(["cursors"]),{isPaused:e.value===void 0}),n=Or(),o=vn(()=>e.\
value&&Lc(e.value.logs,t.value,n.value),[e.value,t.value,n.value]),r=t.value\
&&o?.filter(({concerns:u})=>u.length>0).length,i=t.value&&le(t.value,u=>u.la\
g),l=o?.some(u=>u.hasHoles)===!0,a=n.value&&le(n.value,u=>u.dead);return s(O\
,{children:[s(Ze,{title:"Logs",children:s(Hc,{})}),s(me,{of:e,what:"the logs\
"}),s(me,{of:t,what:"the cursors"}),s(me,{of:n,what:"the queues"}),s("div",{\
class:"summary",children:[s(Ee,{as:"tiles",facts:[["Logs",Ce(o?.length,S)],[\
"Records",Ce(o&&le(o,Jc),u=>An(u,l))],["Size",Ce(o&&le(o,({bytes:u})=>u),xt)\
],["Need attention",Ce(r,S),!!r&&"warn"],["Total lag",Ce(i,S)],["Dead jobs",\
Ce(a,S),!!a&&"bad"]]}),s(ml,{title:"Appends to all logs",of:e.value})]}),s(S\
t,{title:"All logs",columns:Wp,rows:o,hasFailed:e.problem!==void 0,idOf:({id\
:u})=>u,textOf:({name:u,slowest:f})=>\`\${u} \${f?.group??f?.name??""}\`,ord\
er:"Status",empty:"There are no logs that you may read."})]})}function ml(e)\
{let t=[["Records/s","blue"]];return s(co,{title:e.title,lines:t,points:e.of\
?.points,format:on})}var Gp=1e3,Qp=5e3;function Yc(e){let{status:t}=e;if(t==\
=void 0)return s(Ze,{title:"Cluster"});let{tone:n,title:o,text:r}=ls(t),i=t.\
readOnly||t.leader===null;return s(O,{children:[s(Ze,{title:"Cluster",childr\
en:s("span",{class:"note",children:["Id ",s("code",{children:t.clusterId??"n\
one yet"})]})}),s("p",{id:"verdict",class:\`notice \${n}\`,children:[s("stro\
ng",{children:[o,"."]})," ",R(r)]}),s(Ee,{as:"tiles",facts:[["Leader",R(t.le\
ader?.name??"none")],["Writes",i?"refused":"accepted",i&&"bad"],["Term",S(t.\
term)],["Commit index",S(t.commitIndex)],["Applied index",S(t.appliedIndex)]\
,["End of default",S(t.endOffset)]]}),s(Bp,{status:t}),s("div",{class:"pair"\
,children:[s(ml,{title:"Appends to all logs",of:e.logs.value}),s(Kp,{status:\
t})]}),s(as,{})]})}var Ns=({node:e},t)=>t===e.id&&e.name===Eo.value;function\
 Zc(e){let t=Ka(e.httpAddr,location);return t===void 0?s(O,{children:R(e.nam\
e)}):s("a",{href:t,children:R(e.name)})}function pl(e){return e!==null?s(O,{\
children:S(e)}):s("span",{class:"note",children:"unknown"})}var Up=[{title:"\
Role",cell:({role:e,voter:t})=>s(O,{children:[s("span",{class:\`chip \${e}\`\
,children:e}),s("span",{class:"sub",children:t?"voter":"no vote"})]})},{titl\
e:"Health",cell:({alive:e,lastContactMs:t})=>s(O,{children:[s(He,{tone:e?"go\
od":"bad",children:e?"reachable":"unreachable"}),s("span",{class:"sub",child\
ren:t===null?"":t===0?"now":\`\${gt(t)} ago\`})]})},{title:"Lag in entries",\
kind:"number",cell:({lag:e})=>(e??0)<Gp?pl(e):s("b",{class:"warn",children:p\
l(e)})},{title:"Match index",kind:"number",cell:({matchIndex:e})=>pl(e)},{ti\
tle:"gRPC address",cell:({rpcAddr:e})=>s("code",{children:R(e)})}];function \
Bp({status:e}){let{members:t,node:n,leader:o,source:r}=e,i=\`As only \${R(n.\
name)} sees them, because it has no contact with a leader\`,l=r==="leader"?"\
As the leader sees them":i,a=Ns(e,o?.id)?"As this node, the leader, sees the\
m":l;return s(fe,{id:"members",title:"Members",tools:s("span",{class:"note",\
children:a}),children:s(ft,{title:"Members",columns:[{title:"Member",cell:f=\
>{let m=Object.entries(f.tags??{}).map(h=>h.join("="));return s(O,{children:\
[Ns(e,f.id)?R(f.name):s(Zc,{...f}),Ns(e,f.id)&&s("span",{class:"note",childr\
en:" this node"}),s("code",{class:"sub",children:R([f.httpAddr,...m].join(" \
"))})]})}},...Up],rows:t.toSorted((f,m)=>f.name.localeCompare(m.name,"en",{n\
umeric:!0})),idOf:({id:f})=>f,empty:"This node doesn't belong to a cluster y\
et."})})}function Jp(e,t){let n={atMs:Ge.wallNow(),histogram:ja(e)},{samples\
:o=[],points:r}=t??{},i=o.filter(u=>u.atMs>=n.atMs-Qp),l=i[0]??o.at(-1),a=[.\
5,.99].map(u=>Ia(l?.histogram,n.histogram,u)).map(u=>u&&u*1e3);return{sample\
s:[...i,n],points:no(r,{atMs:n.atMs,values:a})}}function Kp({status:e}){let{\
leader:t}=e,n=Ns(e,t?.id),{value:o,problem:r}=ne("metrics",async(l,a)=>Jp(aw\
ait l.text("metrics"),a),{hasRates:!0,weight:4,isPaused:!n});return s(co,{ti\
tle:"Append latency",lines:[["p50","blue"],["p99","amber"]],points:o?.points\
,format:gt,children:[n?r?.message??"Appends that this node answered, estimat\
ed from buckets.":"Only the leader measures appends.",!n&&t&&s(O,{children:[\
" See ",s(Zc,{...t}),"."]})]})}var Xc=5,Yp={stable:"good",rebalancing:"warn"\
,empty:"plain"};function gl(e=""){return ne(e,async t=>t.list(["groups"],{to\
pic:e}))}function hl({state:e}){return s(He,{tone:Yp[e],children:e})}functio\
n ed({logs:e}){return s(O,{children:[s(Ze,{title:"Groups"}),s(yl,{groups:gl(\
),logs:e})]})}function yl(e){let{groups:t}=e,n=Ps(e.logs);return s(O,{childr\
en:[s(me,{of:t,what:"the groups"}),s(St,{title:"All groups",columns:[{title:\
"Name",cell:({name:r})=>s("a",{href:Y(["groups",r]),children:R(r)}),rank:({n\
ame:r})=>r},{title:"Status",kind:"wide",cell:r=>s(Jt,{of:Rr(r,n)}),rank:r=>Z\
o(Rr(r,n))},{title:"State",cell:({state:r})=>s(hl,{state:r})},{title:"Member\
s",kind:"number",cell:({memberCount:r})=>S(r),rank:({memberCount:r})=>r},{ti\
tle:"Lag",kind:"number",cell:r=>s(Io,{...r}),rank:({lag:r})=>r},{title:"Topi\
cs",kind:"long",cell:({topics:r})=>s(Zp,{topics:r})}],rows:t.value,hasFailed\
:t.problem!==void 0,idOf:({name:r})=>r,textOf:({name:r,topics:i})=>[r,...i.m\
ap(({topic:l})=>l)].join(" "),order:"Status",empty:"There are no groups. A g\
roup appears when a Kafka consumer joins it."})]})}function Zp({topics:e}){l\
et t=e.length-Xc;return s("span",{class:"row",children:[e.slice(0,Xc).map(({\
topic:n})=>s("a",{href:Y(["topics",n]),children:R(n)})),t>0&&s("span",{class\
:"note",children:["and ",S(t)," more"]}),e.length===0&&"\\u2013"]})}function\
 td(e){let t=al(e.name),n=ne(t,async i=>i.json(t)),o=n.problem?.code==="unkn\
own-cursor",r=o?void 0:n.value;return s(O,{children:[s(Ze,{title:e.name,abov\
e:[["Groups",Y(["groups"])]],beside:r&&s(Jt,{of:Rr(r,Ps(e.logs))})}),s(me,{o\
f:o?{problem:n.problem}:n,what:"this group"}),r&&s(Xp,{group:r})]})}function\
 Xp({group:e}){let{state:t,memberCount:n,topics:o,partitions:r,lag:i,deleted\
:l=0}=e,a=ie.value.query.tab==="members"?"members":"lag";return s(O,{childre\
n:[s(Ee,{as:"tiles",facts:[["State",s(hl,{state:t})],["Members",S(n)],["Topi\
cs",S(o.length)],["Partitions",S(r.length)],["Lag",S(i)],["Deleted unread",S\
(l),l>0&&"bad"]]}),s(Vn,{current:a,tabs:[["lag","Lag"],["members","Members",\
S(n)]]}),a==="lag"&&s(eg,{group:e}),a==="lag"&&s(tg,{group:e}),a==="members"\
&&s(ng,{group:e})]})}function eg({group:e}){let t=jt();return s(fe,{id:"topi\
cs",title:"Topics",children:s(ft,{title:"Topics",columns:[{title:"Topic",cel\
l:({topic:o})=>s("a",{href:Y(["topics",o]),children:R(o)})},{title:"Lag",kin\
d:"number",cell:({lag:o})=>S(o)},{title:"Actions",kind:"actions",cell:({topi\
c:o})=>s(rg,{group:e,topic:o,refusal:t})}],rows:e.topics,idOf:({topic:o})=>o\
,empty:"The group hasn't read a topic yet."})})}function tg({group:e}){let t\
=new Map(e.members.map(o=>[o.id,o]));return s(St,{title:"Partitions",columns\
:[{title:"Name",cell:({topic:o,partition:r,log:i,offset:l})=>s(O,{children:[\
s("a",{href:Y(["logs",i],{from:l??""}),children:["Partition ",r]}),s("span",\
{class:"sub",children:R(o)})]}),rank:({topic:o,partition:r})=>\`\${o} \${r}\`\
},{title:"Offset",kind:"number",cell:({offset:o})=>Ce(o,S)},{title:"End offs\
et",kind:"number",cell:({endOffset:o})=>S(o)},{title:"Lag",kind:"number",cel\
l:o=>s(Io,{...o}),rank:({lag:o})=>o??-1},{title:"Member",kind:"long",cell:({\
member:o})=>R(t.get(o??"")?.clientId||(o??"\\u2013"),200)},{title:"Last move\
d",kind:"tight",cell:({movedAt:o})=>o===null?"\\u2013":s(ht,{at:o})}],rows:e\
.partitions,idOf:({log:o})=>o,textOf:({log:o,member:r})=>\`\${o} \${r??""}\`\
,order:"Name",empty:"The group has no partitions."})}function ng({group:e}){\
let t=new Map;for(let{member:i,lag:l}of e.partitions)t.set(i,(t.get(i)??0)+(\
l??0));let n=({id:i})=>t.get(i)??0;return s(St,{title:"Members",columns:[{ti\
tle:"Name",cell:({clientId:i,instanceId:l,id:a})=>s(O,{children:[R(l??i,200)\
," ",s("span",{class:"sub",children:R(a,300)})]}),rank:({clientId:i,instance\
Id:l})=>l??i},{title:"Host",kind:"tight",cell:({host:i})=>s("code",{children\
:R(i,100)})},{title:"Lag",kind:"number",cell:i=>S(n(i)),rank:n},{title:"Part\
itions",kind:"long",cell:i=>s(og,{...i})}],rows:e.members,idOf:({id:i})=>i,t\
extOf:({id:i,clientId:l,instanceId:a,host:u})=>[i,l,a,u].join(" "),order:"Na\
me",empty:e.memberCount>0?"You may not read all topics of the members, so th\
ey aren't shown.":"The group has no members."})}function og({assigned:e}){re\
turn s(O,{children:[e.map(({topic:t,partitions:n})=>s("div",{children:[R(t,2\
49),": ",n.join(", ")]})),e.length===0&&"none"]})}function rg(e){let{group:t\
,topic:n,refusal:o}=e,r=async a=>{let u=Ne(a,"to"),f=u==="time"?Math.max(0,n\
ew Date(Ne(a,"time")).getTime()):u,m=JSON.stringify({topic:n,to:f}),h=await \
at(al(t.name,"reset"),{method:"POST",body:m}),{partitions:b}=JSON.parse(awai\
t h.text()),y=S(le(b,v=>v.lag));return\`Reset \${ve(b.length,"partition")} o\
f \${n}. The lag is \${y} now.\`},i="The group has members. Stop them first.\
",l=\`Reset the group \${R(t.name)}?\`;return s(je,{form:{title:l,body:s(sg,\
{topic:n}),verb:"Reset",submit:r},refusal:o??(t.memberCount>0?i:void 0),labe\
l:\`Reset in \${R(n)}\`,children:"Reset"})}function sg({topic:e}){let[t,n]=o\
e(!1);return s(O,{children:[s("p",{children:["This moves the group in all pa\
rtitions of the topic ",R(e),". If you move it back, it gets records again. \
If you move it forward, it skips records."]}),s("label",{children:["Move to"\
,s("select",{name:"to",onChange:o=>n(o.currentTarget.value==="time"),childre\
n:[s("option",{value:"earliest",children:"the oldest record"}),s("option",{v\
alue:"latest",children:"the end"}),s("option",{value:"time",children:"the fi\
rst record from a time on"})]})]}),t&&s("label",{children:["Time",s("input",\
{name:"time",type:"datetime-local",step:1,max:"9999-12-31T23:59",required:!0\
})]})]})}function rr(e){let{name:t,partitions:n}=e.log,o=Ke(t);return n===vo\
id 0&&o===t?null:s("p",{class:"notice plain partition",children:[s("strong",\
{children:["Partition ",Ye(t)," ",n!==void 0&&\`of \${S(n)}\`]})," ","of the\
 topic ",s("a",{href:Y(["topics",o]),children:R(o)}),". ",e.children]})}var \
ig={not_applied:"Nothing was appended.",unknown:"It may have been appended. \
It's safe to press Append again: nothing is appended twice.",applied:"It was\
 appended."},lg="The log was deleted and created again. To append to it, ope\
n this form again.";function nd(e){let[t]=oe(e.log),n=e.refusal??(t.id===e.l\
og.id?void 0:lg),o=Je(null),r=Je(void 0),[i,l]=oe(void 0),a=f=>o.current?.qu\
erySelector(\`[name=\${f}]\`)?.focus();hn(()=>a("message"),[]);let u=async()\
=>{if(o.current===null||n!==void 0||i==="busy")return;let f=cg(o.current);if\
(typeof f!="string"){a(f.field),l(s("p",{class:"fault",children:R(f.fault)})\
);return}l("busy"),r.current?.body!==f&&(r.current={body:f,key:\`dashboard-\$\
{Sa.uuid()}\`});let{said:m,isAppended:h}=await dg(t,r.current);h&&(r.current\
=void 0),l(m),oo()};return s(fe,{id:"append",title:"Append a record",tools:s\
(We,{to:ue({append:""}),children:"Close"}),children:s("form",{ref:o,class:"c\
ard-body",autocomplete:"off",onKeyDown:f=>ag(f,u),onSubmit:f=>{f.preventDefa\
ult(),u()},children:[s(ug,{}),s("div",{class:"row",children:[s("button",{typ\
e:"submit",class:"primary","aria-disabled":n!==void 0||i==="busy",title:n,on\
Click:f=>ul(f)&&f.preventDefault(),children:"Append"}),s("span",{class:"note\
",children:n??"or press Ctrl+Enter"})]}),s("div",{role:"status",children:i==\
="busy"?"Appending\\u2026":i})]})})}function ag(e,t){if(e.key!=="Enter"||e.i\
sComposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.target instanceof HTMLTex\
tAreaElement||((n||e.repeat)&&e.preventDefault(),n&&!e.repeat&&t())}function\
 ug(){return s("div",{class:"fields",children:[s("label",{class:"whole",chil\
dren:["Value",s("textarea",{name:"message",rows:4,spellcheck:!1})]}),s("labe\
l",{children:["Store as",s("select",{name:"form",children:[s("option",{child\
ren:"Text"}),s("option",{children:"JSON"})]})]}),s("label",{children:["Key (\
optional)",s("input",{name:"key",type:"text",spellcheck:!1})]}),s("label",{c\
hildren:["Headers (optional)",s("textarea",{name:"headers",rows:1,spellcheck\
:!1,placeholder:"name: value"})]})]})}function cg(e){let t=Ne(e,"message"),n\
=Ne(e,"form")==="JSON";try{n&&JSON.parse(t)}catch(i){return{field:"message",\
fault:\`This isn't JSON: \${i.message}\`}}let o=new Map;for(let i of Ne(e,"h\
eaders").match(/\\S.*/g)??[]){let[,l,a=""]=/^([^:]+):\\s*(.*)$/.exec(i)??[];\
if(l===void 0)return{field:"headers",fault:"Write each header as name: value\
."};if(o.has(l.trim()))return{field:"headers",fault:"Name each header only o\
nce."};o.set(l.trim(),a)}let r=JSON.stringify({json:n,key:Ne(e,"key")||void \
0,headers:o.size>0?Object.fromEntries(o):void 0});return\`{"message":\${n?t:\
JSON.stringify(t)},\${r.slice(1)}\`}async function dg({name:e,id:t},n){let o\
=t===0?"dashboard/append":te(["logs",e,"data"],{id:t}),{body:r,key:i}=n,l=Ge\
.now();try{let u=await(await $t(o,{method:"POST",headers:{"Idempotency-Key":\
i},body:r})).text(),{offset:f,duplicate:m}=JSON.parse(u),h=\` in \${gt(Ge.no\
w()-l)}, on the disks of a majority\`;return{said:s("p",{class:"notice good"\
,children:[m?"Already appended":"Appended"," at offset"," ",s("a",{href:ue({\
tab:"",record:f}),children:S(f)}),m?"":h,"."]}),isAppended:!0}}catch(a){let{\
message:u,outcome:f}=rn(a);n.isInDoubt||=f==="unknown";let m=n.isInDoubt&&f!\
=="applied"?"unknown":f;return{said:s("p",{class:"notice bad",children:\`\${\
R(u)} \${ig[m??""]??""}\`}),isAppended:!1}}}function od(e){let{log:t,cursors\
:n}=e;return s(O,{children:[s(me,{of:n,what:"the cursors"}),s(St,{title:"Cur\
sors",columns:[{title:"Name",cell:r=>s(fg,{...r}),rank:({name:r,group:i})=>i\
??r},{title:"Status",kind:"wide",cell:r=>s(Jt,{of:Cs(r,t.rate)})},{title:"Of\
fset",kind:"number",cell:({offset:r})=>s("a",{href:Y(["logs",t.name],{from:r\
}),children:S(r)}),rank:({offset:r})=>r},{title:"Lag",kind:"number",cell:r=>\
s(Io,{...r}),rank:({lag:r})=>r},{title:"Holder",cell:({holder:r})=>R(r??"\\u\
2013")},{title:"Last moved",kind:"tight",cell:({movedAt:r})=>s(ht,{at:r})},{\
title:"Actions",kind:"actions",cell:r=>s(mg,{...e,cursor:r})}],rows:n.value,\
hasFailed:n.problem!==void 0,idOf:({id:r})=>r,textOf:({name:r,group:i,holder\
:l})=>\`\${i??r} \${l??""}\`,order:"Lag",empty:"This log has no cursors. A c\
ursor appears when a reader first saves its place."})]})}function fg({name:e\
,group:t}){return t===void 0?s(O,{children:R(e)}):s(O,{children:[s("a",{href\
:Y(["groups",t]),children:R(t)})," ",s("span",{class:"sub",children:"Kafka g\
roup"})]})}function mg({log:e,refusal:t,cursor:n}){let o=R(n.group??n.name),\
r=async a=>{let u=Number(Ne(a,"offset")),f=JSON.stringify({offset:u,reset:!0\
,id:n.id,logId:e.id});return await at(te(["logs",e.name,"cursors",n.name]),{\
method:"PUT",body:f}),\`The cursor \${o} is at offset \${S(u)} now.\`},i=n.h\
older===null?void 0:"A reader holds this cursor. Stop it first.",l=s(pg,{log\
:e,cursor:n});return s(je,{refusal:t??i,label:\`Reset \${o}\`,form:{title:\`\
Reset the cursor \${o}?\`,body:l,verb:"Reset",submit:r},children:"Reset"})}f\
unction pg(e){let{startOffset:t}=e.log,{offset:n,lag:o,deleted:r=0}=e.cursor\
,i=Math.max(e.log.endOffset,n+r+o),[l,a]=oe(String(n));return s(O,{children:\
[s("p",{children:["It is at offset ",S(n),". If you move it back, its reader\
 gets records again. If you move it forward, its reader skips records."]}),s\
("p",{children:"Stop its readers first. A running Kafka consumer would overw\
rite the new offset."}),s(rr,{log:e.log,children:"The other partitions stay \
as they are."}),s("label",{children:["New offset",s("input",{name:"offset",t\
ype:"number",required:!0,min:t,max:i,value:l,onInput:u=>a(u.currentTarget.va\
lue)})]}),s("div",{class:"row",children:[s("button",{type:"button",onClick:(\
)=>a(String(t)),children:["Start: ",S(t)]}),s("button",{type:"button",onClic\
k:()=>a(String(i)),children:["End: ",S(i)]})]})]})}var mo={row:300,card:2e4}\
,Ds=4096,rd=200;function po({record:e,max:t=80}){let{key:n,keyBytes:o}=e;ret\
urn o!==void 0?s(_l,{base64:o,max:t/4}):n===void 0||n===""?s("span",{class:"\
note",children:n===""?"empty":"\\u2013"}):s("code",{children:bl(n,t)})}funct\
ion bl(e,t){return R(e,t)+(e.length>t?"\\u2026":"")}function _l({base64:e,ma\
x:t}){return s(O,{children:[s(He,{children:"bytes"})," ",s("code",{children:\
Aa(e,t)})]})}function In({record:e}){let{message:t,form:n}=e;if(e.isRemoved)\
return s(He,{tone:"warn",children:"removed"});if(is(e))return s(He,{tone:"wa\
rn",children:"key erased"});if(n==="null")return s(He,{children:"no value"})\
;if(n==="bytes")return s(_l,{base64:t,max:16});if(t==="")return s("span",{cl\
ass:"note",children:"empty"});let o=t.length-mo.row;return s(O,{children:[s(\
"code",{class:"preview",children:R(t,mo.row)}),o>0&&s("span",{class:"note",c\
hildren:ve(o,"more character")})]})}function As(e){let{log:t,offset:n}=e,o=_\
r(t,{offset:n}),r=ne(o,async m=>Ma(await m.text(o)),{everyMs:1/0}),i=ne(o,Ga\
(t,n),{everyMs:1/0,isPaused:!Bt(t)}),[l,a]=i.value??[n-1,n+1],u=Je(null);pt(\
()=>{let m=document.activeElement;return()=>{m instanceof HTMLElement&&m.foc\
us({preventScroll:!0})}},[]),pt(()=>{u.current?.contains(document.activeElem\
ent)||u.current?.focus()},[n]);let f=s(We,{to:ue({record:"",as:""}),children\
:"Close"});return s("div",{class:"beside",ref:u,tabIndex:-1,children:s(fe,{i\
d:"record",title:\`Record \${S(n)}\`,tools:f,children:[s(me,{of:r,what:"this\
 record"}),r.value&&s(gg,{record:r.value,path:o}),s("div",{class:"card-foot"\
,children:[s(We,{to:l>=t.startOffset&&ue({record:l}),children:"Previous"}),s\
(We,{to:a<t.endOffset&&ue({record:a}),children:"Next"}),s(We,{to:t.endOffset\
>0&&ue({record:t.endOffset-1}),children:"Newest"})]})]})})}function gg({reco\
rd:e,path:t}){if(e.isRemoved)return s("div",{class:"card-body",children:s("p\
",{children:[s(In,{record:e})," Compaction or an erasure has removed this re\
cord. No other record ever gets its offset."]})});let{timestamp:n,producedAt\
Ms:o,form:r,message:i,headers:l={}}=e,a=Object.entries(l).map(([h,b])=>({nam\
e:h,value:b})),u=e.headerList??a,f=[["Time",s(ht,{at:n})]];o!==void 0&&f.pus\
h(["Producer's time",Ao(o)]),f.push(["Key",s(po,{record:e,max:mo.card})]);le\
t m=r==="bytes"?xt(atob(i).length):ve(i.length,"character");return f.push(["\
Value",r==="null"?s(In,{record:e}):\`\${r}, \${m}\`]),s("div",{class:"card-b\
ody",children:[s(Ee,{as:"list",facts:f}),is(e)&&s("p",{class:"note",children\
:"This is the tombstone of an erasure, which removes the key's earlier recor\
ds. Later, it is removed too."}),u.length>0&&s("h3",{children:"Headers"}),u.\
length>0&&s(Ee,{as:"list",facts:u.slice(0,rd).map(hg)}),r!=="null"&&s(yg,{re\
cord:e,path:t}),s("p",{class:"note",children:[i.length>mo.card||u.length>rd?\
"This is only a part. ":"",s("a",{href:t,onClick:ss,children:"Show all as JS\
ON"})]})]})}function hg({name:e,value:t,encoding:n}){let o=bl(e,1e3);return \
t===null?[o,s(He,{children:"no value"})]:n==="base64"?[o,s(_l,{base64:t,max:\
Ds})]:[o,s("code",{children:bl(t,mo.card)})]}function yg({record:e,path:t}){\
let{message:n,form:o}=e,r=vn(()=>o==="bytes"?void 0:Oa(n,mo.card),[e]),i=[..\
.r?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],l=i.find(f=>f===ie.value.\
query.as)??i[0],a={Accept:"application/octet-stream"},u=ne(t,async f=>{let m\
=await f.blob(t,{headers:a}),h=Na(new Uint8Array(await m.slice(0,Ds).arrayBu\
ffer()));return m.size>Ds?\`\${h}
\${ve(m.size-Ds,"more byte")}\`:h},{everyMs:1/0,isPaused:l!=="Bytes"});retur\
n s(O,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(f=>s("a",{href:ue({as:f}),"aria-current":f===l?"true":void 0,ch\
ildren:f}))}),s(me,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:l==="Bytes"?"dump":"",children:[l==="JSON"&&r?.m\
ap(({kind:f,text:m})=>s("span",{class:f,children:R(m)})),l==="Text"&&R(n,mo.\
card),l==="Bytes"&&u.value]})]})}var bg=[{title:"Offset",kind:"tight",cell:(\
{offset:e})=>s("a",{href:ue({record:e}),"aria-label":\`Read offset \${e}\`,c\
hildren:S(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>s(ht,{at:e}\
)},{title:"Key",cell:e=>s(po,{record:e})},{title:"Value",kind:"wide",cell:e=\
>s(In,{record:e})}];function sd({log:e}){let{from:t="",key:n="",record:o=""}\
=ie.value.query,r=t==="",i=\`\${t} \${n}\`,[l,a]=oe(void 0);hn(()=>a(void 0)\
,[i]);let u=l===i,f=ne(i,r?Ba(e,n):Ua(e,t,n),r?{everyMs:500,everyMsMax:3e3,i\
sPaused:u}:{everyMs:1/0}),{value:m,problem:h}=f,b=u?"Paused":m&&!h?"Live":"C\
onnecting",y=to(o),v=r&&s(O,{children:[s(He,{tone:b==="Live"?"good":"plain",\
children:b}),s("button",{type:"button",onClick:()=>a(u?void 0:i),children:u?\
"Resume":"Pause"})]}),C=r?m?.records.at(-1)?.offset:void 0;return s("div",{c\
lass:y===void 0?"split":"split open",children:[y!==void 0&&s(As,{log:e,offse\
t:y}),s(fe,{id:"records",title:r?"Newest records":"Records",tools:v,children\
:[s("div",{class:"toolbar",children:[s(xg,{}),s(wg,{log:e,page:m})]}),s(me,{\
of:f,what:"the records"}),h?.code==="keys-not-kept"&&s("p",{class:"card-body\
",children:s("a",{href:Y(["logs",e.name],{tab:"search",key:n}),children:"Sea\
rch without an index"})}),s(ft,{title:r?"Records, newest first":"Records, ol\
dest first",columns:bg,rows:r?m?.records.toReversed():m?.records,idOf:({offs\
et:T})=>T,chosenId:y,empty:r?_g(e,n):"There are no records on this page.",ha\
sFailed:h!==void 0})]}),s(qo,{text:C===void 0?"":\`Newest offset: \${C}.\`,e\
veryMs:2e4})]})}function _g(e,t){let{startOffset:n,endOffset:o}=e;return t==\
=""||n===o?"There are no records yet.":\`None of \${es([e])}\${ve(o-n,"recor\
d")} has this key.\`}function wg(e){let{from:t="",key:n=""}=ie.value.query,{\
log:o,page:r}=e,i=r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),l=\
\`before:\${i}\`,a=r?.next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r\
?.startOffset??0);return s("nav",{class:"row","aria-label":"Pages of records\
",children:[n!==""&&s(We,{to:ue({key:"",from:""}),children:["Clear key ",R(n\
,30)]}),s(We,{to:t!=="earliest"&&ue({from:"earliest"}),children:"Oldest"}),s\
(We,{to:n===""&&u&&ue({from:l}),children:"Older"}),s(We,{to:t!==""&&a<o.endO\
ffset&&ue({from:a}),children:"Newer"}),s(We,{to:t!==""&&ue({from:""}),childr\
en:"Follow"})]})}function vg(e,t){if(e==="Key")return ue({key:t,from:"",reco\
rd:""});if(e==="Offset"){let o=to(t);return o===void 0?void 0:ue({key:"",fro\
m:o,record:o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))return ue({fr\
om:\`timestamp:\${n.toISOString()}\`,record:""})}function xg(){let[e,t]=oe(i\
e.value.query.key?"Key":"Offset"),[n,o]=oe(!1),r=l=>{let a=vg(e,Ne(l,"place"\
));o(a===void 0),a!==void 0&&Ut(a)},i={name:"place","aria-label":e,"aria-inv\
alid":n};return s("form",{class:"row",autocomplete:"off",onSubmit:l=>{l.prev\
entDefault(),r(l.currentTarget)},children:[s("select",{"aria-label":"Jump to\
",value:e,onChange:l=>{t(l.currentTarget.value),o(!1)},children:["Offset","T\
ime","Key"].map(l=>s("option",{value:l,children:l}))}),e==="Time"?s("input",\
{...i,type:"datetime-local",step:1},e):s("input",{...i,type:"text",placehold\
er:e==="Key"?"order-7":"0"},e),s("button",{type:"submit",children:"Go"}),n&&\
s("p",{class:"fault",role:"alert",children:e==="Time"?"Enter a day and a tim\
e.":"An offset is a whole number from 0."})]})}var id={pending:["warn","Some\
 member still has the records"],"values-removed":["plain","Only the tombston\
e still has the key"],done:["good","No member has the key or its records"]},\
kg=[{title:"Offset",kind:"tight",cell:({offset:e})=>S(e),rank:e=>e.offset},{\
title:"Started",kind:"tight",cell:({startedAt:e})=>s(ht,{at:e})},{title:"Sta\
te",kind:"long",cell:({state:e})=>s(O,{children:[s(He,{tone:id[e][0],childre\
n:e}),s("span",{class:"sub",children:id[e][1]})]})},{title:"Waits for",kind:\
"long",cell:({waitsFor:e})=>R(e.join("; "),1e3)||"\\u2013"}];function ld(e){\
let{log:t,refusal:n}=e,o=ne(t.name,async i=>Sg(i,t),{isPaused:n!==void 0}),r\
=\`\${ve(t.erasing??0,"erasure")} under way.\`;return s(O,{children:[s(Cg,{.\
..e}),s(me,{of:o,what:"the erasures"}),s(St,{title:"Erasures",columns:kg,row\
s:n===void 0?o.value:[],hasFailed:o.problem!==void 0,idOf:({offset:i})=>i,te\
xtOf:({offset:i,state:l})=>\`\${i} \${l}\`,order:"Offset",empty:n===void 0?"\
No key has been erased.":\`\${r} \${n}\`})]})}async function Sg(e,{name:t,id\
:n}){let o=[];for(let r=0;r!==null;){let i=te(["logs",t,"erasures"],{logId:n\
,from:r,isPassive:"true"}),l=await e.json(i);o.push(...l.erasures),r=l.next}\
return o}function Cg({log:e,partitions:t,refusal:n}){let{name:o,id:r,keys:i=\
!1,tombstoneMs:l=$o.tombstoneMs}=e,[a,u]=oe(""),[f,m]=oe(""),h=async()=>{let\
 C=JSON.stringify({key:a,logId:r,...f!==""&&{encoding:f}}),T=await at(te(["l\
ogs",o,"erasures"]),{method:"POST",body:C});return u(""),\`Started the erasu\
re \${S(JSON.parse(await T.text()).offset)}.\`},b=t.length===1?"":\`all \${S\
(t.length)} partitions of \`,y=s(O,{children:[s("p",{children:["This removes\
 all records of the key ",s("code",{class:"exact",children:['"',R(a,500),'"'\
]})," from"," ",b+R(o),", on every member. You can't undo it."]}),s("p",{cla\
ss:"note",children:["A tombstone with the key stays for ",Pn(l),". Backups a\
ren't changed."]})]}),v=i?void 0:"Turn on the index by key in the settings f\
irst.";return s(fe,{id:"erase",title:"Erase a key",children:s("div",{class:"\
card-body",children:[s("p",{class:"note",children:["An erasure permanently r\
emoves all records that a key has so far. ",v]}),s("div",{class:"row",childr\
en:[s("input",{type:"text","aria-label":"Key to erase",placeholder:"Key",spe\
llcheck:!1,autocapitalize:"off",autocomplete:"off",value:a,onInput:C=>u(C.cu\
rrentTarget.value)}),s("select",{"aria-label":"Form of the key",onChange:C=>\
m(C.currentTarget.value),children:[s("option",{value:"",children:"text"}),s(\
"option",{value:"base64",children:"bytes in base64"})]}),s(je,{change:h,refu\
sal:n??v??(a===""?"Type a key first.":void 0),question:{title:\`Erase a key \
in \${R(o)}?\`,body:y,verb:"Erase",name:o},isDangerous:!0,children:"Erase th\
e key"})]})]})})}function $s({name:e}){let t=er(e),n=jt(e,"admin"),o=t.value\
?.logs??[],[r]=o;if(r===void 0)return s(me,{of:t,what:"compaction and erasur\
es"});let i=o.some(({compact:l,erasing:a})=>(l??a)!==void 0);return s(O,{chi\
ldren:[i&&s(as,{codes:["compaction-behind","erasure-stuck"]}),s(Ic,{log:r,pa\
rtitions:o,refusal:n}),s(ld,{log:r,partitions:o,refusal:n})]})}var Pg=50,ad=\
30;function Vs(e){let{log:t}=e,{from:n}=ie.value.query,o={logId:t.id,after:n\
,limit:Pg},r=te(["logs",t.name,"schedules"],o),i=ne(r,async u=>u.json(r)),l=\
[{title:"Name",cell:u=>s(Mg,{...u})},{title:"Rule",kind:"wide",cell:u=>s(Tg,\
{...u})},{title:"Next run",kind:"tight",cell:({nextMs:u})=>ud(u)},{title:"La\
st run",kind:"tight",cell:({lastMs:u})=>ud(u)},{title:"Last record",kind:"nu\
mber",cell:({lastOffset:u})=>u===null?"\\u2013":s("a",{href:Y(["logs",t.name\
],{from:u,record:u}),children:S(u)})},{title:"Actions",kind:"actions",cell:(\
{name:u})=>s(Rg,{...e,name:u})}],a=i.value?.next??void 0;return s(fe,{id:"sc\
hedules",title:"Schedules",children:[s(me,{of:i,what:"the schedules"}),s(ft,\
{title:"Schedules",columns:l,rows:i.value?.schedules,hasFailed:i.problem!==v\
oid 0,idOf:({name:u})=>u,empty:\`This log has no \${n===void 0?"":"more "}sc\
hedules.\`}),(n!==void 0||a!==void 0)&&s("div",{class:"card-foot",children:[\
s(We,{to:n!==void 0&&ue({from:""}),children:"First"}),s(We,{to:a!==void 0&&u\
e({from:a}),children:"Next"})]})]})}function ud(e){return e===null?"\\u2013"\
:s(ht,{at:new Date(e).toISOString()})}function Mg({name:e,key:t}){let n=R(t,\
ad)+(t.length>ad?"\\u2026":"");return s(O,{children:[R(e)," ",t!==e&&s("span\
",{class:"sub",children:["key ",n]})]})}function Tg({cron:e,timeZone:t="UTC"\
,everyMs:n=0}){return e===void 0?s(O,{children:["every ",Pn(n)]}):s(O,{child\
ren:[s("code",{children:R(e,200)})," ",s("span",{class:"sub",children:R(t)})\
]})}function Rg({log:e,refusal:t,name:n}){let o=R(n),r=async()=>{let l=te(["\
logs",e.name,"schedules",n],{logId:e.id});return await at(l,{method:"DELETE"\
}),\`Deleted the schedule \${o}.\`},i=s("p",{children:"Its records stay in t\
he log. A program that declares it at its start will create it again."});ret\
urn s(je,{change:r,refusal:t,label:\`Delete \${o}\`,question:{title:\`Delete\
 the schedule \${o}?\`,body:i,verb:"Delete"},isDangerous:!0,children:"Delete\
"})}var cd={records:1e4,characters:32*2**20},Es=class{logCount;hasHoles;sear\
ched=0;matchCount=0;matches=[];#t=0;#e;#n;#o;constructor(t,n,o){let{contains\
:r,key:i,since:l,until:a}=n,u=l===""?"earliest":\`timestamp:\${l}\`,f=a===""\
?"":\`timestamp:\${a}\`;this.logCount=t.length,this.hasHoles=t.some(Bt),this\
.#e=t.map(m=>({log:m,from:u,to:f})),this.#n={contains:r,key:i,scan:"true"},t\
his.#o=o}get isDone(){return this.#e.length===0}get isFull(){return this.mat\
ches.length>=cd.records||this.#t>=cd.characters}get total(){let t=({log:n,fr\
om:o,to:r})=>(typeof r=="number"?r:n.endOffset)-(typeof o=="number"?o:n.star\
tOffset);return this.searched+le(this.#e,n=>Math.max(0,t(n)))}dropMatches(){\
this.matches=[],this.#t=0}async run(t,n){for(let[o]=this.#e;o!==void 0&&!thi\
s.isFull;[o]=this.#e){let r=await this.#r(o,t);if(t.aborted)return;this.#s(o\
.log,r),n()}}async#r({log:t,from:n,to:o},r){try{return await this.#o(t,{...t\
his.#n,from:n,to:o},r)}catch(i){if(i.code!=="offset-trimmed")throw i;return \
this.#o(t,{...this.#n,from:"earliest",to:o},r)}}#s(t,n){let{records:o,next:r\
,from:i,to:l}=Vo(n);if(r===null||i===void 0||l===void 0)throw new Error("it \
doesn't say how far the search has come");let a=La(n),u=o.map((f,m)=>({log:t\
,record:f,text:a[m]??""}));u.length>0&&(this.matches=[...this.matches,...u].\
sort(Lg)),this.matchCount+=u.length,this.#t+=le(a,({length:f})=>f),this.sear\
ched+=Math.min(r,l)-i,this.#e.shift(),r<l&&this.#e.push({log:t,from:r,to:l})\
}lines(){return this.matches.map(({log:t,text:n})=>\`{\${this.logCount>1?\`"\
partition":\${Ye(t.name)},\`:""}\${n.slice(1)}
\`)}};function Lg(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||Ye(e.log.name\
)-Ye(t.log.name)}function Fs({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=ie.value.query,l={contains:t,key:n,since:o,until:r},a=\
JSON.stringify(l),[u,f]=oe(0);return s(O,{children:[s(fe,{id:"search",title:\
"Search",children:s(Ng,{criteria:l,onStart:h=>{let b=Og(h),y=Object.values(b\
).join("")==="";Ut(Y(ie.value.path,{tab:"search",...b,all:y?1:""})),f(u+1)}}\
)}),t+n+o+r+i!==""&&s(Ag,{logs:e,criteria:l},\`\${u} \${a}\`)]})}function Og\
(e){let t=r=>Ne(e,r)&&new Date(Ne(e,r)).toISOString(),[n,o]=[Ne(e,"contains"\
),Ne(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fu\
nction Ng(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text"\
,spellcheck:!1,autocapitalize:"off"},l={type:"datetime-local",step:1,max:"99\
99-12-31T23:59"},a=u=>u&&Ao(Date.parse(u)).replace(" ","T").slice(0,19);retu\
rn s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefa\
ult(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",childr\
en:[s("label",{children:["Text in the value",s("input",{name:"contains",...i\
,defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i\
,defaultValue:n},n)]}),s("label",{children:["Appended from",s("input",{name:\
"since",...l,defaultValue:a(o)},o)]}),s("label",{children:["Appended before"\
,s("input",{name:"until",...l,defaultValue:a(r)},r)]})]}),s("div",{class:"ro\
w",children:[s("button",{type:"submit",class:"primary",children:"Search"}),s\
("span",{class:"note",children:"Every field is optional. Upper and lower cas\
e differ."})]})]})}function Dg({logs:e,criteria:t}){let n=vn(()=>new Es(e,t,\
async(f,m,h)=>(await $t(_r(f,m),{signal:h})).text()),[]),[o,r]=oe(!0),[i,l]=\
oe(void 0),[,a]=oe({});pt(()=>{if(!o)return;let f=new AbortController,m=h=>{\
f.signal.aborted||(l(h),r(!1))};return l(void 0),n.run(f.signal,()=>a({})).t\
hen(()=>m(),h=>m(rn(h))),()=>f.abort()},[o]);let u=()=>{!o&&n.isFull&&n.drop\
Matches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,problem:i,toggle:u}}\
function Ag(e){let{logs:t}=e,{search:n,isRunning:o,problem:r,toggle:i}=Dg(e)\
,{record:l="",partition:a=""}=ie.value.query,u=to(l),f=t.find(({name:C})=>Ye\
(C)===Number(a))??t[0],{rows:m,foot:h}=el(n.matches),b=$g(n,o,t[0]),y=n.isFu\
ll?"Drop these and continue":"Continue",v=s(O,{children:[!n.isDone&&s("butto\
n",{type:"button",onClick:i,children:o?"Stop":y}),m.length>0&&s("button",{ty\
pe:"button",onClick:()=>Eg(n,t[0]?.name??""),children:["Download ",ve(n.matc\
hes.length,"record")]})]});return s("div",{class:u===void 0?"split":"split o\
pen",children:[u!==void 0&&f&&s(As,{log:f,offset:u}),s(fe,{id:"matches",titl\
e:"Matches",tools:v,children:[s("div",{class:"card-body",children:[s("p",{id\
:"progress",children:b}),!n.isDone&&s("progress",{"aria-label":"Searched rec\
ords",value:n.searched,max:n.total}),r&&s("p",{class:"notice warn",role:"ale\
rt",children:[s("strong",{children:"The search has failed."})," ",R(r.messag\
e,500)]})]}),m.length>0&&s(ft,{title:"Matches, oldest first",columns:Vg(n.lo\
gCount>1),rows:m,idOf:C=>\`\${C.log.name} \${C.record.offset}\`,chosenId:\`\$\
{f?.name??""} \${l}\`,empty:""}),h]}),s(qo,{text:b,everyMs:5e3})]})}function\
 $g(e,t,n){let{searched:o,total:r,matchCount:i,matches:l,logCount:a}=e,u=n?.\
partitions===void 0?"":\` in partition \${Ye(n.name)}\`,f=a>1?\` in all \${S\
(a)} partitions\`:u,m=\`\${ve(r,e.hasHoles?"offset":"record")}\${f}\`,h=i>1?\
"match":"matches",b=i-l.length,y=b>0?\` The page has dropped \${S(b)} of the\
 matches.\`:"";if(e.isDone&&r===0)return\`There are no records to search\${f\
}.\`;if(e.isDone)return\`\${i===0?"None":S(i)} of \${m} \${h}.\${y}\`;let v=\
t?"Searched":"Stopped after",C=e.isFull?" The page can't hold more.":"",T=\`\
\${S(i)} found so far.\`;return\`\${v} \${S(o)} of \${m}. \${T}\${y}\${C}\`}\
function Vg(e){return[{title:"Offset",kind:"tight",cell:({log:n,record:{offs\
et:o}})=>{let r=e?Ye(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;\
return s("a",{href:ue({record:o,partition:r}),"aria-label":\`Read offset \${\
o}\${i}\`,children:S(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(\
ht,{at:n.timestamp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=\
>Ye(n.name)}]:[],{title:"Key",cell:({record:n})=>s(po,{record:n})},{title:"V\
alue",kind:"wide",cell:({record:n})=>s(In,{record:n})}]}function Eg(e,t){let\
 n=document.createElement("a");n.href=URL.createObjectURL(new Blob(e.lines()\
,{type:"application/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.c\
lick(),Ge.setTimer(6e4,()=>URL.revokeObjectURL(n.href))}function dd({name:e}\
){let t=te(["logs",e]),n=ne(t,async(u,f)=>jo([await u.json(t)],f)),o=jt(e),r\
=n.problem?.code==="unknown-log",i=n.value?.logs[0],l=r?void 0:i,a=ie.value.\
query.append!==void 0;return s(O,{children:[s(Ze,{title:e,above:[["Logs",Y([\
])]],children:l&&s("a",{class:"button primary",href:ue({append:a?"":1}),"ari\
a-expanded":a,children:"Append a record"})}),s(me,{of:r?{problem:n.problem}:\
n,what:"this log"}),l&&s(rr,{log:l,children:Fg(e)}),l&&s(jg,{log:l}),s(Ts,{r\
eason:o}),a&&i&&s(nd,{log:i,refusal:o}),l&&s(Ig,{log:l,refusal:o},l.id)]})}f\
unction Fg(e){let{tab:t}=ie.value.query;return t==="settings"?"The settings \
belong to the whole topic.":t==="removal"&&Ke(e)===e?"This tab covers the wh\
ole topic.":"This page covers only this partition."}function jg({log:e}){let\
{indexedOffset:t,endOffset:n}=e;return t===void 0?null:s("p",{id:"indexing",\
class:"notice plain",children:[s("strong",{children:"This node is still buil\
ding the index by key."})," It has reached offset"," ",S(t)," of ",S(n),"."]\
})}function Ig(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=ne(n,a\
sync m=>m.list(["logs",n,"cursors"])),l=Or(n),a=ie.value.query.tab,u=["searc\
h","cursors","queues","schedules","removal","settings"].find(m=>m===a)??"rec\
ords",f=i.value?.length?Math.max(...i.value.map(m=>m.lag)):void 0;return s(O\
,{children:[s(Ee,{as:"tiles",facts:[["Records/s",Ce(t.rate,on)],["Records",A\
n(r-o,Bt(t))],["Size",xt(t.bytes)],["Start offset",S(o)],["End offset",S(r)]\
,["Largest lag",Ce(f,S)]]}),s(Vn,{current:u,tabs:[["records","Records"],["se\
arch","Search"],["cursors","Cursors",Ce(i.value?.length,S)],["queues","Queue\
s",Ce(l.value?.length,S)],["schedules","Schedules"],["removal","Compact and \
erase"],["settings","Settings"]]}),u==="records"&&s(sd,{log:t}),u==="search"\
&&s(Fs,{logs:[t]}),u==="cursors"&&s(od,{...e,cursors:i}),u==="queues"&&s(fl,\
{queues:l,tools:s(Os,{log:t,logs:[]})}),u==="schedules"&&s(Vs,{...e}),u==="r\
emoval"&&s($s,{name:n}),u==="settings"&&s(Ls,{topic:Ke(n)})]})}var fd=\`
--
\`;function md(e){let t=e?.lastIndexOf(fd)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+fd.length)}}function pd({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],l=o.findLast(u=>u.startsWit\
h("caused by ")),a=n.includes(i)?n:\`\${n} \${r}\`;return l===void 0||l.ends\
With(n)?a:\`\${a}, \${l}\`}var qg=25,vl=["dead","delayed","waiting","active"\
],wl={state:"delayed",run:["Run","run"]},gd={dead:{state:"dead",title:"Dead \
jobs",run:["Retry","retry"]},waiting:{state:"waiting",title:"Waiting jobs"},\
active:{state:"active",title:"Active jobs"},delayed:{...wl,title:"Delayed jo\
bs"},retries:{...wl,title:"Retries",part:{hasFailed:"true",others:"Jobs that\
 are planned for later stay as they are."}},planned:{...wl,title:"Planned jo\
bs",part:{hasFailed:"false",others:"Retries stay as they are."}}},Hg={title:\
"Worker",cell:({worker:e="\\u2013"})=>R(e)};function hd(e){let[t,n]=oe(!1);r\
eturn t?s(Nr,{...e,list:"delayed"},"all"):s(O,{children:[s(Nr,{...e,list:"re\
tries",onOlder:()=>n(!0)}),s(Nr,{...e,list:"planned"})]})}function Nr(e){let\
{queue:t,list:n}=e,{state:o,title:r,part:i}=gd[n],[l,a]=n==="retries"?[n,"re\
triesFrom"]:["jobs","from"],u=ie.value.query[a],f={id:t.id,from:u,hasFailed:\
i?.hasFailed,limit:qg},m=te(["logs",t.log,"queues",t.name,o],f),h=ne(m,async\
 v=>Vo(await v.text(m)));pt(()=>{h.problem?.code==="unsafe-change"&&e.onOlde\
r?.()});let b=h.value?.next??void 0,y=i?u!==void 0||h.value?.records[0]:t[o]\
>0;return s(fe,{id:l,title:r,tools:y&&s(yd,{...e}),children:[s(me,{of:h,what\
:"the jobs"}),s(ft,{title:r,columns:Wg(e),rows:h.value?.records,hasFailed:h.\
problem!==void 0,idOf:({offset:v})=>v,empty:\`There are no \${u===void 0?"":\
"more "}\${r.toLowerCase()}.\`}),(u!==void 0||b!==void 0)&&s("div",{class:"c\
ard-foot",children:[s(We,{to:u!==void 0&&ue({[a]:""}),children:"First"}),s(W\
e,{to:b!==void 0&&ue({[a]:b}),children:"Next"})]})]})}function Wg(e){let{que\
ue:t,list:n}=e,o=n==="dead"?"Died":"Due";return[{title:"Offset",kind:"tight"\
,cell:({offset:r})=>s("a",{href:Y(["logs",t.log],{from:r,record:r}),children\
:S(r)})},{title:"Key",cell:r=>s(po,{record:r})},{title:n==="planned"?"Value"\
:"Value and last error",kind:"wide",cell:r=>s(O,{children:[s(In,{record:r}),\
r.error!=null&&s(zg,{text:r.error})]})},...n==="active"?[Hg]:[],{title:"Atte\
mpts",kind:"number",cell:({attempt:r=0})=>S(r)},{title:o,kind:"tight",cell:(\
{diedAt:r,dueAt:i=""})=>s(ht,{at:r??i})},{title:"Actions",kind:"actions",cel\
l:({offset:r})=>s(yd,{...e,offset:r})}]}function yd(e){let{queue:t,refusal:n\
,offset:o}=e,{state:r,title:i,part:l,run:[a,u]=[]}=gd[e.list],f=o===void 0,m\
=f?\`all \${i.toLowerCase()}\`:\`job \${o}\`,h={id:t.id,offsets:o,hasFailed:\
l?.hasFailed},b=["logs",t.log,"queues",t.name,r],y=async(D,P)=>{let B=await \
at(te(P,h),{method:D});return ve(JSON.parse(await B.text()).count,"job")},v=\
l?.others??\`The queue has \${ve(t[r],\`\${r} job\`)}.\`,C=f?\`\${v} \`:"",T\
=s("p",{children:[C,"Workers get them as soon as they are free."]}),x=s("p",\
{children:[C,r==="active"&&"The worker is told to stop, but may have done th\
e work. ","A dropped job never runs again. Its record stays in the log."]});\
return s(O,{children:[a&&u&&s(je,{change:async()=>\`\${await y("POST",[...b,\
u])} will run now.\`,refusal:n,label:\`\${a} \${m}\`,...f&&{question:{title:\
\`\${a} \${m}?\`,body:T,verb:a}},children:f?\`\${a} all\`:a}),s(je,{change:a\
sync()=>\`Dropped \${await y("DELETE",b)}.\`,refusal:n,label:\`Drop \${m}\`,\
question:{title:\`Drop \${m}?\`,body:x,verb:"Drop"},isDangerous:!0,children:\
f?"Drop all":"Drop"})]})}function zg({text:e}){let t=pd(md(e));return s(O,{c\
hildren:[s("code",{class:"error",children:R(t)}),t!==e&&s("details",{childre\
n:[s("summary",{children:"Show the whole error"}),s("code",{class:"error",ch\
ildren:R(e)})]})]})}var Gg=[["Waiting","blue"],["Active","green"],["Delayed"\
,"amber"],["Dead","red"]];function Qg(e,t){let n=t?.queue.id===e.id?t:void 0\
,o=Ge.wallNow(),{waiting:r,active:i,delayed:l,dead:a,done:u}=e,f=hr(u-(n?.qu\
eue.done??0),o-(n?.rates.at(-1)?.atMs??o));return{queue:e,jobs:no(n?.jobs,{a\
tMs:o,values:[r,i,l,a]}),rates:no(n?.rates,{atMs:o,values:[f]})}}function bd\
({log:e,name:t}){let n=te(["logs",e,"queues",t]),o=ne(n,async(b,y)=>Qg(await\
 b.json(n),y)),r=te(["logs",e]),i=ne(r,async b=>b.json(r),{everyMs:1e4}).val\
ue,l=jt(e),a=o.problem?.code.startsWith("unknown-")===!0,u=a?void 0:o.value,\
f=u?.queue,m=async()=>{let b=JSON.stringify({id:f?.id,paused:!f?.paused});re\
turn await at(n,{method:"PUT",body:b}),f?.paused?"The queue runs again.":"Th\
e queue is paused. Active jobs finish."},h=[["Queues",Y(["queues"])],[e,Y(["\
logs",e],{tab:"queues"})]];return s(O,{children:[s(Ze,{title:t,above:h,besid\
e:f&&s(Jt,{of:Tr(f)}),children:f&&s(je,{change:m,refusal:l,children:f.paused\
?"Resume":"Pause"})}),s(me,{of:a?{problem:o.problem}:o,what:"this queue"}),f\
&&i&&s(rr,{log:i,children:"This queue gets no records of the others."}),f?.c\
ounting&&s("p",{id:"counting",class:"notice plain",children:[s("strong",{chi\
ldren:"The leader is still counting."})," Until it has finished, some delaye\
d jobs count as waiting."]}),s(Ts,{reason:l}),u&&s(Ug,{...u,log:i,refusal:l}\
,f?.id)]})}function Ug(e){let{queue:t,log:n,refusal:o}=e,r=ie.value.query.ta\
b,i=[...vl,"workers","schedules","settings"].find(u=>u===r)??"dead",l=vl.fin\
d(u=>u===i),a=t.waiting===0?"\\u2013":gt(t.oldestMs);return s(O,{children:[s\
(Ee,{as:"tiles",facts:[...dl([t]).slice(0,-1),["Oldest waiting",a]]}),s("div\
",{class:"pair",children:[s(co,{title:"Jobs",lines:Gg,points:e.jobs,format:o\
n}),s(co,{title:"Done",lines:[["Jobs/s","green"]],points:e.rates,format:on})\
]}),s(Vn,{current:i,tabs:[["dead","Dead",S(t.dead)],["delayed","Delayed",S(t\
.delayed)],["waiting","Waiting",S(t.waiting)],["active","Active",S(t.active)\
],["workers","Workers",S(t.workers.length)],["schedules","Schedules"],["sett\
ings","Settings"]]}),l==="delayed"&&s(hd,{queue:t,refusal:o}),l&&l!=="delaye\
d"&&s(Nr,{queue:t,list:l,refusal:o}),i==="workers"&&s(fe,{title:"Workers",ch\
ildren:s(ft,{title:"Workers",columns:[{title:"Name",cell:({name:u})=>R(u)},{\
title:"Active jobs",kind:"number",cell:({active:u})=>S(u)}],rows:t.workers.m\
ap((u,f)=>({...u,at:f})),idOf:({at:u})=>u,empty:"No worker is connected."})}\
),i==="schedules"&&n&&s(Vs,{log:n,refusal:o}),i==="settings"&&s(Gc,{queue:t,\
refusal:o})]})}var _d=({startOffset:e,endOffset:t})=>t-e,Bg=[["Records/s",({\
rate:e})=>e??0,on],["Records",_d,An],["Size",({bytes:e})=>e,xt],["Start offs\
et",({startOffset:e})=>e,S],["End offset",({endOffset:e})=>e,S]],Jg=[{title:\
"Name",cell:({name:e})=>s(O,{children:[s("a",{href:Y(["logs",e]),children:["\
Partition ",Ye(e)]}),s("span",{class:"sub",children:R(e)})]}),rank:({name:e}\
)=>e},...Bg.map(([e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o),Bt(o)),ran\
k:t}))];function wd({name:e}){let t=er(e),n=t.problem?.code==="unknown-log",\
o=n?void 0:t.value?.logs;return s(O,{children:[s(Ze,{title:e,above:[["Logs",\
Y([])]],beside:o&&s(He,{children:["Topic with ",ve(o.length,"partition")]})}\
),s(me,{of:n?{problem:t.problem}:t,what:"this topic"}),o&&s(Kg,{name:e,logs:\
o},o[0]?.id)]})}function Kg({name:e,logs:t}){let n=gl(e),o=ie.value.query.ta\
b,r=["search","groups","removal","settings"].find(u=>u===o)??"partitions",i=\
t[0]?.rate===null?null:le(t,u=>u.rate??0),l=n.value?.flatMap(({topics:u})=>u\
.filter(({topic:f})=>f===e)),a=l?.length?Math.max(...l.map(u=>u.lag)):void 0\
;return s(O,{children:[s(Ee,{as:"tiles",facts:[["Records/s",Ce(i,on)],["Reco\
rds",An(le(t,_d),t.some(Bt))],["Size",xt(le(t,({bytes:u})=>u))],["Partitions\
",S(t.length)],["Groups",Ce(n.value?.length,S)],["Largest lag",Ce(a,S)]]}),s\
(Vn,{current:r,tabs:[["partitions","Partitions",S(t.length)],["search","Sear\
ch"],["groups","Groups",Ce(n.value?.length,S)],["removal","Compact and erase\
"],["settings","Settings"]]}),r==="partitions"&&s(St,{title:"Partitions",col\
umns:Jg,rows:t,idOf:({id:u})=>u,textOf:u=>\`partition \${Ye(u.name)} \${u.na\
me}\`,order:"Name",empty:""}),r==="search"&&s(Fs,{logs:t}),r==="groups"&&s(y\
l,{groups:n,logs:t}),r==="removal"&&s($s,{name:e}),r==="settings"&&s(Ls,{top\
ic:e}),r==="settings"&&s(Yg,{name:e})]})}function Yg({name:e}){let t=te(["to\
pics",e]),{value:n}=ne(t,async r=>r.json(t),{everyMs:1e4}),o=Object.entries(\
n?.config??{});return o.length===0?null:s(fe,{title:"Settings from Kafka's c\
lients",children:s("div",{class:"card-body",children:s(Ee,{as:"list",facts:o\
.map(([r,i])=>[R(r),R(i)])})})})}function vd(e){let t=Je(null);return hn(()=\
>{document.title=\`\${e.server}: Token needed \\xB7 proglog\`,t.current?.foc\
us()},[e.server]),s("main",{class:"sign-in",children:s("form",{class:"card c\
ard-body",autocomplete:"off",onSubmit:n=>{n.preventDefault(),$a(Ne(n.current\
Target,"token").trim())},children:[s("img",{src:"dashboard/icon.svg",alt:"",\
width:"40",height:"40"}),s("h1",{children:[e.server," needs a token"]}),s("p\
",{class:"note",id:"token-note",children:"A token is a secret from the clust\
er's access file. This page keeps it until you close the tab."}),s("label",{\
children:["Token",s("input",{ref:t,name:"token",type:"password",autocomplete\
:"off",required:!0,"aria-invalid":e.isRefused,"aria-describedby":"token-faul\
t token-note"})]}),e.isRefused&&s("p",{id:"token-fault",class:"fault",childr\
en:"The node doesn't accept this token."}),s("button",{type:"submit",class:"\
primary",children:"Continue"})]})})}var Zg=[["Logs",[],"M4 6h16M4 12h16M4 18\
h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 17l9 4 9-4"],\
["Groups",["groups"],"M9 5a3 3 0 100 6 3 3 0 000-6M3 20a6 6 0 0112 0M16 5.3a\
3 3 0 010 5.4M21 20a6 6 0 00-3-5.2"],["Cluster",["cluster"],"M4 4h16v7H4zM4 \
14h16v7H4zM8 7.5h.1M8 17.5h.1"]];function Xg(){let{state:e,token:t}=eo(kn),n\
=eo(Eo);return e!=="open"?s(vd,{server:n,isRefused:e==="refused"}):s(eh,{ser\
ver:n,hasToken:t!==""})}function eh(e){let{path:t}=eo(ie),n=ne("cluster",asy\
nc u=>u.json("cluster",{timeoutMs:5e3})),o=n.value&&ls(n.value),r=n.problem!\
==void 0,i=Je(null),l=t.join("/"),a=Je(l);return pt(()=>{let u=r?"No answer"\
:\`\${e.server}: \${o?.title??"Connecting"}\`;document.title=R([u,...t.slice\
(-1),"proglog"].join(" \\xB7 ")),a.current!==l&&(a.current=l,i.current?.focu\
s(),scrollTo(0,0))}),s("div",{class:r?"frame stale":"frame",children:[s("but\
ton",{type:"button",class:"skip",onClick:()=>i.current?.focus(),children:"Sk\
ip to the content"}),s(nh,{...e,cluster:n,verdict:o}),s("main",{ref:i,tabInd\
ex:-1,children:[r&&s(oh,{cluster:n}),!r&&o&&o.tone!=="good"&&l!=="cluster"&&\
s("p",{class:\`notice \${o.tone}\`,children:[s("strong",{children:[o.title,"\
."]})," ",R(o.text)]}),s(th,{status:n.value})]}),s("footer",{children:["clus\
ter","metrics","readyz?verbose","openapi.json"].map(u=>s("a",{href:u,onClick\
:ss,children:["/",u.replace("?verbose","")]}))}),s(Fc,{}),s(qo,{text:o&&!r?\`\
\${o.title}. \${o.text}\`:"",everyMs:4e3})]})}function th({status:e}){let{pa\
th:t}=ie.value,[n,o,r,i]=t,l=ne("logs",async(f,m)=>jo(await f.list(["logs"])\
,m),{hasRates:!0,isPaused:o!==void 0&&n!=="groups"}),a=l.value?.logs??[],u=t\
.join("/");if(o===void 0){if(n===void 0||n==="logs"||n==="topics")return s(K\
c,{logs:l});if(n==="queues")return s(Uc,{logs:a});if(n==="groups")return s(e\
d,{logs:a});if(n==="cluster")return s(Yc,{status:e,logs:l})}else if(r===void\
 0){if(n==="logs")return s(dd,{name:o},u);if(n==="topics")return s(wd,{name:\
Ke(o)},u);if(n==="groups")return s(td,{name:o,logs:a},u)}else if(n==="logs"&\
&r==="queues"&&i)return s(bd,{log:o,name:i},u);return s(Ze,{title:"There is \
no such page",above:[["Logs",Y([])]]})}function nh(e){let{path:t}=ie.value,{\
problem:n,atMs:o}=e.cluster,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t\
[0]),i=o===void 0?"No answer":\`As of \${$n(o)}\`;return s("header",{childre\
n:[s("a",{class:"brand",href:Y([]),children:[s("img",{src:"dashboard/icon.sv\
g",alt:"",width:"28",height:"28"})," proglog"]}),s("nav",{"aria-label":"Sect\
ions",children:Zg.map(([l,a,u])=>s("a",{href:Y(a),"aria-current":a[0]===r?"p\
age":void 0,children:[s("svg",{viewBox:"0 0 24 24","aria-hidden":"true",chil\
dren:s("path",{d:u})}),l]}))}),s("div",{class:"server",children:[s("span",{i\
d:"server",children:e.server}),s("span",{id:"health",children:n===void 0?s(H\
e,{tone:e.verdict?.tone??"plain",children:e.verdict?\`Cluster: \${e.verdict.\
title}\`:"Connecting"}):s(He,{tone:"bad",children:i})}),e.hasToken&&s("butto\
n",{type:"button",onClick:Va,children:"Forget the token"})]})]})}function oh\
({cluster:{atMs:e,problem:t}}){return s("div",{class:"notice bad banner",rol\
e:"alert",children:[s("p",{children:[s("strong",{children:e===void 0?"No ans\
wer.":"Connection lost."})," ",R(t?.message??"",500)," The page keeps asking\
."," ",e!==void 0&&\`It shows data from \${$n(e)}.\`]}),s("button",{type:"bu\
tton",onClick:oo,children:"Retry now"})]})}ca(s(Xg,{}),document.getElementBy\
Id("app")??document.body);
`,
};
