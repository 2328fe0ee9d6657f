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

/** An old version did not store the results under other models, which its manuscript prints. */
export const isIncomplete = (version?: { softwareVersion?: string }): boolean =>
  /^0\.[6-8]\./.test(version?.softwareVersion ?? '');
