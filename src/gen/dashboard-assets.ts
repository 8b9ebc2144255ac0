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
ns:120px 1fr 1fr;gap:12px}dialog .fields{grid-template-columns:90px minmax(0\
,1fr)}dialog .fields>:last-child{grid-column:1 / -1}.joined{display:flex;gap\
:4px}.joined button{flex:none}#errors [aria-current]{border-color:var(--blue\
);background:var(--blue-ground)}.settings{display:grid;grid-template-columns\
:repeat(auto-fill,minmax(170px,1fr));gap:12px}.settings>div{display:grid;gri\
d-template-columns:minmax(0,1fr);align-content:start;gap:4px}.settings :is(i\
nput,select){height:34px;font-size:13px}.criteria{display:grid;grid-template\
-columns:repeat(auto-fit,minmax(215px,1fr));gap:12px}.criteria input{height:\
34px}.exact{white-space:pre-wrap}progress{width:100%;accent-color:var(--blue\
)}.quantity{display:flex;gap:4px}.quantity input{flex:1;width:0}.quantity se\
lect{padding-inline:6px}.whole{grid-column:1 / -1}.tabs{display:flex;flex-wr\
ap:wrap;gap:0 24px;border-bottom:1px solid var(--line)}.tabs a{margin-bottom\
:-1px;padding:8px 0;border-bottom:2px solid transparent;color:var(--muted);f\
ont-weight:500}.tabs a[href]:hover{color:var(--text);text-decoration:none}.t\
abs [aria-current]{border-color:var(--blue);color:var(--text)}.count{padding\
:1px 7px;border-radius:9px;background:var(--plain-ground);font-size:12px}.sw\
itch{display:flex;justify-self:start;padding:3px;border-radius:8px;backgroun\
d:var(--plain-ground)}.switch a{padding:3px 12px;border-radius:6px;color:var\
(--muted);font-size:13px;font-weight:500}.switch [aria-current]{background:v\
ar(--card);color:var(--text)}.card,.tiles>div,dialog{min-width:0;border:1px \
solid var(--line);border-radius:10px;background:var(--card);box-shadow:0 1px\
 2px #1018280a}.card-head,.card-foot,.toolbar{display:flex;flex-wrap:wrap;al\
ign-items:center;justify-content:space-between;gap:8px;padding:12px 16px}.ca\
rd-foot{justify-content:flex-end;border-top:1px solid var(--line)}.card-foot\
 .note{margin-right:auto}.card-head{min-height:48px}.card-head input{width:m\
in(220px,44vw)}.toolbar{padding-top:0}.toolbar [type=text]{width:130px}.tool\
bar nav{gap:4px}.toolbar .button{padding-inline:9px}.card-body{display:grid;\
grid-template-columns:minmax(0,1fr);gap:12px;padding:0 16px 16px;list-style:\
none}.card.card-body{padding:28px}.card>.notice{margin:0 16px 12px}.empty{pa\
dding:36px 16px;border-top:1px solid var(--line);color:var(--muted);text-ali\
gn:center}.tiles{display:grid;grid-template-columns:repeat(6,minmax(0,1fr));\
gap:12px}.tiles>div{display:grid;align-content:center;gap:2px;padding:12px 1\
6px}.tiles dt{font-size:13px}.tiles dd{font-size:22px;font-weight:600;letter\
-spacing:-.015em}#trends,.trio,.summary,.pair,.split{display:grid;grid-templ\
ate-columns:minmax(0,1fr);gap:12px}.list>div{display:grid;grid-template-colu\
mns:min(140px,32%) minmax(0,1fr);gap:12px;padding:6px 0;border-top:1px solid\
 var(--line)}.list time{color:inherit}.chips{display:inline-flex;flex-wrap:w\
rap;gap:4px}.chip{display:inline-block;padding:2px 9px;border-radius:11px;ba\
ckground:var(--ground, var(--plain-ground));color:var(--tone, var(--muted));\
font-size:12px;font-weight:550;overflow-wrap:normal}.notice{padding:10px 14p\
x;border-radius:8px;background:var(--ground, var(--plain-ground))}.notice st\
rong{color:var(--tone);font-weight:600}.banner,#result p{display:flex;align-\
items:center;justify-content:space-between;gap:16px}.notice button{flex:none\
}#result{position:fixed;z-index:2;right:16px;bottom:16px;max-width:min(520px\
,100vw - 32px)}#result p{border:1px solid var(--tone);box-shadow:0 8px 24px \
#00000030}dialog{width:min(460px,100vw - 32px);padding:22px;color:inherit;bo\
x-shadow:0 20px 50px #00000050}dialog::backdrop{background:#0b0f1799}dialog \
form{display:grid;grid-template-columns:minmax(0,1fr);gap:14px}dialog label \
code{font-weight:700}dialog h2{font-size:17px}dd,time,.number,.tight,.key{fo\
nt-variant-numeric:tabular-nums}table{width:100%;border-collapse:collapse}th\
,td{padding:9px 16px;border-top:1px solid var(--line);text-align:left}thead \
th{padding-block:7px;background:var(--soft);color:var(--muted);font-size:12.\
5px;font-weight:500;white-space:nowrap}thead a{color:inherit}thead [aria-sor\
t]{color:var(--text)}[aria-sort] a:after{content:" \\2193" / ""}[aria-sort=a\
scending] a:after{content:" \\2191" / ""}tbody th{font-weight:550}tbody tr:h\
over{background:var(--soft)}tbody tr.chosen{background:var(--blue-ground)}ti\
me{font-size:13px}.number,.actions{text-align:right;white-space:nowrap}.tigh\
t,.actions{width:1%;white-space:nowrap}td button{min-height:28px;padding:3px\
 10px;font-size:13px}td button+button{margin-left:6px}.preview{display:-webk\
it-box;word-break:break-all;overflow:hidden;-webkit-box-orient:vertical;-web\
kit-line-clamp:2}.error{display:block;margin-top:4px;padding:4px 8px;border-\
radius:6px;background:var(--red-ground);color:var(--red);white-space:pre-wra\
p}pre{max-height:50vh;min-height:44px;padding:12px;overflow:auto;border:1px \
solid var(--line);border-radius:8px;background:var(--soft);white-space:pre-w\
rap}pre.dump{font-size:12px;white-space:pre}pre .name{color:var(--blue)}pre \
.string{color:var(--green)}pre .literal{color:var(--amber)}.plot{position:re\
lative;height:150px;overflow:hidden}.plot p{position:absolute;inset:28px 0 a\
uto;text-align:center}.key{margin-left:4px;color:var(--muted);font-size:12.5\
px}.key b{color:var(--text);font-weight:600}.key:before{content:"";display:i\
nline-block;width:8px;height:8px;margin-right:5px;border-radius:50%;backgrou\
nd:var(--blue)}.key.green:before{background:var(--green)}.key.amber:before{b\
ackground:var(--amber)}.key.red:before{background:var(--red)}.trio .card-hea\
d{display:grid;gap:2px;padding-bottom:4px}.trio .card-head .note{position:ab\
solute;top:14px;right:16px}.trio .card{position:relative}.below{padding:4px \
16px 0}summary{width:fit-content;margin:2px 16px 10px;color:var(--muted);fon\
t-size:12.5px;cursor:pointer}@media(prefers-reduced-motion:no-preference){bu\
tton,.button{transition:background-color .12s}}@media(min-width:861px){.trio\
{grid-template-columns:repeat(3,minmax(0,1fr))}}@media(min-width:1100px){.su\
mmary,.pair{grid-template-columns:repeat(2,minmax(0,1fr))}.summary .tiles{gr\
id-template-columns:repeat(3,minmax(0,1fr))}.split.open{grid-template-column\
s:minmax(0,1fr) min(42%,540px);align-items:start}.beside{position:sticky;top\
:16px;order:1;max-height:calc(100vh - 32px);overflow-y:auto}.open .preview{-\
webkit-line-clamp:1}.open tr>:nth-child(2){display:none}tbody th:not(.tight)\
,td:not(.wide,.number,.tight,.actions){min-width:130px}}@media(max-width:109\
9px){.frame{display:flex;flex-direction:column;background:none}header{positi\
on:static;flex-flow:row wrap;align-items:center;gap:10px 16px;height:auto;pa\
dding:10px 6px}header nav{display:flex}.server{display:flex;flex-wrap:wrap;a\
lign-items:center;margin:0 0 0 auto}main{flex:1;padding:16px 12px 0}.tiles{g\
rid-template-columns:repeat(3,minmax(0,1fr))}}@media(max-width:860px){#trend\
s,#trends~.pair{order:1}table,thead,tbody{display:block}tr{display:grid;grid\
-auto-flow:dense;grid-template-columns:repeat(3,minmax(0,1fr));gap:8px 12px;\
padding:12px 16px;border-top:1px solid var(--line)}.card tr>*{width:auto;pad\
ding:0;border:0;text-align:left;white-space:normal}thead tr{display:flex;fle\
x-wrap:wrap;background:var(--soft)}thead th:not(.sorts),thead:not(:has(.sort\
s)){display:none}tbody th,td.wide,td.long,td.actions{grid-column:1 / -1}th.t\
ight{grid-column:auto;align-self:center}td.tight,td:not([class]):has(code){g\
rid-column:span 2}td:not(.wide,.actions):before{content:attr(data-title);dis\
play:block;color:var(--muted);font-size:11.5px}td button{min-height:34px}}@m\
edia(max-width:600px){header nav{order:1;width:100%}header nav a{flex:1 1 au\
to;justify-content:center;gap:6px;padding-inline:2px;font-size:13px;white-sp\
ace:nowrap}header nav svg{display:none}.tiles{gap:8px}.tiles>div{align-conte\
nt:space-between;padding:8px 10px}.tiles dt{font-size:12px}.tiles dd{font-si\
ze:17px}.tabs{column-gap:14px}.fields{grid-template-columns:minmax(0,1fr)}.r\
ow[role=search]>input{flex:1;width:100px}.heading .joined input{width:72px}.\
toolbar form{width:100%}.toolbar form input{flex:1;width:100px}}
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
var xe,Ia,Tm,Hn,$i,fs,qa,as,Ha,Vi,Ei,Rm,Pr=Symbol.for("pv"),ms={},ps=[],Om=/\
^m(i|n|o|s|text|space)$/,Ja=Array.isArray,za=ps.slice,ao=Object.assign;funct\
ion lo(e){e&&e.parentNode&&e.remove()}function us(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Pr,_\
_v:r||++Ia,__i:-1,__u:0};return!r&&xe.vnode&&xe.vnode(i),i}function T(e){ret\
urn e.children}function cs(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion uo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&uo(e.__,e.__i+1)}function Va(e){(8&e.__g||(e.__g|=8,Hn.push(e),fs++))&&$\
i==xe.debounceRendering||(($i=xe.debounceRendering)||queueMicrotask)(Wa)}fun\
ction Wa(){try{for(var e,t,n,o,r,i,l,a=1;Hn.length;)if(xe.__k&&xe.__k(),Hn.l\
ength>a&&Hn.sort(qa),e=Hn.shift(),a=Hn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],l=[],(n=ao({constructor:Pr},t)).__v=t.__v+1,xe.vnode&&xe.vnod\
e(n),Fi(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||uo(t),32&t.__u,l),\
n.__v=t.__v,n.__.__k[n.__i]=n,Ua(i,n,l),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(fs=Hn.length)&&($i||queueMicrotask)(Wa)}}function Qa(e,t,\
n,o,r,i,l,a,u,d,f){var p,b,y,k,C,M,L,_=o.__k||ps;for(Ja(t)||(t=[t]),u=Lm(n,t\
,_,u,M=t.length),p=0;p<M;p++)(y=n.__k[p])!=null&&(b=~y.__i&&_[y.__i]||ms,y._\
_i=p,L=Fi(e,y,b,r,i,l,a,u,d,f),k=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&Ii(b\
.ref,null,y,b),y.ref&&f.push(y.ref,y.__c||k,y)),C=C||k,!(4&y.__u)||y.__v&&u&\
&u==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&L!==void 0?u\
=L:k&&(u=k.nextSibling):u=Ba(y,u,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=C,u}function Lm(e,t,n,o,r){var i,l,a,u,d,f,p,b,y,k=n.length,\
C=k,M=0,L=0,_=e.__k=Array(r);for(i=0;i<r;i++)(l=t[i])!=null&&typeof l!="bool\
ean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=_[i\
]=us(null,l):Ja(l)?l=_[i]=us(T,{children:l}):l.constructor===Pr&&l.__b?l=_[i\
]=us(l.type,l.props,l.key,l.ref,l.__v):_[i]=l,u=i+M,l.__=e,l.__b=e.__b+1,a=n\
ull,~(d=l.__i=Nm(l,n,u,C))&&(C--,(a=n[d])&&(a.__u|=2)),a&&a.__v?(l.__u|=16,d\
==u-1?M--:d==u+1?M++:d!=u&&(d>u?M--:M++,L=1)):(~d||(r>k?M--:r<k&&M++),typeof\
 l.type!="function"&&(l.__u|=4))):_[i]=null;if(L){for(f=[],p=[],i=0;i<r;i++)\
if((l=_[i])&&16&l.__u){for(M=0,b=f.length;M<b;)f[y=M+b>>1]<l.__i?M=y+1:b=y;f\
[M]=l.__i,p[i]=M+1}for(M=f.length;i--;)p[i]&&(p[i]==M?M--:_[i].__u|=4)}if(C)\
for(i=0;i<k;i++)!(a=n[i])||2&a.__u||(a.__e==o&&(o=uo(a)),qi(a,a));return o}f\
unction Ba(e,t,n,o){var r,i,l,a,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=e,t=Ba(l,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=uo(e))&&!t.parentNode&&(t=null),a=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(a!=u&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Nm(e,t,n,o){var\
 r,i=e.key,l=e.type,a=t[n],u=a&&!(2&a.__u);if(a===null&&i==null||u&&i==a.key\
&&l==a.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&i==a.key&&l==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&i==a.key&&l==a.type)return r}return-1}function Fa(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function ls(e,t,n,o,r){var i,l;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||Fa(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||Fa(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(l=Ei[\
t]||(Ei[t]=Dm(t)),(e.__a||(e.__a={}))[t]=Vi,i=t!=(t=t.replace(Ha,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,l,i):e.removeE\
ventListener(t,l,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Dm(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[as]==null)t[as]=Vi++;else if(t[as]<thi\
s.__a[e])return;return n(xe.event?xe.event(t):t)}}}function Fi(e,t,n,o,r,i,l\
,a,u,d){var f,p,b,y,k,C,M,L,_,A,R,X,V,ie,U,le,K,D,Y=t.type;if(t.constructor!\
==Pr)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(t.__u|=u,p=i=[],f.nod\
eType==8?a=ds(f,i):i.push(f),a=i[0]||a),(f=xe.__b)&&f(t);e:if(typeof Y=="fun\
ction"){b=l.length;try{if(L=t.props,_=(f=Y.prototype)&&f.render,A=(f=Y.conte\
xtType)&&o[f.__c],R=f?A?A.props.value:f.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y.\
__g|=1)):(_?t.__c=y=new Y(L,R):(t.__c=y=new cs(L,R),y.constructor=Y,y.render\
=jm),A&&A.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),_\
&&(y.__s||(y.__s=y.state),Y.getDerivedStateFromProps&&(y.__s==y.state&&(y.__\
s=ao({},y.__s)),ao(y.__s,Y.getDerivedStateFromProps(L,y.__s)))),k=y.props,C=\
y.state,y.__v=t,n.__c){if(L!==k&&_&&!Y.getDerivedStateFromProps&&y.component\
WillReceiveProps&&y.componentWillReceiveProps(L,R),t.__v==n.__v&&!(8&y.__g)|\
|!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(L,y.__s,R)===!\
1){t.__v!=n.__v&&(y.props=L,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k\
,t.__k.some(function($){$&&($.__=t)}),ps.push.apply(y.__h,y.__k),y.__k=[],y.\
__h.length&&l.push(y),a=uo(n);break e}y.componentWillUpdate&&y.componentWill\
Update(L,y.__s,R),_&&y.componentDidUpdate&&y.__h.push(function(){y.component\
DidUpdate(k,C,M)})}else _&&!Y.getDerivedStateFromProps&&y.componentWillMount\
&&y.componentWillMount(),_&&y.componentDidMount&&y.__h.push(y.componentDidMo\
unt);y.context=R,y.props=L,y.__P=e,y.__g&=-5,X=xe.__r,V=_?1:25;do y.__g&=-9,\
X&&X(t),f=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--V);_&&(\
ps.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=ao(\
{},o,y.getChildContext())),_&&n.__c&&y.getSnapshotBeforeUpdate&&(M=y.getSnap\
shotBeforeUpdate(k,C)),ie=f&&f.type===T&&f.key==null?f.props.children:f,L.__\
P&&(f=a,r=(e=L.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__k.so\
me(function($){$&&qi($,$)}),n.__k=null),a=n.__k&&uo(n,0)),a=Qa(e,ie,t,n,o,r,\
i,l,a,u,d),L.__P&&(t.__e=null,a=f),t.__u&=-161,p&&p.some(lo),y.__h.length&&l\
.push(y),1&y.__g&&(y.__g&=-4)}catch($){if(l.length=b,t.__v=null,u||i)if($&&$\
.then){if(t.__u|=128|u,i){for(~(K=i.indexOf(a||void 0))||(K=i.length);(D=i[K\
-1])&&D.nodeType==8;)K--;for(;K<i.length;K++)if(D=i[K])if(i[K]=null,U){if(D=\
=le)break}else{if(D.nodeType!=8)break;D.data.startsWith("$s")&&(le=ds(U=D))}\
}if(!U){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;U=a}(f=ds(U=t.\
__c.__z||(t.__c.__z=U)))?(t.__e=U,a=f):t.__e=a,a=a&&a.nextSibling}else i&&i.\
some(lo);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(ee){e\
e&&(ee.__=t)}),$&&$.then||Ga(t),(f=n.__c)&&f.__v!=t&&((t.__c=f).__v=t),xe.__\
e($,t,n)}}else a=t.__e=Am(n.__e,t,n,o,r,i,l,u,d,e);return(f=xe.diffed)&&f(t)\
,a}function ds(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1\
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(\
e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Ga(e){e&&(e._\
_c&&(e.__c.__g|=4),e.__k&&e.__k.some(Ga))}function Ua(e,t,n){for(var o=0;o<n\
.length;)Ii(n[o++],n[o++],n[o++]);xe.__c&&xe.__c(t,e),e.some(function(r){try\
{e=r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){xe.__e(i,r.__v)}})\
}function Am(e,t,n,o,r,i,l,a,u,d){var f,p,b,y,k,C,M,L,_=n.props||ms,A=t.prop\
s,R=t.type;if(R=="svg"?r="http://www.w3.org/2000/svg":R=="math"?r="http://ww\
w.w3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(f=0;\
f<i.length;f++)if((k=i[f])&&(R?k.localName==R:k.nodeType==3)){e=k,i[f]=null;\
break}}if(!e){if(L=d.ownerDocument||document,!R)return L.createTextNode(A);e\
=L.createElementNS(r,R,A.is?A:d),a&&(xe.__m&&xe.__m(t,i),a=!1),i=null}if(R){\
if(d=R=="template"&&e.content||e,i=R=="textarea"&&A.defaultValue!=null?null:\
i&&za.call(d.childNodes),!a&&i)for(_={},f=0;f<e.attributes.length;f++)_[(k=e\
.attributes[f]).name]=k.value;for(f in _)k=_[f],f=="dangerouslySetInnerHTML"\
?b=k:f=="children"||f in A||f=="value"&&"defaultValue"in A||f=="checked"&&"d\
efaultChecked"in A||ls(e,f,null,k,r);for(f in A)k=A[f],f=="children"?y=k:f==\
"dangerouslySetInnerHTML"?p=k:f=="value"?C=k:f=="checked"?M=k:a&&typeof k!="\
function"||_[f]===k||ls(e,f,k,_[f],r);p?(a||b&&(p.__html==b.__html||p.__html\
==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[]):(b&&(e.textContent=""),(R==\
"foreignObject"||r=="http://www.w3.org/1998/Math/MathML"&&Om.test(R))&&(r="h\
ttp://www.w3.org/1999/xhtml"),Qa(d,y,t,n,o,r,i,l,i?i[0]:n.__k&&uo(n,0),a,u),\
i&&i.some(lo)),a&&R!="textarea"||(f="value",R=="progress"&&C==null?e.removeA\
ttribute(f):C==null||C===e[f]&&(R!="progress"||C)||ls(e,f,C,_[f],r),f="check\
ed",M!=null&&M!=e[f]&&ls(e,f,M,_[f],r))}else _===A||a&&e.data==A||(e.data=A)\
;return e}function Ii(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(\
o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.\
current=t}catch(r){xe.__e(r,n)}}function qi(e,t,n){var o,r,i,l;if(xe.unmount\
&&xe.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Ii(o,null,t,e),o=e.\
__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){xe.__e(\
a,t)}o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&qi(o[l],t,type\
of e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=ds(o,i=\
[]))&&(o==e.__e&&i.some(lo),lo(r),lo(o)),lo(e.__e)),e.__e=e.__c=e.__=null}fu\
nction jm(e,t,n){return this.constructor(e,n)}function Ka(e,t){var n,o,r,i;x\
e.__&&xe.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null\
:t.__k,t.__k=us(T,{children:[e]}),r=[],i=[],Fi(t,t.__k,o||ms,ms,t.namespaceU\
RI,o?null:t.firstChild?za.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i\
),Ua(r,t.__k,i),t.__k.props.children=null}xe={__e:function(e,t,n,o){for(var \
r,i,l;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.c\
onstructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromEr\
ror(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),l=1),l&&8&r.__g)r\
eturn void(r.__g|=2)}catch(a){e=a}}throw fs=0,e}},Ia=0,Tm=function(e){return\
 e!=null&&e.constructor===Pr},cs.prototype.setState=function(e,t){var n=this\
.__s;n&&n!=this.state||(n=this.__s=ao({},this.state)),typeof e=="function"&&\
(e=e(ao({},n),this.props)),e&&(ao(n,e),this.__v&&(t&&this.__k.push(t),Va(thi\
s)))},cs.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__\
h.push(e),Va(this))},cs.prototype.render=T,Hn=[],fs=0,qa=function(e,t){retur\
n e.__v.__b-t.__v.__b},as=Symbol(),Ha=/(PointerCapture)$|Capture$/i,Vi=0,Ei=\
{},Rm=0;var ru,At,Ya,Hi=Object.is,gs=0,su=[],hs=[],pt=xe,Za=pt.__r,Xa=pt.dif\
fed,eu=pt.__c,tu=pt.unmount;function Cr(e){var t=ru++;pt.__h&&pt.__h(At,t,gs\
||e),gs=0;var n=At.__H||(At.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})\
}function oe(e){return gs=1,$m(lu,e)}function $m(e,t,n){var o,r=Cr(2);return\
 r.t=e,r.__c||(r.__=[n?n(t):lu(void 0,t),function(i){var l=(r.__N||r.__)[0],\
a=r.t(l,i);Hi(l,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=At,At.__f\
||(At.__f=!0,At.shouldComponentUpdate=(o=At.shouldComponentUpdate,function(i\
,l,a){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(fu\
nction(b){b.__N&&(d=!0,Hi(b.__[0],b.__N[0])||(f=!0))}),o){var p=o.call(this,\
i,l,a);return d?p||f:p}return!d||f}))),r.__}function gt(e,t){var n=Cr(3);!pt\
.__s&&zi(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,At.__H.__h.push(n))}function kn(e,\
t){var n=Cr(4);!pt.__s&&zi(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,At.__h.push(n))}\
function We(e){return gs=5,qt(function(){return{current:e}},[])}function qt(\
e,t){var n=Cr(7);return zi(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function ys(){f\
or(var e=Cr(11),t=At.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0"\
,0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function iu(e){for(var t,n\
=[],o=function(){try{Mr(t)}catch(r){e?pt.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c\
=function(){throw r},n.push(t))}};t=hs.shift();)o();hs=n}function Em(){var e\
;do for(iu(1);e=su.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Mr),t.__\
h.some(Ji),t.__h=[]}catch(n){t.__h=[],pt.__e(n,e.__v)}}while(hs.length)}pt._\
_k=iu,pt.__r=function(e){Za&&Za(e);var t=e.__c,n=t.__H;n&&(At==t?t.__h=[]:(n\
.__h.some(Mr),n.__h.some(Ji)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.\
__N),o.u=o.__N=void 0})),At=t,ru=0},pt.diffed=function(e){Xa&&Xa(e);var t=e.\
__c;t&&t.__H&&(t.__H.__h.length&&ou(su.push(t)),t.__H.__.some(function(n){n.\
u&&(n.__H=n.u)})),At=null},pt.__c=function(e,t){t.some(function(n){try{n.__h\
.some(Mr),n.__h=n.__h.filter(function(o){return!o.__||Ji(o)})}catch(o){n.__h\
=[function(){throw o}]}}),eu&&eu(e,t)},pt.unmount=function(e){tu&&tu(e);var \
t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n==\
=void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,ou(hs\
.push(r))}else Mr(r)}catch(i){t=i}}),o.__H=void 0,t&&pt.__e(t,o.__v))};var n\
u=typeof requestAnimationFrame=="function";function Vm(e){var t=function(){c\
learTimeout(n),nu&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35)\
,o=nu&&requestAnimationFrame(t)}function ou(e){e!=1&&Ya==pt.requestAnimation\
Frame||((Ya=pt.requestAnimationFrame)||Vm)(Em)}function Mr(e){var t=e.__c;ty\
peof t=="function"&&(e.__c=void 0,t())}function Ji(e){e.__c=e.__()}function \
zi(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!Hi(n,e[o])\
})}function lu(e,t){return typeof t=="function"?t(e):t}function au(e,t){retu\
rn t===0?e:\`\${e}~\${String(t)}\`}function nt(e){return e.includes("~")?e.r\
eplace(/~[1-9]\\d{0,3}$/,""):e}function ot(e){return Number(e.slice(nt(e).le\
ngth+1))}var Xt=class{#t;#e=new Set;constructor(t){this.#t=t}get value(){ret\
urn this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return this.\
#e.add(t),()=>this.#e.delete(t)}};function co(e){let[,t]=oe({});return kn(()\
=>e.listen(()=>t({})),[e]),e.value}var te=new Xt(Wi());addEventListener("has\
hchange",()=>te.set(Wi()));function Wi(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)\
$/s.exec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map(F\
m),query:Object.fromEntries(new URLSearchParams(t))}}function Fm(e){try{retu\
rn decodeURIComponent(e)}catch{return e}}function I(e,t={}){let n=Object.ent\
ries(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeURI\
Component(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\`\
?\${n.join("&")}\`:"")}function H(e,t={}){return\`#/\${I(e,t)}\`}function ne\
(e){let{path:t,query:n}=te.value;return H(t,{...n,...e})}function rt(e,t="pu\
sh"){history[\`\${t}State\`](null,"",e),te.set(Wi())}var Im=new Intl.NumberF\
ormat("en",{maximumFractionDigits:0});function x(e){return Im.format(e).repl\
aceAll(",","\\u202F")}function he(e,t){return\`\${x(e)} \${t}\${e===1?"":"s"\
}\`}function bs(e,t){return\`\${t&&e>0?"\\u2264\\xA0":""}\${x(e)}\`}function\
 zo(e){return e?"Records, at most":"Records"}function Ht(e){return e>=1e6?\`\
\${On(e/1e6)}M\`:e>=1e4?\`\${On(e/1e3)}k\`:On(e)}function On(e){return e>=10\
0?x(e):String(Number(e.toFixed(1)))}function Ye(e){let t=["B","KiB","MiB","G\
iB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\${\
On(e/1024**n)} \${t[n]??""}\`}function He(e){if(e>0&&e<1)return\`\${On(e*1e3\
)} \\xB5s\`;if(e<1e3)return\`\${On(e)} ms\`;let t=e/1e3;return t<120?\`\${On\
(t)} s\`:t<7200?\`\${x(t/60)} min\`:t<172800?\`\${On(t/3600)} h\`:\`\${On(t/\
86400)} days\`}function ge(e,t){return e==null?"\\u2013":t(e)}var Qi=e=>Stri\
ng(e).padStart(2,"0");function Tr(e){let t=new Date(e);return[t.getHours(),t\
.getMinutes(),t.getSeconds()].map(Qi).join(":")}function Tt(e){let t=new Dat\
e(e);if(Number.isNaN(t.getTime()))return\`\${e} ms since 1970\`;let n=[t.get\
FullYear(),t.getMonth()+1,t.getDate()].map(Qi).join("-"),o=String(t.getMilli\
seconds()).padStart(3,"0");return\`\${n} \${Tr(e)}.\${o} \${uu(e)}\`}functio\
n Ln(e){return\`\${Tr(e)} \${uu(e)}\`}function uu(e){let t=Math.round(new Da\
te(e).getTimezoneOffset());if(t===0)return"UTC";let n=Math.abs(t),o=n%60===0\
?"":\`:\${Qi(n%60)}\`;return\`UTC\${t<0?"+":"-"}\${Math.floor(n/60)}\${o}\`}\
var Jt=new Intl.DateTimeFormat().resolvedOptions().timeZone;function cn(e){l\
et t=e.replace(/\\s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Numbe\
r(t))?Number(t):void 0}var Ge={now:()=>typeof performance>"u"?Date.now():per\
formance.now(),wallNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);re\
turn{cancel:()=>{clearTimeout(n)}}},defer(e){setTimeout(e,0)}},vs={next:()=>\
Math.random(),uuid(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...\
e].map(a=>a.toString(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,i\
]=[t.slice(0,8),t.slice(8,12),t.slice(13,16)],l=n.toString(16)+t.slice(18,20\
);return\`\${o}-\${r}-4\${i}-\${l}-\${t.slice(20)}\`}};function en({compact:\
e,compactedOffset:t,purgeCount:n,erasing:o}){return(e??t??n??o)!==void 0}fun\
ction ws(e){return e.some(en)?"at most ":""}async function cu(e,{start:t,end\
:n},o){let[r,i,l]=[e,n,e],a=1/0;for(;r>0&&i>t;){let u=Math.max(t,i-l),d=awai\
t o({start:u,end:i},r);d===void 0&&i-u>1?a=u:[r,i]=[r-(d??1),u],l=i>a?Math.c\
eil((i-a)/2):l*8}return i}var qm="proglog-erased",Wo={compactAfterMs:0,tombs\
toneMs:864e5};function Rr({isNull:e,producedAtMs:t,headerList:n,headers:o}){\
return e!==!0||t!==void 0||n!==void 0?!1:o?.[qm]==="true"&&Object.keys(o).le\
ngth===1}var Hm=/\\\\.[^"\\\\]*"\\s*:/,du=/\\s*:/y;function Re(e){let t=JSON\
.parse(e);if(!e.includes("\\\\")||!Hm.test(e))return t;let{numbered:n,names:\
o}=Jm(e);return zm(JSON.parse(n),o)}function Jm(e){let t=[],[n,o]=["",0];for\
(let r=e.indexOf('"');r>=0;){let i=r+1;for(;e[i]!=='"';)i+=e[i]==="\\\\"?2:1\
;i+=1,du.lastIndex=i,du.test(e)&&(n+=\`\${e.slice(o,r)}"\${t.length}"\`,t.pu\
sh(JSON.parse(e.slice(r,i))),o=i),r=e.indexOf('"',i)}return{numbered:n+e.sli\
ce(o),names:t}}function zm(e,t){let n={root:e},o=[n];for(let r=o.pop();r!==v\
oid 0;r=o.pop())for(let[i,l]of Object.entries(r)){if(typeof l!="object"||l==\
=null)continue;let a=Array.isArray(l)?l:Wm(l,t);r[i]=a,o.push(a)}return n.ro\
ot}function Wm(e,t){let n=Object.entries(e);return Object.fromEntries(n.map(\
([o,r])=>[t[Number(o)]??"",r]))}var Bi=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\\
]:,]|[^\\s{}[\\]:,"]+/g;function Qo(e){return fu(Re(e),mu(e,1)[0])}function \
fo(e){let{messages:t,jobs:n,...o}=Re(e),r=mu(e,3);return{...o,records:(t??n?\
?[]).map((i,l)=>fu(i,r[l]))}}function fu(e,t=""){let{message:n,isNull:o,enco\
ding:r}=e;return o===!0?{...e,message:"",form:"null"}:typeof n!="string"||e.\
json?{...e,message:t,form:"JSON"}:{...e,message:n,form:r==="base64"?"bytes":\
"text"}}function mu(e,t){let n=[],[o,r,i]=[0,-1,""];for(let{0:l,index:a}of e\
.matchAll(Bi))o===t&&l===":"&&i==='"message"'&&(r=a+1),o===t&&r>=0&&(l===","\
||l==="}")&&(n.push(e.slice(r,a)),r=-1),o+=_s(l),i=l;return n}function pu(e)\
{let t=[],[n,o]=[0,0];for(let{0:r,index:i}of e.matchAll(Bi))n===2&&r==="{"&&\
(o=i),n+=_s(r),n===2&&r==="}"&&t.push(e.slice(o,i+1));return t.map(r=>r.repl\
ace(/[\\r\\n]/g," "))}function _s(e){return e==="{"||e==="["?1:e==="}"||e===\
"]"?-1:0}function gu(e,t=1/0){try{Re(e)}catch{return}let n=[];for(let{0:r,in\
dex:i}of e.matchAll(Bi)){if(i>=t)break;n.push(r.slice(0,t-i))}let o=0;return\
 n.map((r,i)=>{let l=_s(r);o+=l;let a=_s(n[i+l]??"")===-l,u=l!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return l<0?{kind:"plain",text:u+r}:l>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction hu(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${yu(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function yu(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function bu(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return yu(o)+(n.length>t?" \\u2026":"")}var Qm=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function S(e,t=1/0){return e.slice(0,t\
).replace(Qm,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var xs="prog\
log-token",Nn=new Xt({token:ks(e=>e.getItem(xs))??"",state:"open"}),Bo=new X\
t(""),vu=0;function wu(){return Ge.wallNow()+vu}var jt=class extends Error{c\
ode;outcome;constructor(t={}){super(t.detail??"The node didn't answer."),thi\
s.code=t.code??"no-answer",this.outcome=t.outcome===void 0?"unknown":t.outco\
me}};function Rt(e){return e instanceof jt?e:new jt({detail:\`The page can't\
 use the answer: \${String(e)}\`,code:"page"})}function ks(e){try{return e(s\
essionStorage)}catch{return}}function _u(e){Nn.set({token:e,state:"open"})}f\
unction xu(){Nn.set({token:"",state:"open"}),ks(e=>e.removeItem(xs)),locatio\
n.reload()}async function st(e,t={}){return(await ku(e,t)).body}async functi\
on ku(e,t){let{token:n,state:o}=Nn.value;if(o!=="open")throw new jt;let{time\
outMs:r=15e3,...i}=t,l=new Headers(i.headers);i.body!==void 0&&l.set("Conten\
t-Type","application/json"),n!==""&&l.set("Authorization",\`Bearer \${encode\
URI(n)}\`);let a=new AbortController,u=()=>a.abort(),d=Ge.setTimer(r,u);i.si\
gnal?.addEventListener("abort",u);try{let f={cache:"no-store",redirect:"erro\
r",signal:a.signal},p=await fetch(e,{...i,...f,headers:l});if(n===Nn.value.t\
oken&&Bm(p,n),p.ok)return{status:p.status,body:await p.blob()};throw new jt(\
await p.json())}catch(f){throw f instanceof jt?f:new jt}finally{d.cancel(),i\
.signal?.removeEventListener("abort",u)}}async function Ue(e,t){return st(aw\
ait Su(e),t)}async function Go(e,t,n){let o=JSON.stringify({...t,ifNew:!0}),\
{status:r}=await ku(await Su(e),{method:"PUT",body:o});if(r!==201)throw new \
jt({code:"exists",detail:\`\${n} already exists.\`,outcome:"not_applied"})}f\
unction mo(e){let{code:t,message:n}=Rt(e);throw new jt({code:t,detail:n,outc\
ome:"not_applied"})}async function Su(e){try{let{ticket:t}=Re(await(await st\
("ticket")).text());return\`\${e}\${e.includes("?")?"&":"?"}ticket=\${encode\
URIComponent(t)}\`}catch(t){let{code:n}=Rt(t);return n==="unsafe-change"||n=\
=="not-found"?e:mo(t)}}function Bm({status:e,ok:t,headers:n},o){let r=Date.p\
arse(n.get("Date")??"");Number.isNaN(r)||(vu=r-Ge.wallNow());let i=n.get("X-\
Proglog-Node");i!==null&&i!==Bo.value&&Bo.set(i),t&&o!==""&&ks(l=>l.setItem(\
xs,o)),!(e!==401||Nn.value.state!=="open")&&(ks(l=>l.removeItem(xs)),Nn.set(\
{token:"",state:o===""?"asking":"refused"}))}function Ss(e){Nn.value.token==\
=""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),st(e.currentTarge\
t.href).catch(t=>new Blob([Rt(t).message],{type:"text/plain"})).then(t=>loca\
tion.assign(URL.createObjectURL(t))))}function po(e=[],t){let{atMs:n,values:\
o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o.map(()=>null)}]:[];ret\
urn[...e.filter(l=>l.atMs>=n-3e5),...i,t]}function Or(e,t){return e>=0&&t>0&\
&t<=45e3?1e3*e/t:null}function Pu(e){let t=[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Mu(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((f,p)=>f-(e.counts[p]??0)),r=o.at(-1)??0;if(r<=0||o.some(f=>f<0))return nu\
ll;let i=r*n,l=o.findIndex(f=>f>=i),a=t.bounds[l-1]??0,u=t.bounds[l]??1/0;if\
(u===1/0)return a;let d=o[l-1]??0;return a+(u-a)*(i-d)/((o[l]??0)-d)}functio\
n Cu(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Tu(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let l=r.flatMap(({values:a})=>a[i]??[]);return l.length===0?null:ue(l,a=\
>a)/l.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((l,a)=>o(i,a))})).reverse()}function ue(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Ru=50,Lr=100;function Ko(e,t){let n=Ge.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:u})=>[a,u])),i=e.map\
(a=>{let u=Or(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:u}}),l=Or(0,o\
)===null?null:ue(i,({rate:a})=>a??0);return{logs:i,points:po(t?.points,{atMs\
:n,values:[l]})}}function Dr({name:e,id:t},n){return I(["logs",e,"data"],{id\
:t,...n,consistency:"local"})}async function Uo(e,t,n){return fo(await e.tex\
t(Dr(t,n)))}function Gi(e,t){return async({start:n,end:o},r)=>Uo(e,t,{from:n\
,to:o,limit:r})}async function Nr(e,t){let n=await e.read(t),{length:o}=n.re\
cords,r=Nu(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return Nr(e,Math.min(o,Math.f\
loor(t/2)));if(e.further===void 0)return n;let l=n.records.filter(({offset:b\
})=>b<r),a={start:n.startOffset??0,end:l[0]?.offset??r},{found:u,isAll:d}=aw\
ait Ou(a,t-l.length,e.further),f=[...u,...l],p=d?f[0]?.offset??r:a.start;ret\
urn{...n,records:f,startOffset:p,next:Math.min(n.next??r,r)}}async function \
Ou(e,t,n){let o=[],r=e.end;return await cu(t,e,async(i,l)=>{let{records:a,ne\
xt:u}=await n(i,l+1);if(!(a.length>l))return(u??0)<i.end?o.length>0?l:void 0\
:(o.unshift(...a),r=i.start,a.length)}),{found:o,isAll:r<=e.start}}function \
Lu(e,t){return async n=>{let o=await Uo(n,e,{from:t+1,limit:1}),r={start:o.s\
tartOffset??0,end:t},[i]=(await Ou(r,1,Gi(n,e))).found;return[i?.offset??-1,\
o.records[0]?.offset??o.next??t+1]}}function Gm(e){let t=e.filter(Rr),n=(o,{\
offset:r,key:i,keyBytes:l})=>r<o.offset&&i===o.key&&l===o.keyBytes;return e.\
filter(o=>!t.some(r=>n(r,o)))}var Nu=({endOffset:e=0},t=1/0)=>Math.min(t,e);\
function Du(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return async\
 r=>{if(Number.isNaN(o))return Uo(r,e,{from:t,key:n,limit:Ru});let i=async u\
=>Uo(r,e,{from:Math.max(0,o-u),key:n,limit:u}),l=n===""?Gi(r,e):void 0,a=Mat\
h.max(1,Math.min(Ru,o-e.startOffset));return Nr({read:i,further:l,end:o},a)}\
}function Au(e,t){return async(n,o)=>{let i={read:async d=>Uo(n,e,t===""?{fr\
om:-d}:{key:t,last:d}),further:t===""?Gi(n,e):void 0};if(o?.next==null)retur\
n Nr(i,Lr);let l={from:o.next,key:t,limit:Lr},a=await Uo(n,e,l).catch(d=>{if\
(!(d instanceof jt&&d.code==="offset-trimmed"))throw d});if(a===void 0)retur\
n Nr(i,Lr);if((a.next??0)<Nu(a))return Nr(i,a.records.length||Lr);let u=Gm([\
...o.records,...a.records]);return{...a,records:u.slice(-Lr)}}}var Um=60,Km=\
1e4,Ym=2e4,ju=new Xt(void 0);document.addEventListener("visibilitychange",()\
=>{document.hidden||go()});function go(){ju.set(void 0)}var Ui=class{bytes=0\
;#t;constructor(t){this.#t=t}async blob(t,n={}){let o=await st(t,{...n,signa\
l:this.#t});return this.bytes+=o.size,o}async text(t,n){return(await this.bl\
ob(t,n)).text()}async json(t,n){return Re(await this.text(t,n))}async list(t\
,n={}){let o=[],r;do{let i=await this.json(I(t,{...n,after:r}));o.push(...i[\
t.at(-1)??""]??[]),r=i.next??void 0}while(r!==void 0);return o}};function J(\
e,t,n={}){let[,o]=oe({}),r=We({key:e,polled:{}});r.current.key!==e&&(r.curre\
nt={key:e,polled:{}});let i=r.current;return gt(()=>{if(n.isPaused!==!0)retu\
rn Zm(t,n,i.polled,l=>{i.polled=l,o({})})},[i,n.isPaused]),i.polled}function\
 Zm(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},i,l){let a,u\
,[d,f]=[0,0],p=()=>{a?.cancel(),u?.abort()},b=async()=>{p();let{signal:k}=u=\
new AbortController,C=new Ui(k),M=await e(C,i.value).then(X=>({value:X,atMs:\
Ge.wallNow()}),X=>({...i,problem:Rt(X)}));if(k.aborted)return;l(i=M),d=M.pro\
blem===void 0?0:d+1,f+=1;let L=Math.min(n,o*C.bytes/Um),_=r&&f===1?0:L,A=d>0\
?Math.min(Km,500*2**d):t,R=Math.max(A,_,document.hidden?Ym:0);R<1/0&&(a=Ge.s\
etTimer(R,()=>{b()}))};b();let y=ju.listen(()=>{b()});return()=>{y(),p()}}fu\
nction Ps(e){let{leader:t,members:n,node:o,quorum:r,readOnly:i}=e,l=n.filter\
(({alive:f})=>!f);if(t===null)return{tone:"bad",title:r?"No leader":"No lead\
er, no quorum",text:"Writes are refused until a leader is elected. Reads fro\
m this node still work."};if(!r)return{tone:"bad",title:"No quorum",text:"To\
o few voters can be reached. Writes are refused, and reads still work."};if(\
i)return{tone:"bad",title:"Read-only",text:\`\${t.name} leads, but refuses w\
rites because its disk is almost full.\`};if(e.source==="local"&&t.id!==o.id\
)return{tone:"warn",title:"The leader doesn't answer",text:\`\${o.name} gets\
 no answer from \${t.name}, and shows only its own view.\`};let a=\`\${t.nam\
e} leads\`;if(l.length>0){let f=l.map(({name:b})=>b).join(", "),p=\`\${a}. T\
he others form a quorum, but these can't be reached: \${f}.\`;return{tone:"w\
arn",title:\`\${l.length} of \${n.length} unreachable\`,text:p}}let u=\`, an\
d all \${n.length} members are reachable\`;return{tone:"good",title:"Healthy\
",text:\`\${a}\${n.length===1?" and is the only member":u}.\`}}function $u(e\
,t){return/^(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.t\
est(e)?\`\${t.protocol}//\${e}/#/cluster\`:void 0}var Ki={newMax:500,againMa\
x:25,atOnce:4};async function Eu(e,t,n=new Map){let o=new Map(e.map(a=>[a.id\
,a])),r=new Map([...n].filter(([a])=>o.has(a))),i=[...e.filter(({id:a})=>!r.\
has(a)).slice(0,Ki.newMax),...[...r.keys()].slice(0,Ki.againMax).flatMap(a=>\
o.get(a)??[])],l=async a=>{let u=await t(a);r.delete(a.id),r.set(a.id,u)};fo\
r(;i.length>0;)await Promise.all(i.splice(0,Ki.atOnce).map(l));return r}var \
Xm=Symbol.for("pv"),ep=0;function s(e,t,n,o,r,i){t||(t={});var l,a,u=t;if("r\
ef"in u&&typeof e!="function")for(a in u={},t)a=="ref"?l=t[a]:u[a]=t[a];var \
d={type:e,props:u,key:n,ref:l,__k:null,__:null,__b:0,__e:null,__c:null,const\
ructor:Xm,__v:--ep,__i:-1,__u:0};return(r||i)&&(d.__source=r,d.__self=i),xe.\
vnode&&xe.vnode(d),d}var Yo=new Xt(void 0),ho=new Xt(void 0);te.listen(()=>{\
Yo.set(void 0),ho.set(void 0)});var Vu="The node hasn't said yet what you ma\
y do.",tp={not_applied:"Nothing was changed.",unknown:"The change may have b\
een made."};function bt(e,t="write"){let n=I(e===void 0?["dashboard","rights\
"]:["logs",e,"rights"]),{value:o}=J(n,async r=>r.json(n),{everyMs:3e4});retu\
rn o===void 0?Vu:o[t==="write"?"reason":"adminReason"]??void 0}function Zo({\
reason:e}){return e===void 0||e===Vu?null:s("p",{class:"notice plain",childr\
en:[s("strong",{children:"You can't change anything here."})," ",e]})}functi\
on Yi({detail:e}){return e>1}function ve(e){let{refusal:t}=e,[n,o]=oe(!1),r=\
async()=>{t!==void 0&&ho.set({tone:"bad",text:t}),!(t!==void 0||n)&&(ho.set(\
void 0),"form"in e?Yo.set(e.form):e.question?Yo.set({...e.question,change:e.\
change}):(o(!0),ho.set(await Fu(e.change)),o(!1)))};return s("button",{type:\
"button",class:e.isDangerous?"danger":e.isPrimary?"primary":void 0,"aria-lab\
el":e.label,"aria-disabled":t!==void 0||n,title:t,onClick:i=>Yi(i)||void r()\
,onKeyDown:i=>i.repeat&&i.key==="Enter"&&i.preventDefault(),children:e.child\
ren})}async function Fu(e){try{return{tone:"good",text:await e()}}catch(t){l\
et{message:n,outcome:o}=Rt(t);return{tone:"bad",text:\`\${n} \${tp[o??""]??"\
"}\`}}finally{go()}}function Iu(){let e=co(Yo),t=co(ho);return s(T,{children\
:[e&&s(np,{shown:e}),s("div",{id:"result",role:"status",children:t&&s("p",{c\
lass:\`notice \${t.tone}\`,children:[s("span",{children:S(t.text,500)}),s("b\
utton",{type:"button",onClick:()=>ho.set(void 0),children:"Dismiss"})]})})]}\
)}function np({shown:e}){let t=We(null),[n,o]=oe(""),[r,i]=oe(void 0);kn(()=\
>t.current?.showModal(),[]);let l="change"in e?e.name:void 0,a=r!=="busy"&&(\
l===void 0||n.trim()===l),u=()=>{t.current?.close(),Yo.value===e&&Yo.set(voi\
d 0)},d=async f=>{i("busy"),"change"in e&&u();let p=await Fu("change"in e?e.\
change:async()=>e.submit(f));if(p.tone==="bad"&&t.current?.open===!0){i(p);r\
eturn}u(),ho.set(p)};return s("dialog",{ref:t,"aria-labelledby":"question",o\
nClose:u,children:s("form",{autocomplete:"off",onSubmit:f=>{f.preventDefault\
(),a&&d(f.currentTarget)},children:[s("h2",{id:"question",children:e.title})\
,e.body,l!==void 0&&s(op,{name:l,onType:o}),typeof r=="object"&&s("p",{class\
:"notice bad",role:"alert",children:S(r.text,500)}),s("div",{class:"row end"\
,children:[s("button",{type:"button",onClick:u,children:"Cancel"}),s("button\
",{type:"submit",class:"change"in e?"primary danger":"primary","aria-disable\
d":!a,children:e.verb})]})]})})}function op(e){return s("label",{children:[s\
("span",{children:["Type ",s("code",{children:S(e.name)})," to confirm"]}),s\
("input",{type:"text",spellcheck:!1,autocapitalize:"off",onInput:t=>e.onType\
(t.currentTarget.value)})]})}function Je(e){return s("div",{class:"heading",\
children:[s("div",{children:[e.above&&s("nav",{class:"crumbs","aria-label":"\
Breadcrumb",children:e.above.map(([t,n])=>s("a",{href:n,children:S(t)}))}),s\
("div",{class:"row",children:[s("h1",{children:S(e.title)}),e.beside]})]}),s\
("div",{class:"row",children:e.children})]})}function re(e){let t=ys();retur\
n s("section",{class:"card",id:e.id,"aria-labelledby":t,children:[s("div",{c\
lass:"card-head",children:[s("h2",{id:t,children:e.title}),e.tools&&s("div",\
{class:"row",children:e.tools})]}),e.children]})}function Pe(e){return s("dl\
",{class:e.as,children:e.facts.map(([t,n,o])=>s("div",{children:[s("dt",{chi\
ldren:t}),s("dd",{class:o||void 0,children:n})]}))})}function Oe({tone:e="pl\
ain",children:t}){return s("span",{class:\`chip \${e}\`,children:t})}functio\
n tn({of:e}){let t=e.length>0?e:[{tone:"good",text:"OK"}];return s("span",{c\
lass:"chips",children:t.map(({tone:n,text:o})=>s(Oe,{tone:n,children:o}))})}\
function Xo(e){let{lag:t,deleted:n=0}=e;return s(T,{children:[ge(t,x),n>0&&s\
("small",{children:[s("br",{}),"+ ",x(n)," deleted"]})]})}function Jn(e){let\
{path:t,query:n}=te.value;return s("nav",{class:"tabs","aria-label":"Parts o\
f this page",children:e.tabs.map(([o,r,i],l)=>s("a",{href:H(t,{...e.kept,tab\
:l===0?"":o,append:n.append}),"aria-current":o===e.current?"page":void 0,chi\
ldren:[r," ",i!==void 0&&s("span",{class:"count",children:i})]}))})}function\
 Le({to:e,children:t}){return e===!1?s("a",{class:"button",role:"link",tabIn\
dex:0,"aria-disabled":"true",children:t}):s("a",{class:"button",href:e,child\
ren:t})}function G(e){let{problem:t,value:n}=e.of;return t===void 0||t.code=\
=="no-answer"&&n!==void 0?null:s("p",{class:"notice warn",role:"status",chil\
dren:[s("strong",{children:["Can't ",n===void 0?"show":"update"," ",e.what,"\
."]})," ",S(t.message,500)]})}function vt({at:e}){return s("time",{dateTime:\
e,title:e,children:Tt(Date.parse(e))})}function er(e){let[t,n]=oe(""),o=We(-\
1/0);return gt(()=>{let r=Math.max(0,o.current+e.everyMs-Ge.now()),i=Ge.setT\
imer(r,()=>{e.text!==""&&(o.current=Ge.now()),n(e.text)});return()=>i.cancel\
()},[e.text]),s("p",{class:"hidden","aria-live":"polite",children:t})}functi\
on fe(e,t){let n=new FormData(e).get(t);return typeof n=="string"?n:""}var Z\
i=50,rp=new Intl.Collator("en",{numeric:!0});function Ze(e){let{title:t,colu\
mns:n,rows:o,idOf:r,head:i=qu}=e;return o===void 0&&e.hasFailed===!0?null:o?\
.length?s("table",{"aria-label":t,children:[s("thead",{children:s("tr",{chil\
dren:n.map(i)})}),s("tbody",{children:o.map(l=>s("tr",{class:r(l)===e.chosen\
Id?"chosen":void 0,children:n.map(({title:a,cell:u,kind:d},f)=>f===0?s("th",\
{scope:"row",class:d,children:u(l)}):s("td",{class:d,"data-title":a,children\
:u(l)}))},r(l)))})]}):s("p",{class:"empty",children:o===void 0?"Loading\\u20\
26":e.empty})}function qu({title:e,kind:t}){return s("th",{scope:"col",class\
:t,children:e})}function wt(e){let{title:t,columns:n,rows:o,textOf:r}=e,{sea\
rch:i="",sort:l=e.order}=te.value.query,a=qt(()=>{let f=i.trim().toLowerCase\
(),p=o?.filter(b=>r(b).toLowerCase().includes(f));return p&&sp(p,n,l)},[o,i,\
l]),u=a&&Ar(a),d=s(T,{children:[s("input",{type:"search",placeholder:"Filter\
","aria-label":\`Filter \${t.toLowerCase()}\`,value:i,onInput:f=>rt(ne({sear\
ch:f.currentTarget.value,page:""}),"replace")}),e.tools]});return s(re,{titl\
e:t,tools:d,children:[s(Ze,{...e,rows:u?.rows,empty:o?.length===0?e.empty:"N\
othing matches the filter.",head:f=>ip(f,l)}),u?.foot]})}function Ar(e){let \
t=Math.ceil(e.length/Zi),n=Math.max(1,Math.min(cn(te.value.query.page??"")??\
1,t)),o=t>1&&s("div",{class:"card-foot",children:[s("span",{class:"note",chi\
ldren:["Page ",x(n)," of ",x(t)]}),s(Le,{to:n>1&&ne({page:n-1}),children:"Pr\
evious"}),s(Le,{to:n<t&&ne({page:n+1}),children:"Next"})]});return{rows:e.sl\
ice((n-1)*Zi,n*Zi),foot:o}}function sp(e,t,n){let{rank:o=()=>0}=t.find(({tit\
le:l})=>l===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=(l,a)=>typeof\
 l=="string"?rp.compare(l,String(a)):Number(a)-l;return e.map(l=>({row:l,pla\
ce:o(l)})).sort((l,a)=>r*i(l.place,a.place)).map(({row:l})=>l)}function ip(e\
,t){let{title:n,kind:o,rank:r}=e;if(r===void 0)return qu(e);let l=t===n==(n=\
=="Name")?"ascending":"descending",a=t===n||t===\`-\${n}\`;return s("th",{sc\
ope:"col",class:\`sorts \${o??""}\`,"aria-sort":a?l:void 0,children:s("a",{h\
ref:ne({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}var tr=1440*60*1e3;\
var Xi={activeMax:0,startsMax:0,startsPerMs:1e3,only:"all",priorities:!1,eve\
nts:null},Hu={attempts:5,backoffMs:1e3,backoffMsMax:6e5,leaseMs:1e4,deadMs:1\
4*tr,order:"key",paused:!1},Ju={attempts:{minimum:1,maximum:1e3},backoffMs:{\
minimum:0,maximum:tr},backoffMsMax:{minimum:0,maximum:tr},leaseMs:{minimum:1\
00,maximum:36e5},deadMs:{minimum:1,maximum:36500*tr},activeMax:{minimum:0,ma\
ximum:1e6},startsMax:{minimum:0,maximum:1e9},startsPerMs:{minimum:1,maximum:\
tr},delayMs:{minimum:0,maximum:366*tr},max:{minimum:0,maximum:1e3},concurren\
cy:{minimum:0,maximum:1e3},waitMs:{minimum:0,maximum:6e4},waitedMs:{minimum:\
0,maximum:2**32-1},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e\
4}};var zu={delayMs:"proglog-delay-ms",runAt:"proglog-run-at"};var Wu="progl\
og-scheduled-at",Qu={minimum:100,maximum:316224e5};var jr=Object.entries({da\
ys:864e5,h:36e5,min:6e4,s:1e3,ms:1}),lp=Object.entries({GiB:2**30,MiB:2**20,\
KiB:2**10,B:1}),el=[[!1,"off"],[!0,"on"]],Bu={range:{minimum:0,maximum:31536\
e7},units:jr},Gu={range:{minimum:1e3,maximum:31536e7},units:jr},Uu={range:{m\
inimum:2**20,maximum:2**50},units:lp},nl=[{name:"retentionMs",title:"Retenti\
on by age",...Gu,hasNoLimit:!0},{name:"retentionBytes",title:"Retention by s\
ize",...Uu,hasNoLimit:!0},{name:"keys",title:"Index by key",choices:el},{nam\
e:"compact",title:"Compaction",choices:el},{name:"compactAfterMs",title:"Com\
pact after",...Bu},{name:"tombstoneMs",title:"Tombstones stay",...Bu},{name:\
"localMs",title:"Local limit by age",...Gu,hasNoLimit:!0},{name:"localBytes"\
,title:"Local limit by size",...Uu,hasNoLimit:!0}];function zn(e,t){let n=e.\
includes("Ms"),o=Ju[e];return{name:e,title:t,range:o,hasNoLimit:!n&&o.minimu\
m===0,...n&&{units:jr}}}var ol=[zn("attempts","Attempts"),zn("leaseMs","Leas\
e"),zn("backoffMs","First backoff"),zn("backoffMsMax","Longest backoff"),zn(\
"deadMs","Dead jobs stay"),zn("activeMax","Most active jobs"),zn("startsMax"\
,"Most starts"),zn("startsPerMs","Period of the starts"),{name:"order",title\
:"Order",choices:[["key","by key"],["none","none"]]},{name:"only",title:"Job\
s of a key",choices:[["all","all"],["newest","only the newest"]]},{name:"pri\
orities",title:"Priorities",choices:el}],rl=[{name:"everyMs",title:"Every",r\
ange:Qu,units:jr}];function sl(e,t=[]){return t.find(([,n])=>e%n===0)??["",1\
]}function dn(e){return tl(e,jr)}function tl(e,t){let[n,o]=sl(e,e===0?[]:t);\
return\`\${x(e/o)} \${e===o?n.replace("days","day"):n}\`.trim()}function Ku(\
e,t,n){let o={};for(let r of e){let{name:i}=r,l=n(i).trim(),a="choices"in r?\
r.choices.find(([d])=>String(d)===l)?.[0]:Number(l)*Number(n(\`\${i}-unit\`)\
||1);if(l===""||a===void 0||a===t[i])continue;let u="range"in r?ap(r,Number(\
a)):void 0;if(u!==void 0)return u;o[i]=typeof a=="number"?Math.round(a):a}re\
turn o}function ap(e,t){let{title:n,range:o,units:r,hasNoLimit:i=!1}=e;if((r\
!==void 0||Number.isInteger(t))&&t>=o.minimum&&t<=o.maximum||t===0&&i)return\
;let a=\`from \${tl(o.minimum,r)} to \${tl(o.maximum,r)}\`;return\`\${n} mus\
t be \${i&&o.minimum>0?"0, or ":""}\${a}.\`}function Wn({fields:e,values:t})\
{return s("div",{class:"settings",children:e.map(n=>s(up,{field:n,value:t[n.\
name]}))})}function up(e){let{field:t,value:n}=e,o=ys();return s("div",{chil\
dren:[s("label",{for:o,children:t.title}),"choices"in t?s("select",{id:o,nam\
e:t.name,children:t.choices.map(([r,i])=>s("option",{value:String(r),selecte\
d:r===n,children:i}))}):s(cp,{id:o,field:t,value:typeof n=="number"?n:void 0\
})]})}function cp(e){let{id:t,field:n,value:o}=e,{name:r,title:i,units:l,has\
NoLimit:a=!1}=n,[,u]=sl(o??0,l);return s(T,{children:[s("div",{class:"quanti\
ty",children:[s("input",{id:t,name:r,type:"number",min:0,step:l?"any":1,requ\
ired:o!==void 0,placeholder:o===void 0?"default":"",defaultValue:o===void 0?\
"":String(o/u),"aria-describedby":a?\`\${t}-note\`:void 0}),l&&s("select",{n\
ame:\`\${r}-unit\`,"aria-label":\`\${i}: unit\`,children:l.map(([d,f])=>s("o\
ption",{value:f,selected:f===u,children:d}))})]}),a&&s("span",{class:"note",\
id:\`\${t}-note\`,children:"0 is no limit"})]})}function Qn(e){return new jt\
({code:"invalid-request",detail:e,outcome:null})}function Bn(e,{fields:t,val\
ues:n}){let o=Ku(t,n,r=>fe(e,r));if(typeof o=="string")throw Qn(o);return o}\
function nr(e){return s("label",{children:[e.title,s("input",{name:e.name,ty\
pe:"text",required:!0,spellcheck:!1,autocapitalize:"off"})]})}function Dn(e,\
t){let n=fe(e,t).trim();if(/^\\.{0,2}$/.test(n))throw Qn("A name can't be em\
pty, or one or two dots.");return n}var Ms={spellcheck:!1,autocapitalize:"of\
f"},Xu={message:btoa("{}"),json:!0,headers:{}};function ec({log:e,refusal:t}\
){return s(ve,{form:{title:"Create a schedule",body:s(T,{children:[s(nr,{tit\
le:"Name",name:"name"}),s(oc,{cron:""}),s(rc,{content:Xu,recordKey:""})]}),v\
erb:"Create",submit:async r=>{let i=Dn(r,"name");if(await il(e,i))throw Qn(\`\
The schedule \${i} already exists.\`);return\`Created the schedule \${i}. \$\
{await nc(e,r,{name:i,key:i})}\`}},refusal:t,children:"Create a schedule"})}\
function tc(e){let{log:t,refusal:n,schedule:o}=e,{name:r,cron:i,timeZone:l,e\
veryMs:a}=o,u=async p=>{let b=await il(t,r);if(b===void 0)throw Qn(\`The sch\
edule \${r} was deleted.\`);return\`Changed the schedule \${r}. \${await nc(\
t,p,b)}\`},d=s(T,{children:[s(oc,{cron:i,timeZone:l,everyMs:a}),s(dp,{log:t,\
name:r}),s("p",{class:"note",children:"A program that declares it at its sta\
rt will change it back."})]}),f=\`Change the schedule \${S(r)}\`;return s(ve\
,{form:{title:f,body:d,verb:"Save",submit:u},refusal:n,label:\`Change \${S(r\
)}\`,children:"Change"})}async function il(e,t){let n=I(["logs",e.name,"sche\
dules"],{logId:e.id,schedule:t}),o=await st(n).catch(mo),[r]=Re(await o.text\
()).schedules;if(r===void 0||r.content!==void 0)return r;throw Qn("A member \
runs a release that is too old for this. Upgrade it first.")}async function \
nc(e,t,{name:n,key:o,content:r=Xu}){let i=fe(t,"kind")==="cron"?{cron:fe(t,"\
cron").trim(),timeZone:fe(t,"timeZone").trim()}:Bn(t,{fields:rl,values:{}}),\
l=Yu(t,"value"),a=Yu(t,"key"),u=fe(t,"as"),d=JSON.stringify({...i,...r,...l!\
==void 0&&{message:sc(l)},...u!==""&&{json:u==="json"},key:a===""?n:a??o,enc\
oding:"base64",logId:e.id}),f=I(["logs",e.name,"schedules",n]),p=await Ue(f,\
{method:"PUT",body:d});return\`Its next run is at \${Tt(Re(await p.text()).n\
extMs)}.\`}function Yu(e,t){return e.querySelector(\`[name=\${t}][data-edite\
d]\`)?.value}function Zu({currentTarget:e}){e.setAttribute("data-edited","")\
}function oc({cron:e,timeZone:t=Jt,everyMs:n=36e5}){let[o,r]=oe(e===void 0?"\
interval":"cron");return s(T,{children:[s("label",{children:["Runs",s("selec\
t",{name:"kind",value:o,onChange:i=>r(i.currentTarget.value),children:[s("op\
tion",{value:"cron",children:"by a cron rule"}),s("option",{value:"interval"\
,children:"at an interval"})]})]}),o==="cron"?s("div",{class:"settings",chil\
dren:[s("label",{children:["Cron rule",s("input",{name:"cron",...Ms,required\
:!0,placeholder:"0 9 * * 1-5",defaultValue:e})]}),s("label",{children:["Time\
 zone",s("input",{name:"timeZone",...Ms,required:!0,defaultValue:t})]})]}):s\
(Wn,{fields:rl,values:{everyMs:n}})]})}function dp({log:e,name:t}){let n=J(t\
,async()=>il(e,t),{everyMs:1/0}),{content:o,key:r=""}=n.value??{};return o==\
=void 0?s(G,{of:n,what:"its record"}):s(rc,{content:o,recordKey:r})}function\
 rc(e){let t=fp(e.content.message),[n,o]=oe(e.content.json?"json":"text");re\
turn s(T,{children:[s("div",{class:"settings",children:[s("label",{children:\
["Key",s("input",{name:"key",...Ms,placeholder:"the schedule's name",default\
Value:e.recordKey,onInput:Zu})]}),s("label",{children:["Store the value as",\
s("select",{name:"as",value:n,onChange:r=>o(r.currentTarget.value),children:\
[s("option",{value:"json",children:"JSON"}),s("option",{value:"text",childre\
n:"text"})]})]})]}),s("label",{children:["Value",s("textarea",{name:"value",\
...Ms,rows:3,placeholder:t===void 0?"Bytes, which stay unless you type here"\
:"",defaultValue:t,onInput:Zu})]})]})}function sc(e){return btoa(Array.from(\
new TextEncoder().encode(e),t=>String.fromCharCode(t)).join(""))}function fp\
(e){let t=new TextDecoder().decode(Uint8Array.from(atob(e),n=>n.charCodeAt(0\
)));return sc(t)===e?t:void 0}var mp=50,ic=30,ll=[{title:"Rule",kind:"wide",\
cell:e=>s(gp,{...e})},{title:"Next run",kind:"long",cell:({nextMs:e})=>lc(e)\
,rank:({nextMs:e})=>-e},{title:"Last run",kind:"long",cell:({lastMs:e})=>lc(\
e)},{title:"Last record",kind:"number",cell:({log:e,lastOffset:t})=>t===null\
?"\\u2013":s("a",{href:H(["logs",e],{from:t,record:t}),children:x(t)})}];fun\
ction Cs(e){let{log:t}=e,{from:n}=te.value.query,o={logId:t.id,after:n,limit\
:mp},r=I(["logs",t.name,"schedules"],o),i=J(r,async u=>u.json(r)),l=[{title:\
"Name",cell:u=>s(pp,{...u})},...ll,{title:"Actions",kind:"actions",cell:u=>s\
(T,{children:[s(al,{...e,name:u.name}),s(tc,{...e,schedule:u}),s(hp,{...e,na\
me:u.name})]})}],a=i.value?.next??void 0;return s(re,{id:"schedules",title:"\
Schedules",tools:s(ec,{...e}),children:[s(G,{of:i,what:"the schedules"}),s(Z\
e,{title:"Schedules",columns:l,rows:i.value?.schedules,hasFailed:i.problem!=\
=void 0,idOf:({name:u})=>u,empty:\`This log has no \${n===void 0?"":"more "}\
schedules.\`}),(n!==void 0||a!==void 0)&&s("div",{class:"card-foot",children\
:[s(Le,{to:n!==void 0&&ne({from:""}),children:"First"}),s(Le,{to:a!==void 0&\
&ne({from:a}),children:"Next"})]})]})}function lc(e){return e===null?"\\u201\
3":s(vt,{at:new Date(e).toISOString()})}function pp({name:e,key:t}){let n=S(\
t,ic)+(t.length>ic?"\\u2026":"");return s(T,{children:[S(e)," ",t!==e&&s("sp\
an",{class:"sub",children:["key ",n]})]})}function gp({cron:e,timeZone:t="UT\
C",everyMs:n=0}){return e===void 0?s(T,{children:["every ",dn(n)]}):s(T,{chi\
ldren:[s("code",{children:S(e,200)})," ",s("span",{class:"sub",children:S(t)\
})]})}function al({log:e,refusal:t,name:n}){let o=We(void 0);return s(ve,{ch\
ange:async()=>{let i=JSON.stringify({logId:e.id,idempotencyKey:o.current??=v\
s.uuid()}),l=I(["logs",e.name,"schedules",n,"run"]),a=await st(l,{method:"PO\
ST",body:i}),{offset:u}=Re(await a.text());return o.current=void 0,\`Appende\
d a run of \${n} at offset \${x(u)}. Its plan stays as it is.\`},refusal:t,l\
abel:\`Run now: \${S(n)}\`,children:"Run now"})}function hp({log:e,refusal:t\
,name:n}){let o=S(n),r=async()=>{let l=I(["logs",e.name,"schedules",n],{logI\
d:e.id});return await Ue(l,{method:"DELETE"}),\`Deleted the schedule \${o}.\`\
},i=s("p",{children:"Its records stay in the log. A program that declares it\
 at its start will create it again."});return s(ve,{change:r,refusal:t,label\
:\`Delete \${o}\`,question:{title:\`Delete the schedule \${o}?\`,body:i,verb\
:"Delete"},isDangerous:!0,children:"Delete"})}var ac=1e3,uc=e=>H(["logs",e],\
{tab:"schedules"}),yp=[{title:"Name",cell:({log:e,name:t})=>s(T,{children:[s\
("a",{href:uc(e),children:S(t)}),s("span",{class:"sub",children:S(e)})]}),ra\
nk:({name:e})=>e},...ll,{title:"Actions",kind:"actions",cell:e=>s(vp,{row:e}\
)}],bp=async(e,t)=>{let n=await e.list(["logs"]);return{logs:n,survey:await \
Eu(n,async({name:r,id:i})=>{let l=I(["logs",r,"schedules"],{logId:i,limit:ac\
});return e.json(l).catch(a=>{if(!["unknown-log","permission-denied"].includ\
es(Rt(a).code))throw a;return{schedules:[],next:null}})},t?.survey)}};functi\
on cc(){let e=J("schedules",bp,{everyMs:5e3}),{logs:t=[],survey:n}=e.value??\
{},o=qt(()=>n&&t.flatMap(r=>n.get(r.id)?.schedules.map(i=>({...i,owner:r}))?\
?[]),[n]);return s(T,{children:[s(Je,{title:"Schedules"}),s(G,{of:e,what:"th\
e schedules"}),n&&n.size<t.length&&s("p",{class:"notice plain",children:[s("\
strong",{children:"Still looking."})," So far, the list covers ",x(n.size),"\
 of"," ",x(t.length)," logs."]}),t.filter(({id:r})=>n?.get(r)?.next!=null).m\
ap(({name:r})=>s("p",{class:"notice plain",children:["The log ",s("a",{href:\
uc(r),children:S(r)})," has more than the"," ",x(ac)," schedules in this lis\
t."]})),s(wt,{title:"All schedules",columns:yp,rows:o,hasFailed:e.problem!==\
void 0,idOf:({owner:r,name:i})=>\`\${r.id}/\${i}\`,textOf:({log:r,name:i})=>\
\`\${r}/\${i}\`,order:"Name",empty:"There are no schedules. You can create o\
ne on the page of a log."})]})}function vp({row:{owner:e,name:t}}){return s(\
al,{log:e,name:t,refusal:bt(e.name)})}var wp={error:"bad",warning:"warn",inf\
o:"plain"};function $r(e=!1){let t="cluster/explain";return J(t,async o=>o.j\
son(t),{everyMs:1e4,isPaused:e}).value}function dc({codes:e}){let t=$r()?.fi\
ndings??[];return s(Er,{findings:t.filter(({code:n})=>e.includes(n))})}funct\
ion Er({findings:e}){return e.length===0?null:s(re,{id:"findings",title:"Fin\
dings",children:s("ul",{class:"card-body",children:e.map(({code:t,severity:n\
,detail:o,action:r})=>s("li",{children:[s(Oe,{tone:wp[n],children:t})," ",S(\
o),s("span",{class:"sub",children:S(r)})]}))})})}function fc(e){return e?.fi\
ndings.filter(({code:t})=>/^(bucket|backup|local)-/.test(t))??[]}function mc\
(){let[e,t]=oe(!1),n=$r(e),o=fc(n),r=n!==void 0&&!n.bucket&&o.length===0;ret\
urn gt(()=>t(r),[r]),s(Er,{findings:o})}function pc({of:e}){if(e?.bucket===v\
oid 0)return null;let{address:t,backupLagMs:n,pendingBytes:o,verifiedAt:r}=e\
.bucket,i=fc(e).find(({severity:d})=>d!=="info"),l=e.findings.some(({code:d}\
)=>d==="backup-behind"),a=n===0?"up to date":\`\${He(n??0)} behind\`,u=i?s(O\
e,{tone:i.severity==="error"?"bad":"warn",children:i.code}):e.source==="lead\
er"&&s(Oe,{tone:"good",children:"OK"});return s(re,{id:"bucket",title:"Bucke\
t",tools:u,children:s("div",{class:"card-body",children:s(Pe,{as:"list",fact\
s:[["Address",s("code",{children:S(t)})],["Backup",n===null?"the leader repo\
rts none":a,l&&"warn"],["Segments to upload",ge(o,Ye)],["Last found whole",r\
?Tt(Date.parse(r)):"not yet"]]})})})}function gc(e,t){if(t.every(({localOffs\
et:a})=>a===void 0))return[];let{localMs:n=0,localBytes:o=0,localOffset:r}=e\
,i=Ye(ue(t,a=>a.localBytesUsed??a.bytes)),l=t.length===1?\`, from offset \${\
ge(r,x)}\`:"";return[["Local limit by age",n===0?"no limit":dn(n)],["Local l\
imit by size",o===0?"no limit":Ye(o)],["On the disks",\`\${i} of \${Ye(ue(t,\
({bytes:a})=>a))}\${l}\`]]}var _p="uplot",xp="u-hz",kp="u-vt",Sp="u-title",P\
p="u-wrap",Mp="u-under",Cp="u-over",Tp="u-axis",vo="u-off",Rp="u-select",Op=\
"u-cursor-x",Lp="u-cursor-y",Np="u-cursor-pt",Dp="u-legend",Ap="u-live",jp="\
u-inline",$p="u-series",Ep="u-marker",hc="u-label",Vp="u-value",Fr="width",I\
r="height";var yc="bottom",or="left",ul="right",Ml="#000",bc=Ml+"0",cl="mous\
emove",vc="mousedown",dl="mouseup",wc="mouseenter",_c="mouseleave",xc="dblcl\
ick",Fp="resize",Ip="scroll",kc="change",Ns="dppxchange",Cl="--",cr=typeof w\
indow<"u",hl=cr?document:null,sr=cr?window:null,qp=cr?navigator:null,ke,Ts;f\
unction yl(){let e=devicePixelRatio;ke!=e&&(ke=e,Ts&&vl(kc,Ts,yl),Ts=matchMe\
dia(\`(min-resolution: \${ke-.001}dppx) and (max-resolution: \${ke+.001}dppx\
)\`),wo(kc,Ts,yl),sr.dispatchEvent(new CustomEvent(Ns)))}function zt(e,t){if\
(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function bl(e,t){let n\
=e.classList;n.contains(t)&&n.remove(t)}function Ve(e,t,n){e.style[t]=n+"px"\
}function fn(e,t,n,o){let r=hl.createElement(e);return t!=null&&zt(r,t),n?.i\
nsertBefore(r,o),r}function nn(e,t){return fn("div",e,t)}var Sc=new WeakMap;\
function Sn(e,t,n,o,r){let i="translate("+t+"px,"+n+"px)",l=Sc.get(e);i!=l&&\
(e.style.transform=i,Sc.set(e,i),t<0||n<0||t>o||n>r?zt(e,vo):bl(e,vo))}var P\
c=new WeakMap;function Mc(e,t,n){let o=t+n,r=Pc.get(e);o!=r&&(Pc.set(e,o),e.\
style.background=t,e.style.borderColor=n)}var Cc=new WeakMap;function Tc(e,t\
,n,o){let r=t+""+n,i=Cc.get(e);r!=i&&(Cc.set(e,r),e.style.height=n+"px",e.st\
yle.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"\
px":0)}var Tl={passive:!0},Hp={...Tl,capture:!0};function wo(e,t,n,o){t.addE\
ventListener(e,n,o?Hp:Tl)}function vl(e,t,n,o){t.removeEventListener(e,n,Tl)\
}cr&&yl();function mn(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=o<=2147483\
647;for(;o-n>1;)r=i?n+o>>1:Wt((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]-e?\
n:o}function nd(e){return(n,o,r)=>{let i=-1,l=-1;for(let a=o;a<=r;a++)if(e(n\
[a])){i=a;break}for(let a=r;a>=o;a--)if(e(n[a])){l=a;break}return[i,l]}}var \
od=e=>e!=null,rd=e=>e!=null&&e>0,js=nd(od),Jp=nd(rd);function zp(e,t,n,o=0,r\
=!1){let i=r?Jp:js,l=r?rd:od;[t,n]=i(e,t,n);let a=e[t],u=e[t];if(t>-1)if(o==\
1)a=e[t],u=e[n];else if(o==-1)a=e[n],u=e[t];else for(let d=t;d<=n;d++){let f\
=e[d];l(f)&&(f<a?a=f:f>u&&(u=f))}return[a??Ne,u??-Ne]}function $s(e,t,n,o){l\
et r=Lc(e),i=Lc(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?An:sd,a\
=r==1?Wt:on,u=i==1?on:Wt,d=a(l(lt(e))),f=u(l(lt(t))),p=ir(n,d),b=ir(n,f);ret\
urn n==10&&(d<0&&(p=De(p,-d)),f<0&&(b=De(b,-f))),o||n==2?(e=p*r,t=b*i):(e=ud\
(e,p),t=Es(t,b)),[e,t]}function Rl(e,t,n,o){let r=$s(e,t,n,o);return e==0&&(\
r[0]=0),t==0&&(r[1]=0),r}var Ol=.1,Rc={mode:3,pad:Ol},Hr={pad:0,soft:null,mo\
de:0},Wp={min:Hr,max:Hr};function Ds(e,t,n,o){return Vs(n)?Oc(e,t,n):(Hr.pad\
=n,Hr.soft=o?0:null,Hr.mode=o?3:0,Oc(e,t,Wp))}function we(e,t){return e??t}f\
unction Qp(e,t,n){for(t=we(t,0),n=we(n,e.length-1);t<=n;){if(e[t]!=null)retu\
rn!0;t++}return!1}function Oc(e,t,n){let o=n.min,r=n.max,i=we(o.pad,0),l=we(\
r.pad,0),a=we(o.hard,-Ne),u=we(r.hard,Ne),d=we(o.soft,Ne),f=we(r.soft,-Ne),p\
=we(o.mode,0),b=we(r.mode,0),y=t-e,k=An(y),C=Ot(lt(e),lt(t)),M=An(C),L=lt(M-\
k);(y<1e-24||L>10)&&(y=0,(e==0||t==0)&&(y=1e-24,p==2&&d!=Ne&&(i=0),b==2&&f!=\
-Ne&&(l=0)));let _=y||C||1e3,A=An(_),R=ir(10,Wt(A)),X=_*(y==0?e==0?.1:1:i),V\
=De(ud(e-X,R/10),24),ie=e>=d&&(p==1||p==3&&V<=d||p==2&&V>=d)?d:Ne,U=Ot(a,V<i\
e&&e>=ie?ie:pn(ie,V)),le=_*(y==0?t==0?.1:1:l),K=De(Es(t+le,R/10),24),D=t<=f&\
&(b==1||b==3&&K>=f||b==2&&K<=f)?f:-Ne,Y=pn(u,K>D&&t<=D?D:Ot(D,K));return U==\
Y&&U==0&&(Y=100),[U,Y]}var Bp=new Intl.NumberFormat(cr?qp.language:"en-US"),\
Ll=e=>Bp.format(e),Qt=Math,Ls=Qt.PI,lt=Qt.abs,Wt=Qt.floor,it=Qt.round,on=Qt.\
ceil,pn=Qt.min,Ot=Qt.max,ir=Qt.pow,Lc=Qt.sign,An=Qt.log10,sd=Qt.log2,Gp=(e,t\
=1)=>Qt.sinh(e)*t,fl=(e,t=1)=>Qt.asinh(e/t),Ne=1/0;function Nc(e){return(An(\
(e^e>>31)-(e>>31))|0)+1}function wl(e,t,n){return pn(Ot(e,t),n)}function id(\
e){return typeof e=="function"}function me(e){return id(e)?e:()=>e}var Up=()\
=>{},ld=e=>e,ad=(e,t)=>t,Kp=e=>null,Dc=e=>!0,Ac=(e,t)=>e==t,Yp=/\\.\\d*?(?=9\
{6,}|0{6,})/gm,_o=e=>{if(dd(e)||Un.has(e))return e;let t=\`\${e}\`,n=t.match\
(Yp);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[r,i\
]=t.split("e");return+\`\${_o(r)}e\${i}\`}return De(e,o)};function yo(e,t){r\
eturn _o(De(_o(e/t))*t)}function Es(e,t){return _o(on(_o(e/t))*t)}function u\
d(e,t){return _o(Wt(_o(e/t))*t)}function De(e,t=0){if(dd(e))return e;let n=1\
0**t,o=e*n*(1+Number.EPSILON);return it(o)/n}var Un=new Map;function cd(e){r\
eturn((""+e).split(".")[1]||"").length}function zr(e,t,n,o){let r=[],i=o.map\
(cd);for(let l=t;l<n;l++){let a=lt(l),u=De(ir(e,l),a);for(let d=0;d<o.length\
;d++){let f=e==10?+\`\${o[d]}e\${l}\`:o[d]*u,p=(l>=0?0:a)+(l>=i[d]?0:i[d]),b\
=e==10?f:De(f,p);r.push(b),Un.set(b,p)}}return r}var Jr={},Nl=[],lr=[null,nu\
ll],Gn=Array.isArray,dd=Number.isInteger,Zp=e=>e===void 0;function jc(e){ret\
urn typeof e=="string"}function Vs(e){let t=!1;if(e!=null){let n=e.construct\
or;t=n==null||n==Object}return t}function Xp(e){return e!=null&&typeof e=="o\
bject"}var eg=Object.getPrototypeOf(Uint8Array),fd="__proto__";function ar(e\
,t=Vs){let n;if(Gn(e)){let o=e.find(r=>r!=null);if(Gn(o)||t(o)){n=Array(e.le\
ngth);for(let r=0;r<e.length;r++)n[r]=ar(e[r],t)}else n=e.slice()}else if(e \
instanceof eg)n=e.slice();else if(t(e)){n={};for(let o in e)o!=fd&&(n[o]=ar(\
e[o],t))}else n=e;return n}function Xe(e){let t=arguments;for(let n=1;n<t.le\
ngth;n++){let o=t[n];for(let r in o)r!=fd&&(Vs(e[r])?Xe(e[r],ar(o[r])):e[r]=\
ar(o[r]))}return e}var tg=0,ng=1,og=2;function rg(e,t,n){for(let o=0,r,i=-1;\
o<t.length;o++){let l=t[o];if(l>i){for(r=l-1;r>=0&&e[r]==null;)e[r--]=null;f\
or(r=l+1;r<n&&e[r]==null;)e[i=r++]=null}}}function sg(e,t){if(ag(e)){let l=e\
[0].slice();for(let a=1;a<e.length;a++)l.push(...e[a].slice(1));return ug(l[\
0])||(l=lg(l)),l}let n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],d=u\
.length;for(let f=0;f<d;f++)n.add(u[f])}let o=[Array.from(n).sort((l,a)=>l-a\
)],r=o[0].length,i=new Map;for(let l=0;l<r;l++)i.set(o[0][l],l);for(let l=0;\
l<e.length;l++){let a=e[l],u=a[0];for(let d=1;d<a.length;d++){let f=a[d],p=A\
rray(r).fill(void 0),b=t?t[l][d]:ng,y=[];for(let k=0;k<f.length;k++){let C=f\
[k],M=i.get(u[k]);C===null?b!=tg&&(p[M]=C,b==og&&y.push(M)):p[M]=C}rg(p,y,r)\
,o.push(p)}}return o}var ig=typeof queueMicrotask>"u"?e=>Promise.resolve().t\
hen(e):queueMicrotask;function lg(e){let t=e[0],n=t.length,o=Array(n);for(le\
t i=0;i<o.length;i++)o[i]=i;o.sort((i,l)=>t[i]-t[l]);let r=[];for(let i=0;i<\
e.length;i++){let l=e[i],a=Array(n);for(let u=0;u<n;u++)a[u]=l[o[u]];r.push(\
a)}return r}function ag(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o\
++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)if(r[\
i]!=t[i])return!1}}return!0}function ug(e,t=100){let n=e.length;if(n<=1)retu\
rn!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;if(\
r<=o)return!0;let i=Ot(1,Wt((r-o+1)/t));for(let l=e[o],a=o+i;a<=r;a+=i){let \
u=e[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var md=["January","Februar\
y","March","April","May","June","July","August","September","October","Novem\
ber","December"],pd=["Sunday","Monday","Tuesday","Wednesday","Thursday","Fri\
day","Saturday"];function gd(e){return e.slice(0,3)}var cg=pd.map(gd),dg=md.\
map(gd),fg={MMMM:md,MMM:dg,WWWW:pd,WWW:cg};function Vr(e){return(e<10?"0":""\
)+e}function mg(e){return(e<10?"00":e<100?"0":"")+e}var pg={YYYY:e=>e.getFul\
lYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()]\
,MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Vr(e.getMonth()+1),M:e=>e.getMonth()+1\
,DD:e=>Vr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(\
e,t)=>t.WWW[e.getDay()],HH:e=>Vr(e.getHours()),H:e=>e.getHours(),h:e=>{let t\
=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",a\
a:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Vr(e.get\
Minutes()),m:e=>e.getMinutes(),ss:e=>Vr(e.getSeconds()),s:e=>e.getSeconds(),\
fff:e=>mg(e.getMilliseconds())};function Dl(e,t){t=t||fg;let n=[],o=/\\{([a-\
z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?pg[r[1]]:r[0]);retu\
rn i=>{let l="";for(let a=0;a<n.length;a++)l+=typeof n[a]=="string"?n[a]:n[a\
](i,t);return l}}var gg=new Intl.DateTimeFormat().resolvedOptions().timeZone\
;function hg(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTim\
ezoneOffset()*6e4):t==gg?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:\
t})),n.setMilliseconds(e.getMilliseconds())),n}var hd=e=>e%1==0,As=[1,2,2.5,\
5],yg=zr(10,-32,0,As),yd=zr(10,0,32,As),bg=yd.filter(hd),bo=yg.concat(yd),Al\
=\`
\`,bd="{YYYY}",$c=Al+bd,vd="{M}/{D}",qr=Al+vd,Rs=qr+"/{YY}",wd="{aa}",vg="{h\
}:{mm}",rr=vg+wd,Ec=Al+rr,Vc=":{ss}",Me=null;function _d(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,l=r*365,u=(e==1?zr(10,0,3,As).filter(hd):zr(10,-3,0,\
As)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,l,l*2,l*\
5,l*10,l*25,l*50,l*100]),d=[[l,bd,Me,Me,Me,Me,Me,Me,1],[r*28,"{MMM}",$c,Me,M\
e,Me,Me,Me,1],[r,vd,$c,Me,Me,Me,Me,Me,1],[o,"{h}"+wd,Rs,Me,qr,Me,Me,Me,1],[n\
,rr,Rs,Me,qr,Me,Me,Me,1],[t,Vc,Rs+" "+rr,Me,qr+" "+rr,Me,Ec,Me,1],[e,Vc+".{f\
ff}",Rs+" "+rr,Me,qr+" "+rr,Me,Ec,Me,1]];function f(p){return(b,y,k,C,M,L)=>\
{let _=[],A=M>=l,R=M>=i&&M<l,X=p(k),V=De(X*e,3),ie=ml(X.getFullYear(),A?0:X.\
getMonth(),R||A?1:X.getDate()),U=De(ie*e,3);if(R||A){let le=R?M/i:0,K=A?M/l:\
0,D=V==U?V:De(ml(ie.getFullYear()+K,ie.getMonth()+le,1)*e,3),Y=new Date(it(D\
/e)),$=Y.getFullYear(),ee=Y.getMonth();for(let B=0;D<=C;B++){let pe=ml($+K*B\
,ee+le*B,1),Q=pe-p(De(pe*e,3));D=De((+pe+Q)*e,3),D<=C&&_.push(D)}}else{let l\
e=M>=r?r:M,K=Wt(k)-Wt(V),D=U+K+Es(V-U,le);_.push(D);let Y=p(D),$=Y.getHours(\
)+Y.getMinutes()/n+Y.getSeconds()/o,ee=M/o,B=b.axes[y]._space,pe=L/B;for(;D=\
De(D+M,e==1?0:3),!(D>C);)if(ee>1){let Q=Wt(De($+ee,6))%24,ye=p(D).getHours()\
-Q;ye>1&&(ye=-1),D-=ye*o,$=($+ee)%24;let Ce=_[_.length-1];De((D-Ce)/M,3)*pe>\
=.7&&_.push(D)}else _.push(D)}return _}}return[u,d,f]}var[wg,_g,xg]=_d(1),[k\
g,Sg,Pg]=_d(.001);zr(2,-53,53,[1]);function Fc(e,t){return e.map(n=>n.map((o\
,r)=>r==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function Ic(e,t){retu\
rn(n,o,r,i,l)=>{let a=t.find(k=>l>=k[0])||t[t.length-1],u,d,f,p,b,y;return o\
.map(k=>{let C=e(k),M=C.getFullYear(),L=C.getMonth(),_=C.getDate(),A=C.getHo\
urs(),R=C.getMinutes(),X=C.getSeconds(),V=M!=u&&a[2]||L!=d&&a[3]||_!=f&&a[4]\
||A!=p&&a[5]||R!=b&&a[6]||X!=y&&a[7]||a[1];return u=M,d=L,f=_,p=A,b=R,y=X,V(\
C)})}}function Mg(e,t){let n=Dl(t);return(o,r,i,l,a)=>r.map(u=>n(e(u)))}func\
tion ml(e,t,n){return new Date(e,t,n)}function qc(e,t){return t(e)}var Cg="{\
YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Hc(e,t){return(n,o,r,i)=>i==null?Cl:t\
(e(o))}function Tg(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.poi\
nts.width?n.points.stroke(e,t):null}function Rg(e,t){return e.series[t].fill\
(e,t)}var Og={show:!0,live:!0,isolate:!1,mount:Up,markers:{show:!0,width:2,s\
troke:Tg,fill:Rg,dash:"solid"},idx:null,idxs:null,values:[]};function Lg(e,t\
){let n=e.cursor.points,o=nn(),r=n.size(e,t);Ve(o,Fr,r),Ve(o,Ir,r);let i=r/-\
2;Ve(o,"marginLeft",i),Ve(o,"marginTop",i);let l=n.width(e,t,r);return l&&Ve\
(o,"borderWidth",l),o}function Ng(e,t){let n=e.series[t].points;return n._fi\
ll||n._stroke}function Dg(e,t){let n=e.series[t].points;return n._stroke||n.\
_fill}function Ag(e,t){return e.series[t].points.size}var pl=[0,0];function \
jg(e,t,n){return pl[0]=t,pl[1]=n,pl}function Os(e,t,n,o=!0){return r=>{r.but\
ton==0&&(!o||r.target==t)&&n(r)}}function gl(e,t,n,o=!0){return r=>{(!o||r.t\
arget==t)&&n(r)}}var $g={show:!0,x:!0,y:!0,lock:!1,move:jg,points:{one:!1,sh\
ow:Lg,size:Ag,width:0,stroke:Dg,fill:Ng},bind:{mousedown:Os,mouseup:Os,click\
:Os,dblclick:Os,mousemove:gl,mouseleave:gl,mouseenter:gl},drag:{setScale:!0,\
x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediateP\
ropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hove\
r:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,id\
xs:null,event:null},xd={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},jl=Xe({},\
xd,{filter:ad}),kd=Xe({},jl,{size:10}),Sd=Xe({},xd,{show:!1}),$l='12px syste\
m-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans\
", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "No\
to Color Emoji"',Pd="bold "+$l,Md=1.5,Jc={show:!0,scale:"x",stroke:Ml,space:\
50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Pd,side:2,grid:\
jl,ticks:kd,border:Sd,font:$l,lineGap:Md,rotate:0},Eg="Value",Vg="Time",zc={\
show:!0,scale:"x",auto:!1,sorted:1,min:Ne,max:-Ne,idxs:[]};function Fg(e,t,n\
,o,r){return t.map(i=>i==null?"":Ll(i))}function Ig(e,t,n,o,r,i,l){let a=[],\
u=Un.get(r)||0;n=l?n:De(Es(n,r),u);for(let d=n;d<=o;d=De(d+r,u))a.push(Objec\
t.is(d,-0)?0:d);return a}function _l(e,t,n,o,r,i,l){let a=[],u=e.scales[e.ax\
es[t].scale].log,d=u==10?An:sd,f=Wt(d(n));r=ir(u,f),u==10&&(r=bo[mn(r,bo)]);\
let p=n,b=r*u;u==10&&(b=bo[mn(b,bo)]);do a.push(p),p=p+r,u==10&&!Un.has(p)&&\
(p=De(p,Un.get(r))),p>=b&&(r=p,b=r*u,u==10&&(b=bo[mn(b,bo)]));while(p<=o);re\
turn a}function qg(e,t,n,o,r,i,l){let u=e.scales[e.axes[t].scale].asinh,d=o>\
u?_l(e,t,Ot(u,n),o,r):[u],f=o>=0&&n<=0?[0]:[];return(n<-u?_l(e,t,Ot(u,-o),-n\
,r):[u]).reverse().map(b=>-b).concat(f,d)}var Cd=/./,Hg=/[12357]/,Jg=/[125]/\
,Wc=/1/,xl=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponentia\
l()[r<0?1:0])?r:null);function zg(e,t,n,o,r){let i=e.axes[n],l=i.scale,a=e.s\
cales[l],u=e.valToPos,d=i._space,f=u(10,l),p=u(9,l)-f>=d?Cd:u(7,l)-f>=d?Hg:u\
(5,l)-f>=d?Jg:Wc;if(p==Wc){let b=lt(u(1,l)-f);if(b<d)return xl(t.slice().rev\
erse(),a.distr,p,on(d/b)).reverse()}return xl(t,a.distr,p,1)}function Wg(e,t\
,n,o,r){let i=e.axes[n],l=i.scale,a=i._space,u=e.valToPos,d=lt(u(1,l)-u(2,l)\
);return d<a?xl(t.slice().reverse(),3,Cd,on(a/d)).reverse():t}function Qg(e,\
t,n,o){return o==null?Cl:t==null?"":Ll(t)}var Qc={show:!0,scale:"y",stroke:M\
l,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Pd,side\
:3,grid:jl,ticks:kd,border:Sd,font:$l,lineGap:Md,rotate:0};function Bg(e,t){\
let n=3+(e||1)*2;return De(n*t,3)}function Gg(e,t){let{scale:n,idxs:o}=e.ser\
ies[0],r=e._data[0],i=e.valToPos(r[o[0]],n,!0),l=e.valToPos(r[o[1]],n,!0),a=\
lt(l-i),u=e.series[t],d=a/(u.points.space*ke);return o[1]-o[0]<=d}var Bc={sc\
ale:null,auto:!0,sorted:0,min:Ne,max:-Ne},Td=(e,t,n,o,r)=>r,Gc={show:!0,auto\
:!0,sorted:0,gaps:Td,alpha:1,facets:[Xe({},Bc,{scale:"x"}),Xe({},Bc,{scale:"\
y"})]},Uc={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Td,alpha:1,po\
ints:{show:Gg,filter:null},values:null,min:Ne,max:-Ne,idxs:[],path:null,clip\
:null};function Ug(e,t,n,o,r){return n/10}var Rd={time:!0,auto:!0,distr:1,lo\
g:10,asinh:1,min:null,max:null,dir:1,ori:0},Kg=Xe({},Rd,{time:!1,ori:1}),Kc=\
{};function Od(e,t){let n=Kc[e];return n||(n={key:e,plots:[],sub(o){n.plots.\
push(o)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,l,a,u,d){for(le\
t f=0;f<n.plots.length;f++)n.plots[f]!=r&&n.plots[f].pub(o,r,i,l,a,u,d)}},e!\
=null&&(Kc[e]=n)),n}var ur=1,kl=2;function xo(e,t,n){let o=e.mode,r=e.series\
[t],i=o==2?e._data[t]:e._data,l=e.scales,a=e.bbox,u=i[0],d=o==2?i[1]:i[t],f=\
o==2?l[r.facets[0].scale]:l[e.series[0].scale],p=o==2?l[r.facets[1].scale]:l\
[r.scale],b=a.left,y=a.top,k=a.width,C=a.height,M=e.valToPosH,L=e.valToPosV;\
return f.ori==0?n(r,u,d,f,p,M,L,b,y,k,C,Is,dr,Hs,Nd,Ad):n(r,u,d,f,p,L,M,y,b,\
C,k,qs,fr,Fl,Dd,jd)}function El(e,t){let n=0,o=0,r=we(e.bands,Nl);for(let i=\
0;i<r.length;i++){let l=r[i];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==\
1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Yg(e,t,n,o,r){let i=\
e.mode,l=e.series[t],a=i==2?l.facets[1].scale:l.scale,u=e.scales[a];return r\
==-1?u.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function jn(e,t,n,o,\
r,i){return xo(e,t,(l,a,u,d,f,p,b,y,k,C,M)=>{let L=l.pxRound,_=d.dir*(d.ori=\
=0?1:-1),A=d.ori==0?dr:fr,R,X;_==1?(R=n,X=o):(R=o,X=n);let V=L(p(a[R],d,C,y)\
),ie=L(b(u[R],f,M,k)),U=L(p(a[X],d,C,y)),le=L(b(i==1?f.max:f.min,f,M,k)),K=n\
ew Path2D(r);return A(K,U,le),A(K,V,le),A(K,V,ie),K})}function Fs(e,t,n,o,r,\
i){let l=null;if(e.length>0){l=new Path2D;let a=t==0?Hs:Fl,u=n;for(let p=0;p\
<e.length;p++){let b=e[p];if(b[1]>b[0]){let y=b[0]-u;y>0&&a(l,u,o,y,o+i),u=b\
[1]}}let d=n+r-u,f=10;d>0&&a(l,u,o-f/2,d,o+i+f)}return l}function Zg(e,t,n){\
let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function Vl(e,t,n,o,r,i,\
l){let a=[],u=e.length;for(let d=r==1?n:o;d>=n&&d<=o;d+=r)if(t[d]===null){le\
t p=d,b=d;if(r==1)for(;++d<=o&&t[d]===null;)b=d;else for(;--d>=n&&t[d]===nul\
l;)b=d;let y=i(e[p]),k=b==p?y:i(e[b]),C=p-r;y=l<=0&&C>=0&&C<u?i(e[C]):y;let \
L=b+r;k=l>=0&&L>=0&&L<u?i(e[L]):k,k>=y&&a.push([y,k])}return a}function Yc(e\
){return e==0?ld:e==1?it:t=>yo(t,e)}function Ld(e){let t=e==0?Is:qs,n=e==0?(\
r,i,l,a,u,d)=>{r.arcTo(i,l,a,u,d)}:(r,i,l,a,u,d)=>{r.arcTo(l,i,u,a,d)},o=e==\
0?(r,i,l,a,u)=>{r.rect(i,l,a,u)}:(r,i,l,a,u)=>{r.rect(l,i,u,a)};return(r,i,l\
,a,u,d=0,f=0)=>{d==0&&f==0?o(r,i,l,a,u):(d=pn(d,a/2,u/2),f=pn(f,a/2,u/2),t(r\
,i+d,l),n(r,i+a,l,i+a,l+u,d),n(r,i+a,l+u,i,l+u,f),n(r,i,l+u,i,l,f),n(r,i,l,i\
+a,l,d),r.closePath())}}var Is=(e,t,n)=>{e.moveTo(t,n)},qs=(e,t,n)=>{e.moveT\
o(n,t)},dr=(e,t,n)=>{e.lineTo(t,n)},fr=(e,t,n)=>{e.lineTo(n,t)},Hs=Ld(0),Fl=\
Ld(1),Nd=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},Dd=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,\
i)},Ad=(e,t,n,o,r,i,l)=>{e.bezierCurveTo(t,n,o,r,i,l)},jd=(e,t,n,o,r,i,l)=>{\
e.bezierCurveTo(n,t,r,o,l,i)};function $d(e){return(t,n,o,r,i)=>xo(t,n,(l,a,\
u,d,f,p,b,y,k,C,M)=>{let{pxRound:L,points:_}=l,A,R;d.ori==0?(A=Is,R=Nd):(A=q\
s,R=Dd);let X=De(_.width*ke,3),V=(_.size-_.width)/2*ke,ie=De(V*2,3),U=new Pa\
th2D,le=new Path2D,{left:K,top:D,width:Y,height:$}=t.bbox;Hs(le,K-ie,D-ie,Y+\
ie*2,$+ie*2);let ee=B=>{if(u[B]!=null){let pe=L(p(a[B],d,C,y)),Q=L(b(u[B],f,\
M,k));A(U,pe+V,Q),R(U,pe,Q,V,0,Ls*2)}};if(i)i.forEach(ee);else for(let B=o;B\
<=r;B++)ee(B);return{stroke:X>0?U:null,fill:U,clip:le,flags:ur|kl}})}functio\
n Ed(e){return(t,n,o,r,i,l)=>{o!=r&&(i!=o&&l!=o&&e(t,n,o),i!=r&&l!=r&&e(t,n,\
r),e(t,n,l))}}var Xg=Ed(dr),eh=Ed(fr);function Vd(e){let t=we(e?.alignGaps,0\
);return(n,o,r,i)=>xo(n,o,(l,a,u,d,f,p,b,y,k,C,M)=>{[r,i]=js(u,r,i);let L=l.\
pxRound,_=$=>L(p($,d,C,y)),A=$=>L(b($,f,M,k)),R,X;d.ori==0?(R=dr,X=Xg):(R=fr\
,X=eh);let V=d.dir*(d.ori==0?1:-1),ie={stroke:new Path2D,fill:null,clip:null\
,band:null,gaps:null,flags:ur},U=ie.stroke,le=!1;if(i-r>=C*4){let $=z=>n.pos\
ToVal(z,d.key,!0),ee=null,B=null,pe,Q,Lt,Fe=_(a[V==1?r:i]),ye=_(a[r]),Ce=_(a\
[i]),ce=$(V==1?ye+1:Ce-1);for(let z=V==1?r:i;z>=r&&z<=i;z+=V){let et=a[z],Ie\
=(V==1?et<ce:et>ce)?Fe:_(et),Se=u[z];Ie==Fe?Se!=null?(Q=Se,ee==null?(R(U,Ie,\
A(Q)),pe=ee=B=Q):Q<ee?ee=Q:Q>B&&(B=Q)):Se===null&&(le=!0):(ee!=null&&X(U,Fe,\
A(ee),A(B),A(pe),A(Q)),Se!=null?(Q=Se,R(U,Ie,A(Q)),ee=B=pe=Q):(ee=B=null,Se=\
==null&&(le=!0)),Fe=Ie,ce=$(Fe+V))}ee!=null&&ee!=B&&Lt!=Fe&&X(U,Fe,A(ee),A(B\
),A(pe),A(Q))}else for(let $=V==1?r:i;$>=r&&$<=i;$+=V){let ee=u[$];ee===null\
?le=!0:ee!=null&&R(U,_(a[$]),A(ee))}let[D,Y]=El(n,o);if(l.fill!=null||D!=0){\
let $=ie.fill=new Path2D(U),ee=l.fillTo(n,o,l.min,l.max,D),B=A(ee),pe=_(a[r]\
),Q=_(a[i]);V==-1&&([Q,pe]=[pe,Q]),R($,Q,B),R($,pe,B)}if(!l.spanGaps){let $=\
[];le&&$.push(...Vl(a,u,r,i,V,_,t)),ie.gaps=$=l.gaps(n,o,r,i,$),ie.clip=Fs($\
,d.ori,y,k,C,M)}return Y!=0&&(ie.band=Y==2?[jn(n,o,r,i,U,-1),jn(n,o,r,i,U,1)\
]:jn(n,o,r,i,U,Y)),ie})}function th(e){let t=we(e.align,1),n=we(e.ascDesc,!1\
),o=we(e.alignGaps,0),r=we(e.extend,!1);return(i,l,a,u)=>xo(i,l,(d,f,p,b,y,k\
,C,M,L,_,A)=>{[a,u]=js(p,a,u);let R=d.pxRound,{left:X,width:V}=i.bbox,ie=ye=\
>R(k(ye,b,_,M)),U=ye=>R(C(ye,y,A,L)),le=b.ori==0?dr:fr,K={stroke:new Path2D,\
fill:null,clip:null,band:null,gaps:null,flags:ur},D=K.stroke,Y=b.dir*(b.ori=\
=0?1:-1),$=U(p[Y==1?a:u]),ee=ie(f[Y==1?a:u]),B=ee,pe=ee;r&&t==-1&&(pe=X,le(D\
,pe,$)),le(D,ee,$);for(let ye=Y==1?a:u;ye>=a&&ye<=u;ye+=Y){let Ce=p[ye];if(C\
e==null)continue;let ce=ie(f[ye]),z=U(Ce);t==1?le(D,ce,$):le(D,B,z),le(D,ce,\
z),$=z,B=ce}let Q=B;r&&t==1&&(Q=X+V,le(D,Q,$));let[Lt,Fe]=El(i,l);if(d.fill!\
=null||Lt!=0){let ye=K.fill=new Path2D(D),Ce=d.fillTo(i,l,d.min,d.max,Lt),ce\
=U(Ce);le(ye,Q,ce),le(ye,pe,ce)}if(!d.spanGaps){let ye=[];ye.push(...Vl(f,p,\
a,u,Y,ie,o));let Ce=d.width*ke/2,ce=n||t==1?Ce:-Ce,z=n||t==-1?-Ce:Ce;ye.forE\
ach(et=>{et[0]+=ce,et[1]+=z}),K.gaps=ye=d.gaps(i,l,a,u,ye),K.clip=Fs(ye,b.or\
i,M,L,_,A)}return Fe!=0&&(K.band=Fe==2?[jn(i,l,a,u,D,-1),jn(i,l,a,u,D,1)]:jn\
(i,l,a,u,D,Fe)),K})}function Zc(e,t,n,o,r,i,l=Ne){if(e.length>1){let a=null;\
for(let u=0,d=1/0;u<e.length;u++)if(t[u]!==void 0){if(a!=null){let f=lt(e[u]\
-e[a]);f<d&&(d=f,l=lt(n(e[u],o,r,i)-n(e[a],o,r,i)))}a=u}}return l}function n\
h(e){e=e||Jr;let t=we(e.size,[.6,Ne,1]),n=e.align||0,o=e.gap||0,r=e.radius;r\
=r==null?[0,0]:typeof r=="number"?[r,0]:r;let i=me(r),l=1-t[0],a=we(t[1],Ne)\
,u=we(t[2],1),d=we(e.disp,Jr),f=we(e.each,y=>{}),{fill:p,stroke:b}=d;return(\
y,k,C,M)=>xo(y,k,(L,_,A,R,X,V,ie,U,le,K,D)=>{let Y=L.pxRound,$=n,ee=o*ke,B=a\
*ke,pe=u*ke,Q,Lt;R.ori==0?[Q,Lt]=i(y,k):[Lt,Q]=i(y,k);let Fe=R.dir*(R.ori==0\
?1:-1),ye=R.ori==0?Hs:Fl,Ce=R.ori==0?f:(F,Ae,tt,To,Xn,yn,eo)=>{f(F,Ae,tt,Xn,\
To,eo,yn)},ce=we(y.bands,Nl).find(F=>F.series[0]==k),z=ce!=null?ce.dir:0,et=\
L.fillTo(y,k,L.min,L.max,z),kt=Y(ie(et,X,D,le)),Ie,Se,rn,$t=K,ze=Y(L.width*k\
e),hn=!1,Cn=null,Bt=null,$n=null,Po=null;p!=null&&(ze==0||b!=null)&&(hn=!0,C\
n=p.values(y,k,C,M),Bt=new Map,new Set(Cn).forEach(F=>{F!=null&&Bt.set(F,new\
 Path2D)}),ze>0&&($n=b.values(y,k,C,M),Po=new Map,new Set($n).forEach(F=>{F!\
=null&&Po.set(F,new Path2D)})));let{x0:Mo,size:yr}=d;if(Mo!=null&&yr!=null){\
$=1,_=Mo.values(y,k,C,M),Mo.unit==2&&(_=_.map(tt=>y.posToVal(U+tt*K,R.key,!0\
)));let F=yr.values(y,k,C,M);yr.unit==2?Se=F[0]*K:Se=V(F[0],R,K,U)-V(0,R,K,U\
),$t=Zc(_,A,V,R,K,U,$t),rn=$t-Se+ee}else $t=Zc(_,A,V,R,K,U,$t),rn=$t*l+ee,Se\
=$t-rn;rn<1&&(rn=0),ze>=Se/2&&(ze=0),rn<5&&(Y=ld);let Yr=rn>0,Yn=$t-rn-(Yr?z\
e:0);Se=Y(wl(Yn,pe,B)),Ie=($==0?Se/2:$==Fe?0:Se)-$*Fe*(($==0?ee/2:0)+(Yr?ze/\
2:0));let St={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},C\
o=hn?null:new Path2D,Tn=null;if(ce!=null)Tn=y.data[ce.series[1]];else{let{y0\
:F,y1:Ae}=d;F!=null&&Ae!=null&&(A=Ae.values(y,k,C,M),Tn=F.values(y,k,C,M))}l\
et Zn=Q*Se,ae=Lt*Se;for(let F=Fe==1?C:M;F>=C&&F<=M;F+=Fe){let Ae=A[F];if(Ae=\
=null)continue;if(Tn!=null){let Nt=Tn[F]??0;if(Ae-Nt==0)continue;kt=ie(Nt,X,\
D,le)}let tt=R.distr!=2||d!=null?_[F]:F,To=V(tt,R,K,U),Xn=ie(we(Ae,et),X,D,l\
e),yn=Y(To-Ie),eo=Y(Ot(Xn,kt)),Et=Y(pn(Xn,kt)),Gt=eo-Et;if(Ae!=null){let Nt=\
Ae<0?ae:Zn,sn=Ae<0?Zn:ae;hn?(ze>0&&$n[F]!=null&&ye(Po.get($n[F]),yn,Et+Wt(ze\
/2),Se,Ot(0,Gt-ze),Nt,sn),Cn[F]!=null&&ye(Bt.get(Cn[F]),yn,Et+Wt(ze/2),Se,Ot\
(0,Gt-ze),Nt,sn)):ye(Co,yn,Et+Wt(ze/2),Se,Ot(0,Gt-ze),Nt,sn),Ce(y,k,F,yn-ze/\
2,Et,Se+ze,Gt)}}return ze>0?St.stroke=hn?Po:Co:hn||(St._fill=L.width==0?L._f\
ill:L._stroke??L._fill,St.width=0),St.fill=hn?Bt:Co,St})}function oh(e,t){le\
t n=we(t?.alignGaps,0);return(o,r,i,l)=>xo(o,r,(a,u,d,f,p,b,y,k,C,M,L)=>{[i,\
l]=js(d,i,l);let _=a.pxRound,A=Q=>_(b(Q,f,M,k)),R=Q=>_(y(Q,p,L,C)),X,V,ie;f.\
ori==0?(X=Is,ie=dr,V=Ad):(X=qs,ie=fr,V=jd);let U=f.dir*(f.ori==0?1:-1),le=A(\
u[U==1?i:l]),K=le,D=[],Y=[];for(let Q=U==1?i:l;Q>=i&&Q<=l;Q+=U)if(d[Q]!=null\
){let Fe=u[Q],ye=A(Fe);D.push(K=ye),Y.push(R(d[Q]))}let $={stroke:e(D,Y,X,ie\
,V,_),fill:null,clip:null,band:null,gaps:null,flags:ur},ee=$.stroke,[B,pe]=E\
l(o,r);if(a.fill!=null||B!=0){let Q=$.fill=new Path2D(ee),Lt=a.fillTo(o,r,a.\
min,a.max,B),Fe=R(Lt);ie(Q,K,Fe),ie(Q,le,Fe)}if(!a.spanGaps){let Q=[];Q.push\
(...Vl(u,d,i,l,U,A,n)),$.gaps=Q=a.gaps(o,r,i,l,Q),$.clip=Fs(Q,f.ori,k,C,M,L)\
}return pe!=0&&($.band=pe==2?[jn(o,r,i,l,ee,-1),jn(o,r,i,l,ee,1)]:jn(o,r,i,l\
,ee,pe)),$})}function rh(e){return oh(sh,e)}function sh(e,t,n,o,r,i){let l=e\
.length;if(l<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),l==2)o(a,e[1],\
t[1]);else{let u=Array(l),d=Array(l-1),f=Array(l-1),p=Array(l-1);for(let b=0\
;b<l-1;b++)f[b]=t[b+1]-t[b],p[b]=e[b+1]-e[b],d[b]=f[b]/p[b];u[0]=d[0];for(le\
t b=1;b<l-1;b++)d[b]===0||d[b-1]===0||d[b-1]>0!=d[b]>0?u[b]=0:(u[b]=3*(p[b-1\
]+p[b])/((2*p[b]+p[b-1])/d[b-1]+(p[b]+2*p[b-1])/d[b]),isFinite(u[b])||(u[b]=\
0));u[l-1]=d[l-2];for(let b=0;b<l-1;b++)r(a,e[b]+p[b]/3,t[b]+u[b]*p[b]/3,e[b\
+1]-p[b]/3,t[b+1]-u[b+1]*p[b]/3,e[b+1],t[b+1])}return a}var Sl=new Set;funct\
ion Xc(){for(let e of Sl)e.syncRect(!0)}cr&&(wo(Fp,sr,Xc),wo(Ip,sr,Xc,!0),wo\
(Ns,sr,()=>{_t.pxRatio=ke}));var ih=Vd(),lh=$d();function ed(e,t,n,o){return\
(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((i,l)=>Pl(i\
,l,t,n))}function ah(e,t){return e.map((n,o)=>o==0?{}:Xe({},t,n))}function P\
l(e,t,n,o){return Xe({},t==0?n:o,e)}function Fd(e,t,n){return t==null?lr:[t,\
n]}var uh=Fd;function ch(e,t,n){return t==null?lr:Ds(t,n,Ol,!0)}function Id(\
e,t,n,o){return t==null?lr:$s(t,n,e.scales[o].log,!1)}var dh=Id;function qd(\
e,t,n,o){return t==null?lr:Rl(t,n,e.scales[o].log,!1)}var fh=qd;function mh(\
e,t,n,o,r){let i=Ot(Nc(e),Nc(t)),l=t-e,a=mn(r/o*l,n);do{let u=n[a],d=o*u/l;i\
f(d>=r&&i+(u<5?Un.get(u):0)<=17)return[u,d]}while(++a<n.length);return[0,0]}\
function td(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=it((n=+r)*ke)\
)+"px"),[e,t,n]}function ph(e){e.show&&[e.font,e.labelFont].forEach(t=>{let \
n=De(t[2]*ke,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function _t(e\
,t,n){let o={mode:we(e.mode,1)},r=o.mode;function i(c,m,g,h){let v=m.valToPc\
t(c);return h+g*(m.dir==-1?1-v:v)}function l(c,m,g,h){let v=m.valToPct(c);re\
turn h+g*(m.dir==-1?v:1-v)}function a(c,m,g,h){return m.ori==0?i(c,m,g,h):l(\
c,m,g,h)}o.valToPosH=i,o.valToPosV=l;let u=!1;o.status=0;let d=o.root=nn(_p)\
;if(e.id!=null&&(d.id=e.id),zt(d,e.class),e.title){let c=nn(Sp,d);c.textCont\
ent=e.title}let f=fn("canvas"),p=o.ctx=f.getContext("2d"),b=nn(Pp,d);wo("cli\
ck",b,c=>{c.target===k&&(je!=Fo||qe!=Io)&&yt.click(o,c)},!0);let y=o.under=n\
n(Mp,b);b.appendChild(f);let k=o.over=nn(Cp,b);e=ar(e);let C=+we(e.pxAlign,1\
),M=Yc(C);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let L=e.m\
s||.001,_=o.series=r==1?ed(e.series||[],zc,Uc,!1):ah(e.series||[null],Gc),A=\
o.axes=ed(e.axes||[],Jc,Qc,!0),R=o.scales={},X=o.bands=e.bands||[];X.forEach\
(c=>{c.fill=me(c.fill||null),c.dir=we(c.dir,-1)});let V=r==2?_[1].facets[0].\
scale:_[0].scale,ie={axes:mm,series:am},U=(e.drawOrder||["axes","series"]).m\
ap(c=>ie[c]);function le(c){let m=c.distr==3?g=>An(g>0?g:c.clamp(o,g,c.min,c\
.max,c.key)):c.distr==4?g=>fl(g,c.asinh):c.distr==100?g=>c.fwd(g):g=>g;retur\
n g=>{let h=m(g),{_min:v,_max:w}=c,P=w-v;return(h-v)/P}}function K(c){let m=\
R[c];if(m==null){let g=(e.scales||Jr)[c]||Jr;if(g.from!=null){K(g.from);let \
h=Xe({},R[g.from],g,{key:c});h.valToPct=le(h),R[c]=h}else{m=R[c]=Xe({},c==V?\
Rd:Kg,g),m.key=c;let h=m.time,v=m.range,w=Gn(v);if((c!=V||r==2&&!h)&&(w&&(v[\
0]==null||v[1]==null)&&(v={min:v[0]==null?Rc:{mode:1,hard:v[0],soft:v[0]},ma\
x:v[1]==null?Rc:{mode:1,hard:v[1],soft:v[1]}},w=!1),!w&&Vs(v))){let P=v;v=(O\
,N,j)=>N==null?lr:Ds(N,j,P)}m.range=me(v||(h?uh:c==V?m.distr==3?dh:m.distr==\
4?fh:Fd:m.distr==3?Id:m.distr==4?qd:ch)),m.auto=me(w?!1:m.auto),m.clamp=me(m\
.clamp||Ug),m._min=m._max=null,m.valToPct=le(m)}}}K("x"),K("y"),r==1&&_.forE\
ach(c=>{K(c.scale)}),A.forEach(c=>{K(c.scale)});for(let c in e.scales)K(c);l\
et D=R[V],Y=D.distr,$,ee;D.ori==0?(zt(d,xp),$=i,ee=l):(zt(d,kp),$=l,ee=i);le\
t B={};for(let c in R){let m=R[c];(m.min!=null||m.max!=null)&&(B[c]={min:m.m\
in,max:m.max},m.min=m.max=null)}let pe=e.tzDate||(c=>new Date(it(c/L))),Q=e.\
fmtDate||Dl,Lt=L==1?xg(pe):Pg(pe),Fe=Ic(pe,Fc(L==1?_g:Sg,Q)),ye=Hc(pe,qc(Cg,\
Q)),Ce=[],ce=o.legend=Xe({},Og,e.legend),z=o.cursor=Xe({},$g,{drag:{y:r==2}}\
,e.cursor),et=ce.show,kt=z.show,Ie=ce.markers;ce.idxs=Ce,Ie.width=me(Ie.widt\
h),Ie.dash=me(Ie.dash),Ie.stroke=me(Ie.stroke),Ie.fill=me(Ie.fill);let Se,rn\
,$t,ze=[],hn=[],Cn,Bt=!1,$n={};if(ce.live){let c=_[1]?_[1].values:null;Bt=c!\
=null,Cn=Bt?c(o,1,0):{_:0};for(let m in Cn)$n[m]=Cl}if(et)if(Se=fn("table",D\
p,d),$t=fn("tbody",null,Se),ce.mount(o,Se),Bt){rn=fn("thead",null,Se,$t);let\
 c=fn("tr",null,rn);fn("th",null,c);for(var Po in Cn)fn("th",hc,c).textConte\
nt=Po}else zt(Se,jp),ce.live&&zt(Se,Ap);let Mo={show:!0},yr={show:!1};functi\
on Yr(c,m){if(m==0&&(Bt||!ce.live||r==2))return lr;let g=[],h=fn("tr",$p,$t,\
$t.childNodes[m]);zt(h,c.class),c.show||zt(h,vo);let v=fn("th",null,h);if(Ie\
.show){let O=nn(Ep,v);if(m>0){let N=Ie.width(o,m);N&&(O.style.border=N+"px "\
+Ie.dash(o,m)+" "+Ie.stroke(o,m)),O.style.background=Ie.fill(o,m)}}let w=nn(\
hc,v);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.\
label,m>0&&(Ie.show||(w.style.color=c.width>0?Ie.stroke(o,m):Ie.fill(o,m)),S\
t("click",v,O=>{if(z._lock)return;no(O);let N=_.indexOf(c);if((O.ctrlKey||O.\
metaKey)!=ce.isolate){let j=_.some((E,q)=>q>0&&q!=N&&E.show);_.forEach((E,q)\
=>{q>0&&vn(q,j?q==N?Mo:yr:Mo,!0,Ke.setSeries)})}else vn(N,{show:!c.show},!0,\
Ke.setSeries)},!1),Oo&&St(wc,v,O=>{z._lock||(no(O),vn(_.indexOf(c),Ho,!0,Ke.\
setSeries))},!1));for(var P in Cn){let O=fn("td",Vp,h);O.textContent="--",g.\
push(O)}return[h,g]}let Yn=new Map;function St(c,m,g,h=!0){let v=Yn.get(m)||\
{},w=z.bind[c](o,m,g,h);w&&(wo(c,m,v[c]=w),Yn.set(m,v))}function Co(c,m,g){l\
et h=Yn.get(m)||{};for(let v in h)(c==null||v==c)&&(vl(v,m,h[v]),delete h[v]\
);c==null&&Yn.delete(m)}let Tn=0,Zn=0,ae=0,F=0,Ae=0,tt=0,To=Ae,Xn=tt,yn=ae,e\
o=F,Et=0,Gt=0,Nt=0,sn=0;o.bbox={};let mi=!1,Zr=!1,Ro=!1,to=!1,Xr=!1,Ut=!1;fu\
nction pi(c,m,g){(g||c!=o.width||m!=o.height)&&aa(c,m),jo(!1),Ro=!0,Zr=!0,$o\
()}function aa(c,m){o.width=Tn=ae=c,o.height=Zn=F=m,Ae=tt=0,tm(),nm();let g=\
o.bbox;Et=g.left=yo(Ae*ke,.5),Gt=g.top=yo(tt*ke,.5),Nt=g.width=yo(ae*ke,.5),\
sn=g.height=yo(F*ke,.5)}let Zf=3;function Xf(){let c=!1,m=0;for(;!c;){m++;le\
t g=dm(m),h=fm(m);c=m==Zf||g&&h,c||(aa(o.width,o.height),Zr=!0)}}function em\
({width:c,height:m}){pi(c,m)}o.setSize=em;function tm(){let c=!1,m=!1,g=!1,h\
=!1;A.forEach((v,w)=>{if(v.show&&v._show){let{side:P,_size:O}=v,N=P%2,j=v.la\
bel!=null?v.labelSize:0,E=O+j;E>0&&(N?(ae-=E,P==3?(Ae+=E,h=!0):g=!0):(F-=E,P\
==0?(tt+=E,c=!0):m=!0))}}),oo[0]=c,oo[1]=g,oo[2]=m,oo[3]=h,ae-=En[1]+En[3],A\
e+=En[3],F-=En[2]+En[0],tt+=En[0]}function nm(){let c=Ae+ae,m=tt+F,g=Ae,h=tt\
;function v(w,P){switch(w){case 1:return c+=P,c-P;case 2:return m+=P,m-P;cas\
e 3:return g-=P,g+P;case 0:return h-=P,h+P}}A.forEach((w,P)=>{if(w.show&&w._\
show){let O=w.side;w._pos=v(O,w._size),w.label!=null&&(w._lpos=v(O,w.labelSi\
ze))}})}if(z.dataIdx==null){let c=z.hover,m=c.skip=new Set(c.skip??[]);m.add\
(void 0);let g=c.prox=me(c.prox),h=c.bias??=0;z.dataIdx=(v,w,P,O)=>{if(w==0)\
return P;let N=P,j=g(v,w,P,O)??Ne,E=j>=0&&j<Ne,q=D.ori==0?ae:F,se=z.left,_e=\
t[0],be=t[w];if(m.has(be[P])){N=null;let de=null,Z=null,W;if(h==0||h==-1)for\
(W=P;de==null&&W-- >0;)m.has(be[W])||(de=W);if(h==0||h==1)for(W=P;Z==null&&W\
++<be.length;)m.has(be[W])||(Z=W);if(de!=null||Z!=null)if(E){let Ee=de==null\
?-1/0:$(_e[de],D,q,0),Qe=Z==null?1/0:$(_e[Z],D,q,0),mt=se-Ee,Te=Qe-se;mt<=Te\
?mt<=j&&(N=de):Te<=j&&(N=Z)}else N=Z==null?de:de==null?Z:P-de<=Z-P?de:Z}else\
 E&&lt(se-$(_e[P],D,q,0))>j&&(N=null);return N}}let no=c=>{z.event=c};z.idxs\
=Ce,z._lock=!1;let xt=z.points;xt.show=me(xt.show),xt.size=me(xt.size),xt.st\
roke=me(xt.stroke),xt.width=me(xt.width),xt.fill=me(xt.fill);let bn=o.focus=\
Xe({},e.focus||{alpha:.3},z.focus),Oo=bn.prox>=0,Lo=Oo&&xt.one,Kt=[],No=[],D\
o=[];function ua(c,m){let g=xt.show(o,m);if(g instanceof HTMLElement)return \
zt(g,Np),zt(g,c.class),Sn(g,-10,-10,ae,F),k.insertBefore(g,Kt[m]),g}function\
 ca(c,m){if(r==1||m>0){let g=r==1&&R[c.scale].time,h=c.value;c.value=g?jc(h)\
?Hc(pe,qc(h,Q)):h||ye:h||Qg,c.label=c.label||(g?Vg:Eg)}if(Lo||m>0){c.width=c\
.width==null?1:c.width,c.paths=c.paths||ih||Kp,c.fillTo=me(c.fillTo||Yg),c.p\
xAlign=+we(c.pxAlign,C),c.pxRound=Yc(c.pxAlign),c.stroke=me(c.stroke||null),\
c.fill=me(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let g=Bg(Ot\
(1,c.width),1),h=c.points=Xe({},{size:g,width:Ot(1,g*.2),stroke:c.stroke,spa\
ce:g*2,paths:lh,_stroke:null,_fill:null},c.points);h.show=me(h.show),h.filte\
r=me(h.filter),h.fill=me(h.fill),h.stroke=me(h.stroke),h.paths=me(h.paths),h\
.pxAlign=c.pxAlign}if(et){let g=Yr(c,m);ze.splice(m,0,g[0]),hn.splice(m,0,g[\
1]),ce.values.push(null)}if(kt){Ce.splice(m,0,null);let g=null;Lo?m==0&&(g=u\
a(c,m)):m>0&&(g=ua(c,m)),Kt.splice(m,0,g),No.splice(m,0,0),Do.splice(m,0,0)}\
ft("addSeries",m)}function om(c,m){m=m??_.length,c=r==1?Pl(c,m,zc,Uc):Pl(c,m\
,{},Gc),_.splice(m,0,c),ca(_[m],m)}o.addSeries=om;function rm(c){if(_.splice\
(c,1),et){ce.values.splice(c,1),hn.splice(c,1);let m=ze.splice(c,1)[0];Co(nu\
ll,m.firstChild),m.remove()}kt&&(Ce.splice(c,1),Kt.splice(c,1)[0].remove(),N\
o.splice(c,1),Do.splice(c,1)),ft("delSeries",c)}o.delSeries=rm;let oo=[!1,!1\
,!1,!1];function sm(c,m){if(c._show=c.show,c.show){let g=c.side%2,h=R[c.scal\
e];h==null&&(c.scale=g?_[1].scale:V,h=R[c.scale]);let v=h.time;c.size=me(c.s\
ize),c.space=me(c.space),c.rotate=me(c.rotate),Gn(c.incrs)&&c.incrs.forEach(\
P=>{!Un.has(P)&&Un.set(P,cd(P))}),c.incrs=me(c.incrs||(h.distr==2?bg:v?L==1?\
wg:kg:bo)),c.splits=me(c.splits||(v&&h.distr==1?Lt:h.distr==3?_l:h.distr==4?\
qg:Ig)),c.stroke=me(c.stroke),c.grid.stroke=me(c.grid.stroke),c.ticks.stroke\
=me(c.ticks.stroke),c.border.stroke=me(c.border.stroke);let w=c.values;c.val\
ues=Gn(w)&&!Gn(w[0])?me(w):v?Gn(w)?Ic(pe,Fc(w,Q)):jc(w)?Mg(pe,w):w||Fe:w||Fg\
,c.filter=me(c.filter||(h.distr>=3&&h.log==10?zg:h.distr==3&&h.log==2?Wg:ad)\
),c.font=td(c.font),c.labelFont=td(c.labelFont),c._size=c.size(o,null,m,0),c\
._space=c._rotate=c._incrs=c._found=c._splits=c._values=null,c._size>0&&(oo[\
m]=!0,c._el=nn(Tp,b))}}function br(c,m,g,h){let[v,w,P,O]=g,N=m%2,j=0;return \
N==0&&(O||w)&&(j=m==0&&!v||m==2&&!P?it(Jc.size/3):0),N==1&&(v||P)&&(j=m==1&&\
!w||m==3&&!O?it(Qc.size/2):0),j}let da=o.padding=(e.padding||[br,br,br,br]).\
map(c=>me(we(c,br))),En=o._padding=da.map((c,m)=>c(o,m,oo,0)),ht,at=null,ut=\
null,es=r==1?_[0].idxs:null,ln=null,vr=!1;function fa(c,m){if(t=c??[],o.data\
=o._data=t,r==2){ht=0;for(let g=1;g<_.length;g++)ht+=t[g][0].length}else{t.l\
ength==0&&(o.data=o._data=t=[[]]),ln=t[0],ht=ln.length;let g=t;if(Y==2){g=t.\
slice();let h=g[0]=Array(ht);for(let v=0;v<ht;v++)h[v]=v}o._data=t=g}if(jo(!\
0),ft("setData"),Y==2&&(Ro=!0),m!==!1){let g=D;g.auto(o,vr)?gi():Fn(V,g.min,\
g.max),to=to||z.left>=0,Ut=!0,$o()}}o.setData=fa;function gi(){vr=!0;let c,m\
;r==1&&(ht>0?(at=es[0]=0,ut=es[1]=ht-1,c=t[0][at],m=t[0][ut],Y==2?(c=at,m=ut\
):c==m&&(Y==3?[c,m]=$s(c,c,D.log,!1):Y==4?[c,m]=Rl(c,c,D.log,!1):D.time?m=c+\
it(86400/L):[c,m]=Ds(c,m,Ol,!0))):(at=es[0]=c=null,ut=es[1]=m=null)),Fn(V,c,\
m)}let ts,Ao,hi,yi,bi,vi,wi,_i,xi,Dt;function ma(c,m,g,h,v,w){c??=bc,g??=Nl,\
h??="butt",v??=bc,w??="round",c!=ts&&(p.strokeStyle=ts=c),v!=Ao&&(p.fillStyl\
e=Ao=v),m!=hi&&(p.lineWidth=hi=m),w!=bi&&(p.lineJoin=bi=w),h!=vi&&(p.lineCap\
=vi=h),g!=yi&&p.setLineDash(yi=g)}function pa(c,m,g,h){m!=Ao&&(p.fillStyle=A\
o=m),c!=wi&&(p.font=wi=c),g!=_i&&(p.textAlign=_i=g),h!=xi&&(p.textBaseline=x\
i=h)}function ki(c,m,g,h,v=0){if(h.length>0&&c.auto(o,vr)&&(m==null||m.min==\
null)){let w=we(at,0),P=we(ut,h.length-1),O=g.min==null?zp(h,w,P,v,c.distr==\
3):[g.min,g.max];c.min=pn(c.min,g.min=O[0]),c.max=Ot(c.max,g.max=O[1])}}let \
ga={min:null,max:null};function im(){for(let h in R){let v=R[h];B[h]==null&&\
(v.min==null||B[V]!=null&&v.auto(o,vr))&&(B[h]=ga)}for(let h in R){let v=R[h\
];B[h]==null&&v.from!=null&&B[v.from]!=null&&(B[h]=ga)}B[V]!=null&&jo(!0);le\
t c={};for(let h in B){let v=B[h];if(v!=null){let w=c[h]=ar(R[h],Xp);if(v.mi\
n!=null)Xe(w,v);else if(h!=V||r==2)if(ht==0&&w.from==null){let P=w.range(o,n\
ull,null,h);w.min=P[0],w.max=P[1]}else w.min=Ne,w.max=-Ne}}if(ht>0){_.forEac\
h((h,v)=>{if(r==1){let w=h.scale,P=B[w];if(P==null)return;let O=c[w];if(v==0\
){let N=O.range(o,O.min,O.max,w);O.min=N[0],O.max=N[1],at=mn(O.min,t[0]),ut=\
mn(O.max,t[0]),ut-at>1&&(t[0][at]<O.min&&at++,t[0][ut]>O.max&&ut--),h.min=ln\
[at],h.max=ln[ut]}else h.show&&h.auto&&ki(O,P,h,t[v],h.sorted);h.idxs[0]=at,\
h.idxs[1]=ut}else if(v>0&&h.show&&h.auto){let[w,P]=h.facets,O=w.scale,N=P.sc\
ale,[j,E]=t[v],q=c[O],se=c[N];q!=null&&ki(q,B[O],w,j,w.sorted),se!=null&&ki(\
se,B[N],P,E,P.sorted),h.min=P.min,h.max=P.max}});for(let h in c){let v=c[h],\
w=B[h];if(v.from==null&&(w==null||w.min==null)){let P=v.range(o,v.min==Ne?nu\
ll:v.min,v.max==-Ne?null:v.max,h);v.min=P[0],v.max=P[1]}}}for(let h in c){le\
t v=c[h];if(v.from!=null){let w=c[v.from];if(w.min==null)v.min=v.max=null;el\
se{let P=v.range(o,w.min,w.max,h);v.min=P[0],v.max=P[1]}}}let m={},g=!1;for(\
let h in c){let v=c[h],w=R[h];if(w.min!=v.min||w.max!=v.max){w.min=v.min,w.m\
ax=v.max;let P=w.distr;w._min=P==3?An(w.min):P==4?fl(w.min,w.asinh):P==100?w\
.fwd(w.min):w.min,w._max=P==3?An(w.max):P==4?fl(w.max,w.asinh):P==100?w.fwd(\
w.max):w.max,m[h]=g=!0}}if(g){_.forEach((h,v)=>{r==2?v>0&&m.y&&(h._paths=nul\
l):m[h.scale]&&(h._paths=null)});for(let h in m)Ro=!0,ft("setScale",h);kt&&z\
.left>=0&&(to=Ut=!0)}for(let h in B)B[h]=null}function lm(c){let m=wl(at-1,0\
,ht-1),g=wl(ut+1,0,ht-1);for(;c[m]==null&&m>0;)m--;for(;c[g]==null&&g<ht-1;)\
g++;return[m,g]}function am(){if(ht>0){let c=_.some(m=>m._focus)&&Dt!=bn.alp\
ha;c&&(p.globalAlpha=Dt=bn.alpha),_.forEach((m,g)=>{if(g>0&&m.show&&(ha(g,!1\
),ha(g,!0),m._paths==null)){let h=Dt;Dt!=m.alpha&&(p.globalAlpha=Dt=m.alpha)\
;let v=r==2?[0,t[g][0].length-1]:lm(t[g]);m._paths=m.paths(o,g,v[0],v[1]),Dt\
!=h&&(p.globalAlpha=Dt=h)}}),_.forEach((m,g)=>{if(g>0&&m.show){let h=Dt;Dt!=\
m.alpha&&(p.globalAlpha=Dt=m.alpha),m._paths!=null&&ya(g,!1);{let v=m._paths\
!=null?m._paths.gaps:null,w=m.points.show(o,g,at,ut,v),P=m.points.filter(o,g\
,w,v);(w||P)&&(m.points._paths=m.points.paths(o,g,at,ut,P),ya(g,!0))}Dt!=h&&\
(p.globalAlpha=Dt=h),ft("drawSeries",g)}}),c&&(p.globalAlpha=Dt=1)}}function\
 ha(c,m){let g=m?_[c].points:_[c];g._stroke=g.stroke(o,c),g._fill=g.fill(o,c\
)}function ya(c,m){let g=m?_[c].points:_[c],{stroke:h,fill:v,clip:w,flags:P,\
_stroke:O=g._stroke,_fill:N=g._fill,_width:j=g.width}=g._paths;j=De(j*ke,3);\
let E=null,q=j%2/2;m&&N==null&&(N=j>0?"#fff":O);let se=g.pxAlign==1&&q>0;if(\
se&&p.translate(q,q),!m){let _e=Et-j/2,be=Gt-j/2,de=Nt+j,Z=sn+j;E=new Path2D\
,E.rect(_e,be,de,Z)}m?Si(O,j,g.dash,g.cap,N,h,v,P,w):um(c,O,j,g.dash,g.cap,N\
,h,v,P,E,w),se&&p.translate(-q,-q)}function um(c,m,g,h,v,w,P,O,N,j,E){let q=\
!1;N!=0&&X.forEach((se,_e)=>{if(se.series[0]==c){let be=_[se.series[1]],de=t\
[se.series[1]],Z=(be._paths||Jr).band;Gn(Z)&&(Z=se.dir==1?Z[0]:Z[1]);let W,E\
e=null;be.show&&Z&&Qp(de,at,ut)?(Ee=se.fill(o,_e)||w,W=be._paths.clip):Z=nul\
l,Si(m,g,h,v,Ee,P,O,N,j,E,W,Z),q=!0}}),q||Si(m,g,h,v,w,P,O,N,j,E)}let ba=ur|\
kl;function Si(c,m,g,h,v,w,P,O,N,j,E,q){ma(c,m,g,h,v),(N||j||q)&&(p.save(),N\
&&p.clip(N),j&&p.clip(j)),q?(O&ba)==ba?(p.clip(q),E&&p.clip(E),os(v,P),ns(c,\
w,m)):O&kl?(os(v,P),p.clip(q),ns(c,w,m)):O&ur&&(p.save(),p.clip(q),E&&p.clip\
(E),os(v,P),p.restore(),ns(c,w,m)):(os(v,P),ns(c,w,m)),(N||j||q)&&p.restore(\
)}function ns(c,m,g){g>0&&(m instanceof Map?m.forEach((h,v)=>{p.strokeStyle=\
ts=v,p.stroke(h)}):m!=null&&c&&p.stroke(m))}function os(c,m){m instanceof Ma\
p?m.forEach((g,h)=>{p.fillStyle=Ao=h,p.fill(g)}):m!=null&&c&&p.fill(m)}funct\
ion cm(c,m,g,h){let v=A[c],w;if(h<=0)w=[0,0];else{let P=v._space=v.space(o,c\
,m,g,h),O=v._incrs=v.incrs(o,c,m,g,h,P);w=mh(m,g,O,h,P)}return v._found=w}fu\
nction Pi(c,m,g,h,v,w,P,O,N,j){let E=P%2/2;C==1&&p.translate(E,E),ma(O,P,N,j\
,O),p.beginPath();let q,se,_e,be,de=v+(h==0||h==3?-w:w);g==0?(se=v,be=de):(q\
=v,_e=de);for(let Z=0;Z<c.length;Z++)m[Z]!=null&&(g==0?q=_e=c[Z]:se=be=c[Z],\
p.moveTo(q,se),p.lineTo(_e,be));p.stroke(),C==1&&p.translate(-E,-E)}function\
 dm(c){let m=!0;return A.forEach((g,h)=>{if(!g.show)return;let v=R[g.scale];\
if(v.min==null){g._show&&(m=!1,g._show=!1,jo(!1));return}else g._show||(m=!1\
,g._show=!0,jo(!1));let w=g.side,P=w%2,{min:O,max:N}=v,[j,E]=cm(h,O,N,P==0?a\
e:F);if(E==0)return;let q=v.distr==2,se=g._splits=g.splits(o,h,O,N,j,E,q),_e\
=v.distr==2?se.map(W=>ln[W]):se,be=v.distr==2?ln[se[1]]-ln[se[0]]:j,de=g._va\
lues=g.values(o,g.filter(o,_e,h,E,be),h,E,be);g._rotate=w==2?g.rotate(o,de,h\
,E):0;let Z=g._size;g._size=on(g.size(o,de,h,c)),Z!=null&&g._size!=Z&&(m=!1)\
}),m}function fm(c){let m=!0;return da.forEach((g,h)=>{let v=g(o,h,oo,c);v!=\
En[h]&&(m=!1),En[h]=v}),m}function mm(){for(let c=0;c<A.length;c++){let m=A[\
c];if(!m.show||!m._show)continue;let g=m.side,h=g%2,v,w,P=m.stroke(o,c),O=g=\
=0||g==3?-1:1,[N,j]=m._found;if(m.label!=null){let Mt=m.labelGap*O,It=it((m.\
_lpos+Mt)*ke);pa(m.labelFont[0],P,"center",g==2?"top":yc),p.save(),h==1?(v=w\
=0,p.translate(It,it(Gt+sn/2)),p.rotate((g==3?-Ls:Ls)/2)):(v=it(Et+Nt/2),w=I\
t);let io=id(m.label)?m.label(o,c,N,j):m.label;p.fillText(io,v,w),p.restore(\
)}if(j==0)continue;let E=R[m.scale],q=h==0?Nt:sn,se=h==0?Et:Gt,_e=m._splits,\
be=E.distr==2?_e.map(Mt=>ln[Mt]):_e,de=E.distr==2?ln[_e[1]]-ln[_e[0]]:N,Z=m.\
ticks,W=m.border,Ee=Z.show?Z.size:0,Qe=it(Ee*ke),mt=it((m.alignTo==2?m._size\
-Ee-m.gap:m.gap)*ke),Te=m._rotate*-Ls/180,Be=M(m._pos*ke),Vt=(Qe+mt)*O,Pt=Be\
+Vt;w=h==0?Pt:0,v=h==1?Pt:0;let Yt=m.font[0],an=m.align==1?or:m.align==2?ul:\
Te>0?or:Te<0?ul:h==0?"center":g==3?ul:or,_n=Te||h==1?"middle":g==2?"top":yc;\
pa(Yt,P,an,_n);let Ft=m.font[1]*m.lineGap,Zt=_e.map(Mt=>M(a(Mt,E,q,se))),un=\
m._values;for(let Mt=0;Mt<un.length;Mt++){let It=un[Mt];if(It!=null){h==0?v=\
Zt[Mt]:w=Zt[Mt],It=""+It;let io=It.indexOf(\`
\`)==-1?[It]:It.split(/\\n/gm);for(let Ct=0;Ct<io.length;Ct++){let Ea=io[Ct]\
;Te?(p.save(),p.translate(v,w+Ct*Ft),p.rotate(Te),p.fillText(Ea,0,0),p.resto\
re()):p.fillText(Ea,v,w+Ct*Ft)}}}Z.show&&Pi(Zt,Z.filter(o,be,c,j,de),h,g,Be,\
Qe,De(Z.width*ke,3),Z.stroke(o,c),Z.dash,Z.cap);let xn=m.grid;xn.show&&Pi(Zt\
,xn.filter(o,be,c,j,de),h,h==0?2:1,h==0?Gt:Et,h==0?sn:Nt,De(xn.width*ke,3),x\
n.stroke(o,c),xn.dash,xn.cap),W.show&&Pi([Be],[1],h==0?1:0,h==0?1:2,h==1?Gt:\
Et,h==1?sn:Nt,De(W.width*ke,3),W.stroke(o,c),W.dash,W.cap)}ft("drawAxes")}fu\
nction jo(c){_.forEach((m,g)=>{g>0&&(m._paths=null,c&&(r==1?(m.min=null,m.ma\
x=null):m.facets.forEach(h=>{h.min=null,h.max=null})))})}let rs=!1,Mi=!1,wr=\
[];function pm(){Mi=!1;for(let c=0;c<wr.length;c++)ft(...wr[c]);wr.length=0}\
function $o(){rs||(ig(va),rs=!0)}function gm(c,m=!1){rs=!0,Mi=m,c(o),va(),m&\
&wr.length>0&&queueMicrotask(pm)}o.batch=gm;function va(){if(mi&&(im(),mi=!1\
),Ro&&(Xf(),Ro=!1),Zr){if(Ve(y,or,Ae),Ve(y,"top",tt),Ve(y,Fr,ae),Ve(y,Ir,F),\
Ve(k,or,Ae),Ve(k,"top",tt),Ve(k,Fr,ae),Ve(k,Ir,F),Ve(b,Fr,Tn),Ve(b,Ir,Zn),f.\
width=it(Tn*ke),f.height=it(Zn*ke),A.forEach(({_el:c,_show:m,_size:g,_pos:h,\
side:v})=>{if(c!=null)if(m){let w=v===3||v===0?g:0,P=v%2==1;Ve(c,P?"left":"t\
op",h-w),Ve(c,P?"width":"height",g),Ve(c,P?"top":"left",P?tt:Ae),Ve(c,P?"hei\
ght":"width",P?F:ae),bl(c,vo)}else zt(c,vo)}),ts=Ao=hi=bi=vi=wi=_i=xi=yi=nul\
l,Dt=1,kr(!0),Ae!=To||tt!=Xn||ae!=yn||F!=eo){jo(!1);let c=ae/yn,m=F/eo;if(kt\
&&!to&&z.left>=0){z.left*=c,z.top*=m,Eo&&Sn(Eo,it(z.left),0,ae,F),Vo&&Sn(Vo,\
0,it(z.top),ae,F);for(let g=0;g<Kt.length;g++){let h=Kt[g];h!=null&&(No[g]*=\
c,Do[g]*=m,Sn(h,on(No[g]),on(Do[g]),ae,F))}}if($e.show&&!Xr&&$e.left>=0&&$e.\
width>0){$e.left*=c,$e.width*=c,$e.top*=m,$e.height*=m;for(let g in Ni)Ve(qo\
,g,$e[g])}To=Ae,Xn=tt,yn=ae,eo=F}ft("setSize"),Zr=!1}Tn>0&&Zn>0&&(p.clearRec\
t(0,0,f.width,f.height),ft("drawClear"),U.forEach(c=>c()),ft("draw")),$e.sho\
w&&Xr&&(ss($e),Xr=!1),kt&&to&&(so(null,!0,!1),to=!1),ce.show&&ce.live&&Ut&&(\
Oi(),Ut=!1),u||(u=!0,o.status=1,ft("ready")),vr=!1,rs=!1}o.redraw=(c,m)=>{Ro\
=m||!1,c!==!1?Fn(V,D.min,D.max):$o()};function Ci(c,m){let g=R[c];if(g.from=\
=null){if(ht==0){let h=g.range(o,m.min,m.max,c);m.min=h[0],m.max=h[1]}if(m.m\
in>m.max){let h=m.min;m.min=m.max,m.max=h}if(ht>1&&m.min!=null&&m.max!=null&\
&m.max-m.min<1e-16)return;c==V&&g.distr==2&&ht>0&&(m.min=mn(m.min,t[0]),m.ma\
x=mn(m.max,t[0]),m.min==m.max&&m.max++),B[c]=m,mi=!0,$o()}}o.setScale=Ci;let\
 Ti,Ri,Eo,Vo,wa,_a,Fo,Io,xa,ka,je,qe,Vn=!1,yt=z.drag,ct=yt.x,dt=yt.y;kt&&(z.\
x&&(Ti=nn(Op,k)),z.y&&(Ri=nn(Lp,k)),D.ori==0?(Eo=Ti,Vo=Ri):(Eo=Ri,Vo=Ti),je=\
z.left,qe=z.top);let $e=o.select=Xe({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),qo=$e.show?nn(Rp,$e.over?k:y):null;function ss(c,m){if($e.\
show){for(let g in c)$e[g]=c[g],g in Ni&&Ve(qo,g,c[g]);m!==!1&&ft("setSelect\
")}}o.setSelect=ss;function hm(c){if(_[c].show)et&&bl(ze[c],vo);else if(et&&\
zt(ze[c],vo),kt){let g=Lo?Kt[0]:Kt[c];g!=null&&Sn(g,-10,-10,ae,F)}}function \
Fn(c,m,g){Ci(c,{min:m,max:g})}function vn(c,m,g,h){m.focus!=null&&_m(c),m.sh\
ow!=null&&_.forEach((v,w)=>{w>0&&(c==w||c==null)&&(v.show=m.show,hm(w),r==2?\
(Fn(v.facets[0].scale,null,null),Fn(v.facets[1].scale,null,null)):Fn(v.scale\
,null,null),$o())}),g!==!1&&ft("setSeries",c,m),h&&Sr("setSeries",o,c,m)}o.s\
etSeries=vn;function ym(c,m){Xe(X[c],m)}function bm(c,m){c.fill=me(c.fill||n\
ull),c.dir=we(c.dir,-1),m=m??X.length,X.splice(m,0,c)}function vm(c){c==null\
?X.length=0:X.splice(c,1)}o.addBand=bm,o.setBand=ym,o.delBand=vm;function wm\
(c,m){_[c].alpha=m,kt&&Kt[c]!=null&&(Kt[c].style.opacity=m),et&&ze[c]&&(ze[c\
].style.opacity=m)}let Rn,In,ro,Ho={focus:!0};function _m(c){if(c!=ro){let m\
=c==null,g=bn.alpha!=1;_.forEach((h,v)=>{if(r==1||v>0){let w=m||v==0||v==c;h\
._focus=m?null:w,g&&wm(v,w?1:bn.alpha)}}),ro=c,g&&$o()}}et&&Oo&&St(_c,Se,c=>\
{z._lock||(no(c),ro!=null&&vn(null,Ho,!0,Ke.setSeries))});function wn(c,m,g)\
{let h=R[m];g&&(c=c/ke-(h.ori==1?tt:Ae));let v=ae;h.ori==1&&(v=F,c=v-c),h.di\
r==-1&&(c=v-c);let w=h._min,P=h._max,O=c/v,N=w+(P-w)*O,j=h.distr;return j==3\
?ir(10,N):j==4?Gp(N,h.asinh):j==100?h.bwd(N):N}function xm(c,m){let g=wn(c,V\
,m);return mn(g,t[0],at,ut)}o.valToIdx=c=>mn(c,t[0]),o.posToIdx=xm,o.posToVa\
l=wn,o.valToPos=(c,m,g)=>R[m].ori==0?i(c,R[m],g?Nt:ae,g?Et:0):l(c,R[m],g?sn:\
F,g?Gt:0),o.setCursor=(c,m,g)=>{je=c.left,qe=c.top,so(null,m,g)};function Sa\
(c,m){Ve(qo,or,$e.left=c),Ve(qo,Fr,$e.width=m)}function Pa(c,m){Ve(qo,"top",\
$e.top=c),Ve(qo,Ir,$e.height=m)}let _r=D.ori==0?Sa:Pa,xr=D.ori==1?Sa:Pa;func\
tion km(){if(et&&ce.live)for(let c=r==2?1:0;c<_.length;c++){if(c==0&&Bt)cont\
inue;let m=ce.values[c],g=0;for(let h in m)hn[c][g++].firstChild.nodeValue=m\
[h]}}function Oi(c,m){if(c!=null&&(c.idxs?c.idxs.forEach((g,h)=>{Ce[h]=g}):Z\
p(c.idx)||Ce.fill(c.idx),ce.idx=Ce[0]),et&&ce.live){for(let g=0;g<_.length;g\
++)(g>0||r==1&&!Bt)&&Sm(g,Ce[g]);km()}Ut=!1,m!==!1&&ft("setLegend")}o.setLeg\
end=Oi;function Sm(c,m){let g=_[c],h=c==0&&Y==2?ln:t[c],v;Bt?v=g.values(o,c,\
m)??$n:(v=g.value(o,m==null?null:h[m],c,m),v=v==null?$n:{_:v}),ce.values[c]=\
v}function so(c,m,g){xa=je,ka=qe,[je,qe]=z.move(o,je,qe),z.left=je,z.top=qe,\
kt&&(Eo&&Sn(Eo,it(je),0,ae,F),Vo&&Sn(Vo,0,it(qe),ae,F));let h,v=at>ut;Rn=Ne,\
In=null;let w=D.ori==0?ae:F,P=D.ori==1?ae:F;if(je<0||ht==0||v){h=z.idx=null;\
for(let O=0;O<_.length;O++){let N=Kt[O];N!=null&&Sn(N,-10,-10,ae,F)}Oo&&vn(n\
ull,Ho,!0,c==null&&Ke.setSeries),ce.live&&(Ce.fill(h),Ut=!0)}else{let O,N,j;\
r==1&&(O=D.ori==0?je:qe,N=wn(O,V),h=z.idx=mn(N,t[0],at,ut),j=$(t[0][h],D,w,0\
));let E=-10,q=-10,se=0,_e=0,be=!0,de="",Z="";for(let W=r==2?1:0;W<_.length;\
W++){let Ee=_[W],Qe=Ce[W],mt=Qe==null?null:r==1?t[W][Qe]:t[W][1][Qe],Te=z.da\
taIdx(o,W,h,N),Be=Te==null?null:r==1?t[W][Te]:t[W][1][Te];if(Ut=Ut||Be!=mt||\
Te!=Qe,Ce[W]=Te,W>0&&Ee.show){let Vt=Te==null?-10:Te==h?j:$(r==1?t[0][Te]:t[\
W][0][Te],D,w,0),Pt=Be==null?-10:ee(Be,r==1?R[Ee.scale]:R[Ee.facets[1].scale\
],P,0);if(Oo&&Be!=null){let Yt=D.ori==1?je:qe,an=lt(bn.dist(o,W,Te,Pt,Yt));i\
f(an<Rn){let _n=bn.bias;if(_n!=0){let Ft=wn(Yt,Ee.scale),Zt=Be>=0?1:-1,un=Ft\
>=0?1:-1;un==Zt&&(un==1?_n==1?Be>=Ft:Be<=Ft:_n==1?Be<=Ft:Be>=Ft)&&(Rn=an,In=\
W)}else Rn=an,In=W}}if(Ut||Lo){let Yt,an;D.ori==0?(Yt=Vt,an=Pt):(Yt=Pt,an=Vt\
);let _n,Ft,Zt,un,xn,Mt,It=!0,io=xt.bbox;if(io!=null){It=!1;let Ct=io(o,W);Z\
t=Ct.left,un=Ct.top,_n=Ct.width,Ft=Ct.height}else Zt=Yt,un=an,_n=Ft=xt.size(\
o,W);if(Mt=xt.fill(o,W),xn=xt.stroke(o,W),Lo)W==In&&Rn<=bn.prox&&(E=Zt,q=un,\
se=_n,_e=Ft,be=It,de=Mt,Z=xn);else{let Ct=Kt[W];Ct!=null&&(No[W]=Zt,Do[W]=un\
,Tc(Ct,_n,Ft,It),Mc(Ct,Mt,xn),Sn(Ct,on(Zt),on(un),ae,F))}}}}if(Lo){let W=bn.\
prox,Ee=ro==null?Rn<=W:Rn>W||In!=ro;if(Ut||Ee){let Qe=Kt[0];Qe!=null&&(No[0]\
=E,Do[0]=q,Tc(Qe,se,_e,be),Mc(Qe,de,Z),Sn(Qe,on(E),on(q),ae,F))}}}if($e.show\
&&Vn)if(c!=null){let[O,N]=Ke.scales,[j,E]=Ke.match,[q,se]=c.cursor.sync.scal\
es,_e=c.cursor.drag;if(ct=_e._x,dt=_e._y,ct||dt){let{left:be,top:de,width:Z,\
height:W}=c.select,Ee=c.scales[q].ori,Qe=c.posToVal,mt,Te,Be,Vt,Pt,Yt=O!=nul\
l&&j(O,q),an=N!=null&&E(N,se);Yt&&ct?(Ee==0?(mt=be,Te=Z):(mt=de,Te=W),Be=R[O\
],Vt=$(Qe(mt,q),Be,w,0),Pt=$(Qe(mt+Te,q),Be,w,0),_r(pn(Vt,Pt),lt(Pt-Vt))):_r\
(0,w),an&&dt?(Ee==1?(mt=be,Te=Z):(mt=de,Te=W),Be=R[N],Vt=ee(Qe(mt,se),Be,P,0\
),Pt=ee(Qe(mt+Te,se),Be,P,0),xr(pn(Vt,Pt),lt(Pt-Vt))):xr(0,P)}else Di()}else\
{let O=lt(xa-wa),N=lt(ka-_a);if(D.ori==1){let se=O;O=N,N=se}ct=yt.x&&O>=yt.d\
ist,dt=yt.y&&N>=yt.dist;let j=yt.uni;j!=null?ct&&dt&&(ct=O>=j,dt=N>=j,!ct&&!\
dt&&(N>O?dt=!0:ct=!0)):yt.x&&yt.y&&(ct||dt)&&(ct=dt=!0);let E,q;ct&&(D.ori==\
0?(E=Fo,q=je):(E=Io,q=qe),_r(pn(E,q),lt(q-E)),dt||xr(0,P)),dt&&(D.ori==1?(E=\
Fo,q=je):(E=Io,q=qe),xr(pn(E,q),lt(q-E)),ct||_r(0,w)),!ct&&!dt&&(_r(0,0),xr(\
0,0))}if(yt._x=ct,yt._y=dt,c==null){if(g){if($a!=null){let[O,N]=Ke.scales;Ke\
.values[0]=O!=null?wn(D.ori==0?je:qe,O):null,Ke.values[1]=N!=null?wn(D.ori==\
1?je:qe,N):null}Sr(cl,o,je,qe,ae,F,h)}if(Oo){let O=g&&Ke.setSeries,N=bn.prox\
;ro==null?Rn<=N&&vn(In,Ho,!0,O):Rn>N?vn(null,Ho,!0,O):In!=ro&&vn(In,Ho,!0,O)\
}}Ut&&(ce.idx=h,Oi()),m!==!1&&ft("setCursor")}let qn=null;Object.definePrope\
rty(o,"rect",{get(){return qn==null&&kr(!1),qn}});function kr(c=!1){c?qn=nul\
l:(qn=k.getBoundingClientRect(),ft("syncRect",qn))}function Ma(c,m,g,h,v,w,P\
){z._lock||Vn&&c!=null&&c.movementX==0&&c.movementY==0||(Li(c,m,g,h,v,w,P,!1\
,c!=null),c!=null?so(null,!0,!0):so(m,!0,!1))}function Li(c,m,g,h,v,w,P,O,N)\
{if(qn==null&&kr(!1),no(c),c!=null)g=c.clientX-qn.left,h=c.clientY-qn.top;el\
se{if(g<0||h<0){je=-10,qe=-10;return}let[j,E]=Ke.scales,q=m.cursor.sync,[se,\
_e]=q.values,[be,de]=q.scales,[Z,W]=Ke.match,Ee=m.axes[0].side%2==1,Qe=D.ori\
==0?ae:F,mt=D.ori==1?ae:F,Te=Ee?w:v,Be=Ee?v:w,Vt=Ee?h:g,Pt=Ee?g:h;if(be!=nul\
l?g=Z(j,be)?a(se,R[j],Qe,0):-10:g=Qe*(Vt/Te),de!=null?h=W(E,de)?a(_e,R[E],mt\
,0):-10:h=mt*(Pt/Be),D.ori==1){let Yt=g;g=h,h=Yt}}N&&(m==null||m.cursor.even\
t.type==cl)&&((g<=1||g>=ae-1)&&(g=yo(g,ae)),(h<=1||h>=F-1)&&(h=yo(h,F))),O?(\
wa=g,_a=h,[Fo,Io]=z.move(o,g,h)):(je=g,qe=h)}let Ni={width:0,height:0,left:0\
,top:0};function Di(){ss(Ni,!1)}let Ca,Ta,Ra,Oa;function La(c,m,g,h,v,w,P){V\
n=!0,ct=dt=yt._x=yt._y=!1,Li(c,m,g,h,v,w,P,!0,!1),c!=null&&(St(dl,hl,Na,!1),\
Sr(vc,o,Fo,Io,ae,F,null));let{left:O,top:N,width:j,height:E}=$e;Ca=O,Ta=N,Ra\
=j,Oa=E}function Na(c,m,g,h,v,w,P){Vn=yt._x=yt._y=!1,Li(c,m,g,h,v,w,P,!1,!0)\
;let{left:O,top:N,width:j,height:E}=$e,q=j>0||E>0,se=Ca!=O||Ta!=N||Ra!=j||Oa\
!=E;if(q&&se&&ss($e),yt.setScale&&q&&se){let _e=O,be=j,de=N,Z=E;if(D.ori==1&\
&(_e=N,be=E,de=O,Z=j),ct&&Fn(V,wn(_e,V),wn(_e+be,V)),dt)for(let W in R){let \
Ee=R[W];W!=V&&Ee.from==null&&Ee.min!=Ne&&Fn(W,wn(de+Z,W),wn(de,W))}Di()}else\
 z.lock&&(z._lock=!z._lock,so(m,!0,c!=null));c!=null&&(Co(dl,hl),Sr(dl,o,je,\
qe,ae,F,null))}function Pm(c,m,g,h,v,w,P){if(z._lock)return;no(c);let O=Vn;i\
f(Vn){let N=!0,j=!0,E=10,q,se;D.ori==0?(q=ct,se=dt):(q=dt,se=ct),q&&se&&(N=j\
e<=E||je>=ae-E,j=qe<=E||qe>=F-E),q&&N&&(je=je<Fo?0:ae),se&&j&&(qe=qe<Io?0:F)\
,so(null,!0,!0),Vn=!1}je=-10,qe=-10,Ce.fill(null),so(null,!0,!0),O&&(Vn=O)}f\
unction Da(c,m,g,h,v,w,P){z._lock||(no(c),gi(),Di(),c!=null&&Sr(xc,o,je,qe,a\
e,F,null))}function Aa(){A.forEach(ph),pi(o.width,o.height,!0)}wo(Ns,sr,Aa);\
let Jo={};Jo.mousedown=La,Jo.mousemove=Ma,Jo.mouseup=Na,Jo.dblclick=Da,Jo.se\
tSeries=(c,m,g,h)=>{let v=Ke.match[2];g=v(o,m,g),g!=-1&&vn(g,h,!0,!1)},kt&&(\
St(vc,k,La),St(cl,k,Ma),St(wc,k,c=>{no(c),kr(!1)}),St(_c,k,Pm),St(xc,k,Da),S\
l.add(o),o.syncRect=kr);let is=o.hooks=e.hooks||{};function ft(c,m,g){Mi?wr.\
push([c,m,g]):c in is&&is[c].forEach(h=>{h.call(null,o,m,g)})}(e.plugins||[]\
).forEach(c=>{for(let m in c.hooks)is[m]=(is[m]||[]).concat(c.hooks[m])});le\
t ja=(c,m,g)=>g,Ke=Xe({key:null,setSeries:!1,filters:{pub:Dc,sub:Dc},scales:\
[V,_[1]?_[1].scale:null],match:[Ac,Ac,ja],values:[null,null]},z.sync);Ke.mat\
ch.length==2&&Ke.match.push(ja),z.sync=Ke;let $a=Ke.key,Ai=Od($a);function S\
r(c,m,g,h,v,w,P){Ke.filters.pub(c,m,g,h,v,w,P)&&Ai.pub(c,m,g,h,v,w,P)}Ai.sub\
(o);function Mm(c,m,g,h,v,w,P){Ke.filters.sub(c,m,g,h,v,w,P)&&Jo[c](null,m,g\
,h,v,w,P)}o.pub=Mm;function Cm(){Ai.unsub(o),Sl.delete(o),Yn.clear(),vl(Ns,s\
r,Aa),d.remove(),Se?.remove(),ft("destroy")}o.destroy=Cm;function ji(){ft("i\
nit",e,t),fa(t||e.data,!1),B[V]?Ci(V,B[V]):gi(),Xr=$e.show&&($e.width>0||$e.\
height>0),to=Ut=!0,pi(e.width,e.height)}return _.forEach(ca),A.forEach(sm),n\
?n instanceof HTMLElement?(n.appendChild(d),ji()):n(o,ji):ji(),o}_t.assign=X\
e;_t.fmtNum=Ll;_t.rangeNum=Ds;_t.rangeLog=$s;_t.rangeAsinh=Rl;_t.orient=xo;_\
t.pxRatio=ke;_t.join=sg;_t.fmtDate=Dl,_t.tzDate=hg;_t.sync=Od;{_t.addGap=Zg,\
_t.clipGaps=Fs;let e=_t.paths={points:$d};e.linear=Vd,e.stepped=th,e.bars=nh\
,e.spline=rh}var Jd=150,gh=3e4,Hd=matchMedia("(prefers-color-scheme: dark)")\
;function gn(e){let{title:t,lines:n,points:o=[],format:r,period:i="the last \
five minutes"}=e,l=We(null),a=We(void 0),[u,d]=oe(void 0);gt(()=>{if(l.curre\
nt===null)return;let C=a.current=new _t(yh(e,d),[[]],l.current),M=new Resize\
Observer(([_])=>{C.setSize({width:_?.contentRect.width??0,height:Jd})});M.ob\
serve(l.current);let L=()=>C.redraw();return Hd.addEventListener("change",L)\
,()=>{Hd.removeEventListener("change",L),M.disconnect(),C.destroy()}},[]),gt\
(()=>{let C=n.map((M,L)=>o.map(_=>_.values[L]??null));a.current?.setData([o.\
map(({atMs:M})=>M),...C])},[o]);let f=o[u??o.length-1],p=(u===void 0?e.total\
:void 0)??f?.values,b=n.map(([C,M],L)=>s("span",{class:\`key \${M}\`,childre\
n:[C," ",s("b",{children:ge(p?.[L],r)})]})),y=u!==void 0&&f&&s("span",{class\
:"note",children:Ln(f.atMs)}),k=o.every(({values:C})=>C.every(M=>M===null));\
return s(re,{title:t,tools:[y,...b],children:[s("div",{class:"plot",role:"im\
g","aria-label":\`\${t} in \${i}\`,children:[s("div",{ref:l}),k&&s("p",{clas\
s:"note",children:"Nothing measured yet"})]}),e.children&&s("p",{class:"note\
 below",children:e.children}),s(hh,{...e})]})}function hh({title:e,lines:t,p\
oints:n=[],format:o,period:r}){let[i,l]=oe(!1),a=[{title:\`Time (\${Jt})\`,c\
ell:({atMs:u})=>Tr(u)},...t.map(([u],d)=>({title:u,kind:"number",cell:({valu\
es:f})=>ge(f[d],o)}))];return s("details",{"aria-label":\`\${e} as a table\`\
,onToggle:u=>l(u.currentTarget.open),children:[s("summary",{children:"Show a\
s a table"}),i&&s(Ze,{title:\`\${e}: \${r??"the means of ten seconds"}, newe\
st first\`,columns:a,rows:Tu(n,1e4),idOf:({atMs:u})=>u,empty:"Nothing measur\
ed yet"})]})}function yh({lines:e,format:t,period:n},o){let r=a=>getComputed\
Style(document.body).getPropertyValue(\`--\${a}\`),i=a=>Tr(a).slice(0,n?5:8)\
,l={stroke:()=>r("muted"),font:\`11px \${r("sans")}\`,ticks:{show:!1}};retur\
n{width:300,height:Jd,ms:1,padding:[10,28,0,0],legend:{show:!1},cursor:{y:!1\
,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:a})=>o(a.idx??void 0)]},scales\
:{x:{range:({data:[a]})=>{let u=a[a.length-1]??0;return[Math.min(a[0]??0,u-g\
h),u]}},y:{range:(a,u,d)=>[0,Cu(Math.max(2,d))]}},axes:[{...l,size:26,space:\
n?50:90,grid:{show:!1},values:(a,u)=>u.map(i)},{...l,size:62,grid:{stroke:()\
=>r("line"),width:1},splits:(a,u,d,f)=>[0,f/2,f],values:(a,u)=>u.map(t)}],se\
ries:[{},...e.map(([,a])=>({stroke:()=>r(a),width:2,points:{show:n!==void 0,\
size:4,fill:()=>r(a)},...e.length===1&&{fill:()=>\`\${r(a)}22\`}}))]}}var zd\
={records:100,seconds:5},bh=6e4;function Il(e){return e.skipped-(e.erased??0\
)}function Wd(e){let{active:t,activeMax:n=0,startsMax:o=0,hasStartsLeft:r=!1\
}=e;return n>0&&t>=n||o>0&&!r}function Qd(e){let t=e.filter(({paused:r})=>!r\
),n=({waiting:r,workers:i})=>r>0&&i.length===0,o=t.filter(r=>!n(r)&&r.oldest\
Ms>=bh);return{dead:e.filter(({dead:r})=>r>0),skipped:e.filter(r=>Il(r)>0),p\
aused:e.filter(({paused:r})=>r),unserved:t.filter(n),limited:o.filter(Wd),sl\
ow:o.filter(r=>!Wd(r))}}function Bd({lag:e,deleted:t=0},n){return t>0?"delet\
ed":e>=Math.max(zd.records,zd.seconds*n)?"behind":void 0}function Js(e,t){le\
t n=new Set(e.map(({log:o,name:r})=>\`\${o}/\${r}\`));return e.filter(({log:\
o,name:r})=>{for(let i=t(o)-1;i>0;i-=1)if(!n.has(\`\${au(o,i)}/\${r}\`))retu\
rn!0;return!1})}function Qr(...e){let{paused:t,unserved:n,slow:o,limited:r,.\
..i}=Qd(e),l=ue(i.dead,d=>d.dead),a=ue(i.skipped,Il),u=[];if(l>0&&u.push({to\
ne:"bad",text:he(l,"dead job")}),a>0&&u.push({tone:"bad",text:he(a,"skipped \
job")}),t.length>0&&u.push({tone:"warn",text:"Paused"}),n.length>0&&u.push({\
tone:"warn",text:"No workers"}),o.length>0){let d=Math.max(...o.map(f=>f.old\
estMs));u.push({tone:"warn",text:\`Jobs wait \${He(d)}\`})}if(r.length>0){le\
t d=Math.max(...r.map(f=>f.oldestMs));u.push({tone:"plain",text:\`Limited: j\
obs wait \${He(d)}\`})}return u}function zs(e,t){let n=Bd(e,t??0);return n==\
="deleted"?[{tone:"bad",text:"Unread records deleted"}]:n==="behind"?[{tone:\
"warn",text:"Reader behind"}]:[]}function mr(e){return e.some(({tone:t})=>t=\
=="bad")?2:Math.min(1,e.length)}function Ws(e){let t=Wr(e,({name:n})=>nt(n))\
;return new Map([...t].map(([n,o])=>[n,ue(o,r=>r.rate??0)]))}function Br(e,t\
){return zs(e,ue(e.topics,({topic:n})=>t.get(n)??0))}var ql={tone:"warn",tex\
t:"Queue misses partitions"};function Gd(e,t,n){let o=Wr(t??[],({log:l})=>nt\
(l)),r=Wr(n??[],({log:l})=>nt(l)),i=t!==void 0&&n!==void 0;return Array.from\
(Wr(e,l=>nt(l.name)),([l,a])=>{let[u]=a,d=u.rate===null?null:ue(a,y=>y.rate?\
?0),f=vh(o.get(l)??[]),p=r.get(l)??[],b=Js(p,y=>y===l?a.length:1);return{nam\
e:l,id:u.id,rate:d,slowest:f,isChecked:i,partitions:a.length,records:ue(a,y=\
>y.endOffset-y.startOffset),hasHoles:a.some(en),bytes:ue(a,y=>y.bytes),conce\
rns:[...Qr(...p),...b.length>0?[ql]:[],...f===void 0?[]:zs(f,d)]}})}function\
 vh(e){return Array.from(Wr(e,({name:n})=>n).values(),n=>({...n[0],lag:ue(n,\
({lag:o})=>o),deleted:ue(n,({deleted:o=0})=>o)})).sort((n,o)=>o.deleted-n.de\
leted||o.lag-n.lag)[0]}function Wr(e,t){let n=new Map;for(let o of e){let r=\
t(o),i=n.get(r);i===void 0?n.set(r,[o]):i.push(o)}return n}var Pn={logs:2,cu\
rsors:2,queues:3,topics:3,details:3,floors:3,formatEntries:3,cursorTerms:3,s\
eparateProducers:3,describedBackups:3,groups:4,schedules:4,holes:4,wipes:4,b\
ucket:4,compression:4,newerQueues:4,producerDigests:4,statedFormat:4,uniqueS\
chedules:5,jobOutcomes:5,provisionalQueues:5,notedJobs:5,bucketNotes:5,losse\
s:5,atomicAppends:5,recoveries:6,jobOptions:6,chainedAppends:7,newerGroupsRe\
fused:7,queueEvents:7};var Qs={retentionBytes:{kind:"sizeLimit",format:Pn.lo\
gs},retentionMs:{kind:"ageLimit",format:Pn.logs},keys:{kind:"switch",format:\
Pn.logs},compact:{kind:"switch",format:Pn.holes},compactAfterMs:{kind:"durat\
ion",format:Pn.holes},tombstoneMs:{kind:"duration",format:Pn.holes},localByt\
es:{kind:"sizeLimit",format:Pn.bucket},localMs:{kind:"ageLimit",format:Pn.bu\
cket}},Bs=Object.keys(Qs),Ud=Bs.filter(e=>Qs[e].kind==="switch"),Kd=Bs.filte\
r(e=>Qs[e].kind!=="switch"),Gv=Bs.filter(e=>Qs[e].format>Pn.logs);function Y\
d(e,t=Bs){let n=t.filter(o=>e[o]!==void 0);return Object.fromEntries(n.map(o\
=>[o,e[o]]))}function pr(e){return J(e,async(t,n)=>{let o=await t.json(I(["l\
ogs",e])),i=(await t.list(["logs"],{prefix:\`\${e}~\`})).filter(({name:l})=>\
nt(l)===e);return i.sort((l,a)=>ot(l.name)-ot(a.name)),Ko([o,...i],n)})}func\
tion Hl(e,...t){return I(["groups","-",...t],{name:e})}function Jl(e){let{co\
mpactAfterMs:t,tombstoneMs:n}={...Wo,...e};return[["Compaction",e.compact===\
!0?"on":"off"],["Compact after",t===0?"no delay":dn(t)],["Tombstones stay",d\
n(n)]]}function Zd({log:e,partitions:t,refusal:n}){let[o,r]=oe({count:0}),i=\
async()=>{let d=[];for(let p of t){let b=await st(...Xd(p,{waitMs:0}));d.pus\
h({...Re(await b.text()),log:p})}return r({count:o.count+1,passes:d}),\`Star\
ted to compact \${t.length===1?"":\`all \${x(t.length)} partitions of \`}\${\
e.name}.\`},l=e.compact===!0,a=s(ve,{change:i,refusal:n??(l?void 0:"Turn com\
paction on first."),children:"Compact now"}),u=[...Jl(e),...l?wh(t):[]];retu\
rn s(re,{id:"compaction",title:"Compaction",tools:a,children:s("div",{class:\
"card-body",children:[s("p",{class:"note",children:["Compaction keeps only t\
he newest record of each key. Offsets don't change."," ",s("a",{href:ne({tab\
:"settings"}),children:"Go to the settings"})]}),s(Pe,{as:"list",facts:u}),o\
.passes&&s(_h,{first:o.passes},o.count)]})})}function wh(e){let t=({startOff\
set:r,compactedOffset:i=0})=>Math.max(r,i),n=ue(e,r=>r.endOffset-t(r)),o=["C\
ompacted up to",\`offset \${x(ue(e,t))}\`];return[...e.length===1?[o]:[],["N\
ot compacted yet",he(n,"record")]]}function Xd({name:e,id:t},n){let o=JSON.s\
tringify({...n,logId:t});return[I(["logs",e,"compaction"]),{method:"POST",bo\
dy:o}]}function _h({first:e}){let[t,n]=oe(!1),o=J("passes",async(u,d=e)=>{le\
t f=[...d];for(let[p,{log:b,offset:y,isDone:k}]of d.entries()){if(k)continue\
;let C=await u.json(...Xd(b,{offset:y,waitMs:1e3}));if(f[p]={...C,log:b},!C.\
isDone)break}return f},{everyMs:200,isPaused:t}),r=o.value??e;!t&&r.every(u=\
>u.isDone)&&n(!0);let i=ue(r,({progress:u})=>u)/r.length,l=Ye(ue(r,({log:u})\
=>u.bytes)),a=Ye(ue(r,({bytes:u})=>u));return s(T,{children:[s("p",{id:"pass\
",role:"status",children:t?\`The pass has ended. The size went from \${l} to\
 \${a}.\`:"Compacting\\u2026"}),!t&&s("progress",{"aria-label":"Compacted",v\
alue:i,max:1}),s(G,{of:o,what:"the progress"})]})}var ef=Object.fromEntries(\
Ud.map(e=>[e,!1])),xh=Object.fromEntries(Kd.map(e=>[e,0]));function tf(){let\
 e={fields:nl,values:ef},t=async o=>{let r=Dn(o,"name");return await Go(I(["\
logs",r]),Bn(o,e),\`The log \${r}\`),rt(H(["logs",r])),\`Created the log \${\
r}.\`},n=s(T,{children:[s(nr,{title:"Name",name:"name"}),s(Wn,{...e})]});ret\
urn s(ve,{form:{title:"Create a log",body:n,verb:"Create",submit:t},refusal:\
bt(void 0,"admin"),isPrimary:!0,children:"Create a log"})}function Gs({topic\
:e}){let t=pr(e),n=bt(e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void 0)ret\
urn s(G,{of:t,what:"the settings"});let{id:i,retentionMs:l,retentionBytes:a,\
keys:u}=r;return s(re,{id:"settings",title:"Settings",tools:s(T,{children:[s\
(Sh,{log:r,partitions:o,refusal:n}),s(Ph,{log:r,partitions:o,refusal:n})]}),\
children:s("div",{class:"card-body",children:[s(nf,{log:r,partitions:o}),s(P\
e,{as:"list",facts:[["Retention by age",l===0?"no limit":dn(l)],["Retention \
by size",a===0?"no limit":Ye(a)],["Index by key",u===!0?kh(o):"off"],...Jl(r\
),...gc(r,o),["Id",i]]})]})})}function kh(e){let t=ue(e,n=>n.endOffset-(n.in\
dexedOffset??n.endOffset));return t>0?\`on; this node still has to index \${\
he(t,"record")}\`:"on"}function nf({log:e,partitions:t}){return t.length===1\
?null:s("p",{children:["These settings apply to each of the ",x(t.length)," \
partitions of the topic"," ",S(e.name),"."]})}function Sh({log:e,partitions:\
t,refusal:n}){let{name:o,id:r}=e,i={...ef,...xh,...Wo,...Yd(e)},l={fields:nl\
,values:i},a=async d=>{let f=JSON.stringify(Bn(d,l));return f==="{}"?"Nothin\
g was changed.":(await st(I(["logs",o,"cursors"],{logId:r})).catch(mo),await\
 Ue(I(["logs",o]),{method:"PUT",body:f}),\`Changed the settings of \${t.leng\
th===1?"":\`all \${x(t.length)} partitions of \`}\${o}.\`)},u=s(T,{children:\
[s(nf,{log:e,partitions:t}),s(Wn,{...l}),s("p",{class:"note",children:"A low\
er retention deletes the older records permanently. So does compaction, with\
 all but the newest record of each key. Records beyond a local limit stay on\
ly in the bucket, if there is one."})]});return s(ve,{form:{title:\`Change t\
he settings of \${S(o)}\`,body:u,verb:"Save",submit:a},refusal:n,label:"Chan\
ge the settings",children:"Change"})}function Ph({log:{name:e,id:t},partitio\
ns:n,refusal:o}){let r=n.length===1?"log":"topic",i=n.length===1?"":\`all \$\
{x(n.length)} partitions with \`,l=ue(n,d=>d.endOffset-d.startOffset),a=asyn\
c()=>(await Ue(I(["logs",e],{id:t}),{method:"DELETE"}),rt(H([]),"replace"),\`\
Deleted the \${r} \${e}.\`),u=s("p",{children:["This deletes ",i,ws(n),he(l,\
"record"),", and the ",r,"'s cursors, queues and schedules. You can't undo i\
t."]});return s(ve,{change:a,refusal:o??(t===0?"The default log can't be del\
eted.":void 0),question:{title:\`Delete the \${r} \${S(e)}?\`,body:u,verb:"D\
elete",name:e},isDangerous:!0,children:["Delete the ",r]})}var Us="proglog-j\
ob";function Ks({attempt:e,addedAtMs:t,startedAtMs:n,endedAtMs:o},r){if(n===\
void 0)return{waitMs:null,runMs:null};let i=r?.endedAtMs??(e===1?t:void 0);r\
eturn{waitMs:i===void 0?null:Math.max(0,n-i),runMs:Math.max(0,o-n)}}function\
 of({timestampMs:e,headers:t},{offset:n,endedAtMs:o},r){return e>o&&t?.[Us]!\
==\`\${r}/\${n}\`}var zl=2e4,Mh=2e3,Ch=12*2**20;async function sf(e,{queueId\
:t,fromMs:n,toMs:o},r){let i=\`timestamp:\${new Date(n).toISOString()}\`,{me\
ssages:l,startOffset:a,endOffset:u}=Re(await e({from:i,limit:1})),d=l[0]?.of\
fset??u,f=Math.max(d,u-zl),p=r!==void 0&&r.next<=u?r:void 0,b=p?.held.filter\
(({offset:M})=>M>=f)??[],y=Math.max(f,p?.next??0);for(let M=Ch;y<u&&M>0;){le\
t L=await e({from:y,limit:Math.min(Mh,u-y)}),_=Re(L);if(_.next<=y)break;b.pu\
sh(..._.messages.map(A=>Th(A,t))),[y,M]=[_.next,M-L.length]}let k=b.at(-1)?.\
atMs??o,C=f>d||y<u?"limit":f===a?"start":void 0;return{held:b,next:y,gap:C,f\
romMs:C===void 0?n:b[0]?.atMs??o,toMs:y<u?k:Math.max(k,o)}}function Th({offs\
et:e,timestamp:t,headers:n,message:o},r){let{error:i,worker:l,result:a,...u}\
=Object(o),d=n?.[Us]===\`\${r}/\${u.offset}\`;return{offset:e,atMs:Date.pars\
e(t),...d&&Number.isFinite(u.endedAtMs)&&{event:u}}}function lf({held:e,from\
Ms:t,toMs:n},{spanMs:o,stepMs:r}){let i=Math.floor((n-o)/r)*r,l=Array.from({\
length:o/r+1},()=>[]),a=new Map;for(let{atMs:f,event:p}of e){if(p===void 0)c\
ontinue;let b=Ks(p,a.get(p.offset));l[Math.floor((f-i)/r)]?.push({outcome:p.\
outcome,...b}),a.set(p.offset,p)}let u=l.flat();if(u.length===0)return;let d\
=f=>({total:f(u),points:l.map((p,b)=>{let y=i+b*r;return{atMs:y,values:y+r<=\
t?[null,null]:f(p)}})});return{ends:d(f=>[f.filter(({outcome:p})=>p==="done"\
).length,f.filter(({outcome:p})=>p==="retry"||p==="dead").length]),waiting:d\
(f=>rf(f.flatMap(({waitMs:p})=>p??[]))),running:d(f=>rf(f.flatMap(({runMs:p}\
)=>p??[])))}}function rf(e){return e.sort((t,n)=>t-n),[.5,.95].map(t=>e[Math\
.ceil(t*e.length)-1]??null)}var Ys={hour:{spanMs:36e5,stepMs:6e4,step:"minut\
e"},day:{spanMs:864e5,stepMs:18e5,step:"half hour"}},af={keys:!0,retentionMs\
:7*Ys.day.spanMs},Rh=[["Done","green"],["Failed","red"]],Oh=[["Median","blue\
"],["p95","amber"]];function uf({queue:e,log:t}){let n=te.value.query.period\
==="day"?"day":"hour",{spanMs:o,step:r}=Ys[n],i=J(\`\${t} \${n}\`,async(f,p)\
=>{let b=async k=>f.text(I(["logs",t,"data"],{...k,consistency:"local"})),y=\
wu();return sf(b,{queueId:e.id,fromMs:y-o,toMs:y},p)},{everyMs:5e3,everyMsMa\
x:12e4}),l=i.value,a=qt(()=>l&&lf(l,Ys[n]),[l]),u=\`the last \${n}\`,d={peri\
od:u,lines:Oh,format:He};return l===void 0&&i.problem?s(G,{of:i,what:"the ev\
ents"}):s("div",{id:"trends",children:[s("div",{class:"row",children:[s("nav\
",{class:"switch","aria-label":"Period of the plots",children:Object.keys(Ys\
).map(f=>s("a",{href:ne({period:f}),"aria-current":f===n?"true":void 0,child\
ren:["Last ",f]}))}),s("span",{class:"note",children:[l===void 0&&"Loading\\\
u2026",l&&!a&&l.gap!=="limit"&&\`No events in \${u}.\`,a&&l?.gap==="start"&&\
\`The oldest event is from \${Ln(l.fromMs)}. \`,a&&\`Each point is one \${r}\
. Waiting includes delays and backoff.\`]})]}),s(G,{of:i,what:"the events"})\
,l?.gap==="limit"&&s("p",{class:"notice warn",children:[s("strong",{children\
:["This doesn't cover the whole ",n,"."]})," The page reads at most"," ",x(z\
l)," events of the log ",S(t),". It has those from"," ",Ln(l.fromMs)," to ",\
Ln(l.toMs),"."]}),a&&s("div",{class:"trio",children:[s(gn,{title:"Attempts",\
period:u,lines:Rh,format:Ht,...a.ends}),s(gn,{title:"Waiting",...d,...a.wait\
ing}),s(gn,{title:"Running",...d,...a.running})]})]})}function Zs(e){return \
s("div",{id:"events-offer",class:"row",children:[s("span",{class:"note",chil\
dren:"With events, you see each job's attempts, and plots of the last hour a\
nd day."}),s(Lh,{...e})]})}async function cf({log:e,name:t,id:n},o){let r=JS\
ON.stringify({id:n,events:o});await Ue(I(["logs",e,"queues",t]),{method:"PUT\
",body:r})}function Lh({queue:e,refusal:t}){let n=async r=>{let i=Dn(r,"even\
ts"),l=I(["logs",i]);return await st(l).catch(async a=>Rt(a).code==="unknown\
-log"?Go(l,af,\`The log \${i}\`):mo(a)),await cf(e,i),\`From now on, each at\
tempt has an event in the log \${i}.\`},o=s(T,{children:[s("p",{children:"Th\
e end of each attempt appends a record to another log. Earlier attempts get \
none."}),s("label",{children:["Log for the events",s("input",{name:"events",\
type:"text",required:!0,spellcheck:!1,autocapitalize:"off",defaultValue:\`\$\
{e.log.replace(/[^\\w.-]/g,"-")}-events\`})]}),s("p",{class:"note",children:\
["It needs an index by key. A missing log is created, and keeps its records \
for"," ",He(af.retentionMs),". That needs the right admin."]})]});return s(v\
e,{form:{title:"Turn on events",body:o,verb:"Turn on",submit:n},refusal:t,ch\
ildren:"Turn on events"})}function df({queue:e,refusal:t}){return s(ve,{chan\
ge:async()=>cf(e,null).then(()=>"Turned off the events."),question:{title:"T\
urn off events?",body:s("p",{children:"Later attempts get no event. The log \
keeps the events that it has."}),verb:"Turn off"},refusal:t,children:"Turn o\
ff events"})}var Nh=20,{events:u_,...ff}={...Hu,...Xi};function Xs(e){let t=\
{fields:ol,values:ff},n=async r=>{let[i,l]=[e.log?.name??Dn(r,"log"),Dn(r,"n\
ame")],a=fe(r,"from"),u=a==="offset"?Number(fe(r,"offset")):a,d=["logs",i,"q\
ueues",l],f={...Bn(r,t),from:u,logId:e.log?.id};return await Go(I(d),f,\`The\
 queue \${l}\`),rt(H(d)),\`Created the queue \${l}.\`},o=s(T,{children:[s(Dh\
,{...e}),s(nr,{title:"Name",name:"name"}),s(Ah,{}),s(Wn,{...t})]});return s(\
ve,{form:{title:"Create a queue",body:o,verb:"Create",submit:n},refusal:bt(e\
.log?.name),isPrimary:e.log===void 0,children:"Create a queue"})}function Dh\
({log:e,logs:t}){let[n,o]=oe(""),r=e??t.find(({name:l})=>l===n.trim()),i=t.f\
ilter(({name:l})=>l.includes(n)).slice(0,Nh);return s(T,{children:[e===void \
0&&s("label",{children:["Log",s("input",{name:"log",list:"log-names",require\
d:!0,spellcheck:!1,autocapitalize:"off",onInput:l=>o(l.currentTarget.value)}\
)]}),s("datalist",{id:"log-names",children:i.map(({name:l})=>s("option",{val\
ue:l}))}),r?.partitions!==void 0&&s("p",{class:"notice warn",role:"status",c\
hildren:["The queue gets only the records of partition ",ot(r.name),". The t\
opic"," ",S(nt(r.name))," has ",x(r.partitions)," partitions, and each needs\
 its own queue."]})]})}function Ah(){let[e,t]=oe(!1);return s("div",{class:"\
settings",children:[s("label",{children:["First job",s("select",{name:"from"\
,onChange:n=>t(n.currentTarget.value==="offset"),children:[s("option",{value\
:"earliest",children:"the oldest record"}),s("option",{value:"latest",childr\
en:"the next new record"}),s("option",{value:"offset",children:"at an offset\
"})]})]}),e&&s("label",{children:["Offset",s("input",{name:"offset",type:"nu\
mber",min:0,required:!0})]})]})}function mf(e){let{queue:t}=e,{only:n,active\
Max:o,startsMax:r,startsPerMs:i}={...Xi,...t},l=\`\${x(r)} in \${He(i)}\`,a=\
s(T,{children:[s(jh,{...e}),t.events!=null&&s(df,{...e}),s($h,{...e})]});ret\
urn s(re,{id:"settings",title:"Settings",tools:a,children:s("div",{class:"ca\
rd-body",children:s(Pe,{as:"list",facts:[["Attempts",x(t.attempts)],["First \
backoff",He(t.backoffMs)],["Longest backoff",He(t.backoffMsMax)],["Lease",He\
(t.leaseMs)],["Dead jobs stay",He(t.deadMs)],["Order",t.order==="key"?"by ke\
y":"none"],["Jobs of a key",n==="newest"?"only the newest":"all"],["Most act\
ive jobs",o===0?"no limit":x(o)],["Most starts",r===0?"no limit":l],["Priori\
ties",t.priorities===!0?"on":"off"],["Events",t.events==null?"off":s("a",{hr\
ef:H(["logs",t.events]),children:S(t.events)})],["Id",t.id]]})})})}function \
jh({queue:e,refusal:t}){let{log:n,name:o,id:r,workers:i,events:l,...a}=e,u={\
fields:ol,values:{...ff,...a}},d=async p=>{let b=Bn(p,u);if(Object.keys(b).l\
ength===0)return"Nothing was changed.";let y=JSON.stringify({...b,id:r});ret\
urn await Ue(I(["logs",n,"queues",o]),{method:"PUT",body:y}),\`Changed the s\
ettings of \${o}.\`},f=s(Wn,{...u});return s(ve,{form:{title:\`Change the se\
ttings of \${S(o)}\`,body:f,verb:"Save",submit:d},refusal:t,label:"Change th\
e settings",children:"Change"})}function $h({queue:e,refusal:t}){let{log:n,n\
ame:o,id:r,waiting:i,active:l,delayed:a,dead:u}=e,d=async()=>(await Ue(I(["l\
ogs",n,"queues",o],{id:r}),{method:"DELETE"}),rt(H(["logs",n],{tab:"queues"}\
),"replace"),\`Deleted the queue \${o}.\`),f=s("p",{children:["The queue has\
 ",he(i+l+a+u,"unfinished job"),". The records stay in the log ",S(n),". A w\
orker that starts later may create the queue again, and then gets jobs that \
were already done."]});return s(ve,{change:d,refusal:t,question:{title:\`Del\
ete the queue \${S(o)}?\`,body:f,verb:"Delete",name:o},isDangerous:!0,childr\
en:"Delete the queue"})}var Eh={tone:"plain",text:"Still counting"},pf=[["Wa\
iting",({waiting:e})=>e],["Active",({active:e})=>e],["Delayed",({delayed:e})\
=>e],["Dead",({dead:e})=>e],["Done",({done:e})=>e],["Workers",({workers:e})=\
>e.length]];function Vh(e){let t=n=>Qr(n).concat(e.has(n)?ql:[]);return[{tit\
le:"Name",cell:({log:n,name:o})=>s(T,{children:[s("a",{href:H(["logs",n,"que\
ues",o]),children:S(o)}),s("span",{class:"sub",children:S(n)})]}),rank:({nam\
e:n})=>n},{title:"Status",kind:"wide",cell:n=>s(tn,{of:t(n).concat(n.countin\
g?Eh:[])}),rank:n=>mr(t(n))},...pf.map(([n,o])=>({title:n,kind:"number",cell\
:r=>x(o(r)),rank:o}))]}function Gr(e){let t=e===void 0?["queues"]:["logs",e,\
"queues"];return J(t.join("/"),async n=>n.list(t))}function Wl(e){return pf.\
map(([t,n])=>{let o=e&&ue(e,n);return[t,ge(o,x),t==="Dead"&&!!o&&"bad"]})}fu\
nction gf({logs:e}){let t=Gr();return s(T,{children:[s(Je,{title:"Queues",ch\
ildren:s(Xs,{logs:e})}),s(Pe,{as:"tiles",facts:Wl(t.value)}),s(Ql,{queues:t,\
logs:e})]})}function Ql(e){let{queues:t,logs:n=[],tools:o}=e,r=new Map(n.map\
(({name:l,partitions:a})=>[nt(l),a])),i=Js(t.value??[],l=>r.get(l)??1);retur\
n s(T,{children:[s(G,{of:t,what:"the queues"}),s(wt,{title:"All queues",colu\
mns:Vh(new Set(i)),tools:o,rows:t.value,hasFailed:t.problem!==void 0,idOf:({\
id:l})=>l,textOf:({log:l,name:a})=>\`\${l}/\${a}\`,order:"Status",empty:"The\
re are no queues. Create one, or start a worker."})]})}var yf=({records:e})=\
>e,hf=({slowest:e})=>e?.lag??-1,Fh=[{title:"Name",cell:({name:e,partitions:t\
})=>s(T,{children:[s("a",{href:H([t>1?"topics":"logs",e]),children:S(e)}),t>\
1&&s("span",{class:"sub",children:he(t,"partition")})]}),rank:({name:e})=>e}\
,{title:"Status",kind:"wide",cell:({concerns:e,isChecked:t})=>t||e.length>0?\
s(tn,{of:e}):"\\u2013",rank:e=>mr(e.concerns)*1e15+(e.concerns.length>0?hf(e\
):0)},{title:"Records/s",kind:"number",cell:({rate:e})=>ge(e,Ht),rank:({rate\
:e})=>e??0},{title:"Records",kind:"number",cell:e=>bs(e.records,e.hasHoles),\
rank:yf},{title:"Size",kind:"number",cell:({bytes:e})=>Ye(e),rank:({bytes:e}\
)=>e},{title:"Slowest reader",kind:"long",cell:({slowest:e})=>e?s(Ih,{cursor\
:e}):"\\u2013"},{title:"Lag",kind:"number",cell:({slowest:e})=>ge(e?.lag,x),\
rank:hf}];function Ih({cursor:e}){let{log:t,name:n,group:o}=e,r=o===void 0?H\
(["logs",t],{tab:"cursors"}):H(["groups",o]);return s("a",{href:r,children:S\
(o??n)})}function bf({logs:e}){let t=J("cursors",async u=>u.list(["cursors"]\
),{isPaused:e.value===void 0}),n=Gr(),o=qt(()=>e.value&&Gd(e.value.logs,t.va\
lue,n.value),[e.value,t.value,n.value]),r=t.value&&o?.filter(({concerns:u})=\
>u.length>0).length,i=t.value&&ue(t.value,u=>u.lag),l=o?.some(u=>u.hasHoles)\
===!0,a=n.value&&ue(n.value,u=>u.dead);return s(T,{children:[s(Je,{title:"Lo\
gs",children:s(tf,{})}),s(G,{of:e,what:"the logs"}),s(G,{of:t,what:"the curs\
ors"}),s(G,{of:n,what:"the queues"}),s("div",{class:"summary",children:[s(Pe\
,{as:"tiles",facts:[["Logs",ge(o?.length,x)],[zo(l),ge(o&&ue(o,yf),x)],["Siz\
e",ge(o&&ue(o,({bytes:u})=>u),Ye)],["Need attention",ge(r,x),!!r&&"warn"],["\
Total lag",ge(i,x)],["Dead jobs",ge(a,x),!!a&&"bad"]]}),s(Bl,{title:"Appends\
 to all logs",of:e.value})]}),s(mc,{}),s(wt,{title:"All logs",columns:Fh,row\
s:o,hasFailed:e.problem!==void 0,idOf:({id:u})=>u,textOf:({name:u,slowest:d}\
)=>\`\${u} \${d?.group??d?.name??""}\`,order:"Status",empty:"There are no lo\
gs that you may read."})]})}function Bl(e){let t=[["Records/s","blue"]];retu\
rn s(gn,{title:e.title,lines:t,points:e.of?.points,format:Ht})}var qh=1e3,Hh\
=5e3;function vf(e){let{status:t}=e,n=$r(t===void 0);if(t===void 0)return s(\
Je,{title:"Cluster"});let{tone:o,title:r,text:i}=Ps(t),l=t.readOnly||t.leade\
r===null;return s(T,{children:[s(Je,{title:"Cluster",children:s("span",{clas\
s:"note",children:["Id ",s("code",{children:t.clusterId??"none yet"})]})}),s\
("p",{id:"verdict",class:\`notice \${o}\`,children:[s("strong",{children:[r,\
"."]})," ",S(i)]}),s(Pe,{as:"tiles",facts:[["Leader",S(t.leader?.name??"none\
")],["Writes",l?"refused":"accepted",l&&"bad"],["Term",x(t.term)],["Commit i\
ndex",x(t.commitIndex)],["Applied index",x(t.appliedIndex)],["End of default\
",x(t.endOffset)]]}),s(zh,{status:t}),s("div",{class:"pair",children:[s(Bl,{\
title:"Appends to all logs",of:e.logs.value}),s(Qh,{status:t})]}),s(pc,{of:n\
}),s(Er,{findings:n?.findings??[]})]})}var ei=({node:e},t)=>t===e.id&&e.name\
===Bo.value;function wf(e){let t=$u(e.httpAddr,location);return t===void 0?s\
(T,{children:S(e.name)}):s("a",{href:t,children:S(e.name)})}function Gl(e){r\
eturn e!==null?s(T,{children:x(e)}):s("span",{class:"note",children:"unknown\
"})}var Jh=[{title:"Role",cell:({role:e,voter:t})=>s(T,{children:[s("span",{\
class:\`chip \${e}\`,children:e}),s("span",{class:"sub",children:t?"voter":"\
no vote"})]})},{title:"Health",cell:({alive:e,lastContactMs:t})=>s(T,{childr\
en:[s(Oe,{tone:e?"good":"bad",children:e?"reachable":"unreachable"}),s("span\
",{class:"sub",children:t===null?"":t===0?"now":\`\${He(t)} ago\`})]})},{tit\
le:"Lag in entries",kind:"number",cell:({lag:e})=>(e??0)<qh?Gl(e):s("b",{cla\
ss:"warn",children:Gl(e)})},{title:"Match index",kind:"number",cell:({matchI\
ndex:e})=>Gl(e)},{title:"gRPC address",cell:({rpcAddr:e})=>s("code",{childre\
n:S(e)})}];function zh({status:e}){let{members:t,node:n,leader:o,source:r}=e\
,i=\`As only \${S(n.name)} sees them, because it has no contact with a leade\
r\`,l=r==="leader"?"As the leader sees them":i,a=ei(e,o?.id)?"As this node, \
the leader, sees them":l;return s(re,{id:"members",title:"Members",tools:s("\
span",{class:"note",children:a}),children:s(Ze,{title:"Members",columns:[{ti\
tle:"Member",cell:d=>{let f=Object.entries(d.tags??{}).map(p=>p.join("="));r\
eturn s(T,{children:[ei(e,d.id)?S(d.name):s(wf,{...d}),ei(e,d.id)&&s("span",\
{class:"note",children:" this node"}),s("code",{class:"sub",children:S([d.ht\
tpAddr,...f].join(" "))})]})}},...Jh],rows:t.toSorted((d,f)=>d.name.localeCo\
mpare(f.name,"en",{numeric:!0})),idOf:({id:d})=>d,empty:"This node doesn't b\
elong to a cluster yet."})})}function Wh(e,t){let n={atMs:Ge.wallNow(),histo\
gram:Pu(e)},{samples:o=[],points:r}=t??{},i=o.filter(u=>u.atMs>=n.atMs-Hh),l\
=i[0]??o.at(-1),a=[.5,.99].map(u=>Mu(l?.histogram,n.histogram,u)).map(u=>u&&\
u*1e3);return{samples:[...i,n],points:po(r,{atMs:n.atMs,values:a})}}function\
 Qh({status:e}){let{leader:t}=e,n=ei(e,t?.id),{value:o,problem:r}=J("metrics\
",async(l,a)=>Wh(await l.text("metrics"),a),{hasRates:!0,weight:4,isPaused:!\
n});return s(gn,{title:"Append latency",lines:[["p50","blue"],["p99","amber"\
]],points:o?.points,format:He,children:[n?r?.message??"Appends that this nod\
e answered, estimated from buckets.":"Only the leader measures appends.",!n&\
&t&&s(T,{children:[" See ",s(wf,{...t}),"."]})]})}var _f=5,Bh={stable:"good"\
,rebalancing:"warn",empty:"plain"};function Ul(e=""){return J(e,async t=>t.l\
ist(["groups"],{topic:e}))}function Kl({state:e}){return s(Oe,{tone:Bh[e],ch\
ildren:e})}function xf({logs:e}){return s(T,{children:[s(Je,{title:"Groups"}\
),s(Yl,{groups:Ul(),logs:e})]})}function Yl(e){let{groups:t}=e,n=Ws(e.logs);\
return s(T,{children:[s(G,{of:t,what:"the groups"}),s(wt,{title:"All groups"\
,columns:[{title:"Name",cell:({name:r})=>s("a",{href:H(["groups",r]),childre\
n:S(r)}),rank:({name:r})=>r},{title:"Status",kind:"wide",cell:r=>s(tn,{of:Br\
(r,n)}),rank:r=>mr(Br(r,n))},{title:"State",cell:({state:r})=>s(Kl,{state:r}\
)},{title:"Members",kind:"number",cell:({memberCount:r})=>x(r),rank:({member\
Count:r})=>r},{title:"Lag",kind:"number",cell:r=>s(Xo,{...r}),rank:({lag:r})\
=>r},{title:"Topics",kind:"long",cell:({topics:r})=>s(Gh,{topics:r})}],rows:\
t.value,hasFailed:t.problem!==void 0,idOf:({name:r})=>r,textOf:({name:r,topi\
cs:i})=>[r,...i.map(({topic:l})=>l)].join(" "),order:"Status",empty:"There a\
re no groups. A group appears when a Kafka consumer joins it."})]})}function\
 Gh({topics:e}){let t=e.length-_f;return s("span",{class:"row",children:[e.s\
lice(0,_f).map(({topic:n})=>s("a",{href:H(["topics",n]),children:S(n)})),t>0\
&&s("span",{class:"note",children:["and ",x(t)," more"]}),e.length===0&&"\\u\
2013"]})}function kf(e){let t=Hl(e.name),n=J(t,async i=>i.json(t)),o=n.probl\
em?.code==="unknown-cursor",r=o?void 0:n.value;return s(T,{children:[s(Je,{t\
itle:e.name,above:[["Groups",H(["groups"])]],beside:r&&s(tn,{of:Br(r,Ws(e.lo\
gs))})}),s(G,{of:o?{problem:n.problem}:n,what:"this group"}),r&&s(Uh,{group:\
r})]})}function Uh({group:e}){let{state:t,memberCount:n,topics:o,partitions:\
r,lag:i,deleted:l=0}=e,a=te.value.query.tab==="members"?"members":"lag";retu\
rn s(T,{children:[s(Pe,{as:"tiles",facts:[["State",s(Kl,{state:t})],["Member\
s",x(n)],["Topics",x(o.length)],["Partitions",x(r.length)],["Lag",x(i)],["De\
leted unread",x(l),l>0&&"bad"]]}),s(Jn,{current:a,tabs:[["lag","Lag"],["memb\
ers","Members",x(n)]]}),a==="lag"&&s(Kh,{group:e}),a==="lag"&&s(Yh,{group:e}\
),a==="members"&&s(Zh,{group:e})]})}function Kh({group:e}){let t=bt();return\
 s(re,{id:"topics",title:"Topics",children:s(Ze,{title:"Topics",columns:[{ti\
tle:"Topic",cell:({topic:o})=>s("a",{href:H(["topics",o]),children:S(o)})},{\
title:"Lag",kind:"number",cell:({lag:o})=>x(o)},{title:"Actions",kind:"actio\
ns",cell:({topic:o})=>s(ey,{group:e,topic:o,refusal:t})}],rows:e.topics,idOf\
:({topic:o})=>o,empty:"The group hasn't read a topic yet."})})}function Yh({\
group:e}){let t=new Map(e.members.map(o=>[o.id,o]));return s(wt,{title:"Part\
itions",columns:[{title:"Name",cell:({topic:o,partition:r,log:i,offset:l})=>\
s(T,{children:[s("a",{href:H(["logs",i],{from:l??""}),children:["Partition "\
,r]}),s("span",{class:"sub",children:S(o)})]}),rank:({topic:o,partition:r})=\
>\`\${o} \${r}\`},{title:"Offset",kind:"number",cell:({offset:o})=>ge(o,x)},\
{title:"End offset",kind:"number",cell:({endOffset:o})=>x(o)},{title:"Lag",k\
ind:"number",cell:o=>s(Xo,{...o}),rank:({lag:o})=>o??-1},{title:"Member",kin\
d:"long",cell:({member:o})=>S(t.get(o??"")?.clientId||(o??"\\u2013"),200)},{\
title:"Last moved",kind:"tight",cell:({movedAt:o})=>o===null?"\\u2013":s(vt,\
{at:o})}],rows:e.partitions,idOf:({log:o})=>o,textOf:({log:o,member:r})=>\`\$\
{o} \${r??""}\`,order:"Name",empty:"The group has no partitions."})}function\
 Zh({group:e}){let t=new Map;for(let{member:i,lag:l}of e.partitions)t.set(i,\
(t.get(i)??0)+(l??0));let n=({id:i})=>t.get(i)??0;return s(wt,{title:"Member\
s",columns:[{title:"Name",cell:({clientId:i,instanceId:l,id:a})=>s(T,{childr\
en:[S(l??i,200)," ",s("span",{class:"sub",children:S(a,300)})]}),rank:({clie\
ntId:i,instanceId:l})=>l??i},{title:"Host",kind:"tight",cell:({host:i})=>s("\
code",{children:S(i,100)})},{title:"Lag",kind:"number",cell:i=>x(n(i)),rank:\
n},{title:"Partitions",kind:"long",cell:i=>s(Xh,{...i})}],rows:e.members,idO\
f:({id:i})=>i,textOf:({id:i,clientId:l,instanceId:a,host:u})=>[i,l,a,u].join\
(" "),order:"Name",empty:e.memberCount>0?"You may not read all topics of the\
 members, so they aren't shown.":"The group has no members."})}function Xh({\
assigned:e}){return s(T,{children:[e.map(({topic:t,partitions:n})=>s("div",{\
children:[S(t,249),": ",n.join(", ")]})),e.length===0&&"none"]})}function ey\
(e){let{group:t,topic:n,refusal:o}=e,r=async a=>{let u=fe(a,"to"),d=u==="tim\
e"?Math.max(0,new Date(fe(a,"time")).getTime()):u,f=JSON.stringify({topic:n,\
to:d}),p=await Ue(Hl(t.name,"reset"),{method:"POST",body:f}),{partitions:b}=\
Re(await p.text()),y=x(ue(b,k=>k.lag));return\`Reset \${he(b.length,"partiti\
on")} of \${n}. The lag is \${y} now.\`},i="The group has members. Stop them\
 first.",l=\`Reset the group \${S(t.name)}?\`;return s(ve,{form:{title:l,bod\
y:s(ty,{topic:n}),verb:"Reset",submit:r},refusal:o??(t.memberCount>0?i:void \
0),label:\`Reset in \${S(n)}\`,children:"Reset"})}function ty({topic:e}){let\
[t,n]=oe(!1);return s(T,{children:[s("p",{children:["This moves the group in\
 all partitions of the topic ",S(e),". If you move it back, it gets records \
again. If you move it forward, it skips records."]}),s("label",{children:["M\
ove to",s("select",{name:"to",onChange:o=>n(o.currentTarget.value==="time"),\
children:[s("option",{value:"earliest",children:"the oldest record"}),s("opt\
ion",{value:"latest",children:"the end"}),s("option",{value:"time",children:\
"the first record from a time on"})]})]}),t&&s("label",{children:["Time (",J\
t,")",s("input",{name:"time",type:"datetime-local",step:1,max:"9999-12-31T23\
:59",required:!0})]})]})}var Sf=\`
--
\`;function gr(e){let t=e?.lastIndexOf(Sf)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+Sf.length)}}function ti({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],l=o.findLast(u=>u.startsWit\
h("caused by ")),a=n.includes(i)?n:\`\${n} \${r}\`;return l===void 0||l.ends\
With(n)?a:\`\${a}, \${l}\`}var Pf=10,ny={done:"good",retry:"warn",dead:"bad"\
,failed:"bad"};function Mf(e){let{log:t,offset:n}=e,o=["logs",t.name,"queues\
"],r=I(o,{logId:t.id,limit:Pf}),i=J(\`\${r} \${n}\`,async a=>{let{queues:u,n\
ext:d}=await a.json(r),f=u.map(async({name:p,id:b})=>{let y=await a.json(I([\
...o,p,"jobs",\`\${n}\`],{id:b}));return{name:p,job:y}});return{jobs:await P\
romise.all(f),hasMore:d!==null}}),l=(i.value?.jobs??[]).map(({name:a,job:u})\
=>[S(a),s(oy,{job:u,link:H([...o,a,"jobs",\`\${n}\`])})]);return s(T,{childr\
en:[s(G,{of:i,what:"its jobs"}),l.length>0&&s("div",{class:"card-body",id:"r\
ecord-jobs",children:[s("h3",{children:"Jobs, by queue"}),s(Pe,{as:"list",fa\
cts:l}),i.value?.hasMore&&s("p",{class:"note",children:["These are the first\
 ",Pf," queues."]})]})]})}function ni({word:e}){return s(Oe,{tone:ny[e]??"pl\
ain",children:S(e,20)})}function oy({job:e,link:t}){let{state:n,outcome:o="u\
nknown",attempt:r,atMs:i=0,worker:l,error:a}=e,u=o==="unknown"?n:o,d=[u==="f\
inished"&&"outcome unknown",r>0&&he(r,"attempt"),n==="delayed"&&\`until \${T\
t(i)}\`,l!==void 0&&\`at \${S(l)}\`];return s(T,{children:[s("a",{href:t,chi\
ldren:s(ni,{word:u})})," ",s("span",{class:"note",children:d.filter(Boolean)\
.join(", ")}),a!==null&&s("div",{children:s("code",{class:"error",children:S\
(ti(gr(a)))})})]})}var ko={row:300,card:2e4},oi=4096,Cf=200;function So({rec\
ord:e,max:t=80}){let{key:n,keyBytes:o}=e;return o!==void 0?s(Xl,{base64:o,ma\
x:t/4}):n===void 0||n===""?s("span",{class:"note",children:n===""?"empty":"\\\
u2013"}):s("code",{children:Zl(n,t)})}function Zl(e,t){return S(e,t)+(e.leng\
th>t?"\\u2026":"")}function Xl({base64:e,max:t}){return s(T,{children:[s(Oe,\
{children:"bytes"})," ",s("code",{children:bu(e,t)})]})}function Mn({record:\
e}){let{message:t,form:n}=e;if(e.isRemoved)return s(Oe,{tone:"warn",children\
:"removed"});if(Rr(e))return s(Oe,{tone:"warn",children:"key erased"});if(n=\
=="null")return s(Oe,{children:"no value"});if(n==="bytes")return s(Xl,{base\
64:t,max:16});if(t==="")return s("span",{class:"note",children:"empty"});let\
 o=t.length-ko.row;return s(T,{children:[s("code",{class:"preview",children:\
S(t,ko.row)}),o>0&&s("span",{class:"note",children:he(o,"more character")})]\
})}function ri(e){let{log:t,offset:n}=e,o=Dr(t,{offset:n}),r=J(o,async f=>Qo\
(await f.text(o)),{everyMs:1/0}),i=J(o,Lu(t,n),{everyMs:1/0,isPaused:!en(t)}\
),[l,a]=i.value??[n-1,n+1],u=We(null);gt(()=>{let f=document.activeElement;r\
eturn()=>{f instanceof HTMLElement&&f.focus({preventScroll:!0})}},[]),gt(()=\
>{u.current?.contains(document.activeElement)||u.current?.focus()},[n]);let \
d=s(Le,{to:ne({record:"",as:""}),children:"Close"});return s("div",{class:"b\
eside",ref:u,tabIndex:-1,children:s(re,{id:"record",title:\`Record \${x(n)}\`\
,tools:d,children:[s(G,{of:r,what:"this record"}),r.value&&s(Ur,{record:r.va\
lue,path:o}),r.value&&s(Mf,{log:t,offset:n}),s("div",{class:"card-foot",chil\
dren:[s(Le,{to:l>=t.startOffset&&ne({record:l}),children:"Previous"}),s(Le,{\
to:a<t.endOffset&&ne({record:a}),children:"Next"}),s(Le,{to:t.endOffset>0&&n\
e({record:t.endOffset-1}),children:"Newest"})]})]})})}function Ur({record:e,\
path:t}){if(e.isRemoved)return s("div",{class:"card-body",children:s("p",{ch\
ildren:[s(Mn,{record:e})," Compaction or an erasure has removed this record.\
 No other record ever gets its offset."]})});let{timestamp:n,producedAtMs:o,\
form:r,message:i,headers:l={}}=e,a=Object.entries(l).map(([p,b])=>({name:p,v\
alue:b})),u=e.headerList??a,d=[["Time",s(vt,{at:n})]];o!==void 0&&d.push(["P\
roducer's time",Tt(o)]),d.push(["Key",s(So,{record:e,max:ko.card})]);let f=r\
==="bytes"?Ye(atob(i).length):he(i.length,"character");return d.push(["Value\
",r==="null"?s(Mn,{record:e}):\`\${r}, \${f}\`]),s("div",{class:"card-body",\
children:[s(Pe,{as:"list",facts:d}),Rr(e)&&s("p",{class:"note",children:"Thi\
s is the tombstone of an erasure, which removes the key's earlier records. L\
ater, it is removed too."}),u.length>0&&s("h3",{children:"Headers"}),u.lengt\
h>0&&s(Pe,{as:"list",facts:u.slice(0,Cf).map(ry)}),r!=="null"&&s(sy,{record:\
e,path:t}),s("p",{class:"note",children:[i.length>ko.card||u.length>Cf?"This\
 is only a part. ":"",s("a",{href:t,onClick:Ss,children:"Show all as JSON"})\
]})]})}function ry({name:e,value:t,encoding:n}){let o=Zl(e,1e3);return t===n\
ull?[o,s(Oe,{children:"no value"})]:n==="base64"?[o,s(Xl,{base64:t,max:oi})]\
:[o,s("code",{children:Zl(t,ko.card)})]}function sy({record:e,path:t}){let{m\
essage:n,form:o}=e,r=qt(()=>o==="bytes"?void 0:gu(n,ko.card),[e]),i=[...r?["\
JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],l=i.find(d=>d===te.value.query\
.as)??i[0],a={Accept:"application/octet-stream"},u=J(t,async d=>{let f=await\
 d.blob(t,{headers:a}),p=hu(new Uint8Array(await f.slice(0,oi).arrayBuffer()\
));return f.size>oi?\`\${p}
\${he(f.size-oi,"more byte")}\`:p},{everyMs:1/0,isPaused:l!=="Bytes"});retur\
n s(T,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(d=>s("a",{href:ne({as:d}),"aria-current":d===l?"true":void 0,ch\
ildren:d}))}),s(G,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group",\
"aria-label":"Value",class:l==="Bytes"?"dump":"",children:[l==="JSON"&&r?.ma\
p(({kind:d,text:f})=>s("span",{class:d,children:S(f)})),l==="Text"&&S(n,ko.c\
ard),l==="Bytes"&&u.value]})]})}var iy=[...Object.values(zu),Wu,"traceparent\
","tracestate"];function Tf(e){let{message:t,form:n,key:o,isRemoved:r,keyByt\
es:i,headerList:l}=e,a=Object.entries(e.headers??{}).filter(([f])=>!iy.inclu\
des(f));if(!((r??i??l)===void 0&&(n==="JSON"||n==="text"&&!t.includes("\\r")\
)&&(o===void 0||/^.+$/.test(o))&&a.every(([f,p])=>/^[^\\s:]+$/.test(f)&&/^(\\\
S.*)?$/.test(p))))return;let d=a.map(f=>f.join(": ")).join(\`
\`);return{message:t,form:n==="JSON"?n:"Text",key:o??"",headers:d}}var ly={n\
ot_applied:"Nothing was appended.",unknown:"It may have been appended. It's \
safe to press Append again: nothing is appended twice.",applied:"It was appe\
nded."},ay="The log was deleted and created again. To append to it, open thi\
s form again.";function Rf(e){let[t]=oe(e.log),n=e.refusal??(t.id===e.log.id\
?void 0:ay),o=We(null),r=We(void 0),[i,l]=oe(void 0),a=d=>o.current?.querySe\
lector(\`[name=\${d}]\`)?.focus();kn(()=>a("message"),[]);let u=async()=>{if\
(o.current===null||n!==void 0||i==="busy")return;let d=ta(o.current);if(type\
of d!="string"){a(d.field),l(s("p",{class:"fault",children:S(d.fault)}));ret\
urn}l("busy"),r.current=na(d,r.current);let{said:f,isAppended:p}=await cy(t,\
r.current);p&&(r.current=void 0),l(f),go()};return s(re,{id:"append",title:"\
Append a record",tools:s(Le,{to:ne({append:""}),children:"Close"}),children:\
s("form",{ref:o,class:"card-body",autocomplete:"off",onKeyDown:d=>uy(d,u),on\
Submit:d=>{d.preventDefault(),u()},children:[s(ea,{}),s("div",{class:"row",c\
hildren:[s("button",{type:"submit",class:"primary","aria-disabled":n!==void \
0||i==="busy",title:n,onClick:d=>Yi(d)&&d.preventDefault(),children:"Append"\
}),s("span",{class:"note",children:n??"or press Ctrl+Enter"})]}),s("div",{ro\
le:"status",children:i==="busy"?"Appending\\u2026":i})]})})}function uy(e,t)\
{if(e.key!=="Enter"||e.isComposing)return;let n=e.ctrlKey||e.metaKey;!n&&e.t\
arget instanceof HTMLTextAreaElement||((n||e.repeat)&&e.preventDefault(),n&&\
!e.repeat&&t())}function ea({draft:e}){let[t,n]=oe(e?.form??"Text");return s\
("div",{class:"fields",children:[s("label",{class:"whole",children:["Value",\
s("textarea",{name:"message",rows:4,spellcheck:!1,defaultValue:e?.message})]\
}),s("label",{children:["Store as",s("select",{name:"form",value:t,onChange:\
o=>n(o.currentTarget.value),children:[s("option",{children:"Text"}),s("optio\
n",{children:"JSON"})]})]}),s("label",{children:["Key (optional)",s("input",\
{name:"key",type:"text",spellcheck:!1,defaultValue:e?.key})]}),s("label",{ch\
ildren:["Headers (optional)",s("textarea",{name:"headers",rows:e?2:1,default\
Value:e?.headers,spellcheck:!1,placeholder:"name: value"})]})]})}function ta\
(e){let t=fe(e,"message"),n=fe(e,"form")==="JSON";try{n&&Re(t)}catch(i){retu\
rn{field:"message",fault:\`This isn't JSON: \${i.message}\`}}let o=new Map;f\
or(let i of fe(e,"headers").match(/\\S.*/g)??[]){let[,l,a=""]=/^([^:]+):\\s*\
(.*)$/.exec(i)??[];if(l===void 0)return{field:"headers",fault:"Write each he\
ader as name: value."};if(o.has(l.trim()))return{field:"headers",fault:"Name\
 each header only once."};o.set(l.trim(),a)}let r=JSON.stringify({json:n,key\
:fe(e,"key")||void 0,headers:o.size>0?Object.fromEntries(o):void 0});return\`\
{"message":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}function na(e,t){retur\
n t?.body===e?t:{body:e,key:\`dashboard-\${vs.uuid()}\`}}async function oa({\
name:e,id:t},{body:n,key:o}){let r=t===0?"dashboard/append":I(["logs",e,"dat\
a"],{id:t}),i=await st(r,{method:"POST",headers:{"Idempotency-Key":o},body:n\
});return Re(await i.text())}async function cy(e,t){let n=Ge.now();try{let{o\
ffset:o,duplicate:r}=await oa(e,t),i=\` in \${He(Ge.now()-n)}, on the disks \
of a majority\`;return{said:s("p",{class:"notice good",children:[r?"Already \
appended":"Appended"," at offset"," ",s("a",{href:ne({tab:"",record:o}),chil\
dren:x(o)}),r?"":i,"."]}),isAppended:!0}}catch(o){let{message:r,outcome:i}=R\
t(o);t.isInDoubt||=i==="unknown";let l=t.isInDoubt&&i!=="applied"?"unknown":\
i;return{said:s("p",{class:"notice bad",children:\`\${S(r)} \${ly[l??""]??""\
}\`}),isAppended:!1}}}var Of=25,sa=["dead","delayed","waiting","active"],ra=\
{state:"delayed",run:["Run","run"]},si={dead:{state:"dead",title:"Dead jobs"\
,run:["Retry","retry"]},waiting:{state:"waiting",title:"Waiting jobs"},activ\
e:{state:"active",title:"Active jobs"},delayed:{...ra,title:"Delayed jobs"},\
retries:{...ra,title:"Retries",part:{hasFailed:"true",others:"Jobs that are \
planned for later stay as they are."}},planned:{...ra,title:"Planned jobs",p\
art:{hasFailed:"false",others:"Retries stay as they are."}}},dy={title:"Work\
er",cell:({worker:e="\\u2013"})=>S(e)};function Lf(e){let[t,n]=oe(!1);return\
 t?s(Kr,{...e,list:"delayed"},"all"):s(T,{children:[s(Kr,{...e,list:"retries\
",onOlder:()=>n(!0)}),s(Kr,{...e,list:"planned"})]})}function ia(e){let{key:\
t="",error:n=""}=te.value.query;return{key:t,error:e==="dead"?n:""}}function\
 Nf({title:e,state:t}){let{key:n,error:o}=ia(t),r=n&&\` with the key \${S(n,\
80)}\`;return e.toLowerCase()+r+(o&&\` whose error contains "\${S(o)}"\`)}fu\
nction Kn({log:e,name:t},n){return["logs",e,"queues",t,"jobs",\`\${n}\`]}fun\
ction Kr(e){let{queue:t,list:n}=e,{state:o,title:r,part:i}=si[n],[l,a]=n==="\
retries"?[n,"retriesFrom"]:["jobs","from"],{[a]:u}=te.value.query,{key:d,err\
or:f}=ia(o),p={id:t.id,from:u,key:d,error:f,hasFailed:i?.hasFailed,limit:Of}\
,b=I(["logs",t.log,"queues",t.name,o],p),y=J(b,async M=>fo(await M.text(b)))\
;gt(()=>{y.problem?.code==="unsafe-change"&&e.onOlder?.()});let k=y.value?.n\
ext??void 0,C=i||d||f?u!==void 0||y.value?.records[0]:t[o]>0;return s(re,{id\
:l,title:r,tools:C&&s(ii,{...e}),children:[s(G,{of:y,what:"the jobs"}),s(Ze,\
{title:r,columns:my(e),rows:y.value?.records,hasFailed:y.problem!==void 0,id\
Of:({offset:M})=>M,empty:\`There are no \${u===void 0?"":"more "}\${Nf(si[n]\
)}.\`}),(u!==void 0||k!==void 0)&&s("div",{class:"card-foot",children:[s(Le,\
{to:u!==void 0&&ne({[a]:""}),children:"First"}),s(Le,{to:k!==void 0&&ne({[a]\
:k}),children:"Next"})]})]})}function Df({queue:e}){let{from:t}=te.value.que\
ry,n={id:e.id,before:t,limit:Of},o=I(["logs",e.log,"queues",e.name,"finished\
"],n),r=J(o,async l=>fo(await l.text(o))),i=r.value?.next??void 0;return s(r\
e,{id:"jobs",title:"Finished jobs",children:[s(G,{of:r,what:"the jobs"}),s(Z\
e,{title:"Finished jobs",columns:[...Af(e),{title:"Value",kind:"wide",cell:l\
=>s(Mn,{record:l})},{title:"Outcome",kind:"tight",cell:({outcome:l="\\u2013"\
})=>l},{title:"Added",kind:"tight",cell:({timestamp:l})=>s(vt,{at:l})}],rows\
:r.value?.records,hasFailed:r.problem!==void 0,idOf:({offset:l})=>l,empty:"T\
here are no finished jobs here."}),(t!==void 0||i!==void 0)&&s("div",{class:\
"card-foot",children:[s(Le,{to:t!==void 0&&ne({from:""}),children:"Newest"})\
,s(Le,{to:i!==void 0&&ne({from:i}),children:"Older"})]})]})}function fy({pro\
gress:e}){return\`Progress: \${JSON.stringify(e)}\`}function Af(e){return[{t\
itle:"Offset",kind:"tight",cell:({offset:t})=>s("a",{href:H(Kn(e,t)),childre\
n:x(t)})},{title:"Key",cell:t=>s(So,{record:t})}]}function my(e){let{queue:t\
,list:n}=e,o=n==="dead"?"Died":"Due";return[...Af(t),{title:n==="planned"?"V\
alue":"Value and last error",kind:"wide",cell:r=>s(T,{children:[s(Mn,{record\
:r}),r.priority!==void 0&&s("div",{children:["Priority: ",r.priority]}),r.pr\
ogress!==void 0&&s(Mn,{record:{...r,form:"text",message:fy(r)}}),r.error!=nu\
ll&&s(li,{text:r.error})]})},...n==="active"?[dy]:[],{title:"Attempts",kind:\
"number",cell:({attempt:r=0})=>x(r)},{title:o,kind:"tight",cell:({diedAt:r,d\
ueAt:i=""})=>s(vt,{at:r??i})},{title:"Actions",kind:"actions",cell:({offset:\
r})=>s(ii,{...e,offset:r})}]}function ii(e){let{queue:t,refusal:n,offset:o}=\
e,{state:r,part:i,run:[l,a]=[]}=si[e.list],u=o===void 0,d=u?\`all \${Nf(si[e\
.list])}\`:\`job \${o}\`,{key:f,error:p}=ia(r),b={id:t.id,key:f,error:p,offs\
ets:o,hasFailed:i?.hasFailed},y=["logs",t.log,"queues",t.name,r],k=async(ie,\
U)=>{let le=await Ue(I(U,b),{method:ie});return he(Re(await le.text()).count\
,"job")},C=\`The queue has \${he(t[r],\`\${r} job\`)}.\`,M=p?"The other dead\
 jobs":f&&"Jobs with other keys",L=i?.others??(M?\`\${M} stay as they are.\`\
:C),_=p?"all matches":"all",A=u?\`\${L} \`:"",R=s("p",{children:[A,"Workers \
get them as soon as they are free."]}),V=s("p",{children:[A,r==="active"&&"T\
he worker is told to stop, but may have done the work. ","A dropped job neve\
r runs again. Its record stays in the log."]});return s(T,{children:[l&&a&&s\
(ve,{change:async()=>\`\${await k("POST",[...y,a])} will run now.\`,refusal:\
n,label:\`\${l} \${d}\`,...u&&{question:{title:\`\${l} \${d}?\`,body:R,verb:\
l}},children:u?\`\${l} \${_}\`:l}),s(ve,{change:async()=>\`Dropped \${await \
k("DELETE",y)}.\`,refusal:n,label:\`Drop \${d}\`,question:{title:\`Drop \${d\
}?\`,body:V,verb:"Drop"},isDangerous:!0,children:u?\`Drop \${_}\`:"Drop"})]}\
)}function li({text:e}){let t=ti(gr(e));return s(T,{children:[s("code",{clas\
s:"error",children:S(t)}),t!==e&&s("details",{children:[s("summary",{childre\
n:"Show the whole error"}),s("code",{class:"error",children:S(e)})]})]})}var\
 py="The form can't hold this job exactly, for example because it isn't text\
.";function ai(e){let{queue:t,log:n,original:o}=e,r=We(void 0),i=o?Tf(o):{fo\
rm:"JSON"},l=async d=>{let f=ta(d);if(typeof f!="string")throw Qn(f.fault);l\
et{offset:p}=await oa(n,r.current=na(f,r.current));return rt(H(Kn(t,p))),\`A\
dded job \${x(p)}.\`},a=i&&s(T,{children:[s(ea,{draft:i}),s("p",{class:"note\
",children:["Every queue of the log ",S(n.name)," gets the job."," ",o&&"The\
 original stays as it is."]})]}),u=o?\`Add a copy of job \${x(o.offset)}\`:"\
Add a job";return s(ve,{form:{title:u,body:a,verb:"Add",submit:l},refusal:e.\
refusal??(i?void 0:py),isPrimary:!o,children:o?"Copy and edit":u})}function \
jf(e){let{queue:t,job:n,last:o}=e;return o?.result?s($f,{...o.result,event:o\
,queueId:t.id}):o?.outcome!=="done"?n?s(gy,{queueId:t.id,job:n}):null:s(re,{\
id:"job-result",title:"Result",children:s("p",{class:"empty",children:"The j\
ob has stored no result."})})}function $f({log:e,offset:t,event:n,queueId:o}\
){let r=I(["logs",e,"data"],{offset:t}),i=J(r,async u=>Qo(await u.text(r)),{\
everyMs:3e4}),l=n&&i.value&&of({...i.value,timestampMs:Date.parse(i.value.ti\
mestamp)},n,o),a=s("a",{href:H(["logs",e],{from:t,record:t}),children:["Reco\
rd ",x(t)," of ",S(e)]});return s(re,{id:"job-result",title:"Result",tools:a\
,children:[s(G,{of:i,what:"the result"}),l&&s("p",{class:"empty",children:"T\
hat record is newer than the job's end. The result was probably deleted with\
 its log."}),i.value&&!l&&s(Ur,{record:i.value,path:r})]})}function gy({queu\
eId:e,job:t}){let{results:n=""}=te.value.query,{offset:o,key:r=\`\${e}/\${o}\
\`,timestamp:i}=t,l={queueId:e,job:o,key:r,fromMs:Date.parse(i)},a=J(n,async\
(u,d)=>d?.next===null?d:u.json(I(["logs",n,"job-result"],{...l,from:d?.next}\
)),{everyMs:1e3,isPaused:n===""});return a.value?.offset!=null?s($f,{log:n,o\
ffset:a.value.offset,queueId:e}):s(re,{id:"job-result",title:"Result",childr\
en:[s(G,{of:a,what:"the result"}),s("form",{class:"card-body",onSubmit:u=>{u\
.preventDefault(),rt(ne({results:fe(u.currentTarget,"results").trim()}))},ch\
ildren:[s("p",{class:"note",children:"No event says where the result is. If \
the worker stores results, name their log."}),s("div",{class:"joined",childr\
en:[s("input",{name:"results",type:"text",required:!0,spellcheck:!1,autocapi\
talize:"off","aria-label":"Log of the results",placeholder:"Log of the resul\
ts",defaultValue:n}),s("button",{type:"submit",children:"Find"})]}),s("p",{r\
ole:"status",children:a.value&&(a.value.next===null?"That log has no result \
of this job.":"Searching\\u2026")})]})]})}var hy=10;function Ef(e){let{log:t\
,name:n,offset:o}=e,r=["logs",t,"queues",n],i=J(I(r),async f=>({queue:await \
f.json(I(r)),log:await f.json(I(["logs",t]))}),{everyMs:1e4}),l=[["Queues",H\
(["queues"])],[t,H(["logs",t],{tab:"queues"})],[n,H(r)]],a={title:\`Job \${x\
(o)}\`,above:l},{value:u,problem:d}=i;return u&&d?.code.startsWith("unknown-\
")!==!0?s(yy,{...u,offset:o,heading:a},u.queue.id):s(T,{children:[s(Je,{...a\
}),s(G,{of:{problem:d},what:"this job"})]})}function yy(e){let{queue:t,log:n\
,offset:o}=e,r=bt(n.name),i=I(Kn(t,o),{id:t.id}),l=J(i,async A=>A.json(i)),a\
=I(["logs",n.name,"data"],{id:n.id,offset:o}),u=J(a,async A=>Qo(await A.text\
(a)),{everyMs:3e4}),[d,f]=[l.value,u.value],p=by(t,o,d),{state:b,outcome:y="\
unknown"}=d??{},k=b&&s(ni,{word:y==="unknown"?b:y}),C=p.value?.events.at(-1)\
,M=t.events!=null&&(p.value??p.problem)===void 0,L=b==="finished"&&(y==="don\
e"||y==="unknown"),_=s("a",{href:H(["logs",n.name],{from:o,record:o}),childr\
en:"Show in the log"});return s(T,{children:[s(Je,{...e.heading,beside:k,chi\
ldren:[f&&s(ai,{queue:t,log:n,original:f,refusal:r}),b&&b!=="finished"&&s(ii\
,{queue:t,list:b,offset:o,refusal:r})]}),s(G,{of:l,what:"this job"}),s(Zo,{r\
eason:r}),d&&b!=="finished"&&s(vy,{...d}),t.events==null?s(Zs,{queue:t,refus\
al:r}):s(wy,{history:p}),s("div",{class:"pair",children:[(d??f)&&s(re,{id:"v\
alue",title:"Value",tools:_,children:[s(G,{of:u,what:"the value"}),f&&s(Ur,{\
record:f,path:a})]}),!M&&(L||C?.result)&&s(jf,{queue:t,job:f,last:C})]})]})}\
function by(e,t,n){let o=async(i,l)=>{let a=l?.next??void 0,u=l&&a!==void 0?\
[...l.events]:[];for(let d=hy;;d-=1){let f=I([...Kn(e,t),"history"],{id:e.id\
,from:a}),{next:p,...b}=await i.json(f);if(u.push(...b.events),p===null||d==\
=1)return{events:u,next:p};a=p}},r={everyMs:15e3,isPaused:e.events==null};re\
turn J([e.events,n?.state,n?.attempt].join(),o,r)}function vy({state:e,attem\
pt:t,atMs:n,worker:o,priority:r,progress:i,error:l}){let a=[[e==="dead"?"Die\
d":"Due",ge(n,Tt)],[e==="active"?"Attempt":"Failed attempts",x(t)]];return o\
!==void 0&&a.push(["Worker",S(o)]),r!==void 0&&a.push(["Priority",r]),i!==vo\
id 0&&a.push(["Progress",s("code",{children:S(JSON.stringify(i))})]),l!==nul\
l&&a.push(["Last error",s(li,{text:l})]),s(re,{id:"state",title:"State",chil\
dren:s("div",{class:"card-body",children:s(Pe,{as:"list",facts:a})})})}funct\
ion wy({history:e}){let t=e.value?.events.map((o,r,i)=>({...o,...Ks(o,i[r-1]\
),at:r})),n=t&&Ar(t);return s(re,{id:"attempts",title:"Attempts",children:[s\
(G,{of:e,what:"the attempts"}),s(Ze,{title:"Attempts",columns:[{title:"Attem\
pt",kind:"tight",cell:({attempt:o,outcome:r})=>s(T,{children:[x(o)," ",s(ni,\
{word:r})]})},{title:"Ended",kind:"tight",cell:({endedAtMs:o})=>Tt(o)},{titl\
e:"Waited",kind:"number",cell:({waitMs:o})=>ge(o,He)},{title:"Ran",kind:"num\
ber",cell:({runMs:o})=>ge(o,He)},{title:"Worker",cell:({worker:o="\\u2013"})\
=>S(o)},{title:"Error",kind:"wide",cell:({error:o})=>o&&s(li,{text:o})}],row\
s:n?.rows,hasFailed:e.problem!==void 0,idOf:({at:o})=>o,empty:"This job has \
no events. An attempt gets one when it ends, if events are on by then."}),e.\
value?.next!=null&&s("p",{class:"notice plain",children:"Still looking for m\
ore events."}),n?.foot]})}function hr(e){let{name:t,partitions:n}=e.log,o=nt\
(t);return n===void 0&&o===t?null:s("p",{class:"notice plain partition",chil\
dren:[s("strong",{children:["Partition ",ot(t)," ",n!==void 0&&\`of \${x(n)}\
\`]})," ","of the topic ",s("a",{href:H(["topics",o]),children:S(o)}),". ",e\
.children]})}function Vf(e){let{log:t,cursors:n}=e;return s(T,{children:[s(G\
,{of:n,what:"the cursors"}),s(wt,{title:"Cursors",columns:[{title:"Name",cel\
l:r=>s(_y,{...r}),rank:({name:r,group:i})=>i??r},{title:"Status",kind:"wide"\
,cell:r=>s(tn,{of:zs(r,t.rate)})},{title:"Offset",kind:"number",cell:({offse\
t:r})=>s("a",{href:H(["logs",t.name],{from:r}),children:x(r)}),rank:({offset\
:r})=>r},{title:"Lag",kind:"number",cell:r=>s(Xo,{...r}),rank:({lag:r})=>r},\
{title:"Holder",cell:({holder:r})=>S(r??"\\u2013")},{title:"Last moved",kind\
:"tight",cell:({movedAt:r})=>s(vt,{at:r})},{title:"Actions",kind:"actions",c\
ell:r=>s(xy,{...e,cursor:r})}],rows:n.value,hasFailed:n.problem!==void 0,idO\
f:({id:r})=>r,textOf:({name:r,group:i,holder:l})=>\`\${i??r} \${l??""}\`,ord\
er:"Lag",empty:"This log has no cursors. A cursor appears when a reader firs\
t saves its place."})]})}function _y({name:e,group:t}){return t===void 0?s(T\
,{children:S(e)}):s(T,{children:[s("a",{href:H(["groups",t]),children:S(t)})\
," ",s("span",{class:"sub",children:"Kafka group"})]})}function xy({log:e,re\
fusal:t,cursor:n}){let o=S(n.group??n.name),r=async a=>{let u=Number(fe(a,"o\
ffset")),d=JSON.stringify({offset:u,reset:!0,id:n.id,logId:e.id});return awa\
it Ue(I(["logs",e.name,"cursors",n.name]),{method:"PUT",body:d}),\`The curso\
r \${o} is at offset \${x(u)} now.\`},i=n.holder===null?void 0:"A reader hol\
ds this cursor. Stop it first.",l=s(ky,{log:e,cursor:n});return s(ve,{refusa\
l:t??i,label:\`Reset \${o}\`,form:{title:\`Reset the cursor \${o}?\`,body:l,\
verb:"Reset",submit:r},children:"Reset"})}function ky(e){let{startOffset:t}=\
e.log,{offset:n,lag:o,deleted:r=0}=e.cursor,i=Math.max(e.log.endOffset,n+r+o\
),[l,a]=oe(String(n));return s(T,{children:[s("p",{children:["It is at offse\
t ",x(n),". If you move it back, its reader gets records again. If you move \
it forward, its reader skips records."]}),s("p",{children:"Stop its readers \
first. A running Kafka consumer would overwrite the new offset."}),s(hr,{log\
:e.log,children:"The other partitions stay as they are."}),s("label",{childr\
en:["New offset",s("input",{name:"offset",type:"number",required:!0,min:t,ma\
x:i,value:l,onInput:u=>a(u.currentTarget.value)})]}),s("div",{class:"row",ch\
ildren:[s("button",{type:"button",onClick:()=>a(String(t)),children:["Start:\
 ",x(t)]}),s("button",{type:"button",onClick:()=>a(String(i)),children:["End\
: ",x(i)]})]})]})}var Sy=[{title:"Offset",kind:"tight",cell:({offset:e})=>s(\
"a",{href:ne({record:e}),"aria-label":\`Read offset \${e}\`,children:x(e)})}\
,{title:"Time",kind:"tight",cell:({timestamp:e})=>s(vt,{at:e})},{title:"Key"\
,cell:e=>s(So,{record:e})},{title:"Value",kind:"wide",cell:e=>s(Mn,{record:e\
})}];function Ff({log:e}){let{from:t="",key:n="",record:o=""}=te.value.query\
,r=t==="",i=\`\${t} \${n}\`,[l,a]=oe(void 0);kn(()=>a(void 0),[i]);let u=l==\
=i,d=J(i,r?Au(e,n):Du(e,t,n),r?{everyMs:500,everyMsMax:3e3,isPaused:u}:{ever\
yMs:1/0}),{value:f,problem:p}=d,b=u?"Paused":f&&!p?"Live":"Connecting",y=cn(\
o),k=r&&s(T,{children:[s(Oe,{tone:b==="Live"?"good":"plain",children:b}),s("\
button",{type:"button",onClick:()=>a(u?void 0:i),children:u?"Resume":"Pause"\
})]}),C=r?f?.records.at(-1)?.offset:void 0;return s("div",{class:y===void 0?\
"split":"split open",children:[y!==void 0&&s(ri,{log:e,offset:y}),s(re,{id:"\
records",title:r?"Newest records":"Records",tools:k,children:[s("div",{class\
:"toolbar",children:[s(Ty,{}),s(My,{log:e,page:f})]}),s(G,{of:d,what:"the re\
cords"}),p?.code==="keys-not-kept"&&s("p",{class:"card-body",children:s("a",\
{href:H(["logs",e.name],{tab:"search",key:n}),children:"Search without an in\
dex"})}),s(Ze,{title:r?"Records, newest first":"Records, oldest first",colum\
ns:Sy,rows:r?f?.records.toReversed():f?.records,idOf:({offset:M})=>M,chosenI\
d:y,empty:r?Py(e,n):"There are no records on this page.",hasFailed:p!==void \
0})]}),s(er,{text:C===void 0?"":\`Newest offset: \${C}.\`,everyMs:2e4})]})}f\
unction Py(e,t){let{startOffset:n,endOffset:o}=e;return t===""||n===o?"There\
 are no records yet.":\`None of \${ws([e])}\${he(o-n,"record")} has this key\
.\`}function My(e){let{from:t="",key:n=""}=te.value.query,{log:o,page:r}=e,i\
=r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),l=\`before:\${i}\`,\
a=r?.next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r?.startOffset??0)\
;return s("nav",{class:"row","aria-label":"Pages of records",children:[n!=="\
"&&s(Le,{to:ne({key:"",from:""}),children:["Clear key ",S(n,30)]}),s(Le,{to:\
t!=="earliest"&&ne({from:"earliest"}),children:"Oldest"}),s(Le,{to:n===""&&u\
&&ne({from:l}),children:"Older"}),s(Le,{to:t!==""&&a<o.endOffset&&ne({from:a\
}),children:"Newer"}),s(Le,{to:t!==""&&ne({from:""}),children:"Follow"})]})}\
function Cy(e,t){if(e==="Key")return ne({key:t,from:"",record:""});if(e==="O\
ffset"){let o=cn(t);return o===void 0?void 0:ne({key:"",from:o,record:o})}le\
t n=new Date(t);if(!Number.isNaN(n.getTime()))return ne({from:\`timestamp:\$\
{n.toISOString()}\`,record:""})}function Ty(){let[e,t]=oe(te.value.query.key\
?"Key":"Offset"),[n,o]=oe(!1),r=l=>{let a=Cy(e,fe(l,"place"));o(a===void 0),\
a!==void 0&&rt(a)},i={name:"place","aria-label":e,"aria-invalid":n};return s\
("form",{class:"row",autocomplete:"off",onSubmit:l=>{l.preventDefault(),r(l.\
currentTarget)},children:[s("select",{"aria-label":"Jump to",value:e,onChang\
e:l=>{t(l.currentTarget.value),o(!1)},children:["Offset","Time","Key"].map(l\
=>s("option",{value:l,children:l}))}),e==="Time"?s("input",{...i,type:"datet\
ime-local",step:1},e):s("input",{...i,type:"text",placeholder:e==="Key"?"ord\
er-7":"0"},e),e==="Time"&&s("span",{class:"note",children:Jt}),s("button",{t\
ype:"submit",children:"Go"}),n&&s("p",{class:"fault",role:"alert",children:e\
==="Time"?"Enter a day and a time.":"An offset is a whole number from 0."})]\
})}var If={pending:["warn","Some member still has the records"],"values-remo\
ved":["plain","Only the tombstone still has the key"],done:["good","No membe\
r has the key or its records"]},Ry=[{title:"Offset",kind:"tight",cell:({offs\
et:e})=>x(e),rank:e=>e.offset},{title:"Started",kind:"tight",cell:({startedA\
t:e})=>s(vt,{at:e})},{title:"State",kind:"long",cell:({state:e})=>s(T,{child\
ren:[s(Oe,{tone:If[e][0],children:e}),s("span",{class:"sub",children:If[e][1\
]})]})},{title:"Waits for",kind:"long",cell:({waitsFor:e,unseenBy:t})=>s(T,{\
children:[S(e.join("; "),1e3)||"\\u2013",t&&s("span",{class:"sub",children:[\
"Not yet seen by ",S(t.join(", "),1e3)]})]})}];function qf(e){let{log:t,refu\
sal:n}=e,o=J(t.name,async i=>Oy(i,t),{isPaused:n!==void 0}),r=\`\${he(t.eras\
ing??0,"erasure")} under way.\`;return s(T,{children:[s(Ly,{...e}),s(G,{of:o\
,what:"the erasures"}),s(wt,{title:"Erasures",columns:Ry,rows:n===void 0?o.v\
alue:[],hasFailed:o.problem!==void 0,idOf:({offset:i})=>i,textOf:({offset:i,\
state:l})=>\`\${i} \${l}\`,order:"Offset",empty:n===void 0?"No key has been \
erased.":\`\${r} \${n}\`})]})}async function Oy(e,{name:t,id:n}){let o=[];fo\
r(let r=0;r!==null;){let i=I(["logs",t,"erasures"],{logId:n,from:r,isPassive\
:"true"}),l=await e.json(i);o.push(...l.erasures),r=l.next}return o}function\
 Ly({log:e,partitions:t,refusal:n}){let{name:o,id:r,keys:i=!1,tombstoneMs:l=\
Wo.tombstoneMs}=e,[a,u]=oe(""),[d,f]=oe(""),p=async()=>{let M=JSON.stringify\
({key:a,logId:r,...d!==""&&{encoding:d}}),L=await Ue(I(["logs",o,"erasures"]\
),{method:"POST",body:M});return u(""),\`Started the erasure \${x(Re(await L\
.text()).offset)}.\`},b=t.length===1?"":\`all \${x(t.length)} partitions of \
\`,y=\`"\${S(a,500)}"\`,k=s(T,{children:[s("p",{children:["This removes all \
records of the key ",s("code",{class:"exact",children:y})," from"," ",b+S(o)\
,", on every member. You can't undo it."]}),s("p",{class:"note",children:["A\
 tombstone with the key stays for ",dn(l),". Backups aren't changed."]})]}),\
C=i?void 0:"Turn on the index by key in the settings first.";return s(re,{id\
:"erase",title:"Erase a key",children:s("div",{class:"card-body",children:[s\
("p",{class:"note",children:["An erasure permanently removes all records tha\
t a key has so far. ",C]}),s("div",{class:"row",children:[s("input",{type:"t\
ext","aria-label":"Key to erase",placeholder:"Key",spellcheck:!1,autocapital\
ize:"off",autocomplete:"off",value:a,onInput:M=>u(M.currentTarget.value)}),s\
("select",{"aria-label":"Form of the key",onChange:M=>f(M.currentTarget.valu\
e),children:[s("option",{value:"",children:"text"}),s("option",{value:"base6\
4",children:"bytes in base64"})]}),s(ve,{change:p,refusal:n??C??(a===""?"Typ\
e a key first.":void 0),question:{title:\`Erase a key in \${S(o)}?\`,body:k,\
verb:"Erase",name:o},isDangerous:!0,children:"Erase the key"})]})]})})}funct\
ion ui({name:e}){let t=pr(e),n=bt(e,"admin"),o=t.value?.logs??[],[r]=o;if(r=\
==void 0)return s(G,{of:t,what:"compaction and erasures"});let i=o.some(({co\
mpact:l,erasing:a})=>(l??a)!==void 0);return s(T,{children:[i&&s(dc,{codes:[\
"compaction-behind","compaction-with-retention","erasure-stuck","erasures-re\
fused"]}),s(Zd,{log:r,partitions:o,refusal:n}),s(qf,{log:r,partitions:o,refu\
sal:n})]})}var Hf={records:1e4,characters:32*2**20},ci=class{logCount;hasHol\
es;searched=0;matchCount=0;mayLackKeys=!1;matches=[];#t=0;#e;#n;#o;construct\
or(t,n,o){let{contains:r,key:i,since:l,until:a}=n,u=l===""?"earliest":\`time\
stamp:\${l}\`,d=a===""?"":\`timestamp:\${a}\`;this.logCount=t.length,this.ha\
sHoles=t.some(en),this.#e=t.map(f=>({log:f,from:u,to:d})),this.#n={contains:\
r,key:i,scan:"true"},this.#o=o}get isDone(){return this.#e.length===0}get is\
Full(){return this.matches.length>=Hf.records||this.#t>=Hf.characters}get to\
tal(){let t=({log:n,from:o,to:r})=>(typeof r=="number"?r:n.endOffset)-(typeo\
f o=="number"?o:n.startOffset);return this.searched+ue(this.#e,n=>Math.max(0\
,t(n)))}dropMatches(){this.matches=[],this.#t=0}async run(t,n){for(let[o]=th\
is.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=await this.#r(o,t);if(t.ab\
orted)return;this.#s(o,r),n()}}async#r({log:t,from:n,to:o},r){try{return awa\
it this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){if(i.code!=="offset-trimme\
d")throw i;return this.#o(t,{...this.#n,from:"earliest",to:o},r)}}#s({log:t,\
to:n},o){let{records:r,next:i,from:l,to:a,keysMayBeMissing:u}=fo(o);if(i===n\
ull||l===void 0||a===void 0)throw new Error("it doesn't say how far the sear\
ch has come");let d=pu(o),f=r.map((p,b)=>({log:t,record:p,text:d[b]??""}));f\
.length>0&&(this.matches=[...this.matches,...f].sort(Ny)),this.matchCount+=f\
.length,this.#t+=ue(d,({length:p})=>p),this.searched+=Math.min(i,a)-l,this.m\
ayLackKeys||=u===!0,this.#e.shift(),i<a&&this.#e.push({log:t,from:i,to:t.com\
pact===!0?n:a})}lines(){return this.matches.map(({log:t,text:n})=>\`{\${this\
.logCount>1?\`"partition":\${ot(t.name)},\`:""}\${n.slice(1)}
\`)}};function Ny(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||ot(e.log.name\
)-ot(t.log.name)}function di({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=te.value.query,l={contains:t,key:n,since:o,until:r},a=\
JSON.stringify(l),[u,d]=oe(0);return s(T,{children:[s(re,{id:"search",title:\
"Search",children:s(Ay,{criteria:l,onStart:p=>{let b=Dy(p),y=Object.values(b\
).join("")==="";rt(H(te.value.path,{tab:"search",...b,all:y?1:""})),d(u+1)}}\
)}),t+n+o+r+i!==""&&s($y,{logs:e,criteria:l},\`\${u} \${a}\`)]})}function Dy\
(e){let t=r=>fe(e,r)&&new Date(fe(e,r)).toISOString(),[n,o]=[fe(e,"contains"\
),fe(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fu\
nction Ay(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text"\
,spellcheck:!1,autocapitalize:"off"},l={type:"datetime-local",step:1,max:"99\
99-12-31T23:59"},a=u=>u&&Tt(Date.parse(u)).replace(" ","T").slice(0,19);retu\
rn s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefa\
ult(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",childr\
en:[s("label",{children:["Text in the value",s("input",{name:"contains",...i\
,defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i\
,defaultValue:n},n)]}),s("label",{children:["Appended from (",Jt,")",s("inpu\
t",{name:"since",...l,defaultValue:a(o)},o)]}),s("label",{children:["Appende\
d before (",Jt,")",s("input",{name:"until",...l,defaultValue:a(r)},r)]})]}),\
s("div",{class:"row",children:[s("button",{type:"submit",class:"primary",chi\
ldren:"Search"}),s("span",{class:"note",children:"Every field is optional. U\
pper and lower case differ."})]})]})}function jy({logs:e,criteria:t}){let n=\
qt(()=>new ci(e,t,async(d,f,p)=>(await st(Dr(d,f),{signal:p})).text()),[]),[\
o,r]=oe(!0),[i,l]=oe(void 0),[,a]=oe({});gt(()=>{if(!o)return;let d=new Abor\
tController,f=p=>{d.signal.aborted||(l(p),r(!1))};return l(void 0),n.run(d.s\
ignal,()=>a({})).then(()=>f(),p=>f(Rt(p))),()=>d.abort()},[o]);let u=()=>{!o\
&&n.isFull&&n.dropMatches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,pr\
oblem:i,toggle:u}}function $y(e){let{logs:t}=e,{search:n,isRunning:o,problem\
:r,toggle:i}=jy(e),{record:l="",partition:a=""}=te.value.query,u=cn(l),d=t.f\
ind(({name:C})=>ot(C)===Number(a))??t[0],{rows:f,foot:p}=Ar(n.matches),b=Ey(\
n,o,t[0]),y=n.isFull?"Drop these and continue":"Continue",k=s(T,{children:[!\
n.isDone&&s("button",{type:"button",onClick:i,children:o?"Stop":y}),f.length\
>0&&s("button",{type:"button",onClick:()=>Fy(n,t[0]?.name??""),children:["Do\
wnload ",he(n.matches.length,"record")]})]});return s("div",{class:u===void \
0?"split":"split open",children:[u!==void 0&&d&&s(ri,{log:d,offset:u}),s(re,\
{id:"matches",title:"Matches",tools:k,children:[s("div",{class:"card-body",c\
hildren:[s("p",{id:"progress",children:b}),!n.isDone&&s("progress",{"aria-la\
bel":"Searched records",value:n.searched,max:n.total}),n.mayLackKeys&&s("p",\
{class:"notice warn",children:"The log is compacted, so keys with a later re\
cord may be missing."}),r&&s("p",{class:"notice warn",role:"alert",children:\
[s("strong",{children:"The search has failed."})," ",S(r.message,500)]})]}),\
f.length>0&&s(Ze,{title:"Matches, oldest first",columns:Vy(n.logCount>1),row\
s:f,idOf:C=>\`\${C.log.name} \${C.record.offset}\`,chosenId:\`\${d?.name??""\
} \${l}\`,empty:""}),p]}),s(er,{text:b,everyMs:5e3})]})}function Ey(e,t,n){l\
et{searched:o,total:r,matchCount:i,matches:l,logCount:a}=e,u=n?.partitions==\
=void 0?"":\` in partition \${ot(n.name)}\`,d=a>1?\` in all \${x(a)} partiti\
ons\`:u,f=\`\${he(r,e.hasHoles?"offset":"record")}\${d}\`,p=i>1?"match":"mat\
ches",b=i-l.length,y=b>0?\` The page has dropped \${x(b)} of the matches.\`:\
"";if(e.isDone&&r===0)return\`There are no records to search\${d}.\`;if(e.is\
Done)return\`\${i===0?"None":x(i)} of \${f} \${p}.\${y}\`;let k=t?"Searched"\
:"Stopped after",C=e.isFull?" The page can't hold more.":"",M=\`\${x(i)} fou\
nd so far.\`;return\`\${k} \${x(o)} of \${f}. \${M}\${y}\${C}\`}function Vy(\
e){return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o}})=>{le\
t r=e?ot(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;return s("a"\
,{href:ne({record:o,partition:r}),"aria-label":\`Read offset \${o}\${i}\`,ch\
ildren:x(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(vt,{at:n.tim\
estamp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>ot(n.name)}\
]:[],{title:"Key",cell:({record:n})=>s(So,{record:n})},{title:"Value",kind:"\
wide",cell:({record:n})=>s(Mn,{record:n})}]}function Fy(e,t){let n=document.\
createElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{type:"appl\
ication/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click(),Ge.se\
tTimer(6e4,()=>URL.revokeObjectURL(n.href))}function Jf({name:e}){let t=I(["\
logs",e]),n=J(t,async(u,d)=>Ko([await u.json(t)],d)),o=bt(e),r=n.problem?.co\
de==="unknown-log",i=n.value?.logs[0],l=r?void 0:i,a=te.value.query.append!=\
=void 0;return s(T,{children:[s(Je,{title:e,above:[["Logs",H([])]],children:\
l&&s("a",{class:"button primary",href:ne({append:a?"":1}),"aria-expanded":a,\
children:"Append a record"})}),s(G,{of:r?{problem:n.problem}:n,what:"this lo\
g"}),l&&s(hr,{log:l,children:Iy(e)}),l&&s(qy,{log:l}),s(Zo,{reason:o}),a&&i&\
&s(Rf,{log:i,refusal:o}),l&&s(Hy,{log:l,refusal:o},l.id)]})}function Iy(e){l\
et{tab:t}=te.value.query;return t==="settings"?"The settings belong to the w\
hole topic.":t==="removal"&&nt(e)===e?"This tab covers the whole topic.":"Th\
is page covers only this partition."}function qy({log:e}){let{indexedOffset:\
t,endOffset:n}=e;return t===void 0?null:s("p",{id:"indexing",class:"notice p\
lain",children:[s("strong",{children:"This node is still building the index \
by key."})," It has reached offset"," ",x(t)," of ",x(n),"."]})}function Hy(\
e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=J(n,async f=>f.list([\
"logs",n,"cursors"])),l=Gr(n),a=te.value.query.tab,u=["search","cursors","qu\
eues","schedules","removal","settings"].find(f=>f===a)??"records",d=i.value?\
.length?Math.max(...i.value.map(f=>f.lag)):void 0;return s(T,{children:[s(Pe\
,{as:"tiles",facts:[["Records/s",ge(t.rate,Ht)],[zo(en(t)),x(r-o)],["Size",Y\
e(t.bytes)],["Start offset",x(o)],["End offset",x(r)],["Largest lag",ge(d,x)\
]]}),s(Jn,{current:u,tabs:[["records","Records"],["search","Search"],["curso\
rs","Cursors",ge(i.value?.length,x)],["queues","Queues",ge(l.value?.length,x\
)],["schedules","Schedules"],["removal","Compact and erase"],["settings","Se\
ttings"]]}),u==="records"&&s(Ff,{log:t}),u==="search"&&s(di,{logs:[t]}),u===\
"cursors"&&s(Vf,{...e,cursors:i}),u==="queues"&&s(Ql,{queues:l,tools:s(Xs,{l\
og:t,logs:[]})}),u==="schedules"&&s(Cs,{...e}),u==="removal"&&s(ui,{name:n})\
,u==="settings"&&s(Gs,{topic:nt(n)})]})}var Jy=5,zy=3,Wy=/[\\d@/"']/;functio\
n zf(e){let t=e.map(r=>gr(r).error??""),n=new Map;for(let r of t){let[i=""]=\
r.trim().split(/[\\r\\n]/,1),l=i.split(" ").map(a=>Wy.test(a)?"":a).join(" "\
);n.set(l,(n.get(l)??new Set).add(i))}let o=[...n.values()].flatMap(([...r])\
=>r.length>zy&&Qy(r)||r);return[...new Set(o)].filter(r=>r!=="").map(r=>({te\
xt:r,count:t.filter(i=>i.includes(r)).length})).sort((r,i)=>i.count-r.count)\
.slice(0,Jy)}function Qy(e){let[t=[],...n]=e.map(o=>o.split(" "));return t.m\
ap((o,r)=>n.every(i=>i[r]===o)?o:\`
\`).join(" ").split(\`
\`).map(o=>o.trim()).reduce((o,r)=>r.length>o.length?r:o)}var la={type:"text\
",spellcheck:!1,autocapitalize:"off"},fi={from:"",retriesFrom:""},By=500;fun\
ction Wf({queue:e}){return s("form",{class:"joined",autocomplete:"off",onSub\
mit:t=>{t.preventDefault();let n=cn(fe(t.currentTarget,"job"));n!==void 0&&r\
t(H(Kn(e,n)))},children:[s("input",{name:"job",...la,required:!0,size:8,inpu\
tMode:"numeric",pattern:"[0-9\\\\s]+","aria-label":"Offset of a job",placeho\
lder:"Offset"}),s("button",{type:"submit",children:"Open job"})]})}function \
Qf({hasError:e}){let{key:t="",error:n=""}=te.value.query;return s("form",{cl\
ass:"row",role:"search",autocomplete:"off",onSubmit:o=>{let r=o.currentTarge\
t;o.preventDefault(),rt(ne({key:fe(r,"key"),error:fe(r,"error"),...fi}))},ch\
ildren:[s("input",{name:"key",...la,"aria-label":"Only jobs with this key",p\
laceholder:"Key",defaultValue:t},\`key \${t}\`),e&&s("input",{name:"error",.\
..la,"aria-label":"Only jobs whose error contains this text",placeholder:"Er\
ror contains",defaultValue:n},\`error \${n}\`),s("button",{type:"submit",chi\
ldren:"Filter"}),t!==""&&s(Le,{to:ne({key:"",...fi}),children:"All keys"}),e\
&&n!==""&&s(Le,{to:ne({error:"",...fi}),children:"All errors"})]})}function \
Bf({queue:e}){let{key:t,error:n}=te.value.query,o={id:e.id,key:t,limit:By},r\
=I(["logs",e.log,"queues",e.name,"dead"],o),{value:i}=J(r,async l=>{let{jobs\
:a,next:u}=await l.json(r);return{kinds:zf(a.map(({error:f})=>f??"")),among:\
u!==null&&\` of the first \${he(a.length,"job")}\`}},{everyMs:1e4,everyMsMax\
:12e4});return i?.kinds.length?s("nav",{id:"errors",class:"row","aria-label"\
:"Frequent errors",children:[s("span",{class:"note",children:["Frequent erro\
rs",i.among]}),i.kinds.map(({text:l,count:a})=>s("a",{class:"button",href:ne\
({error:l,...fi}),"aria-current":l===n?"true":void 0,children:[s("code",{chi\
ldren:[S(l,80),l.length>80&&"\\u2026"]})," ",s("span",{class:"count",childre\
n:x(a)})]}))]}):null}var Gy=[["Waiting","blue"],["Active","green"],["Delayed\
","amber"],["Dead","red"]];function Uy(e,t){let n=t?.queue.id===e.id?t:void \
0,o=Ge.wallNow(),{waiting:r,active:i,delayed:l,dead:a,done:u}=e,d=Or(u-(n?.q\
ueue.done??0),o-(n?.rates.at(-1)?.atMs??o));return{queue:e,jobs:po(n?.jobs,{\
atMs:o,values:[r,i,l,a]}),rates:po(n?.rates,{atMs:o,values:[d]})}}function G\
f({log:e,name:t}){let n=I(["logs",e,"queues",t]),o=J(n,async(b,y)=>Uy(await \
b.json(n),y)),r=I(["logs",e]),i=J(r,async b=>b.json(r),{everyMs:1e4}).value,\
l=bt(e),a=o.problem?.code.startsWith("unknown-")===!0,u=a?void 0:o.value,d=u\
?.queue,f=async()=>{let b=JSON.stringify({id:d?.id,paused:!d?.paused});retur\
n await Ue(n,{method:"PUT",body:b}),d?.paused?"The queue runs again.":"The q\
ueue is paused. Active jobs finish."},p=[["Queues",H(["queues"])],[e,H(["log\
s",e],{tab:"queues"})]];return s(T,{children:[s(Je,{title:t,above:p,beside:d\
&&s(tn,{of:Qr(d)}),children:[d&&s(Wf,{queue:d}),d&&s(ve,{change:f,refusal:l,\
children:d.paused?"Resume":"Pause"}),d&&i&&s(ai,{queue:d,log:i,refusal:l})]}\
),s(G,{of:a?{problem:o.problem}:o,what:"this queue"}),d&&i&&s(hr,{log:i,chil\
dren:"This queue gets no records of the others."}),d?.counting&&s("p",{id:"c\
ounting",class:"notice plain",children:[s("strong",{children:"The leader is \
still counting."})," Until it has finished, some delayed jobs count as waiti\
ng."]}),s(Zo,{reason:l}),u&&s(Ky,{...u,log:i,refusal:l},d?.id)]})}function K\
y(e){let{queue:t,log:n,refusal:o}=e,{tab:r,key:i,period:l}=te.value.query,a=\
[...sa,"finished","workers","schedules","settings"].find(f=>f===r)??"dead",u\
=sa.find(f=>f===a),d=t.waiting===0?"\\u2013":He(t.oldestMs);return s(T,{chil\
dren:[s(Pe,{as:"tiles",facts:[...Wl([t]).slice(0,-1),["Oldest waiting",d]]})\
,t.events==null?s(Zs,{...e}):s(uf,{queue:t,log:t.events}),s(Jn,{current:a,ke\
pt:{key:i,period:l},tabs:[["dead","Dead",x(t.dead)],["delayed","Delayed",x(t\
.delayed)],["waiting","Waiting",x(t.waiting)],["active","Active",x(t.active)\
],["finished","Finished"],["workers","Workers",x(t.workers.length)],["schedu\
les","Schedules"],["settings","Settings"]]}),u&&s(Qf,{hasError:u==="dead"}),\
u==="dead"&&t.dead>0&&s(Bf,{queue:t}),u==="delayed"&&s(Lf,{queue:t,refusal:o\
}),u&&u!=="delayed"&&s(Kr,{queue:t,list:u,refusal:o}),a==="finished"&&s(Df,{\
queue:t}),a==="workers"&&s(re,{title:"Workers",children:s(Ze,{title:"Workers\
",columns:[{title:"Name",cell:({name:f})=>S(f)},{title:"Active jobs",kind:"n\
umber",cell:({active:f})=>x(f)}],rows:t.workers.map((f,p)=>({...f,at:p})),id\
Of:({at:f})=>f,empty:"No worker is connected."})}),a==="schedules"&&n&&s(Cs,\
{log:n,refusal:o}),a==="settings"&&s(mf,{queue:t,refusal:o}),s("div",{class:\
"pair",children:[s(gn,{title:"Jobs",lines:Gy,points:e.jobs,format:Ht}),s(gn,\
{title:"Done",lines:[["Jobs/s","green"]],points:e.rates,format:Ht})]})]})}va\
r Uf=({startOffset:e,endOffset:t})=>t-e,Yy=[["Records/s",({rate:e})=>e??0,Ht\
],["Records",Uf,bs],["Size",({bytes:e})=>e,Ye],["Start offset",({startOffset\
:e})=>e,x],["End offset",({endOffset:e})=>e,x]],Zy=[{title:"Name",cell:({nam\
e:e})=>s(T,{children:[s("a",{href:H(["logs",e]),children:["Partition ",ot(e)\
]}),s("span",{class:"sub",children:S(e)})]}),rank:({name:e})=>e},...Yy.map((\
[e,t,n])=>({title:e,kind:"number",cell:o=>n(t(o),en(o)),rank:t}))];function \
Kf({name:e}){let t=pr(e),n=t.problem?.code==="unknown-log",o=n?void 0:t.valu\
e?.logs;return s(T,{children:[s(Je,{title:e,above:[["Logs",H([])]],beside:o&\
&s(Oe,{children:["Topic with ",he(o.length,"partition")]})}),s(G,{of:n?{prob\
lem:t.problem}:t,what:"this topic"}),o&&s(Xy,{name:e,logs:o},o[0]?.id)]})}fu\
nction Xy({name:e,logs:t}){let n=Ul(e),o=te.value.query.tab,r=["search","gro\
ups","removal","settings"].find(u=>u===o)??"partitions",i=t[0]?.rate===null?\
null:ue(t,u=>u.rate??0),l=n.value?.flatMap(({topics:u})=>u.filter(({topic:d}\
)=>d===e)),a=l?.length?Math.max(...l.map(u=>u.lag)):void 0;return s(T,{child\
ren:[s(Pe,{as:"tiles",facts:[["Records/s",ge(i,Ht)],[zo(t.some(en)),x(ue(t,U\
f))],["Size",Ye(ue(t,({bytes:u})=>u))],["Partitions",x(t.length)],["Groups",\
ge(n.value?.length,x)],["Largest lag",ge(a,x)]]}),s(Jn,{current:r,tabs:[["pa\
rtitions","Partitions",x(t.length)],["search","Search"],["groups","Groups",g\
e(n.value?.length,x)],["removal","Compact and erase"],["settings","Settings"\
]]}),r==="partitions"&&s(wt,{title:"Partitions",columns:Zy,rows:t,idOf:({id:\
u})=>u,textOf:u=>\`partition \${ot(u.name)} \${u.name}\`,order:"Name",empty:\
""}),r==="search"&&s(di,{logs:t}),r==="groups"&&s(Yl,{groups:n,logs:t}),r===\
"removal"&&s(ui,{name:e}),r==="settings"&&s(Gs,{topic:e}),r==="settings"&&s(\
eb,{name:e})]})}function eb({name:e}){let t=I(["topics",e]),{value:n}=J(t,as\
ync r=>r.json(t),{everyMs:1e4}),o=Object.entries(n?.config??{});return o.len\
gth===0?null:s(re,{title:"Settings from Kafka's clients",children:s("div",{c\
lass:"card-body",children:s(Pe,{as:"list",facts:o.map(([r,i])=>[S(r),S(i)])}\
)})})}function Yf(e){let t=We(null);return kn(()=>{document.title=\`\${e.ser\
ver}: Token needed \\xB7 proglog\`,t.current?.focus()},[e.server]),s("main",\
{class:"sign-in",children:s("form",{class:"card card-body",autocomplete:"off\
",onSubmit:n=>{n.preventDefault(),_u(fe(n.currentTarget,"token").trim())},ch\
ildren:[s("img",{src:"dashboard/icon.svg",alt:"",width:"40",height:"40"}),s(\
"h1",{children:[e.server," needs a token"]}),s("p",{class:"note",id:"token-n\
ote",children:"A token is a secret from the cluster's access file. This page\
 keeps it until you close the tab."}),s("label",{children:["Token",s("input"\
,{ref:t,name:"token",type:"password",autocomplete:"off",required:!0,"aria-in\
valid":e.isRefused,"aria-describedby":"token-fault token-note"})]}),e.isRefu\
sed&&s("p",{id:"token-fault",class:"fault",children:"The node doesn't accept\
 this token."}),s("button",{type:"submit",class:"primary",children:"Continue\
"})]})})}var tb=[["Logs",[],"M4 6h16M4 12h16M4 18h10"],["Queues",["queues"],\
"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 17l9 4 9-4"],["Schedules",["schedules"],\
"M12 3a9 9 0 100 18 9 9 0 000-18M12 7v5l3 2"],["Groups",["groups"],"M9 5a3 3\
 0 100 6 3 3 0 000-6M3 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 20a6 6 0 00-3\
-5.2"],["Cluster",["cluster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5h.1"\
]];function nb(){let{state:e,token:t}=co(Nn),n=co(Bo);return e!=="open"?s(Yf\
,{server:n,isRefused:e==="refused"}):s(ob,{server:n,hasToken:t!==""})}functi\
on ob(e){let{path:t}=co(te),n=J("cluster",async u=>u.json("cluster",{timeout\
Ms:5e3})),o=n.value&&Ps(n.value),r=n.problem!==void 0,i=We(null),l=t.join("/\
"),a=We(l);return gt(()=>{let u=r?"No answer":\`\${e.server}: \${o?.title??"\
Connecting"}\`;document.title=S([u,...t.slice(-1),"proglog"].join(" \\xB7 ")\
),a.current!==l&&(a.current=l,i.current?.focus(),scrollTo(0,0))}),s("div",{c\
lass:r?"frame stale":"frame",children:[s("button",{type:"button",class:"skip\
",onClick:()=>i.current?.focus(),children:"Skip to the content"}),s(sb,{...e\
,cluster:n,verdict:o}),s("main",{ref:i,tabIndex:-1,children:[r&&s(ib,{cluste\
r:n}),!r&&o&&o.tone!=="good"&&l!=="cluster"&&s("p",{class:\`notice \${o.tone\
}\`,children:[s("strong",{children:[o.title,"."]})," ",S(o.text)]}),s(rb,{st\
atus:n.value})]}),s("footer",{children:[["cluster","metrics","readyz?verbose\
","openapi.json"].map(u=>s("a",{href:u,onClick:Ss,children:["/",u.replace("?\
verbose","")]})),s("span",{class:"note",children:["Times are in ",Jt]})]}),s\
(Iu,{}),s(er,{text:o&&!r?\`\${o.title}. \${o.text}\`:"",everyMs:4e3})]})}fun\
ction rb({status:e}){let{path:t}=te.value,[n,o,r,i,l,a=""]=t,u=J("logs",asyn\
c(p,b)=>Ko(await p.list(["logs"]),b),{hasRates:!0,isPaused:o===void 0?n==="s\
chedules":n!=="groups"}),d=u.value?.logs??[],f=t.join("/");if(o===void 0){if\
(n===void 0||n==="logs"||n==="topics")return s(bf,{logs:u});if(n==="queues")\
return s(gf,{logs:d});if(n==="schedules")return s(cc,{});if(n==="groups")ret\
urn s(xf,{logs:d});if(n==="cluster")return s(vf,{status:e,logs:u})}else if(r\
===void 0){if(n==="logs")return s(Jf,{name:o},f);if(n==="topics")return s(Kf\
,{name:nt(o)},f);if(n==="groups")return s(kf,{name:o,logs:d},f)}else if(n===\
"logs"&&r==="queues"&&i){if(l===void 0)return s(Gf,{log:o,name:i},f);let p=l\
==="jobs"?cn(a):void 0;if(p!==void 0)return s(Ef,{log:o,name:i,offset:p},f)}\
return s(Je,{title:"There is no such page",above:[["Logs",H([])]]})}function\
 sb(e){let{path:t}=te.value,{problem:n,atMs:o}=e.cluster,r=t[2]??(t[0]==="lo\
gs"||t[0]==="topics"?void 0:t[0]),i=o===void 0?"No answer":\`As of \${Ln(o)}\
\`;return s("header",{children:[s("a",{class:"brand",href:H([]),children:[s(\
"img",{src:"dashboard/icon.svg",alt:"",width:"28",height:"28"})," proglog"]}\
),s("nav",{"aria-label":"Sections",children:tb.map(([l,a,u])=>s("a",{href:H(\
a),"aria-label":l==="Schedules"?"Schedules of all logs":void 0,"aria-current\
":a[0]===r?"page":void 0,children:[s("svg",{viewBox:"0 0 24 24","aria-hidden\
":"true",children:s("path",{d:u})}),l]}))}),s("div",{class:"server",children\
:[s("span",{id:"server",children:e.server}),s("span",{id:"health",children:n\
===void 0?s(Oe,{tone:e.verdict?.tone??"plain",children:e.verdict?\`Cluster: \
\${e.verdict.title}\`:"Connecting"}):s(Oe,{tone:"bad",children:i})}),e.hasTo\
ken&&s("button",{type:"button",onClick:xu,children:"Forget the token"})]})]}\
)}function ib({cluster:{atMs:e,problem:t}}){return s("div",{class:"notice ba\
d banner",role:"alert",children:[s("p",{children:[s("strong",{children:e===v\
oid 0?"No answer.":"Connection lost."})," ",S(t?.message??"",500)," The page\
 keeps asking."," ",e!==void 0&&\`It shows data from \${Ln(e)}.\`]}),s("butt\
on",{type:"button",onClick:go,children:"Retry now"})]})}Ka(s(nb,{}),document\
.getElementById("app")??document.body);
`,
};
