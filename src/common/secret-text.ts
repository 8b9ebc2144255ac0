/**
 * Recognizes text that may be a secret, so that errors and listings can leave it out. People give
 * the contents of a file where its path is expected, or give them to the wrong option.
 *
 * This file must not use Node's modules, because the client for browsers uses it too.
 */

/** `-----BEGIN ` in Base64, which is how a Kubernetes manifest holds a PEM file. */
export const encodedPemStart = "LS0tLS1CRUdJTi";

/** True if the text is the content of a PEM file, perhaps in Base64, and not a path. */
export function isPemText(text: string): boolean {
  return text.includes("-----BEGIN ") || text.includes(encodedPemStart);
}

/** True for a key or a certificate in Base64, without the BEGIN line of PEM. */
export function isPemBody(text: string): boolean {
  return /^["'\s]*M[C-I][A-Za-z0-9+/\s\\]{60}/.test(text) && !text.includes(".");
}

/** True if the text may be the content of a PEM file or of an access file. */
export function mayHoldSecret(text: string): boolean {
  return isPemText(text) || /\btokens?\\?"?\s*:/.test(text);
}

/** Replaces the user, the password and the query of each URL in the text. */
export function withoutUrlSecrets(text: string): string {
  return text
    .replace(/(?<=:\/\/)[^/?#\s]*@/g, "***@")
    .replace(/(:\/\/[^?\s"]*\?)[^\s"]+/g, "$1***");
}
