/** Where students submit. A term that names none collects their files in some other way, such as in a plain folder. */
export type Platform = 'GitHub' | 'Canvas' | 'Moodle';
