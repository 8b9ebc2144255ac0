/**
 * The small components that all pages share.
 * Text from users only ever becomes a text node, and goes through `visible` first.
 */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";

import { webClock } from "../../client/core/support/web-system.ts";
import { address, linkTo } from "../data/address.ts";
import type { Parameters } from "../data/address.ts";
import type { Tone } from "../data/cluster-health.ts";
import type { Concern } from "../data/concerns.ts";
import { count, duration, fullTime, known } from "../data/format.ts";
import type { Polled } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { NeedsLeader, useIsExplained } from "./no-leader.tsx";
import { Floating, isLoading, Pending } from "./stable-layout.tsx";

/** The properties of a component that wraps others. */
export interface Parent {
  readonly children?: ComponentChildren;
}

/** The head of a page: where it is, its title, and its actions. */
export function Heading(
  props: Parent & {
    readonly title: string;
    readonly above?: readonly (readonly [text: string, link: string])[];
    readonly beside?: ComponentChildren;
  },
): VNode {
  return (
    <div class="heading">
      <div>
        {props.above && (
          <nav class="crumbs" aria-label="Breadcrumb">
            {props.above.map(([text, link]) => (
              <a href={link}>{visible(text)}</a>
            ))}
          </nav>
        )}
        <div class="row">
          <h1>{visible(props.title)}</h1>
          {props.beside}
        </div>
      </div>
      <div class="row">{props.children}</div>
    </div>
  );
}

/** A region with a title, and tools beside the title. */
export function Card(
  props: Parent & {
    readonly title: string;
    readonly id?: string;
    readonly tools?: ComponentChildren;
  },
): VNode {
  const titleId = useId();
  return (
    <section class="card" id={props.id} aria-labelledby={titleId}>
      <div class="card-head">
        <h2 id={titleId}>{props.title}</h2>
        {props.tools && <div class="row">{props.tools}</div>}
      </div>
      {props.children}
    </section>
  );
}

/** A name with its value, and a tone if the value needs attention. */
export type Fact = readonly [name: string, value: ComponentChildren, tone?: Tone | false];

/** Names and values: as large `tiles`, or as a `list`. */
export function Facts(props: { readonly as: "tiles" | "list"; readonly facts: Fact[] }): VNode {
  return (
    <dl class={props.as}>
      {props.facts.map(([name, value, tone]) => (
        <div>
          <dt>{name}</dt>
          <dd class={tone || undefined}>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A word with a colour. */
export function Chip({ tone = "plain", children }: Parent & { readonly tone?: Tone }): VNode {
  return <span class={`chip ${tone}`}>{children}</span>;
}

/** What needs attention, or that nothing does. */
export function Concerns({ of }: { readonly of: readonly Concern[] }): VNode {
  const shown: readonly Concern[] = of.length > 0 ? of : [{ tone: "good", text: "OK" }];
  return (
    <span class="chips">
      {shown.map(({ tone, text }) => (
        <Chip tone={tone}>{text}</Chip>
      ))}
    </span>
  );
}

/** A reader's lag, with the age of its oldest record, and the unread ones that were deleted. */
export function Lag(props: {
  readonly lag: number | null;
  readonly lagMs?: number;
  readonly deleted?: number;
}): VNode {
  const { lag, lagMs, deleted = 0 } = props;
  return (
    <>
      {known(lag, count)}
      {lagMs !== undefined && (
        <small>
          <br />
          {duration(lagMs)} behind
        </small>
      )}
      {deleted > 0 && (
        <small>
          <br />+ {count(deleted)} deleted
        </small>
      )}
    </>
  );
}

/** Links to the parts of a page. The first is the default. */
export function Tabs(props: {
  readonly current: string;
  /** The parameters that stay when the tab changes. */
  readonly kept?: Parameters;
  readonly tabs: readonly (readonly [name: string, text: string, count?: string])[];
}): VNode {
  const { path, query } = address.value;
  return (
    <nav class="tabs" aria-label="Parts of this page">
      {props.tabs.map(([name, text, number], at) => (
        <a
          href={linkTo(path, { ...props.kept, tab: at === 0 ? "" : name, append: query.append })}
          aria-current={name === props.current ? "page" : undefined}
        >
          {text} {number !== undefined && <span class="count">{number}</span>}
        </a>
      ))}
    </nav>
  );
}

/** A link that looks like a button. Without `to`, it is disabled, but keeps the focus. */
export function Step({ to, children }: Parent & { readonly to: string | false }): VNode {
  return to === false ? (
    <a class="button" role="link" tabIndex={0} aria-disabled="true">
      {children}
    </a>
  ) : (
    <a class="button" href={to}>
      {children}
    </a>
  );
}

/**
 * Says why data are missing or old. If the node doesn't answer at all, the page's banner does.
 * Until the first answer, it is `Pending`.
 */
export function LoadStatus(props: {
  readonly of: Polled<unknown>;
  readonly what: string;
}): VNode | null {
  const { problem, value } = props.of;
  const isExplained = useIsExplained(problem);
  if (problem === undefined) return isLoading(props.of) ? <Pending /> : null;
  if (problem.code === "no-answer" && value !== undefined) return null;
  const verb = value === undefined ? "show" : "update";
  if (isExplained) return <NeedsLeader verb={verb} what={props.what} />;
  const notice = (
    <p class="notice warn" role="status">
      <strong>
        Can't {verb} {props.what}.
      </strong>{" "}
      {visible(problem.message, 500)} <SettingsLink log={problem.settingsOf} />
    </p>
  );
  return value === undefined ? notice : <Floating>{notice}</Floating>;
}

/** Leads to the settings of a log, for a message that asks to change one. */
export function SettingsLink({ log }: { readonly log: string | undefined }): VNode | null {
  if (log === undefined) return null;
  return <a href={linkTo(["logs", log], { tab: "settings" })}>Go to the settings</a>;
}

/** A time in the user's time zone. */
export function Time({ at }: { readonly at: string }): VNode {
  return (
    <time dateTime={at} title={at}>
      {fullTime(Date.parse(at))}
    </time>
  );
}

/** Announces a text to people who use a screen reader, at a pace that they can follow. */
export function LiveRegion(props: { readonly text: string; readonly everyMs: number }): VNode {
  const [spoken, speak] = useState("");
  const spokenAtMs = useRef(-Infinity);
  useEffect(() => {
    const waitMs = Math.max(0, spokenAtMs.current + props.everyMs - webClock.now());
    const timer = webClock.setTimer(waitMs, () => {
      if (props.text !== "") spokenAtMs.current = webClock.now();
      speak(props.text);
    });
    return () => timer.cancel();
  }, [props.text]);
  return (
    <p class="hidden" aria-live="polite">
      {spoken}
    </p>
  );
}

/** The text in a field of a form. */
export function fieldOf(form: HTMLFormElement, name: string): string {
  const value = new FormData(form).get(name);
  return typeof value === "string" ? value : "";
}
