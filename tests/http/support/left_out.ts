// What the outputs of a review say that they leave out.
import { strFromU8, unzipSync } from 'fflate';
import type { Schemas } from './caller.js';
import { manuscriptOf, textOf } from './manuscript.js';
import type { Review } from './review.js';
import { body } from './screening.js';

const gapsIn = (text: string): string[] => [...text.matchAll(/\[Left out: (.*?)\\?\]/g)].map(([, what]) => what!);

async function readmeOf({ daemon, path, admin }: Review): Promise<string> {
  const response = await fetch(`${daemon.api}${path}/exports/paper.zip`, {
    headers: { Authorization: `Bearer ${admin.token}` },
  });
  if (!response.ok) throw new Error(await response.text());
  const files = unzipSync(new Uint8Array(await response.arrayBuffer()), {
    filter: ({ name }) => name === 'README.txt',
  });
  return strFromU8(files['README.txt']!);
}

/** By output, what is left out and why. It saves a version. */
export async function leftOutOf(review: Review): Promise<Record<string, string[]>> {
  const { admin, path } = review;
  const { id } = await body(admin.post(`${path}/versions`, { name: 'Published' }));
  const readme = await readmeOf(review);
  return {
    manuscript: gapsIn(textOf(await manuscriptOf(review))),
    readme: [...readme.matchAll(/^The manuscript leaves out (.*)/gm)].map(([, what]) => what!),
    page: gapsIn((await admin.get(`${path}/exports/review.html`)).text),
    version: gapsIn(textOf((await body(admin.get(`${path}/versions/${id}/content`))).manuscript)),
    versionPage: gapsIn((await admin.get(`${path}/versions/${id}/review.html`)).text),
  };
}

/** What leftOutOf gives if all outputs agree. */
export const everywhere = (...parts: string[]): Record<string, string[]> => ({
  manuscript: parts,
  readme: parts,
  page: parts,
  version: parts,
  versionPage: parts,
});

export const findingsOfKind = async (review: Review, kind: string): Promise<Schemas['ReviewFinding'][]> =>
  (await body(review.admin.get(`${review.path}/checks`))).findings.filter(
    (each: Schemas['ReviewFinding']) => each.kind === kind,
  );
