/** What a student is asked when two courses have the same id, and would share their work. */
export interface SameIdQuestion {
    title: string;
    description: string;
    choices: { id: string; label: string; effect: string }[];
}
