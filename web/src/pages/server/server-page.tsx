import type { Client } from '@evidenced/client';
import { useState } from 'preact/hooks';
import type { User } from '../../components/account/user';
import { nullIfMissing, ok } from '../../api/project-api';
import { Field } from '../../ui/controls';
import { Card, Empty, Loaded, Page } from '../../ui/layout';
import { useRead } from '../../api/query';
import { LinkRequestsCard } from './link-requests-card';
import { LoadCard } from './load-card';
import { PersonRow, type Person } from './person-row';
import { RetractionsCard } from './retractions-card';
import { StorageCard } from './storage-card';
import { UpgradeCard } from './upgrade-card';

const SHOWN = 50;

async function load(client: Client) {
  const server = ok(await client.reads.get('/v1/server', {})).value;
  const upgrade = ok(await client.reads.get('/v1/server/upgrade', {})).value;
  const people: Person[] = [];
  for await (const person of client.reads.each('/v1/server/people', {})) people.push(person);
  for await (const person of client.reads.each('/v1/server/external-people', {}))
    people.push({ ...person, isExternal: true });
  people.sort((a, b) => Number(!a.name) - Number(!b.name) || (a.name ?? '').localeCompare(b.name ?? ''));
  return { server, upgrade, people };
}

export function ServerPage({ client, me }: User) {
  const read = useRead(['server'], () => load(client).catch(nullIfMissing));
  const [search, setSearch] = useState('');
  const needle = search.trim().toLowerCase();
  const found =
    read.value?.people.filter(({ id, name }) => id === needle || (name ?? '').toLowerCase().includes(needle)) ?? [];
  return (
    <Page title="Server">
      <Loaded from={read}>
        {(value) =>
          value ? (
            <>
              <LinkRequestsCard client={client} />
              <UpgradeCard upgrade={value.upgrade} />
              <StorageCard server={value.server} />
              <RetractionsCard client={client} />
              <Card title="People">
                <Field label="Find by name or id">
                  <input type="search" value={search} onInput={(event) => setSearch(event.currentTarget.value)} />
                </Field>
                <ul class="list">
                  {found.slice(0, SHOWN).map((person) => (
                    <PersonRow key={person.id} client={client} person={person} isSelf={person.id === me.id} />
                  ))}
                </ul>
                {found.length === 0 && <Empty>Nobody matches.</Empty>}
                {found.length > SHOWN && <Empty>{found.length - SHOWN} more. Type a name to find them.</Empty>}
              </Card>
              <LoadCard client={client} people={value.people} />
            </>
          ) : (
            <Empty>This page is for the server’s administrators.</Empty>
          )
        }
      </Loaded>
    </Page>
  );
}
