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
var xe,Qa,Vm,zn,Wi,vs,Ba,gs,Ga,Bi,Qi,Fm,Rr=Symbol.for("pv"),ws={},_s=[],Im=/\
^m(i|n|o|s|text|space)$/,Ua=Array.isArray,Ka=_s.slice,mo=Object.assign;funct\
ion fo(e){e&&e.parentNode&&e.remove()}function hs(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Rr,_\
_v:r||++Qa,__i:-1,__u:0};return!r&&xe.vnode&&xe.vnode(i),i}function C(e){ret\
urn e.children}function ys(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion po(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&po(e.__,e.__i+1)}function za(e){(8&e.__g||(e.__g|=8,zn.push(e),vs++))&&W\
i==xe.debounceRendering||((Wi=xe.debounceRendering)||queueMicrotask)(Ya)}fun\
ction Ya(){try{for(var e,t,n,o,r,i,l,a=1;zn.length;)if(xe.__k&&xe.__k(),zn.l\
ength>a&&zn.sort(Ba),e=zn.shift(),a=zn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],l=[],(n=mo({constructor:Rr},t)).__v=t.__v+1,xe.vnode&&xe.vnod\
e(n),Gi(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||po(t),32&t.__u,l),\
n.__v=t.__v,n.__.__k[n.__i]=n,tu(i,n,l),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(vs=zn.length)&&(Wi||queueMicrotask)(Ya)}}function Za(e,t,\
n,o,r,i,l,a,u,d,f){var p,b,y,x,T,M,N,_=o.__k||_s;for(Ua(t)||(t=[t]),u=qm(n,t\
,_,u,M=t.length),p=0;p<M;p++)(y=n.__k[p])!=null&&(b=~y.__i&&_[y.__i]||ws,y._\
_i=p,N=Gi(e,y,b,r,i,l,a,u,d,f),x=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&Ui(b\
.ref,null,y,b),y.ref&&f.push(y.ref,y.__c||x,y)),T=T||x,!(4&y.__u)||y.__v&&u&\
&u==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&N!==void 0?u\
=N:x&&(u=x.nextSibling):u=Xa(y,u,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=T,u}function qm(e,t,n,o,r){var i,l,a,u,d,f,p,b,y,x=n.length,\
T=x,M=0,N=0,_=e.__k=Array(r);for(i=0;i<r;i++)(l=t[i])!=null&&typeof l!="bool\
ean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=_[i\
]=hs(null,l):Ua(l)?l=_[i]=hs(C,{children:l}):l.constructor===Rr&&l.__b?l=_[i\
]=hs(l.type,l.props,l.key,l.ref,l.__v):_[i]=l,u=i+M,l.__=e,l.__b=e.__b+1,a=n\
ull,~(d=l.__i=Hm(l,n,u,T))&&(T--,(a=n[d])&&(a.__u|=2)),a&&a.__v?(l.__u|=16,d\
==u-1?M--:d==u+1?M++:d!=u&&(d>u?M--:M++,N=1)):(~d||(r>x?M--:r<x&&M++),typeof\
 l.type!="function"&&(l.__u|=4))):_[i]=null;if(N){for(f=[],p=[],i=0;i<r;i++)\
if((l=_[i])&&16&l.__u){for(M=0,b=f.length;M<b;)f[y=M+b>>1]<l.__i?M=y+1:b=y;f\
[M]=l.__i,p[i]=M+1}for(M=f.length;i--;)p[i]&&(p[i]==M?M--:_[i].__u|=4)}if(T)\
for(i=0;i<x;i++)!(a=n[i])||2&a.__u||(a.__e==o&&(o=po(a)),Ki(a,a));return o}f\
unction Xa(e,t,n,o){var r,i,l,a,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=e,t=Xa(l,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=po(e))&&!t.parentNode&&(t=null),a=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(a!=u&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Hm(e,t,n,o){var\
 r,i=e.key,l=e.type,a=t[n],u=a&&!(2&a.__u);if(a===null&&i==null||u&&i==a.key\
&&l==a.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&i==a.key&&l==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&i==a.key&&l==a.type)return r}return-1}function Wa(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function ps(e,t,n,o,r){var i,l;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||Wa(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||Wa(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(l=Qi[\
t]||(Qi[t]=Jm(t)),(e.__a||(e.__a={}))[t]=Bi,i=t!=(t=t.replace(Ga,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,l,i):e.removeE\
ventListener(t,l,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Jm(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[gs]==null)t[gs]=Bi++;else if(t[gs]<thi\
s.__a[e])return;return n(xe.event?xe.event(t):t)}}}function Gi(e,t,n,o,r,i,l\
,a,u,d){var f,p,b,y,x,T,M,N,_,j,R,X,F,ie,U,ae,K,D,Y=t.type;if(t.constructor!\
==Rr)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(t.__u|=u,p=i=[],f.nod\
eType==8?a=bs(f,i):i.push(f),a=i[0]||a),(f=xe.__b)&&f(t);e:if(typeof Y=="fun\
ction"){b=l.length;try{if(N=t.props,_=(f=Y.prototype)&&f.render,j=(f=Y.conte\
xtType)&&o[f.__c],R=f?j?j.props.value:f.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y.\
__g|=1)):(_?t.__c=y=new Y(N,R):(t.__c=y=new ys(N,R),y.constructor=Y,y.render\
=Wm),j&&j.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),_\
&&(y.__s||(y.__s=y.state),Y.getDerivedStateFromProps&&(y.__s==y.state&&(y.__\
s=mo({},y.__s)),mo(y.__s,Y.getDerivedStateFromProps(N,y.__s)))),x=y.props,T=\
y.state,y.__v=t,n.__c){if(N!==x&&_&&!Y.getDerivedStateFromProps&&y.component\
WillReceiveProps&&y.componentWillReceiveProps(N,R),t.__v==n.__v&&!(8&y.__g)|\
|!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(N,y.__s,R)===!\
1){t.__v!=n.__v&&(y.props=N,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k\
,t.__k.some(function($){$&&($.__=t)}),_s.push.apply(y.__h,y.__k),y.__k=[],y.\
__h.length&&l.push(y),a=po(n);break e}y.componentWillUpdate&&y.componentWill\
Update(N,y.__s,R),_&&y.componentDidUpdate&&y.__h.push(function(){y.component\
DidUpdate(x,T,M)})}else _&&!Y.getDerivedStateFromProps&&y.componentWillMount\
&&y.componentWillMount(),_&&y.componentDidMount&&y.__h.push(y.componentDidMo\
unt);y.context=R,y.props=N,y.__P=e,y.__g&=-5,X=xe.__r,F=_?1:25;do y.__g&=-9,\
X&&X(t),f=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--F);_&&(\
_s.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=mo(\
{},o,y.getChildContext())),_&&n.__c&&y.getSnapshotBeforeUpdate&&(M=y.getSnap\
shotBeforeUpdate(x,T)),ie=f&&f.type===C&&f.key==null?f.props.children:f,N.__\
P&&(f=a,r=(e=N.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__k.so\
me(function($){$&&Ki($,$)}),n.__k=null),a=n.__k&&po(n,0)),a=Za(e,ie,t,n,o,r,\
i,l,a,u,d),N.__P&&(t.__e=null,a=f),t.__u&=-161,p&&p.some(fo),y.__h.length&&l\
.push(y),1&y.__g&&(y.__g&=-4)}catch($){if(l.length=b,t.__v=null,u||i)if($&&$\
.then){if(t.__u|=128|u,i){for(~(K=i.indexOf(a||void 0))||(K=i.length);(D=i[K\
-1])&&D.nodeType==8;)K--;for(;K<i.length;K++)if(D=i[K])if(i[K]=null,U){if(D=\
=ae)break}else{if(D.nodeType!=8)break;D.data.startsWith("$s")&&(ae=bs(U=D))}\
}if(!U){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;U=a}(f=bs(U=t.\
__c.__z||(t.__c.__z=U)))?(t.__e=U,a=f):t.__e=a,a=a&&a.nextSibling}else i&&i.\
some(fo);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(ee){e\
e&&(ee.__=t)}),$&&$.then||eu(t),(f=n.__c)&&f.__v!=t&&((t.__c=f).__v=t),xe.__\
e($,t,n)}}else a=t.__e=zm(n.__e,t,n,o,r,i,l,u,d,e);return(f=xe.diffed)&&f(t)\
,a}function bs(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1\
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(\
e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function eu(e){e&&(e._\
_c&&(e.__c.__g|=4),e.__k&&e.__k.some(eu))}function tu(e,t,n){for(var o=0;o<n\
.length;)Ui(n[o++],n[o++],n[o++]);xe.__c&&xe.__c(t,e),e.some(function(r){try\
{e=r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){xe.__e(i,r.__v)}})\
}function zm(e,t,n,o,r,i,l,a,u,d){var f,p,b,y,x,T,M,N,_=n.props||ws,j=t.prop\
s,R=t.type;if(R=="svg"?r="http://www.w3.org/2000/svg":R=="math"?r="http://ww\
w.w3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(f=0;\
f<i.length;f++)if((x=i[f])&&(R?x.localName==R:x.nodeType==3)){e=x,i[f]=null;\
break}}if(!e){if(N=d.ownerDocument||document,!R)return N.createTextNode(j);e\
=N.createElementNS(r,R,j.is?j:d),a&&(xe.__m&&xe.__m(t,i),a=!1),i=null}if(R){\
if(d=R=="template"&&e.content||e,i=R=="textarea"&&j.defaultValue!=null?null:\
i&&Ka.call(d.childNodes),!a&&i)for(_={},f=0;f<e.attributes.length;f++)_[(x=e\
.attributes[f]).name]=x.value;for(f in _)x=_[f],f=="dangerouslySetInnerHTML"\
?b=x:f=="children"||f in j||f=="value"&&"defaultValue"in j||f=="checked"&&"d\
efaultChecked"in j||ps(e,f,null,x,r);for(f in j)x=j[f],f=="children"?y=x:f==\
"dangerouslySetInnerHTML"?p=x:f=="value"?T=x:f=="checked"?M=x:a&&typeof x!="\
function"||_[f]===x||ps(e,f,x,_[f],r);p?(a||b&&(p.__html==b.__html||p.__html\
==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[]):(b&&(e.textContent=""),(R==\
"foreignObject"||r=="http://www.w3.org/1998/Math/MathML"&&Im.test(R))&&(r="h\
ttp://www.w3.org/1999/xhtml"),Za(d,y,t,n,o,r,i,l,i?i[0]:n.__k&&po(n,0),a,u),\
i&&i.some(fo)),a&&R!="textarea"||(f="value",R=="progress"&&T==null?e.removeA\
ttribute(f):T==null||T===e[f]&&(R!="progress"||T)||ps(e,f,T,_[f],r),f="check\
ed",M!=null&&M!=e[f]&&ps(e,f,M,_[f],r))}else _===j||a&&e.data==j||(e.data=j)\
;return e}function Ui(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(\
o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.\
current=t}catch(r){xe.__e(r,n)}}function Ki(e,t,n){var o,r,i,l;if(xe.unmount\
&&xe.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Ui(o,null,t,e),o=e.\
__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){xe.__e(\
a,t)}o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&Ki(o[l],t,type\
of e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=bs(o,i=\
[]))&&(o==e.__e&&i.some(fo),fo(r),fo(o)),fo(e.__e)),e.__e=e.__c=e.__=null}fu\
nction Wm(e,t,n){return this.constructor(e,n)}function nu(e,t){var n,o,r,i;x\
e.__&&xe.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null\
:t.__k,t.__k=hs(C,{children:[e]}),r=[],i=[],Gi(t,t.__k,o||ws,ws,t.namespaceU\
RI,o?null:t.firstChild?Ka.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i\
),tu(r,t.__k,i),t.__k.props.children=null}xe={__e:function(e,t,n,o){for(var \
r,i,l;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.c\
onstructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromEr\
ror(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),l=1),l&&8&r.__g)r\
eturn void(r.__g|=2)}catch(a){e=a}}throw vs=0,e}},Qa=0,Vm=function(e){return\
 e!=null&&e.constructor===Rr},ys.prototype.setState=function(e,t){var n=this\
.__s;n&&n!=this.state||(n=this.__s=mo({},this.state)),typeof e=="function"&&\
(e=e(mo({},n),this.props)),e&&(mo(n,e),this.__v&&(t&&this.__k.push(t),za(thi\
s)))},ys.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__\
h.push(e),za(this))},ys.prototype.render=C,zn=[],vs=0,Ba=function(e,t){retur\
n e.__v.__b-t.__v.__b},gs=Symbol(),Ga=/(PointerCapture)$|Capture$/i,Bi=0,Qi=\
{},Fm=0;var cu,At,ou,Yi=Object.is,xs=0,du=[],ks=[],gt=xe,ru=gt.__r,su=gt.dif\
fed,iu=gt.__c,lu=gt.unmount;function Nr(e){var t=cu++;gt.__h&&gt.__h(At,t,xs\
||e),xs=0;var n=At.__H||(At.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})\
}function oe(e){return xs=1,Qm(mu,e)}function Qm(e,t,n){var o,r=Nr(2);return\
 r.t=e,r.__c||(r.__=[n?n(t):mu(void 0,t),function(i){var l=(r.__N||r.__)[0],\
a=r.t(l,i);Yi(l,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=At,At.__f\
||(At.__f=!0,At.shouldComponentUpdate=(o=At.shouldComponentUpdate,function(i\
,l,a){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(fu\
nction(b){b.__N&&(d=!0,Yi(b.__[0],b.__N[0])||(f=!0))}),o){var p=o.call(this,\
i,l,a);return d?p||f:p}return!d||f}))),r.__}function Ke(e,t){var n=Nr(3);!gt\
.__s&&Xi(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,At.__H.__h.push(n))}function Sn(e,\
t){var n=Nr(4);!gt.__s&&Xi(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,At.__h.push(n))}\
function We(e){return xs=5,Ht(function(){return{current:e}},[])}function Ht(\
e,t){var n=Nr(7);return Xi(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Bo(){f\
or(var e=Nr(11),t=At.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0"\
,0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function fu(e){for(var t,n\
=[],o=function(){try{Or(t)}catch(r){e?gt.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c\
=function(){throw r},n.push(t))}};t=ks.shift();)o();ks=n}function Bm(){var e\
;do for(fu(1);e=du.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Or),t.__\
h.some(Zi),t.__h=[]}catch(n){t.__h=[],gt.__e(n,e.__v)}}while(ks.length)}gt._\
_k=fu,gt.__r=function(e){ru&&ru(e);var t=e.__c,n=t.__H;n&&(At==t?t.__h=[]:(n\
.__h.some(Or),n.__h.some(Zi)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.\
__N),o.u=o.__N=void 0})),At=t,cu=0},gt.diffed=function(e){su&&su(e);var t=e.\
__c;t&&t.__H&&(t.__H.__h.length&&uu(du.push(t)),t.__H.__.some(function(n){n.\
u&&(n.__H=n.u)})),At=null},gt.__c=function(e,t){t.some(function(n){try{n.__h\
.some(Or),n.__h=n.__h.filter(function(o){return!o.__||Zi(o)})}catch(o){n.__h\
=[function(){throw o}]}}),iu&&iu(e,t)},gt.unmount=function(e){lu&&lu(e);var \
t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n==\
=void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,uu(ks\
.push(r))}else Or(r)}catch(i){t=i}}),o.__H=void 0,t&&gt.__e(t,o.__v))};var a\
u=typeof requestAnimationFrame=="function";function Gm(e){var t=function(){c\
learTimeout(n),au&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35)\
,o=au&&requestAnimationFrame(t)}function uu(e){e!=1&&ou==gt.requestAnimation\
Frame||((ou=gt.requestAnimationFrame)||Gm)(Bm)}function Or(e){var t=e.__c;ty\
peof t=="function"&&(e.__c=void 0,t())}function Zi(e){e.__c=e.__()}function \
Xi(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!Yi(n,e[o])\
})}function mu(e,t){return typeof t=="function"?t(e):t}function pu(e,t){retu\
rn t===0?e:\`\${e}~\${String(t)}\`}function rt(e){return e.includes("~")?e.r\
eplace(/~[1-9]\\d{0,3}$/,""):e}function st(e){return Number(e.slice(rt(e).le\
ngth+1))}var $t=class{#t;#e=new Set;constructor(t){this.#t=t}get value(){ret\
urn this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return this.\
#e.add(t),()=>this.#e.delete(t)}};function Nn(e){let[,t]=oe({});return Sn(()\
=>e.listen(()=>t({})),[e]),e.value}var te=new $t(el());addEventListener("has\
hchange",()=>te.set(el()));function el(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)\
$/s.exec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map(U\
m),query:Object.fromEntries(new URLSearchParams(t))}}function Um(e){try{retu\
rn decodeURIComponent(e)}catch{return e}}function V(e,t={}){let n=Object.ent\
ries(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeURI\
Component(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\`\
?\${n.join("&")}\`:"")}function H(e,t={}){return\`#/\${V(e,t)}\`}function ne\
(e){let{path:t,query:n}=te.value;return H(t,{...n,...e})}function Xe(e,t="pu\
sh"){history[\`\${t}State\`](null,"",e),te.set(el())}var Km=new Intl.NumberF\
ormat("en",{maximumFractionDigits:0});function k(e){return Km.format(e).repl\
aceAll(",","\\u202F")}function he(e,t){return\`\${k(e)} \${t}\${e===1?"":"s"\
}\`}function Ss(e,t){return\`\${t&&e>0?"\\u2264\\xA0":""}\${k(e)}\`}function\
 Go(e){return e?"Records (approx.)":"Records"}function Jt(e){return e>=1e6?\`\
\${Ln(e/1e6)}M\`:e>=1e4?\`\${Ln(e/1e3)}k\`:Ln(e)}function Ln(e){return e>=10\
0?k(e):String(Number(e.toFixed(1)))}function Ye(e){let t=["B","KiB","MiB","G\
iB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\${\
Ln(e/1024**n)} \${t[n]??""}\`}function He(e){if(e>0&&e<1)return\`\${Ln(e*1e3\
)} \\xB5s\`;if(e<1e3)return\`\${Ln(e)} ms\`;let t=e/1e3;return t<120?\`\${Ln\
(t)} s\`:t<7200?\`\${k(t/60)} min\`:t<172800?\`\${Ln(t/3600)} h\`:\`\${Ln(t/\
86400)} days\`}function ge(e,t){return e==null?"\\u2013":t(e)}var tl=e=>Stri\
ng(e).padStart(2,"0");function Lr(e){let t=new Date(e);return[t.getHours(),t\
.getMinutes(),t.getSeconds()].map(tl).join(":")}function Ot(e){let t=new Dat\
e(e);if(Number.isNaN(t.getTime()))return\`\${e} ms since 1970\`;let n=[t.get\
FullYear(),t.getMonth()+1,t.getDate()].map(tl).join("-"),o=String(t.getMilli\
seconds()).padStart(3,"0");return\`\${n} \${Lr(e)}.\${o} \${gu(e)}\`}functio\
n Dn(e){return\`\${Lr(e)} \${gu(e)}\`}function gu(e){let t=Math.round(new Da\
te(e).getTimezoneOffset());if(t===0)return"UTC";let n=Math.abs(t),o=n%60===0\
?"":\`:\${tl(n%60)}\`;return\`UTC\${t<0?"+":"-"}\${Math.floor(n/60)}\${o}\`}\
var zt=new Intl.DateTimeFormat().resolvedOptions().timeZone;function cn(e){l\
et t=e.replace(/\\s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Numbe\
r(t))?Number(t):void 0}var Ge={now:()=>typeof performance>"u"?Date.now():per\
formance.now(),wallNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);re\
turn{cancel:()=>{clearTimeout(n)},unref:()=>{Object(n).unref?.()}}},defer(e)\
{setTimeout(e,0)}},Ps={next:()=>Math.random(),uuid(){let e=crypto.getRandomV\
alues(new Uint8Array(16)),t=[...e].map(a=>a.toString(16).padStart(2,"0")).jo\
in(""),n=(e[8]??0)&63|128,[o,r,i]=[t.slice(0,8),t.slice(8,12),t.slice(13,16)\
],l=n.toString(16)+t.slice(18,20);return\`\${o}-\${r}-4\${i}-\${l}-\${t.slic\
e(20)}\`}};function en({compact:e,compactedOffset:t,purgeCount:n,erasing:o})\
{return(e??t??n??o)!==void 0}function Ms(e){return e.some(en)?"at most ":""}\
async function hu(e,{start:t,end:n},o){let[r,i,l]=[e,n,e],a=1/0;for(;r>0&&i>\
t;){let u=Math.max(t,i-l),d=await o({start:u,end:i},r);d===void 0&&i-u>1?a=u\
:[r,i]=[r-(d??1),u],l=i>a?Math.ceil((i-a)/2):l*8}return i}var Ym="proglog-er\
ased",Uo={compactAfterMs:0,tombstoneMs:864e5};function Dr({isNull:e,produced\
AtMs:t,headerList:n,headers:o}){return e!==!0||t!==void 0||n!==void 0?!1:o?.\
[Ym]==="true"&&Object.keys(o).length===1}var Zm=/\\\\.[^"\\\\]*"\\s*:/,yu=/\\\
s*:/y;function Re(e){let t=JSON.parse(e);if(!e.includes("\\\\")||!Zm.test(e)\
)return t;let{numbered:n,names:o}=Xm(e);return ep(JSON.parse(n),o)}function \
Xm(e){let t=[],[n,o]=["",0];for(let r=e.indexOf('"');r>=0;){let i=r+1;for(;e\
[i]!=='"';)i+=e[i]==="\\\\"?2:1;i+=1,yu.lastIndex=i,yu.test(e)&&(n+=\`\${e.s\
lice(o,r)}"\${t.length}"\`,t.push(JSON.parse(e.slice(r,i))),o=i),r=e.indexOf\
('"',i)}return{numbered:n+e.slice(o),names:t}}function ep(e,t){let n={root:e\
},o=[n];for(let r=o.pop();r!==void 0;r=o.pop())for(let[i,l]of Object.entries\
(r)){if(typeof l!="object"||l===null)continue;let a=Array.isArray(l)?l:tp(l,\
t);r[i]=a,o.push(a)}return n.root}function tp(e,t){let n=Object.entries(e);r\
eturn Object.fromEntries(n.map(([o,r])=>[t[Number(o)]??"",r]))}var nl=/"[^"\\\
\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\\]:,"]+/g;function Ko(e){return\
 bu(Re(e),vu(e,1)[0])}function go(e){let{messages:t,jobs:n,...o}=Re(e),r=vu(\
e,3);return{...o,records:(t??n??[]).map((i,l)=>bu(i,r[l]))}}function bu(e,t=\
""){let{message:n,isNull:o,encoding:r}=e;return o===!0?{...e,message:"",form\
:"null"}:typeof n!="string"||e.json?{...e,message:t,form:"JSON"}:{...e,messa\
ge:n,form:r==="base64"?"bytes":"text"}}function vu(e,t){let n=[],[o,r,i]=[0,\
-1,""];for(let{0:l,index:a}of e.matchAll(nl))o===t&&l===":"&&i==='"message"'\
&&(r=a+1),o===t&&r>=0&&(l===","||l==="}")&&(n.push(e.slice(r,a)),r=-1),o+=Cs\
(l),i=l;return n}function wu(e){let t=[],[n,o]=[0,0];for(let{0:r,index:i}of \
e.matchAll(nl))n===2&&r==="{"&&(o=i),n+=Cs(r),n===2&&r==="}"&&t.push(e.slice\
(o,i+1));return t.map(r=>r.replace(/[\\r\\n]/g," "))}function Cs(e){return e\
==="{"||e==="["?1:e==="}"||e==="]"?-1:0}function _u(e,t=1/0){try{Re(e)}catch\
{return}let n=[];for(let{0:r,index:i}of e.matchAll(nl)){if(i>=t)break;n.push\
(r.slice(0,t-i))}let o=0;return n.map((r,i)=>{let l=Cs(r);o+=l;let a=Cs(n[i+\
l]??"")===-l,u=l!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return l<0?{kind:"plain",text:u+r}:l>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction xu(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${ku(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function ku(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Su(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return ku(o)+(n.length>t?" \\u2026":"")}var np=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function S(e,t=1/0){return e.slice(0,t\
).replace(np,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var Ts="prog\
log-token",jn=new $t({token:Rs(e=>e.getItem(Ts))??"",state:"open"}),Yo=new $\
t(""),Pu=0;function Mu(){return Ge.wallNow()+Pu}var St=class extends Error{c\
ode;outcome;constructor(t={}){super(t.detail??"The node didn't answer."),thi\
s.code=t.code??"no-answer",this.outcome=t.outcome===void 0?"unknown":t.outco\
me}};function ht(e){return e instanceof St?e:new St({detail:\`The page can't\
 use the answer: \${String(e)}\`,code:"page"})}function Rs(e){try{return e(s\
essionStorage)}catch{return}}function Cu(e){jn.set({token:e,state:"open"})}f\
unction Tu(){jn.set({token:"",state:"open"}),Rs(e=>e.removeItem(Ts)),locatio\
n.reload()}async function it(e,t={}){return(await Ru(e,t)).body}async functi\
on Ru(e,t){let{token:n,state:o}=jn.value;if(o!=="open")throw new St;let{time\
outMs:r=15e3,...i}=t,l=new Headers(i.headers);i.body!==void 0&&l.set("Conten\
t-Type","application/json"),n!==""&&l.set("Authorization",\`Bearer \${encode\
URI(n)}\`);let a=new AbortController,u=()=>a.abort(),d=Ge.setTimer(r,u);i.si\
gnal?.addEventListener("abort",u);try{let f={cache:"no-store",redirect:"erro\
r",signal:a.signal},p=await fetch(e,{...i,...f,headers:l});if(n===jn.value.t\
oken&&op(p,n),p.ok)return{status:p.status,body:await p.blob()};throw new St(\
await p.json())}catch(f){throw f instanceof St?f:new St}finally{d.cancel(),i\
.signal?.removeEventListener("abort",u)}}async function Ue(e,t){return it(aw\
ait Ou(e),t)}async function Zo(e,t,n){let o=JSON.stringify({...t,ifNew:!0}),\
{status:r}=await Ru(await Ou(e),{method:"PUT",body:o});if(r!==201)throw new \
St({code:"exists",detail:\`\${n} already exists.\`,outcome:"not_applied"})}f\
unction ho(e){let{code:t,message:n}=ht(e);throw new St({code:t,detail:n,outc\
ome:"not_applied"})}async function Ou(e){try{let{ticket:t}=Re(await(await it\
("ticket")).text());return\`\${e}\${e.includes("?")?"&":"?"}ticket=\${encode\
URIComponent(t)}\`}catch(t){let{code:n}=ht(t);return n==="unsafe-change"||n=\
=="not-found"?e:ho(t)}}function op({status:e,ok:t,headers:n},o){let r=Date.p\
arse(n.get("Date")??"");Number.isNaN(r)||(Pu=r-Ge.wallNow());let i=n.get("X-\
Proglog-Node");i!==null&&i!==Yo.value&&Yo.set(i),t&&o!==""&&Rs(l=>l.setItem(\
Ts,o)),!(e!==401||jn.value.state!=="open")&&(Rs(l=>l.removeItem(Ts)),jn.set(\
{token:"",state:o===""?"asking":"refused"}))}function Os(e){jn.value.token==\
=""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),it(e.currentTarge\
t.href).catch(t=>new Blob([ht(t).message],{type:"text/plain"})).then(t=>loca\
tion.assign(URL.createObjectURL(t))))}function yo(e=[],t){let{atMs:n,values:\
o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o.map(()=>null)}]:[];ret\
urn[...e.filter(l=>l.atMs>=n-3e5),...i,t]}function jr(e,t){return e>=0&&t>0&\
&t<=45e3?1e3*e/t:null}function Nu(e){let t=[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Lu(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((f,p)=>f-(e.counts[p]??0)),r=o.at(-1)??0;if(r<=0||o.some(f=>f<0))return nu\
ll;let i=r*n,l=o.findIndex(f=>f>=i),a=t.bounds[l-1]??0,u=t.bounds[l]??1/0;if\
(u===1/0)return a;let d=o[l-1]??0;return a+(u-a)*(i-d)/((o[l]??0)-d)}functio\
n Du(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function ju(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let l=r.flatMap(({values:a})=>a[i]??[]);return l.length===0?null:le(l,a=\
>a)/l.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((l,a)=>o(i,a))})).reverse()}function le(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Au=50,Ar=100;function er(e,t){let n=Ge.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:u})=>[a,u])),i=e.map\
(a=>{let u=jr(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:u}}),l=jr(0,o\
)===null?null:le(i,({rate:a})=>a??0);return{logs:i,points:yo(t?.points,{atMs\
:n,values:[l]})}}function Er({name:e,id:t},n){return V(["logs",e,"data"],{id\
:t,...n,consistency:"local"})}async function Xo(e,t,n){return go(await e.tex\
t(Er(t,n)))}function ol(e,t){return async({start:n,end:o},r)=>Xo(e,t,{from:n\
,to:o,limit:r})}async function $r(e,t){let n=await e.read(t),{length:o}=n.re\
cords,r=Vu(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return $r(e,Math.min(o,Math.f\
loor(t/2)));if(e.further===void 0)return n;let l=n.records.filter(({offset:b\
})=>b<r),a={start:n.startOffset??0,end:l[0]?.offset??r},{found:u,isAll:d}=aw\
ait $u(a,t-l.length,e.further),f=[...u,...l],p=d?f[0]?.offset??r:a.start;ret\
urn{...n,records:f,startOffset:p,next:Math.min(n.next??r,r)}}async function \
$u(e,t,n){let o=[],r=e.end;return await hu(t,e,async(i,l)=>{let{records:a,ne\
xt:u}=await n(i,l+1);if(!(a.length>l))return(u??0)<i.end?o.length>0?l:void 0\
:(o.unshift(...a),r=i.start,a.length)}),{found:o,isAll:r<=e.start}}function \
Eu(e,t){return async n=>{let o=await Xo(n,e,{from:t+1,limit:1}),r={start:o.s\
tartOffset??0,end:t},[i]=(await $u(r,1,ol(n,e))).found;return[i?.offset??-1,\
o.records[0]?.offset??o.next??t+1]}}function rp(e){let t=e.filter(Dr),n=(o,{\
offset:r,key:i,keyBytes:l})=>r<o.offset&&i===o.key&&l===o.keyBytes;return e.\
filter(o=>!t.some(r=>n(r,o)))}var Vu=({endOffset:e=0},t=1/0)=>Math.min(t,e);\
function Fu(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return async\
 r=>{if(Number.isNaN(o))return Xo(r,e,{from:t,key:n,limit:Au});let i=async u\
=>Xo(r,e,{from:Math.max(0,o-u),key:n,limit:u}),l=n===""?ol(r,e):void 0,a=Mat\
h.max(1,Math.min(Au,o-e.startOffset));return $r({read:i,further:l,end:o},a)}\
}function Iu(e,t){return async(n,o)=>{let i={read:async d=>Xo(n,e,t===""?{fr\
om:-d}:{key:t,last:d}),further:t===""?ol(n,e):void 0};if(o?.next==null)retur\
n $r(i,Ar);let l={from:o.next,key:t,limit:Ar},a=await Xo(n,e,l).catch(d=>{if\
(!(d instanceof St&&d.code==="offset-trimmed"))throw d});if(a===void 0)retur\
n $r(i,Ar);if((a.next??0)<Vu(a))return $r(i,a.records.length||Ar);let u=rp([\
...o.records,...a.records]);return{...a,records:u.slice(-Ar)}}}var sp=60,ip=\
1e4,lp=2e4,qu=new $t(void 0);document.addEventListener("visibilitychange",()\
=>{document.hidden||bo()});function bo(){qu.set(void 0)}var Vr=class{bytes=0\
;#t;constructor(t){this.#t=t}async blob(t,n={}){let o=await it(t,{...n,signa\
l:this.#t});return this.bytes+=o.size,o}async text(t,n){return(await this.bl\
ob(t,n)).text()}async json(t,n){return Re(await this.text(t,n))}async list(t\
,n={}){let o=[],r;do{let i=await this.json(V(t,{...n,after:r}));o.push(...i[\
t.at(-1)??""]??[]),r=i.next??void 0}while(r!==void 0);return o}};function J(\
e,t,n={}){let[,o]=oe({}),r=We({key:e,polled:{}});r.current.key!==e&&(r.curre\
nt={key:e,polled:{}});let i=r.current;return Ke(()=>{if(n.isPaused!==!0)retu\
rn ap(t,n,i.polled,l=>{i.polled=l,o({})})},[i,n.isPaused]),n.isPaused===!0?{\
...i.polled,isPaused:!0}:i.polled}function ap(e,{everyMs:t=2e3,everyMsMax:n=\
3e4,weight:o=1,hasRates:r=!1},i,l){let a,u,[d,f]=[0,0],p=()=>{a?.cancel(),u?\
.abort()},b=async()=>{p();let{signal:x}=u=new AbortController,T=new Vr(x),M=\
await e(T,i.value).then(X=>({value:X,atMs:Ge.wallNow()}),X=>({...i,problem:h\
t(X)}));if(x.aborted)return;l(i=M),d=M.problem===void 0?0:d+1,f+=1;let N=Mat\
h.min(n,o*T.bytes/sp),_=r&&f===1?0:N,j=d>0?Math.min(ip,500*2**d):t,R=Math.ma\
x(j,_,document.hidden?lp:0);R<1/0&&(a=Ge.setTimer(R,()=>{b()}))};b();let y=q\
u.listen(()=>{b()});return()=>{y(),p()}}function Ns(e){let{leader:t,members:\
n,node:o,quorum:r,readOnly:i}=e,l=n.filter(({alive:f})=>!f);if(t===null)retu\
rn{tone:"bad",title:r?"No leader":"No leader, no quorum",text:"Writes are re\
fused until a leader is elected. Reads from this node still work."};if(!r)re\
turn{tone:"bad",title:"No quorum",text:"Too few voters can be reached. Write\
s are refused, and reads still work."};if(i)return{tone:"bad",title:"Read-on\
ly",text:\`\${t.name} leads, but refuses writes because its disk is almost f\
ull.\`};if(e.source==="local"&&t.id!==o.id)return{tone:"warn",title:"The lea\
der doesn't answer",text:\`\${o.name} gets no answer from \${t.name}, and sh\
ows only its own view.\`};let a=\`\${t.name} leads\`;if(l.length>0){let f=l.\
map(({name:b})=>b).join(", "),p=\`\${a}. The others form a quorum, but these\
 can't be reached: \${f}.\`;return{tone:"warn",title:\`\${l.length} of \${n.\
length} unreachable\`,text:p}}let u=\`, and all \${n.length} members are rea\
chable\`;return{tone:"good",title:"Healthy",text:\`\${a}\${n.length===1?" an\
d is the only member":u}.\`}}function Hu(e,t){return/^(?:[A-Za-z0-9._-]{1,25\
3}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t.protocol}//\${e}/#/c\
luster\`:void 0}var rl={newMax:500,againMax:25,atOnce:4};async function Ju(e\
,t,n=new Map){let o=new Map(e.map(a=>[a.id,a])),r=new Map([...n].filter(([a]\
)=>o.has(a))),i=[...e.filter(({id:a})=>!r.has(a)).slice(0,rl.newMax),...[...\
r.keys()].slice(0,rl.againMax).flatMap(a=>o.get(a)??[])],l=async a=>{let u=a\
wait t(a);r.delete(a.id),r.set(a.id,u)};for(;i.length>0;)await Promise.all(i\
.splice(0,rl.atOnce).map(l));return r}var up=Symbol.for("pv"),cp=0;function \
s(e,t,n,o,r,i){t||(t={});var l,a,u=t;if("ref"in u&&typeof e!="function")for(\
a in u={},t)a=="ref"?l=t[a]:u[a]=t[a];var d={type:e,props:u,key:n,ref:l,__k:\
null,__:null,__b:0,__e:null,__c:null,constructor:up,__v:--cp,__i:-1,__u:0};r\
eturn(r||i)&&(d.__source=r,d.__self=i),xe.vnode&&xe.vnode(d),d}function Wn({\
value:e,problem:t,isPaused:n}){return e===void 0&&t===void 0&&n!==!0}functio\
n tr(){return s("span",{class:"pending",hidden:!0})}var Ls=new $t(new Map);f\
unction dn({children:e}){let t=Bo(),n=Ls.value;return Ke(()=>Ls.set(n.set(t,\
e))),Ke(()=>()=>{n.delete(t),Ls.set(n)},[]),null}function zu(){return s("div\
",{id:"tray",children:[...Nn(Ls)].map(([e,t])=>s("div",{children:t},e))})}va\
r nr=new $t(void 0),Qn=new $t(void 0);te.listen(()=>{nr.set(void 0),Qn.set(v\
oid 0)});var Wu="Your permissions are still loading.",Qu="The node hasn't sa\
id yet what you may do.",dp={not_applied:"Nothing was changed.",unknown:"The\
 change may have been made."};function vt(e,t="write"){let n=V(e===void 0?["\
dashboard","rights"]:["logs",e,"rights"]),{value:o,problem:r}=J(n,async i=>i\
.json(n),{everyMs:3e4});return o===void 0?r===void 0?Wu:Qu:o[t==="write"?"re\
ason":"adminReason"]??void 0}function or({reason:e}){return e===Wu?s(tr,{}):\
e===void 0||e===Qu?null:s("p",{class:"notice plain",children:[s("strong",{ch\
ildren:"You can't change anything here."})," ",e]})}function sl({detail:e}){\
return e>1}function ve(e){let{refusal:t}=e,[n,o]=oe(!1),r=async()=>{t!==void\
 0&&Qn.set({tone:"bad",text:t}),!(t!==void 0||n)&&(Qn.set(void 0),"form"in e\
?nr.set(e.form):e.question?nr.set({...e.question,change:e.change}):(o(!0),Qn\
.set(await Bu(e.change)),o(!1)))};return s("button",{type:"button",class:e.i\
sDangerous?"danger":e.isPrimary?"primary":void 0,"aria-label":e.label,"aria-\
disabled":t!==void 0||n,title:t,onClick:i=>sl(i)||void r(),onKeyDown:i=>i.re\
peat&&i.key==="Enter"&&i.preventDefault(),children:e.children})}async functi\
on Ds(e){let t=new AbortController,n=te.listen(()=>t.abort());try{let o=awai\
t e(new Vr(t.signal));t.signal.aborted||Xe(o)}catch(o){t.signal.aborted||Qn.\
set({tone:"bad",text:ht(o).message})}finally{n()}}async function Bu(e){try{r\
eturn{tone:"good",text:await e()}}catch(t){let{message:n,outcome:o}=ht(t);re\
turn{tone:"bad",text:\`\${n} \${dp[o??""]??""}\`}}finally{bo()}}function Gu(\
){let e=Nn(nr),t=Nn(Qn);return s(C,{children:[e&&s(fp,{shown:e}),s("div",{id\
:"result",role:"status",children:t&&s("p",{class:\`notice \${t.tone}\`,child\
ren:[s("span",{children:S(t.text,500)}),s("button",{type:"button",onClick:()\
=>Qn.set(void 0),children:"Dismiss"})]})})]})}function fp({shown:e}){let t=W\
e(null),[n,o]=oe(""),[r,i]=oe(void 0);Sn(()=>t.current?.showModal(),[]);let \
l="change"in e?e.name:void 0,a=r!=="busy"&&(l===void 0||n.trim()===l),u=()=>\
{t.current?.close(),nr.value===e&&nr.set(void 0)},d=async f=>{i("busy"),"cha\
nge"in e&&u();let p=await Bu("change"in e?e.change:async()=>e.submit(f));if(\
p.tone==="bad"&&t.current?.open===!0){i(p);return}u(),Qn.set(p)};return s("d\
ialog",{ref:t,"aria-labelledby":"question",onClose:u,children:s("form",{auto\
complete:"off",onSubmit:f=>{f.preventDefault(),a&&d(f.currentTarget)},childr\
en:[s("h2",{id:"question",children:e.title}),e.body,l!==void 0&&s(mp,{name:l\
,onType:o}),typeof r=="object"&&s("p",{class:"notice bad",role:"alert",child\
ren:S(r.text,500)}),s("div",{class:"row end",children:[s("button",{type:"but\
ton",onClick:u,children:"Cancel"}),s("button",{type:"submit",class:"change"i\
n e?"primary danger":"primary","aria-disabled":!a,children:e.verb})]})]})})}\
function mp(e){return s("label",{children:[s("span",{children:["Type ",s("co\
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
0,children:n})]}))})}function Oe({tone:e="plain",children:t}){return s("span\
",{class:\`chip \${e}\`,children:t})}function tn({of:e}){let t=e.length>0?e:\
[{tone:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(({to\
ne:n,text:o})=>s(Oe,{tone:n,children:o}))})}function rr(e){let{lag:t,deleted\
:n=0}=e;return s(C,{children:[ge(t,k),n>0&&s("small",{children:[s("br",{}),"\
+ ",k(n)," deleted"]})]})}function Bn(e){let{path:t,query:n}=te.value;return\
 s("nav",{class:"tabs","aria-label":"Parts of this page",children:e.tabs.map\
(([o,r,i],l)=>s("a",{href:H(t,{...e.kept,tab:l===0?"":o,append:n.append}),"a\
ria-current":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("span\
",{class:"count",children:i})]}))})}function Ne({to:e,children:t}){return e=\
==!1?s("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",chi\
ldren:t}):s("a",{class:"button",href:e,children:t})}function G(e){let{proble\
m:t,value:n}=e.of;if(t===void 0)return Wn(e.of)?s(tr,{}):null;if(t.code==="n\
o-answer"&&n!==void 0)return null;let o=s("p",{class:"notice warn",role:"sta\
tus",children:[s("strong",{children:["Can't ",n===void 0?"show":"update"," "\
,e.what,"."]})," ",S(t.message,500)]});return n===void 0?o:s(dn,{children:o}\
)}function wt({at:e}){return s("time",{dateTime:e,title:e,children:Ot(Date.p\
arse(e))})}function sr(e){let[t,n]=oe(""),o=We(-1/0);return Ke(()=>{let r=Ma\
th.max(0,o.current+e.everyMs-Ge.now()),i=Ge.setTimer(r,()=>{e.text!==""&&(o.\
current=Ge.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"\
hidden","aria-live":"polite",children:t})}function fe(e,t){let n=new FormDat\
a(e).get(t);return typeof n=="string"?n:""}var il=50,pp=new Intl.Collator("e\
n",{numeric:!0});function et(e){let{title:t,columns:n,rows:o,idOf:r,head:i=U\
u}=e;return o===void 0&&e.hasFailed===!0?null:o?.length?s("table",{"aria-lab\
el":t,children:[s("thead",{children:s("tr",{children:n.map(i)})}),s("tbody",\
{children:o.map(l=>s("tr",{class:r(l)===e.chosenId?"chosen":void 0,children:\
n.map(({title:a,cell:u,kind:d},f)=>f===0?s("th",{scope:"row",class:d,childre\
n:u(l)}):s("td",{class:d,"data-title":a,children:u(l)}))},r(l)))})]}):s("p",\
{class:"empty",children:o===void 0?"Loading\\u2026":e.empty})}function Uu({t\
itle:e,kind:t}){return s("th",{scope:"col",class:t,children:e})}function _t(\
e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:i="",sort:l=e.order}=te.\
value.query,a=Ht(()=>{let f=i.trim().toLowerCase(),p=o?.filter(b=>r(b).toLow\
erCase().includes(f));return p&&gp(p,n,l)},[o,i,l]),u=a&&Fr(a),d=s(C,{childr\
en:[s("input",{type:"search",placeholder:"Filter","aria-label":\`Filter \${t\
.toLowerCase()}\`,value:i,onInput:f=>Xe(ne({search:f.currentTarget.value,pag\
e:""}),"replace")}),e.tools]});return s(re,{title:t,tools:d,children:[s(et,{\
...e,rows:u?.rows,empty:o?.length===0?e.empty:"Nothing matches the filter.",\
head:f=>hp(f,l)}),u?.foot]})}function Fr(e){let t=Math.ceil(e.length/il),n=M\
ath.max(1,Math.min(cn(te.value.query.page??"")??1,t)),o=t>1&&s("div",{class:\
"card-foot",children:[s("span",{class:"note",children:["Page ",k(n)," of ",k\
(t)]}),s(Ne,{to:n>1&&ne({page:n-1}),children:"Previous"}),s(Ne,{to:n<t&&ne({\
page:n+1}),children:"Next"})]});return{rows:e.slice((n-1)*il,n*il),foot:o}}f\
unction gp(e,t,n){let{rank:o=()=>0}=t.find(({title:l})=>l===n.replace(/^-/,"\
"))??{},r=n.startsWith("-")?-1:1,i=(l,a)=>typeof l=="string"?pp.compare(l,St\
ring(a)):Number(a)-l;return e.map(l=>({row:l,place:o(l)})).sort((l,a)=>r*i(l\
.place,a.place)).map(({row:l})=>l)}function hp(e,t){let{title:n,kind:o,rank:\
r}=e;if(r===void 0)return Uu(e);let l=t===n==(n==="Name")?"ascending":"desce\
nding",a=t===n||t===\`-\${n}\`;return s("th",{scope:"col",class:\`sorts \${o\
??""}\`,"aria-sort":a?l:void 0,children:s("a",{href:ne({sort:t===n?\`-\${n}\`\
:n,page:""}),children:n})})}var ir=1440*60*1e3;var ll={activeMax:0,startsMax\
:0,startsPerMs:1e3,only:"all",priorities:!1,events:null},Ku={attempts:5,back\
offMs:1e3,backoffMsMax:6e5,leaseMs:1e4,deadMs:14*ir,order:"key",paused:!1},Y\
u={attempts:{minimum:1,maximum:1e3},backoffMs:{minimum:0,maximum:ir},backoff\
MsMax:{minimum:0,maximum:ir},leaseMs:{minimum:100,maximum:36e5},deadMs:{mini\
mum:1,maximum:36500*ir},activeMax:{minimum:0,maximum:1e6},startsMax:{minimum\
:0,maximum:1e9},startsPerMs:{minimum:1,maximum:ir},delayMs:{minimum:0,maximu\
m:366*ir},max:{minimum:0,maximum:1e3},concurrency:{minimum:0,maximum:1e3},wa\
itMs:{minimum:0,maximum:6e4},waitedMs:{minimum:0,maximum:2**32-1},limit:{min\
imum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var Zu={delayMs:"proglog-\
delay-ms",runAt:"proglog-run-at"};var Xu="proglog-scheduled-at",ec={minimum:\
100,maximum:316224e5};var Ir=Object.entries({days:864e5,h:36e5,min:6e4,s:1e3\
,ms:1}),yp=Object.entries({GiB:2**30,MiB:2**20,KiB:2**10,B:1}),al=[[!1,"off"\
],[!0,"on"]],tc={range:{minimum:0,maximum:31536e7},units:Ir},nc={range:{mini\
mum:1e3,maximum:31536e7},units:Ir},oc={range:{minimum:2**20,maximum:2**50},u\
nits:yp},cl=[{name:"retentionMs",title:"Retention by age",...nc,hasNoLimit:!\
0},{name:"retentionBytes",title:"Retention by size",...oc,hasNoLimit:!0},{na\
me:"keys",title:"Index by key",choices:al},{name:"compact",title:"Compaction\
",choices:al},{name:"compactAfterMs",title:"Compact after",...tc},{name:"tom\
bstoneMs",title:"Tombstone retention",...tc},{name:"localMs",title:"Local re\
tention by age",...nc,hasNoLimit:!0},{name:"localBytes",title:"Local retenti\
on by size",...oc,hasNoLimit:!0}];function Gn(e,t){let n=e.includes("Ms"),o=\
Yu[e];return{name:e,title:t,range:o,hasNoLimit:!n&&o.minimum===0,...n&&{unit\
s:Ir}}}var dl=[Gn("attempts","Attempts"),Gn("leaseMs","Lease"),Gn("backoffMs\
","Initial backoff"),Gn("backoffMsMax","Maximum backoff"),Gn("deadMs","Dead \
job retention"),Gn("activeMax","Concurrency limit"),Gn("startsMax","Rate lim\
it"),Gn("startsPerMs","Rate limit window"),{name:"order",title:"Order",choic\
es:[["key","by key"],["none","none"]]},{name:"only",title:"Jobs run per key"\
,choices:[["all","all"],["newest","only the newest"]]},{name:"priorities",ti\
tle:"Priorities",choices:al}],fl=[{name:"everyMs",title:"Every",range:ec,uni\
ts:Ir}];function ml(e,t=[]){return t.find(([,n])=>e%n===0)??["",1]}function \
fn(e){return ul(e,Ir)}function ul(e,t){let[n,o]=ml(e,e===0?[]:t);return\`\${\
k(e/o)} \${e===o?n.replace("days","day"):n}\`.trim()}function rc(e,t,n){let \
o={};for(let r of e){let{name:i}=r,l=n(i).trim(),a="choices"in r?r.choices.f\
ind(([d])=>String(d)===l)?.[0]:Number(l)*Number(n(\`\${i}-unit\`)||1);if(l==\
=""||a===void 0||a===t[i])continue;let u="range"in r?bp(r,Number(a)):void 0;\
if(u!==void 0)return u;o[i]=typeof a=="number"?Math.round(a):a}return o}func\
tion bp(e,t){let{title:n,range:o,units:r,hasNoLimit:i=!1}=e;if((r!==void 0||\
Number.isInteger(t))&&t>=o.minimum&&t<=o.maximum||t===0&&i)return;let a=\`fr\
om \${ul(o.minimum,r)} to \${ul(o.maximum,r)}\`;return\`\${n} must be \${i&&\
o.minimum>0?"0, or ":""}\${a}.\`}function Un({fields:e,values:t}){return s("\
div",{class:"settings",children:e.map(n=>s(vp,{field:n,value:t[n.name]}))})}\
function vp(e){let{field:t,value:n}=e,o=Bo();return s("div",{children:[s("la\
bel",{for:o,children:t.title}),"choices"in t?s("select",{id:o,name:t.name,ch\
ildren:t.choices.map(([r,i])=>s("option",{value:String(r),selected:r===n,chi\
ldren:i}))}):s(wp,{id:o,field:t,value:typeof n=="number"?n:void 0})]})}funct\
ion wp(e){let{id:t,field:n,value:o}=e,{name:r,title:i,units:l,hasNoLimit:a=!\
1}=n,[,u]=ml(o??0,l);return s(C,{children:[s("div",{class:"quantity",childre\
n:[s("input",{id:t,name:r,type:"number",min:0,step:l?"any":1,required:o!==vo\
id 0,placeholder:o===void 0?"default":"",defaultValue:o===void 0?"":String(o\
/u),"aria-describedby":a?\`\${t}-note\`:void 0}),l&&s("select",{name:\`\${r}\
-unit\`,"aria-label":\`\${i}: unit\`,children:l.map(([d,f])=>s("option",{val\
ue:f,selected:f===u,children:d}))})]}),a&&s("span",{class:"note",id:\`\${t}-\
note\`,children:"0 is no limit"})]})}function Kn(e){return new St({code:"inv\
alid-request",detail:e,outcome:null})}function Yn(e,{fields:t,values:n}){let\
 o=rc(t,n,r=>fe(e,r));if(typeof o=="string")throw Kn(o);return o}function lr\
(e){return s("label",{children:[e.title,s("input",{name:e.name,type:"text",r\
equired:!0,spellcheck:!1,autocapitalize:"off"})]})}function An(e,t){let n=fe\
(e,t).trim();if(/^\\.{0,2}$/.test(n))throw Kn("A name can't be empty, or one\
 or two dots.");return n}var js={spellcheck:!1,autocapitalize:"off"},lc={mes\
sage:btoa("{}"),json:!0,headers:{}};function ac({log:e,refusal:t}){return s(\
ve,{form:{title:"Create a schedule",body:s(C,{children:[s(lr,{title:"Name",n\
ame:"name"}),s(dc,{cron:""}),s(fc,{content:lc,recordKey:""})]}),verb:"Create\
",submit:async r=>{let i=An(r,"name");if(await pl(e,i))throw Kn(\`The schedu\
le \${i} already exists.\`);return\`Created the schedule \${i}. \${await cc(\
e,r,{name:i,key:i})}\`}},refusal:t,children:"Create a schedule"})}function u\
c(e){let{log:t,refusal:n,schedule:o}=e,{name:r,cron:i,timeZone:l,everyMs:a}=\
o,u=async p=>{let b=await pl(t,r);if(b===void 0)throw Kn(\`The schedule \${r\
} was deleted.\`);return\`Changed the schedule \${r}. \${await cc(t,p,b)}\`}\
,d=s(C,{children:[s(dc,{cron:i,timeZone:l,everyMs:a}),s(_p,{log:t,name:r}),s\
("p",{class:"note",children:"A program that declares it at its start will ch\
ange it back."})]}),f=\`Change the schedule \${S(r)}\`;return s(ve,{form:{ti\
tle:f,body:d,verb:"Save",submit:u},refusal:n,label:\`Change \${S(r)}\`,child\
ren:"Change"})}async function pl(e,t){let n=V(["logs",e.name,"schedules"],{l\
ogId:e.id,schedule:t}),o=await it(n).catch(ho),[r]=Re(await o.text()).schedu\
les;if(r===void 0||r.content!==void 0)return r;throw Kn("A member runs a rel\
ease that is too old for this. Upgrade it first.")}async function cc(e,t,{na\
me:n,key:o,content:r=lc}){let i=fe(t,"kind")==="cron"?{cron:fe(t,"cron").tri\
m(),timeZone:fe(t,"timeZone").trim()}:Yn(t,{fields:fl,values:{}}),l=sc(t,"va\
lue"),a=sc(t,"key"),u=fe(t,"as"),d=JSON.stringify({...i,...r,...l!==void 0&&\
{message:mc(l)},...u!==""&&{json:u==="json"},key:a===""?n:a??o,encoding:"bas\
e64",logId:e.id}),f=V(["logs",e.name,"schedules",n]),p=await Ue(f,{method:"P\
UT",body:d});return\`Its next run is at \${Ot(Re(await p.text()).nextMs)}.\`\
}function sc(e,t){return e.querySelector(\`[name=\${t}][data-edited]\`)?.val\
ue}function ic({currentTarget:e}){e.setAttribute("data-edited","")}function \
dc({cron:e,timeZone:t=zt,everyMs:n=36e5}){let[o,r]=oe(e===void 0?"interval":\
"cron");return s(C,{children:[s("label",{children:["Runs",s("select",{name:"\
kind",value:o,onChange:i=>r(i.currentTarget.value),children:[s("option",{val\
ue:"cron",children:"by a cron rule"}),s("option",{value:"interval",children:\
"at an interval"})]})]}),o==="cron"?s("div",{class:"settings",children:[s("l\
abel",{children:["Cron rule",s("input",{name:"cron",...js,required:!0,placeh\
older:"0 9 * * 1-5",defaultValue:e})]}),s("label",{children:["Time zone",s("\
input",{name:"timeZone",...js,required:!0,defaultValue:t})]})]}):s(Un,{field\
s:fl,values:{everyMs:n}})]})}function _p({log:e,name:t}){let n=J(t,async()=>\
pl(e,t),{everyMs:1/0}),{content:o,key:r=""}=n.value??{};return o===void 0?s(\
G,{of:n,what:"its record"}):s(fc,{content:o,recordKey:r})}function fc(e){let\
 t=xp(e.content.message),[n,o]=oe(e.content.json?"json":"text");return s(C,{\
children:[s("div",{class:"settings",children:[s("label",{children:["Key",s("\
input",{name:"key",...js,placeholder:"the schedule's name",defaultValue:e.re\
cordKey,onInput:ic})]}),s("label",{children:["Store the value as",s("select"\
,{name:"as",value:n,onChange:r=>o(r.currentTarget.value),children:[s("option\
",{value:"json",children:"JSON"}),s("option",{value:"text",children:"text"})\
]})]})]}),s("label",{children:["Value",s("textarea",{name:"value",...js,rows\
:3,placeholder:t===void 0?"Bytes, which stay unless you type here":"",defaul\
tValue:t,onInput:ic})]})]})}function mc(e){return btoa(Array.from(new TextEn\
coder().encode(e),t=>String.fromCharCode(t)).join(""))}function xp(e){let t=\
new TextDecoder().decode(Uint8Array.from(atob(e),n=>n.charCodeAt(0)));return\
 mc(t)===e?t:void 0}var kp=50,pc=30,gl=[{title:"Rule",kind:"wide",cell:e=>s(\
Pp,{...e})},{title:"Next run",kind:"long",cell:({nextMs:e})=>gc(e),rank:({ne\
xtMs:e})=>-e},{title:"Last run",kind:"long",cell:({lastMs:e})=>gc(e)},{title\
:"Last record",kind:"number",cell:({log:e,lastOffset:t})=>t===null?"\\u2013"\
:s("a",{href:H(["logs",e],{from:t,record:t}),children:k(t)})}];function As(e\
){let{log:t}=e,{from:n}=te.value.query,o={logId:t.id,after:n,limit:kp},r=V([\
"logs",t.name,"schedules"],o),i=J(r,async u=>u.json(r)),l=[{title:"Name",cel\
l:u=>s(Sp,{...u})},...gl,{title:"Actions",kind:"actions",cell:u=>s(C,{childr\
en:[s(hl,{...e,name:u.name}),s(uc,{...e,schedule:u}),s(Mp,{...e,name:u.name}\
)]})}],a=i.value?.next??void 0;return s(re,{id:"schedules",title:"Schedules"\
,tools:s(ac,{...e}),children:[s(G,{of:i,what:"the schedules"}),s(et,{title:"\
Schedules",columns:l,rows:i.value?.schedules,hasFailed:i.problem!==void 0,id\
Of:({name:u})=>u,empty:\`This log has no \${n===void 0?"":"more "}schedules.\
\`}),(n!==void 0||a!==void 0)&&s("div",{class:"card-foot",children:[s(Ne,{to\
:n!==void 0&&ne({from:""}),children:"First"}),s(Ne,{to:a!==void 0&&ne({from:\
a}),children:"Next"})]})]})}function gc(e){return e===null?"\\u2013":s(wt,{a\
t:new Date(e).toISOString()})}function Sp({name:e,key:t}){let n=S(t,pc)+(t.l\
ength>pc?"\\u2026":"");return s(C,{children:[S(e)," ",t!==e&&s("span",{class\
:"sub",children:["key ",n]})]})}function Pp({cron:e,timeZone:t="UTC",everyMs\
:n=0}){return e===void 0?s(C,{children:["every ",fn(n)]}):s(C,{children:[s("\
code",{children:S(e,200)})," ",s("span",{class:"sub",children:S(t)})]})}func\
tion hl({log:e,refusal:t,name:n}){let o=We(void 0);return s(ve,{change:async\
()=>{let i=JSON.stringify({logId:e.id,idempotencyKey:o.current??=Ps.uuid()})\
,l=V(["logs",e.name,"schedules",n,"run"]),a=await it(l,{method:"POST",body:i\
}),{offset:u}=Re(await a.text());return o.current=void 0,\`Appended a run of\
 \${n} at offset \${k(u)}. Its plan stays as it is.\`},refusal:t,label:\`Run\
 now: \${S(n)}\`,children:"Run now"})}function Mp({log:e,refusal:t,name:n}){\
let o=S(n),r=async()=>{let l=V(["logs",e.name,"schedules",n],{logId:e.id});r\
eturn await Ue(l,{method:"DELETE"}),\`Deleted the schedule \${o}.\`},i=s("p"\
,{children:"Its records stay in the log. A program that declares it at its s\
tart will create it again."});return s(ve,{change:r,refusal:t,label:\`Delete\
 \${o}\`,question:{title:\`Delete the schedule \${o}?\`,body:i,verb:"Delete"\
},isDangerous:!0,children:"Delete"})}var hc=1e3,yc=e=>H(["logs",e],{tab:"sch\
edules"}),Cp=[{title:"Name",cell:({log:e,name:t})=>s(C,{children:[s("a",{hre\
f:yc(e),children:S(t)}),s("span",{class:"sub",children:S(e)})]}),rank:({name\
:e})=>e},...gl,{title:"Actions",kind:"actions",cell:e=>s(Rp,{row:e})}],Tp=as\
ync(e,t)=>{let n=await e.list(["logs"]);return{logs:n,survey:await Ju(n,asyn\
c({name:r,id:i})=>{let l=V(["logs",r,"schedules"],{logId:i,limit:hc});return\
 e.json(l).catch(a=>{if(!["unknown-log","permission-denied"].includes(ht(a).\
code))throw a;return{schedules:[],next:null}})},t?.survey)}};function bc(){l\
et e=J("schedules",Tp,{everyMs:5e3}),{logs:t=[],survey:n}=e.value??{},o=Ht((\
)=>n&&t.flatMap(r=>n.get(r.id)?.schedules.map(i=>({...i,owner:r}))??[]),[n])\
;return s(C,{children:[s(Je,{title:"Schedules"}),s(G,{of:e,what:"the schedul\
es"}),n&&n.size<t.length&&s("p",{class:"notice plain",children:[s("strong",{\
children:"Still looking."})," So far, the list covers ",k(n.size)," of"," ",\
k(t.length)," logs."]}),t.filter(({id:r})=>n?.get(r)?.next!=null).map(({name\
:r})=>s("p",{class:"notice plain",children:["The log ",s("a",{href:yc(r),chi\
ldren:S(r)})," has more than the"," ",k(hc)," schedules in this list."]})),s\
(_t,{title:"All schedules",columns:Cp,rows:o,hasFailed:e.problem!==void 0,id\
Of:({owner:r,name:i})=>\`\${r.id}/\${i}\`,textOf:({log:r,name:i})=>\`\${r}/\$\
{i}\`,order:"Name",empty:"There are no schedules. You can create one on the \
page of a log."})]})}function Rp({row:{owner:e,name:t}}){return s(hl,{log:e,\
name:t,refusal:vt(e.name)})}var Op={error:"bad",warning:"warn",info:"plain"}\
;function qr(e=!1){let t="cluster/explain";return J(t,async o=>o.json(t),{ev\
eryMs:1e4,isPaused:e}).value}function vc({codes:e}){let t=qr()?.findings??[]\
;return s(Hr,{findings:t.filter(({code:n})=>e.includes(n))})}function Hr({fi\
ndings:e}){return e.length===0?null:s(re,{id:"findings",title:"Findings",chi\
ldren:s("ul",{class:"card-body",children:e.map(({code:t,severity:n,detail:o,\
action:r})=>s("li",{children:[s(Oe,{tone:Op[n],children:t})," ",S(o),s("span\
",{class:"sub",children:S(r)})]}))})})}function wc(e){return e?.findings.fil\
ter(({code:t})=>/^(bucket|backup|local)-/.test(t))??[]}function _c(){let[e,t\
]=oe(!1),n=qr(e),o=wc(n),r=n!==void 0&&!n.bucket&&o.length===0;return Ke(()=\
>t(r),[r]),s(C,{children:[o.some(({severity:i})=>i!=="info")&&s(dn,{children\
:s("p",{class:"notice warn",children:[s("strong",{children:"The bucket needs\
 attention."})," See the findings at the end of this page."]})}),s(Hr,{findi\
ngs:o})]})}function xc({of:e}){if(e?.bucket===void 0)return null;let{address\
:t,backupLagMs:n,pendingBytes:o,verifiedAt:r}=e.bucket,i=wc(e).find(({severi\
ty:d})=>d!=="info"),l=e.findings.some(({code:d})=>d==="backup-behind"),a=n==\
=0?"up to date":\`\${He(n??0)} behind\`,u=i?s(Oe,{tone:i.severity==="error"?\
"bad":"warn",children:i.code}):e.source==="leader"&&s(Oe,{tone:"good",childr\
en:"OK"});return s(re,{id:"bucket",title:"Bucket",tools:u,children:s("div",{\
class:"card-body",children:s(Pe,{as:"list",facts:[["Address",s("code",{child\
ren:S(t)})],["Backup",n===null?"the leader reports none":a,l&&"warn"],["Segm\
ents to upload",ge(o,Ye)],["Last verified",r?Ot(Date.parse(r)):"not yet"]]})\
})})}function kc(e,t){if(t.every(({localOffset:a})=>a===void 0))return[];let\
{localMs:n=0,localBytes:o=0,localOffset:r}=e,i=Ye(le(t,a=>a.localBytesUsed??\
a.bytes)),l=t.length===1?\`, from offset \${ge(r,k)}\`:"";return[["Local ret\
ention by age",n===0?"no limit":fn(n)],["Local retention by size",o===0?"no \
limit":Ye(o)],["Local disk usage",\`\${i} of \${Ye(le(t,({bytes:a})=>a))}\${\
l}\`]]}var Np="uplot",Lp="u-hz",Dp="u-vt",jp="u-title",Ap="u-wrap",$p="u-und\
er",Ep="u-over",Vp="u-axis",_o="u-off",Fp="u-select",Ip="u-cursor-x",qp="u-c\
ursor-y",Hp="u-cursor-pt",Jp="u-legend",zp="u-live",Wp="u-inline",Qp="u-seri\
es",Bp="u-marker",Sc="u-label",Gp="u-value",zr="width",Wr="height";var Pc="b\
ottom",ar="left",yl="right",jl="#000",Mc=jl+"0",bl="mousemove",Cc="mousedown\
",vl="mouseup",Tc="mouseenter",Rc="mouseleave",Oc="dblclick",Up="resize",Kp=\
"scroll",Nc="change",Is="dppxchange",Al="--",gr=typeof window<"u",Sl=gr?docu\
ment:null,cr=gr?window:null,Yp=gr?navigator:null,ke,$s;function Pl(){let e=d\
evicePixelRatio;ke!=e&&(ke=e,$s&&Cl(Nc,$s,Pl),$s=matchMedia(\`(min-resolutio\
n: \${ke-.001}dppx) and (max-resolution: \${ke+.001}dppx)\`),xo(Nc,$s,Pl),cr\
.dispatchEvent(new CustomEvent(Is)))}function Wt(e,t){if(t!=null){let n=e.cl\
assList;!n.contains(t)&&n.add(t)}}function Ml(e,t){let n=e.classList;n.conta\
ins(t)&&n.remove(t)}function Ve(e,t,n){e.style[t]=n+"px"}function mn(e,t,n,o\
){let r=Sl.createElement(e);return t!=null&&Wt(r,t),n?.insertBefore(r,o),r}f\
unction nn(e,t){return mn("div",e,t)}var Lc=new WeakMap;function Pn(e,t,n,o,\
r){let i="translate("+t+"px,"+n+"px)",l=Lc.get(e);i!=l&&(e.style.transform=i\
,Lc.set(e,i),t<0||n<0||t>o||n>r?Wt(e,_o):Ml(e,_o))}var Dc=new WeakMap;functi\
on jc(e,t,n){let o=t+n,r=Dc.get(e);o!=r&&(Dc.set(e,o),e.style.background=t,e\
.style.borderColor=n)}var Ac=new WeakMap;function $c(e,t,n,o){let r=t+""+n,i\
=Ac.get(e);r!=i&&(Ac.set(e,r),e.style.height=n+"px",e.style.width=t+"px",e.s\
tyle.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var $l={passi\
ve:!0},Zp={...$l,capture:!0};function xo(e,t,n,o){t.addEventListener(e,n,o?Z\
p:$l)}function Cl(e,t,n,o){t.removeEventListener(e,n,$l)}gr&&Pl();function p\
n(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=o<=2147483647;for(;o-n>1;)r=i?\
n+o>>1:Qt((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]-e?n:o}function cd(e){r\
eturn(n,o,r)=>{let i=-1,l=-1;for(let a=o;a<=r;a++)if(e(n[a])){i=a;break}for(\
let a=r;a>=o;a--)if(e(n[a])){l=a;break}return[i,l]}}var dd=e=>e!=null,fd=e=>\
e!=null&&e>0,Js=cd(dd),Xp=cd(fd);function eg(e,t,n,o=0,r=!1){let i=r?Xp:Js,l\
=r?fd:dd;[t,n]=i(e,t,n);let a=e[t],u=e[t];if(t>-1)if(o==1)a=e[t],u=e[n];else\
 if(o==-1)a=e[n],u=e[t];else for(let d=t;d<=n;d++){let f=e[d];l(f)&&(f<a?a=f\
:f>u&&(u=f))}return[a??Le,u??-Le]}function zs(e,t,n,o){let r=Fc(e),i=Fc(t);e\
==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?$n:md,a=r==1?Qt:on,u=i==1?o\
n:Qt,d=a(l(at(e))),f=u(l(at(t))),p=dr(n,d),b=dr(n,f);return n==10&&(d<0&&(p=\
De(p,-d)),f<0&&(b=De(b,-f))),o||n==2?(e=p*r,t=b*i):(e=yd(e,p),t=Ws(t,b)),[e,\
t]}function El(e,t,n,o){let r=zs(e,t,n,o);return e==0&&(r[0]=0),t==0&&(r[1]=\
0),r}var Vl=.1,Ec={mode:3,pad:Vl},Br={pad:0,soft:null,mode:0},tg={min:Br,max\
:Br};function qs(e,t,n,o){return Qs(n)?Vc(e,t,n):(Br.pad=n,Br.soft=o?0:null,\
Br.mode=o?3:0,Vc(e,t,tg))}function we(e,t){return e??t}function ng(e,t,n){fo\
r(t=we(t,0),n=we(n,e.length-1);t<=n;){if(e[t]!=null)return!0;t++}return!1}fu\
nction Vc(e,t,n){let o=n.min,r=n.max,i=we(o.pad,0),l=we(r.pad,0),a=we(o.hard\
,-Le),u=we(r.hard,Le),d=we(o.soft,Le),f=we(r.soft,-Le),p=we(o.mode,0),b=we(r\
.mode,0),y=t-e,x=$n(y),T=Nt(at(e),at(t)),M=$n(T),N=at(M-x);(y<1e-24||N>10)&&\
(y=0,(e==0||t==0)&&(y=1e-24,p==2&&d!=Le&&(i=0),b==2&&f!=-Le&&(l=0)));let _=y\
||T||1e3,j=$n(_),R=dr(10,Qt(j)),X=_*(y==0?e==0?.1:1:i),F=De(yd(e-X,R/10),24)\
,ie=e>=d&&(p==1||p==3&&F<=d||p==2&&F>=d)?d:Le,U=Nt(a,F<ie&&e>=ie?ie:gn(ie,F)\
),ae=_*(y==0?t==0?.1:1:l),K=De(Ws(t+ae,R/10),24),D=t<=f&&(b==1||b==3&&K>=f||\
b==2&&K<=f)?f:-Le,Y=gn(u,K>D&&t<=D?D:Nt(D,K));return U==Y&&U==0&&(Y=100),[U,\
Y]}var og=new Intl.NumberFormat(gr?Yp.language:"en-US"),Fl=e=>og.format(e),B\
t=Math,Fs=Bt.PI,at=Bt.abs,Qt=Bt.floor,lt=Bt.round,on=Bt.ceil,gn=Bt.min,Nt=Bt\
.max,dr=Bt.pow,Fc=Bt.sign,$n=Bt.log10,md=Bt.log2,rg=(e,t=1)=>Bt.sinh(e)*t,wl\
=(e,t=1)=>Bt.asinh(e/t),Le=1/0;function Ic(e){return($n((e^e>>31)-(e>>31))|0\
)+1}function Tl(e,t,n){return gn(Nt(e,t),n)}function pd(e){return typeof e==\
"function"}function me(e){return pd(e)?e:()=>e}var sg=()=>{},gd=e=>e,hd=(e,t\
)=>t,ig=e=>null,qc=e=>!0,Hc=(e,t)=>e==t,lg=/\\.\\d*?(?=9{6,}|0{6,})/gm,ko=e=\
>{if(vd(e)||Xn.has(e))return e;let t=\`\${e}\`,n=t.match(lg);if(n==null)retu\
rn e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[r,i]=t.split("e");retur\
n+\`\${ko(r)}e\${i}\`}return De(e,o)};function vo(e,t){return ko(De(ko(e/t))\
*t)}function Ws(e,t){return ko(on(ko(e/t))*t)}function yd(e,t){return ko(Qt(\
ko(e/t))*t)}function De(e,t=0){if(vd(e))return e;let n=10**t,o=e*n*(1+Number\
.EPSILON);return lt(o)/n}var Xn=new Map;function bd(e){return((""+e).split("\
.")[1]||"").length}function Ur(e,t,n,o){let r=[],i=o.map(bd);for(let l=t;l<n\
;l++){let a=at(l),u=De(dr(e,l),a);for(let d=0;d<o.length;d++){let f=e==10?+\`\
\${o[d]}e\${l}\`:o[d]*u,p=(l>=0?0:a)+(l>=i[d]?0:i[d]),b=e==10?f:De(f,p);r.pu\
sh(b),Xn.set(b,p)}}return r}var Gr={},Il=[],fr=[null,null],Zn=Array.isArray,\
vd=Number.isInteger,ag=e=>e===void 0;function Jc(e){return typeof e=="string\
"}function Qs(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Obje\
ct}return t}function ug(e){return e!=null&&typeof e=="object"}var cg=Object.\
getPrototypeOf(Uint8Array),wd="__proto__";function mr(e,t=Qs){let n;if(Zn(e)\
){let o=e.find(r=>r!=null);if(Zn(o)||t(o)){n=Array(e.length);for(let r=0;r<e\
.length;r++)n[r]=mr(e[r],t)}else n=e.slice()}else if(e instanceof cg)n=e.sli\
ce();else if(t(e)){n={};for(let o in e)o!=wd&&(n[o]=mr(e[o],t))}else n=e;ret\
urn n}function tt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];\
for(let r in o)r!=wd&&(Qs(e[r])?tt(e[r],mr(o[r])):e[r]=mr(o[r]))}return e}va\
r dg=0,fg=1,mg=2;function pg(e,t,n){for(let o=0,r,i=-1;o<t.length;o++){let l\
=t[o];if(l>i){for(r=l-1;r>=0&&e[r]==null;)e[r--]=null;for(r=l+1;r<n&&e[r]==n\
ull;)e[i=r++]=null}}}function gg(e,t){if(bg(e)){let l=e[0].slice();for(let a\
=1;a<e.length;a++)l.push(...e[a].slice(1));return vg(l[0])||(l=yg(l)),l}let \
n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],d=u.length;for(let f=0;f\
<d;f++)n.add(u[f])}let o=[Array.from(n).sort((l,a)=>l-a)],r=o[0].length,i=ne\
w Map;for(let l=0;l<r;l++)i.set(o[0][l],l);for(let l=0;l<e.length;l++){let a\
=e[l],u=a[0];for(let d=1;d<a.length;d++){let f=a[d],p=Array(r).fill(void 0),\
b=t?t[l][d]:fg,y=[];for(let x=0;x<f.length;x++){let T=f[x],M=i.get(u[x]);T==\
=null?b!=dg&&(p[M]=T,b==mg&&y.push(M)):p[M]=T}pg(p,y,r),o.push(p)}}return o}\
var hg=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask\
;function yg(e){let t=e[0],n=t.length,o=Array(n);for(let i=0;i<o.length;i++)\
o[i]=i;o.sort((i,l)=>t[i]-t[l]);let r=[];for(let i=0;i<e.length;i++){let l=e\
[i],a=Array(n);for(let u=0;u<n;u++)a[u]=l[o[u]];r.push(a)}return r}function \
bg(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let r=e[o][0];if(\
r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)if(r[i]!=t[i])return!1}}re\
turn!0}function vg(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,r=n-1;fo\
r(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;if(r<=o)return!0;let i=N\
t(1,Qt((r-o+1)/t));for(let l=e[o],a=o+i;a<=r;a+=i){let u=e[a];if(u!=null){if\
(u<=l)return!1;l=u}}return!0}var _d=["January","February","March","April","M\
ay","June","July","August","September","October","November","December"],xd=[\
"Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];func\
tion kd(e){return e.slice(0,3)}var wg=xd.map(kd),_g=_d.map(kd),xg={MMMM:_d,M\
MM:_g,WWWW:xd,WWW:wg};function Jr(e){return(e<10?"0":"")+e}function kg(e){re\
turn(e<10?"00":e<100?"0":"")+e}var Sg={YYYY:e=>e.getFullYear(),YY:e=>(e.getF\
ullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.g\
etMonth()],MM:e=>Jr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Jr(e.getDate()\
),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay(\
)],HH:e=>Jr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return \
t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12\
?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Jr(e.getMinutes()),m:e=>e.get\
Minutes(),ss:e=>Jr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>kg(e.getMillis\
econds())};function ql(e,t){t=t||xg;let n=[],o=/\\{([a-z]+)\\}|[^{]+/gi,r;fo\
r(;r=o.exec(e);)n.push(r[0][0]=="{"?Sg[r[1]]:r[0]);return i=>{let l="";for(l\
et a=0;a<n.length;a++)l+=typeof n[a]=="string"?n[a]:n[a](i,t);return l}}var \
Pg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Mg(e,t){let\
 n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t=\
=Pg?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMillisecond\
s(e.getMilliseconds())),n}var Sd=e=>e%1==0,Hs=[1,2,2.5,5],Cg=Ur(10,-32,0,Hs)\
,Pd=Ur(10,0,32,Hs),Tg=Pd.filter(Sd),wo=Cg.concat(Pd),Hl=\`
\`,Md="{YYYY}",zc=Hl+Md,Cd="{M}/{D}",Qr=Hl+Cd,Es=Qr+"/{YY}",Td="{aa}",Rg="{h\
}:{mm}",ur=Rg+Td,Wc=Hl+ur,Qc=":{ss}",Me=null;function Rd(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,l=r*365,u=(e==1?Ur(10,0,3,Hs).filter(Sd):Ur(10,-3,0,\
Hs)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,l,l*2,l*\
5,l*10,l*25,l*50,l*100]),d=[[l,Md,Me,Me,Me,Me,Me,Me,1],[r*28,"{MMM}",zc,Me,M\
e,Me,Me,Me,1],[r,Cd,zc,Me,Me,Me,Me,Me,1],[o,"{h}"+Td,Es,Me,Qr,Me,Me,Me,1],[n\
,ur,Es,Me,Qr,Me,Me,Me,1],[t,Qc,Es+" "+ur,Me,Qr+" "+ur,Me,Wc,Me,1],[e,Qc+".{f\
ff}",Es+" "+ur,Me,Qr+" "+ur,Me,Wc,Me,1]];function f(p){return(b,y,x,T,M,N)=>\
{let _=[],j=M>=l,R=M>=i&&M<l,X=p(x),F=De(X*e,3),ie=_l(X.getFullYear(),j?0:X.\
getMonth(),R||j?1:X.getDate()),U=De(ie*e,3);if(R||j){let ae=R?M/i:0,K=j?M/l:\
0,D=F==U?F:De(_l(ie.getFullYear()+K,ie.getMonth()+ae,1)*e,3),Y=new Date(lt(D\
/e)),$=Y.getFullYear(),ee=Y.getMonth();for(let B=0;D<=T;B++){let pe=_l($+K*B\
,ee+ae*B,1),Q=pe-p(De(pe*e,3));D=De((+pe+Q)*e,3),D<=T&&_.push(D)}}else{let a\
e=M>=r?r:M,K=Qt(x)-Qt(F),D=U+K+Ws(F-U,ae);_.push(D);let Y=p(D),$=Y.getHours(\
)+Y.getMinutes()/n+Y.getSeconds()/o,ee=M/o,B=b.axes[y]._space,pe=N/B;for(;D=\
De(D+M,e==1?0:3),!(D>T);)if(ee>1){let Q=Qt(De($+ee,6))%24,ye=p(D).getHours()\
-Q;ye>1&&(ye=-1),D-=ye*o,$=($+ee)%24;let Ce=_[_.length-1];De((D-Ce)/M,3)*pe>\
=.7&&_.push(D)}else _.push(D)}return _}}return[u,d,f]}var[Og,Ng,Lg]=Rd(1),[D\
g,jg,Ag]=Rd(.001);Ur(2,-53,53,[1]);function Bc(e,t){return e.map(n=>n.map((o\
,r)=>r==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function Gc(e,t){retu\
rn(n,o,r,i,l)=>{let a=t.find(x=>l>=x[0])||t[t.length-1],u,d,f,p,b,y;return o\
.map(x=>{let T=e(x),M=T.getFullYear(),N=T.getMonth(),_=T.getDate(),j=T.getHo\
urs(),R=T.getMinutes(),X=T.getSeconds(),F=M!=u&&a[2]||N!=d&&a[3]||_!=f&&a[4]\
||j!=p&&a[5]||R!=b&&a[6]||X!=y&&a[7]||a[1];return u=M,d=N,f=_,p=j,b=R,y=X,F(\
T)})}}function $g(e,t){let n=ql(t);return(o,r,i,l,a)=>r.map(u=>n(e(u)))}func\
tion _l(e,t,n){return new Date(e,t,n)}function Uc(e,t){return t(e)}var Eg="{\
YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Kc(e,t){return(n,o,r,i)=>i==null?Al:t\
(e(o))}function Vg(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.poi\
nts.width?n.points.stroke(e,t):null}function Fg(e,t){return e.series[t].fill\
(e,t)}var Ig={show:!0,live:!0,isolate:!1,mount:sg,markers:{show:!0,width:2,s\
troke:Vg,fill:Fg,dash:"solid"},idx:null,idxs:null,values:[]};function qg(e,t\
){let n=e.cursor.points,o=nn(),r=n.size(e,t);Ve(o,zr,r),Ve(o,Wr,r);let i=r/-\
2;Ve(o,"marginLeft",i),Ve(o,"marginTop",i);let l=n.width(e,t,r);return l&&Ve\
(o,"borderWidth",l),o}function Hg(e,t){let n=e.series[t].points;return n._fi\
ll||n._stroke}function Jg(e,t){let n=e.series[t].points;return n._stroke||n.\
_fill}function zg(e,t){return e.series[t].points.size}var xl=[0,0];function \
Wg(e,t,n){return xl[0]=t,xl[1]=n,xl}function Vs(e,t,n,o=!0){return r=>{r.but\
ton==0&&(!o||r.target==t)&&n(r)}}function kl(e,t,n,o=!0){return r=>{(!o||r.t\
arget==t)&&n(r)}}var Qg={show:!0,x:!0,y:!0,lock:!1,move:Wg,points:{one:!1,sh\
ow:qg,size:zg,width:0,stroke:Jg,fill:Hg},bind:{mousedown:Vs,mouseup:Vs,click\
:Vs,dblclick:Vs,mousemove:kl,mouseleave:kl,mouseenter:kl},drag:{setScale:!0,\
x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediateP\
ropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hove\
r:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,id\
xs:null,event:null},Od={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Jl=tt({},\
Od,{filter:hd}),Nd=tt({},Jl,{size:10}),Ld=tt({},Od,{show:!1}),zl='12px syste\
m-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans\
", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "No\
to Color Emoji"',Dd="bold "+zl,jd=1.5,Yc={show:!0,scale:"x",stroke:jl,space:\
50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Dd,side:2,grid:\
Jl,ticks:Nd,border:Ld,font:zl,lineGap:jd,rotate:0},Bg="Value",Gg="Time",Zc={\
show:!0,scale:"x",auto:!1,sorted:1,min:Le,max:-Le,idxs:[]};function Ug(e,t,n\
,o,r){return t.map(i=>i==null?"":Fl(i))}function Kg(e,t,n,o,r,i,l){let a=[],\
u=Xn.get(r)||0;n=l?n:De(Ws(n,r),u);for(let d=n;d<=o;d=De(d+r,u))a.push(Objec\
t.is(d,-0)?0:d);return a}function Rl(e,t,n,o,r,i,l){let a=[],u=e.scales[e.ax\
es[t].scale].log,d=u==10?$n:md,f=Qt(d(n));r=dr(u,f),u==10&&(r=wo[pn(r,wo)]);\
let p=n,b=r*u;u==10&&(b=wo[pn(b,wo)]);do a.push(p),p=p+r,u==10&&!Xn.has(p)&&\
(p=De(p,Xn.get(r))),p>=b&&(r=p,b=r*u,u==10&&(b=wo[pn(b,wo)]));while(p<=o);re\
turn a}function Yg(e,t,n,o,r,i,l){let u=e.scales[e.axes[t].scale].asinh,d=o>\
u?Rl(e,t,Nt(u,n),o,r):[u],f=o>=0&&n<=0?[0]:[];return(n<-u?Rl(e,t,Nt(u,-o),-n\
,r):[u]).reverse().map(b=>-b).concat(f,d)}var Ad=/./,Zg=/[12357]/,Xg=/[125]/\
,Xc=/1/,Ol=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponentia\
l()[r<0?1:0])?r:null);function eh(e,t,n,o,r){let i=e.axes[n],l=i.scale,a=e.s\
cales[l],u=e.valToPos,d=i._space,f=u(10,l),p=u(9,l)-f>=d?Ad:u(7,l)-f>=d?Zg:u\
(5,l)-f>=d?Xg:Xc;if(p==Xc){let b=at(u(1,l)-f);if(b<d)return Ol(t.slice().rev\
erse(),a.distr,p,on(d/b)).reverse()}return Ol(t,a.distr,p,1)}function th(e,t\
,n,o,r){let i=e.axes[n],l=i.scale,a=i._space,u=e.valToPos,d=at(u(1,l)-u(2,l)\
);return d<a?Ol(t.slice().reverse(),3,Ad,on(a/d)).reverse():t}function nh(e,\
t,n,o){return o==null?Al:t==null?"":Fl(t)}var ed={show:!0,scale:"y",stroke:j\
l,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Dd,side\
:3,grid:Jl,ticks:Nd,border:Ld,font:zl,lineGap:jd,rotate:0};function oh(e,t){\
let n=3+(e||1)*2;return De(n*t,3)}function rh(e,t){let{scale:n,idxs:o}=e.ser\
ies[0],r=e._data[0],i=e.valToPos(r[o[0]],n,!0),l=e.valToPos(r[o[1]],n,!0),a=\
at(l-i),u=e.series[t],d=a/(u.points.space*ke);return o[1]-o[0]<=d}var td={sc\
ale:null,auto:!0,sorted:0,min:Le,max:-Le},$d=(e,t,n,o,r)=>r,nd={show:!0,auto\
:!0,sorted:0,gaps:$d,alpha:1,facets:[tt({},td,{scale:"x"}),tt({},td,{scale:"\
y"})]},od={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:$d,alpha:1,po\
ints:{show:rh,filter:null},values:null,min:Le,max:-Le,idxs:[],path:null,clip\
:null};function sh(e,t,n,o,r){return n/10}var Ed={time:!0,auto:!0,distr:1,lo\
g:10,asinh:1,min:null,max:null,dir:1,ori:0},ih=tt({},Ed,{time:!1,ori:1}),rd=\
{};function Vd(e,t){let n=rd[e];return n||(n={key:e,plots:[],sub(o){n.plots.\
push(o)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,l,a,u,d){for(le\
t f=0;f<n.plots.length;f++)n.plots[f]!=r&&n.plots[f].pub(o,r,i,l,a,u,d)}},e!\
=null&&(rd[e]=n)),n}var pr=1,Nl=2;function So(e,t,n){let o=e.mode,r=e.series\
[t],i=o==2?e._data[t]:e._data,l=e.scales,a=e.bbox,u=i[0],d=o==2?i[1]:i[t],f=\
o==2?l[r.facets[0].scale]:l[e.series[0].scale],p=o==2?l[r.facets[1].scale]:l\
[r.scale],b=a.left,y=a.top,x=a.width,T=a.height,M=e.valToPosH,N=e.valToPosV;\
return f.ori==0?n(r,u,d,f,p,M,N,b,y,x,T,Gs,hr,Ks,Id,Hd):n(r,u,d,f,p,N,M,y,b,\
T,x,Us,yr,Bl,qd,Jd)}function Wl(e,t){let n=0,o=0,r=we(e.bands,Il);for(let i=\
0;i<r.length;i++){let l=r[i];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==\
1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function lh(e,t,n,o,r){let i=\
e.mode,l=e.series[t],a=i==2?l.facets[1].scale:l.scale,u=e.scales[a];return r\
==-1?u.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function En(e,t,n,o,\
r,i){return So(e,t,(l,a,u,d,f,p,b,y,x,T,M)=>{let N=l.pxRound,_=d.dir*(d.ori=\
=0?1:-1),j=d.ori==0?hr:yr,R,X;_==1?(R=n,X=o):(R=o,X=n);let F=N(p(a[R],d,T,y)\
),ie=N(b(u[R],f,M,x)),U=N(p(a[X],d,T,y)),ae=N(b(i==1?f.max:f.min,f,M,x)),K=n\
ew Path2D(r);return j(K,U,ae),j(K,F,ae),j(K,F,ie),K})}function Bs(e,t,n,o,r,\
i){let l=null;if(e.length>0){l=new Path2D;let a=t==0?Ks:Bl,u=n;for(let p=0;p\
<e.length;p++){let b=e[p];if(b[1]>b[0]){let y=b[0]-u;y>0&&a(l,u,o,y,o+i),u=b\
[1]}}let d=n+r-u,f=10;d>0&&a(l,u,o-f/2,d,o+i+f)}return l}function ah(e,t,n){\
let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function Ql(e,t,n,o,r,i,\
l){let a=[],u=e.length;for(let d=r==1?n:o;d>=n&&d<=o;d+=r)if(t[d]===null){le\
t p=d,b=d;if(r==1)for(;++d<=o&&t[d]===null;)b=d;else for(;--d>=n&&t[d]===nul\
l;)b=d;let y=i(e[p]),x=b==p?y:i(e[b]),T=p-r;y=l<=0&&T>=0&&T<u?i(e[T]):y;let \
N=b+r;x=l>=0&&N>=0&&N<u?i(e[N]):x,x>=y&&a.push([y,x])}return a}function sd(e\
){return e==0?gd:e==1?lt:t=>vo(t,e)}function Fd(e){let t=e==0?Gs:Us,n=e==0?(\
r,i,l,a,u,d)=>{r.arcTo(i,l,a,u,d)}:(r,i,l,a,u,d)=>{r.arcTo(l,i,u,a,d)},o=e==\
0?(r,i,l,a,u)=>{r.rect(i,l,a,u)}:(r,i,l,a,u)=>{r.rect(l,i,u,a)};return(r,i,l\
,a,u,d=0,f=0)=>{d==0&&f==0?o(r,i,l,a,u):(d=gn(d,a/2,u/2),f=gn(f,a/2,u/2),t(r\
,i+d,l),n(r,i+a,l,i+a,l+u,d),n(r,i+a,l+u,i,l+u,f),n(r,i,l+u,i,l,f),n(r,i,l,i\
+a,l,d),r.closePath())}}var Gs=(e,t,n)=>{e.moveTo(t,n)},Us=(e,t,n)=>{e.moveT\
o(n,t)},hr=(e,t,n)=>{e.lineTo(t,n)},yr=(e,t,n)=>{e.lineTo(n,t)},Ks=Fd(0),Bl=\
Fd(1),Id=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},qd=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,\
i)},Hd=(e,t,n,o,r,i,l)=>{e.bezierCurveTo(t,n,o,r,i,l)},Jd=(e,t,n,o,r,i,l)=>{\
e.bezierCurveTo(n,t,r,o,l,i)};function zd(e){return(t,n,o,r,i)=>So(t,n,(l,a,\
u,d,f,p,b,y,x,T,M)=>{let{pxRound:N,points:_}=l,j,R;d.ori==0?(j=Gs,R=Id):(j=U\
s,R=qd);let X=De(_.width*ke,3),F=(_.size-_.width)/2*ke,ie=De(F*2,3),U=new Pa\
th2D,ae=new Path2D,{left:K,top:D,width:Y,height:$}=t.bbox;Ks(ae,K-ie,D-ie,Y+\
ie*2,$+ie*2);let ee=B=>{if(u[B]!=null){let pe=N(p(a[B],d,T,y)),Q=N(b(u[B],f,\
M,x));j(U,pe+F,Q),R(U,pe,Q,F,0,Fs*2)}};if(i)i.forEach(ee);else for(let B=o;B\
<=r;B++)ee(B);return{stroke:X>0?U:null,fill:U,clip:ae,flags:pr|Nl}})}functio\
n Wd(e){return(t,n,o,r,i,l)=>{o!=r&&(i!=o&&l!=o&&e(t,n,o),i!=r&&l!=r&&e(t,n,\
r),e(t,n,l))}}var uh=Wd(hr),ch=Wd(yr);function Qd(e){let t=we(e?.alignGaps,0\
);return(n,o,r,i)=>So(n,o,(l,a,u,d,f,p,b,y,x,T,M)=>{[r,i]=Js(u,r,i);let N=l.\
pxRound,_=$=>N(p($,d,T,y)),j=$=>N(b($,f,M,x)),R,X;d.ori==0?(R=hr,X=uh):(R=yr\
,X=ch);let F=d.dir*(d.ori==0?1:-1),ie={stroke:new Path2D,fill:null,clip:null\
,band:null,gaps:null,flags:pr},U=ie.stroke,ae=!1;if(i-r>=T*4){let $=z=>n.pos\
ToVal(z,d.key,!0),ee=null,B=null,pe,Q,Lt,Fe=_(a[F==1?r:i]),ye=_(a[r]),Ce=_(a\
[i]),ce=$(F==1?ye+1:Ce-1);for(let z=F==1?r:i;z>=r&&z<=i;z+=F){let nt=a[z],Ie\
=(F==1?nt<ce:nt>ce)?Fe:_(nt),Se=u[z];Ie==Fe?Se!=null?(Q=Se,ee==null?(R(U,Ie,\
j(Q)),pe=ee=B=Q):Q<ee?ee=Q:Q>B&&(B=Q)):Se===null&&(ae=!0):(ee!=null&&X(U,Fe,\
j(ee),j(B),j(pe),j(Q)),Se!=null?(Q=Se,R(U,Ie,j(Q)),ee=B=pe=Q):(ee=B=null,Se=\
==null&&(ae=!0)),Fe=Ie,ce=$(Fe+F))}ee!=null&&ee!=B&&Lt!=Fe&&X(U,Fe,j(ee),j(B\
),j(pe),j(Q))}else for(let $=F==1?r:i;$>=r&&$<=i;$+=F){let ee=u[$];ee===null\
?ae=!0:ee!=null&&R(U,_(a[$]),j(ee))}let[D,Y]=Wl(n,o);if(l.fill!=null||D!=0){\
let $=ie.fill=new Path2D(U),ee=l.fillTo(n,o,l.min,l.max,D),B=j(ee),pe=_(a[r]\
),Q=_(a[i]);F==-1&&([Q,pe]=[pe,Q]),R($,Q,B),R($,pe,B)}if(!l.spanGaps){let $=\
[];ae&&$.push(...Ql(a,u,r,i,F,_,t)),ie.gaps=$=l.gaps(n,o,r,i,$),ie.clip=Bs($\
,d.ori,y,x,T,M)}return Y!=0&&(ie.band=Y==2?[En(n,o,r,i,U,-1),En(n,o,r,i,U,1)\
]:En(n,o,r,i,U,Y)),ie})}function dh(e){let t=we(e.align,1),n=we(e.ascDesc,!1\
),o=we(e.alignGaps,0),r=we(e.extend,!1);return(i,l,a,u)=>So(i,l,(d,f,p,b,y,x\
,T,M,N,_,j)=>{[a,u]=Js(p,a,u);let R=d.pxRound,{left:X,width:F}=i.bbox,ie=ye=\
>R(x(ye,b,_,M)),U=ye=>R(T(ye,y,j,N)),ae=b.ori==0?hr:yr,K={stroke:new Path2D,\
fill:null,clip:null,band:null,gaps:null,flags:pr},D=K.stroke,Y=b.dir*(b.ori=\
=0?1:-1),$=U(p[Y==1?a:u]),ee=ie(f[Y==1?a:u]),B=ee,pe=ee;r&&t==-1&&(pe=X,ae(D\
,pe,$)),ae(D,ee,$);for(let ye=Y==1?a:u;ye>=a&&ye<=u;ye+=Y){let Ce=p[ye];if(C\
e==null)continue;let ce=ie(f[ye]),z=U(Ce);t==1?ae(D,ce,$):ae(D,B,z),ae(D,ce,\
z),$=z,B=ce}let Q=B;r&&t==1&&(Q=X+F,ae(D,Q,$));let[Lt,Fe]=Wl(i,l);if(d.fill!\
=null||Lt!=0){let ye=K.fill=new Path2D(D),Ce=d.fillTo(i,l,d.min,d.max,Lt),ce\
=U(Ce);ae(ye,Q,ce),ae(ye,pe,ce)}if(!d.spanGaps){let ye=[];ye.push(...Ql(f,p,\
a,u,Y,ie,o));let Ce=d.width*ke/2,ce=n||t==1?Ce:-Ce,z=n||t==-1?-Ce:Ce;ye.forE\
ach(nt=>{nt[0]+=ce,nt[1]+=z}),K.gaps=ye=d.gaps(i,l,a,u,ye),K.clip=Bs(ye,b.or\
i,M,N,_,j)}return Fe!=0&&(K.band=Fe==2?[En(i,l,a,u,D,-1),En(i,l,a,u,D,1)]:En\
(i,l,a,u,D,Fe)),K})}function id(e,t,n,o,r,i,l=Le){if(e.length>1){let a=null;\
for(let u=0,d=1/0;u<e.length;u++)if(t[u]!==void 0){if(a!=null){let f=at(e[u]\
-e[a]);f<d&&(d=f,l=at(n(e[u],o,r,i)-n(e[a],o,r,i)))}a=u}}return l}function f\
h(e){e=e||Gr;let t=we(e.size,[.6,Le,1]),n=e.align||0,o=e.gap||0,r=e.radius;r\
=r==null?[0,0]:typeof r=="number"?[r,0]:r;let i=me(r),l=1-t[0],a=we(t[1],Le)\
,u=we(t[2],1),d=we(e.disp,Gr),f=we(e.each,y=>{}),{fill:p,stroke:b}=d;return(\
y,x,T,M)=>So(y,x,(N,_,j,R,X,F,ie,U,ae,K,D)=>{let Y=N.pxRound,$=n,ee=o*ke,B=a\
*ke,pe=u*ke,Q,Lt;R.ori==0?[Q,Lt]=i(y,x):[Lt,Q]=i(y,x);let Fe=R.dir*(R.ori==0\
?1:-1),ye=R.ori==0?Ks:Bl,Ce=R.ori==0?f:(I,je,ot,No,oo,bn,ro)=>{f(I,je,ot,oo,\
No,ro,bn)},ce=we(y.bands,Il).find(I=>I.series[0]==x),z=ce!=null?ce.dir:0,nt=\
N.fillTo(y,x,N.min,N.max,z),Pt=Y(ie(nt,X,D,ae)),Ie,Se,rn,Et=K,ze=Y(N.width*k\
e),yn=!1,Tn=null,Gt=null,Vn=null,To=null;p!=null&&(ze==0||b!=null)&&(yn=!0,T\
n=p.values(y,x,T,M),Gt=new Map,new Set(Tn).forEach(I=>{I!=null&&Gt.set(I,new\
 Path2D)}),ze>0&&(Vn=b.values(y,x,T,M),To=new Map,new Set(Vn).forEach(I=>{I!\
=null&&To.set(I,new Path2D)})));let{x0:Ro,size:_r}=d;if(Ro!=null&&_r!=null){\
$=1,_=Ro.values(y,x,T,M),Ro.unit==2&&(_=_.map(ot=>y.posToVal(U+ot*K,R.key,!0\
)));let I=_r.values(y,x,T,M);_r.unit==2?Se=I[0]*K:Se=F(I[0],R,K,U)-F(0,R,K,U\
),Et=id(_,j,F,R,K,U,Et),rn=Et-Se+ee}else Et=id(_,j,F,R,K,U,Et),rn=Et*l+ee,Se\
=Et-rn;rn<1&&(rn=0),ze>=Se/2&&(ze=0),rn<5&&(Y=gd);let rs=rn>0,to=Et-rn-(rs?z\
e:0);Se=Y(Tl(to,pe,B)),Ie=($==0?Se/2:$==Fe?0:Se)-$*Fe*(($==0?ee/2:0)+(rs?ze/\
2:0));let Mt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},O\
o=yn?null:new Path2D,Rn=null;if(ce!=null)Rn=y.data[ce.series[1]];else{let{y0\
:I,y1:je}=d;I!=null&&je!=null&&(j=je.values(y,x,T,M),Rn=I.values(y,x,T,M))}l\
et no=Q*Se,ue=Lt*Se;for(let I=Fe==1?T:M;I>=T&&I<=M;I+=Fe){let je=j[I];if(je=\
=null)continue;if(Rn!=null){let Dt=Rn[I]??0;if(je-Dt==0)continue;Pt=ie(Dt,X,\
D,ae)}let ot=R.distr!=2||d!=null?_[I]:I,No=F(ot,R,K,U),oo=ie(we(je,nt),X,D,a\
e),bn=Y(No-Ie),ro=Y(Nt(oo,Pt)),Vt=Y(gn(oo,Pt)),Ut=ro-Vt;if(je!=null){let Dt=\
je<0?ue:no,sn=je<0?no:ue;yn?(ze>0&&Vn[I]!=null&&ye(To.get(Vn[I]),bn,Vt+Qt(ze\
/2),Se,Nt(0,Ut-ze),Dt,sn),Tn[I]!=null&&ye(Gt.get(Tn[I]),bn,Vt+Qt(ze/2),Se,Nt\
(0,Ut-ze),Dt,sn)):ye(Oo,bn,Vt+Qt(ze/2),Se,Nt(0,Ut-ze),Dt,sn),Ce(y,x,I,bn-ze/\
2,Vt,Se+ze,Ut)}}return ze>0?Mt.stroke=yn?To:Oo:yn||(Mt._fill=N.width==0?N._f\
ill:N._stroke??N._fill,Mt.width=0),Mt.fill=yn?Gt:Oo,Mt})}function mh(e,t){le\
t n=we(t?.alignGaps,0);return(o,r,i,l)=>So(o,r,(a,u,d,f,p,b,y,x,T,M,N)=>{[i,\
l]=Js(d,i,l);let _=a.pxRound,j=Q=>_(b(Q,f,M,x)),R=Q=>_(y(Q,p,N,T)),X,F,ie;f.\
ori==0?(X=Gs,ie=hr,F=Hd):(X=Us,ie=yr,F=Jd);let U=f.dir*(f.ori==0?1:-1),ae=j(\
u[U==1?i:l]),K=ae,D=[],Y=[];for(let Q=U==1?i:l;Q>=i&&Q<=l;Q+=U)if(d[Q]!=null\
){let Fe=u[Q],ye=j(Fe);D.push(K=ye),Y.push(R(d[Q]))}let $={stroke:e(D,Y,X,ie\
,F,_),fill:null,clip:null,band:null,gaps:null,flags:pr},ee=$.stroke,[B,pe]=W\
l(o,r);if(a.fill!=null||B!=0){let Q=$.fill=new Path2D(ee),Lt=a.fillTo(o,r,a.\
min,a.max,B),Fe=R(Lt);ie(Q,K,Fe),ie(Q,ae,Fe)}if(!a.spanGaps){let Q=[];Q.push\
(...Ql(u,d,i,l,U,j,n)),$.gaps=Q=a.gaps(o,r,i,l,Q),$.clip=Bs(Q,f.ori,x,T,M,N)\
}return pe!=0&&($.band=pe==2?[En(o,r,i,l,ee,-1),En(o,r,i,l,ee,1)]:En(o,r,i,l\
,ee,pe)),$})}function ph(e){return mh(gh,e)}function gh(e,t,n,o,r,i){let l=e\
.length;if(l<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),l==2)o(a,e[1],\
t[1]);else{let u=Array(l),d=Array(l-1),f=Array(l-1),p=Array(l-1);for(let b=0\
;b<l-1;b++)f[b]=t[b+1]-t[b],p[b]=e[b+1]-e[b],d[b]=f[b]/p[b];u[0]=d[0];for(le\
t b=1;b<l-1;b++)d[b]===0||d[b-1]===0||d[b-1]>0!=d[b]>0?u[b]=0:(u[b]=3*(p[b-1\
]+p[b])/((2*p[b]+p[b-1])/d[b-1]+(p[b]+2*p[b-1])/d[b]),isFinite(u[b])||(u[b]=\
0));u[l-1]=d[l-2];for(let b=0;b<l-1;b++)r(a,e[b]+p[b]/3,t[b]+u[b]*p[b]/3,e[b\
+1]-p[b]/3,t[b+1]-u[b+1]*p[b]/3,e[b+1],t[b+1])}return a}var Ll=new Set;funct\
ion ld(){for(let e of Ll)e.syncRect(!0)}gr&&(xo(Up,cr,ld),xo(Kp,cr,ld,!0),xo\
(Is,cr,()=>{xt.pxRatio=ke}));var hh=Qd(),yh=zd();function ad(e,t,n,o){return\
(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((i,l)=>Dl(i\
,l,t,n))}function bh(e,t){return e.map((n,o)=>o==0?{}:tt({},t,n))}function D\
l(e,t,n,o){return tt({},t==0?n:o,e)}function Bd(e,t,n){return t==null?fr:[t,\
n]}var vh=Bd;function wh(e,t,n){return t==null?fr:qs(t,n,Vl,!0)}function Gd(\
e,t,n,o){return t==null?fr:zs(t,n,e.scales[o].log,!1)}var _h=Gd;function Ud(\
e,t,n,o){return t==null?fr:El(t,n,e.scales[o].log,!1)}var xh=Ud;function kh(\
e,t,n,o,r){let i=Nt(Ic(e),Ic(t)),l=t-e,a=pn(r/o*l,n);do{let u=n[a],d=o*u/l;i\
f(d>=r&&i+(u<5?Xn.get(u):0)<=17)return[u,d]}while(++a<n.length);return[0,0]}\
function ud(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=lt((n=+r)*ke)\
)+"px"),[e,t,n]}function Sh(e){e.show&&[e.font,e.labelFont].forEach(t=>{let \
n=De(t[2]*ke,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function xt(e\
,t,n){let o={mode:we(e.mode,1)},r=o.mode;function i(c,m,g,h){let v=m.valToPc\
t(c);return h+g*(m.dir==-1?1-v:v)}function l(c,m,g,h){let v=m.valToPct(c);re\
turn h+g*(m.dir==-1?v:1-v)}function a(c,m,g,h){return m.ori==0?i(c,m,g,h):l(\
c,m,g,h)}o.valToPosH=i,o.valToPosV=l;let u=!1;o.status=0;let d=o.root=nn(Np)\
;if(e.id!=null&&(d.id=e.id),Wt(d,e.class),e.title){let c=nn(jp,d);c.textCont\
ent=e.title}let f=mn("canvas"),p=o.ctx=f.getContext("2d"),b=nn(Ap,d);xo("cli\
ck",b,c=>{c.target===x&&(Ae!=Ho||qe!=Jo)&&bt.click(o,c)},!0);let y=o.under=n\
n($p,b);b.appendChild(f);let x=o.over=nn(Ep,b);e=mr(e);let T=+we(e.pxAlign,1\
),M=sd(T);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let N=e.m\
s||.001,_=o.series=r==1?ad(e.series||[],Zc,od,!1):bh(e.series||[null],nd),j=\
o.axes=ad(e.axes||[],Yc,ed,!0),R=o.scales={},X=o.bands=e.bands||[];X.forEach\
(c=>{c.fill=me(c.fill||null),c.dir=we(c.dir,-1)});let F=r==2?_[1].facets[0].\
scale:_[0].scale,ie={axes:km,series:bm},U=(e.drawOrder||["axes","series"]).m\
ap(c=>ie[c]);function ae(c){let m=c.distr==3?g=>$n(g>0?g:c.clamp(o,g,c.min,c\
.max,c.key)):c.distr==4?g=>wl(g,c.asinh):c.distr==100?g=>c.fwd(g):g=>g;retur\
n g=>{let h=m(g),{_min:v,_max:w}=c,P=w-v;return(h-v)/P}}function K(c){let m=\
R[c];if(m==null){let g=(e.scales||Gr)[c]||Gr;if(g.from!=null){K(g.from);let \
h=tt({},R[g.from],g,{key:c});h.valToPct=ae(h),R[c]=h}else{m=R[c]=tt({},c==F?\
Ed:ih,g),m.key=c;let h=m.time,v=m.range,w=Zn(v);if((c!=F||r==2&&!h)&&(w&&(v[\
0]==null||v[1]==null)&&(v={min:v[0]==null?Ec:{mode:1,hard:v[0],soft:v[0]},ma\
x:v[1]==null?Ec:{mode:1,hard:v[1],soft:v[1]}},w=!1),!w&&Qs(v))){let P=v;v=(O\
,L,A)=>L==null?fr:qs(L,A,P)}m.range=me(v||(h?vh:c==F?m.distr==3?_h:m.distr==\
4?xh:Bd:m.distr==3?Gd:m.distr==4?Ud:wh)),m.auto=me(w?!1:m.auto),m.clamp=me(m\
.clamp||sh),m._min=m._max=null,m.valToPct=ae(m)}}}K("x"),K("y"),r==1&&_.forE\
ach(c=>{K(c.scale)}),j.forEach(c=>{K(c.scale)});for(let c in e.scales)K(c);l\
et D=R[F],Y=D.distr,$,ee;D.ori==0?(Wt(d,Lp),$=i,ee=l):(Wt(d,Dp),$=l,ee=i);le\
t B={};for(let c in R){let m=R[c];(m.min!=null||m.max!=null)&&(B[c]={min:m.m\
in,max:m.max},m.min=m.max=null)}let pe=e.tzDate||(c=>new Date(lt(c/N))),Q=e.\
fmtDate||ql,Lt=N==1?Lg(pe):Ag(pe),Fe=Gc(pe,Bc(N==1?Ng:jg,Q)),ye=Kc(pe,Uc(Eg,\
Q)),Ce=[],ce=o.legend=tt({},Ig,e.legend),z=o.cursor=tt({},Qg,{drag:{y:r==2}}\
,e.cursor),nt=ce.show,Pt=z.show,Ie=ce.markers;ce.idxs=Ce,Ie.width=me(Ie.widt\
h),Ie.dash=me(Ie.dash),Ie.stroke=me(Ie.stroke),Ie.fill=me(Ie.fill);let Se,rn\
,Et,ze=[],yn=[],Tn,Gt=!1,Vn={};if(ce.live){let c=_[1]?_[1].values:null;Gt=c!\
=null,Tn=Gt?c(o,1,0):{_:0};for(let m in Tn)Vn[m]=Al}if(nt)if(Se=mn("table",J\
p,d),Et=mn("tbody",null,Se),ce.mount(o,Se),Gt){rn=mn("thead",null,Se,Et);let\
 c=mn("tr",null,rn);mn("th",null,c);for(var To in Tn)mn("th",Sc,c).textConte\
nt=To}else Wt(Se,Wp),ce.live&&Wt(Se,zp);let Ro={show:!0},_r={show:!1};functi\
on rs(c,m){if(m==0&&(Gt||!ce.live||r==2))return fr;let g=[],h=mn("tr",Qp,Et,\
Et.childNodes[m]);Wt(h,c.class),c.show||Wt(h,_o);let v=mn("th",null,h);if(Ie\
.show){let O=nn(Bp,v);if(m>0){let L=Ie.width(o,m);L&&(O.style.border=L+"px "\
+Ie.dash(o,m)+" "+Ie.stroke(o,m)),O.style.background=Ie.fill(o,m)}}let w=nn(\
Sc,v);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.\
label,m>0&&(Ie.show||(w.style.color=c.width>0?Ie.stroke(o,m):Ie.fill(o,m)),M\
t("click",v,O=>{if(z._lock)return;io(O);let L=_.indexOf(c);if((O.ctrlKey||O.\
metaKey)!=ce.isolate){let A=_.some((E,q)=>q>0&&q!=L&&E.show);_.forEach((E,q)\
=>{q>0&&wn(q,A?q==L?Ro:_r:Ro,!0,Ze.setSeries)})}else wn(L,{show:!c.show},!0,\
Ze.setSeries)},!1),Do&&Mt(Tc,v,O=>{z._lock||(io(O),wn(_.indexOf(c),Wo,!0,Ze.\
setSeries))},!1));for(var P in Tn){let O=mn("td",Gp,h);O.textContent="--",g.\
push(O)}return[h,g]}let to=new Map;function Mt(c,m,g,h=!0){let v=to.get(m)||\
{},w=z.bind[c](o,m,g,h);w&&(xo(c,m,v[c]=w),to.set(m,v))}function Oo(c,m,g){l\
et h=to.get(m)||{};for(let v in h)(c==null||v==c)&&(Cl(v,m,h[v]),delete h[v]\
);c==null&&to.delete(m)}let Rn=0,no=0,ue=0,I=0,je=0,ot=0,No=je,oo=ot,bn=ue,r\
o=I,Vt=0,Ut=0,Dt=0,sn=0;o.bbox={};let xi=!1,ss=!1,Lo=!1,so=!1,is=!1,Kt=!1;fu\
nction ki(c,m,g){(g||c!=o.width||m!=o.height)&&pa(c,m),Vo(!1),Lo=!0,ss=!0,Fo\
()}function pa(c,m){o.width=Rn=ue=c,o.height=no=I=m,je=ot=0,dm(),fm();let g=\
o.bbox;Vt=g.left=vo(je*ke,.5),Ut=g.top=vo(ot*ke,.5),Dt=g.width=vo(ue*ke,.5),\
sn=g.height=vo(I*ke,.5)}let am=3;function um(){let c=!1,m=0;for(;!c;){m++;le\
t g=_m(m),h=xm(m);c=m==am||g&&h,c||(pa(o.width,o.height),ss=!0)}}function cm\
({width:c,height:m}){ki(c,m)}o.setSize=cm;function dm(){let c=!1,m=!1,g=!1,h\
=!1;j.forEach((v,w)=>{if(v.show&&v._show){let{side:P,_size:O}=v,L=P%2,A=v.la\
bel!=null?v.labelSize:0,E=O+A;E>0&&(L?(ue-=E,P==3?(je+=E,h=!0):g=!0):(I-=E,P\
==0?(ot+=E,c=!0):m=!0))}}),lo[0]=c,lo[1]=g,lo[2]=m,lo[3]=h,ue-=Fn[1]+Fn[3],j\
e+=Fn[3],I-=Fn[2]+Fn[0],ot+=Fn[0]}function fm(){let c=je+ue,m=ot+I,g=je,h=ot\
;function v(w,P){switch(w){case 1:return c+=P,c-P;case 2:return m+=P,m-P;cas\
e 3:return g-=P,g+P;case 0:return h-=P,h+P}}j.forEach((w,P)=>{if(w.show&&w._\
show){let O=w.side;w._pos=v(O,w._size),w.label!=null&&(w._lpos=v(O,w.labelSi\
ze))}})}if(z.dataIdx==null){let c=z.hover,m=c.skip=new Set(c.skip??[]);m.add\
(void 0);let g=c.prox=me(c.prox),h=c.bias??=0;z.dataIdx=(v,w,P,O)=>{if(w==0)\
return P;let L=P,A=g(v,w,P,O)??Le,E=A>=0&&A<Le,q=D.ori==0?ue:I,se=z.left,_e=\
t[0],be=t[w];if(m.has(be[P])){L=null;let de=null,Z=null,W;if(h==0||h==-1)for\
(W=P;de==null&&W-- >0;)m.has(be[W])||(de=W);if(h==0||h==1)for(W=P;Z==null&&W\
++<be.length;)m.has(be[W])||(Z=W);if(de!=null||Z!=null)if(E){let Ee=de==null\
?-1/0:$(_e[de],D,q,0),Qe=Z==null?1/0:$(_e[Z],D,q,0),pt=se-Ee,Te=Qe-se;pt<=Te\
?pt<=A&&(L=de):Te<=A&&(L=Z)}else L=Z==null?de:de==null?Z:P-de<=Z-P?de:Z}else\
 E&&at(se-$(_e[P],D,q,0))>A&&(L=null);return L}}let io=c=>{z.event=c};z.idxs\
=Ce,z._lock=!1;let kt=z.points;kt.show=me(kt.show),kt.size=me(kt.size),kt.st\
roke=me(kt.stroke),kt.width=me(kt.width),kt.fill=me(kt.fill);let vn=o.focus=\
tt({},e.focus||{alpha:.3},z.focus),Do=vn.prox>=0,jo=Do&&kt.one,Yt=[],Ao=[],$\
o=[];function ga(c,m){let g=kt.show(o,m);if(g instanceof HTMLElement)return \
Wt(g,Hp),Wt(g,c.class),Pn(g,-10,-10,ue,I),x.insertBefore(g,Yt[m]),g}function\
 ha(c,m){if(r==1||m>0){let g=r==1&&R[c.scale].time,h=c.value;c.value=g?Jc(h)\
?Kc(pe,Uc(h,Q)):h||ye:h||nh,c.label=c.label||(g?Gg:Bg)}if(jo||m>0){c.width=c\
.width==null?1:c.width,c.paths=c.paths||hh||ig,c.fillTo=me(c.fillTo||lh),c.p\
xAlign=+we(c.pxAlign,T),c.pxRound=sd(c.pxAlign),c.stroke=me(c.stroke||null),\
c.fill=me(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let g=oh(Nt\
(1,c.width),1),h=c.points=tt({},{size:g,width:Nt(1,g*.2),stroke:c.stroke,spa\
ce:g*2,paths:yh,_stroke:null,_fill:null},c.points);h.show=me(h.show),h.filte\
r=me(h.filter),h.fill=me(h.fill),h.stroke=me(h.stroke),h.paths=me(h.paths),h\
.pxAlign=c.pxAlign}if(nt){let g=rs(c,m);ze.splice(m,0,g[0]),yn.splice(m,0,g[\
1]),ce.values.push(null)}if(Pt){Ce.splice(m,0,null);let g=null;jo?m==0&&(g=g\
a(c,m)):m>0&&(g=ga(c,m)),Yt.splice(m,0,g),Ao.splice(m,0,0),$o.splice(m,0,0)}\
mt("addSeries",m)}function mm(c,m){m=m??_.length,c=r==1?Dl(c,m,Zc,od):Dl(c,m\
,{},nd),_.splice(m,0,c),ha(_[m],m)}o.addSeries=mm;function pm(c){if(_.splice\
(c,1),nt){ce.values.splice(c,1),yn.splice(c,1);let m=ze.splice(c,1)[0];Oo(nu\
ll,m.firstChild),m.remove()}Pt&&(Ce.splice(c,1),Yt.splice(c,1)[0].remove(),A\
o.splice(c,1),$o.splice(c,1)),mt("delSeries",c)}o.delSeries=pm;let lo=[!1,!1\
,!1,!1];function gm(c,m){if(c._show=c.show,c.show){let g=c.side%2,h=R[c.scal\
e];h==null&&(c.scale=g?_[1].scale:F,h=R[c.scale]);let v=h.time;c.size=me(c.s\
ize),c.space=me(c.space),c.rotate=me(c.rotate),Zn(c.incrs)&&c.incrs.forEach(\
P=>{!Xn.has(P)&&Xn.set(P,bd(P))}),c.incrs=me(c.incrs||(h.distr==2?Tg:v?N==1?\
Og:Dg:wo)),c.splits=me(c.splits||(v&&h.distr==1?Lt:h.distr==3?Rl:h.distr==4?\
Yg:Kg)),c.stroke=me(c.stroke),c.grid.stroke=me(c.grid.stroke),c.ticks.stroke\
=me(c.ticks.stroke),c.border.stroke=me(c.border.stroke);let w=c.values;c.val\
ues=Zn(w)&&!Zn(w[0])?me(w):v?Zn(w)?Gc(pe,Bc(w,Q)):Jc(w)?$g(pe,w):w||Fe:w||Ug\
,c.filter=me(c.filter||(h.distr>=3&&h.log==10?eh:h.distr==3&&h.log==2?th:hd)\
),c.font=ud(c.font),c.labelFont=ud(c.labelFont),c._size=c.size(o,null,m,0),c\
._space=c._rotate=c._incrs=c._found=c._splits=c._values=null,c._size>0&&(lo[\
m]=!0,c._el=nn(Vp,b))}}function xr(c,m,g,h){let[v,w,P,O]=g,L=m%2,A=0;return \
L==0&&(O||w)&&(A=m==0&&!v||m==2&&!P?lt(Yc.size/3):0),L==1&&(v||P)&&(A=m==1&&\
!w||m==3&&!O?lt(ed.size/2):0),A}let ya=o.padding=(e.padding||[xr,xr,xr,xr]).\
map(c=>me(we(c,xr))),Fn=o._padding=ya.map((c,m)=>c(o,m,lo,0)),yt,ut=null,ct=\
null,ls=r==1?_[0].idxs:null,ln=null,kr=!1;function ba(c,m){if(t=c??[],o.data\
=o._data=t,r==2){yt=0;for(let g=1;g<_.length;g++)yt+=t[g][0].length}else{t.l\
ength==0&&(o.data=o._data=t=[[]]),ln=t[0],yt=ln.length;let g=t;if(Y==2){g=t.\
slice();let h=g[0]=Array(yt);for(let v=0;v<yt;v++)h[v]=v}o._data=t=g}if(Vo(!\
0),mt("setData"),Y==2&&(Lo=!0),m!==!1){let g=D;g.auto(o,kr)?Si():qn(F,g.min,\
g.max),so=so||z.left>=0,Kt=!0,Fo()}}o.setData=ba;function Si(){kr=!0;let c,m\
;r==1&&(yt>0?(ut=ls[0]=0,ct=ls[1]=yt-1,c=t[0][ut],m=t[0][ct],Y==2?(c=ut,m=ct\
):c==m&&(Y==3?[c,m]=zs(c,c,D.log,!1):Y==4?[c,m]=El(c,c,D.log,!1):D.time?m=c+\
lt(86400/N):[c,m]=qs(c,m,Vl,!0))):(ut=ls[0]=c=null,ct=ls[1]=m=null)),qn(F,c,\
m)}let as,Eo,Pi,Mi,Ci,Ti,Ri,Oi,Ni,jt;function va(c,m,g,h,v,w){c??=Mc,g??=Il,\
h??="butt",v??=Mc,w??="round",c!=as&&(p.strokeStyle=as=c),v!=Eo&&(p.fillStyl\
e=Eo=v),m!=Pi&&(p.lineWidth=Pi=m),w!=Ci&&(p.lineJoin=Ci=w),h!=Ti&&(p.lineCap\
=Ti=h),g!=Mi&&p.setLineDash(Mi=g)}function wa(c,m,g,h){m!=Eo&&(p.fillStyle=E\
o=m),c!=Ri&&(p.font=Ri=c),g!=Oi&&(p.textAlign=Oi=g),h!=Ni&&(p.textBaseline=N\
i=h)}function Li(c,m,g,h,v=0){if(h.length>0&&c.auto(o,kr)&&(m==null||m.min==\
null)){let w=we(ut,0),P=we(ct,h.length-1),O=g.min==null?eg(h,w,P,v,c.distr==\
3):[g.min,g.max];c.min=gn(c.min,g.min=O[0]),c.max=Nt(c.max,g.max=O[1])}}let \
_a={min:null,max:null};function hm(){for(let h in R){let v=R[h];B[h]==null&&\
(v.min==null||B[F]!=null&&v.auto(o,kr))&&(B[h]=_a)}for(let h in R){let v=R[h\
];B[h]==null&&v.from!=null&&B[v.from]!=null&&(B[h]=_a)}B[F]!=null&&Vo(!0);le\
t c={};for(let h in B){let v=B[h];if(v!=null){let w=c[h]=mr(R[h],ug);if(v.mi\
n!=null)tt(w,v);else if(h!=F||r==2)if(yt==0&&w.from==null){let P=w.range(o,n\
ull,null,h);w.min=P[0],w.max=P[1]}else w.min=Le,w.max=-Le}}if(yt>0){_.forEac\
h((h,v)=>{if(r==1){let w=h.scale,P=B[w];if(P==null)return;let O=c[w];if(v==0\
){let L=O.range(o,O.min,O.max,w);O.min=L[0],O.max=L[1],ut=pn(O.min,t[0]),ct=\
pn(O.max,t[0]),ct-ut>1&&(t[0][ut]<O.min&&ut++,t[0][ct]>O.max&&ct--),h.min=ln\
[ut],h.max=ln[ct]}else h.show&&h.auto&&Li(O,P,h,t[v],h.sorted);h.idxs[0]=ut,\
h.idxs[1]=ct}else if(v>0&&h.show&&h.auto){let[w,P]=h.facets,O=w.scale,L=P.sc\
ale,[A,E]=t[v],q=c[O],se=c[L];q!=null&&Li(q,B[O],w,A,w.sorted),se!=null&&Li(\
se,B[L],P,E,P.sorted),h.min=P.min,h.max=P.max}});for(let h in c){let v=c[h],\
w=B[h];if(v.from==null&&(w==null||w.min==null)){let P=v.range(o,v.min==Le?nu\
ll:v.min,v.max==-Le?null:v.max,h);v.min=P[0],v.max=P[1]}}}for(let h in c){le\
t v=c[h];if(v.from!=null){let w=c[v.from];if(w.min==null)v.min=v.max=null;el\
se{let P=v.range(o,w.min,w.max,h);v.min=P[0],v.max=P[1]}}}let m={},g=!1;for(\
let h in c){let v=c[h],w=R[h];if(w.min!=v.min||w.max!=v.max){w.min=v.min,w.m\
ax=v.max;let P=w.distr;w._min=P==3?$n(w.min):P==4?wl(w.min,w.asinh):P==100?w\
.fwd(w.min):w.min,w._max=P==3?$n(w.max):P==4?wl(w.max,w.asinh):P==100?w.fwd(\
w.max):w.max,m[h]=g=!0}}if(g){_.forEach((h,v)=>{r==2?v>0&&m.y&&(h._paths=nul\
l):m[h.scale]&&(h._paths=null)});for(let h in m)Lo=!0,mt("setScale",h);Pt&&z\
.left>=0&&(so=Kt=!0)}for(let h in B)B[h]=null}function ym(c){let m=Tl(ut-1,0\
,yt-1),g=Tl(ct+1,0,yt-1);for(;c[m]==null&&m>0;)m--;for(;c[g]==null&&g<yt-1;)\
g++;return[m,g]}function bm(){if(yt>0){let c=_.some(m=>m._focus)&&jt!=vn.alp\
ha;c&&(p.globalAlpha=jt=vn.alpha),_.forEach((m,g)=>{if(g>0&&m.show&&(xa(g,!1\
),xa(g,!0),m._paths==null)){let h=jt;jt!=m.alpha&&(p.globalAlpha=jt=m.alpha)\
;let v=r==2?[0,t[g][0].length-1]:ym(t[g]);m._paths=m.paths(o,g,v[0],v[1]),jt\
!=h&&(p.globalAlpha=jt=h)}}),_.forEach((m,g)=>{if(g>0&&m.show){let h=jt;jt!=\
m.alpha&&(p.globalAlpha=jt=m.alpha),m._paths!=null&&ka(g,!1);{let v=m._paths\
!=null?m._paths.gaps:null,w=m.points.show(o,g,ut,ct,v),P=m.points.filter(o,g\
,w,v);(w||P)&&(m.points._paths=m.points.paths(o,g,ut,ct,P),ka(g,!0))}jt!=h&&\
(p.globalAlpha=jt=h),mt("drawSeries",g)}}),c&&(p.globalAlpha=jt=1)}}function\
 xa(c,m){let g=m?_[c].points:_[c];g._stroke=g.stroke(o,c),g._fill=g.fill(o,c\
)}function ka(c,m){let g=m?_[c].points:_[c],{stroke:h,fill:v,clip:w,flags:P,\
_stroke:O=g._stroke,_fill:L=g._fill,_width:A=g.width}=g._paths;A=De(A*ke,3);\
let E=null,q=A%2/2;m&&L==null&&(L=A>0?"#fff":O);let se=g.pxAlign==1&&q>0;if(\
se&&p.translate(q,q),!m){let _e=Vt-A/2,be=Ut-A/2,de=Dt+A,Z=sn+A;E=new Path2D\
,E.rect(_e,be,de,Z)}m?Di(O,A,g.dash,g.cap,L,h,v,P,w):vm(c,O,A,g.dash,g.cap,L\
,h,v,P,E,w),se&&p.translate(-q,-q)}function vm(c,m,g,h,v,w,P,O,L,A,E){let q=\
!1;L!=0&&X.forEach((se,_e)=>{if(se.series[0]==c){let be=_[se.series[1]],de=t\
[se.series[1]],Z=(be._paths||Gr).band;Zn(Z)&&(Z=se.dir==1?Z[0]:Z[1]);let W,E\
e=null;be.show&&Z&&ng(de,ut,ct)?(Ee=se.fill(o,_e)||w,W=be._paths.clip):Z=nul\
l,Di(m,g,h,v,Ee,P,O,L,A,E,W,Z),q=!0}}),q||Di(m,g,h,v,w,P,O,L,A,E)}let Sa=pr|\
Nl;function Di(c,m,g,h,v,w,P,O,L,A,E,q){va(c,m,g,h,v),(L||A||q)&&(p.save(),L\
&&p.clip(L),A&&p.clip(A)),q?(O&Sa)==Sa?(p.clip(q),E&&p.clip(E),cs(v,P),us(c,\
w,m)):O&Nl?(cs(v,P),p.clip(q),us(c,w,m)):O&pr&&(p.save(),p.clip(q),E&&p.clip\
(E),cs(v,P),p.restore(),us(c,w,m)):(cs(v,P),us(c,w,m)),(L||A||q)&&p.restore(\
)}function us(c,m,g){g>0&&(m instanceof Map?m.forEach((h,v)=>{p.strokeStyle=\
as=v,p.stroke(h)}):m!=null&&c&&p.stroke(m))}function cs(c,m){m instanceof Ma\
p?m.forEach((g,h)=>{p.fillStyle=Eo=h,p.fill(g)}):m!=null&&c&&p.fill(m)}funct\
ion wm(c,m,g,h){let v=j[c],w;if(h<=0)w=[0,0];else{let P=v._space=v.space(o,c\
,m,g,h),O=v._incrs=v.incrs(o,c,m,g,h,P);w=kh(m,g,O,h,P)}return v._found=w}fu\
nction ji(c,m,g,h,v,w,P,O,L,A){let E=P%2/2;T==1&&p.translate(E,E),va(O,P,L,A\
,O),p.beginPath();let q,se,_e,be,de=v+(h==0||h==3?-w:w);g==0?(se=v,be=de):(q\
=v,_e=de);for(let Z=0;Z<c.length;Z++)m[Z]!=null&&(g==0?q=_e=c[Z]:se=be=c[Z],\
p.moveTo(q,se),p.lineTo(_e,be));p.stroke(),T==1&&p.translate(-E,-E)}function\
 _m(c){let m=!0;return j.forEach((g,h)=>{if(!g.show)return;let v=R[g.scale];\
if(v.min==null){g._show&&(m=!1,g._show=!1,Vo(!1));return}else g._show||(m=!1\
,g._show=!0,Vo(!1));let w=g.side,P=w%2,{min:O,max:L}=v,[A,E]=wm(h,O,L,P==0?u\
e:I);if(E==0)return;let q=v.distr==2,se=g._splits=g.splits(o,h,O,L,A,E,q),_e\
=v.distr==2?se.map(W=>ln[W]):se,be=v.distr==2?ln[se[1]]-ln[se[0]]:A,de=g._va\
lues=g.values(o,g.filter(o,_e,h,E,be),h,E,be);g._rotate=w==2?g.rotate(o,de,h\
,E):0;let Z=g._size;g._size=on(g.size(o,de,h,c)),Z!=null&&g._size!=Z&&(m=!1)\
}),m}function xm(c){let m=!0;return ya.forEach((g,h)=>{let v=g(o,h,lo,c);v!=\
Fn[h]&&(m=!1),Fn[h]=v}),m}function km(){for(let c=0;c<j.length;c++){let m=j[\
c];if(!m.show||!m._show)continue;let g=m.side,h=g%2,v,w,P=m.stroke(o,c),O=g=\
=0||g==3?-1:1,[L,A]=m._found;if(m.label!=null){let Tt=m.labelGap*O,qt=lt((m.\
_lpos+Tt)*ke);wa(m.labelFont[0],P,"center",g==2?"top":Pc),p.save(),h==1?(v=w\
=0,p.translate(qt,lt(Ut+sn/2)),p.rotate((g==3?-Fs:Fs)/2)):(v=lt(Vt+Dt/2),w=q\
t);let co=pd(m.label)?m.label(o,c,L,A):m.label;p.fillText(co,v,w),p.restore(\
)}if(A==0)continue;let E=R[m.scale],q=h==0?Dt:sn,se=h==0?Vt:Ut,_e=m._splits,\
be=E.distr==2?_e.map(Tt=>ln[Tt]):_e,de=E.distr==2?ln[_e[1]]-ln[_e[0]]:L,Z=m.\
ticks,W=m.border,Ee=Z.show?Z.size:0,Qe=lt(Ee*ke),pt=lt((m.alignTo==2?m._size\
-Ee-m.gap:m.gap)*ke),Te=m._rotate*-Fs/180,Be=M(m._pos*ke),Ft=(Qe+pt)*O,Ct=Be\
+Ft;w=h==0?Ct:0,v=h==1?Ct:0;let Zt=m.font[0],an=m.align==1?ar:m.align==2?yl:\
Te>0?ar:Te<0?yl:h==0?"center":g==3?yl:ar,xn=Te||h==1?"middle":g==2?"top":Pc;\
wa(Zt,P,an,xn);let It=m.font[1]*m.lineGap,Xt=_e.map(Tt=>M(a(Tt,E,q,se))),un=\
m._values;for(let Tt=0;Tt<un.length;Tt++){let qt=un[Tt];if(qt!=null){h==0?v=\
Xt[Tt]:w=Xt[Tt],qt=""+qt;let co=qt.indexOf(\`
\`)==-1?[qt]:qt.split(/\\n/gm);for(let Rt=0;Rt<co.length;Rt++){let Ja=co[Rt]\
;Te?(p.save(),p.translate(v,w+Rt*It),p.rotate(Te),p.fillText(Ja,0,0),p.resto\
re()):p.fillText(Ja,v,w+Rt*It)}}}Z.show&&ji(Xt,Z.filter(o,be,c,A,de),h,g,Be,\
Qe,De(Z.width*ke,3),Z.stroke(o,c),Z.dash,Z.cap);let kn=m.grid;kn.show&&ji(Xt\
,kn.filter(o,be,c,A,de),h,h==0?2:1,h==0?Ut:Vt,h==0?sn:Dt,De(kn.width*ke,3),k\
n.stroke(o,c),kn.dash,kn.cap),W.show&&ji([Be],[1],h==0?1:0,h==0?1:2,h==1?Ut:\
Vt,h==1?sn:Dt,De(W.width*ke,3),W.stroke(o,c),W.dash,W.cap)}mt("drawAxes")}fu\
nction Vo(c){_.forEach((m,g)=>{g>0&&(m._paths=null,c&&(r==1?(m.min=null,m.ma\
x=null):m.facets.forEach(h=>{h.min=null,h.max=null})))})}let ds=!1,Ai=!1,Sr=\
[];function Sm(){Ai=!1;for(let c=0;c<Sr.length;c++)mt(...Sr[c]);Sr.length=0}\
function Fo(){ds||(hg(Pa),ds=!0)}function Pm(c,m=!1){ds=!0,Ai=m,c(o),Pa(),m&\
&Sr.length>0&&queueMicrotask(Sm)}o.batch=Pm;function Pa(){if(xi&&(hm(),xi=!1\
),Lo&&(um(),Lo=!1),ss){if(Ve(y,ar,je),Ve(y,"top",ot),Ve(y,zr,ue),Ve(y,Wr,I),\
Ve(x,ar,je),Ve(x,"top",ot),Ve(x,zr,ue),Ve(x,Wr,I),Ve(b,zr,Rn),Ve(b,Wr,no),f.\
width=lt(Rn*ke),f.height=lt(no*ke),j.forEach(({_el:c,_show:m,_size:g,_pos:h,\
side:v})=>{if(c!=null)if(m){let w=v===3||v===0?g:0,P=v%2==1;Ve(c,P?"left":"t\
op",h-w),Ve(c,P?"width":"height",g),Ve(c,P?"top":"left",P?ot:je),Ve(c,P?"hei\
ght":"width",P?I:ue),Ml(c,_o)}else Wt(c,_o)}),as=Eo=Pi=Ci=Ti=Ri=Oi=Ni=Mi=nul\
l,jt=1,Cr(!0),je!=No||ot!=oo||ue!=bn||I!=ro){Vo(!1);let c=ue/bn,m=I/ro;if(Pt\
&&!so&&z.left>=0){z.left*=c,z.top*=m,Io&&Pn(Io,lt(z.left),0,ue,I),qo&&Pn(qo,\
0,lt(z.top),ue,I);for(let g=0;g<Yt.length;g++){let h=Yt[g];h!=null&&(Ao[g]*=\
c,$o[g]*=m,Pn(h,on(Ao[g]),on($o[g]),ue,I))}}if($e.show&&!is&&$e.left>=0&&$e.\
width>0){$e.left*=c,$e.width*=c,$e.top*=m,$e.height*=m;for(let g in qi)Ve(zo\
,g,$e[g])}No=je,oo=ot,bn=ue,ro=I}mt("setSize"),ss=!1}Rn>0&&no>0&&(p.clearRec\
t(0,0,f.width,f.height),mt("drawClear"),U.forEach(c=>c()),mt("draw")),$e.sho\
w&&is&&(fs($e),is=!1),Pt&&so&&(uo(null,!0,!1),so=!1),ce.show&&ce.live&&Kt&&(\
Fi(),Kt=!1),u||(u=!0,o.status=1,mt("ready")),kr=!1,ds=!1}o.redraw=(c,m)=>{Lo\
=m||!1,c!==!1?qn(F,D.min,D.max):Fo()};function $i(c,m){let g=R[c];if(g.from=\
=null){if(yt==0){let h=g.range(o,m.min,m.max,c);m.min=h[0],m.max=h[1]}if(m.m\
in>m.max){let h=m.min;m.min=m.max,m.max=h}if(yt>1&&m.min!=null&&m.max!=null&\
&m.max-m.min<1e-16)return;c==F&&g.distr==2&&yt>0&&(m.min=pn(m.min,t[0]),m.ma\
x=pn(m.max,t[0]),m.min==m.max&&m.max++),B[c]=m,xi=!0,Fo()}}o.setScale=$i;let\
 Ei,Vi,Io,qo,Ma,Ca,Ho,Jo,Ta,Ra,Ae,qe,In=!1,bt=z.drag,dt=bt.x,ft=bt.y;Pt&&(z.\
x&&(Ei=nn(Ip,x)),z.y&&(Vi=nn(qp,x)),D.ori==0?(Io=Ei,qo=Vi):(Io=Vi,qo=Ei),Ae=\
z.left,qe=z.top);let $e=o.select=tt({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),zo=$e.show?nn(Fp,$e.over?x:y):null;function fs(c,m){if($e.\
show){for(let g in c)$e[g]=c[g],g in qi&&Ve(zo,g,c[g]);m!==!1&&mt("setSelect\
")}}o.setSelect=fs;function Mm(c){if(_[c].show)nt&&Ml(ze[c],_o);else if(nt&&\
Wt(ze[c],_o),Pt){let g=jo?Yt[0]:Yt[c];g!=null&&Pn(g,-10,-10,ue,I)}}function \
qn(c,m,g){$i(c,{min:m,max:g})}function wn(c,m,g,h){m.focus!=null&&Nm(c),m.sh\
ow!=null&&_.forEach((v,w)=>{w>0&&(c==w||c==null)&&(v.show=m.show,Mm(w),r==2?\
(qn(v.facets[0].scale,null,null),qn(v.facets[1].scale,null,null)):qn(v.scale\
,null,null),Fo())}),g!==!1&&mt("setSeries",c,m),h&&Tr("setSeries",o,c,m)}o.s\
etSeries=wn;function Cm(c,m){tt(X[c],m)}function Tm(c,m){c.fill=me(c.fill||n\
ull),c.dir=we(c.dir,-1),m=m??X.length,X.splice(m,0,c)}function Rm(c){c==null\
?X.length=0:X.splice(c,1)}o.addBand=Tm,o.setBand=Cm,o.delBand=Rm;function Om\
(c,m){_[c].alpha=m,Pt&&Yt[c]!=null&&(Yt[c].style.opacity=m),nt&&ze[c]&&(ze[c\
].style.opacity=m)}let On,Hn,ao,Wo={focus:!0};function Nm(c){if(c!=ao){let m\
=c==null,g=vn.alpha!=1;_.forEach((h,v)=>{if(r==1||v>0){let w=m||v==0||v==c;h\
._focus=m?null:w,g&&Om(v,w?1:vn.alpha)}}),ao=c,g&&Fo()}}nt&&Do&&Mt(Rc,Se,c=>\
{z._lock||(io(c),ao!=null&&wn(null,Wo,!0,Ze.setSeries))});function _n(c,m,g)\
{let h=R[m];g&&(c=c/ke-(h.ori==1?ot:je));let v=ue;h.ori==1&&(v=I,c=v-c),h.di\
r==-1&&(c=v-c);let w=h._min,P=h._max,O=c/v,L=w+(P-w)*O,A=h.distr;return A==3\
?dr(10,L):A==4?rg(L,h.asinh):A==100?h.bwd(L):L}function Lm(c,m){let g=_n(c,F\
,m);return pn(g,t[0],ut,ct)}o.valToIdx=c=>pn(c,t[0]),o.posToIdx=Lm,o.posToVa\
l=_n,o.valToPos=(c,m,g)=>R[m].ori==0?i(c,R[m],g?Dt:ue,g?Vt:0):l(c,R[m],g?sn:\
I,g?Ut:0),o.setCursor=(c,m,g)=>{Ae=c.left,qe=c.top,uo(null,m,g)};function Oa\
(c,m){Ve(zo,ar,$e.left=c),Ve(zo,zr,$e.width=m)}function Na(c,m){Ve(zo,"top",\
$e.top=c),Ve(zo,Wr,$e.height=m)}let Pr=D.ori==0?Oa:Na,Mr=D.ori==1?Oa:Na;func\
tion Dm(){if(nt&&ce.live)for(let c=r==2?1:0;c<_.length;c++){if(c==0&&Gt)cont\
inue;let m=ce.values[c],g=0;for(let h in m)yn[c][g++].firstChild.nodeValue=m\
[h]}}function Fi(c,m){if(c!=null&&(c.idxs?c.idxs.forEach((g,h)=>{Ce[h]=g}):a\
g(c.idx)||Ce.fill(c.idx),ce.idx=Ce[0]),nt&&ce.live){for(let g=0;g<_.length;g\
++)(g>0||r==1&&!Gt)&&jm(g,Ce[g]);Dm()}Kt=!1,m!==!1&&mt("setLegend")}o.setLeg\
end=Fi;function jm(c,m){let g=_[c],h=c==0&&Y==2?ln:t[c],v;Gt?v=g.values(o,c,\
m)??Vn:(v=g.value(o,m==null?null:h[m],c,m),v=v==null?Vn:{_:v}),ce.values[c]=\
v}function uo(c,m,g){Ta=Ae,Ra=qe,[Ae,qe]=z.move(o,Ae,qe),z.left=Ae,z.top=qe,\
Pt&&(Io&&Pn(Io,lt(Ae),0,ue,I),qo&&Pn(qo,0,lt(qe),ue,I));let h,v=ut>ct;On=Le,\
Hn=null;let w=D.ori==0?ue:I,P=D.ori==1?ue:I;if(Ae<0||yt==0||v){h=z.idx=null;\
for(let O=0;O<_.length;O++){let L=Yt[O];L!=null&&Pn(L,-10,-10,ue,I)}Do&&wn(n\
ull,Wo,!0,c==null&&Ze.setSeries),ce.live&&(Ce.fill(h),Kt=!0)}else{let O,L,A;\
r==1&&(O=D.ori==0?Ae:qe,L=_n(O,F),h=z.idx=pn(L,t[0],ut,ct),A=$(t[0][h],D,w,0\
));let E=-10,q=-10,se=0,_e=0,be=!0,de="",Z="";for(let W=r==2?1:0;W<_.length;\
W++){let Ee=_[W],Qe=Ce[W],pt=Qe==null?null:r==1?t[W][Qe]:t[W][1][Qe],Te=z.da\
taIdx(o,W,h,L),Be=Te==null?null:r==1?t[W][Te]:t[W][1][Te];if(Kt=Kt||Be!=pt||\
Te!=Qe,Ce[W]=Te,W>0&&Ee.show){let Ft=Te==null?-10:Te==h?A:$(r==1?t[0][Te]:t[\
W][0][Te],D,w,0),Ct=Be==null?-10:ee(Be,r==1?R[Ee.scale]:R[Ee.facets[1].scale\
],P,0);if(Do&&Be!=null){let Zt=D.ori==1?Ae:qe,an=at(vn.dist(o,W,Te,Ct,Zt));i\
f(an<On){let xn=vn.bias;if(xn!=0){let It=_n(Zt,Ee.scale),Xt=Be>=0?1:-1,un=It\
>=0?1:-1;un==Xt&&(un==1?xn==1?Be>=It:Be<=It:xn==1?Be<=It:Be>=It)&&(On=an,Hn=\
W)}else On=an,Hn=W}}if(Kt||jo){let Zt,an;D.ori==0?(Zt=Ft,an=Ct):(Zt=Ct,an=Ft\
);let xn,It,Xt,un,kn,Tt,qt=!0,co=kt.bbox;if(co!=null){qt=!1;let Rt=co(o,W);X\
t=Rt.left,un=Rt.top,xn=Rt.width,It=Rt.height}else Xt=Zt,un=an,xn=It=kt.size(\
o,W);if(Tt=kt.fill(o,W),kn=kt.stroke(o,W),jo)W==Hn&&On<=vn.prox&&(E=Xt,q=un,\
se=xn,_e=It,be=qt,de=Tt,Z=kn);else{let Rt=Yt[W];Rt!=null&&(Ao[W]=Xt,$o[W]=un\
,$c(Rt,xn,It,qt),jc(Rt,Tt,kn),Pn(Rt,on(Xt),on(un),ue,I))}}}}if(jo){let W=vn.\
prox,Ee=ao==null?On<=W:On>W||Hn!=ao;if(Kt||Ee){let Qe=Yt[0];Qe!=null&&(Ao[0]\
=E,$o[0]=q,$c(Qe,se,_e,be),jc(Qe,de,Z),Pn(Qe,on(E),on(q),ue,I))}}}if($e.show\
&&In)if(c!=null){let[O,L]=Ze.scales,[A,E]=Ze.match,[q,se]=c.cursor.sync.scal\
es,_e=c.cursor.drag;if(dt=_e._x,ft=_e._y,dt||ft){let{left:be,top:de,width:Z,\
height:W}=c.select,Ee=c.scales[q].ori,Qe=c.posToVal,pt,Te,Be,Ft,Ct,Zt=O!=nul\
l&&A(O,q),an=L!=null&&E(L,se);Zt&&dt?(Ee==0?(pt=be,Te=Z):(pt=de,Te=W),Be=R[O\
],Ft=$(Qe(pt,q),Be,w,0),Ct=$(Qe(pt+Te,q),Be,w,0),Pr(gn(Ft,Ct),at(Ct-Ft))):Pr\
(0,w),an&&ft?(Ee==1?(pt=be,Te=Z):(pt=de,Te=W),Be=R[L],Ft=ee(Qe(pt,se),Be,P,0\
),Ct=ee(Qe(pt+Te,se),Be,P,0),Mr(gn(Ft,Ct),at(Ct-Ft))):Mr(0,P)}else Hi()}else\
{let O=at(Ta-Ma),L=at(Ra-Ca);if(D.ori==1){let se=O;O=L,L=se}dt=bt.x&&O>=bt.d\
ist,ft=bt.y&&L>=bt.dist;let A=bt.uni;A!=null?dt&&ft&&(dt=O>=A,ft=L>=A,!dt&&!\
ft&&(L>O?ft=!0:dt=!0)):bt.x&&bt.y&&(dt||ft)&&(dt=ft=!0);let E,q;dt&&(D.ori==\
0?(E=Ho,q=Ae):(E=Jo,q=qe),Pr(gn(E,q),at(q-E)),ft||Mr(0,P)),ft&&(D.ori==1?(E=\
Ho,q=Ae):(E=Jo,q=qe),Mr(gn(E,q),at(q-E)),dt||Pr(0,w)),!dt&&!ft&&(Pr(0,0),Mr(\
0,0))}if(bt._x=dt,bt._y=ft,c==null){if(g){if(Ha!=null){let[O,L]=Ze.scales;Ze\
.values[0]=O!=null?_n(D.ori==0?Ae:qe,O):null,Ze.values[1]=L!=null?_n(D.ori==\
1?Ae:qe,L):null}Tr(bl,o,Ae,qe,ue,I,h)}if(Do){let O=g&&Ze.setSeries,L=vn.prox\
;ao==null?On<=L&&wn(Hn,Wo,!0,O):On>L?wn(null,Wo,!0,O):Hn!=ao&&wn(Hn,Wo,!0,O)\
}}Kt&&(ce.idx=h,Fi()),m!==!1&&mt("setCursor")}let Jn=null;Object.definePrope\
rty(o,"rect",{get(){return Jn==null&&Cr(!1),Jn}});function Cr(c=!1){c?Jn=nul\
l:(Jn=x.getBoundingClientRect(),mt("syncRect",Jn))}function La(c,m,g,h,v,w,P\
){z._lock||In&&c!=null&&c.movementX==0&&c.movementY==0||(Ii(c,m,g,h,v,w,P,!1\
,c!=null),c!=null?uo(null,!0,!0):uo(m,!0,!1))}function Ii(c,m,g,h,v,w,P,O,L)\
{if(Jn==null&&Cr(!1),io(c),c!=null)g=c.clientX-Jn.left,h=c.clientY-Jn.top;el\
se{if(g<0||h<0){Ae=-10,qe=-10;return}let[A,E]=Ze.scales,q=m.cursor.sync,[se,\
_e]=q.values,[be,de]=q.scales,[Z,W]=Ze.match,Ee=m.axes[0].side%2==1,Qe=D.ori\
==0?ue:I,pt=D.ori==1?ue:I,Te=Ee?w:v,Be=Ee?v:w,Ft=Ee?h:g,Ct=Ee?g:h;if(be!=nul\
l?g=Z(A,be)?a(se,R[A],Qe,0):-10:g=Qe*(Ft/Te),de!=null?h=W(E,de)?a(_e,R[E],pt\
,0):-10:h=pt*(Ct/Be),D.ori==1){let Zt=g;g=h,h=Zt}}L&&(m==null||m.cursor.even\
t.type==bl)&&((g<=1||g>=ue-1)&&(g=vo(g,ue)),(h<=1||h>=I-1)&&(h=vo(h,I))),O?(\
Ma=g,Ca=h,[Ho,Jo]=z.move(o,g,h)):(Ae=g,qe=h)}let qi={width:0,height:0,left:0\
,top:0};function Hi(){fs(qi,!1)}let Da,ja,Aa,$a;function Ea(c,m,g,h,v,w,P){I\
n=!0,dt=ft=bt._x=bt._y=!1,Ii(c,m,g,h,v,w,P,!0,!1),c!=null&&(Mt(vl,Sl,Va,!1),\
Tr(Cc,o,Ho,Jo,ue,I,null));let{left:O,top:L,width:A,height:E}=$e;Da=O,ja=L,Aa\
=A,$a=E}function Va(c,m,g,h,v,w,P){In=bt._x=bt._y=!1,Ii(c,m,g,h,v,w,P,!1,!0)\
;let{left:O,top:L,width:A,height:E}=$e,q=A>0||E>0,se=Da!=O||ja!=L||Aa!=A||$a\
!=E;if(q&&se&&fs($e),bt.setScale&&q&&se){let _e=O,be=A,de=L,Z=E;if(D.ori==1&\
&(_e=L,be=E,de=O,Z=A),dt&&qn(F,_n(_e,F),_n(_e+be,F)),ft)for(let W in R){let \
Ee=R[W];W!=F&&Ee.from==null&&Ee.min!=Le&&qn(W,_n(de+Z,W),_n(de,W))}Hi()}else\
 z.lock&&(z._lock=!z._lock,uo(m,!0,c!=null));c!=null&&(Oo(vl,Sl),Tr(vl,o,Ae,\
qe,ue,I,null))}function Am(c,m,g,h,v,w,P){if(z._lock)return;io(c);let O=In;i\
f(In){let L=!0,A=!0,E=10,q,se;D.ori==0?(q=dt,se=ft):(q=ft,se=dt),q&&se&&(L=A\
e<=E||Ae>=ue-E,A=qe<=E||qe>=I-E),q&&L&&(Ae=Ae<Ho?0:ue),se&&A&&(qe=qe<Jo?0:I)\
,uo(null,!0,!0),In=!1}Ae=-10,qe=-10,Ce.fill(null),uo(null,!0,!0),O&&(In=O)}f\
unction Fa(c,m,g,h,v,w,P){z._lock||(io(c),Si(),Hi(),c!=null&&Tr(Oc,o,Ae,qe,u\
e,I,null))}function Ia(){j.forEach(Sh),ki(o.width,o.height,!0)}xo(Is,cr,Ia);\
let Qo={};Qo.mousedown=Ea,Qo.mousemove=La,Qo.mouseup=Va,Qo.dblclick=Fa,Qo.se\
tSeries=(c,m,g,h)=>{let v=Ze.match[2];g=v(o,m,g),g!=-1&&wn(g,h,!0,!1)},Pt&&(\
Mt(Cc,x,Ea),Mt(bl,x,La),Mt(Tc,x,c=>{io(c),Cr(!1)}),Mt(Rc,x,Am),Mt(Oc,x,Fa),L\
l.add(o),o.syncRect=Cr);let ms=o.hooks=e.hooks||{};function mt(c,m,g){Ai?Sr.\
push([c,m,g]):c in ms&&ms[c].forEach(h=>{h.call(null,o,m,g)})}(e.plugins||[]\
).forEach(c=>{for(let m in c.hooks)ms[m]=(ms[m]||[]).concat(c.hooks[m])});le\
t qa=(c,m,g)=>g,Ze=tt({key:null,setSeries:!1,filters:{pub:qc,sub:qc},scales:\
[F,_[1]?_[1].scale:null],match:[Hc,Hc,qa],values:[null,null]},z.sync);Ze.mat\
ch.length==2&&Ze.match.push(qa),z.sync=Ze;let Ha=Ze.key,Ji=Vd(Ha);function T\
r(c,m,g,h,v,w,P){Ze.filters.pub(c,m,g,h,v,w,P)&&Ji.pub(c,m,g,h,v,w,P)}Ji.sub\
(o);function $m(c,m,g,h,v,w,P){Ze.filters.sub(c,m,g,h,v,w,P)&&Qo[c](null,m,g\
,h,v,w,P)}o.pub=$m;function Em(){Ji.unsub(o),Ll.delete(o),to.clear(),Cl(Is,c\
r,Ia),d.remove(),Se?.remove(),mt("destroy")}o.destroy=Em;function zi(){mt("i\
nit",e,t),ba(t||e.data,!1),B[F]?$i(F,B[F]):Si(),is=$e.show&&($e.width>0||$e.\
height>0),so=Kt=!0,ki(e.width,e.height)}return _.forEach(ha),j.forEach(gm),n\
?n instanceof HTMLElement?(n.appendChild(d),zi()):n(o,zi):zi(),o}xt.assign=t\
t;xt.fmtNum=Fl;xt.rangeNum=qs;xt.rangeLog=zs;xt.rangeAsinh=El;xt.orient=So;x\
t.pxRatio=ke;xt.join=gg;xt.fmtDate=ql,xt.tzDate=Mg;xt.sync=Vd;{xt.addGap=ah,\
xt.clipGaps=Bs;let e=xt.paths={points:zd};e.linear=Qd,e.stepped=dh,e.bars=fh\
,e.spline=ph}var Yd=150,Ph=3e4,Kd=matchMedia("(prefers-color-scheme: dark)")\
;function hn(e){let{title:t,lines:n,points:o=[],format:r,period:i="the last \
five minutes"}=e,l=We(null),a=We(void 0),[u,d]=oe(void 0);Ke(()=>{if(l.curre\
nt===null)return;let T=a.current=new xt(Ch(e,d),[[]],l.current),M=new Resize\
Observer(([_])=>{T.setSize({width:_?.contentRect.width??0,height:Yd})});M.ob\
serve(l.current);let N=()=>T.redraw();return Kd.addEventListener("change",N)\
,()=>{Kd.removeEventListener("change",N),M.disconnect(),T.destroy()}},[]),Ke\
(()=>{let T=n.map((M,N)=>o.map(_=>_.values[N]??null));a.current?.setData([o.\
map(({atMs:M})=>M),...T])},[o]);let f=o[u??o.length-1],p=(u===void 0?e.total\
:void 0)??f?.values,b=n.map(([T,M],N)=>s("span",{class:\`key \${M}\`,childre\
n:[T," ",s("b",{children:ge(p?.[N],r)})]})),y=u!==void 0&&f&&s("span",{class\
:"note",children:Dn(f.atMs)}),x=o.every(({values:T})=>T.every(M=>M===null));\
return s(re,{title:t,tools:[y,...b],children:[s("div",{class:"plot",role:"im\
g","aria-label":\`\${t} in \${i}\`,children:[s("div",{ref:l}),x&&s("p",{clas\
s:"note",children:"Nothing measured yet"})]}),e.children&&s("p",{class:"note\
 below",children:e.children}),s(Mh,{...e})]})}function Mh({title:e,lines:t,p\
oints:n=[],format:o,period:r}){let[i,l]=oe(!1),a=[{title:\`Time (\${zt})\`,c\
ell:({atMs:u})=>Lr(u)},...t.map(([u],d)=>({title:u,kind:"number",cell:({valu\
es:f})=>ge(f[d],o)}))];return s("details",{"aria-label":\`\${e} as a table\`\
,onToggle:u=>l(u.currentTarget.open),children:[s("summary",{children:"Show a\
s a table"}),i&&s(et,{title:\`\${e}: \${r??"the means of ten seconds"}, newe\
st first\`,columns:a,rows:ju(n,1e4),idOf:({atMs:u})=>u,empty:"Nothing measur\
ed yet"})]})}function Ch({lines:e,format:t,period:n},o){let r=a=>getComputed\
Style(document.body).getPropertyValue(\`--\${a}\`),i=a=>Lr(a).slice(0,n?5:8)\
,l={stroke:()=>r("muted"),font:\`11px \${r("sans")}\`,ticks:{show:!1}};retur\
n{width:300,height:Yd,ms:1,padding:[10,28,0,0],legend:{show:!1},cursor:{y:!1\
,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:a})=>o(a.idx??void 0)]},scales\
:{x:{range:({data:[a]})=>{let u=a[a.length-1]??0;return[Math.min(a[0]??0,u-P\
h),u]}},y:{range:(a,u,d)=>[0,Du(Math.max(2,d))]}},axes:[{...l,size:26,space:\
n?50:90,grid:{show:!1},values:(a,u)=>u.map(i)},{...l,size:62,grid:{stroke:()\
=>r("line"),width:1},splits:(a,u,d,f)=>[0,f/2,f],values:(a,u)=>u.map(t)}],se\
ries:[{},...e.map(([,a])=>({stroke:()=>r(a),width:2,points:{show:n!==void 0,\
size:4,fill:()=>r(a)},...e.length===1&&{fill:()=>\`\${r(a)}22\`}}))]}}var Zd\
={records:100,seconds:5},Th=6e4;function Gl(e){return e.skipped-(e.erased??0\
)}function Xd(e){let{active:t,activeMax:n=0,startsMax:o=0,hasStartsLeft:r=!1\
}=e;return n>0&&t>=n||o>0&&!r}function ef(e){let t=e.filter(({paused:r})=>!r\
),n=({waiting:r,workers:i})=>r>0&&i.length===0,o=t.filter(r=>!n(r)&&r.oldest\
Ms>=Th);return{dead:e.filter(({dead:r})=>r>0),skipped:e.filter(r=>Gl(r)>0),p\
aused:e.filter(({paused:r})=>r),unserved:t.filter(n),limited:o.filter(Xd),sl\
ow:o.filter(r=>!Xd(r))}}function tf({lag:e,deleted:t=0},n){return t>0?"delet\
ed":e>=Math.max(Zd.records,Zd.seconds*n)?"behind":void 0}function Ys(e,t){le\
t n=new Set(e.map(({log:o,name:r})=>\`\${o}/\${r}\`));return e.filter(({log:\
o,name:r})=>{for(let i=t(o)-1;i>0;i-=1)if(!n.has(\`\${pu(o,i)}/\${r}\`))retu\
rn!0;return!1})}function Yr(...e){let{paused:t,unserved:n,slow:o,limited:r,.\
..i}=ef(e),l=le(i.dead,d=>d.dead),a=le(i.skipped,Gl),u=[];if(l>0&&u.push({to\
ne:"bad",text:he(l,"dead job")}),a>0&&u.push({tone:"bad",text:he(a,"skipped \
job")}),t.length>0&&u.push({tone:"warn",text:"Paused"}),n.length>0&&u.push({\
tone:"warn",text:"No workers"}),o.length>0){let d=Math.max(...o.map(f=>f.old\
estMs));u.push({tone:"warn",text:\`Jobs wait \${He(d)}\`})}if(r.length>0){le\
t d=Math.max(...r.map(f=>f.oldestMs));u.push({tone:"plain",text:\`Limited: j\
obs wait \${He(d)}\`})}return u}function Zs(e,t){let n=tf(e,t??0);return n==\
="deleted"?[{tone:"bad",text:"Unread records deleted"}]:n==="behind"?[{tone:\
"warn",text:"Consumer behind"}]:[]}function br(e){return e.some(({tone:t})=>\
t==="bad")?2:Math.min(1,e.length)}function Xs(e){let t=Kr(e,({name:n})=>rt(n\
));return new Map([...t].map(([n,o])=>[n,le(o,r=>r.rate??0)]))}function Zr(e\
,t){return Zs(e,le(e.topics,({topic:n})=>t.get(n)??0))}var Ul={tone:"warn",t\
ext:"Queue misses partitions"};function nf(e,t,n){let o=Kr(t??[],({log:l})=>\
rt(l)),r=Kr(n??[],({log:l})=>rt(l)),i=t!==void 0&&n!==void 0;return Array.fr\
om(Kr(e,l=>rt(l.name)),([l,a])=>{let[u]=a,d=u.rate===null?null:le(a,y=>y.rat\
e??0),f=Rh(o.get(l)??[]),p=r.get(l)??[],b=Ys(p,y=>y===l?a.length:1);return{n\
ame:l,id:u.id,rate:d,slowest:f,isChecked:i,partitions:a.length,records:le(a,\
y=>y.endOffset-y.startOffset),hasHoles:a.some(en),bytes:le(a,y=>y.bytes),con\
cerns:[...Yr(...p),...b.length>0?[Ul]:[],...f===void 0?[]:Zs(f,d)]}})}functi\
on Rh(e){return Array.from(Kr(e,({name:n})=>n).values(),n=>({...n[0],lag:le(\
n,({lag:o})=>o),deleted:le(n,({deleted:o=0})=>o)})).sort((n,o)=>o.deleted-n.\
deleted||o.lag-n.lag)[0]}function Kr(e,t){let n=new Map;for(let o of e){let \
r=t(o),i=n.get(r);i===void 0?n.set(r,[o]):i.push(o)}return n}var Mn={logs:2,\
cursors:2,queues:3,topics:3,details:3,floors:3,formatEntries:3,cursorTerms:3\
,separateProducers:3,describedBackups:3,groups:4,schedules:4,holes:4,wipes:4\
,bucket:4,compression:4,newerQueues:4,producerDigests:4,statedFormat:4,uniqu\
eSchedules:5,jobOutcomes:5,provisionalQueues:5,notedJobs:5,bucketNotes:5,los\
ses:5,atomicAppends:5,recoveries:6,jobOptions:6,chainedAppends:7,newerGroups\
Refused:7,queueEvents:7,keyPages:8};var ei={retentionBytes:{kind:"sizeLimit"\
,format:Mn.logs},retentionMs:{kind:"ageLimit",format:Mn.logs},keys:{kind:"sw\
itch",format:Mn.logs},compact:{kind:"switch",format:Mn.holes},compactAfterMs\
:{kind:"duration",format:Mn.holes},tombstoneMs:{kind:"duration",format:Mn.ho\
les},localBytes:{kind:"sizeLimit",format:Mn.bucket},localMs:{kind:"ageLimit"\
,format:Mn.bucket}},ti=Object.keys(ei),of=ti.filter(e=>ei[e].kind==="switch"\
),rf=ti.filter(e=>ei[e].kind!=="switch"),fw=ti.filter(e=>ei[e].format>Mn.log\
s);function sf(e,t=ti){let n=t.filter(o=>e[o]!==void 0);return Object.fromEn\
tries(n.map(o=>[o,e[o]]))}function vr(e){return J(e,async(t,n)=>{let o=await\
 t.json(V(["logs",e])),i=(await t.list(["logs"],{prefix:\`\${e}~\`})).filter\
(({name:l})=>rt(l)===e);return i.sort((l,a)=>st(l.name)-st(a.name)),er([o,..\
.i],n)})}function Kl(e,...t){return V(["groups","-",...t],{name:e})}function\
 Yl(e){let{compactAfterMs:t,tombstoneMs:n}={...Uo,...e};return[["Compaction"\
,e.compact===!0?"on":"off"],["Compact after",t===0?"no delay":fn(t)],["Tombs\
tone retention",fn(n)]]}function lf({log:e,partitions:t,refusal:n}){let[o,r]\
=oe({count:0}),i=async()=>{let d=[];for(let p of t){let b=await it(...af(p,{\
waitMs:0}));d.push({...Re(await b.text()),log:p})}return r({count:o.count+1,\
passes:d}),\`Started to compact \${t.length===1?"":\`all \${k(t.length)} par\
titions of \`}\${e.name}.\`},l=e.compact===!0,a=s(ve,{change:i,refusal:n??(l\
?void 0:"Turn compaction on first."),children:"Compact now"}),u=[...Yl(e),..\
.l?Oh(t):[]];return s(re,{id:"compaction",title:"Compaction",tools:a,childre\
n:s("div",{class:"card-body",children:[s("p",{class:"note",children:["Compac\
tion keeps only the newest record of each key. Offsets don't change."," ",s(\
"a",{href:ne({tab:"settings"}),children:"Go to the settings"})]}),s(Pe,{as:"\
list",facts:u}),o.passes&&s(Nh,{first:o.passes},o.count)]})})}function Oh(e)\
{let t=({startOffset:r,compactedOffset:i=0})=>Math.max(r,i),n=le(e,r=>r.endO\
ffset-t(r)),o=["Compacted up to",\`offset \${k(le(e,t))}\`];return[...e.leng\
th===1?[o]:[],["Not compacted yet",he(n,"record")]]}function af({name:e,id:t\
},n){let o=JSON.stringify({...n,logId:t});return[V(["logs",e,"compaction"]),\
{method:"POST",body:o}]}function Nh({first:e}){let[t,n]=oe(!1),o=J("passes",\
async(u,d=e)=>{let f=[...d];for(let[p,{log:b,offset:y,isDone:x}]of d.entries\
()){if(x)continue;let T=await u.json(...af(b,{offset:y,waitMs:1e3}));if(f[p]\
={...T,log:b},!T.isDone)break}return f},{everyMs:200,isPaused:t}),r=o.value?\
?e;!t&&r.every(u=>u.isDone)&&n(!0);let i=le(r,({progress:u})=>u)/r.length,l=\
Ye(le(r,({log:u})=>u.bytes)),a=Ye(le(r,({bytes:u})=>u));return s(C,{children\
:[s("p",{id:"pass",role:"status",children:t?\`The pass has ended. The size w\
ent from \${l} to \${a}.\`:"Compacting\\u2026"}),!t&&s("progress",{"aria-lab\
el":"Compacted",value:i,max:1}),o.problem&&s(G,{of:o,what:"the progress"})]}\
)}var uf=Object.fromEntries(of.map(e=>[e,!1])),Lh=Object.fromEntries(rf.map(\
e=>[e,0]));function cf(){let e={fields:cl,values:uf},t=async o=>{let r=An(o,\
"name");return await Zo(V(["logs",r]),Yn(o,e),\`The log \${r}\`),Xe(H(["logs\
",r])),\`Created the log \${r}.\`},n=s(C,{children:[s(lr,{title:"Name",name:\
"name"}),s(Un,{...e})]});return s(ve,{form:{title:"Create a log",body:n,verb\
:"Create",submit:t},refusal:vt(void 0,"admin"),isPrimary:!0,children:"Create\
 a log"})}function ni({topic:e}){let t=vr(e),n=vt(e,"admin"),o=t.value?.logs\
??[],[r]=o;if(r===void 0)return s(G,{of:t,what:"the settings"});let{id:i,ret\
entionMs:l,retentionBytes:a,keys:u}=r;return s(re,{id:"settings",title:"Sett\
ings",tools:s(C,{children:[s(jh,{log:r,partitions:o,refusal:n}),s(Ah,{log:r,\
partitions:o,refusal:n})]}),children:s("div",{class:"card-body",children:[s(\
df,{log:r,partitions:o}),s(Pe,{as:"list",facts:[["Retention by age",l===0?"n\
o limit":fn(l)],["Retention by size",a===0?"no limit":Ye(a)],["Index by key"\
,u===!0?Dh(o):"off"],...Yl(r),...kc(r,o),["Id",i]]})]})})}function Dh(e){let\
 t=le(e,r=>r.endOffset-(r.indexedOffset??r.endOffset)),n=le(e,({indexBytes:r\
=0})=>r),o=n>0?\`on, \${Ye(n)} on disk\`:"on";return t>0?\`\${o}; this node \
still has to index \${he(t,"record")}\`:o}function df({log:e,partitions:t}){\
return t.length===1?null:s("p",{children:["These settings apply to each of t\
he ",k(t.length)," partitions of the topic"," ",S(e.name),"."]})}function jh\
({log:e,partitions:t,refusal:n}){let{name:o,id:r}=e,i={...uf,...Lh,...Uo,...\
sf(e)},l={fields:cl,values:i},a=async d=>{let f=JSON.stringify(Yn(d,l));retu\
rn f==="{}"?"Nothing was changed.":(await it(V(["logs",o,"cursors"],{logId:r\
})).catch(ho),await Ue(V(["logs",o]),{method:"PUT",body:f}),\`Changed the se\
ttings of \${t.length===1?"":\`all \${k(t.length)} partitions of \`}\${o}.\`\
)},u=s(C,{children:[s(df,{log:e,partitions:t}),s(Un,{...l}),s("p",{class:"no\
te",children:"A lower retention deletes the older records permanently. So do\
es compaction, with all but the newest record of each key. Records beyond th\
e local retention stay only in the bucket, if there is one."})]});return s(v\
e,{form:{title:\`Change the settings of \${S(o)}\`,body:u,verb:"Save",submit\
:a},refusal:n,label:"Change the settings",children:"Change"})}function Ah({l\
og:{name:e,id:t},partitions:n,refusal:o}){let r=n.length===1?"log":"topic",i\
=n.length===1?"":\`all \${k(n.length)} partitions with \`,l=le(n,d=>d.endOff\
set-d.startOffset),a=async()=>(await Ue(V(["logs",e],{id:t}),{method:"DELETE\
"}),Xe(H([]),"replace"),\`Deleted the \${r} \${e}.\`),u=s("p",{children:["Th\
is deletes ",i,Ms(n),he(l,"record"),", and the ",r,"'s cursors, queues and s\
chedules. You can't undo it."]});return s(ve,{change:a,refusal:o??(t===0?"Th\
e default log can't be deleted.":void 0),question:{title:\`Delete the \${r} \
\${S(e)}?\`,body:u,verb:"Delete",name:e},isDangerous:!0,children:["Delete th\
e ",r]})}var oi="proglog-job";function ri({attempt:e,addedAtMs:t,startedAtMs\
:n,endedAtMs:o},r){if(n===void 0)return{waitMs:null,runMs:null};let i=r?.end\
edAtMs??(e===1?t:void 0);return{waitMs:i===void 0?null:Math.max(0,n-i),runMs\
:Math.max(0,o-n)}}function ff({timestampMs:e,headers:t},{offset:n,endedAtMs:\
o},r){return e>o&&t?.[oi]!==\`\${r}/\${n}\`}var Zl=2e4,$h=2e3,Eh=12*2**20;as\
ync function pf(e,{queueId:t,fromMs:n,toMs:o},r){let i=\`timestamp:\${new Da\
te(n).toISOString()}\`,{messages:l,startOffset:a,endOffset:u}=Re(await e({fr\
om:i,limit:1})),d=l[0]?.offset??u,f=Math.max(d,u-Zl),p=r!==void 0&&r.next<=u\
?r:void 0,b=p?.held.filter(({offset:M})=>M>=f)??[],y=Math.max(f,p?.next??0);\
for(let M=Eh;y<u&&M>0;){let N=await e({from:y,limit:Math.min($h,u-y)}),_=Re(\
N);if(_.next<=y)break;b.push(..._.messages.map(j=>Vh(j,t))),[y,M]=[_.next,M-\
N.length]}let x=b.at(-1)?.atMs??o,T=f>d||y<u?"limit":f===a?"start":void 0;re\
turn{held:b,next:y,gap:T,fromMs:T===void 0?n:b[0]?.atMs??o,toMs:y<u?x:Math.m\
ax(x,o)}}function Vh({offset:e,timestamp:t,headers:n,message:o},r){let{error\
:i,worker:l,result:a,...u}=Object(o),d=n?.[oi]===\`\${r}/\${u.offset}\`;retu\
rn{offset:e,atMs:Date.parse(t),...d&&Number.isFinite(u.endedAtMs)&&{event:u}\
}}function gf({held:e,fromMs:t,toMs:n},{spanMs:o,stepMs:r}){let i=Math.floor\
((n-o)/r)*r,l=Array.from({length:o/r+1},()=>[]),a=new Map;for(let{atMs:f,eve\
nt:p}of e){if(p===void 0)continue;let b=ri(p,a.get(p.offset));l[Math.floor((\
f-i)/r)]?.push({outcome:p.outcome,...b}),a.set(p.offset,p)}let u=l.flat();if\
(u.length===0)return;let d=f=>({total:f(u),points:l.map((p,b)=>{let y=i+b*r;\
return{atMs:y,values:y+r<=t?[null,null]:f(p)}})});return{ends:d(f=>[f.filter\
(({outcome:p})=>p==="done").length,f.filter(({outcome:p})=>p==="retry"||p===\
"dead").length]),waiting:d(f=>mf(f.flatMap(({waitMs:p})=>p??[]))),running:d(\
f=>mf(f.flatMap(({runMs:p})=>p??[])))}}function mf(e){return e.sort((t,n)=>t\
-n),[.5,.95].map(t=>e[Math.ceil(t*e.length)-1]??null)}var si={hour:{spanMs:3\
6e5,stepMs:6e4,step:"minute"},day:{spanMs:864e5,stepMs:18e5,step:"half hour"\
}},hf={keys:!0,retentionMs:7*si.day.spanMs},Fh=[["Done","green"],["Failed","\
red"]],Ih=[["Median","blue"],["p95","amber"]];function yf({queue:e,log:t}){l\
et n=te.value.query.period==="day"?"day":"hour",{spanMs:o,step:r}=si[n],i=J(\
\`\${t} \${n}\`,async(f,p)=>{let b=async x=>f.text(V(["logs",t,"data"],{...x\
,consistency:"local"})),y=Mu();return pf(b,{queueId:e.id,fromMs:y-o,toMs:y},\
p)},{everyMs:5e3,everyMsMax:12e4}),l=i.value,a=Ht(()=>l&&gf(l,si[n]),[l]),u=\
\`the last \${n}\`,d={period:u,lines:Ih,format:He};return l===void 0&&i.prob\
lem?s(G,{of:i,what:"the events"}):s("div",{id:"trends",children:[s("div",{cl\
ass:"row",children:[s("nav",{class:"switch","aria-label":"Period of the plot\
s",children:Object.keys(si).map(f=>s("a",{href:ne({period:f}),"aria-current"\
:f===n?"true":void 0,children:["Last ",f]}))}),s("span",{class:"note",childr\
en:[l===void 0&&"Loading\\u2026",l&&!a&&l.gap!=="limit"&&\`No events in \${u\
}.\`,a&&l?.gap==="start"&&\`The oldest event is from \${Dn(l.fromMs)}. \`,a&\
&\`Each point is one \${r}. Waiting includes delays and backoff.\`]})]}),s(G\
,{of:i,what:"the events"}),l?.gap==="limit"&&s("p",{class:"notice warn",chil\
dren:[s("strong",{children:["This doesn't cover the whole ",n,"."]})," The p\
age reads at most"," ",k(Zl)," events of the log ",S(t),". It has those from\
"," ",Dn(l.fromMs)," to ",Dn(l.toMs),"."]}),a&&s("div",{class:"trio",childre\
n:[s(hn,{title:"Attempts",period:u,lines:Fh,format:Jt,...a.ends}),s(hn,{titl\
e:"Waiting",...d,...a.waiting}),s(hn,{title:"Running",...d,...a.running})]})\
]})}function ii(e){return s("div",{id:"events-offer",class:"row",children:[s\
("span",{class:"note",children:"With events, you see each job's attempts, an\
d plots of the last hour and day."}),s(qh,{...e})]})}async function bf({log:\
e,name:t,id:n},o){let r=JSON.stringify({id:n,events:o});await Ue(V(["logs",e\
,"queues",t]),{method:"PUT",body:r})}function qh({queue:e,refusal:t}){let n=\
async r=>{let i=An(r,"events"),l=V(["logs",i]);return await it(l).catch(asyn\
c a=>ht(a).code==="unknown-log"?Zo(l,hf,\`The log \${i}\`):ho(a)),await bf(e\
,i),\`From now on, each attempt has an event in the log \${i}.\`},o=s(C,{chi\
ldren:[s("p",{children:"The end of each attempt appends a record to another \
log. Earlier attempts get none."}),s("label",{children:["Log for the events"\
,s("input",{name:"events",type:"text",required:!0,spellcheck:!1,autocapitali\
ze:"off",defaultValue:\`\${e.log.replace(/[^\\w.-]/g,"-")}-events\`})]}),s("\
p",{class:"note",children:["It needs an index by key. A missing log is creat\
ed, and keeps its records for"," ",He(hf.retentionMs),". That needs the admi\
n permission."]})]});return s(ve,{form:{title:"Turn on events",body:o,verb:"\
Turn on",submit:n},refusal:t,children:"Turn on events"})}function vf({queue:\
e,refusal:t}){return s(ve,{change:async()=>bf(e,null).then(()=>"Turned off t\
he events."),question:{title:"Turn off events?",body:s("p",{children:"Later \
attempts get no event. The log keeps the events that it has."}),verb:"Turn o\
ff"},refusal:t,children:"Turn off events"})}var Hh=20,{events:C_,...wf}={...\
Ku,...ll};function li(e){let t={fields:dl,values:wf},n=async r=>{let[i,l]=[e\
.log?.name??An(r,"log"),An(r,"name")],a=fe(r,"from"),u=a==="offset"?Number(f\
e(r,"offset")):a,d=["logs",i,"queues",l],f={...Yn(r,t),from:u,logId:e.log?.i\
d};return await Zo(V(d),f,\`The queue \${l}\`),Xe(H(d)),\`Created the queue \
\${l}.\`},o=s(C,{children:[s(Jh,{...e}),s(lr,{title:"Name",name:"name"}),s(z\
h,{}),s(Un,{...t})]});return s(ve,{form:{title:"Create a queue",body:o,verb:\
"Create",submit:n},refusal:vt(e.log?.name),isPrimary:e.log===void 0,children\
:"Create a queue"})}function Jh({log:e,logs:t}){let[n,o]=oe(""),r=e??t.find(\
({name:l})=>l===n.trim()),i=t.filter(({name:l})=>l.includes(n)).slice(0,Hh);\
return s(C,{children:[e===void 0&&s("label",{children:["Log",s("input",{name\
:"log",list:"log-names",required:!0,spellcheck:!1,autocapitalize:"off",onInp\
ut:l=>o(l.currentTarget.value)})]}),s("datalist",{id:"log-names",children:i.\
map(({name:l})=>s("option",{value:l}))}),r?.partitions!==void 0&&s("p",{clas\
s:"notice warn",role:"status",children:["The queue gets only the records of \
partition ",st(r.name),". The topic"," ",S(rt(r.name))," has ",k(r.partition\
s)," partitions, and each needs its own queue."]})]})}function zh(){let[e,t]\
=oe(!1);return s("div",{class:"settings",children:[s("label",{children:["Fir\
st job",s("select",{name:"from",onChange:n=>t(n.currentTarget.value==="offse\
t"),children:[s("option",{value:"earliest",children:"the oldest record"}),s(\
"option",{value:"latest",children:"the next new record"}),s("option",{value:\
"offset",children:"at an offset"})]})]}),e&&s("label",{children:["Offset",s(\
"input",{name:"offset",type:"number",min:0,required:!0})]})]})}function _f(e\
){let{queue:t}=e,{only:n,activeMax:o,startsMax:r,startsPerMs:i}={...ll,...t}\
,l=\`\${k(r)} in \${He(i)}\`,a=s(C,{children:[s(Wh,{...e}),t.events!=null&&s\
(vf,{...e}),s(Qh,{...e})]});return s(re,{id:"settings",title:"Settings",tool\
s:a,children:s("div",{class:"card-body",children:s(Pe,{as:"list",facts:[["At\
tempts",k(t.attempts)],["Initial backoff",He(t.backoffMs)],["Maximum backoff\
",He(t.backoffMsMax)],["Lease",He(t.leaseMs)],["Dead job retention",He(t.dea\
dMs)],["Order",t.order==="key"?"by key":"none"],["Jobs run per key",n==="new\
est"?"only the newest":"all"],["Concurrency limit",o===0?"no limit":k(o)],["\
Rate limit",r===0?"no limit":l],["Priorities",t.priorities===!0?"on":"off"],\
["Events",t.events==null?"off":s("a",{href:H(["logs",t.events]),children:S(t\
.events)})],["Id",t.id]]})})})}function Wh({queue:e,refusal:t}){let{log:n,na\
me:o,id:r,workers:i,events:l,...a}=e,u={fields:dl,values:{...wf,...a}},d=asy\
nc p=>{let b=Yn(p,u);if(Object.keys(b).length===0)return"Nothing was changed\
.";let y=JSON.stringify({...b,id:r});return await Ue(V(["logs",n,"queues",o]\
),{method:"PUT",body:y}),\`Changed the settings of \${o}.\`},f=s(Un,{...u});\
return s(ve,{form:{title:\`Change the settings of \${S(o)}\`,body:f,verb:"Sa\
ve",submit:d},refusal:t,label:"Change the settings",children:"Change"})}func\
tion Qh({queue:e,refusal:t}){let{log:n,name:o,id:r,waiting:i,active:l,delaye\
d:a,dead:u}=e,d=async()=>(await Ue(V(["logs",n,"queues",o],{id:r}),{method:"\
DELETE"}),Xe(H(["logs",n],{tab:"queues"}),"replace"),\`Deleted the queue \${\
o}.\`),f=s("p",{children:["The queue has ",he(i+l+a+u,"unfinished job"),". T\
he records stay in the log ",S(n),". A worker that starts later may create t\
he queue again, and then gets jobs that were already done."]});return s(ve,{\
change:d,refusal:t,question:{title:\`Delete the queue \${S(o)}?\`,body:f,ver\
b:"Delete",name:o},isDangerous:!0,children:"Delete the queue"})}var Bh={tone\
:"plain",text:"Still counting"},xf=[["Waiting",({waiting:e})=>e],["Active",(\
{active:e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",\
({done:e})=>e],["Workers",({workers:e})=>e.length]];function Gh(e){let t=n=>\
Yr(n).concat(e.has(n)?Ul:[]);return[{title:"Name",cell:({log:n,name:o})=>s(C\
,{children:[s("a",{href:H(["logs",n,"queues",o]),children:S(o)}),s("span",{c\
lass:"sub",children:S(n)})]}),rank:({name:n})=>n},{title:"Status",kind:"wide\
",cell:n=>s(tn,{of:t(n).concat(n.counting?Bh:[])}),rank:n=>br(t(n))},...xf.m\
ap(([n,o])=>({title:n,kind:"number",cell:r=>k(o(r)),rank:o}))]}function Xr(e\
){let t=e===void 0?["queues"]:["logs",e,"queues"];return J(t.join("/"),async\
 n=>n.list(t))}function Xl(e){return xf.map(([t,n])=>{let o=e&&le(e,n);retur\
n[t,ge(o,k),t==="Dead"&&!!o&&"bad"]})}function kf({logs:e}){let t=Xr();retur\
n s(C,{children:[s(Je,{title:"Queues",children:s(li,{logs:e})}),s(Pe,{as:"ti\
les",facts:Xl(t.value)}),s(ea,{queues:t,logs:e})]})}function ea(e){let{queue\
s:t,logs:n=[],tools:o}=e,r=new Map(n.map(({name:l,partitions:a})=>[rt(l),a])\
),i=Ys(t.value??[],l=>r.get(l)??1);return s(C,{children:[s(G,{of:t,what:"the\
 queues"}),s(_t,{title:"All queues",columns:Gh(new Set(i)),tools:o,rows:t.va\
lue,hasFailed:t.problem!==void 0,idOf:({id:l})=>l,textOf:({log:l,name:a})=>\`\
\${l}/\${a}\`,order:"Status",empty:"There are no queues. Create one, or star\
t a worker."})]})}var Pf=({records:e})=>e,Sf=({slowest:e})=>e?.lag??-1,Uh=[{\
title:"Name",cell:({name:e,partitions:t})=>s(C,{children:[s("a",{href:H([t>1\
?"topics":"logs",e]),children:S(e)}),t>1&&s("span",{class:"sub",children:he(\
t,"partition")})]}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({c\
oncerns:e,isChecked:t})=>t||e.length>0?s(tn,{of:e}):"\\u2013",rank:e=>br(e.c\
oncerns)*1e15+(e.concerns.length>0?Sf(e):0)},{title:"Records/s",kind:"number\
",cell:({rate:e})=>ge(e,Jt),rank:({rate:e})=>e??0},{title:"Records",kind:"nu\
mber",cell:e=>Ss(e.records,e.hasHoles),rank:Pf},{title:"Size",kind:"number",\
cell:({bytes:e})=>Ye(e),rank:({bytes:e})=>e},{title:"Slowest consumer",kind:\
"long",cell:({slowest:e})=>e?s(Kh,{cursor:e}):"\\u2013"},{title:"Lag",kind:"\
number",cell:({slowest:e})=>ge(e?.lag,k),rank:Sf}];function Kh({cursor:e}){l\
et{log:t,name:n,group:o}=e,r=o===void 0?H(["logs",t],{tab:"cursors"}):H(["gr\
oups",o]);return s("a",{href:r,children:S(o??n)})}function Mf({logs:e}){let \
t=J("cursors",async u=>u.list(["cursors"]),{isPaused:e.value===void 0}),n=Xr\
(),o=Ht(()=>e.value&&nf(e.value.logs,t.value,n.value),[e.value,t.value,n.val\
ue]),r=t.value&&o?.filter(({concerns:u})=>u.length>0).length,i=t.value&&le(t\
.value,u=>u.lag),l=o?.some(u=>u.hasHoles)===!0,a=n.value&&le(n.value,u=>u.de\
ad);return s(C,{children:[s(Je,{title:"Logs",children:s(cf,{})}),s(G,{of:e,w\
hat:"the logs"}),s(G,{of:t,what:"the cursors"}),s(G,{of:n,what:"the queues"}\
),s("div",{class:"summary",children:[s(Pe,{as:"tiles",facts:[["Logs",ge(o?.l\
ength,k)],[Go(l),ge(o&&le(o,Pf),k)],["Size",ge(o&&le(o,({bytes:u})=>u),Ye)],\
["Need attention",ge(r,k),!!r&&"warn"],["Total lag",ge(i,k)],["Dead jobs",ge\
(a,k),!!a&&"bad"]]}),s(ta,{title:"Appends to all logs",of:e.value})]}),s(_t,\
{title:"All logs",columns:Uh,rows:o,hasFailed:e.problem!==void 0,idOf:({id:u\
})=>u,textOf:({name:u,slowest:d})=>\`\${u} \${d?.group??d?.name??""}\`,order\
:"Status",empty:"There are no logs that you may read."}),s(_c,{})]})}functio\
n ta(e){let t=[["Records/s","blue"]];return s(hn,{title:e.title,lines:t,poin\
ts:e.of?.points,format:Jt})}var Yh=1e3,Zh=5e3;function Cf(e){let{status:t}=e\
,n=qr(t===void 0);if(t===void 0)return s(Je,{title:"Cluster"});let{tone:o,ti\
tle:r,text:i}=Ns(t),l=t.readOnly||t.leader===null;return s(C,{children:[s(Je\
,{title:"Cluster",children:s("span",{class:"note",children:["Id ",s("code",{\
children:t.clusterId??"none yet"})]})}),s("p",{id:"verdict",class:\`notice \$\
{o}\`,children:[s("strong",{children:[r,"."]})," ",S(i)]}),s(Pe,{as:"tiles",\
facts:[["Leader",S(t.leader?.name??"none")],["Writes",l?"refused":"accepted"\
,l&&"bad"],["Term",k(t.term)],["Commit index",k(t.commitIndex)],["Applied in\
dex",k(t.appliedIndex)],["Default log's end",k(t.endOffset)]]}),s(ey,{status\
:t}),s("div",{class:"pair",children:[s(ta,{title:"Appends to all logs",of:e.\
logs.value}),s(ny,{status:t})]}),s(xc,{of:n}),s(Hr,{findings:n?.findings??[]\
})]})}var ai=({node:e},t)=>t===e.id&&e.name===Yo.value;function Tf(e){let t=\
Hu(e.httpAddr,location);return t===void 0?s(C,{children:S(e.name)}):s("a",{h\
ref:t,children:S(e.name)})}function na(e){return e!==null?s(C,{children:k(e)\
}):s("span",{class:"note",children:"unknown"})}var Xh=[{title:"Role",cell:({\
role:e,voter:t})=>s(C,{children:[s("span",{class:\`chip \${e}\`,children:e})\
,s("span",{class:"sub",children:t?"voter":"no vote"})]})},{title:"Health",ce\
ll:({alive:e,lastContactMs:t})=>s(C,{children:[s(Oe,{tone:e?"good":"bad",chi\
ldren:e?"reachable":"unreachable"}),s("span",{class:"sub",children:t===null?\
"":t===0?"now":\`\${He(t)} ago\`})]})},{title:"Lag in entries",kind:"number"\
,cell:({lag:e})=>(e??0)<Yh?na(e):s("b",{class:"warn",children:na(e)})},{titl\
e:"Match index",kind:"number",cell:({matchIndex:e})=>na(e)},{title:"gRPC add\
ress",cell:({rpcAddr:e})=>s("code",{children:S(e)})}];function ey({status:e}\
){let{members:t,node:n,leader:o,source:r}=e,i=\`As only \${S(n.name)} sees t\
hem, because it has no contact with a leader\`,l=r==="leader"?"As the leader\
 sees them":i,a=ai(e,o?.id)?"As this node, the leader, sees them":l;return s\
(re,{id:"members",title:"Members",tools:s("span",{class:"note",children:a}),\
children:s(et,{title:"Members",columns:[{title:"Member",cell:d=>{let f=Objec\
t.entries(d.tags??{}).map(p=>p.join("="));return s(C,{children:[ai(e,d.id)?S\
(d.name):s(Tf,{...d}),ai(e,d.id)&&s("span",{class:"note",children:" this nod\
e"}),s("code",{class:"sub",children:S([d.httpAddr,...f].join(" "))})]})}},..\
.Xh],rows:t.toSorted((d,f)=>d.name.localeCompare(f.name,"en",{numeric:!0})),\
idOf:({id:d})=>d,empty:"This node doesn't belong to a cluster yet."})})}func\
tion ty(e,t){let n={atMs:Ge.wallNow(),histogram:Nu(e)},{samples:o=[],points:\
r}=t??{},i=o.filter(u=>u.atMs>=n.atMs-Zh),l=i[0]??o.at(-1),a=[.5,.99].map(u=\
>Lu(l?.histogram,n.histogram,u)).map(u=>u&&u*1e3);return{samples:[...i,n],po\
ints:yo(r,{atMs:n.atMs,values:a})}}function ny({status:e}){let{leader:t}=e,n\
=ai(e,t?.id),{value:o,problem:r}=J("metrics",async(l,a)=>ty(await l.text("me\
trics"),a),{hasRates:!0,weight:4,isPaused:!n});return s(hn,{title:"Append la\
tency",lines:[["p50","blue"],["p99","amber"]],points:o?.points,format:He,chi\
ldren:[n?r?.message??"Appends that this node answered, estimated from bucket\
s.":"Only the leader measures appends.",!n&&t&&s(C,{children:[" See ",s(Tf,{\
...t}),"."]})]})}var Rf=5,oy={stable:"good",rebalancing:"warn",empty:"plain"\
};function oa(e=""){return J(e,async t=>t.list(["groups"],{topic:e}))}functi\
on ra({state:e}){return s(Oe,{tone:oy[e],children:e})}function Of({logs:e}){\
return s(C,{children:[s(Je,{title:"Consumer groups"}),s(sa,{groups:oa(),logs\
:e})]})}function sa(e){let{groups:t}=e,n=Xs(e.logs);return s(C,{children:[s(\
G,{of:t,what:"the groups"}),s(_t,{title:"All consumer groups",columns:[{titl\
e:"Name",cell:({name:r})=>s("a",{href:H(["groups",r]),children:S(r)}),rank:(\
{name:r})=>r},{title:"Status",kind:"wide",cell:r=>s(tn,{of:Zr(r,n)}),rank:r=\
>br(Zr(r,n))},{title:"State",cell:({state:r})=>s(ra,{state:r})},{title:"Memb\
ers",kind:"number",cell:({memberCount:r})=>k(r),rank:({memberCount:r})=>r},{\
title:"Lag",kind:"number",cell:r=>s(rr,{...r}),rank:({lag:r})=>r},{title:"To\
pics",kind:"long",cell:({topics:r})=>s(ry,{topics:r})}],rows:t.value,hasFail\
ed:t.problem!==void 0,idOf:({name:r})=>r,textOf:({name:r,topics:i})=>[r,...i\
.map(({topic:l})=>l)].join(" "),order:"Status",empty:"There are no groups. A\
 group appears when a Kafka consumer joins it."})]})}function ry({topics:e})\
{let t=e.length-Rf;return s("span",{class:"row",children:[e.slice(0,Rf).map(\
({topic:n})=>s("a",{href:H(["topics",n]),children:S(n)})),t>0&&s("span",{cla\
ss:"note",children:["and ",k(t)," more"]}),e.length===0&&"\\u2013"]})}functi\
on Nf(e){let t=Kl(e.name),n=J(t,async i=>i.json(t)),o=n.problem?.code==="unk\
nown-cursor",r=o?void 0:n.value;return s(C,{children:[s(Je,{title:e.name,abo\
ve:[["Consumer groups",H(["groups"])]],beside:r&&s(tn,{of:Zr(r,Xs(e.logs))})\
}),s(G,{of:o?{problem:n.problem}:n,what:"this group"}),r&&s(sy,{group:r})]})\
}function sy({group:e}){let{state:t,memberCount:n,topics:o,partitions:r,lag:\
i,deleted:l=0}=e,a=te.value.query.tab==="members"?"members":"lag";return s(C\
,{children:[s(Pe,{as:"tiles",facts:[["State",s(ra,{state:t})],["Members",k(n\
)],["Topics",k(o.length)],["Partitions",k(r.length)],["Lag",k(i)],["Deleted \
unread",k(l),l>0&&"bad"]]}),s(Bn,{current:a,tabs:[["lag","Lag"],["members","\
Members",k(n)]]}),a==="lag"&&s(iy,{group:e}),a==="lag"&&s(ly,{group:e}),a===\
"members"&&s(ay,{group:e})]})}function iy({group:e}){let t=vt();return s(re,\
{id:"topics",title:"Topics",children:s(et,{title:"Topics",columns:[{title:"T\
opic",cell:({topic:o})=>s("a",{href:H(["topics",o]),children:S(o)})},{title:\
"Lag",kind:"number",cell:({lag:o})=>k(o)},{title:"Actions",kind:"actions",ce\
ll:({topic:o})=>s(cy,{group:e,topic:o,refusal:t})}],rows:e.topics,idOf:({top\
ic:o})=>o,empty:"The group hasn't read a topic yet."})})}function ly({group:\
e}){let t=new Map(e.members.map(o=>[o.id,o]));return s(_t,{title:"Partitions\
",columns:[{title:"Name",cell:({topic:o,partition:r,log:i,offset:l})=>s(C,{c\
hildren:[s("a",{href:H(["logs",i],{from:l??""}),children:["Partition ",r]}),\
s("span",{class:"sub",children:S(o)})]}),rank:({topic:o,partition:r})=>\`\${\
o} \${r}\`},{title:"Offset",kind:"number",cell:({offset:o})=>ge(o,k)},{title\
:"End offset",kind:"number",cell:({endOffset:o})=>k(o)},{title:"Lag",kind:"n\
umber",cell:o=>s(rr,{...o}),rank:({lag:o})=>o??-1},{title:"Member",kind:"lon\
g",cell:({member:o})=>S(t.get(o??"")?.clientId||(o??"\\u2013"),200)},{title:\
"Last moved",kind:"tight",cell:({movedAt:o})=>o===null?"\\u2013":s(wt,{at:o}\
)}],rows:e.partitions,idOf:({log:o})=>o,textOf:({log:o,member:r})=>\`\${o} \$\
{r??""}\`,order:"Name",empty:"The group has no partitions."})}function ay({g\
roup:e}){let t=new Map;for(let{member:i,lag:l}of e.partitions)t.set(i,(t.get\
(i)??0)+(l??0));let n=({id:i})=>t.get(i)??0;return s(_t,{title:"Members",col\
umns:[{title:"Name",cell:({clientId:i,instanceId:l,id:a})=>s(C,{children:[S(\
l??i,200)," ",s("span",{class:"sub",children:S(a,300)})]}),rank:({clientId:i\
,instanceId:l})=>l??i},{title:"Host",kind:"tight",cell:({host:i})=>s("code",\
{children:S(i,100)})},{title:"Lag",kind:"number",cell:i=>k(n(i)),rank:n},{ti\
tle:"Partitions",kind:"long",cell:i=>s(uy,{...i})}],rows:e.members,idOf:({id\
:i})=>i,textOf:({id:i,clientId:l,instanceId:a,host:u})=>[i,l,a,u].join(" "),\
order:"Name",empty:e.memberCount>0?"You may not read all topics of the membe\
rs, so they aren't shown.":"The group has no members."})}function uy({assign\
ed:e}){return s(C,{children:[e.map(({topic:t,partitions:n})=>s("div",{childr\
en:[S(t,249),": ",n.join(", ")]})),e.length===0&&"none"]})}function cy(e){le\
t{group:t,topic:n,refusal:o}=e,r=async a=>{let u=fe(a,"to"),d=u==="time"?Mat\
h.max(0,new Date(fe(a,"time")).getTime()):u,f=JSON.stringify({topic:n,to:d})\
,p=await Ue(Kl(t.name,"reset"),{method:"POST",body:f}),{partitions:b}=Re(awa\
it p.text()),y=k(le(b,x=>x.lag));return\`Reset \${he(b.length,"partition")} \
of \${n}. The lag is \${y} now.\`},i="The group has members. Stop them first\
.",l=\`Reset the group \${S(t.name)}?\`;return s(ve,{form:{title:l,body:s(dy\
,{topic:n}),verb:"Reset",submit:r},refusal:o??(t.memberCount>0?i:void 0),lab\
el:\`Reset in \${S(n)}\`,children:"Reset"})}function dy({topic:e}){let[t,n]=\
oe(!1);return s(C,{children:[s("p",{children:["This moves the group in all p\
artitions of the topic ",S(e),". If you move it back, it gets records again.\
 If you move it forward, it skips records."]}),s("label",{children:["Move to\
",s("select",{name:"to",onChange:o=>n(o.currentTarget.value==="time"),childr\
en:[s("option",{value:"earliest",children:"the oldest record"}),s("option",{\
value:"latest",children:"the end"}),s("option",{value:"time",children:"the f\
irst record from a time on"})]})]}),t&&s("label",{children:["Time (",zt,")",\
s("input",{name:"time",type:"datetime-local",step:1,max:"9999-12-31T23:59",r\
equired:!0})]})]})}var Lf=\`
--
\`;function Po(e){let t=e?.lastIndexOf(Lf)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+Lf.length)}}function es({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],l=o.findLast(u=>u.startsWit\
h("caused by ")),a=n.includes(i)?n:\`\${n} \${r}\`;return l===void 0||l.ends\
With(n)?a:\`\${a}, \${l}\`}function Df(e,t){let n=Po(e),o=n.errorDetails?.sp\
lit(\`
\`).filter(r=>r.startsWith("caused by "));return[n.error??"",es(n),...o??[]]\
.some(r=>r.includes(t))}var jf=10,fy={done:"good",retry:"warn",dead:"bad",fa\
iled:"bad"};function Af(e){let{log:t,offset:n}=e,o=["logs",t.name,"queues"],\
r=V(o,{logId:t.id,limit:jf}),i=J(\`\${r} \${n}\`,async a=>{let{queues:u,next\
:d}=await a.json(r),f=u.map(async({name:p,id:b})=>{let y=await a.json(V([...\
o,p,"jobs",\`\${n}\`],{id:b}));return{name:p,job:y}});return{jobs:await Prom\
ise.all(f),hasMore:d!==null}}),l=(i.value?.jobs??[]).map(({name:a,job:u})=>[\
S(a),s(my,{job:u,link:H([...o,a,"jobs",\`\${n}\`])})]);return s(C,{children:\
[s(G,{of:i,what:"its jobs"}),l.length>0&&s("div",{class:"card-body",id:"reco\
rd-jobs",children:[s("h3",{children:"Jobs, by queue"}),s(Pe,{as:"list",facts\
:l}),i.value?.hasMore&&s("p",{class:"note",children:["These are the first ",\
jf," queues."]})]})]})}function ui({word:e}){return s(Oe,{tone:fy[e]??"plain\
",children:S(e,20)})}function my({job:e,link:t}){let{state:n,outcome:o="unkn\
own",attempt:r,atMs:i=0,worker:l,error:a}=e,u=o==="unknown"?n:o,d=[u==="fini\
shed"&&"outcome unknown",r>0&&he(r,"attempt"),n==="delayed"&&\`until \${Ot(i\
)}\`,l!==void 0&&\`at \${S(l)}\`];return s(C,{children:[s("a",{href:t,childr\
en:s(ui,{word:u})})," ",s("span",{class:"note",children:d.filter(Boolean).jo\
in(", ")}),a!==null&&s("div",{children:s("code",{class:"error",children:S(es\
(Po(a)))})})]})}var Mo={row:300,card:2e4},ci=4096,$f=200;function Co({record\
:e,max:t=80}){let{key:n,keyBytes:o}=e;return o!==void 0?s(la,{base64:o,max:t\
/4}):n===void 0||n===""?s("span",{class:"note",children:n===""?"empty":"\\u2\
013"}):s("code",{children:ia(n,t)})}function ia(e,t){return S(e,t)+(e.length\
>t?"\\u2026":"")}function la({base64:e,max:t}){return s(C,{children:[s(Oe,{c\
hildren:"bytes"})," ",s("code",{children:Su(e,t)})]})}function Cn({record:e}\
){let{message:t,form:n}=e;if(e.isRemoved)return s(Oe,{tone:"warn",children:"\
removed"});if(Dr(e))return s(Oe,{tone:"warn",children:"key erased"});if(n===\
"null")return s(Oe,{children:"no value"});if(n==="bytes")return s(la,{base64\
:t,max:16});if(t==="")return s("span",{class:"note",children:"empty"});let o\
=t.length-Mo.row;return s(C,{children:[s("code",{class:"preview",children:S(\
t,Mo.row)}),o>0&&s("span",{class:"note",children:he(o,"more character")})]})\
}function di(e){let{log:t,offset:n}=e,o=Er(t,{offset:n}),r=J(o,async f=>Ko(a\
wait f.text(o)),{everyMs:1/0}),i=J(o,Eu(t,n),{everyMs:1/0,isPaused:!en(t)}),\
[l,a]=i.value??[n-1,n+1],u=We(null);Ke(()=>{let f=document.activeElement;ret\
urn()=>{f instanceof HTMLElement&&f.focus({preventScroll:!0})}},[]),Ke(()=>{\
u.current?.contains(document.activeElement)||u.current?.focus()},[n]);let d=\
s(Ne,{to:ne({record:"",as:""}),children:"Close"});return s("div",{class:"bes\
ide",ref:u,tabIndex:-1,children:s(re,{id:"record",title:\`Record \${k(n)}\`,\
tools:d,children:[s("div",{class:"toolbar steps",children:[s(Ne,{to:l>=t.sta\
rtOffset&&ne({record:l}),children:"Previous"}),s(Ne,{to:a<t.endOffset&&ne({r\
ecord:a}),children:"Next"}),s(Ne,{to:t.endOffset>0&&ne({record:t.endOffset-1\
}),children:"Newest"})]}),s(G,{of:r,what:"this record"}),r.value&&s(ts,{reco\
rd:r.value,path:o}),r.value&&s(Af,{log:t,offset:n})]})})}function ts({record\
:e,path:t}){if(e.isRemoved)return s("div",{class:"card-body",children:s("p",\
{children:[s(Cn,{record:e})," Compaction or an erasure has removed this reco\
rd. No other record ever gets its offset."]})});let{timestamp:n,producedAtMs\
:o,form:r,message:i,headers:l={}}=e,a=Object.entries(l).map(([p,b])=>({name:\
p,value:b})),u=e.headerList??a,d=[["Time",s(wt,{at:n})]];o!==void 0&&d.push(\
["Producer's time",Ot(o)]),d.push(["Key",s(Co,{record:e,max:Mo.card})]);let \
f=r==="bytes"?Ye(atob(i).length):he(i.length,"character");return d.push(["Va\
lue",r==="null"?s(Cn,{record:e}):\`\${r}, \${f}\`]),s("div",{class:"card-bod\
y",children:[s(Pe,{as:"list",facts:d}),Dr(e)&&s("p",{class:"note",children:"\
This is the tombstone of an erasure, which removes the key's earlier records\
. Later, it is removed too."}),u.length>0&&s("h3",{children:"Headers"}),u.le\
ngth>0&&s(Pe,{as:"list",facts:u.slice(0,$f).map(py)}),r!=="null"&&s(gy,{reco\
rd:e,path:t}),s("p",{class:"note",children:[i.length>Mo.card||u.length>$f?"T\
his is only a part. ":"",s("a",{href:t,onClick:Os,children:"Show all as JSON\
"})]})]})}function py({name:e,value:t,encoding:n}){let o=ia(e,1e3);return t=\
==null?[o,s(Oe,{children:"no value"})]:n==="base64"?[o,s(la,{base64:t,max:ci\
})]:[o,s("code",{children:ia(t,Mo.card)})]}function gy({record:e,path:t}){le\
t{message:n,form:o}=e,r=Ht(()=>o==="bytes"?void 0:_u(n,Mo.card),[e]),i=[...r\
?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],l=i.find(d=>d===te.value.qu\
ery.as)??i[0],a={Accept:"application/octet-stream"},u=J(t,async d=>{let f=aw\
ait d.blob(t,{headers:a}),p=xu(new Uint8Array(await f.slice(0,ci).arrayBuffe\
r()));return f.size>ci?\`\${p}
\${he(f.size-ci,"more byte")}\`:p},{everyMs:1/0,isPaused:l!=="Bytes"});retur\
n s(C,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(d=>s("a",{href:ne({as:d}),"aria-current":d===l?"true":void 0,ch\
ildren:d}))}),s(G,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group",\
"aria-label":"Value",class:l==="Bytes"?"dump":"",children:[l==="JSON"&&r?.ma\
p(({kind:d,text:f})=>s("span",{class:d,children:S(f)})),l==="Text"&&S(n,Mo.c\
ard),l==="Bytes"&&u.value]})]})}var hy=[...Object.values(Zu),Xu,"traceparent\
","tracestate"];function Ef(e){let{message:t,form:n,key:o,isRemoved:r,keyByt\
es:i,headerList:l}=e,a=Object.entries(e.headers??{}).filter(([f])=>!hy.inclu\
des(f));if(!((r??i??l)===void 0&&(n==="JSON"||n==="text"&&!t.includes("\\r")\
)&&(o===void 0||/^.+$/.test(o))&&a.every(([f,p])=>/^[^\\s:]+$/.test(f)&&/^(\\\
S.*)?$/.test(p))))return;let d=a.map(f=>f.join(": ")).join(\`
\`);return{message:t,form:n==="JSON"?n:"Text",key:o??"",headers:d}}var yy={n\
ot_applied:"Nothing was appended.",unknown:"It may have been appended. It's \
safe to press Append again: nothing is appended twice.",applied:"It was appe\
nded."},by="The log was deleted and created again. To append to it, open thi\
s form again.";function Vf(e){let[t]=oe(e.log),n=e.refusal??(t.id===e.log.id\
?void 0:by),o=We(null),r=We(void 0),[i,l]=oe(void 0),a=d=>o.current?.querySe\
lector(\`[name=\${d}]\`)?.focus();Sn(()=>a("message"),[]);let u=async()=>{if\
(o.current===null||n!==void 0||i==="busy")return;let d=ua(o.current);if(type\
of d!="string"){a(d.field),l(s("p",{class:"fault",children:S(d.fault)}));ret\
urn}l("busy"),r.current=ca(d,r.current);let{said:f,isAppended:p}=await wy(t,\
r.current);p&&(r.current=void 0),l(f),bo()};return s(re,{id:"append",title:"\
Append a record",tools:s(Ne,{to:ne({append:""}),children:"Close"}),children:\
s("form",{ref:o,class:"card-body",autocomplete:"off",onKeyDown:d=>vy(d,u),on\
Submit:d=>{d.preventDefault(),u()},children:[s(aa,{}),s("div",{class:"row",c\
hildren:[s("button",{type:"submit",class:"primary","aria-disabled":n!==void \
0||i==="busy",title:n,onClick:d=>sl(d)&&d.preventDefault(),children:"Append"\
}),s("span",{class:"note",children:n??"or press Ctrl+Enter"})]}),s("div",{ro\
le:"status",children:i==="busy"?"Appending\\u2026":i})]})})}function vy(e,t)\
{if(e.key!=="Enter"||e.isComposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.t\
arget instanceof HTMLTextAreaElement||((n||e.repeat)&&e.preventDefault(),n&&\
!e.repeat&&t())}function aa({draft:e}){let[t,n]=oe(e?.form??"Text");return s\
("div",{class:"fields",children:[s("label",{class:"whole",children:["Value",\
s("textarea",{name:"message",rows:4,spellcheck:!1,defaultValue:e?.message})]\
}),s("label",{children:["Store as",s("select",{name:"form",value:t,onChange:\
o=>n(o.currentTarget.value),children:[s("option",{children:"Text"}),s("optio\
n",{children:"JSON"})]})]}),s("label",{children:["Key (optional)",s("input",\
{name:"key",type:"text",spellcheck:!1,defaultValue:e?.key})]}),s("label",{ch\
ildren:["Headers (optional)",s("textarea",{name:"headers",rows:e?2:1,default\
Value:e?.headers,spellcheck:!1,placeholder:"name: value"})]})]})}function ua\
(e){let t=fe(e,"message"),n=fe(e,"form")==="JSON";try{n&&Re(t)}catch(i){retu\
rn{field:"message",fault:\`This isn't JSON: \${i.message}\`}}let o=new Map;f\
or(let i of fe(e,"headers").match(/\\S.*/g)??[]){let[,l,a=""]=/^([^:]+):\\s*\
(.*)$/.exec(i)??[];if(l===void 0)return{field:"headers",fault:"Write each he\
ader as name: value."};if(o.has(l.trim()))return{field:"headers",fault:"Name\
 each header only once."};o.set(l.trim(),a)}let r=JSON.stringify({json:n,key\
:fe(e,"key")||void 0,headers:o.size>0?Object.fromEntries(o):void 0});return\`\
{"message":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}function ca(e,t){retur\
n t?.body===e?t:{body:e,key:\`dashboard-\${Ps.uuid()}\`}}async function da({\
name:e,id:t},{body:n,key:o}){let r=t===0?"dashboard/append":V(["logs",e,"dat\
a"],{id:t}),i=await it(r,{method:"POST",headers:{"Idempotency-Key":o},body:n\
});return Re(await i.text())}async function wy(e,t){let n=Ge.now();try{let{o\
ffset:o,duplicate:r}=await da(e,t),i=\` in \${He(Ge.now()-n)}, on the disks \
of a majority\`;return{said:s("p",{class:"notice good",children:[r?"Already \
appended":"Appended"," at offset"," ",s("a",{href:ne({tab:"",record:o}),chil\
dren:k(o)}),r?"":i,"."]}),isAppended:!0}}catch(o){let{message:r,outcome:i}=h\
t(o);t.isInDoubt||=i==="unknown";let l=t.isInDoubt&&i!=="applied"?"unknown":\
i;return{said:s("p",{class:"notice bad",children:\`\${S(r)} \${yy[l??""]??""\
}\`}),isAppended:!1}}}async function Ff(e,{size:t,endOffset:n}){let[o,r]=[0,\
n];for(;o<r;){let i=Math.floor((o+r)/2),l=[];for(let a=i;a!==null&&l.length<\
=t;){let u=await e({from:a,limit:t+1});l.push(...u.jobs.map(({offset:d})=>d)\
),a=u.next}if(l.length===t)return i;l.length<t?r=i:o=(l[0]??i)+1}return o}va\
r fi=25,os=["dead","delayed","waiting","active"],fa={state:"delayed",run:["R\
un","run"]},mi={dead:{state:"dead",title:"Dead jobs",run:["Retry","retry"]},\
waiting:{state:"waiting",title:"Waiting jobs"},active:{state:"active",title:\
"Active jobs"},delayed:{...fa,title:"Delayed jobs"},retries:{...fa,title:"Re\
tries",part:{hasFailed:"true",others:"Jobs that are planned for later stay a\
s they are."}},planned:{...fa,title:"Planned jobs",part:{hasFailed:"false",o\
thers:"Retries stay as they are."}}},_y={title:"Worker",cell:({worker:e="\\u\
2013"})=>S(e)};function If(e){let[t,n]=oe(!1);return t?s(ns,{...e,list:"dela\
yed"},"all"):s(C,{children:[s(ns,{...e,list:"retries",onOlder:()=>n(!0)}),s(\
ns,{...e,list:"planned"})]})}function pi(e){let{key:t="",error:n=""}=te.valu\
e.query;return{key:t,error:e==="dead"?n:""}}function qf({title:e,state:t}){l\
et{key:n,error:o}=pi(t),r=n&&\` with the key \${S(n,80)}\`;return e.toLowerC\
ase()+r+(o&&\` whose error contains "\${S(o)}"\`)}function eo({log:e,name:t}\
,n){return["logs",e,"queues",t,"jobs",\`\${n}\`]}function ns(e){let{queue:t,\
list:n}=e,{state:o,title:r,part:i}=mi[n],[l,a]=n==="retries"?[n,"retriesFrom\
"]:["jobs","from"],{[a]:u}=te.value.query,{key:d,error:f}=pi(o),p={id:t.id,f\
rom:u,key:d,error:f,hasFailed:i?.hasFailed,limit:fi},b=V(["logs",t.log,"queu\
es",t.name,o],p),y=J(b,async N=>go(await N.text(b)));Ke(()=>{y.problem?.code\
==="unsafe-change"&&e.onOlder?.()});let x=y.value?.next??void 0,M=(i||d||f?u\
!==void 0||y.value?.records[0]:t[o]>0)&&s(C,{children:[o==="dead"&&t.dead>fi\
&&s(xy,{queue:t}),s(gi,{...e})]});return s(re,{id:l,title:r,tools:M,children\
:[s(G,{of:y,what:"the jobs"}),s(et,{title:r,columns:Sy(e),rows:y.value?.reco\
rds,hasFailed:y.problem!==void 0,idOf:({offset:N})=>N,empty:\`There are no \$\
{u===void 0?"":"more "}\${qf(mi[n])}.\`}),(u!==void 0||x!==void 0)&&s("div",\
{class:"card-foot",children:[s(Ne,{to:u!==void 0&&ne({[a]:""}),children:"Fir\
st"}),s(Ne,{to:x!==void 0&&ne({[a]:x}),children:"Next"})]})]})}function xy({\
queue:{log:e,name:t,id:n}}){let o=async r=>{let{endOffset:i}=await r.json(V(\
["logs",e])),a=await Ff(async u=>r.json(V(["logs",e,"queues",t,"dead"],{id:n\
,...pi("dead"),...u})),{size:fi,endOffset:i});return ne({from:a===0?"":a})};\
return s("button",{type:"button",onClick:()=>{Ds(o)},children:"Newest"})}fun\
ction Hf({queue:e}){let{from:t}=te.value.query,n={id:e.id,before:t,limit:fi}\
,o=V(["logs",e.log,"queues",e.name,"finished"],n),r=J(o,async l=>go(await l.\
text(o))),i=r.value?.next??void 0;return s(re,{id:"jobs",title:"Finished job\
s",children:[s(G,{of:r,what:"the jobs"}),s(et,{title:"Finished jobs",columns\
:[...Jf(e),{title:"Value",kind:"wide",cell:l=>s(Cn,{record:l})},{title:"Outc\
ome",kind:"tight",cell:({outcome:l="\\u2013"})=>l},{title:"Added",kind:"tigh\
t",cell:({timestamp:l})=>s(wt,{at:l})}],rows:r.value?.records,hasFailed:r.pr\
oblem!==void 0,idOf:({offset:l})=>l,empty:"There are no finished jobs here."\
}),(t!==void 0||i!==void 0)&&s("div",{class:"card-foot",children:[s(Ne,{to:t\
!==void 0&&ne({from:""}),children:"Newest"}),s(Ne,{to:i!==void 0&&ne({from:i\
}),children:"Older"})]})]})}function ky({progress:e}){return\`Progress: \${J\
SON.stringify(e)}\`}function Jf(e){return[{title:"Offset",kind:"tight",cell:\
({offset:t})=>s("a",{href:H(eo(e,t)),children:k(t)})},{title:"Key",cell:t=>s\
(Co,{record:t})}]}function Sy(e){let{queue:t,list:n}=e,o=n==="dead"?"Died":"\
Due";return[...Jf(t),{title:n==="planned"?"Value":"Value and last error",kin\
d:"wide",cell:r=>s(C,{children:[s(Cn,{record:r}),r.priority!==void 0&&s("div\
",{children:["Priority: ",r.priority]}),r.progress!==void 0&&s(Cn,{record:{.\
..r,form:"text",message:ky(r)}}),r.error!=null&&s(hi,{text:r.error})]})},...\
n==="active"?[_y]:[],{title:"Attempts",kind:"number",cell:({attempt:r=0})=>k\
(r)},{title:o,kind:"tight",cell:({diedAt:r,dueAt:i=""})=>s(wt,{at:r??i})},{t\
itle:"Actions",kind:"actions",cell:({offset:r})=>s(gi,{...e,offset:r})}]}fun\
ction gi(e){let{queue:t,refusal:n,offset:o}=e,{state:r,part:i,run:[l,a]=[]}=\
mi[e.list],u=o===void 0,d=u?\`all \${qf(mi[e.list])}\`:\`job \${o}\`,{key:f,\
error:p}=pi(r),b={id:t.id,key:f,error:p,offsets:o,hasFailed:i?.hasFailed},y=\
["logs",t.log,"queues",t.name,r],x=async(ie,U)=>{let ae=await Ue(V(U,b),{met\
hod:ie});return he(Re(await ae.text()).count,"job")},T=\`The queue has \${he\
(t[r],\`\${r} job\`)}.\`,M=p?"The other dead jobs":f&&"Jobs with other keys"\
,N=i?.others??(M?\`\${M} stay as they are.\`:T),_=p?"all matches":"all",j=u?\
\`\${N} \`:"",R=s("p",{children:[j,"Workers get them as soon as they are fre\
e."]}),F=s("p",{children:[j,r==="active"&&"The worker is told to stop, but m\
ay have done the work. ","A dropped job never runs again. Its record stays i\
n the log."]});return s(C,{children:[l&&a&&s(ve,{change:async()=>\`\${await \
x("POST",[...y,a])} will run now.\`,refusal:n,label:\`\${l} \${d}\`,...u&&{q\
uestion:{title:\`\${l} \${d}?\`,body:R,verb:l}},children:u?\`\${l} \${_}\`:l\
}),s(ve,{change:async()=>\`Dropped \${await x("DELETE",y)}.\`,refusal:n,labe\
l:\`Drop \${d}\`,question:{title:\`Drop \${d}?\`,body:F,verb:"Drop"},isDange\
rous:!0,children:u?\`Drop \${_}\`:"Drop"})]})}function hi({text:e}){let t=es\
(Po(e));return s(C,{children:[s("code",{class:"error",children:S(t)}),t!==e&\
&s("details",{children:[s("summary",{children:"Show the whole error"}),s("co\
de",{class:"error",children:S(e)})]})]})}var Py="The form can't hold this jo\
b exactly, for example because it isn't text.";function yi(e){let{queue:t,lo\
g:n,original:o}=e,r=We(void 0),i=o?Ef(o):{form:"JSON"},l=async d=>{let f=ua(\
d);if(typeof f!="string")throw Kn(f.fault);let{offset:p}=await da(n,r.curren\
t=ca(f,r.current));return Xe(H(eo(t,p))),\`Added job \${k(p)}.\`},a=i&&s(C,{\
children:[s(aa,{draft:i}),s("p",{class:"note",children:["Every queue of the \
log ",S(n.name)," gets the job."," ",o&&"The original stays as it is."]})]})\
,u=o?\`Add a copy of job \${k(o.offset)}\`:"Add a job";return s(ve,{form:{ti\
tle:u,body:a,verb:"Add",submit:l},refusal:e.refusal??(i?void 0:Py),isPrimary\
:!o,children:o?"Copy and edit":u})}function zf(e){let{queue:t,job:n,last:o}=\
e;return o?.result?s(Wf,{...o.result,event:o,queueId:t.id}):o?.outcome!=="do\
ne"?n?s(My,{queueId:t.id,job:n}):null:s(re,{id:"job-result",title:"Result",c\
hildren:s("p",{class:"empty",children:"The job has stored no result."})})}fu\
nction Wf({log:e,offset:t,event:n,queueId:o}){let r=V(["logs",e,"data"],{off\
set:t}),i=J(r,async u=>Ko(await u.text(r)),{everyMs:3e4}),l=n&&i.value&&ff({\
...i.value,timestampMs:Date.parse(i.value.timestamp)},n,o),a=s("a",{href:H([\
"logs",e],{from:t,record:t}),children:["Record ",k(t)," of ",S(e)]});return \
s(re,{id:"job-result",title:"Result",tools:a,children:[s(G,{of:i,what:"the r\
esult"}),l&&s("p",{class:"empty",children:"That record is newer than the job\
's end. The result was probably deleted with its log."}),i.value&&!l&&s(ts,{\
record:i.value,path:r})]})}function My({queueId:e,job:t}){let{results:n=""}=\
te.value.query,{offset:o,key:r=\`\${e}/\${o}\`,timestamp:i}=t,l={queueId:e,j\
ob:o,key:r,fromMs:Date.parse(i)},a=J(n,async(u,d)=>d?.next===null?d:u.json(V\
(["logs",n,"job-result"],{...l,from:d?.next})),{everyMs:1e3,isPaused:n===""}\
);return a.value?.offset!=null?s(Wf,{log:n,offset:a.value.offset,queueId:e})\
:s(re,{id:"job-result",title:"Result",children:[s(G,{of:a,what:"the result"}\
),s("form",{class:"card-body",onSubmit:u=>{u.preventDefault(),Xe(ne({results\
:fe(u.currentTarget,"results").trim()}))},children:[s("p",{class:"note",chil\
dren:"No event says where the result is. If the worker stores results, name \
their log."}),s("div",{class:"joined",children:[s("input",{name:"results",ty\
pe:"text",required:!0,spellcheck:!1,autocapitalize:"off","aria-label":"Log o\
f the results",placeholder:"Log of the results",defaultValue:n}),s("button",\
{type:"submit",children:"Find"})]}),s("p",{role:"status",children:a.value&&(\
a.value.next===null?"That log has no result of this job.":"Searching\\u2026"\
)})]})]})}var Cy=10;function Qf(e){let{log:t,name:n,offset:o}=e,r=["logs",t,\
"queues",n],i=J(V(r),async f=>({queue:await f.json(V(r)),log:await f.json(V(\
["logs",t]))}),{everyMs:1e4}),l=[["Queues",H(["queues"])],[t,H(["logs",t],{t\
ab:"queues"})],[n,H(r)]],a={title:\`Job \${k(o)}\`,above:l},{value:u,problem\
:d}=i;return u&&d?.code.startsWith("unknown-")!==!0?s(Ty,{...u,offset:o,head\
ing:a},u.queue.id):s(C,{children:[s(Je,{...a}),s(G,{of:{problem:d},what:"thi\
s job"})]})}function Ty(e){let{queue:t,log:n,offset:o}=e,r=vt(n.name),i=V(eo\
(t,o),{id:t.id}),l=J(i,async _=>_.json(i)),a=V(["logs",n.name,"data"],{id:n.\
id,offset:o}),u=J(a,async _=>Ko(await _.text(a)),{everyMs:3e4}),[d,f]=[l.val\
ue,u.value],p=Ry(t,o,d),{state:b,outcome:y="unknown"}=d??{},x=b&&s(ui,{word:\
y==="unknown"?b:y}),T=p.value?.events.at(-1),M=b==="finished"&&(y==="done"||\
y==="unknown"),N=s("a",{href:H(["logs",n.name],{from:o,record:o}),children:"\
Show in the log"});return s(C,{children:[s(Je,{...e.heading,beside:x,childre\
n:[f&&!Wn(l)&&s(yi,{queue:t,log:n,original:f,refusal:r}),b&&b!=="finished"&&\
s(gi,{queue:t,list:b,offset:o,refusal:r})]}),s(G,{of:l,what:"this job"}),s(o\
r,{reason:r}),d&&b!=="finished"&&s(Oy,{...d}),t.events==null?s(ii,{queue:t,r\
efusal:r}):s(Ny,{history:p}),s("div",{class:"pair",children:[(d??f)&&s(re,{i\
d:"value",title:"Value",tools:N,children:[s(G,{of:u,what:"the value"}),f&&s(\
ts,{record:f,path:a})]}),!Wn(p)&&(M||T?.result)&&s(zf,{queue:t,job:f,last:T}\
)]})]})}function Ry(e,t,n){let o=async(i,l)=>{let a=l?.next??void 0,u=l&&a!=\
=void 0?[...l.events]:[];for(let d=Cy;;d-=1){let f=V([...eo(e,t),"history"],\
{id:e.id,from:a}),{next:p,...b}=await i.json(f);if(u.push(...b.events),p===n\
ull||d===1)return{events:u,next:p};a=p}},r={everyMs:15e3,isPaused:e.events==\
null};return J([e.events,n?.state,n?.attempt].join(),o,r)}function Oy({state\
:e,attempt:t,atMs:n,worker:o,priority:r,progress:i,error:l}){let a=[[e==="de\
ad"?"Died":"Due",ge(n,Ot)],[e==="active"?"Attempt":"Failed attempts",k(t)]];\
return o!==void 0&&a.push(["Worker",S(o)]),r!==void 0&&a.push(["Priority",r]\
),i!==void 0&&a.push(["Progress",s("code",{children:S(JSON.stringify(i))})])\
,l!==null&&a.push(["Last error",s(hi,{text:l})]),s(re,{id:"state",title:"Sta\
te",children:s("div",{class:"card-body",children:s(Pe,{as:"list",facts:a})})\
})}function Ny({history:e}){let t=e.value?.events.map((o,r,i)=>({...o,...ri(\
o,i[r-1]),at:r})),n=t&&Fr(t);return s(re,{id:"attempts",title:"Attempts",chi\
ldren:[s(G,{of:e,what:"the attempts"}),s(et,{title:"Attempts",columns:[{titl\
e:"Attempt",kind:"tight",cell:({attempt:o,outcome:r})=>s(C,{children:[k(o),"\
 ",s(ui,{word:r})]})},{title:"Ended",kind:"tight",cell:({endedAtMs:o})=>Ot(o\
)},{title:"Waited",kind:"number",cell:({waitMs:o})=>ge(o,He)},{title:"Ran",k\
ind:"number",cell:({runMs:o})=>ge(o,He)},{title:"Worker",cell:({worker:o="\\\
u2013"})=>S(o)},{title:"Error",kind:"wide",cell:({error:o})=>o&&s(hi,{text:o\
})}],rows:n?.rows,hasFailed:e.problem!==void 0,idOf:({at:o})=>o,empty:"This \
job has no events. An attempt gets one when it ends, if events are on by the\
n."}),e.value?.next!=null&&s("p",{class:"notice plain",children:"Still looki\
ng for more events."}),n?.foot]})}function wr(e){let{name:t,partitions:n}=e.\
log,o=rt(t);return n===void 0&&o===t?null:s("p",{class:"notice plain partiti\
on",children:[s("strong",{children:["Partition ",st(t)," ",n!==void 0&&\`of \
\${k(n)}\`]})," ","of the topic ",s("a",{href:H(["topics",o]),children:S(o)}\
),". ",e.children]})}function Bf(e){let{log:t,cursors:n}=e;return s(C,{child\
ren:[s(G,{of:n,what:"the cursors"}),s(_t,{title:"Cursors",columns:[{title:"N\
ame",cell:r=>s(Ly,{...r}),rank:({name:r,group:i})=>i??r},{title:"Status",kin\
d:"wide",cell:r=>s(tn,{of:Zs(r,t.rate)})},{title:"Offset",kind:"number",cell\
:({offset:r})=>s("a",{href:H(["logs",t.name],{from:r}),children:k(r)}),rank:\
({offset:r})=>r},{title:"Lag",kind:"number",cell:r=>s(rr,{...r}),rank:({lag:\
r})=>r},{title:"Holder",cell:({holder:r})=>S(r??"\\u2013")},{title:"Last mov\
ed",kind:"tight",cell:({movedAt:r})=>s(wt,{at:r})},{title:"Actions",kind:"ac\
tions",cell:r=>s(Dy,{...e,cursor:r})}],rows:n.value,hasFailed:n.problem!==vo\
id 0,idOf:({id:r})=>r,textOf:({name:r,group:i,holder:l})=>\`\${i??r} \${l??"\
"}\`,order:"Lag",empty:"This log has no cursors. A cursor appears when a con\
sumer first commits."})]})}function Ly({name:e,group:t}){return t===void 0?s\
(C,{children:S(e)}):s(C,{children:[s("a",{href:H(["groups",t]),children:S(t)\
})," ",s("span",{class:"sub",children:"Kafka group"})]})}function Dy({log:e,\
refusal:t,cursor:n}){let o=S(n.group??n.name),r=async a=>{let u=Number(fe(a,\
"offset")),d=JSON.stringify({offset:u,reset:!0,id:n.id,logId:e.id});return a\
wait Ue(V(["logs",e.name,"cursors",n.name]),{method:"PUT",body:d}),\`The cur\
sor \${o} is at offset \${k(u)} now.\`},i=n.holder===null?void 0:"A consumer\
 holds this cursor. Stop it first.",l=s(jy,{log:e,cursor:n});return s(ve,{re\
fusal:t??i,label:\`Reset \${o}\`,form:{title:\`Reset the cursor \${o}?\`,bod\
y:l,verb:"Reset",submit:r},children:"Reset"})}function jy(e){let{startOffset\
:t}=e.log,{offset:n,lag:o,deleted:r=0}=e.cursor,i=Math.max(e.log.endOffset,n\
+r+o),[l,a]=oe(String(n));return s(C,{children:[s("p",{children:["It is at o\
ffset ",k(n),". If you move it back, its reader gets records again. If you m\
ove it forward, its reader skips records."]}),s("p",{children:"Stop its cons\
umers first. A running Kafka consumer would overwrite the new offset."}),s(w\
r,{log:e.log,children:"The other partitions stay as they are."}),s("label",{\
children:["New offset",s("input",{name:"offset",type:"number",required:!0,mi\
n:t,max:i,value:l,onInput:u=>a(u.currentTarget.value)})]}),s("div",{class:"r\
ow",children:[s("button",{type:"button",onClick:()=>a(String(t)),children:["\
Start: ",k(t)]}),s("button",{type:"button",onClick:()=>a(String(i)),children\
:["End: ",k(i)]})]})]})}var Ay=[{title:"Offset",kind:"tight",cell:({offset:e\
})=>s("a",{href:ne({record:e}),"aria-label":\`Read offset \${e}\`,children:k\
(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>s(wt,{at:e})},{title\
:"Key",cell:e=>s(Co,{record:e})},{title:"Value",kind:"wide",cell:e=>s(Cn,{re\
cord:e})}];function Gf({log:e}){let{from:t="",key:n="",record:o=""}=te.value\
.query,r=t==="",i=\`\${t} \${n}\`,[l,a]=oe(void 0);Sn(()=>a(void 0),[i]);let\
 u=l===i,d=J(i,r?Iu(e,n):Fu(e,t,n),r?{everyMs:500,everyMsMax:3e3,isPaused:u}\
:{everyMs:1/0}),{value:f,problem:p}=d,b=u?"Paused":f&&!p?"Live":"Connecting"\
,y=cn(o),x=r&&s(C,{children:[s(Oe,{tone:b==="Live"?"good":"plain",children:b\
}),s("button",{type:"button",onClick:()=>a(u?void 0:i),children:u?"Resume":"\
Pause"})]}),T=r?f?.records.at(-1)?.offset:void 0;return s("div",{class:y===v\
oid 0?"split":"split open",children:[y!==void 0&&s(di,{log:e,offset:y}),s(re\
,{id:"records",title:r?"Newest records":"Records",tools:x,children:[s("div",\
{class:"toolbar",children:[s(Fy,{}),s(Ey,{log:e,page:f})]}),s(G,{of:d,what:"\
the records"}),p?.code==="keys-not-kept"&&s("p",{class:"card-body",children:\
s("a",{href:H(["logs",e.name],{tab:"search",key:n}),children:"Search without\
 an index"})}),s(et,{title:r?"Records, newest first":"Records, oldest first"\
,columns:Ay,rows:r?f?.records.toReversed():f?.records,idOf:({offset:M})=>M,c\
hosenId:y,empty:r?$y(e,n):"There are no records on this page.",hasFailed:p!=\
=void 0})]}),s(sr,{text:T===void 0?"":\`Newest offset: \${T}.\`,everyMs:2e4}\
)]})}function $y(e,t){let{startOffset:n,endOffset:o}=e;return t===""||n===o?\
"There are no records yet.":\`None of \${Ms([e])}\${he(o-n,"record")} has th\
is key.\`}function Ey(e){let{from:t="",key:n=""}=te.value.query,{log:o,page:\
r}=e,i=r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),l=\`before:\$\
{i}\`,a=r?.next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r?.startOffs\
et??0);return s("nav",{class:"row","aria-label":"Pages of records",children:\
[n!==""&&s(Ne,{to:ne({key:"",from:""}),children:["Clear key ",S(n,30)]}),s(N\
e,{to:t!=="earliest"&&ne({from:"earliest"}),children:"Oldest"}),s(Ne,{to:n==\
=""&&u&&ne({from:l}),children:"Older"}),s(Ne,{to:t!==""&&a<o.endOffset&&ne({\
from:a}),children:"Newer"}),s(Ne,{to:t!==""&&ne({from:""}),children:"Follow"\
})]})}function Vy(e,t){if(e==="Key")return ne({key:t,from:"",record:""});if(\
e==="Offset"){let o=cn(t);return o===void 0?void 0:ne({key:"",from:o,record:\
o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))return ne({from:\`timest\
amp:\${n.toISOString()}\`,record:""})}function Fy(){let[e,t]=oe(te.value.que\
ry.key?"Key":"Offset"),[n,o]=oe(!1),r=l=>{let a=Vy(e,fe(l,"place"));o(a===vo\
id 0),a!==void 0&&Xe(a)},i={name:"place","aria-label":e,"aria-invalid":n};re\
turn s("form",{class:"row",autocomplete:"off",onSubmit:l=>{l.preventDefault(\
),r(l.currentTarget)},children:[s("select",{"aria-label":"Jump to",value:e,o\
nChange:l=>{t(l.currentTarget.value),o(!1)},children:["Offset","Time","Key"]\
.map(l=>s("option",{value:l,children:l}))}),e==="Time"?s("input",{...i,type:\
"datetime-local",step:1},e):s("input",{...i,type:"text",placeholder:e==="Key\
"?"order-7":"0"},e),e==="Time"&&s("span",{class:"note",children:zt}),s("butt\
on",{type:"submit",children:"Go"}),n&&s("p",{class:"fault",role:"alert",chil\
dren:e==="Time"?"Enter a day and a time.":"An offset is a whole number from \
0."})]})}var Uf={pending:["warn","Some member still has the records"],"value\
s-removed":["plain","Only the tombstone still has the key"],done:["good","No\
 member has the key or its records"]},Iy=[{title:"Offset",kind:"tight",cell:\
({offset:e})=>k(e),rank:e=>e.offset},{title:"Started",kind:"tight",cell:({st\
artedAt:e})=>s(wt,{at:e})},{title:"State",kind:"long",cell:({state:e})=>s(C,\
{children:[s(Oe,{tone:Uf[e][0],children:e}),s("span",{class:"sub",children:U\
f[e][1]})]})},{title:"Waits for",kind:"long",cell:({waitsFor:e,unseenBy:t})=\
>s(C,{children:[S(e.join("; "),1e3)||"\\u2013",t&&s("span",{class:"sub",chil\
dren:["Not yet seen by ",S(t.join(", "),1e3)]})]})}];function Kf(e){let{log:\
t,refusal:n}=e,o=J(t.name,async i=>qy(i,t),{isPaused:n!==void 0}),r=\`\${he(\
t.erasing??0,"erasure")} under way.\`;return s(C,{children:[s(Hy,{...e}),s(G\
,{of:o,what:"the erasures"}),s(_t,{title:"Erasures",columns:Iy,rows:n===void\
 0?o.value:[],hasFailed:o.problem!==void 0,idOf:({offset:i})=>i,textOf:({off\
set:i,state:l})=>\`\${i} \${l}\`,order:"Offset",empty:n===void 0?"No key has\
 been erased.":\`\${r} \${n}\`})]})}async function qy(e,{name:t,id:n}){let o\
=[];for(let r=0;r!==null;){let i=V(["logs",t,"erasures"],{logId:n,from:r,isP\
assive:"true"}),l=await e.json(i);o.push(...l.erasures),r=l.next}return o}fu\
nction Hy({log:e,partitions:t,refusal:n}){let{name:o,id:r,keys:i=!1,tombston\
eMs:l=Uo.tombstoneMs}=e,[a,u]=oe(""),[d,f]=oe(""),p=async()=>{let M=JSON.str\
ingify({key:a,logId:r,...d!==""&&{encoding:d}}),N=await Ue(V(["logs",o,"eras\
ures"]),{method:"POST",body:M});return u(""),\`Started the erasure \${k(Re(a\
wait N.text()).offset)}.\`},b=t.length===1?"":\`all \${k(t.length)} partitio\
ns of \`,y=\`"\${S(a,500)}"\`,x=s(C,{children:[s("p",{children:["This remove\
s all records of the key ",s("code",{class:"exact",children:y})," from"," ",\
b+S(o),", on every member. You can't undo it."]}),s("p",{class:"note",childr\
en:["A tombstone with the key stays for ",fn(l),". Backups aren't changed."]\
})]}),T=i?void 0:"Turn on the index by key in the settings first.";return s(\
re,{id:"erase",title:"Erase a key",children:s("div",{class:"card-body",child\
ren:[s("p",{class:"note",children:["An erasure permanently removes all recor\
ds that a key has so far. ",T]}),s("div",{class:"row",children:[s("input",{t\
ype:"text","aria-label":"Key to erase",placeholder:"Key",spellcheck:!1,autoc\
apitalize:"off",autocomplete:"off",value:a,onInput:M=>u(M.currentTarget.valu\
e)}),s("select",{"aria-label":"Form of the key",onChange:M=>f(M.currentTarge\
t.value),children:[s("option",{value:"",children:"text"}),s("option",{value:\
"base64",children:"bytes in base64"})]}),s(ve,{change:p,refusal:n??T??(a==="\
"?"Type a key first.":void 0),question:{title:\`Erase a key in \${S(o)}?\`,b\
ody:x,verb:"Erase",name:o},isDangerous:!0,children:"Erase the key"})]})]})})\
}function bi({name:e}){let t=vr(e),n=vt(e,"admin"),o=t.value?.logs??[],[r]=o\
;if(r===void 0)return s(G,{of:t,what:"compaction and erasures"});let i=o.som\
e(({compact:l,erasing:a})=>(l??a)!==void 0);return s(C,{children:[s(lf,{log:\
r,partitions:o,refusal:n}),s(Kf,{log:r,partitions:o,refusal:n}),i&&s(vc,{cod\
es:["compaction-behind","compaction-with-retention","erasure-stuck","erasure\
s-refused"]})]})}var Yf={records:1e4,characters:32*2**20},vi=class{logCount;\
hasHoles;searched=0;matchCount=0;mayLackKeys=!1;matches=[];#t=0;#e;#n;#o;con\
structor(t,n,o){let{contains:r,key:i,since:l,until:a}=n,u=l===""?"earliest":\
\`timestamp:\${l}\`,d=a===""?"":\`timestamp:\${a}\`;this.logCount=t.length,t\
his.hasHoles=t.some(en),this.#e=t.map(f=>({log:f,from:u,to:d})),this.#n={con\
tains:r,key:i,scan:"true"},this.#o=o}get isDone(){return this.#e.length===0}\
get isFull(){return this.matches.length>=Yf.records||this.#t>=Yf.characters}\
get total(){let t=({log:n,from:o,to:r})=>(typeof r=="number"?r:n.endOffset)-\
(typeof o=="number"?o:n.startOffset);return this.searched+le(this.#e,n=>Math\
.max(0,t(n)))}dropMatches(){this.matches=[],this.#t=0}async run(t,n){for(let\
[o]=this.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=await this.#r(o,t);i\
f(t.aborted)return;this.#s(o,r),n()}}async#r({log:t,from:n,to:o},r){try{retu\
rn await this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){if(i.code!=="offset-\
trimmed")throw i;return this.#o(t,{...this.#n,from:"earliest",to:o},r)}}#s({\
log:t,to:n},o){let{records:r,next:i,from:l,to:a,keysMayBeMissing:u}=go(o);if\
(i===null||l===void 0||a===void 0)throw new Error("it doesn't say how far th\
e search has come");let d=wu(o),f=r.map((p,b)=>({log:t,record:p,text:d[b]??"\
"}));f.length>0&&(this.matches=[...this.matches,...f].sort(Jy)),this.matchCo\
unt+=f.length,this.#t+=le(d,({length:p})=>p),this.searched+=Math.min(i,a)-l,\
this.mayLackKeys||=u===!0,this.#e.shift(),i<a&&this.#e.push({log:t,from:i,to\
:t.compact===!0?n:a})}lines(){return this.matches.map(({log:t,text:n})=>\`{\$\
{this.logCount>1?\`"partition":\${st(t.name)},\`:""}\${n.slice(1)}
\`)}};function Jy(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||st(e.log.name\
)-st(t.log.name)}function wi({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=te.value.query,l={contains:t,key:n,since:o,until:r},a=\
JSON.stringify(l),[u,d]=oe(0);return s(C,{children:[s(re,{id:"search",title:\
"Search",children:s(Wy,{criteria:l,onStart:p=>{let b=zy(p),y=Object.values(b\
).join("")==="";Xe(H(te.value.path,{tab:"search",...b,all:y?1:""})),d(u+1)}}\
)}),t+n+o+r+i!==""&&s(By,{logs:e,criteria:l},\`\${u} \${a}\`)]})}function zy\
(e){let t=r=>fe(e,r)&&new Date(fe(e,r)).toISOString(),[n,o]=[fe(e,"contains"\
),fe(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fu\
nction Wy(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text"\
,spellcheck:!1,autocapitalize:"off"},l={type:"datetime-local",step:1,max:"99\
99-12-31T23:59"},a=u=>u&&Ot(Date.parse(u)).replace(" ","T").slice(0,19);retu\
rn s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefa\
ult(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",childr\
en:[s("label",{children:["Text in the value",s("input",{name:"contains",...i\
,defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i\
,defaultValue:n},n)]}),s("label",{children:["Appended from (",zt,")",s("inpu\
t",{name:"since",...l,defaultValue:a(o)},o)]}),s("label",{children:["Appende\
d before (",zt,")",s("input",{name:"until",...l,defaultValue:a(r)},r)]})]}),\
s("div",{class:"row",children:[s("button",{type:"submit",class:"primary",chi\
ldren:"Search"}),s("span",{class:"note",children:"Every field is optional. U\
pper and lower case differ."})]})]})}function Qy({logs:e,criteria:t}){let n=\
Ht(()=>new vi(e,t,async(d,f,p)=>(await it(Er(d,f),{signal:p})).text()),[]),[\
o,r]=oe(!0),[i,l]=oe(void 0),[,a]=oe({});Ke(()=>{if(!o)return;let d=new Abor\
tController,f=p=>{d.signal.aborted||(l(p),r(!1))};return l(void 0),n.run(d.s\
ignal,()=>a({})).then(()=>f(),p=>f(ht(p))),()=>d.abort()},[o]);let u=()=>{!o\
&&n.isFull&&n.dropMatches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,pr\
oblem:i,toggle:u}}function By(e){let{logs:t}=e,{search:n,isRunning:o,problem\
:r,toggle:i}=Qy(e),{record:l="",partition:a=""}=te.value.query,u=cn(l),d=t.f\
ind(({name:T})=>st(T)===Number(a))??t[0],{rows:f,foot:p}=Fr(n.matches),b=Gy(\
n,o,t[0]),y=n.isFull?"Drop these and continue":"Continue",x=s(C,{children:[!\
n.isDone&&s("button",{type:"button",onClick:i,children:o?"Stop":y}),f.length\
>0&&s("button",{type:"button",onClick:()=>Ky(n,t[0]?.name??""),children:["Do\
wnload ",he(n.matches.length,"record")]})]});return s("div",{class:u===void \
0?"split":"split open",children:[u!==void 0&&d&&s(di,{log:d,offset:u}),s(re,\
{id:"matches",title:"Matches",tools:x,children:[s("div",{class:"card-body",c\
hildren:[s("p",{id:"progress",children:b}),!n.isDone&&s("progress",{"aria-la\
bel":"Searched records",value:n.searched,max:n.total}),n.mayLackKeys&&s("p",\
{class:"notice warn",children:"The log is compacted, so keys with a later re\
cord may be missing."}),r&&s("p",{class:"notice warn",role:"alert",children:\
[s("strong",{children:"The search has failed."})," ",S(r.message,500)]})]}),\
f.length>0&&s(et,{title:"Matches, oldest first",columns:Uy(n.logCount>1),row\
s:f,idOf:T=>\`\${T.log.name} \${T.record.offset}\`,chosenId:\`\${d?.name??""\
} \${l}\`,empty:""}),p]}),s(sr,{text:b,everyMs:5e3})]})}function Gy(e,t,n){l\
et{searched:o,total:r,matchCount:i,matches:l,logCount:a}=e,u=n?.partitions==\
=void 0?"":\` in partition \${st(n.name)}\`,d=a>1?\` in all \${k(a)} partiti\
ons\`:u,f=\`\${he(r,e.hasHoles?"offset":"record")}\${d}\`,p=i>1?"match":"mat\
ches",b=i-l.length,y=b>0?\` The page has dropped \${k(b)} of the matches.\`:\
"";if(e.isDone&&r===0)return\`There are no records to search\${d}.\`;if(e.is\
Done)return\`\${i===0?"None":k(i)} of \${f} \${p}.\${y}\`;let x=t?"Searched"\
:"Stopped after",T=e.isFull?" The page can't hold more.":"",M=\`\${k(i)} fou\
nd so far.\`;return\`\${x} \${k(o)} of \${f}. \${M}\${y}\${T}\`}function Uy(\
e){return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o}})=>{le\
t r=e?st(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;return s("a"\
,{href:ne({record:o,partition:r}),"aria-label":\`Read offset \${o}\${i}\`,ch\
ildren:k(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(wt,{at:n.tim\
estamp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>st(n.name)}\
]:[],{title:"Key",cell:({record:n})=>s(Co,{record:n})},{title:"Value",kind:"\
wide",cell:({record:n})=>s(Cn,{record:n})}]}function Ky(e,t){let n=document.\
createElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{type:"appl\
ication/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click(),Ge.se\
tTimer(6e4,()=>URL.revokeObjectURL(n.href))}function Zf({name:e}){let t=V(["\
logs",e]),n=J(t,async(u,d)=>er([await u.json(t)],d)),o=vt(e),r=n.problem?.co\
de==="unknown-log",i=n.value?.logs[0],l=r?void 0:i,a=te.value.query.append!=\
=void 0;return s(C,{children:[s(Je,{title:e,above:[["Logs",H([])]],children:\
l&&s("a",{class:"button primary",href:ne({append:a?"":1}),"aria-expanded":a,\
children:"Append a record"})}),s(G,{of:r?{problem:n.problem}:n,what:"this lo\
g"}),l&&s(wr,{log:l,children:Yy(e)}),l&&s(Zy,{log:l}),s(or,{reason:o}),a&&i&\
&s(Vf,{log:i,refusal:o}),l&&s(Xy,{log:l,refusal:o},l.id)]})}function Yy(e){l\
et{tab:t}=te.value.query;return t==="settings"?"The settings belong to the w\
hole topic.":t==="removal"&&rt(e)===e?"This tab covers the whole topic.":"Th\
is page covers only this partition."}function Zy({log:e}){let{indexedOffset:\
t,endOffset:n}=e;return t===void 0?null:s(dn,{children:s("p",{id:"indexing",\
class:"notice plain",children:[s("strong",{children:"This node is still buil\
ding the index by key."})," It has reached offset"," ",k(t)," of ",k(n),"."]\
})})}function Xy(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=J(n,\
async f=>f.list(["logs",n,"cursors"])),l=Xr(n),a=te.value.query.tab,u=["sear\
ch","cursors","queues","schedules","removal","settings"].find(f=>f===a)??"re\
cords",d=i.value?.length?Math.max(...i.value.map(f=>f.lag)):void 0;return s(\
C,{children:[s(Pe,{as:"tiles",facts:[["Records/s",ge(t.rate,Jt)],[Go(en(t)),\
k(r-o)],["Size",Ye(t.bytes)],["Start offset",k(o)],["End offset",k(r)],["Lar\
gest lag",ge(d,k)]]}),s(Bn,{current:u,tabs:[["records","Records"],["search",\
"Search"],["cursors","Cursors",ge(i.value?.length,k)],["queues","Queues",ge(\
l.value?.length,k)],["schedules","Schedules"],["removal","Compact and erase"\
],["settings","Settings"]]}),u==="records"&&s(Gf,{log:t}),u==="search"&&s(wi\
,{logs:[t]}),u==="cursors"&&s(Bf,{...e,cursors:i}),u==="queues"&&s(ea,{queue\
s:l,tools:s(li,{log:t,logs:[]})}),u==="schedules"&&s(As,{...e}),u==="removal\
"&&s(bi,{name:n}),u==="settings"&&s(ni,{topic:rt(n)})]})}var eb=5,tb=3,nb=/[\
\\d@/"']/;function Xf(e){let t=e.map(r=>Po(r).error??""),n=new Map;for(let r\
 of t){let[i=""]=r.trim().split(/[\\r\\n]/,1),l=i.split(" ").map(a=>nb.test(\
a)?"":a).join(" ");n.set(l,(n.get(l)??new Set).add(i))}let o=[...n.values()]\
.flatMap(([...r])=>r.length>tb&&ob(r)||r);return[...new Set(o)].filter(r=>r!\
=="").map(r=>({text:r,count:e.filter(i=>Df(i,r)).length})).sort((r,i)=>i.cou\
nt-r.count).slice(0,eb)}function ob(e){let[t=[],...n]=e.map(o=>o.split(" "))\
;return t.map((o,r)=>n.every(i=>i[r]===o)?o:\`
\`).join(" ").split(\`
\`).map(o=>o.trim()).reduce((o,r)=>r.length>o.length?r:o)}var ma={type:"text\
",spellcheck:!1,autocapitalize:"off"},_i={from:"",retriesFrom:""},em=500;asy\
nc function rb(e,{log:t,name:n,id:o},r){let i=async(u,d={})=>e.json(V(["logs\
",t,"queues",n,u],{id:o,key:r,...d})),l=\`No job has the key \${r}.\`,a;try{\
({jobs:a}=await i("jobs"))}catch(u){if(ht(u).code!=="keys-not-kept")throw u;\
let d=await Promise.all(os.map(async f=>i(f,{limit:em})));if(d.some(({next:f\
})=>f!==null))throw u;a=d.flatMap(f=>f.jobs),l=\`No unfinished job has the k\
ey \${r}. Finding others needs an index by key.\`}if(a.length===0)throw new \
St({detail:l,code:"page"});return Math.max(...a.map(({offset:u})=>u))}functi\
on tm({queue:e}){return s("form",{class:"joined",autocomplete:"off",onSubmit\
:t=>{t.preventDefault();let n=fe(t.currentTarget,"job"),o=n.trim().replace(/\
^"(.+)"$/,"$1");Ds(async r=>H(eo(e,cn(n)??await rb(r,e,o))))},children:[s("i\
nput",{name:"job",...ma,required:!0,size:12,pattern:".*\\\\S.*",title:'If th\
e key is a number, put it in quotes: "1042"',"aria-label":"Offset or key of \
a job",placeholder:"Offset or key"}),s("button",{type:"submit",children:"Ope\
n job"})]})}function nm({hasError:e}){let{key:t="",error:n=""}=te.value.quer\
y;return s("form",{class:"row",role:"search",autocomplete:"off",onSubmit:o=>\
{let r=o.currentTarget;o.preventDefault(),Xe(ne({key:fe(r,"key"),error:fe(r,\
"error"),..._i}))},children:[s("input",{name:"key",...ma,"aria-label":"Only \
jobs with this key",placeholder:"Key",defaultValue:t},\`key \${t}\`),e&&s("i\
nput",{name:"error",...ma,"aria-label":"Only jobs whose error contains this \
text",placeholder:"Error contains",defaultValue:n},\`error \${n}\`),s("butto\
n",{type:"submit",children:"Filter"}),t!==""&&s(Ne,{to:ne({key:"",..._i}),ch\
ildren:"All keys"}),e&&n!==""&&s(Ne,{to:ne({error:"",..._i}),children:"All e\
rrors"})]})}function om({queue:e}){let{key:t,error:n}=te.value.query,o={id:e\
.id,key:t,limit:em},r=V(["logs",e.log,"queues",e.name,"dead"],o),{value:i}=J\
(\`\${r} \${e.dead>0}\`,async l=>{let{jobs:a,next:u}=await l.json(r);return{\
kinds:Xf(a.map(({error:f})=>f??"")),among:u!==null&&\` of the first \${he(a.\
length,"job")}\`}},{everyMs:1e4,everyMsMax:12e4});return s("nav",{id:"errors\
",class:"row","aria-label":"Frequent errors",children:[s("span",{class:"note\
",children:["Frequent errors",i?.among,i?.kinds.length===0&&": none"]}),i?.k\
inds.map(({text:l,count:a})=>s("a",{class:"button",href:ne({error:l,..._i}),\
"aria-current":l===n?"true":void 0,children:[s("code",{children:[S(l,80),l.l\
ength>80&&"\\u2026"]})," ",s("span",{class:"count",children:k(a)})]}))]})}va\
r sb=[["Waiting","blue"],["Active","green"],["Delayed","amber"],["Dead","red\
"]];function ib(e,t){let n=t?.queue.id===e.id?t:void 0,o=Ge.wallNow(),{waiti\
ng:r,active:i,delayed:l,dead:a,done:u}=e,d=jr(u-(n?.queue.done??0),o-(n?.rat\
es.at(-1)?.atMs??o));return{queue:e,jobs:yo(n?.jobs,{atMs:o,values:[r,i,l,a]\
}),rates:yo(n?.rates,{atMs:o,values:[d]})}}function rm({log:e,name:t}){let n\
=V(["logs",e,"queues",t]),o=J(n,async(y,x)=>ib(await y.json(n),x)),r=V(["log\
s",e]),i=J(r,async y=>y.json(r),{everyMs:1e4}),l=i.value,a=vt(e),u=o.problem\
?.code.startsWith("unknown-")===!0,d=u||Wn(i)?void 0:o.value,f=d?.queue,p=as\
ync()=>{let y=JSON.stringify({id:f?.id,paused:!f?.paused});return await Ue(n\
,{method:"PUT",body:y}),f?.paused?"The queue runs again.":"The queue is paus\
ed. Active jobs finish."},b=[["Queues",H(["queues"])],[e,H(["logs",e],{tab:"\
queues"})]];return s(C,{children:[s(Je,{title:t,above:b,beside:f&&s(tn,{of:Y\
r(f)}),children:[f&&s(tm,{queue:f}),f&&s(ve,{change:p,refusal:a,children:f.p\
aused?"Resume":"Pause"}),f&&l&&s(yi,{queue:f,log:l,refusal:a})]}),s(G,{of:u?\
{problem:o.problem}:o,what:"this queue"}),f&&l&&s(wr,{log:l,children:"This q\
ueue gets no records of the others."}),f?.counting&&s(dn,{children:s("p",{id\
:"counting",class:"notice plain",children:[s("strong",{children:"The leader \
is still counting."})," Until it has finished, some delayed jobs count as wa\
iting."]})}),Wn(i)&&s(tr,{}),s(or,{reason:a}),d&&s(lb,{...d,log:l,refusal:a}\
,f?.id)]})}function lb(e){let{queue:t,log:n,refusal:o}=e,{tab:r,key:i,period\
:l}=te.value.query,a=[...os,"finished","workers","schedules","settings"].fin\
d(f=>f===r)??"dead",u=os.find(f=>f===a),d=t.waiting===0?"\\u2013":He(t.oldes\
tMs);return s(C,{children:[s(Pe,{as:"tiles",facts:[...Xl([t]).slice(0,-1),["\
Oldest waiting",d]]}),t.events==null&&s(ii,{...e}),s(Bn,{current:a,kept:{key\
:i,period:l},tabs:[["dead","Dead",k(t.dead)],["delayed","Delayed",k(t.delaye\
d)],["waiting","Waiting",k(t.waiting)],["active","Active",k(t.active)],["fin\
ished","Finished"],["workers","Workers",k(t.workers.length)],["schedules","S\
chedules"],["settings","Settings"]]}),u&&s(nm,{hasError:u==="dead"}),u==="de\
ad"&&s(om,{queue:t}),u==="delayed"&&s(If,{queue:t,refusal:o}),u&&u!=="delaye\
d"&&s(ns,{queue:t,list:u,refusal:o}),a==="finished"&&s(Hf,{queue:t}),a==="wo\
rkers"&&s(re,{title:"Workers",children:s(et,{title:"Workers",columns:[{title\
:"Name",cell:({name:f})=>S(f)},{title:"Active jobs",kind:"number",cell:({act\
ive:f})=>k(f)}],rows:t.workers.map((f,p)=>({...f,at:p})),idOf:({at:f})=>f,em\
pty:"No worker is connected."})}),a==="schedules"&&n&&s(As,{log:n,refusal:o}\
),a==="settings"&&s(_f,{queue:t,refusal:o}),s("div",{class:"pair",children:[\
s(hn,{title:"Jobs",lines:sb,points:e.jobs,format:Jt}),s(hn,{title:"Done",lin\
es:[["Jobs/s","green"]],points:e.rates,format:Jt})]}),t.events!=null&&s(yf,{\
queue:t,log:t.events})]})}var sm=({startOffset:e,endOffset:t})=>t-e,ab=[["Re\
cords/s",({rate:e})=>e??0,Jt],["Records",sm,Ss],["Size",({bytes:e})=>e,Ye],[\
"Start offset",({startOffset:e})=>e,k],["End offset",({endOffset:e})=>e,k]],\
ub=[{title:"Name",cell:({name:e})=>s(C,{children:[s("a",{href:H(["logs",e]),\
children:["Partition ",st(e)]}),s("span",{class:"sub",children:S(e)})]}),ran\
k:({name:e})=>e},...ab.map(([e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o)\
,en(o)),rank:t}))];function im({name:e}){let t=vr(e),n=t.problem?.code==="un\
known-log",o=n?void 0:t.value?.logs;return s(C,{children:[s(Je,{title:e,abov\
e:[["Logs",H([])]],beside:o&&s(Oe,{children:["Topic with ",he(o.length,"part\
ition")]})}),s(G,{of:n?{problem:t.problem}:t,what:"this topic"}),o&&s(cb,{na\
me:e,logs:o},o[0]?.id)]})}function cb({name:e,logs:t}){let n=oa(e),o=te.valu\
e.query.tab,r=["search","groups","removal","settings"].find(u=>u===o)??"part\
itions",i=t[0]?.rate===null?null:le(t,u=>u.rate??0),l=n.value?.flatMap(({top\
ics:u})=>u.filter(({topic:d})=>d===e)),a=l?.length?Math.max(...l.map(u=>u.la\
g)):void 0;return s(C,{children:[s(Pe,{as:"tiles",facts:[["Records/s",ge(i,J\
t)],[Go(t.some(en)),k(le(t,sm))],["Size",Ye(le(t,({bytes:u})=>u))],["Partiti\
ons",k(t.length)],["Consumer groups",ge(n.value?.length,k)],["Largest lag",g\
e(a,k)]]}),s(Bn,{current:r,tabs:[["partitions","Partitions",k(t.length)],["s\
earch","Search"],["groups","Consumer groups",ge(n.value?.length,k)],["remova\
l","Compact and erase"],["settings","Settings"]]}),r==="partitions"&&s(_t,{t\
itle:"Partitions",columns:ub,rows:t,idOf:({id:u})=>u,textOf:u=>\`partition \$\
{st(u.name)} \${u.name}\`,order:"Name",empty:""}),r==="search"&&s(wi,{logs:t\
}),r==="groups"&&s(sa,{groups:n,logs:t}),r==="removal"&&s(bi,{name:e}),r==="\
settings"&&s(ni,{topic:e}),r==="settings"&&s(db,{name:e})]})}function db({na\
me:e}){let t=V(["topics",e]),{value:n}=J(t,async r=>r.json(t),{everyMs:1e4})\
,o=Object.entries(n?.config??{});return o.length===0?null:s(re,{title:"Setti\
ngs from Kafka's clients",children:s("div",{class:"card-body",children:s(Pe,\
{as:"list",facts:o.map(([r,i])=>[S(r),S(i)])})})})}function lm(e){let t=We(n\
ull);return Sn(()=>{document.title=\`\${e.server}: Token needed \\xB7 proglo\
g\`,t.current?.focus()},[e.server]),s("main",{class:"sign-in",children:s("fo\
rm",{class:"card card-body",autocomplete:"off",onSubmit:n=>{n.preventDefault\
(),Cu(fe(n.currentTarget,"token").trim())},children:[s("img",{src:"dashboard\
/icon.svg",alt:"",width:"40",height:"40"}),s("h1",{children:[e.server," need\
s a token"]}),s("p",{class:"note",id:"token-note",children:"A token is a sec\
ret from the cluster's access file. This page keeps it until you close the t\
ab."}),s("label",{children:["Token",s("input",{ref:t,name:"token",type:"pass\
word",autocomplete:"off",required:!0,"aria-invalid":e.isRefused,"aria-descri\
bedby":"token-fault token-note"})]}),e.isRefused&&s("p",{id:"token-fault",cl\
ass:"fault",children:"The node doesn't accept this token."}),s("button",{typ\
e:"submit",class:"primary",children:"Continue"})]})})}var fb=[["Logs",[],"M4\
 6h16M4 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9\
-4M3 17l9 4 9-4"],["Schedules",["schedules"],"M12 3a9 9 0 100 18 9 9 0 000-1\
8M12 7v5l3 2"],["Consumer groups",["groups"],"M9 5a3 3 0 100 6 3 3 0 000-6M3\
 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 20a6 6 0 00-3-5.2"],["Cluster",["cl\
uster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5h.1"]];function mb(){let{s\
tate:e,token:t}=Nn(jn),n=Nn(Yo);return e!=="open"?s(lm,{server:n,isRefused:e\
==="refused"}):s(pb,{server:n,hasToken:t!==""})}function pb(e){let{path:t}=N\
n(te),n=J("cluster",async u=>u.json("cluster",{timeoutMs:5e3})),o=n.value&&N\
s(n.value),r=n.problem!==void 0,i=We(null),l=t.join("/"),a=We(l);return Ke((\
)=>{let u=r?"No answer":\`\${e.server}: \${o?.title??"Connecting"}\`;documen\
t.title=S([u,...t.slice(-1),"proglog"].join(" \\xB7 ")),a.current!==l&&(a.cu\
rrent=l,i.current?.focus(),scrollTo(0,0))}),s("div",{class:r?"frame stale":"\
frame",children:[s("button",{type:"button",class:"skip",onClick:()=>i.curren\
t?.focus(),children:"Skip to the content"}),s(hb,{...e,cluster:n,verdict:o})\
,s("main",{ref:i,tabIndex:-1,children:[r&&s(dn,{children:s(yb,{cluster:n})})\
,!r&&o&&o.tone!=="good"&&l!=="cluster"&&s(dn,{children:s("p",{class:\`notice\
 \${o.tone}\`,children:[s("strong",{children:[o.title,"."]})," ",S(o.text)]}\
)}),s(gb,{status:n.value}),s(zu,{})]}),s("footer",{children:[["cluster","met\
rics","readyz?verbose","openapi.json"].map(u=>s("a",{href:u,onClick:Os,child\
ren:["/",u.replace("?verbose","")]})),s("span",{class:"note",children:["Time\
s are in ",zt]})]}),s(Gu,{}),s(sr,{text:o&&!r?\`\${o.title}. \${o.text}\`:""\
,everyMs:4e3})]})}function gb({status:e}){let{path:t}=te.value,[n,o,r,i,l,a=\
""]=t,u=J("logs",async(p,b)=>er(await p.list(["logs"]),b),{hasRates:!0,isPau\
sed:o===void 0?n==="schedules":n!=="groups"}),d=u.value?.logs??[],f=t.join("\
/");if(o===void 0){if(n===void 0||n==="logs"||n==="topics")return s(Mf,{logs\
:u});if(n==="queues")return s(kf,{logs:d});if(n==="schedules")return s(bc,{}\
);if(n==="groups")return s(Of,{logs:d});if(n==="cluster")return s(Cf,{status\
:e,logs:u})}else if(r===void 0){if(n==="logs")return s(Zf,{name:o},f);if(n==\
="topics")return s(im,{name:rt(o)},f);if(n==="groups")return s(Nf,{name:o,lo\
gs:d},f)}else if(n==="logs"&&r==="queues"&&i){if(l===void 0)return s(rm,{log\
:o,name:i},f);let p=l==="jobs"?cn(a):void 0;if(p!==void 0)return s(Qf,{log:o\
,name:i,offset:p},f)}return s(Je,{title:"There is no such page",above:[["Log\
s",H([])]]})}function hb(e){let{path:t}=te.value,{problem:n,atMs:o}=e.cluste\
r,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]),i=o===void 0?"No answ\
er":\`As of \${Dn(o)}\`;return s("header",{children:[s("a",{class:"brand",hr\
ef:H([]),children:[s("img",{src:"dashboard/icon.svg",alt:"",width:"28",heigh\
t:"28"})," proglog"]}),s("nav",{"aria-label":"Sections",children:fb.map(([l,\
a,u])=>s("a",{href:H(a),"aria-label":l==="Schedules"?"Schedules of all logs"\
:void 0,"aria-current":a[0]===r?"page":void 0,children:[s("svg",{viewBox:"0 \
0 24 24","aria-hidden":"true",children:s("path",{d:u})}),l]}))}),s("div",{cl\
ass:"server",children:[s("span",{id:"server",children:e.server}),s("span",{i\
d:"health",children:n===void 0?s(Oe,{tone:e.verdict?.tone??"plain",children:\
e.verdict?\`Cluster: \${e.verdict.title}\`:"Connecting"}):s(Oe,{tone:"bad",c\
hildren:i})}),e.hasToken&&s("button",{type:"button",onClick:Tu,children:"For\
get the token"})]})]})}function yb({cluster:{atMs:e,problem:t}}){return s("d\
iv",{class:"notice bad banner",role:"alert",children:[s("p",{children:[s("st\
rong",{children:e===void 0?"No answer.":"Connection lost."})," ",S(t?.messag\
e??"",500)," The page keeps asking."," ",e!==void 0&&\`It shows data from \$\
{Dn(e)}.\`]}),s("button",{type:"button",onClick:bo,children:"Retry now"})]})\
}nu(s(mb,{}),document.getElementById("app")??document.body);
`,
};
