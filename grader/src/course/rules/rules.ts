import { formatCount } from '../../plain-text.ts';
import { needsApproval } from '../policy/approval.ts';
import { type Course, hasOralExam } from '../policy/course.ts';
import { plainTime } from '../policy/dates.ts';
import { finalParts, lettersOf } from '../policy/grades/final-grade.ts';
import { hasGradedLabs } from '../policy/grades/lab-grade.ts';
import { byLabNumber, labNumber } from '../policy/lab-id.ts';
import { lateSentences } from '../policy/late-wording.ts';
import { highestFailing, markText, passes, passMarkOf } from '../policy/pass-mark.ts';
import { formatTimes, hasSections, isBySection } from '../policy/sections.ts';
import { labNames, passingRules, staffRules } from './conditions.ts';
import type { Platform } from './platform.ts';
import { statedPlatforms } from './platform.ts';
import { feedbackRules, submittingRules, timeRules } from './submitting.ts';

/** All of it is plain text, which each output escapes. */
export interface RulesSection {
  readonly title: string;
  readonly table?: { readonly header: readonly string[]; readonly rows: readonly (readonly string[])[] };
  readonly rules: readonly string[];
}

type CourseLab = Course['labs'][number];

/** The rules of a course for its students. They don't mention what the course doesn't have. Dates may be weeks. */
export function courseRules(given: Course, used: readonly Platform[] = []): RulesSection[] {
  const platforms = statedPlatforms(given) ?? used;
  const course = { ...given, labs: [...given.labs].sort((a, b) => byLabNumber(a.id, b.id)) };
  return [
    deadlines(course),
    { title: 'Passing', rules: passingRules(course) },
    { title: 'How to submit', rules: submittingRules(course, platforms) },
    { title: 'Your feedback', rules: feedbackRules(course, platforms) },
    { title: 'The safety limit', rules: limitRules(course) },
    { title: 'Late work', rules: latenessRules(course) },
    { title: 'Which submission counts', rules: countingRules(course, platforms) },
    { title: 'Resits', rules: resitRules(course) },
    { title: 'Approval', rules: approvalRules(course) },
    { title: 'Oral exam', rules: oralRules(course) },
    { title: 'Decisions of staff', rules: staffRules(course) },
    finalGrade(course),
    letters(course),
  ].filter(({ rules }) => rules.length > 0);
}

function deadlines(course: Course): RulesSection {
  const row = (lab: CourseLab): string[] => [
    `${labNumber(lab.id)}. ${lab.title}`,
    formatTimes(lab.deadline, formatDate),
    lab.work,
    [...new Set(lab.hours)].join(' to '),
    { points: `weight ${lab.weight}`, 'pass-fail': 'pass/fail', practice: 'practice' }[lab.grading],
    lab.grading === 'practice' ? 'not required' : markText(passMarkOf(course, lab.id)),
  ];
  return {
    title: 'Labs and deadlines',
    table: {
      header: ['Lab', 'Due', 'Work', 'Hours', 'Grading', 'Points to pass'],
      rows: course.labs.map(row),
    },
    rules: [
      `Times are in the time zone ${course.timeZone}.`,
      ...sectionRules(course),
      `Submissions close for all labs: ${formatDate(course.lastDay)}. Only staff can give you more time.`,
      ...(course.slipDays.maxLateDays === undefined ? [] : ['A lab can close earlier: see "Late work".']),
      'A lab can have hidden checks, which count toward its points. They run only when staff grade your work.',
      ...(course.textbook === undefined ? [] : [`Textbook: ${course.textbook}`]),
    ],
  };
}

function sectionRules(course: Course): string[] {
  if (!hasSections(course)) return [];
  return [
    'Your deadline is that of your section. If you change sections, a lab for which either date has passed gets the later one.',
    ...(course.labs.some(({ work, deadline }) => work === 'group' && isBySection(deadline))
      ? ['A group with members in several sections has the latest of their deadlines.']
      : []),
  ];
}

function limitRules(course: Course): string[] {
  if (course.safetyLimit !== true) return [];
  const limitOf = ({ id }: CourseLab): number => highestFailing(passMarkOf(course, id));
  const limits = [...new Set(course.labs.map(limitOf))].map((limit, _, all) => {
    const labs = course.labs.filter((lab) => limitOf(lab) === limit);
    return `${formatCount(limit, 'point')}${all.length > 1 ? ` in ${labNames(labs)}` : ''}`;
  });
  return [
    'In a lab whose handout lists guarantees, your score is limited while a public check shows an unsafe run, or your code fails a basic scenario, such as a run without faults. You see this when you check your code.',
    `The limit is ${limits.join('; ')}. That is not enough to pass.`,
  ];
}

function latenessRules(course: Course): string[] {
  const { graceMinutes, maxLateDays } = course.slipDays;
  const labs = course.labs.filter(({ grading }) => grading !== 'practice');
  if (labs.length === 0) return [];
  const rules: string[] = [];
  if (graceMinutes > 0)
    rules.push(
      `A submission up to ${formatCount(graceMinutes, 'minute')} after the deadline is still on time.`,
    );
  if (maxLateDays !== 0) {
    rules.push('Each started day after the deadline is a late day, weekends included.');
    if (labs.some(({ work }) => work === 'group')) rules.push("A group's late days count for each member.");
  }
  // The next section says which submission counts.
  const costs = lateSentences(course).flatMap(({ path, text }) => (path === 'counts' ? [] : text));
  return [...rules, ...costs, 'If staff give you an extension, it replaces your deadline.'];
}

