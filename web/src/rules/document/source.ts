// The state of the review that a document was written from.

/** The choices besides the ids of versions. */
export const [DOWNLOAD, DAY] = ['download', 'day'];

/** Her own choice, or else the download's `time` that the file states, or else the latest of `saved`, which is first. */
export function sourceOf(
  picked: string | undefined,
  time: string | undefined,
  saved: { id: string; asOf: string }[],
): string {
  if (picked && (picked !== DOWNLOAD || time)) return picked;
  return time ? (saved.find(({ asOf }) => asOf === time)?.id ?? DOWNLOAD) : (saved[0]?.id ?? DAY);
}
