import type { Client, Schemas } from '@evidenced/client';
import { useRead, type ReadOptions } from '../../api/query';

export type LinkRequest = Schemas['LinkRequestView'];

/** The caller's own requests, or those that wait for a server administrator. */
export function useLinkRequests(client: Client, whose: 'me' | 'server', options?: ReadOptions) {
  async function read() {
    const requests: LinkRequest[] = [];
    for await (const request of client.reads.each(`/v1/${whose}/link-requests`, {})) requests.push(request);
    return requests;
  }
  return useRead(['link-requests', whose], read, options);
}
