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
var ce,ii,Oc,bn,Cl,vr,ai,yr,ui,Rl,Tl,Ec,Wo=Symbol.for("pv"),xr={},kr=[],Vc=/\
^m(i|n|o|s|text|space)$/,ci=Array.isArray,fi=kr.slice,In=Object.assign;funct\
ion jn(e){e&&e.parentNode&&e.remove()}function _r(e,t,n,o,r){var l={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Wo,_\
_v:r||++ii,__i:-1,__u:0};return!r&&ce.vnode&&ce.vnode(l),l}function K(e){ret\
urn e.children}function br(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion Fn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&Fn(e.__,e.__i+1)}function li(e){(8&e.__g||(e.__g|=8,bn.push(e),vr++))&&C\
l==ce.debounceRendering||((Cl=ce.debounceRendering)||queueMicrotask)(di)}fun\
ction di(){try{for(var e,t,n,o,r,l,s,a=1;bn.length;)if(ce.__k&&ce.__k(),bn.l\
ength>a&&bn.sort(ai),e=bn.shift(),a=bn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,l=[],s=[],(n=In({constructor:Wo},t)).__v=t.__v+1,ce.vnode&&ce.vnod\
e(n),Ll(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,l,o||Fn(t),32&t.__u,s),\
n.__v=t.__v,n.__.__k[n.__i]=n,gi(l,n,s),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(f){return f&&(n.__e\
=f.__e)})}finally{(vr=bn.length)&&(Cl||queueMicrotask)(di)}}function pi(e,t,\
n,o,r,l,s,a,f,p,h){var g,b,_,k,T,M,N,v=o.__k||kr;for(ci(t)||(t=[t]),f=$c(n,t\
,v,f,M=t.length),g=0;g<M;g++)(_=n.__k[g])!=null&&(b=~_.__i&&v[_.__i]||xr,_._\
_i=g,N=Ll(e,_,b,r,l,s,a,f,p,h),k=_.__e,(b.ref!=_.ref||8&b.__u)&&(b.ref&&Nl(b\
.ref,null,_,b),_.ref&&h.push(_.ref,_.__c||k,_)),T=T||k,!(4&_.__u)||_.__v&&f&\
&f==b.__e&&typeof _.type=="function"?typeof _.type=="function"&&N!==void 0?f\
=N:k&&(f=k.nextSibling):f=mi(_,f,e,!b.__v),b.__&&(b.__=b.__e=null),_.__u&=-2\
1);return n.__e=T,f}function $c(e,t,n,o,r){var l,s,a,f,p,h,g,b,_,k=n.length,\
T=k,M=0,N=0,v=e.__k=Array(r);for(l=0;l<r;l++)(s=t[l])!=null&&typeof s!="bool\
ean"&&typeof s!="function"?(typeof s!="object"||s.constructor===String?s=v[l\
]=_r(null,s):ci(s)?s=v[l]=_r(K,{children:s}):s.constructor===Wo&&s.__b?s=v[l\
]=_r(s.type,s.props,s.key,s.ref,s.__v):v[l]=s,f=l+M,s.__=e,s.__b=e.__b+1,a=n\
ull,~(p=s.__i=jc(s,n,f,T))&&(T--,(a=n[p])&&(a.__u|=2)),a&&a.__v?(s.__u|=16,p\
==f-1?M--:p==f+1?M++:p!=f&&(p>f?M--:M++,N=1)):(~p||(r>k?M--:r<k&&M++),typeof\
 s.type!="function"&&(s.__u|=4))):v[l]=null;if(N){for(h=[],g=[],l=0;l<r;l++)\
if((s=v[l])&&16&s.__u){for(M=0,b=h.length;M<b;)h[_=M+b>>1]<s.__i?M=_+1:b=_;h\
[M]=s.__i,g[l]=M+1}for(M=h.length;l--;)g[l]&&(g[l]==M?M--:v[l].__u|=4)}if(T)\
for(l=0;l<k;l++)!(a=n[l])||2&a.__u||(a.__e==o&&(o=Fn(a)),Dl(a,a));return o}f\
unction mi(e,t,n,o){var r,l,s,a,f;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(l=0;l<r.length;l++)(s=r[l])&&(s.__=e,t=mi(s,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=Fn(e))&&!t.parentNode&&(t=null),a=e.__\
e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(a!=f&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function jc(e,t,n,o){var\
 r,l=e.key,s=e.type,a=t[n],f=a&&!(2&a.__u);if(a===null&&l==null||f&&l==a.key\
&&s==a.type)return n;if(o>(f?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&l==a.key&&s==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&l==a.key&&s==a.type)return r}return-1}function si(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function gr(e,t,n,o,r){var l,s;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||si(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||si(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(s=Tl[\
t]||(Tl[t]=Ic(t)),(e.__a||(e.__a={}))[t]=Rl,l=t!=(t=t.replace(ui,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,s,l):e.removeE\
ventListener(t,s,l));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Ic(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[yr]==null)t[yr]=Rl++;else if(t[yr]<thi\
s.__a[e])return;return n(ce.event?ce.event(t):t)}}}function Ll(e,t,n,o,r,l,s\
,a,f,p){var h,g,b,_,k,T,M,N,v,L,S,G,V,Z,B,ee,W,R,Q=t.type;if(t.constructor!=\
=Wo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,g=l=[],h.node\
Type==8?a=wr(h,l):l.push(h),a=l[0]||a),(h=ce.__b)&&h(t);e:if(typeof Q=="func\
tion"){b=s.length;try{if(N=t.props,v=(h=Q.prototype)&&h.render,L=(h=Q.contex\
tType)&&o[h.__c],S=h?L?L.props.value:h.__:o,(_=n.__c)?(t.__c=_,2&_.__g&&(_._\
_g|=1)):(v?t.__c=_=new Q(N,S):(t.__c=_=new br(N,S),_.constructor=Q,_.render=\
Hc),L&&L.sub(_),_.state||(_.state={}),_.__n=o,_.__g|=8,_.__h=[],_.__k=[]),v&\
&(_.__s||(_.__s=_.state),Q.getDerivedStateFromProps&&(_.__s==_.state&&(_.__s\
=In({},_.__s)),In(_.__s,Q.getDerivedStateFromProps(N,_.__s)))),k=_.props,T=_\
.state,_.__v=t,n.__c){if(N!==k&&v&&!Q.getDerivedStateFromProps&&_.componentW\
illReceiveProps&&_.componentWillReceiveProps(N,S),t.__v==n.__v&&!(8&_.__g)||\
!(4&_.__g)&&_.shouldComponentUpdate&&_.shouldComponentUpdate(N,_.__s,S)===!1\
){t.__v!=n.__v&&(_.props=N,_.state=_.__s,_.__g&=-9),t.__e=n.__e,t.__k=n.__k,\
t.__k.some(function(A){A&&(A.__=t)}),kr.push.apply(_.__h,_.__k),_.__k=[],_._\
_h.length&&s.push(_),a=Fn(n);break e}_.componentWillUpdate&&_.componentWillU\
pdate(N,_.__s,S),v&&_.componentDidUpdate&&_.__h.push(function(){_.componentD\
idUpdate(k,T,M)})}else v&&!Q.getDerivedStateFromProps&&_.componentWillMount&\
&_.componentWillMount(),v&&_.componentDidMount&&_.__h.push(_.componentDidMou\
nt);_.context=S,_.props=N,_.__P=e,_.__g&=-5,G=ce.__r,V=v?1:25;do _.__g&=-9,G\
&&G(t),h=_.render(_.props,_.state=_.__s,_.context);while(8&_.__g&&--V);v&&(k\
r.push.apply(_.__h,_.__k),_.__k=[]),_.state=_.__s,_.getChildContext&&(o=In({\
},o,_.getChildContext())),v&&n.__c&&_.getSnapshotBeforeUpdate&&(M=_.getSnaps\
hotBeforeUpdate(k,T)),Z=h&&h.type===K&&h.key==null?h.props.children:h,N.__P&\
&(h=a,r=(e=N.__P).namespaceURI,f=l=null,n.props&&n.props.__P!=e&&(n.__k.some\
(function(A){A&&Dl(A,A)}),n.__k=null),a=n.__k&&Fn(n,0)),a=pi(e,Z,t,n,o,r,l,s\
,a,f,p),N.__P&&(t.__e=null,a=h),t.__u&=-161,g&&g.some(jn),_.__h.length&&s.pu\
sh(_),1&_.__g&&(_.__g&=-4)}catch(A){if(s.length=b,t.__v=null,f||l)if(A&&A.th\
en){if(t.__u|=128|f,l){for(~(W=l.indexOf(a||void 0))||(W=l.length);(R=l[W-1]\
)&&R.nodeType==8;)W--;for(;W<l.length;W++)if(R=l[W])if(l[W]=null,B){if(R==ee\
)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(ee=wr(B=R))}}if\
(!B){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;B=a}(h=wr(B=t.__c\
.__z||(t.__c.__z=B)))?(t.__e=B,a=h):t.__e=a,a=a&&a.nextSibling}else l&&l.som\
e(jn);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(J){J&&(J\
.__=t)}),A&&A.then||hi(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),ce.__e(A,t,\
n)}}else a=t.__e=Fc(n.__e,t,n,o,r,l,s,f,p,e);return(h=ce.diffed)&&h(t),a}fun\
ction wr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.n\
extSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.data\
.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function hi(e){e&&(e.__c&&(e\
.__c.__g|=4),e.__k&&e.__k.some(hi))}function gi(e,t,n){for(var o=0;o<n.lengt\
h;)Nl(n[o++],n[o++],n[o++]);ce.__c&&ce.__c(t,e),e.some(function(r){try{e=r._\
_h,r.__h=[],e.some(function(l){l.call(r)})}catch(l){ce.__e(l,r.__v)}})}funct\
ion Fc(e,t,n,o,r,l,s,a,f,p){var h,g,b,_,k,T,M,N,v=n.props||xr,L=t.props,S=t.\
type;if(S=="svg"?r="http://www.w3.org/2000/svg":S=="math"?r="http://www.w3.o\
rg/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),l){for(h=0;h<l.le\
ngth;h++)if((k=l[h])&&(S?k.localName==S:k.nodeType==3)){e=k,l[h]=null;break}\
}if(!e){if(N=p.ownerDocument||document,!S)return N.createTextNode(L);e=N.cre\
ateElementNS(r,S,L.is?L:p),a&&(ce.__m&&ce.__m(t,l),a=!1),l=null}if(S){if(p=S\
=="template"&&e.content||e,l=S=="textarea"&&L.defaultValue!=null?null:l&&fi.\
call(p.childNodes),!a&&l)for(v={},h=0;h<e.attributes.length;h++)v[(k=e.attri\
butes[h]).name]=k.value;for(h in v)k=v[h],h=="dangerouslySetInnerHTML"?b=k:h\
=="children"||h in L||h=="value"&&"defaultValue"in L||h=="checked"&&"default\
Checked"in L||gr(e,h,null,k,r);for(h in L)k=L[h],h=="children"?_=k:h=="dange\
rouslySetInnerHTML"?g=k:h=="value"?T=k:h=="checked"?M=k:a&&typeof k!="functi\
on"||v[h]===k||gr(e,h,k,v[h],r);g?(a||b&&(g.__html==b.__html||g.__html==e.in\
nerHTML)||(e.innerHTML=g.__html),t.__k=[]):(b&&(e.textContent=""),(S=="forei\
gnObject"||r=="http://www.w3.org/1998/Math/MathML"&&Vc.test(S))&&(r="http://\
www.w3.org/1999/xhtml"),pi(p,_,t,n,o,r,l,s,l?l[0]:n.__k&&Fn(n,0),a,f),l&&l.s\
ome(jn)),a&&S!="textarea"||(h="value",S=="progress"&&T==null?e.removeAttribu\
te(h):T==null||T===e[h]&&(S!="progress"||T)||gr(e,h,T,v[h],r),h="checked",M!\
=null&&M!=e[h]&&gr(e,h,M,v[h],r))}else v===L||a&&e.data==L||(e.data=L);retur\
n e}function Nl(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o.__\
c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.curren\
t=t}catch(r){ce.__e(r,n)}}function Dl(e,t,n){var o,r,l,s;if(ce.unmount&&ce.u\
nmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Nl(o,null,t,e),o=e.__c){i\
f(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){ce.__e(a,t)}o\
.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Dl(o[s],t,typeof e.t\
ype!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=wr(o,l=[]))&&\
(o==e.__e&&l.some(jn),jn(r),jn(o)),jn(e.__e)),e.__e=e.__c=e.__=null}function\
 Hc(e,t,n){return this.constructor(e,n)}function yi(e,t){var n,o,r,l;ce.__&&\
ce.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k\
,t.__k=_r(K,{children:[e]}),r=[],l=[],Ll(t,t.__k,o||xr,xr,t.namespaceURI,o?n\
ull:t.firstChild?fi.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,l),gi(r\
,t.__k,l),t.__k.props.children=null}ce={__e:function(e,t,n,o){for(var r,l,s;\
t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((s=(l=r.constru\
ctor)&&l.getDerivedStateFromError)&&r.setState(l.getDerivedStateFromError(e)\
),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),s=1),s&&8&r.__g)return \
void(r.__g|=2)}catch(a){e=a}}throw vr=0,e}},ii=0,Oc=function(e){return e!=nu\
ll&&e.constructor===Wo},br.prototype.setState=function(e,t){var n=this.__s;n\
&&n!=this.state||(n=this.__s=In({},this.state)),typeof e=="function"&&(e=e(I\
n({},n),this.props)),e&&(In(n,e),this.__v&&(t&&this.__k.push(t),li(this)))},\
br.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push\
(e),li(this))},br.prototype.render=K,bn=[],vr=0,ai=function(e,t){return e.__\
v.__b-t.__v.__b},yr=Symbol(),ui=/(PointerCapture)$|Capture$/i,Rl=0,Tl={},Ec=\
0;var Pi,ht,_i,Al=Object.is,Sr=0,Mi=[],Pr=[],Ye=ce,bi=Ye.__r,wi=Ye.diffed,vi\
=Ye.__c,xi=Ye.unmount;function Bo(e){var t=Pi++;Ye.__h&&Ye.__h(ht,t,Sr||e),S\
r=0;var n=ht.__H||(ht.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}funct\
ion $e(e){return Sr=1,qc(Ri,e)}function qc(e,t,n){var o,r=Bo(2);return r.t=e\
,r.__c||(r.__=[n?n(t):Ri(void 0,t),function(l){var s=(r.__N||r.__)[0],a=r.t(\
s,l);Al(s,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=ht,ht.__f||(ht.\
__f=!0,ht.shouldComponentUpdate=(o=ht.shouldComponentUpdate,function(l,s,a){\
var f=this.__H;if(!f)return!0;var p=!1,h=this.props!=l;if(f.__.some(function\
(b){b.__N&&(p=!0,Al(b.__[0],b.__N[0])||(h=!0))}),o){var g=o.call(this,l,s,a)\
;return p?g||h:g}return!p||h}))),r.__}function At(e,t){var n=Bo(3);!Ye.__s&&\
El(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,ht.__H.__h.push(n))}function en(e,t){var\
 n=Bo(4);!Ye.__s&&El(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,ht.__h.push(n))}functi\
on He(e){return Sr=5,Hn(function(){return{current:e}},[])}function Hn(e,t){v\
ar n=Bo(7);return El(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Ci(){for(var\
 e=Bo(11),t=ht.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o\
&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Ti(e){for(var t,n=[],o=\
function(){try{zo(t)}catch(r){e?Ye.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=funct\
ion(){throw r},n.push(t))}};t=Pr.shift();)o();Pr=n}function Wc(){var e;do fo\
r(Ti(1);e=Mi.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(zo),t.__h.some\
(Ol),t.__h=[]}catch(n){t.__h=[],Ye.__e(n,e.__v)}}while(Pr.length)}Ye.__k=Ti,\
Ye.__r=function(e){bi&&bi(e);var t=e.__c,n=t.__H;n&&(ht==t?t.__h=[]:(n.__h.s\
ome(zo),n.__h.some(Ol)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o\
.u=o.__N=void 0})),ht=t,Pi=0},Ye.diffed=function(e){wi&&wi(e);var t=e.__c;t&\
&t.__H&&(t.__H.__h.length&&Si(Mi.push(t)),t.__H.__.some(function(n){n.u&&(n.\
__H=n.u)})),ht=null},Ye.__c=function(e,t){t.some(function(n){try{n.__h.some(\
zo),n.__h=n.__h.filter(function(o){return!o.__||Ol(o)})}catch(o){n.__h=[func\
tion(){throw o}]}}),vi&&vi(e,t)},Ye.unmount=function(e){xi&&xi(e);var t,n,o=\
e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void \
0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,Si(Pr.push(\
r))}else zo(r)}catch(l){t=l}}),o.__H=void 0,t&&Ye.__e(t,o.__v))};var ki=type\
of requestAnimationFrame=="function";function zc(e){var t=function(){clearTi\
meout(n),ki&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=ki&\
&requestAnimationFrame(t)}function Si(e){e!=1&&_i==Ye.requestAnimationFrame|\
|((_i=Ye.requestAnimationFrame)||zc)(Wc)}function zo(e){var t=e.__c;typeof t\
=="function"&&(e.__c=void 0,t())}function Ol(e){e.__c=e.__()}function El(e,t\
){return!e||e.length!=t.length||t.some(function(n,o){return!Al(n,e[o])})}fun\
ction Ri(e,t){return typeof t=="function"?t(e):t}var Ot=class{#e;#t=new Set;\
constructor(t){this.#e=t}get value(){return this.#e}set(t){this.#e=t;for(let\
 n of this.#t)n()}listen(t){return this.#t.add(t),()=>this.#t.delete(t)}};fu\
nction qn(e){let[,t]=$e({});return en(()=>e.listen(()=>t({})),[e]),e.value}v\
ar be=new Ot(Vl());addEventListener("hashchange",()=>be.set(Vl()));function \
Vl(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)$/s.exec(location.hash)??[];return{p\
ath:e.split("/").filter(o=>o!=="").map(Bc),query:Object.fromEntries(new URLS\
earchParams(t))}}function Bc(e){try{return decodeURIComponent(e)}catch{retur\
n e}}function Ae(e,t={}){let n=Object.entries(t).filter(([,o])=>o!==void 0&&\
o!=="").map(([o,r])=>\`\${o}=\${encodeURIComponent(r??"")}\`);return e.map(e\
ncodeURIComponent).join("/")+(n.length?\`?\${n.join("&")}\`:"")}function Oe(\
e,t={}){return\`#/\${Ae(e,t)}\`}function le(e){let{path:t,query:n}=be.value;\
return Oe(t,{...n,...e})}function Mr(e,t="push"){history[\`\${t}State\`](nul\
l,"",e),be.set(Vl())}var Qc=new Intl.NumberFormat("en",{maximumFractionDigit\
s:0});function j(e){return Qc.format(e).replaceAll(",","\\u202F")}function t\
n(e,t){return\`\${j(e)} \${t}\${e===1?"":"s"}\`}function wn(e){return e>=1e6\
?\`\${an(e/1e6)}M\`:e>=1e4?\`\${an(e/1e3)}k\`:an(e)}function an(e){return e>\
=100?j(e):String(Number(e.toFixed(1)))}function vn(e){let t=["B","KiB","MiB"\
,"GiB","TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\
\${an(e/1024**n)} \${t[n]??""}\`}function tt(e){if(e>0&&e<1)return\`\${an(e*\
1e3)} \\xB5s\`;if(e<1e3)return\`\${an(e)} ms\`;let t=e/1e3;return t<120?\`\$\
{an(t)} s\`:t<7200?\`\${j(t/60)} min\`:t<172800?\`\${an(t/3600)} h\`:\`\${an\
(t/86400)} days\`}function qe(e,t){return e==null?"\\u2013":t(e)}var Li=e=>S\
tring(e).padStart(2,"0");function xn(e){let t=new Date(e);return[t.getHours(\
),t.getMinutes(),t.getSeconds()].map(Li).join(":")}function Cr(e){let t=new \
Date(e);return Number.isNaN(t.getTime())?\`\${e} ms since 1970\`:\`\${[t.get\
FullYear(),t.getMonth()+1,t.getDate()].map(Li).join("-")} \${xn(e)}.\${Strin\
g(t.getMilliseconds()).padStart(3,"0")}\`}function Qo(e){let t=e.replace(/\\\
s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t))?Number(t):vo\
id 0}var Ze={now:()=>typeof performance>"u"?Date.now():performance.now(),wal\
lNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);return{cancel:()=>{c\
learTimeout(n)}}},defer(e){setTimeout(e,0)}},Ni={next:()=>Math.random(),uuid\
(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...e].map(a=>a.toStri\
ng(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,l]=[t.slice(0,8),t.\
slice(8,12),t.slice(13,16)],s=n.toString(16)+t.slice(18,20);return\`\${o}-\$\
{r}-4\${l}-\${s}-\${t.slice(20)}\`}};var Di=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|\
[{}[\\]:,]|[^\\s{}[\\]:,"]+/g;function Ai(e){return Oi(JSON.parse(e),Ei(e,1)\
[0])}function Tr(e){let{messages:t,jobs:n,...o}=JSON.parse(e),r=Ei(e,3);retu\
rn{...o,records:(t??n??[]).map((l,s)=>Oi(l,r[s]))}}function Oi(e,t=""){let{m\
essage:n,isNull:o,encoding:r}=e;return o===!0?{...e,message:"",form:"null"}:\
typeof n!="string"||e.json?{...e,message:t,form:"JSON"}:{...e,message:n,form\
:r==="base64"?"bytes":"text"}}function Ei(e,t){let n=[],[o,r,l]=[0,-1,""];fo\
r(let{0:s,index:a}of e.matchAll(Di))o===t&&s===":"&&l==='"message"'&&(r=a+1)\
,o===t&&r>=0&&(s===","||s==="}")&&(n.push(e.slice(r,a)),r=-1),o+=$l(s),l=s;r\
eturn n}function $l(e){return e==="{"||e==="["?1:e==="}"||e==="]"?-1:0}funct\
ion Vi(e,t=1/0){try{JSON.parse(e)}catch{return}let n=[];for(let{0:r,index:l}\
of e.matchAll(Di)){if(l>=t)break;n.push(r.slice(0,t-l))}let o=0;return n.map\
((r,l)=>{let s=$l(r);o+=s;let a=$l(n[l+s]??"")===-s,f=s!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return s<0?{kind:"plain",text:f+r}:s>0||r=\
==","?{kind:"plain",text:r+f}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[l+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction $i(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${ji(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function ji(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Ii(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return ji(o)+(n.length>t?" \\u2026":"")}var Uc=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function z(e,t=1/0){return e.slice(0,t\
).replace(Uc,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var Rr="prog\
log-token",un=new Ot({token:Lr(e=>e.getItem(Rr))??"",state:"open"}),vo=new O\
t(""),qt=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function kn(e){return e instanceof qt?e:n\
ew qt({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function Lr(e){try{return e(sessionStorage)}catch{return}}function Fi(e){un\
.set({token:e,state:"open"})}function Hi(){un.set({token:"",state:"open"}),L\
r(e=>e.removeItem(Rr)),location.reload()}async function Wn(e,t={}){let{token\
:n,state:o}=un.value;if(o!=="open")throw new qt;let{timeoutMs:r=15e3,...l}=t\
,s=new Headers(l.headers);l.body!==void 0&&s.set("Content-Type","application\
/json"),n!==""&&s.set("Authorization",\`Bearer \${encodeURI(n)}\`);let a=new\
 AbortController,f=()=>a.abort(),p=Ze.setTimer(r,f);l.signal?.addEventListen\
er("abort",f);try{let h={cache:"no-store",redirect:"error",signal:a.signal},\
g=await fetch(e,{...l,...h,headers:s});if(n===un.value.token&&Gc(g,n),g.ok)r\
eturn await g.blob();throw new qt(await g.json())}catch(h){throw h instanceo\
f qt?h:new qt}finally{p.cancel(),l.signal?.removeEventListener("abort",f)}}a\
sync function Sn(e,t){return Wn(await Jc(e),t)}async function Jc(e){try{let{\
ticket:t}=JSON.parse(await(await Wn("ticket")).text());return\`\${e}\${e.inc\
ludes("?")?"&":"?"}ticket=\${encodeURIComponent(t)}\`}catch(t){let{code:n,me\
ssage:o}=kn(t);if(n==="unsafe-change"||n==="not-found")return e;throw new qt\
({code:n,detail:o,outcome:"not_applied"})}}function Gc({status:e,ok:t,header\
s:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==vo.value&&vo.set(r),t&&o\
!==""&&Lr(l=>l.setItem(Rr,o)),!(e!==401||un.value.state!=="open")&&(Lr(l=>l.\
removeItem(Rr)),un.set({token:"",state:o===""?"asking":"refused"}))}function\
 Nr(e){un.value.token===""||e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefa\
ult(),Wn(e.currentTarget.href).catch(t=>new Blob([kn(t).message],{type:"text\
/plain"})).then(t=>location.assign(URL.createObjectURL(t))))}function zn(e=[\
],t){let{atMs:n,values:o}=t,l=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-1,values:o\
.map(()=>null)}]:[];return[...e.filter(s=>s.atMs>=n-3e5),...l,t]}function Uo\
(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function qi(e){let t=[],n=[];fo\
r(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function Wi(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((h,g)=>h-(e.counts[g]??0)),r=o.at(-1)??0;if(r<=0||o.some(h=>h<0))return nu\
ll;let l=r*n,s=o.findIndex(h=>h>=l),a=t.bounds[s-1]??0,f=t.bounds[s]??1/0;if\
(f===1/0)return a;let p=o[s-1]??0;return a+(f-a)*(l-p)/((o[s]??0)-p)}functio\
n zi(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function Bi(e,t){let n=new Map;for(let \
r of e){let l=Math.floor(r.atMs/t)*t;n.set(l,[...n.get(l)??[],r])}let o=(r,l\
)=>{let s=r.flatMap(({values:a})=>a[l]??[]);return s.length===0?null:vt(s,a=\
>a)/s.length};return Array.from(n,([r,l])=>({atMs:r,values:(l[0]?.values??[]\
).map((s,a)=>o(l,a))})).reverse()}function vt(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var Qi=50,Jo=100;function Ar(e,t){let n=Ze.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:f})=>[a,f])),l=e.map\
(a=>{let f=Uo(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:f}}),s=Uo(0,o\
)===null?null:vt(l,({rate:a})=>a??0);return{logs:l,points:zn(t?.points,{atMs\
:n,values:[s]})}}function jl({name:e,id:t},n){return Ae(["logs",e,"data"],{i\
d:t,...n,consistency:"local"})}async function Dr(e,t,n){return Tr(await e.te\
xt(jl(t,n)))}async function Go(e,t,n){let o=await e(t),{length:r}=o.records;\
return r>0&&r<t&&(o.next??0)<Ui(o,n)?Go(e,Math.min(r,Math.floor(t/2)),n):o}v\
ar Ui=({endOffset:e=0},t=1/0)=>Math.min(t,e);function Ji(e,t,n){let o=Number\
(/^before:(\\d+)$/.exec(t)?.[1]);return async r=>Number.isNaN(o)?Dr(r,e,{fro\
m:t,key:n,limit:Qi}):Go(async s=>Dr(r,e,{from:Math.max(0,o-s),key:n,limit:s}\
),Math.max(1,Math.min(Qi,o-e.startOffset)),o)}function Gi(e,t){return async(\
n,o)=>{let r=async a=>Dr(n,e,t===""?{from:-a}:{key:t,last:a});if(o?.next==nu\
ll)return Go(r,Jo);let l={from:o.next,key:t,limit:Jo},s=await Dr(n,e,l).catc\
h(a=>{if(!(a instanceof qt&&a.code==="offset-trimmed"))throw a});return s===\
void 0?Go(r,Jo):(s.next??0)<Ui(s)?Go(r,s.records.length||Jo):{...s,records:[\
...o.records,...s.records].slice(-Jo)}}}var Kc=60,Yc=1e4,Zc=2e4,Ki=new Ot(vo\
id 0);document.addEventListener("visibilitychange",()=>{document.hidden||Bn(\
)});function Bn(){Ki.set(void 0)}var Il=class{bytes=0;#e;constructor(t){this\
.#e=t}async blob(t,n={}){let o=await Wn(t,{...n,signal:this.#e});return this\
.bytes+=o.size,o}async text(t,n){return(await this.blob(t,n)).text()}async j\
son(t,n){return JSON.parse(await this.text(t,n))}async list(...t){let n=[],o\
;do{let r=await this.json(Ae(t,{after:o}));n.push(...r[t.at(-1)??""]??[]),o=\
r.next??void 0}while(o!==void 0);return n}};function we(e,t,n={}){let[,o]=$e\
({}),r=He({key:e,polled:{}});r.current.key!==e&&(r.current={key:e,polled:{}}\
);let l=r.current;return At(()=>{if(n.isPaused!==!0)return Xc(t,n,l.polled,s\
=>{l.polled=s,o({})})},[l,n.isPaused]),l.polled}function Xc(e,{everyMs:t=2e3\
,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},l,s){let a,f,[p,h]=[0,0],g=()=>{\
a?.cancel(),f?.abort()},b=async()=>{g();let{signal:k}=f=new AbortController,\
T=new Il(k),M=await e(T,l.value).then(G=>({value:G,atMs:Ze.wallNow()}),G=>({\
...l,problem:kn(G)}));if(k.aborted)return;s(l=M),p=M.problem===void 0?0:p+1,\
h+=1;let N=Math.min(n,o*T.bytes/Kc),v=r&&h===1?0:N,L=p>0?Math.min(Yc,500*2**\
p):t,S=Math.max(L,v,document.hidden?Zc:0);S<1/0&&(a=Ze.setTimer(S,()=>{b()})\
)};b();let _=Ki.listen(()=>{b()});return()=>{_(),g()}}function Or(e){let{lea\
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
ength===1?" and is the only member":f}.\`}}function Yi(e,t){return/^(?:[A-Za\
-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${t.protoc\
ol}//\${e}/#/cluster\`:void 0}var ef=Symbol.for("pv"),tf=0;function u(e,t,n,\
o,r,l){t||(t={});var s,a,f=t;if("ref"in f&&typeof e!="function")for(a in f={\
},t)a=="ref"?s=t[a]:f[a]=t[a];var p={type:e,props:f,key:n,ref:s,__k:null,__:\
null,__b:0,__e:null,__c:null,constructor:ef,__v:--tf,__i:-1,__u:0};return(r|\
|l)&&(p.__source=r,p.__self=l),ce.vnode&&ce.vnode(p),p}function xt(e){return\
 u("div",{class:"heading",children:[u("div",{children:[e.above&&u("nav",{cla\
ss:"crumbs","aria-label":"Breadcrumb",children:e.above.map(([t,n])=>u("a",{h\
ref:n,children:z(t)}))}),u("div",{class:"row",children:[u("h1",{children:z(e\
.title)}),e.beside]})]}),u("div",{class:"row",children:e.children})]})}funct\
ion Ne(e){let t=Ci();return u("section",{class:"card",id:e.id,"aria-labelled\
by":t,children:[u("div",{class:"card-head",children:[u("h2",{id:t,children:e\
.title}),e.tools&&u("div",{class:"row",children:e.tools})]}),e.children]})}f\
unction ut(e){return u("dl",{class:e.as,children:e.facts.map(([t,n,o])=>u("d\
iv",{children:[u("dt",{children:t}),u("dd",{class:o||void 0,children:n})]}))\
})}function ct({tone:e="plain",children:t}){return u("span",{class:\`chip \$\
{e}\`,children:t})}function Pn({of:e}){let t=e.length>0?e:[{tone:"good",text\
:"OK"}];return u("span",{class:"chips",children:t.map(({tone:n,text:o})=>u(c\
t,{tone:n,children:o}))})}function Er(e){let t={from:"",key:"",record:"",as:\
"",page:"",sort:"",search:""};return u("nav",{class:"tabs","aria-label":"Par\
ts of this page",children:e.tabs.map(([n,o,r],l)=>u("a",{href:le({...t,tab:l\
===0?"":n}),"aria-current":n===e.current?"page":void 0,children:[o," ",r!==v\
oid 0&&u("span",{class:"count",children:r})]}))})}function De({to:e,children\
:t}){return e===!1?u("a",{class:"button",role:"link",tabIndex:0,"aria-disabl\
ed":"true",children:t}):u("a",{class:"button",href:e,children:t})}function E\
e(e){let{problem:t,value:n}=e.of;return t===void 0||t.code==="no-answer"&&n!\
==void 0?null:u("p",{class:"notice warn",role:"status",children:[u("strong",\
{children:["Can't ",n===void 0?"show":"update"," ",e.what,"."]})," ",z(t.mes\
sage,500)]})}function nn({at:e}){return u("time",{dateTime:e,title:e,childre\
n:Cr(Date.parse(e))})}function Vr(e){let[t,n]=$e(""),o=He(-1/0);return At(()\
=>{let r=Math.max(0,o.current+e.everyMs-Ze.now()),l=Ze.setTimer(r,()=>{e.tex\
t!==""&&(o.current=Ze.now()),n(e.text)});return()=>l.cancel()},[e.text]),u("\
p",{class:"hidden","aria-live":"polite",children:t})}function Wt(e,t){let n=\
new FormData(e).get(t);return typeof n=="string"?n:""}var nf="uplot",of="u-h\
z",rf="u-vt",lf="u-title",sf="u-wrap",af="u-under",uf="u-over",cf="u-axis",J\
n="u-off",ff="u-select",df="u-cursor-x",pf="u-cursor-y",mf="u-cursor-pt",hf=\
"u-legend",gf="u-live",yf="u-inline",_f="u-series",bf="u-marker",Zi="u-label\
",wf="u-value",Yo="width",Zo="height";var Xi="bottom",xo="left",Fl="right",o\
s="#000",ea=os+"0",Hl="mousemove",ta="mousedown",ql="mouseup",na="mouseenter\
",oa="mouseleave",ra="dblclick",vf="resize",xf="scroll",la="change",Hr="dppx\
change",rs="--",Ro=typeof window<"u",Ul=Ro?document:null,So=Ro?window:null,k\
f=Ro?navigator:null,fe,$r;function Jl(){let e=devicePixelRatio;fe!=e&&(fe=e,\
$r&&Kl(la,$r,Jl),$r=matchMedia(\`(min-resolution: \${fe-.001}dppx) and (max-\
resolution: \${fe+.001}dppx)\`),Gn(la,$r,Jl),So.dispatchEvent(new CustomEven\
t(Hr)))}function kt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add\
(t)}}function Gl(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function \
Se(e,t,n){e.style[t]=n+"px"}function zt(e,t,n,o){let r=Ul.createElement(e);r\
eturn t!=null&&kt(r,t),n?.insertBefore(r,o),r}function Et(e,t){return zt("di\
v",e,t)}var sa=new WeakMap;function on(e,t,n,o,r){let l="translate("+t+"px,"\
+n+"px)",s=sa.get(e);l!=s&&(e.style.transform=l,sa.set(e,l),t<0||n<0||t>o||n\
>r?kt(e,Jn):Gl(e,Jn))}var ia=new WeakMap;function aa(e,t,n){let o=t+n,r=ia.g\
et(e);o!=r&&(ia.set(e,o),e.style.background=t,e.style.borderColor=n)}var ua=\
new WeakMap;function ca(e,t,n,o){let r=t+""+n,l=ua.get(e);r!=l&&(ua.set(e,r)\
,e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0\
,e.style.marginTop=o?-n/2+"px":0)}var ls={passive:!0},Sf={...ls,capture:!0};\
function Gn(e,t,n,o){t.addEventListener(e,n,o?Sf:ls)}function Kl(e,t,n,o){t.\
removeEventListener(e,n,ls)}Ro&&Jl();function Bt(e,t,n,o){let r;n=n||0,o=o||\
t.length-1;let l=o<=2147483647;for(;o-n>1;)r=l?n+o>>1:St((n+o)/2),t[r]<e?n=r\
:o=r;return e-t[n]<=t[o]-e?n:o}function ja(e){return(n,o,r)=>{let l=-1,s=-1;\
for(let a=o;a<=r;a++)if(e(n[a])){l=a;break}for(let a=r;a>=o;a--)if(e(n[a])){\
s=a;break}return[l,s]}}var Ia=e=>e!=null,Fa=e=>e!=null&&e>0,zr=ja(Ia),Pf=ja(\
Fa);function Mf(e,t,n,o=0,r=!1){let l=r?Pf:zr,s=r?Fa:Ia;[t,n]=l(e,t,n);let a\
=e[t],f=e[t];if(t>-1)if(o==1)a=e[t],f=e[n];else if(o==-1)a=e[n],f=e[t];else \
for(let p=t;p<=n;p++){let h=e[p];s(h)&&(h<a?a=h:h>f&&(f=h))}return[a??ge,f??\
-ge]}function Br(e,t,n,o){let r=pa(e),l=pa(t);e==t&&(r==-1?(e*=n,t/=n):(e/=n\
,t*=n));let s=n==10?cn:Ha,a=r==1?St:Vt,f=l==1?Vt:St,p=a(s(ze(e))),h=f(s(ze(t\
))),g=Po(n,p),b=Po(n,h);return n==10&&(p<0&&(g=ye(g,-p)),h<0&&(b=ye(b,-h))),\
o||n==2?(e=g*r,t=b*l):(e=Ba(e,g),t=Qr(t,b)),[e,t]}function ss(e,t,n,o){let r\
=Br(e,t,n,o);return e==0&&(r[0]=0),t==0&&(r[1]=0),r}var is=.1,fa={mode:3,pad\
:is},er={pad:0,soft:null,mode:0},Cf={min:er,max:er};function qr(e,t,n,o){ret\
urn Ur(n)?da(e,t,n):(er.pad=n,er.soft=o?0:null,er.mode=o?3:0,da(e,t,Cf))}fun\
ction ae(e,t){return e??t}function Tf(e,t,n){for(t=ae(t,0),n=ae(n,e.length-1\
);t<=n;){if(e[t]!=null)return!0;t++}return!1}function da(e,t,n){let o=n.min,\
r=n.max,l=ae(o.pad,0),s=ae(r.pad,0),a=ae(o.hard,-ge),f=ae(r.hard,ge),p=ae(o.\
soft,ge),h=ae(r.soft,-ge),g=ae(o.mode,0),b=ae(r.mode,0),_=t-e,k=cn(_),T=ft(z\
e(e),ze(t)),M=cn(T),N=ze(M-k);(_<1e-24||N>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g\
==2&&p!=ge&&(l=0),b==2&&h!=-ge&&(s=0)));let v=_||T||1e3,L=cn(v),S=Po(10,St(L\
)),G=v*(_==0?e==0?.1:1:l),V=ye(Ba(e-G,S/10),24),Z=e>=p&&(g==1||g==3&&V<=p||g\
==2&&V>=p)?p:ge,B=ft(a,V<Z&&e>=Z?Z:Qt(Z,V)),ee=v*(_==0?t==0?.1:1:s),W=ye(Qr(\
t+ee,S/10),24),R=t<=h&&(b==1||b==3&&W>=h||b==2&&W<=h)?h:-ge,Q=Qt(f,W>R&&t<=R\
?R:ft(R,W));return B==Q&&B==0&&(Q=100),[B,Q]}var Rf=new Intl.NumberFormat(Ro\
?kf.language:"en-US"),as=e=>Rf.format(e),Pt=Math,Fr=Pt.PI,ze=Pt.abs,St=Pt.fl\
oor,We=Pt.round,Vt=Pt.ceil,Qt=Pt.min,ft=Pt.max,Po=Pt.pow,pa=Pt.sign,cn=Pt.lo\
g10,Ha=Pt.log2,Lf=(e,t=1)=>Pt.sinh(e)*t,Wl=(e,t=1)=>Pt.asinh(e/t),ge=1/0;fun\
ction ma(e){return(cn((e^e>>31)-(e>>31))|0)+1}function Yl(e,t,n){return Qt(f\
t(e,t),n)}function qa(e){return typeof e=="function"}function oe(e){return q\
a(e)?e:()=>e}var Nf=()=>{},Wa=e=>e,za=(e,t)=>t,Df=e=>null,ha=e=>!0,ga=(e,t)=\
>e==t,Af=/\\.\\d*?(?=9{6,}|0{6,})/gm,Kn=e=>{if(Ua(e)||Cn.has(e))return e;let\
 t=\`\${e}\`,n=t.match(Af);if(n==null)return e;let o=n[0].length-1;if(t.inde\
xOf("e-")!=-1){let[r,l]=t.split("e");return+\`\${Kn(r)}e\${l}\`}return ye(e,\
o)};function Qn(e,t){return Kn(ye(Kn(e/t))*t)}function Qr(e,t){return Kn(Vt(\
Kn(e/t))*t)}function Ba(e,t){return Kn(St(Kn(e/t))*t)}function ye(e,t=0){if(\
Ua(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return We(o)/n}var Cn=ne\
w Map;function Qa(e){return((""+e).split(".")[1]||"").length}function nr(e,t\
,n,o){let r=[],l=o.map(Qa);for(let s=t;s<n;s++){let a=ze(s),f=ye(Po(e,s),a);\
for(let p=0;p<o.length;p++){let h=e==10?+\`\${o[p]}e\${s}\`:o[p]*f,g=(s>=0?0\
:a)+(s>=l[p]?0:l[p]),b=e==10?h:ye(h,g);r.push(b),Cn.set(b,g)}}return r}var t\
r={},us=[],Mo=[null,null],Mn=Array.isArray,Ua=Number.isInteger,Of=e=>e===voi\
d 0;function ya(e){return typeof e=="string"}function Ur(e){let t=!1;if(e!=n\
ull){let n=e.constructor;t=n==null||n==Object}return t}function Ef(e){return\
 e!=null&&typeof e=="object"}var Vf=Object.getPrototypeOf(Uint8Array),Ja="__\
proto__";function Co(e,t=Ur){let n;if(Mn(e)){let o=e.find(r=>r!=null);if(Mn(\
o)||t(o)){n=Array(e.length);for(let r=0;r<e.length;r++)n[r]=Co(e[r],t)}else \
n=e.slice()}else if(e instanceof Vf)n=e.slice();else if(t(e)){n={};for(let o\
 in e)o!=Ja&&(n[o]=Co(e[o],t))}else n=e;return n}function je(e){let t=argume\
nts;for(let n=1;n<t.length;n++){let o=t[n];for(let r in o)r!=Ja&&(Ur(e[r])?j\
e(e[r],Co(o[r])):e[r]=Co(o[r]))}return e}var $f=0,jf=1,If=2;function Ff(e,t,\
n){for(let o=0,r,l=-1;o<t.length;o++){let s=t[o];if(s>l){for(r=s-1;r>=0&&e[r\
]==null;)e[r--]=null;for(r=s+1;r<n&&e[r]==null;)e[l=r++]=null}}}function Hf(\
e,t){if(zf(e)){let s=e[0].slice();for(let a=1;a<e.length;a++)s.push(...e[a].\
slice(1));return Bf(s[0])||(s=Wf(s)),s}let n=new Set;for(let s=0;s<e.length;\
s++){let f=e[s][0],p=f.length;for(let h=0;h<p;h++)n.add(f[h])}let o=[Array.f\
rom(n).sort((s,a)=>s-a)],r=o[0].length,l=new Map;for(let s=0;s<r;s++)l.set(o\
[0][s],s);for(let s=0;s<e.length;s++){let a=e[s],f=a[0];for(let p=1;p<a.leng\
th;p++){let h=a[p],g=Array(r).fill(void 0),b=t?t[s][p]:jf,_=[];for(let k=0;k\
<h.length;k++){let T=h[k],M=l.get(f[k]);T===null?b!=$f&&(g[M]=T,b==If&&_.pus\
h(M)):g[M]=T}Ff(g,_,r),o.push(g)}}return o}var qf=typeof queueMicrotask>"u"?\
e=>Promise.resolve().then(e):queueMicrotask;function Wf(e){let t=e[0],n=t.le\
ngth,o=Array(n);for(let l=0;l<o.length;l++)o[l]=l;o.sort((l,s)=>t[l]-t[s]);l\
et r=[];for(let l=0;l<e.length;l++){let s=e[l],a=Array(n);for(let f=0;f<n;f+\
+)a[f]=s[o[f]];r.push(a)}return r}function zf(e){let t=e[0][0],n=t.length;fo\
r(let o=1;o<e.length;o++){let r=e[o][0];if(r.length!=n)return!1;if(r!=t){for\
(let l=0;l<n;l++)if(r[l]!=t[l])return!1}}return!0}function Bf(e,t=100){let n\
=e.length;if(n<=1)return!0;let o=0,r=n-1;for(;o<=r&&e[o]==null;)o++;for(;r>=\
o&&e[r]==null;)r--;if(r<=o)return!0;let l=ft(1,St((r-o+1)/t));for(let s=e[o]\
,a=o+l;a<=r;a+=l){let f=e[a];if(f!=null){if(f<=s)return!1;s=f}}return!0}var \
Ga=["January","February","March","April","May","June","July","August","Septe\
mber","October","November","December"],Ka=["Sunday","Monday","Tuesday","Wedn\
esday","Thursday","Friday","Saturday"];function Ya(e){return e.slice(0,3)}va\
r Qf=Ka.map(Ya),Uf=Ga.map(Ya),Jf={MMMM:Ga,MMM:Uf,WWWW:Ka,WWW:Qf};function Ko\
(e){return(e<10?"0":"")+e}function Gf(e){return(e<10?"00":e<100?"0":"")+e}va\
r Kf={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)\
=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Ko(e.getMonth()+\
1),M:e=>e.getMonth()+1,DD:e=>Ko(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.\
WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Ko(e.getHours()),H:e=>e.\
getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getH\
ours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?\
"p":"a",mm:e=>Ko(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Ko(e.getSeconds()\
),s:e=>e.getSeconds(),fff:e=>Gf(e.getMilliseconds())};function cs(e,t){t=t||\
Jf;let n=[],o=/\\{([a-z]+)\\}|[^{]+/gi,r;for(;r=o.exec(e);)n.push(r[0][0]=="\
{"?Kf[r[1]]:r[0]);return l=>{let s="";for(let a=0;a<n.length;a++)s+=typeof n\
[a]=="string"?n[a]:n[a](l,t);return s}}var Yf=new Intl.DateTimeFormat().reso\
lvedOptions().timeZone;function Zf(e,t){let n;return t=="UTC"||t=="Etc/UTC"?\
n=new Date(+e+e.getTimezoneOffset()*6e4):t==Yf?n=e:(n=new Date(e.toLocaleStr\
ing("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Za=\
e=>e%1==0,Wr=[1,2,2.5,5],Xf=nr(10,-32,0,Wr),Xa=nr(10,0,32,Wr),ed=Xa.filter(Z\
a),Un=Xf.concat(Xa),fs=\`
\`,eu="{YYYY}",_a=fs+eu,tu="{M}/{D}",Xo=fs+tu,jr=Xo+"/{YY}",nu="{aa}",td="{h\
}:{mm}",ko=td+nu,ba=fs+ko,wa=":{ss}",pe=null;function ou(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,l=r*30,s=r*365,f=(e==1?nr(10,0,3,Wr).filter(Za):nr(10,-3,0,\
Wr)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,l,l*2,l*3,l*4,l*6,s,s*2,s*\
5,s*10,s*25,s*50,s*100]),p=[[s,eu,pe,pe,pe,pe,pe,pe,1],[r*28,"{MMM}",_a,pe,p\
e,pe,pe,pe,1],[r,tu,_a,pe,pe,pe,pe,pe,1],[o,"{h}"+nu,jr,pe,Xo,pe,pe,pe,1],[n\
,ko,jr,pe,Xo,pe,pe,pe,1],[t,wa,jr+" "+ko,pe,Xo+" "+ko,pe,ba,pe,1],[e,wa+".{f\
ff}",jr+" "+ko,pe,Xo+" "+ko,pe,ba,pe,1]];function h(g){return(b,_,k,T,M,N)=>\
{let v=[],L=M>=s,S=M>=l&&M<s,G=g(k),V=ye(G*e,3),Z=zl(G.getFullYear(),L?0:G.g\
etMonth(),S||L?1:G.getDate()),B=ye(Z*e,3);if(S||L){let ee=S?M/l:0,W=L?M/s:0,\
R=V==B?V:ye(zl(Z.getFullYear()+W,Z.getMonth()+ee,1)*e,3),Q=new Date(We(R/e))\
,A=Q.getFullYear(),J=Q.getMonth();for(let q=0;R<=T;q++){let re=zl(A+W*q,J+ee\
*q,1),H=re-g(ye(re*e,3));R=ye((+re+H)*e,3),R<=T&&v.push(R)}}else{let ee=M>=r\
?r:M,W=St(k)-St(V),R=B+W+Qr(V-B,ee);v.push(R);let Q=g(R),A=Q.getHours()+Q.ge\
tMinutes()/n+Q.getSeconds()/o,J=M/o,q=b.axes[_]._space,re=N/q;for(;R=ye(R+M,\
e==1?0:3),!(R>T);)if(J>1){let H=St(ye(A+J,6))%24,se=g(R).getHours()-H;se>1&&\
(se=-1),R-=se*o,A=(A+J)%24;let me=v[v.length-1];ye((R-me)/M,3)*re>=.7&&v.pus\
h(R)}else v.push(R)}return v}}return[f,p,h]}var[nd,od,rd]=ou(1),[ld,sd,id]=o\
u(.001);nr(2,-53,53,[1]);function va(e,t){return e.map(n=>n.map((o,r)=>r==0|\
|r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function xa(e,t){return(n,o,r,l\
,s)=>{let a=t.find(k=>s>=k[0])||t[t.length-1],f,p,h,g,b,_;return o.map(k=>{l\
et T=e(k),M=T.getFullYear(),N=T.getMonth(),v=T.getDate(),L=T.getHours(),S=T.\
getMinutes(),G=T.getSeconds(),V=M!=f&&a[2]||N!=p&&a[3]||v!=h&&a[4]||L!=g&&a[\
5]||S!=b&&a[6]||G!=_&&a[7]||a[1];return f=M,p=N,h=v,g=L,b=S,_=G,V(T)})}}func\
tion ad(e,t){let n=cs(t);return(o,r,l,s,a)=>r.map(f=>n(e(f)))}function zl(e,\
t,n){return new Date(e,t,n)}function ka(e,t){return t(e)}var ud="{YYYY}-{MM}\
-{DD} {h}:{mm}{aa}";function Sa(e,t){return(n,o,r,l)=>l==null?rs:t(e(o))}fun\
ction cd(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?\
n.points.stroke(e,t):null}function fd(e,t){return e.series[t].fill(e,t)}var \
dd={show:!0,live:!0,isolate:!1,mount:Nf,markers:{show:!0,width:2,stroke:cd,f\
ill:fd,dash:"solid"},idx:null,idxs:null,values:[]};function pd(e,t){let n=e.\
cursor.points,o=Et(),r=n.size(e,t);Se(o,Yo,r),Se(o,Zo,r);let l=r/-2;Se(o,"ma\
rginLeft",l),Se(o,"marginTop",l);let s=n.width(e,t,r);return s&&Se(o,"border\
Width",s),o}function md(e,t){let n=e.series[t].points;return n._fill||n._str\
oke}function hd(e,t){let n=e.series[t].points;return n._stroke||n._fill}func\
tion gd(e,t){return e.series[t].points.size}var Bl=[0,0];function yd(e,t,n){\
return Bl[0]=t,Bl[1]=n,Bl}function Ir(e,t,n,o=!0){return r=>{r.button==0&&(!\
o||r.target==t)&&n(r)}}function Ql(e,t,n,o=!0){return r=>{(!o||r.target==t)&\
&n(r)}}var _d={show:!0,x:!0,y:!0,lock:!1,move:yd,points:{one:!1,show:pd,size\
:gd,width:0,stroke:hd,fill:md},bind:{mousedown:Ir,mouseup:Ir,click:Ir,dblcli\
ck:Ir,mousemove:Ql,mouseleave:Ql,mouseenter:Ql},drag:{setScale:!0,x:!0,y:!1,\
dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation\
()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{skip:[v\
oid 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,ev\
ent:null},ru={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},ds=je({},ru,{filter\
:za}),lu=je({},ds,{size:10}),su=je({},ru,{show:!1}),ps='12px system-ui, -app\
le-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-se\
rif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color E\
moji"',iu="bold "+ps,au=1.5,Pa={show:!0,scale:"x",stroke:os,space:50,gap:5,a\
lignTo:1,size:50,labelGap:0,labelSize:30,labelFont:iu,side:2,grid:ds,ticks:l\
u,border:su,font:ps,lineGap:au,rotate:0},bd="Value",wd="Time",Ma={show:!0,sc\
ale:"x",auto:!1,sorted:1,min:ge,max:-ge,idxs:[]};function vd(e,t,n,o,r){retu\
rn t.map(l=>l==null?"":as(l))}function xd(e,t,n,o,r,l,s){let a=[],f=Cn.get(r\
)||0;n=s?n:ye(Qr(n,r),f);for(let p=n;p<=o;p=ye(p+r,f))a.push(Object.is(p,-0)\
?0:p);return a}function Zl(e,t,n,o,r,l,s){let a=[],f=e.scales[e.axes[t].scal\
e].log,p=f==10?cn:Ha,h=St(p(n));r=Po(f,h),f==10&&(r=Un[Bt(r,Un)]);let g=n,b=\
r*f;f==10&&(b=Un[Bt(b,Un)]);do a.push(g),g=g+r,f==10&&!Cn.has(g)&&(g=ye(g,Cn\
.get(r))),g>=b&&(r=g,b=r*f,f==10&&(b=Un[Bt(b,Un)]));while(g<=o);return a}fun\
ction kd(e,t,n,o,r,l,s){let f=e.scales[e.axes[t].scale].asinh,p=o>f?Zl(e,t,f\
t(f,n),o,r):[f],h=o>=0&&n<=0?[0]:[];return(n<-f?Zl(e,t,ft(f,-o),-n,r):[f]).r\
everse().map(b=>-b).concat(h,p)}var uu=/./,Sd=/[12357]/,Pd=/[125]/,Ca=/1/,Xl\
=(e,t,n,o)=>e.map((r,l)=>t==4&&r==0||l%o==0&&n.test(r.toExponential()[r<0?1:\
0])?r:null);function Md(e,t,n,o,r){let l=e.axes[n],s=l.scale,a=e.scales[s],f\
=e.valToPos,p=l._space,h=f(10,s),g=f(9,s)-h>=p?uu:f(7,s)-h>=p?Sd:f(5,s)-h>=p\
?Pd:Ca;if(g==Ca){let b=ze(f(1,s)-h);if(b<p)return Xl(t.slice().reverse(),a.d\
istr,g,Vt(p/b)).reverse()}return Xl(t,a.distr,g,1)}function Cd(e,t,n,o,r){le\
t l=e.axes[n],s=l.scale,a=l._space,f=e.valToPos,p=ze(f(1,s)-f(2,s));return p\
<a?Xl(t.slice().reverse(),3,uu,Vt(a/p)).reverse():t}function Td(e,t,n,o){ret\
urn o==null?rs:t==null?"":as(t)}var Ta={show:!0,scale:"y",stroke:os,space:30\
,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:iu,side:3,grid:ds\
,ticks:lu,border:su,font:ps,lineGap:au,rotate:0};function Rd(e,t){let n=3+(e\
||1)*2;return ye(n*t,3)}function Ld(e,t){let{scale:n,idxs:o}=e.series[0],r=e\
._data[0],l=e.valToPos(r[o[0]],n,!0),s=e.valToPos(r[o[1]],n,!0),a=ze(s-l),f=\
e.series[t],p=a/(f.points.space*fe);return o[1]-o[0]<=p}var Ra={scale:null,a\
uto:!0,sorted:0,min:ge,max:-ge},cu=(e,t,n,o,r)=>r,La={show:!0,auto:!0,sorted\
:0,gaps:cu,alpha:1,facets:[je({},Ra,{scale:"x"}),je({},Ra,{scale:"y"})]},Na=\
{scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:cu,alpha:1,points:{show\
:Ld,filter:null},values:null,min:ge,max:-ge,idxs:[],path:null,clip:null};fun\
ction Nd(e,t,n,o,r){return n/10}var fu={time:!0,auto:!0,distr:1,log:10,asinh\
:1,min:null,max:null,dir:1,ori:0},Dd=je({},fu,{time:!1,ori:1}),Da={};functio\
n du(e,t){let n=Da[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},u\
nsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,l,s,a,f,p){for(let h=0;h<n.\
plots.length;h++)n.plots[h]!=r&&n.plots[h].pub(o,r,l,s,a,f,p)}},e!=null&&(Da\
[e]=n)),n}var To=1,es=2;function Yn(e,t,n){let o=e.mode,r=e.series[t],l=o==2\
?e._data[t]:e._data,s=e.scales,a=e.bbox,f=l[0],p=o==2?l[1]:l[t],h=o==2?s[r.f\
acets[0].scale]:s[e.series[0].scale],g=o==2?s[r.facets[1].scale]:s[r.scale],\
b=a.left,_=a.top,k=a.width,T=a.height,M=e.valToPosH,N=e.valToPosV;return h.o\
ri==0?n(r,f,p,h,g,M,N,b,_,k,T,Gr,Lo,Yr,mu,gu):n(r,f,p,h,g,N,M,_,b,T,k,Kr,No,\
gs,hu,yu)}function ms(e,t){let n=0,o=0,r=ae(e.bands,us);for(let l=0;l<r.leng\
th;l++){let s=r[l];s.series[0]==t?n=s.dir:s.series[1]==t&&(s.dir==1?o|=1:o|=\
2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Ad(e,t,n,o,r){let l=e.mode,s=e\
.series[t],a=l==2?s.facets[1].scale:s.scale,f=e.scales[a];return r==-1?f.min\
:r==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function fn(e,t,n,o,r,l){retur\
n Yn(e,t,(s,a,f,p,h,g,b,_,k,T,M)=>{let N=s.pxRound,v=p.dir*(p.ori==0?1:-1),L\
=p.ori==0?Lo:No,S,G;v==1?(S=n,G=o):(S=o,G=n);let V=N(g(a[S],p,T,_)),Z=N(b(f[\
S],h,M,k)),B=N(g(a[G],p,T,_)),ee=N(b(l==1?h.max:h.min,h,M,k)),W=new Path2D(r\
);return L(W,B,ee),L(W,V,ee),L(W,V,Z),W})}function Jr(e,t,n,o,r,l){let s=nul\
l;if(e.length>0){s=new Path2D;let a=t==0?Yr:gs,f=n;for(let g=0;g<e.length;g+\
+){let b=e[g];if(b[1]>b[0]){let _=b[0]-f;_>0&&a(s,f,o,_,o+l),f=b[1]}}let p=n\
+r-f,h=10;p>0&&a(s,f,o-h/2,p,o+l+h)}return s}function Od(e,t,n){let o=e[e.le\
ngth-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function hs(e,t,n,o,r,l,s){let a=[],\
f=e.length;for(let p=r==1?n:o;p>=n&&p<=o;p+=r)if(t[p]===null){let g=p,b=p;if\
(r==1)for(;++p<=o&&t[p]===null;)b=p;else for(;--p>=n&&t[p]===null;)b=p;let _\
=l(e[g]),k=b==g?_:l(e[b]),T=g-r;_=s<=0&&T>=0&&T<f?l(e[T]):_;let N=b+r;k=s>=0\
&&N>=0&&N<f?l(e[N]):k,k>=_&&a.push([_,k])}return a}function Aa(e){return e==\
0?Wa:e==1?We:t=>Qn(t,e)}function pu(e){let t=e==0?Gr:Kr,n=e==0?(r,l,s,a,f,p)\
=>{r.arcTo(l,s,a,f,p)}:(r,l,s,a,f,p)=>{r.arcTo(s,l,f,a,p)},o=e==0?(r,l,s,a,f\
)=>{r.rect(l,s,a,f)}:(r,l,s,a,f)=>{r.rect(s,l,f,a)};return(r,l,s,a,f,p=0,h=0\
)=>{p==0&&h==0?o(r,l,s,a,f):(p=Qt(p,a/2,f/2),h=Qt(h,a/2,f/2),t(r,l+p,s),n(r,\
l+a,s,l+a,s+f,p),n(r,l+a,s+f,l,s+f,h),n(r,l,s+f,l,s,h),n(r,l,s,l+a,s,p),r.cl\
osePath())}}var Gr=(e,t,n)=>{e.moveTo(t,n)},Kr=(e,t,n)=>{e.moveTo(n,t)},Lo=(\
e,t,n)=>{e.lineTo(t,n)},No=(e,t,n)=>{e.lineTo(n,t)},Yr=pu(0),gs=pu(1),mu=(e,\
t,n,o,r,l)=>{e.arc(t,n,o,r,l)},hu=(e,t,n,o,r,l)=>{e.arc(n,t,o,r,l)},gu=(e,t,\
n,o,r,l,s)=>{e.bezierCurveTo(t,n,o,r,l,s)},yu=(e,t,n,o,r,l,s)=>{e.bezierCurv\
eTo(n,t,r,o,s,l)};function _u(e){return(t,n,o,r,l)=>Yn(t,n,(s,a,f,p,h,g,b,_,\
k,T,M)=>{let{pxRound:N,points:v}=s,L,S;p.ori==0?(L=Gr,S=mu):(L=Kr,S=hu);let \
G=ye(v.width*fe,3),V=(v.size-v.width)/2*fe,Z=ye(V*2,3),B=new Path2D,ee=new P\
ath2D,{left:W,top:R,width:Q,height:A}=t.bbox;Yr(ee,W-Z,R-Z,Q+Z*2,A+Z*2);let \
J=q=>{if(f[q]!=null){let re=N(g(a[q],p,T,_)),H=N(b(f[q],h,M,k));L(B,re+V,H),\
S(B,re,H,V,0,Fr*2)}};if(l)l.forEach(J);else for(let q=o;q<=r;q++)J(q);return\
{stroke:G>0?B:null,fill:B,clip:ee,flags:To|es}})}function bu(e){return(t,n,o\
,r,l,s)=>{o!=r&&(l!=o&&s!=o&&e(t,n,o),l!=r&&s!=r&&e(t,n,r),e(t,n,s))}}var Ed\
=bu(Lo),Vd=bu(No);function wu(e){let t=ae(e?.alignGaps,0);return(n,o,r,l)=>Y\
n(n,o,(s,a,f,p,h,g,b,_,k,T,M)=>{[r,l]=zr(f,r,l);let N=s.pxRound,v=A=>N(g(A,p\
,T,_)),L=A=>N(b(A,h,M,k)),S,G;p.ori==0?(S=Lo,G=Ed):(S=No,G=Vd);let V=p.dir*(\
p.ori==0?1:-1),Z={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,\
flags:To},B=Z.stroke,ee=!1;if(l-r>=T*4){let A=I=>n.posToVal(I,p.key,!0),J=nu\
ll,q=null,re,H,dt,Pe=v(a[V==1?r:l]),se=v(a[r]),me=v(a[l]),te=A(V==1?se+1:me-\
1);for(let I=V==1?r:l;I>=r&&I<=l;I+=V){let Ie=a[I],Me=(V==1?Ie<te:Ie>te)?Pe:\
v(Ie),de=f[I];Me==Pe?de!=null?(H=de,J==null?(S(B,Me,L(H)),re=J=q=H):H<J?J=H:\
H>q&&(q=H)):de===null&&(ee=!0):(J!=null&&G(B,Pe,L(J),L(q),L(re),L(H)),de!=nu\
ll?(H=de,S(B,Me,L(H)),J=q=re=H):(J=q=null,de===null&&(ee=!0)),Pe=Me,te=A(Pe+\
V))}J!=null&&J!=q&&dt!=Pe&&G(B,Pe,L(J),L(q),L(re),L(H))}else for(let A=V==1?\
r:l;A>=r&&A<=l;A+=V){let J=f[A];J===null?ee=!0:J!=null&&S(B,v(a[A]),L(J))}le\
t[R,Q]=ms(n,o);if(s.fill!=null||R!=0){let A=Z.fill=new Path2D(B),J=s.fillTo(\
n,o,s.min,s.max,R),q=L(J),re=v(a[r]),H=v(a[l]);V==-1&&([H,re]=[re,H]),S(A,H,\
q),S(A,re,q)}if(!s.spanGaps){let A=[];ee&&A.push(...hs(a,f,r,l,V,v,t)),Z.gap\
s=A=s.gaps(n,o,r,l,A),Z.clip=Jr(A,p.ori,_,k,T,M)}return Q!=0&&(Z.band=Q==2?[\
fn(n,o,r,l,B,-1),fn(n,o,r,l,B,1)]:fn(n,o,r,l,B,Q)),Z})}function $d(e){let t=\
ae(e.align,1),n=ae(e.ascDesc,!1),o=ae(e.alignGaps,0),r=ae(e.extend,!1);retur\
n(l,s,a,f)=>Yn(l,s,(p,h,g,b,_,k,T,M,N,v,L)=>{[a,f]=zr(g,a,f);let S=p.pxRound\
,{left:G,width:V}=l.bbox,Z=se=>S(k(se,b,v,M)),B=se=>S(T(se,_,L,N)),ee=b.ori=\
=0?Lo:No,W={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:\
To},R=W.stroke,Q=b.dir*(b.ori==0?1:-1),A=B(g[Q==1?a:f]),J=Z(h[Q==1?a:f]),q=J\
,re=J;r&&t==-1&&(re=G,ee(R,re,A)),ee(R,J,A);for(let se=Q==1?a:f;se>=a&&se<=f\
;se+=Q){let me=g[se];if(me==null)continue;let te=Z(h[se]),I=B(me);t==1?ee(R,\
te,A):ee(R,q,I),ee(R,te,I),A=I,q=te}let H=q;r&&t==1&&(H=G+V,ee(R,H,A));let[d\
t,Pe]=ms(l,s);if(p.fill!=null||dt!=0){let se=W.fill=new Path2D(R),me=p.fillT\
o(l,s,p.min,p.max,dt),te=B(me);ee(se,H,te),ee(se,re,te)}if(!p.spanGaps){let \
se=[];se.push(...hs(h,g,a,f,Q,Z,o));let me=p.width*fe/2,te=n||t==1?me:-me,I=\
n||t==-1?-me:me;se.forEach(Ie=>{Ie[0]+=te,Ie[1]+=I}),W.gaps=se=p.gaps(l,s,a,\
f,se),W.clip=Jr(se,b.ori,M,N,v,L)}return Pe!=0&&(W.band=Pe==2?[fn(l,s,a,f,R,\
-1),fn(l,s,a,f,R,1)]:fn(l,s,a,f,R,Pe)),W})}function Oa(e,t,n,o,r,l,s=ge){if(\
e.length>1){let a=null;for(let f=0,p=1/0;f<e.length;f++)if(t[f]!==void 0){if\
(a!=null){let h=ze(e[f]-e[a]);h<p&&(p=h,s=ze(n(e[f],o,r,l)-n(e[a],o,r,l)))}a\
=f}}return s}function jd(e){e=e||tr;let t=ae(e.size,[.6,ge,1]),n=e.align||0,\
o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="number"?[r,0]:r;let l=oe(r)\
,s=1-t[0],a=ae(t[1],ge),f=ae(t[2],1),p=ae(e.disp,tr),h=ae(e.each,_=>{}),{fil\
l:g,stroke:b}=p;return(_,k,T,M)=>Yn(_,k,(N,v,L,S,G,V,Z,B,ee,W,R)=>{let Q=N.p\
xRound,A=n,J=o*fe,q=a*fe,re=f*fe,H,dt;S.ori==0?[H,dt]=l(_,k):[dt,H]=l(_,k);l\
et Pe=S.dir*(S.ori==0?1:-1),se=S.ori==0?Yr:gs,me=S.ori==0?h:(E,_e,Fe,ro,Ln,J\
t,Nn)=>{h(E,_e,Fe,Ln,ro,Nn,Jt)},te=ae(_.bands,us).find(E=>E.series[0]==k),I=\
te!=null?te.dir:0,Ie=N.fillTo(_,k,N.min,N.max,I),rt=Q(Z(Ie,G,R,ee)),Me,de,$t\
,gt=W,Te=Q(N.width*fe),Ut=!1,rn=null,Ct=null,pn=null,to=null;g!=null&&(Te==0\
||b!=null)&&(Ut=!0,rn=g.values(_,k,T,M),Ct=new Map,new Set(rn).forEach(E=>{E\
!=null&&Ct.set(E,new Path2D)}),Te>0&&(pn=b.values(_,k,T,M),to=new Map,new Se\
t(pn).forEach(E=>{E!=null&&to.set(E,new Path2D)})));let{x0:no,size:Eo}=p;if(\
no!=null&&Eo!=null){A=1,v=no.values(_,k,T,M),no.unit==2&&(v=v.map(Fe=>_.posT\
oVal(B+Fe*W,S.key,!0)));let E=Eo.values(_,k,T,M);Eo.unit==2?de=E[0]*W:de=V(E\
[0],S,W,B)-V(0,S,W,B),gt=Oa(v,L,V,S,W,B,gt),$t=gt-de+J}else gt=Oa(v,L,V,S,W,\
B,gt),$t=gt*s+J,de=gt-$t;$t<1&&($t=0),Te>=de/2&&(Te=0),$t<5&&(Q=Wa);let sr=$\
t>0,Tn=gt-$t-(sr?Te:0);de=Q(Yl(Tn,re,q)),Me=(A==0?de/2:A==Pe?0:de)-A*Pe*((A=\
=0?J/2:0)+(sr?Te/2:0));let lt={stroke:null,fill:null,clip:null,band:null,gap\
s:null,flags:0},oo=Ut?null:new Path2D,ln=null;if(te!=null)ln=_.data[te.serie\
s[1]];else{let{y0:E,y1:_e}=p;E!=null&&_e!=null&&(L=_e.values(_,k,T,M),ln=E.v\
alues(_,k,T,M))}let Rn=H*de,X=dt*de;for(let E=Pe==1?T:M;E>=T&&E<=M;E+=Pe){le\
t _e=L[E];if(_e==null)continue;if(ln!=null){let pt=ln[E]??0;if(_e-pt==0)cont\
inue;rt=Z(pt,G,R,ee)}let Fe=S.distr!=2||p!=null?v[E]:E,ro=V(Fe,S,W,B),Ln=Z(a\
e(_e,Ie),G,R,ee),Jt=Q(ro-Me),Nn=Q(ft(Ln,rt)),yt=Q(Qt(Ln,rt)),Tt=Nn-yt;if(_e!\
=null){let pt=_e<0?X:Rn,jt=_e<0?Rn:X;Ut?(Te>0&&pn[E]!=null&&se(to.get(pn[E])\
,Jt,yt+St(Te/2),de,ft(0,Tt-Te),pt,jt),rn[E]!=null&&se(Ct.get(rn[E]),Jt,yt+St\
(Te/2),de,ft(0,Tt-Te),pt,jt)):se(oo,Jt,yt+St(Te/2),de,ft(0,Tt-Te),pt,jt),me(\
_,k,E,Jt-Te/2,yt,de+Te,Tt)}}return Te>0?lt.stroke=Ut?to:oo:Ut||(lt._fill=N.w\
idth==0?N._fill:N._stroke??N._fill,lt.width=0),lt.fill=Ut?Ct:oo,lt})}functio\
n Id(e,t){let n=ae(t?.alignGaps,0);return(o,r,l,s)=>Yn(o,r,(a,f,p,h,g,b,_,k,\
T,M,N)=>{[l,s]=zr(p,l,s);let v=a.pxRound,L=H=>v(b(H,h,M,k)),S=H=>v(_(H,g,N,T\
)),G,V,Z;h.ori==0?(G=Gr,Z=Lo,V=gu):(G=Kr,Z=No,V=yu);let B=h.dir*(h.ori==0?1:\
-1),ee=L(f[B==1?l:s]),W=ee,R=[],Q=[];for(let H=B==1?l:s;H>=l&&H<=s;H+=B)if(p\
[H]!=null){let Pe=f[H],se=L(Pe);R.push(W=se),Q.push(S(p[H]))}let A={stroke:e\
(R,Q,G,Z,V,v),fill:null,clip:null,band:null,gaps:null,flags:To},J=A.stroke,[\
q,re]=ms(o,r);if(a.fill!=null||q!=0){let H=A.fill=new Path2D(J),dt=a.fillTo(\
o,r,a.min,a.max,q),Pe=S(dt);Z(H,W,Pe),Z(H,ee,Pe)}if(!a.spanGaps){let H=[];H.\
push(...hs(f,p,l,s,B,L,n)),A.gaps=H=a.gaps(o,r,l,s,H),A.clip=Jr(H,h.ori,k,T,\
M,N)}return re!=0&&(A.band=re==2?[fn(o,r,l,s,J,-1),fn(o,r,l,s,J,1)]:fn(o,r,l\
,s,J,re)),A})}function Fd(e){return Id(Hd,e)}function Hd(e,t,n,o,r,l){let s=\
e.length;if(s<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),s==2)o(a,e[1]\
,t[1]);else{let f=Array(s),p=Array(s-1),h=Array(s-1),g=Array(s-1);for(let b=\
0;b<s-1;b++)h[b]=t[b+1]-t[b],g[b]=e[b+1]-e[b],p[b]=h[b]/g[b];f[0]=p[0];for(l\
et b=1;b<s-1;b++)p[b]===0||p[b-1]===0||p[b-1]>0!=p[b]>0?f[b]=0:(f[b]=3*(g[b-\
1]+g[b])/((2*g[b]+g[b-1])/p[b-1]+(g[b]+2*g[b-1])/p[b]),isFinite(f[b])||(f[b]\
=0));f[s-1]=p[s-2];for(let b=0;b<s-1;b++)r(a,e[b]+g[b]/3,t[b]+f[b]*g[b]/3,e[\
b+1]-g[b]/3,t[b+1]-f[b+1]*g[b]/3,e[b+1],t[b+1])}return a}var ts=new Set;func\
tion Ea(){for(let e of ts)e.syncRect(!0)}Ro&&(Gn(vf,So,Ea),Gn(xf,So,Ea,!0),G\
n(Hr,So,()=>{nt.pxRatio=fe}));var qd=wu(),Wd=_u();function Va(e,t,n,o){retur\
n(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((l,s)=>ns(\
l,s,t,n))}function zd(e,t){return e.map((n,o)=>o==0?{}:je({},t,n))}function \
ns(e,t,n,o){return je({},t==0?n:o,e)}function vu(e,t,n){return t==null?Mo:[t\
,n]}var Bd=vu;function Qd(e,t,n){return t==null?Mo:qr(t,n,is,!0)}function xu\
(e,t,n,o){return t==null?Mo:Br(t,n,e.scales[o].log,!1)}var Ud=xu;function ku\
(e,t,n,o){return t==null?Mo:ss(t,n,e.scales[o].log,!1)}var Jd=ku;function Gd\
(e,t,n,o,r){let l=ft(ma(e),ma(t)),s=t-e,a=Bt(r/o*s,n);do{let f=n[a],p=o*f/s;\
if(p>=r&&l+(f<5?Cn.get(f):0)<=17)return[f,p]}while(++a<n.length);return[0,0]\
}function $a(e){let t,n;return e=e.replace(/(\\d+)px/,(o,r)=>(t=We((n=+r)*fe\
))+"px"),[e,t,n]}function Kd(e){e.show&&[e.font,e.labelFont].forEach(t=>{let\
 n=ye(t[2]*fe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function nt(\
e,t,n){let o={mode:ae(e.mode,1)},r=o.mode;function l(i,c,d,m){let y=c.valToP\
ct(i);return m+d*(c.dir==-1?1-y:y)}function s(i,c,d,m){let y=c.valToPct(i);r\
eturn m+d*(c.dir==-1?y:1-y)}function a(i,c,d,m){return c.ori==0?l(i,c,d,m):s\
(i,c,d,m)}o.valToPosH=l,o.valToPosV=s;let f=!1;o.status=0;let p=o.root=Et(nf\
);if(e.id!=null&&(p.id=e.id),kt(p,e.class),e.title){let i=Et(lf,p);i.textCon\
tent=e.title}let h=zt("canvas"),g=o.ctx=h.getContext("2d"),b=Et(sf,p);Gn("cl\
ick",b,i=>{i.target===k&&(ve!=go||Ce!=yo)&&et.click(o,i)},!0);let _=o.under=\
Et(af,b);b.appendChild(h);let k=o.over=Et(uf,b);e=Co(e);let T=+ae(e.pxAlign,\
1),M=Aa(T);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let N=e.\
ms||.001,v=o.series=r==1?Va(e.series||[],Ma,Na,!1):zd(e.series||[null],La),L\
=o.axes=Va(e.axes||[],Pa,Ta,!0),S=o.scales={},G=o.bands=e.bands||[];G.forEac\
h(i=>{i.fill=oe(i.fill||null),i.dir=ae(i.dir,-1)});let V=r==2?v[1].facets[0]\
.scale:v[0].scale,Z={axes:bc,series:mc},B=(e.drawOrder||["axes","series"]).m\
ap(i=>Z[i]);function ee(i){let c=i.distr==3?d=>cn(d>0?d:i.clamp(o,d,i.min,i.\
max,i.key)):i.distr==4?d=>Wl(d,i.asinh):i.distr==100?d=>i.fwd(d):d=>d;return\
 d=>{let m=c(d),{_min:y,_max:w}=i,x=w-y;return(m-y)/x}}function W(i){let c=S\
[i];if(c==null){let d=(e.scales||tr)[i]||tr;if(d.from!=null){W(d.from);let m\
=je({},S[d.from],d,{key:i});m.valToPct=ee(m),S[i]=m}else{c=S[i]=je({},i==V?f\
u:Dd,d),c.key=i;let m=c.time,y=c.range,w=Mn(y);if((i!=V||r==2&&!m)&&(w&&(y[0\
]==null||y[1]==null)&&(y={min:y[0]==null?fa:{mode:1,hard:y[0],soft:y[0]},max\
:y[1]==null?fa:{mode:1,hard:y[1],soft:y[1]}},w=!1),!w&&Ur(y))){let x=y;y=(P,\
C,D)=>C==null?Mo:qr(C,D,x)}c.range=oe(y||(m?Bd:i==V?c.distr==3?Ud:c.distr==4\
?Jd:vu:c.distr==3?xu:c.distr==4?ku:Qd)),c.auto=oe(w?!1:c.auto),c.clamp=oe(c.\
clamp||Nd),c._min=c._max=null,c.valToPct=ee(c)}}}W("x"),W("y"),r==1&&v.forEa\
ch(i=>{W(i.scale)}),L.forEach(i=>{W(i.scale)});for(let i in e.scales)W(i);le\
t R=S[V],Q=R.distr,A,J;R.ori==0?(kt(p,of),A=l,J=s):(kt(p,rf),A=s,J=l);let q=\
{};for(let i in S){let c=S[i];(c.min!=null||c.max!=null)&&(q[i]={min:c.min,m\
ax:c.max},c.min=c.max=null)}let re=e.tzDate||(i=>new Date(We(i/N))),H=e.fmtD\
ate||cs,dt=N==1?rd(re):id(re),Pe=xa(re,va(N==1?od:sd,H)),se=Sa(re,ka(ud,H)),\
me=[],te=o.legend=je({},dd,e.legend),I=o.cursor=je({},_d,{drag:{y:r==2}},e.c\
ursor),Ie=te.show,rt=I.show,Me=te.markers;te.idxs=me,Me.width=oe(Me.width),M\
e.dash=oe(Me.dash),Me.stroke=oe(Me.stroke),Me.fill=oe(Me.fill);let de,$t,gt,\
Te=[],Ut=[],rn,Ct=!1,pn={};if(te.live){let i=v[1]?v[1].values:null;Ct=i!=nul\
l,rn=Ct?i(o,1,0):{_:0};for(let c in rn)pn[c]=rs}if(Ie)if(de=zt("table",hf,p)\
,gt=zt("tbody",null,de),te.mount(o,de),Ct){$t=zt("thead",null,de,gt);let i=z\
t("tr",null,$t);zt("th",null,i);for(var to in rn)zt("th",Zi,i).textContent=t\
o}else kt(de,yf),te.live&&kt(de,gf);let no={show:!0},Eo={show:!1};function s\
r(i,c){if(c==0&&(Ct||!te.live||r==2))return Mo;let d=[],m=zt("tr",_f,gt,gt.c\
hildNodes[c]);kt(m,i.class),i.show||kt(m,Jn);let y=zt("th",null,m);if(Me.sho\
w){let P=Et(bf,y);if(c>0){let C=Me.width(o,c);C&&(P.style.border=C+"px "+Me.\
dash(o,c)+" "+Me.stroke(o,c)),P.style.background=Me.fill(o,c)}}let w=Et(Zi,y\
);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.labe\
l,c>0&&(Me.show||(w.style.color=i.width>0?Me.stroke(o,c):Me.fill(o,c)),lt("c\
lick",y,P=>{if(I._lock)return;An(P);let C=v.indexOf(i);if((P.ctrlKey||P.meta\
Key)!=te.isolate){let D=v.some((O,$)=>$>0&&$!=C&&O.show);v.forEach((O,$)=>{$\
>0&&Kt($,D?$==C?no:Eo:no,!0,Ve.setSeries)})}else Kt(C,{show:!i.show},!0,Ve.s\
etSeries)},!1),so&&lt(na,y,P=>{I._lock||(An(P),Kt(v.indexOf(i),bo,!0,Ve.setS\
eries))},!1));for(var x in rn){let P=zt("td",wf,m);P.textContent="--",d.push\
(P)}return[m,d]}let Tn=new Map;function lt(i,c,d,m=!0){let y=Tn.get(c)||{},w\
=I.bind[i](o,c,d,m);w&&(Gn(i,c,y[i]=w),Tn.set(c,y))}function oo(i,c,d){let m\
=Tn.get(c)||{};for(let y in m)(i==null||y==i)&&(Kl(y,c,m[y]),delete m[y]);i=\
=null&&Tn.delete(c)}let ln=0,Rn=0,X=0,E=0,_e=0,Fe=0,ro=_e,Ln=Fe,Jt=X,Nn=E,yt\
=0,Tt=0,pt=0,jt=0;o.bbox={};let rl=!1,ir=!1,lo=!1,Dn=!1,ar=!1,Rt=!1;function\
 ll(i,c,d){(d||i!=o.width||c!=o.height)&&Rs(i,c),fo(!1),lo=!0,ir=!0,po()}fun\
ction Rs(i,c){o.width=ln=X=i,o.height=Rn=E=c,_e=Fe=0,ic(),ac();let d=o.bbox;\
yt=d.left=Qn(_e*fe,.5),Tt=d.top=Qn(Fe*fe,.5),pt=d.width=Qn(X*fe,.5),jt=d.hei\
ght=Qn(E*fe,.5)}let rc=3;function lc(){let i=!1,c=0;for(;!i;){c++;let d=yc(c\
),m=_c(c);i=c==rc||d&&m,i||(Rs(o.width,o.height),ir=!0)}}function sc({width:\
i,height:c}){ll(i,c)}o.setSize=sc;function ic(){let i=!1,c=!1,d=!1,m=!1;L.fo\
rEach((y,w)=>{if(y.show&&y._show){let{side:x,_size:P}=y,C=x%2,D=y.label!=nul\
l?y.labelSize:0,O=P+D;O>0&&(C?(X-=O,x==3?(_e+=O,m=!0):d=!0):(E-=O,x==0?(Fe+=\
O,i=!0):c=!0))}}),On[0]=i,On[1]=d,On[2]=c,On[3]=m,X-=mn[1]+mn[3],_e+=mn[3],E\
-=mn[2]+mn[0],Fe+=mn[0]}function ac(){let i=_e+X,c=Fe+E,d=_e,m=Fe;function y\
(w,x){switch(w){case 1:return i+=x,i-x;case 2:return c+=x,c-x;case 3:return \
d-=x,d+x;case 0:return m-=x,m+x}}L.forEach((w,x)=>{if(w.show&&w._show){let P\
=w.side;w._pos=y(P,w._size),w.label!=null&&(w._lpos=y(P,w.labelSize))}})}if(\
I.dataIdx==null){let i=I.hover,c=i.skip=new Set(i.skip??[]);c.add(void 0);le\
t d=i.prox=oe(i.prox),m=i.bias??=0;I.dataIdx=(y,w,x,P)=>{if(w==0)return x;le\
t C=x,D=d(y,w,x,P)??ge,O=D>=0&&D<ge,$=R.ori==0?X:E,Y=I.left,ue=t[0],ie=t[w];\
if(c.has(ie[x])){C=null;let ne=null,U=null,F;if(m==0||m==-1)for(F=x;ne==null\
&&F-- >0;)c.has(ie[F])||(ne=F);if(m==0||m==1)for(F=x;U==null&&F++<ie.length;\
)c.has(ie[F])||(U=F);if(ne!=null||U!=null)if(O){let ke=ne==null?-1/0:A(ue[ne\
],R,$,0),Re=U==null?1/0:A(ue[U],R,$,0),Ke=Y-ke,he=Re-Y;Ke<=he?Ke<=D&&(C=ne):\
he<=D&&(C=U)}else C=U==null?ne:ne==null?U:x-ne<=U-x?ne:U}else O&&ze(Y-A(ue[x\
],R,$,0))>D&&(C=null);return C}}let An=i=>{I.event=i};I.idxs=me,I._lock=!1;l\
et ot=I.points;ot.show=oe(ot.show),ot.size=oe(ot.size),ot.stroke=oe(ot.strok\
e),ot.width=oe(ot.width),ot.fill=oe(ot.fill);let Gt=o.focus=je({},e.focus||{\
alpha:.3},I.focus),so=Gt.prox>=0,io=so&&ot.one,Lt=[],ao=[],uo=[];function Ls\
(i,c){let d=ot.show(o,c);if(d instanceof HTMLElement)return kt(d,mf),kt(d,i.\
class),on(d,-10,-10,X,E),k.insertBefore(d,Lt[c]),d}function Ns(i,c){if(r==1|\
|c>0){let d=r==1&&S[i.scale].time,m=i.value;i.value=d?ya(m)?Sa(re,ka(m,H)):m\
||se:m||Td,i.label=i.label||(d?wd:bd)}if(io||c>0){i.width=i.width==null?1:i.\
width,i.paths=i.paths||qd||Df,i.fillTo=oe(i.fillTo||Ad),i.pxAlign=+ae(i.pxAl\
ign,T),i.pxRound=Aa(i.pxAlign),i.stroke=oe(i.stroke||null),i.fill=oe(i.fill|\
|null),i._stroke=i._fill=i._paths=i._focus=null;let d=Rd(ft(1,i.width),1),m=\
i.points=je({},{size:d,width:ft(1,d*.2),stroke:i.stroke,space:d*2,paths:Wd,_\
stroke:null,_fill:null},i.points);m.show=oe(m.show),m.filter=oe(m.filter),m.\
fill=oe(m.fill),m.stroke=oe(m.stroke),m.paths=oe(m.paths),m.pxAlign=i.pxAlig\
n}if(Ie){let d=sr(i,c);Te.splice(c,0,d[0]),Ut.splice(c,0,d[1]),te.values.pus\
h(null)}if(rt){me.splice(c,0,null);let d=null;io?c==0&&(d=Ls(i,c)):c>0&&(d=L\
s(i,c)),Lt.splice(c,0,d),ao.splice(c,0,0),uo.splice(c,0,0)}Ge("addSeries",c)\
}function uc(i,c){c=c??v.length,i=r==1?ns(i,c,Ma,Na):ns(i,c,{},La),v.splice(\
c,0,i),Ns(v[c],c)}o.addSeries=uc;function cc(i){if(v.splice(i,1),Ie){te.valu\
es.splice(i,1),Ut.splice(i,1);let c=Te.splice(i,1)[0];oo(null,c.firstChild),\
c.remove()}rt&&(me.splice(i,1),Lt.splice(i,1)[0].remove(),ao.splice(i,1),uo.\
splice(i,1)),Ge("delSeries",i)}o.delSeries=cc;let On=[!1,!1,!1,!1];function \
fc(i,c){if(i._show=i.show,i.show){let d=i.side%2,m=S[i.scale];m==null&&(i.sc\
ale=d?v[1].scale:V,m=S[i.scale]);let y=m.time;i.size=oe(i.size),i.space=oe(i\
.space),i.rotate=oe(i.rotate),Mn(i.incrs)&&i.incrs.forEach(x=>{!Cn.has(x)&&C\
n.set(x,Qa(x))}),i.incrs=oe(i.incrs||(m.distr==2?ed:y?N==1?nd:ld:Un)),i.spli\
ts=oe(i.splits||(y&&m.distr==1?dt:m.distr==3?Zl:m.distr==4?kd:xd)),i.stroke=\
oe(i.stroke),i.grid.stroke=oe(i.grid.stroke),i.ticks.stroke=oe(i.ticks.strok\
e),i.border.stroke=oe(i.border.stroke);let w=i.values;i.values=Mn(w)&&!Mn(w[\
0])?oe(w):y?Mn(w)?xa(re,va(w,H)):ya(w)?ad(re,w):w||Pe:w||vd,i.filter=oe(i.fi\
lter||(m.distr>=3&&m.log==10?Md:m.distr==3&&m.log==2?Cd:za)),i.font=$a(i.fon\
t),i.labelFont=$a(i.labelFont),i._size=i.size(o,null,c,0),i._space=i._rotate\
=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(On[c]=!0,i._el=Et(cf\
,b))}}function Vo(i,c,d,m){let[y,w,x,P]=d,C=c%2,D=0;return C==0&&(P||w)&&(D=\
c==0&&!y||c==2&&!x?We(Pa.size/3):0),C==1&&(y||x)&&(D=c==1&&!w||c==3&&!P?We(T\
a.size/2):0),D}let Ds=o.padding=(e.padding||[Vo,Vo,Vo,Vo]).map(i=>oe(ae(i,Vo\
))),mn=o._padding=Ds.map((i,c)=>i(o,c,On,0)),Xe,Be=null,Qe=null,ur=r==1?v[0]\
.idxs:null,It=null,$o=!1;function As(i,c){if(t=i??[],o.data=o._data=t,r==2){\
Xe=0;for(let d=1;d<v.length;d++)Xe+=t[d][0].length}else{t.length==0&&(o.data\
=o._data=t=[[]]),It=t[0],Xe=It.length;let d=t;if(Q==2){d=t.slice();let m=d[0\
]=Array(Xe);for(let y=0;y<Xe;y++)m[y]=y}o._data=t=d}if(fo(!0),Ge("setData"),\
Q==2&&(lo=!0),c!==!1){let d=R;d.auto(o,$o)?sl():gn(V,d.min,d.max),Dn=Dn||I.l\
eft>=0,Rt=!0,po()}}o.setData=As;function sl(){$o=!0;let i,c;r==1&&(Xe>0?(Be=\
ur[0]=0,Qe=ur[1]=Xe-1,i=t[0][Be],c=t[0][Qe],Q==2?(i=Be,c=Qe):i==c&&(Q==3?[i,\
c]=Br(i,i,R.log,!1):Q==4?[i,c]=ss(i,i,R.log,!1):R.time?c=i+We(86400/N):[i,c]\
=qr(i,c,is,!0))):(Be=ur[0]=i=null,Qe=ur[1]=c=null)),gn(V,i,c)}let cr,co,il,a\
l,ul,cl,fl,dl,pl,mt;function Os(i,c,d,m,y,w){i??=ea,d??=us,m??="butt",y??=ea\
,w??="round",i!=cr&&(g.strokeStyle=cr=i),y!=co&&(g.fillStyle=co=y),c!=il&&(g\
.lineWidth=il=c),w!=ul&&(g.lineJoin=ul=w),m!=cl&&(g.lineCap=cl=m),d!=al&&g.s\
etLineDash(al=d)}function Es(i,c,d,m){c!=co&&(g.fillStyle=co=c),i!=fl&&(g.fo\
nt=fl=i),d!=dl&&(g.textAlign=dl=d),m!=pl&&(g.textBaseline=pl=m)}function ml(\
i,c,d,m,y=0){if(m.length>0&&i.auto(o,$o)&&(c==null||c.min==null)){let w=ae(B\
e,0),x=ae(Qe,m.length-1),P=d.min==null?Mf(m,w,x,y,i.distr==3):[d.min,d.max];\
i.min=Qt(i.min,d.min=P[0]),i.max=ft(i.max,d.max=P[1])}}let Vs={min:null,max:\
null};function dc(){for(let m in S){let y=S[m];q[m]==null&&(y.min==null||q[V\
]!=null&&y.auto(o,$o))&&(q[m]=Vs)}for(let m in S){let y=S[m];q[m]==null&&y.f\
rom!=null&&q[y.from]!=null&&(q[m]=Vs)}q[V]!=null&&fo(!0);let i={};for(let m \
in q){let y=q[m];if(y!=null){let w=i[m]=Co(S[m],Ef);if(y.min!=null)je(w,y);e\
lse if(m!=V||r==2)if(Xe==0&&w.from==null){let x=w.range(o,null,null,m);w.min\
=x[0],w.max=x[1]}else w.min=ge,w.max=-ge}}if(Xe>0){v.forEach((m,y)=>{if(r==1\
){let w=m.scale,x=q[w];if(x==null)return;let P=i[w];if(y==0){let C=P.range(o\
,P.min,P.max,w);P.min=C[0],P.max=C[1],Be=Bt(P.min,t[0]),Qe=Bt(P.max,t[0]),Qe\
-Be>1&&(t[0][Be]<P.min&&Be++,t[0][Qe]>P.max&&Qe--),m.min=It[Be],m.max=It[Qe]\
}else m.show&&m.auto&&ml(P,x,m,t[y],m.sorted);m.idxs[0]=Be,m.idxs[1]=Qe}else\
 if(y>0&&m.show&&m.auto){let[w,x]=m.facets,P=w.scale,C=x.scale,[D,O]=t[y],$=\
i[P],Y=i[C];$!=null&&ml($,q[P],w,D,w.sorted),Y!=null&&ml(Y,q[C],x,O,x.sorted\
),m.min=x.min,m.max=x.max}});for(let m in i){let y=i[m],w=q[m];if(y.from==nu\
ll&&(w==null||w.min==null)){let x=y.range(o,y.min==ge?null:y.min,y.max==-ge?\
null:y.max,m);y.min=x[0],y.max=x[1]}}}for(let m in i){let y=i[m];if(y.from!=\
null){let w=i[y.from];if(w.min==null)y.min=y.max=null;else{let x=y.range(o,w\
.min,w.max,m);y.min=x[0],y.max=x[1]}}}let c={},d=!1;for(let m in i){let y=i[\
m],w=S[m];if(w.min!=y.min||w.max!=y.max){w.min=y.min,w.max=y.max;let x=w.dis\
tr;w._min=x==3?cn(w.min):x==4?Wl(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w.\
_max=x==3?cn(w.max):x==4?Wl(w.max,w.asinh):x==100?w.fwd(w.max):w.max,c[m]=d=\
!0}}if(d){v.forEach((m,y)=>{r==2?y>0&&c.y&&(m._paths=null):c[m.scale]&&(m._p\
aths=null)});for(let m in c)lo=!0,Ge("setScale",m);rt&&I.left>=0&&(Dn=Rt=!0)\
}for(let m in q)q[m]=null}function pc(i){let c=Yl(Be-1,0,Xe-1),d=Yl(Qe+1,0,X\
e-1);for(;i[c]==null&&c>0;)c--;for(;i[d]==null&&d<Xe-1;)d++;return[c,d]}func\
tion mc(){if(Xe>0){let i=v.some(c=>c._focus)&&mt!=Gt.alpha;i&&(g.globalAlpha\
=mt=Gt.alpha),v.forEach((c,d)=>{if(d>0&&c.show&&($s(d,!1),$s(d,!0),c._paths=\
=null)){let m=mt;mt!=c.alpha&&(g.globalAlpha=mt=c.alpha);let y=r==2?[0,t[d][\
0].length-1]:pc(t[d]);c._paths=c.paths(o,d,y[0],y[1]),mt!=m&&(g.globalAlpha=\
mt=m)}}),v.forEach((c,d)=>{if(d>0&&c.show){let m=mt;mt!=c.alpha&&(g.globalAl\
pha=mt=c.alpha),c._paths!=null&&js(d,!1);{let y=c._paths!=null?c._paths.gaps\
:null,w=c.points.show(o,d,Be,Qe,y),x=c.points.filter(o,d,w,y);(w||x)&&(c.poi\
nts._paths=c.points.paths(o,d,Be,Qe,x),js(d,!0))}mt!=m&&(g.globalAlpha=mt=m)\
,Ge("drawSeries",d)}}),i&&(g.globalAlpha=mt=1)}}function $s(i,c){let d=c?v[i\
].points:v[i];d._stroke=d.stroke(o,i),d._fill=d.fill(o,i)}function js(i,c){l\
et d=c?v[i].points:v[i],{stroke:m,fill:y,clip:w,flags:x,_stroke:P=d._stroke,\
_fill:C=d._fill,_width:D=d.width}=d._paths;D=ye(D*fe,3);let O=null,$=D%2/2;c\
&&C==null&&(C=D>0?"#fff":P);let Y=d.pxAlign==1&&$>0;if(Y&&g.translate($,$),!\
c){let ue=yt-D/2,ie=Tt-D/2,ne=pt+D,U=jt+D;O=new Path2D,O.rect(ue,ie,ne,U)}c?\
hl(P,D,d.dash,d.cap,C,m,y,x,w):hc(i,P,D,d.dash,d.cap,C,m,y,x,O,w),Y&&g.trans\
late(-$,-$)}function hc(i,c,d,m,y,w,x,P,C,D,O){let $=!1;C!=0&&G.forEach((Y,u\
e)=>{if(Y.series[0]==i){let ie=v[Y.series[1]],ne=t[Y.series[1]],U=(ie._paths\
||tr).band;Mn(U)&&(U=Y.dir==1?U[0]:U[1]);let F,ke=null;ie.show&&U&&Tf(ne,Be,\
Qe)?(ke=Y.fill(o,ue)||w,F=ie._paths.clip):U=null,hl(c,d,m,y,ke,x,P,C,D,O,F,U\
),$=!0}}),$||hl(c,d,m,y,w,x,P,C,D,O)}let Is=To|es;function hl(i,c,d,m,y,w,x,\
P,C,D,O,$){Os(i,c,d,m,y),(C||D||$)&&(g.save(),C&&g.clip(C),D&&g.clip(D)),$?(\
P&Is)==Is?(g.clip($),O&&g.clip(O),dr(y,x),fr(i,w,c)):P&es?(dr(y,x),g.clip($)\
,fr(i,w,c)):P&To&&(g.save(),g.clip($),O&&g.clip(O),dr(y,x),g.restore(),fr(i,\
w,c)):(dr(y,x),fr(i,w,c)),(C||D||$)&&g.restore()}function fr(i,c,d){d>0&&(c \
instanceof Map?c.forEach((m,y)=>{g.strokeStyle=cr=y,g.stroke(m)}):c!=null&&i\
&&g.stroke(c))}function dr(i,c){c instanceof Map?c.forEach((d,m)=>{g.fillSty\
le=co=m,g.fill(d)}):c!=null&&i&&g.fill(c)}function gc(i,c,d,m){let y=L[i],w;\
if(m<=0)w=[0,0];else{let x=y._space=y.space(o,i,c,d,m),P=y._incrs=y.incrs(o,\
i,c,d,m,x);w=Gd(c,d,P,m,x)}return y._found=w}function gl(i,c,d,m,y,w,x,P,C,D\
){let O=x%2/2;T==1&&g.translate(O,O),Os(P,x,C,D,P),g.beginPath();let $,Y,ue,\
ie,ne=y+(m==0||m==3?-w:w);d==0?(Y=y,ie=ne):($=y,ue=ne);for(let U=0;U<i.lengt\
h;U++)c[U]!=null&&(d==0?$=ue=i[U]:Y=ie=i[U],g.moveTo($,Y),g.lineTo(ue,ie));g\
.stroke(),T==1&&g.translate(-O,-O)}function yc(i){let c=!0;return L.forEach(\
(d,m)=>{if(!d.show)return;let y=S[d.scale];if(y.min==null){d._show&&(c=!1,d.\
_show=!1,fo(!1));return}else d._show||(c=!1,d._show=!0,fo(!1));let w=d.side,\
x=w%2,{min:P,max:C}=y,[D,O]=gc(m,P,C,x==0?X:E);if(O==0)return;let $=y.distr=\
=2,Y=d._splits=d.splits(o,m,P,C,D,O,$),ue=y.distr==2?Y.map(F=>It[F]):Y,ie=y.\
distr==2?It[Y[1]]-It[Y[0]]:D,ne=d._values=d.values(o,d.filter(o,ue,m,O,ie),m\
,O,ie);d._rotate=w==2?d.rotate(o,ne,m,O):0;let U=d._size;d._size=Vt(d.size(o\
,ne,m,i)),U!=null&&d._size!=U&&(c=!1)}),c}function _c(i){let c=!0;return Ds.\
forEach((d,m)=>{let y=d(o,m,On,i);y!=mn[m]&&(c=!1),mn[m]=y}),c}function bc()\
{for(let i=0;i<L.length;i++){let c=L[i];if(!c.show||!c._show)continue;let d=\
c.side,m=d%2,y,w,x=c.stroke(o,i),P=d==0||d==3?-1:1,[C,D]=c._found;if(c.label\
!=null){let it=c.labelGap*P,wt=We((c._lpos+it)*fe);Es(c.labelFont[0],x,"cent\
er",d==2?"top":Xi),g.save(),m==1?(y=w=0,g.translate(wt,We(Tt+jt/2)),g.rotate\
((d==3?-Fr:Fr)/2)):(y=We(yt+pt/2),w=wt);let $n=qa(c.label)?c.label(o,i,C,D):\
c.label;g.fillText($n,y,w),g.restore()}if(D==0)continue;let O=S[c.scale],$=m\
==0?pt:jt,Y=m==0?yt:Tt,ue=c._splits,ie=O.distr==2?ue.map(it=>It[it]):ue,ne=O\
.distr==2?It[ue[1]]-It[ue[0]]:C,U=c.ticks,F=c.border,ke=U.show?U.size:0,Re=W\
e(ke*fe),Ke=We((c.alignTo==2?c._size-ke-c.gap:c.gap)*fe),he=c._rotate*-Fr/18\
0,Le=M(c._pos*fe),_t=(Re+Ke)*P,st=Le+_t;w=m==0?st:0,y=m==1?st:0;let Nt=c.fon\
t[0],Ft=c.align==1?xo:c.align==2?Fl:he>0?xo:he<0?Fl:m==0?"center":d==3?Fl:xo\
,Zt=he||m==1?"middle":d==2?"top":Xi;Es(Nt,x,Ft,Zt);let bt=c.font[1]*c.lineGa\
p,Dt=ue.map(it=>M(a(it,O,$,Y))),Ht=c._values;for(let it=0;it<Ht.length;it++)\
{let wt=Ht[it];if(wt!=null){m==0?y=Dt[it]:w=Dt[it],wt=""+wt;let $n=wt.indexO\
f(\`
\`)==-1?[wt]:wt.split(/\\n/gm);for(let at=0;at<$n.length;at++){let ri=$n[at]\
;he?(g.save(),g.translate(y,w+at*bt),g.rotate(he),g.fillText(ri,0,0),g.resto\
re()):g.fillText(ri,y,w+at*bt)}}}U.show&&gl(Dt,U.filter(o,ie,i,D,ne),m,d,Le,\
Re,ye(U.width*fe,3),U.stroke(o,i),U.dash,U.cap);let Xt=c.grid;Xt.show&&gl(Dt\
,Xt.filter(o,ie,i,D,ne),m,m==0?2:1,m==0?Tt:yt,m==0?jt:pt,ye(Xt.width*fe,3),X\
t.stroke(o,i),Xt.dash,Xt.cap),F.show&&gl([Le],[1],m==0?1:0,m==0?1:2,m==1?Tt:\
yt,m==1?jt:pt,ye(F.width*fe,3),F.stroke(o,i),F.dash,F.cap)}Ge("drawAxes")}fu\
nction fo(i){v.forEach((c,d)=>{d>0&&(c._paths=null,i&&(r==1?(c.min=null,c.ma\
x=null):c.facets.forEach(m=>{m.min=null,m.max=null})))})}let pr=!1,yl=!1,jo=\
[];function wc(){yl=!1;for(let i=0;i<jo.length;i++)Ge(...jo[i]);jo.length=0}\
function po(){pr||(qf(Fs),pr=!0)}function vc(i,c=!1){pr=!0,yl=c,i(o),Fs(),c&\
&jo.length>0&&queueMicrotask(wc)}o.batch=vc;function Fs(){if(rl&&(dc(),rl=!1\
),lo&&(lc(),lo=!1),ir){if(Se(_,xo,_e),Se(_,"top",Fe),Se(_,Yo,X),Se(_,Zo,E),S\
e(k,xo,_e),Se(k,"top",Fe),Se(k,Yo,X),Se(k,Zo,E),Se(b,Yo,ln),Se(b,Zo,Rn),h.wi\
dth=We(ln*fe),h.height=We(Rn*fe),L.forEach(({_el:i,_show:c,_size:d,_pos:m,si\
de:y})=>{if(i!=null)if(c){let w=y===3||y===0?d:0,x=y%2==1;Se(i,x?"left":"top\
",m-w),Se(i,x?"width":"height",d),Se(i,x?"top":"left",x?Fe:_e),Se(i,x?"heigh\
t":"width",x?E:X),Gl(i,Jn)}else kt(i,Jn)}),cr=co=il=ul=cl=fl=dl=pl=al=null,m\
t=1,Ho(!0),_e!=ro||Fe!=Ln||X!=Jt||E!=Nn){fo(!1);let i=X/Jt,c=E/Nn;if(rt&&!Dn\
&&I.left>=0){I.left*=i,I.top*=c,mo&&on(mo,We(I.left),0,X,E),ho&&on(ho,0,We(I\
.top),X,E);for(let d=0;d<Lt.length;d++){let m=Lt[d];m!=null&&(ao[d]*=i,uo[d]\
*=c,on(m,Vt(ao[d]),Vt(uo[d]),X,E))}}if(xe.show&&!ar&&xe.left>=0&&xe.width>0)\
{xe.left*=i,xe.width*=i,xe.top*=c,xe.height*=c;for(let d in kl)Se(_o,d,xe[d]\
)}ro=_e,Ln=Fe,Jt=X,Nn=E}Ge("setSize"),ir=!1}ln>0&&Rn>0&&(g.clearRect(0,0,h.w\
idth,h.height),Ge("drawClear"),B.forEach(i=>i()),Ge("draw")),xe.show&&ar&&(m\
r(xe),ar=!1),rt&&Dn&&(Vn(null,!0,!1),Dn=!1),te.show&&te.live&&Rt&&(vl(),Rt=!\
1),f||(f=!0,o.status=1,Ge("ready")),$o=!1,pr=!1}o.redraw=(i,c)=>{lo=c||!1,i!\
==!1?gn(V,R.min,R.max):po()};function _l(i,c){let d=S[i];if(d.from==null){if\
(Xe==0){let m=d.range(o,c.min,c.max,i);c.min=m[0],c.max=m[1]}if(c.min>c.max)\
{let m=c.min;c.min=c.max,c.max=m}if(Xe>1&&c.min!=null&&c.max!=null&&c.max-c.\
min<1e-16)return;i==V&&d.distr==2&&Xe>0&&(c.min=Bt(c.min,t[0]),c.max=Bt(c.ma\
x,t[0]),c.min==c.max&&c.max++),q[i]=c,rl=!0,po()}}o.setScale=_l;let bl,wl,mo\
,ho,Hs,qs,go,yo,Ws,zs,ve,Ce,hn=!1,et=I.drag,Ue=et.x,Je=et.y;rt&&(I.x&&(bl=Et\
(df,k)),I.y&&(wl=Et(pf,k)),R.ori==0?(mo=bl,ho=wl):(mo=wl,ho=bl),ve=I.left,Ce\
=I.top);let xe=o.select=je({show:!0,over:!0,left:0,width:0,top:0,height:0},e\
.select),_o=xe.show?Et(ff,xe.over?k:_):null;function mr(i,c){if(xe.show){for\
(let d in i)xe[d]=i[d],d in kl&&Se(_o,d,i[d]);c!==!1&&Ge("setSelect")}}o.set\
Select=mr;function xc(i){if(v[i].show)Ie&&Gl(Te[i],Jn);else if(Ie&&kt(Te[i],\
Jn),rt){let d=io?Lt[0]:Lt[i];d!=null&&on(d,-10,-10,X,E)}}function gn(i,c,d){\
_l(i,{min:c,max:d})}function Kt(i,c,d,m){c.focus!=null&&Cc(i),c.show!=null&&\
v.forEach((y,w)=>{w>0&&(i==w||i==null)&&(y.show=c.show,xc(w),r==2?(gn(y.face\
ts[0].scale,null,null),gn(y.facets[1].scale,null,null)):gn(y.scale,null,null\
),po())}),d!==!1&&Ge("setSeries",i,c),m&&qo("setSeries",o,i,c)}o.setSeries=K\
t;function kc(i,c){je(G[i],c)}function Sc(i,c){i.fill=oe(i.fill||null),i.dir\
=ae(i.dir,-1),c=c??G.length,G.splice(c,0,i)}function Pc(i){i==null?G.length=\
0:G.splice(i,1)}o.addBand=Sc,o.setBand=kc,o.delBand=Pc;function Mc(i,c){v[i]\
.alpha=c,rt&&Lt[i]!=null&&(Lt[i].style.opacity=c),Ie&&Te[i]&&(Te[i].style.op\
acity=c)}let sn,yn,En,bo={focus:!0};function Cc(i){if(i!=En){let c=i==null,d\
=Gt.alpha!=1;v.forEach((m,y)=>{if(r==1||y>0){let w=c||y==0||y==i;m._focus=c?\
null:w,d&&Mc(y,w?1:Gt.alpha)}}),En=i,d&&po()}}Ie&&so&&lt(oa,de,i=>{I._lock||\
(An(i),En!=null&&Kt(null,bo,!0,Ve.setSeries))});function Yt(i,c,d){let m=S[c\
];d&&(i=i/fe-(m.ori==1?Fe:_e));let y=X;m.ori==1&&(y=E,i=y-i),m.dir==-1&&(i=y\
-i);let w=m._min,x=m._max,P=i/y,C=w+(x-w)*P,D=m.distr;return D==3?Po(10,C):D\
==4?Lf(C,m.asinh):D==100?m.bwd(C):C}function Tc(i,c){let d=Yt(i,V,c);return \
Bt(d,t[0],Be,Qe)}o.valToIdx=i=>Bt(i,t[0]),o.posToIdx=Tc,o.posToVal=Yt,o.valT\
oPos=(i,c,d)=>S[c].ori==0?l(i,S[c],d?pt:X,d?yt:0):s(i,S[c],d?jt:E,d?Tt:0),o.\
setCursor=(i,c,d)=>{ve=i.left,Ce=i.top,Vn(null,c,d)};function Bs(i,c){Se(_o,\
xo,xe.left=i),Se(_o,Yo,xe.width=c)}function Qs(i,c){Se(_o,"top",xe.top=i),Se\
(_o,Zo,xe.height=c)}let Io=R.ori==0?Bs:Qs,Fo=R.ori==1?Bs:Qs;function Rc(){if\
(Ie&&te.live)for(let i=r==2?1:0;i<v.length;i++){if(i==0&&Ct)continue;let c=t\
e.values[i],d=0;for(let m in c)Ut[i][d++].firstChild.nodeValue=c[m]}}functio\
n vl(i,c){if(i!=null&&(i.idxs?i.idxs.forEach((d,m)=>{me[m]=d}):Of(i.idx)||me\
.fill(i.idx),te.idx=me[0]),Ie&&te.live){for(let d=0;d<v.length;d++)(d>0||r==\
1&&!Ct)&&Lc(d,me[d]);Rc()}Rt=!1,c!==!1&&Ge("setLegend")}o.setLegend=vl;funct\
ion Lc(i,c){let d=v[i],m=i==0&&Q==2?It:t[i],y;Ct?y=d.values(o,i,c)??pn:(y=d.\
value(o,c==null?null:m[c],i,c),y=y==null?pn:{_:y}),te.values[i]=y}function V\
n(i,c,d){Ws=ve,zs=Ce,[ve,Ce]=I.move(o,ve,Ce),I.left=ve,I.top=Ce,rt&&(mo&&on(\
mo,We(ve),0,X,E),ho&&on(ho,0,We(Ce),X,E));let m,y=Be>Qe;sn=ge,yn=null;let w=\
R.ori==0?X:E,x=R.ori==1?X:E;if(ve<0||Xe==0||y){m=I.idx=null;for(let P=0;P<v.\
length;P++){let C=Lt[P];C!=null&&on(C,-10,-10,X,E)}so&&Kt(null,bo,!0,i==null\
&&Ve.setSeries),te.live&&(me.fill(m),Rt=!0)}else{let P,C,D;r==1&&(P=R.ori==0\
?ve:Ce,C=Yt(P,V),m=I.idx=Bt(C,t[0],Be,Qe),D=A(t[0][m],R,w,0));let O=-10,$=-1\
0,Y=0,ue=0,ie=!0,ne="",U="";for(let F=r==2?1:0;F<v.length;F++){let ke=v[F],R\
e=me[F],Ke=Re==null?null:r==1?t[F][Re]:t[F][1][Re],he=I.dataIdx(o,F,m,C),Le=\
he==null?null:r==1?t[F][he]:t[F][1][he];if(Rt=Rt||Le!=Ke||he!=Re,me[F]=he,F>\
0&&ke.show){let _t=he==null?-10:he==m?D:A(r==1?t[0][he]:t[F][0][he],R,w,0),s\
t=Le==null?-10:J(Le,r==1?S[ke.scale]:S[ke.facets[1].scale],x,0);if(so&&Le!=n\
ull){let Nt=R.ori==1?ve:Ce,Ft=ze(Gt.dist(o,F,he,st,Nt));if(Ft<sn){let Zt=Gt.\
bias;if(Zt!=0){let bt=Yt(Nt,ke.scale),Dt=Le>=0?1:-1,Ht=bt>=0?1:-1;Ht==Dt&&(H\
t==1?Zt==1?Le>=bt:Le<=bt:Zt==1?Le<=bt:Le>=bt)&&(sn=Ft,yn=F)}else sn=Ft,yn=F}\
}if(Rt||io){let Nt,Ft;R.ori==0?(Nt=_t,Ft=st):(Nt=st,Ft=_t);let Zt,bt,Dt,Ht,X\
t,it,wt=!0,$n=ot.bbox;if($n!=null){wt=!1;let at=$n(o,F);Dt=at.left,Ht=at.top\
,Zt=at.width,bt=at.height}else Dt=Nt,Ht=Ft,Zt=bt=ot.size(o,F);if(it=ot.fill(\
o,F),Xt=ot.stroke(o,F),io)F==yn&&sn<=Gt.prox&&(O=Dt,$=Ht,Y=Zt,ue=bt,ie=wt,ne\
=it,U=Xt);else{let at=Lt[F];at!=null&&(ao[F]=Dt,uo[F]=Ht,ca(at,Zt,bt,wt),aa(\
at,it,Xt),on(at,Vt(Dt),Vt(Ht),X,E))}}}}if(io){let F=Gt.prox,ke=En==null?sn<=\
F:sn>F||yn!=En;if(Rt||ke){let Re=Lt[0];Re!=null&&(ao[0]=O,uo[0]=$,ca(Re,Y,ue\
,ie),aa(Re,ne,U),on(Re,Vt(O),Vt($),X,E))}}}if(xe.show&&hn)if(i!=null){let[P,\
C]=Ve.scales,[D,O]=Ve.match,[$,Y]=i.cursor.sync.scales,ue=i.cursor.drag;if(U\
e=ue._x,Je=ue._y,Ue||Je){let{left:ie,top:ne,width:U,height:F}=i.select,ke=i.\
scales[$].ori,Re=i.posToVal,Ke,he,Le,_t,st,Nt=P!=null&&D(P,$),Ft=C!=null&&O(\
C,Y);Nt&&Ue?(ke==0?(Ke=ie,he=U):(Ke=ne,he=F),Le=S[P],_t=A(Re(Ke,$),Le,w,0),s\
t=A(Re(Ke+he,$),Le,w,0),Io(Qt(_t,st),ze(st-_t))):Io(0,w),Ft&&Je?(ke==1?(Ke=i\
e,he=U):(Ke=ne,he=F),Le=S[C],_t=J(Re(Ke,Y),Le,x,0),st=J(Re(Ke+he,Y),Le,x,0),\
Fo(Qt(_t,st),ze(st-_t))):Fo(0,x)}else Sl()}else{let P=ze(Ws-Hs),C=ze(zs-qs);\
if(R.ori==1){let Y=P;P=C,C=Y}Ue=et.x&&P>=et.dist,Je=et.y&&C>=et.dist;let D=e\
t.uni;D!=null?Ue&&Je&&(Ue=P>=D,Je=C>=D,!Ue&&!Je&&(C>P?Je=!0:Ue=!0)):et.x&&et\
.y&&(Ue||Je)&&(Ue=Je=!0);let O,$;Ue&&(R.ori==0?(O=go,$=ve):(O=yo,$=Ce),Io(Qt\
(O,$),ze($-O)),Je||Fo(0,x)),Je&&(R.ori==1?(O=go,$=ve):(O=yo,$=Ce),Fo(Qt(O,$)\
,ze($-O)),Ue||Io(0,w)),!Ue&&!Je&&(Io(0,0),Fo(0,0))}if(et._x=Ue,et._y=Je,i==n\
ull){if(d){if(oi!=null){let[P,C]=Ve.scales;Ve.values[0]=P!=null?Yt(R.ori==0?\
ve:Ce,P):null,Ve.values[1]=C!=null?Yt(R.ori==1?ve:Ce,C):null}qo(Hl,o,ve,Ce,X\
,E,m)}if(so){let P=d&&Ve.setSeries,C=Gt.prox;En==null?sn<=C&&Kt(yn,bo,!0,P):\
sn>C?Kt(null,bo,!0,P):yn!=En&&Kt(yn,bo,!0,P)}}Rt&&(te.idx=m,vl()),c!==!1&&Ge\
("setCursor")}let _n=null;Object.defineProperty(o,"rect",{get(){return _n==n\
ull&&Ho(!1),_n}});function Ho(i=!1){i?_n=null:(_n=k.getBoundingClientRect(),\
Ge("syncRect",_n))}function Us(i,c,d,m,y,w,x){I._lock||hn&&i!=null&&i.moveme\
ntX==0&&i.movementY==0||(xl(i,c,d,m,y,w,x,!1,i!=null),i!=null?Vn(null,!0,!0)\
:Vn(c,!0,!1))}function xl(i,c,d,m,y,w,x,P,C){if(_n==null&&Ho(!1),An(i),i!=nu\
ll)d=i.clientX-_n.left,m=i.clientY-_n.top;else{if(d<0||m<0){ve=-10,Ce=-10;re\
turn}let[D,O]=Ve.scales,$=c.cursor.sync,[Y,ue]=$.values,[ie,ne]=$.scales,[U,\
F]=Ve.match,ke=c.axes[0].side%2==1,Re=R.ori==0?X:E,Ke=R.ori==1?X:E,he=ke?w:y\
,Le=ke?y:w,_t=ke?m:d,st=ke?d:m;if(ie!=null?d=U(D,ie)?a(Y,S[D],Re,0):-10:d=Re\
*(_t/he),ne!=null?m=F(O,ne)?a(ue,S[O],Ke,0):-10:m=Ke*(st/Le),R.ori==1){let N\
t=d;d=m,m=Nt}}C&&(c==null||c.cursor.event.type==Hl)&&((d<=1||d>=X-1)&&(d=Qn(\
d,X)),(m<=1||m>=E-1)&&(m=Qn(m,E))),P?(Hs=d,qs=m,[go,yo]=I.move(o,d,m)):(ve=d\
,Ce=m)}let kl={width:0,height:0,left:0,top:0};function Sl(){mr(kl,!1)}let Js\
,Gs,Ks,Ys;function Zs(i,c,d,m,y,w,x){hn=!0,Ue=Je=et._x=et._y=!1,xl(i,c,d,m,y\
,w,x,!0,!1),i!=null&&(lt(ql,Ul,Xs,!1),qo(ta,o,go,yo,X,E,null));let{left:P,to\
p:C,width:D,height:O}=xe;Js=P,Gs=C,Ks=D,Ys=O}function Xs(i,c,d,m,y,w,x){hn=e\
t._x=et._y=!1,xl(i,c,d,m,y,w,x,!1,!0);let{left:P,top:C,width:D,height:O}=xe,\
$=D>0||O>0,Y=Js!=P||Gs!=C||Ks!=D||Ys!=O;if($&&Y&&mr(xe),et.setScale&&$&&Y){l\
et ue=P,ie=D,ne=C,U=O;if(R.ori==1&&(ue=C,ie=O,ne=P,U=D),Ue&&gn(V,Yt(ue,V),Yt\
(ue+ie,V)),Je)for(let F in S){let ke=S[F];F!=V&&ke.from==null&&ke.min!=ge&&g\
n(F,Yt(ne+U,F),Yt(ne,F))}Sl()}else I.lock&&(I._lock=!I._lock,Vn(c,!0,i!=null\
));i!=null&&(oo(ql,Ul),qo(ql,o,ve,Ce,X,E,null))}function Nc(i,c,d,m,y,w,x){i\
f(I._lock)return;An(i);let P=hn;if(hn){let C=!0,D=!0,O=10,$,Y;R.ori==0?($=Ue\
,Y=Je):($=Je,Y=Ue),$&&Y&&(C=ve<=O||ve>=X-O,D=Ce<=O||Ce>=E-O),$&&C&&(ve=ve<go\
?0:X),Y&&D&&(Ce=Ce<yo?0:E),Vn(null,!0,!0),hn=!1}ve=-10,Ce=-10,me.fill(null),\
Vn(null,!0,!0),P&&(hn=P)}function ei(i,c,d,m,y,w,x){I._lock||(An(i),sl(),Sl(\
),i!=null&&qo(ra,o,ve,Ce,X,E,null))}function ti(){L.forEach(Kd),ll(o.width,o\
.height,!0)}Gn(Hr,So,ti);let wo={};wo.mousedown=Zs,wo.mousemove=Us,wo.mouseu\
p=Xs,wo.dblclick=ei,wo.setSeries=(i,c,d,m)=>{let y=Ve.match[2];d=y(o,c,d),d!\
=-1&&Kt(d,m,!0,!1)},rt&&(lt(ta,k,Zs),lt(Hl,k,Us),lt(na,k,i=>{An(i),Ho(!1)}),\
lt(oa,k,Nc),lt(ra,k,ei),ts.add(o),o.syncRect=Ho);let hr=o.hooks=e.hooks||{};\
function Ge(i,c,d){yl?jo.push([i,c,d]):i in hr&&hr[i].forEach(m=>{m.call(nul\
l,o,c,d)})}(e.plugins||[]).forEach(i=>{for(let c in i.hooks)hr[c]=(hr[c]||[]\
).concat(i.hooks[c])});let ni=(i,c,d)=>d,Ve=je({key:null,setSeries:!1,filter\
s:{pub:ha,sub:ha},scales:[V,v[1]?v[1].scale:null],match:[ga,ga,ni],values:[n\
ull,null]},I.sync);Ve.match.length==2&&Ve.match.push(ni),I.sync=Ve;let oi=Ve\
.key,Pl=du(oi);function qo(i,c,d,m,y,w,x){Ve.filters.pub(i,c,d,m,y,w,x)&&Pl.\
pub(i,c,d,m,y,w,x)}Pl.sub(o);function Dc(i,c,d,m,y,w,x){Ve.filters.sub(i,c,d\
,m,y,w,x)&&wo[i](null,c,d,m,y,w,x)}o.pub=Dc;function Ac(){Pl.unsub(o),ts.del\
ete(o),Tn.clear(),Kl(Hr,So,ti),p.remove(),de?.remove(),Ge("destroy")}o.destr\
oy=Ac;function Ml(){Ge("init",e,t),As(t||e.data,!1),q[V]?_l(V,q[V]):sl(),ar=\
xe.show&&(xe.width>0||xe.height>0),Dn=Rt=!0,ll(e.width,e.height)}return v.fo\
rEach(Ns),L.forEach(fc),n?n instanceof HTMLElement?(n.appendChild(p),Ml()):n\
(o,Ml):Ml(),o}nt.assign=je;nt.fmtNum=as;nt.rangeNum=qr;nt.rangeLog=Br;nt.ran\
geAsinh=ss;nt.orient=Yn;nt.pxRatio=fe;nt.join=Hf;nt.fmtDate=cs,nt.tzDate=Zf;\
nt.sync=du;{nt.addGap=Od,nt.clipGaps=Jr;let e=nt.paths={points:_u};e.linear=\
wu,e.stepped=$d,e.bars=jd,e.spline=Fd}var ys=50,Yd=new Intl.Collator("en",{n\
umeric:!0});function Mt(e){let{title:t,columns:n,rows:o,idOf:r,head:l=Su}=e;\
return o===void 0&&e.hasFailed===!0?null:o?.length?u("table",{"aria-label":t\
,children:[u("thead",{children:u("tr",{children:n.map(l)})}),u("tbody",{chil\
dren:o.map(s=>u("tr",{class:r(s)===e.chosenId?"chosen":void 0,children:n.map\
(({title:a,cell:f,kind:p},h)=>h===0?u("th",{scope:"row",class:p,children:f(s\
)}):u("td",{class:p,"data-title":a,children:f(s)}))},r(s)))})]}):u("p",{clas\
s:"empty",children:o===void 0?"Loading\\u2026":e.empty})}function Su({title:\
e,kind:t}){return u("th",{scope:"col",class:t,children:e})}function Do(e){le\
t{title:t,columns:n,rows:o,textOf:r}=e,{search:l="",sort:s=e.order,page:a=""\
}=be.value.query,f=Hn(()=>{let b=l.trim().toLowerCase(),_=o?.filter(k=>r(k).\
toLowerCase().includes(b));return _&&Zd(_,n,s)},[o,l,s]),p=Math.ceil((f?.len\
gth??0)/ys),h=Math.max(1,Math.min(Qo(a)??1,p)),g=u("input",{type:"search",pl\
aceholder:"Search","aria-label":\`Search \${t.toLowerCase()}\`,value:l,onInp\
ut:b=>Mr(le({search:b.currentTarget.value,page:""}),"replace")});return u(Ne\
,{title:t,tools:g,children:[u(Mt,{...e,rows:f?.slice((h-1)*ys,h*ys),empty:o?\
.length===0?e.empty:"Nothing matches the search.",head:b=>Xd(b,s)}),p>1&&u("\
div",{class:"card-foot",children:[u("span",{class:"note",children:["Page ",j\
(h)," of ",j(p)]}),u(De,{to:h>1&&le({page:h-1}),children:"Previous"}),u(De,{\
to:h<p&&le({page:h+1}),children:"Next"})]})]})}function Zd(e,t,n){let{rank:o\
=()=>0}=t.find(({title:s})=>s===n.replace(/^-/,""))??{},r=n.startsWith("-")?\
-1:1,l=(s,a)=>typeof s=="string"?Yd.compare(s,String(a)):Number(a)-s;return \
e.map(s=>({row:s,place:o(s)})).sort((s,a)=>r*l(s.place,a.place)).map(({row:s\
})=>s)}function Xd(e,t){let{title:n,kind:o,rank:r}=e;if(r===void 0)return Su\
(e);let s=t===n==(n==="Name")?"ascending":"descending",a=t===n||t===\`-\${n}\
\`;return u("th",{scope:"col",class:\`sorts \${o??""}\`,"aria-sort":a?s:void\
 0,children:u("a",{href:le({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})\
}var Mu=150,ep=3e4,Pu=matchMedia("(prefers-color-scheme: dark)");function Zn\
(e){let{title:t,lines:n,points:o=[],format:r}=e,l=He(null),s=He(void 0),[a,f\
]=$e(void 0);At(()=>{if(l.current===null)return;let _=s.current=new nt(np(e,\
f),[[]],l.current),k=new ResizeObserver(([M])=>{_.setSize({width:M?.contentR\
ect.width??0,height:Mu})});k.observe(l.current);let T=()=>_.redraw();return \
Pu.addEventListener("change",T),()=>{Pu.removeEventListener("change",T),k.di\
sconnect(),_.destroy()}},[]),At(()=>{let _=n.map((k,T)=>o.map(M=>M.values[T]\
??null));s.current?.setData([o.map(({atMs:k})=>k),..._])},[o]);let p=o[a??o.\
length-1],h=n.map(([_,k],T)=>u("span",{class:\`key \${k}\`,children:[_," ",u\
("b",{children:qe(p?.values[T],r)})]})),g=a!==void 0&&p&&u("span",{class:"no\
te",children:xn(p.atMs)}),b=o.every(({values:_})=>_.every(k=>k===null));retu\
rn u(Ne,{title:t,tools:[g,...h],children:[u("div",{class:"plot",role:"img","\
aria-label":\`\${t} in the last five minutes\`,children:[u("div",{ref:l}),b&\
&u("p",{class:"note",children:"Nothing measured yet"})]}),e.children&&u("p",\
{class:"note below",children:e.children}),u(tp,{...e})]})}function tp({title\
:e,lines:t,points:n=[],format:o}){let[r,l]=$e(!1),s=[{title:"Time",cell:({at\
Ms:a})=>xn(a)},...t.map(([a],f)=>({title:a,kind:"number",cell:({values:p})=>\
qe(p[f],o)}))];return u("details",{"aria-label":\`\${e} as a table\`,onToggl\
e:a=>l(a.currentTarget.open),children:[u("summary",{children:"Show as a tabl\
e"}),r&&u(Mt,{title:\`\${e}: the means of ten seconds, newest first\`,column\
s:s,rows:Bi(n,1e4),idOf:({atMs:a})=>a,empty:"Nothing measured yet"})]})}func\
tion np({lines:e,format:t},n){let o=l=>getComputedStyle(document.body).getPr\
opertyValue(\`--\${l}\`),r={stroke:()=>o("muted"),font:\`11px \${o("sans")}\`\
,ticks:{show:!1}};return{width:300,height:Mu,ms:1,padding:[10,28,0,0],legend\
:{show:!1},cursor:{y:!1,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:l})=>n(\
l.idx??void 0)]},scales:{x:{range:({data:[l]})=>{let s=l[l.length-1]??0;retu\
rn[Math.min(l[0]??0,s-ep),s]}},y:{range:(l,s,a)=>[0,zi(Math.max(2,a))]}},axe\
s:[{...r,size:26,space:90,grid:{show:!1},values:(l,s)=>s.map(xn)},{...r,size\
:62,grid:{stroke:()=>o("line"),width:1},splits:(l,s,a,f)=>[0,f/2,f],values:(\
l,s)=>s.map(t)}],series:[{},...e.map(([,l])=>({stroke:()=>o(l),width:2,point\
s:{show:!1},...e.length===1&&{fill:()=>\`\${o(l)}22\`}}))]}}var Cu={records:\
100,seconds:5},op=6e4;function Tu(e){let{active:t,activeMax:n=0,startsMax:o=\
0,hasStartsLeft:r=!1}=e;return n>0&&t>=n||o>0&&!r}function Ru(e){let t=e.fil\
ter(({paused:r})=>!r),n=({waiting:r,workers:l})=>r>0&&l.length===0,o=t.filte\
r(r=>!n(r)&&r.oldestMs>=op);return{dead:e.filter(({dead:r})=>r>0),skipped:e.\
filter(({skipped:r})=>r>0),paused:e.filter(({paused:r})=>r),unserved:t.filte\
r(n),limited:o.filter(Tu),slow:o.filter(r=>!Tu(r))}}function Lu({lag:e,delet\
ed:t=0},n){return t>0?"deleted":e>=Math.max(Cu.records,Cu.seconds*n)?"behind\
":void 0}function Ao(...e){let{paused:t,unserved:n,slow:o,limited:r,...l}=Ru\
(e),s=vt(l.dead,p=>p.dead),a=vt(l.skipped,p=>p.skipped),f=[];if(s>0&&f.push(\
{tone:"bad",text:tn(s,"dead job")}),a>0&&f.push({tone:"bad",text:tn(a,"skipp\
ed job")}),t.length>0&&f.push({tone:"warn",text:"Paused"}),n.length>0&&f.pus\
h({tone:"warn",text:"No workers"}),o.length>0){let p=Math.max(...o.map(h=>h.\
oldestMs));f.push({tone:"warn",text:\`Jobs wait \${tt(p)}\`})}if(r.length>0)\
{let p=Math.max(...r.map(h=>h.oldestMs));f.push({tone:"plain",text:\`Limited\
: jobs wait \${tt(p)}\`})}return f}function _s(e,t){let n=Lu(e,t.rate??0);re\
turn n==="deleted"?[{tone:"bad",text:"Unread records deleted"}]:n==="behind"\
?[{tone:"warn",text:"Reader behind"}]:[]}function Zr(e){return e.some(({tone\
:t})=>t==="bad")?2:Math.min(1,e.length)}function Nu(e,t,n){let o=new Map;for\
(let s of t??[])s.offset<(o.get(s.log)?.offset??1/0)&&o.set(s.log,s);let r=n\
ew Map;for(let s of n??[]){let a=r.get(s.log)??[];a.push(s),r.set(s.log,a)}l\
et l=t!==void 0&&n!==void 0;return e.map(s=>{let a=o.get(s.name),f=a===void \
0?[]:_s(a,s);return{...s,slowest:a,isChecked:l,concerns:[...Ao(...r.get(s.na\
me)??[]),...f]}})}var Du=[["Waiting",({waiting:e})=>e],["Active",({active:e}\
)=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",({done:e})\
=>e],["Workers",({workers:e})=>e.length]],rp=[{title:"Name",cell:({log:e,nam\
e:t})=>u(K,{children:[u("a",{href:Oe(["logs",e,"queues",t]),children:z(t)}),\
u("span",{class:"sub",children:z(e)})]}),rank:({name:e})=>e},{title:"Status"\
,kind:"wide",cell:e=>u(Pn,{of:Ao(e)}),rank:e=>Zr(Ao(e))},...Du.map(([e,t])=>\
({title:e,kind:"number",cell:n=>j(t(n)),rank:t}))];function or(e){let t=e===\
void 0?["queues"]:["logs",e,"queues"];return we(t.join("/"),async n=>n.list(\
...t))}function bs(e){return Du.map(([t,n])=>{let o=e&&vt(e,n);return[t,qe(o\
,j),t==="Dead"&&!!o&&"bad"]})}function Au(){let e=or();return u(K,{children:\
[u(xt,{title:"Queues"}),u(ut,{as:"tiles",facts:bs(e.value)}),u(ws,{queues:e}\
)]})}function ws({queues:e}){return u(K,{children:[u(Ee,{of:e,what:"the queu\
es"}),u(Do,{title:"All queues",columns:rp,rows:e.value,hasFailed:e.problem!=\
=void 0,idOf:({id:t})=>t,textOf:({log:t,name:n})=>\`\${t}/\${n}\`,order:"Sta\
tus",empty:"There are no queues. A queue appears when a worker first uses it\
."})]})}var vs=({startOffset:e,endOffset:t})=>t-e,Ou=({slowest:e})=>e?.lag??\
-1,lp=[{title:"Name",cell:({name:e})=>u("a",{href:Oe(["logs",e]),children:z(\
e)}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({concerns:e,isChe\
cked:t})=>t||e.length>0?u(Pn,{of:e}):"\\u2013",rank:e=>Zr(e.concerns)*1e15+(\
e.concerns.length>0?Ou(e):0)},{title:"Records/s",kind:"number",cell:({rate:e\
})=>qe(e,wn),rank:({rate:e})=>e??0},{title:"Records",kind:"number",cell:e=>j\
(vs(e)),rank:vs},{title:"Size",kind:"number",cell:({bytes:e})=>vn(e),rank:({\
bytes:e})=>e},{title:"Slowest reader",cell:({name:e,slowest:t})=>t?u("a",{hr\
ef:Oe(["logs",e],{tab:"cursors"}),children:z(t.name)}):"\\u2013"},{title:"La\
g",kind:"number",cell:({slowest:e})=>qe(e?.lag,j),rank:Ou}];function Eu({log\
s:e}){let t=we("cursors",async a=>a.list("cursors"),{isPaused:e.value===void\
 0}),n=or(),o=Hn(()=>e.value&&Nu(e.value.logs,t.value,n.value),[e.value,t.va\
lue,n.value]),r=t.value&&o?.filter(({concerns:a})=>a.length>0).length,l=t.va\
lue&&vt(t.value,a=>a.lag),s=n.value&&vt(n.value,a=>a.dead);return u(K,{child\
ren:[u(xt,{title:"Logs"}),u(Ee,{of:e,what:"the logs"}),u(Ee,{of:t,what:"the \
cursors"}),u(Ee,{of:n,what:"the queues"}),u("div",{class:"summary",children:\
[u(ut,{as:"tiles",facts:[["Logs",qe(o?.length,j)],["Records",qe(o&&vt(o,vs),\
j)],["Size",qe(o&&vt(o,({bytes:a})=>a),vn)],["Need attention",qe(r,j),!!r&&"\
warn"],["Total lag",qe(l,j)],["Dead jobs",qe(s,j),!!s&&"bad"]]}),u(xs,{title\
:"Appends to all logs",of:e.value})]}),u(Do,{title:"All logs",columns:lp,row\
s:o,hasFailed:e.problem!==void 0,idOf:({id:a})=>a,textOf:({name:a,slowest:f}\
)=>\`\${a} \${f?.name??""}\`,order:"Status",empty:"There are no logs that yo\
u may read."})]})}function xs(e){let t=[["Records/s","blue"]];return u(Zn,{t\
itle:e.title,lines:t,points:e.of?.points,format:wn})}var sp=1e3,ip=5e3;funct\
ion Vu(e){let{status:t}=e;if(t===void 0)return u(xt,{title:"Cluster"});let{t\
one:n,title:o,text:r}=Or(t),l=t.readOnly||t.leader===null;return u(K,{childr\
en:[u(xt,{title:"Cluster",children:u("span",{class:"note",children:["Id ",u(\
"code",{children:t.clusterId??"none yet"})]})}),u("p",{id:"verdict",class:\`\
notice \${n}\`,children:[u("strong",{children:[o,"."]})," ",z(r)]}),u(ut,{as\
:"tiles",facts:[["Leader",z(t.leader?.name??"none")],["Writes",l?"refused":"\
accepted",l&&"bad"],["Term",j(t.term)],["Commit index",j(t.commitIndex)],["A\
pplied index",j(t.appliedIndex)],["End of default",j(t.endOffset)]]}),u(up,{\
status:t}),u("div",{class:"pair",children:[u(xs,{title:"Appends to all logs"\
,of:e.logs.value}),u(fp,{status:t})]}),u(dp,{})]})}var Xr=({node:e},t)=>t===\
e.id&&e.name===vo.value;function $u(e){let t=Yi(e.httpAddr,location);return \
t===void 0?u(K,{children:z(e.name)}):u("a",{href:t,children:z(e.name)})}func\
tion ks(e){return e!==null?u(K,{children:j(e)}):u("span",{class:"note",child\
ren:"unknown"})}var ap=[{title:"Role",cell:({role:e,voter:t})=>u(K,{children\
:[u("span",{class:\`chip \${e}\`,children:e}),u("span",{class:"sub",children\
:t?"voter":"no vote"})]})},{title:"Health",cell:({alive:e,lastContactMs:t})=\
>u(K,{children:[u(ct,{tone:e?"good":"bad",children:e?"reachable":"unreachabl\
e"}),u("span",{class:"sub",children:t===null?"":t===0?"now":\`\${tt(t)} ago\`\
})]})},{title:"Lag in entries",kind:"number",cell:({lag:e})=>(e??0)<sp?ks(e)\
:u("b",{class:"warn",children:ks(e)})},{title:"Match index",kind:"number",ce\
ll:({matchIndex:e})=>ks(e)},{title:"gRPC address",cell:({rpcAddr:e})=>u("cod\
e",{children:z(e)})}];function up({status:e}){let{members:t,node:n,leader:o,\
source:r}=e,l=\`As only \${z(n.name)} sees them, because it has no contact w\
ith a leader\`,s=r==="leader"?"As the leader sees them":l,a=Xr(e,o?.id)?"As \
this node, the leader, sees them":s;return u(Ne,{id:"members",title:"Members\
",tools:u("span",{class:"note",children:a}),children:u(Mt,{title:"Members",c\
olumns:[{title:"Member",cell:p=>{let h=Object.entries(p.tags??{}).map(g=>g.j\
oin("="));return u(K,{children:[Xr(e,p.id)?z(p.name):u($u,{...p}),Xr(e,p.id)\
&&u("span",{class:"note",children:" this node"}),u("code",{class:"sub",child\
ren:z([p.httpAddr,...h].join(" "))})]})}},...ap],rows:t.toSorted((p,h)=>p.na\
me.localeCompare(h.name,"en",{numeric:!0})),idOf:({id:p})=>p,empty:"This nod\
e doesn't belong to a cluster yet."})})}function cp(e,t){let n={atMs:Ze.wall\
Now(),histogram:qi(e)},{samples:o=[],points:r}=t??{},l=o.filter(f=>f.atMs>=n\
.atMs-ip),s=l[0]??o.at(-1),a=[.5,.99].map(f=>Wi(s?.histogram,n.histogram,f))\
.map(f=>f&&f*1e3);return{samples:[...l,n],points:zn(r,{atMs:n.atMs,values:a}\
)}}function fp({status:e}){let{leader:t}=e,n=Xr(e,t?.id),{value:o,problem:r}\
=we("metrics",async(s,a)=>cp(await s.text("metrics"),a),{hasRates:!0,weight:\
4,isPaused:!n});return u(Zn,{title:"Append latency",lines:[["p50","blue"],["\
p99","amber"]],points:o?.points,format:tt,children:[n?r?.message??"Appends t\
hat this node answered, estimated from buckets.":"Only the leader measures a\
ppends.",!n&&t&&u(K,{children:[" See ",u($u,{...t}),"."]})]})}function dp(){\
let e="cluster/explain",{value:t}=we(e,async o=>o.json(e),{everyMs:1e4});if(\
!t?.findings.length)return null;let n={error:"bad",warning:"warn",info:"plai\
n"};return u(Ne,{title:"Findings",children:u("ul",{class:"card-body",childre\
n:t.findings.map(({code:o,severity:r,detail:l,action:s})=>u("li",{children:[\
u(ct,{tone:n[r],children:o})," ",z(l),u("span",{class:"sub",children:z(s)})]\
}))})})}var el=new Ot(void 0),Xn=new Ot(void 0);be.listen(()=>{el.set(void 0\
),Xn.set(void 0)});var ju="The node hasn't said yet what you may do.",pp={no\
t_applied:"Nothing was changed.",unknown:"The change may have been made."};f\
unction tl(e){let t=Ae(["logs",e,"rights"]),{value:n}=we(t,async o=>o.json(t\
),{everyMs:3e4});return n===void 0?ju:n.reason??void 0}function nl({reason:e\
}){return e===void 0||e===ju?null:u("p",{class:"notice plain",children:[u("s\
trong",{children:"You can't change anything here."})," ",e]})}function Ss({d\
etail:e}){return e>1}function dn(e){let{change:t,refusal:n,question:o}=e,[r,\
l]=$e(!1),s=async()=>{if(n!==void 0&&Xn.set({tone:"bad",text:n}),!(n!==void \
0||r)){if(o!==void 0){el.set({...o,change:t});return}l(!0),await Iu(t,void 0\
),l(!1)}};return u("button",{type:"button",class:e.isDangerous?"danger":void\
 0,"aria-label":e.label,"aria-disabled":n!==void 0||r,title:n,onClick:a=>Ss(\
a)||void s(),onKeyDown:a=>a.repeat&&a.key==="Enter"&&a.preventDefault(),chil\
dren:e.children})}async function Iu(e,t){Xn.set(void 0);try{Xn.set({tone:"go\
od",text:await e(t)})}catch(n){let{message:o,outcome:r}=kn(n);Xn.set({tone:"\
bad",text:\`\${o} \${pp[r??""]??""}\`})}Bn()}function Fu(){let e=qn(el),t=qn\
(Xn);return u(K,{children:[e&&u(mp,{...e}),u("div",{id:"result",role:"status\
",children:t&&u("p",{class:\`notice \${t.tone}\`,children:[u("span",{childre\
n:z(t.text,500)}),u("button",{type:"button",onClick:()=>Xn.set(void 0),child\
ren:"Dismiss"})]})})]})}function mp({title:e,body:t,verb:n,change:o}){let r=\
He(null);return en(()=>r.current?.showModal(),[]),u("dialog",{ref:r,"aria-la\
belledby":"question",onClose:()=>el.set(void 0),children:u("form",{onSubmit:\
l=>{l.preventDefault(),Iu(o,l.currentTarget),r.current?.close()},children:[u\
("h2",{id:"question",children:e}),t,u("div",{class:"row end",children:[u("bu\
tton",{type:"button",onClick:()=>r.current?.close(),children:"Cancel"}),u("b\
utton",{type:"submit",class:"primary danger",children:n})]})]})})}var hp={no\
t_applied:"Nothing was appended.",unknown:"It may have been appended. It's s\
afe to press Append again: nothing is appended twice.",applied:"It was appen\
ded."},gp="The log was deleted and created again. To append to it, open this\
 form again.";function Hu(e){let[t]=$e(e.log),n=e.refusal??(t.id===e.log.id?\
void 0:gp),o=He(null),r=He(void 0),[l,s]=$e(void 0),a=p=>o.current?.querySel\
ector(\`[name=\${p}]\`)?.focus();en(()=>a("message"),[]);let f=async()=>{if(\
o.current===null||n!==void 0||l==="busy")return;let p=bp(o.current);if(typeo\
f p!="string"){a(p.field),s(u("p",{class:"fault",children:z(p.fault)}));retu\
rn}s("busy"),r.current?.body!==p&&(r.current={body:p,key:\`dashboard-\${Ni.u\
uid()}\`});let{said:h,isAppended:g}=await wp(t,r.current);g&&(r.current=void\
 0),s(h),Bn()};return u(Ne,{id:"append",title:"Append a record",tools:u(De,{\
to:le({append:""}),children:"Close"}),children:u("form",{ref:o,class:"card-b\
ody",autocomplete:"off",onKeyDown:p=>yp(p,f),onSubmit:p=>{p.preventDefault()\
,f()},children:[u(_p,{}),u("div",{class:"row",children:[u("button",{type:"su\
bmit",class:"primary","aria-disabled":n!==void 0||l==="busy",title:n,onClick\
:p=>Ss(p)&&p.preventDefault(),children:"Append"}),u("span",{class:"note",chi\
ldren:n??"or press Ctrl+Enter"})]}),u("div",{role:"status",children:l==="bus\
y"?"Appending\\u2026":l})]})})}function yp(e,t){if(e.key!=="Enter"||e.isComp\
osing)return;let n=e.ctrlKey||e.metaKey;!n&&e.target instanceof HTMLTextArea\
Element||((n||e.repeat)&&e.preventDefault(),n&&!e.repeat&&t())}function _p()\
{return u("div",{class:"fields",children:[u("label",{class:"whole",children:\
["Value",u("textarea",{name:"message",rows:4,spellcheck:!1})]}),u("label",{c\
hildren:["Store as",u("select",{name:"form",children:[u("option",{children:"\
Text"}),u("option",{children:"JSON"})]})]}),u("label",{children:["Key (optio\
nal)",u("input",{name:"key",type:"text",spellcheck:!1})]}),u("label",{childr\
en:["Headers (optional)",u("textarea",{name:"headers",rows:1,spellcheck:!1,p\
laceholder:"name: value"})]})]})}function bp(e){let t=Wt(e,"message"),n=Wt(e\
,"form")==="JSON";try{n&&JSON.parse(t)}catch(l){return{field:"message",fault\
:\`This isn't JSON: \${l.message}\`}}let o=new Map;for(let l of Wt(e,"header\
s").match(/\\S.*/g)??[]){let[,s,a=""]=/^([^:]+):\\s*(.*)$/.exec(l)??[];if(s=\
==void 0)return{field:"headers",fault:"Write each header as name: value."};i\
f(o.has(s.trim()))return{field:"headers",fault:"Name each header only once."\
};o.set(s.trim(),a)}let r=JSON.stringify({json:n,key:Wt(e,"key")||void 0,hea\
ders:o.size>0?Object.fromEntries(o):void 0});return\`{"message":\${n?t:JSON.\
stringify(t)},\${r.slice(1)}\`}async function wp({name:e,id:t},n){let o=t===\
0?"dashboard/append":Ae(["logs",e,"data"],{id:t}),{body:r,key:l}=n,s=Ze.now(\
);try{let f=await(await Wn(o,{method:"POST",headers:{"Idempotency-Key":l},bo\
dy:r})).text(),{offset:p,duplicate:h}=JSON.parse(f),g=\` in \${tt(Ze.now()-s\
)}, on the disks of a majority\`;return{said:u("p",{class:"notice good",chil\
dren:[h?"Already appended":"Appended"," at offset"," ",u("a",{href:le({tab:"\
",record:p}),children:j(p)}),h?"":g,"."]}),isAppended:!0}}catch(a){let{messa\
ge:f,outcome:p}=kn(a);n.isInDoubt||=p==="unknown";let h=n.isInDoubt&&p!=="ap\
plied"?"unknown":p;return{said:u("p",{class:"notice bad",children:\`\${z(f)}\
 \${hp[h??""]??""}\`}),isAppended:!1}}}function qu(e){let{log:t,cursors:n}=e\
;return u(K,{children:[u(Ee,{of:n,what:"the cursors"}),u(Do,{title:"Cursors"\
,columns:[{title:"Name",cell:({name:r})=>z(r),rank:({name:r})=>r},{title:"St\
atus",kind:"wide",cell:r=>u(Pn,{of:_s(r,t)})},{title:"Offset",kind:"number",\
cell:({offset:r})=>u("a",{href:Oe(["logs",t.name],{from:r}),children:j(r)}),\
rank:({offset:r})=>r},{title:"Lag",kind:"number",cell:({lag:r,deleted:l})=>u\
(K,{children:[j(r),l!==void 0&&u("small",{children:[u("br",{}),"+ ",j(l)," d\
eleted"]})]}),rank:({lag:r})=>r},{title:"Holder",cell:({holder:r})=>z(r??"\\\
u2013")},{title:"Last moved",kind:"tight",cell:({movedAt:r})=>u(nn,{at:r})},\
{title:"Actions",kind:"actions",cell:r=>u(vp,{...e,cursor:r})}],rows:n.value\
,hasFailed:n.problem!==void 0,idOf:({id:r})=>r,textOf:({name:r,holder:l})=>\`\
\${r} \${l??""}\`,order:"Lag",empty:"This log has no cursors. A cursor appea\
rs when a reader first saves its place."})]})}function vp({log:e,refusal:t,c\
ursor:n}){let o=z(n.name),r=async a=>{let f=Number(a&&Wt(a,"offset")),p=JSON\
.stringify({offset:f,reset:!0,id:n.id,logId:e.id});return await Sn(Ae(["logs\
",e.name,"cursors",n.name]),{method:"PUT",body:p}),\`The cursor \${o} is at \
offset \${j(f)} now.\`},l=n.holder===null?void 0:"A reader holds this cursor\
. Stop it first.",s=u(xp,{log:e,cursor:n});return u(dn,{change:r,refusal:t??\
l,label:\`Reset \${o}\`,question:{title:\`Reset the cursor \${o}?\`,body:s,v\
erb:"Reset"},children:"Reset"})}function xp(e){let{startOffset:t}=e.log,{off\
set:n,lag:o,deleted:r=0}=e.cursor,l=Math.max(e.log.endOffset,n+r+o),[s,a]=$e\
(String(n));return u(K,{children:[u("p",{children:["It is at offset ",j(n),"\
. If you move it back, its reader gets records again. If you move it forward\
, its reader skips records."]}),u("p",{children:"Stop its readers first. A r\
unning Kafka consumer would overwrite the new offset."}),u("label",{children\
:["New offset",u("input",{name:"offset",type:"number",required:!0,min:t,max:\
l,value:s,onInput:f=>a(f.currentTarget.value)})]}),u("div",{class:"row",chil\
dren:[u("button",{type:"button",onClick:()=>a(String(t)),children:["Start: "\
,j(t)]}),u("button",{type:"button",onClick:()=>a(String(l)),children:["End: \
",j(l)]})]})]})}var eo={row:300,card:2e4},ol=4096,Wu=200;function rr({record\
:e,max:t=80}){let{key:n,keyBytes:o}=e;return o!==void 0?u(Ms,{base64:o,max:t\
/4}):n===void 0||n===""?u("span",{class:"note",children:n===""?"empty":"\\u2\
013"}):u("code",{children:Ps(n,t)})}function Ps(e,t){return z(e,t)+(e.length\
>t?"\\u2026":"")}function Ms({base64:e,max:t}){return u(K,{children:[u(ct,{c\
hildren:"bytes"})," ",u("code",{children:Ii(e,t)})]})}function lr({record:{m\
essage:e,form:t}}){if(t==="null")return u(ct,{children:"no value"});if(t==="\
bytes")return u(Ms,{base64:e,max:16});if(e==="")return u("span",{class:"note\
",children:"empty"});let n=e.length-eo.row;return u(K,{children:[u("code",{c\
lass:"preview",children:z(e,eo.row)}),n>0&&u("span",{class:"note",children:t\
n(n,"more character")})]})}function zu(e){let{log:t,offset:n}=e,o=jl(t,{offs\
et:n}),r=we(o,async a=>Ai(await a.text(o)),{everyMs:1/0}),l=He(null);At(()=>\
{let a=document.activeElement;return()=>{a instanceof HTMLElement&&a.focus({\
preventScroll:!0})}},[]),At(()=>{l.current?.contains(document.activeElement)\
||l.current?.focus()},[n]);let s=u(De,{to:le({record:"",as:""}),children:"Cl\
ose"});return u("div",{class:"beside",ref:l,tabIndex:-1,children:u(Ne,{id:"r\
ecord",title:\`Record \${j(n)}\`,tools:s,children:[u(Ee,{of:r,what:"this rec\
ord"}),r.value&&u(kp,{record:r.value,path:o}),u("div",{class:"card-foot",chi\
ldren:[u(De,{to:n>t.startOffset&&le({record:n-1}),children:"Previous"}),u(De\
,{to:n+1<t.endOffset&&le({record:n+1}),children:"Next"}),u(De,{to:t.endOffse\
t>0&&le({record:t.endOffset-1}),children:"Newest"})]})]})})}function kp({rec\
ord:e,path:t}){let{timestamp:n,producedAtMs:o,form:r,message:l,headers:s={}}\
=e,a=Object.entries(s).map(([g,b])=>({name:g,value:b})),f=e.headerList??a,p=\
[["Time",u(nn,{at:n})]];o!==void 0&&p.push(["Producer's time",Cr(o)]),p.push\
(["Key",u(rr,{record:e,max:eo.card})]);let h=r==="bytes"?vn(atob(l).length):\
tn(l.length,"character");return p.push(["Value",r==="null"?u(lr,{record:e}):\
\`\${r}, \${h}\`]),u("div",{class:"card-body",children:[u(ut,{as:"list",fact\
s:p}),f.length>0&&u("h3",{children:"Headers"}),f.length>0&&u(ut,{as:"list",f\
acts:f.slice(0,Wu).map(Sp)}),r!=="null"&&u(Pp,{record:e,path:t}),u("p",{clas\
s:"note",children:[l.length>eo.card||f.length>Wu?"This is only a part. ":"",\
u("a",{href:t,onClick:Nr,children:"Show all as JSON"})]})]})}function Sp({na\
me:e,value:t,encoding:n}){let o=Ps(e,1e3);return t===null?[o,u(ct,{children:\
"no value"})]:n==="base64"?[o,u(Ms,{base64:t,max:ol})]:[o,u("code",{children\
:Ps(t,eo.card)})]}function Pp({record:e,path:t}){let{message:n,form:o}=e,r=H\
n(()=>o==="bytes"?void 0:Vi(n,eo.card),[e]),l=[...r?["JSON"]:[],...o==="byte\
s"?[]:["Text"],"Bytes"],s=l.find(p=>p===be.value.query.as)??l[0],a={Accept:"\
application/octet-stream"},f=we(t,async p=>{let h=await p.blob(t,{headers:a}\
),g=$i(new Uint8Array(await h.slice(0,ol).arrayBuffer()));return h.size>ol?\`\
\${g}
\${tn(h.size-ol,"more byte")}\`:g},{everyMs:1/0,isPaused:s!=="Bytes"});retur\
n u(K,{children:[u("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:l.map(p=>u("a",{href:le({as:p}),"aria-current":p===s?"true":void 0,ch\
ildren:p}))}),u(Ee,{of:f,what:"the bytes"}),u("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:s==="Bytes"?"dump":"",children:[s==="JSON"&&r?.m\
ap(({kind:p,text:h})=>u("span",{class:p,children:z(h)})),s==="Text"&&z(n,eo.\
card),s==="Bytes"&&f.value]})]})}var Mp=[{title:"Offset",kind:"tight",cell:(\
{offset:e})=>u("a",{href:le({record:e}),"aria-label":\`Read offset \${e}\`,c\
hildren:j(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>u(nn,{at:e}\
)},{title:"Key",cell:e=>u(rr,{record:e})},{title:"Value",kind:"wide",cell:e=\
>u(lr,{record:e})}];function Bu({log:e}){let{from:t="",key:n="",record:o=""}\
=be.value.query,r=t==="",l=\`\${t} \${n}\`,[s,a]=$e(void 0);en(()=>a(void 0)\
,[l]);let f=s===l,p=we(l,r?Gi(e,n):Ji(e,t,n),r?{everyMs:500,everyMsMax:3e3,i\
sPaused:f}:{everyMs:1/0}),{value:h,problem:g}=p,b=f?"Paused":h&&!g?"Live":"C\
onnecting",_=Qo(o),k=r&&u(K,{children:[u(ct,{tone:b==="Live"?"good":"plain",\
children:b}),u("button",{type:"button",onClick:()=>a(f?void 0:l),children:f?\
"Resume":"Pause"})]}),T=r?h?.records.at(-1)?.offset:void 0;return u("div",{c\
lass:_===void 0?"split":"split open",children:[_!==void 0&&u(zu,{log:e,offse\
t:_}),u(Ne,{id:"records",title:r?"Newest records":"Records",tools:k,children\
:[u("div",{class:"toolbar",children:[u(Rp,{}),u(Cp,{log:e,page:h})]}),u(Ee,{\
of:p,what:"the records"}),u(Mt,{title:r?"Records, newest first":"Records, ol\
dest first",columns:Mp,rows:r?h?.records.toReversed():h?.records,idOf:({offs\
et:M})=>M,chosenId:_,empty:r?"There are no records yet.":"There are no recor\
ds on this page.",hasFailed:g!==void 0})]}),u(Vr,{text:T===void 0?"":\`Newes\
t offset: \${T}.\`,everyMs:2e4})]})}function Cp(e){let{from:t="",key:n=""}=b\
e.value.query,{log:o,page:r}=e,l=r?.records[0]?.offset??Math.min(r?.next??0,\
o.endOffset),s=\`before:\${l}\`,a=r?.next??1/0;return u("nav",{class:"row","\
aria-label":"Pages of records",children:[n!==""&&u(De,{to:le({key:"",from:""\
}),children:["Clear key ",z(n,30)]}),u(De,{to:t!=="earliest"&&le({from:"earl\
iest"}),children:"Oldest"}),u(De,{to:n===""&&l>o.startOffset&&le({from:s}),c\
hildren:"Older"}),u(De,{to:t!==""&&a<o.endOffset&&le({from:a}),children:"New\
er"}),u(De,{to:t!==""&&le({from:""}),children:"Follow"})]})}function Tp(e,t)\
{if(e==="Key")return le({key:t,from:"",record:""});if(e==="Offset"){let o=Qo\
(t);return o===void 0?void 0:le({key:"",from:o,record:o})}let n=new Date(t);\
if(!Number.isNaN(n.getTime()))return le({from:\`timestamp:\${n.toISOString()\
}\`,record:""})}function Rp(){let[e,t]=$e(be.value.query.key?"Key":"Offset")\
,[n,o]=$e(!1),r=s=>{let a=Tp(e,Wt(s,"place"));o(a===void 0),a!==void 0&&Mr(a\
)},l={name:"place","aria-label":e,"aria-invalid":n};return u("form",{class:"\
row",autocomplete:"off",onSubmit:s=>{s.preventDefault(),r(s.currentTarget)},\
children:[u("select",{"aria-label":"Jump to",value:e,onChange:s=>{t(s.curren\
tTarget.value),o(!1)},children:["Offset","Time","Key"].map(s=>u("option",{va\
lue:s,children:s}))}),e==="Time"?u("input",{...l,type:"datetime-local",step:\
1},e):u("input",{...l,type:"text",placeholder:e==="Key"?"order-7":"0"},e),u(\
"button",{type:"submit",children:"Go"}),n&&u("p",{class:"fault",role:"alert"\
,children:e==="Time"?"Enter a day and a time.":"An offset is a whole number \
from 0."})]})}var Lp=50,Qu=30,Np=Object.entries({h:36e5,min:6e4,s:1e3});func\
tion Ju(e){let{log:t}=e,{from:n}=be.value.query,o={logId:t.id,after:n,limit:\
Lp},r=Ae(["logs",t.name,"schedules"],o),l=we(r,async f=>f.json(r)),s=[{title\
:"Name",cell:f=>u(Dp,{...f})},{title:"Rule",kind:"wide",cell:f=>u(Op,{...f})\
},{title:"Next run",kind:"tight",cell:({nextMs:f})=>Uu(f)},{title:"Last run"\
,kind:"tight",cell:({lastMs:f})=>Uu(f)},{title:"Last record",kind:"number",c\
ell:({lastOffset:f})=>f===null?"\\u2013":u("a",{href:Oe(["logs",t.name],{fro\
m:f,record:f}),children:j(f)})},{title:"Actions",kind:"actions",cell:({name:\
f})=>u(Ep,{...e,name:f})}],a=l.value?.next??void 0;return u(Ne,{id:"schedule\
s",title:"Schedules",children:[u(Ee,{of:l,what:"the schedules"}),u(Mt,{title\
:"Schedules",columns:s,rows:l.value?.schedules,hasFailed:l.problem!==void 0,\
idOf:({name:f})=>f,empty:\`This log has no \${n===void 0?"":"more "}schedule\
s.\`}),(n!==void 0||a!==void 0)&&u("div",{class:"card-foot",children:[u(De,{\
to:n!==void 0&&le({from:""}),children:"First"}),u(De,{to:a!==void 0&&le({fro\
m:a}),children:"Next"})]})]})}function Uu(e){return e===null?"\\u2013":u(nn,\
{at:new Date(e).toISOString()})}function Dp({name:e,key:t}){let n=z(t,Qu)+(t\
.length>Qu?"\\u2026":"");return u(K,{children:[z(e)," ",t!==e&&u("span",{cla\
ss:"sub",children:["key ",n]})]})}function Ap(e){let[t,n]=Np.find(([,o])=>e%\
o===0)??["ms",1];return\`\${j(e/n)} \${t}\`}function Op({cron:e,timeZone:t="\
UTC",everyMs:n=0}){return e===void 0?u(K,{children:["every ",Ap(n)]}):u(K,{c\
hildren:[u("code",{children:z(e,200)})," ",u("span",{class:"sub",children:z(\
t)})]})}function Ep({log:e,refusal:t,name:n}){let o=z(n),r=async()=>{let s=A\
e(["logs",e.name,"schedules",n],{logId:e.id});return await Sn(s,{method:"DEL\
ETE"}),\`Deleted the schedule \${o}.\`},l=u("p",{children:"Its records stay \
in the log. A program that declares it at its start will create it again."})\
;return u(dn,{change:r,refusal:t,label:\`Delete \${o}\`,question:{title:\`De\
lete the schedule \${o}?\`,body:l,verb:"Delete"},isDangerous:!0,children:"De\
lete"})}function Gu({name:e}){let t=Ae(["logs",e]),n=we(t,async(h,g)=>Ar([aw\
ait h.json(t)],g)),o=tl(e),r=n.problem?.code==="unknown-log",l=n.value?.logs\
[0],s=r?void 0:l,[,a,f]=/^(.+)~(\\d+)$/.exec(e)??[],p=be.value.query.append!\
==void 0;return u(K,{children:[u(xt,{title:e,above:[["Logs",Oe([])]],beside:\
a&&u(ct,{children:["Partition ",f," of a Kafka topic"]}),children:s&&u("a",{\
class:"button primary",href:le({append:p?"":1}),"aria-expanded":p,children:"\
Append a record"})}),u(Ee,{of:r?{problem:n.problem}:n,what:"this log"}),u(nl\
,{reason:o}),p&&l&&u(Hu,{log:l,refusal:o}),s&&u(Vp,{log:s,refusal:o},s.id)]}\
)}function Vp(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,l=we(n,as\
ync h=>h.list("logs",n,"cursors")),s=or(n),a=be.value.query.tab,f=["cursors"\
,"queues","schedules","settings"].find(h=>h===a)??"records",p=l.value?.lengt\
h?Math.max(...l.value.map(h=>h.lag)):void 0;return u(K,{children:[u(ut,{as:"\
tiles",facts:[["Records/s",qe(t.rate,wn)],["Records",j(r-o)],["Size",vn(t.by\
tes)],["Start offset",j(o)],["End offset",j(r)],["Largest lag",qe(p,j)]]}),u\
(Er,{current:f,tabs:[["records","Records"],["cursors","Cursors",qe(l.value?.\
length,j)],["queues","Queues",qe(s.value?.length,j)],["schedules","Schedules\
"],["settings","Settings"]]}),f==="records"&&u(Bu,{log:t}),f==="cursors"&&u(\
qu,{...e,cursors:l}),f==="queues"&&u(ws,{queues:s}),f==="schedules"&&u(Ju,{.\
..e}),f==="settings"&&u($p,{log:t})]})}function $p({log:e}){let{id:t,retenti\
onMs:n,retentionBytes:o,keys:r}=e;return u(Ne,{title:"Settings",children:u("\
div",{class:"card-body",children:u(ut,{as:"list",facts:[["Retention by age",\
n===0?"no limit":tt(n)],["Retention by size",o===0?"no limit":vn(o)],["Index\
 by key",r===!0?"on":"off"],["Id",t]]})})})}var Oo=1440*60*1e3,Ku={activeMax\
:0,startsMax:0,startsPerMs:1e3,only:"all"},ny={attempts:5,backoffMs:1e3,back\
offMsMax:6e5,leaseMs:1e4,deadMs:14*Oo,order:"key",paused:!1},oy={attempts:{m\
inimum:1,maximum:1e3},backoffMs:{minimum:0,maximum:Oo},backoffMsMax:{minimum\
:0,maximum:Oo},leaseMs:{minimum:100,maximum:36e5},deadMs:{minimum:1,maximum:\
36500*Oo},activeMax:{minimum:0,maximum:1e6},startsMax:{minimum:0,maximum:1e9\
},startsPerMs:{minimum:1,maximum:Oo},delayMs:{minimum:0,maximum:366*Oo},max:\
{minimum:0,maximum:1e3},concurrency:{minimum:1,maximum:1e3},waitMs:{minimum:\
0,maximum:6e4},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};\
var Yu=\`
--
\`;function Zu(e){let t=e?.lastIndexOf(Yu)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+Yu.length)}}function Xu({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",l=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],s=o.findLast(f=>f.startsWit\
h("caused by ")),a=n.includes(l)?n:\`\${n} \${r}\`;return s===void 0||s.ends\
With(n)?a:\`\${a}, \${s}\`}var jp=25,Cs={dead:{title:"Dead jobs",time:"Died"\
,run:"Retry",route:"retry"},delayed:{title:"Delayed jobs",time:"Due",run:"Ru\
n",route:"run"},waiting:{title:"Waiting jobs",time:"Due",run:void 0,route:""\
},active:{title:"Active jobs",time:"Due",run:void 0,route:""}},Ts=Object.key\
s(Cs),Ip={title:"Worker",cell:({worker:e="\\u2013"})=>z(e)};function tc(e){l\
et{queue:t,state:n}=e,{from:o}=be.value.query,r={id:t.id,from:o,limit:jp},l=\
Ae(["logs",t.log,"queues",t.name,n],r),s=we(l,async g=>Tr(await g.text(l))),\
{title:a,time:f}=Cs[n],p=[{title:"Offset",kind:"tight",cell:({offset:g})=>u(\
"a",{href:Oe(["logs",t.log],{from:g,record:g}),children:j(g)})},{title:"Key"\
,cell:g=>u(rr,{record:g})},{title:"Value and last error",kind:"wide",cell:g=\
>u(K,{children:[u(lr,{record:g}),g.error!=null&&u(Fp,{text:g.error})]})},...\
n==="active"?[Ip]:[],{title:"Attempts",kind:"number",cell:({attempt:g=0})=>j\
(g)},{title:f,kind:"tight",cell:({diedAt:g,dueAt:b=""})=>u(nn,{at:g??b})},{t\
itle:"Actions",kind:"actions",cell:({offset:g})=>u(ec,{...e,offset:g})}],h=s\
.value?.next??void 0;return u(Ne,{id:"jobs",title:a,tools:t[n]>0&&u(ec,{...e\
}),children:[u(Ee,{of:s,what:"the jobs"}),u(Mt,{title:a,columns:p,rows:s.val\
ue?.records,hasFailed:s.problem!==void 0,idOf:({offset:g})=>g,empty:\`There \
are no \${o===void 0?"":"more "}\${n} jobs.\`}),(o!==void 0||h!==void 0)&&u(\
"div",{class:"card-foot",children:[u(De,{to:o!==void 0&&le({from:""}),childr\
en:"First"}),u(De,{to:h!==void 0&&le({from:h}),children:"Next"})]})]})}funct\
ion ec({queue:e,state:t,refusal:n,offset:o}){let{run:r,route:l}=Cs[t],s=o===\
void 0,a=s?\`all \${t} jobs\`:\`job \${o}\`,f=["logs",e.log,"queues",e.name,\
t],p=async(k,T)=>{let M=await Sn(Ae(T,{id:e.id,offsets:o}),{method:k});retur\
n tn(JSON.parse(await M.text()).count,"job")},h=s?\`The queue has \${tn(e[t]\
,\`\${t} job\`)}. \`:"",g=u("p",{children:[h,"Workers get them as soon as th\
ey are free."]}),_=u("p",{children:[h,t==="active"&&"The worker is told to s\
top, but may have done the work. ","A dropped job never runs again. Its reco\
rd stays in the log."]});return u(K,{children:[r&&u(dn,{change:async()=>\`\$\
{await p("POST",[...f,l])} will run now.\`,refusal:n,label:\`\${r} \${a}\`,.\
..s&&{question:{title:\`\${r} \${a}?\`,body:g,verb:r}},children:s?\`\${r} al\
l\`:r}),u(dn,{change:async()=>\`Dropped \${await p("DELETE",f)}.\`,refusal:n\
,label:\`Drop \${a}\`,question:{title:\`Drop \${a}?\`,body:_,verb:"Drop"},is\
Dangerous:!0,children:s?"Drop all":"Drop"})]})}function Fp({text:e}){let t=X\
u(Zu(e));return u(K,{children:[u("code",{class:"error",children:z(t)}),t!==e\
&&u("details",{children:[u("summary",{children:"Show the whole error"}),u("c\
ode",{class:"error",children:z(e)})]})]})}var Hp=[["Waiting","blue"],["Activ\
e","green"],["Delayed","amber"],["Dead","red"]];function qp(e,t){let n=t?.qu\
eue.id===e.id?t:void 0,o=Ze.wallNow(),{waiting:r,active:l,delayed:s,dead:a,d\
one:f}=e,p=Uo(f-(n?.queue.done??0),o-(n?.rates.at(-1)?.atMs??o));return{queu\
e:e,jobs:zn(n?.jobs,{atMs:o,values:[r,l,s,a]}),rates:zn(n?.rates,{atMs:o,val\
ues:[p]})}}function nc({log:e,name:t}){let n=Ae(["logs",e,"queues",t]),o=we(\
n,async(h,g)=>qp(await h.json(n),g)),r=tl(e),l=o.problem?.code.startsWith("u\
nknown-")===!0,s=l?void 0:o.value,a=s?.queue,f=async()=>{let h=JSON.stringif\
y({id:a?.id,paused:!a?.paused});return await Sn(n,{method:"PUT",body:h}),a?.\
paused?"The queue runs again.":"The queue is paused. Active jobs finish."},p\
=[["Queues",Oe(["queues"])],[e,Oe(["logs",e],{tab:"queues"})]];return u(K,{c\
hildren:[u(xt,{title:t,above:p,beside:a&&u(Pn,{of:Ao(a)}),children:a&&u(dn,{\
change:f,refusal:r,children:a.paused?"Resume":"Pause"})}),u(Ee,{of:l?{proble\
m:o.problem}:o,what:"this queue"}),u(nl,{reason:r}),s&&u(Wp,{...s,refusal:r}\
,a?.id)]})}function Wp(e){let{queue:t,refusal:n}=e,o=be.value.query.tab,r=[.\
..Ts,"workers","settings"].find(a=>a===o)??"dead",l=Ts.find(a=>a===r),s=t.wa\
iting===0?"\\u2013":tt(t.oldestMs);return u(K,{children:[u(ut,{as:"tiles",fa\
cts:[...bs([t]).slice(0,-1),["Oldest waiting",s]]}),u("div",{class:"pair",ch\
ildren:[u(Zn,{title:"Jobs",lines:Hp,points:e.jobs,format:wn}),u(Zn,{title:"D\
one",lines:[["Jobs/s","green"]],points:e.rates,format:wn})]}),u(Er,{current:\
r,tabs:[["dead","Dead",j(t.dead)],["delayed","Delayed",j(t.delayed)],["waiti\
ng","Waiting",j(t.waiting)],["active","Active",j(t.active)],["workers","Work\
ers",j(t.workers.length)],["settings","Settings"]]}),l&&u(tc,{queue:t,state:\
l,refusal:n}),r==="workers"&&u(Ne,{title:"Workers",children:u(Mt,{title:"Wor\
kers",columns:[{title:"Name",cell:({name:a})=>z(a)},{title:"Active jobs",kin\
d:"number",cell:({active:a})=>j(a)}],rows:t.workers.map((a,f)=>({...a,at:f})\
),idOf:({at:a})=>a,empty:"No worker is connected."})}),r==="settings"&&u(zp,\
{queue:t})]})}function zp({queue:e}){let{only:t,activeMax:n,startsMax:o,star\
tsPerMs:r}={...Ku,...e},l=\`\${j(o)} in \${tt(r)}\`;return u(Ne,{title:"Sett\
ings",children:u("div",{class:"card-body",children:u(ut,{as:"list",facts:[["\
Attempts",j(e.attempts)],["First backoff",tt(e.backoffMs)],["Longest backoff\
",tt(e.backoffMsMax)],["Lease",tt(e.leaseMs)],["Dead jobs stay",tt(e.deadMs)\
],["Order",e.order==="key"?"by key":"none"],["Jobs of a key",t==="newest"?"o\
nly the newest":"all"],["Most active jobs",n===0?"no limit":j(n)],["Most sta\
rts",o===0?"no limit":l],["Id",e.id]]})})})}function oc(e){let t=He(null);re\
turn en(()=>{document.title=\`\${e.server}: Token needed \\xB7 proglog\`,t.c\
urrent?.focus()},[e.server]),u("main",{class:"sign-in",children:u("form",{cl\
ass:"card card-body",autocomplete:"off",onSubmit:n=>{n.preventDefault(),Fi(W\
t(n.currentTarget,"token").trim())},children:[u("img",{src:"dashboard/icon.s\
vg",alt:"",width:"40",height:"40"}),u("h1",{children:[e.server," needs a tok\
en"]}),u("p",{class:"note",id:"token-note",children:"A token is a secret fro\
m the cluster's access file. This page keeps it until you close the tab."}),\
u("label",{children:["Token",u("input",{ref:t,name:"token",type:"password",a\
utocomplete:"off",required:!0,"aria-invalid":e.isRefused,"aria-describedby":\
"token-fault token-note"})]}),e.isRefused&&u("p",{id:"token-fault",class:"fa\
ult",children:"The node doesn't accept this token."}),u("button",{type:"subm\
it",class:"primary",children:"Continue"})]})})}var Bp=[["Logs",[],"M4 6h16M4\
 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 17\
l9 4 9-4"],["Cluster",["cluster"],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5\
h.1"]];function Qp(){let{state:e,token:t}=qn(un),n=qn(vo);return e!=="open"?\
u(oc,{server:n,isRefused:e==="refused"}):u(Up,{server:n,hasToken:t!==""})}fu\
nction Up(e){let{path:t}=qn(be),n=we("cluster",async f=>f.json("cluster",{ti\
meoutMs:5e3})),o=n.value&&Or(n.value),r=n.problem!==void 0,l=He(null),s=t.jo\
in("/"),a=He(s);return At(()=>{let f=r?"No answer":\`\${e.server}: \${o?.tit\
le??"Connecting"}\`;document.title=[f,...t.slice(-1),"proglog"].join(" \\xB7\
 "),a.current!==s&&(a.current=s,l.current?.focus(),scrollTo(0,0))}),u("div",\
{class:r?"frame stale":"frame",children:[u("button",{type:"button",class:"sk\
ip",onClick:()=>l.current?.focus(),children:"Skip to the content"}),u(Gp,{..\
.e,cluster:n,verdict:o}),u("main",{ref:l,tabIndex:-1,children:[r&&u(Kp,{clus\
ter:n}),!r&&o&&o.tone!=="good"&&s!=="cluster"&&u("p",{class:\`notice \${o.to\
ne}\`,children:[u("strong",{children:[o.title,"."]})," ",z(o.text)]}),u(Jp,{\
status:n.value})]}),u("footer",{children:["cluster","metrics","readyz?verbos\
e","openapi.json"].map(f=>u("a",{href:f,onClick:Nr,children:["/",f.replace("\
?verbose","")]}))}),u(Fu,{}),u(Vr,{text:o&&!r?\`\${o.title}. \${o.text}\`:""\
,everyMs:4e3})]})}function Jp({status:e}){let{path:t}=be.value,[n,o,r,l]=t,s\
=we("logs",async(a,f)=>Ar(await a.list("logs"),f),{hasRates:!0,isPaused:o!==\
void 0||n==="queues"});if(o===void 0){if(n===void 0||n==="logs")return u(Eu,\
{logs:s});if(n==="queues")return u(Au,{});if(n==="cluster")return u(Vu,{stat\
us:e,logs:s})}else if(n==="logs"){let a=t.join("/");if(r===void 0)return u(G\
u,{name:o},a);if(r==="queues"&&l)return u(nc,{log:o,name:l},a)}return u(xt,{\
title:"There is no such page",above:[["Logs",Oe([])]]})}function Gp(e){let{p\
ath:t}=be.value,{problem:n,atMs:o}=e.cluster,r=t[2]??(t[0]==="logs"?void 0:t\
[0]),l=o===void 0?"No answer":\`As of \${xn(o)}\`;return u("header",{childre\
n:[u("a",{class:"brand",href:Oe([]),children:[u("img",{src:"dashboard/icon.s\
vg",alt:"",width:"28",height:"28"})," proglog"]}),u("nav",{"aria-label":"Sec\
tions",children:Bp.map(([s,a,f])=>u("a",{href:Oe(a),"aria-current":a[0]===r?\
"page":void 0,children:[u("svg",{viewBox:"0 0 24 24","aria-hidden":"true",ch\
ildren:u("path",{d:f})}),s]}))}),u("div",{class:"server",children:[u("span",\
{id:"server",children:e.server}),u("span",{id:"health",children:n===void 0?u\
(ct,{tone:e.verdict?.tone??"plain",children:e.verdict?\`Cluster: \${e.verdic\
t.title}\`:"Connecting"}):u(ct,{tone:"bad",children:l})}),e.hasToken&&u("but\
ton",{type:"button",onClick:Hi,children:"Forget the token"})]})]})}function \
Kp({cluster:{atMs:e,problem:t}}){return u("div",{class:"notice bad banner",r\
ole:"alert",children:[u("p",{children:[u("strong",{children:e===void 0?"No a\
nswer.":"Connection lost."})," ",z(t?.message??"",500)," The page keeps aski\
ng."," ",e!==void 0&&\`It shows data from \${xn(e)}.\`]}),u("button",{type:"\
button",onClick:Bn,children:"Retry now"})]})}yi(u(Qp,{}),document.getElement\
ById("app")??document.body);
`,
};
