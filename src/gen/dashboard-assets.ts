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
ns:repeat(auto-fit,minmax(215px,1fr));gap:12px}.criteria input{height:34px}p\
rogress{width:100%;accent-color:var(--blue)}.quantity{display:flex;gap:4px}.\
quantity input{flex:1;width:0}.quantity select{padding-inline:6px}.whole{gri\
d-column:1 / -1}.tabs{display:flex;flex-wrap:wrap;gap:0 24px;border-bottom:1\
px solid var(--line)}.tabs a{margin-bottom:-1px;padding:8px 0;border-bottom:\
2px solid transparent;color:var(--muted);font-weight:500}.tabs a[href]:hover\
{color:var(--text);text-decoration:none}.tabs [aria-current]{border-color:va\
r(--blue);color:var(--text)}.count{padding:1px 7px;border-radius:9px;backgro\
und:var(--plain-ground);font-size:12px}.switch{display:flex;justify-self:sta\
rt;padding:3px;border-radius:8px;background:var(--plain-ground)}.switch a{pa\
dding:3px 12px;border-radius:6px;color:var(--muted);font-size:13px;font-weig\
ht:500}.switch [aria-current]{background:var(--card);color:var(--text)}.card\
,.tiles>div,dialog{min-width:0;border:1px solid var(--line);border-radius:10\
px;background:var(--card);box-shadow:0 1px 2px #1018280a}.card-head,.card-fo\
ot,.toolbar{display:flex;flex-wrap:wrap;align-items:center;justify-content:s\
pace-between;gap:8px;padding:12px 16px}.card-foot{justify-content:flex-end;b\
order-top:1px solid var(--line)}.card-foot .note{margin-right:auto}.card-hea\
d{min-height:48px}.card-head input{width:min(220px,44vw)}.toolbar{padding-to\
p:0}.toolbar [type=text]{width:130px}.toolbar nav{gap:4px}.toolbar .button{p\
adding-inline:9px}.card-body{display:grid;grid-template-columns:minmax(0,1fr\
);gap:12px;padding:0 16px 16px;list-style:none}.card.card-body{padding:28px}\
.card>.notice{margin:0 16px 12px}.empty{padding:36px 16px;border-top:1px sol\
id var(--line);color:var(--muted);text-align:center}.tiles{display:grid;grid\
-template-columns:repeat(6,minmax(0,1fr));gap:12px}.tiles>div{display:grid;a\
lign-content:center;gap:2px;padding:12px 16px}.tiles dt{font-size:13px}.tile\
s dd{font-size:22px;font-weight:600;letter-spacing:-.015em}.summary,.pair,.s\
plit{display:grid;grid-template-columns:minmax(0,1fr);gap:12px}.list>div{dis\
play:grid;grid-template-columns:min(140px,32%) minmax(0,1fr);gap:12px;paddin\
g:6px 0;border-top:1px solid var(--line)}.list time{color:inherit}.chips{dis\
play:inline-flex;flex-wrap:wrap;gap:4px}.chip{display:inline-block;padding:2\
px 9px;border-radius:11px;background:var(--ground, var(--plain-ground));colo\
r:var(--tone, var(--muted));font-size:12px;font-weight:550;overflow-wrap:nor\
mal}.notice{padding:10px 14px;border-radius:8px;background:var(--ground, var\
(--plain-ground))}.notice strong{color:var(--tone);font-weight:600}.banner,#\
result p{display:flex;align-items:center;justify-content:space-between;gap:1\
6px}.notice button{flex:none}#result{position:fixed;z-index:2;right:16px;bot\
tom:16px;max-width:min(520px,100vw - 32px)}#result p{border:1px solid var(--\
tone);box-shadow:0 8px 24px #00000030}dialog{width:min(460px,100vw - 32px);p\
adding:22px;color:inherit;box-shadow:0 20px 50px #00000050}dialog::backdrop{\
background:#0b0f1799}dialog form{display:grid;grid-template-columns:minmax(0\
,1fr);gap:14px}dialog label code{font-weight:700}dialog h2{font-size:17px}dd\
,time,.number,.tight,.key{font-variant-numeric:tabular-nums}table{width:100%\
;border-collapse:collapse}th,td{padding:9px 16px;border-top:1px solid var(--\
line);text-align:left}thead th{padding-block:7px;background:var(--soft);colo\
r:var(--muted);font-size:12.5px;font-weight:500;white-space:nowrap}thead a{c\
olor:inherit}thead [aria-sort]{color:var(--text)}[aria-sort] a:after{content\
:" \\2193" / ""}[aria-sort=ascending] a:after{content:" \\2191" / ""}tbody t\
h{font-weight:550}tbody tr:hover{background:var(--soft)}tbody tr.chosen{back\
ground:var(--blue-ground)}time{font-size:13px}.number,.actions{text-align:ri\
ght;white-space:nowrap}.tight,.actions{width:1%;white-space:nowrap}td button\
{min-height:28px;padding:3px 10px;font-size:13px}td button+button{margin-lef\
t:6px}.preview{display:-webkit-box;word-break:break-all;overflow:hidden;-web\
kit-box-orient:vertical;-webkit-line-clamp:2}.error{display:block;margin-top\
:4px;padding:4px 8px;border-radius:6px;background:var(--red-ground);color:va\
r(--red);white-space:pre-wrap}pre{max-height:50vh;min-height:44px;padding:12\
px;overflow:auto;border:1px solid var(--line);border-radius:8px;background:v\
ar(--soft);white-space:pre-wrap}pre.dump{font-size:12px;white-space:pre}pre \
.name{color:var(--blue)}pre .string{color:var(--green)}pre .literal{color:va\
r(--amber)}.plot{position:relative;height:150px;overflow:hidden}.plot p{posi\
tion:absolute;inset:28px 0 auto;text-align:center}.key{margin-left:4px;color\
:var(--muted);font-size:12.5px}.key b{color:var(--text);font-weight:600}.key\
:before{content:"";display:inline-block;width:8px;height:8px;margin-right:5p\
x;border-radius:50%;background:var(--blue)}.key.green:before{background:var(\
--green)}.key.amber:before{background:var(--amber)}.key.red:before{backgroun\
d:var(--red)}.below{padding:4px 16px 0}summary{width:fit-content;margin:2px \
16px 10px;color:var(--muted);font-size:12.5px;cursor:pointer}@media(prefers-\
reduced-motion:no-preference){button,.button{transition:background-color .12\
s}}@media(min-width:1100px){.summary,.pair{grid-template-columns:repeat(2,mi\
nmax(0,1fr))}.summary .tiles{grid-template-columns:repeat(3,minmax(0,1fr))}.\
split.open{grid-template-columns:minmax(0,1fr) min(42%,540px);align-items:st\
art}.beside{position:sticky;top:16px;order:1;max-height:calc(100vh - 32px);o\
verflow-y:auto}.open .preview{-webkit-line-clamp:1}.open tr>:nth-child(2){di\
splay:none}tbody th:not(.tight),td:not(.wide,.number,.tight,.actions){min-wi\
dth:130px}}@media(max-width:1099px){.frame{display:flex;flex-direction:colum\
n;background:none}header{position:static;flex-flow:row wrap;align-items:cent\
er;gap:10px 16px;height:auto;padding:10px 6px}header nav{display:flex}.serve\
r{display:flex;flex-wrap:wrap;align-items:center;margin:0 0 0 auto}main{flex\
:1;padding:16px 12px 0}.tiles{grid-template-columns:repeat(3,minmax(0,1fr))}\
}@media(max-width:860px){table,thead,tbody{display:block}tr{display:grid;gri\
d-auto-flow:dense;grid-template-columns:repeat(3,minmax(0,1fr));gap:8px 12px\
;padding:12px 16px;border-top:1px solid var(--line)}.card tr>*{width:auto;pa\
dding:0;border:0;text-align:left;white-space:normal}thead tr{display:flex;fl\
ex-wrap:wrap;background:var(--soft)}thead th:not(.sorts),thead:not(:has(.sor\
ts)){display:none}tbody th,td.wide,td.long,td.actions{grid-column:1 / -1}th.\
tight{grid-column:auto;align-self:center}td.tight,td:not([class]):has(code){\
grid-column:span 2}td:not(.wide,.actions):before{content:attr(data-title);di\
splay:block;color:var(--muted);font-size:11.5px}td button{min-height:34px}}@\
media(max-width:600px){header nav{order:1;width:100%}header nav a{flex:1 1 a\
uto;justify-content:center;gap:6px;padding-inline:4px;white-space:nowrap}hea\
der nav svg{display:none}.tiles{gap:8px}.tiles>div{align-content:space-betwe\
en;padding:8px 10px}.tiles dt{font-size:12px}.tiles dd{font-size:17px}.tabs{\
column-gap:14px}.fields{grid-template-columns:minmax(0,1fr)}.toolbar form{wi\
dth:100%}.toolbar form input{flex:1;width:100px}}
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
var he,Gl,Od,Nn,ei,Hr,Ql,Fr,Ul,ni,ti,Dd,lr=Symbol.for("pv"),zr={},Wr=[],Ad=/\
^m(i|n|o|s|text|space)$/,Bl=Array.isArray,Jl=Wr.slice,Bn=Object.assign;funct\
ion Un(e){e&&e.parentNode&&e.remove()}function jr(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:lr,_\
_v:r||++Gl,__i:-1,__u:0};return!r&&he.vnode&&he.vnode(i),i}function O(e){ret\
urn e.children}function Ir(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion Jn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&Jn(e.__,e.__i+1)}function zl(e){(8&e.__g||(e.__g|=8,Nn.push(e),Hr++))&&e\
i==he.debounceRendering||((ei=he.debounceRendering)||queueMicrotask)(Kl)}fun\
ction Kl(){try{for(var e,t,n,o,r,i,l,a=1;Nn.length;)if(he.__k&&he.__k(),Nn.l\
ength>a&&Nn.sort(Ql),e=Nn.shift(),a=Nn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],l=[],(n=Bn({constructor:lr},t)).__v=t.__v+1,he.vnode&&he.vnod\
e(n),oi(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||Jn(t),32&t.__u,l),\
n.__v=t.__v,n.__.__k[n.__i]=n,ea(i,n,l),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(c){return c&&(n.__e\
=c.__e)})}finally{(Hr=Nn.length)&&(ei||queueMicrotask)(Kl)}}function Yl(e,t,\
n,o,r,i,l,a,c,f,m){var h,_,y,v,M,T,A,x=o.__k||Wr;for(Bl(t)||(t=[t]),c=Vd(n,t\
,x,c,T=t.length),h=0;h<T;h++)(y=n.__k[h])!=null&&(_=~y.__i&&x[y.__i]||zr,y._\
_i=h,A=oi(e,y,_,r,i,l,a,c,f,m),v=y.__e,(_.ref!=y.ref||8&_.__u)&&(_.ref&&ri(_\
.ref,null,y,_),y.ref&&m.push(y.ref,y.__c||v,y)),M=M||v,!(4&y.__u)||y.__v&&c&\
&c==_.__e&&typeof y.type=="function"?typeof y.type=="function"&&A!==void 0?c\
=A:v&&(c=v.nextSibling):c=Zl(y,c,e,!_.__v),_.__&&(_.__=_.__e=null),y.__u&=-2\
1);return n.__e=M,c}function Vd(e,t,n,o,r){var i,l,a,c,f,m,h,_,y,v=n.length,\
M=v,T=0,A=0,x=e.__k=Array(r);for(i=0;i<r;i++)(l=t[i])!=null&&typeof l!="bool\
ean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=x[i\
]=jr(null,l):Bl(l)?l=x[i]=jr(O,{children:l}):l.constructor===lr&&l.__b?l=x[i\
]=jr(l.type,l.props,l.key,l.ref,l.__v):x[i]=l,c=i+T,l.__=e,l.__b=e.__b+1,a=n\
ull,~(f=l.__i=$d(l,n,c,M))&&(M--,(a=n[f])&&(a.__u|=2)),a&&a.__v?(l.__u|=16,f\
==c-1?T--:f==c+1?T++:f!=c&&(f>c?T--:T++,A=1)):(~f||(r>v?T--:r<v&&T++),typeof\
 l.type!="function"&&(l.__u|=4))):x[i]=null;if(A){for(m=[],h=[],i=0;i<r;i++)\
if((l=x[i])&&16&l.__u){for(T=0,_=m.length;T<_;)m[y=T+_>>1]<l.__i?T=y+1:_=y;m\
[T]=l.__i,h[i]=T+1}for(T=m.length;i--;)h[i]&&(h[i]==T?T--:x[i].__u|=4)}if(M)\
for(i=0;i<v;i++)!(a=n[i])||2&a.__u||(a.__e==o&&(o=Jn(a)),si(a,a));return o}f\
unction Zl(e,t,n,o){var r,i,l,a,c;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=e,t=Zl(l,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=Jn(e))&&!t.parentNode&&(t=null),a=e.__\
e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(a!=c&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function $d(e,t,n,o){var\
 r,i=e.key,l=e.type,a=t[n],c=a&&!(2&a.__u);if(a===null&&i==null||c&&i==a.key\
&&l==a.type)return n;if(o>(c?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&i==a.key&&l==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&i==a.key&&l==a.type)return r}return-1}function Wl(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Er(e,t,n,o,r){var i,l;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||Wl(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||Wl(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(l=ti[\
t]||(ti[t]=Ed(t)),(e.__a||(e.__a={}))[t]=ni,i=t!=(t=t.replace(Ul,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,l,i):e.removeE\
ventListener(t,l,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Ed(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[Fr]==null)t[Fr]=ni++;else if(t[Fr]<thi\
s.__a[e])return;return n(he.event?he.event(t):t)}}}function oi(e,t,n,o,r,i,l\
,a,c,f){var m,h,_,y,v,M,T,A,x,D,S,B,j,X,Q,te,G,N,U=t.type;if(t.constructor!=\
=lr)return null;128&n.__u&&(c=32&n.__u,m=n.__c.__z)&&(t.__u|=c,h=i=[],m.node\
Type==8?a=qr(m,i):i.push(m),a=i[0]||a),(m=he.__b)&&m(t);e:if(typeof U=="func\
tion"){_=l.length;try{if(A=t.props,x=(m=U.prototype)&&m.render,D=(m=U.contex\
tType)&&o[m.__c],S=m?D?D.props.value:m.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y._\
_g|=1)):(x?t.__c=y=new U(A,S):(t.__c=y=new Ir(A,S),y.constructor=U,y.render=\
jd),D&&D.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),x&\
&(y.__s||(y.__s=y.state),U.getDerivedStateFromProps&&(y.__s==y.state&&(y.__s\
=Bn({},y.__s)),Bn(y.__s,U.getDerivedStateFromProps(A,y.__s)))),v=y.props,M=y\
.state,y.__v=t,n.__c){if(A!==v&&x&&!U.getDerivedStateFromProps&&y.componentW\
illReceiveProps&&y.componentWillReceiveProps(A,S),t.__v==n.__v&&!(8&y.__g)||\
!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(A,y.__s,S)===!1\
){t.__v!=n.__v&&(y.props=A,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k,\
t.__k.some(function($){$&&($.__=t)}),Wr.push.apply(y.__h,y.__k),y.__k=[],y._\
_h.length&&l.push(y),a=Jn(n);break e}y.componentWillUpdate&&y.componentWillU\
pdate(A,y.__s,S),x&&y.componentDidUpdate&&y.__h.push(function(){y.componentD\
idUpdate(v,M,T)})}else x&&!U.getDerivedStateFromProps&&y.componentWillMount&\
&y.componentWillMount(),x&&y.componentDidMount&&y.__h.push(y.componentDidMou\
nt);y.context=S,y.props=A,y.__P=e,y.__g&=-5,B=he.__r,j=x?1:25;do y.__g&=-9,B\
&&B(t),m=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--j);x&&(W\
r.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=Bn({\
},o,y.getChildContext())),x&&n.__c&&y.getSnapshotBeforeUpdate&&(T=y.getSnaps\
hotBeforeUpdate(v,M)),X=m&&m.type===O&&m.key==null?m.props.children:m,A.__P&\
&(m=a,r=(e=A.__P).namespaceURI,c=i=null,n.props&&n.props.__P!=e&&(n.__k.some\
(function($){$&&si($,$)}),n.__k=null),a=n.__k&&Jn(n,0)),a=Yl(e,X,t,n,o,r,i,l\
,a,c,f),A.__P&&(t.__e=null,a=m),t.__u&=-161,h&&h.some(Un),y.__h.length&&l.pu\
sh(y),1&y.__g&&(y.__g&=-4)}catch($){if(l.length=_,t.__v=null,c||i)if($&&$.th\
en){if(t.__u|=128|c,i){for(~(G=i.indexOf(a||void 0))||(G=i.length);(N=i[G-1]\
)&&N.nodeType==8;)G--;for(;G<i.length;G++)if(N=i[G])if(i[G]=null,Q){if(N==te\
)break}else{if(N.nodeType!=8)break;N.data.startsWith("$s")&&(te=qr(Q=N))}}if\
(!Q){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;Q=a}(m=qr(Q=t.__c\
.__z||(t.__c.__z=Q)))?(t.__e=Q,a=m):t.__e=a,a=a&&a.nextSibling}else i&&i.som\
e(Un);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(K){K&&(K\
.__=t)}),$&&$.then||Xl(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),he.__e($,t,\
n)}}else a=t.__e=Fd(n.__e,t,n,o,r,i,l,c,f,e);return(m=he.diffed)&&m(t),a}fun\
ction qr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.n\
extSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.data\
.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Xl(e){e&&(e.__c&&(e\
.__c.__g|=4),e.__k&&e.__k.some(Xl))}function ea(e,t,n){for(var o=0;o<n.lengt\
h;)ri(n[o++],n[o++],n[o++]);he.__c&&he.__c(t,e),e.some(function(r){try{e=r._\
_h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){he.__e(i,r.__v)}})}funct\
ion Fd(e,t,n,o,r,i,l,a,c,f){var m,h,_,y,v,M,T,A,x=n.props||zr,D=t.props,S=t.\
type;if(S=="svg"?r="http://www.w3.org/2000/svg":S=="math"?r="http://www.w3.o\
rg/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(m=0;m<i.le\
ngth;m++)if((v=i[m])&&(S?v.localName==S:v.nodeType==3)){e=v,i[m]=null;break}\
}if(!e){if(A=f.ownerDocument||document,!S)return A.createTextNode(D);e=A.cre\
ateElementNS(r,S,D.is?D:f),a&&(he.__m&&he.__m(t,i),a=!1),i=null}if(S){if(f=S\
=="template"&&e.content||e,i=S=="textarea"&&D.defaultValue!=null?null:i&&Jl.\
call(f.childNodes),!a&&i)for(x={},m=0;m<e.attributes.length;m++)x[(v=e.attri\
butes[m]).name]=v.value;for(m in x)v=x[m],m=="dangerouslySetInnerHTML"?_=v:m\
=="children"||m in D||m=="value"&&"defaultValue"in D||m=="checked"&&"default\
Checked"in D||Er(e,m,null,v,r);for(m in D)v=D[m],m=="children"?y=v:m=="dange\
rouslySetInnerHTML"?h=v:m=="value"?M=v:m=="checked"?T=v:a&&typeof v!="functi\
on"||x[m]===v||Er(e,m,v,x[m],r);h?(a||_&&(h.__html==_.__html||h.__html==e.in\
nerHTML)||(e.innerHTML=h.__html),t.__k=[]):(_&&(e.textContent=""),(S=="forei\
gnObject"||r=="http://www.w3.org/1998/Math/MathML"&&Ad.test(S))&&(r="http://\
www.w3.org/1999/xhtml"),Yl(f,y,t,n,o,r,i,l,i?i[0]:n.__k&&Jn(n,0),a,c),i&&i.s\
ome(Un)),a&&S!="textarea"||(m="value",S=="progress"&&M==null?e.removeAttribu\
te(m):M==null||M===e[m]&&(S!="progress"||M)||Er(e,m,M,x[m],r),m="checked",T!\
=null&&T!=e[m]&&Er(e,m,T,x[m],r))}else x===D||a&&e.data==D||(e.data=D);retur\
n e}function ri(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o.__\
c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.curren\
t=t}catch(r){he.__e(r,n)}}function si(e,t,n){var o,r,i,l;if(he.unmount&&he.u\
nmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||ri(o,null,t,e),o=e.__c){i\
f(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){he.__e(a,t)}o\
.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&si(o[l],t,typeof e.t\
ype!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=qr(o,i=[]))&&\
(o==e.__e&&i.some(Un),Un(r),Un(o)),Un(e.__e)),e.__e=e.__c=e.__=null}function\
 jd(e,t,n){return this.constructor(e,n)}function ta(e,t){var n,o,r,i;he.__&&\
he.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k\
,t.__k=jr(O,{children:[e]}),r=[],i=[],oi(t,t.__k,o||zr,zr,t.namespaceURI,o?n\
ull:t.firstChild?Jl.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i),ea(r\
,t.__k,i),t.__k.props.children=null}he={__e:function(e,t,n,o){for(var r,i,l;\
t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.constru\
ctor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromError(e)\
),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),l=1),l&&8&r.__g)return \
void(r.__g|=2)}catch(a){e=a}}throw Hr=0,e}},Gl=0,Od=function(e){return e!=nu\
ll&&e.constructor===lr},Ir.prototype.setState=function(e,t){var n=this.__s;n\
&&n!=this.state||(n=this.__s=Bn({},this.state)),typeof e=="function"&&(e=e(B\
n({},n),this.props)),e&&(Bn(n,e),this.__v&&(t&&this.__k.push(t),zl(this)))},\
Ir.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push\
(e),zl(this))},Ir.prototype.render=O,Nn=[],Hr=0,Ql=function(e,t){return e.__\
v.__b-t.__v.__b},Fr=Symbol(),Ul=/(PointerCapture)$|Capture$/i,ni=0,ti={},Dd=\
0;var ua,Ct,na,ii=Object.is,Gr=0,ca=[],Qr=[],st=he,oa=st.__r,ra=st.diffed,sa\
=st.__c,ia=st.unmount;function ur(e){var t=ua++;st.__h&&st.__h(Ct,t,Gr||e),G\
r=0;var n=Ct.__H||(Ct.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}funct\
ion ue(e){return Gr=1,Id(fa,e)}function Id(e,t,n){var o,r=ur(2);return r.t=e\
,r.__c||(r.__=[n?n(t):fa(void 0,t),function(i){var l=(r.__N||r.__)[0],a=r.t(\
l,i);ii(l,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=Ct,Ct.__f||(Ct.\
__f=!0,Ct.shouldComponentUpdate=(o=Ct.shouldComponentUpdate,function(i,l,a){\
var c=this.__H;if(!c)return!0;var f=!1,m=this.props!=i;if(c.__.some(function\
(_){_.__N&&(f=!0,ii(_.__[0],_.__N[0])||(m=!0))}),o){var h=o.call(this,i,l,a)\
;return f?h||m:h}return!f||m}))),r.__}function mt(e,t){var n=ur(3);!st.__s&&\
ai(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Ct.__H.__h.push(n))}function gn(e,t){var\
 n=ur(4);!st.__s&&ai(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Ct.__h.push(n))}functi\
on Ue(e){return Gr=5,wn(function(){return{current:e}},[])}function wn(e,t){v\
ar n=ur(7);return ai(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Ur(){for(var\
 e=ur(11),t=Ct.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o\
&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function da(e){for(var t,n=[],o=\
function(){try{ar(t)}catch(r){e?st.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=funct\
ion(){throw r},n.push(t))}};t=Qr.shift();)o();Qr=n}function qd(){var e;do fo\
r(da(1);e=ca.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(ar),t.__h.some\
(li),t.__h=[]}catch(n){t.__h=[],st.__e(n,e.__v)}}while(Qr.length)}st.__k=da,\
st.__r=function(e){oa&&oa(e);var t=e.__c,n=t.__H;n&&(Ct==t?t.__h=[]:(n.__h.s\
ome(ar),n.__h.some(li)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o\
.u=o.__N=void 0})),Ct=t,ua=0},st.diffed=function(e){ra&&ra(e);var t=e.__c;t&\
&t.__H&&(t.__H.__h.length&&aa(ca.push(t)),t.__H.__.some(function(n){n.u&&(n.\
__H=n.u)})),Ct=null},st.__c=function(e,t){t.some(function(n){try{n.__h.some(\
ar),n.__h=n.__h.filter(function(o){return!o.__||li(o)})}catch(o){n.__h=[func\
tion(){throw o}]}}),sa&&sa(e,t)},st.unmount=function(e){ia&&ia(e);var t,n,o=\
e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void \
0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,aa(Qr.push(\
r))}else ar(r)}catch(i){t=i}}),o.__H=void 0,t&&st.__e(t,o.__v))};var la=type\
of requestAnimationFrame=="function";function Hd(e){var t=function(){clearTi\
meout(n),la&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=la&\
&requestAnimationFrame(t)}function aa(e){e!=1&&na==st.requestAnimationFrame|\
|((na=st.requestAnimationFrame)||Hd)(qd)}function ar(e){var t=e.__c;typeof t\
=="function"&&(e.__c=void 0,t())}function li(e){e.__c=e.__()}function ai(e,t\
){return!e||e.length!=t.length||t.some(function(n,o){return!ii(n,e[o])})}fun\
ction fa(e,t){return typeof t=="function"?t(e):t}function ma(e,t){return t==\
=0?e:\`\${e}~\${String(t)}\`}function it(e){return e.includes("~")?e.replace\
(/~[1-9]\\d{0,3}$/,""):e}function Be(e){return Number(e.slice(it(e).length+1\
))}var zt=class{#t;#e=new Set;constructor(t){this.#t=t}get value(){return th\
is.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return this.#e.add\
(t),()=>this.#e.delete(t)}};function Kn(e){let[,t]=ue({});return gn(()=>e.li\
sten(()=>t({})),[e]),e.value}var oe=new zt(ui());addEventListener("hashchang\
e",()=>oe.set(ui()));function ui(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)$/s.ex\
ec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map(zd),que\
ry:Object.fromEntries(new URLSearchParams(t))}}function zd(e){try{return dec\
odeURIComponent(e)}catch{return e}}function se(e,t={}){let n=Object.entries(\
t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeURICompo\
nent(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\`?\${n\
.join("&")}\`:"")}function Y(e,t={}){return\`#/\${se(e,t)}\`}function ce(e){\
let{path:t,query:n}=oe.value;return Y(t,{...n,...e})}function Wt(e,t="push")\
{history[\`\${t}State\`](null,"",e),oe.set(ui())}var Wd=new Intl.NumberForma\
t("en",{maximumFractionDigits:0});function C(e){return Wd.format(e).replaceA\
ll(",","\\u202F")}function Te(e,t){return\`\${C(e)} \${t}\${e===1?"":"s"}\`}\
function en(e){return e>=1e6?\`\${vn(e/1e6)}M\`:e>=1e4?\`\${vn(e/1e3)}k\`:vn\
(e)}function vn(e){return e>=100?C(e):String(Number(e.toFixed(1)))}function \
Gt(e){let t=["B","KiB","MiB","GiB","TiB"],n=Math.min(4,Math.floor(Math.log2(\
Math.max(1,e))/10));return\`\${vn(e/1024**n)} \${t[n]??""}\`}function pt(e){\
if(e>0&&e<1)return\`\${vn(e*1e3)} \\xB5s\`;if(e<1e3)return\`\${vn(e)} ms\`;l\
et t=e/1e3;return t<120?\`\${vn(t)} s\`:t<7200?\`\${C(t/60)} min\`:t<172800?\
\`\${vn(t/3600)} h\`:\`\${vn(t/86400)} days\`}function Se(e,t){return e==nul\
l?"\\u2013":t(e)}var pa=e=>String(e).padStart(2,"0");function On(e){let t=ne\
w Date(e);return[t.getHours(),t.getMinutes(),t.getSeconds()].map(pa).join(":\
")}function No(e){let t=new Date(e);return Number.isNaN(t.getTime())?\`\${e}\
 ms since 1970\`:\`\${[t.getFullYear(),t.getMonth()+1,t.getDate()].map(pa).j\
oin("-")} \${On(e)}.\${String(t.getMilliseconds()).padStart(3,"0")}\`}functi\
on Yn(e){let t=e.replace(/\\s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInt\
eger(Number(t))?Number(t):void 0}var ze={now:()=>typeof performance>"u"?Date\
.now():performance.now(),wallNow:()=>Date.now(),setTimer(e,t){let n=setTimeo\
ut(t,e);return{cancel:()=>{clearTimeout(n)}}},defer(e){setTimeout(e,0)}},ga=\
{next:()=>Math.random(),uuid(){let e=crypto.getRandomValues(new Uint8Array(1\
6)),t=[...e].map(a=>a.toString(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|\
128,[o,r,i]=[t.slice(0,8),t.slice(8,12),t.slice(13,16)],l=n.toString(16)+t.s\
lice(18,20);return\`\${o}-\${r}-4\${i}-\${l}-\${t.slice(20)}\`}};var ci=/"[^\
"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\\]:,"]+/g;function ha(e){ret\
urn ya(JSON.parse(e),ba(e,1)[0])}function Oo(e){let{messages:t,jobs:n,...o}=\
JSON.parse(e),r=ba(e,3);return{...o,records:(t??n??[]).map((i,l)=>ya(i,r[l])\
)}}function ya(e,t=""){let{message:n,isNull:o,encoding:r}=e;return o===!0?{.\
..e,message:"",form:"null"}:typeof n!="string"||e.json?{...e,message:t,form:\
"JSON"}:{...e,message:n,form:r==="base64"?"bytes":"text"}}function ba(e,t){l\
et n=[],[o,r,i]=[0,-1,""];for(let{0:l,index:a}of e.matchAll(ci))o===t&&l==="\
:"&&i==='"message"'&&(r=a+1),o===t&&r>=0&&(l===","||l==="}")&&(n.push(e.slic\
e(r,a)),r=-1),o+=Br(l),i=l;return n}function _a(e){let t=[],[n,o]=[0,0];for(\
let{0:r,index:i}of e.matchAll(ci))n===2&&r==="{"&&(o=i),n+=Br(r),n===2&&r===\
"}"&&t.push(e.slice(o,i+1));return t.map(r=>r.replace(/[\\r\\n]/g," "))}func\
tion Br(e){return e==="{"||e==="["?1:e==="}"||e==="]"?-1:0}function wa(e,t=1\
/0){try{JSON.parse(e)}catch{return}let n=[];for(let{0:r,index:i}of e.matchAl\
l(ci)){if(i>=t)break;n.push(r.slice(0,t-i))}let o=0;return n.map((r,i)=>{let\
 l=Br(r);o+=l;let a=Br(n[i+l]??"")===-l,c=l!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return l<0?{kind:"plain",text:c+r}:l>0||r=\
==","?{kind:"plain",text:r+c}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction va(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${xa(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function xa(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function ka(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return xa(o)+(n.length>t?" \\u2026":"")}var Gd=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function L(e,t=1/0){return e.slice(0,t\
).replace(Gd,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var Jr="prog\
log-token",xn=new zt({token:Kr(e=>e.getItem(Jr))??"",state:"open"}),Do=new z\
t(""),Pt=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function tn(e){return e instanceof Pt?e:n\
ew Pt({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function Kr(e){try{return e(sessionStorage)}catch{return}}function Sa(e){xn\
.set({token:e,state:"open"})}function Ca(){xn.set({token:"",state:"open"}),K\
r(e=>e.removeItem(Jr)),location.reload()}async function nn(e,t={}){return(aw\
ait Pa(e,t)).body}async function Pa(e,t){let{token:n,state:o}=xn.value;if(o!\
=="open")throw new Pt;let{timeoutMs:r=15e3,...i}=t,l=new Headers(i.headers);\
i.body!==void 0&&l.set("Content-Type","application/json"),n!==""&&l.set("Aut\
horization",\`Bearer \${encodeURI(n)}\`);let a=new AbortController,c=()=>a.a\
bort(),f=ze.setTimer(r,c);i.signal?.addEventListener("abort",c);try{let m={c\
ache:"no-store",redirect:"error",signal:a.signal},h=await fetch(e,{...i,...m\
,headers:l});if(n===xn.value.token&&Qd(h,n),h.ok)return{status:h.status,body\
:await h.blob()};throw new Pt(await h.json())}catch(m){throw m instanceof Pt\
?m:new Pt}finally{f.cancel(),i.signal?.removeEventListener("abort",c)}}async\
 function gt(e,t){return nn(await Ma(e),t)}async function Yr(e,t,n){let o=JS\
ON.stringify({...t,ifNew:!0}),{status:r}=await Pa(await Ma(e),{method:"PUT",\
body:o});if(r!==201)throw new Pt({code:"exists",detail:\`\${n} already exist\
s.\`,outcome:"not_applied"})}function di(e){let{code:t,message:n}=tn(e);thro\
w new Pt({code:t,detail:n,outcome:"not_applied"})}async function Ma(e){try{l\
et{ticket:t}=JSON.parse(await(await nn("ticket")).text());return\`\${e}\${e.\
includes("?")?"&":"?"}ticket=\${encodeURIComponent(t)}\`}catch(t){let{code:n\
}=tn(t);return n==="unsafe-change"||n==="not-found"?e:di(t)}}function Qd({st\
atus:e,ok:t,headers:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==Do.val\
ue&&Do.set(r),t&&o!==""&&Kr(i=>i.setItem(Jr,o)),!(e!==401||xn.value.state!==\
"open")&&(Kr(i=>i.removeItem(Jr)),xn.set({token:"",state:o===""?"asking":"re\
fused"}))}function Zr(e){xn.value.token===""||e.ctrlKey||e.metaKey||e.shiftK\
ey||(e.preventDefault(),nn(e.currentTarget.href).catch(t=>new Blob([tn(t).me\
ssage],{type:"text/plain"})).then(t=>location.assign(URL.createObjectURL(t))\
))}function Zn(e=[],t){let{atMs:n,values:o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[\
{atMs:n-1,values:o.map(()=>null)}]:[];return[...e.filter(l=>l.atMs>=n-3e5),.\
..i,t]}function cr(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function Ta(e\
){let t=[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Ra(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((m,h)=>m-(e.counts[h]??0)),r=o.at(-1)??0;if(r<=0||o.some(m=>m<0))return nu\
ll;let i=r*n,l=o.findIndex(m=>m>=i),a=t.bounds[l-1]??0,c=t.bounds[l]??1/0;if\
(c===1/0)return a;let f=o[l-1]??0;return a+(c-a)*(i-f)/((o[l]??0)-f)}functio\
n La(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Na(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let l=r.flatMap(({values:a})=>a[i]??[]);return l.length===0?null:me(l,a=\
>a)/l.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((l,a)=>o(i,a))})).reverse()}function me(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Oa=50,dr=100;function Ao(e,t){let n=ze.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:c})=>[a,c])),i=e.map\
(a=>{let c=cr(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:c}}),l=cr(0,o\
)===null?null:me(i,({rate:a})=>a??0);return{logs:i,points:Zn(t?.points,{atMs\
:n,values:[l]})}}function mr({name:e,id:t},n){return se(["logs",e,"data"],{i\
d:t,...n,consistency:"local"})}async function Xr(e,t,n){return Oo(await e.te\
xt(mr(t,n)))}async function fr(e,t,n){let o=await e(t),{length:r}=o.records;\
return r>0&&r<t&&(o.next??0)<Da(o,n)?fr(e,Math.min(r,Math.floor(t/2)),n):o}v\
ar Da=({endOffset:e=0},t=1/0)=>Math.min(t,e);function Aa(e,t,n){let o=Number\
(/^before:(\\d+)$/.exec(t)?.[1]);return async r=>Number.isNaN(o)?Xr(r,e,{fro\
m:t,key:n,limit:Oa}):fr(async l=>Xr(r,e,{from:Math.max(0,o-l),key:n,limit:l}\
),Math.max(1,Math.min(Oa,o-e.startOffset)),o)}function Va(e,t){return async(\
n,o)=>{let r=async a=>Xr(n,e,t===""?{from:-a}:{key:t,last:a});if(o?.next==nu\
ll)return fr(r,dr);let i={from:o.next,key:t,limit:dr},l=await Xr(n,e,i).catc\
h(a=>{if(!(a instanceof Pt&&a.code==="offset-trimmed"))throw a});return l===\
void 0?fr(r,dr):(l.next??0)<Da(l)?fr(r,l.records.length||dr):{...l,records:[\
...o.records,...l.records].slice(-dr)}}}var Ud=60,Bd=1e4,Jd=2e4,$a=new zt(vo\
id 0);document.addEventListener("visibilitychange",()=>{document.hidden||Xn(\
)});function Xn(){$a.set(void 0)}var fi=class{bytes=0;#t;constructor(t){this\
.#t=t}async blob(t,n={}){let o=await nn(t,{...n,signal:this.#t});return this\
.bytes+=o.size,o}async text(t,n){return(await this.blob(t,n)).text()}async j\
son(t,n){return JSON.parse(await this.text(t,n))}async list(t,n={}){let o=[]\
,r;do{let i=await this.json(se(t,{...n,after:r}));o.push(...i[t.at(-1)??""]?\
?[]),r=i.next??void 0}while(r!==void 0);return o}};function ae(e,t,n={}){let\
[,o]=ue({}),r=Ue({key:e,polled:{}});r.current.key!==e&&(r.current={key:e,pol\
led:{}});let i=r.current;return mt(()=>{if(n.isPaused!==!0)return Kd(t,n,i.p\
olled,l=>{i.polled=l,o({})})},[i,n.isPaused]),i.polled}function Kd(e,{everyM\
s:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},i,l){let a,c,[f,m]=[0,0],\
h=()=>{a?.cancel(),c?.abort()},_=async()=>{h();let{signal:v}=c=new AbortCont\
roller,M=new fi(v),T=await e(M,i.value).then(B=>({value:B,atMs:ze.wallNow()}\
),B=>({...i,problem:tn(B)}));if(v.aborted)return;l(i=T),f=T.problem===void 0\
?0:f+1,m+=1;let A=Math.min(n,o*M.bytes/Ud),x=r&&m===1?0:A,D=f>0?Math.min(Bd,\
500*2**f):t,S=Math.max(D,x,document.hidden?Jd:0);S<1/0&&(a=ze.setTimer(S,()=\
>{_()}))};_();let y=$a.listen(()=>{_()});return()=>{y(),h()}}function es(e){\
let{leader:t,members:n,node:o,quorum:r,readOnly:i}=e,l=n.filter(({alive:m})=\
>!m);if(t===null)return{tone:"bad",title:r?"No leader":"No leader, no quorum\
",text:"Writes are refused until a leader is elected. Reads from this node s\
till work."};if(!r)return{tone:"bad",title:"No quorum",text:"Too few voters \
can be reached. Writes are refused, and reads still work."};if(i)return{tone\
:"bad",title:"Read-only",text:\`\${t.name} leads, but refuses writes because\
 its disk is almost full.\`};if(e.source==="local"&&t.id!==o.id)return{tone:\
"warn",title:"The leader doesn't answer",text:\`\${o.name} gets no answer fr\
om \${t.name}, and shows only its own view.\`};let a=\`\${t.name} leads\`;if\
(l.length>0){let m=l.map(({name:_})=>_).join(", "),h=\`\${a}. The others for\
m a quorum, but these can't be reached: \${m}.\`;return{tone:"warn",title:\`\
\${l.length} of \${n.length} unreachable\`,text:h}}let c=\`, and all \${n.le\
ngth} members are reachable\`;return{tone:"good",title:"Healthy",text:\`\${a\
}\${n.length===1?" and is the only member":c}.\`}}function Ea(e,t){return/^(\
?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t\
.protocol}//\${e}/#/cluster\`:void 0}var Yd=Symbol.for("pv"),Zd=0;function s\
(e,t,n,o,r,i){t||(t={});var l,a,c=t;if("ref"in c&&typeof e!="function")for(a\
 in c={},t)a=="ref"?l=t[a]:c[a]=t[a];var f={type:e,props:c,key:n,ref:l,__k:n\
ull,__:null,__b:0,__e:null,__c:null,constructor:Yd,__v:--Zd,__i:-1,__u:0};re\
turn(r||i)&&(f.__source=r,f.__self=i),he.vnode&&he.vnode(f),f}function Je(e)\
{return s("div",{class:"heading",children:[s("div",{children:[e.above&&s("na\
v",{class:"crumbs","aria-label":"Breadcrumb",children:e.above.map(([t,n])=>s\
("a",{href:n,children:L(t)}))}),s("div",{class:"row",children:[s("h1",{child\
ren:L(e.title)}),e.beside]})]}),s("div",{class:"row",children:e.children})]}\
)}function _e(e){let t=Ur();return s("section",{class:"card",id:e.id,"aria-l\
abelledby":t,children:[s("div",{class:"card-head",children:[s("h2",{id:t,chi\
ldren:e.title}),e.tools&&s("div",{class:"row",children:e.tools})]}),e.childr\
en]})}function Ie(e){return s("dl",{class:e.as,children:e.facts.map(([t,n,o]\
)=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||void 0,children:\
n})]}))})}function ut({tone:e="plain",children:t}){return s("span",{class:\`\
chip \${e}\`,children:t})}function Qt({of:e}){let t=e.length>0?e:[{tone:"goo\
d",text:"OK"}];return s("span",{class:"chips",children:t.map(({tone:n,text:o\
})=>s(ut,{tone:n,children:o}))})}function Vo(e){let{lag:t,deleted:n=0}=e;ret\
urn s(O,{children:[Se(t,C),n>0&&s("small",{children:[s("br",{}),"+ ",C(n)," \
deleted"]})]})}function Dn(e){let{path:t,query:n}=oe.value;return s("nav",{c\
lass:"tabs","aria-label":"Parts of this page",children:e.tabs.map(([o,r,i],l\
)=>s("a",{href:Y(t,{tab:l===0?"":o,append:n.append}),"aria-current":o===e.cu\
rrent?"page":void 0,children:[r," ",i!==void 0&&s("span",{class:"count",chil\
dren:i})]}))})}function qe({to:e,children:t}){return e===!1?s("a",{class:"bu\
tton",role:"link",tabIndex:0,"aria-disabled":"true",children:t}):s("a",{clas\
s:"button",href:e,children:t})}function ve(e){let{problem:t,value:n}=e.of;re\
turn t===void 0||t.code==="no-answer"&&n!==void 0?null:s("p",{class:"notice \
warn",role:"status",children:[s("strong",{children:["Can't ",n===void 0?"sho\
w":"update"," ",e.what,"."]})," ",L(t.message,500)]})}function Mt({at:e}){re\
turn s("time",{dateTime:e,title:e,children:No(Date.parse(e))})}function $o(e\
){let[t,n]=ue(""),o=Ue(-1/0);return mt(()=>{let r=Math.max(0,o.current+e.eve\
ryMs-ze.now()),i=ze.setTimer(r,()=>{e.text!==""&&(o.current=ze.now()),n(e.te\
xt)});return()=>i.cancel()},[e.text]),s("p",{class:"hidden","aria-live":"pol\
ite",children:t})}function Oe(e,t){let n=new FormData(e).get(t);return typeo\
f n=="string"?n:""}var Xd="uplot",ef="u-hz",tf="u-vt",nf="u-title",of="u-wra\
p",rf="u-under",sf="u-over",lf="u-axis",no="u-off",af="u-select",uf="u-curso\
r-x",cf="u-cursor-y",df="u-cursor-pt",ff="u-legend",mf="u-live",pf="u-inline\
",gf="u-series",hf="u-marker",Fa="u-label",yf="u-value",gr="width",hr="heigh\
t";var ja="bottom",Eo="left",mi="right",Li="#000",Ia=Li+"0",pi="mousemove",q\
a="mousedown",gi="mouseup",Ha="mouseenter",za="mouseleave",Wa="dblclick",bf=\
"resize",_f="scroll",Ga="change",ss="dppxchange",Ni="--",Wo=typeof window<"u\
",wi=Wo?document:null,jo=Wo?window:null,wf=Wo?navigator:null,ye,ts;function \
vi(){let e=devicePixelRatio;ye!=e&&(ye=e,ts&&ki(Ga,ts,vi),ts=matchMedia(\`(m\
in-resolution: \${ye-.001}dppx) and (max-resolution: \${ye+.001}dppx)\`),oo(\
Ga,ts,vi),jo.dispatchEvent(new CustomEvent(ss)))}function Dt(e,t){if(t!=null\
){let n=e.classList;!n.contains(t)&&n.add(t)}}function xi(e,t){let n=e.class\
List;n.contains(t)&&n.remove(t)}function De(e,t,n){e.style[t]=n+"px"}functio\
n on(e,t,n,o){let r=wi.createElement(e);return t!=null&&Dt(r,t),n?.insertBef\
ore(r,o),r}function Ut(e,t){return on("div",e,t)}var Qa=new WeakMap;function\
 hn(e,t,n,o,r){let i="translate("+t+"px,"+n+"px)",l=Qa.get(e);i!=l&&(e.style\
.transform=i,Qa.set(e,i),t<0||n<0||t>o||n>r?Dt(e,no):xi(e,no))}var Ua=new We\
akMap;function Ba(e,t,n){let o=t+n,r=Ua.get(e);o!=r&&(Ua.set(e,o),e.style.ba\
ckground=t,e.style.borderColor=n)}var Ja=new WeakMap;function Ka(e,t,n,o){le\
t r=t+""+n,i=Ja.get(e);r!=i&&(Ja.set(e,r),e.style.height=n+"px",e.style.widt\
h=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}v\
ar Oi={passive:!0},vf={...Oi,capture:!0};function oo(e,t,n,o){t.addEventList\
ener(e,n,o?vf:Oi)}function ki(e,t,n,o){t.removeEventListener(e,n,Oi)}Wo&&vi(\
);function rn(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=o<=2147483647;for(\
;o-n>1;)r=i?n+o>>1:At((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]-e?n:o}func\
tion Su(e){return(n,o,r)=>{let i=-1,l=-1;for(let a=o;a<=r;a++)if(e(n[a])){i=\
a;break}for(let a=r;a>=o;a--)if(e(n[a])){l=a;break}return[i,l]}}var Cu=e=>e!\
=null,Pu=e=>e!=null&&e>0,as=Su(Cu),xf=Su(Pu);function kf(e,t,n,o=0,r=!1){let\
 i=r?xf:as,l=r?Pu:Cu;[t,n]=i(e,t,n);let a=e[t],c=e[t];if(t>-1)if(o==1)a=e[t]\
,c=e[n];else if(o==-1)a=e[n],c=e[t];else for(let f=t;f<=n;f++){let m=e[f];l(\
m)&&(m<a?a=m:m>c&&(c=m))}return[a??Ce,c??-Ce]}function us(e,t,n,o){let r=Xa(\
e),i=Xa(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?kn:Mu,a=r==1?At\
:Bt,c=i==1?Bt:At,f=a(l(Ye(e))),m=c(l(Ye(t))),h=Io(n,f),_=Io(n,m);return n==1\
0&&(f<0&&(h=Pe(h,-f)),m<0&&(_=Pe(_,-m))),o||n==2?(e=h*r,t=_*i):(e=Nu(e,h),t=\
cs(t,_)),[e,t]}function Di(e,t,n,o){let r=us(e,t,n,o);return e==0&&(r[0]=0),\
t==0&&(r[1]=0),r}var Ai=.1,Ya={mode:3,pad:Ai},br={pad:0,soft:null,mode:0},Sf\
={min:br,max:br};function is(e,t,n,o){return ds(n)?Za(e,t,n):(br.pad=n,br.so\
ft=o?0:null,br.mode=o?3:0,Za(e,t,Sf))}function pe(e,t){return e??t}function \
Cf(e,t,n){for(t=pe(t,0),n=pe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;t++\
}return!1}function Za(e,t,n){let o=n.min,r=n.max,i=pe(o.pad,0),l=pe(r.pad,0)\
,a=pe(o.hard,-Ce),c=pe(r.hard,Ce),f=pe(o.soft,Ce),m=pe(r.soft,-Ce),h=pe(o.mo\
de,0),_=pe(r.mode,0),y=t-e,v=kn(y),M=vt(Ye(e),Ye(t)),T=kn(M),A=Ye(T-v);(y<1e\
-24||A>10)&&(y=0,(e==0||t==0)&&(y=1e-24,h==2&&f!=Ce&&(i=0),_==2&&m!=-Ce&&(l=\
0)));let x=y||M||1e3,D=kn(x),S=Io(10,At(D)),B=x*(y==0?e==0?.1:1:i),j=Pe(Nu(e\
-B,S/10),24),X=e>=f&&(h==1||h==3&&j<=f||h==2&&j>=f)?f:Ce,Q=vt(a,j<X&&e>=X?X:\
sn(X,j)),te=x*(y==0?t==0?.1:1:l),G=Pe(cs(t+te,S/10),24),N=t<=m&&(_==1||_==3&\
&G>=m||_==2&&G<=m)?m:-Ce,U=sn(c,G>N&&t<=N?N:vt(N,G));return Q==U&&Q==0&&(U=1\
00),[Q,U]}var Pf=new Intl.NumberFormat(Wo?wf.language:"en-US"),Vi=e=>Pf.form\
at(e),Vt=Math,rs=Vt.PI,Ye=Vt.abs,At=Vt.floor,Ke=Vt.round,Bt=Vt.ceil,sn=Vt.mi\
n,vt=Vt.max,Io=Vt.pow,Xa=Vt.sign,kn=Vt.log10,Mu=Vt.log2,Mf=(e,t=1)=>Vt.sinh(\
e)*t,hi=(e,t=1)=>Vt.asinh(e/t),Ce=1/0;function eu(e){return(kn((e^e>>31)-(e>\
>31))|0)+1}function Si(e,t,n){return sn(vt(e,t),n)}function Tu(e){return typ\
eof e=="function"}function ie(e){return Tu(e)?e:()=>e}var Tf=()=>{},Ru=e=>e,\
Lu=(e,t)=>t,Rf=e=>null,tu=e=>!0,nu=(e,t)=>e==t,Lf=/\\.\\d*?(?=9{6,}|0{6,})/g\
m,ro=e=>{if(Du(e)||Vn.has(e))return e;let t=\`\${e}\`,n=t.match(Lf);if(n==nu\
ll)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[r,i]=t.split("e"\
);return+\`\${ro(r)}e\${i}\`}return Pe(e,o)};function eo(e,t){return ro(Pe(r\
o(e/t))*t)}function cs(e,t){return ro(Bt(ro(e/t))*t)}function Nu(e,t){return\
 ro(At(ro(e/t))*t)}function Pe(e,t=0){if(Du(e))return e;let n=10**t,o=e*n*(1\
+Number.EPSILON);return Ke(o)/n}var Vn=new Map;function Ou(e){return((""+e).\
split(".")[1]||"").length}function wr(e,t,n,o){let r=[],i=o.map(Ou);for(let \
l=t;l<n;l++){let a=Ye(l),c=Pe(Io(e,l),a);for(let f=0;f<o.length;f++){let m=e\
==10?+\`\${o[f]}e\${l}\`:o[f]*c,h=(l>=0?0:a)+(l>=i[f]?0:i[f]),_=e==10?m:Pe(m\
,h);r.push(_),Vn.set(_,h)}}return r}var _r={},$i=[],qo=[null,null],An=Array.\
isArray,Du=Number.isInteger,Nf=e=>e===void 0;function ou(e){return typeof e=\
="string"}function ds(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null|\
|n==Object}return t}function Of(e){return e!=null&&typeof e=="object"}var Df\
=Object.getPrototypeOf(Uint8Array),Au="__proto__";function Ho(e,t=ds){let n;\
if(An(e)){let o=e.find(r=>r!=null);if(An(o)||t(o)){n=Array(e.length);for(let\
 r=0;r<e.length;r++)n[r]=Ho(e[r],t)}else n=e.slice()}else if(e instanceof Df\
)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Au&&(n[o]=Ho(e[o],t))}else\
 n=e;return n}function We(e){let t=arguments;for(let n=1;n<t.length;n++){let\
 o=t[n];for(let r in o)r!=Au&&(ds(e[r])?We(e[r],Ho(o[r])):e[r]=Ho(o[r]))}ret\
urn e}var Af=0,Vf=1,$f=2;function Ef(e,t,n){for(let o=0,r,i=-1;o<t.length;o+\
+){let l=t[o];if(l>i){for(r=l-1;r>=0&&e[r]==null;)e[r--]=null;for(r=l+1;r<n&\
&e[r]==null;)e[i=r++]=null}}}function Ff(e,t){if(qf(e)){let l=e[0].slice();f\
or(let a=1;a<e.length;a++)l.push(...e[a].slice(1));return Hf(l[0])||(l=If(l)\
),l}let n=new Set;for(let l=0;l<e.length;l++){let c=e[l][0],f=c.length;for(l\
et m=0;m<f;m++)n.add(c[m])}let o=[Array.from(n).sort((l,a)=>l-a)],r=o[0].len\
gth,i=new Map;for(let l=0;l<r;l++)i.set(o[0][l],l);for(let l=0;l<e.length;l+\
+){let a=e[l],c=a[0];for(let f=1;f<a.length;f++){let m=a[f],h=Array(r).fill(\
void 0),_=t?t[l][f]:Vf,y=[];for(let v=0;v<m.length;v++){let M=m[v],T=i.get(c\
[v]);M===null?_!=Af&&(h[T]=M,_==$f&&y.push(T)):h[T]=M}Ef(h,y,r),o.push(h)}}r\
eturn o}var jf=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueM\
icrotask;function If(e){let t=e[0],n=t.length,o=Array(n);for(let i=0;i<o.len\
gth;i++)o[i]=i;o.sort((i,l)=>t[i]-t[l]);let r=[];for(let i=0;i<e.length;i++)\
{let l=e[i],a=Array(n);for(let c=0;c<n;c++)a[c]=l[o[c]];r.push(a)}return r}f\
unction qf(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let r=e[o\
][0];if(r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)if(r[i]!=t[i])retu\
rn!1}}return!0}function Hf(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,\
r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;if(r<=o)return!0\
;let i=vt(1,At((r-o+1)/t));for(let l=e[o],a=o+i;a<=r;a+=i){let c=e[a];if(c!=\
null){if(c<=l)return!1;l=c}}return!0}var Vu=["January","February","March","A\
pril","May","June","July","August","September","October","November","Decembe\
r"],$u=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturda\
y"];function Eu(e){return e.slice(0,3)}var zf=$u.map(Eu),Wf=Vu.map(Eu),Gf={M\
MMM:Vu,MMM:Wf,WWWW:$u,WWW:zf};function pr(e){return(e<10?"0":"")+e}function \
Qf(e){return(e<10?"00":e<100?"0":"")+e}var Uf={YYYY:e=>e.getFullYear(),YY:e=\
>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t\
.MMM[e.getMonth()],MM:e=>pr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>pr(e.g\
etDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e\
.getDay()],HH:e=>pr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours()\
;return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHou\
rs()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>pr(e.getMinutes()),m:\
e=>e.getMinutes(),ss:e=>pr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Qf(e.g\
etMilliseconds())};function Ei(e,t){t=t||Gf;let n=[],o=/\\{([a-z]+)\\}|[^{]+\
/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?Uf[r[1]]:r[0]);return i=>{let l=\
"";for(let a=0;a<n.length;a++)l+=typeof n[a]=="string"?n[a]:n[a](i,t);return\
 l}}var Bf=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Jf(\
e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()\
*6e4):t==Bf?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMil\
liseconds(e.getMilliseconds())),n}var Fu=e=>e%1==0,ls=[1,2,2.5,5],Kf=wr(10,-\
32,0,ls),ju=wr(10,0,32,ls),Yf=ju.filter(Fu),to=Kf.concat(ju),Fi=\`
\`,Iu="{YYYY}",ru=Fi+Iu,qu="{M}/{D}",yr=Fi+qu,ns=yr+"/{YY}",Hu="{aa}",Zf="{h\
}:{mm}",Fo=Zf+Hu,su=Fi+Fo,iu=":{ss}",we=null;function zu(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,l=r*365,c=(e==1?wr(10,0,3,ls).filter(Fu):wr(10,-3,0,\
ls)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,l,l*2,l*\
5,l*10,l*25,l*50,l*100]),f=[[l,Iu,we,we,we,we,we,we,1],[r*28,"{MMM}",ru,we,w\
e,we,we,we,1],[r,qu,ru,we,we,we,we,we,1],[o,"{h}"+Hu,ns,we,yr,we,we,we,1],[n\
,Fo,ns,we,yr,we,we,we,1],[t,iu,ns+" "+Fo,we,yr+" "+Fo,we,su,we,1],[e,iu+".{f\
ff}",ns+" "+Fo,we,yr+" "+Fo,we,su,we,1]];function m(h){return(_,y,v,M,T,A)=>\
{let x=[],D=T>=l,S=T>=i&&T<l,B=h(v),j=Pe(B*e,3),X=yi(B.getFullYear(),D?0:B.g\
etMonth(),S||D?1:B.getDate()),Q=Pe(X*e,3);if(S||D){let te=S?T/i:0,G=D?T/l:0,\
N=j==Q?j:Pe(yi(X.getFullYear()+G,X.getMonth()+te,1)*e,3),U=new Date(Ke(N/e))\
,$=U.getFullYear(),K=U.getMonth();for(let W=0;N<=M;W++){let le=yi($+G*W,K+te\
*W,1),z=le-h(Pe(le*e,3));N=Pe((+le+z)*e,3),N<=M&&x.push(N)}}else{let te=T>=r\
?r:T,G=At(v)-At(j),N=Q+G+cs(j-Q,te);x.push(N);let U=h(N),$=U.getHours()+U.ge\
tMinutes()/n+U.getSeconds()/o,K=T/o,W=_.axes[y]._space,le=A/W;for(;N=Pe(N+T,\
e==1?0:3),!(N>M);)if(K>1){let z=At(Pe($+K,6))%24,de=h(N).getHours()-z;de>1&&\
(de=-1),N-=de*o,$=($+K)%24;let xe=x[x.length-1];Pe((N-xe)/T,3)*le>=.7&&x.pus\
h(N)}else x.push(N)}return x}}return[c,f,m]}var[Xf,em,tm]=zu(1),[nm,om,rm]=z\
u(.001);wr(2,-53,53,[1]);function lu(e,t){return e.map(n=>n.map((o,r)=>r==0|\
|r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function au(e,t){return(n,o,r,i\
,l)=>{let a=t.find(v=>l>=v[0])||t[t.length-1],c,f,m,h,_,y;return o.map(v=>{l\
et M=e(v),T=M.getFullYear(),A=M.getMonth(),x=M.getDate(),D=M.getHours(),S=M.\
getMinutes(),B=M.getSeconds(),j=T!=c&&a[2]||A!=f&&a[3]||x!=m&&a[4]||D!=h&&a[\
5]||S!=_&&a[6]||B!=y&&a[7]||a[1];return c=T,f=A,m=x,h=D,_=S,y=B,j(M)})}}func\
tion sm(e,t){let n=Ei(t);return(o,r,i,l,a)=>r.map(c=>n(e(c)))}function yi(e,\
t,n){return new Date(e,t,n)}function uu(e,t){return t(e)}var im="{YYYY}-{MM}\
-{DD} {h}:{mm}{aa}";function cu(e,t){return(n,o,r,i)=>i==null?Ni:t(e(o))}fun\
ction lm(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?\
n.points.stroke(e,t):null}function am(e,t){return e.series[t].fill(e,t)}var \
um={show:!0,live:!0,isolate:!1,mount:Tf,markers:{show:!0,width:2,stroke:lm,f\
ill:am,dash:"solid"},idx:null,idxs:null,values:[]};function cm(e,t){let n=e.\
cursor.points,o=Ut(),r=n.size(e,t);De(o,gr,r),De(o,hr,r);let i=r/-2;De(o,"ma\
rginLeft",i),De(o,"marginTop",i);let l=n.width(e,t,r);return l&&De(o,"border\
Width",l),o}function dm(e,t){let n=e.series[t].points;return n._fill||n._str\
oke}function fm(e,t){let n=e.series[t].points;return n._stroke||n._fill}func\
tion mm(e,t){return e.series[t].points.size}var bi=[0,0];function pm(e,t,n){\
return bi[0]=t,bi[1]=n,bi}function os(e,t,n,o=!0){return r=>{r.button==0&&(!\
o||r.target==t)&&n(r)}}function _i(e,t,n,o=!0){return r=>{(!o||r.target==t)&\
&n(r)}}var gm={show:!0,x:!0,y:!0,lock:!1,move:pm,points:{one:!1,show:cm,size\
:mm,width:0,stroke:fm,fill:dm},bind:{mousedown:os,mouseup:os,click:os,dblcli\
ck:os,mousemove:_i,mouseleave:_i,mouseenter:_i},drag:{setScale:!0,x:!0,y:!1,\
dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation\
()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{skip:[v\
oid 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,ev\
ent:null},Wu={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},ji=We({},Wu,{filter\
:Lu}),Gu=We({},ji,{size:10}),Qu=We({},Wu,{show:!1}),Ii='12px system-ui, -app\
le-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-se\
rif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color E\
moji"',Uu="bold "+Ii,Bu=1.5,du={show:!0,scale:"x",stroke:Li,space:50,gap:5,a\
lignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Uu,side:2,grid:ji,ticks:G\
u,border:Qu,font:Ii,lineGap:Bu,rotate:0},hm="Value",ym="Time",fu={show:!0,sc\
ale:"x",auto:!1,sorted:1,min:Ce,max:-Ce,idxs:[]};function bm(e,t,n,o,r){retu\
rn t.map(i=>i==null?"":Vi(i))}function _m(e,t,n,o,r,i,l){let a=[],c=Vn.get(r\
)||0;n=l?n:Pe(cs(n,r),c);for(let f=n;f<=o;f=Pe(f+r,c))a.push(Object.is(f,-0)\
?0:f);return a}function Ci(e,t,n,o,r,i,l){let a=[],c=e.scales[e.axes[t].scal\
e].log,f=c==10?kn:Mu,m=At(f(n));r=Io(c,m),c==10&&(r=to[rn(r,to)]);let h=n,_=\
r*c;c==10&&(_=to[rn(_,to)]);do a.push(h),h=h+r,c==10&&!Vn.has(h)&&(h=Pe(h,Vn\
.get(r))),h>=_&&(r=h,_=r*c,c==10&&(_=to[rn(_,to)]));while(h<=o);return a}fun\
ction wm(e,t,n,o,r,i,l){let c=e.scales[e.axes[t].scale].asinh,f=o>c?Ci(e,t,v\
t(c,n),o,r):[c],m=o>=0&&n<=0?[0]:[];return(n<-c?Ci(e,t,vt(c,-o),-n,r):[c]).r\
everse().map(_=>-_).concat(m,f)}var Ju=/./,vm=/[12357]/,xm=/[125]/,mu=/1/,Pi\
=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponential()[r<0?1:\
0])?r:null);function km(e,t,n,o,r){let i=e.axes[n],l=i.scale,a=e.scales[l],c\
=e.valToPos,f=i._space,m=c(10,l),h=c(9,l)-m>=f?Ju:c(7,l)-m>=f?vm:c(5,l)-m>=f\
?xm:mu;if(h==mu){let _=Ye(c(1,l)-m);if(_<f)return Pi(t.slice().reverse(),a.d\
istr,h,Bt(f/_)).reverse()}return Pi(t,a.distr,h,1)}function Sm(e,t,n,o,r){le\
t i=e.axes[n],l=i.scale,a=i._space,c=e.valToPos,f=Ye(c(1,l)-c(2,l));return f\
<a?Pi(t.slice().reverse(),3,Ju,Bt(a/f)).reverse():t}function Cm(e,t,n,o){ret\
urn o==null?Ni:t==null?"":Vi(t)}var pu={show:!0,scale:"y",stroke:Li,space:30\
,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Uu,side:3,grid:ji\
,ticks:Gu,border:Qu,font:Ii,lineGap:Bu,rotate:0};function Pm(e,t){let n=3+(e\
||1)*2;return Pe(n*t,3)}function Mm(e,t){let{scale:n,idxs:o}=e.series[0],r=e\
._data[0],i=e.valToPos(r[o[0]],n,!0),l=e.valToPos(r[o[1]],n,!0),a=Ye(l-i),c=\
e.series[t],f=a/(c.points.space*ye);return o[1]-o[0]<=f}var gu={scale:null,a\
uto:!0,sorted:0,min:Ce,max:-Ce},Ku=(e,t,n,o,r)=>r,hu={show:!0,auto:!0,sorted\
:0,gaps:Ku,alpha:1,facets:[We({},gu,{scale:"x"}),We({},gu,{scale:"y"})]},yu=\
{scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Ku,alpha:1,points:{show\
:Mm,filter:null},values:null,min:Ce,max:-Ce,idxs:[],path:null,clip:null};fun\
ction Tm(e,t,n,o,r){return n/10}var Yu={time:!0,auto:!0,distr:1,log:10,asinh\
:1,min:null,max:null,dir:1,ori:0},Rm=We({},Yu,{time:!1,ori:1}),bu={};functio\
n Zu(e,t){let n=bu[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},u\
nsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,l,a,c,f){for(let m=0;m<n.\
plots.length;m++)n.plots[m]!=r&&n.plots[m].pub(o,r,i,l,a,c,f)}},e!=null&&(bu\
[e]=n)),n}var zo=1,Mi=2;function so(e,t,n){let o=e.mode,r=e.series[t],i=o==2\
?e._data[t]:e._data,l=e.scales,a=e.bbox,c=i[0],f=o==2?i[1]:i[t],m=o==2?l[r.f\
acets[0].scale]:l[e.series[0].scale],h=o==2?l[r.facets[1].scale]:l[r.scale],\
_=a.left,y=a.top,v=a.width,M=a.height,T=e.valToPosH,A=e.valToPosV;return m.o\
ri==0?n(r,c,f,m,h,T,A,_,y,v,M,ms,Go,gs,ec,nc):n(r,c,f,m,h,A,T,y,_,M,v,ps,Qo,\
zi,tc,oc)}function qi(e,t){let n=0,o=0,r=pe(e.bands,$i);for(let i=0;i<r.leng\
th;i++){let l=r[i];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?o|=1:o|=\
2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Lm(e,t,n,o,r){let i=e.mode,l=e\
.series[t],a=i==2?l.facets[1].scale:l.scale,c=e.scales[a];return r==-1?c.min\
:r==1?c.max:c.distr==3?c.dir==1?c.min:c.max:0}function Sn(e,t,n,o,r,i){retur\
n so(e,t,(l,a,c,f,m,h,_,y,v,M,T)=>{let A=l.pxRound,x=f.dir*(f.ori==0?1:-1),D\
=f.ori==0?Go:Qo,S,B;x==1?(S=n,B=o):(S=o,B=n);let j=A(h(a[S],f,M,y)),X=A(_(c[\
S],m,T,v)),Q=A(h(a[B],f,M,y)),te=A(_(i==1?m.max:m.min,m,T,v)),G=new Path2D(r\
);return D(G,Q,te),D(G,j,te),D(G,j,X),G})}function fs(e,t,n,o,r,i){let l=nul\
l;if(e.length>0){l=new Path2D;let a=t==0?gs:zi,c=n;for(let h=0;h<e.length;h+\
+){let _=e[h];if(_[1]>_[0]){let y=_[0]-c;y>0&&a(l,c,o,y,o+i),c=_[1]}}let f=n\
+r-c,m=10;f>0&&a(l,c,o-m/2,f,o+i+m)}return l}function Nm(e,t,n){let o=e[e.le\
ngth-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function Hi(e,t,n,o,r,i,l){let a=[],\
c=e.length;for(let f=r==1?n:o;f>=n&&f<=o;f+=r)if(t[f]===null){let h=f,_=f;if\
(r==1)for(;++f<=o&&t[f]===null;)_=f;else for(;--f>=n&&t[f]===null;)_=f;let y\
=i(e[h]),v=_==h?y:i(e[_]),M=h-r;y=l<=0&&M>=0&&M<c?i(e[M]):y;let A=_+r;v=l>=0\
&&A>=0&&A<c?i(e[A]):v,v>=y&&a.push([y,v])}return a}function _u(e){return e==\
0?Ru:e==1?Ke:t=>eo(t,e)}function Xu(e){let t=e==0?ms:ps,n=e==0?(r,i,l,a,c,f)\
=>{r.arcTo(i,l,a,c,f)}:(r,i,l,a,c,f)=>{r.arcTo(l,i,c,a,f)},o=e==0?(r,i,l,a,c\
)=>{r.rect(i,l,a,c)}:(r,i,l,a,c)=>{r.rect(l,i,c,a)};return(r,i,l,a,c,f=0,m=0\
)=>{f==0&&m==0?o(r,i,l,a,c):(f=sn(f,a/2,c/2),m=sn(m,a/2,c/2),t(r,i+f,l),n(r,\
i+a,l,i+a,l+c,f),n(r,i+a,l+c,i,l+c,m),n(r,i,l+c,i,l,m),n(r,i,l,i+a,l,f),r.cl\
osePath())}}var ms=(e,t,n)=>{e.moveTo(t,n)},ps=(e,t,n)=>{e.moveTo(n,t)},Go=(\
e,t,n)=>{e.lineTo(t,n)},Qo=(e,t,n)=>{e.lineTo(n,t)},gs=Xu(0),zi=Xu(1),ec=(e,\
t,n,o,r,i)=>{e.arc(t,n,o,r,i)},tc=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,i)},nc=(e,t,\
n,o,r,i,l)=>{e.bezierCurveTo(t,n,o,r,i,l)},oc=(e,t,n,o,r,i,l)=>{e.bezierCurv\
eTo(n,t,r,o,l,i)};function rc(e){return(t,n,o,r,i)=>so(t,n,(l,a,c,f,m,h,_,y,\
v,M,T)=>{let{pxRound:A,points:x}=l,D,S;f.ori==0?(D=ms,S=ec):(D=ps,S=tc);let \
B=Pe(x.width*ye,3),j=(x.size-x.width)/2*ye,X=Pe(j*2,3),Q=new Path2D,te=new P\
ath2D,{left:G,top:N,width:U,height:$}=t.bbox;gs(te,G-X,N-X,U+X*2,$+X*2);let \
K=W=>{if(c[W]!=null){let le=A(h(a[W],f,M,y)),z=A(_(c[W],m,T,v));D(Q,le+j,z),\
S(Q,le,z,j,0,rs*2)}};if(i)i.forEach(K);else for(let W=o;W<=r;W++)K(W);return\
{stroke:B>0?Q:null,fill:Q,clip:te,flags:zo|Mi}})}function sc(e){return(t,n,o\
,r,i,l)=>{o!=r&&(i!=o&&l!=o&&e(t,n,o),i!=r&&l!=r&&e(t,n,r),e(t,n,l))}}var Om\
=sc(Go),Dm=sc(Qo);function ic(e){let t=pe(e?.alignGaps,0);return(n,o,r,i)=>s\
o(n,o,(l,a,c,f,m,h,_,y,v,M,T)=>{[r,i]=as(c,r,i);let A=l.pxRound,x=$=>A(h($,f\
,M,y)),D=$=>A(_($,m,T,v)),S,B;f.ori==0?(S=Go,B=Om):(S=Qo,B=Dm);let j=f.dir*(\
f.ori==0?1:-1),X={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,\
flags:zo},Q=X.stroke,te=!1;if(i-r>=M*4){let $=q=>n.posToVal(q,f.key,!0),K=nu\
ll,W=null,le,z,xt,Ae=x(a[j==1?r:i]),de=x(a[r]),xe=x(a[i]),ne=$(j==1?de+1:xe-\
1);for(let q=j==1?r:i;q>=r&&q<=i;q+=j){let Ge=a[q],Ve=(j==1?Ge<ne:Ge>ne)?Ae:\
x(Ge),be=c[q];Ve==Ae?be!=null?(z=be,K==null?(S(Q,Ve,D(z)),le=K=W=z):z<K?K=z:\
z>W&&(W=z)):be===null&&(te=!0):(K!=null&&B(Q,Ae,D(K),D(W),D(le),D(z)),be!=nu\
ll?(z=be,S(Q,Ve,D(z)),K=W=le=z):(K=W=null,be===null&&(te=!0)),Ae=Ve,ne=$(Ae+\
j))}K!=null&&K!=W&&xt!=Ae&&B(Q,Ae,D(K),D(W),D(le),D(z))}else for(let $=j==1?\
r:i;$>=r&&$<=i;$+=j){let K=c[$];K===null?te=!0:K!=null&&S(Q,x(a[$]),D(K))}le\
t[N,U]=qi(n,o);if(l.fill!=null||N!=0){let $=X.fill=new Path2D(Q),K=l.fillTo(\
n,o,l.min,l.max,N),W=D(K),le=x(a[r]),z=x(a[i]);j==-1&&([z,le]=[le,z]),S($,z,\
W),S($,le,W)}if(!l.spanGaps){let $=[];te&&$.push(...Hi(a,c,r,i,j,x,t)),X.gap\
s=$=l.gaps(n,o,r,i,$),X.clip=fs($,f.ori,y,v,M,T)}return U!=0&&(X.band=U==2?[\
Sn(n,o,r,i,Q,-1),Sn(n,o,r,i,Q,1)]:Sn(n,o,r,i,Q,U)),X})}function Am(e){let t=\
pe(e.align,1),n=pe(e.ascDesc,!1),o=pe(e.alignGaps,0),r=pe(e.extend,!1);retur\
n(i,l,a,c)=>so(i,l,(f,m,h,_,y,v,M,T,A,x,D)=>{[a,c]=as(h,a,c);let S=f.pxRound\
,{left:B,width:j}=i.bbox,X=de=>S(v(de,_,x,T)),Q=de=>S(M(de,y,D,A)),te=_.ori=\
=0?Go:Qo,G={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:\
zo},N=G.stroke,U=_.dir*(_.ori==0?1:-1),$=Q(h[U==1?a:c]),K=X(m[U==1?a:c]),W=K\
,le=K;r&&t==-1&&(le=B,te(N,le,$)),te(N,K,$);for(let de=U==1?a:c;de>=a&&de<=c\
;de+=U){let xe=h[de];if(xe==null)continue;let ne=X(m[de]),q=Q(xe);t==1?te(N,\
ne,$):te(N,W,q),te(N,ne,q),$=q,W=ne}let z=W;r&&t==1&&(z=B+j,te(N,z,$));let[x\
t,Ae]=qi(i,l);if(f.fill!=null||xt!=0){let de=G.fill=new Path2D(N),xe=f.fillT\
o(i,l,f.min,f.max,xt),ne=Q(xe);te(de,z,ne),te(de,le,ne)}if(!f.spanGaps){let \
de=[];de.push(...Hi(m,h,a,c,U,X,o));let xe=f.width*ye/2,ne=n||t==1?xe:-xe,q=\
n||t==-1?-xe:xe;de.forEach(Ge=>{Ge[0]+=ne,Ge[1]+=q}),G.gaps=de=f.gaps(i,l,a,\
c,de),G.clip=fs(de,_.ori,T,A,x,D)}return Ae!=0&&(G.band=Ae==2?[Sn(i,l,a,c,N,\
-1),Sn(i,l,a,c,N,1)]:Sn(i,l,a,c,N,Ae)),G})}function wu(e,t,n,o,r,i,l=Ce){if(\
e.length>1){let a=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if\
(a!=null){let m=Ye(e[c]-e[a]);m<f&&(f=m,l=Ye(n(e[c],o,r,i)-n(e[a],o,r,i)))}a\
=c}}return l}function Vm(e){e=e||_r;let t=pe(e.size,[.6,Ce,1]),n=e.align||0,\
o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="number"?[r,0]:r;let i=ie(r)\
,l=1-t[0],a=pe(t[1],Ce),c=pe(t[2],1),f=pe(e.disp,_r),m=pe(e.each,y=>{}),{fil\
l:h,stroke:_}=f;return(y,v,M,T)=>so(y,v,(A,x,D,S,B,j,X,Q,te,G,N)=>{let U=A.p\
xRound,$=n,K=o*ye,W=a*ye,le=c*ye,z,xt;S.ori==0?[z,xt]=i(y,v):[xt,z]=i(y,v);l\
et Ae=S.dir*(S.ori==0?1:-1),de=S.ori==0?gs:zi,xe=S.ori==0?m:(F,Me,Qe,go,jn,u\
n,In)=>{m(F,Me,Qe,jn,go,In,un)},ne=pe(y.bands,$i).find(F=>F.series[0]==v),q=\
ne!=null?ne.dir:0,Ge=A.fillTo(y,v,A.min,A.max,q),ht=U(X(Ge,B,N,te)),Ve,be,Jt\
,Tt=G,Ee=U(A.width*ye),an=!1,yn=null,Et=null,Cn=null,fo=null;h!=null&&(Ee==0\
||_!=null)&&(an=!0,yn=h.values(y,v,M,T),Et=new Map,new Set(yn).forEach(F=>{F\
!=null&&Et.set(F,new Path2D)}),Ee>0&&(Cn=_.values(y,v,M,T),fo=new Map,new Se\
t(Cn).forEach(F=>{F!=null&&fo.set(F,new Path2D)})));let{x0:mo,size:Xo}=f;if(\
mo!=null&&Xo!=null){$=1,x=mo.values(y,v,M,T),mo.unit==2&&(x=x.map(Qe=>y.posT\
oVal(Q+Qe*G,S.key,!0)));let F=Xo.values(y,v,M,T);Xo.unit==2?be=F[0]*G:be=j(F\
[0],S,G,Q)-j(0,S,G,Q),Tt=wu(x,D,j,S,G,Q,Tt),Jt=Tt-be+K}else Tt=wu(x,D,j,S,G,\
Q,Tt),Jt=Tt*l+K,be=Tt-Jt;Jt<1&&(Jt=0),Ee>=be/2&&(Ee=0),Jt<5&&(U=Ru);let Mr=J\
t>0,En=Tt-Jt-(Mr?Ee:0);be=U(Si(En,le,W)),Ve=($==0?be/2:$==Ae?0:be)-$*Ae*(($=\
=0?K/2:0)+(Mr?Ee/2:0));let yt={stroke:null,fill:null,clip:null,band:null,gap\
s:null,flags:0},po=an?null:new Path2D,bn=null;if(ne!=null)bn=y.data[ne.serie\
s[1]];else{let{y0:F,y1:Me}=f;F!=null&&Me!=null&&(D=Me.values(y,v,M,T),bn=F.v\
alues(y,v,M,T))}let Fn=z*be,ee=xt*be;for(let F=Ae==1?M:T;F>=M&&F<=T;F+=Ae){l\
et Me=D[F];if(Me==null)continue;if(bn!=null){let kt=bn[F]??0;if(Me-kt==0)con\
tinue;ht=X(kt,B,N,te)}let Qe=S.distr!=2||f!=null?x[F]:F,go=j(Qe,S,G,Q),jn=X(\
pe(Me,Ge),B,N,te),un=U(go-Ve),In=U(vt(jn,ht)),Rt=U(sn(jn,ht)),Ft=In-Rt;if(Me\
!=null){let kt=Me<0?ee:Fn,Kt=Me<0?Fn:ee;an?(Ee>0&&Cn[F]!=null&&de(fo.get(Cn[\
F]),un,Rt+At(Ee/2),be,vt(0,Ft-Ee),kt,Kt),yn[F]!=null&&de(Et.get(yn[F]),un,Rt\
+At(Ee/2),be,vt(0,Ft-Ee),kt,Kt)):de(po,un,Rt+At(Ee/2),be,vt(0,Ft-Ee),kt,Kt),\
xe(y,v,F,un-Ee/2,Rt,be+Ee,Ft)}}return Ee>0?yt.stroke=an?fo:po:an||(yt._fill=\
A.width==0?A._fill:A._stroke??A._fill,yt.width=0),yt.fill=an?Et:po,yt})}func\
tion $m(e,t){let n=pe(t?.alignGaps,0);return(o,r,i,l)=>so(o,r,(a,c,f,m,h,_,y\
,v,M,T,A)=>{[i,l]=as(f,i,l);let x=a.pxRound,D=z=>x(_(z,m,T,v)),S=z=>x(y(z,h,\
A,M)),B,j,X;m.ori==0?(B=ms,X=Go,j=nc):(B=ps,X=Qo,j=oc);let Q=m.dir*(m.ori==0\
?1:-1),te=D(c[Q==1?i:l]),G=te,N=[],U=[];for(let z=Q==1?i:l;z>=i&&z<=l;z+=Q)i\
f(f[z]!=null){let Ae=c[z],de=D(Ae);N.push(G=de),U.push(S(f[z]))}let $={strok\
e:e(N,U,B,X,j,x),fill:null,clip:null,band:null,gaps:null,flags:zo},K=$.strok\
e,[W,le]=qi(o,r);if(a.fill!=null||W!=0){let z=$.fill=new Path2D(K),xt=a.fill\
To(o,r,a.min,a.max,W),Ae=S(xt);X(z,G,Ae),X(z,te,Ae)}if(!a.spanGaps){let z=[]\
;z.push(...Hi(c,f,i,l,Q,D,n)),$.gaps=z=a.gaps(o,r,i,l,z),$.clip=fs(z,m.ori,v\
,M,T,A)}return le!=0&&($.band=le==2?[Sn(o,r,i,l,K,-1),Sn(o,r,i,l,K,1)]:Sn(o,\
r,i,l,K,le)),$})}function Em(e){return $m(Fm,e)}function Fm(e,t,n,o,r,i){let\
 l=e.length;if(l<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),l==2)o(a,e\
[1],t[1]);else{let c=Array(l),f=Array(l-1),m=Array(l-1),h=Array(l-1);for(let\
 _=0;_<l-1;_++)m[_]=t[_+1]-t[_],h[_]=e[_+1]-e[_],f[_]=m[_]/h[_];c[0]=f[0];fo\
r(let _=1;_<l-1;_++)f[_]===0||f[_-1]===0||f[_-1]>0!=f[_]>0?c[_]=0:(c[_]=3*(h\
[_-1]+h[_])/((2*h[_]+h[_-1])/f[_-1]+(h[_]+2*h[_-1])/f[_]),isFinite(c[_])||(c\
[_]=0));c[l-1]=f[l-2];for(let _=0;_<l-1;_++)r(a,e[_]+h[_]/3,t[_]+c[_]*h[_]/3\
,e[_+1]-h[_]/3,t[_+1]-c[_+1]*h[_]/3,e[_+1],t[_+1])}return a}var Ti=new Set;f\
unction vu(){for(let e of Ti)e.syncRect(!0)}Wo&&(oo(bf,jo,vu),oo(_f,jo,vu,!0\
),oo(ss,jo,()=>{ct.pxRatio=ye}));var jm=ic(),Im=rc();function xu(e,t,n,o){re\
turn(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((i,l)=>\
Ri(i,l,t,n))}function qm(e,t){return e.map((n,o)=>o==0?{}:We({},t,n))}functi\
on Ri(e,t,n,o){return We({},t==0?n:o,e)}function lc(e,t,n){return t==null?qo\
:[t,n]}var Hm=lc;function zm(e,t,n){return t==null?qo:is(t,n,Ai,!0)}function\
 ac(e,t,n,o){return t==null?qo:us(t,n,e.scales[o].log,!1)}var Wm=ac;function\
 uc(e,t,n,o){return t==null?qo:Di(t,n,e.scales[o].log,!1)}var Gm=uc;function\
 Qm(e,t,n,o,r){let i=vt(eu(e),eu(t)),l=t-e,a=rn(r/o*l,n);do{let c=n[a],f=o*c\
/l;if(f>=r&&i+(c<5?Vn.get(c):0)<=17)return[c,f]}while(++a<n.length);return[0\
,0]}function ku(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=Ke((n=+r)\
*ye))+"px"),[e,t,n]}function Um(e){e.show&&[e.font,e.labelFont].forEach(t=>{\
let n=Pe(t[2]*ye,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function \
ct(e,t,n){let o={mode:pe(e.mode,1)},r=o.mode;function i(u,d,p,g){let b=d.val\
ToPct(u);return g+p*(d.dir==-1?1-b:b)}function l(u,d,p,g){let b=d.valToPct(u\
);return g+p*(d.dir==-1?b:1-b)}function a(u,d,p,g){return d.ori==0?i(u,d,p,g\
):l(u,d,p,g)}o.valToPosH=i,o.valToPosV=l;let c=!1;o.status=0;let f=o.root=Ut\
(Xd);if(e.id!=null&&(f.id=e.id),Dt(f,e.class),e.title){let u=Ut(nf,f);u.text\
Content=e.title}let m=on("canvas"),h=o.ctx=m.getContext("2d"),_=Ut(of,f);oo(\
"click",_,u=>{u.target===v&&(Re!=Po||$e!=Mo)&&at.click(o,u)},!0);let y=o.und\
er=Ut(rf,_);_.appendChild(m);let v=o.over=Ut(sf,_);e=Ho(e);let M=+pe(e.pxAli\
gn,1),T=_u(M);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let A\
=e.ms||.001,x=o.series=r==1?xu(e.series||[],fu,yu,!1):qm(e.series||[null],hu\
),D=o.axes=xu(e.axes||[],du,pu,!0),S=o.scales={},B=o.bands=e.bands||[];B.for\
Each(u=>{u.fill=ie(u.fill||null),u.dir=pe(u.dir,-1)});let j=r==2?x[1].facets\
[0].scale:x[0].scale,X={axes:yd,series:fd},Q=(e.drawOrder||["axes","series"]\
).map(u=>X[u]);function te(u){let d=u.distr==3?p=>kn(p>0?p:u.clamp(o,p,u.min\
,u.max,u.key)):u.distr==4?p=>hi(p,u.asinh):u.distr==100?p=>u.fwd(p):p=>p;ret\
urn p=>{let g=d(p),{_min:b,_max:w}=u,k=w-b;return(g-b)/k}}function G(u){let \
d=S[u];if(d==null){let p=(e.scales||_r)[u]||_r;if(p.from!=null){G(p.from);le\
t g=We({},S[p.from],p,{key:u});g.valToPct=te(g),S[u]=g}else{d=S[u]=We({},u==\
j?Yu:Rm,p),d.key=u;let g=d.time,b=d.range,w=An(b);if((u!=j||r==2&&!g)&&(w&&(\
b[0]==null||b[1]==null)&&(b={min:b[0]==null?Ya:{mode:1,hard:b[0],soft:b[0]},\
max:b[1]==null?Ya:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&ds(b))){let k=b;b=\
(P,R,V)=>R==null?qo:is(R,V,k)}d.range=ie(b||(g?Hm:u==j?d.distr==3?Wm:d.distr\
==4?Gm:lc:d.distr==3?ac:d.distr==4?uc:zm)),d.auto=ie(w?!1:d.auto),d.clamp=ie\
(d.clamp||Tm),d._min=d._max=null,d.valToPct=te(d)}}}G("x"),G("y"),r==1&&x.fo\
rEach(u=>{G(u.scale)}),D.forEach(u=>{G(u.scale)});for(let u in e.scales)G(u)\
;let N=S[j],U=N.distr,$,K;N.ori==0?(Dt(f,ef),$=i,K=l):(Dt(f,tf),$=l,K=i);let\
 W={};for(let u in S){let d=S[u];(d.min!=null||d.max!=null)&&(W[u]={min:d.mi\
n,max:d.max},d.min=d.max=null)}let le=e.tzDate||(u=>new Date(Ke(u/A))),z=e.f\
mtDate||Ei,xt=A==1?tm(le):rm(le),Ae=au(le,lu(A==1?em:om,z)),de=cu(le,uu(im,z\
)),xe=[],ne=o.legend=We({},um,e.legend),q=o.cursor=We({},gm,{drag:{y:r==2}},\
e.cursor),Ge=ne.show,ht=q.show,Ve=ne.markers;ne.idxs=xe,Ve.width=ie(Ve.width\
),Ve.dash=ie(Ve.dash),Ve.stroke=ie(Ve.stroke),Ve.fill=ie(Ve.fill);let be,Jt,\
Tt,Ee=[],an=[],yn,Et=!1,Cn={};if(ne.live){let u=x[1]?x[1].values:null;Et=u!=\
null,yn=Et?u(o,1,0):{_:0};for(let d in yn)Cn[d]=Ni}if(Ge)if(be=on("table",ff\
,f),Tt=on("tbody",null,be),ne.mount(o,be),Et){Jt=on("thead",null,be,Tt);let \
u=on("tr",null,Jt);on("th",null,u);for(var fo in yn)on("th",Fa,u).textConten\
t=fo}else Dt(be,pf),ne.live&&Dt(be,mf);let mo={show:!0},Xo={show:!1};functio\
n Mr(u,d){if(d==0&&(Et||!ne.live||r==2))return qo;let p=[],g=on("tr",gf,Tt,T\
t.childNodes[d]);Dt(g,u.class),u.show||Dt(g,no);let b=on("th",null,g);if(Ve.\
show){let P=Ut(hf,b);if(d>0){let R=Ve.width(o,d);R&&(P.style.border=R+"px "+\
Ve.dash(o,d)+" "+Ve.stroke(o,d)),P.style.background=Ve.fill(o,d)}}let w=Ut(F\
a,b);u.label instanceof HTMLElement?w.appendChild(u.label):w.textContent=u.l\
abel,d>0&&(Ve.show||(w.style.color=u.width>0?Ve.stroke(o,d):Ve.fill(o,d)),yt\
("click",b,P=>{if(q._lock)return;Hn(P);let R=x.indexOf(u);if((P.ctrlKey||P.m\
etaKey)!=ne.isolate){let V=x.some((E,I)=>I>0&&I!=R&&E.show);x.forEach((E,I)=\
>{I>0&&dn(I,V?I==R?mo:Xo:mo,!0,He.setSeries)})}else dn(R,{show:!u.show},!0,H\
e.setSeries)},!1),yo&&yt(Ha,b,P=>{q._lock||(Hn(P),dn(x.indexOf(u),Ro,!0,He.s\
etSeries))},!1));for(var k in yn){let P=on("td",yf,g);P.textContent="--",p.p\
ush(P)}return[g,p]}let En=new Map;function yt(u,d,p,g=!0){let b=En.get(d)||{\
},w=q.bind[u](o,d,p,g);w&&(oo(u,d,b[u]=w),En.set(d,b))}function po(u,d,p){le\
t g=En.get(d)||{};for(let b in g)(u==null||b==u)&&(ki(b,d,g[b]),delete g[b])\
;u==null&&En.delete(d)}let bn=0,Fn=0,ee=0,F=0,Me=0,Qe=0,go=Me,jn=Qe,un=ee,In\
=F,Rt=0,Ft=0,kt=0,Kt=0;o.bbox={};let Ns=!1,Tr=!1,ho=!1,qn=!1,Rr=!1,jt=!1;fun\
ction Os(u,d,p){(p||u!=o.width||d!=o.height)&&ml(u,d),xo(!1),ho=!0,Tr=!0,ko(\
)}function ml(u,d){o.width=bn=ee=u,o.height=Fn=F=d,Me=Qe=0,sd(),id();let p=o\
.bbox;Rt=p.left=eo(Me*ye,.5),Ft=p.top=eo(Qe*ye,.5),kt=p.width=eo(ee*ye,.5),K\
t=p.height=eo(F*ye,.5)}let nd=3;function od(){let u=!1,d=0;for(;!u;){d++;let\
 p=gd(d),g=hd(d);u=d==nd||p&&g,u||(ml(o.width,o.height),Tr=!0)}}function rd(\
{width:u,height:d}){Os(u,d)}o.setSize=rd;function sd(){let u=!1,d=!1,p=!1,g=\
!1;D.forEach((b,w)=>{if(b.show&&b._show){let{side:k,_size:P}=b,R=k%2,V=b.lab\
el!=null?b.labelSize:0,E=P+V;E>0&&(R?(ee-=E,k==3?(Me+=E,g=!0):p=!0):(F-=E,k=\
=0?(Qe+=E,u=!0):d=!0))}}),zn[0]=u,zn[1]=p,zn[2]=d,zn[3]=g,ee-=Pn[1]+Pn[3],Me\
+=Pn[3],F-=Pn[2]+Pn[0],Qe+=Pn[0]}function id(){let u=Me+ee,d=Qe+F,p=Me,g=Qe;\
function b(w,k){switch(w){case 1:return u+=k,u-k;case 2:return d+=k,d-k;case\
 3:return p-=k,p+k;case 0:return g-=k,g+k}}D.forEach((w,k)=>{if(w.show&&w._s\
how){let P=w.side;w._pos=b(P,w._size),w.label!=null&&(w._lpos=b(P,w.labelSiz\
e))}})}if(q.dataIdx==null){let u=q.hover,d=u.skip=new Set(u.skip??[]);d.add(\
void 0);let p=u.prox=ie(u.prox),g=u.bias??=0;q.dataIdx=(b,w,k,P)=>{if(w==0)r\
eturn k;let R=k,V=p(b,w,k,P)??Ce,E=V>=0&&V<Ce,I=N.ori==0?ee:F,Z=q.left,ge=t[\
0],fe=t[w];if(d.has(fe[k])){R=null;let re=null,J=null,H;if(g==0||g==-1)for(H\
=k;re==null&&H-- >0;)d.has(fe[H])||(re=H);if(g==0||g==1)for(H=k;J==null&&H++\
<fe.length;)d.has(fe[H])||(J=H);if(re!=null||J!=null)if(E){let Ne=re==null?-\
1/0:$(ge[re],N,I,0),Fe=J==null?1/0:$(ge[J],N,I,0),rt=Z-Ne,ke=Fe-Z;rt<=ke?rt<\
=V&&(R=re):ke<=V&&(R=J)}else R=J==null?re:re==null?J:k-re<=J-k?re:J}else E&&\
Ye(Z-$(ge[k],N,I,0))>V&&(R=null);return R}}let Hn=u=>{q.event=u};q.idxs=xe,q\
._lock=!1;let ft=q.points;ft.show=ie(ft.show),ft.size=ie(ft.size),ft.stroke=\
ie(ft.stroke),ft.width=ie(ft.width),ft.fill=ie(ft.fill);let cn=o.focus=We({}\
,e.focus||{alpha:.3},q.focus),yo=cn.prox>=0,bo=yo&&ft.one,It=[],_o=[],wo=[];\
function pl(u,d){let p=ft.show(o,d);if(p instanceof HTMLElement)return Dt(p,\
df),Dt(p,u.class),hn(p,-10,-10,ee,F),v.insertBefore(p,It[d]),p}function gl(u\
,d){if(r==1||d>0){let p=r==1&&S[u.scale].time,g=u.value;u.value=p?ou(g)?cu(l\
e,uu(g,z)):g||de:g||Cm,u.label=u.label||(p?ym:hm)}if(bo||d>0){u.width=u.widt\
h==null?1:u.width,u.paths=u.paths||jm||Rf,u.fillTo=ie(u.fillTo||Lm),u.pxAlig\
n=+pe(u.pxAlign,M),u.pxRound=_u(u.pxAlign),u.stroke=ie(u.stroke||null),u.fil\
l=ie(u.fill||null),u._stroke=u._fill=u._paths=u._focus=null;let p=Pm(vt(1,u.\
width),1),g=u.points=We({},{size:p,width:vt(1,p*.2),stroke:u.stroke,space:p*\
2,paths:Im,_stroke:null,_fill:null},u.points);g.show=ie(g.show),g.filter=ie(\
g.filter),g.fill=ie(g.fill),g.stroke=ie(g.stroke),g.paths=ie(g.paths),g.pxAl\
ign=u.pxAlign}if(Ge){let p=Mr(u,d);Ee.splice(d,0,p[0]),an.splice(d,0,p[1]),n\
e.values.push(null)}if(ht){xe.splice(d,0,null);let p=null;bo?d==0&&(p=pl(u,d\
)):d>0&&(p=pl(u,d)),It.splice(d,0,p),_o.splice(d,0,0),wo.splice(d,0,0)}ot("a\
ddSeries",d)}function ld(u,d){d=d??x.length,u=r==1?Ri(u,d,fu,yu):Ri(u,d,{},h\
u),x.splice(d,0,u),gl(x[d],d)}o.addSeries=ld;function ad(u){if(x.splice(u,1)\
,Ge){ne.values.splice(u,1),an.splice(u,1);let d=Ee.splice(u,1)[0];po(null,d.\
firstChild),d.remove()}ht&&(xe.splice(u,1),It.splice(u,1)[0].remove(),_o.spl\
ice(u,1),wo.splice(u,1)),ot("delSeries",u)}o.delSeries=ad;let zn=[!1,!1,!1,!\
1];function ud(u,d){if(u._show=u.show,u.show){let p=u.side%2,g=S[u.scale];g=\
=null&&(u.scale=p?x[1].scale:j,g=S[u.scale]);let b=g.time;u.size=ie(u.size),\
u.space=ie(u.space),u.rotate=ie(u.rotate),An(u.incrs)&&u.incrs.forEach(k=>{!\
Vn.has(k)&&Vn.set(k,Ou(k))}),u.incrs=ie(u.incrs||(g.distr==2?Yf:b?A==1?Xf:nm\
:to)),u.splits=ie(u.splits||(b&&g.distr==1?xt:g.distr==3?Ci:g.distr==4?wm:_m\
)),u.stroke=ie(u.stroke),u.grid.stroke=ie(u.grid.stroke),u.ticks.stroke=ie(u\
.ticks.stroke),u.border.stroke=ie(u.border.stroke);let w=u.values;u.values=A\
n(w)&&!An(w[0])?ie(w):b?An(w)?au(le,lu(w,z)):ou(w)?sm(le,w):w||Ae:w||bm,u.fi\
lter=ie(u.filter||(g.distr>=3&&g.log==10?km:g.distr==3&&g.log==2?Sm:Lu)),u.f\
ont=ku(u.font),u.labelFont=ku(u.labelFont),u._size=u.size(o,null,d,0),u._spa\
ce=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(zn[d]=!0\
,u._el=Ut(lf,_))}}function er(u,d,p,g){let[b,w,k,P]=p,R=d%2,V=0;return R==0&\
&(P||w)&&(V=d==0&&!b||d==2&&!k?Ke(du.size/3):0),R==1&&(b||k)&&(V=d==1&&!w||d\
==3&&!P?Ke(pu.size/2):0),V}let hl=o.padding=(e.padding||[er,er,er,er]).map(u\
=>ie(pe(u,er))),Pn=o._padding=hl.map((u,d)=>u(o,d,zn,0)),lt,Xe=null,et=null,\
Lr=r==1?x[0].idxs:null,Yt=null,tr=!1;function yl(u,d){if(t=u??[],o.data=o._d\
ata=t,r==2){lt=0;for(let p=1;p<x.length;p++)lt+=t[p][0].length}else{t.length\
==0&&(o.data=o._data=t=[[]]),Yt=t[0],lt=Yt.length;let p=t;if(U==2){p=t.slice\
();let g=p[0]=Array(lt);for(let b=0;b<lt;b++)g[b]=b}o._data=t=p}if(xo(!0),ot\
("setData"),U==2&&(ho=!0),d!==!1){let p=N;p.auto(o,tr)?Ds():Tn(j,p.min,p.max\
),qn=qn||q.left>=0,jt=!0,ko()}}o.setData=yl;function Ds(){tr=!0;let u,d;r==1\
&&(lt>0?(Xe=Lr[0]=0,et=Lr[1]=lt-1,u=t[0][Xe],d=t[0][et],U==2?(u=Xe,d=et):u==\
d&&(U==3?[u,d]=us(u,u,N.log,!1):U==4?[u,d]=Di(u,u,N.log,!1):N.time?d=u+Ke(86\
400/A):[u,d]=is(u,d,Ai,!0))):(Xe=Lr[0]=u=null,et=Lr[1]=d=null)),Tn(j,u,d)}le\
t Nr,vo,As,Vs,$s,Es,Fs,js,Is,St;function bl(u,d,p,g,b,w){u??=Ia,p??=$i,g??="\
butt",b??=Ia,w??="round",u!=Nr&&(h.strokeStyle=Nr=u),b!=vo&&(h.fillStyle=vo=\
b),d!=As&&(h.lineWidth=As=d),w!=$s&&(h.lineJoin=$s=w),g!=Es&&(h.lineCap=Es=g\
),p!=Vs&&h.setLineDash(Vs=p)}function _l(u,d,p,g){d!=vo&&(h.fillStyle=vo=d),\
u!=Fs&&(h.font=Fs=u),p!=js&&(h.textAlign=js=p),g!=Is&&(h.textBaseline=Is=g)}\
function qs(u,d,p,g,b=0){if(g.length>0&&u.auto(o,tr)&&(d==null||d.min==null)\
){let w=pe(Xe,0),k=pe(et,g.length-1),P=p.min==null?kf(g,w,k,b,u.distr==3):[p\
.min,p.max];u.min=sn(u.min,p.min=P[0]),u.max=vt(u.max,p.max=P[1])}}let wl={m\
in:null,max:null};function cd(){for(let g in S){let b=S[g];W[g]==null&&(b.mi\
n==null||W[j]!=null&&b.auto(o,tr))&&(W[g]=wl)}for(let g in S){let b=S[g];W[g\
]==null&&b.from!=null&&W[b.from]!=null&&(W[g]=wl)}W[j]!=null&&xo(!0);let u={\
};for(let g in W){let b=W[g];if(b!=null){let w=u[g]=Ho(S[g],Of);if(b.min!=nu\
ll)We(w,b);else if(g!=j||r==2)if(lt==0&&w.from==null){let k=w.range(o,null,n\
ull,g);w.min=k[0],w.max=k[1]}else w.min=Ce,w.max=-Ce}}if(lt>0){x.forEach((g,\
b)=>{if(r==1){let w=g.scale,k=W[w];if(k==null)return;let P=u[w];if(b==0){let\
 R=P.range(o,P.min,P.max,w);P.min=R[0],P.max=R[1],Xe=rn(P.min,t[0]),et=rn(P.\
max,t[0]),et-Xe>1&&(t[0][Xe]<P.min&&Xe++,t[0][et]>P.max&&et--),g.min=Yt[Xe],\
g.max=Yt[et]}else g.show&&g.auto&&qs(P,k,g,t[b],g.sorted);g.idxs[0]=Xe,g.idx\
s[1]=et}else if(b>0&&g.show&&g.auto){let[w,k]=g.facets,P=w.scale,R=k.scale,[\
V,E]=t[b],I=u[P],Z=u[R];I!=null&&qs(I,W[P],w,V,w.sorted),Z!=null&&qs(Z,W[R],\
k,E,k.sorted),g.min=k.min,g.max=k.max}});for(let g in u){let b=u[g],w=W[g];i\
f(b.from==null&&(w==null||w.min==null)){let k=b.range(o,b.min==Ce?null:b.min\
,b.max==-Ce?null:b.max,g);b.min=k[0],b.max=k[1]}}}for(let g in u){let b=u[g]\
;if(b.from!=null){let w=u[b.from];if(w.min==null)b.min=b.max=null;else{let k\
=b.range(o,w.min,w.max,g);b.min=k[0],b.max=k[1]}}}let d={},p=!1;for(let g in\
 u){let b=u[g],w=S[g];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max\
;let k=w.distr;w._min=k==3?kn(w.min):k==4?hi(w.min,w.asinh):k==100?w.fwd(w.m\
in):w.min,w._max=k==3?kn(w.max):k==4?hi(w.max,w.asinh):k==100?w.fwd(w.max):w\
.max,d[g]=p=!0}}if(p){x.forEach((g,b)=>{r==2?b>0&&d.y&&(g._paths=null):d[g.s\
cale]&&(g._paths=null)});for(let g in d)ho=!0,ot("setScale",g);ht&&q.left>=0\
&&(qn=jt=!0)}for(let g in W)W[g]=null}function dd(u){let d=Si(Xe-1,0,lt-1),p\
=Si(et+1,0,lt-1);for(;u[d]==null&&d>0;)d--;for(;u[p]==null&&p<lt-1;)p++;retu\
rn[d,p]}function fd(){if(lt>0){let u=x.some(d=>d._focus)&&St!=cn.alpha;u&&(h\
.globalAlpha=St=cn.alpha),x.forEach((d,p)=>{if(p>0&&d.show&&(vl(p,!1),vl(p,!\
0),d._paths==null)){let g=St;St!=d.alpha&&(h.globalAlpha=St=d.alpha);let b=r\
==2?[0,t[p][0].length-1]:dd(t[p]);d._paths=d.paths(o,p,b[0],b[1]),St!=g&&(h.\
globalAlpha=St=g)}}),x.forEach((d,p)=>{if(p>0&&d.show){let g=St;St!=d.alpha&\
&(h.globalAlpha=St=d.alpha),d._paths!=null&&xl(p,!1);{let b=d._paths!=null?d\
._paths.gaps:null,w=d.points.show(o,p,Xe,et,b),k=d.points.filter(o,p,w,b);(w\
||k)&&(d.points._paths=d.points.paths(o,p,Xe,et,k),xl(p,!0))}St!=g&&(h.globa\
lAlpha=St=g),ot("drawSeries",p)}}),u&&(h.globalAlpha=St=1)}}function vl(u,d)\
{let p=d?x[u].points:x[u];p._stroke=p.stroke(o,u),p._fill=p.fill(o,u)}functi\
on xl(u,d){let p=d?x[u].points:x[u],{stroke:g,fill:b,clip:w,flags:k,_stroke:\
P=p._stroke,_fill:R=p._fill,_width:V=p.width}=p._paths;V=Pe(V*ye,3);let E=nu\
ll,I=V%2/2;d&&R==null&&(R=V>0?"#fff":P);let Z=p.pxAlign==1&&I>0;if(Z&&h.tran\
slate(I,I),!d){let ge=Rt-V/2,fe=Ft-V/2,re=kt+V,J=Kt+V;E=new Path2D,E.rect(ge\
,fe,re,J)}d?Hs(P,V,p.dash,p.cap,R,g,b,k,w):md(u,P,V,p.dash,p.cap,R,g,b,k,E,w\
),Z&&h.translate(-I,-I)}function md(u,d,p,g,b,w,k,P,R,V,E){let I=!1;R!=0&&B.\
forEach((Z,ge)=>{if(Z.series[0]==u){let fe=x[Z.series[1]],re=t[Z.series[1]],\
J=(fe._paths||_r).band;An(J)&&(J=Z.dir==1?J[0]:J[1]);let H,Ne=null;fe.show&&\
J&&Cf(re,Xe,et)?(Ne=Z.fill(o,ge)||w,H=fe._paths.clip):J=null,Hs(d,p,g,b,Ne,k\
,P,R,V,E,H,J),I=!0}}),I||Hs(d,p,g,b,w,k,P,R,V,E)}let kl=zo|Mi;function Hs(u,\
d,p,g,b,w,k,P,R,V,E,I){bl(u,d,p,g,b),(R||V||I)&&(h.save(),R&&h.clip(R),V&&h.\
clip(V)),I?(P&kl)==kl?(h.clip(I),E&&h.clip(E),Dr(b,k),Or(u,w,d)):P&Mi?(Dr(b,\
k),h.clip(I),Or(u,w,d)):P&zo&&(h.save(),h.clip(I),E&&h.clip(E),Dr(b,k),h.res\
tore(),Or(u,w,d)):(Dr(b,k),Or(u,w,d)),(R||V||I)&&h.restore()}function Or(u,d\
,p){p>0&&(d instanceof Map?d.forEach((g,b)=>{h.strokeStyle=Nr=b,h.stroke(g)}\
):d!=null&&u&&h.stroke(d))}function Dr(u,d){d instanceof Map?d.forEach((p,g)\
=>{h.fillStyle=vo=g,h.fill(p)}):d!=null&&u&&h.fill(d)}function pd(u,d,p,g){l\
et b=D[u],w;if(g<=0)w=[0,0];else{let k=b._space=b.space(o,u,d,p,g),P=b._incr\
s=b.incrs(o,u,d,p,g,k);w=Qm(d,p,P,g,k)}return b._found=w}function zs(u,d,p,g\
,b,w,k,P,R,V){let E=k%2/2;M==1&&h.translate(E,E),bl(P,k,R,V,P),h.beginPath()\
;let I,Z,ge,fe,re=b+(g==0||g==3?-w:w);p==0?(Z=b,fe=re):(I=b,ge=re);for(let J\
=0;J<u.length;J++)d[J]!=null&&(p==0?I=ge=u[J]:Z=fe=u[J],h.moveTo(I,Z),h.line\
To(ge,fe));h.stroke(),M==1&&h.translate(-E,-E)}function gd(u){let d=!0;retur\
n D.forEach((p,g)=>{if(!p.show)return;let b=S[p.scale];if(b.min==null){p._sh\
ow&&(d=!1,p._show=!1,xo(!1));return}else p._show||(d=!1,p._show=!0,xo(!1));l\
et w=p.side,k=w%2,{min:P,max:R}=b,[V,E]=pd(g,P,R,k==0?ee:F);if(E==0)return;l\
et I=b.distr==2,Z=p._splits=p.splits(o,g,P,R,V,E,I),ge=b.distr==2?Z.map(H=>Y\
t[H]):Z,fe=b.distr==2?Yt[Z[1]]-Yt[Z[0]]:V,re=p._values=p.values(o,p.filter(o\
,ge,g,E,fe),g,E,fe);p._rotate=w==2?p.rotate(o,re,g,E):0;let J=p._size;p._siz\
e=Bt(p.size(o,re,g,u)),J!=null&&p._size!=J&&(d=!1)}),d}function hd(u){let d=\
!0;return hl.forEach((p,g)=>{let b=p(o,g,zn,u);b!=Pn[g]&&(d=!1),Pn[g]=b}),d}\
function yd(){for(let u=0;u<D.length;u++){let d=D[u];if(!d.show||!d._show)co\
ntinue;let p=d.side,g=p%2,b,w,k=d.stroke(o,u),P=p==0||p==3?-1:1,[R,V]=d._fou\
nd;if(d.label!=null){let _t=d.labelGap*P,Ot=Ke((d._lpos+_t)*ye);_l(d.labelFo\
nt[0],k,"center",p==2?"top":ja),h.save(),g==1?(b=w=0,h.translate(Ot,Ke(Ft+Kt\
/2)),h.rotate((p==3?-rs:rs)/2)):(b=Ke(Rt+kt/2),w=Ot);let Qn=Tu(d.label)?d.la\
bel(o,u,R,V):d.label;h.fillText(Qn,b,w),h.restore()}if(V==0)continue;let E=S\
[d.scale],I=g==0?kt:Kt,Z=g==0?Rt:Ft,ge=d._splits,fe=E.distr==2?ge.map(_t=>Yt\
[_t]):ge,re=E.distr==2?Yt[ge[1]]-Yt[ge[0]]:R,J=d.ticks,H=d.border,Ne=J.show?\
J.size:0,Fe=Ke(Ne*ye),rt=Ke((d.alignTo==2?d._size-Ne-d.gap:d.gap)*ye),ke=d._\
rotate*-rs/180,je=T(d._pos*ye),Lt=(Fe+rt)*P,bt=je+Lt;w=g==0?bt:0,b=g==1?bt:0\
;let qt=d.font[0],Zt=d.align==1?Eo:d.align==2?mi:ke>0?Eo:ke<0?mi:g==0?"cente\
r":p==3?mi:Eo,mn=ke||g==1?"middle":p==2?"top":ja;_l(qt,k,Zt,mn);let Nt=d.fon\
t[1]*d.lineGap,Ht=ge.map(_t=>T(a(_t,E,I,Z))),Xt=d._values;for(let _t=0;_t<Xt\
.length;_t++){let Ot=Xt[_t];if(Ot!=null){g==0?b=Ht[_t]:w=Ht[_t],Ot=""+Ot;let\
 Qn=Ot.indexOf(\`
\`)==-1?[Ot]:Ot.split(/\\n/gm);for(let wt=0;wt<Qn.length;wt++){let Hl=Qn[wt]\
;ke?(h.save(),h.translate(b,w+wt*Nt),h.rotate(ke),h.fillText(Hl,0,0),h.resto\
re()):h.fillText(Hl,b,w+wt*Nt)}}}J.show&&zs(Ht,J.filter(o,fe,u,V,re),g,p,je,\
Fe,Pe(J.width*ye,3),J.stroke(o,u),J.dash,J.cap);let pn=d.grid;pn.show&&zs(Ht\
,pn.filter(o,fe,u,V,re),g,g==0?2:1,g==0?Ft:Rt,g==0?Kt:kt,Pe(pn.width*ye,3),p\
n.stroke(o,u),pn.dash,pn.cap),H.show&&zs([je],[1],g==0?1:0,g==0?1:2,g==1?Ft:\
Rt,g==1?Kt:kt,Pe(H.width*ye,3),H.stroke(o,u),H.dash,H.cap)}ot("drawAxes")}fu\
nction xo(u){x.forEach((d,p)=>{p>0&&(d._paths=null,u&&(r==1?(d.min=null,d.ma\
x=null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let Ar=!1,Ws=!1,nr=\
[];function bd(){Ws=!1;for(let u=0;u<nr.length;u++)ot(...nr[u]);nr.length=0}\
function ko(){Ar||(jf(Sl),Ar=!0)}function _d(u,d=!1){Ar=!0,Ws=d,u(o),Sl(),d&\
&nr.length>0&&queueMicrotask(bd)}o.batch=_d;function Sl(){if(Ns&&(cd(),Ns=!1\
),ho&&(od(),ho=!1),Tr){if(De(y,Eo,Me),De(y,"top",Qe),De(y,gr,ee),De(y,hr,F),\
De(v,Eo,Me),De(v,"top",Qe),De(v,gr,ee),De(v,hr,F),De(_,gr,bn),De(_,hr,Fn),m.\
width=Ke(bn*ye),m.height=Ke(Fn*ye),D.forEach(({_el:u,_show:d,_size:p,_pos:g,\
side:b})=>{if(u!=null)if(d){let w=b===3||b===0?p:0,k=b%2==1;De(u,k?"left":"t\
op",g-w),De(u,k?"width":"height",p),De(u,k?"top":"left",k?Qe:Me),De(u,k?"hei\
ght":"width",k?F:ee),xi(u,no)}else Dt(u,no)}),Nr=vo=As=$s=Es=Fs=js=Is=Vs=nul\
l,St=1,sr(!0),Me!=go||Qe!=jn||ee!=un||F!=In){xo(!1);let u=ee/un,d=F/In;if(ht\
&&!qn&&q.left>=0){q.left*=u,q.top*=d,So&&hn(So,Ke(q.left),0,ee,F),Co&&hn(Co,\
0,Ke(q.top),ee,F);for(let p=0;p<It.length;p++){let g=It[p];g!=null&&(_o[p]*=\
u,wo[p]*=d,hn(g,Bt(_o[p]),Bt(wo[p]),ee,F))}}if(Le.show&&!Rr&&Le.left>=0&&Le.\
width>0){Le.left*=u,Le.width*=u,Le.top*=d,Le.height*=d;for(let p in Ks)De(To\
,p,Le[p])}go=Me,jn=Qe,un=ee,In=F}ot("setSize"),Tr=!1}bn>0&&Fn>0&&(h.clearRec\
t(0,0,m.width,m.height),ot("drawClear"),Q.forEach(u=>u()),ot("draw")),Le.sho\
w&&Rr&&(Vr(Le),Rr=!1),ht&&qn&&(Gn(null,!0,!1),qn=!1),ne.show&&ne.live&&jt&&(\
Bs(),jt=!1),c||(c=!0,o.status=1,ot("ready")),tr=!1,Ar=!1}o.redraw=(u,d)=>{ho\
=d||!1,u!==!1?Tn(j,N.min,N.max):ko()};function Gs(u,d){let p=S[u];if(p.from=\
=null){if(lt==0){let g=p.range(o,d.min,d.max,u);d.min=g[0],d.max=g[1]}if(d.m\
in>d.max){let g=d.min;d.min=d.max,d.max=g}if(lt>1&&d.min!=null&&d.max!=null&\
&d.max-d.min<1e-16)return;u==j&&p.distr==2&&lt>0&&(d.min=rn(d.min,t[0]),d.ma\
x=rn(d.max,t[0]),d.min==d.max&&d.max++),W[u]=d,Ns=!0,ko()}}o.setScale=Gs;let\
 Qs,Us,So,Co,Cl,Pl,Po,Mo,Ml,Tl,Re,$e,Mn=!1,at=q.drag,tt=at.x,nt=at.y;ht&&(q.\
x&&(Qs=Ut(uf,v)),q.y&&(Us=Ut(cf,v)),N.ori==0?(So=Qs,Co=Us):(So=Us,Co=Qs),Re=\
q.left,$e=q.top);let Le=o.select=We({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),To=Le.show?Ut(af,Le.over?v:y):null;function Vr(u,d){if(Le.\
show){for(let p in u)Le[p]=u[p],p in Ks&&De(To,p,u[p]);d!==!1&&ot("setSelect\
")}}o.setSelect=Vr;function wd(u){if(x[u].show)Ge&&xi(Ee[u],no);else if(Ge&&\
Dt(Ee[u],no),ht){let p=bo?It[0]:It[u];p!=null&&hn(p,-10,-10,ee,F)}}function \
Tn(u,d,p){Gs(u,{min:d,max:p})}function dn(u,d,p,g){d.focus!=null&&Cd(u),d.sh\
ow!=null&&x.forEach((b,w)=>{w>0&&(u==w||u==null)&&(b.show=d.show,wd(w),r==2?\
(Tn(b.facets[0].scale,null,null),Tn(b.facets[1].scale,null,null)):Tn(b.scale\
,null,null),ko())}),p!==!1&&ot("setSeries",u,d),g&&ir("setSeries",o,u,d)}o.s\
etSeries=dn;function vd(u,d){We(B[u],d)}function xd(u,d){u.fill=ie(u.fill||n\
ull),u.dir=pe(u.dir,-1),d=d??B.length,B.splice(d,0,u)}function kd(u){u==null\
?B.length=0:B.splice(u,1)}o.addBand=xd,o.setBand=vd,o.delBand=kd;function Sd\
(u,d){x[u].alpha=d,ht&&It[u]!=null&&(It[u].style.opacity=d),Ge&&Ee[u]&&(Ee[u\
].style.opacity=d)}let _n,Rn,Wn,Ro={focus:!0};function Cd(u){if(u!=Wn){let d\
=u==null,p=cn.alpha!=1;x.forEach((g,b)=>{if(r==1||b>0){let w=d||b==0||b==u;g\
._focus=d?null:w,p&&Sd(b,w?1:cn.alpha)}}),Wn=u,p&&ko()}}Ge&&yo&&yt(za,be,u=>\
{q._lock||(Hn(u),Wn!=null&&dn(null,Ro,!0,He.setSeries))});function fn(u,d,p)\
{let g=S[d];p&&(u=u/ye-(g.ori==1?Qe:Me));let b=ee;g.ori==1&&(b=F,u=b-u),g.di\
r==-1&&(u=b-u);let w=g._min,k=g._max,P=u/b,R=w+(k-w)*P,V=g.distr;return V==3\
?Io(10,R):V==4?Mf(R,g.asinh):V==100?g.bwd(R):R}function Pd(u,d){let p=fn(u,j\
,d);return rn(p,t[0],Xe,et)}o.valToIdx=u=>rn(u,t[0]),o.posToIdx=Pd,o.posToVa\
l=fn,o.valToPos=(u,d,p)=>S[d].ori==0?i(u,S[d],p?kt:ee,p?Rt:0):l(u,S[d],p?Kt:\
F,p?Ft:0),o.setCursor=(u,d,p)=>{Re=u.left,$e=u.top,Gn(null,d,p)};function Rl\
(u,d){De(To,Eo,Le.left=u),De(To,gr,Le.width=d)}function Ll(u,d){De(To,"top",\
Le.top=u),De(To,hr,Le.height=d)}let or=N.ori==0?Rl:Ll,rr=N.ori==1?Rl:Ll;func\
tion Md(){if(Ge&&ne.live)for(let u=r==2?1:0;u<x.length;u++){if(u==0&&Et)cont\
inue;let d=ne.values[u],p=0;for(let g in d)an[u][p++].firstChild.nodeValue=d\
[g]}}function Bs(u,d){if(u!=null&&(u.idxs?u.idxs.forEach((p,g)=>{xe[g]=p}):N\
f(u.idx)||xe.fill(u.idx),ne.idx=xe[0]),Ge&&ne.live){for(let p=0;p<x.length;p\
++)(p>0||r==1&&!Et)&&Td(p,xe[p]);Md()}jt=!1,d!==!1&&ot("setLegend")}o.setLeg\
end=Bs;function Td(u,d){let p=x[u],g=u==0&&U==2?Yt:t[u],b;Et?b=p.values(o,u,\
d)??Cn:(b=p.value(o,d==null?null:g[d],u,d),b=b==null?Cn:{_:b}),ne.values[u]=\
b}function Gn(u,d,p){Ml=Re,Tl=$e,[Re,$e]=q.move(o,Re,$e),q.left=Re,q.top=$e,\
ht&&(So&&hn(So,Ke(Re),0,ee,F),Co&&hn(Co,0,Ke($e),ee,F));let g,b=Xe>et;_n=Ce,\
Rn=null;let w=N.ori==0?ee:F,k=N.ori==1?ee:F;if(Re<0||lt==0||b){g=q.idx=null;\
for(let P=0;P<x.length;P++){let R=It[P];R!=null&&hn(R,-10,-10,ee,F)}yo&&dn(n\
ull,Ro,!0,u==null&&He.setSeries),ne.live&&(xe.fill(g),jt=!0)}else{let P,R,V;\
r==1&&(P=N.ori==0?Re:$e,R=fn(P,j),g=q.idx=rn(R,t[0],Xe,et),V=$(t[0][g],N,w,0\
));let E=-10,I=-10,Z=0,ge=0,fe=!0,re="",J="";for(let H=r==2?1:0;H<x.length;H\
++){let Ne=x[H],Fe=xe[H],rt=Fe==null?null:r==1?t[H][Fe]:t[H][1][Fe],ke=q.dat\
aIdx(o,H,g,R),je=ke==null?null:r==1?t[H][ke]:t[H][1][ke];if(jt=jt||je!=rt||k\
e!=Fe,xe[H]=ke,H>0&&Ne.show){let Lt=ke==null?-10:ke==g?V:$(r==1?t[0][ke]:t[H\
][0][ke],N,w,0),bt=je==null?-10:K(je,r==1?S[Ne.scale]:S[Ne.facets[1].scale],\
k,0);if(yo&&je!=null){let qt=N.ori==1?Re:$e,Zt=Ye(cn.dist(o,H,ke,bt,qt));if(\
Zt<_n){let mn=cn.bias;if(mn!=0){let Nt=fn(qt,Ne.scale),Ht=je>=0?1:-1,Xt=Nt>=\
0?1:-1;Xt==Ht&&(Xt==1?mn==1?je>=Nt:je<=Nt:mn==1?je<=Nt:je>=Nt)&&(_n=Zt,Rn=H)\
}else _n=Zt,Rn=H}}if(jt||bo){let qt,Zt;N.ori==0?(qt=Lt,Zt=bt):(qt=bt,Zt=Lt);\
let mn,Nt,Ht,Xt,pn,_t,Ot=!0,Qn=ft.bbox;if(Qn!=null){Ot=!1;let wt=Qn(o,H);Ht=\
wt.left,Xt=wt.top,mn=wt.width,Nt=wt.height}else Ht=qt,Xt=Zt,mn=Nt=ft.size(o,\
H);if(_t=ft.fill(o,H),pn=ft.stroke(o,H),bo)H==Rn&&_n<=cn.prox&&(E=Ht,I=Xt,Z=\
mn,ge=Nt,fe=Ot,re=_t,J=pn);else{let wt=It[H];wt!=null&&(_o[H]=Ht,wo[H]=Xt,Ka\
(wt,mn,Nt,Ot),Ba(wt,_t,pn),hn(wt,Bt(Ht),Bt(Xt),ee,F))}}}}if(bo){let H=cn.pro\
x,Ne=Wn==null?_n<=H:_n>H||Rn!=Wn;if(jt||Ne){let Fe=It[0];Fe!=null&&(_o[0]=E,\
wo[0]=I,Ka(Fe,Z,ge,fe),Ba(Fe,re,J),hn(Fe,Bt(E),Bt(I),ee,F))}}}if(Le.show&&Mn\
)if(u!=null){let[P,R]=He.scales,[V,E]=He.match,[I,Z]=u.cursor.sync.scales,ge\
=u.cursor.drag;if(tt=ge._x,nt=ge._y,tt||nt){let{left:fe,top:re,width:J,heigh\
t:H}=u.select,Ne=u.scales[I].ori,Fe=u.posToVal,rt,ke,je,Lt,bt,qt=P!=null&&V(\
P,I),Zt=R!=null&&E(R,Z);qt&&tt?(Ne==0?(rt=fe,ke=J):(rt=re,ke=H),je=S[P],Lt=$\
(Fe(rt,I),je,w,0),bt=$(Fe(rt+ke,I),je,w,0),or(sn(Lt,bt),Ye(bt-Lt))):or(0,w),\
Zt&&nt?(Ne==1?(rt=fe,ke=J):(rt=re,ke=H),je=S[R],Lt=K(Fe(rt,Z),je,k,0),bt=K(F\
e(rt+ke,Z),je,k,0),rr(sn(Lt,bt),Ye(bt-Lt))):rr(0,k)}else Ys()}else{let P=Ye(\
Ml-Cl),R=Ye(Tl-Pl);if(N.ori==1){let Z=P;P=R,R=Z}tt=at.x&&P>=at.dist,nt=at.y&\
&R>=at.dist;let V=at.uni;V!=null?tt&&nt&&(tt=P>=V,nt=R>=V,!tt&&!nt&&(R>P?nt=\
!0:tt=!0)):at.x&&at.y&&(tt||nt)&&(tt=nt=!0);let E,I;tt&&(N.ori==0?(E=Po,I=Re\
):(E=Mo,I=$e),or(sn(E,I),Ye(I-E)),nt||rr(0,k)),nt&&(N.ori==1?(E=Po,I=Re):(E=\
Mo,I=$e),rr(sn(E,I),Ye(I-E)),tt||or(0,w)),!tt&&!nt&&(or(0,0),rr(0,0))}if(at.\
_x=tt,at._y=nt,u==null){if(p){if(ql!=null){let[P,R]=He.scales;He.values[0]=P\
!=null?fn(N.ori==0?Re:$e,P):null,He.values[1]=R!=null?fn(N.ori==1?Re:$e,R):n\
ull}ir(pi,o,Re,$e,ee,F,g)}if(yo){let P=p&&He.setSeries,R=cn.prox;Wn==null?_n\
<=R&&dn(Rn,Ro,!0,P):_n>R?dn(null,Ro,!0,P):Rn!=Wn&&dn(Rn,Ro,!0,P)}}jt&&(ne.id\
x=g,Bs()),d!==!1&&ot("setCursor")}let Ln=null;Object.defineProperty(o,"rect"\
,{get(){return Ln==null&&sr(!1),Ln}});function sr(u=!1){u?Ln=null:(Ln=v.getB\
oundingClientRect(),ot("syncRect",Ln))}function Nl(u,d,p,g,b,w,k){q._lock||M\
n&&u!=null&&u.movementX==0&&u.movementY==0||(Js(u,d,p,g,b,w,k,!1,u!=null),u!\
=null?Gn(null,!0,!0):Gn(d,!0,!1))}function Js(u,d,p,g,b,w,k,P,R){if(Ln==null\
&&sr(!1),Hn(u),u!=null)p=u.clientX-Ln.left,g=u.clientY-Ln.top;else{if(p<0||g\
<0){Re=-10,$e=-10;return}let[V,E]=He.scales,I=d.cursor.sync,[Z,ge]=I.values,\
[fe,re]=I.scales,[J,H]=He.match,Ne=d.axes[0].side%2==1,Fe=N.ori==0?ee:F,rt=N\
.ori==1?ee:F,ke=Ne?w:b,je=Ne?b:w,Lt=Ne?g:p,bt=Ne?p:g;if(fe!=null?p=J(V,fe)?a\
(Z,S[V],Fe,0):-10:p=Fe*(Lt/ke),re!=null?g=H(E,re)?a(ge,S[E],rt,0):-10:g=rt*(\
bt/je),N.ori==1){let qt=p;p=g,g=qt}}R&&(d==null||d.cursor.event.type==pi)&&(\
(p<=1||p>=ee-1)&&(p=eo(p,ee)),(g<=1||g>=F-1)&&(g=eo(g,F))),P?(Cl=p,Pl=g,[Po,\
Mo]=q.move(o,p,g)):(Re=p,$e=g)}let Ks={width:0,height:0,left:0,top:0};functi\
on Ys(){Vr(Ks,!1)}let Ol,Dl,Al,Vl;function $l(u,d,p,g,b,w,k){Mn=!0,tt=nt=at.\
_x=at._y=!1,Js(u,d,p,g,b,w,k,!0,!1),u!=null&&(yt(gi,wi,El,!1),ir(qa,o,Po,Mo,\
ee,F,null));let{left:P,top:R,width:V,height:E}=Le;Ol=P,Dl=R,Al=V,Vl=E}functi\
on El(u,d,p,g,b,w,k){Mn=at._x=at._y=!1,Js(u,d,p,g,b,w,k,!1,!0);let{left:P,to\
p:R,width:V,height:E}=Le,I=V>0||E>0,Z=Ol!=P||Dl!=R||Al!=V||Vl!=E;if(I&&Z&&Vr\
(Le),at.setScale&&I&&Z){let ge=P,fe=V,re=R,J=E;if(N.ori==1&&(ge=R,fe=E,re=P,\
J=V),tt&&Tn(j,fn(ge,j),fn(ge+fe,j)),nt)for(let H in S){let Ne=S[H];H!=j&&Ne.\
from==null&&Ne.min!=Ce&&Tn(H,fn(re+J,H),fn(re,H))}Ys()}else q.lock&&(q._lock\
=!q._lock,Gn(d,!0,u!=null));u!=null&&(po(gi,wi),ir(gi,o,Re,$e,ee,F,null))}fu\
nction Rd(u,d,p,g,b,w,k){if(q._lock)return;Hn(u);let P=Mn;if(Mn){let R=!0,V=\
!0,E=10,I,Z;N.ori==0?(I=tt,Z=nt):(I=nt,Z=tt),I&&Z&&(R=Re<=E||Re>=ee-E,V=$e<=\
E||$e>=F-E),I&&R&&(Re=Re<Po?0:ee),Z&&V&&($e=$e<Mo?0:F),Gn(null,!0,!0),Mn=!1}\
Re=-10,$e=-10,xe.fill(null),Gn(null,!0,!0),P&&(Mn=P)}function Fl(u,d,p,g,b,w\
,k){q._lock||(Hn(u),Ds(),Ys(),u!=null&&ir(Wa,o,Re,$e,ee,F,null))}function jl\
(){D.forEach(Um),Os(o.width,o.height,!0)}oo(ss,jo,jl);let Lo={};Lo.mousedown\
=$l,Lo.mousemove=Nl,Lo.mouseup=El,Lo.dblclick=Fl,Lo.setSeries=(u,d,p,g)=>{le\
t b=He.match[2];p=b(o,d,p),p!=-1&&dn(p,g,!0,!1)},ht&&(yt(qa,v,$l),yt(pi,v,Nl\
),yt(Ha,v,u=>{Hn(u),sr(!1)}),yt(za,v,Rd),yt(Wa,v,Fl),Ti.add(o),o.syncRect=sr\
);let $r=o.hooks=e.hooks||{};function ot(u,d,p){Ws?nr.push([u,d,p]):u in $r&\
&$r[u].forEach(g=>{g.call(null,o,d,p)})}(e.plugins||[]).forEach(u=>{for(let \
d in u.hooks)$r[d]=($r[d]||[]).concat(u.hooks[d])});let Il=(u,d,p)=>p,He=We(\
{key:null,setSeries:!1,filters:{pub:tu,sub:tu},scales:[j,x[1]?x[1].scale:nul\
l],match:[nu,nu,Il],values:[null,null]},q.sync);He.match.length==2&&He.match\
.push(Il),q.sync=He;let ql=He.key,Zs=Zu(ql);function ir(u,d,p,g,b,w,k){He.fi\
lters.pub(u,d,p,g,b,w,k)&&Zs.pub(u,d,p,g,b,w,k)}Zs.sub(o);function Ld(u,d,p,\
g,b,w,k){He.filters.sub(u,d,p,g,b,w,k)&&Lo[u](null,d,p,g,b,w,k)}o.pub=Ld;fun\
ction Nd(){Zs.unsub(o),Ti.delete(o),En.clear(),ki(ss,jo,jl),f.remove(),be?.r\
emove(),ot("destroy")}o.destroy=Nd;function Xs(){ot("init",e,t),yl(t||e.data\
,!1),W[j]?Gs(j,W[j]):Ds(),Rr=Le.show&&(Le.width>0||Le.height>0),qn=jt=!0,Os(\
e.width,e.height)}return x.forEach(gl),D.forEach(ud),n?n instanceof HTMLElem\
ent?(n.appendChild(f),Xs()):n(o,Xs):Xs(),o}ct.assign=We;ct.fmtNum=Vi;ct.rang\
eNum=is;ct.rangeLog=us;ct.rangeAsinh=Di;ct.orient=so;ct.pxRatio=ye;ct.join=F\
f;ct.fmtDate=Ei,ct.tzDate=Jf;ct.sync=Zu;{ct.addGap=Nm,ct.clipGaps=fs;let e=c\
t.paths={points:rc};e.linear=ic,e.stepped=Am,e.bars=Vm,e.spline=Em}var Wi=50\
,Bm=new Intl.Collator("en",{numeric:!0});function dt(e){let{title:t,columns:\
n,rows:o,idOf:r,head:i=cc}=e;return o===void 0&&e.hasFailed===!0?null:o?.len\
gth?s("table",{"aria-label":t,children:[s("thead",{children:s("tr",{children\
:n.map(i)})}),s("tbody",{children:o.map(l=>s("tr",{class:r(l)===e.chosenId?"\
chosen":void 0,children:n.map(({title:a,cell:c,kind:f},m)=>m===0?s("th",{sco\
pe:"row",class:f,children:c(l)}):s("td",{class:f,"data-title":a,children:c(l\
)}))},r(l)))})]}):s("p",{class:"empty",children:o===void 0?"Loading\\u2026":\
e.empty})}function cc({title:e,kind:t}){return s("th",{scope:"col",class:t,c\
hildren:e})}function $t(e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:\
i="",sort:l=e.order}=oe.value.query,a=wn(()=>{let m=i.trim().toLowerCase(),h\
=o?.filter(_=>r(_).toLowerCase().includes(m));return h&&Jm(h,n,l)},[o,i,l]),\
c=a&&Gi(a),f=s(O,{children:[s("input",{type:"search",placeholder:"Filter","a\
ria-label":\`Filter \${t.toLowerCase()}\`,value:i,onInput:m=>Wt(ce({search:m\
.currentTarget.value,page:""}),"replace")}),e.tools]});return s(_e,{title:t,\
tools:f,children:[s(dt,{...e,rows:c?.rows,empty:o?.length===0?e.empty:"Nothi\
ng matches the filter.",head:m=>Km(m,l)}),c?.foot]})}function Gi(e){let t=Ma\
th.ceil(e.length/Wi),n=Math.max(1,Math.min(Yn(oe.value.query.page??"")??1,t)\
),o=t>1&&s("div",{class:"card-foot",children:[s("span",{class:"note",childre\
n:["Page ",C(n)," of ",C(t)]}),s(qe,{to:n>1&&ce({page:n-1}),children:"Previo\
us"}),s(qe,{to:n<t&&ce({page:n+1}),children:"Next"})]});return{rows:e.slice(\
(n-1)*Wi,n*Wi),foot:o}}function Jm(e,t,n){let{rank:o=()=>0}=t.find(({title:l\
})=>l===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=(l,a)=>typeof l==\
"string"?Bm.compare(l,String(a)):Number(a)-l;return e.map(l=>({row:l,place:o\
(l)})).sort((l,a)=>r*i(l.place,a.place)).map(({row:l})=>l)}function Km(e,t){\
let{title:n,kind:o,rank:r}=e;if(r===void 0)return cc(e);let l=t===n==(n==="N\
ame")?"ascending":"descending",a=t===n||t===\`-\${n}\`;return s("th",{scope:\
"col",class:\`sorts \${o??""}\`,"aria-sort":a?l:void 0,children:s("a",{href:\
ce({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}var fc=150,Ym=3e4,dc=ma\
tchMedia("(prefers-color-scheme: dark)");function io(e){let{title:t,lines:n,\
points:o=[],format:r}=e,i=Ue(null),l=Ue(void 0),[a,c]=ue(void 0);mt(()=>{if(\
i.current===null)return;let y=l.current=new ct(Xm(e,c),[[]],i.current),v=new\
 ResizeObserver(([T])=>{y.setSize({width:T?.contentRect.width??0,height:fc})\
});v.observe(i.current);let M=()=>y.redraw();return dc.addEventListener("cha\
nge",M),()=>{dc.removeEventListener("change",M),v.disconnect(),y.destroy()}}\
,[]),mt(()=>{let y=n.map((v,M)=>o.map(T=>T.values[M]??null));l.current?.setD\
ata([o.map(({atMs:v})=>v),...y])},[o]);let f=o[a??o.length-1],m=n.map(([y,v]\
,M)=>s("span",{class:\`key \${v}\`,children:[y," ",s("b",{children:Se(f?.val\
ues[M],r)})]})),h=a!==void 0&&f&&s("span",{class:"note",children:On(f.atMs)}\
),_=o.every(({values:y})=>y.every(v=>v===null));return s(_e,{title:t,tools:[\
h,...m],children:[s("div",{class:"plot",role:"img","aria-label":\`\${t} in t\
he last five minutes\`,children:[s("div",{ref:i}),_&&s("p",{class:"note",chi\
ldren:"Nothing measured yet"})]}),e.children&&s("p",{class:"note below",chil\
dren:e.children}),s(Zm,{...e})]})}function Zm({title:e,lines:t,points:n=[],f\
ormat:o}){let[r,i]=ue(!1),l=[{title:"Time",cell:({atMs:a})=>On(a)},...t.map(\
([a],c)=>({title:a,kind:"number",cell:({values:f})=>Se(f[c],o)}))];return s(\
"details",{"aria-label":\`\${e} as a table\`,onToggle:a=>i(a.currentTarget.o\
pen),children:[s("summary",{children:"Show as a table"}),r&&s(dt,{title:\`\$\
{e}: the means of ten seconds, newest first\`,columns:l,rows:Na(n,1e4),idOf:\
({atMs:a})=>a,empty:"Nothing measured yet"})]})}function Xm({lines:e,format:\
t},n){let o=i=>getComputedStyle(document.body).getPropertyValue(\`--\${i}\`)\
,r={stroke:()=>o("muted"),font:\`11px \${o("sans")}\`,ticks:{show:!1}};retur\
n{width:300,height:fc,ms:1,padding:[10,28,0,0],legend:{show:!1},cursor:{y:!1\
,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:i})=>n(i.idx??void 0)]},scales\
:{x:{range:({data:[i]})=>{let l=i[i.length-1]??0;return[Math.min(i[0]??0,l-Y\
m),l]}},y:{range:(i,l,a)=>[0,La(Math.max(2,a))]}},axes:[{...r,size:26,space:\
90,grid:{show:!1},values:(i,l)=>l.map(On)},{...r,size:62,grid:{stroke:()=>o(\
"line"),width:1},splits:(i,l,a,c)=>[0,c/2,c],values:(i,l)=>l.map(t)}],series\
:[{},...e.map(([,i])=>({stroke:()=>o(i),width:2,points:{show:!1},...e.length\
===1&&{fill:()=>\`\${o(i)}22\`}}))]}}var mc={records:100,seconds:5},ep=6e4;f\
unction pc(e){let{active:t,activeMax:n=0,startsMax:o=0,hasStartsLeft:r=!1}=e\
;return n>0&&t>=n||o>0&&!r}function gc(e){let t=e.filter(({paused:r})=>!r),n\
=({waiting:r,workers:i})=>r>0&&i.length===0,o=t.filter(r=>!n(r)&&r.oldestMs>\
=ep);return{dead:e.filter(({dead:r})=>r>0),skipped:e.filter(({skipped:r})=>r\
>0),paused:e.filter(({paused:r})=>r),unserved:t.filter(n),limited:o.filter(p\
c),slow:o.filter(r=>!pc(r))}}function hc({lag:e,deleted:t=0},n){return t>0?"\
deleted":e>=Math.max(mc.records,mc.seconds*n)?"behind":void 0}function hs(e,\
t){let n=new Set(e.map(({log:o,name:r})=>\`\${o}/\${r}\`));return e.filter((\
{log:o,name:r})=>{for(let i=t(o)-1;i>0;i-=1)if(!n.has(\`\${ma(o,i)}/\${r}\`)\
)return!0;return!1})}function xr(...e){let{paused:t,unserved:n,slow:o,limite\
d:r,...i}=gc(e),l=me(i.dead,f=>f.dead),a=me(i.skipped,f=>f.skipped),c=[];if(\
l>0&&c.push({tone:"bad",text:Te(l,"dead job")}),a>0&&c.push({tone:"bad",text\
:Te(a,"skipped job")}),t.length>0&&c.push({tone:"warn",text:"Paused"}),n.len\
gth>0&&c.push({tone:"warn",text:"No workers"}),o.length>0){let f=Math.max(..\
.o.map(m=>m.oldestMs));c.push({tone:"warn",text:\`Jobs wait \${pt(f)}\`})}if\
(r.length>0){let f=Math.max(...r.map(m=>m.oldestMs));c.push({tone:"plain",te\
xt:\`Limited: jobs wait \${pt(f)}\`})}return c}function ys(e,t){let n=hc(e,t\
??0);return n==="deleted"?[{tone:"bad",text:"Unread records deleted"}]:n==="\
behind"?[{tone:"warn",text:"Reader behind"}]:[]}function Uo(e){return e.some\
(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}function bs(e){let t=vr(e,({n\
ame:n})=>it(n));return new Map([...t].map(([n,o])=>[n,me(o,r=>r.rate??0)]))}\
function kr(e,t){return ys(e,me(e.topics,({topic:n})=>t.get(n)??0))}var Qi={\
tone:"warn",text:"Queue misses partitions"};function yc(e,t,n){let o=vr(t??[\
],({log:l})=>it(l)),r=vr(n??[],({log:l})=>it(l)),i=t!==void 0&&n!==void 0;re\
turn Array.from(vr(e,l=>it(l.name)),([l,a])=>{let[c]=a,f=c.rate===null?null:\
me(a,y=>y.rate??0),m=tp(o.get(l)??[]),h=r.get(l)??[],_=hs(h,y=>y===l?a.lengt\
h:1);return{name:l,id:c.id,rate:f,slowest:m,isChecked:i,partitions:a.length,\
records:me(a,y=>y.endOffset-y.startOffset),bytes:me(a,y=>y.bytes),concerns:[\
...xr(...h),..._.length>0?[Qi]:[],...m===void 0?[]:ys(m,f)]}})}function tp(e\
){return Array.from(vr(e,({name:n})=>n).values(),n=>({...n[0],lag:me(n,({lag\
:o})=>o),deleted:me(n,({deleted:o=0})=>o)})).sort((n,o)=>o.deleted-n.deleted\
||o.lag-n.lag)[0]}function vr(e,t){let n=new Map;for(let o of e){let r=t(o),\
i=n.get(r);i===void 0?n.set(r,[o]):i.push(o)}return n}var Bo=1440*60*1e3,Ui=\
{activeMax:0,startsMax:0,startsPerMs:1e3,only:"all"},bc={attempts:5,backoffM\
s:1e3,backoffMsMax:6e5,leaseMs:1e4,deadMs:14*Bo,order:"key",paused:!1},_c={a\
ttempts:{minimum:1,maximum:1e3},backoffMs:{minimum:0,maximum:Bo},backoffMsMa\
x:{minimum:0,maximum:Bo},leaseMs:{minimum:100,maximum:36e5},deadMs:{minimum:\
1,maximum:36500*Bo},activeMax:{minimum:0,maximum:1e6},startsMax:{minimum:0,m\
aximum:1e9},startsPerMs:{minimum:1,maximum:Bo},delayMs:{minimum:0,maximum:36\
6*Bo},max:{minimum:0,maximum:1e3},concurrency:{minimum:1,maximum:1e3},waitMs\
:{minimum:0,maximum:6e4},limit:{minimum:1,maximum:1e3},items:{minimum:0,maxi\
mum:1e4}};var Ji=Object.entries({days:864e5,h:36e5,min:6e4,s:1e3,ms:1}),np=O\
bject.entries({GiB:2**30,MiB:2**20,KiB:2**10,B:1}),Ki=[{name:"retentionMs",t\
itle:"Retention by age",range:{minimum:1e3,maximum:31536e7},units:Ji,hasNoLi\
mit:!0},{name:"retentionBytes",title:"Retention by size",range:{minimum:2**2\
0,maximum:2**50},units:np,hasNoLimit:!0},{name:"keys",title:"Index by key",c\
hoices:[[!1,"off"],[!0,"on"]]}];function $n(e,t){let n=e.includes("Ms"),o=_c\
[e];return{name:e,title:t,range:o,hasNoLimit:!n&&o.minimum===0,...n&&{units:\
Ji}}}var Yi=[$n("attempts","Attempts"),$n("leaseMs","Lease"),$n("backoffMs",\
"First backoff"),$n("backoffMsMax","Longest backoff"),$n("deadMs","Dead jobs\
 stay"),$n("activeMax","Most active jobs"),$n("startsMax","Most starts"),$n(\
"startsPerMs","Period of the starts"),{name:"order",title:"Order",choices:[[\
"key","by key"],["none","none"]]},{name:"only",title:"Jobs of a key",choices\
:[["all","all"],["newest","only the newest"]]}];function Zi(e,t=[]){return t\
.find(([,n])=>e%n===0)??["",1]}function _s(e){return Bi(e,Ji)}function Bi(e,\
t){let[n,o]=Zi(e,e===0?[]:t);return\`\${C(e/o)} \${e===o?n.replace("days","d\
ay"):n}\`.trim()}function wc(e,t,n){let o={};for(let r of e){let{name:i}=r,l\
=n(i).trim(),a="choices"in r?r.choices.find(([f])=>String(f)===l)?.[0]:Numbe\
r(l)*Number(n(\`\${i}-unit\`)||1);if(l===""||a===void 0||a===t[i])continue;l\
et c="range"in r?op(r,Number(a)):void 0;if(c!==void 0)return c;o[i]=typeof a\
=="number"?Math.round(a):a}return o}function op(e,t){let{title:n,range:o,uni\
ts:r,hasNoLimit:i=!1}=e;if((r!==void 0||Number.isInteger(t))&&t>=o.minimum&&\
t<=o.maximum||t===0&&i)return;let a=\`from \${Bi(o.minimum,r)} to \${Bi(o.ma\
ximum,r)}\`;return\`\${n} must be \${i&&o.minimum>0?"0, or ":""}\${a}.\`}fun\
ction ws(e){return ae(e,async(t,n)=>{let o=await t.json(se(["logs",e])),i=(a\
wait t.list(["logs"],{prefix:\`\${e}~\`})).filter(({name:l})=>it(l)===e);ret\
urn i.sort((l,a)=>Be(l.name)-Be(a.name)),Ao([o,...i],n)})}function Xi(e,...t\
){return se(["groups","-",...t],{name:e})}var Jo=new zt(void 0),lo=new zt(vo\
id 0);oe.listen(()=>{Jo.set(void 0),lo.set(void 0)});var vc="The node hasn't\
 said yet what you may do.",rp={not_applied:"Nothing was changed.",unknown:"\
The change may have been made."};function ln(e,t="write"){let n=se(e===void \
0?["dashboard","rights"]:["logs",e,"rights"]),{value:o}=ae(n,async r=>r.json\
(n),{everyMs:3e4});return o===void 0?vc:o[t==="write"?"reason":"adminReason"\
]??void 0}function vs({reason:e}){return e===void 0||e===vc?null:s("p",{clas\
s:"notice plain",children:[s("strong",{children:"You can't change anything h\
ere."})," ",e]})}function el({detail:e}){return e>1}function Ze(e){let{refus\
al:t}=e,[n,o]=ue(!1),r=async()=>{t!==void 0&&lo.set({tone:"bad",text:t}),!(t\
!==void 0||n)&&(lo.set(void 0),"form"in e?Jo.set(e.form):e.question?Jo.set({\
...e.question,change:e.change}):(o(!0),lo.set(await xc(e.change)),o(!1)))};r\
eturn s("button",{type:"button",class:e.isDangerous?"danger":e.isPrimary?"pr\
imary":void 0,"aria-label":e.label,"aria-disabled":t!==void 0||n,title:t,onC\
lick:i=>el(i)||void r(),onKeyDown:i=>i.repeat&&i.key==="Enter"&&i.preventDef\
ault(),children:e.children})}async function xc(e){try{return{tone:"good",tex\
t:await e()}}catch(t){let{message:n,outcome:o}=tn(t);return{tone:"bad",text:\
\`\${n} \${rp[o??""]??""}\`}}finally{Xn()}}function kc(){let e=Kn(Jo),t=Kn(l\
o);return s(O,{children:[e&&s(sp,{shown:e}),s("div",{id:"result",role:"statu\
s",children:t&&s("p",{class:\`notice \${t.tone}\`,children:[s("span",{childr\
en:L(t.text,500)}),s("button",{type:"button",onClick:()=>lo.set(void 0),chil\
dren:"Dismiss"})]})})]})}function sp({shown:e}){let t=Ue(null),[n,o]=ue(""),\
[r,i]=ue(void 0);gn(()=>t.current?.showModal(),[]);let l="change"in e?e.name\
:void 0,a=r!=="busy"&&(l===void 0||n.trim()===l),c=()=>{t.current?.close(),J\
o.value===e&&Jo.set(void 0)},f=async m=>{i("busy"),"change"in e&&c();let h=a\
wait xc("change"in e?e.change:async()=>e.submit(m));if(h.tone==="bad"&&t.cur\
rent?.open===!0){i(h);return}c(),lo.set(h)};return s("dialog",{ref:t,"aria-l\
abelledby":"question",onClose:c,children:s("form",{autocomplete:"off",onSubm\
it:m=>{m.preventDefault(),a&&f(m.currentTarget)},children:[s("h2",{id:"quest\
ion",children:e.title}),e.body,l!==void 0&&s(ip,{name:l,onType:o}),typeof r=\
="object"&&s("p",{class:"notice bad",role:"alert",children:L(r.text,500)}),s\
("div",{class:"row end",children:[s("button",{type:"button",onClick:c,childr\
en:"Cancel"}),s("button",{type:"submit",class:"change"in e?"primary danger":\
"primary","aria-disabled":!a,children:e.verb})]})]})})}function ip(e){return\
 s("label",{children:[s("span",{children:["Type ",s("code",{children:L(e.nam\
e)})," to confirm"]}),s("input",{type:"text",spellcheck:!1,autocapitalize:"o\
ff",onInput:t=>e.onType(t.currentTarget.value)})]})}function Ko({fields:e,va\
lues:t}){return s("div",{class:"settings",children:e.map(n=>s(lp,{field:n,va\
lue:t[n.name]}))})}function lp(e){let{field:t,value:n}=e,o=Ur();return s("di\
v",{children:[s("label",{for:o,children:t.title}),"choices"in t?s("select",{\
id:o,name:t.name,children:t.choices.map(([r,i])=>s("option",{value:String(r)\
,selected:r===n,children:i}))}):s(ap,{id:o,field:t,value:typeof n=="number"?\
n:void 0})]})}function ap(e){let{id:t,field:n,value:o}=e,{name:r,title:i,uni\
ts:l,hasNoLimit:a=!1}=n,[,c]=Zi(o??0,l);return s(O,{children:[s("div",{class\
:"quantity",children:[s("input",{id:t,name:r,type:"number",min:0,step:l?"any\
":1,required:o!==void 0,placeholder:o===void 0?"default":"",defaultValue:o==\
=void 0?"":String(o/c),"aria-describedby":a?\`\${t}-note\`:void 0}),l&&s("se\
lect",{name:\`\${r}-unit\`,"aria-label":\`\${i}: unit\`,children:l.map(([f,m\
])=>s("option",{value:m,selected:m===c,children:f}))})]}),a&&s("span",{class\
:"note",id:\`\${t}-note\`,children:"0 is no limit"})]})}function Sc(e){retur\
n new Pt({code:"invalid-request",detail:e,outcome:null})}function Yo(e,{fiel\
ds:t,values:n}){let o=wc(t,n,r=>Oe(e,r));if(typeof o=="string")throw Sc(o);r\
eturn o}function xs(e){return s("label",{children:[e.title,s("input",{name:e\
.name,type:"text",required:!0,spellcheck:!1,autocapitalize:"off"})]})}functi\
on Sr(e,t){let n=Oe(e,t).trim();if(/^\\.{0,2}$/.test(n))throw Sc("A name can\
't be empty, or one or two dots.");return n}function Cc(){let e={fields:Ki,v\
alues:{keys:!1}},t=async o=>{let r=Sr(o,"name");return await Yr(se(["logs",r\
]),Yo(o,e),\`The log \${r}\`),Wt(Y(["logs",r])),\`Created the log \${r}.\`},\
n=s(O,{children:[s(xs,{title:"Name",name:"name"}),s(Ko,{...e})]});return s(Z\
e,{form:{title:"Create a log",body:n,verb:"Create",submit:t},refusal:ln(void\
 0,"admin"),isPrimary:!0,children:"Create a log"})}function ks({topic:e}){le\
t t=ws(e),n=ln(e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void 0)return s(v\
e,{of:t,what:"the settings"});let{id:i,retentionMs:l,retentionBytes:a,keys:c\
}=r;return s(_e,{id:"settings",title:"Settings",tools:s(O,{children:[s(cp,{l\
og:r,partitions:o,refusal:n}),s(dp,{log:r,partitions:o,refusal:n})]}),childr\
en:s("div",{class:"card-body",children:[s(Pc,{log:r,partitions:o}),s(Ie,{as:\
"list",facts:[["Retention by age",l===0?"no limit":_s(l)],["Retention by siz\
e",a===0?"no limit":Gt(a)],["Index by key",c===!0?up(o):"off"],["Id",i]]})]}\
)})}function up(e){let t=me(e,n=>n.endOffset-(n.indexedOffset??n.endOffset))\
;return t>0?\`on; this node still has to index \${Te(t,"record")}\`:"on"}fun\
ction Pc({log:e,partitions:t}){return t.length===1?null:s("p",{children:["Th\
ese settings apply to each of the ",C(t.length)," partitions of the topic","\
 ",L(e.name),"."]})}function cp({log:e,partitions:t,refusal:n}){let{name:o,i\
d:r,retentionMs:i,retentionBytes:l,keys:a=!1}=e,c={fields:Ki,values:{retenti\
onMs:i,retentionBytes:l,keys:a}},f=async h=>{let _=JSON.stringify(Yo(h,c));r\
eturn _==="{}"?"Nothing was changed.":(await nn(se(["logs",o,"cursors"],{log\
Id:r})).catch(di),await gt(se(["logs",o]),{method:"PUT",body:_}),\`Changed t\
he settings of \${t.length===1?"":\`all \${C(t.length)} partitions of \`}\${\
o}.\`)},m=s(O,{children:[s(Pc,{log:e,partitions:t}),s(Ko,{...c}),s("p",{clas\
s:"note",children:"A lower retention deletes the older records permanently."\
})]});return s(Ze,{form:{title:\`Change the settings of \${L(o)}\`,body:m,ve\
rb:"Save",submit:f},refusal:n,label:"Change the settings",children:"Change"}\
)}function dp({log:{name:e,id:t},partitions:n,refusal:o}){let r=n.length===1\
?"log":"topic",i=n.length===1?"":\`all \${C(n.length)} partitions with \`,l=\
me(n,f=>f.endOffset-f.startOffset),a=async()=>(await gt(se(["logs",e],{id:t}\
),{method:"DELETE"}),Wt(Y([]),"replace"),\`Deleted the \${r} \${e}.\`),c=s("\
p",{children:["This deletes ",i,Te(l,"record"),", and the ",r,"'s cursors, q\
ueues and schedules. You can't undo it."]});return s(Ze,{change:a,refusal:o?\
?(t===0?"The default log can't be deleted.":void 0),question:{title:\`Delete\
 the \${r} \${L(e)}?\`,body:c,verb:"Delete",name:e},isDangerous:!0,children:\
["Delete the ",r]})}var fp=20,Mc={...bc,...Ui};function Ss(e){let t={fields:\
Yi,values:Mc},n=async r=>{let[i,l]=[e.log?.name??Sr(r,"log"),Sr(r,"name")],a\
=Oe(r,"from"),c=a==="offset"?Number(Oe(r,"offset")):a,f=["logs",i,"queues",l\
],m={...Yo(r,t),from:c,logId:e.log?.id};return await Yr(se(f),m,\`The queue \
\${l}\`),Wt(Y(f)),\`Created the queue \${l}.\`},o=s(O,{children:[s(mp,{...e}\
),s(xs,{title:"Name",name:"name"}),s(pp,{}),s(Ko,{...t})]});return s(Ze,{for\
m:{title:"Create a queue",body:o,verb:"Create",submit:n},refusal:ln(e.log?.n\
ame),isPrimary:e.log===void 0,children:"Create a queue"})}function mp({log:e\
,logs:t}){let[n,o]=ue(""),r=e??t.find(({name:l})=>l===n.trim()),i=t.filter((\
{name:l})=>l.includes(n)).slice(0,fp);return s(O,{children:[e===void 0&&s("l\
abel",{children:["Log",s("input",{name:"log",list:"log-names",required:!0,sp\
ellcheck:!1,autocapitalize:"off",onInput:l=>o(l.currentTarget.value)})]}),s(\
"datalist",{id:"log-names",children:i.map(({name:l})=>s("option",{value:l}))\
}),r?.partitions!==void 0&&s("p",{class:"notice warn",role:"status",children\
:["The queue gets only the records of partition ",Be(r.name),". The topic","\
 ",L(it(r.name))," has ",C(r.partitions)," partitions, and each needs its ow\
n queue."]})]})}function pp(){let[e,t]=ue(!1);return s("div",{class:"setting\
s",children:[s("label",{children:["First job",s("select",{name:"from",onChan\
ge:n=>t(n.currentTarget.value==="offset"),children:[s("option",{value:"earli\
est",children:"the oldest record"}),s("option",{value:"latest",children:"the\
 next new record"}),s("option",{value:"offset",children:"at an offset"})]})]\
}),e&&s("label",{children:["Offset",s("input",{name:"offset",type:"number",m\
in:0,required:!0})]})]})}function Tc(e){let{queue:t}=e,{only:n,activeMax:o,s\
tartsMax:r,startsPerMs:i}={...Ui,...t},l=\`\${C(r)} in \${pt(i)}\`,a=s(O,{ch\
ildren:[s(gp,{...e}),s(hp,{...e})]});return s(_e,{id:"settings",title:"Setti\
ngs",tools:a,children:s("div",{class:"card-body",children:s(Ie,{as:"list",fa\
cts:[["Attempts",C(t.attempts)],["First backoff",pt(t.backoffMs)],["Longest \
backoff",pt(t.backoffMsMax)],["Lease",pt(t.leaseMs)],["Dead jobs stay",pt(t.\
deadMs)],["Order",t.order==="key"?"by key":"none"],["Jobs of a key",n==="new\
est"?"only the newest":"all"],["Most active jobs",o===0?"no limit":C(o)],["M\
ost starts",r===0?"no limit":l],["Id",t.id]]})})})}function gp({queue:e,refu\
sal:t}){let{log:n,name:o,id:r,workers:i,...l}=e,a={fields:Yi,values:{...Mc,.\
..l}},c=async m=>{let h=Yo(m,a);if(Object.keys(h).length===0)return"Nothing \
was changed.";let _=JSON.stringify({...h,id:r});return await gt(se(["logs",n\
,"queues",o]),{method:"PUT",body:_}),\`Changed the settings of \${o}.\`},f=s\
(Ko,{...a});return s(Ze,{form:{title:\`Change the settings of \${L(o)}\`,bod\
y:f,verb:"Save",submit:c},refusal:t,label:"Change the settings",children:"Ch\
ange"})}function hp({queue:e,refusal:t}){let{log:n,name:o,id:r,waiting:i,act\
ive:l,delayed:a,dead:c}=e,f=async()=>(await gt(se(["logs",n,"queues",o],{id:\
r}),{method:"DELETE"}),Wt(Y(["logs",n],{tab:"queues"}),"replace"),\`Deleted \
the queue \${o}.\`),m=s("p",{children:["The queue has ",Te(i+l+a+c,"unfinish\
ed job"),". The records stay in the log ",L(n),". A worker that starts later\
 may create the queue again, and then gets jobs that were already done."]});\
return s(Ze,{change:f,refusal:t,question:{title:\`Delete the queue \${L(o)}?\
\`,body:m,verb:"Delete",name:o},isDangerous:!0,children:"Delete the queue"})\
}var yp={tone:"plain",text:"Still counting"},Rc=[["Waiting",({waiting:e})=>e\
],["Active",({active:e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})\
=>e],["Done",({done:e})=>e],["Workers",({workers:e})=>e.length]];function bp\
(e){let t=n=>xr(n).concat(e.has(n)?Qi:[]);return[{title:"Name",cell:({log:n,\
name:o})=>s(O,{children:[s("a",{href:Y(["logs",n,"queues",o]),children:L(o)}\
),s("span",{class:"sub",children:L(n)})]}),rank:({name:n})=>n},{title:"Statu\
s",kind:"wide",cell:n=>s(Qt,{of:t(n).concat(n.counting?yp:[])}),rank:n=>Uo(t\
(n))},...Rc.map(([n,o])=>({title:n,kind:"number",cell:r=>C(o(r)),rank:o}))]}\
function Cr(e){let t=e===void 0?["queues"]:["logs",e,"queues"];return ae(t.j\
oin("/"),async n=>n.list(t))}function tl(e){return Rc.map(([t,n])=>{let o=e&\
&me(e,n);return[t,Se(o,C),t==="Dead"&&!!o&&"bad"]})}function Lc({logs:e}){le\
t t=Cr();return s(O,{children:[s(Je,{title:"Queues",children:s(Ss,{logs:e})}\
),s(Ie,{as:"tiles",facts:tl(t.value)}),s(nl,{queues:t,logs:e})]})}function n\
l(e){let{queues:t,logs:n=[],tools:o}=e,r=new Map(n.map(({name:l,partitions:a\
})=>[it(l),a])),i=hs(t.value??[],l=>r.get(l)??1);return s(O,{children:[s(ve,\
{of:t,what:"the queues"}),s($t,{title:"All queues",columns:bp(new Set(i)),to\
ols:o,rows:t.value,hasFailed:t.problem!==void 0,idOf:({id:l})=>l,textOf:({lo\
g:l,name:a})=>\`\${l}/\${a}\`,order:"Status",empty:"There are no queues. Cre\
ate one, or start a worker."})]})}var ol=({records:e})=>e,Nc=({slowest:e})=>\
e?.lag??-1,_p=[{title:"Name",cell:({name:e,partitions:t})=>s(O,{children:[s(\
"a",{href:Y([t>1?"topics":"logs",e]),children:L(e)}),t>1&&s("span",{class:"s\
ub",children:Te(t,"partition")})]}),rank:({name:e})=>e},{title:"Status",kind\
:"wide",cell:({concerns:e,isChecked:t})=>t||e.length>0?s(Qt,{of:e}):"\\u2013\
",rank:e=>Uo(e.concerns)*1e15+(e.concerns.length>0?Nc(e):0)},{title:"Records\
/s",kind:"number",cell:({rate:e})=>Se(e,en),rank:({rate:e})=>e??0},{title:"R\
ecords",kind:"number",cell:e=>C(ol(e)),rank:ol},{title:"Size",kind:"number",\
cell:({bytes:e})=>Gt(e),rank:({bytes:e})=>e},{title:"Slowest reader",kind:"l\
ong",cell:({slowest:e})=>e?s(wp,{cursor:e}):"\\u2013"},{title:"Lag",kind:"nu\
mber",cell:({slowest:e})=>Se(e?.lag,C),rank:Nc}];function wp({cursor:e}){let\
{log:t,name:n,group:o}=e,r=o===void 0?Y(["logs",t],{tab:"cursors"}):Y(["grou\
ps",o]);return s("a",{href:r,children:L(o??n)})}function Oc({logs:e}){let t=\
ae("cursors",async a=>a.list(["cursors"]),{isPaused:e.value===void 0}),n=Cr(\
),o=wn(()=>e.value&&yc(e.value.logs,t.value,n.value),[e.value,t.value,n.valu\
e]),r=t.value&&o?.filter(({concerns:a})=>a.length>0).length,i=t.value&&me(t.\
value,a=>a.lag),l=n.value&&me(n.value,a=>a.dead);return s(O,{children:[s(Je,\
{title:"Logs",children:s(Cc,{})}),s(ve,{of:e,what:"the logs"}),s(ve,{of:t,wh\
at:"the cursors"}),s(ve,{of:n,what:"the queues"}),s("div",{class:"summary",c\
hildren:[s(Ie,{as:"tiles",facts:[["Logs",Se(o?.length,C)],["Records",Se(o&&m\
e(o,ol),C)],["Size",Se(o&&me(o,({bytes:a})=>a),Gt)],["Need attention",Se(r,C\
),!!r&&"warn"],["Total lag",Se(i,C)],["Dead jobs",Se(l,C),!!l&&"bad"]]}),s(r\
l,{title:"Appends to all logs",of:e.value})]}),s($t,{title:"All logs",column\
s:_p,rows:o,hasFailed:e.problem!==void 0,idOf:({id:a})=>a,textOf:({name:a,sl\
owest:c})=>\`\${a} \${c?.group??c?.name??""}\`,order:"Status",empty:"There a\
re no logs that you may read."})]})}function rl(e){let t=[["Records/s","blue\
"]];return s(io,{title:e.title,lines:t,points:e.of?.points,format:en})}var v\
p=1e3,xp=5e3;function Dc(e){let{status:t}=e;if(t===void 0)return s(Je,{title\
:"Cluster"});let{tone:n,title:o,text:r}=es(t),i=t.readOnly||t.leader===null;\
return s(O,{children:[s(Je,{title:"Cluster",children:s("span",{class:"note",\
children:["Id ",s("code",{children:t.clusterId??"none yet"})]})}),s("p",{id:\
"verdict",class:\`notice \${n}\`,children:[s("strong",{children:[o,"."]})," \
",L(r)]}),s(Ie,{as:"tiles",facts:[["Leader",L(t.leader?.name??"none")],["Wri\
tes",i?"refused":"accepted",i&&"bad"],["Term",C(t.term)],["Commit index",C(t\
.commitIndex)],["Applied index",C(t.appliedIndex)],["End of default",C(t.end\
Offset)]]}),s(Sp,{status:t}),s("div",{class:"pair",children:[s(rl,{title:"Ap\
pends to all logs",of:e.logs.value}),s(Pp,{status:t})]}),s(Mp,{})]})}var Cs=\
({node:e},t)=>t===e.id&&e.name===Do.value;function Ac(e){let t=Ea(e.httpAddr\
,location);return t===void 0?s(O,{children:L(e.name)}):s("a",{href:t,childre\
n:L(e.name)})}function sl(e){return e!==null?s(O,{children:C(e)}):s("span",{\
class:"note",children:"unknown"})}var kp=[{title:"Role",cell:({role:e,voter:\
t})=>s(O,{children:[s("span",{class:\`chip \${e}\`,children:e}),s("span",{cl\
ass:"sub",children:t?"voter":"no vote"})]})},{title:"Health",cell:({alive:e,\
lastContactMs:t})=>s(O,{children:[s(ut,{tone:e?"good":"bad",children:e?"reac\
hable":"unreachable"}),s("span",{class:"sub",children:t===null?"":t===0?"now\
":\`\${pt(t)} ago\`})]})},{title:"Lag in entries",kind:"number",cell:({lag:e\
})=>(e??0)<vp?sl(e):s("b",{class:"warn",children:sl(e)})},{title:"Match inde\
x",kind:"number",cell:({matchIndex:e})=>sl(e)},{title:"gRPC address",cell:({\
rpcAddr:e})=>s("code",{children:L(e)})}];function Sp({status:e}){let{members\
:t,node:n,leader:o,source:r}=e,i=\`As only \${L(n.name)} sees them, because \
it has no contact with a leader\`,l=r==="leader"?"As the leader sees them":i\
,a=Cs(e,o?.id)?"As this node, the leader, sees them":l;return s(_e,{id:"memb\
ers",title:"Members",tools:s("span",{class:"note",children:a}),children:s(dt\
,{title:"Members",columns:[{title:"Member",cell:f=>{let m=Object.entries(f.t\
ags??{}).map(h=>h.join("="));return s(O,{children:[Cs(e,f.id)?L(f.name):s(Ac\
,{...f}),Cs(e,f.id)&&s("span",{class:"note",children:" this node"}),s("code"\
,{class:"sub",children:L([f.httpAddr,...m].join(" "))})]})}},...kp],rows:t.t\
oSorted((f,m)=>f.name.localeCompare(m.name,"en",{numeric:!0})),idOf:({id:f})\
=>f,empty:"This node doesn't belong to a cluster yet."})})}function Cp(e,t){\
let n={atMs:ze.wallNow(),histogram:Ta(e)},{samples:o=[],points:r}=t??{},i=o.\
filter(c=>c.atMs>=n.atMs-xp),l=i[0]??o.at(-1),a=[.5,.99].map(c=>Ra(l?.histog\
ram,n.histogram,c)).map(c=>c&&c*1e3);return{samples:[...i,n],points:Zn(r,{at\
Ms:n.atMs,values:a})}}function Pp({status:e}){let{leader:t}=e,n=Cs(e,t?.id),\
{value:o,problem:r}=ae("metrics",async(l,a)=>Cp(await l.text("metrics"),a),{\
hasRates:!0,weight:4,isPaused:!n});return s(io,{title:"Append latency",lines\
:[["p50","blue"],["p99","amber"]],points:o?.points,format:pt,children:[n?r?.\
message??"Appends that this node answered, estimated from buckets.":"Only th\
e leader measures appends.",!n&&t&&s(O,{children:[" See ",s(Ac,{...t}),"."]}\
)]})}function Mp(){let e="cluster/explain",{value:t}=ae(e,async o=>o.json(e)\
,{everyMs:1e4});if(!t?.findings.length)return null;let n={error:"bad",warnin\
g:"warn",info:"plain"};return s(_e,{title:"Findings",children:s("ul",{class:\
"card-body",children:t.findings.map(({code:o,severity:r,detail:i,action:l})=\
>s("li",{children:[s(ut,{tone:n[r],children:o})," ",L(i),s("span",{class:"su\
b",children:L(l)})]}))})})}var Vc=5,Tp={stable:"good",rebalancing:"warn",emp\
ty:"plain"};function il(e=""){return ae(e,async t=>t.list(["groups"],{topic:\
e}))}function ll({state:e}){return s(ut,{tone:Tp[e],children:e})}function $c\
({logs:e}){return s(O,{children:[s(Je,{title:"Groups"}),s(al,{groups:il(),lo\
gs:e})]})}function al(e){let{groups:t}=e,n=bs(e.logs);return s(O,{children:[\
s(ve,{of:t,what:"the groups"}),s($t,{title:"All groups",columns:[{title:"Nam\
e",cell:({name:r})=>s("a",{href:Y(["groups",r]),children:L(r)}),rank:({name:\
r})=>r},{title:"Status",kind:"wide",cell:r=>s(Qt,{of:kr(r,n)}),rank:r=>Uo(kr\
(r,n))},{title:"State",cell:({state:r})=>s(ll,{state:r})},{title:"Members",k\
ind:"number",cell:({memberCount:r})=>C(r),rank:({memberCount:r})=>r},{title:\
"Lag",kind:"number",cell:r=>s(Vo,{...r}),rank:({lag:r})=>r},{title:"Topics",\
kind:"long",cell:({topics:r})=>s(Rp,{topics:r})}],rows:t.value,hasFailed:t.p\
roblem!==void 0,idOf:({name:r})=>r,textOf:({name:r,topics:i})=>[r,...i.map((\
{topic:l})=>l)].join(" "),order:"Status",empty:"There are no groups. A group\
 appears when a Kafka consumer joins it."})]})}function Rp({topics:e}){let t\
=e.length-Vc;return s("span",{class:"row",children:[e.slice(0,Vc).map(({topi\
c:n})=>s("a",{href:Y(["topics",n]),children:L(n)})),t>0&&s("span",{class:"no\
te",children:["and ",C(t)," more"]}),e.length===0&&"\\u2013"]})}function Ec(\
e){let t=Xi(e.name),n=ae(t,async i=>i.json(t)),o=n.problem?.code==="unknown-\
cursor",r=o?void 0:n.value;return s(O,{children:[s(Je,{title:e.name,above:[[\
"Groups",Y(["groups"])]],beside:r&&s(Qt,{of:kr(r,bs(e.logs))})}),s(ve,{of:o?\
{problem:n.problem}:n,what:"this group"}),r&&s(Lp,{group:r})]})}function Lp(\
{group:e}){let{state:t,memberCount:n,topics:o,partitions:r,lag:i,deleted:l=0\
}=e,a=oe.value.query.tab==="members"?"members":"lag";return s(O,{children:[s\
(Ie,{as:"tiles",facts:[["State",s(ll,{state:t})],["Members",C(n)],["Topics",\
C(o.length)],["Partitions",C(r.length)],["Lag",C(i)],["Deleted unread",C(l),\
l>0&&"bad"]]}),s(Dn,{current:a,tabs:[["lag","Lag"],["members","Members",C(n)\
]]}),a==="lag"&&s(Np,{group:e}),a==="lag"&&s(Op,{group:e}),a==="members"&&s(\
Dp,{group:e})]})}function Np({group:e}){let t=ln();return s(_e,{id:"topics",\
title:"Topics",children:s(dt,{title:"Topics",columns:[{title:"Topic",cell:({\
topic:o})=>s("a",{href:Y(["topics",o]),children:L(o)})},{title:"Lag",kind:"n\
umber",cell:({lag:o})=>C(o)},{title:"Actions",kind:"actions",cell:({topic:o}\
)=>s(Vp,{group:e,topic:o,refusal:t})}],rows:e.topics,idOf:({topic:o})=>o,emp\
ty:"The group hasn't read a topic yet."})})}function Op({group:e}){let t=new\
 Map(e.members.map(o=>[o.id,o]));return s($t,{title:"Partitions",columns:[{t\
itle:"Name",cell:({topic:o,partition:r,log:i,offset:l})=>s(O,{children:[s("a\
",{href:Y(["logs",i],{from:l??""}),children:["Partition ",r]}),s("span",{cla\
ss:"sub",children:L(o)})]}),rank:({topic:o,partition:r})=>\`\${o} \${r}\`},{\
title:"Offset",kind:"number",cell:({offset:o})=>Se(o,C)},{title:"End offset"\
,kind:"number",cell:({endOffset:o})=>C(o)},{title:"Lag",kind:"number",cell:o\
=>s(Vo,{...o}),rank:({lag:o})=>o??-1},{title:"Member",kind:"long",cell:({mem\
ber:o})=>L(t.get(o??"")?.clientId||(o??"\\u2013"),200)},{title:"Last moved",\
kind:"tight",cell:({movedAt:o})=>o===null?"\\u2013":s(Mt,{at:o})}],rows:e.pa\
rtitions,idOf:({log:o})=>o,textOf:({log:o,member:r})=>\`\${o} \${r??""}\`,or\
der:"Name",empty:"The group has no partitions."})}function Dp({group:e}){let\
 t=new Map;for(let{member:i,lag:l}of e.partitions)t.set(i,(t.get(i)??0)+(l??\
0));let n=({id:i})=>t.get(i)??0;return s($t,{title:"Members",columns:[{title\
:"Name",cell:({clientId:i,instanceId:l,id:a})=>s(O,{children:[L(l??i,200)," \
",s("span",{class:"sub",children:L(a,300)})]}),rank:({clientId:i,instanceId:\
l})=>l??i},{title:"Host",kind:"tight",cell:({host:i})=>s("code",{children:L(\
i,100)})},{title:"Lag",kind:"number",cell:i=>C(n(i)),rank:n},{title:"Partiti\
ons",kind:"long",cell:i=>s(Ap,{...i})}],rows:e.members,idOf:({id:i})=>i,text\
Of:({id:i,clientId:l,instanceId:a,host:c})=>[i,l,a,c].join(" "),order:"Name"\
,empty:e.memberCount>0?"You may not read all topics of the members, so they \
aren't shown.":"The group has no members."})}function Ap({assigned:e}){retur\
n s(O,{children:[e.map(({topic:t,partitions:n})=>s("div",{children:[L(t,249)\
,": ",n.join(", ")]})),e.length===0&&"none"]})}function Vp(e){let{group:t,to\
pic:n,refusal:o}=e,r=async a=>{let c=Oe(a,"to"),f=c==="time"?Math.max(0,new \
Date(Oe(a,"time")).getTime()):c,m=JSON.stringify({topic:n,to:f}),h=await gt(\
Xi(t.name,"reset"),{method:"POST",body:m}),{partitions:_}=JSON.parse(await h\
.text()),y=C(me(_,v=>v.lag));return\`Reset \${Te(_.length,"partition")} of \$\
{n}. The lag is \${y} now.\`},i="The group has members. Stop them first.",l=\
\`Reset the group \${L(t.name)}?\`;return s(Ze,{form:{title:l,body:s($p,{top\
ic:n}),verb:"Reset",submit:r},refusal:o??(t.memberCount>0?i:void 0),label:\`\
Reset in \${L(n)}\`,children:"Reset"})}function $p({topic:e}){let[t,n]=ue(!1\
);return s(O,{children:[s("p",{children:["This moves the group in all partit\
ions of the topic ",L(e),". If you move it back, it gets records again. If y\
ou move it forward, it skips records."]}),s("label",{children:["Move to",s("\
select",{name:"to",onChange:o=>n(o.currentTarget.value==="time"),children:[s\
("option",{value:"earliest",children:"the oldest record"}),s("option",{value\
:"latest",children:"the end"}),s("option",{value:"time",children:"the first \
record from a time on"})]})]}),t&&s("label",{children:["Time",s("input",{nam\
e:"time",type:"datetime-local",step:1,max:"9999-12-31T23:59",required:!0})]}\
)]})}function Zo(e){let{name:t,partitions:n}=e.log,o=it(t);return n===void 0\
&&o===t?null:s("p",{class:"notice plain partition",children:[s("strong",{chi\
ldren:["Partition ",Be(t)," ",n!==void 0&&\`of \${C(n)}\`]})," ","of the top\
ic ",s("a",{href:Y(["topics",o]),children:L(o)}),". ",e.children]})}var Ep={\
not_applied:"Nothing was appended.",unknown:"It may have been appended. It's\
 safe to press Append again: nothing is appended twice.",applied:"It was app\
ended."},Fp="The log was deleted and created again. To append to it, open th\
is form again.";function Fc(e){let[t]=ue(e.log),n=e.refusal??(t.id===e.log.i\
d?void 0:Fp),o=Ue(null),r=Ue(void 0),[i,l]=ue(void 0),a=f=>o.current?.queryS\
elector(\`[name=\${f}]\`)?.focus();gn(()=>a("message"),[]);let c=async()=>{i\
f(o.current===null||n!==void 0||i==="busy")return;let f=qp(o.current);if(typ\
eof f!="string"){a(f.field),l(s("p",{class:"fault",children:L(f.fault)}));re\
turn}l("busy"),r.current?.body!==f&&(r.current={body:f,key:\`dashboard-\${ga\
.uuid()}\`});let{said:m,isAppended:h}=await Hp(t,r.current);h&&(r.current=vo\
id 0),l(m),Xn()};return s(_e,{id:"append",title:"Append a record",tools:s(qe\
,{to:ce({append:""}),children:"Close"}),children:s("form",{ref:o,class:"card\
-body",autocomplete:"off",onKeyDown:f=>jp(f,c),onSubmit:f=>{f.preventDefault\
(),c()},children:[s(Ip,{}),s("div",{class:"row",children:[s("button",{type:"\
submit",class:"primary","aria-disabled":n!==void 0||i==="busy",title:n,onCli\
ck:f=>el(f)&&f.preventDefault(),children:"Append"}),s("span",{class:"note",c\
hildren:n??"or press Ctrl+Enter"})]}),s("div",{role:"status",children:i==="b\
usy"?"Appending\\u2026":i})]})})}function jp(e,t){if(e.key!=="Enter"||e.isCo\
mposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.target instanceof HTMLTextAr\
eaElement||((n||e.repeat)&&e.preventDefault(),n&&!e.repeat&&t())}function Ip\
(){return s("div",{class:"fields",children:[s("label",{class:"whole",childre\
n:["Value",s("textarea",{name:"message",rows:4,spellcheck:!1})]}),s("label",\
{children:["Store as",s("select",{name:"form",children:[s("option",{children\
:"Text"}),s("option",{children:"JSON"})]})]}),s("label",{children:["Key (opt\
ional)",s("input",{name:"key",type:"text",spellcheck:!1})]}),s("label",{chil\
dren:["Headers (optional)",s("textarea",{name:"headers",rows:1,spellcheck:!1\
,placeholder:"name: value"})]})]})}function qp(e){let t=Oe(e,"message"),n=Oe\
(e,"form")==="JSON";try{n&&JSON.parse(t)}catch(i){return{field:"message",fau\
lt:\`This isn't JSON: \${i.message}\`}}let o=new Map;for(let i of Oe(e,"head\
ers").match(/\\S.*/g)??[]){let[,l,a=""]=/^([^:]+):\\s*(.*)$/.exec(i)??[];if(\
l===void 0)return{field:"headers",fault:"Write each header as name: value."}\
;if(o.has(l.trim()))return{field:"headers",fault:"Name each header only once\
."};o.set(l.trim(),a)}let r=JSON.stringify({json:n,key:Oe(e,"key")||void 0,h\
eaders:o.size>0?Object.fromEntries(o):void 0});return\`{"message":\${n?t:JSO\
N.stringify(t)},\${r.slice(1)}\`}async function Hp({name:e,id:t},n){let o=t=\
==0?"dashboard/append":se(["logs",e,"data"],{id:t}),{body:r,key:i}=n,l=ze.no\
w();try{let c=await(await nn(o,{method:"POST",headers:{"Idempotency-Key":i},\
body:r})).text(),{offset:f,duplicate:m}=JSON.parse(c),h=\` in \${pt(ze.now()\
-l)}, on the disks of a majority\`;return{said:s("p",{class:"notice good",ch\
ildren:[m?"Already appended":"Appended"," at offset"," ",s("a",{href:ce({tab\
:"",record:f}),children:C(f)}),m?"":h,"."]}),isAppended:!0}}catch(a){let{mes\
sage:c,outcome:f}=tn(a);n.isInDoubt||=f==="unknown";let m=n.isInDoubt&&f!=="\
applied"?"unknown":f;return{said:s("p",{class:"notice bad",children:\`\${L(c\
)} \${Ep[m??""]??""}\`}),isAppended:!1}}}function jc(e){let{log:t,cursors:n}\
=e;return s(O,{children:[s(ve,{of:n,what:"the cursors"}),s($t,{title:"Cursor\
s",columns:[{title:"Name",cell:r=>s(zp,{...r}),rank:({name:r,group:i})=>i??r\
},{title:"Status",kind:"wide",cell:r=>s(Qt,{of:ys(r,t.rate)})},{title:"Offse\
t",kind:"number",cell:({offset:r})=>s("a",{href:Y(["logs",t.name],{from:r}),\
children:C(r)}),rank:({offset:r})=>r},{title:"Lag",kind:"number",cell:r=>s(V\
o,{...r}),rank:({lag:r})=>r},{title:"Holder",cell:({holder:r})=>L(r??"\\u201\
3")},{title:"Last moved",kind:"tight",cell:({movedAt:r})=>s(Mt,{at:r})},{tit\
le:"Actions",kind:"actions",cell:r=>s(Wp,{...e,cursor:r})}],rows:n.value,has\
Failed:n.problem!==void 0,idOf:({id:r})=>r,textOf:({name:r,group:i,holder:l}\
)=>\`\${i??r} \${l??""}\`,order:"Lag",empty:"This log has no cursors. A curs\
or appears when a reader first saves its place."})]})}function zp({name:e,gr\
oup:t}){return t===void 0?s(O,{children:L(e)}):s(O,{children:[s("a",{href:Y(\
["groups",t]),children:L(t)})," ",s("span",{class:"sub",children:"Kafka grou\
p"})]})}function Wp({log:e,refusal:t,cursor:n}){let o=L(n.group??n.name),r=a\
sync a=>{let c=Number(Oe(a,"offset")),f=JSON.stringify({offset:c,reset:!0,id\
:n.id,logId:e.id});return await gt(se(["logs",e.name,"cursors",n.name]),{met\
hod:"PUT",body:f}),\`The cursor \${o} is at offset \${C(c)} now.\`},i=n.hold\
er===null?void 0:"A reader holds this cursor. Stop it first.",l=s(Gp,{log:e,\
cursor:n});return s(Ze,{refusal:t??i,label:\`Reset \${o}\`,form:{title:\`Res\
et the cursor \${o}?\`,body:l,verb:"Reset",submit:r},children:"Reset"})}func\
tion Gp(e){let{startOffset:t}=e.log,{offset:n,lag:o,deleted:r=0}=e.cursor,i=\
Math.max(e.log.endOffset,n+r+o),[l,a]=ue(String(n));return s(O,{children:[s(\
"p",{children:["It is at offset ",C(n),". If you move it back, its reader ge\
ts records again. If you move it forward, its reader skips records."]}),s("p\
",{children:"Stop its readers first. A running Kafka consumer would overwrit\
e the new offset."}),s(Zo,{log:e.log,children:"The other partitions stay as \
they are."}),s("label",{children:["New offset",s("input",{name:"offset",type\
:"number",required:!0,min:t,max:i,value:l,onInput:c=>a(c.currentTarget.value\
)})]}),s("div",{class:"row",children:[s("button",{type:"button",onClick:()=>\
a(String(t)),children:["Start: ",C(t)]}),s("button",{type:"button",onClick:(\
)=>a(String(i)),children:["End: ",C(i)]})]})]})}var ao={row:300,card:2e4},Ps\
=4096,Ic=200;function uo({record:e,max:t=80}){let{key:n,keyBytes:o}=e;return\
 o!==void 0?s(cl,{base64:o,max:t/4}):n===void 0||n===""?s("span",{class:"not\
e",children:n===""?"empty":"\\u2013"}):s("code",{children:ul(n,t)})}function\
 ul(e,t){return L(e,t)+(e.length>t?"\\u2026":"")}function cl({base64:e,max:t\
}){return s(O,{children:[s(ut,{children:"bytes"})," ",s("code",{children:ka(\
e,t)})]})}function co({record:{message:e,form:t}}){if(t==="null")return s(ut\
,{children:"no value"});if(t==="bytes")return s(cl,{base64:e,max:16});if(e==\
="")return s("span",{class:"note",children:"empty"});let n=e.length-ao.row;r\
eturn s(O,{children:[s("code",{class:"preview",children:L(e,ao.row)}),n>0&&s\
("span",{class:"note",children:Te(n,"more character")})]})}function Ms(e){le\
t{log:t,offset:n}=e,o=mr(t,{offset:n}),r=ae(o,async a=>ha(await a.text(o)),{\
everyMs:1/0}),i=Ue(null);mt(()=>{let a=document.activeElement;return()=>{a i\
nstanceof HTMLElement&&a.focus({preventScroll:!0})}},[]),mt(()=>{i.current?.\
contains(document.activeElement)||i.current?.focus()},[n]);let l=s(qe,{to:ce\
({record:"",as:""}),children:"Close"});return s("div",{class:"beside",ref:i,\
tabIndex:-1,children:s(_e,{id:"record",title:\`Record \${C(n)}\`,tools:l,chi\
ldren:[s(ve,{of:r,what:"this record"}),r.value&&s(Qp,{record:r.value,path:o}\
),s("div",{class:"card-foot",children:[s(qe,{to:n>t.startOffset&&ce({record:\
n-1}),children:"Previous"}),s(qe,{to:n+1<t.endOffset&&ce({record:n+1}),child\
ren:"Next"}),s(qe,{to:t.endOffset>0&&ce({record:t.endOffset-1}),children:"Ne\
west"})]})]})})}function Qp({record:e,path:t}){let{timestamp:n,producedAtMs:\
o,form:r,message:i,headers:l={}}=e,a=Object.entries(l).map(([h,_])=>({name:h\
,value:_})),c=e.headerList??a,f=[["Time",s(Mt,{at:n})]];o!==void 0&&f.push([\
"Producer's time",No(o)]),f.push(["Key",s(uo,{record:e,max:ao.card})]);let m\
=r==="bytes"?Gt(atob(i).length):Te(i.length,"character");return f.push(["Val\
ue",r==="null"?s(co,{record:e}):\`\${r}, \${m}\`]),s("div",{class:"card-body\
",children:[s(Ie,{as:"list",facts:f}),c.length>0&&s("h3",{children:"Headers"\
}),c.length>0&&s(Ie,{as:"list",facts:c.slice(0,Ic).map(Up)}),r!=="null"&&s(B\
p,{record:e,path:t}),s("p",{class:"note",children:[i.length>ao.card||c.lengt\
h>Ic?"This is only a part. ":"",s("a",{href:t,onClick:Zr,children:"Show all \
as JSON"})]})]})}function Up({name:e,value:t,encoding:n}){let o=ul(e,1e3);re\
turn t===null?[o,s(ut,{children:"no value"})]:n==="base64"?[o,s(cl,{base64:t\
,max:Ps})]:[o,s("code",{children:ul(t,ao.card)})]}function Bp({record:e,path\
:t}){let{message:n,form:o}=e,r=wn(()=>o==="bytes"?void 0:wa(n,ao.card),[e]),\
i=[...r?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],l=i.find(f=>f===oe.v\
alue.query.as)??i[0],a={Accept:"application/octet-stream"},c=ae(t,async f=>{\
let m=await f.blob(t,{headers:a}),h=va(new Uint8Array(await m.slice(0,Ps).ar\
rayBuffer()));return m.size>Ps?\`\${h}
\${Te(m.size-Ps,"more byte")}\`:h},{everyMs:1/0,isPaused:l!=="Bytes"});retur\
n s(O,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(f=>s("a",{href:ce({as:f}),"aria-current":f===l?"true":void 0,ch\
ildren:f}))}),s(ve,{of:c,what:"the bytes"}),s("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:l==="Bytes"?"dump":"",children:[l==="JSON"&&r?.m\
ap(({kind:f,text:m})=>s("span",{class:f,children:L(m)})),l==="Text"&&L(n,ao.\
card),l==="Bytes"&&c.value]})]})}var Jp=[{title:"Offset",kind:"tight",cell:(\
{offset:e})=>s("a",{href:ce({record:e}),"aria-label":\`Read offset \${e}\`,c\
hildren:C(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>s(Mt,{at:e}\
)},{title:"Key",cell:e=>s(uo,{record:e})},{title:"Value",kind:"wide",cell:e=\
>s(co,{record:e})}];function qc({log:e}){let{from:t="",key:n="",record:o=""}\
=oe.value.query,r=t==="",i=\`\${t} \${n}\`,[l,a]=ue(void 0);gn(()=>a(void 0)\
,[i]);let c=l===i,f=ae(i,r?Va(e,n):Aa(e,t,n),r?{everyMs:500,everyMsMax:3e3,i\
sPaused:c}:{everyMs:1/0}),{value:m,problem:h}=f,_=c?"Paused":m&&!h?"Live":"C\
onnecting",y=Yn(o),v=r&&s(O,{children:[s(ut,{tone:_==="Live"?"good":"plain",\
children:_}),s("button",{type:"button",onClick:()=>a(c?void 0:i),children:c?\
"Resume":"Pause"})]}),M=r?m?.records.at(-1)?.offset:void 0;return s("div",{c\
lass:y===void 0?"split":"split open",children:[y!==void 0&&s(Ms,{log:e,offse\
t:y}),s(_e,{id:"records",title:r?"Newest records":"Records",tools:v,children\
:[s("div",{class:"toolbar",children:[s(Xp,{}),s(Yp,{log:e,page:m})]}),s(ve,{\
of:f,what:"the records"}),h?.code==="keys-not-kept"&&s("p",{class:"card-body\
",children:s("a",{href:Y(["logs",e.name],{tab:"search",key:n}),children:"Sea\
rch without an index"})}),s(dt,{title:r?"Records, newest first":"Records, ol\
dest first",columns:Jp,rows:r?m?.records.toReversed():m?.records,idOf:({offs\
et:T})=>T,chosenId:y,empty:r?Kp(e,n):"There are no records on this page.",ha\
sFailed:h!==void 0})]}),s($o,{text:M===void 0?"":\`Newest offset: \${M}.\`,e\
veryMs:2e4})]})}function Kp({startOffset:e,endOffset:t},n){return n===""||e=\
==t?"There are no records yet.":\`None of \${Te(t-e,"record")} has this key.\
\`}function Yp(e){let{from:t="",key:n=""}=oe.value.query,{log:o,page:r}=e,i=\
r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),l=\`before:\${i}\`,a\
=r?.next??1/0;return s("nav",{class:"row","aria-label":"Pages of records",ch\
ildren:[n!==""&&s(qe,{to:ce({key:"",from:""}),children:["Clear key ",L(n,30)\
]}),s(qe,{to:t!=="earliest"&&ce({from:"earliest"}),children:"Oldest"}),s(qe,\
{to:n===""&&i>o.startOffset&&ce({from:l}),children:"Older"}),s(qe,{to:t!==""\
&&a<o.endOffset&&ce({from:a}),children:"Newer"}),s(qe,{to:t!==""&&ce({from:"\
"}),children:"Follow"})]})}function Zp(e,t){if(e==="Key")return ce({key:t,fr\
om:"",record:""});if(e==="Offset"){let o=Yn(t);return o===void 0?void 0:ce({\
key:"",from:o,record:o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))ret\
urn ce({from:\`timestamp:\${n.toISOString()}\`,record:""})}function Xp(){let\
[e,t]=ue(oe.value.query.key?"Key":"Offset"),[n,o]=ue(!1),r=l=>{let a=Zp(e,Oe\
(l,"place"));o(a===void 0),a!==void 0&&Wt(a)},i={name:"place","aria-label":e\
,"aria-invalid":n};return s("form",{class:"row",autocomplete:"off",onSubmit:\
l=>{l.preventDefault(),r(l.currentTarget)},children:[s("select",{"aria-label\
":"Jump to",value:e,onChange:l=>{t(l.currentTarget.value),o(!1)},children:["\
Offset","Time","Key"].map(l=>s("option",{value:l,children:l}))}),e==="Time"?\
s("input",{...i,type:"datetime-local",step:1},e):s("input",{...i,type:"text"\
,placeholder:e==="Key"?"order-7":"0"},e),s("button",{type:"submit",children:\
"Go"}),n&&s("p",{class:"fault",role:"alert",children:e==="Time"?"Enter a day\
 and a time.":"An offset is a whole number from 0."})]})}var eg=50,Hc=30;fun\
ction Ts(e){let{log:t}=e,{from:n}=oe.value.query,o={logId:t.id,after:n,limit\
:eg},r=se(["logs",t.name,"schedules"],o),i=ae(r,async c=>c.json(r)),l=[{titl\
e:"Name",cell:c=>s(tg,{...c})},{title:"Rule",kind:"wide",cell:c=>s(ng,{...c}\
)},{title:"Next run",kind:"tight",cell:({nextMs:c})=>zc(c)},{title:"Last run\
",kind:"tight",cell:({lastMs:c})=>zc(c)},{title:"Last record",kind:"number",\
cell:({lastOffset:c})=>c===null?"\\u2013":s("a",{href:Y(["logs",t.name],{fro\
m:c,record:c}),children:C(c)})},{title:"Actions",kind:"actions",cell:({name:\
c})=>s(og,{...e,name:c})}],a=i.value?.next??void 0;return s(_e,{id:"schedule\
s",title:"Schedules",children:[s(ve,{of:i,what:"the schedules"}),s(dt,{title\
:"Schedules",columns:l,rows:i.value?.schedules,hasFailed:i.problem!==void 0,\
idOf:({name:c})=>c,empty:\`This log has no \${n===void 0?"":"more "}schedule\
s.\`}),(n!==void 0||a!==void 0)&&s("div",{class:"card-foot",children:[s(qe,{\
to:n!==void 0&&ce({from:""}),children:"First"}),s(qe,{to:a!==void 0&&ce({fro\
m:a}),children:"Next"})]})]})}function zc(e){return e===null?"\\u2013":s(Mt,\
{at:new Date(e).toISOString()})}function tg({name:e,key:t}){let n=L(t,Hc)+(t\
.length>Hc?"\\u2026":"");return s(O,{children:[L(e)," ",t!==e&&s("span",{cla\
ss:"sub",children:["key ",n]})]})}function ng({cron:e,timeZone:t="UTC",every\
Ms:n=0}){return e===void 0?s(O,{children:["every ",_s(n)]}):s(O,{children:[s\
("code",{children:L(e,200)})," ",s("span",{class:"sub",children:L(t)})]})}fu\
nction og({log:e,refusal:t,name:n}){let o=L(n),r=async()=>{let l=se(["logs",\
e.name,"schedules",n],{logId:e.id});return await gt(l,{method:"DELETE"}),\`D\
eleted the schedule \${o}.\`},i=s("p",{children:"Its records stay in the log\
. A program that declares it at its start will create it again."});return s(\
Ze,{change:r,refusal:t,label:\`Delete \${o}\`,question:{title:\`Delete the s\
chedule \${o}?\`,body:i,verb:"Delete"},isDangerous:!0,children:"Delete"})}va\
r Wc={records:1e4,characters:32*2**20},Rs=class{logCount;searched=0;matchCou\
nt=0;matches=[];#t=0;#e;#n;#o;constructor(t,n,o){let{contains:r,key:i,since:\
l,until:a}=n,c=l===""?"earliest":\`timestamp:\${l}\`,f=a===""?"":\`timestamp\
:\${a}\`;this.logCount=t.length,this.#e=t.map(m=>({log:m,from:c,to:f})),this\
.#n={contains:r,key:i,scan:"true"},this.#o=o}get isDone(){return this.#e.len\
gth===0}get isFull(){return this.matches.length>=Wc.records||this.#t>=Wc.cha\
racters}get total(){let t=({log:n,from:o,to:r})=>(typeof r=="number"?r:n.end\
Offset)-(typeof o=="number"?o:n.startOffset);return this.searched+me(this.#e\
,n=>Math.max(0,t(n)))}dropMatches(){this.matches=[],this.#t=0}async run(t,n)\
{for(let[o]=this.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=await this.#\
r(o,t);if(t.aborted)return;this.#s(o.log,r),n()}}async#r({log:t,from:n,to:o}\
,r){try{return await this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){if(i.cod\
e!=="offset-trimmed")throw i;return this.#o(t,{...this.#n,from:"earliest",to\
:o},r)}}#s(t,n){let{records:o,next:r,from:i,to:l}=Oo(n);if(r===null||i===voi\
d 0||l===void 0)throw new Error("it doesn't say how far the search has come"\
);let a=_a(n),c=o.map((f,m)=>({log:t,record:f,text:a[m]??""}));c.length>0&&(\
this.matches=[...this.matches,...c].sort(rg)),this.matchCount+=c.length,this\
.#t+=me(a,({length:f})=>f),this.searched+=Math.min(r,l)-i,this.#e.shift(),r<\
l&&this.#e.push({log:t,from:r,to:l})}lines(){return this.matches.map(({log:t\
,text:n})=>\`{\${this.logCount>1?\`"partition":\${Be(t.name)},\`:""}\${n.sli\
ce(1)}
\`)}};function rg(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||Be(e.log.name\
)-Be(t.log.name)}function Ls({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=oe.value.query,l={contains:t,key:n,since:o,until:r},a=\
JSON.stringify(l),[c,f]=ue(0);return s(O,{children:[s(_e,{id:"search",title:\
"Search",children:s(ig,{criteria:l,onStart:h=>{let _=sg(h),y=Object.values(_\
).join("")==="";Wt(Y(oe.value.path,{tab:"search",..._,all:y?1:""})),f(c+1)}}\
)}),t+n+o+r+i!==""&&s(ag,{logs:e,criteria:l},\`\${c} \${a}\`)]})}function sg\
(e){let t=r=>Oe(e,r)&&new Date(Oe(e,r)).toISOString(),[n,o]=[Oe(e,"contains"\
),Oe(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fu\
nction ig(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text"\
,spellcheck:!1,autocapitalize:"off"},l={type:"datetime-local",step:1,max:"99\
99-12-31T23:59"},a=c=>c&&No(Date.parse(c)).replace(" ","T").slice(0,19);retu\
rn s("form",{class:"card-body",autocomplete:"off",onSubmit:c=>{c.preventDefa\
ult(),e.onStart(c.currentTarget)},children:[s("div",{class:"criteria",childr\
en:[s("label",{children:["Text in the value",s("input",{name:"contains",...i\
,defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i\
,defaultValue:n},n)]}),s("label",{children:["Appended from",s("input",{name:\
"since",...l,defaultValue:a(o)},o)]}),s("label",{children:["Appended before"\
,s("input",{name:"until",...l,defaultValue:a(r)},r)]})]}),s("div",{class:"ro\
w",children:[s("button",{type:"submit",class:"primary",children:"Search"}),s\
("span",{class:"note",children:"Every field is optional. Upper and lower cas\
e differ."})]})]})}function lg({logs:e,criteria:t}){let n=wn(()=>new Rs(e,t,\
async(f,m,h)=>(await nn(mr(f,m),{signal:h})).text()),[]),[o,r]=ue(!0),[i,l]=\
ue(void 0),[,a]=ue({});mt(()=>{if(!o)return;let f=new AbortController,m=h=>{\
f.signal.aborted||(l(h),r(!1))};return l(void 0),n.run(f.signal,()=>a({})).t\
hen(()=>m(),h=>m(tn(h))),()=>f.abort()},[o]);let c=()=>{!o&&n.isFull&&n.drop\
Matches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,problem:i,toggle:c}}\
function ag(e){let{logs:t}=e,{search:n,isRunning:o,problem:r,toggle:i}=lg(e)\
,{record:l="",partition:a=""}=oe.value.query,c=Yn(l),f=t.find(({name:M})=>Be\
(M)===Number(a))??t[0],{rows:m,foot:h}=Gi(n.matches),_=ug(n,o,t[0]),y=n.isFu\
ll?"Drop these and continue":"Continue",v=s(O,{children:[!n.isDone&&s("butto\
n",{type:"button",onClick:i,children:o?"Stop":y}),m.length>0&&s("button",{ty\
pe:"button",onClick:()=>dg(n,t[0]?.name??""),children:["Download ",Te(n.matc\
hes.length,"record")]})]});return s("div",{class:c===void 0?"split":"split o\
pen",children:[c!==void 0&&f&&s(Ms,{log:f,offset:c}),s(_e,{id:"matches",titl\
e:"Matches",tools:v,children:[s("div",{class:"card-body",children:[s("p",{id\
:"progress",children:_}),!n.isDone&&s("progress",{"aria-label":"Searched rec\
ords",value:n.searched,max:n.total}),r&&s("p",{class:"notice warn",role:"ale\
rt",children:[s("strong",{children:"The search has failed."})," ",L(r.messag\
e,500)]})]}),m.length>0&&s(dt,{title:"Matches, oldest first",columns:cg(n.lo\
gCount>1),rows:m,idOf:M=>\`\${M.log.name} \${M.record.offset}\`,chosenId:\`\$\
{f?.name??""} \${l}\`,empty:""}),h]}),s($o,{text:_,everyMs:5e3})]})}function\
 ug(e,t,n){let{searched:o,total:r,matchCount:i,matches:l,logCount:a}=e,c=n?.\
partitions===void 0?"":\` in partition \${Be(n.name)}\`,f=a>1?\` in all \${C\
(a)} partitions\`:c,m=\`\${Te(r,"record")}\${f}\`,h=i>1?"match":"matches",_=\
i-l.length,y=_>0?\` The page has dropped \${C(_)} of the matches.\`:"";if(e.\
isDone&&r===0)return\`There are no records to search\${f}.\`;if(e.isDone)ret\
urn\`\${i===0?"None":C(i)} of \${m} \${h}.\${y}\`;let v=t?"Searched":"Stoppe\
d after",M=e.isFull?" The page can't hold more.":"",T=\`\${C(i)} found so fa\
r.\`;return\`\${v} \${C(o)} of \${m}. \${T}\${y}\${M}\`}function cg(e){retur\
n[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o}})=>{let r=e?Be\
(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;return s("a",{href:c\
e({record:o,partition:r}),"aria-label":\`Read offset \${o}\${i}\`,children:C\
(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(Mt,{at:n.timestamp})\
},...e?[{title:"Partition",kind:"number",cell:({log:n})=>Be(n.name)}]:[],{ti\
tle:"Key",cell:({record:n})=>s(uo,{record:n})},{title:"Value",kind:"wide",ce\
ll:({record:n})=>s(co,{record:n})}]}function dg(e,t){let n=document.createEl\
ement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{type:"application/\
x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click(),ze.setTimer(6\
e4,()=>URL.revokeObjectURL(n.href))}function Gc({name:e}){let t=se(["logs",e\
]),n=ae(t,async(f,m)=>Ao([await f.json(t)],m)),o=ln(e),r=n.problem?.code==="\
unknown-log",i=n.value?.logs[0],l=r?void 0:i,a=oe.value.query.tab==="setting\
s"?"The settings belong to the whole topic.":"This page covers only this par\
tition.",c=oe.value.query.append!==void 0;return s(O,{children:[s(Je,{title:\
e,above:[["Logs",Y([])]],children:l&&s("a",{class:"button primary",href:ce({\
append:c?"":1}),"aria-expanded":c,children:"Append a record"})}),s(ve,{of:r?\
{problem:n.problem}:n,what:"this log"}),l&&s(Zo,{log:l,children:a}),l&&s(fg,\
{log:l}),s(vs,{reason:o}),c&&i&&s(Fc,{log:i,refusal:o}),l&&s(mg,{log:l,refus\
al:o},l.id)]})}function fg({log:e}){let{indexedOffset:t,endOffset:n}=e;retur\
n t===void 0?null:s("p",{id:"indexing",class:"notice plain",children:[s("str\
ong",{children:"This node is still building the index by key."})," It has re\
ached offset"," ",C(t)," of ",C(n),"."]})}function mg(e){let{log:t}=e,{name:\
n,startOffset:o,endOffset:r}=t,i=ae(n,async m=>m.list(["logs",n,"cursors"]))\
,l=Cr(n),a=oe.value.query.tab,c=["search","cursors","queues","schedules","se\
ttings"].find(m=>m===a)??"records",f=i.value?.length?Math.max(...i.value.map\
(m=>m.lag)):void 0;return s(O,{children:[s(Ie,{as:"tiles",facts:[["Records/s\
",Se(t.rate,en)],["Records",C(r-o)],["Size",Gt(t.bytes)],["Start offset",C(o\
)],["End offset",C(r)],["Largest lag",Se(f,C)]]}),s(Dn,{current:c,tabs:[["re\
cords","Records"],["search","Search"],["cursors","Cursors",Se(i.value?.lengt\
h,C)],["queues","Queues",Se(l.value?.length,C)],["schedules","Schedules"],["\
settings","Settings"]]}),c==="records"&&s(qc,{log:t}),c==="search"&&s(Ls,{lo\
gs:[t]}),c==="cursors"&&s(jc,{...e,cursors:i}),c==="queues"&&s(nl,{queues:l,\
tools:s(Ss,{log:t,logs:[]})}),c==="schedules"&&s(Ts,{...e}),c==="settings"&&\
s(ks,{topic:it(n)})]})}var Qc=\`
--
\`;function Uc(e){let t=e?.lastIndexOf(Qc)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+Qc.length)}}function Bc({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],l=o.findLast(c=>c.startsWit\
h("caused by ")),a=n.includes(i)?n:\`\${n} \${r}\`;return l===void 0||l.ends\
With(n)?a:\`\${a}, \${l}\`}var pg=25,fl=["dead","delayed","waiting","active"\
],dl={state:"delayed",run:["Run","run"]},Jc={dead:{state:"dead",title:"Dead \
jobs",run:["Retry","retry"]},waiting:{state:"waiting",title:"Waiting jobs"},\
active:{state:"active",title:"Active jobs"},delayed:{...dl,title:"Delayed jo\
bs"},retries:{...dl,title:"Retries",part:{hasFailed:"true",others:"Jobs that\
 are planned for later stay as they are."}},planned:{...dl,title:"Planned jo\
bs",part:{hasFailed:"false",others:"Retries stay as they are."}}},gg={title:\
"Worker",cell:({worker:e="\\u2013"})=>L(e)};function Kc(e){let[t,n]=ue(!1);r\
eturn t?s(Pr,{...e,list:"delayed"},"all"):s(O,{children:[s(Pr,{...e,list:"re\
tries",onOlder:()=>n(!0)}),s(Pr,{...e,list:"planned"})]})}function Pr(e){let\
{queue:t,list:n}=e,{state:o,title:r,part:i}=Jc[n],[l,a]=n==="retries"?[n,"re\
triesFrom"]:["jobs","from"],c=oe.value.query[a],f={id:t.id,from:c,hasFailed:\
i?.hasFailed,limit:pg},m=se(["logs",t.log,"queues",t.name,o],f),h=ae(m,async\
 v=>Oo(await v.text(m)));mt(()=>{h.problem?.code==="unsafe-change"&&e.onOlde\
r?.()});let _=h.value?.next??void 0,y=i?c!==void 0||h.value?.records[0]:t[o]\
>0;return s(_e,{id:l,title:r,tools:y&&s(Yc,{...e}),children:[s(ve,{of:h,what\
:"the jobs"}),s(dt,{title:r,columns:hg(e),rows:h.value?.records,hasFailed:h.\
problem!==void 0,idOf:({offset:v})=>v,empty:\`There are no \${c===void 0?"":\
"more "}\${r.toLowerCase()}.\`}),(c!==void 0||_!==void 0)&&s("div",{class:"c\
ard-foot",children:[s(qe,{to:c!==void 0&&ce({[a]:""}),children:"First"}),s(q\
e,{to:_!==void 0&&ce({[a]:_}),children:"Next"})]})]})}function hg(e){let{que\
ue:t,list:n}=e,o=n==="dead"?"Died":"Due";return[{title:"Offset",kind:"tight"\
,cell:({offset:r})=>s("a",{href:Y(["logs",t.log],{from:r,record:r}),children\
:C(r)})},{title:"Key",cell:r=>s(uo,{record:r})},{title:n==="planned"?"Value"\
:"Value and last error",kind:"wide",cell:r=>s(O,{children:[s(co,{record:r}),\
r.error!=null&&s(yg,{text:r.error})]})},...n==="active"?[gg]:[],{title:"Atte\
mpts",kind:"number",cell:({attempt:r=0})=>C(r)},{title:o,kind:"tight",cell:(\
{diedAt:r,dueAt:i=""})=>s(Mt,{at:r??i})},{title:"Actions",kind:"actions",cel\
l:({offset:r})=>s(Yc,{...e,offset:r})}]}function Yc(e){let{queue:t,refusal:n\
,offset:o}=e,{state:r,title:i,part:l,run:[a,c]=[]}=Jc[e.list],f=o===void 0,m\
=f?\`all \${i.toLowerCase()}\`:\`job \${o}\`,h={id:t.id,offsets:o,hasFailed:\
l?.hasFailed},_=["logs",t.log,"queues",t.name,r],y=async(D,S)=>{let B=await \
gt(se(S,h),{method:D});return Te(JSON.parse(await B.text()).count,"job")},v=\
l?.others??\`The queue has \${Te(t[r],\`\${r} job\`)}.\`,M=f?\`\${v} \`:"",T\
=s("p",{children:[M,"Workers get them as soon as they are free."]}),x=s("p",\
{children:[M,r==="active"&&"The worker is told to stop, but may have done th\
e work. ","A dropped job never runs again. Its record stays in the log."]});\
return s(O,{children:[a&&c&&s(Ze,{change:async()=>\`\${await y("POST",[..._,\
c])} will run now.\`,refusal:n,label:\`\${a} \${m}\`,...f&&{question:{title:\
\`\${a} \${m}?\`,body:T,verb:a}},children:f?\`\${a} all\`:a}),s(Ze,{change:a\
sync()=>\`Dropped \${await y("DELETE",_)}.\`,refusal:n,label:\`Drop \${m}\`,\
question:{title:\`Drop \${m}?\`,body:x,verb:"Drop"},isDangerous:!0,children:\
f?"Drop all":"Drop"})]})}function yg({text:e}){let t=Bc(Uc(e));return s(O,{c\
hildren:[s("code",{class:"error",children:L(t)}),t!==e&&s("details",{childre\
n:[s("summary",{children:"Show the whole error"}),s("code",{class:"error",ch\
ildren:L(e)})]})]})}var bg=[["Waiting","blue"],["Active","green"],["Delayed"\
,"amber"],["Dead","red"]];function _g(e,t){let n=t?.queue.id===e.id?t:void 0\
,o=ze.wallNow(),{waiting:r,active:i,delayed:l,dead:a,done:c}=e,f=cr(c-(n?.qu\
eue.done??0),o-(n?.rates.at(-1)?.atMs??o));return{queue:e,jobs:Zn(n?.jobs,{a\
tMs:o,values:[r,i,l,a]}),rates:Zn(n?.rates,{atMs:o,values:[f]})}}function Zc\
({log:e,name:t}){let n=se(["logs",e,"queues",t]),o=ae(n,async(_,y)=>_g(await\
 _.json(n),y)),r=se(["logs",e]),i=ae(r,async _=>_.json(r),{everyMs:1e4}).val\
ue,l=ln(e),a=o.problem?.code.startsWith("unknown-")===!0,c=a?void 0:o.value,\
f=c?.queue,m=async()=>{let _=JSON.stringify({id:f?.id,paused:!f?.paused});re\
turn await gt(n,{method:"PUT",body:_}),f?.paused?"The queue runs again.":"Th\
e queue is paused. Active jobs finish."},h=[["Queues",Y(["queues"])],[e,Y(["\
logs",e],{tab:"queues"})]];return s(O,{children:[s(Je,{title:t,above:h,besid\
e:f&&s(Qt,{of:xr(f)}),children:f&&s(Ze,{change:m,refusal:l,children:f.paused\
?"Resume":"Pause"})}),s(ve,{of:a?{problem:o.problem}:o,what:"this queue"}),f\
&&i&&s(Zo,{log:i,children:"This queue gets no records of the others."}),f?.c\
ounting&&s("p",{id:"counting",class:"notice plain",children:[s("strong",{chi\
ldren:"The leader is still counting."})," Until it has finished, some delaye\
d jobs count as waiting."]}),s(vs,{reason:l}),c&&s(wg,{...c,log:i,refusal:l}\
,f?.id)]})}function wg(e){let{queue:t,log:n,refusal:o}=e,r=oe.value.query.ta\
b,i=[...fl,"workers","schedules","settings"].find(c=>c===r)??"dead",l=fl.fin\
d(c=>c===i),a=t.waiting===0?"\\u2013":pt(t.oldestMs);return s(O,{children:[s\
(Ie,{as:"tiles",facts:[...tl([t]).slice(0,-1),["Oldest waiting",a]]}),s("div\
",{class:"pair",children:[s(io,{title:"Jobs",lines:bg,points:e.jobs,format:e\
n}),s(io,{title:"Done",lines:[["Jobs/s","green"]],points:e.rates,format:en})\
]}),s(Dn,{current:i,tabs:[["dead","Dead",C(t.dead)],["delayed","Delayed",C(t\
.delayed)],["waiting","Waiting",C(t.waiting)],["active","Active",C(t.active)\
],["workers","Workers",C(t.workers.length)],["schedules","Schedules"],["sett\
ings","Settings"]]}),l==="delayed"&&s(Kc,{queue:t,refusal:o}),l&&l!=="delaye\
d"&&s(Pr,{queue:t,list:l,refusal:o}),i==="workers"&&s(_e,{title:"Workers",ch\
ildren:s(dt,{title:"Workers",columns:[{title:"Name",cell:({name:c})=>L(c)},{\
title:"Active jobs",kind:"number",cell:({active:c})=>C(c)}],rows:t.workers.m\
ap((c,f)=>({...c,at:f})),idOf:({at:c})=>c,empty:"No worker is connected."})}\
),i==="schedules"&&n&&s(Ts,{log:n,refusal:o}),i==="settings"&&s(Tc,{queue:t,\
refusal:o})]})}var Xc=({startOffset:e,endOffset:t})=>t-e,vg=[["Records/s",({\
rate:e})=>e??0,en],["Records",Xc,C],["Size",({bytes:e})=>e,Gt],["Start offse\
t",({startOffset:e})=>e,C],["End offset",({endOffset:e})=>e,C]],xg=[{title:"\
Name",cell:({name:e})=>s(O,{children:[s("a",{href:Y(["logs",e]),children:["P\
artition ",Be(e)]}),s("span",{class:"sub",children:L(e)})]}),rank:({name:e})\
=>e},...vg.map(([e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o)),rank:t}))]\
;function ed({name:e}){let t=ws(e),n=t.problem?.code==="unknown-log",o=n?voi\
d 0:t.value?.logs;return s(O,{children:[s(Je,{title:e,above:[["Logs",Y([])]]\
,beside:o&&s(ut,{children:["Topic with ",Te(o.length,"partition")]})}),s(ve,\
{of:n?{problem:t.problem}:t,what:"this topic"}),o&&s(kg,{name:e,logs:o},o[0]\
?.id)]})}function kg({name:e,logs:t}){let n=il(e),o=oe.value.query.tab,r=["s\
earch","groups","settings"].find(c=>c===o)??"partitions",i=t[0]?.rate===null\
?null:me(t,c=>c.rate??0),l=n.value?.flatMap(({topics:c})=>c.filter(({topic:f\
})=>f===e)),a=l?.length?Math.max(...l.map(c=>c.lag)):void 0;return s(O,{chil\
dren:[s(Ie,{as:"tiles",facts:[["Records/s",Se(i,en)],["Records",C(me(t,Xc))]\
,["Size",Gt(me(t,({bytes:c})=>c))],["Partitions",C(t.length)],["Groups",Se(n\
.value?.length,C)],["Largest lag",Se(a,C)]]}),s(Dn,{current:r,tabs:[["partit\
ions","Partitions",C(t.length)],["search","Search"],["groups","Groups",Se(n.\
value?.length,C)],["settings","Settings"]]}),r==="partitions"&&s($t,{title:"\
Partitions",columns:xg,rows:t,idOf:({id:c})=>c,textOf:c=>\`partition \${Be(c\
.name)} \${c.name}\`,order:"Name",empty:""}),r==="search"&&s(Ls,{logs:t}),r=\
=="groups"&&s(al,{groups:n,logs:t}),r==="settings"&&s(ks,{topic:e}),r==="set\
tings"&&s(Sg,{name:e})]})}function Sg({name:e}){let t=se(["topics",e]),{valu\
e:n}=ae(t,async r=>r.json(t),{everyMs:1e4}),o=Object.entries(n?.config??{});\
return o.length===0?null:s(_e,{title:"Settings from Kafka's clients",childre\
n:s("div",{class:"card-body",children:s(Ie,{as:"list",facts:o.map(([r,i])=>[\
L(r),L(i)])})})})}function td(e){let t=Ue(null);return gn(()=>{document.titl\
e=\`\${e.server}: Token needed \\xB7 proglog\`,t.current?.focus()},[e.server\
]),s("main",{class:"sign-in",children:s("form",{class:"card card-body",autoc\
omplete:"off",onSubmit:n=>{n.preventDefault(),Sa(Oe(n.currentTarget,"token")\
.trim())},children:[s("img",{src:"dashboard/icon.svg",alt:"",width:"40",heig\
ht:"40"}),s("h1",{children:[e.server," needs a token"]}),s("p",{class:"note"\
,id:"token-note",children:"A token is a secret from the cluster's access fil\
e. This page keeps it until you close the tab."}),s("label",{children:["Toke\
n",s("input",{ref:t,name:"token",type:"password",autocomplete:"off",required\
:!0,"aria-invalid":e.isRefused,"aria-describedby":"token-fault token-note"})\
]}),e.isRefused&&s("p",{id:"token-fault",class:"fault",children:"The node do\
esn't accept this token."}),s("button",{type:"submit",class:"primary",childr\
en:"Continue"})]})})}var Cg=[["Logs",[],"M4 6h16M4 12h16M4 18h10"],["Queues"\
,["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 17l9 4 9-4"],["Groups",["gro\
ups"],"M9 5a3 3 0 100 6 3 3 0 000-6M3 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M2\
1 20a6 6 0 00-3-5.2"],["Cluster",["cluster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.\
5h.1M8 17.5h.1"]];function Pg(){let{state:e,token:t}=Kn(xn),n=Kn(Do);return \
e!=="open"?s(td,{server:n,isRefused:e==="refused"}):s(Mg,{server:n,hasToken:\
t!==""})}function Mg(e){let{path:t}=Kn(oe),n=ae("cluster",async c=>c.json("c\
luster",{timeoutMs:5e3})),o=n.value&&es(n.value),r=n.problem!==void 0,i=Ue(n\
ull),l=t.join("/"),a=Ue(l);return mt(()=>{let c=r?"No answer":\`\${e.server}\
: \${o?.title??"Connecting"}\`;document.title=L([c,...t.slice(-1),"proglog"]\
.join(" \\xB7 ")),a.current!==l&&(a.current=l,i.current?.focus(),scrollTo(0,\
0))}),s("div",{class:r?"frame stale":"frame",children:[s("button",{type:"but\
ton",class:"skip",onClick:()=>i.current?.focus(),children:"Skip to the conte\
nt"}),s(Rg,{...e,cluster:n,verdict:o}),s("main",{ref:i,tabIndex:-1,children:\
[r&&s(Lg,{cluster:n}),!r&&o&&o.tone!=="good"&&l!=="cluster"&&s("p",{class:\`\
notice \${o.tone}\`,children:[s("strong",{children:[o.title,"."]})," ",L(o.t\
ext)]}),s(Tg,{status:n.value})]}),s("footer",{children:["cluster","metrics",\
"readyz?verbose","openapi.json"].map(c=>s("a",{href:c,onClick:Zr,children:["\
/",c.replace("?verbose","")]}))}),s(kc,{}),s($o,{text:o&&!r?\`\${o.title}. \$\
{o.text}\`:"",everyMs:4e3})]})}function Tg({status:e}){let{path:t}=oe.value,\
[n,o,r,i]=t,l=ae("logs",async(f,m)=>Ao(await f.list(["logs"]),m),{hasRates:!\
0,isPaused:o!==void 0&&n!=="groups"}),a=l.value?.logs??[],c=t.join("/");if(o\
===void 0){if(n===void 0||n==="logs"||n==="topics")return s(Oc,{logs:l});if(\
n==="queues")return s(Lc,{logs:a});if(n==="groups")return s($c,{logs:a});if(\
n==="cluster")return s(Dc,{status:e,logs:l})}else if(r===void 0){if(n==="log\
s")return s(Gc,{name:o},c);if(n==="topics")return s(ed,{name:it(o)},c);if(n=\
=="groups")return s(Ec,{name:o,logs:a},c)}else if(n==="logs"&&r==="queues"&&\
i)return s(Zc,{log:o,name:i},c);return s(Je,{title:"There is no such page",a\
bove:[["Logs",Y([])]]})}function Rg(e){let{path:t}=oe.value,{problem:n,atMs:\
o}=e.cluster,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]),i=o===void\
 0?"No answer":\`As of \${On(o)}\`;return s("header",{children:[s("a",{class\
:"brand",href:Y([]),children:[s("img",{src:"dashboard/icon.svg",alt:"",width\
:"28",height:"28"})," proglog"]}),s("nav",{"aria-label":"Sections",children:\
Cg.map(([l,a,c])=>s("a",{href:Y(a),"aria-current":a[0]===r?"page":void 0,chi\
ldren:[s("svg",{viewBox:"0 0 24 24","aria-hidden":"true",children:s("path",{\
d:c})}),l]}))}),s("div",{class:"server",children:[s("span",{id:"server",chil\
dren:e.server}),s("span",{id:"health",children:n===void 0?s(ut,{tone:e.verdi\
ct?.tone??"plain",children:e.verdict?\`Cluster: \${e.verdict.title}\`:"Conne\
cting"}):s(ut,{tone:"bad",children:i})}),e.hasToken&&s("button",{type:"butto\
n",onClick:Ca,children:"Forget the token"})]})]})}function Lg({cluster:{atMs\
:e,problem:t}}){return s("div",{class:"notice bad banner",role:"alert",child\
ren:[s("p",{children:[s("strong",{children:e===void 0?"No answer.":"Connecti\
on lost."})," ",L(t?.message??"",500)," The page keeps asking."," ",e!==void\
 0&&\`It shows data from \${On(e)}.\`]}),s("button",{type:"button",onClick:X\
n,children:"Retry now"})]})}ta(s(Pg,{}),document.getElementById("app")??docu\
ment.body);
`,
};
