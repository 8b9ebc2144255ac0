/**
 * Follows a certificate up to a trusted authority, as a TLS handshake does.
 *
 * Like OpenSSL, it looks for a signer among the authorities first, and stops at the first authority
 * that it finds, even if that is an intermediate one.
 */
import type { X509Certificate } from "node:crypto";

/**
 * @param chain A certificate, followed by the intermediate ones in any order.
 * @returns The certificate and its signers, with an authority last. Undefined if there is no path.
 */
export function pathOf(
  chain: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): X509Certificate[] | undefined {
  const path = chain.slice(0, 1);
  for (let last = path[0]; last !== undefined;) {
    const authority = signerOf(last, authorities);
    if (authority !== undefined) return [...path, authority];
    const unused = chain.filter((one) => !path.includes(one));
    last = signerOf(last, unused);
    if (last !== undefined) path.push(last);
  }
  return undefined;
}

/** When the certificate expires, in milliseconds since 1970. */
export function endMsOf({ validTo }: X509Certificate): number {
  return Date.parse(validTo);
}

/** A renewed authority has several certificates for one key. The one that lasts longest counts. */
function signerOf(
  signed: X509Certificate,
  candidates: readonly X509Certificate[],
): X509Certificate | undefined {
  return candidates
    .filter((one) => signed.checkIssued(one) && signed.verify(one.publicKey))
    .sort((one, other) => endMsOf(other) - endMsOf(one))[0];
}
