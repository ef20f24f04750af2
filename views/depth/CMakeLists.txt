dlo_add_library(NAME views_depth ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        brushbar.cpp brushbar.h
        curvepainter.cpp curvepainter.h
        depthaxis.cpp depthaxis.h
        depthchartview.cpp depthchartview.h
        depthchoice.cpp depthchoice.h
        depthdrawing.h
        depthframe.cpp depthframe.h
        depthlayer.cpp depthlayer.h
        depthlegend.cpp depthlegend.h
        depthloader.cpp depthloader.h
        depthmark.h
        depthpane.cpp depthpane.h
        depthcontent.cpp depthcontent.h
        depthpicture.cpp depthpicture.h
        depthplot.h
        depthsaver.cpp depthsaver.h
        depthsource.h
        depthspan.cpp depthspan.h
        depthsums.cpp depthsums.h
        depthtexts.cpp depthtexts.h
        depthtiles.cpp depthtiles.h
        depthtools.cpp depthtools.h
        keepersource.cpp keepersource.h
        runmarks.cpp runmarks.h
        samplersource.cpp samplersource.h
        forecasttexts.cpp forecasttexts.h
        overviewband.cpp overviewband.h
        overviewcell.cpp overviewcell.h
        overviewlayout.cpp overviewlayout.h
        overviewmodel.cpp overviewmodel.h
        overviewpast.cpp overviewpast.h
        overviewtexts.cpp overviewtexts.h
        overviewtile.cpp overviewtile.h
        overviewwindow.cpp overviewwindow.h
        picturefile.cpp picturefile.h
        seriesstyle.cpp seriesstyle.h
        sparkline.cpp sparkline.h
        wallbutton.cpp wallbutton.h
        timeaxis.cpp timeaxis.h
        walltext.cpp walltext.h
        depthstrip.cpp depthstrip.h
        depthstripfeed.cpp depthstripfeed.h
    LINK dlo_views_common Qt6::Charts Qt6::Concurrent Qt6::Svg)
