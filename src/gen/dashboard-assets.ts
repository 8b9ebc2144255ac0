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
olas, "DejaVu Sans Mono", monospace;--patience: 1.5s;--page: #f5f6f9;--card:\
 #ffffff;--soft: #f7f8fa;--line: #e3e6ec;--edge: #c9cfd9;--text: #161c28;--m\
uted: #5a6476;--blue: #1f5fd0;--green: #12733f;--amber: #935a00;--red: #c026\
26;--blue-ground: #e9f0fd;--green-ground: #e3f6ea;--amber-ground: #fdf2d9;--\
red-ground: #fdeaea;--plain-ground: #eceef3;--on-colour: #ffffff;--side: #11\
1827;--side-chosen: #253049;--side-text: #b6bfd0}@media(prefers-color-scheme\
:dark){:root{--page: #0e1219;--card: #171c26;--soft: #1c222e;--line: #283040\
;--edge: #3d475b;--text: #e6eaf2;--muted: #9ba6b9;--blue: #7aabff;--green: #\
5fd394;--amber: #f0b849;--red: #ff8a85;--blue-ground: #1a2a48;--green-ground\
: #143124;--amber-ground: #372b10;--red-ground: #3d1c1e;--plain-ground: #262\
e3d;--on-colour: #0e1219;--side: #090c12;--side-chosen: #1c2436}}*{box-sizin\
g:border-box}html{scrollbar-gutter:stable}body{margin:0;background:var(--pag\
e);color:var(--text);font:14px/1.45 var(--sans);overflow-wrap:anywhere}h1,h2\
,h3,p,dl,dd,ul,pre{margin:0}h1{font-size:24px;font-weight:650;letter-spacing\
:-.015em}h2{font-size:15px;font-weight:600}h3{font-size:13px;font-weight:600\
}a{color:var(--blue);text-decoration:none}a[href]:hover,p a{text-decoration:\
underline}code,pre,textarea{font:12.5px/1.5 var(--mono)}code,pre{direction:l\
tr;unicode-bidi:isolate}:focus-visible,input:focus-within{outline:2px solid \
var(--blue);outline-offset:2px}[tabindex="-1"]:focus-visible{outline:none}.h\
idden,.skip:not(:focus){position:absolute;width:1px;height:1px;min-height:0;\
padding:0;overflow:hidden;clip-path:inset(50%)}.skip:focus{position:fixed;z-\
index:3;top:8px;left:8px}.note,.sub,dt,time{color:var(--muted);font-weight:4\
00}.note,.sub{font-size:12.5px}.sub{display:block}.good{--tone: var(--green)\
;--ground: var(--green-ground)}.warn{--tone: var(--amber);--ground: var(--am\
ber-ground)}.bad{--tone: var(--red);--ground: var(--red-ground)}.leader{--to\
ne: var(--blue);--ground: var(--blue-ground)}dd.warn,dd.bad,b.warn{color:var\
(--tone)}.fault{color:var(--red)}.row{display:flex;flex-wrap:wrap;align-item\
s:center;gap:8px;min-width:0}.end{justify-content:flex-end}.frame{display:gr\
id;grid-template:1fr auto / 208px minmax(0,1fr);min-height:100vh;background:\
linear-gradient(90deg,var(--side) 208px,transparent 0)}header{position:stick\
y;top:0;grid-row:span 2;display:flex;flex-direction:column;gap:20px;height:1\
00vh;padding:20px 12px;background:var(--side);color:var(--side-text)}header \
:focus-visible{outline-color:#9cc0ff}header a{display:flex;align-items:cente\
r;gap:10px;padding:8px 10px;border-radius:8px;color:inherit;font-weight:500}\
header a[href]:hover{color:#fff;text-decoration:none}header .brand{padding-b\
lock:0;color:#fff;font-size:18px;font-weight:650}header nav{display:grid;gap\
:2px}header [aria-current]{background:var(--side-chosen);color:#fff}header s\
vg{width:18px;fill:none;stroke:currentColor;stroke-width:1.8;stroke-linecap:\
round;stroke-linejoin:round}.server{display:grid;justify-items:start;gap:8px\
;margin-top:auto;padding:0 10px}#server{color:#fff;font-weight:600}header bu\
tton{border-color:#3d475b;background:var(--side);color:var(--side-text)}head\
er button:hover{background:var(--side-chosen)}main{display:flex;flex-directi\
on:column;gap:16px;width:100%;max-width:1500px;margin:0 auto;padding:24px 28\
px 8px}footer{display:flex;flex-wrap:wrap;justify-content:center;gap:16px;pa\
dding:16px;font-size:12.5px}footer a{color:var(--muted)}main>:is(.pending,:h\
as(.pending))~:not(#tray),main:has(.pending)~footer{animation:pending var(--\
patience)}@keyframes pending{0%,to{opacity:0;pointer-events:none}}#tray{posi\
tion:sticky;z-index:1;bottom:8px;display:grid;gap:4px;margin-top:auto}#tray \
.notice{border:1px solid var(--tone, var(--edge))}.stale :is(.tiles,.card){f\
ilter:grayscale(1)}.heading{display:flex;flex-wrap:wrap;align-items:end;just\
ify-content:space-between;gap:12px}.heading .row{column-gap:12px}.crumbs a{c\
olor:var(--muted);font-size:13px}.crumbs a:after{content:"/" / "";display:in\
line-block;margin:0 6px}.sign-in{max-width:420px;padding:14vh 16px 0}button,\
.button,input,select,textarea{min-height:34px;padding:6px 12px;border:1px so\
lid var(--edge);border-radius:7px;background:var(--card);color:var(--text)}b\
utton,.button,input,select{font:inherit}input,select,textarea{min-width:0;ma\
x-width:100%}textarea{padding-block:7px;resize:vertical}::placeholder{color:\
var(--muted);opacity:.8}button,.button{display:inline-block;font-weight:500;\
cursor:pointer}a.button[href]:hover{text-decoration:none}:where(button,.butt\
on):hover{background:var(--plain-ground)}.danger{color:var(--red)}.primary{b\
order-color:transparent;background:var(--blue);color:var(--on-colour)}.prima\
ry.danger{background:var(--red)}.primary:hover{filter:brightness(1.1)}[aria-\
disabled=true],.primary[aria-disabled=true]{filter:none;border-color:var(--l\
ine);background:var(--soft);color:var(--muted);font-weight:400;cursor:not-al\
lowed}[aria-invalid=true]{border-color:var(--red)}label{display:grid;align-c\
ontent:start;gap:4px;font-size:13px;font-weight:500}label>*{font-weight:400}\
.fields{display:grid;grid-template-columns:120px 1fr 1fr;gap:12px}dialog .fi\
elds{grid-template-columns:90px minmax(0,1fr)}dialog .fields>:last-child{gri\
d-column:1 / -1}.joined{display:flex;gap:4px}.joined button{flex:none}#error\
s{min-height:34px}#errors a{max-width:100%;overflow-wrap:anywhere}#errors [a\
ria-current]{border-color:var(--blue);background:var(--blue-ground)}.setting\
s{display:grid;grid-template-columns:repeat(auto-fill,minmax(170px,1fr));gap\
:12px}.settings>div{display:grid;grid-template-columns:minmax(0,1fr);align-c\
ontent:start;gap:4px}.settings :is(input,select){height:34px;font-size:13px}\
.criteria{display:grid;grid-template-columns:repeat(auto-fit,minmax(215px,1f\
r));gap:12px}.criteria input{height:34px}.exact{white-space:pre-wrap}progres\
s{width:100%;accent-color:var(--blue)}.quantity{display:flex;gap:4px}.quanti\
ty input{flex:1;width:0}.quantity select{padding-inline:6px}.whole{grid-colu\
mn:1 / -1}.tabs{display:flex;flex-wrap:wrap;gap:0 24px;border-bottom:1px sol\
id var(--line)}.tabs a{margin-bottom:-1px;padding:8px 0;border-bottom:2px so\
lid transparent;color:var(--muted);font-weight:500}.tabs a[href]:hover{color\
:var(--text);text-decoration:none}.tabs [aria-current]{border-color:var(--bl\
ue);color:var(--text)}.count{display:inline-block;min-width:30px;text-align:\
center;padding:1px 7px;border-radius:9px;background:var(--plain-ground);font\
-size:12px}.switch{display:flex;justify-self:start;padding:3px;border-radius\
:8px;background:var(--plain-ground)}.switch a{padding:3px 12px;border-radius\
:6px;color:var(--muted);font-size:13px;font-weight:500}.switch [aria-current\
]{background:var(--card);color:var(--text)}.card,.tiles>div,dialog{min-width\
:0;border:1px solid var(--line);border-radius:10px;background:var(--card);bo\
x-shadow:0 1px 2px #1018280a}.card-head,.card-foot,.toolbar{display:flex;fle\
x-wrap:wrap;align-items:center;justify-content:space-between;gap:8px;padding\
:12px 16px}.card-foot{justify-content:flex-end;border-top:1px solid var(--li\
ne)}.card-foot .note{margin-right:auto}.card-head{min-height:48px}.card-head\
 input{width:min(220px,44vw)}.toolbar{padding-top:0}.toolbar [type=text]{wid\
th:130px}.toolbar.steps{justify-content:flex-start}.toolbar nav{gap:4px}.too\
lbar .button{padding-inline:9px}.card-body{display:grid;grid-template-column\
s:minmax(0,1fr);gap:12px;padding:0 16px 16px;list-style:none}.card.card-body\
{padding:28px}.card>.notice{margin:0 16px 12px}.empty{padding:36px 16px;bord\
er-top:1px solid var(--line);color:var(--muted);text-align:center}.tiles{dis\
play:grid;grid-template-columns:repeat(6,minmax(0,1fr));gap:12px}.tiles>div{\
display:grid;align-content:center;gap:2px;padding:12px 16px}.tiles dt{font-s\
ize:13px}.tiles dd a{color:inherit;text-decoration:underline}.tiles dd{font-\
size:22px;font-weight:600;letter-spacing:-.015em}#trends,.trio,.summary,.pai\
r,.split{display:grid;grid-template-columns:minmax(0,1fr);gap:12px}.list>div\
{display:grid;grid-template-columns:min(140px,32%) minmax(0,1fr);gap:12px;pa\
dding:6px 0;border-top:1px solid var(--line)}.list time{color:inherit}.chips\
{display:inline-flex;flex-wrap:wrap;gap:4px}.chip{display:inline-block;paddi\
ng:2px 9px;border-radius:11px;background:var(--ground, var(--plain-ground));\
color:var(--tone, var(--muted));font-size:12px;font-weight:550;overflow-wrap\
:normal}.notice{padding:10px 14px;border-radius:8px;background:var(--ground,\
 var(--plain-ground))}.notice strong{color:var(--tone);font-weight:600}.bann\
