# Trips that differ from run to run. Only university has duplicates, and only market has invalid rows.
BEGIN {
    srand(seed)
    split("harbour market museum park university", stations)
    intercept = 2 + 3 * rand()
    slope = 3 + rand()
    print "trip_id,station,km,minutes"
    for (id = 1; id <= 500; id++) {
        station = stations[int(5 * rand()) + 1]
        km = 0.5 + int(85 * rand()) / 10
        row = sprintf("%s,%.1f,%.1f", station, km, intercept + slope * km + 4 * rand() - 2)
        print id "," row
        if (station == "university" && ++seen % 10 == 0) print id "," row
        # Another trip that happens to look the same.
        if (station == "university" && seen % 10 == 5) print id + 1000 "," row
    }
    print "2001,market,0.6,-1\n2002,market,0,4.0\n2003,market,n/a,9.5\n2004,market,3.5,\n2005,,3.0,14.2"
}
