module example.org/refuse
