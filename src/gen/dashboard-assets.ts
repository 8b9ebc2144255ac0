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
s{flex-wrap:nowrap;align-items:baseline;height:52px;margin:-4px -4px -12px;p\
adding:4px 4px 0;overflow:auto hidden;scrollbar-width:thin;white-space:nowra\
p}#errors [aria-current]{border-color:var(--blue);background:var(--blue-grou\
nd)}.settings{display:grid;grid-template-columns:repeat(auto-fill,minmax(170\
px,1fr));gap:12px}.settings>div{display:grid;grid-template-columns:minmax(0,\
1fr);align-content:start;gap:4px}.settings :is(input,select){height:34px;fon\
t-size:13px}.criteria{display:grid;grid-template-columns:repeat(auto-fit,min\
max(215px,1fr));gap:12px}.criteria input{height:34px}.exact{white-space:pre-\
wrap}progress{width:100%;accent-color:var(--blue)}.quantity{display:flex;gap\
:4px}.quantity input{flex:1;width:0}.quantity select{padding-inline:6px}.who\
le{grid-column:1 / -1}.tabs{display:flex;flex-wrap:wrap;gap:0 24px;border-bo\
ttom:1px solid var(--line)}.tabs a{margin-bottom:-1px;padding:8px 0;border-b\
ottom:2px solid transparent;color:var(--muted);font-weight:500}.tabs a[href]\
:hover{color:var(--text);text-decoration:none}.tabs [aria-current]{border-co\
lor:var(--blue);color:var(--text)}.count{display:inline-block;min-width:30px\
;text-align:center;padding:1px 7px;border-radius:9px;background:var(--plain-\
ground);font-size:12px}.switch{display:flex;justify-self:start;padding:3px;b\
order-radius:8px;background:var(--plain-ground)}.switch a{padding:3px 12px;b\
order-radius:6px;color:var(--muted);font-size:13px;font-weight:500}.switch [\
aria-current]{background:var(--card);color:var(--text)}.card,.tiles>div,dial\
og{min-width:0;border:1px solid var(--line);border-radius:10px;background:va\
r(--card);box-shadow:0 1px 2px #1018280a}.card-head,.card-foot,.toolbar{disp\
lay:flex;flex-wrap:wrap;align-items:center;justify-content:space-between;gap\
:8px;padding:12px 16px}.card-foot{justify-content:flex-end;border-top:1px so\
lid var(--line)}.card-foot .note{margin-right:auto}.card-head{min-height:48p\
x}.card-head input{width:min(220px,44vw)}.toolbar{padding-top:0}.toolbar [ty\
pe=text]{width:130px}.toolbar.steps{justify-content:flex-start}.toolbar nav{\
gap:4px}.toolbar .button{padding-inline:9px}.card-body{display:grid;grid-tem\
plate-columns:minmax(0,1fr);gap:12px;padding:0 16px 16px;list-style:none}.ca\
rd.card-body{padding:28px}.card>.notice{margin:0 16px 12px}.empty{padding:36\
px 16px;border-top:1px solid var(--line);color:var(--muted);text-align:cente\
r}.tiles{display:grid;grid-template-columns:repeat(6,minmax(0,1fr));gap:12px\
}.tiles>div{display:grid;align-content:center;gap:2px;padding:12px 16px}.til\
es dt{font-size:13px}.tiles dd{font-size:22px;font-weight:600;letter-spacing\
:-.015em}#trends,.trio,.summary,.pair,.split{display:grid;grid-template-colu\
mns:minmax(0,1fr);gap:12px}.list>div{display:grid;grid-template-columns:min(\
140px,32%) minmax(0,1fr);gap:12px;padding:6px 0;border-top:1px solid var(--l\
ine)}.list time{color:inherit}.chips{display:inline-flex;flex-wrap:wrap;gap:\
4px}.chip{display:inline-block;padding:2px 9px;border-radius:11px;background\
:var(--ground, var(--plain-ground));color:var(--tone, var(--muted));font-siz\
e:12px;font-weight:550;overflow-wrap:normal}.notice{padding:10px 14px;border\
-radius:8px;background:var(--ground, var(--plain-ground))}.notice strong{col\
or:var(--tone);font-weight:600}.banner,#result p{display:flex;align-items:ce\
nter;justify-content:space-between;gap:16px}.notice button{flex:none}#result\
{position:fixed;z-index:2;right:16px;bottom:16px;max-width:min(520px,100vw -\
 32px)}#result p{border:1px solid var(--tone);box-shadow:0 8px 24px #0000003\
