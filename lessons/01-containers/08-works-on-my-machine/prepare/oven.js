const now = new Date();
const rest = (28 - now.getHours()) % 24;
console.log("It is", now.toTimeString());
console.log("Hours until four:", rest);
