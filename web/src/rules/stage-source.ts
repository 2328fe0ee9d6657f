// Which studies a new stage takes. Pure.

/** The members of a request that creates a stage. Without a profile, the stage takes every study. */
export const takingFrom = (profileId: string | undefined) =>
  profileId ? { requiresInclude: profileId } : { clear: ['requiresInclude'] };
