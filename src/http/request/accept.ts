/**
 * Chooses the media type and the encoding of an answer by the request's headers.
 *
 * The first type that a route offers is its default. A client that accepts none of the types gets
 * the default, not an error.
 */

/** The offered type that the Accept header prefers, or the first one if it prefers none. */
export function preferredType<T extends string>(
  accept: string | undefined,
  offered: readonly [T, ...T[]],
): T {
  if (accept === undefined || accept === "*/*" || accept === offered[0]) return offered[0];
  const ranges = accept.split(",", 32).map(parseRange);
  let best = offered[0];
  let bestScore = 0;
  for (const type of offered) {
    const score = scoreOf(type, ranges);
    if (score > bestScore) {
      best = type;
      bestScore = score;
    }
  }
  return best;
}

/**
 * What an Accept-Encoding header says about gzip (RFC 9110 §12.5.3). It is `wanted` if the header
 * allows no other compression, and `accepted` if it's one of several.
 */
export function gzipPreference(acceptEncoding: string): "refused" | "accepted" | "wanted" {
  const codings = acceptEncoding.split(",", 32).map(parseRange);
  const isGzip = ({ type }: MediaRange): boolean => type === "gzip" || type === "x-gzip";
  const any = codings.find(({ type }) => type === "*");
  const gzip = (codings.find(isGzip) ?? any)?.quality ?? 0;
  const plain = (codings.find(({ type }) => type === "identity") ?? any)?.quality ?? 0;
  if (gzip === 0 || gzip < plain) return "refused";
  const isOther = (one: MediaRange): boolean =>
    one.quality > 0 && !isGzip(one) && one.type !== "identity";
  return codings.some(isOther) ? "accepted" : "wanted";
}

interface MediaRange {
  readonly type: string;
  readonly quality: number;
}

function parseRange(text: string): MediaRange {
  const [type = "", ...parameters] = text.split(";").map((part) => part.trim().toLowerCase());
  const weight = parameters.find((parameter) => parameter.startsWith("q="));
  const quality = weight === undefined ? 1 : Number(weight.slice(2));
  return { type, quality: quality >= 0 && quality <= 1 ? quality : 0 };
}

/**
 * Scores a type by its weight in the header. If weights are equal, a type that the header names
 * beats a type that only a wildcard matches.
 */
function scoreOf(type: string, ranges: readonly MediaRange[]): number {
  const family = `${type.slice(0, type.indexOf("/"))}/*`;
  for (const [specificity, name] of [type, family, "*/*"].entries()) {
    const range = ranges.find((candidate) => candidate.type === name);
    if (range === undefined) continue;
    return range.quality === 0 ? 0 : range.quality * 10_000 + 2 - specificity;
  }
  return 0;
}
