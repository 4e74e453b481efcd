/** All commands, by who uses them and when. `--help` and the scripts of a course come from here. */
export const COMMAND_GROUPS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Students: {
    labN: 'Describe a lab, such as lab3, or check your code with --check',
    feedback: 'Check the labs that you have begun',
    test: 'Run your own tests of the labs that you changed',
  },
  'Learning alone': {
    learn: 'Create a repository with all labs for yourself, or update it',
    start: 'Show your points there, and what to do next',
  },
  'Setting up a course': {
    init: 'Create a course',
    update: 'Move the course to a new version of the tool and its labs',
    setup: 'Install the programs that grading requires',
    demo: 'Show what a check finds, or a whole term',
    rules: "Print the course's rules as students get them",
    handout: 'Write the assignment repository, or update one',
    repositories: "Create or update the students' repositories on GitHub",
  },
  'Changing a lab': {
    'new-lab': 'Add a lab',
    skeletons: 'Generate starter code and example runs',
    audit: "Test a lab's checks",
  },
  'After a deadline': {
    deadline: 'Collect, grade, release and publish, and say what is next',
    collect: 'Only fetch the submissions',
    grade: 'Only grade the submissions',
    release: 'Only release the scores',
    publish: 'Only write the feedback to repositories or files',
    complete: 'Say that no more work will come',
    report: 'Show all grades, and what needs attention',
    canvas: 'Fill in a gradebook of Canvas',
    moodle: 'Write the scores for Moodle',
  },
  'For one student or group': {
    slip: 'Show scores and slip days',
    confirm: 'Confirm a score that is held back',
    enter: 'Enter an extension, exemption, choice, time or repository',
    adjust: 'Add or deduct points, or record another decision',
    resit: 'Open a new attempt at a lab',
    approve: 'Record an attempt at approval',
    student: 'Export all data about a student',
  },
  'Who wrote the code': {
    oral: 'Prepare oral exams, or import their grades',
    similarity: 'Find similar submissions',
  },
  'At the end of a term': {
    archive: 'Copy everything that the grades are computed from',
    purge: 'Delete old personal data',
    upgrade: 'Convert a private folder to the current format',
  },
  'Working on the tool': { bench: 'Measure its speed, in a checkout' },
};

/** `--help` without `--all` lists only these, in the order of a term. */
export const ORDINARY_TERM: readonly string[] = [
  'init',
  'setup',
  'handout',
  'repositories',
  'deadline',
  'enter',
  'adjust',
  'similarity',
  'oral',
  'report',
  'archive',
];

export const COMMAND_NAMES: readonly string[] = Object.values(COMMAND_GROUPS).flatMap(Object.keys);

/** The commands that need the tool that the course names. */
export const STAFF_SCRIPTS: readonly string[] = COMMAND_NAMES.filter(
  (name) => !['labN', 'feedback', 'test', 'learn', 'start', 'init', 'update', 'bench'].includes(name),
);
