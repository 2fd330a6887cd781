/** Invented exports of two students. The translations are ours; they stand for headings that the reader does not know. */
export const WORKSHEET = `Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified (grade),Feedback comments
Participant 41,Ada Byron,ada@example.edu,Submitted,,40.00,Yes,-,Old comment
Participant 42,Sam Lee,sam@example.edu,Submitted,,40.00,Yes,-,
`;

export const FINNISH_WORKSHEET = `Tunniste,Koko nimi,Sähköposti,Tila,Ryhmä,Arvosana,Enimmäisarvosana,Voi muuttaa,Muokattu (palautus),Muokattu (arvosana)
Osallistuja 41,Ada Byron,ada@example.edu,Palautettu,Ketut,,"40,000",Kyllä,"2. maaliskuuta 2027, 10.05",-
Osallistuja 42,Sam Lee,sam@example.edu,Palautettu,Ketut,,"40,000",Kyllä,-,-
`;

export const MOODLE = `First name,Last name,ID number,Institution,Department,Email address,Assignment: Lab 2 (Real),Assignment: Lab 2 (Percentage),Course total (Real),Last downloaded from this course
Ada,Byron,0071,,,ada@example.edu,-,-,-,1803980000
Sam,Lee,0072,,,sam@example.edu,-,-,-,1803980001
`;

export const FINNISH_MOODLE = `Etunimi,Sukunimi,Tunnistenumero,Laitos,Osasto,Sähköposti,Tehtävä: Lab 2 (Pisteet),Tehtävä: Lab 2 (Osuus),Tentti: Koe (Pisteet),Tentti: Koe (Osuus),Ladattu
Ada,Byron,0071,,,ada@example.edu,-,-,3.00,30.00 %,1803980000
Sam,Lee,0072,,,sam@example.edu,-,-,-,-,1803980000
`;

export const CANVAS = `Student,ID,SIS User ID,SIS Login ID,Section,Lab 2 (81),Essay (82),Final Score
Points Possible,,,,,40.00,5.00,(read only)
"Byron, Ada",41,0071,ada,A,,3.00,6.67
"Lee, Sam",42,0072,sam,A,,4.00,8.89
`;

export const FINNISH_CANVAS = `Opiskelija;Tunnus;SIS-käyttäjä;SIS-kirjautuminen;Osa;Lab 2 (81);Tulos
;;;;;Manuaalinen;
Mahdolliset pisteet;;;;;40,00;(vain luku)
Byron, Ada;41;0071;ada;A;;
Lee, Sam;42;0072;sam;A;;
Testiopiskelija;99;;${"5e".repeat(20)};A;;
`;

export const BLACKBOARD = `Last Name,First Name,Username,Student ID,Total [Total Pts: up to 40 Score] |80,Lab 2 [Total Pts: 40 Score] |81
Byron,Ada,ada,0071,,Needs Grading
Lee,Sam,s_ada,0072,,
Hill_PreviewUser,Jo,jo_previewuser,,,
`;

export const BRIGHTSPACE = `OrgDefinedId,Last Name,First Name,Lab 2 Points Grade <Numeric MaxPoints:40 Weight:5>,Lab 2 Scheme Symbol,End-of-Line Indicator
#0071,Byron,Ada,,,#
#0072,Lee,Sam,,,#
`;

export const CLASSROOM = `Last Name,First Name,Email Address,Lab 2,Essay
Date,,,2-Mar-2027,
Points,,,40,5
Class average,,,,3.5
Byron,Ada,ada@example.edu,,3
Lee,Sam,sam@example.edu,,4
`;

export const withHeader = (text: string, header: string): string => text.replace(/^.*/, header);
