import { useGet } from '../../api/query';

/** Reports that await extraction and name one registration. Commands do not read them again, because a form saves often. */
export const useLinkOffers = (enabled = true) =>
  useGet('/link-offers', {}, undefined, { enabled, meta: { isSnapshot: true } });
