import { addExtractionFeatures } from './extraction.js';
import { addPaper } from './paper.js';
import { addScreeningFeatures } from './screening.js';
import type { Site } from './site.js';

export async function addFeatures(site: Site) {
  const screening = await addScreeningFeatures(site);
  const extraction = await addExtractionFeatures(site);
  const paper = await addPaper(site, extraction.checkedForm);
  return { study: site.included[0]!, ...screening, ...extraction, ...paper };
}

/** One record of each kind. `study` is pooled, and has something of all that a study can have. */
export type Ids = Awaited<ReturnType<typeof addFeatures>>;
