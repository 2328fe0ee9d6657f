// Whether this tab's person is still signed in, and still a member.

/** Why nothing of the person's may be shown, or null while she is signed in. */
let signedOutBy: Error | null = null;
export const whySignedOut = (): Error | null => signedOutBy;
export const sessionListeners = new Set<() => void>();

export function setSignedOut(cause: Error | null): void {
  if ((cause === null) === (signedOutBy === null)) return;
  signedOutBy = cause;
  sessionListeners.forEach((listener) => listener());
}

/** Each gets the id of a project whose membership should be read again. */
export const membershipListeners = new Set<(project: string) => void>();

/** A read was not found. That may concern one study, so only the project's own route can say that she is no member. */
export const doubtMembership = (project: string): void => membershipListeners.forEach((listener) => listener(project));
