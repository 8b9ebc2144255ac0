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
:hover{filter:brightness(1.1)}[aria-disabled=true]{border-color:var(--line);\
background:var(--soft);color:var(--muted);font-weight:400;cursor:not-allowed\
}[aria-invalid=true]{border-color:var(--red)}label{display:grid;align-conten\
t:start;gap:4px;font-size:13px;font-weight:500}label>*{font-weight:400}.fiel\
ds{display:grid;grid-template-columns:120px 1fr 1fr;gap:12px}.whole{grid-col\
umn:1 / -1}.tabs{display:flex;flex-wrap:wrap;gap:0 24px;border-bottom:1px so\
lid var(--line)}.tabs a{margin-bottom:-1px;padding:8px 0;border-bottom:2px s\
olid transparent;color:var(--muted);font-weight:500}.tabs a[href]:hover{colo\
r:var(--text);text-decoration:none}.tabs [aria-current]{border-color:var(--b\
lue);color:var(--text)}.count{padding:1px 7px;border-radius:9px;background:v\
ar(--plain-ground);font-size:12px}.switch{display:flex;justify-self:start;pa\
dding:3px;border-radius:8px;background:var(--plain-ground)}.switch a{padding\
:3px 12px;border-radius:6px;color:var(--muted);font-size:13px;font-weight:50\
0}.switch [aria-current]{background:var(--card);color:var(--text)}.card,.til\
es>div,dialog{min-width:0;border:1px solid var(--line);border-radius:10px;ba\
ckground:var(--card);box-shadow:0 1px 2px #1018280a}.card-head,.card-foot,.t\
oolbar{display:flex;flex-wrap:wrap;align-items:center;justify-content:space-\
between;gap:8px;padding:12px 16px}.card-foot{justify-content:flex-end;border\
-top:1px solid var(--line)}.card-foot .note{margin-right:auto}.card-head{min\
-height:48px}.card-head input{width:min(220px,44vw)}.toolbar{padding-top:0}.\
toolbar [type=text]{width:130px}.toolbar nav{gap:4px}.toolbar .button{paddin\
g-inline:9px}.card-body{display:grid;grid-template-columns:minmax(0,1fr);gap\
:12px;padding:0 16px 16px;list-style:none}.card.card-body{padding:28px}.card\
>.notice{margin:0 16px 12px}.empty{padding:36px 16px;border-top:1px solid va\
r(--line);color:var(--muted);text-align:center}.tiles{display:grid;grid-temp\
late-columns:repeat(6,minmax(0,1fr));gap:12px}.tiles>div{display:grid;align-\
content:center;gap:2px;padding:12px 16px}.tiles dt{font-size:13px}.tiles dd{\
font-size:22px;font-weight:600;letter-spacing:-.015em}.summary,.pair,.split{\
display:grid;grid-template-columns:minmax(0,1fr);gap:12px}.list>div{display:\
grid;grid-template-columns:min(140px,32%) minmax(0,1fr);gap:12px;padding:6px\
 0;border-top:1px solid var(--line)}.list time{color:inherit}.chips{display:\
inline-flex;flex-wrap:wrap;gap:4px}.chip{display:inline-block;padding:2px 9p\
x;border-radius:11px;background:var(--ground, var(--plain-ground));color:var\
(--tone, var(--muted));font-size:12px;font-weight:550;overflow-wrap:normal}.\
notice{padding:10px 14px;border-radius:8px;background:var(--ground, var(--pl\
ain-ground))}.notice strong{color:var(--tone);font-weight:600}.banner,#resul\
t p{display:flex;align-items:center;justify-content:space-between;gap:16px}.\
notice button{flex:none}#result{position:fixed;z-index:2;right:16px;bottom:1\
6px;max-width:min(520px,100vw - 32px)}#result p{border:1px solid var(--tone)\
;box-shadow:0 8px 24px #00000030}dialog{width:min(460px,100vw - 32px);paddin\
g:22px;color:inherit;box-shadow:0 20px 50px #00000050}dialog::backdrop{backg\
round:#0b0f1799}dialog form{display:grid;gap:14px}dialog h2{font-size:17px}d\
d,time,.number,.tight,.key{font-variant-numeric:tabular-nums}table{width:100\
%;border-collapse:collapse}th,td{padding:9px 16px;border-top:1px solid var(-\
-line);text-align:left}thead th{padding-block:7px;background:var(--soft);col\
or:var(--muted);font-size:12.5px;font-weight:500;white-space:nowrap}thead a{\
color:inherit}thead [aria-sort]{color:var(--text)}[aria-sort] a:after{conten\
t:" \\2193" / ""}[aria-sort=ascending] a:after{content:" \\2191" / ""}tbody \
th{font-weight:550}tbody tr:hover{background:var(--soft)}tbody tr.chosen{bac\
kground:var(--blue-ground)}time{font-size:13px}.number,.actions{text-align:r\
ight;white-space:nowrap}.tight,.actions{width:1%;white-space:nowrap}td butto\
n{min-height:28px;padding:3px 10px;font-size:13px}td button+button{margin-le\
ft:6px}.preview{display:-webkit-box;word-break:break-all;overflow:hidden;-we\
bkit-box-orient:vertical;-webkit-line-clamp:2}.error{display:block;margin-to\
p:4px;padding:4px 8px;border-radius:6px;background:var(--red-ground);color:v\
ar(--red);white-space:pre-wrap}pre{max-height:50vh;min-height:44px;padding:1\
2px;overflow:auto;border:1px solid var(--line);border-radius:8px;background:\
var(--soft);white-space:pre-wrap}pre.dump{font-size:12px;white-space:pre}pre\
 .name{color:var(--blue)}pre .string{color:var(--green)}pre .literal{color:v\
ar(--amber)}.plot{position:relative;height:150px;overflow:hidden}.plot p{pos\
ition:absolute;inset:28px 0 auto;text-align:center}.key{margin-left:4px;colo\
r:var(--muted);font-size:12.5px}.key b{color:var(--text);font-weight:600}.ke\
y:before{content:"";display:inline-block;width:8px;height:8px;margin-right:5\
px;border-radius:50%;background:var(--blue)}.key.green:before{background:var\
(--green)}.key.amber:before{background:var(--amber)}.key.red:before{backgrou\
nd:var(--red)}.below{padding:4px 16px 0}summary{width:fit-content;margin:2px\
 16px 10px;color:var(--muted);font-size:12.5px;cursor:pointer}@media(prefers\
-reduced-motion:no-preference){button,.button{transition:background-color .1\
2s}}@media(min-width:1100px){.summary,.pair{grid-template-columns:repeat(2,m\
inmax(0,1fr))}.summary .tiles{grid-template-columns:repeat(3,minmax(0,1fr))}\
.split.open{grid-template-columns:minmax(0,1fr) min(42%,540px);align-items:s\
tart}.beside{position:sticky;top:16px;order:1;max-height:calc(100vh - 32px);\
overflow-y:auto}.open .preview{-webkit-line-clamp:1}.open tr>:nth-child(2){d\
isplay:none}td:not(.wide,.number,.tight,.actions){min-width:130px}}@media(ma\
x-width:1099px){.frame{display:flex;flex-direction:column;background:none}he\
ader{position:static;flex-flow:row wrap;align-items:center;gap:10px 16px;hei\
ght:auto;padding:10px 6px}header nav{display:flex}.server{display:flex;flex-\
wrap:wrap;align-items:center;margin:0 0 0 auto}main{flex:1;padding:16px 12px\
 0}.tiles{grid-template-columns:repeat(3,minmax(0,1fr))}}@media(max-width:86\
0px){table,thead,tbody{display:block}tr{display:grid;grid-auto-flow:dense;gr\
id-template-columns:repeat(3,minmax(0,1fr));gap:8px 12px;padding:12px 16px;b\
order-top:1px solid var(--line)}.card tr>*{width:auto;padding:0;border:0;tex\
t-align:left;white-space:normal}thead tr{display:flex;flex-wrap:wrap;backgro\
und:var(--soft)}thead th:not(.sorts),thead:not(:has(.sorts)){display:none}tb\
ody th,td.wide,td.actions{grid-column:1 / -1}th.tight{grid-column:auto;align\
-self:center}td.tight,td:not([class]):has(code){grid-column:span 2}td:not(.w\
ide,.actions):before{content:attr(data-title);display:block;color:var(--mute\
d);font-size:11.5px}td button{min-height:34px}}@media(max-width:600px){heade\
r nav{order:1;width:100%}header nav a{flex:1;justify-content:center}.tiles{g\
ap:8px}.tiles>div{align-content:space-between;padding:8px 10px}.tiles dt{fon\
t-size:12px}.tiles dd{font-size:17px}.tabs{column-gap:14px}.fields{grid-temp\
late-columns:minmax(0,1fr)}.toolbar form{width:100%}.toolbar form input{flex\
:1;width:100px}}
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
var ue,ri,Tc,_n,Cl,wr,li,gr,si,Ml,Tl,Mc,Wo=Symbol.for("pv"),vr={},kr=[],Rc=/\
^m(i|n|o|s|text|space)$/,ii=Array.isArray,ai=kr.slice,$n=Object.assign;funct\
ion Vn(e){e&&e.parentNode&&e.remove()}function _r(e,t,n,o,r){var l={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Wo,_\
_v:r||++ri,__i:-1,__u:0};return!r&&ue.vnode&&ue.vnode(l),l}function Y(e){ret\
urn e.children}function yr(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion jn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&jn(e.__,e.__i+1)}function ni(e){(8&e.__g||(e.__g|=8,_n.push(e),wr++))&&C\
l==ue.debounceRendering||((Cl=ue.debounceRendering)||queueMicrotask)(ui)}fun\
ction ui(){try{for(var e,t,n,o,r,l,s,a=1;_n.length;)if(ue.__k&&ue.__k(),_n.l\
ength>a&&_n.sort(li),e=_n.shift(),a=_n.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,l=[],s=[],(n=$n({constructor:Wo},t)).__v=t.__v+1,ue.vnode&&ue.vnod\
e(n),Rl(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,l,o||jn(t),32&t.__u,s),\
n.__v=t.__v,n.__.__k[n.__i]=n,pi(l,n,s),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(f){return f&&(n.__e\
=f.__e)})}finally{(wr=_n.length)&&(Cl||queueMicrotask)(ui)}}function ci(e,t,\
n,o,r,l,s,a,f,p,h){var g,b,y,S,T,M,A,v=o.__k||kr;for(ii(t)||(t=[t]),f=Lc(n,t\
,v,f,M=t.length),g=0;g<M;g++)(y=n.__k[g])!=null&&(b=~y.__i&&v[y.__i]||vr,y._\
_i=g,A=Rl(e,y,b,r,l,s,a,f,p,h),S=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&Ll(b\
.ref,null,y,b),y.ref&&h.push(y.ref,y.__c||S,y)),T=T||S,!(4&y.__u)||y.__v&&f&\
&f==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&A!==void 0?f\
=A:S&&(f=S.nextSibling):f=fi(y,f,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=T,f}function Lc(e,t,n,o,r){var l,s,a,f,p,h,g,b,y,S=n.length,\
T=S,M=0,A=0,v=e.__k=Array(r);for(l=0;l<r;l++)(s=t[l])!=null&&typeof s!="bool\
ean"&&typeof s!="function"?(typeof s!="object"||s.constructor===String?s=v[l\
]=_r(null,s):ii(s)?s=v[l]=_r(Y,{children:s}):s.constructor===Wo&&s.__b?s=v[l\
]=_r(s.type,s.props,s.key,s.ref,s.__v):v[l]=s,f=l+M,s.__=e,s.__b=e.__b+1,a=n\
ull,~(p=s.__i=Ac(s,n,f,T))&&(T--,(a=n[p])&&(a.__u|=2)),a&&a.__v?(s.__u|=16,p\
==f-1?M--:p==f+1?M++:p!=f&&(p>f?M--:M++,A=1)):(~p||(r>S?M--:r<S&&M++),typeof\
 s.type!="function"&&(s.__u|=4))):v[l]=null;if(A){for(h=[],g=[],l=0;l<r;l++)\
if((s=v[l])&&16&s.__u){for(M=0,b=h.length;M<b;)h[y=M+b>>1]<s.__i?M=y+1:b=y;h\
[M]=s.__i,g[l]=M+1}for(M=h.length;l--;)g[l]&&(g[l]==M?M--:v[l].__u|=4)}if(T)\
for(l=0;l<S;l++)!(a=n[l])||2&a.__u||(a.__e==o&&(o=jn(a)),Al(a,a));return o}f\
unction fi(e,t,n,o){var r,l,s,a,f;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(l=0;l<r.length;l++)(s=r[l])&&(s.__=e,t=fi(s,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=jn(e))&&!t.parentNode&&(t=null),a=e.__\
e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(a!=f&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Ac(e,t,n,o){var\
 r,l=e.key,s=e.type,a=t[n],f=a&&!(2&a.__u);if(a===null&&l==null||f&&l==a.key\
&&s==a.type)return n;if(o>(f?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&l==a.key&&s==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&l==a.key&&s==a.type)return r}return-1}function oi(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function hr(e,t,n,o,r){var l,s;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||oi(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||oi(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(s=Tl[\
t]||(Tl[t]=Nc(t)),(e.__a||(e.__a={}))[t]=Ml,l=t!=(t=t.replace(si,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,s,l):e.removeE\
ventListener(t,s,l));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Nc(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[gr]==null)t[gr]=Ml++;else if(t[gr]<thi\
s.__a[e])return;return n(ue.event?ue.event(t):t)}}}function Rl(e,t,n,o,r,l,s\
,a,f,p){var h,g,b,y,S,T,M,A,v,L,x,Q,V,Z,q,ee,z,R,B=t.type;if(t.constructor!=\
=Wo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,g=l=[],h.node\
Type==8?a=br(h,l):l.push(h),a=l[0]||a),(h=ue.__b)&&h(t);e:if(typeof B=="func\
tion"){b=s.length;try{if(A=t.props,v=(h=B.prototype)&&h.render,L=(h=B.contex\
tType)&&o[h.__c],x=h?L?L.props.value:h.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y._\
_g|=1)):(v?t.__c=y=new B(A,x):(t.__c=y=new yr(A,x),y.constructor=B,y.render=\
Dc),L&&L.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),v&\
&(y.__s||(y.__s=y.state),B.getDerivedStateFromProps&&(y.__s==y.state&&(y.__s\
=$n({},y.__s)),$n(y.__s,B.getDerivedStateFromProps(A,y.__s)))),S=y.props,T=y\
.state,y.__v=t,n.__c){if(A!==S&&v&&!B.getDerivedStateFromProps&&y.componentW\
illReceiveProps&&y.componentWillReceiveProps(A,x),t.__v==n.__v&&!(8&y.__g)||\
!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(A,y.__s,x)===!1\
){t.__v!=n.__v&&(y.props=A,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k,\
t.__k.some(function(O){O&&(O.__=t)}),kr.push.apply(y.__h,y.__k),y.__k=[],y._\
_h.length&&s.push(y),a=jn(n);break e}y.componentWillUpdate&&y.componentWillU\
pdate(A,y.__s,x),v&&y.componentDidUpdate&&y.__h.push(function(){y.componentD\
idUpdate(S,T,M)})}else v&&!B.getDerivedStateFromProps&&y.componentWillMount&\
&y.componentWillMount(),v&&y.componentDidMount&&y.__h.push(y.componentDidMou\
nt);y.context=x,y.props=A,y.__P=e,y.__g&=-5,Q=ue.__r,V=v?1:25;do y.__g&=-9,Q\
&&Q(t),h=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--V);v&&(k\
r.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=$n({\
},o,y.getChildContext())),v&&n.__c&&y.getSnapshotBeforeUpdate&&(M=y.getSnaps\
hotBeforeUpdate(S,T)),Z=h&&h.type===Y&&h.key==null?h.props.children:h,A.__P&\
&(h=a,r=(e=A.__P).namespaceURI,f=l=null,n.props&&n.props.__P!=e&&(n.__k.some\
(function(O){O&&Al(O,O)}),n.__k=null),a=n.__k&&jn(n,0)),a=ci(e,Z,t,n,o,r,l,s\
,a,f,p),A.__P&&(t.__e=null,a=h),t.__u&=-161,g&&g.some(Vn),y.__h.length&&s.pu\
sh(y),1&y.__g&&(y.__g&=-4)}catch(O){if(s.length=b,t.__v=null,f||l)if(O&&O.th\
en){if(t.__u|=128|f,l){for(~(z=l.indexOf(a||void 0))||(z=l.length);(R=l[z-1]\
)&&R.nodeType==8;)z--;for(;z<l.length;z++)if(R=l[z])if(l[z]=null,q){if(R==ee\
)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(ee=br(q=R))}}if\
(!q){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;q=a}(h=br(q=t.__c\
.__z||(t.__c.__z=q)))?(t.__e=q,a=h):t.__e=a,a=a&&a.nextSibling}else l&&l.som\
e(Vn);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(G){G&&(G\
.__=t)}),O&&O.then||di(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),ue.__e(O,t,\
n)}}else a=t.__e=Oc(n.__e,t,n,o,r,l,s,f,p,e);return(h=ue.diffed)&&h(t),a}fun\
ction br(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.n\
extSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.data\
.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function di(e){e&&(e.__c&&(e\
.__c.__g|=4),e.__k&&e.__k.some(di))}function pi(e,t,n){for(var o=0;o<n.lengt\
h;)Ll(n[o++],n[o++],n[o++]);ue.__c&&ue.__c(t,e),e.some(function(r){try{e=r._\
_h,r.__h=[],e.some(function(l){l.call(r)})}catch(l){ue.__e(l,r.__v)}})}funct\
ion Oc(e,t,n,o,r,l,s,a,f,p){var h,g,b,y,S,T,M,A,v=n.props||vr,L=t.props,x=t.\
type;if(x=="svg"?r="http://www.w3.org/2000/svg":x=="math"?r="http://www.w3.o\
rg/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),l){for(h=0;h<l.le\
ngth;h++)if((S=l[h])&&(x?S.localName==x:S.nodeType==3)){e=S,l[h]=null;break}\
}if(!e){if(A=p.ownerDocument||document,!x)return A.createTextNode(L);e=A.cre\
ateElementNS(r,x,L.is?L:p),a&&(ue.__m&&ue.__m(t,l),a=!1),l=null}if(x){if(p=x\
=="template"&&e.content||e,l=x=="textarea"&&L.defaultValue!=null?null:l&&ai.\
call(p.childNodes),!a&&l)for(v={},h=0;h<e.attributes.length;h++)v[(S=e.attri\
butes[h]).name]=S.value;for(h in v)S=v[h],h=="dangerouslySetInnerHTML"?b=S:h\
=="children"||h in L||h=="value"&&"defaultValue"in L||h=="checked"&&"default\
Checked"in L||hr(e,h,null,S,r);for(h in L)S=L[h],h=="children"?y=S:h=="dange\
rouslySetInnerHTML"?g=S:h=="value"?T=S:h=="checked"?M=S:a&&typeof S!="functi\
on"||v[h]===S||hr(e,h,S,v[h],r);g?(a||b&&(g.__html==b.__html||g.__html==e.in\
nerHTML)||(e.innerHTML=g.__html),t.__k=[]):(b&&(e.textContent=""),(x=="forei\
gnObject"||r=="http://www.w3.org/1998/Math/MathML"&&Rc.test(x))&&(r="http://\
www.w3.org/1999/xhtml"),ci(p,y,t,n,o,r,l,s,l?l[0]:n.__k&&jn(n,0),a,f),l&&l.s\
ome(Vn)),a&&x!="textarea"||(h="value",x=="progress"&&T==null?e.removeAttribu\
te(h):T==null||T===e[h]&&(x!="progress"||T)||hr(e,h,T,v[h],r),h="checked",M!\
=null&&M!=e[h]&&hr(e,h,M,v[h],r))}else v===L||a&&e.data==L||(e.data=L);retur\
n e}function Ll(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o.__\
c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.curren\
t=t}catch(r){ue.__e(r,n)}}function Al(e,t,n){var o,r,l,s;if(ue.unmount&&ue.u\
nmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Ll(o,null,t,e),o=e.__c){i\
f(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){ue.__e(a,t)}o\
.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Al(o[s],t,typeof e.t\
ype!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=br(o,l=[]))&&\
(o==e.__e&&l.some(Vn),Vn(r),Vn(o)),Vn(e.__e)),e.__e=e.__c=e.__=null}function\
 Dc(e,t,n){return this.constructor(e,n)}function mi(e,t){var n,o,r,l;ue.__&&\
ue.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k\
,t.__k=_r(Y,{children:[e]}),r=[],l=[],Rl(t,t.__k,o||vr,vr,t.namespaceURI,o?n\
ull:t.firstChild?ai.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,l),pi(r\
,t.__k,l),t.__k.props.children=null}ue={__e:function(e,t,n,o){for(var r,l,s;\
t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((s=(l=r.constru\
ctor)&&l.getDerivedStateFromError)&&r.setState(l.getDerivedStateFromError(e)\
),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),s=1),s&&8&r.__g)return \
void(r.__g|=2)}catch(a){e=a}}throw wr=0,e}},ri=0,Tc=function(e){return e!=nu\
ll&&e.constructor===Wo},yr.prototype.setState=function(e,t){var n=this.__s;n\
&&n!=this.state||(n=this.__s=$n({},this.state)),typeof e=="function"&&(e=e($\
n({},n),this.props)),e&&($n(n,e),this.__v&&(t&&this.__k.push(t),ni(this)))},\
yr.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push\
(e),ni(this))},yr.prototype.render=Y,_n=[],wr=0,li=function(e,t){return e.__\
v.__b-t.__v.__b},gr=Symbol(),si=/(PointerCapture)$|Capture$/i,Ml=0,Tl={},Mc=\
0;var ki,ht,hi,Nl=Object.is,Sr=0,Si=[],xr=[],Je=ue,gi=Je.__r,_i=Je.diffed,yi\
=Je.__c,bi=Je.unmount;function qo(e){var t=ki++;Je.__h&&Je.__h(ht,t,Sr||e),S\
r=0;var n=ht.__H||(ht.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}funct\
ion Ne(e){return Sr=1,Ec(Ci,e)}function Ec(e,t,n){var o,r=qo(2);return r.t=e\
,r.__c||(r.__=[n?n(t):Ci(void 0,t),function(l){var s=(r.__N||r.__)[0],a=r.t(\
s,l);Nl(s,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=ht,ht.__f||(ht.\
__f=!0,ht.shouldComponentUpdate=(o=ht.shouldComponentUpdate,function(l,s,a){\
var f=this.__H;if(!f)return!0;var p=!1,h=this.props!=l;if(f.__.some(function\
(b){b.__N&&(p=!0,Nl(b.__[0],b.__N[0])||(h=!0))}),o){var g=o.call(this,l,s,a)\
;return p?g||h:g}return!p||h}))),r.__}function Nt(e,t){var n=qo(3);!Je.__s&&\
Dl(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,ht.__H.__h.push(n))}function en(e,t){var\
 n=qo(4);!Je.__s&&Dl(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,ht.__h.push(n))}functi\
on $e(e){return Sr=5,Hn(function(){return{current:e}},[])}function Hn(e,t){v\
ar n=qo(7);return Dl(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function xi(){for(var\
 e=qo(11),t=ht.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o\
&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Pi(e){for(var t,n=[],o=\
function(){try{zo(t)}catch(r){e?Je.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=funct\
ion(){throw r},n.push(t))}};t=xr.shift();)o();xr=n}function Vc(){var e;do fo\
r(Pi(1);e=Si.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(zo),t.__h.some\
(Ol),t.__h=[]}catch(n){t.__h=[],Je.__e(n,e.__v)}}while(xr.length)}Je.__k=Pi,\
Je.__r=function(e){gi&&gi(e);var t=e.__c,n=t.__H;n&&(ht==t?t.__h=[]:(n.__h.s\
ome(zo),n.__h.some(Ol)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o\
.u=o.__N=void 0})),ht=t,ki=0},Je.diffed=function(e){_i&&_i(e);var t=e.__c;t&\
&t.__H&&(t.__H.__h.length&&vi(Si.push(t)),t.__H.__.some(function(n){n.u&&(n.\
__H=n.u)})),ht=null},Je.__c=function(e,t){t.some(function(n){try{n.__h.some(\
zo),n.__h=n.__h.filter(function(o){return!o.__||Ol(o)})}catch(o){n.__h=[func\
tion(){throw o}]}}),yi&&yi(e,t)},Je.unmount=function(e){bi&&bi(e);var t,n,o=\
e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void \
0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,vi(xr.push(\
r))}else zo(r)}catch(l){t=l}}),o.__H=void 0,t&&Je.__e(t,o.__v))};var wi=type\
of requestAnimationFrame=="function";function $c(e){var t=function(){clearTi\
meout(n),wi&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=wi&\
&requestAnimationFrame(t)}function vi(e){e!=1&&hi==Je.requestAnimationFrame|\
|((hi=Je.requestAnimationFrame)||$c)(Vc)}function zo(e){var t=e.__c;typeof t\
=="function"&&(e.__c=void 0,t())}function Ol(e){e.__c=e.__()}function Dl(e,t\
){return!e||e.length!=t.length||t.some(function(n,o){return!Nl(n,e[o])})}fun\
ction Ci(e,t){return typeof t=="function"?t(e):t}var Ot=class{#e;#t=new Set;\
constructor(t){this.#e=t}get value(){return this.#e}set(t){this.#e=t;for(let\
 n of this.#t)n()}listen(t){return this.#t.add(t),()=>this.#t.delete(t)}};fu\
nction Fn(e){let[,t]=Ne({});return en(()=>e.listen(()=>t({})),[e]),e.value}v\
ar Ce=new Ot(El());addEventListener("hashchange",()=>Ce.set(El()));function \
El(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)$/s.exec(location.hash)??[];return{p\
ath:e.split("/").filter(o=>o!=="").map(jc),query:Object.fromEntries(new URLS\
earchParams(t))}}function jc(e){try{return decodeURIComponent(e)}catch{retur\
n e}}function Ye(e,t={}){let n=Object.entries(t).filter(([,o])=>o!==void 0&&\
o!=="").map(([o,r])=>\`\${o}=\${encodeURIComponent(r??"")}\`);return e.map(e\
ncodeURIComponent).join("/")+(n.length?\`?\${n.join("&")}\`:"")}function je(\
e,t={}){return\`#/\${Ye(e,t)}\`}function ce(e){let{path:t,query:n}=Ce.value;\
return je(t,{...n,...e})}function Pr(e,t="push"){history[\`\${t}State\`](nul\
l,"",e),Ce.set(El())}var Hc=new Intl.NumberFormat("en",{maximumFractionDigit\
s:0});function W(e){return Hc.format(e).replaceAll(",","\\u202F")}function t\
n(e,t){return\`\${W(e)} \${t}\${e===1?"":"s"}\`}function yn(e){return e>=1e6\
?\`\${sn(e/1e6)}M\`:e>=1e4?\`\${sn(e/1e3)}k\`:sn(e)}function sn(e){return e>\
=100?W(e):String(Number(e.toFixed(1)))}function bn(e){let t=["B","KiB","MiB"\
,"GiB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\
\${sn(e/1024**n)} \${t[n]??""}\`}function at(e){if(e>0&&e<1)return\`\${sn(e*\
1e3)} \\xB5s\`;if(e<1e3)return\`\${sn(e)} ms\`;let t=e/1e3;return t<120?\`\$\
{sn(t)} s\`:t<7200?\`\${W(t/60)} min\`:t<172800?\`\${sn(t/3600)} h\`:\`\${sn\
(t/86400)} days\`}function He(e,t){return e==null?"\\u2013":t(e)}var Ti=e=>S\
tring(e).padStart(2,"0");function wn(e){let t=new Date(e);return[t.getHours(\
),t.getMinutes(),t.getSeconds()].map(Ti).join(":")}function Cr(e){let t=new \
Date(e);return Number.isNaN(t.getTime())?\`\${e} ms since 1970\`:\`\${[t.get\
FullYear(),t.getMonth()+1,t.getDate()].map(Ti).join("-")} \${wn(e)}.\${Strin\
g(t.getMilliseconds()).padStart(3,"0")}\`}function Bo(e){let t=e.replace(/\\\
s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t))?Number(t):vo\
id 0}var Ze={now:()=>typeof performance>"u"?Date.now():performance.now(),wal\
lNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);return{cancel:()=>{c\
learTimeout(n)}}},defer(e){setTimeout(e,0)}},Mi={next:()=>Math.random(),uuid\
(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...e].map(a=>a.toStri\
ng(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,l]=[t.slice(0,8),t.\
slice(8,12),t.slice(13,16)],s=n.toString(16)+t.slice(18,20);return\`\${o}-\$\
{r}-4\${l}-\${s}-\${t.slice(20)}\`}};var Ri=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|\
[{}[\\]:,]|[^\\s{}[\\]:,"]+/g;function Li(e){return Ai(JSON.parse(e),Ni(e,1)\
[0])}function Tr(e){let{messages:t,jobs:n,...o}=JSON.parse(e),r=Ni(e,3);retu\
rn{...o,records:(t??n??[]).map((l,s)=>Ai(l,r[s]))}}function Ai(e,t=""){let{m\
essage:n,isNull:o,encoding:r}=e;return o===!0?{...e,message:"",form:"null"}:\
typeof n!="string"||e.json?{...e,message:t,form:"JSON"}:{...e,message:n,form\
:r==="base64"?"bytes":"text"}}function Ni(e,t){let n=[],[o,r,l]=[0,-1,""];fo\
r(let{0:s,index:a}of e.matchAll(Ri))o===t&&s===":"&&l==='"message"'&&(r=a+1)\
,o===t&&r>=0&&(s===","||s==="}")&&(n.push(e.slice(r,a)),r=-1),o+=Vl(s),l=s;r\
eturn n}function Vl(e){return e==="{"||e==="["?1:e==="}"||e==="]"?-1:0}funct\
ion Oi(e,t=1/0){try{JSON.parse(e)}catch{return}let n=[];for(let{0:r,index:l}\
of e.matchAll(Ri)){if(l>=t)break;n.push(r.slice(0,t-l))}let o=0;return n.map\
((r,l)=>{let s=Vl(r);o+=s;let a=Vl(n[l+s]??"")===-s,f=s!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return s<0?{kind:"plain",text:f+r}:s>0||r=\
==","?{kind:"plain",text:r+f}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[l+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction Di(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${Ei(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function Ei(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Vi(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return Ei(o)+(n.length>t?" \\u2026":"")}var Fc=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function J(e,t=1/0){return e.slice(0,t\
).replace(Fc,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var Mr="prog\
log-token",an=new Ot({token:Rr(e=>e.getItem(Mr))??"",state:"open"}),wo=new O\
t(""),It=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function vn(e){return e instanceof It?e:n\
ew It({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function Rr(e){try{return e(sessionStorage)}catch{return}}function $i(e){an\
.set({token:e,state:"open"})}function ji(){an.set({token:"",state:"open"}),R\
r(e=>e.removeItem(Mr)),location.reload()}async function In(e,t={}){let{token\
:n,state:o}=an.value;if(o!=="open")throw new It;let{timeoutMs:r=15e3,...l}=t\
,s=new Headers(l.headers);l.body!==void 0&&s.set("Content-Type","application\
/json"),n!==""&&s.set("Authorization",\`Bearer \${encodeURI(n)}\`);let a=new\
 AbortController,f=()=>a.abort(),p=Ze.setTimer(r,f);l.signal?.addEventListen\
er("abort",f);try{let h={cache:"no-store",redirect:"error",signal:a.signal},\
g=await fetch(e,{...l,...h,headers:s});if(n===an.value.token&&Wc(g,n),g.ok)r\
eturn await g.blob();throw new It(await g.json())}catch(h){throw h instanceo\
f It?h:new It}finally{p.cancel(),l.signal?.removeEventListener("abort",f)}}a\
sync function vo(e,t){return In(await Ic(e),t)}async function Ic(e){try{let{\
ticket:t}=JSON.parse(await(await In("ticket")).text());return\`\${e}\${e.inc\
ludes("?")?"&":"?"}ticket=\${encodeURIComponent(t)}\`}catch(t){let{code:n,me\
ssage:o}=vn(t);if(n==="unsafe-change"||n==="not-found")return e;throw new It\
({code:n,detail:o,outcome:"not_applied"})}}function Wc({status:e,ok:t,header\
s:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==wo.value&&wo.set(r),t&&o\
!==""&&Rr(l=>l.setItem(Mr,o)),!(e!==401||an.value.state!=="open")&&(Rr(l=>l.\
removeItem(Mr)),an.set({token:"",state:o===""?"asking":"refused"}))}function\
 Lr(e){an.value.token===""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefa\
ult(),In(e.currentTarget.href).catch(t=>new Blob([vn(t).message],{type:"text\
/plain"})).then(t=>location.assign(URL.createObjectURL(t))))}function Wn(e=[\
],t){let{atMs:n,values:o}=t,l=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o\
.map(()=>null)}]:[];return[...e.filter(s=>s.atMs>=n-3e5),...l,t]}function Uo\
(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function Hi(e){let t=[],n=[];fo\
r(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Fi(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((h,g)=>h-(e.counts[g]??0)),r=o.at(-1)??0;if(r<=0||o.some(h=>h<0))return nu\
ll;let l=r*n,s=o.findIndex(h=>h>=l),a=t.bounds[s-1]??0,f=t.bounds[s]??1/0;if\
(f===1/0)return a;let p=o[s-1]??0;return a+(f-a)*(l-p)/((o[s]??0)-p)}functio\
n Ii(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Wi(e,t){let n=new Map;for(let \
r of e){let l=Math.floor(r.atMs/t)*t;n.set(l,[...n.get(l)??[],r])}let o=(r,l\
)=>{let s=r.flatMap(({values:a})=>a[l]??[]);return s.length===0?null:vt(s,a=\
>a)/s.length};return Array.from(n,([r,l])=>({atMs:r,values:(l[0]?.values??[]\
).map((s,a)=>o(l,a))})).reverse()}function vt(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var zi=50,Go=100;function Nr(e,t){let n=Ze.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:f})=>[a,f])),l=e.map\
(a=>{let f=Uo(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:f}}),s=Uo(0,o\
)===null?null:vt(l,({rate:a})=>a??0);return{logs:l,points:Wn(t?.points,{atMs\
:n,values:[s]})}}function $l({name:e,id:t},n){return Ye(["logs",e,"data"],{i\
d:t,...n,consistency:"local"})}async function Ar(e,t,n){return Tr(await e.te\
xt($l(t,n)))}async function Qo(e,t,n){let o=await e(t),{length:r}=o.records;\
return r>0&&r<t&&(o.next??0)<qi(o,n)?Qo(e,Math.min(r,Math.floor(t/2)),n):o}v\
ar qi=({endOffset:e=0},t=1/0)=>Math.min(t,e);function Bi(e,t,n){let o=Number\
(/^before:(\\d+)$/.exec(t)?.[1]);return async r=>Number.isNaN(o)?Ar(r,e,{fro\
m:t,key:n,limit:zi}):Qo(async s=>Ar(r,e,{from:Math.max(0,o-s),key:n,limit:s}\
),Math.max(1,Math.min(zi,o-e.startOffset)),o)}function Ui(e,t){return async(\
n,o)=>{let r=async a=>Ar(n,e,t===""?{from:-a}:{key:t,last:a});if(o?.next==nu\
ll)return Qo(r,Go);let l={from:o.next,key:t,limit:Go},s=await Ar(n,e,l).catc\
h(a=>{if(!(a instanceof It&&a.code==="offset-trimmed"))throw a});return s===\
void 0?Qo(r,Go):(s.next??0)<qi(s)?Qo(r,s.records.length||Go):{...s,records:[\
...o.records,...s.records].slice(-Go)}}}var zc=60,qc=1e4,Bc=2e4,Gi=new Ot(vo\
id 0);document.addEventListener("visibilitychange",()=>{document.hidden||zn(\
)});function zn(){Gi.set(void 0)}var jl=class{bytes=0;#e;constructor(t){this\
.#e=t}async blob(t,n={}){let o=await In(t,{...n,signal:this.#e});return this\
.bytes+=o.size,o}async text(t,n){return(await this.blob(t,n)).text()}async j\
son(t,n){return JSON.parse(await this.text(t,n))}async list(...t){let n=[],o\
;do{let r=await this.json(Ye(t,{after:o}));n.push(...r[t.at(-1)??""]??[]),o=\
r.next??void 0}while(o!==void 0);return n}};function Te(e,t,n={}){let[,o]=Ne\
({}),r=$e({key:e,polled:{}});r.current.key!==e&&(r.current={key:e,polled:{}}\
);let l=r.current;return Nt(()=>{if(n.isPaused!==!0)return Uc(t,n,l.polled,s\
=>{l.polled=s,o({})})},[l,n.isPaused]),l.polled}function Uc(e,{everyMs:t=2e3\
,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},l,s){let a,f,[p,h]=[0,0],g=()=>{\
a?.cancel(),f?.abort()},b=async()=>{g();let{signal:S}=f=new AbortController,\
T=new jl(S),M=await e(T,l.value).then(Q=>({value:Q,atMs:Ze.wallNow()}),Q=>({\
...l,problem:vn(Q)}));if(S.aborted)return;s(l=M),p=M.problem===void 0?0:p+1,\
h+=1;let A=Math.min(n,o*T.bytes/zc),v=r&&h===1?0:A,L=p>0?Math.min(qc,500*2**\
p):t,x=Math.max(L,v,document.hidden?Bc:0);x<1/0&&(a=Ze.setTimer(x,()=>{b()})\
)};b();let y=Gi.listen(()=>{b()});return()=>{y(),g()}}function Or(e){let{lea\
der:t,members:n,node:o,quorum:r,readOnly:l}=e,s=n.filter(({alive:h})=>!h);if\
(t===null)return{tone:"bad",title:r?"No leader":"No leader, no quorum",text:\
"Writes are refused until a leader is elected. Reads from this node still wo\
rk."};if(!r)return{tone:"bad",title:"No quorum",text:"Too few voters can be \
reached. Writes are refused, and reads still work."};if(l)return{tone:"bad",\
title:"Read-only",text:\`\${t.name} leads, but refuses writes because its di\
sk is almost full.\`};if(e.source==="local"&&t.id!==o.id)return{tone:"warn",\
title:"The leader doesn't answer",text:\`\${o.name} gets no answer from \${t\
.name}, and shows only its own view.\`};let a=\`\${t.name} leads\`;if(s.leng\
th>0){let h=s.map(({name:b})=>b).join(", "),g=\`\${a}. The others form a quo\
rum, but these can't be reached: \${h}.\`;return{tone:"warn",title:\`\${s.le\
ngth} of \${n.length} unreachable\`,text:g}}let f=\`, and all \${n.length} m\
embers are reachable\`;return{tone:"good",title:"Healthy",text:\`\${a}\${n.l\
ength===1?" and is the only member":f}.\`}}function Qi(e,t){return/^(?:[A-Za\
-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t.protoc\
ol}//\${e}/#/cluster\`:void 0}var Gc=Symbol.for("pv"),Qc=0;function u(e,t,n,\
o,r,l){t||(t={});var s,a,f=t;if("ref"in f&&typeof e!="function")for(a in f={\
},t)a=="ref"?s=t[a]:f[a]=t[a];var p={type:e,props:f,key:n,ref:s,__k:null,__:\
null,__b:0,__e:null,__c:null,constructor:Gc,__v:--Qc,__i:-1,__u:0};return(r|\
|l)&&(p.__source=r,p.__self=l),ue.vnode&&ue.vnode(p),p}function kt(e){return\
 u("div",{class:"heading",children:[u("div",{children:[e.above&&u("nav",{cla\
ss:"crumbs","aria-label":"Breadcrumb",children:e.above.map(([t,n])=>u("a",{h\
ref:n,children:J(t)}))}),u("div",{class:"row",children:[u("h1",{children:J(e\
.title)}),e.beside]})]}),u("div",{class:"row",children:e.children})]})}funct\
ion Oe(e){let t=xi();return u("section",{class:"card",id:e.id,"aria-labelled\
by":t,children:[u("div",{class:"card-head",children:[u("h2",{id:t,children:e\
.title}),e.tools&&u("div",{class:"row",children:e.tools})]}),e.children]})}f\
unction ut(e){return u("dl",{class:e.as,children:e.facts.map(([t,n,o])=>u("d\
iv",{children:[u("dt",{children:t}),u("dd",{class:o||void 0,children:n})]}))\
})}function ct({tone:e="plain",children:t}){return u("span",{class:\`chip \$\
{e}\`,children:t})}function kn({of:e}){let t=e.length>0?e:[{tone:"good",text\
:"OK"}];return u("span",{class:"chips",children:t.map(({tone:n,text:o})=>u(c\
t,{tone:n,children:o}))})}function Dr(e){let t={from:"",key:"",record:"",as:\
"",page:"",sort:"",search:""};return u("nav",{class:"tabs","aria-label":"Par\
ts of this page",children:e.tabs.map(([n,o,r],l)=>u("a",{href:ce({...t,tab:l\
===0?"":n}),"aria-current":n===e.current?"page":void 0,children:[o," ",r!==v\
oid 0&&u("span",{class:"count",children:r})]}))})}function Fe({to:e,children\
:t}){return e===!1?u("a",{class:"button",role:"link",tabIndex:0,"aria-disabl\
ed":"true",children:t}):u("a",{class:"button",href:e,children:t})}function I\
e(e){let{problem:t,value:n}=e.of;return t===void 0||t.code==="no-answer"&&n!\
==void 0?null:u("p",{class:"notice warn",role:"status",children:[u("strong",\
{children:["Can't ",n===void 0?"show":"update"," ",e.what,"."]})," ",J(t.mes\
sage,500)]})}function Sn({at:e}){return u("time",{dateTime:e,title:e,childre\
n:Cr(Date.parse(e))})}function Er(e){let[t,n]=Ne(""),o=$e(-1/0);return Nt(()\
=>{let r=Math.max(0,o.current+e.everyMs-Ze.now()),l=Ze.setTimer(r,()=>{e.tex\
t!==""&&(o.current=Ze.now()),n(e.text)});return()=>l.cancel()},[e.text]),u("\
p",{class:"hidden","aria-live":"polite",children:t})}function Wt(e,t){let n=\
new FormData(e).get(t);return typeof n=="string"?n:""}var Kc="uplot",Jc="u-h\
z",Yc="u-vt",Zc="u-title",Xc="u-wrap",ef="u-under",tf="u-over",nf="u-axis",U\
n="u-off",of="u-select",rf="u-cursor-x",lf="u-cursor-y",sf="u-cursor-pt",af=\
"u-legend",uf="u-live",cf="u-inline",ff="u-series",df="u-marker",Ki="u-label\
",pf="u-value",Jo="width",Yo="height";var Ji="bottom",ko="left",Hl="right",n\
s="#000",Yi=ns+"0",Fl="mousemove",Zi="mousedown",Il="mouseup",Xi="mouseenter\
",ea="mouseleave",ta="dblclick",mf="resize",hf="scroll",na="change",Fr="dppx\
change",os="--",Ro=typeof window<"u",Ul=Ro?document:null,xo=Ro?window:null,g\
f=Ro?navigator:null,fe,Vr;function Gl(){let e=devicePixelRatio;fe!=e&&(fe=e,\
Vr&&Kl(na,Vr,Gl),Vr=matchMedia(\`(min-resolution: \${fe-.001}dppx) and (max-\
resolution: \${fe+.001}dppx)\`),Gn(na,Vr,Gl),xo.dispatchEvent(new CustomEven\
t(Fr)))}function St(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add\
(t)}}function Ql(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function \
ke(e,t,n){e.style[t]=n+"px"}function zt(e,t,n,o){let r=Ul.createElement(e);r\
eturn t!=null&&St(r,t),n?.insertBefore(r,o),r}function Dt(e,t){return zt("di\
v",e,t)}var oa=new WeakMap;function nn(e,t,n,o,r){let l="translate("+t+"px,"\
+n+"px)",s=oa.get(e);l!=s&&(e.style.transform=l,oa.set(e,l),t<0||n<0||t>o||n\
>r?St(e,Un):Ql(e,Un))}var ra=new WeakMap;function la(e,t,n){let o=t+n,r=ra.g\
et(e);o!=r&&(ra.set(e,o),e.style.background=t,e.style.borderColor=n)}var sa=\
new WeakMap;function ia(e,t,n,o){let r=t+""+n,l=sa.get(e);r!=l&&(sa.set(e,r)\
,e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0\
,e.style.marginTop=o?-n/2+"px":0)}var rs={passive:!0},_f={...rs,capture:!0};\
function Gn(e,t,n,o){t.addEventListener(e,n,o?_f:rs)}function Kl(e,t,n,o){t.\
removeEventListener(e,n,rs)}Ro&&Gl();function qt(e,t,n,o){let r;n=n||0,o=o||\
t.length-1;let l=o<=2147483647;for(;o-n>1;)r=l?n+o>>1:xt((n+o)/2),t[r]<e?n=r\
:o=r;return e-t[n]<=t[o]-e?n:o}function Ea(e){return(n,o,r)=>{let l=-1,s=-1;\
for(let a=o;a<=r;a++)if(e(n[a])){l=a;break}for(let a=r;a>=o;a--)if(e(n[a])){\
s=a;break}return[l,s]}}var Va=e=>e!=null,$a=e=>e!=null&&e>0,zr=Ea(Va),yf=Ea(\
$a);function bf(e,t,n,o=0,r=!1){let l=r?yf:zr,s=r?$a:Va;[t,n]=l(e,t,n);let a\
=e[t],f=e[t];if(t>-1)if(o==1)a=e[t],f=e[n];else if(o==-1)a=e[n],f=e[t];else \
for(let p=t;p<=n;p++){let h=e[p];s(h)&&(h<a?a=h:h>f&&(f=h))}return[a??ge,f??\
-ge]}function qr(e,t,n,o){let r=ca(e),l=ca(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n\
,t*=n));let s=n==10?un:ja,a=r==1?xt:Et,f=l==1?Et:xt,p=a(s(ze(e))),h=f(s(ze(t\
))),g=Po(n,p),b=Po(n,h);return n==10&&(p<0&&(g=_e(g,-p)),h<0&&(b=_e(b,-h))),\
o||n==2?(e=g*r,t=b*l):(e=Wa(e,g),t=Br(t,b)),[e,t]}function ls(e,t,n,o){let r\
=qr(e,t,n,o);return e==0&&(r[0]=0),t==0&&(r[1]=0),r}var ss=.1,aa={mode:3,pad\
:ss},Xo={pad:0,soft:null,mode:0},wf={min:Xo,max:Xo};function Ir(e,t,n,o){ret\
urn Ur(n)?ua(e,t,n):(Xo.pad=n,Xo.soft=o?0:null,Xo.mode=o?3:0,ua(e,t,wf))}fun\
ction ie(e,t){return e??t}function vf(e,t,n){for(t=ie(t,0),n=ie(n,e.length-1\
);t<=n;){if(e[t]!=null)return!0;t++}return!1}function ua(e,t,n){let o=n.min,\
r=n.max,l=ie(o.pad,0),s=ie(r.pad,0),a=ie(o.hard,-ge),f=ie(r.hard,ge),p=ie(o.\
soft,ge),h=ie(r.soft,-ge),g=ie(o.mode,0),b=ie(r.mode,0),y=t-e,S=un(y),T=ft(z\
e(e),ze(t)),M=un(T),A=ze(M-S);(y<1e-24||A>10)&&(y=0,(e==0||t==0)&&(y=1e-24,g\
==2&&p!=ge&&(l=0),b==2&&h!=-ge&&(s=0)));let v=y||T||1e3,L=un(v),x=Po(10,xt(L\
)),Q=v*(y==0?e==0?.1:1:l),V=_e(Wa(e-Q,x/10),24),Z=e>=p&&(g==1||g==3&&V<=p||g\
==2&&V>=p)?p:ge,q=ft(a,V<Z&&e>=Z?Z:Bt(Z,V)),ee=v*(y==0?t==0?.1:1:s),z=_e(Br(\
t+ee,x/10),24),R=t<=h&&(b==1||b==3&&z>=h||b==2&&z<=h)?h:-ge,B=Bt(f,z>R&&t<=R\
?R:ft(R,z));return q==B&&q==0&&(B=100),[q,B]}var kf=new Intl.NumberFormat(Ro\
?gf.language:"en-US"),is=e=>kf.format(e),Pt=Math,Hr=Pt.PI,ze=Pt.abs,xt=Pt.fl\
oor,We=Pt.round,Et=Pt.ceil,Bt=Pt.min,ft=Pt.max,Po=Pt.pow,ca=Pt.sign,un=Pt.lo\
g10,ja=Pt.log2,Sf=(e,t=1)=>Pt.sinh(e)*t,Wl=(e,t=1)=>Pt.asinh(e/t),ge=1/0;fun\
ction fa(e){return(un((e^e>>31)-(e>>31))|0)+1}function Jl(e,t,n){return Bt(f\
t(e,t),n)}function Ha(e){return typeof e=="function"}function oe(e){return H\
a(e)?e:()=>e}var xf=()=>{},Fa=e=>e,Ia=(e,t)=>t,Pf=e=>null,da=e=>!0,pa=(e,t)=\
>e==t,Cf=/\\.\\d*?(?=9{6,}|0{6,})/gm,Qn=e=>{if(qa(e)||Pn.has(e))return e;let\
 t=\`\${e}\`,n=t.match(Cf);if(n==null)return e;let o=n[0].length-1;if(t.inde\
xOf("e-")!=-1){let[r,l]=t.split("e");return+\`\${Qn(r)}e\${l}\`}return _e(e,\
o)};function qn(e,t){return Qn(_e(Qn(e/t))*t)}function Br(e,t){return Qn(Et(\
Qn(e/t))*t)}function Wa(e,t){return Qn(xt(Qn(e/t))*t)}function _e(e,t=0){if(\
qa(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return We(o)/n}var Pn=ne\
w Map;function za(e){return((""+e).split(".")[1]||"").length}function tr(e,t\
,n,o){let r=[],l=o.map(za);for(let s=t;s<n;s++){let a=ze(s),f=_e(Po(e,s),a);\
for(let p=0;p<o.length;p++){let h=e==10?+\`\${o[p]}e\${s}\`:o[p]*f,g=(s>=0?0\
:a)+(s>=l[p]?0:l[p]),b=e==10?h:_e(h,g);r.push(b),Pn.set(b,g)}}return r}var e\
r={},as=[],Co=[null,null],xn=Array.isArray,qa=Number.isInteger,Tf=e=>e===voi\
d 0;function ma(e){return typeof e=="string"}function Ur(e){let t=!1;if(e!=n\
ull){let n=e.constructor;t=n==null||n==Object}return t}function Mf(e){return\
 e!=null&&typeof e=="object"}var Rf=Object.getPrototypeOf(Uint8Array),Ba="__\
proto__";function To(e,t=Ur){let n;if(xn(e)){let o=e.find(r=>r!=null);if(xn(\
o)||t(o)){n=Array(e.length);for(let r=0;r<e.length;r++)n[r]=To(e[r],t)}else \
n=e.slice()}else if(e instanceof Rf)n=e.slice();else if(t(e)){n={};for(let o\
 in e)o!=Ba&&(n[o]=To(e[o],t))}else n=e;return n}function De(e){let t=argume\
nts;for(let n=1;n<t.length;n++){let o=t[n];for(let r in o)r!=Ba&&(Ur(e[r])?D\
e(e[r],To(o[r])):e[r]=To(o[r]))}return e}var Lf=0,Af=1,Nf=2;function Of(e,t,\
n){for(let o=0,r,l=-1;o<t.length;o++){let s=t[o];if(s>l){for(r=s-1;r>=0&&e[r\
]==null;)e[r--]=null;for(r=s+1;r<n&&e[r]==null;)e[l=r++]=null}}}function Df(\
e,t){if($f(e)){let s=e[0].slice();for(let a=1;a<e.length;a++)s.push(...e[a].\
slice(1));return jf(s[0])||(s=Vf(s)),s}let n=new Set;for(let s=0;s<e.length;\
s++){let f=e[s][0],p=f.length;for(let h=0;h<p;h++)n.add(f[h])}let o=[Array.f\
rom(n).sort((s,a)=>s-a)],r=o[0].length,l=new Map;for(let s=0;s<r;s++)l.set(o\
[0][s],s);for(let s=0;s<e.length;s++){let a=e[s],f=a[0];for(let p=1;p<a.leng\
th;p++){let h=a[p],g=Array(r).fill(void 0),b=t?t[s][p]:Af,y=[];for(let S=0;S\
<h.length;S++){let T=h[S],M=l.get(f[S]);T===null?b!=Lf&&(g[M]=T,b==Nf&&y.pus\
h(M)):g[M]=T}Of(g,y,r),o.push(g)}}return o}var Ef=typeof queueMicrotask>"u"?\
e=>Promise.resolve().then(e):queueMicrotask;function Vf(e){let t=e[0],n=t.le\
ngth,o=Array(n);for(let l=0;l<o.length;l++)o[l]=l;o.sort((l,s)=>t[l]-t[s]);l\
et r=[];for(let l=0;l<e.length;l++){let s=e[l],a=Array(n);for(let f=0;f<n;f+\
+)a[f]=s[o[f]];r.push(a)}return r}function $f(e){let t=e[0][0],n=t.length;fo\
r(let o=1;o<e.length;o++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for\
(let l=0;l<n;l++)if(r[l]!=t[l])return!1}}return!0}function jf(e,t=100){let n\
=e.length;if(n<=1)return!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=\
o&&e[r]==null;)r--;if(r<=o)return!0;let l=ft(1,xt((r-o+1)/t));for(let s=e[o]\
,a=o+l;a<=r;a+=l){let f=e[a];if(f!=null){if(f<=s)return!1;s=f}}return!0}var \
Ua=["January","February","March","April","May","June","July","August","Septe\
mber","October","November","December"],Ga=["Sunday","Monday","Tuesday","Wedn\
esday","Thursday","Friday","Saturday"];function Qa(e){return e.slice(0,3)}va\
r Hf=Ga.map(Qa),Ff=Ua.map(Qa),If={MMMM:Ua,MMM:Ff,WWWW:Ga,WWW:Hf};function Ko\
(e){return(e<10?"0":"")+e}function Wf(e){return(e<10?"00":e<100?"0":"")+e}va\
r zf={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)\
=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Ko(e.getMonth()+\
1),M:e=>e.getMonth()+1,DD:e=>Ko(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.\
WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Ko(e.getHours()),H:e=>e.\
getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getH\
ours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?\
"p":"a",mm:e=>Ko(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Ko(e.getSeconds()\
),s:e=>e.getSeconds(),fff:e=>Wf(e.getMilliseconds())};function us(e,t){t=t||\
If;let n=[],o=/\\{([a-z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="\
{"?zf[r[1]]:r[0]);return l=>{let s="";for(let a=0;a<n.length;a++)s+=typeof n\
[a]=="string"?n[a]:n[a](l,t);return s}}var qf=new Intl.DateTimeFormat().reso\
lvedOptions().timeZone;function Bf(e,t){let n;return t=="UTC"||t=="Etc/UTC"?\
n=new Date(+e+e.getTimezoneOffset()*6e4):t==qf?n=e:(n=new Date(e.toLocaleStr\
ing("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Ka=\
e=>e%1==0,Wr=[1,2,2.5,5],Uf=tr(10,-32,0,Wr),Ja=tr(10,0,32,Wr),Gf=Ja.filter(K\
a),Bn=Uf.concat(Ja),cs=\`
\`,Ya="{YYYY}",ha=cs+Ya,Za="{M}/{D}",Zo=cs+Za,$r=Zo+"/{YY}",Xa="{aa}",Qf="{h\
}:{mm}",So=Qf+Xa,ga=cs+So,_a=":{ss}",pe=null;function eu(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,l=r*30,s=r*365,f=(e==1?tr(10,0,3,Wr).filter(Ka):tr(10,-3,0,\
Wr)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,l,l*2,l*3,l*4,l*6,s,s*2,s*\
5,s*10,s*25,s*50,s*100]),p=[[s,Ya,pe,pe,pe,pe,pe,pe,1],[r*28,"{MMM}",ha,pe,p\
e,pe,pe,pe,1],[r,Za,ha,pe,pe,pe,pe,pe,1],[o,"{h}"+Xa,$r,pe,Zo,pe,pe,pe,1],[n\
,So,$r,pe,Zo,pe,pe,pe,1],[t,_a,$r+" "+So,pe,Zo+" "+So,pe,ga,pe,1],[e,_a+".{f\
ff}",$r+" "+So,pe,Zo+" "+So,pe,ga,pe,1]];function h(g){return(b,y,S,T,M,A)=>\
{let v=[],L=M>=s,x=M>=l&&M<s,Q=g(S),V=_e(Q*e,3),Z=zl(Q.getFullYear(),L?0:Q.g\
etMonth(),x||L?1:Q.getDate()),q=_e(Z*e,3);if(x||L){let ee=x?M/l:0,z=L?M/s:0,\
R=V==q?V:_e(zl(Z.getFullYear()+z,Z.getMonth()+ee,1)*e,3),B=new Date(We(R/e))\
,O=B.getFullYear(),G=B.getMonth();for(let I=0;R<=T;I++){let re=zl(O+z*I,G+ee\
*I,1),F=re-g(_e(re*e,3));R=_e((+re+F)*e,3),R<=T&&v.push(R)}}else{let ee=M>=r\
?r:M,z=xt(S)-xt(V),R=q+z+Br(V-q,ee);v.push(R);let B=g(R),O=B.getHours()+B.ge\
tMinutes()/n+B.getSeconds()/o,G=M/o,I=b.axes[y]._space,re=A/I;for(;R=_e(R+M,\
e==1?0:3),!(R>T);)if(G>1){let F=xt(_e(O+G,6))%24,le=g(R).getHours()-F;le>1&&\
(le=-1),R-=le*o,O=(O+G)%24;let me=v[v.length-1];_e((R-me)/M,3)*re>=.7&&v.pus\
h(R)}else v.push(R)}return v}}return[f,p,h]}var[Kf,Jf,Yf]=eu(1),[Zf,Xf,ed]=e\
u(.001);tr(2,-53,53,[1]);function ya(e,t){return e.map(n=>n.map((o,r)=>r==0|\
|r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function ba(e,t){return(n,o,r,l\
,s)=>{let a=t.find(S=>s>=S[0])||t[t.length-1],f,p,h,g,b,y;return o.map(S=>{l\
et T=e(S),M=T.getFullYear(),A=T.getMonth(),v=T.getDate(),L=T.getHours(),x=T.\
getMinutes(),Q=T.getSeconds(),V=M!=f&&a[2]||A!=p&&a[3]||v!=h&&a[4]||L!=g&&a[\
5]||x!=b&&a[6]||Q!=y&&a[7]||a[1];return f=M,p=A,h=v,g=L,b=x,y=Q,V(T)})}}func\
tion td(e,t){let n=us(t);return(o,r,l,s,a)=>r.map(f=>n(e(f)))}function zl(e,\
t,n){return new Date(e,t,n)}function wa(e,t){return t(e)}var nd="{YYYY}-{MM}\
-{DD} {h}:{mm}{aa}";function va(e,t){return(n,o,r,l)=>l==null?os:t(e(o))}fun\
ction od(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?\
n.points.stroke(e,t):null}function rd(e,t){return e.series[t].fill(e,t)}var \
ld={show:!0,live:!0,isolate:!1,mount:xf,markers:{show:!0,width:2,stroke:od,f\
ill:rd,dash:"solid"},idx:null,idxs:null,values:[]};function sd(e,t){let n=e.\
cursor.points,o=Dt(),r=n.size(e,t);ke(o,Jo,r),ke(o,Yo,r);let l=r/-2;ke(o,"ma\
rginLeft",l),ke(o,"marginTop",l);let s=n.width(e,t,r);return s&&ke(o,"border\
Width",s),o}function id(e,t){let n=e.series[t].points;return n._fill||n._str\
oke}function ad(e,t){let n=e.series[t].points;return n._stroke||n._fill}func\
tion ud(e,t){return e.series[t].points.size}var ql=[0,0];function cd(e,t,n){\
return ql[0]=t,ql[1]=n,ql}function jr(e,t,n,o=!0){return r=>{r.button==0&&(!\
o||r.target==t)&&n(r)}}function Bl(e,t,n,o=!0){return r=>{(!o||r.target==t)&\
&n(r)}}var fd={show:!0,x:!0,y:!0,lock:!1,move:cd,points:{one:!1,show:sd,size\
:ud,width:0,stroke:ad,fill:id},bind:{mousedown:jr,mouseup:jr,click:jr,dblcli\
ck:jr,mousemove:Bl,mouseleave:Bl,mouseenter:Bl},drag:{setScale:!0,x:!0,y:!1,\
dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation\
()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{skip:[v\
oid 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,ev\
ent:null},tu={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},fs=De({},tu,{filter\
:Ia}),nu=De({},fs,{size:10}),ou=De({},tu,{show:!1}),ds='12px system-ui, -app\
le-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-se\
rif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color E\
moji"',ru="bold "+ds,lu=1.5,ka={show:!0,scale:"x",stroke:ns,space:50,gap:5,a\
lignTo:1,size:50,labelGap:0,labelSize:30,labelFont:ru,side:2,grid:fs,ticks:n\
u,border:ou,font:ds,lineGap:lu,rotate:0},dd="Value",pd="Time",Sa={show:!0,sc\
ale:"x",auto:!1,sorted:1,min:ge,max:-ge,idxs:[]};function md(e,t,n,o,r){retu\
rn t.map(l=>l==null?"":is(l))}function hd(e,t,n,o,r,l,s){let a=[],f=Pn.get(r\
)||0;n=s?n:_e(Br(n,r),f);for(let p=n;p<=o;p=_e(p+r,f))a.push(Object.is(p,-0)\
?0:p);return a}function Yl(e,t,n,o,r,l,s){let a=[],f=e.scales[e.axes[t].scal\
e].log,p=f==10?un:ja,h=xt(p(n));r=Po(f,h),f==10&&(r=Bn[qt(r,Bn)]);let g=n,b=\
r*f;f==10&&(b=Bn[qt(b,Bn)]);do a.push(g),g=g+r,f==10&&!Pn.has(g)&&(g=_e(g,Pn\
.get(r))),g>=b&&(r=g,b=r*f,f==10&&(b=Bn[qt(b,Bn)]));while(g<=o);return a}fun\
ction gd(e,t,n,o,r,l,s){let f=e.scales[e.axes[t].scale].asinh,p=o>f?Yl(e,t,f\
t(f,n),o,r):[f],h=o>=0&&n<=0?[0]:[];return(n<-f?Yl(e,t,ft(f,-o),-n,r):[f]).r\
everse().map(b=>-b).concat(h,p)}var su=/./,_d=/[12357]/,yd=/[125]/,xa=/1/,Zl\
=(e,t,n,o)=>e.map((r,l)=>t==4&&r==0||l%o==0&&n.test(r.toExponential()[r<0?1:\
0])?r:null);function bd(e,t,n,o,r){let l=e.axes[n],s=l.scale,a=e.scales[s],f\
=e.valToPos,p=l._space,h=f(10,s),g=f(9,s)-h>=p?su:f(7,s)-h>=p?_d:f(5,s)-h>=p\
?yd:xa;if(g==xa){let b=ze(f(1,s)-h);if(b<p)return Zl(t.slice().reverse(),a.d\
istr,g,Et(p/b)).reverse()}return Zl(t,a.distr,g,1)}function wd(e,t,n,o,r){le\
t l=e.axes[n],s=l.scale,a=l._space,f=e.valToPos,p=ze(f(1,s)-f(2,s));return p\
<a?Zl(t.slice().reverse(),3,su,Et(a/p)).reverse():t}function vd(e,t,n,o){ret\
urn o==null?os:t==null?"":is(t)}var Pa={show:!0,scale:"y",stroke:ns,space:30\
,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:ru,side:3,grid:fs\
,ticks:nu,border:ou,font:ds,lineGap:lu,rotate:0};function kd(e,t){let n=3+(e\
||1)*2;return _e(n*t,3)}function Sd(e,t){let{scale:n,idxs:o}=e.series[0],r=e\
._data[0],l=e.valToPos(r[o[0]],n,!0),s=e.valToPos(r[o[1]],n,!0),a=ze(s-l),f=\
e.series[t],p=a/(f.points.space*fe);return o[1]-o[0]<=p}var Ca={scale:null,a\
uto:!0,sorted:0,min:ge,max:-ge},iu=(e,t,n,o,r)=>r,Ta={show:!0,auto:!0,sorted\
:0,gaps:iu,alpha:1,facets:[De({},Ca,{scale:"x"}),De({},Ca,{scale:"y"})]},Ma=\
{scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:iu,alpha:1,points:{show\
:Sd,filter:null},values:null,min:ge,max:-ge,idxs:[],path:null,clip:null};fun\
ction xd(e,t,n,o,r){return n/10}var au={time:!0,auto:!0,distr:1,log:10,asinh\
:1,min:null,max:null,dir:1,ori:0},Pd=De({},au,{time:!1,ori:1}),Ra={};functio\
n uu(e,t){let n=Ra[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},u\
nsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,l,s,a,f,p){for(let h=0;h<n.\
plots.length;h++)n.plots[h]!=r&&n.plots[h].pub(o,r,l,s,a,f,p)}},e!=null&&(Ra\
[e]=n)),n}var Mo=1,Xl=2;function Kn(e,t,n){let o=e.mode,r=e.series[t],l=o==2\
?e._data[t]:e._data,s=e.scales,a=e.bbox,f=l[0],p=o==2?l[1]:l[t],h=o==2?s[r.f\
acets[0].scale]:s[e.series[0].scale],g=o==2?s[r.facets[1].scale]:s[r.scale],\
b=a.left,y=a.top,S=a.width,T=a.height,M=e.valToPosH,A=e.valToPosV;return h.o\
ri==0?n(r,f,p,h,g,M,A,b,y,S,T,Qr,Lo,Jr,fu,pu):n(r,f,p,h,g,A,M,y,b,T,S,Kr,Ao,\
hs,du,mu)}function ps(e,t){let n=0,o=0,r=ie(e.bands,as);for(let l=0;l<r.leng\
th;l++){let s=r[l];s.series[0]==t?n=s.dir:s.series[1]==t&&(s.dir==1?o|=1:o|=\
2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Cd(e,t,n,o,r){let l=e.mode,s=e\
.series[t],a=l==2?s.facets[1].scale:s.scale,f=e.scales[a];return r==-1?f.min\
:r==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function cn(e,t,n,o,r,l){retur\
n Kn(e,t,(s,a,f,p,h,g,b,y,S,T,M)=>{let A=s.pxRound,v=p.dir*(p.ori==0?1:-1),L\
=p.ori==0?Lo:Ao,x,Q;v==1?(x=n,Q=o):(x=o,Q=n);let V=A(g(a[x],p,T,y)),Z=A(b(f[\
x],h,M,S)),q=A(g(a[Q],p,T,y)),ee=A(b(l==1?h.max:h.min,h,M,S)),z=new Path2D(r\
);return L(z,q,ee),L(z,V,ee),L(z,V,Z),z})}function Gr(e,t,n,o,r,l){let s=nul\
l;if(e.length>0){s=new Path2D;let a=t==0?Jr:hs,f=n;for(let g=0;g<e.length;g+\
+){let b=e[g];if(b[1]>b[0]){let y=b[0]-f;y>0&&a(s,f,o,y,o+l),f=b[1]}}let p=n\
+r-f,h=10;p>0&&a(s,f,o-h/2,p,o+l+h)}return s}function Td(e,t,n){let o=e[e.le\
ngth-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function ms(e,t,n,o,r,l,s){let a=[],\
f=e.length;for(let p=r==1?n:o;p>=n&&p<=o;p+=r)if(t[p]===null){let g=p,b=p;if\
(r==1)for(;++p<=o&&t[p]===null;)b=p;else for(;--p>=n&&t[p]===null;)b=p;let y\
=l(e[g]),S=b==g?y:l(e[b]),T=g-r;y=s<=0&&T>=0&&T<f?l(e[T]):y;let A=b+r;S=s>=0\
&&A>=0&&A<f?l(e[A]):S,S>=y&&a.push([y,S])}return a}function La(e){return e==\
0?Fa:e==1?We:t=>qn(t,e)}function cu(e){let t=e==0?Qr:Kr,n=e==0?(r,l,s,a,f,p)\
=>{r.arcTo(l,s,a,f,p)}:(r,l,s,a,f,p)=>{r.arcTo(s,l,f,a,p)},o=e==0?(r,l,s,a,f\
)=>{r.rect(l,s,a,f)}:(r,l,s,a,f)=>{r.rect(s,l,f,a)};return(r,l,s,a,f,p=0,h=0\
)=>{p==0&&h==0?o(r,l,s,a,f):(p=Bt(p,a/2,f/2),h=Bt(h,a/2,f/2),t(r,l+p,s),n(r,\
l+a,s,l+a,s+f,p),n(r,l+a,s+f,l,s+f,h),n(r,l,s+f,l,s,h),n(r,l,s,l+a,s,p),r.cl\
osePath())}}var Qr=(e,t,n)=>{e.moveTo(t,n)},Kr=(e,t,n)=>{e.moveTo(n,t)},Lo=(\
e,t,n)=>{e.lineTo(t,n)},Ao=(e,t,n)=>{e.lineTo(n,t)},Jr=cu(0),hs=cu(1),fu=(e,\
t,n,o,r,l)=>{e.arc(t,n,o,r,l)},du=(e,t,n,o,r,l)=>{e.arc(n,t,o,r,l)},pu=(e,t,\
n,o,r,l,s)=>{e.bezierCurveTo(t,n,o,r,l,s)},mu=(e,t,n,o,r,l,s)=>{e.bezierCurv\
eTo(n,t,r,o,s,l)};function hu(e){return(t,n,o,r,l)=>Kn(t,n,(s,a,f,p,h,g,b,y,\
S,T,M)=>{let{pxRound:A,points:v}=s,L,x;p.ori==0?(L=Qr,x=fu):(L=Kr,x=du);let \
Q=_e(v.width*fe,3),V=(v.size-v.width)/2*fe,Z=_e(V*2,3),q=new Path2D,ee=new P\
ath2D,{left:z,top:R,width:B,height:O}=t.bbox;Jr(ee,z-Z,R-Z,B+Z*2,O+Z*2);let \
G=I=>{if(f[I]!=null){let re=A(g(a[I],p,T,y)),F=A(b(f[I],h,M,S));L(q,re+V,F),\
x(q,re,F,V,0,Hr*2)}};if(l)l.forEach(G);else for(let I=o;I<=r;I++)G(I);return\
{stroke:Q>0?q:null,fill:q,clip:ee,flags:Mo|Xl}})}function gu(e){return(t,n,o\
,r,l,s)=>{o!=r&&(l!=o&&s!=o&&e(t,n,o),l!=r&&s!=r&&e(t,n,r),e(t,n,s))}}var Md\
=gu(Lo),Rd=gu(Ao);function _u(e){let t=ie(e?.alignGaps,0);return(n,o,r,l)=>K\
n(n,o,(s,a,f,p,h,g,b,y,S,T,M)=>{[r,l]=zr(f,r,l);let A=s.pxRound,v=O=>A(g(O,p\
,T,y)),L=O=>A(b(O,h,M,S)),x,Q;p.ori==0?(x=Lo,Q=Md):(x=Ao,Q=Rd);let V=p.dir*(\
p.ori==0?1:-1),Z={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,\
flags:Mo},q=Z.stroke,ee=!1;if(l-r>=T*4){let O=j=>n.posToVal(j,p.key,!0),G=nu\
ll,I=null,re,F,dt,Se=v(a[V==1?r:l]),le=v(a[r]),me=v(a[l]),te=O(V==1?le+1:me-\
1);for(let j=V==1?r:l;j>=r&&j<=l;j+=V){let Ee=a[j],xe=(V==1?Ee<te:Ee>te)?Se:\
v(Ee),de=f[j];xe==Se?de!=null?(F=de,G==null?(x(q,xe,L(F)),re=G=I=F):F<G?G=F:\
F>I&&(I=F)):de===null&&(ee=!0):(G!=null&&Q(q,Se,L(G),L(I),L(re),L(F)),de!=nu\
ll?(F=de,x(q,xe,L(F)),G=I=re=F):(G=I=null,de===null&&(ee=!0)),Se=xe,te=O(Se+\
V))}G!=null&&G!=I&&dt!=Se&&Q(q,Se,L(G),L(I),L(re),L(F))}else for(let O=V==1?\
r:l;O>=r&&O<=l;O+=V){let G=f[O];G===null?ee=!0:G!=null&&x(q,v(a[O]),L(G))}le\
t[R,B]=ps(n,o);if(s.fill!=null||R!=0){let O=Z.fill=new Path2D(q),G=s.fillTo(\
n,o,s.min,s.max,R),I=L(G),re=v(a[r]),F=v(a[l]);V==-1&&([F,re]=[re,F]),x(O,F,\
I),x(O,re,I)}if(!s.spanGaps){let O=[];ee&&O.push(...ms(a,f,r,l,V,v,t)),Z.gap\
s=O=s.gaps(n,o,r,l,O),Z.clip=Gr(O,p.ori,y,S,T,M)}return B!=0&&(Z.band=B==2?[\
cn(n,o,r,l,q,-1),cn(n,o,r,l,q,1)]:cn(n,o,r,l,q,B)),Z})}function Ld(e){let t=\
ie(e.align,1),n=ie(e.ascDesc,!1),o=ie(e.alignGaps,0),r=ie(e.extend,!1);retur\
n(l,s,a,f)=>Kn(l,s,(p,h,g,b,y,S,T,M,A,v,L)=>{[a,f]=zr(g,a,f);let x=p.pxRound\
,{left:Q,width:V}=l.bbox,Z=le=>x(S(le,b,v,M)),q=le=>x(T(le,y,L,A)),ee=b.ori=\
=0?Lo:Ao,z={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:\
Mo},R=z.stroke,B=b.dir*(b.ori==0?1:-1),O=q(g[B==1?a:f]),G=Z(h[B==1?a:f]),I=G\
,re=G;r&&t==-1&&(re=Q,ee(R,re,O)),ee(R,G,O);for(let le=B==1?a:f;le>=a&&le<=f\
;le+=B){let me=g[le];if(me==null)continue;let te=Z(h[le]),j=q(me);t==1?ee(R,\
te,O):ee(R,I,j),ee(R,te,j),O=j,I=te}let F=I;r&&t==1&&(F=Q+V,ee(R,F,O));let[d\
t,Se]=ps(l,s);if(p.fill!=null||dt!=0){let le=z.fill=new Path2D(R),me=p.fillT\
o(l,s,p.min,p.max,dt),te=q(me);ee(le,F,te),ee(le,re,te)}if(!p.spanGaps){let \
le=[];le.push(...ms(h,g,a,f,B,Z,o));let me=p.width*fe/2,te=n||t==1?me:-me,j=\
n||t==-1?-me:me;le.forEach(Ee=>{Ee[0]+=te,Ee[1]+=j}),z.gaps=le=p.gaps(l,s,a,\
f,le),z.clip=Gr(le,b.ori,M,A,v,L)}return Se!=0&&(z.band=Se==2?[cn(l,s,a,f,R,\
-1),cn(l,s,a,f,R,1)]:cn(l,s,a,f,R,Se)),z})}function Aa(e,t,n,o,r,l,s=ge){if(\
e.length>1){let a=null;for(let f=0,p=1/0;f<e.length;f++)if(t[f]!==void 0){if\
(a!=null){let h=ze(e[f]-e[a]);h<p&&(p=h,s=ze(n(e[f],o,r,l)-n(e[a],o,r,l)))}a\
=f}}return s}function Ad(e){e=e||er;let t=ie(e.size,[.6,ge,1]),n=e.align||0,\
o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="number"?[r,0]:r;let l=oe(r)\
,s=1-t[0],a=ie(t[1],ge),f=ie(t[2],1),p=ie(e.disp,er),h=ie(e.each,y=>{}),{fil\
l:g,stroke:b}=p;return(y,S,T,M)=>Kn(y,S,(A,v,L,x,Q,V,Z,q,ee,z,R)=>{let B=A.p\
xRound,O=n,G=o*fe,I=a*fe,re=f*fe,F,dt;x.ori==0?[F,dt]=l(y,S):[dt,F]=l(y,S);l\
et Se=x.dir*(x.ori==0?1:-1),le=x.ori==0?Jr:hs,me=x.ori==0?h:(E,ye,Ve,oo,Mn,Q\
t,Rn)=>{h(E,ye,Ve,Mn,oo,Rn,Qt)},te=ie(y.bands,as).find(E=>E.series[0]==S),j=\
te!=null?te.dir:0,Ee=A.fillTo(y,S,A.min,A.max,j),ot=B(Z(Ee,Q,R,ee)),xe,de,Vt\
,gt=z,Me=B(A.width*fe),Gt=!1,on=null,Ct=null,fn=null,eo=null;g!=null&&(Me==0\
||b!=null)&&(Gt=!0,on=g.values(y,S,T,M),Ct=new Map,new Set(on).forEach(E=>{E\
!=null&&Ct.set(E,new Path2D)}),Me>0&&(fn=b.values(y,S,T,M),eo=new Map,new Se\
t(fn).forEach(E=>{E!=null&&eo.set(E,new Path2D)})));let{x0:to,size:Do}=p;if(\
to!=null&&Do!=null){O=1,v=to.values(y,S,T,M),to.unit==2&&(v=v.map(Ve=>y.posT\
oVal(q+Ve*z,x.key,!0)));let E=Do.values(y,S,T,M);Do.unit==2?de=E[0]*z:de=V(E\
[0],x,z,q)-V(0,x,z,q),gt=Aa(v,L,V,x,z,q,gt),Vt=gt-de+G}else gt=Aa(v,L,V,x,z,\
q,gt),Vt=gt*s+G,de=gt-Vt;Vt<1&&(Vt=0),Me>=de/2&&(Me=0),Vt<5&&(B=Fa);let lr=V\
t>0,Cn=gt-Vt-(lr?Me:0);de=B(Jl(Cn,re,I)),xe=(O==0?de/2:O==Se?0:de)-O*Se*((O=\
=0?G/2:0)+(lr?Me/2:0));let rt={stroke:null,fill:null,clip:null,band:null,gap\
s:null,flags:0},no=Gt?null:new Path2D,rn=null;if(te!=null)rn=y.data[te.serie\
s[1]];else{let{y0:E,y1:ye}=p;E!=null&&ye!=null&&(L=ye.values(y,S,T,M),rn=E.v\
alues(y,S,T,M))}let Tn=F*de,X=dt*de;for(let E=Se==1?T:M;E>=T&&E<=M;E+=Se){le\
t ye=L[E];if(ye==null)continue;if(rn!=null){let pt=rn[E]??0;if(ye-pt==0)cont\
inue;ot=Z(pt,Q,R,ee)}let Ve=x.distr!=2||p!=null?v[E]:E,oo=V(Ve,x,z,q),Mn=Z(i\
e(ye,Ee),Q,R,ee),Qt=B(oo-xe),Rn=B(ft(Mn,ot)),_t=B(Bt(Mn,ot)),Tt=Rn-_t;if(ye!\
=null){let pt=ye<0?X:Tn,$t=ye<0?Tn:X;Gt?(Me>0&&fn[E]!=null&&le(eo.get(fn[E])\
,Qt,_t+xt(Me/2),de,ft(0,Tt-Me),pt,$t),on[E]!=null&&le(Ct.get(on[E]),Qt,_t+xt\
(Me/2),de,ft(0,Tt-Me),pt,$t)):le(no,Qt,_t+xt(Me/2),de,ft(0,Tt-Me),pt,$t),me(\
y,S,E,Qt-Me/2,_t,de+Me,Tt)}}return Me>0?rt.stroke=Gt?eo:no:Gt||(rt._fill=A.w\
idth==0?A._fill:A._stroke??A._fill,rt.width=0),rt.fill=Gt?Ct:no,rt})}functio\
n Nd(e,t){let n=ie(t?.alignGaps,0);return(o,r,l,s)=>Kn(o,r,(a,f,p,h,g,b,y,S,\
T,M,A)=>{[l,s]=zr(p,l,s);let v=a.pxRound,L=F=>v(b(F,h,M,S)),x=F=>v(y(F,g,A,T\
)),Q,V,Z;h.ori==0?(Q=Qr,Z=Lo,V=pu):(Q=Kr,Z=Ao,V=mu);let q=h.dir*(h.ori==0?1:\
-1),ee=L(f[q==1?l:s]),z=ee,R=[],B=[];for(let F=q==1?l:s;F>=l&&F<=s;F+=q)if(p\
[F]!=null){let Se=f[F],le=L(Se);R.push(z=le),B.push(x(p[F]))}let O={stroke:e\
(R,B,Q,Z,V,v),fill:null,clip:null,band:null,gaps:null,flags:Mo},G=O.stroke,[\
I,re]=ps(o,r);if(a.fill!=null||I!=0){let F=O.fill=new Path2D(G),dt=a.fillTo(\
o,r,a.min,a.max,I),Se=x(dt);Z(F,z,Se),Z(F,ee,Se)}if(!a.spanGaps){let F=[];F.\
push(...ms(f,p,l,s,q,L,n)),O.gaps=F=a.gaps(o,r,l,s,F),O.clip=Gr(F,h.ori,S,T,\
M,A)}return re!=0&&(O.band=re==2?[cn(o,r,l,s,G,-1),cn(o,r,l,s,G,1)]:cn(o,r,l\
,s,G,re)),O})}function Od(e){return Nd(Dd,e)}function Dd(e,t,n,o,r,l){let s=\
e.length;if(s<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),s==2)o(a,e[1]\
,t[1]);else{let f=Array(s),p=Array(s-1),h=Array(s-1),g=Array(s-1);for(let b=\
0;b<s-1;b++)h[b]=t[b+1]-t[b],g[b]=e[b+1]-e[b],p[b]=h[b]/g[b];f[0]=p[0];for(l\
et b=1;b<s-1;b++)p[b]===0||p[b-1]===0||p[b-1]>0!=p[b]>0?f[b]=0:(f[b]=3*(g[b-\
1]+g[b])/((2*g[b]+g[b-1])/p[b-1]+(g[b]+2*g[b-1])/p[b]),isFinite(f[b])||(f[b]\
=0));f[s-1]=p[s-2];for(let b=0;b<s-1;b++)r(a,e[b]+g[b]/3,t[b]+f[b]*g[b]/3,e[\
b+1]-g[b]/3,t[b+1]-f[b+1]*g[b]/3,e[b+1],t[b+1])}return a}var es=new Set;func\
tion Na(){for(let e of es)e.syncRect(!0)}Ro&&(Gn(mf,xo,Na),Gn(hf,xo,Na,!0),G\
n(Fr,xo,()=>{tt.pxRatio=fe}));var Ed=_u(),Vd=hu();function Oa(e,t,n,o){retur\
n(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((l,s)=>ts(\
l,s,t,n))}function $d(e,t){return e.map((n,o)=>o==0?{}:De({},t,n))}function \
ts(e,t,n,o){return De({},t==0?n:o,e)}function yu(e,t,n){return t==null?Co:[t\
,n]}var jd=yu;function Hd(e,t,n){return t==null?Co:Ir(t,n,ss,!0)}function bu\
(e,t,n,o){return t==null?Co:qr(t,n,e.scales[o].log,!1)}var Fd=bu;function wu\
(e,t,n,o){return t==null?Co:ls(t,n,e.scales[o].log,!1)}var Id=wu;function Wd\
(e,t,n,o,r){let l=ft(fa(e),fa(t)),s=t-e,a=qt(r/o*s,n);do{let f=n[a],p=o*f/s;\
if(p>=r&&l+(f<5?Pn.get(f):0)<=17)return[f,p]}while(++a<n.length);return[0,0]\
}function Da(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=We((n=+r)*fe\
))+"px"),[e,t,n]}function zd(e){e.show&&[e.font,e.labelFont].forEach(t=>{let\
 n=_e(t[2]*fe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function tt(\
e,t,n){let o={mode:ie(e.mode,1)},r=o.mode;function l(i,c,d,m){let _=c.valToP\
ct(i);return m+d*(c.dir==-1?1-_:_)}function s(i,c,d,m){let _=c.valToPct(i);r\
eturn m+d*(c.dir==-1?_:1-_)}function a(i,c,d,m){return c.ori==0?l(i,c,d,m):s\
(i,c,d,m)}o.valToPosH=l,o.valToPosV=s;let f=!1;o.status=0;let p=o.root=Dt(Kc\
);if(e.id!=null&&(p.id=e.id),St(p,e.class),e.title){let i=Dt(Zc,p);i.textCon\
tent=e.title}let h=zt("canvas"),g=o.ctx=h.getContext("2d"),b=Dt(Xc,p);Gn("cl\
ick",b,i=>{i.target===S&&(be!=ho||Pe!=go)&&et.click(o,i)},!0);let y=o.under=\
Dt(ef,b);b.appendChild(h);let S=o.over=Dt(tf,b);e=To(e);let T=+ie(e.pxAlign,\
1),M=La(T);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let A=e.\
ms||.001,v=o.series=r==1?Oa(e.series||[],Sa,Ma,!1):$d(e.series||[null],Ta),L\
=o.axes=Oa(e.axes||[],ka,Pa,!0),x=o.scales={},Q=o.bands=e.bands||[];Q.forEac\
h(i=>{i.fill=oe(i.fill||null),i.dir=ie(i.dir,-1)});let V=r==2?v[1].facets[0]\
.scale:v[0].scale,Z={axes:dc,series:ic},q=(e.drawOrder||["axes","series"]).m\
ap(i=>Z[i]);function ee(i){let c=i.distr==3?d=>un(d>0?d:i.clamp(o,d,i.min,i.\
max,i.key)):i.distr==4?d=>Wl(d,i.asinh):i.distr==100?d=>i.fwd(d):d=>d;return\
 d=>{let m=c(d),{_min:_,_max:w}=i,k=w-_;return(m-_)/k}}function z(i){let c=x\
[i];if(c==null){let d=(e.scales||er)[i]||er;if(d.from!=null){z(d.from);let m\
=De({},x[d.from],d,{key:i});m.valToPct=ee(m),x[i]=m}else{c=x[i]=De({},i==V?a\
u:Pd,d),c.key=i;let m=c.time,_=c.range,w=xn(_);if((i!=V||r==2&&!m)&&(w&&(_[0\
]==null||_[1]==null)&&(_={min:_[0]==null?aa:{mode:1,hard:_[0],soft:_[0]},max\
:_[1]==null?aa:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&Ur(_))){let k=_;_=(P,\
C,N)=>C==null?Co:Ir(C,N,k)}c.range=oe(_||(m?jd:i==V?c.distr==3?Fd:c.distr==4\
?Id:yu:c.distr==3?bu:c.distr==4?wu:Hd)),c.auto=oe(w?!1:c.auto),c.clamp=oe(c.\
clamp||xd),c._min=c._max=null,c.valToPct=ee(c)}}}z("x"),z("y"),r==1&&v.forEa\
ch(i=>{z(i.scale)}),L.forEach(i=>{z(i.scale)});for(let i in e.scales)z(i);le\
t R=x[V],B=R.distr,O,G;R.ori==0?(St(p,Jc),O=l,G=s):(St(p,Yc),O=s,G=l);let I=\
{};for(let i in x){let c=x[i];(c.min!=null||c.max!=null)&&(I[i]={min:c.min,m\
ax:c.max},c.min=c.max=null)}let re=e.tzDate||(i=>new Date(We(i/A))),F=e.fmtD\
ate||us,dt=A==1?Yf(re):ed(re),Se=ba(re,ya(A==1?Jf:Xf,F)),le=va(re,wa(nd,F)),\
me=[],te=o.legend=De({},ld,e.legend),j=o.cursor=De({},fd,{drag:{y:r==2}},e.c\
ursor),Ee=te.show,ot=j.show,xe=te.markers;te.idxs=me,xe.width=oe(xe.width),x\
e.dash=oe(xe.dash),xe.stroke=oe(xe.stroke),xe.fill=oe(xe.fill);let de,Vt,gt,\
Me=[],Gt=[],on,Ct=!1,fn={};if(te.live){let i=v[1]?v[1].values:null;Ct=i!=nul\
l,on=Ct?i(o,1,0):{_:0};for(let c in on)fn[c]=os}if(Ee)if(de=zt("table",af,p)\
,gt=zt("tbody",null,de),te.mount(o,de),Ct){Vt=zt("thead",null,de,gt);let i=z\
t("tr",null,Vt);zt("th",null,i);for(var eo in on)zt("th",Ki,i).textContent=e\
o}else St(de,cf),te.live&&St(de,uf);let to={show:!0},Do={show:!1};function l\
r(i,c){if(c==0&&(Ct||!te.live||r==2))return Co;let d=[],m=zt("tr",ff,gt,gt.c\
hildNodes[c]);St(m,i.class),i.show||St(m,Un);let _=zt("th",null,m);if(xe.sho\
w){let P=Dt(df,_);if(c>0){let C=xe.width(o,c);C&&(P.style.border=C+"px "+xe.\
dash(o,c)+" "+xe.stroke(o,c)),P.style.background=xe.fill(o,c)}}let w=Dt(Ki,_\
);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.labe\
l,c>0&&(xe.show||(w.style.color=i.width>0?xe.stroke(o,c):xe.fill(o,c)),rt("c\
lick",_,P=>{if(j._lock)return;An(P);let C=v.indexOf(i);if((P.ctrlKey||P.meta\
Key)!=te.isolate){let N=v.some((D,$)=>$>0&&$!=C&&D.show);v.forEach((D,$)=>{$\
>0&&Jt($,N?$==C?to:Do:to,!0,Ae.setSeries)})}else Jt(C,{show:!i.show},!0,Ae.s\
etSeries)},!1),lo&&rt(Xi,_,P=>{j._lock||(An(P),Jt(v.indexOf(i),yo,!0,Ae.setS\
eries))},!1));for(var k in on){let P=zt("td",pf,m);P.textContent="--",d.push\
(P)}return[m,d]}let Cn=new Map;function rt(i,c,d,m=!0){let _=Cn.get(c)||{},w\
=j.bind[i](o,c,d,m);w&&(Gn(i,c,_[i]=w),Cn.set(c,_))}function no(i,c,d){let m\
=Cn.get(c)||{};for(let _ in m)(i==null||_==i)&&(Kl(_,c,m[_]),delete m[_]);i=\
=null&&Cn.delete(c)}let rn=0,Tn=0,X=0,E=0,ye=0,Ve=0,oo=ye,Mn=Ve,Qt=X,Rn=E,_t\
=0,Tt=0,pt=0,$t=0;o.bbox={};let ol=!1,sr=!1,ro=!1,Ln=!1,ir=!1,Mt=!1;function\
 rl(i,c,d){(d||i!=o.width||c!=o.height)&&Cs(i,c),co(!1),ro=!0,sr=!0,fo()}fun\
ction Cs(i,c){o.width=rn=X=i,o.height=Tn=E=c,ye=Ve=0,ec(),tc();let d=o.bbox;\
_t=d.left=qn(ye*fe,.5),Tt=d.top=qn(Ve*fe,.5),pt=d.width=qn(X*fe,.5),$t=d.hei\
ght=qn(E*fe,.5)}let Yu=3;function Zu(){let i=!1,c=0;for(;!i;){c++;let d=cc(c\
),m=fc(c);i=c==Yu||d&&m,i||(Cs(o.width,o.height),sr=!0)}}function Xu({width:\
i,height:c}){rl(i,c)}o.setSize=Xu;function ec(){let i=!1,c=!1,d=!1,m=!1;L.fo\
rEach((_,w)=>{if(_.show&&_._show){let{side:k,_size:P}=_,C=k%2,N=_.label!=nul\
l?_.labelSize:0,D=P+N;D>0&&(C?(X-=D,k==3?(ye+=D,m=!0):d=!0):(E-=D,k==0?(Ve+=\
D,i=!0):c=!0))}}),Nn[0]=i,Nn[1]=d,Nn[2]=c,Nn[3]=m,X-=dn[1]+dn[3],ye+=dn[3],E\
-=dn[2]+dn[0],Ve+=dn[0]}function tc(){let i=ye+X,c=Ve+E,d=ye,m=Ve;function _\
(w,k){switch(w){case 1:return i+=k,i-k;case 2:return c+=k,c-k;case 3:return \
d-=k,d+k;case 0:return m-=k,m+k}}L.forEach((w,k)=>{if(w.show&&w._show){let P\
=w.side;w._pos=_(P,w._size),w.label!=null&&(w._lpos=_(P,w.labelSize))}})}if(\
j.dataIdx==null){let i=j.hover,c=i.skip=new Set(i.skip??[]);c.add(void 0);le\
t d=i.prox=oe(i.prox),m=i.bias??=0;j.dataIdx=(_,w,k,P)=>{if(w==0)return k;le\
t C=k,N=d(_,w,k,P)??ge,D=N>=0&&N<ge,$=R.ori==0?X:E,K=j.left,ae=t[0],se=t[w];\
if(c.has(se[k])){C=null;let ne=null,U=null,H;if(m==0||m==-1)for(H=k;ne==null\
&&H-- >0;)c.has(se[H])||(ne=H);if(m==0||m==1)for(H=k;U==null&&H++<se.length;\
)c.has(se[H])||(U=H);if(ne!=null||U!=null)if(D){let ve=ne==null?-1/0:O(ae[ne\
],R,$,0),Re=U==null?1/0:O(ae[U],R,$,0),Ke=K-ve,he=Re-K;Ke<=he?Ke<=N&&(C=ne):\
he<=N&&(C=U)}else C=U==null?ne:ne==null?U:k-ne<=U-k?ne:U}else D&&ze(K-O(ae[k\
],R,$,0))>N&&(C=null);return C}}let An=i=>{j.event=i};j.idxs=me,j._lock=!1;l\
et nt=j.points;nt.show=oe(nt.show),nt.size=oe(nt.size),nt.stroke=oe(nt.strok\
e),nt.width=oe(nt.width),nt.fill=oe(nt.fill);let Kt=o.focus=De({},e.focus||{\
alpha:.3},j.focus),lo=Kt.prox>=0,so=lo&&nt.one,Rt=[],io=[],ao=[];function Ts\
(i,c){let d=nt.show(o,c);if(d instanceof HTMLElement)return St(d,sf),St(d,i.\
class),nn(d,-10,-10,X,E),S.insertBefore(d,Rt[c]),d}function Ms(i,c){if(r==1|\
|c>0){let d=r==1&&x[i.scale].time,m=i.value;i.value=d?ma(m)?va(re,wa(m,F)):m\
||le:m||vd,i.label=i.label||(d?pd:dd)}if(so||c>0){i.width=i.width==null?1:i.\
width,i.paths=i.paths||Ed||Pf,i.fillTo=oe(i.fillTo||Cd),i.pxAlign=+ie(i.pxAl\
ign,T),i.pxRound=La(i.pxAlign),i.stroke=oe(i.stroke||null),i.fill=oe(i.fill|\
|null),i._stroke=i._fill=i._paths=i._focus=null;let d=kd(ft(1,i.width),1),m=\
i.points=De({},{size:d,width:ft(1,d*.2),stroke:i.stroke,space:d*2,paths:Vd,_\
stroke:null,_fill:null},i.points);m.show=oe(m.show),m.filter=oe(m.filter),m.\
fill=oe(m.fill),m.stroke=oe(m.stroke),m.paths=oe(m.paths),m.pxAlign=i.pxAlig\
n}if(Ee){let d=lr(i,c);Me.splice(c,0,d[0]),Gt.splice(c,0,d[1]),te.values.pus\
h(null)}if(ot){me.splice(c,0,null);let d=null;so?c==0&&(d=Ts(i,c)):c>0&&(d=T\
s(i,c)),Rt.splice(c,0,d),io.splice(c,0,0),ao.splice(c,0,0)}Qe("addSeries",c)\
}function nc(i,c){c=c??v.length,i=r==1?ts(i,c,Sa,Ma):ts(i,c,{},Ta),v.splice(\
c,0,i),Ms(v[c],c)}o.addSeries=nc;function oc(i){if(v.splice(i,1),Ee){te.valu\
es.splice(i,1),Gt.splice(i,1);let c=Me.splice(i,1)[0];no(null,c.firstChild),\
c.remove()}ot&&(me.splice(i,1),Rt.splice(i,1)[0].remove(),io.splice(i,1),ao.\
splice(i,1)),Qe("delSeries",i)}o.delSeries=oc;let Nn=[!1,!1,!1,!1];function \
rc(i,c){if(i._show=i.show,i.show){let d=i.side%2,m=x[i.scale];m==null&&(i.sc\
ale=d?v[1].scale:V,m=x[i.scale]);let _=m.time;i.size=oe(i.size),i.space=oe(i\
.space),i.rotate=oe(i.rotate),xn(i.incrs)&&i.incrs.forEach(k=>{!Pn.has(k)&&P\
n.set(k,za(k))}),i.incrs=oe(i.incrs||(m.distr==2?Gf:_?A==1?Kf:Zf:Bn)),i.spli\
ts=oe(i.splits||(_&&m.distr==1?dt:m.distr==3?Yl:m.distr==4?gd:hd)),i.stroke=\
oe(i.stroke),i.grid.stroke=oe(i.grid.stroke),i.ticks.stroke=oe(i.ticks.strok\
e),i.border.stroke=oe(i.border.stroke);let w=i.values;i.values=xn(w)&&!xn(w[\
0])?oe(w):_?xn(w)?ba(re,ya(w,F)):ma(w)?td(re,w):w||Se:w||md,i.filter=oe(i.fi\
lter||(m.distr>=3&&m.log==10?bd:m.distr==3&&m.log==2?wd:Ia)),i.font=Da(i.fon\
t),i.labelFont=Da(i.labelFont),i._size=i.size(o,null,c,0),i._space=i._rotate\
=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Nn[c]=!0,i._el=Dt(nf\
,b))}}function Eo(i,c,d,m){let[_,w,k,P]=d,C=c%2,N=0;return C==0&&(P||w)&&(N=\
c==0&&!_||c==2&&!k?We(ka.size/3):0),C==1&&(_||k)&&(N=c==1&&!w||c==3&&!P?We(P\
a.size/2):0),N}let Rs=o.padding=(e.padding||[Eo,Eo,Eo,Eo]).map(i=>oe(ie(i,Eo\
))),dn=o._padding=Rs.map((i,c)=>i(o,c,Nn,0)),Xe,qe=null,Be=null,ar=r==1?v[0]\
.idxs:null,jt=null,Vo=!1;function Ls(i,c){if(t=i??[],o.data=o._data=t,r==2){\
Xe=0;for(let d=1;d<v.length;d++)Xe+=t[d][0].length}else{t.length==0&&(o.data\
=o._data=t=[[]]),jt=t[0],Xe=jt.length;let d=t;if(B==2){d=t.slice();let m=d[0\
]=Array(Xe);for(let _=0;_<Xe;_++)m[_]=_}o._data=t=d}if(co(!0),Qe("setData"),\
B==2&&(ro=!0),c!==!1){let d=R;d.auto(o,Vo)?ll():mn(V,d.min,d.max),Ln=Ln||j.l\
eft>=0,Mt=!0,fo()}}o.setData=Ls;function ll(){Vo=!0;let i,c;r==1&&(Xe>0?(qe=\
ar[0]=0,Be=ar[1]=Xe-1,i=t[0][qe],c=t[0][Be],B==2?(i=qe,c=Be):i==c&&(B==3?[i,\
c]=qr(i,i,R.log,!1):B==4?[i,c]=ls(i,i,R.log,!1):R.time?c=i+We(86400/A):[i,c]\
=Ir(i,c,ss,!0))):(qe=ar[0]=i=null,Be=ar[1]=c=null)),mn(V,i,c)}let ur,uo,sl,i\
l,al,ul,cl,fl,dl,mt;function As(i,c,d,m,_,w){i??=Yi,d??=as,m??="butt",_??=Yi\
,w??="round",i!=ur&&(g.strokeStyle=ur=i),_!=uo&&(g.fillStyle=uo=_),c!=sl&&(g\
.lineWidth=sl=c),w!=al&&(g.lineJoin=al=w),m!=ul&&(g.lineCap=ul=m),d!=il&&g.s\
etLineDash(il=d)}function Ns(i,c,d,m){c!=uo&&(g.fillStyle=uo=c),i!=cl&&(g.fo\
nt=cl=i),d!=fl&&(g.textAlign=fl=d),m!=dl&&(g.textBaseline=dl=m)}function pl(\
i,c,d,m,_=0){if(m.length>0&&i.auto(o,Vo)&&(c==null||c.min==null)){let w=ie(q\
e,0),k=ie(Be,m.length-1),P=d.min==null?bf(m,w,k,_,i.distr==3):[d.min,d.max];\
i.min=Bt(i.min,d.min=P[0]),i.max=ft(i.max,d.max=P[1])}}let Os={min:null,max:\
null};function lc(){for(let m in x){let _=x[m];I[m]==null&&(_.min==null||I[V\
]!=null&&_.auto(o,Vo))&&(I[m]=Os)}for(let m in x){let _=x[m];I[m]==null&&_.f\
rom!=null&&I[_.from]!=null&&(I[m]=Os)}I[V]!=null&&co(!0);let i={};for(let m \
in I){let _=I[m];if(_!=null){let w=i[m]=To(x[m],Mf);if(_.min!=null)De(w,_);e\
lse if(m!=V||r==2)if(Xe==0&&w.from==null){let k=w.range(o,null,null,m);w.min\
=k[0],w.max=k[1]}else w.min=ge,w.max=-ge}}if(Xe>0){v.forEach((m,_)=>{if(r==1\
){let w=m.scale,k=I[w];if(k==null)return;let P=i[w];if(_==0){let C=P.range(o\
,P.min,P.max,w);P.min=C[0],P.max=C[1],qe=qt(P.min,t[0]),Be=qt(P.max,t[0]),Be\
-qe>1&&(t[0][qe]<P.min&&qe++,t[0][Be]>P.max&&Be--),m.min=jt[qe],m.max=jt[Be]\
}else m.show&&m.auto&&pl(P,k,m,t[_],m.sorted);m.idxs[0]=qe,m.idxs[1]=Be}else\
 if(_>0&&m.show&&m.auto){let[w,k]=m.facets,P=w.scale,C=k.scale,[N,D]=t[_],$=\
i[P],K=i[C];$!=null&&pl($,I[P],w,N,w.sorted),K!=null&&pl(K,I[C],k,D,k.sorted\
),m.min=k.min,m.max=k.max}});for(let m in i){let _=i[m],w=I[m];if(_.from==nu\
ll&&(w==null||w.min==null)){let k=_.range(o,_.min==ge?null:_.min,_.max==-ge?\
null:_.max,m);_.min=k[0],_.max=k[1]}}}for(let m in i){let _=i[m];if(_.from!=\
null){let w=i[_.from];if(w.min==null)_.min=_.max=null;else{let k=_.range(o,w\
.min,w.max,m);_.min=k[0],_.max=k[1]}}}let c={},d=!1;for(let m in i){let _=i[\
m],w=x[m];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let k=w.dis\
tr;w._min=k==3?un(w.min):k==4?Wl(w.min,w.asinh):k==100?w.fwd(w.min):w.min,w.\
_max=k==3?un(w.max):k==4?Wl(w.max,w.asinh):k==100?w.fwd(w.max):w.max,c[m]=d=\
!0}}if(d){v.forEach((m,_)=>{r==2?_>0&&c.y&&(m._paths=null):c[m.scale]&&(m._p\
aths=null)});for(let m in c)ro=!0,Qe("setScale",m);ot&&j.left>=0&&(Ln=Mt=!0)\
}for(let m in I)I[m]=null}function sc(i){let c=Jl(qe-1,0,Xe-1),d=Jl(Be+1,0,X\
e-1);for(;i[c]==null&&c>0;)c--;for(;i[d]==null&&d<Xe-1;)d++;return[c,d]}func\
tion ic(){if(Xe>0){let i=v.some(c=>c._focus)&&mt!=Kt.alpha;i&&(g.globalAlpha\
=mt=Kt.alpha),v.forEach((c,d)=>{if(d>0&&c.show&&(Ds(d,!1),Ds(d,!0),c._paths=\
=null)){let m=mt;mt!=c.alpha&&(g.globalAlpha=mt=c.alpha);let _=r==2?[0,t[d][\
0].length-1]:sc(t[d]);c._paths=c.paths(o,d,_[0],_[1]),mt!=m&&(g.globalAlpha=\
mt=m)}}),v.forEach((c,d)=>{if(d>0&&c.show){let m=mt;mt!=c.alpha&&(g.globalAl\
pha=mt=c.alpha),c._paths!=null&&Es(d,!1);{let _=c._paths!=null?c._paths.gaps\
:null,w=c.points.show(o,d,qe,Be,_),k=c.points.filter(o,d,w,_);(w||k)&&(c.poi\
nts._paths=c.points.paths(o,d,qe,Be,k),Es(d,!0))}mt!=m&&(g.globalAlpha=mt=m)\
,Qe("drawSeries",d)}}),i&&(g.globalAlpha=mt=1)}}function Ds(i,c){let d=c?v[i\
].points:v[i];d._stroke=d.stroke(o,i),d._fill=d.fill(o,i)}function Es(i,c){l\
et d=c?v[i].points:v[i],{stroke:m,fill:_,clip:w,flags:k,_stroke:P=d._stroke,\
_fill:C=d._fill,_width:N=d.width}=d._paths;N=_e(N*fe,3);let D=null,$=N%2/2;c\
&&C==null&&(C=N>0?"#fff":P);let K=d.pxAlign==1&&$>0;if(K&&g.translate($,$),!\
c){let ae=_t-N/2,se=Tt-N/2,ne=pt+N,U=$t+N;D=new Path2D,D.rect(ae,se,ne,U)}c?\
ml(P,N,d.dash,d.cap,C,m,_,k,w):ac(i,P,N,d.dash,d.cap,C,m,_,k,D,w),K&&g.trans\
late(-$,-$)}function ac(i,c,d,m,_,w,k,P,C,N,D){let $=!1;C!=0&&Q.forEach((K,a\
e)=>{if(K.series[0]==i){let se=v[K.series[1]],ne=t[K.series[1]],U=(se._paths\
||er).band;xn(U)&&(U=K.dir==1?U[0]:U[1]);let H,ve=null;se.show&&U&&vf(ne,qe,\
Be)?(ve=K.fill(o,ae)||w,H=se._paths.clip):U=null,ml(c,d,m,_,ve,k,P,C,N,D,H,U\
),$=!0}}),$||ml(c,d,m,_,w,k,P,C,N,D)}let Vs=Mo|Xl;function ml(i,c,d,m,_,w,k,\
P,C,N,D,$){As(i,c,d,m,_),(C||N||$)&&(g.save(),C&&g.clip(C),N&&g.clip(N)),$?(\
P&Vs)==Vs?(g.clip($),D&&g.clip(D),fr(_,k),cr(i,w,c)):P&Xl?(fr(_,k),g.clip($)\
,cr(i,w,c)):P&Mo&&(g.save(),g.clip($),D&&g.clip(D),fr(_,k),g.restore(),cr(i,\
w,c)):(fr(_,k),cr(i,w,c)),(C||N||$)&&g.restore()}function cr(i,c,d){d>0&&(c \
instanceof Map?c.forEach((m,_)=>{g.strokeStyle=ur=_,g.stroke(m)}):c!=null&&i\
&&g.stroke(c))}function fr(i,c){c instanceof Map?c.forEach((d,m)=>{g.fillSty\
le=uo=m,g.fill(d)}):c!=null&&i&&g.fill(c)}function uc(i,c,d,m){let _=L[i],w;\
if(m<=0)w=[0,0];else{let k=_._space=_.space(o,i,c,d,m),P=_._incrs=_.incrs(o,\
i,c,d,m,k);w=Wd(c,d,P,m,k)}return _._found=w}function hl(i,c,d,m,_,w,k,P,C,N\
){let D=k%2/2;T==1&&g.translate(D,D),As(P,k,C,N,P),g.beginPath();let $,K,ae,\
se,ne=_+(m==0||m==3?-w:w);d==0?(K=_,se=ne):($=_,ae=ne);for(let U=0;U<i.lengt\
h;U++)c[U]!=null&&(d==0?$=ae=i[U]:K=se=i[U],g.moveTo($,K),g.lineTo(ae,se));g\
.stroke(),T==1&&g.translate(-D,-D)}function cc(i){let c=!0;return L.forEach(\
(d,m)=>{if(!d.show)return;let _=x[d.scale];if(_.min==null){d._show&&(c=!1,d.\
_show=!1,co(!1));return}else d._show||(c=!1,d._show=!0,co(!1));let w=d.side,\
k=w%2,{min:P,max:C}=_,[N,D]=uc(m,P,C,k==0?X:E);if(D==0)return;let $=_.distr=\
=2,K=d._splits=d.splits(o,m,P,C,N,D,$),ae=_.distr==2?K.map(H=>jt[H]):K,se=_.\
distr==2?jt[K[1]]-jt[K[0]]:N,ne=d._values=d.values(o,d.filter(o,ae,m,D,se),m\
,D,se);d._rotate=w==2?d.rotate(o,ne,m,D):0;let U=d._size;d._size=Et(d.size(o\
,ne,m,i)),U!=null&&d._size!=U&&(c=!1)}),c}function fc(i){let c=!0;return Rs.\
forEach((d,m)=>{let _=d(o,m,Nn,i);_!=dn[m]&&(c=!1),dn[m]=_}),c}function dc()\
{for(let i=0;i<L.length;i++){let c=L[i];if(!c.show||!c._show)continue;let d=\
c.side,m=d%2,_,w,k=c.stroke(o,i),P=d==0||d==3?-1:1,[C,N]=c._found;if(c.label\
!=null){let st=c.labelGap*P,wt=We((c._lpos+st)*fe);Ns(c.labelFont[0],k,"cent\
er",d==2?"top":Ji),g.save(),m==1?(_=w=0,g.translate(wt,We(Tt+$t/2)),g.rotate\
((d==3?-Hr:Hr)/2)):(_=We(_t+pt/2),w=wt);let En=Ha(c.label)?c.label(o,i,C,N):\
c.label;g.fillText(En,_,w),g.restore()}if(N==0)continue;let D=x[c.scale],$=m\
==0?pt:$t,K=m==0?_t:Tt,ae=c._splits,se=D.distr==2?ae.map(st=>jt[st]):ae,ne=D\
.distr==2?jt[ae[1]]-jt[ae[0]]:C,U=c.ticks,H=c.border,ve=U.show?U.size:0,Re=W\
e(ve*fe),Ke=We((c.alignTo==2?c._size-ve-c.gap:c.gap)*fe),he=c._rotate*-Hr/18\
0,Le=M(c._pos*fe),yt=(Re+Ke)*P,lt=Le+yt;w=m==0?lt:0,_=m==1?lt:0;let Lt=c.fon\
t[0],Ht=c.align==1?ko:c.align==2?Hl:he>0?ko:he<0?Hl:m==0?"center":d==3?Hl:ko\
,Zt=he||m==1?"middle":d==2?"top":Ji;Ns(Lt,k,Ht,Zt);let bt=c.font[1]*c.lineGa\
p,At=ae.map(st=>M(a(st,D,$,K))),Ft=c._values;for(let st=0;st<Ft.length;st++)\
{let wt=Ft[st];if(wt!=null){m==0?_=At[st]:w=At[st],wt=""+wt;let En=wt.indexO\
f(\`
\`)==-1?[wt]:wt.split(/\\n/gm);for(let it=0;it<En.length;it++){let ti=En[it]\
;he?(g.save(),g.translate(_,w+it*bt),g.rotate(he),g.fillText(ti,0,0),g.resto\
re()):g.fillText(ti,_,w+it*bt)}}}U.show&&hl(At,U.filter(o,se,i,N,ne),m,d,Le,\
Re,_e(U.width*fe,3),U.stroke(o,i),U.dash,U.cap);let Xt=c.grid;Xt.show&&hl(At\
,Xt.filter(o,se,i,N,ne),m,m==0?2:1,m==0?Tt:_t,m==0?$t:pt,_e(Xt.width*fe,3),X\
t.stroke(o,i),Xt.dash,Xt.cap),H.show&&hl([Le],[1],m==0?1:0,m==0?1:2,m==1?Tt:\
_t,m==1?$t:pt,_e(H.width*fe,3),H.stroke(o,i),H.dash,H.cap)}Qe("drawAxes")}fu\
nction co(i){v.forEach((c,d)=>{d>0&&(c._paths=null,i&&(r==1?(c.min=null,c.ma\
x=null):c.facets.forEach(m=>{m.min=null,m.max=null})))})}let dr=!1,gl=!1,$o=\
[];function pc(){gl=!1;for(let i=0;i<$o.length;i++)Qe(...$o[i]);$o.length=0}\
function fo(){dr||(Ef($s),dr=!0)}function mc(i,c=!1){dr=!0,gl=c,i(o),$s(),c&\
&$o.length>0&&queueMicrotask(pc)}o.batch=mc;function $s(){if(ol&&(lc(),ol=!1\
),ro&&(Zu(),ro=!1),sr){if(ke(y,ko,ye),ke(y,"top",Ve),ke(y,Jo,X),ke(y,Yo,E),k\
e(S,ko,ye),ke(S,"top",Ve),ke(S,Jo,X),ke(S,Yo,E),ke(b,Jo,rn),ke(b,Yo,Tn),h.wi\
dth=We(rn*fe),h.height=We(Tn*fe),L.forEach(({_el:i,_show:c,_size:d,_pos:m,si\
de:_})=>{if(i!=null)if(c){let w=_===3||_===0?d:0,k=_%2==1;ke(i,k?"left":"top\
",m-w),ke(i,k?"width":"height",d),ke(i,k?"top":"left",k?Ve:ye),ke(i,k?"heigh\
t":"width",k?E:X),Ql(i,Un)}else St(i,Un)}),ur=uo=sl=al=ul=cl=fl=dl=il=null,m\
t=1,Fo(!0),ye!=oo||Ve!=Mn||X!=Qt||E!=Rn){co(!1);let i=X/Qt,c=E/Rn;if(ot&&!Ln\
&&j.left>=0){j.left*=i,j.top*=c,po&&nn(po,We(j.left),0,X,E),mo&&nn(mo,0,We(j\
.top),X,E);for(let d=0;d<Rt.length;d++){let m=Rt[d];m!=null&&(io[d]*=i,ao[d]\
*=c,nn(m,Et(io[d]),Et(ao[d]),X,E))}}if(we.show&&!ir&&we.left>=0&&we.width>0)\
{we.left*=i,we.width*=i,we.top*=c,we.height*=c;for(let d in kl)ke(_o,d,we[d]\
)}oo=ye,Mn=Ve,Qt=X,Rn=E}Qe("setSize"),sr=!1}rn>0&&Tn>0&&(g.clearRect(0,0,h.w\
idth,h.height),Qe("drawClear"),q.forEach(i=>i()),Qe("draw")),we.show&&ir&&(p\
r(we),ir=!1),ot&&Ln&&(Dn(null,!0,!1),Ln=!1),te.show&&te.live&&Mt&&(wl(),Mt=!\
1),f||(f=!0,o.status=1,Qe("ready")),Vo=!1,dr=!1}o.redraw=(i,c)=>{ro=c||!1,i!\
==!1?mn(V,R.min,R.max):fo()};function _l(i,c){let d=x[i];if(d.from==null){if\
(Xe==0){let m=d.range(o,c.min,c.max,i);c.min=m[0],c.max=m[1]}if(c.min>c.max)\
{let m=c.min;c.min=c.max,c.max=m}if(Xe>1&&c.min!=null&&c.max!=null&&c.max-c.\
min<1e-16)return;i==V&&d.distr==2&&Xe>0&&(c.min=qt(c.min,t[0]),c.max=qt(c.ma\
x,t[0]),c.min==c.max&&c.max++),I[i]=c,ol=!0,fo()}}o.setScale=_l;let yl,bl,po\
,mo,js,Hs,ho,go,Fs,Is,be,Pe,pn=!1,et=j.drag,Ue=et.x,Ge=et.y;ot&&(j.x&&(yl=Dt\
(rf,S)),j.y&&(bl=Dt(lf,S)),R.ori==0?(po=yl,mo=bl):(po=bl,mo=yl),be=j.left,Pe\
=j.top);let we=o.select=De({show:!0,over:!0,left:0,width:0,top:0,height:0},e\
.select),_o=we.show?Dt(of,we.over?S:y):null;function pr(i,c){if(we.show){for\
(let d in i)we[d]=i[d],d in kl&&ke(_o,d,i[d]);c!==!1&&Qe("setSelect")}}o.set\
Select=pr;function hc(i){if(v[i].show)Ee&&Ql(Me[i],Un);else if(Ee&&St(Me[i],\
Un),ot){let d=so?Rt[0]:Rt[i];d!=null&&nn(d,-10,-10,X,E)}}function mn(i,c,d){\
_l(i,{min:c,max:d})}function Jt(i,c,d,m){c.focus!=null&&wc(i),c.show!=null&&\
v.forEach((_,w)=>{w>0&&(i==w||i==null)&&(_.show=c.show,hc(w),r==2?(mn(_.face\
ts[0].scale,null,null),mn(_.facets[1].scale,null,null)):mn(_.scale,null,null\
),fo())}),d!==!1&&Qe("setSeries",i,c),m&&Io("setSeries",o,i,c)}o.setSeries=J\
t;function gc(i,c){De(Q[i],c)}function _c(i,c){i.fill=oe(i.fill||null),i.dir\
=ie(i.dir,-1),c=c??Q.length,Q.splice(c,0,i)}function yc(i){i==null?Q.length=\
0:Q.splice(i,1)}o.addBand=_c,o.setBand=gc,o.delBand=yc;function bc(i,c){v[i]\
.alpha=c,ot&&Rt[i]!=null&&(Rt[i].style.opacity=c),Ee&&Me[i]&&(Me[i].style.op\
acity=c)}let ln,hn,On,yo={focus:!0};function wc(i){if(i!=On){let c=i==null,d\
=Kt.alpha!=1;v.forEach((m,_)=>{if(r==1||_>0){let w=c||_==0||_==i;m._focus=c?\
null:w,d&&bc(_,w?1:Kt.alpha)}}),On=i,d&&fo()}}Ee&&lo&&rt(ea,de,i=>{j._lock||\
(An(i),On!=null&&Jt(null,yo,!0,Ae.setSeries))});function Yt(i,c,d){let m=x[c\
];d&&(i=i/fe-(m.ori==1?Ve:ye));let _=X;m.ori==1&&(_=E,i=_-i),m.dir==-1&&(i=_\
-i);let w=m._min,k=m._max,P=i/_,C=w+(k-w)*P,N=m.distr;return N==3?Po(10,C):N\
==4?Sf(C,m.asinh):N==100?m.bwd(C):C}function vc(i,c){let d=Yt(i,V,c);return \
qt(d,t[0],qe,Be)}o.valToIdx=i=>qt(i,t[0]),o.posToIdx=vc,o.posToVal=Yt,o.valT\
oPos=(i,c,d)=>x[c].ori==0?l(i,x[c],d?pt:X,d?_t:0):s(i,x[c],d?$t:E,d?Tt:0),o.\
setCursor=(i,c,d)=>{be=i.left,Pe=i.top,Dn(null,c,d)};function Ws(i,c){ke(_o,\
ko,we.left=i),ke(_o,Jo,we.width=c)}function zs(i,c){ke(_o,"top",we.top=i),ke\
(_o,Yo,we.height=c)}let jo=R.ori==0?Ws:zs,Ho=R.ori==1?Ws:zs;function kc(){if\
(Ee&&te.live)for(let i=r==2?1:0;i<v.length;i++){if(i==0&&Ct)continue;let c=t\
e.values[i],d=0;for(let m in c)Gt[i][d++].firstChild.nodeValue=c[m]}}functio\
n wl(i,c){if(i!=null&&(i.idxs?i.idxs.forEach((d,m)=>{me[m]=d}):Tf(i.idx)||me\
.fill(i.idx),te.idx=me[0]),Ee&&te.live){for(let d=0;d<v.length;d++)(d>0||r==\
1&&!Ct)&&Sc(d,me[d]);kc()}Mt=!1,c!==!1&&Qe("setLegend")}o.setLegend=wl;funct\
ion Sc(i,c){let d=v[i],m=i==0&&B==2?jt:t[i],_;Ct?_=d.values(o,i,c)??fn:(_=d.\
value(o,c==null?null:m[c],i,c),_=_==null?fn:{_}),te.values[i]=_}function Dn(\
i,c,d){Fs=be,Is=Pe,[be,Pe]=j.move(o,be,Pe),j.left=be,j.top=Pe,ot&&(po&&nn(po\
,We(be),0,X,E),mo&&nn(mo,0,We(Pe),X,E));let m,_=qe>Be;ln=ge,hn=null;let w=R.\
ori==0?X:E,k=R.ori==1?X:E;if(be<0||Xe==0||_){m=j.idx=null;for(let P=0;P<v.le\
ngth;P++){let C=Rt[P];C!=null&&nn(C,-10,-10,X,E)}lo&&Jt(null,yo,!0,i==null&&\
Ae.setSeries),te.live&&(me.fill(m),Mt=!0)}else{let P,C,N;r==1&&(P=R.ori==0?b\
e:Pe,C=Yt(P,V),m=j.idx=qt(C,t[0],qe,Be),N=O(t[0][m],R,w,0));let D=-10,$=-10,\
K=0,ae=0,se=!0,ne="",U="";for(let H=r==2?1:0;H<v.length;H++){let ve=v[H],Re=\
me[H],Ke=Re==null?null:r==1?t[H][Re]:t[H][1][Re],he=j.dataIdx(o,H,m,C),Le=he\
==null?null:r==1?t[H][he]:t[H][1][he];if(Mt=Mt||Le!=Ke||he!=Re,me[H]=he,H>0&\
&ve.show){let yt=he==null?-10:he==m?N:O(r==1?t[0][he]:t[H][0][he],R,w,0),lt=\
Le==null?-10:G(Le,r==1?x[ve.scale]:x[ve.facets[1].scale],k,0);if(lo&&Le!=nul\
l){let Lt=R.ori==1?be:Pe,Ht=ze(Kt.dist(o,H,he,lt,Lt));if(Ht<ln){let Zt=Kt.bi\
as;if(Zt!=0){let bt=Yt(Lt,ve.scale),At=Le>=0?1:-1,Ft=bt>=0?1:-1;Ft==At&&(Ft=\
=1?Zt==1?Le>=bt:Le<=bt:Zt==1?Le<=bt:Le>=bt)&&(ln=Ht,hn=H)}else ln=Ht,hn=H}}i\
f(Mt||so){let Lt,Ht;R.ori==0?(Lt=yt,Ht=lt):(Lt=lt,Ht=yt);let Zt,bt,At,Ft,Xt,\
st,wt=!0,En=nt.bbox;if(En!=null){wt=!1;let it=En(o,H);At=it.left,Ft=it.top,Z\
t=it.width,bt=it.height}else At=Lt,Ft=Ht,Zt=bt=nt.size(o,H);if(st=nt.fill(o,\
H),Xt=nt.stroke(o,H),so)H==hn&&ln<=Kt.prox&&(D=At,$=Ft,K=Zt,ae=bt,se=wt,ne=s\
t,U=Xt);else{let it=Rt[H];it!=null&&(io[H]=At,ao[H]=Ft,ia(it,Zt,bt,wt),la(it\
,st,Xt),nn(it,Et(At),Et(Ft),X,E))}}}}if(so){let H=Kt.prox,ve=On==null?ln<=H:\
ln>H||hn!=On;if(Mt||ve){let Re=Rt[0];Re!=null&&(io[0]=D,ao[0]=$,ia(Re,K,ae,s\
e),la(Re,ne,U),nn(Re,Et(D),Et($),X,E))}}}if(we.show&&pn)if(i!=null){let[P,C]\
=Ae.scales,[N,D]=Ae.match,[$,K]=i.cursor.sync.scales,ae=i.cursor.drag;if(Ue=\
ae._x,Ge=ae._y,Ue||Ge){let{left:se,top:ne,width:U,height:H}=i.select,ve=i.sc\
ales[$].ori,Re=i.posToVal,Ke,he,Le,yt,lt,Lt=P!=null&&N(P,$),Ht=C!=null&&D(C,\
K);Lt&&Ue?(ve==0?(Ke=se,he=U):(Ke=ne,he=H),Le=x[P],yt=O(Re(Ke,$),Le,w,0),lt=\
O(Re(Ke+he,$),Le,w,0),jo(Bt(yt,lt),ze(lt-yt))):jo(0,w),Ht&&Ge?(ve==1?(Ke=se,\
he=U):(Ke=ne,he=H),Le=x[C],yt=G(Re(Ke,K),Le,k,0),lt=G(Re(Ke+he,K),Le,k,0),Ho\
(Bt(yt,lt),ze(lt-yt))):Ho(0,k)}else Sl()}else{let P=ze(Fs-js),C=ze(Is-Hs);if\
(R.ori==1){let K=P;P=C,C=K}Ue=et.x&&P>=et.dist,Ge=et.y&&C>=et.dist;let N=et.\
uni;N!=null?Ue&&Ge&&(Ue=P>=N,Ge=C>=N,!Ue&&!Ge&&(C>P?Ge=!0:Ue=!0)):et.x&&et.y\
&&(Ue||Ge)&&(Ue=Ge=!0);let D,$;Ue&&(R.ori==0?(D=ho,$=be):(D=go,$=Pe),jo(Bt(D\
,$),ze($-D)),Ge||Ho(0,k)),Ge&&(R.ori==1?(D=ho,$=be):(D=go,$=Pe),Ho(Bt(D,$),z\
e($-D)),Ue||jo(0,w)),!Ue&&!Ge&&(jo(0,0),Ho(0,0))}if(et._x=Ue,et._y=Ge,i==nul\
l){if(d){if(ei!=null){let[P,C]=Ae.scales;Ae.values[0]=P!=null?Yt(R.ori==0?be\
:Pe,P):null,Ae.values[1]=C!=null?Yt(R.ori==1?be:Pe,C):null}Io(Fl,o,be,Pe,X,E\
,m)}if(lo){let P=d&&Ae.setSeries,C=Kt.prox;On==null?ln<=C&&Jt(hn,yo,!0,P):ln\
>C?Jt(null,yo,!0,P):hn!=On&&Jt(hn,yo,!0,P)}}Mt&&(te.idx=m,wl()),c!==!1&&Qe("\
setCursor")}let gn=null;Object.defineProperty(o,"rect",{get(){return gn==nul\
l&&Fo(!1),gn}});function Fo(i=!1){i?gn=null:(gn=S.getBoundingClientRect(),Qe\
("syncRect",gn))}function qs(i,c,d,m,_,w,k){j._lock||pn&&i!=null&&i.movement\
X==0&&i.movementY==0||(vl(i,c,d,m,_,w,k,!1,i!=null),i!=null?Dn(null,!0,!0):D\
n(c,!0,!1))}function vl(i,c,d,m,_,w,k,P,C){if(gn==null&&Fo(!1),An(i),i!=null\
)d=i.clientX-gn.left,m=i.clientY-gn.top;else{if(d<0||m<0){be=-10,Pe=-10;retu\
rn}let[N,D]=Ae.scales,$=c.cursor.sync,[K,ae]=$.values,[se,ne]=$.scales,[U,H]\
=Ae.match,ve=c.axes[0].side%2==1,Re=R.ori==0?X:E,Ke=R.ori==1?X:E,he=ve?w:_,L\
e=ve?_:w,yt=ve?m:d,lt=ve?d:m;if(se!=null?d=U(N,se)?a(K,x[N],Re,0):-10:d=Re*(\
yt/he),ne!=null?m=H(D,ne)?a(ae,x[D],Ke,0):-10:m=Ke*(lt/Le),R.ori==1){let Lt=\
d;d=m,m=Lt}}C&&(c==null||c.cursor.event.type==Fl)&&((d<=1||d>=X-1)&&(d=qn(d,\
X)),(m<=1||m>=E-1)&&(m=qn(m,E))),P?(js=d,Hs=m,[ho,go]=j.move(o,d,m)):(be=d,P\
e=m)}let kl={width:0,height:0,left:0,top:0};function Sl(){pr(kl,!1)}let Bs,U\
s,Gs,Qs;function Ks(i,c,d,m,_,w,k){pn=!0,Ue=Ge=et._x=et._y=!1,vl(i,c,d,m,_,w\
,k,!0,!1),i!=null&&(rt(Il,Ul,Js,!1),Io(Zi,o,ho,go,X,E,null));let{left:P,top:\
C,width:N,height:D}=we;Bs=P,Us=C,Gs=N,Qs=D}function Js(i,c,d,m,_,w,k){pn=et.\
_x=et._y=!1,vl(i,c,d,m,_,w,k,!1,!0);let{left:P,top:C,width:N,height:D}=we,$=\
N>0||D>0,K=Bs!=P||Us!=C||Gs!=N||Qs!=D;if($&&K&&pr(we),et.setScale&&$&&K){let\
 ae=P,se=N,ne=C,U=D;if(R.ori==1&&(ae=C,se=D,ne=P,U=N),Ue&&mn(V,Yt(ae,V),Yt(a\
e+se,V)),Ge)for(let H in x){let ve=x[H];H!=V&&ve.from==null&&ve.min!=ge&&mn(\
H,Yt(ne+U,H),Yt(ne,H))}Sl()}else j.lock&&(j._lock=!j._lock,Dn(c,!0,i!=null))\
;i!=null&&(no(Il,Ul),Io(Il,o,be,Pe,X,E,null))}function xc(i,c,d,m,_,w,k){if(\
j._lock)return;An(i);let P=pn;if(pn){let C=!0,N=!0,D=10,$,K;R.ori==0?($=Ue,K\
=Ge):($=Ge,K=Ue),$&&K&&(C=be<=D||be>=X-D,N=Pe<=D||Pe>=E-D),$&&C&&(be=be<ho?0\
:X),K&&N&&(Pe=Pe<go?0:E),Dn(null,!0,!0),pn=!1}be=-10,Pe=-10,me.fill(null),Dn\
(null,!0,!0),P&&(pn=P)}function Ys(i,c,d,m,_,w,k){j._lock||(An(i),ll(),Sl(),\
i!=null&&Io(ta,o,be,Pe,X,E,null))}function Zs(){L.forEach(zd),rl(o.width,o.h\
eight,!0)}Gn(Fr,xo,Zs);let bo={};bo.mousedown=Ks,bo.mousemove=qs,bo.mouseup=\
Js,bo.dblclick=Ys,bo.setSeries=(i,c,d,m)=>{let _=Ae.match[2];d=_(o,c,d),d!=-\
1&&Jt(d,m,!0,!1)},ot&&(rt(Zi,S,Ks),rt(Fl,S,qs),rt(Xi,S,i=>{An(i),Fo(!1)}),rt\
(ea,S,xc),rt(ta,S,Ys),es.add(o),o.syncRect=Fo);let mr=o.hooks=e.hooks||{};fu\
nction Qe(i,c,d){gl?$o.push([i,c,d]):i in mr&&mr[i].forEach(m=>{m.call(null,\
o,c,d)})}(e.plugins||[]).forEach(i=>{for(let c in i.hooks)mr[c]=(mr[c]||[]).\
concat(i.hooks[c])});let Xs=(i,c,d)=>d,Ae=De({key:null,setSeries:!1,filters:\
{pub:da,sub:da},scales:[V,v[1]?v[1].scale:null],match:[pa,pa,Xs],values:[nul\
l,null]},j.sync);Ae.match.length==2&&Ae.match.push(Xs),j.sync=Ae;let ei=Ae.k\
ey,xl=uu(ei);function Io(i,c,d,m,_,w,k){Ae.filters.pub(i,c,d,m,_,w,k)&&xl.pu\
b(i,c,d,m,_,w,k)}xl.sub(o);function Pc(i,c,d,m,_,w,k){Ae.filters.sub(i,c,d,m\
,_,w,k)&&bo[i](null,c,d,m,_,w,k)}o.pub=Pc;function Cc(){xl.unsub(o),es.delet\
e(o),Cn.clear(),Kl(Fr,xo,Zs),p.remove(),de?.remove(),Qe("destroy")}o.destroy\
=Cc;function Pl(){Qe("init",e,t),Ls(t||e.data,!1),I[V]?_l(V,I[V]):ll(),ir=we\
.show&&(we.width>0||we.height>0),Ln=Mt=!0,rl(e.width,e.height)}return v.forE\
ach(Ms),L.forEach(rc),n?n instanceof HTMLElement?(n.appendChild(p),Pl()):n(o\
,Pl):Pl(),o}tt.assign=De;tt.fmtNum=is;tt.rangeNum=Ir;tt.rangeLog=qr;tt.range\
Asinh=ls;tt.orient=Kn;tt.pxRatio=fe;tt.join=Df;tt.fmtDate=us,tt.tzDate=Bf;tt\
.sync=uu;{tt.addGap=Td,tt.clipGaps=Gr;let e=tt.paths={points:hu};e.linear=_u\
,e.stepped=Ld,e.bars=Ad,e.spline=Od}var gs=50,qd=new Intl.Collator("en",{num\
eric:!0});function Ut(e){let{title:t,columns:n,rows:o,idOf:r,head:l=vu}=e;re\
turn o===void 0&&e.hasFailed===!0?null:o?.length?u("table",{"aria-label":t,c\
hildren:[u("thead",{children:u("tr",{children:n.map(l)})}),u("tbody",{childr\
en:o.map(s=>u("tr",{class:r(s)===e.chosenId?"chosen":void 0,children:n.map((\
{title:a,cell:f,kind:p},h)=>h===0?u("th",{scope:"row",class:p,children:f(s)}\
):u("td",{class:p,"data-title":a,children:f(s)}))},r(s)))})]}):u("p",{class:\
"empty",children:o===void 0?"Loading\\u2026":e.empty})}function vu({title:e,\
kind:t}){return u("th",{scope:"col",class:t,children:e})}function No(e){let{\
title:t,columns:n,rows:o,textOf:r}=e,{search:l="",sort:s=e.order,page:a=""}=\
Ce.value.query,f=Hn(()=>{let b=l.trim().toLowerCase(),y=o?.filter(S=>r(S).to\
LowerCase().includes(b));return y&&Bd(y,n,s)},[o,l,s]),p=Math.ceil((f?.lengt\
h??0)/gs),h=Math.max(1,Math.min(Bo(a)??1,p)),g=u("input",{type:"search",plac\
eholder:"Search","aria-label":\`Search \${t.toLowerCase()}\`,value:l,onInput\
:b=>Pr(ce({search:b.currentTarget.value,page:""}),"replace")});return u(Oe,{\
title:t,tools:g,children:[u(Ut,{...e,rows:f?.slice((h-1)*gs,h*gs),empty:o?.l\
ength===0?e.empty:"Nothing matches the search.",head:b=>Ud(b,s)}),p>1&&u("di\
v",{class:"card-foot",children:[u("span",{class:"note",children:["Page ",W(h\
)," of ",W(p)]}),u(Fe,{to:h>1&&ce({page:h-1}),children:"Previous"}),u(Fe,{to\
:h<p&&ce({page:h+1}),children:"Next"})]})]})}function Bd(e,t,n){let{rank:o=(\
)=>0}=t.find(({title:s})=>s===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1\
:1,l=(s,a)=>typeof s=="string"?qd.compare(s,String(a)):Number(a)-s;return e.\
map(s=>({row:s,place:o(s)})).sort((s,a)=>r*l(s.place,a.place)).map(({row:s})\
=>s)}function Ud(e,t){let{title:n,kind:o,rank:r}=e;if(r===void 0)return vu(e\
);let s=t===n==(n==="Name")?"ascending":"descending",a=t===n||t===\`-\${n}\`\
;return u("th",{scope:"col",class:\`sorts \${o??""}\`,"aria-sort":a?s:void 0\
,children:u("a",{href:ce({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}v\
ar Su=150,Gd=3e4,ku=matchMedia("(prefers-color-scheme: dark)");function Jn(e\
){let{title:t,lines:n,points:o=[],format:r}=e,l=$e(null),s=$e(void 0),[a,f]=\
Ne(void 0);Nt(()=>{if(l.current===null)return;let y=s.current=new tt(Kd(e,f)\
,[[]],l.current),S=new ResizeObserver(([M])=>{y.setSize({width:M?.contentRec\
t.width??0,height:Su})});S.observe(l.current);let T=()=>y.redraw();return ku\
.addEventListener("change",T),()=>{ku.removeEventListener("change",T),S.disc\
onnect(),y.destroy()}},[]),Nt(()=>{let y=n.map((S,T)=>o.map(M=>M.values[T]??\
null));s.current?.setData([o.map(({atMs:S})=>S),...y])},[o]);let p=o[a??o.le\
ngth-1],h=n.map(([y,S],T)=>u("span",{class:\`key \${S}\`,children:[y," ",u("\
b",{children:He(p?.values[T],r)})]})),g=a!==void 0&&p&&u("span",{class:"note\
",children:wn(p.atMs)}),b=o.every(({values:y})=>y.every(S=>S===null));return\
 u(Oe,{title:t,tools:[g,...h],children:[u("div",{class:"plot",role:"img","ar\
ia-label":\`\${t} in the last five minutes\`,children:[u("div",{ref:l}),b&&u\
("p",{class:"note",children:"Nothing measured yet"})]}),e.children&&u("p",{c\
lass:"note below",children:e.children}),u(Qd,{...e})]})}function Qd({title:e\
,lines:t,points:n=[],format:o}){let[r,l]=Ne(!1),s=[{title:"Time",cell:({atMs\
:a})=>wn(a)},...t.map(([a],f)=>({title:a,kind:"number",cell:({values:p})=>He\
(p[f],o)}))];return u("details",{"aria-label":\`\${e} as a table\`,onToggle:\
a=>l(a.currentTarget.open),children:[u("summary",{children:"Show as a table"\
}),r&&u(Ut,{title:\`\${e}: the means of ten seconds, newest first\`,columns:\
s,rows:Wi(n,1e4),idOf:({atMs:a})=>a,empty:"Nothing measured yet"})]})}functi\
on Kd({lines:e,format:t},n){let o=l=>getComputedStyle(document.body).getProp\
ertyValue(\`--\${l}\`),r={stroke:()=>o("muted"),font:\`11px \${o("sans")}\`,\
ticks:{show:!1}};return{width:300,height:Su,ms:1,padding:[10,28,0,0],legend:\
{show:!1},cursor:{y:!1,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:l})=>n(l\
.idx??void 0)]},scales:{x:{range:({data:[l]})=>{let s=l[l.length-1]??0;retur\
n[Math.min(l[0]??0,s-Gd),s]}},y:{range:(l,s,a)=>[0,Ii(Math.max(2,a))]}},axes\
:[{...r,size:26,space:90,grid:{show:!1},values:(l,s)=>s.map(wn)},{...r,size:\
62,grid:{stroke:()=>o("line"),width:1},splits:(l,s,a,f)=>[0,f/2,f],values:(l\
,s)=>s.map(t)}],series:[{},...e.map(([,l])=>({stroke:()=>o(l),width:2,points\
:{show:!1},...e.length===1&&{fill:()=>\`\${o(l)}22\`}}))]}}var xu={records:1\
00,seconds:5},Jd=6e4;function Pu(e){let t=e.filter(({paused:o})=>!o),n=({wai\
ting:o,workers:r})=>o>0&&r.length===0;return{dead:e.filter(({dead:o})=>o>0),\
skipped:e.filter(({skipped:o})=>o>0),paused:e.filter(({paused:o})=>o),unserv\
ed:t.filter(n),slow:t.filter(o=>!n(o)&&o.oldestMs>=Jd)}}function Cu({lag:e,d\
eleted:t=0},n){return t>0?"deleted":e>=Math.max(xu.records,xu.seconds*n)?"be\
hind":void 0}function Oo(...e){let{paused:t,unserved:n,slow:o,...r}=Pu(e),l=\
vt(r.dead,f=>f.dead),s=vt(r.skipped,f=>f.skipped),a=[];if(l>0&&a.push({tone:\
"bad",text:tn(l,"dead job")}),s>0&&a.push({tone:"bad",text:tn(s,"skipped job\
")}),t.length>0&&a.push({tone:"warn",text:"Paused"}),n.length>0&&a.push({ton\
e:"warn",text:"No workers"}),o.length>0){let f=Math.max(...o.map(p=>p.oldest\
Ms));a.push({tone:"warn",text:\`Jobs wait \${at(f)}\`})}return a}function _s\
(e,t){let n=Cu(e,t.rate??0);return n==="deleted"?[{tone:"bad",text:"Unread r\
ecords deleted"}]:n==="behind"?[{tone:"warn",text:"Reader behind"}]:[]}funct\
ion Yr(e){return e.some(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}functi\
on Tu(e,t,n){let o=new Map;for(let s of t??[])s.offset<(o.get(s.log)?.offset\
??1/0)&&o.set(s.log,s);let r=new Map;for(let s of n??[]){let a=r.get(s.log)?\
?[];a.push(s),r.set(s.log,a)}let l=t!==void 0&&n!==void 0;return e.map(s=>{l\
et a=o.get(s.name),f=a===void 0?[]:_s(a,s);return{...s,slowest:a,isChecked:l\
,concerns:[...Oo(...r.get(s.name)??[]),...f]}})}var Mu=[["Waiting",({waiting\
:e})=>e],["Active",({active:e})=>e],["Delayed",({delayed:e})=>e],["Dead",({d\
ead:e})=>e],["Done",({done:e})=>e],["Workers",({workers:e})=>e.length]],Yd=[\
{title:"Name",cell:({log:e,name:t})=>u(Y,{children:[u("a",{href:je(["logs",e\
,"queues",t]),children:J(t)}),u("span",{class:"sub",children:J(e)})]}),rank:\
({name:e})=>e},{title:"Status",kind:"wide",cell:e=>u(kn,{of:Oo(e)}),rank:e=>\
Yr(Oo(e))},...Mu.map(([e,t])=>({title:e,kind:"number",cell:n=>W(t(n)),rank:t\
}))];function nr(e){let t=e===void 0?["queues"]:["logs",e,"queues"];return T\
e(t.join("/"),async n=>n.list(...t))}function ys(e){return Mu.map(([t,n])=>{\
let o=e&&vt(e,n);return[t,He(o,W),t==="Dead"&&!!o&&"bad"]})}function Ru(){le\
t e=nr();return u(Y,{children:[u(kt,{title:"Queues"}),u(ut,{as:"tiles",facts\
:ys(e.value)}),u(bs,{queues:e})]})}function bs({queues:e}){return u(Y,{child\
ren:[u(Ie,{of:e,what:"the queues"}),u(No,{title:"All queues",columns:Yd,rows\
:e.value,hasFailed:e.problem!==void 0,idOf:({id:t})=>t,textOf:({log:t,name:n\
})=>\`\${t}/\${n}\`,order:"Status",empty:"There are no queues. A queue appea\
rs when a worker first uses it."})]})}var ws=({startOffset:e,endOffset:t})=>\
t-e,Lu=({slowest:e})=>e?.lag??-1,Zd=[{title:"Name",cell:({name:e})=>u("a",{h\
ref:je(["logs",e]),children:J(e)}),rank:({name:e})=>e},{title:"Status",kind:\
"wide",cell:({concerns:e,isChecked:t})=>t||e.length>0?u(kn,{of:e}):"\\u2013"\
,rank:e=>Yr(e.concerns)*1e15+(e.concerns.length>0?Lu(e):0)},{title:"Records/\
s",kind:"number",cell:({rate:e})=>He(e,yn),rank:({rate:e})=>e??0},{title:"Re\
cords",kind:"number",cell:e=>W(ws(e)),rank:ws},{title:"Size",kind:"number",c\
ell:({bytes:e})=>bn(e),rank:({bytes:e})=>e},{title:"Slowest reader",cell:({n\
ame:e,slowest:t})=>t?u("a",{href:je(["logs",e],{tab:"cursors"}),children:J(t\
.name)}):"\\u2013"},{title:"Lag",kind:"number",cell:({slowest:e})=>He(e?.lag\
,W),rank:Lu}];function Au({logs:e}){let t=Te("cursors",async a=>a.list("curs\
ors"),{isPaused:e.value===void 0}),n=nr(),o=Hn(()=>e.value&&Tu(e.value.logs,\
t.value,n.value),[e.value,t.value,n.value]),r=t.value&&o?.filter(({concerns:\
a})=>a.length>0).length,l=t.value&&vt(t.value,a=>a.lag),s=n.value&&vt(n.valu\
e,a=>a.dead);return u(Y,{children:[u(kt,{title:"Logs"}),u(Ie,{of:e,what:"the\
 logs"}),u(Ie,{of:t,what:"the cursors"}),u(Ie,{of:n,what:"the queues"}),u("d\
iv",{class:"summary",children:[u(ut,{as:"tiles",facts:[["Logs",He(o?.length,\
W)],["Records",He(o&&vt(o,ws),W)],["Size",He(o&&vt(o,({bytes:a})=>a),bn)],["\
Need attention",He(r,W),!!r&&"warn"],["Total lag",He(l,W)],["Dead jobs",He(s\
,W),!!s&&"bad"]]}),u(vs,{title:"Appends to all logs",of:e.value})]}),u(No,{t\
itle:"All logs",columns:Zd,rows:o,hasFailed:e.problem!==void 0,idOf:({id:a})\
=>a,textOf:({name:a,slowest:f})=>\`\${a} \${f?.name??""}\`,order:"Status",em\
pty:"There are no logs that you may read."})]})}function vs(e){let t=[["Reco\
rds/s","blue"]];return u(Jn,{title:e.title,lines:t,points:e.of?.points,forma\
t:yn})}var Xd=1e3,ep=5e3;function Nu(e){let{status:t}=e;if(t===void 0)return\
 u(kt,{title:"Cluster"});let{tone:n,title:o,text:r}=Or(t),l=t.readOnly||t.le\
ader===null;return u(Y,{children:[u(kt,{title:"Cluster",children:u("span",{c\
lass:"note",children:["Id ",u("code",{children:t.clusterId??"none yet"})]})}\
),u("p",{id:"verdict",class:\`notice \${n}\`,children:[u("strong",{children:\
[o,"."]})," ",J(r)]}),u(ut,{as:"tiles",facts:[["Leader",J(t.leader?.name??"n\
one")],["Writes",l?"refused":"accepted",l&&"bad"],["Term",W(t.term)],["Commi\
t index",W(t.commitIndex)],["Applied index",W(t.appliedIndex)],["End of defa\
ult",W(t.endOffset)]]}),u(np,{status:t}),u("div",{class:"pair",children:[u(v\
s,{title:"Appends to all logs",of:e.logs.value}),u(rp,{status:t})]}),u(lp,{}\
)]})}var Zr=({node:e},t)=>t===e.id&&e.name===wo.value;function Ou(e){let t=Q\
i(e.httpAddr,location);return t===void 0?u(Y,{children:J(e.name)}):u("a",{hr\
ef:t,children:J(e.name)})}function ks(e){return e!==null?u(Y,{children:W(e)}\
):u("span",{class:"note",children:"unknown"})}var tp=[{title:"Role",cell:({r\
ole:e,voter:t})=>u(Y,{children:[u("span",{class:\`chip \${e}\`,children:e}),\
u("span",{class:"sub",children:t?"voter":"no vote"})]})},{title:"Health",cel\
l:({alive:e,lastContactMs:t})=>u(Y,{children:[u(ct,{tone:e?"good":"bad",chil\
dren:e?"reachable":"unreachable"}),u("span",{class:"sub",children:t===null?"\
":t===0?"now":\`\${at(t)} ago\`})]})},{title:"Lag in entries",kind:"number",\
cell:({lag:e})=>(e??0)<Xd?ks(e):u("b",{class:"warn",children:ks(e)})},{title\
:"Match index",kind:"number",cell:({matchIndex:e})=>ks(e)},{title:"gRPC addr\
ess",cell:({rpcAddr:e})=>u("code",{children:J(e)})}];function np({status:e})\
{let{members:t,node:n,leader:o,source:r}=e,l=\`As only \${J(n.name)} sees th\
em, because it has no contact with a leader\`,s=r==="leader"?"As the leader \
sees them":l,a=Zr(e,o?.id)?"As this node, the leader, sees them":s;return u(\
Oe,{id:"members",title:"Members",tools:u("span",{class:"note",children:a}),c\
hildren:u(Ut,{title:"Members",columns:[{title:"Member",cell:p=>{let h=Object\
.entries(p.tags??{}).map(g=>g.join("="));return u(Y,{children:[Zr(e,p.id)?J(\
p.name):u(Ou,{...p}),Zr(e,p.id)&&u("span",{class:"note",children:" this node\
"}),u("code",{class:"sub",children:J([p.httpAddr,...h].join(" "))})]})}},...\
tp],rows:t.toSorted((p,h)=>p.name.localeCompare(h.name,"en",{numeric:!0})),i\
dOf:({id:p})=>p,empty:"This node doesn't belong to a cluster yet."})})}funct\
ion op(e,t){let n={atMs:Ze.wallNow(),histogram:Hi(e)},{samples:o=[],points:r\
}=t??{},l=o.filter(f=>f.atMs>=n.atMs-ep),s=l[0]??o.at(-1),a=[.5,.99].map(f=>\
Fi(s?.histogram,n.histogram,f)).map(f=>f&&f*1e3);return{samples:[...l,n],poi\
nts:Wn(r,{atMs:n.atMs,values:a})}}function rp({status:e}){let{leader:t}=e,n=\
Zr(e,t?.id),{value:o,problem:r}=Te("metrics",async(s,a)=>op(await s.text("me\
trics"),a),{hasRates:!0,weight:4,isPaused:!n});return u(Jn,{title:"Append la\
tency",lines:[["p50","blue"],["p99","amber"]],points:o?.points,format:at,chi\
ldren:[n?r?.message??"Appends that this node answered, estimated from bucket\
s.":"Only the leader measures appends.",!n&&t&&u(Y,{children:[" See ",u(Ou,{\
...t}),"."]})]})}function lp(){let e="cluster/explain",{value:t}=Te(e,async \
o=>o.json(e),{everyMs:1e4});if(!t?.findings.length)return null;let n={error:\
"bad",warning:"warn",info:"plain"};return u(Oe,{title:"Findings",children:u(\
"ul",{class:"card-body",children:t.findings.map(({code:o,severity:r,detail:l\
,action:s})=>u("li",{children:[u(ct,{tone:n[r],children:o})," ",J(l),u("span\
",{class:"sub",children:J(s)})]}))})})}var Xr=new Ot(void 0),Yn=new Ot(void \
0);Ce.listen(()=>{Xr.set(void 0),Yn.set(void 0)});var Du="The node hasn't sa\
id yet what you may do.",sp={not_applied:"Nothing was changed.",unknown:"The\
 change may have been made."};function el(e){let t=Ye(["logs",e,"rights"]),{\
value:n}=Te(t,async o=>o.json(t),{everyMs:3e4});return n===void 0?Du:n.reaso\
n??void 0}function tl({reason:e}){return e===void 0||e===Du?null:u("p",{clas\
s:"notice plain",children:[u("strong",{children:"You can't change anything h\
ere."})," ",e]})}function Ss({detail:e}){return e>1}function Zn(e){let{chang\
e:t,refusal:n,question:o}=e,[r,l]=Ne(!1),s=async()=>{if(n!==void 0&&Yn.set({\
tone:"bad",text:n}),!(n!==void 0||r)){if(o!==void 0){Xr.set({...o,change:t})\
;return}l(!0),await Eu(t,void 0),l(!1)}};return u("button",{type:"button",cl\
ass:e.isDangerous?"danger":void 0,"aria-label":e.label,"aria-disabled":n!==v\
oid 0||r,title:n,onClick:a=>Ss(a)||void s(),onKeyDown:a=>a.repeat&&a.key==="\
Enter"&&a.preventDefault(),children:e.children})}async function Eu(e,t){Yn.s\
et(void 0);try{Yn.set({tone:"good",text:await e(t)})}catch(n){let{message:o,\
outcome:r}=vn(n);Yn.set({tone:"bad",text:\`\${o} \${sp[r??""]??""}\`})}zn()}\
function Vu(){let e=Fn(Xr),t=Fn(Yn);return u(Y,{children:[e&&u(ip,{...e}),u(\
"div",{id:"result",role:"status",children:t&&u("p",{class:\`notice \${t.tone\
}\`,children:[u("span",{children:J(t.text,500)}),u("button",{type:"button",o\
nClick:()=>Yn.set(void 0),children:"Dismiss"})]})})]})}function ip({title:e,\
body:t,verb:n,change:o}){let r=$e(null);return en(()=>r.current?.showModal()\
,[]),u("dialog",{ref:r,"aria-labelledby":"question",onClose:()=>Xr.set(void \
0),children:u("form",{onSubmit:l=>{l.preventDefault(),Eu(o,l.currentTarget),\
r.current?.close()},children:[u("h2",{id:"question",children:e}),t,u("div",{\
class:"row end",children:[u("button",{type:"button",onClick:()=>r.current?.c\
lose(),children:"Cancel"}),u("button",{type:"submit",class:"primary danger",\
children:n})]})]})})}var ap={not_applied:"Nothing was appended.",unknown:"It\
 may have been appended. It's safe to press Append again: nothing is appende\
d twice.",applied:"It was appended."},up="The log was deleted and created ag\
ain. To append to it, open this form again.";function $u(e){let[t]=Ne(e.log)\
,n=e.refusal??(t.id===e.log.id?void 0:up),o=$e(null),r=$e(void 0),[l,s]=Ne(v\
oid 0),a=p=>o.current?.querySelector(\`[name=\${p}]\`)?.focus();en(()=>a("me\
ssage"),[]);let f=async()=>{if(o.current===null||n!==void 0||l==="busy")retu\
rn;let p=dp(o.current);if(typeof p!="string"){a(p.field),s(u("p",{class:"fau\
lt",children:J(p.fault)}));return}s("busy"),r.current?.body!==p&&(r.current=\
{body:p,key:\`dashboard-\${Mi.uuid()}\`});let{said:h,isAppended:g}=await pp(\
t,r.current);g&&(r.current=void 0),s(h),zn()};return u(Oe,{id:"append",title\
:"Append a record",tools:u(Fe,{to:ce({append:""}),children:"Close"}),childre\
n:u("form",{ref:o,class:"card-body",autocomplete:"off",onKeyDown:p=>cp(p,f),\
onSubmit:p=>{p.preventDefault(),f()},children:[u(fp,{}),u("div",{class:"row"\
,children:[u("button",{type:"submit",class:"primary","aria-disabled":n!==voi\
d 0||l==="busy",title:n,onClick:p=>Ss(p)&&p.preventDefault(),children:"Appen\
d"}),u("span",{class:"note",children:n??"or press Ctrl+Enter"})]}),u("div",{\
role:"status",children:l==="busy"?"Appending\\u2026":l})]})})}function cp(e,\
t){if(e.key!=="Enter"||e.isComposing)return;let n=e.ctrlKey||e.metaKey;!n&&e\
.target instanceof HTMLTextAreaElement||((n||e.repeat)&&e.preventDefault(),n\
&&!e.repeat&&t())}function fp(){return u("div",{class:"fields",children:[u("\
label",{class:"whole",children:["Value",u("textarea",{name:"message",rows:4,\
spellcheck:!1})]}),u("label",{children:["Store as",u("select",{name:"form",c\
hildren:[u("option",{children:"Text"}),u("option",{children:"JSON"})]})]}),u\
("label",{children:["Key (optional)",u("input",{name:"key",type:"text",spell\
check:!1})]}),u("label",{children:["Headers (optional)",u("textarea",{name:"\
headers",rows:1,spellcheck:!1,placeholder:"name: value"})]})]})}function dp(\
e){let t=Wt(e,"message"),n=Wt(e,"form")==="JSON";try{n&&JSON.parse(t)}catch(\
l){return{field:"message",fault:\`This isn't JSON: \${l.message}\`}}let o=ne\
w Map;for(let l of Wt(e,"headers").match(/\\S.*/g)??[]){let[,s,a=""]=/^([^:]\
+):\\s*(.*)$/.exec(l)??[];if(s===void 0)return{field:"headers",fault:"Write \
each header as name: value."};if(o.has(s.trim()))return{field:"headers",faul\
t:"Name each header only once."};o.set(s.trim(),a)}let r=JSON.stringify({jso\
n:n,key:Wt(e,"key")||void 0,headers:o.size>0?Object.fromEntries(o):void 0});\
return\`{"message":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}async function\
 pp({name:e,id:t},n){let o=t===0?"dashboard/append":Ye(["logs",e,"data"],{id\
:t}),{body:r,key:l}=n,s=Ze.now();try{let f=await(await In(o,{method:"POST",h\
eaders:{"Idempotency-Key":l},body:r})).text(),{offset:p,duplicate:h}=JSON.pa\
rse(f),g=\` in \${at(Ze.now()-s)}, on the disks of a majority\`;return{said:\
u("p",{class:"notice good",children:[h?"Already appended":"Appended"," at of\
fset"," ",u("a",{href:ce({tab:"",record:p}),children:W(p)}),h?"":g,"."]}),is\
Appended:!0}}catch(a){let{message:f,outcome:p}=vn(a);n.isInDoubt||=p==="unkn\
own";let h=n.isInDoubt&&p!=="applied"?"unknown":p;return{said:u("p",{class:"\
notice bad",children:\`\${J(f)} \${ap[h??""]??""}\`}),isAppended:!1}}}functi\
on ju(e){let{log:t,cursors:n}=e;return u(Y,{children:[u(Ie,{of:n,what:"the c\
ursors"}),u(No,{title:"Cursors",columns:[{title:"Name",cell:({name:r})=>J(r)\
,rank:({name:r})=>r},{title:"Status",kind:"wide",cell:r=>u(kn,{of:_s(r,t)})}\
,{title:"Offset",kind:"number",cell:({offset:r})=>u("a",{href:je(["logs",t.n\
ame],{from:r}),children:W(r)}),rank:({offset:r})=>r},{title:"Lag",kind:"numb\
er",cell:({lag:r,deleted:l})=>u(Y,{children:[W(r),l!==void 0&&u("small",{chi\
ldren:[u("br",{}),"+ ",W(l)," deleted"]})]}),rank:({lag:r})=>r},{title:"Hold\
er",cell:({holder:r})=>J(r??"\\u2013")},{title:"Last moved",kind:"tight",cel\
l:({movedAt:r})=>u(Sn,{at:r})},{title:"Actions",kind:"actions",cell:r=>u(mp,\
{...e,cursor:r})}],rows:n.value,hasFailed:n.problem!==void 0,idOf:({id:r})=>\
r,textOf:({name:r,holder:l})=>\`\${r} \${l??""}\`,order:"Lag",empty:"This lo\
g has no cursors. A cursor appears when a reader first saves its place."})]}\
)}function mp({log:e,refusal:t,cursor:n}){let o=J(n.name),r=async a=>{let f=\
Number(a&&Wt(a,"offset")),p=JSON.stringify({offset:f,reset:!0,id:n.id,logId:\
e.id});return await vo(Ye(["logs",e.name,"cursors",n.name]),{method:"PUT",bo\
dy:p}),\`The cursor \${o} is at offset \${W(f)} now.\`},l=n.holder===null?vo\
id 0:"A reader holds this cursor. Stop it first.",s=u(hp,{log:e,cursor:n});r\
eturn u(Zn,{change:r,refusal:t??l,label:\`Reset \${o}\`,question:{title:\`Re\
set the cursor \${o}?\`,body:s,verb:"Reset"},children:"Reset"})}function hp(\
e){let{startOffset:t}=e.log,{offset:n,lag:o,deleted:r=0}=e.cursor,l=Math.max\
(e.log.endOffset,n+r+o),[s,a]=Ne(String(n));return u(Y,{children:[u("p",{chi\
ldren:["It is at offset ",W(n),". If you move it back, its reader gets recor\
ds again. If you move it forward, its reader skips records."]}),u("p",{child\
ren:"Stop its readers first. A running Kafka consumer would overwrite the ne\
w offset."}),u("label",{children:["New offset",u("input",{name:"offset",type\
:"number",required:!0,min:t,max:l,value:s,onInput:f=>a(f.currentTarget.value\
)})]}),u("div",{class:"row",children:[u("button",{type:"button",onClick:()=>\
a(String(t)),children:["Start: ",W(t)]}),u("button",{type:"button",onClick:(\
)=>a(String(l)),children:["End: ",W(l)]})]})]})}var Xn={row:300,card:2e4},nl\
=4096,Hu=200;function or({record:e,max:t=80}){let{key:n,keyBytes:o}=e;return\
 o!==void 0?u(Ps,{base64:o,max:t/4}):n===void 0||n===""?u("span",{class:"not\
e",children:n===""?"empty":"\\u2013"}):u("code",{children:xs(n,t)})}function\
 xs(e,t){return J(e,t)+(e.length>t?"\\u2026":"")}function Ps({base64:e,max:t\
}){return u(Y,{children:[u(ct,{children:"bytes"})," ",u("code",{children:Vi(\
e,t)})]})}function rr({record:{message:e,form:t}}){if(t==="null")return u(ct\
,{children:"no value"});if(t==="bytes")return u(Ps,{base64:e,max:16});if(e==\
="")return u("span",{class:"note",children:"empty"});let n=e.length-Xn.row;r\
eturn u(Y,{children:[u("code",{class:"preview",children:J(e,Xn.row)}),n>0&&u\
("span",{class:"note",children:tn(n,"more character")})]})}function Fu(e){le\
t{log:t,offset:n}=e,o=$l(t,{offset:n}),r=Te(o,async a=>Li(await a.text(o)),{\
everyMs:1/0}),l=$e(null);Nt(()=>{let a=document.activeElement;return()=>{a i\
nstanceof HTMLElement&&a.focus({preventScroll:!0})}},[]),Nt(()=>{l.current?.\
contains(document.activeElement)||l.current?.focus()},[n]);let s=u(Fe,{to:ce\
({record:"",as:""}),children:"Close"});return u("div",{class:"beside",ref:l,\
tabIndex:-1,children:u(Oe,{id:"record",title:\`Record \${W(n)}\`,tools:s,chi\
ldren:[u(Ie,{of:r,what:"this record"}),r.value&&u(gp,{record:r.value,path:o}\
),u("div",{class:"card-foot",children:[u(Fe,{to:n>t.startOffset&&ce({record:\
n-1}),children:"Previous"}),u(Fe,{to:n+1<t.endOffset&&ce({record:n+1}),child\
ren:"Next"}),u(Fe,{to:t.endOffset>0&&ce({record:t.endOffset-1}),children:"Ne\
west"})]})]})})}function gp({record:e,path:t}){let{timestamp:n,producedAtMs:\
o,form:r,message:l,headers:s={}}=e,a=Object.entries(s).map(([g,b])=>({name:g\
,value:b})),f=e.headerList??a,p=[["Time",u(Sn,{at:n})]];o!==void 0&&p.push([\
"Producer's time",Cr(o)]),p.push(["Key",u(or,{record:e,max:Xn.card})]);let h\
=r==="bytes"?bn(atob(l).length):tn(l.length,"character");return p.push(["Val\
ue",r==="null"?u(rr,{record:e}):\`\${r}, \${h}\`]),u("div",{class:"card-body\
",children:[u(ut,{as:"list",facts:p}),f.length>0&&u("h3",{children:"Headers"\
}),f.length>0&&u(ut,{as:"list",facts:f.slice(0,Hu).map(_p)}),r!=="null"&&u(y\
p,{record:e,path:t}),u("p",{class:"note",children:[l.length>Xn.card||f.lengt\
h>Hu?"This is only a part. ":"",u("a",{href:t,onClick:Lr,children:"Show all \
as JSON"})]})]})}function _p({name:e,value:t,encoding:n}){let o=xs(e,1e3);re\
turn t===null?[o,u(ct,{children:"no value"})]:n==="base64"?[o,u(Ps,{base64:t\
,max:nl})]:[o,u("code",{children:xs(t,Xn.card)})]}function yp({record:e,path\
:t}){let{message:n,form:o}=e,r=Hn(()=>o==="bytes"?void 0:Oi(n,Xn.card),[e]),\
l=[...r?["JSON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],s=l.find(p=>p===Ce.v\
alue.query.as)??l[0],a={Accept:"application/octet-stream"},f=Te(t,async p=>{\
let h=await p.blob(t,{headers:a}),g=Di(new Uint8Array(await h.slice(0,nl).ar\
rayBuffer()));return h.size>nl?\`\${g}
\${tn(h.size-nl,"more byte")}\`:g},{everyMs:1/0,isPaused:s!=="Bytes"});retur\
n u(Y,{children:[u("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:l.map(p=>u("a",{href:ce({as:p}),"aria-current":p===s?"true":void 0,ch\
ildren:p}))}),u(Ie,{of:f,what:"the bytes"}),u("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:s==="Bytes"?"dump":"",children:[s==="JSON"&&r?.m\
ap(({kind:p,text:h})=>u("span",{class:p,children:J(h)})),s==="Text"&&J(n,Xn.\
card),s==="Bytes"&&f.value]})]})}var bp=[{title:"Offset",kind:"tight",cell:(\
{offset:e})=>u("a",{href:ce({record:e}),"aria-label":\`Read offset \${e}\`,c\
hildren:W(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>u(Sn,{at:e}\
)},{title:"Key",cell:e=>u(or,{record:e})},{title:"Value",kind:"wide",cell:e=\
>u(rr,{record:e})}];function Iu({log:e}){let{from:t="",key:n="",record:o=""}\
=Ce.value.query,r=t==="",l=\`\${t} \${n}\`,[s,a]=Ne(void 0);en(()=>a(void 0)\
,[l]);let f=s===l,p=Te(l,r?Ui(e,n):Bi(e,t,n),r?{everyMs:500,everyMsMax:3e3,i\
sPaused:f}:{everyMs:1/0}),{value:h,problem:g}=p,b=f?"Paused":h&&!g?"Live":"C\
onnecting",y=Bo(o),S=r&&u(Y,{children:[u(ct,{tone:b==="Live"?"good":"plain",\
children:b}),u("button",{type:"button",onClick:()=>a(f?void 0:l),children:f?\
"Resume":"Pause"})]}),T=r?h?.records.at(-1)?.offset:void 0;return u("div",{c\
lass:y===void 0?"split":"split open",children:[y!==void 0&&u(Fu,{log:e,offse\
t:y}),u(Oe,{id:"records",title:r?"Newest records":"Records",tools:S,children\
:[u("div",{class:"toolbar",children:[u(kp,{}),u(wp,{log:e,page:h})]}),u(Ie,{\
of:p,what:"the records"}),u(Ut,{title:r?"Records, newest first":"Records, ol\
dest first",columns:bp,rows:r?h?.records.toReversed():h?.records,idOf:({offs\
et:M})=>M,chosenId:y,empty:r?"There are no records yet.":"There are no recor\
ds on this page.",hasFailed:g!==void 0})]}),u(Er,{text:T===void 0?"":\`Newes\
t offset: \${T}.\`,everyMs:2e4})]})}function wp(e){let{from:t="",key:n=""}=C\
e.value.query,{log:o,page:r}=e,l=r?.records[0]?.offset??Math.min(r?.next??0,\
o.endOffset),s=\`before:\${l}\`,a=r?.next??1/0;return u("nav",{class:"row","\
aria-label":"Pages of records",children:[n!==""&&u(Fe,{to:ce({key:"",from:""\
}),children:["Clear key ",J(n,30)]}),u(Fe,{to:t!=="earliest"&&ce({from:"earl\
iest"}),children:"Oldest"}),u(Fe,{to:n===""&&l>o.startOffset&&ce({from:s}),c\
hildren:"Older"}),u(Fe,{to:t!==""&&a<o.endOffset&&ce({from:a}),children:"New\
er"}),u(Fe,{to:t!==""&&ce({from:""}),children:"Follow"})]})}function vp(e,t)\
{if(e==="Key")return ce({key:t,from:"",record:""});if(e==="Offset"){let o=Bo\
(t);return o===void 0?void 0:ce({key:"",from:o,record:o})}let n=new Date(t);\
if(!Number.isNaN(n.getTime()))return ce({from:\`timestamp:\${n.toISOString()\
}\`,record:""})}function kp(){let[e,t]=Ne(Ce.value.query.key?"Key":"Offset")\
,[n,o]=Ne(!1),r=s=>{let a=vp(e,Wt(s,"place"));o(a===void 0),a!==void 0&&Pr(a\
)},l={name:"place","aria-label":e,"aria-invalid":n};return u("form",{class:"\
row",autocomplete:"off",onSubmit:s=>{s.preventDefault(),r(s.currentTarget)},\
children:[u("select",{"aria-label":"Jump to",value:e,onChange:s=>{t(s.curren\
tTarget.value),o(!1)},children:["Offset","Time","Key"].map(s=>u("option",{va\
lue:s,children:s}))}),e==="Time"?u("input",{...l,type:"datetime-local",step:\
1},e):u("input",{...l,type:"text",placeholder:e==="Key"?"order-7":"0"},e),u(\
"button",{type:"submit",children:"Go"}),n&&u("p",{class:"fault",role:"alert"\
,children:e==="Time"?"Enter a day and a time.":"An offset is a whole number \
from 0."})]})}function Wu({name:e}){let t=Ye(["logs",e]),n=Te(t,async(h,g)=>\
Nr([await h.json(t)],g)),o=el(e),r=n.problem?.code==="unknown-log",l=n.value\
?.logs[0],s=r?void 0:l,[,a,f]=/^(.+)~(\\d+)$/.exec(e)??[],p=Ce.value.query.a\
ppend!==void 0;return u(Y,{children:[u(kt,{title:e,above:[["Logs",je([])]],b\
eside:a&&u(ct,{children:["Partition ",f," of a Kafka topic"]}),children:s&&u\
("a",{class:"button primary",href:ce({append:p?"":1}),"aria-expanded":p,chil\
dren:"Append a record"})}),u(Ie,{of:r?{problem:n.problem}:n,what:"this log"}\
),u(tl,{reason:o}),p&&l&&u($u,{log:l,refusal:o}),s&&u(Sp,{log:s,refusal:o},s\
.id)]})}function Sp(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,l=T\
e(n,async h=>h.list("logs",n,"cursors")),s=nr(n),a=Ce.value.query.tab,f=["cu\
rsors","queues","settings"].find(h=>h===a)??"records",p=l.value?.length?Math\
.max(...l.value.map(h=>h.lag)):void 0;return u(Y,{children:[u(ut,{as:"tiles"\
,facts:[["Records/s",He(t.rate,yn)],["Records",W(r-o)],["Size",bn(t.bytes)],\
["Start offset",W(o)],["End offset",W(r)],["Largest lag",He(p,W)]]}),u(Dr,{c\
urrent:f,tabs:[["records","Records"],["cursors","Cursors",He(l.value?.length\
,W)],["queues","Queues",He(s.value?.length,W)],["settings","Settings"]]}),f=\
=="records"&&u(Iu,{log:t}),f==="cursors"&&u(ju,{...e,cursors:l}),f==="queues\
"&&u(bs,{queues:s}),f==="settings"&&u(xp,{log:t})]})}function xp({log:e}){le\
t{id:t,retentionMs:n,retentionBytes:o,keys:r}=e;return u(Oe,{title:"Settings\
",children:u("div",{class:"card-body",children:u(ut,{as:"list",facts:[["Rete\
ntion by age",n===0?"no limit":at(n)],["Retention by size",o===0?"no limit":\
bn(o)],["Index by key",r===!0?"on":"off"],["Id",t]]})})})}var zu=\`
--
\`;function qu(e){let t=e?.lastIndexOf(zu)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+zu.length)}}function Bu({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",l=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],s=o.findLast(f=>f.startsWit\
h("caused by ")),a=n.includes(l)?n:\`\${n} \${r}\`;return s===void 0||s.ends\
With(n)?a:\`\${a}, \${s}\`}var Pp=25,Gu={dead:{title:"Dead jobs",time:"Died"\
,run:"Retry",route:"retry"},delayed:{title:"Delayed jobs",time:"Due",run:"Ru\
n",route:"run"}};function Qu(e){let{queue:t,state:n}=e,{from:o}=Ce.value.que\
ry,r={id:t.id,from:o,limit:Pp},l=Ye(["logs",t.log,"queues",t.name,n],r),s=Te\
(l,async g=>Tr(await g.text(l))),{title:a,time:f}=Gu[n],p=[{title:"Offset",k\
ind:"tight",cell:({offset:g})=>u("a",{href:je(["logs",t.log],{from:g,record:\
g}),children:W(g)})},{title:"Key",cell:g=>u(or,{record:g})},{title:"Value an\
d last error",kind:"wide",cell:g=>u(Y,{children:[u(rr,{record:g}),g.error!=n\
ull&&u(Cp,{text:g.error})]})},{title:"Attempts",kind:"number",cell:({attempt\
:g=0})=>W(g)},{title:f,kind:"tight",cell:({diedAt:g,dueAt:b=""})=>u(Sn,{at:g\
??b})},{title:"Actions",kind:"actions",cell:({offset:g})=>u(Uu,{...e,offset:\
g})}],h=s.value?.next??void 0;return u(Oe,{id:"jobs",title:a,tools:t[n]>0&&u\
(Uu,{...e}),children:[u(Ie,{of:s,what:"the jobs"}),u(Ut,{title:a,columns:p,r\
ows:s.value?.records,hasFailed:s.problem!==void 0,idOf:({offset:g})=>g,empty\
:\`There are no \${o===void 0?"":"more "}\${n} jobs.\`}),(o!==void 0||h!==vo\
id 0)&&u("div",{class:"card-foot",children:[u(Fe,{to:o!==void 0&&ce({from:""\
}),children:"First"}),u(Fe,{to:h!==void 0&&ce({from:h}),children:"Next"})]})\
]})}function Uu({queue:e,state:t,refusal:n,offset:o}){let{run:r,route:l}=Gu[\
t],s=o===void 0,a=s?\`all \${t} jobs\`:\`job \${o}\`,f=["logs",e.log,"queues\
",e.name,t],p=async(y,S)=>{let T=await vo(Ye(S,{id:e.id,offsets:o}),{method:\
y});return tn(JSON.parse(await T.text()).count,"job")},h=s?\`The queue has \$\
{tn(e[t],\`\${t} job\`)}. \`:"",g=u("p",{children:[h,"Workers get them as so\
on as they are free."]}),b=u("p",{children:[h,"A dropped job never runs agai\
n. Its record stays in the log."]});return u(Y,{children:[u(Zn,{change:async\
()=>\`\${await p("POST",[...f,l])} will run now.\`,refusal:n,label:\`\${r} \$\
{a}\`,...s&&{question:{title:\`\${r} \${a}?\`,body:g,verb:r}},children:s?\`\$\
{r} all\`:r}),u(Zn,{change:async()=>\`Dropped \${await p("DELETE",f)}.\`,ref\
usal:n,label:\`Drop \${a}\`,question:{title:\`Drop \${a}?\`,body:b,verb:"Dro\
p"},isDangerous:!0,children:s?"Drop all":"Drop"})]})}function Cp({text:e}){l\
et t=Bu(qu(e));return u(Y,{children:[u("code",{class:"error",children:J(t)})\
,t!==e&&u("details",{children:[u("summary",{children:"Show the whole error"}\
),u("code",{class:"error",children:J(e)})]})]})}var Tp=[["Waiting","blue"],[\
"Active","green"],["Delayed","amber"],["Dead","red"]];function Mp(e,t){let n\
=t?.queue.id===e.id?t:void 0,o=Ze.wallNow(),{waiting:r,active:l,delayed:s,de\
ad:a,done:f}=e,p=Uo(f-(n?.queue.done??0),o-(n?.rates.at(-1)?.atMs??o));retur\
n{queue:e,jobs:Wn(n?.jobs,{atMs:o,values:[r,l,s,a]}),rates:Wn(n?.rates,{atMs\
:o,values:[p]})}}function Ku({log:e,name:t}){let n=Ye(["logs",e,"queues",t])\
,o=Te(n,async(h,g)=>Mp(await h.json(n),g)),r=el(e),l=o.problem?.code.startsW\
ith("unknown-")===!0,s=l?void 0:o.value,a=s?.queue,f=async()=>{let h=JSON.st\
ringify({id:a?.id,paused:!a?.paused});return await vo(n,{method:"PUT",body:h\
}),a?.paused?"The queue runs again.":"The queue is paused. Active jobs finis\
h."},p=[["Queues",je(["queues"])],[e,je(["logs",e],{tab:"queues"})]];return \
u(Y,{children:[u(kt,{title:t,above:p,beside:a&&u(kn,{of:Oo(a)}),children:a&&\
u(Zn,{change:f,refusal:r,children:a.paused?"Resume":"Pause"})}),u(Ie,{of:l?{\
problem:o.problem}:o,what:"this queue"}),u(tl,{reason:r}),s&&u(Rp,{...s,refu\
sal:r},a?.id)]})}function Rp(e){let{queue:t,refusal:n}=e,o=Ce.value.query.ta\
b,r=["delayed","workers","settings"].find(s=>s===o)??"dead",l=t.waiting===0?\
"\\u2013":at(t.oldestMs);return u(Y,{children:[u(ut,{as:"tiles",facts:[...ys\
([t]).slice(0,-1),["Oldest waiting",l]]}),u("div",{class:"pair",children:[u(\
Jn,{title:"Jobs",lines:Tp,points:e.jobs,format:yn}),u(Jn,{title:"Done",lines\
:[["Jobs/s","green"]],points:e.rates,format:yn})]}),u(Dr,{current:r,tabs:[["\
dead","Dead",W(t.dead)],["delayed","Delayed",W(t.delayed)],["workers","Worke\
rs",W(t.workers.length)],["settings","Settings"]]}),(r==="dead"||r==="delaye\
d")&&u(Qu,{queue:t,state:r,refusal:n}),r==="workers"&&u(Oe,{title:"Workers",\
children:u(Ut,{title:"Workers",columns:[{title:"Name",cell:({name:s})=>J(s)}\
,{title:"Active jobs",kind:"number",cell:({active:s})=>W(s)}],rows:t.workers\
.map((s,a)=>({...s,at:a})),idOf:({at:s})=>s,empty:"No worker is connected."}\
)}),r==="settings"&&u(Lp,{queue:t})]})}function Lp({queue:e}){return u(Oe,{t\
itle:"Settings",children:u("div",{class:"card-body",children:u(ut,{as:"list"\
,facts:[["Attempts",W(e.attempts)],["First backoff",at(e.backoffMs)],["Longe\
st backoff",at(e.backoffMsMax)],["Lease",at(e.leaseMs)],["Dead jobs stay",at\
(e.deadMs)],["Order",e.order==="key"?"by key":"none"],["Id",e.id]]})})})}fun\
ction Ju(e){let t=$e(null);return en(()=>{document.title=\`\${e.server}: Tok\
en needed \\xB7 proglog\`,t.current?.focus()},[e.server]),u("main",{class:"s\
ign-in",children:u("form",{class:"card card-body",autocomplete:"off",onSubmi\
t:n=>{n.preventDefault(),$i(Wt(n.currentTarget,"token").trim())},children:[u\
("img",{src:"dashboard/icon.svg",alt:"",width:"40",height:"40"}),u("h1",{chi\
ldren:[e.server," needs a token"]}),u("p",{class:"note",id:"token-note",chil\
dren:"A token is a secret from the cluster's access file. This page keeps it\
 until you close the tab."}),u("label",{children:["Token",u("input",{ref:t,n\
ame:"token",type:"password",autocomplete:"off",required:!0,"aria-invalid":e.\
isRefused,"aria-describedby":"token-fault token-note"})]}),e.isRefused&&u("p\
",{id:"token-fault",class:"fault",children:"The node doesn't accept this tok\
en."}),u("button",{type:"submit",class:"primary",children:"Continue"})]})})}\
var Ap=[["Logs",[],"M4 6h16M4 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4\
 9 4-9 4zM3 12.5l9 4 9-4M3 17l9 4 9-4"],["Cluster",["cluster"],"M4 4h16v7H4z\
M4 14h16v7H4zM8 7.5h.1M8 17.5h.1"]];function Np(){let{state:e,token:t}=Fn(an\
),n=Fn(wo);return e!=="open"?u(Ju,{server:n,isRefused:e==="refused"}):u(Op,{\
server:n,hasToken:t!==""})}function Op(e){let{path:t}=Fn(Ce),n=Te("cluster",\
async f=>f.json("cluster",{timeoutMs:5e3})),o=n.value&&Or(n.value),r=n.probl\
em!==void 0,l=$e(null),s=t.join("/"),a=$e(s);return Nt(()=>{let f=r?"No answ\
er":\`\${e.server}: \${o?.title??"Connecting"}\`;document.title=[f,...t.slic\
e(-1),"proglog"].join(" \\xB7 "),a.current!==s&&(a.current=s,l.current?.focu\
s(),scrollTo(0,0))}),u("div",{class:r?"frame stale":"frame",children:[u("but\
ton",{type:"button",class:"skip",onClick:()=>l.current?.focus(),children:"Sk\
ip to the content"}),u(Ep,{...e,cluster:n,verdict:o}),u("main",{ref:l,tabInd\
ex:-1,children:[r&&u(Vp,{cluster:n}),!r&&o&&o.tone!=="good"&&s!=="cluster"&&\
u("p",{class:\`notice \${o.tone}\`,children:[u("strong",{children:[o.title,"\
."]})," ",J(o.text)]}),u(Dp,{status:n.value})]}),u("footer",{children:["clus\
ter","metrics","readyz?verbose","openapi.json"].map(f=>u("a",{href:f,onClick\
:Lr,children:["/",f.replace("?verbose","")]}))}),u(Vu,{}),u(Er,{text:o&&!r?\`\
\${o.title}. \${o.text}\`:"",everyMs:4e3})]})}function Dp({status:e}){let{pa\
th:t}=Ce.value,[n,o,r,l]=t,s=Te("logs",async(a,f)=>Nr(await a.list("logs"),f\
),{hasRates:!0,isPaused:o!==void 0||n==="queues"});if(o===void 0){if(n===voi\
d 0||n==="logs")return u(Au,{logs:s});if(n==="queues")return u(Ru,{});if(n==\
="cluster")return u(Nu,{status:e,logs:s})}else if(n==="logs"){let a=t.join("\
/");if(r===void 0)return u(Wu,{name:o},a);if(r==="queues"&&l)return u(Ku,{lo\
g:o,name:l},a)}return u(kt,{title:"There is no such page",above:[["Logs",je(\
[])]]})}function Ep(e){let{path:t}=Ce.value,{problem:n,atMs:o}=e.cluster,r=t\
[2]??(t[0]==="logs"?void 0:t[0]),l=o===void 0?"No answer":\`As of \${wn(o)}\`\
;return u("header",{children:[u("a",{class:"brand",href:je([]),children:[u("\
img",{src:"dashboard/icon.svg",alt:"",width:"28",height:"28"})," proglog"]})\
,u("nav",{"aria-label":"Sections",children:Ap.map(([s,a,f])=>u("a",{href:je(\
a),"aria-current":a[0]===r?"page":void 0,children:[u("svg",{viewBox:"0 0 24 \
24","aria-hidden":"true",children:u("path",{d:f})}),s]}))}),u("div",{class:"\
server",children:[u("span",{id:"server",children:e.server}),u("span",{id:"he\
alth",children:n===void 0?u(ct,{tone:e.verdict?.tone??"plain",children:e.ver\
dict?\`Cluster: \${e.verdict.title}\`:"Connecting"}):u(ct,{tone:"bad",childr\
en:l})}),e.hasToken&&u("button",{type:"button",onClick:ji,children:"Forget t\
he token"})]})]})}function Vp({cluster:{atMs:e,problem:t}}){return u("div",{\
class:"notice bad banner",role:"alert",children:[u("p",{children:[u("strong"\
,{children:e===void 0?"No answer.":"Connection lost."})," ",J(t?.message??""\
,500)," The page keeps asking."," ",e!==void 0&&\`It shows data from \${wn(e\
)}.\`]}),u("button",{type:"button",onClick:zn,children:"Retry now"})]})}mi(u\
(Np,{}),document.getElementById("app")??document.body);
`,
};
