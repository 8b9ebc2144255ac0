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
.wide,.number,.tight,.actions){min-width:112px}#verdict+.tiles{display:flex;\
flex-wrap:wrap}#verdict+.tiles>div{flex:auto}}@media(max-width:1099px){.fram\
e{display:flex;flex-direction:column;background:none}header{position:static;\
flex-flow:row wrap;align-items:center;gap:10px 16px;height:auto;padding:10px\
 6px}header nav{display:flex}.server{display:flex;flex-wrap:wrap;align-items\
:center;margin:0 0 0 auto}main{flex:1;padding:16px 12px 0}.tiles{grid-templa\
te-columns:repeat(3,minmax(0,1fr))}}@media(max-width:860px){table,thead,tbod\
y{display:block}tr{display:grid;grid-auto-flow:dense;grid-template-columns:r\
epeat(3,minmax(0,1fr));gap:8px 12px;padding:12px 16px;border-top:1px solid v\
ar(--line)}.card tr>*{width:auto;padding:0;border:0;text-align:left;white-sp\
ace:normal}thead tr{display:flex;flex-wrap:wrap;background:var(--soft)}thead\
 th:not(.sorts),thead:not(:has(.sorts)){display:none}tbody th,td.wide,td.lon\
g,td.actions{grid-column:1 / -1}th.tight{grid-column:auto;align-self:center}\
td.tight,td:not([class]):has(code){grid-column:span 2}td:not(.wide,.actions)\
:before{content:attr(data-title);display:block;color:var(--muted);font-size:\
11.5px}td button{min-height:34px}}@media(max-width:600px){header nav{order:1\
;flex-wrap:wrap;width:100%}header nav a{flex:1 1 auto;justify-content:center\
;gap:6px;padding-inline:2px;font-size:13px;white-space:nowrap}header nav svg\
{display:none}.tiles{gap:8px}.tiles>div{align-content:space-between;padding:\
8px 10px}.tiles dt{font-size:12px}.tiles dd{font-size:17px}.tabs{column-gap:\
14px}.fields{grid-template-columns:minmax(0,1fr)}.row[role=search]>input{fle\
x:1;width:100px}.heading .joined input{width:112px}.toolbar form{width:100%}\
.toolbar form input{flex:1;width:100px}}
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
var ke,Zl,Gm,Bn,Gi,_s,Xl,ys,eu,Ui,Ki,Km,Lr=Symbol.for("pv"),xs={},ks=[],Um=/\
^m(i|n|o|s|text|space)$/,tu=Array.isArray,nu=ks.slice,go=Object.assign;funct\
ion po(e){e&&e.parentNode&&e.remove()}function bs(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Lr,_\
_v:r||++Zl,__i:-1,__u:0};return!r&&ke.vnode&&ke.vnode(i),i}function M(e){ret\
urn e.children}function ws(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion ho(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&ho(e.__,e.__i+1)}function Ul(e){(8&e.__g||(e.__g|=8,Bn.push(e),_s++))&&G\
i==ke.debounceRendering||((Gi=ke.debounceRendering)||queueMicrotask)(ou)}fun\
ction ou(){try{for(var e,t,n,o,r,i,a,l=1;Bn.length;)if(ke.__k&&ke.__k(),Bn.l\
ength>l&&Bn.sort(Xl),e=Bn.shift(),l=Bn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],a=[],(n=go({constructor:Lr},t)).__v=t.__v+1,ke.vnode&&ke.vnod\
e(n),Yi(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||ho(t),32&t.__u,a),\
n.__v=t.__v,n.__.__k[n.__i]=n,au(i,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(_s=Bn.length)&&(Gi||queueMicrotask)(ou)}}function ru(e,t,\
n,o,r,i,a,l,u,f,d){var p,y,b,x,R,C,T,_=o.__k||ks;for(tu(t)||(t=[t]),u=Ym(n,t\
,_,u,C=t.length),p=0;p<C;p++)(b=n.__k[p])!=null&&(y=~b.__i&&_[b.__i]||xs,b._\
_i=p,T=Yi(e,b,y,r,i,a,l,u,f,d),x=b.__e,(y.ref!=b.ref||8&y.__u)&&(y.ref&&Zi(y\
.ref,null,b,y),b.ref&&d.push(b.ref,b.__c||x,b)),R=R||x,!(4&b.__u)||b.__v&&u&\
&u==y.__e&&typeof b.type=="function"?typeof b.type=="function"&&T!==void 0?u\
=T:x&&(u=x.nextSibling):u=su(b,u,e,!y.__v),y.__&&(y.__=y.__e=null),b.__u&=-2\
1);return n.__e=R,u}function Ym(e,t,n,o,r){var i,a,l,u,f,d,p,y,b,x=n.length,\
R=x,C=0,T=0,_=e.__k=Array(r);for(i=0;i<r;i++)(a=t[i])!=null&&typeof a!="bool\
ean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=_[i\
]=bs(null,a):tu(a)?a=_[i]=bs(M,{children:a}):a.constructor===Lr&&a.__b?a=_[i\
]=bs(a.type,a.props,a.key,a.ref,a.__v):_[i]=a,u=i+C,a.__=e,a.__b=e.__b+1,l=n\
ull,~(f=a.__i=Zm(a,n,u,R))&&(R--,(l=n[f])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,f\
==u-1?C--:f==u+1?C++:f!=u&&(f>u?C--:C++,T=1)):(~f||(r>x?C--:r<x&&C++),typeof\
 a.type!="function"&&(a.__u|=4))):_[i]=null;if(T){for(d=[],p=[],i=0;i<r;i++)\
if((a=_[i])&&16&a.__u){for(C=0,y=d.length;C<y;)d[b=C+y>>1]<a.__i?C=b+1:y=b;d\
[C]=a.__i,p[i]=C+1}for(C=d.length;i--;)p[i]&&(p[i]==C?C--:_[i].__u|=4)}if(R)\
for(i=0;i<x;i++)!(l=n[i])||2&l.__u||(l.__e==o&&(o=ho(l)),Xi(l,l));return o}f\
unction su(e,t,n,o){var r,i,a,l,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(a=r[i])&&(a.__=e,t=su(a,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=ho(e))&&!t.parentNode&&(t=null),l=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(l!=u&&(!o&&n.moveBefore&&l.paren\
tNode?n.moveBefore(l,t):n.insertBefore(l,t||null)),t=l;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Zm(e,t,n,o){var\
 r,i=e.key,a=e.type,l=t[n],u=l&&!(2&l.__u);if(l===null&&i==null||u&&i==l.key\
&&a==l.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((l=t[r])&&!(2&l.__u\
)&&i==l.key&&a==l.type)return r;for(r=n+1;r<t.length;r++)if((l=t[r])&&!(2&l.\
__u)&&i==l.key&&a==l.type)return r}return-1}function Yl(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function hs(e,t,n,o,r){var i,a;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||Yl(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||Yl(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=Ki[\
t]||(Ki[t]=Xm(t)),(e.__a||(e.__a={}))[t]=Ui,i=t!=(t=t.replace(eu,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,a,i):e.removeE\
ventListener(t,a,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Xm(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[ys]==null)t[ys]=Ui++;else if(t[ys]<thi\
s.__a[e])return;return n(ke.event?ke.event(t):t)}}}function Yi(e,t,n,o,r,i,a\
,l,u,f){var d,p,y,b,x,R,C,T,_,j,N,ne,F,ie,U,le,Y,D,X=t.type;if(t.constructor\
!==Lr)return null;128&n.__u&&(u=32&n.__u,d=n.__c.__z)&&(t.__u|=u,p=i=[],d.no\
deType==8?l=vs(d,i):i.push(d),l=i[0]||l),(d=ke.__b)&&d(t);e:if(typeof X=="fu\
nction"){y=a.length;try{if(T=t.props,_=(d=X.prototype)&&d.render,j=(d=X.cont\
extType)&&o[d.__c],N=d?j?j.props.value:d.__:o,(b=n.__c)?(t.__c=b,2&b.__g&&(b\
.__g|=1)):(_?t.__c=b=new X(T,N):(t.__c=b=new ws(T,N),b.constructor=X,b.rende\
r=tp),j&&j.sub(b),b.state||(b.state={}),b.__n=o,b.__g|=8,b.__h=[],b.__k=[]),\
_&&(b.__s||(b.__s=b.state),X.getDerivedStateFromProps&&(b.__s==b.state&&(b._\
_s=go({},b.__s)),go(b.__s,X.getDerivedStateFromProps(T,b.__s)))),x=b.props,R\
=b.state,b.__v=t,n.__c){if(T!==x&&_&&!X.getDerivedStateFromProps&&b.componen\
tWillReceiveProps&&b.componentWillReceiveProps(T,N),t.__v==n.__v&&!(8&b.__g)\
||!(4&b.__g)&&b.shouldComponentUpdate&&b.shouldComponentUpdate(T,b.__s,N)===\
!1){t.__v!=n.__v&&(b.props=T,b.state=b.__s,b.__g&=-9),t.__e=n.__e,t.__k=n.__\
k,t.__k.some(function(E){E&&(E.__=t)}),ks.push.apply(b.__h,b.__k),b.__k=[],b\
.__h.length&&a.push(b),l=ho(n);break e}b.componentWillUpdate&&b.componentWil\
lUpdate(T,b.__s,N),_&&b.componentDidUpdate&&b.__h.push(function(){b.componen\
tDidUpdate(x,R,C)})}else _&&!X.getDerivedStateFromProps&&b.componentWillMoun\
t&&b.componentWillMount(),_&&b.componentDidMount&&b.__h.push(b.componentDidM\
ount);b.context=N,b.props=T,b.__P=e,b.__g&=-5,ne=ke.__r,F=_?1:25;do b.__g&=-\
9,ne&&ne(t),d=b.render(b.props,b.state=b.__s,b.context);while(8&b.__g&&--F);\
_&&(ks.push.apply(b.__h,b.__k),b.__k=[]),b.state=b.__s,b.getChildContext&&(o\
=go({},o,b.getChildContext())),_&&n.__c&&b.getSnapshotBeforeUpdate&&(C=b.get\
SnapshotBeforeUpdate(x,R)),ie=d&&d.type===M&&d.key==null?d.props.children:d,\
T.__P&&(d=l,r=(e=T.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__\
k.some(function(E){E&&Xi(E,E)}),n.__k=null),l=n.__k&&ho(n,0)),l=ru(e,ie,t,n,\
o,r,i,a,l,u,f),T.__P&&(t.__e=null,l=d),t.__u&=-161,p&&p.some(po),b.__h.lengt\
h&&a.push(b),1&b.__g&&(b.__g&=-4)}catch(E){if(a.length=y,t.__v=null,u||i)if(\
E&&E.then){if(t.__u|=128|u,i){for(~(Y=i.indexOf(l||void 0))||(Y=i.length);(D\
=i[Y-1])&&D.nodeType==8;)Y--;for(;Y<i.length;Y++)if(D=i[Y])if(i[Y]=null,U){i\
f(D==le)break}else{if(D.nodeType!=8)break;D.data.startsWith("$s")&&(le=vs(U=\
D))}}if(!U){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;U=l}(d=vs(\
U=t.__c.__z||(t.__c.__z=U)))?(t.__e=U,l=d):t.__e=l,l=l&&l.nextSibling}else i\
&&i.some(po);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(o\
e){oe&&(oe.__=t)}),E&&E.then||iu(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),k\
e.__e(E,t,n)}}else l=t.__e=ep(n.__e,t,n,o,r,i,a,u,f,e);return(d=ke.diffed)&&\
d(t),l}function vs(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var\
 n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else\
 if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function iu(e){e&&\
(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(iu))}function au(e,t,n){for(var o=0\
;o<n.length;)Zi(n[o++],n[o++],n[o++]);ke.__c&&ke.__c(t,e),e.some(function(r)\
{try{e=r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){ke.__e(i,r.__v\
)}})}function ep(e,t,n,o,r,i,a,l,u,f){var d,p,y,b,x,R,C,T,_=n.props||xs,j=t.\
props,N=t.type;if(N=="svg"?r="http://www.w3.org/2000/svg":N=="math"?r="http:\
//www.w3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(\
d=0;d<i.length;d++)if((x=i[d])&&(N?x.localName==N:x.nodeType==3)){e=x,i[d]=n\
ull;break}}if(!e){if(T=f.ownerDocument||document,!N)return T.createTextNode(\
j);e=T.createElementNS(r,N,j.is?j:f),l&&(ke.__m&&ke.__m(t,i),l=!1),i=null}if\
(N){if(f=N=="template"&&e.content||e,i=N=="textarea"&&j.defaultValue!=null?n\
ull:i&&nu.call(f.childNodes),!l&&i)for(_={},d=0;d<e.attributes.length;d++)_[\
(x=e.attributes[d]).name]=x.value;for(d in _)x=_[d],d=="dangerouslySetInnerH\
TML"?y=x:d=="children"||d in j||d=="value"&&"defaultValue"in j||d=="checked"\
&&"defaultChecked"in j||hs(e,d,null,x,r);for(d in j)x=j[d],d=="children"?b=x\
:d=="dangerouslySetInnerHTML"?p=x:d=="value"?R=x:d=="checked"?C=x:l&&typeof \
x!="function"||_[d]===x||hs(e,d,x,_[d],r);p?(l||y&&(p.__html==y.__html||p.__\
html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[]):(y&&(e.textContent=""),\
(N=="foreignObject"||r=="http://www.w3.org/1998/Math/MathML"&&Um.test(N))&&(\
r="http://www.w3.org/1999/xhtml"),ru(f,b,t,n,o,r,i,a,i?i[0]:n.__k&&ho(n,0),l\
,u),i&&i.some(po)),l&&N!="textarea"||(d="value",N=="progress"&&R==null?e.rem\
oveAttribute(d):R==null||R===e[d]&&(N!="progress"||R)||hs(e,d,R,_[d],r),d="c\
hecked",C!=null&&C!=e[d]&&hs(e,d,C,_[d],r))}else _===j||l&&e.data==j||(e.dat\
a=j);return e}function Zi(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:\
o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)\
):e.current=t}catch(r){ke.__e(r,n)}}function Xi(e,t,n){var o,r,i,a;if(ke.unm\
ount&&ke.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Zi(o,null,t,e),\
o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){ke.\
__e(l,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&Xi(o[a],t,\
typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=vs(\
o,i=[]))&&(o==e.__e&&i.some(po),po(r),po(o)),po(e.__e)),e.__e=e.__c=e.__=nul\
l}function tp(e,t,n){return this.constructor(e,n)}function lu(e,t){var n,o,r\
,i;ke.__&&ke.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?\
null:t.__k,t.__k=bs(M,{children:[e]}),r=[],i=[],Yi(t,t.__k,o||xs,xs,t.namesp\
aceURI,o?null:t.firstChild?nu.call(t.childNodes):null,r,o?o.__e:t.firstChild\
,n,i),au(r,t.__k,i),t.__k.props.children=null}ke={__e:function(e,t,n,o){for(\
var r,i,a;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((a=(i\
=r.constructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFr\
omError(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),a=1),a&&8&r._\
_g)return void(r.__g|=2)}catch(l){e=l}}throw _s=0,e}},Zl=0,Gm=function(e){re\
turn e!=null&&e.constructor===Lr},ws.prototype.setState=function(e,t){var n=\
this.__s;n&&n!=this.state||(n=this.__s=go({},this.state)),typeof e=="functio\
n"&&(e=e(go({},n),this.props)),e&&(go(n,e),this.__v&&(t&&this.__k.push(t),Ul\
(this)))},ws.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&thi\
s.__h.push(e),Ul(this))},ws.prototype.render=M,Bn=[],_s=0,Xl=function(e,t){r\
eturn e.__v.__b-t.__v.__b},ys=Symbol(),eu=/(PointerCapture)$|Capture$/i,Ui=0\
,Ki={},Km=0;var hu,$t,uu,ea=Object.is,Ss=0,yu=[],Ps=[],gt=ke,cu=gt.__r,du=gt\
.diffed,fu=gt.__c,mu=gt.unmount;function Or(e){var t=hu++;gt.__h&&gt.__h($t,\
t,Ss||e),Ss=0;var n=$t.__H||($t.__H={__:[],__h:[]});return n.__[t]||(n.__[t]\
={})}function re(e){return Ss=1,np(wu,e)}function np(e,t,n){var o,r=Or(2);re\
turn r.t=e,r.__c||(r.__=[n?n(t):wu(void 0,t),function(i){var a=(r.__N||r.__)\
[0],l=r.t(a,i);ea(a,l)||(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=$t,$t\
.__f||($t.__f=!0,$t.shouldComponentUpdate=(o=$t.shouldComponentUpdate,functi\
on(i,a,l){var u=this.__H;if(!u)return!0;var f=!1,d=this.props!=i;if(u.__.som\
e(function(y){y.__N&&(f=!0,ea(y.__[0],y.__N[0])||(d=!0))}),o){var p=o.call(t\
his,i,a,l);return f?p||d:p}return!f||d}))),r.__}function Ze(e,t){var n=Or(3)\
;!gt.__s&&na(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,$t.__H.__h.push(n))}function P\
n(e,t){var n=Or(4);!gt.__s&&na(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,$t.__h.push(\
n))}function ze(e){return Ss=5,Jt(function(){return{current:e}},[])}function\
 Jt(e,t){var n=Or(7);return na(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Bo\
(){for(var e=Or(11),t=$t.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=[\
"P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function bu(e){for(var\
 t,n=[],o=function(){try{Tr(t)}catch(r){e?gt.__e(r,{__:(t=t.__P)&&t.__v}):(t\
.__c=function(){throw r},n.push(t))}};t=Ps.shift();)o();Ps=n}function op(){v\
ar e;do for(bu(1);e=yu.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Tr),\
t.__h.some(ta),t.__h=[]}catch(n){t.__h=[],gt.__e(n,e.__v)}}while(Ps.length)}\
gt.__k=bu,gt.__r=function(e){cu&&cu(e);var t=e.__c,n=t.__H;n&&($t==t?t.__h=[\
]:(n.__h.some(Tr),n.__h.some(ta)),n.__h=[],n.__.some(function(o){o.__N&&(o._\
_=o.__N),o.u=o.__N=void 0})),$t=t,hu=0},gt.diffed=function(e){du&&du(e);var \
t=e.__c;t&&t.__H&&(t.__H.__h.length&&gu(yu.push(t)),t.__H.__.some(function(n\
){n.u&&(n.__H=n.u)})),$t=null},gt.__c=function(e,t){t.some(function(n){try{n\
.__h.some(Tr),n.__h=n.__h.filter(function(o){return!o.__||ta(o)})}catch(o){n\
.__h=[function(){throw o}]}}),fu&&fu(e,t)},gt.unmount=function(e){mu&&mu(e);\
var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if\
(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,g\
u(Ps.push(r))}else Tr(r)}catch(i){t=i}}),o.__H=void 0,t&&gt.__e(t,o.__v))};v\
ar pu=typeof requestAnimationFrame=="function";function rp(e){var t=function\
(){clearTimeout(n),pu&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t\
,35),o=pu&&requestAnimationFrame(t)}function gu(e){e!=1&&uu==gt.requestAnima\
tionFrame||((uu=gt.requestAnimationFrame)||rp)(op)}function Tr(e){var t=e.__\
c;typeof t=="function"&&(e.__c=void 0,t())}function ta(e){e.__c=e.__()}funct\
ion na(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!ea(n,e\
[o])})}function wu(e,t){return typeof t=="function"?t(e):t}function vu(e,t){\
return t===0?e:\`\${e}~\${String(t)}\`}function rt(e){return e.includes("~")\
?e.replace(/~[1-9]\\d{0,3}$/,""):e}function st(e){return Number(e.slice(rt(e\
).length+1))}var Et=class{#t;#e=new Set;constructor(t){this.#t=t}get value()\
{return this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return t\
his.#e.add(t),()=>this.#e.delete(t)}};function On(e){let[,t]=re({});return P\
n(()=>e.listen(()=>t({})),[e]),e.value}var Z=new Et(oa());addEventListener("\
hashchange",()=>Z.set(oa()));function oa(){let[,e="",t=""]=/^#?([^?]*)\\??(.\
*)$/s.exec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map\
(sp),query:Object.fromEntries(new URLSearchParams(t))}}function sp(e){try{re\
turn decodeURIComponent(e)}catch{return e}}function $(e,t={}){let n=Object.e\
ntries(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeU\
RIComponent(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\
\`?\${n.join("&")}\`:"")}function H(e,t={}){return\`#/\${$(e,t)}\`}function \
W(e){let{path:t,query:n}=Z.value;return H(t,{...n,...e})}function Ke(e,t="pu\
sh"){history[\`\${t}State\`](null,"",e),Z.set(oa())}var Ue={now:()=>typeof p\
erformance>"u"?Date.now():performance.now(),wallNow:()=>Date.now(),setTimer(\
e,t){let n=setTimeout(t,e);return{cancel:()=>{clearTimeout(n)},unref:()=>{Ob\
ject(n).unref?.()}}},defer(e){setTimeout(e,0)}},Cs={next:()=>Math.random(),u\
uid(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...e].map(l=>l.toS\
tring(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,i]=[t.slice(0,8)\
,t.slice(8,12),t.slice(13,16)],a=n.toString(16)+t.slice(18,20);return\`\${o}\
-\${r}-4\${i}-\${a}-\${t.slice(20)}\`}};var ip=/\\\\.[^"\\\\]*"\\s*:/,_u=/\\\
s*:/y;function Le(e){let t=JSON.parse(e);if(!e.includes("\\\\")||!ip.test(e)\
)return t;let{numbered:n,names:o}=ap(e);return lp(JSON.parse(n),o)}function \
ap(e){let t=[],[n,o]=["",0];for(let r=e.indexOf('"');r>=0;){let i=r+1;for(;e\
[i]!=='"';)i+=e[i]==="\\\\"?2:1;i+=1,_u.lastIndex=i,_u.test(e)&&(n+=\`\${e.s\
lice(o,r)}"\${t.length}"\`,t.push(JSON.parse(e.slice(r,i))),o=i),r=e.indexOf\
('"',i)}return{numbered:n+e.slice(o),names:t}}function lp(e,t){let n={root:e\
},o=[n];for(let r=o.pop();r!==void 0;r=o.pop())for(let[i,a]of Object.entries\
(r)){if(typeof a!="object"||a===null)continue;let l=Array.isArray(a)?a:up(a,\
t);r[i]=l,o.push(l)}return n.root}function up(e,t){let n=Object.entries(e);r\
eturn Object.fromEntries(n.map(([o,r])=>[t[Number(o)]??"",r]))}var Ms="progl\
og-token",Dn=new Et({token:Rs(e=>e.getItem(Ms))??"",state:"open"}),Go=new Et\
(""),xu=0;function ku(){return Ue.wallNow()+xu}var St=class extends Error{co\
de;outcome;constructor(t={}){super(t.detail??"The node didn't answer."),this\
.code=t.code??"no-answer",this.outcome=t.outcome===void 0?"unknown":t.outcom\
e}};function ht(e){return e instanceof St?e:new St({detail:\`The page can't \
use the answer: \${String(e)}\`,code:"page"})}function Rs(e){try{return e(se\
ssionStorage)}catch{return}}function Su(e){Dn.set({token:e,state:"open"})}fu\
nction Pu(){Dn.set({token:"",state:"open"}),Rs(e=>e.removeItem(Ms)),location\
.reload()}async function it(e,t={}){return(await Cu(e,t)).body}async functio\
n Cu(e,t){let{token:n,state:o}=Dn.value;if(o!=="open")throw new St;let{timeo\
utMs:r=15e3,...i}=t,a=new Headers(i.headers);i.body!==void 0&&a.set("Content\
-Type","application/json"),n!==""&&a.set("Authorization",\`Bearer \${encodeU\
RI(n)}\`);let l=new AbortController,u=()=>l.abort(),f=Ue.setTimer(r,u);i.sig\
nal?.addEventListener("abort",u);try{let d={cache:"no-store",redirect:"error\
",signal:l.signal},p=await fetch(e,{...i,...d,headers:a});if(n===Dn.value.to\
ken&&cp(p,n),p.ok)return{status:p.status,body:await p.blob()};throw new St(a\
wait p.json())}catch(d){throw d instanceof St?d:new St}finally{f.cancel(),i.\
signal?.removeEventListener("abort",u)}}async function Ye(e,t){return it(awa\
it Mu(e),t)}async function Ko(e,t,n){let o=JSON.stringify({...t,ifNew:!0}),{\
status:r}=await Cu(await Mu(e),{method:"PUT",body:o});if(r!==201)throw new S\
t({code:"exists",detail:\`\${n} already exists.\`,outcome:"not_applied"})}fu\
nction yo(e){let{code:t,message:n}=ht(e);throw new St({code:t,detail:n,outco\
me:"not_applied"})}async function Mu(e){try{let{ticket:t}=Le(await(await it(\
"ticket")).text());return\`\${e}\${e.includes("?")?"&":"?"}ticket=\${encodeU\
RIComponent(t)}\`}catch(t){let{code:n}=ht(t);return n==="unsafe-change"||n==\
="not-found"?e:yo(t)}}function cp({status:e,ok:t,headers:n},o){let r=Date.pa\
rse(n.get("Date")??"");Number.isNaN(r)||(xu=r-Ue.wallNow());let i=n.get("X-P\
roglog-Node");i!==null&&i!==Go.value&&Go.set(i),t&&o!==""&&Rs(a=>a.setItem(M\
s,o)),!(e!==401||Dn.value.state!=="open")&&(Rs(a=>a.removeItem(Ms)),Dn.set({\
token:"",state:o===""?"asking":"refused"}))}function Ns(e){Dn.value.token===\
""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),it(e.currentTarget\
.href).catch(t=>new Blob([ht(t).message],{type:"text/plain"})).then(t=>locat\
ion.assign(URL.createObjectURL(t))))}var dp=60,fp=1e4,mp=2e4,Ru=new Et(void \
0);document.addEventListener("visibilitychange",()=>{document.hidden||bo()})\
;function bo(){Ru.set(void 0)}var Dr=class{bytes=0;#t;constructor(t){this.#t\
=t}async blob(t,n={}){let o=await it(t,{...n,signal:this.#t});return this.by\
tes+=o.size,o}async text(t,n){return(await this.blob(t,n)).text()}async json\
(t,n){return Le(await this.text(t,n))}async list(t,n={}){let o=[],r;do{let i\
=await this.json($(t,{...n,after:r}));o.push(...i[t.at(-1)??""]??[]),r=i.nex\
t??void 0}while(r!==void 0);return o}};function J(e,t,n={}){let[,o]=re({}),r\
=ze({key:e,polled:{}});r.current.key!==e&&(r.current={key:e,polled:{}});let \
i=r.current;return Ze(()=>{if(n.isPaused!==!0)return pp(t,n,i.polled,a=>{i.p\
olled=a,o({})})},[i,n.isPaused]),n.isPaused===!0?{...i.polled,isPaused:!0}:i\
.polled}function pp(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=\
!1},i,a){let l,u,[f,d]=[0,0],p=()=>{l?.cancel(),u?.abort()},y=async()=>{p();\
let{signal:x}=u=new AbortController,R=new Dr(x),C=await e(R,i.value).then(ne\
=>({value:ne,atMs:Ue.wallNow()}),ne=>({...i,problem:ht(ne)}));if(x.aborted)r\
eturn;a(i=C),f=C.problem===void 0?0:f+1,d+=1;let T=Math.min(n,o*R.bytes/dp),\
_=r&&d===1?0:T,j=f>0?Math.min(fp,500*2**f):t,N=Math.max(j,_,document.hidden?\
mp:0);N<1/0&&(l=Ue.setTimer(N,()=>{y()}))};y();let b=Ru.listen(()=>{y()});re\
turn()=>{b(),p()}}var ra=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\
\\]:,"]+/g;function Uo(e){return Nu(Le(e),Lu(e,1)[0])}function jn(e){let{mes\
sages:t,jobs:n,...o}=Le(e),r=Lu(e,3);return{...o,records:(t??n??[]).map((i,a\
)=>Nu(i,r[a]))}}function Nu(e,t=""){let{message:n,isNull:o,encoding:r}=e;ret\
urn o===!0?{...e,message:"",form:"null"}:typeof n!="string"||e.json?{...e,me\
ssage:t,form:"JSON"}:{...e,message:n,form:r==="base64"?"bytes":"text"}}funct\
ion Lu(e,t){let n=[],[o,r,i]=[0,-1,""];for(let{0:a,index:l}of e.matchAll(ra)\
)o===t&&a===":"&&i==='"message"'&&(r=l+1),o===t&&r>=0&&(a===","||a==="}")&&(\
n.push(e.slice(r,l)),r=-1),o+=Ls(a),i=a;return n}function Tu(e){let t=[],[n,\
o]=[0,0];for(let{0:r,index:i}of e.matchAll(ra))n===2&&r==="{"&&(o=i),n+=Ls(r\
),n===2&&r==="}"&&t.push(e.slice(o,i+1));return t.map(r=>r.replace(/[\\r\\n]\
/g," "))}function Ls(e){return e==="{"||e==="["?1:e==="}"||e==="]"?-1:0}func\
tion Ou(e,t=1/0){try{Le(e)}catch{return}let n=[];for(let{0:r,index:i}of e.ma\
tchAll(ra)){if(i>=t)break;n.push(r.slice(0,t-i))}let o=0;return n.map((r,i)=\
>{let a=Ls(r);o+=a;let l=Ls(n[i+a]??"")===-a,u=a!==0&&l?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return a<0?{kind:"plain",text:u+r}:a>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction Du(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${ju(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function ju(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Au(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return ju(o)+(n.length>t?" \\u2026":"")}var gp=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function S(e,t=1/0){return e.slice(0,t\
).replace(gp,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var hp=Symbo\
l.for("pv"),yp=0;function s(e,t,n,o,r,i){t||(t={});var a,l,u=t;if("ref"in u&\
&typeof e!="function")for(l in u={},t)l=="ref"?a=t[l]:u[l]=t[l];var f={type:\
e,props:u,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:h\
p,__v:--yp,__i:-1,__u:0};return(r||i)&&(f.__source=r,f.__self=i),ke.vnode&&k\
e.vnode(f),f}function Gn({value:e,problem:t,isPaused:n}){return e===void 0&&\
t===void 0&&n!==!0}function Yo(){return s("span",{class:"pending",hidden:!0}\
)}var Ts=new Et(new Map);function fn({children:e}){let t=Bo(),n=Ts.value;ret\
urn Ze(()=>Ts.set(n.set(t,e))),Ze(()=>()=>{n.delete(t),Ts.set(n)},[]),null}f\
unction $u(){return s("div",{id:"tray",children:[...On(Ts)].map(([e,t])=>s("\
div",{children:t},e))})}var Zo=new Et(void 0),Kn=new Et(void 0);Z.listen(()=\
>{Zo.set(void 0),Kn.set(void 0)});var Eu="Your permissions are still loading\
.",Vu="The node hasn't reported your permissions yet.",bp={not_applied:"Noth\
ing was changed.",unknown:"The change may have been made."};function wt(e,t=\
"write"){let n=$(e===void 0?["dashboard","rights"]:["logs",e,"rights"]),{val\
ue:o,problem:r}=J(n,async i=>i.json(n),{everyMs:3e4});return o===void 0?r===\
void 0?Eu:Vu:o[t==="write"?"reason":"adminReason"]??void 0}function Xo({reas\
on:e}){return e===Eu?s(Yo,{}):e===void 0||e===Vu?null:s("p",{class:"notice p\
lain",children:[s("strong",{children:"You can't change anything here."})," "\
,e]})}function sa({detail:e}){return e>1}function ve(e){let{refusal:t}=e,[n,\
o]=re(!1),r=async()=>{t!==void 0&&Kn.set({tone:"bad",text:t}),!(t!==void 0||\
n)&&(Kn.set(void 0),"form"in e?Zo.set(e.form):e.question?Zo.set({...e.questi\
on,change:e.change}):(o(!0),Kn.set(await Fu(e.change)),o(!1)))};return s("bu\
tton",{type:"button",class:e.isDangerous?"danger":e.isPrimary?"primary":void\
 0,"aria-label":e.label,"aria-disabled":t!==void 0||n,title:t,onClick:i=>sa(\
i)||void r(),onKeyDown:i=>i.repeat&&i.key==="Enter"&&i.preventDefault(),chil\
dren:e.children})}async function Os(e){let t=new AbortController,n=Z.listen(\
()=>t.abort());try{let o=await e(new Dr(t.signal));t.signal.aborted||Ke(o)}c\
atch(o){t.signal.aborted||Kn.set({tone:"bad",text:ht(o).message})}finally{n(\
)}}async function Fu(e){try{return{tone:"good",text:await e()}}catch(t){let{\
message:n,outcome:o}=ht(t);return{tone:"bad",text:\`\${n} \${bp[o??""]??""}\`\
}}finally{bo()}}function Iu(){let e=On(Zo),t=On(Kn);return s(M,{children:[e&\
&s(wp,{shown:e}),s("div",{id:"result",role:"status",children:t&&s("p",{class\
:\`notice \${t.tone}\`,children:[s("span",{children:S(t.text,500)}),s("butto\
n",{type:"button",onClick:()=>Kn.set(void 0),children:"Dismiss"})]})})]})}fu\
nction wp({shown:e}){let t=ze(null),[n,o]=re(""),[r,i]=re(void 0);Pn(()=>t.c\
urrent?.showModal(),[]);let a="change"in e?e.name:void 0,l=r!=="busy"&&(a===\
void 0||n.trim()===a),u=()=>{t.current?.close(),Zo.value===e&&Zo.set(void 0)\
},f=async d=>{i("busy"),"change"in e&&u();let p=await Fu("change"in e?e.chan\
ge:async()=>e.submit(d));if(p.tone==="bad"&&t.current?.open===!0){i(p);retur\
n}u(),Kn.set(p)};return s("dialog",{ref:t,"aria-labelledby":"question",onClo\
se:u,children:s("form",{autocomplete:"off",onSubmit:d=>{d.preventDefault(),l\
&&f(d.currentTarget)},children:[s("h2",{id:"question",children:e.title}),e.b\
ody,a!==void 0&&s(vp,{name:a,onType:o}),typeof r=="object"&&s("p",{class:"no\
tice bad",role:"alert",children:S(r.text,500)}),s("div",{class:"row end",chi\
ldren:[s("button",{type:"button",onClick:u,children:"Cancel"}),s("button",{t\
ype:"submit",class:"change"in e?"primary danger":"primary","aria-disabled":!\
l,children:e.verb})]})]})})}function vp(e){return s("label",{children:[s("sp\
an",{children:["Type ",s("code",{children:S(e.name)})," to confirm"]}),s("in\
put",{type:"text",spellcheck:!1,autocapitalize:"off",onInput:t=>e.onType(t.c\
urrentTarget.value)})]})}var _p=new Intl.NumberFormat("en",{maximumFractionD\
igits:0});function k(e){return _p.format(e).replaceAll(",","\\u202F")}functi\
on he(e,t){return\`\${k(e)} \${t}\${e===1?"":"s"}\`}function Ds(e,t){return\`\
\${t&&e>0?"\\u2264\\xA0":""}\${k(e)}\`}function er(e){return e?"Records (app\
rox.)":"Records"}function Qt(e){return e>=1e6?\`\${An(e/1e6)}M\`:e>=1e4?\`\$\
{An(e/1e3)}k\`:An(e)}function An(e){return e>=100?k(e):String(Number(e.toFix\
ed(1)))}function Xe(e){let t=["B","KiB","MiB","GiB","TiB"],n=Math.min(4,Math\
.floor(Math.log2(Math.max(1,e))/10));return\`\${An(e/1024**n)} \${t[n]??""}\`\
}function He(e){if(e>0&&e<1)return\`\${An(e*1e3)} \\xB5s\`;if(e<1e3)return\`\
\${An(e)} ms\`;let t=e/1e3;return t<120?\`\${An(t)} s\`:t<7200?\`\${k(t/60)}\
 min\`:t<172800?\`\${An(t/3600)} h\`:\`\${An(t/86400)} days\`}function ge(e,\
t){return e==null?"\\u2013":t(e)}var ia=e=>String(e).padStart(2,"0");functio\
n jr(e){let t=new Date(e);return[t.getHours(),t.getMinutes(),t.getSeconds()]\
.map(ia).join(":")}function Tt(e){let t=new Date(e);if(Number.isNaN(t.getTim\
e()))return\`\${e} ms since 1970\`;let n=[t.getFullYear(),t.getMonth()+1,t.g\
etDate()].map(ia).join("-"),o=String(t.getMilliseconds()).padStart(3,"0");re\
turn\`\${n} \${jr(e)}.\${o} \${qu(e)}\`}function $n(e){return\`\${jr(e)} \${\
qu(e)}\`}function qu(e){let t=Math.round(new Date(e).getTimezoneOffset());if\
(t===0)return"UTC";let n=Math.abs(t),o=n%60===0?"":\`:\${ia(n%60)}\`;return\`\
UTC\${t<0?"+":"-"}\${Math.floor(n/60)}\${o}\`}var zt=new Intl.DateTimeFormat\
().resolvedOptions().timeZone;function Wt(e){let t=e.replace(/\\s/g,"");retu\
rn/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t))?Number(t):void 0}functio\
n Je(e){return s("div",{class:"heading",children:[s("div",{children:[e.above\
&&s("nav",{class:"crumbs","aria-label":"Breadcrumb",children:e.above.map(([t\
,n])=>s("a",{href:n,children:S(t)}))}),s("div",{class:"row",children:[s("h1"\
,{children:S(e.title)}),e.beside]})]}),s("div",{class:"row",children:e.child\
ren})]})}function te(e){let t=Bo();return s("section",{class:"card",id:e.id,\
"aria-labelledby":t,children:[s("div",{class:"card-head",children:[s("h2",{i\
d:t,children:e.title}),e.tools&&s("div",{class:"row",children:e.tools})]}),e\
.children]})}function Ce(e){return s("dl",{class:e.as,children:e.facts.map((\
[t,n,o])=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||void 0,ch\
ildren:n})]}))})}function Te({tone:e="plain",children:t}){return s("span",{c\
lass:\`chip \${e}\`,children:t})}function nn({of:e}){let t=e.length>0?e:[{to\
ne:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(({tone:n\
,text:o})=>s(Te,{tone:n,children:o}))})}function tr(e){let{lag:t,deleted:n=0\
}=e;return s(M,{children:[ge(t,k),n>0&&s("small",{children:[s("br",{}),"+ ",\
k(n)," deleted"]})]})}function Un(e){let{path:t,query:n}=Z.value;return s("n\
av",{class:"tabs","aria-label":"Parts of this page",children:e.tabs.map(([o,\
r,i],a)=>s("a",{href:H(t,{...e.kept,tab:a===0?"":o,append:n.append}),"aria-c\
urrent":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("span",{cl\
ass:"count",children:i})]}))})}function ye({to:e,children:t}){return e===!1?\
s("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",children\
:t}):s("a",{class:"button",href:e,children:t})}function B(e){let{problem:t,v\
alue:n}=e.of;if(t===void 0)return Gn(e.of)?s(Yo,{}):null;if(t.code==="no-ans\
wer"&&n!==void 0)return null;let o=s("p",{class:"notice warn",role:"status",\
children:[s("strong",{children:["Can't ",n===void 0?"show":"update"," ",e.wh\
at,"."]})," ",S(t.message,500)]});return n===void 0?o:s(fn,{children:o})}fun\
ction vt({at:e}){return s("time",{dateTime:e,title:e,children:Tt(Date.parse(\
e))})}function nr(e){let[t,n]=re(""),o=ze(-1/0);return Ze(()=>{let r=Math.ma\
x(0,o.current+e.everyMs-Ue.now()),i=Ue.setTimer(r,()=>{e.text!==""&&(o.curre\
nt=Ue.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"hidde\
n","aria-live":"polite",children:t})}function fe(e,t){let n=new FormData(e).\
get(t);return typeof n=="string"?n:""}function Hu(e){let t=ze(null);return P\
n(()=>{document.title=\`\${e.server}: Token needed \\xB7 proglog\`,t.current\
?.focus()},[e.server]),s("main",{class:"sign-in",children:s("form",{class:"c\
ard card-body",autocomplete:"off",onSubmit:n=>{n.preventDefault(),Su(fe(n.cu\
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
(\${i?r:e})\`}function As(e){let{leader:t,members:n,node:o,quorum:r,readOnly\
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
e:"warn",title:\`\${l.length} of \${n.length} unreachable\`,text:b}}let f=n.\
filter(({fitness:y="fit"})=>y!=="fit");if(f.length>0){let y=\`\${u}. Not fit\
 to lead: \${f.map(a).join(", ")}.\`;return{tone:"warn",title:\`\${f.length}\
 of \${n.length} unfit\`,text:y}}let d=\`, and all \${n.length} members are \
reachable\`;return{tone:"good",title:"Healthy",text:\`\${u}\${n.length===1?"\
 and is the only member":d}.\`}}function Ju(e,t){return/^(?:[A-Za-z0-9._-]{1\
,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t.protocol}//\${e}/\
#/cluster\`:void 0}function on({compact:e,compactedOffset:t,purgeCount:n,era\
sing:o}){return(e??t??n??o)!==void 0}function $s(e){return e.some(on)?"at mo\
st ":""}async function Qu(e,{start:t,end:n},o){let[r,i,a]=[e,n,e],l=1/0;for(\
;r>0&&i>t;){let u=Math.max(t,i-a),f=await o({start:u,end:i},r);f===void 0&&i\
-u>1?l=u:[r,i]=[r-(f??1),u],a=i>l?Math.ceil((i-l)/2):a*8}return i}var xp="pr\
oglog-erased",or={compactAfterMs:0,tombstoneMs:864e5};function Ar({isNull:e,\
producedAtMs:t,headerList:n,headers:o}){return e!==!0||t!==void 0||n!==void \
0?!1:o?.[xp]==="true"&&Object.keys(o).length===1}function wo(e=[],t){let{atM\
s:n,values:o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o.map(()=>nul\
l)}]:[];return[...e.filter(a=>a.atMs>=n-3e5),...i,t]}function $r(e,t){return\
 e>=0&&t>0&&t<=45e3?1e3*e/t:null}function zu(e){let t=[],n=[];for(let o of e\
.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Wu(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((d,p)=>d-(e.counts[p]??0)),r=o.at(-1)??0;if(r<=0||o.some(d=>d<0))return nu\
ll;let i=r*n,a=o.findIndex(d=>d>=i),l=t.bounds[a-1]??0,u=t.bounds[a]??1/0;if\
(u===1/0)return l;let f=o[a-1]??0;return l+(u-l)*(i-f)/((o[a]??0)-f)}functio\
n Bu(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Gu(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let a=r.flatMap(({values:l})=>l[i]??[]);return a.length===0?null:ae(a,l=\
>l)/a.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((a,l)=>o(i,l))})).reverse()}function ae(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Ku=50,Er=100;function sr(e,t){let n=Ue.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:l,endOffset:u})=>[l,u])),i=e.map\
(l=>{let u=$r(l.endOffset-(r.get(l.id)??0),o);return{...l,rate:u}}),a=$r(0,o\
)===null?null:ae(i,({rate:l})=>l??0);return{logs:i,points:wo(t?.points,{atMs\
:n,values:[a]})}}function Fr({name:e,id:t},n){return $(["logs",e,"data"],{id\
:t,...n,consistency:"local"})}async function rr(e,t,n){return jn(await e.tex\
t(Fr(t,n)))}function aa(e,t){return async({start:n,end:o},r)=>rr(e,t,{from:n\
,to:o,limit:r})}async function Vr(e,t){let n=await e.read(t),{length:o}=n.re\
cords,r=Zu(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return Vr(e,Math.min(o,Math.f\
loor(t/2)));if(e.further===void 0)return n;let a=n.records.filter(({offset:y\
})=>y<r),l={start:n.startOffset??0,end:a[0]?.offset??r},{found:u,isAll:f}=aw\
ait Uu(l,t-a.length,e.further),d=[...u,...a],p=f?d[0]?.offset??r:l.start;ret\
urn{...n,records:d,startOffset:p,next:Math.min(n.next??r,r)}}async function \
Uu(e,t,n){let o=[],r=e.end;return await Qu(t,e,async(i,a)=>{let{records:l,ne\
xt:u}=await n(i,a+1);if(!(l.length>a))return(u??0)<i.end?o.length>0?a:void 0\
:(o.unshift(...l),r=i.start,l.length)}),{found:o,isAll:r<=e.start}}function \
Yu(e,t){return async n=>{let o=await rr(n,e,{from:t+1,limit:1}),r={start:o.s\
tartOffset??0,end:t},[i]=(await Uu(r,1,aa(n,e))).found;return[i?.offset??-1,\
o.records[0]?.offset??o.next??t+1]}}function kp(e){let t=e.filter(Ar),n=(o,{\
offset:r,key:i,keyBytes:a})=>r<o.offset&&i===o.key&&a===o.keyBytes;return e.\
filter(o=>!t.some(r=>n(r,o)))}var Zu=({endOffset:e=0},t=1/0)=>Math.min(t,e);\
function Xu(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return async\
 r=>{if(Number.isNaN(o))return rr(r,e,{from:t,key:n,limit:Ku});let i=async u\
=>rr(r,e,{from:Math.max(0,o-u),key:n,limit:u}),a=n===""?aa(r,e):void 0,l=Mat\
h.max(1,Math.min(Ku,o-e.startOffset));return Vr({read:i,further:a,end:o},l)}\
}function ec(e,t){return async(n,o)=>{let i={read:async f=>rr(n,e,t===""?{fr\
om:-f}:{key:t,last:f}),further:t===""?aa(n,e):void 0};if(o?.next==null)retur\
n Vr(i,Er);let a={from:o.next,key:t,limit:Er},l=await rr(n,e,a).catch(f=>{if\
(!(f instanceof St&&f.code==="offset-trimmed"))throw f});if(l===void 0)retur\
n Vr(i,Er);if((l.next??0)<Zu(l))return Vr(i,l.records.length||Er);let u=kp([\
...o.records,...l.records]);return{...l,records:u.slice(-Er)}}}var la=50,Sp=\
new Intl.Collator("en",{numeric:!0});function We(e){let{title:t,columns:n,ro\
ws:o,idOf:r,head:i=tc}=e;return o===void 0&&e.hasFailed===!0?null:o?.length?\
s("table",{"aria-label":t,children:[s("thead",{children:s("tr",{children:n.m\
ap(i)})}),s("tbody",{children:o.map(a=>s("tr",{class:r(a)===e.chosenId?"chos\
en":void 0,children:n.map(({title:l,cell:u,kind:f},d)=>d===0?s("th",{scope:"\
row",class:f,children:u(a)}):s("td",{class:f,"data-title":l,children:u(a)}))\
},r(a)))})]}):s("p",{class:"empty",children:o===void 0?"Loading\\u2026":e.em\
pty})}function tc({title:e,kind:t}){return s("th",{scope:"col",class:t,child\
ren:e})}function _t(e){let{title:t,columns:n,rows:o,textOf:r}=e,{search:i=""\
,sort:a=e.order}=Z.value.query,l=Jt(()=>{let d=i.trim().toLowerCase(),p=o?.f\
ilter(y=>r(y).toLowerCase().includes(d));return p&&Pp(p,n,a)},[o,i,a]),u=l&&\
Ir(l),f=s(M,{children:[s("input",{type:"search",placeholder:"Filter","aria-l\
abel":\`Filter \${t.toLowerCase()}\`,value:i,onInput:d=>Ke(W({search:d.curre\
ntTarget.value,page:""}),"replace")}),e.tools]});return s(te,{title:t,tools:\
f,children:[s(We,{...e,rows:u?.rows,empty:o?.length===0?e.empty:"Nothing mat\
ches the filter.",head:d=>Cp(d,a)}),u?.foot]})}function Ir(e){let t=Math.cei\
l(e.length/la),n=Math.max(1,Math.min(Wt(Z.value.query.page??"")??1,t)),o=t>1\
&&s("div",{class:"card-foot",children:[s("span",{class:"note",children:["Pag\
e ",k(n)," of ",k(t)]}),s(ye,{to:n>1&&W({page:n-1}),children:"Previous"}),s(\
ye,{to:n<t&&W({page:n+1}),children:"Next"})]});return{rows:e.slice((n-1)*la,\
n*la),foot:o}}function Pp(e,t,n){let{rank:o=()=>0}=t.find(({title:a})=>a===n\
.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=(a,l)=>typeof a=="string"?\
Sp.compare(a,String(l)):Number(l)-a;return e.map(a=>({row:a,place:o(a)})).so\
rt((a,l)=>r*i(a.place,l.place)).map(({row:a})=>a)}function Cp(e,t){let{title\
:n,kind:o,rank:r}=e;if(r===void 0)return tc(e);let a=t===n==(n==="Name")?"as\
cending":"descending",l=t===n||t===\`-\${n}\`;return s("th",{scope:"col",cla\
ss:\`sorts \${o??""}\`,"aria-sort":l?a:void 0,children:s("a",{href:W({sort:t\
===n?\`-\${n}\`:n,page:""}),children:n})})}var ua={newMax:500,againMax:25,at\
Once:4};async function nc(e,t,n=new Map){let o=new Map(e.map(l=>[l.id,l])),r\
=new Map([...n].filter(([l])=>o.has(l))),i=[...e.filter(({id:l})=>!r.has(l))\
.slice(0,ua.newMax),...[...r.keys()].slice(0,ua.againMax).flatMap(l=>o.get(l\
)??[])],a=async l=>{let u=await t(l);r.delete(l.id),r.set(l.id,u)};for(;i.le\
ngth>0;)await Promise.all(i.splice(0,ua.atOnce).map(a));return r}var Pt={log\
s:2,cursors:2,queues:3,topics:3,details:3,floors:3,formatEntries:3,cursorTer\
ms:3,separateProducers:3,describedBackups:3,groups:4,schedules:4,holes:4,wip\
es:4,bucket:4,compression:4,newerQueues:4,producerDigests:4,statedFormat:4,u\
niqueSchedules:5,jobOutcomes:5,provisionalQueues:5,notedJobs:5,bucketNotes:5\
,losses:5,atomicAppends:5,recoveries:6,jobOptions:6,chainedAppends:7,newerGr\
oupsRefused:7,queueEvents:7,keyPages:8,wideKeys:9,tenants:10};var qr=1440*60\
*1e3,En={since:3,format:Pt.queues},Es={since:4,format:Pt.newerQueues},ca={si\
nce:11,format:Pt.tenants};var ir={attempts:{kind:"count",range:{minimum:1,ma\
ximum:1e3},default:5,...En,flag:{name:"attempts",help:"maximum attempts per \
job"},title:"Attempts"},backoffMs:{kind:"duration",range:{minimum:0,maximum:\
qr},default:1e3,...En,flag:{name:"backoff",help:"initial retry delay, such a\
s 1s"},title:"Initial backoff"},backoffMsMax:{kind:"duration",range:{minimum\
:0,maximum:qr},default:6e5,...En,flag:{name:"backoff-max",help:"maximum retr\
y delay, such as 10m"},title:"Maximum backoff"},leaseMs:{kind:"duration",ran\
ge:{minimum:100,maximum:36e5},default:1e4,...En,flag:{name:"lease",help:"how\
 long an unresponsive worker keeps a job"},title:"Lease"},deadMs:{kind:"dura\
tion",range:{minimum:1,maximum:36500*qr},default:14*qr,...En,flag:{name:"kee\
p-dead",help:"retention of dead jobs, such as 14d"},title:"Dead job retentio\
n"},order:{kind:"choice",choices:{key:"by key",none:"none"},default:"key",..\
.En,flag:{name:"order",help:"key or none"},title:"Order"},paused:{kind:"swit\
ch",default:!1,...En},activeMax:{kind:"limit",range:{minimum:0,maximum:1e6},\
default:0,...Es,flag:{name:"active-max",help:"global concurrency; 0 is no li\
mit"},title:"Concurrency limit"},startsMax:{kind:"limit",range:{minimum:0,ma\
ximum:1e9},default:0,...Es,flag:{name:"starts-max",help:"rate limit, in jobs\
 per period; 0 is no limit"},title:"Rate limit"},startsPerMs:{kind:"duration\
",range:{minimum:1,maximum:qr},default:1e3,...Es,flag:{name:"starts-per",hel\
p:"the period of --starts-max, such as 1s"},title:"Rate limit window"},only:\
{kind:"choice",choices:{all:"all",newest:"only the newest"},default:"all",..\
.Es,flag:{name:"only",help:"all, or newest job of a key"},title:"Jobs run pe\
r key"},priorities:{kind:"switch",default:!1,since:6,format:Pt.jobOptions,fl\
ag:{name:"priorities",help:"start urgent jobs first"},title:"Priorities"},ev\
ents:{kind:"log",default:null,since:7,format:Pt.queueEvents,flag:{name:"even\
ts",help:"log for events; --no-events: none"}},tenantSeparator:{kind:"separa\
tor",default:null,...ca,flag:{name:"tenant-separator",help:"ends a key's ten\
ant; --no-tenant-separator: none"}},tenantActiveMax:{kind:"limit",range:{min\
imum:0,maximum:1e6},default:0,...ca,flag:{name:"tenant-active-max",help:"con\
currency of each tenant; 0 is no limit"},title:"Concurrency limit per tenant\
"},tenantIntervalMs:{kind:"duration",range:{minimum:0,maximum:6e4},default:0\
,...ca,flag:{name:"tenant-interval",help:"time between a tenant's starts, su\
ch as 200ms"},title:"Interval per tenant"}},Mp=Object.keys(ir);function da(.\
..e){let t=new Set([...e,...Mp]);return Array.from(t,n=>({name:n,...ir[n]}))\
}function oc(e){let t=da().filter(e);return Object.fromEntries(t.map(n=>[n.n\
ame,n.default]))}var rc=oc(e=>e.format===En.format),fa=oc(e=>e.format>En.for\
mat);var sc="proglog-scheduled-at",ic={minimum:100,maximum:316224e5};var Hr=\
Object.entries({days:864e5,h:36e5,min:6e4,s:1e3,ms:1}),Rp=Object.entries({Gi\
B:2**30,MiB:2**20,KiB:2**10,B:1}),ma=[[!1,"off"],[!0,"on"]],ac={range:{minim\
um:0,maximum:31536e7},units:Hr},lc={range:{minimum:1e3,maximum:31536e7},unit\
s:Hr},uc={range:{minimum:2**20,maximum:2**50},units:Rp},ga=[{name:"retention\
Ms",title:"Retention by age",...lc,hasNoLimit:!0},{name:"retentionBytes",tit\
le:"Retention by size",...uc,hasNoLimit:!0},{name:"keys",title:"Index by key\
",choices:ma},{name:"compact",title:"Compaction",choices:ma},{name:"compactA\
fterMs",title:"Compact after",...ac},{name:"tombstoneMs",title:"Tombstone re\
tention",...ac},{name:"localMs",title:"Local retention by age",...lc,hasNoLi\
mit:!0},{name:"localBytes",title:"Local retention by size",...uc,hasNoLimit:\
!0}];function Np(e){let{name:t,title:n,kind:o}=e;if(!("range"in e))return{na\
me:t,title:n,choices:e.kind==="choice"?Object.entries(e.choices):ma};let{ran\
ge:r}=e;return{name:t,title:n,range:r,hasNoLimit:o==="limit",...o==="duratio\
n"&&{units:Hr}}}var ha=da("attempts","leaseMs").flatMap(({title:e,...t})=>e=\
==void 0?[]:[Np({...t,title:e})]).sort((e,t)=>+("choices"in e)-+("choices"in\
 t)),ya=[{name:"everyMs",title:"Every",range:ic,units:Hr}];function ba(e,t=[\
]){return t.find(([,n])=>e%n===0)??["",1]}function mn(e){return pa(e,Hr)}fun\
ction pa(e,t){let[n,o]=ba(e,e===0?[]:t);return\`\${k(e/o)} \${e===o?n.replac\
e("days","day"):n}\`.trim()}function cc(e,t,n){let o={};for(let r of e){let{\
name:i}=r,a=n(i).trim(),l="choices"in r?r.choices.find(([f])=>String(f)===a)\
?.[0]:Number(a)*Number(n(\`\${i}-unit\`)||1);if(a===""||l===void 0||l===t[i]\
)continue;let u="range"in r?Lp(r,Number(l)):void 0;if(u!==void 0)return u;o[\
i]=typeof l=="number"?Math.round(l):l}return o}function Lp(e,t){let{title:n,\
range:o,units:r,hasNoLimit:i=!1}=e;if((r!==void 0||Number.isInteger(t))&&t>=\
o.minimum&&t<=o.maximum||t===0&&i)return;let l=\`from \${pa(o.minimum,r)} to\
 \${pa(o.maximum,r)}\`;return\`\${n} must be \${i&&o.minimum>0?"0, or ":""}\$\
{l}.\`}function Yn({fields:e,values:t}){return s("div",{class:"settings",chi\
ldren:e.map(n=>s(Tp,{field:n,value:t[n.name]}))})}function Tp(e){let{field:t\
,value:n}=e,o=Bo();return s("div",{children:[s("label",{for:o,children:t.tit\
le}),"choices"in t?s("select",{id:o,name:t.name,children:t.choices.map(([r,i\
])=>s("option",{value:String(r),selected:r===n,children:i}))}):s(Op,{id:o,fi\
eld:t,value:typeof n=="number"?n:void 0})]})}function Op(e){let{id:t,field:n\
,value:o}=e,{name:r,title:i,units:a,hasNoLimit:l=!1}=n,[,u]=ba(o??0,a);retur\
n s(M,{children:[s("div",{class:"quantity",children:[s("input",{id:t,name:r,\
type:"number",min:0,step:a?"any":1,required:o!==void 0,placeholder:o===void \
0?"default":"",defaultValue:o===void 0?"":String(o/u),"aria-describedby":l?\`\
\${t}-note\`:void 0}),a&&s("select",{name:\`\${r}-unit\`,"aria-label":\`\${i\
}: unit\`,children:a.map(([f,d])=>s("option",{value:d,selected:d===u,childre\
n:f}))})]}),l&&s("span",{class:"note",id:\`\${t}-note\`,children:"0 is no li\
mit"})]})}function Zn(e){return new St({code:"invalid-request",detail:e,outc\
ome:null})}function Xn(e,{fields:t,values:n}){let o=cc(t,n,r=>fe(e,r));if(ty\
peof o=="string")throw Zn(o);return o}function ar(e){return s("label",{child\
ren:[e.title,s("input",{name:e.name,type:"text",required:!0,spellcheck:!1,au\
tocapitalize:"off"})]})}function Vn(e,t){let n=fe(e,t).trim();if(/^\\.{0,2}$\
/.test(n))throw Zn("A name can't be empty, or one or two dots.");return n}va\
r Vs={spellcheck:!1,autocapitalize:"off"},mc={message:btoa("{}"),json:!0,hea\
ders:{}};function pc({log:e,refusal:t}){return s(ve,{form:{title:"Create a s\
chedule",body:s(M,{children:[s(ar,{title:"Name",name:"name"}),s(yc,{cron:""}\
),s(bc,{content:mc,recordKey:""})]}),verb:"Create",submit:async r=>{let i=Vn\
(r,"name");if(await wa(e,i))throw Zn(\`The schedule \${i} already exists.\`)\
;return\`Created the schedule \${i}. \${await hc(e,r,{name:i,key:i})}\`}},re\
fusal:t,children:"Create a schedule"})}function gc(e){let{log:t,refusal:n,sc\
hedule:o}=e,{name:r,cron:i,timeZone:a,everyMs:l}=o,u=async p=>{let y=await w\
a(t,r);if(y===void 0)throw Zn(\`The schedule \${r} was deleted.\`);return\`C\
hanged the schedule \${r}. \${await hc(t,p,y)}\`},f=s(M,{children:[s(yc,{cro\
n:i,timeZone:a,everyMs:l}),s(Dp,{log:t,name:r}),s("p",{class:"note",children\
:"A program that declares it at startup will change it back."})]}),d=\`Chang\
e the schedule \${S(r)}\`;return s(ve,{form:{title:d,body:f,verb:"Save",subm\
it:u},refusal:n,label:\`Change \${S(r)}\`,children:"Change"})}async function\
 wa(e,t){let n=$(["logs",e.name,"schedules"],{logId:e.id,schedule:t}),o=awai\
t it(n).catch(yo),[r]=Le(await o.text()).schedules;if(r===void 0||r.content!\
==void 0)return r;throw Zn("A member runs a release that is too old for this\
. Upgrade it first.")}async function hc(e,t,{name:n,key:o,content:r=mc}){let\
 i=fe(t,"kind")==="cron"?{cron:fe(t,"cron").trim(),timeZone:fe(t,"timeZone")\
.trim()}:Xn(t,{fields:ya,values:{}}),a=dc(t,"value"),l=dc(t,"key"),u=fe(t,"a\
s"),f=JSON.stringify({...i,...r,...a!==void 0&&{message:wc(a)},...u!==""&&{j\
son:u==="json"},key:l===""?n:l??o,encoding:"base64",logId:e.id}),d=$(["logs"\
,e.name,"schedules",n]),p=await Ye(d,{method:"PUT",body:f});return\`Its next\
 run is at \${Tt(Le(await p.text()).nextMs)}.\`}function dc(e,t){return e.qu\
erySelector(\`[name=\${t}][data-edited]\`)?.value}function fc({currentTarget\
:e}){e.setAttribute("data-edited","")}function yc({cron:e,timeZone:t=zt,ever\
yMs:n=36e5}){let[o,r]=re(e===void 0?"interval":"cron");return s(M,{children:\
[s("label",{children:["Runs",s("select",{name:"kind",value:o,onChange:i=>r(i\
.currentTarget.value),children:[s("option",{value:"cron",children:"by a cron\
 rule"}),s("option",{value:"interval",children:"at an interval"})]})]}),o===\
"cron"?s("div",{class:"settings",children:[s("label",{children:["Cron rule",\
s("input",{name:"cron",...Vs,required:!0,placeholder:"0 9 * * 1-5",defaultVa\
lue:e})]}),s("label",{children:["Time zone",s("input",{name:"timeZone",...Vs\
,required:!0,defaultValue:t})]})]}):s(Yn,{fields:ya,values:{everyMs:n}})]})}\
function Dp({log:e,name:t}){let n=J(t,async()=>wa(e,t),{everyMs:1/0}),{conte\
nt:o,key:r=""}=n.value??{};return o===void 0?s(B,{of:n,what:"its record"}):s\
(bc,{content:o,recordKey:r})}function bc(e){let t=jp(e.content.message),[n,o\
]=re(e.content.json?"json":"text");return s(M,{children:[s("div",{class:"set\
tings",children:[s("label",{children:["Key",s("input",{name:"key",...Vs,plac\
eholder:"the schedule's name",defaultValue:e.recordKey,onInput:fc})]}),s("la\
bel",{children:["Store the value as",s("select",{name:"as",value:n,onChange:\
r=>o(r.currentTarget.value),children:[s("option",{value:"json",children:"JSO\
N"}),s("option",{value:"text",children:"text"})]})]})]}),s("label",{children\
:["Value",s("textarea",{name:"value",...Vs,rows:3,placeholder:t===void 0?"Bi\
nary value, kept unless you type here":"",defaultValue:t,onInput:fc})]})]})}\
function wc(e){return btoa(Array.from(new TextEncoder().encode(e),t=>String.\
fromCharCode(t)).join(""))}function jp(e){let t=new TextDecoder().decode(Uin\
t8Array.from(atob(e),n=>n.charCodeAt(0)));return wc(t)===e?t:void 0}var Ap=5\
0,vc=30,va=[{title:"Rule",kind:"wide",cell:e=>s(Ep,{...e})},{title:"Next run\
",kind:"long",cell:({nextMs:e})=>_c(e),rank:({nextMs:e})=>-e},{title:"Last r\
un",kind:"long",cell:({lastMs:e})=>_c(e)},{title:"Last record",kind:"number"\
,cell:({log:e,lastOffset:t})=>t===null?"\\u2013":s("a",{href:H(["logs",e],{f\
rom:t,record:t}),children:k(t)})}];function Fs(e){let{log:t}=e,{from:n}=Z.va\
lue.query,o={logId:t.id,after:n,limit:Ap},r=$(["logs",t.name,"schedules"],o)\
,i=J(r,async u=>u.json(r)),a=[{title:"Name",cell:u=>s($p,{...u})},...va,{tit\
le:"Actions",kind:"actions",cell:u=>s(M,{children:[s(_a,{...e,name:u.name}),\
s(gc,{...e,schedule:u}),s(Vp,{...e,name:u.name})]})}],l=i.value?.next??void \
0;return s(te,{id:"schedules",title:"Schedules",tools:s(pc,{...e}),children:\
[s(B,{of:i,what:"the schedules"}),s(We,{title:"Schedules",columns:a,rows:i.v\
alue?.schedules,hasFailed:i.problem!==void 0,idOf:({name:u})=>u,empty:\`This\
 log has no \${n===void 0?"":"more "}schedules.\`}),(n!==void 0||l!==void 0)\
&&s("div",{class:"card-foot",children:[s(ye,{to:n!==void 0&&W({from:""}),chi\
ldren:"First"}),s(ye,{to:l!==void 0&&W({from:l}),children:"Next"})]})]})}fun\
ction _c(e){return e===null?"\\u2013":s(vt,{at:new Date(e).toISOString()})}f\
unction $p({name:e,key:t}){let n=S(t,vc)+(t.length>vc?"\\u2026":"");return s\
(M,{children:[S(e)," ",t!==e&&s("span",{class:"sub",children:["key ",n]})]})\
}function Ep({cron:e,timeZone:t="UTC",everyMs:n=0}){return e===void 0?s(M,{c\
hildren:["every ",mn(n)]}):s(M,{children:[s("code",{children:S(e,200)})," ",\
s("span",{class:"sub",children:S(t)})]})}function _a({log:e,refusal:t,name:n\
}){let o=ze(void 0);return s(ve,{change:async()=>{let i=JSON.stringify({logI\
d:e.id,idempotencyKey:o.current??=Cs.uuid()}),a=$(["logs",e.name,"schedules"\
,n,"run"]),l=await it(a,{method:"POST",body:i}),{offset:u}=Le(await l.text()\
);return o.current=void 0,\`Appended a run of \${n} at offset \${k(u)}. The \
schedule is unchanged.\`},refusal:t,label:\`Run now: \${S(n)}\`,children:"Ru\
n now"})}function Vp({log:e,refusal:t,name:n}){let o=S(n),r=async()=>{let a=\
$(["logs",e.name,"schedules",n],{logId:e.id});return await Ye(a,{method:"DEL\
ETE"}),\`Deleted the schedule \${o}.\`},i=s("p",{children:"Its records stay \
in the log. A program that declares it at startup will create it again."});r\
eturn s(ve,{change:r,refusal:t,label:\`Delete \${o}\`,question:{title:\`Dele\
te the schedule \${o}?\`,body:i,verb:"Delete"},isDangerous:!0,children:"Dele\
te"})}var xc=1e3,kc=e=>H(["logs",e],{tab:"schedules"}),Fp=[{title:"Name",cel\
l:({log:e,name:t})=>s(M,{children:[s("a",{href:kc(e),children:S(t)}),s("span\
",{class:"sub",children:S(e)})]}),rank:({name:e})=>e},...va,{title:"Actions"\
,kind:"actions",cell:e=>s(qp,{row:e})}],Ip=async(e,t)=>{let n=await e.list([\
"logs"]);return{logs:n,scan:await nc(n,async({name:r,id:i})=>{let a=$(["logs\
",r,"schedules"],{logId:i,limit:xc});return e.json(a).catch(l=>{if(!["unknow\
n-log","permission-denied"].includes(ht(l).code))throw l;return{schedules:[]\
,next:null}})},t?.scan)}};function Sc(){let e=J("schedules",Ip,{everyMs:5e3}\
),{logs:t=[],scan:n}=e.value??{},o=Jt(()=>n&&t.flatMap(r=>n.get(r.id)?.sched\
ules.map(i=>({...i,owner:r}))??[]),[n]);return s(M,{children:[s(Je,{title:"S\
chedules"}),s(B,{of:e,what:"the schedules"}),n&&n.size<t.length&&s("p",{clas\
s:"notice plain",children:[s("strong",{children:"Still looking."})," So far,\
 the list covers ",k(n.size)," of"," ",k(t.length)," logs."]}),t.filter(({id\
:r})=>n?.get(r)?.next!=null).map(({name:r})=>s("p",{class:"notice plain",chi\
ldren:["The log ",s("a",{href:kc(r),children:S(r)})," has more than the"," "\
,k(xc)," schedules in this list."]})),s(_t,{title:"All schedules",columns:Fp\
,rows:o,hasFailed:e.problem!==void 0,idOf:({owner:r,name:i})=>\`\${r.id}/\${\
i}\`,textOf:({log:r,name:i})=>\`\${r}/\${i}\`,order:"Name",empty:"There are \
no schedules. You can create one on the page of a log."})]})}function qp({ro\
w:{owner:e,name:t}}){return s(_a,{log:e,name:t,refusal:wt(e.name)})}var Hp={\
error:"bad",warning:"warn",info:"plain"};function Jr(e=!1){let t="cluster/ex\
plain";return J(t,async o=>o.json(t),{everyMs:1e4,isPaused:e}).value}functio\
n Pc({codes:e}){let t=Jr()?.findings??[];return s(Qr,{findings:t.filter(({co\
de:n})=>e.includes(n))})}function Qr({findings:e}){return e.length===0?null:\
s(te,{id:"findings",title:"Findings",children:s("ul",{class:"card-body",chil\
dren:e.map(({code:t,severity:n,detail:o,action:r})=>s("li",{children:[s(Te,{\
tone:Hp[n],children:t})," ",S(o),s("span",{class:"sub",children:S(r)})]}))})\
})}function Cc(e){return e?.findings.filter(({code:t})=>/^(bucket|backup|loc\
al)-/.test(t))??[]}function Mc(){let[e,t]=re(!1),n=Jr(e),o=Cc(n),r=n!==void \
0&&!n.bucket&&o.length===0;return Ze(()=>t(r),[r]),s(M,{children:[o.some(({s\
everity:i})=>i!=="info")&&s(fn,{children:s("p",{class:"notice warn",children\
:[s("strong",{children:"The bucket needs attention."})," See the findings at\
 the end of this page."]})}),s(Qr,{findings:o})]})}function Rc({of:e}){if(e?\
.bucket===void 0)return null;let{address:t,backupLagMs:n,pendingBytes:o,veri\
fiedAt:r}=e.bucket,i=Cc(e).find(({severity:f})=>f!=="info"),a=e.findings.som\
e(({code:f})=>f==="backup-behind"),l=n===0?"up to date":\`\${He(n??0)} behin\
d\`,u=i?s(Te,{tone:i.severity==="error"?"bad":"warn",children:i.code}):e.sou\
rce==="leader"&&s(Te,{tone:"good",children:"OK"});return s(te,{id:"bucket",t\
itle:"Bucket",tools:u,children:s("div",{class:"card-body",children:s(Ce,{as:\
"list",facts:[["Address",s("code",{children:S(t)})],["Backup",n===null?"the \
leader reports none":l,a&&"warn"],["Segments to upload",ge(o,Xe)],["Last ver\
ified",r?Tt(Date.parse(r)):"not yet"]]})})})}function Nc(e,t){if(t.every(({l\
ocalOffset:l})=>l===void 0))return[];let{localMs:n=0,localBytes:o=0,localOff\
set:r}=e,i=Xe(ae(t,l=>l.localBytesUsed??l.bytes)),a=t.length===1?\`, from of\
fset \${ge(r,k)}\`:"";return[["Local retention by age",n===0?"no limit":mn(n\
)],["Local retention by size",o===0?"no limit":Xe(o)],["Local disk usage",\`\
\${i} of \${Xe(ae(t,({bytes:l})=>l))}\${a}\`]]}var Jp="uplot",Qp="u-hz",zp="\
u-vt",Wp="u-title",Bp="u-wrap",Gp="u-under",Kp="u-over",Up="u-axis",xo="u-of\
f",Yp="u-select",Zp="u-cursor-x",Xp="u-cursor-y",eg="u-cursor-pt",tg="u-lege\
nd",ng="u-live",og="u-inline",rg="u-series",sg="u-marker",Lc="u-label",ig="u\
-value",Wr="width",Br="height";var Tc="bottom",lr="left",xa="right",Fa="#000\
",Oc=Fa+"0",ka="mousemove",Dc="mousedown",Sa="mouseup",jc="mouseenter",Ac="m\
ouseleave",$c="dblclick",ag="resize",lg="scroll",Ec="change",Qs="dppxchange"\
,Ia="--",gr=typeof window<"u",Na=gr?document:null,cr=gr?window:null,ug=gr?na\
vigator:null,Se,Is;function La(){let e=devicePixelRatio;Se!=e&&(Se=e,Is&&Oa(\
Ec,Is,La),Is=matchMedia(\`(min-resolution: \${Se-.001}dppx) and (max-resolut\
ion: \${Se+.001}dppx)\`),ko(Ec,Is,La),cr.dispatchEvent(new CustomEvent(Qs)))\
}function Bt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}fu\
nction Ta(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Ve(e,t,\
n){e.style[t]=n+"px"}function pn(e,t,n,o){let r=Na.createElement(e);return t\
!=null&&Bt(r,t),n?.insertBefore(r,o),r}function rn(e,t){return pn("div",e,t)\
}var Vc=new WeakMap;function Cn(e,t,n,o,r){let i="translate("+t+"px,"+n+"px)\
",a=Vc.get(e);i!=a&&(e.style.transform=i,Vc.set(e,i),t<0||n<0||t>o||n>r?Bt(e\
,xo):Ta(e,xo))}var Fc=new WeakMap;function Ic(e,t,n){let o=t+n,r=Fc.get(e);o\
!=r&&(Fc.set(e,o),e.style.background=t,e.style.borderColor=n)}var qc=new Wea\
kMap;function Hc(e,t,n,o){let r=t+""+n,i=qc.get(e);r!=i&&(qc.set(e,r),e.styl\
e.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.styl\
e.marginTop=o?-n/2+"px":0)}var qa={passive:!0},cg={...qa,capture:!0};functio\
n ko(e,t,n,o){t.addEventListener(e,n,o?cg:qa)}function Oa(e,t,n,o){t.removeE\
ventListener(e,n,qa)}gr&&La();function gn(e,t,n,o){let r;n=n||0,o=o||t.lengt\
h-1;let i=o<=2147483647;for(;o-n>1;)r=i?n+o>>1:Gt((n+o)/2),t[r]<e?n=r:o=r;re\
turn e-t[n]<=t[o]-e?n:o}function hd(e){return(n,o,r)=>{let i=-1,a=-1;for(let\
 l=o;l<=r;l++)if(e(n[l])){i=l;break}for(let l=r;l>=o;l--)if(e(n[l])){a=l;bre\
ak}return[i,a]}}var yd=e=>e!=null,bd=e=>e!=null&&e>0,Bs=hd(yd),dg=hd(bd);fun\
ction fg(e,t,n,o=0,r=!1){let i=r?dg:Bs,a=r?bd:yd;[t,n]=i(e,t,n);let l=e[t],u\
=e[t];if(t>-1)if(o==1)l=e[t],u=e[n];else if(o==-1)l=e[n],u=e[t];else for(let\
 f=t;f<=n;f++){let d=e[f];a(d)&&(d<l?l=d:d>u&&(u=d))}return[l??Oe,u??-Oe]}fu\
nction Gs(e,t,n,o){let r=zc(e),i=zc(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n))\
;let a=n==10?Fn:wd,l=r==1?Gt:sn,u=i==1?sn:Gt,f=l(a(lt(e))),d=u(a(lt(t))),p=d\
r(n,f),y=dr(n,d);return n==10&&(f<0&&(p=De(p,-f)),d<0&&(y=De(y,-d))),o||n==2\
?(e=p*r,t=y*i):(e=kd(e,p),t=Ks(t,y)),[e,t]}function Ha(e,t,n,o){let r=Gs(e,t\
,n,o);return e==0&&(r[0]=0),t==0&&(r[1]=0),r}var Ja=.1,Jc={mode:3,pad:Ja},Kr\
={pad:0,soft:null,mode:0},mg={min:Kr,max:Kr};function zs(e,t,n,o){return Us(\
n)?Qc(e,t,n):(Kr.pad=n,Kr.soft=o?0:null,Kr.mode=o?3:0,Qc(e,t,mg))}function _\
e(e,t){return e??t}function pg(e,t,n){for(t=_e(t,0),n=_e(n,e.length-1);t<=n;\
){if(e[t]!=null)return!0;t++}return!1}function Qc(e,t,n){let o=n.min,r=n.max\
,i=_e(o.pad,0),a=_e(r.pad,0),l=_e(o.hard,-Oe),u=_e(r.hard,Oe),f=_e(o.soft,Oe\
),d=_e(r.soft,-Oe),p=_e(o.mode,0),y=_e(r.mode,0),b=t-e,x=Fn(b),R=Ot(lt(e),lt\
(t)),C=Fn(R),T=lt(C-x);(b<1e-24||T>10)&&(b=0,(e==0||t==0)&&(b=1e-24,p==2&&f!\
=Oe&&(i=0),y==2&&d!=-Oe&&(a=0)));let _=b||R||1e3,j=Fn(_),N=dr(10,Gt(j)),ne=_\
*(b==0?e==0?.1:1:i),F=De(kd(e-ne,N/10),24),ie=e>=f&&(p==1||p==3&&F<=f||p==2&\
&F>=f)?f:Oe,U=Ot(l,F<ie&&e>=ie?ie:hn(ie,F)),le=_*(b==0?t==0?.1:1:a),Y=De(Ks(\
t+le,N/10),24),D=t<=d&&(y==1||y==3&&Y>=d||y==2&&Y<=d)?d:-Oe,X=hn(u,Y>D&&t<=D\
?D:Ot(D,Y));return U==X&&U==0&&(X=100),[U,X]}var gg=new Intl.NumberFormat(gr\
?ug.language:"en-US"),Qa=e=>gg.format(e),Kt=Math,Js=Kt.PI,lt=Kt.abs,Gt=Kt.fl\
oor,at=Kt.round,sn=Kt.ceil,hn=Kt.min,Ot=Kt.max,dr=Kt.pow,zc=Kt.sign,Fn=Kt.lo\
g10,wd=Kt.log2,hg=(e,t=1)=>Kt.sinh(e)*t,Pa=(e,t=1)=>Kt.asinh(e/t),Oe=1/0;fun\
ction Wc(e){return(Fn((e^e>>31)-(e>>31))|0)+1}function Da(e,t,n){return hn(O\
t(e,t),n)}function vd(e){return typeof e=="function"}function me(e){return v\
d(e)?e:()=>e}var yg=()=>{},_d=e=>e,xd=(e,t)=>t,bg=e=>null,Bc=e=>!0,Gc=(e,t)=\
>e==t,wg=/\\.\\d*?(?=9{6,}|0{6,})/gm,So=e=>{if(Pd(e)||to.has(e))return e;let\
 t=\`\${e}\`,n=t.match(wg);if(n==null)return e;let o=n[0].length-1;if(t.inde\
xOf("e-")!=-1){let[r,i]=t.split("e");return+\`\${So(r)}e\${i}\`}return De(e,\
o)};function vo(e,t){return So(De(So(e/t))*t)}function Ks(e,t){return So(sn(\
So(e/t))*t)}function kd(e,t){return So(Gt(So(e/t))*t)}function De(e,t=0){if(\
Pd(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return at(o)/n}var to=ne\
w Map;function Sd(e){return((""+e).split(".")[1]||"").length}function Yr(e,t\
,n,o){let r=[],i=o.map(Sd);for(let a=t;a<n;a++){let l=lt(a),u=De(dr(e,a),l);\
for(let f=0;f<o.length;f++){let d=e==10?+\`\${o[f]}e\${a}\`:o[f]*u,p=(a>=0?0\
:l)+(a>=i[f]?0:i[f]),y=e==10?d:De(d,p);r.push(y),to.set(y,p)}}return r}var U\
r={},za=[],fr=[null,null],eo=Array.isArray,Pd=Number.isInteger,vg=e=>e===voi\
d 0;function Kc(e){return typeof e=="string"}function Us(e){let t=!1;if(e!=n\
ull){let n=e.constructor;t=n==null||n==Object}return t}function _g(e){return\
 e!=null&&typeof e=="object"}var xg=Object.getPrototypeOf(Uint8Array),Cd="__\
proto__";function mr(e,t=Us){let n;if(eo(e)){let o=e.find(r=>r!=null);if(eo(\
o)||t(o)){n=Array(e.length);for(let r=0;r<e.length;r++)n[r]=mr(e[r],t)}else \
n=e.slice()}else if(e instanceof xg)n=e.slice();else if(t(e)){n={};for(let o\
 in e)o!=Cd&&(n[o]=mr(e[o],t))}else n=e;return n}function tt(e){let t=argume\
nts;for(let n=1;n<t.length;n++){let o=t[n];for(let r in o)r!=Cd&&(Us(e[r])?t\
t(e[r],mr(o[r])):e[r]=mr(o[r]))}return e}var kg=0,Sg=1,Pg=2;function Cg(e,t,\
n){for(let o=0,r,i=-1;o<t.length;o++){let a=t[o];if(a>i){for(r=a-1;r>=0&&e[r\
]==null;)e[r--]=null;for(r=a+1;r<n&&e[r]==null;)e[i=r++]=null}}}function Mg(\
e,t){if(Lg(e)){let a=e[0].slice();for(let l=1;l<e.length;l++)a.push(...e[l].\
slice(1));return Tg(a[0])||(a=Ng(a)),a}let n=new Set;for(let a=0;a<e.length;\
a++){let u=e[a][0],f=u.length;for(let d=0;d<f;d++)n.add(u[d])}let o=[Array.f\
rom(n).sort((a,l)=>a-l)],r=o[0].length,i=new Map;for(let a=0;a<r;a++)i.set(o\
[0][a],a);for(let a=0;a<e.length;a++){let l=e[a],u=l[0];for(let f=1;f<l.leng\
th;f++){let d=l[f],p=Array(r).fill(void 0),y=t?t[a][f]:Sg,b=[];for(let x=0;x\
<d.length;x++){let R=d[x],C=i.get(u[x]);R===null?y!=kg&&(p[C]=R,y==Pg&&b.pus\
h(C)):p[C]=R}Cg(p,b,r),o.push(p)}}return o}var Rg=typeof queueMicrotask>"u"?\
e=>Promise.resolve().then(e):queueMicrotask;function Ng(e){let t=e[0],n=t.le\
ngth,o=Array(n);for(let i=0;i<o.length;i++)o[i]=i;o.sort((i,a)=>t[i]-t[a]);l\
et r=[];for(let i=0;i<e.length;i++){let a=e[i],l=Array(n);for(let u=0;u<n;u+\
+)l[u]=a[o[u]];r.push(l)}return r}function Lg(e){let t=e[0][0],n=t.length;fo\
r(let o=1;o<e.length;o++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for\
(let i=0;i<n;i++)if(r[i]!=t[i])return!1}}return!0}function Tg(e,t=100){let n\
=e.length;if(n<=1)return!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=\
o&&e[r]==null;)r--;if(r<=o)return!0;let i=Ot(1,Gt((r-o+1)/t));for(let a=e[o]\
,l=o+i;l<=r;l+=i){let u=e[l];if(u!=null){if(u<=a)return!1;a=u}}return!0}var \
Md=["January","February","March","April","May","June","July","August","Septe\
mber","October","November","December"],Rd=["Sunday","Monday","Tuesday","Wedn\
esday","Thursday","Friday","Saturday"];function Nd(e){return e.slice(0,3)}va\
r Og=Rd.map(Nd),Dg=Md.map(Nd),jg={MMMM:Md,MMM:Dg,WWWW:Rd,WWW:Og};function zr\
(e){return(e<10?"0":"")+e}function Ag(e){return(e<10?"00":e<100?"0":"")+e}va\
r $g={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)\
=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>zr(e.getMonth()+\
1),M:e=>e.getMonth()+1,DD:e=>zr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.\
WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>zr(e.getHours()),H:e=>e.\
getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getH\
ours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?\
"p":"a",mm:e=>zr(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>zr(e.getSeconds()\
),s:e=>e.getSeconds(),fff:e=>Ag(e.getMilliseconds())};function Wa(e,t){t=t||\
jg;let n=[],o=/\\{([a-z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="\
{"?$g[r[1]]:r[0]);return i=>{let a="";for(let l=0;l<n.length;l++)a+=typeof n\
[l]=="string"?n[l]:n[l](i,t);return a}}var Eg=new Intl.DateTimeFormat().reso\
lvedOptions().timeZone;function Vg(e,t){let n;return t=="UTC"||t=="Etc/UTC"?\
n=new Date(+e+e.getTimezoneOffset()*6e4):t==Eg?n=e:(n=new Date(e.toLocaleStr\
ing("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Ld=\
e=>e%1==0,Ws=[1,2,2.5,5],Fg=Yr(10,-32,0,Ws),Td=Yr(10,0,32,Ws),Ig=Td.filter(L\
d),_o=Fg.concat(Td),Ba=\`
\`,Od="{YYYY}",Uc=Ba+Od,Dd="{M}/{D}",Gr=Ba+Dd,qs=Gr+"/{YY}",jd="{aa}",qg="{h\
}:{mm}",ur=qg+jd,Yc=Ba+ur,Zc=":{ss}",Me=null;function Ad(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,a=r*365,u=(e==1?Yr(10,0,3,Ws).filter(Ld):Yr(10,-3,0,\
Ws)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,a,a*2,a*\
5,a*10,a*25,a*50,a*100]),f=[[a,Od,Me,Me,Me,Me,Me,Me,1],[r*28,"{MMM}",Uc,Me,M\
e,Me,Me,Me,1],[r,Dd,Uc,Me,Me,Me,Me,Me,1],[o,"{h}"+jd,qs,Me,Gr,Me,Me,Me,1],[n\
,ur,qs,Me,Gr,Me,Me,Me,1],[t,Zc,qs+" "+ur,Me,Gr+" "+ur,Me,Yc,Me,1],[e,Zc+".{f\
ff}",qs+" "+ur,Me,Gr+" "+ur,Me,Yc,Me,1]];function d(p){return(y,b,x,R,C,T)=>\
{let _=[],j=C>=a,N=C>=i&&C<a,ne=p(x),F=De(ne*e,3),ie=Ca(ne.getFullYear(),j?0\
:ne.getMonth(),N||j?1:ne.getDate()),U=De(ie*e,3);if(N||j){let le=N?C/i:0,Y=j\
?C/a:0,D=F==U?F:De(Ca(ie.getFullYear()+Y,ie.getMonth()+le,1)*e,3),X=new Date\
(at(D/e)),E=X.getFullYear(),oe=X.getMonth();for(let K=0;D<=R;K++){let pe=Ca(\
E+Y*K,oe+le*K,1),G=pe-p(De(pe*e,3));D=De((+pe+G)*e,3),D<=R&&_.push(D)}}else{\
let le=C>=r?r:C,Y=Gt(x)-Gt(F),D=U+Y+Ks(F-U,le);_.push(D);let X=p(D),E=X.getH\
ours()+X.getMinutes()/n+X.getSeconds()/o,oe=C/o,K=y.axes[b]._space,pe=T/K;fo\
r(;D=De(D+C,e==1?0:3),!(D>R);)if(oe>1){let G=Gt(De(E+oe,6))%24,be=p(D).getHo\
urs()-G;be>1&&(be=-1),D-=be*o,E=(E+oe)%24;let Re=_[_.length-1];De((D-Re)/C,3\
)*pe>=.7&&_.push(D)}else _.push(D)}return _}}return[u,f,d]}var[Hg,Jg,Qg]=Ad(\
1),[zg,Wg,Bg]=Ad(.001);Yr(2,-53,53,[1]);function Xc(e,t){return e.map(n=>n.m\
ap((o,r)=>r==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function ed(e,t)\
{return(n,o,r,i,a)=>{let l=t.find(x=>a>=x[0])||t[t.length-1],u,f,d,p,y,b;ret\
urn o.map(x=>{let R=e(x),C=R.getFullYear(),T=R.getMonth(),_=R.getDate(),j=R.\
getHours(),N=R.getMinutes(),ne=R.getSeconds(),F=C!=u&&l[2]||T!=f&&l[3]||_!=d\
&&l[4]||j!=p&&l[5]||N!=y&&l[6]||ne!=b&&l[7]||l[1];return u=C,f=T,d=_,p=j,y=N\
,b=ne,F(R)})}}function Gg(e,t){let n=Wa(t);return(o,r,i,a,l)=>r.map(u=>n(e(u\
)))}function Ca(e,t,n){return new Date(e,t,n)}function td(e,t){return t(e)}v\
ar Kg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function nd(e,t){return(n,o,r,i)=>i==n\
ull?Ia:t(e(o))}function Ug(e,t){let n=e.series[t];return n.width?n.stroke(e,\
t):n.points.width?n.points.stroke(e,t):null}function Yg(e,t){return e.series\
[t].fill(e,t)}var Zg={show:!0,live:!0,isolate:!1,mount:yg,markers:{show:!0,w\
idth:2,stroke:Ug,fill:Yg,dash:"solid"},idx:null,idxs:null,values:[]};functio\
n Xg(e,t){let n=e.cursor.points,o=rn(),r=n.size(e,t);Ve(o,Wr,r),Ve(o,Br,r);l\
et i=r/-2;Ve(o,"marginLeft",i),Ve(o,"marginTop",i);let a=n.width(e,t,r);retu\
rn a&&Ve(o,"borderWidth",a),o}function eh(e,t){let n=e.series[t].points;retu\
rn n._fill||n._stroke}function th(e,t){let n=e.series[t].points;return n._st\
roke||n._fill}function nh(e,t){return e.series[t].points.size}var Ma=[0,0];f\
unction oh(e,t,n){return Ma[0]=t,Ma[1]=n,Ma}function Hs(e,t,n,o=!0){return r\
=>{r.button==0&&(!o||r.target==t)&&n(r)}}function Ra(e,t,n,o=!0){return r=>{\
(!o||r.target==t)&&n(r)}}var rh={show:!0,x:!0,y:!0,lock:!1,move:oh,points:{o\
ne:!1,show:Xg,size:nh,width:0,stroke:th,fill:eh},bind:{mousedown:Hs,mouseup:\
Hs,click:Hs,dblclick:Hs,mousemove:Ra,mouseleave:Ra,mouseenter:Ra},drag:{setS\
cale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopIm\
mediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias\
:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx\
:null,idxs:null,event:null},$d={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},G\
a=tt({},$d,{filter:xd}),Ed=tt({},Ga,{size:10}),Vd=tt({},$d,{show:!1}),Ka='12\
px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "N\
oto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symb\
ol", "Noto Color Emoji"',Fd="bold "+Ka,Id=1.5,od={show:!0,scale:"x",stroke:F\
a,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Fd,side\
:2,grid:Ga,ticks:Ed,border:Vd,font:Ka,lineGap:Id,rotate:0},sh="Value",ih="Ti\
me",rd={show:!0,scale:"x",auto:!1,sorted:1,min:Oe,max:-Oe,idxs:[]};function \
ah(e,t,n,o,r){return t.map(i=>i==null?"":Qa(i))}function lh(e,t,n,o,r,i,a){l\
et l=[],u=to.get(r)||0;n=a?n:De(Ks(n,r),u);for(let f=n;f<=o;f=De(f+r,u))l.pu\
sh(Object.is(f,-0)?0:f);return l}function ja(e,t,n,o,r,i,a){let l=[],u=e.sca\
les[e.axes[t].scale].log,f=u==10?Fn:wd,d=Gt(f(n));r=dr(u,d),u==10&&(r=_o[gn(\
r,_o)]);let p=n,y=r*u;u==10&&(y=_o[gn(y,_o)]);do l.push(p),p=p+r,u==10&&!to.\
has(p)&&(p=De(p,to.get(r))),p>=y&&(r=p,y=r*u,u==10&&(y=_o[gn(y,_o)]));while(\
p<=o);return l}function uh(e,t,n,o,r,i,a){let u=e.scales[e.axes[t].scale].as\
inh,f=o>u?ja(e,t,Ot(u,n),o,r):[u],d=o>=0&&n<=0?[0]:[];return(n<-u?ja(e,t,Ot(\
u,-o),-n,r):[u]).reverse().map(y=>-y).concat(d,f)}var qd=/./,ch=/[12357]/,dh\
=/[125]/,sd=/1/,Aa=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toEx\
ponential()[r<0?1:0])?r:null);function fh(e,t,n,o,r){let i=e.axes[n],a=i.sca\
le,l=e.scales[a],u=e.valToPos,f=i._space,d=u(10,a),p=u(9,a)-d>=f?qd:u(7,a)-d\
>=f?ch:u(5,a)-d>=f?dh:sd;if(p==sd){let y=lt(u(1,a)-d);if(y<f)return Aa(t.sli\
ce().reverse(),l.distr,p,sn(f/y)).reverse()}return Aa(t,l.distr,p,1)}functio\
n mh(e,t,n,o,r){let i=e.axes[n],a=i.scale,l=i._space,u=e.valToPos,f=lt(u(1,a\
)-u(2,a));return f<l?Aa(t.slice().reverse(),3,qd,sn(l/f)).reverse():t}functi\
on ph(e,t,n,o){return o==null?Ia:t==null?"":Qa(t)}var id={show:!0,scale:"y",\
stroke:Fa,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont\
:Fd,side:3,grid:Ga,ticks:Ed,border:Vd,font:Ka,lineGap:Id,rotate:0};function \
gh(e,t){let n=3+(e||1)*2;return De(n*t,3)}function hh(e,t){let{scale:n,idxs:\
o}=e.series[0],r=e._data[0],i=e.valToPos(r[o[0]],n,!0),a=e.valToPos(r[o[1]],\
n,!0),l=lt(a-i),u=e.series[t],f=l/(u.points.space*Se);return o[1]-o[0]<=f}va\
r ad={scale:null,auto:!0,sorted:0,min:Oe,max:-Oe},Hd=(e,t,n,o,r)=>r,ld={show\
:!0,auto:!0,sorted:0,gaps:Hd,alpha:1,facets:[tt({},ad,{scale:"x"}),tt({},ad,\
{scale:"y"})]},ud={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Hd,al\
pha:1,points:{show:hh,filter:null},values:null,min:Oe,max:-Oe,idxs:[],path:n\
ull,clip:null};function yh(e,t,n,o,r){return n/10}var Jd={time:!0,auto:!0,di\
str:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},bh=tt({},Jd,{time:!1,ori\
:1}),cd={};function Qd(e,t){let n=cd[e];return n||(n={key:e,plots:[],sub(o){\
n.plots.push(o)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,a,l,u,f\
){for(let d=0;d<n.plots.length;d++)n.plots[d]!=r&&n.plots[d].pub(o,r,i,a,l,u\
,f)}},e!=null&&(cd[e]=n)),n}var pr=1,$a=2;function Po(e,t,n){let o=e.mode,r=\
e.series[t],i=o==2?e._data[t]:e._data,a=e.scales,l=e.bbox,u=i[0],f=o==2?i[1]\
:i[t],d=o==2?a[r.facets[0].scale]:a[e.series[0].scale],p=o==2?a[r.facets[1].\
scale]:a[r.scale],y=l.left,b=l.top,x=l.width,R=l.height,C=e.valToPosH,T=e.va\
lToPosV;return d.ori==0?n(r,u,f,d,p,C,T,y,b,x,R,Zs,hr,ei,Wd,Gd):n(r,u,f,d,p,\
T,C,b,y,R,x,Xs,yr,Za,Bd,Kd)}function Ua(e,t){let n=0,o=0,r=_e(e.bands,za);fo\
r(let i=0;i<r.length;i++){let a=r[i];a.series[0]==t?n=a.dir:a.series[1]==t&&\
(a.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function wh(e,t,n,o,r\
){let i=e.mode,a=e.series[t],l=i==2?a.facets[1].scale:a.scale,u=e.scales[l];\
return r==-1?u.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function In(\
e,t,n,o,r,i){return Po(e,t,(a,l,u,f,d,p,y,b,x,R,C)=>{let T=a.pxRound,_=f.dir\
*(f.ori==0?1:-1),j=f.ori==0?hr:yr,N,ne;_==1?(N=n,ne=o):(N=o,ne=n);let F=T(p(\
l[N],f,R,b)),ie=T(y(u[N],d,C,x)),U=T(p(l[ne],f,R,b)),le=T(y(i==1?d.max:d.min\
,d,C,x)),Y=new Path2D(r);return j(Y,U,le),j(Y,F,le),j(Y,F,ie),Y})}function Y\
s(e,t,n,o,r,i){let a=null;if(e.length>0){a=new Path2D;let l=t==0?ei:Za,u=n;f\
or(let p=0;p<e.length;p++){let y=e[p];if(y[1]>y[0]){let b=y[0]-u;b>0&&l(a,u,\
o,b,o+i),u=y[1]}}let f=n+r-u,d=10;f>0&&l(a,u,o-d/2,f,o+i+d)}return a}functio\
n vh(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function Ya(\
e,t,n,o,r,i,a){let l=[],u=e.length;for(let f=r==1?n:o;f>=n&&f<=o;f+=r)if(t[f\
]===null){let p=f,y=f;if(r==1)for(;++f<=o&&t[f]===null;)y=f;else for(;--f>=n\
&&t[f]===null;)y=f;let b=i(e[p]),x=y==p?b:i(e[y]),R=p-r;b=a<=0&&R>=0&&R<u?i(\
e[R]):b;let T=y+r;x=a>=0&&T>=0&&T<u?i(e[T]):x,x>=b&&l.push([b,x])}return l}f\
unction dd(e){return e==0?_d:e==1?at:t=>vo(t,e)}function zd(e){let t=e==0?Zs\
:Xs,n=e==0?(r,i,a,l,u,f)=>{r.arcTo(i,a,l,u,f)}:(r,i,a,l,u,f)=>{r.arcTo(a,i,u\
,l,f)},o=e==0?(r,i,a,l,u)=>{r.rect(i,a,l,u)}:(r,i,a,l,u)=>{r.rect(a,i,u,l)};\
return(r,i,a,l,u,f=0,d=0)=>{f==0&&d==0?o(r,i,a,l,u):(f=hn(f,l/2,u/2),d=hn(d,\
l/2,u/2),t(r,i+f,a),n(r,i+l,a,i+l,a+u,f),n(r,i+l,a+u,i,a+u,d),n(r,i,a+u,i,a,\
d),n(r,i,a,i+l,a,f),r.closePath())}}var Zs=(e,t,n)=>{e.moveTo(t,n)},Xs=(e,t,\
n)=>{e.moveTo(n,t)},hr=(e,t,n)=>{e.lineTo(t,n)},yr=(e,t,n)=>{e.lineTo(n,t)},\
ei=zd(0),Za=zd(1),Wd=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},Bd=(e,t,n,o,r,i)=>{e.\
arc(n,t,o,r,i)},Gd=(e,t,n,o,r,i,a)=>{e.bezierCurveTo(t,n,o,r,i,a)},Kd=(e,t,n\
,o,r,i,a)=>{e.bezierCurveTo(n,t,r,o,a,i)};function Ud(e){return(t,n,o,r,i)=>\
Po(t,n,(a,l,u,f,d,p,y,b,x,R,C)=>{let{pxRound:T,points:_}=a,j,N;f.ori==0?(j=Z\
s,N=Wd):(j=Xs,N=Bd);let ne=De(_.width*Se,3),F=(_.size-_.width)/2*Se,ie=De(F*\
2,3),U=new Path2D,le=new Path2D,{left:Y,top:D,width:X,height:E}=t.bbox;ei(le\
,Y-ie,D-ie,X+ie*2,E+ie*2);let oe=K=>{if(u[K]!=null){let pe=T(p(l[K],f,R,b)),\
G=T(y(u[K],d,C,x));j(U,pe+F,G),N(U,pe,G,F,0,Js*2)}};if(i)i.forEach(oe);else \
for(let K=o;K<=r;K++)oe(K);return{stroke:ne>0?U:null,fill:U,clip:le,flags:pr\
|$a}})}function Yd(e){return(t,n,o,r,i,a)=>{o!=r&&(i!=o&&a!=o&&e(t,n,o),i!=r\
&&a!=r&&e(t,n,r),e(t,n,a))}}var _h=Yd(hr),xh=Yd(yr);function Zd(e){let t=_e(\
e?.alignGaps,0);return(n,o,r,i)=>Po(n,o,(a,l,u,f,d,p,y,b,x,R,C)=>{[r,i]=Bs(u\
,r,i);let T=a.pxRound,_=E=>T(p(E,f,R,b)),j=E=>T(y(E,d,C,x)),N,ne;f.ori==0?(N\
=hr,ne=_h):(N=yr,ne=xh);let F=f.dir*(f.ori==0?1:-1),ie={stroke:new Path2D,fi\
ll:null,clip:null,band:null,gaps:null,flags:pr},U=ie.stroke,le=!1;if(i-r>=R*\
4){let E=Q=>n.posToVal(Q,f.key,!0),oe=null,K=null,pe,G,Dt,Fe=_(l[F==1?r:i]),\
be=_(l[r]),Re=_(l[i]),ce=E(F==1?be+1:Re-1);for(let Q=F==1?r:i;Q>=r&&Q<=i;Q+=\
F){let nt=l[Q],Ie=(F==1?nt<ce:nt>ce)?Fe:_(nt),Pe=u[Q];Ie==Fe?Pe!=null?(G=Pe,\
oe==null?(N(U,Ie,j(G)),pe=oe=K=G):G<oe?oe=G:G>K&&(K=G)):Pe===null&&(le=!0):(\
oe!=null&&ne(U,Fe,j(oe),j(K),j(pe),j(G)),Pe!=null?(G=Pe,N(U,Ie,j(G)),oe=K=pe\
=G):(oe=K=null,Pe===null&&(le=!0)),Fe=Ie,ce=E(Fe+F))}oe!=null&&oe!=K&&Dt!=Fe\
&&ne(U,Fe,j(oe),j(K),j(pe),j(G))}else for(let E=F==1?r:i;E>=r&&E<=i;E+=F){le\
t oe=u[E];oe===null?le=!0:oe!=null&&N(U,_(l[E]),j(oe))}let[D,X]=Ua(n,o);if(a\
.fill!=null||D!=0){let E=ie.fill=new Path2D(U),oe=a.fillTo(n,o,a.min,a.max,D\
),K=j(oe),pe=_(l[r]),G=_(l[i]);F==-1&&([G,pe]=[pe,G]),N(E,G,K),N(E,pe,K)}if(\
!a.spanGaps){let E=[];le&&E.push(...Ya(l,u,r,i,F,_,t)),ie.gaps=E=a.gaps(n,o,\
r,i,E),ie.clip=Ys(E,f.ori,b,x,R,C)}return X!=0&&(ie.band=X==2?[In(n,o,r,i,U,\
-1),In(n,o,r,i,U,1)]:In(n,o,r,i,U,X)),ie})}function kh(e){let t=_e(e.align,1\
),n=_e(e.ascDesc,!1),o=_e(e.alignGaps,0),r=_e(e.extend,!1);return(i,a,l,u)=>\
Po(i,a,(f,d,p,y,b,x,R,C,T,_,j)=>{[l,u]=Bs(p,l,u);let N=f.pxRound,{left:ne,wi\
dth:F}=i.bbox,ie=be=>N(x(be,y,_,C)),U=be=>N(R(be,b,j,T)),le=y.ori==0?hr:yr,Y\
={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:pr},D=Y.st\
roke,X=y.dir*(y.ori==0?1:-1),E=U(p[X==1?l:u]),oe=ie(d[X==1?l:u]),K=oe,pe=oe;\
r&&t==-1&&(pe=ne,le(D,pe,E)),le(D,oe,E);for(let be=X==1?l:u;be>=l&&be<=u;be+\
=X){let Re=p[be];if(Re==null)continue;let ce=ie(d[be]),Q=U(Re);t==1?le(D,ce,\
E):le(D,K,Q),le(D,ce,Q),E=Q,K=ce}let G=K;r&&t==1&&(G=ne+F,le(D,G,E));let[Dt,\
Fe]=Ua(i,a);if(f.fill!=null||Dt!=0){let be=Y.fill=new Path2D(D),Re=f.fillTo(\
i,a,f.min,f.max,Dt),ce=U(Re);le(be,G,ce),le(be,pe,ce)}if(!f.spanGaps){let be\
=[];be.push(...Ya(d,p,l,u,X,ie,o));let Re=f.width*Se/2,ce=n||t==1?Re:-Re,Q=n\
||t==-1?-Re:Re;be.forEach(nt=>{nt[0]+=ce,nt[1]+=Q}),Y.gaps=be=f.gaps(i,a,l,u\
,be),Y.clip=Ys(be,y.ori,C,T,_,j)}return Fe!=0&&(Y.band=Fe==2?[In(i,a,l,u,D,-\
1),In(i,a,l,u,D,1)]:In(i,a,l,u,D,Fe)),Y})}function fd(e,t,n,o,r,i,a=Oe){if(e\
.length>1){let l=null;for(let u=0,f=1/0;u<e.length;u++)if(t[u]!==void 0){if(\
l!=null){let d=lt(e[u]-e[l]);d<f&&(f=d,a=lt(n(e[u],o,r,i)-n(e[l],o,r,i)))}l=\
u}}return a}function Sh(e){e=e||Ur;let t=_e(e.size,[.6,Oe,1]),n=e.align||0,o\
=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="number"?[r,0]:r;let i=me(r),\
a=1-t[0],l=_e(t[1],Oe),u=_e(t[2],1),f=_e(e.disp,Ur),d=_e(e.each,b=>{}),{fill\
:p,stroke:y}=f;return(b,x,R,C)=>Po(b,x,(T,_,j,N,ne,F,ie,U,le,Y,D)=>{let X=T.\
pxRound,E=n,oe=o*Se,K=l*Se,pe=u*Se,G,Dt;N.ori==0?[G,Dt]=i(b,x):[Dt,G]=i(b,x)\
;let Fe=N.dir*(N.ori==0?1:-1),be=N.ori==0?ei:Za,Re=N.ori==0?d:(I,je,ot,To,so\
,wn,io)=>{d(I,je,ot,so,To,io,wn)},ce=_e(b.bands,za).find(I=>I.series[0]==x),\
Q=ce!=null?ce.dir:0,nt=T.fillTo(b,x,T.min,T.max,Q),Ct=X(ie(nt,ne,D,le)),Ie,P\
e,an,Vt=Y,Qe=X(T.width*Se),bn=!1,Nn=null,Ut=null,qn=null,Ro=null;p!=null&&(Q\
e==0||y!=null)&&(bn=!0,Nn=p.values(b,x,R,C),Ut=new Map,new Set(Nn).forEach(I\
=>{I!=null&&Ut.set(I,new Path2D)}),Qe>0&&(qn=y.values(b,x,R,C),Ro=new Map,ne\
w Set(qn).forEach(I=>{I!=null&&Ro.set(I,new Path2D)})));let{x0:No,size:xr}=f\
;if(No!=null&&xr!=null){E=1,_=No.values(b,x,R,C),No.unit==2&&(_=_.map(ot=>b.\
posToVal(U+ot*Y,N.key,!0)));let I=xr.values(b,x,R,C);xr.unit==2?Pe=I[0]*Y:Pe\
=F(I[0],N,Y,U)-F(0,N,Y,U),Vt=fd(_,j,F,N,Y,U,Vt),an=Vt-Pe+oe}else Vt=fd(_,j,F\
,N,Y,U,Vt),an=Vt*a+oe,Pe=Vt-an;an<1&&(an=0),Qe>=Pe/2&&(Qe=0),an<5&&(X=_d);le\
t is=an>0,oo=Vt-an-(is?Qe:0);Pe=X(Da(oo,pe,K)),Ie=(E==0?Pe/2:E==Fe?0:Pe)-E*F\
e*((E==0?oe/2:0)+(is?Qe/2:0));let Mt={stroke:null,fill:null,clip:null,band:n\
ull,gaps:null,flags:0},Lo=bn?null:new Path2D,Ln=null;if(ce!=null)Ln=b.data[c\
e.series[1]];else{let{y0:I,y1:je}=f;I!=null&&je!=null&&(j=je.values(b,x,R,C)\
,Ln=I.values(b,x,R,C))}let ro=G*Pe,ue=Dt*Pe;for(let I=Fe==1?R:C;I>=R&&I<=C;I\
+=Fe){let je=j[I];if(je==null)continue;if(Ln!=null){let jt=Ln[I]??0;if(je-jt\
==0)continue;Ct=ie(jt,ne,D,le)}let ot=N.distr!=2||f!=null?_[I]:I,To=F(ot,N,Y\
,U),so=ie(_e(je,nt),ne,D,le),wn=X(To-Ie),io=X(Ot(so,Ct)),Ft=X(hn(so,Ct)),Yt=\
io-Ft;if(je!=null){let jt=je<0?ue:ro,ln=je<0?ro:ue;bn?(Qe>0&&qn[I]!=null&&be\
(Ro.get(qn[I]),wn,Ft+Gt(Qe/2),Pe,Ot(0,Yt-Qe),jt,ln),Nn[I]!=null&&be(Ut.get(N\
n[I]),wn,Ft+Gt(Qe/2),Pe,Ot(0,Yt-Qe),jt,ln)):be(Lo,wn,Ft+Gt(Qe/2),Pe,Ot(0,Yt-\
Qe),jt,ln),Re(b,x,I,wn-Qe/2,Ft,Pe+Qe,Yt)}}return Qe>0?Mt.stroke=bn?Ro:Lo:bn|\
|(Mt._fill=T.width==0?T._fill:T._stroke??T._fill,Mt.width=0),Mt.fill=bn?Ut:L\
o,Mt})}function Ph(e,t){let n=_e(t?.alignGaps,0);return(o,r,i,a)=>Po(o,r,(l,\
u,f,d,p,y,b,x,R,C,T)=>{[i,a]=Bs(f,i,a);let _=l.pxRound,j=G=>_(y(G,d,C,x)),N=\
G=>_(b(G,p,T,R)),ne,F,ie;d.ori==0?(ne=Zs,ie=hr,F=Gd):(ne=Xs,ie=yr,F=Kd);let \
U=d.dir*(d.ori==0?1:-1),le=j(u[U==1?i:a]),Y=le,D=[],X=[];for(let G=U==1?i:a;\
G>=i&&G<=a;G+=U)if(f[G]!=null){let Fe=u[G],be=j(Fe);D.push(Y=be),X.push(N(f[\
G]))}let E={stroke:e(D,X,ne,ie,F,_),fill:null,clip:null,band:null,gaps:null,\
flags:pr},oe=E.stroke,[K,pe]=Ua(o,r);if(l.fill!=null||K!=0){let G=E.fill=new\
 Path2D(oe),Dt=l.fillTo(o,r,l.min,l.max,K),Fe=N(Dt);ie(G,Y,Fe),ie(G,le,Fe)}i\
f(!l.spanGaps){let G=[];G.push(...Ya(u,f,i,a,U,j,n)),E.gaps=G=l.gaps(o,r,i,a\
,G),E.clip=Ys(G,d.ori,x,R,C,T)}return pe!=0&&(E.band=pe==2?[In(o,r,i,a,oe,-1\
),In(o,r,i,a,oe,1)]:In(o,r,i,a,oe,pe)),E})}function Ch(e){return Ph(Mh,e)}fu\
nction Mh(e,t,n,o,r,i){let a=e.length;if(a<2)return null;let l=new Path2D;if\
(n(l,e[0],t[0]),a==2)o(l,e[1],t[1]);else{let u=Array(a),f=Array(a-1),d=Array\
(a-1),p=Array(a-1);for(let y=0;y<a-1;y++)d[y]=t[y+1]-t[y],p[y]=e[y+1]-e[y],f\
[y]=d[y]/p[y];u[0]=f[0];for(let y=1;y<a-1;y++)f[y]===0||f[y-1]===0||f[y-1]>0\
!=f[y]>0?u[y]=0:(u[y]=3*(p[y-1]+p[y])/((2*p[y]+p[y-1])/f[y-1]+(p[y]+2*p[y-1]\
)/f[y]),isFinite(u[y])||(u[y]=0));u[a-1]=f[a-2];for(let y=0;y<a-1;y++)r(l,e[\
y]+p[y]/3,t[y]+u[y]*p[y]/3,e[y+1]-p[y]/3,t[y+1]-u[y+1]*p[y]/3,e[y+1],t[y+1])\
}return l}var Ea=new Set;function md(){for(let e of Ea)e.syncRect(!0)}gr&&(k\
o(ag,cr,md),ko(lg,cr,md,!0),ko(Qs,cr,()=>{xt.pxRatio=Se}));var Rh=Zd(),Nh=Ud\
();function pd(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].conca\
t(e.slice(1))).map((i,a)=>Va(i,a,t,n))}function Lh(e,t){return e.map((n,o)=>\
o==0?{}:tt({},t,n))}function Va(e,t,n,o){return tt({},t==0?n:o,e)}function X\
d(e,t,n){return t==null?fr:[t,n]}var Th=Xd;function Oh(e,t,n){return t==null\
?fr:zs(t,n,Ja,!0)}function ef(e,t,n,o){return t==null?fr:Gs(t,n,e.scales[o].\
log,!1)}var Dh=ef;function tf(e,t,n,o){return t==null?fr:Ha(t,n,e.scales[o].\
log,!1)}var jh=tf;function Ah(e,t,n,o,r){let i=Ot(Wc(e),Wc(t)),a=t-e,l=gn(r/\
o*a,n);do{let u=n[l],f=o*u/a;if(f>=r&&i+(u<5?to.get(u):0)<=17)return[u,f]}wh\
ile(++l<n.length);return[0,0]}function gd(e){let t,n;return e=e.replace(/(\\\
d+)px/,(o,r)=>(t=at((n=+r)*Se))+"px"),[e,t,n]}function $h(e){e.show&&[e.font\
,e.labelFont].forEach(t=>{let n=De(t[2]*Se,1);t[0]=t[0].replace(/[0-9.]+px/,\
n+"px"),t[1]=n})}function xt(e,t,n){let o={mode:_e(e.mode,1)},r=o.mode;funct\
ion i(c,m,g,h){let w=m.valToPct(c);return h+g*(m.dir==-1?1-w:w)}function a(c\
,m,g,h){let w=m.valToPct(c);return h+g*(m.dir==-1?w:1-w)}function l(c,m,g,h)\
{return m.ori==0?i(c,m,g,h):a(c,m,g,h)}o.valToPosH=i,o.valToPosV=a;let u=!1;\
o.status=0;let f=o.root=rn(Jp);if(e.id!=null&&(f.id=e.id),Bt(f,e.class),e.ti\
tle){let c=rn(Wp,f);c.textContent=e.title}let d=pn("canvas"),p=o.ctx=d.getCo\
ntext("2d"),y=rn(Bp,f);ko("click",y,c=>{c.target===x&&(Ae!=Ho||qe!=Jo)&&bt.c\
lick(o,c)},!0);let b=o.under=rn(Gp,y);y.appendChild(d);let x=o.over=rn(Kp,y)\
;e=mr(e);let R=+_e(e.pxAlign,1),C=dd(R);(e.plugins||[]).forEach(c=>{c.opts&&\
(e=c.opts(o,e)||e)});let T=e.ms||.001,_=o.series=r==1?pd(e.series||[],rd,ud,\
!1):Lh(e.series||[null],ld),j=o.axes=pd(e.axes||[],od,id,!0),N=o.scales={},n\
e=o.bands=e.bands||[];ne.forEach(c=>{c.fill=me(c.fill||null),c.dir=_e(c.dir,\
-1)});let F=r==2?_[1].facets[0].scale:_[0].scale,ie={axes:Dm,series:Rm},U=(e\
.drawOrder||["axes","series"]).map(c=>ie[c]);function le(c){let m=c.distr==3\
?g=>Fn(g>0?g:c.clamp(o,g,c.min,c.max,c.key)):c.distr==4?g=>Pa(g,c.asinh):c.d\
istr==100?g=>c.fwd(g):g=>g;return g=>{let h=m(g),{_min:w,_max:v}=c,P=v-w;ret\
urn(h-w)/P}}function Y(c){let m=N[c];if(m==null){let g=(e.scales||Ur)[c]||Ur\
;if(g.from!=null){Y(g.from);let h=tt({},N[g.from],g,{key:c});h.valToPct=le(h\
),N[c]=h}else{m=N[c]=tt({},c==F?Jd:bh,g),m.key=c;let h=m.time,w=m.range,v=eo\
(w);if((c!=F||r==2&&!h)&&(v&&(w[0]==null||w[1]==null)&&(w={min:w[0]==null?Jc\
:{mode:1,hard:w[0],soft:w[0]},max:w[1]==null?Jc:{mode:1,hard:w[1],soft:w[1]}\
},v=!1),!v&&Us(w))){let P=w;w=(L,O,A)=>O==null?fr:zs(O,A,P)}m.range=me(w||(h\
?Th:c==F?m.distr==3?Dh:m.distr==4?jh:Xd:m.distr==3?ef:m.distr==4?tf:Oh)),m.a\
uto=me(v?!1:m.auto),m.clamp=me(m.clamp||yh),m._min=m._max=null,m.valToPct=le\
(m)}}}Y("x"),Y("y"),r==1&&_.forEach(c=>{Y(c.scale)}),j.forEach(c=>{Y(c.scale\
)});for(let c in e.scales)Y(c);let D=N[F],X=D.distr,E,oe;D.ori==0?(Bt(f,Qp),\
E=i,oe=a):(Bt(f,zp),E=a,oe=i);let K={};for(let c in N){let m=N[c];(m.min!=nu\
ll||m.max!=null)&&(K[c]={min:m.min,max:m.max},m.min=m.max=null)}let pe=e.tzD\
ate||(c=>new Date(at(c/T))),G=e.fmtDate||Wa,Dt=T==1?Qg(pe):Bg(pe),Fe=ed(pe,X\
c(T==1?Jg:Wg,G)),be=nd(pe,td(Kg,G)),Re=[],ce=o.legend=tt({},Zg,e.legend),Q=o\
.cursor=tt({},rh,{drag:{y:r==2}},e.cursor),nt=ce.show,Ct=Q.show,Ie=ce.marker\
s;ce.idxs=Re,Ie.width=me(Ie.width),Ie.dash=me(Ie.dash),Ie.stroke=me(Ie.strok\
e),Ie.fill=me(Ie.fill);let Pe,an,Vt,Qe=[],bn=[],Nn,Ut=!1,qn={};if(ce.live){l\
et c=_[1]?_[1].values:null;Ut=c!=null,Nn=Ut?c(o,1,0):{_:0};for(let m in Nn)q\
n[m]=Ia}if(nt)if(Pe=pn("table",tg,f),Vt=pn("tbody",null,Pe),ce.mount(o,Pe),U\
t){an=pn("thead",null,Pe,Vt);let c=pn("tr",null,an);pn("th",null,c);for(var \
Ro in Nn)pn("th",Lc,c).textContent=Ro}else Bt(Pe,og),ce.live&&Bt(Pe,ng);let \
No={show:!0},xr={show:!1};function is(c,m){if(m==0&&(Ut||!ce.live||r==2))ret\
urn fr;let g=[],h=pn("tr",rg,Vt,Vt.childNodes[m]);Bt(h,c.class),c.show||Bt(h\
,xo);let w=pn("th",null,h);if(Ie.show){let L=rn(sg,w);if(m>0){let O=Ie.width\
(o,m);O&&(L.style.border=O+"px "+Ie.dash(o,m)+" "+Ie.stroke(o,m)),L.style.ba\
ckground=Ie.fill(o,m)}}let v=rn(Lc,w);c.label instanceof HTMLElement?v.appen\
dChild(c.label):v.textContent=c.label,m>0&&(Ie.show||(v.style.color=c.width>\
0?Ie.stroke(o,m):Ie.fill(o,m)),Mt("click",w,L=>{if(Q._lock)return;lo(L);let \
O=_.indexOf(c);if((L.ctrlKey||L.metaKey)!=ce.isolate){let A=_.some((V,q)=>q>\
0&&q!=O&&V.show);_.forEach((V,q)=>{q>0&&_n(q,A?q==O?No:xr:No,!0,et.setSeries\
)})}else _n(O,{show:!c.show},!0,et.setSeries)},!1),Do&&Mt(jc,w,L=>{Q._lock||\
(lo(L),_n(_.indexOf(c),zo,!0,et.setSeries))},!1));for(var P in Nn){let L=pn(\
"td",ig,h);L.textContent="--",g.push(L)}return[h,g]}let oo=new Map;function \
Mt(c,m,g,h=!0){let w=oo.get(m)||{},v=Q.bind[c](o,m,g,h);v&&(ko(c,m,w[c]=v),o\
o.set(m,w))}function Lo(c,m,g){let h=oo.get(m)||{};for(let w in h)(c==null||\
w==c)&&(Oa(w,m,h[w]),delete h[w]);c==null&&oo.delete(m)}let Ln=0,ro=0,ue=0,I\
=0,je=0,ot=0,To=je,so=ot,wn=ue,io=I,Ft=0,Yt=0,jt=0,ln=0;o.bbox={};let Pi=!1,\
as=!1,Oo=!1,ao=!1,ls=!1,Zt=!1;function Ci(c,m,g){(g||c!=o.width||m!=o.height\
)&&vl(c,m),Vo(!1),Oo=!0,as=!0,Fo()}function vl(c,m){o.width=Ln=ue=c,o.height\
=ro=I=m,je=ot=0,_m(),xm();let g=o.bbox;Ft=g.left=vo(je*Se,.5),Yt=g.top=vo(ot\
*Se,.5),jt=g.width=vo(ue*Se,.5),ln=g.height=vo(I*Se,.5)}let bm=3;function wm\
(){let c=!1,m=0;for(;!c;){m++;let g=Tm(m),h=Om(m);c=m==bm||g&&h,c||(vl(o.wid\
th,o.height),as=!0)}}function vm({width:c,height:m}){Ci(c,m)}o.setSize=vm;fu\
nction _m(){let c=!1,m=!1,g=!1,h=!1;j.forEach((w,v)=>{if(w.show&&w._show){le\
t{side:P,_size:L}=w,O=P%2,A=w.label!=null?w.labelSize:0,V=L+A;V>0&&(O?(ue-=V\
,P==3?(je+=V,h=!0):g=!0):(I-=V,P==0?(ot+=V,c=!0):m=!0))}}),uo[0]=c,uo[1]=g,u\
o[2]=m,uo[3]=h,ue-=Hn[1]+Hn[3],je+=Hn[3],I-=Hn[2]+Hn[0],ot+=Hn[0]}function x\
m(){let c=je+ue,m=ot+I,g=je,h=ot;function w(v,P){switch(v){case 1:return c+=\
P,c-P;case 2:return m+=P,m-P;case 3:return g-=P,g+P;case 0:return h-=P,h+P}}\
j.forEach((v,P)=>{if(v.show&&v._show){let L=v.side;v._pos=w(L,v._size),v.lab\
el!=null&&(v._lpos=w(L,v.labelSize))}})}if(Q.dataIdx==null){let c=Q.hover,m=\
c.skip=new Set(c.skip??[]);m.add(void 0);let g=c.prox=me(c.prox),h=c.bias??=\
0;Q.dataIdx=(w,v,P,L)=>{if(v==0)return P;let O=P,A=g(w,v,P,L)??Oe,V=A>=0&&A<\
Oe,q=D.ori==0?ue:I,se=Q.left,xe=t[0],we=t[v];if(m.has(we[P])){O=null;let de=\
null,ee=null,z;if(h==0||h==-1)for(z=P;de==null&&z-- >0;)m.has(we[z])||(de=z)\
;if(h==0||h==1)for(z=P;ee==null&&z++<we.length;)m.has(we[z])||(ee=z);if(de!=\
null||ee!=null)if(V){let Ee=de==null?-1/0:E(xe[de],D,q,0),Be=ee==null?1/0:E(\
xe[ee],D,q,0),pt=se-Ee,Ne=Be-se;pt<=Ne?pt<=A&&(O=de):Ne<=A&&(O=ee)}else O=ee\
==null?de:de==null?ee:P-de<=ee-P?de:ee}else V&&lt(se-E(xe[P],D,q,0))>A&&(O=n\
ull);return O}}let lo=c=>{Q.event=c};Q.idxs=Re,Q._lock=!1;let kt=Q.points;kt\
.show=me(kt.show),kt.size=me(kt.size),kt.stroke=me(kt.stroke),kt.width=me(kt\
.width),kt.fill=me(kt.fill);let vn=o.focus=tt({},e.focus||{alpha:.3},Q.focus\
),Do=vn.prox>=0,jo=Do&&kt.one,Xt=[],Ao=[],$o=[];function _l(c,m){let g=kt.sh\
ow(o,m);if(g instanceof HTMLElement)return Bt(g,eg),Bt(g,c.class),Cn(g,-10,-\
10,ue,I),x.insertBefore(g,Xt[m]),g}function xl(c,m){if(r==1||m>0){let g=r==1\
&&N[c.scale].time,h=c.value;c.value=g?Kc(h)?nd(pe,td(h,G)):h||be:h||ph,c.lab\
el=c.label||(g?ih:sh)}if(jo||m>0){c.width=c.width==null?1:c.width,c.paths=c.\
paths||Rh||bg,c.fillTo=me(c.fillTo||wh),c.pxAlign=+_e(c.pxAlign,R),c.pxRound\
=dd(c.pxAlign),c.stroke=me(c.stroke||null),c.fill=me(c.fill||null),c._stroke\
=c._fill=c._paths=c._focus=null;let g=gh(Ot(1,c.width),1),h=c.points=tt({},{\
size:g,width:Ot(1,g*.2),stroke:c.stroke,space:g*2,paths:Nh,_stroke:null,_fil\
l:null},c.points);h.show=me(h.show),h.filter=me(h.filter),h.fill=me(h.fill),\
h.stroke=me(h.stroke),h.paths=me(h.paths),h.pxAlign=c.pxAlign}if(nt){let g=i\
s(c,m);Qe.splice(m,0,g[0]),bn.splice(m,0,g[1]),ce.values.push(null)}if(Ct){R\
e.splice(m,0,null);let g=null;jo?m==0&&(g=_l(c,m)):m>0&&(g=_l(c,m)),Xt.splic\
e(m,0,g),Ao.splice(m,0,0),$o.splice(m,0,0)}mt("addSeries",m)}function km(c,m\
){m=m??_.length,c=r==1?Va(c,m,rd,ud):Va(c,m,{},ld),_.splice(m,0,c),xl(_[m],m\
)}o.addSeries=km;function Sm(c){if(_.splice(c,1),nt){ce.values.splice(c,1),b\
n.splice(c,1);let m=Qe.splice(c,1)[0];Lo(null,m.firstChild),m.remove()}Ct&&(\
Re.splice(c,1),Xt.splice(c,1)[0].remove(),Ao.splice(c,1),$o.splice(c,1)),mt(\
"delSeries",c)}o.delSeries=Sm;let uo=[!1,!1,!1,!1];function Pm(c,m){if(c._sh\
ow=c.show,c.show){let g=c.side%2,h=N[c.scale];h==null&&(c.scale=g?_[1].scale\
:F,h=N[c.scale]);let w=h.time;c.size=me(c.size),c.space=me(c.space),c.rotate\
=me(c.rotate),eo(c.incrs)&&c.incrs.forEach(P=>{!to.has(P)&&to.set(P,Sd(P))})\
,c.incrs=me(c.incrs||(h.distr==2?Ig:w?T==1?Hg:zg:_o)),c.splits=me(c.splits||\
(w&&h.distr==1?Dt:h.distr==3?ja:h.distr==4?uh:lh)),c.stroke=me(c.stroke),c.g\
rid.stroke=me(c.grid.stroke),c.ticks.stroke=me(c.ticks.stroke),c.border.stro\
ke=me(c.border.stroke);let v=c.values;c.values=eo(v)&&!eo(v[0])?me(v):w?eo(v\
)?ed(pe,Xc(v,G)):Kc(v)?Gg(pe,v):v||Fe:v||ah,c.filter=me(c.filter||(h.distr>=\
3&&h.log==10?fh:h.distr==3&&h.log==2?mh:xd)),c.font=gd(c.font),c.labelFont=g\
d(c.labelFont),c._size=c.size(o,null,m,0),c._space=c._rotate=c._incrs=c._fou\
nd=c._splits=c._values=null,c._size>0&&(uo[m]=!0,c._el=rn(Up,y))}}function k\
r(c,m,g,h){let[w,v,P,L]=g,O=m%2,A=0;return O==0&&(L||v)&&(A=m==0&&!w||m==2&&\
!P?at(od.size/3):0),O==1&&(w||P)&&(A=m==1&&!v||m==3&&!L?at(id.size/2):0),A}l\
et kl=o.padding=(e.padding||[kr,kr,kr,kr]).map(c=>me(_e(c,kr))),Hn=o._paddin\
g=kl.map((c,m)=>c(o,m,uo,0)),yt,ut=null,ct=null,us=r==1?_[0].idxs:null,un=nu\
ll,Sr=!1;function Sl(c,m){if(t=c??[],o.data=o._data=t,r==2){yt=0;for(let g=1\
;g<_.length;g++)yt+=t[g][0].length}else{t.length==0&&(o.data=o._data=t=[[]])\
,un=t[0],yt=un.length;let g=t;if(X==2){g=t.slice();let h=g[0]=Array(yt);for(\
let w=0;w<yt;w++)h[w]=w}o._data=t=g}if(Vo(!0),mt("setData"),X==2&&(Oo=!0),m!\
==!1){let g=D;g.auto(o,Sr)?Mi():Qn(F,g.min,g.max),ao=ao||Q.left>=0,Zt=!0,Fo(\
)}}o.setData=Sl;function Mi(){Sr=!0;let c,m;r==1&&(yt>0?(ut=us[0]=0,ct=us[1]\
=yt-1,c=t[0][ut],m=t[0][ct],X==2?(c=ut,m=ct):c==m&&(X==3?[c,m]=Gs(c,c,D.log,\
!1):X==4?[c,m]=Ha(c,c,D.log,!1):D.time?m=c+at(86400/T):[c,m]=zs(c,m,Ja,!0)))\
:(ut=us[0]=c=null,ct=us[1]=m=null)),Qn(F,c,m)}let cs,Eo,Ri,Ni,Li,Ti,Oi,Di,ji\
,At;function Pl(c,m,g,h,w,v){c??=Oc,g??=za,h??="butt",w??=Oc,v??="round",c!=\
cs&&(p.strokeStyle=cs=c),w!=Eo&&(p.fillStyle=Eo=w),m!=Ri&&(p.lineWidth=Ri=m)\
,v!=Li&&(p.lineJoin=Li=v),h!=Ti&&(p.lineCap=Ti=h),g!=Ni&&p.setLineDash(Ni=g)\
}function Cl(c,m,g,h){m!=Eo&&(p.fillStyle=Eo=m),c!=Oi&&(p.font=Oi=c),g!=Di&&\
(p.textAlign=Di=g),h!=ji&&(p.textBaseline=ji=h)}function Ai(c,m,g,h,w=0){if(\
h.length>0&&c.auto(o,Sr)&&(m==null||m.min==null)){let v=_e(ut,0),P=_e(ct,h.l\
ength-1),L=g.min==null?fg(h,v,P,w,c.distr==3):[g.min,g.max];c.min=hn(c.min,g\
.min=L[0]),c.max=Ot(c.max,g.max=L[1])}}let Ml={min:null,max:null};function C\
m(){for(let h in N){let w=N[h];K[h]==null&&(w.min==null||K[F]!=null&&w.auto(\
o,Sr))&&(K[h]=Ml)}for(let h in N){let w=N[h];K[h]==null&&w.from!=null&&K[w.f\
rom]!=null&&(K[h]=Ml)}K[F]!=null&&Vo(!0);let c={};for(let h in K){let w=K[h]\
;if(w!=null){let v=c[h]=mr(N[h],_g);if(w.min!=null)tt(v,w);else if(h!=F||r==\
2)if(yt==0&&v.from==null){let P=v.range(o,null,null,h);v.min=P[0],v.max=P[1]\
}else v.min=Oe,v.max=-Oe}}if(yt>0){_.forEach((h,w)=>{if(r==1){let v=h.scale,\
P=K[v];if(P==null)return;let L=c[v];if(w==0){let O=L.range(o,L.min,L.max,v);\
L.min=O[0],L.max=O[1],ut=gn(L.min,t[0]),ct=gn(L.max,t[0]),ct-ut>1&&(t[0][ut]\
<L.min&&ut++,t[0][ct]>L.max&&ct--),h.min=un[ut],h.max=un[ct]}else h.show&&h.\
auto&&Ai(L,P,h,t[w],h.sorted);h.idxs[0]=ut,h.idxs[1]=ct}else if(w>0&&h.show&\
&h.auto){let[v,P]=h.facets,L=v.scale,O=P.scale,[A,V]=t[w],q=c[L],se=c[O];q!=\
null&&Ai(q,K[L],v,A,v.sorted),se!=null&&Ai(se,K[O],P,V,P.sorted),h.min=P.min\
,h.max=P.max}});for(let h in c){let w=c[h],v=K[h];if(w.from==null&&(v==null|\
|v.min==null)){let P=w.range(o,w.min==Oe?null:w.min,w.max==-Oe?null:w.max,h)\
;w.min=P[0],w.max=P[1]}}}for(let h in c){let w=c[h];if(w.from!=null){let v=c\
[w.from];if(v.min==null)w.min=w.max=null;else{let P=w.range(o,v.min,v.max,h)\
;w.min=P[0],w.max=P[1]}}}let m={},g=!1;for(let h in c){let w=c[h],v=N[h];if(\
v.min!=w.min||v.max!=w.max){v.min=w.min,v.max=w.max;let P=v.distr;v._min=P==\
3?Fn(v.min):P==4?Pa(v.min,v.asinh):P==100?v.fwd(v.min):v.min,v._max=P==3?Fn(\
v.max):P==4?Pa(v.max,v.asinh):P==100?v.fwd(v.max):v.max,m[h]=g=!0}}if(g){_.f\
orEach((h,w)=>{r==2?w>0&&m.y&&(h._paths=null):m[h.scale]&&(h._paths=null)});\
for(let h in m)Oo=!0,mt("setScale",h);Ct&&Q.left>=0&&(ao=Zt=!0)}for(let h in\
 K)K[h]=null}function Mm(c){let m=Da(ut-1,0,yt-1),g=Da(ct+1,0,yt-1);for(;c[m\
]==null&&m>0;)m--;for(;c[g]==null&&g<yt-1;)g++;return[m,g]}function Rm(){if(\
yt>0){let c=_.some(m=>m._focus)&&At!=vn.alpha;c&&(p.globalAlpha=At=vn.alpha)\
,_.forEach((m,g)=>{if(g>0&&m.show&&(Rl(g,!1),Rl(g,!0),m._paths==null)){let h\
=At;At!=m.alpha&&(p.globalAlpha=At=m.alpha);let w=r==2?[0,t[g][0].length-1]:\
Mm(t[g]);m._paths=m.paths(o,g,w[0],w[1]),At!=h&&(p.globalAlpha=At=h)}}),_.fo\
rEach((m,g)=>{if(g>0&&m.show){let h=At;At!=m.alpha&&(p.globalAlpha=At=m.alph\
a),m._paths!=null&&Nl(g,!1);{let w=m._paths!=null?m._paths.gaps:null,v=m.poi\
nts.show(o,g,ut,ct,w),P=m.points.filter(o,g,v,w);(v||P)&&(m.points._paths=m.\
points.paths(o,g,ut,ct,P),Nl(g,!0))}At!=h&&(p.globalAlpha=At=h),mt("drawSeri\
es",g)}}),c&&(p.globalAlpha=At=1)}}function Rl(c,m){let g=m?_[c].points:_[c]\
;g._stroke=g.stroke(o,c),g._fill=g.fill(o,c)}function Nl(c,m){let g=m?_[c].p\
oints:_[c],{stroke:h,fill:w,clip:v,flags:P,_stroke:L=g._stroke,_fill:O=g._fi\
ll,_width:A=g.width}=g._paths;A=De(A*Se,3);let V=null,q=A%2/2;m&&O==null&&(O\
=A>0?"#fff":L);let se=g.pxAlign==1&&q>0;if(se&&p.translate(q,q),!m){let xe=F\
t-A/2,we=Yt-A/2,de=jt+A,ee=ln+A;V=new Path2D,V.rect(xe,we,de,ee)}m?$i(L,A,g.\
dash,g.cap,O,h,w,P,v):Nm(c,L,A,g.dash,g.cap,O,h,w,P,V,v),se&&p.translate(-q,\
-q)}function Nm(c,m,g,h,w,v,P,L,O,A,V){let q=!1;O!=0&&ne.forEach((se,xe)=>{i\
f(se.series[0]==c){let we=_[se.series[1]],de=t[se.series[1]],ee=(we._paths||\
Ur).band;eo(ee)&&(ee=se.dir==1?ee[0]:ee[1]);let z,Ee=null;we.show&&ee&&pg(de\
,ut,ct)?(Ee=se.fill(o,xe)||v,z=we._paths.clip):ee=null,$i(m,g,h,w,Ee,P,L,O,A\
,V,z,ee),q=!0}}),q||$i(m,g,h,w,v,P,L,O,A,V)}let Ll=pr|$a;function $i(c,m,g,h\
,w,v,P,L,O,A,V,q){Pl(c,m,g,h,w),(O||A||q)&&(p.save(),O&&p.clip(O),A&&p.clip(\
A)),q?(L&Ll)==Ll?(p.clip(q),V&&p.clip(V),fs(w,P),ds(c,v,m)):L&$a?(fs(w,P),p.\
clip(q),ds(c,v,m)):L&pr&&(p.save(),p.clip(q),V&&p.clip(V),fs(w,P),p.restore(\
),ds(c,v,m)):(fs(w,P),ds(c,v,m)),(O||A||q)&&p.restore()}function ds(c,m,g){g\
>0&&(m instanceof Map?m.forEach((h,w)=>{p.strokeStyle=cs=w,p.stroke(h)}):m!=\
null&&c&&p.stroke(m))}function fs(c,m){m instanceof Map?m.forEach((g,h)=>{p.\
fillStyle=Eo=h,p.fill(g)}):m!=null&&c&&p.fill(m)}function Lm(c,m,g,h){let w=\
j[c],v;if(h<=0)v=[0,0];else{let P=w._space=w.space(o,c,m,g,h),L=w._incrs=w.i\
ncrs(o,c,m,g,h,P);v=Ah(m,g,L,h,P)}return w._found=v}function Ei(c,m,g,h,w,v,\
P,L,O,A){let V=P%2/2;R==1&&p.translate(V,V),Pl(L,P,O,A,L),p.beginPath();let \
q,se,xe,we,de=w+(h==0||h==3?-v:v);g==0?(se=w,we=de):(q=w,xe=de);for(let ee=0\
;ee<c.length;ee++)m[ee]!=null&&(g==0?q=xe=c[ee]:se=we=c[ee],p.moveTo(q,se),p\
.lineTo(xe,we));p.stroke(),R==1&&p.translate(-V,-V)}function Tm(c){let m=!0;\
return j.forEach((g,h)=>{if(!g.show)return;let w=N[g.scale];if(w.min==null){\
g._show&&(m=!1,g._show=!1,Vo(!1));return}else g._show||(m=!1,g._show=!0,Vo(!\
1));let v=g.side,P=v%2,{min:L,max:O}=w,[A,V]=Lm(h,L,O,P==0?ue:I);if(V==0)ret\
urn;let q=w.distr==2,se=g._splits=g.splits(o,h,L,O,A,V,q),xe=w.distr==2?se.m\
ap(z=>un[z]):se,we=w.distr==2?un[se[1]]-un[se[0]]:A,de=g._values=g.values(o,\
g.filter(o,xe,h,V,we),h,V,we);g._rotate=v==2?g.rotate(o,de,h,V):0;let ee=g._\
size;g._size=sn(g.size(o,de,h,c)),ee!=null&&g._size!=ee&&(m=!1)}),m}function\
 Om(c){let m=!0;return kl.forEach((g,h)=>{let w=g(o,h,uo,c);w!=Hn[h]&&(m=!1)\
,Hn[h]=w}),m}function Dm(){for(let c=0;c<j.length;c++){let m=j[c];if(!m.show\
||!m._show)continue;let g=m.side,h=g%2,w,v,P=m.stroke(o,c),L=g==0||g==3?-1:1\
,[O,A]=m._found;if(m.label!=null){let Nt=m.labelGap*L,Ht=at((m._lpos+Nt)*Se)\
;Cl(m.labelFont[0],P,"center",g==2?"top":Tc),p.save(),h==1?(w=v=0,p.translat\
e(Ht,at(Yt+ln/2)),p.rotate((g==3?-Js:Js)/2)):(w=at(Ft+jt/2),v=Ht);let mo=vd(\
m.label)?m.label(o,c,O,A):m.label;p.fillText(mo,w,v),p.restore()}if(A==0)con\
tinue;let V=N[m.scale],q=h==0?jt:ln,se=h==0?Ft:Yt,xe=m._splits,we=V.distr==2\
?xe.map(Nt=>un[Nt]):xe,de=V.distr==2?un[xe[1]]-un[xe[0]]:O,ee=m.ticks,z=m.bo\
rder,Ee=ee.show?ee.size:0,Be=at(Ee*Se),pt=at((m.alignTo==2?m._size-Ee-m.gap:\
m.gap)*Se),Ne=m._rotate*-Js/180,Ge=C(m._pos*Se),It=(Be+pt)*L,Rt=Ge+It;v=h==0\
?Rt:0,w=h==1?Rt:0;let en=m.font[0],cn=m.align==1?lr:m.align==2?xa:Ne>0?lr:Ne\
<0?xa:h==0?"center":g==3?xa:lr,kn=Ne||h==1?"middle":g==2?"top":Tc;Cl(en,P,cn\
,kn);let qt=m.font[1]*m.lineGap,tn=xe.map(Nt=>C(l(Nt,V,q,se))),dn=m._values;\
for(let Nt=0;Nt<dn.length;Nt++){let Ht=dn[Nt];if(Ht!=null){h==0?w=tn[Nt]:v=t\
n[Nt],Ht=""+Ht;let mo=Ht.indexOf(\`
\`)==-1?[Ht]:Ht.split(/\\n/gm);for(let Lt=0;Lt<mo.length;Lt++){let Kl=mo[Lt]\
;Ne?(p.save(),p.translate(w,v+Lt*qt),p.rotate(Ne),p.fillText(Kl,0,0),p.resto\
re()):p.fillText(Kl,w,v+Lt*qt)}}}ee.show&&Ei(tn,ee.filter(o,we,c,A,de),h,g,G\
e,Be,De(ee.width*Se,3),ee.stroke(o,c),ee.dash,ee.cap);let Sn=m.grid;Sn.show&\
&Ei(tn,Sn.filter(o,we,c,A,de),h,h==0?2:1,h==0?Yt:Ft,h==0?ln:jt,De(Sn.width*S\
e,3),Sn.stroke(o,c),Sn.dash,Sn.cap),z.show&&Ei([Ge],[1],h==0?1:0,h==0?1:2,h=\
=1?Yt:Ft,h==1?ln:jt,De(z.width*Se,3),z.stroke(o,c),z.dash,z.cap)}mt("drawAxe\
s")}function Vo(c){_.forEach((m,g)=>{g>0&&(m._paths=null,c&&(r==1?(m.min=nul\
l,m.max=null):m.facets.forEach(h=>{h.min=null,h.max=null})))})}let ms=!1,Vi=\
!1,Pr=[];function jm(){Vi=!1;for(let c=0;c<Pr.length;c++)mt(...Pr[c]);Pr.len\
gth=0}function Fo(){ms||(Rg(Tl),ms=!0)}function Am(c,m=!1){ms=!0,Vi=m,c(o),T\
l(),m&&Pr.length>0&&queueMicrotask(jm)}o.batch=Am;function Tl(){if(Pi&&(Cm()\
,Pi=!1),Oo&&(wm(),Oo=!1),as){if(Ve(b,lr,je),Ve(b,"top",ot),Ve(b,Wr,ue),Ve(b,\
Br,I),Ve(x,lr,je),Ve(x,"top",ot),Ve(x,Wr,ue),Ve(x,Br,I),Ve(y,Wr,Ln),Ve(y,Br,\
ro),d.width=at(Ln*Se),d.height=at(ro*Se),j.forEach(({_el:c,_show:m,_size:g,_\
pos:h,side:w})=>{if(c!=null)if(m){let v=w===3||w===0?g:0,P=w%2==1;Ve(c,P?"le\
ft":"top",h-v),Ve(c,P?"width":"height",g),Ve(c,P?"top":"left",P?ot:je),Ve(c,\
P?"height":"width",P?I:ue),Ta(c,xo)}else Bt(c,xo)}),cs=Eo=Ri=Li=Ti=Oi=Di=ji=\
Ni=null,At=1,Rr(!0),je!=To||ot!=so||ue!=wn||I!=io){Vo(!1);let c=ue/wn,m=I/io\
;if(Ct&&!ao&&Q.left>=0){Q.left*=c,Q.top*=m,Io&&Cn(Io,at(Q.left),0,ue,I),qo&&\
Cn(qo,0,at(Q.top),ue,I);for(let g=0;g<Xt.length;g++){let h=Xt[g];h!=null&&(A\
o[g]*=c,$o[g]*=m,Cn(h,sn(Ao[g]),sn($o[g]),ue,I))}}if($e.show&&!ls&&$e.left>=\
0&&$e.width>0){$e.left*=c,$e.width*=c,$e.top*=m,$e.height*=m;for(let g in Qi\
)Ve(Qo,g,$e[g])}To=je,so=ot,wn=ue,io=I}mt("setSize"),as=!1}Ln>0&&ro>0&&(p.cl\
earRect(0,0,d.width,d.height),mt("drawClear"),U.forEach(c=>c()),mt("draw")),\
$e.show&&ls&&(ps($e),ls=!1),Ct&&ao&&(fo(null,!0,!1),ao=!1),ce.show&&ce.live&\
&Zt&&(Hi(),Zt=!1),u||(u=!0,o.status=1,mt("ready")),Sr=!1,ms=!1}o.redraw=(c,m\
)=>{Oo=m||!1,c!==!1?Qn(F,D.min,D.max):Fo()};function Fi(c,m){let g=N[c];if(g\
.from==null){if(yt==0){let h=g.range(o,m.min,m.max,c);m.min=h[0],m.max=h[1]}\
if(m.min>m.max){let h=m.min;m.min=m.max,m.max=h}if(yt>1&&m.min!=null&&m.max!\
=null&&m.max-m.min<1e-16)return;c==F&&g.distr==2&&yt>0&&(m.min=gn(m.min,t[0]\
),m.max=gn(m.max,t[0]),m.min==m.max&&m.max++),K[c]=m,Pi=!0,Fo()}}o.setScale=\
Fi;let Ii,qi,Io,qo,Ol,Dl,Ho,Jo,jl,Al,Ae,qe,Jn=!1,bt=Q.drag,dt=bt.x,ft=bt.y;C\
t&&(Q.x&&(Ii=rn(Zp,x)),Q.y&&(qi=rn(Xp,x)),D.ori==0?(Io=Ii,qo=qi):(Io=qi,qo=I\
i),Ae=Q.left,qe=Q.top);let $e=o.select=tt({show:!0,over:!0,left:0,width:0,to\
p:0,height:0},e.select),Qo=$e.show?rn(Yp,$e.over?x:b):null;function ps(c,m){\
if($e.show){for(let g in c)$e[g]=c[g],g in Qi&&Ve(Qo,g,c[g]);m!==!1&&mt("set\
Select")}}o.setSelect=ps;function $m(c){if(_[c].show)nt&&Ta(Qe[c],xo);else i\
f(nt&&Bt(Qe[c],xo),Ct){let g=jo?Xt[0]:Xt[c];g!=null&&Cn(g,-10,-10,ue,I)}}fun\
ction Qn(c,m,g){Fi(c,{min:m,max:g})}function _n(c,m,g,h){m.focus!=null&&qm(c\
),m.show!=null&&_.forEach((w,v)=>{v>0&&(c==v||c==null)&&(w.show=m.show,$m(v)\
,r==2?(Qn(w.facets[0].scale,null,null),Qn(w.facets[1].scale,null,null)):Qn(w\
.scale,null,null),Fo())}),g!==!1&&mt("setSeries",c,m),h&&Nr("setSeries",o,c,\
m)}o.setSeries=_n;function Em(c,m){tt(ne[c],m)}function Vm(c,m){c.fill=me(c.\
fill||null),c.dir=_e(c.dir,-1),m=m??ne.length,ne.splice(m,0,c)}function Fm(c\
){c==null?ne.length=0:ne.splice(c,1)}o.addBand=Vm,o.setBand=Em,o.delBand=Fm;\
function Im(c,m){_[c].alpha=m,Ct&&Xt[c]!=null&&(Xt[c].style.opacity=m),nt&&Q\
e[c]&&(Qe[c].style.opacity=m)}let Tn,zn,co,zo={focus:!0};function qm(c){if(c\
!=co){let m=c==null,g=vn.alpha!=1;_.forEach((h,w)=>{if(r==1||w>0){let v=m||w\
==0||w==c;h._focus=m?null:v,g&&Im(w,v?1:vn.alpha)}}),co=c,g&&Fo()}}nt&&Do&&M\
t(Ac,Pe,c=>{Q._lock||(lo(c),co!=null&&_n(null,zo,!0,et.setSeries))});functio\
n xn(c,m,g){let h=N[m];g&&(c=c/Se-(h.ori==1?ot:je));let w=ue;h.ori==1&&(w=I,\
c=w-c),h.dir==-1&&(c=w-c);let v=h._min,P=h._max,L=c/w,O=v+(P-v)*L,A=h.distr;\
return A==3?dr(10,O):A==4?hg(O,h.asinh):A==100?h.bwd(O):O}function Hm(c,m){l\
et g=xn(c,F,m);return gn(g,t[0],ut,ct)}o.valToIdx=c=>gn(c,t[0]),o.posToIdx=H\
m,o.posToVal=xn,o.valToPos=(c,m,g)=>N[m].ori==0?i(c,N[m],g?jt:ue,g?Ft:0):a(c\
,N[m],g?ln:I,g?Yt:0),o.setCursor=(c,m,g)=>{Ae=c.left,qe=c.top,fo(null,m,g)};\
function $l(c,m){Ve(Qo,lr,$e.left=c),Ve(Qo,Wr,$e.width=m)}function El(c,m){V\
e(Qo,"top",$e.top=c),Ve(Qo,Br,$e.height=m)}let Cr=D.ori==0?$l:El,Mr=D.ori==1\
?$l:El;function Jm(){if(nt&&ce.live)for(let c=r==2?1:0;c<_.length;c++){if(c=\
=0&&Ut)continue;let m=ce.values[c],g=0;for(let h in m)bn[c][g++].firstChild.\
nodeValue=m[h]}}function Hi(c,m){if(c!=null&&(c.idxs?c.idxs.forEach((g,h)=>{\
Re[h]=g}):vg(c.idx)||Re.fill(c.idx),ce.idx=Re[0]),nt&&ce.live){for(let g=0;g\
<_.length;g++)(g>0||r==1&&!Ut)&&Qm(g,Re[g]);Jm()}Zt=!1,m!==!1&&mt("setLegend\
")}o.setLegend=Hi;function Qm(c,m){let g=_[c],h=c==0&&X==2?un:t[c],w;Ut?w=g.\
values(o,c,m)??qn:(w=g.value(o,m==null?null:h[m],c,m),w=w==null?qn:{_:w}),ce\
.values[c]=w}function fo(c,m,g){jl=Ae,Al=qe,[Ae,qe]=Q.move(o,Ae,qe),Q.left=A\
e,Q.top=qe,Ct&&(Io&&Cn(Io,at(Ae),0,ue,I),qo&&Cn(qo,0,at(qe),ue,I));let h,w=u\
t>ct;Tn=Oe,zn=null;let v=D.ori==0?ue:I,P=D.ori==1?ue:I;if(Ae<0||yt==0||w){h=\
Q.idx=null;for(let L=0;L<_.length;L++){let O=Xt[L];O!=null&&Cn(O,-10,-10,ue,\
I)}Do&&_n(null,zo,!0,c==null&&et.setSeries),ce.live&&(Re.fill(h),Zt=!0)}else\
{let L,O,A;r==1&&(L=D.ori==0?Ae:qe,O=xn(L,F),h=Q.idx=gn(O,t[0],ut,ct),A=E(t[\
0][h],D,v,0));let V=-10,q=-10,se=0,xe=0,we=!0,de="",ee="";for(let z=r==2?1:0\
;z<_.length;z++){let Ee=_[z],Be=Re[z],pt=Be==null?null:r==1?t[z][Be]:t[z][1]\
[Be],Ne=Q.dataIdx(o,z,h,O),Ge=Ne==null?null:r==1?t[z][Ne]:t[z][1][Ne];if(Zt=\
Zt||Ge!=pt||Ne!=Be,Re[z]=Ne,z>0&&Ee.show){let It=Ne==null?-10:Ne==h?A:E(r==1\
?t[0][Ne]:t[z][0][Ne],D,v,0),Rt=Ge==null?-10:oe(Ge,r==1?N[Ee.scale]:N[Ee.fac\
ets[1].scale],P,0);if(Do&&Ge!=null){let en=D.ori==1?Ae:qe,cn=lt(vn.dist(o,z,\
Ne,Rt,en));if(cn<Tn){let kn=vn.bias;if(kn!=0){let qt=xn(en,Ee.scale),tn=Ge>=\
0?1:-1,dn=qt>=0?1:-1;dn==tn&&(dn==1?kn==1?Ge>=qt:Ge<=qt:kn==1?Ge<=qt:Ge>=qt)\
&&(Tn=cn,zn=z)}else Tn=cn,zn=z}}if(Zt||jo){let en,cn;D.ori==0?(en=It,cn=Rt):\
(en=Rt,cn=It);let kn,qt,tn,dn,Sn,Nt,Ht=!0,mo=kt.bbox;if(mo!=null){Ht=!1;let \
Lt=mo(o,z);tn=Lt.left,dn=Lt.top,kn=Lt.width,qt=Lt.height}else tn=en,dn=cn,kn\
=qt=kt.size(o,z);if(Nt=kt.fill(o,z),Sn=kt.stroke(o,z),jo)z==zn&&Tn<=vn.prox&\
&(V=tn,q=dn,se=kn,xe=qt,we=Ht,de=Nt,ee=Sn);else{let Lt=Xt[z];Lt!=null&&(Ao[z\
]=tn,$o[z]=dn,Hc(Lt,kn,qt,Ht),Ic(Lt,Nt,Sn),Cn(Lt,sn(tn),sn(dn),ue,I))}}}}if(\
jo){let z=vn.prox,Ee=co==null?Tn<=z:Tn>z||zn!=co;if(Zt||Ee){let Be=Xt[0];Be!\
=null&&(Ao[0]=V,$o[0]=q,Hc(Be,se,xe,we),Ic(Be,de,ee),Cn(Be,sn(V),sn(q),ue,I)\
)}}}if($e.show&&Jn)if(c!=null){let[L,O]=et.scales,[A,V]=et.match,[q,se]=c.cu\
rsor.sync.scales,xe=c.cursor.drag;if(dt=xe._x,ft=xe._y,dt||ft){let{left:we,t\
op:de,width:ee,height:z}=c.select,Ee=c.scales[q].ori,Be=c.posToVal,pt,Ne,Ge,\
It,Rt,en=L!=null&&A(L,q),cn=O!=null&&V(O,se);en&&dt?(Ee==0?(pt=we,Ne=ee):(pt\
=de,Ne=z),Ge=N[L],It=E(Be(pt,q),Ge,v,0),Rt=E(Be(pt+Ne,q),Ge,v,0),Cr(hn(It,Rt\
),lt(Rt-It))):Cr(0,v),cn&&ft?(Ee==1?(pt=we,Ne=ee):(pt=de,Ne=z),Ge=N[O],It=oe\
(Be(pt,se),Ge,P,0),Rt=oe(Be(pt+Ne,se),Ge,P,0),Mr(hn(It,Rt),lt(Rt-It))):Mr(0,\
P)}else zi()}else{let L=lt(jl-Ol),O=lt(Al-Dl);if(D.ori==1){let se=L;L=O,O=se\
}dt=bt.x&&L>=bt.dist,ft=bt.y&&O>=bt.dist;let A=bt.uni;A!=null?dt&&ft&&(dt=L>\
=A,ft=O>=A,!dt&&!ft&&(O>L?ft=!0:dt=!0)):bt.x&&bt.y&&(dt||ft)&&(dt=ft=!0);let\
 V,q;dt&&(D.ori==0?(V=Ho,q=Ae):(V=Jo,q=qe),Cr(hn(V,q),lt(q-V)),ft||Mr(0,P)),\
ft&&(D.ori==1?(V=Ho,q=Ae):(V=Jo,q=qe),Mr(hn(V,q),lt(q-V)),dt||Cr(0,v)),!dt&&\
!ft&&(Cr(0,0),Mr(0,0))}if(bt._x=dt,bt._y=ft,c==null){if(g){if(Gl!=null){let[\
L,O]=et.scales;et.values[0]=L!=null?xn(D.ori==0?Ae:qe,L):null,et.values[1]=O\
!=null?xn(D.ori==1?Ae:qe,O):null}Nr(ka,o,Ae,qe,ue,I,h)}if(Do){let L=g&&et.se\
tSeries,O=vn.prox;co==null?Tn<=O&&_n(zn,zo,!0,L):Tn>O?_n(null,zo,!0,L):zn!=c\
o&&_n(zn,zo,!0,L)}}Zt&&(ce.idx=h,Hi()),m!==!1&&mt("setCursor")}let Wn=null;O\
bject.defineProperty(o,"rect",{get(){return Wn==null&&Rr(!1),Wn}});function \
Rr(c=!1){c?Wn=null:(Wn=x.getBoundingClientRect(),mt("syncRect",Wn))}function\
 Vl(c,m,g,h,w,v,P){Q._lock||Jn&&c!=null&&c.movementX==0&&c.movementY==0||(Ji\
(c,m,g,h,w,v,P,!1,c!=null),c!=null?fo(null,!0,!0):fo(m,!0,!1))}function Ji(c\
,m,g,h,w,v,P,L,O){if(Wn==null&&Rr(!1),lo(c),c!=null)g=c.clientX-Wn.left,h=c.\
clientY-Wn.top;else{if(g<0||h<0){Ae=-10,qe=-10;return}let[A,V]=et.scales,q=m\
.cursor.sync,[se,xe]=q.values,[we,de]=q.scales,[ee,z]=et.match,Ee=m.axes[0].\
side%2==1,Be=D.ori==0?ue:I,pt=D.ori==1?ue:I,Ne=Ee?v:w,Ge=Ee?w:v,It=Ee?h:g,Rt\
=Ee?g:h;if(we!=null?g=ee(A,we)?l(se,N[A],Be,0):-10:g=Be*(It/Ne),de!=null?h=z\
(V,de)?l(xe,N[V],pt,0):-10:h=pt*(Rt/Ge),D.ori==1){let en=g;g=h,h=en}}O&&(m==\
null||m.cursor.event.type==ka)&&((g<=1||g>=ue-1)&&(g=vo(g,ue)),(h<=1||h>=I-1\
)&&(h=vo(h,I))),L?(Ol=g,Dl=h,[Ho,Jo]=Q.move(o,g,h)):(Ae=g,qe=h)}let Qi={widt\
h:0,height:0,left:0,top:0};function zi(){ps(Qi,!1)}let Fl,Il,ql,Hl;function \
Jl(c,m,g,h,w,v,P){Jn=!0,dt=ft=bt._x=bt._y=!1,Ji(c,m,g,h,w,v,P,!0,!1),c!=null\
&&(Mt(Sa,Na,Ql,!1),Nr(Dc,o,Ho,Jo,ue,I,null));let{left:L,top:O,width:A,height\
:V}=$e;Fl=L,Il=O,ql=A,Hl=V}function Ql(c,m,g,h,w,v,P){Jn=bt._x=bt._y=!1,Ji(c\
,m,g,h,w,v,P,!1,!0);let{left:L,top:O,width:A,height:V}=$e,q=A>0||V>0,se=Fl!=\
L||Il!=O||ql!=A||Hl!=V;if(q&&se&&ps($e),bt.setScale&&q&&se){let xe=L,we=A,de\
=O,ee=V;if(D.ori==1&&(xe=O,we=V,de=L,ee=A),dt&&Qn(F,xn(xe,F),xn(xe+we,F)),ft\
)for(let z in N){let Ee=N[z];z!=F&&Ee.from==null&&Ee.min!=Oe&&Qn(z,xn(de+ee,\
z),xn(de,z))}zi()}else Q.lock&&(Q._lock=!Q._lock,fo(m,!0,c!=null));c!=null&&\
(Lo(Sa,Na),Nr(Sa,o,Ae,qe,ue,I,null))}function zm(c,m,g,h,w,v,P){if(Q._lock)r\
eturn;lo(c);let L=Jn;if(Jn){let O=!0,A=!0,V=10,q,se;D.ori==0?(q=dt,se=ft):(q\
=ft,se=dt),q&&se&&(O=Ae<=V||Ae>=ue-V,A=qe<=V||qe>=I-V),q&&O&&(Ae=Ae<Ho?0:ue)\
,se&&A&&(qe=qe<Jo?0:I),fo(null,!0,!0),Jn=!1}Ae=-10,qe=-10,Re.fill(null),fo(n\
ull,!0,!0),L&&(Jn=L)}function zl(c,m,g,h,w,v,P){Q._lock||(lo(c),Mi(),zi(),c!\
=null&&Nr($c,o,Ae,qe,ue,I,null))}function Wl(){j.forEach($h),Ci(o.width,o.he\
ight,!0)}ko(Qs,cr,Wl);let Wo={};Wo.mousedown=Jl,Wo.mousemove=Vl,Wo.mouseup=Q\
l,Wo.dblclick=zl,Wo.setSeries=(c,m,g,h)=>{let w=et.match[2];g=w(o,m,g),g!=-1\
&&_n(g,h,!0,!1)},Ct&&(Mt(Dc,x,Jl),Mt(ka,x,Vl),Mt(jc,x,c=>{lo(c),Rr(!1)}),Mt(\
Ac,x,zm),Mt($c,x,zl),Ea.add(o),o.syncRect=Rr);let gs=o.hooks=e.hooks||{};fun\
ction mt(c,m,g){Vi?Pr.push([c,m,g]):c in gs&&gs[c].forEach(h=>{h.call(null,o\
,m,g)})}(e.plugins||[]).forEach(c=>{for(let m in c.hooks)gs[m]=(gs[m]||[]).c\
oncat(c.hooks[m])});let Bl=(c,m,g)=>g,et=tt({key:null,setSeries:!1,filters:{\
pub:Bc,sub:Bc},scales:[F,_[1]?_[1].scale:null],match:[Gc,Gc,Bl],values:[null\
,null]},Q.sync);et.match.length==2&&et.match.push(Bl),Q.sync=et;let Gl=et.ke\
y,Wi=Qd(Gl);function Nr(c,m,g,h,w,v,P){et.filters.pub(c,m,g,h,w,v,P)&&Wi.pub\
(c,m,g,h,w,v,P)}Wi.sub(o);function Wm(c,m,g,h,w,v,P){et.filters.sub(c,m,g,h,\
w,v,P)&&Wo[c](null,m,g,h,w,v,P)}o.pub=Wm;function Bm(){Wi.unsub(o),Ea.delete\
(o),oo.clear(),Oa(Qs,cr,Wl),f.remove(),Pe?.remove(),mt("destroy")}o.destroy=\
Bm;function Bi(){mt("init",e,t),Sl(t||e.data,!1),K[F]?Fi(F,K[F]):Mi(),ls=$e.\
show&&($e.width>0||$e.height>0),ao=Zt=!0,Ci(e.width,e.height)}return _.forEa\
ch(xl),j.forEach(Pm),n?n instanceof HTMLElement?(n.appendChild(f),Bi()):n(o,\
Bi):Bi(),o}xt.assign=tt;xt.fmtNum=Qa;xt.rangeNum=zs;xt.rangeLog=Gs;xt.rangeA\
sinh=Ha;xt.orient=Po;xt.pxRatio=Se;xt.join=Mg;xt.fmtDate=Wa,xt.tzDate=Vg;xt.\
sync=Qd;{xt.addGap=vh,xt.clipGaps=Ys;let e=xt.paths={points:Ud};e.linear=Zd,\
e.stepped=kh,e.bars=Sh,e.spline=Ch}var of=150,Eh=3e4,nf=matchMedia("(prefers\
-color-scheme: dark)");function yn(e){let{title:t,lines:n,points:o=[],format\
:r,period:i="the last five minutes"}=e,a=ze(null),l=ze(void 0),[u,f]=re(void\
 0);Ze(()=>{if(a.current===null)return;let R=l.current=new xt(Fh(e,f),[[]],a\
.current),C=new ResizeObserver(([_])=>{R.setSize({width:_?.contentRect.width\
??0,height:of})});C.observe(a.current);let T=()=>R.redraw();return nf.addEve\
ntListener("change",T),()=>{nf.removeEventListener("change",T),C.disconnect(\
),R.destroy()}},[]),Ze(()=>{let R=n.map((C,T)=>o.map(_=>_.values[T]??null));\
l.current?.setData([o.map(({atMs:C})=>C),...R])},[o]);let d=o[u??o.length-1]\
,p=(u===void 0?e.total:void 0)??d?.values,y=n.map(([R,C],T)=>s("span",{class\
:\`key \${C}\`,children:[R," ",s("b",{children:ge(p?.[T],r)})]})),b=u!==void\
 0&&d&&s("span",{class:"note",children:$n(d.atMs)}),x=o.every(({values:R})=>\
R.every(C=>C===null));return s(te,{title:t,tools:[b,...y],children:[s("div",\
{class:"plot",role:"img","aria-label":\`\${t} in \${i}\`,children:[s("div",{\
ref:a}),x&&s("p",{class:"note",children:"Nothing measured yet"})]}),e.childr\
en&&s("p",{class:"note below",children:e.children}),s(Vh,{...e})]})}function\
 Vh({title:e,lines:t,points:n=[],format:o,period:r}){let[i,a]=re(!1),l=[{tit\
le:\`Time (\${zt})\`,cell:({atMs:u})=>jr(u)},...t.map(([u],f)=>({title:u,kin\
d:"number",cell:({values:d})=>ge(d[f],o)}))];return s("details",{"aria-label\
":\`\${e} as a table\`,onToggle:u=>a(u.currentTarget.open),children:[s("summ\
ary",{children:"Show as a table"}),i&&s(We,{title:\`\${e}: \${r??"ten-second\
 averages"}, newest first\`,columns:l,rows:Gu(n,1e4),idOf:({atMs:u})=>u,empt\
y:"Nothing measured yet"})]})}function Fh({lines:e,format:t,period:n},o){let\
 r=l=>getComputedStyle(document.body).getPropertyValue(\`--\${l}\`),i=l=>jr(\
l).slice(0,n?5:8),a={stroke:()=>r("muted"),font:\`11px \${r("sans")}\`,ticks\
:{show:!1}};return{width:300,height:of,ms:1,padding:[10,28,0,0],legend:{show\
:!1},cursor:{y:!1,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:l})=>o(l.idx?\
?void 0)]},scales:{x:{range:({data:[l]})=>{let u=l[l.length-1]??0;return[Mat\
h.min(l[0]??0,u-Eh),u]}},y:{range:(l,u,f)=>[0,Bu(Math.max(2,f))]}},axes:[{..\
.a,size:26,space:n?50:90,grid:{show:!1},values:(l,u)=>u.map(i)},{...a,size:6\
2,grid:{stroke:()=>r("line"),width:1},splits:(l,u,f,d)=>[0,d/2,d],values:(l,\
u)=>u.map(t)}],series:[{},...e.map(([,l])=>({stroke:()=>r(l),width:2,points:\
{show:n!==void 0,size:4,fill:()=>r(l)},...e.length===1&&{fill:()=>\`\${r(l)}\
22\`}}))]}}var rf={records:100,seconds:5},Ih=6e4;function Xa(e){return e.ski\
pped-(e.erased??0)}function sf(e){let{active:t,activeMax:n=0,startsMax:o=0,h\
asStartsLeft:r=!1}=e;return e.tenantLimited===!0?!0:n>0&&t>=n||o>0&&!r}funct\
ion af(e){let t=e.filter(({paused:r})=>!r),n=({waiting:r,workers:i})=>r>0&&i\
.length===0,o=t.filter(r=>!n(r)&&r.oldestMs>=Ih);return{dead:e.filter(({dead\
:r})=>r>0),skipped:e.filter(r=>Xa(r)>0),paused:e.filter(({paused:r})=>r),uns\
erved:t.filter(n),limited:o.filter(sf),slow:o.filter(r=>!sf(r))}}function lf\
({lag:e,deleted:t=0},n){return t>0?"deleted":e>=Math.max(rf.records,rf.secon\
ds*n)?"behind":void 0}function ti(e,t){let n=new Set(e.map(({log:o,name:r})=\
>\`\${o}/\${r}\`));return e.filter(({log:o,name:r})=>{for(let i=t(o)-1;i>0;i\
-=1)if(!n.has(\`\${vu(o,i)}/\${r}\`))return!0;return!1})}function Xr(...e){l\
et{paused:t,unserved:n,slow:o,limited:r,...i}=af(e),a=ae(i.dead,f=>f.dead),l\
=ae(i.skipped,Xa),u=[];if(a>0&&u.push({tone:"bad",text:he(a,"dead job")}),l>\
0&&u.push({tone:"bad",text:he(l,"skipped job")}),t.length>0&&u.push({tone:"w\
arn",text:"Paused"}),n.length>0&&u.push({tone:"warn",text:"No workers"}),o.l\
ength>0){let f=Math.max(...o.map(d=>d.oldestMs));u.push({tone:"warn",text:\`\
Jobs wait \${He(f)}\`})}if(r.length>0){let f=Math.max(...r.map(d=>d.oldestMs\
));u.push({tone:"plain",text:\`Limited: jobs wait \${He(f)}\`})}return u}fun\
ction ni(e,t){let n=lf(e,t??0);return n==="deleted"?[{tone:"bad",text:"Unrea\
d records deleted"}]:n==="behind"?[{tone:"warn",text:"Consumer behind"}]:[]}\
function br(e){return e.some(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}f\
unction oi(e){let t=Zr(e,({name:n})=>rt(n));return new Map([...t].map(([n,o]\
)=>[n,ae(o,r=>r.rate??0)]))}function es(e,t){return ni(e,ae(e.topics,({topic\
:n})=>t.get(n)??0))}var el={tone:"warn",text:"Queue misses partitions"};func\
tion uf(e,t,n){let o=Zr(t??[],({log:a})=>rt(a)),r=Zr(n??[],({log:a})=>rt(a))\
,i=t!==void 0&&n!==void 0;return Array.from(Zr(e,a=>rt(a.name)),([a,l])=>{le\
t[u]=l,f=u.rate===null?null:ae(l,b=>b.rate??0),d=qh(o.get(a)??[]),p=r.get(a)\
??[],y=ti(p,b=>b===a?l.length:1);return{name:a,id:u.id,rate:f,slowest:d,isCh\
ecked:i,partitions:l.length,records:ae(l,b=>b.endOffset-b.startOffset),hasHo\
les:l.some(on),bytes:ae(l,b=>b.bytes),concerns:[...Xr(...p),...y.length>0?[e\
l]:[],...d===void 0?[]:ni(d,f)]}})}function qh(e){return Array.from(Zr(e,({n\
ame:n})=>n).values(),n=>({...n[0],lag:ae(n,({lag:o})=>o),deleted:ae(n,({dele\
ted:o=0})=>o)})).sort((n,o)=>o.deleted-n.deleted||o.lag-n.lag)[0]}function Z\
r(e,t){let n=new Map;for(let o of e){let r=t(o),i=n.get(r);i===void 0?n.set(\
r,[o]):i.push(o)}return n}var ri={retentionBytes:{kind:"sizeLimit",since:2,f\
ormat:Pt.logs},retentionMs:{kind:"ageLimit",since:2,format:Pt.logs},keys:{ki\
nd:"switch",since:2,format:Pt.logs},compact:{kind:"switch",since:4,format:Pt\
.holes},compactAfterMs:{kind:"duration",since:4,format:Pt.holes},tombstoneMs\
:{kind:"duration",since:4,format:Pt.holes},localBytes:{kind:"sizeLimit",sinc\
e:4,format:Pt.bucket},localMs:{kind:"ageLimit",since:4,format:Pt.bucket}},si\
=Object.keys(ri),cf=si.filter(e=>ri[e].kind==="switch"),df=si.filter(e=>ri[e\
].kind!=="switch"),$v=si.filter(e=>ri[e].format>Pt.logs);function ff(e,t=si)\
{let n=t.filter(o=>e[o]!==void 0);return Object.fromEntries(n.map(o=>[o,e[o]\
]))}function wr(e){return J(e,async(t,n)=>{let o=await t.json($(["logs",e]))\
,i=(await t.list(["logs"],{prefix:\`\${e}~\`})).filter(({name:a})=>rt(a)===e\
);return i.sort((a,l)=>st(a.name)-st(l.name)),sr([o,...i],n)})}function tl(e\
,...t){return $(["groups","-",...t],{name:e})}function nl(e){let{compactAfte\
rMs:t,tombstoneMs:n}={...or,...e};return[["Compaction",e.compact===!0?"on":"\
off"],["Compact after",t===0?"no delay":mn(t)],["Tombstone retention",mn(n)]\
]}function mf({log:e,partitions:t,refusal:n}){let[o,r]=re({count:0}),i=async\
()=>{let f=[];for(let p of t){let y=await it(...pf(p,{waitMs:0}));f.push({..\
.Le(await y.text()),log:p})}return r({count:o.count+1,passes:f}),\`Started t\
o compact \${t.length===1?"":\`all \${k(t.length)} partitions of \`}\${e.nam\
e}.\`},a=e.compact===!0,l=s(ve,{change:i,refusal:n??(a?void 0:"Turn compacti\
on on first."),children:"Compact now"}),u=[...nl(e),...a?Hh(t):[]];return s(\
te,{id:"compaction",title:"Compaction",tools:l,children:s("div",{class:"card\
-body",children:[s("p",{class:"note",children:["Compaction keeps only the ne\
west record of each key. Offsets don't change."," ",s("a",{href:W({tab:"sett\
ings"}),children:"Go to the settings"})]}),s(Ce,{as:"list",facts:u}),o.passe\
s&&s(Jh,{first:o.passes},o.count)]})})}function Hh(e){let t=({startOffset:r,\
compactedOffset:i=0})=>Math.max(r,i),n=ae(e,r=>r.endOffset-t(r)),o=["Compact\
ed up to",\`offset \${k(ae(e,t))}\`];return[...e.length===1?[o]:[],["Not com\
pacted yet",he(n,"record")]]}function pf({name:e,id:t},n){let o=JSON.stringi\
fy({...n,logId:t});return[$(["logs",e,"compaction"]),{method:"POST",body:o}]\
}function Jh({first:e}){let[t,n]=re(!1),o=J("passes",async(u,f=e)=>{let d=[.\
..f];for(let[p,{log:y,offset:b,isDone:x}]of f.entries()){if(x)continue;let R\
=await u.json(...pf(y,{offset:b,waitMs:1e3}));if(d[p]={...R,log:y},!R.isDone\
)break}return d},{everyMs:200,isPaused:t}),r=o.value??e;!t&&r.every(u=>u.isD\
one)&&n(!0);let i=ae(r,({progress:u})=>u)/r.length,a=Xe(ae(r,({log:u})=>u.by\
tes)),l=Xe(ae(r,({bytes:u})=>u));return s(M,{children:[s("p",{id:"pass",role\
:"status",children:t?\`The pass has ended. The size went from \${a} to \${l}\
.\`:"Compacting\\u2026"}),!t&&s("progress",{"aria-label":"Compacted",value:i\
,max:1}),o.problem&&s(B,{of:o,what:"the progress"})]})}var gf=Object.fromEnt\
ries(cf.map(e=>[e,!1])),Qh=Object.fromEntries(df.map(e=>[e,0]));function hf(\
){let e={fields:ga,values:gf},t=async o=>{let r=Vn(o,"name");return await Ko\
($(["logs",r]),Xn(o,e),\`The log \${r}\`),Ke(H(["logs",r])),\`Created the lo\
g \${r}.\`},n=s(M,{children:[s(ar,{title:"Name",name:"name"}),s(Yn,{...e})]}\
);return s(ve,{form:{title:"Create a log",body:n,verb:"Create",submit:t},ref\
usal:wt(void 0,"admin"),isPrimary:!0,children:"Create a log"})}function ii({\
topic:e}){let t=wr(e),n=wt(e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void \
0)return s(B,{of:t,what:"the settings"});let{id:i,retentionMs:a,retentionByt\
es:l,keys:u}=r;return s(te,{id:"settings",title:"Settings",tools:s(M,{childr\
en:[s(Wh,{log:r,partitions:o,refusal:n}),s(Bh,{log:r,partitions:o,refusal:n}\
)]}),children:s("div",{class:"card-body",children:[s(yf,{log:r,partitions:o}\
),s(Ce,{as:"list",facts:[["Retention by age",a===0?"no limit":mn(a)],["Reten\
tion by size",l===0?"no limit":Xe(l)],["Index by key",u===!0?zh(o):"off"],..\
.nl(r),...Nc(r,o),["Id",i]]})]})})}function zh(e){let t=ae(e,r=>r.endOffset-\
(r.indexedOffset??r.endOffset)),n=ae(e,({indexBytes:r=0})=>r),o=n>0?\`on, \$\
{Xe(n)} on disk\`:"on";return t>0?\`\${o}; this node still has to index \${h\
e(t,"record")}\`:o}function yf({log:e,partitions:t}){return t.length===1?nul\
l:s("p",{children:["These settings apply to each of the ",k(t.length)," part\
itions of the topic"," ",S(e.name),"."]})}function Wh({log:e,partitions:t,re\
fusal:n}){let{name:o,id:r}=e,i={...gf,...Qh,...or,...ff(e)},a={fields:ga,val\
ues:i},l=async f=>{let d=JSON.stringify(Xn(f,a));return d==="{}"?"Nothing wa\
s changed.":(await it($(["logs",o,"cursors"],{logId:r})).catch(yo),await Ye(\
$(["logs",o]),{method:"PUT",body:d}),\`Changed the settings of \${t.length==\
=1?"":\`all \${k(t.length)} partitions of \`}\${o}.\`)},u=s(M,{children:[s(y\
f,{log:e,partitions:t}),s(Yn,{...a}),s("p",{class:"note",children:"A lower r\
etention deletes the older records permanently. Compaction permanently delet\
es all but the newest record of each key. Records beyond the local retention\
 stay only in the bucket, if there is one."})]});return s(ve,{form:{title:\`\
Change the settings of \${S(o)}\`,body:u,verb:"Save",submit:l},refusal:n,lab\
el:"Change the settings",children:"Change"})}function Bh({log:{name:e,id:t},\
partitions:n,refusal:o}){let r=n.length===1?"log":"topic",i=n.length===1?"":\
\`all \${k(n.length)} partitions with \`,a=ae(n,f=>f.endOffset-f.startOffset\
),l=async()=>(await Ye($(["logs",e],{id:t}),{method:"DELETE"}),Ke(H([]),"rep\
lace"),\`Deleted the \${r} \${e}.\`),u=s("p",{children:["This deletes ",i,$s\
(n),he(a,"record"),", and the ",r,"'s cursors, queues and schedules. You can\
't undo it."]});return s(ve,{change:l,refusal:o??(t===0?"The default log can\
't be deleted.":void 0),question:{title:\`Delete the \${r} \${S(e)}?\`,body:\
u,verb:"Delete",name:e},isDangerous:!0,children:["Delete the ",r]})}var ai="\
proglog-job";function li({attempt:e,addedAtMs:t,startedAtMs:n,endedAtMs:o},r\
){if(n===void 0)return{waitMs:null,runMs:null};let i=r?.endedAtMs??(e===1?t:\
void 0);return{waitMs:i===void 0?null:Math.max(0,n-i),runMs:Math.max(0,o-n)}\
}function bf({timestampMs:e,headers:t},{offset:n,endedAtMs:o},r){return e>o&\
&t?.[ai]!==\`\${r}/\${n}\`}var ol=2e4,Gh=2e3,Kh=12*2**20;async function vf(e\
,{queueId:t,fromMs:n,toMs:o},r){let i=\`timestamp:\${new Date(n).toISOString\
()}\`,{messages:a,startOffset:l,endOffset:u}=Le(await e({from:i,limit:1})),f\
=a[0]?.offset??u,d=Math.max(f,u-ol),p=r!==void 0&&r.next<=u?r:void 0,y=p?.he\
ld.filter(({offset:C})=>C>=d)??[],b=Math.max(d,p?.next??0);for(let C=Kh;b<u&\
&C>0;){let T=await e({from:b,limit:Math.min(Gh,u-b)}),_=Le(T);if(_.next<=b)b\
reak;y.push(..._.messages.map(j=>Uh(j,t))),[b,C]=[_.next,C-T.length]}let x=y\
.at(-1)?.atMs??o,R=d>f||b<u?"limit":d===l?"start":void 0;return{held:y,next:\
b,gap:R,fromMs:R===void 0?n:y[0]?.atMs??o,toMs:b<u?x:Math.max(x,o)}}function\
 Uh({offset:e,timestamp:t,headers:n,message:o},r){let{error:i,worker:a,resul\
t:l,...u}=Object(o),f=n?.[ai]===\`\${r}/\${u.offset}\`;return{offset:e,atMs:\
Date.parse(t),...f&&Number.isFinite(u.endedAtMs)&&{event:u}}}function _f({he\
ld:e,fromMs:t,toMs:n},{spanMs:o,stepMs:r}){let i=Math.floor((n-o)/r)*r,a=Arr\
ay.from({length:o/r+1},()=>[]),l=new Map;for(let{atMs:d,event:p}of e){if(p==\
=void 0)continue;let y=li(p,l.get(p.offset));a[Math.floor((d-i)/r)]?.push({o\
utcome:p.outcome,...y}),l.set(p.offset,p)}let u=a.flat();if(u.length===0)ret\
urn;let f=d=>({total:d(u),points:a.map((p,y)=>{let b=i+y*r;return{atMs:b,val\
ues:b+r<=t?[null,null]:d(p)}})});return{ends:f(d=>[d.filter(({outcome:p})=>p\
==="done").length,d.filter(({outcome:p})=>p==="retry"||p==="dead").length]),\
waiting:f(d=>wf(d.flatMap(({waitMs:p})=>p??[]))),running:f(d=>wf(d.flatMap((\
{runMs:p})=>p??[])))}}function wf(e){return e.sort((t,n)=>t-n),[.5,.95].map(\
t=>e[Math.ceil(t*e.length)-1]??null)}var ui={hour:{spanMs:36e5,stepMs:6e4,st\
ep:"minute"},day:{spanMs:864e5,stepMs:18e5,step:"half hour"}},xf={keys:!0,re\
tentionMs:7*ui.day.spanMs},Yh=[["Done","green"],["Failed","red"]],Zh=[["Medi\
an","blue"],["p95","amber"]];function kf({queue:e,log:t}){let n=Z.value.quer\
y.period==="day"?"day":"hour",{spanMs:o,step:r}=ui[n],i=J(\`\${t} \${n}\`,as\
ync(d,p)=>{let y=async x=>d.text($(["logs",t,"data"],{...x,consistency:"loca\
l"})),b=ku();return vf(y,{queueId:e.id,fromMs:b-o,toMs:b},p)},{everyMs:5e3,e\
veryMsMax:12e4}),a=i.value,l=Jt(()=>a&&_f(a,ui[n]),[a]),u=\`the last \${n}\`\
,f={period:u,lines:Zh,format:He};return a===void 0&&i.problem?s(B,{of:i,what\
:"the events"}):s("div",{id:"trends",children:[s("div",{class:"row",children\
:[s("nav",{class:"switch","aria-label":"Period of the plots",children:Object\
.keys(ui).map(d=>s("a",{href:W({period:d}),"aria-current":d===n?"true":void \
0,children:["Last ",d]}))}),s("span",{class:"note",children:[a===void 0&&"Lo\
ading\\u2026",a&&!l&&a.gap!=="limit"&&\`No events in \${u}.\`,l&&a?.gap==="s\
tart"&&\`The oldest event is from \${$n(a.fromMs)}. \`,l&&\`Each point is on\
e \${r}. Waiting includes delays and backoff.\`]})]}),s(B,{of:i,what:"the ev\
ents"}),a?.gap==="limit"&&s("p",{class:"notice warn",children:[s("strong",{c\
hildren:["This doesn't cover the whole ",n,"."]})," The page reads at most",\
" ",k(ol)," events of the log ",S(t),". It shows those from"," ",$n(a.fromMs\
)," to ",$n(a.toMs),"."]}),l&&s("div",{class:"trio",children:[s(yn,{title:"A\
ttempts",period:u,lines:Yh,format:Qt,...l.ends}),s(yn,{title:"Waiting",...f,\
...l.waiting}),s(yn,{title:"Running",...f,...l.running})]})]})}function ci(e\
){return s("div",{id:"events-offer",class:"row",children:[s("span",{class:"n\
ote",children:"With events, you see each job's attempts, and plots of the la\
st hour and day."}),s(Xh,{...e})]})}async function Sf({log:e,name:t,id:n},o)\
{let r=JSON.stringify({id:n,events:o});await Ye($(["logs",e,"queues",t]),{me\
thod:"PUT",body:r})}function Xh({queue:e,refusal:t}){let n=async r=>{let i=V\
n(r,"events"),a=$(["logs",i]);return await it(a).catch(async l=>ht(l).code==\
="unknown-log"?Ko(a,xf,\`The log \${i}\`):yo(l)),await Sf(e,i),\`From now on\
, each attempt has an event in the log \${i}.\`},o=s(M,{children:[s("p",{chi\
ldren:"The end of each attempt appends a record to another log. Earlier atte\
mpts get none."}),s("label",{children:["Log for the events",s("input",{name:\
"events",type:"text",required:!0,spellcheck:!1,autocapitalize:"off",defaultV\
alue:\`\${e.log.replace(/[^\\w.-]/g,"-")}-events\`})]}),s("p",{class:"note",\
children:["It needs an index by key. If the log is missing, it's created and\
 keeps its records for"," ",He(xf.retentionMs),". That needs the admin permi\
ssion."]})]});return s(ve,{form:{title:"Turn on events",body:o,verb:"Turn on\
",submit:n},refusal:t,children:"Turn on events"})}function Pf({queue:e,refus\
al:t}){return s(ve,{change:async()=>Sf(e,null).then(()=>"Turned off the even\
ts."),question:{title:"Turn off events?",body:s("p",{children:"Later attempt\
s get no event. The log keeps the events that it has."}),verb:"Turn off"},re\
fusal:t,children:"Turn off events"})}var ey=20,{events:Y_,...Cf}={...rc,...f\
a};function di(e){let t={fields:ha,values:Cf},n=async r=>{let[i,a]=[e.log?.n\
ame??Vn(r,"log"),Vn(r,"name")],l=fe(r,"from"),u=l==="offset"?Number(fe(r,"of\
fset")):l,f=["logs",i,"queues",a],d={...Xn(r,t),from:u,logId:e.log?.id};retu\
rn await Ko($(f),d,\`The queue \${a}\`),Ke(H(f)),\`Created the queue \${a}.\`\
},o=s(M,{children:[s(ty,{...e}),s(ar,{title:"Name",name:"name"}),s(ny,{}),s(\
Yn,{...t})]});return s(ve,{form:{title:"Create a queue",body:o,verb:"Create"\
,submit:n},refusal:wt(e.log?.name),isPrimary:e.log===void 0,children:"Create\
 a queue"})}function ty({log:e,logs:t}){let[n,o]=re(""),r=e??t.find(({name:a\
})=>a===n.trim()),i=t.filter(({name:a})=>a.includes(n)).slice(0,ey);return s\
(M,{children:[e===void 0&&s("label",{children:["Log",s("input",{name:"log",l\
ist:"log-names",required:!0,spellcheck:!1,autocapitalize:"off",onInput:a=>o(\
a.currentTarget.value)})]}),s("datalist",{id:"log-names",children:i.map(({na\
me:a})=>s("option",{value:a}))}),r?.partitions!==void 0&&s("p",{class:"notic\
e warn",role:"status",children:["The queue gets only the records of partitio\
n ",st(r.name),". The topic"," ",S(rt(r.name))," has ",k(r.partitions)," par\
titions, and each needs its own queue."]})]})}function ny(){let[e,t]=re(!1);\
return s("div",{class:"settings",children:[s("label",{children:["First job",\
s("select",{name:"from",onChange:n=>t(n.currentTarget.value==="offset"),chil\
dren:[s("option",{value:"earliest",children:"the oldest record"}),s("option"\
,{value:"latest",children:"the next new record"}),s("option",{value:"offset"\
,children:"at an offset"})]})]}),e&&s("label",{children:["Offset",s("input",\
{name:"offset",type:"number",min:0,required:!0})]})]})}function Mf(e){let{qu\
eue:t}=e,{only:n,activeMax:o,startsMax:r,startsPerMs:i}={...fa,...t},a=\`\${\
k(r)} in \${He(i)}\`,l=s(M,{children:[s(oy,{...e}),t.events!=null&&s(Pf,{...\
e}),s(ry,{...e})]});return s(te,{id:"settings",title:"Settings",tools:l,chil\
dren:s("div",{class:"card-body",children:s(Ce,{as:"list",facts:[["Attempts",\
k(t.attempts)],["Initial backoff",He(t.backoffMs)],["Maximum backoff",He(t.b\
ackoffMsMax)],["Lease",He(t.leaseMs)],["Dead job retention",He(t.deadMs)],["\
Order",t.order==="key"?"by key":"none"],["Jobs run per key",n==="newest"?"on\
ly the newest":"all"],["Concurrency limit",o===0?"no limit":k(o)],["Rate lim\
it",r===0?"no limit":a],["Priorities",t.priorities===!0?"on":"off"],["Events\
",t.events==null?"off":s("a",{href:H(["logs",t.events]),children:S(t.events)\
})],["Id",t.id]]})})})}function oy({queue:e,refusal:t}){let{log:n,name:o,id:\
r,workers:i,events:a,...l}=e,u={fields:ha,values:{...Cf,...l}},f=async p=>{l\
et y=Xn(p,u);if(Object.keys(y).length===0)return"Nothing was changed.";let b\
=JSON.stringify({...y,id:r});return await Ye($(["logs",n,"queues",o]),{metho\
d:"PUT",body:b}),\`Changed the settings of \${o}.\`},d=s(Yn,{...u});return s\
(ve,{form:{title:\`Change the settings of \${S(o)}\`,body:d,verb:"Save",subm\
it:f},refusal:t,label:"Change the settings",children:"Change"})}function ry(\
{queue:e,refusal:t}){let{log:n,name:o,id:r,waiting:i,active:a,delayed:l,dead\
:u}=e,f=async()=>(await Ye($(["logs",n,"queues",o],{id:r}),{method:"DELETE"}\
),Ke(H(["logs",n],{tab:"queues"}),"replace"),\`Deleted the queue \${o}.\`),d\
=s("p",{children:["The queue has ",he(i+a+l+u,"unfinished job"),". The recor\
ds stay in the log ",S(n),". A worker that starts later may create the queue\
 again, and then gets jobs that were already done."]});return s(ve,{change:f\
,refusal:t,question:{title:\`Delete the queue \${S(o)}?\`,body:d,verb:"Delet\
e",name:o},isDangerous:!0,children:"Delete the queue"})}var sy={tone:"plain"\
,text:"Still counting"},Rf=[["Waiting",({waiting:e})=>e],["Active",({active:\
e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",({done:e\
})=>e],["Workers",({workers:e})=>e.length]];function iy(e){let t=n=>Xr(n).co\
ncat(e.has(n)?el:[]);return[{title:"Name",cell:({log:n,name:o})=>s(M,{childr\
en:[s("a",{href:H(["logs",n,"queues",o]),children:S(o)}),s("span",{class:"su\
b",children:S(n)})]}),rank:({name:n})=>n},{title:"Status",kind:"wide",cell:n\
=>s(nn,{of:t(n).concat(n.counting?sy:[])}),rank:n=>br(t(n))},...Rf.map(([n,o\
])=>({title:n,kind:"number",cell:r=>k(o(r)),rank:o}))]}function ts(e){let t=\
e===void 0?["queues"]:["logs",e,"queues"];return J(t.join("/"),async n=>n.li\
st(t))}function rl(e){return Rf.map(([t,n])=>{let o=e&&ae(e,n);return[t,ge(o\
,k),t==="Dead"&&!!o&&"bad"]})}function Nf({logs:e}){let t=ts();return s(M,{c\
hildren:[s(Je,{title:"Queues",children:s(di,{logs:e})}),s(Ce,{as:"tiles",fac\
ts:rl(t.value)}),s(sl,{queues:t,logs:e})]})}function sl(e){let{queues:t,logs\
:n=[],tools:o}=e,r=new Map(n.map(({name:a,partitions:l})=>[rt(a),l])),i=ti(t\
.value??[],a=>r.get(a)??1);return s(M,{children:[s(B,{of:t,what:"the queues"\
}),s(_t,{title:"All queues",columns:iy(new Set(i)),tools:o,rows:t.value,hasF\
ailed:t.problem!==void 0,idOf:({id:a})=>a,textOf:({log:a,name:l})=>\`\${a}/\$\
{l}\`,order:"Status",empty:"There are no queues. Create one, or start a work\
er."})]})}var Tf=({records:e})=>e,Lf=({slowest:e})=>e?.lag??-1,ay=[{title:"N\
ame",cell:({name:e,partitions:t})=>s(M,{children:[s("a",{href:H([t>1?"topics\
":"logs",e]),children:S(e)}),t>1&&s("span",{class:"sub",children:he(t,"parti\
tion")})]}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({concerns:\
e,isChecked:t})=>t||e.length>0?s(nn,{of:e}):"\\u2013",rank:e=>br(e.concerns)\
*1e15+(e.concerns.length>0?Lf(e):0)},{title:"Records/s",kind:"number",cell:(\
{rate:e})=>ge(e,Qt),rank:({rate:e})=>e??0},{title:"Records",kind:"number",ce\
ll:e=>Ds(e.records,e.hasHoles),rank:Tf},{title:"Size",kind:"number",cell:({b\
ytes:e})=>Xe(e),rank:({bytes:e})=>e},{title:"Slowest consumer",kind:"long",c\
ell:({slowest:e})=>e?s(ly,{cursor:e}):"\\u2013"},{title:"Lag",kind:"number",\
cell:({slowest:e})=>ge(e?.lag,k),rank:Lf}];function ly({cursor:e}){let{log:t\
,name:n,group:o}=e,r=o===void 0?H(["logs",t],{tab:"cursors"}):H(["groups",o]\
);return s("a",{href:r,children:S(o??n)})}function Of({logs:e}){let t=J("cur\
sors",async u=>u.list(["cursors"]),{isPaused:e.value===void 0}),n=ts(),o=Jt(\
()=>e.value&&uf(e.value.logs,t.value,n.value),[e.value,t.value,n.value]),r=t\
.value&&o?.filter(({concerns:u})=>u.length>0).length,i=t.value&&ae(t.value,u\
=>u.lag),a=o?.some(u=>u.hasHoles)===!0,l=n.value&&ae(n.value,u=>u.dead);retu\
rn s(M,{children:[s(Je,{title:"Logs",children:s(hf,{})}),s(B,{of:e,what:"the\
 logs"}),s(B,{of:t,what:"the cursors"}),s(B,{of:n,what:"the queues"}),s("div\
",{class:"summary",children:[s(Ce,{as:"tiles",facts:[["Logs",ge(o?.length,k)\
],[er(a),ge(o&&ae(o,Tf),k)],["Size",ge(o&&ae(o,({bytes:u})=>u),Xe)],["Need a\
ttention",ge(r,k),!!r&&"warn"],["Total lag",ge(i,k)],["Dead jobs",ge(l,k),!!\
l&&"bad"]]}),s(il,{title:"Appends to all logs",of:e.value})]}),s(_t,{title:"\
All logs",columns:ay,rows:o,hasFailed:e.problem!==void 0,idOf:({id:u})=>u,te\
xtOf:({name:u,slowest:f})=>\`\${u} \${f?.group??f?.name??""}\`,order:"Status\
",empty:"There are no logs that you may read."}),s(Mc,{})]})}function il(e){\
let t=[["Records/s","blue"]];return s(yn,{title:e.title,lines:t,points:e.of?\
.points,format:Qt})}var uy=1e3,cy=5e3;function Df(e){let{status:t}=e,n=Jr(t=\
==void 0);if(t===void 0)return s(Je,{title:"Cluster"});let{tone:o,title:r,te\
xt:i}=As(t),a=t.readOnly||t.leader===null;return s(M,{children:[s(Je,{title:\
"Cluster",children:s("span",{class:"note",children:["Id ",s("code",{children\
:t.clusterId??"none yet"})]})}),s("p",{id:"verdict",class:\`notice \${o}\`,c\
hildren:[s("strong",{children:[r,"."]})," ",S(i)]}),s(Ce,{as:"tiles",facts:[\
["Leader",S(t.leader?.name??"none")],["Writes",a?"refused":"accepted",a&&"ba\
d"],["Term",k(t.term)],["Commit index",k(t.commitIndex)],["Applied index",k(\
t.appliedIndex)],["Default log's end",k(t.endOffset)]]}),s(fy,{status:t}),s(\
"div",{class:"pair",children:[s(il,{title:"Appends to all logs",of:e.logs.va\
lue}),s(py,{status:t})]}),s(Rc,{of:n}),s(Qr,{findings:n?.findings??[]})]})}v\
ar fi=({node:e},t)=>t===e.id&&e.name===Go.value;function jf(e){let t=Ju(e.ht\
tpAddr,location);return t===void 0?s(M,{children:S(e.name)}):s("a",{href:t,c\
hildren:S(e.name)})}function Af(e){return S(e).split(/(?=\\.[a-z])/i).map(t=\
>s(M,{children:[t,s("wbr",{})]}))}function al(e){return e!==null?s(M,{childr\
en:k(e)}):s("span",{class:"note",children:"unknown"})}var dy=[{title:"Role",\
cell:({role:e,voter:t,isStandby:n})=>s(M,{children:[s("span",{class:\`chip \$\
{e}\`,children:e}),s("span",{class:"sub",children:t?"voter":n===!0?"standby"\
:"no vote"})]})},{title:"Health",kind:"tight",cell:({alive:e,lastContactMs:t\
,fitness:n="fit"})=>s(M,{children:[s(Te,{tone:e?"good":"bad",children:e?"rea\
chable":"unreachable"}),n!=="fit"&&s("b",{class:"sub warn",children:["Not fi\
t to lead:",s("br",{}),S(n)]}),s("span",{class:"sub",children:t===null?"":t=\
==0?"now":\`\${He(t)} ago\`})]})},{title:"Lag in entries",kind:"number",cell\
:({lag:e})=>(e??0)<uy?al(e):s("b",{class:"warn",children:al(e)})},{title:"Ma\
tch index",kind:"number",cell:({matchIndex:e})=>al(e)},{title:"gRPC address"\
,cell:({rpcAddr:e})=>s("code",{children:Af(e)})}];function fy({status:e}){le\
t{members:t,node:n,leader:o,source:r}=e,a=\`As only \${S(js(n,t))} sees them\
, because it has no contact with a leader\`,l=r==="leader"?"As the leader se\
es them":a,u=fi(e,o?.id)?"As this node, the leader, sees them":l;return s(te\
,{id:"members",title:"Members",tools:s("span",{class:"note",children:u}),chi\
ldren:s(We,{title:"Members",columns:[{title:"Member",cell:d=>{let p=Object.e\
ntries(d.tags??{}).map(y=>y.join("="));return s(M,{children:[fi(e,d.id)?S(d.\
name):s(jf,{...d}),fi(e,d.id)&&s("span",{class:"note",children:" this node"}\
),[d.httpAddr,...p].map(y=>s("code",{class:"sub",children:Af(y)}))]})}},...d\
y],rows:t.toSorted((d,p)=>d.name.localeCompare(p.name,"en",{numeric:!0})),id\
Of:({id:d})=>d,empty:"This node doesn't belong to a cluster yet."})})}functi\
on my(e,t){let n={atMs:Ue.wallNow(),histogram:zu(e)},{samples:o=[],points:r}\
=t??{},i=o.filter(u=>u.atMs>=n.atMs-cy),a=i[0]??o.at(-1),l=[.5,.99].map(u=>W\
u(a?.histogram,n.histogram,u)).map(u=>u&&u*1e3);return{samples:[...i,n],poin\
ts:wo(r,{atMs:n.atMs,values:l})}}function py({status:e}){let{leader:t}=e,n=f\
i(e,t?.id),{value:o,problem:r}=J("metrics",async(a,l)=>my(await a.text("metr\
ics"),l),{hasRates:!0,weight:4,isPaused:!n});return s(yn,{title:"Append late\
ncy",lines:[["p50","blue"],["p99","amber"]],points:o?.points,format:He,child\
ren:[n?r?.message??"Appends that this node answered, estimated from a histog\
ram.":"Only the leader measures appends.",!n&&t&&s(M,{children:[" See ",s(jf\
,{...t}),"."]})]})}var $f=5,gy={stable:"good",rebalancing:"warn",empty:"plai\
n"};function ll(e=""){return J(e,async t=>t.list(["groups"],{topic:e}))}func\
tion ul({state:e}){return s(Te,{tone:gy[e],children:e})}function Ef({logs:e}\
){return s(M,{children:[s(Je,{title:"Consumer groups"}),s(cl,{groups:ll(),lo\
gs:e})]})}function cl(e){let{groups:t}=e,n=oi(e.logs);return s(M,{children:[\
s(B,{of:t,what:"the groups"}),s(_t,{title:"All consumer groups",columns:[{ti\
tle:"Name",cell:({name:r})=>s("a",{href:H(["groups",r]),children:S(r)}),rank\
:({name:r})=>r},{title:"Status",kind:"wide",cell:r=>s(nn,{of:es(r,n)}),rank:\
r=>br(es(r,n))},{title:"State",cell:({state:r})=>s(ul,{state:r})},{title:"Me\
mbers",kind:"number",cell:({memberCount:r})=>k(r),rank:({memberCount:r})=>r}\
,{title:"Lag",kind:"number",cell:r=>s(tr,{...r}),rank:({lag:r})=>r},{title:"\
Topics",kind:"long",cell:({topics:r})=>s(hy,{topics:r})}],rows:t.value,hasFa\
iled:t.problem!==void 0,idOf:({name:r})=>r,textOf:({name:r,topics:i})=>[r,..\
.i.map(({topic:a})=>a)].join(" "),order:"Status",empty:"There are no groups.\
 A group appears when a Kafka consumer joins it."})]})}function hy({topics:e\
}){let t=e.length-$f;return s("span",{class:"row",children:[e.slice(0,$f).ma\
p(({topic:n})=>s("a",{href:H(["topics",n]),children:S(n)})),t>0&&s("span",{c\
lass:"note",children:["and ",k(t)," more"]}),e.length===0&&"\\u2013"]})}func\
tion Vf(e){let t=tl(e.name),n=J(t,async i=>i.json(t)),o=n.problem?.code==="u\
nknown-cursor",r=o?void 0:n.value;return s(M,{children:[s(Je,{title:e.name,a\
bove:[["Consumer groups",H(["groups"])]],beside:r&&s(nn,{of:es(r,oi(e.logs))\
})}),s(B,{of:o?{problem:n.problem}:n,what:"this group"}),r&&s(yy,{group:r})]\
})}function yy({group:e}){let{state:t,memberCount:n,topics:o,partitions:r,la\
g:i,deleted:a=0}=e,l=Z.value.query.tab==="members"?"members":"lag";return s(\
M,{children:[s(Ce,{as:"tiles",facts:[["State",s(ul,{state:t})],["Members",k(\
n)],["Topics",k(o.length)],["Partitions",k(r.length)],["Lag",k(i)],["Deleted\
 unread",k(a),a>0&&"bad"]]}),s(Un,{current:l,tabs:[["lag","Lag"],["members",\
"Members",k(n)]]}),l==="lag"&&s(by,{group:e}),l==="lag"&&s(wy,{group:e}),l==\
="members"&&s(vy,{group:e})]})}function by({group:e}){let t=wt();return s(te\
,{id:"topics",title:"Topics",children:s(We,{title:"Topics",columns:[{title:"\
Topic",cell:({topic:o})=>s("a",{href:H(["topics",o]),children:S(o)})},{title\
:"Lag",kind:"number",cell:({lag:o})=>k(o)},{title:"Actions",kind:"actions",c\
ell:({topic:o})=>s(xy,{group:e,topic:o,refusal:t})}],rows:e.topics,idOf:({to\
pic:o})=>o,empty:"The group hasn't read a topic yet."})})}function wy({group\
:e}){let t=new Map(e.members.map(o=>[o.id,o]));return s(_t,{title:"Partition\
s",columns:[{title:"Name",cell:({topic:o,partition:r,log:i,offset:a})=>s(M,{\
children:[s("a",{href:H(["logs",i],{from:a??""}),children:["Partition ",r]})\
,s("span",{class:"sub",children:S(o)})]}),rank:({topic:o,partition:r})=>\`\$\
{o} \${r}\`},{title:"Offset",kind:"number",cell:({offset:o})=>ge(o,k)},{titl\
e:"End offset",kind:"number",cell:({endOffset:o})=>k(o)},{title:"Lag",kind:"\
number",cell:o=>s(tr,{...o}),rank:({lag:o})=>o??-1},{title:"Member",kind:"lo\
ng",cell:({member:o})=>S(t.get(o??"")?.clientId||(o??"\\u2013"),200)},{title\
:"Last moved",kind:"tight",cell:({movedAt:o})=>o===null?"\\u2013":s(vt,{at:o\
})}],rows:e.partitions,idOf:({log:o})=>o,textOf:({log:o,member:r})=>\`\${o} \
\${r??""}\`,order:"Name",empty:"The group has no partitions."})}function vy(\
{group:e}){let t=new Map;for(let{member:i,lag:a}of e.partitions)t.set(i,(t.g\
et(i)??0)+(a??0));let n=({id:i})=>t.get(i)??0;return s(_t,{title:"Members",c\
olumns:[{title:"Name",cell:({clientId:i,instanceId:a,id:l})=>s(M,{children:[\
S(a??i,200)," ",s("span",{class:"sub",children:S(l,300)})]}),rank:({clientId\
:i,instanceId:a})=>a??i},{title:"Host",kind:"tight",cell:({host:i})=>s("code\
",{children:S(i,100)})},{title:"Lag",kind:"number",cell:i=>k(n(i)),rank:n},{\
title:"Partitions",kind:"long",cell:i=>s(_y,{...i})}],rows:e.members,idOf:({\
id:i})=>i,textOf:({id:i,clientId:a,instanceId:l,host:u})=>[i,a,l,u].join(" "\
),order:"Name",empty:e.memberCount>0?"The members are hidden, because you do\
n't have permission to read all their topics.":"The group has no members."})\
}function _y({assigned:e}){return s(M,{children:[e.map(({topic:t,partitions:\
n})=>s("div",{children:[S(t,249),": ",n.join(", ")]})),e.length===0&&"none"]\
})}function xy(e){let{group:t,topic:n,refusal:o}=e,r=async l=>{let u=fe(l,"t\
o"),f=u==="time"?Math.max(0,new Date(fe(l,"time")).getTime()):u,d=JSON.strin\
gify({topic:n,to:f}),p=await Ye(tl(t.name,"reset"),{method:"POST",body:d}),{\
partitions:y}=Le(await p.text()),b=k(ae(y,x=>x.lag));return\`Reset \${he(y.l\
ength,"partition")} of \${n}. The lag is \${b} now.\`},i="The group has memb\
ers. Stop them first.",a=\`Reset the group \${S(t.name)}?\`;return s(ve,{for\
m:{title:a,body:s(ky,{topic:n}),verb:"Reset",submit:r},refusal:o??(t.memberC\
ount>0?i:void 0),label:\`Reset in \${S(n)}\`,children:"Reset"})}function ky(\
{topic:e}){let[t,n]=re(!1);return s(M,{children:[s("p",{children:["This move\
s the group in all partitions of the topic ",S(e),". If you move it back, it\
 gets records again. If you move it forward, it skips records."]}),s("label"\
,{children:["Move to",s("select",{name:"to",onChange:o=>n(o.currentTarget.va\
lue==="time"),children:[s("option",{value:"earliest",children:"the oldest re\
cord"}),s("option",{value:"latest",children:"the end"}),s("option",{value:"t\
ime",children:"the first record at or after a time"})]})]}),t&&s("label",{ch\
ildren:["Time (",zt,")",s("input",{name:"time",type:"datetime-local",step:1,\
max:"9999-12-31T23:59",required:!0})]})]})}var Ff=\`
--
\`;function Co(e){let t=e?.lastIndexOf(Ff)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+Ff.length)}}function ns({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],a=o.findLast(u=>u.startsWit\
h("caused by ")),l=n.includes(i)?n:\`\${n} \${r}\`;return a===void 0||a.ends\
With(n)?l:\`\${l}, \${a}\`}function If(e,t){let n=Co(e),o=n.errorDetails?.sp\
lit(\`
\`).filter(r=>r.startsWith("caused by "));return[n.error??"",ns(n),...o??[]]\
.some(r=>r.includes(t))}var qf=10,Sy={done:"good",retry:"warn",dead:"bad",fa\
iled:"bad"};function Hf(e){let{log:t,offset:n}=e,o=["logs",t.name,"queues"],\
r=$(o,{logId:t.id,limit:qf}),i=J(\`\${r} \${n}\`,async l=>{let{queues:u,next\
:f}=await l.json(r),d=u.map(async({name:p,id:y})=>{let b=await l.json($([...\
o,p,"jobs",\`\${n}\`],{id:y}));return{name:p,job:b}});return{jobs:await Prom\
ise.all(d),hasMore:f!==null}}),a=(i.value?.jobs??[]).map(({name:l,job:u})=>[\
S(l),s(Py,{job:u,link:H([...o,l,"jobs",\`\${n}\`])})]);return s(M,{children:\
[s(B,{of:i,what:"its jobs"}),a.length>0&&s("div",{class:"card-body",id:"reco\
rd-jobs",children:[s("h3",{children:"Jobs, by queue"}),s(Ce,{as:"list",facts\
:a}),i.value?.hasMore&&s("p",{class:"note",children:["These are the first ",\
qf," queues."]})]})]})}function mi({word:e}){return s(Te,{tone:Sy[e]??"plain\
",children:S(e,20)})}function Py({job:e,link:t}){let{state:n,outcome:o="unkn\
own",attempt:r,atMs:i=0,worker:a,error:l}=e,u=o==="unknown"?n:o,f=[u==="fini\
shed"&&"outcome unknown",r>0&&he(r,"attempt"),n==="delayed"&&\`until \${Tt(i\
)}\`,a!==void 0&&\`at \${S(a)}\`];return s(M,{children:[s("a",{href:t,childr\
en:s(mi,{word:u})})," ",s("span",{class:"note",children:f.filter(Boolean).jo\
in(", ")}),l!==null&&s("div",{children:s("code",{class:"error",children:S(ns\
(Co(l)))})})]})}var Mo={row:300,card:2e4},pi=4096,Jf=200;function Rn(e){let{\
record:t,max:n=80}=e,{key:o,keyBytes:r}=t;return r!==void 0?s(fl,{base64:r,m\
ax:n/4}):o===void 0||o===""?s("span",{class:"note",children:o===""?"empty":"\
\\u2013"}):s("code",{children:dl(o,n)})}function dl(e,t){return S(e,t)+(e.le\
ngth>t?"\\u2026":"")}function fl({base64:e,max:t}){return s(M,{children:[s(T\
e,{children:"bytes"})," ",s("code",{children:Au(e,t)})]})}function Mn({recor\
d:e}){let{message:t,form:n}=e;if(e.isRemoved)return s(Te,{tone:"warn",childr\
en:"removed"});if(Ar(e))return s(Te,{tone:"warn",children:"key erased"});if(\
n==="null")return s(Te,{children:"no value"});if(n==="bytes")return s(fl,{ba\
se64:t,max:16});if(t==="")return s("span",{class:"note",children:"empty"});l\
et o=t.length-Mo.row;return s(M,{children:[s("code",{class:"preview",childre\
n:S(t,Mo.row)}),o>0&&s("span",{class:"note",children:he(o,"more character")}\
)]})}function vr(e){let{log:t,offset:n}=e,o=Fr(t,{offset:n}),r=J(o,async d=>\
Uo(await d.text(o)),{everyMs:1/0}),i=J(o,Yu(t,n),{everyMs:1/0,isPaused:!on(t\
)}),[a,l]=i.value??[n-1,n+1],u=ze(null);Ze(()=>{let d=document.activeElement\
;return()=>{d instanceof HTMLElement&&d.focus({preventScroll:!0})}},[]),Ze((\
)=>{u.current?.contains(document.activeElement)||u.current?.focus()},[n]);le\
t f=s(ye,{to:W({record:"",as:""}),children:"Close"});return s("div",{class:"\
beside",ref:u,tabIndex:-1,children:s(te,{id:"record",title:\`Record \${k(n)}\
\`,tools:f,children:[s("div",{class:"toolbar steps",children:[s(ye,{to:a>=t.\
startOffset&&W({record:a}),children:"Previous"}),s(ye,{to:l<t.endOffset&&W({\
record:l}),children:"Next"}),s(ye,{to:t.endOffset>0&&W({record:t.endOffset-1\
}),children:"Newest"})]}),s(B,{of:r,what:"this record"}),r.value&&s(os,{reco\
rd:r.value,path:o}),r.value&&s(Hf,{log:t,offset:n})]})})}function os({record\
:e,path:t}){if(e.isRemoved)return s("div",{class:"card-body",children:s("p",\
{children:[s(Mn,{record:e})," Compaction or an erasure has removed this reco\
rd. No other record ever gets its offset."]})});let{timestamp:n,producedAtMs\
:o,form:r,message:i,headers:a={}}=e,l=Object.entries(a).map(([p,y])=>({name:\
p,value:y})),u=e.headerList??l,f=[["Time",s(vt,{at:n})]];o!==void 0&&f.push(\
["Producer's time",Tt(o)]),f.push(["Key",s(Rn,{record:e,max:Mo.card})]);let \
d=r==="bytes"?Xe(atob(i).length):he(i.length,"character");return f.push(["Va\
lue",r==="null"?s(Mn,{record:e}):\`\${r}, \${d}\`]),s("div",{class:"card-bod\
y",children:[s(Ce,{as:"list",facts:f}),Ar(e)&&s("p",{class:"note",children:"\
This is the tombstone of an erasure, which removes the key's earlier records\
. Later, it is removed too."}),u.length>0&&s("h3",{children:"Headers"}),u.le\
ngth>0&&s(Ce,{as:"list",facts:u.slice(0,Jf).map(Cy)}),r!=="null"&&s(My,{reco\
rd:e,path:t}),s("p",{class:"note",children:[i.length>Mo.card||u.length>Jf?"T\
his is only a part. ":"",s("a",{href:t,onClick:Ns,children:"Show all as JSON\
"})]})]})}function Cy({name:e,value:t,encoding:n}){let o=dl(e,1e3);return t=\
==null?[o,s(Te,{children:"no value"})]:n==="base64"?[o,s(fl,{base64:t,max:pi\
})]:[o,s("code",{children:dl(t,Mo.card)})]}function My({record:e,path:t}){le\
t{message:n,form:o}=e,r=Jt(()=>o==="bytes"?void 0:Ou(n,Mo.card),[e]),i=[...r\
?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],a=i.find(f=>f===Z.value.que\
ry.as)??i[0],l={Accept:"application/octet-stream"},u=J(t,async f=>{let d=awa\
it f.blob(t,{headers:l}),p=Du(new Uint8Array(await d.slice(0,pi).arrayBuffer\
()));return d.size>pi?\`\${p}
\${he(d.size-pi,"more byte")}\`:p},{everyMs:1/0,isPaused:a!=="Bytes"});retur\
n s(M,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(f=>s("a",{href:W({as:f}),"aria-current":f===a?"true":void 0,chi\
ldren:f}))}),s(B,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group","\
aria-label":"Value",class:a==="Bytes"?"dump":"",children:[a==="JSON"&&r?.map\
(({kind:f,text:d})=>s("span",{class:f,children:S(d)})),a==="Text"&&S(n,Mo.ca\
rd),a==="Bytes"&&u.value]})]})}var Ry=1440*60*1e3;var Vk={attempts:ir.attemp\
ts.range,backoffMs:ir.backoffMs.range,leaseMs:ir.leaseMs.range,delayMs:{mini\
mum:0,maximum:366*Ry},max:{minimum:0,maximum:1e3},concurrency:{minimum:0,max\
imum:1e3},waitMs:{minimum:0,maximum:6e4},waitedMs:{minimum:0,maximum:2**32-1\
},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var Qf={delay\
Ms:"proglog-delay-ms",runAt:"proglog-run-at"};var Ny=[...Object.values(Qf),s\
c,"traceparent","tracestate"];function zf(e){let{message:t,form:n,key:o,isRe\
moved:r,keyBytes:i,headerList:a}=e,l=Object.entries(e.headers??{}).filter(([\
d])=>!Ny.includes(d));if(!((r??i??a)===void 0&&(n==="JSON"||n==="text"&&!t.i\
ncludes("\\r"))&&(o===void 0||/^.+$/.test(o))&&l.every(([d,p])=>/^[^\\s:]+$/\
.test(d)&&/^(\\S.*)?$/.test(p))))return;let f=l.map(d=>d.join(": ")).join(\`
\`);return{message:t,form:n==="JSON"?n:"Text",key:o??"",headers:f}}var Ly={n\
ot_applied:"Nothing was appended.",unknown:"It may have been appended. It's \
safe to press Append again: nothing is appended twice.",applied:"It was appe\
nded."},Ty="The log was deleted and created again. To append to it, open thi\
s form again.";function Wf(e){let[t]=re(e.log),n=e.refusal??(t.id===e.log.id\
?void 0:Ty),o=ze(null),r=ze(void 0),[i,a]=re(void 0),l=f=>o.current?.querySe\
lector(\`[name=\${f}]\`)?.focus();Pn(()=>l("message"),[]);let u=async()=>{if\
(o.current===null||n!==void 0||i==="busy")return;let f=pl(o.current);if(type\
of f!="string"){l(f.field),a(s("p",{class:"fault",children:S(f.fault)}));ret\
urn}a("busy"),r.current=gl(f,r.current);let{said:d,isAppended:p}=await Dy(t,\
r.current);p&&(r.current=void 0),a(d),bo()};return s(te,{id:"append",title:"\
Append a record",tools:s(ye,{to:W({append:""}),children:"Close"}),children:s\
("form",{ref:o,class:"card-body",autocomplete:"off",onKeyDown:f=>Oy(f,u),onS\
ubmit:f=>{f.preventDefault(),u()},children:[s(ml,{}),s("div",{class:"row",ch\
ildren:[s("button",{type:"submit",class:"primary","aria-disabled":n!==void 0\
||i==="busy",title:n,onClick:f=>sa(f)&&f.preventDefault(),children:"Append"}\
),s("span",{class:"note",children:n??"or press Ctrl+Enter"})]}),s("div",{rol\
e:"status",children:i==="busy"?"Appending\\u2026":i})]})})}function Oy(e,t){\
if(e.key!=="Enter"||e.isComposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.ta\
rget instanceof HTMLTextAreaElement||((n||e.repeat)&&e.preventDefault(),n&&!\
e.repeat&&t())}function ml({draft:e}){let[t,n]=re(e?.form??"Text");return s(\
"div",{class:"fields",children:[s("label",{class:"whole",children:["Value",s\
("textarea",{name:"message",rows:4,spellcheck:!1,defaultValue:e?.message})]}\
),s("label",{children:["Store as",s("select",{name:"form",value:t,onChange:o\
=>n(o.currentTarget.value),children:[s("option",{children:"Text"}),s("option\
",{children:"JSON"})]})]}),s("label",{children:["Key (optional)",s("input",{\
name:"key",type:"text",spellcheck:!1,defaultValue:e?.key})]}),s("label",{chi\
ldren:["Headers (optional)",s("textarea",{name:"headers",rows:e?2:1,defaultV\
alue:e?.headers,spellcheck:!1,placeholder:"name: value"})]})]})}function pl(\
e){let t=fe(e,"message"),n=fe(e,"form")==="JSON";try{n&&Le(t)}catch(i){retur\
n{field:"message",fault:\`This isn't JSON: \${i.message}\`}}let o=new Map;fo\
r(let i of fe(e,"headers").match(/\\S.*/g)??[]){let[,a,l=""]=/^([^:]+):\\s*(\
.*)$/.exec(i)??[];if(a===void 0)return{field:"headers",fault:"Write each hea\
der as name: value."};if(o.has(a.trim()))return{field:"headers",fault:"Name \
each header only once."};o.set(a.trim(),l)}let r=JSON.stringify({json:n,key:\
fe(e,"key")||void 0,headers:o.size>0?Object.fromEntries(o):void 0});return\`\
{"message":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}function gl(e,t){retur\
n t?.body===e?t:{body:e,key:\`dashboard-\${Cs.uuid()}\`}}async function hl({\
name:e,id:t},{body:n,key:o}){let r=t===0?"dashboard/append":$(["logs",e,"dat\
a"],{id:t}),i=await it(r,{method:"POST",headers:{"Idempotency-Key":o},body:n\
});return Le(await i.text())}async function Dy(e,t){let n=Ue.now();try{let{o\
ffset:o,duplicate:r}=await hl(e,t),i=\` in \${He(Ue.now()-n)}, on the disks \
of a majority\`;return{said:s("p",{class:"notice good",children:[r?"Already \
appended":"Appended"," at offset"," ",s("a",{href:W({tab:"",record:o}),child\
ren:k(o)}),r?"":i,"."]}),isAppended:!0}}catch(o){let{message:r,outcome:i}=ht\
(o);t.isInDoubt||=i==="unknown";let a=t.isInDoubt&&i!=="applied"?"unknown":i\
;return{said:s("p",{class:"notice bad",children:\`\${S(r)} \${Ly[a??""]??""}\
\`}),isAppended:!1}}}async function Bf(e,{size:t,endOffset:n}){let[o,r]=[0,n\
];for(;o<r;){let i=Math.floor((o+r)/2),a=[];for(let l=i;l!==null&&a.length<=\
t;){let u=await e({from:l,limit:t+1});a.push(...u.jobs.map(({offset:f})=>f))\
,l=u.next}if(a.length===t)return i;a.length<t?r=i:o=(a[0]??i)+1}return o}var\
 gi=25,ss=["dead","delayed","waiting","active"],yl={state:"delayed",run:["Ru\
n","run"]},hi={dead:{state:"dead",title:"Dead jobs",run:["Retry","retry"]},w\
aiting:{state:"waiting",title:"Waiting jobs"},active:{state:"active",title:"\
Active jobs"},delayed:{...yl,title:"Delayed jobs"},retries:{...yl,title:"Ret\
ries",part:{hasFailed:"true",others:"Jobs that are planned for later stay as\
 they are."}},planned:{...yl,title:"Planned jobs",part:{hasFailed:"false",ot\
hers:"Retries stay as they are."}}},jy={title:"Worker",cell:({worker:e="\\u2\
013"})=>S(e)};function Gf(e){let[t,n]=re(!1);return t?s(rs,{...e,list:"delay\
ed"},"all"):s(M,{children:[s(rs,{...e,list:"retries",onOlder:()=>n(!0)}),s(r\
s,{...e,list:"planned"})]})}function yi(e){let{key:t="",error:n=""}=Z.value.\
query;return{key:t,error:e==="dead"?n:""}}function Kf({title:e,state:t}){let\
{key:n,error:o}=yi(t),r=n&&\` with the key \${S(n,80)}\`;return e.toLowerCas\
e()+r+(o&&\` whose error contains "\${S(o)}"\`)}function no({log:e,name:t},n\
){return["logs",e,"queues",t,"jobs",\`\${n}\`]}function rs(e){let{queue:t,li\
st:n}=e,{state:o,title:r,part:i}=hi[n],[a,l]=n==="retries"?[n,"retriesFrom"]\
:["jobs","from"],{[l]:u}=Z.value.query,{key:f,error:d}=yi(o),p={id:t.id,from\
:u,key:f,error:d,hasFailed:i?.hasFailed,limit:gi},y=$(["logs",t.log,"queues"\
,t.name,o],p),b=J(y,async T=>jn(await T.text(y)));Ze(()=>{b.problem?.code===\
"unsafe-change"&&e.onOlder?.()});let x=b.value?.next??void 0,C=(i||f||d?u!==\
void 0||b.value?.records[0]:t[o]>0)&&s(M,{children:[o==="dead"&&t.dead>gi&&s\
(Ay,{queue:t}),s(bi,{...e})]});return s(te,{id:a,title:r,tools:C,children:[s\
(B,{of:b,what:"the jobs"}),s(We,{title:r,columns:Ey(e),rows:b.value?.records\
,hasFailed:b.problem!==void 0,idOf:({offset:T})=>T,empty:\`There are no \${u\
===void 0?"":"more "}\${Kf(hi[n])}.\`}),(u!==void 0||x!==void 0)&&s("div",{c\
lass:"card-foot",children:[s(ye,{to:u!==void 0&&W({[l]:""}),children:"First"\
}),s(ye,{to:x!==void 0&&W({[l]:x}),children:"Next"})]})]})}function Ay({queu\
e:{log:e,name:t,id:n}}){let o=async r=>{let{endOffset:i}=await r.json($(["lo\
gs",e])),l=await Bf(async u=>r.json($(["logs",e,"queues",t,"dead"],{id:n,...\
yi("dead"),...u})),{size:gi,endOffset:i});return W({from:l===0?"":l})};retur\
n s("button",{type:"button",onClick:()=>{Os(o)},children:"Newest"})}function\
 Uf({queue:e}){let{from:t}=Z.value.query,n={id:e.id,before:t,limit:gi},o=$([\
"logs",e.log,"queues",e.name,"finished"],n),r=J(o,async a=>jn(await a.text(o\
))),i=r.value?.next??void 0;return s(te,{id:"jobs",title:"Finished jobs",chi\
ldren:[s(B,{of:r,what:"the jobs"}),s(We,{title:"Finished jobs",columns:[...Y\
f(e),{title:"Value",kind:"wide",cell:a=>s(Mn,{record:a})},{title:"Outcome",k\
ind:"tight",cell:({outcome:a="\\u2013"})=>a},{title:"Added",kind:"tight",cel\
l:({timestamp:a})=>s(vt,{at:a})}],rows:r.value?.records,hasFailed:r.problem!\
==void 0,idOf:({offset:a})=>a,empty:"There are no finished jobs here."}),(t!\
==void 0||i!==void 0)&&s("div",{class:"card-foot",children:[s(ye,{to:t!==voi\
d 0&&W({from:""}),children:"Newest"}),s(ye,{to:i!==void 0&&W({from:i}),child\
ren:"Older"})]})]})}function $y({progress:e}){return\`Progress: \${JSON.stri\
ngify(e)}\`}function Yf(e){return[{title:"Offset",kind:"tight",cell:({offset\
:t})=>s("a",{href:H(no(e,t)),children:k(t)})},{title:"Key",cell:t=>s(Rn,{rec\
ord:t})}]}function Ey(e){let{queue:t,list:n}=e,o=n==="dead"?"Died":"Due";ret\
urn[...Yf(t),{title:n==="planned"?"Value":"Value and last error",kind:"wide"\
,cell:r=>s(M,{children:[s(Mn,{record:r}),r.priority!==void 0&&s("div",{child\
ren:["Priority: ",r.priority]}),r.progress!==void 0&&s(Mn,{record:{...r,form\
:"text",message:$y(r)}}),r.error!=null&&s(wi,{text:r.error})]})},...n==="act\
ive"?[jy]:[],{title:"Attempts",kind:"number",cell:({attempt:r=0})=>k(r)},{ti\
tle:o,kind:"tight",cell:({diedAt:r,dueAt:i=""})=>s(vt,{at:r??i})},{title:"Ac\
tions",kind:"actions",cell:({offset:r})=>s(bi,{...e,offset:r})}]}function bi\
(e){let{queue:t,refusal:n,offset:o}=e,{state:r,part:i,run:[a,l]=[]}=hi[e.lis\
t],u=o===void 0,f=u?\`all \${Kf(hi[e.list])}\`:\`job \${o}\`,{key:d,error:p}\
=yi(r),y={id:t.id,key:d,error:p,offsets:o,hasFailed:i?.hasFailed},b=["logs",\
t.log,"queues",t.name,r],x=async(ie,U)=>{let le=await Ye($(U,y),{method:ie})\
;return he(Le(await le.text()).count,"job")},R=\`The queue has \${he(t[r],\`\
\${r} job\`)}.\`,C=p?"The other dead jobs":d&&"Jobs with other keys",T=i?.ot\
hers??(C?\`\${C} stay as they are.\`:R),_=p?"all matches":"all",j=u?\`\${T} \
\`:"",N=s("p",{children:[j,"Workers get them as soon as they are free."]}),F\
=s("p",{children:[j,r==="active"&&"The worker is told to stop, but may have \
done the work. ","A dropped job never runs again. Its record stays in the lo\
g."]});return s(M,{children:[a&&l&&s(ve,{change:async()=>\`\${await x("POST"\
,[...b,l])} will run now.\`,refusal:n,label:\`\${a} \${f}\`,...u&&{question:\
{title:\`\${a} \${f}?\`,body:N,verb:a}},children:u?\`\${a} \${_}\`:a}),s(ve,\
{change:async()=>\`Dropped \${await x("DELETE",b)}.\`,refusal:n,label:\`Drop\
 \${f}\`,question:{title:\`Drop \${f}?\`,body:F,verb:"Drop"},isDangerous:!0,\
children:u?\`Drop \${_}\`:"Drop"})]})}function wi({text:e}){let t=ns(Co(e));\
return s(M,{children:[s("code",{class:"error",children:S(t)}),t!==e&&s("deta\
ils",{children:[s("summary",{children:"Show the whole error"}),s("code",{cla\
ss:"error",children:S(e)})]})]})}var Vy="The form can't hold this job exactl\
y, for example because it isn't text.";function vi(e){let{queue:t,log:n,orig\
inal:o}=e,r=ze(void 0),i=o?zf(o):{form:"JSON"},a=async f=>{let d=pl(f);if(ty\
peof d!="string")throw Zn(d.fault);let{offset:p}=await hl(n,r.current=gl(d,r\
.current));return Ke(H(no(t,p))),\`Added job \${k(p)}.\`},l=i&&s(M,{children\
:[s(ml,{draft:i}),s("p",{class:"note",children:["Every queue of the log ",S(\
n.name)," gets the job."," ",o&&"The original stays as it is."]})]}),u=o?\`A\
dd a copy of job \${k(o.offset)}\`:"Add a job";return s(ve,{form:{title:u,bo\
dy:l,verb:"Add",submit:a},refusal:e.refusal??(i?void 0:Vy),isPrimary:!o,chil\
dren:o?"Copy and edit":u})}function Zf(e){let{queue:t,job:n,last:o}=e;return\
 o?.result?s(Xf,{...o.result,event:o,queueId:t.id}):o?.outcome!=="done"?n?s(\
Fy,{queueId:t.id,job:n}):null:s(te,{id:"job-result",title:"Result",children:\
s("p",{class:"empty",children:"The job has stored no result."})})}function X\
f({log:e,offset:t,event:n,queueId:o}){let r=$(["logs",e,"data"],{offset:t}),\
i=J(r,async u=>Uo(await u.text(r)),{everyMs:3e4}),a=n&&i.value&&bf({...i.val\
ue,timestampMs:Date.parse(i.value.timestamp)},n,o),l=s("a",{href:H(["logs",e\
],{from:t,record:t}),children:["Record ",k(t)," of ",S(e)]});return s(te,{id\
:"job-result",title:"Result",tools:l,children:[s(B,{of:i,what:"the result"})\
,a&&s("p",{class:"empty",children:"That record was written after the job end\
ed. The result was probably deleted with its log."}),i.value&&!a&&s(os,{reco\
rd:i.value,path:r})]})}function Fy({queueId:e,job:t}){let{results:n=""}=Z.va\
lue.query,{offset:o,key:r=\`\${e}/\${o}\`,timestamp:i}=t,a={queueId:e,job:o,\
key:r,fromMs:Date.parse(i)},l=J(n,async(u,f)=>f?.next===null?f:u.json($(["lo\
gs",n,"job-result"],{...a,from:f?.next})),{everyMs:1e3,isPaused:n===""});ret\
urn l.value?.offset!=null?s(Xf,{log:n,offset:l.value.offset,queueId:e}):s(te\
,{id:"job-result",title:"Result",children:[s(B,{of:l,what:"the result"}),s("\
form",{class:"card-body",onSubmit:u=>{u.preventDefault(),Ke(W({results:fe(u.\
currentTarget,"results").trim()}))},children:[s("p",{class:"note",children:"\
No event says where the result is. If the worker stores results, name their \
log."}),s("div",{class:"joined",children:[s("input",{name:"results",type:"te\
xt",required:!0,spellcheck:!1,autocapitalize:"off","aria-label":"Log of the \
results",placeholder:"Log of the results",defaultValue:n}),s("button",{type:\
"submit",children:"Find"})]}),s("p",{role:"status",children:l.value&&(l.valu\
e.next===null?"That log has no result of this job.":"Searching\\u2026")})]})\
]})}var Iy=10;function em(e){let{log:t,name:n,offset:o}=e,r=["logs",t,"queue\
s",n],i=J($(r),async d=>({queue:await d.json($(r)),log:await d.json($(["logs\
",t]))}),{everyMs:1e4}),a=[["Queues",H(["queues"])],[t,H(["logs",t],{tab:"qu\
eues"})],[n,H(r)]],l={title:\`Job \${k(o)}\`,above:a},{value:u,problem:f}=i;\
return u&&f?.code.startsWith("unknown-")!==!0?s(qy,{...u,offset:o,heading:l}\
,u.queue.id):s(M,{children:[s(Je,{...l}),s(B,{of:{problem:f},what:"this job"\
})]})}function qy(e){let{queue:t,log:n,offset:o}=e,r=wt(n.name),i=$(no(t,o),\
{id:t.id}),a=J(i,async _=>_.json(i)),l=$(["logs",n.name,"data"],{id:n.id,off\
set:o}),u=J(l,async _=>Uo(await _.text(l)),{everyMs:3e4}),[f,d]=[a.value,u.v\
alue],p=Hy(t,o,f),{state:y,outcome:b="unknown"}=f??{},x=y&&s(mi,{word:b==="u\
nknown"?y:b}),R=p.value?.events.at(-1),C=y==="finished"&&(b==="done"||b==="u\
nknown"),T=s("a",{href:H(["logs",n.name],{from:o,record:o}),children:"Show i\
n the log"});return s(M,{children:[s(Je,{...e.heading,beside:x,children:[d&&\
!Gn(a)&&s(vi,{queue:t,log:n,original:d,refusal:r}),y&&y!=="finished"&&s(bi,{\
queue:t,list:y,offset:o,refusal:r})]}),s(B,{of:a,what:"this job"}),s(Xo,{rea\
son:r}),f&&y!=="finished"&&s(Jy,{...f}),t.events==null?s(ci,{queue:t,refusal\
:r}):s(Qy,{history:p}),s("div",{class:"pair",children:[(f??d)&&s(te,{id:"val\
ue",title:"Value",tools:T,children:[s(B,{of:u,what:"the value"}),d&&s(os,{re\
cord:d,path:l})]}),!Gn(p)&&(C||R?.result)&&s(Zf,{queue:t,job:d,last:R})]})]}\
)}function Hy(e,t,n){let o=async(i,a)=>{let l=a?.next??void 0,u=a&&l!==void \
0?[...a.events]:[];for(let f=Iy;;f-=1){let d=$([...no(e,t),"history"],{id:e.\
id,from:l}),{next:p,...y}=await i.json(d);if(u.push(...y.events),p===null||f\
===1)return{events:u,next:p};l=p}},r={everyMs:15e3,isPaused:e.events==null};\
return J([e.events,n?.state,n?.attempt].join(),o,r)}function Jy({state:e,att\
empt:t,atMs:n,worker:o,priority:r,progress:i,error:a}){let l=[[e==="dead"?"D\
ied":"Due",ge(n,Tt)],[e==="active"?"Attempt":"Failed attempts",k(t)]];return\
 o!==void 0&&l.push(["Worker",S(o)]),r!==void 0&&l.push(["Priority",r]),i!==\
void 0&&l.push(["Progress",s("code",{children:S(JSON.stringify(i))})]),a!==n\
ull&&l.push(["Last error",s(wi,{text:a})]),s(te,{id:"state",title:"State",ch\
ildren:s("div",{class:"card-body",children:s(Ce,{as:"list",facts:l})})})}fun\
ction Qy({history:e}){let t=e.value?.events.map((o,r,i)=>({...o,...li(o,i[r-\
1]),at:r})),n=t&&Ir(t);return s(te,{id:"attempts",title:"Attempts",children:\
[s(B,{of:e,what:"the attempts"}),s(We,{title:"Attempts",columns:[{title:"Att\
empt",kind:"tight",cell:({attempt:o,outcome:r})=>s(M,{children:[k(o)," ",s(m\
i,{word:r})]})},{title:"Ended",kind:"tight",cell:({endedAtMs:o})=>Tt(o)},{ti\
tle:"Waited",kind:"number",cell:({waitMs:o})=>ge(o,He)},{title:"Ran",kind:"n\
umber",cell:({runMs:o})=>ge(o,He)},{title:"Worker",cell:({worker:o="\\u2013"\
})=>S(o)},{title:"Error",kind:"wide",cell:({error:o})=>o&&s(wi,{text:o})}],r\
ows:n?.rows,hasFailed:e.problem!==void 0,idOf:({at:o})=>o,empty:"This job ha\
s no events. If events are on, one is recorded when each attempt ends."}),e.\
value?.next!=null&&s("p",{class:"notice plain",children:"Still looking for m\
ore events."}),n?.foot]})}function _r(e){let{name:t,partitions:n}=e.log,o=rt\
(t);return n===void 0&&o===t?null:s("p",{class:"notice plain partition",chil\
dren:[s("strong",{children:["Partition ",st(t)," ",n!==void 0&&\`of \${k(n)}\
\`]})," ","of the topic ",s("a",{href:H(["topics",o]),children:S(o)}),". ",e\
.children]})}function tm(e){let{log:t,cursors:n}=e;return s(M,{children:[s(B\
,{of:n,what:"the cursors"}),s(_t,{title:"Cursors",columns:[{title:"Name",cel\
l:r=>s(zy,{...r}),rank:({name:r,group:i})=>i??r},{title:"Status",kind:"wide"\
,cell:r=>s(nn,{of:ni(r,t.rate)})},{title:"Offset",kind:"number",cell:({offse\
t:r})=>s("a",{href:H(["logs",t.name],{from:r}),children:k(r)}),rank:({offset\
:r})=>r},{title:"Lag",kind:"number",cell:r=>s(tr,{...r}),rank:({lag:r})=>r},\
{title:"Holder",cell:({holder:r})=>S(r??"\\u2013")},{title:"Last moved",kind\
:"tight",cell:({movedAt:r})=>s(vt,{at:r})},{title:"Actions",kind:"actions",c\
ell:r=>s(Wy,{...e,cursor:r})}],rows:n.value,hasFailed:n.problem!==void 0,idO\
f:({id:r})=>r,textOf:({name:r,group:i,holder:a})=>\`\${i??r} \${a??""}\`,ord\
er:"Lag",empty:"This log has no cursors. A cursor appears when a consumer fi\
rst commits."})]})}function zy({name:e,group:t}){return t===void 0?s(M,{chil\
dren:S(e)}):s(M,{children:[s("a",{href:H(["groups",t]),children:S(t)})," ",s\
("span",{class:"sub",children:"Kafka group"})]})}function Wy({log:e,refusal:\
t,cursor:n}){let o=S(n.group??n.name),r=async l=>{let u=Number(fe(l,"offset"\
)),f=JSON.stringify({offset:u,reset:!0,id:n.id,logId:e.id});return await Ye(\
$(["logs",e.name,"cursors",n.name]),{method:"PUT",body:f}),\`The cursor \${o\
} is at offset \${k(u)} now.\`},i=n.holder===null?void 0:"A consumer holds t\
his cursor. Stop it first.",a=s(By,{log:e,cursor:n});return s(ve,{refusal:t?\
?i,label:\`Reset \${o}\`,form:{title:\`Reset the cursor \${o}?\`,body:a,verb\
:"Reset",submit:r},children:"Reset"})}function By(e){let{startOffset:t}=e.lo\
g,{offset:n,lag:o,deleted:r=0}=e.cursor,i=Math.max(e.log.endOffset,n+r+o),[a\
,l]=re(String(n));return s(M,{children:[s("p",{children:["It is at offset ",\
k(n),". If you move it back, its reader gets records again. If you move it f\
orward, its reader skips records."]}),s("p",{children:"Stop its consumers fi\
rst. A running Kafka consumer would overwrite the new offset."}),s(_r,{log:e\
.log,children:"The other partitions stay as they are."}),s("label",{children\
:["New offset",s("input",{name:"offset",type:"number",required:!0,min:t,max:\
i,value:a,onInput:u=>l(u.currentTarget.value)})]}),s("div",{class:"row",chil\
dren:[s("button",{type:"button",onClick:()=>l(String(t)),children:["Start: "\
,k(t)]}),s("button",{type:"button",onClick:()=>l(String(i)),children:["End: \
",k(i)]})]})]})}var bl=[{title:"Offset",kind:"tight",cell:({offset:e})=>s("a\
",{href:W({record:e}),"aria-label":\`Read offset \${e}\`,children:k(e)})},{t\
itle:"Time",kind:"tight",cell:({timestamp:e})=>s(vt,{at:e})},{title:"Key",ce\
ll:e=>s(Rn,{record:e})},{title:"Value",kind:"wide",cell:e=>s(Mn,{record:e})}\
];function nm({log:e}){let{from:t="",key:n="",record:o=""}=Z.value.query,r=t\
==="",i=\`\${t} \${n}\`,[a,l]=re(void 0);Pn(()=>l(void 0),[i]);let u=a===i,f\
=J(i,r?ec(e,n):Xu(e,t,n),r?{everyMs:500,everyMsMax:3e3,isPaused:u}:{everyMs:\
1/0}),{value:d,problem:p}=f,y=u?"Paused":d&&!p?"Live":"Connecting",b=Wt(o),x\
=r&&s(M,{children:[s(Te,{tone:y==="Live"?"good":"plain",children:y}),s("butt\
on",{type:"button",onClick:()=>l(u?void 0:i),children:u?"Resume":"Pause"})]}\
),R=r?d?.records.at(-1)?.offset:void 0;return s("div",{class:b===void 0?"spl\
it":"split open",children:[b!==void 0&&s(vr,{log:e,offset:b}),s(te,{id:"reco\
rds",title:r?"Newest records":"Records",tools:x,children:[s("div",{class:"to\
olbar",children:[s(Yy,{}),s(Ky,{log:e,page:d})]}),s(B,{of:f,what:"the record\
s"}),p?.code==="keys-not-kept"&&s("p",{class:"card-body",children:s("a",{hre\
f:H(["logs",e.name],{tab:"search",key:n}),children:"Search without an index"\
})}),s(We,{title:r?"Records, newest first":"Records, oldest first",columns:b\
l,rows:r?d?.records.toReversed():d?.records,idOf:({offset:C})=>C,chosenId:b,\
empty:r?Gy(e,n):"There are no records on this page.",hasFailed:p!==void 0})]\
}),s(nr,{text:R===void 0?"":\`Newest offset: \${R}.\`,everyMs:2e4})]})}funct\
ion Gy(e,t){let{startOffset:n,endOffset:o}=e;return t===""||n===o?"There are\
 no records yet.":\`None of \${$s([e])}\${he(o-n,"record")} has this key.\`}\
function Ky(e){let{from:t="",key:n=""}=Z.value.query,{log:o,page:r}=e,i=r?.r\
ecords[0]?.offset??Math.min(r?.next??0,o.endOffset),a=\`before:\${i}\`,l=r?.\
next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r?.startOffset??0);retu\
rn s("nav",{class:"row","aria-label":"Pages of records",children:[n!==""&&s(\
ye,{to:W({key:"",from:""}),children:["Clear key ",S(n,30)]}),s(ye,{to:t!=="e\
arliest"&&W({from:"earliest"}),children:"Oldest"}),s(ye,{to:n===""&&u&&W({fr\
om:a}),children:"Older"}),s(ye,{to:t!==""&&l<o.endOffset&&W({from:l}),childr\
en:"Newer"}),s(ye,{to:t!==""&&W({from:""}),children:"Follow"})]})}function U\
y(e,t){if(e==="Key")return W({key:t,from:"",record:""});if(e==="Offset"){let\
 o=Wt(t);return o===void 0?void 0:W({key:"",from:o,record:o})}let n=new Date\
(t);if(!Number.isNaN(n.getTime()))return W({from:\`timestamp:\${n.toISOStrin\
g()}\`,record:""})}function Yy(){let[e,t]=re(Z.value.query.key?"Key":"Offset\
"),[n,o]=re(!1),r=a=>{let l=Uy(e,fe(a,"place"));o(l===void 0),l!==void 0&&Ke\
(l)},i={name:"place","aria-label":e,"aria-invalid":n};return s("form",{class\
:"row",autocomplete:"off",onSubmit:a=>{a.preventDefault(),r(a.currentTarget)\
},children:[s("select",{"aria-label":"Jump to",value:e,onChange:a=>{t(a.curr\
entTarget.value),o(!1)},children:["Offset","Time","Key"].map(a=>s("option",{\
value:a,children:a}))}),e==="Time"?s("input",{...i,type:"datetime-local",ste\
p:1},e):s("input",{...i,type:"text",placeholder:e==="Key"?"order-7":"0"},e),\
e==="Time"&&s("span",{class:"note",children:zt}),s("button",{type:"submit",c\
hildren:"Go"}),n&&s("p",{class:"fault",role:"alert",children:e==="Time"?"Ent\
er a day and a time.":"An offset must be a whole number, 0 or more."})]})}va\
r Zy=50,om=bl.filter(({title:e})=>e!=="Key"),Xy=[{title:"Key",cell:e=>s("a",\
{href:W({key:e.key,before:"",record:""}),children:s(Rn,{record:e})})},...om]\
;function rm({log:e}){let{key:t="",record:n=""}=Z.value.query,o=Wt(n);return\
 s("div",{class:o===void 0?"split":"split open",children:[o!==void 0&&s(vr,{\
log:e,offset:o}),t===""?s(eb,{log:e,chosen:o}):s(tb,{log:e,chosen:o})]})}fun\
ction sm({name:e,id:t},n,o){let r=$(["logs",e,n],{logId:t,...o,limit:Zy});re\
turn J(r,async i=>jn(await i.text(r)),{everyMs:3e3})}function eb({log:e,chos\
en:t}){let{prefix:n="",after:o=""}=Z.value.query,r=sm(e,"keys",{keyPrefix:n,\
after:o}),{records:i,next:a=null}=r.value??{},l=s("input",{type:"search",pla\
ceholder:"Key prefix","aria-label":"Key prefix",spellcheck:!1,autocapitalize\
:"off",autocomplete:"off",value:n,onInput:d=>Ke(W({prefix:d.currentTarget.va\
lue,after:""}),"replace")}),f=o===""?n===""?"There are no keys.":"No key sta\
rts with this prefix.":"There are no further keys.";return s(te,{id:"keys",t\
itle:"Keys",tools:l,children:[s("nav",{class:"toolbar steps","aria-label":"P\
ages of keys",children:[s(ye,{to:o!==""&&W({after:""}),children:"First"}),s(\
ye,{to:a!==null&&W({after:a}),children:"Next"})]}),s(B,{of:r,what:"the keys"\
}),s(We,{title:"Keys, with their newest records",columns:Xy,rows:i,idOf:({ke\
y:d=""})=>d,chosenId:i?.find(({offset:d})=>d===t)?.key,empty:a===null?f:"All\
 keys on this page are deleted. More may follow.",hasFailed:r.problem!==void\
 0})]})}function tb({log:e,chosen:t}){let{key:n="",before:o=""}=Z.value.quer\
y,r=sm(e,"history",{key:n,before:o}),{records:i,next:a=null}=r.value??{},l=s\
(ye,{to:W({key:"",before:"",record:""}),children:"All keys"}),u=\`This key h\
as no \${o===""?"":"older "}records.\`;return s(te,{id:"history",title:"Hist\
ory",tools:l,children:[s("div",{class:"toolbar",children:[s("span",{children\
:["Key ",s(Rn,{record:{key:n},max:300})]}),s("nav",{class:"row","aria-label"\
:"Pages of the history",children:[s(ye,{to:o!==""&&W({before:""}),children:"\
Newest"}),s(ye,{to:a!==null&&W({before:a}),children:"Older"})]})]}),s(B,{of:\
r,what:"the history"}),s(We,{title:"Records of the key, newest first",column\
s:om,rows:i,idOf:({offset:f})=>f,chosenId:t,empty:a===null?u:"All records on\
 this page were removed. More may follow.",hasFailed:r.problem!==void 0})]})\
}var im={pending:["warn","Some member still has the records"],"values-remove\
d":["plain","Only the tombstone still has the key"],done:["good","No member \
has the key or its records"]},nb=[{title:"Offset",kind:"tight",cell:({offset\
:e})=>k(e),rank:e=>e.offset},{title:"Started",kind:"tight",cell:({startedAt:\
e})=>s(vt,{at:e})},{title:"State",kind:"long",cell:({state:e})=>s(M,{childre\
n:[s(Te,{tone:im[e][0],children:e}),s("span",{class:"sub",children:im[e][1]}\
)]})},{title:"Waits for",kind:"long",cell:({waitsFor:e,unseenBy:t})=>s(M,{ch\
ildren:[S(e.join("; "),1e3)||"\\u2013",t&&s("span",{class:"sub",children:["N\
ot yet seen by ",S(t.join(", "),1e3)]})]})}];function am(e){let{log:t,refusa\
l:n}=e,o=J(t.name,async i=>ob(i,t),{isPaused:n!==void 0}),r=\`\${he(t.erasin\
g??0,"erasure")} under way.\`;return s(M,{children:[s(rb,{...e}),s(B,{of:o,w\
hat:"the erasures"}),s(_t,{title:"Erasures",columns:nb,rows:n===void 0?o.val\
ue:[],hasFailed:o.problem!==void 0,idOf:({offset:i})=>i,textOf:({offset:i,st\
ate:a})=>\`\${i} \${a}\`,order:"Offset",empty:n===void 0?"No key has been er\
ased.":\`\${r} \${n}\`})]})}async function ob(e,{name:t,id:n}){let o=[];for(\
let r=0;r!==null;){let i=$(["logs",t,"erasures"],{logId:n,from:r,isPassive:"\
true"}),a=await e.json(i);o.push(...a.erasures),r=a.next}return o}function r\
b({log:e,partitions:t,refusal:n}){let{name:o,id:r,keys:i=!1,tombstoneMs:a=or\
.tombstoneMs}=e,[l,u]=re(""),[f,d]=re(""),p=async()=>{let C=JSON.stringify({\
key:l,logId:r,...f!==""&&{encoding:f}}),T=await Ye($(["logs",o,"erasures"]),\
{method:"POST",body:C});return u(""),\`Started the erasure \${k(Le(await T.t\
ext()).offset)}.\`},y=t.length===1?"":\`all \${k(t.length)} partitions of \`\
,b=\`"\${S(l,500)}"\`,x=s(M,{children:[s("p",{children:["This removes all re\
cords of the key ",s("code",{class:"exact",children:b})," from"," ",y+S(o),"\
, on every member. You can't undo it."]}),s("p",{class:"note",children:["A t\
ombstone with the key stays for ",mn(a),". Backups aren't changed."]})]}),R=\
i?void 0:"Turn on the index by key in the settings first.";return s(te,{id:"\
erase",title:"Erase a key",children:s("div",{class:"card-body",children:[s("\
p",{class:"note",children:["An erasure permanently removes all records that \
a key has so far. ",R]}),s("div",{class:"row",children:[s("input",{type:"tex\
t","aria-label":"Key to erase",placeholder:"Key",spellcheck:!1,autocapitaliz\
e:"off",autocomplete:"off",value:l,onInput:C=>u(C.currentTarget.value)}),s("\
select",{"aria-label":"Form of the key",onChange:C=>d(C.currentTarget.value)\
,children:[s("option",{value:"",children:"text"}),s("option",{value:"base64"\
,children:"bytes in base64"})]}),s(ve,{change:p,refusal:n??R??(l===""?"Type \
a key first.":void 0),question:{title:\`Erase a key in \${S(o)}?\`,body:x,ve\
rb:"Erase",name:o},isDangerous:!0,children:"Erase the key"})]})]})})}functio\
n _i({name:e}){let t=wr(e),n=wt(e,"admin"),o=t.value?.logs??[],[r]=o;if(r===\
void 0)return s(B,{of:t,what:"compaction and erasures"});let i=o.some(({comp\
act:a,erasing:l})=>(a??l)!==void 0);return s(M,{children:[s(mf,{log:r,partit\
ions:o,refusal:n}),s(am,{log:r,partitions:o,refusal:n}),i&&s(Pc,{codes:["com\
paction-behind","compaction-with-retention","erasure-stuck","erasures-refuse\
d"]})]})}var lm={records:1e4,characters:32*2**20},xi=class{logCount;hasHoles\
;searched=0;matchCount=0;mayLackKeys=!1;matches=[];#t=0;#e;#n;#o;constructor\
(t,n,o){let{contains:r,key:i,since:a,until:l}=n,u=a===""?"earliest":\`timest\
amp:\${a}\`,f=l===""?"":\`timestamp:\${l}\`;this.logCount=t.length,this.hasH\
oles=t.some(on),this.#e=t.map(d=>({log:d,from:u,to:f})),this.#n={contains:r,\
key:i,scan:"true"},this.#o=o}get isDone(){return this.#e.length===0}get isFu\
ll(){return this.matches.length>=lm.records||this.#t>=lm.characters}get tota\
l(){let t=({log:n,from:o,to:r})=>(typeof r=="number"?r:n.endOffset)-(typeof \
o=="number"?o:n.startOffset);return this.searched+ae(this.#e,n=>Math.max(0,t\
(n)))}dropMatches(){this.matches=[],this.#t=0}async run(t,n){for(let[o]=this\
.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=await this.#r(o,t);if(t.abor\
ted)return;this.#s(o,r),n()}}async#r({log:t,from:n,to:o},r){try{return await\
 this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){if(i.code!=="offset-trimmed"\
)throw i;return this.#o(t,{...this.#n,from:"earliest",to:o},r)}}#s({log:t,to\
:n},o){let{records:r,next:i,from:a,to:l,keysMayBeMissing:u}=jn(o);if(i===nul\
l||a===void 0||l===void 0)throw new Error("it doesn't report the search's pr\
ogress");let f=Tu(o),d=r.map((p,y)=>({log:t,record:p,text:f[y]??""}));d.leng\
th>0&&(this.matches=[...this.matches,...d].sort(sb)),this.matchCount+=d.leng\
th,this.#t+=ae(f,({length:p})=>p),this.searched+=Math.min(i,l)-a,this.mayLac\
kKeys||=u===!0,this.#e.shift(),i<l&&this.#e.push({log:t,from:i,to:t.compact=\
==!0?n:l})}lines(){return this.matches.map(({log:t,text:n})=>\`{\${this.logC\
ount>1?\`"partition":\${st(t.name)},\`:""}\${n.slice(1)}
\`)}};function sb(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||st(e.log.name\
)-st(t.log.name)}function ki({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=Z.value.query,a={contains:t,key:n,since:o,until:r},l=J\
SON.stringify(a),[u,f]=re(0);return s(M,{children:[s(te,{id:"search",title:"\
Search",children:s(ab,{criteria:a,onStart:p=>{let y=ib(p),b=Object.values(y)\
.join("")==="";Ke(H(Z.value.path,{tab:"search",...y,all:b?1:""})),f(u+1)}})}\
),t+n+o+r+i!==""&&s(ub,{logs:e,criteria:a},\`\${u} \${l}\`)]})}function ib(e\
){let t=r=>fe(e,r)&&new Date(fe(e,r)).toISOString(),[n,o]=[fe(e,"contains"),\
fe(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}func\
tion ab(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text",s\
pellcheck:!1,autocapitalize:"off"},a={type:"datetime-local",step:1,max:"9999\
-12-31T23:59"},l=u=>u&&Tt(Date.parse(u)).replace(" ","T").slice(0,19);return\
 s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefaul\
t(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",children\
:[s("label",{children:["Text in the value",s("input",{name:"contains",...i,d\
efaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i,d\
efaultValue:n},n)]}),s("label",{children:["Appended from (",zt,")",s("input"\
,{name:"since",...a,defaultValue:l(o)},o)]}),s("label",{children:["Appended \
before (",zt,")",s("input",{name:"until",...a,defaultValue:l(r)},r)]})]}),s(\
"div",{class:"row",children:[s("button",{type:"submit",class:"primary",child\
ren:"Search"}),s("span",{class:"note",children:"Every field is optional. The\
 search is case-sensitive."})]})]})}function lb({logs:e,criteria:t}){let n=J\
t(()=>new xi(e,t,async(f,d,p)=>(await it(Fr(f,d),{signal:p})).text()),[]),[o\
,r]=re(!0),[i,a]=re(void 0),[,l]=re({});Ze(()=>{if(!o)return;let f=new Abort\
Controller,d=p=>{f.signal.aborted||(a(p),r(!1))};return a(void 0),n.run(f.si\
gnal,()=>l({})).then(()=>d(),p=>d(ht(p))),()=>f.abort()},[o]);let u=()=>{!o&\
&n.isFull&&n.dropMatches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,pro\
blem:i,toggle:u}}function ub(e){let{logs:t}=e,{search:n,isRunning:o,problem:\
r,toggle:i}=lb(e),{record:a="",partition:l=""}=Z.value.query,u=Wt(a),f=t.fin\
d(({name:R})=>st(R)===Number(l))??t[0],{rows:d,foot:p}=Ir(n.matches),y=cb(n,\
o,t[0]),b=n.isFull?"Drop these and continue":"Continue",x=s(M,{children:[!n.\
isDone&&s("button",{type:"button",onClick:i,children:o?"Stop":b}),d.length>0\
&&s("button",{type:"button",onClick:()=>fb(n,t[0]?.name??""),children:["Down\
load ",he(n.matches.length,"record")]})]});return s("div",{class:u===void 0?\
"split":"split open",children:[u!==void 0&&f&&s(vr,{log:f,offset:u}),s(te,{i\
d:"matches",title:"Matches",tools:x,children:[s("div",{class:"card-body",chi\
ldren:[s("p",{id:"progress",children:y}),!n.isDone&&s("progress",{"aria-labe\
l":"Searched records",value:n.searched,max:n.total}),n.mayLackKeys&&s("p",{c\
lass:"notice warn",children:"The log is compacted, so keys with a later reco\
rd may be missing."}),r&&s("p",{class:"notice warn",role:"alert",children:[s\
("strong",{children:"The search has failed."})," ",S(r.message,500)]})]}),d.\
length>0&&s(We,{title:"Matches, oldest first",columns:db(n.logCount>1),rows:\
d,idOf:R=>\`\${R.log.name} \${R.record.offset}\`,chosenId:\`\${f?.name??""} \
\${a}\`,empty:""}),p]}),s(nr,{text:y,everyMs:5e3})]})}function cb(e,t,n){let\
{searched:o,total:r,matchCount:i,matches:a,logCount:l}=e,u=n?.partitions===v\
oid 0?"":\` in partition \${st(n.name)}\`,f=l>1?\` in all \${k(l)} partition\
s\`:u,d=\`\${he(r,e.hasHoles?"offset":"record")}\${f}\`,p=i>1?"match":"match\
es",y=i-a.length,b=y>0?\` The page has dropped \${k(y)} of the matches.\`:""\
;if(e.isDone&&r===0)return\`There are no records to search\${f}.\`;if(e.isDo\
ne)return\`\${i===0?"None":k(i)} of \${d} \${p}.\${b}\`;let x=t?"Searched":"\
Stopped after",R=e.isFull?" The page can't hold more.":"",C=\`\${k(i)} found\
 so far.\`;return\`\${x} \${k(o)} of \${d}. \${C}\${b}\${R}\`}function db(e)\
{return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o}})=>{let \
r=e?st(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;return s("a",{\
href:W({record:o,partition:r}),"aria-label":\`Read offset \${o}\${i}\`,child\
ren:k(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(vt,{at:n.timest\
amp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>st(n.name)}]:[\
],{title:"Key",cell:({record:n})=>s(Rn,{record:n})},{title:"Value",kind:"wid\
e",cell:({record:n})=>s(Mn,{record:n})}]}function fb(e,t){let n=document.cre\
ateElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{type:"applica\
tion/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click(),Ue.setTi\
mer(6e4,()=>URL.revokeObjectURL(n.href))}function um({name:e}){let t=$(["log\
s",e]),n=J(t,async(u,f)=>sr([await u.json(t)],f)),o=wt(e),r=n.problem?.code=\
=="unknown-log",i=n.value?.logs[0],a=r?void 0:i,l=Z.value.query.append!==voi\
d 0;return s(M,{children:[s(Je,{title:e,above:[["Logs",H([])]],children:a&&s\
("a",{class:"button primary",href:W({append:l?"":1}),"aria-expanded":l,child\
ren:"Append a record"})}),s(B,{of:r?{problem:n.problem}:n,what:"this log"}),\
a&&s(_r,{log:a,children:mb(e)}),a&&s(pb,{log:a}),s(Xo,{reason:o}),l&&i&&s(Wf\
,{log:i,refusal:o}),a&&s(gb,{log:a,refusal:o},a.id)]})}function mb(e){let{ta\
b:t}=Z.value.query;return t==="settings"?"The settings belong to the whole t\
opic.":t==="removal"&&rt(e)===e?"This tab covers the whole topic.":"This pag\
e covers only this partition."}function pb({log:e}){let{indexedOffset:t,endO\
ffset:n}=e;return t===void 0?null:s(fn,{children:s("p",{id:"indexing",class:\
"notice plain",children:[s("strong",{children:"This node is still building t\
he index by key."})," It has reached offset"," ",k(t)," of ",k(n),"."]})})}f\
unction gb(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=J(n,async \
d=>d.list(["logs",n,"cursors"])),a=ts(n),l=Z.value.query.tab,u=["keys","sear\
ch","cursors","queues","schedules","removal","settings"].find(d=>d===l)??"re\
cords",f=i.value?.length?Math.max(...i.value.map(d=>d.lag)):void 0;return s(\
M,{children:[s(Ce,{as:"tiles",facts:[["Records/s",ge(t.rate,Qt)],[er(on(t)),\
k(r-o)],["Size",Xe(t.bytes)],["Start offset",k(o)],["End offset",k(r)],["Lar\
gest lag",ge(f,k)]]}),s(Un,{current:u,tabs:[["records","Records"],...t.keys=\
==!0||u==="keys"?[["keys","Keys"]]:[],["search","Search"],["cursors","Cursor\
s",ge(i.value?.length,k)],["queues","Queues",ge(a.value?.length,k)],["schedu\
les","Schedules"],["removal","Compact and erase"],["settings","Settings"]]})\
,u==="records"&&s(nm,{log:t}),u==="keys"&&s(rm,{log:t}),u==="search"&&s(ki,{\
logs:[t]}),u==="cursors"&&s(tm,{...e,cursors:i}),u==="queues"&&s(sl,{queues:\
a,tools:s(di,{log:t,logs:[]})}),u==="schedules"&&s(Fs,{...e}),u==="removal"&\
&s(_i,{name:n}),u==="settings"&&s(ii,{topic:rt(n)})]})}var hb=5,yb=3,bb=/[\\\
d@/"']/;function cm(e){let t=e.map(r=>Co(r).error??""),n=new Map;for(let r o\
f t){let[i=""]=r.trim().split(/[\\r\\n]/,1),a=i.split(" ").map(l=>bb.test(l)\
?"":l).join(" ");n.set(a,(n.get(a)??new Set).add(i))}let o=[...n.values()].f\
latMap(([...r])=>r.length>yb&&wb(r)||r);return[...new Set(o)].filter(r=>r!==\
"").map(r=>({text:r,count:e.filter(i=>If(i,r)).length})).sort((r,i)=>i.count\
-r.count).slice(0,hb)}function wb(e){let[t=[],...n]=e.map(o=>o.split(" "));r\
eturn t.map((o,r)=>n.every(i=>i[r]===o)?o:\`
\`).join(" ").split(\`
\`).map(o=>o.trim()).reduce((o,r)=>r.length>o.length?r:o)}var wl={type:"text\
",spellcheck:!1,autocapitalize:"off"},Si={from:"",retriesFrom:""},dm=500;asy\
nc function vb(e,{log:t,name:n,id:o},r){let i=async(u,f={})=>e.json($(["logs\
",t,"queues",n,u],{id:o,key:r,...f})),a=\`No job has the key \${r}.\`,l;try{\
({jobs:l}=await i("jobs"))}catch(u){if(ht(u).code!=="keys-not-kept")throw u;\
let f=await Promise.all(ss.map(async d=>i(d,{limit:dm})));if(f.some(({next:d\
})=>d!==null))throw u;l=f.flatMap(d=>d.jobs),a=\`No unfinished job has the k\
ey \${r}. Finding others needs an index by key.\`}if(l.length===0)throw new \
St({detail:a,code:"page"});return Math.max(...l.map(({offset:u})=>u))}functi\
on fm({queue:e}){return s("form",{class:"joined",autocomplete:"off",onSubmit\
:t=>{t.preventDefault();let n=fe(t.currentTarget,"job"),o=n.trim().replace(/\
^"(.+)"$/,"$1");Os(async r=>H(no(e,Wt(n)??await vb(r,e,o))))},children:[s("i\
nput",{name:"job",...wl,required:!0,size:12,pattern:".*\\\\S.*",title:'If th\
e key is a number, put it in quotes: "1042"',"aria-label":"Offset or key of \
a job",placeholder:"Offset or key"}),s("button",{type:"submit",children:"Ope\
n job"})]})}function mm({hasError:e}){let{key:t="",error:n=""}=Z.value.query\
;return s("form",{class:"row",role:"search",autocomplete:"off",onSubmit:o=>{\
let r=o.currentTarget;o.preventDefault(),Ke(W({key:fe(r,"key"),error:fe(r,"e\
rror"),...Si}))},children:[s("input",{name:"key",...wl,"aria-label":"Only jo\
bs with this key",placeholder:"Key",defaultValue:t},\`key \${t}\`),e&&s("inp\
ut",{name:"error",...wl,"aria-label":"Only jobs whose error contains this te\
xt",placeholder:"Error contains",defaultValue:n},\`error \${n}\`),s("button"\
,{type:"submit",children:"Filter"}),t!==""&&s(ye,{to:W({key:"",...Si}),child\
ren:"All keys"}),e&&n!==""&&s(ye,{to:W({error:"",...Si}),children:"All error\
s"})]})}function pm({queue:e}){let{key:t,error:n}=Z.value.query,o={id:e.id,k\
ey:t,limit:dm},r=$(["logs",e.log,"queues",e.name,"dead"],o),{value:i}=J(\`\$\
{r} \${e.dead>0}\`,async a=>{let{jobs:l,next:u}=await a.json(r);return{kinds\
:cm(l.map(({error:d})=>d??"")),among:u!==null&&\` of the first \${he(l.lengt\
h,"job")}\`}},{everyMs:1e4,everyMsMax:12e4});return s("nav",{id:"errors",cla\
ss:"row","aria-label":"Frequent errors",children:[s("span",{class:"note",chi\
ldren:["Frequent errors",i?.among,i?.kinds.length===0&&": none"]}),i?.kinds.\
map(({text:a,count:l})=>s("a",{class:"button",href:W({error:a,...Si}),"aria-\
current":a===n?"true":void 0,children:[s("code",{children:[S(a,80),a.length>\
80&&"\\u2026"]})," ",s("span",{class:"count",children:k(l)})]}))]})}var _b=[\
["Waiting","blue"],["Active","green"],["Delayed","amber"],["Dead","red"]];fu\
nction xb(e,t){let n=t?.queue.id===e.id?t:void 0,o=Ue.wallNow(),{waiting:r,a\
ctive:i,delayed:a,dead:l,done:u}=e,f=$r(u-(n?.queue.done??0),o-(n?.rates.at(\
-1)?.atMs??o));return{queue:e,jobs:wo(n?.jobs,{atMs:o,values:[r,i,a,l]}),rat\
es:wo(n?.rates,{atMs:o,values:[f]})}}function gm({log:e,name:t}){let n=$(["l\
ogs",e,"queues",t]),o=J(n,async(b,x)=>xb(await b.json(n),x)),r=$(["logs",e])\
,i=J(r,async b=>b.json(r),{everyMs:1e4}),a=i.value,l=wt(e),u=o.problem?.code\
.startsWith("unknown-")===!0,f=u||Gn(i)?void 0:o.value,d=f?.queue,p=async()=\
>{let b=JSON.stringify({id:d?.id,paused:!d?.paused});return await Ye(n,{meth\
od:"PUT",body:b}),d?.paused?"The queue has resumed.":"The queue is paused. A\
ctive jobs finish."},y=[["Queues",H(["queues"])],[e,H(["logs",e],{tab:"queue\
s"})]];return s(M,{children:[s(Je,{title:t,above:y,beside:d&&s(nn,{of:Xr(d)}\
),children:[d&&s(fm,{queue:d}),d&&s(ve,{change:p,refusal:l,children:d.paused\
?"Resume":"Pause"}),d&&a&&s(vi,{queue:d,log:a,refusal:l})]}),s(B,{of:u?{prob\
lem:o.problem}:o,what:"this queue"}),d&&a&&s(_r,{log:a,children:"This queue \
doesn't read the other partitions."}),d?.counting&&s(fn,{children:s("p",{id:\
"counting",class:"notice plain",children:[s("strong",{children:"The leader i\
s still counting."})," Until it has finished, some delayed jobs count as wai\
ting."]})}),Gn(i)&&s(Yo,{}),s(Xo,{reason:l}),f&&s(kb,{...f,log:a,refusal:l},\
d?.id)]})}function kb(e){let{queue:t,log:n,refusal:o}=e,{tab:r,key:i,period:\
a}=Z.value.query,l=[...ss,"finished","workers","schedules","settings"].find(\
d=>d===r)??"dead",u=ss.find(d=>d===l),f=t.waiting===0?"\\u2013":He(t.oldestM\
s);return s(M,{children:[s(Ce,{as:"tiles",facts:[...rl([t]).slice(0,-1),["Ol\
dest waiting",f]]}),t.events==null&&s(ci,{...e}),s(Un,{current:l,kept:{key:i\
,period:a},tabs:[["dead","Dead",k(t.dead)],["delayed","Delayed",k(t.delayed)\
],["waiting","Waiting",k(t.waiting)],["active","Active",k(t.active)],["finis\
hed","Finished"],["workers","Workers",k(t.workers.length)],["schedules","Sch\
edules"],["settings","Settings"]]}),u&&s(mm,{hasError:u==="dead"}),u==="dead\
"&&s(pm,{queue:t}),u==="delayed"&&s(Gf,{queue:t,refusal:o}),u&&u!=="delayed"\
&&s(rs,{queue:t,list:u,refusal:o}),l==="finished"&&s(Uf,{queue:t}),l==="work\
ers"&&s(te,{title:"Workers",children:s(We,{title:"Workers",columns:[{title:"\
Name",cell:({name:d})=>S(d)},{title:"Active jobs",kind:"number",cell:({activ\
e:d})=>k(d)}],rows:t.workers.map((d,p)=>({...d,at:p})),idOf:({at:d})=>d,empt\
y:"No worker is connected."})}),l==="schedules"&&n&&s(Fs,{log:n,refusal:o}),\
l==="settings"&&s(Mf,{queue:t,refusal:o}),s("div",{class:"pair",children:[s(\
yn,{title:"Jobs",lines:_b,points:e.jobs,format:Qt}),s(yn,{title:"Done",lines\
:[["Jobs/s","green"]],points:e.rates,format:Qt})]}),t.events!=null&&s(kf,{qu\
eue:t,log:t.events})]})}var hm=({startOffset:e,endOffset:t})=>t-e,Sb=[["Reco\
rds/s",({rate:e})=>e??0,Qt],["Records",hm,Ds],["Size",({bytes:e})=>e,Xe],["S\
tart offset",({startOffset:e})=>e,k],["End offset",({endOffset:e})=>e,k]],Pb\
=[{title:"Name",cell:({name:e})=>s(M,{children:[s("a",{href:H(["logs",e]),ch\
ildren:["Partition ",st(e)]}),s("span",{class:"sub",children:S(e)})]}),rank:\
({name:e})=>e},...Sb.map(([e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o),o\
n(o)),rank:t}))];function ym({name:e}){let t=wr(e),n=t.problem?.code==="unkn\
own-log",o=n?void 0:t.value?.logs;return s(M,{children:[s(Je,{title:e,above:\
[["Logs",H([])]],beside:o&&s(Te,{children:["Topic with ",he(o.length,"partit\
ion")]})}),s(B,{of:n?{problem:t.problem}:t,what:"this topic"}),o&&s(Cb,{name\
:e,logs:o},o[0]?.id)]})}function Cb({name:e,logs:t}){let n=ll(e),o=Z.value.q\
uery.tab,r=["search","groups","removal","settings"].find(u=>u===o)??"partiti\
ons",i=t[0]?.rate===null?null:ae(t,u=>u.rate??0),a=n.value?.flatMap(({topics\
:u})=>u.filter(({topic:f})=>f===e)),l=a?.length?Math.max(...a.map(u=>u.lag))\
:void 0;return s(M,{children:[s(Ce,{as:"tiles",facts:[["Records/s",ge(i,Qt)]\
,[er(t.some(on)),k(ae(t,hm))],["Size",Xe(ae(t,({bytes:u})=>u))],["Partitions\
",k(t.length)],["Consumer groups",ge(n.value?.length,k)],["Largest lag",ge(l\
,k)]]}),s(Un,{current:r,tabs:[["partitions","Partitions",k(t.length)],["sear\
ch","Search"],["groups","Consumer groups",ge(n.value?.length,k)],["removal",\
"Compact and erase"],["settings","Settings"]]}),r==="partitions"&&s(_t,{titl\
e:"Partitions",columns:Pb,rows:t,idOf:({id:u})=>u,textOf:u=>\`partition \${s\
t(u.name)} \${u.name}\`,order:"Name",empty:""}),r==="search"&&s(ki,{logs:t})\
,r==="groups"&&s(cl,{groups:n,logs:t}),r==="removal"&&s(_i,{name:e}),r==="se\
ttings"&&s(ii,{topic:e}),r==="settings"&&s(Mb,{name:e})]})}function Mb({name\
:e}){let t=$(["topics",e]),{value:n}=J(t,async r=>r.json(t),{everyMs:1e4}),o\
=Object.entries(n?.config??{});return o.length===0?null:s(te,{title:"Setting\
s from Kafka's clients",children:s("div",{class:"card-body",children:s(Ce,{a\
s:"list",facts:o.map(([r,i])=>[S(r),S(i)])})})})}var Rb=[["Logs",[],"M4 6h16\
M4 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 \
17l9 4 9-4"],["Schedules",["schedules"],"M12 3a9 9 0 100 18 9 9 0 000-18M12 \
7v5l3 2"],["Consumer groups",["groups"],"M9 5a3 3 0 100 6 3 3 0 000-6M3 20a6\
 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 20a6 6 0 00-3-5.2"],["Cluster",["cluster\
"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5h.1"]];function Nb(){let{state:\
e,token:t}=On(Dn),n=On(Go);return e!=="open"?s(Hu,{server:n,isRefused:e==="r\
efused"}):s(Lb,{server:n,hasToken:t!==""})}function Lb(e){let{path:t}=On(Z),\
n=J("cluster",async u=>u.json("cluster",{timeoutMs:5e3})),o=n.value&&As(n.va\
lue),r=n.problem!==void 0,i=ze(null),a=t.join("/"),l=ze(a);return Ze(()=>{le\
t u=r?"No answer":\`\${e.server}: \${o?.title??"Connecting"}\`;document.titl\
e=S([u,...t.slice(-1),"proglog"].join(" \\xB7 ")),l.current!==a&&(l.current=\
a,i.current?.focus(),scrollTo(0,0))}),s("div",{class:r?"frame stale":"frame"\
,children:[s("button",{type:"button",class:"skip",onClick:()=>i.current?.foc\
us(),children:"Skip to the content"}),s(Ob,{...e,cluster:n,verdict:o}),s("ma\
in",{ref:i,tabIndex:-1,children:[r&&s(fn,{children:s(Db,{cluster:n})}),!r&&o\
&&o.tone!=="good"&&a!=="cluster"&&s(fn,{children:s("p",{class:\`notice \${o.\
tone}\`,children:[s("strong",{children:[o.title,"."]})," ",S(o.text)]})}),s(\
Tb,{status:n.value}),s($u,{})]}),s("footer",{children:[["cluster","metrics",\
"readyz?verbose","openapi.json"].map(u=>s("a",{href:u,onClick:Ns,children:["\
/",u.replace("?verbose","")]})),s("span",{class:"note",children:["Times are \
in ",zt]})]}),s(Iu,{}),s(nr,{text:o&&!r?\`\${o.title}. \${o.text}\`:"",every\
Ms:4e3})]})}function Tb({status:e}){let{path:t}=Z.value,[n,o,r,i,a,l=""]=t,u\
=J("logs",async(p,y)=>sr(await p.list(["logs"]),y),{hasRates:!0,isPaused:o==\
=void 0?n==="schedules":n!=="groups"}),f=u.value?.logs??[],d=t.join("/");if(\
o===void 0){if(n===void 0||n==="logs"||n==="topics")return s(Of,{logs:u});if\
(n==="queues")return s(Nf,{logs:f});if(n==="schedules")return s(Sc,{});if(n=\
=="groups")return s(Ef,{logs:f});if(n==="cluster")return s(Df,{status:e,logs\
:u})}else if(r===void 0){if(n==="logs")return s(um,{name:o},d);if(n==="topic\
s")return s(ym,{name:rt(o)},d);if(n==="groups")return s(Vf,{name:o,logs:f},d\
)}else if(n==="logs"&&r==="queues"&&i){if(a===void 0)return s(gm,{log:o,name\
:i},d);let p=a==="jobs"?Wt(l):void 0;if(p!==void 0)return s(em,{log:o,name:i\
,offset:p},d)}return s(Je,{title:"There is no such page",above:[["Logs",H([]\
)]]})}function Ob(e){let{path:t}=Z.value,{problem:n,atMs:o}=e.cluster,r=t[2]\
??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]),i=o===void 0?"No answer":\`As\
 of \${$n(o)}\`;return s("header",{children:[s("a",{class:"brand",href:H([])\
,children:[s("img",{src:"dashboard/icon.svg",alt:"",width:"28",height:"28"})\
," proglog"]}),s("nav",{"aria-label":"Sections",children:Rb.map(([a,l,u])=>s\
("a",{href:H(l),"aria-label":a==="Schedules"?"Schedules of all logs":void 0,\
"aria-current":l[0]===r?"page":void 0,children:[s("svg",{viewBox:"0 0 24 24"\
,"aria-hidden":"true",children:s("path",{d:u})}),a]}))}),s("div",{class:"ser\
ver",children:[s("span",{id:"server",children:e.server}),s("span",{id:"healt\
h",children:n===void 0?s(Te,{tone:e.verdict?.tone??"plain",children:e.verdic\
t?\`Cluster: \${e.verdict.title}\`:"Connecting"}):s(Te,{tone:"bad",children:\
i})}),e.hasToken&&s("button",{type:"button",onClick:Pu,children:"Forget the \
token"})]})]})}function Db({cluster:{atMs:e,problem:t}}){return s("div",{cla\
ss:"notice bad banner",role:"alert",children:[s("p",{children:[s("strong",{c\
hildren:e===void 0?"No answer.":"Connection lost."})," ",S(t?.message??"",50\
0)," The page keeps retrying."," ",e!==void 0&&\`It shows data from \${$n(e)\
}.\`]}),s("button",{type:"button",onClick:bo,children:"Retry now"})]})}lu(s(\
Nb,{}),document.getElementById("app")??document.body);
`,
};
