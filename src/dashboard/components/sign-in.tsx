/**
 * Asks for a token, if the node wants one.
 * While this form is shown, the page has no other part, so it sends nothing.
 */
import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

import { signIn } from "../data/requests.ts";
import { fieldOf } from "./basics.tsx";

/** The form for the token. */
export function SignIn(props: { readonly server: string; readonly isRefused: boolean }): VNode {
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    document.title = `${props.server}: Token needed · proglog`;
    field.current?.focus();
  }, [props.server]);
  return (
    <main class="sign-in">
      <form
        class="card card-body"
        autocomplete="off"
        onSubmit={(event) => {
          event.preventDefault();
          signIn(fieldOf(event.currentTarget, "token").trim());
        }}
      >
        <img src="dashboard/icon.svg" alt="" width="40" height="40" />
        <h1>{props.server} needs a token</h1>
        <p class="note" id="token-note">
          A token is a secret from the cluster's access file. This page keeps it until you close the
          tab.
        </p>
        <label>
          Token
          <input
            ref={field}
            name="token"
            type="password"
            autocomplete="off"
            required
            aria-invalid={props.isRefused}
            aria-describedby="token-fault token-note"
          />
        </label>
        {props.isRefused && (
          <p id="token-fault" class="fault">
            The node doesn't accept this token.
          </p>
        )}
        <button type="submit" class="primary">
          Continue
        </button>
      </form>
    </main>
  );
}
