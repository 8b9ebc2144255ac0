/**
 * The controls of a form for settings, and the settings that the user has changed in them.
 * The controls keep their own values, so newer data never overwrite what is being typed.
 */
import type { VNode } from "preact";
import { useId } from "preact/hooks";

import { Problem } from "../data/requests.ts";
import { changedSettings, unitOf } from "../data/settings.ts";
import type { Field, NumberField, Value } from "../data/settings.ts";
import { fieldOf } from "./basics.tsx";

/** The fields of a form, and the values with which it starts. */
export interface Settings {
  readonly fields: readonly Field[];
  /** A missing value is left to the node. */
  readonly values: Readonly<Partial<Record<string, Value>>>;
}

/** Asks for a risky option, which is off at first. */
export function OptIn({ name, title }: { readonly name: string; readonly title: string }): VNode {
  return (
    <label>
      {title}
      <select name={name}>
        <option value="no">no</option>
        <option value="yes">yes</option>
      </select>
    </label>
  );
}

/** The answer to an `OptIn`, as the field of a request. */
export function optInOf(form: HTMLFormElement, name: string): true | undefined {
  return fieldOf(form, name) === "yes" || undefined;
}

/** A control for each setting. */
export function SettingFields({ fields, values }: Settings): VNode {
  return (
    <div class="settings">
      {fields.map((field) => (
        <Control field={field} value={values[field.name]} />
      ))}
    </div>
  );
}

function Control(props: { readonly field: Field; readonly value: Value | undefined }): VNode {
  const { field, value } = props;
  const id = useId();
  return (
    <div>
      <label for={id}>{field.title}</label>
      {"note" in field ? (
        <>
          <input
            id={id}
            name={field.name}
            type="text"
            spellcheck={false}
            autocapitalize="off"
            defaultValue={String(value ?? "")}
            aria-describedby={`${id}-note`}
          />
          <span class="note" id={`${id}-note`}>
            {field.note}
          </span>
        </>
      ) : "choices" in field ? (
        <select id={id} name={field.name}>
          {field.choices.map(([choice, text]) => (
            <option value={String(choice)} selected={choice === value}>
              {text}
            </option>
          ))}
        </select>
      ) : (
        <Quantity id={id} field={field} value={typeof value === "number" ? value : undefined} />
      )}
    </div>
  );
}

function Quantity(props: {
  readonly id: string;
  readonly field: NumberField;
  readonly value: number | undefined;
}): VNode {
  const { id, field, value } = props;
  const { name, title, units, hasNoLimit = false } = field;
  const [, chosen] = unitOf(value ?? 0, units);
  return (
    <>
      <div class="quantity">
        <input
          id={id}
          name={name}
          type="number"
          min={0}
          step={units ? "any" : 1}
          required={value !== undefined}
          placeholder={value === undefined ? "default" : ""}
          defaultValue={value === undefined ? "" : String(value / chosen)}
          aria-describedby={hasNoLimit ? `${id}-note` : undefined}
        />
        {units && (
          <select name={`${name}-unit`} aria-label={`${title}: unit`}>
            {units.map(([unit, size]) => (
              <option value={size} selected={size === chosen}>
                {unit}
              </option>
            ))}
          </select>
        )}
      </div>
      {hasNoLimit && (
        <span class="note" id={`${id}-note`}>
          0 is no limit
        </span>
      )}
    </>
  );
}

/** The error for a form that can't be sent as it is. */
export function wrongInput(detail: string): Problem {
  return new Problem({ code: "invalid-request", detail, outcome: null });
}

/** The settings that the user has changed. @throws Problem if one is out of its range. */
export function changesIn(form: HTMLFormElement, { fields, values }: Settings): object {
  const changed = changedSettings(fields, values, (name) => fieldOf(form, name));
  if (typeof changed === "string") throw wrongInput(changed);
  return changed;
}

/** The field for the name of a log or a queue. */
export function NameField(props: { readonly title: string; readonly name: string }): VNode {
  return (
    <label>
      {props.title}
      <input name={props.name} type="text" required spellcheck={false} autocapitalize="off" />
    </label>
  );
}

/** The name in such a field. @throws Problem if a browser would take it for a step in a path. */
export function nameIn(form: HTMLFormElement, field: string): string {
  const name = fieldOf(form, field).trim();
  if (/^\.{0,2}$/.test(name)) throw wrongInput("A name can't be empty, or one or two dots.");
  return name;
}
