// The settings of a stage that most reviews leave alone.
import { modelOrigins } from '../../api/auth';
import { useProject } from '../../api/context';
import { MemberOptions, nameOf, useMembers } from '../../components/members/members';
import { count, dateTime } from '../../rules/format';
import { openBatches, type Setup } from '../../rules/stage-setup';
import { STAGE_TEAMS } from '../../rules/team-size';
import { Choice, Field } from '../../ui/controls';
import { StudySourceField } from './study-source-field';
import type { Editing } from './use-setup';

const MOST_REVIEWERS = 100;

type TextField = { [Name in keyof Setup]: string extends Setup[Name] ? Name : never }[keyof Setup];

export function MoreSettings({ editing: { stored, setup, changes, edit } }: { editing: Editing }) {
  const { origin } = useProject();
  const members = useMembers();
  const { stage, capacity, batches } = stored;
  const bound = (name: TextField) => ({
    value: setup[name],
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => edit({ [name]: currentTarget.value }),
  });
  const name = (
    <Field label="Name of the stage">
      <input required {...bound('name')} />
    </Field>
  );
  if (stage.status === 'Completed') return name;
  const target = changes.size ? STAGE_TEAMS[changes.size].reviewers : capacity?.target;
  return (
    <>
      {stage.profileId && (
        <Choice checked={setup.secondVotesFirst} onChange={() => edit({ secondVotesFirst: !setup.secondVotesFirst })}>
          <span>
            <b>Second votes first</b>{' '}
            <small class="block">
              Records that a colleague has voted on come first, so conflicts show early and full texts can begin. Their
              order says nothing about that vote.
            </small>
          </span>
        </Choice>
      )}
      {name}
      <StudySourceField
        stage={stage}
        source={setup.requiresInclude}
        onChange={(requiresInclude) => edit({ requiresInclude })}
      />
      <Field label="Unfinished studies per reviewer" hint="Leave it empty for no limit.">
        <input class="short" type="number" min={1} {...bound('maxUnfinished')} />
      </Field>
      <Field label="Minutes until an abandoned study is offered to others">
        <input class="short" type="number" min={1} required {...bound('timeoutMinutes')} />
      </Field>
      {capacity && (
        <Field
          label="Most reviewers per study"
          hint="Raise it if forms that no longer count keep other reviewers out. Lowering it can end a colleague’s reservation, but deletes no work."
        >
          <input
            class="short"
            type="number"
            required
            min={'cap' in changes ? target : undefined}
            max={MOST_REVIEWERS}
            {...bound('cap')}
          />
        </Field>
      )}
      {capacity && origin && target !== 1 && (
        <Choice checked={!setup.importedSuffices} onChange={() => edit({ importedSuffices: !setup.importedSuffices })}>
          Extract imported studies again, and compare with the import
        </Choice>
      )}
      {openBatches(batches).length > 0 && (
        <Field label="Size of the next batch">
          <input class="short" type="number" min={1} required {...bound('batchSize')} />
        </Field>
      )}
      <Field label="Who gets the next pilot or batch" hint="Choose a reviewer to give them a share of their own.">
        <select value={setup.batchFor} onChange={(event) => edit({ batchFor: event.currentTarget.value })}>
          <option value="">All reviewers</option>
          <MemberOptions roles={['reviewer']} />
        </select>
      </Field>
      {stage.profileId && modelOrigins().length === 0 && (
        <small>A language model can read your abstracts again, once the server’s operator sets model-origins.</small>
      )}
      {batches.length > 0 && (
        <ul class="list" aria-label="Earlier batches">
          {batches.map(({ all, studies, reviewerId, at }) => (
            <li>
              {all ? 'All studies' : count(studies.length, 'study', 'studies')} for{' '}
              {reviewerId ? nameOf(reviewerId, members) : 'all reviewers'} <small>{dateTime(at)}</small>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
