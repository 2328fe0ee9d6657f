// What a Save is for every Node peer, whatever its database.

export interface Save {
  commandId: string;
  studyId: number;
  sessionId: number;
  userId: number;
  formVersion: number;
  answers: { question: number; answer: object }[];
}

/** Stores a Save and returns its receipt: the stored one if the command id was used before. */
export type Saver = (request: Save) => Promise<object>;

export const PROJECT = 1;
export const STAGE = 1;

/** Fastify responds with the error's `statusCode`. */
export function refusal(statusCode: number, message: string): Error {
  return Object.assign(new Error(message), { statusCode });
}

/** A question's key in a pin map and in a study's summary. */
export const questionKey = (question: number): string => `q${String(question).padStart(3, '0')}`;

export function receiptOf(
  request: Save,
  saved: { version: number; studyVersion: number; savedAt: Date; answers: { question: number; revision: string }[] },
): object {
  return {
    command: request.commandId,
    session: request.sessionId,
    study: request.studyId,
    author: request.userId,
    outcome: 'saved',
    ...saved,
  };
}
