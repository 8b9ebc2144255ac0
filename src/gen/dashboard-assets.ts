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
var ue,ei,gc,gn,xl,wr,ti,gr,ni,Cl,Pl,_c,zo=Symbol.for("pv"),vr={},Sr=[],yc=/\
^m(i|n|o|s|text|space)$/,oi=Array.isArray,ri=Sr.slice,$n=Object.assign;funct\
ion En(e){e&&e.parentNode&&e.remove()}function _r(e,t,n,o,r){var l={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:zo,_\
_v:r||++ei,__i:-1,__u:0};return!r&&ue.vnode&&ue.vnode(l),l}function X(e){ret\
urn e.children}function yr(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion jn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&jn(e.__,e.__i+1)}function Zs(e){(8&e.__g||(e.__g|=8,gn.push(e),wr++))&&x\
l==ue.debounceRendering||((xl=ue.debounceRendering)||queueMicrotask)(li)}fun\
ction li(){try{for(var e,t,n,o,r,l,s,a=1;gn.length;)if(ue.__k&&ue.__k(),gn.l\
ength>a&&gn.sort(ti),e=gn.shift(),a=gn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,l=[],s=[],(n=$n({constructor:zo},t)).__v=t.__v+1,ue.vnode&&ue.vnod\
e(n),Tl(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,l,o||jn(t),32&t.__u,s),\
n.__v=t.__v,n.__.__k[n.__i]=n,ui(l,n,s),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(f){return f&&(n.__e\
=f.__e)})}finally{(wr=gn.length)&&(xl||queueMicrotask)(li)}}function si(e,t,\
n,o,r,l,s,a,f,p,h){var g,b,y,S,C,R,A,v=o.__k||Sr;for(oi(t)||(t=[t]),f=bc(n,t\
,v,f,R=t.length),g=0;g<R;g++)(y=n.__k[g])!=null&&(b=~y.__i&&v[y.__i]||vr,y._\
_i=g,A=Tl(e,y,b,r,l,s,a,f,p,h),S=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&Ml(b\
.ref,null,y,b),y.ref&&h.push(y.ref,y.__c||S,y)),C=C||S,!(4&y.__u)||y.__v&&f&\
&f==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&A!==void 0?f\
=A:S&&(f=S.nextSibling):f=ii(y,f,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=C,f}function bc(e,t,n,o,r){var l,s,a,f,p,h,g,b,y,S=n.length,\
C=S,R=0,A=0,v=e.__k=Array(r);for(l=0;l<r;l++)(s=t[l])!=null&&typeof s!="bool\
ean"&&typeof s!="function"?(typeof s!="object"||s.constructor===String?s=v[l\
]=_r(null,s):oi(s)?s=v[l]=_r(X,{children:s}):s.constructor===zo&&s.__b?s=v[l\
]=_r(s.type,s.props,s.key,s.ref,s.__v):v[l]=s,f=l+R,s.__=e,s.__b=e.__b+1,a=n\
ull,~(p=s.__i=wc(s,n,f,C))&&(C--,(a=n[p])&&(a.__u|=2)),a&&a.__v?(s.__u|=16,p\
==f-1?R--:p==f+1?R++:p!=f&&(p>f?R--:R++,A=1)):(~p||(r>S?R--:r<S&&R++),typeof\
 s.type!="function"&&(s.__u|=4))):v[l]=null;if(A){for(h=[],g=[],l=0;l<r;l++)\
if((s=v[l])&&16&s.__u){for(R=0,b=h.length;R<b;)h[y=R+b>>1]<s.__i?R=y+1:b=y;h\
[R]=s.__i,g[l]=R+1}for(R=h.length;l--;)g[l]&&(g[l]==R?R--:v[l].__u|=4)}if(C)\
for(l=0;l<S;l++)!(a=n[l])||2&a.__u||(a.__e==o&&(o=jn(a)),Rl(a,a));return o}f\
unction ii(e,t,n,o){var r,l,s,a,f;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(l=0;l<r.length;l++)(s=r[l])&&(s.__=e,t=ii(s,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=jn(e))&&!t.parentNode&&(t=null),a=e.__\
e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(a!=f&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function wc(e,t,n,o){var\
 r,l=e.key,s=e.type,a=t[n],f=a&&!(2&a.__u);if(a===null&&l==null||f&&l==a.key\
&&s==a.type)return n;if(o>(f?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&l==a.key&&s==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&l==a.key&&s==a.type)return r}return-1}function Xs(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function hr(e,t,n,o,r){var l,s;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||Xs(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||Xs(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(s=Pl[\
t]||(Pl[t]=vc(t)),(e.__a||(e.__a={}))[t]=Cl,l=t!=(t=t.replace(ni,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,s,l):e.removeE\
ventListener(t,s,l));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function vc(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[gr]==null)t[gr]=Cl++;else if(t[gr]<thi\
s.__a[e])return;return n(ue.event?ue.event(t):t)}}}function Tl(e,t,n,o,r,l,s\
,a,f,p){var h,g,b,y,S,C,R,A,v,L,x,K,E,Y,q,ee,W,M,B=t.type;if(t.constructor!=\
=zo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,g=l=[],h.node\
Type==8?a=br(h,l):l.push(h),a=l[0]||a),(h=ue.__b)&&h(t);e:if(typeof B=="func\
tion"){b=s.length;try{if(A=t.props,v=(h=B.prototype)&&h.render,L=(h=B.contex\
tType)&&o[h.__c],x=h?L?L.props.value:h.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y._\
_g|=1)):(v?t.__c=y=new B(A,x):(t.__c=y=new yr(A,x),y.constructor=B,y.render=\
kc),L&&L.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),v&\
&(y.__s||(y.__s=y.state),B.getDerivedStateFromProps&&(y.__s==y.state&&(y.__s\
=$n({},y.__s)),$n(y.__s,B.getDerivedStateFromProps(A,y.__s)))),S=y.props,C=y\
.state,y.__v=t,n.__c){if(A!==S&&v&&!B.getDerivedStateFromProps&&y.componentW\
illReceiveProps&&y.componentWillReceiveProps(A,x),t.__v==n.__v&&!(8&y.__g)||\
!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(A,y.__s,x)===!1\
){t.__v!=n.__v&&(y.props=A,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k,\
t.__k.some(function(O){O&&(O.__=t)}),Sr.push.apply(y.__h,y.__k),y.__k=[],y._\
_h.length&&s.push(y),a=jn(n);break e}y.componentWillUpdate&&y.componentWillU\
pdate(A,y.__s,x),v&&y.componentDidUpdate&&y.__h.push(function(){y.componentD\
idUpdate(S,C,R)})}else v&&!B.getDerivedStateFromProps&&y.componentWillMount&\
&y.componentWillMount(),v&&y.componentDidMount&&y.__h.push(y.componentDidMou\
nt);y.context=x,y.props=A,y.__P=e,y.__g&=-5,K=ue.__r,E=v?1:25;do y.__g&=-9,K\
&&K(t),h=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--E);v&&(S\
r.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=$n({\
},o,y.getChildContext())),v&&n.__c&&y.getSnapshotBeforeUpdate&&(R=y.getSnaps\
hotBeforeUpdate(S,C)),Y=h&&h.type===X&&h.key==null?h.props.children:h,A.__P&\
&(h=a,r=(e=A.__P).namespaceURI,f=l=null,n.props&&n.props.__P!=e&&(n.__k.some\
(function(O){O&&Rl(O,O)}),n.__k=null),a=n.__k&&jn(n,0)),a=si(e,Y,t,n,o,r,l,s\
,a,f,p),A.__P&&(t.__e=null,a=h),t.__u&=-161,g&&g.some(En),y.__h.length&&s.pu\
sh(y),1&y.__g&&(y.__g&=-4)}catch(O){if(s.length=b,t.__v=null,f||l)if(O&&O.th\
en){if(t.__u|=128|f,l){for(~(W=l.indexOf(a||void 0))||(W=l.length);(M=l[W-1]\
)&&M.nodeType==8;)W--;for(;W<l.length;W++)if(M=l[W])if(l[W]=null,q){if(M==ee\
)break}else{if(M.nodeType!=8)break;M.data.startsWith("$s")&&(ee=br(q=M))}}if\
(!q){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;q=a}(h=br(q=t.__c\
.__z||(t.__c.__z=q)))?(t.__e=q,a=h):t.__e=a,a=a&&a.nextSibling}else l&&l.som\
e(En);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(G){G&&(G\
.__=t)}),O&&O.then||ai(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),ue.__e(O,t,\
n)}}else a=t.__e=Sc(n.__e,t,n,o,r,l,s,f,p,e);return(h=ue.diffed)&&h(t),a}fun\
ction br(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.n\
extSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.data\
.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function ai(e){e&&(e.__c&&(e\
.__c.__g|=4),e.__k&&e.__k.some(ai))}function ui(e,t,n){for(var o=0;o<n.lengt\
h;)Ml(n[o++],n[o++],n[o++]);ue.__c&&ue.__c(t,e),e.some(function(r){try{e=r._\
_h,r.__h=[],e.some(function(l){l.call(r)})}catch(l){ue.__e(l,r.__v)}})}funct\
ion Sc(e,t,n,o,r,l,s,a,f,p){var h,g,b,y,S,C,R,A,v=n.props||vr,L=t.props,x=t.\
type;if(x=="svg"?r="http://www.w3.org/2000/svg":x=="math"?r="http://www.w3.o\
rg/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),l){for(h=0;h<l.le\
ngth;h++)if((S=l[h])&&(x?S.localName==x:S.nodeType==3)){e=S,l[h]=null;break}\
}if(!e){if(A=p.ownerDocument||document,!x)return A.createTextNode(L);e=A.cre\
ateElementNS(r,x,L.is?L:p),a&&(ue.__m&&ue.__m(t,l),a=!1),l=null}if(x){if(p=x\
=="template"&&e.content||e,l=x=="textarea"&&L.defaultValue!=null?null:l&&ri.\
call(p.childNodes),!a&&l)for(v={},h=0;h<e.attributes.length;h++)v[(S=e.attri\
butes[h]).name]=S.value;for(h in v)S=v[h],h=="dangerouslySetInnerHTML"?b=S:h\
=="children"||h in L||h=="value"&&"defaultValue"in L||h=="checked"&&"default\
Checked"in L||hr(e,h,null,S,r);for(h in L)S=L[h],h=="children"?y=S:h=="dange\
rouslySetInnerHTML"?g=S:h=="value"?C=S:h=="checked"?R=S:a&&typeof S!="functi\
on"||v[h]===S||hr(e,h,S,v[h],r);g?(a||b&&(g.__html==b.__html||g.__html==e.in\
nerHTML)||(e.innerHTML=g.__html),t.__k=[]):(b&&(e.textContent=""),(x=="forei\
gnObject"||r=="http://www.w3.org/1998/Math/MathML"&&yc.test(x))&&(r="http://\
www.w3.org/1999/xhtml"),si(p,y,t,n,o,r,l,s,l?l[0]:n.__k&&jn(n,0),a,f),l&&l.s\
ome(En)),a&&x!="textarea"||(h="value",x=="progress"&&C==null?e.removeAttribu\
te(h):C==null||C===e[h]&&(x!="progress"||C)||hr(e,h,C,v[h],r),h="checked",R!\
=null&&R!=e[h]&&hr(e,h,R,v[h],r))}else v===L||a&&e.data==L||(e.data=L);retur\
n e}function Ml(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o.__\
c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.curren\
t=t}catch(r){ue.__e(r,n)}}function Rl(e,t,n){var o,r,l,s;if(ue.unmount&&ue.u\
nmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Ml(o,null,t,e),o=e.__c){i\
f(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){ue.__e(a,t)}o\
.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Rl(o[s],t,typeof e.t\
ype!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=br(o,l=[]))&&\
(o==e.__e&&l.some(En),En(r),En(o)),En(e.__e)),e.__e=e.__c=e.__=null}function\
 kc(e,t,n){return this.constructor(e,n)}function ci(e,t){var n,o,r,l;ue.__&&\
ue.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k\
,t.__k=_r(X,{children:[e]}),r=[],l=[],Tl(t,t.__k,o||vr,vr,t.namespaceURI,o?n\
ull:t.firstChild?ri.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,l),ui(r\
,t.__k,l),t.__k.props.children=null}ue={__e:function(e,t,n,o){for(var r,l,s;\
t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((s=(l=r.constru\
ctor)&&l.getDerivedStateFromError)&&r.setState(l.getDerivedStateFromError(e)\
),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),s=1),s&&8&r.__g)return \
void(r.__g|=2)}catch(a){e=a}}throw wr=0,e}},ei=0,gc=function(e){return e!=nu\
ll&&e.constructor===zo},yr.prototype.setState=function(e,t){var n=this.__s;n\
&&n!=this.state||(n=this.__s=$n({},this.state)),typeof e=="function"&&(e=e($\
n({},n),this.props)),e&&($n(n,e),this.__v&&(t&&this.__k.push(t),Zs(this)))},\
yr.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push\
(e),Zs(this))},yr.prototype.render=X,gn=[],wr=0,ti=function(e,t){return e.__\
v.__b-t.__v.__b},gr=Symbol(),ni=/(PointerCapture)$|Capture$/i,Cl=0,Pl={},_c=\
0;var yi,ht,fi,Ll=Object.is,kr=0,bi=[],xr=[],Qe=ue,di=Qe.__r,pi=Qe.diffed,mi\
=Qe.__c,hi=Qe.unmount;function Bo(e){var t=yi++;Qe.__h&&Qe.__h(ht,t,kr||e),k\
r=0;var n=ht.__H||(ht.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}funct\
ion Ee(e){return kr=1,xc(Si,e)}function xc(e,t,n){var o,r=Bo(2);return r.t=e\
,r.__c||(r.__=[n?n(t):Si(void 0,t),function(l){var s=(r.__N||r.__)[0],a=r.t(\
s,l);Ll(s,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=ht,ht.__f||(ht.\
__f=!0,ht.shouldComponentUpdate=(o=ht.shouldComponentUpdate,function(l,s,a){\
var f=this.__H;if(!f)return!0;var p=!1,h=this.props!=l;if(f.__.some(function\
(b){b.__N&&(p=!0,Ll(b.__[0],b.__N[0])||(h=!0))}),o){var g=o.call(this,l,s,a)\
;return p?g||h:g}return!p||h}))),r.__}function At(e,t){var n=Bo(3);!Qe.__s&&\
Nl(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,ht.__H.__h.push(n))}function _n(e,t){var\
 n=Bo(4);!Qe.__s&&Nl(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,ht.__h.push(n))}functi\
on $e(e){return kr=5,Hn(function(){return{current:e}},[])}function Hn(e,t){v\
ar n=Bo(7);return Nl(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function wi(){for(var\
 e=Bo(11),t=ht.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o\
&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function vi(e){for(var t,n=[],o=\
function(){try{qo(t)}catch(r){e?Qe.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=funct\
ion(){throw r},n.push(t))}};t=xr.shift();)o();xr=n}function Pc(){var e;do fo\
r(vi(1);e=bi.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(qo),t.__h.some\
(Al),t.__h=[]}catch(n){t.__h=[],Qe.__e(n,e.__v)}}while(xr.length)}Qe.__k=vi,\
Qe.__r=function(e){di&&di(e);var t=e.__c,n=t.__H;n&&(ht==t?t.__h=[]:(n.__h.s\
ome(qo),n.__h.some(Al)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o\
.u=o.__N=void 0})),ht=t,yi=0},Qe.diffed=function(e){pi&&pi(e);var t=e.__c;t&\
&t.__H&&(t.__H.__h.length&&_i(bi.push(t)),t.__H.__.some(function(n){n.u&&(n.\
__H=n.u)})),ht=null},Qe.__c=function(e,t){t.some(function(n){try{n.__h.some(\
qo),n.__h=n.__h.filter(function(o){return!o.__||Al(o)})}catch(o){n.__h=[func\
tion(){throw o}]}}),mi&&mi(e,t)},Qe.unmount=function(e){hi&&hi(e);var t,n,o=\
e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void \
0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,_i(xr.push(\
r))}else qo(r)}catch(l){t=l}}),o.__H=void 0,t&&Qe.__e(t,o.__v))};var gi=type\
of requestAnimationFrame=="function";function Cc(e){var t=function(){clearTi\
meout(n),gi&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=gi&\
&requestAnimationFrame(t)}function _i(e){e!=1&&fi==Qe.requestAnimationFrame|\
|((fi=Qe.requestAnimationFrame)||Cc)(Pc)}function qo(e){var t=e.__c;typeof t\
=="function"&&(e.__c=void 0,t())}function Al(e){e.__c=e.__()}function Nl(e,t\
){return!e||e.length!=t.length||t.some(function(n,o){return!Ll(n,e[o])})}fun\
ction Si(e,t){return typeof t=="function"?t(e):t}var Nt=class{#e;#t=new Set;\
constructor(t){this.#e=t}get value(){return this.#e}set(t){this.#e=t;for(let\
 n of this.#t)n()}listen(t){return this.#t.add(t),()=>this.#t.delete(t)}};fu\
nction Fn(e){let[,t]=Ee({});return _n(()=>e.listen(()=>t({})),[e]),e.value}v\
ar Ce=new Nt(Ol());addEventListener("hashchange",()=>Ce.set(Ol()));function \
Ol(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)$/s.exec(location.hash)??[];return{p\
ath:e.split("/").filter(o=>o!=="").map(Tc),query:Object.fromEntries(new URLS\
earchParams(t))}}function Tc(e){try{return decodeURIComponent(e)}catch{retur\
n e}}function Ye(e,t={}){let n=Object.entries(t).filter(([,o])=>o!==void 0&&\
o!=="").map(([o,r])=>\`\${o}=\${encodeURIComponent(r??"")}\`);return e.map(e\
ncodeURIComponent).join("/")+(n.length?\`?\${n.join("&")}\`:"")}function je(\
e,t={}){return\`#/\${Ye(e,t)}\`}function ce(e){let{path:t,query:n}=Ce.value;\
return je(t,{...n,...e})}function Pr(e,t="push"){history[\`\${t}State\`](nul\
l,"",e),Ce.set(Ol())}var Mc=new Intl.NumberFormat("en",{maximumFractionDigit\
s:0});function z(e){return Mc.format(e).replaceAll(",","\\u202F")}function X\
t(e,t){return\`\${z(e)} \${t}\${e===1?"":"s"}\`}function yn(e){return e>=1e6\
?\`\${sn(e/1e6)}M\`:e>=1e4?\`\${sn(e/1e3)}k\`:sn(e)}function sn(e){return e>\
=100?z(e):String(Number(e.toFixed(1)))}function bn(e){let t=["B","KiB","MiB"\
,"GiB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\
\${sn(e/1024**n)} \${t[n]??""}\`}function at(e){if(e>0&&e<1)return\`\${sn(e*\
1e3)} \\xB5s\`;if(e<1e3)return\`\${sn(e)} ms\`;let t=e/1e3;return t<120?\`\$\
{sn(t)} s\`:t<7200?\`\${z(t/60)} min\`:t<172800?\`\${sn(t/3600)} h\`:\`\${sn\
(t/86400)} days\`}function He(e,t){return e==null?"\\u2013":t(e)}var ki=e=>S\
tring(e).padStart(2,"0");function wn(e){let t=new Date(e);return[t.getHours(\
),t.getMinutes(),t.getSeconds()].map(ki).join(":")}function Cr(e){let t=new \
Date(e);return Number.isNaN(t.getTime())?\`\${e} ms since 1970\`:\`\${[t.get\
FullYear(),t.getMonth()+1,t.getDate()].map(ki).join("-")} \${wn(e)}.\${Strin\
g(t.getMilliseconds()).padStart(3,"0")}\`}function Uo(e){let t=e.replace(/\\\
s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t))?Number(t):vo\
id 0}var Ze={now:()=>performance.now(),wallNow:()=>Date.now(),setTimer(e,t){\
let n=setTimeout(t,e);return{cancel:()=>{clearTimeout(n)}}},defer(e){setTime\
out(e,0)}},xi={next:()=>Math.random(),uuid(){let e=crypto.getRandomValues(ne\
w Uint8Array(16)),t=[...e].map(a=>a.toString(16).padStart(2,"0")).join(""),n\
=(e[8]??0)&63|128,[o,r,l]=[t.slice(0,8),t.slice(8,12),t.slice(13,16)],s=n.to\
String(16)+t.slice(18,20);return\`\${o}-\${r}-4\${l}-\${s}-\${t.slice(20)}\`\
}};var Pi=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:,]|[^\\s{}[\\]:,"]+/g;func\
tion Ci(e){return Ti(JSON.parse(e),Mi(e,1)[0])}function Tr(e){let{messages:t\
,jobs:n,...o}=JSON.parse(e),r=Mi(e,3);return{...o,records:(t??n??[]).map((l,\
s)=>Ti(l,r[s]))}}function Ti(e,t=""){let{message:n,isNull:o,encoding:r}=e;re\
turn o===!0?{...e,message:"",form:"null"}:typeof n!="string"||e.json?{...e,m\
essage:t,form:"JSON"}:{...e,message:n,form:r==="base64"?"bytes":"text"}}func\
tion Mi(e,t){let n=[],[o,r,l]=[0,-1,""];for(let{0:s,index:a}of e.matchAll(Pi\
))o===t&&s===":"&&l==='"message"'&&(r=a+1),o===t&&r>=0&&(s===","||s==="}")&&\
(n.push(e.slice(r,a)),r=-1),o+=Dl(s),l=s;return n}function Dl(e){return e===\
"{"||e==="["?1:e==="}"||e==="]"?-1:0}function Ri(e){try{JSON.parse(e)}catch{\
return}let t=e.match(Pi)??[],n=0;return t.map((o,r)=>{let l=Dl(o);n+=l;let s\
=Dl(t[r+l]??"")===-l,a=l!==0&&s?"":\`
\${"  ".repeat(Math.min(n,16))}\`;return l<0?{kind:"plain",text:a+o}:l>0||o=\
==","?{kind:"plain",text:o+a}:o===":"?{kind:"plain",text:": "}:o.startsWith(\
'"')?{kind:t[r+1]===":"?"name":"string",text:o}:{kind:"literal",text:o}})}fu\
nction Li(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${Ai(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function Ai(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Ni(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return Ai(o)+(n.length>t?" \\u2026":"")}var Rc=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function J(e,t=1/0){return e.slice(0,t\
).replace(Rc,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var Mr="prog\
log-token",vn=new Nt({token:Rr(e=>e.getItem(Mr))??"",state:"open"}),wo=new N\
t(""),en=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function In(e){return e instanceof en?e:n\
ew en({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function Rr(e){try{return e(sessionStorage)}catch{return}}function Oi(e){vn\
.set({token:e,state:"open"})}function Di(){Rr(e=>e.removeItem(Mr)),location.\
reload()}async function Ft(e,t={}){let{token:n,state:o}=vn.value;if(o!=="ope\
n")throw new en;let{timeoutMs:r=15e3,...l}=t,s=new Headers(l.headers);l.body\
!==void 0&&s.set("Content-Type","application/json"),n!==""&&s.set("Authoriza\
tion",\`Bearer \${encodeURI(n)}\`);let a=new AbortController,f=()=>a.abort()\
,p=Ze.setTimer(r,f);l.signal?.addEventListener("abort",f);try{let h={cache:"\
no-store",redirect:"error",signal:a.signal},g=await fetch(e,{...l,...h,heade\
rs:s});if(n===vn.value.token&&Lc(g,n),g.ok)return await g.blob();throw new e\
n(await g.json())}catch(h){throw h instanceof en?h:new en}finally{p.cancel()\
,l.signal?.removeEventListener("abort",f)}}function Lc({status:e,ok:t,header\
s:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==wo.value&&wo.set(r),t&&o\
!==""&&Rr(l=>l.setItem(Mr,o)),!(e!==401||vn.value.state!=="open")&&(Rr(l=>l.\
removeItem(Mr)),vn.set({token:"",state:o===""?"asking":"refused"}))}function\
 Lr(e){vn.value.token===""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefa\
ult(),Ft(e.currentTarget.href).catch(t=>new Blob([In(t).message],{type:"text\
/plain"})).then(t=>location.assign(URL.createObjectURL(t))))}function Wn(e=[\
],t){let{atMs:n,values:o}=t,l=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o\
.map(()=>null)}]:[];return[...e.filter(s=>s.atMs>=n-3e5),...l,t]}function Go\
(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function Vi(e){let t=[],n=[];fo\
r(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Ei(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((h,g)=>h-(e.counts[g]??0)),r=o.at(-1)??0;if(r<=0||o.some(h=>h<0))return nu\
ll;let l=r*n,s=o.findIndex(h=>h>=l),a=t.bounds[s-1]??0,f=t.bounds[s]??1/0;if\
(f===1/0)return a;let p=o[s-1]??0;return a+(f-a)*(l-p)/((o[s]??0)-p)}functio\
n $i(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function ji(e,t){let n=new Map;for(let \
r of e){let l=Math.floor(r.atMs/t)*t;n.set(l,[...n.get(l)??[],r])}let o=(r,l\
)=>{let s=r.flatMap(({values:a})=>a[l]??[]);return s.length===0?null:tn(s,a=\
>a)/s.length};return Array.from(n,([r,l])=>({atMs:r,values:(l[0]?.values??[]\
).map((s,a)=>o(l,a))})).reverse()}function tn(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var vo=100;function Ar(e,t){let n=Ze.wallNow(),o=n-(t?.points.at(-1)\
?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:f})=>[a,f])),l=e.map(a=>{l\
et f=Go(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:f}}),s=Go(0,o)===nu\
ll?null:tn(l,({rate:a})=>a??0);return{logs:l,points:Wn(t?.points,{atMs:n,val\
ues:[s]})}}function Vl({name:e,id:t},n){return Ye(["logs",e,"data"],{id:t,..\
.n,consistency:"local"})}async function Ko(e,t,n){return Tr(await e.text(Vl(\
t,n)))}function Hi(e,t){let n=t===""?{from:-vo}:{key:t,last:vo};return async\
(o,r)=>{if(r?.next==null)return Ko(o,e,n);let l={from:r.next,key:t,limit:vo}\
,s=await Ko(o,e,l).catch(p=>{if(!(p instanceof en&&p.code==="offset-trimmed"\
))throw p}),a=(s?.endOffset??0)-(s?.next??0),f=a>=vo||a>0&&s?.records.length\
===vo;return s===void 0||f?Ko(o,e,n):{...s,records:[...r.records,...s.record\
s].slice(-vo)}}}var Ac=60,Nc=1e4,Oc=2e4,Fi=new Nt(void 0);document.addEventL\
istener("visibilitychange",()=>{document.hidden||zn()});function zn(){Fi.set\
(void 0)}var El=class{bytes=0;#e;constructor(t){this.#e=t}async blob(t,n={})\
{let o=await Ft(t,{...n,signal:this.#e});return this.bytes+=o.size,o}async t\
ext(t,n){return(await this.blob(t,n)).text()}async json(t,n){return JSON.par\
se(await this.text(t,n))}async list(...t){let n=[],o;do{let r=await this.jso\
n(Ye(t,{after:o}));n.push(...r[t.at(-1)??""]??[]),o=r.next??void 0}while(o!=\
=void 0);return n}};function Te(e,t,n={}){let[,o]=Ee({}),r=$e({key:e,polled:\
{}});r.current.key!==e&&(r.current={key:e,polled:{}});let l=r.current;return\
 At(()=>{if(n.isPaused!==!0)return Dc(t,n,l.polled,s=>{l.polled=s,o({})})},[\
l,n.isPaused]),l.polled}function Dc(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight\
:o=1,hasRates:r=!1},l,s){let a,f,[p,h]=[0,0],g=()=>{a?.cancel(),f?.abort()},\
b=async()=>{g();let{signal:S}=f=new AbortController,C=new El(S),R=await e(C,\
l.value).then(K=>({value:K,atMs:Ze.wallNow()}),K=>({...l,problem:In(K)}));if\
(S.aborted)return;s(l=R),p=R.problem===void 0?0:p+1,h+=1;let A=Math.min(n,o*\
C.bytes/Ac),v=r&&h===1?0:A,L=p>0?Math.min(Nc,500*2**p):t,x=Math.max(L,v,docu\
ment.hidden?Oc:0);x<1/0&&(a=Ze.setTimer(x,()=>{b()}))};b();let y=Fi.listen((\
)=>{b()});return()=>{y(),g()}}function Nr(e){let{leader:t,members:n,node:o,q\
uorum:r,readOnly:l}=e,s=n.filter(({alive:h})=>!h);if(t===null)return{tone:"b\
ad",title:r?"No leader":"No leader, no quorum",text:"Writes are refused unti\
l a leader is elected. Reads from this node still work."};if(!r)return{tone:\
"bad",title:"No quorum",text:"Too few voters can be reached. Writes are refu\
sed, and reads still work."};if(l)return{tone:"bad",title:"Read-only",text:\`\
\${t.name} leads, but refuses writes because its disk is almost full.\`};if(\
e.source==="local"&&t.id!==o.id)return{tone:"warn",title:"The leader doesn't\
 answer",text:\`\${o.name} gets no answer from \${t.name}, and shows only it\
s own view.\`};let a=\`\${t.name} leads\`;if(s.length>0){let h=s.map(({name:\
b})=>b).join(", "),g=\`\${a}. The others form a quorum, but these can't be r\
eached: \${h}.\`;return{tone:"warn",title:\`\${s.length} of \${n.length} unr\
eachable\`,text:g}}let f=\`, and all \${n.length} members are reachable\`;re\
turn{tone:"good",title:"Healthy",text:\`\${a}\${n.length===1?" and is the on\
ly member":f}.\`}}function Ii(e,t){return/^(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A\
-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t.protocol}//\${e}/#/cluster\`:vo\
id 0}var Vc=Symbol.for("pv"),Ec=0;function u(e,t,n,o,r,l){t||(t={});var s,a,\
f=t;if("ref"in f&&typeof e!="function")for(a in f={},t)a=="ref"?s=t[a]:f[a]=\
t[a];var p={type:e,props:f,key:n,ref:s,__k:null,__:null,__b:0,__e:null,__c:n\
ull,constructor:Vc,__v:--Ec,__i:-1,__u:0};return(r||l)&&(p.__source=r,p.__se\
lf=l),ue.vnode&&ue.vnode(p),p}function vt(e){return u("div",{class:"heading"\
,children:[u("div",{children:[e.above&&u("nav",{class:"crumbs","aria-label":\
"Breadcrumb",children:e.above.map(([t,n])=>u("a",{href:n,children:J(t)}))}),\
u("div",{class:"row",children:[u("h1",{children:J(e.title)}),e.beside]})]}),\
u("div",{class:"row",children:e.children})]})}function Ne(e){let t=wi();retu\
rn u("section",{class:"card",id:e.id,"aria-labelledby":t,children:[u("div",{\
class:"card-head",children:[u("h2",{id:t,children:e.title}),e.tools&&u("div"\
,{class:"row",children:e.tools})]}),e.children]})}function ut(e){return u("d\
l",{class:e.as,children:e.facts.map(([t,n,o])=>u("div",{children:[u("dt",{ch\
ildren:t}),u("dd",{class:o||void 0,children:n})]}))})}function ct({tone:e="p\
lain",children:t}){return u("span",{class:\`chip \${e}\`,children:t})}functi\
on Sn({of:e}){let t=e.length>0?e:[{tone:"good",text:"OK"}];return u("span",{\
class:"chips",children:t.map(({tone:n,text:o})=>u(ct,{tone:n,children:o}))})\
}function Or(e){let t={from:"",key:"",record:"",as:"",page:"",sort:"",search\
:""};return u("nav",{class:"tabs","aria-label":"Parts of this page",children\
:e.tabs.map(([n,o,r],l)=>u("a",{href:ce({...t,tab:l===0?"":n}),"aria-current\
":n===e.current?"page":void 0,children:[o," ",r!==void 0&&u("span",{class:"c\
ount",children:r})]}))})}function Fe({to:e,children:t}){return e===!1?u("a",\
{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",children:t}):u\
("a",{class:"button",href:e,children:t})}function Ie(e){let{problem:t,value:\
n}=e.of;return t===void 0||t.code==="no-answer"&&n!==void 0?null:u("p",{clas\
s:"notice warn",role:"status",children:[u("strong",{children:["Can't ",n===v\
oid 0?"show":"update"," ",e.what,"."]})," ",J(t.message,500)]})}function kn(\
{at:e}){return u("time",{dateTime:e,title:e,children:Cr(Date.parse(e))})}fun\
ction Dr(e){let[t,n]=Ee(""),o=$e(-1/0);return At(()=>{let r=Math.max(0,o.cur\
rent+e.everyMs-Ze.now()),l=Ze.setTimer(r,()=>{e.text!==""&&(o.current=Ze.now\
()),n(e.text)});return()=>l.cancel()},[e.text]),u("p",{class:"hidden","aria-\
live":"polite",children:t})}function It(e,t){let n=new FormData(e).get(t);re\
turn typeof n=="string"?n:""}var $c="uplot",jc="u-hz",Hc="u-vt",Fc="u-title"\
,Ic="u-wrap",Wc="u-under",zc="u-over",qc="u-axis",Un="u-off",Bc="u-select",U\
c="u-cursor-x",Gc="u-cursor-y",Kc="u-cursor-pt",Jc="u-legend",Qc="u-live",Yc\
="u-inline",Zc="u-series",Xc="u-marker",Wi="u-label",ef="u-value",Qo="width"\
,Yo="height";var zi="bottom",So="left",$l="right",es="#000",qi=es+"0",jl="mo\
usemove",Bi="mousedown",Hl="mouseup",Ui="mouseenter",Gi="mouseleave",Ki="dbl\
click",tf="resize",nf="scroll",Ji="change",Hr="dppxchange",ts="--",Ro=typeof\
 window<"u",ql=Ro?document:null,xo=Ro?window:null,of=Ro?navigator:null,fe,Vr\
;function Bl(){let e=devicePixelRatio;fe!=e&&(fe=e,Vr&&Gl(Ji,Vr,Bl),Vr=match\
Media(\`(min-resolution: \${fe-.001}dppx) and (max-resolution: \${fe+.001}dp\
px)\`),Gn(Ji,Vr,Bl),xo.dispatchEvent(new CustomEvent(Hr)))}function St(e,t){\
if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Ul(e,t){let\
 n=e.classList;n.contains(t)&&n.remove(t)}function Se(e,t,n){e.style[t]=n+"p\
x"}function Wt(e,t,n,o){let r=ql.createElement(e);return t!=null&&St(r,t),n?\
.insertBefore(r,o),r}function Ot(e,t){return Wt("div",e,t)}var Qi=new WeakMa\
p;function nn(e,t,n,o,r){let l="translate("+t+"px,"+n+"px)",s=Qi.get(e);l!=s\
&&(e.style.transform=l,Qi.set(e,l),t<0||n<0||t>o||n>r?St(e,Un):Ul(e,Un))}var\
 Yi=new WeakMap;function Zi(e,t,n){let o=t+n,r=Yi.get(e);o!=r&&(Yi.set(e,o),\
e.style.background=t,e.style.borderColor=n)}var Xi=new WeakMap;function ea(e\
,t,n,o){let r=t+""+n,l=Xi.get(e);r!=l&&(Xi.set(e,r),e.style.height=n+"px",e.\
style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2\
+"px":0)}var ns={passive:!0},rf={...ns,capture:!0};function Gn(e,t,n,o){t.ad\
dEventListener(e,n,o?rf:ns)}function Gl(e,t,n,o){t.removeEventListener(e,n,n\
s)}Ro&&Bl();function zt(e,t,n,o){let r;n=n||0,o=o||t.length-1;let l=o<=21474\
83647;for(;o-n>1;)r=l?n+o>>1:kt((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]-\
e?n:o}function Ma(e){return(n,o,r)=>{let l=-1,s=-1;for(let a=o;a<=r;a++)if(e\
(n[a])){l=a;break}for(let a=r;a>=o;a--)if(e(n[a])){s=a;break}return[l,s]}}va\
r Ra=e=>e!=null,La=e=>e!=null&&e>0,Wr=Ma(Ra),lf=Ma(La);function sf(e,t,n,o=0\
,r=!1){let l=r?lf:Wr,s=r?La:Ra;[t,n]=l(e,t,n);let a=e[t],f=e[t];if(t>-1)if(o\
==1)a=e[t],f=e[n];else if(o==-1)a=e[n],f=e[t];else for(let p=t;p<=n;p++){let\
 h=e[p];s(h)&&(h<a?a=h:h>f&&(f=h))}return[a??ge,f??-ge]}function zr(e,t,n,o)\
{let r=oa(e),l=oa(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let s=n==10?an:Aa\
,a=r==1?kt:Dt,f=l==1?Dt:kt,p=a(s(ze(e))),h=f(s(ze(t))),g=Po(n,p),b=Po(n,h);r\
eturn n==10&&(p<0&&(g=_e(g,-p)),h<0&&(b=_e(b,-h))),o||n==2?(e=g*r,t=b*l):(e=\
Va(e,g),t=qr(t,b)),[e,t]}function os(e,t,n,o){let r=zr(e,t,n,o);return e==0&\
&(r[0]=0),t==0&&(r[1]=0),r}var rs=.1,ta={mode:3,pad:rs},Xo={pad:0,soft:null,\
mode:0},af={min:Xo,max:Xo};function Fr(e,t,n,o){return Br(n)?na(e,t,n):(Xo.p\
ad=n,Xo.soft=o?0:null,Xo.mode=o?3:0,na(e,t,af))}function ie(e,t){return e??t\
}function uf(e,t,n){for(t=ie(t,0),n=ie(n,e.length-1);t<=n;){if(e[t]!=null)re\
turn!0;t++}return!1}function na(e,t,n){let o=n.min,r=n.max,l=ie(o.pad,0),s=i\
e(r.pad,0),a=ie(o.hard,-ge),f=ie(r.hard,ge),p=ie(o.soft,ge),h=ie(r.soft,-ge)\
,g=ie(o.mode,0),b=ie(r.mode,0),y=t-e,S=an(y),C=ft(ze(e),ze(t)),R=an(C),A=ze(\
R-S);(y<1e-24||A>10)&&(y=0,(e==0||t==0)&&(y=1e-24,g==2&&p!=ge&&(l=0),b==2&&h\
!=-ge&&(s=0)));let v=y||C||1e3,L=an(v),x=Po(10,kt(L)),K=v*(y==0?e==0?.1:1:l)\
,E=_e(Va(e-K,x/10),24),Y=e>=p&&(g==1||g==3&&E<=p||g==2&&E>=p)?p:ge,q=ft(a,E<\
Y&&e>=Y?Y:qt(Y,E)),ee=v*(y==0?t==0?.1:1:s),W=_e(qr(t+ee,x/10),24),M=t<=h&&(b\
==1||b==3&&W>=h||b==2&&W<=h)?h:-ge,B=qt(f,W>M&&t<=M?M:ft(M,W));return q==B&&\
q==0&&(B=100),[q,B]}var cf=new Intl.NumberFormat(Ro?of.language:"en-US"),ls=\
e=>cf.format(e),xt=Math,jr=xt.PI,ze=xt.abs,kt=xt.floor,We=xt.round,Dt=xt.cei\
l,qt=xt.min,ft=xt.max,Po=xt.pow,oa=xt.sign,an=xt.log10,Aa=xt.log2,ff=(e,t=1)\
=>xt.sinh(e)*t,Fl=(e,t=1)=>xt.asinh(e/t),ge=1/0;function ra(e){return(an((e^\
e>>31)-(e>>31))|0)+1}function Kl(e,t,n){return qt(ft(e,t),n)}function Na(e){\
return typeof e=="function"}function oe(e){return Na(e)?e:()=>e}var df=()=>{\
},Oa=e=>e,Da=(e,t)=>t,pf=e=>null,la=e=>!0,sa=(e,t)=>e==t,mf=/\\.\\d*?(?=9{6,\
}|0{6,})/gm,Kn=e=>{if($a(e)||Pn.has(e))return e;let t=\`\${e}\`,n=t.match(mf\
);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[r,l]=t\
.split("e");return+\`\${Kn(r)}e\${l}\`}return _e(e,o)};function qn(e,t){retu\
rn Kn(_e(Kn(e/t))*t)}function qr(e,t){return Kn(Dt(Kn(e/t))*t)}function Va(e\
,t){return Kn(kt(Kn(e/t))*t)}function _e(e,t=0){if($a(e))return e;let n=10**\
t,o=e*n*(1+Number.EPSILON);return We(o)/n}var Pn=new Map;function Ea(e){retu\
rn((""+e).split(".")[1]||"").length}function tr(e,t,n,o){let r=[],l=o.map(Ea\
);for(let s=t;s<n;s++){let a=ze(s),f=_e(Po(e,s),a);for(let p=0;p<o.length;p+\
+){let h=e==10?+\`\${o[p]}e\${s}\`:o[p]*f,g=(s>=0?0:a)+(s>=l[p]?0:l[p]),b=e=\
=10?h:_e(h,g);r.push(b),Pn.set(b,g)}}return r}var er={},ss=[],Co=[null,null]\
,xn=Array.isArray,$a=Number.isInteger,hf=e=>e===void 0;function ia(e){return\
 typeof e=="string"}function Br(e){let t=!1;if(e!=null){let n=e.constructor;\
t=n==null||n==Object}return t}function gf(e){return e!=null&&typeof e=="obje\
ct"}var _f=Object.getPrototypeOf(Uint8Array),ja="__proto__";function To(e,t=\
Br){let n;if(xn(e)){let o=e.find(r=>r!=null);if(xn(o)||t(o)){n=Array(e.lengt\
h);for(let r=0;r<e.length;r++)n[r]=To(e[r],t)}else n=e.slice()}else if(e ins\
tanceof _f)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ja&&(n[o]=To(e[o\
],t))}else n=e;return n}function Oe(e){let t=arguments;for(let n=1;n<t.lengt\
h;n++){let o=t[n];for(let r in o)r!=ja&&(Br(e[r])?Oe(e[r],To(o[r])):e[r]=To(\
o[r]))}return e}var yf=0,bf=1,wf=2;function vf(e,t,n){for(let o=0,r,l=-1;o<t\
.length;o++){let s=t[o];if(s>l){for(r=s-1;r>=0&&e[r]==null;)e[r--]=null;for(\
r=s+1;r<n&&e[r]==null;)e[l=r++]=null}}}function Sf(e,t){if(Pf(e)){let s=e[0]\
.slice();for(let a=1;a<e.length;a++)s.push(...e[a].slice(1));return Cf(s[0])\
||(s=xf(s)),s}let n=new Set;for(let s=0;s<e.length;s++){let f=e[s][0],p=f.le\
ngth;for(let h=0;h<p;h++)n.add(f[h])}let o=[Array.from(n).sort((s,a)=>s-a)],\
r=o[0].length,l=new Map;for(let s=0;s<r;s++)l.set(o[0][s],s);for(let s=0;s<e\
.length;s++){let a=e[s],f=a[0];for(let p=1;p<a.length;p++){let h=a[p],g=Arra\
y(r).fill(void 0),b=t?t[s][p]:bf,y=[];for(let S=0;S<h.length;S++){let C=h[S]\
,R=l.get(f[S]);C===null?b!=yf&&(g[R]=C,b==wf&&y.push(R)):g[R]=C}vf(g,y,r),o.\
push(g)}}return o}var kf=typeof queueMicrotask>"u"?e=>Promise.resolve().then\
(e):queueMicrotask;function xf(e){let t=e[0],n=t.length,o=Array(n);for(let l\
=0;l<o.length;l++)o[l]=l;o.sort((l,s)=>t[l]-t[s]);let r=[];for(let l=0;l<e.l\
ength;l++){let s=e[l],a=Array(n);for(let f=0;f<n;f++)a[f]=s[o[f]];r.push(a)}\
return r}function Pf(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++)\
{let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for(let l=0;l<n;l++)if(r[l]!\
=t[l])return!1}}return!0}function Cf(e,t=100){let n=e.length;if(n<=1)return!\
0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;if(r<=\
o)return!0;let l=ft(1,kt((r-o+1)/t));for(let s=e[o],a=o+l;a<=r;a+=l){let f=e\
[a];if(f!=null){if(f<=s)return!1;s=f}}return!0}var Ha=["January","February",\
"March","April","May","June","July","August","September","October","November\
","December"],Fa=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday\
","Saturday"];function Ia(e){return e.slice(0,3)}var Tf=Fa.map(Ia),Mf=Ha.map\
(Ia),Rf={MMMM:Ha,MMM:Mf,WWWW:Fa,WWW:Tf};function Jo(e){return(e<10?"0":"")+e\
}function Lf(e){return(e<10?"00":e<100?"0":"")+e}var Af={YYYY:e=>e.getFullYe\
ar(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MM\
M:(e,t)=>t.MMM[e.getMonth()],MM:e=>Jo(e.getMonth()+1),M:e=>e.getMonth()+1,DD\
:e=>Jo(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t\
)=>t.WWW[e.getDay()],HH:e=>Jo(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.\
getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e\
=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Jo(e.getMin\
utes()),m:e=>e.getMinutes(),ss:e=>Jo(e.getSeconds()),s:e=>e.getSeconds(),fff\
:e=>Lf(e.getMilliseconds())};function is(e,t){t=t||Rf;let n=[],o=/\\{([a-z]+\
)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="{"?Af[r[1]]:r[0]);return \
l=>{let s="";for(let a=0;a<n.length;a++)s+=typeof n[a]=="string"?n[a]:n[a](l\
,t);return s}}var Nf=new Intl.DateTimeFormat().resolvedOptions().timeZone;fu\
nction Of(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezo\
neOffset()*6e4):t==Nf?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})\
),n.setMilliseconds(e.getMilliseconds())),n}var Wa=e=>e%1==0,Ir=[1,2,2.5,5],\
Df=tr(10,-32,0,Ir),za=tr(10,0,32,Ir),Vf=za.filter(Wa),Bn=Df.concat(za),as=\`
\`,qa="{YYYY}",aa=as+qa,Ba="{M}/{D}",Zo=as+Ba,Er=Zo+"/{YY}",Ua="{aa}",Ef="{h\
}:{mm}",ko=Ef+Ua,ua=as+ko,ca=":{ss}",pe=null;function Ga(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,l=r*30,s=r*365,f=(e==1?tr(10,0,3,Ir).filter(Wa):tr(10,-3,0,\
Ir)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,l,l*2,l*3,l*4,l*6,s,s*2,s*\
5,s*10,s*25,s*50,s*100]),p=[[s,qa,pe,pe,pe,pe,pe,pe,1],[r*28,"{MMM}",aa,pe,p\
e,pe,pe,pe,1],[r,Ba,aa,pe,pe,pe,pe,pe,1],[o,"{h}"+Ua,Er,pe,Zo,pe,pe,pe,1],[n\
,ko,Er,pe,Zo,pe,pe,pe,1],[t,ca,Er+" "+ko,pe,Zo+" "+ko,pe,ua,pe,1],[e,ca+".{f\
ff}",Er+" "+ko,pe,Zo+" "+ko,pe,ua,pe,1]];function h(g){return(b,y,S,C,R,A)=>\
{let v=[],L=R>=s,x=R>=l&&R<s,K=g(S),E=_e(K*e,3),Y=Il(K.getFullYear(),L?0:K.g\
etMonth(),x||L?1:K.getDate()),q=_e(Y*e,3);if(x||L){let ee=x?R/l:0,W=L?R/s:0,\
M=E==q?E:_e(Il(Y.getFullYear()+W,Y.getMonth()+ee,1)*e,3),B=new Date(We(M/e))\
,O=B.getFullYear(),G=B.getMonth();for(let I=0;M<=C;I++){let re=Il(O+W*I,G+ee\
*I,1),F=re-g(_e(re*e,3));M=_e((+re+F)*e,3),M<=C&&v.push(M)}}else{let ee=R>=r\
?r:R,W=kt(S)-kt(E),M=q+W+qr(E-q,ee);v.push(M);let B=g(M),O=B.getHours()+B.ge\
tMinutes()/n+B.getSeconds()/o,G=R/o,I=b.axes[y]._space,re=A/I;for(;M=_e(M+R,\
e==1?0:3),!(M>C);)if(G>1){let F=kt(_e(O+G,6))%24,le=g(M).getHours()-F;le>1&&\
(le=-1),M-=le*o,O=(O+G)%24;let me=v[v.length-1];_e((M-me)/R,3)*re>=.7&&v.pus\
h(M)}else v.push(M)}return v}}return[f,p,h]}var[$f,jf,Hf]=Ga(1),[Ff,If,Wf]=G\
a(.001);tr(2,-53,53,[1]);function fa(e,t){return e.map(n=>n.map((o,r)=>r==0|\
|r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function da(e,t){return(n,o,r,l\
,s)=>{let a=t.find(S=>s>=S[0])||t[t.length-1],f,p,h,g,b,y;return o.map(S=>{l\
et C=e(S),R=C.getFullYear(),A=C.getMonth(),v=C.getDate(),L=C.getHours(),x=C.\
getMinutes(),K=C.getSeconds(),E=R!=f&&a[2]||A!=p&&a[3]||v!=h&&a[4]||L!=g&&a[\
5]||x!=b&&a[6]||K!=y&&a[7]||a[1];return f=R,p=A,h=v,g=L,b=x,y=K,E(C)})}}func\
tion zf(e,t){let n=is(t);return(o,r,l,s,a)=>r.map(f=>n(e(f)))}function Il(e,\
t,n){return new Date(e,t,n)}function pa(e,t){return t(e)}var qf="{YYYY}-{MM}\
-{DD} {h}:{mm}{aa}";function ma(e,t){return(n,o,r,l)=>l==null?ts:t(e(o))}fun\
ction Bf(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?\
n.points.stroke(e,t):null}function Uf(e,t){return e.series[t].fill(e,t)}var \
Gf={show:!0,live:!0,isolate:!1,mount:df,markers:{show:!0,width:2,stroke:Bf,f\
ill:Uf,dash:"solid"},idx:null,idxs:null,values:[]};function Kf(e,t){let n=e.\
cursor.points,o=Ot(),r=n.size(e,t);Se(o,Qo,r),Se(o,Yo,r);let l=r/-2;Se(o,"ma\
rginLeft",l),Se(o,"marginTop",l);let s=n.width(e,t,r);return s&&Se(o,"border\
Width",s),o}function Jf(e,t){let n=e.series[t].points;return n._fill||n._str\
oke}function Qf(e,t){let n=e.series[t].points;return n._stroke||n._fill}func\
tion Yf(e,t){return e.series[t].points.size}var Wl=[0,0];function Zf(e,t,n){\
return Wl[0]=t,Wl[1]=n,Wl}function $r(e,t,n,o=!0){return r=>{r.button==0&&(!\
o||r.target==t)&&n(r)}}function zl(e,t,n,o=!0){return r=>{(!o||r.target==t)&\
&n(r)}}var Xf={show:!0,x:!0,y:!0,lock:!1,move:Zf,points:{one:!1,show:Kf,size\
:Yf,width:0,stroke:Qf,fill:Jf},bind:{mousedown:$r,mouseup:$r,click:$r,dblcli\
ck:$r,mousemove:zl,mouseleave:zl,mouseenter:zl},drag:{setScale:!0,x:!0,y:!1,\
dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation\
()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{skip:[v\
oid 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,ev\
ent:null},Ka={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},us=Oe({},Ka,{filter\
:Da}),Ja=Oe({},us,{size:10}),Qa=Oe({},Ka,{show:!1}),cs='12px system-ui, -app\
le-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-se\
rif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color E\
moji"',Ya="bold "+cs,Za=1.5,ha={show:!0,scale:"x",stroke:es,space:50,gap:5,a\
lignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ya,side:2,grid:us,ticks:J\
a,border:Qa,font:cs,lineGap:Za,rotate:0},ed="Value",td="Time",ga={show:!0,sc\
ale:"x",auto:!1,sorted:1,min:ge,max:-ge,idxs:[]};function nd(e,t,n,o,r){retu\
rn t.map(l=>l==null?"":ls(l))}function od(e,t,n,o,r,l,s){let a=[],f=Pn.get(r\
)||0;n=s?n:_e(qr(n,r),f);for(let p=n;p<=o;p=_e(p+r,f))a.push(Object.is(p,-0)\
?0:p);return a}function Jl(e,t,n,o,r,l,s){let a=[],f=e.scales[e.axes[t].scal\
e].log,p=f==10?an:Aa,h=kt(p(n));r=Po(f,h),f==10&&(r=Bn[zt(r,Bn)]);let g=n,b=\
r*f;f==10&&(b=Bn[zt(b,Bn)]);do a.push(g),g=g+r,f==10&&!Pn.has(g)&&(g=_e(g,Pn\
.get(r))),g>=b&&(r=g,b=r*f,f==10&&(b=Bn[zt(b,Bn)]));while(g<=o);return a}fun\
ction rd(e,t,n,o,r,l,s){let f=e.scales[e.axes[t].scale].asinh,p=o>f?Jl(e,t,f\
t(f,n),o,r):[f],h=o>=0&&n<=0?[0]:[];return(n<-f?Jl(e,t,ft(f,-o),-n,r):[f]).r\
everse().map(b=>-b).concat(h,p)}var Xa=/./,ld=/[12357]/,sd=/[125]/,_a=/1/,Ql\
=(e,t,n,o)=>e.map((r,l)=>t==4&&r==0||l%o==0&&n.test(r.toExponential()[r<0?1:\
0])?r:null);function id(e,t,n,o,r){let l=e.axes[n],s=l.scale,a=e.scales[s],f\
=e.valToPos,p=l._space,h=f(10,s),g=f(9,s)-h>=p?Xa:f(7,s)-h>=p?ld:f(5,s)-h>=p\
?sd:_a;if(g==_a){let b=ze(f(1,s)-h);if(b<p)return Ql(t.slice().reverse(),a.d\
istr,g,Dt(p/b)).reverse()}return Ql(t,a.distr,g,1)}function ad(e,t,n,o,r){le\
t l=e.axes[n],s=l.scale,a=l._space,f=e.valToPos,p=ze(f(1,s)-f(2,s));return p\
<a?Ql(t.slice().reverse(),3,Xa,Dt(a/p)).reverse():t}function ud(e,t,n,o){ret\
urn o==null?ts:t==null?"":ls(t)}var ya={show:!0,scale:"y",stroke:es,space:30\
,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ya,side:3,grid:us\
,ticks:Ja,border:Qa,font:cs,lineGap:Za,rotate:0};function cd(e,t){let n=3+(e\
||1)*2;return _e(n*t,3)}function fd(e,t){let{scale:n,idxs:o}=e.series[0],r=e\
._data[0],l=e.valToPos(r[o[0]],n,!0),s=e.valToPos(r[o[1]],n,!0),a=ze(s-l),f=\
e.series[t],p=a/(f.points.space*fe);return o[1]-o[0]<=p}var ba={scale:null,a\
uto:!0,sorted:0,min:ge,max:-ge},eu=(e,t,n,o,r)=>r,wa={show:!0,auto:!0,sorted\
:0,gaps:eu,alpha:1,facets:[Oe({},ba,{scale:"x"}),Oe({},ba,{scale:"y"})]},va=\
{scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:eu,alpha:1,points:{show\
:fd,filter:null},values:null,min:ge,max:-ge,idxs:[],path:null,clip:null};fun\
ction dd(e,t,n,o,r){return n/10}var tu={time:!0,auto:!0,distr:1,log:10,asinh\
:1,min:null,max:null,dir:1,ori:0},pd=Oe({},tu,{time:!1,ori:1}),Sa={};functio\
n nu(e,t){let n=Sa[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},u\
nsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,l,s,a,f,p){for(let h=0;h<n.\
plots.length;h++)n.plots[h]!=r&&n.plots[h].pub(o,r,l,s,a,f,p)}},e!=null&&(Sa\
[e]=n)),n}var Mo=1,Yl=2;function Jn(e,t,n){let o=e.mode,r=e.series[t],l=o==2\
?e._data[t]:e._data,s=e.scales,a=e.bbox,f=l[0],p=o==2?l[1]:l[t],h=o==2?s[r.f\
acets[0].scale]:s[e.series[0].scale],g=o==2?s[r.facets[1].scale]:s[r.scale],\
b=a.left,y=a.top,S=a.width,C=a.height,R=e.valToPosH,A=e.valToPosV;return h.o\
ri==0?n(r,f,p,h,g,R,A,b,y,S,C,Gr,Lo,Jr,ru,su):n(r,f,p,h,g,A,R,y,b,C,S,Kr,Ao,\
ps,lu,iu)}function fs(e,t){let n=0,o=0,r=ie(e.bands,ss);for(let l=0;l<r.leng\
th;l++){let s=r[l];s.series[0]==t?n=s.dir:s.series[1]==t&&(s.dir==1?o|=1:o|=\
2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function md(e,t,n,o,r){let l=e.mode,s=e\
.series[t],a=l==2?s.facets[1].scale:s.scale,f=e.scales[a];return r==-1?f.min\
:r==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function un(e,t,n,o,r,l){retur\
n Jn(e,t,(s,a,f,p,h,g,b,y,S,C,R)=>{let A=s.pxRound,v=p.dir*(p.ori==0?1:-1),L\
=p.ori==0?Lo:Ao,x,K;v==1?(x=n,K=o):(x=o,K=n);let E=A(g(a[x],p,C,y)),Y=A(b(f[\
x],h,R,S)),q=A(g(a[K],p,C,y)),ee=A(b(l==1?h.max:h.min,h,R,S)),W=new Path2D(r\
);return L(W,q,ee),L(W,E,ee),L(W,E,Y),W})}function Ur(e,t,n,o,r,l){let s=nul\
l;if(e.length>0){s=new Path2D;let a=t==0?Jr:ps,f=n;for(let g=0;g<e.length;g+\
+){let b=e[g];if(b[1]>b[0]){let y=b[0]-f;y>0&&a(s,f,o,y,o+l),f=b[1]}}let p=n\
+r-f,h=10;p>0&&a(s,f,o-h/2,p,o+l+h)}return s}function hd(e,t,n){let o=e[e.le\
ngth-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function ds(e,t,n,o,r,l,s){let a=[],\
f=e.length;for(let p=r==1?n:o;p>=n&&p<=o;p+=r)if(t[p]===null){let g=p,b=p;if\
(r==1)for(;++p<=o&&t[p]===null;)b=p;else for(;--p>=n&&t[p]===null;)b=p;let y\
=l(e[g]),S=b==g?y:l(e[b]),C=g-r;y=s<=0&&C>=0&&C<f?l(e[C]):y;let A=b+r;S=s>=0\
&&A>=0&&A<f?l(e[A]):S,S>=y&&a.push([y,S])}return a}function ka(e){return e==\
0?Oa:e==1?We:t=>qn(t,e)}function ou(e){let t=e==0?Gr:Kr,n=e==0?(r,l,s,a,f,p)\
=>{r.arcTo(l,s,a,f,p)}:(r,l,s,a,f,p)=>{r.arcTo(s,l,f,a,p)},o=e==0?(r,l,s,a,f\
)=>{r.rect(l,s,a,f)}:(r,l,s,a,f)=>{r.rect(s,l,f,a)};return(r,l,s,a,f,p=0,h=0\
)=>{p==0&&h==0?o(r,l,s,a,f):(p=qt(p,a/2,f/2),h=qt(h,a/2,f/2),t(r,l+p,s),n(r,\
l+a,s,l+a,s+f,p),n(r,l+a,s+f,l,s+f,h),n(r,l,s+f,l,s,h),n(r,l,s,l+a,s,p),r.cl\
osePath())}}var Gr=(e,t,n)=>{e.moveTo(t,n)},Kr=(e,t,n)=>{e.moveTo(n,t)},Lo=(\
e,t,n)=>{e.lineTo(t,n)},Ao=(e,t,n)=>{e.lineTo(n,t)},Jr=ou(0),ps=ou(1),ru=(e,\
t,n,o,r,l)=>{e.arc(t,n,o,r,l)},lu=(e,t,n,o,r,l)=>{e.arc(n,t,o,r,l)},su=(e,t,\
n,o,r,l,s)=>{e.bezierCurveTo(t,n,o,r,l,s)},iu=(e,t,n,o,r,l,s)=>{e.bezierCurv\
eTo(n,t,r,o,s,l)};function au(e){return(t,n,o,r,l)=>Jn(t,n,(s,a,f,p,h,g,b,y,\
S,C,R)=>{let{pxRound:A,points:v}=s,L,x;p.ori==0?(L=Gr,x=ru):(L=Kr,x=lu);let \
K=_e(v.width*fe,3),E=(v.size-v.width)/2*fe,Y=_e(E*2,3),q=new Path2D,ee=new P\
ath2D,{left:W,top:M,width:B,height:O}=t.bbox;Jr(ee,W-Y,M-Y,B+Y*2,O+Y*2);let \
G=I=>{if(f[I]!=null){let re=A(g(a[I],p,C,y)),F=A(b(f[I],h,R,S));L(q,re+E,F),\
x(q,re,F,E,0,jr*2)}};if(l)l.forEach(G);else for(let I=o;I<=r;I++)G(I);return\
{stroke:K>0?q:null,fill:q,clip:ee,flags:Mo|Yl}})}function uu(e){return(t,n,o\
,r,l,s)=>{o!=r&&(l!=o&&s!=o&&e(t,n,o),l!=r&&s!=r&&e(t,n,r),e(t,n,s))}}var gd\
=uu(Lo),_d=uu(Ao);function cu(e){let t=ie(e?.alignGaps,0);return(n,o,r,l)=>J\
n(n,o,(s,a,f,p,h,g,b,y,S,C,R)=>{[r,l]=Wr(f,r,l);let A=s.pxRound,v=O=>A(g(O,p\
,C,y)),L=O=>A(b(O,h,R,S)),x,K;p.ori==0?(x=Lo,K=gd):(x=Ao,K=_d);let E=p.dir*(\
p.ori==0?1:-1),Y={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,\
flags:Mo},q=Y.stroke,ee=!1;if(l-r>=C*4){let O=j=>n.posToVal(j,p.key,!0),G=nu\
ll,I=null,re,F,dt,ke=v(a[E==1?r:l]),le=v(a[r]),me=v(a[l]),te=O(E==1?le+1:me-\
1);for(let j=E==1?r:l;j>=r&&j<=l;j+=E){let De=a[j],xe=(E==1?De<te:De>te)?ke:\
v(De),de=f[j];xe==ke?de!=null?(F=de,G==null?(x(q,xe,L(F)),re=G=I=F):F<G?G=F:\
F>I&&(I=F)):de===null&&(ee=!0):(G!=null&&K(q,ke,L(G),L(I),L(re),L(F)),de!=nu\
ll?(F=de,x(q,xe,L(F)),G=I=re=F):(G=I=null,de===null&&(ee=!0)),ke=xe,te=O(ke+\
E))}G!=null&&G!=I&&dt!=ke&&K(q,ke,L(G),L(I),L(re),L(F))}else for(let O=E==1?\
r:l;O>=r&&O<=l;O+=E){let G=f[O];G===null?ee=!0:G!=null&&x(q,v(a[O]),L(G))}le\
t[M,B]=fs(n,o);if(s.fill!=null||M!=0){let O=Y.fill=new Path2D(q),G=s.fillTo(\
n,o,s.min,s.max,M),I=L(G),re=v(a[r]),F=v(a[l]);E==-1&&([F,re]=[re,F]),x(O,F,\
I),x(O,re,I)}if(!s.spanGaps){let O=[];ee&&O.push(...ds(a,f,r,l,E,v,t)),Y.gap\
s=O=s.gaps(n,o,r,l,O),Y.clip=Ur(O,p.ori,y,S,C,R)}return B!=0&&(Y.band=B==2?[\
un(n,o,r,l,q,-1),un(n,o,r,l,q,1)]:un(n,o,r,l,q,B)),Y})}function yd(e){let t=\
ie(e.align,1),n=ie(e.ascDesc,!1),o=ie(e.alignGaps,0),r=ie(e.extend,!1);retur\
n(l,s,a,f)=>Jn(l,s,(p,h,g,b,y,S,C,R,A,v,L)=>{[a,f]=Wr(g,a,f);let x=p.pxRound\
,{left:K,width:E}=l.bbox,Y=le=>x(S(le,b,v,R)),q=le=>x(C(le,y,L,A)),ee=b.ori=\
=0?Lo:Ao,W={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:\
Mo},M=W.stroke,B=b.dir*(b.ori==0?1:-1),O=q(g[B==1?a:f]),G=Y(h[B==1?a:f]),I=G\
,re=G;r&&t==-1&&(re=K,ee(M,re,O)),ee(M,G,O);for(let le=B==1?a:f;le>=a&&le<=f\
;le+=B){let me=g[le];if(me==null)continue;let te=Y(h[le]),j=q(me);t==1?ee(M,\
te,O):ee(M,I,j),ee(M,te,j),O=j,I=te}let F=I;r&&t==1&&(F=K+E,ee(M,F,O));let[d\
t,ke]=fs(l,s);if(p.fill!=null||dt!=0){let le=W.fill=new Path2D(M),me=p.fillT\
o(l,s,p.min,p.max,dt),te=q(me);ee(le,F,te),ee(le,re,te)}if(!p.spanGaps){let \
le=[];le.push(...ds(h,g,a,f,B,Y,o));let me=p.width*fe/2,te=n||t==1?me:-me,j=\
n||t==-1?-me:me;le.forEach(De=>{De[0]+=te,De[1]+=j}),W.gaps=le=p.gaps(l,s,a,\
f,le),W.clip=Ur(le,b.ori,R,A,v,L)}return ke!=0&&(W.band=ke==2?[un(l,s,a,f,M,\
-1),un(l,s,a,f,M,1)]:un(l,s,a,f,M,ke)),W})}function xa(e,t,n,o,r,l,s=ge){if(\
e.length>1){let a=null;for(let f=0,p=1/0;f<e.length;f++)if(t[f]!==void 0){if\
(a!=null){let h=ze(e[f]-e[a]);h<p&&(p=h,s=ze(n(e[f],o,r,l)-n(e[a],o,r,l)))}a\
=f}}return s}function bd(e){e=e||er;let t=ie(e.size,[.6,ge,1]),n=e.align||0,\
o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="number"?[r,0]:r;let l=oe(r)\
,s=1-t[0],a=ie(t[1],ge),f=ie(t[2],1),p=ie(e.disp,er),h=ie(e.each,y=>{}),{fil\
l:g,stroke:b}=p;return(y,S,C,R)=>Jn(y,S,(A,v,L,x,K,E,Y,q,ee,W,M)=>{let B=A.p\
xRound,O=n,G=o*fe,I=a*fe,re=f*fe,F,dt;x.ori==0?[F,dt]=l(y,S):[dt,F]=l(y,S);l\
et ke=x.dir*(x.ori==0?1:-1),le=x.ori==0?Jr:ps,me=x.ori==0?h:(V,ye,Ve,oo,Mn,G\
t,Rn)=>{h(V,ye,Ve,Mn,oo,Rn,Gt)},te=ie(y.bands,ss).find(V=>V.series[0]==S),j=\
te!=null?te.dir:0,De=A.fillTo(y,S,A.min,A.max,j),ot=B(Y(De,K,M,ee)),xe,de,Vt\
,gt=W,Me=B(A.width*fe),Ut=!1,on=null,Pt=null,cn=null,eo=null;g!=null&&(Me==0\
||b!=null)&&(Ut=!0,on=g.values(y,S,C,R),Pt=new Map,new Set(on).forEach(V=>{V\
!=null&&Pt.set(V,new Path2D)}),Me>0&&(cn=b.values(y,S,C,R),eo=new Map,new Se\
t(cn).forEach(V=>{V!=null&&eo.set(V,new Path2D)})));let{x0:to,size:Vo}=p;if(\
to!=null&&Vo!=null){O=1,v=to.values(y,S,C,R),to.unit==2&&(v=v.map(Ve=>y.posT\
oVal(q+Ve*W,x.key,!0)));let V=Vo.values(y,S,C,R);Vo.unit==2?de=V[0]*W:de=E(V\
[0],x,W,q)-E(0,x,W,q),gt=xa(v,L,E,x,W,q,gt),Vt=gt-de+G}else gt=xa(v,L,E,x,W,\
q,gt),Vt=gt*s+G,de=gt-Vt;Vt<1&&(Vt=0),Me>=de/2&&(Me=0),Vt<5&&(B=Oa);let lr=V\
t>0,Cn=gt-Vt-(lr?Me:0);de=B(Kl(Cn,re,I)),xe=(O==0?de/2:O==ke?0:de)-O*ke*((O=\
=0?G/2:0)+(lr?Me/2:0));let rt={stroke:null,fill:null,clip:null,band:null,gap\
s:null,flags:0},no=Ut?null:new Path2D,rn=null;if(te!=null)rn=y.data[te.serie\
s[1]];else{let{y0:V,y1:ye}=p;V!=null&&ye!=null&&(L=ye.values(y,S,C,R),rn=V.v\
alues(y,S,C,R))}let Tn=F*de,Z=dt*de;for(let V=ke==1?C:R;V>=C&&V<=R;V+=ke){le\
t ye=L[V];if(ye==null)continue;if(rn!=null){let pt=rn[V]??0;if(ye-pt==0)cont\
inue;ot=Y(pt,K,M,ee)}let Ve=x.distr!=2||p!=null?v[V]:V,oo=E(Ve,x,W,q),Mn=Y(i\
e(ye,De),K,M,ee),Gt=B(oo-xe),Rn=B(ft(Mn,ot)),_t=B(qt(Mn,ot)),Ct=Rn-_t;if(ye!\
=null){let pt=ye<0?Z:Tn,Et=ye<0?Tn:Z;Ut?(Me>0&&cn[V]!=null&&le(eo.get(cn[V])\
,Gt,_t+kt(Me/2),de,ft(0,Ct-Me),pt,Et),on[V]!=null&&le(Pt.get(on[V]),Gt,_t+kt\
(Me/2),de,ft(0,Ct-Me),pt,Et)):le(no,Gt,_t+kt(Me/2),de,ft(0,Ct-Me),pt,Et),me(\
y,S,V,Gt-Me/2,_t,de+Me,Ct)}}return Me>0?rt.stroke=Ut?eo:no:Ut||(rt._fill=A.w\
idth==0?A._fill:A._stroke??A._fill,rt.width=0),rt.fill=Ut?Pt:no,rt})}functio\
n wd(e,t){let n=ie(t?.alignGaps,0);return(o,r,l,s)=>Jn(o,r,(a,f,p,h,g,b,y,S,\
C,R,A)=>{[l,s]=Wr(p,l,s);let v=a.pxRound,L=F=>v(b(F,h,R,S)),x=F=>v(y(F,g,A,C\
)),K,E,Y;h.ori==0?(K=Gr,Y=Lo,E=su):(K=Kr,Y=Ao,E=iu);let q=h.dir*(h.ori==0?1:\
-1),ee=L(f[q==1?l:s]),W=ee,M=[],B=[];for(let F=q==1?l:s;F>=l&&F<=s;F+=q)if(p\
[F]!=null){let ke=f[F],le=L(ke);M.push(W=le),B.push(x(p[F]))}let O={stroke:e\
(M,B,K,Y,E,v),fill:null,clip:null,band:null,gaps:null,flags:Mo},G=O.stroke,[\
I,re]=fs(o,r);if(a.fill!=null||I!=0){let F=O.fill=new Path2D(G),dt=a.fillTo(\
o,r,a.min,a.max,I),ke=x(dt);Y(F,W,ke),Y(F,ee,ke)}if(!a.spanGaps){let F=[];F.\
push(...ds(f,p,l,s,q,L,n)),O.gaps=F=a.gaps(o,r,l,s,F),O.clip=Ur(F,h.ori,S,C,\
R,A)}return re!=0&&(O.band=re==2?[un(o,r,l,s,G,-1),un(o,r,l,s,G,1)]:un(o,r,l\
,s,G,re)),O})}function vd(e){return wd(Sd,e)}function Sd(e,t,n,o,r,l){let s=\
e.length;if(s<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),s==2)o(a,e[1]\
,t[1]);else{let f=Array(s),p=Array(s-1),h=Array(s-1),g=Array(s-1);for(let b=\
0;b<s-1;b++)h[b]=t[b+1]-t[b],g[b]=e[b+1]-e[b],p[b]=h[b]/g[b];f[0]=p[0];for(l\
et b=1;b<s-1;b++)p[b]===0||p[b-1]===0||p[b-1]>0!=p[b]>0?f[b]=0:(f[b]=3*(g[b-\
1]+g[b])/((2*g[b]+g[b-1])/p[b-1]+(g[b]+2*g[b-1])/p[b]),isFinite(f[b])||(f[b]\
=0));f[s-1]=p[s-2];for(let b=0;b<s-1;b++)r(a,e[b]+g[b]/3,t[b]+f[b]*g[b]/3,e[\
b+1]-g[b]/3,t[b+1]-f[b+1]*g[b]/3,e[b+1],t[b+1])}return a}var Zl=new Set;func\
tion Pa(){for(let e of Zl)e.syncRect(!0)}Ro&&(Gn(tf,xo,Pa),Gn(nf,xo,Pa,!0),G\
n(Hr,xo,()=>{tt.pxRatio=fe}));var kd=cu(),xd=au();function Ca(e,t,n,o){retur\
n(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((l,s)=>Xl(\
l,s,t,n))}function Pd(e,t){return e.map((n,o)=>o==0?{}:Oe({},t,n))}function \
Xl(e,t,n,o){return Oe({},t==0?n:o,e)}function fu(e,t,n){return t==null?Co:[t\
,n]}var Cd=fu;function Td(e,t,n){return t==null?Co:Fr(t,n,rs,!0)}function du\
(e,t,n,o){return t==null?Co:zr(t,n,e.scales[o].log,!1)}var Md=du;function pu\
(e,t,n,o){return t==null?Co:os(t,n,e.scales[o].log,!1)}var Rd=pu;function Ld\
(e,t,n,o,r){let l=ft(ra(e),ra(t)),s=t-e,a=zt(r/o*s,n);do{let f=n[a],p=o*f/s;\
if(p>=r&&l+(f<5?Pn.get(f):0)<=17)return[f,p]}while(++a<n.length);return[0,0]\
}function Ta(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=We((n=+r)*fe\
))+"px"),[e,t,n]}function Ad(e){e.show&&[e.font,e.labelFont].forEach(t=>{let\
 n=_e(t[2]*fe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function tt(\
e,t,n){let o={mode:ie(e.mode,1)},r=o.mode;function l(i,c,d,m){let _=c.valToP\
ct(i);return m+d*(c.dir==-1?1-_:_)}function s(i,c,d,m){let _=c.valToPct(i);r\
eturn m+d*(c.dir==-1?_:1-_)}function a(i,c,d,m){return c.ori==0?l(i,c,d,m):s\
(i,c,d,m)}o.valToPosH=l,o.valToPosV=s;let f=!1;o.status=0;let p=o.root=Ot($c\
);if(e.id!=null&&(p.id=e.id),St(p,e.class),e.title){let i=Ot(Fc,p);i.textCon\
tent=e.title}let h=Wt("canvas"),g=o.ctx=h.getContext("2d"),b=Ot(Ic,p);Gn("cl\
ick",b,i=>{i.target===S&&(be!=ho||Pe!=go)&&et.click(o,i)},!0);let y=o.under=\
Ot(Wc,b);b.appendChild(h);let S=o.over=Ot(zc,b);e=To(e);let C=+ie(e.pxAlign,\
1),R=ka(C);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let A=e.\
ms||.001,v=o.series=r==1?Ca(e.series||[],ga,va,!1):Pd(e.series||[null],wa),L\
=o.axes=Ca(e.axes||[],ha,ya,!0),x=o.scales={},K=o.bands=e.bands||[];K.forEac\
h(i=>{i.fill=oe(i.fill||null),i.dir=ie(i.dir,-1)});let E=r==2?v[1].facets[0]\
.scale:v[0].scale,Y={axes:tc,series:Qu},q=(e.drawOrder||["axes","series"]).m\
ap(i=>Y[i]);function ee(i){let c=i.distr==3?d=>an(d>0?d:i.clamp(o,d,i.min,i.\
max,i.key)):i.distr==4?d=>Fl(d,i.asinh):i.distr==100?d=>i.fwd(d):d=>d;return\
 d=>{let m=c(d),{_min:_,_max:w}=i,k=w-_;return(m-_)/k}}function W(i){let c=x\
[i];if(c==null){let d=(e.scales||er)[i]||er;if(d.from!=null){W(d.from);let m\
=Oe({},x[d.from],d,{key:i});m.valToPct=ee(m),x[i]=m}else{c=x[i]=Oe({},i==E?t\
u:pd,d),c.key=i;let m=c.time,_=c.range,w=xn(_);if((i!=E||r==2&&!m)&&(w&&(_[0\
]==null||_[1]==null)&&(_={min:_[0]==null?ta:{mode:1,hard:_[0],soft:_[0]},max\
:_[1]==null?ta:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&Br(_))){let k=_;_=(P,\
T,N)=>T==null?Co:Fr(T,N,k)}c.range=oe(_||(m?Cd:i==E?c.distr==3?Md:c.distr==4\
?Rd:fu:c.distr==3?du:c.distr==4?pu:Td)),c.auto=oe(w?!1:c.auto),c.clamp=oe(c.\
clamp||dd),c._min=c._max=null,c.valToPct=ee(c)}}}W("x"),W("y"),r==1&&v.forEa\
ch(i=>{W(i.scale)}),L.forEach(i=>{W(i.scale)});for(let i in e.scales)W(i);le\
t M=x[E],B=M.distr,O,G;M.ori==0?(St(p,jc),O=l,G=s):(St(p,Hc),O=s,G=l);let I=\
{};for(let i in x){let c=x[i];(c.min!=null||c.max!=null)&&(I[i]={min:c.min,m\
ax:c.max},c.min=c.max=null)}let re=e.tzDate||(i=>new Date(We(i/A))),F=e.fmtD\
ate||is,dt=A==1?Hf(re):Wf(re),ke=da(re,fa(A==1?jf:If,F)),le=ma(re,pa(qf,F)),\
me=[],te=o.legend=Oe({},Gf,e.legend),j=o.cursor=Oe({},Xf,{drag:{y:r==2}},e.c\
ursor),De=te.show,ot=j.show,xe=te.markers;te.idxs=me,xe.width=oe(xe.width),x\
e.dash=oe(xe.dash),xe.stroke=oe(xe.stroke),xe.fill=oe(xe.fill);let de,Vt,gt,\
Me=[],Ut=[],on,Pt=!1,cn={};if(te.live){let i=v[1]?v[1].values:null;Pt=i!=nul\
l,on=Pt?i(o,1,0):{_:0};for(let c in on)cn[c]=ts}if(De)if(de=Wt("table",Jc,p)\
,gt=Wt("tbody",null,de),te.mount(o,de),Pt){Vt=Wt("thead",null,de,gt);let i=W\
t("tr",null,Vt);Wt("th",null,i);for(var eo in on)Wt("th",Wi,i).textContent=e\
o}else St(de,Yc),te.live&&St(de,Qc);let to={show:!0},Vo={show:!1};function l\
r(i,c){if(c==0&&(Pt||!te.live||r==2))return Co;let d=[],m=Wt("tr",Zc,gt,gt.c\
hildNodes[c]);St(m,i.class),i.show||St(m,Un);let _=Wt("th",null,m);if(xe.sho\
w){let P=Ot(Xc,_);if(c>0){let T=xe.width(o,c);T&&(P.style.border=T+"px "+xe.\
dash(o,c)+" "+xe.stroke(o,c)),P.style.background=xe.fill(o,c)}}let w=Ot(Wi,_\
);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.labe\
l,c>0&&(xe.show||(w.style.color=i.width>0?xe.stroke(o,c):xe.fill(o,c)),rt("c\
lick",_,P=>{if(j._lock)return;An(P);let T=v.indexOf(i);if((P.ctrlKey||P.meta\
Key)!=te.isolate){let N=v.some((D,$)=>$>0&&$!=T&&D.show);v.forEach((D,$)=>{$\
>0&&Jt($,N?$==T?to:Vo:to,!0,Ae.setSeries)})}else Jt(T,{show:!i.show},!0,Ae.s\
etSeries)},!1),lo&&rt(Ui,_,P=>{j._lock||(An(P),Jt(v.indexOf(i),yo,!0,Ae.setS\
eries))},!1));for(var k in on){let P=Wt("td",ef,m);P.textContent="--",d.push\
(P)}return[m,d]}let Cn=new Map;function rt(i,c,d,m=!0){let _=Cn.get(c)||{},w\
=j.bind[i](o,c,d,m);w&&(Gn(i,c,_[i]=w),Cn.set(c,_))}function no(i,c,d){let m\
=Cn.get(c)||{};for(let _ in m)(i==null||_==i)&&(Gl(_,c,m[_]),delete m[_]);i=\
=null&&Cn.delete(c)}let rn=0,Tn=0,Z=0,V=0,ye=0,Ve=0,oo=ye,Mn=Ve,Gt=Z,Rn=V,_t\
=0,Ct=0,pt=0,Et=0;o.bbox={};let tl=!1,sr=!1,ro=!1,Ln=!1,ir=!1,Tt=!1;function\
 nl(i,c,d){(d||i!=o.width||c!=o.height)&&Ss(i,c),co(!1),ro=!0,sr=!0,fo()}fun\
ction Ss(i,c){o.width=rn=Z=i,o.height=Tn=V=c,ye=Ve=0,zu(),qu();let d=o.bbox;\
_t=d.left=qn(ye*fe,.5),Ct=d.top=qn(Ve*fe,.5),pt=d.width=qn(Z*fe,.5),Et=d.hei\
ght=qn(V*fe,.5)}let Fu=3;function Iu(){let i=!1,c=0;for(;!i;){c++;let d=Xu(c\
),m=ec(c);i=c==Fu||d&&m,i||(Ss(o.width,o.height),sr=!0)}}function Wu({width:\
i,height:c}){nl(i,c)}o.setSize=Wu;function zu(){let i=!1,c=!1,d=!1,m=!1;L.fo\
rEach((_,w)=>{if(_.show&&_._show){let{side:k,_size:P}=_,T=k%2,N=_.label!=nul\
l?_.labelSize:0,D=P+N;D>0&&(T?(Z-=D,k==3?(ye+=D,m=!0):d=!0):(V-=D,k==0?(Ve+=\
D,i=!0):c=!0))}}),Nn[0]=i,Nn[1]=d,Nn[2]=c,Nn[3]=m,Z-=fn[1]+fn[3],ye+=fn[3],V\
-=fn[2]+fn[0],Ve+=fn[0]}function qu(){let i=ye+Z,c=Ve+V,d=ye,m=Ve;function _\
(w,k){switch(w){case 1:return i+=k,i-k;case 2:return c+=k,c-k;case 3:return \
d-=k,d+k;case 0:return m-=k,m+k}}L.forEach((w,k)=>{if(w.show&&w._show){let P\
=w.side;w._pos=_(P,w._size),w.label!=null&&(w._lpos=_(P,w.labelSize))}})}if(\
j.dataIdx==null){let i=j.hover,c=i.skip=new Set(i.skip??[]);c.add(void 0);le\
t d=i.prox=oe(i.prox),m=i.bias??=0;j.dataIdx=(_,w,k,P)=>{if(w==0)return k;le\
t T=k,N=d(_,w,k,P)??ge,D=N>=0&&N<ge,$=M.ori==0?Z:V,Q=j.left,ae=t[0],se=t[w];\
if(c.has(se[k])){T=null;let ne=null,U=null,H;if(m==0||m==-1)for(H=k;ne==null\
&&H-- >0;)c.has(se[H])||(ne=H);if(m==0||m==1)for(H=k;U==null&&H++<se.length;\
)c.has(se[H])||(U=H);if(ne!=null||U!=null)if(D){let ve=ne==null?-1/0:O(ae[ne\
],M,$,0),Re=U==null?1/0:O(ae[U],M,$,0),Je=Q-ve,he=Re-Q;Je<=he?Je<=N&&(T=ne):\
he<=N&&(T=U)}else T=U==null?ne:ne==null?U:k-ne<=U-k?ne:U}else D&&ze(Q-O(ae[k\
],M,$,0))>N&&(T=null);return T}}let An=i=>{j.event=i};j.idxs=me,j._lock=!1;l\
et nt=j.points;nt.show=oe(nt.show),nt.size=oe(nt.size),nt.stroke=oe(nt.strok\
e),nt.width=oe(nt.width),nt.fill=oe(nt.fill);let Kt=o.focus=Oe({},e.focus||{\
alpha:.3},j.focus),lo=Kt.prox>=0,so=lo&&nt.one,Mt=[],io=[],ao=[];function ks\
(i,c){let d=nt.show(o,c);if(d instanceof HTMLElement)return St(d,Kc),St(d,i.\
class),nn(d,-10,-10,Z,V),S.insertBefore(d,Mt[c]),d}function xs(i,c){if(r==1|\
|c>0){let d=r==1&&x[i.scale].time,m=i.value;i.value=d?ia(m)?ma(re,pa(m,F)):m\
||le:m||ud,i.label=i.label||(d?td:ed)}if(so||c>0){i.width=i.width==null?1:i.\
width,i.paths=i.paths||kd||pf,i.fillTo=oe(i.fillTo||md),i.pxAlign=+ie(i.pxAl\
ign,C),i.pxRound=ka(i.pxAlign),i.stroke=oe(i.stroke||null),i.fill=oe(i.fill|\
|null),i._stroke=i._fill=i._paths=i._focus=null;let d=cd(ft(1,i.width),1),m=\
i.points=Oe({},{size:d,width:ft(1,d*.2),stroke:i.stroke,space:d*2,paths:xd,_\
stroke:null,_fill:null},i.points);m.show=oe(m.show),m.filter=oe(m.filter),m.\
fill=oe(m.fill),m.stroke=oe(m.stroke),m.paths=oe(m.paths),m.pxAlign=i.pxAlig\
n}if(De){let d=lr(i,c);Me.splice(c,0,d[0]),Ut.splice(c,0,d[1]),te.values.pus\
h(null)}if(ot){me.splice(c,0,null);let d=null;so?c==0&&(d=ks(i,c)):c>0&&(d=k\
s(i,c)),Mt.splice(c,0,d),io.splice(c,0,0),ao.splice(c,0,0)}Ke("addSeries",c)\
}function Bu(i,c){c=c??v.length,i=r==1?Xl(i,c,ga,va):Xl(i,c,{},wa),v.splice(\
c,0,i),xs(v[c],c)}o.addSeries=Bu;function Uu(i){if(v.splice(i,1),De){te.valu\
es.splice(i,1),Ut.splice(i,1);let c=Me.splice(i,1)[0];no(null,c.firstChild),\
c.remove()}ot&&(me.splice(i,1),Mt.splice(i,1)[0].remove(),io.splice(i,1),ao.\
splice(i,1)),Ke("delSeries",i)}o.delSeries=Uu;let Nn=[!1,!1,!1,!1];function \
Gu(i,c){if(i._show=i.show,i.show){let d=i.side%2,m=x[i.scale];m==null&&(i.sc\
ale=d?v[1].scale:E,m=x[i.scale]);let _=m.time;i.size=oe(i.size),i.space=oe(i\
.space),i.rotate=oe(i.rotate),xn(i.incrs)&&i.incrs.forEach(k=>{!Pn.has(k)&&P\
n.set(k,Ea(k))}),i.incrs=oe(i.incrs||(m.distr==2?Vf:_?A==1?$f:Ff:Bn)),i.spli\
ts=oe(i.splits||(_&&m.distr==1?dt:m.distr==3?Jl:m.distr==4?rd:od)),i.stroke=\
oe(i.stroke),i.grid.stroke=oe(i.grid.stroke),i.ticks.stroke=oe(i.ticks.strok\
e),i.border.stroke=oe(i.border.stroke);let w=i.values;i.values=xn(w)&&!xn(w[\
0])?oe(w):_?xn(w)?da(re,fa(w,F)):ia(w)?zf(re,w):w||ke:w||nd,i.filter=oe(i.fi\
lter||(m.distr>=3&&m.log==10?id:m.distr==3&&m.log==2?ad:Da)),i.font=Ta(i.fon\
t),i.labelFont=Ta(i.labelFont),i._size=i.size(o,null,c,0),i._space=i._rotate\
=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Nn[c]=!0,i._el=Ot(qc\
,b))}}function Eo(i,c,d,m){let[_,w,k,P]=d,T=c%2,N=0;return T==0&&(P||w)&&(N=\
c==0&&!_||c==2&&!k?We(ha.size/3):0),T==1&&(_||k)&&(N=c==1&&!w||c==3&&!P?We(y\
a.size/2):0),N}let Ps=o.padding=(e.padding||[Eo,Eo,Eo,Eo]).map(i=>oe(ie(i,Eo\
))),fn=o._padding=Ps.map((i,c)=>i(o,c,Nn,0)),Xe,qe=null,Be=null,ar=r==1?v[0]\
.idxs:null,$t=null,$o=!1;function Cs(i,c){if(t=i??[],o.data=o._data=t,r==2){\
Xe=0;for(let d=1;d<v.length;d++)Xe+=t[d][0].length}else{t.length==0&&(o.data\
=o._data=t=[[]]),$t=t[0],Xe=$t.length;let d=t;if(B==2){d=t.slice();let m=d[0\
]=Array(Xe);for(let _=0;_<Xe;_++)m[_]=_}o._data=t=d}if(co(!0),Ke("setData"),\
B==2&&(ro=!0),c!==!1){let d=M;d.auto(o,$o)?ol():pn(E,d.min,d.max),Ln=Ln||j.l\
eft>=0,Tt=!0,fo()}}o.setData=Cs;function ol(){$o=!0;let i,c;r==1&&(Xe>0?(qe=\
ar[0]=0,Be=ar[1]=Xe-1,i=t[0][qe],c=t[0][Be],B==2?(i=qe,c=Be):i==c&&(B==3?[i,\
c]=zr(i,i,M.log,!1):B==4?[i,c]=os(i,i,M.log,!1):M.time?c=i+We(86400/A):[i,c]\
=Fr(i,c,rs,!0))):(qe=ar[0]=i=null,Be=ar[1]=c=null)),pn(E,i,c)}let ur,uo,rl,l\
l,sl,il,al,ul,cl,mt;function Ts(i,c,d,m,_,w){i??=qi,d??=ss,m??="butt",_??=qi\
,w??="round",i!=ur&&(g.strokeStyle=ur=i),_!=uo&&(g.fillStyle=uo=_),c!=rl&&(g\
.lineWidth=rl=c),w!=sl&&(g.lineJoin=sl=w),m!=il&&(g.lineCap=il=m),d!=ll&&g.s\
etLineDash(ll=d)}function Ms(i,c,d,m){c!=uo&&(g.fillStyle=uo=c),i!=al&&(g.fo\
nt=al=i),d!=ul&&(g.textAlign=ul=d),m!=cl&&(g.textBaseline=cl=m)}function fl(\
i,c,d,m,_=0){if(m.length>0&&i.auto(o,$o)&&(c==null||c.min==null)){let w=ie(q\
e,0),k=ie(Be,m.length-1),P=d.min==null?sf(m,w,k,_,i.distr==3):[d.min,d.max];\
i.min=qt(i.min,d.min=P[0]),i.max=ft(i.max,d.max=P[1])}}let Rs={min:null,max:\
null};function Ku(){for(let m in x){let _=x[m];I[m]==null&&(_.min==null||I[E\
]!=null&&_.auto(o,$o))&&(I[m]=Rs)}for(let m in x){let _=x[m];I[m]==null&&_.f\
rom!=null&&I[_.from]!=null&&(I[m]=Rs)}I[E]!=null&&co(!0);let i={};for(let m \
in I){let _=I[m];if(_!=null){let w=i[m]=To(x[m],gf);if(_.min!=null)Oe(w,_);e\
lse if(m!=E||r==2)if(Xe==0&&w.from==null){let k=w.range(o,null,null,m);w.min\
=k[0],w.max=k[1]}else w.min=ge,w.max=-ge}}if(Xe>0){v.forEach((m,_)=>{if(r==1\
){let w=m.scale,k=I[w];if(k==null)return;let P=i[w];if(_==0){let T=P.range(o\
,P.min,P.max,w);P.min=T[0],P.max=T[1],qe=zt(P.min,t[0]),Be=zt(P.max,t[0]),Be\
-qe>1&&(t[0][qe]<P.min&&qe++,t[0][Be]>P.max&&Be--),m.min=$t[qe],m.max=$t[Be]\
}else m.show&&m.auto&&fl(P,k,m,t[_],m.sorted);m.idxs[0]=qe,m.idxs[1]=Be}else\
 if(_>0&&m.show&&m.auto){let[w,k]=m.facets,P=w.scale,T=k.scale,[N,D]=t[_],$=\
i[P],Q=i[T];$!=null&&fl($,I[P],w,N,w.sorted),Q!=null&&fl(Q,I[T],k,D,k.sorted\
),m.min=k.min,m.max=k.max}});for(let m in i){let _=i[m],w=I[m];if(_.from==nu\
ll&&(w==null||w.min==null)){let k=_.range(o,_.min==ge?null:_.min,_.max==-ge?\
null:_.max,m);_.min=k[0],_.max=k[1]}}}for(let m in i){let _=i[m];if(_.from!=\
null){let w=i[_.from];if(w.min==null)_.min=_.max=null;else{let k=_.range(o,w\
.min,w.max,m);_.min=k[0],_.max=k[1]}}}let c={},d=!1;for(let m in i){let _=i[\
m],w=x[m];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let k=w.dis\
tr;w._min=k==3?an(w.min):k==4?Fl(w.min,w.asinh):k==100?w.fwd(w.min):w.min,w.\
_max=k==3?an(w.max):k==4?Fl(w.max,w.asinh):k==100?w.fwd(w.max):w.max,c[m]=d=\
!0}}if(d){v.forEach((m,_)=>{r==2?_>0&&c.y&&(m._paths=null):c[m.scale]&&(m._p\
aths=null)});for(let m in c)ro=!0,Ke("setScale",m);ot&&j.left>=0&&(Ln=Tt=!0)\
}for(let m in I)I[m]=null}function Ju(i){let c=Kl(qe-1,0,Xe-1),d=Kl(Be+1,0,X\
e-1);for(;i[c]==null&&c>0;)c--;for(;i[d]==null&&d<Xe-1;)d++;return[c,d]}func\
tion Qu(){if(Xe>0){let i=v.some(c=>c._focus)&&mt!=Kt.alpha;i&&(g.globalAlpha\
=mt=Kt.alpha),v.forEach((c,d)=>{if(d>0&&c.show&&(Ls(d,!1),Ls(d,!0),c._paths=\
=null)){let m=mt;mt!=c.alpha&&(g.globalAlpha=mt=c.alpha);let _=r==2?[0,t[d][\
0].length-1]:Ju(t[d]);c._paths=c.paths(o,d,_[0],_[1]),mt!=m&&(g.globalAlpha=\
mt=m)}}),v.forEach((c,d)=>{if(d>0&&c.show){let m=mt;mt!=c.alpha&&(g.globalAl\
pha=mt=c.alpha),c._paths!=null&&As(d,!1);{let _=c._paths!=null?c._paths.gaps\
:null,w=c.points.show(o,d,qe,Be,_),k=c.points.filter(o,d,w,_);(w||k)&&(c.poi\
nts._paths=c.points.paths(o,d,qe,Be,k),As(d,!0))}mt!=m&&(g.globalAlpha=mt=m)\
,Ke("drawSeries",d)}}),i&&(g.globalAlpha=mt=1)}}function Ls(i,c){let d=c?v[i\
].points:v[i];d._stroke=d.stroke(o,i),d._fill=d.fill(o,i)}function As(i,c){l\
et d=c?v[i].points:v[i],{stroke:m,fill:_,clip:w,flags:k,_stroke:P=d._stroke,\
_fill:T=d._fill,_width:N=d.width}=d._paths;N=_e(N*fe,3);let D=null,$=N%2/2;c\
&&T==null&&(T=N>0?"#fff":P);let Q=d.pxAlign==1&&$>0;if(Q&&g.translate($,$),!\
c){let ae=_t-N/2,se=Ct-N/2,ne=pt+N,U=Et+N;D=new Path2D,D.rect(ae,se,ne,U)}c?\
dl(P,N,d.dash,d.cap,T,m,_,k,w):Yu(i,P,N,d.dash,d.cap,T,m,_,k,D,w),Q&&g.trans\
late(-$,-$)}function Yu(i,c,d,m,_,w,k,P,T,N,D){let $=!1;T!=0&&K.forEach((Q,a\
e)=>{if(Q.series[0]==i){let se=v[Q.series[1]],ne=t[Q.series[1]],U=(se._paths\
||er).band;xn(U)&&(U=Q.dir==1?U[0]:U[1]);let H,ve=null;se.show&&U&&uf(ne,qe,\
Be)?(ve=Q.fill(o,ae)||w,H=se._paths.clip):U=null,dl(c,d,m,_,ve,k,P,T,N,D,H,U\
),$=!0}}),$||dl(c,d,m,_,w,k,P,T,N,D)}let Ns=Mo|Yl;function dl(i,c,d,m,_,w,k,\
P,T,N,D,$){Ts(i,c,d,m,_),(T||N||$)&&(g.save(),T&&g.clip(T),N&&g.clip(N)),$?(\
P&Ns)==Ns?(g.clip($),D&&g.clip(D),fr(_,k),cr(i,w,c)):P&Yl?(fr(_,k),g.clip($)\
,cr(i,w,c)):P&Mo&&(g.save(),g.clip($),D&&g.clip(D),fr(_,k),g.restore(),cr(i,\
w,c)):(fr(_,k),cr(i,w,c)),(T||N||$)&&g.restore()}function cr(i,c,d){d>0&&(c \
instanceof Map?c.forEach((m,_)=>{g.strokeStyle=ur=_,g.stroke(m)}):c!=null&&i\
&&g.stroke(c))}function fr(i,c){c instanceof Map?c.forEach((d,m)=>{g.fillSty\
le=uo=m,g.fill(d)}):c!=null&&i&&g.fill(c)}function Zu(i,c,d,m){let _=L[i],w;\
if(m<=0)w=[0,0];else{let k=_._space=_.space(o,i,c,d,m),P=_._incrs=_.incrs(o,\
i,c,d,m,k);w=Ld(c,d,P,m,k)}return _._found=w}function pl(i,c,d,m,_,w,k,P,T,N\
){let D=k%2/2;C==1&&g.translate(D,D),Ts(P,k,T,N,P),g.beginPath();let $,Q,ae,\
se,ne=_+(m==0||m==3?-w:w);d==0?(Q=_,se=ne):($=_,ae=ne);for(let U=0;U<i.lengt\
h;U++)c[U]!=null&&(d==0?$=ae=i[U]:Q=se=i[U],g.moveTo($,Q),g.lineTo(ae,se));g\
.stroke(),C==1&&g.translate(-D,-D)}function Xu(i){let c=!0;return L.forEach(\
(d,m)=>{if(!d.show)return;let _=x[d.scale];if(_.min==null){d._show&&(c=!1,d.\
_show=!1,co(!1));return}else d._show||(c=!1,d._show=!0,co(!1));let w=d.side,\
k=w%2,{min:P,max:T}=_,[N,D]=Zu(m,P,T,k==0?Z:V);if(D==0)return;let $=_.distr=\
=2,Q=d._splits=d.splits(o,m,P,T,N,D,$),ae=_.distr==2?Q.map(H=>$t[H]):Q,se=_.\
distr==2?$t[Q[1]]-$t[Q[0]]:N,ne=d._values=d.values(o,d.filter(o,ae,m,D,se),m\
,D,se);d._rotate=w==2?d.rotate(o,ne,m,D):0;let U=d._size;d._size=Dt(d.size(o\
,ne,m,i)),U!=null&&d._size!=U&&(c=!1)}),c}function ec(i){let c=!0;return Ps.\
forEach((d,m)=>{let _=d(o,m,Nn,i);_!=fn[m]&&(c=!1),fn[m]=_}),c}function tc()\
{for(let i=0;i<L.length;i++){let c=L[i];if(!c.show||!c._show)continue;let d=\
c.side,m=d%2,_,w,k=c.stroke(o,i),P=d==0||d==3?-1:1,[T,N]=c._found;if(c.label\
!=null){let st=c.labelGap*P,wt=We((c._lpos+st)*fe);Ms(c.labelFont[0],k,"cent\
er",d==2?"top":zi),g.save(),m==1?(_=w=0,g.translate(wt,We(Ct+Et/2)),g.rotate\
((d==3?-jr:jr)/2)):(_=We(_t+pt/2),w=wt);let Vn=Na(c.label)?c.label(o,i,T,N):\
c.label;g.fillText(Vn,_,w),g.restore()}if(N==0)continue;let D=x[c.scale],$=m\
==0?pt:Et,Q=m==0?_t:Ct,ae=c._splits,se=D.distr==2?ae.map(st=>$t[st]):ae,ne=D\
.distr==2?$t[ae[1]]-$t[ae[0]]:T,U=c.ticks,H=c.border,ve=U.show?U.size:0,Re=W\
e(ve*fe),Je=We((c.alignTo==2?c._size-ve-c.gap:c.gap)*fe),he=c._rotate*-jr/18\
0,Le=R(c._pos*fe),yt=(Re+Je)*P,lt=Le+yt;w=m==0?lt:0,_=m==1?lt:0;let Rt=c.fon\
t[0],jt=c.align==1?So:c.align==2?$l:he>0?So:he<0?$l:m==0?"center":d==3?$l:So\
,Yt=he||m==1?"middle":d==2?"top":zi;Ms(Rt,k,jt,Yt);let bt=c.font[1]*c.lineGa\
p,Lt=ae.map(st=>R(a(st,D,$,Q))),Ht=c._values;for(let st=0;st<Ht.length;st++)\
{let wt=Ht[st];if(wt!=null){m==0?_=Lt[st]:w=Lt[st],wt=""+wt;let Vn=wt.indexO\
f(\`
\`)==-1?[wt]:wt.split(/\\n/gm);for(let it=0;it<Vn.length;it++){let Ys=Vn[it]\
;he?(g.save(),g.translate(_,w+it*bt),g.rotate(he),g.fillText(Ys,0,0),g.resto\
re()):g.fillText(Ys,_,w+it*bt)}}}U.show&&pl(Lt,U.filter(o,se,i,N,ne),m,d,Le,\
Re,_e(U.width*fe,3),U.stroke(o,i),U.dash,U.cap);let Zt=c.grid;Zt.show&&pl(Lt\
,Zt.filter(o,se,i,N,ne),m,m==0?2:1,m==0?Ct:_t,m==0?Et:pt,_e(Zt.width*fe,3),Z\
t.stroke(o,i),Zt.dash,Zt.cap),H.show&&pl([Le],[1],m==0?1:0,m==0?1:2,m==1?Ct:\
_t,m==1?Et:pt,_e(H.width*fe,3),H.stroke(o,i),H.dash,H.cap)}Ke("drawAxes")}fu\
nction co(i){v.forEach((c,d)=>{d>0&&(c._paths=null,i&&(r==1?(c.min=null,c.ma\
x=null):c.facets.forEach(m=>{m.min=null,m.max=null})))})}let dr=!1,ml=!1,jo=\
[];function nc(){ml=!1;for(let i=0;i<jo.length;i++)Ke(...jo[i]);jo.length=0}\
function fo(){dr||(kf(Os),dr=!0)}function oc(i,c=!1){dr=!0,ml=c,i(o),Os(),c&\
&jo.length>0&&queueMicrotask(nc)}o.batch=oc;function Os(){if(tl&&(Ku(),tl=!1\
),ro&&(Iu(),ro=!1),sr){if(Se(y,So,ye),Se(y,"top",Ve),Se(y,Qo,Z),Se(y,Yo,V),S\
e(S,So,ye),Se(S,"top",Ve),Se(S,Qo,Z),Se(S,Yo,V),Se(b,Qo,rn),Se(b,Yo,Tn),h.wi\
dth=We(rn*fe),h.height=We(Tn*fe),L.forEach(({_el:i,_show:c,_size:d,_pos:m,si\
de:_})=>{if(i!=null)if(c){let w=_===3||_===0?d:0,k=_%2==1;Se(i,k?"left":"top\
",m-w),Se(i,k?"width":"height",d),Se(i,k?"top":"left",k?Ve:ye),Se(i,k?"heigh\
t":"width",k?V:Z),Ul(i,Un)}else St(i,Un)}),ur=uo=rl=sl=il=al=ul=cl=ll=null,m\
t=1,Io(!0),ye!=oo||Ve!=Mn||Z!=Gt||V!=Rn){co(!1);let i=Z/Gt,c=V/Rn;if(ot&&!Ln\
&&j.left>=0){j.left*=i,j.top*=c,po&&nn(po,We(j.left),0,Z,V),mo&&nn(mo,0,We(j\
.top),Z,V);for(let d=0;d<Mt.length;d++){let m=Mt[d];m!=null&&(io[d]*=i,ao[d]\
*=c,nn(m,Dt(io[d]),Dt(ao[d]),Z,V))}}if(we.show&&!ir&&we.left>=0&&we.width>0)\
{we.left*=i,we.width*=i,we.top*=c,we.height*=c;for(let d in wl)Se(_o,d,we[d]\
)}oo=ye,Mn=Ve,Gt=Z,Rn=V}Ke("setSize"),sr=!1}rn>0&&Tn>0&&(g.clearRect(0,0,h.w\
idth,h.height),Ke("drawClear"),q.forEach(i=>i()),Ke("draw")),we.show&&ir&&(p\
r(we),ir=!1),ot&&Ln&&(Dn(null,!0,!1),Ln=!1),te.show&&te.live&&Tt&&(yl(),Tt=!\
1),f||(f=!0,o.status=1,Ke("ready")),$o=!1,dr=!1}o.redraw=(i,c)=>{ro=c||!1,i!\
==!1?pn(E,M.min,M.max):fo()};function hl(i,c){let d=x[i];if(d.from==null){if\
(Xe==0){let m=d.range(o,c.min,c.max,i);c.min=m[0],c.max=m[1]}if(c.min>c.max)\
{let m=c.min;c.min=c.max,c.max=m}if(Xe>1&&c.min!=null&&c.max!=null&&c.max-c.\
min<1e-16)return;i==E&&d.distr==2&&Xe>0&&(c.min=zt(c.min,t[0]),c.max=zt(c.ma\
x,t[0]),c.min==c.max&&c.max++),I[i]=c,tl=!0,fo()}}o.setScale=hl;let gl,_l,po\
,mo,Ds,Vs,ho,go,Es,$s,be,Pe,dn=!1,et=j.drag,Ue=et.x,Ge=et.y;ot&&(j.x&&(gl=Ot\
(Uc,S)),j.y&&(_l=Ot(Gc,S)),M.ori==0?(po=gl,mo=_l):(po=_l,mo=gl),be=j.left,Pe\
=j.top);let we=o.select=Oe({show:!0,over:!0,left:0,width:0,top:0,height:0},e\
.select),_o=we.show?Ot(Bc,we.over?S:y):null;function pr(i,c){if(we.show){for\
(let d in i)we[d]=i[d],d in wl&&Se(_o,d,i[d]);c!==!1&&Ke("setSelect")}}o.set\
Select=pr;function rc(i){if(v[i].show)De&&Ul(Me[i],Un);else if(De&&St(Me[i],\
Un),ot){let d=so?Mt[0]:Mt[i];d!=null&&nn(d,-10,-10,Z,V)}}function pn(i,c,d){\
hl(i,{min:c,max:d})}function Jt(i,c,d,m){c.focus!=null&&uc(i),c.show!=null&&\
v.forEach((_,w)=>{w>0&&(i==w||i==null)&&(_.show=c.show,rc(w),r==2?(pn(_.face\
ts[0].scale,null,null),pn(_.facets[1].scale,null,null)):pn(_.scale,null,null\
),fo())}),d!==!1&&Ke("setSeries",i,c),m&&Wo("setSeries",o,i,c)}o.setSeries=J\
t;function lc(i,c){Oe(K[i],c)}function sc(i,c){i.fill=oe(i.fill||null),i.dir\
=ie(i.dir,-1),c=c??K.length,K.splice(c,0,i)}function ic(i){i==null?K.length=\
0:K.splice(i,1)}o.addBand=sc,o.setBand=lc,o.delBand=ic;function ac(i,c){v[i]\
.alpha=c,ot&&Mt[i]!=null&&(Mt[i].style.opacity=c),De&&Me[i]&&(Me[i].style.op\
acity=c)}let ln,mn,On,yo={focus:!0};function uc(i){if(i!=On){let c=i==null,d\
=Kt.alpha!=1;v.forEach((m,_)=>{if(r==1||_>0){let w=c||_==0||_==i;m._focus=c?\
null:w,d&&ac(_,w?1:Kt.alpha)}}),On=i,d&&fo()}}De&&lo&&rt(Gi,de,i=>{j._lock||\
(An(i),On!=null&&Jt(null,yo,!0,Ae.setSeries))});function Qt(i,c,d){let m=x[c\
];d&&(i=i/fe-(m.ori==1?Ve:ye));let _=Z;m.ori==1&&(_=V,i=_-i),m.dir==-1&&(i=_\
-i);let w=m._min,k=m._max,P=i/_,T=w+(k-w)*P,N=m.distr;return N==3?Po(10,T):N\
==4?ff(T,m.asinh):N==100?m.bwd(T):T}function cc(i,c){let d=Qt(i,E,c);return \
zt(d,t[0],qe,Be)}o.valToIdx=i=>zt(i,t[0]),o.posToIdx=cc,o.posToVal=Qt,o.valT\
oPos=(i,c,d)=>x[c].ori==0?l(i,x[c],d?pt:Z,d?_t:0):s(i,x[c],d?Et:V,d?Ct:0),o.\
setCursor=(i,c,d)=>{be=i.left,Pe=i.top,Dn(null,c,d)};function js(i,c){Se(_o,\
So,we.left=i),Se(_o,Qo,we.width=c)}function Hs(i,c){Se(_o,"top",we.top=i),Se\
(_o,Yo,we.height=c)}let Ho=M.ori==0?js:Hs,Fo=M.ori==1?js:Hs;function fc(){if\
(De&&te.live)for(let i=r==2?1:0;i<v.length;i++){if(i==0&&Pt)continue;let c=t\
e.values[i],d=0;for(let m in c)Ut[i][d++].firstChild.nodeValue=c[m]}}functio\
n yl(i,c){if(i!=null&&(i.idxs?i.idxs.forEach((d,m)=>{me[m]=d}):hf(i.idx)||me\
.fill(i.idx),te.idx=me[0]),De&&te.live){for(let d=0;d<v.length;d++)(d>0||r==\
1&&!Pt)&&dc(d,me[d]);fc()}Tt=!1,c!==!1&&Ke("setLegend")}o.setLegend=yl;funct\
ion dc(i,c){let d=v[i],m=i==0&&B==2?$t:t[i],_;Pt?_=d.values(o,i,c)??cn:(_=d.\
value(o,c==null?null:m[c],i,c),_=_==null?cn:{_}),te.values[i]=_}function Dn(\
i,c,d){Es=be,$s=Pe,[be,Pe]=j.move(o,be,Pe),j.left=be,j.top=Pe,ot&&(po&&nn(po\
,We(be),0,Z,V),mo&&nn(mo,0,We(Pe),Z,V));let m,_=qe>Be;ln=ge,mn=null;let w=M.\
ori==0?Z:V,k=M.ori==1?Z:V;if(be<0||Xe==0||_){m=j.idx=null;for(let P=0;P<v.le\
ngth;P++){let T=Mt[P];T!=null&&nn(T,-10,-10,Z,V)}lo&&Jt(null,yo,!0,i==null&&\
Ae.setSeries),te.live&&(me.fill(m),Tt=!0)}else{let P,T,N;r==1&&(P=M.ori==0?b\
e:Pe,T=Qt(P,E),m=j.idx=zt(T,t[0],qe,Be),N=O(t[0][m],M,w,0));let D=-10,$=-10,\
Q=0,ae=0,se=!0,ne="",U="";for(let H=r==2?1:0;H<v.length;H++){let ve=v[H],Re=\
me[H],Je=Re==null?null:r==1?t[H][Re]:t[H][1][Re],he=j.dataIdx(o,H,m,T),Le=he\
==null?null:r==1?t[H][he]:t[H][1][he];if(Tt=Tt||Le!=Je||he!=Re,me[H]=he,H>0&\
&ve.show){let yt=he==null?-10:he==m?N:O(r==1?t[0][he]:t[H][0][he],M,w,0),lt=\
Le==null?-10:G(Le,r==1?x[ve.scale]:x[ve.facets[1].scale],k,0);if(lo&&Le!=nul\
l){let Rt=M.ori==1?be:Pe,jt=ze(Kt.dist(o,H,he,lt,Rt));if(jt<ln){let Yt=Kt.bi\
as;if(Yt!=0){let bt=Qt(Rt,ve.scale),Lt=Le>=0?1:-1,Ht=bt>=0?1:-1;Ht==Lt&&(Ht=\
=1?Yt==1?Le>=bt:Le<=bt:Yt==1?Le<=bt:Le>=bt)&&(ln=jt,mn=H)}else ln=jt,mn=H}}i\
f(Tt||so){let Rt,jt;M.ori==0?(Rt=yt,jt=lt):(Rt=lt,jt=yt);let Yt,bt,Lt,Ht,Zt,\
st,wt=!0,Vn=nt.bbox;if(Vn!=null){wt=!1;let it=Vn(o,H);Lt=it.left,Ht=it.top,Y\
t=it.width,bt=it.height}else Lt=Rt,Ht=jt,Yt=bt=nt.size(o,H);if(st=nt.fill(o,\
H),Zt=nt.stroke(o,H),so)H==mn&&ln<=Kt.prox&&(D=Lt,$=Ht,Q=Yt,ae=bt,se=wt,ne=s\
t,U=Zt);else{let it=Mt[H];it!=null&&(io[H]=Lt,ao[H]=Ht,ea(it,Yt,bt,wt),Zi(it\
,st,Zt),nn(it,Dt(Lt),Dt(Ht),Z,V))}}}}if(so){let H=Kt.prox,ve=On==null?ln<=H:\
ln>H||mn!=On;if(Tt||ve){let Re=Mt[0];Re!=null&&(io[0]=D,ao[0]=$,ea(Re,Q,ae,s\
e),Zi(Re,ne,U),nn(Re,Dt(D),Dt($),Z,V))}}}if(we.show&&dn)if(i!=null){let[P,T]\
=Ae.scales,[N,D]=Ae.match,[$,Q]=i.cursor.sync.scales,ae=i.cursor.drag;if(Ue=\
ae._x,Ge=ae._y,Ue||Ge){let{left:se,top:ne,width:U,height:H}=i.select,ve=i.sc\
ales[$].ori,Re=i.posToVal,Je,he,Le,yt,lt,Rt=P!=null&&N(P,$),jt=T!=null&&D(T,\
Q);Rt&&Ue?(ve==0?(Je=se,he=U):(Je=ne,he=H),Le=x[P],yt=O(Re(Je,$),Le,w,0),lt=\
O(Re(Je+he,$),Le,w,0),Ho(qt(yt,lt),ze(lt-yt))):Ho(0,w),jt&&Ge?(ve==1?(Je=se,\
he=U):(Je=ne,he=H),Le=x[T],yt=G(Re(Je,Q),Le,k,0),lt=G(Re(Je+he,Q),Le,k,0),Fo\
(qt(yt,lt),ze(lt-yt))):Fo(0,k)}else vl()}else{let P=ze(Es-Ds),T=ze($s-Vs);if\
(M.ori==1){let Q=P;P=T,T=Q}Ue=et.x&&P>=et.dist,Ge=et.y&&T>=et.dist;let N=et.\
uni;N!=null?Ue&&Ge&&(Ue=P>=N,Ge=T>=N,!Ue&&!Ge&&(T>P?Ge=!0:Ue=!0)):et.x&&et.y\
&&(Ue||Ge)&&(Ue=Ge=!0);let D,$;Ue&&(M.ori==0?(D=ho,$=be):(D=go,$=Pe),Ho(qt(D\
,$),ze($-D)),Ge||Fo(0,k)),Ge&&(M.ori==1?(D=ho,$=be):(D=go,$=Pe),Fo(qt(D,$),z\
e($-D)),Ue||Ho(0,w)),!Ue&&!Ge&&(Ho(0,0),Fo(0,0))}if(et._x=Ue,et._y=Ge,i==nul\
l){if(d){if(Qs!=null){let[P,T]=Ae.scales;Ae.values[0]=P!=null?Qt(M.ori==0?be\
:Pe,P):null,Ae.values[1]=T!=null?Qt(M.ori==1?be:Pe,T):null}Wo(jl,o,be,Pe,Z,V\
,m)}if(lo){let P=d&&Ae.setSeries,T=Kt.prox;On==null?ln<=T&&Jt(mn,yo,!0,P):ln\
>T?Jt(null,yo,!0,P):mn!=On&&Jt(mn,yo,!0,P)}}Tt&&(te.idx=m,yl()),c!==!1&&Ke("\
setCursor")}let hn=null;Object.defineProperty(o,"rect",{get(){return hn==nul\
l&&Io(!1),hn}});function Io(i=!1){i?hn=null:(hn=S.getBoundingClientRect(),Ke\
("syncRect",hn))}function Fs(i,c,d,m,_,w,k){j._lock||dn&&i!=null&&i.movement\
X==0&&i.movementY==0||(bl(i,c,d,m,_,w,k,!1,i!=null),i!=null?Dn(null,!0,!0):D\
n(c,!0,!1))}function bl(i,c,d,m,_,w,k,P,T){if(hn==null&&Io(!1),An(i),i!=null\
)d=i.clientX-hn.left,m=i.clientY-hn.top;else{if(d<0||m<0){be=-10,Pe=-10;retu\
rn}let[N,D]=Ae.scales,$=c.cursor.sync,[Q,ae]=$.values,[se,ne]=$.scales,[U,H]\
=Ae.match,ve=c.axes[0].side%2==1,Re=M.ori==0?Z:V,Je=M.ori==1?Z:V,he=ve?w:_,L\
e=ve?_:w,yt=ve?m:d,lt=ve?d:m;if(se!=null?d=U(N,se)?a(Q,x[N],Re,0):-10:d=Re*(\
yt/he),ne!=null?m=H(D,ne)?a(ae,x[D],Je,0):-10:m=Je*(lt/Le),M.ori==1){let Rt=\
d;d=m,m=Rt}}T&&(c==null||c.cursor.event.type==jl)&&((d<=1||d>=Z-1)&&(d=qn(d,\
Z)),(m<=1||m>=V-1)&&(m=qn(m,V))),P?(Ds=d,Vs=m,[ho,go]=j.move(o,d,m)):(be=d,P\
e=m)}let wl={width:0,height:0,left:0,top:0};function vl(){pr(wl,!1)}let Is,W\
s,zs,qs;function Bs(i,c,d,m,_,w,k){dn=!0,Ue=Ge=et._x=et._y=!1,bl(i,c,d,m,_,w\
,k,!0,!1),i!=null&&(rt(Hl,ql,Us,!1),Wo(Bi,o,ho,go,Z,V,null));let{left:P,top:\
T,width:N,height:D}=we;Is=P,Ws=T,zs=N,qs=D}function Us(i,c,d,m,_,w,k){dn=et.\
_x=et._y=!1,bl(i,c,d,m,_,w,k,!1,!0);let{left:P,top:T,width:N,height:D}=we,$=\
N>0||D>0,Q=Is!=P||Ws!=T||zs!=N||qs!=D;if($&&Q&&pr(we),et.setScale&&$&&Q){let\
 ae=P,se=N,ne=T,U=D;if(M.ori==1&&(ae=T,se=D,ne=P,U=N),Ue&&pn(E,Qt(ae,E),Qt(a\
e+se,E)),Ge)for(let H in x){let ve=x[H];H!=E&&ve.from==null&&ve.min!=ge&&pn(\
H,Qt(ne+U,H),Qt(ne,H))}vl()}else j.lock&&(j._lock=!j._lock,Dn(c,!0,i!=null))\
;i!=null&&(no(Hl,ql),Wo(Hl,o,be,Pe,Z,V,null))}function pc(i,c,d,m,_,w,k){if(\
j._lock)return;An(i);let P=dn;if(dn){let T=!0,N=!0,D=10,$,Q;M.ori==0?($=Ue,Q\
=Ge):($=Ge,Q=Ue),$&&Q&&(T=be<=D||be>=Z-D,N=Pe<=D||Pe>=V-D),$&&T&&(be=be<ho?0\
:Z),Q&&N&&(Pe=Pe<go?0:V),Dn(null,!0,!0),dn=!1}be=-10,Pe=-10,me.fill(null),Dn\
(null,!0,!0),P&&(dn=P)}function Gs(i,c,d,m,_,w,k){j._lock||(An(i),ol(),vl(),\
i!=null&&Wo(Ki,o,be,Pe,Z,V,null))}function Ks(){L.forEach(Ad),nl(o.width,o.h\
eight,!0)}Gn(Hr,xo,Ks);let bo={};bo.mousedown=Bs,bo.mousemove=Fs,bo.mouseup=\
Us,bo.dblclick=Gs,bo.setSeries=(i,c,d,m)=>{let _=Ae.match[2];d=_(o,c,d),d!=-\
1&&Jt(d,m,!0,!1)},ot&&(rt(Bi,S,Bs),rt(jl,S,Fs),rt(Ui,S,i=>{An(i),Io(!1)}),rt\
(Gi,S,pc),rt(Ki,S,Gs),Zl.add(o),o.syncRect=Io);let mr=o.hooks=e.hooks||{};fu\
nction Ke(i,c,d){ml?jo.push([i,c,d]):i in mr&&mr[i].forEach(m=>{m.call(null,\
o,c,d)})}(e.plugins||[]).forEach(i=>{for(let c in i.hooks)mr[c]=(mr[c]||[]).\
concat(i.hooks[c])});let Js=(i,c,d)=>d,Ae=Oe({key:null,setSeries:!1,filters:\
{pub:la,sub:la},scales:[E,v[1]?v[1].scale:null],match:[sa,sa,Js],values:[nul\
l,null]},j.sync);Ae.match.length==2&&Ae.match.push(Js),j.sync=Ae;let Qs=Ae.k\
ey,Sl=nu(Qs);function Wo(i,c,d,m,_,w,k){Ae.filters.pub(i,c,d,m,_,w,k)&&Sl.pu\
b(i,c,d,m,_,w,k)}Sl.sub(o);function mc(i,c,d,m,_,w,k){Ae.filters.sub(i,c,d,m\
,_,w,k)&&bo[i](null,c,d,m,_,w,k)}o.pub=mc;function hc(){Sl.unsub(o),Zl.delet\
e(o),Cn.clear(),Gl(Hr,xo,Ks),p.remove(),de?.remove(),Ke("destroy")}o.destroy\
=hc;function kl(){Ke("init",e,t),Cs(t||e.data,!1),I[E]?hl(E,I[E]):ol(),ir=we\
.show&&(we.width>0||we.height>0),Ln=Tt=!0,nl(e.width,e.height)}return v.forE\
ach(xs),L.forEach(Gu),n?n instanceof HTMLElement?(n.appendChild(p),kl()):n(o\
,kl):kl(),o}tt.assign=Oe;tt.fmtNum=ls;tt.rangeNum=Fr;tt.rangeLog=zr;tt.range\
Asinh=os;tt.orient=Jn;tt.pxRatio=fe;tt.join=Sf;tt.fmtDate=is,tt.tzDate=Of;tt\
.sync=nu;{tt.addGap=hd,tt.clipGaps=Ur;let e=tt.paths={points:au};e.linear=cu\
,e.stepped=yd,e.bars=bd,e.spline=vd}var ms=50,Nd=new Intl.Collator("en",{num\
eric:!0});function Bt(e){let{title:t,columns:n,rows:o,idOf:r,head:l=mu}=e;re\
turn o===void 0&&e.hasFailed===!0?null:o?.length?u("table",{"aria-label":t,c\
hildren:[u("thead",{children:u("tr",{children:n.map(l)})}),u("tbody",{childr\
en:o.map(s=>u("tr",{class:r(s)===e.chosenId?"chosen":void 0,children:n.map((\
{title:a,cell:f,kind:p},h)=>h===0?u("th",{scope:"row",class:p,children:f(s)}\
):u("td",{class:p,"data-title":a,children:f(s)}))},r(s)))})]}):u("p",{class:\
"empty",children:o===void 0?"Loading\\u2026":e.empty})}function mu({title:e,\
kind:t}){return u("th",{scope:"col",class:t,children:e})}function No(e){let{\
title:t,columns:n,rows:o,textOf:r}=e,{search:l="",sort:s=e.order,page:a=""}=\
Ce.value.query,f=Hn(()=>{let b=l.trim().toLowerCase(),y=o?.filter(S=>r(S).to\
LowerCase().includes(b));return y&&Od(y,n,s)},[o,l,s]),p=Math.ceil((f?.lengt\
h??0)/ms),h=Math.max(1,Math.min(Uo(a)??1,p)),g=u("input",{type:"search",plac\
eholder:"Search","aria-label":\`Search \${t.toLowerCase()}\`,value:l,onInput\
:b=>Pr(ce({search:b.currentTarget.value,page:""}),"replace")});return u(Ne,{\
title:t,tools:g,children:[u(Bt,{...e,rows:f?.slice((h-1)*ms,h*ms),empty:o?.l\
ength===0?e.empty:"Nothing matches the search.",head:b=>Dd(b,s)}),p>1&&u("di\
v",{class:"card-foot",children:[u("span",{class:"note",children:["Page ",z(h\
)," of ",z(p)]}),u(Fe,{to:h>1&&ce({page:h-1}),children:"Previous"}),u(Fe,{to\
:h<p&&ce({page:h+1}),children:"Next"})]})]})}function Od(e,t,n){let{rank:o=(\
)=>0}=t.find(({title:s})=>s===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1\
:1,l=(s,a)=>typeof s=="string"?Nd.compare(s,String(a)):Number(a)-s;return e.\
map(s=>({row:s,place:o(s)})).sort((s,a)=>r*l(s.place,a.place)).map(({row:s})\
=>s)}function Dd(e,t){let{title:n,kind:o,rank:r}=e;if(r===void 0)return mu(e\
);let s=t===n==(n==="Name")?"ascending":"descending",a=t===n||t===\`-\${n}\`\
;return u("th",{scope:"col",class:\`sorts \${o??""}\`,"aria-sort":a?s:void 0\
,children:u("a",{href:ce({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}v\
ar gu=150,Vd=3e4,hu=matchMedia("(prefers-color-scheme: dark)");function Qn(e\
){let{title:t,lines:n,points:o=[],format:r}=e,l=$e(null),s=$e(void 0),[a,f]=\
Ee(void 0);At(()=>{if(l.current===null)return;let y=s.current=new tt($d(e,f)\
,[[]],l.current),S=new ResizeObserver(([R])=>{y.setSize({width:R?.contentRec\
t.width??0,height:gu})});S.observe(l.current);let C=()=>y.redraw();return hu\
.addEventListener("change",C),()=>{hu.removeEventListener("change",C),S.disc\
onnect(),y.destroy()}},[]),At(()=>{let y=n.map((S,C)=>o.map(R=>R.values[C]??\
null));s.current?.setData([o.map(({atMs:S})=>S),...y])},[o]);let p=o[a??o.le\
ngth-1],h=n.map(([y,S],C)=>u("span",{class:\`key \${S}\`,children:[y," ",u("\
b",{children:He(p?.values[C],r)})]})),g=a!==void 0&&p&&u("span",{class:"note\
",children:wn(p.atMs)}),b=o.every(({values:y})=>y.every(S=>S===null));return\
 u(Ne,{title:t,tools:[g,...h],children:[u("div",{class:"plot",role:"img","ar\
ia-label":\`\${t} in the last five minutes\`,children:[u("div",{ref:l}),b&&u\
("p",{class:"note",children:"Nothing measured yet"})]}),e.children&&u("p",{c\
lass:"note below",children:e.children}),u(Ed,{...e})]})}function Ed({title:e\
,lines:t,points:n=[],format:o}){let[r,l]=Ee(!1),s=[{title:"Time",cell:({atMs\
:a})=>wn(a)},...t.map(([a],f)=>({title:a,kind:"number",cell:({values:p})=>He\
(p[f],o)}))];return u("details",{"aria-label":\`\${e} as a table\`,onToggle:\
a=>l(a.currentTarget.open),children:[u("summary",{children:"Show as a table"\
}),r&&u(Bt,{title:\`\${e}: the means of ten seconds, newest first\`,columns:\
s,rows:ji(n,1e4),idOf:({atMs:a})=>a,empty:"Nothing measured yet"})]})}functi\
on $d({lines:e,format:t},n){let o=l=>getComputedStyle(document.body).getProp\
ertyValue(\`--\${l}\`),r={stroke:()=>o("muted"),font:\`11px \${o("sans")}\`,\
ticks:{show:!1}};return{width:300,height:gu,ms:1,padding:[10,28,0,0],legend:\
{show:!1},cursor:{y:!1,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:l})=>n(l\
.idx??void 0)]},scales:{x:{range:({data:[l]})=>{let s=l[l.length-1]??0;retur\
n[Math.min(l[0]??0,s-Vd),s]}},y:{range:(l,s,a)=>[0,$i(Math.max(2,a))]}},axes\
:[{...r,size:26,space:90,grid:{show:!1},values:(l,s)=>s.map(wn)},{...r,size:\
62,grid:{stroke:()=>o("line"),width:1},splits:(l,s,a,f)=>[0,f/2,f],values:(l\
,s)=>s.map(t)}],series:[{},...e.map(([,l])=>({stroke:()=>o(l),width:2,points\
:{show:!1},...e.length===1&&{fill:()=>\`\${o(l)}22\`}}))]}}var _u={records:1\
00,seconds:5},jd=6e4;function Do(e){let{dead:t,skipped:n,paused:o,waiting:r,\
workers:l,oldestMs:s}=e,a=[];return t>0&&a.push({tone:"bad",text:Xt(t,"dead \
job")}),n>0&&a.push({tone:"bad",text:Xt(n,"skipped job")}),o?a.push({tone:"w\
arn",text:"Paused"}):r>0&&l.length===0?a.push({tone:"warn",text:"No workers"\
}):s>=jd&&a.push({tone:"warn",text:\`Jobs wait \${at(s)}\`}),a}function hs(e\
,t){return e.offset<t.startOffset&&e.lag>t.endOffset-t.startOffset?[{tone:"b\
ad",text:"Unread records deleted"}]:e.lag>=Math.max(_u.records,_u.seconds*(t\
.rate??0))?[{tone:"warn",text:"Reader behind"}]:[]}function Oo(e){return e.s\
ome(({tone:t})=>t==="bad")?2:Math.min(1,e.length)}function yu(e,t,n){let o=n\
ew Map;for(let s of t??[])s.lag>(o.get(s.log)?.lag??-1)&&o.set(s.log,s);let \
r=new Map;for(let s of n??[]){let a=Do(s);Oo(a)>Oo(r.get(s.log)??[])&&r.set(\
s.log,a)}let l=t!==void 0&&n!==void 0;return e.map(s=>{let a=o.get(s.name),f\
=a===void 0?[]:hs(a,s);return{...s,slowest:a,isChecked:l,concerns:[...r.get(\
s.name)??[],...f]}})}var bu=[["Waiting",({waiting:e})=>e],["Active",({active\
:e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",({done:\
e})=>e],["Workers",({workers:e})=>e.length]],Hd=[{title:"Name",cell:({log:e,\
name:t})=>u(X,{children:[u("a",{href:je(["logs",e,"queues",t]),children:J(t)\
}),u("span",{class:"sub",children:J(e)})]}),rank:({name:e})=>e},{title:"Stat\
us",kind:"wide",cell:e=>u(Sn,{of:Do(e)}),rank:e=>Oo(Do(e))},...bu.map(([e,t]\
)=>({title:e,kind:"number",cell:n=>z(t(n)),rank:t}))];function nr(e){let t=e\
===void 0?["queues"]:["logs",e,"queues"];return Te(t.join("/"),async n=>n.li\
st(...t))}function gs(e){return bu.map(([t,n])=>{let o=e&&tn(e,n);return[t,H\
e(o,z),t==="Dead"&&!!o&&"bad"]})}function wu(){let e=nr();return u(X,{childr\
en:[u(vt,{title:"Queues"}),u(ut,{as:"tiles",facts:gs(e.value)}),u(_s,{queues\
:e})]})}function _s({queues:e}){return u(X,{children:[u(Ie,{of:e,what:"the q\
ueues"}),u(No,{title:"All queues",columns:Hd,rows:e.value,hasFailed:e.proble\
m!==void 0,idOf:({id:t})=>t,textOf:({log:t,name:n})=>\`\${t}/\${n}\`,order:"\
Status",empty:"There are no queues. A queue appears when a worker first uses\
 it."})]})}var ys=({startOffset:e,endOffset:t})=>t-e,vu=({slowest:e})=>e?.la\
g??-1,Fd=[{title:"Name",cell:({name:e})=>u("a",{href:je(["logs",e]),children\
:J(e)}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({concerns:e,is\
Checked:t})=>t||e.length>0?u(Sn,{of:e}):"\\u2013",rank:e=>Oo(e.concerns)*1e1\
5+(e.concerns.length>0?vu(e):0)},{title:"Records/s",kind:"number",cell:({rat\
e:e})=>He(e,yn),rank:({rate:e})=>e??0},{title:"Records",kind:"number",cell:e\
=>z(ys(e)),rank:ys},{title:"Size",kind:"number",cell:({bytes:e})=>bn(e),rank\
:({bytes:e})=>e},{title:"Slowest reader",cell:({name:e,slowest:t})=>t?u("a",\
{href:je(["logs",e],{tab:"cursors"}),children:J(t.name)}):"\\u2013"},{title:\
"Lag",kind:"number",cell:({slowest:e})=>He(e?.lag,z),rank:vu}];function Su({\
logs:e}){let t=Te("cursors",async a=>a.list("cursors"),{isPaused:e.value===v\
oid 0}),n=nr(),o=Hn(()=>e.value&&yu(e.value.logs,t.value,n.value),[e.value,t\
.value,n.value]),r=t.value&&o?.filter(({concerns:a})=>a.length>0).length,l=t\
.value&&tn(t.value,a=>a.lag),s=n.value&&tn(n.value,a=>a.dead);return u(X,{ch\
ildren:[u(vt,{title:"Logs"}),u(Ie,{of:e,what:"the logs"}),u(Ie,{of:t,what:"t\
he cursors"}),u(Ie,{of:n,what:"the queues"}),u("div",{class:"summary",childr\
en:[u(ut,{as:"tiles",facts:[["Logs",He(o?.length,z)],["Records",He(o&&tn(o,y\
s),z)],["Size",He(o&&tn(o,({bytes:a})=>a),bn)],["Need attention",He(r,z),!!r\
&&"warn"],["Total lag",He(l,z)],["Dead jobs",He(s,z),!!s&&"bad"]]}),u(bs,{ti\
tle:"Appends to all logs",of:e.value})]}),u(No,{title:"All logs",columns:Fd,\
rows:o,hasFailed:e.problem!==void 0,idOf:({id:a})=>a,textOf:({name:a,slowest\
:f})=>\`\${a} \${f?.name??""}\`,order:"Status",empty:"There are no logs that\
 you may read."})]})}function bs(e){let t=[["Records/s","blue"]];return u(Qn\
,{title:e.title,lines:t,points:e.of?.points,format:yn})}var Id=1e3,Wd=5e3;fu\
nction ku(e){let{status:t}=e;if(t===void 0)return u(vt,{title:"Cluster"});le\
t{tone:n,title:o,text:r}=Nr(t),l=t.readOnly||t.leader===null;return u(X,{chi\
ldren:[u(vt,{title:"Cluster",children:u("span",{class:"note",children:["Id "\
,u("code",{children:t.clusterId??"none yet"})]})}),u("p",{id:"verdict",class\
:\`notice \${n}\`,children:[u("strong",{children:[o,"."]})," ",J(r)]}),u(ut,\
{as:"tiles",facts:[["Leader",J(t.leader?.name??"none")],["Writes",l?"refused\
":"accepted",l&&"bad"],["Term",z(t.term)],["Commit index",z(t.commitIndex)],\
["Applied index",z(t.appliedIndex)],["End of default",z(t.endOffset)]]}),u(q\
d,{status:t}),u("div",{class:"pair",children:[u(bs,{title:"Appends to all lo\
gs",of:e.logs.value}),u(Ud,{status:t})]}),u(Gd,{})]})}var Qr=({node:e},t)=>t\
===e.id&&e.name===wo.value;function xu(e){let t=Ii(e.httpAddr,location);retu\
rn t===void 0?u(X,{children:J(e.name)}):u("a",{href:t,children:J(e.name)})}f\
unction ws(e){return e!==null?u(X,{children:z(e)}):u("span",{class:"note",ch\
ildren:"unknown"})}var zd=[{title:"Role",cell:({role:e,voter:t})=>u(X,{child\
ren:[u("span",{class:\`chip \${e}\`,children:e}),u("span",{class:"sub",child\
ren:t?"voter":"no vote"})]})},{title:"Health",cell:({alive:e,lastContactMs:t\
})=>u(X,{children:[u(ct,{tone:e?"good":"bad",children:e?"reachable":"unreach\
able"}),u("span",{class:"sub",children:t===null?"":t===0?"now":\`\${at(t)} a\
go\`})]})},{title:"Lag in entries",kind:"number",cell:({lag:e})=>(e??0)<Id?w\
s(e):u("b",{class:"warn",children:ws(e)})},{title:"Match index",kind:"number\
",cell:({matchIndex:e})=>ws(e)},{title:"gRPC address",cell:({rpcAddr:e})=>u(\
"code",{children:J(e)})}];function qd({status:e}){let{members:t,node:n,leade\
r:o,source:r}=e,l=\`As only \${J(n.name)} sees them, because it has no conta\
ct with a leader\`,s=r==="leader"?"As the leader sees them":l,a=Qr(e,o?.id)?\
"As this node, the leader, sees them":s;return u(Ne,{id:"members",title:"Mem\
bers",tools:u("span",{class:"note",children:a}),children:u(Bt,{title:"Member\
s",columns:[{title:"Member",cell:p=>{let h=Object.entries(p.tags??{}).map(g=\
>g.join("="));return u(X,{children:[Qr(e,p.id)?J(p.name):u(xu,{...p}),Qr(e,p\
.id)&&u("span",{class:"note",children:" this node"}),u("code",{class:"sub",c\
hildren:J([p.httpAddr,...h].join(" "))})]})}},...zd],rows:t.toSorted((p,h)=>\
p.name.localeCompare(h.name,"en",{numeric:!0})),idOf:({id:p})=>p,empty:"This\
 node doesn't belong to a cluster yet."})})}function Bd(e,t){let n={atMs:Ze.\
wallNow(),histogram:Vi(e)},{samples:o=[],points:r}=t??{},l=o.filter(f=>f.atM\
s>=n.atMs-Wd),s=l[0]??o.at(-1),a=[.5,.99].map(f=>Ei(s?.histogram,n.histogram\
,f)).map(f=>f&&f*1e3);return{samples:[...l,n],points:Wn(r,{atMs:n.atMs,value\
s:a})}}function Ud({status:e}){let{leader:t}=e,n=Qr(e,t?.id),{value:o,proble\
m:r}=Te("metrics",async(s,a)=>Bd(await s.text("metrics"),a),{hasRates:!0,wei\
ght:4,isPaused:!n});return u(Qn,{title:"Append latency",lines:[["p50","blue"\
],["p99","amber"]],points:o?.points,format:at,children:[n?r?.message??"Appen\
ds that this node answered, estimated from buckets.":"Only the leader measur\
es appends.",!n&&t&&u(X,{children:[" See ",u(xu,{...t}),"."]})]})}function G\
d(){let e="cluster/explain",{value:t}=Te(e,async o=>o.json(e),{everyMs:1e4})\
;if(!t?.findings.length)return null;let n={error:"bad",warning:"warn",info:"\
plain"};return u(Ne,{title:"Findings",children:u("ul",{class:"card-body",chi\
ldren:t.findings.map(({code:o,severity:r,detail:l,action:s})=>u("li",{childr\
en:[u(ct,{tone:n[r],children:o})," ",J(l),u("span",{class:"sub",children:J(s\
)})]}))})})}var Yr=new Nt(void 0),Yn=new Nt(void 0);Ce.listen(()=>{Yr.set(vo\
id 0),Yn.set(void 0)});var Pu="The node hasn't said yet what you may do.",Kd\
={not_applied:"Nothing was changed.",unknown:"The change may have been made.\
"};function Zr(e){let t=Ye(["logs",e,"rights"]),{value:n}=Te(t,async o=>o.js\
on(t),{everyMs:3e4});return n===void 0?Pu:n.reason??void 0}function Xr({reas\
on:e}){return e===void 0||e===Pu?null:u("p",{class:"notice plain",children:[\
u("strong",{children:"You can't change anything here."})," ",e]})}function Z\
n(e){let{change:t,refusal:n,question:o}=e,[r,l]=Ee(!1),s=async()=>{if(n!==vo\
id 0&&Yn.set({tone:"bad",text:n}),!(n!==void 0||r)){if(o!==void 0){Yr.set({.\
..o,change:t});return}l(!0),await Cu(t,void 0),l(!1)}};return u("button",{ty\
pe:"button",class:e.isDangerous?"danger":void 0,"aria-label":e.label,"aria-d\
isabled":n!==void 0||r,title:n,onClick:()=>{s()},children:e.children})}async\
 function Cu(e,t){Yn.set(void 0);try{Yn.set({tone:"good",text:await e(t)})}c\
atch(n){let{message:o,outcome:r}=In(n);Yn.set({tone:"bad",text:\`\${o} \${Kd\
[r??""]??""}\`})}zn()}function Tu(){let e=Fn(Yr),t=Fn(Yn);return u(X,{childr\
en:[e&&u(Jd,{...e}),u("div",{id:"result",role:"status",children:t&&u("p",{cl\
ass:\`notice \${t.tone}\`,children:[u("span",{children:J(t.text,500)}),u("bu\
tton",{type:"button",onClick:()=>Yn.set(void 0),children:"Dismiss"})]})})]})\
}function Jd({title:e,body:t,verb:n,change:o}){let r=$e(null);return _n(()=>\
r.current?.showModal(),[]),u("dialog",{ref:r,"aria-labelledby":"question",on\
Close:()=>Yr.set(void 0),children:u("form",{onSubmit:l=>{l.preventDefault(),\
Cu(o,l.currentTarget),r.current?.close()},children:[u("h2",{id:"question",ch\
ildren:e}),t,u("div",{class:"row end",children:[u("button",{type:"button",on\
Click:()=>r.current?.close(),children:"Cancel"}),u("button",{type:"submit",c\
lass:"primary danger",children:n})]})]})})}var Qd={not_applied:"Nothing was \
appended.",unknown:"It may have been appended. It's safe to press Append aga\
in: nothing is appended twice.",applied:"It was appended."};function Mu(e){l\
et{log:t,refusal:n}=e,o=$e(null),r=$e(void 0),[l,s]=Ee(void 0),a=p=>o.curren\
t?.querySelector(\`[name=\${p}]\`)?.focus();_n(()=>a("message"),[]);let f=as\
ync()=>{if(o.current===null||n!==void 0||l==="busy")return;let p=Zd(o.curren\
t);if(typeof p!="string"){a(p.field),s(u("p",{class:"fault",children:J(p.fau\
lt)}));return}s("busy"),r.current??=\`dashboard-\${xi.uuid()}\`;let{said:h,i\
sAppended:g}=await Xd(t,{body:p,attempt:r.current});g&&(r.current=void 0),s(\
h),zn()};return u(Ne,{id:"append",title:"Append a record",tools:u(Fe,{to:ce(\
{append:""}),children:"Close"}),children:u("form",{ref:o,class:"card-body",a\
utocomplete:"off",onInput:()=>r.current=void 0,onKeyDown:({key:p,ctrlKey:h,m\
etaKey:g,isComposing:b})=>{p==="Enter"&&(h||g)&&!b&&f()},onSubmit:p=>{p.prev\
entDefault(),f()},children:[u(Yd,{}),u("div",{class:"row",children:[u("butto\
n",{type:"submit",class:"primary","aria-disabled":n!==void 0||l==="busy",tit\
le:n,children:"Append"}),u("span",{class:"note",children:n??"or press Ctrl+E\
nter"})]}),u("div",{role:"status",children:l==="busy"?"Appending\\u2026":l})\
]})})}function Yd(){return u("div",{class:"fields",children:[u("label",{clas\
s:"whole",children:["Value",u("textarea",{name:"message",rows:4,spellcheck:!\
1})]}),u("label",{children:["Store as",u("select",{name:"form",children:[u("\
option",{children:"Text"}),u("option",{children:"JSON"})]})]}),u("label",{ch\
ildren:["Key (optional)",u("input",{name:"key",type:"text",spellcheck:!1})]}\
),u("label",{children:["Headers (optional)",u("textarea",{name:"headers",row\
s:1,spellcheck:!1,placeholder:"name: value"})]})]})}function Zd(e){let t=It(\
e,"message"),n=It(e,"form")==="JSON";try{n&&JSON.parse(t)}catch(l){return{fi\
eld:"message",fault:\`This isn't JSON: \${l.message}\`}}let o=new Map;for(le\
t l of It(e,"headers").match(/\\S.*/g)??[]){let[,s,a=""]=/^([^:]+):\\s*(.*)$\
/.exec(l)??[];if(s===void 0)return{field:"headers",fault:"Write each header \
as name: value."};o.set(s.trim(),a)}let r=JSON.stringify({json:n,key:It(e,"k\
ey")||void 0,headers:o.size>0?Object.fromEntries(o):void 0});return\`{"messa\
ge":\${n?t:JSON.stringify(t)},\${r.slice(1)}\`}async function Xd({name:e,id:\
t},{body:n,attempt:o}){let r=t===0?"dashboard/append":Ye(["logs",e,"data"],{\
id:t}),l=Ze.now();try{let a=await(await Ft(r,{method:"POST",headers:{"Idempo\
tency-Key":o},body:n})).text(),{offset:f,duplicate:p}=JSON.parse(a),h=\` in \
\${at(Ze.now()-l)}, on the disks of a majority\`;return{said:u("p",{class:"n\
otice good",children:[p?"Already appended":"Appended"," at offset"," ",u("a"\
,{href:ce({tab:"",record:f}),children:z(f)}),p?"":h,"."]}),isAppended:!0}}ca\
tch(s){let{message:a,outcome:f}=In(s);return{said:u("p",{class:"notice bad",\
children:\`\${J(a)} \${Qd[f??""]??""}\`}),isAppended:!1}}}function Ru(e){let\
{log:t,cursors:n}=e;return u(X,{children:[u(Ie,{of:n,what:"the cursors"}),u(\
No,{title:"Cursors",columns:[{title:"Name",cell:({name:r})=>J(r),rank:({name\
:r})=>r},{title:"Status",kind:"wide",cell:r=>u(Sn,{of:hs(r,t)})},{title:"Off\
set",kind:"number",cell:({offset:r})=>u("a",{href:je(["logs",t.name],{from:r\
}),children:z(r)}),rank:({offset:r})=>r},{title:"Lag",kind:"number",cell:({l\
ag:r})=>z(r),rank:({lag:r})=>r},{title:"Holder",cell:({holder:r})=>J(r??"\\u\
2013")},{title:"Last moved",kind:"tight",cell:({movedAt:r})=>u(kn,{at:r})},{\
title:"Actions",kind:"actions",cell:r=>u(ep,{...e,cursor:r})}],rows:n.value,\
hasFailed:n.problem!==void 0,idOf:({id:r})=>r,textOf:({name:r,holder:l})=>\`\
\${r} \${l??""}\`,order:"Lag",empty:"This log has no cursors. A cursor appea\
rs when a reader first saves its place."})]})}function ep({log:e,refusal:t,c\
ursor:n}){let o=J(n.name),r=async a=>{let f=Number(a&&It(a,"offset")),p=JSON\
.stringify({offset:f,reset:!0,id:n.id,logId:e.id});return await Ft(Ye(["logs\
",e.name,"cursors",n.name]),{method:"PUT",body:p}),\`The cursor \${o} is at \
offset \${z(f)} now.\`},l=n.holder===null?void 0:"A reader holds this cursor\
. Stop it first.",s=u(tp,{log:e,cursor:n});return u(Zn,{change:r,refusal:t??\
l,label:\`Reset \${o}\`,question:{title:\`Reset the cursor \${o}?\`,body:s,v\
erb:"Reset"},children:"Reset"})}function tp(e){let{startOffset:t}=e.log,{off\
set:n,lag:o}=e.cursor,r=Math.max(e.log.endOffset,n+o),[l,s]=Ee(String(n));re\
turn u(X,{children:[u("p",{children:["It is at offset ",z(n),". If you move \
it back, its reader gets records again. If you move it forward, its reader s\
kips records."]}),u("label",{children:["New offset",u("input",{name:"offset"\
,type:"number",required:!0,min:t,max:r,value:l,onInput:a=>s(a.currentTarget.\
value)})]}),u("div",{class:"row",children:[u("button",{type:"button",onClick\
:()=>s(String(t)),children:["Start: ",z(t)]}),u("button",{type:"button",onCl\
ick:()=>s(String(r)),children:["End: ",z(r)]})]})]})}var Xn={row:300,card:2e\
4},el=4096,Lu=200;function or({record:e,max:t=80}){let{key:n,keyBytes:o}=e;r\
eturn o!==void 0?u(vs,{base64:o,max:t/4}):n===void 0||n===""?u("span",{class\
:"note",children:n===""?"empty":"\\u2013"}):u("code",{children:J(n,t)+(n.len\
gth>t?"\\u2026":"")})}function vs({base64:e,max:t}){return u(X,{children:[u(\
ct,{children:"bytes"})," ",u("code",{children:Ni(e,t)})]})}function rr({reco\
rd:{message:e,form:t}}){if(t==="null")return u(ct,{children:"no value"});if(\
t==="bytes")return u(vs,{base64:e,max:16});if(e==="")return u("span",{class:\
"note",children:"empty"});let n=e.length-Xn.row;return u(X,{children:[u("cod\
e",{class:"preview",children:J(e,Xn.row)}),n>0&&u("span",{class:"note",child\
ren:Xt(n,"more character")})]})}function Au(e){let{log:t,offset:n}=e,o=Vl(t,\
{offset:n}),r=Te(o,async a=>Ci(await a.text(o)),{everyMs:1/0}),l=$e(null);At\
(()=>{let a=document.activeElement;return()=>{a instanceof HTMLElement&&a.fo\
cus({preventScroll:!0})}},[]),At(()=>{l.current?.contains(document.activeEle\
ment)||l.current?.focus()},[n]);let s=u(Fe,{to:ce({record:"",as:""}),childre\
n:"Close"});return u("div",{class:"beside",ref:l,tabIndex:-1,children:u(Ne,{\
id:"record",title:\`Record \${z(n)}\`,tools:s,children:[u(Ie,{of:r,what:"thi\
s record"}),r.value&&u(np,{record:r.value,path:o}),u("div",{class:"card-foot\
",children:[u(Fe,{to:n>t.startOffset&&ce({record:n-1}),children:"Previous"})\
,u(Fe,{to:n+1<t.endOffset&&ce({record:n+1}),children:"Next"}),u(Fe,{to:t.end\
Offset>0&&ce({record:t.endOffset-1}),children:"Newest"})]})]})})}function np\
({record:e,path:t}){let{timestamp:n,producedAtMs:o,form:r,message:l,headers:\
s={}}=e,a=Object.entries(s).map(([g,b])=>({name:g,value:b})),f=e.headerList?\
?a,p=[["Time",u(kn,{at:n})]];o!==void 0&&p.push(["Producer's time",Cr(o)]),p\
.push(["Key",u(or,{record:e,max:Xn.card})]);let h=r==="bytes"?bn(atob(l).len\
gth):Xt(l.length,"character");return p.push(["Value",r==="null"?u(rr,{record\
:e}):\`\${r}, \${h}\`]),u("div",{class:"card-body",children:[u(ut,{as:"list"\
,facts:p}),f.length>0&&u("h3",{children:"Headers"}),f.length>0&&u(ut,{as:"li\
st",facts:f.slice(0,Lu).map(op)}),r!=="null"&&u(rp,{record:e,path:t}),u("p",\
{class:"note",children:[l.length>Xn.card||f.length>Lu?"This is only a part. \
":"",u("a",{href:t,onClick:Lr,children:"Show all as JSON"})]})]})}function o\
p({name:e,value:t,encoding:n}){let o=J(e,1e3);return t===null?[o,u(ct,{child\
ren:"no value"})]:n==="base64"?[o,u(vs,{base64:t,max:el})]:[o,u("code",{chil\
dren:J(t,Xn.card)})]}function rp({record:e,path:t}){let{message:n,form:o}=e,\
r=Hn(()=>o==="bytes"||n.length>Xn.card?void 0:Ri(n),[e]),l=[...r?["JSON"]:[]\
,...o==="bytes"?[]:["Text"],"Bytes"],s=l.find(p=>p===Ce.value.query.as)??l[0\
],a={Accept:"application/octet-stream"},f=Te(t,async p=>{let h=await p.blob(\
t,{headers:a}),g=Li(new Uint8Array(await h.slice(0,el).arrayBuffer()));retur\
n h.size>el?\`\${g}
\${Xt(h.size-el,"more byte")}\`:g},{everyMs:1/0,isPaused:s!=="Bytes"});retur\
n u(X,{children:[u("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:l.map(p=>u("a",{href:ce({as:p}),"aria-current":p===s?"true":void 0,ch\
ildren:p}))}),u(Ie,{of:f,what:"the bytes"}),u("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:s==="Bytes"?"dump":"",children:[s==="JSON"&&r?.m\
ap(({kind:p,text:h})=>u("span",{class:p,children:J(h)})),s==="Text"&&J(n,Xn.\
card),s==="Bytes"&&f.value]})]})}var Nu=50,lp=[{title:"Offset",kind:"tight",\
cell:({offset:e})=>u("a",{href:ce({record:e}),"aria-label":\`Read offset \${\
e}\`,children:z(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>u(kn,\
{at:e})},{title:"Key",cell:e=>u(or,{record:e})},{title:"Value",kind:"wide",c\
ell:e=>u(rr,{record:e})}];function Ou({log:e}){let{from:t="",key:n="",record\
:o=""}=Ce.value.query,r=t==="",[l,s]=Ee(void 0),a=r&&l===n,f=Te(\`\${t} \${n\
}\`,r?Hi(e,n):async C=>Ko(C,e,{from:t,key:n,limit:Nu}),r?{everyMs:500,everyM\
sMax:3e3,isPaused:a}:{everyMs:1/0}),{value:p,problem:h}=f,g=a?"Paused":p&&!h\
?"Live":"Connecting",b=Uo(o),y=r&&u(X,{children:[u(ct,{tone:g==="Live"?"good\
":"plain",children:g}),u("button",{type:"button",onClick:()=>s(a?void 0:n),c\
hildren:a?"Resume":"Pause"})]}),S=r?p?.records.at(-1)?.offset:void 0;return \
u("div",{class:b===void 0?"split":"split open",children:[b!==void 0&&u(Au,{l\
og:e,offset:b}),u(Ne,{id:"records",title:r?"Newest records":"Records",tools:\
y,children:[u("div",{class:"toolbar",children:[u(ap,{}),u(sp,{log:e,page:p})\
]}),u(Ie,{of:f,what:"the records"}),u(Bt,{title:r?"Records, newest first":"R\
ecords, oldest first",columns:lp,rows:r?p?.records.toReversed():p?.records,i\
dOf:({offset:C})=>C,chosenId:b,empty:r?"There are no records yet.":"There ar\
e no records on this page.",hasFailed:h!==void 0})]}),u(Dr,{text:S===void 0?\
"":\`Newest offset: \${S}.\`,everyMs:2e4})]})}function sp(e){let{from:t="",k\
ey:n=""}=Ce.value.query,{log:o,page:r}=e,l=r?.records[0]?.offset??Math.min(r\
?.next??0,o.endOffset),s=Math.max(o.startOffset,l-Nu),a=r?.next??1/0;return \
u("nav",{class:"row","aria-label":"Pages of records",children:[n!==""&&u(Fe,\
{to:ce({key:"",from:""}),children:["Clear key ",J(n,30)]}),u(Fe,{to:t!=="ear\
liest"&&ce({from:"earliest"}),children:"Oldest"}),u(Fe,{to:n===""&&l>o.start\
Offset&&ce({from:s}),children:"Older"}),u(Fe,{to:t!==""&&a<o.endOffset&&ce({\
from:a}),children:"Newer"}),u(Fe,{to:t!==""&&ce({from:""}),children:"Follow"\
})]})}function ip(e,t){if(e==="Key")return ce({key:t,from:"",record:""});if(\
e==="Offset"){let o=Uo(t);return o===void 0?void 0:ce({key:"",from:o,record:\
o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))return ce({from:\`timest\
amp:\${n.toISOString()}\`,record:""})}function ap(){let[e,t]=Ee(Ce.value.que\
ry.key?"Key":"Offset"),[n,o]=Ee(!1),r=s=>{let a=ip(e,It(s,"place"));o(a===vo\
id 0),a!==void 0&&Pr(a)},l={name:"place","aria-label":e,"aria-invalid":n};re\
turn u("form",{class:"row",autocomplete:"off",onSubmit:s=>{s.preventDefault(\
),r(s.currentTarget)},children:[u("select",{"aria-label":"Jump to",value:e,o\
nChange:s=>{t(s.currentTarget.value),o(!1)},children:["Offset","Time","Key"]\
.map(s=>u("option",{value:s,children:s}))}),e==="Time"?u("input",{...l,type:\
"datetime-local",step:1},e):u("input",{...l,type:"text",placeholder:e==="Key\
"?"order-7":"0"},e),u("button",{type:"submit",children:"Go"}),n&&u("p",{clas\
s:"fault",role:"alert",children:e==="Time"?"Enter a day and a time.":"An off\
set is a whole number from 0."})]})}function Du({name:e}){let t=Ye(["logs",e\
]),n=Te(t,async(p,h)=>Ar([await p.json(t)],h)),o=Zr(e),r=n.problem?.code==="\
unknown-log",l=r?void 0:n.value?.logs[0],[,s,a]=/^(.+)~(\\d+)$/.exec(e)??[],\
f=Ce.value.query.append!==void 0;return u(X,{children:[u(vt,{title:e,above:[\
["Logs",je([])]],beside:s&&u(ct,{children:["Partition ",a," of a Kafka topic\
"]}),children:l&&u("a",{class:"button primary",href:ce({append:f?"":1}),"ari\
a-expanded":f,children:"Append a record"})}),u(Ie,{of:r?{problem:n.problem}:\
n,what:"this log"}),u(Xr,{reason:o}),l&&u(up,{log:l,refusal:o},l.id)]})}func\
tion up(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,l=Te(n,async h=\
>h.list("logs",n,"cursors")),s=nr(n),{tab:a="records",append:f}=Ce.value.que\
ry,p=l.value?.length?Math.max(...l.value.map(h=>h.lag)):void 0;return u(X,{c\
hildren:[f!==void 0&&u(Mu,{...e}),u(ut,{as:"tiles",facts:[["Records/s",He(t.\
rate,yn)],["Records",z(r-o)],["Size",bn(t.bytes)],["Start offset",z(o)],["En\
d offset",z(r)],["Largest lag",He(p,z)]]}),u(Or,{current:a,tabs:[["records",\
"Records"],["cursors","Cursors",He(l.value?.length,z)],["queues","Queues",He\
(s.value?.length,z)],["settings","Settings"]]}),a==="records"&&u(Ou,{log:t})\
,a==="cursors"&&u(Ru,{...e,cursors:l}),a==="queues"&&u(_s,{queues:s}),a==="s\
ettings"&&u(cp,{log:t})]})}function cp({log:e}){let{id:t,retentionMs:n,reten\
tionBytes:o,keys:r}=e;return u(Ne,{title:"Settings",children:u("div",{class:\
"card-body",children:u(ut,{as:"list",facts:[["Retention by age",n===0?"no li\
mit":at(n)],["Retention by size",o===0?"no limit":bn(o)],["Index by key",r==\
=!0?"on":"off"],["Id",t]]})})})}var fp=25,Eu={dead:{title:"Dead jobs",time:"\
Died",run:"Retry",route:"retry"},delayed:{title:"Delayed jobs",time:"Due",ru\
n:"Run",route:"run"}};function $u(e){let{queue:t,state:n}=e,{from:o}=Ce.valu\
e.query,r={id:t.id,from:o,limit:fp},l=Ye(["logs",t.log,"queues",t.name,n],r)\
,s=Te(l,async g=>Tr(await g.text(l))),{title:a,time:f}=Eu[n],p=[{title:"Offs\
et",kind:"tight",cell:({offset:g})=>u("a",{href:je(["logs",t.log],{from:g,re\
cord:g}),children:z(g)})},{title:"Key",cell:g=>u(or,{record:g})},{title:"Val\
ue and last error",kind:"wide",cell:g=>u(X,{children:[u(rr,{record:g}),g.err\
or!=null&&u("code",{class:"error",children:J(g.error)})]})},{title:"Attempts\
",kind:"number",cell:({attempt:g=0})=>z(g)},{title:f,kind:"tight",cell:({die\
dAt:g,dueAt:b=""})=>u(kn,{at:g??b})},{title:"Actions",kind:"actions",cell:({\
offset:g})=>u(Vu,{...e,offset:g})}],h=s.value?.next??void 0;return u(Ne,{id:\
"jobs",title:a,tools:t[n]>0&&u(Vu,{...e}),children:[u(Ie,{of:s,what:"the job\
s"}),u(Bt,{title:a,columns:p,rows:s.value?.records,hasFailed:s.problem!==voi\
d 0,idOf:({offset:g})=>g,empty:\`There are no \${o===void 0?"":"more "}\${n}\
 jobs.\`}),(o!==void 0||h!==void 0)&&u("div",{class:"card-foot",children:[u(\
Fe,{to:o!==void 0&&ce({from:""}),children:"First"}),u(Fe,{to:h!==void 0&&ce(\
{from:h}),children:"Next"})]})]})}function Vu({queue:e,state:t,refusal:n,off\
set:o}){let{run:r,route:l}=Eu[t],s=o===void 0,a=s?\`all \${t} jobs\`:\`job \$\
{o}\`,f=["logs",e.log,"queues",e.name,t],p=async(y,S)=>{let C=await Ft(Ye(S,\
{id:e.id,offsets:o}),{method:y});return Xt(JSON.parse(await C.text()).count,\
"job")},h=s?\`The queue has \${Xt(e[t],\`\${t} job\`)}. \`:"",g=u("p",{child\
ren:[h,"Workers get them as soon as they are free."]}),b=u("p",{children:[h,\
"A dropped job never runs again. Its record stays in the log."]});return u(X\
,{children:[u(Zn,{change:async()=>\`\${await p("POST",[...f,l])} will run no\
w.\`,refusal:n,label:\`\${r} \${a}\`,...s&&{question:{title:\`\${r} \${a}?\`\
,body:g,verb:r}},children:s?\`\${r} all\`:r}),u(Zn,{change:async()=>\`Droppe\
d \${await p("DELETE",f)}.\`,refusal:n,label:\`Drop \${a}\`,question:{title:\
\`Drop \${a}?\`,body:b,verb:"Drop"},isDangerous:!0,children:s?"Drop all":"Dr\
op"})]})}var dp=[["Waiting","blue"],["Active","green"],["Delayed","amber"],[\
"Dead","red"]];function pp(e,t){let n=t?.queue.id===e.id?t:void 0,o=Ze.wallN\
ow(),{waiting:r,active:l,delayed:s,dead:a,done:f}=e,p=Go(f-(n?.queue.done??0\
),o-(n?.rates.at(-1)?.atMs??o));return{queue:e,jobs:Wn(n?.jobs,{atMs:o,value\
s:[r,l,s,a]}),rates:Wn(n?.rates,{atMs:o,values:[p]})}}function ju({log:e,nam\
e:t}){let n=Ye(["logs",e,"queues",t]),o=Te(n,async(h,g)=>pp(await h.json(n),\
g)),r=Zr(e),l=o.problem?.code.startsWith("unknown-")===!0,s=l?void 0:o.value\
,a=s?.queue,f=async()=>{let h=JSON.stringify({id:a?.id,paused:!a?.paused});r\
eturn await Ft(n,{method:"PUT",body:h}),a?.paused?"The queue runs again.":"T\
he queue is paused. Active jobs finish."},p=[["Queues",je(["queues"])],[e,je\
(["logs",e],{tab:"queues"})]];return u(X,{children:[u(vt,{title:t,above:p,be\
side:a&&u(Sn,{of:Do(a)}),children:a&&u(Zn,{change:f,refusal:r,children:a.pau\
sed?"Resume":"Pause"})}),u(Ie,{of:l?{problem:o.problem}:o,what:"this queue"}\
),u(Xr,{reason:r}),s&&u(mp,{...s,refusal:r},a?.id)]})}function mp(e){let{que\
ue:t,refusal:n}=e,{tab:o="dead"}=Ce.value.query,r=t.waiting===0?"\\u2013":at\
(t.oldestMs);return u(X,{children:[u(ut,{as:"tiles",facts:[...gs([t]).slice(\
0,-1),["Oldest waiting",r]]}),u("div",{class:"pair",children:[u(Qn,{title:"J\
obs",lines:dp,points:e.jobs,format:yn}),u(Qn,{title:"Done",lines:[["Jobs/s",\
"green"]],points:e.rates,format:yn})]}),u(Or,{current:o,tabs:[["dead","Dead"\
,z(t.dead)],["delayed","Delayed",z(t.delayed)],["workers","Workers",z(t.work\
ers.length)],["settings","Settings"]]}),(o==="dead"||o==="delayed")&&u($u,{q\
ueue:t,state:o,refusal:n}),o==="workers"&&u(Ne,{title:"Workers",children:u(B\
t,{title:"Workers",columns:[{title:"Name",cell:({name:l})=>J(l)},{title:"Act\
ive jobs",kind:"number",cell:({active:l})=>z(l)}],rows:t.workers.map((l,s)=>\
({...l,at:s})),idOf:({at:l})=>l,empty:"No worker is connected."})}),o==="set\
tings"&&u(hp,{queue:t})]})}function hp({queue:e}){return u(Ne,{title:"Settin\
gs",children:u("div",{class:"card-body",children:u(ut,{as:"list",facts:[["At\
tempts",z(e.attempts)],["First backoff",at(e.backoffMs)],["Longest backoff",\
at(e.backoffMsMax)],["Lease",at(e.leaseMs)],["Dead jobs stay",at(e.deadMs)],\
["Order",e.order==="key"?"by key":"none"],["Id",e.id]]})})})}function Hu(e){\
let t=$e(null);return _n(()=>{document.title=\`\${e.server}: Token needed \\\
xB7 proglog\`,t.current?.focus()},[e.server]),u("main",{class:"sign-in",chil\
dren:u("form",{class:"card card-body",autocomplete:"off",onSubmit:n=>{n.prev\
entDefault(),Oi(It(n.currentTarget,"token").trim())},children:[u("img",{src:\
"dashboard/icon.svg",alt:"",width:"40",height:"40"}),u("h1",{children:[e.ser\
ver," needs a token"]}),u("p",{class:"note",id:"token-note",children:"A toke\
n is a secret from the cluster's access file. This page keeps it until you c\
lose the tab."}),u("label",{children:["Token",u("input",{ref:t,name:"token",\
type:"password",autocomplete:"off",required:!0,"aria-invalid":e.isRefused,"a\
ria-describedby":"token-fault token-note"})]}),e.isRefused&&u("p",{id:"token\
-fault",class:"fault",children:"The node doesn't accept this token."}),u("bu\
tton",{type:"submit",class:"primary",children:"Continue"})]})})}var gp=[["Lo\
gs",[],"M4 6h16M4 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 \
12.5l9 4 9-4M3 17l9 4 9-4"],["Cluster",["cluster"],"M4 4h16v7H4zM4 14h16v7H4\
zM8 7.5h.1M8 17.5h.1"]];function _p(){let{state:e,token:t}=Fn(vn),n=Fn(wo);r\
eturn e!=="open"?u(Hu,{server:n,isRefused:e==="refused"}):u(yp,{server:n,has\
Token:t!==""})}function yp(e){let{path:t}=Fn(Ce),n=Te("cluster",async f=>f.j\
son("cluster",{timeoutMs:5e3})),o=n.value&&Nr(n.value),r=n.problem!==void 0,\
l=$e(null),s=t.join("/"),a=$e(s);return At(()=>{let f=r?"No answer":\`\${e.s\
erver}: \${o?.title??"Connecting"}\`;document.title=[f,...t.slice(-1),"progl\
og"].join(" \\xB7 "),a.current!==s&&(a.current=s,l.current?.focus(),scrollTo\
(0,0))}),u("div",{class:r?"frame stale":"frame",children:[u("button",{type:"\
button",class:"skip",onClick:()=>l.current?.focus(),children:"Skip to the co\
ntent"}),u(wp,{...e,cluster:n,verdict:o}),u("main",{ref:l,tabIndex:-1,childr\
en:[r&&u(vp,{cluster:n}),!r&&o&&o.tone!=="good"&&s!=="cluster"&&u("p",{class\
:\`notice \${o.tone}\`,children:[u("strong",{children:[o.title,"."]})," ",J(\
o.text)]}),u(bp,{status:n.value})]}),u("footer",{children:["cluster","metric\
s","readyz?verbose","openapi.json"].map(f=>u("a",{href:f,onClick:Lr,children\
:["/",f.replace("?verbose","")]}))}),u(Tu,{}),u(Dr,{text:o&&!r?\`\${o.title}\
. \${o.text}\`:"",everyMs:4e3})]})}function bp({status:e}){let{path:t}=Ce.va\
lue,[n,o,r,l]=t,s=Te("logs",async(a,f)=>Ar(await a.list("logs"),f),{hasRates\
:!0,isPaused:o!==void 0||n==="queues"});if(o===void 0){if(n===void 0||n==="l\
ogs")return u(Su,{logs:s});if(n==="queues")return u(wu,{});if(n==="cluster")\
return u(ku,{status:e,logs:s})}else if(n==="logs"){let a=t.join("/");if(r===\
void 0)return u(Du,{name:o},a);if(r==="queues"&&l)return u(ju,{log:o,name:l}\
,a)}return u(vt,{title:"There is no such page",above:[["Logs",je([])]]})}fun\
ction wp(e){let{path:t}=Ce.value,{problem:n,atMs:o}=e.cluster,r=t[2]??(t[0]=\
=="logs"?void 0:t[0]),l=o===void 0?"No answer":\`As of \${wn(o)}\`;return u(\
"header",{children:[u("a",{class:"brand",href:je([]),children:[u("img",{src:\
"dashboard/icon.svg",alt:"",width:"28",height:"28"})," proglog"]}),u("nav",{\
"aria-label":"Sections",children:gp.map(([s,a,f])=>u("a",{href:je(a),"aria-c\
urrent":a[0]===r?"page":void 0,children:[u("svg",{viewBox:"0 0 24 24","aria-\
hidden":"true",children:u("path",{d:f})}),s]}))}),u("div",{class:"server",ch\
ildren:[u("span",{id:"server",children:e.server}),u("span",{id:"health",chil\
dren:n===void 0?u(ct,{tone:e.verdict?.tone??"plain",children:e.verdict?\`Clu\
ster: \${e.verdict.title}\`:"Connecting"}):u(ct,{tone:"bad",children:l})}),e\
.hasToken&&u("button",{type:"button",onClick:Di,children:"Forget the token"}\
)]})]})}function vp({cluster:{atMs:e,problem:t}}){return u("div",{class:"not\
ice bad banner",role:"alert",children:[u("p",{children:[u("strong",{children\
:e===void 0?"No answer.":"Connection lost."})," ",J(t?.message??"",500)," Th\
e page keeps asking."," ",e!==void 0&&\`It shows data from \${wn(e)}.\`]}),u\
("button",{type:"button",onClick:zn,children:"Retry now"})]})}ci(u(_p,{}),do\
cument.getElementById("app")??document.body);
`,
};
