/**
 * Recognizes text that may be a secret, so that errors and listings can leave it out. People give
 * the contents of a file where its path is expected, or give them to the wrong option.
 *
 * This file must not use Node's modules, because the client for browsers uses it too.
 */

/** White space, its escapes, and the backslashes with which JSON may escape a slash. */
export const fillerPattern = /\\+[nrt]?|\s/g;

const pemStart = "-----BEGIN ";
/** The shortest key has 64 characters in Base64. */
const shortPathLengthMax = 60;

/** The text as it is, without the escapes of URLs, and decoded from Base64. */
function* readingsOf(text: string): Generator<string> {
  yield text;
  yield text.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
  const digits = text.replace(fillerPattern, "").replace(/[^A-Za-z0-9+/]/g, "");
  // Base64 has groups of four digits. Other text may come first, and the end may be cut off.
  for (const start of [0, 1, 2, 3]) {
    const groups = digits.slice(start);
    yield atob(groups.padEnd(Math.ceil(groups.length / 4) * 4, "A"));
  }
}

/** The PEM text, decoded if need be. Undefined for any other text. */
export function pemTextIn(text: string): string | undefined {
  for (const reading of readingsOf(text)) if (reading.includes(pemStart)) return reading;
  return undefined;
}

/** True if the text is the content of a PEM file, perhaps encoded, and not a path. */
export function isPemText(text: string): boolean {
  return pemTextIn(text) !== undefined;
}

/** True for a key or a certificate in Base64, without the BEGIN line of PEM. */
export function isPemBody(text: string): boolean {
  return /^["'\s]*M[C-I][A-Za-z0-9+/\s\\]{60}/.test(text) && !text.includes(".");
}

/** True if the text may be the content of a PEM file or of an access file, perhaps encoded. */
export function mayHoldSecret(text: string): boolean {
  return [...readingsOf(text)].some((reading) => /-----BEGIN|\btokens?\\?"?\s*:/.test(reading));
}

/**
 * True if the value of a TLS option can be shown, because it plainly is a path: it's too short for
 * a key, ends with an extension, or has only short parts in lower case. Any other text may be a key
 * in a form that we don't know.
 */
export function isPlainPath(text: string): boolean {
  if (mayHoldSecret(text)) return false;
  return text.length <= shortPathLengthMax || /\.\w{1,8}$|^(?:\/[a-z\d._-]{1,40})+$/.test(text);
}

/**
 * Replaces the user, the password and the query of a URL. The URL may be invalid: it may have no
 * scheme, and its password may have any character.
 */
export function withoutUrlSecrets(url: string): string {
  const [scheme = ""] = /^[\w+.-]+:\/\//.exec(url) ?? [];
  const hostAt = url.lastIndexOf("@") + 1;
  // This @ may be in the query, or the ? may be in the password.
  if (url.slice(0, hostAt).includes("?")) return `${scheme}***`;
  const rest = hostAt === 0 ? url : `${scheme}***@${url.slice(hostAt)}`;
  return rest.replace(/\?.+/s, "?***");
}
