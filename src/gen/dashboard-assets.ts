/**
 * The dashboard's files as browsers get them, by name. scripts/dashboard.ts generates this module
 * from src/http/dashboard.
 */

export const dashboardAssets: Readonly<Record<string, string>> = {
  "dashboard.css": `:root{--ground: #f4f5f8;--card: #ffffff;--sunk: #f0f2f5;--line: #d8dce3;--ed\
ge: #818b98;--text: #1b2029;--soft: #57606c;--accent: #1f5fd0;--on-accent: #\
ffffff;--good: #17713a;--good-ground: #e2f5e8;--warn: #855500;--warn-ground:\
 #fdf1d6;--bad: #bd1d2b;--bad-ground: #fdeaea;--second: #b3480c;--mono: ui-m\
onospace, "SF Mono", "Cascadia Mono", "DejaVu Sans Mono", Menlo, monospace;c\
olor-scheme:light dark}@media(prefers-color-scheme:dark){:root{--ground: #0e\
1116;--card: #171b22;--sunk: #0f1319;--line: #2c333d;--edge: #727d8a;--text:\
 #e7ebf0;--soft: #9aa4b0;--accent: #7aaeff;--on-accent: #0b1a33;--good: #55c\
f86;--good-ground: #12301f;--warn: #e8b341;--warn-ground: #342809;--bad: #ff\
8a86;--bad-ground: #3c1719;--second: #f7a35c}}*{box-sizing:border-box}body{m\
argin:0 auto;max-width:72rem;padding:0 1.25rem 2rem;background:var(--ground)\
;color:var(--text);font:.9375rem/1.5 system-ui,-apple-system,Segoe UI,sans-s\
erif;font-variant-numeric:tabular-nums}h1,h2,h3,p,dl,dd,figure,fieldset{marg\
in:0}h2,h3{font-size:1rem;font-weight:600}a,.link{color:var(--accent);text-u\
nderline-offset:.2em}:focus-visible{outline:2px solid var(--accent);outline-\
offset:2px}main:focus{outline:none}[hidden]{display:none!important}.hidden,.\
skip:not(:focus){position:absolute;width:1px;height:1px;overflow:hidden;clip\
-path:inset(50%);white-space:nowrap}.skip{position:absolute;z-index:2;paddin\
g:.5rem 1rem;background:var(--card)}.mono{font-family:var(--mono);font-size:\
.8125rem}.note,.sub,.chip,.now,dt,caption,thead th,.records time,.gap td,.fi\
eld,legend{color:var(--soft);font-size:.8125rem}.note{overflow-wrap:anywhere\
}.name .note{font-weight:400}.none{color:var(--soft);font-style:italic}.sub{\
display:block}.good{color:var(--good)}.warn,.behind{color:var(--warn)}.bad,.\
fault{color:var(--bad)}.chip{display:inline-block;max-width:100%;padding:0 .\
5em;border:1px solid var(--line);border-radius:1em;background:var(--sunk);ov\
erflow-wrap:anywhere}.members .chip{white-space:nowrap}.chip.leader{border-c\
olor:var(--accent);background:var(--accent);color:var(--on-accent)}.top{disp\
lay:flex;align-items:center;gap:.75rem;padding:1rem 0}.top h1{flex:1;min-wid\
th:0;padding-left:.75rem;border-left:1px solid var(--line);font-size:1rem;ov\
erflow-wrap:anywhere}.brand{display:flex;align-items:center;gap:.5rem;font-w\
eight:700}#freshness:before,#records-title:before,.health:before{content:"";\
display:inline-block;width:.5rem;height:.5rem;margin-right:.4em;border-radiu\
s:50%;background:currentcolor}#freshness{border-color:transparent;background\
:var(--good-ground);color:var(--good);white-space:nowrap}.stale #freshness{b\
ackground:var(--bad-ground);color:var(--bad)}footer{padding-top:1.25rem;font\
:.8125rem var(--mono)}footer a{display:inline-block;margin-right:1rem;paddin\
g:.25rem 0}main,.plots,.columns,.stack{display:grid;gap:1rem}main>*,.columns\
>*,.stack>*,.plots>*{min-width:0}.card{padding:1rem 1.25rem;border:1px solid\
 var(--line);border-radius:.625rem;background:var(--card)}.stale .state,.sta\
le .plots .card,.stale #records-card,.stale .state~.card{border:1px dashed v\
ar(--edge);filter:grayscale(1)}.banner{display:flex;flex-wrap:wrap;align-ite\
ms:center;justify-content:space-between;gap:.5rem 1rem;padding:.75rem 1.25re\
m;border:1px solid currentcolor;border-radius:.625rem;background:var(--bad-g\
round)}.head{display:flex;align-items:center;justify-content:space-between;g\
ap:1rem}html:not(.shut) #access,.shut #freshness,.shut footer,.shut main>:no\
t(#access,.banner){display:none}#access{margin:0}.verdict{display:flex;gap:.\
75rem}.verdict h2{font-size:1.25rem;line-height:1.3}.verdict p{color:var(--s\
oft)}.mark{flex:none;width:1.75rem;height:1.75rem;border-radius:50%;backgrou\
nd:var(--sunk);font-weight:700;line-height:1.75rem;text-align:center}.mark:b\
efore{content:"…"}.mark.good{background:var(--good-ground)}.mark.good:before\
{content:"✓"}.mark.warn{background:var(--warn-ground)}.mark.warn:before{cont\
ent:"!"}.mark.bad{background:var(--bad-ground)}.mark.bad:before{content:"✕"}\
.facts{display:flex;flex-wrap:wrap;gap:.75rem 2rem;margin-top:1rem;padding-t\
op:.875rem;border-top:1px solid var(--line)}.facts>*{max-width:100%}.facts d\
d{font-size:1.0625rem;font-weight:600;overflow-wrap:anywhere}.facts dd.mono,\
#forget{font-size:.8125rem;font-weight:400;line-height:1.6rem}table{width:10\
0%;border-collapse:collapse}caption{padding-bottom:.5rem;overflow-wrap:anywh\
ere;text-align:left}th,td{padding:.5rem 1rem .5rem 0;border-top:1px solid va\
r(--line);font-weight:400;text-align:left;vertical-align:top}tr>:last-child{\
padding-right:0}thead th{border:0;padding-block:.25rem}.number{text-align:ri\
ght}.name{font-weight:600;overflow-wrap:anywhere}.members .number,.members t\
d.mono{padding-right:2rem}.members .mono,.members td.number,.verdict{overflo\
w-wrap:anywhere}.verdict>div{min-width:0}.behind{font-weight:600}.health{whi\
te-space:nowrap}.plots{grid-template-columns:repeat(2,minmax(0,1fr))}.plots \
figure{overflow:clip}.plots details{grid-column:1 / -1;padding-block:.5rem}s\
ummary{padding-block:.25rem;cursor:pointer}figcaption{display:flex;flex-wrap\
:wrap;align-items:baseline;justify-content:space-between;gap:0 1rem;margin-b\
ottom:.5rem}.now output{color:var(--text);font-size:1.0625rem;font-weight:60\
0}.key:before{content:"";display:inline-block;width:.875rem;margin:0 .25rem \
.25em .5rem;border-top:2px solid var(--accent)}.key.p50:before{margin-left:0\
}.key.p99:before{border-top:2px dashed var(--second)}.plot{position:relative\
;height:132px;touch-action:pan-y}.plot svg{display:block;overflow:visible}.p\
lot text{fill:var(--soft);stroke:var(--card);stroke-width:3px;paint-order:st\
roke;font-size:11px}.grid{stroke:var(--line)}.line{fill:none;stroke:var(--ac\
cent);stroke-width:1.75;stroke-linecap:round;stroke-linejoin:round}.line.p99\
{stroke:var(--second);stroke-dasharray:4 3}.area{fill:var(--accent);opacity:\
.13}.cross{stroke:var(--edge);stroke-dasharray:2 2}.dot{fill:var(--accent);s\
troke:var(--card);stroke-width:1.5}.dot.p99{fill:var(--second)}.plot+.note{m\
argin-top:.375rem}.row.send{align-items:center}kbd{padding:0 .3em;border:1px\
 solid var(--line);border-radius:.25rem;font:inherit}.tip{position:absolute;\
top:0;right:0;padding:0 .5rem;border:1px solid var(--line);border-radius:.25\
rem;background:var(--card);font-size:.8125rem;white-space:pre;pointer-events\
:none}.tip.left{right:auto;left:3.5rem}.columns{grid-template-columns:minmax\
(0,3fr) minmax(0,2fr)}.stack{align-content:start}#records-card{display:flex;\
flex-direction:column}#records-title:before{background:var(--edge)}.live #re\
cords-title:before{background:var(--good)}.scroller{position:relative;flex:1\
 1 26rem;height:26rem;margin:.5rem -1.25rem -1rem;padding:0 1.25rem;overflow\
:auto;border-top:1px solid var(--line)}.scroller:focus-visible{outline-offse\
t:-2px}.records{table-layout:fixed}.records tbody tr:first-child>*{border-to\
p:0}.records thead th{padding-block:0;line-height:0}.records th:first-child{\
width:12rem}.records time{float:right}.records td{overflow-wrap:anywhere}.me\
ssage{display:-webkit-box;overflow:hidden;font:.8125rem/1.6 var(--mono);unic\
ode-bidi:isolate;white-space:pre-wrap;-webkit-box-orient:vertical;-webkit-li\
ne-clamp:4}.gap td{text-align:center}form{display:grid;gap:.75rem;margin-top\
:.5rem}.row{display:flex;flex-wrap:wrap;align-items:end;gap:.75rem}.grow{fle\
x:1;min-width:7rem}legend{padding:0}.field input,textarea{display:block;widt\
h:100%;min-height:2.25rem;margin-top:.25rem;padding:.375rem .625rem;border:1\
px solid var(--edge);border-radius:.375rem;background:var(--sunk);color:var(\
--text);font:.875rem/1.5 var(--mono)}textarea{resize:vertical}[aria-invalid]\
{border-color:var(--bad)!important}fieldset{min-width:0;padding:0;border:0}f\
ieldset label{display:inline-flex;align-items:center;gap:.25rem;min-height:2\
.25rem;margin-right:.75rem}input[type=radio]{margin:0;accent-color:var(--acc\
ent)}select{max-width:100%}button,select{min-height:2.25rem;padding:0 .875re\
m;border:1px solid var(--edge);border-radius:.375rem;background:var(--card);\
color:var(--text);font:inherit;font-size:.875rem;cursor:pointer}button:hover\
{background:var(--sunk)}button.primary{border-color:var(--accent);background\
:var(--accent);color:var(--on-accent);font-weight:600}button.primary:hover{f\
ilter:brightness(1.08)}button:disabled{cursor:progress}button.link{min-heigh\
t:0;padding:0;border:0;background:none;font-size:inherit;text-decoration-lin\
e:underline}.head button{min-height:2rem}.fault,.result{font-size:.875rem;ov\
erflow-wrap:anywhere}.result strong{display:block}.result>*{margin-top:.75re\
m}.fields{display:grid;grid-template-columns:repeat(auto-fill,minmax(8rem,1f\
r));gap:.5rem 1rem}pre{max-height:20rem;margin-bottom:0;padding:.625rem;over\
flow:auto;border-radius:.375rem;background:var(--sunk);font:.8125rem/1.6 var\
(--mono);overflow-wrap:anywhere;unicode-bidi:isolate;white-space:pre-wrap}@m\
edia(max-width:52rem){.columns,.plots{grid-template-columns:minmax(0,1fr)}.f\
acts{display:grid;grid-template-columns:repeat(3,minmax(0,1fr));column-gap:.\
75rem}.facts .wide{grid-column:1 / -1}.spare{display:none}.members .number{p\
adding-right:0}}@media(max-width:30rem){body{padding-inline:.75rem}.card,.ba\
nner{padding-inline:.875rem}.scroller{margin-inline:-.875rem;padding-inline:\
.875rem}th,td{padding-right:.5rem}.unit{display:none}.members .mono{font-siz\
e:.75rem}.records th:first-child{width:6.5rem}.records time{display:block;fl\
oat:none}button,.field input,fieldset label{min-height:2.75rem}button.link{m\
in-height:1.5rem}.steps button,.send button{flex:1}.keys{display:none}.membe\
rs :is(th,td){font-size:.8125rem}.members .name{font-size:.9375rem}}@media(p\
refers-reduced-motion:no-preference){.records tbody tr:first-child{animation\
:arrive .6s ease-out}@keyframes arrive{0%{background:var(--good-ground)}}}
`,
  "icon.svg": `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24">
<rect width="24" height="24" rx="6" fill="#1f5fd0" />
<path d="M6 7.5h12M6 12h12M6 16.5h7" stroke="#fff" stroke-width="2" stroke-l\
inecap="round" />
<circle cx="17" cy="16.5" r="2" fill="#7ee2b8" />
</svg>
`,
  "index.html": `<!doctype html>
<html lang=en><head><meta charset=utf-8><meta name=viewport content="width=d\
evice-width, initial-scale=1"><meta name=color-scheme content="light dark"><\
title>proglog</title><link rel=icon href="dashboard/icon.svg"><link rel=styl\
esheet href="dashboard/dashboard.css"><script type=module src="dashboard/mai\
n.js"></script></head><body><a class=skip href="#main">Skip to the content</\
a>
<a class=skip href="#message">Append a record</a><header class=top><p class=\
brand><img src="dashboard/icon.svg" alt="" width=24 height=24> proglog</p><h\
1 id=node-name>…</h1><p id=freshness class=chip>Connecting</p></header><main\
 id=main tabindex=-1><noscript><p class="banner bad">This page needs JavaScr\
ipt. You can see the same data at
<a href=cluster>/cluster</a>, <a href=metrics>/metrics</a> and
<a href=Data>/Data</a>.
</p></noscript><div id=banner class="banner bad" role=alert hidden><p><stron\
g id=banner-title></strong> <span id=banner-text></span></p><button type=but\
ton id=retry>Retry now</button></div>
<form id=access class=card aria-labelledby=access-title autocomplete=off><h2\
 id=access-title>This node needs a token</h2><p id=token-note>A token is a s\
ecret from the cluster's access file. This page keeps it until you close the
tab.
</p><div class=row><div class="field grow"><label for=token>Token</label>
<input
id=token
type=password
autocomplete=off
required
aria-describedby="token-fault token-note"></div><button type=submit class=pr\
imary>Continue</button></div><p id=token-fault class=fault hidden></p></form\
>
<section class="state card" aria-labelledby=state-title><div class=verdict><\
span id=state-mark class=mark aria-hidden=true></span><div><h2 id=state-titl\
e>Connecting</h2><p id=state-text>Waiting for the node to answer.</p></div><\
/div><dl class=facts><div><dt>Leader</dt><dd id=fact-leader>–</dd></div><div\
><dt>Term</dt><dd id=fact-term>–</dd></div><div><dt>End offset</dt><dd id=fa\
ct-end>–</dd></div><div><dt>Commit index</dt><dd id=fact-commit>–</dd></div>\
<div><dt>Writes</dt><dd id=fact-writes>–</dd></div><div class=wide><dt>Clust\
er id</dt><dd id=fact-cluster class=mono>–</dd></div><div id=held class=wide\
 hidden><dt>Access</dt><dd><button type=button id=forget class=link>Forget t\
he token</button></dd></div></dl></section>
<section class=card aria-labelledby=members-title><h2 id=members-title>Membe\
rs</h2><table class=members><caption id=members-caption></caption><thead><tr\
><th scope=col>Member</th><th scope=col>Role</th><th scope=col>Health</th><t\
h scope=col class=number>Lag<span class=unit>, entries</span></th><th scope=\
col class="number spare">Match index</th><th scope=col class=spare>gRPC addr\
ess</th></tr></thead><tbody id=members></tbody></table></section>
<section class=plots aria-labelledby=plots-title><h2 id=plots-title class=hi\
dden>The last five minutes</h2><figure class=card><figcaption><h3>Append rat\
e</h3><p class=now><output id=rate-now>–</output> <span>records/s</span></p>\
</figcaption><div id=rate-plot class=plot></div><p class=note>Records that t\
his node applied while this page was open.</p></figure><figure class=card><f\
igcaption><h3>Append latency</h3><p class=now><span class="key p50">p50</spa\
n> <output id=p50-now>–</output>
<span class="key p99">p99</span> <output id=p99-now>–</output></p></figcapti\
on><div id=latency-plot class=plot></div><p class=note id=latency-note></p><\
/figure><details id=values class=card aria-label="The plots as a table"><sum\
mary>The plots as a table</summary><table><caption>Append rate and latency i\
n steps of ten seconds, newest first
</caption><thead><tr><th scope=col>Time</th><th scope=col class=number>Recor\
ds/s</th><th scope=col class=number>p50</th><th scope=col class=number>p99</\
th></tr></thead><tbody id=value-rows></tbody></table></details></section>
<label id=logs hidden>Log
<select id=log></select></label><div class=columns><section class=card id=re\
cords-card aria-labelledby=records-title><div class=head><h2 id=records-titl\
e>Newest records</h2><div class="field grow"><input id=only type=search plac\
eholder=Key aria-label="Show only this key"></div><button type=button id=pau\
se>Pause</button></div><p class=note id=records-note></p><div
class=scroller
id=scroller
tabindex=0
role=region
aria-label="Newest records"><table class=records><caption class=hidden>Newes\
t records, newest first
</caption><thead><tr><th scope=col><span class=hidden>Offset and time</span>\
</th><th scope=col><span class=hidden>Key and message</span></th></tr></thea\
d><tbody id=records></tbody></table></div></section>
<div class=stack><section class=card aria-labelledby=append-title><h2 id=app\
end-title>Append</h2><form id=append autocomplete=off><div class=field><labe\
l for=message>Message</label>
<textarea
id=message
rows=3
spellcheck=false
aria-describedby=message-fault></textarea><p id=message-fault class=fault hi\
dden></p></div><div class=row><fieldset><legend>Store as</legend><label><inp\
ut type=radio name=form value=text checked> Text</label>
<label><input type=radio name=form value=json> JSON</label></fieldset><div c\
lass="field grow"><label for=key>Key (optional)</label>
<input id=key type=text spellcheck=false></div></div><div class="row send"><\
button type=submit class=primary id=append-button>Append</button>
<span class="note keys">or <kbd>Ctrl</kbd> <kbd>Enter</kbd> in the message</\
span></div></form><div id=append-result class=result role=status></div></sec\
tion>
<section class=card id=read-card aria-labelledby=read-title><h2 id=read-titl\
e>Read</h2><form id=read autocomplete=off><div class=row><div class="field g\
row"><label for=offset>Offset</label>
<input
id=offset
type=text
inputmode=numeric
aria-describedby=read-fault></div><button type=submit class=primary>Read</bu\
tton></div><p id=read-fault class=fault hidden></p><div class="row steps"><b\
utton type=button id=read-before>Previous</button>
<button type=button id=read-after>Next</button>
<button type=button id=read-newest>Newest</button></div></form><div id=read-\
result class=result role=status></div></section></div></div>
<section class=card id=cursors-card aria-labelledby=cursors-title hidden><h2\
 id=cursors-title></h2><table aria-labelledby=cursors-title><thead><tr><th s\
cope=col>Name</th><th scope=col class=number>Offset</th><th scope=col class=\
number>Lag</th></tr></thead><tbody id=cursors></tbody></table></section></ma\
in><footer><p><a href=cluster>/cluster</a> <a href=metrics>/metrics</a>
<a href="readyz?verbose">/readyz</a> <a href="openapi.json">/openapi.json</a\
></p></footer><p id=announcer class=hidden aria-live=polite></p></body></htm\
l>
`,
  "main.js": `function c(e){let t=document.getElementById(e);if(t===null)throw new Error(\`\
the page has no #\${e}\`);return t}function v(e){return c(e)}function w(e,t,\
n){c(e).addEventListener(t,s=>{s.preventDefault(),n()})}function a(e,t={},..\
.n){return nt(document.createElement(e),t,n)}function nt(e,t,n){for(let[s,o]\
of Object.entries(t))e.setAttribute(s,o);return e.append(...n),e}function h(\
e,t){e.textContent!==t&&(e.textContent=t)}function A(e,t,n){let s=c(t);s.hid\
den=n===void 0,h(s,n??""),n===void 0?e.removeAttribute("aria-invalid"):(e.se\
tAttribute("aria-invalid","true"),e.focus())}var Wt=new Intl.NumberFormat("e\
n",{maximumFractionDigits:0,useGrouping:!0});function p(e){return Wt.format(\
e).replaceAll(","," ")}function S(e){return e>=1e6?\`\${I(e/1e6)}M\`:e>=1e4?\
\`\${I(e/1e3)}k\`:e>=100?p(e):I(e)}function I(e){return String(Number(e.toFi\
xed(e<10?2:1)))}function x(e){return e<.001?\`\${I(e*1e6)} µs\`:e<1?\`\${I(e\
*1e3)} ms\`:\`\${I(e)} s\`}function pt(e){if(e<1e3)return\`\${p(e)} ms ago\`\
;let t=e/1e3;return t<120?\`\${p(t)} s ago\`:t<7200?\`\${p(t/60)} min ago\`:\
\`\${p(t/3600)} h ago\`}function T(e,{milliseconds:t=!1}={}){let n=new Date(\
e),o=[n.getHours(),n.getMinutes(),n.getSeconds()].map(i=>String(i).padStart(\
2,"0")).join(":");return t?\`\${o}.\${String(n.getMilliseconds()).padStart(3\
,"0")}\`:o}function F(e,t){let n={"aria-label":\`Read offset \${e}\`},s=a("b\
utton",{type:"button",class:"link",...n},p(e));return s.addEventListener("cl\
ick",()=>{t(e)}),s}function W(e,{hasDay:t=!1}={}){let n=new Date(e).toISOStr\
ing(),o=(t?\`\${n.slice(0,10)} \`:"")+T(e,{milliseconds:!0});return a("time"\
,{datetime:n,title:n},o)}var mt=4e3,ft=-mt,P="";function R(e){let t=ft+mt-pe\
rformance.now(),n=P!=="";P=e,!n&&setTimeout(()=>{ft=performance.now(),c("ann\
ouncer").textContent=P,P=""},Math.max(0,t))}var ot="proglog-token",D=v("toke\
n"),{classList:st}=document.documentElement,N=rt(e=>e.getItem(ot))??"",it=!1\
;function rt(e){try{return e(sessionStorage)}catch{return null}}function K()\
{return it}async function g(e,t){let n=N,s=new Headers(t?.headers);n!==""&&s\
.set("Authorization",\`Bearer \${encodeURI(n)}\`);let o=await fetch(e,{cache\
:"no-store",...t,headers:s}).catch(i=>{throw i instanceof DOMException?i:new\
 DOMException(String(i),"NetworkError")});return o.status===401&&n===N&&Kt(o\
),o}function Kt({headers:e}){let t=N===""?void 0:"The node doesn't accept th\
is token.";wt(),it=!0,st.add("shut");let n=e.get("X-Proglog-Node")??"";h(c("\
node-name"),n),document.title=\`\${n}: Token needed · proglog\`,A(D,"token-f\
ault",t),D.focus()}function wt(){N="",rt(e=>{e.removeItem(ot)})}function gt(\
){N=D.value.trim(),D.value="",it=!1}function yt(){c("held").hidden=N==="",st\
.contains("shut")&&(st.remove("shut"),A(D,"token-fault",void 0),rt(e=>{e.set\
Item(ot,N)}),c("main").focus())}w("forget","click",()=>{wt(),location.reload\
()});document.addEventListener("click",e=>{let t=e.target.closest("a"),n=e.c\
trlKey||e.metaKey||e.shiftKey;N===""||n||t?.origin!==location.origin||t.hash\
!==""||(e.preventDefault(),qt(t.href))});async function qt(e){let t=await g(\
e);t.status!==401&&(location.href=URL.createObjectURL(await t.blob()))}var U\
t=1e3,zt={numeric:!0};function Ht(e){let{leader:t,members:n,node:s,quorum:o,\
readOnly:i}=e,r=n.filter(({alive:l})=>!l);if(t===null)return{kind:"bad",titl\
e:o?"No leader":"No leader, no quorum",text:"Writes are refused until a lead\
er is elected. Reads from this node still work."};if(!o)return{kind:"bad",ti\
tle:"No quorum",text:"Too few voters can be reached. Writes are refused, and\
 reads still work."};if(i)return{kind:"bad",title:"Read-only",text:\`\${t.na\
me} leads, but refuses writes because its disk is almost full.\`};if(e.sourc\
e==="local"&&t.id!==s.id)return{kind:"warn",title:"The leader doesn't answer\
",text:\`\${s.name} gets no answer from \${t.name}, and shows only its own v\
iew.\`};let d=\`\${t.name} leads\`;if(r.length>0){let l=r.map(({name:$})=>$)\
.join(", "),m=\`\${d}. The others form a quorum, but these can't be reached:\
 \${l}.\`;return{kind:"warn",title:\`\${r.length} of \${n.length} unreachabl\
e\`,text:m}}let u=\`, and all \${n.length} members are reachable\`;return{ki\
nd:"good",title:"Healthy",text:\`\${d}\${n.length===1?" and is the only memb\
er":u}.\`}}var q=class{#t=new Map;#o="";show(t){let{leader:n,node:s}=t,o=Ht(\
t);document.title=\`\${s.name}: \${o.title} · proglog\`,h(c("node-name"),s.n\
ame),h(c("state-title"),o.title),h(c("state-text"),o.text),c("state-mark").c\
lassName=\`mark \${o.kind}\`,h(c("fact-leader"),n?.name??"none"),h(c("fact-t\
erm"),p(t.term)),h(c("fact-end"),p(t.endOffset)),h(c("fact-commit"),p(t.comm\
itIndex));let i=t.readOnly||n===null;h(c("fact-writes"),i?"refused":"accepte\
d"),h(c("fact-cluster"),t.clusterId??"none yet"),this.#e(t);let r=\`\${o.tit\
le}. \${o.text}\`;r!==this.#o&&R(r),this.#o=r}#e({members:t,node:n,source:s}\
){let o=new Set(t.map(({id:l})=>l));for(let[l,m]of this.#t)o.has(l)||(m.remo\
ve(),this.#t.delete(l));let i=!1,r=[...t].sort((l,m)=>l.name.localeCompare(m\
.name,"en",zt));for(let l of r){let m=this.#t.get(l.id);m===void 0&&(m=Vt(),\
this.#t.set(l.id,m),i=!0),Gt(m,l,{isSelf:l.id===n.id})}let d=r.flatMap(({id:\
l})=>this.#t.get(l)??[]);i&&c("members").replaceChildren(...d);let u=s==="le\
ader"?"As the leader sees them":\`As only \${n.name} sees them, because it h\
as no contact with a leader\`,f=t.some(({id:l,role:m})=>l===n.id&&m==="leade\
r");h(c("members-caption"),f?"As this node, the leader, sees them":u)}};func\
tion Vt(){let e=a("th",{scope:"row"});e.append(a("span",{class:"name"}),a("s\
pan",{class:"sub mono"}));let t=a("td",{},a("span",{class:"chip"}),a("span",\
{class:"sub"})),n=a("td",{},a("span",{class:"health"}),a("span",{class:"sub"\
})),s=a("td",{class:"number"}),o=a("td",{class:"number spare"});return a("tr\
",{},e,t,n,s,o,a("td",{class:"mono spare"}))}function Gt(e,t,{isSelf:n}){let\
 s=e.children,[o,i,r,d,u,f]=[...s],l=et=>C(et,1);Xt(C(o,0),t,n);let m=Object\
.entries(t.tags??{}).map(et=>et.join("="));h(l(o),[t.httpAddr,...m].join(" "\
)),h(C(i,0),t.role),C(i,0).className=\`chip \${t.role}\`,h(l(i),t.voter?"vot\
er":"no vote"),h(C(r,0),t.alive?"reachable":"unreachable"),C(r,0).className=\
\`health \${t.alive?"good":"bad"}\`;let{lastContactMs:$}=t;h(l(r),$===null?"\
":$===0?"now":pt($)),xt(d,t.lag),d.classList.toggle("behind",(t.lag??0)>=Ut)\
,xt(u,t.matchIndex),h(f,t.rpcAddr)}function xt(e,t){if(t!==null)h(e,p(t));el\
se if(e.childElementCount===0){let n=a("span",{"aria-hidden":"true"},"–");e.\
replaceChildren(n,a("span",{class:"hidden"},"unknown"))}}function C(e,t){ret\
urn e.children[t]}function Xt(e,{name:t,httpAddr:n},s){let o=s?void 0:at(n),\
i=\`\${t} \${s?"this node":o??""}\`;if(e.dataset.told===i)return;e.dataset.t\
old=i;let r=o===void 0?t:a("a",{href:o},t);e.replaceChildren(r),s&&e.append(\
" ",a("span",{class:"note"},"this node"))}function at(e){return/^(?:[A-Za-z0\
-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}\\]):\\d{1,5}$/.test(e)?\`\${globalThis.\
location?.protocol==="https:"?"https":"http"}://\${e}/\`:void 0}function U(e\
){let t=JSON.parse(e),n=typeof t.message=="string";return{offset:t.offset,ti\
mestampMs:Date.parse(t.timestamp),key:t.key,headers:Object.entries(t.headers\
??{}),message:n?t.message:Zt(e,t),form:t.encoding==="base64"?"base64":n?"tex\
t":"JSON"}}function Zt(e,t){let{offset:n,message:s,timestamp:o,key:i,headers\
:r}=t,d=\`{"offset":\${n},"message":\`,u=JSON.stringify({timestamp:o,key:i,h\
eaders:r}).replace("{",",");return e.startsWith(d)&&e.endsWith(u)?e.slice(d.\
length,-u.length):JSON.stringify(s)}var Qt=/[\\u0000-\\u0008\\u000b-\\u001f\\\
u007f-\\u009f\\u00ad\\u061c\\u180e\\u200b-\\u200f\\u2028-\\u202e\\u2060-\\u2\
06f\\ufeff\\ufff9-\\ufffb]|[\\ud800-\\udbff](?![\\udc00-\\udfff])|(?<![\\ud8\
00-\\udbff])[\\udc00-\\udfff]/g;function y(e,t=1/0){return(e.length>t?e.slic\
e(0,t):e).replace(Qt,s=>\`\\\\u\${s.charCodeAt(0).toString(16).padStart(4,"0\
").toUpperCase()}\`)}var B="Data?",Yt=10,te=100,k=c("log"),ee=0,bt="";functi\
on b(){return k.value||B}function $t(){return b()===B?"dashboard/append":b()\
}async function vt(e){return b()===B?void 0:(await(await g(\`\${b()}from=lat\
est&consistency=local\`,e)).json()).endOffset}async function kt(){if(ee++%Yt\
>0||document.activeElement===k)return;let{logs:e=[]}=await(await g("logs")).\
json(),t=b(),n=e.map(({name:s,id:o,startOffset:i,endOffset:r,bytes:d})=>{let\
 u=o===0?B:\`logs/\${s}/data?id=\${o}&\`,f=\`\${S(r-i)} records, \${S(d)}B\`\
;return a("option",{value:u},\`\${s}: \${f}\`)});k.replaceChildren(...n),c("\
logs").hidden=e.length<2,k.value=t,!(k.selectedIndex>=0)&&(k.selectedIndex=0\
,k.dispatchEvent(new Event("change")))}async function Mt(){let e=b(),n=await\
(await g((e===B?"logs/default/data?":e).replace(/data\\?.*/,"cursors"))).tex\
t(),s=c("cursors-card");if(e!==b()||n===bt&&!s.hidden)return;bt=n;let{cursor\
s:o=[]}=JSON.parse(n),i=o.slice(0,te).map(({name:r,offset:d,lag:u,holder:f})\
=>a("tr",{},a("th",{scope:"row"},a("span",{class:"name"},r),a("span",{class:\
"sub note"},f===null?"":y(\`held by \${f}\`))),a("td",{class:"number"},p(d))\
,a("td",{class:"number"},p(u))));c("cursors").replaceChildren(...i),s.hidden\
=i.length===0,h(c("cursors-title"),\`Cursors: \${p(o.length)}\`)}var St=15e3\
,ct=2e4,Ot="The node didn't answer.",ne="The leader has just changed.",se="N\
othing was appended, so press Append again.",At={not_applied:"Nothing was ap\
pended.",unknown:"It may have been appended. It's safe to press Append again\
: nothing is appended twice.",applied:"It was appended."},H=class{#t=v("mess\
age");#o=v("key");#e=v("offset");#i=v("append-button");#n;#a=0;#d=0;construc\
tor(){w("append","submit",()=>{this.#l()}),w("append","input",()=>{this.#n=v\
oid 0}),this.#t.addEventListener("keydown",t=>{t.key==="Enter"&&(t.ctrlKey||\
t.metaKey)&&!t.isComposing&&this.#l()}),w("read","submit",()=>{this.#r()}),w\
("read-before","click",()=>{this.#u(-1)}),w("read-after","click",()=>{this.#\
u(1)}),w("read-newest","click",()=>{this.read(Math.max(0,this.#a-1))})}follo\
w(t){this.#a=t}restart(){this.#n=void 0,this.#d+=1,this.#e.value="";for(let \
t of["append-result","read-result"])c(t).replaceChildren()}async#l(){if(this\
.#i.disabled)return;let t=this.#s();if(t===void 0)return;this.#i.disabled=k.\
disabled=!0,h(this.#i,"Appending…"),this.#n??=oe();let n=performance.now(),s\
=c("append-result");try{let o=await g($t(),{method:"POST",headers:{"Content-\
Type":"application/json","Idempotency-Key":this.#n},body:t,redirect:"manual"\
,signal:AbortSignal.timeout(St)});o.type==="opaqueredirect"?s.replaceChildre\
n(z(ne,se)):this.#c(o.ok,await o.json(),performance.now()-n)}catch{s.replace\
Children(z(Ot,At.unknown))}finally{this.#i.disabled=k.disabled=!1,h(this.#i,\
"Append")}}#s(){let t=this.#t.value,n=v("append").querySelector("input:check\
ed")?.matches("[value=json]"),s=n===!0?ie(t):void 0;if(A(this.#t,"message-fa\
ult",s),s!==void 0)return;let o=this.#o.value,i=o===""?"":\`,"key":\${JSON.s\
tringify(o)}\`;return\`{"message":\${n===!0?t:JSON.stringify(t)}\${i}}\`}#c(\
t,n,s){let o=c("append-result");if(!t){n.outcome!=="unknown"&&(this.#n=void \
0),o.replaceChildren(Nt(n));return}this.#n=void 0;let i=F(n.offset,f=>{this.\
read(f)}),r=n.duplicate===!0,d=r?"Already appended at offset ":"Appended at \
offset ",u=r?".":\` in \${x(s/1e3)}, on the disks of a majority.\`;o.replace\
Children(a("p",{class:"good"},d,i,u))}async#r(){let t=this.#e.value.replace(\
/[\\s\\u202f]/g,""),n=Number(t),s=/^\\d+$/.test(t)&&Number.isSafeInteger(n),\
o=s?void 0:"An offset is a whole number from 0.";A(this.#e,"read-fault",o),s\
?await this.read(n):this.#e.focus()}async#u(t){let n=this.#e.value,s=/^\\d+$\
/.test(n)?Number(n)+t:0;await this.read(Math.max(0,s))}async read(t){this.#e\
.value=String(t),A(this.#e,"read-fault",void 0),this.#d+=1;let n=this.#d,s=c\
("read-result"),o;try{let i=AbortSignal.timeout(St),r=await g(\`\${b()}offse\
t=\${t}\`,{signal:i}),d=await r.text();o=r.ok?re(U(d)):[Nt(JSON.parse(d))]}c\
atch{o=[z(Ot)]}n===this.#d&&s.replaceChildren(...o)}};function oe(){return\`\
dashboard-\${[...crypto.getRandomValues(new Uint8Array(16))].map(t=>t.toStri\
ng(16).padStart(2,"0")).join("")}\`}function ie(e){try{JSON.parse(e);return}\
catch(t){return\`This isn't JSON: \${t.message}\`}}function z(e,t=""){return\
 a("p",{class:"bad"},a("strong",{},e)," ",t)}function Nt({title:e,detail:t,o\
utcome:n}){return z(y(\`\${e}\`),y(\`\${t} \${At[n]??""}\`))}function re({of\
fset:e,timestampMs:t,key:n,headers:s,message:o,form:i}){let r=a("dl",{class:\
"fields"}),d=(m,$)=>{r.append(a("div",{},a("dt",{},m),a("dd",{},$)))};d("Off\
set",p(e)),d("Time",W(t,{hasDay:!0})),n!==void 0&&d("Key",y(n));for(let[m,$]\
of s)d(y(m),y($));d("Format",i),d("Length",\`\${p(o.length)} characters\`);l\
et u=a("pre",{tabindex:"0",dir:"ltr"},y(o,ct));if(u.setAttribute("aria-label\
","Message"),o===""&&u.append(a("span",{class:"none"},"empty")),o.length<=ct\
)return[r,u];let f=a("a",{href:\`\${b()}offset=\${e}\`},"Show all"),l=\`\${p\
(o.length-ct)} more characters. \`;return[r,u,a("p",{class:"note"},l,f)]}fun\
ction It(e){let t=[],n=[];for(let s of e.split(\`
\`)){if(!s.startsWith("proglog_append_seconds_bucket{"))continue;let o=/[{,]\
le="([^"]+)".*\\} (\\d+)/.exec(s);o===null||!s.includes('outcome="applied"')\
||(t.push(o[1]==="+Inf"?1/0:Number(o[1])),n.push(Number(o[2])))}return{bound\
s:t,counts:n}}function ae(e,t,n){if(e===void 0||t===void 0)return null;let s\
=t.counts.map((l,m)=>l-(e.counts[m]??0)),o=s.at(-1)??0;if(o<=0||s.some(l=>l<\
0))return null;let i=o*n,r=s.findIndex(l=>l>=i),d=t.bounds[r-1]??0,u=t.bound\
s[r]??1/0;if(u===1/0)return d;let f=s[r-1]??0;return d+(u-d)*(i-f)/((s[r]??0\
)-f)}var V=class{#t=[];points=[];add(t){let n=this.#t.at(-1),s=this.#t.find(\
({atMs:l})=>l>=t.atMs-5e3)??n,o=n===void 0||t.atMs-n.atMs>15e3,i=o?null:ce(n\
,t),r=o?[void 0,void 0]:[s?.latency,t.latency],[d,u]=[.5,.99].map(l=>ae(r[0]\
,r[1],l));this.#t.push(t),this.points.push({atMs:t.atMs,rate:i,p50:d??null,p\
99:u??null});let f=t.atMs-3e5;for(;(this.#t[0]?.atMs??1/0)<f;)this.#t.shift(\
),this.points.shift()}};function ce(e,t){let n=(t.atMs-e.atMs)/1e3,s=t.endOf\
fset-e.endOffset;return n<=0||s<0?null:s/n}function Ct(e){if(!(e>0))return 1\
;let t=10**Math.floor(Math.log10(e));return([1,2,5,10].find(s=>s*t>=e*(1-1e-\
9))??10)*t}function Et(e,t){let n=new Map;for(let s of e){let o=Math.floor(s\
.atMs/t)*t,i=n.get(o);i===void 0?n.set(o,[s]):i.push(s)}return[...n].map(([s\
,o])=>({atMs:s,rate:de(dt(o.map(({rate:i})=>i))),p50:Tt(dt(o.map(({p50:i})=>\
i))),p99:Tt(dt(o.map(({p99:i})=>i)))})).reverse()}function dt(e){return e.fl\
atMap(t=>t===null?[]:[t])}function de(e){return e.length===0?null:e.reduce((\
t,n)=>t+n,0)/e.length}function Tt(e){return e.length===0?null:Math.max(...e)\
}var le="http://www.w3.org/2000/svg",G=132,ue="Nothing measured yet",E={top:\
10,right:2,bottom:20,left:2},_=class{#t;#o=M("svg",{role:"img",height:String\
(G)});#e=a("p",{class:"tip","aria-hidden":"true"});#i;#n;#a=[];#d=0;#l=0;#s=\
0;#c;constructor(t,{lines:n,format:s,max:o}){this.#t=t,this.#i=n,this.#n=s,t\
his.#d=o,this.#e.hidden=!0,t.append(this.#o,this.#e),new ResizeObserver(()=>\
{this.#r()}).observe(t),t.addEventListener("pointermove",i=>{let{left:r,widt\
h:d}=t.getBoundingClientRect();this.#c=Math.min(1,Math.max(0,(i.clientX-r)/d\
)),this.#r()}),t.addEventListener("pointerleave",()=>{this.#c=void 0,this.#r\
()})}show(t,n,s){this.#a=t,this.#l=n,this.#o.setAttribute("aria-label",s),th\
is.#r()}#r(){if(this.#s=this.#t.clientWidth,this.#s===0)return;let t=this.#i\
.flatMap(({value:o})=>this.#a.map(i=>o(i))),n=Ct(Math.max(this.#d,...t.map(o\
=>o??0))),s=t.every(o=>o===null);this.#o.setAttribute("width",String(this.#s\
)),this.#o.replaceChildren(...this.#u(n),...this.#w(),...this.#p(n)),s&&this\
.#o.append(this.#h()),this.#b(n)}#u(t){return[0,.5,1].flatMap(n=>{let s=Stri\
ng(Math.round(this.#f(n*t,t))+.5),o=M("line",{class:"grid",x1:"0",x2:String(\
this.#s),y1:s,y2:s});if(n===0)return[o];let i=M("text",{x:"0",y:String(Numbe\
r(s)+12)},this.#n(n*t));return[o,i]})}#h(){let t={x:String(this.#s/2),y:Stri\
ng(G*.3),"text-anchor":"middle"};return M("text",t,ue)}#w(){let t=String(G-4\
),n=String(this.#s);return[M("text",{x:"0",y:t},"5 min ago"),M("text",{x:n,y\
:t,"text-anchor":"end"},"now")]}#p(t){return this.#i.flatMap((n,s)=>{let o=t\
his.#x(n),i=o.map(f=>this.#g(f,t)).join(""),r=M("path",{class:\`line \${n.na\
me}\`,d:i});if(s>0||this.#i.length>1)return[r];let d=this.#f(0,t),u=o.map(f=\
>{let[l=0,m=0]=[f[0]?.x,f.at(-1)?.x];return\`\${this.#g(f,t)}L\${m} \${d}L\$\
{l} \${d}Z\`});return[M("path",{class:\`area \${n.name}\`,d:u.join("")}),r]}\
)}#x({value:t}){let n=[[]];for(let s of this.#a){let o=t(s);o===null?n.push(\
[]):n.at(-1)?.push({x:this.#m(s.atMs),value:o})}return n.filter(s=>s.length>\
0)}#g(t,n){let s=t.map(({x:o,value:i})=>\`\${o} \${this.#f(i,n).toFixed(1)}\`\
);return\`M\${s.join("L")}\${s.length===1?"h0":""}\`}#b(t){let n=this.#c,s=t\
his.#l-3e5*(1-(n??0)),o=this.#a.reduce((u,f)=>u===void 0||Math.abs(f.atMs-s)\
<Math.abs(u.atMs-s)?f:u,void 0);if(this.#e.hidden=n===void 0||o===void 0,n==\
=void 0||o===void 0)return;let i=String(this.#m(o.atMs)),r=String(this.#f(0,\
t));this.#o.append(M("line",{class:"cross",x1:i,x2:i,y1:"0",y2:r}));let d=th\
is.#i.map(({name:u,value:f})=>{let l=f(o),m=l===null?"–":this.#n(l);if(l!==n\
ull){let $=String(this.#f(l,t));this.#o.append(M("circle",{class:\`dot \${u}\
\`,cx:i,cy:$,r:"3.5"}))}return this.#i.length>1?\`\${u} \${m}\`:m});h(this.#\
e,\`\${T(o.atMs)}  \${d.join("  ")}\`),this.#e.classList.toggle("left",Numbe\
r(i)>this.#s/2)}#m(t){let n=this.#s-E.left-E.right,s=1-(this.#l-t)/3e5;retur\
n Math.round((E.left+Math.max(0,s)*n)*10)/10}#f(t,n){let s=G-E.top-E.bottom;\
return E.top+s*(1-Math.min(1,t/n))}};function M(e,t,...n){return nt(document\
.createElementNS(le,e),t,n)}var X=100,he=20,fe=250,pe=5e3,me=2e3,jt=600,Z=v(\
"only"),Q=class{#t=c("records");#o=c("records-note");#e=c("pause");#i;#n;#a=\
!1;#d=-1/0;#l=0;#s=[];#c=-1;#r=-1;#u=!1;#h="";#w;constructor(t){this.#i=t,w(\
"pause","click",()=>{this.#u=!this.#u,h(this.#e,this.#u?"Resume":"Pause"),th\
is.#s=[],this.#r=this.#c,this.#p(),this.follow(this.#l)}),w("only","change",\
()=>{this.restart(),this.follow(this.#l)}),document.addEventListener("visibi\
litychange",()=>{document.hidden&&this.#p()})}follow(t){this.#l=t;let n=perf\
ormance.now()-this.#d>me,s=!Z.value&&t-this.#r>pe&&this.#r>=0;n&&(this.#n===\
void 0||s)&&!this.#u&&!document.hidden&&this.#x(),this.#y()}restart(){this.#\
p(),this.#t.replaceChildren(),this.#s=[],this.#r=this.#c=-1,this.#h=""}#p(){\
this.#n?.abort(),this.#n=void 0,this.#a=!1,this.#d=-1/0}async#x(){this.#p(),\
this.#d=performance.now();let t=new AbortController;this.#n=t;let n=this.#r+\
1,o=n>0&&this.#l-n<X&&this.#h===""?n:-(n>0?X:he),i=Z.value?\`earliest&key=\$\
{encodeURIComponent(Z.value)}\`:o;try{let r={Accept:"text/event-stream"},{si\
gnal:d}=t,u=await g(\`\${b()}from=\${i}&consistency=local\`,{headers:r,signa\
l:d});u.ok?await this.#g(u):this.#m(await u.text())}catch{}this.#n===t&&(thi\
s.#n=void 0,this.#a=!1,this.#y())}async#g({body:t}){this.#a=!0,this.#h="",th\
is.#y();let n=t?.pipeThrough(new TextDecoderStream).getReader(),s="";for(;;)\
{let{value:o}=await n?.read()??{};if(o===void 0)return;if(s+=o,!o.includes(\`
\`))continue;let i=s.split(\`

\`);s=i.pop()??"";for(let r of i)this.#b(r)}}#b(t){let[n="",s=""]=t.split(\`
data: \`);n==="event: problem"&&this.#m(s);let o=n.startsWith("id: ")?Number\
(n.slice(4)):-1;o<=this.#r||s===""||(this.#r=o,this.#s.push({offset:o,text:s\
}),this.#s.length>X&&this.#s.shift(),this.#w??=setTimeout(()=>{this.#w=void \
0,this.#f()},fe))}#m(t){let{title:n,detail:s}=JSON.parse(t);this.#h=\`\${n}.\
 \${s}\`}#f(){let t=this.#s.splice(0);for(let{offset:n,text:s}of t){let o=n-\
this.#c-1;this.#c>=0&&o>0&&!Z.value&&this.#t.prepend(we(o)),this.#t.prepend(\
this.#$(U(s))),this.#c=n}for(;this.#t.childElementCount>X;)this.#t.lastEleme\
ntChild?.remove();this.#y()}#$({offset:t,timestampMs:n,key:s,message:o,form:\
i}){let r=F(t,this.#i),d=y(o,jt),u=a("span",{class:"message",dir:"ltr"},d===\
""?"empty":d);u.classList.toggle("none",d==="");let f=a("td",{},u);s!==void \
0&&f.prepend(a("span",{class:"chip mono",title:"Key"},y(s,80))," ");let l=o.\
length-jt;return l>0&&f.append(a("span",{class:"note"},\` … \${p(l)} more ch\
aracters\`)),i==="base64"&&f.append(a("span",{class:"note"}," base64")),a("t\
r",{},a("th",{scope:"row"},r," ",W(n)),f)}#y(){let n=this.#t.childElementCou\
nt===0?"There are no records yet.":\`Newest at offset \${p(this.#c)}.\`;this\
.#u?h(this.#o,\`Paused. \${n}\`):this.#h!==""?h(this.#o,y(this.#h,300)):h(th\
is.#o,this.#a?\`Live. \${n}\`:\`Connecting. \${n}\`),c("records-card").class\
List.toggle("live",this.#a)}};function we(e){let t=\`\${p(e)} records not sh\
own\`;return a("tr",{class:"gap"},a("td",{colspan:"2"},t))}var Rt=1e3,ge=1e4\
,ye=1e4,xe=4e3,_t=2e4,be=1e4,ut=new V,$e=new q,ht=new H,Jt=new Q(e=>{c("read\
-card").scrollIntoView({block:"nearest"}),ht.read(e)}),ve=new _(c("rate-plot\
"),{lines:[{name:"rate",value:e=>e.rate}],format:S,max:10}),ke=new _(c("late\
ncy-plot"),{lines:[{name:"p50",value:e=>e.p50},{name:"p99",value:e=>e.p99}],\
format:x,max:.01}),L=0,O=0,J=0,Dt=0,Y=["",""],Bt,lt=!1;async function j(){if\
(clearTimeout(Bt),lt||K())return;lt=!0;try{let n={signal:AbortSignal.timeout\
(xe)},[s,o,i]=await Promise.all([g("cluster",n),g("metrics",n),vt(n)]),r=awa\
it s.json();if(!s.ok)throw new Error(r.detail);let d=o.ok?await o.text():voi\
d 0;Me(r,d,i),await kt(),await Mt()}catch(n){Se(n)}finally{lt=!1}if(K()){Pt(\
);return}let e=Math.min(ye,Rt*2**Math.min(L-1,10)),t=L>0?e:document.hidden?g\
e:Rt;Bt=setTimeout(()=>{j()},t),L>0&&Oe(t)}function Pt(){L>0&&R("The connect\
ion is back."),L=0,document.documentElement.classList.remove("stale"),c("ban\
ner").hidden=!0}function Me(e,t,n=e.endOffset){Pt(),yt(),O=Date.now(),h(c("f\
reshness"),"Live"),$e.show(e),Jt.follow(n),ht.follow(n);let s=t===void 0?voi\
d 0:It(t);ut.add({atMs:O,endOffset:e.endOffset,latency:s}),Ne(),Ae(e,t!==voi\
d 0),Ie(n)}function Se(e){K()||(L+=1,e instanceof DOMException||console.warn\
(e))}function Oe(e){let t=O===0?"":\` This page shows data from \${T(O)}.\`,\
n=\`The node doesn't answer. The page asks again every \${x(e/1e3)}.\`;docum\
ent.documentElement.classList.add("stale"),document.title="No answer · progl\
og",h(c("freshness"),O===0?"No answer":\`As of \${T(O)}\`),h(c("banner-text"\
),\`\${n}\${t}\`),h(c("banner-title"),O===0?"No answer.":"Connection lost.")\
,c("banner").hidden=!1}function Ne(){let{points:e}=ut,{rate:t=null,p50:n=nul\
l,p99:s=null}=e.at(-1)??{};h(c("rate-now"),tt(t,S)),h(c("p50-now"),tt(n,x)),\
h(c("p99-now"),tt(s,x));let o=Math.max(0,...e.map(r=>r.rate??0)),i=Math.max(\
0,...e.map(r=>r.p99??0));(performance.now()-J>_t||Y[0]==="")&&(Y=[\`Append r\
ate, now \${S(t??0)} records per second, highest \${S(o)}.\`,i===0?"Append l\
atency: no appends yet.":Te(n,s,i)]),ve.show(e,O,Y[0]??""),ke.show(e,O,Y[1]?\
?""),Ft()}function tt(e,t){return e===null?"–":t(e)}function Ae({leader:e,no\
de:t},n){let s=c("latency-note"),o=e===null||e.id===t.id?void 0:at(e.httpAdd\
r),r=e?.id===t.id?"Appends that this node answered, estimated from buckets."\
:"Only the leader measures appends.",d=n?r:"This node has no metrics.",u=s.q\
uerySelector("a");s.dataset.told===d&&u?.getAttribute("href")===o||(s.datase\
t.told=d,s.replaceChildren(d),o!==void 0&&s.append(" ",a("a",{href:o},\`See \
\${e?.name??""}\`),"."))}function Te(e,t,n){return\`Append latency, \${e===n\
ull||t===null?"no appends now":\`now \${x(e)} for half of the appends, \${x(\
t)} for 99 of 100\`}; slowest \${x(n)}.\`}function Ft(){if(!c("values").open\
)return;let e=Et(ut.points,be).map(({atMs:t,rate:n,p50:s,p99:o})=>{let i=(d,\
u)=>a("td",{class:"number"},tt(d,u)),r=a("th",{scope:"row"},T(t));return a("\
tr",{},r,i(n,S),i(s,x),i(o,x))});c("value-rows").replaceChildren(...e)}funct\
ion Ie(e){let t=performance.now();if(t-J<=_t)return;let n=e-Dt;J>0&&n>0&&R(\`\
\${p(n)} new records. The log ends at offset \${p(e)}.\`),J=t,Dt=e}w("access\
","submit",()=>{gt(),j()});w("log","change",()=>{J=0,c("cursors-card").hidde\
n=!0,Jt.restart(),ht.restart(),j()});w("retry","click",()=>{j()});w("values"\
,"toggle",Ft);document.addEventListener("visibilitychange",()=>{document.hid\
den||j()});j();
`,
};