er,#result p{display:flex;align-items:center;justify-content:space-between;g\
ap:16px}.notice button{flex:none}#result{position:fixed;z-index:2;right:16px\
;bottom:16px;max-width:min(520px,100vw - 32px)}#result p{border:1px solid va\
r(--tone);box-shadow:0 8px 24px #00000030}dialog{width:min(460px,100vw - 32p\
x);padding:22px;color:inherit;box-shadow:0 20px 50px #00000050}dialog::backd\
rop{background:#0b0f1799}dialog form{display:grid;grid-template-columns:minm\
ax(0,1fr);gap:14px}dialog label code{font-weight:700}dialog h2{font-size:17p\
x}dd,time,.number,.tight,.key{font-variant-numeric:tabular-nums}table{width:\
100%;border-collapse:collapse}th,td{padding:9px 16px;border-top:1px solid va\
r(--line);text-align:left}thead th{padding-block:7px;background:var(--soft);\
color:var(--muted);font-size:12.5px;font-weight:500;white-space:nowrap}thead\
 a{color:inherit}thead [aria-sort]{color:var(--text)}[aria-sort] a:after{con\
tent:" \\2193" / ""}[aria-sort=ascending] a:after{content:" \\2191" / ""}tbo\
dy th{font-weight:550}tbody tr:hover{background:var(--soft)}tbody tr.chosen{\
background:var(--blue-ground)}time{font-size:13px}.number,.actions{text-alig\
n:right;white-space:nowrap}.tight,.actions{width:1%;white-space:nowrap}td bu\
tton{min-height:28px;padding:3px 10px;font-size:13px}td button+button{margin\
-left:6px}.preview{display:-webkit-box;word-break:break-all;overflow:hidden;\
-webkit-box-orient:vertical;-webkit-line-clamp:2}.error{display:block;margin\
-top:4px;padding:4px 8px;border-radius:6px;background:var(--red-ground);colo\
r:var(--red);white-space:pre-wrap}pre{max-height:50vh;min-height:44px;paddin\
g:12px;overflow:auto;border:1px solid var(--line);border-radius:8px;backgrou\
nd:var(--soft);white-space:pre-wrap}pre.dump{font-size:12px;white-space:pre}\
pre .name{color:var(--blue)}pre .string{color:var(--green)}pre .literal{colo\
r:var(--amber)}.plot{position:relative;height:150px;overflow:hidden}.plot p{\
position:absolute;inset:28px 0 auto;text-align:center}.key{margin-left:4px;c\
olor:var(--muted);font-size:12.5px}.key b{color:var(--text);font-weight:600}\
.key:before{content:"";display:inline-block;width:8px;height:8px;margin-righ\
t:5px;border-radius:50%;background:var(--blue)}.key.green:before{background:\
var(--green)}.key.amber:before{background:var(--amber)}.key.red:before{backg\
round:var(--red)}.trio .card-head{display:grid;gap:2px;padding-bottom:4px}.t\
rio .card-head .note{position:absolute;top:14px;right:16px}.trio .card{posit\
ion:relative}.below{padding:4px 16px 0}summary{width:fit-content;margin:2px \
16px 10px;color:var(--muted);font-size:12.5px;cursor:pointer}@media(prefers-\
reduced-motion:no-preference){button,.button{transition:background-color .12\
s}}@media(min-width:861px){.trio{grid-template-columns:repeat(3,minmax(0,1fr\
))}}@media(min-width:1100px){.summary,.pair{grid-template-columns:repeat(2,m\
inmax(0,1fr))}.summary .tiles{grid-template-columns:repeat(3,minmax(0,1fr))}\
.split.open{grid-template-columns:minmax(0,1fr) min(42%,540px);align-items:s\
tart}.beside{position:sticky;top:16px;order:1;max-height:calc(100vh - 32px);\
overflow-y:auto}.open .preview{-webkit-line-clamp:1}.open tr>:nth-child(2){d\
isplay:none}.job-key{display:block;width:max-content;max-width:18vw}tbody th\
:not(.tight),td:not(.wide,.number,.tight,.actions){min-width:112px}#verdict+\
.tiles{display:flex;flex-wrap:wrap}#verdict+.tiles>div{flex:auto}}@media(max\
-width:1099px){.frame{display:flex;flex-direction:column;background:none}hea\
der{position:static;flex-flow:row wrap;align-items:center;gap:10px 16px;heig\
ht:auto;padding:10px 6px}header nav{display:flex}.server{display:flex;flex-w\
rap:wrap;align-items:center;margin:0 0 0 auto}main{flex:1;padding:16px 12px \
0}.tiles{grid-template-columns:repeat(3,minmax(0,1fr))}}@media(max-width:860\
px){table,thead,tbody{display:block}tr{display:grid;grid-auto-flow:dense;gri\
d-template-columns:repeat(3,minmax(0,1fr));gap:8px 12px;padding:12px 16px;bo\
rder-top:1px solid var(--line)}.card tr>*{width:auto;padding:0;border:0;text\
-align:left;white-space:normal}thead tr{display:flex;flex-wrap:wrap;backgrou\
nd:var(--soft)}thead th:not(.sorts),thead:not(:has(.sorts)){display:none}tbo\
dy th,td.wide,td.long,td.actions{grid-column:1 / -1}th.tight{grid-column:aut\
o;align-self:center}td.tight,td:not([class]):has(code){grid-column:span 2}td\
:not(.wide,.actions):before{content:attr(data-title);display:block;color:var\
(--muted);font-size:11.5px}td button{min-height:34px}}@media(max-width:600px\
){header nav{order:1;flex-wrap:wrap;width:100%}header nav a{flex:1 1 auto;ju\
stify-content:center;gap:6px;padding-inline:2px;font-size:13px;white-space:n\
owrap}header nav svg{display:none}.tiles{gap:8px}.tiles>div{align-content:sp\
ace-between;padding:8px 10px}.tiles dt{font-size:12px}.tiles dd{font-size:17\
px}.tabs{column-gap:14px}.fields{grid-template-columns:minmax(0,1fr)}.row[ro\
le=search]>input{flex:1;width:100px}.heading .joined input{width:112px}.tool\
bar form{width:100%}.toolbar form input{flex:1;width:100px}}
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
var ke,tu,Zm,Gn,Zi,_s,nu,ys,ou,ea,Xi,Xm,Lr=Symbol.for("pv"),xs={},ks=[],ep=/\
^m(i|n|o|s|text|space)$/,ru=Array.isArray,su=ks.slice,ho=Object.assign;funct\
ion go(e){e&&e.parentNode&&e.remove()}function bs(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Lr,_\
_v:r||++tu,__i:-1,__u:0};return!r&&ke.vnode&&ke.vnode(i),i}function M(e){ret\
urn e.children}function vs(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion yo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&yo(e.__,e.__i+1)}function Xl(e){(8&e.__g||(e.__g|=8,Gn.push(e),_s++))&&Z\
i==ke.debounceRendering||((Zi=ke.debounceRendering)||queueMicrotask)(iu)}fun\
ction iu(){try{for(var e,t,n,o,r,i,a,l=1;Gn.length;)if(ke.__k&&ke.__k(),Gn.l\
ength>l&&Gn.sort(nu),e=Gn.shift(),l=Gn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],a=[],(n=ho({constructor:Lr},t)).__v=t.__v+1,ke.vnode&&ke.vnod\
e(n),ta(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||yo(t),32&t.__u,a),\
n.__v=t.__v,n.__.__k[n.__i]=n,cu(i,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(_s=Gn.length)&&(Zi||queueMicrotask)(iu)}}function au(e,t,\
n,o,r,i,a,l,u,d,f){var p,y,b,x,P,T,L,_=o.__k||ks;for(ru(t)||(t=[t]),u=tp(n,t\
,_,u,T=t.length),p=0;p<T;p++)(b=n.__k[p])!=null&&(y=~b.__i&&_[b.__i]||xs,b._\
_i=p,L=ta(e,b,y,r,i,a,l,u,d,f),x=b.__e,(y.ref!=b.ref||8&y.__u)&&(y.ref&&na(y\
.ref,null,b,y),b.ref&&f.push(b.ref,b.__c||x,b)),P=P||x,!(4&b.__u)||b.__v&&u&\
&u==y.__e&&typeof b.type=="function"?typeof b.type=="function"&&L!==void 0?u\
=L:x&&(u=x.nextSibling):u=lu(b,u,e,!y.__v),y.__&&(y.__=y.__e=null),b.__u&=-2\
1);return n.__e=P,u}function tp(e,t,n,o,r){var i,a,l,u,d,f,p,y,b,x=n.length,\
P=x,T=0,L=0,_=e.__k=Array(r);for(i=0;i<r;i++)(a=t[i])!=null&&typeof a!="bool\
ean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=_[i\
]=bs(null,a):ru(a)?a=_[i]=bs(M,{children:a}):a.constructor===Lr&&a.__b?a=_[i\
]=bs(a.type,a.props,a.key,a.ref,a.__v):_[i]=a,u=i+T,a.__=e,a.__b=e.__b+1,l=n\
ull,~(d=a.__i=np(a,n,u,P))&&(P--,(l=n[d])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,d\
==u-1?T--:d==u+1?T++:d!=u&&(d>u?T--:T++,L=1)):(~d||(r>x?T--:r<x&&T++),typeof\
 a.type!="function"&&(a.__u|=4))):_[i]=null;if(L){for(f=[],p=[],i=0;i<r;i++)\
if((a=_[i])&&16&a.__u){for(T=0,y=f.length;T<y;)f[b=T+y>>1]<a.__i?T=b+1:y=b;f\
[T]=a.__i,p[i]=T+1}for(T=f.length;i--;)p[i]&&(p[i]==T?T--:_[i].__u|=4)}if(P)\
for(i=0;i<x;i++)!(l=n[i])||2&l.__u||(l.__e==o&&(o=yo(l)),oa(l,l));return o}f\
unction lu(e,t,n,o){var r,i,a,l,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(a=r[i])&&(a.__=e,t=lu(a,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=yo(e))&&!t.parentNode&&(t=null),l=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(l!=u&&(!o&&n.moveBefore&&l.paren\
tNode?n.moveBefore(l,t):n.insertBefore(l,t||null)),t=l;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function np(e,t,n,o){var\
 r,i=e.key,a=e.type,l=t[n],u=l&&!(2&l.__u);if(l===null&&i==null||u&&i==l.key\
&&a==l.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((l=t[r])&&!(2&l.__u\
)&&i==l.key&&a==l.type)return r;for(r=n+1;r<t.length;r++)if((l=t[r])&&!(2&l.\
__u)&&i==l.key&&a==l.type)return r}return-1}function eu(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function hs(e,t,n,o,r){var i,a;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||eu(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||eu(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=Xi[\
t]||(Xi[t]=op(t)),(e.__a||(e.__a={}))[t]=ea,i=t!=(t=t.replace(ou,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,a,i):e.removeE\
ventListener(t,a,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function op(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[ys]==null)t[ys]=ea++;else if(t[ys]<thi\
s.__a[e])return;return n(ke.event?ke.event(t):t)}}}function ta(e,t,n,o,r,i,a\
,l,u,d){var f,p,y,b,x,P,T,L,_,j,R,ee,F,ie,Y,le,U,D,X=t.type;if(t.constructor\
!==Lr)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(t.__u|=u,p=i=[],f.no\
deType==8?l=ws(f,i):i.push(f),l=i[0]||l),(f=ke.__b)&&f(t);e:if(typeof X=="fu\
nction"){y=a.length;try{if(L=t.props,_=(f=X.prototype)&&f.render,j=(f=X.cont\
extType)&&o[f.__c],R=f?j?j.props.value:f.__:o,(b=n.__c)?(t.__c=b,2&b.__g&&(b\
.__g|=1)):(_?t.__c=b=new X(L,R):(t.__c=b=new vs(L,R),b.constructor=X,b.rende\
r=sp),j&&j.sub(b),b.state||(b.state={}),b.__n=o,b.__g|=8,b.__h=[],b.__k=[]),\
_&&(b.__s||(b.__s=b.state),X.getDerivedStateFromProps&&(b.__s==b.state&&(b._\
_s=ho({},b.__s)),ho(b.__s,X.getDerivedStateFromProps(L,b.__s)))),x=b.props,P\
=b.state,b.__v=t,n.__c){if(L!==x&&_&&!X.getDerivedStateFromProps&&b.componen\
tWillReceiveProps&&b.componentWillReceiveProps(L,R),t.__v==n.__v&&!(8&b.__g)\
||!(4&b.__g)&&b.shouldComponentUpdate&&b.shouldComponentUpdate(L,b.__s,R)===\
!1){t.__v!=n.__v&&(b.props=L,b.state=b.__s,b.__g&=-9),t.__e=n.__e,t.__k=n.__\
k,t.__k.some(function(E){E&&(E.__=t)}),ks.push.apply(b.__h,b.__k),b.__k=[],b\
.__h.length&&a.push(b),l=yo(n);break e}b.componentWillUpdate&&b.componentWil\
lUpdate(L,b.__s,R),_&&b.componentDidUpdate&&b.__h.push(function(){b.componen\
tDidUpdate(x,P,T)})}else _&&!X.getDerivedStateFromProps&&b.componentWillMoun\
t&&b.componentWillMount(),_&&b.componentDidMount&&b.__h.push(b.componentDidM\
ount);b.context=R,b.props=L,b.__P=e,b.__g&=-5,ee=ke.__r,F=_?1:25;do b.__g&=-\
9,ee&&ee(t),f=b.render(b.props,b.state=b.__s,b.context);while(8&b.__g&&--F);\
_&&(ks.push.apply(b.__h,b.__k),b.__k=[]),b.state=b.__s,b.getChildContext&&(o\
=ho({},o,b.getChildContext())),_&&n.__c&&b.getSnapshotBeforeUpdate&&(T=b.get\
SnapshotBeforeUpdate(x,P)),ie=f&&f.type===M&&f.key==null?f.props.children:f,\
L.__P&&(f=l,r=(e=L.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__\
k.some(function(E){E&&oa(E,E)}),n.__k=null),l=n.__k&&yo(n,0)),l=au(e,ie,t,n,\
o,r,i,a,l,u,d),L.__P&&(t.__e=null,l=f),t.__u&=-161,p&&p.some(go),b.__h.lengt\
h&&a.push(b),1&b.__g&&(b.__g&=-4)}catch(E){if(a.length=y,t.__v=null,u||i)if(\
E&&E.then){if(t.__u|=128|u,i){for(~(U=i.indexOf(l||void 0))||(U=i.length);(D\
=i[U-1])&&D.nodeType==8;)U--;for(;U<i.length;U++)if(D=i[U])if(i[U]=null,Y){i\
f(D==le)break}else{if(D.nodeType!=8)break;D.data.startsWith("$s")&&(le=ws(Y=\
D))}}if(!Y){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;Y=l}(f=ws(\
Y=t.__c.__z||(t.__c.__z=Y)))?(t.__e=Y,l=f):t.__e=l,l=l&&l.nextSibling}else i\
&&i.some(go);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(o\
e){oe&&(oe.__=t)}),E&&E.then||uu(t),(f=n.__c)&&f.__v!=t&&((t.__c=f).__v=t),k\
e.__e(E,t,n)}}else l=t.__e=rp(n.__e,t,n,o,r,i,a,u,d,e);return(f=ke.diffed)&&\
f(t),l}function ws(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var\
 n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else\
 if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function uu(e){e&&\
(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(uu))}function cu(e,t,n){for(var o=0\
;o<n.length;)na(n[o++],n[o++],n[o++]);ke.__c&&ke.__c(t,e),e.some(function(r)\
{try{e=r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){ke.__e(i,r.__v\
)}})}function rp(e,t,n,o,r,i,a,l,u,d){var f,p,y,b,x,P,T,L,_=n.props||xs,j=t.\
props,R=t.type;if(R=="svg"?r="http://www.w3.org/2000/svg":R=="math"?r="http:\
//www.w3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(\
f=0;f<i.length;f++)if((x=i[f])&&(R?x.localName==R:x.nodeType==3)){e=x,i[f]=n\
ull;break}}if(!e){if(L=d.ownerDocument||document,!R)return L.createTextNode(\
j);e=L.createElementNS(r,R,j.is?j:d),l&&(ke.__m&&ke.__m(t,i),l=!1),i=null}if\
(R){if(d=R=="template"&&e.content||e,i=R=="textarea"&&j.defaultValue!=null?n\
ull:i&&su.call(d.childNodes),!l&&i)for(_={},f=0;f<e.attributes.length;f++)_[\
(x=e.attributes[f]).name]=x.value;for(f in _)x=_[f],f=="dangerouslySetInnerH\
TML"?y=x:f=="children"||f in j||f=="value"&&"defaultValue"in j||f=="checked"\
&&"defaultChecked"in j||hs(e,f,null,x,r);for(f in j)x=j[f],f=="children"?b=x\
:f=="dangerouslySetInnerHTML"?p=x:f=="value"?P=x:f=="checked"?T=x:l&&typeof \
x!="function"||_[f]===x||hs(e,f,x,_[f],r);p?(l||y&&(p.__html==y.__html||p.__\
html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[]):(y&&(e.textContent=""),\
(R=="foreignObject"||r=="http://www.w3.org/1998/Math/MathML"&&ep.test(R))&&(\
r="http://www.w3.org/1999/xhtml"),au(d,b,t,n,o,r,i,a,i?i[0]:n.__k&&yo(n,0),l\
,u),i&&i.some(go)),l&&R!="textarea"||(f="value",R=="progress"&&P==null?e.rem\
oveAttribute(f):P==null||P===e[f]&&(R!="progress"||P)||hs(e,f,P,_[f],r),f="c\
hecked",T!=null&&T!=e[f]&&hs(e,f,T,_[f],r))}else _===j||l&&e.data==j||(e.dat\
a=j);return e}function na(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:\
o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)\
):e.current=t}catch(r){ke.__e(r,n)}}function oa(e,t,n){var o,r,i,a;if(ke.unm\
ount&&ke.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||na(o,null,t,e),\
o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){ke.\
__e(l,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&oa(o[a],t,\
typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=ws(\
o,i=[]))&&(o==e.__e&&i.some(go),go(r),go(o)),go(e.__e)),e.__e=e.__c=e.__=nul\
l}function sp(e,t,n){return this.constructor(e,n)}function du(e,t){var n,o,r\
,i;ke.__&&ke.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?\
null:t.__k,t.__k=bs(M,{children:[e]}),r=[],i=[],ta(t,t.__k,o||xs,xs,t.namesp\
aceURI,o?null:t.firstChild?su.call(t.childNodes):null,r,o?o.__e:t.firstChild\
,n,i),cu(r,t.__k,i),t.__k.props.children=null}ke={__e:function(e,t,n,o){for(\
var r,i,a;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((a=(i\
=r.constructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFr\
omError(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),a=1),a&&8&r._\
_g)return void(r.__g|=2)}catch(l){e=l}}throw _s=0,e}},tu=0,Zm=function(e){re\
turn e!=null&&e.constructor===Lr},vs.prototype.setState=function(e,t){var n=\
this.__s;n&&n!=this.state||(n=this.__s=ho({},this.state)),typeof e=="functio\
n"&&(e=e(ho({},n),this.props)),e&&(ho(n,e),this.__v&&(t&&this.__k.push(t),Xl\
(this)))},vs.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&thi\
s.__h.push(e),Xl(this))},vs.prototype.render=M,Gn=[],_s=0,nu=function(e,t){r\
eturn e.__v.__b-t.__v.__b},ys=Symbol(),ou=/(PointerCapture)$|Capture$/i,ea=0\
,Xi={},Xm=0;var vu,At,fu,ra=Object.is,Ss=0,wu=[],Ps=[],gt=ke,mu=gt.__r,pu=gt\
.diffed,gu=gt.__c,hu=gt.unmount;function Dr(e){var t=vu++;gt.__h&&gt.__h(At,\
t,Ss||e),Ss=0;var n=At.__H||(At.__H={__:[],__h:[]});return n.__[t]||(n.__[t]\
={})}function re(e){return Ss=1,ip(xu,e)}function ip(e,t,n){var o,r=Dr(2);re\
turn r.t=e,r.__c||(r.__=[n?n(t):xu(void 0,t),function(i){var a=(r.__N||r.__)\
[0],l=r.t(a,i);ra(a,l)||(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=At,At\
.__f||(At.__f=!0,At.shouldComponentUpdate=(o=At.shouldComponentUpdate,functi\
on(i,a,l){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.som\
e(function(y){y.__N&&(d=!0,ra(y.__[0],y.__N[0])||(f=!0))}),o){var p=o.call(t\
his,i,a,l);return d?p||f:p}return!d||f}))),r.__}function Ze(e,t){var n=Dr(3)\
;!gt.__s&&ia(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,At.__H.__h.push(n))}function P\
n(e,t){var n=Dr(4);!gt.__s&&ia(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,At.__h.push(\
n))}function ze(e){return Ss=5,Jt(function(){return{current:e}},[])}function\
 Jt(e,t){var n=Dr(7);return ia(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Uo\
(){for(var e=Dr(11),t=At.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=[\
"P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function _u(e){for(var\
 t,n=[],o=function(){try{Or(t)}catch(r){e?gt.__e(r,{__:(t=t.__P)&&t.__v}):(t\
.__c=function(){throw r},n.push(t))}};t=Ps.shift();)o();Ps=n}function ap(){v\
ar e;do for(_u(1);e=wu.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Or),\
t.__h.some(sa),t.__h=[]}catch(n){t.__h=[],gt.__e(n,e.__v)}}while(Ps.length)}\
gt.__k=_u,gt.__r=function(e){mu&&mu(e);var t=e.__c,n=t.__H;n&&(At==t?t.__h=[\
]:(n.__h.some(Or),n.__h.some(sa)),n.__h=[],n.__.some(function(o){o.__N&&(o._\
_=o.__N),o.u=o.__N=void 0})),At=t,vu=0},gt.diffed=function(e){pu&&pu(e);var \
t=e.__c;t&&t.__H&&(t.__H.__h.length&&bu(wu.push(t)),t.__H.__.some(function(n\
){n.u&&(n.__H=n.u)})),At=null},gt.__c=function(e,t){t.some(function(n){try{n\
.__h.some(Or),n.__h=n.__h.filter(function(o){return!o.__||sa(o)})}catch(o){n\
.__h=[function(){throw o}]}}),gu&&gu(e,t)},gt.unmount=function(e){hu&&hu(e);\
var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if\
(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,b\
u(Ps.push(r))}else Or(r)}catch(i){t=i}}),o.__H=void 0,t&&gt.__e(t,o.__v))};v\
ar yu=typeof requestAnimationFrame=="function";function lp(e){var t=function\
(){clearTimeout(n),yu&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t\
,35),o=yu&&requestAnimationFrame(t)}function bu(e){e!=1&&fu==gt.requestAnima\
tionFrame||((fu=gt.requestAnimationFrame)||lp)(ap)}function Or(e){var t=e.__\
c;typeof t=="function"&&(e.__c=void 0,t())}function sa(e){e.__c=e.__()}funct\
ion ia(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!ra(n,e\
[o])})}function xu(e,t){return typeof t=="function"?t(e):t}function ku(e,t){\
return t===0?e:\`\${e}~\${String(t)}\`}function rt(e){return e.includes("~")\
?e.replace(/~[1-9]\\d{0,3}$/,""):e}function st(e){return Number(e.slice(rt(e\
).length+1))}var Et=class{#t;#e=new Set;constructor(t){this.#t=t}get value()\
{return this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return t\
his.#e.add(t),()=>this.#e.delete(t)}};function Dn(e){let[,t]=re({});return P\
n(()=>e.listen(()=>t({})),[e]),e.value}var Z=new Et(aa());addEventListener("\
hashchange",()=>Z.set(aa()));function aa(){let[,e="",t=""]=/^#?([^?]*)\\??(.\
*)$/s.exec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map\
(up),query:Object.fromEntries(new URLSearchParams(t))}}function up(e){try{re\
turn decodeURIComponent(e)}catch{return e}}function A(e,t={}){let n=Object.e\
ntries(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeU\
RIComponent(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\
\`?\${n.join("&")}\`:"")}function H(e,t={}){return\`#/\${A(e,t)}\`}function \
W(e){let{path:t,query:n}=Z.value;return H(t,{...n,...e})}function Ue(e,t="pu\
sh"){history[\`\${t}State\`](null,"",e),Z.set(aa())}var Ke={now:()=>typeof p\
erformance>"u"?Date.now():performance.now(),wallNow:()=>Date.now(),setTimer(\
e,t){let n=setTimeout(t,e);return{cancel:()=>{clearTimeout(n)},unref:()=>{Ob\
ject(n).unref?.()}}},defer(e){setTimeout(e,0)}},Cs={next:()=>Math.random(),u\
uid(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...e].map(l=>l.toS\
tring(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,i]=[t.slice(0,8)\
,t.slice(8,12),t.slice(13,16)],a=n.toString(16)+t.slice(18,20);return\`\${o}\
-\${r}-4\${i}-\${a}-\${t.slice(20)}\`}};var cp=/\\\\.[^"\\\\]*"\\s*:/,Su=/\\\
s*:/y;function Ne(e){let t=JSON.parse(e);if(!e.includes("\\\\")||!cp.test(e)\
)return t;let{numbered:n,names:o}=dp(e);return fp(JSON.parse(n),o)}function \
dp(e){let t=[],[n,o]=["",0];for(let r=e.indexOf('"');r>=0;){let i=r+1;for(;e\
[i]!=='"';)i+=e[i]==="\\\\"?2:1;i+=1,Su.lastIndex=i,Su.test(e)&&(n+=\`\${e.s\
lice(o,r)}"\${t.length}"\`,t.push(JSON.parse(e.slice(r,i))),o=i),r=e.indexOf\
('"',i)}return{numbered:n+e.slice(o),names:t}}function fp(e,t){let n={root:e\
},o=[n];for(let r=o.pop();r!==void 0;r=o.pop())for(let[i,a]of Object.entries\
(r)){if(typeof a!="object"||a===null)continue;let l=Array.isArray(a)?a:mp(a,\
t);r[i]=l,o.push(l)}return n.root}function mp(e,t){let n=Object.entries(e);r\
eturn Object.fromEntries(n.map(([o,r])=>[t[Number(o)]??"",r]))}var Ms="progl\
og-token",jn=new Et({token:Ts(e=>e.getItem(Ms))??"",state:"open"}),Ko=new Et\
(""),Pu=0;function Cu(){return Ke.wallNow()+Pu}var St=class extends Error{co\
de;outcome;constructor(t={}){super(t.detail??"The node didn't answer."),this\
.code=t.code??"no-answer",this.outcome=t.outcome===void 0?"unknown":t.outcom\
e}};function ht(e){return e instanceof St?e:new St({detail:\`The page can't \
use the answer: \${String(e)}\`,code:"page"})}function Ts(e){try{return e(se\
ssionStorage)}catch{return}}function Mu(e){jn.set({token:e,state:"open"})}fu\
nction Tu(){jn.set({token:"",state:"open"}),Ts(e=>e.removeItem(Ms)),location\
.reload()}async function it(e,t={}){return(await Ru(e,t)).body}async functio\
n Ru(e,t){let{token:n,state:o}=jn.value;if(o!=="open")throw new St;let{timeo\
utMs:r=15e3,...i}=t,a=new Headers(i.headers);i.body!==void 0&&a.set("Content\
-Type","application/json"),n!==""&&a.set("Authorization",\`Bearer \${encodeU\
RI(n)}\`);let l=new AbortController,u=()=>l.abort(),d=Ke.setTimer(r,u);i.sig\
nal?.addEventListener("abort",u);try{let f={cache:"no-store",redirect:"error\
",signal:l.signal},p=await fetch(e,{...i,...f,headers:a});if(n===jn.value.to\
ken&&pp(p,n),p.ok)return{status:p.status,body:await p.blob()};throw new St(a\
wait p.json())}catch(f){throw f instanceof St?f:new St}finally{d.cancel(),i.\
signal?.removeEventListener("abort",u)}}async function Ye(e,t){return it(awa\
it Nu(e),t)}async function Yo(e,t,n){let o=JSON.stringify({...t,ifNew:!0}),{\
status:r}=await Ru(await Nu(e),{method:"PUT",body:o});if(r!==201)throw new S\
t({code:"exists",detail:\`\${n} already exists.\`,outcome:"not_applied"})}fu\
nction bo(e){let{code:t,message:n}=ht(e);throw new St({code:t,detail:n,outco\
me:"not_applied"})}async function Nu(e){try{let{ticket:t}=Ne(await(await it(\
"ticket")).text());return\`\${e}\${e.includes("?")?"&":"?"}ticket=\${encodeU\
RIComponent(t)}\`}catch(t){let{code:n}=ht(t);return n==="unsafe-change"||n==\
="not-found"?e:bo(t)}}function pp({status:e,ok:t,headers:n},o){let r=Date.pa\
rse(n.get("Date")??"");Number.isNaN(r)||(Pu=r-Ke.wallNow());let i=n.get("X-P\
roglog-Node");i!==null&&i!==Ko.value&&Ko.set(i),t&&o!==""&&Ts(a=>a.setItem(M\
s,o)),!(e!==401||jn.value.state!=="open")&&(Ts(a=>a.removeItem(Ms)),jn.set({\
token:"",state:o===""?"asking":"refused"}))}function Rs(e){jn.value.token===\
""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),it(e.currentTarget\
.href).catch(t=>new Blob([ht(t).message],{type:"text/plain"})).then(t=>locat\
ion.assign(URL.createObjectURL(t))))}var gp=60,hp=1e4,yp=2e4,Lu=new Et(void \
0);document.addEventListener("visibilitychange",()=>{document.hidden||vo()})\
;function vo(){Lu.set(void 0)}var jr=class{bytes=0;#t;constructor(t){this.#t\
=t}async blob(t,n={}){let o=await it(t,{...n,signal:this.#t});return this.by\
tes+=o.size,o}async text(t,n){return(await this.blob(t,n)).text()}async json\
(t,n){return Ne(await this.text(t,n))}async list(t,n={}){let o=[],r;do{let i\
=await this.json(A(t,{...n,after:r}));o.push(...i[t.at(-1)??""]??[]),r=i.nex\
t??void 0}while(r!==void 0);return o}};function J(e,t,n={}){let[,o]=re({}),r\
=ze({key:e,polled:{}});r.current.key!==e&&(r.current={key:e,polled:{}});let \
i=r.current;return Ze(()=>{if(n.isPaused!==!0)return bp(t,n,i.polled,a=>{i.p\
olled=a,o({})})},[i,n.isPaused]),n.isPaused===!0?{...i.polled,isPaused:!0}:i\
.polled}function bp(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=\
!1},i,a){let l,u,[d,f]=[0,0],p=()=>{l?.cancel(),u?.abort()},y=async()=>{p();\
let{signal:x}=u=new AbortController,P=new jr(x),T=await e(P,i.value).then(ee\
=>({value:ee,atMs:Ke.wallNow()}),ee=>({...i,problem:ht(ee)}));if(x.aborted)r\
eturn;a(i=T),d=T.problem===void 0?0:d+1,f+=1;let L=Math.min(n,o*P.bytes/gp),\
_=r&&f===1?0:L,j=d>0?Math.min(hp,500*2**d):t,R=Math.max(j,_,document.hidden?\
yp:0);R<1/0&&(l=Ke.setTimer(R,()=>{y()}))};y();let b=Lu.listen(()=>{y()});re\
turn()=>{b(),p()}}var la=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\
\\]:,"]+/g;function Zo(e){return Ou(Ne(e),Du(e,1)[0])}function $n(e){let{mes\
sages:t,jobs:n,...o}=Ne(e),r=Du(e,3);return{...o,records:(t??n??[]).map((i,a\
)=>Ou(i,r[a]))}}function Ou(e,t=""){let{message:n,isNull:o,encoding:r}=e;ret\
urn o===!0?{...e,message:"",form:"null"}:typeof n!="string"||e.json?{...e,me\
ssage:t,form:"JSON"}:{...e,message:n,form:r==="base64"?"bytes":"text"}}funct\
ion Du(e,t){let n=[],[o,r,i]=[0,-1,""];for(let{0:a,index:l}of e.matchAll(la)\
)o===t&&a===":"&&i==='"message"'&&(r=l+1),o===t&&r>=0&&(a===","||a==="}")&&(\
n.push(e.slice(r,l)),r=-1),o+=Ns(a),i=a;return n}function ju(e){let t=[],[n,\
o]=[0,0];for(let{0:r,index:i}of e.matchAll(la))n===2&&r==="{"&&(o=i),n+=Ns(r\
),n===2&&r==="}"&&t.push(e.slice(o,i+1));return t.map(r=>r.replace(/[\\r\\n]\
/g," "))}function Ns(e){return e==="{"||e==="["?1:e==="}"||e==="]"?-1:0}func\
tion $u(e,t=1/0){try{Ne(e)}catch{return}let n=[];for(let{0:r,index:i}of e.ma\
tchAll(la)){if(i>=t)break;n.push(r.slice(0,t-i))}let o=0;return n.map((r,i)=\
>{let a=Ns(r);o+=a;let l=Ns(n[i+a]??"")===-a,u=a!==0&&l?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return a<0?{kind:"plain",text:u+r}:a>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction Au(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${Eu(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function Eu(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Vu(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return Eu(o)+(n.length>t?" \\u2026":"")}var vp=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function S(e,t=1/0){return e.slice(0,t\
).replace(vp,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var wp=Symbo\
l.for("pv"),_p=0;function s(e,t,n,o,r,i){t||(t={});var a,l,u=t;if("ref"in u&\
&typeof e!="function")for(l in u={},t)l=="ref"?a=t[l]:u[l]=t[l];var d={type:\
e,props:u,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:w\
p,__v:--_p,__i:-1,__u:0};return(r||i)&&(d.__source=r,d.__self=i),ke.vnode&&k\
e.vnode(d),d}function Cn({value:e,problem:t,isPaused:n}){return e===void 0&&\
t===void 0&&n!==!0}function Un(){return s("span",{class:"pending",hidden:!0}\
)}var Ls=new Et(new Map);function fn({children:e}){let t=Uo(),n=Ls.value;ret\
urn Ze(()=>Ls.set(n.set(t,e))),Ze(()=>()=>{n.delete(t),Ls.set(n)},[]),null}f\
unction Fu(){return s("div",{id:"tray",children:[...Dn(Ls)].map(([e,t])=>s("\
div",{children:t},e))})}var Xo=new Et(void 0),Kn=new Et(void 0);Z.listen(()=\
>{Xo.set(void 0),Kn.set(void 0)});var Iu="Your permissions are still loading\
.",qu="The node hasn't reported your permissions yet.",xp={not_applied:"Noth\
ing was changed.",unknown:"The change may have been made."};function vt(e,t=\
"write"){let n=A(e===void 0?["dashboard","rights"]:["logs",e,"rights"]),{val\
ue:o,problem:r}=J(n,async i=>i.json(n),{everyMs:3e4});return o===void 0?r===\
void 0?Iu:qu:o[t==="write"?"reason":"adminReason"]??void 0}function er({reas\
on:e}){return e===Iu?s(Un,{}):e===void 0||e===qu?null:s("p",{class:"notice p\
lain",children:[s("strong",{children:"You can't change anything here."})," "\
,e]})}function ua({detail:e}){return e>1}function we(e){let{refusal:t}=e,[n,\
o]=re(!1),r=async()=>{t!==void 0&&Kn.set({tone:"bad",text:t}),!(t!==void 0||\
n)&&(Kn.set(void 0),"form"in e?Xo.set(e.form):e.question?Xo.set({...e.questi\
on,change:e.change}):(o(!0),Kn.set(await Hu(e.change)),o(!1)))};return s("bu\
tton",{type:"button",class:e.isDangerous?"danger":e.isPrimary?"primary":void\
 0,"aria-label":e.label,"aria-disabled":t!==void 0||n,title:t,onClick:i=>ua(\
i)||void r(),onKeyDown:i=>i.repeat&&i.key==="Enter"&&i.preventDefault(),chil\
dren:e.children})}async function Os(e){let t=new AbortController,n=Z.listen(\
()=>t.abort());try{let o=await e(new jr(t.signal));t.signal.aborted||Ue(o)}c\
atch(o){t.signal.aborted||Kn.set({tone:"bad",text:ht(o).message})}finally{n(\
)}}async function Hu(e){try{return{tone:"good",text:await e()}}catch(t){let{\
message:n,outcome:o}=ht(t);return{tone:"bad",text:\`\${n} \${xp[o??""]??""}\`\
}}finally{vo()}}function Ju(){let e=Dn(Xo),t=Dn(Kn);return s(M,{children:[e&\
&s(kp,{shown:e}),s("div",{id:"result",role:"status",children:t&&s("p",{class\
:\`notice \${t.tone}\`,children:[s("span",{children:S(t.text,500)}),s("butto\
n",{type:"button",onClick:()=>Kn.set(void 0),children:"Dismiss"})]})})]})}fu\
nction kp({shown:e}){let t=ze(null),[n,o]=re(""),[r,i]=re(void 0);Pn(()=>t.c\
urrent?.showModal(),[]);let a="change"in e?e.name:void 0,l=r!=="busy"&&(a===\
void 0||n.trim()===a),u=()=>{t.current?.close(),Xo.value===e&&Xo.set(void 0)\
},d=async f=>{i("busy"),"change"in e&&u();let p=await Hu("change"in e?e.chan\
ge:async()=>e.submit(f));if(p.tone==="bad"&&t.current?.open===!0){i(p);retur\
n}u(),Kn.set(p)};return s("dialog",{ref:t,"aria-labelledby":"question",onClo\
se:u,children:s("form",{autocomplete:"off",onSubmit:f=>{f.preventDefault(),l\
&&d(f.currentTarget)},children:[s("h2",{id:"question",children:e.title}),e.b\
ody,a!==void 0&&s(Sp,{name:a,onType:o}),typeof r=="object"&&s("p",{class:"no\
tice bad",role:"alert",children:S(r.text,500)}),s("div",{class:"row end",chi\
ldren:[s("button",{type:"button",onClick:u,children:"Cancel"}),s("button",{t\
ype:"submit",class:"change"in e?"primary danger":"primary","aria-disabled":!\
l,children:e.verb})]})]})})}function Sp(e){return s("label",{children:[s("sp\
an",{children:["Type ",s("code",{children:S(e.name)})," to confirm"]}),s("in\
put",{type:"text",spellcheck:!1,autocapitalize:"off",onInput:t=>e.onType(t.c\
urrentTarget.value)})]})}var Pp=new Intl.NumberFormat("en",{maximumFractionD\
igits:0});function k(e){return Pp.format(e).replaceAll(",","\\u202F")}functi\
on me(e,t){return\`\${k(e)} \${t}\${e===1?"":"s"}\`}function Ds(e,t){return\`\
\${t&&e>0?"\\u2264\\xA0":""}\${k(e)}\`}function tr(e){return e?"Records (app\
rox.)":"Records"}function Qt(e){return e>=1e6?\`\${An(e/1e6)}M\`:e>=1e4?\`\$\
{An(e/1e3)}k\`:An(e)}function An(e){return e>=100?k(e):String(Number(e.toFix\
ed(1)))}function Xe(e){let t=["B","KiB","MiB","GiB","TiB"],n=Math.min(4,Math\
.floor(Math.log2(Math.max(1,e))/10));return\`\${An(e/1024**n)} \${t[n]??""}\`\
}function Ve(e){if(e>0&&e<1)return\`\${An(e*1e3)} \\xB5s\`;if(e<1e3)return\`\
\${An(e)} ms\`;let t=e/1e3;return t<120?\`\${An(t)} s\`:t<7200?\`\${k(t/60)}\
 min\`:t<172800?\`\${An(t/3600)} h\`:\`\${An(t/86400)} days\`}function he(e,\
t){return e==null?"\\u2013":t(e)}var ca=e=>String(e).padStart(2,"0");functio\
n $r(e){let t=new Date(e);return[t.getHours(),t.getMinutes(),t.getSeconds()]\
.map(ca).join(":")}function Lt(e){let t=new Date(e);if(Number.isNaN(t.getTim\
e()))return\`\${e} ms since 1970\`;let n=[t.getFullYear(),t.getMonth()+1,t.g\
etDate()].map(ca).join("-"),o=String(t.getMilliseconds()).padStart(3,"0");re\
turn\`\${n} \${$r(e)}.\${o} \${Qu(e)}\`}function En(e){return\`\${$r(e)} \${\
Qu(e)}\`}function Qu(e){let t=Math.round(new Date(e).getTimezoneOffset());if\
(t===0)return"UTC";let n=Math.abs(t),o=n%60===0?"":\`:\${ca(n%60)}\`;return\`\
UTC\${t<0?"+":"-"}\${Math.floor(n/60)}\${o}\`}var zt=new Intl.DateTimeFormat\
().resolvedOptions().timeZone;function Wt(e){let t=e.replace(/\\s/g,"");retu\
rn/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t))?Number(t):void 0}functio\
n Je(e){return s("div",{class:"heading",children:[s("div",{children:[e.above\
&&s("nav",{class:"crumbs","aria-label":"Breadcrumb",children:e.above.map(([t\
,n])=>s("a",{href:n,children:S(t)}))}),s("div",{class:"row",children:[s("h1"\
,{children:S(e.title)}),e.beside]})]}),s("div",{class:"row",children:e.child\
ren})]})}function ne(e){let t=Uo();return s("section",{class:"card",id:e.id,\
"aria-labelledby":t,children:[s("div",{class:"card-head",children:[s("h2",{i\
d:t,children:e.title}),e.tools&&s("div",{class:"row",children:e.tools})]}),e\
.children]})}function Ce(e){return s("dl",{class:e.as,children:e.facts.map((\
[t,n,o])=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||void 0,ch\
ildren:n})]}))})}function Le({tone:e="plain",children:t}){return s("span",{c\
lass:\`chip \${e}\`,children:t})}function nn({of:e}){let t=e.length>0?e:[{to\
ne:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(({tone:n\
,text:o})=>s(Le,{tone:n,children:o}))})}function nr(e){let{lag:t,deleted:n=0\
}=e;return s(M,{children:[he(t,k),n>0&&s("small",{children:[s("br",{}),"+ ",\
k(n)," deleted"]})]})}function Yn(e){let{path:t,query:n}=Z.value;return s("n\
av",{class:"tabs","aria-label":"Parts of this page",children:e.tabs.map(([o,\
r,i],a)=>s("a",{href:H(t,{...e.kept,tab:a===0?"":o,append:n.append}),"aria-c\
urrent":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("span",{cl\
ass:"count",children:i})]}))})}function ye({to:e,children:t}){return e===!1?\
s("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",children\
:t}):s("a",{class:"button",href:e,children:t})}function B(e){let{problem:t,v\
alue:n}=e.of;if(t===void 0)return Cn(e.of)?s(Un,{}):null;if(t.code==="no-ans\
wer"&&n!==void 0)return null;let o=s("p",{class:"notice warn",role:"status",\
children:[s("strong",{children:["Can't ",n===void 0?"show":"update"," ",e.wh\
at,"."]})," ",S(t.message,500)]});return n===void 0?o:s(fn,{children:o})}fun\
ction wt({at:e}){return s("time",{dateTime:e,title:e,children:Lt(Date.parse(\
e))})}function or(e){let[t,n]=re(""),o=ze(-1/0);return Ze(()=>{let r=Math.ma\
x(0,o.current+e.everyMs-Ke.now()),i=Ke.setTimer(r,()=>{e.text!==""&&(o.curre\
nt=Ke.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"hidde\
n","aria-live":"polite",children:t})}function fe(e,t){let n=new FormData(e).\
get(t);return typeof n=="string"?n:""}function zu(e){let t=ze(null);return P\
n(()=>{document.title=\`\${e.server}: Token needed \\xB7 proglog\`,t.current\
?.focus()},[e.server]),s("main",{class:"sign-in",children:s("form",{class:"c\
ard card-body",autocomplete:"off",onSubmit:n=>{n.preventDefault(),Mu(fe(n.cu\
rrentTarget,"token").trim())},children:[s("img",{src:"dashboard/icon.svg",al\
t:"",width:"40",height:"40"}),s("h1",{children:[e.server," needs a token"]})\
,s("p",{class:"note",id:"token-note",children:"A token is a secret from the \
cluster's access file. This page keeps it until you close the tab."}),s("lab\
el",{children:["Token",s("input",{ref:t,name:"token",type:"password",autocom\
plete:"off",required:!0,"aria-invalid":e.isRefused,"aria-describedby":"token\
-fault token-note"})]}),e.isRefused&&s("p",{id:"token-fault",class:"fault",c\
hildren:"The node doesn't accept this token."}),s("button",{type:"submit",cl\
ass:"primary",children:"Continue"})]})})}function js({id:e,name:t},n){let o=\
n.filter(a=>a.name===t&&a.id!==e);if(o.length===0)return t;let r=n.find(a=>a\
.id===e)?.rpcAddr,i=r!==void 0&&o.every(({rpcAddr:a})=>a!==r);return\`\${t} \
(\${i?r:e})\`}function $s(e){let{leader:t,members:n,node:o,quorum:r,readOnly\
:i}=e,a=y=>js(y,n),l=n.filter(({alive:y})=>!y);if(t===null)return{tone:"bad"\
,title:r?"No leader":"No leader, no quorum",text:"Writes are refused until a\
 leader is elected. Reads from this node still work."};if(!r)return{tone:"ba\
d",title:"No quorum",text:"Too few voters can be reached. Writes are refused\
, and reads still work."};if(i)return{tone:"bad",title:"Read-only",text:\`\$\
{a(t)} leads, but refuses writes because its disk is almost full.\`};if(e.so\
urce==="local"&&t.id!==o.id)return{tone:"warn",title:"The leader doesn't ans\
wer",text:\`\${a(o)} gets no answer from \${a(t)}, and shows its own view.\`\
};let u=\`\${a(t)} leads\`;if(l.length>0){let y=l.map(a).join(", "),b=\`\${u\
}. The others form a quorum, but these can't be reached: \${y}.\`;return{ton\
e:"warn",title:\`\${l.length} of \${n.length} unreachable\`,text:b}}let d=n.\
filter(({fitness:y="fit"})=>y!=="fit");if(d.length>0){let y=\`\${u}. Not fit\
 to lead: \${d.map(a).join(", ")}.\`;return{tone:"warn",title:\`\${d.length}\
 of \${n.length} unfit\`,text:y}}let f=\`, and all \${n.length} members are \
reachable\`;return{tone:"good",title:"Healthy",text:\`\${u}\${n.length===1?"\
 and is the only member":f}.\`}}function Wu(e,t){return/^(?:[A-Za-z0-9._-]{1\
,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t.protocol}//\${e}/\
#/cluster\`:void 0}function on({compact:e,compactedOffset:t,purgeCount:n,era\
sing:o}){return(e??t??n??o)!==void 0}function As(e){return e.some(on)?"at mo\
st ":""}async function Bu(e,{start:t,end:n},o){let[r,i,a]=[e,n,e],l=1/0;for(\
;r>0&&i>t;){let u=Math.max(t,i-a),d=await o({start:u,end:i},r);d===void 0&&i\
-u>1?l=u:[r,i]=[r-(d??1),u],a=i>l?Math.ceil((i-l)/2):a*8}return i}var Cp="pr\
oglog-erased",rr={compactAfterMs:0,tombstoneMs:864e5};function Ar({isNull:e,\
producedAtMs:t,headerList:n,headers:o}){return e!==!0||t!==void 0||n!==void \
0?!1:o?.[Cp]==="true"&&Object.keys(o).length===1}function wo(e=[],t){let{atM\
s:n,values:o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o.map(()=>nul\
l)}]:[];return[...e.filter(a=>a.atMs>=n-3e5),...i,t]}function Er(e,t){return\
 e>=0&&t>0&&t<=45e3?1e3*e/t:null}function Gu(e){let t=[],n=[];for(let o of e\
.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Uu(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((f,p)=>f-(e.counts[p]??0)),r=o.at(-1)??0;if(r<=0||o.some(f=>f<0))return nu\
ll;let i=r*n,a=o.findIndex(f=>f>=i),l=t.bounds[a-1]??0,u=t.bounds[a]??1/0;if\
(u===1/0)return l;let d=o[a-1]??0;return l+(u-l)*(i-d)/((o[a]??0)-d)}functio\
n Ku(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Yu(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let a=r.flatMap(({values:l})=>l[i]??[]);return a.length===0?null:ae(a,l=\
>l)/a.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((a,l)=>o(i,l))})).reverse()}function ae(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Zu=50,Vr=100;function ir(e,t){let n=Ke.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:l,endOffset:u})=>[l,u])),i=e.map\
(l=>{let u=Er(l.endOffset-(r.get(l.id)??0),o);return{...l,rate:u}}),a=Er(0,o\
)===null?null:ae(i,({rate:l})=>l??0);return{logs:i,points:wo(t?.points,{atMs\
:n,values:[a]})}}function Ir({name:e,id:t},n){return A(["logs",e,"data"],{id\
:t,...n,consistency:"local"})}async function sr(e,t,n){return $n(await e.tex\
t(Ir(t,n)))}function da(e,t){return async({start:n,end:o},r)=>sr(e,t,{from:n\
,to:o,limit:r})}async function Fr(e,t){let n=await e.read(t),{length:o}=n.re\
cords,r=tc(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return Fr(e,Math.min(o,Math.f\
loor(t/2)));if(e.further===void 0)return n;let a=n.records.filter(({offset:y\
})=>y<r),l={start:n.startOffset??0,end:a[0]?.offset??r},{found:u,isAll:d}=aw\
ait Xu(l,t-a.length,e.further),f=[...u,...a],p=d?f[0]?.offset??r:l.start;ret\
urn{...n,records:f,startOffset:p,next:Math.min(n.next??r,r)}}async function \
Xu(e,t,n){let o=[],r=e.end;return await Bu(t,e,async(i,a)=>{let{records:l,ne\
xt:u}=await n(i,a+1);if(!(l.length>a))return(u??0)<i.end?o.length>0?a:void 0\
:(o.unshift(...l),r=i.start,l.length)}),{found:o,isAll:r<=e.start}}function \
ec(e,t){return async n=>{let o=await sr(n,e,{from:t+1,limit:1}),r={start:o.s\
tartOffset??0,end:t},[i]=(await Xu(r,1,da(n,e))).found;return[i?.offset??-1,\
o.records[0]?.offset??o.next??t+1]}}function Mp(e){let t=e.filter(Ar),n=(o,{\
offset:r,key:i,keyBytes:a})=>r<o.offset&&i===o.key&&a===o.keyBytes;return e.\
filter(o=>!t.some(r=>n(r,o)))}var tc=({endOffset:e=0},t=1/0)=>Math.min(t,e);\
function nc(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return async\
 r=>{if(Number.isNaN(o))return sr(r,e,{from:t,key:n,limit:Zu});let i=async u\
=>sr(r,e,{from:Math.max(0,o-u),key:n,limit:u}),a=n===""?da(r,e):void 0,l=Mat\
h.max(1,Math.min(Zu,o-e.startOffset));return Fr({read:i,further:a,end:o},l)}\
}function oc(e,t){return async(n,o)=>{let i={read:async d=>sr(n,e,t===""?{fr\
om:-d}:{key:t,last:d}),further:t===""?da(n,e):void 0};if(o?.next==null)retur\
n Fr(i,Vr);let a={from:o.next,key:t,limit:Vr},l=await sr(n,e,a).catch(d=>{if\
(!(d instanceof St&&d.code==="offset-trimmed"))throw d});if(l===void 0)retur\
n Fr(i,Vr);if((l.next??0)<tc(l))return Fr(i,l.records.length||Vr);let u=Mp([\
...o.records,...l.records]);return{...l,records:u.slice(-Vr)}}}var fa=50,Tp=\
new Intl.Collator("en",{numeric:!0});function We(e){let{title:t,columns:n,ro\
ws:o,idOf:r,head:i=rc}=e;return o===void 0&&e.hasFailed===!0?null:o?.length?\
s("table",{"aria-label":t,children:[s("thead",{children:s("tr",{children:n.m\
ap(i)})}),s("tbody",{children:o.map(a=>s("tr",{class:r(a)===e.chosenId?"chos\
en":void 0,children:n.map(({title:l,cell:u,kind:d},f)=>f===0?s("th",{scope:"\
row",class:d,children:u(a)}):s("td",{class:d,"data-title":l,children:u(a)}))\
},r(a)))})]}):s("p",{class:"empty",children:o===void 0?"Loading\\u2026":e.em\
pty})}function rc({title:e,kind:t}){return s("th",{scope:"col",class:t,child\
ren:e})}function _t(e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:i=""\
,sort:a=e.order}=Z.value.query,l=Jt(()=>{let f=i.trim().toLowerCase(),p=o?.f\
ilter(y=>r(y).toLowerCase().includes(f));return p&&Rp(p,n,a)},[o,i,a]),u=l&&\
qr(l),d=s(M,{children:[s("input",{type:"search",placeholder:"Filter","aria-l\
abel":\`Filter \${t.toLowerCase()}\`,value:i,onInput:f=>Ue(W({search:f.curre\
ntTarget.value,page:""}),"replace")}),e.tools]});return s(ne,{title:t,tools:\
d,children:[s(We,{...e,rows:u?.rows,empty:o?.length===0?e.empty:"Nothing mat\
ches the filter.",head:f=>Np(f,a)}),u?.foot]})}function qr(e){let t=Math.cei\
l(e.length/fa),n=Math.max(1,Math.min(Wt(Z.value.query.page??"")??1,t)),o=t>1\
&&s("div",{class:"card-foot",children:[s("span",{class:"note",children:["Pag\
e ",k(n)," of ",k(t)]}),s(ye,{to:n>1&&W({page:n-1}),children:"Previous"}),s(\
ye,{to:n<t&&W({page:n+1}),children:"Next"})]});return{rows:e.slice((n-1)*fa,\
n*fa),foot:o}}function Rp(e,t,n){let{rank:o=()=>0}=t.find(({title:a})=>a===n\
.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=(a,l)=>typeof a=="string"?\
Tp.compare(a,String(l)):Number(l)-a;return e.map(a=>({row:a,place:o(a)})).so\
rt((a,l)=>r*i(a.place,l.place)).map(({row:a})=>a)}function Np(e,t){let{title\
:n,kind:o,rank:r}=e;if(r===void 0)return rc(e);let a=t===n==(n==="Name")?"as\
cending":"descending",l=t===n||t===\`-\${n}\`;return s("th",{scope:"col",cla\
ss:\`sorts \${o??""}\`,"aria-sort":l?a:void 0,children:s("a",{href:W({sort:t\
===n?\`-\${n}\`:n,page:""}),children:n})})}var ma={newMax:500,againMax:25,at\
Once:4};async function sc(e,t,n=new Map){let o=new Map(e.map(l=>[l.id,l])),r\
=new Map([...n].filter(([l])=>o.has(l))),i=[...e.filter(({id:l})=>!r.has(l))\
.slice(0,ma.newMax),...[...r.keys()].slice(0,ma.againMax).flatMap(l=>o.get(l\
)??[])],a=async l=>{let u=await t(l);r.delete(l.id),r.set(l.id,u)};for(;i.le\
ngth>0;)await Promise.all(i.splice(0,ma.atOnce).map(a));return r}var Pt={log\
s:2,cursors:2,queues:3,topics:3,details:3,floors:3,formatEntries:3,cursorTer\
ms:3,separateProducers:3,describedBackups:3,groups:4,schedules:4,holes:4,wip\
es:4,bucket:4,compression:4,newerQueues:4,producerDigests:4,statedFormat:4,u\
niqueSchedules:5,jobOutcomes:5,provisionalQueues:5,notedJobs:5,bucketNotes:5\
,losses:5,atomicAppends:5,recoveries:6,jobOptions:6,chainedAppends:7,newerGr\
oupsRefused:7,queueEvents:7,keyPages:8,wideKeys:9,tenants:10,eventCauses:10}\
;var Hr=1440*60*1e3,Vn={since:3,format:Pt.queues},Es={since:4,format:Pt.newe\
rQueues},pa={since:11,format:Pt.tenants};var ar={attempts:{kind:"count",rang\
e:{minimum:1,maximum:1e3},default:5,...Vn,flag:{name:"attempts",help:"maximu\
m attempts per job"},title:"Attempts"},backoffMs:{kind:"duration",range:{min\
imum:0,maximum:Hr},default:1e3,...Vn,flag:{name:"backoff",help:"initial retr\
y delay, such as 1s"},title:"Initial backoff"},backoffMsMax:{kind:"duration"\
,range:{minimum:0,maximum:Hr},default:6e5,...Vn,flag:{name:"backoff-max",hel\
p:"maximum retry delay, such as 10m"},title:"Maximum backoff"},leaseMs:{kind\
:"duration",range:{minimum:100,maximum:36e5},default:1e4,...Vn,flag:{name:"l\
ease",help:"how long an unresponsive worker keeps a job"},title:"Lease"},dea\
dMs:{kind:"duration",range:{minimum:1,maximum:36500*Hr},default:14*Hr,...Vn,\
flag:{name:"keep-dead",help:"retention of dead jobs, such as 14d"},title:"De\
ad job retention"},order:{kind:"choice",choices:{key:"by key",none:"none"},d\
efault:"key",...Vn,flag:{name:"order",help:"key or none"},title:"Order"},pau\
sed:{kind:"switch",default:!1,...Vn},activeMax:{kind:"limit",range:{minimum:\
0,maximum:1e6},default:0,...Es,flag:{name:"active-max",help:"global concurre\
ncy; 0 is no limit"},title:"Concurrency limit"},startsMax:{kind:"limit",rang\
e:{minimum:0,maximum:1e9},default:0,...Es,flag:{name:"starts-max",help:"rate\
 limit, in jobs per period; 0 is no limit"},title:"Rate limit"},startsPerMs:\
{kind:"duration",range:{minimum:1,maximum:Hr},default:1e3,...Es,flag:{name:"\
starts-per",help:"the period of --starts-max, such as 1s"},title:"Rate limit\
 window"},only:{kind:"choice",choices:{all:"all",newest:"only the newest"},d\
efault:"all",...Es,flag:{name:"only",help:"all, or newest job of a key"},tit\
le:"Jobs run per key"},priorities:{kind:"switch",default:!1,since:6,format:P\
t.jobOptions,flag:{name:"priorities",help:"start urgent jobs first"},title:"\
Priorities"},events:{kind:"log",default:null,since:7,format:Pt.queueEvents,f\
lag:{name:"events",help:"log for events; --no-events: none"}},tenantSeparato\
r:{kind:"separator",default:null,...pa,flag:{name:"tenant-separator",help:"e\
nds a key's tenant; --no-tenant-separator: none"},title:"Tenant separator"},\
tenantActiveMax:{kind:"limit",range:{minimum:0,maximum:1e6},default:0,...pa,\
flag:{name:"tenant-active-max",help:"concurrency of each tenant; 0 is no lim\
it"},title:"Concurrency limit per tenant"},tenantIntervalMs:{kind:"duration"\
,range:{minimum:0,maximum:6e4},default:0,...pa,flag:{name:"tenant-interval",\
help:"time between a tenant's starts, such as 200ms"},title:"Interval per te\
nant"}},Lp=Object.keys(ar);function ga(...e){let t=new Set([...e,...Lp]);ret\
urn Array.from(t,n=>({name:n,...ar[n]}))}function ic(e){let t=ga().filter(e)\
;return Object.fromEntries(t.map(n=>[n.name,n.default]))}var ac=ic(e=>e.form\
at===Vn.format),Vs=ic(e=>e.format>Vn.format);var lc="proglog-scheduled-at",u\
c={minimum:100,maximum:316224e5};var Jr=Object.entries({days:864e5,h:36e5,mi\
n:6e4,s:1e3,ms:1}),Op=Object.entries({GiB:2**30,MiB:2**20,KiB:2**10,B:1}),ha\
=[[!1,"off"],[!0,"on"]],cc={range:{minimum:0,maximum:31536e7},units:Jr},dc={\
range:{minimum:1e3,maximum:31536e7},units:Jr},fc={range:{minimum:2**20,maxim\
um:2**50},units:Op},ba=[{name:"retentionMs",title:"Retention by age",...dc,h\
asNoLimit:!0},{name:"retentionBytes",title:"Retention by size",...fc,hasNoLi\
mit:!0},{name:"keys",title:"Index by key",choices:ha},{name:"compact",title:\
"Compaction",choices:ha},{name:"compactAfterMs",title:"Compact after",...cc}\
,{name:"tombstoneMs",title:"Tombstone retention",...cc},{name:"localMs",titl\
e:"Local retention by age",...dc,hasNoLimit:!0},{name:"localBytes",title:"Lo\
cal retention by size",...fc,hasNoLimit:!0}];function Dp(e){let{name:t,title\
:n,kind:o}=e;if(o==="separator")return{name:t,title:n,note:"such as /; empty\
 is off"};if(!("range"in e))return{name:t,title:n,choices:e.kind==="choice"?\
Object.entries(e.choices):ha};let{range:r}=e;return{name:t,title:n,range:r,h\
asNoLimit:o==="limit",...o==="duration"&&{units:Jr}}}var va=ga("attempts","l\
easeMs").flatMap(({title:e,...t})=>e===void 0?[]:[Dp({...t,title:e})]).sort(\
(e,t)=>+("choices"in e)-+("choices"in t)),wa=[{name:"everyMs",title:"Every",\
range:uc,units:Jr}];function _a(e,t=[]){return t.find(([,n])=>e%n===0)??["",\
1]}function mn(e){return ya(e,Jr)}function ya(e,t){let[n,o]=_a(e,e===0?[]:t)\
;return\`\${k(e/o)} \${e===o?n.replace("days","day"):n}\`.trim()}function mc\
(e,t,n){let o={};for(let r of e){let{name:i}=r;if("note"in r){n(i)!==(t[i]??\
"")&&(o[i]=n(i)||null);continue}let a=n(i).trim(),l="choices"in r?r.choices.\
find(([d])=>String(d)===a)?.[0]:Number(a)*Number(n(\`\${i}-unit\`)||1);if(a=\
==""||l===void 0||l===t[i])continue;let u="range"in r?jp(r,Number(l)):void 0\
;if(u!==void 0)return u;o[i]=typeof l=="number"?Math.round(l):l}return o}fun\
ction jp(e,t){let{title:n,range:o,units:r,hasNoLimit:i=!1}=e;if((r!==void 0|\
|Number.isInteger(t))&&t>=o.minimum&&t<=o.maximum||t===0&&i)return;let l=\`f\
rom \${ya(o.minimum,r)} to \${ya(o.maximum,r)}\`;return\`\${n} must be \${i&\
&o.minimum>0?"0, or ":""}\${l}.\`}var $p=/^(UTC|UCT|GMT|CET|EET|MET|WET|HST|\
JST|PRC|ROC|ROK)$/i,xa='Use the name of a place, such as "America/New_York".\
';function pc({cron:e="",timeZone:t="UTC"}){if(/^(\\S+ ){2}(\\? \\S+ \\S+|\\\
S+ \\S+ \\?) \\S+$/.test(e.trim().replace(/\\s+/g," ")))return\`The cron exp\
ression "\${e}" has six fields, so the first is the second, not the minute. \
If the last is the year, as in AWS, remove it.\`;let[,n,o]=/^Etc\\/GMT([+-])\
([1-9]\\d?)$/i.exec(t)??[];if(o!==void 0){let i=\`UTC\${n==="+"?"-":"+"}\${o\
}\`;return\`The time zone \${t} is \${i}, because its sign is inverted. \${x\
a}\`}if(/^(EST|MST)$/i.test(t))return\`The time zone \${t} ignores daylight \
saving time. \${xa}\`;if(!/^[a-z]{3}$/i.test(t)||$p.test(t))return;let r=Ap(\
t);return r&&\`The time zone \${t} is read as \${r}. \${xa}\`}function Ap(e)\
{try{return new Intl.DateTimeFormat("en-US",{timeZone:e}).resolvedOptions().\
timeZone}catch{return}}function Zn({fields:e,values:t}){return s("div",{clas\
s:"settings",children:e.map(n=>s(Ep,{field:n,value:t[n.name]}))})}function E\
p(e){let{field:t,value:n}=e,o=Uo();return s("div",{children:[s("label",{for:\
o,children:t.title}),"note"in t?s(M,{children:[s("input",{id:o,name:t.name,t\
ype:"text",spellcheck:!1,autocapitalize:"off",defaultValue:String(n??""),"ar\
ia-describedby":\`\${o}-note\`}),s("span",{class:"note",id:\`\${o}-note\`,ch\
ildren:t.note})]}):"choices"in t?s("select",{id:o,name:t.name,children:t.cho\
ices.map(([r,i])=>s("option",{value:String(r),selected:r===n,children:i}))})\
:s(Vp,{id:o,field:t,value:typeof n=="number"?n:void 0})]})}function Vp(e){le\
t{id:t,field:n,value:o}=e,{name:r,title:i,units:a,hasNoLimit:l=!1}=n,[,u]=_a\
(o??0,a);return s(M,{children:[s("div",{class:"quantity",children:[s("input"\
,{id:t,name:r,type:"number",min:0,step:a?"any":1,required:o!==void 0,placeho\
lder:o===void 0?"default":"",defaultValue:o===void 0?"":String(o/u),"aria-de\
scribedby":l?\`\${t}-note\`:void 0}),a&&s("select",{name:\`\${r}-unit\`,"ari\
a-label":\`\${i}: unit\`,children:a.map(([d,f])=>s("option",{value:f,selecte\
d:f===u,children:d}))})]}),l&&s("span",{class:"note",id:\`\${t}-note\`,child\
ren:"0 is no limit"})]})}function Xn(e){return new St({code:"invalid-request\
",detail:e,outcome:null})}function eo(e,{fields:t,values:n}){let o=mc(t,n,r=\
>fe(e,r));if(typeof o=="string")throw Xn(o);return o}function lr(e){return s\
("label",{children:[e.title,s("input",{name:e.name,type:"text",required:!0,s\
pellcheck:!1,autocapitalize:"off"})]})}function Fn(e,t){let n=fe(e,t).trim()\
;if(/^\\.{0,2}$/.test(n))throw Xn("A name can't be empty, or one or two dots\
.");return n}var Fs={spellcheck:!1,autocapitalize:"off"},yc={message:btoa("{\
}"),json:!0,headers:{}};function bc({log:e,refusal:t}){return s(we,{form:{ti\
tle:"Create a schedule",body:s(M,{children:[s(lr,{title:"Name",name:"name"})\
,s(_c,{cron:""}),s(xc,{content:yc,recordKey:""})]}),verb:"Create",submit:asy\
nc r=>{let i=Fn(r,"name");if(await ka(e,i))throw Xn(\`The schedule \${i} alr\
eady exists.\`);return\`Created the schedule \${i}. \${await wc(e,r,{name:i,\
key:i})}\`}},refusal:t,children:"Create a schedule"})}function vc(e){let{log\
:t,refusal:n,schedule:o}=e,{name:r,cron:i,timeZone:a,everyMs:l}=o,u=async p=\
>{let y=await ka(t,r);if(y===void 0)throw Xn(\`The schedule \${r} was delete\
d.\`);return\`Changed the schedule \${r}. \${await wc(t,p,y)}\`},d=s(M,{chil\
dren:[s(_c,{cron:i,timeZone:a,everyMs:l}),s(Fp,{log:t,name:r}),s("p",{class:\
"note",children:"A program that declares it at startup will change it back."\
})]}),f=\`Change the schedule \${S(r)}\`;return s(we,{form:{title:f,body:d,v\
erb:"Save",submit:u},refusal:n,label:\`Change \${S(r)}\`,children:"Change"})\
}async function ka(e,t){let n=A(["logs",e.name,"schedules"],{logId:e.id,sche\
dule:t}),o=await it(n).catch(bo),[r]=Ne(await o.text()).schedules;if(r===voi\
d 0||r.content!==void 0)return r;throw Xn("A member runs a release that is t\
oo old for this. Upgrade it first.")}async function wc(e,t,{name:n,key:o,con\
tent:r=yc}){let i=fe(t,"kind")==="cron"?{cron:fe(t,"cron").trim(),timeZone:f\
e(t,"timeZone").trim()}:eo(t,{fields:wa,values:{}}),a=gc(t,"value"),l=gc(t,"\
key"),u=fe(t,"as"),d=JSON.stringify({...i,...r,...a!==void 0&&{message:kc(a)\
},...u!==""&&{json:u==="json"},key:l===""?n:l??o,encoding:"base64",logId:e.i\
d}),f=A(["logs",e.name,"schedules",n]),p=await Ye(f,{method:"PUT",body:d}),y\
=Ne(await p.text());return\`Its next run is at \${Lt(y.nextMs)}. \${pc(y)??"\
"}\`.trimEnd()}function gc(e,t){return e.querySelector(\`[name=\${t}][data-e\
dited]\`)?.value}function hc({currentTarget:e}){e.setAttribute("data-edited"\
,"")}function _c({cron:e,timeZone:t=zt,everyMs:n=36e5}){let[o,r]=re(e===void\
 0?"interval":"cron");return s(M,{children:[s("label",{children:["Runs",s("s\
elect",{name:"kind",value:o,onChange:i=>r(i.currentTarget.value),children:[s\
("option",{value:"cron",children:"by a cron rule"}),s("option",{value:"inter\
val",children:"at an interval"})]})]}),o==="cron"?s("div",{class:"settings",\
children:[s("label",{children:["Cron rule",s("input",{name:"cron",...Fs,requ\
ired:!0,placeholder:"0 9 * * 1-5",defaultValue:e})]}),s("label",{children:["\
Time zone",s("input",{name:"timeZone",...Fs,required:!0,defaultValue:t})]})]\
}):s(Zn,{fields:wa,values:{everyMs:n}})]})}function Fp({log:e,name:t}){let n\
=J(t,async()=>ka(e,t),{everyMs:1/0}),{content:o,key:r=""}=n.value??{};return\
 o===void 0?s(B,{of:n,what:"its record"}):s(xc,{content:o,recordKey:r})}func\
tion xc(e){let t=Ip(e.content.message),[n,o]=re(e.content.json?"json":"text"\
);return s(M,{children:[s("div",{class:"settings",children:[s("label",{child\
ren:["Key",s("input",{name:"key",...Fs,placeholder:"the schedule's name",def\
aultValue:e.recordKey,onInput:hc})]}),s("label",{children:["Store the value \
as",s("select",{name:"as",value:n,onChange:r=>o(r.currentTarget.value),child\
ren:[s("option",{value:"json",children:"JSON"}),s("option",{value:"text",chi\
ldren:"text"})]})]})]}),s("label",{children:["Value",s("textarea",{name:"val\
ue",...Fs,rows:3,placeholder:t===void 0?"Binary value, kept unless you type \
here":"",defaultValue:t,onInput:hc})]})]})}function kc(e){return btoa(Array.\
from(new TextEncoder().encode(e),t=>String.fromCharCode(t)).join(""))}functi\
on Ip(e){let t=new TextDecoder().decode(Uint8Array.from(atob(e),n=>n.charCod\
eAt(0)));return kc(t)===e?t:void 0}var qp=50,Sc=30,Sa=[{title:"Rule",kind:"w\
ide",cell:e=>s(Jp,{...e})},{title:"Next run",kind:"long",cell:({nextMs:e})=>\
Pc(e),rank:({nextMs:e})=>-e},{title:"Last run",kind:"long",cell:({lastMs:e})\
=>Pc(e)},{title:"Last record",kind:"number",cell:({log:e,lastOffset:t})=>t==\
=null?"\\u2013":s("a",{href:H(["logs",e],{from:t,record:t}),children:k(t)})}\
];function Is(e){let{log:t}=e,{from:n}=Z.value.query,o={logId:t.id,after:n,l\
imit:qp},r=A(["logs",t.name,"schedules"],o),i=J(r,async u=>u.json(r)),a=[{ti\
tle:"Name",cell:u=>s(Hp,{...u})},...Sa,{title:"Actions",kind:"actions",cell:\
u=>s(M,{children:[s(Pa,{...e,name:u.name}),s(vc,{...e,schedule:u}),s(Qp,{...\
e,name:u.name})]})}],l=i.value?.next??void 0;return s(ne,{id:"schedules",tit\
le:"Schedules",tools:s(bc,{...e}),children:[s(B,{of:i,what:"the schedules"})\
,s(We,{title:"Schedules",columns:a,rows:i.value?.schedules,hasFailed:i.probl\
em!==void 0,idOf:({name:u})=>u,empty:\`This log has no \${n===void 0?"":"mor\
e "}schedules.\`}),(n!==void 0||l!==void 0)&&s("div",{class:"card-foot",chil\
dren:[s(ye,{to:n!==void 0&&W({from:""}),children:"First"}),s(ye,{to:l!==void\
 0&&W({from:l}),children:"Next"})]})]})}function Pc(e){return e===null?"\\u2\
013":s(wt,{at:new Date(e).toISOString()})}function Hp({name:e,key:t}){let n=\
S(t,Sc)+(t.length>Sc?"\\u2026":"");return s(M,{children:[S(e)," ",t!==e&&s("\
span",{class:"sub",children:["key ",n]})]})}function Jp({cron:e,timeZone:t="\
UTC",everyMs:n=0}){return e===void 0?s(M,{children:["every ",mn(n)]}):s(M,{c\
hildren:[s("code",{children:S(e,200)})," ",s("span",{class:"sub",children:S(\
t)})]})}function Pa({log:e,refusal:t,name:n}){let o=ze(void 0);return s(we,{\
change:async()=>{let i=JSON.stringify({logId:e.id,idempotencyKey:o.current??\
=Cs.uuid()}),a=A(["logs",e.name,"schedules",n,"run"]),l=await it(a,{method:"\
POST",body:i}),{offset:u}=Ne(await l.text());return o.current=void 0,\`Appen\
ded a run of \${n} at offset \${k(u)}. The schedule is unchanged.\`},refusal\
:t,label:\`Run now: \${S(n)}\`,children:"Run now"})}function Qp({log:e,refus\
al:t,name:n}){let o=S(n),r=async()=>{let a=A(["logs",e.name,"schedules",n],{\
logId:e.id});return await Ye(a,{method:"DELETE"}),\`Deleted the schedule \${\
o}.\`},i=s("p",{children:"Its records stay in the log. A program that declar\
es it at startup will create it again."});return s(we,{change:r,refusal:t,la\
bel:\`Delete \${o}\`,question:{title:\`Delete the schedule \${o}?\`,body:i,v\
erb:"Delete"},isDangerous:!0,children:"Delete"})}var Cc=1e3,Mc=e=>H(["logs",\
e],{tab:"schedules"}),zp=[{title:"Name",cell:({log:e,name:t})=>s(M,{children\
:[s("a",{href:Mc(e),children:S(t)}),s("span",{class:"sub",children:S(e)})]})\
,rank:({name:e})=>e},...Sa,{title:"Actions",kind:"actions",cell:e=>s(Bp,{row\
:e})}],Wp=async(e,t)=>{let n=await e.list(["logs"]);return{logs:n,scan:await\
 sc(n,async({name:r,id:i})=>{let a=A(["logs",r,"schedules"],{logId:i,limit:C\
c});return e.json(a).catch(l=>{if(!["unknown-log","permission-denied"].inclu\
des(ht(l).code))throw l;return{schedules:[],next:null}})},t?.scan)}};functio\
n Tc(){let e=J("schedules",Wp,{everyMs:5e3}),{logs:t=[],scan:n}=e.value??{},\
o=Jt(()=>n&&t.flatMap(r=>n.get(r.id)?.schedules.map(i=>({...i,owner:r}))??[]\
),[n]);return s(M,{children:[s(Je,{title:"Schedules"}),s(B,{of:e,what:"the s\
chedules"}),n&&n.size<t.length&&s("p",{class:"notice plain",children:[s("str\
ong",{children:"Still looking."})," So far, the list covers ",k(n.size)," of\
"," ",k(t.length)," logs."]}),t.filter(({id:r})=>n?.get(r)?.next!=null).map(\
({name:r})=>s("p",{class:"notice plain",children:["The log ",s("a",{href:Mc(\
r),children:S(r)})," has more than the"," ",k(Cc)," schedules in this list."\
]})),s(_t,{title:"All schedules",columns:zp,rows:o,hasFailed:e.problem!==voi\
d 0,idOf:({owner:r,name:i})=>\`\${r.id}/\${i}\`,textOf:({log:r,name:i})=>\`\$\
{r}/\${i}\`,order:"Name",empty:"There are no schedules. You can create one o\
n the page of a log."})]})}function Bp({row:{owner:e,name:t}}){return s(Pa,{\
log:e,name:t,refusal:vt(e.name)})}var Gp={error:"bad",warning:"warn",info:"p\
lain"};function Qr(e=!1){let t="cluster/explain";return J(t,async o=>o.json(\
t),{everyMs:1e4,isPaused:e}).value}function Rc({codes:e}){let t=Qr()?.findin\
gs??[];return s(zr,{findings:t.filter(({code:n})=>e.includes(n))})}function \
zr({findings:e}){return e.length===0?null:s(ne,{id:"findings",title:"Finding\
s",children:s("ul",{class:"card-body",children:e.map(({code:t,severity:n,det\
ail:o,action:r})=>s("li",{children:[s(Le,{tone:Gp[n],children:t})," ",S(o),s\
("span",{class:"sub",children:S(r)})]}))})})}function Nc(e){return e?.findin\
gs.filter(({code:t})=>/^(bucket|backup|local)-/.test(t))??[]}function Lc(){l\
et[e,t]=re(!1),n=Qr(e),o=Nc(n),r=n!==void 0&&!n.bucket&&o.length===0;return \
Ze(()=>t(r),[r]),s(M,{children:[o.some(({severity:i})=>i!=="info")&&s(fn,{ch\
ildren:s("p",{class:"notice warn",children:[s("strong",{children:"The bucket\
 needs attention."})," See the findings at the end of this page."]})}),s(zr,\
{findings:o})]})}function Oc({of:e}){if(e?.bucket===void 0)return null;let{a\
ddress:t,backupLagMs:n,pendingBytes:o,verifiedAt:r}=e.bucket,i=Nc(e).find(({\
severity:d})=>d!=="info"),a=e.findings.some(({code:d})=>d==="backup-behind")\
,l=n===0?"up to date":\`\${Ve(n??0)} behind\`,u=i?s(Le,{tone:i.severity==="e\
rror"?"bad":"warn",children:i.code}):e.source==="leader"&&s(Le,{tone:"good",\
children:"OK"});return s(ne,{id:"bucket",title:"Bucket",tools:u,children:s("\
div",{class:"card-body",children:s(Ce,{as:"list",facts:[["Address",s("code",\
{children:S(t)})],["Backup",n===null?"the leader reports none":l,a&&"warn"],\
["Segments to upload",he(o,Xe)],["Last verified",r?Lt(Date.parse(r)):"not ye\
t"]]})})})}function Dc(e,t){if(t.every(({localOffset:l})=>l===void 0))return\
[];let{localMs:n=0,localBytes:o=0,localOffset:r}=e,i=Xe(ae(t,l=>l.localBytes\
Used??l.bytes)),a=t.length===1?\`, from offset \${he(r,k)}\`:"";return[["Loc\
al retention by age",n===0?"no limit":mn(n)],["Local retention by size",o===\
0?"no limit":Xe(o)],["Local disk usage",\`\${i} of \${Xe(ae(t,({bytes:l})=>l\
))}\${a}\`]]}var Up="uplot",Kp="u-hz",Yp="u-vt",Zp="u-title",Xp="u-wrap",eg=\
"u-under",tg="u-over",ng="u-axis",ko="u-off",og="u-select",rg="u-cursor-x",s\
g="u-cursor-y",ig="u-cursor-pt",ag="u-legend",lg="u-live",ug="u-inline",cg="\
u-series",dg="u-marker",jc="u-label",fg="u-value",Br="width",Gr="height";var\
 $c="bottom",ur="left",Ca="right",Ja="#000",Ac=Ja+"0",Ma="mousemove",Ec="mou\
sedown",Ta="mouseup",Vc="mouseenter",Fc="mouseleave",Ic="dblclick",mg="resiz\
e",pg="scroll",qc="change",zs="dppxchange",Qa="--",hr=typeof window<"u",Da=h\
r?document:null,dr=hr?window:null,gg=hr?navigator:null,Se,qs;function ja(){l\
et e=devicePixelRatio;Se!=e&&(Se=e,qs&&Aa(qc,qs,ja),qs=matchMedia(\`(min-res\
olution: \${Se-.001}dppx) and (max-resolution: \${Se+.001}dppx)\`),So(qc,qs,\
ja),dr.dispatchEvent(new CustomEvent(zs)))}function Bt(e,t){if(t!=null){let \
n=e.classList;!n.contains(t)&&n.add(t)}}function $a(e,t){let n=e.classList;n\
.contains(t)&&n.remove(t)}function Fe(e,t,n){e.style[t]=n+"px"}function pn(e\
,t,n,o){let r=Da.createElement(e);return t!=null&&Bt(r,t),n?.insertBefore(r,\
o),r}function rn(e,t){return pn("div",e,t)}var Hc=new WeakMap;function Mn(e,\
t,n,o,r){let i="translate("+t+"px,"+n+"px)",a=Hc.get(e);i!=a&&(e.style.trans\
form=i,Hc.set(e,i),t<0||n<0||t>o||n>r?Bt(e,ko):$a(e,ko))}var Jc=new WeakMap;\
function Qc(e,t,n){let o=t+n,r=Jc.get(e);o!=r&&(Jc.set(e,o),e.style.backgrou\
nd=t,e.style.borderColor=n)}var zc=new WeakMap;function Wc(e,t,n,o){let r=t+\
""+n,i=zc.get(e);r!=i&&(zc.set(e,r),e.style.height=n+"px",e.style.width=t+"p\
x",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var za=\
{passive:!0},hg={...za,capture:!0};function So(e,t,n,o){t.addEventListener(e\
,n,o?hg:za)}function Aa(e,t,n,o){t.removeEventListener(e,n,za)}hr&&ja();func\
tion gn(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=o<=2147483647;for(;o-n>1\
;)r=i?n+o>>1:Gt((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]-e?n:o}function w\
d(e){return(n,o,r)=>{let i=-1,a=-1;for(let l=o;l<=r;l++)if(e(n[l])){i=l;brea\
k}for(let l=r;l>=o;l--)if(e(n[l])){a=l;break}return[i,a]}}var _d=e=>e!=null,\
xd=e=>e!=null&&e>0,Gs=wd(_d),yg=wd(xd);function bg(e,t,n,o=0,r=!1){let i=r?y\
g:Gs,a=r?xd:_d;[t,n]=i(e,t,n);let l=e[t],u=e[t];if(t>-1)if(o==1)l=e[t],u=e[n\
];else if(o==-1)l=e[n],u=e[t];else for(let d=t;d<=n;d++){let f=e[d];a(f)&&(f\
<l?l=f:f>u&&(u=f))}return[l??Oe,u??-Oe]}function Us(e,t,n,o){let r=Uc(e),i=U\
c(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?In:kd,l=r==1?Gt:sn,u=\
i==1?sn:Gt,d=l(a(lt(e))),f=u(a(lt(t))),p=fr(n,d),y=fr(n,f);return n==10&&(d<\
0&&(p=De(p,-d)),f<0&&(y=De(y,-f))),o||n==2?(e=p*r,t=y*i):(e=Md(e,p),t=Ks(t,y\
)),[e,t]}function Wa(e,t,n,o){let r=Us(e,t,n,o);return e==0&&(r[0]=0),t==0&&\
(r[1]=0),r}var Ba=.1,Bc={mode:3,pad:Ba},Kr={pad:0,soft:null,mode:0},vg={min:\
Kr,max:Kr};function Ws(e,t,n,o){return Ys(n)?Gc(e,t,n):(Kr.pad=n,Kr.soft=o?0\
:null,Kr.mode=o?3:0,Gc(e,t,vg))}function _e(e,t){return e??t}function wg(e,t\
,n){for(t=_e(t,0),n=_e(n,e.length-1);t<=n;){if(e[t]!=null)return!0;t++}retur\
n!1}function Gc(e,t,n){let o=n.min,r=n.max,i=_e(o.pad,0),a=_e(r.pad,0),l=_e(\
o.hard,-Oe),u=_e(r.hard,Oe),d=_e(o.soft,Oe),f=_e(r.soft,-Oe),p=_e(o.mode,0),\
y=_e(r.mode,0),b=t-e,x=In(b),P=Ot(lt(e),lt(t)),T=In(P),L=lt(T-x);(b<1e-24||L\
>10)&&(b=0,(e==0||t==0)&&(b=1e-24,p==2&&d!=Oe&&(i=0),y==2&&f!=-Oe&&(a=0)));l\
et _=b||P||1e3,j=In(_),R=fr(10,Gt(j)),ee=_*(b==0?e==0?.1:1:i),F=De(Md(e-ee,R\
/10),24),ie=e>=d&&(p==1||p==3&&F<=d||p==2&&F>=d)?d:Oe,Y=Ot(l,F<ie&&e>=ie?ie:\
hn(ie,F)),le=_*(b==0?t==0?.1:1:a),U=De(Ks(t+le,R/10),24),D=t<=f&&(y==1||y==3\
&&U>=f||y==2&&U<=f)?f:-Oe,X=hn(u,U>D&&t<=D?D:Ot(D,U));return Y==X&&Y==0&&(X=\
100),[Y,X]}var _g=new Intl.NumberFormat(hr?gg.language:"en-US"),Ga=e=>_g.for\
mat(e),Ut=Math,Qs=Ut.PI,lt=Ut.abs,Gt=Ut.floor,at=Ut.round,sn=Ut.ceil,hn=Ut.m\
in,Ot=Ut.max,fr=Ut.pow,Uc=Ut.sign,In=Ut.log10,kd=Ut.log2,xg=(e,t=1)=>Ut.sinh\
(e)*t,Ra=(e,t=1)=>Ut.asinh(e/t),Oe=1/0;function Kc(e){return(In((e^e>>31)-(e\
>>31))|0)+1}function Ea(e,t,n){return hn(Ot(e,t),n)}function Sd(e){return ty\
peof e=="function"}function pe(e){return Sd(e)?e:()=>e}var kg=()=>{},Pd=e=>e\
,Cd=(e,t)=>t,Sg=e=>null,Yc=e=>!0,Zc=(e,t)=>e==t,Pg=/\\.\\d*?(?=9{6,}|0{6,})/\
gm,Po=e=>{if(Rd(e)||no.has(e))return e;let t=\`\${e}\`,n=t.match(Pg);if(n==n\
ull)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[r,i]=t.split("e\
");return+\`\${Po(r)}e\${i}\`}return De(e,o)};function _o(e,t){return Po(De(\
Po(e/t))*t)}function Ks(e,t){return Po(sn(Po(e/t))*t)}function Md(e,t){retur\
n Po(Gt(Po(e/t))*t)}function De(e,t=0){if(Rd(e))return e;let n=10**t,o=e*n*(\
1+Number.EPSILON);return at(o)/n}var no=new Map;function Td(e){return((""+e)\
.split(".")[1]||"").length}function Zr(e,t,n,o){let r=[],i=o.map(Td);for(let\
 a=t;a<n;a++){let l=lt(a),u=De(fr(e,a),l);for(let d=0;d<o.length;d++){let f=\
e==10?+\`\${o[d]}e\${a}\`:o[d]*u,p=(a>=0?0:l)+(a>=i[d]?0:i[d]),y=e==10?f:De(\
f,p);r.push(y),no.set(y,p)}}return r}var Yr={},Ua=[],mr=[null,null],to=Array\
.isArray,Rd=Number.isInteger,Cg=e=>e===void 0;function Xc(e){return typeof e\
=="string"}function Ys(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null\
||n==Object}return t}function Mg(e){return e!=null&&typeof e=="object"}var T\
g=Object.getPrototypeOf(Uint8Array),Nd="__proto__";function pr(e,t=Ys){let n\
;if(to(e)){let o=e.find(r=>r!=null);if(to(o)||t(o)){n=Array(e.length);for(le\
t r=0;r<e.length;r++)n[r]=pr(e[r],t)}else n=e.slice()}else if(e instanceof T\
g)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Nd&&(n[o]=pr(e[o],t))}els\
e n=e;return n}function tt(e){let t=arguments;for(let n=1;n<t.length;n++){le\
t o=t[n];for(let r in o)r!=Nd&&(Ys(e[r])?tt(e[r],pr(o[r])):e[r]=pr(o[r]))}re\
turn e}var Rg=0,Ng=1,Lg=2;function Og(e,t,n){for(let o=0,r,i=-1;o<t.length;o\
++){let a=t[o];if(a>i){for(r=a-1;r>=0&&e[r]==null;)e[r--]=null;for(r=a+1;r<n\
&&e[r]==null;)e[i=r++]=null}}}function Dg(e,t){if(Ag(e)){let a=e[0].slice();\
for(let l=1;l<e.length;l++)a.push(...e[l].slice(1));return Eg(a[0])||(a=$g(a\
)),a}let n=new Set;for(let a=0;a<e.length;a++){let u=e[a][0],d=u.length;for(\
let f=0;f<d;f++)n.add(u[f])}let o=[Array.from(n).sort((a,l)=>a-l)],r=o[0].le\
ngth,i=new Map;for(let a=0;a<r;a++)i.set(o[0][a],a);for(let a=0;a<e.length;a\
++){let l=e[a],u=l[0];for(let d=1;d<l.length;d++){let f=l[d],p=Array(r).fill\
(void 0),y=t?t[a][d]:Ng,b=[];for(let x=0;x<f.length;x++){let P=f[x],T=i.get(\
u[x]);P===null?y!=Rg&&(p[T]=P,y==Lg&&b.push(T)):p[T]=P}Og(p,b,r),o.push(p)}}\
return o}var jg=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queue\
Microtask;function $g(e){let t=e[0],n=t.length,o=Array(n);for(let i=0;i<o.le\
ngth;i++)o[i]=i;o.sort((i,a)=>t[i]-t[a]);let r=[];for(let i=0;i<e.length;i++\
){let a=e[i],l=Array(n);for(let u=0;u<n;u++)l[u]=a[o[u]];r.push(l)}return r}\
function Ag(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let r=e[\
o][0];if(r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)if(r[i]!=t[i])ret\
urn!1}}return!0}function Eg(e,t=100){let n=e.length;if(n<=1)return!0;let o=0\
,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;if(r<=o)return!\
0;let i=Ot(1,Gt((r-o+1)/t));for(let a=e[o],l=o+i;l<=r;l+=i){let u=e[l];if(u!\
=null){if(u<=a)return!1;a=u}}return!0}var Ld=["January","February","March","\
April","May","June","July","August","September","October","November","Decemb\
er"],Od=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturd\
ay"];function Dd(e){return e.slice(0,3)}var Vg=Od.map(Dd),Fg=Ld.map(Dd),Ig={\
MMMM:Ld,MMM:Fg,WWWW:Od,WWW:Vg};function Wr(e){return(e<10?"0":"")+e}function\
 qg(e){return(e<10?"00":e<100?"0":"")+e}var Hg={YYYY:e=>e.getFullYear(),YY:e\
=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>\
t.MMM[e.getMonth()],MM:e=>Wr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Wr(e.\
getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[\
e.getDay()],HH:e=>Wr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours(\
);return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHo\
urs()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Wr(e.getMinutes()),m\
:e=>e.getMinutes(),ss:e=>Wr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>qg(e.\
getMilliseconds())};function Ka(e,t){t=t||Ig;let n=[],o=/\\{([a-z]+)\\}|[^{]\
+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?Hg[r[1]]:r[0]);return i=>{let a\
="";for(let l=0;l<n.length;l++)a+=typeof n[l]=="string"?n[l]:n[l](i,t);retur\
n a}}var Jg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Qg\
(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset(\
)*6e4):t==Jg?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMi\
lliseconds(e.getMilliseconds())),n}var jd=e=>e%1==0,Bs=[1,2,2.5,5],zg=Zr(10,\
-32,0,Bs),$d=Zr(10,0,32,Bs),Wg=$d.filter(jd),xo=zg.concat($d),Ya=\`
\`,Ad="{YYYY}",ed=Ya+Ad,Ed="{M}/{D}",Ur=Ya+Ed,Hs=Ur+"/{YY}",Vd="{aa}",Bg="{h\
}:{mm}",cr=Bg+Vd,td=Ya+cr,nd=":{ss}",Me=null;function Fd(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,a=r*365,u=(e==1?Zr(10,0,3,Bs).filter(jd):Zr(10,-3,0,\
Bs)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,a,a*2,a*\
5,a*10,a*25,a*50,a*100]),d=[[a,Ad,Me,Me,Me,Me,Me,Me,1],[r*28,"{MMM}",ed,Me,M\
e,Me,Me,Me,1],[r,Ed,ed,Me,Me,Me,Me,Me,1],[o,"{h}"+Vd,Hs,Me,Ur,Me,Me,Me,1],[n\
,cr,Hs,Me,Ur,Me,Me,Me,1],[t,nd,Hs+" "+cr,Me,Ur+" "+cr,Me,td,Me,1],[e,nd+".{f\
ff}",Hs+" "+cr,Me,Ur+" "+cr,Me,td,Me,1]];function f(p){return(y,b,x,P,T,L)=>\
{let _=[],j=T>=a,R=T>=i&&T<a,ee=p(x),F=De(ee*e,3),ie=Na(ee.getFullYear(),j?0\
:ee.getMonth(),R||j?1:ee.getDate()),Y=De(ie*e,3);if(R||j){let le=R?T/i:0,U=j\
?T/a:0,D=F==Y?F:De(Na(ie.getFullYear()+U,ie.getMonth()+le,1)*e,3),X=new Date\
(at(D/e)),E=X.getFullYear(),oe=X.getMonth();for(let K=0;D<=P;K++){let ge=Na(\
E+U*K,oe+le*K,1),G=ge-p(De(ge*e,3));D=De((+ge+G)*e,3),D<=P&&_.push(D)}}else{\
let le=T>=r?r:T,U=Gt(x)-Gt(F),D=Y+U+Ks(F-Y,le);_.push(D);let X=p(D),E=X.getH\
ours()+X.getMinutes()/n+X.getSeconds()/o,oe=T/o,K=y.axes[b]._space,ge=L/K;fo\
r(;D=De(D+T,e==1?0:3),!(D>P);)if(oe>1){let G=Gt(De(E+oe,6))%24,be=p(D).getHo\
urs()-G;be>1&&(be=-1),D-=be*o,E=(E+oe)%24;let Te=_[_.length-1];De((D-Te)/T,3\
)*ge>=.7&&_.push(D)}else _.push(D)}return _}}return[u,d,f]}var[Gg,Ug,Kg]=Fd(\
1),[Yg,Zg,Xg]=Fd(.001);Zr(2,-53,53,[1]);function od(e,t){return e.map(n=>n.m\
ap((o,r)=>r==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function rd(e,t)\
{return(n,o,r,i,a)=>{let l=t.find(x=>a>=x[0])||t[t.length-1],u,d,f,p,y,b;ret\
urn o.map(x=>{let P=e(x),T=P.getFullYear(),L=P.getMonth(),_=P.getDate(),j=P.\
getHours(),R=P.getMinutes(),ee=P.getSeconds(),F=T!=u&&l[2]||L!=d&&l[3]||_!=f\
&&l[4]||j!=p&&l[5]||R!=y&&l[6]||ee!=b&&l[7]||l[1];return u=T,d=L,f=_,p=j,y=R\
,b=ee,F(P)})}}function eh(e,t){let n=Ka(t);return(o,r,i,a,l)=>r.map(u=>n(e(u\
)))}function Na(e,t,n){return new Date(e,t,n)}function sd(e,t){return t(e)}v\
ar th="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function id(e,t){return(n,o,r,i)=>i==n\
ull?Qa:t(e(o))}function nh(e,t){let n=e.series[t];return n.width?n.stroke(e,\
t):n.points.width?n.points.stroke(e,t):null}function oh(e,t){return e.series\
[t].fill(e,t)}var rh={show:!0,live:!0,isolate:!1,mount:kg,markers:{show:!0,w\
idth:2,stroke:nh,fill:oh,dash:"solid"},idx:null,idxs:null,values:[]};functio\
n sh(e,t){let n=e.cursor.points,o=rn(),r=n.size(e,t);Fe(o,Br,r),Fe(o,Gr,r);l\
et i=r/-2;Fe(o,"marginLeft",i),Fe(o,"marginTop",i);let a=n.width(e,t,r);retu\
rn a&&Fe(o,"borderWidth",a),o}function ih(e,t){let n=e.series[t].points;retu\
rn n._fill||n._stroke}function ah(e,t){let n=e.series[t].points;return n._st\
roke||n._fill}function lh(e,t){return e.series[t].points.size}var La=[0,0];f\
unction uh(e,t,n){return La[0]=t,La[1]=n,La}function Js(e,t,n,o=!0){return r\
=>{r.button==0&&(!o||r.target==t)&&n(r)}}function Oa(e,t,n,o=!0){return r=>{\
(!o||r.target==t)&&n(r)}}var ch={show:!0,x:!0,y:!0,lock:!1,move:uh,points:{o\
ne:!1,show:sh,size:lh,width:0,stroke:ah,fill:ih},bind:{mousedown:Js,mouseup:\
Js,click:Js,dblclick:Js,mousemove:Oa,mouseleave:Oa,mouseenter:Oa},drag:{setS\
cale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopIm\
mediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias\
:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx\
:null,idxs:null,event:null},Id={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Z\
a=tt({},Id,{filter:Cd}),qd=tt({},Za,{size:10}),Hd=tt({},Id,{show:!1}),Xa='12\
px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "N\
oto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symb\
ol", "Noto Color Emoji"',Jd="bold "+Xa,Qd=1.5,ad={show:!0,scale:"x",stroke:J\
a,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Jd,side\
:2,grid:Za,ticks:qd,border:Hd,font:Xa,lineGap:Qd,rotate:0},dh="Value",fh="Ti\
me",ld={show:!0,scale:"x",auto:!1,sorted:1,min:Oe,max:-Oe,idxs:[]};function \
mh(e,t,n,o,r){return t.map(i=>i==null?"":Ga(i))}function ph(e,t,n,o,r,i,a){l\
et l=[],u=no.get(r)||0;n=a?n:De(Ks(n,r),u);for(let d=n;d<=o;d=De(d+r,u))l.pu\
sh(Object.is(d,-0)?0:d);return l}function Va(e,t,n,o,r,i,a){let l=[],u=e.sca\
les[e.axes[t].scale].log,d=u==10?In:kd,f=Gt(d(n));r=fr(u,f),u==10&&(r=xo[gn(\
r,xo)]);let p=n,y=r*u;u==10&&(y=xo[gn(y,xo)]);do l.push(p),p=p+r,u==10&&!no.\
has(p)&&(p=De(p,no.get(r))),p>=y&&(r=p,y=r*u,u==10&&(y=xo[gn(y,xo)]));while(\
p<=o);return l}function gh(e,t,n,o,r,i,a){let u=e.scales[e.axes[t].scale].as\
inh,d=o>u?Va(e,t,Ot(u,n),o,r):[u],f=o>=0&&n<=0?[0]:[];return(n<-u?Va(e,t,Ot(\
u,-o),-n,r):[u]).reverse().map(y=>-y).concat(f,d)}var zd=/./,hh=/[12357]/,yh\
=/[125]/,ud=/1/,Fa=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toEx\
ponential()[r<0?1:0])?r:null);function bh(e,t,n,o,r){let i=e.axes[n],a=i.sca\
le,l=e.scales[a],u=e.valToPos,d=i._space,f=u(10,a),p=u(9,a)-f>=d?zd:u(7,a)-f\
>=d?hh:u(5,a)-f>=d?yh:ud;if(p==ud){let y=lt(u(1,a)-f);if(y<d)return Fa(t.sli\
ce().reverse(),l.distr,p,sn(d/y)).reverse()}return Fa(t,l.distr,p,1)}functio\
n vh(e,t,n,o,r){let i=e.axes[n],a=i.scale,l=i._space,u=e.valToPos,d=lt(u(1,a\
)-u(2,a));return d<l?Fa(t.slice().reverse(),3,zd,sn(l/d)).reverse():t}functi\
on wh(e,t,n,o){return o==null?Qa:t==null?"":Ga(t)}var cd={show:!0,scale:"y",\
stroke:Ja,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont\
:Jd,side:3,grid:Za,ticks:qd,border:Hd,font:Xa,lineGap:Qd,rotate:0};function \
_h(e,t){let n=3+(e||1)*2;return De(n*t,3)}function xh(e,t){let{scale:n,idxs:\
o}=e.series[0],r=e._data[0],i=e.valToPos(r[o[0]],n,!0),a=e.valToPos(r[o[1]],\
n,!0),l=lt(a-i),u=e.series[t],d=l/(u.points.space*Se);return o[1]-o[0]<=d}va\
r dd={scale:null,auto:!0,sorted:0,min:Oe,max:-Oe},Wd=(e,t,n,o,r)=>r,fd={show\
:!0,auto:!0,sorted:0,gaps:Wd,alpha:1,facets:[tt({},dd,{scale:"x"}),tt({},dd,\
{scale:"y"})]},md={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Wd,al\
pha:1,points:{show:xh,filter:null},values:null,min:Oe,max:-Oe,idxs:[],path:n\
ull,clip:null};function kh(e,t,n,o,r){return n/10}var Bd={time:!0,auto:!0,di\
str:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},Sh=tt({},Bd,{time:!1,ori\
:1}),pd={};function Gd(e,t){let n=pd[e];return n||(n={key:e,plots:[],sub(o){\
n.plots.push(o)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,a,l,u,d\
){for(let f=0;f<n.plots.length;f++)n.plots[f]!=r&&n.plots[f].pub(o,r,i,a,l,u\
,d)}},e!=null&&(pd[e]=n)),n}var gr=1,Ia=2;function Co(e,t,n){let o=e.mode,r=\
e.series[t],i=o==2?e._data[t]:e._data,a=e.scales,l=e.bbox,u=i[0],d=o==2?i[1]\
:i[t],f=o==2?a[r.facets[0].scale]:a[e.series[0].scale],p=o==2?a[r.facets[1].\
scale]:a[r.scale],y=l.left,b=l.top,x=l.width,P=l.height,T=e.valToPosH,L=e.va\
lToPosV;return f.ori==0?n(r,u,d,f,p,T,L,y,b,x,P,Xs,yr,ti,Kd,Zd):n(r,u,d,f,p,\
L,T,b,y,P,x,ei,br,nl,Yd,Xd)}function el(e,t){let n=0,o=0,r=_e(e.bands,Ua);fo\
r(let i=0;i<r.length;i++){let a=r[i];a.series[0]==t?n=a.dir:a.series[1]==t&&\
(a.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Ph(e,t,n,o,r\
){let i=e.mode,a=e.series[t],l=i==2?a.facets[1].scale:a.scale,u=e.scales[l];\
return r==-1?u.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function qn(\
e,t,n,o,r,i){return Co(e,t,(a,l,u,d,f,p,y,b,x,P,T)=>{let L=a.pxRound,_=d.dir\
*(d.ori==0?1:-1),j=d.ori==0?yr:br,R,ee;_==1?(R=n,ee=o):(R=o,ee=n);let F=L(p(\
l[R],d,P,b)),ie=L(y(u[R],f,T,x)),Y=L(p(l[ee],d,P,b)),le=L(y(i==1?f.max:f.min\
,f,T,x)),U=new Path2D(r);return j(U,Y,le),j(U,F,le),j(U,F,ie),U})}function Z\
s(e,t,n,o,r,i){let a=null;if(e.length>0){a=new Path2D;let l=t==0?ti:nl,u=n;f\
or(let p=0;p<e.length;p++){let y=e[p];if(y[1]>y[0]){let b=y[0]-u;b>0&&l(a,u,\
o,b,o+i),u=y[1]}}let d=n+r-u,f=10;d>0&&l(a,u,o-f/2,d,o+i+f)}return a}functio\
n Ch(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function tl(\
e,t,n,o,r,i,a){let l=[],u=e.length;for(let d=r==1?n:o;d>=n&&d<=o;d+=r)if(t[d\
]===null){let p=d,y=d;if(r==1)for(;++d<=o&&t[d]===null;)y=d;else for(;--d>=n\
&&t[d]===null;)y=d;let b=i(e[p]),x=y==p?b:i(e[y]),P=p-r;b=a<=0&&P>=0&&P<u?i(\
e[P]):b;let L=y+r;x=a>=0&&L>=0&&L<u?i(e[L]):x,x>=b&&l.push([b,x])}return l}f\
unction gd(e){return e==0?Pd:e==1?at:t=>_o(t,e)}function Ud(e){let t=e==0?Xs\
:ei,n=e==0?(r,i,a,l,u,d)=>{r.arcTo(i,a,l,u,d)}:(r,i,a,l,u,d)=>{r.arcTo(a,i,u\
,l,d)},o=e==0?(r,i,a,l,u)=>{r.rect(i,a,l,u)}:(r,i,a,l,u)=>{r.rect(a,i,u,l)};\
return(r,i,a,l,u,d=0,f=0)=>{d==0&&f==0?o(r,i,a,l,u):(d=hn(d,l/2,u/2),f=hn(f,\
l/2,u/2),t(r,i+d,a),n(r,i+l,a,i+l,a+u,d),n(r,i+l,a+u,i,a+u,f),n(r,i,a+u,i,a,\
f),n(r,i,a,i+l,a,d),r.closePath())}}var Xs=(e,t,n)=>{e.moveTo(t,n)},ei=(e,t,\
n)=>{e.moveTo(n,t)},yr=(e,t,n)=>{e.lineTo(t,n)},br=(e,t,n)=>{e.lineTo(n,t)},\
ti=Ud(0),nl=Ud(1),Kd=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},Yd=(e,t,n,o,r,i)=>{e.\
arc(n,t,o,r,i)},Zd=(e,t,n,o,r,i,a)=>{e.bezierCurveTo(t,n,o,r,i,a)},Xd=(e,t,n\
,o,r,i,a)=>{e.bezierCurveTo(n,t,r,o,a,i)};function ef(e){return(t,n,o,r,i)=>\
Co(t,n,(a,l,u,d,f,p,y,b,x,P,T)=>{let{pxRound:L,points:_}=a,j,R;d.ori==0?(j=X\
s,R=Kd):(j=ei,R=Yd);let ee=De(_.width*Se,3),F=(_.size-_.width)/2*Se,ie=De(F*\
2,3),Y=new Path2D,le=new Path2D,{left:U,top:D,width:X,height:E}=t.bbox;ti(le\
,U-ie,D-ie,X+ie*2,E+ie*2);let oe=K=>{if(u[K]!=null){let ge=L(p(l[K],d,P,b)),\
G=L(y(u[K],f,T,x));j(Y,ge+F,G),R(Y,ge,G,F,0,Qs*2)}};if(i)i.forEach(oe);else \
for(let K=o;K<=r;K++)oe(K);return{stroke:ee>0?Y:null,fill:Y,clip:le,flags:gr\
|Ia}})}function tf(e){return(t,n,o,r,i,a)=>{o!=r&&(i!=o&&a!=o&&e(t,n,o),i!=r\
&&a!=r&&e(t,n,r),e(t,n,a))}}var Mh=tf(yr),Th=tf(br);function nf(e){let t=_e(\
e?.alignGaps,0);return(n,o,r,i)=>Co(n,o,(a,l,u,d,f,p,y,b,x,P,T)=>{[r,i]=Gs(u\
,r,i);let L=a.pxRound,_=E=>L(p(E,d,P,b)),j=E=>L(y(E,f,T,x)),R,ee;d.ori==0?(R\
=yr,ee=Mh):(R=br,ee=Th);let F=d.dir*(d.ori==0?1:-1),ie={stroke:new Path2D,fi\
ll:null,clip:null,band:null,gaps:null,flags:gr},Y=ie.stroke,le=!1;if(i-r>=P*\
4){let E=Q=>n.posToVal(Q,d.key,!0),oe=null,K=null,ge,G,Dt,Ie=_(l[F==1?r:i]),\
be=_(l[r]),Te=_(l[i]),ce=E(F==1?be+1:Te-1);for(let Q=F==1?r:i;Q>=r&&Q<=i;Q+=\
F){let nt=l[Q],qe=(F==1?nt<ce:nt>ce)?Ie:_(nt),Pe=u[Q];qe==Ie?Pe!=null?(G=Pe,\
oe==null?(R(Y,qe,j(G)),ge=oe=K=G):G<oe?oe=G:G>K&&(K=G)):Pe===null&&(le=!0):(\
oe!=null&&ee(Y,Ie,j(oe),j(K),j(ge),j(G)),Pe!=null?(G=Pe,R(Y,qe,j(G)),oe=K=ge\
=G):(oe=K=null,Pe===null&&(le=!0)),Ie=qe,ce=E(Ie+F))}oe!=null&&oe!=K&&Dt!=Ie\
&&ee(Y,Ie,j(oe),j(K),j(ge),j(G))}else for(let E=F==1?r:i;E>=r&&E<=i;E+=F){le\
t oe=u[E];oe===null?le=!0:oe!=null&&R(Y,_(l[E]),j(oe))}let[D,X]=el(n,o);if(a\
.fill!=null||D!=0){let E=ie.fill=new Path2D(Y),oe=a.fillTo(n,o,a.min,a.max,D\
),K=j(oe),ge=_(l[r]),G=_(l[i]);F==-1&&([G,ge]=[ge,G]),R(E,G,K),R(E,ge,K)}if(\
!a.spanGaps){let E=[];le&&E.push(...tl(l,u,r,i,F,_,t)),ie.gaps=E=a.gaps(n,o,\
r,i,E),ie.clip=Zs(E,d.ori,b,x,P,T)}return X!=0&&(ie.band=X==2?[qn(n,o,r,i,Y,\
-1),qn(n,o,r,i,Y,1)]:qn(n,o,r,i,Y,X)),ie})}function Rh(e){let t=_e(e.align,1\
),n=_e(e.ascDesc,!1),o=_e(e.alignGaps,0),r=_e(e.extend,!1);return(i,a,l,u)=>\
Co(i,a,(d,f,p,y,b,x,P,T,L,_,j)=>{[l,u]=Gs(p,l,u);let R=d.pxRound,{left:ee,wi\
dth:F}=i.bbox,ie=be=>R(x(be,y,_,T)),Y=be=>R(P(be,b,j,L)),le=y.ori==0?yr:br,U\
={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:gr},D=U.st\
roke,X=y.dir*(y.ori==0?1:-1),E=Y(p[X==1?l:u]),oe=ie(f[X==1?l:u]),K=oe,ge=oe;\
r&&t==-1&&(ge=ee,le(D,ge,E)),le(D,oe,E);for(let be=X==1?l:u;be>=l&&be<=u;be+\
=X){let Te=p[be];if(Te==null)continue;let ce=ie(f[be]),Q=Y(Te);t==1?le(D,ce,\
E):le(D,K,Q),le(D,ce,Q),E=Q,K=ce}let G=K;r&&t==1&&(G=ee+F,le(D,G,E));let[Dt,\
Ie]=el(i,a);if(d.fill!=null||Dt!=0){let be=U.fill=new Path2D(D),Te=d.fillTo(\
i,a,d.min,d.max,Dt),ce=Y(Te);le(be,G,ce),le(be,ge,ce)}if(!d.spanGaps){let be\
=[];be.push(...tl(f,p,l,u,X,ie,o));let Te=d.width*Se/2,ce=n||t==1?Te:-Te,Q=n\
||t==-1?-Te:Te;be.forEach(nt=>{nt[0]+=ce,nt[1]+=Q}),U.gaps=be=d.gaps(i,a,l,u\
,be),U.clip=Zs(be,y.ori,T,L,_,j)}return Ie!=0&&(U.band=Ie==2?[qn(i,a,l,u,D,-\
1),qn(i,a,l,u,D,1)]:qn(i,a,l,u,D,Ie)),U})}function hd(e,t,n,o,r,i,a=Oe){if(e\
.length>1){let l=null;for(let u=0,d=1/0;u<e.length;u++)if(t[u]!==void 0){if(\
l!=null){let f=lt(e[u]-e[l]);f<d&&(d=f,a=lt(n(e[u],o,r,i)-n(e[l],o,r,i)))}l=\
u}}return a}function Nh(e){e=e||Yr;let t=_e(e.size,[.6,Oe,1]),n=e.align||0,o\
=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="number"?[r,0]:r;let i=pe(r),\
a=1-t[0],l=_e(t[1],Oe),u=_e(t[2],1),d=_e(e.disp,Yr),f=_e(e.each,b=>{}),{fill\
:p,stroke:y}=d;return(b,x,P,T)=>Co(b,x,(L,_,j,R,ee,F,ie,Y,le,U,D)=>{let X=L.\
pxRound,E=n,oe=o*Se,K=l*Se,ge=u*Se,G,Dt;R.ori==0?[G,Dt]=i(b,x):[Dt,G]=i(b,x)\
;let Ie=R.dir*(R.ori==0?1:-1),be=R.ori==0?ti:nl,Te=R.ori==0?f:(I,je,ot,Do,io\
,vn,ao)=>{f(I,je,ot,io,Do,ao,vn)},ce=_e(b.bands,Ua).find(I=>I.series[0]==x),\
Q=ce!=null?ce.dir:0,nt=L.fillTo(b,x,L.min,L.max,Q),Ct=X(ie(nt,ee,D,le)),qe,P\
e,an,Vt=U,Qe=X(L.width*Se),bn=!1,Nn=null,Kt=null,Hn=null,No=null;p!=null&&(Q\
e==0||y!=null)&&(bn=!0,Nn=p.values(b,x,P,T),Kt=new Map,new Set(Nn).forEach(I\
=>{I!=null&&Kt.set(I,new Path2D)}),Qe>0&&(Hn=y.values(b,x,P,T),No=new Map,ne\
w Set(Hn).forEach(I=>{I!=null&&No.set(I,new Path2D)})));let{x0:Lo,size:kr}=d\
;if(Lo!=null&&kr!=null){E=1,_=Lo.values(b,x,P,T),Lo.unit==2&&(_=_.map(ot=>b.\
posToVal(Y+ot*U,R.key,!0)));let I=kr.values(b,x,P,T);kr.unit==2?Pe=I[0]*U:Pe\
=F(I[0],R,U,Y)-F(0,R,U,Y),Vt=hd(_,j,F,R,U,Y,Vt),an=Vt-Pe+oe}else Vt=hd(_,j,F\
,R,U,Y,Vt),an=Vt*a+oe,Pe=Vt-an;an<1&&(an=0),Qe>=Pe/2&&(Qe=0),an<5&&(X=Pd);le\
t is=an>0,ro=Vt-an-(is?Qe:0);Pe=X(Ea(ro,ge,K)),qe=(E==0?Pe/2:E==Ie?0:Pe)-E*I\
e*((E==0?oe/2:0)+(is?Qe/2:0));let Mt={stroke:null,fill:null,clip:null,band:n\
ull,gaps:null,flags:0},Oo=bn?null:new Path2D,Ln=null;if(ce!=null)Ln=b.data[c\
e.series[1]];else{let{y0:I,y1:je}=d;I!=null&&je!=null&&(j=je.values(b,x,P,T)\
,Ln=I.values(b,x,P,T))}let so=G*Pe,ue=Dt*Pe;for(let I=Ie==1?P:T;I>=P&&I<=T;I\
+=Ie){let je=j[I];if(je==null)continue;if(Ln!=null){let jt=Ln[I]??0;if(je-jt\
==0)continue;Ct=ie(jt,ee,D,le)}let ot=R.distr!=2||d!=null?_[I]:I,Do=F(ot,R,U\
,Y),io=ie(_e(je,nt),ee,D,le),vn=X(Do-qe),ao=X(Ot(io,Ct)),Ft=X(hn(io,Ct)),Yt=\
ao-Ft;if(je!=null){let jt=je<0?ue:so,ln=je<0?so:ue;bn?(Qe>0&&Hn[I]!=null&&be\
(No.get(Hn[I]),vn,Ft+Gt(Qe/2),Pe,Ot(0,Yt-Qe),jt,ln),Nn[I]!=null&&be(Kt.get(N\
n[I]),vn,Ft+Gt(Qe/2),Pe,Ot(0,Yt-Qe),jt,ln)):be(Oo,vn,Ft+Gt(Qe/2),Pe,Ot(0,Yt-\
Qe),jt,ln),Te(b,x,I,vn-Qe/2,Ft,Pe+Qe,Yt)}}return Qe>0?Mt.stroke=bn?No:Oo:bn|\
|(Mt._fill=L.width==0?L._fill:L._stroke??L._fill,Mt.width=0),Mt.fill=bn?Kt:O\
o,Mt})}function Lh(e,t){let n=_e(t?.alignGaps,0);return(o,r,i,a)=>Co(o,r,(l,\
u,d,f,p,y,b,x,P,T,L)=>{[i,a]=Gs(d,i,a);let _=l.pxRound,j=G=>_(y(G,f,T,x)),R=\
G=>_(b(G,p,L,P)),ee,F,ie;f.ori==0?(ee=Xs,ie=yr,F=Zd):(ee=ei,ie=br,F=Xd);let \
Y=f.dir*(f.ori==0?1:-1),le=j(u[Y==1?i:a]),U=le,D=[],X=[];for(let G=Y==1?i:a;\
G>=i&&G<=a;G+=Y)if(d[G]!=null){let Ie=u[G],be=j(Ie);D.push(U=be),X.push(R(d[\
G]))}let E={stroke:e(D,X,ee,ie,F,_),fill:null,clip:null,band:null,gaps:null,\
flags:gr},oe=E.stroke,[K,ge]=el(o,r);if(l.fill!=null||K!=0){let G=E.fill=new\
 Path2D(oe),Dt=l.fillTo(o,r,l.min,l.max,K),Ie=R(Dt);ie(G,U,Ie),ie(G,le,Ie)}i\
f(!l.spanGaps){let G=[];G.push(...tl(u,d,i,a,Y,j,n)),E.gaps=G=l.gaps(o,r,i,a\
,G),E.clip=Zs(G,f.ori,x,P,T,L)}return ge!=0&&(E.band=ge==2?[qn(o,r,i,a,oe,-1\
),qn(o,r,i,a,oe,1)]:qn(o,r,i,a,oe,ge)),E})}function Oh(e){return Lh(Dh,e)}fu\
nction Dh(e,t,n,o,r,i){let a=e.length;if(a<2)return null;let l=new Path2D;if\
(n(l,e[0],t[0]),a==2)o(l,e[1],t[1]);else{let u=Array(a),d=Array(a-1),f=Array\
(a-1),p=Array(a-1);for(let y=0;y<a-1;y++)f[y]=t[y+1]-t[y],p[y]=e[y+1]-e[y],d\
[y]=f[y]/p[y];u[0]=d[0];for(let y=1;y<a-1;y++)d[y]===0||d[y-1]===0||d[y-1]>0\
!=d[y]>0?u[y]=0:(u[y]=3*(p[y-1]+p[y])/((2*p[y]+p[y-1])/d[y-1]+(p[y]+2*p[y-1]\
)/d[y]),isFinite(u[y])||(u[y]=0));u[a-1]=d[a-2];for(let y=0;y<a-1;y++)r(l,e[\
y]+p[y]/3,t[y]+u[y]*p[y]/3,e[y+1]-p[y]/3,t[y+1]-u[y+1]*p[y]/3,e[y+1],t[y+1])\
}return l}var qa=new Set;function yd(){for(let e of qa)e.syncRect(!0)}hr&&(S\
o(mg,dr,yd),So(pg,dr,yd,!0),So(zs,dr,()=>{xt.pxRatio=Se}));var jh=nf(),$h=ef\
();function bd(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].conca\
t(e.slice(1))).map((i,a)=>Ha(i,a,t,n))}function Ah(e,t){return e.map((n,o)=>\
o==0?{}:tt({},t,n))}function Ha(e,t,n,o){return tt({},t==0?n:o,e)}function o\
f(e,t,n){return t==null?mr:[t,n]}var Eh=of;function Vh(e,t,n){return t==null\
?mr:Ws(t,n,Ba,!0)}function rf(e,t,n,o){return t==null?mr:Us(t,n,e.scales[o].\
log,!1)}var Fh=rf;function sf(e,t,n,o){return t==null?mr:Wa(t,n,e.scales[o].\
log,!1)}var Ih=sf;function qh(e,t,n,o,r){let i=Ot(Kc(e),Kc(t)),a=t-e,l=gn(r/\
o*a,n);do{let u=n[l],d=o*u/a;if(d>=r&&i+(u<5?no.get(u):0)<=17)return[u,d]}wh\
ile(++l<n.length);return[0,0]}function vd(e){let t,n;return e=e.replace(/(\\\
d+)px/,(o,r)=>(t=at((n=+r)*Se))+"px"),[e,t,n]}function Hh(e){e.show&&[e.font\
,e.labelFont].forEach(t=>{let n=De(t[2]*Se,1);t[0]=t[0].replace(/[0-9.]+px/,\
n+"px"),t[1]=n})}function xt(e,t,n){let o={mode:_e(e.mode,1)},r=o.mode;funct\
ion i(c,m,g,h){let v=m.valToPct(c);return h+g*(m.dir==-1?1-v:v)}function a(c\
,m,g,h){let v=m.valToPct(c);return h+g*(m.dir==-1?v:1-v)}function l(c,m,g,h)\
{return m.ori==0?i(c,m,g,h):a(c,m,g,h)}o.valToPosH=i,o.valToPosV=a;let u=!1;\
o.status=0;let d=o.root=rn(Up);if(e.id!=null&&(d.id=e.id),Bt(d,e.class),e.ti\
tle){let c=rn(Zp,d);c.textContent=e.title}let f=pn("canvas"),p=o.ctx=f.getCo\
ntext("2d"),y=rn(Xp,d);So("click",y,c=>{c.target===x&&($e!=Qo||He!=zo)&&bt.c\
lick(o,c)},!0);let b=o.under=rn(eg,y);y.appendChild(f);let x=o.over=rn(tg,y)\
;e=pr(e);let P=+_e(e.pxAlign,1),T=gd(P);(e.plugins||[]).forEach(c=>{c.opts&&\
(e=c.opts(o,e)||e)});let L=e.ms||.001,_=o.series=r==1?bd(e.series||[],ld,md,\
!1):Ah(e.series||[null],fd),j=o.axes=bd(e.axes||[],ad,cd,!0),R=o.scales={},e\
e=o.bands=e.bands||[];ee.forEach(c=>{c.fill=pe(c.fill||null),c.dir=_e(c.dir,\
-1)});let F=r==2?_[1].facets[0].scale:_[0].scale,ie={axes:Em,series:Om},Y=(e\
.drawOrder||["axes","series"]).map(c=>ie[c]);function le(c){let m=c.distr==3\
?g=>In(g>0?g:c.clamp(o,g,c.min,c.max,c.key)):c.distr==4?g=>Ra(g,c.asinh):c.d\
istr==100?g=>c.fwd(g):g=>g;return g=>{let h=m(g),{_min:v,_max:w}=c,C=w-v;ret\
urn(h-v)/C}}function U(c){let m=R[c];if(m==null){let g=(e.scales||Yr)[c]||Yr\
;if(g.from!=null){U(g.from);let h=tt({},R[g.from],g,{key:c});h.valToPct=le(h\
),R[c]=h}else{m=R[c]=tt({},c==F?Bd:Sh,g),m.key=c;let h=m.time,v=m.range,w=to\
(v);if((c!=F||r==2&&!h)&&(w&&(v[0]==null||v[1]==null)&&(v={min:v[0]==null?Bc\
:{mode:1,hard:v[0],soft:v[0]},max:v[1]==null?Bc:{mode:1,hard:v[1],soft:v[1]}\
},w=!1),!w&&Ys(v))){let C=v;v=(N,O,$)=>O==null?mr:Ws(O,$,C)}m.range=pe(v||(h\
?Eh:c==F?m.distr==3?Fh:m.distr==4?Ih:of:m.distr==3?rf:m.distr==4?sf:Vh)),m.a\
uto=pe(w?!1:m.auto),m.clamp=pe(m.clamp||kh),m._min=m._max=null,m.valToPct=le\
(m)}}}U("x"),U("y"),r==1&&_.forEach(c=>{U(c.scale)}),j.forEach(c=>{U(c.scale\
)});for(let c in e.scales)U(c);let D=R[F],X=D.distr,E,oe;D.ori==0?(Bt(d,Kp),\
E=i,oe=a):(Bt(d,Yp),E=a,oe=i);let K={};for(let c in R){let m=R[c];(m.min!=nu\
ll||m.max!=null)&&(K[c]={min:m.min,max:m.max},m.min=m.max=null)}let ge=e.tzD\
ate||(c=>new Date(at(c/L))),G=e.fmtDate||Ka,Dt=L==1?Kg(ge):Xg(ge),Ie=rd(ge,o\
d(L==1?Ug:Zg,G)),be=id(ge,sd(th,G)),Te=[],ce=o.legend=tt({},rh,e.legend),Q=o\
.cursor=tt({},ch,{drag:{y:r==2}},e.cursor),nt=ce.show,Ct=Q.show,qe=ce.marker\
s;ce.idxs=Te,qe.width=pe(qe.width),qe.dash=pe(qe.dash),qe.stroke=pe(qe.strok\
e),qe.fill=pe(qe.fill);let Pe,an,Vt,Qe=[],bn=[],Nn,Kt=!1,Hn={};if(ce.live){l\
et c=_[1]?_[1].values:null;Kt=c!=null,Nn=Kt?c(o,1,0):{_:0};for(let m in Nn)H\
n[m]=Qa}if(nt)if(Pe=pn("table",ag,d),Vt=pn("tbody",null,Pe),ce.mount(o,Pe),K\
t){an=pn("thead",null,Pe,Vt);let c=pn("tr",null,an);pn("th",null,c);for(var \
No in Nn)pn("th",jc,c).textContent=No}else Bt(Pe,ug),ce.live&&Bt(Pe,lg);let \
Lo={show:!0},kr={show:!1};function is(c,m){if(m==0&&(Kt||!ce.live||r==2))ret\
urn mr;let g=[],h=pn("tr",cg,Vt,Vt.childNodes[m]);Bt(h,c.class),c.show||Bt(h\
,ko);let v=pn("th",null,h);if(qe.show){let N=rn(dg,v);if(m>0){let O=qe.width\
(o,m);O&&(N.style.border=O+"px "+qe.dash(o,m)+" "+qe.stroke(o,m)),N.style.ba\
ckground=qe.fill(o,m)}}let w=rn(jc,v);c.label instanceof HTMLElement?w.appen\
dChild(c.label):w.textContent=c.label,m>0&&(qe.show||(w.style.color=c.width>\
0?qe.stroke(o,m):qe.fill(o,m)),Mt("click",v,N=>{if(Q._lock)return;uo(N);let \
O=_.indexOf(c);if((N.ctrlKey||N.metaKey)!=ce.isolate){let $=_.some((V,q)=>q>\
0&&q!=O&&V.show);_.forEach((V,q)=>{q>0&&_n(q,$?q==O?Lo:kr:Lo,!0,et.setSeries\
)})}else _n(O,{show:!c.show},!0,et.setSeries)},!1),$o&&Mt(Vc,v,N=>{Q._lock||\
(uo(N),_n(_.indexOf(c),Bo,!0,et.setSeries))},!1));for(var C in Nn){let N=pn(\
"td",fg,h);N.textContent="--",g.push(N)}return[h,g]}let ro=new Map;function \
Mt(c,m,g,h=!0){let v=ro.get(m)||{},w=Q.bind[c](o,m,g,h);w&&(So(c,m,v[c]=w),r\
o.set(m,v))}function Oo(c,m,g){let h=ro.get(m)||{};for(let v in h)(c==null||\
v==c)&&(Aa(v,m,h[v]),delete h[v]);c==null&&ro.delete(m)}let Ln=0,so=0,ue=0,I\
=0,je=0,ot=0,Do=je,io=ot,vn=ue,ao=I,Ft=0,Yt=0,jt=0,ln=0;o.bbox={};let Ri=!1,\
as=!1,jo=!1,lo=!1,ls=!1,Zt=!1;function Ni(c,m,g){(g||c!=o.width||m!=o.height\
)&&kl(c,m),Io(!1),jo=!0,as=!0,qo()}function kl(c,m){o.width=Ln=ue=c,o.height\
=so=I=m,je=ot=0,Pm(),Cm();let g=o.bbox;Ft=g.left=_o(je*Se,.5),Yt=g.top=_o(ot\
*Se,.5),jt=g.width=_o(ue*Se,.5),ln=g.height=_o(I*Se,.5)}let xm=3;function km\
(){let c=!1,m=0;for(;!c;){m++;let g=$m(m),h=Am(m);c=m==xm||g&&h,c||(kl(o.wid\
th,o.height),as=!0)}}function Sm({width:c,height:m}){Ni(c,m)}o.setSize=Sm;fu\
nction Pm(){let c=!1,m=!1,g=!1,h=!1;j.forEach((v,w)=>{if(v.show&&v._show){le\
t{side:C,_size:N}=v,O=C%2,$=v.label!=null?v.labelSize:0,V=N+$;V>0&&(O?(ue-=V\
,C==3?(je+=V,h=!0):g=!0):(I-=V,C==0?(ot+=V,c=!0):m=!0))}}),co[0]=c,co[1]=g,c\
o[2]=m,co[3]=h,ue-=Jn[1]+Jn[3],je+=Jn[3],I-=Jn[2]+Jn[0],ot+=Jn[0]}function C\
m(){let c=je+ue,m=ot+I,g=je,h=ot;function v(w,C){switch(w){case 1:return c+=\
C,c-C;case 2:return m+=C,m-C;case 3:return g-=C,g+C;case 0:return h-=C,h+C}}\
j.forEach((w,C)=>{if(w.show&&w._show){let N=w.side;w._pos=v(N,w._size),w.lab\
el!=null&&(w._lpos=v(N,w.labelSize))}})}if(Q.dataIdx==null){let c=Q.hover,m=\
c.skip=new Set(c.skip??[]);m.add(void 0);let g=c.prox=pe(c.prox),h=c.bias??=\
0;Q.dataIdx=(v,w,C,N)=>{if(w==0)return C;let O=C,$=g(v,w,C,N)??Oe,V=$>=0&&$<\
Oe,q=D.ori==0?ue:I,se=Q.left,xe=t[0],ve=t[w];if(m.has(ve[C])){O=null;let de=\
null,te=null,z;if(h==0||h==-1)for(z=C;de==null&&z-- >0;)m.has(ve[z])||(de=z)\
;if(h==0||h==1)for(z=C;te==null&&z++<ve.length;)m.has(ve[z])||(te=z);if(de!=\
null||te!=null)if(V){let Ee=de==null?-1/0:E(xe[de],D,q,0),Be=te==null?1/0:E(\
xe[te],D,q,0),pt=se-Ee,Re=Be-se;pt<=Re?pt<=$&&(O=de):Re<=$&&(O=te)}else O=te\
==null?de:de==null?te:C-de<=te-C?de:te}else V&&lt(se-E(xe[C],D,q,0))>$&&(O=n\
ull);return O}}let uo=c=>{Q.event=c};Q.idxs=Te,Q._lock=!1;let kt=Q.points;kt\
.show=pe(kt.show),kt.size=pe(kt.size),kt.stroke=pe(kt.stroke),kt.width=pe(kt\
.width),kt.fill=pe(kt.fill);let wn=o.focus=tt({},e.focus||{alpha:.3},Q.focus\
),$o=wn.prox>=0,Ao=$o&&kt.one,Xt=[],Eo=[],Vo=[];function Sl(c,m){let g=kt.sh\
ow(o,m);if(g instanceof HTMLElement)return Bt(g,ig),Bt(g,c.class),Mn(g,-10,-\
10,ue,I),x.insertBefore(g,Xt[m]),g}function Pl(c,m){if(r==1||m>0){let g=r==1\
&&R[c.scale].time,h=c.value;c.value=g?Xc(h)?id(ge,sd(h,G)):h||be:h||wh,c.lab\
el=c.label||(g?fh:dh)}if(Ao||m>0){c.width=c.width==null?1:c.width,c.paths=c.\
paths||jh||Sg,c.fillTo=pe(c.fillTo||Ph),c.pxAlign=+_e(c.pxAlign,P),c.pxRound\
=gd(c.pxAlign),c.stroke=pe(c.stroke||null),c.fill=pe(c.fill||null),c._stroke\
=c._fill=c._paths=c._focus=null;let g=_h(Ot(1,c.width),1),h=c.points=tt({},{\
size:g,width:Ot(1,g*.2),stroke:c.stroke,space:g*2,paths:$h,_stroke:null,_fil\
l:null},c.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),\
h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=c.pxAlign}if(nt){let g=i\
s(c,m);Qe.splice(m,0,g[0]),bn.splice(m,0,g[1]),ce.values.push(null)}if(Ct){T\
e.splice(m,0,null);let g=null;Ao?m==0&&(g=Sl(c,m)):m>0&&(g=Sl(c,m)),Xt.splic\
e(m,0,g),Eo.splice(m,0,0),Vo.splice(m,0,0)}mt("addSeries",m)}function Mm(c,m\
){m=m??_.length,c=r==1?Ha(c,m,ld,md):Ha(c,m,{},fd),_.splice(m,0,c),Pl(_[m],m\
)}o.addSeries=Mm;function Tm(c){if(_.splice(c,1),nt){ce.values.splice(c,1),b\
n.splice(c,1);let m=Qe.splice(c,1)[0];Oo(null,m.firstChild),m.remove()}Ct&&(\
Te.splice(c,1),Xt.splice(c,1)[0].remove(),Eo.splice(c,1),Vo.splice(c,1)),mt(\
"delSeries",c)}o.delSeries=Tm;let co=[!1,!1,!1,!1];function Rm(c,m){if(c._sh\
ow=c.show,c.show){let g=c.side%2,h=R[c.scale];h==null&&(c.scale=g?_[1].scale\
:F,h=R[c.scale]);let v=h.time;c.size=pe(c.size),c.space=pe(c.space),c.rotate\
=pe(c.rotate),to(c.incrs)&&c.incrs.forEach(C=>{!no.has(C)&&no.set(C,Td(C))})\
,c.incrs=pe(c.incrs||(h.distr==2?Wg:v?L==1?Gg:Yg:xo)),c.splits=pe(c.splits||\
(v&&h.distr==1?Dt:h.distr==3?Va:h.distr==4?gh:ph)),c.stroke=pe(c.stroke),c.g\
rid.stroke=pe(c.grid.stroke),c.ticks.stroke=pe(c.ticks.stroke),c.border.stro\
ke=pe(c.border.stroke);let w=c.values;c.values=to(w)&&!to(w[0])?pe(w):v?to(w\
)?rd(ge,od(w,G)):Xc(w)?eh(ge,w):w||Ie:w||mh,c.filter=pe(c.filter||(h.distr>=\
3&&h.log==10?bh:h.distr==3&&h.log==2?vh:Cd)),c.font=vd(c.font),c.labelFont=v\
d(c.labelFont),c._size=c.size(o,null,m,0),c._space=c._rotate=c._incrs=c._fou\
nd=c._splits=c._values=null,c._size>0&&(co[m]=!0,c._el=rn(ng,y))}}function S\
r(c,m,g,h){let[v,w,C,N]=g,O=m%2,$=0;return O==0&&(N||w)&&($=m==0&&!v||m==2&&\
!C?at(ad.size/3):0),O==1&&(v||C)&&($=m==1&&!w||m==3&&!N?at(cd.size/2):0),$}l\
et Cl=o.padding=(e.padding||[Sr,Sr,Sr,Sr]).map(c=>pe(_e(c,Sr))),Jn=o._paddin\
g=Cl.map((c,m)=>c(o,m,co,0)),yt,ut=null,ct=null,us=r==1?_[0].idxs:null,un=nu\
ll,Pr=!1;function Ml(c,m){if(t=c??[],o.data=o._data=t,r==2){yt=0;for(let g=1\
;g<_.length;g++)yt+=t[g][0].length}else{t.length==0&&(o.data=o._data=t=[[]])\
,un=t[0],yt=un.length;let g=t;if(X==2){g=t.slice();let h=g[0]=Array(yt);for(\
let v=0;v<yt;v++)h[v]=v}o._data=t=g}if(Io(!0),mt("setData"),X==2&&(jo=!0),m!\
==!1){let g=D;g.auto(o,Pr)?Li():zn(F,g.min,g.max),lo=lo||Q.left>=0,Zt=!0,qo(\
)}}o.setData=Ml;function Li(){Pr=!0;let c,m;r==1&&(yt>0?(ut=us[0]=0,ct=us[1]\
=yt-1,c=t[0][ut],m=t[0][ct],X==2?(c=ut,m=ct):c==m&&(X==3?[c,m]=Us(c,c,D.log,\
!1):X==4?[c,m]=Wa(c,c,D.log,!1):D.time?m=c+at(86400/L):[c,m]=Ws(c,m,Ba,!0)))\
:(ut=us[0]=c=null,ct=us[1]=m=null)),zn(F,c,m)}let cs,Fo,Oi,Di,ji,$i,Ai,Ei,Vi\
,$t;function Tl(c,m,g,h,v,w){c??=Ac,g??=Ua,h??="butt",v??=Ac,w??="round",c!=\
cs&&(p.strokeStyle=cs=c),v!=Fo&&(p.fillStyle=Fo=v),m!=Oi&&(p.lineWidth=Oi=m)\
,w!=ji&&(p.lineJoin=ji=w),h!=$i&&(p.lineCap=$i=h),g!=Di&&p.setLineDash(Di=g)\
}function Rl(c,m,g,h){m!=Fo&&(p.fillStyle=Fo=m),c!=Ai&&(p.font=Ai=c),g!=Ei&&\
(p.textAlign=Ei=g),h!=Vi&&(p.textBaseline=Vi=h)}function Fi(c,m,g,h,v=0){if(\
h.length>0&&c.auto(o,Pr)&&(m==null||m.min==null)){let w=_e(ut,0),C=_e(ct,h.l\
ength-1),N=g.min==null?bg(h,w,C,v,c.distr==3):[g.min,g.max];c.min=hn(c.min,g\
.min=N[0]),c.max=Ot(c.max,g.max=N[1])}}let Nl={min:null,max:null};function N\
m(){for(let h in R){let v=R[h];K[h]==null&&(v.min==null||K[F]!=null&&v.auto(\
o,Pr))&&(K[h]=Nl)}for(let h in R){let v=R[h];K[h]==null&&v.from!=null&&K[v.f\
rom]!=null&&(K[h]=Nl)}K[F]!=null&&Io(!0);let c={};for(let h in K){let v=K[h]\
;if(v!=null){let w=c[h]=pr(R[h],Mg);if(v.min!=null)tt(w,v);else if(h!=F||r==\
2)if(yt==0&&w.from==null){let C=w.range(o,null,null,h);w.min=C[0],w.max=C[1]\
}else w.min=Oe,w.max=-Oe}}if(yt>0){_.forEach((h,v)=>{if(r==1){let w=h.scale,\
C=K[w];if(C==null)return;let N=c[w];if(v==0){let O=N.range(o,N.min,N.max,w);\
N.min=O[0],N.max=O[1],ut=gn(N.min,t[0]),ct=gn(N.max,t[0]),ct-ut>1&&(t[0][ut]\
<N.min&&ut++,t[0][ct]>N.max&&ct--),h.min=un[ut],h.max=un[ct]}else h.show&&h.\
auto&&Fi(N,C,h,t[v],h.sorted);h.idxs[0]=ut,h.idxs[1]=ct}else if(v>0&&h.show&\
&h.auto){let[w,C]=h.facets,N=w.scale,O=C.scale,[$,V]=t[v],q=c[N],se=c[O];q!=\
null&&Fi(q,K[N],w,$,w.sorted),se!=null&&Fi(se,K[O],C,V,C.sorted),h.min=C.min\
,h.max=C.max}});for(let h in c){let v=c[h],w=K[h];if(v.from==null&&(w==null|\
|w.min==null)){let C=v.range(o,v.min==Oe?null:v.min,v.max==-Oe?null:v.max,h)\
;v.min=C[0],v.max=C[1]}}}for(let h in c){let v=c[h];if(v.from!=null){let w=c\
[v.from];if(w.min==null)v.min=v.max=null;else{let C=v.range(o,w.min,w.max,h)\
;v.min=C[0],v.max=C[1]}}}let m={},g=!1;for(let h in c){let v=c[h],w=R[h];if(\
w.min!=v.min||w.max!=v.max){w.min=v.min,w.max=v.max;let C=w.distr;w._min=C==\
3?In(w.min):C==4?Ra(w.min,w.asinh):C==100?w.fwd(w.min):w.min,w._max=C==3?In(\
w.max):C==4?Ra(w.max,w.asinh):C==100?w.fwd(w.max):w.max,m[h]=g=!0}}if(g){_.f\
orEach((h,v)=>{r==2?v>0&&m.y&&(h._paths=null):m[h.scale]&&(h._paths=null)});\
for(let h in m)jo=!0,mt("setScale",h);Ct&&Q.left>=0&&(lo=Zt=!0)}for(let h in\
 K)K[h]=null}function Lm(c){let m=Ea(ut-1,0,yt-1),g=Ea(ct+1,0,yt-1);for(;c[m\
]==null&&m>0;)m--;for(;c[g]==null&&g<yt-1;)g++;return[m,g]}function Om(){if(\
yt>0){let c=_.some(m=>m._focus)&&$t!=wn.alpha;c&&(p.globalAlpha=$t=wn.alpha)\
,_.forEach((m,g)=>{if(g>0&&m.show&&(Ll(g,!1),Ll(g,!0),m._paths==null)){let h\
=$t;$t!=m.alpha&&(p.globalAlpha=$t=m.alpha);let v=r==2?[0,t[g][0].length-1]:\
Lm(t[g]);m._paths=m.paths(o,g,v[0],v[1]),$t!=h&&(p.globalAlpha=$t=h)}}),_.fo\
rEach((m,g)=>{if(g>0&&m.show){let h=$t;$t!=m.alpha&&(p.globalAlpha=$t=m.alph\
a),m._paths!=null&&Ol(g,!1);{let v=m._paths!=null?m._paths.gaps:null,w=m.poi\
nts.show(o,g,ut,ct,v),C=m.points.filter(o,g,w,v);(w||C)&&(m.points._paths=m.\
points.paths(o,g,ut,ct,C),Ol(g,!0))}$t!=h&&(p.globalAlpha=$t=h),mt("drawSeri\
es",g)}}),c&&(p.globalAlpha=$t=1)}}function Ll(c,m){let g=m?_[c].points:_[c]\
;g._stroke=g.stroke(o,c),g._fill=g.fill(o,c)}function Ol(c,m){let g=m?_[c].p\
oints:_[c],{stroke:h,fill:v,clip:w,flags:C,_stroke:N=g._stroke,_fill:O=g._fi\
ll,_width:$=g.width}=g._paths;$=De($*Se,3);let V=null,q=$%2/2;m&&O==null&&(O\
=$>0?"#fff":N);let se=g.pxAlign==1&&q>0;if(se&&p.translate(q,q),!m){let xe=F\
t-$/2,ve=Yt-$/2,de=jt+$,te=ln+$;V=new Path2D,V.rect(xe,ve,de,te)}m?Ii(N,$,g.\
dash,g.cap,O,h,v,C,w):Dm(c,N,$,g.dash,g.cap,O,h,v,C,V,w),se&&p.translate(-q,\
-q)}function Dm(c,m,g,h,v,w,C,N,O,$,V){let q=!1;O!=0&&ee.forEach((se,xe)=>{i\
f(se.series[0]==c){let ve=_[se.series[1]],de=t[se.series[1]],te=(ve._paths||\
Yr).band;to(te)&&(te=se.dir==1?te[0]:te[1]);let z,Ee=null;ve.show&&te&&wg(de\
,ut,ct)?(Ee=se.fill(o,xe)||w,z=ve._paths.clip):te=null,Ii(m,g,h,v,Ee,C,N,O,$\
,V,z,te),q=!0}}),q||Ii(m,g,h,v,w,C,N,O,$,V)}let Dl=gr|Ia;function Ii(c,m,g,h\
,v,w,C,N,O,$,V,q){Tl(c,m,g,h,v),(O||$||q)&&(p.save(),O&&p.clip(O),$&&p.clip(\
$)),q?(N&Dl)==Dl?(p.clip(q),V&&p.clip(V),fs(v,C),ds(c,w,m)):N&Ia?(fs(v,C),p.\
clip(q),ds(c,w,m)):N&gr&&(p.save(),p.clip(q),V&&p.clip(V),fs(v,C),p.restore(\
),ds(c,w,m)):(fs(v,C),ds(c,w,m)),(O||$||q)&&p.restore()}function ds(c,m,g){g\
>0&&(m instanceof Map?m.forEach((h,v)=>{p.strokeStyle=cs=v,p.stroke(h)}):m!=\
null&&c&&p.stroke(m))}function fs(c,m){m instanceof Map?m.forEach((g,h)=>{p.\
fillStyle=Fo=h,p.fill(g)}):m!=null&&c&&p.fill(m)}function jm(c,m,g,h){let v=\
j[c],w;if(h<=0)w=[0,0];else{let C=v._space=v.space(o,c,m,g,h),N=v._incrs=v.i\
ncrs(o,c,m,g,h,C);w=qh(m,g,N,h,C)}return v._found=w}function qi(c,m,g,h,v,w,\
C,N,O,$){let V=C%2/2;P==1&&p.translate(V,V),Tl(N,C,O,$,N),p.beginPath();let \
q,se,xe,ve,de=v+(h==0||h==3?-w:w);g==0?(se=v,ve=de):(q=v,xe=de);for(let te=0\
;te<c.length;te++)m[te]!=null&&(g==0?q=xe=c[te]:se=ve=c[te],p.moveTo(q,se),p\
.lineTo(xe,ve));p.stroke(),P==1&&p.translate(-V,-V)}function $m(c){let m=!0;\
return j.forEach((g,h)=>{if(!g.show)return;let v=R[g.scale];if(v.min==null){\
g._show&&(m=!1,g._show=!1,Io(!1));return}else g._show||(m=!1,g._show=!0,Io(!\
1));let w=g.side,C=w%2,{min:N,max:O}=v,[$,V]=jm(h,N,O,C==0?ue:I);if(V==0)ret\
urn;let q=v.distr==2,se=g._splits=g.splits(o,h,N,O,$,V,q),xe=v.distr==2?se.m\
ap(z=>un[z]):se,ve=v.distr==2?un[se[1]]-un[se[0]]:$,de=g._values=g.values(o,\
g.filter(o,xe,h,V,ve),h,V,ve);g._rotate=w==2?g.rotate(o,de,h,V):0;let te=g._\
size;g._size=sn(g.size(o,de,h,c)),te!=null&&g._size!=te&&(m=!1)}),m}function\
 Am(c){let m=!0;return Cl.forEach((g,h)=>{let v=g(o,h,co,c);v!=Jn[h]&&(m=!1)\
,Jn[h]=v}),m}function Em(){for(let c=0;c<j.length;c++){let m=j[c];if(!m.show\
||!m._show)continue;let g=m.side,h=g%2,v,w,C=m.stroke(o,c),N=g==0||g==3?-1:1\
,[O,$]=m._found;if(m.label!=null){let Rt=m.labelGap*N,Ht=at((m._lpos+Rt)*Se)\
;Rl(m.labelFont[0],C,"center",g==2?"top":$c),p.save(),h==1?(v=w=0,p.translat\
e(Ht,at(Yt+ln/2)),p.rotate((g==3?-Qs:Qs)/2)):(v=at(Ft+jt/2),w=Ht);let po=Sd(\
m.label)?m.label(o,c,O,$):m.label;p.fillText(po,v,w),p.restore()}if($==0)con\
tinue;let V=R[m.scale],q=h==0?jt:ln,se=h==0?Ft:Yt,xe=m._splits,ve=V.distr==2\
?xe.map(Rt=>un[Rt]):xe,de=V.distr==2?un[xe[1]]-un[xe[0]]:O,te=m.ticks,z=m.bo\
rder,Ee=te.show?te.size:0,Be=at(Ee*Se),pt=at((m.alignTo==2?m._size-Ee-m.gap:\
m.gap)*Se),Re=m._rotate*-Qs/180,Ge=T(m._pos*Se),It=(Be+pt)*N,Tt=Ge+It;w=h==0\
?Tt:0,v=h==1?Tt:0;let en=m.font[0],cn=m.align==1?ur:m.align==2?Ca:Re>0?ur:Re\
<0?Ca:h==0?"center":g==3?Ca:ur,kn=Re||h==1?"middle":g==2?"top":$c;Rl(en,C,cn\
,kn);let qt=m.font[1]*m.lineGap,tn=xe.map(Rt=>T(l(Rt,V,q,se))),dn=m._values;\
for(let Rt=0;Rt<dn.length;Rt++){let Ht=dn[Rt];if(Ht!=null){h==0?v=tn[Rt]:w=t\
n[Rt],Ht=""+Ht;let po=Ht.indexOf(\`
\`)==-1?[Ht]:Ht.split(/\\n/gm);for(let Nt=0;Nt<po.length;Nt++){let Zl=po[Nt]\
;Re?(p.save(),p.translate(v,w+Nt*qt),p.rotate(Re),p.fillText(Zl,0,0),p.resto\
re()):p.fillText(Zl,v,w+Nt*qt)}}}te.show&&qi(tn,te.filter(o,ve,c,$,de),h,g,G\
e,Be,De(te.width*Se,3),te.stroke(o,c),te.dash,te.cap);let Sn=m.grid;Sn.show&\
&qi(tn,Sn.filter(o,ve,c,$,de),h,h==0?2:1,h==0?Yt:Ft,h==0?ln:jt,De(Sn.width*S\
e,3),Sn.stroke(o,c),Sn.dash,Sn.cap),z.show&&qi([Ge],[1],h==0?1:0,h==0?1:2,h=\
=1?Yt:Ft,h==1?ln:jt,De(z.width*Se,3),z.stroke(o,c),z.dash,z.cap)}mt("drawAxe\
s")}function Io(c){_.forEach((m,g)=>{g>0&&(m._paths=null,c&&(r==1?(m.min=nul\
l,m.max=null):m.facets.forEach(h=>{h.min=null,h.max=null})))})}let ms=!1,Hi=\
!1,Cr=[];function Vm(){Hi=!1;for(let c=0;c<Cr.length;c++)mt(...Cr[c]);Cr.len\
gth=0}function qo(){ms||(jg(jl),ms=!0)}function Fm(c,m=!1){ms=!0,Hi=m,c(o),j\
l(),m&&Cr.length>0&&queueMicrotask(Vm)}o.batch=Fm;function jl(){if(Ri&&(Nm()\
,Ri=!1),jo&&(km(),jo=!1),as){if(Fe(b,ur,je),Fe(b,"top",ot),Fe(b,Br,ue),Fe(b,\
Gr,I),Fe(x,ur,je),Fe(x,"top",ot),Fe(x,Br,ue),Fe(x,Gr,I),Fe(y,Br,Ln),Fe(y,Gr,\
so),f.width=at(Ln*Se),f.height=at(so*Se),j.forEach(({_el:c,_show:m,_size:g,_\
pos:h,side:v})=>{if(c!=null)if(m){let w=v===3||v===0?g:0,C=v%2==1;Fe(c,C?"le\
ft":"top",h-w),Fe(c,C?"width":"height",g),Fe(c,C?"top":"left",C?ot:je),Fe(c,\
C?"height":"width",C?I:ue),$a(c,ko)}else Bt(c,ko)}),cs=Fo=Oi=ji=$i=Ai=Ei=Vi=\
Di=null,$t=1,Rr(!0),je!=Do||ot!=io||ue!=vn||I!=ao){Io(!1);let c=ue/vn,m=I/ao\
;if(Ct&&!lo&&Q.left>=0){Q.left*=c,Q.top*=m,Ho&&Mn(Ho,at(Q.left),0,ue,I),Jo&&\
Mn(Jo,0,at(Q.top),ue,I);for(let g=0;g<Xt.length;g++){let h=Xt[g];h!=null&&(E\
o[g]*=c,Vo[g]*=m,Mn(h,sn(Eo[g]),sn(Vo[g]),ue,I))}}if(Ae.show&&!ls&&Ae.left>=\
0&&Ae.width>0){Ae.left*=c,Ae.width*=c,Ae.top*=m,Ae.height*=m;for(let g in Gi\
)Fe(Wo,g,Ae[g])}Do=je,io=ot,vn=ue,ao=I}mt("setSize"),as=!1}Ln>0&&so>0&&(p.cl\
earRect(0,0,f.width,f.height),mt("drawClear"),Y.forEach(c=>c()),mt("draw")),\
Ae.show&&ls&&(ps(Ae),ls=!1),Ct&&lo&&(mo(null,!0,!1),lo=!1),ce.show&&ce.live&\
&Zt&&(Wi(),Zt=!1),u||(u=!0,o.status=1,mt("ready")),Pr=!1,ms=!1}o.redraw=(c,m\
)=>{jo=m||!1,c!==!1?zn(F,D.min,D.max):qo()};function Ji(c,m){let g=R[c];if(g\
.from==null){if(yt==0){let h=g.range(o,m.min,m.max,c);m.min=h[0],m.max=h[1]}\
if(m.min>m.max){let h=m.min;m.min=m.max,m.max=h}if(yt>1&&m.min!=null&&m.max!\
=null&&m.max-m.min<1e-16)return;c==F&&g.distr==2&&yt>0&&(m.min=gn(m.min,t[0]\
),m.max=gn(m.max,t[0]),m.min==m.max&&m.max++),K[c]=m,Ri=!0,qo()}}o.setScale=\
Ji;let Qi,zi,Ho,Jo,$l,Al,Qo,zo,El,Vl,$e,He,Qn=!1,bt=Q.drag,dt=bt.x,ft=bt.y;C\
t&&(Q.x&&(Qi=rn(rg,x)),Q.y&&(zi=rn(sg,x)),D.ori==0?(Ho=Qi,Jo=zi):(Ho=zi,Jo=Q\
i),$e=Q.left,He=Q.top);let Ae=o.select=tt({show:!0,over:!0,left:0,width:0,to\
p:0,height:0},e.select),Wo=Ae.show?rn(og,Ae.over?x:b):null;function ps(c,m){\
if(Ae.show){for(let g in c)Ae[g]=c[g],g in Gi&&Fe(Wo,g,c[g]);m!==!1&&mt("set\
Select")}}o.setSelect=ps;function Im(c){if(_[c].show)nt&&$a(Qe[c],ko);else i\
f(nt&&Bt(Qe[c],ko),Ct){let g=Ao?Xt[0]:Xt[c];g!=null&&Mn(g,-10,-10,ue,I)}}fun\
ction zn(c,m,g){Ji(c,{min:m,max:g})}function _n(c,m,g,h){m.focus!=null&&zm(c\
),m.show!=null&&_.forEach((v,w)=>{w>0&&(c==w||c==null)&&(v.show=m.show,Im(w)\
,r==2?(zn(v.facets[0].scale,null,null),zn(v.facets[1].scale,null,null)):zn(v\
.scale,null,null),qo())}),g!==!1&&mt("setSeries",c,m),h&&Nr("setSeries",o,c,\
m)}o.setSeries=_n;function qm(c,m){tt(ee[c],m)}function Hm(c,m){c.fill=pe(c.\
fill||null),c.dir=_e(c.dir,-1),m=m??ee.length,ee.splice(m,0,c)}function Jm(c\
){c==null?ee.length=0:ee.splice(c,1)}o.addBand=Hm,o.setBand=qm,o.delBand=Jm;\
function Qm(c,m){_[c].alpha=m,Ct&&Xt[c]!=null&&(Xt[c].style.opacity=m),nt&&Q\
e[c]&&(Qe[c].style.opacity=m)}let On,Wn,fo,Bo={focus:!0};function zm(c){if(c\
!=fo){let m=c==null,g=wn.alpha!=1;_.forEach((h,v)=>{if(r==1||v>0){let w=m||v\
==0||v==c;h._focus=m?null:w,g&&Qm(v,w?1:wn.alpha)}}),fo=c,g&&qo()}}nt&&$o&&M\
t(Fc,Pe,c=>{Q._lock||(uo(c),fo!=null&&_n(null,Bo,!0,et.setSeries))});functio\
n xn(c,m,g){let h=R[m];g&&(c=c/Se-(h.ori==1?ot:je));let v=ue;h.ori==1&&(v=I,\
c=v-c),h.dir==-1&&(c=v-c);let w=h._min,C=h._max,N=c/v,O=w+(C-w)*N,$=h.distr;\
return $==3?fr(10,O):$==4?xg(O,h.asinh):$==100?h.bwd(O):O}function Wm(c,m){l\
et g=xn(c,F,m);return gn(g,t[0],ut,ct)}o.valToIdx=c=>gn(c,t[0]),o.posToIdx=W\
m,o.posToVal=xn,o.valToPos=(c,m,g)=>R[m].ori==0?i(c,R[m],g?jt:ue,g?Ft:0):a(c\
,R[m],g?ln:I,g?Yt:0),o.setCursor=(c,m,g)=>{$e=c.left,He=c.top,mo(null,m,g)};\
function Fl(c,m){Fe(Wo,ur,Ae.left=c),Fe(Wo,Br,Ae.width=m)}function Il(c,m){F\
e(Wo,"top",Ae.top=c),Fe(Wo,Gr,Ae.height=m)}let Mr=D.ori==0?Fl:Il,Tr=D.ori==1\
?Fl:Il;function Bm(){if(nt&&ce.live)for(let c=r==2?1:0;c<_.length;c++){if(c=\
=0&&Kt)continue;let m=ce.values[c],g=0;for(let h in m)bn[c][g++].firstChild.\
nodeValue=m[h]}}function Wi(c,m){if(c!=null&&(c.idxs?c.idxs.forEach((g,h)=>{\
Te[h]=g}):Cg(c.idx)||Te.fill(c.idx),ce.idx=Te[0]),nt&&ce.live){for(let g=0;g\
<_.length;g++)(g>0||r==1&&!Kt)&&Gm(g,Te[g]);Bm()}Zt=!1,m!==!1&&mt("setLegend\
")}o.setLegend=Wi;function Gm(c,m){let g=_[c],h=c==0&&X==2?un:t[c],v;Kt?v=g.\
values(o,c,m)??Hn:(v=g.value(o,m==null?null:h[m],c,m),v=v==null?Hn:{_:v}),ce\
.values[c]=v}function mo(c,m,g){El=$e,Vl=He,[$e,He]=Q.move(o,$e,He),Q.left=$\
e,Q.top=He,Ct&&(Ho&&Mn(Ho,at($e),0,ue,I),Jo&&Mn(Jo,0,at(He),ue,I));let h,v=u\
t>ct;On=Oe,Wn=null;let w=D.ori==0?ue:I,C=D.ori==1?ue:I;if($e<0||yt==0||v){h=\
Q.idx=null;for(let N=0;N<_.length;N++){let O=Xt[N];O!=null&&Mn(O,-10,-10,ue,\
I)}$o&&_n(null,Bo,!0,c==null&&et.setSeries),ce.live&&(Te.fill(h),Zt=!0)}else\
{let N,O,$;r==1&&(N=D.ori==0?$e:He,O=xn(N,F),h=Q.idx=gn(O,t[0],ut,ct),$=E(t[\
0][h],D,w,0));let V=-10,q=-10,se=0,xe=0,ve=!0,de="",te="";for(let z=r==2?1:0\
;z<_.length;z++){let Ee=_[z],Be=Te[z],pt=Be==null?null:r==1?t[z][Be]:t[z][1]\
[Be],Re=Q.dataIdx(o,z,h,O),Ge=Re==null?null:r==1?t[z][Re]:t[z][1][Re];if(Zt=\
Zt||Ge!=pt||Re!=Be,Te[z]=Re,z>0&&Ee.show){let It=Re==null?-10:Re==h?$:E(r==1\
?t[0][Re]:t[z][0][Re],D,w,0),Tt=Ge==null?-10:oe(Ge,r==1?R[Ee.scale]:R[Ee.fac\
ets[1].scale],C,0);if($o&&Ge!=null){let en=D.ori==1?$e:He,cn=lt(wn.dist(o,z,\
Re,Tt,en));if(cn<On){let kn=wn.bias;if(kn!=0){let qt=xn(en,Ee.scale),tn=Ge>=\
0?1:-1,dn=qt>=0?1:-1;dn==tn&&(dn==1?kn==1?Ge>=qt:Ge<=qt:kn==1?Ge<=qt:Ge>=qt)\
&&(On=cn,Wn=z)}else On=cn,Wn=z}}if(Zt||Ao){let en,cn;D.ori==0?(en=It,cn=Tt):\
(en=Tt,cn=It);let kn,qt,tn,dn,Sn,Rt,Ht=!0,po=kt.bbox;if(po!=null){Ht=!1;let \
Nt=po(o,z);tn=Nt.left,dn=Nt.top,kn=Nt.width,qt=Nt.height}else tn=en,dn=cn,kn\
=qt=kt.size(o,z);if(Rt=kt.fill(o,z),Sn=kt.stroke(o,z),Ao)z==Wn&&On<=wn.prox&\
&(V=tn,q=dn,se=kn,xe=qt,ve=Ht,de=Rt,te=Sn);else{let Nt=Xt[z];Nt!=null&&(Eo[z\
]=tn,Vo[z]=dn,Wc(Nt,kn,qt,Ht),Qc(Nt,Rt,Sn),Mn(Nt,sn(tn),sn(dn),ue,I))}}}}if(\
Ao){let z=wn.prox,Ee=fo==null?On<=z:On>z||Wn!=fo;if(Zt||Ee){let Be=Xt[0];Be!\
=null&&(Eo[0]=V,Vo[0]=q,Wc(Be,se,xe,ve),Qc(Be,de,te),Mn(Be,sn(V),sn(q),ue,I)\
)}}}if(Ae.show&&Qn)if(c!=null){let[N,O]=et.scales,[$,V]=et.match,[q,se]=c.cu\
rsor.sync.scales,xe=c.cursor.drag;if(dt=xe._x,ft=xe._y,dt||ft){let{left:ve,t\
op:de,width:te,height:z}=c.select,Ee=c.scales[q].ori,Be=c.posToVal,pt,Re,Ge,\
It,Tt,en=N!=null&&$(N,q),cn=O!=null&&V(O,se);en&&dt?(Ee==0?(pt=ve,Re=te):(pt\
=de,Re=z),Ge=R[N],It=E(Be(pt,q),Ge,w,0),Tt=E(Be(pt+Re,q),Ge,w,0),Mr(hn(It,Tt\
),lt(Tt-It))):Mr(0,w),cn&&ft?(Ee==1?(pt=ve,Re=te):(pt=de,Re=z),Ge=R[O],It=oe\
(Be(pt,se),Ge,C,0),Tt=oe(Be(pt+Re,se),Ge,C,0),Tr(hn(It,Tt),lt(Tt-It))):Tr(0,\
C)}else Ui()}else{let N=lt(El-$l),O=lt(Vl-Al);if(D.ori==1){let se=N;N=O,O=se\
}dt=bt.x&&N>=bt.dist,ft=bt.y&&O>=bt.dist;let $=bt.uni;$!=null?dt&&ft&&(dt=N>\
=$,ft=O>=$,!dt&&!ft&&(O>N?ft=!0:dt=!0)):bt.x&&bt.y&&(dt||ft)&&(dt=ft=!0);let\
 V,q;dt&&(D.ori==0?(V=Qo,q=$e):(V=zo,q=He),Mr(hn(V,q),lt(q-V)),ft||Tr(0,C)),\
ft&&(D.ori==1?(V=Qo,q=$e):(V=zo,q=He),Tr(hn(V,q),lt(q-V)),dt||Mr(0,w)),!dt&&\
!ft&&(Mr(0,0),Tr(0,0))}if(bt._x=dt,bt._y=ft,c==null){if(g){if(Yl!=null){let[\
N,O]=et.scales;et.values[0]=N!=null?xn(D.ori==0?$e:He,N):null,et.values[1]=O\
!=null?xn(D.ori==1?$e:He,O):null}Nr(Ma,o,$e,He,ue,I,h)}if($o){let N=g&&et.se\
tSeries,O=wn.prox;fo==null?On<=O&&_n(Wn,Bo,!0,N):On>O?_n(null,Bo,!0,N):Wn!=f\
o&&_n(Wn,Bo,!0,N)}}Zt&&(ce.idx=h,Wi()),m!==!1&&mt("setCursor")}let Bn=null;O\
bject.defineProperty(o,"rect",{get(){return Bn==null&&Rr(!1),Bn}});function \
Rr(c=!1){c?Bn=null:(Bn=x.getBoundingClientRect(),mt("syncRect",Bn))}function\
 ql(c,m,g,h,v,w,C){Q._lock||Qn&&c!=null&&c.movementX==0&&c.movementY==0||(Bi\
(c,m,g,h,v,w,C,!1,c!=null),c!=null?mo(null,!0,!0):mo(m,!0,!1))}function Bi(c\
,m,g,h,v,w,C,N,O){if(Bn==null&&Rr(!1),uo(c),c!=null)g=c.clientX-Bn.left,h=c.\
clientY-Bn.top;else{if(g<0||h<0){$e=-10,He=-10;return}let[$,V]=et.scales,q=m\
.cursor.sync,[se,xe]=q.values,[ve,de]=q.scales,[te,z]=et.match,Ee=m.axes[0].\
side%2==1,Be=D.ori==0?ue:I,pt=D.ori==1?ue:I,Re=Ee?w:v,Ge=Ee?v:w,It=Ee?h:g,Tt\
=Ee?g:h;if(ve!=null?g=te($,ve)?l(se,R[$],Be,0):-10:g=Be*(It/Re),de!=null?h=z\
(V,de)?l(xe,R[V],pt,0):-10:h=pt*(Tt/Ge),D.ori==1){let en=g;g=h,h=en}}O&&(m==\
null||m.cursor.event.type==Ma)&&((g<=1||g>=ue-1)&&(g=_o(g,ue)),(h<=1||h>=I-1\
)&&(h=_o(h,I))),N?($l=g,Al=h,[Qo,zo]=Q.move(o,g,h)):($e=g,He=h)}let Gi={widt\
h:0,height:0,left:0,top:0};function Ui(){ps(Gi,!1)}let Hl,Jl,Ql,zl;function \
Wl(c,m,g,h,v,w,C){Qn=!0,dt=ft=bt._x=bt._y=!1,Bi(c,m,g,h,v,w,C,!0,!1),c!=null\
&&(Mt(Ta,Da,Bl,!1),Nr(Ec,o,Qo,zo,ue,I,null));let{left:N,top:O,width:$,height\
:V}=Ae;Hl=N,Jl=O,Ql=$,zl=V}function Bl(c,m,g,h,v,w,C){Qn=bt._x=bt._y=!1,Bi(c\
,m,g,h,v,w,C,!1,!0);let{left:N,top:O,width:$,height:V}=Ae,q=$>0||V>0,se=Hl!=\
N||Jl!=O||Ql!=$||zl!=V;if(q&&se&&ps(Ae),bt.setScale&&q&&se){let xe=N,ve=$,de\
=O,te=V;if(D.ori==1&&(xe=O,ve=V,de=N,te=$),dt&&zn(F,xn(xe,F),xn(xe+ve,F)),ft\
)for(let z in R){let Ee=R[z];z!=F&&Ee.from==null&&Ee.min!=Oe&&zn(z,xn(de+te,\
z),xn(de,z))}Ui()}else Q.lock&&(Q._lock=!Q._lock,mo(m,!0,c!=null));c!=null&&\
(Oo(Ta,Da),Nr(Ta,o,$e,He,ue,I,null))}function Um(c,m,g,h,v,w,C){if(Q._lock)r\
eturn;uo(c);let N=Qn;if(Qn){let O=!0,$=!0,V=10,q,se;D.ori==0?(q=dt,se=ft):(q\
=ft,se=dt),q&&se&&(O=$e<=V||$e>=ue-V,$=He<=V||He>=I-V),q&&O&&($e=$e<Qo?0:ue)\
,se&&$&&(He=He<zo?0:I),mo(null,!0,!0),Qn=!1}$e=-10,He=-10,Te.fill(null),mo(n\
ull,!0,!0),N&&(Qn=N)}function Gl(c,m,g,h,v,w,C){Q._lock||(uo(c),Li(),Ui(),c!\
=null&&Nr(Ic,o,$e,He,ue,I,null))}function Ul(){j.forEach(Hh),Ni(o.width,o.he\
ight,!0)}So(zs,dr,Ul);let Go={};Go.mousedown=Wl,Go.mousemove=ql,Go.mouseup=B\
l,Go.dblclick=Gl,Go.setSeries=(c,m,g,h)=>{let v=et.match[2];g=v(o,m,g),g!=-1\
&&_n(g,h,!0,!1)},Ct&&(Mt(Ec,x,Wl),Mt(Ma,x,ql),Mt(Vc,x,c=>{uo(c),Rr(!1)}),Mt(\
Fc,x,Um),Mt(Ic,x,Gl),qa.add(o),o.syncRect=Rr);let gs=o.hooks=e.hooks||{};fun\
ction mt(c,m,g){Hi?Cr.push([c,m,g]):c in gs&&gs[c].forEach(h=>{h.call(null,o\
,m,g)})}(e.plugins||[]).forEach(c=>{for(let m in c.hooks)gs[m]=(gs[m]||[]).c\
oncat(c.hooks[m])});let Kl=(c,m,g)=>g,et=tt({key:null,setSeries:!1,filters:{\
pub:Yc,sub:Yc},scales:[F,_[1]?_[1].scale:null],match:[Zc,Zc,Kl],values:[null\
,null]},Q.sync);et.match.length==2&&et.match.push(Kl),Q.sync=et;let Yl=et.ke\
y,Ki=Gd(Yl);function Nr(c,m,g,h,v,w,C){et.filters.pub(c,m,g,h,v,w,C)&&Ki.pub\
(c,m,g,h,v,w,C)}Ki.sub(o);function Km(c,m,g,h,v,w,C){et.filters.sub(c,m,g,h,\
v,w,C)&&Go[c](null,m,g,h,v,w,C)}o.pub=Km;function Ym(){Ki.unsub(o),qa.delete\
(o),ro.clear(),Aa(zs,dr,Ul),d.remove(),Pe?.remove(),mt("destroy")}o.destroy=\
Ym;function Yi(){mt("init",e,t),Ml(t||e.data,!1),K[F]?Ji(F,K[F]):Li(),ls=Ae.\
show&&(Ae.width>0||Ae.height>0),lo=Zt=!0,Ni(e.width,e.height)}return _.forEa\
ch(Pl),j.forEach(Rm),n?n instanceof HTMLElement?(n.appendChild(d),Yi()):n(o,\
Yi):Yi(),o}xt.assign=tt;xt.fmtNum=Ga;xt.rangeNum=Ws;xt.rangeLog=Us;xt.rangeA\
sinh=Wa;xt.orient=Co;xt.pxRatio=Se;xt.join=Dg;xt.fmtDate=Ka,xt.tzDate=Qg;xt.\
sync=Gd;{xt.addGap=Ch,xt.clipGaps=Zs;let e=xt.paths={points:ef};e.linear=nf,\
e.stepped=Rh,e.bars=Nh,e.spline=Oh}var lf=150,Jh=3e4,af=matchMedia("(prefers\
-color-scheme: dark)");function yn(e){let{title:t,lines:n,points:o=[],format\
:r,period:i="the last five minutes"}=e,a=ze(null),l=ze(void 0),[u,d]=re(void\
 0);Ze(()=>{if(a.current===null)return;let P=l.current=new xt(zh(e,d),[[]],a\
.current),T=new ResizeObserver(([_])=>{P.setSize({width:_?.contentRect.width\
??0,height:lf})});T.observe(a.current);let L=()=>P.redraw();return af.addEve\
ntListener("change",L),()=>{af.removeEventListener("change",L),T.disconnect(\
),P.destroy()}},[]),Ze(()=>{let P=n.map((T,L)=>o.map(_=>_.values[L]??null));\
l.current?.setData([o.map(({atMs:T})=>T),...P])},[o]);let f=o[u??o.length-1]\
,p=(u===void 0?e.total:void 0)??f?.values,y=n.map(([P,T],L)=>s("span",{class\
:\`key \${T}\`,children:[P," ",s("b",{children:he(p?.[L],r)})]})),b=u!==void\
 0&&f&&s("span",{class:"note",children:En(f.atMs)}),x=o.every(({values:P})=>\
P.every(T=>T===null));return s(ne,{title:t,tools:[b,...y],children:[s("div",\
{class:"plot",role:"img","aria-label":\`\${t} in \${i}\`,children:[s("div",{\
ref:a}),x&&s("p",{class:"note",children:"Nothing measured yet"})]}),e.childr\
en&&s("p",{class:"note below",children:e.children}),s(Qh,{...e})]})}function\
 Qh({title:e,lines:t,points:n=[],format:o,period:r}){let[i,a]=re(!1),l=[{tit\
le:\`Time (\${zt})\`,cell:({atMs:u})=>$r(u)},...t.map(([u],d)=>({title:u,kin\
d:"number",cell:({values:f})=>he(f[d],o)}))];return s("details",{"aria-label\
":\`\${e} as a table\`,onToggle:u=>a(u.currentTarget.open),children:[s("summ\
ary",{children:"Show as a table"}),i&&s(We,{title:\`\${e}: \${r??"ten-second\
 averages"}, newest first\`,columns:l,rows:Yu(n,1e4),idOf:({atMs:u})=>u,empt\
y:"Nothing measured yet"})]})}function zh({lines:e,format:t,period:n},o){let\
 r=l=>getComputedStyle(document.body).getPropertyValue(\`--\${l}\`),i=l=>$r(\
l).slice(0,n?5:8),a={stroke:()=>r("muted"),font:\`11px \${r("sans")}\`,ticks\
:{show:!1}};return{width:300,height:lf,ms:1,padding:[10,28,0,0],legend:{show\
:!1},cursor:{y:!1,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:l})=>o(l.idx?\
?void 0)]},scales:{x:{range:({data:[l]})=>{let u=l[l.length-1]??0;return[Mat\
h.min(l[0]??0,u-Jh),u]}},y:{range:(l,u,d)=>[0,Ku(Math.max(2,d))]}},axes:[{..\
.a,size:26,space:n?50:90,grid:{show:!1},values:(l,u)=>u.map(i)},{...a,size:6\
2,grid:{stroke:()=>r("line"),width:1},splits:(l,u,d,f)=>[0,f/2,f],values:(l,\
u)=>u.map(t)}],series:[{},...e.map(([,l])=>({stroke:()=>r(l),width:2,points:\
{show:n!==void 0,size:4,fill:()=>r(l)},...e.length===1&&{fill:()=>\`\${r(l)}\
22\`}}))]}}var uf={records:100,seconds:5},Wh=6e4;function ol(e){return e.ski\
pped-(e.erased??0)}function cf(e){let{active:t,activeMax:n=0,startsMax:o=0,h\
asStartsLeft:r=!1}=e;return e.tenantLimited===!0?!0:n>0&&t>=n||o>0&&!r}funct\
ion df(e){let t=e.filter(({paused:r})=>!r),n=({waiting:r,workers:i})=>r>0&&i\
.length===0,o=t.filter(r=>!n(r)&&r.oldestMs>=Wh);return{dead:e.filter(({dead\
:r})=>r>0),skipped:e.filter(r=>ol(r)>0),paused:e.filter(({paused:r})=>r),uns\
erved:t.filter(n),limited:o.filter(cf),slow:o.filter(r=>!cf(r))}}function ff\
({lag:e,deleted:t=0},n){return t>0?"deleted":e>=Math.max(uf.records,uf.secon\
ds*n)?"behind":void 0}function ni(e,t){let n=new Set(e.map(({log:o,name:r})=\
>\`\${o}/\${r}\`));return e.filter(({log:o,name:r})=>{for(let i=t(o)-1;i>0;i\
-=1)if(!n.has(\`\${ku(o,i)}/\${r}\`))return!0;return!1})}function es(...e){l\
et{paused:t,unserved:n,slow:o,limited:r,...i}=df(e),a=ae(i.dead,d=>d.dead),l\
=ae(i.skipped,ol),u=[];if(a>0&&u.push({tone:"bad",text:me(a,"dead job")}),l>\
0&&u.push({tone:"bad",text:me(l,"skipped job")}),t.length>0&&u.push({tone:"w\
arn",text:"Paused"}),n.length>0&&u.push({tone:"warn",text:"No workers"}),o.l\
ength>0){let d=Math.max(...o.map(f=>f.oldestMs));u.push({tone:"warn",text:\`\
Jobs wait \${Ve(d)}\`})}if(r.length>0){let d=Math.max(...r.map(f=>f.oldestMs\
));u.push({tone:"plain",text:\`Limited: jobs wait \${Ve(d)}\`})}return u}fun\
ction oi(e,t){let n=ff(e,t??0);return n==="deleted"?[{tone:"bad",text:"Unrea\
d records deleted"}]:n==="behind"?[{tone:"warn",text:"Consumer behind"}]:[]}\
function vr(e){return e.some(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}f\
unction ri(e){let t=Xr(e,({name:n})=>rt(n));return new Map([...t].map(([n,o]\
)=>[n,ae(o,r=>r.rate??0)]))}function ts(e,t){return oi(e,ae(e.topics,({topic\
:n})=>t.get(n)??0))}var rl={tone:"warn",text:"Queue misses partitions"};func\
tion mf(e,t,n){let o=Xr(t??[],({log:a})=>rt(a)),r=Xr(n??[],({log:a})=>rt(a))\
,i=t!==void 0&&n!==void 0;return Array.from(Xr(e,a=>rt(a.name)),([a,l])=>{le\
t[u]=l,d=u.rate===null?null:ae(l,b=>b.rate??0),f=Bh(o.get(a)??[]),p=r.get(a)\
??[],y=ni(p,b=>b===a?l.length:1);return{name:a,id:u.id,rate:d,slowest:f,isCh\
ecked:i,partitions:l.length,records:ae(l,b=>b.endOffset-b.startOffset),hasHo\
les:l.some(on),bytes:ae(l,b=>b.bytes),concerns:[...es(...p),...y.length>0?[r\
l]:[],...f===void 0?[]:oi(f,d)]}})}function Bh(e){return Array.from(Xr(e,({n\
ame:n})=>n).values(),n=>({...n[0],lag:ae(n,({lag:o})=>o),deleted:ae(n,({dele\
ted:o=0})=>o)})).sort((n,o)=>o.deleted-n.deleted||o.lag-n.lag)[0]}function X\
r(e,t){let n=new Map;for(let o of e){let r=t(o),i=n.get(r);i===void 0?n.set(\
r,[o]):i.push(o)}return n}var si={retentionBytes:{kind:"sizeLimit",since:2,f\
ormat:Pt.logs},retentionMs:{kind:"ageLimit",since:2,format:Pt.logs},keys:{ki\
nd:"switch",since:2,format:Pt.logs},compact:{kind:"switch",since:4,format:Pt\
.holes},compactAfterMs:{kind:"duration",since:4,format:Pt.holes},tombstoneMs\
:{kind:"duration",since:4,format:Pt.holes},localBytes:{kind:"sizeLimit",sinc\
e:4,format:Pt.bucket},localMs:{kind:"ageLimit",since:4,format:Pt.bucket}},ii\
=Object.keys(si),pf=ii.filter(e=>si[e].kind==="switch"),gf=ii.filter(e=>si[e\
].kind!=="switch"),zw=ii.filter(e=>si[e].format>Pt.logs);function hf(e,t=ii)\
{let n=t.filter(o=>e[o]!==void 0);return Object.fromEntries(n.map(o=>[o,e[o]\
]))}function wr(e){return J(e,async(t,n)=>{let o=await t.json(A(["logs",e]))\
,i=(await t.list(["logs"],{prefix:\`\${e}~\`})).filter(({name:a})=>rt(a)===e\
);return i.sort((a,l)=>st(a.name)-st(l.name)),ir([o,...i],n)})}function sl(e\
,...t){return A(["groups","-",...t],{name:e})}function il(e){let{compactAfte\
rMs:t,tombstoneMs:n}={...rr,...e};return[["Compaction",e.compact===!0?"on":"\
off"],["Compact after",t===0?"no delay":mn(t)],["Tombstone retention",mn(n)]\
]}function yf({log:e,partitions:t,refusal:n}){let[o,r]=re({count:0}),i=async\
()=>{let d=[];for(let p of t){let y=await it(...bf(p,{waitMs:0}));d.push({..\
.Ne(await y.text()),log:p})}return r({count:o.count+1,passes:d}),\`Started t\
o compact \${t.length===1?"":\`all \${k(t.length)} partitions of \`}\${e.nam\
e}.\`},a=e.compact===!0,l=s(we,{change:i,refusal:n??(a?void 0:"Turn compacti\
on on first."),children:"Compact now"}),u=[...il(e),...a?Gh(t):[]];return s(\
ne,{id:"compaction",title:"Compaction",tools:l,children:s("div",{class:"card\
-body",children:[s("p",{class:"note",children:["Compaction keeps only the ne\
west record of each key. Offsets don't change."," ",s("a",{href:W({tab:"sett\
ings"}),children:"Go to the settings"})]}),s(Ce,{as:"list",facts:u}),o.passe\
s&&s(Uh,{first:o.passes},o.count)]})})}function Gh(e){let t=({startOffset:r,\
compactedOffset:i=0})=>Math.max(r,i),n=ae(e,r=>r.endOffset-t(r)),o=["Compact\
ed up to",\`offset \${k(ae(e,t))}\`];return[...e.length===1?[o]:[],["Not com\
pacted yet",me(n,"record")]]}function bf({name:e,id:t},n){let o=JSON.stringi\
fy({...n,logId:t});return[A(["logs",e,"compaction"]),{method:"POST",body:o}]\
}function Uh({first:e}){let[t,n]=re(!1),o=J("passes",async(u,d=e)=>{let f=[.\
..d];for(let[p,{log:y,offset:b,isDone:x}]of d.entries()){if(x)continue;let P\
=await u.json(...bf(y,{offset:b,waitMs:1e3}));if(f[p]={...P,log:y},!P.isDone\
)break}return f},{everyMs:200,isPaused:t}),r=o.value??e;!t&&r.every(u=>u.isD\
one)&&n(!0);let i=ae(r,({progress:u})=>u)/r.length,a=Xe(ae(r,({log:u})=>u.by\
tes)),l=Xe(ae(r,({bytes:u})=>u));return s(M,{children:[s("p",{id:"pass",role\
:"status",children:t?\`The pass has ended. The size went from \${a} to \${l}\
.\`:"Compacting\\u2026"}),!t&&s("progress",{"aria-label":"Compacted",value:i\
,max:1}),o.problem&&s(B,{of:o,what:"the progress"})]})}var vf=Object.fromEnt\
ries(pf.map(e=>[e,!1])),Kh=Object.fromEntries(gf.map(e=>[e,0]));function wf(\
){let e={fields:ba,values:vf},t=async o=>{let r=Fn(o,"name");return await Yo\
(A(["logs",r]),eo(o,e),\`The log \${r}\`),Ue(H(["logs",r])),\`Created the lo\
g \${r}.\`},n=s(M,{children:[s(lr,{title:"Name",name:"name"}),s(Zn,{...e})]}\
);return s(we,{form:{title:"Create a log",body:n,verb:"Create",submit:t},ref\
usal:vt(void 0,"admin"),isPrimary:!0,children:"Create a log"})}function ai({\
topic:e}){let t=wr(e),n=vt(e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void \
0)return s(B,{of:t,what:"the settings"});let{id:i,retentionMs:a,retentionByt\
es:l,keys:u}=r;return s(ne,{id:"settings",title:"Settings",tools:s(M,{childr\
en:[s(Zh,{log:r,partitions:o,refusal:n}),s(Xh,{log:r,partitions:o,refusal:n}\
)]}),children:s("div",{class:"card-body",children:[s(_f,{log:r,partitions:o}\
),s(Ce,{as:"list",facts:[["Retention by age",a===0?"no limit":mn(a)],["Reten\
tion by size",l===0?"no limit":Xe(l)],["Index by key",u===!0?Yh(o):"off"],..\
.il(r),...Dc(r,o),["Id",i]]})]})})}function Yh(e){let t=ae(e,r=>r.endOffset-\
(r.indexedOffset??r.endOffset)),n=ae(e,({indexBytes:r=0})=>r),o=n>0?\`on, \$\
{Xe(n)} on disk\`:"on";return t>0?\`\${o}; this node still has to index \${m\
e(t,"record")}\`:o}function _f({log:e,partitions:t}){return t.length===1?nul\
l:s("p",{children:["These settings apply to each of the ",k(t.length)," part\
itions of the topic"," ",S(e.name),"."]})}function Zh({log:e,partitions:t,re\
fusal:n}){let{name:o,id:r}=e,i={...vf,...Kh,...rr,...hf(e)},a={fields:ba,val\
ues:i},l=async d=>{let f=JSON.stringify(eo(d,a));return f==="{}"?"Nothing wa\
s changed.":(await it(A(["logs",o,"cursors"],{logId:r})).catch(bo),await Ye(\
A(["logs",o]),{method:"PUT",body:f}),\`Changed the settings of \${t.length==\
=1?"":\`all \${k(t.length)} partitions of \`}\${o}.\`)},u=s(M,{children:[s(_\
f,{log:e,partitions:t}),s(Zn,{...a}),s("p",{class:"note",children:"A lower r\
etention deletes the older records permanently. Compaction permanently delet\
es all but the newest record of each key. Records beyond the local retention\
 stay only in the bucket, if there is one."})]});return s(we,{form:{title:\`\
Change the settings of \${S(o)}\`,body:u,verb:"Save",submit:l},refusal:n,lab\
el:"Change the settings",children:"Change"})}function Xh({log:{name:e,id:t},\
partitions:n,refusal:o}){let r=n.length===1?"log":"topic",i=n.length===1?"":\
\`all \${k(n.length)} partitions with \`,a=ae(n,d=>d.endOffset-d.startOffset\
),l=async()=>(await Ye(A(["logs",e],{id:t}),{method:"DELETE"}),Ue(H([]),"rep\
lace"),\`Deleted the \${r} \${e}.\`),u=s("p",{children:["This deletes ",i,As\
(n),me(a,"record"),", and the ",r,"'s cursors, queues and schedules. You can\
't undo it."]});return s(we,{change:l,refusal:o??(t===0?"The default log can\
't be deleted.":void 0),question:{title:\`Delete the \${r} \${S(e)}?\`,body:\
u,verb:"Delete",name:e},isDangerous:!0,children:["Delete the ",r]})}var li="\
proglog-job";function ui({attempt:e,addedAtMs:t,startedAtMs:n,endedAtMs:o},r\
){if(n===void 0)return{waitMs:null,runMs:null};let i=r?.endedAtMs??(e===1?t:\
void 0);return{waitMs:i===void 0?null:Math.max(0,n-i),runMs:Math.max(0,o-n)}\
}function xf({timestampMs:e,headers:t},{offset:n,endedAtMs:o},r){return e>o&\
&t?.[li]!==\`\${r}/\${n}\`}var al=2e4,ey=2e3,ty=12*2**20;async function Sf(e\
,{queueId:t,fromMs:n,toMs:o},r){let i=\`timestamp:\${new Date(n).toISOString\
()}\`,{messages:a,startOffset:l,endOffset:u}=Ne(await e({from:i,limit:1})),d\
=a[0]?.offset??u,f=Math.max(d,u-al),p=r!==void 0&&r.next<=u?r:void 0,y=p?.he\
ld.filter(({offset:T})=>T>=f)??[],b=Math.max(f,p?.next??0);for(let T=ty;b<u&\
&T>0;){let L=await e({from:b,limit:Math.min(ey,u-b)}),_=Ne(L);if(_.next<=b)b\
reak;y.push(..._.messages.map(j=>ny(j,t))),[b,T]=[_.next,T-L.length]}let x=y\
.at(-1)?.atMs??o,P=f>d||b<u?"limit":f===l?"start":void 0;return{held:y,next:\
b,gap:P,fromMs:P===void 0?n:y[0]?.atMs??o,toMs:b<u?x:Math.max(x,o)}}function\
 ny({offset:e,timestamp:t,headers:n,message:o},r){let{error:i,errorDetails:a\
,...l}=Object(o),{worker:u,result:d,...f}=l,p=n?.[li]===\`\${r}/\${f.offset}\
\`;return{offset:e,atMs:Date.parse(t),...p&&Number.isFinite(f.endedAtMs)&&{e\
vent:f}}}function Pf({held:e,fromMs:t,toMs:n},{spanMs:o,stepMs:r}){let i=Mat\
h.floor((n-o)/r)*r,a=Array.from({length:o/r+1},()=>[]),l=new Map;for(let{atM\
s:f,event:p}of e){if(p===void 0)continue;let y=ui(p,l.get(p.offset));a[Math.\
floor((f-i)/r)]?.push({outcome:p.outcome,...y}),l.set(p.offset,p)}let u=a.fl\
at();if(u.length===0)return;let d=f=>({total:f(u),points:a.map((p,y)=>{let b\
=i+y*r;return{atMs:b,values:b+r<=t?[null,null]:f(p)}})});return{ends:d(f=>[f\
.filter(({outcome:p})=>p==="done").length,f.filter(({outcome:p})=>p==="retry\
"||p==="dead").length]),waiting:d(f=>kf(f.flatMap(({waitMs:p})=>p??[]))),run\
ning:d(f=>kf(f.flatMap(({runMs:p})=>p??[])))}}function kf(e){return e.sort((\
t,n)=>t-n),[.5,.95].map(t=>e[Math.ceil(t*e.length)-1]??null)}var ci={hour:{s\
panMs:36e5,stepMs:6e4,step:"minute"},day:{spanMs:864e5,stepMs:18e5,step:"hal\
f hour"}},Cf={keys:!0,retentionMs:7*ci.day.spanMs},oy=[["Done","green"],["Fa\
iled","red"]],ry=[["Median","blue"],["p95","amber"]];function Mf({queue:e,lo\
g:t}){let n=Z.value.query.period==="day"?"day":"hour",{spanMs:o,step:r}=ci[n\
],i=J(\`\${t} \${n}\`,async(f,p)=>{let y=async x=>f.text(A(["logs",t,"data"]\
,{...x,consistency:"local"})),b=Cu();return Sf(y,{queueId:e.id,fromMs:b-o,to\
Ms:b},p)},{everyMs:5e3,everyMsMax:12e4}),a=i.value,l=Jt(()=>a&&Pf(a,ci[n]),[\
a]),u=\`the last \${n}\`,d={period:u,lines:ry,format:Ve};return a===void 0&&\
i.problem?s(B,{of:i,what:"the events"}):s("div",{id:"trends",children:[s("di\
v",{class:"row",children:[s("nav",{class:"switch","aria-label":"Period of th\
e plots",children:Object.keys(ci).map(f=>s("a",{href:W({period:f}),"aria-cur\
rent":f===n?"true":void 0,children:["Last ",f]}))}),s("span",{class:"note",c\
hildren:[a===void 0&&"Loading\\u2026",a&&!l&&a.gap!=="limit"&&\`No events in\
 \${u}.\`,l&&a?.gap==="start"&&\`The oldest event is from \${En(a.fromMs)}. \
\`,l&&\`Each point is one \${r}. Waiting includes delays and backoff.\`]})]}\
),s(B,{of:i,what:"the events"}),a?.gap==="limit"&&s("p",{class:"notice warn"\
,children:[s("strong",{children:["This doesn't cover the whole ",n,"."]})," \
The page reads at most"," ",k(al)," events of the log ",S(t),". It shows tho\
se from"," ",En(a.fromMs)," to ",En(a.toMs),"."]}),l&&s("div",{class:"trio",\
children:[s(yn,{title:"Attempts",period:u,lines:oy,format:Qt,...l.ends}),s(y\
n,{title:"Waiting",...d,...l.waiting}),s(yn,{title:"Running",...d,...l.runni\
ng})]})]})}function di(e){return s("div",{id:"events-offer",class:"row",chil\
dren:[s("span",{class:"note",children:"With events, you see each job's attem\
pts, and plots of the last hour and day."}),s(sy,{...e})]})}async function T\
f({log:e,name:t,id:n},o){let r=JSON.stringify({id:n,events:o});await Ye(A(["\
logs",e,"queues",t]),{method:"PUT",body:r})}function sy({queue:e,refusal:t})\
{let n=async r=>{let i=Fn(r,"events"),a=A(["logs",i]);return await it(a).cat\
ch(async l=>ht(l).code==="unknown-log"?Yo(a,Cf,\`The log \${i}\`):bo(l)),awa\
it Tf(e,i),\`From now on, each attempt has an event in the log \${i}.\`},o=s\
(M,{children:[s("p",{children:"The end of each attempt appends a record to a\
nother log. Earlier attempts get none."}),s("label",{children:["Log for the \
events",s("input",{name:"events",type:"text",required:!0,spellcheck:!1,autoc\
apitalize:"off",defaultValue:\`\${e.log.replace(/[^\\w.-]/g,"-")}-events\`})\
]}),s("p",{class:"note",children:["It needs an index by key. If the log is m\
issing, it's created and keeps its records for"," ",Ve(Cf.retentionMs),". Th\
at needs the admin permission."]})]});return s(we,{form:{title:"Turn on even\
ts",body:o,verb:"Turn on",submit:n},refusal:t,children:"Turn on events"})}fu\
nction Rf({queue:e,refusal:t}){return s(we,{change:async()=>Tf(e,null).then(\
()=>"Turned off the events."),question:{title:"Turn off events?",body:s("p",\
{children:"Later attempts get no event. The log keeps the events that it has\
."}),verb:"Turn off"},refusal:t,children:"Turn off events"})}var iy=20,{even\
ts:ix,...Nf}={...ac,...Vs};function fi(e){let t={fields:va,values:Nf},n=asyn\
c r=>{let[i,a]=[e.log?.name??Fn(r,"log"),Fn(r,"name")],l=fe(r,"from"),u=l===\
"offset"?Number(fe(r,"offset")):l,d=["logs",i,"queues",a],f={...eo(r,t),from\
:u,logId:e.log?.id};return await Yo(A(d),f,\`The queue \${a}\`),Ue(H(d)),\`C\
reated the queue \${a}.\`},o=s(M,{children:[s(ay,{...e}),s(lr,{title:"Name",\
name:"name"}),s(ly,{}),s(Zn,{...t})]});return s(we,{form:{title:"Create a qu\
eue",body:o,verb:"Create",submit:n},refusal:vt(e.log?.name),isPrimary:e.log=\
==void 0,children:"Create a queue"})}function ay({log:e,logs:t}){let[n,o]=re\
(""),r=e??t.find(({name:a})=>a===n.trim()),i=t.filter(({name:a})=>a.includes\
(n)).slice(0,iy);return s(M,{children:[e===void 0&&s("label",{children:["Log\
",s("input",{name:"log",list:"log-names",required:!0,spellcheck:!1,autocapit\
alize:"off",onInput:a=>o(a.currentTarget.value)})]}),s("datalist",{id:"log-n\
ames",children:i.map(({name:a})=>s("option",{value:a}))}),r?.partitions!==vo\
id 0&&s("p",{class:"notice warn",role:"status",children:["The queue gets onl\
y the records of partition ",st(r.name),". The topic"," ",S(rt(r.name))," ha\
s ",k(r.partitions)," partitions, and each needs its own queue."]})]})}funct\
ion ly(){let[e,t]=re(!1);return s("div",{class:"settings",children:[s("label\
",{children:["First job",s("select",{name:"from",onChange:n=>t(n.currentTarg\
et.value==="offset"),children:[s("option",{value:"earliest",children:"the ol\
dest record"}),s("option",{value:"latest",children:"the next new record"}),s\
("option",{value:"offset",children:"at an offset"})]})]}),e&&s("label",{chil\
dren:["Offset",s("input",{name:"offset",type:"number",min:0,required:!0})]})\
]})}function uy(e){let{tenantSeparator:t,tenantActiveMax:n,tenantIntervalMs:\
o}={...Vs,...e};return t===null?[["Tenant separator","off"]]:[["Tenant separ\
ator",S(t)],["Concurrency limit per tenant",n===0?"no limit":k(n)],["Interva\
l per tenant",o===0?"none":Ve(o)]]}function Lf(e){let{queue:t}=e,{only:n,act\
iveMax:o,startsMax:r,startsPerMs:i}={...Vs,...t},a=\`\${k(r)} in \${Ve(i)}\`\
,l=s(M,{children:[s(cy,{...e}),t.events!=null&&s(Rf,{...e}),s(dy,{...e})]});\
return s(ne,{id:"settings",title:"Settings",tools:l,children:s("div",{class:\
"card-body",children:s(Ce,{as:"list",facts:[["Attempts",k(t.attempts)],["Ini\
tial backoff",Ve(t.backoffMs)],["Maximum backoff",Ve(t.backoffMsMax)],["Leas\
e",Ve(t.leaseMs)],["Dead job retention",Ve(t.deadMs)],["Order",t.order==="ke\
y"?"by key":"none"],["Jobs run per key",n==="newest"?"only the newest":"all"\
],["Concurrency limit",o===0?"no limit":k(o)],["Rate limit",r===0?"no limit"\
:a],...uy(t),["Priorities",t.priorities===!0?"on":"off"],["Events",t.events=\
=null?"off":s("a",{href:H(["logs",t.events]),children:S(t.events)})],["Id",t\
.id]]})})})}function cy({queue:e,refusal:t}){let{log:n,name:o,id:r,workers:i\
,events:a,...l}=e,u={fields:va,values:{...Nf,...l}},d=async p=>{let y=eo(p,u\
);if(Object.keys(y).length===0)return"Nothing was changed.";let x=Reflect.ge\
t(y,"tenantSeparator")===null&&{tenantActiveMax:0,tenantIntervalMs:0},P=JSON\
.stringify({...x,...y,id:r});return await Ye(A(["logs",n,"queues",o]),{metho\
d:"PUT",body:P}),\`Changed the settings of \${o}.\`},f=s(Zn,{...u});return s\
(we,{form:{title:\`Change the settings of \${S(o)}\`,body:f,verb:"Save",subm\
it:d},refusal:t,label:"Change the settings",children:"Change"})}function dy(\
{queue:e,refusal:t}){let{log:n,name:o,id:r,waiting:i,active:a,delayed:l,dead\
:u}=e,d=async()=>(await Ye(A(["logs",n,"queues",o],{id:r}),{method:"DELETE"}\
),Ue(H(["logs",n],{tab:"queues"}),"replace"),\`Deleted the queue \${o}.\`),f\
=s("p",{children:["The queue has ",me(i+a+l+u,"unfinished job"),". The recor\
ds stay in the log ",S(n),". A worker that starts later may create the queue\
 again, and then gets jobs that were already done."]});return s(we,{change:d\
,refusal:t,question:{title:\`Delete the queue \${S(o)}?\`,body:f,verb:"Delet\
e",name:o},isDangerous:!0,children:"Delete the queue"})}var fy={tone:"plain"\
,text:"Still counting"},Of=[["Waiting",({waiting:e})=>e],["Active",({active:\
e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",({done:e\
})=>e],["Workers",({workers:e})=>e.length]];function my(e){let t=n=>es(n).co\
ncat(e.has(n)?rl:[]);return[{title:"Name",cell:({log:n,name:o})=>s(M,{childr\
en:[s("a",{href:H(["logs",n,"queues",o]),children:S(o)}),s("span",{class:"su\
b",children:S(n)})]}),rank:({name:n})=>n},{title:"Status",kind:"wide",cell:n\
=>s(nn,{of:t(n).concat(n.counting?fy:[])}),rank:n=>vr(t(n))},...Of.map(([n,o\
])=>({title:n,kind:"number",cell:i=>n==="Dead"?mi([i]):k(o(i)),rank:o}))]}fu\
nction ns(e){let t=e===void 0?["queues"]:["logs",e,"queues"];return J(t.join\
("/"),async n=>n.list(t))}function mi(e){let[t,...n]=e.filter(({dead:i})=>i>\
0),o=ae(e,({dead:i})=>i);if(t===void 0)return k(o);let r=n.length===0?H(["lo\
gs",t.log,"queues",t.name],{tab:"dead"}):H(["queues"],{sort:"Dead"});return \
s("a",{href:r,"aria-label":\`Show \${me(o,"dead job")}\`,children:k(o)})}fun\
ction ll(e){return Of.map(([t,n])=>{let o=e&&ae(e,n);return t==="Dead"&&e&&o\
?[t,mi(e),"bad"]:[t,he(o,k)]})}function Df({logs:e}){let t=ns();return s(M,{\
children:[s(Je,{title:"Queues",children:s(fi,{logs:e})}),s(Ce,{as:"tiles",fa\
cts:ll(t.value)}),s(ul,{queues:t,logs:e})]})}function ul(e){let{queues:t,log\
s:n=[],tools:o}=e,r=new Map(n.map(({name:a,partitions:l})=>[rt(a),l])),i=ni(\
t.value??[],a=>r.get(a)??1);return s(M,{children:[s(B,{of:t,what:"the queues\
"}),s(_t,{title:"All queues",columns:my(new Set(i)),tools:o,rows:t.value,has\
Failed:t.problem!==void 0,idOf:({id:a})=>a,textOf:({log:a,name:l})=>\`\${a}/\
\${l}\`,order:"Status",empty:"There are no queues. Create one, or start a wo\
rker."})]})}var $f=({records:e})=>e,jf=({slowest:e})=>e?.lag??-1,py=[{title:\
"Name",cell:({name:e,partitions:t})=>s(M,{children:[s("a",{href:H([t>1?"topi\
cs":"logs",e]),children:S(e)}),t>1&&s("span",{class:"sub",children:me(t,"par\
tition")})]}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({concern\
s:e,isChecked:t})=>t||e.length>0?s(nn,{of:e}):"\\u2013",rank:e=>vr(e.concern\
s)*1e15+(e.concerns.length>0?jf(e):0)},{title:"Records/s",kind:"number",cell\
:({rate:e})=>he(e,Qt),rank:({rate:e})=>e??0},{title:"Records",kind:"number",\
cell:e=>Ds(e.records,e.hasHoles),rank:$f},{title:"Size",kind:"number",cell:(\
{bytes:e})=>Xe(e),rank:({bytes:e})=>e},{title:"Slowest consumer",kind:"long"\
,cell:({slowest:e})=>e?s(gy,{cursor:e}):"\\u2013"},{title:"Lag",kind:"number\
",cell:({slowest:e})=>he(e?.lag,k),rank:jf}];function gy({cursor:e}){let{log\
:t,name:n,group:o}=e,r=o===void 0?H(["logs",t],{tab:"cursors"}):H(["groups",\
o]);return s("a",{href:r,children:S(o??n)})}function Af({logs:e}){let t=J("c\
ursors",async u=>u.list(["cursors"]),{isPaused:e.value===void 0}),n=ns(),o=J\
t(()=>e.value&&mf(e.value.logs,t.value,n.value),[e.value,t.value,n.value]),r\
=t.value&&o?.filter(({concerns:u})=>u.length>0).length,i=t.value&&ae(t.value\
,u=>u.lag),a=o?.some(u=>u.hasHoles)===!0,l=n.value&&ae(n.value,u=>u.dead);re\
turn s(M,{children:[s(Je,{title:"Logs",children:s(wf,{})}),s(B,{of:e,what:"t\
he logs"}),s(B,{of:t,what:"the cursors"}),s(B,{of:n,what:"the queues"}),s("d\
iv",{class:"summary",children:[s(Ce,{as:"tiles",facts:[["Logs",he(o?.length,\
k)],[tr(a),he(o&&ae(o,$f),k)],["Size",he(o&&ae(o,({bytes:u})=>u),Xe)],["Need\
 attention",he(r,k),!!r&&"warn"],["Total lag",he(i,k)],["Dead jobs",n.value?\
mi(n.value):"\\u2013",!!l&&"bad"]]}),s(cl,{title:"Appends to all logs",of:e.\
value})]}),s(_t,{title:"All logs",columns:py,rows:o,hasFailed:e.problem!==vo\
id 0,idOf:({id:u})=>u,textOf:({name:u,slowest:d})=>\`\${u} \${d?.group??d?.n\
ame??""}\`,order:"Status",empty:"There are no logs that you may read."}),s(L\
c,{})]})}function cl(e){let t=[["Records/s","blue"]];return s(yn,{title:e.ti\
tle,lines:t,points:e.of?.points,format:Qt})}var hy=1e3,yy=5e3;function Ef(e)\
{let{status:t}=e,n=Qr(t===void 0);if(t===void 0)return s(Je,{title:"Cluster"\
});let{tone:o,title:r,text:i}=$s(t),a=t.readOnly||t.leader===null;return s(M\
,{children:[s(Je,{title:"Cluster",children:s("span",{class:"note",children:[\
"Id ",s("code",{children:t.clusterId??"none yet"})]})}),s("p",{id:"verdict",\
class:\`notice \${o}\`,children:[s("strong",{children:[r,"."]})," ",S(i)]}),\
s(Ce,{as:"tiles",facts:[["Leader",S(t.leader?.name??"none")],["Writes",a?"re\
fused":"accepted",a&&"bad"],["Term",k(t.term)],["Commit index",k(t.commitInd\
ex)],["Applied index",k(t.appliedIndex)],["Default log's end",k(t.endOffset)\
]]}),s(vy,{status:t}),s("div",{class:"pair",children:[s(cl,{title:"Appends t\
o all logs",of:e.logs.value}),s(_y,{status:t})]}),s(Oc,{of:n}),s(zr,{finding\
s:n?.findings??[]})]})}var pi=({node:e},t)=>t===e.id&&e.name===Ko.value;func\
tion Vf(e){let t=Wu(e.httpAddr,location);return t===void 0?s(M,{children:S(e\
.name)}):s("a",{href:t,children:S(e.name)})}function Ff(e){return S(e).split\
(/(?=\\.[a-z])/i).map(t=>s(M,{children:[t,s("wbr",{})]}))}function dl(e){ret\
urn e!==null?s(M,{children:k(e)}):s("span",{class:"note",children:"unknown"}\
)}var by=[{title:"Role",cell:({role:e,voter:t,isStandby:n})=>s(M,{children:[\
s("span",{class:\`chip \${e}\`,children:e}),s("span",{class:"sub",children:t\
?"voter":n===!0?"standby":"no vote"})]})},{title:"Health",kind:"tight",cell:\
({alive:e,lastContactMs:t,fitness:n="fit"})=>s(M,{children:[s(Le,{tone:e?"go\
od":"bad",children:e?"reachable":"unreachable"}),n!=="fit"&&s("b",{class:"su\
b warn",children:["Not fit to lead:",s("br",{}),S(n)]}),s("span",{class:"sub\
",children:t===null?"":t===0?"now":\`\${Ve(t)} ago\`})]})},{title:"Lag in en\
tries",kind:"number",cell:({lag:e})=>(e??0)<hy?dl(e):s("b",{class:"warn",chi\
ldren:dl(e)})},{title:"Match index",kind:"number",cell:({matchIndex:e})=>dl(\
e)},{title:"gRPC address",cell:({rpcAddr:e})=>s("code",{children:Ff(e)})}];f\
unction vy({status:e}){let{members:t,node:n,leader:o,source:r}=e,a=\`As only\
 \${S(js(n,t))} sees them, because it has no contact with a leader\`,l=r==="\
leader"?"As the leader sees them":a,u=pi(e,o?.id)?"As this node, the leader,\
 sees them":l;return s(ne,{id:"members",title:"Members",tools:s("span",{clas\
s:"note",children:u}),children:s(We,{title:"Members",columns:[{title:"Member\
",cell:f=>{let p=Object.entries(f.tags??{}).map(y=>y.join("="));return s(M,{\
children:[pi(e,f.id)?S(f.name):s(Vf,{...f}),pi(e,f.id)&&s("span",{class:"not\
e",children:" this node"}),[f.httpAddr,...p].map(y=>s("code",{class:"sub",ch\
ildren:Ff(y)}))]})}},...by],rows:t.toSorted((f,p)=>f.name.localeCompare(p.na\
me,"en",{numeric:!0})),idOf:({id:f})=>f,empty:"This node doesn't belong to a\
 cluster yet."})})}function wy(e,t){let n={atMs:Ke.wallNow(),histogram:Gu(e)\
},{samples:o=[],points:r}=t??{},i=o.filter(u=>u.atMs>=n.atMs-yy),a=i[0]??o.a\
t(-1),l=[.5,.99].map(u=>Uu(a?.histogram,n.histogram,u)).map(u=>u&&u*1e3);ret\
urn{samples:[...i,n],points:wo(r,{atMs:n.atMs,values:l})}}function _y({statu\
s:e}){let{leader:t}=e,n=pi(e,t?.id),{value:o,problem:r}=J("metrics",async(a,\
l)=>wy(await a.text("metrics"),l),{hasRates:!0,weight:4,isPaused:!n});return\
 s(yn,{title:"Append latency",lines:[["p50","blue"],["p99","amber"]],points:\
o?.points,format:Ve,children:[n?r?.message??"Appends that this node answered\
, estimated from a histogram.":"Only the leader measures appends.",!n&&t&&s(\
M,{children:[" See ",s(Vf,{...t}),"."]})]})}var If=5,xy={stable:"good",rebal\
ancing:"warn",empty:"plain"};function fl(e=""){return J(e,async t=>t.list(["\
groups"],{topic:e}))}function ml({state:e}){return s(Le,{tone:xy[e],children\
:e})}function qf({logs:e}){return s(M,{children:[s(Je,{title:"Consumer group\
s"}),s(pl,{groups:fl(),logs:e})]})}function pl(e){let{groups:t}=e,n=ri(e.log\
s);return s(M,{children:[s(B,{of:t,what:"the groups"}),s(_t,{title:"All cons\
umer groups",columns:[{title:"Name",cell:({name:r})=>s("a",{href:H(["groups"\
,r]),children:S(r)}),rank:({name:r})=>r},{title:"Status",kind:"wide",cell:r=\
>s(nn,{of:ts(r,n)}),rank:r=>vr(ts(r,n))},{title:"State",cell:({state:r})=>s(\
ml,{state:r})},{title:"Members",kind:"number",cell:({memberCount:r})=>k(r),r\
ank:({memberCount:r})=>r},{title:"Lag",kind:"number",cell:r=>s(nr,{...r}),ra\
nk:({lag:r})=>r},{title:"Topics",kind:"long",cell:({topics:r})=>s(ky,{topics\
:r})}],rows:t.value,hasFailed:t.problem!==void 0,idOf:({name:r})=>r,textOf:(\
{name:r,topics:i})=>[r,...i.map(({topic:a})=>a)].join(" "),order:"Status",em\
pty:"There are no groups. A group appears when a Kafka consumer joins it."})\
]})}function ky({topics:e}){let t=e.length-If;return s("span",{class:"row",c\
hildren:[e.slice(0,If).map(({topic:n})=>s("a",{href:H(["topics",n]),children\
:S(n)})),t>0&&s("span",{class:"note",children:["and ",k(t)," more"]}),e.leng\
th===0&&"\\u2013"]})}function Hf(e){let t=sl(e.name),n=J(t,async i=>i.json(t\
)),o=n.problem?.code==="unknown-cursor",r=o?void 0:n.value;return s(M,{child\
ren:[s(Je,{title:e.name,above:[["Consumer groups",H(["groups"])]],beside:r&&\
s(nn,{of:ts(r,ri(e.logs))})}),s(B,{of:o?{problem:n.problem}:n,what:"this gro\
up"}),r&&s(Sy,{group:r})]})}function Sy({group:e}){let{state:t,memberCount:n\
,topics:o,partitions:r,lag:i,deleted:a=0}=e,l=Z.value.query.tab==="members"?\
"members":"lag";return s(M,{children:[s(Ce,{as:"tiles",facts:[["State",s(ml,\
{state:t})],["Members",k(n)],["Topics",k(o.length)],["Partitions",k(r.length\
)],["Lag",k(i)],["Deleted unread",k(a),a>0&&"bad"]]}),s(Yn,{current:l,tabs:[\
["lag","Lag"],["members","Members",k(n)]]}),l==="lag"&&s(Py,{group:e}),l==="\
lag"&&s(Cy,{group:e}),l==="members"&&s(My,{group:e})]})}function Py({group:e\
}){let t=vt();return s(ne,{id:"topics",title:"Topics",children:s(We,{title:"\
Topics",columns:[{title:"Topic",cell:({topic:o})=>s("a",{href:H(["topics",o]\
),children:S(o)})},{title:"Lag",kind:"number",cell:({lag:o})=>k(o)},{title:"\
Actions",kind:"actions",cell:({topic:o})=>s(Ry,{group:e,topic:o,refusal:t})}\
],rows:e.topics,idOf:({topic:o})=>o,empty:"The group hasn't read a topic yet\
."})})}function Cy({group:e}){let t=new Map(e.members.map(o=>[o.id,o]));retu\
rn s(_t,{title:"Partitions",columns:[{title:"Name",cell:({topic:o,partition:\
r,log:i,offset:a})=>s(M,{children:[s("a",{href:H(["logs",i],{from:a??""}),ch\
ildren:["Partition ",r]}),s("span",{class:"sub",children:S(o)})]}),rank:({to\
pic:o,partition:r})=>\`\${o} \${r}\`},{title:"Offset",kind:"number",cell:({o\
ffset:o})=>he(o,k)},{title:"End offset",kind:"number",cell:({endOffset:o})=>\
k(o)},{title:"Lag",kind:"number",cell:o=>s(nr,{...o}),rank:({lag:o})=>o??-1}\
,{title:"Member",kind:"long",cell:({member:o})=>S(t.get(o??"")?.clientId||(o\
??"\\u2013"),200)},{title:"Last moved",kind:"tight",cell:({movedAt:o})=>o===\
null?"\\u2013":s(wt,{at:o})}],rows:e.partitions,idOf:({log:o})=>o,textOf:({l\
og:o,member:r})=>\`\${o} \${r??""}\`,order:"Name",empty:"The group has no pa\
rtitions."})}function My({group:e}){let t=new Map;for(let{member:i,lag:a}of \
e.partitions)t.set(i,(t.get(i)??0)+(a??0));let n=({id:i})=>t.get(i)??0;retur\
n s(_t,{title:"Members",columns:[{title:"Name",cell:({clientId:i,instanceId:\
a,id:l})=>s(M,{children:[S(a??i,200)," ",s("span",{class:"sub",children:S(l,\
300)})]}),rank:({clientId:i,instanceId:a})=>a??i},{title:"Host",kind:"tight"\
,cell:({host:i})=>s("code",{children:S(i,100)})},{title:"Lag",kind:"number",\
cell:i=>k(n(i)),rank:n},{title:"Partitions",kind:"long",cell:i=>s(Ty,{...i})\
}],rows:e.members,idOf:({id:i})=>i,textOf:({id:i,clientId:a,instanceId:l,hos\
t:u})=>[i,a,l,u].join(" "),order:"Name",empty:e.memberCount>0?"The members a\
re hidden, because you don't have permission to read all their topics.":"The\
 group has no members."})}function Ty({assigned:e}){return s(M,{children:[e.\
map(({topic:t,partitions:n})=>s("div",{children:[S(t,249),": ",n.join(", ")]\
})),e.length===0&&"none"]})}function Ry(e){let{group:t,topic:n,refusal:o}=e,\
r=async l=>{let u=fe(l,"to"),d=u==="time"?Math.max(0,new Date(fe(l,"time")).\
getTime()):u,f=JSON.stringify({topic:n,to:d}),p=await Ye(sl(t.name,"reset"),\
{method:"POST",body:f}),{partitions:y}=Ne(await p.text()),b=k(ae(y,x=>x.lag)\
);return\`Reset \${me(y.length,"partition")} of \${n}. The lag is \${b} now.\
\`},i="The group has members. Stop them first.",a=\`Reset the group \${S(t.n\
ame)}?\`;return s(we,{form:{title:a,body:s(Ny,{topic:n}),verb:"Reset",submit\
:r},refusal:o??(t.memberCount>0?i:void 0),label:\`Reset in \${S(n)}\`,childr\
en:"Reset"})}function Ny({topic:e}){let[t,n]=re(!1);return s(M,{children:[s(\
"p",{children:["This moves the group in all partitions of the topic ",S(e),"\
. If you move it back, it gets records again. If you move it forward, it ski\
ps records."]}),s("label",{children:["Move to",s("select",{name:"to",onChang\
e:o=>n(o.currentTarget.value==="time"),children:[s("option",{value:"earliest\
",children:"the oldest record"}),s("option",{value:"latest",children:"the en\
d"}),s("option",{value:"time",children:"the first record at or after a time"\
})]})]}),t&&s("label",{children:["Time (",zt,")",s("input",{name:"time",type\
:"datetime-local",step:1,max:"9999-12-31T23:59",required:!0})]})]})}var gi=\`
--
\`;function Mo(e){let t=e?.lastIndexOf(gi)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+gi.length)}}function To({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],a=o.findLast(u=>u.startsWit\
h("caused by ")),l=n.includes(i)?n:\`\${n} \${r}\`;return a===void 0||a.ends\
With(n)?l:\`\${l}, \${a}\`}function Jf(e,t){let n=Mo(e),o=n.errorDetails?.sp\
lit(\`
\`).filter(r=>r.startsWith("caused by "));return[n.error??"",To(n),...o??[]]\
.some(r=>r.includes(t))}var Qf=10,Ly={done:"good",retry:"warn",dead:"bad",fa\
iled:"bad"};function zf(e){let{log:t,offset:n}=e,o=["logs",t.name,"queues"],\
r=A(o,{logId:t.id,limit:Qf}),i=J(\`\${r} \${n}\`,async l=>{let{queues:u,next\
:d}=await l.json(r),f=u.map(async({name:p,id:y})=>{let b=await l.json(A([...\
o,p,"jobs",\`\${n}\`],{id:y}));return{name:p,job:b}});return{jobs:await Prom\
ise.all(f),hasMore:d!==null}}),a=(i.value?.jobs??[]).map(({name:l,job:u})=>[\
S(l),s(Oy,{job:u,link:H([...o,l,"jobs",\`\${n}\`])})]);return s(M,{children:\
[s(B,{of:i,what:"its jobs"}),a.length>0&&s("div",{class:"card-body",id:"reco\
rd-jobs",children:[s("h3",{children:"Jobs, by queue"}),s(Ce,{as:"list",facts\
:a}),i.value?.hasMore&&s("p",{class:"note",children:["These are the first ",\
Qf," queues."]})]})]})}function hi({word:e}){return s(Le,{tone:Ly[e]??"plain\
",children:S(e,20)})}function Oy({job:e,link:t}){let{state:n,outcome:o="unkn\
own",attempt:r,atMs:i=0,worker:a,error:l}=e,u=o==="unknown"?n:o,d=[u==="fini\
shed"&&"outcome unknown",r>0&&me(r,"attempt"),n==="delayed"&&\`until \${Lt(i\
)}\`,a!==void 0&&\`at \${S(a)}\`];return s(M,{children:[s("a",{href:t,childr\
en:s(hi,{word:u})})," ",s("span",{class:"note",children:d.filter(Boolean).jo\
in(", ")}),l!==null&&s("div",{children:s("code",{class:"error",children:S(To\
(Mo(l)))})})]})}var Ro={row:300,card:2e4},yi=4096,Wf=200;function Rn(e){let{\
record:t,max:n=80}=e,{key:o,keyBytes:r}=t;return r!==void 0?s(hl,{base64:r,m\
ax:n/4}):o===void 0||o===""?s("span",{class:"note",children:o===""?"empty":"\
\\u2013"}):s("code",{children:gl(o,n)})}function gl(e,t){return S(e,t)+(e.le\
ngth>t?"\\u2026":"")}function hl({base64:e,max:t}){return s(M,{children:[s(L\
e,{children:"bytes"})," ",s("code",{children:Vu(e,t)})]})}function Tn({recor\
d:e}){let{message:t,form:n}=e;if(e.isRemoved)return s(Le,{tone:"warn",childr\
en:"removed"});if(Ar(e))return s(Le,{tone:"warn",children:"key erased"});if(\
n==="null")return s(Le,{children:"no value"});if(n==="bytes")return s(hl,{ba\
se64:t,max:16});if(t==="")return s("span",{class:"note",children:"empty"});l\
et o=t.length-Ro.row;return s(M,{children:[s("code",{class:"preview",childre\
n:S(t,Ro.row)}),o>0&&s("span",{class:"note",children:me(o,"more character")}\
)]})}function _r(e){let{log:t,offset:n}=e,o=Ir(t,{offset:n}),r=J(o,async f=>\
Zo(await f.text(o)),{everyMs:1/0}),i=J(o,ec(t,n),{everyMs:1/0,isPaused:!on(t\
)}),[a,l]=i.value??[n-1,n+1],u=ze(null);Ze(()=>{let f=document.activeElement\
;return()=>{f instanceof HTMLElement&&f.focus({preventScroll:!0})}},[]),Ze((\
)=>{u.current?.contains(document.activeElement)||u.current?.focus()},[n]);le\
t d=s(ye,{to:W({record:"",as:""}),children:"Close"});return s("div",{class:"\
beside",ref:u,tabIndex:-1,children:s(ne,{id:"record",title:\`Record \${k(n)}\
\`,tools:d,children:[s("div",{class:"toolbar steps",children:[s(ye,{to:a>=t.\
startOffset&&W({record:a}),children:"Previous"}),s(ye,{to:l<t.endOffset&&W({\
record:l}),children:"Next"}),s(ye,{to:t.endOffset>0&&W({record:t.endOffset-1\
}),children:"Newest"})]}),s(B,{of:r,what:"this record"}),r.value&&s(os,{reco\
rd:r.value,path:o}),r.value&&s(zf,{log:t,offset:n})]})})}function os({record\
:e,path:t}){if(e.isRemoved)return s("div",{class:"card-body",children:s("p",\
{children:[s(Tn,{record:e})," Compaction or an erasure has removed this reco\
rd. No other record ever gets its offset."]})});let{timestamp:n,producedAtMs\
:o,form:r,message:i,headers:a={}}=e,l=Object.entries(a).map(([p,y])=>({name:\
p,value:y})),u=e.headerList??l,d=[["Time",s(wt,{at:n})]];o!==void 0&&d.push(\
["Producer's time",Lt(o)]),d.push(["Key",s(Rn,{record:e,max:Ro.card})]);let \
f=r==="bytes"?Xe(atob(i).length):me(i.length,"character");return d.push(["Va\
lue",r==="null"?s(Tn,{record:e}):\`\${r}, \${f}\`]),s("div",{class:"card-bod\
y",children:[s(Ce,{as:"list",facts:d}),Ar(e)&&s("p",{class:"note",children:"\
This is the tombstone of an erasure, which removes the key's earlier records\
. Later, it is removed too."}),u.length>0&&s("h3",{children:"Headers"}),u.le\
ngth>0&&s(Ce,{as:"list",facts:u.slice(0,Wf).map(Dy)}),r!=="null"&&s(jy,{reco\
rd:e,path:t}),s("p",{class:"note",children:[i.length>Ro.card||u.length>Wf?"T\
his is only a part. ":"",s("a",{href:t,onClick:Rs,children:"Show all as JSON\
"})]})]})}function Dy({name:e,value:t,encoding:n}){let o=gl(e,1e3);return t=\
==null?[o,s(Le,{children:"no value"})]:n==="base64"?[o,s(hl,{base64:t,max:yi\
})]:[o,s("code",{children:gl(t,Ro.card)})]}function jy({record:e,path:t}){le\
t{message:n,form:o}=e,r=Jt(()=>o==="bytes"?void 0:$u(n,Ro.card),[e]),i=[...r\
?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],a=i.find(d=>d===Z.value.que\
ry.as)??i[0],l={Accept:"application/octet-stream"},u=J(t,async d=>{let f=awa\
it d.blob(t,{headers:l}),p=Au(new Uint8Array(await f.slice(0,yi).arrayBuffer\
()));return f.size>yi?\`\${p}
\${me(f.size-yi,"more byte")}\`:p},{everyMs:1/0,isPaused:a!=="Bytes"});retur\
n s(M,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(d=>s("a",{href:W({as:d}),"aria-current":d===a?"true":void 0,chi\
ldren:d}))}),s(B,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group","\
aria-label":"Value",class:a==="Bytes"?"dump":"",children:[a==="JSON"&&r?.map\
(({kind:d,text:f})=>s("span",{class:d,children:S(f)})),a==="Text"&&S(n,Ro.ca\
rd),a==="Bytes"&&u.value]})]})}var $y=1440*60*1e3;var Bk={attempts:ar.attemp\
ts.range,backoffMs:ar.backoffMs.range,leaseMs:ar.leaseMs.range,delayMs:{mini\
mum:0,maximum:366*$y},max:{minimum:0,maximum:1e3},concurrency:{minimum:0,max\
imum:1e3},waitMs:{minimum:0,maximum:6e4},waitedMs:{minimum:0,maximum:2**32-1\
},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var Bf={delay\
Ms:"proglog-delay-ms",runAt:"proglog-run-at"};var Ay=[...Object.values(Bf),l\
c,"traceparent","tracestate"];function Gf(e){let{message:t,form:n,key:o,isRe\
moved:r,keyBytes:i,headerList:a}=e,l=Object.entries(e.headers??{}).filter(([\
f])=>!Ay.includes(f));if(!((r??i??a)===void 0&&(n==="JSON"||n==="text"&&!t.i\
ncludes("\\r"))&&(o===void 0||/^.+$/.test(o))&&l.every(([f,p])=>/^[^\\s:]+$/\
.test(f)&&/^(\\S.*)?$/.test(p))))return;let d=l.map(f=>f.join(": ")).join(\`
\`);return{message:t,form:n==="JSON"?n:"Text",key:o??"",headers:d}}var Ey={n\
ot_applied:"Nothing was appended.",unknown:"It may have been appended. It's \
safe to press Append again: nothing is appended twice.",applied:"It was appe\
nded."},Vy="The log was deleted and created again. To append to it, open thi\
s form again.";function Uf(e){let[t]=re(e.log),n=e.refusal??(t.id===e.log.id\
?void 0:Vy),o=ze(null),r=ze(void 0),[i,a]=re(void 0),l=d=>o.current?.querySe\
lector(\`[name=\${d}]\`)?.focus();Pn(()=>l("message"),[]);let u=async()=>{if\
(o.current===null||n!==void 0||i==="busy")return;let d=bl(o.current);if(type\
of d!="string"){l(d.field),a(s("p",{class:"fault",children:S(d.fault)}));ret\
urn}a("busy"),r.current=vl(d,r.current);let{said:f,isAppended:p}=await Iy(t,\
r.current);p&&(r.current=void 0),a(f),vo()};return s(ne,{id:"append",title:"\
Append a record",tools:s(ye,{to:W({append:""}),children:"Close"}),children:s\
("form",{ref:o,class:"card-body",autocomplete:"off",onKeyDown:d=>Fy(d,u),onS\
ubmit:d=>{d.preventDefault(),u()},children:[s(yl,{}),s("div",{class:"row",ch\
ildren:[s("button",{type:"submit",class:"primary","aria-disabled":n!==void 0\
||i==="busy",title:n,onClick:d=>ua(d)&&d.preventDefault(),children:"Append"}\
),s("span",{class:"note",children:n??"or press Ctrl+Enter"})]}),s("div",{rol\
e:"status",children:i==="busy"?"Appending\\u2026":i})]})})}function Fy(e,t){\
if(e.key!=="Enter"||e.isComposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.ta\
rget instanceof HTMLTextAreaElement||((n||e.repeat)&&e.preventDefault(),n&&!\
e.repeat&&t())}function yl({draft:e}){let[t,n]=re(e?.form??"Text");return s(\
"div",{class:"fields",children:[s("label",{class:"whole",children:["Value",s\
("textarea",{name:"message",rows:4,spellcheck:!1,defaultValue:e?.message})]}\
),s("label",{children:["Store as",s("select",{name:"form",value:t,onChange:o\
=>n(o.currentTarget.value),children:[s("option",{children:"Text"}),s("option\
",{children:"JSON"})]})]}),s("label",{children:["Key (optional)",s("input",{\
name:"key",type:"text",spellcheck:!1,defaultValue:e?.key})]}),s("label",{chi\
ldren:["Headers (optional)",s("textarea",{name:"headers",rows:e?2:1,defaultV\
alue:e?.headers,spellcheck:!1,placeholder:"name: value"})]})]})}function bl(\
e){let t=fe(e,"message"),n=fe(e,"form")==="JSON";try{n&&Ne(t)}catch(i){retur\
n{field:"message",fault:\`This isn't JSON: \${i.message}\`}}let o=new Map;fo\
r(let i of fe(e,"headers").match(/\\S.*/g)??[]){let[,a,l=""]=/^([^:]+):\\s*(\
.*)$/.exec(i)??[];if(a===void 0)return{field:"headers",fault:"Write each hea\
der as name: value."};if(o.has(a.trim()))return{field:"headers",fault:"Name \
each header only once."};o.set(a.trim(),l)}let r=JSON.stringify({json:n,key:\
fe(e,"key")||void 0,headers:o.size>0?Object.fromEntries(o):void 0});return\`\
{"message":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}function vl(e,t){retur\
n t?.body===e?t:{body:e,key:\`dashboard-\${Cs.uuid()}\`}}async function wl({\
name:e,id:t},{body:n,key:o}){let r=t===0?"dashboard/append":A(["logs",e,"dat\
a"],{id:t}),i=await it(r,{method:"POST",headers:{"Idempotency-Key":o},body:n\
});return Ne(await i.text())}async function Iy(e,t){let n=Ke.now();try{let{o\
ffset:o,duplicate:r}=await wl(e,t),i=\` in \${Ve(Ke.now()-n)}, on the disks \
of a majority\`;return{said:s("p",{class:"notice good",children:[r?"Already \
appended":"Appended"," at offset"," ",s("a",{href:W({tab:"",record:o}),child\
ren:k(o)}),r?"":i,"."]}),isAppended:!0}}catch(o){let{message:r,outcome:i}=ht\
(o);t.isInDoubt||=i==="unknown";let a=t.isInDoubt&&i!=="applied"?"unknown":i\
;return{said:s("p",{class:"notice bad",children:\`\${S(r)} \${Ey[a??""]??""}\
\`}),isAppended:!1}}}async function Kf(e,{size:t,endOffset:n}){let[o,r]=[0,n\
];for(;o<r;){let i=Math.floor((o+r)/2),a=[];for(let l=i;l!==null&&a.length<=\
t;){let u=await e({from:l,limit:t+1});a.push(...u.jobs.map(({offset:d})=>d))\
,l=u.next}if(a.length===t)return i;a.length<t?r=i:o=(a[0]??i)+1}return o}var\
 bi=25,ss=["dead","delayed","waiting","active"],_l={state:"delayed",run:["Ru\
n","run"]},vi={dead:{state:"dead",title:"Dead jobs",run:["Retry","retry"]},w\
aiting:{state:"waiting",title:"Waiting jobs"},active:{state:"active",title:"\
Active jobs"},delayed:{..._l,title:"Delayed jobs"},retries:{..._l,title:"Ret\
ries",part:{hasFailed:"true",others:"Jobs that are planned for later stay as\
 they are."}},planned:{..._l,title:"Planned jobs",part:{hasFailed:"false",ot\
hers:"Retries stay as they are."}}},qy={title:"Worker",cell:({worker:e="\\u2\
013"})=>S(e)};function Yf(e){let[t,n]=re(!1);return t?s(rs,{...e,list:"delay\
ed"},"all"):s(M,{children:[s(rs,{...e,list:"retries",onOlder:()=>n(!0)}),s(r\
s,{...e,list:"planned"})]})}function wi(e){let{key:t="",prefix:n="",error:o=\
""}=Z.value.query;return{key:t,keyPrefix:n,error:e==="dead"?o:""}}function Z\
f({title:e,state:t}){let{key:n,keyPrefix:o,error:r}=wi(t),i=n&&\` with the k\
ey \${S(n,80)}\`,a=o&&\` with the key prefix \${S(o,80)}\`,l=r&&\` whose err\
or contains "\${S(r)}"\`;return e.toLowerCase()+i+a+l}function oo({log:e,nam\
e:t},n){return["logs",e,"queues",t,"jobs",\`\${n}\`]}function rs(e){let{queu\
e:t,list:n}=e,{state:o,title:r,part:i}=vi[n],[a,l]=n==="retries"?[n,"retries\
From"]:["jobs","from"],{[l]:u}=Z.value.query,{key:d,keyPrefix:f,error:p}=wi(\
o),y={id:t.id,from:u,key:d,keyPrefix:f,error:p,hasFailed:i?.hasFailed,limit:\
bi},b=A(["logs",t.log,"queues",t.name,o],y),x=J(b,async _=>$n(await _.text(b\
)));Ze(()=>{x.problem?.code==="unsafe-change"&&!f&&e.onOlder?.()});let P=x.v\
alue?.next??void 0,L=(i||d||f||p?(u??P)!==void 0||x.value?.records[0]:t[o]>0\
)&&s(M,{children:[o==="dead"&&t.dead>bi&&s(Hy,{queue:t}),s(_i,{...e})]});ret\
urn s(ne,{id:a,title:r,tools:L,children:[s(B,{of:x,what:"the jobs"}),s(We,{t\
itle:r,columns:Qy(e),rows:x.value?.records,hasFailed:x.problem!==void 0,idOf\
:({offset:_})=>_,empty:P===void 0?\`There are no \${u===void 0?"":"more "}\$\
{Zf(vi[n])}.\`:"No job on this page matches. The search continues on the nex\
t page."}),(u!==void 0||P!==void 0)&&s("div",{class:"card-foot",children:[s(\
ye,{to:u!==void 0&&W({[l]:""}),children:"First"}),s(ye,{to:P!==void 0&&W({[l\
]:P}),children:"Next"})]})]})}function Hy({queue:{log:e,name:t,id:n}}){let o\
=async r=>{let{endOffset:i}=await r.json(A(["logs",e])),l=await Kf(async u=>\
r.json(A(["logs",e,"queues",t,"dead"],{id:n,...wi("dead"),...u})),{size:bi,e\
ndOffset:i});return W({from:l===0?"":l})};return s("button",{type:"button",o\
nClick:()=>{Os(o)},children:"Newest"})}function Xf({queue:e}){let{from:t}=Z.\
value.query,n={id:e.id,before:t,limit:bi},o=A(["logs",e.log,"queues",e.name,\
"finished"],n),r=J(o,async a=>$n(await a.text(o))),i=r.value?.next??void 0;r\
eturn s(ne,{id:"jobs",title:"Finished jobs",children:[s(B,{of:r,what:"the jo\
bs"}),s(We,{title:"Finished jobs",columns:[...em(e),{title:"Value",kind:"wid\
e",cell:a=>s(Tn,{record:a})},{title:"Outcome",kind:"tight",cell:({outcome:a=\
"\\u2013"})=>a},{title:"Added",kind:"tight",cell:({timestamp:a})=>s(wt,{at:a\
})}],rows:r.value?.records,hasFailed:r.problem!==void 0,idOf:({offset:a})=>a\
,empty:"There are no finished jobs here."}),(t!==void 0||i!==void 0)&&s("div\
",{class:"card-foot",children:[s(ye,{to:t!==void 0&&W({from:""}),children:"N\
ewest"}),s(ye,{to:i!==void 0&&W({from:i}),children:"Older"})]})]})}function \
Jy({progress:e}){return\`Progress: \${JSON.stringify(e)}\`}function em(e){re\
turn[{title:"Offset",kind:"tight",cell:({offset:t})=>s("a",{href:H(oo(e,t)),\
children:k(t)})},{title:"Key",cell:t=>s("span",{class:"job-key",children:s(R\
n,{record:t})})}]}function Qy(e){let{queue:t,list:n}=e,o=n==="dead"?"Died":"\
Due";return[...em(t),{title:n==="planned"?"Value":"Value and last error",kin\
d:"wide",cell:r=>s(M,{children:[s(Tn,{record:r}),r.priority!==void 0&&s("div\
",{children:["Priority: ",r.priority]}),r.progress!==void 0&&s(Tn,{record:{.\
..r,form:"text",message:Jy(r)}}),r.error!=null&&s(xi,{text:r.error})]})},...\
n==="active"?[qy]:[],{title:"Attempts",kind:"number",cell:({attempt:r=0})=>k\
(r)},{title:o,kind:"tight",cell:({diedAt:r,dueAt:i=""})=>s(wt,{at:r??i})},{t\
itle:"Actions",kind:"actions",cell:({offset:r})=>s(_i,{...e,offset:r})}]}fun\
ction _i(e){let{queue:t,refusal:n,offset:o}=e,{state:r,part:i,run:[a,l]=[]}=\
vi[e.list],u=o===void 0,d=u?\`all \${Zf(vi[e.list])}\`:\`job \${o}\`,{key:f,\
keyPrefix:p,error:y}=wi(r),b={id:t.id,key:f,keyPrefix:p,error:y,offsets:o,ha\
sFailed:i?.hasFailed},x=["logs",t.log,"queues",t.name,r],P=async(Y,le)=>{let\
 U=await Ye(A(le,b),{method:Y});return me(Ne(await U.text()).count,"job")},T\
=\`The queue has \${me(t[r],\`\${r} job\`)}.\`,L=y?"The other dead jobs":(f|\
|p)&&"Jobs with other keys",_=i?.others??(L?\`\${L} stay as they are.\`:T),j\
=y?"all matches":"all",R=u?\`\${_} \`:"",ee=s("p",{children:[R,"Workers get \
them as soon as they are free."]}),ie=s("p",{children:[R,r==="active"&&"The \
worker is told to stop, but may have done the work. ","A dropped job never r\
uns again. Its record stays in the log."]});return s(M,{children:[a&&l&&s(we\
,{change:async()=>\`\${await P("POST",[...x,l])} will run now.\`,refusal:n,l\
abel:\`\${a} \${d}\`,...u&&{question:{title:\`\${a} \${d}?\`,body:ee,verb:a}\
},children:u?\`\${a} \${j}\`:a}),s(we,{change:async()=>\`Dropped \${await P(\
"DELETE",x)}.\`,refusal:n,label:\`Drop \${d}\`,question:{title:\`Drop \${d}?\
\`,body:ie,verb:"Drop"},isDangerous:!0,children:u?\`Drop \${j}\`:"Drop"})]})\
}function xi({text:e}){let t=To(Mo(e));return s(M,{children:[s("code",{class\
:"error",children:S(t)}),t!==e&&s("details",{children:[s("summary",{children\
:"Show the whole error"}),s("code",{class:"error",children:S(e)})]})]})}var \
zy="The form can't hold this job exactly, for example because it isn't text.\
";function ki(e){let{queue:t,log:n,original:o}=e,r=ze(void 0),i=o?Gf(o):{for\
m:"JSON"},a=async d=>{let f=bl(d);if(typeof f!="string")throw Xn(f.fault);le\
t{offset:p}=await wl(n,r.current=vl(f,r.current));return Ue(H(oo(t,p))),\`Ad\
ded job \${k(p)}.\`},l=i&&s(M,{children:[s(yl,{draft:i}),s("p",{class:"note"\
,children:["Every queue of the log ",S(n.name)," gets the job."," ",o&&"The \
original stays as it is."]})]}),u=o?\`Add a copy of job \${k(o.offset)}\`:"A\
dd a job";return s(we,{form:{title:u,body:l,verb:"Add",submit:a},refusal:e.r\
efusal??(i?void 0:zy),isPrimary:!o,children:o?"Copy and edit":u})}function t\
m(e){let{queue:t,job:n,last:o}=e;return o?.result?s(nm,{...o.result,event:o,\
queueId:t.id}):o?.outcome!=="done"?n?s(Wy,{queueId:t.id,job:n}):null:s(ne,{i\
d:"job-result",title:"Result",children:s("p",{class:"empty",children:"The jo\
b has stored no result."})})}function nm({log:e,offset:t,event:n,queueId:o})\
{let r=A(["logs",e,"data"],{offset:t}),i=J(r,async u=>Zo(await u.text(r)),{e\
veryMs:3e4}),a=n&&i.value&&xf({...i.value,timestampMs:Date.parse(i.value.tim\
estamp)},n,o),l=s("a",{href:H(["logs",e],{from:t,record:t}),children:["Recor\
d ",k(t)," of ",S(e)]});return s(ne,{id:"job-result",title:"Result",tools:l,\
children:[s(B,{of:i,what:"the result"}),a&&s("p",{class:"empty",children:"Th\
at record was written after the job ended. The result was probably deleted w\
ith its log."}),i.value&&!a&&s(os,{record:i.value,path:r})]})}function Wy({q\
ueueId:e,job:t}){let{results:n=""}=Z.value.query,{offset:o,key:r=\`\${e}/\${\
o}\`,timestamp:i}=t,a={queueId:e,job:o,key:r,fromMs:Date.parse(i)},l=J(n,asy\
nc(u,d)=>d?.next===null?d:u.json(A(["logs",n,"job-result"],{...a,from:d?.nex\
t})),{everyMs:1e3,isPaused:n===""});return l.value?.offset!=null?s(nm,{log:n\
,offset:l.value.offset,queueId:e}):s(ne,{id:"job-result",title:"Result",chil\
dren:[s(B,{of:l,what:"the result"}),s("form",{class:"card-body",onSubmit:u=>\
{u.preventDefault(),Ue(W({results:fe(u.currentTarget,"results").trim()}))},c\
hildren:[s("p",{class:"note",children:"No event says where the result is. If\
 the worker stores results, name their log."}),s("div",{class:"joined",child\
ren:[s("input",{name:"results",type:"text",required:!0,spellcheck:!1,autocap\
italize:"off","aria-label":"Log of the results",placeholder:"Log of the resu\
lts",defaultValue:n}),s("button",{type:"submit",children:"Find"})]}),s("p",{\
role:"status",children:l.value&&(l.value.next===null?"That log has no result\
 of this job.":"Searching\\u2026")})]})]})}var By=10;function om(e){let{log:\
t,name:n,offset:o}=e,r=["logs",t,"queues",n],i=J(A(r),async f=>({queue:await\
 f.json(A(r)),log:await f.json(A(["logs",t]))}),{everyMs:1e4}),a=[["Queues",\
H(["queues"])],[t,H(["logs",t],{tab:"queues"})],[n,H(r)]],l={title:\`Job \${\
k(o)}\`,above:a},{value:u,problem:d}=i;return u&&d?.code.startsWith("unknown\
-")!==!0?s(Gy,{...u,offset:o,heading:l},u.queue.id):s(M,{children:[s(Je,{...\
l}),s(B,{of:{problem:d},what:"this job"})]})}function Gy(e){let{queue:t,log:\
n,offset:o}=e,r=vt(n.name),i=A(oo(t,o),{id:t.id}),a=J(i,async _=>_.json(i)),\
l=A(["logs",n.name,"data"],{id:n.id,offset:o}),u=J(l,async _=>Zo(await _.tex\
t(l)),{everyMs:3e4}),[d,f]=[a.value,u.value],p=Uy(t,o,d),{state:y,outcome:b=\
"unknown"}=d??{},x=y&&s(hi,{word:b==="unknown"?y:b}),P=p.value?.events.at(-1\
),T=y==="finished"&&(b==="done"||b==="unknown"),L=s("a",{href:H(["logs",n.na\
me],{from:o,record:o}),children:"Show in the log"});return s(M,{children:[s(\
Je,{...e.heading,beside:x,children:[f&&!Cn(a)&&s(ki,{queue:t,log:n,original:\
f,refusal:r}),y&&y!=="finished"&&s(_i,{queue:t,list:y,offset:o,refusal:r})]}\
),s(B,{of:a,what:"this job"}),s(er,{reason:r}),d&&y!=="finished"&&s(Ky,{...d\
}),t.events==null?s(di,{queue:t,refusal:r}):s(Yy,{history:p}),s("div",{class\
:"pair",children:[(d??f)&&s(ne,{id:"value",title:"Value",tools:L,children:[s\
(B,{of:u,what:"the value"}),f&&s(os,{record:f,path:l})]}),!Cn(p)&&(T||P?.res\
ult)&&s(tm,{queue:t,job:f,last:P})]})]})}function Uy(e,t,n){let o=async(i,a)\
=>{let l=a?.next??void 0,u=a&&l!==void 0?[...a.events]:[];for(let d=By;;d-=1\
){let f=A([...oo(e,t),"history"],{id:e.id,from:l}),{next:p,...y}=await i.jso\
n(f);if(u.push(...y.events),p===null||d===1)return{events:u,next:p};l=p}},r=\
{everyMs:15e3,isPaused:e.events==null};return J([e.events,n?.state,n?.attemp\
t].join(),o,r)}function Ky({state:e,attempt:t,atMs:n,worker:o,priority:r,pro\
gress:i,error:a}){let l=[[e==="dead"?"Died":"Due",he(n,Lt)],[e==="active"?"A\
ttempt":"Failed attempts",k(t)]];return o!==void 0&&l.push(["Worker",S(o)]),\
r!==void 0&&l.push(["Priority",r]),i!==void 0&&l.push(["Progress",s("code",{\
children:S(JSON.stringify(i))})]),a!==null&&l.push(["Last error",s(xi,{text:\
a})]),s(ne,{id:"state",title:"State",children:s("div",{class:"card-body",chi\
ldren:s(Ce,{as:"list",facts:l})})})}function Yy({history:e}){let t=e.value?.\
events.map((o,r,i)=>({...o,...ui(o,i[r-1]),at:r})),n=t&&qr(t);return s(ne,{i\
d:"attempts",title:"Attempts",children:[s(B,{of:e,what:"the attempts"}),s(We\
,{title:"Attempts",columns:[{title:"Attempt",kind:"tight",cell:({attempt:o,o\
utcome:r})=>s(M,{children:[k(o)," ",s(hi,{word:r})]})},{title:"Ended",kind:"\
tight",cell:({endedAtMs:o})=>Lt(o)},{title:"Waited",kind:"number",cell:({wai\
tMs:o})=>he(o,Ve)},{title:"Ran",kind:"number",cell:({runMs:o})=>he(o,Ve)},{t\
itle:"Worker",cell:({worker:o="\\u2013"})=>S(o)},{title:"Error",kind:"wide",\
cell:({error:o,errorDetails:r})=>o&&s(xi,{text:r?o+gi+r:o})}],rows:n?.rows,h\
asFailed:e.problem!==void 0,idOf:({at:o})=>o,empty:"This job has no events. \
If events are on, one is recorded when each attempt ends."}),e.value?.next!=\
null&&s("p",{class:"notice plain",children:"Still looking for more events."}\
),n?.foot]})}function xr(e){let{name:t,partitions:n}=e.log,o=rt(t);return n=\
==void 0&&o===t?null:s("p",{class:"notice plain partition",children:[s("stro\
ng",{children:["Partition ",st(t)," ",n!==void 0&&\`of \${k(n)}\`]})," ","of\
 the topic ",s("a",{href:H(["topics",o]),children:S(o)}),". ",e.children]})}\
function rm(e){let{log:t,cursors:n}=e;return s(M,{children:[s(B,{of:n,what:"\
the cursors"}),s(_t,{title:"Cursors",columns:[{title:"Name",cell:r=>s(Zy,{..\
.r}),rank:({name:r,group:i})=>i??r},{title:"Status",kind:"wide",cell:r=>s(nn\
,{of:oi(r,t.rate)})},{title:"Offset",kind:"number",cell:({offset:r})=>s("a",\
{href:H(["logs",t.name],{from:r}),children:k(r)}),rank:({offset:r})=>r},{tit\
le:"Lag",kind:"number",cell:r=>s(nr,{...r}),rank:({lag:r})=>r},{title:"Holde\
r",cell:({holder:r})=>S(r??"\\u2013")},{title:"Last moved",kind:"tight",cell\
:({movedAt:r})=>s(wt,{at:r})},{title:"Actions",kind:"actions",cell:r=>s(Xy,{\
...e,cursor:r})}],rows:n.value,hasFailed:n.problem!==void 0,idOf:({id:r})=>r\
,textOf:({name:r,group:i,holder:a})=>\`\${i??r} \${a??""}\`,order:"Lag",empt\
y:"This log has no cursors. A cursor appears when a consumer first commits."\
})]})}function Zy({name:e,group:t}){return t===void 0?s(M,{children:S(e)}):s\
(M,{children:[s("a",{href:H(["groups",t]),children:S(t)})," ",s("span",{clas\
s:"sub",children:"Kafka group"})]})}function Xy({log:e,refusal:t,cursor:n}){\
let o=S(n.group??n.name),r=async l=>{let u=Number(fe(l,"offset")),d=JSON.str\
ingify({offset:u,reset:!0,id:n.id,logId:e.id});return await Ye(A(["logs",e.n\
ame,"cursors",n.name]),{method:"PUT",body:d}),\`The cursor \${o} is at offse\
t \${k(u)} now.\`},i=n.holder===null?void 0:"A consumer holds this cursor. S\
top it first.",a=s(eb,{log:e,cursor:n});return s(we,{refusal:t??i,label:\`Re\
set \${o}\`,form:{title:\`Reset the cursor \${o}?\`,body:a,verb:"Reset",subm\
it:r},children:"Reset"})}function eb(e){let{startOffset:t}=e.log,{offset:n,l\
ag:o,deleted:r=0}=e.cursor,i=Math.max(e.log.endOffset,n+r+o),[a,l]=re(String\
(n));return s(M,{children:[s("p",{children:["It is at offset ",k(n),". If yo\
u move it back, its reader gets records again. If you move it forward, its r\
eader skips records."]}),s("p",{children:"Stop its consumers first. A runnin\
g Kafka consumer would overwrite the new offset."}),s(xr,{log:e.log,children\
:"The other partitions stay as they are."}),s("label",{children:["New offset\
",s("input",{name:"offset",type:"number",required:!0,min:t,max:i,value:a,onI\
nput:u=>l(u.currentTarget.value)})]}),s("div",{class:"row",children:[s("butt\
on",{type:"button",onClick:()=>l(String(t)),children:["Start: ",k(t)]}),s("b\
utton",{type:"button",onClick:()=>l(String(i)),children:["End: ",k(i)]})]})]\
})}var xl=[{title:"Offset",kind:"tight",cell:({offset:e})=>s("a",{href:W({re\
cord:e}),"aria-label":\`Read offset \${e}\`,children:k(e)})},{title:"Time",k\
ind:"tight",cell:({timestamp:e})=>s(wt,{at:e})},{title:"Key",cell:e=>s(Rn,{r\
ecord:e})},{title:"Value",kind:"wide",cell:e=>s(Tn,{record:e})}];function sm\
({log:e}){let{from:t="",key:n="",record:o=""}=Z.value.query,r=t==="",i=\`\${\
t} \${n}\`,[a,l]=re(void 0);Pn(()=>l(void 0),[i]);let u=a===i,d=J(i,r?oc(e,n\
):nc(e,t,n),r?{everyMs:500,everyMsMax:3e3,isPaused:u}:{everyMs:1/0}),{value:\
f,problem:p}=d,y=u?"Paused":f&&!p?"Live":"Connecting",b=Wt(o),x=r&&s(M,{chil\
dren:[s(Le,{tone:y==="Live"?"good":"plain",children:y}),s("button",{type:"bu\
tton",onClick:()=>l(u?void 0:i),children:u?"Resume":"Pause"})]}),P=r?f?.reco\
rds.at(-1)?.offset:void 0;return s("div",{class:b===void 0?"split":"split op\
en",children:[b!==void 0&&s(_r,{log:e,offset:b}),s(ne,{id:"records",title:r?\
"Newest records":"Records",tools:x,children:[s("div",{class:"toolbar",childr\
en:[s(rb,{}),s(nb,{log:e,page:f})]}),s(B,{of:d,what:"the records"}),p?.code=\
=="keys-not-kept"&&s("p",{class:"card-body",children:s("a",{href:H(["logs",e\
.name],{tab:"search",key:n}),children:"Search without an index"})}),s(We,{ti\
tle:r?"Records, newest first":"Records, oldest first",columns:xl,rows:r?f?.r\
ecords.toReversed():f?.records,idOf:({offset:T})=>T,chosenId:b,empty:r?tb(e,\
n):"There are no records on this page.",hasFailed:p!==void 0})]}),s(or,{text\
:P===void 0?"":\`Newest offset: \${P}.\`,everyMs:2e4})]})}function tb(e,t){l\
et{startOffset:n,endOffset:o}=e;return t===""||n===o?"There are no records y\
et.":\`None of \${As([e])}\${me(o-n,"record")} has this key.\`}function nb(e\
){let{from:t="",key:n=""}=Z.value.query,{log:o,page:r}=e,i=r?.records[0]?.of\
fset??Math.min(r?.next??0,o.endOffset),a=\`before:\${i}\`,l=r?.next??1/0,u=t\
!=="earliest"&&i>Math.max(o.startOffset,r?.startOffset??0);return s("nav",{c\
lass:"row","aria-label":"Pages of records",children:[n!==""&&s(ye,{to:W({key\
:"",from:""}),children:["Clear key ",S(n,30)]}),s(ye,{to:t!=="earliest"&&W({\
from:"earliest"}),children:"Oldest"}),s(ye,{to:n===""&&u&&W({from:a}),childr\
en:"Older"}),s(ye,{to:t!==""&&l<o.endOffset&&W({from:l}),children:"Newer"}),\
s(ye,{to:t!==""&&W({from:""}),children:"Follow"})]})}function ob(e,t){if(e==\
="Key")return W({key:t,from:"",record:""});if(e==="Offset"){let o=Wt(t);retu\
rn o===void 0?void 0:W({key:"",from:o,record:o})}let n=new Date(t);if(!Numbe\
r.isNaN(n.getTime()))return W({from:\`timestamp:\${n.toISOString()}\`,record\
:""})}function rb(){let[e,t]=re(Z.value.query.key?"Key":"Offset"),[n,o]=re(!\
1),r=a=>{let l=ob(e,fe(a,"place"));o(l===void 0),l!==void 0&&Ue(l)},i={name:\
"place","aria-label":e,"aria-invalid":n};return s("form",{class:"row",autoco\
mplete:"off",onSubmit:a=>{a.preventDefault(),r(a.currentTarget)},children:[s\
("select",{"aria-label":"Jump to",value:e,onChange:a=>{t(a.currentTarget.val\
ue),o(!1)},children:["Offset","Time","Key"].map(a=>s("option",{value:a,child\
ren:a}))}),e==="Time"?s("input",{...i,type:"datetime-local",step:1},e):s("in\
put",{...i,type:"text",placeholder:e==="Key"?"order-7":"0"},e),e==="Time"&&s\
("span",{class:"note",children:zt}),s("button",{type:"submit",children:"Go"}\
),n&&s("p",{class:"fault",role:"alert",children:e==="Time"?"Enter a day and \
a time.":"An offset must be a whole number, 0 or more."})]})}var sb=50,im=xl\
.filter(({title:e})=>e!=="Key"),ib=[{title:"Key",cell:e=>s("a",{href:W({key:\
e.key,before:"",record:""}),children:s(Rn,{record:e})})},...im];function am(\
{log:e}){let{key:t="",record:n=""}=Z.value.query,o=Wt(n);return s("div",{cla\
ss:o===void 0?"split":"split open",children:[o!==void 0&&s(_r,{log:e,offset:\
o}),t===""?s(ab,{log:e,chosen:o}):s(lb,{log:e,chosen:o})]})}function lm({nam\
e:e,id:t},n,o){let r=A(["logs",e,n],{logId:t,...o,limit:sb});return J(r,asyn\
c i=>$n(await i.text(r)),{everyMs:3e3})}function ab({log:e,chosen:t}){let{pr\
efix:n="",after:o=""}=Z.value.query,r=lm(e,"keys",{keyPrefix:n,after:o}),{re\
cords:i,next:a=null}=r.value??{},l=s("input",{type:"search",placeholder:"Key\
 prefix","aria-label":"Key prefix",spellcheck:!1,autocapitalize:"off",autoco\
mplete:"off",value:n,onInput:f=>Ue(W({prefix:f.currentTarget.value,after:""}\
),"replace")}),d=o===""?n===""?"There are no keys.":"No key starts with this\
 prefix.":"There are no further keys.";return s(ne,{id:"keys",title:"Keys",t\
ools:l,children:[s("nav",{class:"toolbar steps","aria-label":"Pages of keys"\
,children:[s(ye,{to:o!==""&&W({after:""}),children:"First"}),s(ye,{to:a!==nu\
ll&&W({after:a}),children:"Next"})]}),s(B,{of:r,what:"the keys"}),s(We,{titl\
e:"Keys, with their newest records",columns:ib,rows:i,idOf:({key:f=""})=>f,c\
hosenId:i?.find(({offset:f})=>f===t)?.key,empty:a===null?d:"All keys on this\
 page are deleted. More may follow.",hasFailed:r.problem!==void 0})]})}funct\
ion lb({log:e,chosen:t}){let{key:n="",before:o=""}=Z.value.query,r=lm(e,"his\
tory",{key:n,before:o}),{records:i,next:a=null}=r.value??{},l=s(ye,{to:W({ke\
y:"",before:"",record:""}),children:"All keys"}),u=\`This key has no \${o===\
""?"":"older "}records.\`;return s(ne,{id:"history",title:"History",tools:l,\
children:[s("div",{class:"toolbar",children:[s("span",{children:["Key ",s(Rn\
,{record:{key:n},max:300})]}),s("nav",{class:"row","aria-label":"Pages of th\
e history",children:[s(ye,{to:o!==""&&W({before:""}),children:"Newest"}),s(y\
e,{to:a!==null&&W({before:a}),children:"Older"})]})]}),s(B,{of:r,what:"the h\
istory"}),s(We,{title:"Records of the key, newest first",columns:im,rows:i,i\
dOf:({offset:d})=>d,chosenId:t,empty:a===null?u:"All records on this page we\
re removed. More may follow.",hasFailed:r.problem!==void 0})]})}var um={pend\
ing:["warn","Some member still has the records"],"values-removed":["plain","\
Only the tombstone still has the key"],done:["good","No member has the key o\
r its records"]},ub=[{title:"Offset",kind:"tight",cell:({offset:e})=>k(e),ra\
nk:e=>e.offset},{title:"Started",kind:"tight",cell:({startedAt:e})=>s(wt,{at\
:e})},{title:"State",kind:"long",cell:({state:e})=>s(M,{children:[s(Le,{tone\
:um[e][0],children:e}),s("span",{class:"sub",children:um[e][1]})]})},{title:\
"Waits for",kind:"long",cell:({waitsFor:e,unseenBy:t})=>s(M,{children:[S(e.j\
oin("; "),1e3)||"\\u2013",t&&s("span",{class:"sub",children:["Not yet seen b\
y ",S(t.join(", "),1e3)]})]})}];function cm(e){let{log:t,refusal:n}=e,o=J(t.\
name,async i=>cb(i,t),{isPaused:n!==void 0}),r=\`\${me(t.erasing??0,"erasure\
")} under way.\`;return s(M,{children:[s(db,{...e}),s(B,{of:o,what:"the eras\
ures"}),s(_t,{title:"Erasures",columns:ub,rows:n===void 0?o.value:[],hasFail\
ed:o.problem!==void 0,idOf:({offset:i})=>i,textOf:({offset:i,state:a})=>\`\$\
{i} \${a}\`,order:"Offset",empty:n===void 0?"No key has been erased.":\`\${r\
} \${n}\`})]})}async function cb(e,{name:t,id:n}){let o=[];for(let r=0;r!==n\
ull;){let i=A(["logs",t,"erasures"],{logId:n,from:r,isPassive:"true"}),a=awa\
it e.json(i);o.push(...a.erasures),r=a.next}return o}function db({log:e,part\
itions:t,refusal:n}){let{name:o,id:r,keys:i=!1,tombstoneMs:a=rr.tombstoneMs}\
=e,[l,u]=re(""),[d,f]=re(""),p=async()=>{let T=JSON.stringify({key:l,logId:r\
,...d!==""&&{encoding:d}}),L=await Ye(A(["logs",o,"erasures"]),{method:"POST\
",body:T});return u(""),\`Started the erasure \${k(Ne(await L.text()).offset\
)}.\`},y=t.length===1?"":\`all \${k(t.length)} partitions of \`,b=\`"\${S(l,\
500)}"\`,x=s(M,{children:[s("p",{children:["This removes all records of the \
key ",s("code",{class:"exact",children:b})," from"," ",y+S(o),", on every me\
mber. You can't undo it."]}),s("p",{class:"note",children:["A tombstone with\
 the key stays for ",mn(a),". Backups aren't changed."]})]}),P=i?void 0:"Tur\
n on the index by key in the settings first.";return s(ne,{id:"erase",title:\
"Erase a key",children:s("div",{class:"card-body",children:[s("p",{class:"no\
te",children:["An erasure permanently removes all records that a key has so \
far. ",P]}),s("div",{class:"row",children:[s("input",{type:"text","aria-labe\
l":"Key to erase",placeholder:"Key",spellcheck:!1,autocapitalize:"off",autoc\
omplete:"off",value:l,onInput:T=>u(T.currentTarget.value)}),s("select",{"ari\
a-label":"Form of the key",onChange:T=>f(T.currentTarget.value),children:[s(\
"option",{value:"",children:"text"}),s("option",{value:"base64",children:"by\
tes in base64"})]}),s(we,{change:p,refusal:n??P??(l===""?"Type a key first."\
:void 0),question:{title:\`Erase a key in \${S(o)}?\`,body:x,verb:"Erase",na\
me:o},isDangerous:!0,children:"Erase the key"})]})]})})}function Si({name:e}\
){let t=wr(e),n=vt(e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void 0)return\
 s(B,{of:t,what:"compaction and erasures"});let i=o.some(({compact:a,erasing\
:l})=>(a??l)!==void 0);return s(M,{children:[s(yf,{log:r,partitions:o,refusa\
l:n}),s(cm,{log:r,partitions:o,refusal:n}),i&&s(Rc,{codes:["compaction-behin\
d","compaction-with-retention","erasure-stuck","erasures-refused"]})]})}var \
dm={records:1e4,characters:32*2**20},Pi=class{logCount;hasHoles;searched=0;m\
atchCount=0;mayLackKeys=!1;matches=[];#t=0;#e;#n;#o;constructor(t,n,o){let{c\
ontains:r,key:i,since:a,until:l}=n,u=a===""?"earliest":\`timestamp:\${a}\`,d\
=l===""?"":\`timestamp:\${l}\`;this.logCount=t.length,this.hasHoles=t.some(o\
n),this.#e=t.map(f=>({log:f,from:u,to:d})),this.#n={contains:r,key:i,scan:"t\
rue"},this.#o=o}get isDone(){return this.#e.length===0}get isFull(){return t\
his.matches.length>=dm.records||this.#t>=dm.characters}get total(){let t=({l\
og:n,from:o,to:r})=>(typeof r=="number"?r:n.endOffset)-(typeof o=="number"?o\
:n.startOffset);return this.searched+ae(this.#e,n=>Math.max(0,t(n)))}dropMat\
ches(){this.matches=[],this.#t=0}async run(t,n){for(let[o]=this.#e;o!==void \
0&&!this.isFull;[o]=this.#e){let r=await this.#r(o,t);if(t.aborted)return;th\
is.#s(o,r),n()}}async#r({log:t,from:n,to:o},r){try{return await this.#o(t,{.\
..this.#n,from:n,to:o},r)}catch(i){if(i.code!=="offset-trimmed")throw i;retu\
rn this.#o(t,{...this.#n,from:"earliest",to:o},r)}}#s({log:t,to:n},o){let{re\
cords:r,next:i,from:a,to:l,keysMayBeMissing:u}=$n(o);if(i===null||a===void 0\
||l===void 0)throw new Error("it doesn't report the search's progress");let \
d=ju(o),f=r.map((p,y)=>({log:t,record:p,text:d[y]??""}));f.length>0&&(this.m\
atches=[...this.matches,...f].sort(fb)),this.matchCount+=f.length,this.#t+=a\
e(d,({length:p})=>p),this.searched+=Math.min(i,l)-a,this.mayLackKeys||=u===!\
0,this.#e.shift(),i<l&&this.#e.push({log:t,from:i,to:t.compact===!0?n:l})}li\
nes(){return this.matches.map(({log:t,text:n})=>\`{\${this.logCount>1?\`"par\
tition":\${st(t.name)},\`:""}\${n.slice(1)}
\`)}};function fb(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||st(e.log.name\
)-st(t.log.name)}function Ci({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=Z.value.query,a={contains:t,key:n,since:o,until:r},l=J\
SON.stringify(a),[u,d]=re(0);return s(M,{children:[s(ne,{id:"search",title:"\
Search",children:s(pb,{criteria:a,onStart:p=>{let y=mb(p),b=Object.values(y)\
.join("")==="";Ue(H(Z.value.path,{tab:"search",...y,all:b?1:""})),d(u+1)}})}\
),t+n+o+r+i!==""&&s(hb,{logs:e,criteria:a},\`\${u} \${l}\`)]})}function mb(e\
){let t=r=>fe(e,r)&&new Date(fe(e,r)).toISOString(),[n,o]=[fe(e,"contains"),\
fe(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}func\
tion pb(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text",s\
pellcheck:!1,autocapitalize:"off"},a={type:"datetime-local",step:1,max:"9999\
-12-31T23:59"},l=u=>u&&Lt(Date.parse(u)).replace(" ","T").slice(0,19);return\
 s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefaul\
t(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",children\
:[s("label",{children:["Text in the value",s("input",{name:"contains",...i,d\
efaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i,d\
efaultValue:n},n)]}),s("label",{children:["Appended from (",zt,")",s("input"\
,{name:"since",...a,defaultValue:l(o)},o)]}),s("label",{children:["Appended \
before (",zt,")",s("input",{name:"until",...a,defaultValue:l(r)},r)]})]}),s(\
"div",{class:"row",children:[s("button",{type:"submit",class:"primary",child\
ren:"Search"}),s("span",{class:"note",children:"Every field is optional. The\
 search is case-sensitive."})]})]})}function gb({logs:e,criteria:t}){let n=J\
t(()=>new Pi(e,t,async(d,f,p)=>(await it(Ir(d,f),{signal:p})).text()),[]),[o\
,r]=re(!0),[i,a]=re(void 0),[,l]=re({});Ze(()=>{if(!o)return;let d=new Abort\
Controller,f=p=>{d.signal.aborted||(a(p),r(!1))};return a(void 0),n.run(d.si\
gnal,()=>l({})).then(()=>f(),p=>f(ht(p))),()=>d.abort()},[o]);let u=()=>{!o&\
&n.isFull&&n.dropMatches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,pro\
blem:i,toggle:u}}function hb(e){let{logs:t}=e,{search:n,isRunning:o,problem:\
r,toggle:i}=gb(e),{record:a="",partition:l=""}=Z.value.query,u=Wt(a),d=t.fin\
d(({name:P})=>st(P)===Number(l))??t[0],{rows:f,foot:p}=qr(n.matches),y=yb(n,\
o,t[0]),b=n.isFull?"Drop these and continue":"Continue",x=s(M,{children:[!n.\
isDone&&s("button",{type:"button",onClick:i,children:o?"Stop":b}),f.length>0\
&&s("button",{type:"button",onClick:()=>vb(n,t[0]?.name??""),children:["Down\
load ",me(n.matches.length,"record")]})]});return s("div",{class:u===void 0?\
"split":"split open",children:[u!==void 0&&d&&s(_r,{log:d,offset:u}),s(ne,{i\
d:"matches",title:"Matches",tools:x,children:[s("div",{class:"card-body",chi\
ldren:[s("p",{id:"progress",children:y}),!n.isDone&&s("progress",{"aria-labe\
l":"Searched records",value:n.searched,max:n.total}),n.mayLackKeys&&s("p",{c\
lass:"notice warn",children:"The log is compacted, so keys with a later reco\
rd may be missing."}),r&&s("p",{class:"notice warn",role:"alert",children:[s\
("strong",{children:"The search has failed."})," ",S(r.message,500)]})]}),f.\
length>0&&s(We,{title:"Matches, oldest first",columns:bb(n.logCount>1),rows:\
f,idOf:P=>\`\${P.log.name} \${P.record.offset}\`,chosenId:\`\${d?.name??""} \
\${a}\`,empty:""}),p]}),s(or,{text:y,everyMs:5e3})]})}function yb(e,t,n){let\
{searched:o,total:r,matchCount:i,matches:a,logCount:l}=e,u=n?.partitions===v\
oid 0?"":\` in partition \${st(n.name)}\`,d=l>1?\` in all \${k(l)} partition\
s\`:u,f=\`\${me(r,e.hasHoles?"offset":"record")}\${d}\`,p=i>1?"match":"match\
es",y=i-a.length,b=y>0?\` The page has dropped \${k(y)} of the matches.\`:""\
;if(e.isDone&&r===0)return\`There are no records to search\${d}.\`;if(e.isDo\
ne)return\`\${i===0?"None":k(i)} of \${f} \${p}.\${b}\`;let x=t?"Searched":"\
Stopped after",P=e.isFull?" The page can't hold more.":"",T=\`\${k(i)} found\
 so far.\`;return\`\${x} \${k(o)} of \${f}. \${T}\${b}\${P}\`}function bb(e)\
{return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o}})=>{let \
r=e?st(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;return s("a",{\
href:W({record:o,partition:r}),"aria-label":\`Read offset \${o}\${i}\`,child\
ren:k(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(wt,{at:n.timest\
amp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>st(n.name)}]:[\
],{title:"Key",cell:({record:n})=>s(Rn,{record:n})},{title:"Value",kind:"wid\
e",cell:({record:n})=>s(Tn,{record:n})}]}function vb(e,t){let n=document.cre\
ateElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{type:"applica\
tion/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click(),Ke.setTi\
mer(6e4,()=>URL.revokeObjectURL(n.href))}function fm({name:e}){let t=A(["log\
s",e]),n=J(t,async(u,d)=>ir([await u.json(t)],d)),o=vt(e),r=n.problem?.code=\
=="unknown-log",i=n.value?.logs[0],a=r?void 0:i,l=Z.value.query.append!==voi\
d 0;return s(M,{children:[s(Je,{title:e,above:[["Logs",H([])]],children:a&&s\
("a",{class:"button primary",href:W({append:l?"":1}),"aria-expanded":l,child\
ren:"Append a record"})}),s(B,{of:r?{problem:n.problem}:n,what:"this log"}),\
a&&s(xr,{log:a,children:wb(e)}),a&&s(_b,{log:a}),s(er,{reason:o}),l&&i&&s(Uf\
,{log:i,refusal:o}),a&&s(xb,{log:a,refusal:o},a.id)]})}function wb(e){let{ta\
b:t}=Z.value.query;return t==="settings"?"The settings belong to the whole t\
opic.":t==="removal"&&rt(e)===e?"This tab covers the whole topic.":"This pag\
e covers only this partition."}function _b({log:e}){let{indexedOffset:t,endO\
ffset:n}=e;return t===void 0?null:s(fn,{children:s("p",{id:"indexing",class:\
"notice plain",children:[s("strong",{children:"This node is still building t\
he index by key."})," It has reached offset"," ",k(t)," of ",k(n),"."]})})}f\
unction xb(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=J(n,async \
f=>f.list(["logs",n,"cursors"])),a=ns(n),l=Z.value.query.tab,u=["keys","sear\
ch","cursors","queues","schedules","removal","settings"].find(f=>f===l)??"re\
cords",d=i.value?.length?Math.max(...i.value.map(f=>f.lag)):void 0;return s(\
M,{children:[s(Ce,{as:"tiles",facts:[["Records/s",he(t.rate,Qt)],[tr(on(t)),\
k(r-o)],["Size",Xe(t.bytes)],["Start offset",k(o)],["End offset",k(r)],["Lar\
gest lag",he(d,k)]]}),s(Yn,{current:u,tabs:[["records","Records"],...t.keys=\
==!0||u==="keys"?[["keys","Keys"]]:[],["search","Search"],["cursors","Cursor\
s",he(i.value?.length,k)],["queues","Queues",he(a.value?.length,k)],["schedu\
les","Schedules"],["removal","Compact and erase"],["settings","Settings"]]})\
,u==="records"&&s(sm,{log:t}),u==="keys"&&s(am,{log:t}),u==="search"&&s(Ci,{\
logs:[t]}),u==="cursors"&&s(rm,{...e,cursors:i}),u==="queues"&&s(ul,{queues:\
a,tools:s(fi,{log:t,logs:[]})}),u==="schedules"&&s(Is,{...e}),u==="removal"&\
&s(Si,{name:n}),u==="settings"&&s(ai,{topic:rt(n)})]})}var kb=5,Sb=3,Pb=/[\\\
d@/"']/;function mm(e){let t=new Map;for(let o of e){let[r=""]=To(Mo(o)).spl\
it("\\r",1),i=r.split(" ").map(a=>Pb.test(a)?"":a).join(" ");t.set(i,(t.get(\
i)??new Set).add(r))}let n=[...t.values()].flatMap(([...o])=>o.length>Sb&&Cb\
(o)||o);return[...new Set(n)].filter(o=>o!=="").map(o=>({text:o,count:e.filt\
er(r=>Jf(r,o)).length})).sort((o,r)=>r.count-o.count).slice(0,kb)}function C\
b(e){let[t=[],...n]=e.map(o=>o.split(" "));return t.map((o,r)=>n.every(i=>i[\
r]===o)?o:\`
\`).join(" ").split(\`
\`).map(o=>o.trim()).reduce((o,r)=>r.length>o.length?r:o)}var Mi={type:"text\
",spellcheck:!1,autocapitalize:"off"},Ti={from:"",retriesFrom:""},gm=500,pm=\
200;async function Mb(e,{log:t,name:n,id:o},r){let i=async(u,d={})=>e.json(A\
(["logs",t,"queues",n,u],{id:o,key:r,...d})),a=\`No job has the key \${r}.\`\
,l;try{({jobs:l}=await i("jobs"))}catch(u){if(ht(u).code!=="keys-not-kept")t\
hrow u;let d=await Promise.all(ss.map(async f=>i(f,{limit:gm})));if(d.some((\
{next:f})=>f!==null))throw u;l=d.flatMap(f=>f.jobs),a=\`No unfinished job ha\
s the key \${r}. Finding others needs an index by key.\`}if(l.length===0)thr\
ow new St({detail:a,code:"page"});return Math.max(...l.map(({offset:u})=>u))\
}function hm({queue:e}){return s("form",{class:"joined",autocomplete:"off",o\
nSubmit:t=>{t.preventDefault();let n=fe(t.currentTarget,"job"),o=n.trim().re\
place(/^"(.+)"$/,"$1");Os(async r=>H(oo(e,Wt(n)??await Mb(r,e,o))))},childre\
n:[s("input",{name:"job",...Mi,required:!0,size:12,pattern:".*\\\\S.*",title\
:'If the key is a number, put it in quotes: "1042"',"aria-label":"Offset or \
key of a job",placeholder:"Offset or key"}),s("button",{type:"submit",childr\
en:"Open job"})]})}function ym({hasError:e}){let{key:t="",prefix:n="",error:\
o=""}=Z.value.query;return s("form",{class:"row",role:"search",autocomplete:\
"off",onSubmit:r=>{let i=r.currentTarget;r.preventDefault();let a={key:fe(i,\
"key"),prefix:fe(i,"prefix")};Ue(W({...a,error:fe(i,"error"),...Ti}))},child\
ren:[s("input",{name:"key",...Mi,"aria-label":"Only jobs with this key",plac\
eholder:"Key",defaultValue:t},\`key \${t}\`),s("input",{name:"prefix",...Mi,\
"aria-label":"Only jobs whose key starts with this text, such as one tenant'\
s",placeholder:"Key prefix",defaultValue:n},\`prefix \${n}\`),e&&s("input",{\
name:"error",...Mi,"aria-label":"Only jobs whose error contains this text",p\
laceholder:"Error contains",defaultValue:o},\`error \${o}\`),s("button",{typ\
e:"submit",children:"Filter"}),t+n!==""&&s(ye,{to:W({key:"",prefix:"",...Ti}\
),children:"All keys"}),e&&o!==""&&s(ye,{to:W({error:"",...Ti}),children:"Al\
l errors"})]})}function bm({queue:e}){let{key:t,prefix:n,error:o}=Z.value.qu\
ery,r={id:e.id,key:t,keyPrefix:n,limit:gm},i=A(["logs",e.log,"queues",e.name\
,"dead"],r),a=J(\`\${i} \${e.dead>0}\`,async u=>{let{jobs:d,next:f}=await u.\
json(i);return{kinds:mm(d.map(({error:y})=>y??"")),among:f!==null&&\` of the\
 first \${me(d.length,"job")}\`}},{everyMs:1e4,everyMsMax:12e4}),{value:l}=a\
;return s(M,{children:[s("nav",{id:"errors",class:"row","aria-label":"Freque\
nt errors",children:[s("span",{class:"note",children:["Frequent errors",l?.a\
mong,l?.kinds.length===0&&": none"]}),l?.kinds.map(({text:u,count:d})=>s("a"\
,{class:"button",href:W({error:u,...Ti}),"aria-current":u===o?"true":void 0,\
children:[s("code",{children:[S(u,pm),u.length>pm&&"\\u2026"]})," ",s("span"\
,{class:"count",children:k(d)})]}))]}),Cn(a)&&s(Un,{})]})}var Tb=[["Waiting"\
,"blue"],["Active","green"],["Delayed","amber"],["Dead","red"]];function Rb(\
e,t){let n=t?.queue.id===e.id?t:void 0,o=Ke.wallNow(),{waiting:r,active:i,de\
layed:a,dead:l,done:u}=e,d=Er(u-(n?.queue.done??0),o-(n?.rates.at(-1)?.atMs?\
?o));return{queue:e,jobs:wo(n?.jobs,{atMs:o,values:[r,i,a,l]}),rates:wo(n?.r\
ates,{atMs:o,values:[d]})}}function vm({log:e,name:t}){let n=A(["logs",e,"qu\
eues",t]),o=J(n,async(b,x)=>Rb(await b.json(n),x)),r=A(["logs",e]),i=J(r,asy\
nc b=>b.json(r),{everyMs:1e4}),a=i.value,l=vt(e),u=o.problem?.code.startsWit\
h("unknown-")===!0,d=u||Cn(i)?void 0:o.value,f=d?.queue,p=async()=>{let b=JS\
ON.stringify({id:f?.id,paused:!f?.paused});return await Ye(n,{method:"PUT",b\
ody:b}),f?.paused?"The queue has resumed.":"The queue is paused. Active jobs\
 finish."},y=[["Queues",H(["queues"])],[e,H(["logs",e],{tab:"queues"})]];ret\
urn s(M,{children:[s(Je,{title:t,above:y,beside:f&&s(nn,{of:es(f)}),children\
:[f&&s(hm,{queue:f}),f&&s(we,{change:p,refusal:l,children:f.paused?"Resume":\
"Pause"}),f&&a&&s(ki,{queue:f,log:a,refusal:l})]}),s(B,{of:u?{problem:o.prob\
lem}:o,what:"this queue"}),f&&a&&s(xr,{log:a,children:"This queue doesn't re\
ad the other partitions."}),f?.counting&&s(fn,{children:s("p",{id:"counting"\
,class:"notice plain",children:[s("strong",{children:"The leader is still co\
unting."})," Until it has finished, some delayed jobs count as waiting."]})}\
),Cn(i)&&s(Un,{}),s(er,{reason:l}),d&&s(Nb,{...d,log:a,refusal:l},f?.id)]})}\
function Nb(e){let{queue:t,log:n,refusal:o}=e,{tab:r,key:i,prefix:a,period:l\
}=Z.value.query,u=[...ss,"finished","workers","schedules","settings"].find(p\
=>p===r)??"dead",d=ss.find(p=>p===u),f=t.waiting===0?"\\u2013":Ve(t.oldestMs\
);return s(M,{children:[s(Ce,{as:"tiles",facts:[...ll([t]).slice(0,-1),["Old\
est waiting",f]]}),t.events==null&&s(di,{...e}),s(Yn,{current:u,kept:{key:i,\
prefix:a,period:l},tabs:[["dead","Dead",k(t.dead)],["delayed","Delayed",k(t.\
delayed)],["waiting","Waiting",k(t.waiting)],["active","Active",k(t.active)]\
,["finished","Finished"],["workers","Workers",k(t.workers.length)],["schedul\
es","Schedules"],["settings","Settings"]]}),d&&s(ym,{hasError:d==="dead"}),d\
==="dead"&&s(bm,{queue:t}),d==="delayed"&&s(Yf,{queue:t,refusal:o}),d&&d!=="\
delayed"&&s(rs,{queue:t,list:d,refusal:o}),u==="finished"&&s(Xf,{queue:t}),u\
==="workers"&&s(ne,{title:"Workers",children:s(We,{title:"Workers",columns:[\
{title:"Name",cell:({name:p})=>S(p)},{title:"Active jobs",kind:"number",cell\
:({active:p})=>k(p)}],rows:t.workers.map((p,y)=>({...p,at:y})),idOf:({at:p})\
=>p,empty:"No worker is connected."})}),u==="schedules"&&n&&s(Is,{log:n,refu\
sal:o}),u==="settings"&&s(Lf,{queue:t,refusal:o}),s("div",{class:"pair",chil\
dren:[s(yn,{title:"Jobs",lines:Tb,points:e.jobs,format:Qt}),s(yn,{title:"Don\
e",lines:[["Jobs/s","green"]],points:e.rates,format:Qt})]}),t.events!=null&&\
s(Mf,{queue:t,log:t.events})]})}var wm=({startOffset:e,endOffset:t})=>t-e,Lb\
=[["Records/s",({rate:e})=>e??0,Qt],["Records",wm,Ds],["Size",({bytes:e})=>e\
,Xe],["Start offset",({startOffset:e})=>e,k],["End offset",({endOffset:e})=>\
e,k]],Ob=[{title:"Name",cell:({name:e})=>s(M,{children:[s("a",{href:H(["logs\
",e]),children:["Partition ",st(e)]}),s("span",{class:"sub",children:S(e)})]\
}),rank:({name:e})=>e},...Lb.map(([e,t,n])=>({title:e,kind:"number",cell:o=>\
n(t(o),on(o)),rank:t}))];function _m({name:e}){let t=wr(e),n=t.problem?.code\
==="unknown-log",o=n?void 0:t.value?.logs;return s(M,{children:[s(Je,{title:\
e,above:[["Logs",H([])]],beside:o&&s(Le,{children:["Topic with ",me(o.length\
,"partition")]})}),s(B,{of:n?{problem:t.problem}:t,what:"this topic"}),o&&s(\
Db,{name:e,logs:o},o[0]?.id)]})}function Db({name:e,logs:t}){let n=fl(e),o=Z\
.value.query.tab,r=["search","groups","removal","settings"].find(u=>u===o)??\
"partitions",i=t[0]?.rate===null?null:ae(t,u=>u.rate??0),a=n.value?.flatMap(\
({topics:u})=>u.filter(({topic:d})=>d===e)),l=a?.length?Math.max(...a.map(u=\
>u.lag)):void 0;return s(M,{children:[s(Ce,{as:"tiles",facts:[["Records/s",h\
e(i,Qt)],[tr(t.some(on)),k(ae(t,wm))],["Size",Xe(ae(t,({bytes:u})=>u))],["Pa\
rtitions",k(t.length)],["Consumer groups",he(n.value?.length,k)],["Largest l\
ag",he(l,k)]]}),s(Yn,{current:r,tabs:[["partitions","Partitions",k(t.length)\
],["search","Search"],["groups","Consumer groups",he(n.value?.length,k)],["r\
emoval","Compact and erase"],["settings","Settings"]]}),r==="partitions"&&s(\
_t,{title:"Partitions",columns:Ob,rows:t,idOf:({id:u})=>u,textOf:u=>\`partit\
ion \${st(u.name)} \${u.name}\`,order:"Name",empty:""}),r==="search"&&s(Ci,{\
logs:t}),r==="groups"&&s(pl,{groups:n,logs:t}),r==="removal"&&s(Si,{name:e})\
,r==="settings"&&s(ai,{topic:e}),r==="settings"&&s(jb,{name:e})]})}function \
jb({name:e}){let t=A(["topics",e]),{value:n}=J(t,async r=>r.json(t),{everyMs\
:1e4}),o=Object.entries(n?.config??{});return o.length===0?null:s(ne,{title:\
"Settings from Kafka's clients",children:s("div",{class:"card-body",children\
:s(Ce,{as:"list",facts:o.map(([r,i])=>[S(r),S(i)])})})})}var $b=[["Logs",[],\
"M4 6h16M4 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 \
4 9-4M3 17l9 4 9-4"],["Schedules",["schedules"],"M12 3a9 9 0 100 18 9 9 0 00\
0-18M12 7v5l3 2"],["Consumer groups",["groups"],"M9 5a3 3 0 100 6 3 3 0 000-\
6M3 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 20a6 6 0 00-3-5.2"],["Cluster",[\
"cluster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5h.1"]];function Ab(){le\
t{state:e,token:t}=Dn(jn),n=Dn(Ko);return e!=="open"?s(zu,{server:n,isRefuse\
d:e==="refused"}):s(Eb,{server:n,hasToken:t!==""})}function Eb(e){let{path:t\
}=Dn(Z),n=J("cluster",async u=>u.json("cluster",{timeoutMs:5e3})),o=n.value&\
&$s(n.value),r=n.problem!==void 0,i=ze(null),a=t.join("/"),l=ze(a);return Ze\
(()=>{let u=r?"No answer":\`\${e.server}: \${o?.title??"Connecting"}\`;docum\
ent.title=S([u,...t.slice(-1),"proglog"].join(" \\xB7 ")),l.current!==a&&(l.\
current=a,i.current?.focus(),scrollTo(0,0))}),s("div",{class:r?"frame stale"\
:"frame",children:[s("button",{type:"button",class:"skip",onClick:()=>i.curr\
ent?.focus(),children:"Skip to the content"}),s(Fb,{...e,cluster:n,verdict:o\
}),s("main",{ref:i,tabIndex:-1,children:[r&&s(fn,{children:s(Ib,{cluster:n})\
}),!r&&o&&o.tone!=="good"&&a!=="cluster"&&s(fn,{children:s("p",{class:\`noti\
ce \${o.tone}\`,children:[s("strong",{children:[o.title,"."]})," ",S(o.text)\
]})}),s(Vb,{status:n.value}),s(Fu,{})]}),s("footer",{children:[["cluster","m\
etrics","readyz?verbose","openapi.json"].map(u=>s("a",{href:u,onClick:Rs,chi\
ldren:["/",u.replace("?verbose","")]})),s("span",{class:"note",children:["Ti\
mes are in ",zt]})]}),s(Ju,{}),s(or,{text:o&&!r?\`\${o.title}. \${o.text}\`:\
"",everyMs:4e3})]})}function Vb({status:e}){let{path:t}=Z.value,[n,o,r,i,a,l\
=""]=t,u=J("logs",async(p,y)=>ir(await p.list(["logs"]),y),{hasRates:!0,isPa\
used:o===void 0?n==="schedules":n!=="groups"}),d=u.value?.logs??[],f=t.join(\
"/");if(o===void 0){if(n===void 0||n==="logs"||n==="topics")return s(Af,{log\
s:u});if(n==="queues")return s(Df,{logs:d});if(n==="schedules")return s(Tc,{\
});if(n==="groups")return s(qf,{logs:d});if(n==="cluster")return s(Ef,{statu\
s:e,logs:u})}else if(r===void 0){if(n==="logs")return s(fm,{name:o},f);if(n=\
=="topics")return s(_m,{name:rt(o)},f);if(n==="groups")return s(Hf,{name:o,l\
ogs:d},f)}else if(n==="logs"&&r==="queues"&&i){if(a===void 0)return s(vm,{lo\
g:o,name:i},f);let p=a==="jobs"?Wt(l):void 0;if(p!==void 0)return s(om,{log:\
o,name:i,offset:p},f)}return s(Je,{title:"There is no such page",above:[["Lo\
gs",H([])]]})}function Fb(e){let{path:t}=Z.value,{problem:n,atMs:o}=e.cluste\
r,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]),i=o===void 0?"No answ\
er":\`As of \${En(o)}\`;return s("header",{children:[s("a",{class:"brand",hr\
ef:H([]),children:[s("img",{src:"dashboard/icon.svg",alt:"",width:"28",heigh\
t:"28"})," proglog"]}),s("nav",{"aria-label":"Sections",children:$b.map(([a,\
l,u])=>s("a",{href:H(l),"aria-label":a==="Schedules"?"Schedules of all logs"\
:void 0,"aria-current":l[0]===r?"page":void 0,children:[s("svg",{viewBox:"0 \
0 24 24","aria-hidden":"true",children:s("path",{d:u})}),a]}))}),s("div",{cl\
ass:"server",children:[s("span",{id:"server",children:e.server}),s("span",{i\
d:"health",children:n===void 0?s(Le,{tone:e.verdict?.tone??"plain",children:\
e.verdict?\`Cluster: \${e.verdict.title}\`:"Connecting"}):s(Le,{tone:"bad",c\
hildren:i})}),e.hasToken&&s("button",{type:"button",onClick:Tu,children:"For\
get the token"})]})]})}function Ib({cluster:{atMs:e,problem:t}}){return s("d\
iv",{class:"notice bad banner",role:"alert",children:[s("p",{children:[s("st\
rong",{children:e===void 0?"No answer.":"Connection lost."})," ",S(t?.messag\
e??"",500)," The page keeps retrying."," ",e!==void 0&&\`It shows data from \
\${En(e)}.\`]}),s("button",{type:"button",onClick:vo,children:"Retry now"})]\
})}du(s(Ab,{}),document.getElementById("app")??document.body);
`,
};
