/** The access files that docs/operate/signed-tokens.md prints. */
import { parse } from "yaml";

import { plainCaller } from "../../../src/common/caller.ts";
import { systemClock as clock } from "../../../src/common/system.ts";
import { Access } from "../../../src/security/access.ts";
import type { Permissions } from "../../../src/security/permissions.ts";
import { SignedTokens } from "../../../src/security/signed-tokens.ts";
import { sectionAt } from "../../repo/docs/sections.ts";

export function sectionOf(provider: string): string {
  return sectionAt(`docs/operate/signed-tokens.md#${provider.toLowerCase()}`);
}

/** What a token may do by a section's file, in a call that reads `chats` by key. */
export async function passBy(
  section: string,
  { token, keySet }: Record<"token" | "keySet", string>,
): Promise<Permissions> {
  const access = new Access(parse(/```yaml\n([^`]+)/.exec(section)?.[1] ?? ""), {
    requiresTls: true,
  });
  const tokens = new SignedTokens({ clock, logger: console, readKeys: async () => keySet });
  tokens.trust(access.rules.issuers);
  access.replace(access.rules, tokens);
  return access.permissionsOf({
    token,
    caller: { ...plainCaller, isSecure: true },
    keyedLog: "chats",
  });
}
