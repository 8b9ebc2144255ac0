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
var we,ha,jf,Fn,vi,ss,ya,ts,ba,ki,xi,If,br=Symbol.for("pv"),is={},ls=[],qf=/\
^m(i|n|o|s|text|space)$/,_a=Array.isArray,wa=ls.slice,no=Object.assign;funct\
ion to(e){e&&e.parentNode&&e.remove()}function ns(e,t,n,o,r){var i={type:e,p\
rops:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:br,_\
_v:r||++ha,__i:-1,__u:0};return!r&&we.vnode&&we.vnode(i),i}function R(e){ret\
urn e.children}function os(e,t){this.props=e,this.context=t,this.__g=0}funct\
ion oo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)\
return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.\
__&&oo(e.__,e.__i+1)}function pa(e){(8&e.__g||(e.__g|=8,Fn.push(e),ss++))&&v\
i==we.debounceRendering||((vi=we.debounceRendering)||queueMicrotask)(va)}fun\
ction va(){try{for(var e,t,n,o,r,i,l,a=1;Fn.length;)if(we.__k&&we.__k(),Fn.l\
ength>a&&Fn.sort(ya),e=Fn.shift(),a=Fn.length,e&&8&e.__g&&(r=e.__P)&&(o=(t=e\
.__v).__e,i=[],l=[],(n=no({constructor:br},t)).__v=t.__v+1,we.vnode&&we.vnod\
e(n),Si(r,n,t,e.__n,r.namespaceURI,32&t.__u?[o]:null,i,o||oo(t),32&t.__u,l),\
n.__v=t.__v,n.__.__k[n.__i]=n,Ca(i,n,l),t.__=t.__e=null,n.__e!=o))for(;(n=n.\
__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e\
=u.__e)})}finally{(ss=Fn.length)&&(vi||queueMicrotask)(va)}}function xa(e,t,\
n,o,r,i,l,a,u,d,m){var h,b,y,v,P,L,D,x=o.__k||ls;for(_a(t)||(t=[t]),u=Hf(n,t\
,x,u,L=t.length),h=0;h<L;h++)(y=n.__k[h])!=null&&(b=~y.__i&&x[y.__i]||is,y._\
_i=h,D=Si(e,y,b,r,i,l,a,u,d,m),v=y.__e,(b.ref!=y.ref||8&b.__u)&&(b.ref&&Ci(b\
.ref,null,y,b),y.ref&&m.push(y.ref,y.__c||v,y)),P=P||v,!(4&y.__u)||y.__v&&u&\
&u==b.__e&&typeof y.type=="function"?typeof y.type=="function"&&D!==void 0?u\
=D:v&&(u=v.nextSibling):u=ka(y,u,e,!b.__v),b.__&&(b.__=b.__e=null),y.__u&=-2\
1);return n.__e=P,u}function Hf(e,t,n,o,r){var i,l,a,u,d,m,h,b,y,v=n.length,\
P=v,L=0,D=0,x=e.__k=Array(r);for(i=0;i<r;i++)(l=t[i])!=null&&typeof l!="bool\
ean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=x[i\
]=ns(null,l):_a(l)?l=x[i]=ns(R,{children:l}):l.constructor===br&&l.__b?l=x[i\
]=ns(l.type,l.props,l.key,l.ref,l.__v):x[i]=l,u=i+L,l.__=e,l.__b=e.__b+1,a=n\
ull,~(d=l.__i=zf(l,n,u,P))&&(P--,(a=n[d])&&(a.__u|=2)),a&&a.__v?(l.__u|=16,d\
==u-1?L--:d==u+1?L++:d!=u&&(d>u?L--:L++,D=1)):(~d||(r>v?L--:r<v&&L++),typeof\
 l.type!="function"&&(l.__u|=4))):x[i]=null;if(D){for(m=[],h=[],i=0;i<r;i++)\
if((l=x[i])&&16&l.__u){for(L=0,b=m.length;L<b;)m[y=L+b>>1]<l.__i?L=y+1:b=y;m\
[L]=l.__i,h[i]=L+1}for(L=m.length;i--;)h[i]&&(h[i]==L?L--:x[i].__u|=4)}if(P)\
for(i=0;i<v;i++)!(a=n[i])||2&a.__u||(a.__e==o&&(o=oo(a)),Pi(a,a));return o}f\
unction ka(e,t,n,o){var r,i,l,a,u;if(typeof e.type=="function"){if(e.props._\
_P)return t;if(r=e.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=e,t=ka(l,t,n,!\
1));return t}for(t&&!t.parentNode&&(t=oo(e))&&!t.parentNode&&(t=null),a=e.__\
e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(a!=u&&(!o&&n.moveBefore&&a.paren\
tNode?n.moveBefore(a,t):n.insertBefore(a,t||null)),t=a;(t=t&&t.nextSibling)&\
&t.nodeType==8&&!t.data.startsWith("$s"););return t}function zf(e,t,n,o){var\
 r,i=e.key,l=e.type,a=t[n],u=a&&!(2&a.__u);if(a===null&&i==null||u&&i==a.key\
&&l==a.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((a=t[r])&&!(2&a.__u\
)&&i==a.key&&l==a.type)return r;for(r=n+1;r<t.length;r++)if((a=t[r])&&!(2&a.\
__u)&&i==a.key&&l==a.type)return r}return-1}function ga(e,t,n){n==null&&(n="\
"),t[0]=="-"?e.setProperty(t,n):e[t]=n}function es(e,t,n,o,r){var i,l;if(t==\
"style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&\
(e.style.cssText=o=""),o)for(t in o)n&&t in n||ga(e.style,t);if(n)for(t in n\
)o&&n[t]===o[t]||ga(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="\
function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(l=xi[\
t]||(xi[t]=Wf(t)),(e.__a||(e.__a={}))[t]=ki,i=t!=(t=t.replace(ba,"$1")),(t=t\
.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,l,i):e.removeE\
ventListener(t,l,i));else{if(r=="http://www.w3.org/2000/svg")t=t.replace(/xl\
ink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="h\
ref"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="\
colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{\
}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute\
(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Wf(e){return functio\
n(t){var n=this.__e;if(n){if(n=n[e],t[ts]==null)t[ts]=ki++;else if(t[ts]<thi\
s.__a[e])return;return n(we.event?we.event(t):t)}}}function Si(e,t,n,o,r,i,l\
,a,u,d){var m,h,b,y,v,P,L,D,x,A,C,Q,F,ne,B,le,G,O,J=t.type;if(t.constructor!\
==br)return null;128&n.__u&&(u=32&n.__u,m=n.__c.__z)&&(t.__u|=u,h=i=[],m.nod\
eType==8?a=rs(m,i):i.push(m),a=i[0]||a),(m=we.__b)&&m(t);e:if(typeof J=="fun\
ction"){b=l.length;try{if(D=t.props,x=(m=J.prototype)&&m.render,A=(m=J.conte\
xtType)&&o[m.__c],C=m?A?A.props.value:m.__:o,(y=n.__c)?(t.__c=y,2&y.__g&&(y.\
__g|=1)):(x?t.__c=y=new J(D,C):(t.__c=y=new os(D,C),y.constructor=J,y.render\
=Bf),A&&A.sub(y),y.state||(y.state={}),y.__n=o,y.__g|=8,y.__h=[],y.__k=[]),x\
&&(y.__s||(y.__s=y.state),J.getDerivedStateFromProps&&(y.__s==y.state&&(y.__\
s=no({},y.__s)),no(y.__s,J.getDerivedStateFromProps(D,y.__s)))),v=y.props,P=\
y.state,y.__v=t,n.__c){if(D!==v&&x&&!J.getDerivedStateFromProps&&y.component\
WillReceiveProps&&y.componentWillReceiveProps(D,C),t.__v==n.__v&&!(8&y.__g)|\
|!(4&y.__g)&&y.shouldComponentUpdate&&y.shouldComponentUpdate(D,y.__s,C)===!\
1){t.__v!=n.__v&&(y.props=D,y.state=y.__s,y.__g&=-9),t.__e=n.__e,t.__k=n.__k\
,t.__k.some(function(V){V&&(V.__=t)}),ls.push.apply(y.__h,y.__k),y.__k=[],y.\
__h.length&&l.push(y),a=oo(n);break e}y.componentWillUpdate&&y.componentWill\
Update(D,y.__s,C),x&&y.componentDidUpdate&&y.__h.push(function(){y.component\
DidUpdate(v,P,L)})}else x&&!J.getDerivedStateFromProps&&y.componentWillMount\
&&y.componentWillMount(),x&&y.componentDidMount&&y.__h.push(y.componentDidMo\
unt);y.context=C,y.props=D,y.__P=e,y.__g&=-5,Q=we.__r,F=x?1:25;do y.__g&=-9,\
Q&&Q(t),m=y.render(y.props,y.state=y.__s,y.context);while(8&y.__g&&--F);x&&(\
ls.push.apply(y.__h,y.__k),y.__k=[]),y.state=y.__s,y.getChildContext&&(o=no(\
{},o,y.getChildContext())),x&&n.__c&&y.getSnapshotBeforeUpdate&&(L=y.getSnap\
shotBeforeUpdate(v,P)),ne=m&&m.type===R&&m.key==null?m.props.children:m,D.__\
P&&(m=a,r=(e=D.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=e&&(n.__k.so\
me(function(V){V&&Pi(V,V)}),n.__k=null),a=n.__k&&oo(n,0)),a=xa(e,ne,t,n,o,r,\
i,l,a,u,d),D.__P&&(t.__e=null,a=m),t.__u&=-161,h&&h.some(to),y.__h.length&&l\
.push(y),1&y.__g&&(y.__g&=-4)}catch(V){if(l.length=b,t.__v=null,u||i)if(V&&V\
.then){if(t.__u|=128|u,i){for(~(G=i.indexOf(a||void 0))||(G=i.length);(O=i[G\
-1])&&O.nodeType==8;)G--;for(;G<i.length;G++)if(O=i[G])if(i[G]=null,B){if(O=\
=le)break}else{if(O.nodeType!=8)break;O.data.startsWith("$s")&&(le=rs(B=O))}\
}if(!B){for(;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;B=a}(m=rs(B=t.\
__c.__z||(t.__c.__z=B)))?(t.__e=B,a=m):t.__e=a,a=a&&a.nextSibling}else i&&i.\
some(to);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(Y){Y&\
&(Y.__=t)}),V&&V.then||Sa(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),we.__e(V\
,t,n)}}else a=t.__e=Gf(n.__e,t,n,o,r,i,l,u,d,e);return(m=we.diffed)&&m(t),a}\
function rs(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=\
e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.d\
ata.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Sa(e){e&&(e.__c&\
&(e.__c.__g|=4),e.__k&&e.__k.some(Sa))}function Ca(e,t,n){for(var o=0;o<n.le\
ngth;)Ci(n[o++],n[o++],n[o++]);we.__c&&we.__c(t,e),e.some(function(r){try{e=\
r.__h,r.__h=[],e.some(function(i){i.call(r)})}catch(i){we.__e(i,r.__v)}})}fu\
nction Gf(e,t,n,o,r,i,l,a,u,d){var m,h,b,y,v,P,L,D,x=n.props||is,A=t.props,C\
=t.type;if(C=="svg"?r="http://www.w3.org/2000/svg":C=="math"?r="http://www.w\
3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(m=0;m<i\
.length;m++)if((v=i[m])&&(C?v.localName==C:v.nodeType==3)){e=v,i[m]=null;bre\
ak}}if(!e){if(D=d.ownerDocument||document,!C)return D.createTextNode(A);e=D.\
createElementNS(r,C,A.is?A:d),a&&(we.__m&&we.__m(t,i),a=!1),i=null}if(C){if(\
d=C=="template"&&e.content||e,i=C=="textarea"&&A.defaultValue!=null?null:i&&\
wa.call(d.childNodes),!a&&i)for(x={},m=0;m<e.attributes.length;m++)x[(v=e.at\
tributes[m]).name]=v.value;for(m in x)v=x[m],m=="dangerouslySetInnerHTML"?b=\
v:m=="children"||m in A||m=="value"&&"defaultValue"in A||m=="checked"&&"defa\
ultChecked"in A||es(e,m,null,v,r);for(m in A)v=A[m],m=="children"?y=v:m=="da\
ngerouslySetInnerHTML"?h=v:m=="value"?P=v:m=="checked"?L=v:a&&typeof v!="fun\
ction"||x[m]===v||es(e,m,v,x[m],r);h?(a||b&&(h.__html==b.__html||h.__html==e\
.innerHTML)||(e.innerHTML=h.__html),t.__k=[]):(b&&(e.textContent=""),(C=="fo\
reignObject"||r=="http://www.w3.org/1998/Math/MathML"&&qf.test(C))&&(r="http\
://www.w3.org/1999/xhtml"),xa(d,y,t,n,o,r,i,l,i?i[0]:n.__k&&oo(n,0),a,u),i&&\
i.some(to)),a&&C!="textarea"||(m="value",C=="progress"&&P==null?e.removeAttr\
ibute(m):P==null||P===e[m]&&(C!="progress"||P)||es(e,m,P,x[m],r),m="checked"\
,L!=null&&L!=e[m]&&es(e,m,L,x[m],r))}else x===A||a&&e.data==A||(e.data=A);re\
turn e}function Ci(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o\
.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.cur\
rent=t}catch(r){we.__e(r,n)}}function Pi(e,t,n){var o,r,i,l;if(we.unmount&&w\
e.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Ci(o,null,t,e),o=e.__c\
){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(a){we.__e(a,t\
)}o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&Pi(o[l],t,typeof \
e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(r=rs(o,i=[])\
)&&(o==e.__e&&i.some(to),to(r),to(o)),to(e.__e)),e.__e=e.__c=e.__=null}funct\
ion Bf(e,t,n){return this.constructor(e,n)}function Pa(e,t){var n,o,r,i;we._\
_&&we.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.\
__k,t.__k=ns(R,{children:[e]}),r=[],i=[],Si(t,t.__k,o||is,is,t.namespaceURI,\
o?null:t.firstChild?wa.call(t.childNodes):null,r,o?o.__e:t.firstChild,n,i),C\
a(r,t.__k,i),t.__k.props.children=null}we={__e:function(e,t,n,o){for(var r,i\
,l;t=t.__;)if((r=t.__c)&&(t=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.cons\
tructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromError\
(e)),r.componentDidCatch&&(r.componentDidCatch(e,o||{}),l=1),l&&8&r.__g)retu\
rn void(r.__g|=2)}catch(a){e=a}}throw ss=0,e}},ha=0,jf=function(e){return e!\
=null&&e.constructor===br},os.prototype.setState=function(e,t){var n=this.__\
s;n&&n!=this.state||(n=this.__s=no({},this.state)),typeof e=="function"&&(e=\
e(no({},n),this.props)),e&&(no(n,e),this.__v&&(t&&this.__k.push(t),pa(this))\
)},os.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.p\
ush(e),pa(this))},os.prototype.render=R,Fn=[],ss=0,ya=function(e,t){return e\
.__v.__b-t.__v.__b},ts=Symbol(),ba=/(PointerCapture)$|Capture$/i,ki=0,xi={},\
If=0;var Aa,Lt,Ma,Mi=Object.is,as=0,$a=[],us=[],ct=we,Ta=ct.__r,Ra=ct.diffed\
,La=ct.__c,Na=ct.unmount;function wr(e){var t=Aa++;ct.__h&&ct.__h(Lt,t,as||e\
),as=0;var n=Lt.__H||(Lt.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}fu\
nction te(e){return as=1,Jf(Ea,e)}function Jf(e,t,n){var o,r=wr(2);return r.\
t=e,r.__c||(r.__=[n?n(t):Ea(void 0,t),function(i){var l=(r.__N||r.__)[0],a=r\
.t(l,i);Mi(l,a)||(r.__N=[a,r.__[1]],r.__c.setState({}))}],r.__c=Lt,Lt.__f||(\
Lt.__f=!0,Lt.shouldComponentUpdate=(o=Lt.shouldComponentUpdate,function(i,l,\
a){var u=this.__H;if(!u)return!0;var d=!1,m=this.props!=i;if(u.__.some(funct\
ion(b){b.__N&&(d=!0,Mi(b.__[0],b.__N[0])||(m=!0))}),o){var h=o.call(this,i,l\
,a);return d?h||m:h}return!d||m}))),r.__}function dt(e,t){var n=wr(3);!ct.__\
s&&Ri(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Lt.__H.__h.push(n))}function wn(e,t){\
var n=wr(4);!ct.__s&&Ri(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Lt.__h.push(n))}fun\
ction Ze(e){return as=5,Mn(function(){return{current:e}},[])}function Mn(e,t\
){var n=wr(7);return Ri(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function cs(){for(\
var e=wr(11),t=Lt.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]\
);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Va(e){for(var t,n=[]\
,o=function(){try{_r(t)}catch(r){e?ct.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=fu\
nction(){throw r},n.push(t))}};t=us.shift();)o();us=n}function Qf(){var e;do\
 for(Va(1);e=$a.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(_r),t.__h.s\
ome(Ti),t.__h=[]}catch(n){t.__h=[],ct.__e(n,e.__v)}}while(us.length)}ct.__k=\
Va,ct.__r=function(e){Ta&&Ta(e);var t=e.__c,n=t.__H;n&&(Lt==t?t.__h=[]:(n.__\
h.some(_r),n.__h.some(Ti)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N\
),o.u=o.__N=void 0})),Lt=t,Aa=0},ct.diffed=function(e){Ra&&Ra(e);var t=e.__c\
;t&&t.__H&&(t.__H.__h.length&&Da($a.push(t)),t.__H.__.some(function(n){n.u&&\
(n.__H=n.u)})),Lt=null},ct.__c=function(e,t){t.some(function(n){try{n.__h.so\
me(_r),n.__h=n.__h.filter(function(o){return!o.__||Ti(o)})}catch(o){n.__h=[f\
unction(){throw o}]}}),La&&La(e,t)},ct.unmount=function(e){Na&&Na(e);var t,n\
,o=e.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===vo\
id 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,Da(us.pu\
sh(r))}else _r(r)}catch(i){t=i}}),o.__H=void 0,t&&ct.__e(t,o.__v))};var Oa=t\
ypeof requestAnimationFrame=="function";function Uf(e){var t=function(){clea\
rTimeout(n),Oa&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=\
Oa&&requestAnimationFrame(t)}function Da(e){e!=1&&Ma==ct.requestAnimationFra\
me||((Ma=ct.requestAnimationFrame)||Uf)(Qf)}function _r(e){var t=e.__c;typeo\
f t=="function"&&(e.__c=void 0,t())}function Ti(e){e.__c=e.__()}function Ri(\
e,t){return!e||e.length!=t.length||t.some(function(n,o){return!Mi(n,e[o])})}\
function Ea(e,t){return typeof t=="function"?t(e):t}function Fa(e,t){return \
t===0?e:\`\${e}~\${String(t)}\`}function Xe(e){return e.includes("~")?e.repl\
ace(/~[1-9]\\d{0,3}$/,""):e}function et(e){return Number(e.slice(Xe(e).lengt\
h+1))}var Ut=class{#t;#e=new Set;constructor(t){this.#t=t}get value(){return\
 this.#t}set(t){this.#t=t;for(let n of this.#e)n()}listen(t){return this.#e.\
add(t),()=>this.#e.delete(t)}};function ro(e){let[,t]=te({});return wn(()=>e\
.listen(()=>t({})),[e]),e.value}var oe=new Ut(Li());addEventListener("hashch\
ange",()=>oe.set(Li()));function Li(){let[,e="",t=""]=/^#?([^?]*)\\??(.*)$/s\
.exec(location.hash)??[];return{path:e.split("/").filter(o=>o!=="").map(Kf),\
query:Object.fromEntries(new URLSearchParams(t))}}function Kf(e){try{return \
decodeURIComponent(e)}catch{return e}}function Z(e,t={}){let n=Object.entrie\
s(t).filter(([,o])=>o!==void 0&&o!=="").map(([o,r])=>\`\${o}=\${encodeURICom\
ponent(r??"")}\`);return e.map(encodeURIComponent).join("/")+(n.length?\`?\$\
{n.join("&")}\`:"")}function K(e,t={}){return\`#/\${Z(e,t)}\`}function ae(e)\
{let{path:t,query:n}=oe.value;return K(t,{...n,...e})}function Nt(e,t="push"\
){history[\`\${t}State\`](null,"",e),oe.set(Li())}var Yf=new Intl.NumberForm\
at("en",{maximumFractionDigits:0});function S(e){return Yf.format(e).replace\
All(",","\\u202F")}function he(e,t){return\`\${S(e)} \${t}\${e===1?"":"s"}\`\
}function ds(e,t){return\`\${t&&e>0?"\\u2264\\xA0":""}\${S(e)}\`}function Io\
(e){return e?"Records, at most":"Records"}function ln(e){return e>=1e6?\`\${\
Tn(e/1e6)}M\`:e>=1e4?\`\${Tn(e/1e3)}k\`:Tn(e)}function Tn(e){return e>=100?S\
(e):String(Number(e.toFixed(1)))}function Be(e){let t=["B","KiB","MiB","GiB"\
,"TiB"],n=Math.min(4,Math.floor(Math.log2(Math.max(1,e))/10));return\`\${Tn(\
e/1024**n)} \${t[n]??""}\`}function ft(e){if(e>0&&e<1)return\`\${Tn(e*1e3)} \
\\xB5s\`;if(e<1e3)return\`\${Tn(e)} ms\`;let t=e/1e3;return t<120?\`\${Tn(t)\
} s\`:t<7200?\`\${S(t/60)} min\`:t<172800?\`\${Tn(t/3600)} h\`:\`\${Tn(t/864\
00)} days\`}function ve(e,t){return e==null?"\\u2013":t(e)}var Ni=e=>String(\
e).padStart(2,"0");function vr(e){let t=new Date(e);return[t.getHours(),t.ge\
tMinutes(),t.getSeconds()].map(Ni).join(":")}function Kt(e){let t=new Date(e\
);if(Number.isNaN(t.getTime()))return\`\${e} ms since 1970\`;let n=[t.getFul\
lYear(),t.getMonth()+1,t.getDate()].map(Ni).join("-"),o=String(t.getMillisec\
onds()).padStart(3,"0");return\`\${n} \${vr(e)}.\${o} \${ja(e)}\`}function x\
r(e){return\`\${vr(e)} \${ja(e)}\`}function ja(e){let t=Math.round(new Date(\
e).getTimezoneOffset());if(t===0)return"UTC";let n=Math.abs(t),o=n%60===0?""\
:\`:\${Ni(n%60)}\`;return\`UTC\${t<0?"+":"-"}\${Math.floor(n/60)}\${o}\`}var\
 Ft=new Intl.DateTimeFormat().resolvedOptions().timeZone;function so(e){let \
t=e.replace(/\\s/g,"");return/^\\d+$/.test(t)&&Number.isSafeInteger(Number(t\
))?Number(t):void 0}var Je={now:()=>typeof performance>"u"?Date.now():perfor\
mance.now(),wallNow:()=>Date.now(),setTimer(e,t){let n=setTimeout(t,e);retur\
n{cancel:()=>{clearTimeout(n)}}},defer(e){setTimeout(e,0)}},Ia={next:()=>Mat\
h.random(),uuid(){let e=crypto.getRandomValues(new Uint8Array(16)),t=[...e].\
map(a=>a.toString(16).padStart(2,"0")).join(""),n=(e[8]??0)&63|128,[o,r,i]=[\
t.slice(0,8),t.slice(8,12),t.slice(13,16)],l=n.toString(16)+t.slice(18,20);r\
eturn\`\${o}-\${r}-4\${i}-\${l}-\${t.slice(20)}\`}};function Yt({compact:e,c\
ompactedOffset:t,purgeCount:n,erasing:o}){return(e??t??n??o)!==void 0}functi\
on fs(e){return e.some(Yt)?"at most ":""}async function qa(e,{start:t,end:n}\
,o){let[r,i,l]=[e,n,e],a=1/0;for(;r>0&&i>t;){let u=Math.max(t,i-l),d=await o\
({start:u,end:i},r);d===void 0&&i-u>1?a=u:[r,i]=[r-(d??1),u],l=i>a?Math.ceil\
((i-a)/2):l*8}return i}var Zf="proglog-erased",qo={compactAfterMs:0,tombston\
eMs:864e5};function kr({isNull:e,producedAtMs:t,headerList:n,headers:o}){ret\
urn e!==!0||t!==void 0||n!==void 0?!1:o?.[Zf]==="true"&&Object.keys(o).lengt\
h===1}var Xf=/\\\\.[^"\\\\]*"\\s*:/,Ha=/\\s*:/y;function We(e){let t=JSON.pa\
rse(e);if(!e.includes("\\\\")||!Xf.test(e))return t;let{numbered:n,names:o}=\
em(e);return tm(JSON.parse(n),o)}function em(e){let t=[],[n,o]=["",0];for(le\
t r=e.indexOf('"');r>=0;){let i=r+1;for(;e[i]!=='"';)i+=e[i]==="\\\\"?2:1;i+\
=1,Ha.lastIndex=i,Ha.test(e)&&(n+=\`\${e.slice(o,r)}"\${t.length}"\`,t.push(\
JSON.parse(e.slice(r,i))),o=i),r=e.indexOf('"',i)}return{numbered:n+e.slice(\
o),names:t}}function tm(e,t){let n={root:e},o=[n];for(let r=o.pop();r!==void\
 0;r=o.pop())for(let[i,l]of Object.entries(r)){if(typeof l!="object"||l===nu\
ll)continue;let a=Array.isArray(l)?l:nm(l,t);r[i]=a,o.push(a)}return n.root}\
function nm(e,t){let n=Object.entries(e);return Object.fromEntries(n.map(([o\
,r])=>[t[Number(o)]??"",r]))}var Oi=/"[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[{}[\\]:\
,]|[^\\s{}[\\]:,"]+/g;function za(e){return Wa(We(e),Ga(e,1)[0])}function io\
(e){let{messages:t,jobs:n,...o}=We(e),r=Ga(e,3);return{...o,records:(t??n??[\
]).map((i,l)=>Wa(i,r[l]))}}function Wa(e,t=""){let{message:n,isNull:o,encodi\
ng:r}=e;return o===!0?{...e,message:"",form:"null"}:typeof n!="string"||e.js\
on?{...e,message:t,form:"JSON"}:{...e,message:n,form:r==="base64"?"bytes":"t\
ext"}}function Ga(e,t){let n=[],[o,r,i]=[0,-1,""];for(let{0:l,index:a}of e.m\
atchAll(Oi))o===t&&l===":"&&i==='"message"'&&(r=a+1),o===t&&r>=0&&(l===","||\
l==="}")&&(n.push(e.slice(r,a)),r=-1),o+=ms(l),i=l;return n}function Ba(e){l\
et t=[],[n,o]=[0,0];for(let{0:r,index:i}of e.matchAll(Oi))n===2&&r==="{"&&(o\
=i),n+=ms(r),n===2&&r==="}"&&t.push(e.slice(o,i+1));return t.map(r=>r.replac\
e(/[\\r\\n]/g," "))}function ms(e){return e==="{"||e==="["?1:e==="}"||e==="]\
"?-1:0}function Ja(e,t=1/0){try{We(e)}catch{return}let n=[];for(let{0:r,inde\
x:i}of e.matchAll(Oi)){if(i>=t)break;n.push(r.slice(0,t-i))}let o=0;return n\
.map((r,i)=>{let l=ms(r);o+=l;let a=ms(n[i+l]??"")===-l,u=l!==0&&a?"":\`
\${"  ".repeat(Math.min(o,16))}\`;return l<0?{kind:"plain",text:u+r}:l>0||r=\
==","?{kind:"plain",text:r+u}:r===":"?{kind:"plain",text:": "}:r.startsWith(\
'"')?{kind:n[i+1]===":"?"name":"string",text:r}:{kind:"literal",text:r}})}fu\
nction Qa(e){let t=[];for(let n=0;n<e.length;n+=8){let o=e.subarray(n,n+8),r\
=String.fromCharCode(...o).replace(/[^ -~]/g,".");t.push(\`\${n.toString(16)\
.padStart(4,"0")}  \${Ua(o).padEnd(23)}  \${r}\`)}return t.join(\`
\`)}function Ua(e){return Array.from(e,t=>t.toString(16).padStart(2,"0")).jo\
in(" ")}function Ka(e,t){let n=atob(e),o=Uint8Array.from(n.slice(0,t),r=>r.c\
harCodeAt(0));return Ua(o)+(n.length>t?" \\u2026":"")}var om=/(?![\\t\\n])[\\\
p{Cc}\\p{Cf}\\p{Cs}\\u2028\\u2029]/gu;function M(e,t=1/0){return e.slice(0,t\
).replace(om,n=>{let o=(n.codePointAt(0)??0).toString(16).padStart(4,"0").to\
UpperCase();return o.length>4?\`\\\\u{\${o}}\`:\`\\\\u\${o}\`})}var ps="prog\
log-token",Rn=new Ut({token:gs(e=>e.getItem(ps))??"",state:"open"}),Ho=new U\
t(""),Ot=class extends Error{code;outcome;constructor(t={}){super(t.detail??\
"The node didn't answer."),this.code=t.code??"no-answer",this.outcome=t.outc\
ome===void 0?"unknown":t.outcome}};function an(e){return e instanceof Ot?e:n\
ew Ot({detail:\`The page can't use the answer: \${String(e)}\`,code:"page"})\
}function gs(e){try{return e(sessionStorage)}catch{return}}function Ya(e){Rn\
.set({token:e,state:"open"})}function Za(){Rn.set({token:"",state:"open"}),g\
s(e=>e.removeItem(ps)),location.reload()}async function St(e,t={}){return(aw\
ait Xa(e,t)).body}async function Xa(e,t){let{token:n,state:o}=Rn.value;if(o!\
=="open")throw new Ot;let{timeoutMs:r=15e3,...i}=t,l=new Headers(i.headers);\
i.body!==void 0&&l.set("Content-Type","application/json"),n!==""&&l.set("Aut\
horization",\`Bearer \${encodeURI(n)}\`);let a=new AbortController,u=()=>a.a\
bort(),d=Je.setTimer(r,u);i.signal?.addEventListener("abort",u);try{let m={c\
ache:"no-store",redirect:"error",signal:a.signal},h=await fetch(e,{...i,...m\
,headers:l});if(n===Rn.value.token&&rm(h,n),h.ok)return{status:h.status,body\
:await h.blob()};throw new Ot(await h.json())}catch(m){throw m instanceof Ot\
?m:new Ot}finally{d.cancel(),i.signal?.removeEventListener("abort",u)}}async\
 function Qe(e,t){return St(await eu(e),t)}async function hs(e,t,n){let o=JS\
ON.stringify({...t,ifNew:!0}),{status:r}=await Xa(await eu(e),{method:"PUT",\
body:o});if(r!==201)throw new Ot({code:"exists",detail:\`\${n} already exist\
s.\`,outcome:"not_applied"})}function Sr(e){let{code:t,message:n}=an(e);thro\
w new Ot({code:t,detail:n,outcome:"not_applied"})}async function eu(e){try{l\
et{ticket:t}=We(await(await St("ticket")).text());return\`\${e}\${e.includes\
("?")?"&":"?"}ticket=\${encodeURIComponent(t)}\`}catch(t){let{code:n}=an(t);\
return n==="unsafe-change"||n==="not-found"?e:Sr(t)}}function rm({status:e,o\
k:t,headers:n},o){let r=n.get("X-Proglog-Node");r!==null&&r!==Ho.value&&Ho.s\
et(r),t&&o!==""&&gs(i=>i.setItem(ps,o)),!(e!==401||Rn.value.state!=="open")&\
&(gs(i=>i.removeItem(ps)),Rn.set({token:"",state:o===""?"asking":"refused"})\
)}function ys(e){Rn.value.token===""||e.ctrlKey||e.metaKey||e.shiftKey||(e.p\
reventDefault(),St(e.currentTarget.href).catch(t=>new Blob([an(t).message],{\
type:"text/plain"})).then(t=>location.assign(URL.createObjectURL(t))))}funct\
ion lo(e=[],t){let{atMs:n,values:o}=t,i=n-(e.at(-1)?.atMs??n)>45e3?[{atMs:n-\
1,values:o.map(()=>null)}]:[];return[...e.filter(l=>l.atMs>=n-3e5),...i,t]}f\
unction Cr(e,t){return e>=0&&t>0&&t<=45e3?1e3*e/t:null}function tu(e){let t=\
[],n=[];for(let o of e.split(\`
\`)){if(!o.startsWith("proglog_append_seconds_bucket{"))continue;let r=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(o);r===null||!o.includes('outcome="applied"')\
||(t.push(r[1]==="+Inf"?1/0:Number(r[1])),n.push(Number(r[2])))}return{bound\
s:t,counts:n}}function nu(e,t,n){if(e===void 0)return null;let o=t.counts.ma\
p((m,h)=>m-(e.counts[h]??0)),r=o.at(-1)??0;if(r<=0||o.some(m=>m<0))return nu\
ll;let i=r*n,l=o.findIndex(m=>m>=i),a=t.bounds[l-1]??0,u=t.bounds[l]??1/0;if\
(u===1/0)return a;let d=o[l-1]??0;return a+(u-a)*(i-d)/((o[l]??0)-d)}functio\
n ou(e){if(!(e>0))return 1;let t=10**Math.floor(Math.log10(e));return([1,2,5\
,10].find(o=>o*t>=e*(1-1e-9))??10)*t}function ru(e,t){let n=new Map;for(let \
r of e){let i=Math.floor(r.atMs/t)*t;n.set(i,[...n.get(i)??[],r])}let o=(r,i\
)=>{let l=r.flatMap(({values:a})=>a[i]??[]);return l.length===0?null:se(l,a=\
>a)/l.length};return Array.from(n,([r,i])=>({atMs:r,values:(i[0]?.values??[]\
).map((l,a)=>o(i,a))})).reverse()}function se(e,t){return e.reduce((n,o)=>n+\
t(o),0)}var su=50,Pr=100;function Wo(e,t){let n=Je.wallNow(),o=n-(t?.points.\
at(-1)?.atMs??n),r=new Map(t?.logs.map(({id:a,endOffset:u})=>[a,u])),i=e.map\
(a=>{let u=Cr(a.endOffset-(r.get(a.id)??0),o);return{...a,rate:u}}),l=Cr(0,o\
)===null?null:se(i,({rate:a})=>a??0);return{logs:i,points:lo(t?.points,{atMs\
:n,values:[l]})}}function Tr({name:e,id:t},n){return Z(["logs",e,"data"],{id\
:t,...n,consistency:"local"})}async function zo(e,t,n){return io(await e.tex\
t(Tr(t,n)))}function Di(e,t){return async({start:n,end:o},r)=>zo(e,t,{from:n\
,to:o,limit:r})}async function Mr(e,t){let n=await e.read(t),{length:o}=n.re\
cords,r=au(n,e.end);if(o>0&&o<t&&(n.next??0)<r)return Mr(e,Math.min(o,Math.f\
loor(t/2)));if(e.further===void 0)return n;let l=n.records.filter(({offset:b\
})=>b<r),a={start:n.startOffset??0,end:l[0]?.offset??r},{found:u,isAll:d}=aw\
ait iu(a,t-l.length,e.further),m=[...u,...l],h=d?m[0]?.offset??r:a.start;ret\
urn{...n,records:m,startOffset:h,next:Math.min(n.next??r,r)}}async function \
iu(e,t,n){let o=[],r=e.end;return await qa(t,e,async(i,l)=>{let{records:a,ne\
xt:u}=await n(i,l+1);if(!(a.length>l))return(u??0)<i.end?o.length>0?l:void 0\
:(o.unshift(...a),r=i.start,a.length)}),{found:o,isAll:r<=e.start}}function \
lu(e,t){return async n=>{let o=await zo(n,e,{from:t+1,limit:1}),r={start:o.s\
tartOffset??0,end:t},[i]=(await iu(r,1,Di(n,e))).found;return[i?.offset??-1,\
o.records[0]?.offset??o.next??t+1]}}function sm(e){let t=e.filter(kr),n=(o,{\
offset:r,key:i,keyBytes:l})=>r<o.offset&&i===o.key&&l===o.keyBytes;return e.\
filter(o=>!t.some(r=>n(r,o)))}var au=({endOffset:e=0},t=1/0)=>Math.min(t,e);\
function uu(e,t,n){let o=Number(/^before:(\\d+)$/.exec(t)?.[1]);return async\
 r=>{if(Number.isNaN(o))return zo(r,e,{from:t,key:n,limit:su});let i=async u\
=>zo(r,e,{from:Math.max(0,o-u),key:n,limit:u}),l=n===""?Di(r,e):void 0,a=Mat\
h.max(1,Math.min(su,o-e.startOffset));return Mr({read:i,further:l,end:o},a)}\
}function cu(e,t){return async(n,o)=>{let i={read:async d=>zo(n,e,t===""?{fr\
om:-d}:{key:t,last:d}),further:t===""?Di(n,e):void 0};if(o?.next==null)retur\
n Mr(i,Pr);let l={from:o.next,key:t,limit:Pr},a=await zo(n,e,l).catch(d=>{if\
(!(d instanceof Ot&&d.code==="offset-trimmed"))throw d});if(a===void 0)retur\
n Mr(i,Pr);if((a.next??0)<au(a))return Mr(i,a.records.length||Pr);let u=sm([\
...o.records,...a.records]);return{...a,records:u.slice(-Pr)}}}var im=60,lm=\
1e4,am=2e4,du=new Ut(void 0);document.addEventListener("visibilitychange",()\
=>{document.hidden||ao()});function ao(){du.set(void 0)}var Ai=class{bytes=0\
;#t;constructor(t){this.#t=t}async blob(t,n={}){let o=await St(t,{...n,signa\
l:this.#t});return this.bytes+=o.size,o}async text(t,n){return(await this.bl\
ob(t,n)).text()}async json(t,n){return We(await this.text(t,n))}async list(t\
,n={}){let o=[],r;do{let i=await this.json(Z(t,{...n,after:r}));o.push(...i[\
t.at(-1)??""]??[]),r=i.next??void 0}while(r!==void 0);return o}};function X(\
e,t,n={}){let[,o]=te({}),r=Ze({key:e,polled:{}});r.current.key!==e&&(r.curre\
nt={key:e,polled:{}});let i=r.current;return dt(()=>{if(n.isPaused!==!0)retu\
rn um(t,n,i.polled,l=>{i.polled=l,o({})})},[i,n.isPaused]),i.polled}function\
 um(e,{everyMs:t=2e3,everyMsMax:n=3e4,weight:o=1,hasRates:r=!1},i,l){let a,u\
,[d,m]=[0,0],h=()=>{a?.cancel(),u?.abort()},b=async()=>{h();let{signal:v}=u=\
new AbortController,P=new Ai(v),L=await e(P,i.value).then(Q=>({value:Q,atMs:\
Je.wallNow()}),Q=>({...i,problem:an(Q)}));if(v.aborted)return;l(i=L),d=L.pro\
blem===void 0?0:d+1,m+=1;let D=Math.min(n,o*P.bytes/im),x=r&&m===1?0:D,A=d>0\
?Math.min(lm,500*2**d):t,C=Math.max(A,x,document.hidden?am:0);C<1/0&&(a=Je.s\
etTimer(C,()=>{b()}))};b();let y=du.listen(()=>{b()});return()=>{y(),h()}}fu\
nction bs(e){let{leader:t,members:n,node:o,quorum:r,readOnly:i}=e,l=n.filter\
(({alive:m})=>!m);if(t===null)return{tone:"bad",title:r?"No leader":"No lead\
er, no quorum",text:"Writes are refused until a leader is elected. Reads fro\
m this node still work."};if(!r)return{tone:"bad",title:"No quorum",text:"To\
o few voters can be reached. Writes are refused, and reads still work."};if(\
i)return{tone:"bad",title:"Read-only",text:\`\${t.name} leads, but refuses w\
rites because its disk is almost full.\`};if(e.source==="local"&&t.id!==o.id\
)return{tone:"warn",title:"The leader doesn't answer",text:\`\${o.name} gets\
 no answer from \${t.name}, and shows only its own view.\`};let a=\`\${t.nam\
e} leads\`;if(l.length>0){let m=l.map(({name:b})=>b).join(", "),h=\`\${a}. T\
he others form a quorum, but these can't be reached: \${m}.\`;return{tone:"w\
arn",title:\`\${l.length} of \${n.length} unreachable\`,text:h}}let u=\`, an\
d all \${n.length} members are reachable\`;return{tone:"good",title:"Healthy\
",text:\`\${a}\${n.length===1?" and is the only member":u}.\`}}function fu(e\
,t){return/^(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.t\
est(e)?\`\${t.protocol}//\${e}/#/cluster\`:void 0}var cm=Symbol.for("pv"),dm\
=0;function s(e,t,n,o,r,i){t||(t={});var l,a,u=t;if("ref"in u&&typeof e!="fu\
nction")for(a in u={},t)a=="ref"?l=t[a]:u[a]=t[a];var d={type:e,props:u,key:\
n,ref:l,__k:null,__:null,__b:0,__e:null,__c:null,constructor:cm,__v:--dm,__i\
:-1,__u:0};return(r||i)&&(d.__source=r,d.__self=i),we.vnode&&we.vnode(d),d}f\
unction tt(e){return s("div",{class:"heading",children:[s("div",{children:[e\
.above&&s("nav",{class:"crumbs","aria-label":"Breadcrumb",children:e.above.m\
ap(([t,n])=>s("a",{href:n,children:M(t)}))}),s("div",{class:"row",children:[\
s("h1",{children:M(e.title)}),e.beside]})]}),s("div",{class:"row",children:e\
.children})]})}function ce(e){let t=cs();return s("section",{class:"card",id\
:e.id,"aria-labelledby":t,children:[s("div",{class:"card-head",children:[s("\
h2",{id:t,children:e.title}),e.tools&&s("div",{class:"row",children:e.tools}\
)]}),e.children]})}function Me(e){return s("dl",{class:e.as,children:e.facts\
.map(([t,n,o])=>s("div",{children:[s("dt",{children:t}),s("dd",{class:o||voi\
d 0,children:n})]}))})}function Te({tone:e="plain",children:t}){return s("sp\
an",{class:\`chip \${e}\`,children:t})}function Zt({of:e}){let t=e.length>0?\
e:[{tone:"good",text:"OK"}];return s("span",{class:"chips",children:t.map(({\
tone:n,text:o})=>s(Te,{tone:n,children:o}))})}function Go(e){let{lag:t,delet\
ed:n=0}=e;return s(R,{children:[ve(t,S),n>0&&s("small",{children:[s("br",{})\
,"+ ",S(n)," deleted"]})]})}function jn(e){let{path:t,query:n}=oe.value;retu\
rn s("nav",{class:"tabs","aria-label":"Parts of this page",children:e.tabs.m\
ap(([o,r,i],l)=>s("a",{href:K(t,{...e.kept,tab:l===0?"":o,append:n.append}),\
"aria-current":o===e.current?"page":void 0,children:[r," ",i!==void 0&&s("sp\
an",{class:"count",children:i})]}))})}function Ve({to:e,children:t}){return \
e===!1?s("a",{class:"button",role:"link",tabIndex:0,"aria-disabled":"true",c\
hildren:t}):s("a",{class:"button",href:e,children:t})}function ie(e){let{pro\
blem:t,value:n}=e.of;return t===void 0||t.code==="no-answer"&&n!==void 0?nul\
l:s("p",{class:"notice warn",role:"status",children:[s("strong",{children:["\
Can't ",n===void 0?"show":"update"," ",e.what,"."]})," ",M(t.message,500)]})\
}function ht({at:e}){return s("time",{dateTime:e,title:e,children:Kt(Date.pa\
rse(e))})}function Bo(e){let[t,n]=te(""),o=Ze(-1/0);return dt(()=>{let r=Mat\
h.max(0,o.current+e.everyMs-Je.now()),i=Je.setTimer(r,()=>{e.text!==""&&(o.c\
urrent=Je.now()),n(e.text)});return()=>i.cancel()},[e.text]),s("p",{class:"h\
idden","aria-live":"polite",children:t})}function ye(e,t){let n=new FormData\
(e).get(t);return typeof n=="string"?n:""}var Jo=1440*60*1e3;var $i={activeM\
ax:0,startsMax:0,startsPerMs:1e3,only:"all",priorities:!1,events:null},mu={a\
ttempts:5,backoffMs:1e3,backoffMsMax:6e5,leaseMs:1e4,deadMs:14*Jo,order:"key\
",paused:!1},pu={attempts:{minimum:1,maximum:1e3},backoffMs:{minimum:0,maxim\
um:Jo},backoffMsMax:{minimum:0,maximum:Jo},leaseMs:{minimum:100,maximum:36e5\
},deadMs:{minimum:1,maximum:36500*Jo},activeMax:{minimum:0,maximum:1e6},star\
tsMax:{minimum:0,maximum:1e9},startsPerMs:{minimum:1,maximum:Jo},delayMs:{mi\
nimum:0,maximum:366*Jo},max:{minimum:0,maximum:1e3},concurrency:{minimum:0,m\
aximum:1e3},waitMs:{minimum:0,maximum:6e4},waitedMs:{minimum:0,maximum:2**32\
-1},limit:{minimum:1,maximum:1e3},items:{minimum:0,maximum:1e4}};var gu={min\
imum:100,maximum:316224e5};var Rr=Object.entries({days:864e5,h:36e5,min:6e4,\
s:1e3,ms:1}),fm=Object.entries({GiB:2**30,MiB:2**20,KiB:2**10,B:1}),Vi=[[!1,\
"off"],[!0,"on"]],hu={range:{minimum:0,maximum:31536e7},units:Rr},yu={range:\
{minimum:1e3,maximum:31536e7},units:Rr},bu={range:{minimum:2**20,maximum:2**\
50},units:fm},Fi=[{name:"retentionMs",title:"Retention by age",...yu,hasNoLi\
mit:!0},{name:"retentionBytes",title:"Retention by size",...bu,hasNoLimit:!0\
},{name:"keys",title:"Index by key",choices:Vi},{name:"compact",title:"Compa\
ction",choices:Vi},{name:"compactAfterMs",title:"Compact after",...hu},{name\
:"tombstoneMs",title:"Tombstones stay",...hu},{name:"localMs",title:"Local l\
imit by age",...yu,hasNoLimit:!0},{name:"localBytes",title:"Local limit by s\
ize",...bu,hasNoLimit:!0}];function In(e,t){let n=e.includes("Ms"),o=pu[e];r\
eturn{name:e,title:t,range:o,hasNoLimit:!n&&o.minimum===0,...n&&{units:Rr}}}\
var ji=[In("attempts","Attempts"),In("leaseMs","Lease"),In("backoffMs","Firs\
t backoff"),In("backoffMsMax","Longest backoff"),In("deadMs","Dead jobs stay\
"),In("activeMax","Most active jobs"),In("startsMax","Most starts"),In("star\
tsPerMs","Period of the starts"),{name:"order",title:"Order",choices:[["key"\
,"by key"],["none","none"]]},{name:"only",title:"Jobs of a key",choices:[["a\
ll","all"],["newest","only the newest"]]},{name:"priorities",title:"Prioriti\
es",choices:Vi}],Ii=[{name:"everyMs",title:"Every",range:gu,units:Rr}];funct\
ion qi(e,t=[]){return t.find(([,n])=>e%n===0)??["",1]}function un(e){return \
Ei(e,Rr)}function Ei(e,t){let[n,o]=qi(e,e===0?[]:t);return\`\${S(e/o)} \${e=\
==o?n.replace("days","day"):n}\`.trim()}function _u(e,t,n){let o={};for(let \
r of e){let{name:i}=r,l=n(i).trim(),a="choices"in r?r.choices.find(([d])=>St\
ring(d)===l)?.[0]:Number(l)*Number(n(\`\${i}-unit\`)||1);if(l===""||a===void\
 0||a===t[i])continue;let u="range"in r?mm(r,Number(a)):void 0;if(u!==void 0\
)return u;o[i]=typeof a=="number"?Math.round(a):a}return o}function mm(e,t){\
let{title:n,range:o,units:r,hasNoLimit:i=!1}=e;if((r!==void 0||Number.isInte\
ger(t))&&t>=o.minimum&&t<=o.maximum||t===0&&i)return;let a=\`from \${Ei(o.mi\
nimum,r)} to \${Ei(o.maximum,r)}\`;return\`\${n} must be \${i&&o.minimum>0?"\
0, or ":""}\${a}.\`}var pm={error:"bad",warning:"warn",info:"plain"};functio\
n Lr(e=!1){let t="cluster/explain";return X(t,async o=>o.json(t),{everyMs:1e\
4,isPaused:e}).value}function wu({codes:e}){let t=Lr()?.findings??[];return \
s(Nr,{findings:t.filter(({code:n})=>e.includes(n))})}function Nr({findings:e\
}){return e.length===0?null:s(ce,{id:"findings",title:"Findings",children:s(\
"ul",{class:"card-body",children:e.map(({code:t,severity:n,detail:o,action:r\
})=>s("li",{children:[s(Te,{tone:pm[n],children:t})," ",M(o),s("span",{class\
:"sub",children:M(r)})]}))})})}function vu(e){return e?.findings.filter(({co\
de:t})=>/^(bucket|backup|local)-/.test(t))??[]}function xu(){let[e,t]=te(!1)\
,n=Lr(e),o=vu(n),r=n!==void 0&&!n.bucket&&o.length===0;return dt(()=>t(r),[r\
]),s(Nr,{findings:o})}function ku({of:e}){if(e?.bucket===void 0)return null;\
let{address:t,backupLagMs:n,pendingBytes:o,verifiedAt:r}=e.bucket,i=vu(e).fi\
nd(({severity:d})=>d!=="info"),l=e.findings.some(({code:d})=>d==="backup-beh\
ind"),a=n===0?"up to date":\`\${ft(n??0)} behind\`,u=i?s(Te,{tone:i.severity\
==="error"?"bad":"warn",children:i.code}):e.source==="leader"&&s(Te,{tone:"g\
ood",children:"OK"});return s(ce,{id:"bucket",title:"Bucket",tools:u,childre\
n:s("div",{class:"card-body",children:s(Me,{as:"list",facts:[["Address",s("c\
ode",{children:M(t)})],["Backup",n===null?"the leader reports none":a,l&&"wa\
rn"],["Segments to upload",ve(o,Be)],["Last found whole",r?Kt(Date.parse(r))\
:"not yet"]]})})})}function Su(e,t){if(t.every(({localOffset:a})=>a===void 0\
))return[];let{localMs:n=0,localBytes:o=0,localOffset:r}=e,i=Be(se(t,a=>a.lo\
calBytesUsed??a.bytes)),l=t.length===1?\`, from offset \${ve(r,S)}\`:"";retu\
rn[["Local limit by age",n===0?"no limit":un(n)],["Local limit by size",o===\
0?"no limit":Be(o)],["On the disks",\`\${i} of \${Be(se(t,({bytes:a})=>a))}\$\
{l}\`]]}var gm="uplot",hm="u-hz",ym="u-vt",bm="u-title",_m="u-wrap",wm="u-un\
der",vm="u-over",xm="u-axis",fo="u-off",km="u-select",Sm="u-cursor-x",Cm="u-\
cursor-y",Pm="u-cursor-pt",Mm="u-legend",Tm="u-live",Rm="u-inline",Lm="u-ser\
ies",Nm="u-marker",Cu="u-label",Om="u-value",Dr="width",Ar="height";var Pu="\
bottom",Qo="left",Hi="right",sl="#000",Mu=sl+"0",zi="mousemove",Tu="mousedow\
n",Wi="mouseup",Ru="mouseenter",Lu="mouseleave",Nu="dblclick",Dm="resize",Am\
="scroll",Ou="change",ks="dppxchange",il="--",tr=typeof window<"u",Ui=tr?doc\
ument:null,Ko=tr?window:null,$m=tr?navigator:null,xe,_s;function Ki(){let e=\
devicePixelRatio;xe!=e&&(xe=e,_s&&Zi(Ou,_s,Ki),_s=matchMedia(\`(min-resoluti\
on: \${xe-.001}dppx) and (max-resolution: \${xe+.001}dppx)\`),mo(Ou,_s,Ki),K\
o.dispatchEvent(new CustomEvent(ks)))}function jt(e,t){if(t!=null){let n=e.c\
lassList;!n.contains(t)&&n.add(t)}}function Yi(e,t){let n=e.classList;n.cont\
ains(t)&&n.remove(t)}function Ee(e,t,n){e.style[t]=n+"px"}function cn(e,t,n,\
o){let r=Ui.createElement(e);return t!=null&&jt(r,t),n?.insertBefore(r,o),r}\
function Xt(e,t){return cn("div",e,t)}var Du=new WeakMap;function vn(e,t,n,o\
,r){let i="translate("+t+"px,"+n+"px)",l=Du.get(e);i!=l&&(e.style.transform=\
i,Du.set(e,i),t<0||n<0||t>o||n>r?jt(e,fo):Yi(e,fo))}var Au=new WeakMap;funct\
ion $u(e,t,n){let o=t+n,r=Au.get(e);o!=r&&(Au.set(e,o),e.style.background=t,\
e.style.borderColor=n)}var Vu=new WeakMap;function Eu(e,t,n,o){let r=t+""+n,\
i=Vu.get(e);r!=i&&(Vu.set(e,r),e.style.height=n+"px",e.style.width=t+"px",e.\
style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var ll={pass\
ive:!0},Vm={...ll,capture:!0};function mo(e,t,n,o){t.addEventListener(e,n,o?\
Vm:ll)}function Zi(e,t,n,o){t.removeEventListener(e,n,ll)}tr&&Ki();function \
dn(e,t,n,o){let r;n=n||0,o=o||t.length-1;let i=o<=2147483647;for(;o-n>1;)r=i\
?n+o>>1:It((n+o)/2),t[r]<e?n=r:o=r;return e-t[n]<=t[o]-e?n:o}function dc(e){\
return(n,o,r)=>{let i=-1,l=-1;for(let a=o;a<=r;a++)if(e(n[a])){i=a;break}for\
(let a=r;a>=o;a--)if(e(n[a])){l=a;break}return[i,l]}}var fc=e=>e!=null,mc=e=\
>e!=null&&e>0,Ps=dc(fc),Em=dc(mc);function Fm(e,t,n,o=0,r=!1){let i=r?Em:Ps,\
l=r?mc:fc;[t,n]=i(e,t,n);let a=e[t],u=e[t];if(t>-1)if(o==1)a=e[t],u=e[n];els\
e if(o==-1)a=e[n],u=e[t];else for(let d=t;d<=n;d++){let m=e[d];l(m)&&(m<a?a=\
m:m>u&&(u=m))}return[a??Re,u??-Re]}function Ms(e,t,n,o){let r=Iu(e),i=Iu(t);\
e==t&&(r==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?Ln:pc,a=r==1?It:en,u=i==1?\
en:It,d=a(l(ot(e))),m=u(l(ot(t))),h=Yo(n,d),b=Yo(n,m);return n==10&&(d<0&&(h\
=Le(h,-d)),m<0&&(b=Le(b,-m))),o||n==2?(e=h*r,t=b*i):(e=bc(e,h),t=Ts(t,b)),[e\
,t]}function al(e,t,n,o){let r=Ms(e,t,n,o);return e==0&&(r[0]=0),t==0&&(r[1]\
=0),r}var ul=.1,Fu={mode:3,pad:ul},Vr={pad:0,soft:null,mode:0},jm={min:Vr,ma\
x:Vr};function Ss(e,t,n,o){return Rs(n)?ju(e,t,n):(Vr.pad=n,Vr.soft=o?0:null\
,Vr.mode=o?3:0,ju(e,t,jm))}function be(e,t){return e??t}function Im(e,t,n){f\
or(t=be(t,0),n=be(n,e.length-1);t<=n;){if(e[t]!=null)return!0;t++}return!1}f\
unction ju(e,t,n){let o=n.min,r=n.max,i=be(o.pad,0),l=be(r.pad,0),a=be(o.har\
d,-Re),u=be(r.hard,Re),d=be(o.soft,Re),m=be(r.soft,-Re),h=be(o.mode,0),b=be(\
r.mode,0),y=t-e,v=Ln(y),P=Ct(ot(e),ot(t)),L=Ln(P),D=ot(L-v);(y<1e-24||D>10)&\
&(y=0,(e==0||t==0)&&(y=1e-24,h==2&&d!=Re&&(i=0),b==2&&m!=-Re&&(l=0)));let x=\
y||P||1e3,A=Ln(x),C=Yo(10,It(A)),Q=x*(y==0?e==0?.1:1:i),F=Le(bc(e-Q,C/10),24\
),ne=e>=d&&(h==1||h==3&&F<=d||h==2&&F>=d)?d:Re,B=Ct(a,F<ne&&e>=ne?ne:fn(ne,F\
)),le=x*(y==0?t==0?.1:1:l),G=Le(Ts(t+le,C/10),24),O=t<=m&&(b==1||b==3&&G>=m|\
|b==2&&G<=m)?m:-Re,J=fn(u,G>O&&t<=O?O:Ct(O,G));return B==J&&B==0&&(J=100),[B\
,J]}var qm=new Intl.NumberFormat(tr?$m.language:"en-US"),cl=e=>qm.format(e),\
qt=Math,xs=qt.PI,ot=qt.abs,It=qt.floor,nt=qt.round,en=qt.ceil,fn=qt.min,Ct=q\
t.max,Yo=qt.pow,Iu=qt.sign,Ln=qt.log10,pc=qt.log2,Hm=(e,t=1)=>qt.sinh(e)*t,G\
i=(e,t=1)=>qt.asinh(e/t),Re=1/0;function qu(e){return(Ln((e^e>>31)-(e>>31))|\
0)+1}function Xi(e,t,n){return fn(Ct(e,t),n)}function gc(e){return typeof e=\
="function"}function fe(e){return gc(e)?e:()=>e}var zm=()=>{},hc=e=>e,yc=(e,\
t)=>t,Wm=e=>null,Hu=e=>!0,zu=(e,t)=>e==t,Gm=/\\.\\d*?(?=9{6,}|0{6,})/gm,po=e\
=>{if(wc(e)||Hn.has(e))return e;let t=\`\${e}\`,n=t.match(Gm);if(n==null)ret\
urn e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[r,i]=t.split("e");retu\
rn+\`\${po(r)}e\${i}\`}return Le(e,o)};function uo(e,t){return po(Le(po(e/t)\
)*t)}function Ts(e,t){return po(en(po(e/t))*t)}function bc(e,t){return po(It\
(po(e/t))*t)}function Le(e,t=0){if(wc(e))return e;let n=10**t,o=e*n*(1+Numbe\
r.EPSILON);return nt(o)/n}var Hn=new Map;function _c(e){return((""+e).split(\
".")[1]||"").length}function Fr(e,t,n,o){let r=[],i=o.map(_c);for(let l=t;l<\
n;l++){let a=ot(l),u=Le(Yo(e,l),a);for(let d=0;d<o.length;d++){let m=e==10?+\
\`\${o[d]}e\${l}\`:o[d]*u,h=(l>=0?0:a)+(l>=i[d]?0:i[d]),b=e==10?m:Le(m,h);r.\
push(b),Hn.set(b,h)}}return r}var Er={},dl=[],Zo=[null,null],qn=Array.isArra\
y,wc=Number.isInteger,Bm=e=>e===void 0;function Wu(e){return typeof e=="stri\
ng"}function Rs(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Ob\
ject}return t}function Jm(e){return e!=null&&typeof e=="object"}var Qm=Objec\
t.getPrototypeOf(Uint8Array),vc="__proto__";function Xo(e,t=Rs){let n;if(qn(\
e)){let o=e.find(r=>r!=null);if(qn(o)||t(o)){n=Array(e.length);for(let r=0;r\
<e.length;r++)n[r]=Xo(e[r],t)}else n=e.slice()}else if(e instanceof Qm)n=e.s\
lice();else if(t(e)){n={};for(let o in e)o!=vc&&(n[o]=Xo(e[o],t))}else n=e;r\
eturn n}function Ue(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n\
];for(let r in o)r!=vc&&(Rs(e[r])?Ue(e[r],Xo(o[r])):e[r]=Xo(o[r]))}return e}\
var Um=0,Km=1,Ym=2;function Zm(e,t,n){for(let o=0,r,i=-1;o<t.length;o++){let\
 l=t[o];if(l>i){for(r=l-1;r>=0&&e[r]==null;)e[r--]=null;for(r=l+1;r<n&&e[r]=\
=null;)e[i=r++]=null}}}function Xm(e,t){if(np(e)){let l=e[0].slice();for(let\
 a=1;a<e.length;a++)l.push(...e[a].slice(1));return op(l[0])||(l=tp(l)),l}le\
t n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],d=u.length;for(let m=0\
;m<d;m++)n.add(u[m])}let o=[Array.from(n).sort((l,a)=>l-a)],r=o[0].length,i=\
new Map;for(let l=0;l<r;l++)i.set(o[0][l],l);for(let l=0;l<e.length;l++){let\
 a=e[l],u=a[0];for(let d=1;d<a.length;d++){let m=a[d],h=Array(r).fill(void 0\
),b=t?t[l][d]:Km,y=[];for(let v=0;v<m.length;v++){let P=m[v],L=i.get(u[v]);P\
===null?b!=Um&&(h[L]=P,b==Ym&&y.push(L)):h[L]=P}Zm(h,y,r),o.push(h)}}return \
o}var ep=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrota\
sk;function tp(e){let t=e[0],n=t.length,o=Array(n);for(let i=0;i<o.length;i+\
+)o[i]=i;o.sort((i,l)=>t[i]-t[l]);let r=[];for(let i=0;i<e.length;i++){let l\
=e[i],a=Array(n);for(let u=0;u<n;u++)a[u]=l[o[u]];r.push(a)}return r}functio\
n np(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let r=e[o][0];i\
f(r.length!=n)return!1;if(r!=t){for(let i=0;i<n;i++)if(r[i]!=t[i])return!1}}\
return!0}function op(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,r=n-1;\
for(;o<=r&&e[o]==null;)o++;for(;r>=o&&e[r]==null;)r--;if(r<=o)return!0;let i\
=Ct(1,It((r-o+1)/t));for(let l=e[o],a=o+i;a<=r;a+=i){let u=e[a];if(u!=null){\
if(u<=l)return!1;l=u}}return!0}var xc=["January","February","March","April",\
"May","June","July","August","September","October","November","December"],kc\
=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];fu\
nction Sc(e){return e.slice(0,3)}var rp=kc.map(Sc),sp=xc.map(Sc),ip={MMMM:xc\
,MMM:sp,WWWW:kc,WWW:rp};function Or(e){return(e<10?"0":"")+e}function lp(e){\
return(e<10?"00":e<100?"0":"")+e}var ap={YYYY:e=>e.getFullYear(),YY:e=>(e.ge\
tFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e\
.getMonth()],MM:e=>Or(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Or(e.getDate\
()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDa\
y()],HH:e=>Or(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();retur\
n t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=\
12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Or(e.getMinutes()),m:e=>e.g\
etMinutes(),ss:e=>Or(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>lp(e.getMill\
iseconds())};function fl(e,t){t=t||ip;let n=[],o=/\\{([a-z]+)\\}|[^{]+/gi,r;\
for(;r=o.exec(e);)n.push(r[0][0]=="{"?ap[r[1]]:r[0]);return i=>{let l="";for\
(let a=0;a<n.length;a++)l+=typeof n[a]=="string"?n[a]:n[a](i,t);return l}}va\
r up=new Intl.DateTimeFormat().resolvedOptions().timeZone;function cp(e,t){l\
et n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):\
t==up?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseco\
nds(e.getMilliseconds())),n}var Cc=e=>e%1==0,Cs=[1,2,2.5,5],dp=Fr(10,-32,0,C\
s),Pc=Fr(10,0,32,Cs),fp=Pc.filter(Cc),co=dp.concat(Pc),ml=\`
\`,Mc="{YYYY}",Gu=ml+Mc,Tc="{M}/{D}",$r=ml+Tc,ws=$r+"/{YY}",Rc="{aa}",mp="{h\
}:{mm}",Uo=mp+Rc,Bu=ml+Uo,Ju=":{ss}",Se=null;function Lc(e){let t=e*1e3,n=t*\
60,o=n*60,r=o*24,i=r*30,l=r*365,u=(e==1?Fr(10,0,3,Cs).filter(Cc):Fr(10,-3,0,\
Cs)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8\
,o*12,r,r*2,r*3,r*4,r*5,r*6,r*7,r*8,r*9,r*10,r*15,i,i*2,i*3,i*4,i*6,l,l*2,l*\
5,l*10,l*25,l*50,l*100]),d=[[l,Mc,Se,Se,Se,Se,Se,Se,1],[r*28,"{MMM}",Gu,Se,S\
e,Se,Se,Se,1],[r,Tc,Gu,Se,Se,Se,Se,Se,1],[o,"{h}"+Rc,ws,Se,$r,Se,Se,Se,1],[n\
,Uo,ws,Se,$r,Se,Se,Se,1],[t,Ju,ws+" "+Uo,Se,$r+" "+Uo,Se,Bu,Se,1],[e,Ju+".{f\
ff}",ws+" "+Uo,Se,$r+" "+Uo,Se,Bu,Se,1]];function m(h){return(b,y,v,P,L,D)=>\
{let x=[],A=L>=l,C=L>=i&&L<l,Q=h(v),F=Le(Q*e,3),ne=Bi(Q.getFullYear(),A?0:Q.\
getMonth(),C||A?1:Q.getDate()),B=Le(ne*e,3);if(C||A){let le=C?L/i:0,G=A?L/l:\
0,O=F==B?F:Le(Bi(ne.getFullYear()+G,ne.getMonth()+le,1)*e,3),J=new Date(nt(O\
/e)),V=J.getFullYear(),Y=J.getMonth();for(let W=0;O<=P;W++){let me=Bi(V+G*W,\
Y+le*W,1),z=me-h(Le(me*e,3));O=Le((+me+z)*e,3),O<=P&&x.push(O)}}else{let le=\
L>=r?r:L,G=It(v)-It(F),O=B+G+Ts(F-B,le);x.push(O);let J=h(O),V=J.getHours()+\
J.getMinutes()/n+J.getSeconds()/o,Y=L/o,W=b.axes[y]._space,me=D/W;for(;O=Le(\
O+L,e==1?0:3),!(O>P);)if(Y>1){let z=It(Le(V+Y,6))%24,pe=h(O).getHours()-z;pe\
>1&&(pe=-1),O-=pe*o,V=(V+Y)%24;let Ce=x[x.length-1];Le((O-Ce)/L,3)*me>=.7&&x\
.push(O)}else x.push(O)}return x}}return[u,d,m]}var[pp,gp,hp]=Lc(1),[yp,bp,_\
p]=Lc(.001);Fr(2,-53,53,[1]);function Qu(e,t){return e.map(n=>n.map((o,r)=>r\
==0||r==8||o==null?o:t(r==1||n[8]==0?o:n[1]+o)))}function Uu(e,t){return(n,o\
,r,i,l)=>{let a=t.find(v=>l>=v[0])||t[t.length-1],u,d,m,h,b,y;return o.map(v\
=>{let P=e(v),L=P.getFullYear(),D=P.getMonth(),x=P.getDate(),A=P.getHours(),\
C=P.getMinutes(),Q=P.getSeconds(),F=L!=u&&a[2]||D!=d&&a[3]||x!=m&&a[4]||A!=h\
&&a[5]||C!=b&&a[6]||Q!=y&&a[7]||a[1];return u=L,d=D,m=x,h=A,b=C,y=Q,F(P)})}}\
function wp(e,t){let n=fl(t);return(o,r,i,l,a)=>r.map(u=>n(e(u)))}function B\
i(e,t,n){return new Date(e,t,n)}function Ku(e,t){return t(e)}var vp="{YYYY}-\
{MM}-{DD} {h}:{mm}{aa}";function Yu(e,t){return(n,o,r,i)=>i==null?il:t(e(o))\
}function xp(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.wi\
dth?n.points.stroke(e,t):null}function kp(e,t){return e.series[t].fill(e,t)}\
var Sp={show:!0,live:!0,isolate:!1,mount:zm,markers:{show:!0,width:2,stroke:\
xp,fill:kp,dash:"solid"},idx:null,idxs:null,values:[]};function Cp(e,t){let \
n=e.cursor.points,o=Xt(),r=n.size(e,t);Ee(o,Dr,r),Ee(o,Ar,r);let i=r/-2;Ee(o\
,"marginLeft",i),Ee(o,"marginTop",i);let l=n.width(e,t,r);return l&&Ee(o,"bo\
rderWidth",l),o}function Pp(e,t){let n=e.series[t].points;return n._fill||n.\
_stroke}function Mp(e,t){let n=e.series[t].points;return n._stroke||n._fill}\
function Tp(e,t){return e.series[t].points.size}var Ji=[0,0];function Rp(e,t\
,n){return Ji[0]=t,Ji[1]=n,Ji}function vs(e,t,n,o=!0){return r=>{r.button==0\
&&(!o||r.target==t)&&n(r)}}function Qi(e,t,n,o=!0){return r=>{(!o||r.target=\
=t)&&n(r)}}var Lp={show:!0,x:!0,y:!0,lock:!1,move:Rp,points:{one:!1,show:Cp,\
size:Tp,width:0,stroke:Mp,fill:Pp},bind:{mousedown:vs,mouseup:vs,click:vs,db\
lclick:vs,mousemove:Qi,mouseleave:Qi,mouseenter:Qi},drag:{setScale:!0,x:!0,y\
:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropaga\
tion()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,r)=>o-r,prox:-1,bias:0},hover:{ski\
p:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:nul\
l,event:null},Nc={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},pl=Ue({},Nc,{fi\
lter:yc}),Oc=Ue({},pl,{size:10}),Dc=Ue({},Nc,{show:!1}),gl='12px system-ui, \
-apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", san\
s-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Col\
or Emoji"',Ac="bold "+gl,$c=1.5,Zu={show:!0,scale:"x",stroke:sl,space:50,gap\
:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ac,side:2,grid:pl,tic\
ks:Oc,border:Dc,font:gl,lineGap:$c,rotate:0},Np="Value",Op="Time",Xu={show:!\
0,scale:"x",auto:!1,sorted:1,min:Re,max:-Re,idxs:[]};function Dp(e,t,n,o,r){\
return t.map(i=>i==null?"":cl(i))}function Ap(e,t,n,o,r,i,l){let a=[],u=Hn.g\
et(r)||0;n=l?n:Le(Ts(n,r),u);for(let d=n;d<=o;d=Le(d+r,u))a.push(Object.is(d\
,-0)?0:d);return a}function el(e,t,n,o,r,i,l){let a=[],u=e.scales[e.axes[t].\
scale].log,d=u==10?Ln:pc,m=It(d(n));r=Yo(u,m),u==10&&(r=co[dn(r,co)]);let h=\
n,b=r*u;u==10&&(b=co[dn(b,co)]);do a.push(h),h=h+r,u==10&&!Hn.has(h)&&(h=Le(\
h,Hn.get(r))),h>=b&&(r=h,b=r*u,u==10&&(b=co[dn(b,co)]));while(h<=o);return a\
}function $p(e,t,n,o,r,i,l){let u=e.scales[e.axes[t].scale].asinh,d=o>u?el(e\
,t,Ct(u,n),o,r):[u],m=o>=0&&n<=0?[0]:[];return(n<-u?el(e,t,Ct(u,-o),-n,r):[u\
]).reverse().map(b=>-b).concat(m,d)}var Vc=/./,Vp=/[12357]/,Ep=/[125]/,ec=/1\
/,tl=(e,t,n,o)=>e.map((r,i)=>t==4&&r==0||i%o==0&&n.test(r.toExponential()[r<\
0?1:0])?r:null);function Fp(e,t,n,o,r){let i=e.axes[n],l=i.scale,a=e.scales[\
l],u=e.valToPos,d=i._space,m=u(10,l),h=u(9,l)-m>=d?Vc:u(7,l)-m>=d?Vp:u(5,l)-\
m>=d?Ep:ec;if(h==ec){let b=ot(u(1,l)-m);if(b<d)return tl(t.slice().reverse()\
,a.distr,h,en(d/b)).reverse()}return tl(t,a.distr,h,1)}function jp(e,t,n,o,r\
){let i=e.axes[n],l=i.scale,a=i._space,u=e.valToPos,d=ot(u(1,l)-u(2,l));retu\
rn d<a?tl(t.slice().reverse(),3,Vc,en(a/d)).reverse():t}function Ip(e,t,n,o)\
{return o==null?il:t==null?"":cl(t)}var tc={show:!0,scale:"y",stroke:sl,spac\
e:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ac,side:3,gri\
d:pl,ticks:Oc,border:Dc,font:gl,lineGap:$c,rotate:0};function qp(e,t){let n=\
3+(e||1)*2;return Le(n*t,3)}function Hp(e,t){let{scale:n,idxs:o}=e.series[0]\
,r=e._data[0],i=e.valToPos(r[o[0]],n,!0),l=e.valToPos(r[o[1]],n,!0),a=ot(l-i\
),u=e.series[t],d=a/(u.points.space*xe);return o[1]-o[0]<=d}var nc={scale:nu\
ll,auto:!0,sorted:0,min:Re,max:-Re},Ec=(e,t,n,o,r)=>r,oc={show:!0,auto:!0,so\
rted:0,gaps:Ec,alpha:1,facets:[Ue({},nc,{scale:"x"}),Ue({},nc,{scale:"y"})]}\
,rc={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Ec,alpha:1,points:{\
show:Hp,filter:null},values:null,min:Re,max:-Re,idxs:[],path:null,clip:null}\
;function zp(e,t,n,o,r){return n/10}var Fc={time:!0,auto:!0,distr:1,log:10,a\
sinh:1,min:null,max:null,dir:1,ori:0},Wp=Ue({},Fc,{time:!1,ori:1}),sc={};fun\
ction jc(e,t){let n=sc[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o\
)},unsub(o){n.plots=n.plots.filter(r=>r!=o)},pub(o,r,i,l,a,u,d){for(let m=0;\
m<n.plots.length;m++)n.plots[m]!=r&&n.plots[m].pub(o,r,i,l,a,u,d)}},e!=null&\
&(sc[e]=n)),n}var er=1,nl=2;function go(e,t,n){let o=e.mode,r=e.series[t],i=\
o==2?e._data[t]:e._data,l=e.scales,a=e.bbox,u=i[0],d=o==2?i[1]:i[t],m=o==2?l\
[r.facets[0].scale]:l[e.series[0].scale],h=o==2?l[r.facets[1].scale]:l[r.sca\
le],b=a.left,y=a.top,v=a.width,P=a.height,L=e.valToPosH,D=e.valToPosV;return\
 m.ori==0?n(r,u,d,m,h,L,D,b,y,v,P,Ns,nr,Ds,qc,zc):n(r,u,d,m,h,D,L,y,b,P,v,Os\
,or,bl,Hc,Wc)}function hl(e,t){let n=0,o=0,r=be(e.bands,dl);for(let i=0;i<r.\
length;i++){let l=r[i];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?o|=1\
:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Gp(e,t,n,o,r){let i=e.mode\
,l=e.series[t],a=i==2?l.facets[1].scale:l.scale,u=e.scales[a];return r==-1?u\
.min:r==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Nn(e,t,n,o,r,i){r\
eturn go(e,t,(l,a,u,d,m,h,b,y,v,P,L)=>{let D=l.pxRound,x=d.dir*(d.ori==0?1:-\
1),A=d.ori==0?nr:or,C,Q;x==1?(C=n,Q=o):(C=o,Q=n);let F=D(h(a[C],d,P,y)),ne=D\
(b(u[C],m,L,v)),B=D(h(a[Q],d,P,y)),le=D(b(i==1?m.max:m.min,m,L,v)),G=new Pat\
h2D(r);return A(G,B,le),A(G,F,le),A(G,F,ne),G})}function Ls(e,t,n,o,r,i){let\
 l=null;if(e.length>0){l=new Path2D;let a=t==0?Ds:bl,u=n;for(let h=0;h<e.len\
gth;h++){let b=e[h];if(b[1]>b[0]){let y=b[0]-u;y>0&&a(l,u,o,y,o+i),u=b[1]}}l\
et d=n+r-u,m=10;d>0&&a(l,u,o-m/2,d,o+i+m)}return l}function Bp(e,t,n){let o=\
e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}function yl(e,t,n,o,r,i,l){let\
 a=[],u=e.length;for(let d=r==1?n:o;d>=n&&d<=o;d+=r)if(t[d]===null){let h=d,\
b=d;if(r==1)for(;++d<=o&&t[d]===null;)b=d;else for(;--d>=n&&t[d]===null;)b=d\
;let y=i(e[h]),v=b==h?y:i(e[b]),P=h-r;y=l<=0&&P>=0&&P<u?i(e[P]):y;let D=b+r;\
v=l>=0&&D>=0&&D<u?i(e[D]):v,v>=y&&a.push([y,v])}return a}function ic(e){retu\
rn e==0?hc:e==1?nt:t=>uo(t,e)}function Ic(e){let t=e==0?Ns:Os,n=e==0?(r,i,l,\
a,u,d)=>{r.arcTo(i,l,a,u,d)}:(r,i,l,a,u,d)=>{r.arcTo(l,i,u,a,d)},o=e==0?(r,i\
,l,a,u)=>{r.rect(i,l,a,u)}:(r,i,l,a,u)=>{r.rect(l,i,u,a)};return(r,i,l,a,u,d\
=0,m=0)=>{d==0&&m==0?o(r,i,l,a,u):(d=fn(d,a/2,u/2),m=fn(m,a/2,u/2),t(r,i+d,l\
),n(r,i+a,l,i+a,l+u,d),n(r,i+a,l+u,i,l+u,m),n(r,i,l+u,i,l,m),n(r,i,l,i+a,l,d\
),r.closePath())}}var Ns=(e,t,n)=>{e.moveTo(t,n)},Os=(e,t,n)=>{e.moveTo(n,t)\
},nr=(e,t,n)=>{e.lineTo(t,n)},or=(e,t,n)=>{e.lineTo(n,t)},Ds=Ic(0),bl=Ic(1),\
qc=(e,t,n,o,r,i)=>{e.arc(t,n,o,r,i)},Hc=(e,t,n,o,r,i)=>{e.arc(n,t,o,r,i)},zc\
=(e,t,n,o,r,i,l)=>{e.bezierCurveTo(t,n,o,r,i,l)},Wc=(e,t,n,o,r,i,l)=>{e.bezi\
erCurveTo(n,t,r,o,l,i)};function Gc(e){return(t,n,o,r,i)=>go(t,n,(l,a,u,d,m,\
h,b,y,v,P,L)=>{let{pxRound:D,points:x}=l,A,C;d.ori==0?(A=Ns,C=qc):(A=Os,C=Hc\
);let Q=Le(x.width*xe,3),F=(x.size-x.width)/2*xe,ne=Le(F*2,3),B=new Path2D,l\
e=new Path2D,{left:G,top:O,width:J,height:V}=t.bbox;Ds(le,G-ne,O-ne,J+ne*2,V\
+ne*2);let Y=W=>{if(u[W]!=null){let me=D(h(a[W],d,P,y)),z=D(b(u[W],m,L,v));A\
(B,me+F,z),C(B,me,z,F,0,xs*2)}};if(i)i.forEach(Y);else for(let W=o;W<=r;W++)\
Y(W);return{stroke:Q>0?B:null,fill:B,clip:le,flags:er|nl}})}function Bc(e){r\
eturn(t,n,o,r,i,l)=>{o!=r&&(i!=o&&l!=o&&e(t,n,o),i!=r&&l!=r&&e(t,n,r),e(t,n,\
l))}}var Jp=Bc(nr),Qp=Bc(or);function Jc(e){let t=be(e?.alignGaps,0);return(\
n,o,r,i)=>go(n,o,(l,a,u,d,m,h,b,y,v,P,L)=>{[r,i]=Ps(u,r,i);let D=l.pxRound,x\
=V=>D(h(V,d,P,y)),A=V=>D(b(V,m,L,v)),C,Q;d.ori==0?(C=nr,Q=Jp):(C=or,Q=Qp);le\
t F=d.dir*(d.ori==0?1:-1),ne={stroke:new Path2D,fill:null,clip:null,band:nul\
l,gaps:null,flags:er},B=ne.stroke,le=!1;if(i-r>=P*4){let V=q=>n.posToVal(q,d\
.key,!0),Y=null,W=null,me,z,Mt,Fe=x(a[F==1?r:i]),pe=x(a[r]),Ce=x(a[i]),ue=V(\
F==1?pe+1:Ce-1);for(let q=F==1?r:i;q>=r&&q<=i;q+=F){let Ke=a[q],je=(F==1?Ke<\
ue:Ke>ue)?Fe:x(Ke),ke=u[q];je==Fe?ke!=null?(z=ke,Y==null?(C(B,je,A(z)),me=Y=\
W=z):z<Y?Y=z:z>W&&(W=z)):ke===null&&(le=!0):(Y!=null&&Q(B,Fe,A(Y),A(W),A(me)\
,A(z)),ke!=null?(z=ke,C(B,je,A(z)),Y=W=me=z):(Y=W=null,ke===null&&(le=!0)),F\
e=je,ue=V(Fe+F))}Y!=null&&Y!=W&&Mt!=Fe&&Q(B,Fe,A(Y),A(W),A(me),A(z))}else fo\
r(let V=F==1?r:i;V>=r&&V<=i;V+=F){let Y=u[V];Y===null?le=!0:Y!=null&&C(B,x(a\
[V]),A(Y))}let[O,J]=hl(n,o);if(l.fill!=null||O!=0){let V=ne.fill=new Path2D(\
B),Y=l.fillTo(n,o,l.min,l.max,O),W=A(Y),me=x(a[r]),z=x(a[i]);F==-1&&([z,me]=\
[me,z]),C(V,z,W),C(V,me,W)}if(!l.spanGaps){let V=[];le&&V.push(...yl(a,u,r,i\
,F,x,t)),ne.gaps=V=l.gaps(n,o,r,i,V),ne.clip=Ls(V,d.ori,y,v,P,L)}return J!=0\
&&(ne.band=J==2?[Nn(n,o,r,i,B,-1),Nn(n,o,r,i,B,1)]:Nn(n,o,r,i,B,J)),ne})}fun\
ction Up(e){let t=be(e.align,1),n=be(e.ascDesc,!1),o=be(e.alignGaps,0),r=be(\
e.extend,!1);return(i,l,a,u)=>go(i,l,(d,m,h,b,y,v,P,L,D,x,A)=>{[a,u]=Ps(h,a,\
u);let C=d.pxRound,{left:Q,width:F}=i.bbox,ne=pe=>C(v(pe,b,x,L)),B=pe=>C(P(p\
e,y,A,D)),le=b.ori==0?nr:or,G={stroke:new Path2D,fill:null,clip:null,band:nu\
ll,gaps:null,flags:er},O=G.stroke,J=b.dir*(b.ori==0?1:-1),V=B(h[J==1?a:u]),Y\
=ne(m[J==1?a:u]),W=Y,me=Y;r&&t==-1&&(me=Q,le(O,me,V)),le(O,Y,V);for(let pe=J\
==1?a:u;pe>=a&&pe<=u;pe+=J){let Ce=h[pe];if(Ce==null)continue;let ue=ne(m[pe\
]),q=B(Ce);t==1?le(O,ue,V):le(O,W,q),le(O,ue,q),V=q,W=ue}let z=W;r&&t==1&&(z\
=Q+F,le(O,z,V));let[Mt,Fe]=hl(i,l);if(d.fill!=null||Mt!=0){let pe=G.fill=new\
 Path2D(O),Ce=d.fillTo(i,l,d.min,d.max,Mt),ue=B(Ce);le(pe,z,ue),le(pe,me,ue)\
}if(!d.spanGaps){let pe=[];pe.push(...yl(m,h,a,u,J,ne,o));let Ce=d.width*xe/\
2,ue=n||t==1?Ce:-Ce,q=n||t==-1?-Ce:Ce;pe.forEach(Ke=>{Ke[0]+=ue,Ke[1]+=q}),G\
.gaps=pe=d.gaps(i,l,a,u,pe),G.clip=Ls(pe,b.ori,L,D,x,A)}return Fe!=0&&(G.ban\
d=Fe==2?[Nn(i,l,a,u,O,-1),Nn(i,l,a,u,O,1)]:Nn(i,l,a,u,O,Fe)),G})}function lc\
(e,t,n,o,r,i,l=Re){if(e.length>1){let a=null;for(let u=0,d=1/0;u<e.length;u+\
+)if(t[u]!==void 0){if(a!=null){let m=ot(e[u]-e[a]);m<d&&(d=m,l=ot(n(e[u],o,\
r,i)-n(e[a],o,r,i)))}a=u}}return l}function Kp(e){e=e||Er;let t=be(e.size,[.\
6,Re,1]),n=e.align||0,o=e.gap||0,r=e.radius;r=r==null?[0,0]:typeof r=="numbe\
r"?[r,0]:r;let i=fe(r),l=1-t[0],a=be(t[1],Re),u=be(t[2],1),d=be(e.disp,Er),m\
=be(e.each,y=>{}),{fill:h,stroke:b}=d;return(y,v,P,L)=>go(y,v,(D,x,A,C,Q,F,n\
e,B,le,G,O)=>{let J=D.pxRound,V=n,Y=o*xe,W=a*xe,me=u*xe,z,Mt;C.ori==0?[z,Mt]\
=i(y,v):[Mt,z]=i(y,v);let Fe=C.dir*(C.ori==0?1:-1),pe=C.ori==0?Ds:bl,Ce=C.or\
i==0?m:(j,Ne,Ye,So,Jn,pn,Qn)=>{m(j,Ne,Ye,Jn,So,Qn,pn)},ue=be(y.bands,dl).fin\
d(j=>j.series[0]==v),q=ue!=null?ue.dir:0,Ke=D.fillTo(y,v,D.min,D.max,q),_t=J\
(ne(Ke,Q,O,le)),je,ke,tn,Dt=G,qe=J(D.width*xe),mn=!1,Sn=null,zt=null,On=null\
,vo=null;h!=null&&(qe==0||b!=null)&&(mn=!0,Sn=h.values(y,v,P,L),zt=new Map,n\
ew Set(Sn).forEach(j=>{j!=null&&zt.set(j,new Path2D)}),qe>0&&(On=b.values(y,\
v,P,L),vo=new Map,new Set(On).forEach(j=>{j!=null&&vo.set(j,new Path2D)})));\
let{x0:xo,size:cr}=d;if(xo!=null&&cr!=null){V=1,x=xo.values(y,v,P,L),xo.unit\
==2&&(x=x.map(Ye=>y.posToVal(B+Ye*G,C.key,!0)));let j=cr.values(y,v,P,L);cr.\
unit==2?ke=j[0]*G:ke=F(j[0],C,G,B)-F(0,C,G,B),Dt=lc(x,A,F,C,G,B,Dt),tn=Dt-ke\
+Y}else Dt=lc(x,A,F,C,G,B,Dt),tn=Dt*l+Y,ke=Dt-tn;tn<1&&(tn=0),qe>=ke/2&&(qe=\
0),tn<5&&(J=hc);let Wr=tn>0,Gn=Dt-tn-(Wr?qe:0);ke=J(Xi(Gn,me,W)),je=(V==0?ke\
/2:V==Fe?0:ke)-V*Fe*((V==0?Y/2:0)+(Wr?qe/2:0));let wt={stroke:null,fill:null\
,clip:null,band:null,gaps:null,flags:0},ko=mn?null:new Path2D,Cn=null;if(ue!\
=null)Cn=y.data[ue.series[1]];else{let{y0:j,y1:Ne}=d;j!=null&&Ne!=null&&(A=N\
e.values(y,v,P,L),Cn=j.values(y,v,P,L))}let Bn=z*ke,re=Mt*ke;for(let j=Fe==1\
?P:L;j>=P&&j<=L;j+=Fe){let Ne=A[j];if(Ne==null)continue;if(Cn!=null){let Tt=\
Cn[j]??0;if(Ne-Tt==0)continue;_t=ne(Tt,Q,O,le)}let Ye=C.distr!=2||d!=null?x[\
j]:j,So=F(Ye,C,G,B),Jn=ne(be(Ne,Ke),Q,O,le),pn=J(So-je),Qn=J(Ct(Jn,_t)),At=J\
(fn(Jn,_t)),Wt=Qn-At;if(Ne!=null){let Tt=Ne<0?re:Bn,nn=Ne<0?Bn:re;mn?(qe>0&&\
On[j]!=null&&pe(vo.get(On[j]),pn,At+It(qe/2),ke,Ct(0,Wt-qe),Tt,nn),Sn[j]!=nu\
ll&&pe(zt.get(Sn[j]),pn,At+It(qe/2),ke,Ct(0,Wt-qe),Tt,nn)):pe(ko,pn,At+It(qe\
/2),ke,Ct(0,Wt-qe),Tt,nn),Ce(y,v,j,pn-qe/2,At,ke+qe,Wt)}}return qe>0?wt.stro\
ke=mn?vo:ko:mn||(wt._fill=D.width==0?D._fill:D._stroke??D._fill,wt.width=0),\
wt.fill=mn?zt:ko,wt})}function Yp(e,t){let n=be(t?.alignGaps,0);return(o,r,i\
,l)=>go(o,r,(a,u,d,m,h,b,y,v,P,L,D)=>{[i,l]=Ps(d,i,l);let x=a.pxRound,A=z=>x\
(b(z,m,L,v)),C=z=>x(y(z,h,D,P)),Q,F,ne;m.ori==0?(Q=Ns,ne=nr,F=zc):(Q=Os,ne=o\
r,F=Wc);let B=m.dir*(m.ori==0?1:-1),le=A(u[B==1?i:l]),G=le,O=[],J=[];for(let\
 z=B==1?i:l;z>=i&&z<=l;z+=B)if(d[z]!=null){let Fe=u[z],pe=A(Fe);O.push(G=pe)\
,J.push(C(d[z]))}let V={stroke:e(O,J,Q,ne,F,x),fill:null,clip:null,band:null\
,gaps:null,flags:er},Y=V.stroke,[W,me]=hl(o,r);if(a.fill!=null||W!=0){let z=\
V.fill=new Path2D(Y),Mt=a.fillTo(o,r,a.min,a.max,W),Fe=C(Mt);ne(z,G,Fe),ne(z\
,le,Fe)}if(!a.spanGaps){let z=[];z.push(...yl(u,d,i,l,B,A,n)),V.gaps=z=a.gap\
s(o,r,i,l,z),V.clip=Ls(z,m.ori,v,P,L,D)}return me!=0&&(V.band=me==2?[Nn(o,r,\
i,l,Y,-1),Nn(o,r,i,l,Y,1)]:Nn(o,r,i,l,Y,me)),V})}function Zp(e){return Yp(Xp\
,e)}function Xp(e,t,n,o,r,i){let l=e.length;if(l<2)return null;let a=new Pat\
h2D;if(n(a,e[0],t[0]),l==2)o(a,e[1],t[1]);else{let u=Array(l),d=Array(l-1),m\
=Array(l-1),h=Array(l-1);for(let b=0;b<l-1;b++)m[b]=t[b+1]-t[b],h[b]=e[b+1]-\
e[b],d[b]=m[b]/h[b];u[0]=d[0];for(let b=1;b<l-1;b++)d[b]===0||d[b-1]===0||d[\
b-1]>0!=d[b]>0?u[b]=0:(u[b]=3*(h[b-1]+h[b])/((2*h[b]+h[b-1])/d[b-1]+(h[b]+2*\
h[b-1])/d[b]),isFinite(u[b])||(u[b]=0));u[l-1]=d[l-2];for(let b=0;b<l-1;b++)\
r(a,e[b]+h[b]/3,t[b]+u[b]*h[b]/3,e[b+1]-h[b]/3,t[b+1]-u[b+1]*h[b]/3,e[b+1],t\
[b+1])}return a}var ol=new Set;function ac(){for(let e of ol)e.syncRect(!0)}\
tr&&(mo(Dm,Ko,ac),mo(Am,Ko,ac,!0),mo(ks,Ko,()=>{yt.pxRatio=xe}));var eg=Jc()\
,tg=Gc();function uc(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]]\
.concat(e.slice(1))).map((i,l)=>rl(i,l,t,n))}function ng(e,t){return e.map((\
n,o)=>o==0?{}:Ue({},t,n))}function rl(e,t,n,o){return Ue({},t==0?n:o,e)}func\
tion Qc(e,t,n){return t==null?Zo:[t,n]}var og=Qc;function rg(e,t,n){return t\
==null?Zo:Ss(t,n,ul,!0)}function Uc(e,t,n,o){return t==null?Zo:Ms(t,n,e.scal\
es[o].log,!1)}var sg=Uc;function Kc(e,t,n,o){return t==null?Zo:al(t,n,e.scal\
es[o].log,!1)}var ig=Kc;function lg(e,t,n,o,r){let i=Ct(qu(e),qu(t)),l=t-e,a\
=dn(r/o*l,n);do{let u=n[a],d=o*u/l;if(d>=r&&i+(u<5?Hn.get(u):0)<=17)return[u\
,d]}while(++a<n.length);return[0,0]}function cc(e){let t,n;return e=e.replac\
e(/(\\d+)px/,(o,r)=>(t=nt((n=+r)*xe))+"px"),[e,t,n]}function ag(e){e.show&&[\
e.font,e.labelFont].forEach(t=>{let n=Le(t[2]*xe,1);t[0]=t[0].replace(/[0-9.\
]+px/,n+"px"),t[1]=n})}function yt(e,t,n){let o={mode:be(e.mode,1)},r=o.mode\
;function i(c,f,p,g){let _=f.valToPct(c);return g+p*(f.dir==-1?1-_:_)}functi\
on l(c,f,p,g){let _=f.valToPct(c);return g+p*(f.dir==-1?_:1-_)}function a(c,\
f,p,g){return f.ori==0?i(c,f,p,g):l(c,f,p,g)}o.valToPosH=i,o.valToPosV=l;let\
 u=!1;o.status=0;let d=o.root=Xt(gm);if(e.id!=null&&(d.id=e.id),jt(d,e.class\
),e.title){let c=Xt(bm,d);c.textContent=e.title}let m=cn("canvas"),h=o.ctx=m\
.getContext("2d"),b=Xt(_m,d);mo("click",b,c=>{c.target===v&&(De!=$o||Ie!=Vo)\
&&gt.click(o,c)},!0);let y=o.under=Xt(wm,b);b.appendChild(m);let v=o.over=Xt\
(vm,b);e=Xo(e);let P=+be(e.pxAlign,1),L=ic(P);(e.plugins||[]).forEach(c=>{c.\
opts&&(e=c.opts(o,e)||e)});let D=e.ms||.001,x=o.series=r==1?uc(e.series||[],\
Xu,rc,!1):ng(e.series||[null],oc),A=o.axes=uc(e.axes||[],Zu,tc,!0),C=o.scale\
s={},Q=o.bands=e.bands||[];Q.forEach(c=>{c.fill=fe(c.fill||null),c.dir=be(c.\
dir,-1)});let F=r==2?x[1].facets[0].scale:x[0].scale,ne={axes:Sf,series:_f},\
B=(e.drawOrder||["axes","series"]).map(c=>ne[c]);function le(c){let f=c.dist\
r==3?p=>Ln(p>0?p:c.clamp(o,p,c.min,c.max,c.key)):c.distr==4?p=>Gi(p,c.asinh)\
:c.distr==100?p=>c.fwd(p):p=>p;return p=>{let g=f(p),{_min:_,_max:w}=c,k=w-_\
;return(g-_)/k}}function G(c){let f=C[c];if(f==null){let p=(e.scales||Er)[c]\
||Er;if(p.from!=null){G(p.from);let g=Ue({},C[p.from],p,{key:c});g.valToPct=\
le(g),C[c]=g}else{f=C[c]=Ue({},c==F?Fc:Wp,p),f.key=c;let g=f.time,_=f.range,\
w=qn(_);if((c!=F||r==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==nul\
l?Fu:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?Fu:{mode:1,hard:_[1],soft:_\
[1]}},w=!1),!w&&Rs(_))){let k=_;_=(T,N,$)=>N==null?Zo:Ss(N,$,k)}f.range=fe(_\
||(g?og:c==F?f.distr==3?sg:f.distr==4?ig:Qc:f.distr==3?Uc:f.distr==4?Kc:rg))\
,f.auto=fe(w?!1:f.auto),f.clamp=fe(f.clamp||zp),f._min=f._max=null,f.valToPc\
t=le(f)}}}G("x"),G("y"),r==1&&x.forEach(c=>{G(c.scale)}),A.forEach(c=>{G(c.s\
cale)});for(let c in e.scales)G(c);let O=C[F],J=O.distr,V,Y;O.ori==0?(jt(d,h\
m),V=i,Y=l):(jt(d,ym),V=l,Y=i);let W={};for(let c in C){let f=C[c];(f.min!=n\
ull||f.max!=null)&&(W[c]={min:f.min,max:f.max},f.min=f.max=null)}let me=e.tz\
Date||(c=>new Date(nt(c/D))),z=e.fmtDate||fl,Mt=D==1?hp(me):_p(me),Fe=Uu(me,\
Qu(D==1?gp:bp,z)),pe=Yu(me,Ku(vp,z)),Ce=[],ue=o.legend=Ue({},Sp,e.legend),q=\
o.cursor=Ue({},Lp,{drag:{y:r==2}},e.cursor),Ke=ue.show,_t=q.show,je=ue.marke\
rs;ue.idxs=Ce,je.width=fe(je.width),je.dash=fe(je.dash),je.stroke=fe(je.stro\
ke),je.fill=fe(je.fill);let ke,tn,Dt,qe=[],mn=[],Sn,zt=!1,On={};if(ue.live){\
let c=x[1]?x[1].values:null;zt=c!=null,Sn=zt?c(o,1,0):{_:0};for(let f in Sn)\
On[f]=il}if(Ke)if(ke=cn("table",Mm,d),Dt=cn("tbody",null,ke),ue.mount(o,ke),\
zt){tn=cn("thead",null,ke,Dt);let c=cn("tr",null,tn);cn("th",null,c);for(var\
 vo in Sn)cn("th",Cu,c).textContent=vo}else jt(ke,Rm),ue.live&&jt(ke,Tm);let\
 xo={show:!0},cr={show:!1};function Wr(c,f){if(f==0&&(zt||!ue.live||r==2))re\
turn Zo;let p=[],g=cn("tr",Lm,Dt,Dt.childNodes[f]);jt(g,c.class),c.show||jt(\
g,fo);let _=cn("th",null,g);if(je.show){let T=Xt(Nm,_);if(f>0){let N=je.widt\
h(o,f);N&&(T.style.border=N+"px "+je.dash(o,f)+" "+je.stroke(o,f)),T.style.b\
ackground=je.fill(o,f)}}let w=Xt(Cu,_);c.label instanceof HTMLElement?w.appe\
ndChild(c.label):w.textContent=c.label,f>0&&(je.show||(w.style.color=c.width\
>0?je.stroke(o,f):je.fill(o,f)),wt("click",_,T=>{if(q._lock)return;Kn(T);let\
 N=x.indexOf(c);if((T.ctrlKey||T.metaKey)!=ue.isolate){let $=x.some((E,I)=>I\
>0&&I!=N&&E.show);x.forEach((E,I)=>{I>0&&hn(I,$?I==N?xo:cr:xo,!0,Ge.setSerie\
s)})}else hn(N,{show:!c.show},!0,Ge.setSeries)},!1),Po&&wt(Ru,_,T=>{q._lock|\
|(Kn(T),hn(x.indexOf(c),Fo,!0,Ge.setSeries))},!1));for(var k in Sn){let T=cn\
("td",Om,g);T.textContent="--",p.push(T)}return[g,p]}let Gn=new Map;function\
 wt(c,f,p,g=!0){let _=Gn.get(f)||{},w=q.bind[c](o,f,p,g);w&&(mo(c,f,_[c]=w),\
Gn.set(f,_))}function ko(c,f,p){let g=Gn.get(f)||{};for(let _ in g)(c==null|\
|_==c)&&(Zi(_,f,g[_]),delete g[_]);c==null&&Gn.delete(f)}let Cn=0,Bn=0,re=0,\
j=0,Ne=0,Ye=0,So=Ne,Jn=Ye,pn=re,Qn=j,At=0,Wt=0,Tt=0,nn=0;o.bbox={};let Zs=!1\
,Gr=!1,Co=!1,Un=!1,Br=!1,Gt=!1;function Xs(c,f,p){(p||c!=o.width||f!=o.heigh\
t)&&Fl(c,f),No(!1),Co=!0,Gr=!0,Oo()}function Fl(c,f){o.width=Cn=re=c,o.heigh\
t=Bn=j=f,Ne=Ye=0,ff(),mf();let p=o.bbox;At=p.left=uo(Ne*xe,.5),Wt=p.top=uo(Y\
e*xe,.5),Tt=p.width=uo(re*xe,.5),nn=p.height=uo(j*xe,.5)}let uf=3;function c\
f(){let c=!1,f=0;for(;!c;){f++;let p=xf(f),g=kf(f);c=f==uf||p&&g,c||(Fl(o.wi\
dth,o.height),Gr=!0)}}function df({width:c,height:f}){Xs(c,f)}o.setSize=df;f\
unction ff(){let c=!1,f=!1,p=!1,g=!1;A.forEach((_,w)=>{if(_.show&&_._show){l\
et{side:k,_size:T}=_,N=k%2,$=_.label!=null?_.labelSize:0,E=T+$;E>0&&(N?(re-=\
E,k==3?(Ne+=E,g=!0):p=!0):(j-=E,k==0?(Ye+=E,c=!0):f=!0))}}),Yn[0]=c,Yn[1]=p,\
Yn[2]=f,Yn[3]=g,re-=Dn[1]+Dn[3],Ne+=Dn[3],j-=Dn[2]+Dn[0],Ye+=Dn[0]}function \
mf(){let c=Ne+re,f=Ye+j,p=Ne,g=Ye;function _(w,k){switch(w){case 1:return c+\
=k,c-k;case 2:return f+=k,f-k;case 3:return p-=k,p+k;case 0:return g-=k,g+k}\
}A.forEach((w,k)=>{if(w.show&&w._show){let T=w.side;w._pos=_(T,w._size),w.la\
bel!=null&&(w._lpos=_(T,w.labelSize))}})}if(q.dataIdx==null){let c=q.hover,f\
=c.skip=new Set(c.skip??[]);f.add(void 0);let p=c.prox=fe(c.prox),g=c.bias??\
=0;q.dataIdx=(_,w,k,T)=>{if(w==0)return k;let N=k,$=p(_,w,k,T)??Re,E=$>=0&&$\
<Re,I=O.ori==0?re:j,ee=q.left,_e=t[0],ge=t[w];if(f.has(ge[k])){N=null;let de\
=null,U=null,H;if(g==0||g==-1)for(H=k;de==null&&H-- >0;)f.has(ge[H])||(de=H)\
;if(g==0||g==1)for(H=k;U==null&&H++<ge.length;)f.has(ge[H])||(U=H);if(de!=nu\
ll||U!=null)if(E){let $e=de==null?-1/0:V(_e[de],O,I,0),He=U==null?1/0:V(_e[U\
],O,I,0),ut=ee-$e,Pe=He-ee;ut<=Pe?ut<=$&&(N=de):Pe<=$&&(N=U)}else N=U==null?\
de:de==null?U:k-de<=U-k?de:U}else E&&ot(ee-V(_e[k],O,I,0))>$&&(N=null);retur\
n N}}let Kn=c=>{q.event=c};q.idxs=Ce,q._lock=!1;let bt=q.points;bt.show=fe(b\
t.show),bt.size=fe(bt.size),bt.stroke=fe(bt.stroke),bt.width=fe(bt.width),bt\
.fill=fe(bt.fill);let gn=o.focus=Ue({},e.focus||{alpha:.3},q.focus),Po=gn.pr\
ox>=0,Mo=Po&&bt.one,Bt=[],To=[],Ro=[];function jl(c,f){let p=bt.show(o,f);if\
(p instanceof HTMLElement)return jt(p,Pm),jt(p,c.class),vn(p,-10,-10,re,j),v\
.insertBefore(p,Bt[f]),p}function Il(c,f){if(r==1||f>0){let p=r==1&&C[c.scal\
e].time,g=c.value;c.value=p?Wu(g)?Yu(me,Ku(g,z)):g||pe:g||Ip,c.label=c.label\
||(p?Op:Np)}if(Mo||f>0){c.width=c.width==null?1:c.width,c.paths=c.paths||eg|\
|Wm,c.fillTo=fe(c.fillTo||Gp),c.pxAlign=+be(c.pxAlign,P),c.pxRound=ic(c.pxAl\
ign),c.stroke=fe(c.stroke||null),c.fill=fe(c.fill||null),c._stroke=c._fill=c\
._paths=c._focus=null;let p=qp(Ct(1,c.width),1),g=c.points=Ue({},{size:p,wid\
th:Ct(1,p*.2),stroke:c.stroke,space:p*2,paths:tg,_stroke:null,_fill:null},c.\
points);g.show=fe(g.show),g.filter=fe(g.filter),g.fill=fe(g.fill),g.stroke=f\
e(g.stroke),g.paths=fe(g.paths),g.pxAlign=c.pxAlign}if(Ke){let p=Wr(c,f);qe.\
splice(f,0,p[0]),mn.splice(f,0,p[1]),ue.values.push(null)}if(_t){Ce.splice(f\
,0,null);let p=null;Mo?f==0&&(p=jl(c,f)):f>0&&(p=jl(c,f)),Bt.splice(f,0,p),T\
o.splice(f,0,0),Ro.splice(f,0,0)}at("addSeries",f)}function pf(c,f){f=f??x.l\
ength,c=r==1?rl(c,f,Xu,rc):rl(c,f,{},oc),x.splice(f,0,c),Il(x[f],f)}o.addSer\
ies=pf;function gf(c){if(x.splice(c,1),Ke){ue.values.splice(c,1),mn.splice(c\
,1);let f=qe.splice(c,1)[0];ko(null,f.firstChild),f.remove()}_t&&(Ce.splice(\
c,1),Bt.splice(c,1)[0].remove(),To.splice(c,1),Ro.splice(c,1)),at("delSeries\
",c)}o.delSeries=gf;let Yn=[!1,!1,!1,!1];function hf(c,f){if(c._show=c.show,\
c.show){let p=c.side%2,g=C[c.scale];g==null&&(c.scale=p?x[1].scale:F,g=C[c.s\
cale]);let _=g.time;c.size=fe(c.size),c.space=fe(c.space),c.rotate=fe(c.rota\
te),qn(c.incrs)&&c.incrs.forEach(k=>{!Hn.has(k)&&Hn.set(k,_c(k))}),c.incrs=f\
e(c.incrs||(g.distr==2?fp:_?D==1?pp:yp:co)),c.splits=fe(c.splits||(_&&g.dist\
r==1?Mt:g.distr==3?el:g.distr==4?$p:Ap)),c.stroke=fe(c.stroke),c.grid.stroke\
=fe(c.grid.stroke),c.ticks.stroke=fe(c.ticks.stroke),c.border.stroke=fe(c.bo\
rder.stroke);let w=c.values;c.values=qn(w)&&!qn(w[0])?fe(w):_?qn(w)?Uu(me,Qu\
(w,z)):Wu(w)?wp(me,w):w||Fe:w||Dp,c.filter=fe(c.filter||(g.distr>=3&&g.log==\
10?Fp:g.distr==3&&g.log==2?jp:yc)),c.font=cc(c.font),c.labelFont=cc(c.labelF\
ont),c._size=c.size(o,null,f,0),c._space=c._rotate=c._incrs=c._found=c._spli\
ts=c._values=null,c._size>0&&(Yn[f]=!0,c._el=Xt(xm,b))}}function dr(c,f,p,g)\
{let[_,w,k,T]=p,N=f%2,$=0;return N==0&&(T||w)&&($=f==0&&!_||f==2&&!k?nt(Zu.s\
ize/3):0),N==1&&(_||k)&&($=f==1&&!w||f==3&&!T?nt(tc.size/2):0),$}let ql=o.pa\
dding=(e.padding||[dr,dr,dr,dr]).map(c=>fe(be(c,dr))),Dn=o._padding=ql.map((\
c,f)=>c(o,f,Yn,0)),pt,rt=null,st=null,Jr=r==1?x[0].idxs:null,on=null,fr=!1;f\
unction Hl(c,f){if(t=c??[],o.data=o._data=t,r==2){pt=0;for(let p=1;p<x.lengt\
h;p++)pt+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),on=t[0],p\
t=on.length;let p=t;if(J==2){p=t.slice();let g=p[0]=Array(pt);for(let _=0;_<\
pt;_++)g[_]=_}o._data=t=p}if(No(!0),at("setData"),J==2&&(Co=!0),f!==!1){let \
p=O;p.auto(o,fr)?ei():$n(F,p.min,p.max),Un=Un||q.left>=0,Gt=!0,Oo()}}o.setDa\
ta=Hl;function ei(){fr=!0;let c,f;r==1&&(pt>0?(rt=Jr[0]=0,st=Jr[1]=pt-1,c=t[\
0][rt],f=t[0][st],J==2?(c=rt,f=st):c==f&&(J==3?[c,f]=Ms(c,c,O.log,!1):J==4?[\
c,f]=al(c,c,O.log,!1):O.time?f=c+nt(86400/D):[c,f]=Ss(c,f,ul,!0))):(rt=Jr[0]\
=c=null,st=Jr[1]=f=null)),$n(F,c,f)}let Qr,Lo,ti,ni,oi,ri,si,ii,li,Rt;functi\
on zl(c,f,p,g,_,w){c??=Mu,p??=dl,g??="butt",_??=Mu,w??="round",c!=Qr&&(h.str\
okeStyle=Qr=c),_!=Lo&&(h.fillStyle=Lo=_),f!=ti&&(h.lineWidth=ti=f),w!=oi&&(h\
.lineJoin=oi=w),g!=ri&&(h.lineCap=ri=g),p!=ni&&h.setLineDash(ni=p)}function \
Wl(c,f,p,g){f!=Lo&&(h.fillStyle=Lo=f),c!=si&&(h.font=si=c),p!=ii&&(h.textAli\
gn=ii=p),g!=li&&(h.textBaseline=li=g)}function ai(c,f,p,g,_=0){if(g.length>0\
&&c.auto(o,fr)&&(f==null||f.min==null)){let w=be(rt,0),k=be(st,g.length-1),T\
=p.min==null?Fm(g,w,k,_,c.distr==3):[p.min,p.max];c.min=fn(c.min,p.min=T[0])\
,c.max=Ct(c.max,p.max=T[1])}}let Gl={min:null,max:null};function yf(){for(le\
t g in C){let _=C[g];W[g]==null&&(_.min==null||W[F]!=null&&_.auto(o,fr))&&(W\
[g]=Gl)}for(let g in C){let _=C[g];W[g]==null&&_.from!=null&&W[_.from]!=null\
&&(W[g]=Gl)}W[F]!=null&&No(!0);let c={};for(let g in W){let _=W[g];if(_!=nul\
l){let w=c[g]=Xo(C[g],Jm);if(_.min!=null)Ue(w,_);else if(g!=F||r==2)if(pt==0\
&&w.from==null){let k=w.range(o,null,null,g);w.min=k[0],w.max=k[1]}else w.mi\
n=Re,w.max=-Re}}if(pt>0){x.forEach((g,_)=>{if(r==1){let w=g.scale,k=W[w];if(\
k==null)return;let T=c[w];if(_==0){let N=T.range(o,T.min,T.max,w);T.min=N[0]\
,T.max=N[1],rt=dn(T.min,t[0]),st=dn(T.max,t[0]),st-rt>1&&(t[0][rt]<T.min&&rt\
++,t[0][st]>T.max&&st--),g.min=on[rt],g.max=on[st]}else g.show&&g.auto&&ai(T\
,k,g,t[_],g.sorted);g.idxs[0]=rt,g.idxs[1]=st}else if(_>0&&g.show&&g.auto){l\
et[w,k]=g.facets,T=w.scale,N=k.scale,[$,E]=t[_],I=c[T],ee=c[N];I!=null&&ai(I\
,W[T],w,$,w.sorted),ee!=null&&ai(ee,W[N],k,E,k.sorted),g.min=k.min,g.max=k.m\
ax}});for(let g in c){let _=c[g],w=W[g];if(_.from==null&&(w==null||w.min==nu\
ll)){let k=_.range(o,_.min==Re?null:_.min,_.max==-Re?null:_.max,g);_.min=k[0\
],_.max=k[1]}}}for(let g in c){let _=c[g];if(_.from!=null){let w=c[_.from];i\
f(w.min==null)_.min=_.max=null;else{let k=_.range(o,w.min,w.max,g);_.min=k[0\
],_.max=k[1]}}}let f={},p=!1;for(let g in c){let _=c[g],w=C[g];if(w.min!=_.m\
in||w.max!=_.max){w.min=_.min,w.max=_.max;let k=w.distr;w._min=k==3?Ln(w.min\
):k==4?Gi(w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?Ln(w.max):k==\
4?Gi(w.max,w.asinh):k==100?w.fwd(w.max):w.max,f[g]=p=!0}}if(p){x.forEach((g,\
_)=>{r==2?_>0&&f.y&&(g._paths=null):f[g.scale]&&(g._paths=null)});for(let g \
in f)Co=!0,at("setScale",g);_t&&q.left>=0&&(Un=Gt=!0)}for(let g in W)W[g]=nu\
ll}function bf(c){let f=Xi(rt-1,0,pt-1),p=Xi(st+1,0,pt-1);for(;c[f]==null&&f\
>0;)f--;for(;c[p]==null&&p<pt-1;)p++;return[f,p]}function _f(){if(pt>0){let \
c=x.some(f=>f._focus)&&Rt!=gn.alpha;c&&(h.globalAlpha=Rt=gn.alpha),x.forEach\
((f,p)=>{if(p>0&&f.show&&(Bl(p,!1),Bl(p,!0),f._paths==null)){let g=Rt;Rt!=f.\
alpha&&(h.globalAlpha=Rt=f.alpha);let _=r==2?[0,t[p][0].length-1]:bf(t[p]);f\
._paths=f.paths(o,p,_[0],_[1]),Rt!=g&&(h.globalAlpha=Rt=g)}}),x.forEach((f,p\
)=>{if(p>0&&f.show){let g=Rt;Rt!=f.alpha&&(h.globalAlpha=Rt=f.alpha),f._path\
s!=null&&Jl(p,!1);{let _=f._paths!=null?f._paths.gaps:null,w=f.points.show(o\
,p,rt,st,_),k=f.points.filter(o,p,w,_);(w||k)&&(f.points._paths=f.points.pat\
hs(o,p,rt,st,k),Jl(p,!0))}Rt!=g&&(h.globalAlpha=Rt=g),at("drawSeries",p)}}),\
c&&(h.globalAlpha=Rt=1)}}function Bl(c,f){let p=f?x[c].points:x[c];p._stroke\
=p.stroke(o,c),p._fill=p.fill(o,c)}function Jl(c,f){let p=f?x[c].points:x[c]\
,{stroke:g,fill:_,clip:w,flags:k,_stroke:T=p._stroke,_fill:N=p._fill,_width:\
$=p.width}=p._paths;$=Le($*xe,3);let E=null,I=$%2/2;f&&N==null&&(N=$>0?"#fff\
":T);let ee=p.pxAlign==1&&I>0;if(ee&&h.translate(I,I),!f){let _e=At-$/2,ge=W\
t-$/2,de=Tt+$,U=nn+$;E=new Path2D,E.rect(_e,ge,de,U)}f?ui(T,$,p.dash,p.cap,N\
,g,_,k,w):wf(c,T,$,p.dash,p.cap,N,g,_,k,E,w),ee&&h.translate(-I,-I)}function\
 wf(c,f,p,g,_,w,k,T,N,$,E){let I=!1;N!=0&&Q.forEach((ee,_e)=>{if(ee.series[0\
]==c){let ge=x[ee.series[1]],de=t[ee.series[1]],U=(ge._paths||Er).band;qn(U)\
&&(U=ee.dir==1?U[0]:U[1]);let H,$e=null;ge.show&&U&&Im(de,rt,st)?($e=ee.fill\
(o,_e)||w,H=ge._paths.clip):U=null,ui(f,p,g,_,$e,k,T,N,$,E,H,U),I=!0}}),I||u\
i(f,p,g,_,w,k,T,N,$,E)}let Ql=er|nl;function ui(c,f,p,g,_,w,k,T,N,$,E,I){zl(\
c,f,p,g,_),(N||$||I)&&(h.save(),N&&h.clip(N),$&&h.clip($)),I?(T&Ql)==Ql?(h.c\
lip(I),E&&h.clip(E),Kr(_,k),Ur(c,w,f)):T&nl?(Kr(_,k),h.clip(I),Ur(c,w,f)):T&\
er&&(h.save(),h.clip(I),E&&h.clip(E),Kr(_,k),h.restore(),Ur(c,w,f)):(Kr(_,k)\
,Ur(c,w,f)),(N||$||I)&&h.restore()}function Ur(c,f,p){p>0&&(f instanceof Map\
?f.forEach((g,_)=>{h.strokeStyle=Qr=_,h.stroke(g)}):f!=null&&c&&h.stroke(f))\
}function Kr(c,f){f instanceof Map?f.forEach((p,g)=>{h.fillStyle=Lo=g,h.fill\
(p)}):f!=null&&c&&h.fill(f)}function vf(c,f,p,g){let _=A[c],w;if(g<=0)w=[0,0\
];else{let k=_._space=_.space(o,c,f,p,g),T=_._incrs=_.incrs(o,c,f,p,g,k);w=l\
g(f,p,T,g,k)}return _._found=w}function ci(c,f,p,g,_,w,k,T,N,$){let E=k%2/2;\
P==1&&h.translate(E,E),zl(T,k,N,$,T),h.beginPath();let I,ee,_e,ge,de=_+(g==0\
||g==3?-w:w);p==0?(ee=_,ge=de):(I=_,_e=de);for(let U=0;U<c.length;U++)f[U]!=\
null&&(p==0?I=_e=c[U]:ee=ge=c[U],h.moveTo(I,ee),h.lineTo(_e,ge));h.stroke(),\
P==1&&h.translate(-E,-E)}function xf(c){let f=!0;return A.forEach((p,g)=>{if\
(!p.show)return;let _=C[p.scale];if(_.min==null){p._show&&(f=!1,p._show=!1,N\
o(!1));return}else p._show||(f=!1,p._show=!0,No(!1));let w=p.side,k=w%2,{min\
:T,max:N}=_,[$,E]=vf(g,T,N,k==0?re:j);if(E==0)return;let I=_.distr==2,ee=p._\
splits=p.splits(o,g,T,N,$,E,I),_e=_.distr==2?ee.map(H=>on[H]):ee,ge=_.distr=\
=2?on[ee[1]]-on[ee[0]]:$,de=p._values=p.values(o,p.filter(o,_e,g,E,ge),g,E,g\
e);p._rotate=w==2?p.rotate(o,de,g,E):0;let U=p._size;p._size=en(p.size(o,de,\
g,c)),U!=null&&p._size!=U&&(f=!1)}),f}function kf(c){let f=!0;return ql.forE\
ach((p,g)=>{let _=p(o,g,Yn,c);_!=Dn[g]&&(f=!1),Dn[g]=_}),f}function Sf(){for\
(let c=0;c<A.length;c++){let f=A[c];if(!f.show||!f._show)continue;let p=f.si\
de,g=p%2,_,w,k=f.stroke(o,c),T=p==0||p==3?-1:1,[N,$]=f._found;if(f.label!=nu\
ll){let xt=f.labelGap*T,Et=nt((f._lpos+xt)*xe);Wl(f.labelFont[0],k,"center",\
p==2?"top":Pu),h.save(),g==1?(_=w=0,h.translate(Et,nt(Wt+nn/2)),h.rotate((p=\
=3?-xs:xs)/2)):(_=nt(At+Tt/2),w=Et);let eo=gc(f.label)?f.label(o,c,N,$):f.la\
bel;h.fillText(eo,_,w),h.restore()}if($==0)continue;let E=C[f.scale],I=g==0?\
Tt:nn,ee=g==0?At:Wt,_e=f._splits,ge=E.distr==2?_e.map(xt=>on[xt]):_e,de=E.di\
str==2?on[_e[1]]-on[_e[0]]:N,U=f.ticks,H=f.border,$e=U.show?U.size:0,He=nt($\
e*xe),ut=nt((f.alignTo==2?f._size-$e-f.gap:f.gap)*xe),Pe=f._rotate*-xs/180,z\
e=L(f._pos*xe),$t=(He+ut)*T,vt=ze+$t;w=g==0?vt:0,_=g==1?vt:0;let Jt=f.font[0\
],rn=f.align==1?Qo:f.align==2?Hi:Pe>0?Qo:Pe<0?Hi:g==0?"center":p==3?Hi:Qo,bn\
=Pe||g==1?"middle":p==2?"top":Pu;Wl(Jt,k,rn,bn);let Vt=f.font[1]*f.lineGap,Q\
t=_e.map(xt=>L(a(xt,E,I,ee))),sn=f._values;for(let xt=0;xt<sn.length;xt++){l\
et Et=sn[xt];if(Et!=null){g==0?_=Qt[xt]:w=Qt[xt],Et=""+Et;let eo=Et.indexOf(\
\`
\`)==-1?[Et]:Et.split(/\\n/gm);for(let kt=0;kt<eo.length;kt++){let ma=eo[kt]\
;Pe?(h.save(),h.translate(_,w+kt*Vt),h.rotate(Pe),h.fillText(ma,0,0),h.resto\
re()):h.fillText(ma,_,w+kt*Vt)}}}U.show&&ci(Qt,U.filter(o,ge,c,$,de),g,p,ze,\
He,Le(U.width*xe,3),U.stroke(o,c),U.dash,U.cap);let _n=f.grid;_n.show&&ci(Qt\
,_n.filter(o,ge,c,$,de),g,g==0?2:1,g==0?Wt:At,g==0?nn:Tt,Le(_n.width*xe,3),_\
n.stroke(o,c),_n.dash,_n.cap),H.show&&ci([ze],[1],g==0?1:0,g==0?1:2,g==1?Wt:\
At,g==1?nn:Tt,Le(H.width*xe,3),H.stroke(o,c),H.dash,H.cap)}at("drawAxes")}fu\
nction No(c){x.forEach((f,p)=>{p>0&&(f._paths=null,c&&(r==1?(f.min=null,f.ma\
x=null):f.facets.forEach(g=>{g.min=null,g.max=null})))})}let Yr=!1,di=!1,mr=\
[];function Cf(){di=!1;for(let c=0;c<mr.length;c++)at(...mr[c]);mr.length=0}\
function Oo(){Yr||(ep(Ul),Yr=!0)}function Pf(c,f=!1){Yr=!0,di=f,c(o),Ul(),f&\
&mr.length>0&&queueMicrotask(Cf)}o.batch=Pf;function Ul(){if(Zs&&(yf(),Zs=!1\
),Co&&(cf(),Co=!1),Gr){if(Ee(y,Qo,Ne),Ee(y,"top",Ye),Ee(y,Dr,re),Ee(y,Ar,j),\
Ee(v,Qo,Ne),Ee(v,"top",Ye),Ee(v,Dr,re),Ee(v,Ar,j),Ee(b,Dr,Cn),Ee(b,Ar,Bn),m.\
width=nt(Cn*xe),m.height=nt(Bn*xe),A.forEach(({_el:c,_show:f,_size:p,_pos:g,\
side:_})=>{if(c!=null)if(f){let w=_===3||_===0?p:0,k=_%2==1;Ee(c,k?"left":"t\
op",g-w),Ee(c,k?"width":"height",p),Ee(c,k?"top":"left",k?Ye:Ne),Ee(c,k?"hei\
ght":"width",k?j:re),Yi(c,fo)}else jt(c,fo)}),Qr=Lo=ti=oi=ri=si=ii=li=ni=nul\
l,Rt=1,hr(!0),Ne!=So||Ye!=Jn||re!=pn||j!=Qn){No(!1);let c=re/pn,f=j/Qn;if(_t\
&&!Un&&q.left>=0){q.left*=c,q.top*=f,Do&&vn(Do,nt(q.left),0,re,j),Ao&&vn(Ao,\
0,nt(q.top),re,j);for(let p=0;p<Bt.length;p++){let g=Bt[p];g!=null&&(To[p]*=\
c,Ro[p]*=f,vn(g,en(To[p]),en(Ro[p]),re,j))}}if(Ae.show&&!Br&&Ae.left>=0&&Ae.\
width>0){Ae.left*=c,Ae.width*=c,Ae.top*=f,Ae.height*=f;for(let p in yi)Ee(Eo\
,p,Ae[p])}So=Ne,Jn=Ye,pn=re,Qn=j}at("setSize"),Gr=!1}Cn>0&&Bn>0&&(h.clearRec\
t(0,0,m.width,m.height),at("drawClear"),B.forEach(c=>c()),at("draw")),Ae.sho\
w&&Br&&(Zr(Ae),Br=!1),_t&&Un&&(Xn(null,!0,!1),Un=!1),ue.show&&ue.live&&Gt&&(\
gi(),Gt=!1),u||(u=!0,o.status=1,at("ready")),fr=!1,Yr=!1}o.redraw=(c,f)=>{Co\
=f||!1,c!==!1?$n(F,O.min,O.max):Oo()};function fi(c,f){let p=C[c];if(p.from=\
=null){if(pt==0){let g=p.range(o,f.min,f.max,c);f.min=g[0],f.max=g[1]}if(f.m\
in>f.max){let g=f.min;f.min=f.max,f.max=g}if(pt>1&&f.min!=null&&f.max!=null&\
&f.max-f.min<1e-16)return;c==F&&p.distr==2&&pt>0&&(f.min=dn(f.min,t[0]),f.ma\
x=dn(f.max,t[0]),f.min==f.max&&f.max++),W[c]=f,Zs=!0,Oo()}}o.setScale=fi;let\
 mi,pi,Do,Ao,Kl,Yl,$o,Vo,Zl,Xl,De,Ie,An=!1,gt=q.drag,it=gt.x,lt=gt.y;_t&&(q.\
x&&(mi=Xt(Sm,v)),q.y&&(pi=Xt(Cm,v)),O.ori==0?(Do=mi,Ao=pi):(Do=pi,Ao=mi),De=\
q.left,Ie=q.top);let Ae=o.select=Ue({show:!0,over:!0,left:0,width:0,top:0,he\
ight:0},e.select),Eo=Ae.show?Xt(km,Ae.over?v:y):null;function Zr(c,f){if(Ae.\
show){for(let p in c)Ae[p]=c[p],p in yi&&Ee(Eo,p,c[p]);f!==!1&&at("setSelect\
")}}o.setSelect=Zr;function Mf(c){if(x[c].show)Ke&&Yi(qe[c],fo);else if(Ke&&\
jt(qe[c],fo),_t){let p=Mo?Bt[0]:Bt[c];p!=null&&vn(p,-10,-10,re,j)}}function \
$n(c,f,p){fi(c,{min:f,max:p})}function hn(c,f,p,g){f.focus!=null&&Of(c),f.sh\
ow!=null&&x.forEach((_,w)=>{w>0&&(c==w||c==null)&&(_.show=f.show,Mf(w),r==2?\
($n(_.facets[0].scale,null,null),$n(_.facets[1].scale,null,null)):$n(_.scale\
,null,null),Oo())}),p!==!1&&at("setSeries",c,f),g&&yr("setSeries",o,c,f)}o.s\
etSeries=hn;function Tf(c,f){Ue(Q[c],f)}function Rf(c,f){c.fill=fe(c.fill||n\
ull),c.dir=be(c.dir,-1),f=f??Q.length,Q.splice(f,0,c)}function Lf(c){c==null\
?Q.length=0:Q.splice(c,1)}o.addBand=Rf,o.setBand=Tf,o.delBand=Lf;function Nf\
(c,f){x[c].alpha=f,_t&&Bt[c]!=null&&(Bt[c].style.opacity=f),Ke&&qe[c]&&(qe[c\
].style.opacity=f)}let Pn,Vn,Zn,Fo={focus:!0};function Of(c){if(c!=Zn){let f\
=c==null,p=gn.alpha!=1;x.forEach((g,_)=>{if(r==1||_>0){let w=f||_==0||_==c;g\
._focus=f?null:w,p&&Nf(_,w?1:gn.alpha)}}),Zn=c,p&&Oo()}}Ke&&Po&&wt(Lu,ke,c=>\
{q._lock||(Kn(c),Zn!=null&&hn(null,Fo,!0,Ge.setSeries))});function yn(c,f,p)\
{let g=C[f];p&&(c=c/xe-(g.ori==1?Ye:Ne));let _=re;g.ori==1&&(_=j,c=_-c),g.di\
r==-1&&(c=_-c);let w=g._min,k=g._max,T=c/_,N=w+(k-w)*T,$=g.distr;return $==3\
?Yo(10,N):$==4?Hm(N,g.asinh):$==100?g.bwd(N):N}function Df(c,f){let p=yn(c,F\
,f);return dn(p,t[0],rt,st)}o.valToIdx=c=>dn(c,t[0]),o.posToIdx=Df,o.posToVa\
l=yn,o.valToPos=(c,f,p)=>C[f].ori==0?i(c,C[f],p?Tt:re,p?At:0):l(c,C[f],p?nn:\
j,p?Wt:0),o.setCursor=(c,f,p)=>{De=c.left,Ie=c.top,Xn(null,f,p)};function ea\
(c,f){Ee(Eo,Qo,Ae.left=c),Ee(Eo,Dr,Ae.width=f)}function ta(c,f){Ee(Eo,"top",\
Ae.top=c),Ee(Eo,Ar,Ae.height=f)}let pr=O.ori==0?ea:ta,gr=O.ori==1?ea:ta;func\
tion Af(){if(Ke&&ue.live)for(let c=r==2?1:0;c<x.length;c++){if(c==0&&zt)cont\
inue;let f=ue.values[c],p=0;for(let g in f)mn[c][p++].firstChild.nodeValue=f\
[g]}}function gi(c,f){if(c!=null&&(c.idxs?c.idxs.forEach((p,g)=>{Ce[g]=p}):B\
m(c.idx)||Ce.fill(c.idx),ue.idx=Ce[0]),Ke&&ue.live){for(let p=0;p<x.length;p\
++)(p>0||r==1&&!zt)&&$f(p,Ce[p]);Af()}Gt=!1,f!==!1&&at("setLegend")}o.setLeg\
end=gi;function $f(c,f){let p=x[c],g=c==0&&J==2?on:t[c],_;zt?_=p.values(o,c,\
f)??On:(_=p.value(o,f==null?null:g[f],c,f),_=_==null?On:{_}),ue.values[c]=_}\
function Xn(c,f,p){Zl=De,Xl=Ie,[De,Ie]=q.move(o,De,Ie),q.left=De,q.top=Ie,_t\
&&(Do&&vn(Do,nt(De),0,re,j),Ao&&vn(Ao,0,nt(Ie),re,j));let g,_=rt>st;Pn=Re,Vn\
=null;let w=O.ori==0?re:j,k=O.ori==1?re:j;if(De<0||pt==0||_){g=q.idx=null;fo\
r(let T=0;T<x.length;T++){let N=Bt[T];N!=null&&vn(N,-10,-10,re,j)}Po&&hn(nul\
l,Fo,!0,c==null&&Ge.setSeries),ue.live&&(Ce.fill(g),Gt=!0)}else{let T,N,$;r=\
=1&&(T=O.ori==0?De:Ie,N=yn(T,F),g=q.idx=dn(N,t[0],rt,st),$=V(t[0][g],O,w,0))\
;let E=-10,I=-10,ee=0,_e=0,ge=!0,de="",U="";for(let H=r==2?1:0;H<x.length;H+\
+){let $e=x[H],He=Ce[H],ut=He==null?null:r==1?t[H][He]:t[H][1][He],Pe=q.data\
Idx(o,H,g,N),ze=Pe==null?null:r==1?t[H][Pe]:t[H][1][Pe];if(Gt=Gt||ze!=ut||Pe\
!=He,Ce[H]=Pe,H>0&&$e.show){let $t=Pe==null?-10:Pe==g?$:V(r==1?t[0][Pe]:t[H]\
[0][Pe],O,w,0),vt=ze==null?-10:Y(ze,r==1?C[$e.scale]:C[$e.facets[1].scale],k\
,0);if(Po&&ze!=null){let Jt=O.ori==1?De:Ie,rn=ot(gn.dist(o,H,Pe,vt,Jt));if(r\
n<Pn){let bn=gn.bias;if(bn!=0){let Vt=yn(Jt,$e.scale),Qt=ze>=0?1:-1,sn=Vt>=0\
?1:-1;sn==Qt&&(sn==1?bn==1?ze>=Vt:ze<=Vt:bn==1?ze<=Vt:ze>=Vt)&&(Pn=rn,Vn=H)}\
else Pn=rn,Vn=H}}if(Gt||Mo){let Jt,rn;O.ori==0?(Jt=$t,rn=vt):(Jt=vt,rn=$t);l\
et bn,Vt,Qt,sn,_n,xt,Et=!0,eo=bt.bbox;if(eo!=null){Et=!1;let kt=eo(o,H);Qt=k\
t.left,sn=kt.top,bn=kt.width,Vt=kt.height}else Qt=Jt,sn=rn,bn=Vt=bt.size(o,H\
);if(xt=bt.fill(o,H),_n=bt.stroke(o,H),Mo)H==Vn&&Pn<=gn.prox&&(E=Qt,I=sn,ee=\
bn,_e=Vt,ge=Et,de=xt,U=_n);else{let kt=Bt[H];kt!=null&&(To[H]=Qt,Ro[H]=sn,Eu\
(kt,bn,Vt,Et),$u(kt,xt,_n),vn(kt,en(Qt),en(sn),re,j))}}}}if(Mo){let H=gn.pro\
x,$e=Zn==null?Pn<=H:Pn>H||Vn!=Zn;if(Gt||$e){let He=Bt[0];He!=null&&(To[0]=E,\
Ro[0]=I,Eu(He,ee,_e,ge),$u(He,de,U),vn(He,en(E),en(I),re,j))}}}if(Ae.show&&A\
n)if(c!=null){let[T,N]=Ge.scales,[$,E]=Ge.match,[I,ee]=c.cursor.sync.scales,\
_e=c.cursor.drag;if(it=_e._x,lt=_e._y,it||lt){let{left:ge,top:de,width:U,hei\
ght:H}=c.select,$e=c.scales[I].ori,He=c.posToVal,ut,Pe,ze,$t,vt,Jt=T!=null&&\
$(T,I),rn=N!=null&&E(N,ee);Jt&&it?($e==0?(ut=ge,Pe=U):(ut=de,Pe=H),ze=C[T],$\
t=V(He(ut,I),ze,w,0),vt=V(He(ut+Pe,I),ze,w,0),pr(fn($t,vt),ot(vt-$t))):pr(0,\
w),rn&&lt?($e==1?(ut=ge,Pe=U):(ut=de,Pe=H),ze=C[N],$t=Y(He(ut,ee),ze,k,0),vt\
=Y(He(ut+Pe,ee),ze,k,0),gr(fn($t,vt),ot(vt-$t))):gr(0,k)}else bi()}else{let \
T=ot(Zl-Kl),N=ot(Xl-Yl);if(O.ori==1){let ee=T;T=N,N=ee}it=gt.x&&T>=gt.dist,l\
t=gt.y&&N>=gt.dist;let $=gt.uni;$!=null?it&&lt&&(it=T>=$,lt=N>=$,!it&&!lt&&(\
N>T?lt=!0:it=!0)):gt.x&&gt.y&&(it||lt)&&(it=lt=!0);let E,I;it&&(O.ori==0?(E=\
$o,I=De):(E=Vo,I=Ie),pr(fn(E,I),ot(I-E)),lt||gr(0,k)),lt&&(O.ori==1?(E=$o,I=\
De):(E=Vo,I=Ie),gr(fn(E,I),ot(I-E)),it||pr(0,w)),!it&&!lt&&(pr(0,0),gr(0,0))\
}if(gt._x=it,gt._y=lt,c==null){if(p){if(fa!=null){let[T,N]=Ge.scales;Ge.valu\
es[0]=T!=null?yn(O.ori==0?De:Ie,T):null,Ge.values[1]=N!=null?yn(O.ori==1?De:\
Ie,N):null}yr(zi,o,De,Ie,re,j,g)}if(Po){let T=p&&Ge.setSeries,N=gn.prox;Zn==\
null?Pn<=N&&hn(Vn,Fo,!0,T):Pn>N?hn(null,Fo,!0,T):Vn!=Zn&&hn(Vn,Fo,!0,T)}}Gt&\
&(ue.idx=g,gi()),f!==!1&&at("setCursor")}let En=null;Object.defineProperty(o\
,"rect",{get(){return En==null&&hr(!1),En}});function hr(c=!1){c?En=null:(En\
=v.getBoundingClientRect(),at("syncRect",En))}function na(c,f,p,g,_,w,k){q._\
lock||An&&c!=null&&c.movementX==0&&c.movementY==0||(hi(c,f,p,g,_,w,k,!1,c!=n\
ull),c!=null?Xn(null,!0,!0):Xn(f,!0,!1))}function hi(c,f,p,g,_,w,k,T,N){if(E\
n==null&&hr(!1),Kn(c),c!=null)p=c.clientX-En.left,g=c.clientY-En.top;else{if\
(p<0||g<0){De=-10,Ie=-10;return}let[$,E]=Ge.scales,I=f.cursor.sync,[ee,_e]=I\
.values,[ge,de]=I.scales,[U,H]=Ge.match,$e=f.axes[0].side%2==1,He=O.ori==0?r\
e:j,ut=O.ori==1?re:j,Pe=$e?w:_,ze=$e?_:w,$t=$e?g:p,vt=$e?p:g;if(ge!=null?p=U\
($,ge)?a(ee,C[$],He,0):-10:p=He*($t/Pe),de!=null?g=H(E,de)?a(_e,C[E],ut,0):-\
10:g=ut*(vt/ze),O.ori==1){let Jt=p;p=g,g=Jt}}N&&(f==null||f.cursor.event.typ\
e==zi)&&((p<=1||p>=re-1)&&(p=uo(p,re)),(g<=1||g>=j-1)&&(g=uo(g,j))),T?(Kl=p,\
Yl=g,[$o,Vo]=q.move(o,p,g)):(De=p,Ie=g)}let yi={width:0,height:0,left:0,top:\
0};function bi(){Zr(yi,!1)}let oa,ra,sa,ia;function la(c,f,p,g,_,w,k){An=!0,\
it=lt=gt._x=gt._y=!1,hi(c,f,p,g,_,w,k,!0,!1),c!=null&&(wt(Wi,Ui,aa,!1),yr(Tu\
,o,$o,Vo,re,j,null));let{left:T,top:N,width:$,height:E}=Ae;oa=T,ra=N,sa=$,ia\
=E}function aa(c,f,p,g,_,w,k){An=gt._x=gt._y=!1,hi(c,f,p,g,_,w,k,!1,!0);let{\
left:T,top:N,width:$,height:E}=Ae,I=$>0||E>0,ee=oa!=T||ra!=N||sa!=$||ia!=E;i\
f(I&&ee&&Zr(Ae),gt.setScale&&I&&ee){let _e=T,ge=$,de=N,U=E;if(O.ori==1&&(_e=\
N,ge=E,de=T,U=$),it&&$n(F,yn(_e,F),yn(_e+ge,F)),lt)for(let H in C){let $e=C[\
H];H!=F&&$e.from==null&&$e.min!=Re&&$n(H,yn(de+U,H),yn(de,H))}bi()}else q.lo\
ck&&(q._lock=!q._lock,Xn(f,!0,c!=null));c!=null&&(ko(Wi,Ui),yr(Wi,o,De,Ie,re\
,j,null))}function Vf(c,f,p,g,_,w,k){if(q._lock)return;Kn(c);let T=An;if(An)\
{let N=!0,$=!0,E=10,I,ee;O.ori==0?(I=it,ee=lt):(I=lt,ee=it),I&&ee&&(N=De<=E|\
|De>=re-E,$=Ie<=E||Ie>=j-E),I&&N&&(De=De<$o?0:re),ee&&$&&(Ie=Ie<Vo?0:j),Xn(n\
ull,!0,!0),An=!1}De=-10,Ie=-10,Ce.fill(null),Xn(null,!0,!0),T&&(An=T)}functi\
on ua(c,f,p,g,_,w,k){q._lock||(Kn(c),ei(),bi(),c!=null&&yr(Nu,o,De,Ie,re,j,n\
ull))}function ca(){A.forEach(ag),Xs(o.width,o.height,!0)}mo(ks,Ko,ca);let j\
o={};jo.mousedown=la,jo.mousemove=na,jo.mouseup=aa,jo.dblclick=ua,jo.setSeri\
es=(c,f,p,g)=>{let _=Ge.match[2];p=_(o,f,p),p!=-1&&hn(p,g,!0,!1)},_t&&(wt(Tu\
,v,la),wt(zi,v,na),wt(Ru,v,c=>{Kn(c),hr(!1)}),wt(Lu,v,Vf),wt(Nu,v,ua),ol.add\
(o),o.syncRect=hr);let Xr=o.hooks=e.hooks||{};function at(c,f,p){di?mr.push(\
[c,f,p]):c in Xr&&Xr[c].forEach(g=>{g.call(null,o,f,p)})}(e.plugins||[]).for\
Each(c=>{for(let f in c.hooks)Xr[f]=(Xr[f]||[]).concat(c.hooks[f])});let da=\
(c,f,p)=>p,Ge=Ue({key:null,setSeries:!1,filters:{pub:Hu,sub:Hu},scales:[F,x[\
1]?x[1].scale:null],match:[zu,zu,da],values:[null,null]},q.sync);Ge.match.le\
ngth==2&&Ge.match.push(da),q.sync=Ge;let fa=Ge.key,_i=jc(fa);function yr(c,f\
,p,g,_,w,k){Ge.filters.pub(c,f,p,g,_,w,k)&&_i.pub(c,f,p,g,_,w,k)}_i.sub(o);f\
unction Ef(c,f,p,g,_,w,k){Ge.filters.sub(c,f,p,g,_,w,k)&&jo[c](null,f,p,g,_,\
w,k)}o.pub=Ef;function Ff(){_i.unsub(o),ol.delete(o),Gn.clear(),Zi(ks,Ko,ca)\
,d.remove(),ke?.remove(),at("destroy")}o.destroy=Ff;function wi(){at("init",\
e,t),Hl(t||e.data,!1),W[F]?fi(F,W[F]):ei(),Br=Ae.show&&(Ae.width>0||Ae.heigh\
t>0),Un=Gt=!0,Xs(e.width,e.height)}return x.forEach(Il),A.forEach(hf),n?n in\
stanceof HTMLElement?(n.appendChild(d),wi()):n(o,wi):wi(),o}yt.assign=Ue;yt.\
fmtNum=cl;yt.rangeNum=Ss;yt.rangeLog=Ms;yt.rangeAsinh=al;yt.orient=go;yt.pxR\
atio=xe;yt.join=Xm;yt.fmtDate=fl,yt.tzDate=cp;yt.sync=jc;{yt.addGap=Bp,yt.cl\
ipGaps=Ls;let e=yt.paths={points:Gc};e.linear=Jc,e.stepped=Up,e.bars=Kp,e.sp\
line=Zp}var _l=50,ug=new Intl.Collator("en",{numeric:!0});function mt(e){let\
{title:t,columns:n,rows:o,idOf:r,head:i=Yc}=e;return o===void 0&&e.hasFailed\
===!0?null:o?.length?s("table",{"aria-label":t,children:[s("thead",{children\
:s("tr",{children:n.map(i)})}),s("tbody",{children:o.map(l=>s("tr",{class:r(\
l)===e.chosenId?"chosen":void 0,children:n.map(({title:a,cell:u,kind:d},m)=>\
m===0?s("th",{scope:"row",class:d,children:u(l)}):s("td",{class:d,"data-titl\
e":a,children:u(l)}))},r(l)))})]}):s("p",{class:"empty",children:o===void 0?\
"Loading\\u2026":e.empty})}function Yc({title:e,kind:t}){return s("th",{scop\
e:"col",class:t,children:e})}function Pt(e){let{title:t,columns:n,rows:o,tex\
tOf:r}=e,{search:i="",sort:l=e.order}=oe.value.query,a=Mn(()=>{let m=i.trim(\
).toLowerCase(),h=o?.filter(b=>r(b).toLowerCase().includes(m));return h&&cg(\
h,n,l)},[o,i,l]),u=a&&wl(a),d=s(R,{children:[s("input",{type:"search",placeh\
older:"Filter","aria-label":\`Filter \${t.toLowerCase()}\`,value:i,onInput:m\
=>Nt(ae({search:m.currentTarget.value,page:""}),"replace")}),e.tools]});retu\
rn s(ce,{title:t,tools:d,children:[s(mt,{...e,rows:u?.rows,empty:o?.length==\
=0?e.empty:"Nothing matches the filter.",head:m=>dg(m,l)}),u?.foot]})}functi\
on wl(e){let t=Math.ceil(e.length/_l),n=Math.max(1,Math.min(so(oe.value.quer\
y.page??"")??1,t)),o=t>1&&s("div",{class:"card-foot",children:[s("span",{cla\
ss:"note",children:["Page ",S(n)," of ",S(t)]}),s(Ve,{to:n>1&&ae({page:n-1})\
,children:"Previous"}),s(Ve,{to:n<t&&ae({page:n+1}),children:"Next"})]});ret\
urn{rows:e.slice((n-1)*_l,n*_l),foot:o}}function cg(e,t,n){let{rank:o=()=>0}\
=t.find(({title:l})=>l===n.replace(/^-/,""))??{},r=n.startsWith("-")?-1:1,i=\
(l,a)=>typeof l=="string"?ug.compare(l,String(a)):Number(a)-l;return e.map(l\
=>({row:l,place:o(l)})).sort((l,a)=>r*i(l.place,a.place)).map(({row:l})=>l)}\
function dg(e,t){let{title:n,kind:o,rank:r}=e;if(r===void 0)return Yc(e);let\
 l=t===n==(n==="Name")?"ascending":"descending",a=t===n||t===\`-\${n}\`;retu\
rn s("th",{scope:"col",class:\`sorts \${o??""}\`,"aria-sort":a?l:void 0,chil\
dren:s("a",{href:ae({sort:t===n?\`-\${n}\`:n,page:""}),children:n})})}var Xc\
=150,fg=3e4,Zc=matchMedia("(prefers-color-scheme: dark)");function ho(e){let\
{title:t,lines:n,points:o=[],format:r}=e,i=Ze(null),l=Ze(void 0),[a,u]=te(vo\
id 0);dt(()=>{if(i.current===null)return;let y=l.current=new yt(pg(e,u),[[]]\
,i.current),v=new ResizeObserver(([L])=>{y.setSize({width:L?.contentRect.wid\
th??0,height:Xc})});v.observe(i.current);let P=()=>y.redraw();return Zc.addE\
ventListener("change",P),()=>{Zc.removeEventListener("change",P),v.disconnec\
t(),y.destroy()}},[]),dt(()=>{let y=n.map((v,P)=>o.map(L=>L.values[P]??null)\
);l.current?.setData([o.map(({atMs:v})=>v),...y])},[o]);let d=o[a??o.length-\
1],m=n.map(([y,v],P)=>s("span",{class:\`key \${v}\`,children:[y," ",s("b",{c\
hildren:ve(d?.values[P],r)})]})),h=a!==void 0&&d&&s("span",{class:"note",chi\
ldren:xr(d.atMs)}),b=o.every(({values:y})=>y.every(v=>v===null));return s(ce\
,{title:t,tools:[h,...m],children:[s("div",{class:"plot",role:"img","aria-la\
bel":\`\${t} in the last five minutes\`,children:[s("div",{ref:i}),b&&s("p",\
{class:"note",children:"Nothing measured yet"})]}),e.children&&s("p",{class:\
"note below",children:e.children}),s(mg,{...e})]})}function mg({title:e,line\
s:t,points:n=[],format:o}){let[r,i]=te(!1),l=[{title:\`Time (\${Ft})\`,cell:\
({atMs:a})=>vr(a)},...t.map(([a],u)=>({title:a,kind:"number",cell:({values:d\
})=>ve(d[u],o)}))];return s("details",{"aria-label":\`\${e} as a table\`,onT\
oggle:a=>i(a.currentTarget.open),children:[s("summary",{children:"Show as a \
table"}),r&&s(mt,{title:\`\${e}: the means of ten seconds, newest first\`,co\
lumns:l,rows:ru(n,1e4),idOf:({atMs:a})=>a,empty:"Nothing measured yet"})]})}\
function pg({lines:e,format:t},n){let o=i=>getComputedStyle(document.body).g\
etPropertyValue(\`--\${i}\`),r={stroke:()=>o("muted"),font:\`11px \${o("sans\
")}\`,ticks:{show:!1}};return{width:300,height:Xc,ms:1,padding:[10,28,0,0],l\
egend:{show:!1},cursor:{y:!1,drag:{x:!1,y:!1}},hooks:{setCursor:[({cursor:i}\
)=>n(i.idx??void 0)]},scales:{x:{range:({data:[i]})=>{let l=i[i.length-1]??0\
;return[Math.min(i[0]??0,l-fg),l]}},y:{range:(i,l,a)=>[0,ou(Math.max(2,a))]}\
},axes:[{...r,size:26,space:90,grid:{show:!1},values:(i,l)=>l.map(vr)},{...r\
,size:62,grid:{stroke:()=>o("line"),width:1},splits:(i,l,a,u)=>[0,u/2,u],val\
ues:(i,l)=>l.map(t)}],series:[{},...e.map(([,i])=>({stroke:()=>o(i),width:2,\
points:{show:!1},...e.length===1&&{fill:()=>\`\${o(i)}22\`}}))]}}var ed={rec\
ords:100,seconds:5},gg=6e4;function vl(e){return e.skipped-(e.erased??0)}fun\
ction td(e){let{active:t,activeMax:n=0,startsMax:o=0,hasStartsLeft:r=!1}=e;r\
eturn n>0&&t>=n||o>0&&!r}function nd(e){let t=e.filter(({paused:r})=>!r),n=(\
{waiting:r,workers:i})=>r>0&&i.length===0,o=t.filter(r=>!n(r)&&r.oldestMs>=g\
g);return{dead:e.filter(({dead:r})=>r>0),skipped:e.filter(r=>vl(r)>0),paused\
:e.filter(({paused:r})=>r),unserved:t.filter(n),limited:o.filter(td),slow:o.\
filter(r=>!td(r))}}function od({lag:e,deleted:t=0},n){return t>0?"deleted":e\
>=Math.max(ed.records,ed.seconds*n)?"behind":void 0}function As(e,t){let n=n\
ew Set(e.map(({log:o,name:r})=>\`\${o}/\${r}\`));return e.filter(({log:o,nam\
e:r})=>{for(let i=t(o)-1;i>0;i-=1)if(!n.has(\`\${Fa(o,i)}/\${r}\`))return!0;\
return!1})}function Ir(...e){let{paused:t,unserved:n,slow:o,limited:r,...i}=\
nd(e),l=se(i.dead,d=>d.dead),a=se(i.skipped,vl),u=[];if(l>0&&u.push({tone:"b\
ad",text:he(l,"dead job")}),a>0&&u.push({tone:"bad",text:he(a,"skipped job")\
}),t.length>0&&u.push({tone:"warn",text:"Paused"}),n.length>0&&u.push({tone:\
"warn",text:"No workers"}),o.length>0){let d=Math.max(...o.map(m=>m.oldestMs\
));u.push({tone:"warn",text:\`Jobs wait \${ft(d)}\`})}if(r.length>0){let d=M\
ath.max(...r.map(m=>m.oldestMs));u.push({tone:"plain",text:\`Limited: jobs w\
ait \${ft(d)}\`})}return u}function $s(e,t){let n=od(e,t??0);return n==="del\
eted"?[{tone:"bad",text:"Unread records deleted"}]:n==="behind"?[{tone:"warn\
",text:"Reader behind"}]:[]}function rr(e){return e.some(({tone:t})=>t==="ba\
d")?2:Math.min(1,e.length)}function Vs(e){let t=jr(e,({name:n})=>Xe(n));retu\
rn new Map([...t].map(([n,o])=>[n,se(o,r=>r.rate??0)]))}function qr(e,t){ret\
urn $s(e,se(e.topics,({topic:n})=>t.get(n)??0))}var xl={tone:"warn",text:"Qu\
eue misses partitions"};function rd(e,t,n){let o=jr(t??[],({log:l})=>Xe(l)),\
r=jr(n??[],({log:l})=>Xe(l)),i=t!==void 0&&n!==void 0;return Array.from(jr(e\
,l=>Xe(l.name)),([l,a])=>{let[u]=a,d=u.rate===null?null:se(a,y=>y.rate??0),m\
=hg(o.get(l)??[]),h=r.get(l)??[],b=As(h,y=>y===l?a.length:1);return{name:l,i\
d:u.id,rate:d,slowest:m,isChecked:i,partitions:a.length,records:se(a,y=>y.en\
dOffset-y.startOffset),hasHoles:a.some(Yt),bytes:se(a,y=>y.bytes),concerns:[\
...Ir(...h),...b.length>0?[xl]:[],...m===void 0?[]:$s(m,d)]}})}function hg(e\
){return Array.from(jr(e,({name:n})=>n).values(),n=>({...n[0],lag:se(n,({lag\
:o})=>o),deleted:se(n,({deleted:o=0})=>o)})).sort((n,o)=>o.deleted-n.deleted\
||o.lag-n.lag)[0]}function jr(e,t){let n=new Map;for(let o of e){let r=t(o),\
i=n.get(r);i===void 0?n.set(r,[o]):i.push(o)}return n}var xn={logs:2,cursors\
:2,queues:3,topics:3,details:3,floors:3,formatEntries:3,cursorTerms:3,separa\
teProducers:3,describedBackups:3,groups:4,schedules:4,holes:4,wipes:4,bucket\
:4,compression:4,newerQueues:4,producerDigests:4,statedFormat:4,uniqueSchedu\
les:5,jobOutcomes:5,provisionalQueues:5,notedJobs:5,bucketNotes:5,losses:5,a\
tomicAppends:5,recoveries:6,jobOptions:6,newerGroupsRefused:7,queueEvents:7}\
;var Es={retentionBytes:{kind:"sizeLimit",format:xn.logs},retentionMs:{kind:\
"ageLimit",format:xn.logs},keys:{kind:"switch",format:xn.logs},compact:{kind\
:"switch",format:xn.holes},compactAfterMs:{kind:"duration",format:xn.holes},\
tombstoneMs:{kind:"duration",format:xn.holes},localBytes:{kind:"sizeLimit",f\
ormat:xn.bucket},localMs:{kind:"ageLimit",format:xn.bucket}},Fs=Object.keys(\
Es),sd=Fs.filter(e=>Es[e].kind==="switch"),id=Fs.filter(e=>Es[e].kind!=="swi\
tch"),jb=Fs.filter(e=>Es[e].format>xn.logs);function ld(e,t=Fs){let n=t.filt\
er(o=>e[o]!==void 0);return Object.fromEntries(n.map(o=>[o,e[o]]))}function \
sr(e){return X(e,async(t,n)=>{let o=await t.json(Z(["logs",e])),i=(await t.l\
ist(["logs"],{prefix:\`\${e}~\`})).filter(({name:l})=>Xe(l)===e);return i.so\
rt((l,a)=>et(l.name)-et(a.name)),Wo([o,...i],n)})}function kl(e,...t){return\
 Z(["groups","-",...t],{name:e})}var ir=new Ut(void 0),yo=new Ut(void 0);oe.\
listen(()=>{ir.set(void 0),yo.set(void 0)});var ad="The node hasn't said yet\
 what you may do.",yg={not_applied:"Nothing was changed.",unknown:"The chang\
e may have been made."};function Ht(e,t="write"){let n=Z(e===void 0?["dashbo\
ard","rights"]:["logs",e,"rights"]),{value:o}=X(n,async r=>r.json(n),{everyM\
s:3e4});return o===void 0?ad:o[t==="write"?"reason":"adminReason"]??void 0}f\
unction js({reason:e}){return e===void 0||e===ad?null:s("p",{class:"notice p\
lain",children:[s("strong",{children:"You can't change anything here."})," "\
,e]})}function Sl({detail:e}){return e>1}function Oe(e){let{refusal:t}=e,[n,\
o]=te(!1),r=async()=>{t!==void 0&&yo.set({tone:"bad",text:t}),!(t!==void 0||\
n)&&(yo.set(void 0),"form"in e?ir.set(e.form):e.question?ir.set({...e.questi\
on,change:e.change}):(o(!0),yo.set(await ud(e.change)),o(!1)))};return s("bu\
tton",{type:"button",class:e.isDangerous?"danger":e.isPrimary?"primary":void\
 0,"aria-label":e.label,"aria-disabled":t!==void 0||n,title:t,onClick:i=>Sl(\
i)||void r(),onKeyDown:i=>i.repeat&&i.key==="Enter"&&i.preventDefault(),chil\
dren:e.children})}async function ud(e){try{return{tone:"good",text:await e()\
}}catch(t){let{message:n,outcome:o}=an(t);return{tone:"bad",text:\`\${n} \${\
yg[o??""]??""}\`}}finally{ao()}}function cd(){let e=ro(ir),t=ro(yo);return s\
(R,{children:[e&&s(bg,{shown:e}),s("div",{id:"result",role:"status",children\
:t&&s("p",{class:\`notice \${t.tone}\`,children:[s("span",{children:M(t.text\
,500)}),s("button",{type:"button",onClick:()=>yo.set(void 0),children:"Dismi\
ss"})]})})]})}function bg({shown:e}){let t=Ze(null),[n,o]=te(""),[r,i]=te(vo\
id 0);wn(()=>t.current?.showModal(),[]);let l="change"in e?e.name:void 0,a=r\
!=="busy"&&(l===void 0||n.trim()===l),u=()=>{t.current?.close(),ir.value===e\
&&ir.set(void 0)},d=async m=>{i("busy"),"change"in e&&u();let h=await ud("ch\
ange"in e?e.change:async()=>e.submit(m));if(h.tone==="bad"&&t.current?.open=\
==!0){i(h);return}u(),yo.set(h)};return s("dialog",{ref:t,"aria-labelledby":\
"question",onClose:u,children:s("form",{autocomplete:"off",onSubmit:m=>{m.pr\
eventDefault(),a&&d(m.currentTarget)},children:[s("h2",{id:"question",childr\
en:e.title}),e.body,l!==void 0&&s(_g,{name:l,onType:o}),typeof r=="object"&&\
s("p",{class:"notice bad",role:"alert",children:M(r.text,500)}),s("div",{cla\
ss:"row end",children:[s("button",{type:"button",onClick:u,children:"Cancel"\
}),s("button",{type:"submit",class:"change"in e?"primary danger":"primary","\
aria-disabled":!a,children:e.verb})]})]})})}function _g(e){return s("label",\
{children:[s("span",{children:["Type ",s("code",{children:M(e.name)})," to c\
onfirm"]}),s("input",{type:"text",spellcheck:!1,autocapitalize:"off",onInput\
:t=>e.onType(t.currentTarget.value)})]})}function zn({fields:e,values:t}){re\
turn s("div",{class:"settings",children:e.map(n=>s(wg,{field:n,value:t[n.nam\
e]}))})}function wg(e){let{field:t,value:n}=e,o=cs();return s("div",{childre\
n:[s("label",{for:o,children:t.title}),"choices"in t?s("select",{id:o,name:t\
.name,children:t.choices.map(([r,i])=>s("option",{value:String(r),selected:r\
===n,children:i}))}):s(vg,{id:o,field:t,value:typeof n=="number"?n:void 0})]\
})}function vg(e){let{id:t,field:n,value:o}=e,{name:r,title:i,units:l,hasNoL\
imit:a=!1}=n,[,u]=qi(o??0,l);return s(R,{children:[s("div",{class:"quantity"\
,children:[s("input",{id:t,name:r,type:"number",min:0,step:l?"any":1,require\
d:o!==void 0,placeholder:o===void 0?"default":"",defaultValue:o===void 0?"":\
String(o/u),"aria-describedby":a?\`\${t}-note\`:void 0}),l&&s("select",{name\
:\`\${r}-unit\`,"aria-label":\`\${i}: unit\`,children:l.map(([d,m])=>s("opti\
on",{value:m,selected:m===u,children:d}))})]}),a&&s("span",{class:"note",id:\
\`\${t}-note\`,children:"0 is no limit"})]})}function lr(e){return new Ot({c\
ode:"invalid-request",detail:e,outcome:null})}function Wn(e,{fields:t,values\
:n}){let o=_u(t,n,r=>ye(e,r));if(typeof o=="string")throw lr(o);return o}fun\
ction ar(e){return s("label",{children:[e.title,s("input",{name:e.name,type:\
"text",required:!0,spellcheck:!1,autocapitalize:"off"})]})}function bo(e,t){\
let n=ye(e,t).trim();if(/^\\.{0,2}$/.test(n))throw lr("A name can't be empty\
, or one or two dots.");return n}function Cl(e){let{compactAfterMs:t,tombsto\
neMs:n}={...qo,...e};return[["Compaction",e.compact===!0?"on":"off"],["Compa\
ct after",t===0?"no delay":un(t)],["Tombstones stay",un(n)]]}function dd({lo\
g:e,partitions:t,refusal:n}){let[o,r]=te({count:0}),i=async()=>{let d=[];for\
(let h of t){let b=await St(...fd(h,{waitMs:0}));d.push({...We(await b.text(\
)),log:h})}return r({count:o.count+1,passes:d}),\`Started to compact \${t.le\
ngth===1?"":\`all \${S(t.length)} partitions of \`}\${e.name}.\`},l=e.compac\
t===!0,a=s(Oe,{change:i,refusal:n??(l?void 0:"Turn compaction on first."),ch\
ildren:"Compact now"}),u=[...Cl(e),...l?xg(t):[]];return s(ce,{id:"compactio\
n",title:"Compaction",tools:a,children:s("div",{class:"card-body",children:[\
s("p",{class:"note",children:["Compaction keeps only the newest record of ea\
ch key. Offsets don't change."," ",s("a",{href:ae({tab:"settings"}),children\
:"Go to the settings"})]}),s(Me,{as:"list",facts:u}),o.passes&&s(kg,{first:o\
.passes},o.count)]})})}function xg(e){let t=({startOffset:r,compactedOffset:\
i=0})=>Math.max(r,i),n=se(e,r=>r.endOffset-t(r)),o=["Compacted up to",\`offs\
et \${S(se(e,t))}\`];return[...e.length===1?[o]:[],["Not compacted yet",he(n\
,"record")]]}function fd({name:e,id:t},n){let o=JSON.stringify({...n,logId:t\
});return[Z(["logs",e,"compaction"]),{method:"POST",body:o}]}function kg({fi\
rst:e}){let[t,n]=te(!1),o=X("passes",async(u,d=e)=>{let m=[...d];for(let[h,{\
log:b,offset:y,isDone:v}]of d.entries()){if(v)continue;let P=await u.json(..\
.fd(b,{offset:y,waitMs:1e3}));if(m[h]={...P,log:b},!P.isDone)break}return m}\
,{everyMs:200,isPaused:t}),r=o.value??e;!t&&r.every(u=>u.isDone)&&n(!0);let \
i=se(r,({progress:u})=>u)/r.length,l=Be(se(r,({log:u})=>u.bytes)),a=Be(se(r,\
({bytes:u})=>u));return s(R,{children:[s("p",{id:"pass",role:"status",childr\
en:t?\`The pass has ended. The size went from \${l} to \${a}.\`:"Compacting\\\
u2026"}),!t&&s("progress",{"aria-label":"Compacted",value:i,max:1}),s(ie,{of\
:o,what:"the progress"})]})}var md=Object.fromEntries(sd.map(e=>[e,!1])),Sg=\
Object.fromEntries(id.map(e=>[e,0]));function pd(){let e={fields:Fi,values:m\
d},t=async o=>{let r=bo(o,"name");return await hs(Z(["logs",r]),Wn(o,e),\`Th\
e log \${r}\`),Nt(K(["logs",r])),\`Created the log \${r}.\`},n=s(R,{children\
:[s(ar,{title:"Name",name:"name"}),s(zn,{...e})]});return s(Oe,{form:{title:\
"Create a log",body:n,verb:"Create",submit:t},refusal:Ht(void 0,"admin"),isP\
rimary:!0,children:"Create a log"})}function Is({topic:e}){let t=sr(e),n=Ht(\
e,"admin"),o=t.value?.logs??[],[r]=o;if(r===void 0)return s(ie,{of:t,what:"t\
he settings"});let{id:i,retentionMs:l,retentionBytes:a,keys:u}=r;return s(ce\
,{id:"settings",title:"Settings",tools:s(R,{children:[s(Pg,{log:r,partitions\
:o,refusal:n}),s(Mg,{log:r,partitions:o,refusal:n})]}),children:s("div",{cla\
ss:"card-body",children:[s(gd,{log:r,partitions:o}),s(Me,{as:"list",facts:[[\
"Retention by age",l===0?"no limit":un(l)],["Retention by size",a===0?"no li\
mit":Be(a)],["Index by key",u===!0?Cg(o):"off"],...Cl(r),...Su(r,o),["Id",i]\
]})]})})}function Cg(e){let t=se(e,n=>n.endOffset-(n.indexedOffset??n.endOff\
set));return t>0?\`on; this node still has to index \${he(t,"record")}\`:"on\
"}function gd({log:e,partitions:t}){return t.length===1?null:s("p",{children\
:["These settings apply to each of the ",S(t.length)," partitions of the top\
ic"," ",M(e.name),"."]})}function Pg({log:e,partitions:t,refusal:n}){let{nam\
e:o,id:r}=e,i={...md,...Sg,...qo,...ld(e)},l={fields:Fi,values:i},a=async d=\
>{let m=JSON.stringify(Wn(d,l));return m==="{}"?"Nothing was changed.":(awai\
t St(Z(["logs",o,"cursors"],{logId:r})).catch(Sr),await Qe(Z(["logs",o]),{me\
thod:"PUT",body:m}),\`Changed the settings of \${t.length===1?"":\`all \${S(\
t.length)} partitions of \`}\${o}.\`)},u=s(R,{children:[s(gd,{log:e,partitio\
ns:t}),s(zn,{...l}),s("p",{class:"note",children:"A lower retention deletes \
the older records permanently. So does compaction, with all but the newest r\
ecord of each key. Records beyond a local limit stay only in the bucket, if \
there is one."})]});return s(Oe,{form:{title:\`Change the settings of \${M(o\
)}\`,body:u,verb:"Save",submit:a},refusal:n,label:"Change the settings",chil\
dren:"Change"})}function Mg({log:{name:e,id:t},partitions:n,refusal:o}){let \
r=n.length===1?"log":"topic",i=n.length===1?"":\`all \${S(n.length)} partiti\
ons with \`,l=se(n,d=>d.endOffset-d.startOffset),a=async()=>(await Qe(Z(["lo\
gs",e],{id:t}),{method:"DELETE"}),Nt(K([]),"replace"),\`Deleted the \${r} \$\
{e}.\`),u=s("p",{children:["This deletes ",i,fs(n),he(l,"record"),", and the\
 ",r,"'s cursors, queues and schedules. You can't undo it."]});return s(Oe,{\
change:a,refusal:o??(t===0?"The default log can't be deleted.":void 0),quest\
ion:{title:\`Delete the \${r} \${M(e)}?\`,body:u,verb:"Delete",name:e},isDan\
gerous:!0,children:["Delete the ",r]})}var Tg=20,hd={...mu,...$i};function q\
s(e){let t={fields:ji,values:hd},n=async r=>{let[i,l]=[e.log?.name??bo(r,"lo\
g"),bo(r,"name")],a=ye(r,"from"),u=a==="offset"?Number(ye(r,"offset")):a,d=[\
"logs",i,"queues",l],m={...Wn(r,t),from:u,logId:e.log?.id};return await hs(Z\
(d),m,\`The queue \${l}\`),Nt(K(d)),\`Created the queue \${l}.\`},o=s(R,{chi\
ldren:[s(Rg,{...e}),s(ar,{title:"Name",name:"name"}),s(Lg,{}),s(zn,{...t})]}\
);return s(Oe,{form:{title:"Create a queue",body:o,verb:"Create",submit:n},r\
efusal:Ht(e.log?.name),isPrimary:e.log===void 0,children:"Create a queue"})}\
function Rg({log:e,logs:t}){let[n,o]=te(""),r=e??t.find(({name:l})=>l===n.tr\
im()),i=t.filter(({name:l})=>l.includes(n)).slice(0,Tg);return s(R,{children\
:[e===void 0&&s("label",{children:["Log",s("input",{name:"log",list:"log-nam\
es",required:!0,spellcheck:!1,autocapitalize:"off",onInput:l=>o(l.currentTar\
get.value)})]}),s("datalist",{id:"log-names",children:i.map(({name:l})=>s("o\
ption",{value:l}))}),r?.partitions!==void 0&&s("p",{class:"notice warn",role\
:"status",children:["The queue gets only the records of partition ",et(r.nam\
e),". The topic"," ",M(Xe(r.name))," has ",S(r.partitions)," partitions, and\
 each needs its own queue."]})]})}function Lg(){let[e,t]=te(!1);return s("di\
v",{class:"settings",children:[s("label",{children:["First job",s("select",{\
name:"from",onChange:n=>t(n.currentTarget.value==="offset"),children:[s("opt\
ion",{value:"earliest",children:"the oldest record"}),s("option",{value:"lat\
est",children:"the next new record"}),s("option",{value:"offset",children:"a\
t an offset"})]})]}),e&&s("label",{children:["Offset",s("input",{name:"offse\
t",type:"number",min:0,required:!0})]})]})}function yd(e){let{queue:t}=e,{on\
ly:n,activeMax:o,startsMax:r,startsPerMs:i}={...$i,...t},l=\`\${S(r)} in \${\
ft(i)}\`,a=s(R,{children:[s(Ng,{...e}),s(Og,{...e})]});return s(ce,{id:"sett\
ings",title:"Settings",tools:a,children:s("div",{class:"card-body",children:\
s(Me,{as:"list",facts:[["Attempts",S(t.attempts)],["First backoff",ft(t.back\
offMs)],["Longest backoff",ft(t.backoffMsMax)],["Lease",ft(t.leaseMs)],["Dea\
d jobs stay",ft(t.deadMs)],["Order",t.order==="key"?"by key":"none"],["Jobs \
of a key",n==="newest"?"only the newest":"all"],["Most active jobs",o===0?"n\
o limit":S(o)],["Most starts",r===0?"no limit":l],["Priorities",t.priorities\
===!0?"on":"off"],["Id",t.id]]})})})}function Ng({queue:e,refusal:t}){let{lo\
g:n,name:o,id:r,workers:i,...l}=e,a={fields:ji,values:{...hd,...l}},u=async \
m=>{let h=Wn(m,a);if(Object.keys(h).length===0)return"Nothing was changed.";\
let b=JSON.stringify({...h,id:r});return await Qe(Z(["logs",n,"queues",o]),{\
method:"PUT",body:b}),\`Changed the settings of \${o}.\`},d=s(zn,{...a});ret\
urn s(Oe,{form:{title:\`Change the settings of \${M(o)}\`,body:d,verb:"Save"\
,submit:u},refusal:t,label:"Change the settings",children:"Change"})}functio\
n Og({queue:e,refusal:t}){let{log:n,name:o,id:r,waiting:i,active:l,delayed:a\
,dead:u}=e,d=async()=>(await Qe(Z(["logs",n,"queues",o],{id:r}),{method:"DEL\
ETE"}),Nt(K(["logs",n],{tab:"queues"}),"replace"),\`Deleted the queue \${o}.\
\`),m=s("p",{children:["The queue has ",he(i+l+a+u,"unfinished job"),". The \
records stay in the log ",M(n),". A worker that starts later may create the \
queue again, and then gets jobs that were already done."]});return s(Oe,{cha\
nge:d,refusal:t,question:{title:\`Delete the queue \${M(o)}?\`,body:m,verb:"\
Delete",name:o},isDangerous:!0,children:"Delete the queue"})}var Dg={tone:"p\
lain",text:"Still counting"},bd=[["Waiting",({waiting:e})=>e],["Active",({ac\
tive:e})=>e],["Delayed",({delayed:e})=>e],["Dead",({dead:e})=>e],["Done",({d\
one:e})=>e],["Workers",({workers:e})=>e.length]];function Ag(e){let t=n=>Ir(\
n).concat(e.has(n)?xl:[]);return[{title:"Name",cell:({log:n,name:o})=>s(R,{c\
hildren:[s("a",{href:K(["logs",n,"queues",o]),children:M(o)}),s("span",{clas\
s:"sub",children:M(n)})]}),rank:({name:n})=>n},{title:"Status",kind:"wide",c\
ell:n=>s(Zt,{of:t(n).concat(n.counting?Dg:[])}),rank:n=>rr(t(n))},...bd.map(\
([n,o])=>({title:n,kind:"number",cell:r=>S(o(r)),rank:o}))]}function Hr(e){l\
et t=e===void 0?["queues"]:["logs",e,"queues"];return X(t.join("/"),async n=\
>n.list(t))}function Pl(e){return bd.map(([t,n])=>{let o=e&&se(e,n);return[t\
,ve(o,S),t==="Dead"&&!!o&&"bad"]})}function _d({logs:e}){let t=Hr();return s\
(R,{children:[s(tt,{title:"Queues",children:s(qs,{logs:e})}),s(Me,{as:"tiles\
",facts:Pl(t.value)}),s(Ml,{queues:t,logs:e})]})}function Ml(e){let{queues:t\
,logs:n=[],tools:o}=e,r=new Map(n.map(({name:l,partitions:a})=>[Xe(l),a])),i\
=As(t.value??[],l=>r.get(l)??1);return s(R,{children:[s(ie,{of:t,what:"the q\
ueues"}),s(Pt,{title:"All queues",columns:Ag(new Set(i)),tools:o,rows:t.valu\
e,hasFailed:t.problem!==void 0,idOf:({id:l})=>l,textOf:({log:l,name:a})=>\`\$\
{l}/\${a}\`,order:"Status",empty:"There are no queues. Create one, or start \
a worker."})]})}var vd=({records:e})=>e,wd=({slowest:e})=>e?.lag??-1,$g=[{ti\
tle:"Name",cell:({name:e,partitions:t})=>s(R,{children:[s("a",{href:K([t>1?"\
topics":"logs",e]),children:M(e)}),t>1&&s("span",{class:"sub",children:he(t,\
"partition")})]}),rank:({name:e})=>e},{title:"Status",kind:"wide",cell:({con\
cerns:e,isChecked:t})=>t||e.length>0?s(Zt,{of:e}):"\\u2013",rank:e=>rr(e.con\
cerns)*1e15+(e.concerns.length>0?wd(e):0)},{title:"Records/s",kind:"number",\
cell:({rate:e})=>ve(e,ln),rank:({rate:e})=>e??0},{title:"Records",kind:"numb\
er",cell:e=>ds(e.records,e.hasHoles),rank:vd},{title:"Size",kind:"number",ce\
ll:({bytes:e})=>Be(e),rank:({bytes:e})=>e},{title:"Slowest reader",kind:"lon\
g",cell:({slowest:e})=>e?s(Vg,{cursor:e}):"\\u2013"},{title:"Lag",kind:"numb\
er",cell:({slowest:e})=>ve(e?.lag,S),rank:wd}];function Vg({cursor:e}){let{l\
og:t,name:n,group:o}=e,r=o===void 0?K(["logs",t],{tab:"cursors"}):K(["groups\
",o]);return s("a",{href:r,children:M(o??n)})}function xd({logs:e}){let t=X(\
"cursors",async u=>u.list(["cursors"]),{isPaused:e.value===void 0}),n=Hr(),o\
=Mn(()=>e.value&&rd(e.value.logs,t.value,n.value),[e.value,t.value,n.value])\
,r=t.value&&o?.filter(({concerns:u})=>u.length>0).length,i=t.value&&se(t.val\
ue,u=>u.lag),l=o?.some(u=>u.hasHoles)===!0,a=n.value&&se(n.value,u=>u.dead);\
return s(R,{children:[s(tt,{title:"Logs",children:s(pd,{})}),s(ie,{of:e,what\
:"the logs"}),s(ie,{of:t,what:"the cursors"}),s(ie,{of:n,what:"the queues"})\
,s("div",{class:"summary",children:[s(Me,{as:"tiles",facts:[["Logs",ve(o?.le\
ngth,S)],[Io(l),ve(o&&se(o,vd),S)],["Size",ve(o&&se(o,({bytes:u})=>u),Be)],[\
"Need attention",ve(r,S),!!r&&"warn"],["Total lag",ve(i,S)],["Dead jobs",ve(\
a,S),!!a&&"bad"]]}),s(Tl,{title:"Appends to all logs",of:e.value})]}),s(xu,{\
}),s(Pt,{title:"All logs",columns:$g,rows:o,hasFailed:e.problem!==void 0,idO\
f:({id:u})=>u,textOf:({name:u,slowest:d})=>\`\${u} \${d?.group??d?.name??""}\
\`,order:"Status",empty:"There are no logs that you may read."})]})}function\
 Tl(e){let t=[["Records/s","blue"]];return s(ho,{title:e.title,lines:t,point\
s:e.of?.points,format:ln})}var Eg=1e3,Fg=5e3;function kd(e){let{status:t}=e,\
n=Lr(t===void 0);if(t===void 0)return s(tt,{title:"Cluster"});let{tone:o,tit\
le:r,text:i}=bs(t),l=t.readOnly||t.leader===null;return s(R,{children:[s(tt,\
{title:"Cluster",children:s("span",{class:"note",children:["Id ",s("code",{c\
hildren:t.clusterId??"none yet"})]})}),s("p",{id:"verdict",class:\`notice \$\
{o}\`,children:[s("strong",{children:[r,"."]})," ",M(i)]}),s(Me,{as:"tiles",\
facts:[["Leader",M(t.leader?.name??"none")],["Writes",l?"refused":"accepted"\
,l&&"bad"],["Term",S(t.term)],["Commit index",S(t.commitIndex)],["Applied in\
dex",S(t.appliedIndex)],["End of default",S(t.endOffset)]]}),s(Ig,{status:t}\
),s("div",{class:"pair",children:[s(Tl,{title:"Appends to all logs",of:e.log\
s.value}),s(Hg,{status:t})]}),s(ku,{of:n}),s(Nr,{findings:n?.findings??[]})]\
})}var Hs=({node:e},t)=>t===e.id&&e.name===Ho.value;function Sd(e){let t=fu(\
e.httpAddr,location);return t===void 0?s(R,{children:M(e.name)}):s("a",{href\
:t,children:M(e.name)})}function Rl(e){return e!==null?s(R,{children:S(e)}):\
s("span",{class:"note",children:"unknown"})}var jg=[{title:"Role",cell:({rol\
e:e,voter:t})=>s(R,{children:[s("span",{class:\`chip \${e}\`,children:e}),s(\
"span",{class:"sub",children:t?"voter":"no vote"})]})},{title:"Health",cell:\
({alive:e,lastContactMs:t})=>s(R,{children:[s(Te,{tone:e?"good":"bad",childr\
en:e?"reachable":"unreachable"}),s("span",{class:"sub",children:t===null?"":\
t===0?"now":\`\${ft(t)} ago\`})]})},{title:"Lag in entries",kind:"number",ce\
ll:({lag:e})=>(e??0)<Eg?Rl(e):s("b",{class:"warn",children:Rl(e)})},{title:"\
Match index",kind:"number",cell:({matchIndex:e})=>Rl(e)},{title:"gRPC addres\
s",cell:({rpcAddr:e})=>s("code",{children:M(e)})}];function Ig({status:e}){l\
et{members:t,node:n,leader:o,source:r}=e,i=\`As only \${M(n.name)} sees them\
, because it has no contact with a leader\`,l=r==="leader"?"As the leader se\
es them":i,a=Hs(e,o?.id)?"As this node, the leader, sees them":l;return s(ce\
,{id:"members",title:"Members",tools:s("span",{class:"note",children:a}),chi\
ldren:s(mt,{title:"Members",columns:[{title:"Member",cell:d=>{let m=Object.e\
ntries(d.tags??{}).map(h=>h.join("="));return s(R,{children:[Hs(e,d.id)?M(d.\
name):s(Sd,{...d}),Hs(e,d.id)&&s("span",{class:"note",children:" this node"}\
),s("code",{class:"sub",children:M([d.httpAddr,...m].join(" "))})]})}},...jg\
],rows:t.toSorted((d,m)=>d.name.localeCompare(m.name,"en",{numeric:!0})),idO\
f:({id:d})=>d,empty:"This node doesn't belong to a cluster yet."})})}functio\
n qg(e,t){let n={atMs:Je.wallNow(),histogram:tu(e)},{samples:o=[],points:r}=\
t??{},i=o.filter(u=>u.atMs>=n.atMs-Fg),l=i[0]??o.at(-1),a=[.5,.99].map(u=>nu\
(l?.histogram,n.histogram,u)).map(u=>u&&u*1e3);return{samples:[...i,n],point\
s:lo(r,{atMs:n.atMs,values:a})}}function Hg({status:e}){let{leader:t}=e,n=Hs\
(e,t?.id),{value:o,problem:r}=X("metrics",async(l,a)=>qg(await l.text("metri\
cs"),a),{hasRates:!0,weight:4,isPaused:!n});return s(ho,{title:"Append laten\
cy",lines:[["p50","blue"],["p99","amber"]],points:o?.points,format:ft,childr\
en:[n?r?.message??"Appends that this node answered, estimated from buckets."\
:"Only the leader measures appends.",!n&&t&&s(R,{children:[" See ",s(Sd,{...\
t}),"."]})]})}var Cd=5,zg={stable:"good",rebalancing:"warn",empty:"plain"};f\
unction Ll(e=""){return X(e,async t=>t.list(["groups"],{topic:e}))}function \
Nl({state:e}){return s(Te,{tone:zg[e],children:e})}function Pd({logs:e}){ret\
urn s(R,{children:[s(tt,{title:"Groups"}),s(Ol,{groups:Ll(),logs:e})]})}func\
tion Ol(e){let{groups:t}=e,n=Vs(e.logs);return s(R,{children:[s(ie,{of:t,wha\
t:"the groups"}),s(Pt,{title:"All groups",columns:[{title:"Name",cell:({name\
:r})=>s("a",{href:K(["groups",r]),children:M(r)}),rank:({name:r})=>r},{title\
:"Status",kind:"wide",cell:r=>s(Zt,{of:qr(r,n)}),rank:r=>rr(qr(r,n))},{title\
:"State",cell:({state:r})=>s(Nl,{state:r})},{title:"Members",kind:"number",c\
ell:({memberCount:r})=>S(r),rank:({memberCount:r})=>r},{title:"Lag",kind:"nu\
mber",cell:r=>s(Go,{...r}),rank:({lag:r})=>r},{title:"Topics",kind:"long",ce\
ll:({topics:r})=>s(Wg,{topics:r})}],rows:t.value,hasFailed:t.problem!==void \
0,idOf:({name:r})=>r,textOf:({name:r,topics:i})=>[r,...i.map(({topic:l})=>l)\
].join(" "),order:"Status",empty:"There are no groups. A group appears when \
a Kafka consumer joins it."})]})}function Wg({topics:e}){let t=e.length-Cd;r\
eturn s("span",{class:"row",children:[e.slice(0,Cd).map(({topic:n})=>s("a",{\
href:K(["topics",n]),children:M(n)})),t>0&&s("span",{class:"note",children:[\
"and ",S(t)," more"]}),e.length===0&&"\\u2013"]})}function Md(e){let t=kl(e.\
name),n=X(t,async i=>i.json(t)),o=n.problem?.code==="unknown-cursor",r=o?voi\
d 0:n.value;return s(R,{children:[s(tt,{title:e.name,above:[["Groups",K(["gr\
oups"])]],beside:r&&s(Zt,{of:qr(r,Vs(e.logs))})}),s(ie,{of:o?{problem:n.prob\
lem}:n,what:"this group"}),r&&s(Gg,{group:r})]})}function Gg({group:e}){let{\
state:t,memberCount:n,topics:o,partitions:r,lag:i,deleted:l=0}=e,a=oe.value.\
query.tab==="members"?"members":"lag";return s(R,{children:[s(Me,{as:"tiles"\
,facts:[["State",s(Nl,{state:t})],["Members",S(n)],["Topics",S(o.length)],["\
Partitions",S(r.length)],["Lag",S(i)],["Deleted unread",S(l),l>0&&"bad"]]}),\
s(jn,{current:a,tabs:[["lag","Lag"],["members","Members",S(n)]]}),a==="lag"&\
&s(Bg,{group:e}),a==="lag"&&s(Jg,{group:e}),a==="members"&&s(Qg,{group:e})]}\
)}function Bg({group:e}){let t=Ht();return s(ce,{id:"topics",title:"Topics",\
children:s(mt,{title:"Topics",columns:[{title:"Topic",cell:({topic:o})=>s("a\
",{href:K(["topics",o]),children:M(o)})},{title:"Lag",kind:"number",cell:({l\
ag:o})=>S(o)},{title:"Actions",kind:"actions",cell:({topic:o})=>s(Kg,{group:\
e,topic:o,refusal:t})}],rows:e.topics,idOf:({topic:o})=>o,empty:"The group h\
asn't read a topic yet."})})}function Jg({group:e}){let t=new Map(e.members.\
map(o=>[o.id,o]));return s(Pt,{title:"Partitions",columns:[{title:"Name",cel\
l:({topic:o,partition:r,log:i,offset:l})=>s(R,{children:[s("a",{href:K(["log\
s",i],{from:l??""}),children:["Partition ",r]}),s("span",{class:"sub",childr\
en:M(o)})]}),rank:({topic:o,partition:r})=>\`\${o} \${r}\`},{title:"Offset",\
kind:"number",cell:({offset:o})=>ve(o,S)},{title:"End offset",kind:"number",\
cell:({endOffset:o})=>S(o)},{title:"Lag",kind:"number",cell:o=>s(Go,{...o}),\
rank:({lag:o})=>o??-1},{title:"Member",kind:"long",cell:({member:o})=>M(t.ge\
t(o??"")?.clientId||(o??"\\u2013"),200)},{title:"Last moved",kind:"tight",ce\
ll:({movedAt:o})=>o===null?"\\u2013":s(ht,{at:o})}],rows:e.partitions,idOf:(\
{log:o})=>o,textOf:({log:o,member:r})=>\`\${o} \${r??""}\`,order:"Name",empt\
y:"The group has no partitions."})}function Qg({group:e}){let t=new Map;for(\
let{member:i,lag:l}of e.partitions)t.set(i,(t.get(i)??0)+(l??0));let n=({id:\
i})=>t.get(i)??0;return s(Pt,{title:"Members",columns:[{title:"Name",cell:({\
clientId:i,instanceId:l,id:a})=>s(R,{children:[M(l??i,200)," ",s("span",{cla\
ss:"sub",children:M(a,300)})]}),rank:({clientId:i,instanceId:l})=>l??i},{tit\
le:"Host",kind:"tight",cell:({host:i})=>s("code",{children:M(i,100)})},{titl\
e:"Lag",kind:"number",cell:i=>S(n(i)),rank:n},{title:"Partitions",kind:"long\
",cell:i=>s(Ug,{...i})}],rows:e.members,idOf:({id:i})=>i,textOf:({id:i,clien\
tId:l,instanceId:a,host:u})=>[i,l,a,u].join(" "),order:"Name",empty:e.member\
Count>0?"You may not read all topics of the members, so they aren't shown.":\
"The group has no members."})}function Ug({assigned:e}){return s(R,{children\
:[e.map(({topic:t,partitions:n})=>s("div",{children:[M(t,249),": ",n.join(",\
 ")]})),e.length===0&&"none"]})}function Kg(e){let{group:t,topic:n,refusal:o\
}=e,r=async a=>{let u=ye(a,"to"),d=u==="time"?Math.max(0,new Date(ye(a,"time\
")).getTime()):u,m=JSON.stringify({topic:n,to:d}),h=await Qe(kl(t.name,"rese\
t"),{method:"POST",body:m}),{partitions:b}=We(await h.text()),y=S(se(b,v=>v.\
lag));return\`Reset \${he(b.length,"partition")} of \${n}. The lag is \${y} \
now.\`},i="The group has members. Stop them first.",l=\`Reset the group \${M\
(t.name)}?\`;return s(Oe,{form:{title:l,body:s(Yg,{topic:n}),verb:"Reset",su\
bmit:r},refusal:o??(t.memberCount>0?i:void 0),label:\`Reset in \${M(n)}\`,ch\
ildren:"Reset"})}function Yg({topic:e}){let[t,n]=te(!1);return s(R,{children\
:[s("p",{children:["This moves the group in all partitions of the topic ",M(\
e),". If you move it back, it gets records again. If you move it forward, it\
 skips records."]}),s("label",{children:["Move to",s("select",{name:"to",onC\
hange:o=>n(o.currentTarget.value==="time"),children:[s("option",{value:"earl\
iest",children:"the oldest record"}),s("option",{value:"latest",children:"th\
e end"}),s("option",{value:"time",children:"the first record from a time on"\
})]})]}),t&&s("label",{children:["Time (",Ft,")",s("input",{name:"time",type\
:"datetime-local",step:1,max:"9999-12-31T23:59",required:!0})]})]})}function\
 ur(e){let{name:t,partitions:n}=e.log,o=Xe(t);return n===void 0&&o===t?null:\
s("p",{class:"notice plain partition",children:[s("strong",{children:["Parti\
tion ",et(t)," ",n!==void 0&&\`of \${S(n)}\`]})," ","of the topic ",s("a",{h\
ref:K(["topics",o]),children:M(o)}),". ",e.children]})}var Zg={not_applied:"\
Nothing was appended.",unknown:"It may have been appended. It's safe to pres\
s Append again: nothing is appended twice.",applied:"It was appended."},Xg="\
The log was deleted and created again. To append to it, open this form again\
.";function Td(e){let[t]=te(e.log),n=e.refusal??(t.id===e.log.id?void 0:Xg),\
o=Ze(null),r=Ze(void 0),[i,l]=te(void 0),a=d=>o.current?.querySelector(\`[na\
me=\${d}]\`)?.focus();wn(()=>a("message"),[]);let u=async()=>{if(o.current==\
=null||n!==void 0||i==="busy")return;let d=nh(o.current);if(typeof d!="strin\
g"){a(d.field),l(s("p",{class:"fault",children:M(d.fault)}));return}l("busy"\
),r.current?.body!==d&&(r.current={body:d,key:\`dashboard-\${Ia.uuid()}\`});\
let{said:m,isAppended:h}=await oh(t,r.current);h&&(r.current=void 0),l(m),ao\
()};return s(ce,{id:"append",title:"Append a record",tools:s(Ve,{to:ae({appe\
nd:""}),children:"Close"}),children:s("form",{ref:o,class:"card-body",autoco\
mplete:"off",onKeyDown:d=>eh(d,u),onSubmit:d=>{d.preventDefault(),u()},child\
ren:[s(th,{}),s("div",{class:"row",children:[s("button",{type:"submit",class\
:"primary","aria-disabled":n!==void 0||i==="busy",title:n,onClick:d=>Sl(d)&&\
d.preventDefault(),children:"Append"}),s("span",{class:"note",children:n??"o\
r press Ctrl+Enter"})]}),s("div",{role:"status",children:i==="busy"?"Appendi\
ng\\u2026":i})]})})}function eh(e,t){if(e.key!=="Enter"||e.isComposing)retur\
n;let n=e.ctrlKey||e.metaKey;!n&&e.target instanceof HTMLTextAreaElement||((\
n||e.repeat)&&e.preventDefault(),n&&!e.repeat&&t())}function th(){return s("\
div",{class:"fields",children:[s("label",{class:"whole",children:["Value",s(\
"textarea",{name:"message",rows:4,spellcheck:!1})]}),s("label",{children:["S\
tore as",s("select",{name:"form",children:[s("option",{children:"Text"}),s("\
option",{children:"JSON"})]})]}),s("label",{children:["Key (optional)",s("in\
put",{name:"key",type:"text",spellcheck:!1})]}),s("label",{children:["Header\
s (optional)",s("textarea",{name:"headers",rows:1,spellcheck:!1,placeholder:\
"name: value"})]})]})}function nh(e){let t=ye(e,"message"),n=ye(e,"form")===\
"JSON";try{n&&We(t)}catch(i){return{field:"message",fault:\`This isn't JSON:\
 \${i.message}\`}}let o=new Map;for(let i of ye(e,"headers").match(/\\S.*/g)\
??[]){let[,l,a=""]=/^([^:]+):\\s*(.*)$/.exec(i)??[];if(l===void 0)return{fie\
ld:"headers",fault:"Write each header as name: value."};if(o.has(l.trim()))r\
eturn{field:"headers",fault:"Name each header only once."};o.set(l.trim(),a)\
}let r=JSON.stringify({json:n,key:ye(e,"key")||void 0,headers:o.size>0?Objec\
t.fromEntries(o):void 0});return\`{"message":\${n?t:JSON.stringify(t)},\${r.\
slice(1)}\`}async function oh({name:e,id:t},n){let o=t===0?"dashboard/append\
":Z(["logs",e,"data"],{id:t}),{body:r,key:i}=n,l=Je.now();try{let u=await(aw\
ait St(o,{method:"POST",headers:{"Idempotency-Key":i},body:r})).text(),{offs\
et:d,duplicate:m}=We(u),h=\` in \${ft(Je.now()-l)}, on the disks of a majori\
ty\`;return{said:s("p",{class:"notice good",children:[m?"Already appended":"\
Appended"," at offset"," ",s("a",{href:ae({tab:"",record:d}),children:S(d)})\
,m?"":h,"."]}),isAppended:!0}}catch(a){let{message:u,outcome:d}=an(a);n.isIn\
Doubt||=d==="unknown";let m=n.isInDoubt&&d!=="applied"?"unknown":d;return{sa\
id:s("p",{class:"notice bad",children:\`\${M(u)} \${Zg[m??""]??""}\`}),isApp\
ended:!1}}}function Rd(e){let{log:t,cursors:n}=e;return s(R,{children:[s(ie,\
{of:n,what:"the cursors"}),s(Pt,{title:"Cursors",columns:[{title:"Name",cell\
:r=>s(rh,{...r}),rank:({name:r,group:i})=>i??r},{title:"Status",kind:"wide",\
cell:r=>s(Zt,{of:$s(r,t.rate)})},{title:"Offset",kind:"number",cell:({offset\
:r})=>s("a",{href:K(["logs",t.name],{from:r}),children:S(r)}),rank:({offset:\
r})=>r},{title:"Lag",kind:"number",cell:r=>s(Go,{...r}),rank:({lag:r})=>r},{\
title:"Holder",cell:({holder:r})=>M(r??"\\u2013")},{title:"Last moved",kind:\
"tight",cell:({movedAt:r})=>s(ht,{at:r})},{title:"Actions",kind:"actions",ce\
ll:r=>s(sh,{...e,cursor:r})}],rows:n.value,hasFailed:n.problem!==void 0,idOf\
:({id:r})=>r,textOf:({name:r,group:i,holder:l})=>\`\${i??r} \${l??""}\`,orde\
r:"Lag",empty:"This log has no cursors. A cursor appears when a reader first\
 saves its place."})]})}function rh({name:e,group:t}){return t===void 0?s(R,\
{children:M(e)}):s(R,{children:[s("a",{href:K(["groups",t]),children:M(t)}),\
" ",s("span",{class:"sub",children:"Kafka group"})]})}function sh({log:e,ref\
usal:t,cursor:n}){let o=M(n.group??n.name),r=async a=>{let u=Number(ye(a,"of\
fset")),d=JSON.stringify({offset:u,reset:!0,id:n.id,logId:e.id});return awai\
t Qe(Z(["logs",e.name,"cursors",n.name]),{method:"PUT",body:d}),\`The cursor\
 \${o} is at offset \${S(u)} now.\`},i=n.holder===null?void 0:"A reader hold\
s this cursor. Stop it first.",l=s(ih,{log:e,cursor:n});return s(Oe,{refusal\
:t??i,label:\`Reset \${o}\`,form:{title:\`Reset the cursor \${o}?\`,body:l,v\
erb:"Reset",submit:r},children:"Reset"})}function ih(e){let{startOffset:t}=e\
.log,{offset:n,lag:o,deleted:r=0}=e.cursor,i=Math.max(e.log.endOffset,n+r+o)\
,[l,a]=te(String(n));return s(R,{children:[s("p",{children:["It is at offset\
 ",S(n),". If you move it back, its reader gets records again. If you move i\
t forward, its reader skips records."]}),s("p",{children:"Stop its readers f\
irst. A running Kafka consumer would overwrite the new offset."}),s(ur,{log:\
e.log,children:"The other partitions stay as they are."}),s("label",{childre\
n:["New offset",s("input",{name:"offset",type:"number",required:!0,min:t,max\
:i,value:l,onInput:u=>a(u.currentTarget.value)})]}),s("div",{class:"row",chi\
ldren:[s("button",{type:"button",onClick:()=>a(String(t)),children:["Start: \
",S(t)]}),s("button",{type:"button",onClick:()=>a(String(i)),children:["End:\
 ",S(i)]})]})]})}var Ld=\`
--
\`;function zs(e){let t=e?.lastIndexOf(Ld)??-1;return e===null||t<0?{error:e\
}:{error:e.slice(0,t),errorDetails:e.slice(t+Ld.length)}}function Ws({error:\
e,errorDetails:t=""}){let[n=""]=(e??"").trim().split(/\\r?\\n/,1),o=t.split(\
\`
\`),[r="",i=""]=/\\[(.+)\\]$/.exec(o[0]??"")??[],l=o.findLast(u=>u.startsWit\
h("caused by ")),a=n.includes(i)?n:\`\${n} \${r}\`;return l===void 0||l.ends\
With(n)?a:\`\${a}, \${l}\`}var Nd=10,lh={done:"good",dead:"bad",failed:"bad"\
};function Od(e){let{log:t,offset:n}=e,o=["logs",t.name,"queues"],r=Z(o,{log\
Id:t.id,limit:Nd}),i=X(\`\${r} \${n}\`,async a=>{let{queues:u,next:d}=await \
a.json(r),m=u.map(async({name:h,id:b})=>{let y=await a.json(Z([...o,h,"jobs"\
,\`\${n}\`],{id:b}));return{name:h,job:y}});return{jobs:await Promise.all(m)\
,hasMore:d!==null}}),l=(i.value?.jobs??[]).map(({name:a,job:u})=>{let d=u.st\
ate==="finished"?{}:{tab:u.state,from:n,retriesFrom:n};return[M(a),s(ah,{job\
:u,link:K([...o,a],d)})]});return s(R,{children:[s(ie,{of:i,what:"its jobs"}\
),l.length>0&&s("div",{class:"card-body",id:"record-jobs",children:[s("h3",{\
children:"Jobs, by queue"}),s(Me,{as:"list",facts:l}),i.value?.hasMore&&s("p\
",{class:"note",children:["These are the first ",Nd," queues."]})]})]})}func\
tion ah({job:e,link:t}){let{state:n,outcome:o="unknown",attempt:r,atMs:i=0,w\
orker:l,error:a}=e,u=o==="unknown"?n:o,d=[u==="finished"&&"outcome unknown",\
r>0&&he(r,"attempt"),n==="delayed"&&\`until \${Kt(i)}\`,l!==void 0&&\`at \${\
M(l)}\`];return s(R,{children:[s("a",{href:t,children:s(Te,{tone:lh[u]??"pla\
in",children:u})})," ",s("span",{class:"note",children:d.filter(Boolean).joi\
n(", ")}),a!==null&&s("div",{children:s("code",{class:"error",children:M(Ws(\
zs(a)))})})]})}var _o={row:300,card:2e4},Gs=4096,Dd=200;function wo({record:\
e,max:t=80}){let{key:n,keyBytes:o}=e;return o!==void 0?s(Al,{base64:o,max:t/\
4}):n===void 0||n===""?s("span",{class:"note",children:n===""?"empty":"\\u20\
13"}):s("code",{children:Dl(n,t)})}function Dl(e,t){return M(e,t)+(e.length>\
t?"\\u2026":"")}function Al({base64:e,max:t}){return s(R,{children:[s(Te,{ch\
ildren:"bytes"})," ",s("code",{children:Ka(e,t)})]})}function kn({record:e})\
{let{message:t,form:n}=e;if(e.isRemoved)return s(Te,{tone:"warn",children:"r\
emoved"});if(kr(e))return s(Te,{tone:"warn",children:"key erased"});if(n==="\
null")return s(Te,{children:"no value"});if(n==="bytes")return s(Al,{base64:\
t,max:16});if(t==="")return s("span",{class:"note",children:"empty"});let o=\
t.length-_o.row;return s(R,{children:[s("code",{class:"preview",children:M(t\
,_o.row)}),o>0&&s("span",{class:"note",children:he(o,"more character")})]})}\
function Bs(e){let{log:t,offset:n}=e,o=Tr(t,{offset:n}),r=X(o,async m=>za(aw\
ait m.text(o)),{everyMs:1/0}),i=X(o,lu(t,n),{everyMs:1/0,isPaused:!Yt(t)}),[\
l,a]=i.value??[n-1,n+1],u=Ze(null);dt(()=>{let m=document.activeElement;retu\
rn()=>{m instanceof HTMLElement&&m.focus({preventScroll:!0})}},[]),dt(()=>{u\
.current?.contains(document.activeElement)||u.current?.focus()},[n]);let d=s\
(Ve,{to:ae({record:"",as:""}),children:"Close"});return s("div",{class:"besi\
de",ref:u,tabIndex:-1,children:s(ce,{id:"record",title:\`Record \${S(n)}\`,t\
ools:d,children:[s(ie,{of:r,what:"this record"}),r.value&&s(uh,{record:r.val\
ue,path:o}),r.value&&s(Od,{log:t,offset:n}),s("div",{class:"card-foot",child\
ren:[s(Ve,{to:l>=t.startOffset&&ae({record:l}),children:"Previous"}),s(Ve,{t\
o:a<t.endOffset&&ae({record:a}),children:"Next"}),s(Ve,{to:t.endOffset>0&&ae\
({record:t.endOffset-1}),children:"Newest"})]})]})})}function uh({record:e,p\
ath:t}){if(e.isRemoved)return s("div",{class:"card-body",children:s("p",{chi\
ldren:[s(kn,{record:e})," Compaction or an erasure has removed this record. \
No other record ever gets its offset."]})});let{timestamp:n,producedAtMs:o,f\
orm:r,message:i,headers:l={}}=e,a=Object.entries(l).map(([h,b])=>({name:h,va\
lue:b})),u=e.headerList??a,d=[["Time",s(ht,{at:n})]];o!==void 0&&d.push(["Pr\
oducer's time",Kt(o)]),d.push(["Key",s(wo,{record:e,max:_o.card})]);let m=r=\
=="bytes"?Be(atob(i).length):he(i.length,"character");return d.push(["Value"\
,r==="null"?s(kn,{record:e}):\`\${r}, \${m}\`]),s("div",{class:"card-body",c\
hildren:[s(Me,{as:"list",facts:d}),kr(e)&&s("p",{class:"note",children:"This\
 is the tombstone of an erasure, which removes the key's earlier records. La\
ter, it is removed too."}),u.length>0&&s("h3",{children:"Headers"}),u.length\
>0&&s(Me,{as:"list",facts:u.slice(0,Dd).map(ch)}),r!=="null"&&s(dh,{record:e\
,path:t}),s("p",{class:"note",children:[i.length>_o.card||u.length>Dd?"This \
is only a part. ":"",s("a",{href:t,onClick:ys,children:"Show all as JSON"})]\
})]})}function ch({name:e,value:t,encoding:n}){let o=Dl(e,1e3);return t===nu\
ll?[o,s(Te,{children:"no value"})]:n==="base64"?[o,s(Al,{base64:t,max:Gs})]:\
[o,s("code",{children:Dl(t,_o.card)})]}function dh({record:e,path:t}){let{me\
ssage:n,form:o}=e,r=Mn(()=>o==="bytes"?void 0:Ja(n,_o.card),[e]),i=[...r?["J\
SON"]:[],...o==="bytes"?[]:["Text"],"Bytes"],l=i.find(d=>d===oe.value.query.\
as)??i[0],a={Accept:"application/octet-stream"},u=X(t,async d=>{let m=await \
d.blob(t,{headers:a}),h=Qa(new Uint8Array(await m.slice(0,Gs).arrayBuffer())\
);return m.size>Gs?\`\${h}
\${he(m.size-Gs,"more byte")}\`:h},{everyMs:1/0,isPaused:l!=="Bytes"});retur\
n s(R,{children:[s("nav",{class:"switch","aria-label":"Show the value as",ch\
ildren:i.map(d=>s("a",{href:ae({as:d}),"aria-current":d===l?"true":void 0,ch\
ildren:d}))}),s(ie,{of:u,what:"the bytes"}),s("pre",{tabIndex:0,role:"group"\
,"aria-label":"Value",class:l==="Bytes"?"dump":"",children:[l==="JSON"&&r?.m\
ap(({kind:d,text:m})=>s("span",{class:d,children:M(m)})),l==="Text"&&M(n,_o.\
card),l==="Bytes"&&u.value]})]})}var fh=[{title:"Offset",kind:"tight",cell:(\
{offset:e})=>s("a",{href:ae({record:e}),"aria-label":\`Read offset \${e}\`,c\
hildren:S(e)})},{title:"Time",kind:"tight",cell:({timestamp:e})=>s(ht,{at:e}\
)},{title:"Key",cell:e=>s(wo,{record:e})},{title:"Value",kind:"wide",cell:e=\
>s(kn,{record:e})}];function Ad({log:e}){let{from:t="",key:n="",record:o=""}\
=oe.value.query,r=t==="",i=\`\${t} \${n}\`,[l,a]=te(void 0);wn(()=>a(void 0)\
,[i]);let u=l===i,d=X(i,r?cu(e,n):uu(e,t,n),r?{everyMs:500,everyMsMax:3e3,is\
Paused:u}:{everyMs:1/0}),{value:m,problem:h}=d,b=u?"Paused":m&&!h?"Live":"Co\
nnecting",y=so(o),v=r&&s(R,{children:[s(Te,{tone:b==="Live"?"good":"plain",c\
hildren:b}),s("button",{type:"button",onClick:()=>a(u?void 0:i),children:u?"\
Resume":"Pause"})]}),P=r?m?.records.at(-1)?.offset:void 0;return s("div",{cl\
ass:y===void 0?"split":"split open",children:[y!==void 0&&s(Bs,{log:e,offset\
:y}),s(ce,{id:"records",title:r?"Newest records":"Records",tools:v,children:\
[s("div",{class:"toolbar",children:[s(hh,{}),s(ph,{log:e,page:m})]}),s(ie,{o\
f:d,what:"the records"}),h?.code==="keys-not-kept"&&s("p",{class:"card-body"\
,children:s("a",{href:K(["logs",e.name],{tab:"search",key:n}),children:"Sear\
ch without an index"})}),s(mt,{title:r?"Records, newest first":"Records, old\
est first",columns:fh,rows:r?m?.records.toReversed():m?.records,idOf:({offse\
t:L})=>L,chosenId:y,empty:r?mh(e,n):"There are no records on this page.",has\
Failed:h!==void 0})]}),s(Bo,{text:P===void 0?"":\`Newest offset: \${P}.\`,ev\
eryMs:2e4})]})}function mh(e,t){let{startOffset:n,endOffset:o}=e;return t===\
""||n===o?"There are no records yet.":\`None of \${fs([e])}\${he(o-n,"record\
")} has this key.\`}function ph(e){let{from:t="",key:n=""}=oe.value.query,{l\
og:o,page:r}=e,i=r?.records[0]?.offset??Math.min(r?.next??0,o.endOffset),l=\`\
before:\${i}\`,a=r?.next??1/0,u=t!=="earliest"&&i>Math.max(o.startOffset,r?.\
startOffset??0);return s("nav",{class:"row","aria-label":"Pages of records",\
children:[n!==""&&s(Ve,{to:ae({key:"",from:""}),children:["Clear key ",M(n,3\
0)]}),s(Ve,{to:t!=="earliest"&&ae({from:"earliest"}),children:"Oldest"}),s(V\
e,{to:n===""&&u&&ae({from:l}),children:"Older"}),s(Ve,{to:t!==""&&a<o.endOff\
set&&ae({from:a}),children:"Newer"}),s(Ve,{to:t!==""&&ae({from:""}),children\
:"Follow"})]})}function gh(e,t){if(e==="Key")return ae({key:t,from:"",record\
:""});if(e==="Offset"){let o=so(t);return o===void 0?void 0:ae({key:"",from:\
o,record:o})}let n=new Date(t);if(!Number.isNaN(n.getTime()))return ae({from\
:\`timestamp:\${n.toISOString()}\`,record:""})}function hh(){let[e,t]=te(oe.\
value.query.key?"Key":"Offset"),[n,o]=te(!1),r=l=>{let a=gh(e,ye(l,"place"))\
;o(a===void 0),a!==void 0&&Nt(a)},i={name:"place","aria-label":e,"aria-inval\
id":n};return s("form",{class:"row",autocomplete:"off",onSubmit:l=>{l.preven\
tDefault(),r(l.currentTarget)},children:[s("select",{"aria-label":"Jump to",\
value:e,onChange:l=>{t(l.currentTarget.value),o(!1)},children:["Offset","Tim\
e","Key"].map(l=>s("option",{value:l,children:l}))}),e==="Time"?s("input",{.\
..i,type:"datetime-local",step:1},e):s("input",{...i,type:"text",placeholder\
:e==="Key"?"order-7":"0"},e),e==="Time"&&s("span",{class:"note",children:Ft}\
),s("button",{type:"submit",children:"Go"}),n&&s("p",{class:"fault",role:"al\
ert",children:e==="Time"?"Enter a day and a time.":"An offset is a whole num\
ber from 0."})]})}var $d={pending:["warn","Some member still has the records\
"],"values-removed":["plain","Only the tombstone still has the key"],done:["\
good","No member has the key or its records"]},yh=[{title:"Offset",kind:"tig\
ht",cell:({offset:e})=>S(e),rank:e=>e.offset},{title:"Started",kind:"tight",\
cell:({startedAt:e})=>s(ht,{at:e})},{title:"State",kind:"long",cell:({state:\
e})=>s(R,{children:[s(Te,{tone:$d[e][0],children:e}),s("span",{class:"sub",c\
hildren:$d[e][1]})]})},{title:"Waits for",kind:"long",cell:({waitsFor:e,unse\
enBy:t})=>s(R,{children:[M(e.join("; "),1e3)||"\\u2013",t&&s("span",{class:"\
sub",children:["Not yet seen by ",M(t.join(", "),1e3)]})]})}];function Vd(e)\
{let{log:t,refusal:n}=e,o=X(t.name,async i=>bh(i,t),{isPaused:n!==void 0}),r\
=\`\${he(t.erasing??0,"erasure")} under way.\`;return s(R,{children:[s(_h,{.\
..e}),s(ie,{of:o,what:"the erasures"}),s(Pt,{title:"Erasures",columns:yh,row\
s:n===void 0?o.value:[],hasFailed:o.problem!==void 0,idOf:({offset:i})=>i,te\
xtOf:({offset:i,state:l})=>\`\${i} \${l}\`,order:"Offset",empty:n===void 0?"\
No key has been erased.":\`\${r} \${n}\`})]})}async function bh(e,{name:t,id\
:n}){let o=[];for(let r=0;r!==null;){let i=Z(["logs",t,"erasures"],{logId:n,\
from:r,isPassive:"true"}),l=await e.json(i);o.push(...l.erasures),r=l.next}r\
eturn o}function _h({log:e,partitions:t,refusal:n}){let{name:o,id:r,keys:i=!\
1,tombstoneMs:l=qo.tombstoneMs}=e,[a,u]=te(""),[d,m]=te(""),h=async()=>{let \
L=JSON.stringify({key:a,logId:r,...d!==""&&{encoding:d}}),D=await Qe(Z(["log\
s",o,"erasures"]),{method:"POST",body:L});return u(""),\`Started the erasure\
 \${S(We(await D.text()).offset)}.\`},b=t.length===1?"":\`all \${S(t.length)\
} partitions of \`,y=\`"\${M(a,500)}"\`,v=s(R,{children:[s("p",{children:["T\
his removes all records of the key ",s("code",{class:"exact",children:y})," \
from"," ",b+M(o),", on every member. You can't undo it."]}),s("p",{class:"no\
te",children:["A tombstone with the key stays for ",un(l),". Backups aren't \
changed."]})]}),P=i?void 0:"Turn on the index by key in the settings first."\
;return s(ce,{id:"erase",title:"Erase a key",children:s("div",{class:"card-b\
ody",children:[s("p",{class:"note",children:["An erasure permanently removes\
 all records that a key has so far. ",P]}),s("div",{class:"row",children:[s(\
"input",{type:"text","aria-label":"Key to erase",placeholder:"Key",spellchec\
k:!1,autocapitalize:"off",autocomplete:"off",value:a,onInput:L=>u(L.currentT\
arget.value)}),s("select",{"aria-label":"Form of the key",onChange:L=>m(L.cu\
rrentTarget.value),children:[s("option",{value:"",children:"text"}),s("optio\
n",{value:"base64",children:"bytes in base64"})]}),s(Oe,{change:h,refusal:n?\
?P??(a===""?"Type a key first.":void 0),question:{title:\`Erase a key in \${\
M(o)}?\`,body:v,verb:"Erase",name:o},isDangerous:!0,children:"Erase the key"\
})]})]})})}function Js({name:e}){let t=sr(e),n=Ht(e,"admin"),o=t.value?.logs\
??[],[r]=o;if(r===void 0)return s(ie,{of:t,what:"compaction and erasures"});\
let i=o.some(({compact:l,erasing:a})=>(l??a)!==void 0);return s(R,{children:\
[i&&s(wu,{codes:["compaction-behind","compaction-with-retention","erasure-st\
uck","erasures-refused"]}),s(dd,{log:r,partitions:o,refusal:n}),s(Vd,{log:r,\
partitions:o,refusal:n})]})}var Qs={spellcheck:!1,autocapitalize:"off"},jd={\
message:btoa("{}"),json:!0,headers:{}};function Id({log:e,refusal:t}){return\
 s(Oe,{form:{title:"Create a schedule",body:s(R,{children:[s(ar,{title:"Name\
",name:"name"}),s(zd,{cron:""}),s(Wd,{content:jd,recordKey:""})]}),verb:"Cre\
ate",submit:async r=>{let i=bo(r,"name");if(await $l(e,i))throw lr(\`The sch\
edule \${i} already exists.\`);return\`Created the schedule \${i}. \${await \
Hd(e,r,{name:i,key:i})}\`}},refusal:t,children:"Create a schedule"})}functio\
n qd(e){let{log:t,refusal:n,schedule:o}=e,{name:r,cron:i,timeZone:l,everyMs:\
a}=o,u=async h=>{let b=await $l(t,r);if(b===void 0)throw lr(\`The schedule \$\
{r} was deleted.\`);return\`Changed the schedule \${r}. \${await Hd(t,h,b)}\`\
},d=s(R,{children:[s(zd,{cron:i,timeZone:l,everyMs:a}),s(wh,{log:t,name:r}),\
s("p",{class:"note",children:"A program that declares it at its start will c\
hange it back."})]}),m=\`Change the schedule \${M(r)}\`;return s(Oe,{form:{t\
itle:m,body:d,verb:"Save",submit:u},refusal:n,label:\`Change \${M(r)}\`,chil\
dren:"Change"})}async function $l(e,t){let n=Z(["logs",e.name,"schedules"],{\
logId:e.id,schedule:t}),o=await St(n).catch(Sr),[r]=We(await o.text()).sched\
ules;if(r===void 0||r.content!==void 0)return r;throw lr("A member runs a re\
lease that is too old for this. Upgrade it first.")}async function Hd(e,t,{n\
ame:n,key:o,content:r=jd}){let i=ye(t,"kind")==="cron"?{cron:ye(t,"cron").tr\
im(),timeZone:ye(t,"timeZone").trim()}:Wn(t,{fields:Ii,values:{}}),l=Ed(t,"v\
alue"),a=Ed(t,"key"),u=ye(t,"as"),d=JSON.stringify({...i,...r,...l!==void 0&\
&{message:Gd(l)},...u!==""&&{json:u==="json"},key:a===""?n:a??o,encoding:"ba\
se64",logId:e.id}),m=Z(["logs",e.name,"schedules",n]),h=await Qe(m,{method:"\
PUT",body:d});return\`Its next run is at \${Kt(We(await h.text()).nextMs)}.\`\
}function Ed(e,t){return e.querySelector(\`[name=\${t}][data-edited]\`)?.val\
ue}function Fd({currentTarget:e}){e.setAttribute("data-edited","")}function \
zd({cron:e,timeZone:t=Ft,everyMs:n=36e5}){let[o,r]=te(e===void 0?"interval":\
"cron");return s(R,{children:[s("label",{children:["Runs",s("select",{name:"\
kind",value:o,onChange:i=>r(i.currentTarget.value),children:[s("option",{val\
ue:"cron",children:"by a cron rule"}),s("option",{value:"interval",children:\
"at an interval"})]})]}),o==="cron"?s("div",{class:"settings",children:[s("l\
abel",{children:["Cron rule",s("input",{name:"cron",...Qs,required:!0,placeh\
older:"0 9 * * 1-5",defaultValue:e})]}),s("label",{children:["Time zone",s("\
input",{name:"timeZone",...Qs,required:!0,defaultValue:t})]})]}):s(zn,{field\
s:Ii,values:{everyMs:n}})]})}function wh({log:e,name:t}){let n=X(t,async()=>\
$l(e,t),{everyMs:1/0}),{content:o,key:r=""}=n.value??{};return o===void 0?s(\
ie,{of:n,what:"its record"}):s(Wd,{content:o,recordKey:r})}function Wd(e){le\
t t=vh(e.content.message),[n,o]=te(e.content.json?"json":"text");return s(R,\
{children:[s("div",{class:"settings",children:[s("label",{children:["Key",s(\
"input",{name:"key",...Qs,placeholder:"the schedule's name",defaultValue:e.r\
ecordKey,onInput:Fd})]}),s("label",{children:["Store the value as",s("select\
",{name:"as",value:n,onChange:r=>o(r.currentTarget.value),children:[s("optio\
n",{value:"json",children:"JSON"}),s("option",{value:"text",children:"text"}\
)]})]})]}),s("label",{children:["Value",s("textarea",{name:"value",...Qs,row\
s:3,placeholder:t===void 0?"Bytes, which stay unless you type here":"",defau\
ltValue:t,onInput:Fd})]})]})}function Gd(e){return btoa(Array.from(new TextE\
ncoder().encode(e),t=>String.fromCharCode(t)).join(""))}function vh(e){let t\
=new TextDecoder().decode(Uint8Array.from(atob(e),n=>n.charCodeAt(0)));retur\
n Gd(t)===e?t:void 0}var xh=50,Bd=30;function Us(e){let{log:t}=e,{from:n}=oe\
.value.query,o={logId:t.id,after:n,limit:xh},r=Z(["logs",t.name,"schedules"]\
,o),i=X(r,async u=>u.json(r)),l=[{title:"Name",cell:u=>s(kh,{...u})},{title:\
"Rule",kind:"wide",cell:u=>s(Sh,{...u})},{title:"Next run",kind:"tight",cell\
:({nextMs:u})=>Jd(u)},{title:"Last run",kind:"tight",cell:({lastMs:u})=>Jd(u\
)},{title:"Last record",kind:"number",cell:({lastOffset:u})=>u===null?"\\u20\
13":s("a",{href:K(["logs",t.name],{from:u,record:u}),children:S(u)})},{title\
:"Actions",kind:"actions",cell:u=>s(R,{children:[s(qd,{...e,schedule:u}),s(C\
h,{...e,name:u.name})]})}],a=i.value?.next??void 0;return s(ce,{id:"schedule\
s",title:"Schedules",tools:s(Id,{...e}),children:[s(ie,{of:i,what:"the sched\
ules"}),s(mt,{title:"Schedules",columns:l,rows:i.value?.schedules,hasFailed:\
i.problem!==void 0,idOf:({name:u})=>u,empty:\`This log has no \${n===void 0?\
"":"more "}schedules.\`}),(n!==void 0||a!==void 0)&&s("div",{class:"card-foo\
t",children:[s(Ve,{to:n!==void 0&&ae({from:""}),children:"First"}),s(Ve,{to:\
a!==void 0&&ae({from:a}),children:"Next"})]})]})}function Jd(e){return e===n\
ull?"\\u2013":s(ht,{at:new Date(e).toISOString()})}function kh({name:e,key:t\
}){let n=M(t,Bd)+(t.length>Bd?"\\u2026":"");return s(R,{children:[M(e)," ",t\
!==e&&s("span",{class:"sub",children:["key ",n]})]})}function Sh({cron:e,tim\
eZone:t="UTC",everyMs:n=0}){return e===void 0?s(R,{children:["every ",un(n)]\
}):s(R,{children:[s("code",{children:M(e,200)})," ",s("span",{class:"sub",ch\
ildren:M(t)})]})}function Ch({log:e,refusal:t,name:n}){let o=M(n),r=async()=\
>{let l=Z(["logs",e.name,"schedules",n],{logId:e.id});return await Qe(l,{met\
hod:"DELETE"}),\`Deleted the schedule \${o}.\`},i=s("p",{children:"Its recor\
ds stay in the log. A program that declares it at its start will create it a\
gain."});return s(Oe,{change:r,refusal:t,label:\`Delete \${o}\`,question:{ti\
tle:\`Delete the schedule \${o}?\`,body:i,verb:"Delete"},isDangerous:!0,chil\
dren:"Delete"})}var Qd={records:1e4,characters:32*2**20},Ks=class{logCount;h\
asHoles;searched=0;matchCount=0;mayLackKeys=!1;matches=[];#t=0;#e;#n;#o;cons\
tructor(t,n,o){let{contains:r,key:i,since:l,until:a}=n,u=l===""?"earliest":\`\
timestamp:\${l}\`,d=a===""?"":\`timestamp:\${a}\`;this.logCount=t.length,thi\
s.hasHoles=t.some(Yt),this.#e=t.map(m=>({log:m,from:u,to:d})),this.#n={conta\
ins:r,key:i,scan:"true"},this.#o=o}get isDone(){return this.#e.length===0}ge\
t isFull(){return this.matches.length>=Qd.records||this.#t>=Qd.characters}ge\
t total(){let t=({log:n,from:o,to:r})=>(typeof r=="number"?r:n.endOffset)-(t\
ypeof o=="number"?o:n.startOffset);return this.searched+se(this.#e,n=>Math.m\
ax(0,t(n)))}dropMatches(){this.matches=[],this.#t=0}async run(t,n){for(let[o\
]=this.#e;o!==void 0&&!this.isFull;[o]=this.#e){let r=await this.#r(o,t);if(\
t.aborted)return;this.#s(o,r),n()}}async#r({log:t,from:n,to:o},r){try{return\
 await this.#o(t,{...this.#n,from:n,to:o},r)}catch(i){if(i.code!=="offset-tr\
immed")throw i;return this.#o(t,{...this.#n,from:"earliest",to:o},r)}}#s({lo\
g:t,to:n},o){let{records:r,next:i,from:l,to:a,keysMayBeMissing:u}=io(o);if(i\
===null||l===void 0||a===void 0)throw new Error("it doesn't say how far the \
search has come");let d=Ba(o),m=r.map((h,b)=>({log:t,record:h,text:d[b]??""}\
));m.length>0&&(this.matches=[...this.matches,...m].sort(Ph)),this.matchCoun\
t+=m.length,this.#t+=se(d,({length:h})=>h),this.searched+=Math.min(i,a)-l,th\
is.mayLackKeys||=u===!0,this.#e.shift(),i<a&&this.#e.push({log:t,from:i,to:t\
.compact===!0?n:a})}lines(){return this.matches.map(({log:t,text:n})=>\`{\${\
this.logCount>1?\`"partition":\${et(t.name)},\`:""}\${n.slice(1)}
\`)}};function Ph(e,t){return e.log===t.log?e.record.offset-t.record.offset:\
Date.parse(e.record.timestamp)-Date.parse(t.record.timestamp)||et(e.log.name\
)-et(t.log.name)}function Ys({logs:e}){let{contains:t="",key:n="",since:o=""\
,until:r="",all:i=""}=oe.value.query,l={contains:t,key:n,since:o,until:r},a=\
JSON.stringify(l),[u,d]=te(0);return s(R,{children:[s(ce,{id:"search",title:\
"Search",children:s(Th,{criteria:l,onStart:h=>{let b=Mh(h),y=Object.values(b\
).join("")==="";Nt(K(oe.value.path,{tab:"search",...b,all:y?1:""})),d(u+1)}}\
)}),t+n+o+r+i!==""&&s(Lh,{logs:e,criteria:l},\`\${u} \${a}\`)]})}function Mh\
(e){let t=r=>ye(e,r)&&new Date(ye(e,r)).toISOString(),[n,o]=[ye(e,"contains"\
),ye(e,"key")];return{contains:n,key:o,since:t("since"),until:t("until")}}fu\
nction Th(e){let{contains:t,key:n,since:o,until:r}=e.criteria,i={type:"text"\
,spellcheck:!1,autocapitalize:"off"},l={type:"datetime-local",step:1,max:"99\
99-12-31T23:59"},a=u=>u&&Kt(Date.parse(u)).replace(" ","T").slice(0,19);retu\
rn s("form",{class:"card-body",autocomplete:"off",onSubmit:u=>{u.preventDefa\
ult(),e.onStart(u.currentTarget)},children:[s("div",{class:"criteria",childr\
en:[s("label",{children:["Text in the value",s("input",{name:"contains",...i\
,defaultValue:t},t)]}),s("label",{children:["Key",s("input",{name:"key",...i\
,defaultValue:n},n)]}),s("label",{children:["Appended from (",Ft,")",s("inpu\
t",{name:"since",...l,defaultValue:a(o)},o)]}),s("label",{children:["Appende\
d before (",Ft,")",s("input",{name:"until",...l,defaultValue:a(r)},r)]})]}),\
s("div",{class:"row",children:[s("button",{type:"submit",class:"primary",chi\
ldren:"Search"}),s("span",{class:"note",children:"Every field is optional. U\
pper and lower case differ."})]})]})}function Rh({logs:e,criteria:t}){let n=\
Mn(()=>new Ks(e,t,async(d,m,h)=>(await St(Tr(d,m),{signal:h})).text()),[]),[\
o,r]=te(!0),[i,l]=te(void 0),[,a]=te({});dt(()=>{if(!o)return;let d=new Abor\
tController,m=h=>{d.signal.aborted||(l(h),r(!1))};return l(void 0),n.run(d.s\
ignal,()=>a({})).then(()=>m(),h=>m(an(h))),()=>d.abort()},[o]);let u=()=>{!o\
&&n.isFull&&n.dropMatches(),r(!o)};return{search:n,isRunning:o&&!n.isDone,pr\
oblem:i,toggle:u}}function Lh(e){let{logs:t}=e,{search:n,isRunning:o,problem\
:r,toggle:i}=Rh(e),{record:l="",partition:a=""}=oe.value.query,u=so(l),d=t.f\
ind(({name:P})=>et(P)===Number(a))??t[0],{rows:m,foot:h}=wl(n.matches),b=Nh(\
n,o,t[0]),y=n.isFull?"Drop these and continue":"Continue",v=s(R,{children:[!\
n.isDone&&s("button",{type:"button",onClick:i,children:o?"Stop":y}),m.length\
>0&&s("button",{type:"button",onClick:()=>Dh(n,t[0]?.name??""),children:["Do\
wnload ",he(n.matches.length,"record")]})]});return s("div",{class:u===void \
0?"split":"split open",children:[u!==void 0&&d&&s(Bs,{log:d,offset:u}),s(ce,\
{id:"matches",title:"Matches",tools:v,children:[s("div",{class:"card-body",c\
hildren:[s("p",{id:"progress",children:b}),!n.isDone&&s("progress",{"aria-la\
bel":"Searched records",value:n.searched,max:n.total}),n.mayLackKeys&&s("p",\
{class:"notice warn",children:"The log is compacted, so keys with a later re\
cord may be missing."}),r&&s("p",{class:"notice warn",role:"alert",children:\
[s("strong",{children:"The search has failed."})," ",M(r.message,500)]})]}),\
m.length>0&&s(mt,{title:"Matches, oldest first",columns:Oh(n.logCount>1),row\
s:m,idOf:P=>\`\${P.log.name} \${P.record.offset}\`,chosenId:\`\${d?.name??""\
} \${l}\`,empty:""}),h]}),s(Bo,{text:b,everyMs:5e3})]})}function Nh(e,t,n){l\
et{searched:o,total:r,matchCount:i,matches:l,logCount:a}=e,u=n?.partitions==\
=void 0?"":\` in partition \${et(n.name)}\`,d=a>1?\` in all \${S(a)} partiti\
ons\`:u,m=\`\${he(r,e.hasHoles?"offset":"record")}\${d}\`,h=i>1?"match":"mat\
ches",b=i-l.length,y=b>0?\` The page has dropped \${S(b)} of the matches.\`:\
"";if(e.isDone&&r===0)return\`There are no records to search\${d}.\`;if(e.is\
Done)return\`\${i===0?"None":S(i)} of \${m} \${h}.\${y}\`;let v=t?"Searched"\
:"Stopped after",P=e.isFull?" The page can't hold more.":"",L=\`\${S(i)} fou\
nd so far.\`;return\`\${v} \${S(o)} of \${m}. \${L}\${y}\${P}\`}function Oh(\
e){return[{title:"Offset",kind:"tight",cell:({log:n,record:{offset:o}})=>{le\
t r=e?et(n.name):void 0,i=r===void 0?"":\` of partition \${r}\`;return s("a"\
,{href:ae({record:o,partition:r}),"aria-label":\`Read offset \${o}\${i}\`,ch\
ildren:S(o)})}},{title:"Time",kind:"tight",cell:({record:n})=>s(ht,{at:n.tim\
estamp})},...e?[{title:"Partition",kind:"number",cell:({log:n})=>et(n.name)}\
]:[],{title:"Key",cell:({record:n})=>s(wo,{record:n})},{title:"Value",kind:"\
wide",cell:({record:n})=>s(kn,{record:n})}]}function Dh(e,t){let n=document.\
createElement("a");n.href=URL.createObjectURL(new Blob(e.lines(),{type:"appl\
ication/x-ndjson"})),n.download=\`\${t.slice(0,200)}.jsonl\`,n.click(),Je.se\
tTimer(6e4,()=>URL.revokeObjectURL(n.href))}function Ud({name:e}){let t=Z(["\
logs",e]),n=X(t,async(u,d)=>Wo([await u.json(t)],d)),o=Ht(e),r=n.problem?.co\
de==="unknown-log",i=n.value?.logs[0],l=r?void 0:i,a=oe.value.query.append!=\
=void 0;return s(R,{children:[s(tt,{title:e,above:[["Logs",K([])]],children:\
l&&s("a",{class:"button primary",href:ae({append:a?"":1}),"aria-expanded":a,\
children:"Append a record"})}),s(ie,{of:r?{problem:n.problem}:n,what:"this l\
og"}),l&&s(ur,{log:l,children:Ah(e)}),l&&s($h,{log:l}),s(js,{reason:o}),a&&i\
&&s(Td,{log:i,refusal:o}),l&&s(Vh,{log:l,refusal:o},l.id)]})}function Ah(e){\
let{tab:t}=oe.value.query;return t==="settings"?"The settings belong to the \
whole topic.":t==="removal"&&Xe(e)===e?"This tab covers the whole topic.":"T\
his page covers only this partition."}function $h({log:e}){let{indexedOffset\
:t,endOffset:n}=e;return t===void 0?null:s("p",{id:"indexing",class:"notice \
plain",children:[s("strong",{children:"This node is still building the index\
 by key."})," It has reached offset"," ",S(t)," of ",S(n),"."]})}function Vh\
(e){let{log:t}=e,{name:n,startOffset:o,endOffset:r}=t,i=X(n,async m=>m.list(\
["logs",n,"cursors"])),l=Hr(n),a=oe.value.query.tab,u=["search","cursors","q\
ueues","schedules","removal","settings"].find(m=>m===a)??"records",d=i.value\
?.length?Math.max(...i.value.map(m=>m.lag)):void 0;return s(R,{children:[s(M\
e,{as:"tiles",facts:[["Records/s",ve(t.rate,ln)],[Io(Yt(t)),S(r-o)],["Size",\
Be(t.bytes)],["Start offset",S(o)],["End offset",S(r)],["Largest lag",ve(d,S\
)]]}),s(jn,{current:u,tabs:[["records","Records"],["search","Search"],["curs\
ors","Cursors",ve(i.value?.length,S)],["queues","Queues",ve(l.value?.length,\
S)],["schedules","Schedules"],["removal","Compact and erase"],["settings","S\
ettings"]]}),u==="records"&&s(Ad,{log:t}),u==="search"&&s(Ys,{logs:[t]}),u==\
="cursors"&&s(Rd,{...e,cursors:i}),u==="queues"&&s(Ml,{queues:l,tools:s(qs,{\
log:t,logs:[]})}),u==="schedules"&&s(Us,{...e}),u==="removal"&&s(Js,{name:n}\
),u==="settings"&&s(Is,{topic:Xe(n)})]})}var Kd=25,El=["dead","delayed","wai\
ting","active"],Vl={state:"delayed",run:["Run","run"]},Yd={dead:{state:"dead\
",title:"Dead jobs",run:["Retry","retry"]},waiting:{state:"waiting",title:"W\
aiting jobs"},active:{state:"active",title:"Active jobs"},delayed:{...Vl,tit\
le:"Delayed jobs"},retries:{...Vl,title:"Retries",part:{hasFailed:"true",oth\
ers:"Jobs that are planned for later stay as they are."}},planned:{...Vl,tit\
le:"Planned jobs",part:{hasFailed:"false",others:"Retries stay as they are."\
}}},Eh={title:"Worker",cell:({worker:e="\\u2013"})=>M(e)};function Zd(e){let\
[t,n]=te(!1);return t?s(zr,{...e,list:"delayed"},"all"):s(R,{children:[s(zr,\
{...e,list:"retries",onOlder:()=>n(!0)}),s(zr,{...e,list:"planned"})]})}func\
tion Xd(){let{key:e=""}=oe.value.query,t=n=>ae({key:n,from:"",retriesFrom:""\
});return s("form",{class:"row",role:"search",autocomplete:"off",onSubmit:n=\
>{n.preventDefault(),Nt(t(ye(n.currentTarget,"key")))},children:[s("input",{\
name:"key",type:"text","aria-label":"Only jobs with this key",placeholder:"K\
ey",defaultValue:e,spellcheck:!1,autocapitalize:"off"},e),s("button",{type:"\
submit",children:"Filter"}),e!==""&&s(Ve,{to:t(""),children:"All keys"})]})}\
function ef(e){let{key:t}=oe.value.query;return e.toLowerCase()+(t?\` with t\
he key \${M(t,80)}\`:"")}function zr(e){let{queue:t,list:n}=e,{state:o,title\
:r,part:i}=Yd[n],[l,a]=n==="retries"?[n,"retriesFrom"]:["jobs","from"],{[a]:\
u,key:d}=oe.value.query,m={id:t.id,from:u,key:d,hasFailed:i?.hasFailed,limit\
:Kd},h=Z(["logs",t.log,"queues",t.name,o],m),b=X(h,async P=>io(await P.text(\
h)));dt(()=>{b.problem?.code==="unsafe-change"&&e.onOlder?.()});let y=b.valu\
e?.next??void 0,v=i||d?u!==void 0||b.value?.records[0]:t[o]>0;return s(ce,{i\
d:l,title:r,tools:v&&s(of,{...e}),children:[s(ie,{of:b,what:"the jobs"}),s(m\
t,{title:r,columns:jh(e),rows:b.value?.records,hasFailed:b.problem!==void 0,\
idOf:({offset:P})=>P,empty:\`There are no \${u===void 0?"":"more "}\${ef(r)}\
.\`}),(u!==void 0||y!==void 0)&&s("div",{class:"card-foot",children:[s(Ve,{t\
o:u!==void 0&&ae({[a]:""}),children:"First"}),s(Ve,{to:y!==void 0&&ae({[a]:y\
}),children:"Next"})]})]})}function tf({queue:e}){let{from:t}=oe.value.query\
,n={id:e.id,before:t,limit:Kd},o=Z(["logs",e.log,"queues",e.name,"finished"]\
,n),r=X(o,async l=>io(await l.text(o))),i=r.value?.next??void 0;return s(ce,\
{id:"jobs",title:"Finished jobs",children:[s(ie,{of:r,what:"the jobs"}),s(mt\
,{title:"Finished jobs",columns:[...nf(e),{title:"Value",kind:"wide",cell:l=\
>s(kn,{record:l})},{title:"Outcome",kind:"tight",cell:({outcome:l="\\u2013"}\
)=>l},{title:"Added",kind:"tight",cell:({timestamp:l})=>s(ht,{at:l})}],rows:\
r.value?.records,hasFailed:r.problem!==void 0,idOf:({offset:l})=>l,empty:"Th\
ere are no finished jobs here."}),(t!==void 0||i!==void 0)&&s("div",{class:"\
card-foot",children:[s(Ve,{to:t!==void 0&&ae({from:""}),children:"Newest"}),\
s(Ve,{to:i!==void 0&&ae({from:i}),children:"Older"})]})]})}function Fh({prog\
ress:e}){return\`Progress: \${JSON.stringify(e)}\`}function nf(e){return[{ti\
tle:"Offset",kind:"tight",cell:({offset:t})=>s("a",{href:K(["logs",e.log],{f\
rom:t,record:t}),children:S(t)})},{title:"Key",cell:t=>s(wo,{record:t})}]}fu\
nction jh(e){let{queue:t,list:n}=e,o=n==="dead"?"Died":"Due";return[...nf(t)\
,{title:n==="planned"?"Value":"Value and last error",kind:"wide",cell:r=>s(R\
,{children:[s(kn,{record:r}),r.priority!==void 0&&s("div",{children:["Priori\
ty: ",r.priority]}),r.progress!==void 0&&s(kn,{record:{...r,form:"text",mess\
age:Fh(r)}}),r.error!=null&&s(Ih,{text:r.error})]})},...n==="active"?[Eh]:[]\
,{title:"Attempts",kind:"number",cell:({attempt:r=0})=>S(r)},{title:o,kind:"\
tight",cell:({diedAt:r,dueAt:i=""})=>s(ht,{at:r??i})},{title:"Actions",kind:\
"actions",cell:({offset:r})=>s(of,{...e,offset:r})}]}function of(e){let{queu\
e:t,refusal:n,offset:o}=e,{state:r,title:i,part:l,run:[a,u]=[]}=Yd[e.list],d\
=o===void 0,m=d?\`all \${ef(i)}\`:\`job \${o}\`,{key:h}=oe.value.query,b={id\
:t.id,key:h,offsets:o,hasFailed:l?.hasFailed},y=["logs",t.log,"queues",t.nam\
e,r],v=async(Q,F)=>{let ne=await Qe(Z(F,b),{method:Q});return he(We(await ne\
.text()).count,"job")},P=\`The queue has \${he(t[r],\`\${r} job\`)}.\`,L=l?.\
others??(h?"Jobs with other keys stay as they are.":P),D=d?\`\${L} \`:"",x=s\
("p",{children:[D,"Workers get them as soon as they are free."]}),C=s("p",{c\
hildren:[D,r==="active"&&"The worker is told to stop, but may have done the \
work. ","A dropped job never runs again. Its record stays in the log."]});re\
turn s(R,{children:[a&&u&&s(Oe,{change:async()=>\`\${await v("POST",[...y,u]\
)} will run now.\`,refusal:n,label:\`\${a} \${m}\`,...d&&{question:{title:\`\
\${a} \${m}?\`,body:x,verb:a}},children:d?\`\${a} all\`:a}),s(Oe,{change:asy\
nc()=>\`Dropped \${await v("DELETE",y)}.\`,refusal:n,label:\`Drop \${m}\`,qu\
estion:{title:\`Drop \${m}?\`,body:C,verb:"Drop"},isDangerous:!0,children:d?\
"Drop all":"Drop"})]})}function Ih({text:e}){let t=Ws(zs(e));return s(R,{chi\
ldren:[s("code",{class:"error",children:M(t)}),t!==e&&s("details",{children:\
[s("summary",{children:"Show the whole error"}),s("code",{class:"error",chil\
dren:M(e)})]})]})}var qh=[["Waiting","blue"],["Active","green"],["Delayed","\
amber"],["Dead","red"]];function Hh(e,t){let n=t?.queue.id===e.id?t:void 0,o\
=Je.wallNow(),{waiting:r,active:i,delayed:l,dead:a,done:u}=e,d=Cr(u-(n?.queu\
e.done??0),o-(n?.rates.at(-1)?.atMs??o));return{queue:e,jobs:lo(n?.jobs,{atM\
s:o,values:[r,i,l,a]}),rates:lo(n?.rates,{atMs:o,values:[d]})}}function rf({\
log:e,name:t}){let n=Z(["logs",e,"queues",t]),o=X(n,async(b,y)=>Hh(await b.j\
son(n),y)),r=Z(["logs",e]),i=X(r,async b=>b.json(r),{everyMs:1e4}).value,l=H\
t(e),a=o.problem?.code.startsWith("unknown-")===!0,u=a?void 0:o.value,d=u?.q\
ueue,m=async()=>{let b=JSON.stringify({id:d?.id,paused:!d?.paused});return a\
wait Qe(n,{method:"PUT",body:b}),d?.paused?"The queue runs again.":"The queu\
e is paused. Active jobs finish."},h=[["Queues",K(["queues"])],[e,K(["logs",\
e],{tab:"queues"})]];return s(R,{children:[s(tt,{title:t,above:h,beside:d&&s\
(Zt,{of:Ir(d)}),children:d&&s(Oe,{change:m,refusal:l,children:d.paused?"Resu\
me":"Pause"})}),s(ie,{of:a?{problem:o.problem}:o,what:"this queue"}),d&&i&&s\
(ur,{log:i,children:"This queue gets no records of the others."}),d?.countin\
g&&s("p",{id:"counting",class:"notice plain",children:[s("strong",{children:\
"The leader is still counting."})," Until it has finished, some delayed jobs\
 count as waiting."]}),s(js,{reason:l}),u&&s(zh,{...u,log:i,refusal:l},d?.id\
)]})}function zh(e){let{queue:t,log:n,refusal:o}=e,r=oe.value.query.tab,i=[.\
..El,"finished","workers","schedules","settings"].find(u=>u===r)??"dead",l=E\
l.find(u=>u===i),a=t.waiting===0?"\\u2013":ft(t.oldestMs);return s(R,{childr\
en:[s(Me,{as:"tiles",facts:[...Pl([t]).slice(0,-1),["Oldest waiting",a]]}),s\
("div",{class:"pair",children:[s(ho,{title:"Jobs",lines:qh,points:e.jobs,for\
mat:ln}),s(ho,{title:"Done",lines:[["Jobs/s","green"]],points:e.rates,format\
:ln})]}),s(jn,{current:i,kept:{key:oe.value.query.key},tabs:[["dead","Dead",\
S(t.dead)],["delayed","Delayed",S(t.delayed)],["waiting","Waiting",S(t.waiti\
ng)],["active","Active",S(t.active)],["finished","Finished"],["workers","Wor\
kers",S(t.workers.length)],["schedules","Schedules"],["settings","Settings"]\
]}),l&&s(Xd,{}),l==="delayed"&&s(Zd,{queue:t,refusal:o}),l&&l!=="delayed"&&s\
(zr,{queue:t,list:l,refusal:o}),i==="finished"&&s(tf,{queue:t}),i==="workers\
"&&s(ce,{title:"Workers",children:s(mt,{title:"Workers",columns:[{title:"Nam\
e",cell:({name:u})=>M(u)},{title:"Active jobs",kind:"number",cell:({active:u\
})=>S(u)}],rows:t.workers.map((u,d)=>({...u,at:d})),idOf:({at:u})=>u,empty:"\
No worker is connected."})}),i==="schedules"&&n&&s(Us,{log:n,refusal:o}),i==\
="settings"&&s(yd,{queue:t,refusal:o})]})}var sf=({startOffset:e,endOffset:t\
})=>t-e,Wh=[["Records/s",({rate:e})=>e??0,ln],["Records",sf,ds],["Size",({by\
tes:e})=>e,Be],["Start offset",({startOffset:e})=>e,S],["End offset",({endOf\
fset:e})=>e,S]],Gh=[{title:"Name",cell:({name:e})=>s(R,{children:[s("a",{hre\
f:K(["logs",e]),children:["Partition ",et(e)]}),s("span",{class:"sub",childr\
en:M(e)})]}),rank:({name:e})=>e},...Wh.map(([e,t,n])=>({title:e,kind:"number\
",cell:o=>n(t(o),Yt(o)),rank:t}))];function lf({name:e}){let t=sr(e),n=t.pro\
blem?.code==="unknown-log",o=n?void 0:t.value?.logs;return s(R,{children:[s(\
tt,{title:e,above:[["Logs",K([])]],beside:o&&s(Te,{children:["Topic with ",h\
e(o.length,"partition")]})}),s(ie,{of:n?{problem:t.problem}:t,what:"this top\
ic"}),o&&s(Bh,{name:e,logs:o},o[0]?.id)]})}function Bh({name:e,logs:t}){let \
n=Ll(e),o=oe.value.query.tab,r=["search","groups","removal","settings"].find\
(u=>u===o)??"partitions",i=t[0]?.rate===null?null:se(t,u=>u.rate??0),l=n.val\
ue?.flatMap(({topics:u})=>u.filter(({topic:d})=>d===e)),a=l?.length?Math.max\
(...l.map(u=>u.lag)):void 0;return s(R,{children:[s(Me,{as:"tiles",facts:[["\
Records/s",ve(i,ln)],[Io(t.some(Yt)),S(se(t,sf))],["Size",Be(se(t,({bytes:u}\
)=>u))],["Partitions",S(t.length)],["Groups",ve(n.value?.length,S)],["Larges\
t lag",ve(a,S)]]}),s(jn,{current:r,tabs:[["partitions","Partitions",S(t.leng\
th)],["search","Search"],["groups","Groups",ve(n.value?.length,S)],["removal\
","Compact and erase"],["settings","Settings"]]}),r==="partitions"&&s(Pt,{ti\
tle:"Partitions",columns:Gh,rows:t,idOf:({id:u})=>u,textOf:u=>\`partition \$\
{et(u.name)} \${u.name}\`,order:"Name",empty:""}),r==="search"&&s(Ys,{logs:t\
}),r==="groups"&&s(Ol,{groups:n,logs:t}),r==="removal"&&s(Js,{name:e}),r==="\
settings"&&s(Is,{topic:e}),r==="settings"&&s(Jh,{name:e})]})}function Jh({na\
me:e}){let t=Z(["topics",e]),{value:n}=X(t,async r=>r.json(t),{everyMs:1e4})\
,o=Object.entries(n?.config??{});return o.length===0?null:s(ce,{title:"Setti\
ngs from Kafka's clients",children:s("div",{class:"card-body",children:s(Me,\
{as:"list",facts:o.map(([r,i])=>[M(r),M(i)])})})})}function af(e){let t=Ze(n\
ull);return wn(()=>{document.title=\`\${e.server}: Token needed \\xB7 proglo\
g\`,t.current?.focus()},[e.server]),s("main",{class:"sign-in",children:s("fo\
rm",{class:"card card-body",autocomplete:"off",onSubmit:n=>{n.preventDefault\
(),Ya(ye(n.currentTarget,"token").trim())},children:[s("img",{src:"dashboard\
/icon.svg",alt:"",width:"40",height:"40"}),s("h1",{children:[e.server," need\
s a token"]}),s("p",{class:"note",id:"token-note",children:"A token is a sec\
ret from the cluster's access file. This page keeps it until you close the t\
ab."}),s("label",{children:["Token",s("input",{ref:t,name:"token",type:"pass\
word",autocomplete:"off",required:!0,"aria-invalid":e.isRefused,"aria-descri\
bedby":"token-fault token-note"})]}),e.isRefused&&s("p",{id:"token-fault",cl\
ass:"fault",children:"The node doesn't accept this token."}),s("button",{typ\
e:"submit",class:"primary",children:"Continue"})]})})}var Qh=[["Logs",[],"M4\
 6h16M4 12h16M4 18h10"],["Queues",["queues"],"M3 8l9-4 9 4-9 4zM3 12.5l9 4 9\
-4M3 17l9 4 9-4"],["Groups",["groups"],"M9 5a3 3 0 100 6 3 3 0 000-6M3 20a6 \
6 0 0112 0M16 5.3a3 3 0 010 5.4M21 20a6 6 0 00-3-5.2"],["Cluster",["cluster"\
],"M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5h.1"]];function Uh(){let{state:e\
,token:t}=ro(Rn),n=ro(Ho);return e!=="open"?s(af,{server:n,isRefused:e==="re\
fused"}):s(Kh,{server:n,hasToken:t!==""})}function Kh(e){let{path:t}=ro(oe),\
n=X("cluster",async u=>u.json("cluster",{timeoutMs:5e3})),o=n.value&&bs(n.va\
lue),r=n.problem!==void 0,i=Ze(null),l=t.join("/"),a=Ze(l);return dt(()=>{le\
t u=r?"No answer":\`\${e.server}: \${o?.title??"Connecting"}\`;document.titl\
e=M([u,...t.slice(-1),"proglog"].join(" \\xB7 ")),a.current!==l&&(a.current=\
l,i.current?.focus(),scrollTo(0,0))}),s("div",{class:r?"frame stale":"frame"\
,children:[s("button",{type:"button",class:"skip",onClick:()=>i.current?.foc\
us(),children:"Skip to the content"}),s(Zh,{...e,cluster:n,verdict:o}),s("ma\
in",{ref:i,tabIndex:-1,children:[r&&s(Xh,{cluster:n}),!r&&o&&o.tone!=="good"\
&&l!=="cluster"&&s("p",{class:\`notice \${o.tone}\`,children:[s("strong",{ch\
ildren:[o.title,"."]})," ",M(o.text)]}),s(Yh,{status:n.value})]}),s("footer"\
,{children:[["cluster","metrics","readyz?verbose","openapi.json"].map(u=>s("\
a",{href:u,onClick:ys,children:["/",u.replace("?verbose","")]})),s("span",{c\
lass:"note",children:["Times are in ",Ft]})]}),s(cd,{}),s(Bo,{text:o&&!r?\`\$\
{o.title}. \${o.text}\`:"",everyMs:4e3})]})}function Yh({status:e}){let{path\
:t}=oe.value,[n,o,r,i]=t,l=X("logs",async(d,m)=>Wo(await d.list(["logs"]),m)\
,{hasRates:!0,isPaused:o!==void 0&&n!=="groups"}),a=l.value?.logs??[],u=t.jo\
in("/");if(o===void 0){if(n===void 0||n==="logs"||n==="topics")return s(xd,{\
logs:l});if(n==="queues")return s(_d,{logs:a});if(n==="groups")return s(Pd,{\
logs:a});if(n==="cluster")return s(kd,{status:e,logs:l})}else if(r===void 0)\
{if(n==="logs")return s(Ud,{name:o},u);if(n==="topics")return s(lf,{name:Xe(\
o)},u);if(n==="groups")return s(Md,{name:o,logs:a},u)}else if(n==="logs"&&r=\
=="queues"&&i)return s(rf,{log:o,name:i},u);return s(tt,{title:"There is no \
such page",above:[["Logs",K([])]]})}function Zh(e){let{path:t}=oe.value,{pro\
blem:n,atMs:o}=e.cluster,r=t[2]??(t[0]==="logs"||t[0]==="topics"?void 0:t[0]\
),i=o===void 0?"No answer":\`As of \${xr(o)}\`;return s("header",{children:[\
s("a",{class:"brand",href:K([]),children:[s("img",{src:"dashboard/icon.svg",\
alt:"",width:"28",height:"28"})," proglog"]}),s("nav",{"aria-label":"Section\
s",children:Qh.map(([l,a,u])=>s("a",{href:K(a),"aria-current":a[0]===r?"page\
":void 0,children:[s("svg",{viewBox:"0 0 24 24","aria-hidden":"true",childre\
n:s("path",{d:u})}),l]}))}),s("div",{class:"server",children:[s("span",{id:"\
server",children:e.server}),s("span",{id:"health",children:n===void 0?s(Te,{\
tone:e.verdict?.tone??"plain",children:e.verdict?\`Cluster: \${e.verdict.tit\
le}\`:"Connecting"}):s(Te,{tone:"bad",children:i})}),e.hasToken&&s("button",\
{type:"button",onClick:Za,children:"Forget the token"})]})]})}function Xh({c\
luster:{atMs:e,problem:t}}){return s("div",{class:"notice bad banner",role:"\
alert",children:[s("p",{children:[s("strong",{children:e===void 0?"No answer\
.":"Connection lost."})," ",M(t?.message??"",500)," The page keeps asking.",\
" ",e!==void 0&&\`It shows data from \${xr(e)}.\`]}),s("button",{type:"butto\
n",onClick:ao,children:"Retry now"})]})}Pa(s(Uh,{}),document.getElementById(\
"app")??document.body);
`,
};