0}dialog{width:min(460px,100vw - 32px);padding:22px;color:inherit;box-shadow\
:0 20px 50px #00000050}dialog::backdrop{background:#0b0f1799}dialog form{dis\
play:grid;grid-template-columns:minmax(0,1fr);gap:14px}dialog label code{fon\
t-weight:700}dialog h2{font-size:17px}dd,time,.number,.tight,.key{font-varia\
nt-numeric:tabular-nums}table{width:100%;border-collapse:collapse}th,td{padd\
ing:9px 16px;border-top:1px solid var(--line);text-align:left}thead th{paddi\
ng-block:7px;background:var(--soft);color:var(--muted);font-size:12.5px;font\
-weight:500;white-space:nowrap}thead a{color:inherit}thead [aria-sort]{color\
:var(--text)}[aria-sort] a:after{content:" \\2193" / ""}[aria-sort=ascending\
] a:after{content:" \\2191" / ""}tbody th{font-weight:550}tbody tr:hover{bac\
kground:var(--soft)}tbody tr.chosen{background:var(--blue-ground)}time{font-\
size:13px}.number,.actions{text-align:right;white-space:nowrap}.tight,.actio\
ns{width:1%;white-space:nowrap}td button{min-height:28px;padding:3px 10px;fo\
nt-size:13px}td button+button{margin-left:6px}.preview{display:-webkit-box;w\
ord-break:break-all;overflow:hidden;-webkit-box-orient:vertical;-webkit-line\
-clamp:2}.error{display:block;margin-top:4px;padding:4px 8px;border-radius:6\
px;background:var(--red-ground);color:var(--red);white-space:pre-wrap}pre{ma\
x-height:50vh;min-height:44px;padding:12px;overflow:auto;border:1px solid va\
r(--line);border-radius:8px;background:var(--soft);white-space:pre-wrap}pre.\
dump{font-size:12px;white-space:pre}pre .name{color:var(--blue)}pre .string{\
color:var(--green)}pre .literal{color:var(--amber)}.plot{position:relative;h\
eight:150px;overflow:hidden}.plot p{position:absolute;inset:28px 0 auto;text\
-align:center}.key{margin-left:4px;color:var(--muted);font-size:12.5px}.key \
b{color:var(--text);font-weight:600}.key:before{content:"";display:inline-bl\
ock;width:8px;height:8px;margin-right:5px;border-radius:50%;background:var(-\
-blue)}.key.green:before{background:var(--green)}.key.amber:before{backgroun\
d:var(--amber)}.key.red:before{background:var(--red)}.trio .card-head{displa\
y:grid;gap:2px;padding-bottom:4px}.trio .card-head .note{position:absolute;t\
op:14px;right:16px}.trio .card{position:relative}.below{padding:4px 16px 0}s\
ummary{width:fit-content;margin:2px 16px 10px;color:var(--muted);font-size:1\
2.5px;cursor:pointer}@media(prefers-reduced-motion:no-preference){button,.bu\
tton{transition:background-color .12s}}@media(min-width:861px){.trio{grid-te\
mplate-columns:repeat(3,minmax(0,1fr))}}@media(min-width:1100px){.summary,.p\
air{grid-template-columns:repeat(2,minmax(0,1fr))}.summary .tiles{grid-templ\
ate-columns:repeat(3,minmax(0,1fr))}.split.open{grid-template-columns:minmax\
(0,1fr) min(42%,540px);align-items:start}.beside{position:sticky;top:16px;or\
der:1;max-height:calc(100vh - 32px);overflow-y:auto}.open .preview{-webkit-l\
ine-clamp:1}.open tr>:nth-child(2){display:none}tbody th:not(.tight),td:not(\
.wide,.number,.tight,.actions){min-width:112px}}@media(max-width:1099px){.fr\
ame{display:flex;flex-direction:column;background:none}header{position:stati\
c;flex-flow:row wrap;align-items:center;gap:10px 16px;height:auto;padding:10\
px 6px}header nav{display:flex}.server{display:flex;flex-wrap:wrap;align-ite\
ms:center;margin:0 0 0 auto}main{flex:1;padding:16px 12px 0}.tiles{grid-temp\
late-columns:repeat(3,minmax(0,1fr))}}@media(max-width:860px){table,thead,tb\
ody{display:block}tr{display:grid;grid-auto-flow:dense;grid-template-columns\
:repeat(3,minmax(0,1fr));gap:8px 12px;padding:12px 16px;border-top:1px solid\
 var(--line)}.card tr>*{width:auto;padding:0;border:0;text-align:left;white-\
space:normal}thead tr{display:flex;flex-wrap:wrap;background:var(--soft)}the\
ad th:not(.sorts),thead:not(:has(.sorts)){display:none}tbody th,td.wide,td.l\
ong,td.actions{grid-column:1 / -1}th.tight{grid-column:auto;align-self:cente\
r}td.tight,td:not([class]):has(code){grid-column:span 2}td:not(.wide,.action\
s):before{content:attr(data-title);display:block;color:var(--muted);font-siz\
e:11.5px}td button{min-height:34px}}@media(max-width:600px){header nav{order\
:1;flex-wrap:wrap;width:100%}header nav a{flex:1 1 auto;justify-content:cent\
er;gap:6px;padding-inline:2px;font-size:13px;white-space:nowrap}header nav s\
vg{display:none}.tiles{gap:8px}.tiles>div{align-content:space-between;paddin\
g:8px 10px}.tiles dt{font-size:12px}.tiles dd{font-size:17px}.tabs{column-ga\
p:14px}.fields{grid-template-columns:minmax(0,1fr)}.row[role=search]>input{f\
lex:1;width:100px}.heading .joined input{width:112px}.toolbar form{width:100\
%}.toolbar form input{flex:1;width:100px}}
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
var xe,Ul,qm,zn,Bi,vs,Kl,hs,Yl,Ui,Gi,Hm,Rr=Symbol.for("pv"),_s={},xs=[],Jm=/\
^m(i|n|o|s|text|space)$/,Zl=Array.isArray,Xl=xs.slice,mo=Object.assign;funct\
ion fo(e){e&&e.parentNode&&e.remove()}function ys(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Rr,_\
_v:r||++Ul,__i:-1,__u:0};return!r&&xe.vnode&&xe.vnode(i),i}function C(e){ret\
urn e.children}function bs(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion po(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&po(e.__,e.__i+1)}function Bl(e){(8&e.__g||(e.__g|=8,zn.push(e),vs++))&&B\
i==xe.debounceRendering||((Bi=xe.debounceRendering)||queueMicrotask)(eu)}fun\
ction eu(){try{for(var e,t,n,o,r,i,a,l=1;zn.length;)if(xe.__k&&xe.__k(),zn.l\
ength>l&&zn.sort(Kl),e=zn.shift(),l=zn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],a=[],(n=mo({constructor:Rr},t)).__v=t.__v+1,xe.vnode&&xe.vnod\
e(n),Ki(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||po(t),32&t.__u,a),\
n.__v=t.__v,n.__.__k[n.__i]=n,ru(i,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(vs=zn.length)&&(Bi||queueMicrotask)(eu)}}function tu(e,t,\
n,o,r,i,a,l,u,d,f){var p,b,y,x,T,M,O,_=o.__k||xs;for(Zl(t)||(t=[t]),u=Qm(n,t\
,_,u,M=t.length),p=0;p<M;p++)(y=n.__k[p])!=null&&(b=~y.__i&&_[y.__i]||_s,y._\
_i=p,O=Ki(e,y,b,r,i,a,l,u,d,f),x=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&Yi(b\
.ref,null,y,b),y.ref&&f.push(y.ref,y.__c||x,y)),T=T||x,!(4&y.__u)||y.__v&&u&\
&u==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&O!==void 0?u\
=O:x&&(u=x.nextSibling):u=nu(y,u,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=T,u}function Qm(e,t,n,o,r){var i,a,l,u,d,f,p,b,y,x=n.length,\
T=x,M=0,O=0,_=e.__k=Array(r);for(i=0;i<r;i++)(a=t[i])!=null&&typeof a!="bool\
ean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=_[i\
]=ys(null,a):Zl(a)?a=_[i]=ys(C,{children:a}):a.constructor===Rr&&a.__b?a=_[i\
]=ys(a.type,a.props,a.key,a.ref,a.__v):_[i]=a,u=i+M,a.__=e,a.__b=e.__b+1,l=n\
ull,~(d=a.__i=zm(a,n,u,T))&&(T--,(l=n[d])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,d\
==u-1?M--:d==u+1?M++:d!=u&&(d>u?M--:M++,O=1)):(~d||(r>x?M--:r<x&&M++),typeof\
 a.type!="function"&&(a.__u|=4))):_[i]=null;if(O){for(f=[],p=[],i=0;i<r;i++)\
if((a=_[i])&&16&a.__u){for(M=0,b=f.length;M<b;)f[y=M+b>>1]<a.__i?M=y+1:b=y;f\
[M]=a.__i,p[i]=M+1}for(M=f.length;i--;)p[i]&&(p[i]==M?M--:_[i].__u|=4)}if(T)\
for(i=0;i<x;i++)!(l=n[i])||2&l.__u||(l.__e==o&&(o=po(l)),Zi(l,l));return o}f\
unction nu(e,t,n,o){var r,i,a,l,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(a=r[i])&&(a.__=e,t=nu(a,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=po(e))&&!t.parentNode&&(t=null),l=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(l!=u&&(!o&&n.moveBefore&&l.paren\
tNode?n.moveBefore(l,t):n.insertBefore(l,t||null)),t=l;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function zm(e,t,n,o){var\
 r,i=e.key,a=e.type,l=t[n],u=l&&!(2&l.__u);if(l===null&&i==null||u&&i==l.key\
&&a==l.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((l=t[r])&&!(2&l.__u\
)&&i==l.key&&a==l.type)return r;for(r=n+1;r<t.length;r++)if((l=t[r])&&!(2&l.\
__u)&&i==l.key&&a==l.type)return r}return-1}function Gl(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function gs(e,t,n,o,r){var i,a;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||Gl(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||Gl(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=Gi[\
t]||(Gi[t]=Wm(t)),(e.__a||(e.__a={}))[t]=Ui,i=t!=(t=t.replace(Yl,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,a,i):e.removeE\
ventListener(t,a,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Wm(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[hs]==null)t[hs]=Ui++;else if(t[hs]<thi\
s.__a[e])return;return n(xe.event?xe.event(t):t)}}}function Ki(e,t,n,o,r,i,a\
,l,u,d){var f,p,b,y,x,T,M,O,_,j,R,X,F,ie,U,le,K,D,Y=t.type;if(t.constructor!\
==Rr)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(t.__u|=u,p=i=[],f.nod\
eType==8?l=ws(f,i):i.push(f),l=i[0]||l),(f=xe.__b)&&f(t);e:if(typeof Y=="fun\
ction"){b=a.length;try{if(O=t.props,_=(f=Y.prototype)&&f.render,j=(f=Y.conte\
xtType)&&o[f.__c],R=f?j?j.props.value:f.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y.\
__g|=1)):(_?t.__c=y=new Y(O,R):(t.__c=y=new bs(O,R),y.constructor=Y,y.render\
=Gm),j&&j.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),_\
&&(y.__s||(y.__s=y.state),Y.getDerivedStateFromProps&&(y.__s==y.state&&(y.__\
s=mo({},y.__s)),mo(y.__s,Y.getDerivedStateFromProps(O,y.__s)))),x=y.props,T=\
y.state,y.__v=t,n.__c){if(O!==x&&_&&!Y.getDerivedStateFromProps&&y.component\
WillReceiveProps&&y.componentWillReceiveProps(O,R),t.__v==n.__v&&!(8&y.__g)|\
|!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(O,y.__s,R)===!\
1){t.__v!=n.__v&&(y.props=O,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k\
,t.__k.some(function($){$&&($.__=t)}),xs.push.apply(y.__h,y.__k),y.__k=[],y.\
__h.length&&a.push(y),l=po(n);break e}y.componentWillUpdate&&y.componentWill\
Update(O,y.__s,R),_&&y.componentDidUpdate&&y.__h.push(function(){y.component\
DidUpdate(x,T,M)})}else _&&!Y.getDerivedStateFromProps&&y.componentWillMount\
&&y.componentWillMount(),_&&y.componentDidMount&&y.__h.push(y.componentDidMo\
unt);y.context=R,y.props=O,y.__P=e,y.__g&=-5,X=xe.__r,F=_?1:25;do y.__g&=-9,\
X&&X(t),f=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--F);_&&(\
xs.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=mo(\
{},o,y.getChildContext())),_&&n.__c&&y.getSnapshotBeforeUpdate&&(M=y.getSnap\
shotBeforeUpdate(x,T)),ie=f&&f.type===C&&f.key==null?f.props.children:f,O.__\
P&&(f=l,r=(e=O.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__k.so\
me(function($){$&&Zi($,$)}),n.__k=null),l=n.__k&&po(n,0)),l=tu(e,ie,t,n,o,r,\
i,a,l,u,d),O.__P&&(t.__e=null,l=f),t.__u&=-161,p&&p.some(fo),y.__h.length&&a\
.push(y),1&y.__g&&(y.__g&=-4)}catch($){if(a.length=b,t.__v=null,u||i)if($&&$\
.then){if(t.__u|=128|u,i){for(~(K=i.indexOf(l||void 0))||(K=i.length);(D=i[K\
-1])&&D.nodeType==8;)K--;for(;K<i.length;K++)if(D=i[K])if(i[K]=null,U){if(D=\
=le)break}else{if(D.nodeType!=8)break;D.data.startsWith("$s")&&(le=ws(U=D))}\
}if(!U){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;U=l}(f=ws(U=t.\
__c.__z||(t.__c.__z=U)))?(t.__e=U,l=f):t.__e=l,l=l&&l.nextSibling}else i&&i.\
some(fo);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(ee){e\
e&&(ee.__=t)}),$&&$.then||ou(t),(f=n.__c)&&f.__v!=t&&((t.__c=f).__v=t),xe.__\
e($,t,n)}}else l=t.__e=Bm(n.__e,t,n,o,r,i,a,u,d,e);return(f=xe.diffed)&&f(t)\
,l}function ws(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1\
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(\
e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function ou(e){e&&(e._\
_c&&(e.__c.__g|=4),e.__k&&e.__k.some(ou))}function ru(e,t,n){for(var o=0;o<n\
.length;)Yi(n[o++],n[o++],n[o++]);xe.__c&&xe.__c(t,e),e.some(function(r){try\
{e=r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){xe.__e(i,r.__v)}})\
}function Bm(e,t,n,o,r,i,a,l,u,d){var f,p,b,y,x,T,M,O,_=n.props||_s,j=t.prop\
s,R=t.type;if(R=="svg"?r="http://www.w3.org/2000/svg":R=="math"?r="http://ww\
w.w3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(f=0;\
f<i.length;f++)if((x=i[f])&&(R?x.localName==R:x.nodeType==3)){e=x,i[f]=null;\
break}}if(!e){if(O=d.ownerDocument||document,!R)return O.createTextNode(j);e\
=O.createElementNS(r,R,j.is?j:d),l&&(xe.__m&&xe.__m(t,i),l=!1),i=null}if(R){\
if(d=R=="template"&&e.content||e,i=R=="textarea"&&j.defaultValue!=null?null:\
i&&Xl.call(d.childNodes),!l&&i)for(_={},f=0;f<e.attributes.length;f++)_[(x=e\
.attributes[f]).name]=x.value;for(f in _)x=_[f],f=="dangerouslySetInnerHTML"\
?b=x:f=="children"||f in j||f=="value"&&"defaultValue"in j||f=="checked"&&"d\
efaultChecked"in j||gs(e,f,null,x,r);for(f in j)x=j[f],f=="children"?y=x:f==\
"dangerouslySetInnerHTML"?p=x:f=="value"?T=x:f=="checked"?M=x:l&&typeof x!="\
function"||_[f]===x||gs(e,f,x,_[f],r);p?(l||b&&(p.__html==b.__html||p.__html\
==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[]):(b&&(e.textContent=""),(R==\
"foreignObject"||r=="http://www.w3.org/1998/Math/MathML"&&Jm.test(R))&&(r="h\
ttp://www.w3.org/1999/xhtml"),tu(d,y,t,n,o,r,i,a,i?i[0]:n.__k&&po(n,0),l,u),\
i&&i.some(fo)),l&&R!="textarea"||(f="value",R=="progress"&&T==null?e.removeA\
ttribute(f):T==null||T===e[f]&&(R!="progress"||T)||gs(e,f,T,_[f],r),f="check\
ed",M!=null&&M!=e[f]&&gs(e,f,M,_[f],r))}else _===j||l&&e.data==j||(e.data=j)\
;return e}function Yi(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(\
o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.\
current=t}catch(r){xe.__e(r,n)}}function Zi(e,t,n){var o,r,i,a;if(xe.unmount\
&&xe.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Yi(o,null,t,e),o=e.\
__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){xe.__e(\
l,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&Zi(o[a],t,type\
of e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=ws(o,i=\
[]))&&(o==e.__e&&i.some(fo),fo(r),fo(o)),fo(e.__e)),e.__e=e.__c=e.__=null}fu\
nction Gm(e,t,n){return this.constructor(e,n)}function su(e,t){var n,o,r,i;x\
e.__&&xe.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null\
:t.__k,t.__k=ys(C,{children:[e]}),r=[],i=[],Ki(t,t.__k,o||_s,_s,t.namespaceU\
RI,o?null:t.firstChild?Xl.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i\
),ru(r,t.__k,i),t.__k.props.children=null}xe={__e:function(e,t,n,o){for(var \
r,i,a;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((a=(i=r.c\
onstructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromEr\
ror(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),a=1),a&&8&r.__g)r\
eturn void(r.__g|=2)}catch(l){e=l}}throw vs=0,e}},Ul=0,qm=function(e){return\
 e!=null&&e.constructor===Rr},bs.prototype.setState=function(e,t){var n=this\
.__s;n&&n!=this.state||(n=this.__s=mo({},this.state)),typeof e=="function"&&\
(e=e(mo({},n),this.props)),e&&(mo(n,e),this.__v&&(t&&this.__k.push(t),Bl(thi\
s)))},bs.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__\
h.push(e),Bl(this))},bs.prototype.render=C,zn=[],vs=0,Kl=function(e,t){retur\
n e.__v.__b-t.__v.__b},hs=Symbol(),Yl=/(PointerCapture)$|Capture$/i,Ui=0,Gi=\
{},Hm=0;var mu,$t,iu,Xi=Object.is,ks=0,pu=[],Ss=[],gt=xe,au=gt.__r,lu=gt.dif\
fed,uu=gt.__c,cu=gt.unmount;function Or(e){var t=mu++;gt.__h&&gt.__h($t,t,ks\
||e),ks=0;var n=$t.__H||($t.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})\
}function oe(e){return ks=1,Um(hu,e)}function Um(e,t,n){var o,r=Or(2);return\
 r.t=e,r.__c||(r.__=[n?n(t):hu(void 0,t),function(i){var a=(r.__N||r.__)[0],\
l=r.t(a,i);Xi(a,l)||(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=$t,$t.__f\
||($t.__f=!0,$t.shouldComponentUpdate=(o=$t.shouldComponentUpdate,function(i\
,a,l){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(fu\
nction(b){b.__N&&(d=!0,Xi(b.__[0],b.__N[0])||(f=!0))}),o){var p=o.call(this,\
i,a,l);return d?p||f:p}return!d||f}))),r.__}function Ke(e,t){var n=Or(3);!gt\
.__s&&ta(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,$t.__H.__h.push(n))}function Pn(e,\
t){var n=Or(4);!gt.__s&&ta(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,$t.__h.push(n))}\
function ze(e){return ks=5,Jt(function(){return{current:e}},[])}function Jt(\
e,t){var n=Or(7);return ta(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Bo(){f\
or(var e=Or(11),t=$t.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0"\
,0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function gu(e){for(var t,n\
=[],o=function(){try{Nr(t)}catch(r){e?gt.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c\
=function(){throw r},n.push(t))}};t=Ss.shift();)o();Ss=n}function Km(){var e\
;do for(gu(1);e=pu.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Nr),t.__\
h.some(ea),t.__h=[]}catch(n){t.__h=[],gt.__e(n,e.__v)}}while(Ss.length)}gt._\
_k=gu,gt.__r=function(e){au&&au(e);var t=e.__c,n=t.__H;n&&($t==t?t.__h=[]:(n\
.__h.some(Nr),n.__h.some(ea)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.\
__N),o.u=o.__N=void 0})),$t=t,mu=0},gt.diffed=function(e){lu&&lu(e);var t=e.\
__c;t&&t.__H&&(t.__H.__h.length&&fu(pu.push(t)),t.__H.__.some(function(n){n.\
u&&(n.__H=n.u)})),$t=null},gt.__c=function(e,t){t.some(function(n){try{n.__h\
.some(Nr),n.__h=n.__h.filter(function(o){return!o.__||ea(o)})}catch(o){n.__h\
=[function(){throw o}]}}),uu&&uu(e,t)},gt.unmount=function(e){cu&&cu(e);var \
t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n==\
=void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,fu(Ss\
.push(r))}else Nr(r)}catch(i){t=i}}),o.__H=void 0,t&&gt.__e(t,o.__v))};var d\
u=typeof requestAnimationFrame=="function";function Ym(e){var t=function(){c\
learTimeout(n),du&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35)\
,o=du&&requestAnimationFrame(t)}function fu(e){e!=1&&iu==gt.requestAnimation\
Frame||((iu=gt.requestAnimationFrame)||Ym)(Km)}function Nr(e){var t=e.__c;ty\
peof t=="function"&&(e.__c=void 0,t())}function ea(e){e.__c=e.__()}function \
ta(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!Xi(n,e[o])\
})}function hu(e,t){return typeof t=="function"?t(e):t}function yu(e,t){retu\
rn t===0?e:\`\${e}~\${String(t)}\`}function rt(e){return e.includes("~")?e.r\
eplace(/~[1-9]\\d{0,3}$/,""):e}function st(e){return Number(e.slice(rt(e).le\
ngth+1))}var Et=class{#t;#e=new Set;constructor(t){this.#t=t}get value(){ret\
urn this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return this.\
#e.add(t),()=>this.#e.delete(t)}};function On(e){let[,t]=oe({});return Pn(()\
=>e.listen(()=>t({})),[e]),e.value}var te=new Et(na());addEventListener("has\
hchange",()=>te.set(na()));function na(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)\
$/s.exec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map(Z\
m),query:Object.fromEntries(new URLSearchParams(t))}}function Zm(e){try{retu\
rn decodeURIComponent(e)}catch{return e}}function V(e,t={}){let n=Object.ent\
ries(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeURI\
Component(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\`\
?\${n.join("&")}\`:"")}function H(e,t={}){return\`#/\${V(e,t)}\`}function ne\
(e){let{path:t,query:n}=te.value;return H(t,{...n,...e})}function Xe(e,t="pu\
sh"){history[\`\${t}State\`](null,"",e),te.set(na())}var Xm=new Intl.NumberF\
ormat("en",{maximumFractionDigits:0});function k(e){return Xm.format(e).repl\
aceAll(",","\\u202F")}function he(e,t){return\`\${k(e)} \${t}\${e===1?"":"s"\
}\`}function Ps(e,t){return\`\${t&&e>0?"\\u2264\\xA0":""}\${k(e)}\`}function\
 Go(e){return e?"Records (approx.)":"Records"}function Qt(e){return e>=1e6?\`\
\${Ln(e/1e6)}M\`:e>=1e4?\`\${Ln(e/1e3)}k\`:Ln(e)}function Ln(e){return e>=10\
0?k(e):String(Number(e.toFixed(1)))}function Ye(e){let t=["B","KiB","MiB","G\
iB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\${\
Ln(e/1024**n)} \${t[n]??""}\`}function He(e){if(e>0&&e<1)return\`\${Ln(e*1e3\
)} \\xB5s\`;if(e<1e3)return\`\${Ln(e)} ms\`;let t=e/1e3;return t<120?\`\${Ln\
(t)} s\`:t<7200?\`\${k(t/60)} min\`:t<172800?\`\${Ln(t/3600)} h\`:\`\${Ln(t/\
86400)} days\`}function ge(e,t){return e==null?"\\u2013":t(e)}var oa=e=>Stri\
ng(e).padStart(2,"0");function Lr(e){let t=new Date(e);return[t.getHours(),t\
.getMinutes(),t.getSeconds()].map(oa).join(":")}function Nt(e){let t=new Dat\
e(e);if(Number.isNaN(t.getTime()))return\`\${e} ms since 1970\`;let n=[t.get\
FullYear(),t.getMonth()+1,t.getDate()].map(oa).join("-"),o=String(t.getMilli\
seconds()).padStart(3,"0");return\`\${n} \${Lr(e)}.\${o} \${bu(e)}\`}functio\
n Dn(e){return\`\${Lr(e)} \${bu(e)}\`}function bu(e){let t=Math.round(new Da\
te(e).getTimezoneOffset());if(t===0)return"UTC";let n=Math.abs(t),o=n%60===0\
?"":\`:\${oa(n%60)}\`;return\`UTC\${t<0?"+":"-"}\${Math.floor(n/60)}\${o}\`}\
var zt=new Intl.DateTimeFormat().resolvedOptions().timeZone;function dn(e){l\
et t=e.replace(/\\s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Numbe\
r(t))?Number(t):void 0}var Ge={now:()=>typeof performance>"u"?Date.now():per\
formance.now(),wallNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);re\
turn{cancel:()=>{clearTimeout(n)},unref:()=>{Object(n).unref?.()}}},defer(e)\
{setTimeout(e,0)}},Ms={next:()=>Math.random(),uuid(){let e=crypto.getRandomV\
alues(new Uint8Array(16)),t=[...e].map(l=>l.toString(16).padStart(2,"0")).jo\
in(""),n=(e[8]??0)&63|128,[o,r,i]=[t.slice(0,8),t.slice(8,12),t.slice(13,16)\
],a=n.toString(16)+t.slice(18,20);return\`\${o}-\${r}-4\${i}-\${a}-\${t.slic\
e(20)}\`}};function tn({compact:e,compactedOffset:t,purgeCount:n,erasing:o})\
{return(e??t??n??o)!==void 0}function Cs(e){return e.some(tn)?"at most ":""}\
async function wu(e,{start:t,end:n},o){let[r,i,a]=[e,n,e],l=1/0;for(;r>0&&i>\
t;){let u=Math.max(t,i-a),d=await o({start:u,end:i},r);d===void 0&&i-u>1?l=u\
:[r,i]=[r-(d??1),u],a=i>l?Math.ceil((i-l)/2):a*8}return i}var ep="proglog-er\
ased",Uo={compactAfterMs:0,tombstoneMs:864e5};function Dr({isNull:e,produced\
AtMs:t,headerList:n,headers:o}){return e!==!0||t!==void 0||n!==void 0?!1:o?.\
[ep]==="true"&&Object.keys(o).length===1}var tp=/\\\\.[^"\\\\]*"\\s*:/,vu=/\\\
s*:/y;function Re(e){let t=JSON.parse(e);if(!e.includes("\\\\")||!tp.test(e)\
)return t;let{numbered:n,names:o}=np(e);return op(JSON.parse(n),o)}function \
np(e){let t=[],[n,o]=["",0];for(let r=e.indexOf('"');r>=0;){let i=r+1;for(;e\
[i]!=='"';)i+=e[i]==="\\\\"?2:1;i+=1,vu.lastIndex=i,vu.test(e)&&(n+=\`\${e.s\
lice(o,r)}"\${t.length}"\`,t.push(JSON.parse(e.slice(r,i))),o=i),r=e.indexOf\
('"',i)}return{numbered:n+e.slice(o),names:t}}function op(e,t){let n={root:e\
},o=[n];for(let r=o.pop();r!==void 0;r=o.pop())for(let[i,a]of Object.entries\
(r)){if(typeof a!="object"||a===null)continue;let l=Array.isArray(a)?a:rp(a,\
t);r[i]=l,o.push(l)}return n.root}function rp(e,t){let n=Object.entries(e);r\
eturn Object.fromEntries(n.map(([o,r])=>[t[Number(o)]??"",r]))}var ra=/"[^"\\\
\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\\]:,"]+/g;function Ko(e){return\
 _u(Re(e),xu(e,1)[0])}function go(e){let{messages:t,jobs:n,...o}=Re(e),r=xu(\
e,3);return{...o,records:(t??n??[]).map((i,a)=>_u(i,r[a]))}}function _u(e,t=\
""){let{message:n,isNull:o,encoding:r}=e;return o===!0?{...e,message:"",form\
:"null"}:typeof n!="string"||e.json?{...e,message:t,form:"JSON"}:{...e,messa\
ge:n,form:r==="base64"?"bytes":"text"}}function xu(e,t){let n=[],[o,r,i]=[0,\
-1,""];for(let{0:a,index:l}of e.matchAll(ra))o===t&&a===":"&&i==='"message"'\
&&(r=l+1),o===t&&r>=0&&(a===","||a==="}")&&(n.push(e.slice(r,l)),r=-1),o+=Ts\
(a),i=a;return n}function ku(e){let t=[],[n,o]=[0,0];for(let{0:r,index:i}of \
e.matchAll(ra))n===2&&r==="{"&&(o=i),n+=Ts(r),n===2&&r==="}"&&t.push(e.slice\
(o,i+1));return t.map(r=>r.replace(/[\\r\\n]/g," "))}function Ts(e){return e\
==="{"||e==="["?1:e==="}"||e==="]"?-1:0}function Su(e,t=1/0){try{Re(e)}catch\
{return}let n=[];for(let{0:r,index:i}of e.matchAll(ra)){if(i>=t)break;n.push\
(r.slice(0,t-i))}let o=0;return n.map((r,i)=>{let a=Ts(r);o+=a;let l=Ts(n[i+\
a]??"")===-a,u=a!==0&&l?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return a<0?{kind:"plain",text:u+r}:a>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction Pu(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${Mu(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function Mu(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Cu(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return Mu(o)+(n.length>t?" \\u2026":"")}var sp=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function S(e,t=1/0){return e.slice(0,t\
).replace(sp,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var Rs="prog\
log-token",jn=new Et({token:Ns(e=>e.getItem(Rs))??"",state:"open"}),Yo=new E\
t(""),Tu=0;function Ru(){return Ge.wallNow()+Tu}var St=class extends Error{c\
ode;outcome;constructor(t={}){super(t.detail??"The node didn't answer."),thi\
s.code=t.code??"no-answer",this.outcome=t.outcome===void 0?"unknown":t.outco\
me}};function ht(e){return e instanceof St?e:new St({detail:\`The page can't\
 use the answer: \${String(e)}\`,code:"page"})}function Ns(e){try{return e(s\
essionStorage)}catch{return}}function Nu(e){jn.set({token:e,state:"open"})}f\
unction Ou(){jn.set({token:"",state:"open"}),Ns(e=>e.removeItem(Rs)),locatio\
n.reload()}async function it(e,t={}){return(await Lu(e,t)).body}async functi\
on Lu(e,t){let{token:n,state:o}=jn.value;if(o!=="open")throw new St;let{time\
outMs:r=15e3,...i}=t,a=new Headers(i.headers);i.body!==void 0&&a.set("Conten\
t-Type","application/json"),n!==""&&a.set("Authorization",\`Bearer \${encode\
URI(n)}\`);let l=new AbortController,u=()=>l.abort(),d=Ge.setTimer(r,u);i.si\
gnal?.addEventListener("abort",u);try{let f={cache:"no-store",redirect:"erro\
r",signal:l.signal},p=await fetch(e,{...i,...f,headers:a});if(n===jn.value.t\
oken&&ip(p,n),p.ok)return{status:p.status,body:await p.blob()};throw new St(\
await p.json())}catch(f){throw f instanceof St?f:new St}finally{d.cancel(),i\
.signal?.removeEventListener("abort",u)}}async function Ue(e,t){return it(aw\
ait Du(e),t)}async function Zo(e,t,n){let o=JSON.stringify({...t,ifNew:!0}),\
{status:r}=await Lu(await Du(e),{method:"PUT",body:o});if(r!==201)throw new \
St({code:"exists",detail:\`\${n} already exists.\`,outcome:"not_applied"})}f\
unction ho(e){let{code:t,message:n}=ht(e);throw new St({code:t,detail:n,outc\
ome:"not_applied"})}async function Du(e){try{let{ticket:t}=Re(await(await it\
("ticket")).text());return\`\${e}\${e.includes("?")?"&":"?"}ticket=\${encode\
URIComponent(t)}\`}catch(t){let{code:n}=ht(t);return n==="unsafe-change"||n=\
=="not-found"?e:ho(t)}}function ip({status:e,ok:t,headers:n},o){let r=Date.p\
arse(n.get("Date")??"");Number.isNaN(r)||(Tu=r-Ge.wallNow());let i=n.get("X-\
Proglog-Node");i!==null&&i!==Yo.value&&Yo.set(i),t&&o!==""&&Ns(a=>a.setItem(\
Rs,o)),!(e!==401||jn.value.state!=="open")&&(Ns(a=>a.removeItem(Rs)),jn.set(\
{token:"",state:o===""?"asking":"refused"}))}function Os(e){jn.value.token==\
=""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),it(e.currentTarge\
t.href).catch(t=>new Blob([ht(t).message],{type:"text/plain"})).then(t=>loca\
tion.assign(URL.createObjectURL(t))))}function yo(e=[],t){let{atMs:n,values:\
o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o.map(()=>null)}]:[];ret\
urn[...e.filter(a=>a.atMs>=n-3e5),...i,t]}function jr(e,t){return e>=0&&t>0&\
&t<=45e3?1e3*e/t:null}function ju(e){let t=[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Au(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((f,p)=>f-(e.counts[p]??0)),r=o.at(-1)??0;if(r<=0||o.some(f=>f<0))return nu\
ll;let i=r*n,a=o.findIndex(f=>f>=i),l=t.bounds[a-1]??0,u=t.bounds[a]??1/0;if\
(u===1/0)return l;let d=o[a-1]??0;return l+(u-l)*(i-d)/((o[a]??0)-d)}functio\
n $u(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Eu(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let a=r.flatMap(({values:l})=>l[i]??[]);return a.length===0?null:ae(a,l=\
>l)/a.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((a,l)=>o(i,l))})).reverse()}function ae(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Vu=50,Ar=100;function er(e,t){let n=Ge.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:l,endOffset:u})=>[l,u])),i=e.map\
(l=>{let u=jr(l.endOffset-(r.get(l.id)??0),o);return{...l,rate:u}}),a=jr(0,o\
)===null?null:ae(i,({rate:l})=>l??0);return{logs:i,points:yo(t?.points,{atMs\
:n,values:[a]})}}function Er({name:e,id:t},n){return V(["logs",e,"data"],{id\
:t,...n,consistency:"local"})}async function Xo(e,t,n){return go(await e.tex\
t(Er(t,n)))}function sa(e,t){return async({start:n,end:o},r)=>Xo(e,t,{from:n\
,to:o,limit:r})}async function $r(e,t){let n=await e.read(t),{length:o}=n.re\
cords,r=qu(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return $r(e,Math.min(o,Math.f\
loor(t/2)));if(e.further===void 0)return n;let a=n.records.filter(({offset:b\
})=>b<r),l={start:n.startOffset??0,end:a[0]?.offset??r},{found:u,isAll:d}=aw\
ait Fu(l,t-a.length,e.further),f=[...u,...a],p=d?f[0]?.offset??r:l.start;ret\
urn{...n,records:f,startOffset:p,next:Math.min(n.next??r,r)}}async function \
Fu(e,t,n){let o=[],r=e.end;return await wu(t,e,async(i,a)=>{let{records:l,ne\
xt:u}=await n(i,a+1);if(!(l.length>a))return(u??0)<i.end?o.length>0?a:void 0\
:(o.unshift(...l),r=i.start,l.length)}),{found:o,isAll:r<=e.start}}function \
Iu(e,t){return async n=>{let o=await Xo(n,e,{from:t+1,limit:1}),r={start:o.s\
tartOffset??0,end:t},[i]=(await Fu(r,1,sa(n,e))).found;return[i?.offset??-1,\
o.records[0]?.offset??o.next??t+1]}}function ap(e){let t=e.filter(Dr),n=(o,{\
offset:r,key:i,keyBytes:a})=>r<o.offset&&i===o.key&&a===o.keyBytes;return e.\
filter(o=>!t.some(r=>n(r,o)))}var qu=({endOffset:e=0},t=1/0)=>Math.min(t,e);\
function Hu(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return async\
 r=>{if(Number.isNaN(o))return Xo(r,e,{from:t,key:n,limit:Vu});let i=async u\
=>Xo(r,e,{from:Math.max(0,o-u),key:n,limit:u}),a=n===""?sa(r,e):void 0,l=Mat\
h.max(1,Math.min(Vu,o-e.startOffset));return $r({read:i,further:a,end:o},l)}\
}function Ju(e,t){return async(n,o)=>{let i={read:async d=>Xo(n,e,t===""?{fr\
om:-d}:{key:t,last:d}),further:t===""?sa(n,e):void 0};if(o?.next==null)retur\
n $r(i,Ar);let a={from:o.next,key:t,limit:Ar},l=await Xo(n,e,a).catch(d=>{if\
(!(d instanceof St&&d.code==="offset-trimmed"))throw d});if(l===void 0)retur\
n $r(i,Ar);if((l.next??0)<qu(l))return $r(i,l.records.length||Ar);let u=ap([\
...o.records,...l.records]);return{...l,records:u.slice(-Ar)}}}var lp=60,up=\
1e4,cp=2e4,Qu=new Et(void 0);document.addEventListener("visibilitychange",()\
=>{document.hidden||bo()});function bo(){Qu.set(void 0)}var Vr=class{bytes=0\
;#t;constructor(t){this.#t=t}async blob(t,n={}){let o=await it(t,{...n,signa\
l:this.#t});return this.bytes+=o.size,o}async text(t,n){return(await this.bl\
ob(t,n)).text()}async json(t,n){return Re(await this.text(t,n))}async list(t\
,n={}){let o=[],r;do{let i=await this.json(V(t,{...n,after:r}));o.push(...i[\
t.at(-1)??""]??[]),r=i.next??void 0}while(r!==void 0);return o}};function J(\
e,t,n={}){let[,o]=oe({}),r=ze({key:e,polled:{}});r.current.key!==e&&(r.curre\
nt={key:e,polled:{}});let i=r.current;return Ke(()=>{if(n.isPaused!==!0)retu\
rn dp(t,n,i.polled,a=>{i.polled=a,o({})})},[i,n.isPaused]),n.isPaused===!0?{\
...i.polled,isPaused:!0}:i.polled}function dp(e,{everyMs:t=2e3,everyMsMax:n=\
3e4,weight:o=1,hasRates:r=!1},i,a){let l,u,[d,f]=[0,0],p=()=>{l?.cancel(),u?\
.abort()},b=async()=>{p();let{signal:x}=u=new AbortController,T=new Vr(x),M=\
await e(T,i.value).then(X=>({value:X,atMs:Ge.wallNow()}),X=>({...i,problem:h\
t(X)}));if(x.aborted)return;a(i=M),d=M.problem===void 0?0:d+1,f+=1;let O=Mat\
h.min(n,o*T.bytes/lp),_=r&&f===1?0:O,j=d>0?Math.min(up,500*2**d):t,R=Math.ma\
x(j,_,document.hidden?cp:0);R<1/0&&(l=Ge.setTimer(R,()=>{b()}))};b();let y=Q\
u.listen(()=>{b()});return()=>{y(),p()}}function Ls(e){let{leader:t,members:\
n,node:o,quorum:r,readOnly:i}=e,a=n.filter(({alive:f})=>!f);if(t===null)retu\
rn{tone:"bad",title:r?"No leader":"No leader, no quorum",text:"Writes are re\
fused until a leader is elected. Reads from this node still work."};if(!r)re\
turn{tone:"bad",title:"No quorum",text:"Too few voters can be reached. Write\
s are refused, and reads still work."};if(i)return{tone:"bad",title:"Read-on\
ly",text:\`\${t.name} leads, but refuses writes because its disk is almost f\
ull.\`};if(e.source==="local"&&t.id!==o.id)return{tone:"warn",title:"The lea\
der doesn't answer",text:\`\${o.name} gets no answer from \${t.name}, and sh\
ows only its own view.\`};let l=\`\${t.name} leads\`;if(a.length>0){let f=a.\
map(({name:b})=>b).join(", "),p=\`\${l}. The others form a quorum, but these\
 can't be reached: \${f}.\`;return{tone:"warn",title:\`\${a.length} of \${n.\
length} unreachable\`,text:p}}let u=\`, and all \${n.length} members are rea\
chable\`;return{tone:"good",title:"Healthy",text:\`\${l}\${n.length===1?" an\
d is the only member":u}.\`}}function zu(e,t){return/^(?:[A-Za-z0-9._-]{1,25\
3}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t.protocol}//\${e}/#/c\
luster\`:void 0}var ia={newMax:500,againMax:25,atOnce:4};async function Wu(e\
,t,n=new Map){let o=new Map(e.map(l=>[l.id,l])),r=new Map([...n].filter(([l]\
)=>o.has(l))),i=[...e.filter(({id:l})=>!r.has(l)).slice(0,ia.newMax),...[...\
r.keys()].slice(0,ia.againMax).flatMap(l=>o.get(l)??[])],a=async l=>{let u=a\
wait t(l);r.delete(l.id),r.set(l.id,u)};for(;i.length>0;)await Promise.all(i\
.splice(0,ia.atOnce).map(a));return r}var fp=Symbol.for("pv"),mp=0;function \
s(e,t,n,o,r,i){t||(t={});var a,l,u=t;if("ref"in u&&typeof e!="function")for(\
l in u={},t)l=="ref"?a=t[l]:u[l]=t[l];var d={type:e,props:u,key:n,ref:a,__k:\
null,__:null,__b:0,__e:null,__c:null,constructor:fp,__v:--mp,__i:-1,__u:0};r\
eturn(r||i)&&(d.__source=r,d.__self=i),xe.vnode&&xe.vnode(d),d}function Wn({\
value:e,problem:t,isPaused:n}){return e===void 0&&t===void 0&&n!==!0}functio\
n tr(){return s("span",{class:"pending",hidden:!0})}var Ds=new Et(new Map);f\
unction fn({children:e}){let t=Bo(),n=Ds.value;return Ke(()=>Ds.set(n.set(t,\
e))),Ke(()=>()=>{n.delete(t),Ds.set(n)},[]),null}function Bu(){return s("div\
",{id:"tray",children:[...On(Ds)].map(([e,t])=>s("div",{children:t},e))})}va\
r nr=new Et(void 0),Bn=new Et(void 0);te.listen(()=>{nr.set(void 0),Bn.set(v\
oid 0)});var Gu="Your permissions are still loading.",Uu="The node hasn't sa\
id yet what you may do.",pp={not_applied:"Nothing was changed.",unknown:"The\
 change may have been made."};function wt(e,t="write"){let n=V(e===void 0?["\
dashboard","rights"]:["logs",e,"rights"]),{value:o,problem:r}=J(n,async i=>i\
.json(n),{everyMs:3e4});return o===void 0?r===void 0?Gu:Uu:o[t==="write"?"re\
ason":"adminReason"]??void 0}function or({reason:e}){return e===Gu?s(tr,{}):\
e===void 0||e===Uu?null:s("p",{class:"notice plain",children:[s("strong",{ch\
ildren:"You can't change anything here."})," ",e]})}function aa({detail:e}){\
return e>1}function we(e){let{refusal:t}=e,[n,o]=oe(!1),r=async()=>{t!==void\
 0&&Bn.set({tone:"bad",text:t}),!(t!==void 0||n)&&(Bn.set(void 0),"form"in e\
?nr.set(e.form):e.question?nr.set({...e.question,change:e.change}):(o(!0),Bn\
.set(await Ku(e.change)),o(!1)))};return s("button",{type:"button",class:e.i\
sDangerous?"danger":e.isPrimary?"primary":void 0,"aria-label":e.label,"aria-\
disabled":t!==void 0||n,title:t,onClick:i=>aa(i)||void r(),onKeyDown:i=>i.re\
peat&&i.key==="Enter"&&i.preventDefault(),children:e.children})}async functi\
on js(e){let t=new AbortController,n=te.listen(()=>t.abort());try{let o=awai\
t e(new Vr(t.signal));t.signal.aborted||Xe(o)}catch(o){t.signal.aborted||Bn.\
set({tone:"bad",text:ht(o).message})}finally{n()}}async function Ku(e){try{r\
eturn{tone:"good",text:await e()}}catch(t){let{message:n,outcome:o}=ht(t);re\
turn{tone:"bad",text:\`\${n} \${pp[o??""]??""}\`}}finally{bo()}}function Yu(\
){let e=On(nr),t=On(Bn);return s(C,{children:[e&&s(gp,{shown:e}),s("div",{id\
:"result",role:"status",children:t&&s("p",{class:\`notice \${t.tone}\`,child\
ren:[s("span",{children:S(t.text,500)}),s("button",{type:"button",onClick:()\
=>Bn.set(void 0),children:"Dismiss"})]})})]})}function gp({shown:e}){let t=z\
e(null),[n,o]=oe(""),[r,i]=oe(void 0);Pn(()=>t.current?.showModal(),[]);let \
a="change"in e?e.name:void 0,l=r!=="busy"&&(a===void 0||n.trim()===a),u=()=>\
{t.current?.close(),nr.value===e&&nr.set(void 0)},d=async f=>{i("busy"),"cha\
nge"in e&&u();let p=await Ku("change"in e?e.change:async()=>e.submit(f));if(\
p.tone==="bad"&&t.current?.open===!0){i(p);return}u(),Bn.set(p)};return s("d\
ialog",{ref:t,"aria-labelledby":"question",onClose:u,children:s("form",{auto\
complete:"off",onSubmit:f=>{f.preventDefault(),l&&d(f.currentTarget)},childr\
en:[s("h2",{id:"question",children:e.title}),e.body,a!==void 0&&s(hp,{name:a\
,onType:o}),typeof r=="object"&&s("p",{class:"notice bad",role:"alert",child\
ren:S(r.text,500)}),s("div",{class:"row end",children:[s("button",{type:"but\
ton",onClick:u,children:"Cancel"}),s("button",{type:"submit",class:"change"i\
n e?"primary danger":"primary","aria-disabled":!l,children:e.verb})]})]})})}\
function hp(e){return s("label",{children:[s("span",{children:["Type ",s("co\
de",{children:S(e.name)})," to confirm"]}),s("input",{type:"text",spellcheck\
:!1,autocapitalize:"off",onInput:t=>e.onType(t.currentTarget.value)})]})}fun\
ction Je(e){return s("div",{class:"heading",children:[s("div",{children:[e.a\
bove&&s("nav",{class:"crumbs","aria-label":"Breadcrumb",children:e.above.map\
(([t,n])=>s("a",{href:n,children:S(t)}))}),s("div",{class:"row",children:[s(\
"h1",{children:S(e.title)}),e.beside]})]}),s("div",{class:"row",children:e.c\
hildren})]})}function re(e){let t=Bo();return s("section",{class:"card",id:e\
.id,"aria-labelledby":t,children:[s("div",{class:"card-head",children:[s("h2\
",{id:t,children:e.title}),e.tools&&s("div",{class:"row",children:e.tools})]\
}),e.children]})}function Pe(e){return s("dl",{class:e.as,children:e.facts.m\
ap(([t,n,o])=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||void \
0,children:n})]}))})}function Ne({tone:e="plain",children:t}){return s("span\
",{class:\`chip \${e}\`,children:t})}function nn({of:e}){let t=e.length>0?e:\
[{tone:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(({to\
ne:n,text:o})=>s(Ne,{tone:n,children:o}))})}function rr(e){let{lag:t,deleted\
:n=0}=e;return s(C,{children:[ge(t,k),n>0&&s("small",{children:[s("br",{}),"\
+ ",k(n)," deleted"]})]})}function Gn(e){let{path:t,query:n}=te.value;return\
 s("nav",{class:"tabs","aria-label":"Parts of this page",children:e.tabs.map\
(([o,r,i],a)=>s("a",{href:H(t,{...e.kept,tab:a===0?"":o,append:n.append}),"a\
ria-current":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("span\
",{class:"count",children:i})]}))})}function Oe({to:e,children:t}){return e=\
==!1?s("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",chi\
ldren:t}):s("a",{class:"button",href:e,children:t})}function G(e){let{proble\
m:t,value:n}=e.of;if(t===void 0)return Wn(e.of)?s(tr,{}):null;if(t.code==="n\
o-answer"&&n!==void 0)return null;let o=s("p",{class:"notice warn",role:"sta\
tus",children:[s("strong",{children:["Can't ",n===void 0?"show":"update"," "\
,e.what,"."]})," ",S(t.message,500)]});return n===void 0?o:s(fn,{children:o}\
)}function vt({at:e}){return s("time",{dateTime:e,title:e,children:Nt(Date.p\
arse(e))})}function sr(e){let[t,n]=oe(""),o=ze(-1/0);return Ke(()=>{let r=Ma\
th.max(0,o.current+e.everyMs-Ge.now()),i=Ge.setTimer(r,()=>{e.text!==""&&(o.\
current=Ge.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"\
hidden","aria-live":"polite",children:t})}function fe(e,t){let n=new FormDat\
a(e).get(t);return typeof n=="string"?n:""}var la=50,yp=new Intl.Collator("e\
n",{numeric:!0});function et(e){let{title:t,columns:n,rows:o,idOf:r,head:i=Z\
u}=e;return o===void 0&&e.hasFailed===!0?null:o?.length?s("table",{"aria-lab\
el":t,children:[s("thead",{children:s("tr",{children:n.map(i)})}),s("tbody",\
{children:o.map(a=>s("tr",{class:r(a)===e.chosenId?"chosen":void 0,children:\
n.map(({title:l,cell:u,kind:d},f)=>f===0?s("th",{scope:"row",class:d,childre\
n:u(a)}):s("td",{class:d,"data-title":l,children:u(a)}))},r(a)))})]}):s("p",\
{class:"empty",children:o===void 0?"Loading\\u2026":e.empty})}function Zu({t\
itle:e,kind:t}){return s("th",{scope:"col",class:t,children:e})}function _t(\
e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:i="",sort:a=e.order}=te.\
value.query,l=Jt(()=>{let f=i.trim().toLowerCase(),p=o?.filter(b=>r(b).toLow\
erCase().includes(f));return p&&bp(p,n,a)},[o,i,a]),u=l&&Fr(l),d=s(C,{childr\
en:[s("input",{type:"search",placeholder:"Filter","aria-label":\`Filter \${t\
.toLowerCase()}\`,value:i,onInput:f=>Xe(ne({search:f.currentTarget.value,pag\
e:""}),"replace")}),e.tools]});return s(re,{title:t,tools:d,children:[s(et,{\
...e,rows:u?.rows,empty:o?.length===0?e.empty:"Nothing matches the filter.",\
head:f=>wp(f,a)}),u?.foot]})}function Fr(e){let t=Math.ceil(e.length/la),n=M\
ath.max(1,Math.min(dn(te.value.query.page??"")??1,t)),o=t>1&&s("div",{class:\
"card-foot",children:[s("span",{class:"note",children:["Page ",k(n)," of ",k\
(t)]}),s(Oe,{to:n>1&&ne({page:n-1}),children:"Previous"}),s(Oe,{to:n<t&&ne({\
page:n+1}),children:"Next"})]});return{rows:e.slice((n-1)*la,n*la),foot:o}}f\
unction bp(e,t,n){let{rank:o=()=>0}=t.find(({title:a})=>a===n.replace(/^-/,"\
"))??{},r=n.startsWith("-")?-1:1,i=(a,l)=>typeof a=="string"?yp.compare(a,St\
ring(l)):Number(l)-a;return e.map(a=>({row:a,place:o(a)})).sort((a,l)=>r*i(a\
.place,l.place)).map(({row:a})=>a)}function wp(e,t){let{title:n,kind:o,rank:\
r}=e;if(r===void 0)return Zu(e);let a=t===n==(n==="Name")?"ascending":"desce\
nding",l=t===n||t===\`-\${n}\`;return s("th",{scope:"col",class:\`sorts \${o\
??""}\`,"aria-sort":l?a:void 0,children:s("a",{href:ne({sort:t===n?\`-\${n}\`\
:n,page:""}),children:n})})}var Ot={logs:2,cursors:2,queues:3,topics:3,detai\
ls:3,floors:3,formatEntries:3,cursorTerms:3,separateProducers:3,describedBac\
kups:3,groups:4,schedules:4,holes:4,wipes:4,bucket:4,compression:4,newerQueu\
es:4,producerDigests:4,statedFormat:4,uniqueSchedules:5,jobOutcomes:5,provis\
ionalQueues:5,notedJobs:5,bucketNotes:5,losses:5,atomicAppends:5,recoveries:\
6,jobOptions:6,chainedAppends:7,newerGroupsRefused:7,queueEvents:7,keyPages:\
8};var Ir=1440*60*1e3,An={since:3,format:Ot.queues},As={since:4,format:Ot.ne\
werQueues},ir={attempts:{kind:"count",range:{minimum:1,maximum:1e3},default:\
5,...An,flag:{name:"attempts",help:"maximum attempts per job"},title:"Attemp\
ts"},backoffMs:{kind:"duration",range:{minimum:0,maximum:Ir},default:1e3,...\
An,flag:{name:"backoff",help:"initial retry delay, such as 1s"},title:"Initi\
al backoff"},backoffMsMax:{kind:"duration",range:{minimum:0,maximum:Ir},defa\
ult:6e5,...An,flag:{name:"backoff-max",help:"maximum retry delay, such as 10\
m"},title:"Maximum backoff"},leaseMs:{kind:"duration",range:{minimum:100,max\
imum:36e5},default:1e4,...An,flag:{name:"lease",help:"how long an unresponsi\
ve worker keeps a job"},title:"Lease"},deadMs:{kind:"duration",range:{minimu\
m:1,maximum:36500*Ir},default:14*Ir,...An,flag:{name:"keep-dead",help:"reten\
tion of dead jobs, such as 14d"},title:"Dead job retention"},order:{kind:"ch\
oice",choices:{key:"by key",none:"none"},default:"key",...An,flag:{name:"ord\
er",help:"key or none"},title:"Order"},paused:{kind:"switch",default:!1,...A\
n},activeMax:{kind:"limit",range:{minimum:0,maximum:1e6},default:0,...As,fla\
g:{name:"active-max",help:"global concurrency; 0 is no limit"},title:"Concur\
rency limit"},startsMax:{kind:"limit",range:{minimum:0,maximum:1e9},default:\
0,...As,flag:{name:"starts-max",help:"rate limit, in jobs per period; 0 is n\
o limit"},title:"Rate limit"},startsPerMs:{kind:"duration",range:{minimum:1,\
maximum:Ir},default:1e3,...As,flag:{name:"starts-per",help:"the period of --\
starts-max, such as 1s"},title:"Rate limit window"},only:{kind:"choice",choi\
ces:{all:"all",newest:"only the newest"},default:"all",...As,flag:{name:"onl\
y",help:"all, or newest job of a key"},title:"Jobs run per key"},priorities:\
{kind:"switch",default:!1,since:6,format:Ot.jobOptions,flag:{name:"prioritie\
s",help:"start urgent jobs first"},title:"Priorities"},events:{kind:"log",de\
fault:null,since:7,format:Ot.queueEvents,flag:{name:"events",help:"log for e\
vents; --no-events: none"}}},vp=Object.keys(ir);function ua(...e){let t=new \
Set([...e,...vp]);return Array.from(t,n=>({name:n,...ir[n]}))}function Xu(e)\
{let t=ua().filter(e);return Object.fromEntries(t.map(n=>[n.name,n.default])\
)}var ec=Xu(e=>e.format===An.format),ca=Xu(e=>e.format>An.format);var tc="pr\
oglog-scheduled-at",nc={minimum:100,maximum:316224e5};var qr=Object.entries(\
{days:864e5,h:36e5,min:6e4,s:1e3,ms:1}),_p=Object.entries({GiB:2**30,MiB:2**\
20,KiB:2**10,B:1}),da=[[!1,"off"],[!0,"on"]],oc={range:{minimum:0,maximum:31\
536e7},units:qr},rc={range:{minimum:1e3,maximum:31536e7},units:qr},sc={range\
:{minimum:2**20,maximum:2**50},units:_p},ma=[{name:"retentionMs",title:"Rete\
ntion by age",...rc,hasNoLimit:!0},{name:"retentionBytes",title:"Retention b\
y size",...sc,hasNoLimit:!0},{name:"keys",title:"Index by key",choices:da},{\
name:"compact",title:"Compaction",choices:da},{name:"compactAfterMs",title:"\
Compact after",...oc},{name:"tombstoneMs",title:"Tombstone retention",...oc}\
,{name:"localMs",title:"Local retention by age",...rc,hasNoLimit:!0},{name:"\
localBytes",title:"Local retention by size",...sc,hasNoLimit:!0}];function x\
p(e){let{name:t,title:n,kind:o}=e;if(!("range"in e))return{name:t,title:n,ch\
oices:e.kind==="choice"?Object.entries(e.choices):da};let{range:r}=e;return{\
name:t,title:n,range:r,hasNoLimit:o==="limit",...o==="duration"&&{units:qr}}\
}var pa=ua("attempts","leaseMs").flatMap(({title:e,...t})=>e===void 0?[]:[xp\
({...t,title:e})]).sort((e,t)=>+("choices"in e)-+("choices"in t)),ga=[{name:\
"everyMs",title:"Every",range:nc,units:qr}];function ha(e,t=[]){return t.fin\
d(([,n])=>e%n===0)??["",1]}function mn(e){return fa(e,qr)}function fa(e,t){l\
et[n,o]=ha(e,e===0?[]:t);return\`\${k(e/o)} \${e===o?n.replace("days","day")\
:n}\`.trim()}function ic(e,t,n){let o={};for(let r of e){let{name:i}=r,a=n(i\
).trim(),l="choices"in r?r.choices.find(([d])=>String(d)===a)?.[0]:Number(a)\
*Number(n(\`\${i}-unit\`)||1);if(a===""||l===void 0||l===t[i])continue;let u\
="range"in r?kp(r,Number(l)):void 0;if(u!==void 0)return u;o[i]=typeof l=="n\
umber"?Math.round(l):l}return o}function kp(e,t){let{title:n,range:o,units:r\
,hasNoLimit:i=!1}=e;if((r!==void 0||Number.isInteger(t))&&t>=o.minimum&&t<=o\
.maximum||t===0&&i)return;let l=\`from \${fa(o.minimum,r)} to \${fa(o.maximu\
m,r)}\`;return\`\${n} must be \${i&&o.minimum>0?"0, or ":""}\${l}.\`}functio\
n Un({fields:e,values:t}){return s("div",{class:"settings",children:e.map(n=\
>s(Sp,{field:n,value:t[n.name]}))})}function Sp(e){let{field:t,value:n}=e,o=\
Bo();return s("div",{children:[s("label",{for:o,children:t.title}),"choices"\
in t?s("select",{id:o,name:t.name,children:t.choices.map(([r,i])=>s("option"\
,{value:String(r),selected:r===n,children:i}))}):s(Pp,{id:o,field:t,value:ty\
peof n=="number"?n:void 0})]})}function Pp(e){let{id:t,field:n,value:o}=e,{n\
ame:r,title:i,units:a,hasNoLimit:l=!1}=n,[,u]=ha(o??0,a);return s(C,{childre\
n:[s("div",{class:"quantity",children:[s("input",{id:t,name:r,type:"number",\
min:0,step:a?"any":1,required:o!==void 0,placeholder:o===void 0?"default":""\
,defaultValue:o===void 0?"":String(o/u),"aria-describedby":l?\`\${t}-note\`:\
void 0}),a&&s("select",{name:\`\${r}-unit\`,"aria-label":\`\${i}: unit\`,chi\
ldren:a.map(([d,f])=>s("option",{value:f,selected:f===u,children:d}))})]}),l\
&&s("span",{class:"note",id:\`\${t}-note\`,children:"0 is no limit"})]})}fun\
ction Kn(e){return new St({code:"invalid-request",detail:e,outcome:null})}fu\
nction Yn(e,{fields:t,values:n}){let o=ic(t,n,r=>fe(e,r));if(typeof o=="stri\
ng")throw Kn(o);return o}function ar(e){return s("label",{children:[e.title,\
s("input",{name:e.name,type:"text",required:!0,spellcheck:!1,autocapitalize:\
"off"})]})}function $n(e,t){let n=fe(e,t).trim();if(/^\\.{0,2}$/.test(n))thr\
ow Kn("A name can't be empty, or one or two dots.");return n}var $s={spellch\
eck:!1,autocapitalize:"off"},uc={message:btoa("{}"),json:!0,headers:{}};func\
tion cc({log:e,refusal:t}){return s(we,{form:{title:"Create a schedule",body\
:s(C,{children:[s(ar,{title:"Name",name:"name"}),s(mc,{cron:""}),s(pc,{conte\
nt:uc,recordKey:""})]}),verb:"Create",submit:async r=>{let i=$n(r,"name");if\
(await ya(e,i))throw Kn(\`The schedule \${i} already exists.\`);return\`Crea\
ted the schedule \${i}. \${await fc(e,r,{name:i,key:i})}\`}},refusal:t,child\
ren:"Create a schedule"})}function dc(e){let{log:t,refusal:n,schedule:o}=e,{\
name:r,cron:i,timeZone:a,everyMs:l}=o,u=async p=>{let b=await ya(t,r);if(b==\
=void 0)throw Kn(\`The schedule \${r} was deleted.\`);return\`Changed the sc\
hedule \${r}. \${await fc(t,p,b)}\`},d=s(C,{children:[s(mc,{cron:i,timeZone:\
a,everyMs:l}),s(Mp,{log:t,name:r}),s("p",{class:"note",children:"A program t\
hat declares it at its start will change it back."})]}),f=\`Change the sched\
ule \${S(r)}\`;return s(we,{form:{title:f,body:d,verb:"Save",submit:u},refus\
al:n,label:\`Change \${S(r)}\`,children:"Change"})}async function ya(e,t){le\
t n=V(["logs",e.name,"schedules"],{logId:e.id,schedule:t}),o=await it(n).cat\
ch(ho),[r]=Re(await o.text()).schedules;if(r===void 0||r.content!==void 0)re\
turn r;throw Kn("A member runs a release that is too old for this. Upgrade i\
t first.")}async function fc(e,t,{name:n,key:o,content:r=uc}){let i=fe(t,"ki\
nd")==="cron"?{cron:fe(t,"cron").trim(),timeZone:fe(t,"timeZone").trim()}:Yn\
(t,{fields:ga,values:{}}),a=ac(t,"value"),l=ac(t,"key"),u=fe(t,"as"),d=JSON.\
stringify({...i,...r,...a!==void 0&&{message:gc(a)},...u!==""&&{json:u==="js\
on"},key:l===""?n:l??o,encoding:"base64",logId:e.id}),f=V(["logs",e.name,"sc\
hedules",n]),p=await Ue(f,{method:"PUT",body:d});return\`Its next run is at \
\${Nt(Re(await p.text()).nextMs)}.\`}function ac(e,t){return e.querySelector\
(\`[name=\${t}][data-edited]\`)?.value}function lc({currentTarget:e}){e.setA\
ttribute("data-edited","")}function mc({cron:e,timeZone:t=zt,everyMs:n=36e5}\
){let[o,r]=oe(e===void 0?"interval":"cron");return s(C,{children:[s("label",\
{children:["Runs",s("select",{name:"kind",value:o,onChange:i=>r(i.currentTar\
get.value),children:[s("option",{value:"cron",children:"by a cron rule"}),s(\
"option",{value:"interval",children:"at an interval"})]})]}),o==="cron"?s("d\
iv",{class:"settings",children:[s("label",{children:["Cron rule",s("input",{\
name:"cron",...$s,required:!0,placeholder:"0 9 * * 1-5",defaultValue:e})]}),\
s("label",{children:["Time zone",s("input",{name:"timeZone",...$s,required:!\
0,defaultValue:t})]})]}):s(Un,{fields:ga,values:{everyMs:n}})]})}function Mp\
({log:e,name:t}){let n=J(t,async()=>ya(e,t),{everyMs:1/0}),{content:o,key:r=\
""}=n.value??{};return o===void 0?s(G,{of:n,what:"its record"}):s(pc,{conten\
t:o,recordKey:r})}function pc(e){let t=Cp(e.content.message),[n,o]=oe(e.cont\
ent.json?"json":"text");return s(C,{children:[s("div",{class:"settings",chil\
dren:[s("label",{children:["Key",s("input",{name:"key",...$s,placeholder:"th\
e schedule's name",defaultValue:e.recordKey,onInput:lc})]}),s("label",{child\
ren:["Store the value as",s("select",{name:"as",value:n,onChange:r=>o(r.curr\
entTarget.value),children:[s("option",{value:"json",children:"JSON"}),s("opt\
ion",{value:"text",children:"text"})]})]})]}),s("label",{children:["Value",s\
("textarea",{name:"value",...$s,rows:3,placeholder:t===void 0?"Bytes, which \
stay unless you type here":"",defaultValue:t,onInput:lc})]})]})}function gc(\
e){return btoa(Array.from(new TextEncoder().encode(e),t=>String.fromCharCode\
(t)).join(""))}function Cp(e){let t=new TextDecoder().decode(Uint8Array.from\
(atob(e),n=>n.charCodeAt(0)));return gc(t)===e?t:void 0}var Tp=50,hc=30,ba=[\
{title:"Rule",kind:"wide",cell:e=>s(Np,{...e})},{title:"Next run",kind:"long\
",cell:({nextMs:e})=>yc(e),rank:({nextMs:e})=>-e},{title:"Last run",kind:"lo\
ng",cell:({lastMs:e})=>yc(e)},{title:"Last record",kind:"number",cell:({log:\
e,lastOffset:t})=>t===null?"\\u2013":s("a",{href:H(["logs",e],{from:t,record\
:t}),children:k(t)})}];function Es(e){let{log:t}=e,{from:n}=te.value.query,o\
={logId:t.id,after:n,limit:Tp},r=V(["logs",t.name,"schedules"],o),i=J(r,asyn\
c u=>u.json(r)),a=[{title:"Name",cell:u=>s(Rp,{...u})},...ba,{title:"Actions\
",kind:"actions",cell:u=>s(C,{children:[s(wa,{...e,name:u.name}),s(dc,{...e,\
schedule:u}),s(Op,{...e,name:u.name})]})}],l=i.value?.next??void 0;return s(\
re,{id:"schedules",title:"Schedules",tools:s(cc,{...e}),children:[s(G,{of:i,\
what:"the schedules"}),s(et,{title:"Schedules",columns:a,rows:i.value?.sched\
ules,hasFailed:i.problem!==void 0,idOf:({name:u})=>u,empty:\`This log has no\
 \${n===void 0?"":"more "}schedules.\`}),(n!==void 0||l!==void 0)&&s("div",{\
class:"card-foot",children:[s(Oe,{to:n!==void 0&&ne({from:""}),children:"Fir\
st"}),s(Oe,{to:l!==void 0&&ne({from:l}),children:"Next"})]})]})}function yc(\
e){return e===null?"\\u2013":s(vt,{at:new Date(e).toISOString()})}function R\
p({name:e,key:t}){let n=S(t,hc)+(t.length>hc?"\\u2026":"");return s(C,{child\
ren:[S(e)," ",t!==e&&s("span",{class:"sub",children:["key ",n]})]})}function\
 Np({cron:e,timeZone:t="UTC",everyMs:n=0}){return e===void 0?s(C,{children:[\
"every ",mn(n)]}):s(C,{children:[s("code",{children:S(e,200)})," ",s("span",\
{class:"sub",children:S(t)})]})}function wa({log:e,refusal:t,name:n}){let o=\
ze(void 0);return s(we,{change:async()=>{let i=JSON.stringify({logId:e.id,id\
empotencyKey:o.current??=Ms.uuid()}),a=V(["logs",e.name,"schedules",n,"run"]\
),l=await it(a,{method:"POST",body:i}),{offset:u}=Re(await l.text());return \
o.current=void 0,\`Appended a run of \${n} at offset \${k(u)}. Its plan stay\
s as it is.\`},refusal:t,label:\`Run now: \${S(n)}\`,children:"Run now"})}fu\
nction Op({log:e,refusal:t,name:n}){let o=S(n),r=async()=>{let a=V(["logs",e\
.name,"schedules",n],{logId:e.id});return await Ue(a,{method:"DELETE"}),\`De\
leted the schedule \${o}.\`},i=s("p",{children:"Its records stay in the log.\
 A program that declares it at its start will create it again."});return s(w\
e,{change:r,refusal:t,label:\`Delete \${o}\`,question:{title:\`Delete the sc\
hedule \${o}?\`,body:i,verb:"Delete"},isDangerous:!0,children:"Delete"})}var\
 bc=1e3,wc=e=>H(["logs",e],{tab:"schedules"}),Lp=[{title:"Name",cell:({log:e\
,name:t})=>s(C,{children:[s("a",{href:wc(e),children:S(t)}),s("span",{class:\
"sub",children:S(e)})]}),rank:({name:e})=>e},...ba,{title:"Actions",kind:"ac\
tions",cell:e=>s(jp,{row:e})}],Dp=async(e,t)=>{let n=await e.list(["logs"]);\
return{logs:n,survey:await Wu(n,async({name:r,id:i})=>{let a=V(["logs",r,"sc\
hedules"],{logId:i,limit:bc});return e.json(a).catch(l=>{if(!["unknown-log",\
"permission-denied"].includes(ht(l).code))throw l;return{schedules:[],next:n\
ull}})},t?.survey)}};function vc(){let e=J("schedules",Dp,{everyMs:5e3}),{lo\
gs:t=[],survey:n}=e.value??{},o=Jt(()=>n&&t.flatMap(r=>n.get(r.id)?.schedule\
s.map(i=>({...i,owner:r}))??[]),[n]);return s(C,{children:[s(Je,{title:"Sche\
dules"}),s(G,{of:e,what:"the schedules"}),n&&n.size<t.length&&s("p",{class:"\
notice plain",children:[s("strong",{children:"Still looking."})," So far, th\
e list covers ",k(n.size)," of"," ",k(t.length)," logs."]}),t.filter(({id:r}\
)=>n?.get(r)?.next!=null).map(({name:r})=>s("p",{class:"notice plain",childr\
en:["The log ",s("a",{href:wc(r),children:S(r)})," has more than the"," ",k(\
bc)," schedules in this list."]})),s(_t,{title:"All schedules",columns:Lp,ro\
ws:o,hasFailed:e.problem!==void 0,idOf:({owner:r,name:i})=>\`\${r.id}/\${i}\`\
,textOf:({log:r,name:i})=>\`\${r}/\${i}\`,order:"Name",empty:"There are no s\
chedules. You can create one on the page of a log."})]})}function jp({row:{o\
wner:e,name:t}}){return s(wa,{log:e,name:t,refusal:wt(e.name)})}var Ap={erro\
r:"bad",warning:"warn",info:"plain"};function Hr(e=!1){let t="cluster/explai\
n";return J(t,async o=>o.json(t),{everyMs:1e4,isPaused:e}).value}function _c\
({codes:e}){let t=Hr()?.findings??[];return s(Jr,{findings:t.filter(({code:n\
})=>e.includes(n))})}function Jr({findings:e}){return e.length===0?null:s(re\
,{id:"findings",title:"Findings",children:s("ul",{class:"card-body",children\
:e.map(({code:t,severity:n,detail:o,action:r})=>s("li",{children:[s(Ne,{tone\
:Ap[n],children:t})," ",S(o),s("span",{class:"sub",children:S(r)})]}))})})}f\
unction xc(e){return e?.findings.filter(({code:t})=>/^(bucket|backup|local)-\
/.test(t))??[]}function kc(){let[e,t]=oe(!1),n=Hr(e),o=xc(n),r=n!==void 0&&!\
n.bucket&&o.length===0;return Ke(()=>t(r),[r]),s(C,{children:[o.some(({sever\
ity:i})=>i!=="info")&&s(fn,{children:s("p",{class:"notice warn",children:[s(\
"strong",{children:"The bucket needs attention."})," See the findings at the\
 end of this page."]})}),s(Jr,{findings:o})]})}function Sc({of:e}){if(e?.buc\
ket===void 0)return null;let{address:t,backupLagMs:n,pendingBytes:o,verified\
At:r}=e.bucket,i=xc(e).find(({severity:d})=>d!=="info"),a=e.findings.some(({\
code:d})=>d==="backup-behind"),l=n===0?"up to date":\`\${He(n??0)} behind\`,\
u=i?s(Ne,{tone:i.severity==="error"?"bad":"warn",children:i.code}):e.source=\
=="leader"&&s(Ne,{tone:"good",children:"OK"});return s(re,{id:"bucket",title\
:"Bucket",tools:u,children:s("div",{class:"card-body",children:s(Pe,{as:"lis\
t",facts:[["Address",s("code",{children:S(t)})],["Backup",n===null?"the lead\
er reports none":l,a&&"warn"],["Segments to upload",ge(o,Ye)],["Last verifie\
d",r?Nt(Date.parse(r)):"not yet"]]})})})}function Pc(e,t){if(t.every(({local\
Offset:l})=>l===void 0))return[];let{localMs:n=0,localBytes:o=0,localOffset:\
r}=e,i=Ye(ae(t,l=>l.localBytesUsed??l.bytes)),a=t.length===1?\`, from offset\
 \${ge(r,k)}\`:"";return[["Local retention by age",n===0?"no limit":mn(n)],[\
"Local retention by size",o===0?"no limit":Ye(o)],["Local disk usage",\`\${i\
} of \${Ye(ae(t,({bytes:l})=>l))}\${a}\`]]}var $p="uplot",Ep="u-hz",Vp="u-vt\
",Fp="u-title",Ip="u-wrap",qp="u-under",Hp="u-over",Jp="u-axis",_o="u-off",Q\
p="u-select",zp="u-cursor-x",Wp="u-cursor-y",Bp="u-cursor-pt",Gp="u-legend",\
Up="u-live",Kp="u-inline",Yp="u-series",Zp="u-marker",Mc="u-label",Xp="u-val\
ue",zr="width",Wr="height";var Cc="bottom",lr="left",va="right",Ea="#000",Tc\
=Ea+"0",_a="mousemove",Rc="mousedown",xa="mouseup",Nc="mouseenter",Oc="mouse\
leave",Lc="dblclick",eg="resize",tg="scroll",Dc="change",Hs="dppxchange",Va=\
"--",gr=typeof window<"u",Ca=gr?document:null,cr=gr?window:null,ng=gr?naviga\
tor:null,ke,Vs;function Ta(){let e=devicePixelRatio;ke!=e&&(ke=e,Vs&&Na(Dc,V\
s,Ta),Vs=matchMedia(\`(min-resolution: \${ke-.001}dppx) and (max-resolution:\
 \${ke+.001}dppx)\`),xo(Dc,Vs,Ta),cr.dispatchEvent(new CustomEvent(Hs)))}fun\
ction Wt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}functi\
on Ra(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Ve(e,t,n){e\
.style[t]=n+"px"}function pn(e,t,n,o){let r=Ca.createElement(e);return t!=nu\
ll&&Wt(r,t),n?.insertBefore(r,o),r}function on(e,t){return pn("div",e,t)}var\
 jc=new WeakMap;function Mn(e,t,n,o,r){let i="translate("+t+"px,"+n+"px)",a=\
jc.get(e);i!=a&&(e.style.transform=i,jc.set(e,i),t<0||n<0||t>o||n>r?Wt(e,_o)\
:Ra(e,_o))}var Ac=new WeakMap;function $c(e,t,n){let o=t+n,r=Ac.get(e);o!=r&\
&(Ac.set(e,o),e.style.background=t,e.style.borderColor=n)}var Ec=new WeakMap\
;function Vc(e,t,n,o){let r=t+""+n,i=Ec.get(e);r!=i&&(Ec.set(e,r),e.style.he\
ight=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.ma\
rginTop=o?-n/2+"px":0)}var Fa={passive:!0},og={...Fa,capture:!0};function xo\
(e,t,n,o){t.addEventListener(e,n,o?og:Fa)}function Na(e,t,n,o){t.removeEvent\
Listener(e,n,Fa)}gr&&Ta();function gn(e,t,n,o){let r;n=n||0,o=o||t.length-1;\
let i=o<=2147483647;for(;o-n>1;)r=i?n+o>>1:Bt((n+o)/2),t[r]<e?n=r:o=r;return\
 e-t[n]<=t[o]-e?n:o}function fd(e){return(n,o,r)=>{let i=-1,a=-1;for(let l=o\
;l<=r;l++)if(e(n[l])){i=l;break}for(let l=r;l>=o;l--)if(e(n[l])){a=l;break}r\
eturn[i,a]}}var md=e=>e!=null,pd=e=>e!=null&&e>0,zs=fd(md),rg=fd(pd);functio\
n sg(e,t,n,o=0,r=!1){let i=r?rg:zs,a=r?pd:md;[t,n]=i(e,t,n);let l=e[t],u=e[t\
];if(t>-1)if(o==1)l=e[t],u=e[n];else if(o==-1)l=e[n],u=e[t];else for(let d=t\
;d<=n;d++){let f=e[d];a(f)&&(f<l?l=f:f>u&&(u=f))}return[l??Le,u??-Le]}functi\
on Ws(e,t,n,o){let r=qc(e),i=qc(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let\
 a=n==10?En:gd,l=r==1?Bt:rn,u=i==1?rn:Bt,d=l(a(lt(e))),f=u(a(lt(t))),p=dr(n,\
d),b=dr(n,f);return n==10&&(d<0&&(p=De(p,-d)),f<0&&(b=De(b,-f))),o||n==2?(e=\
p*r,t=b*i):(e=wd(e,p),t=Bs(t,b)),[e,t]}function Ia(e,t,n,o){let r=Ws(e,t,n,o\
);return e==0&&(r[0]=0),t==0&&(r[1]=0),r}var qa=.1,Fc={mode:3,pad:qa},Gr={pa\
d:0,soft:null,mode:0},ig={min:Gr,max:Gr};function Js(e,t,n,o){return Gs(n)?I\
c(e,t,n):(Gr.pad=n,Gr.soft=o?0:null,Gr.mode=o?3:0,Ic(e,t,ig))}function ve(e,\
t){return e??t}function ag(e,t,n){for(t=ve(t,0),n=ve(n,e.length-1);t<=n;){if\
(e[t]!=null)return!0;t++}return!1}function Ic(e,t,n){let o=n.min,r=n.max,i=v\
e(o.pad,0),a=ve(r.pad,0),l=ve(o.hard,-Le),u=ve(r.hard,Le),d=ve(o.soft,Le),f=\
ve(r.soft,-Le),p=ve(o.mode,0),b=ve(r.mode,0),y=t-e,x=En(y),T=Lt(lt(e),lt(t))\
,M=En(T),O=lt(M-x);(y<1e-24||O>10)&&(y=0,(e==0||t==0)&&(y=1e-24,p==2&&d!=Le&\
&(i=0),b==2&&f!=-Le&&(a=0)));let _=y||T||1e3,j=En(_),R=dr(10,Bt(j)),X=_*(y==\
0?e==0?.1:1:i),F=De(wd(e-X,R/10),24),ie=e>=d&&(p==1||p==3&&F<=d||p==2&&F>=d)\
?d:Le,U=Lt(l,F<ie&&e>=ie?ie:hn(ie,F)),le=_*(y==0?t==0?.1:1:a),K=De(Bs(t+le,R\
/10),24),D=t<=f&&(b==1||b==3&&K>=f||b==2&&K<=f)?f:-Le,Y=hn(u,K>D&&t<=D?D:Lt(\
D,K));return U==Y&&U==0&&(Y=100),[U,Y]}var lg=new Intl.NumberFormat(gr?ng.la\
nguage:"en-US"),Ha=e=>lg.format(e),Gt=Math,qs=Gt.PI,lt=Gt.abs,Bt=Gt.floor,at\
=Gt.round,rn=Gt.ceil,hn=Gt.min,Lt=Gt.max,dr=Gt.pow,qc=Gt.sign,En=Gt.log10,gd\
=Gt.log2,ug=(e,t=1)=>Gt.sinh(e)*t,ka=(e,t=1)=>Gt.asinh(e/t),Le=1/0;function \
Hc(e){return(En((e^e>>31)-(e>>31))|0)+1}function Oa(e,t,n){return hn(Lt(e,t)\
,n)}function hd(e){return typeof e=="function"}function me(e){return hd(e)?e\
:()=>e}var cg=()=>{},yd=e=>e,bd=(e,t)=>t,dg=e=>null,Jc=e=>!0,Qc=(e,t)=>e==t,\
fg=/\\.\\d*?(?=9{6,}|0{6,})/gm,ko=e=>{if(_d(e)||Xn.has(e))return e;let t=\`\$\
{e}\`,n=t.match(fg);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-\
")!=-1){let[r,i]=t.split("e");return+\`\${ko(r)}e\${i}\`}return De(e,o)};fun\
ction wo(e,t){return ko(De(ko(e/t))*t)}function Bs(e,t){return ko(rn(ko(e/t)\
)*t)}function wd(e,t){return ko(Bt(ko(e/t))*t)}function De(e,t=0){if(_d(e))r\
eturn e;let n=10**t,o=e*n*(1+Number.EPSILON);return at(o)/n}var Xn=new Map;f\
unction vd(e){return((""+e).split(".")[1]||"").length}function Kr(e,t,n,o){l\
et r=[],i=o.map(vd);for(let a=t;a<n;a++){let l=lt(a),u=De(dr(e,a),l);for(let\
 d=0;d<o.length;d++){let f=e==10?+\`\${o[d]}e\${a}\`:o[d]*u,p=(a>=0?0:l)+(a>\
=i[d]?0:i[d]),b=e==10?f:De(f,p);r.push(b),Xn.set(b,p)}}return r}var Ur={},Ja\
=[],fr=[null,null],Zn=Array.isArray,_d=Number.isInteger,mg=e=>e===void 0;fun\
ction zc(e){return typeof e=="string"}function Gs(e){let t=!1;if(e!=null){le\
t n=e.constructor;t=n==null||n==Object}return t}function pg(e){return e!=nul\
l&&typeof e=="object"}var gg=Object.getPrototypeOf(Uint8Array),xd="__proto__\
";function mr(e,t=Gs){let n;if(Zn(e)){let o=e.find(r=>r!=null);if(Zn(o)||t(o\
)){n=Array(e.length);for(let r=0;r<e.length;r++)n[r]=mr(e[r],t)}else n=e.sli\
ce()}else if(e instanceof gg)n=e.slice();else if(t(e)){n={};for(let o in e)o\
!=xd&&(n[o]=mr(e[o],t))}else n=e;return n}function tt(e){let t=arguments;for\
(let n=1;n<t.length;n++){let o=t[n];for(let r in o)r!=xd&&(Gs(e[r])?tt(e[r],\
mr(o[r])):e[r]=mr(o[r]))}return e}var hg=0,yg=1,bg=2;function wg(e,t,n){for(\
let o=0,r,i=-1;o<t.length;o++){let a=t[o];if(a>i){for(r=a-1;r>=0&&e[r]==null\
;)e[r--]=null;for(r=a+1;r<n&&e[r]==null;)e[i=r++]=null}}}function vg(e,t){if\
(kg(e)){let a=e[0].slice();for(let l=1;l<e.length;l++)a.push(...e[l].slice(1\
));return Sg(a[0])||(a=xg(a)),a}let n=new Set;for(let a=0;a<e.length;a++){le\
t u=e[a][0],d=u.length;for(let f=0;f<d;f++)n.add(u[f])}let o=[Array.from(n).\
sort((a,l)=>a-l)],r=o[0].length,i=new Map;for(let a=0;a<r;a++)i.set(o[0][a],\
a);for(let a=0;a<e.length;a++){let l=e[a],u=l[0];for(let d=1;d<l.length;d++)\
{let f=l[d],p=Array(r).fill(void 0),b=t?t[a][d]:yg,y=[];for(let x=0;x<f.leng\
th;x++){let T=f[x],M=i.get(u[x]);T===null?b!=hg&&(p[M]=T,b==bg&&y.push(M)):p\
[M]=T}wg(p,y,r),o.push(p)}}return o}var _g=typeof queueMicrotask>"u"?e=>Prom\
ise.resolve().then(e):queueMicrotask;function xg(e){let t=e[0],n=t.length,o=\
Array(n);for(let i=0;i<o.length;i++)o[i]=i;o.sort((i,a)=>t[i]-t[a]);let r=[]\
;for(let i=0;i<e.length;i++){let a=e[i],l=Array(n);for(let u=0;u<n;u++)l[u]=\
a[o[u]];r.push(l)}return r}function kg(e){let t=e[0][0],n=t.length;for(let o\
=1;o<e.length;o++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for(let i=\
0;i<n;i++)if(r[i]!=t[i])return!1}}return!0}function Sg(e,t=100){let n=e.leng\
th;if(n<=1)return!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]\
==null;)r--;if(r<=o)return!0;let i=Lt(1,Bt((r-o+1)/t));for(let a=e[o],l=o+i;\
l<=r;l+=i){let u=e[l];if(u!=null){if(u<=a)return!1;a=u}}return!0}var kd=["Ja\
nuary","February","March","April","May","June","July","August","September","\
October","November","December"],Sd=["Sunday","Monday","Tuesday","Wednesday",\
"Thursday","Friday","Saturday"];function Pd(e){return e.slice(0,3)}var Pg=Sd\
.map(Pd),Mg=kd.map(Pd),Cg={MMMM:kd,MMM:Mg,WWWW:Sd,WWW:Pg};function Qr(e){ret\
urn(e<10?"0":"")+e}function Tg(e){return(e<10?"00":e<100?"0":"")+e}var Rg={Y\
YYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMM\
M[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Qr(e.getMonth()+1),M:e=\
>e.getMonth()+1,DD:e=>Qr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.\
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Qr(e.getHours()),H:e=>e.getHour\
s(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>\
=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a"\
,mm:e=>Qr(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Qr(e.getSeconds()),s:e=>\
e.getSeconds(),fff:e=>Tg(e.getMilliseconds())};function Qa(e,t){t=t||Cg;let \
n=[],o=/\\{([a-z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?Rg[r\
[1]]:r[0]);return i=>{let a="";for(let l=0;l<n.length;l++)a+=typeof n[l]=="s\
tring"?n[l]:n[l](i,t);return a}}var Ng=new Intl.DateTimeFormat().resolvedOpt\
ions().timeZone;function Og(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new D\
ate(+e+e.getTimezoneOffset()*6e4):t==Ng?n=e:(n=new Date(e.toLocaleString("en\
-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Md=e=>e%1=\
=0,Qs=[1,2,2.5,5],Lg=Kr(10,-32,0,Qs),Cd=Kr(10,0,32,Qs),Dg=Cd.filter(Md),vo=L\
g.concat(Cd),za=\`
\`,Td="{YYYY}",Wc=za+Td,Rd="{M}/{D}",Br=za+Rd,Fs=Br+"/{YY}",Nd="{aa}",jg="{h\
}:{mm}",ur=jg+Nd,Bc=za+ur,Gc=":{ss}",Me=null;function Od(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,a=r*365,u=(e==1?Kr(10,0,3,Qs).filter(Md):Kr(10,-3,0,\
Qs)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,a,a*2,a*\
5,a*10,a*25,a*50,a*100]),d=[[a,Td,Me,Me,Me,Me,Me,Me,1],[r*28,"{MMM}",Wc,Me,M\
e,Me,Me,Me,1],[r,Rd,Wc,Me,Me,Me,Me,Me,1],[o,"{h}"+Nd,Fs,Me,Br,Me,Me,Me,1],[n\
,ur,Fs,Me,Br,Me,Me,Me,1],[t,Gc,Fs+" "+ur,Me,Br+" "+ur,Me,Bc,Me,1],[e,Gc+".{f\
ff}",Fs+" "+ur,Me,Br+" "+ur,Me,Bc,Me,1]];function f(p){return(b,y,x,T,M,O)=>\
{let _=[],j=M>=a,R=M>=i&&M<a,X=p(x),F=De(X*e,3),ie=Sa(X.getFullYear(),j?0:X.\
getMonth(),R||j?1:X.getDate()),U=De(ie*e,3);if(R||j){let le=R?M/i:0,K=j?M/a:\
0,D=F==U?F:De(Sa(ie.getFullYear()+K,ie.getMonth()+le,1)*e,3),Y=new Date(at(D\
/e)),$=Y.getFullYear(),ee=Y.getMonth();for(let B=0;D<=T;B++){let pe=Sa($+K*B\
,ee+le*B,1),W=pe-p(De(pe*e,3));D=De((+pe+W)*e,3),D<=T&&_.push(D)}}else{let l\
e=M>=r?r:M,K=Bt(x)-Bt(F),D=U+K+Bs(F-U,le);_.push(D);let Y=p(D),$=Y.getHours(\
)+Y.getMinutes()/n+Y.getSeconds()/o,ee=M/o,B=b.axes[y]._space,pe=O/B;for(;D=\
De(D+M,e==1?0:3),!(D>T);)if(ee>1){let W=Bt(De($+ee,6))%24,ye=p(D).getHours()\
-W;ye>1&&(ye=-1),D-=ye*o,$=($+ee)%24;let Ce=_[_.length-1];De((D-Ce)/M,3)*pe>\
=.7&&_.push(D)}else _.push(D)}return _}}return[u,d,f]}var[Ag,$g,Eg]=Od(1),[V\
g,Fg,Ig]=Od(.001);Kr(2,-53,53,[1]);function Uc(e,t){return e.map(n=>n.map((o\
,r)=>r==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function Kc(e,t){retu\
rn(n,o,r,i,a)=>{let l=t.find(x=>a>=x[0])||t[t.length-1],u,d,f,p,b,y;return o\
.map(x=>{let T=e(x),M=T.getFullYear(),O=T.getMonth(),_=T.getDate(),j=T.getHo\
urs(),R=T.getMinutes(),X=T.getSeconds(),F=M!=u&&l[2]||O!=d&&l[3]||_!=f&&l[4]\
||j!=p&&l[5]||R!=b&&l[6]||X!=y&&l[7]||l[1];return u=M,d=O,f=_,p=j,b=R,y=X,F(\
T)})}}function qg(e,t){let n=Qa(t);return(o,r,i,a,l)=>r.map(u=>n(e(u)))}func\
tion Sa(e,t,n){return new Date(e,t,n)}function Yc(e,t){return t(e)}var Hg="{\
YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Zc(e,t){return(n,o,r,i)=>i==null?Va:t\
(e(o))}function Jg(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.poi\
nts.width?n.points.stroke(e,t):null}function Qg(e,t){return e.series[t].fill\
(e,t)}var zg={show:!0,live:!0,isolate:!1,mount:cg,markers:{show:!0,width:2,s\
troke:Jg,fill:Qg,dash:"solid"},idx:null,idxs:null,values:[]};function Wg(e,t\
){let n=e.cursor.points,o=on(),r=n.size(e,t);Ve(o,zr,r),Ve(o,Wr,r);let i=r/-\
2;Ve(o,"marginLeft",i),Ve(o,"marginTop",i);let a=n.width(e,t,r);return a&&Ve\
(o,"borderWidth",a),o}function Bg(e,t){let n=e.series[t].points;return n._fi\
ll||n._stroke}function Gg(e,t){let n=e.series[t].points;return n._stroke||n.\
_fill}function Ug(e,t){return e.series[t].points.size}var Pa=[0,0];function \
Kg(e,t,n){return Pa[0]=t,Pa[1]=n,Pa}function Is(e,t,n,o=!0){return r=>{r.but\
ton==0&&(!o||r.target==t)&&n(r)}}function Ma(e,t,n,o=!0){return r=>{(!o||r.t\
arget==t)&&n(r)}}var Yg={show:!0,x:!0,y:!0,lock:!1,move:Kg,points:{one:!1,sh\
ow:Wg,size:Ug,width:0,stroke:Gg,fill:Bg},bind:{mousedown:Is,mouseup:Is,click\
:Is,dblclick:Is,mousemove:Ma,mouseleave:Ma,mouseenter:Ma},drag:{setScale:!0,\
x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediateP\
ropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hove\
r:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,id\
xs:null,event:null},Ld={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Wa=tt({},\
Ld,{filter:bd}),Dd=tt({},Wa,{size:10}),jd=tt({},Ld,{show:!1}),Ba='12px syste\
m-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans\
", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "No\
to Color Emoji"',Ad="bold "+Ba,$d=1.5,Xc={show:!0,scale:"x",stroke:Ea,space:\
50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ad,side:2,grid:\
Wa,ticks:Dd,border:jd,font:Ba,lineGap:$d,rotate:0},Zg="Value",Xg="Time",ed={\
show:!0,scale:"x",auto:!1,sorted:1,min:Le,max:-Le,idxs:[]};function eh(e,t,n\
,o,r){return t.map(i=>i==null?"":Ha(i))}function th(e,t,n,o,r,i,a){let l=[],\
u=Xn.get(r)||0;n=a?n:De(Bs(n,r),u);for(let d=n;d<=o;d=De(d+r,u))l.push(Objec\
t.is(d,-0)?0:d);return l}function La(e,t,n,o,r,i,a){let l=[],u=e.scales[e.ax\
es[t].scale].log,d=u==10?En:gd,f=Bt(d(n));r=dr(u,f),u==10&&(r=vo[gn(r,vo)]);\
let p=n,b=r*u;u==10&&(b=vo[gn(b,vo)]);do l.push(p),p=p+r,u==10&&!Xn.has(p)&&\
(p=De(p,Xn.get(r))),p>=b&&(r=p,b=r*u,u==10&&(b=vo[gn(b,vo)]));while(p<=o);re\
turn l}function nh(e,t,n,o,r,i,a){let u=e.scales[e.axes[t].scale].asinh,d=o>\
u?La(e,t,Lt(u,n),o,r):[u],f=o>=0&&n<=0?[0]:[];return(n<-u?La(e,t,Lt(u,-o),-n\
,r):[u]).reverse().map(b=>-b).concat(f,d)}var Ed=/./,oh=/[12357]/,rh=/[125]/\
,td=/1/,Da=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponentia\
l()[r<0?1:0])?r:null);function sh(e,t,n,o,r){let i=e.axes[n],a=i.scale,l=e.s\
cales[a],u=e.valToPos,d=i._space,f=u(10,a),p=u(9,a)-f>=d?Ed:u(7,a)-f>=d?oh:u\
(5,a)-f>=d?rh:td;if(p==td){let b=lt(u(1,a)-f);if(b<d)return Da(t.slice().rev\
erse(),l.distr,p,rn(d/b)).reverse()}return Da(t,l.distr,p,1)}function ih(e,t\
,n,o,r){let i=e.axes[n],a=i.scale,l=i._space,u=e.valToPos,d=lt(u(1,a)-u(2,a)\
);return d<l?Da(t.slice().reverse(),3,Ed,rn(l/d)).reverse():t}function ah(e,\
t,n,o){return o==null?Va:t==null?"":Ha(t)}var nd={show:!0,scale:"y",stroke:E\
a,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ad,side\
:3,grid:Wa,ticks:Dd,border:jd,font:Ba,lineGap:$d,rotate:0};function lh(e,t){\
let n=3+(e||1)*2;return De(n*t,3)}function uh(e,t){let{scale:n,idxs:o}=e.ser\
ies[0],r=e._data[0],i=e.valToPos(r[o[0]],n,!0),a=e.valToPos(r[o[1]],n,!0),l=\
lt(a-i),u=e.series[t],d=l/(u.points.space*ke);return o[1]-o[0]<=d}var od={sc\
ale:null,auto:!0,sorted:0,min:Le,max:-Le},Vd=(e,t,n,o,r)=>r,rd={show:!0,auto\
:!0,sorted:0,gaps:Vd,alpha:1,facets:[tt({},od,{scale:"x"}),tt({},od,{scale:"\
y"})]},sd={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Vd,alpha:1,po\
ints:{show:uh,filter:null},values:null,min:Le,max:-Le,idxs:[],path:null,clip\
:null};function ch(e,t,n,o,r){return n/10}var Fd={time:!0,auto:!0,distr:1,lo\
g:10,asinh:1,min:null,max:null,dir:1,ori:0},dh=tt({},Fd,{time:!1,ori:1}),id=\
{};function Id(e,t){let n=id[e];return n||(n={key:e,plots:[],sub(o){n.plots.\
push(o)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,a,l,u,d){for(le\
t f=0;f<n.plots.length;f++)n.plots[f]!=r&&n.plots[f].pub(o,r,i,a,l,u,d)}},e!\
=null&&(id[e]=n)),n}var pr=1,ja=2;function So(e,t,n){let o=e.mode,r=e.series\
[t],i=o==2?e._data[t]:e._data,a=e.scales,l=e.bbox,u=i[0],d=o==2?i[1]:i[t],f=\
o==2?a[r.facets[0].scale]:a[e.series[0].scale],p=o==2?a[r.facets[1].scale]:a\
[r.scale],b=l.left,y=l.top,x=l.width,T=l.height,M=e.valToPosH,O=e.valToPosV;\
return f.ori==0?n(r,u,d,f,p,M,O,b,y,x,T,Ks,hr,Zs,Hd,Qd):n(r,u,d,f,p,O,M,y,b,\
T,x,Ys,yr,Ka,Jd,zd)}function Ga(e,t){let n=0,o=0,r=ve(e.bands,Ja);for(let i=\
0;i<r.length;i++){let a=r[i];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==\
1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function fh(e,t,n,o,r){let i=\
e.mode,a=e.series[t],l=i==2?a.facets[1].scale:a.scale,u=e.scales[l];return r\
==-1?u.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Vn(e,t,n,o,\
r,i){return So(e,t,(a,l,u,d,f,p,b,y,x,T,M)=>{let O=a.pxRound,_=d.dir*(d.ori=\
=0?1:-1),j=d.ori==0?hr:yr,R,X;_==1?(R=n,X=o):(R=o,X=n);let F=O(p(l[R],d,T,y)\
),ie=O(b(u[R],f,M,x)),U=O(p(l[X],d,T,y)),le=O(b(i==1?f.max:f.min,f,M,x)),K=n\
ew Path2D(r);return j(K,U,le),j(K,F,le),j(K,F,ie),K})}function Us(e,t,n,o,r,\
i){let a=null;if(e.length>0){a=new Path2D;let l=t==0?Zs:Ka,u=n;for(let p=0;p\
<e.length;p++){let b=e[p];if(b[1]>b[0]){let y=b[0]-u;y>0&&l(a,u,o,y,o+i),u=b\
[1]}}let d=n+r-u,f=10;d>0&&l(a,u,o-f/2,d,o+i+f)}return a}function mh(e,t,n){\
let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function Ua(e,t,n,o,r,i,\
a){let l=[],u=e.length;for(let d=r==1?n:o;d>=n&&d<=o;d+=r)if(t[d]===null){le\
t p=d,b=d;if(r==1)for(;++d<=o&&t[d]===null;)b=d;else for(;--d>=n&&t[d]===nul\
l;)b=d;let y=i(e[p]),x=b==p?y:i(e[b]),T=p-r;y=a<=0&&T>=0&&T<u?i(e[T]):y;let \
O=b+r;x=a>=0&&O>=0&&O<u?i(e[O]):x,x>=y&&l.push([y,x])}return l}function ad(e\
){return e==0?yd:e==1?at:t=>wo(t,e)}function qd(e){let t=e==0?Ks:Ys,n=e==0?(\
r,i,a,l,u,d)=>{r.arcTo(i,a,l,u,d)}:(r,i,a,l,u,d)=>{r.arcTo(a,i,u,l,d)},o=e==\
0?(r,i,a,l,u)=>{r.rect(i,a,l,u)}:(r,i,a,l,u)=>{r.rect(a,i,u,l)};return(r,i,a\
,l,u,d=0,f=0)=>{d==0&&f==0?o(r,i,a,l,u):(d=hn(d,l/2,u/2),f=hn(f,l/2,u/2),t(r\
,i+d,a),n(r,i+l,a,i+l,a+u,d),n(r,i+l,a+u,i,a+u,f),n(r,i,a+u,i,a,f),n(r,i,a,i\
+l,a,d),r.closePath())}}var Ks=(e,t,n)=>{e.moveTo(t,n)},Ys=(e,t,n)=>{e.moveT\
o(n,t)},hr=(e,t,n)=>{e.lineTo(t,n)},yr=(e,t,n)=>{e.lineTo(n,t)},Zs=qd(0),Ka=\
qd(1),Hd=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},Jd=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,\
i)},Qd=(e,t,n,o,r,i,a)=>{e.bezierCurveTo(t,n,o,r,i,a)},zd=(e,t,n,o,r,i,a)=>{\
e.bezierCurveTo(n,t,r,o,a,i)};function Wd(e){return(t,n,o,r,i)=>So(t,n,(a,l,\
u,d,f,p,b,y,x,T,M)=>{let{pxRound:O,points:_}=a,j,R;d.ori==0?(j=Ks,R=Hd):(j=Y\
s,R=Jd);let X=De(_.width*ke,3),F=(_.size-_.width)/2*ke,ie=De(F*2,3),U=new Pa\
th2D,le=new Path2D,{left:K,top:D,width:Y,height:$}=t.bbox;Zs(le,K-ie,D-ie,Y+\
ie*2,$+ie*2);let ee=B=>{if(u[B]!=null){let pe=O(p(l[B],d,T,y)),W=O(b(u[B],f,\
M,x));j(U,pe+F,W),R(U,pe,W,F,0,qs*2)}};if(i)i.forEach(ee);else for(let B=o;B\
<=r;B++)ee(B);return{stroke:X>0?U:null,fill:U,clip:le,flags:pr|ja}})}functio\
n Bd(e){return(t,n,o,r,i,a)=>{o!=r&&(i!=o&&a!=o&&e(t,n,o),i!=r&&a!=r&&e(t,n,\
r),e(t,n,a))}}var ph=Bd(hr),gh=Bd(yr);function Gd(e){let t=ve(e?.alignGaps,0\
);return(n,o,r,i)=>So(n,o,(a,l,u,d,f,p,b,y,x,T,M)=>{[r,i]=zs(u,r,i);let O=a.\
pxRound,_=$=>O(p($,d,T,y)),j=$=>O(b($,f,M,x)),R,X;d.ori==0?(R=hr,X=ph):(R=yr\
,X=gh);let F=d.dir*(d.ori==0?1:-1),ie={stroke:new Path2D,fill:null,clip:null\
,band:null,gaps:null,flags:pr},U=ie.stroke,le=!1;if(i-r>=T*4){let $=Q=>n.pos\
ToVal(Q,d.key,!0),ee=null,B=null,pe,W,Dt,Fe=_(l[F==1?r:i]),ye=_(l[r]),Ce=_(l\
[i]),ce=$(F==1?ye+1:Ce-1);for(let Q=F==1?r:i;Q>=r&&Q<=i;Q+=F){let nt=l[Q],Ie\
=(F==1?nt<ce:nt>ce)?Fe:_(nt),Se=u[Q];Ie==Fe?Se!=null?(W=Se,ee==null?(R(U,Ie,\
j(W)),pe=ee=B=W):W<ee?ee=W:W>B&&(B=W)):Se===null&&(le=!0):(ee!=null&&X(U,Fe,\
j(ee),j(B),j(pe),j(W)),Se!=null?(W=Se,R(U,Ie,j(W)),ee=B=pe=W):(ee=B=null,Se=\
==null&&(le=!0)),Fe=Ie,ce=$(Fe+F))}ee!=null&&ee!=B&&Dt!=Fe&&X(U,Fe,j(ee),j(B\
),j(pe),j(W))}else for(let $=F==1?r:i;$>=r&&$<=i;$+=F){let ee=u[$];ee===null\
?le=!0:ee!=null&&R(U,_(l[$]),j(ee))}let[D,Y]=Ga(n,o);if(a.fill!=null||D!=0){\
let $=ie.fill=new Path2D(U),ee=a.fillTo(n,o,a.min,a.max,D),B=j(ee),pe=_(l[r]\
),W=_(l[i]);F==-1&&([W,pe]=[pe,W]),R($,W,B),R($,pe,B)}if(!a.spanGaps){let $=\
[];le&&$.push(...Ua(l,u,r,i,F,_,t)),ie.gaps=$=a.gaps(n,o,r,i,$),ie.clip=Us($\
,d.ori,y,x,T,M)}return Y!=0&&(ie.band=Y==2?[Vn(n,o,r,i,U,-1),Vn(n,o,r,i,U,1)\
]:Vn(n,o,r,i,U,Y)),ie})}function hh(e){let t=ve(e.align,1),n=ve(e.ascDesc,!1\
),o=ve(e.alignGaps,0),r=ve(e.extend,!1);return(i,a,l,u)=>So(i,a,(d,f,p,b,y,x\
,T,M,O,_,j)=>{[l,u]=zs(p,l,u);let R=d.pxRound,{left:X,width:F}=i.bbox,ie=ye=\
>R(x(ye,b,_,M)),U=ye=>R(T(ye,y,j,O)),le=b.ori==0?hr:yr,K={stroke:new Path2D,\
fill:null,clip:null,band:null,gaps:null,flags:pr},D=K.stroke,Y=b.dir*(b.ori=\
=0?1:-1),$=U(p[Y==1?l:u]),ee=ie(f[Y==1?l:u]),B=ee,pe=ee;r&&t==-1&&(pe=X,le(D\
,pe,$)),le(D,ee,$);for(let ye=Y==1?l:u;ye>=l&&ye<=u;ye+=Y){let Ce=p[ye];if(C\
e==null)continue;let ce=ie(f[ye]),Q=U(Ce);t==1?le(D,ce,$):le(D,B,Q),le(D,ce,\
Q),$=Q,B=ce}let W=B;r&&t==1&&(W=X+F,le(D,W,$));let[Dt,Fe]=Ga(i,a);if(d.fill!\
=null||Dt!=0){let ye=K.fill=new Path2D(D),Ce=d.fillTo(i,a,d.min,d.max,Dt),ce\
=U(Ce);le(ye,W,ce),le(ye,pe,ce)}if(!d.spanGaps){let ye=[];ye.push(...Ua(f,p,\
l,u,Y,ie,o));let Ce=d.width*ke/2,ce=n||t==1?Ce:-Ce,Q=n||t==-1?-Ce:Ce;ye.forE\
ach(nt=>{nt[0]+=ce,nt[1]+=Q}),K.gaps=ye=d.gaps(i,a,l,u,ye),K.clip=Us(ye,b.or\
i,M,O,_,j)}return Fe!=0&&(K.band=Fe==2?[Vn(i,a,l,u,D,-1),Vn(i,a,l,u,D,1)]:Vn\
(i,a,l,u,D,Fe)),K})}function ld(e,t,n,o,r,i,a=Le){if(e.length>1){let l=null;\
for(let u=0,d=1/0;u<e.length;u++)if(t[u]!==void 0){if(l!=null){let f=lt(e[u]\
-e[l]);f<d&&(d=f,a=lt(n(e[u],o,r,i)-n(e[l],o,r,i)))}l=u}}return a}function y\
h(e){e=e||Ur;let t=ve(e.size,[.6,Le,1]),n=e.align||0,o=e.gap||0,r=e.radius;r\
=r==null?[0,0]:typeof r=="number"?[r,0]:r;let i=me(r),a=1-t[0],l=ve(t[1],Le)\
,u=ve(t[2],1),d=ve(e.disp,Ur),f=ve(e.each,y=>{}),{fill:p,stroke:b}=d;return(\
y,x,T,M)=>So(y,x,(O,_,j,R,X,F,ie,U,le,K,D)=>{let Y=O.pxRound,$=n,ee=o*ke,B=l\
*ke,pe=u*ke,W,Dt;R.ori==0?[W,Dt]=i(y,x):[Dt,W]=i(y,x);let Fe=R.dir*(R.ori==0\
?1:-1),ye=R.ori==0?Zs:Ka,Ce=R.ori==0?f:(I,je,ot,Oo,oo,wn,ro)=>{f(I,je,ot,oo,\
Oo,ro,wn)},ce=ve(y.bands,Ja).find(I=>I.series[0]==x),Q=ce!=null?ce.dir:0,nt=\
O.fillTo(y,x,O.min,O.max,Q),Pt=Y(ie(nt,X,D,le)),Ie,Se,sn,Vt=K,Qe=Y(O.width*k\
e),bn=!1,Tn=null,Ut=null,Fn=null,To=null;p!=null&&(Qe==0||b!=null)&&(bn=!0,T\
n=p.values(y,x,T,M),Ut=new Map,new Set(Tn).forEach(I=>{I!=null&&Ut.set(I,new\
 Path2D)}),Qe>0&&(Fn=b.values(y,x,T,M),To=new Map,new Set(Fn).forEach(I=>{I!\
=null&&To.set(I,new Path2D)})));let{x0:Ro,size:_r}=d;if(Ro!=null&&_r!=null){\
$=1,_=Ro.values(y,x,T,M),Ro.unit==2&&(_=_.map(ot=>y.posToVal(U+ot*K,R.key,!0\
)));let I=_r.values(y,x,T,M);_r.unit==2?Se=I[0]*K:Se=F(I[0],R,K,U)-F(0,R,K,U\
),Vt=ld(_,j,F,R,K,U,Vt),sn=Vt-Se+ee}else Vt=ld(_,j,F,R,K,U,Vt),sn=Vt*a+ee,Se\
=Vt-sn;sn<1&&(sn=0),Qe>=Se/2&&(Qe=0),sn<5&&(Y=yd);let ss=sn>0,to=Vt-sn-(ss?Q\
e:0);Se=Y(Oa(to,pe,B)),Ie=($==0?Se/2:$==Fe?0:Se)-$*Fe*(($==0?ee/2:0)+(ss?Qe/\
2:0));let Mt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},N\
o=bn?null:new Path2D,Rn=null;if(ce!=null)Rn=y.data[ce.series[1]];else{let{y0\
:I,y1:je}=d;I!=null&&je!=null&&(j=je.values(y,x,T,M),Rn=I.values(y,x,T,M))}l\
et no=W*Se,ue=Dt*Se;for(let I=Fe==1?T:M;I>=T&&I<=M;I+=Fe){let je=j[I];if(je=\
=null)continue;if(Rn!=null){let jt=Rn[I]??0;if(je-jt==0)continue;Pt=ie(jt,X,\
D,le)}let ot=R.distr!=2||d!=null?_[I]:I,Oo=F(ot,R,K,U),oo=ie(ve(je,nt),X,D,l\
e),wn=Y(Oo-Ie),ro=Y(Lt(oo,Pt)),Ft=Y(hn(oo,Pt)),Kt=ro-Ft;if(je!=null){let jt=\
je<0?ue:no,an=je<0?no:ue;bn?(Qe>0&&Fn[I]!=null&&ye(To.get(Fn[I]),wn,Ft+Bt(Qe\
/2),Se,Lt(0,Kt-Qe),jt,an),Tn[I]!=null&&ye(Ut.get(Tn[I]),wn,Ft+Bt(Qe/2),Se,Lt\
(0,Kt-Qe),jt,an)):ye(No,wn,Ft+Bt(Qe/2),Se,Lt(0,Kt-Qe),jt,an),Ce(y,x,I,wn-Qe/\
2,Ft,Se+Qe,Kt)}}return Qe>0?Mt.stroke=bn?To:No:bn||(Mt._fill=O.width==0?O._f\
ill:O._stroke??O._fill,Mt.width=0),Mt.fill=bn?Ut:No,Mt})}function bh(e,t){le\
t n=ve(t?.alignGaps,0);return(o,r,i,a)=>So(o,r,(l,u,d,f,p,b,y,x,T,M,O)=>{[i,\
a]=zs(d,i,a);let _=l.pxRound,j=W=>_(b(W,f,M,x)),R=W=>_(y(W,p,O,T)),X,F,ie;f.\
ori==0?(X=Ks,ie=hr,F=Qd):(X=Ys,ie=yr,F=zd);let U=f.dir*(f.ori==0?1:-1),le=j(\
u[U==1?i:a]),K=le,D=[],Y=[];for(let W=U==1?i:a;W>=i&&W<=a;W+=U)if(d[W]!=null\
){let Fe=u[W],ye=j(Fe);D.push(K=ye),Y.push(R(d[W]))}let $={stroke:e(D,Y,X,ie\
,F,_),fill:null,clip:null,band:null,gaps:null,flags:pr},ee=$.stroke,[B,pe]=G\
a(o,r);if(l.fill!=null||B!=0){let W=$.fill=new Path2D(ee),Dt=l.fillTo(o,r,l.\
min,l.max,B),Fe=R(Dt);ie(W,K,Fe),ie(W,le,Fe)}if(!l.spanGaps){let W=[];W.push\
(...Ua(u,d,i,a,U,j,n)),$.gaps=W=l.gaps(o,r,i,a,W),$.clip=Us(W,f.ori,x,T,M,O)\
}return pe!=0&&($.band=pe==2?[Vn(o,r,i,a,ee,-1),Vn(o,r,i,a,ee,1)]:Vn(o,r,i,a\
,ee,pe)),$})}function wh(e){return bh(vh,e)}function vh(e,t,n,o,r,i){let a=e\
.length;if(a<2)return null;let l=new Path2D;if(n(l,e[0],t[0]),a==2)o(l,e[1],\
t[1]);else{let u=Array(a),d=Array(a-1),f=Array(a-1),p=Array(a-1);for(let b=0\
;b<a-1;b++)f[b]=t[b+1]-t[b],p[b]=e[b+1]-e[b],d[b]=f[b]/p[b];u[0]=d[0];for(le\
t b=1;b<a-1;b++)d[b]===0||d[b-1]===0||d[b-1]>0!=d[b]>0?u[b]=0:(u[b]=3*(p[b-1\
]+p[b])/((2*p[b]+p[b-1])/d[b-1]+(p[b]+2*p[b-1])/d[b]),isFinite(u[b])||(u[b]=\
0));u[a-1]=d[a-2];for(let b=0;b<a-1;b++)r(l,e[b]+p[b]/3,t[b]+u[b]*p[b]/3,e[b\
+1]-p[b]/3,t[b+1]-u[b+1]*p[b]/3,e[b+1],t[b+1])}return l}var Aa=new Set;funct\
ion ud(){for(let e of Aa)e.syncRect(!0)}gr&&(xo(eg,cr,ud),xo(tg,cr,ud,!0),xo\
(Hs,cr,()=>{xt.pxRatio=ke}));var _h=Gd(),xh=Wd();function cd(e,t,n,o){return\
(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((i,a)=>$a(i\
,a,t,n))}function kh(e,t){return e.map((n,o)=>o==0?{}:tt({},t,n))}function $\
a(e,t,n,o){return tt({},t==0?n:o,e)}function Ud(e,t,n){return t==null?fr:[t,\
n]}var Sh=Ud;function Ph(e,t,n){return t==null?fr:Js(t,n,qa,!0)}function Kd(\
e,t,n,o){return t==null?fr:Ws(t,n,e.scales[o].log,!1)}var Mh=Kd;function Yd(\
e,t,n,o){return t==null?fr:Ia(t,n,e.scales[o].log,!1)}var Ch=Yd;function Th(\
e,t,n,o,r){let i=Lt(Hc(e),Hc(t)),a=t-e,l=gn(r/o*a,n);do{let u=n[l],d=o*u/a;i\
f(d>=r&&i+(u<5?Xn.get(u):0)<=17)return[u,d]}while(++l<n.length);return[0,0]}\
function dd(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=at((n=+r)*ke)\
)+"px"),[e,t,n]}function Rh(e){e.show&&[e.font,e.labelFont].forEach(t=>{let \
n=De(t[2]*ke,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function xt(e\
,t,n){let o={mode:ve(e.mode,1)},r=o.mode;function i(c,m,g,h){let w=m.valToPc\
t(c);return h+g*(m.dir==-1?1-w:w)}function a(c,m,g,h){let w=m.valToPct(c);re\
turn h+g*(m.dir==-1?w:1-w)}function l(c,m,g,h){return m.ori==0?i(c,m,g,h):a(\
c,m,g,h)}o.valToPosH=i,o.valToPosV=a;let u=!1;o.status=0;let d=o.root=on($p)\
;if(e.id!=null&&(d.id=e.id),Wt(d,e.class),e.title){let c=on(Fp,d);c.textCont\
ent=e.title}let f=pn("canvas"),p=o.ctx=f.getContext("2d"),b=on(Ip,d);xo("cli\
ck",b,c=>{c.target===x&&(Ae!=Ho||qe!=Jo)&&bt.click(o,c)},!0);let y=o.under=o\
n(qp,b);b.appendChild(f);let x=o.over=on(Hp,b);e=mr(e);let T=+ve(e.pxAlign,1\
),M=ad(T);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let O=e.m\
s||.001,_=o.series=r==1?cd(e.series||[],ed,sd,!1):kh(e.series||[null],rd),j=\
o.axes=cd(e.axes||[],Xc,nd,!0),R=o.scales={},X=o.bands=e.bands||[];X.forEach\
(c=>{c.fill=me(c.fill||null),c.dir=ve(c.dir,-1)});let F=r==2?_[1].facets[0].\
scale:_[0].scale,ie={axes:Mm,series:_m},U=(e.drawOrder||["axes","series"]).m\
ap(c=>ie[c]);function le(c){let m=c.distr==3?g=>En(g>0?g:c.clamp(o,g,c.min,c\
.max,c.key)):c.distr==4?g=>ka(g,c.asinh):c.distr==100?g=>c.fwd(g):g=>g;retur\
n g=>{let h=m(g),{_min:w,_max:v}=c,P=v-w;return(h-w)/P}}function K(c){let m=\
R[c];if(m==null){let g=(e.scales||Ur)[c]||Ur;if(g.from!=null){K(g.from);let \
h=tt({},R[g.from],g,{key:c});h.valToPct=le(h),R[c]=h}else{m=R[c]=tt({},c==F?\
Fd:dh,g),m.key=c;let h=m.time,w=m.range,v=Zn(w);if((c!=F||r==2&&!h)&&(v&&(w[\
0]==null||w[1]==null)&&(w={min:w[0]==null?Fc:{mode:1,hard:w[0],soft:w[0]},ma\
x:w[1]==null?Fc:{mode:1,hard:w[1],soft:w[1]}},v=!1),!v&&Gs(w))){let P=w;w=(N\
,L,A)=>L==null?fr:Js(L,A,P)}m.range=me(w||(h?Sh:c==F?m.distr==3?Mh:m.distr==\
4?Ch:Ud:m.distr==3?Kd:m.distr==4?Yd:Ph)),m.auto=me(v?!1:m.auto),m.clamp=me(m\
.clamp||ch),m._min=m._max=null,m.valToPct=le(m)}}}K("x"),K("y"),r==1&&_.forE\
ach(c=>{K(c.scale)}),j.forEach(c=>{K(c.scale)});for(let c in e.scales)K(c);l\
et D=R[F],Y=D.distr,$,ee;D.ori==0?(Wt(d,Ep),$=i,ee=a):(Wt(d,Vp),$=a,ee=i);le\
t B={};for(let c in R){let m=R[c];(m.min!=null||m.max!=null)&&(B[c]={min:m.m\
in,max:m.max},m.min=m.max=null)}let pe=e.tzDate||(c=>new Date(at(c/O))),W=e.\
fmtDate||Qa,Dt=O==1?Eg(pe):Ig(pe),Fe=Kc(pe,Uc(O==1?$g:Fg,W)),ye=Zc(pe,Yc(Hg,\
W)),Ce=[],ce=o.legend=tt({},zg,e.legend),Q=o.cursor=tt({},Yg,{drag:{y:r==2}}\
,e.cursor),nt=ce.show,Pt=Q.show,Ie=ce.markers;ce.idxs=Ce,Ie.width=me(Ie.widt\
h),Ie.dash=me(Ie.dash),Ie.stroke=me(Ie.stroke),Ie.fill=me(Ie.fill);let Se,sn\
,Vt,Qe=[],bn=[],Tn,Ut=!1,Fn={};if(ce.live){let c=_[1]?_[1].values:null;Ut=c!\
=null,Tn=Ut?c(o,1,0):{_:0};for(let m in Tn)Fn[m]=Va}if(nt)if(Se=pn("table",G\
p,d),Vt=pn("tbody",null,Se),ce.mount(o,Se),Ut){sn=pn("thead",null,Se,Vt);let\
 c=pn("tr",null,sn);pn("th",null,c);for(var To in Tn)pn("th",Mc,c).textConte\
nt=To}else Wt(Se,Kp),ce.live&&Wt(Se,Up);let Ro={show:!0},_r={show:!1};functi\
on ss(c,m){if(m==0&&(Ut||!ce.live||r==2))return fr;let g=[],h=pn("tr",Yp,Vt,\
Vt.childNodes[m]);Wt(h,c.class),c.show||Wt(h,_o);let w=pn("th",null,h);if(Ie\
.show){let N=on(Zp,w);if(m>0){let L=Ie.width(o,m);L&&(N.style.border=L+"px "\
+Ie.dash(o,m)+" "+Ie.stroke(o,m)),N.style.background=Ie.fill(o,m)}}let v=on(\
Mc,w);c.label instanceof HTMLElement?v.appendChild(c.label):v.textContent=c.\
label,m>0&&(Ie.show||(v.style.color=c.width>0?Ie.stroke(o,m):Ie.fill(o,m)),M\
t("click",w,N=>{if(Q._lock)return;io(N);let L=_.indexOf(c);if((N.ctrlKey||N.\
metaKey)!=ce.isolate){let A=_.some((E,q)=>q>0&&q!=L&&E.show);_.forEach((E,q)\
=>{q>0&&_n(q,A?q==L?Ro:_r:Ro,!0,Ze.setSeries)})}else _n(L,{show:!c.show},!0,\
Ze.setSeries)},!1),Do&&Mt(Nc,w,N=>{Q._lock||(io(N),_n(_.indexOf(c),zo,!0,Ze.\
setSeries))},!1));for(var P in Tn){let N=pn("td",Xp,h);N.textContent="--",g.\
push(N)}return[h,g]}let to=new Map;function Mt(c,m,g,h=!0){let w=to.get(m)||\
{},v=Q.bind[c](o,m,g,h);v&&(xo(c,m,w[c]=v),to.set(m,w))}function No(c,m,g){l\
et h=to.get(m)||{};for(let w in h)(c==null||w==c)&&(Na(w,m,h[w]),delete h[w]\
);c==null&&to.delete(m)}let Rn=0,no=0,ue=0,I=0,je=0,ot=0,Oo=je,oo=ot,wn=ue,r\
o=I,Ft=0,Kt=0,jt=0,an=0;o.bbox={};let Si=!1,is=!1,Lo=!1,so=!1,as=!1,Yt=!1;fu\
nction Pi(c,m,g){(g||c!=o.width||m!=o.height)&&yl(c,m),Vo(!1),Lo=!0,is=!0,Fo\
()}function yl(c,m){o.width=Rn=ue=c,o.height=no=I=m,je=ot=0,pm(),gm();let g=\
o.bbox;Ft=g.left=wo(je*ke,.5),Kt=g.top=wo(ot*ke,.5),jt=g.width=wo(ue*ke,.5),\
an=g.height=wo(I*ke,.5)}let dm=3;function fm(){let c=!1,m=0;for(;!c;){m++;le\
t g=Sm(m),h=Pm(m);c=m==dm||g&&h,c||(yl(o.width,o.height),is=!0)}}function mm\
({width:c,height:m}){Pi(c,m)}o.setSize=mm;function pm(){let c=!1,m=!1,g=!1,h\
=!1;j.forEach((w,v)=>{if(w.show&&w._show){let{side:P,_size:N}=w,L=P%2,A=w.la\
bel!=null?w.labelSize:0,E=N+A;E>0&&(L?(ue-=E,P==3?(je+=E,h=!0):g=!0):(I-=E,P\
==0?(ot+=E,c=!0):m=!0))}}),ao[0]=c,ao[1]=g,ao[2]=m,ao[3]=h,ue-=In[1]+In[3],j\
e+=In[3],I-=In[2]+In[0],ot+=In[0]}function gm(){let c=je+ue,m=ot+I,g=je,h=ot\
;function w(v,P){switch(v){case 1:return c+=P,c-P;case 2:return m+=P,m-P;cas\
e 3:return g-=P,g+P;case 0:return h-=P,h+P}}j.forEach((v,P)=>{if(v.show&&v._\
show){let N=v.side;v._pos=w(N,v._size),v.label!=null&&(v._lpos=w(N,v.labelSi\
ze))}})}if(Q.dataIdx==null){let c=Q.hover,m=c.skip=new Set(c.skip??[]);m.add\
(void 0);let g=c.prox=me(c.prox),h=c.bias??=0;Q.dataIdx=(w,v,P,N)=>{if(v==0)\
return P;let L=P,A=g(w,v,P,N)??Le,E=A>=0&&A<Le,q=D.ori==0?ue:I,se=Q.left,_e=\
t[0],be=t[v];if(m.has(be[P])){L=null;let de=null,Z=null,z;if(h==0||h==-1)for\
(z=P;de==null&&z-- >0;)m.has(be[z])||(de=z);if(h==0||h==1)for(z=P;Z==null&&z\
++<be.length;)m.has(be[z])||(Z=z);if(de!=null||Z!=null)if(E){let Ee=de==null\
?-1/0:$(_e[de],D,q,0),We=Z==null?1/0:$(_e[Z],D,q,0),pt=se-Ee,Te=We-se;pt<=Te\
?pt<=A&&(L=de):Te<=A&&(L=Z)}else L=Z==null?de:de==null?Z:P-de<=Z-P?de:Z}else\
 E&&lt(se-$(_e[P],D,q,0))>A&&(L=null);return L}}let io=c=>{Q.event=c};Q.idxs\
=Ce,Q._lock=!1;let kt=Q.points;kt.show=me(kt.show),kt.size=me(kt.size),kt.st\
roke=me(kt.stroke),kt.width=me(kt.width),kt.fill=me(kt.fill);let vn=o.focus=\
tt({},e.focus||{alpha:.3},Q.focus),Do=vn.prox>=0,jo=Do&&kt.one,Zt=[],Ao=[],$\
o=[];function bl(c,m){let g=kt.show(o,m);if(g instanceof HTMLElement)return \
Wt(g,Bp),Wt(g,c.class),Mn(g,-10,-10,ue,I),x.insertBefore(g,Zt[m]),g}function\
 wl(c,m){if(r==1||m>0){let g=r==1&&R[c.scale].time,h=c.value;c.value=g?zc(h)\
?Zc(pe,Yc(h,W)):h||ye:h||ah,c.label=c.label||(g?Xg:Zg)}if(jo||m>0){c.width=c\
.width==null?1:c.width,c.paths=c.paths||_h||dg,c.fillTo=me(c.fillTo||fh),c.p\
xAlign=+ve(c.pxAlign,T),c.pxRound=ad(c.pxAlign),c.stroke=me(c.stroke||null),\
c.fill=me(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let g=lh(Lt\
(1,c.width),1),h=c.points=tt({},{size:g,width:Lt(1,g*.2),stroke:c.stroke,spa\
ce:g*2,paths:xh,_stroke:null,_fill:null},c.points);h.show=me(h.show),h.filte\
r=me(h.filter),h.fill=me(h.fill),h.stroke=me(h.stroke),h.paths=me(h.paths),h\
.pxAlign=c.pxAlign}if(nt){let g=ss(c,m);Qe.splice(m,0,g[0]),bn.splice(m,0,g[\
1]),ce.values.push(null)}if(Pt){Ce.splice(m,0,null);let g=null;jo?m==0&&(g=b\
l(c,m)):m>0&&(g=bl(c,m)),Zt.splice(m,0,g),Ao.splice(m,0,0),$o.splice(m,0,0)}\
mt("addSeries",m)}function hm(c,m){m=m??_.length,c=r==1?$a(c,m,ed,sd):$a(c,m\
,{},rd),_.splice(m,0,c),wl(_[m],m)}o.addSeries=hm;function ym(c){if(_.splice\
(c,1),nt){ce.values.splice(c,1),bn.splice(c,1);let m=Qe.splice(c,1)[0];No(nu\
ll,m.firstChild),m.remove()}Pt&&(Ce.splice(c,1),Zt.splice(c,1)[0].remove(),A\
o.splice(c,1),$o.splice(c,1)),mt("delSeries",c)}o.delSeries=ym;let ao=[!1,!1\
,!1,!1];function bm(c,m){if(c._show=c.show,c.show){let g=c.side%2,h=R[c.scal\
e];h==null&&(c.scale=g?_[1].scale:F,h=R[c.scale]);let w=h.time;c.size=me(c.s\
ize),c.space=me(c.space),c.rotate=me(c.rotate),Zn(c.incrs)&&c.incrs.forEach(\
P=>{!Xn.has(P)&&Xn.set(P,vd(P))}),c.incrs=me(c.incrs||(h.distr==2?Dg:w?O==1?\
Ag:Vg:vo)),c.splits=me(c.splits||(w&&h.distr==1?Dt:h.distr==3?La:h.distr==4?\
nh:th)),c.stroke=me(c.stroke),c.grid.stroke=me(c.grid.stroke),c.ticks.stroke\
=me(c.ticks.stroke),c.border.stroke=me(c.border.stroke);let v=c.values;c.val\
ues=Zn(v)&&!Zn(v[0])?me(v):w?Zn(v)?Kc(pe,Uc(v,W)):zc(v)?qg(pe,v):v||Fe:v||eh\
,c.filter=me(c.filter||(h.distr>=3&&h.log==10?sh:h.distr==3&&h.log==2?ih:bd)\
),c.font=dd(c.font),c.labelFont=dd(c.labelFont),c._size=c.size(o,null,m,0),c\
._space=c._rotate=c._incrs=c._found=c._splits=c._values=null,c._size>0&&(ao[\
m]=!0,c._el=on(Jp,b))}}function xr(c,m,g,h){let[w,v,P,N]=g,L=m%2,A=0;return \
L==0&&(N||v)&&(A=m==0&&!w||m==2&&!P?at(Xc.size/3):0),L==1&&(w||P)&&(A=m==1&&\
!v||m==3&&!N?at(nd.size/2):0),A}let vl=o.padding=(e.padding||[xr,xr,xr,xr]).\
map(c=>me(ve(c,xr))),In=o._padding=vl.map((c,m)=>c(o,m,ao,0)),yt,ut=null,ct=\
null,ls=r==1?_[0].idxs:null,ln=null,kr=!1;function _l(c,m){if(t=c??[],o.data\
=o._data=t,r==2){yt=0;for(let g=1;g<_.length;g++)yt+=t[g][0].length}else{t.l\
ength==0&&(o.data=o._data=t=[[]]),ln=t[0],yt=ln.length;let g=t;if(Y==2){g=t.\
slice();let h=g[0]=Array(yt);for(let w=0;w<yt;w++)h[w]=w}o._data=t=g}if(Vo(!\
0),mt("setData"),Y==2&&(Lo=!0),m!==!1){let g=D;g.auto(o,kr)?Mi():Hn(F,g.min,\
g.max),so=so||Q.left>=0,Yt=!0,Fo()}}o.setData=_l;function Mi(){kr=!0;let c,m\
;r==1&&(yt>0?(ut=ls[0]=0,ct=ls[1]=yt-1,c=t[0][ut],m=t[0][ct],Y==2?(c=ut,m=ct\
):c==m&&(Y==3?[c,m]=Ws(c,c,D.log,!1):Y==4?[c,m]=Ia(c,c,D.log,!1):D.time?m=c+\
at(86400/O):[c,m]=Js(c,m,qa,!0))):(ut=ls[0]=c=null,ct=ls[1]=m=null)),Hn(F,c,\
m)}let us,Eo,Ci,Ti,Ri,Ni,Oi,Li,Di,At;function xl(c,m,g,h,w,v){c??=Tc,g??=Ja,\
h??="butt",w??=Tc,v??="round",c!=us&&(p.strokeStyle=us=c),w!=Eo&&(p.fillStyl\
e=Eo=w),m!=Ci&&(p.lineWidth=Ci=m),v!=Ri&&(p.lineJoin=Ri=v),h!=Ni&&(p.lineCap\
=Ni=h),g!=Ti&&p.setLineDash(Ti=g)}function kl(c,m,g,h){m!=Eo&&(p.fillStyle=E\
o=m),c!=Oi&&(p.font=Oi=c),g!=Li&&(p.textAlign=Li=g),h!=Di&&(p.textBaseline=D\
i=h)}function ji(c,m,g,h,w=0){if(h.length>0&&c.auto(o,kr)&&(m==null||m.min==\
null)){let v=ve(ut,0),P=ve(ct,h.length-1),N=g.min==null?sg(h,v,P,w,c.distr==\
3):[g.min,g.max];c.min=hn(c.min,g.min=N[0]),c.max=Lt(c.max,g.max=N[1])}}let \
Sl={min:null,max:null};function wm(){for(let h in R){let w=R[h];B[h]==null&&\
(w.min==null||B[F]!=null&&w.auto(o,kr))&&(B[h]=Sl)}for(let h in R){let w=R[h\
];B[h]==null&&w.from!=null&&B[w.from]!=null&&(B[h]=Sl)}B[F]!=null&&Vo(!0);le\
t c={};for(let h in B){let w=B[h];if(w!=null){let v=c[h]=mr(R[h],pg);if(w.mi\
n!=null)tt(v,w);else if(h!=F||r==2)if(yt==0&&v.from==null){let P=v.range(o,n\
ull,null,h);v.min=P[0],v.max=P[1]}else v.min=Le,v.max=-Le}}if(yt>0){_.forEac\
h((h,w)=>{if(r==1){let v=h.scale,P=B[v];if(P==null)return;let N=c[v];if(w==0\
){let L=N.range(o,N.min,N.max,v);N.min=L[0],N.max=L[1],ut=gn(N.min,t[0]),ct=\
gn(N.max,t[0]),ct-ut>1&&(t[0][ut]<N.min&&ut++,t[0][ct]>N.max&&ct--),h.min=ln\
[ut],h.max=ln[ct]}else h.show&&h.auto&&ji(N,P,h,t[w],h.sorted);h.idxs[0]=ut,\
h.idxs[1]=ct}else if(w>0&&h.show&&h.auto){let[v,P]=h.facets,N=v.scale,L=P.sc\
ale,[A,E]=t[w],q=c[N],se=c[L];q!=null&&ji(q,B[N],v,A,v.sorted),se!=null&&ji(\
se,B[L],P,E,P.sorted),h.min=P.min,h.max=P.max}});for(let h in c){let w=c[h],\
v=B[h];if(w.from==null&&(v==null||v.min==null)){let P=w.range(o,w.min==Le?nu\
ll:w.min,w.max==-Le?null:w.max,h);w.min=P[0],w.max=P[1]}}}for(let h in c){le\
t w=c[h];if(w.from!=null){let v=c[w.from];if(v.min==null)w.min=w.max=null;el\
se{let P=w.range(o,v.min,v.max,h);w.min=P[0],w.max=P[1]}}}let m={},g=!1;for(\
let h in c){let w=c[h],v=R[h];if(v.min!=w.min||v.max!=w.max){v.min=w.min,v.m\
ax=w.max;let P=v.distr;v._min=P==3?En(v.min):P==4?ka(v.min,v.asinh):P==100?v\
.fwd(v.min):v.min,v._max=P==3?En(v.max):P==4?ka(v.max,v.asinh):P==100?v.fwd(\
v.max):v.max,m[h]=g=!0}}if(g){_.forEach((h,w)=>{r==2?w>0&&m.y&&(h._paths=nul\
l):m[h.scale]&&(h._paths=null)});for(let h in m)Lo=!0,mt("setScale",h);Pt&&Q\
.left>=0&&(so=Yt=!0)}for(let h in B)B[h]=null}function vm(c){let m=Oa(ut-1,0\
,yt-1),g=Oa(ct+1,0,yt-1);for(;c[m]==null&&m>0;)m--;for(;c[g]==null&&g<yt-1;)\
g++;return[m,g]}function _m(){if(yt>0){let c=_.some(m=>m._focus)&&At!=vn.alp\
ha;c&&(p.globalAlpha=At=vn.alpha),_.forEach((m,g)=>{if(g>0&&m.show&&(Pl(g,!1\
),Pl(g,!0),m._paths==null)){let h=At;At!=m.alpha&&(p.globalAlpha=At=m.alpha)\
;let w=r==2?[0,t[g][0].length-1]:vm(t[g]);m._paths=m.paths(o,g,w[0],w[1]),At\
!=h&&(p.globalAlpha=At=h)}}),_.forEach((m,g)=>{if(g>0&&m.show){let h=At;At!=\
m.alpha&&(p.globalAlpha=At=m.alpha),m._paths!=null&&Ml(g,!1);{let w=m._paths\
!=null?m._paths.gaps:null,v=m.points.show(o,g,ut,ct,w),P=m.points.filter(o,g\
,v,w);(v||P)&&(m.points._paths=m.points.paths(o,g,ut,ct,P),Ml(g,!0))}At!=h&&\
(p.globalAlpha=At=h),mt("drawSeries",g)}}),c&&(p.globalAlpha=At=1)}}function\
 Pl(c,m){let g=m?_[c].points:_[c];g._stroke=g.stroke(o,c),g._fill=g.fill(o,c\
)}function Ml(c,m){let g=m?_[c].points:_[c],{stroke:h,fill:w,clip:v,flags:P,\
_stroke:N=g._stroke,_fill:L=g._fill,_width:A=g.width}=g._paths;A=De(A*ke,3);\
let E=null,q=A%2/2;m&&L==null&&(L=A>0?"#fff":N);let se=g.pxAlign==1&&q>0;if(\
se&&p.translate(q,q),!m){let _e=Ft-A/2,be=Kt-A/2,de=jt+A,Z=an+A;E=new Path2D\
,E.rect(_e,be,de,Z)}m?Ai(N,A,g.dash,g.cap,L,h,w,P,v):xm(c,N,A,g.dash,g.cap,L\
,h,w,P,E,v),se&&p.translate(-q,-q)}function xm(c,m,g,h,w,v,P,N,L,A,E){let q=\
!1;L!=0&&X.forEach((se,_e)=>{if(se.series[0]==c){let be=_[se.series[1]],de=t\
[se.series[1]],Z=(be._paths||Ur).band;Zn(Z)&&(Z=se.dir==1?Z[0]:Z[1]);let z,E\
e=null;be.show&&Z&&ag(de,ut,ct)?(Ee=se.fill(o,_e)||v,z=be._paths.clip):Z=nul\
l,Ai(m,g,h,w,Ee,P,N,L,A,E,z,Z),q=!0}}),q||Ai(m,g,h,w,v,P,N,L,A,E)}let Cl=pr|\
ja;function Ai(c,m,g,h,w,v,P,N,L,A,E,q){xl(c,m,g,h,w),(L||A||q)&&(p.save(),L\
&&p.clip(L),A&&p.clip(A)),q?(N&Cl)==Cl?(p.clip(q),E&&p.clip(E),ds(w,P),cs(c,\
v,m)):N&ja?(ds(w,P),p.clip(q),cs(c,v,m)):N&pr&&(p.save(),p.clip(q),E&&p.clip\
(E),ds(w,P),p.restore(),cs(c,v,m)):(ds(w,P),cs(c,v,m)),(L||A||q)&&p.restore(\
)}function cs(c,m,g){g>0&&(m instanceof Map?m.forEach((h,w)=>{p.strokeStyle=\
us=w,p.stroke(h)}):m!=null&&c&&p.stroke(m))}function ds(c,m){m instanceof Ma\
p?m.forEach((g,h)=>{p.fillStyle=Eo=h,p.fill(g)}):m!=null&&c&&p.fill(m)}funct\
ion km(c,m,g,h){let w=j[c],v;if(h<=0)v=[0,0];else{let P=w._space=w.space(o,c\
,m,g,h),N=w._incrs=w.incrs(o,c,m,g,h,P);v=Th(m,g,N,h,P)}return w._found=v}fu\
nction $i(c,m,g,h,w,v,P,N,L,A){let E=P%2/2;T==1&&p.translate(E,E),xl(N,P,L,A\
,N),p.beginPath();let q,se,_e,be,de=w+(h==0||h==3?-v:v);g==0?(se=w,be=de):(q\
=w,_e=de);for(let Z=0;Z<c.length;Z++)m[Z]!=null&&(g==0?q=_e=c[Z]:se=be=c[Z],\
p.moveTo(q,se),p.lineTo(_e,be));p.stroke(),T==1&&p.translate(-E,-E)}function\
 Sm(c){let m=!0;return j.forEach((g,h)=>{if(!g.show)return;let w=R[g.scale];\
if(w.min==null){g._show&&(m=!1,g._show=!1,Vo(!1));return}else g._show||(m=!1\
,g._show=!0,Vo(!1));let v=g.side,P=v%2,{min:N,max:L}=w,[A,E]=km(h,N,L,P==0?u\
e:I);if(E==0)return;let q=w.distr==2,se=g._splits=g.splits(o,h,N,L,A,E,q),_e\
=w.distr==2?se.map(z=>ln[z]):se,be=w.distr==2?ln[se[1]]-ln[se[0]]:A,de=g._va\
lues=g.values(o,g.filter(o,_e,h,E,be),h,E,be);g._rotate=v==2?g.rotate(o,de,h\
,E):0;let Z=g._size;g._size=rn(g.size(o,de,h,c)),Z!=null&&g._size!=Z&&(m=!1)\
}),m}function Pm(c){let m=!0;return vl.forEach((g,h)=>{let w=g(o,h,ao,c);w!=\
In[h]&&(m=!1),In[h]=w}),m}function Mm(){for(let c=0;c<j.length;c++){let m=j[\
c];if(!m.show||!m._show)continue;let g=m.side,h=g%2,w,v,P=m.stroke(o,c),N=g=\
=0||g==3?-1:1,[L,A]=m._found;if(m.label!=null){let Tt=m.labelGap*N,Ht=at((m.\
_lpos+Tt)*ke);kl(m.labelFont[0],P,"center",g==2?"top":Cc),p.save(),h==1?(w=v\
=0,p.translate(Ht,at(Kt+an/2)),p.rotate((g==3?-qs:qs)/2)):(w=at(Ft+jt/2),v=H\
t);let co=hd(m.label)?m.label(o,c,L,A):m.label;p.fillText(co,w,v),p.restore(\
)}if(A==0)continue;let E=R[m.scale],q=h==0?jt:an,se=h==0?Ft:Kt,_e=m._splits,\
be=E.distr==2?_e.map(Tt=>ln[Tt]):_e,de=E.distr==2?ln[_e[1]]-ln[_e[0]]:L,Z=m.\
ticks,z=m.border,Ee=Z.show?Z.size:0,We=at(Ee*ke),pt=at((m.alignTo==2?m._size\
-Ee-m.gap:m.gap)*ke),Te=m._rotate*-qs/180,Be=M(m._pos*ke),It=(We+pt)*N,Ct=Be\
+It;v=h==0?Ct:0,w=h==1?Ct:0;let Xt=m.font[0],un=m.align==1?lr:m.align==2?va:\
Te>0?lr:Te<0?va:h==0?"center":g==3?va:lr,kn=Te||h==1?"middle":g==2?"top":Cc;\
kl(Xt,P,un,kn);let qt=m.font[1]*m.lineGap,en=_e.map(Tt=>M(l(Tt,E,q,se))),cn=\
m._values;for(let Tt=0;Tt<cn.length;Tt++){let Ht=cn[Tt];if(Ht!=null){h==0?w=\
en[Tt]:v=en[Tt],Ht=""+Ht;let co=Ht.indexOf(\`
\`)==-1?[Ht]:Ht.split(/\\n/gm);for(let Rt=0;Rt<co.length;Rt++){let Wl=co[Rt]\
;Te?(p.save(),p.translate(w,v+Rt*qt),p.rotate(Te),p.fillText(Wl,0,0),p.resto\
re()):p.fillText(Wl,w,v+Rt*qt)}}}Z.show&&$i(en,Z.filter(o,be,c,A,de),h,g,Be,\
We,De(Z.width*ke,3),Z.stroke(o,c),Z.dash,Z.cap);let Sn=m.grid;Sn.show&&$i(en\
,Sn.filter(o,be,c,A,de),h,h==0?2:1,h==0?Kt:Ft,h==0?an:jt,De(Sn.width*ke,3),S\
n.stroke(o,c),Sn.dash,Sn.cap),z.show&&$i([Be],[1],h==0?1:0,h==0?1:2,h==1?Kt:\
Ft,h==1?an:jt,De(z.width*ke,3),z.stroke(o,c),z.dash,z.cap)}mt("drawAxes")}fu\
nction Vo(c){_.forEach((m,g)=>{g>0&&(m._paths=null,c&&(r==1?(m.min=null,m.ma\
x=null):m.facets.forEach(h=>{h.min=null,h.max=null})))})}let fs=!1,Ei=!1,Sr=\
[];function Cm(){Ei=!1;for(let c=0;c<Sr.length;c++)mt(...Sr[c]);Sr.length=0}\
function Fo(){fs||(_g(Tl),fs=!0)}function Tm(c,m=!1){fs=!0,Ei=m,c(o),Tl(),m&\
&Sr.length>0&&queueMicrotask(Cm)}o.batch=Tm;function Tl(){if(Si&&(wm(),Si=!1\
),Lo&&(fm(),Lo=!1),is){if(Ve(y,lr,je),Ve(y,"top",ot),Ve(y,zr,ue),Ve(y,Wr,I),\
Ve(x,lr,je),Ve(x,"top",ot),Ve(x,zr,ue),Ve(x,Wr,I),Ve(b,zr,Rn),Ve(b,Wr,no),f.\
width=at(Rn*ke),f.height=at(no*ke),j.forEach(({_el:c,_show:m,_size:g,_pos:h,\
side:w})=>{if(c!=null)if(m){let v=w===3||w===0?g:0,P=w%2==1;Ve(c,P?"left":"t\
op",h-v),Ve(c,P?"width":"height",g),Ve(c,P?"top":"left",P?ot:je),Ve(c,P?"hei\
ght":"width",P?I:ue),Ra(c,_o)}else Wt(c,_o)}),us=Eo=Ci=Ri=Ni=Oi=Li=Di=Ti=nul\
l,At=1,Cr(!0),je!=Oo||ot!=oo||ue!=wn||I!=ro){Vo(!1);let c=ue/wn,m=I/ro;if(Pt\
&&!so&&Q.left>=0){Q.left*=c,Q.top*=m,Io&&Mn(Io,at(Q.left),0,ue,I),qo&&Mn(qo,\
0,at(Q.top),ue,I);for(let g=0;g<Zt.length;g++){let h=Zt[g];h!=null&&(Ao[g]*=\
c,$o[g]*=m,Mn(h,rn(Ao[g]),rn($o[g]),ue,I))}}if($e.show&&!as&&$e.left>=0&&$e.\
width>0){$e.left*=c,$e.width*=c,$e.top*=m,$e.height*=m;for(let g in Ji)Ve(Qo\
,g,$e[g])}Oo=je,oo=ot,wn=ue,ro=I}mt("setSize"),is=!1}Rn>0&&no>0&&(p.clearRec\
t(0,0,f.width,f.height),mt("drawClear"),U.forEach(c=>c()),mt("draw")),$e.sho\
w&&as&&(ms($e),as=!1),Pt&&so&&(uo(null,!0,!1),so=!1),ce.show&&ce.live&&Yt&&(\
qi(),Yt=!1),u||(u=!0,o.status=1,mt("ready")),kr=!1,fs=!1}o.redraw=(c,m)=>{Lo\
=m||!1,c!==!1?Hn(F,D.min,D.max):Fo()};function Vi(c,m){let g=R[c];if(g.from=\
=null){if(yt==0){let h=g.range(o,m.min,m.max,c);m.min=h[0],m.max=h[1]}if(m.m\
in>m.max){let h=m.min;m.min=m.max,m.max=h}if(yt>1&&m.min!=null&&m.max!=null&\
&m.max-m.min<1e-16)return;c==F&&g.distr==2&&yt>0&&(m.min=gn(m.min,t[0]),m.ma\
x=gn(m.max,t[0]),m.min==m.max&&m.max++),B[c]=m,Si=!0,Fo()}}o.setScale=Vi;let\
 Fi,Ii,Io,qo,Rl,Nl,Ho,Jo,Ol,Ll,Ae,qe,qn=!1,bt=Q.drag,dt=bt.x,ft=bt.y;Pt&&(Q.\
x&&(Fi=on(zp,x)),Q.y&&(Ii=on(Wp,x)),D.ori==0?(Io=Fi,qo=Ii):(Io=Ii,qo=Fi),Ae=\
Q.left,qe=Q.top);let $e=o.select=tt({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),Qo=$e.show?on(Qp,$e.over?x:y):null;function ms(c,m){if($e.\
show){for(let g in c)$e[g]=c[g],g in Ji&&Ve(Qo,g,c[g]);m!==!1&&mt("setSelect\
")}}o.setSelect=ms;function Rm(c){if(_[c].show)nt&&Ra(Qe[c],_o);else if(nt&&\
Wt(Qe[c],_o),Pt){let g=jo?Zt[0]:Zt[c];g!=null&&Mn(g,-10,-10,ue,I)}}function \
Hn(c,m,g){Vi(c,{min:m,max:g})}function _n(c,m,g,h){m.focus!=null&&jm(c),m.sh\
ow!=null&&_.forEach((w,v)=>{v>0&&(c==v||c==null)&&(w.show=m.show,Rm(v),r==2?\
(Hn(w.facets[0].scale,null,null),Hn(w.facets[1].scale,null,null)):Hn(w.scale\
,null,null),Fo())}),g!==!1&&mt("setSeries",c,m),h&&Tr("setSeries",o,c,m)}o.s\
etSeries=_n;function Nm(c,m){tt(X[c],m)}function Om(c,m){c.fill=me(c.fill||n\
ull),c.dir=ve(c.dir,-1),m=m??X.length,X.splice(m,0,c)}function Lm(c){c==null\
?X.length=0:X.splice(c,1)}o.addBand=Om,o.setBand=Nm,o.delBand=Lm;function Dm\
(c,m){_[c].alpha=m,Pt&&Zt[c]!=null&&(Zt[c].style.opacity=m),nt&&Qe[c]&&(Qe[c\
].style.opacity=m)}let Nn,Jn,lo,zo={focus:!0};function jm(c){if(c!=lo){let m\
=c==null,g=vn.alpha!=1;_.forEach((h,w)=>{if(r==1||w>0){let v=m||w==0||w==c;h\
._focus=m?null:v,g&&Dm(w,v?1:vn.alpha)}}),lo=c,g&&Fo()}}nt&&Do&&Mt(Oc,Se,c=>\
{Q._lock||(io(c),lo!=null&&_n(null,zo,!0,Ze.setSeries))});function xn(c,m,g)\
{let h=R[m];g&&(c=c/ke-(h.ori==1?ot:je));let w=ue;h.ori==1&&(w=I,c=w-c),h.di\
r==-1&&(c=w-c);let v=h._min,P=h._max,N=c/w,L=v+(P-v)*N,A=h.distr;return A==3\
?dr(10,L):A==4?ug(L,h.asinh):A==100?h.bwd(L):L}function Am(c,m){let g=xn(c,F\
,m);return gn(g,t[0],ut,ct)}o.valToIdx=c=>gn(c,t[0]),o.posToIdx=Am,o.posToVa\
l=xn,o.valToPos=(c,m,g)=>R[m].ori==0?i(c,R[m],g?jt:ue,g?Ft:0):a(c,R[m],g?an:\
I,g?Kt:0),o.setCursor=(c,m,g)=>{Ae=c.left,qe=c.top,uo(null,m,g)};function Dl\
(c,m){Ve(Qo,lr,$e.left=c),Ve(Qo,zr,$e.width=m)}function jl(c,m){Ve(Qo,"top",\
$e.top=c),Ve(Qo,Wr,$e.height=m)}let Pr=D.ori==0?Dl:jl,Mr=D.ori==1?Dl:jl;func\
tion $m(){if(nt&&ce.live)for(let c=r==2?1:0;c<_.length;c++){if(c==0&&Ut)cont\
inue;let m=ce.values[c],g=0;for(let h in m)bn[c][g++].firstChild.nodeValue=m\
[h]}}function qi(c,m){if(c!=null&&(c.idxs?c.idxs.forEach((g,h)=>{Ce[h]=g}):m\
g(c.idx)||Ce.fill(c.idx),ce.idx=Ce[0]),nt&&ce.live){for(let g=0;g<_.length;g\
++)(g>0||r==1&&!Ut)&&Em(g,Ce[g]);$m()}Yt=!1,m!==!1&&mt("setLegend")}o.setLeg\
end=qi;function Em(c,m){let g=_[c],h=c==0&&Y==2?ln:t[c],w;Ut?w=g.values(o,c,\
m)??Fn:(w=g.value(o,m==null?null:h[m],c,m),w=w==null?Fn:{_:w}),ce.values[c]=\
w}function uo(c,m,g){Ol=Ae,Ll=qe,[Ae,qe]=Q.move(o,Ae,qe),Q.left=Ae,Q.top=qe,\
Pt&&(Io&&Mn(Io,at(Ae),0,ue,I),qo&&Mn(qo,0,at(qe),ue,I));let h,w=ut>ct;Nn=Le,\
Jn=null;let v=D.ori==0?ue:I,P=D.ori==1?ue:I;if(Ae<0||yt==0||w){h=Q.idx=null;\
for(let N=0;N<_.length;N++){let L=Zt[N];L!=null&&Mn(L,-10,-10,ue,I)}Do&&_n(n\
ull,zo,!0,c==null&&Ze.setSeries),ce.live&&(Ce.fill(h),Yt=!0)}else{let N,L,A;\
r==1&&(N=D.ori==0?Ae:qe,L=xn(N,F),h=Q.idx=gn(L,t[0],ut,ct),A=$(t[0][h],D,v,0\
));let E=-10,q=-10,se=0,_e=0,be=!0,de="",Z="";for(let z=r==2?1:0;z<_.length;\
z++){let Ee=_[z],We=Ce[z],pt=We==null?null:r==1?t[z][We]:t[z][1][We],Te=Q.da\
taIdx(o,z,h,L),Be=Te==null?null:r==1?t[z][Te]:t[z][1][Te];if(Yt=Yt||Be!=pt||\
Te!=We,Ce[z]=Te,z>0&&Ee.show){let It=Te==null?-10:Te==h?A:$(r==1?t[0][Te]:t[\
z][0][Te],D,v,0),Ct=Be==null?-10:ee(Be,r==1?R[Ee.scale]:R[Ee.facets[1].scale\
],P,0);if(Do&&Be!=null){let Xt=D.ori==1?Ae:qe,un=lt(vn.dist(o,z,Te,Ct,Xt));i\
f(un<Nn){let kn=vn.bias;if(kn!=0){let qt=xn(Xt,Ee.scale),en=Be>=0?1:-1,cn=qt\
>=0?1:-1;cn==en&&(cn==1?kn==1?Be>=qt:Be<=qt:kn==1?Be<=qt:Be>=qt)&&(Nn=un,Jn=\
z)}else Nn=un,Jn=z}}if(Yt||jo){let Xt,un;D.ori==0?(Xt=It,un=Ct):(Xt=Ct,un=It\
);let kn,qt,en,cn,Sn,Tt,Ht=!0,co=kt.bbox;if(co!=null){Ht=!1;let Rt=co(o,z);e\
n=Rt.left,cn=Rt.top,kn=Rt.width,qt=Rt.height}else en=Xt,cn=un,kn=qt=kt.size(\
o,z);if(Tt=kt.fill(o,z),Sn=kt.stroke(o,z),jo)z==Jn&&Nn<=vn.prox&&(E=en,q=cn,\
se=kn,_e=qt,be=Ht,de=Tt,Z=Sn);else{let Rt=Zt[z];Rt!=null&&(Ao[z]=en,$o[z]=cn\
,Vc(Rt,kn,qt,Ht),$c(Rt,Tt,Sn),Mn(Rt,rn(en),rn(cn),ue,I))}}}}if(jo){let z=vn.\
prox,Ee=lo==null?Nn<=z:Nn>z||Jn!=lo;if(Yt||Ee){let We=Zt[0];We!=null&&(Ao[0]\
=E,$o[0]=q,Vc(We,se,_e,be),$c(We,de,Z),Mn(We,rn(E),rn(q),ue,I))}}}if($e.show\
&&qn)if(c!=null){let[N,L]=Ze.scales,[A,E]=Ze.match,[q,se]=c.cursor.sync.scal\
es,_e=c.cursor.drag;if(dt=_e._x,ft=_e._y,dt||ft){let{left:be,top:de,width:Z,\
height:z}=c.select,Ee=c.scales[q].ori,We=c.posToVal,pt,Te,Be,It,Ct,Xt=N!=nul\
l&&A(N,q),un=L!=null&&E(L,se);Xt&&dt?(Ee==0?(pt=be,Te=Z):(pt=de,Te=z),Be=R[N\
],It=$(We(pt,q),Be,v,0),Ct=$(We(pt+Te,q),Be,v,0),Pr(hn(It,Ct),lt(Ct-It))):Pr\
(0,v),un&&ft?(Ee==1?(pt=be,Te=Z):(pt=de,Te=z),Be=R[L],It=ee(We(pt,se),Be,P,0\
),Ct=ee(We(pt+Te,se),Be,P,0),Mr(hn(It,Ct),lt(Ct-It))):Mr(0,P)}else Qi()}else\
{let N=lt(Ol-Rl),L=lt(Ll-Nl);if(D.ori==1){let se=N;N=L,L=se}dt=bt.x&&N>=bt.d\
ist,ft=bt.y&&L>=bt.dist;let A=bt.uni;A!=null?dt&&ft&&(dt=N>=A,ft=L>=A,!dt&&!\
ft&&(L>N?ft=!0:dt=!0)):bt.x&&bt.y&&(dt||ft)&&(dt=ft=!0);let E,q;dt&&(D.ori==\
0?(E=Ho,q=Ae):(E=Jo,q=qe),Pr(hn(E,q),lt(q-E)),ft||Mr(0,P)),ft&&(D.ori==1?(E=\
Ho,q=Ae):(E=Jo,q=qe),Mr(hn(E,q),lt(q-E)),dt||Pr(0,v)),!dt&&!ft&&(Pr(0,0),Mr(\
0,0))}if(bt._x=dt,bt._y=ft,c==null){if(g){if(zl!=null){let[N,L]=Ze.scales;Ze\
.values[0]=N!=null?xn(D.ori==0?Ae:qe,N):null,Ze.values[1]=L!=null?xn(D.ori==\
1?Ae:qe,L):null}Tr(_a,o,Ae,qe,ue,I,h)}if(Do){let N=g&&Ze.setSeries,L=vn.prox\
;lo==null?Nn<=L&&_n(Jn,zo,!0,N):Nn>L?_n(null,zo,!0,N):Jn!=lo&&_n(Jn,zo,!0,N)\
}}Yt&&(ce.idx=h,qi()),m!==!1&&mt("setCursor")}let Qn=null;Object.definePrope\
rty(o,"rect",{get(){return Qn==null&&Cr(!1),Qn}});function Cr(c=!1){c?Qn=nul\
l:(Qn=x.getBoundingClientRect(),mt("syncRect",Qn))}function Al(c,m,g,h,w,v,P\
){Q._lock||qn&&c!=null&&c.movementX==0&&c.movementY==0||(Hi(c,m,g,h,w,v,P,!1\
,c!=null),c!=null?uo(null,!0,!0):uo(m,!0,!1))}function Hi(c,m,g,h,w,v,P,N,L)\
{if(Qn==null&&Cr(!1),io(c),c!=null)g=c.clientX-Qn.left,h=c.clientY-Qn.top;el\
se{if(g<0||h<0){Ae=-10,qe=-10;return}let[A,E]=Ze.scales,q=m.cursor.sync,[se,\
_e]=q.values,[be,de]=q.scales,[Z,z]=Ze.match,Ee=m.axes[0].side%2==1,We=D.ori\
==0?ue:I,pt=D.ori==1?ue:I,Te=Ee?v:w,Be=Ee?w:v,It=Ee?h:g,Ct=Ee?g:h;if(be!=nul\
l?g=Z(A,be)?l(se,R[A],We,0):-10:g=We*(It/Te),de!=null?h=z(E,de)?l(_e,R[E],pt\
,0):-10:h=pt*(Ct/Be),D.ori==1){let Xt=g;g=h,h=Xt}}L&&(m==null||m.cursor.even\
t.type==_a)&&((g<=1||g>=ue-1)&&(g=wo(g,ue)),(h<=1||h>=I-1)&&(h=wo(h,I))),N?(\
Rl=g,Nl=h,[Ho,Jo]=Q.move(o,g,h)):(Ae=g,qe=h)}let Ji={width:0,height:0,left:0\
,top:0};function Qi(){ms(Ji,!1)}let $l,El,Vl,Fl;function Il(c,m,g,h,w,v,P){q\
n=!0,dt=ft=bt._x=bt._y=!1,Hi(c,m,g,h,w,v,P,!0,!1),c!=null&&(Mt(xa,Ca,ql,!1),\
Tr(Rc,o,Ho,Jo,ue,I,null));let{left:N,top:L,width:A,height:E}=$e;$l=N,El=L,Vl\
=A,Fl=E}function ql(c,m,g,h,w,v,P){qn=bt._x=bt._y=!1,Hi(c,m,g,h,w,v,P,!1,!0)\
;let{left:N,top:L,width:A,height:E}=$e,q=A>0||E>0,se=$l!=N||El!=L||Vl!=A||Fl\
!=E;if(q&&se&&ms($e),bt.setScale&&q&&se){let _e=N,be=A,de=L,Z=E;if(D.ori==1&\
&(_e=L,be=E,de=N,Z=A),dt&&Hn(F,xn(_e,F),xn(_e+be,F)),ft)for(let z in R){let \
Ee=R[z];z!=F&&Ee.from==null&&Ee.min!=Le&&Hn(z,xn(de+Z,z),xn(de,z))}Qi()}else\
 Q.lock&&(Q._lock=!Q._lock,uo(m,!0,c!=null));c!=null&&(No(xa,Ca),Tr(xa,o,Ae,\
qe,ue,I,null))}function Vm(c,m,g,h,w,v,P){if(Q._lock)return;io(c);let N=qn;i\
f(qn){let L=!0,A=!0,E=10,q,se;D.ori==0?(q=dt,se=ft):(q=ft,se=dt),q&&se&&(L=A\
e<=E||Ae>=ue-E,A=qe<=E||qe>=I-E),q&&L&&(Ae=Ae<Ho?0:ue),se&&A&&(qe=qe<Jo?0:I)\
,uo(null,!0,!0),qn=!1}Ae=-10,qe=-10,Ce.fill(null),uo(null,!0,!0),N&&(qn=N)}f\
unction Hl(c,m,g,h,w,v,P){Q._lock||(io(c),Mi(),Qi(),c!=null&&Tr(Lc,o,Ae,qe,u\
e,I,null))}function Jl(){j.forEach(Rh),Pi(o.width,o.height,!0)}xo(Hs,cr,Jl);\
let Wo={};Wo.mousedown=Il,Wo.mousemove=Al,Wo.mouseup=ql,Wo.dblclick=Hl,Wo.se\
tSeries=(c,m,g,h)=>{let w=Ze.match[2];g=w(o,m,g),g!=-1&&_n(g,h,!0,!1)},Pt&&(\
Mt(Rc,x,Il),Mt(_a,x,Al),Mt(Nc,x,c=>{io(c),Cr(!1)}),Mt(Oc,x,Vm),Mt(Lc,x,Hl),A\
a.add(o),o.syncRect=Cr);let ps=o.hooks=e.hooks||{};function mt(c,m,g){Ei?Sr.\
push([c,m,g]):c in ps&&ps[c].forEach(h=>{h.call(null,o,m,g)})}(e.plugins||[]\
).forEach(c=>{for(let m in c.hooks)ps[m]=(ps[m]||[]).concat(c.hooks[m])});le\
t Ql=(c,m,g)=>g,Ze=tt({key:null,setSeries:!1,filters:{pub:Jc,sub:Jc},scales:\
[F,_[1]?_[1].scale:null],match:[Qc,Qc,Ql],values:[null,null]},Q.sync);Ze.mat\
ch.length==2&&Ze.match.push(Ql),Q.sync=Ze;let zl=Ze.key,zi=Id(zl);function T\
r(c,m,g,h,w,v,P){Ze.filters.pub(c,m,g,h,w,v,P)&&zi.pub(c,m,g,h,w,v,P)}zi.sub\
(o);function Fm(c,m,g,h,w,v,P){Ze.filters.sub(c,m,g,h,w,v,P)&&Wo[c](null,m,g\
,h,w,v,P)}o.pub=Fm;function Im(){zi.unsub(o),Aa.delete(o),to.clear(),Na(Hs,c\
r,Jl),d.remove(),Se?.remove(),mt("destroy")}o.destroy=Im;function Wi(){mt("i\
nit",e,t),_l(t||e.data,!1),B[F]?Vi(F,B[F]):Mi(),as=$e.show&&($e.width>0||$e.\
height>0),so=Yt=!0,Pi(e.width,e.height)}return _.forEach(wl),j.forEach(bm),n\
?n instanceof HTMLElement?(n.appendChild(d),Wi()):n(o,Wi):Wi(),o}xt.assign=t\
t;xt.fmtNum=Ha;xt.rangeNum=Js;xt.rangeLog=Ws;xt.rangeAsinh=Ia;xt.orient=So;x\
t.pxRatio=ke;xt.join=vg;xt.fmtDate=Qa,xt.tzDate=Og;xt.sync=Id;{xt.addGap=mh,\
xt.clipGaps=Us;let e=xt.paths={points:Wd};e.linear=Gd,e.stepped=hh,e.bars=yh\
,e.spline=wh}var Xd=150,Nh=3e4,Zd=matchMedia("(prefers-color-scheme: dark)")\
;function yn(e){let{title:t,lines:n,points:o=[],format:r,period:i="the last \
five minutes"}=e,a=ze(null),l=ze(void 0),[u,d]=oe(void 0);Ke(()=>{if(a.curre\
nt===null)return;let T=l.current=new xt(Lh(e,d),[[]],a.current),M=new Resize\
Observer(([_])=>{T.setSize({width:_?.contentRect.width??0,height:Xd})});M.ob\
serve(a.current);let O=()=>T.redraw();return Zd.addEventListener("change",O)\
,()=>{Zd.removeEventListener("change",O),M.disconnect(),T.destroy()}},[]),Ke\
(()=>{let T=n.map((M,O)=>o.map(_=>_.values[O]??null));l.current?.setData([o.\
map(({atMs:M})=>M),...T])},[o]);let f=o[u??o.length-1],p=(u===void 0?e.total\
:void 0)??f?.values,b=n.map(([T,M],O)=>s("span",{class:\`key \${M}\`,childre\
n:[T," ",s("b",{children:ge(p?.[O],r)})]})),y=u!==void 0&&f&&s("span",{class\
:"note",children:Dn(f.atMs)}),x=o.every(({values:T})=>T.every(M=>M===null));\
return s(re,{title:t,tools:[y,...b],children:[s("div",{class:"plot",role:"im\
g","aria-label":\`\${t} in \${i}\`,children:[s("div",{ref:a}),x&&s("p",{clas\
s:"note",children:"Nothing measured yet"})]}),e.children&&s("p",{class:"note\
 below",children:e.children}),s(Oh,{...e})]})}function Oh({title:e,lines:t,p\
oints:n=[],format:o,period:r}){let[i,a]=oe(!1),l=[{title:\`Time (\${zt})\`,c\
ell:({atMs:u})=>Lr(u)},...t.map(([u],d)=>({title:u,kind:"number",cell:({valu\
es:f})=>ge(f[d],o)}))];return s("details",{"aria-label":\`\${e} as a table\`\
,onToggle:u=>a(u.currentTarget.open),children:[s("summary",{children:"Show a\
s a table"}),i&&s(et,{title:\`\${e}: \${r??"the means of ten seconds"}, newe\
st first\`,columns:l,rows:Eu(n,1e4),idOf:({atMs:u})=>u,empty:"Nothing measur\
ed yet"})]})}function Lh({lines:e,format:t,period:n},o){let r=l=>getComputed\
Style(document.body).getPropertyValue(\`--\${l}\`),i=l=>Lr(l).slice(0,n?5:8)\
,a={stroke:()=>r("muted"),font:\`11px \${r("sans")}\`,ticks:{show:!1}};retur\
n{width:300,height:Xd,ms:1,padding:[10,28,0,0],legend:{show:!1},cursor:{y:!1\
,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:l})=>o(l.idx??void 0)]},scales\
:{x:{range:({data:[l]})=>{let u=l[l.length-1]??0;return[Math.min(l[0]??0,u-N\
h),u]}},y:{range:(l,u,d)=>[0,$u(Math.max(2,d))]}},axes:[{...a,size:26,space:\
n?50:90,grid:{show:!1},values:(l,u)=>u.map(i)},{...a,size:62,grid:{stroke:()\
=>r("line"),width:1},splits:(l,u,d,f)=>[0,f/2,f],values:(l,u)=>u.map(t)}],se\
ries:[{},...e.map(([,l])=>({stroke:()=>r(l),width:2,points:{show:n!==void 0,\
size:4,fill:()=>r(l)},...e.length===1&&{fill:()=>\`\${r(l)}22\`}}))]}}var ef\
={records:100,seconds:5},Dh=6e4;function Ya(e){return e.skipped-(e.erased??0\
)}function tf(e){let{active:t,activeMax:n=0,startsMax:o=0,hasStartsLeft:r=!1\
}=e;return n>0&&t>=n||o>0&&!r}function nf(e){let t=e.filter(({paused:r})=>!r\
),n=({waiting:r,workers:i})=>r>0&&i.length===0,o=t.filter(r=>!n(r)&&r.oldest\
Ms>=Dh);return{dead:e.filter(({dead:r})=>r>0),skipped:e.filter(r=>Ya(r)>0),p\
aused:e.filter(({paused:r})=>r),unserved:t.filter(n),limited:o.filter(tf),sl\
ow:o.filter(r=>!tf(r))}}function of({lag:e,deleted:t=0},n){return t>0?"delet\
ed":e>=Math.max(ef.records,ef.seconds*n)?"behind":void 0}function Xs(e,t){le\
t n=new Set(e.map(({log:o,name:r})=>\`\${o}/\${r}\`));return e.filter(({log:\
o,name:r})=>{for(let i=t(o)-1;i>0;i-=1)if(!n.has(\`\${yu(o,i)}/\${r}\`))retu\
rn!0;return!1})}function Zr(...e){let{paused:t,unserved:n,slow:o,limited:r,.\
..i}=nf(e),a=ae(i.dead,d=>d.dead),l=ae(i.skipped,Ya),u=[];if(a>0&&u.push({to\
ne:"bad",text:he(a,"dead job")}),l>0&&u.push({tone:"bad",text:he(l,"skipped \
job")}),t.length>0&&u.push({tone:"warn",text:"Paused"}),n.length>0&&u.push({\
tone:"warn",text:"No workers"}),o.length>0){let d=Math.max(...o.map(f=>f.old\
estMs));u.push({tone:"warn",text:\`Jobs wait \${He(d)}\`})}if(r.length>0){le\
t d=Math.max(...r.map(f=>f.oldestMs));u.push({tone:"plain",text:\`Limited: j\
obs wait \${He(d)}\`})}return u}function ei(e,t){let n=of(e,t??0);return n==\
="deleted"?[{tone:"bad",text:"Unread records deleted"}]:n==="behind"?[{tone:\
"warn",text:"Consumer behind"}]:[]}function br(e){return e.some(({tone:t})=>\
t==="bad")?2:Math.min(1,e.length)}function ti(e){let t=Yr(e,({name:n})=>rt(n\
));return new Map([...t].map(([n,o])=>[n,ae(o,r=>r.rate??0)]))}function Xr(e\
,t){return ei(e,ae(e.topics,({topic:n})=>t.get(n)??0))}var Za={tone:"warn",t\
ext:"Queue misses partitions"};function rf(e,t,n){let o=Yr(t??[],({log:a})=>\
rt(a)),r=Yr(n??[],({log:a})=>rt(a)),i=t!==void 0&&n!==void 0;return Array.fr\
om(Yr(e,a=>rt(a.name)),([a,l])=>{let[u]=l,d=u.rate===null?null:ae(l,y=>y.rat\
e??0),f=jh(o.get(a)??[]),p=r.get(a)??[],b=Xs(p,y=>y===a?l.length:1);return{n\
ame:a,id:u.id,rate:d,slowest:f,isChecked:i,partitions:l.length,records:ae(l,\
y=>y.endOffset-y.startOffset),hasHoles:l.some(tn),bytes:ae(l,y=>y.bytes),con\
cerns:[...Zr(...p),...b.length>0?[Za]:[],...f===void 0?[]:ei(f,d)]}})}functi\
on jh(e){return Array.from(Yr(e,({name:n})=>n).values(),n=>({...n[0],lag:ae(\
n,({lag:o})=>o),deleted:ae(n,({deleted:o=0})=>o)})).sort((n,o)=>o.deleted-n.\
deleted||o.lag-n.lag)[0]}function Yr(e,t){let n=new Map;for(let o of e){let \
r=t(o),i=n.get(r);i===void 0?n.set(r,[o]):i.push(o)}return n}var ni={retenti\
onBytes:{kind:"sizeLimit",since:2,format:Ot.logs},retentionMs:{kind:"ageLimi\
t",since:2,format:Ot.logs},keys:{kind:"switch",since:2,format:Ot.logs},compa\
ct:{kind:"switch",since:4,format:Ot.holes},compactAfterMs:{kind:"duration",s\
ince:4,format:Ot.holes},tombstoneMs:{kind:"duration",since:4,format:Ot.holes\
},localBytes:{kind:"sizeLimit",since:4,format:Ot.bucket},localMs:{kind:"ageL\
imit",since:4,format:Ot.bucket}},oi=Object.keys(ni),sf=oi.filter(e=>ni[e].ki\
nd==="switch"),af=oi.filter(e=>ni[e].kind!=="switch"),wv=oi.filter(e=>ni[e].\
format>Ot.logs);function lf(e,t=oi){let n=t.filter(o=>e[o]!==void 0);return \
Object.fromEntries(n.map(o=>[o,e[o]]))}function wr(e){return J(e,async(t,n)=\
>{let o=await t.json(V(["logs",e])),i=(await t.list(["logs"],{prefix:\`\${e}\
~\`})).filter(({name:a})=>rt(a)===e);return i.sort((a,l)=>st(a.name)-st(l.na\
me)),er([o,...i],n)})}function Xa(e,...t){return V(["groups","-",...t],{name\
:e})}function el(e){let{compactAfterMs:t,tombstoneMs:n}={...Uo,...e};return[\
["Compaction",e.compact===!0?"on":"off"],["Compact after",t===0?"no delay":m\
n(t)],["Tombstone retention",mn(n)]]}function uf({log:e,partitions:t,refusal\
:n}){let[o,r]=oe({count:0}),i=async()=>{let d=[];for(let p of t){let b=await\
 it(...cf(p,{waitMs:0}));d.push({...Re(await b.text()),log:p})}return r({cou\
nt:o.count+1,passes:d}),\`Started to compact \${t.length===1?"":\`all \${k(t\
.length)} partitions of \`}\${e.name}.\`},a=e.compact===!0,l=s(we,{change:i,\
refusal:n??(a?void 0:"Turn compaction on first."),children:"Compact now"}),u\
=[...el(e),...a?Ah(t):[]];return s(re,{id:"compaction",title:"Compaction",to\
ols:l,children:s("div",{class:"card-body",children:[s("p",{class:"note",chil\
dren:["Compaction keeps only the newest record of each key. Offsets don't ch\
ange."," ",s("a",{href:ne({tab:"settings"}),children:"Go to the settings"})]\
}),s(Pe,{as:"list",facts:u}),o.passes&&s($h,{first:o.passes},o.count)]})})}f\
unction Ah(e){let t=({startOffset:r,compactedOffset:i=0})=>Math.max(r,i),n=a\
e(e,r=>r.endOffset-t(r)),o=["Compacted up to",\`offset \${k(ae(e,t))}\`];ret\
urn[...e.length===1?[o]:[],["Not compacted yet",he(n,"record")]]}function cf\
({name:e,id:t},n){let o=JSON.stringify({...n,logId:t});return[V(["logs",e,"c\
ompaction"]),{method:"POST",body:o}]}function $h({first:e}){let[t,n]=oe(!1),\
o=J("passes",async(u,d=e)=>{let f=[...d];for(let[p,{log:b,offset:y,isDone:x}\
]of d.entries()){if(x)continue;let T=await u.json(...cf(b,{offset:y,waitMs:1\
e3}));if(f[p]={...T,log:b},!T.isDone)break}return f},{everyMs:200,isPaused:t\
}),r=o.value??e;!t&&r.every(u=>u.isDone)&&n(!0);let i=ae(r,({progress:u})=>u\
)/r.length,a=Ye(ae(r,({log:u})=>u.bytes)),l=Ye(ae(r,({bytes:u})=>u));return \
s(C,{children:[s("p",{id:"pass",role:"status",children:t?\`The pass has ende\
d. The size went from \${a} to \${l}.\`:"Compacting\\u2026"}),!t&&s("progres\
s",{"aria-label":"Compacted",value:i,max:1}),o.problem&&s(G,{of:o,what:"the \
progress"})]})}var df=Object.fromEntries(sf.map(e=>[e,!1])),Eh=Object.fromEn\
tries(af.map(e=>[e,0]));function ff(){let e={fields:ma,values:df},t=async o=\
>{let r=$n(o,"name");return await Zo(V(["logs",r]),Yn(o,e),\`The log \${r}\`\
),Xe(H(["logs",r])),\`Created the log \${r}.\`},n=s(C,{children:[s(ar,{title\
:"Name",name:"name"}),s(Un,{...e})]});return s(we,{form:{title:"Create a log\
",body:n,verb:"Create",submit:t},refusal:wt(void 0,"admin"),isPrimary:!0,chi\
ldren:"Create a log"})}function ri({topic:e}){let t=wr(e),n=wt(e,"admin"),o=\
t.value?.logs??[],[r]=o;if(r===void 0)return s(G,{of:t,what:"the settings"})\
;let{id:i,retentionMs:a,retentionBytes:l,keys:u}=r;return s(re,{id:"settings\
",title:"Settings",tools:s(C,{children:[s(Fh,{log:r,partitions:o,refusal:n})\
,s(Ih,{log:r,partitions:o,refusal:n})]}),children:s("div",{class:"card-body"\
,children:[s(mf,{log:r,partitions:o}),s(Pe,{as:"list",facts:[["Retention by \
age",a===0?"no limit":mn(a)],["Retention by size",l===0?"no limit":Ye(l)],["\
Index by key",u===!0?Vh(o):"off"],...el(r),...Pc(r,o),["Id",i]]})]})})}funct\
ion Vh(e){let t=ae(e,r=>r.endOffset-(r.indexedOffset??r.endOffset)),n=ae(e,(\
{indexBytes:r=0})=>r),o=n>0?\`on, \${Ye(n)} on disk\`:"on";return t>0?\`\${o\
}; this node still has to index \${he(t,"record")}\`:o}function mf({log:e,pa\
rtitions:t}){return t.length===1?null:s("p",{children:["These settings apply\
 to each of the ",k(t.length)," partitions of the topic"," ",S(e.name),"."]}\
)}function Fh({log:e,partitions:t,refusal:n}){let{name:o,id:r}=e,i={...df,..\
.Eh,...Uo,...lf(e)},a={fields:ma,values:i},l=async d=>{let f=JSON.stringify(\
Yn(d,a));return f==="{}"?"Nothing was changed.":(await it(V(["logs",o,"curso\
rs"],{logId:r})).catch(ho),await Ue(V(["logs",o]),{method:"PUT",body:f}),\`C\
hanged the settings of \${t.length===1?"":\`all \${k(t.length)} partitions o\
f \`}\${o}.\`)},u=s(C,{children:[s(mf,{log:e,partitions:t}),s(Un,{...a}),s("\
p",{class:"note",children:"A lower retention deletes the older records perma\
nently. So does compaction, with all but the newest record of each key. Reco\
rds beyond the local retention stay only in the bucket, if there is one."})]\
});return s(we,{form:{title:\`Change the settings of \${S(o)}\`,body:u,verb:\
"Save",submit:l},refusal:n,label:"Change the settings",children:"Change"})}f\
unction Ih({log:{name:e,id:t},partitions:n,refusal:o}){let r=n.length===1?"l\
og":"topic",i=n.length===1?"":\`all \${k(n.length)} partitions with \`,a=ae(\
n,d=>d.endOffset-d.startOffset),l=async()=>(await Ue(V(["logs",e],{id:t}),{m\
ethod:"DELETE"}),Xe(H([]),"replace"),\`Deleted the \${r} \${e}.\`),u=s("p",{\
children:["This deletes ",i,Cs(n),he(a,"record"),", and the ",r,"'s cursors,\
 queues and schedules. You can't undo it."]});return s(we,{change:l,refusal:\
o??(t===0?"The default log can't be deleted.":void 0),question:{title:\`Dele\
te the \${r} \${S(e)}?\`,body:u,verb:"Delete",name:e},isDangerous:!0,childre\
n:["Delete the ",r]})}var si="proglog-job";function ii({attempt:e,addedAtMs:\
t,startedAtMs:n,endedAtMs:o},r){if(n===void 0)return{waitMs:null,runMs:null}\
;let i=r?.endedAtMs??(e===1?t:void 0);return{waitMs:i===void 0?null:Math.max\
(0,n-i),runMs:Math.max(0,o-n)}}function pf({timestampMs:e,headers:t},{offset\
:n,endedAtMs:o},r){return e>o&&t?.[si]!==\`\${r}/\${n}\`}var tl=2e4,qh=2e3,H\
h=12*2**20;async function hf(e,{queueId:t,fromMs:n,toMs:o},r){let i=\`timest\
amp:\${new Date(n).toISOString()}\`,{messages:a,startOffset:l,endOffset:u}=R\
e(await e({from:i,limit:1})),d=a[0]?.offset??u,f=Math.max(d,u-tl),p=r!==void\
 0&&r.next<=u?r:void 0,b=p?.held.filter(({offset:M})=>M>=f)??[],y=Math.max(f\
,p?.next??0);for(let M=Hh;y<u&&M>0;){let O=await e({from:y,limit:Math.min(qh\
,u-y)}),_=Re(O);if(_.next<=y)break;b.push(..._.messages.map(j=>Jh(j,t))),[y,\
M]=[_.next,M-O.length]}let x=b.at(-1)?.atMs??o,T=f>d||y<u?"limit":f===l?"sta\
rt":void 0;return{held:b,next:y,gap:T,fromMs:T===void 0?n:b[0]?.atMs??o,toMs\
:y<u?x:Math.max(x,o)}}function Jh({offset:e,timestamp:t,headers:n,message:o}\
,r){let{error:i,worker:a,result:l,...u}=Object(o),d=n?.[si]===\`\${r}/\${u.o\
ffset}\`;return{offset:e,atMs:Date.parse(t),...d&&Number.isFinite(u.endedAtM\
s)&&{event:u}}}function yf({held:e,fromMs:t,toMs:n},{spanMs:o,stepMs:r}){let\
 i=Math.floor((n-o)/r)*r,a=Array.from({length:o/r+1},()=>[]),l=new Map;for(l\
et{atMs:f,event:p}of e){if(p===void 0)continue;let b=ii(p,l.get(p.offset));a\
[Math.floor((f-i)/r)]?.push({outcome:p.outcome,...b}),l.set(p.offset,p)}let \
u=a.flat();if(u.length===0)return;let d=f=>({total:f(u),points:a.map((p,b)=>\
{let y=i+b*r;return{atMs:y,values:y+r<=t?[null,null]:f(p)}})});return{ends:d\
(f=>[f.filter(({outcome:p})=>p==="done").length,f.filter(({outcome:p})=>p===\
"retry"||p==="dead").length]),waiting:d(f=>gf(f.flatMap(({waitMs:p})=>p??[])\
)),running:d(f=>gf(f.flatMap(({runMs:p})=>p??[])))}}function gf(e){return e.\
sort((t,n)=>t-n),[.5,.95].map(t=>e[Math.ceil(t*e.length)-1]??null)}var ai={h\
our:{spanMs:36e5,stepMs:6e4,step:"minute"},day:{spanMs:864e5,stepMs:18e5,ste\
p:"half hour"}},bf={keys:!0,retentionMs:7*ai.day.spanMs},Qh=[["Done","green"\
],["Failed","red"]],zh=[["Median","blue"],["p95","amber"]];function wf({queu\
e:e,log:t}){let n=te.value.query.period==="day"?"day":"hour",{spanMs:o,step:\
r}=ai[n],i=J(\`\${t} \${n}\`,async(f,p)=>{let b=async x=>f.text(V(["logs",t,\
"data"],{...x,consistency:"local"})),y=Ru();return hf(b,{queueId:e.id,fromMs\
:y-o,toMs:y},p)},{everyMs:5e3,everyMsMax:12e4}),a=i.value,l=Jt(()=>a&&yf(a,a\
i[n]),[a]),u=\`the last \${n}\`,d={period:u,lines:zh,format:He};return a===v\
oid 0&&i.problem?s(G,{of:i,what:"the events"}):s("div",{id:"trends",children\
:[s("div",{class:"row",children:[s("nav",{class:"switch","aria-label":"Perio\
d of the plots",children:Object.keys(ai).map(f=>s("a",{href:ne({period:f}),"\
aria-current":f===n?"true":void 0,children:["Last ",f]}))}),s("span",{class:\
"note",children:[a===void 0&&"Loading\\u2026",a&&!l&&a.gap!=="limit"&&\`No e\
vents in \${u}.\`,l&&a?.gap==="start"&&\`The oldest event is from \${Dn(a.fr\
omMs)}. \`,l&&\`Each point is one \${r}. Waiting includes delays and backoff\
.\`]})]}),s(G,{of:i,what:"the events"}),a?.gap==="limit"&&s("p",{class:"noti\
ce warn",children:[s("strong",{children:["This doesn't cover the whole ",n,"\
."]})," The page reads at most"," ",k(tl)," events of the log ",S(t),". It h\
as those from"," ",Dn(a.fromMs)," to ",Dn(a.toMs),"."]}),l&&s("div",{class:"\
trio",children:[s(yn,{title:"Attempts",period:u,lines:Qh,format:Qt,...l.ends\
}),s(yn,{title:"Waiting",...d,...l.waiting}),s(yn,{title:"Running",...d,...l\
.running})]})]})}function li(e){return s("div",{id:"events-offer",class:"row\
",children:[s("span",{class:"note",children:"With events, you see each job's\
 attempts, and plots of the last hour and day."}),s(Wh,{...e})]})}async func\
tion vf({log:e,name:t,id:n},o){let r=JSON.stringify({id:n,events:o});await U\
e(V(["logs",e,"queues",t]),{method:"PUT",body:r})}function Wh({queue:e,refus\
al:t}){let n=async r=>{let i=$n(r,"events"),a=V(["logs",i]);return await it(\
a).catch(async l=>ht(l).code==="unknown-log"?Zo(a,bf,\`The log \${i}\`):ho(l\
)),await vf(e,i),\`From now on, each attempt has an event in the log \${i}.\`\
},o=s(C,{children:[s("p",{children:"The end of each attempt appends a record\
 to another log. Earlier attempts get none."}),s("label",{children:["Log for\
 the events",s("input",{name:"events",type:"text",required:!0,spellcheck:!1,\
autocapitalize:"off",defaultValue:\`\${e.log.replace(/[^\\w.-]/g,"-")}-event\
s\`})]}),s("p",{class:"note",children:["It needs an index by key. A missing \
log is created, and keeps its records for"," ",He(bf.retentionMs),". That ne\
eds the admin permission."]})]});return s(we,{form:{title:"Turn on events",b\
ody:o,verb:"Turn on",submit:n},refusal:t,children:"Turn on events"})}functio\
n _f({queue:e,refusal:t}){return s(we,{change:async()=>vf(e,null).then(()=>"\
Turned off the events."),question:{title:"Turn off events?",body:s("p",{chil\
dren:"Later attempts get no event. The log keeps the events that it has."}),\
verb:"Turn off"},refusal:t,children:"Turn off events"})}var Bh=20,{events:j_\
,...xf}={...ec,...ca};function ui(e){let t={fields:pa,values:xf},n=async r=>\
{let[i,a]=[e.log?.name??$n(r,"log"),$n(r,"name")],l=fe(r,"from"),u=l==="offs\
et"?Number(fe(r,"offset")):l,d=["logs",i,"queues",a],f={...Yn(r,t),from:u,lo\
gId:e.log?.id};return await Zo(V(d),f,\`The queue \${a}\`),Xe(H(d)),\`Create\
d the queue \${a}.\`},o=s(C,{children:[s(Gh,{...e}),s(ar,{title:"Name",name:\
"name"}),s(Uh,{}),s(Un,{...t})]});return s(we,{form:{title:"Create a queue",\
body:o,verb:"Create",submit:n},refusal:wt(e.log?.name),isPrimary:e.log===voi\
d 0,children:"Create a queue"})}function Gh({log:e,logs:t}){let[n,o]=oe(""),\
r=e??t.find(({name:a})=>a===n.trim()),i=t.filter(({name:a})=>a.includes(n)).\
slice(0,Bh);return s(C,{children:[e===void 0&&s("label",{children:["Log",s("\
input",{name:"log",list:"log-names",required:!0,spellcheck:!1,autocapitalize\
:"off",onInput:a=>o(a.currentTarget.value)})]}),s("datalist",{id:"log-names"\
,children:i.map(({name:a})=>s("option",{value:a}))}),r?.partitions!==void 0&\
&s("p",{class:"notice warn",role:"status",children:["The queue gets only the\
 records of partition ",st(r.name),". The topic"," ",S(rt(r.name))," has ",k\
(r.partitions)," partitions, and each needs its own queue."]})]})}function U\
h(){let[e,t]=oe(!1);return s("div",{class:"settings",children:[s("label",{ch\
ildren:["First job",s("select",{name:"from",onChange:n=>t(n.currentTarget.va\
lue==="offset"),children:[s("option",{value:"earliest",children:"the oldest \
record"}),s("option",{value:"latest",children:"the next new record"}),s("opt\
ion",{value:"offset",children:"at an offset"})]})]}),e&&s("label",{children:\
["Offset",s("input",{name:"offset",type:"number",min:0,required:!0})]})]})}f\
unction kf(e){let{queue:t}=e,{only:n,activeMax:o,startsMax:r,startsPerMs:i}=\
{...ca,...t},a=\`\${k(r)} in \${He(i)}\`,l=s(C,{children:[s(Kh,{...e}),t.eve\
nts!=null&&s(_f,{...e}),s(Yh,{...e})]});return s(re,{id:"settings",title:"Se\
ttings",tools:l,children:s("div",{class:"card-body",children:s(Pe,{as:"list"\
,facts:[["Attempts",k(t.attempts)],["Initial backoff",He(t.backoffMs)],["Max\
imum backoff",He(t.backoffMsMax)],["Lease",He(t.leaseMs)],["Dead job retenti\
on",He(t.deadMs)],["Order",t.order==="key"?"by key":"none"],["Jobs run per k\
ey",n==="newest"?"only the newest":"all"],["Concurrency limit",o===0?"no lim\
it":k(o)],["Rate limit",r===0?"no limit":a],["Priorities",t.priorities===!0?\
"on":"off"],["Events",t.events==null?"off":s("a",{href:H(["logs",t.events]),\
children:S(t.events)})],["Id",t.id]]})})})}function Kh({queue:e,refusal:t}){\
let{log:n,name:o,id:r,workers:i,events:a,...l}=e,u={fields:pa,values:{...xf,\
...l}},d=async p=>{let b=Yn(p,u);if(Object.keys(b).length===0)return"Nothing\
 was changed.";let y=JSON.stringify({...b,id:r});return await Ue(V(["logs",n\
,"queues",o]),{method:"PUT",body:y}),\`Changed the settings of \${o}.\`},f=s\
(Un,{...u});return s(we,{form:{title:\`Change the settings of \${S(o)}\`,bod\
y:f,verb:"Save",submit:d},refusal:t,label:"Change the settings",children:"Ch\
ange"})}function Yh({queue:e,refusal:t}){let{log:n,name:o,id:r,waiting:i,act\
ive:a,delayed:l,dead:u}=e,d=async()=>(await Ue(V(["logs",n,"queues",o],{id:r\
}),{method:"DELETE"}),Xe(H(["logs",n],{tab:"queues"}),"replace"),\`Deleted t\
he queue \${o}.\`),f=s("p",{children:["The queue has ",he(i+a+l+u,"unfinishe\
d job"),". The records stay in the log ",S(n),". A worker that starts later \
may create the queue again, and then gets jobs that were already done."]});r\
eturn s(we,{change:d,refusal:t,question:{title:\`Delete the queue \${S(o)}?\`\
,body:f,verb:"Delete",name:o},isDangerous:!0,children:"Delete the queue"})}v\
ar Zh={tone:"plain",text:"Still counting"},Sf=[["Waiting",({waiting:e})=>e],\
["Active",({active:e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>\
e],["Done",({done:e})=>e],["Workers",({workers:e})=>e.length]];function Xh(e\
){let t=n=>Zr(n).concat(e.has(n)?Za:[]);return[{title:"Name",cell:({log:n,na\
me:o})=>s(C,{children:[s("a",{href:H(["logs",n,"queues",o]),children:S(o)}),\
s("span",{class:"sub",children:S(n)})]}),rank:({name:n})=>n},{title:"Status"\
,kind:"wide",cell:n=>s(nn,{of:t(n).concat(n.counting?Zh:[])}),rank:n=>br(t(n\
))},...Sf.map(([n,o])=>({title:n,kind:"number",cell:r=>k(o(r)),rank:o}))]}fu\
nction es(e){let t=e===void 0?["queues"]:["logs",e,"queues"];return J(t.join\
("/"),async n=>n.list(t))}function nl(e){return Sf.map(([t,n])=>{let o=e&&ae\
(e,n);return[t,ge(o,k),t==="Dead"&&!!o&&"bad"]})}function Pf({logs:e}){let t\
=es();return s(C,{children:[s(Je,{title:"Queues",children:s(ui,{logs:e})}),s\
(Pe,{as:"tiles",facts:nl(t.value)}),s(ol,{queues:t,logs:e})]})}function ol(e\
){let{queues:t,logs:n=[],tools:o}=e,r=new Map(n.map(({name:a,partitions:l})=\
>[rt(a),l])),i=Xs(t.value??[],a=>r.get(a)??1);return s(C,{children:[s(G,{of:\
t,what:"the queues"}),s(_t,{title:"All queues",columns:Xh(new Set(i)),tools:\
o,rows:t.value,hasFailed:t.problem!==void 0,idOf:({id:a})=>a,textOf:({log:a,\
name:l})=>\`\${a}/\${l}\`,order:"Status",empty:"There are no queues. Create \
one, or start a worker."})]})}var Cf=({records:e})=>e,Mf=({slowest:e})=>e?.l\
ag??-1,ey=[{title:"Name",cell:({name:e,partitions:t})=>s(C,{children:[s("a",\
{href:H([t>1?"topics":"logs",e]),children:S(e)}),t>1&&s("span",{class:"sub",\
children:he(t,"partition")})]}),rank:({name:e})=>e},{title:"Status",kind:"wi\
de",cell:({concerns:e,isChecked:t})=>t||e.length>0?s(nn,{of:e}):"\\u2013",ra\
nk:e=>br(e.concerns)*1e15+(e.concerns.length>0?Mf(e):0)},{title:"Records/s",\
kind:"number",cell:({rate:e})=>ge(e,Qt),rank:({rate:e})=>e??0},{title:"Recor\
ds",kind:"number",cell:e=>Ps(e.records,e.hasHoles),rank:Cf},{title:"Size",ki\
nd:"number",cell:({bytes:e})=>Ye(e),rank:({bytes:e})=>e},{title:"Slowest con\
sumer",kind:"long",cell:({slowest:e})=>e?s(ty,{cursor:e}):"\\u2013"},{title:\
"Lag",kind:"number",cell:({slowest:e})=>ge(e?.lag,k),rank:Mf}];function ty({\
cursor:e}){let{log:t,name:n,group:o}=e,r=o===void 0?H(["logs",t],{tab:"curso\
rs"}):H(["groups",o]);return s("a",{href:r,children:S(o??n)})}function Tf({l\
ogs:e}){let t=J("cursors",async u=>u.list(["cursors"]),{isPaused:e.value===v\
oid 0}),n=es(),o=Jt(()=>e.value&&rf(e.value.logs,t.value,n.value),[e.value,t\
.value,n.value]),r=t.value&&o?.filter(({concerns:u})=>u.length>0).length,i=t\
.value&&ae(t.value,u=>u.lag),a=o?.some(u=>u.hasHoles)===!0,l=n.value&&ae(n.v\
alue,u=>u.dead);return s(C,{children:[s(Je,{title:"Logs",children:s(ff,{})})\
,s(G,{of:e,what:"the logs"}),s(G,{of:t,what:"the cursors"}),s(G,{of:n,what:"\
the queues"}),s("div",{class:"summary",children:[s(Pe,{as:"tiles",facts:[["L\
ogs",ge(o?.length,k)],[Go(a),ge(o&&ae(o,Cf),k)],["Size",ge(o&&ae(o,({bytes:u\
})=>u),Ye)],["Need attention",ge(r,k),!!r&&"warn"],["Total lag",ge(i,k)],["D\
ead jobs",ge(l,k),!!l&&"bad"]]}),s(rl,{title:"Appends to all logs",of:e.valu\
e})]}),s(_t,{title:"All logs",columns:ey,rows:o,hasFailed:e.problem!==void 0\
,idOf:({id:u})=>u,textOf:({name:u,slowest:d})=>\`\${u} \${d?.group??d?.name?\
?""}\`,order:"Status",empty:"There are no logs that you may read."}),s(kc,{}\
)]})}function rl(e){let t=[["Records/s","blue"]];return s(yn,{title:e.title,\
lines:t,points:e.of?.points,format:Qt})}var ny=1e3,oy=5e3;function Rf(e){let\
{status:t}=e,n=Hr(t===void 0);if(t===void 0)return s(Je,{title:"Cluster"});l\
et{tone:o,title:r,text:i}=Ls(t),a=t.readOnly||t.leader===null;return s(C,{ch\
ildren:[s(Je,{title:"Cluster",children:s("span",{class:"note",children:["Id \
",s("code",{children:t.clusterId??"none yet"})]})}),s("p",{id:"verdict",clas\
s:\`notice \${o}\`,children:[s("strong",{children:[r,"."]})," ",S(i)]}),s(Pe\
,{as:"tiles",facts:[["Leader",S(t.leader?.name??"none")],["Writes",a?"refuse\
d":"accepted",a&&"bad"],["Term",k(t.term)],["Commit index",k(t.commitIndex)]\
,["Applied index",k(t.appliedIndex)],["Default log's end",k(t.endOffset)]]})\
,s(sy,{status:t}),s("div",{class:"pair",children:[s(rl,{title:"Appends to al\
l logs",of:e.logs.value}),s(ay,{status:t})]}),s(Sc,{of:n}),s(Jr,{findings:n?\
.findings??[]})]})}var ci=({node:e},t)=>t===e.id&&e.name===Yo.value;function\
 Nf(e){let t=zu(e.httpAddr,location);return t===void 0?s(C,{children:S(e.nam\
e)}):s("a",{href:t,children:S(e.name)})}function sl(e){return e!==null?s(C,{\
children:k(e)}):s("span",{class:"note",children:"unknown"})}var ry=[{title:"\
Role",cell:({role:e,voter:t})=>s(C,{children:[s("span",{class:\`chip \${e}\`\
,children:e}),s("span",{class:"sub",children:t?"voter":"no vote"})]})},{titl\
e:"Health",cell:({alive:e,lastContactMs:t,fitness:n="fit"})=>s(C,{children:[\
s(Ne,{tone:e?"good":"bad",children:e?"reachable":"unreachable"}),n!=="fit"&&\
s("b",{class:"sub warn",children:["Not fit to lead: ",S(n)]}),s("span",{clas\
s:"sub",children:t===null?"":t===0?"now":\`\${He(t)} ago\`})]})},{title:"Lag\
 in entries",kind:"number",cell:({lag:e})=>(e??0)<ny?sl(e):s("b",{class:"war\
n",children:sl(e)})},{title:"Match index",kind:"number",cell:({matchIndex:e}\
)=>sl(e)},{title:"gRPC address",cell:({rpcAddr:e})=>s("code",{children:S(e)}\
)}];function sy({status:e}){let{members:t,node:n,leader:o,source:r}=e,i=\`As\
 only \${S(n.name)} sees them, because it has no contact with a leader\`,a=r\
==="leader"?"As the leader sees them":i,l=ci(e,o?.id)?"As this node, the lea\
der, sees them":a;return s(re,{id:"members",title:"Members",tools:s("span",{\
class:"note",children:l}),children:s(et,{title:"Members",columns:[{title:"Me\
mber",cell:d=>{let f=Object.entries(d.tags??{}).map(p=>p.join("="));return s\
(C,{children:[ci(e,d.id)?S(d.name):s(Nf,{...d}),ci(e,d.id)&&s("span",{class:\
"note",children:" this node"}),s("code",{class:"sub",children:S([d.httpAddr,\
...f].join(" "))})]})}},...ry],rows:t.toSorted((d,f)=>d.name.localeCompare(f\
.name,"en",{numeric:!0})),idOf:({id:d})=>d,empty:"This node doesn't belong t\
o a cluster yet."})})}function iy(e,t){let n={atMs:Ge.wallNow(),histogram:ju\
(e)},{samples:o=[],points:r}=t??{},i=o.filter(u=>u.atMs>=n.atMs-oy),a=i[0]??\
o.at(-1),l=[.5,.99].map(u=>Au(a?.histogram,n.histogram,u)).map(u=>u&&u*1e3);\
return{samples:[...i,n],points:yo(r,{atMs:n.atMs,values:l})}}function ay({st\
atus:e}){let{leader:t}=e,n=ci(e,t?.id),{value:o,problem:r}=J("metrics",async\
(a,l)=>iy(await a.text("metrics"),l),{hasRates:!0,weight:4,isPaused:!n});ret\
urn s(yn,{title:"Append latency",lines:[["p50","blue"],["p99","amber"]],poin\
ts:o?.points,format:He,children:[n?r?.message??"Appends that this node answe\
red, estimated from buckets.":"Only the leader measures appends.",!n&&t&&s(C\
,{children:[" See ",s(Nf,{...t}),"."]})]})}var Of=5,ly={stable:"good",rebala\
ncing:"warn",empty:"plain"};function il(e=""){return J(e,async t=>t.list(["g\
roups"],{topic:e}))}function al({state:e}){return s(Ne,{tone:ly[e],children:\
e})}function Lf({logs:e}){return s(C,{children:[s(Je,{title:"Consumer groups\
"}),s(ll,{groups:il(),logs:e})]})}function ll(e){let{groups:t}=e,n=ti(e.logs\
);return s(C,{children:[s(G,{of:t,what:"the groups"}),s(_t,{title:"All consu\
mer groups",columns:[{title:"Name",cell:({name:r})=>s("a",{href:H(["groups",\
r]),children:S(r)}),rank:({name:r})=>r},{title:"Status",kind:"wide",cell:r=>\
s(nn,{of:Xr(r,n)}),rank:r=>br(Xr(r,n))},{title:"State",cell:({state:r})=>s(a\
l,{state:r})},{title:"Members",kind:"number",cell:({memberCount:r})=>k(r),ra\
nk:({memberCount:r})=>r},{title:"Lag",kind:"number",cell:r=>s(rr,{...r}),ran\
k:({lag:r})=>r},{title:"Topics",kind:"long",cell:({topics:r})=>s(uy,{topics:\
r})}],rows:t.value,hasFailed:t.problem!==void 0,idOf:({name:r})=>r,textOf:({\
name:r,topics:i})=>[r,...i.map(({topic:a})=>a)].join(" "),order:"Status",emp\
ty:"There are no groups. A group appears when a Kafka consumer joins it."})]\
})}function uy({topics:e}){let t=e.length-Of;return s("span",{class:"row",ch\
ildren:[e.slice(0,Of).map(({topic:n})=>s("a",{href:H(["topics",n]),children:\
S(n)})),t>0&&s("span",{class:"note",children:["and ",k(t)," more"]}),e.lengt\
h===0&&"\\u2013"]})}function Df(e){let t=Xa(e.name),n=J(t,async i=>i.json(t)\
),o=n.problem?.code==="unknown-cursor",r=o?void 0:n.value;return s(C,{childr\
en:[s(Je,{title:e.name,above:[["Consumer groups",H(["groups"])]],beside:r&&s\
(nn,{of:Xr(r,ti(e.logs))})}),s(G,{of:o?{problem:n.problem}:n,what:"this grou\
p"}),r&&s(cy,{group:r})]})}function cy({group:e}){let{state:t,memberCount:n,\
topics:o,partitions:r,lag:i,deleted:a=0}=e,l=te.value.query.tab==="members"?\
"members":"lag";return s(C,{children:[s(Pe,{as:"tiles",facts:[["State",s(al,\
{state:t})],["Members",k(n)],["Topics",k(o.length)],["Partitions",k(r.length\
)],["Lag",k(i)],["Deleted unread",k(a),a>0&&"bad"]]}),s(Gn,{current:l,tabs:[\
["lag","Lag"],["members","Members",k(n)]]}),l==="lag"&&s(dy,{group:e}),l==="\
lag"&&s(fy,{group:e}),l==="members"&&s(my,{group:e})]})}function dy({group:e\
}){let t=wt();return s(re,{id:"topics",title:"Topics",children:s(et,{title:"\
Topics",columns:[{title:"Topic",cell:({topic:o})=>s("a",{href:H(["topics",o]\
),children:S(o)})},{title:"Lag",kind:"number",cell:({lag:o})=>k(o)},{title:"\
Actions",kind:"actions",cell:({topic:o})=>s(gy,{group:e,topic:o,refusal:t})}\
],rows:e.topics,idOf:({topic:o})=>o,empty:"The group hasn't read a topic yet\
."})})}function fy({group:e}){let t=new Map(e.members.map(o=>[o.id,o]));retu\
rn s(_t,{title:"Partitions",columns:[{title:"Name",cell:({topic:o,partition:\
r,log:i,offset:a})=>s(C,{children:[s("a",{href:H(["logs",i],{from:a??""}),ch\
ildren:["Partition ",r]}),s("span",{class:"sub",children:S(o)})]}),rank:({to\
pic:o,partition:r})=>\`\${o} \${r}\`},{title:"Offset",kind:"number",cell:({o\
ffset:o})=>ge(o,k)},{title:"End offset",kind:"number",cell:({endOffset:o})=>\
k(o)},{title:"Lag",kind:"number",cell:o=>s(rr,{...o}),rank:({lag:o})=>o??-1}\
,{title:"Member",kind:"long",cell:({member:o})=>S(t.get(o??"")?.clientId||(o\
??"\\u2013"),200)},{title:"Last moved",kind:"tight",cell:({movedAt:o})=>o===\
null?"\\u2013":s(vt,{at:o})}],rows:e.partitions,idOf:({log:o})=>o,textOf:({l\
og:o,member:r})=>\`\${o} \${r??""}\`,order:"Name",empty:"The group has no pa\
rtitions."})}function my({group:e}){let t=new Map;for(let{member:i,lag:a}of \
e.partitions)t.set(i,(t.get(i)??0)+(a??0));let n=({id:i})=>t.get(i)??0;retur\
n s(_t,{title:"Members",columns:[{title:"Name",cell:({clientId:i,instanceId:\
a,id:l})=>s(C,{children:[S(a??i,200)," ",s("span",{class:"sub",children:S(l,\
300)})]}),rank:({clientId:i,instanceId:a})=>a??i},{title:"Host",kind:"tight"\
,cell:({host:i})=>s("code",{children:S(i,100)})},{title:"Lag",kind:"number",\
cell:i=>k(n(i)),rank:n},{title:"Partitions",kind:"long",cell:i=>s(py,{...i})\
}],rows:e.members,idOf:({id:i})=>i,textOf:({id:i,clientId:a,instanceId:l,hos\
t:u})=>[i,a,l,u].join(" "),order:"Name",empty:e.memberCount>0?"You may not r\
ead all topics of the members, so they aren't shown.":"The group has no memb\
ers."})}function py({assigned:e}){return s(C,{children:[e.map(({topic:t,part\
itions:n})=>s("div",{children:[S(t,249),": ",n.join(", ")]})),e.length===0&&\
"none"]})}function gy(e){let{group:t,topic:n,refusal:o}=e,r=async l=>{let u=\
fe(l,"to"),d=u==="time"?Math.max(0,new Date(fe(l,"time")).getTime()):u,f=JSO\
N.stringify({topic:n,to:d}),p=await Ue(Xa(t.name,"reset"),{method:"POST",bod\
y:f}),{partitions:b}=Re(await p.text()),y=k(ae(b,x=>x.lag));return\`Reset \$\
{he(b.length,"partition")} of \${n}. The lag is \${y} now.\`},i="The group h\
as members. Stop them first.",a=\`Reset the group \${S(t.name)}?\`;return s(\
we,{form:{title:a,body:s(hy,{topic:n}),verb:"Reset",submit:r},refusal:o??(t.\
memberCount>0?i:void 0),label:\`Reset in \${S(n)}\`,children:"Reset"})}funct\
ion hy({topic:e}){let[t,n]=oe(!1);return s(C,{children:[s("p",{children:["Th\
is moves the group in all partitions of the topic ",S(e),". If you move it b\
ack, it gets records again. If you move it forward, it skips records."]}),s(\
"label",{children:["Move to",s("select",{name:"to",onChange:o=>n(o.currentTa\
rget.value==="time"),children:[s("option",{value:"earliest",children:"the ol\
dest record"}),s("option",{value:"latest",children:"the end"}),s("option",{v\
alue:"time",children:"the first record from a time on"})]})]}),t&&s("label",\
{children:["Time (",zt,")",s("input",{name:"time",type:"datetime-local",step\
:1,max:"9999-12-31T23:59",required:!0})]})]})}var jf=\`
--
\`;function Po(e){let t=e?.lastIndexOf(jf)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+jf.length)}}function ts({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],a=o.findLast(u=>u.startsWit\
h("caused by ")),l=n.includes(i)?n:\`\${n} \${r}\`;return a===void 0||a.ends\
With(n)?l:\`\${l}, \${a}\`}function Af(e,t){let n=Po(e),o=n.errorDetails?.sp\
lit(\`
\`).filter(r=>r.startsWith("caused by "));return[n.error??"",ts(n),...o??[]]\
.some(r=>r.includes(t))}var $f=10,yy={done:"good",retry:"warn",dead:"bad",fa\
iled:"bad"};function Ef(e){let{log:t,offset:n}=e,o=["logs",t.name,"queues"],\
r=V(o,{logId:t.id,limit:$f}),i=J(\`\${r} \${n}\`,async l=>{let{queues:u,next\
:d}=await l.json(r),f=u.map(async({name:p,id:b})=>{let y=await l.json(V([...\
o,p,"jobs",\`\${n}\`],{id:b}));return{name:p,job:y}});return{jobs:await Prom\
ise.all(f),hasMore:d!==null}}),a=(i.value?.jobs??[]).map(({name:l,job:u})=>[\
S(l),s(by,{job:u,link:H([...o,l,"jobs",\`\${n}\`])})]);return s(C,{children:\
[s(G,{of:i,what:"its jobs"}),a.length>0&&s("div",{class:"card-body",id:"reco\
rd-jobs",children:[s("h3",{children:"Jobs, by queue"}),s(Pe,{as:"list",facts\
:a}),i.value?.hasMore&&s("p",{class:"note",children:["These are the first ",\
$f," queues."]})]})]})}function di({word:e}){return s(Ne,{tone:yy[e]??"plain\
",children:S(e,20)})}function by({job:e,link:t}){let{state:n,outcome:o="unkn\
own",attempt:r,atMs:i=0,worker:a,error:l}=e,u=o==="unknown"?n:o,d=[u==="fini\
shed"&&"outcome unknown",r>0&&he(r,"attempt"),n==="delayed"&&\`until \${Nt(i\
)}\`,a!==void 0&&\`at \${S(a)}\`];return s(C,{children:[s("a",{href:t,childr\
en:s(di,{word:u})})," ",s("span",{class:"note",children:d.filter(Boolean).jo\
in(", ")}),l!==null&&s("div",{children:s("code",{class:"error",children:S(ts\
(Po(l)))})})]})}var Mo={row:300,card:2e4},fi=4096,Vf=200;function Co({record\
:e,max:t=80}){let{key:n,keyBytes:o}=e;return o!==void 0?s(cl,{base64:o,max:t\
/4}):n===void 0||n===""?s("span",{class:"note",children:n===""?"empty":"\\u2\
013"}):s("code",{children:ul(n,t)})}function ul(e,t){return S(e,t)+(e.length\
>t?"\\u2026":"")}function cl({base64:e,max:t}){return s(C,{children:[s(Ne,{c\
hildren:"bytes"})," ",s("code",{children:Cu(e,t)})]})}function Cn({record:e}\
){let{message:t,form:n}=e;if(e.isRemoved)return s(Ne,{tone:"warn",children:"\
removed"});if(Dr(e))return s(Ne,{tone:"warn",children:"key erased"});if(n===\
"null")return s(Ne,{children:"no value"});if(n==="bytes")return s(cl,{base64\
:t,max:16});if(t==="")return s("span",{class:"note",children:"empty"});let o\
=t.length-Mo.row;return s(C,{children:[s("code",{class:"preview",children:S(\
t,Mo.row)}),o>0&&s("span",{class:"note",children:he(o,"more character")})]})\
}function mi(e){let{log:t,offset:n}=e,o=Er(t,{offset:n}),r=J(o,async f=>Ko(a\
wait f.text(o)),{everyMs:1/0}),i=J(o,Iu(t,n),{everyMs:1/0,isPaused:!tn(t)}),\
[a,l]=i.value??[n-1,n+1],u=ze(null);Ke(()=>{let f=document.activeElement;ret\
urn()=>{f instanceof HTMLElement&&f.focus({preventScroll:!0})}},[]),Ke(()=>{\
u.current?.contains(document.activeElement)||u.current?.focus()},[n]);let d=\
s(Oe,{to:ne({record:"",as:""}),children:"Close"});return s("div",{class:"bes\
ide",ref:u,tabIndex:-1,children:s(re,{id:"record",title:\`Record \${k(n)}\`,\
tools:d,children:[s("div",{class:"toolbar steps",children:[s(Oe,{to:a>=t.sta\
rtOffset&&ne({record:a}),children:"Previous"}),s(Oe,{to:l<t.endOffset&&ne({r\
ecord:l}),children:"Next"}),s(Oe,{to:t.endOffset>0&&ne({record:t.endOffset-1\
}),children:"Newest"})]}),s(G,{of:r,what:"this record"}),r.value&&s(ns,{reco\
rd:r.value,path:o}),r.value&&s(Ef,{log:t,offset:n})]})})}function ns({record\
:e,path:t}){if(e.isRemoved)return s("div",{class:"card-body",children:s("p",\
{children:[s(Cn,{record:e})," Compaction or an erasure has removed this reco\
rd. No other record ever gets its offset."]})});let{timestamp:n,producedAtMs\
:o,form:r,message:i,headers:a={}}=e,l=Object.entries(a).map(([p,b])=>({name:\
p,value:b})),u=e.headerList??l,d=[["Time",s(vt,{at:n})]];o!==void 0&&d.push(\
["Producer's time",Nt(o)]),d.push(["Key",s(Co,{record:e,max:Mo.card})]);let \
f=r==="bytes"?Ye(atob(i).length):he(i.length,"character");return d.push(["Va\
lue",r==="null"?s(Cn,{record:e}):\`\${r}, \${f}\`]),s("div",{class:"card-bod\
y",children:[s(Pe,{as:"list",facts:d}),Dr(e)&&s("p",{class:"note",children:"\
This is the tombstone of an erasure, which removes the key's earlier records\
. Later, it is removed too."}),u.length>0&&s("h3",{children:"Headers"}),u.le\
ngth>0&&s(Pe,{as:"list",facts:u.slice(0,Vf).map(wy)}),r!=="null"&&s(vy,{reco\
rd:e,path:t}),s("p",{class:"note",children:[i.length>Mo.card||u.length>Vf?"T\
his is only a part. ":"",s("a",{href:t,onClick:Os,children:"Show all as JSON\
"})]})]})}function wy({name:e,value:t,encoding:n}){let o=ul(e,1e3);return t=\
==null?[o,s(Ne,{children:"no value"})]:n==="base64"?[o,s(cl,{base64:t,max:fi\
})]:[o,s("code",{children:ul(t,Mo.card)})]}function vy({record:e,path:t}){le\
t{message:n,form:o}=e,r=Jt(()=>o==="bytes"?void 0:Su(n,Mo.card),[e]),i=[...r\
?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],a=i.find(d=>d===te.value.qu\
ery.as)??i[0],l={Accept:"application/octet-stream"},u=J(t,async d=>{let f=aw\
ait d.blob(t,{headers:l}),p=Pu(new Uint8Array(await f.slice(0,fi).arrayBuffe\
r()));return f.size>fi?\`\${p}
\${he(f.size-fi,"more byte")}\`:p},{everyMs:1/0,isPaused:a!=="Bytes"});retur\
n s(C,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(d=>s("a",{href:ne({as:d}),"aria-current":d===a?"true":void 0,ch\
ildren:d}))}),s(G,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group",\
"aria-label":"Value",class:a==="Bytes"?"dump":"",children:[a==="JSON"&&r?.ma\
p(({kind:d,text:f})=>s("span",{class:d,children:S(f)})),a==="Text"&&S(n,Mo.c\
ard),a==="Bytes"&&u.value]})]})}var _y=1440*60*1e3;var vk={attempts:ir.attem\
pts.range,backoffMs:ir.backoffMs.range,leaseMs:ir.leaseMs.range,delayMs:{min\
imum:0,maximum:366*_y},max:{minimum:0,maximum:1e3},concurrency:{minimum:0,ma\
ximum:1e3},waitMs:{minimum:0,maximum:6e4},waitedMs:{minimum:0,maximum:2**32-\
1},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var Ff={dela\
yMs:"proglog-delay-ms",runAt:"proglog-run-at"};var xy=[...Object.values(Ff),\
tc,"traceparent","tracestate"];function If(e){let{message:t,form:n,key:o,isR\
emoved:r,keyBytes:i,headerList:a}=e,l=Object.entries(e.headers??{}).filter((\
[f])=>!xy.includes(f));if(!((r??i??a)===void 0&&(n==="JSON"||n==="text"&&!t.\
includes("\\r"))&&(o===void 0||/^.+$/.test(o))&&l.every(([f,p])=>/^[^\\s:]+$\
/.test(f)&&/^(\\S.*)?$/.test(p))))return;let d=l.map(f=>f.join(": ")).join(\`
\`);return{message:t,form:n==="JSON"?n:"Text",key:o??"",headers:d}}var ky={n\
ot_applied:"Nothing was appended.",unknown:"It may have been appended. It's \
safe to press Append again: nothing is appended twice.",applied:"It was appe\
nded."},Sy="The log was deleted and created again. To append to it, open thi\
s form again.";function qf(e){let[t]=oe(e.log),n=e.refusal??(t.id===e.log.id\
?void 0:Sy),o=ze(null),r=ze(void 0),[i,a]=oe(void 0),l=d=>o.current?.querySe\
lector(\`[name=\${d}]\`)?.focus();Pn(()=>l("message"),[]);let u=async()=>{if\
(o.current===null||n!==void 0||i==="busy")return;let d=fl(o.current);if(type\
of d!="string"){l(d.field),a(s("p",{class:"fault",children:S(d.fault)}));ret\
urn}a("busy"),r.current=ml(d,r.current);let{said:f,isAppended:p}=await My(t,\
r.current);p&&(r.current=void 0),a(f),bo()};return s(re,{id:"append",title:"\
Append a record",tools:s(Oe,{to:ne({append:""}),children:"Close"}),children:\
s("form",{ref:o,class:"card-body",autocomplete:"off",onKeyDown:d=>Py(d,u),on\
Submit:d=>{d.preventDefault(),u()},children:[s(dl,{}),s("div",{class:"row",c\
hildren:[s("button",{type:"submit",class:"primary","aria-disabled":n!==void \
0||i==="busy",title:n,onClick:d=>aa(d)&&d.preventDefault(),children:"Append"\
}),s("span",{class:"note",children:n??"or press Ctrl+Enter"})]}),s("div",{ro\
le:"status",children:i==="busy"?"Appending\\u2026":i})]})})}function Py(e,t)\
{if(e.key!=="Enter"||e.isComposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.t\
arget instanceof HTMLTextAreaElement||((n||e.repeat)&&e.preventDefault(),n&&\
!e.repeat&&t())}function dl({draft:e}){let[t,n]=oe(e?.form??"Text");return s\
("div",{class:"fields",children:[s("label",{class:"whole",children:["Value",\
s("textarea",{name:"message",rows:4,spellcheck:!1,defaultValue:e?.message})]\
}),s("label",{children:["Store as",s("select",{name:"form",value:t,onChange:\
o=>n(o.currentTarget.value),children:[s("option",{children:"Text"}),s("optio\
n",{children:"JSON"})]})]}),s("label",{children:["Key (optional)",s("input",\
{name:"key",type:"text",spellcheck:!1,defaultValue:e?.key})]}),s("label",{ch\
ildren:["Headers (optional)",s("textarea",{name:"headers",rows:e?2:1,default\
Value:e?.headers,spellcheck:!1,placeholder:"name: value"})]})]})}function fl\
(e){let t=fe(e,"message"),n=fe(e,"form")==="JSON";try{n&&Re(t)}catch(i){retu\
rn{field:"message",fault:\`This isn't JSON: \${i.message}\`}}let o=new Map;f\
or(let i of fe(e,"headers").match(/\\S.*/g)??[]){let[,a,l=""]=/^([^:]+):\\s*\
(.*)$/.exec(i)??[];if(a===void 0)return{field:"headers",fault:"Write each he\
ader as name: value."};if(o.has(a.trim()))return{field:"headers",fault:"Name\
 each header only once."};o.set(a.trim(),l)}let r=JSON.stringify({json:n,key\
:fe(e,"key")||void 0,headers:o.size>0?Object.fromEntries(o):void 0});return\`\
{"message":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}function ml(e,t){retur\
n t?.body===e?t:{body:e,key:\`dashboard-\${Ms.uuid()}\`}}async function pl({\
name:e,id:t},{body:n,key:o}){let r=t===0?"dashboard/append":V(["logs",e,"dat\
a"],{id:t}),i=await it(r,{method:"POST",headers:{"Idempotency-Key":o},body:n\
});return Re(await i.text())}async function My(e,t){let n=Ge.now();try{let{o\
ffset:o,duplicate:r}=await pl(e,t),i=\` in \${He(Ge.now()-n)}, on the disks \
of a majority\`;return{said:s("p",{class:"notice good",children:[r?"Already \
appended":"Appended"," at offset"," ",s("a",{href:ne({tab:"",record:o}),chil\
dren:k(o)}),r?"":i,"."]}),isAppended:!0}}catch(o){let{message:r,outcome:i}=h\
t(o);t.isInDoubt||=i==="unknown";let a=t.isInDoubt&&i!=="applied"?"unknown":\
i;return{said:s("p",{class:"notice bad",children:\`\${S(r)} \${ky[a??""]??""\
}\`}),isAppended:!1}}}async function Hf(e,{size:t,endOffset:n}){let[o,r]=[0,\
n];for(;o<r;){let i=Math.floor((o+r)/2),a=[];for(let l=i;l!==null&&a.length<\
=t;){let u=await e({from:l,limit:t+1});a.push(...u.jobs.map(({offset:d})=>d)\
),l=u.next}if(a.length===t)return i;a.length<t?r=i:o=(a[0]??i)+1}return o}va\
r pi=25,rs=["dead","delayed","waiting","active"],gl={state:"delayed",run:["R\
un","run"]},gi={dead:{state:"dead",title:"Dead jobs",run:["Retry","retry"]},\
waiting:{state:"waiting",title:"Waiting jobs"},active:{state:"active",title:\
"Active jobs"},delayed:{...gl,title:"Delayed jobs"},retries:{...gl,title:"Re\
tries",part:{hasFailed:"true",others:"Jobs that are planned for later stay a\
s they are."}},planned:{...gl,title:"Planned jobs",part:{hasFailed:"false",o\
thers:"Retries stay as they are."}}},Cy={title:"Worker",cell:({worker:e="\\u\
2013"})=>S(e)};function Jf(e){let[t,n]=oe(!1);return t?s(os,{...e,list:"dela\
yed"},"all"):s(C,{children:[s(os,{...e,list:"retries",onOlder:()=>n(!0)}),s(\
os,{...e,list:"planned"})]})}function hi(e){let{key:t="",error:n=""}=te.valu\
e.query;return{key:t,error:e==="dead"?n:""}}function Qf({title:e,state:t}){l\
et{key:n,error:o}=hi(t),r=n&&\` with the key \${S(n,80)}\`;return e.toLowerC\
ase()+r+(o&&\` whose error contains "\${S(o)}"\`)}function eo({log:e,name:t}\
,n){return["logs",e,"queues",t,"jobs",\`\${n}\`]}function os(e){let{queue:t,\
list:n}=e,{state:o,title:r,part:i}=gi[n],[a,l]=n==="retries"?[n,"retriesFrom\
"]:["jobs","from"],{[l]:u}=te.value.query,{key:d,error:f}=hi(o),p={id:t.id,f\
rom:u,key:d,error:f,hasFailed:i?.hasFailed,limit:pi},b=V(["logs",t.log,"queu\
es",t.name,o],p),y=J(b,async O=>go(await O.text(b)));Ke(()=>{y.problem?.code\
==="unsafe-change"&&e.onOlder?.()});let x=y.value?.next??void 0,M=(i||d||f?u\
!==void 0||y.value?.records[0]:t[o]>0)&&s(C,{children:[o==="dead"&&t.dead>pi\
&&s(Ty,{queue:t}),s(yi,{...e})]});return s(re,{id:a,title:r,tools:M,children\
:[s(G,{of:y,what:"the jobs"}),s(et,{title:r,columns:Ny(e),rows:y.value?.reco\
rds,hasFailed:y.problem!==void 0,idOf:({offset:O})=>O,empty:\`There are no \$\
{u===void 0?"":"more "}\${Qf(gi[n])}.\`}),(u!==void 0||x!==void 0)&&s("div",\
{class:"card-foot",children:[s(Oe,{to:u!==void 0&&ne({[l]:""}),children:"Fir\
st"}),s(Oe,{to:x!==void 0&&ne({[l]:x}),children:"Next"})]})]})}function Ty({\
queue:{log:e,name:t,id:n}}){let o=async r=>{let{endOffset:i}=await r.json(V(\
["logs",e])),l=await Hf(async u=>r.json(V(["logs",e,"queues",t,"dead"],{id:n\
,...hi("dead"),...u})),{size:pi,endOffset:i});return ne({from:l===0?"":l})};\
return s("button",{type:"button",onClick:()=>{js(o)},children:"Newest"})}fun\
ction zf({queue:e}){let{from:t}=te.value.query,n={id:e.id,before:t,limit:pi}\
,o=V(["logs",e.log,"queues",e.name,"finished"],n),r=J(o,async a=>go(await a.\
text(o))),i=r.value?.next??void 0;return s(re,{id:"jobs",title:"Finished job\
s",children:[s(G,{of:r,what:"the jobs"}),s(et,{title:"Finished jobs",columns\
:[...Wf(e),{title:"Value",kind:"wide",cell:a=>s(Cn,{record:a})},{title:"Outc\
ome",kind:"tight",cell:({outcome:a="\\u2013"})=>a},{title:"Added",kind:"tigh\
t",cell:({timestamp:a})=>s(vt,{at:a})}],rows:r.value?.records,hasFailed:r.pr\
oblem!==void 0,idOf:({offset:a})=>a,empty:"There are no finished jobs here."\
}),(t!==void 0||i!==void 0)&&s("div",{class:"card-foot",children:[s(Oe,{to:t\
!==void 0&&ne({from:""}),children:"Newest"}),s(Oe,{to:i!==void 0&&ne({from:i\
}),children:"Older"})]})]})}function Ry({progress:e}){return\`Progress: \${J\
SON.stringify(e)}\`}function Wf(e){return[{title:"Offset",kind:"tight",cell:\
({offset:t})=>s("a",{href:H(eo(e,t)),children:k(t)})},{title:"Key",cell:t=>s\
(Co,{record:t})}]}function Ny(e){let{queue:t,list:n}=e,o=n==="dead"?"Died":"\
Due";return[...Wf(t),{title:n==="planned"?"Value":"Value and last error",kin\
d:"wide",cell:r=>s(C,{children:[s(Cn,{record:r}),r.priority!==void 0&&s("div\
",{children:["Priority: ",r.priority]}),r.progress!==void 0&&s(Cn,{record:{.\
..r,form:"text",message:Ry(r)}}),r.error!=null&&s(bi,{text:r.error})]})},...\
n==="active"?[Cy]:[],{title:"Attempts",kind:"number",cell:({attempt:r=0})=>k\
(r)},{title:o,kind:"tight",cell:({diedAt:r,dueAt:i=""})=>s(vt,{at:r??i})},{t\
itle:"Actions",kind:"actions",cell:({offset:r})=>s(yi,{...e,offset:r})}]}fun\
ction yi(e){let{queue:t,refusal:n,offset:o}=e,{state:r,part:i,run:[a,l]=[]}=\
gi[e.list],u=o===void 0,d=u?\`all \${Qf(gi[e.list])}\`:\`job \${o}\`,{key:f,\
error:p}=hi(r),b={id:t.id,key:f,error:p,offsets:o,hasFailed:i?.hasFailed},y=\
["logs",t.log,"queues",t.name,r],x=async(ie,U)=>{let le=await Ue(V(U,b),{met\
hod:ie});return he(Re(await le.text()).count,"job")},T=\`The queue has \${he\
(t[r],\`\${r} job\`)}.\`,M=p?"The other dead jobs":f&&"Jobs with other keys"\
,O=i?.others??(M?\`\${M} stay as they are.\`:T),_=p?"all matches":"all",j=u?\
\`\${O} \`:"",R=s("p",{children:[j,"Workers get them as soon as they are fre\
e."]}),F=s("p",{children:[j,r==="active"&&"The worker is told to stop, but m\
ay have done the work. ","A dropped job never runs again. Its record stays i\
n the log."]});return s(C,{children:[a&&l&&s(we,{change:async()=>\`\${await \
x("POST",[...y,l])} will run now.\`,refusal:n,label:\`\${a} \${d}\`,...u&&{q\
uestion:{title:\`\${a} \${d}?\`,body:R,verb:a}},children:u?\`\${a} \${_}\`:a\
}),s(we,{change:async()=>\`Dropped \${await x("DELETE",y)}.\`,refusal:n,labe\
l:\`Drop \${d}\`,question:{title:\`Drop \${d}?\`,body:F,verb:"Drop"},isDange\
rous:!0,children:u?\`Drop \${_}\`:"Drop"})]})}function bi({text:e}){let t=ts\
(Po(e));return s(C,{children:[s("code",{class:"error",children:S(t)}),t!==e&\
&s("details",{children:[s("summary",{children:"Show the whole error"}),s("co\
de",{class:"error",children:S(e)})]})]})}var Oy="The form can't hold this jo\
b exactly, for example because it isn't text.";function wi(e){let{queue:t,lo\
g:n,original:o}=e,r=ze(void 0),i=o?If(o):{form:"JSON"},a=async d=>{let f=fl(\
d);if(typeof f!="string")throw Kn(f.fault);let{offset:p}=await pl(n,r.curren\
t=ml(f,r.current));return Xe(H(eo(t,p))),\`Added job \${k(p)}.\`},l=i&&s(C,{\
children:[s(dl,{draft:i}),s("p",{class:"note",children:["Every queue of the \
log ",S(n.name)," gets the job."," ",o&&"The original stays as it is."]})]})\
,u=o?\`Add a copy of job \${k(o.offset)}\`:"Add a job";return s(we,{form:{ti\
tle:u,body:l,verb:"Add",submit:a},refusal:e.refusal??(i?void 0:Oy),isPrimary\
:!o,children:o?"Copy and edit":u})}function Bf(e){let{queue:t,job:n,last:o}=\
e;return o?.result?s(Gf,{...o.result,event:o,queueId:t.id}):o?.outcome!=="do\
ne"?n?s(Ly,{queueId:t.id,job:n}):null:s(re,{id:"job-result",title:"Result",c\
hildren:s("p",{class:"empty",children:"The job has stored no result."})})}fu\
nction Gf({log:e,offset:t,event:n,queueId:o}){let r=V(["logs",e,"data"],{off\
set:t}),i=J(r,async u=>Ko(await u.text(r)),{everyMs:3e4}),a=n&&i.value&&pf({\
...i.value,timestampMs:Date.parse(i.value.timestamp)},n,o),l=s("a",{href:H([\
"logs",e],{from:t,record:t}),children:["Record ",k(t)," of ",S(e)]});return \
s(re,{id:"job-result",title:"Result",tools:l,children:[s(G,{of:i,what:"the r\
esult"}),a&&s("p",{class:"empty",children:"That record is newer than the job\
's end. The result was probably deleted with its log."}),i.value&&!a&&s(ns,{\
record:i.value,path:r})]})}function Ly({queueId:e,job:t}){let{results:n=""}=\
te.value.query,{offset:o,key:r=\`\${e}/\${o}\`,timestamp:i}=t,a={queueId:e,j\
ob:o,key:r,fromMs:Date.parse(i)},l=J(n,async(u,d)=>d?.next===null?d:u.json(V\
(["logs",n,"job-result"],{...a,from:d?.next})),{everyMs:1e3,isPaused:n===""}\
);return l.value?.offset!=null?s(Gf,{log:n,offset:l.value.offset,queueId:e})\
:s(re,{id:"job-result",title:"Result",children:[s(G,{of:l,what:"the result"}\
),s("form",{class:"card-body",onSubmit:u=>{u.preventDefault(),Xe(ne({results\
:fe(u.currentTarget,"results").trim()}))},children:[s("p",{class:"note",chil\
dren:"No event says where the result is. If the worker stores results, name \
their log."}),s("div",{class:"joined",children:[s("input",{name:"results",ty\
pe:"text",required:!0,spellcheck:!1,autocapitalize:"off","aria-label":"Log o\
f the results",placeholder:"Log of the results",defaultValue:n}),s("button",\
{type:"submit",children:"Find"})]}),s("p",{role:"status",children:l.value&&(\
l.value.next===null?"That log has no result of this job.":"Searching\\u2026"\
)})]})]})}var Dy=10;function Uf(e){let{log:t,name:n,offset:o}=e,r=["logs",t,\
"queues",n],i=J(V(r),async f=>({queue:await f.json(V(r)),log:await f.json(V(\
["logs",t]))}),{everyMs:1e4}),a=[["Queues",H(["queues"])],[t,H(["logs",t],{t\
ab:"queues"})],[n,H(r)]],l={title:\`Job \${k(o)}\`,above:a},{value:u,problem\
:d}=i;return u&&d?.code.startsWith("unknown-")!==!0?s(jy,{...u,offset:o,head\
ing:l},u.queue.id):s(C,{children:[s(Je,{...l}),s(G,{of:{problem:d},what:"thi\
s job"})]})}function jy(e){let{queue:t,log:n,offset:o}=e,r=wt(n.name),i=V(eo\
(t,o),{id:t.id}),a=J(i,async _=>_.json(i)),l=V(["logs",n.name,"data"],{id:n.\
id,offset:o}),u=J(l,async _=>Ko(await _.text(l)),{everyMs:3e4}),[d,f]=[a.val\
ue,u.value],p=Ay(t,o,d),{state:b,outcome:y="unknown"}=d??{},x=b&&s(di,{word:\
y==="unknown"?b:y}),T=p.value?.events.at(-1),M=b==="finished"&&(y==="done"||\
y==="unknown"),O=s("a",{href:H(["logs",n.name],{from:o,record:o}),children:"\
Show in the log"});return s(C,{children:[s(Je,{...e.heading,beside:x,childre\
n:[f&&!Wn(a)&&s(wi,{queue:t,log:n,original:f,refusal:r}),b&&b!=="finished"&&\
s(yi,{queue:t,list:b,offset:o,refusal:r})]}),s(G,{of:a,what:"this job"}),s(o\
r,{reason:r}),d&&b!=="finished"&&s($y,{...d}),t.events==null?s(li,{queue:t,r\
efusal:r}):s(Ey,{history:p}),s("div",{class:"pair",children:[(d??f)&&s(re,{i\
d:"value",title:"Value",tools:O,children:[s(G,{of:u,what:"the value"}),f&&s(\
ns,{record:f,path:l})]}),!Wn(p)&&(M||T?.result)&&s(Bf,{queue:t,job:f,last:T}\
)]})]})}function Ay(e,t,n){let o=async(i,a)=>{let l=a?.next??void 0,u=a&&l!=\
=void 0?[...a.events]:[];for(let d=Dy;;d-=1){let f=V([...eo(e,t),"history"],\
{id:e.id,from:l}),{next:p,...b}=await i.json(f);if(u.push(...b.events),p===n\
ull||d===1)return{events:u,next:p};l=p}},r={everyMs:15e3,isPaused:e.events==\
null};return J([e.events,n?.state,n?.attempt].join(),o,r)}function $y({state\
:e,attempt:t,atMs:n,worker:o,priority:r,progress:i,error:a}){let l=[[e==="de\
ad"?"Died":"Due",ge(n,Nt)],[e==="active"?"Attempt":"Failed attempts",k(t)]];\
return o!==void 0&&l.push(["Worker",S(o)]),r!==void 0&&l.push(["Priority",r]\
),i!==void 0&&l.push(["Progress",s("code",{children:S(JSON.stringify(i))})])\
,a!==null&&l.push(["Last error",s(bi,{text:a})]),s(re,{id:"state",title:"Sta\
te",children:s("div",{class:"card-body",children:s(Pe,{as:"list",facts:l})})\
})}function Ey({history:e}){let t=e.value?.events.map((o,r,i)=>({...o,...ii(\
o,i[r-1]),at:r})),n=t&&Fr(t);return s(re,{id:"attempts",title:"Attempts",chi\
ldren:[s(G,{of:e,what:"the attempts"}),s(et,{title:"Attempts",columns:[{titl\
e:"Attempt",kind:"tight",cell:({attempt:o,outcome:r})=>s(C,{children:[k(o),"\
 ",s(di,{word:r})]})},{title:"Ended",kind:"tight",cell:({endedAtMs:o})=>Nt(o\
)},{title:"Waited",kind:"number",cell:({waitMs:o})=>ge(o,He)},{title:"Ran",k\
ind:"number",cell:({runMs:o})=>ge(o,He)},{title:"Worker",cell:({worker:o="\\\
u2013"})=>S(o)},{title:"Error",kind:"wide",cell:({error:o})=>o&&s(bi,{text:o\
})}],rows:n?.rows,hasFailed:e.problem!==void 0,idOf:({at:o})=>o,empty:"This \
job has no events. An attempt gets one when it ends, if events are on by the\
n."}),e.value?.next!=null&&s("p",{class:"notice plain",children:"Still looki\
ng for more events."}),n?.foot]})}function vr(e){let{name:t,partitions:n}=e.\
log,o=rt(t);return n===void 0&&o===t?null:s("p",{class:"notice plain partiti\
on",children:[s("strong",{children:["Partition ",st(t)," ",n!==void 0&&\`of \
\${k(n)}\`]})," ","of the topic ",s("a",{href:H(["topics",o]),children:S(o)}\
),". ",e.children]})}function Kf(e){let{log:t,cursors:n}=e;return s(C,{child\
ren:[s(G,{of:n,what:"the cursors"}),s(_t,{title:"Cursors",columns:[{title:"N\
ame",cell:r=>s(Vy,{...r}),rank:({name:r,group:i})=>i??r},{title:"Status",kin\
d:"wide",cell:r=>s(nn,{of:ei(r,t.rate)})},{title:"Offset",kind:"number",cell\
:({offset:r})=>s("a",{href:H(["logs",t.name],{from:r}),children:k(r)}),rank:\
({offset:r})=>r},{title:"Lag",kind:"number",cell:r=>s(rr,{...r}),rank:({lag:\
r})=>r},{title:"Holder",cell:({holder:r})=>S(r??"\\u2013")},{title:"Last mov\
ed",kind:"tight",cell:({movedAt:r})=>s(vt,{at:r})},{title:"Actions",kind:"ac\
tions",cell:r=>s(Fy,{...e,cursor:r})}],rows:n.value,hasFailed:n.problem!==vo\
id 0,idOf:({id:r})=>r,textOf:({name:r,group:i,holder:a})=>\`\${i??r} \${a??"\
"}\`,order:"Lag",empty:"This log has no cursors. A cursor appears when a con\
sumer first commits."})]})}function Vy({name:e,group:t}){return t===void 0?s\
(C,{children:S(e)}):s(C,{children:[s("a",{href:H(["groups",t]),children:S(t)\
})," ",s("span",{class:"sub",children:"Kafka group"})]})}function Fy({log:e,\
refusal:t,cursor:n}){let o=S(n.group??n.name),r=async l=>{let u=Number(fe(l,\
"offset")),d=JSON.stringify({offset:u,reset:!0,id:n.id,logId:e.id});return a\
wait Ue(V(["logs",e.name,"cursors",n.name]),{method:"PUT",body:d}),\`The cur\
sor \${o} is at offset \${k(u)} now.\`},i=n.holder===null?void 0:"A consumer\
 holds this cursor. Stop it first.",a=s(Iy,{log:e,cursor:n});return s(we,{re\
fusal:t??i,label:\`Reset \${o}\`,form:{title:\`Reset the cursor \${o}?\`,bod\
y:a,verb:"Reset",submit:r},children:"Reset"})}function Iy(e){let{startOffset\
:t}=e.log,{offset:n,lag:o,deleted:r=0}=e.cursor,i=Math.max(e.log.endOffset,n\
+r+o),[a,l]=oe(String(n));return s(C,{children:[s("p",{children:["It is at o\
ffset ",k(n),". If you move it back, its reader gets records again. If you m\
ove it forward, its reader skips records."]}),s("p",{children:"Stop its cons\
umers first. A running Kafka consumer would overwrite the new offset."}),s(v\
r,{log:e.log,children:"The other partitions stay as they are."}),s("label",{\
children:["New offset",s("input",{name:"offset",type:"number",required:!0,mi\
n:t,max:i,value:a,onInput:u=>l(u.currentTarget.value)})]}),s("div",{class:"r\
ow",children:[s("button",{type:"button",onClick:()=>l(String(t)),children:["\
Start: ",k(t)]}),s("button",{type:"button",onClick:()=>l(String(i)),children\
:["End: ",k(i)]})]})]})}var qy=[{title:"Offset",kind:"tight",cell:({offset:e\
})=>s("a",{href:ne({record:e}),"aria-label":\`Read offset \${e}\`,children:k\
(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>s(vt,{at:e})},{title\
:"Key",cell:e=>s(Co,{record:e})},{title:"Value",kind:"wide",cell:e=>s(Cn,{re\
cord:e})}];function Yf({log:e}){let{from:t="",key:n="",record:o=""}=te.value\
.query,r=t==="",i=\`\${t} \${n}\`,[a,l]=oe(void 0);Pn(()=>l(void 0),[i]);let\
 u=a===i,d=J(i,r?Ju(e,n):Hu(e,t,n),r?{everyMs:500,everyMsMax:3e3,isPaused:u}\
:{everyMs:1/0}),{value:f,problem:p}=d,b=u?"Paused":f&&!p?"Live":"Connecting"\
,y=dn(o),x=r&&s(C,{children:[s(Ne,{tone:b==="Live"?"good":"plain",children:b\
}),s("button",{type:"button",onClick:()=>l(u?void 0:i),children:u?"Resume":"\
Pause"})]}),T=r?f?.records.at(-1)?.offset:void 0;return s("div",{class:y===v\
oid 0?"split":"split open",children:[y!==void 0&&s(mi,{log:e,offset:y}),s(re\
,{id:"records",title:r?"Newest records":"Records",tools:x,children:[s("div",\
{class:"toolbar",children:[s(zy,{}),s(Jy,{log:e,page:f})]}),s(G,{of:d,what:"\
the records"}),p?.code==="keys-not-kept"&&s("p",{class:"card-body",children:\
s("a",{href:H(["logs",e.name],{tab:"search",key:n}),children:"Search without\
 an index"})}),s(et,{title:r?"Records, newest first":"Records, oldest first"\
,columns:qy,rows:r?f?.records.toReversed():f?.records,idOf:({offset:M})=>M,c\
hosenId:y,empty:r?Hy(e,n):"There are no records on this page.",hasFailed:p!=\
=void 0})]}),s(sr,{text:T===void 0?"":\`Newest offset: \${T}.\`,everyMs:2e4}\
)]})}function Hy(e,t){let{startOffset:n,endOffset:o}=e;return t===""||n===o?\
"There are no records yet.":\`None of \${Cs([e])}\${he(o-n,"record")} has th\
is key.\`}function Jy(e){let{from:t="",key:n=""}=te.value.query,{log:o,page:\
r}=e,i=r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),a=\`before:\$\
{i}\`,l=r?.next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r?.startOffs\
et??0);return s("nav",{class:"row","aria-label":"Pages of records",children:\
[n!==""&&s(Oe,{to:ne({key:"",from:""}),children:["Clear key ",S(n,30)]}),s(O\
e,{to:t!=="earliest"&&ne({from:"earliest"}),children:"Oldest"}),s(Oe,{to:n==\
=""&&u&&ne({from:a}),children:"Older"}),s(Oe,{to:t!==""&&l<o.endOffset&&ne({\
from:l}),children:"Newer"}),s(Oe,{to:t!==""&&ne({from:""}),children:"Follow"\
})]})}function Qy(e,t){if(e==="Key")return ne({key:t,from:"",record:""});if(\
e==="Offset"){let o=dn(t);return o===void 0?void 0:ne({key:"",from:o,record:\
o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))return ne({from:\`timest\
amp:\${n.toISOString()}\`,record:""})}function zy(){let[e,t]=oe(te.value.que\
ry.key?"Key":"Offset"),[n,o]=oe(!1),r=a=>{let l=Qy(e,fe(a,"place"));o(l===vo\
id 0),l!==void 0&&Xe(l)},i={name:"place","aria-label":e,"aria-invalid":n};re\
turn s("form",{class:"row",autocomplete:"off",onSubmit:a=>{a.preventDefault(\
),r(a.currentTarget)},children:[s("select",{"aria-label":"Jump to",value:e,o\
nChange:a=>{t(a.currentTarget.value),o(!1)},children:["Offset","Time","Key"]\
.map(a=>s("option",{value:a,children:a}))}),e==="Time"?s("input",{...i,type:\
"datetime-local",step:1},e):s("input",{...i,type:"text",placeholder:e==="Key\
"?"order-7":"0"},e),e==="Time"&&s("span",{class:"note",children:zt}),s("butt\
on",{type:"submit",children:"Go"}),n&&s("p",{class:"fault",role:"alert",chil\
dren:e==="Time"?"Enter a day and a time.":"An offset is a whole number from \
0."})]})}var Zf={pending:["warn","Some member still has the records"],"value\
s-removed":["plain","Only the tombstone still has the key"],done:["good","No\
 member has the key or its records"]},Wy=[{title:"Offset",kind:"tight",cell:\
({offset:e})=>k(e),rank:e=>e.offset},{title:"Started",kind:"tight",cell:({st\
artedAt:e})=>s(vt,{at:e})},{title:"State",kind:"long",cell:({state:e})=>s(C,\
{children:[s(Ne,{tone:Zf[e][0],children:e}),s("span",{class:"sub",children:Z\
f[e][1]})]})},{title:"Waits for",kind:"long",cell:({waitsFor:e,unseenBy:t})=\
>s(C,{children:[S(e.join("; "),1e3)||"\\u2013",t&&s("span",{class:"sub",chil\
dren:["Not yet seen by ",S(t.join(", "),1e3)]})]})}];function Xf(e){let{log:\
t,refusal:n}=e,o=J(t.name,async i=>By(i,t),{isPaused:n!==void 0}),r=\`\${he(\
t.erasing??0,"erasure")} under way.\`;return s(C,{children:[s(Gy,{...e}),s(G\
,{of:o,what:"the erasures"}),s(_t,{title:"Erasures",columns:Wy,rows:n===void\
 0?o.value:[],hasFailed:o.problem!==void 0,idOf:({offset:i})=>i,textOf:({off\
set:i,state:a})=>\`\${i} \${a}\`,order:"Offset",empty:n===void 0?"No key has\
 been erased.":\`\${r} \${n}\`})]})}async function By(e,{name:t,id:n}){let o\
=[];for(let r=0;r!==null;){let i=V(["logs",t,"erasures"],{logId:n,from:r,isP\
assive:"true"}),a=await e.json(i);o.push(...a.erasures),r=a.next}return o}fu\
nction Gy({log:e,partitions:t,refusal:n}){let{name:o,id:r,keys:i=!1,tombston\
eMs:a=Uo.tombstoneMs}=e,[l,u]=oe(""),[d,f]=oe(""),p=async()=>{let M=JSON.str\
ingify({key:l,logId:r,...d!==""&&{encoding:d}}),O=await Ue(V(["logs",o,"eras\
ures"]),{method:"POST",body:M});return u(""),\`Started the erasure \${k(Re(a\
wait O.text()).offset)}.\`},b=t.length===1?"":\`all \${k(t.length)} partitio\
ns of \`,y=\`"\${S(l,500)}"\`,x=s(C,{children:[s("p",{children:["This remove\
s all records of the key ",s("code",{class:"exact",children:y})," from"," ",\
b+S(o),", on every member. You can't undo it."]}),s("p",{class:"note",childr\
en:["A tombstone with the key stays for ",mn(a),". Backups aren't changed."]\
})]}),T=i?void 0:"Turn on the index by key in the settings first.";return s(\
re,{id:"erase",title:"Erase a key",children:s("div",{class:"card-body",child\
ren:[s("p",{class:"note",children:["An erasure permanently removes all recor\
ds that a key has so far. ",T]}),s("div",{class:"row",children:[s("input",{t\
ype:"text","aria-label":"Key to erase",placeholder:"Key",spellcheck:!1,autoc\
apitalize:"off",autocomplete:"off",value:l,onInput:M=>u(M.currentTarget.valu\
e)}),s("select",{"aria-label":"Form of the key",onChange:M=>f(M.currentTarge\
t.value),children:[s("option",{value:"",children:"text"}),s("option",{value:\
"base64",children:"bytes in base64"})]}),s(we,{change:p,refusal:n??T??(l==="\
"?"Type a key first.":void 0),question:{title:\`Erase a key in \${S(o)}?\`,b\
ody:x,verb:"Erase",name:o},isDangerous:!0,children:"Erase the key"})]})]})})\
}function vi({name:e}){let t=wr(e),n=wt(e,"admin"),o=t.value?.logs??[],[r]=o\
;if(r===void 0)return s(G,{of:t,what:"compaction and erasures"});let i=o.som\
e(({compact:a,erasing:l})=>(a??l)!==void 0);return s(C,{children:[s(uf,{log:\
r,partitions:o,refusal:n}),s(Xf,{log:r,partitions:o,refusal:n}),i&&s(_c,{cod\
es:["compaction-behind","compaction-with-retention","erasure-stuck","erasure\
s-refused"]})]})}var em={records:1e4,characters:32*2**20},_i=class{logCount;\
hasHoles;searched=0;matchCount=0;mayLackKeys=!1;matches=[];#t=0;#e;#n;#o;con\
structor(t,n,o){let{contains:r,key:i,since:a,until:l}=n,u=a===""?"earliest":\
\`timestamp:\${a}\`,d=l===""?"":\`timestamp:\${l}\`;this.logCount=t.length,t\
his.hasHoles=t.some(tn),this.#e=t.map(f=>({log:f,from:u,to:d})),this.#n={con\
tains:r,key:i,scan:"true"},this.#o=o}get isDone(){return this.#e.length===0}\
get isFull(){return this.matches.length>=em.records||this.#t>=em.characters}\
get total(){let t=({log:n,from:o,to:r})=>(typeof r=="number"?r:n.endOffset)-\
(typeof o=="number"?o:n.startOffset);return this.searched+ae(this.#e,n=>Math\
.max(0,t(n)))}dropMatches(){this.matches=[],this.#t=0}async run(t,n){for(let\
[o]=this.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=await this.#r(o,t);i\
f(t.aborted)return;this.#s(o,r),n()}}async#r({log:t,from:n,to:o},r){try{retu\
rn await this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){if(i.code!=="offset-\
trimmed")throw i;return this.#o(t,{...this.#n,from:"earliest",to:o},r)}}#s({\
log:t,to:n},o){let{records:r,next:i,from:a,to:l,keysMayBeMissing:u}=go(o);if\
(i===null||a===void 0||l===void 0)throw new Error("it doesn't say how far th\
e search has come");let d=ku(o),f=r.map((p,b)=>({log:t,record:p,text:d[b]??"\
"}));f.length>0&&(this.matches=[...this.matches,...f].sort(Uy)),this.matchCo\
unt+=f.length,this.#t+=ae(d,({length:p})=>p),this.searched+=Math.min(i,l)-a,\
this.mayLackKeys||=u===!0,this.#e.shift(),i<l&&this.#e.push({log:t,from:i,to\
:t.compact===!0?n:l})}lines(){return this.matches.map(({log:t,text:n})=>\`{\$\
{this.logCount>1?\`"partition":\${st(t.name)},\`:""}\${n.slice(1)}
\`)}};function Uy(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||st(e.log.name\
)-st(t.log.name)}function xi({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=te.value.query,a={contains:t,key:n,since:o,until:r},l=\
JSON.stringify(a),[u,d]=oe(0);return s(C,{children:[s(re,{id:"search",title:\
"Search",children:s(Yy,{criteria:a,onStart:p=>{let b=Ky(p),y=Object.values(b\
).join("")==="";Xe(H(te.value.path,{tab:"search",...b,all:y?1:""})),d(u+1)}}\
)}),t+n+o+r+i!==""&&s(Xy,{logs:e,criteria:a},\`\${u} \${l}\`)]})}function Ky\
(e){let t=r=>fe(e,r)&&new Date(fe(e,r)).toISOString(),[n,o]=[fe(e,"contains"\
),fe(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fu\
nction Yy(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text"\
,spellcheck:!1,autocapitalize:"off"},a={type:"datetime-local",step:1,max:"99\
99-12-31T23:59"},l=u=>u&&Nt(Date.parse(u)).replace(" ","T").slice(0,19);retu\
rn s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefa\
ult(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",childr\
en:[s("label",{children:["Text in the value",s("input",{name:"contains",...i\
,defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i\
,defaultValue:n},n)]}),s("label",{children:["Appended from (",zt,")",s("inpu\
t",{name:"since",...a,defaultValue:l(o)},o)]}),s("label",{children:["Appende\
d before (",zt,")",s("input",{name:"until",...a,defaultValue:l(r)},r)]})]}),\
s("div",{class:"row",children:[s("button",{type:"submit",class:"primary",chi\
ldren:"Search"}),s("span",{class:"note",children:"Every field is optional. U\
pper and lower case differ."})]})]})}function Zy({logs:e,criteria:t}){let n=\
Jt(()=>new _i(e,t,async(d,f,p)=>(await it(Er(d,f),{signal:p})).text()),[]),[\
o,r]=oe(!0),[i,a]=oe(void 0),[,l]=oe({});Ke(()=>{if(!o)return;let d=new Abor\
tController,f=p=>{d.signal.aborted||(a(p),r(!1))};return a(void 0),n.run(d.s\
ignal,()=>l({})).then(()=>f(),p=>f(ht(p))),()=>d.abort()},[o]);let u=()=>{!o\
&&n.isFull&&n.dropMatches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,pr\
oblem:i,toggle:u}}function Xy(e){let{logs:t}=e,{search:n,isRunning:o,problem\
:r,toggle:i}=Zy(e),{record:a="",partition:l=""}=te.value.query,u=dn(a),d=t.f\
ind(({name:T})=>st(T)===Number(l))??t[0],{rows:f,foot:p}=Fr(n.matches),b=eb(\
n,o,t[0]),y=n.isFull?"Drop these and continue":"Continue",x=s(C,{children:[!\
n.isDone&&s("button",{type:"button",onClick:i,children:o?"Stop":y}),f.length\
>0&&s("button",{type:"button",onClick:()=>nb(n,t[0]?.name??""),children:["Do\
wnload ",he(n.matches.length,"record")]})]});return s("div",{class:u===void \
0?"split":"split open",children:[u!==void 0&&d&&s(mi,{log:d,offset:u}),s(re,\
{id:"matches",title:"Matches",tools:x,children:[s("div",{class:"card-body",c\
hildren:[s("p",{id:"progress",children:b}),!n.isDone&&s("progress",{"aria-la\
bel":"Searched records",value:n.searched,max:n.total}),n.mayLackKeys&&s("p",\
{class:"notice warn",children:"The log is compacted, so keys with a later re\
cord may be missing."}),r&&s("p",{class:"notice warn",role:"alert",children:\
[s("strong",{children:"The search has failed."})," ",S(r.message,500)]})]}),\
f.length>0&&s(et,{title:"Matches, oldest first",columns:tb(n.logCount>1),row\
s:f,idOf:T=>\`\${T.log.name} \${T.record.offset}\`,chosenId:\`\${d?.name??""\
} \${a}\`,empty:""}),p]}),s(sr,{text:b,everyMs:5e3})]})}function eb(e,t,n){l\
et{searched:o,total:r,matchCount:i,matches:a,logCount:l}=e,u=n?.partitions==\
=void 0?"":\` in partition \${st(n.name)}\`,d=l>1?\` in all \${k(l)} partiti\
ons\`:u,f=\`\${he(r,e.hasHoles?"offset":"record")}\${d}\`,p=i>1?"match":"mat\
ches",b=i-a.length,y=b>0?\` The page has dropped \${k(b)} of the matches.\`:\
"";if(e.isDone&&r===0)return\`There are no records to search\${d}.\`;if(e.is\
Done)return\`\${i===0?"None":k(i)} of \${f} \${p}.\${y}\`;let x=t?"Searched"\
:"Stopped after",T=e.isFull?" The page can't hold more.":"",M=\`\${k(i)} fou\
nd so far.\`;return\`\${x} \${k(o)} of \${f}. \${M}\${y}\${T}\`}function tb(\
e){return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o}})=>{le\
t r=e?st(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;return s("a"\
,{href:ne({record:o,partition:r}),"aria-label":\`Read offset \${o}\${i}\`,ch\
ildren:k(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(vt,{at:n.tim\
estamp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>st(n.name)}\
]:[],{title:"Key",cell:({record:n})=>s(Co,{record:n})},{title:"Value",kind:"\
wide",cell:({record:n})=>s(Cn,{record:n})}]}function nb(e,t){let n=document.\
createElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{type:"appl\
ication/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click(),Ge.se\
tTimer(6e4,()=>URL.revokeObjectURL(n.href))}function tm({name:e}){let t=V(["\
logs",e]),n=J(t,async(u,d)=>er([await u.json(t)],d)),o=wt(e),r=n.problem?.co\
de==="unknown-log",i=n.value?.logs[0],a=r?void 0:i,l=te.value.query.append!=\
=void 0;return s(C,{children:[s(Je,{title:e,above:[["Logs",H([])]],children:\
a&&s("a",{class:"button primary",href:ne({append:l?"":1}),"aria-expanded":l,\
children:"Append a record"})}),s(G,{of:r?{problem:n.problem}:n,what:"this lo\
g"}),a&&s(vr,{log:a,children:ob(e)}),a&&s(rb,{log:a}),s(or,{reason:o}),l&&i&\
&s(qf,{log:i,refusal:o}),a&&s(sb,{log:a,refusal:o},a.id)]})}function ob(e){l\
et{tab:t}=te.value.query;return t==="settings"?"The settings belong to the w\
hole topic.":t==="removal"&&rt(e)===e?"This tab covers the whole topic.":"Th\
is page covers only this partition."}function rb({log:e}){let{indexedOffset:\
t,endOffset:n}=e;return t===void 0?null:s(fn,{children:s("p",{id:"indexing",\
class:"notice plain",children:[s("strong",{children:"This node is still buil\
ding the index by key."})," It has reached offset"," ",k(t)," of ",k(n),"."]\
})})}function sb(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=J(n,\
async f=>f.list(["logs",n,"cursors"])),a=es(n),l=te.value.query.tab,u=["sear\
ch","cursors","queues","schedules","removal","settings"].find(f=>f===l)??"re\
cords",d=i.value?.length?Math.max(...i.value.map(f=>f.lag)):void 0;return s(\
C,{children:[s(Pe,{as:"tiles",facts:[["Records/s",ge(t.rate,Qt)],[Go(tn(t)),\
k(r-o)],["Size",Ye(t.bytes)],["Start offset",k(o)],["End offset",k(r)],["Lar\
gest lag",ge(d,k)]]}),s(Gn,{current:u,tabs:[["records","Records"],["search",\
"Search"],["cursors","Cursors",ge(i.value?.length,k)],["queues","Queues",ge(\
a.value?.length,k)],["schedules","Schedules"],["removal","Compact and erase"\
],["settings","Settings"]]}),u==="records"&&s(Yf,{log:t}),u==="search"&&s(xi\
,{logs:[t]}),u==="cursors"&&s(Kf,{...e,cursors:i}),u==="queues"&&s(ol,{queue\
s:a,tools:s(ui,{log:t,logs:[]})}),u==="schedules"&&s(Es,{...e}),u==="removal\
"&&s(vi,{name:n}),u==="settings"&&s(ri,{topic:rt(n)})]})}var ib=5,ab=3,lb=/[\
\\d@/"']/;function nm(e){let t=e.map(r=>Po(r).error??""),n=new Map;for(let r\
 of t){let[i=""]=r.trim().split(/[\\r\\n]/,1),a=i.split(" ").map(l=>lb.test(\
l)?"":l).join(" ");n.set(a,(n.get(a)??new Set).add(i))}let o=[...n.values()]\
.flatMap(([...r])=>r.length>ab&&ub(r)||r);return[...new Set(o)].filter(r=>r!\
=="").map(r=>({text:r,count:e.filter(i=>Af(i,r)).length})).sort((r,i)=>i.cou\
nt-r.count).slice(0,ib)}function ub(e){let[t=[],...n]=e.map(o=>o.split(" "))\
;return t.map((o,r)=>n.every(i=>i[r]===o)?o:\`
\`).join(" ").split(\`
\`).map(o=>o.trim()).reduce((o,r)=>r.length>o.length?r:o)}var hl={type:"text\
",spellcheck:!1,autocapitalize:"off"},ki={from:"",retriesFrom:""},om=500;asy\
nc function cb(e,{log:t,name:n,id:o},r){let i=async(u,d={})=>e.json(V(["logs\
",t,"queues",n,u],{id:o,key:r,...d})),a=\`No job has the key \${r}.\`,l;try{\
({jobs:l}=await i("jobs"))}catch(u){if(ht(u).code!=="keys-not-kept")throw u;\
let d=await Promise.all(rs.map(async f=>i(f,{limit:om})));if(d.some(({next:f\
})=>f!==null))throw u;l=d.flatMap(f=>f.jobs),a=\`No unfinished job has the k\
ey \${r}. Finding others needs an index by key.\`}if(l.length===0)throw new \
St({detail:a,code:"page"});return Math.max(...l.map(({offset:u})=>u))}functi\
on rm({queue:e}){return s("form",{class:"joined",autocomplete:"off",onSubmit\
:t=>{t.preventDefault();let n=fe(t.currentTarget,"job"),o=n.trim().replace(/\
^"(.+)"$/,"$1");js(async r=>H(eo(e,dn(n)??await cb(r,e,o))))},children:[s("i\
nput",{name:"job",...hl,required:!0,size:12,pattern:".*\\\\S.*",title:'If th\
e key is a number, put it in quotes: "1042"',"aria-label":"Offset or key of \
a job",placeholder:"Offset or key"}),s("button",{type:"submit",children:"Ope\
n job"})]})}function sm({hasError:e}){let{key:t="",error:n=""}=te.value.quer\
y;return s("form",{class:"row",role:"search",autocomplete:"off",onSubmit:o=>\
{let r=o.currentTarget;o.preventDefault(),Xe(ne({key:fe(r,"key"),error:fe(r,\
"error"),...ki}))},children:[s("input",{name:"key",...hl,"aria-label":"Only \
jobs with this key",placeholder:"Key",defaultValue:t},\`key \${t}\`),e&&s("i\
nput",{name:"error",...hl,"aria-label":"Only jobs whose error contains this \
text",placeholder:"Error contains",defaultValue:n},\`error \${n}\`),s("butto\
n",{type:"submit",children:"Filter"}),t!==""&&s(Oe,{to:ne({key:"",...ki}),ch\
ildren:"All keys"}),e&&n!==""&&s(Oe,{to:ne({error:"",...ki}),children:"All e\
rrors"})]})}function im({queue:e}){let{key:t,error:n}=te.value.query,o={id:e\
.id,key:t,limit:om},r=V(["logs",e.log,"queues",e.name,"dead"],o),{value:i}=J\
(\`\${r} \${e.dead>0}\`,async a=>{let{jobs:l,next:u}=await a.json(r);return{\
kinds:nm(l.map(({error:f})=>f??"")),among:u!==null&&\` of the first \${he(l.\
length,"job")}\`}},{everyMs:1e4,everyMsMax:12e4});return s("nav",{id:"errors\
",class:"row","aria-label":"Frequent errors",children:[s("span",{class:"note\
",children:["Frequent errors",i?.among,i?.kinds.length===0&&": none"]}),i?.k\
inds.map(({text:a,count:l})=>s("a",{class:"button",href:ne({error:a,...ki}),\
"aria-current":a===n?"true":void 0,children:[s("code",{children:[S(a,80),a.l\
ength>80&&"\\u2026"]})," ",s("span",{class:"count",children:k(l)})]}))]})}va\
r db=[["Waiting","blue"],["Active","green"],["Delayed","amber"],["Dead","red\
"]];function fb(e,t){let n=t?.queue.id===e.id?t:void 0,o=Ge.wallNow(),{waiti\
ng:r,active:i,delayed:a,dead:l,done:u}=e,d=jr(u-(n?.queue.done??0),o-(n?.rat\
es.at(-1)?.atMs??o));return{queue:e,jobs:yo(n?.jobs,{atMs:o,values:[r,i,a,l]\
}),rates:yo(n?.rates,{atMs:o,values:[d]})}}function am({log:e,name:t}){let n\
=V(["logs",e,"queues",t]),o=J(n,async(y,x)=>fb(await y.json(n),x)),r=V(["log\
s",e]),i=J(r,async y=>y.json(r),{everyMs:1e4}),a=i.value,l=wt(e),u=o.problem\
?.code.startsWith("unknown-")===!0,d=u||Wn(i)?void 0:o.value,f=d?.queue,p=as\
ync()=>{let y=JSON.stringify({id:f?.id,paused:!f?.paused});return await Ue(n\
,{method:"PUT",body:y}),f?.paused?"The queue runs again.":"The queue is paus\
ed. Active jobs finish."},b=[["Queues",H(["queues"])],[e,H(["logs",e],{tab:"\
queues"})]];return s(C,{children:[s(Je,{title:t,above:b,beside:f&&s(nn,{of:Z\
r(f)}),children:[f&&s(rm,{queue:f}),f&&s(we,{change:p,refusal:l,children:f.p\
aused?"Resume":"Pause"}),f&&a&&s(wi,{queue:f,log:a,refusal:l})]}),s(G,{of:u?\
{problem:o.problem}:o,what:"this queue"}),f&&a&&s(vr,{log:a,children:"This q\
ueue gets no records of the others."}),f?.counting&&s(fn,{children:s("p",{id\
:"counting",class:"notice plain",children:[s("strong",{children:"The leader \
is still counting."})," Until it has finished, some delayed jobs count as wa\
iting."]})}),Wn(i)&&s(tr,{}),s(or,{reason:l}),d&&s(mb,{...d,log:a,refusal:l}\
,f?.id)]})}function mb(e){let{queue:t,log:n,refusal:o}=e,{tab:r,key:i,period\
:a}=te.value.query,l=[...rs,"finished","workers","schedules","settings"].fin\
d(f=>f===r)??"dead",u=rs.find(f=>f===l),d=t.waiting===0?"\\u2013":He(t.oldes\
tMs);return s(C,{children:[s(Pe,{as:"tiles",facts:[...nl([t]).slice(0,-1),["\
Oldest waiting",d]]}),t.events==null&&s(li,{...e}),s(Gn,{current:l,kept:{key\
:i,period:a},tabs:[["dead","Dead",k(t.dead)],["delayed","Delayed",k(t.delaye\
d)],["waiting","Waiting",k(t.waiting)],["active","Active",k(t.active)],["fin\
ished","Finished"],["workers","Workers",k(t.workers.length)],["schedules","S\
chedules"],["settings","Settings"]]}),u&&s(sm,{hasError:u==="dead"}),u==="de\
ad"&&s(im,{queue:t}),u==="delayed"&&s(Jf,{queue:t,refusal:o}),u&&u!=="delaye\
d"&&s(os,{queue:t,list:u,refusal:o}),l==="finished"&&s(zf,{queue:t}),l==="wo\
rkers"&&s(re,{title:"Workers",children:s(et,{title:"Workers",columns:[{title\
:"Name",cell:({name:f})=>S(f)},{title:"Active jobs",kind:"number",cell:({act\
ive:f})=>k(f)}],rows:t.workers.map((f,p)=>({...f,at:p})),idOf:({at:f})=>f,em\
pty:"No worker is connected."})}),l==="schedules"&&n&&s(Es,{log:n,refusal:o}\
),l==="settings"&&s(kf,{queue:t,refusal:o}),s("div",{class:"pair",children:[\
s(yn,{title:"Jobs",lines:db,points:e.jobs,format:Qt}),s(yn,{title:"Done",lin\
es:[["Jobs/s","green"]],points:e.rates,format:Qt})]}),t.events!=null&&s(wf,{\
queue:t,log:t.events})]})}var lm=({startOffset:e,endOffset:t})=>t-e,pb=[["Re\
cords/s",({rate:e})=>e??0,Qt],["Records",lm,Ps],["Size",({bytes:e})=>e,Ye],[\
"Start offset",({startOffset:e})=>e,k],["End offset",({endOffset:e})=>e,k]],\
gb=[{title:"Name",cell:({name:e})=>s(C,{children:[s("a",{href:H(["logs",e]),\
children:["Partition ",st(e)]}),s("span",{class:"sub",children:S(e)})]}),ran\
k:({name:e})=>e},...pb.map(([e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o)\
,tn(o)),rank:t}))];function um({name:e}){let t=wr(e),n=t.problem?.code==="un\
known-log",o=n?void 0:t.value?.logs;return s(C,{children:[s(Je,{title:e,abov\
e:[["Logs",H([])]],beside:o&&s(Ne,{children:["Topic with ",he(o.length,"part\
ition")]})}),s(G,{of:n?{problem:t.problem}:t,what:"this topic"}),o&&s(hb,{na\
me:e,logs:o},o[0]?.id)]})}function hb({name:e,logs:t}){let n=il(e),o=te.valu\
e.query.tab,r=["search","groups","removal","settings"].find(u=>u===o)??"part\
itions",i=t[0]?.rate===null?null:ae(t,u=>u.rate??0),a=n.value?.flatMap(({top\
ics:u})=>u.filter(({topic:d})=>d===e)),l=a?.length?Math.max(...a.map(u=>u.la\
g)):void 0;return s(C,{children:[s(Pe,{as:"tiles",facts:[["Records/s",ge(i,Q\
t)],[Go(t.some(tn)),k(ae(t,lm))],["Size",Ye(ae(t,({bytes:u})=>u))],["Partiti\
ons",k(t.length)],["Consumer groups",ge(n.value?.length,k)],["Largest lag",g\
e(l,k)]]}),s(Gn,{current:r,tabs:[["partitions","Partitions",k(t.length)],["s\
earch","Search"],["groups","Consumer groups",ge(n.value?.length,k)],["remova\
l","Compact and erase"],["settings","Settings"]]}),r==="partitions"&&s(_t,{t\
itle:"Partitions",columns:gb,rows:t,idOf:({id:u})=>u,textOf:u=>\`partition \$\
{st(u.name)} \${u.name}\`,order:"Name",empty:""}),r==="search"&&s(xi,{logs:t\
}),r==="groups"&&s(ll,{groups:n,logs:t}),r==="removal"&&s(vi,{name:e}),r==="\
settings"&&s(ri,{topic:e}),r==="settings"&&s(yb,{name:e})]})}function yb({na\
me:e}){let t=V(["topics",e]),{value:n}=J(t,async r=>r.json(t),{everyMs:1e4})\
,o=Object.entries(n?.config??{});return o.length===0?null:s(re,{title:"Setti\
ngs from Kafka's clients",children:s("div",{class:"card-body",children:s(Pe,\
{as:"list",facts:o.map(([r,i])=>[S(r),S(i)])})})})}function cm(e){let t=ze(n\
ull);return Pn(()=>{document.title=\`\${e.server}: Token needed \\xB7 proglo\
g\`,t.current?.focus()},[e.server]),s("main",{class:"sign-in",children:s("fo\
rm",{class:"card card-body",autocomplete:"off",onSubmit:n=>{n.preventDefault\
(),Nu(fe(n.currentTarget,"token").trim())},children:[s("img",{src:"dashboard\
/icon.svg",alt:"",width:"40",height:"40"}),s("h1",{children:[e.server," need\
s a token"]}),s("p",{class:"note",id:"token-note",children:"A token is a sec\
ret from the cluster's access file. This page keeps it until you close the t\
ab."}),s("label",{children:["Token",s("input",{ref:t,name:"token",type:"pass\
word",autocomplete:"off",required:!0,"aria-invalid":e.isRefused,"aria-descri\
bedby":"token-fault token-note"})]}),e.isRefused&&s("p",{id:"token-fault",cl\
ass:"fault",children:"The node doesn't accept this token."}),s("button",{typ\
e:"submit",class:"primary",children:"Continue"})]})})}var bb=[["Logs",[],"M4\
 6h16M4 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9\
-4M3 17l9 4 9-4"],["Schedules",["schedules"],"M12 3a9 9 0 100 18 9 9 0 000-1\
8M12 7v5l3 2"],["Consumer groups",["groups"],"M9 5a3 3 0 100 6 3 3 0 000-6M3\
 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 20a6 6 0 00-3-5.2"],["Cluster",["cl\
uster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5h.1"]];function wb(){let{s\
tate:e,token:t}=On(jn),n=On(Yo);return e!=="open"?s(cm,{server:n,isRefused:e\
==="refused"}):s(vb,{server:n,hasToken:t!==""})}function vb(e){let{path:t}=O\
n(te),n=J("cluster",async u=>u.json("cluster",{timeoutMs:5e3})),o=n.value&&L\
s(n.value),r=n.problem!==void 0,i=ze(null),a=t.join("/"),l=ze(a);return Ke((\
)=>{let u=r?"No answer":\`\${e.server}: \${o?.title??"Connecting"}\`;documen\
t.title=S([u,...t.slice(-1),"proglog"].join(" \\xB7 ")),l.current!==a&&(l.cu\
rrent=a,i.current?.focus(),scrollTo(0,0))}),s("div",{class:r?"frame stale":"\
frame",children:[s("button",{type:"button",class:"skip",onClick:()=>i.curren\
t?.focus(),children:"Skip to the content"}),s(xb,{...e,cluster:n,verdict:o})\
,s("main",{ref:i,tabIndex:-1,children:[r&&s(fn,{children:s(kb,{cluster:n})})\
,!r&&o&&o.tone!=="good"&&a!=="cluster"&&s(fn,{children:s("p",{class:\`notice\
 \${o.tone}\`,children:[s("strong",{children:[o.title,"."]})," ",S(o.text)]}\
)}),s(_b,{status:n.value}),s(Bu,{})]}),s("footer",{children:[["cluster","met\
rics","readyz?verbose","openapi.json"].map(u=>s("a",{href:u,onClick:Os,child\
ren:["/",u.replace("?verbose","")]})),s("span",{class:"note",children:["Time\
s are in ",zt]})]}),s(Yu,{}),s(sr,{text:o&&!r?\`\${o.title}. \${o.text}\`:""\
,everyMs:4e3})]})}function _b({status:e}){let{path:t}=te.value,[n,o,r,i,a,l=\
""]=t,u=J("logs",async(p,b)=>er(await p.list(["logs"]),b),{hasRates:!0,isPau\
sed:o===void 0?n==="schedules":n!=="groups"}),d=u.value?.logs??[],f=t.join("\
/");if(o===void 0){if(n===void 0||n==="logs"||n==="topics")return s(Tf,{logs\
:u});if(n==="queues")return s(Pf,{logs:d});if(n==="schedules")return s(vc,{}\
);if(n==="groups")return s(Lf,{logs:d});if(n==="cluster")return s(Rf,{status\
:e,logs:u})}else if(r===void 0){if(n==="logs")return s(tm,{name:o},f);if(n==\
="topics")return s(um,{name:rt(o)},f);if(n==="groups")return s(Df,{name:o,lo\
gs:d},f)}else if(n==="logs"&&r==="queues"&&i){if(a===void 0)return s(am,{log\
:o,name:i},f);let p=a==="jobs"?dn(l):void 0;if(p!==void 0)return s(Uf,{log:o\
,name:i,offset:p},f)}return s(Je,{title:"There is no such page",above:[["Log\
s",H([])]]})}function xb(e){let{path:t}=te.value,{problem:n,atMs:o}=e.cluste\
r,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]),i=o===void 0?"No answ\
er":\`As of \${Dn(o)}\`;return s("header",{children:[s("a",{class:"brand",hr\
ef:H([]),children:[s("img",{src:"dashboard/icon.svg",alt:"",width:"28",heigh\
t:"28"})," proglog"]}),s("nav",{"aria-label":"Sections",children:bb.map(([a,\
l,u])=>s("a",{href:H(l),"aria-label":a==="Schedules"?"Schedules of all logs"\
:void 0,"aria-current":l[0]===r?"page":void 0,children:[s("svg",{viewBox:"0 \
0 24 24","aria-hidden":"true",children:s("path",{d:u})}),a]}))}),s("div",{cl\
ass:"server",children:[s("span",{id:"server",children:e.server}),s("span",{i\
d:"health",children:n===void 0?s(Ne,{tone:e.verdict?.tone??"plain",children:\
e.verdict?\`Cluster: \${e.verdict.title}\`:"Connecting"}):s(Ne,{tone:"bad",c\
hildren:i})}),e.hasToken&&s("button",{type:"button",onClick:Ou,children:"For\
get the token"})]})]})}function kb({cluster:{atMs:e,problem:t}}){return s("d\
iv",{class:"notice bad banner",role:"alert",children:[s("p",{children:[s("st\
rong",{children:e===void 0?"No answer.":"Connection lost."})," ",S(t?.messag\
e??"",500)," The page keeps asking."," ",e!==void 0&&\`It shows data from \$\
{Dn(e)}.\`]}),s("button",{type:"button",onClick:bo,children:"Retry now"})]})\
}su(s(wb,{}),document.getElementById("app")??document.body);
`,
};
