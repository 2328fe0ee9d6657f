// The protocol's mark, history and amendments.
import type { Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

type Project = Pick<Review, 'admin' | 'path'>;

export const protocolOf = ({ admin, path }: Project): Promise<Schemas['Protocol']> =>
  body(admin.get(`${path}/protocol`));

export const historyOf = ({ admin, path }: Project): Promise<Schemas['ProtocolHistory']> =>
  body(admin.get(`${path}/protocol/history`));

export const amendmentsOf = async (review: Project): Promise<string[]> =>
  (await protocolOf(review)).amendments.map(({ summary }) => summary);

async function changeMark(review: Project, route: string, request: object): Promise<Schemas['Protocol']> {
  const { markVersion: baseVersion = 0 } = await protocolOf(review);
  await body(review.admin.post(`${review.path}/protocol/${route}`, { baseVersion, ...request }));
  return protocolOf(review);
}

export const markProtocol = (review: Project, registeredAt?: string) => changeMark(review, 'mark', { registeredAt });
export const withdrawMark = (review: Project) => changeMark(review, 'mark/withdraw', {});

export const confirmAmendments = async (review: Project) =>
  changeMark(review, 'confirmation', { historyStamp: (await historyOf(review)).stamp });
