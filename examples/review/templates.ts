// The form templates as the daemon serves them, for code that runs without a daemon.
import templates from '../../src/commands/project/templates.json';
import catalogue from '../../src/domain/appraisal_tools/tools.json';
import { toolQuestions, type ShippedTool } from '../../web/src/rules/appraisal';
import type { Templates } from '../../web/src/rules/templates';

const { items, reviewKinds, exclusionReasons } = templates as Templates;
const tools = catalogue.tools as ShippedTool[];
const toolOf = (toolId: string) => tools.find(({ id }) => id === toolId)!;

type Question = Templates['items'][number]['questions'][number];

const armSizeOf = (unit: string): Question => ({
  id: `${unit}.n`,
  label: 'n',
  help: 'Goes into each result of this arm that has no n of its own.',
  kind: 'integer',
  min: '1',
  unit,
  measures: 'armSize',
});
const withArmSizes = (questions: Question[]) =>
  questions.flatMap((each) => (each.kind === 'unit' && each.measures === 'arm' ? [each, armSizeOf(each.id)] : each));

export const SERVED: Templates = {
  items: items.map((item) => {
    if (!item.toolId) return { ...item, questions: withArmSizes(item.questions) };
    const tool = toolOf(item.toolId);
    const questions = [...item.questions, ...toolQuestions(tool, item.questions.at(-1)?.id)];
    return { ...item, guidance: tool.guidance, questions };
  }),
  reviewKinds: reviewKinds.map((kind) => ({
    ...kind,
    sections: kind.sections.map((section) =>
      section.toolId ? { ...section, questions: toolQuestions(toolOf(section.toolId), section.unit) } : section,
    ),
  })),
  exclusionReasons,
  tools,
};
