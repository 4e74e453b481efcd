/** The commands besides those of the labs and of staff/term/report.ts. Each loads its code only when it runs. */
import { courseRoot } from 'harness/runtime';
import { POLICIES } from '../authoring/course/policies.ts';
import type { Lab } from '../course/catalogue.ts';
import { readCourseHere } from '../course/course-here.ts';
import { parseLabs } from '../course/parse-labs.ts';
import { UsageError } from '../usage-error.ts';
import { type Command, command, flag, integer, text } from './parsing/command.ts';
import { BY, CANVAS, COLUMN, DOWNLOAD, LABS, ORGANIZATION, PRIVATE, SANDBOX } from './parsing/options.ts';

async function policyAt(folder: string | undefined) {
  const { privateFolderAt, readPolicy } = await import('../term/gradebook/gradebook.ts');
  return readPolicy(privateFolderAt(folder));
}

export const GENERAL_COMMANDS: readonly Command[] = [
  command({
    name: 'learn <folder>',
    purpose:
      'Creates a git repository with all labs, for learning alone. On a folder that it made, it updates the tool and the labs, and leaves your files alone.',
    example: '../my-labs',
    options: () => ({ folder: { ...text('A new or empty folder, or one to update'), demandOption: true } }),
    run: async ({ folder }) => (await import('./staff/authoring/learn.ts')).learnCommand(folder),
  }),
  command({
    name: 'start',
    purpose:
      'Shows each lab with the points of its last check, and the command to run next. It runs no check.',
    example: '',
    options: () => ({}),
    run: async () => (await import('./student/start.ts')).start(courseRoot()),
  }),
  command({
    name: 'init <folder>',
    purpose: 'Staff: creates a course with all labs.',
    example: 'my-course --staff ../distributed-systems-labs',
    options: () => ({
      folder: { ...text('A new or empty folder'), demandOption: true },
      staff: text('Copy the labs from this staff checkout, with their solutions and hidden checks'),
      policy: {
        type: 'string',
        choices: POLICIES,
        describe: 'Start from these grading rules',
      },
    }),
    run: async ({ folder, staff, policy }) =>
      (await import('./staff/authoring/init.ts')).initCommand(folder, staff, policy),
  }),
  command({
    name: 'update',
    purpose:
      'Staff: moves the course to the tool that runs this command. Merges its changes to labs, solutions and workflows, and keeps your own.',
    example: '--staff ../distributed-systems-labs',
    options: () => ({
      staff: text('A staff checkout of the new version, with its solutions and hidden checks'),
      yes: flag('Write without asking'),
    }),
    run: async (options) =>
      (await import('./staff/authoring/update.ts')).updateCommand(courseRoot(), options),
  }),
  command({
    name: 'setup',
    purpose: 'Staff: installs missing programs, such as bubblewrap for the jail and Chromium for PDF files.',
    example: '',
    options: () => ({}),
    run: async () => (await import('./staff/setup.ts')).setupCommand(),
  }),
  command({
    name: 'demo [what]',
    purpose:
      'Checks a submission with a bug and the reference solution, and prints both scores. With `term`: creates a synthetic term of students and groups, grades it, writes its report, and prepares one oral exam.',
    example: 'term --students 20 --groups 8',
    options: () => ({
      what: { type: 'string', choices: ['term'] as const, describe: 'What to demonstrate' },
      out: text('term: the private folder to create; an earlier synthetic term there is discarded'),
      students: { ...integer('students', 2, 'term: the number of students (default: 60)') },
      groups: integer('groups', 1, 'term: the number of groups (default: 25)'),
      seed: integer('seed', 0, 'term: the seed that everything is drawn from (default: 0)'),
    }),
    ordinary: ['students', 'groups'],
    run: async ({ what, out, students = 60, groups = 25, seed = 0 }) => {
      if (what === 'term') {
        const { demoTerm } = await import('../../demo-term/term.ts');
        return demoTerm(readCourseHere(), out, { students, groups, seed });
      }
      const { demo } = await import('./staff/demo.ts');
      return demo(readCourseHere());
    },
  }),
  command({
    name: 'feedback',
    purpose:
      'Checks the labs that you have begun, for the workflow in student repositories. The feedback is printed and written to .lab/feedback/.',
    example: '--lab 1,2',
    options: () => ({
      lab: {
        ...text('Check these labs instead, such as 1,2 or all, even if they have not changed'),
        mayBeEmpty: true as const,
      },
      total: flag('Include all begun labs, and report their total points as GitHub Classroom reads them'),
    }),
    run: async ({ lab, total }) => {
      const { feedback } = await import('./student/feedback.ts');
      return feedback(courseRoot(), readCourseHere(), lab, total);
    },
  }),
  command({
    name: 'test',
    purpose: 'Runs your own tests (*.test.ts) of all labs that differ from the starter code.',
    example: '',
    options: () => ({}),
    run: async () => (await import('./student/own-tests.ts')).testChangedLabs(courseRoot(), readCourseHere()),
  }),
  command({
    name: 'repositories <what>',
    purpose:
      'Staff: creates the GitHub repositories of all students or groups, or brings the current version of the assignment to them. Requires a token in $GITHUB_TOKEN.',
    words: {
      create: 'Create whatever is missing: repositories, files, access and protection',
      update: "Merge fixes and new labs. Students' files don't change",
    },
    example: 'create --org my-course --lab 3 --dry-run',
    options: () => ({
      what: {
        type: 'string',
        choices: ['create', 'update'] as const,
        demandOption: true,
        describe: 'What to do',
      },
      lab: { ...LABS, demandOption: true },
      message: text('update: tell the students what has changed, in the message of the commit'),
      'dry-run': flag('Only print what would change'),
      ...ORGANIZATION,
      private: PRIVATE,
    }),
    ordinary: ['lab', 'org', 'dry-run'],
    run: async ({ what, lab, message, dryRun, org, names, private: folder }) => {
      const { repositoriesCommand } = await import('./staff/term/repositories.ts');
      const { safeHandoutTree } = await import('../authoring/handout/safe-tree.ts');
      const { course } = await policyAt(folder);
      const options = { what, labs: parseLabs(lab), message, dryRun, org, names, private: folder };
      const treeOf = (labs: readonly Lab[]) => safeHandoutTree(courseRoot(), labs, folder, ['GitHub']);
      return repositoriesCommand(course, options, treeOf);
    },
  }),
  command({
    name: 'deadline',
    purpose:
      'Staff: brings all grades up to date, on any day. Collects each lab that is due, grades what is new or whose checks changed, shows the changes, asks, releases and publishes.',
    example: '--canvas https://canvas.example/courses/123',
    options: () => ({
      lab: text('Only these labs, such as 3 or 1,2'),
      early: { ...flag("don't wait for the free slip days; before the deadline, it asks"), needs: ['lab'] },
      canvas: text(`${CANVAS.describe}; or an exported gradebook, to fill in the scores`),
      column: COLUMN,
      yes: flag('Release, publish and withdraw access without asking, as under cron'),
      by: BY,
      ...ORGANIZATION,
      ...DOWNLOAD,
      from: { ...DOWNLOAD.from, needs: ['lab'] },
      sandbox: SANDBOX,
      private: PRIVATE,
    }),
    ordinary: ['lab', 'from', 'times', 'canvas', 'org', 'yes'],
    run: async ({ lab, ...options }) => {
      const { deadlineCommand } = await import('./staff/term/deadline.ts');
      const { supervise } = await import('./staff/term/cron/supervise.ts');
      const labs = lab === undefined ? undefined : parseLabs(lab);
      (await import('./staff/term/canvas.ts')).prepareFolder(options);
      return supervise({ ...options, labs }, (policy, mail) =>
        deadlineCommand(policy, { ...options, labs, mail }),
      );
    },
  }),
  command({
    name: 'collect',
    purpose:
      'Staff: fetches the work for a lab from GitHub or Canvas, or reads a download, and adds each submission and its time to submissions.csv in the private folder. The tokens are in $GITHUB_TOKEN and $CANVAS_TOKEN.',
    example: '--org my-course --lab 3',
    options: () => ({
      lab: { ...LABS, demandOption: true },
      canvas: CANVAS,
      ...ORGANIZATION,
      ...DOWNLOAD,
      private: PRIVATE,
    }),
    ordinary: ['lab', 'canvas', 'from', 'times', 'downloaded', 'org'],
    run: async ({ lab, ...options }) => {
      const { collectCommand } = await import('./staff/term/collect.ts');
      const { prepareFolder, requireAddress } = await import('./staff/term/canvas.ts');
      requireAddress(options.canvas);
      prepareFolder(options);
      const { course } = await policyAt(options.private);
      return collectCommand(course, { ...options, labs: parseLabs(lab) });
    },
  }),
  command({
    name: 'handout',
    purpose:
      'Staff: creates the assignment repository for students, without solutions and hidden checks, or brings later labs and fixes into an existing one.',
    example: '--out ../labs-template --lab 1,2',
    options: () => ({
      out: text('Create the repository in this new folder'),
      update: text('Update the repository in this folder; files that belong to students are not changed'),
      site: text('Write a web site to this folder, where anyone can read and solve the labs'),
      serve: { ...flag('serve the site on this machine, and open it'), needs: ['site'] },
      message: {
        ...text('tell the students what has changed, in the message of the commit'),
        needs: ['update'],
      },
      lab: text('The labs to hand out, such as 1,2. An update adds them to those in the repository'),
      private: text('The private folder, to make sure that nothing in it is handed out'),
      gradescope: flag('Write the autograder of one lab for Gradescope; --out names the zip file'),
      hidden: {
        ...flag('include hidden checks and secret seeds, at the risk that students get them'),
        needs: ['gradescope'],
      },
      timeout: {
        ...integer('timeout', 2, "the assignment's timeout in minutes (default: 10)"),
        needs: ['gradescope'],
      },
    }),
    ordinary: ['out', 'update', 'lab'],
    run: async ({ out, update, site, serve, message, lab, private: folder, gradescope, hidden, timeout }) => {
      const { handoutCommand } = await import('./staff/authoring/handout.ts');
      return handoutCommand(courseRoot(), {
        out,
        update,
        site,
        serve,
        message,
        gradescope,
        hidden,
        timeout,
        labs: lab,
        private: folder,
      });
    },
  }),
  command({
    name: 'new-lab <name>',
    purpose: 'Staff: adds a small, complete lab to the course, to turn into your own. It changes no grade.',
    example: 'lab12-broadcast',
    options: () => ({ name: { ...text('The name of its folders'), demandOption: true } }),
    run: async ({ name }) => (await import('./staff/authoring/new-lab.ts')).newLabCommand(courseRoot(), name),
  }),
  command({
    name: 'skeletons',
    purpose:
      'Staff: generates the starter code in skeletons/ and the example runs from the reference solutions.',
    example: '--check',
    options: () => ({
      check: flag('Only list files that are out of date'),
      lab: text('Only these labs, such as 1,2 (default: all with a solution)'),
      example: {
        ...text(
          'only record the examples of these requirements or stages, such as 4.7,retries, and print their steps',
        ),
        needs: ['lab'],
      },
    }),
    run: async ({ check, lab, example }) => {
      const { skeletons } = await import('./staff/authoring/skeletons.ts');
      return skeletons(courseRoot(), {
        check,
        examples: example?.split(','),
        labs: lab === undefined ? undefined : parseLabs(lab),
      });
    },
  }),
  command({
    name: 'audit [labs]',
    purpose:
      "Staff: tests a lab's checks. Correct solutions must pass, and each seeded bug must be caught and get the points of its class.",
    example: 'lab3 --only restore',
    options: () => ({
      labs: text('The labs, such as lab3 or 3,4'),
      lab: text('The same as an option'),
      requirements: flag('Instead, list the requirements with their checks and seeded bugs'),
      only: text(
        'Use only submissions whose name contains this text, or one of several, such as a,b; watch: use this one',
      ),
      class: text('Use only these classes or kinds of submissions, such as unsafe,stuck or design'),
      points: flag('Print only points and failed checks, which is faster'),
      quick: flag('Try the check that last showed each seeded bug first, and print only problems'),
      exact: flag(
        'Run all checks on a seeded bug or design, even when its range of points is certain; --mutate: search each change alone',
      ),
      jobs: integer('jobs', 1, 'Run this many judge processes at a time (default: 2)'),
      blind: flag(
        'Instead, count what --check and official grading find of the bugs that were written blind',
      ),
      soak: integer(
        'soak',
        1,
        'Instead, run safe solutions with this many seeds, and in the failing runs of seeded bugs',
      ),
      from: integer('from', 1, '--soak: begin with this seed (default: 1)'),
      vary: integer(
        'vary',
        1,
        'Instead, test that each unsafe bug is limited with so many other seeds, and with its delays halved and doubled',
      ),
      mutate: {
        ...text(
          'Instead, make so many one-line changes to correct solutions (default: all), and list harmful ones that pass',
        ),
        mayBeEmpty: true,
        coerce: (value: unknown) =>
          value === '' ? ('all' as const) : integer('mutate', 1, '').coerce(value),
      },
      seed: {
        ...integer('seed', 0, 'the seed of the sample and the search (default: 1)'),
        needs: ['mutate'],
      },
      effort: {
        ...integer('effort', 0, 'search for harm with so many seeds (default: 20)'),
        needs: ['mutate'],
      },
      save: { ...text('write the changes and what was found to this JSON file'), needs: ['mutate'] },
      sample: {
        ...text('take the changes, and the harm found so far, from a file of --save'),
        needs: ['mutate'],
      },
    }),
    ordinary: ['quick', 'only', 'points'],
    run: async ({ lab, labs = lab, from = 1, ...options }) => {
      if (labs === undefined) throw new UsageError('The argument <labs> is missing. See --help.');
      const { auditCommand } = await import('./staff/authoring/audit.ts');
      return auditCommand(readCourseHere(), { ...options, from, labs: parseLabs(labs) });
    },
  }),
  command({
    name: 'grade [submissions..]',
    purpose:
      'Staff: grades submissions in the jail, with hidden checks and secret seeds. A submission is a repository, a bundle or a folder. Instead of submissions, use one of the commands below.',
    words: {
      doctor: 'Test whether the jail works on this machine',
      batch: 'Grade everything in submissions.csv of the private folder',
      'merge DIR…': 'Merge the result files of several runs with --shard',
      seeds: 'Draw the secret seeds',
    },
    example: 'batch --lab 3 --jobs 4',
    options: () => ({
      submissions: {
        type: 'string',
        array: true,
        default: [] as string[],
        describe: 'Submissions, or a command',
      },
      lab: text('Grade only these labs, such as 3 or 1,2'),
      commit: text('Grade this commit instead of HEAD'),
      out: text('Write the result files to this folder'),
      private: text('The private folder, with secret seeds and result files'),
      sandbox: SANDBOX,
      json: flag('Print the scores and all checks as JSON'),
      student: text('batch: grade only the work of this student or group'),
      shard: text('batch: grade part i of n of what deadline would, such as 2/5'),
      jobs: integer(
        'jobs',
        1,
        'batch: grade this many submissions at a time (default: one more than there are cores)',
      ),
      pseudonyms: flag('batch: print pseudonyms instead of names'),
    }),
    ordinary: ['lab', 'student', 'jobs'],
    run: async ({ lab, ...args }) => {
      const { gradeWhat } = await import('./staff/term/grade-what.ts');
      return gradeWhat({ ...args, labs: lab });
    },
  }),
  command({
    name: 'slip',
    purpose: "Staff: shows a student's slip days, and what submitting now or later would cost.",
    example: '--student ada',
    options: () => ({
      student: { ...text('Login or student id'), demandOption: true },
      private: PRIVATE,
      at: text('Use this time instead of now, such as "2027-03-20 12:00"'),
    }),
    run: async ({ student, private: named, at }) => {
      const { slipCommand } = await import('./staff/term/slip.ts');
      const { privateFolderAt } = await import('../term/gradebook/gradebook.ts');
      const folder = privateFolderAt(named);
      return slipCommand((await policyAt(named)).course, folder, student, at);
    },
  }),
  command({
    name: 'bench <what>',
    purpose: 'Staff: measures the speed of the tools, and how well they find bugs.',
    example: 'sim',
    options: () => ({
      what: {
        type: 'string',
        choices: [
          'all',
          'sim',
          'explore',
          'linearizability',
          'loops',
          'check',
          'bugs',
          'lines',
          'mistakes',
          'busy',
          'page',
        ] as const,
        demandOption: true,
        describe: 'What to measure',
      },
      students: integer('students', 10, 'all: the size of the usual class (default: 100)'),
      against: text('all, check: also measure this other checkout, and print the ratios'),
      lab: text('check, sim, bugs, lines, mistakes, busy, page: measure only these labs, such as 4 or 4,5'),
      only: text(
        'all, check, bugs, lines, mistakes, busy: use only the rows or seeded bugs whose name contains this text, or one of several, such as a,b',
      ),
      seeds: integer('seeds', 1, 'bugs: the number of searches for each bug (default: 3)'),
      budget: integer('budget', 1, 'bugs: the handler calls after which a search gives up (default: 200000)'),
    }),
    ordinary: ['only', 'lab'],
    run: async ({ what, students, against, lab, only, seeds, budget }) => {
      const allow = (options: object, ...names: (typeof what)[]) => {
        const [given] = Object.entries(options).find(([, value]) => value !== undefined) ?? [];
        if (given !== undefined && !names.includes(what))
          throw new UsageError(`--${given} requires \`${names.join('` or `')}\`.`);
      };
      allow({ students }, 'all');
      allow({ against }, 'all', 'check');
      allow({ lab }, 'check', 'sim', 'bugs', 'lines', 'mistakes', 'busy', 'page');
      allow({ only }, 'all', 'check', 'bugs', 'lines', 'mistakes', 'busy');
      allow({ seeds, budget }, 'bugs');
      const labs = lab === undefined ? undefined : parseLabs(lab);
      const { benchCommand } = await import('./staff/authoring/bench.ts');
      return benchCommand(what, { students, against, labs, only, seeds, budget });
    },
  }),
];
