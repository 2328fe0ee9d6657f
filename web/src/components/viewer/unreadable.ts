// Marked by name, because the pdf.js bundle would have its own copy of a class.
const NAME = 'UnreadablePdf';

/** An error that lies in the file, so that trying again cannot help. */
export const unreadablePdf = (message: string, cause: unknown): Error =>
  Object.assign(new Error(message, { cause }), { name: NAME });

export const isUnreadablePdf = (error: unknown): boolean => error instanceof Error && error.name === NAME;
