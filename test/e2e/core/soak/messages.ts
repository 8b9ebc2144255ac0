/**
 * Messages of a soak test: a unique name, and a filler computed from the name.
 *
 * Only the name goes into the history. A message that returns with another filler keeps its whole
 * text, so that the checker finds an unknown value. The filler makes nodes fill files and take
 * checkpoints.
 */
const fillingMax = 1_200;

/** The message for a name, up to about a kilobyte. The name must not contain a space. */
export function messageOf(name: string): string {
  let hash = 0;
  for (const letter of name) hash = (Math.imul(hash, 31) + letter.charCodeAt(0)) >>> 0;
  return `${name} ${String(hash).repeat(Math.ceil((hash % fillingMax) / 10))}`;
}

/** The name of a message, or the whole message if it doesn't match any name. */
export function nameOfMessage(message: unknown): string {
  if (typeof message !== "string") return `not a text: ${JSON.stringify(message)}`;
  const [name = ""] = message.split(" ", 1);
  return messageOf(name) === message ? name : message;
}