function countingRules(course: Course, platforms: readonly Platform[]): string[] {
  const time = [
    ...timeRules(platforms),
    'Changing only comments or formatting adds no late days, if your points stay the same.',
  ];
  if (course.counts !== 'best')
    return ['In each lab, your last accepted submission counts, even if an earlier one was better.', ...time];
  const order = hasGradedLabs(course)
    ? 'Next, in a lab with a weight, comes the highest score after the cost of being late. Then come'
    : 'Next come';
  return [
    'In each lab, your best accepted submission counts.',
    `A submission that passes comes first. ${order} the fewest late days, the highest score, and the latest submission.`,
    ...(course.slipDays.free > 0
      ? [
          'Labs are decided in order, so a better, later submission can use slip days that you then lack in another lab.',
        ]
      : []),
    ...time,
  ];
}

function resitRules({ resits }: Course): string[] {
  if (resits === undefined) return [];
  return [
    'Staff can give you a new attempt at a lab, with its own deadline. It accepts no late work.',
    `Only new code counts in it${resits.cap === undefined ? '' : `, for at most ${formatCount(resits.cap, 'point')}`}. The better of your attempts counts.`,
    'A resit takes nothing away: you keep the score that you had when it began, and work that an earlier attempt still accepts also counts there, if that is better for your labs as a whole.',
    'If staff deduct points, they come off the capped score. Added points never take it above the cap.',
    'The late days of your first attempt stay used.',
    'If you repeat another part of the course, the better score counts.',
  ];
}

function approvalRules(course: Course): string[] {
  const labs = course.labs.filter(({ id }) => needsApproval(course, id));
  if (course.approval === undefined || labs.length === 0) return [];
  const { attempts, retriesPerTerm } = course.approval;
  const rules = [
    `To pass ${labNames(labs)}, you also need a teaching assistant to approve your work. Approval doesn't change your score.`,
    `You have ${formatCount(retriesPerTerm === 0 ? 1 : attempts, 'attempt')} for each lab.`,
  ];
  if (attempts > 1 && retriesPerTerm)
    rules.push(
      `Each attempt after the first one in a lab is a retry. You have ${formatCount(retriesPerTerm, 'retry', 'retries')} for the whole term.`,
    );
  return [...rules, "If a lab isn't approved and you have no attempt left, you don't pass it."];
}

function oralRules(course: Course): string[] {
  if (!hasOralExam(course) && !course.oralExamRequired) return [];
  return [
    ...(hasOralExam(course) ? [`Date: ${formatDate(course.oralExam)}.`] : []),
    'Expect questions about your own code, such as why a line is needed. To practice, run the command of a lab with --quiz.',
    course.oralExamRequired
      ? 'You must pass the oral exam. It can also change your scores.'
      : "If you are examined and fail, you don't pass. The exam can also change your scores.",
  ];
}

function finalGrade(course: Course): RulesSection {
  const title = 'Final grade';
  const parts = finalParts(course).filter(({ share }) => share > 0);
  const share = course.finalGrade.labs;
  const hasLabGrade = hasGradedLabs(course);
  if (parts.length === 0)
    return {
      title,
      rules: [hasLabGrade ? 'If you pass, your final grade is your lab grade.' : 'The course is pass/fail.'],
    };
  const rows = parts.map(({ name, share, mark, outOf }) => [
    name,
    `${share}%`,
    passes(0, mark) ? 'no minimum' : `${markText(mark, outOf)} of ${outOf} points`,
  ]);
  return {
    title,
    table: {
      header: ['Part', 'Share', 'To pass the course'],
      rows: [['labs', `${share}%`, 'see above'], ...rows],
    },
    rules: [
      hasLabGrade || share === 0
        ? `Your final grade is the mean of these parts${parts.some(({ outOf }) => outOf !== 100) ? ' in percent' : ''}, weighted by their shares.`
        : 'The labs have no grade, so the course is pass/fail.',
    ],
  };
}

function letters(course: Course): RulesSection {
  const title = 'Letter grades';
  const steps = lettersOf(course);
  const failing = steps.filter(({ isFailing }) => isFailing).map(({ letter }) => letter);
  if (failing.length === 0) return { title, rules: [] };
  const rows = steps.map(({ letter, from }) => [
    letter,
    from === 0 ? `less than ${steps.at(-2)?.from}` : `at least ${from}`,
  ]);
  return {
    title,
    table: { header: ['Final grade', 'Points'], rows },
    rules: [
      'The points of the final grade are not rounded.',
      failing.length === 1
        ? `${failing} is the failing grade. You also get it if you miss any requirement above, whatever your points.`
        : `${failing.join(' and ')} are failing grades. If you miss any requirement above, you get at most ${failing[0]}.`,
    ],
  };
}

export function formatDate(date: string | undefined): string {
  if (date === undefined) return 'to be announced';
  if (!/^\d{4}-/.test(date)) return date;
  return date.includes('T') ? plainTime(date) : plainTime(date).slice(0, -' 00:00'.length);
}
